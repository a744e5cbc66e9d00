//! The fields of a node pool whose YAML text overrides Palette's own settings.

use super::normalize::{find_invalid_line, is_yaml_mapping, pack_values};
use super::reader::{Read, Reader};
use super::tree::{Node, Value};
use crate::prelude::*;

/// The paths of the fields, relative to a pool.
pub(super) const HEALTH_CHECK_OVERRIDE: &str = "/health_check_override";
pub(super) const KUBEADM_OVERRIDE: &str = "/kubeadm_override";

/// Palette's mask. `describe` writes it for an override with a credential, and `apply` then keeps the stored text.
const KEPT_OVERRIDE: &str = "********";

/// Returns a form that is equal for texts with the same meaning. It is empty if the text removes the override.
pub(super) fn normalize_override(text: &str) -> String {
    if text.trim().is_empty() {
        String::new()
    } else {
        pack_values(text)
    }
}

/// Palette would replace the nodes for invalid text, and then ignore it. Errors omit the text, which may hold secrets.
pub(super) fn read_override(node: &Node, path: &str, reader: &mut Reader) -> Option<String> {
    if let Value::Map(_) = node.value {
        let hint = "write `|` after the field's name, which turns the lines below it into text";
        return reader.report_invalid_value(node, path, "must be text, found a mapping", hint);
    }

    let text = String::read(node, path, reader)?;
    if text.trim().is_empty() || text == KEPT_OVERRIDE || is_yaml_mapping(&text) {
        return Some(text);
    }
    let hint =
        "write the YAML itself, with lines such as `key: value`, or \"\" to remove the override";
    let place = find_invalid_line(&text).map(|line| format!(": see line {line} of the text"));
    let problem = format!("is not a valid YAML mapping{}", place.unwrap_or_default());
    reader.report_invalid_value(node, path, &problem, hint)
}
