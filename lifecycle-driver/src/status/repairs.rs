//! The repair state of machines, as the status of a cluster or machine pools shows it.

use lifecycle_core::Millis;
use lifecycle_core::repair::FenceRecord;
use lifecycle_core::repair::{self, Incident, Membership, Retirement, State};
use maas_client::{Client, Machine, MachineFilter, NodeStatus, PowerState};
use sdk_transport::Error;

use super::{ObservedNode, RepairStatus, Status};
use crate::inventory::{MachineSummary, list_machines_by_filter, list_resource_pools};

/// The machine's [`Incident`], as JSON.
pub(crate) const REPAIR: &str = "palette-maas.repair";
/// The pool that a replaced machine has left. It is written just before the release.
pub(crate) const RETIRING: &str = "palette-maas.retiring";
/// The reason why a repair replaced the machine.
pub(crate) const BROKEN: &str = "palette-maas.broken";
/// Name prefix of the resource pools that hold replaced Cluster API workers. The rest is the original name.
pub(crate) const QUARANTINE_PREFIX: &str = "palette-maas-repairs_";

/// The state of a node that has joined its cluster and is not ready.
const NOT_READY: &str = "NotReady";
/// The state of a node that its cluster reports as ready, but whose machine is powered off or has an open incident.
const UNHEALTHY: &str = "Unhealthy";

/// Returns an empty incident if the annotation is missing or unreadable.
pub(crate) fn repair_incident(machine: &Machine) -> Incident {
    parse_incident(machine.workload_annotations.get(REPAIR))
}

fn parse_incident(text: Option<&String>) -> Incident {
    text.and_then(|text| serde_json::from_str(text).ok())
        .unwrap_or_default()
}

/// Returns the state that the repair state machine gives a machine of a machine pool, unless it is healthy.
pub(crate) fn repair_status(
    (hostname, pool): (&str, &str),
    incident: Incident,
    membership: Membership,
    health_failure: Option<String>,
    now_ms: Millis,
) -> Option<RepairStatus> {
    let observed = repair::Machine {
        membership,
        health_failure,
        incident,
        ..Default::default()
    };
    decide_repair_status((hostname, pool), observed, MemberOf::MachinePool, now_ms)
}

/// Adds to a health failure whether the machine's node is fenced, or why it is not.
pub(crate) fn with_fence_state(reason: String, fence: &FenceRecord) -> String {
    match fence.blocker.as_ref().or(fence.failure.as_ref()) {
        _ if fence.is_set => format!("{reason} (fenced)"),
        Some(cause) => format!("{reason} (not fenced: {cause})"),
        None => reason,
    }
}

/// What a machine belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MemberOf {
    MachinePool,
    /// A cluster that Palette or Cluster API manages.
    ManagedCluster,
}

fn decide_repair_status(
    (hostname, pool): (&str, &str),
    machine: repair::Machine,
    member_of: MemberOf,
    now_ms: Millis,
) -> Option<RepairStatus> {
    let failure = machine.health_failure.as_ref();
    let reason = with_fence_state(
        failure.unwrap_or(&machine.incident.reason).clone(),
        &machine.incident.fence,
    );

    let mut input = repair::Pool {
        now_ms,
        observed_ms: now_ms,
        machines: vec![machine],
        ..Default::default()
    };
    input.policy.is_managed = member_of == MemberOf::ManagedCluster;
    let state = repair::decide(&input).machines.first()?.state;

    let name = hostname.to_owned();
    let pool = pool.to_owned();
    (state != State::Healthy).then_some(RepairStatus {
        name,
        pool,
        state,
        reason,
    })
}

/// Fills [`Status::repairs`] for a cluster, and corrects the state of each unhealthy node that is reported as `Running`.
///
/// [`ObservedNode::ready`] keeps the value that the cluster reports, because rollouts wait for it.
pub(crate) fn add_cluster_repairs(status: &mut Status, machines: &[MachineSummary]) {
    for machine in machines {
        let replaced = replaced_worker_status(machine, status.at_ms);
        status.repairs.extend(replaced);
    }

    for node in status.nodes.iter_mut().filter(|node| node.has_joined()) {
        let machine = machines
            .iter()
            .find(|machine| node.runs_on(&machine.system_id, &machine.hostname));
        let incident = parse_incident(machine.and_then(|machine| machine.annotation(REPAIR)));
        let is_off = |machine: &MachineSummary| {
            machine.status == NodeStatus::Deployed && machine.power_state == Some(PowerState::Off)
        };
        let health_failure = if machine.is_some_and(is_off) {
            Some("powered off".to_owned())
        } else if incident.is_open() {
            Some(incident.reason.clone())
        } else {
            (!node.ready).then(|| format!("node {} is NotReady", node.name))
        };

        if health_failure.is_some() {
            node.state = if node.ready { UNHEALTHY } else { NOT_READY }.to_owned();
        }

        if !status.repairs.iter().any(|repair| repair.name == node.name) {
            let observed = repair::Machine {
                health_failure,
                incident,
                ..Default::default()
            };
            let repair = decide_repair_status(
                (&node.name, &node.pool),
                observed,
                MemberOf::ManagedCluster,
                status.at_ms,
            );
            status.repairs.extend(repair);
        }
    }
}

/// Returns the state of a worker that a repair has asked its cluster to replace.
fn replaced_worker_status(machine: &MachineSummary, now_ms: Millis) -> Option<RepairStatus> {
    let pool = machine.annotation(RETIRING)?;
    let stage = match machine.status {
        NodeStatus::Broken => return None,
        NodeStatus::Releasing | NodeStatus::DiskErasing => Retirement::Releasing,
        _ => Retirement::NotReleased,
    };
    let observed = repair::Machine {
        membership: Membership::Retiring(stage),
        health_failure: machine.annotation(BROKEN).cloned(),
        incident: parse_incident(machine.annotation(REPAIR)),
        ..Default::default()
    };
    decide_repair_status(
        (&machine.hostname, pool),
        observed,
        MemberOf::ManagedCluster,
        now_ms,
    )
}

/// Adds the replaced workers that Cluster API no longer lists, and that MAAS has not released.
pub(crate) async fn add_quarantined_workers(
    status: &mut Status,
    maas: &Client,
) -> Result<(), Error> {
    let mut pools = list_resource_pools(maas).await?;
    pools.retain(|name| name.starts_with(QUARANTINE_PREFIX));
    let mut machines = list_machines_by_filter(MachineFilter::pool, &pools, maas).await?;
    let listed = &status.machines;
    machines.retain(|machine| {
        listed
            .iter()
            .all(|member| member.system_id != machine.system_id)
    });
    let replaced = machines
        .iter()
        .filter_map(|machine| replaced_worker_status(machine, status.at_ms));
    status.repairs.extend(replaced);
    Ok(())
}

impl ObservedNode {
    /// Whether Palette or Cluster API has started to remove the node. Neither takes that back if the pool grows again.
    pub(crate) fn is_deleting(&self) -> bool {
        self.state == "Deleting"
    }

    /// Whether the node has joined its cluster and is not being deleted.
    pub(crate) fn has_joined(&self) -> bool {
        ["Running", NOT_READY, UNHEALTHY].contains(&&*self.state)
    }

    /// Whether the node has joined its cluster, but is not ready or not healthy.
    pub(crate) fn is_sick(&self) -> bool {
        self.has_joined() && (!self.ready || self.state != "Running")
    }
}
