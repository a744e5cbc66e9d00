//! Writes values as YAML for Palette, which expands macros before it parses the text.

use crate::value::{Value, needs_escape, quote_if_needed};

/// Puts a macro in single quotes, in which a backslash or a double quote in its value has no special meaning.
fn quote(text: &str) -> String {
    let mut macros = text
        .split("{{")
        .skip(1)
        .filter_map(|rest| Some(rest.split_once("}}")?.0))
        .peekable();
    let suits_single_quotes = macros.peek().is_some()
        && macros.all(|expression| !expression.contains('\''))
        && !text.contains(needs_escape);
    if suits_single_quotes {
        format!("'{}'", text.replace('\'', "''"))
    } else {
        quote_if_needed(text)
    }
}

pub(crate) fn flow_value(value: &Value) -> String {
    value.to_flow_yaml_with(quote)
}

pub(crate) fn flow_entry(key: &str, value: &Value) -> String {
    format!("{}: {}", quote(key), flow_value(value))
}

/// Returns the lines of one entry of a map.
pub(crate) fn block_entry(key: &str, value: &Value, indent: &str) -> String {
    format!(
        "{indent}{}:{}",
        quote(key),
        block_value(value, &format!("{indent}  "))
    )
}

/// Returns the lines of one entry of a list.
pub(crate) fn block_item(value: &Value, indent: &str) -> String {
    format!(
        "{indent}- {}",
        block_value(value, &format!("{indent}  ")).trim_start()
    )
}

/// Returns the YAML that follows a key's colon, with a final line break. Nested lines start with `indent`.
pub(crate) fn block_value(value: &Value, indent: &str) -> String {
    let (header, lines): (&str, Vec<String>) = match value {
        Value::Map(map) if !map.is_empty() => (
            "",
            map.iter()
                .map(|(key, value)| block_entry(key, value, indent))
                .collect(),
        ),
        Value::List(items) if !items.is_empty() => (
            "",
            items.iter().map(|item| block_item(item, indent)).collect(),
        ),
        Value::Text(text) if suits_block_scalar(text) => {
            let header = if text.ends_with('\n') { " |" } else { " |-" };
            (
                header,
                text.lines()
                    .map(|line| format!("{indent}{line}\n"))
                    .collect(),
            )
        }
        _ => return format!(" {}\n", flow_value(value)),
    };
    format!("{header}\n{}", lines.concat())
}

fn suits_block_scalar(text: &str) -> bool {
    let has_plain_ends = !text.starts_with(char::is_whitespace) && !text.ends_with("\n\n");
    text.contains('\n')
        && has_plain_ends
        && !text.contains(|letter| !matches!(letter, '\n' | '\t') && needs_escape(letter))
}
