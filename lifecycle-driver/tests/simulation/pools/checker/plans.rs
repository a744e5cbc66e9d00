//! Promise 5: without interference, a run does what its plan said.

use std::collections::BTreeSet;

use lifecycle_driver::SavedPlan;
use lifecycle_driver::pools::PoolsPreview;
use sdk_transport::Error;

use super::change::Kind;
use super::run::Run;
use super::settings::OWN_KEY;
use super::{Checker, Finding};
use crate::pools::document::NAME;
use crate::pools::hosts::Host;
use crate::pools::other_people::has_taint;
use crate::pools::steps::Command;

/// Returns the system IDs of the machines that a plan releases, restarts or tests.
fn planned_ids(agreement: &SavedPlan) -> BTreeSet<&str> {
    agreement.lost.iter().map(|it| &*it.uid).collect()
}

impl Checker {
    pub(super) fn check_run_against_plan(
        &self,
        run: &Run,
        result: &Result<(), Error>,
    ) -> Option<Finding> {
        let expectation = run.expectation.as_ref()?;
        if !self
            .trace
            .check_applies("the run follows its plan", run.disturbances.is_empty())
        {
            return None;
        }
        let taken_down = run.changes.iter().filter(|(kind, _)| kind.takes_down());
        let taken_down = Vec::from_iter(taken_down.filter_map(|(_, host)| host.as_ref()));
        let allocations = run
            .changed(Kind::Allocate)
            .filter(|it| !self.hosts.get(it.id()).has_status(&["Broken"]))
            .count();
        let Some(agreement) = &expectation.agreement else {
            // A run during a pause finishes the restart that was interrupted.
            let has_acted = allocations > 0 || taken_down.iter().any(|it| it.is_serving());
            return has_acted.then(|| ("a blocked plan changes nothing", run.step.clone()));
        };
        let planned = planned_ids(agreement);
        let is_unfinished = |host: &Host| agreement.unfinished.iter().any(|it| it.uid == host.id());
        let is_new = |host: &Host| !host.is_in_use() && !host.has_status(&["Deployed"]);
        if let Some(host) = taken_down
            .iter()
            .find(|it| !planned.contains(it.id()) && !is_unfinished(it) && !is_new(it))
        {
            return Some((
                "a run takes down only the planned machines",
                format!("{} took down {}", run.step, host.name()),
            ));
        }
        let planned_allocations = agreement.taken.values().sum::<u32>() as usize;
        if allocations > planned_allocations || result.is_ok() && allocations < planned_allocations
        {
            let evidence = format!(
                "{} allocated {allocations} instead of {planned_allocations}",
                run.step
            );
            return Some(("a run allocates the planned number of machines", evidence));
        }
        if let Err(error) = result {
            let warning = match error.code() {
                "E_STUCK" => "W_LEFT_ALONE",
                "TIMEOUT" if error.to_string().contains("(Disk erasing)") => "W_ERASING",
                "TIMEOUT" if error.to_string().contains("quarantined after a failure") => {
                    "which is excluded until"
                }
                "E_NOT_SERVICED" => "must wait",
                code => code,
            };
            let has_warned = expectation.text.contains(warning);
            let is_expected = match error.code() {
                // The plan's times are estimates.
                "E_OUTSIDE_WINDOW" => self.has_met_closed_window(run),
                _ => has_warned || self.names_an_obstacle(error),
            };
            return (!is_expected).then(|| {
                (
                    "a feasible plan succeeds",
                    format!("{} failed with {}: {error}", run.step, error.code()),
                )
            });
        }
        let is_skipped = |id: &&&str| {
            let was_down = expectation
                .members
                .iter()
                .any(|it| it.id() == **id && (!it.is_serving() || it.has_annotation("service")));
            let is_restart = matches!(run.command, Command::Service(_));
            taken_down.iter().all(|it| it.id() != **id) && !(is_restart && was_down)
        };
        if let Some(id) = planned.iter().find(is_skipped) {
            return Some((
                "a run takes down every planned machine",
                format!("{} skipped {}", run.step, self.hosts.get(id).name()),
            ));
        }
        self.check_members_stay(run, &expectation.members)
    }

    /// An update of a `same_machine` pool keeps its members, and the labels and taints of their nodes.
    fn check_members_stay(&self, run: &Run, members: &[Host]) -> Option<Finding> {
        if !run.is_apply() {
            return None;
        }
        members
            .iter()
            .filter(|it| it.is_in_use() && !it.has_annotation("removed"))
            .find_map(|before| {
                let pool = run
                    .document
                    .pool(before.pool()?)
                    .filter(|it| it.is_same_machine())?;
                // A former member that is still reserved for the pool has the same right to stay.
                let tag = format!("palette-maas_{NAME}_{}", pool.name());
                let is_returning = |it: &&Host| {
                    it.machine.tags.contains(&tag)
                        && members.iter().all(|member| member.id() != it.id())
                };
                let returning = run.changed(Kind::Allocate).filter(is_returning);
                let count = members
                    .iter()
                    .filter(|it| it.pool() == before.pool())
                    .chain(returning)
                    .count() as u64;
                let may_shrink = self
                    .settings
                    .possible_sizes(pool)
                    .iter()
                    .any(|size| *size < count);
                let is_constrained = pool.0["machines"]
                    .as_object()
                    .unwrap()
                    .values()
                    .any(|it| it != "");
                let host = self.hosts.get(before.id());
                if may_shrink || is_constrained {
                    return None;
                }
                if host.pool() != before.pool() {
                    return Some((
                        "same_machine keeps its members",
                        format!("{} has left", host.name()),
                    ));
                }
                let was_customized =
                    self.settings.was_node_customized(before) && !before.has_annotation("leaving");
                let node = self
                    .hosts
                    .node(host)
                    .filter(|_| was_customized && run.document.has_kubernetes())?;
                let is_restored =
                    node["metadata"]["labels"][OWN_KEY].is_string() && has_taint(node, OWN_KEY);
                self.trace.check_applies(
                    "labels and taints return",
                    host.installation != before.installation,
                );
                (!is_restored).then(|| {
                    (
                        "labels and taints survive a redeployment",
                        host.name().to_owned(),
                    )
                })
            })
    }

    pub(crate) fn check_described_plan(&self, process: usize, plan: &PoolsPreview) {
        let is_empty = plan.feasible && plan.steps.is_empty();
        if self.trace.check_applies(
            "the output of describe changes nothing",
            self.is_undisturbed(process),
        ) && !is_empty
        {
            self.trace
                .violate("the output of describe changes nothing", plan);
        }
    }

    pub(crate) fn check_last_plan_is_empty(&self) {
        let agreement = &self.saved_plans.last().unwrap().agreement;
        if !(agreement.lost.is_empty()
            && agreement.taken.is_empty()
            && agreement.unfinished.is_empty())
        {
            self.trace.violate(
                "the plan after apply is empty",
                format_args!("{agreement:?}"),
            );
        }
    }
}
