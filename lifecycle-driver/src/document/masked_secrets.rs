//! The masks that `describe` writes in place of credentials, and their way back to the stored values. Performs no I/O.

use response_output::mask_document_secrets;
use sdk_transport::redact::TEXT_MASK;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

/// Masks the credentials in a part of a document. Returns whether it had any.
pub(crate) fn mask<T: Serialize + DeserializeOwned>(
    part: &mut T,
) -> Result<bool, sdk_transport::Error> {
    let original = json!(part);
    let mut masked = original.clone();
    mask_document_secrets(&mut masked);
    let has_changed = masked != original;
    if has_changed {
        let error = |_| {
            sdk_transport::Error::new(
                sdk_transport::ErrorKind::Internal,
                "cannot mask the credentials of the document",
            )
        };
        *part = serde_json::from_value(masked).map_err(error)?;
    }
    Ok(has_changed)
}

/// Logs the warning of `describe` for a document with masks.
pub(crate) fn warn_of_masks() {
    let option = sdk_transport::Suggestion::Option("show_secrets");
    sdk_transport::warning::warn(&format!(
        "the document has {TEXT_MASK} in place of credentials, and `apply` keeps their stored values; to export them, use {option}"
    ));
}

pub(crate) fn has_mask(part: &impl Serialize) -> bool {
    contains_mask(&json!(part))
}

/// Replaces each mask in `part` with the value at the same place in `stored`, which has the same form.
///
/// A mask stays if that place does not exist, or is ambiguous.
pub(crate) fn unmask<T: Serialize + DeserializeOwned>(part: &mut T, stored: &T) {
    let stored = json!(stored);
    let mut masked = stored.clone();
    mask_document_secrets(&mut masked);

    let mut restored = json!(part);
    restore(&mut restored, &masked, &stored);
    if let Ok(restored) = serde_json::from_value(restored) {
        *part = restored;
    }
}

fn contains_mask(value: &Value) -> bool {
    match value {
        Value::String(text) => text.contains(TEXT_MASK),
        Value::Array(items) => items.iter().any(contains_mask),
        Value::Object(fields) => fields.values().any(contains_mask),
        _ => false,
    }
}

/// `masked` is `stored` with its masks.
fn restore(wanted: &mut Value, masked: &Value, stored: &Value) {
    if !contains_mask(wanted) || stored.is_null() {
        return;
    }
    if wanted == masked || (*wanted == TEXT_MASK && stored.is_string()) {
        wanted.clone_from(stored);
        return;
    }

    match (wanted, masked, stored) {
        (Value::Object(fields), ..) => {
            for (name, value) in fields {
                restore(value, &masked[name], &stored[name]);
            }
        }
        (Value::Array(items), Value::Array(masked), Value::Array(stored)) => {
            for item in items {
                let has_same_name =
                    |other: &Value| item["name"].is_string() && other["name"] == item["name"];
                let matching = masked
                    .iter()
                    .zip(stored)
                    .filter(|(other, _)| *other == item || has_same_name(other));
                if let [(masked, stored)] = *matching.collect::<Vec<_>>() {
                    restore(item, masked, stored);
                }
            }
        }
        (Value::String(text), Value::String(masked), Value::String(stored)) => {
            *text = restore_lines(text, masked, stored);
        }
        _ => {}
    }
}

/// A line of a YAML text, identified by the lines that it is nested in.
#[derive(PartialEq, Eq)]
struct Place<'a> {
    parents: Vec<&'a str>,
    line: &'a str,
}

/// Returns the place of each line, with the index of its parent.
fn locate<'a>(lines: &[&'a str]) -> Vec<(Place<'a>, Option<usize>)> {
    // An entry of a list can have the indentation of its key.
    let depth = |line: &str| {
        2 * (line.len() - line.trim_start().len()) + usize::from(line.trim_start().starts_with('-'))
    };
    let mut open: Vec<usize> = Vec::new();
    let places = lines.iter().enumerate().map(|(index, line)| {
        let is_content = !line.trim().is_empty() && !line.trim_start().starts_with('#');
        let count = open
            .iter()
            .take_while(|parent| depth(lines[**parent]) < depth(line))
            .count();
        let parents = open[..count]
            .iter()
            .map(|parent| lines[*parent].trim())
            .collect();
        let parent = open[..count].last().copied();
        if is_content {
            open.truncate(count);
            open.push(index);
        }
        (
            Place {
                parents,
                line: line.trim_end(),
            },
            parent,
        )
    });
    places.collect()
}

/// Masking keeps the lines of a text, so each masked line has its original at the same index.
fn restore_lines(text: &str, masked: &str, stored: &str) -> String {
    let [lines, masked, stored] =
        [text, masked, stored].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    if masked.len() != stored.len() {
        return text.to_owned();
    }

    let (own, known) = (locate(&lines), locate(&masked));
    let mut restored = String::new();
    for (index, (line, (place, parent))) in lines.iter().zip(&own).enumerate() {
        if !line.contains(TEXT_MASK) {
            restored.push_str(line);
            continue;
        }

        let mut matching: Vec<usize> = (0..known.len())
            .filter(|other| known[*other].0 == *place)
            .collect();
        if matching.len() > 1 {
            // Equal lines are told apart only if nothing below their parent has changed.
            let block =
                |places: &[(Place<'_>, Option<usize>)], lines: &[&str], parent: Option<usize>| {
                    let start = parent.map_or(0, |parent| parent + 1);
                    let inside = (start..lines.len())
                        .take_while(|at| lines[*at].trim().is_empty() || places[*at].1 >= parent);
                    (
                        start,
                        inside
                            .map(|at| lines[at])
                            .collect::<String>()
                            .trim_end()
                            .to_owned(),
                    )
                };
            let (start, own_block) = block(&own, &lines, *parent);
            matching.retain(|other| {
                let (other_start, other_block) = block(&known, &masked, known[*other].1);
                other - other_start == index - start && other_block == own_block
            });
        }

        match *matching {
            [other] => {
                restored.push_str(stored[other].trim_end_matches(['\r', '\n']));
                restored.push_str(&line[line.trim_end_matches(['\r', '\n']).len()..]);
            }
            _ => restored.push_str(line),
        }
    }
    restored
}

#[cfg(test)]
mod tests {
    use super::*;

    const STORED: &str = "db:\n  password: first1\n  size: 1\ncache:\n  password: second2\ntls:\n  privateKey: |\n    one\n    two\nusers:\n- password: third3\n  user: a\n- password: fourth4\n  user: b\ndsn: postgres://u:fifth5@db/x\n";

    fn round_trip(edit: impl Fn(&str) -> String) -> String {
        let mut text = STORED.to_owned();
        assert!(mask(&mut text).unwrap());
        for secret in [
            "first1", "second2", "one", "two", "third3", "fourth4", "fifth5",
        ] {
            assert!(!text.contains(secret), "{text}");
        }
        text = edit(&text);
        unmask(&mut text, &STORED.to_owned());
        text
    }

    #[test]
    fn masks_get_their_values_back_after_other_edits() {
        let edits: [fn(&str) -> String; 4] = [
            str::to_owned,
            |text| text.replace("size: 1", "size: 2"),
            |text| format!("# Edited.\nreplicas: 3\n{text}"),
            |text| text.trim_end().to_owned(),
        ];
        for edit in edits {
            assert_eq!(round_trip(edit), edit(STORED));
        }
    }

    #[test]
    fn mask_stays_if_its_place_is_new_or_ambiguous() {
        let renamed = round_trip(|text| text.replace("cache:", "queue:"));
        assert!(
            renamed.contains(&format!("queue:\n  password: {TEXT_MASK}"))
                && renamed.contains("first1")
        );

        let reordered = round_trip(|text| {
            text.replace("user: a", "user: c")
                .replace("user: b", "user: a")
        });
        assert!(
            !reordered.contains("third3") && !reordered.contains("fourth4"),
            "{reordered}"
        );
    }

    #[test]
    fn masks_in_a_tree_follow_keys_and_names() {
        let stored = json!({"token": "abc123", "pin_password": 1234, "env": [{"name": "DB_PASSWORD", "value": "x1"}]});
        let mut tree = stored.clone();
        mask(&mut tree).unwrap();
        assert_eq!(tree.to_string().matches(TEXT_MASK).count(), 3);

        tree["env"]
            .as_array_mut()
            .unwrap()
            .insert(0, json!({"name": "A", "value": "b"}));
        tree["apiToken"] = TEXT_MASK.into();
        unmask(&mut tree, &stored);
        assert_eq!(
            [&tree["token"], &tree["pin_password"], &tree["env"][1]],
            [&stored["token"], &stored["pin_password"], &stored["env"][0]]
        );
        assert_eq!(tree["apiToken"], TEXT_MASK);
    }
}
