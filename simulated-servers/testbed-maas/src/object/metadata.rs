//! Parses a script's embedded metadata: YAML in its comments, between two marker lines that give the format version.
//!
//! Only the YAML subset that such headers use is supported: indented mappings and lists, JSON-like values and plain
//! strings.

use serde_json::{Map, Value, json};

/// The indentation and text of a line, without its comment marker.
type IndentedLine<'t> = (usize, &'t str);

/// Whether a line begins or ends the metadata.
fn is_metadata_marker(line: &str) -> bool {
    let line = line
        .trim()
        .trim_start_matches(['#', '-', ' '])
        .to_ascii_lowercase();
    (line.starts_with("start maas 1.0") || line.starts_with("end maas 1.0"))
        && line.contains("script metadata")
}

/// The metadata of a script; an empty object if it has none.
pub(crate) fn parse_metadata(script: &str) -> Result<Value, String> {
    let mut lines = Vec::new();
    let inside = script
        .lines()
        .skip(1)
        .skip_while(|line| !is_metadata_marker(line));
    for line in inside.skip(1).take_while(|line| !is_metadata_marker(line)) {
        if line.trim().is_empty() {
            continue;
        }
        let Some((_, text)) = line.split_once('#') else {
            return Err("Missing \"#\" on YAML line.".to_owned());
        };
        let indent = text.len() - text.trim_start().len();
        if !text.trim().is_empty() && !text.trim_start().starts_with('#') {
            lines.push((indent, text.trim()));
        }
    }
    let mut rest = lines.as_slice();
    match rest.first() {
        None => Ok(json!({})),
        Some((indent, _)) => Ok(parse_block(&mut rest, *indent)),
    }
}

/// Parses a mapping or list at this indentation.
fn parse_block(rest: &mut &[IndentedLine<'_>], indent: usize) -> Value {
    let mut fields = Map::new();
    let mut list = Vec::new();
    while let Some((own, text)) = rest.first().copied().filter(|line| line.0 >= indent) {
        *rest = &rest[1..];
        if let Some(item) = text.strip_prefix("- ") {
            // A list item can be a mapping that continues on the next lines.
            let is_mapping = item
                .split_once(':')
                .is_some_and(|(_, after)| after.is_empty() || after.starts_with(' '));
            if is_mapping && !item.starts_with(['{', '[', '"', '\'']) {
                let mut lines = vec![(own + 2, item)];
                let more = rest.iter().take_while(|line| line.0 > own).count();
                lines.extend_from_slice(&rest[..more]);
                *rest = &rest[more..];
                list.push(parse_block(&mut lines.as_slice(), own + 2));
            } else {
                list.push(parse_inline_value(item));
            }
        } else if let Some((name, value)) = text.split_once(':') {
            let value = value.trim();
            let below = rest
                .first()
                .filter(|line| line.0 > own || (line.0 == own && line.1.starts_with("- ")));
            let value = match below.map(|line| line.0) {
                Some(indent) if value.is_empty() => parse_block(rest, indent),
                _ => parse_inline_value(value),
            };
            fields.insert(name.trim().trim_matches(['"', '\'']).to_owned(), value);
        }
    }

    if list.is_empty() {
        fields.into()
    } else {
        list.into()
    }
}

/// Parses a single-line YAML value.
fn parse_inline_value(text: &str) -> Value {
    let inner = |open: char, close: char| text.strip_prefix(open)?.strip_suffix(close);
    if let Some(items) = inner('[', ']') {
        return split_top_level_commas(items)
            .into_iter()
            .map(parse_inline_value)
            .collect();
    }
    if let Some(fields) = inner('{', '}') {
        let pairs = split_top_level_commas(fields)
            .into_iter()
            .filter_map(|field| field.split_once(':'));
        let fields = pairs.map(|(name, value)| {
            (
                name.trim().trim_matches(['"', '\'']).to_owned(),
                parse_inline_value(value.trim()),
            )
        });
        return Value::Object(fields.collect());
    }

    if let Some(text) = inner('"', '"').or_else(|| inner('\'', '\'')) {
        return text.into();
    }
    match text.to_ascii_lowercase().as_str() {
        "" | "~" | "null" => Value::Null,
        "true" | "yes" | "on" => true.into(),
        "false" | "no" | "off" => false.into(),
        _ => text
            .parse::<i64>()
            .map_or_else(|_| text.into(), Value::from),
    }
}

/// Splits at the commas that are not within brackets.
fn split_top_level_commas(text: &str) -> Vec<&str> {
    let mut depth = 0;
    let mut start = 0;
    let mut parts = Vec::new();
    for (at, c) in text.char_indices() {
        match c {
            '[' | '{' => depth += 1,
            ']' | '}' => depth -= 1,
            ',' if depth == 0 => {
                parts.push(text[start..at].trim());
                start = at + 1;
            }
            _ => {}
        }
    }
    let last = text[start..].trim();
    if !last.is_empty() {
        parts.push(last);
    }
    parts
}
