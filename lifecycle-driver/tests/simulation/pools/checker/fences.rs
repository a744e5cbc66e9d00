//! Promise 9: only the node of a machine that is off is fenced, and the fence ends after its reboot.

use super::change::Kind;
use super::{Attempt, Checker, Finding};

impl Checker {
    pub(super) fn check_fence(&self, attempt: &Attempt<'_>) -> Option<Finding> {
        let host = attempt.host;
        if attempt.change.kind != Kind::Fence
            || !self.trace.check_applies("a fenced machine is off", true)
        {
            return None;
        }
        let is_allowed = attempt.pools().any(|it| it.0["repair"]["fence"] == true);
        (!is_allowed || host.is_powered() || host.has_manual_power())
            .then(|| ("only a machine that is off is fenced", attempt.describe()))
    }

    /// Call it after a successful `apply`.
    pub(crate) fn check_fences_have_ended(&self) {
        for host in self
            .hosts
            .members()
            .filter(|it| it.is_up && self.document().has_kubernetes())
        {
            let taints = self
                .hosts
                .node(host)
                .and_then(|it| it["spec"]["taints"].as_array());
            // The taints of other people have no time.
            if taints
                .into_iter()
                .flatten()
                .any(|it| it["timeAdded"].is_string())
            {
                self.trace
                    .violate("a fence ends after the reboot", host.name());
            }
        }
    }
}
