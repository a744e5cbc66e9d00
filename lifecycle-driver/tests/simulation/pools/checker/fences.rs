//! Promise 9: only the node of a machine that is off is fenced, and the fence ends after its reboot.

use super::run::Run;
use super::{Attempt, Checker, POLL_MS};
use crate::checks::{Check, Verdict};
use crate::differences::items;
use crate::exemptions::Exemption;
use crate::pools::host::Host;
use crate::pools::steps::Command;
use crate::requests::Kind;

/// After this time, a process takes over the repair of another.
const LEASE_MS: i64 = 5 * 60_000;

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

    /// Returns the members whose fence must end: their nodes have reported another boot.
    fn rebooted_members(&self) -> impl Iterator<Item = &Host> {
        let has_rebooted = |it: &&Host| {
            it.is_up
                && it
                    .fenced_boot
                    .is_some_and(|boot| it.registered_boot != Some(boot))
        };
        self.hosts.members().filter(has_rebooted)
    }

    fn check_is_unfenced(&self, host: &Host) -> Verdict {
        // The taints of other people have no time.
        let is_fenced = self.hosts.node(host).is_some_and(|node| {
            items(&node["spec"]["taints"]).any(|it| it["timeAdded"].is_string())
        });
        Check::FenceEnds.requires(!is_fenced, || format!("{} is still fenced", host.name()))
    }

    /// A watch that has outlasted another process's lease has seen the reboot, even if the node is not Ready.
    pub(super) fn check_fences_end_during(&self, run: &Run) -> Vec<Verdict> {
        let is_watch = matches!(run.command, Command::Watch | Command::WatchRepairs);
        let knows_kubernetes = self.documents_of(run).iter().all(|it| it.has_kubernetes())
            && run.document.has_kubernetes();
        if !is_watch || !knows_kubernetes || run.has_met_outage() {
            return Vec::new();
        }

        let had_time = |it: &&Host| {
            self.trace.now_ms() - it.registered_ms.max(run.started_ms) > LEASE_MS + POLL_MS
        };
        self.rebooted_members()
            .filter(had_time)
            .map(|it| self.check_is_unfenced(it))
            .collect()
    }

    /// Call it after a successful `apply`.
    pub(crate) fn check_fences_have_ended(&self) {
        let members = self
            .rebooted_members()
            .filter(|_| self.document().has_kubernetes());
        self.trace
            .record_all(members.map(|it| self.check_is_unfenced(it)));
    }
}
