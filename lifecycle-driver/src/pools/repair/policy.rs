//! What may be done with the servers of one pool.

use std::collections::BTreeSet;
use std::fmt;

use lifecycle_core::spec::{Repair, RepairStep};
use lifecycle_core::{Millis, ms_of};

use super::note::RepairNote;
use super::options::RepairOptions;
use crate::Problem;
use crate::pools::codes::LEFT_ALONE;
use crate::pools::desired::PoolsGoal;

/// What may be done with the servers of one pool.
pub(in crate::pools) struct Care {
    pub(in crate::pools) pool: String,
    pub(in crate::pools) repair: Repair,
    /// So many servers may be away at a time.
    pub(in crate::pools) max_parallel: u32,
    /// Seconds of silence after which another one takes its place.
    pub(in crate::pools) replace_after_s: Option<u32>,
    /// Whether the server itself is installed anew first.
    pub(in crate::pools) stays_same: bool,
    /// Nothing is allowed but what somebody wants done with servers that he has named.
    pub(in crate::pools) only_named: bool,
}

/// What comes next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    Step(RepairStep),
    Replace,
}

/// As options and events call it.
impl fmt::Display for Next {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Step(RepairStep::Restart) => "restart",
            Self::Step(RepairStep::PowerCycle) => "power_cycle",
            Self::Step(RepairStep::Test) => "test",
            Self::Replace => "replace",
        })
    }
}

impl Care {
    /// For each pool of which anything is allowed. The document counts before what is allowed for all of them.
    pub(super) fn of_pools(
        goal: &PoolsGoal,
        allowed: Option<&Repair>,
        named: &BTreeSet<String>,
    ) -> Vec<Self> {
        let pools = goal.spec.pools().filter_map(|pool| {
            let template = goal.templates.get(&pool.id);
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
                stays_same: template.is_some_and(|it| it.member.is_some()),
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

    pub(super) fn tests_of(&self, next: Next) -> Vec<String> {
        match next {
            Next::Step(RepairStep::Test) => self.repair.tests.clone(),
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
    ) -> Option<(Next, Millis)> {
        let as_step = |(step, at_ms)| (Next::Step(step), at_ms);
        if let Some(named_ms) = named_ms {
            let tried = note.tried.iter().filter(|(_, at_ms)| **at_ms >= named_ms);
            let tried = tried.map(|(step, at_ms)| (*step, *at_ms)).collect();
            let step = RepairOptions::for_named().next(0, &tried, now_ms);
            return step.map(as_step);
        }
        let last = self.replace_after_s;
        let last = last.map(|after_s| (Next::Replace, since_ms.saturating_add(ms_of(after_s))));
        let step = self.repair.next(since_ms, &note.tried, now_ms);
        match (step.map(as_step), last) {
            (Some(_), Some((_, at_ms))) if at_ms <= now_ms => last,
            (step, last) => step.or(last),
        }
    }
}
