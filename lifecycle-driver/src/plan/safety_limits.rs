//! Enforcement of the saved plan and of `max_lost`, the limit on in-use machines that a change may release or redeploy.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lifecycle_core::Pct;
use lifecycle_core::spec::change_rules::check_max_lost;
use sdk_transport::{Error, Suggestion, message};

use super::saved_plan::{
    AffectedResource, SavedPlan, describe_excess_removals, plan_changed_error,
};
use crate::Problem;
use crate::status::{Status, count};

/// The code of the error for a change that exceeds `max_lost`.
pub const TOO_MANY_LOST: &str = "TOO_MANY_LOST";

/// The size of a node pool during an update. New nodes have no names in the saved plan, so only counts can be checked.
pub(crate) struct PoolSize {
    pub(crate) name: String,
    /// The size that is currently requested, by any client.
    pub(crate) current: u32,
    pub(crate) desired: u32,
    pub(crate) is_replaced: bool,
}

impl PoolSize {
    fn describe_excess_over_saved_plan(&self, approved: &SavedPlan) -> Option<String> {
        let name = &self.name;
        let is_in_pool = |it: &&AffectedResource| it.pool.as_ref() == Some(name);
        let named =
            u32::try_from(approved.lost.iter().filter(is_in_pool).count()).unwrap_or(u32::MAX);
        let count = |counts: &BTreeMap<String, u32>| counts.get(name).copied().unwrap_or(0);
        let (taken, chosen) = (count(&approved.taken), count(&approved.chosen));
        // A second replacement of the named nodes adds to both counts, but does not allow a larger pool.
        let repeated = if named > 0 { chosen.min(taken) } else { 0 };
        let (taken, chosen) = (taken - repeated, chosen - repeated);
        let (removed, allowed) = match self.is_replaced {
            true => (self.current, named.max(taken)),
            false => (
                self.current.saturating_sub(self.desired),
                named.saturating_sub(taken) + chosen,
            ),
        };
        describe_excess_removals(name, removed, allowed)
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum LossLimit {
    /// An argument of the call, or a flag of the command.
    Call(Pct),
    /// The field of the document.
    Document(Pct),
}

impl LossLimit {
    /// Checks that `name` may release or redeploy `lost` of its in-use machines.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with [`TOO_MANY_LOST`]. `consequence` says what happens instead.
    pub(crate) fn check(
        self,
        name: &str,
        lost: u32,
        in_use: u32,
        consequence: &str,
    ) -> Result<(), Error> {
        let option = Suggestion::Option("max_lost");
        let (limit, source, hint) = match self {
            Self::Call(limit) => (
                limit,
                message![option.clone()],
                message!["if this is intended, raise ", option],
            ),
            Self::Document(limit) => (
                limit,
                "`max_lost` in the document".into(),
                message![
                    "if this is intended, raise `max_lost` in the document or override it with ",
                    option
                ],
            ),
        };
        let Some(excess) = check_max_lost(name, limit, lost, in_use) else {
            return Ok(());
        };
        Err(Error::refused(TOO_MANY_LOST, excess.message)
            .with_evidence("limit", message![format!("{limit}, set by "), source])
            .with_evidence("result", consequence)
            .with_hint(hint))
    }
}

/// The number of nodes that a cluster update was expected to remove or replace when it started.
///
/// An update takes several requests. If a pool is enlarged between two of them, a later request would also remove or replace the added nodes.
/// Another client's change can also make it replace a pool that it was going to keep.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterLosses {
    limit: Option<LossLimit>,
    planned: u32,
    in_use: u32,
    /// By pool: the larger of its size at the start and its size in the document.
    max_pool_sizes: BTreeMap<String, u32>,
    /// The pools whose replacement is included in `planned`.
    replaced_pools: BTreeSet<String>,
}

impl ClusterLosses {
    pub(crate) fn new(
        limit: Option<LossLimit>,
        planned: u32,
        in_use: u32,
        pools: Vec<PoolSize>,
    ) -> Self {
        let replaced = pools.iter().filter(|it| it.is_replaced);
        let replaced_pools = replaced.map(|it| it.name.clone()).collect();
        let pools = pools.into_iter();
        Self {
            limit,
            replaced_pools,
            planned,
            in_use,
            max_pool_sizes: pools
                .map(|it| (it.name, it.current.max(it.desired)))
                .collect(),
        }
    }

    /// Checks the limit again before a request, with the current pool sizes.
    pub(crate) fn check(&self, name: &str, pools: &[PoolSize]) -> Result<(), Error> {
        let Some(limit) = self.limit else {
            return Ok(());
        };
        let (mut lost, mut in_use) = (self.planned, self.in_use);
        for pool in pools {
            let expected = self.max_pool_sizes.get(&pool.name).unwrap_or(&pool.desired);
            let added = pool.current.saturating_sub(*expected);
            in_use = in_use.saturating_add(added);
            lost = lost.saturating_add(match pool.is_replaced {
                true if self.replaced_pools.contains(&pool.name) => added,
                // `planned` has only the nodes above the desired size.
                true => added.saturating_add(pool.current.min(pool.desired)),
                false => added.min(pool.current.saturating_sub(pool.desired)),
            });
        }
        limit.check(name, lost, in_use, "no further change was requested")
    }
}

/// The saved plan and the `max_lost` limit that restrict a driver's operations.
#[derive(Clone, Debug, Default)]
pub(crate) struct OperationLimits {
    pub(crate) agreement: Option<Arc<SavedPlan>>,
    pub(crate) max_lost: Option<Pct>,
}

impl OperationLimits {
    /// Checks that an operation may start. `in_use` is the number of machines in use.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with [`TOO_MANY_LOST`], and the errors of
    /// [`SavedPlan::check_made_for_operation`].
    pub(crate) fn check(
        &self,
        needed: &SavedPlan,
        in_use: u32,
        document_limit: Option<Pct>,
    ) -> Result<(), Error> {
        self.check_saved_plan(needed)?;
        self.check_max_lost(needed, in_use, document_limit)
    }

    pub(crate) fn check_saved_plan(&self, needed: &SavedPlan) -> Result<(), Error> {
        let approved = self.agreement.as_ref();
        approved.map_or(Ok(()), |approved| approved.check_made_for_operation(needed))
    }

    pub(crate) fn check_max_lost(
        &self,
        needed: &SavedPlan,
        in_use: u32,
        document_limit: Option<Pct>,
    ) -> Result<(), Error> {
        let Some(limit) = self.effective_max_lost(document_limit) else {
            return Ok(());
        };
        let lost = needed.machines_lost();
        limit.check(&needed.name, lost, in_use, "nothing was changed")
    }

    /// Returns a preview's warning that `max_lost` would reject the operation. The plan stays valid, because the call
    /// can raise the limit.
    pub(crate) fn limit_warning(
        &self,
        needed: Option<&SavedPlan>,
        in_use: u32,
        document_limit: Option<Pct>,
    ) -> Option<Problem> {
        let (needed, limit) = (needed?, self.effective_max_lost(document_limit)?);
        let lost = needed.machines_lost();
        let checked = limit.check(&needed.name, lost, in_use, "applying this plan will fail");
        Some(Problem::from_error(&checked.err()?).into_warning())
    }

    /// Returns the limit of the call, or else the limit of the document.
    pub(crate) fn effective_max_lost(&self, document_limit: Option<Pct>) -> Option<LossLimit> {
        let call_limit = self.max_lost.map(LossLimit::Call);
        call_limit.or(document_limit.map(LossLimit::Document))
    }

    /// Permits a request to Palette or Cluster API if it is within the saved plan.
    ///
    /// Pass `pools` if an earlier request under the same plan is in progress. Pool sizes are then checked instead of
    /// node names.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with [`PLAN_CHANGED`](crate::PLAN_CHANGED).
    pub(crate) fn authorize_request(
        &self,
        needed: &SavedPlan,
        pools: Option<Vec<PoolSize>>,
    ) -> Result<Permit, Error> {
        let Some(approved) = &self.agreement else {
            return Ok(Permit(()));
        };
        let mut needed = needed.clone();
        let mut consequence = "nothing was changed";
        let mut excess = Vec::new();
        if let Some(pools) = pools {
            consequence = "changes that were already requested continue";
            let describe = |pool: &PoolSize| pool.describe_excess_over_saved_plan(approved);
            excess.extend(pools.iter().filter_map(describe));
            needed.lost.clear();
            needed.chosen.clear();
            if approved.uid.is_none() {
                needed.uid = None;
            }
        }
        excess.extend(approved.describe_unplanned_changes(&needed));
        match excess.is_empty() {
            true => Ok(Permit(())),
            false => Err(plan_changed_error(&approved.name, &excess, consequence)),
        }
    }

    /// Checks by name the nodes that a resumed run is about to replace in pools that are at rest. No earlier request is
    /// changing those pools, so equal sizes are not enough.
    pub(crate) fn check_resumed_replacement(
        &self,
        needed: &SavedPlan,
        pools: &[PoolSize],
        status: &Status,
    ) -> Result<(), Error> {
        let is_at_rest = |pool: &&PoolSize| {
            count(status.pool(&pool.name)) == pool.current
                && status.pool(&pool.name).all(|it| it.ready)
        };
        let pools = pools.iter().filter(|it| it.is_replaced).filter(is_at_rest);
        self.check_nodes_by_name(needed, &pools.map(|it| it.name.clone()).collect())
    }

    /// Checks that the saved plan names each node that `needed` removes from `pools`.
    ///
    /// This is for pools that no request under the plan has changed. A new node in one of them, such as the replacement
    /// of a failed node, is one that the user has not reviewed.
    pub(crate) fn check_nodes_by_name(
        &self,
        needed: &SavedPlan,
        pools: &BTreeSet<String>,
    ) -> Result<(), Error> {
        let Some(approved) = &self.agreement else {
            return Ok(());
        };
        let lost = needed
            .lost
            .iter()
            .filter(|it| it.pool.as_ref().is_some_and(|pool| pools.contains(pool)));
        let unplanned = lost.filter(|it| !approved.allows_releasing(it));
        let excess = Vec::from_iter(unplanned.map(AffectedResource::describe_removal));
        match excess.is_empty() {
            true => Ok(()),
            false => Err(plan_changed_error(
                &approved.name,
                &excess,
                "no further change was requested",
            )),
        }
    }

    pub(crate) fn authorize_template_cleanup(&self) -> Permit {
        Permit(())
    }

    /// Permits removing the leftovers of an earlier deletion. Its saved plan still applies although the cluster is
    /// gone.
    pub(crate) fn authorize_leftover_cleanup(&self, needed: &SavedPlan) -> Result<Permit, Error> {
        self.check(needed, 0, None)?;
        let mut needed = needed.clone();
        needed.uid = self.agreement.as_ref().and_then(|it| it.uid.clone());
        self.authorize_request(&needed, None)
    }

    /// Permits a replacement that was requested by a label. A saved plan never includes one, so this fails under any
    /// plan.
    pub(crate) fn authorize_manual_replacement(&self, name: &str) -> Result<Permit, Error> {
        match self.agreement {
            None => Ok(Permit(())),
            Some(_) => {
                let excess = ["replace a machine".to_owned()];
                Err(plan_changed_error(
                    name,
                    &excess,
                    "the machine was not changed",
                ))
            }
        }
    }

    pub(crate) fn plan_approves_replacement(&self) -> bool {
        let approved = self.agreement.as_ref();
        approved.is_some_and(|approved| !approved.lost.is_empty())
    }
}

/// Proof that a request is within the saved plan. Every call that allocates or releases machines requires one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Permit(());

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pool_that_needs_replacement_after_the_start_counts_towards_max_lost() {
        let shrinking = |is_replaced| {
            vec![PoolSize {
                name: "workers".to_owned(),
                current: 3,
                desired: 2,
                is_replaced,
            }]
        };
        let losses = |limit| {
            ClusterLosses::new(
                Some(LossLimit::Call(Pct::Count(limit))),
                1,
                4,
                shrinking(false),
            )
        };
        losses(1).check("shop", &shrinking(false)).unwrap();
        losses(3).check("shop", &shrinking(true)).unwrap();
        let error = losses(2).check("shop", &shrinking(true)).unwrap_err();
        assert_eq!(error.code(), TOO_MANY_LOST);
    }
}
