//! Proxy settings.

use std::fmt;

/// The proxy to send requests through.
///
/// Supported schemes are `http://`, `https://`, `socks5://` (local DNS lookup) and `socks5h://` (DNS lookup by the
/// proxy). Loopback requests bypass the proxy, except with [`Proxy::Always`].
#[derive(Clone, Default, PartialEq, Eq)]
pub enum Proxy {
    /// Use the `HTTP_PROXY`, `HTTPS_PROXY`, `ALL_PROXY` and `NO_PROXY` environment variables.
    #[default]
    System,
    /// Do not use a proxy.
    None,
    /// Use this proxy URL for both HTTP and HTTPS requests.
    Url(String),
    /// Use this proxy URL for all requests, including `localhost`, which the proxy then resolves.
    Always(String),
}

/// Formats the proxy setting without its URL, which may contain a password.
impl fmt::Debug for Proxy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::System => "System",
            Self::None => "None",
            Self::Url(_) => "Url(***)",
            Self::Always(_) => "Always(***)",
        })
    }
}
