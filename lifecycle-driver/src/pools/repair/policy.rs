//! The repair policy of a pool and the repair history of a machine, which together determine the next step.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use lifecycle_core::spec::{Repair, RepairStep, TRIED_AGAIN_AFTER_MS};
use lifecycle_core::{Millis, ms_of};
use maas_client::Machine;
use serde::{Deserialize, Serialize};

use super::options::RepairOptions;
use crate::Problem;
use crate::pools::desired_state::DesiredState;
use crate::pools::error_codes::LEFT_ALONE;
use crate::pools::store::annotations::REPAIR;

pub(crate) struct RepairPolicy {
    pub(crate) pool: String,
    pub(crate) repair: Repair,
    /// Maximum number of unavailable machines.
    pub(crate) max_parallel: u32,
    /// Seconds after which an unreachable machine is replaced.
    pub(crate) replace_after_s: Option<u32>,
    /// Whether the pool keeps its machines, so that a machine is redeployed before it is replaced.
    pub(crate) is_same_machine: bool,
    /// Whether the pool has no policy of its own, so that only machines requested by hostname are repaired.
    pub(crate) only_requested: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RepairAction {
    Step(RepairStep),
    Replace,
}

/// Uses the names that appear in options and events.
impl fmt::Display for RepairAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Step(RepairStep::Restart) => "restart",
            Self::Step(RepairStep::PowerCycle) => "power_cycle",
            Self::Step(RepairStep::Test) => "test",
            Self::Replace => "replace",
        })
    }
}

impl RepairPolicy {
    /// Returns a policy for each pool that allows repairs. A policy in the document overrides `allowed`.
    pub(super) fn for_pools(
        desired: &DesiredState,
        allowed: Option<&Repair>,
        requested: &BTreeSet<String>,
    ) -> Vec<Self> {
        let pools = desired.spec.pools().filter_map(|pool| {
            let template = desired.templates.get(&pool.id);
            let from_document = template.and_then(|it| it.repair.as_ref());
            let repair = from_document.or(allowed).cloned();
            if repair.is_none() && requested.is_empty() {
                return None;
            }
            Some(Self {
                pool: pool.id.clone(),
                only_requested: repair.is_none(),
                replace_after_s: template
                    .filter(|_| repair.is_some())
                    .and_then(|it| it.ready.replace_after_s),
                repair: repair.unwrap_or_else(RepairOptions::manual_repair_policy),
                max_parallel: pool.max_parallel.max(1),
                is_same_machine: template.is_some_and(|it| it.pool_tag.is_some()),
            })
        });
        pools.collect()
    }

    pub(super) fn max_unhealthy_warning(&self, hostnames: &[&str], total: u32) -> Option<Problem> {
        let limit = self.repair.max_unhealthy.down(total).max(1);
        let (pool, count, names) = (&self.pool, hostnames.len(), hostnames.join(", "));
        let message = format!(
            "{count} of {total} machines of {pool} do not answer, and none is repaired: {names}"
        );
        let hint = "the network is the likelier cause; `max_unhealthy` says how many may be silent";
        (count > limit as usize).then(|| Problem::warning(LEFT_ALONE, message).hint(hint))
    }

    pub(super) fn tests_for_action(&self, action: RepairAction) -> Vec<String> {
        match action {
            RepairAction::Step(RepairStep::Test) => self.repair.tests.clone(),
            _ => Vec::new(),
        }
    }

    /// Returns the next action and its due time for a machine that has been unhealthy since `since_ms`.
    ///
    /// A due replacement overrides any remaining steps. A machine that the user requested at `requested_ms` is
    /// restarted and then power-cycled, regardless of earlier attempts, and is never replaced.
    pub(super) fn next_action(
        &self,
        since_ms: Millis,
        requested_ms: Option<Millis>,
        history: &RepairHistory,
        now_ms: Millis,
    ) -> Option<(RepairAction, Millis)> {
        let as_step = |(step, at_ms)| (RepairAction::Step(step), at_ms);
        if let Some(requested_ms) = requested_ms {
            let mut tried = history.tried.clone();
            tried.retain(|_, at_ms| *at_ms >= requested_ms);
            let step = RepairOptions::manual_repair_policy().next(0, &tried, now_ms);
            return step.map(as_step);
        }
        let replace_at = |after_s| since_ms.saturating_add(ms_of(after_s));
        let replace_ms = self.replace_after_s.map(replace_at);
        let replacement = replace_ms.map(|at_ms| (RepairAction::Replace, at_ms));
        let step = self.repair.next(since_ms, &history.tried, now_ms);
        match (step.map(as_step), replacement) {
            (Some(_), Some((_, at_ms))) if at_ms <= now_ms => replacement,
            (step, replacement) => step.or(replacement),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct RepairHistory {
    /// When the machine was first found unhealthy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) since_ms: Option<Millis>,
    /// When each step was last attempted.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) tried: BTreeMap<RepairStep, Millis>,
    /// When a repair last redeployed the machine.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) installed_ms: Option<Millis>,
    /// The time of the last restart that a node label requested, and the node's boot ID before that restart.
    #[serde(skip_serializing_if = "Option::is_none", rename = "asked")]
    pub(super) restart_request: Option<(Millis, String)>,
}

impl RepairHistory {
    /// Returns an empty history if the annotation is missing or unreadable.
    pub(super) fn from_machine(machine: &Machine) -> Self {
        let history = machine.workload_annotations.get(REPAIR);
        let history = history.and_then(|text| serde_json::from_str(text).ok());
        history.unwrap_or_default()
    }

    /// An empty history has an empty value, which removes the annotation.
    pub(super) fn to_annotation(&self) -> (&'static str, String) {
        let text = match *self == Self::default() {
            true => String::new(),
            false => serde_json::to_string(self).unwrap_or_default(),
        };
        (REPAIR, text)
    }

    pub(super) fn without_old_attempts(mut self, now_ms: Millis) -> Self {
        let is_recent = |at_ms: &Millis| now_ms.saturating_sub(*at_ms) < TRIED_AGAIN_AFTER_MS;
        self.tried.retain(|_, at_ms| is_recent(at_ms));
        self.installed_ms = self.installed_ms.filter(is_recent);
        self
    }
}

/// Returns the history to store in the release comment of an unhealthy machine, with the redeployment recorded.
pub(crate) fn history_for_release_comment(
    machine: &Machine,
    now_ms: Millis,
) -> Option<(&'static str, String)> {
    let mut history = RepairHistory::from_machine(machine);
    history.since_ms.take()?;
    history.installed_ms = Some(now_ms);
    Some(history.to_annotation())
}
