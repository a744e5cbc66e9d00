//! Tracks the machines of a cluster during an operation: why they failed, and which ones were allocated.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::MachineStatus;
use maas_client::{Client, Diagnosis, Event};
use sdk_transport::Error;
use sdk_transport::text::one_line;

use super::{ObservedMachine, Status};
use crate::inventory::events::{by_allocation, list_machine_events};
use crate::inventory::is_in_use;
use crate::reconcile::Reporter;
use crate::reconcile::event::SCRIPT_OUTPUT_LINE;
use crate::{EventKind, Resource};

/// The MAAS status label.
const FAILED_DEPLOYMENT: &str = "Failed deployment";

const SCRIPT_TAIL_LINES: usize = 5;

pub(crate) struct MachineFailures {
    maas: Option<Client>,
    /// Appended to the reason of a failed deployment, to say what the back end does next.
    retry_note: &'static str,
    /// The number of failures and the latest reason, by hostname.
    failures: BTreeMap<String, (u32, String)>,
}

impl MachineFailures {
    pub(crate) fn new(maas: Option<&Client>, retry_note: &'static str) -> Self {
        Self {
            maas: maas.cloned(),
            retry_note,
            failures: BTreeMap::new(),
        }
    }

    /// Returns the changes since the previous poll. Events of failed machines include the reason, even if the machine
    /// was released between the polls.
    pub(crate) async fn explain_failures(
        &mut self,
        before: &Status,
        now: &Status,
    ) -> Vec<EventKind> {
        let mut events = Vec::new();
        for (earlier, machine) in machines_released_while_deploying(before, now) {
            let is_reallocated = is_in_use(machine.status);
            if let Some(reason) = self
                .find_error_event(&machine.system_id, is_reallocated)
                .await
            {
                self.record_failure(machine, &reason);
                events.push(EventKind::Machine {
                    system_id: machine.system_id.clone(),
                    hostname: machine.hostname.clone(),
                    from: Some(earlier.label.clone()),
                    to: FAILED_DEPLOYMENT.to_owned(),
                    reason: Some(reason + self.retry_note),
                });
            }
        }

        let mut reasons = BTreeMap::new();
        for machine in newly_failed_machines(before, now) {
            let reason = self.find_failure_reason(machine).await;
            // A machine that is marked Broken after its release has failed no deployment.
            let mut earlier = before.machines.iter();
            let was_released = earlier.any(|it| it.system_id == machine.system_id && it.back);
            if was_released && machine.status == MachineStatus::Broken {
                self.failures.remove(&machine.hostname);
            }
            reasons.insert(machine.system_id.clone(), reason);
        }

        events.extend(now.changes(before).into_iter().map(|mut change| {
            if let EventKind::Machine {
                system_id, reason, ..
            } = &mut change
            {
                *reason = reasons.remove(system_id);
            }
            change
        }));
        events
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.failures.is_empty()
    }

    /// Adds one evidence line for each machine that has failed.
    pub(crate) fn add_evidence(&self, mut error: Error) -> Error {
        for (machine, (times, reason)) in &self.failures {
            error = match times {
                1 => error.with_evidence(format!("{machine} failed"), reason),
                _ => error.with_evidence(format!("{machine} failed {times} times"), reason),
            };
        }
        error
    }

    fn record_failure(&mut self, machine: &ObservedMachine, reason: &str) {
        let previous = self.failures.entry(machine.hostname.clone()).or_default();
        *previous = (previous.0 + 1, reason.to_owned());
    }

    async fn find_failure_reason(&mut self, machine: &ObservedMachine) -> String {
        let Some(maas) = &self.maas else {
            return String::new();
        };
        let handle = maas.machine(&machine.system_id);
        let (reason, output) = match handle.diagnose().await {
            // The machine was released and allocated again in the meantime.
            Ok(diagnosis) if diagnosis.status_name != machine.label => {
                let mut error = self.find_error_event(&machine.system_id, false).await;
                if error.is_none() {
                    error = self.find_error_event(&machine.system_id, true).await;
                }
                let reason = error.unwrap_or_else(|| "MAAS no longer reports the cause".to_owned());
                (reason, String::new())
            }
            Ok(diagnosis) => (diagnosis.to_string(), script_output_tail(&diagnosis)),
            Err(error) => (
                format!("cannot read the cause from MAAS: {error}"),
                String::new(),
            ),
        };
        let reason = one_line(&reason).into_owned();
        self.record_failure(machine, &reason);
        match machine.status {
            MachineStatus::FailedDeployment => reason + self.retry_note + &output,
            _ => reason + &output,
        }
    }

    /// Returns the last error of the machine's latest allocation, or of the one before it if `is_reallocated`. Also returns
    /// `None` if the query fails.
    async fn find_error_event(&self, system_id: &str, is_reallocated: bool) -> Option<String> {
        let maas = self.maas.as_ref()?;
        let events = list_machine_events(maas, system_id).await.ok()?;
        let period = by_allocation(&events).nth(usize::from(is_reallocated))?;
        let is_error = |event: &&Event| matches!(&*event.level, "ERROR" | "CRITICAL");
        Some(maas.redact(&period.iter().find(is_error)?.to_string()))
    }
}

pub(super) fn is_failed_status(status: MachineStatus) -> bool {
    matches!(
        status,
        MachineStatus::FailedDeployment
            | MachineStatus::FailedReleasing
            | MachineStatus::FailedDiskErasing
            | MachineStatus::FailedCommissioning
            | MachineStatus::FailedTesting
            | MachineStatus::Broken
    )
}

fn is_being_deployed(status: MachineStatus) -> bool {
    matches!(status, MachineStatus::Allocated | MachineStatus::Deploying)
}

fn newly_failed_machines<'l>(before: &Status, now: &'l Status) -> Vec<&'l ObservedMachine> {
    let failed = now
        .machines
        .iter()
        .filter(|machine| is_failed_status(machine.status));
    let is_new = |machine: &&ObservedMachine| {
        let mut previous = before.machines.iter();
        let previous = previous.find(|earlier| earlier.system_id == machine.system_id);
        previous.is_none_or(|earlier| earlier.status != machine.status)
    };
    failed.filter(is_new).collect()
}

/// Returns machines that were being deployed, have since left their node, and no longer show a failure. Each entry has
/// the previous status and the current status.
fn machines_released_while_deploying<'l>(
    before: &'l Status,
    now: &'l Status,
) -> Vec<(&'l ObservedMachine, &'l ObservedMachine)> {
    let removed = before.nodes.iter().filter(|node| {
        let mut nodes = now.nodes.iter();
        !nodes.any(|current| (&current.uid, &current.name) == (&node.uid, &node.name))
    });
    let machines = removed.filter_map(|node| {
        let is_node_machine =
            |machine: &&ObservedMachine| node.runs_on(&machine.system_id, &machine.hostname);
        let earlier = before.machines.iter().find(is_node_machine)?;
        let machine = now.machines.iter().find(is_node_machine)?;
        let is_hidden = is_being_deployed(earlier.status) && !is_failed_status(machine.status);
        is_hidden.then_some((earlier, machine))
    });
    machines.collect()
}

/// Returns the last lines of each failed script whose output is longer than the one line in the diagnosis.
fn script_output_tail(diagnosis: &Diagnosis) -> String {
    let mut text = String::new();
    for script in &diagnosis.failed_scripts {
        let lines: Vec<&str> = script.output.trim_end().lines().collect();
        if lines.len() > 1 {
            for line in &lines[lines.len().saturating_sub(SCRIPT_TAIL_LINES)..] {
                text.push_str(SCRIPT_OUTPUT_LINE);
                text.push_str(&one_line(&format!("{}: {line}", script.name)));
            }
        }
    }
    text
}

#[derive(Default)]
pub(crate) struct AllocationTracker {
    /// The system IDs of the machines that the cluster already had. They count only if the operation recorded them
    /// itself.
    initial_machines: BTreeSet<String>,
}

impl AllocationTracker {
    /// `before` is the status before the first change.
    pub(crate) fn new(before: &Status) -> Self {
        let machines = before.machines.iter();
        Self {
            initial_machines: machines.map(|machine| machine.system_id.clone()).collect(),
        }
    }

    pub(crate) fn track_allocations(
        &self,
        status: &Status,
        resource_of: impl Fn(&ObservedMachine) -> Resource,
        report: &Reporter,
    ) {
        for machine in &status.machines {
            let resource = resource_of(machine);
            report.update_created_resources(|created| {
                if machine.back {
                    created.remove(&resource);
                } else if !self.initial_machines.contains(&machine.system_id)
                    || created.contains(&resource)
                {
                    created.put(resource);
                }
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::status::ObservedNode;

    use super::*;

    fn cluster_status_for_test(status: MachineStatus, nodes: Vec<ObservedNode>) -> Status {
        let machine = ObservedMachine {
            system_id: "qqtgah".to_owned(),
            hostname: "node22".to_owned(),
            status,
            ..ObservedMachine::default()
        };
        Status {
            machines: vec![machine],
            nodes,
            ..Status::default()
        }
    }

    #[test]
    fn failed_deployment_is_reported_once() {
        let deploying = cluster_status_for_test(MachineStatus::Deploying, Vec::new());
        let failed = cluster_status_for_test(MachineStatus::FailedDeployment, Vec::new());
        assert_eq!(newly_failed_machines(&deploying, &failed).len(), 1);
        assert_eq!(newly_failed_machines(&failed, &failed).len(), 0);
        assert_eq!(newly_failed_machines(&failed, &deploying).len(), 0);
    }

    #[test]
    fn machine_released_during_deployment_is_detected() {
        let node = |name: &str| ObservedNode {
            uid: "bee058fa".to_owned(),
            name: name.to_owned(),
            ..ObservedNode::default()
        };
        let before = cluster_status_for_test(MachineStatus::Deploying, vec![node("node22")]);
        let found = |status, nodes| {
            let now = cluster_status_for_test(status, nodes);
            let machines = machines_released_while_deploying(&before, &now).into_iter();
            machines.count()
        };
        assert_eq!(found(MachineStatus::Ready, vec![node("node13")]), 1);
        assert_eq!(found(MachineStatus::Ready, Vec::new()), 1);
        assert_eq!(found(MachineStatus::Deployed, vec![node("node22")]), 0);
        assert_eq!(found(MachineStatus::FailedDeployment, Vec::new()), 0);
    }
}
