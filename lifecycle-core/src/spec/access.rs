//! Gateway connection settings for Palette, MAAS, an image registry and an HTTP proxy.

use ipnet::IpNet;

use super::SecretSource;
use super::reader::{Fields, New, Read, Reader};
use super::tree::Node;
use crate::Code;
use crate::prelude::*;

/// URL and credentials that the gateway installation uses for Palette. Set either `api_key`, or `user` and `password`.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = check_palette_login)]
pub struct PaletteAccess {
    /// URL of the Palette console, such as `https://console.spectrocloud.com`.
    #[read(with = read_http_url)]
    pub url: String,
    /// Source of the Palette API key. The API key is required unless you set `user` and `password`.
    pub api_key: Option<SecretSource>,
    /// Email address of a Palette user to log in as, instead of using `api_key`. If you set `user`, also set
    /// `password`.
    pub user: Option<String>,
    /// Source of the password for the account in `user`.
    pub password: Option<SecretSource>,
    /// Palette organization to log in to, if the user belongs to several organizations.
    pub organization: Option<String>,
    /// Path to the certificate of the private CA that signed Palette's TLS certificate. Omit this field if a public CA
    /// signed Palette's certificate.
    pub ca_certificate: Option<String>,
    /// Skip verification of Palette's TLS certificate. Default: `false`.
    #[or_default]
    pub insecure: bool,
}

/// URL and credentials that the gateway uses for MAAS. The gateway's cloud account is created with the same values.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct MaasAccess {
    /// URL at which the gateway nodes reach MAAS, such as `http://10.11.12.13:5240/MAAS`. The URL must end in `/MAAS`.
    #[read(with = read_maas_url)]
    pub url: String,
    /// Source of the MAAS API key, which has the format `consumer:key:secret`.
    pub api_key: SecretSource,
    /// Share the gateway's cloud account with all Palette projects. Default: `false`.
    #[or_default]
    pub share_with_projects: bool,
    /// Subnets (CIDRs), in order of preference, for the IP addresses in the DNS record of each cluster's Kubernetes API
    /// server. Default: none.
    #[or_default]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<String>"))]
    pub preferred_subnets: Vec<IpNet>,
}

/// A private container registry that hosts the images for the gateway installation.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = check_user_and_password)]
pub struct ImageRegistry {
    /// Name of the registry.
    pub name: String,
    /// URL of the registry, such as `https://registry.example.com`.
    #[read(with = read_http_url)]
    pub url: String,
    /// Base path of the images within the registry.
    pub base_path: Option<String>,
    /// Path to a file that maps container registries to the mirrors to use instead.
    pub mirrors: Option<String>,
    /// Path to the certificate of the CA that signed the registry's TLS certificate.
    pub ca_certificate: Option<String>,
    /// Skip verification of the registry's TLS certificate. Default: `false`.
    #[or_default]
    pub insecure: bool,
    /// Username for the registry. If you set `user`, also set `password`.
    pub user: Option<String>,
    /// Source of the password for the account in `user`.
    pub password: Option<SecretSource>,
}

/// HTTP proxy settings. Both `http_proxy` and `https_proxy` are required.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = check_user_and_password)]
pub struct Proxy {
    /// Proxy URL for `http://` requests. Put the proxy's credentials in `user` and `password`, not in the URL.
    #[read(with = read_http_url)]
    #[sensitive]
    pub http_proxy: String,
    /// Proxy URL for `https://` requests. Put the proxy's credentials in `user` and `password`, not in the URL.
    #[read(with = read_http_url)]
    #[sensitive]
    pub https_proxy: String,
    /// Hosts, domains (`.example.com`) and CIDRs that bypass the proxy. The list must include the MAAS host, the
    /// machines' domain and subnet, and the pod and service CIDRs.
    #[or_default]
    pub no_proxy: Vec<String>,
    /// Username for a proxy that requires authentication. If you set `user`, also set `password`.
    pub user: Option<String>,
    /// Source of the password for the account in `user`.
    pub password: Option<SecretSource>,
    /// Path to the certificate of the CA that signed the proxy's TLS certificate.
    pub ca_certificate: Option<String>,
}

impl Proxy {
    /// Returns whether `no_proxy` covers this host, or every address of this CIDR.
    pub(super) fn is_bypassed_for(&self, host: &str) -> bool {
        if host == "localhost" {
            return true;
        }
        let range: Option<IpNet> = host.parse().ok().or_else(|| {
            host.parse()
                .ok()
                .map(|address: core::net::IpAddr| address.into())
        });
        self.no_proxy.iter().map(|entry| entry.trim()).any(|entry| {
            match (range, entry.parse::<IpNet>()) {
                (Some(range), Ok(direct)) => direct.contains(&range),
                (Some(_), Err(_)) => entry == host,
                (None, _) => {
                    let domain = entry.trim_start_matches("*.").trim_start_matches('.');
                    host.eq_ignore_ascii_case(domain)
                        || host
                            .to_ascii_lowercase()
                            .strip_suffix(&domain.to_ascii_lowercase())
                            .is_some_and(|rest| rest.ends_with('.'))
                }
            }
        })
    }
}

/// Returns the host part of a URL such as `http://10.11.12.13:5240/MAAS`.
pub(super) fn url_host(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let host = rest.split('/').next().unwrap_or_default();
    match host.strip_prefix('[') {
        Some(v6) => v6.split(']').next().unwrap_or_default(),
        None => host.split(':').next().unwrap_or_default(),
    }
}

/// Requires `user` and `password` to be set together.
fn check_user_and_password(f: &mut Fields<'_, '_>) {
    if f.has_field("user") || f.has_field("password") {
        f.mark_required("user");
        f.mark_required("password");
    }
}

fn check_palette_login(f: &mut Fields<'_, '_>) {
    check_user_and_password(f);
    if f.has_field("api_key") == f.has_field("user") {
        f.report(
            Code::Invalid,
            "must have either `api_key`, or `user` and `password`",
            "set only `api_key: {env: PALETTE_API_KEY}`, or only `user` and `password`",
        );
    }
}

/// Reads an HTTP or HTTPS URL, and rejects one that contains credentials.
fn read_http_url(node: &Node, path: &str, reader: &mut Reader) -> Option<String> {
    let text = String::read(node, path, reader)?;
    // The message omits the URL, which may contain a password.
    if text.contains('@') {
        let hint = "remove the credentials from the URL, and set them in their own fields";
        return reader.report_invalid_value(node, path, "must not contain credentials", hint);
    }
    match text.split_once("://") {
        Some(("http" | "https", rest)) if !url_host(rest).is_empty() => Some(text),
        _ => {
            let hint = "use a URL that starts with `http://` or `https://`, followed by a hostname";
            reader.report_invalid_value(node, path, "is not a valid URL", hint)
        }
    }
}

pub(super) fn read_project(node: &Node, path: &str, reader: &mut Reader) -> Option<String> {
    let project = String::read(node, path, reader)?;
    if !project.trim().is_empty() {
        return Some(project);
    }
    let hint = "write the name or UID of a Palette project, or remove the field";
    reader.report_invalid_value(node, path, "must not be empty", hint)
}

/// Reads a MAAS URL, which must end in `/MAAS`.
pub(super) fn read_maas_url(node: &Node, path: &str, reader: &mut Reader) -> Option<String> {
    let url = read_http_url(node, path, reader)?;
    if url.trim_end_matches('/').ends_with("/MAAS") {
        return Some(url);
    }
    let hint = "use a URL such as http://10.11.12.13:5240/MAAS";
    reader.report_invalid_value(node, path, "must end in `/MAAS`", hint)
}
