//! The repair policy of a pool and the repair history of a machine, which together determine the next step.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use lifecycle_core::spec::{Repair, RepairStep, TRIED_AGAIN_AFTER_MS};
use lifecycle_core::{Millis, ms_of};
use maas_client::Machine;
use serde::{Deserialize, Serialize};

use super::options::RepairOptions;
use crate::Problem;
use crate::pools::codes::LEFT_ALONE;
use crate::pools::desired::DesiredState;
use crate::pools::store::annotations::REPAIR;

pub(crate) struct RepairPolicy {
    pub(crate) pool: String,
    pub(crate) repair: Repair,
    /// Maximum number of unavailable machines.
    pub(crate) max_parallel: u32,
    /// Seconds after which an unreachable machine is replaced.
    pub(crate) replace_after_s: Option<u32>,
    /// Whether the pool keeps its machines, so that a machine is redeployed before it is replaced.
    pub(crate) stays_same: bool,
    /// Whether the pool has no policy of its own, so that only machines requested by hostname are repaired.
    pub(crate) only_named: bool,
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
    pub(super) fn of_pools(
        desired: &DesiredState,
        allowed: Option<&Repair>,
        named: &BTreeSet<String>,
    ) -> Vec<Self> {
        let pools = desired.spec.pools().filter_map(|pool| {
            let template = desired.templates.get(&pool.id);
            let of_document = template.and_then(|it| it.repair.as_ref());
            let repair = of_document.or(allowed).cloned();
            if repair.is_none() && named.is_empty() {
                return None;
            }
            Some(Self {
                pool: pool.id.clone(),
                only_named: repair.is_none(),
                replace_after_s: template
                    .filter(|_| repair.is_some())
                    .and_then(|it| it.ready.replace_after_s),
                repair: repair.unwrap_or_else(RepairOptions::for_named),
                max_parallel: pool.max_parallel.max(1),
                stays_same: template.is_some_and(|it| it.sticky_tag.is_some()),
            })
        });
        pools.collect()
    }

    /// Returns a warning if the unreachable machines exceed `max_unhealthy` in a pool of `total` machines.
    pub(super) fn too_many(&self, silent: &[&str], total: u32) -> Option<Problem> {
        let most = self.repair.max_unhealthy.down(total).max(1);
        let (pool, count, names) = (&self.pool, silent.len(), silent.join(", "));
        let message = format!(
            "{count} of {total} machines of {pool} do not answer, and none is repaired: {names}"
        );
        let hint = "the network is the likelier cause; `max_unhealthy` says how many may be silent";
        (count > most as usize).then(|| Problem::warning(LEFT_ALONE, message).hint(hint))
    }

    pub(super) fn tests_of(&self, next: RepairAction) -> Vec<String> {
        match next {
            RepairAction::Step(RepairStep::Test) => self.repair.tests.clone(),
            _ => Vec::new(),
        }
    }

    /// Returns the next action and its due time for a machine that has been unhealthy since `since_ms`.
    ///
    /// A due replacement overrides any remaining steps. A machine that the user requested at `requested_ms` is
    /// restarted and then power-cycled, regardless of earlier attempts, and is never replaced.
    pub(super) fn next(
        &self,
        since_ms: Millis,
        named_ms: Option<Millis>,
        note: &RepairNote,
        now_ms: Millis,
    ) -> Option<(RepairAction, Millis)> {
        let as_step = |(step, at_ms)| (RepairAction::Step(step), at_ms);
        if let Some(named_ms) = named_ms {
            let tried = note.tried.iter().filter(|(_, at_ms)| **at_ms >= named_ms);
            let tried = tried.map(|(step, at_ms)| (*step, *at_ms)).collect();
            let step = RepairOptions::for_named().next(0, &tried, now_ms);
            return step.map(as_step);
        }
        let replace_at = |after_s| since_ms.saturating_add(ms_of(after_s));
        let replace_ms = self.replace_after_s.map(replace_at);
        let last = replace_ms.map(|at_ms| (RepairAction::Replace, at_ms));
        let step = self.repair.next(since_ms, &note.tried, now_ms);
        match (step.map(as_step), last) {
            (Some(_), Some((_, at_ms))) if at_ms <= now_ms => last,
            (step, last) => step.or(last),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct RepairNote {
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
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) asked: Option<(Millis, String)>,
}

impl RepairNote {
    /// Returns an empty history if the annotation is missing or unreadable.
    pub(super) fn of(machine: &Machine) -> Self {
        let note = machine.workload_annotations.get(REPAIR);
        let note = note.and_then(|text| serde_json::from_str(text).ok());
        note.unwrap_or_default()
    }

    /// An empty history has an empty value, which removes the annotation.
    pub(super) fn written(&self) -> (&'static str, String) {
        let text = match *self == Self::default() {
            true => String::new(),
            false => serde_json::to_string(self).unwrap_or_default(),
        };
        (REPAIR, text)
    }

    /// Drops attempts that are old enough to be repeated.
    pub(super) fn fresh(mut self, now_ms: Millis) -> Self {
        let is_fresh = |at_ms: &Millis| now_ms.saturating_sub(*at_ms) < TRIED_AGAIN_AFTER_MS;
        self.tried.retain(|_, at_ms| is_fresh(at_ms));
        self.installed_ms = self.installed_ms.filter(is_fresh);
        self
    }
}

/// Returns the history to store in the release comment of an unhealthy machine, with the redeployment recorded.
pub(crate) fn remembered(machine: &Machine, now_ms: Millis) -> Option<(&'static str, String)> {
    let mut note = RepairNote::of(machine);
    note.since_ms.take()?;
    note.installed_ms = Some(now_ms);
    Some(note.written())
}
