//! The totals and the changes of a plan as data, for scripts and policy checks.

use std::collections::BTreeMap;

use serde::Serialize;

use super::line::LineKind;

const ARROW: &str = " → ";

/// What `-o json` adds to a preview.
#[doc(hidden)]
#[derive(Debug, Serialize)]
pub struct PlanData {
    totals: Totals,
    diff: Vec<DiffEntry>,
}

#[derive(Debug, Serialize)]
struct Totals {
    add: usize,
    replace: usize,
    remove: usize,
}

/// One change. Its values are those that the text of the plan shows.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct DiffEntry {
    action: &'static str,
    subject: String,
    detail: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    field: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    before: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    after: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    count: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    machines: Option<Vec<String>>,
}

impl DiffEntry {
    pub(crate) fn new(kind: LineKind, subject: &str, detail: &str) -> Self {
        Self {
            action: match kind {
                LineKind::Add => "add",
                LineKind::Replace => "replace",
                LineKind::Remove => "remove",
                _ => "update",
            },
            subject: subject.to_owned(),
            detail: detail.to_owned(),
            ..Self::default()
        }
    }

    /// Describes a changed setting. `change` has its values if it has the form `OLD → NEW`.
    pub(crate) fn of_field(subject: &str, field: &str, change: &str) -> Self {
        let entry = Self {
            field: Some(field.to_owned()),
            ..Self::new(LineKind::Update, subject, change)
        };
        match change.split(ARROW).collect::<Vec<_>>()[..] {
            [before, after] => entry.with_values(Some(before), Some(after)),
            _ => entry,
        }
    }

    pub(crate) fn with_values(self, before: Option<&str>, after: Option<&str>) -> Self {
        Self {
            before: before.map(str::to_owned),
            after: after.map(str::to_owned),
            ..self
        }
    }

    /// `names` lacks the machines that are not known yet.
    pub(crate) fn with_machines(self, count: usize, names: &[String]) -> Self {
        Self {
            count: Some(count),
            machines: Some(names.to_vec()),
            ..self
        }
    }
}

impl PlanData {
    pub(super) const fn new([add, replace, remove]: [usize; 3], diff: Vec<DiffEntry>) -> Self {
        let totals = Totals {
            add,
            replace,
            remove,
        };
        Self { totals, diff }
    }
}

/// Lists the candidates of each pool that loses nodes.
pub(super) fn name_removed_nodes(diff: &mut [DiffEntry], pools: &BTreeMap<String, Vec<String>>) {
    for entry in diff.iter_mut().filter(|entry| entry.action == "remove") {
        if let Some(names) = entry
            .subject
            .strip_prefix("pool ")
            .and_then(|pool| pools.get(pool))
        {
            entry.machines = Some(names.clone());
        }
    }
}
