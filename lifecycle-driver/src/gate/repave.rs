//! The rule that no node of a cluster or gateway is replaced without approval.

use sdk_transport::Error;

use super::effect::Effect;
use crate::plan::approval::{ApprovalNeeds, ApprovalPolicy, approval_needed_error};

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
        let needs = ApprovalNeeds {
            replaces_nodes: effect.replaces_nodes(),
            is_profile_change_only: self.is_profile_change_only,
            palette_requires_approval: self.is_held_by_palette,
        };
        if self.is_approved_earlier || policy.allows_change(needs) {
            return Ok(());
        }

        let nodes = effect.replaced_nodes();
        let hint = policy.how_to_approve_hint();
        Err(approval_needed_error(&effect.base.name, &nodes, hint))
    }
}
