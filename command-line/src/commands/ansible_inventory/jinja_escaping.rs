//! Marks text from MAAS and Palette so that Ansible does not evaluate it as a Jinja template.

use std::fmt::Write;

use lifecycle_driver::document;
use sdk_transport::Error;
use sdk_transport::text::needs_escape;
use serde_json::{Value, json};

/// Returns whether Ansible would evaluate this string. A `#jinja2:` header can choose other delimiters.
pub(super) fn contains_jinja_syntax(text: &str) -> bool {
    ["{{", "{%", "{#"].iter().any(|start| text.contains(start)) || text.starts_with("#jinja2:")
}

/// Wraps every template in `{"__ansible_unsafe": …}`, the mark that Ansible reads from JSON.
pub(super) fn mark_jinja_strings_unsafe_in_json(mut value: Value) -> Value {
    replace_jinja_strings(&mut value, &mut |text| json!({ "__ansible_unsafe": text }));
    value
}

/// Writes YAML with the tag `!unsafe` on every template. Ansible does not recognize the JSON mark in YAML.
pub(super) fn mark_jinja_strings_unsafe_in_yaml(mut value: Value) -> Result<String, Error> {
    // The YAML writer has no tags, so each template is written as a placeholder first.
    let original = value.to_string();
    let mut placeholders = (0_u64..).map(|number| format!("unsafe{number}x"));
    let placeholder = placeholders
        .find(|candidate| !original.contains(candidate))
        .unwrap_or_default();
    let mut templates = Vec::new();
    replace_jinja_strings(&mut value, &mut |text| {
        templates.push(format!("!unsafe {}", to_double_quoted_yaml(text)));
        json!(format!("{placeholder}{}{placeholder}", templates.len() - 1))
    });
    let yaml = document::write(&value)?;
    let parts = yaml
        .split(&placeholder)
        .enumerate()
        .map(|(position, part)| {
            let is_between_placeholders = position % 2 == 1;
            if !is_between_placeholders {
                return part;
            }
            let index = part.parse::<usize>().ok();
            index
                .and_then(|index| templates.get(index))
                .map_or(part, String::as_str)
        });
    Ok(parts.collect())
}

fn replace_jinja_strings(value: &mut Value, replace: &mut dyn FnMut(&str) -> Value) {
    match value {
        Value::String(text) if contains_jinja_syntax(text) => *value = replace(text),
        Value::Array(items) => items
            .iter_mut()
            .for_each(|item| replace_jinja_strings(item, replace)),
        Value::Object(fields) => fields
            .values_mut()
            .for_each(|field| replace_jinja_strings(field, replace)),
        _ => {}
    }
}

fn to_double_quoted_yaml(text: &str) -> String {
    let mut quoted = String::new();
    // JSON leaves some characters unescaped that YAML does not allow.
    for character in json!(text).to_string().chars() {
        if needs_escape(character) || matches!(character, '\u{fffe}' | '\u{ffff}') {
            let _ = write!(quoted, "\\u{:04x}", u32::from(character));
        } else {
            quoted.push(character);
        }
    }
    quoted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_strings_with_jinja_syntax_are_marked_unsafe_for_ansible() {
        let variables = json!({"a": "{{ 1 }}", "b": ["{% x %}\n", "{ plain }"], "c": "unsafe0x"});
        let expected = json!({
            "a": {"__ansible_unsafe": "{{ 1 }}"},
            "b": [{"__ansible_unsafe": "{% x %}\n"}, "{ plain }"],
            "c": "unsafe0x",
        });
        assert_eq!(
            mark_jinja_strings_unsafe_in_json(variables.clone()),
            expected
        );

        let yaml = mark_jinja_strings_unsafe_in_yaml(variables).unwrap();
        assert_eq!(yaml.matches("!unsafe").count(), 2, "{yaml}");
        for line in [
            r#"a: !unsafe "{{ 1 }}""#,
            r#"- !unsafe "{% x %}\n""#,
            "c: unsafe0x",
        ] {
            assert!(yaml.contains(line), "{yaml}");
        }
    }
}
