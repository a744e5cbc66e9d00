//! Selects the proxy for an API server as `kubectl` does: `proxy-url`, or else `HTTPS_PROXY` and `NO_PROXY`.

use sdk_transport::route::{ProxyServer, bypasses_proxy};
use sdk_transport::url::is_loopback;
use sdk_transport::{Error, Proxy};
use url::Url;

use super::kubeconfig_files::{Entry, Environment};

pub(super) fn select_proxy(
    cluster: Entry<'_>,
    server: &Url,
    environment: Environment<'_>,
) -> Result<Proxy, Error> {
    if let Some(url) = cluster.str_field("proxy-url") {
        return parse_proxy_url(&url, &format!("`proxy-url` in {}", cluster.source_path()));
    }

    // Upper-case names take precedence.
    let variable = |names: [&'static str; 2]| {
        let set = names.map(|name| Some((name, environment(name)?.to_string_lossy().into_owned())));
        set.into_iter()
            .flatten()
            .find(|(_, value)| !value.is_empty())
    };

    let no_proxy = variable(["NO_PROXY", "no_proxy"]).unwrap_or_default().1;
    let Some((name, url)) = variable(["HTTPS_PROXY", "https_proxy"]) else {
        return Ok(Proxy::None);
    };
    if is_loopback(server) || matches_no_proxy(server, &no_proxy) {
        return Ok(Proxy::None);
    }

    parse_proxy_url(&url, name)
}

fn parse_proxy_url(url: &str, source: &str) -> Result<Proxy, Error> {
    let proxy = ProxyServer::parse(url, source)?;
    // `kubectl` lets the proxy resolve hostnames.
    let url = proxy
        .expose_url()
        .as_str()
        .replacen("socks5://", "socks5h://", 1);
    Ok(Proxy::Always(url.trim_end_matches('/').to_owned()))
}

/// Returns whether `NO_PROXY` covers the server. Beyond curl's forms, `kubectl` knows `*.DOMAIN` and `HOST:PORT`.
fn matches_no_proxy(server: &Url, no_proxy: &str) -> bool {
    let port = format!(":{}", server.port_or_known_default().unwrap_or_default());
    let covers = |entry: &str| {
        let host = entry.strip_suffix(&port).unwrap_or(entry);
        match host.strip_prefix("*.") {
            Some(domain)
                if server
                    .host_str()
                    .is_some_and(|own| own.eq_ignore_ascii_case(domain)) =>
            {
                false
            }
            domain => bypasses_proxy(server, domain.unwrap_or(host)),
        }
    };
    bypasses_proxy(server, no_proxy) || no_proxy.split(',').map(str::trim).any(covers)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use serde_json::json;

    use super::*;

    fn select_proxy_with_env(
        server: &str,
        proxy_url: &str,
        variables: &[(&str, &str)],
    ) -> Result<Proxy, Error> {
        let value = json!({"proxy-url": proxy_url});
        let cluster = Entry::new(&value, Path::new("config"));
        let environment = |name: &str| {
            let found = variables.iter().find(|(known, _)| *known == name);
            found.map(|(_, value)| value.into())
        };
        select_proxy(cluster, &Url::parse(server).unwrap(), &environment)
    }

    #[test]
    fn no_proxy_variable_matches_hosts_like_curl_or_kubectl() {
        let server = "https://api.lab.example:6443";
        for (server, no_proxy, is_exempt) in [
            (server, "", false),
            (server, "*", true),
            (server, "lab.example", true),
            (server, " LAB.example ,other", true),
            (server, ".lab.example", true),
            (server, "*.lab.example", true),
            (server, "*.api.lab.example", false),
            (server, "api.lab.example", true),
            (server, ".api.lab.example", true),
            (server, "b.example", false),
            (server, "lab.example:6443", true),
            (server, "lab.example:443", false),
            ("https://10.1.2.3:6443", "10.1.0.0/16", true),
            ("https://10.1.2.3:6443", "10.2.0.0/16,10.1.2.3", true),
            ("https://10.1.2.3:6443", "10.1.2.3:6443", true),
            ("https://10.1.2.3", "10.1.2.3:443", true),
            ("https://10.1.2.3:6443", "10.1.2.3:443", false),
            ("https://10.1.2.3:6443", "10.1.2", false),
            ("https://[fd00::1]:6443", "fd00::1", true),
            ("https://[fd00::1]:6443", "[fd00::1]:6443", true),
            ("https://[fd00::1]:6443", "fd00::/8", true),
            ("https://127.0.0.1:6443", "", true),
            ("https://localhost:6443", "", true),
        ] {
            let variables = [
                ("https_proxy", "proxy.example:3128"),
                ("NO_PROXY", no_proxy),
            ];
            let expected = if is_exempt {
                Proxy::None
            } else {
                Proxy::Always("http://proxy.example:3128".to_owned())
            };

            let found = select_proxy_with_env(server, "", &variables).unwrap();
            assert!(found == expected, "{server} {no_proxy:?}");
        }
    }

    #[test]
    fn proxy_url_overrides_proxy_environment_variables() {
        let variables = [("HTTPS_PROXY", "http://other"), ("NO_PROXY", "*")];
        for (given, used) in [
            ("http://proxy:3128", "http://proxy:3128"),
            (
                "socks5://me:sesame@localhost:1080",
                "socks5h://me:sesame@localhost:1080",
            ),
        ] {
            let found = select_proxy_with_env("https://localhost:6443", given, &variables).unwrap();
            assert!(found == Proxy::Always(used.to_owned()), "{given}");
        }
        let malformed =
            select_proxy_with_env("https://api:6443", "ftp://me:sesame@proxy", &variables);
        let text = format!("{:?}", malformed.unwrap_err());
        assert!(
            text.contains("`proxy-url` in config") && !text.contains("sesame"),
            "{text}"
        );
    }

    #[test]
    fn all_proxy_and_http_proxy_environment_variables_are_ignored() {
        let variables = [
            ("ALL_PROXY", "http://all"),
            ("HTTP_PROXY", "http://plain"),
            ("HTTPS_PROXY", ""),
        ];
        assert!(select_proxy_with_env("https://api:6443", "", &variables).unwrap() == Proxy::None);
    }
}
