//! Warnings for keys without a value, such as those that an unset template variable or a wrong indent leaves.

use lifecycle_core::spec::Located;
use lifecycle_core::spec::tree::{Node, Value};
use lifecycle_core::{Code, Finding};

/// The keys that hold the user's own keys.
const FREE_FORM_KEYS: [&str; 5] = ["patch", "append", "labels", "variables", "secret_variables"];

/// Returns what follows from ignoring a key, if that allows more disruption than a value would.
fn consequence(parent: &str, key: &str) -> Option<&'static str> {
    Some(match (parent, key) {
        (_, "max_lost") => "any number of machines may be released or redeployed",
        (_, "maintenance_windows") => "machines may be disrupted at any time",
        (_, "days") => "the window opens every day",
        ("", "kubernetes") => "nodes are not drained",
        ("kubernetes", "context") => "the kubeconfig's current context is used",
        (_, "keep_disks") => "no disk is preserved",
        (_, "same_machine") => "an update may move to other machines",
        (_, "ready") | ("ready", "port") => "an update continues without a port check",
        (_, "max_unhealthy") => "up to 40% of the pool may be repaired or replaced",
        ("pools", "user_data") => {
            "machines are deployed without user data, and those that have some are replaced"
        }
        ("pools", "erase") => "the disks of released machines are not erased",
        ("pools", "machines") => "any machine in the resource pool \"default\" may be deployed",
        ("machines", "resource_pool") => "machines come from the resource pool \"default\"",
        ("machines", _) => "this constraint does not limit the machines that may be deployed",
        ("", "workers") => "every worker pool is removed",
        ("", "addon_profiles") => {
            "the add-on profiles that earlier documents attached are detached"
        }
        ("cluster_profile" | "addon_profiles", "version") => {
            "the cluster moves to the highest published version"
        }
        ("cluster_profile" | "addon_profiles", "packs" | "variables")
        | ("packs", "values" | "patch" | "append" | "presets") => "earlier overrides are reset",
        (_, "skip_update") => "an upgrade replaces the pool's nodes",
        (_, "update_order") => "the pools may update at the same time",
        (_, "node_repave_interval_s") => "nodes are replaced without a pause",
        (_, "remove_first") => "a scale-down may remove any node",
        _ => return None,
    })
}

/// Returns the warnings for `node`, which is at the JSON pointer `path`, below the key `parent`.
pub(super) fn empty_value_warnings(node: &Node, path: &str, parent: &str) -> Vec<Located<Finding>> {
    let mut warnings = Vec::new();
    match &node.value {
        Value::List(items) => {
            for (index, item) in items.iter().enumerate() {
                warnings.extend(empty_value_warnings(
                    item,
                    &format!("{path}/{index}"),
                    parent,
                ));
            }
        }
        Value::Map(entries) if !FREE_FORM_KEYS.contains(&parent) => {
            for entry in entries {
                let key = &entry.key;
                let path = format!("{path}/{}", entry.key);
                warnings.extend(empty_value_warnings(&entry.value, &path, key));

                if entry.value.value == Value::Null
                    && let Some(consequence) = consequence(parent, key)
                {
                    let item = Finding::new(
                        Code::EmptyValue,
                        path,
                        format!("`{key}` has no value, so {consequence}"),
                    )
                    .hint(format!(
                        "add a value after `{key}:`, or remove the key if you mean that"
                    ));
                    warnings.push(Located {
                        position: entry.key_position,
                        item,
                    });
                }
            }
        }
        _ => {}
    }
    warnings
}
