//! The settings that a saved plan allows to change. Performs no I/O.
//!
//! The document's fingerprint fixes what the user wrote. These entries fix the rest: which of its settings differ from
//! the server, and what its names resolved to.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use serde_json::Value;

use super::pointer::{escape_pointer, unescape_pointer};

pub(crate) const ADDED: &str = "added";
pub(crate) const REMOVED: &str = "removed";
/// Stands for a value that may be secret.
pub(crate) const CHANGED: &str = "changed";
/// Stands for a value that an earlier document of the same set creates. That document's plan fixes it.
pub(crate) const KNOWN_AFTER_APPLY: &str = "(known after apply)";
/// The path of the temporary cluster that gets a new gateway's manifest.
pub(crate) const BOOTSTRAP_CLUSTER: &str = "bootstrap_cluster";

/// New values, by the path of the setting.
///
/// The entries are single facts, so that the settings of a partly applied plan are a subset of the plan's.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PlannedSettings(pub(super) BTreeMap<String, String>);

impl PlannedSettings {
    pub(crate) fn set(&mut self, path: impl Into<String>, value: impl Into<String>) {
        self.0.insert(path.into(), value.into());
    }

    pub(crate) fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// Adds the entries of `other` below `parent`.
    pub(crate) fn extend_below(&mut self, parent: &str, other: Self) {
        for (path, value) in other.0 {
            self.set(format!("{parent}/{path}"), value);
        }
    }

    /// Adds a field that is not secret. A list has one entry for each item that it gains or loses.
    pub(crate) fn add_field(&mut self, path: &str, old: &Value, new: &Value) {
        let [current, desired] = [old, new].map(items);
        let added = desired.iter().filter(|it| !current.contains(it));
        let removed = current.iter().filter(|it| !desired.contains(it));
        let changes = added.map(|it| (it, ADDED));
        let changes = Vec::from_iter(changes.chain(removed.map(|it| (it, REMOVED))));

        if changes.is_empty() {
            self.set(path, to_text(new));
        }
        for (item, change) in changes {
            self.set(format!("{path}/{}", escape_pointer(&to_text(item))), change);
        }
    }

    /// Describes the entries that `approved` does not have.
    pub(super) fn describe_excess(
        needed: &BTreeMap<String, String>,
        approved: &BTreeMap<String, String>,
    ) -> Vec<String> {
        let binding = needed
            .iter()
            .filter(|(path, _)| pool_of_preferred_machines(path).is_none());
        let excess = binding.filter_map(|(path, value)| {
            let name = unescape_pointer(path);
            match (approved.get(path), &**value) {
                (Some(planned), _) if planned == value || planned == KNOWN_AFTER_APPLY => None,
                (_, ADDED) => Some(format!("add {name}")),
                (_, REMOVED) => Some(format!("remove {name}")),
                _ if value == CHANGED || is_digest(path) => Some(format!("change {name}")),
                (Some(planned), _) => Some(format!("set {name} to {value} instead of {planned}")),
                (None, _) => Some(format!("set {name} to {value}")),
            }
        });
        excess.collect()
    }
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn to_text(value: &Value) -> String {
    match value {
        Value::Null => REMOVED.to_owned(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

/// The last part of the path of a [`keyed_digest`].
pub(crate) const CONTENT: &str = "content";

pub(super) fn is_digest(path: &str) -> bool {
    path.rsplit('/').next() == Some(CONTENT)
}

/// Precedes the pool name in the path of the system IDs that a plan allocates, in order and separated by spaces. The entry
/// is no limit: a run takes another machine if one of these is no longer free.
pub(crate) const PREFERRED_MACHINES: &str = "preferred_machines/";

pub(crate) fn pool_of_preferred_machines(path: &str) -> Option<&str> {
    path.strip_prefix(PREFERRED_MACHINES)
}

/// The path of the entry for a pool whose new nodes the plan replaces again.
pub(crate) fn repeated_replacement_path(pool: &str) -> String {
    format!("pools/{pool}/replacements")
}

/// Returns a digest of text that may contain secrets. The plan must not contain `key`, so that a reader of the plan
/// cannot test guesses against the digest.
#[expect(
    deprecated,
    reason = "the suggested `DefaultHasher` has no key, and may change between releases of Rust"
)]
pub(crate) fn keyed_digest(key: &str, text: &str) -> String {
    let hash = |keys: [u64; 2], text: &str| {
        let mut hasher = std::hash::SipHasher::new_with_keys(keys[0], keys[1]);
        text.bytes().for_each(|byte| byte.hash(&mut hasher));
        hasher.finish()
    };
    let keys = [hash([0, 0], key), hash([0, 1], key)];
    format!("{:016x}", hash(keys, text))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn of_field(current: &Value, desired: &Value) -> BTreeMap<String, String> {
        let mut settings = PlannedSettings::default();
        settings.add_field("tags", current, desired);
        settings.0
    }

    #[test]
    fn plan_for_a_list_does_not_cover_an_item_that_another_client_added() {
        let approved = of_field(&json!(["a"]), &json!(["b"]));
        let excess = |current| {
            PlannedSettings::describe_excess(&of_field(&current, &json!(["b"])), &approved)
        };

        assert_eq!(excess(json!(["a", "b"])), [""; 0]);
        assert_eq!(excess(json!(["a", "c"])), ["remove tags/c"]);
    }

    #[test]
    fn digest_depends_on_the_key_and_the_text() {
        let digest = keyed_digest("uid", "password: a");

        assert_eq!(digest, keyed_digest("uid", "password: a"));
        assert_ne!(digest, keyed_digest("other", "password: a"));
        assert_ne!(digest, keyed_digest("uid", "password: b"));
    }
}
