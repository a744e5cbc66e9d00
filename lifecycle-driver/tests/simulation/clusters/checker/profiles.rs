//! Promise 7 for profiles: a version in use, the packs of a cluster and their overrides all stay.

use serde_json::Value;
use testbed::palette::ClusterSummary;

use super::{Checker, Finding, Write};
use crate::clusters::steps::Command;

fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

impl Checker {
    pub(super) fn check_profiles(
        &self,
        write: &Write,
        before: &Value,
        clusters: &[ClusterSummary],
    ) -> Option<Finding> {
        let (promise, after) = (
            "a profile version in use stays",
            self.palette.published_profiles(),
        );
        if after == *before || !self.trace.check_applies(promise, !self.is_in_gap(write)) {
            return None;
        }
        let attached = clusters
            .iter()
            .flat_map(|it| entries(&it.settings["profiles"]));
        let changed = attached
            .map(|(name, it)| format!("{name}@{}", it["version"].as_str().unwrap()))
            .find(|key| !before[key].is_null() && before[key] != after[key])?;
        Some((
            promise,
            format!("{} and changed {changed}", self.describe(write)),
        ))
    }

    pub(super) fn check_packs(
        &self,
        write: &Write,
        before: &ClusterSummary,
        after: &ClusterSummary,
    ) -> Option<Finding> {
        let promise = "an update keeps the overrides";
        let accepts_update = matches!(self.runs[&write.process].command, Command::AcceptUpdates(_));
        for (profile, new) in entries(&after.settings["profiles"]) {
            for (name, old) in entries(&before.settings["profiles"][profile]["packs"]) {
                let Some(values) = new["packs"][name]["values"].as_str() else {
                    return Some((
                        "a cluster keeps its packs",
                        format!("{} and removed {name}", self.describe(write)),
                    ));
                };
                let Some(lines) = old["overridden_lines"]
                    .as_array()
                    .filter(|_| accepts_update)
                else {
                    continue;
                };
                if self.trace.check_applies(promise, !self.is_in_gap(write))
                    && let Some(lost) = lines
                        .iter()
                        .filter_map(Value::as_str)
                        .find(|it| !values.contains(it.trim()))
                {
                    return Some((
                        promise,
                        format!("{} and lost `{lost}` of {name}", self.describe(write)),
                    ));
                }
            }
        }
        None
    }
}
