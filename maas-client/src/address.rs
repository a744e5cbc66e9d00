//! Normalizes the MAAS URL that a user provides.

use sdk_transport::{Error, url::parse_base};
use url::Url;

/// Returns the API base URL, which ends with `/api/2.0/`.
///
/// `/MAAS`, `/MAAS/`, `/MAAS/api/2.0/` and web UI paths such as `/MAAS/r/machines` are equivalent. A bare host defaults
/// to `/MAAS`. A proxy's path prefix is preserved.
pub(crate) fn parse_api_base_url(text: &str) -> Result<Url, Error> {
    let without_fragment = text.split('#').next().unwrap_or_default();
    let mut url = parse_base(without_fragment)?;
    let mut segments: Vec<String> = url
        .path()
        .split('/')
        .filter(|segment| !segment.is_empty())
        .map(str::to_owned)
        .collect();

    let after_maas = |name: &str| {
        segments
            .windows(2)
            .position(|pair| pair[0] == "MAAS" && pair[1] == name)
            .map(|position| position + 1)
    };
    if let Some(position) = segments.iter().position(|segment| segment == "api") {
        let version = segments.get(position + 1).map_or("2.0", String::as_str);
        if version != "2.0" {
            return Err(Error::invalid_input(format!(
                "the MAAS URL specifies API version `{version}`, but this client uses 2.0"
            ))
            .with_hint("remove everything after `/MAAS` from the URL"));
        }
        if segments.len() > position + 2 {
            return Err(Error::invalid_input(
                "the MAAS URL points to an API endpoint instead of the MAAS root",
            )
            .with_hint("remove everything after `/MAAS` from the URL"));
        }
        segments.truncate(position);
    } else if after_maas("a").is_some() {
        return Err(Error::invalid_input(
            "the MAAS URL specifies API v3, but this client uses 2.0",
        )
        .with_hint("remove everything after `/MAAS` from the URL"));
    } else if let Some(position) = after_maas("r").or_else(|| after_maas("l")) {
        segments.truncate(position);
    }

    if segments.is_empty() {
        segments.push("MAAS".to_owned());
    }
    url.set_path(&format!("/{}/api/2.0/", segments.join("/")));
    Ok(url)
}

/// Suggests which URL to configure, based on the target of a redirect.
pub(crate) fn redirect_hint(target: &str) -> String {
    if let Some((base, _)) = target.split_once("/api/2.0/")
        && base.starts_with("http")
    {
        return format!("set the MAAS URL to `{base}`");
    }
    let is_web_ui =
        target.contains("?next=") || target.ends_with("/r/") || target.ends_with("/MAAS/");
    if is_web_ui {
        return "use a URL that ends with `/MAAS`, such as `http://10.11.12.13:5240/MAAS`, instead of a web UI page"
            .to_owned();
    }
    format!(
        "use the server's direct URL, because the client does not follow redirects (redirected to {target})"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_variants_normalize_to_api_base() {
        for (text, expected) in [
            ("http://h:5240/MAAS", "http://h:5240/MAAS/api/2.0/"),
            ("http://h:5240/MAAS/", "http://h:5240/MAAS/api/2.0/"),
            ("http://h:5240/MAAS/api/2.0/", "http://h:5240/MAAS/api/2.0/"),
            ("http://h:5240/MAAS/api/2.0", "http://h:5240/MAAS/api/2.0/"),
            ("http://h:5240/MAAS/api/", "http://h:5240/MAAS/api/2.0/"),
            ("http://h:5240//MAAS//", "http://h:5240/MAAS/api/2.0/"),
            ("http://h:5240", "http://h:5240/MAAS/api/2.0/"),
            (
                "https://h/lab/maas1/MAAS",
                "https://h/lab/maas1/MAAS/api/2.0/",
            ),
            ("https://h/metal", "https://h/metal/api/2.0/"),
            (
                "http://h:5240/MAAS/r/machines",
                "http://h:5240/MAAS/api/2.0/",
            ),
            (
                "http://h:5240/MAAS/l/#/machines",
                "http://h:5240/MAAS/api/2.0/",
            ),
            ("http://[::1]:5240/MAAS", "http://[::1]:5240/MAAS/api/2.0/"),
        ] {
            assert_eq!(
                parse_api_base_url(text).unwrap().as_str(),
                expected,
                "{text}"
            );
        }
    }

    #[test]
    fn unsupported_api_urls_are_rejected() {
        for (text, part) in [
            ("http://h/MAAS/api/1.0/", "`1.0`"),
            ("http://h/MAAS/api/3.0", "`3.0`"),
            ("http://h/MAAS/a/v3/zones", "v3"),
            ("http://h/MAAS/api/2.0/machines/", "API endpoint"),
            ("h:5240/MAAS", "http://"),
        ] {
            let error = parse_api_base_url(text).unwrap_err();
            assert!(error.to_string().contains(part), "{text}: {error}");
        }
    }

    #[test]
    fn redirect_hint_suggests_url_to_configure() {
        for (target, part) in [
            (
                "https://maas.example.com:5443/MAAS/api/2.0/zones/",
                "`https://maas.example.com:5443/MAAS`",
            ),
            ("/MAAS/?next=%2FMAAS%2Fapi%2F3.0%2Fzones%2F", "web UI page"),
            (
                "https://sso.example.com/login",
                "https://sso.example.com/login",
            ),
        ] {
            assert!(redirect_hint(target).contains(part), "{target}");
        }
    }
}
