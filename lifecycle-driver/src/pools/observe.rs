//! Reads machines and events from MAAS. Makes no writes.

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{ClusterSpec, Decision, Owner, Verb};
use maas_client::MachineFilter;
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};

use super::context::Context;
use super::desired_state::DesiredState;
use super::machine_lists::{MachineCache, MachineLists};
use super::nodes::read_worker_nodes;
use super::pause::observe_pause_tag;
use super::snapshot::Snapshot;
use super::store::annotations::{agent_name, pool_tag};
use super::store::list_members;
use super::store::member::Member;
use crate::cluster_worker_access::ClusterManager;
use crate::reconcile::Reporter;
use crate::status::count;
use crate::{EventKind, NodeEventState, Status};

/// The number of event polls after which the machines are read anyway, because some changes produce no event.
pub(crate) const FULL_POLL_INTERVAL: u32 = 10;

#[derive(Clone, Copy)]
pub(crate) struct Tick<'a> {
    pub(crate) ctx: &'a Context,
    pub(crate) desired: &'a DesiredState,
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) report: &'a Reporter,
}

impl<'a> Tick<'a> {
    pub(crate) fn new(
        ctx: &'a Context,
        desired: &'a DesiredState,
        snapshot: &'a Snapshot,
        report: &'a Reporter,
    ) -> Self {
        Self {
            ctx,
            desired,
            snapshot,
            report,
        }
    }
}

/// Reads the members and, given a spec, the free machines.
pub(crate) async fn read_snapshot(
    ctx: &Context,
    name: &str,
    spec: Option<&ClusterSpec>,
) -> Result<Snapshot, Error> {
    build_snapshot(ctx, name, MachineLists::read(ctx, name, spec).await?).await
}

async fn build_snapshot(ctx: &Context, name: &str, lists: MachineLists) -> Result<Snapshot, Error> {
    let mut snapshot = Snapshot::empty(ctx, name);
    snapshot.at_ms = lists.at_ms;
    let caller = ctx.identity.resolve_caller(&lists.claimed).await?;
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
    let snapshot = read_snapshot(ctx, name, None).await?;
    for warning in snapshot.other_user_warnings() {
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
        if machines.filter(|it| it.has_pool_tag(&tag)).count() >= pool.size as usize {
            continue;
        }
        let own = MachineFilter::new()
            .agent_name([agent_name(&document.name)])
            .tags([tag]);
        match ctx.maas.machines().list(&own).await {
            // The tag does not exist yet.
            Err(error) if error.kind() == ErrorKind::BadRequest => {}
            listed => {
                let claimed = Vec::from_iter(listed?.complete()?.into_iter().map(Member::parse));
                let caller = ctx.identity.resolve_caller(&claimed).await?;
                snapshot.classify_annotated_machines(claimed, &caller);
            }
        }
    }
    Ok(())
}

pub(crate) async fn read_snapshot_with_nodes(
    ctx: &Context,
    desired: &DesiredState,
) -> Result<Snapshot, Error> {
    let mut snapshot = read_snapshot_without_nodes(ctx, desired).await?;
    if let Some(api) = &desired.kubernetes {
        snapshot.workers =
            Some(read_worker_nodes(api, &snapshot, desired.document.as_ref()).await?);
    }
    Ok(snapshot)
}

pub(crate) async fn read_snapshot_without_nodes(
    ctx: &Context,
    desired: &DesiredState,
) -> Result<Snapshot, Error> {
    let name = &desired.spec.id;
    let mut snapshot = match &desired.manager {
        Some(manager) => read_cluster_workers(ctx, name, &**manager).await?,
        None => read_snapshot(ctx, name, None).await?,
    };
    if desired.manager.is_none() && !desired.purpose.is_deletion() {
        observe_pause_tag(ctx, &mut snapshot).await?;
    }
    Ok(snapshot)
}

/// Reads the workers of a Palette or Cluster API cluster as if they were members of machine pools.
async fn read_cluster_workers(
    ctx: &Context,
    cluster: &str,
    manager: &dyn ClusterManager,
) -> Result<Snapshot, Error> {
    let mut snapshot = Snapshot::empty(ctx, cluster);
    let mut found = manager.workers(cluster).await?;
    let ids = found.workers.iter().map(|worker| worker.system_id.clone());
    let ids: Vec<String> = ids.collect();
    let mut machines = Vec::new();
    if !ids.is_empty() {
        let filter = MachineFilter::new().system_id(ids);
        machines = list_members(ctx, &filter).await?;
    }
    let is_known = |system_id: &str| machines.iter().any(|it| it.system_id == system_id);
    found.workers.retain(|worker| is_known(&worker.system_id));
    for worker in found.workers.iter().filter(|worker| !worker.is_stranded) {
        let is_match = |it: &Member| it.system_id == worker.system_id;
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

/// Pairs of system ID and hostname.
pub(crate) type Hosts = Vec<(String, String)>;

pub(crate) fn to_progress(done: u32, total: u32) -> (u8, u32, u32) {
    let percent = done.saturating_mul(100) / total.max(1);
    (u8::try_from(percent).unwrap_or(100), done, total)
}

/// The results of earlier ticks, used to detect changes and to decide when to poll again.
#[derive(Default)]
pub(crate) struct Observer {
    pub(crate) cache: MachineCache,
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
}

impl Observer {
    pub(crate) fn set_initial_machines(&mut self, snapshot: &Snapshot) {
        let machines = snapshot.member_machines();
        let machines = machines.map(|it| (it.system_id.clone(), it.hostname.clone()));
        self.initial_machines = machines.collect();
    }

    /// Reads the members and the free machines that the pools could allocate.
    pub(crate) async fn read_snapshot(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
    ) -> Result<Snapshot, Error> {
        let lists = self.cache.read(ctx, &desired.spec).await?;
        let mut snapshot = build_snapshot(ctx, &desired.spec.id, lists).await?;
        if let Some(document) = &desired.document {
            add_just_allocated_members(ctx, document, &mut snapshot).await?;
        }
        Ok(snapshot)
    }

    pub(crate) fn take_machines_that_left_pools(&mut self, snapshot: &Snapshot) -> Hosts {
        let previous = self.last_status.machines.iter();
        let mut departed = std::mem::take(&mut self.initial_machines);
        departed.extend(previous.map(|it| (it.system_id.clone(), it.hostname.clone())));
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
        (self.up_to_date, self.awaits_redeploy) = (up_to_date, awaits_redeploy);
    }

    pub(crate) const fn awaits_redeploy(&self) -> bool {
        self.awaits_redeploy
    }

    pub(crate) const fn last_status(&self) -> &Status {
        &self.last_status
    }

    pub(crate) fn report_changes(
        &mut self,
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
        let changes = status.changes(&self.last_status).into_iter();
        // A machine that is redeployed leaves its pool only until it is allocated again.
        let is_redeployed = |hostname: &str| {
            let machines = self.last_status.machines.iter();
            let mut machines = machines.filter(|it| it.hostname == hostname);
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
        let (spec, mut observer) = (ClusterSpec::new("lab"), Observer::default());
        assert_eq!(observer.progress(&spec), None);
        observer.peak_members = 5;
        assert_eq!(observer.progress(&spec), Some((100, 5, 5)));
    }
}
