//! Compares and describes the overrides of a node pool. They are YAML text that may contain secrets.

use lifecycle_core::spec::pack_values;
use pack_values::{Path, Values};

pub(crate) const HEALTH_CHECK_OVERRIDE: &str = "health_check_override";
pub(crate) const KUBEADM_OVERRIDE: &str = "kubeadm_override";

pub(crate) fn is_override_path(pointer: &str) -> bool {
    let mut tokens = pointer.rsplit('/');
    matches!(
        tokens.next(),
        Some(HEALTH_CHECK_OVERRIDE | KUBEADM_OVERRIDE)
    ) && !matches!(tokens.next(), Some("labels" | "annotations"))
}

/// Ignores comments, quoting and the order of keys. Sending such a change could still replace nodes.
pub(crate) fn is_same_override(one: &str, other: &str) -> bool {
    is_blank(one) && is_blank(other) || pack_values(one) == pack_values(other)
}

pub(crate) fn is_blank(text: &str) -> bool {
    text.trim().is_empty()
}

/// Names the keys that differ, but not their values.
pub(crate) fn describe_override_change(old: &str, new: &str) -> String {
    let verb = match (is_blank(old), is_blank(new)) {
        (true, _) => "added",
        (_, true) => "removed",
        _ => "changed",
    };
    let parse = |text| Values::parse(if is_blank(text) { "{}" } else { text }).ok();
    let changes = parse(old).zip(parse(new));
    let changes = changes.map(|(old, new)| old.changes_to(&new));
    let paths = changes.iter().flatten().map(|change| change.path().clone());

    match &*paths.collect::<Vec<_>>() {
        [] => verb.to_owned(),
        paths => format!("{verb} ({})", Path::list(paths)),
    }
}
