//! A model of how Cluster API's controllers, and therefore Palette, create and replace nodes.
//!
//! It uses no planner: the strategy determines which nodes are replaced, and the step durations determine when. It
//! names a node or machine only if that is predictable. It cannot predict which machine MAAS allocates, or which
//! workers a scale-down removes. For an engine-managed cluster, it allocates the smallest matching machine by ID.
mod deployments;
mod findings;
mod member_zones;
mod members;

use core::cmp::Reverse;

use crate::fleet::etcd::quorum_size;
use crate::fleet::pool::approved_target;
use crate::fleet::returning::total_disk_gb;
use crate::planner::{MachineDeployment, MachineSet, rolling_update};
use crate::prelude::*;
use crate::{
    Action, ClusterObs, ClusterSpec, Decision, DeployMode, Erase, Id, Machine, MachineStatus,
    ManagedBy, Millis, Node, Plan, Planner, PoolSpec, PoolStatus, State, Status, Step, StepTime,
    Strategy, Timings, Verb, World, cluster_pool_key, ms_of,
};

use self::deployments::Deployment;
use self::member_zones::MemberZones;
use self::members::{Member, Members, Phase};
use super::figures::PreviewStatistics;
use super::{IsCancelled, Pace, Spares, too_many_steps_finding};

/// A node that is overdue still takes this long.
const MIN_CREATION_LEFT_MS: Millis = 60_000;

/// The control plane, or one MachineDeployment. The zones of a pool share its name.
struct Pool {
    spec: PoolSpec,
    is_removed: bool,
    is_control_plane: bool,
    /// Whether it has outdated nodes at the start.
    is_updated: bool,
    /// The manifests for Cluster API pass `max_parallel` on. Palette has no such setting.
    uses_max_parallel: bool,
    /// The target revision. `None` if no revision is approved.
    revision: Option<String>,
    nodes: Members,
    /// The free machines before this index do not fit the pool, or are taken.
    next_free: usize,
    /// Number of nodes at the start.
    had: u32,

    /// Number of nodes that are waiting for a matching machine.
    waiting: u32,
    /// `None` unless each new node is bound to a zone.
    zones: Option<MemberZones>,
    /// When the last of the outdated nodes that were drained while resting would have become available.
    cut_rest_ms: Option<Millis>,
}

struct Cluster {
    spec: ClusterSpec,
    pools: Vec<Pool>,
    /// Palette limits how many worker pools are updated at once. Cluster API does not.
    max_pools_rolling: Option<usize>,
    /// Number of nodes created so far, by pool name.
    created: BTreeMap<String, u32>,
    has_api: bool,
    /// Whether the cluster has ever had all of its nodes.
    is_complete: bool,
}

/// Durations of creating, draining and releasing a node.
#[derive(Clone, Copy)]
struct NodeStepDurations {
    create_ms: Millis,
    drain_ms: Millis,
    release_ms: Millis,
}

/// The machines that no node uses.
struct UnusedMachines {
    /// Free machines in allocation order. `None` once a machine is taken.
    free: Vec<Option<Machine>>,
    /// The number of entries in `free` that were free at the start. The later ones have been released since.
    initially_free: usize,
    /// Machines that MAAS is releasing, each with the time at which it becomes free.
    returning: Vec<(Millis, Machine)>,
    timings: Timings,
    region_erase: Erase,
    pace: Pace,
}

impl UnusedMachines {
    /// Schedules a released machine to become free. The 90th-percentile run adds a secure erase: the MAAS region may
    /// require one, and the vendor's provider has requested one since its pull request 390.
    fn schedule_release(&mut self, released_ms: Millis, machine: Machine) {
        let erase = match (self.region_erase, self.pace) {
            (Erase::None, Pace::P90) => Erase::Secure,
            (known, _) => known,
        };
        let erasure = self.timings.erase(erase, total_disk_gb(&machine));
        let due_ms = released_ms.saturating_add(self.pace.duration_ms(erasure));
        self.returning.push((due_ms, machine));
    }

    fn has_reused_a_machine(&self) -> bool {
        self.free
            .iter()
            .skip(self.initially_free)
            .any(Option::is_none)
    }

    fn finish_due_releases(&mut self, now_ms: Millis) {
        let back = self
            .returning
            .extract_if(.., |(due_ms, _)| *due_ms <= now_ms);
        self.free.extend(back.map(|(_, machine)| Some(machine)));
    }
}

/// Simulation state of the clusters that are being changed.
pub(super) struct Rollout {
    /// The observed world. Only its clock advances.
    world: World,
    times: NodeStepDurations,
    clusters: Vec<Cluster>,
    machines: UnusedMachines,
}

impl Pool {
    fn new(
        world: &World,
        cluster: &ClusterSpec,
        deployment: Deployment<'_>,
        (times, spares): (NodeStepDurations, Spares),
    ) -> Self {
        let spec = deployment.spec;
        let revision = approved_target(cluster, &spec).map(|target| target.revision.to_owned());

        let observed = deployment.nodes.iter();
        let members =
            observed.map(|node| member_from_node(world, &spec, revision.as_ref(), node, times));
        let members: Vec<Member> = members.collect();
        let has_old = members.iter().any(Member::awaits_replacement);

        let mut nodes = Members::default();
        for (mut member, node) in members.into_iter().zip(&deployment.nodes) {
            if has_old && member.phase == Phase::Ready {
                let joined_ms = node.joined_ms.unwrap_or(node.created_ms);
                member.phase = phase_after_joining(&spec, joined_ms, world.now_ms);
            }
            nodes.push(member);
        }
        let control_plane = cluster.control_plane.as_ref();
        let is_zoned =
            spares == Spares::InOwnZone && spec.binds_members_to_zones(cluster.managed_by);
        Self {
            zones: is_zoned.then(|| MemberZones::new(cluster.managed_by == ManagedBy::Palette)),
            cut_rest_ms: None,
            had: nodes.count(|_| true),
            is_updated: nodes.count(|node| node.is_old) > 0,
            next_free: 0,
            uses_max_parallel: cluster.managed_by == ManagedBy::ClusterApi,
            is_control_plane: control_plane.is_some_and(|cp| cp.id == spec.id),
            nodes,
            revision,
            is_removed: deployment.is_removed,
            waiting: 0,
            spec,
        }
    }

    fn count_members(&self, is_meant: impl Fn(&Member) -> bool) -> u32 {
        self.nodes.count(is_meant)
    }

    fn take_machine(&mut self, machines: &mut UnusedMachines) -> Option<Machine> {
        if let Some(zones) = &mut self.zones {
            return zones.take_machine(&self.spec, &self.nodes, machines);
        }
        let mut candidates = machines.free.iter_mut().skip(self.next_free);
        candidates.find_map(|machine| {
            self.next_free += 1;
            machine.take_if(|machine| machine.fits(&self.spec))
        })
    }

    /// Returns whether the pool is at its size, and no node is outdated or in transition.
    fn is_settled(&self) -> bool {
        let moves = |node: &Member| node.is_old || node.phase.until_ms().is_some();
        self.count_members(|_| true) == self.spec.size && self.count_members(moves) == 0
    }

    /// Plans one control-plane step. Returns the number of nodes to create and the indexes of the nodes to remove.
    fn plan_control_plane_step(&self) -> (u32, Vec<usize>) {
        if self.count_members(|node| node.phase != Phase::Ready) > 0 {
            return (0, Vec::new());
        }

        let there = self.count_members(|_| true);
        let old = self.count_members(|node| node.is_old);
        let surge = u32::from(old > 0 && self.spec.strategy != Strategy::ContractFirst);
        if there < self.spec.size.saturating_add(surge) {
            return (1, Vec::new());
        }
        if old == 0 && there <= self.spec.size {
            return (0, Vec::new());
        }

        let fullness = |node: &Member| match self.spec.azs.as_slice() {
            [] => 0,
            _ => self
                .nodes
                .iter()
                .filter(|(_, other)| other.machine.zone == node.machine.zone)
                .count(),
        };
        let candidates = self.nodes.iter();
        let candidates = candidates.filter(|(_, node)| node.is_old || old == 0);
        let first =
            candidates.min_by_key(|(at, node)| (Reverse(fullness(node)), node.created_ms, *at));
        (0, first.map(|(at, _)| at).into_iter().collect())
    }

    fn to_machine_set(&self, is_meant: impl Fn(&Member) -> bool, waiting: u32) -> MachineSet {
        let count = |is_in: &dyn Fn(Phase) -> bool| {
            self.count_members(|node| is_meant(node) && is_in(node.phase))
        };
        MachineSet {
            wanted: waiting.saturating_add(count(&|phase| !phase.is_leaving())),
            present: waiting.saturating_add(count(&|_| true)),
            available: count(&|phase| phase == Phase::Ready),
        }
    }

    /// Plans a MachineDeployment step. Returns the number of nodes to create and the indexes of the nodes to remove.
    /// Outdated nodes count as current until it is the pool's turn.
    fn plan_worker_step(&self, may_change: bool, has_turn: bool) -> (u32, Vec<usize>) {
        let is_outdated = |node: &Member| has_turn && node.is_old;
        let new = self.to_machine_set(|node| !is_outdated(node), self.waiting);
        let old = self.to_machine_set(is_outdated, 0);
        let (max_surge, max_unavailable) = match self.spec.strategy {
            Strategy::ExpandFirst if !self.uses_max_parallel => (1, 0),
            Strategy::ContractFirst if !self.uses_max_parallel => (0, 1),
            _ => self.spec.surge_and_unavailable(),
        };
        let targets = rolling_update(&MachineDeployment {
            size: self.spec.size,
            max_surge,
            max_unavailable,
            new,
            old: vec![old],
            in_place: None,
        });

        let surplus = new.wanted.saturating_sub(targets.new);
        let outdated = old.wanted.saturating_sub(targets.old.iter().sum());
        let first = |count: u32, is_old: bool| {
            let is_meant = |node: &Member| is_outdated(node) == is_old && !node.phase.is_leaving();
            self.nodes
                .first_to_remove(to_usize(count), is_meant)
                .into_iter()
        };

        if !may_change {
            return (0, first(surplus, false).collect());
        }

        let there = new.wanted.saturating_sub(self.waiting);
        let leaving = first(surplus, false).chain(first(outdated, true));
        (targets.new.saturating_sub(there), leaving.collect())
    }
}

/// Converts an observed node to the model.
fn member_from_node(
    world: &World,
    pool: &PoolSpec,
    revision: Option<&String>,
    node: &Node,
    times: NodeStepDurations,
) -> Member {
    let seen = world.observed.clusters.get(&node.cluster);
    let updating_ms = seen.and_then(|seen| seen.update_started_ms);
    // A node with an unknown revision is outdated if it was created before the running update began.
    let is_old = match &node.revision {
        Some(made_from) => revision.is_some_and(|revision| revision != made_from),
        None => updating_ms.is_some_and(|at| node.created_ms < at),
    };

    let index = node
        .system_id
        .as_ref()
        .and_then(|id| world.observed.machine_index(id));
    let machine = index.map(|index| &world.observed.machines[index]);

    Member {
        id: node.id.clone(),
        is_old: is_old && !pool.skip_update,
        created_ms: node.created_ms,
        phase: if node.drain.started_ms.is_some() {
            Phase::Draining(world.now_ms.saturating_add(times.drain_ms))
        } else if node.ready.is_true() {
            Phase::Ready
        } else if node.joined_ms.is_some() {
            Phase::Unwell
        } else {
            Phase::Creating(creation_end_ms(node.created_ms, world.now_ms, times))
        },
        machine: (machine.cloned())
            .unwrap_or_else(|| Machine::minimal_match(pool, node.zone.as_deref())),
    }
}

/// Returns when a node that is being created will be Ready. One that has taken twice the usual time starts again.
fn creation_end_ms(created_ms: Millis, now_ms: Millis, times: NodeStepDurations) -> Millis {
    let elapsed_ms = now_ms.saturating_sub(created_ms);
    let is_on_its_way = (0..times.create_ms.saturating_mul(2)).contains(&elapsed_ms);
    let left_ms = if is_on_its_way {
        (times.create_ms - elapsed_ms).max(times.create_ms.min(MIN_CREATION_LEFT_MS))
    } else {
        times.create_ms
    };
    now_ms.saturating_add(left_ms)
}

/// Returns the phase of a Ready node in a pool with outdated nodes.
fn phase_after_joining(pool: &PoolSpec, joined_ms: Millis, now_ms: Millis) -> Phase {
    let rested_ms = joined_ms.saturating_add(ms_of(pool.node_repave_interval_s));
    if pool.node_repave_interval_s > 0 && rested_ms > now_ms {
        Phase::Resting(rested_ms)
    } else {
        Phase::Ready
    }
}

fn release_action(cluster: &Id, pool: &PoolSpec, node: &Member) -> Action {
    let is_known = !node.id.is_empty();
    let system_id = is_known.then(|| node.machine.system_id.clone());
    let verb = Verb::Release {
        system_id: system_id.unwrap_or_default(),
        erase: Erase::None,
    };
    Action::new(cluster, &pool.id, &node.id, verb)
}

impl Cluster {
    fn new(
        world: &World,
        spec: &ClusterSpec,
        before: &[ClusterSpec],
        assumptions: (NodeStepDurations, Spares),
    ) -> Self {
        let pools = deployments::group_into_deployments(
            world,
            spec,
            before.iter().find(|earlier| earlier.id == spec.id),
        );
        let seen = world.observed.clusters.get(&spec.id);
        let runs = seen.is_some_and(ClusterObs::is_running_or_updating);
        let pools = pools.into_iter();
        Self {
            pools: pools
                .map(|pool| Pool::new(world, spec, pool, assumptions))
                .collect(),
            max_pools_rolling: (spec.managed_by == ManagedBy::Palette)
                .then(|| to_usize(world.policy.max_pools_rolling.max(1))),
            created: BTreeMap::new(),
            // Workers without a control plane do not wait for an API server.
            has_api: runs
                || spec.control_plane.is_none()
                || seen.is_some_and(|seen| seen.initialized),
            is_complete: runs || seen.is_some_and(|seen| seen.provisioned_ms.is_some()),
            spec: spec.clone(),
        }
    }

    const fn is_terminating(&self) -> bool {
        self.spec.delete_requested_ms.is_some() || self.spec.abort_requested_ms.is_some()
    }

    /// Returns whether the cluster must wait for releases to finish, either to reuse the machines or to complete its
    /// deletion.
    fn awaits_machines(&self) -> bool {
        self.is_terminating() || self.pools.iter().any(|pool| pool.waiting > 0)
    }

    fn is_done(&self) -> bool {
        if self.is_terminating() {
            return self.pools.iter().all(|pool| pool.nodes.is_empty());
        }
        self.pools.iter().all(Pool::is_settled)
    }

    /// Returns the cluster's gateway if it is unhealthy, which blocks all changes.
    fn unhealthy_gateway_id(&self, world: &World) -> Option<&String> {
        let gateway = self.spec.pcg_id.as_ref()?;
        let seen = world.observed.pcgs.get(gateway)?;
        (!seen.healthy).then_some(gateway)
    }

    /// Releases all workers at once, and then the whole control plane, without draining.
    fn delete(&mut self, released_ms: Millis, machines: &mut UnusedMachines) -> Vec<Action> {
        let is_left = |pool: &Pool| !pool.is_control_plane && !pool.nodes.is_empty();
        let has_workers = self.pools.iter().any(is_left);
        let mut actions = Vec::new();
        let pools = self.pools.iter_mut();
        for pool in pools.filter(|pool| pool.is_control_plane != has_workers) {
            let held = pool
                .nodes
                .iter()
                .filter(|(_, node)| !matches!(node.phase, Phase::Releasing(_)));
            for number in held.map(|(number, _)| number).collect::<BTreeSet<_>>() {
                let Some(mut node) = pool.nodes.remove(number) else {
                    continue;
                };
                node.phase = Phase::Releasing(released_ms);
                machines.schedule_release(released_ms, node.machine.clone());
                actions.push(release_action(&self.spec.id, &pool.spec, &node));
                pool.nodes.insert(number, node);
            }
        }
        actions
    }

    /// Returns whether all pools that precede this one in `update_order` have finished.
    fn are_earlier_pools_done(&self, pool: &Pool) -> bool {
        let place = |pool: &Pool| self.spec.update_order_index(&pool.spec.id);
        let mut before = self
            .pools
            .iter()
            .filter(|other| !other.is_removed && place(other) < place(pool));
        before.all(Pool::is_settled)
    }

    /// Returns whether `pool` was removed from the specification while other pools are still changing. The driver deletes
    /// such a pool last.
    fn is_removal_deferred(&self, pool: &Pool) -> bool {
        self.spec.managed_by.follows_cluster_api()
            && pool.is_removed
            && self
                .pools
                .iter()
                .any(|other| !other.is_removed && !other.is_settled())
    }

    /// Returns whether `pool` is a zone that gives nodes to another zone. The driver shrinks it after those have joined.
    fn awaits_moved_nodes(&self, pool: &Pool) -> bool {
        let is_growing_zone = |other: &Pool| {
            other.spec.id == pool.spec.id && other.had < other.spec.size && !other.is_settled()
        };
        self.spec.managed_by == ManagedBy::ClusterApi
            && pool.had > pool.spec.size
            && self.pools.iter().any(is_growing_zone)
    }

    /// Returns whether the pool at `at` is a zone whose update waits for another zone. Shrinking zones come last.
    fn awaits_other_zone(&self, at: usize) -> bool {
        let pool = &self.pools[at];
        let whole = self.spec.pool(&pool.spec.id);
        let is_in_turn =
            whole.is_some_and(|whole| whole.updates_zones_in_turn(self.spec.managed_by));
        let turn = |at: usize| (self.pools[at].had > self.pools[at].spec.size, at);
        let is_earlier = |(other_at, other): (usize, &Pool)| {
            other.spec.id == pool.spec.id
                && other.is_updated
                && !other.is_removed
                && !other.is_settled()
                && turn(other_at) < turn(at)
        };
        is_in_turn && pool.is_updated && self.pools.iter().enumerate().any(is_earlier)
    }

    /// Returns the actions that the controllers take now.
    fn reconcile(
        &mut self,
        now_ms: Millis,
        times: NodeStepDurations,
        machines: &mut UnusedMachines,
    ) -> Vec<Action> {
        let mut control_plane = self.pools.iter().filter(|pool| pool.is_control_plane);
        // New workers need an API server. After provisioning, they also wait until the control plane is up to date.
        let may_change = if self.is_complete {
            control_plane.all(Pool::is_settled)
        } else {
            self.has_api
        };
        let names_machines = !self.spec.managed_by.follows_cluster_api();

        let mut rolling = 0;
        let mut actions = Vec::new();
        for at in 0..self.pools.len() {
            if self.is_removal_deferred(&self.pools[at])
                || self.awaits_moved_nodes(&self.pools[at])
                || self.awaits_other_zone(at)
            {
                continue;
            }
            let has_turn = self.are_earlier_pools_done(&self.pools[at]);
            let pool = &mut self.pools[at];
            let is_rolling = has_turn
                && pool.is_updated
                && !pool.is_control_plane
                && !pool.is_removed
                && !pool.is_settled();
            rolling += usize::from(is_rolling);
            let is_queued = is_rolling && self.max_pools_rolling.is_some_and(|most| rolling > most);

            let (missing, leaving) = if pool.is_control_plane {
                pool.plan_control_plane_step()
            } else {
                pool.plan_worker_step(may_change && !is_queued, has_turn)
            };

            for index in leaving {
                let Some(mut node) = pool.nodes.remove(index) else {
                    continue;
                };
                if let (true, Phase::Resting(rested_ms)) = (node.is_old, node.phase) {
                    pool.cut_rest_ms = pool.cut_rest_ms.max(Some(rested_ms));
                }
                let deadline_ms = now_ms.saturating_add(times.drain_ms);
                node.phase = Phase::Draining(deadline_ms);
                if !pool.is_control_plane && !node.is_old && pool.spec.size > 0 {
                    node.id.clear();
                }
                let id = node.id.clone();
                pool.nodes.insert(index, node);
                let drain = Verb::Drain {
                    node: id.clone(),
                    deadline_ms,
                };
                actions.push(Action::new(&self.spec.id, &pool.spec.id, &id, drain));
            }

            pool.waiting = missing;
            for _ in 0..missing {
                let Some(machine) = pool.take_machine(machines) else {
                    break;
                };
                pool.waiting -= 1;
                let created = self.created.entry(pool.spec.id.clone()).or_default();
                *created += 1;
                let id = format!("new-{created}");

                let mut system_id = String::new();
                if names_machines {
                    system_id.clone_from(&machine.system_id);
                    let allocate = Verb::Allocate {
                        node: id.clone(),
                        system_id: system_id.clone(),
                        zone: machine.zone.clone(),
                    };
                    actions.push(Action::new(&self.spec.id, &pool.spec.id, &id, allocate));
                }

                let deploy = Verb::Deploy {
                    node: id.clone(),
                    system_id,
                    revision: pool.revision.clone().unwrap_or_default(),
                    mode: match (pool.is_control_plane, self.has_api) {
                        (true, false) => DeployMode::Init,
                        (true, true) => DeployMode::JoinControlPlane,
                        (false, _) => DeployMode::JoinWorker,
                    },
                };
                actions.push(Action::new(&self.spec.id, &pool.spec.id, &id, deploy));

                pool.nodes.push(Member {
                    id,
                    is_old: false,
                    created_ms: now_ms,
                    phase: Phase::Creating(now_ms.saturating_add(times.create_ms)),
                    machine,
                });
            }
        }

        actions
    }

    /// Applies the events that are due. A node disappears without waiting for its machine's disks to be erased.
    fn apply_due_events(
        &mut self,
        now_ms: Millis,
        times: NodeStepDurations,
        machines: &mut UnusedMachines,
    ) -> Vec<Action> {
        let mut actions = Vec::new();
        for pool in &mut self.pools {
            let is_due =
                |node: &Member| node.phase.until_ms().is_some_and(|due_ms| due_ms <= now_ms);
            let due = pool.nodes.unready_nodes().filter(|(_, node)| is_due(node));
            for number in due.map(|(number, _)| number).collect::<Vec<_>>() {
                let Some(mut node) = pool.nodes.remove(number) else {
                    continue;
                };
                match node.phase {
                    Phase::Creating(_)
                        if !node.is_old && pool.count_members(Member::awaits_replacement) > 0 =>
                    {
                        node.phase = phase_after_joining(&pool.spec, now_ms, now_ms);
                        self.has_api = true;
                    }
                    Phase::Creating(_) | Phase::Resting(_) => {
                        (node.phase, self.has_api) = (Phase::Ready, true);
                    }
                    Phase::Draining(_) => {
                        let released_ms = now_ms.saturating_add(times.release_ms);
                        node.phase = Phase::Releasing(released_ms);
                        machines.schedule_release(released_ms, node.machine.clone());
                        actions.push(release_action(&self.spec.id, &pool.spec, &node));
                    }
                    _ => {}
                }

                if !is_due(&node) {
                    pool.nodes.insert(number, node);
                }
            }
        }

        self.is_complete |= !self.is_terminating() && self.is_done();
        actions
    }

    fn status(&self) -> Status {
        let state = match (self.is_terminating(), self.is_complete, self.is_done()) {
            (true, ..) => State::Deleting,
            (_, false, _) => State::Provisioning,
            (.., true) => State::Running,
            _ => State::Updating,
        };
        let mut pools: BTreeMap<String, PoolStatus> = BTreeMap::new();
        for pool in &self.pools {
            let status = pools.entry(pool.spec.id.clone()).or_default();
            status.size = status.size.saturating_add(pool.spec.size);
            status.live += pool.count_members(|node| !node.phase.is_leaving());
            status.available +=
                pool.count_members(|node| matches!(node.phase, Phase::Ready | Phase::Resting(_)));
            status.up_to_date += pool.count_members(|node| !node.is_old);
            status.held += pool.count_members(|_| true);
        }
        Status {
            state,
            pools,
            ..Status::default()
        }
    }

    /// Counts the additional addresses in use in a subnet. The first control-plane node also takes the endpoint
    /// address.
    fn extra_addresses_in_use(&self, subnet: &str) -> u32 {
        let of_cluster = self.spec.network.subnet.as_ref();
        let own = |pool: &Pool| pool.spec.subnet.as_ref().or(of_cluster).cloned();
        let pools = self.pools.iter();
        let pools = pools.filter(|pool| own(pool).is_some_and(|own| own == subnet));
        let more = pools.map(|pool| {
            let there = pool.count_members(|_| true);
            let is_founded = pool.is_control_plane && pool.had == 0 && there > 0;
            let more = there.saturating_sub(pool.had);
            more.saturating_add(is_founded.into())
        });
        more.sum()
    }

    /// Returns etcd's failure tolerance and voter count. A node is a voter from the end of its creation until it is
    /// drained.
    fn etcd_tolerance_and_voters(&self) -> Option<(i32, u32)> {
        let pool = self.pools.iter().find(|pool| pool.is_control_plane)?;
        let is_well = |node: &Member| matches!(node.phase, Phase::Ready | Phase::Draining(_));
        let well = pool.count_members(is_well);
        let voters = well.saturating_add(pool.count_members(|node| node.phase == Phase::Unwell));
        let left = i64::from(well) - i64::from(quorum_size(voters));
        (self.is_complete && !self.is_terminating())
            .then_some((i32::try_from(left).unwrap_or(i32::MAX), voters))
    }
}

/// Returns the world as it will be on this pool's turn, with the cluster's other pools up to date.
fn world_before_pool_update(world: &World, cluster: &ClusterSpec, pool: &str) -> World {
    let mut world = world.clone();
    let nodes = world.observed.nodes.iter_mut();
    for node in nodes.filter(|node| node.cluster == cluster.id && node.pool != pool) {
        let target = cluster
            .pool(&node.pool)
            .and_then(|pool| approved_target(cluster, pool));
        if let Some(target) = target {
            node.revision = Some(target.revision.to_owned());
            node.k8s_version = target.version.or(node.k8s_version);
        }
    }
    world
}

impl Rollout {
    /// Creates the model for the cluster named `subject`, or for all clusters.
    pub(super) fn new(
        world: &World,
        before: &[ClusterSpec],
        subject: Option<&str>,
        pace: Pace,
        spares: Spares,
    ) -> Self {
        let step_times = &world.policy.timings;
        let ms = |step_times: StepTime| pace.duration_ms(step_times);
        let creation = [
            step_times.allocate,
            step_times.deploy,
            step_times.join,
            step_times.settle,
        ];
        let times = NodeStepDurations {
            create_ms: creation.map(ms).iter().sum(),
            drain_ms: ms(step_times.drain),
            release_ms: ms(step_times.release),
        };

        let is_meant = |cluster: &&ClusterSpec| subject.is_none_or(|subject| subject == cluster.id);
        let specs = world.desired.clusters.iter().filter(is_meant);
        let is_free = |machine: &&Machine| {
            machine.status == MachineStatus::Ready && machine.owner.is_none() && !machine.locked
        };
        let free = world.observed.machines.iter().filter(is_free);
        let mut free: Vec<Machine> = free.cloned().collect();
        free.stable_sort_by_key(|machine| (machine.cpu, machine.mem_mib));

        let clusters = specs.map(|spec| Cluster::new(world, spec, before, (times, spares)));
        let clusters: Vec<Cluster> = clusters.collect();
        let pools = clusters.iter().flat_map(|cluster| &cluster.pools);
        for pool in pools.filter(|pool| pool.zones.is_some() && !pool.is_settled()) {
            member_zones::set_aside(&pool.spec, &mut free);
        }

        Self {
            clusters,
            machines: UnusedMachines {
                initially_free: free.len(),
                free: free.into_iter().map(Some).collect(),
                returning: Vec::new(),
                timings: step_times.clone(),
                region_erase: world.policy.region_erase,
                pace,
            },
            times,
            world: world.clone(),
        }
    }

    fn record_statistics(&self, figures: &mut PreviewStatistics) {
        let mut seen = Decision::default();
        let status = |cluster: &Cluster| (cluster.spec.id.clone(), cluster.status());
        seen.status.clusters = self.clusters.iter().map(status).collect();
        figures.sample_decision(&self.world, &seen, 0);
        for cluster in &self.clusters {
            figures.record_etcd_tolerance(
                self.world.now_ms,
                &cluster.spec.id,
                cluster.etcd_tolerance_and_voters(),
            );
        }
        for subnet in &self.world.observed.subnets {
            let clusters = self.clusters.iter();
            let more = clusters.map(|cluster| cluster.extra_addresses_in_use(&subnet.id));
            figures.record_extra_addresses(&subnet.id, more.sum());
        }
    }

    /// Runs the model to its end, and returns the plan.
    pub(super) fn run(mut self, max_steps: u32, is_cancelled: IsCancelled<'_>) -> Plan {
        let start = self.world.clone();
        let start_ms = start.now_ms;
        let mut figures = PreviewStatistics::new(&self.world, Planner::ClusterApi);
        let mut plan = Plan {
            planner: Planner::ClusterApi,
            ..Plan::default()
        };

        while !is_cancelled() {
            let now_ms = self.world.now_ms;
            let times = self.times;
            let mut actions = Vec::new();
            self.machines.finish_due_releases(now_ms);
            for cluster in &mut self.clusters {
                actions.extend(cluster.apply_due_events(now_ms, times, &mut self.machines));
            }
            self.record_statistics(&mut figures);

            for cluster in &mut self.clusters {
                if cluster.spec.paused || cluster.unhealthy_gateway_id(&self.world).is_some() {
                    continue;
                }
                actions.extend(if cluster.is_terminating() {
                    cluster.delete(now_ms.saturating_add(times.release_ms), &mut self.machines)
                } else {
                    cluster.reconcile(now_ms, times, &mut self.machines)
                });
            }

            if !actions.is_empty() {
                if plan.steps.len() >= to_usize(max_steps) {
                    plan.blockers.push(too_many_steps_finding(max_steps));
                    break;
                }
                plan.steps.push(Step {
                    at_ms: now_ms,
                    actions,
                    why: Vec::new(),
                });
                continue;
            }

            let pools = self.clusters.iter().flat_map(|cluster| &cluster.pools);
            let nodes = pools.flat_map(|pool| pool.nodes.unready_nodes());
            let nodes = nodes.filter_map(|(_, node)| node.phase.until_ms());
            let awaits = self.clusters.iter().any(Cluster::awaits_machines);
            let machines = self.machines.returning.iter().filter(|_| awaits);
            let Some(next_ms) = nodes.chain(machines.map(|(due_ms, _)| *due_ms)).min() else {
                break;
            };
            self.world.now_ms = next_ms;
        }

        if plan.blockers.is_empty() {
            let clusters = self.clusters.iter();
            let halted = clusters.flat_map(|cluster| cluster.blockers(&self.world));
            plan.blockers.extend(halted);
        }
        plan.feasible = plan.blockers.is_empty();
        let took_ms = self.world.now_ms.saturating_sub(start_ms);
        plan.duration_p50_s = to_u32(took_ms / 1000);
        let is_halted = !plan.feasible;

        let (delegated, own): (Vec<&Cluster>, Vec<&Cluster>) = (self.clusters.iter())
            .partition(|cluster| cluster.spec.managed_by.follows_cluster_api());
        // For engine-managed clusters, compare with what the engine would do.
        for cluster in own {
            for pool in cluster.drained_pool_names(&plan) {
                let world = world_before_pool_update(&start, &cluster.spec, pool);
                let key = cluster_pool_key(&cluster.spec.id, pool);
                figures.record_engine_warnings(&world, &BTreeSet::from([key]));
            }
        }

        figures.write_into_plan(&mut plan, &self.world, is_halted);
        for cluster in delegated {
            plan.notes.extend(cluster.zone_notes(&plan));
            plan.risks.extend(cluster.pool_warnings(start_ms));
            plan.risks.extend(cluster.maintenance_warnings(&self.world));
        }
        if plan.feasible && self.machines.has_reused_a_machine() {
            let note = if self.machines.region_erase == Erase::None {
                "The 90th percentile assumes that a released machine's disks are erased before it is used again."
            } else {
                "The estimate includes the region's erasure of machines that are used again."
            };
            plan.notes.push(note.to_owned());
        }
        for cluster in &self.clusters {
            plan.risks.extend(cluster.unapproved_change_warnings());
        }

        plan.risks.dedup();
        plan
    }
}
