//! Validation of a document that is only partly readable.
//!
//! Each unreadable value is removed, or replaced with a placeholder if it is required, until the document can be read.
//! The result is validated as usual, and findings about placeholders are dropped.

use serde_json::json;
use untrusted_text::without_value;

use super::Located;
use super::tree::{Entry, Node, Value};
use crate::prelude::*;
use crate::{Code, Finding};

/// Placeholders for required fields. They cause no findings elsewhere: sizes are minimal, there are no address ranges
/// that could overlap, and the only host needs no proxy.
fn required_field_placeholders() -> Node {
    let machines = json!({"resource_pool": "stand-in", "min_cpu": 1, "min_memory_mib": 1});
    Node::from_json(&json!({
        "schema_version": 1,
        "name": "stand-in",
        "cluster_profile": {"name": "stand-in"},
        "cloud_account": {"name": "stand-in", "gateway": "stand-in"},
        "domain": "localhost",
        "palette": {"url": "http://localhost", "api_key": "prompt"},
        "maas": {"url": "http://localhost/MAAS", "api_key": "prompt"},
        "image_registry": {"name": "stand-in", "url": "http://localhost"},
        "proxy": {"http_proxy": "http://localhost", "https_proxy": "http://localhost"},
        "control_plane": {"size": 3, "machines": machines},
        "workers": [{"name": "stand-in", "size": 1, "machines": machines}],
        "size": 1,
        "machines": machines,
    }))
}

/// Each round fixes at least one value, and removing a value can only reveal a missing required field.
const MAX_ROUNDS: usize = 16;

type ReadErrors = Vec<Located<Finding>>;

/// Returns the findings of `check` for the readable part of `root`, which `read` rejected with `errors`.
pub fn validate_parsable_fields<D>(
    root: &Node,
    errors: &[Located<Finding>],
    read: impl Fn(&Node) -> Result<D, ReadErrors>,
    check: impl Fn(&D) -> Vec<Finding>,
) -> Vec<Finding> {
    let placeholders = required_field_placeholders();
    let mut root = root.clone();
    let mut patched = BTreeSet::new();
    let mut remaining = errors.to_vec();

    for _ in 0..MAX_ROUNDS {
        for Located { item, .. } in &remaining {
            let unescape = |token: &str| token.replace("~1", "/").replace("~0", "~");
            let path: Vec<String> = item.path.split('/').skip(1).map(unescape).collect();
            remove_or_stub_invalid_value(&mut root, &path, item.code, &placeholders);
            // An unknown field is not a path in the document, so it hides no findings.
            if item.code != Code::UnknownField {
                patched.insert(item.path.clone());
            }
        }

        match read(&root) {
            Ok(document) => {
                let mut findings = check(&document);
                findings.retain(|finding| {
                    !patched
                        .iter()
                        .any(|path| json_pointers_overlap(path, &finding.path))
                });
                return findings;
            }
            Err(more) => remaining = more,
        }
    }

    Vec::new()
}

fn json_pointers_overlap(a: &str, b: &str) -> bool {
    let within = |inner: &str, outer: &str| {
        inner
            .strip_prefix(outer)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    within(a, b) || within(b, a)
}

fn remove_or_stub_invalid_value(root: &mut Node, path: &[String], code: Code, placeholders: &Node) {
    if matches!(code, Code::UnknownField | Code::DuplicateField) {
        remove_entry_at_path(root, path);
    } else if let Some(placeholder) = find_placeholder_value(placeholders, path) {
        insert_placeholder_value(root, path, placeholder);
    } else if code == Code::Required {
        // There is no placeholder for the missing field, so remove its parent.
        remove_entry_at_path(root, &path[..path.len().saturating_sub(1)]);
    } else {
        remove_entry_at_path(root, path);
    }
}

fn find_placeholder_value<'n>(placeholders: &'n Node, path: &[String]) -> Option<&'n Node> {
    path.iter()
        .try_fold(placeholders, |node, token| match &node.value {
            Value::Map(entries) => entries
                .iter()
                .find(|entry| entry.key == *token)
                .map(|entry| &entry.value),
            Value::List(items) => items.first(),
            _ => None,
        })
}

/// Returns whether a JSON pointer token names the entry. The legacy key `master` is read as `control_plane`.
fn key_matches_path_segment(entry: &Entry, token: &str) -> bool {
    entry.key == token
        || without_value(&entry.key) == token
        || (entry.key == "master" && token == "control_plane")
}

/// Returns the child that a token names. Of duplicate keys, the last one wins.
fn child_node_mut<'n>(node: &'n mut Node, token: &str) -> Option<&'n mut Node> {
    match &mut node.value {
        Value::Map(entries) => entries
            .iter_mut()
            .rfind(|entry| key_matches_path_segment(entry, token))
            .map(|entry| &mut entry.value),
        Value::List(items) => items.get_mut(token.parse::<usize>().ok()?),
        _ => None,
    }
}

/// Removes the innermost mapping entry on the path. A list is removed as a whole, so that no index changes.
fn remove_entry_at_path(root: &mut Node, path: &[String]) {
    for length in (1..=path.len()).rev() {
        let (Some((token, parents)), mut node) = (path[..length].split_last(), Some(&mut *root))
        else {
            return;
        };
        for parent in parents {
            node = node.and_then(|node| child_node_mut(node, parent));
        }
        if let Some(Value::Map(entries)) = node.map(|node| &mut node.value)
            && let Some(index) = entries
                .iter()
                .rposition(|entry| key_matches_path_segment(entry, token))
        {
            entries.remove(index);
            return;
        }
    }
}

fn insert_placeholder_value(root: &mut Node, path: &[String], placeholder: &Node) {
    let Some((token, parents)) = path.split_last() else {
        *root = placeholder.clone();
        return;
    };
    let mut node = Some(root);
    for parent in parents {
        node = node.and_then(|node| child_node_mut(node, parent));
    }
    let Some(node) = node else { return };
    if let Some(present) = child_node_mut(node, token) {
        present.value = placeholder.value.clone();
    } else if let Value::Map(entries) = &mut node.value {
        entries.push(Entry {
            key: token.clone(),
            key_position: None,
            value: placeholder.clone(),
        });
    }
}
