//! What may be done with the servers of one pool.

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

/// What may be done with the servers of one pool.
pub(crate) struct RepairPolicy {
    pub(crate) pool: String,
    pub(crate) repair: Repair,
    /// So many servers may be away at a time.
    pub(crate) max_parallel: u32,
    /// Seconds of silence after which another one takes its place.
    pub(crate) replace_after_s: Option<u32>,
    /// Whether the server itself is installed anew first.
    pub(crate) stays_same: bool,
    /// Nothing is allowed but what somebody wants done with servers that he has named.
    pub(crate) only_named: bool,
}

/// What comes next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RepairAction {
    Step(RepairStep),
    Replace,
}

/// As options and events call it.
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
    /// For each pool of which anything is allowed. The document counts before what is allowed for all of them.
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

    /// Why none of these silent servers is touched, in a pool of so many.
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

    /// What comes next for a server that is silent since then, and when. The last step comes in its time, whatever was tried before. One that somebody has named
    /// since that moment is restarted and has its power cut, whatever was tried earlier, and nobody replaces it for that.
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
    /// Since when it is silent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) since_ms: Option<Millis>,
    /// When each step was taken last.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) tried: BTreeMap<RepairStep, Millis>,
    /// When it was installed anew for that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) installed_ms: Option<Millis>,
    /// The start of the node that somebody wanted to be its last but one, and when that was tried.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) asked: Option<(Millis, String)>,
}

impl RepairNote {
    /// What stands on a machine; nothing if it is not understood.
    pub(super) fn of(machine: &Machine) -> Self {
        let note = machine.workload_annotations.get(REPAIR);
        let note = note.and_then(|text| serde_json::from_str(text).ok());
        note.unwrap_or_default()
    }

    /// As it is written: without anything to say it goes.
    pub(super) fn written(&self) -> (&'static str, String) {
        let text = match *self == Self::default() {
            true => String::new(),
            false => serde_json::to_string(self).unwrap_or_default(),
        };
        (REPAIR, text)
    }

    /// Without what was tried so long ago that it may be tried again.
    pub(super) fn fresh(mut self, now_ms: Millis) -> Self {
        let is_fresh = |at_ms: &Millis| now_ms.saturating_sub(*at_ms) < TRIED_AGAIN_AFTER_MS;
        self.tried.retain(|_, at_ms| is_fresh(at_ms));
        self.installed_ms = self.installed_ms.filter(is_fresh);
        self
    }
}

/// What the comment of a release keeps: what was tried, and that the machine is installed anew for it.
pub(crate) fn remembered(machine: &Machine, now_ms: Millis) -> Option<(&'static str, String)> {
    let mut note = RepairNote::of(machine);
    note.since_ms.take()?;
    note.installed_ms = Some(now_ms);
    Some(note.written())
}
