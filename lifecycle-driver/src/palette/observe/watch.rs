//! Read-only status polling for a cluster, its nodes and their machines.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{MachineStatus, Millis};
use palette_client::rollout::Timeline;
use palette_client::{Cluster, ClusterHandle, ClusterOverview, RepaveState};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::account_key::check_account_key;
use super::cluster::{fetch_cluster, fetch_repave_time};
use super::event_feed::EventFeed;
use super::node_machines::NodeMachines;
use super::nodes::{ListedNodes, list_nodes};
use super::readiness::{Omission, ReadinessEvidence};
use super::region::check_region;
use super::rollout::RolloutTracker;
use crate::deletion::{Leftover, find_unreleased_machines};
use crate::inventory::{convert_machine_status, is_being_released, is_free, is_in_use};
use crate::palette::context::Context;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::store::cluster::{
    ClusterState, StoredCluster, cluster_to_status, describe_reported_faults,
    describe_unmet_conditions, is_palette_not_found_error,
};
use crate::palette::store::release_record::{RELEASING_LABEL, read_cluster_record};
use crate::reconcile::stall::STALL_AFTER_MS;
use crate::reconcile::{Awaited, Reporter};
use crate::releases::ReleaseTracker;
use crate::status::bmc::find_unreachable_bmc;
use crate::status::hidden_machines::find_hidden_machines;
use crate::status::machine_tracking::{AllocationTracker, MachineFailures};
use crate::status::repairs::add_cluster_repairs;
use crate::status::{ObservedMachine, Status, cluster_timeout_error};
use crate::{Holder, Problem, Resource};

/// While an operation makes no progress, the settings and the cloud account's key are checked at this interval.
const STALL_CHECK_INTERVAL_MS: Millis = 5 * 60_000;

/// Polls a cluster and remembers the last status, so that each poll reports only changes.
pub(crate) struct ClusterWatch<'a> {
    pub(crate) context: &'a Context,
    pub(crate) uid: String,
    name: String,
    config_uid: Option<String>,
    pools: Vec<String>,
    node_machines: NodeMachines,
    pub(crate) releases: ReleaseTracker,
    pub(crate) has_releasing_label: bool,
    /// Keyed by system ID.
    ownership: BTreeMap<String, MachineOwnership>,
    /// The workload annotation keys that have been observed to name this cluster.
    cluster_annotations: BTreeSet<String>,
    /// The system IDs of machines whose annotations name another cluster.
    foreign: BTreeSet<String>,
    events: EventFeed,
    pub(crate) rollout: RolloutTracker,
    /// When the current repave was approved, once that has been read.
    approved_ms: Option<Option<Millis>>,
    /// The optional field that Palette omits, and since when.
    omission: Option<(Omission, Millis)>,
    has_reported_omission: bool,
    /// What the last test has found: that MAAS rejects the cloud account's key, or cannot reach a leaving node's BMC.
    pub(crate) stall_cause: Option<Problem>,
    rechecked_ms: Millis,
    /// False for a watch without a goal, whose cluster may be idle.
    pub(crate) explains_stalls: bool,
    pub(crate) last: Status,
    allocations: AllocationTracker,
    started_ms: Millis,
    failures: MachineFailures,
}

impl<'a> ClusterWatch<'a> {
    pub(crate) fn new(context: &'a Context, name: &str, uid: &str, pools: Vec<String>) -> Self {
        Self {
            context,
            uid: uid.to_owned(),
            name: name.to_owned(),
            config_uid: None,
            pools,
            node_machines: NodeMachines::default(),
            releases: ReleaseTracker::default(),
            has_releasing_label: false,
            ownership: BTreeMap::new(),
            cluster_annotations: BTreeSet::new(),
            foreign: BTreeSet::new(),
            events: EventFeed::default(),
            rollout: RolloutTracker::default(),
            approved_ms: None,
            omission: None,
            has_reported_omission: false,
            stall_cause: None,
            rechecked_ms: context.now_ms(),
            explains_stalls: true,
            last: Status::default(),
            allocations: AllocationTracker::default(),
            started_ms: context.now_ms(),
            failures: MachineFailures::new(context.maas.client(), ""),
        }
    }

    pub(crate) fn for_cluster(context: &'a Context, name: &str, stored: &StoredCluster) -> Self {
        Self {
            rollout: RolloutTracker::for_cluster(stored),
            ..Self::new(context, name, &stored.uid, stored.pool_names())
        }
    }

    pub(crate) fn cluster_handle(&self) -> ClusterHandle {
        self.context.palette.cluster(&self.uid)
    }

    pub(crate) fn add_watched_pools(&mut self, pools: impl Iterator<Item = String>) {
        for pool in pools {
            if !self.pools.contains(&pool) {
                self.pools.push(pool);
            }
        }
    }

    pub(crate) async fn poll(&mut self, report: Option<&Reporter>) -> Result<Status, Error> {
        let at_ms = self.context.now_ms();
        let cluster = match self.cluster_handle().get().await {
            Err(error) if is_palette_not_found_error(&error) => None,
            cluster => Some(Box::new(cluster?)),
        };
        let mut status = match &cluster {
            Some(cluster) => {
                if let Some(uid) = cluster.cloud_config_uid().filter(|uid| !uid.is_empty()) {
                    self.config_uid = Some(uid.to_owned());
                }
                let (annotations, labels) =
                    (&cluster.metadata.annotations, &cluster.metadata.labels);
                self.releases
                    .adopt(read_cluster_record(annotations, labels));
                self.has_releasing_label = labels.contains_key(RELEASING_LABEL);
                cluster_to_status(cluster, at_ms)
            }
            None => Status {
                at_ms,
                state: Some(palette_client::ClusterState::Deleted.as_str().to_owned()),
                ..Status::default()
            },
        };

        let state = ClusterState::from_status(&status);
        let deleted = state == ClusterState::Deleted;
        let handle = self.cluster_handle();
        let event_limit = if deleted || report.is_none() {
            0
        } else {
            usize::MAX
        };
        let (overview, nodes, events) = tokio::join!(
            self.fetch_overview(state == ClusterState::Running),
            self.fetch_nodes(deleted),
            self.events.fetch_new(&handle, event_limit),
        );
        let overview = overview?;
        let ListedNodes {
            nodes,
            unreported,
            state_changes,
        } = nodes?;
        status.nodes = nodes;

        let conditions = cluster.iter().flat_map(|cluster| cluster.conditions());
        let changes = conditions.filter_map(|condition| condition.last_transition_time);
        let evidence = ReadinessEvidence {
            overview: overview.as_deref(),
            unreported: &unreported,
            changed_ms: changes.max().map(jiff::Timestamp::as_millisecond),
            previous: &self.last,
        };
        let omission = (state == ClusterState::Running).then(|| evidence.complete(&mut status));
        self.track_omission(omission.flatten(), at_ms, report);

        // Every operation learns of the cluster's machines here.
        if let Some(cluster) = &cluster {
            Box::pin(check_region(
                self.context,
                &self.context.palette,
                cluster,
                &status.nodes,
            ))
            .await?;
        }
        self.add_machines(&mut status).await?;
        let maas = &self.context.maas;
        maas.read(|maas| self.releases.judge(maas, &mut status))
            .await?;

        let is_deleting = deleted || state == ClusterState::Deleting;
        if !is_deleting {
            self.track_reallocated_machines(&mut status);
        }
        if let Some(cluster) = &cluster {
            let mut timeline = Box::pin(self.read_timeline(cluster)).await?;
            timeline.state_changes = state_changes;
            let heartbeat = overview.and_then(|it| it.status.health?.last_heart_beat_timestamp);
            let heartbeat_ms = heartbeat.map(jiff::Timestamp::as_millisecond);
            self.rollout
                .observe(cluster, timeline, heartbeat_ms, &status);
        }
        status.remaining = self.rollout.derive(&status);

        if let Some(report) = report {
            self.events.emit(events, &status, report);
            let changes = self.failures.explain_failures(&self.last, &status).await;
            changes.into_iter().for_each(|change| report.emit(change));
            let resource_of = |machine: &ObservedMachine| self.machine_as_created_resource(machine);
            self.allocations
                .track_allocations(&status, resource_of, report);
            if !deleted {
                self.recheck_if_stalled(report).await;
            }
        }
        self.last = status.clone();
        Ok(status)
    }

    /// If Palette lists no upgrades, the approval of a repave dates the last one.
    async fn read_timeline(&mut self, cluster: &Cluster) -> Result<Timeline, Error> {
        let mut timeline = Timeline::new(cluster);
        let status = cluster.status.as_ref();
        let repave = status.and_then(|status| status.repave.as_ref()?.state.as_ref());
        if repave != Some(&RepaveState::Approved) || !timeline.upgrades.is_empty() {
            self.approved_ms = None;
        } else if self.approved_ms.is_none() {
            self.approved_ms = Some(fetch_repave_time(self.context, &self.uid).await?);
        }
        timeline.upgrades.extend(self.approved_ms.flatten());
        Ok(timeline)
    }

    /// Derives the remaining work of the last poll again, with settings that were read after it.
    pub(crate) fn update_settings(&mut self, stored: &StoredCluster) {
        self.rollout.update_settings(stored);
        self.last.remaining = self.rollout.derive(&self.last);
    }

    fn track_omission(
        &mut self,
        omission: Option<Omission>,
        at_ms: Millis,
        report: Option<&Reporter>,
    ) {
        if self.omission.map(|(known, _)| known) != omission {
            self.omission = omission.map(|omission| (omission, at_ms));
        }
        if !self.has_reported_omission
            && let Some((report, warning)) = report.zip(omission.and_then(Omission::warning))
        {
            self.has_reported_omission = true;
            report.warn(warning);
        }
    }

    /// Whether the last poll has lacked the readiness of a node.
    pub(crate) fn omits_node_readiness(&self) -> bool {
        matches!(
            self.omission,
            Some((Omission::NodeReadiness | Omission::Both, _))
        )
    }

    /// Fails if the cluster is in a state from which no change can finish.
    pub(crate) fn fail_if_ended(&self, status: &Status) -> Result<(), Error> {
        match ClusterState::from_status(status) {
            ClusterState::Deleting | ClusterState::Deleted => {
                Err(self.failure_error("another user or process deleted the cluster"))
            }
            // Palette retries failed conditions indefinitely, but never leaves this state.
            ClusterState::Error => Err(self.failure_error(&describe_unmet_conditions(status))),
            ClusterState::Creating | ClusterState::Running | ClusterState::Other => Ok(()),
        }
    }

    /// Ends a wait for ready nodes that Palette will never report as ready.
    pub(crate) fn fail_if_readiness_is_unknown(&self) -> Result<(), Error> {
        match self.omission {
            Some((Omission::Both, since_ms)) if self.last.at_ms - since_ms >= STALL_AFTER_MS => {
                let reason = "Palette omits `status.ready` and `status.health` of its nodes, and `status.health` of the cluster";
                Err(self.failure_error(reason).with_hint(
                    "Palette has the change and continues; check the nodes with `kubectl get nodes`",
                ))
            }
            _ => Ok(()),
        }
    }

    /// Reads the settings again, because an outdated pool size would make a quiet pool look busy, and tests the key.
    ///
    /// With a revoked key, Palette can neither allocate nor release machines, but reports the cluster as healthy.
    async fn recheck_if_stalled(&mut self, report: &Reporter) {
        let now_ms = report.now_ms();
        let is_due = report.quiet_ms() >= STALL_CHECK_INTERVAL_MS
            && now_ms - self.rechecked_ms >= STALL_CHECK_INTERVAL_MS;
        if !is_due || !self.explains_stalls {
            return;
        }

        self.rechecked_ms = now_ms;
        if let Ok(stored) = Box::pin(fetch_cluster(self.context, &self.uid)).await {
            let problem = Box::pin(check_account_key(self.context, &stored.account)).await;
            self.stall_cause = problem.filter(Problem::is_error);
            self.rollout.update_settings(&stored);
        }
        if let (None, Some(maas)) = (&self.stall_cause, self.context.maas.client()) {
            self.stall_cause = Box::pin(find_unreachable_bmc(maas, &self.last)).await;
        }
    }

    pub(crate) fn machine_as_created_resource(&self, machine: &ObservedMachine) -> Resource {
        let ownership = self.ownership.get(&machine.system_id);
        let holder = ownership
            .map(|ownership| ownership.holder.clone())
            .unwrap_or_default();
        Resource::machine(&machine.hostname, Some(machine.system_id.clone())).with_owner(holder)
    }

    /// Records the machines that the cluster holds as resources of the operation.
    pub(crate) fn record_held_machines(&self, report: &Reporter) {
        let resource_of = |machine: &ObservedMachine| self.machine_as_created_resource(machine);
        AllocationTracker::default().track_allocations(&self.last, resource_of, report);
    }

    /// Returns the machines that the last poll shows as unreleased.
    pub(crate) fn unreleased_machines(&self) -> Vec<Leftover> {
        find_unreleased_machines(&self.last, |machine| {
            self.machine_as_created_resource(machine)
        })
    }

    /// Only the overview has the health, and only after provisioning.
    async fn fetch_overview(&self, running: bool) -> Result<Option<Box<ClusterOverview>>, Error> {
        if !running {
            return Ok(None);
        }
        match self.cluster_handle().overview().await {
            Err(error) if error.is_retryable() => Err(error),
            overview => none_if_unavailable(overview.map(Box::new)),
        }
    }

    async fn fetch_nodes(&self, deleted: bool) -> Result<ListedNodes, Error> {
        let Some(config_uid) = self.config_uid.as_deref().filter(|_| !deleted) else {
            return Ok(ListedNodes::default());
        };
        list_nodes(&self.context.palette.cloud_config(config_uid), &self.pools).await
    }

    /// Counts a released machine as in use if the cluster has allocated the machine again.
    fn track_reallocated_machines(&mut self, status: &mut Status) {
        for machine in status.machines.iter_mut().filter(|machine| machine.back) {
            let has_node = status
                .nodes
                .iter()
                .any(|node| node.runs_on(&machine.system_id, &machine.hostname));
            let is_own = !is_free(machine.status) && !self.foreign.contains(&machine.system_id);
            if has_node && is_own {
                machine.back = false;
                if let Some(ownership) = self.ownership.get_mut(&machine.system_id) {
                    ownership.is_releasing = false;
                    ownership.holder.owner = None;
                }
            }
        }
    }

    /// Adds the MAAS machines and their repair states to a status that has its nodes.
    async fn add_machines(&mut self, status: &mut Status) -> Result<(), Error> {
        self.node_machines.add_recorded(self.releases.record());
        let read = self
            .context
            .maas
            .read(|maas| self.node_machines.fetch(maas, &mut status.nodes));
        let Some(found) = read.await? else {
            let allocated = status.nodes.iter().filter(|node| !node.name.is_empty());
            status.unknown_machines = status.nodes_without_listed_machine(allocated);
            return Ok(());
        };
        add_cluster_repairs(status, &found);

        let ids = [self.uid.as_str(), self.name.as_str()];
        self.releases.observe_holders(&found, &ids);
        let annotations = found
            .iter()
            .flat_map(|machine| machine.workload_annotations.iter().flatten());
        for (key, _) in annotations.filter(|(_, value)| ids.contains(&value.as_str())) {
            self.cluster_annotations.insert(key.clone());
        }

        self.foreign.clear();
        for mut machine in found {
            let machine_status = convert_machine_status(machine.status);
            let annotations = machine.workload_annotations.take().unwrap_or_default();
            let owner = machine.owner.as_deref();
            let keys = self.cluster_annotations.iter();
            let mut named_clusters = keys.filter_map(|key| annotations.get(key));
            let foreign = named_clusters.any(|value| !ids.contains(&value.as_str()));
            if foreign {
                self.foreign.insert(machine.system_id.clone());
            }

            let ownership = self.ownership.entry(machine.system_id.clone()).or_default();
            let has_new_owner = foreign || ownership.holder.has_owner_changed(owner, &annotations);
            if !has_new_owner {
                let holder = Holder::from_machine(owner, &annotations, &ids);
                ownership.holder.merge(holder);
            }
            let back = ownership.update_and_check_released(has_new_owner, machine_status);

            let pool = self.node_machines.pools.get(&machine.system_id).cloned();
            let pool = pool.unwrap_or_default();
            let previous = (&self.last, status.at_ms);
            status
                .machines
                .push(ObservedMachine::from_summary(machine, pool, back, previous));
        }

        let allocated = status.nodes.iter().filter(|node| !node.name.is_empty());
        let maas = &self.context.maas;
        let hidden = maas.read(|maas| find_hidden_machines(maas, allocated, status, &self.last));
        status.unknown_machines = hidden.await?.unwrap_or_default();
        Ok(())
    }

    pub(crate) fn timeout_error(&self, awaited: &Awaited) -> Error {
        let hint = if self.last.repave_pending {
            let option = Suggestion::Option("approve_repave");
            message![
                "approve the repave in Palette, or apply again with ",
                option
            ]
        } else if !self.failures.is_empty() {
            "repair the failed machine or move it to another resource pool; Palette may allocate it again".into()
        } else {
            message![
                "repeat ",
                Suggestion::Retry,
                " to keep waiting; Palette continues in the background"
            ]
        };
        let elapsed_ms = self.context.now_ms().saturating_sub(self.started_ms);
        let error = cluster_timeout_error(&self.name, elapsed_ms, &self.last)
            .with_evidence("Palette reports", describe_reported_faults(&self.last));
        awaited.add_to_error(self.failures.add_evidence(error).with_hint(hint))
    }

    pub(crate) fn failure_error(&self, reason: &str) -> Error {
        let message = format!("cannot finish applying cluster \"{}\": {reason}", self.name);
        let error = Error::new(ErrorKind::FailedState, message);
        let error = error.with_evidence("status", self.last.describe());
        self.failures.add_evidence(error)
    }

    pub(crate) fn fail_if_packs_failed(&self) -> Result<(), Error> {
        failed_packs_error(&self.name, &self.last).map_or(Ok(()), Err)
    }

    /// Takes the initial status, so that existing events and machines are not reported as new.
    pub(crate) async fn poll_initial_status(&mut self) -> Result<Status, Error> {
        self.events.skip_existing(&self.cluster_handle()).await;
        let status = self.poll(None).await?;
        self.allocations = AllocationTracker::new(&status);
        Ok(status)
    }
}

pub(crate) fn failed_packs_error(cluster: &str, status: &Status) -> Option<Error> {
    let failed: Vec<_> = status
        .unready_packs
        .iter()
        .filter(|pack| pack.failed)
        .collect();

    let names: Vec<String> = failed
        .iter()
        .map(|pack| format!("\"{}\"", pack.name))
        .collect();
    let noun = match names.len() {
        0 => return None,
        1 => "pack",
        _ => "packs",
    };

    let message = format!(
        "{noun} {} failed in cluster \"{cluster}\"",
        names.join(", ")
    );
    let mut error = Error::new(ErrorKind::FailedState, message);
    for pack in failed {
        error = error.with_evidence(
            "cause",
            format!(
                "{} in profile {}: {}",
                pack.name, pack.profile, pack.message
            ),
        );
    }

    Some(error.with_hint("correct the pack's values or variables, then apply the document again"))
}

#[derive(Default)]
struct MachineOwnership {
    holder: Holder,
    status: MachineStatus,
    is_releasing: bool,
}

impl MachineOwnership {
    /// Records the latest status and returns whether the cluster has released the machine.
    fn update_and_check_released(&mut self, has_new_owner: bool, status: MachineStatus) -> bool {
        // A deployed machine that is deploying again must have been released in between.
        let is_reallocated = self.status == MachineStatus::Deployed
            && matches!(status, MachineStatus::Allocated | MachineStatus::Deploying);
        self.status = status;
        self.is_releasing |=
            is_reallocated || has_new_owner || is_free(status) || is_being_released(status);
        // A machine that is in use after its release started belongs to another user.
        is_free(status) || has_new_owner || (self.is_releasing && is_in_use(status))
    }
}

pub(crate) async fn poll_status_once(
    context: &Context,
    name: &str,
    stored: &StoredCluster,
) -> Result<Status, Error> {
    let mut watch = ClusterWatch::for_cluster(context, name, stored);
    watch.poll(None).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use MachineStatus::{Allocated, Deployed, Deploying, FailedReleasing, Ready, Releasing};

    #[test]
    fn machine_counts_as_released_if_reallocated_but_not_if_its_release_failed() {
        for (history, back) in [
            (&[("a", Deployed), ("a", Releasing), ("", Ready)][..], true),
            (&[("a", Deployed), ("a", Releasing)], false),
            (
                &[("a", Deployed), ("a", Releasing), ("a", FailedReleasing)],
                false,
            ),
            (&[("a", Deployed), ("a", Releasing), ("a", Allocated)], true),
            (&[("a", Deployed), ("a", Deploying)], true),
            (&[("a", Deployed), ("b", Deployed)], true),
            (
                &[("a", Allocated), ("a", Deploying), ("a", Deployed)],
                false,
            ),
        ] {
            let (mut ownership, mut last) = (MachineOwnership::default(), false);
            let none = BTreeMap::new();
            for (owner, status) in history {
                let has_new_owner = ownership.holder.has_owner_changed(Some(owner), &none);
                ownership
                    .holder
                    .merge(Holder::from_machine(Some(owner), &none, &[]));
                last = ownership.update_and_check_released(has_new_owner, *status);
            }

            assert_eq!(last, back, "{history:?}");
        }
    }
}
