//! The pack values that give a gateway its ranges and its proxy.

use lifecycle_core::Code;
use lifecycle_core::spec::{GatewayDocument, Proxy, SecretSource};
use palette_client::{Client, Pack, PackOptions};
use sdk_transport::{Error, Suggestion, message};

use super::read_secret;
use crate::Problem;
use crate::document::secrets::rate_unset_secret;
use crate::palette::context::Context;
use crate::palette::observe::inventory::list_gateways;
use crate::palette::plan::profiles::compare::pack_request;
use crate::palette::store::cluster::{StoredCluster, build_warning};
use crate::palette::store::packs::{
    cidr_pack_values, find_nested_values_by_key, has_yaml_key_line, parse_yaml_or_null,
    published_packs, replace_yaml_value_lines,
};

const PROXY_KEYS: [&str; 3] = ["httpProxy", "httpsProxy", "noProxy"];

/// Returns all packs with the document's ranges and proxy, or none if no value changes.
pub(super) fn network_pack_overrides(
    palette: &Client,
    document: &GatewayDocument,
    packs: &[Pack],
) -> Result<Vec<PackOptions>, Error> {
    let proxy = document
        .proxy
        .as_ref()
        .map(|proxy| proxy_values(palette, proxy))
        .transpose()?;
    let proxy = PROXY_KEYS.into_iter().zip(proxy.into_iter().flatten());

    let mut overrides = Vec::new();
    let mut is_changed = false;
    for pack in packs {
        let mut request = pack_request(pack);
        let mut desired = cidr_pack_values(&document.network, &pack.values, &[]);
        desired.extend(proxy.clone());
        let values = replace_yaml_value_lines(&pack.values, &desired);
        let differs = values != pack.values;
        let is_complete = !values.is_empty() && !palette_client::has_masked_value(&values);
        request.values = (differs || is_complete).then_some(values);
        overrides.push(request);
        is_changed |= differs;
    }
    Ok(if is_changed { overrides } else { Vec::new() })
}

/// Returns the values for [`PROXY_KEYS`]. The URLs contain the proxy's credentials.
fn proxy_values(palette: &Client, proxy: &Proxy) -> Result<[String; 3], Error> {
    let encode = |text: &str| {
        url::form_urlencoded::byte_serialize(text.as_bytes())
            .collect::<String>()
            .replace('+', "%20")
    };
    let mut separator = "://".to_owned();
    if let Some((user, source)) = proxy.user.as_ref().zip(proxy.password.as_ref()) {
        let password = encode(read_secret("`proxy.password`", source)?.expose());
        separator = format!("://{}:{password}@", encode(user));
        palette.redact(&password.into());
    }
    let [http, https] =
        [&proxy.http_proxy, &proxy.https_proxy].map(|url| url.replacen("://", &separator, 1));
    Ok([http, https, proxy.no_proxy.join(",")])
}

/// Reports the settings for which the gateway's profile has no value. Without its proxy, a gateway cannot reach Palette.
pub(super) fn check_profile_supports(document: &GatewayDocument, packs: &[Pack]) -> Vec<Problem> {
    let check = |path: &str, mut keys: Vec<&str>| {
        keys.retain(|key| {
            !packs
                .iter()
                .any(|pack| has_yaml_key_line(&pack.values, key))
        });
        let message = format!(
            "cannot set `{}`: the gateway's cluster profile has no value {}",
            &path[1..],
            keys.join(", ")
        );
        (!keys.is_empty()).then(|| needs_vendor_installer(path, message))
    };

    let ranges = check(
        "/network",
        cidr_pack_values(&document.network, "", &[])
            .iter()
            .map(|(key, _)| *key)
            .collect(),
    );
    let proxy = document
        .proxy
        .as_ref()
        .and_then(|_| check("/proxy", PROXY_KEYS.into()));

    ranges
        .map(Problem::into_warning)
        .into_iter()
        .chain(proxy)
        .collect()
}

fn needs_vendor_installer(path: &str, message: String) -> Problem {
    let hint = message![
        "install the gateway with Spectro Cloud's installer instead: ",
        Suggestion::VendorInstaller
    ];
    Problem::new(Code::Unsupported, path, message).hint(hint)
}

/// Checks that the installation of a new gateway can apply its proxy.
pub(super) async fn check_proxy(context: &Context, document: &GatewayDocument) -> Vec<Problem> {
    let palette = &context.palette;
    let Some(proxy) = &document.proxy else {
        return Vec::new();
    };

    let credentials = proxy_values(palette, proxy).err();
    let mut problems: Vec<_> = credentials
        .map(|error| Problem::from_error(&error).with_path("/proxy/password"))
        .map(|problem| rate_unset_secret(problem, context.assumes_secrets))
        .into_iter()
        .collect();

    // Palette shows the profile only through a registered gateway. Gateways of other clouds reject the request.
    for gateway in list_gateways(palette).await.unwrap_or_default() {
        if let Ok(profile) = palette
            .gateway(&gateway.metadata.uid)
            .cluster_profile()
            .await
        {
            problems.extend(
                check_profile_supports(document, published_packs(&profile))
                    .into_iter()
                    .filter(Problem::is_error),
            );
            return problems;
        }
    }

    let message =
        "cannot tell whether `proxy` can be set until the gateway has registered".to_owned();
    let hint =
        "no action is needed: if it cannot be set, `apply` fails before it deploys a machine";
    problems.push(build_warning(Code::Unsupported, "/proxy", message, hint));
    problems
}

/// Returns the proxy in an installed gateway's packs. A password becomes a reference to an environment variable.
pub(super) fn read_installed_proxy(stored: &StoredCluster) -> Option<Proxy> {
    let trees: Vec<_> = stored
        .packs()
        .map(|pack| parse_yaml_or_null(&pack.values))
        .collect();
    let [http, https, no_proxy] = PROXY_KEYS.map(|key| {
        let values = trees
            .iter()
            .flat_map(|tree| find_nested_values_by_key(tree, key));
        values
            .filter_map(|value| value.as_str())
            .find(|text| !text.is_empty())
    });

    let mut user = None;
    let [http, https] = [http?, https?].map(|url| {
        let Some((start, host)) = url.rsplit_once('@') else {
            return url.to_owned();
        };
        let (scheme, credentials) = start.split_once("://").unwrap_or(("http", start));
        let name = credentials.split(':').next().unwrap_or_default();
        user = Some(
            percent_encoding::percent_decode_str(name)
                .decode_utf8_lossy()
                .into_owned(),
        );
        format!("{scheme}://{host}")
    });
    let hosts = no_proxy.into_iter().flat_map(|list| list.split(','));
    Some(Proxy {
        no_proxy: hosts.map(|host| host.trim().to_owned()).collect(),
        password: user
            .is_some()
            .then(|| SecretSource::Env("PROXY_PASSWORD".to_owned())),
        user,
        ..Proxy::new(http, https)
    })
}

/// Warns if an installed gateway does not have the document's proxy, or keeps that of an earlier document.
pub(super) fn check_installed_proxy(
    document: &GatewayDocument,
    stored: &StoredCluster,
) -> Option<Problem> {
    let Some(proxy) = &document.proxy else {
        let mut records = stored.managed.iter();
        let was_set = records.any(|record| record.may_have_prefix("ignored/proxy/"));
        let message = "the gateway keeps its proxy, which cannot be removed after the installation";
        let hint = "restore `proxy`, or install a new gateway";
        return (was_set && read_installed_proxy(stored).is_some())
            .then(|| build_warning(Code::Unsupported, "/proxy", message.to_owned(), hint));
    };
    // The stored URLs may contain credentials.
    let addresses = [&proxy.http_proxy, &proxy.https_proxy]
        .map(|url| url.rsplit("://").next().unwrap_or_default());
    let mut parts = addresses
        .into_iter()
        .chain(proxy.no_proxy.iter().map(String::as_str));
    let is_applied = parts.all(|part| stored.packs().any(|pack| pack.values.contains(part)));
    let message =
        "the gateway's packs do not have this `proxy`, and it cannot be set after the installation"
            .to_owned();
    let hint = "install a new gateway, unless Spectro Cloud's installer has configured this proxy";
    (!is_applied).then(|| build_warning(Code::Unsupported, "/proxy", message, hint))
}
