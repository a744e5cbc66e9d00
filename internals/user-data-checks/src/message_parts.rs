//! Splits MIME multipart user data as cloud-init does.

use alloc::borrow::ToOwned;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use base64::{Engine, engine::general_purpose::STANDARD};

/// Maximum nesting of multipart messages. Deeper parts are skipped.
const MAX_DEPTH: usize = 10;

/// Maximum number of parts. Later parts are skipped.
const MAX_PARTS: usize = 100;

/// A leaf part of a MIME message.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Part {
    /// The lowercase content type without parameters. Empty if the header is missing.
    pub(super) content_type: String,
    /// The decoded content, or `None` for an unsupported transfer encoding.
    pub(super) content: Option<Vec<u8>>,
}

/// The parts of a message, in their order.
pub(super) fn split_mime_parts(message: &str) -> Vec<Part> {
    let mut parts = vec![];
    collect_parts(&message.replace("\r\n", "\n"), 0, &mut parts);
    parts
}

fn collect_parts(message: &str, depth: usize, parts: &mut Vec<Part>) {
    if depth > MAX_DEPTH || parts.len() >= MAX_PARTS {
        return;
    }

    let (head, body) = match message.strip_prefix('\n') {
        Some(body) => ("", body),
        None => message.split_once("\n\n").unwrap_or((message, "")),
    };

    let content_type = header_value(head, "content-type");
    let is_multipart = content_type.to_ascii_lowercase().starts_with("multipart/");
    if is_multipart && let Some(boundary) = parse_boundary(&content_type) {
        let mut inner: Option<String> = None;
        for line in body.split_inclusive('\n') {
            let rest = line
                .strip_prefix("--")
                .and_then(|line| line.strip_prefix(boundary));
            match rest.map(str::trim_end) {
                Some(end @ ("" | "--")) => {
                    if let Some(inner) = inner.take() {
                        collect_parts(&inner, depth + 1, parts);
                    }
                    if end == "--" {
                        return;
                    }
                    inner = Some(String::new());
                }
                _ => {
                    if let Some(inner) = &mut inner {
                        inner.push_str(line);
                    }
                }
            }
        }
        return;
    }

    let content = match header_value(head, "content-transfer-encoding")
        .to_ascii_lowercase()
        .as_str()
    {
        "" | "7bit" | "8bit" | "binary" => Some(body.as_bytes().to_vec()),
        "base64" => STANDARD
            .decode(body.split_whitespace().collect::<String>())
            .ok(),
        _ => None,
    };
    let content_type = content_type.split(';').next().unwrap_or_default();
    parts.push(Part {
        content_type: content_type.trim().to_ascii_lowercase(),
        content,
    });
}

/// Returns the value of a header, joining folded lines.
fn header_value(head: &str, name: &str) -> String {
    let head = head.replace("\n ", " ").replace("\n\t", " ");
    let value = head.lines().find_map(|line| {
        let (found, value) = line.split_once(':')?;
        found.eq_ignore_ascii_case(name).then(|| value.trim())
    });
    value.unwrap_or_default().to_owned()
}

fn parse_boundary(content_type: &str) -> Option<&str> {
    let is_boundary = |name: &str| name.trim().eq_ignore_ascii_case("boundary");
    let mut parameters = content_type
        .split(';')
        .filter_map(|part| part.split_once('='));
    let (_, boundary) = parameters.find(|(name, _)| is_boundary(name))?;
    Some(boundary.trim().trim_matches('"')).filter(|boundary| !boundary.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_multipart_message_is_split_into_leaf_parts() {
        let message = "From nobody\nContent-Type: multipart/mixed;\n boundary=\"==a==\"\nMIME-Version: 1.0\n\nignored\n\
            --==a==\nContent-Type: text/cloud-config; charset=\"us-ascii\"\n\npackages: [jq]\n\
            --==a==\r\nContent-Type: Multipart/Mixed; boundary=b\r\n\r\n\
            --b\nContent-Type: text/x-shellscript\nContent-Transfer-Encoding: base64\n\nIyEvYmlu\nL3NoCg==\n--b--\n\
            --==a==\n\n#!/bin/sh\n--==a==--\nignored\n";
        let part = |content_type: &str, content: &str| Part {
            content_type: content_type.to_owned(),
            content: Some(content.into()),
        };
        let expected = [
            part("text/cloud-config", "packages: [jq]\n"),
            part("text/x-shellscript", "#!/bin/sh\n"),
            part("", "#!/bin/sh\n"),
        ];
        assert_eq!(split_mime_parts(message), expected);
        let single = "Content-Type: text/cloud-config\nMIME-Version: 1.0\n\na: 1\n";
        assert_eq!(
            split_mime_parts(single),
            [part("text/cloud-config", "a: 1\n")]
        );
    }

    #[test]
    fn nesting_and_number_of_parts_are_bounded() {
        let open =
            |level| format!("Content-Type: multipart/mixed; boundary=b{level}x\n\n--b{level}x\n");
        let close = |level| format!("--b{level}x--\n");
        let nested = |levels: usize| -> String {
            (0..levels)
                .map(open)
                .chain((0..levels).rev().map(close))
                .collect()
        };
        assert_eq!(split_mime_parts(&nested(MAX_DEPTH)).len(), 1);
        assert_eq!(split_mime_parts(&nested(10_000)), []);
        assert_eq!(
            split_mime_parts(&(open(0) + &"--b0x\n".repeat(1_000))).len(),
            MAX_PARTS
        );
    }
}
