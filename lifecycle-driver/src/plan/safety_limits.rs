//! The saved plan and the `max_lost` limit of an operation, and the checks against that plan during a run.

use super::pinned_versions::PinnedVersions;
use crate::gate::{Effect, Risk};
use crate::plan::text::outcome_so_far;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lifecycle_core::Pct;
use sdk_transport::Error;

use super::loss_limit::{LossLimit, PoolSize, SetShare};
use super::operation_plan::{
    AffectedResource, OperationPlan, describe_excess_removals, plan_changed_error,
};
use super::settings::PlannedSettings;

impl PoolSize {
    fn describe_excess_over_saved_plan(&self, approved: &OperationPlan) -> Option<String> {
        let name = &self.name;
        let is_in_pool = |resource: &&AffectedResource| resource.pool.as_ref() == Some(name);
        let named =
            u32::try_from(approved.lost.iter().filter(is_in_pool).count()).unwrap_or(u32::MAX);
        let count = |counts: &BTreeMap<String, u32>| counts.get(name).copied().unwrap_or(0);
        let taken = count(&approved.taken);
        let chosen = count(&approved.chosen);
        // A second replacement of the named nodes adds to both counts, but does not allow a larger pool.
        let repeated = if named > 0 { chosen.min(taken) } else { 0 };
        let taken = taken - repeated;
        let chosen = chosen - repeated;
        let (removed, allowed) = if self.is_replaced {
            (
                self.current,
                named.max(taken).max(count(&approved.max_replaced)),
            )
        } else {
            (
                self.current.saturating_sub(self.desired),
                named.saturating_sub(taken) + chosen,
            )
        };
        describe_excess_removals(name, removed, allowed)
    }

    /// Describes the nodes in use that the pool's replacement would remove, although the plan does not list them.
    ///
    /// A plan without `max_replaced` does not say which pools it replaces more than once, so only its sizes count.
    fn describe_unlisted_nodes(
        &self,
        approved: &OperationPlan,
        needed: &OperationPlan,
    ) -> Vec<String> {
        let is_replaced_once =
            approved.settings.is_some() && !approved.replaces_repeatedly(&self.name);
        // Another change may replace the nodes of a pool before the pool is removed.
        if !is_replaced_once || !self.is_replaced || self.desired == 0 {
            return Vec::new();
        }

        let replaced = needed.lost.iter();
        let replaced = replaced.filter(|resource| self.replaced_nodes.contains(&resource.uid));
        let unlisted = replaced.filter(|resource| !approved.allows_releasing(resource));
        unlisted.map(AffectedResource::describe_removal).collect()
    }
}

impl OperationPlan {
    /// Returns whether this plan creates the resource, and `needed` is only what remains of that creation.
    fn covers_rest_of_creation(&self, needed: &Self) -> bool {
        let settings = needed.settings.clone();
        self.uid.is_none()
            && self.settings.is_some()
            && needed.machines_lost() == 0
            && settings
                .is_some_and(|settings| self.describe_unplanned_settings(settings).is_empty())
    }

    /// Describes the changes that this plan does not cover before a request. It also covers the rest of its creation.
    pub(crate) fn describe_excess_at_start(&self, mut needed: Self) -> Vec<String> {
        if self.covers_rest_of_creation(&needed) {
            needed.uid = None;
        }
        self.describe_unplanned_changes(&needed)
    }

    /// Describes the changes that this plan does not cover while an earlier request under it is in progress. Nodes that
    /// have not joined yet, or that are already leaving, are checked only by their number.
    pub(crate) fn describe_excess_during_rollout(
        &self,
        needed: &Self,
        pools: &[PoolSize],
    ) -> Vec<String> {
        let mut excess: Vec<String> = pools
            .iter()
            .filter_map(|pool| pool.describe_excess_over_saved_plan(self))
            .collect();
        for pool in pools {
            excess.extend(pool.describe_unlisted_nodes(self, needed));
        }

        let mut rest = self.without_uncounted_repeats(needed);
        rest.lost.clear();
        rest.chosen.clear();
        if self.uid.is_none() {
            rest.uid = None;
        }
        excess.extend(self.describe_unplanned_changes(&rest));
        excess
    }

    /// Describes each node that `needed` removes from `pools`, and that this plan does not name.
    ///
    /// This is for pools that no request under the plan is changing. A new node in one of them, such as the replacement
    /// of a failed node, is one that the user has not reviewed.
    pub(crate) fn describe_unlisted_removals(
        &self,
        needed: &Self,
        pools: &BTreeSet<String>,
    ) -> Vec<String> {
        let is_in_pools =
            |node: &&AffectedResource| node.pool.as_ref().is_some_and(|pool| pools.contains(pool));
        let removed = needed.lost.iter().filter(is_in_pools);
        let unlisted = removed.filter(|node| !self.allows_releasing(node));
        unlisted.map(AffectedResource::describe_removal).collect()
    }
}

/// The plans and the `max_lost` limit that restrict a driver's operations.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent options")]
pub(crate) struct OperationLimits {
    pub(crate) agreement: Option<Arc<OperationPlan>>,
    pub(crate) max_lost: Option<Pct>,
    /// Set if `max_lost` limits a whole set of documents.
    pub(crate) share: Option<SetShare>,
    /// What the document was going to do when its run began.
    pub(crate) opening_plan: Option<Arc<Effect>>,
    pub(crate) versions: PinnedVersions,
    /// The timeout that was passed to this call. Unlike the driver's timeout, it also ends a continuous reconciliation.
    pub(crate) call_timeout: Option<std::time::Duration>,
    /// Whether repeated failures to add a node end the operation.
    pub(crate) fails_fast: bool,
    /// Whether another document waits until this cluster has stayed healthy.
    pub(crate) is_canary: bool,
    /// Whether machines may be allocated and released while MAAS is unknown.
    pub(crate) accepts_unknown_maas: bool,
    /// Whether the caller has asked to remove the settings that no document has set.
    pub(crate) prunes: bool,
    /// The risks that the caller has allowed.
    pub(crate) allowed: BTreeSet<Risk>,
}

impl OperationLimits {
    /// Returns the risks that the caller or the saved plan allows, in order.
    pub(crate) fn allowed_risks(&self) -> Vec<Risk> {
        let mut allowed = self.allowed.clone();
        allowed.extend(self.agreement.iter().flat_map(|saved| &saved.allowed));
        allowed.into_iter().collect()
    }

    /// Returns whether the caller or the saved plan asks to prune. The plans of release 0.1.0 always did.
    pub(crate) fn prunes(&self) -> bool {
        self.prunes
            || self
                .agreement
                .iter()
                .any(|saved| saved.prunes != Some(false))
    }

    /// Returns whether the saved plan is one of release 0.1.0, which had other defaults.
    pub(crate) fn follows_first_release(&self) -> bool {
        self.agreement.iter().any(|saved| saved.prunes.is_none())
    }

    /// Returns the `max_lost` that applies: that of the call or the driver, or else that of the document. In a set, the
    /// documents whose drivers have the limit share it.
    pub(crate) fn effective_max_lost(&self, document_limit: Option<Pct>) -> Option<LossLimit> {
        match (&self.share, self.max_lost) {
            (Some(share), Some(_)) => Some(LossLimit::Set(share.clone())),
            (None, Some(limit)) => Some(LossLimit::Call(limit)),
            (_, None) => document_limit.map(LossLimit::Document),
        }
    }

    /// Checks during a run that its next request to Palette or Cluster API is within the saved plan.
    ///
    /// Pass `pools` if an earlier request under the same plan is in progress.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with [`PLAN_CHANGED`](crate::PLAN_CHANGED), or with
    /// [`MAAS_NEEDED`](crate::MAAS_NEEDED) if a change in place has come to involve machines.
    pub(crate) fn check_request(
        &self,
        effect: &Effect,
        pools: Option<&[PoolSize]>,
    ) -> Result<(), Error> {
        effect.check_unknown_maas(self.accepts_unknown_maas)?;
        match pools {
            Some(pools) => self
                .check_excess("changes that were already requested continue", |plan| {
                    plan.describe_excess_during_rollout(&effect.needs_of(plan, true), pools)
                }),
            None => self.check_excess(outcome_so_far(), |plan| {
                plan.describe_excess_at_start(effect.needs_of(plan, false))
            }),
        }
    }

    /// Fails with `PLAN_CHANGED` if there is a saved plan, and `describe` finds changes that it does not cover.
    fn check_excess(
        &self,
        consequence: &str,
        describe: impl FnOnce(&OperationPlan) -> Vec<String>,
    ) -> Result<(), Error> {
        let Some(approved) = &self.agreement else {
            return Ok(());
        };
        let excess = describe(approved);
        if excess.is_empty() {
            return Ok(());
        }
        Err(plan_changed_error(&approved.name, &excess, consequence))
    }

    /// Checks during a run that the saved plan names each node that `needed` removes from pools that the run has not
    /// changed yet.
    pub(crate) fn check_nodes_by_name(
        &self,
        effect: &Effect,
        pools: &BTreeSet<String>,
    ) -> Result<(), Error> {
        self.check_excess("no further change was requested", |plan| {
            plan.describe_unlisted_removals(&effect.needs_of(plan, true), pools)
        })
    }

    /// Checks during a run the settings of a write that allocates and releases no machine.
    pub(crate) fn check_settings(&self, needed: &PlannedSettings) -> Result<(), Error> {
        self.check_excess("these settings were not changed", |plan| {
            plan.describe_unplanned_settings(needed.clone())
        })
    }

    /// Rejects a replacement that was requested by a label under any saved plan, which never includes one.
    pub(crate) fn check_manual_replacement(&self, name: &str) -> Result<(), Error> {
        if self.agreement.is_none() {
            return Ok(());
        }
        let excess = ["replace a machine".to_owned()];
        Err(plan_changed_error(
            name,
            &excess,
            "the machine was not changed",
        ))
    }

    /// A plan approves the replacement of the nodes that it names, or that it moves between the zones of a pool.
    pub(crate) fn plan_approves_replacement(&self) -> bool {
        self.agreement.as_ref().is_some_and(|approved| {
            let mut shrinking = approved.chosen.keys();
            !approved.lost.is_empty() || shrinking.any(|pool| approved.taken.contains_key(pool))
        })
    }
}
