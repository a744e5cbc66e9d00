//! Promise 5: a run does what its plan said.

use lifecycle_driver::{
    APPROVAL_NEEDED, Change, ClusterPreview, MAAS_NEEDED, PLAN_CHANGED, TOO_MANY_LOST,
};
use sdk_transport::Error;
use testbed::palette::{ClusterSummary, NodeSummary};

use super::Checker;
use super::run::Run;
use crate::checks::{Check, Verdict};
use crate::clusters::steps::Command;
use crate::exemptions::Exemption;

/// Whether Palette has nothing left to do for a cluster.
pub(super) fn is_settled(cluster: &ClusterSummary) -> bool {
    let pools = cluster.settings["pools"].as_object().unwrap();
    let size: u64 = pools.values().filter_map(|it| it["size"].as_u64()).sum();
    cluster.state == "Running"
        && cluster.nodes.len() as u64 == size
        && pools.iter().all(|(name, pool)| {
            pool["size"] == cluster.nodes.iter().filter(|it| it.pool == *name).count()
        })
        && cluster
            .nodes
            .iter()
            .all(|it| it.is_ready && !it.is_outdated)
}

/// Returns the specific code of an error that has a general one.
pub(super) fn rule_of(error: &Error) -> Option<&str> {
    error.details()?["rule"].as_str()
}

impl Checker {
    pub(super) fn check_run_against_plan(
        &self,
        run: &Run,
        result: &Result<(), Error>,
    ) -> Vec<Verdict> {
        let has_plan = matches!(
            run.command,
            Command::Apply(_)
                | Command::ApplyGateway(_)
                | Command::Scale(_)
                | Command::Replace(_)
                | Command::ResumeReplacement
                | Command::ResizeGateway(_)
                | Command::UpgradeGateway
        );
        let plan = match &run.plan {
            _ if run.is_disturbed && has_plan => {
                return vec![
                    Check::FeasiblePlan
                        .holds()
                        .unless(true, Exemption::Interference),
                ];
            }
            Some(plan) if !run.is_elsewhere => plan,
            _ => return Vec::new(),
        };

        let code = result.as_ref().err().map(Error::code);
        let has_warned = |code| plan.warnings.iter().any(|it| it.code == code);
        let outcome = format!(
            "{} sent {} writes and ended with {:?}",
            run.step,
            run.writes,
            result.as_ref().err().map(Error::to_string)
        );
        // The approval check decides whether a stored approval covers a run.
        let is_unapproved =
            plan.needs_approval && !run.has_own_approval() && run.stored_approval.is_none();
        let is_refused = !plan.feasible
            || is_unapproved
            || has_warned(TOO_MANY_LOST)
            || has_warned(MAAS_NEEDED)
            || code == Some(APPROVAL_NEEDED) && plan.needs_approval && !run.has_own_approval()
            || code == Some(PLAN_CHANGED) && run.saved_plan.is_some();
        if is_refused {
            let blocker = result
                .as_ref()
                .err()
                .and_then(|it| self.check_shortage_or_limit(run, plan, it));
            let verdicts =
                [Check::BlockedPlan.requires(run.writes == 0 && code.is_some(), || outcome)];
            return verdicts.into_iter().chain(blocker).collect();
        }

        if let Some(code) = code {
            let has_warned_of_tag = outcome.contains("has the tag")
                && plan.warnings.iter().any(|it| it.path.ends_with("/tag"));
            // Almost every plan warns of an unsupported constraint, which predicts no failure.
            let is_expected = has_warned(code) && code != "E_UNSUPPORTED"
                || result
                    .as_ref()
                    .err()
                    .and_then(rule_of)
                    .is_some_and(has_warned)
                || has_warned_of_tag;
            let waits_for_machines = run.skips_maas()
                && code == "TIMEOUT"
                && self.may_lack_machines(run.subject(), run.subject_document());
            return vec![
                Check::FeasiblePlan
                    .requires(is_expected, || outcome)
                    .unless(waits_for_machines, Exemption::UnknownCapacity),
            ];
        }

        let mut verdicts = vec![Check::FeasiblePlan.holds()];
        if let Some((agreement, cluster)) = plan.agreement.as_ref().zip(self.cluster(run.subject()))
        {
            let excess = run.losses.find_excess(agreement);
            verdicts.push(
                Check::PlannedLosses.forbids(
                    excess.map(|pool| format!("{outcome}, and exceeded its plan in {pool}")),
                ),
            );
            verdicts.extend(self.check_planned_nodes_are_gone(run, plan, &cluster));
            let added = cluster
                .nodes
                .iter()
                .filter(|node| run.first_nodes.iter().all(|it| it.uid != node.uid));
            let mut machines = added.filter_map(|node| self.region.machine(&node.system_id));
            let unsuitable =
                machines.find(|it| it.architecture.starts_with("arm64") && run.access.has_maas());
            verdicts.push(
                Check::MatchesDocument
                    .forbids(unsuitable.map(|it| format!("{outcome} on {}", it.hostname))),
            );

            // A replacement answers only for the successors.
            let is_successor = |node: &&NodeSummary| {
                run.losses.named.values().any(|pool| *pool == node.pool)
                    && run.first_nodes.iter().all(|it| it.uid != node.uid)
            };
            let is_ready = if run.is_replacement() {
                let successors = cluster.nodes.iter().filter(is_successor);
                successors.filter(|it| it.is_ready).count() >= run.losses.named.len()
            } else {
                // An edit that touches no node does not answer for a node that was dead before, and that its plan names.
                let mut judged = cluster.clone();
                let touches_no_node = !plan.changes.is_empty()
                    && agreement.machines_lost() == 0
                    && agreement.taken.values().all(|it| *it == 0);
                for node in judged.nodes.iter_mut().filter(|_| touches_no_node) {
                    let was_dead = run
                        .first_nodes
                        .iter()
                        .any(|it| it.uid == node.uid && !it.is_ready);
                    node.is_ready |= was_dead && has_warned("W_NODE_NOT_READY");
                }
                is_settled(&judged)
            };
            verdicts.push(Check::MatchesDocument.requires(is_ready, || {
                format!("{outcome} before its nodes were ready")
            }));
        }
        if !matches!(
            run.command,
            Command::Scale(_)
                | Command::Replace(_)
                | Command::ResumeReplacement
                | Command::ResizeGateway(_)
                | Command::UpgradeGateway
        ) {
            verdicts.extend(self.check_matches(
                run.subject(),
                run.subject_document(),
                run.is_creation,
                run.prunes(),
            ));
        }
        verdicts
    }

    /// Checks the blockers that depend on a count.
    fn check_shortage_or_limit(
        &self,
        run: &Run,
        plan: &ClusterPreview,
        error: &Error,
    ) -> Option<Verdict> {
        match error.code() {
            TOO_MANY_LOST => {
                let lost = plan.agreement.as_ref()?.machines_lost();
                let is_exceeded = run.max_lost().is_some_and(|limit| u64::from(lost) > limit);
                Some(Check::BlockerExists.requires(is_exceeded, || error))
            }
            "E_CAPACITY" | "E_NO_SPARE" | "E_UNSENT_CONSTRAINT"
                if !matches!(run.command, Command::Scale(_) | Command::ResizeGateway(_)) =>
            {
                Some(self.check_blocker_exists(run.subject(), error, run.subject_document()))
            }
            _ => None,
        }
    }

    fn check_planned_nodes_are_gone(
        &self,
        run: &Run,
        plan: &ClusterPreview,
        cluster: &ClusterSummary,
    ) -> Vec<Verdict> {
        // Promise 5: Palette does not say in advance whether changed pack values reach the workers.
        // The change may also revert values of an interrupted run that no worker has received.
        let may_keep_workers =
            (self.palette.rules().repaves_only_for_node_values || run.stored_approval.is_some())
                && plan.changes.iter().all(|change| match change {
                    Change::Profile { from, to, .. } => from == to,
                    Change::Pool { replaces_nodes, .. }
                    | Change::Settings { replaces_nodes, .. } => !replaces_nodes,
                    _ => true,
                });
        // Nor does it say whether a pool has missed pack values while it skipped updates.
        let only_catches_up = |name: &str| {
            let mut replacing = plan.changes.iter().filter(|it| it.replaces_nodes());
            let stops_skipping = |change: &Change| {
                matches!(change, Change::Pool { pool, fields, .. }
                    if pool == name && fields.iter().any(|it| it.starts_with("skip_update")))
            };
            replacing.clone().any(stops_skipping)
                && replacing.all(|change| match change {
                    Change::Profile { from, to, .. } => from == to,
                    Change::Pool { pool, fields, .. } => {
                        pool != name || !fields.iter().any(|it| it.starts_with("machines"))
                    }
                    _ => false,
                })
        };

        let is_planned = |node: &&NodeSummary| {
            self.region
                .machine(&node.system_id)
                .is_some_and(|it| plan.replaces.contains(&it.hostname))
        };
        let verdicts = run.first_nodes.iter().filter(is_planned).map(|node| {
            let may_stay =
                may_keep_workers && !node.is_control_plane || only_catches_up(&node.pool);
            Check::PlannedLosses
                .requires(cluster.nodes.iter().all(|it| it.uid != node.uid), || {
                    format!("{} kept {}", run.step, node.system_id)
                })
                .unless(may_stay, Exemption::PaletteKeepsWorkers)
        });
        verdicts.collect()
    }

    pub(crate) fn check_described_plan(&self, process: usize, plan: &ClusterPreview) {
        // A repave that another person has caused can have blockers of its own.
        let has_pending_repave = !plan.replaces.is_empty() && self.has_upgraded_profile;
        // So can a change that Palette has not finished.
        let is_held = plan.blockers.iter().all(|it| it.code == "E_IN_MAINTENANCE");
        let is_unchanged = plan.changes.is_empty();

        let is_blocked_by_others =
            !plan.feasible && is_unchanged && (has_pending_repave || is_held);
        let verdict = Check::Describe.requires(plan.feasible && is_unchanged, || plan);
        self.trace.record(verdict.unless(
            is_blocked_by_others || !self.is_undisturbed(process),
            Exemption::Interference,
        ));
    }
}
