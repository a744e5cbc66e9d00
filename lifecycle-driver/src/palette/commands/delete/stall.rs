//! Detects a deletion that makes no progress, and says when it can be forced.

use lifecycle_core::{Code, FORCE_DELETE_AFTER_MS, Millis, moment_text};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::inventory::is_being_released;
use crate::problem::Problem;
use crate::releases::NOT_VERIFIED;
use crate::status::Status;
use crate::{EventKind, Resource, ResourceKind};

/// The time without progress after which a deletion counts as stuck.
const STUCK_AFTER_MS: Millis = 10 * 60_000;

/// The approval is left to the user, because it starts to replace nodes if the deletion then fails.
pub(super) fn pending_repave_warning(name: &str) -> Problem {
    let message = format!("cluster \"{name}\" has a pending repave, which can stall its deletion");
    Problem::warning(Code::Stuck.as_str(), message).hint(message![
        "approve the repave in the Palette UI, or with ",
        Suggestion::ClusterCall("approve_repave").for_object(name)
    ])
}

/// Detects a deletion that makes no progress and can be forced.
pub(super) struct StuckCheck {
    last: Status,
    progressed_ms: Millis,
}

impl StuckCheck {
    pub(super) fn new(status: &Status) -> Self {
        Self {
            last: status.clone(),
            progressed_ms: status.at_ms,
        }
    }

    /// Records a poll, and returns whether to suggest force delete.
    pub(super) fn is_stuck(&mut self, status: &Status) -> bool {
        // Conditions do not count, because every failed retry can change them.
        let is_progress =
            |event: &EventKind| matches!(event, EventKind::Node { .. } | EventKind::Machine { .. });
        // Erasing disks can take a day without any change of status.
        let is_releasing = status
            .unreleased_machines()
            .any(|machine| is_being_released(machine.status));
        if is_releasing || status.changes(&self.last).iter().any(is_progress) {
            self.progressed_ms = status.at_ms;
        }
        self.last.clone_from(status);
        let started_ms = status.deletion_started_ms.or(status.abort_started_ms);
        !status.is("Deleted")
            && started_ms.is_some_and(|started_ms| {
                status.at_ms.saturating_sub(started_ms) >= FORCE_DELETE_AFTER_MS
            })
            && status.at_ms.saturating_sub(self.progressed_ms) >= STUCK_AFTER_MS
    }

    pub(super) fn warning(&self, name: &str) -> Problem {
        if self.last.repave_pending {
            return pending_repave_warning(name);
        }
        let since = moment_text(self.progressed_ms);
        let message =
            format!("the deletion of cluster \"{name}\" has made no progress since {since}");
        Problem::warning(Code::Stuck.as_str(), message)
            .with_evidence("not released", describe_unreleased_machines(&self.last))
            .with_evidence("force delete", "available now to tenant and project admins")
            .hint(message![
                "if the deletion stays stuck, use ",
                Suggestion::Method("force_delete").for_object(name),
                ", then release the machines in MAAS"
            ])
    }
}

pub(super) fn can_force_delete(resource: &Resource, is_forced: bool) -> bool {
    resource.kind == ResourceKind::Cluster && !is_forced
}

pub(super) fn describe_unreleased_machines(status: &Status) -> String {
    let machines = status.unreleased_machines();
    let machines = machines.map(|machine| format!("{} ({})", machine.hostname, machine.label));
    let unknown = status.unknown_machines.iter();
    let unknown = unknown.map(|name| format!("{name} ({NOT_VERIFIED})"));
    machines.chain(unknown).collect::<Vec<_>>().join(", ")
}

/// Describes a deletion that did not finish in time and, for a cluster, when it can be force-deleted.
pub(super) fn deletion_timeout_error(resource: &Resource, last: &Status, is_forced: bool) -> Error {
    let Resource { kind, name, .. } = resource;
    let message = format!("timed out waiting for Palette to delete {kind} \"{name}\"");
    let error = Error::new(ErrorKind::Timeout, message)
        .with_evidence("state", last.describe())
        .with_evidence("not released", describe_unreleased_machines(last));

    if last.repave_pending && !is_forced {
        let cause = pending_repave_warning(name);
        return error
            .with_evidence("cause", &cause.message)
            .with_hint(cause.to_message(&cause.hint));
    }

    let keep_waiting = message!["repeat ", Suggestion::Retry, " to keep waiting"];
    if let (ResourceKind::Gateway, Some(uid)) = (kind, &resource.uid) {
        return error.with_hint(message![
            keep_waiting,
            "; to delete the gateway and leave its machines allocated, use ",
            Suggestion::delete_request("/v1/overlords", uid)
        ]);
    }
    if !can_force_delete(resource, is_forced) {
        return error.with_hint(keep_waiting);
    }
    let Some(started_ms) = last.deletion_started_ms.or(last.abort_started_ms) else {
        return error.with_hint(keep_waiting);
    };

    let force_delete = Suggestion::Method("force_delete").for_object(name);
    let available_ms = started_ms.saturating_add(FORCE_DELETE_AFTER_MS);
    let (available, hint) = if last.at_ms >= available_ms {
        (
            "now".to_owned(),
            message![
                "force-delete the cluster with ",
                force_delete,
                ", then release its machines in MAAS"
            ],
        )
    } else {
        (
            format!("from {}", moment_text(available_ms)),
            message![keep_waiting, "; if it stays stuck, use ", force_delete],
        )
    };

    error
        .with_evidence("deletion started", moment_text(started_ms))
        .with_evidence(
            "force delete",
            format!("available {available} to tenant and project admins"),
        )
        .with_hint(hint)
}

#[cfg(test)]
mod tests {
    use lifecycle_core::MachineStatus;

    use super::*;
    use crate::status::ObservedMachine;

    fn deleting_for(minutes: i64) -> Status {
        Status {
            at_ms: minutes * 60_000,
            state: Some("Deleting".to_owned()),
            deletion_started_ms: Some(0),
            ..Status::default()
        }
    }

    #[test]
    fn deletion_timeout_says_when_force_delete_is_available() {
        let cluster = Resource::cluster("edge", None);
        for (minutes, available) in [
            (14, "available from 1970-01-01 00:15:00 UTC"),
            (15, "available now"),
        ] {
            let error = deletion_timeout_error(&cluster, &deleting_for(minutes), false);
            assert!(error.to_string().contains(available), "{error}");
            assert!(error.hint().unwrap().contains("`force_delete`"), "{error}");
        }
    }

    #[test]
    fn force_delete_is_not_suggested_for_a_gateway_or_after_a_force_delete() {
        for (resource, is_forced) in [
            (Resource::gateway("edge", None), false),
            (Resource::cluster("edge", None), true),
        ] {
            let error = deletion_timeout_error(&resource, &deleting_for(20), is_forced);
            assert!(!error.to_string().contains("force"), "{error}");
        }
    }

    #[test]
    fn deletion_is_stuck_only_if_it_can_be_forced_and_no_disk_is_being_erased() {
        let first_stuck_minute = |state: &str, erases_until: i64| {
            let mut check = StuckCheck::new(&deleting_for(0));
            (0..200).find(|minute| {
                let mut status = deleting_for(*minute);
                status.state = Some(state.to_owned());
                status.machines.push(ObservedMachine {
                    status: if *minute <= erases_until {
                        MachineStatus::DiskErasing
                    } else {
                        MachineStatus::Deployed
                    },
                    ..ObservedMachine::default()
                });
                check.is_stuck(&status)
            })
        };
        assert_eq!(first_stuck_minute("Deleting", 0), Some(15));
        assert_eq!(first_stuck_minute("Deleting", 120), Some(130));
        assert_eq!(first_stuck_minute("Deleted", 0), None);
    }
}
