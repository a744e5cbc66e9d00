//! Promise 9: only the node of a machine that is off is fenced, and the fence ends after its reboot.

use super::{Attempt, Checker};
use crate::checks::{Check, Verdict};
use crate::differences::items;
use crate::exemptions::Exemption;
use crate::requests::Kind;

impl Checker {
    pub(super) fn check_fence(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt { write, host, .. } = attempt;
        match write.kind {
            Kind::Fence => {
                let is_allowed = attempt.pools().any(|it| it.0["repair"]["fence"] == true);
                let is_off = !host.is_powered() && !host.has_manual_power();
                let verdict =
                    Check::FencedIsOff.requires(is_allowed && is_off, || attempt.describe());
                Some(verdict.unless(
                    self.is_power_unseen(write, host),
                    Exemption::ChangeBeforeRequest,
                ))
            }
            Kind::Unfence => {
                let has_rebooted = host
                    .fenced_boot
                    .is_none_or(|boot| host.registered_boot != Some(boot));
                Some(Check::FenceEnds.requires(has_rebooted, || attempt.describe()))
            }
            _ => None,
        }
    }

    /// Call it after a successful `apply`.
    pub(crate) fn check_fences_have_ended(&self) {
        let can_end = self.document().has_kubernetes();
        for host in self
            .hosts
            .members()
            .filter(|it| can_end && it.is_up && it.fenced_boot.is_some())
        {
            // The taints of other people have no time.
            let is_fenced = self.hosts.node(host).is_some_and(|node| {
                items(&node["spec"]["taints"]).any(|it| it["timeAdded"].is_string())
            });
            self.trace.record(
                Check::FenceEnds
                    .requires(!is_fenced, || format!("{} is still fenced", host.name())),
            );
        }
    }
}
