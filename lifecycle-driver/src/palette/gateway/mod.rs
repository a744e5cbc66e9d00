//! Private cloud gateways: installer instructions, the setup wizard, credentials and installation results.

mod bootstrap;
pub(super) mod delete;
pub(super) mod describe;
mod fixed_values;
pub(super) mod install;
mod installed_account;
mod network;
pub(super) mod preflight;
pub(super) mod preview;
mod registration;
pub(super) mod upgrade;
pub(super) mod upgrade_plan;
mod vendor_installer;
pub(super) mod wizard;

use lifecycle_core::Code;
use lifecycle_core::spec::{
    ClusterDocument, ControlPlaneDocument, Features, GatewayDocument, PaletteAccess, SecretSource,
    WrittenDefaults,
};
use palette_client::{Client, MaasCredentials, NodePool};
use sdk_transport::{Error, TlsOptions};
use url::Url;

use super::context::Context;
use super::store::gateway_cluster::MIN_DISK_GIB;

use crate::document::secrets::rate_unset_secret;
use crate::problem::{Problem, problems_to_error};

pub use self::install::InstalledGateway;
pub use self::vendor_installer::{VendorInstaller, vendor_installers};
pub use self::wizard::{AnswerKind, Choice, GatewayAnswers, GatewayQuestion, GatewayStep, Reply};
pub use crate::document::secrets::read_secret;

/// The default path of the manifest that registers a new gateway.
pub const DEFAULT_MANIFEST: &str = "gateway-manifest.yaml";

pub(crate) fn to_cluster_document(gateway: &GatewayDocument) -> ClusterDocument {
    let mut written_defaults = WrittenDefaults::default();
    for (pointer, value) in gateway.written_defaults.iter() {
        let section = match pointer.split('/').nth(1) {
            Some("machines") => "/control_plane",
            Some("machine_management") => "/features",
            Some("maas") => continue,
            _ => "",
        };
        written_defaults.insert(format!("{section}{pointer}"), value.clone());
    }

    let control_plane = ControlPlaneDocument {
        name: "gateway".to_owned(),
        on_no_spare: gateway.on_no_spare,
        ..ControlPlaneDocument::new(gateway.size, gateway.machines.clone())
    };
    ClusterDocument {
        schema_version: gateway.schema_version,
        written_defaults,
        managed_by: gateway.managed_by,
        deletion_protection: gateway.deletion_protection,
        kubernetes_version: gateway.kubernetes_version,
        ssh_keys: gateway.ssh_keys.clone(),
        ntp_servers: gateway.ntp_servers.clone(),
        network: gateway.network.clone(),
        features: Features {
            machine_management: gateway.machine_management.clone(),
            ..Features::default()
        },
        ..ClusterDocument::new(&gateway.name, &gateway.domain, control_plane)
    }
}

/// Returns whether `source` means the key that the driver already has, which need not have come from `variable`.
fn refers_to_current_api_key(source: &SecretSource, variable: &str) -> bool {
    match source {
        SecretSource::Env(name) => name == variable,
        SecretSource::File(_) => false,
        SecretSource::Prompt => true,
    }
}

fn own_palette_key(access: &PaletteAccess) -> Option<&SecretSource> {
    let key = access.api_key.as_ref();
    key.filter(|key| !refers_to_current_api_key(key, "PALETTE_API_KEY"))
}

/// Returns the warning of a plan that lacks the document's key, and reads the same Palette with the driver's.
fn unset_key_warning(context: &Context, gateway: &GatewayDocument) -> Option<Problem> {
    let access = gateway.palette.as_ref()?;
    if !context.assumes_secrets || !is_drivers_palette(context, access) {
        return None;
    }
    let error = read_secret("`palette.api_key`", own_palette_key(access)?).err()?;
    let problem = Problem::from_error(&error).with_path("/palette/api_key");
    Some(rate_unset_secret(problem, context.assumes_secrets))
}

/// Returns a context for the Palette URL and API key in a gateway document. Fails if the key is missing, or if the
/// driver's key belongs to another Palette.
pub(crate) fn context_for_gateway(
    context: &Context,
    gateway: &GatewayDocument,
) -> Result<Context, Box<Problem>> {
    let context = &context.in_project(gateway.project.as_deref());
    let Some(access) = &gateway.palette else {
        return Ok(context.clone());
    };

    let current = context.palette.base_url();
    let is_current = is_drivers_palette(context, access);
    let key = own_palette_key(access).filter(|_| unset_key_warning(context, gateway).is_none());
    let Some(key) = key else {
        if is_current {
            return Ok(context.clone());
        }

        let message = "`palette.url` differs from the Palette URL that the current API key is for";
        let hint = "correct `palette.url`, or set `palette.api_key` to a file or a variable other than PALETTE_API_KEY";
        let problem = Problem::new(Code::Invalid, "/palette/url", message)
            .with_evidence("document", &access.url)
            .with_evidence("current", current.as_str())
            .hint(hint);
        return Err(Box::new(problem));
    };

    let url = if is_current {
        current.as_str()
    } else {
        &access.url
    };
    let palette = read_secret("`palette.api_key`", key).and_then(|key| {
        Client::builder(url)
            .api_key(key)
            .clock(context.palette.clock().clone())
            .tls(palette_tls_options(access)?)
            .build()
    });
    match palette {
        Ok(palette) => Ok(Context {
            palette,
            digest_key: crate::plan::digest::CachedKey::default(),
            ..context.clone()
        }
        .in_project(gateway.project.as_deref())),
        Err(error) => Err(Box::new(
            Problem::from_error(&error).with_path("/palette/api_key"),
        )),
    }
}

pub(crate) fn gateway_context_or_error(
    context: &Context,
    gateway: &GatewayDocument,
) -> Result<Context, Error> {
    context_for_gateway(context, gateway).map_err(|problem| problems_to_error(&[*problem]))
}

/// The document's key is for the installation, and may be gone by now. In the driver's Palette, its own key then applies.
pub(crate) fn context_for_existing_gateway(
    context: &Context,
    gateway: &GatewayDocument,
) -> Result<Context, Error> {
    match (gateway_context_or_error(context, gateway), &gateway.palette) {
        (Err(_), Some(access)) if is_drivers_palette(context, access) => Ok(context.clone()),
        (scoped, _) => scoped,
    }
}

fn is_drivers_palette(context: &Context, access: &PaletteAccess) -> bool {
    Url::parse(&access.url)
        .is_ok_and(|url| is_same_palette_instance(&url, context.palette.base_url()))
}

/// Returns whether two URLs belong to one Palette. The vendor's service has separate API and console hosts.
fn is_same_palette_instance(one: &Url, other: &Url) -> bool {
    let is_vendors = |url: &Url| {
        let hosts = ["api.spectrocloud.com", "console.spectrocloud.com"];
        url.host_str().is_some_and(|host| hosts.contains(&host))
    };
    one.origin() == other.origin() || is_vendors(one) && is_vendors(other)
}

fn palette_tls_options(access: &PaletteAccess) -> Result<TlsOptions, Error> {
    let options = TlsOptions::new();
    match &access.ca_certificate {
        Some(file) => options.ca_file(file),
        None => Ok(options),
    }
}

pub(crate) fn gateway_maas_credentials(
    context: &Context,
    gateway: &GatewayDocument,
) -> Result<MaasCredentials, Error> {
    let Some(maas) = &gateway.maas else {
        return context.maas_credentials(None);
    };
    let key = match context.account.as_ref() {
        Some((_, key)) if refers_to_current_api_key(&maas.api_key, "MAAS_API_KEY") => key.clone(),
        _ => read_secret("`maas.api_key`", &maas.api_key)?,
    };
    let subnets = maas.preferred_subnets.iter().map(ToString::to_string);
    Ok(MaasCredentials::new(&maas.url, key).preferred_subnets(subnets))
}

/// Converts an installed gateway to a cluster document.
pub(crate) fn installed_gateway_to_cluster_document(
    gateway: &GatewayDocument,
    pool: Option<NodePool>,
) -> ClusterDocument {
    let mut cluster = to_cluster_document(gateway);
    // Palette selects the version and upgrades it.
    cluster.kubernetes_version = None;

    if let Some(pool) = pool {
        cluster.control_plane.name = pool.name;
        cluster.control_plane.size = pool.size;
    }
    cluster
}
