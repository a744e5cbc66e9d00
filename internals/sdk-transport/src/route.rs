//! Selects the proxy for a server, from the client's settings or from the environment.

use std::{fmt, net::IpAddr};

use ::url::{Host, Url};
use ipnet::IpNet;
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, percent_encode};

use crate::{Error, Proxy, environment, url::is_loopback};

const SCHEMES: [&str; 6] = ["http", "https", "socks4", "socks4a", "socks5", "socks5h"];
const HTTP_VARIABLES: [&str; 2] = ["HTTP_PROXY", "http_proxy"];
const HTTPS_VARIABLES: [&str; 2] = ["HTTPS_PROXY", "https_proxy"];
const FALLBACK_VARIABLES: [&str; 2] = ["ALL_PROXY", "all_proxy"];
const BYPASS_VARIABLES: [&str; 2] = ["NO_PROXY", "no_proxy"];

/// A valid proxy. It is displayed without its credentials.
#[derive(Clone)]
pub struct ProxyServer {
    url: Url,
    /// The variable that names the proxy.
    variable: Option<&'static str>,
}

impl ProxyServer {
    /// Parses a URL as people write it: the scheme is optional, and the credentials need no percent-encoding.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput). It names `source`, but does not quote the URL.
    pub fn parse(text: &str, source: &str) -> Result<Self, Error> {
        let url = parse_url(text.trim()).ok_or_else(|| {
            Error::invalid_input(format!("{source} is not a valid proxy URL")).with_hint(
                "use a URL such as `http://proxy.example.com:3128`, `https://…` or `socks5://…`",
            )
        })?;
        Ok(Self {
            url,
            variable: None,
        })
    }

    /// Returns the URL with its percent-encoded credentials.
    pub fn expose_url(&self) -> &Url {
        &self.url
    }

    /// Returns the proxy for the requests to `origin`, or `None` for a direct connection.
    pub(crate) fn select(setting: &Proxy, origin: &Url) -> Result<Option<Self>, Error> {
        match setting {
            Proxy::None => Ok(None),
            Proxy::Url(_) | Proxy::System if is_loopback(origin) => Ok(None),
            Proxy::Url(url) | Proxy::Always(url) => Self::parse(url, "`proxy`").map(Some),
            Proxy::System => Self::from_environment(origin),
        }
    }

    fn from_environment(origin: &Url) -> Result<Option<Self>, Error> {
        // In a CGI program, a request's `Proxy` header becomes HTTP_PROXY.
        let is_cgi = environment::variable("REQUEST_METHOD").is_some();
        let no_proxy = BYPASS_VARIABLES
            .into_iter()
            .filter_map(environment::text)
            .find(|value| !value.is_empty());
        if is_cgi || no_proxy.is_some_and(|hosts| bypasses_proxy(origin, &hosts)) {
            return Ok(None);
        }

        // An empty variable turns the proxy off, even if its lowercase twin is set.
        let read = |names: [&'static str; 2]| {
            let first = names
                .into_iter()
                .find_map(|name| Some((name, environment::variable(name)?)));
            first.filter(|(_, value)| !value.to_string_lossy().trim().is_empty())
        };
        let names = if origin.scheme() == "https" {
            HTTPS_VARIABLES
        } else {
            HTTP_VARIABLES
        };
        let Some((name, value)) = read(names).or_else(|| read(FALLBACK_VARIABLES)) else {
            let is_of_process =
                environment::is_of_process(&[names, FALLBACK_VARIABLES, BYPASS_VARIABLES].concat());
            return Ok(is_of_process
                .then(|| Self::from_system_settings(origin))
                .flatten());
        };

        let proxy = Self::parse(value.to_str().unwrap_or_default(), name)?;
        Ok(Some(Self {
            variable: Some(name),
            ..proxy
        }))
    }

    /// Reads the settings of macOS and Windows.
    #[cfg(feature = "reqwest")]
    fn from_system_settings(origin: &Url) -> Option<Self> {
        let matcher = hyper_util::client::proxy::matcher::Matcher::from_system();
        let found = matcher.intercept(&origin.as_str().parse().ok()?)?;
        Some(Self {
            url: parse_url(&found.uri().to_string())?,
            variable: None,
        })
    }

    #[cfg(not(feature = "reqwest"))]
    fn from_system_settings(_: &Url) -> Option<Self> {
        None
    }

    /// Returns whether the proxy reads the requests to `origin`, and so can respond in place of the server.
    pub(crate) fn can_respond_for(&self, origin: &Url) -> bool {
        origin.scheme() == "http" && self.url.scheme().starts_with("http")
    }

    pub(crate) fn bypass_hint(&self, origin: &Url) -> String {
        let host = origin
            .host_str()
            .unwrap_or_default()
            .trim_matches(['[', ']']);
        match self.variable {
            Some(name) => {
                format!("check the proxy and {name}, or add {host} to NO_PROXY to connect directly")
            }
            None => {
                format!("check that the proxy is running, and that it allows connections to {host}")
            }
        }
    }
}

impl fmt::Display for ProxyServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}://{}",
            self.url.scheme(),
            self.url.host_str().unwrap_or_default()
        )?;
        self.url
            .port_or_known_default()
            .iter()
            .try_for_each(|port| write!(f, ":{port}"))?;
        self.variable
            .iter()
            .try_for_each(|name| write!(f, " (from {name})"))
    }
}

impl fmt::Debug for ProxyServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

fn parse_url(text: &str) -> Option<Url> {
    let (scheme, rest) = text.split_once("://").unwrap_or(("http", text));
    let (credentials, address) = rest.rsplit_once('@').unwrap_or(("", rest));
    let mut url = Url::parse(&format!("{scheme}://{address}")).ok()?;

    let is_in_host = |letter: char| letter.is_ascii_alphanumeric() || "-._[]:".contains(letter);
    let host = url.host_str()?;
    // `http:/proxy` and `http//proxy` would otherwise name the host "http".
    let is_valid_host = !SCHEMES.contains(&host) && host.chars().all(is_in_host);
    if !SCHEMES.contains(&url.scheme()) || !is_valid_host {
        return None;
    }

    let encode = |text: &str| {
        percent_encode(
            &percent_decode_str(text).collect::<Vec<_>>(),
            NON_ALPHANUMERIC,
        )
        .to_string()
    };
    let (user, password) = credentials.split_once(':').unzip();
    url.set_username(&encode(user.unwrap_or(credentials)))
        .ok()?;
    url.set_password(password.map(encode).as_deref()).ok()?;
    Some(url)
}

/// Returns whether `NO_PROXY` covers a server, by curl's rules. A name covers its subdomains, and only an address or a
/// CIDR covers an address.
pub fn bypasses_proxy(server: &Url, no_proxy: &str) -> bool {
    let covers_address = |entry: &str, address: IpAddr| match entry.parse::<IpNet>() {
        Ok(network) => network.contains(&address),
        Err(_) => entry.trim_matches(['[', ']']).parse() == Ok(address),
    };
    let dotted = |name: &str| format!(".{}", name.trim_matches('.').to_ascii_lowercase());

    no_proxy
        .split([',', ' ', '\t'])
        .any(|entry| match server.host() {
            _ if entry == "*" => true,
            Some(Host::Domain(name)) => dotted(name).ends_with(&dotted(entry)),
            Some(Host::Ipv4(address)) => covers_address(entry, address.into()),
            Some(Host::Ipv6(address)) => covers_address(entry, address.into()),
            None => false,
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_proxy_follows_curl() {
        for (host, covering, others) in [
            (
                "maas.lab.test",
                "* LAB.test .lab.test lab.test. .maas.lab.test",
                "ab.test maas *.lab.test lab.test:80 .",
            ),
            (
                "10.1.2.3",
                "* 10.1.2.3 10.0.0.0/8 10.1.2.9/24",
                "2.3 10.1.2 10.2.0.0/16 ::/0",
            ),
            ("[fd00::1]", "* fd00:0::1 fd00::/8", "fd00::2 0.0.0.0/0"),
        ] {
            let server = Url::parse(&format!("http://{host}")).unwrap();
            assert!(
                !bypasses_proxy(&server, others) && !bypasses_proxy(&server, ""),
                "{host}"
            );
            for entry in covering.split(' ') {
                assert!(
                    bypasses_proxy(&server, &format!("other, {entry}")),
                    "{entry}"
                );
            }
        }
    }
}
