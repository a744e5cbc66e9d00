//! Converts a snapshot to the [`Status`] that users and hooks see.

use lifecycle_core::repair::Membership;
use lifecycle_core::{Memory, Owner};
use maas_client::NodeStatus;

use super::snapshot::Snapshot;
use crate::inventory::convert_machine_status;
use crate::pools::store::machine_queries::addresses_of;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_rejoining;
use crate::remaining::{Facts, derive_remaining_work};
use crate::status::repairs::repair_status;
use crate::{ObservedCondition, ObservedMachine, ObservedNode, Status};

pub(crate) fn to_status_with_pause(snapshot: &Snapshot) -> Status {
    let mut status = to_status(snapshot, snapshot.is_paused().then(|| "Paused".to_owned()));
    status.conditions.extend(suspended_updates(snapshot));
    status
}

/// Returns a condition for each pool whose rolling update is suspended, according to the engine's stored memory.
fn suspended_updates(snapshot: &Snapshot) -> Vec<ObservedCondition> {
    let stored = snapshot
        .member_machines()
        .filter_map(Member::stored_memory)
        .max();
    let memory: Option<Memory> = stored.and_then(|(_, text)| serde_json::from_str(text).ok());
    let resumed_ms = snapshot.stored_times(|member| member.resumed).max();

    let pools = memory.into_iter().flat_map(|memory| memory.pools);
    let conditions = pools.filter_map(|(key, pool)| {
        let rollout = pool.rollout?;
        let is_suspended = Some(rollout.frozen_ms?) >= resumed_ms;
        let (_, name) = key.rsplit_once('/')?;
        let cause = match rollout.failures {
            0 => "it made no progress".to_owned(),
            count => format!("{count} of its new machines failed"),
        };
        is_suspended.then(|| ObservedCondition {
            name: Status::UPDATE_SUSPENDED.to_owned(),
            status: "True".to_owned(),
            reason: name.to_owned(),
            message: format!("the update of pool \"{name}\" is suspended because {cause}"),
        })
    });
    conditions.collect()
}

pub(crate) fn to_status(snapshot: &Snapshot, state: Option<String>) -> Status {
    let mut status = Status {
        name: Some(snapshot.name.clone()),
        is_machine_pools: true,
        at_ms: snapshot.at_ms,
        state,
        ..Status::default()
    };

    for (machine, owner) in snapshot.members() {
        status.machines.push(ObservedMachine {
            system_id: machine.system_id.clone(),
            hostname: machine.hostname.clone(),
            status: convert_machine_status(machine.status),
            label: machine.status_name.clone(),
            pool: owner.pool.clone().unwrap_or_default(),
            since_ms: snapshot.at_ms,
            back: false,
            locked: machine.locked,
        });
        status.nodes.push(to_node_status(snapshot, machine, owner));

        let pool = owner.pool.as_deref().unwrap_or_default();
        let membership = snapshot.pool_membership_state(machine);
        let failure = snapshot.health_failure(machine);
        let repair = repair_status(
            (&machine.hostname, pool),
            machine.repair.clone(),
            membership,
            failure,
            snapshot.at_ms,
        );
        status.repairs.extend(repair);
    }

    for retiring in snapshot.retiring.values() {
        let machine = &retiring.machine;
        let pool = &retiring.pool;
        let membership = Membership::Retiring(retiring.stage);
        let reason = Some(retiring.reason.clone());
        let repair = repair_status(
            (&machine.hostname, pool),
            machine.repair.clone(),
            membership,
            reason,
            snapshot.at_ms,
        );
        status.repairs.extend(repair);
    }

    status.remaining = derive_remaining_work(&status, &list_facts(snapshot));
    status
}

/// The engine plans the replacements and releases of machine pools, so only the hooks remain outside of a plan.
fn list_facts(snapshot: &Snapshot) -> Facts {
    let awaiting = snapshot.member_machines().filter(|machine| {
        machine.status == NodeStatus::Deployed
            && snapshot.pool_membership_state(machine) == Membership::Joining
    });
    Facts {
        awaiting_hook: awaiting.map(|machine| machine.system_id.clone()).collect(),
        ..Facts::default()
    }
}

pub(crate) fn to_node_status(snapshot: &Snapshot, machine: &Member, owner: &Owner) -> ObservedNode {
    let is_ready = machine.joined.is_set()
        && !is_rejoining(machine)
        && snapshot.health_failure(machine).is_none();
    ObservedNode {
        name: machine.hostname.clone(),
        uid: machine.system_id.clone(),
        system_id: Some(machine.system_id.clone()),
        pool: owner.pool.clone().unwrap_or_default(),
        zone: machine.zone.as_ref().map(|zone| zone.name.clone()),
        // The cluster back ends use the same state for a ready node.
        state: if is_ready {
            "Running".to_owned()
        } else {
            machine.status_name.clone()
        },
        ready: is_ready,
        cordoned: machine.leaving.is_set()
            || machine.removed.is_set()
            || machine.is_out_of_service(),
        created_ms: machine.created.at_ms(),
        addresses: addresses_of(machine),
    }
}
