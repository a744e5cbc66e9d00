//! Simulates how the Cluster API controllers replace nodes, based on the recordings in `tests/recordings/cluster-api`.
//!
//! This loop shares types with the engine but none of its rules. Otherwise, a wrong rule would make the preview and the
//! simulation agree.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use lifecycle_core::spec::VIRTUAL_DISK_GB;
use lifecycle_core::{
    Action, Condition, ConditionCode, Decision, DeployMode, Erase, PoolRole, PoolSpec, RecordField,
    Strategy, Verb,
};

use super::health_check::HealthCheck;
use super::node::{DRAIN_MS, Node};
use super::reconcile::needs_reconcile;
use super::vm_host::VM_HOST_ID_PREFIX;
use crate::maas::{MachineSummary, VmHostSummary};
use crate::palette::clusters::cluster::Cluster;
use crate::palette::state::State;

impl State {
    /// Returns the controllers' next actions for the observed state.
    pub(crate) fn reconcile(
        &self,
        machines: &[MachineSummary],
        vm_hosts: Vec<VmHostSummary>,
    ) -> Decision {
        let mut free: Vec<&MachineSummary> = machines
            .iter()
            .filter(|machine| machine.status == "Ready" && !machine.locked)
            .collect();
        free.sort_by_key(|machine| (machine.cpu_count, machine.memory_mib));
        let mut decision = Decision::default();
        decision.memory = self.memory.clone();
        let mut controllers = Controllers {
            state: self,
            free,
            vm_hosts: running_vm_hosts(vm_hosts, machines),
            decision,
        };
        for cluster in self
            .clusters
            .iter()
            .filter(|cluster| needs_reconcile(cluster))
        {
            controllers.reconcile_cluster(cluster);
        }
        controllers.decision
    }

    /// Returns the number of failed deployments of a machine.
    fn count_deploy_failures(&self, machine: &MachineSummary) -> usize {
        let known = self.memory.machines.get(&machine.system_id);
        known.map_or(0, |known| known.failures.len())
    }
}

/// The interval at which the MAAS provider polls a machine.
const POLL_INTERVAL_MS: i64 = 60_000;

/// One pass over all clusters.
struct Controllers<'s> {
    state: &'s State,
    /// Unallocated machines, in order of preference.
    free: Vec<&'s MachineSummary>,
    /// VM hosts with their remaining capacity.
    vm_hosts: Vec<VmHostSummary>,
    decision: Decision,
}

/// A pool and its nodes. Nodes that are being deleted count until their machines are released.
struct Pool<'s> {
    spec: PoolSpec,
    /// The desired node revision.
    revision: String,
    nodes: Vec<&'s Node>,
}

impl Node {
    fn is_being_removed(&self) -> bool {
        self.drain_started_ms.is_some() || !self.has_machine()
    }

    /// Whether the node's machine is deployed or being prepared. For a VM, preparation includes commissioning.
    fn has_machine(&self) -> bool {
        let vm_preparation_statuses = ["Commissioning", "Testing", "Ready"];
        ["Allocated", "Deploying", "Deployed"].contains(&self.machine_status.as_str())
            || vm_preparation_statuses.contains(&self.machine_status.as_str())
    }

    fn has_joined(&self) -> bool {
        self.joined_ms.is_some()
    }
}

impl Pool<'_> {
    fn is_outdated(&self, node: &Node) -> bool {
        let revision = node.revision.as_ref();
        revision.is_some_and(|revision| *revision != self.revision)
    }

    fn count_nodes(&self, is_selected: impl Fn(&Node) -> bool) -> u32 {
        let count = self.nodes.iter().filter(|node| is_selected(node)).count();
        u32::try_from(count).unwrap_or(u32::MAX)
    }

    /// Whether the pool has its desired size, and every node is up to date and has joined.
    fn is_rollout_complete(&self) -> bool {
        let is_settled =
            |node: &Node| node.has_joined() && !node.is_being_removed() && !self.is_outdated(node);
        self.count_nodes(|_| true) == self.spec.size
            && self.nodes.iter().all(|node| is_settled(node))
    }

    /// Returns the pool's constraints for its next node. A control-plane node is bound to a zone with the fewest up-to-date
    /// nodes, then the fewest nodes. Cluster API breaks a tie at random, and the simulator in favor of progress.
    fn next_constraints(&self) -> PoolSpec {
        let mut spec = self.spec.clone();
        if spec.role == PoolRole::ControlPlane {
            let load = |zone: &String| {
                let up_to_date = self.count_nodes(|it| it.zone == *zone && !self.is_outdated(it));
                (up_to_date, self.count_nodes(|it| it.zone == *zone))
            };
            let least = spec.azs.iter().map(load).min();
            spec.azs.retain(|zone| Some(load(zone)) == least);
        }
        spec
    }

    /// Returns the `maxSurge` and `maxUnavailable` of the pool's rolling update.
    fn max_surge_and_unavailable(&self) -> (u32, u32) {
        match self.spec.strategy {
            Strategy::ExpandFirst => (1, 0),
            Strategy::ContractFirst => (0, 1),
            Strategy::Custom {
                max_surge,
                max_unavailable,
            } => match (
                max_surge.up(self.spec.size),
                max_unavailable.down(self.spec.size),
            ) {
                (0, 0) => (0, 1),
                limits => limits,
            },
        }
    }
}

impl<'s> Controllers<'s> {
    /// Whether the pool has outdated nodes, or still lacks the successor of one.
    fn is_rolling(&self, cluster: &Cluster, pool: &Pool<'_>) -> bool {
        let is_replaced = |node: &Node| {
            node.cluster == cluster.uid
                && node.pool == pool.spec.id
                && pool.is_outdated(node)
                && node
                    .gone_ms
                    .is_none_or(|gone_ms| gone_ms >= cluster.agent_sync_ms.max(cluster.modified_ms))
        };
        let mut nodes = self
            .state
            .nodes
            .iter()
            .chain(cluster.last_removed_nodes.values());
        !pool.is_rollout_complete() && nodes.any(is_replaced)
    }

    fn reconcile_cluster(&mut self, cluster: &'s Cluster) {
        let nodes: Vec<&Node> = self
            .state
            .nodes
            .iter()
            .filter(|node| {
                node.cluster == cluster.uid && node.gone_ms.is_none() && !node.needs_annotations
            })
            .collect();
        if cluster.cluster_config["lifecycleConfig"]["pause"] == true {
            return;
        }
        if cluster.is_deletion_started {
            return self.reconcile_deletion(cluster, &nodes);
        }

        for node in &nodes {
            self.reconcile_machine(cluster, node);
        }
        if self.state.now_ms < cluster.agent_sync_ms {
            return self.requeue_at(cluster.agent_sync_ms);
        }

        let pools = cluster.pools.iter().map(|pool| {
            let spec = pool.to_pool_spec(cluster);
            let nodes = nodes.iter().filter(|node| node.pool == pool.name);
            Pool {
                revision: spec
                    .approved_revision
                    .clone()
                    .unwrap_or(spec.revision.clone()),
                nodes: nodes.copied().collect(),
                spec,
            }
        });
        let (control_plane, workers): (Vec<_>, Vec<_>) = pools.partition(|pool| {
            let is_match =
                |known: &&crate::palette::clusters::pool::Pool| known.name == pool.spec.id;
            cluster
                .pools
                .iter()
                .find(is_match)
                .is_some_and(|known| known.is_control_plane)
        });

        let is_complete = control_plane
            .iter()
            .chain(&workers)
            .all(Pool::is_rollout_complete);
        if is_complete && cluster.provisioned_ms.is_none() {
            self.record_timestamp(cluster, None, RecordField::ProvisionedMs);
        }

        for pool in &control_plane {
            self.reconcile_control_plane(cluster, pool);
        }
        // New workers need an API server. After provisioning, they must not be newer than the control plane.
        let is_ready = match cluster.provisioned_ms {
            Some(_) => control_plane.iter().all(Pool::is_rollout_complete),
            None => cluster.is_initialized,
        };
        let is_serial = cluster.cluster_config["updateWorkerPoolsInParallel"] != true;
        let mut has_rolling_pool = false;
        for pool in &workers {
            let is_rolling = self.is_rolling(cluster, pool);
            let is_queued = is_serial && is_rolling && has_rolling_pool;
            has_rolling_pool |= is_rolling;

            self.remediate_unhealthy_workers(cluster, pool);
            self.reconcile_workers(cluster, pool, is_ready && !is_queued);
        }

        let is_known = |node: &Node| cluster.pools.iter().any(|pool| pool.name == node.pool);
        for node in nodes
            .iter()
            .filter(|node| !is_known(node) && !node.is_being_removed())
        {
            self.drain(cluster, node);
        }
    }

    /// Releases all workers at once, then the whole control plane, without draining.
    fn reconcile_deletion(&mut self, cluster: &Cluster, nodes: &[&Node]) {
        let has_workers = nodes.iter().any(|node| !node.is_control_plane);
        for node in nodes {
            if node.is_control_plane != has_workers {
                self.release(cluster, node);
            }
        }
        if nodes.is_empty() {
            let verb = Verb::FinishDeleted {
                cluster: cluster.uid.clone(),
                orphans: Vec::new(),
                forced: false,
            };
            self.push_action(cluster, "", "", verb);
        }
    }

    /// Reconciles one machine, as the MAAS provider does.
    fn reconcile_machine(&mut self, cluster: &Cluster, node: &Node) {
        let now_ms = self.state.now_ms;
        let drained = node
            .drain_started_ms
            .is_some_and(|at| now_ms >= at + DRAIN_MS);
        let next_poll_ms = node.machine_status_since_ms + POLL_INTERVAL_MS;
        match node.machine_status.as_str() {
            _ if drained => self.release(cluster, node),
            // The machine is still Allocated if MAAS rejected the deployment.
            "Allocated" | "Failed deployment" if now_ms >= next_poll_ms => {
                let machines = &mut self.decision.memory.machines;
                let known = machines.entry(node.system_id.clone()).or_default();
                known.failures.push(now_ms);
                self.release(cluster, node);
            }
            "Allocated" | "Ready" if node.drain_started_ms.is_none() => {
                self.deploy(cluster, node);
                self.requeue_at(next_poll_ms);
            }
            "Failed deployment" => self.requeue_at(next_poll_ms),
            "Deployed" if node.is_ready() && !node.has_joined() && !node.is_learner() => {
                self.record_timestamp(cluster, Some(node), RecordField::JoinedMs);
            }
            _ => {}
        }
    }

    /// Changes one control plane machine at a time. Waits while any machine is being created, being deleted or
    /// unhealthy.
    fn reconcile_control_plane(&mut self, cluster: &Cluster, pool: &Pool<'_>) {
        let is_stable =
            |node: &&Node| node.has_joined() && node.is_ready() && !node.is_being_removed();
        if !pool.nodes.iter().all(is_stable) {
            return;
        }

        let (surge, _) = pool.max_surge_and_unavailable();
        let node_count = pool.count_nodes(|_| true);
        let outdated = pool.count_nodes(|node| pool.is_outdated(node));
        let most = pool.spec.size + if outdated > 0 { surge } else { 0 };
        if node_count < most {
            self.create_nodes(cluster, pool, 1);
        } else if outdated > 0 || node_count > pool.spec.size {
            let candidates = pool
                .nodes
                .iter()
                .filter(|node| outdated == 0 || pool.is_outdated(node));
            // Cluster API treats only the requested zones as failure domains.
            let in_zone = |node: &Node| {
                if pool.spec.azs.is_empty() {
                    0
                } else {
                    pool.count_nodes(|other| other.zone == node.zone)
                }
            };
            let order = |node: &&&Node| (Reverse(in_zone(node)), node.created_ms, node.uid.clone());
            if let Some(oldest) = candidates.min_by_key(order) {
                self.drain(cluster, oldest);
            }
        }
    }

    /// Simulates a MachineDeployment with one MachineSet for up-to-date nodes and another for outdated nodes.
    fn reconcile_workers(&mut self, cluster: &Cluster, pool: &Pool<'_>, is_ready: bool) {
        let size = pool.spec.size;
        let (surge, unavailable) = pool.max_surge_and_unavailable();
        let is_live = |node: &Node| !node.is_being_removed();
        let is_new = |node: &Node| !pool.is_outdated(node);
        let node_count = pool.count_nodes(|_| true);
        let surplus = pool
            .count_nodes(|node| is_live(node) && is_new(node))
            .saturating_sub(size);
        self.drain_matching_nodes(cluster, pool, surplus, is_new);
        if !is_ready {
            return;
        }
        let room = (size + surge).saturating_sub(node_count);
        let missing = room.min(size.saturating_sub(pool.count_nodes(is_new)));
        self.create_nodes(cluster, pool, missing);

        let rests_ms = i64::from(pool.spec.node_repave_interval_s) * 1000;
        let rested_ms = |node: &Node| node.ready_since_ms.unwrap_or(0) + rests_ms;
        let is_available = |node: &Node| {
            is_live(node)
                && node.has_joined()
                && node.is_ready()
                && rested_ms(node) <= self.state.now_ms
        };

        let least = size.saturating_sub(unavailable);
        let leaving = node_count - pool.count_nodes(is_live);
        let old_leaving = pool.count_nodes(|node| !is_live(node) && !is_new(node));
        // Nodes that are being deleted are subtracted twice, because they may have been counted as available.
        let spare = (pool.count_nodes(is_live) + missing).saturating_sub(leaving + least);
        let spare_available = pool
            .count_nodes(is_available)
            .saturating_sub(least + old_leaving);
        let old_available = pool.count_nodes(|node| !is_new(node) && is_available(node));
        let mut leave = if old_available > 0 {
            spare.min(spare_available)
        } else {
            spare
        };

        let is_stuck = leave == 0 && node_count > size && leaving == 0 && missing == 0;
        if is_stuck
            && pool
                .nodes
                .iter()
                .all(|node| !is_new(node) || is_available(node))
        {
            // An unavailable old node would block the rollout forever.
            leave = pool
                .count_nodes(|node| !is_new(node) && !is_available(node))
                .min(1);
        }

        self.drain_matching_nodes(cluster, pool, leave, |node| !is_new(node));
        for node in pool
            .nodes
            .iter()
            .filter(|node| rested_ms(node) > self.state.now_ms)
        {
            self.requeue_at(rested_ms(node));
        }
    }

    /// Deletes workers that have been `NotReady` for too long, so that they are replaced.
    fn remediate_unhealthy_workers(&mut self, cluster: &Cluster, pool: &Pool<'_>) {
        let mut pools = cluster.pools.iter();
        let Some(known) = pools.find(|known| known.name == pool.spec.id) else {
            return;
        };

        let HealthCheck { timeout_ms, most } = known.health_check();
        let is_healthy =
            |node: &Node| node.has_joined() && node.is_ready() && !node.is_being_removed();
        let node_count = pool.count_nodes(|_| true);
        let too_many = node_count - pool.count_nodes(is_healthy) > most.down(node_count);
        if too_many || !self.state.is_remediation_enabled(cluster) {
            return;
        }

        let is_unreachable =
            |node: &&&Node| node.has_joined() && !node.is_ready() && !node.is_being_removed();
        for node in pool.nodes.iter().filter(is_unreachable) {
            let fails_ms = node.ready_since_ms.unwrap_or(node.created_ms) + timeout_ms;
            if fails_ms > self.state.now_ms {
                self.requeue_at(fails_ms);
                continue;
            }

            let args = [("node", &node.hostname), ("pool", &node.pool)];
            let args = args.map(|(name, value)| (name.to_owned(), value.as_str().into()));
            let code = "MachineUnhealthy".to_owned();
            let verb = Verb::Notify {
                code,
                args: args.into_iter().collect(),
            };
            self.push_action(cluster, &node.pool, &node.id, verb);
            self.drain(cluster, node);
        }
    }

    fn requeue_at(&mut self, at_ms: i64) {
        let next_ms = &mut self.decision.next_wakeup_ms;
        *next_ms = Some(next_ms.map_or(at_ms, |next_ms| next_ms.min(at_ms)));
    }

    /// Drains `count` matching nodes: `NotReady` nodes first, then by UID, which stands in for the random name suffix.
    fn drain_matching_nodes(
        &mut self,
        cluster: &Cluster,
        pool: &Pool<'_>,
        count: u32,
        is_selected: impl Fn(&Node) -> bool,
    ) {
        let nodes = pool
            .nodes
            .iter()
            .filter(|node| is_selected(node) && !node.is_being_removed());
        let mut nodes: Vec<&&Node> = nodes.collect();
        nodes.sort_unstable_by_key(|node| (node.is_ready(), &node.uid));
        for node in nodes
            .into_iter()
            .take(usize::try_from(count).unwrap_or(usize::MAX))
        {
            self.drain(cluster, node);
        }
    }

    /// Allocates machines for up to `count` new nodes, while matching machines are available.
    fn create_nodes(&mut self, cluster: &Cluster, pool: &Pool<'_>, count: u32) {
        let id = &pool.spec.id;
        let all = self.state.nodes.iter();
        let all = all.filter(|node| node.cluster == cluster.uid && node.pool == *id);
        let numbers = all.filter_map(|node| node.id.rsplit('-').next()?.parse::<u32>().ok());
        let last = numbers.max().unwrap_or(0);
        let mut zones = BTreeMap::<&str, usize>::new();
        for node in &pool.nodes {
            *zones.entry(&node.zone).or_default() += 1;
        }

        let spec = pool.next_constraints();
        for number in (last + 1..).take(usize::try_from(count).unwrap_or(usize::MAX)) {
            let node = format!("{id}-{number}");
            if pool.spec.reservation.is_some() {
                if !self.try_compose_vm(cluster, pool, &node) {
                    return self.report_shortage(cluster, &spec);
                }
                continue;
            }

            let candidates = self.free.iter().enumerate();
            let candidates = candidates.filter(|(_, machine)| meets_constraints(machine, &spec));
            let spread = |machine: &MachineSummary| zones.get(machine.zone.as_str()).copied();
            // Any candidate may be allocated. Machines that failed before come last, so that the cluster makes
            // progress.
            let order = |machine: &MachineSummary| {
                (self.state.count_deploy_failures(machine), spread(machine))
            };
            let Some((at, _)) = candidates.min_by_key(|(_, machine)| order(machine)) else {
                return self.report_shortage(cluster, &spec);
            };

            let machine = self.free.remove(at);
            *zones.entry(&machine.zone).or_default() += 1;
            let verb = Verb::Allocate {
                node: node.clone(),
                system_id: machine.system_id.clone(),
                zone: machine.zone.clone(),
            };
            self.push_action(cluster, id, &node, verb);
        }
    }

    fn report_shortage(&mut self, cluster: &Cluster, pool: &PoolSpec) {
        let status = self.decision.status.clusters.entry(cluster.uid.clone());
        let args = [("pool", &pool.id), ("zones", &pool.azs.join(" or "))];
        let args = args.map(|(name, value)| (name.to_owned(), value.as_str().into()));
        let condition = Condition::new(ConditionCode::CapacityShort, args.into_iter().collect());
        status.or_default().conditions.push(condition);
    }

    /// Composes a node's VM on the host with the fewest nodes of the pool, then the most free capacity. Returns whether
    /// any host has room.
    fn try_compose_vm(&mut self, cluster: &Cluster, pool: &Pool<'_>, node: &str) -> bool {
        let spec = &pool.next_constraints();
        let cores = u64::from(spec.min_cpu);
        let memory = u64::from(spec.min_mem_mib);
        let disk = u64::from(spec.min_disk_gb.max(VIRTUAL_DISK_GB)) * 1_000_000_000;

        let hosts = self.vm_hosts.iter_mut().filter(|host| {
            (spec.azs.is_empty() || spec.azs.contains(&host.zone))
                && (spec.resource_pool.is_empty() || spec.resource_pool == host.pool)
                && spec.tags.iter().all(|tag| host.tags.contains(tag))
                && (host.cores >= cores && host.memory_mib >= memory && host.disk_bytes >= disk)
        });
        let is_on = |node: &Node, host: &VmHostSummary| node.vm_host == Some(host.id);
        let order = |host: &&mut VmHostSummary| {
            (
                pool.count_nodes(|node| is_on(node, host)),
                Reverse((host.cores, host.memory_mib)),
            )
        };
        let Some(host) = hosts.min_by_key(order) else {
            return false;
        };

        host.cores -= cores;
        host.memory_mib -= memory;
        host.disk_bytes -= disk;
        let verb = Verb::Allocate {
            node: node.to_owned(),
            system_id: format!("{VM_HOST_ID_PREFIX}{}", host.id),
            zone: host.zone.clone(),
        };
        self.push_action(cluster, &spec.id, node, verb);
        true
    }

    fn deploy(&mut self, cluster: &Cluster, node: &Node) {
        let Some(pool) = cluster.pools.iter().find(|pool| pool.name == node.pool) else {
            return;
        };
        let spec = pool.to_pool_spec(cluster);
        let verb = Verb::Deploy {
            node: node.id.clone(),
            system_id: node.system_id.clone(),
            revision: spec.approved_revision.unwrap_or(spec.revision),
            mode: match (node.is_control_plane, cluster.is_initialized) {
                (true, false) => DeployMode::Init,
                (true, true) => DeployMode::JoinControlPlane,
                (false, _) => DeployMode::JoinWorker,
            },
        };
        self.push_action(cluster, &node.pool, &node.id, verb);
    }

    fn drain(&mut self, cluster: &Cluster, node: &Node) {
        let verb = Verb::Drain {
            node: node.id.clone(),
            deadline_ms: self.state.now_ms + DRAIN_MS,
        };
        self.push_action(cluster, &node.pool, &node.id, verb);
    }

    /// Releases a machine, unless it is already being released.
    fn release(&mut self, cluster: &Cluster, node: &Node) {
        if ["Releasing", "Disk erasing"].contains(&node.machine_status.as_str()) {
            return;
        }
        let verb = Verb::Release {
            system_id: node.system_id.clone(),
            erase: Erase::None,
        };
        self.push_action(cluster, &node.pool, &node.id, verb);
    }

    fn record_timestamp(&mut self, cluster: &Cluster, node: Option<&Node>, field: RecordField) {
        let verb = Verb::Record {
            cluster: cluster.uid.clone(),
            node: node.map(|node| node.id.clone()),
            field,
            value: self.state.now_ms,
        };
        let (pool, id) = node.map_or(("", ""), |node| (&node.pool, &node.id));
        self.push_action(cluster, pool, id, verb);
    }

    fn push_action(&mut self, cluster: &Cluster, pool: &str, node: &str, verb: Verb) {
        let action = Action::new(&cluster.uid, pool, node, verb);
        self.decision.actions.push(action);
    }
}

/// Returns the VM hosts whose machines are deployed and powered on.
fn running_vm_hosts(
    vm_hosts: Vec<VmHostSummary>,
    machines: &[MachineSummary],
) -> Vec<VmHostSummary> {
    let serves = |host: &VmHostSummary| {
        let mut machines = machines.iter();
        let server = machines.find(|machine| machine.system_id == host.system_id);
        server.is_some_and(|machine| machine.status == "Deployed" && machine.power_state == "on")
    };
    vm_hosts.into_iter().filter(serves).collect()
}

/// Whether the machine meets the pool's constraints. The vendor's provider sends CPU, memory, zone, resource pool and
/// only the last tag.
fn meets_constraints(machine: &MachineSummary, pool: &PoolSpec) -> bool {
    let number = u64::from;
    let is_any = pool.resource_pool.is_empty() && !machine.pool.is_empty();
    (is_any || machine.pool == pool.resource_pool)
        && (pool.azs.is_empty() || pool.azs.contains(&machine.zone))
        && machine.cpu_count >= number(pool.min_cpu)
        && machine.memory_mib >= number(pool.min_mem_mib)
        && pool
            .tags
            .last()
            .is_none_or(|tag| machine.tags.contains(tag))
}
