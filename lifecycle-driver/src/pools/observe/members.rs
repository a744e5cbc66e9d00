//! Reads the members of machine pools, or the workers of a cluster, into a snapshot.

use lifecycle_core::Owner;
use lifecycle_core::spec::PoolsDocument;
use maas_client::MachineFilter;
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};

use super::machine_lists::MachineLists;
use super::snapshot::Snapshot;
use crate::cluster_worker_access::ManagedWorkers;
use crate::pools::context::Context;
use crate::pools::store::annotations::{agent_name, pool_tag};
use crate::pools::store::member::Member;
use crate::pools::store::{list_members, parse_members};

/// Reads the members.
pub(crate) async fn read_snapshot(ctx: &Context, name: &str) -> Result<Snapshot, Error> {
    build_snapshot(ctx, name, MachineLists::read(ctx, name, None).await?).await
}

pub(crate) async fn build_snapshot(
    ctx: &Context,
    name: &str,
    lists: MachineLists,
) -> Result<Snapshot, Error> {
    let mut snapshot = Snapshot::empty(ctx, name);
    snapshot.at_ms = lists.at_ms;
    let caller = ctx.identity.resolve_caller(&lists.claimed).await?;
    let own = lists
        .claimed
        .iter()
        .filter(|machine| machine.owner.is_none() || caller.owns(machine));
    snapshot.claimed_ids = own.map(|machine| machine.system_id.clone()).collect();
    snapshot.classify_annotated_machines(lists.claimed, &caller);
    snapshot.deduplicate_node_names();
    for machine in lists.free {
        snapshot.add_machine(machine, None);
    }
    Ok(snapshot)
}

/// Reads the members for a call that has no event stream, and logs a warning about foreign machines.
pub(crate) async fn read_members_and_log_other_owners(
    ctx: &Context,
    name: &str,
) -> Result<Snapshot, Error> {
    let snapshot = read_snapshot(ctx, name).await?;
    for warning in snapshot.false_member_warnings() {
        warn(&warning.to_string());
    }
    Ok(snapshot)
}

/// Adds members of `same_machine` pools that another controller allocated between the snapshot's list requests.
/// Otherwise an unrelated free machine would take their place.
pub(crate) async fn add_just_allocated_members(
    ctx: &Context,
    document: &PoolsDocument,
    snapshot: &mut Snapshot,
) -> Result<(), Error> {
    for pool in document.pools.iter().filter(|pool| pool.same_machine) {
        let tag = pool_tag(&document.name, &pool.name);
        let machines = snapshot.machines().iter();
        if machines
            .filter(|machine| machine.has_pool_tag(&tag))
            .count()
            >= pool.size as usize
        {
            continue;
        }

        let own = MachineFilter::new()
            .agent_name([agent_name(&document.name)])
            .tags([tag]);
        match ctx.maas.machines().list(&own).await {
            // The tag does not exist yet.
            Err(error) if error.kind() == ErrorKind::BadRequest => {}
            listed => {
                let claimed = parse_members(ctx, listed?.complete()?).await?;
                let caller = ctx.identity.resolve_caller(&claimed).await?;
                snapshot.classify_annotated_machines(claimed, &caller);
            }
        }
    }

    Ok(())
}

/// Reads the workers of a Palette or Cluster API cluster as if they were members of machine pools.
pub(crate) async fn read_cluster_workers(
    ctx: &Context,
    cluster: &str,
    mut found: ManagedWorkers,
) -> Result<Snapshot, Error> {
    let mut snapshot = Snapshot::empty(ctx, cluster);

    let ids = found.workers.iter().map(|worker| worker.system_id.clone());
    let ids: Vec<String> = ids.collect();
    let mut machines = Vec::new();
    if !ids.is_empty() {
        let filter = MachineFilter::new().system_id(ids);
        machines = list_members(ctx, &filter).await?;
    }

    let is_known = |system_id: &str| {
        machines
            .iter()
            .any(|machine| machine.system_id == system_id)
    };
    let unlisted = found.workers.extract_if(.., |it| !is_known(&it.system_id));
    found.unknown_workers.extend(unlisted.map(|it| it.name));

    for worker in found.workers.iter().filter(|worker| !worker.is_stranded) {
        let is_match = |machine: &Member| machine.system_id == worker.system_id;
        let Some(index) = machines.iter().position(is_match) else {
            continue;
        };
        let machine = machines
            .swap_remove(index)
            .into_cluster_worker(snapshot.at_ms);
        let owner = Owner {
            cluster: cluster.to_owned(),
            pool: Some(worker.pool.clone()),
            node: Some(machine.hostname.clone()),
        };
        snapshot.add_machine(machine, Some(owner));
    }

    snapshot.cluster = found;
    Ok(snapshot)
}
