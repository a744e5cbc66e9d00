//! What earlier ticks have shown, used to report changes and to decide when to poll again.

use lifecycle_core::{ClusterSpec, Decision, Verb};
use maas_client::Client;
use sdk_transport::Error;

use crate::pools::observe::snapshot::Snapshot;
use crate::reconcile::Reporter;
use crate::status::count;
use crate::status::machine_tracking::MachineFailures;
use crate::{EventKind, NodeEventState, Status};

/// The number of event polls after which the machines are read anyway, because some changes produce no event.
pub(crate) const FULL_POLL_INTERVAL: u32 = 10;

/// Pairs of system ID and hostname.
pub(crate) type Hosts = Vec<(String, String)>;

pub(crate) fn to_progress(done: u32, total: u32) -> (u8, u32, u32) {
    let percent = done.saturating_mul(100) / total.max(1);
    (u8::try_from(percent).unwrap_or(100), done, total)
}

#[derive(Default)]
pub(crate) struct RolloutProgress {
    initial_machines: Hosts,
    last_status: Status,
    /// The largest number of members at any tick.
    peak_members: u32,
    /// The number of machines that are ready and up to date.
    up_to_date: u32,
    /// Whether a machine of a `same_machine` pool is about to become Ready.
    awaits_redeploy: bool,
    /// Whether the caller has owned a member at any tick. Other users' machines cannot block the operation after that.
    has_had_members: bool,
    failures: Option<MachineFailures>,
}

impl RolloutProgress {
    pub(crate) fn set_initial_machines(&mut self, snapshot: &Snapshot) {
        let machines = snapshot.member_machines();
        let machines =
            machines.map(|machine| (machine.system_id.clone(), machine.hostname.clone()));
        self.initial_machines = machines.collect();
    }

    pub(crate) fn take_machines_that_left_pools(&mut self, snapshot: &Snapshot) -> Hosts {
        let previous = self.last_status.machines.iter();
        let mut departed = std::mem::take(&mut self.initial_machines);
        departed
            .extend(previous.map(|machine| (machine.system_id.clone(), machine.hostname.clone())));
        departed.retain(|(id, _)| !snapshot.owners.contains_key(id));
        departed
    }

    pub(crate) fn update_has_had_members(&mut self, snapshot: &Snapshot) {
        self.has_had_members |= !snapshot.owners.is_empty();
    }

    pub(crate) const fn has_had_members(&self) -> bool {
        self.has_had_members
    }

    pub(crate) fn set_plan_summary(&mut self, up_to_date: u32, awaits_redeploy: bool) {
        self.up_to_date = up_to_date;
        self.awaits_redeploy = awaits_redeploy;
    }

    pub(crate) const fn awaits_redeploy(&self) -> bool {
        self.awaits_redeploy
    }

    pub(crate) const fn last_status(&self) -> &Status {
        &self.last_status
    }

    /// Adds the machines that have failed during the operation, with their causes.
    pub(crate) fn add_failures(&self, error: Error) -> Error {
        match &self.failures {
            Some(failures) => failures.add_evidence(error),
            None => error,
        }
    }

    /// Reads the causes of new failures too, so it must precede the release of a failed machine.
    pub(crate) async fn report_changes(
        &mut self,
        maas: &Client,
        status: &Status,
        decision: &Decision,
        report: &Reporter,
    ) {
        // Other changes of a node repeat the MAAS status, which the machine's own event has.
        let is_reported = |change: &EventKind| match change {
            EventKind::Node { state, ready, .. } => {
                *ready || NodeEventState::from_name(state) == NodeEventState::Gone
            }
            _ => true,
        };
        let failures = self
            .failures
            .get_or_insert_with(|| MachineFailures::new(Some(maas), ""));
        let changes = failures
            .explain_failures(&self.last_status, status)
            .await
            .into_iter();

        // A machine that is redeployed leaves its pool only until it is allocated again.
        let is_redeployed = |hostname: &str| {
            let machines = self.last_status.machines.iter();
            let mut machines = machines.filter(|machine| machine.hostname == hostname);
            machines.any(|machine| {
                decision.actions.iter().any(|action| {
                    matches!(&action.verb, Verb::Allocate { system_id, .. } if *system_id == machine.system_id)
                })
            })
        };

        for change in changes.filter(is_reported) {
            match &change {
                EventKind::Node {
                    node, ready: false, ..
                } if is_redeployed(node) => report.emit_detail(change),
                _ => report.emit(change),
            }
        }

        self.last_status = status.clone();
        self.peak_members = self.peak_members.max(count(status.machines.iter()));
    }

    /// Returns the progress in up-to-date machines or, if no machine is to remain, in released machines.
    pub(crate) fn progress(&self, spec: &ClusterSpec) -> Option<(u8, u32, u32)> {
        let size: u32 = spec.pools().map(|pool| pool.size).sum();
        let remaining = count(self.last_status.machines.iter());
        let (done, total) = match size {
            0 => (self.peak_members - remaining, self.peak_members),
            _ => (self.up_to_date.min(size), size),
        };
        (total > 0).then(|| to_progress(done, total))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn deletion_progress_counts_machines_that_have_left() {
        let (spec, mut progress) = (ClusterSpec::new("lab"), RolloutProgress::default());
        assert_eq!(progress.progress(&spec), None);
        progress.peak_members = 5;
        assert_eq!(progress.progress(&spec), Some((100, 5, 5)));
    }
}
