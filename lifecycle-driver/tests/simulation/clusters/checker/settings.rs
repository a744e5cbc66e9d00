//! Promise 7: settings that no operation named are unchanged.

use std::collections::BTreeSet;

use serde_json::Value;
use testbed::palette::ClusterSummary;

use super::run::Run;
use super::{Checker, Finding, Write};
use crate::clusters::other_people::{OWN_KEY, OWN_PROFILE};
use crate::clusters::steps::Command;

/// The default architecture and update strategy of a pool.
const DEFAULTS: [(&str, &str); 2] = [("archType", "amd64"), ("type", "RollingUpdateScaleOut")];

/// Whether Palette treats a value like a missing one.
fn is_empty(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.iter().all(|(name, value)| {
            is_empty(value) || DEFAULTS.iter().any(|it| name == it.0 && value == it.1)
        }),
        other => other.is_null() || *other == false || *other == "" || *other == 0,
    }
}

/// Returns the paths of the values that differ.
fn changed_paths(path: &str, before: &Value, after: &Value) -> Vec<String> {
    match (before.as_object(), after.as_object()) {
        _ if before == after || is_empty(before) && is_empty(after) => Vec::new(),
        (Some(old), Some(new)) => {
            let keys = BTreeSet::from_iter(old.keys().chain(new.keys())).into_iter();
            keys.flat_map(|key| changed_paths(&format!("{path}/{key}"), &before[key], &after[key]))
                .collect()
        }
        _ => vec![path.to_owned()],
    }
}

fn may_change(run: &Run, path: &str) -> bool {
    let segments = Vec::from_iter(path.split('/').skip(1));
    match (run.command, segments.as_slice()) {
        (_, ["annotations", "palette-maas", ..])
        | (Command::AcceptUpdates(_), ["profiles", _, "packs", ..]) => true,
        (Command::Scale(_), ["pools", pool, "size"] | ["pools", pool, "config", "size"]) => {
            run.document["workers"][0]["name"] == *pool
        }
        (Command::ApplyGateway(_) | Command::InstallGateway, ["pools", _, "config", field, ..]) => {
            *field == "size"
        }
        (
            Command::Apply(_)
            | Command::ApplyGateway(_)
            | Command::UpdateWithoutAsking
            | Command::InstallGateway,
            _,
        ) => !matches!(
            segments.as_slice(),
            ["annotations", OWN_KEY]
                | ["profiles", OWN_PROFILE, ..]
                | ["pools", _, "config", "healthCheckConfiguration"]
        ),
        _ => false,
    }
}

impl Checker {
    pub(super) fn check_settings(
        &self,
        write: &Write,
        before: &ClusterSummary,
        after: &ClusterSummary,
    ) -> Option<Finding> {
        let run = &self.runs[&write.process];
        let changed = changed_paths("", &before.settings, &after.settings);
        if changed.is_empty() && before.state == after.state {
            return None;
        }
        if after.name != run.subject().name() {
            return Some((
                "another cluster is not changed",
                format!("{} and changed {}", self.describe(write), after.name),
            ));
        }
        self.trace.log(format_args!(
            "#{} changes {}",
            write.process,
            changed.join(" ")
        ));
        let applies = self
            .trace
            .check_applies("settings stay", !self.is_in_gap(write));
        let path = changed.iter().find(|it| applies && !may_change(run, it))?;
        Some((
            "settings that no operation named stay",
            format!("{} and changed {path}", self.describe(write)),
        ))
    }
}
