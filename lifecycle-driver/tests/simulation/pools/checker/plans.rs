//! Promise 5: without interference, a run does what its plan said.

use std::collections::BTreeSet;

use lifecycle_driver::SavedPlan;
use lifecycle_driver::pools::PoolsPreview;
use sdk_transport::Error;

use super::run::{Disturbance, Expectation, Run};
use super::{Attempt, Checker};
use crate::checks::{Check, Verdict};
use crate::edits::share_of;
use crate::exemptions::Exemption;
use crate::pools::document::{Revision, pool_tag};
use crate::pools::host::Host;
use crate::pools::other_people::own_settings;
use crate::pools::steps::Command;
use crate::requests::Kind;

impl Run {
    /// Exempts a verdict that depends on a plan, if something has interfered with the run.
    fn unless_disturbed(&self, verdict: Verdict) -> Verdict {
        let is_unhealthy = self.disturbances.iter().eq([&Disturbance::Health]);
        verdict
            .unless(is_unhealthy, Exemption::UnhealthyOrBudget)
            .unless(!self.disturbances.is_empty(), Exemption::Interference)
    }

    fn taken_down(&self) -> impl Iterator<Item = &Host> {
        let changes = self.changes.iter().filter(|(kind, _)| kind.takes_down());
        changes.filter_map(|(_, host)| host.as_ref())
    }
}

impl Checker {
    pub(super) fn check_run_against_plan(
        &self,
        run: &Run,
        result: &Result<(), Error>,
    ) -> Vec<Verdict> {
        let Some(expectation) = &run.expectation else {
            let has_plan = matches!(
                run.command,
                Command::Apply | Command::Service(_) | Command::Delete
            );
            let is_exempt = has_plan && !run.disturbances.is_empty();
            return Vec::from_iter(
                is_exempt.then(|| run.unless_disturbed(Check::FeasiblePlan.holds())),
            );
        };

        let verdicts = match &expectation.agreement {
            None => vec![self.check_blocked_run(run)],
            Some(agreement) => vec![
                self.check_result(run, expectation, result),
                self.check_losses(run, expectation, agreement, result.is_ok()),
                self.check_allocations(run, expectation, result.is_ok()),
            ],
        };
        let mut verdicts = Vec::from_iter(verdicts.into_iter().map(|it| run.unless_disturbed(it)));

        if run.disturbances.is_empty() && run.is_apply() {
            match result {
                Ok(()) => verdicts.extend(self.check_members_stay(run, expectation)),
                Err(error) => verdicts.push(self.check_blocker_exists(&run.document, error)),
            }
            // A run skips the members that need a person, so only its other results can be compared.
            if result.is_ok() && !self.hosts.members().any(|it| self.needs_a_person(it)) {
                verdicts.extend(self.check_pools_match(&run.document));
            }
        }
        verdicts
    }

    /// Returns the machines that a run has allocated for a pool, and not only to mark them Broken.
    fn allocated_by<'a>(&'a self, run: &'a Run) -> impl Iterator<Item = &'a Host> {
        run.changed(Kind::Allocate)
            .filter(|it| !self.hosts.get(it.id()).has_status(&["Broken"]))
    }

    fn check_blocked_run(&self, run: &Run) -> Verdict {
        // A run during a pause finishes the restart that was interrupted.
        let mut changed = self
            .allocated_by(run)
            .chain(run.taken_down().filter(|it| it.is_serving()));
        Check::BlockedPlan.forbids(
            changed
                .next()
                .map(|it| format!("{} changed {}", run.step, it.name())),
        )
    }

    fn check_result(
        &self,
        run: &Run,
        expectation: &Expectation,
        result: &Result<(), Error>,
    ) -> Verdict {
        let Err(error) = result else {
            return Check::FeasiblePlan.holds();
        };
        let text = error.to_string();
        let warning = match error.code() {
            "E_STUCK" => "W_LEFT_ALONE",
            "TIMEOUT" if text.contains("(Disk erasing)") => "W_ERASING",
            "TIMEOUT" if text.contains("quarantined after a failure") => "which is excluded until",
            "E_NOT_SERVICED" => "must wait",
            code => code,
        };
        let is_expected = match error.code() {
            // The plan's times are estimates.
            "E_OUTSIDE_WINDOW" => self.has_met_closed_window(run),
            "TOO_MANY_LOST" => {
                let in_use = expectation
                    .members
                    .iter()
                    .filter(|it| it.is_in_use())
                    .count() as u64;
                let lost = expectation
                    .agreement
                    .as_ref()
                    .map_or(0, |it| it.lost.len() as u64);
                expectation.text.contains(warning)
                    && share_of(run.document.max_lost(), in_use).is_some_and(|limit| lost > limit)
            }
            _ => {
                expectation.text.contains(warning) || self.names_a_member_that_needs_a_person(&text)
            }
        };

        Check::FeasiblePlan
            .requires(is_expected, || {
                format!("{} failed with {}: {error}", run.step, error.code())
            })
            .unless(
                self.names_a_blocking_budget(&text),
                Exemption::UnhealthyOrBudget,
            )
    }

    fn check_losses(
        &self,
        run: &Run,
        expectation: &Expectation,
        agreement: &SavedPlan,
        has_succeeded: bool,
    ) -> Verdict {
        let planned = BTreeSet::from_iter(agreement.lost.iter().map(|it| &*it.uid));
        let is_unfinished = |host: &Host| agreement.unfinished.iter().any(|it| it.uid == host.id());
        let is_new = |host: &Host| !host.is_in_use() && !host.has_status(&["Deployed"]);
        let unplanned = run
            .taken_down()
            .find(|it| !planned.contains(it.id()) && !is_unfinished(it) && !is_new(it));
        if let Some(host) = unplanned {
            return Check::PlannedLosses.fails(format_args!(
                "{} took down {}",
                run.step,
                host.name()
            ));
        }

        // A rolling restart only finishes the restart of a machine that is already down.
        let resumes = |id: &str| {
            let was_down =
                |it: &Host| it.id() == id && (!it.is_serving() || it.has_annotation("service"));
            matches!(run.command, Command::Service(_)) && expectation.members.iter().any(was_down)
        };
        let is_skipped =
            |id: &&str| has_succeeded && run.taken_down().all(|it| it.id() != *id) && !resumes(id);
        let skipped = planned.into_iter().find(is_skipped);
        Check::PlannedLosses.forbids(
            skipped.map(|id| format!("{} skipped {}", run.step, self.hosts.get(id).name())),
        )
    }

    fn check_allocations(
        &self,
        run: &Run,
        expectation: &Expectation,
        has_succeeded: bool,
    ) -> Verdict {
        let mut remaining = expectation.allocations.clone();
        let mut unplanned = Vec::new();
        for host in self.allocated_by(run) {
            match remaining.iter().position(|it| it == host.id()) {
                Some(index) => drop(remaining.remove(index)),
                None => unplanned.push(host),
            }
        }

        let has_planned_count = unplanned.len() == remaining.len()
            || !has_succeeded && unplanned.len() < remaining.len();
        Check::PlannedAllocations.requires(has_planned_count && unplanned.is_empty(), || {
            let allocated = Vec::from_iter(unplanned.iter().map(|it| it.name()));
            let planned = Vec::from_iter(remaining.iter().map(|id| self.hosts.get(id).name()));
            format!(
                "{} allocated {allocated:?} instead of {planned:?}",
                run.step
            )
        })
    }

    /// An update of a `same_machine` pool keeps its members, and the labels and taints of their nodes.
    fn check_members_stay(&self, run: &Run, expectation: &Expectation) -> Vec<Verdict> {
        let members = &expectation.members;
        let mut verdicts = Vec::new();
        for before in members.iter().filter(|it| self.must_stay(run, it, members)) {
            let host = self.hosts.get(before.id());
            if host.installation == before.installation && host.pool() == before.pool() {
                continue;
            }
            verdicts.push(
                Check::SameMachine.requires(host.pool() == before.pool(), || {
                    format!("{} has left", host.name())
                }),
            );

            let old_node = expectation
                .nodes
                .get(&before.node_name)
                .filter(|_| run.document.has_kubernetes());
            let wanted = old_node.map(own_settings).filter(|it| it.contains(&true));
            if let Some((wanted, node)) = wanted.zip(self.hosts.node(host)) {
                // A person may add a label or a taint during the run.
                let mut settings = wanted.into_iter().zip(own_settings(node));
                let is_kept = settings.all(|(had, has)| has || !had);
                verdicts.push(Check::LabelsReturn.requires(is_kept, || host.name()));
            }
        }
        verdicts
    }

    fn must_stay(&self, run: &Run, host: &Host, members: &[Host]) -> bool {
        let pool = host.pool().and_then(|it| run.document.pool(it));
        let Some(pool) = pool.filter(|it| it.is_same_machine()) else {
            return false;
        };

        // A former member that is still reserved for the pool has the same right to stay.
        let is_returning = |it: &&Host| {
            it.machine.tags.contains(&pool_tag(pool.name()))
                && members.iter().all(|member| member.id() != it.id())
        };
        let returning = run.changed(Kind::Allocate).filter(is_returning);
        let count = members
            .iter()
            .filter(|it| it.pool() == host.pool())
            .chain(returning)
            .count() as u64;
        let may_shrink = self
            .settings
            .possible_sizes(pool, run.started_ms)
            .iter()
            .any(|size| *size < count);
        host.is_in_use() && !host.has_annotation("removed") && !may_shrink && pool.accepts(host)
    }

    pub(super) fn check_requested_settings(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        attempt.pools().next()?;
        let is_requested = match write.kind {
            Kind::Deploy => {
                let has_chosen = run.command != Command::Watch
                    && run.changed(Kind::Allocate).any(|it| it.id() == host.id());
                attempt.pools().any(|it| {
                    Revision::of(write) == it.revision()
                        && (!has_chosen || it.is_same_machine() || it.accepts(host))
                })
            }
            Kind::Release if host.is_in_use() && !self.has_hidden_disks(host) => {
                attempt.pools().any(|pool| {
                    let erase = pool.0["erase"].as_str();
                    write.sets("erase") == erase.is_some()
                        && write.sets("secure_erase") == (erase == Some("secure"))
                })
            }
            _ => return None,
        };
        Some(Check::RequestedSettings.requires(is_requested, || {
            format!("{} with {:?}", attempt.describe(), write.form)
        }))
    }

    pub(crate) fn check_described_plan(&self, process: usize, plan: &PoolsPreview) {
        let verdict = Check::Describe.requires(plan.feasible && plan.steps.is_empty(), || plan);
        self.trace
            .record(self.runs[&process].unless_disturbed(verdict));
    }
}
