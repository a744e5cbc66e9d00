//! The rule that no node of a cluster or gateway is replaced, and no pool with nodes is removed, without approval.

use std::collections::BTreeSet;

use sdk_transport::Error;

use super::effect::{Effect, Target};
use crate::plan::approval::{
    ApprovalNeeds, ApprovalPolicy, approval_needed_error, removal_approval_needed_error,
};

/// What decides, besides the effect, whether a change to a cluster needs approval.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Repave {
    /// Whether an interrupted run has stored its approval of the same replacement on the cluster.
    pub(crate) is_approved_earlier: bool,
    /// Whether Palette will hold the change until it is approved.
    pub(crate) is_held_by_palette: bool,
    /// Whether only changes to the cluster profile replace nodes. Palette may not hold another change.
    pub(crate) is_profile_change_only: bool,
}

impl Repave {
    /// Fails with `APPROVAL_NEEDED` if `policy` does not let the effect start without a new approval.
    pub(crate) fn check(self, effect: &Effect, policy: ApprovalPolicy) -> Result<(), Error> {
        let pools: BTreeSet<&str> = effect.nodes_of_dropped_pools().map(Target::pool).collect();
        let needs = ApprovalNeeds {
            replaces_nodes: effect.replaces_nodes() || !pools.is_empty(),
            is_profile_change_only: self.is_profile_change_only && pools.is_empty(),
            palette_requires_approval: self.is_held_by_palette,
        };
        if self.is_approved_earlier || policy.allows_change(needs) {
            return Ok(());
        }

        let mut nodes = effect.replaced_nodes();
        let name = &effect.base.name;
        if pools.is_empty() {
            return Err(approval_needed_error(
                name,
                &nodes,
                policy.how_to_approve_hint(),
            ));
        }
        let removed = effect
            .nodes_of_dropped_pools()
            .map(|node| node.resource.name.clone());
        let removed: Vec<String> = removed.filter(|node| !nodes.contains(node)).collect();
        nodes.extend(removed);
        Err(removal_approval_needed_error(
            name,
            &Vec::from_iter(pools),
            &nodes,
        ))
    }
}
