//! Promise 6: after `apply` the pools match their document, and `delete` and `borrow` leave no machine allocated.

use sdk_transport::Error;

use super::Checker;
use super::run::{Disturbance, Run};
use crate::checks::{Check, Verdict};
use crate::pools::document::{Document, Pool};
use crate::pools::host::{Holder, Host};
use crate::pools::other_people::is_cordoned_or_tainted;
use crate::pools::steps::Command;

impl Checker {
    pub(crate) fn check_pools_match(&self, document: &Document) -> Vec<Verdict> {
        let mut verdicts = Vec::new();
        for pool in document.pools() {
            let members = Vec::from_iter(
                self.hosts
                    .members()
                    .filter(|it| it.pool() == Some(pool.name())),
            );
            let count = members.len() as u64;
            let (check, sizes) = match self.settings.scaled_size(pool) {
                Some(size) => (Check::ScaledSize, [size].into()),
                None => (
                    Check::MatchesDocument,
                    self.settings.possible_sizes(pool, self.trace.now_ms()),
                ),
            };
            verdicts.push(check.requires(sizes.contains(&count), || {
                format!("{} has {count} machines instead of {sizes:?}", pool.name())
            }));

            let mismatches = members
                .iter()
                .map(|it| self.find_mismatch(it, pool, document));
            verdicts.extend(mismatches.map(|it| Check::MatchesDocument.forbids(it)));
        }
        verdicts
    }

    fn find_mismatch(&self, host: &Host, pool: Pool<'_>, document: &Document) -> Option<String> {
        let (machine, name) = (&host.machine, host.name());
        let has_other_series =
            !machine.distro_series.is_empty() && machine.distro_series != pool.series();
        if !host.has_status(&["Deployed"]) || !host.is_powered() || has_other_series {
            return Some(format!(
                "{name} is {}, {}, {}",
                machine.status, machine.power_state, machine.distro_series
            ));
        }
        // An adopted machine counts as up to date with the document that adopted it.
        if let Some(deployed) = host
            .deployed_as
            .as_ref()
            .filter(|it| **it != pool.revision() && !host.has_annotation("adopted"))
        {
            return Some(format!("{name} was deployed as {deployed:?}"));
        }

        let lacks_node =
            document.has_kubernetes() && self.hosts.node(host).is_none_or(is_cordoned_or_tainted);
        lacks_node.then(|| format!("{name} has no schedulable node"))
    }

    pub(crate) fn check_last_plan_is_empty(&self) {
        let agreement = &self.saved_plans.last().unwrap().agreement;
        let is_empty = agreement.lost.is_empty()
            && agreement.taken.is_empty()
            && agreement.unfinished.is_empty();
        self.trace
            .record(Check::NextPlanIsEmpty.requires(is_empty, || format!("{agreement:?}")));
    }

    pub(crate) fn check_nothing_leaked(&mut self) {
        let leaked = self
            .hosts
            .all
            .iter()
            .find(|it| it.is_ours() && !it.has_status(&["Broken"]));
        let evidence = leaked.map(|it| format!("{} is {}", it.name(), it.machine.status));
        self.trace.record(Check::NothingLeaks.forbids(evidence));
        self.check_survival(None);
    }

    /// A `borrow` that reports no failure, or has met none, has released its machines.
    pub(super) fn check_loan_has_ended(
        &self,
        run: &Run,
        process: usize,
        result: &Result<(), Error>,
    ) -> Option<Verdict> {
        let has_faults = run
            .disturbances
            .iter()
            .any(|it| *it != Disturbance::Command);
        if !matches!(run.command, Command::Borrow(_)) || result.is_err() && has_faults {
            return None;
        }
        let is_held = |it: &&Host| {
            it.holder == Holder::Borrower(process)
                && it.has_status(&["Allocated", "Deploying", "Deployed"])
        };
        let held = self.hosts.all.iter().find(is_held);
        Some(Check::NothingLeaks.forbids(held.map(|it| format!("borrow kept {}", it.name()))))
    }
}
