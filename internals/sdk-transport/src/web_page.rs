//! Detects a web page in place of a JSON response, such as a proxy's login page or the result of a wrong URL.

use crate::Error;

/// Maximum number of title characters to quote.
const MAX_TITLE_CHARS: usize = 120;

/// Returns whether a response body is HTML or XML.
#[must_use]
pub fn is_web_page(body: &[u8]) -> bool {
    body.trim_ascii_start().starts_with(b"<")
}

/// The page's title on one line, if it has one.
#[must_use]
pub fn title(page: &str) -> Option<String> {
    // ASCII-only lowercasing preserves byte offsets.
    let lower = page.to_ascii_lowercase();
    let start = lower.find("<title>")? + "<title>".len();
    let end = start + lower.get(start..)?.find("</title>")?;
    let words: Vec<&str> = page.get(start..end)?.split_whitespace().collect();
    let title: String = words.join(" ").chars().take(MAX_TITLE_CHARS).collect();
    (!title.is_empty()).then_some(title)
}

/// Builds the error for a successful response that is a web page.
pub(crate) fn unexpected_page_error(body: &[u8]) -> Error {
    let title = title(&String::from_utf8_lossy(body))
        // Omit a title that may be truncated, because redaction could miss a partial secret.
        .filter(|title| title.chars().count() < MAX_TITLE_CHARS)
        .map(|title| format!(" (\"{title}\")"))
        .unwrap_or_default();
    Error::decode(format!("expected JSON, but received a web page{title}"))
        .with_hint("check the URL, and whether a proxy requires a login")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_is_one_line_and_not_too_long() {
        for (page, expected) in [
            ("<html><TITLE> Log\n in </TITLE>", Some("Log in".to_owned())),
            ("<title></title>", None),
            ("<title>open", None),
            ("İ<title>ü</title>", Some("ü".to_owned())),
            (
                &format!("<title>{}</title>", "a".repeat(500)),
                Some("a".repeat(MAX_TITLE_CHARS)),
            ),
        ] {
            assert_eq!(title(page), expected, "{page}");
        }
    }
}
