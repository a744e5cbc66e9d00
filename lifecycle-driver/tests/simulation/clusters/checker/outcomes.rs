//! Promise 5: a run does what its plan said.

use lifecycle_driver::{APPROVAL_NEEDED, Change, ClusterPreview, PLAN_CHANGED, TOO_MANY_LOST};
use sdk_transport::Error;
use testbed::palette::ClusterSummary;

use super::run::Run;
use super::{Checker, Finding};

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

impl Checker {
    pub(super) fn check_run_against_plan(
        &self,
        run: &Run,
        result: &Result<(), Error>,
    ) -> Option<Finding> {
        let plan = run.plan.as_ref()?;
        if !self
            .trace
            .check_applies("the run follows its plan", !run.is_disturbed)
        {
            return None;
        }
        let code = result.as_ref().err().map(Error::code);
        let has_warned = |code| plan.warnings.iter().any(|it| it.code == code);
        let is_refused = !plan.feasible
            || plan.needs_approval && !run.is_approved()
            || has_warned(TOO_MANY_LOST);
        let outcome = format!(
            "{} sent {} writes and ended with {:?}",
            run.step,
            run.writes,
            result.as_ref().err().map(Error::to_string)
        );
        if is_refused || run.saved_plan.is_some() && code == Some(PLAN_CHANGED) {
            return (run.writes > 0 || code.is_none())
                .then_some(("a blocked plan changes nothing", outcome));
        }
        if let Some(code) = code {
            let has_warned_of_tag = outcome.contains("has the tag")
                && plan.warnings.iter().any(|it| it.path.ends_with("/tag"));
            // Almost every plan warns of an unsupported constraint, which predicts no failure.
            let is_expected = has_warned(code) && code != "E_UNSUPPORTED"
                || has_warned_of_tag
                || code == APPROVAL_NEEDED && run.resumes_approval && run.writes == 0;
            return (!is_expected).then_some(("a feasible plan succeeds", outcome));
        }
        let (agreement, cluster) = (plan.agreement.as_ref()?, self.cluster(run.subject())?);
        if !run.losses.are_within(agreement) {
            return Some(("a run removes only the planned nodes", outcome));
        }
        if !is_settled(&cluster) {
            return Some(("a run waits for its nodes", outcome));
        }
        // Promise 5: Palette does not say in advance whether changed pack values reach the workers.
        // The change may also revert values of an interrupted run that no worker has received.
        let may_keep_workers =
            (self.palette.rules().repaves_only_for_node_values || run.resumes_approval)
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
        let kept = plan.replaces.iter().find(|name| {
            let machine = self.region.machine_named(name);
            cluster.nodes.iter().any(|it| {
                (!may_keep_workers || it.is_control_plane)
                    && !only_catches_up(&it.pool)
                    && run.first_nodes.contains(&it.uid)
                    && machine
                        .as_ref()
                        .is_some_and(|machine| machine.system_id == it.system_id)
            })
        });
        kept.map(|name| {
            (
                "a run replaces every planned node",
                format!("{} kept {name}", run.step),
            )
        })
    }

    pub(crate) fn check_described_plan(&self, process: usize, plan: &ClusterPreview) {
        let promise = "the output of describe changes nothing";
        // A repave that another person has caused can have blockers of its own.
        let has_pending_repave = !plan.replaces.is_empty() && self.has_upgraded_profile;
        // So can a change that Palette has not finished.
        let is_held = plan.blockers.iter().all(|it| it.code == "E_IN_MAINTENANCE");
        // An interrupted run may have recorded an add-on that it never attached. Dropping that record changes no profile.
        let is_unchanged = plan.changes.iter().all(|it| {
            matches!(
                it,
                Change::AddonProfile {
                    from: None,
                    to: None,
                    ..
                }
            )
        });
        if self
            .trace
            .check_applies(promise, self.is_undisturbed(process))
            && !((plan.feasible || has_pending_repave || is_held) && is_unchanged)
        {
            self.trace.violate(promise, plan);
        }
    }
}
