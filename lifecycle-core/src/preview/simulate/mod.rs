//! In-memory simulation that executes actions on the observed state, and advances time by the policy's step durations.
mod adopt;
mod events;
mod execute;
mod faults;

use serde::Serialize;

use crate::prelude::*;
use crate::{
    Action, ClusterObs, ClusterSpec, DeployMode, EtcdMember, Machine, MachineStatus, Millis, Node,
    StepTime, World, ms_of,
};

/// Which step durations a simulation uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// Every step takes its median duration.
    P50,
    /// Every step takes its 90th-percentile duration.
    P90,
}

impl Pace {
    /// Returns a step's duration at this pace.
    pub(super) const fn duration_ms(self, step: StepTime) -> Millis {
        ms_of(match self {
            Self::P50 => step.p50_s,
            Self::P90 => step.p90_s,
        })
    }
}

/// A scheduled event in a [`Simulation`], such as the end of a deployment. Machines are identified by MAAS system ID.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Effect {
    /// A pending action finishes, and its effect becomes visible.
    Ends(Box<Action>),
    /// The machine with this system ID finishes deploying.
    Deployed(String),
    /// A node registers with Kubernetes. A control-plane node also enters etcd, as a learner unless it is the first.
    Reports {
        /// Name of the node's cluster.
        cluster: String,
        /// Name of the node.
        node: String,
        /// Whether the node initializes the control plane, joins the control plane or joins as a worker.
        mode: DeployMode,
    },
    /// A node becomes Ready.
    Ready {
        /// Name of the node's cluster.
        cluster: String,
        /// Name of the node.
        node: String,
    },
    /// A node's etcd learner is promoted to a voter.
    Promoted {
        /// Name of the node's cluster.
        cluster: String,
        /// Name of the node.
        node: String,
    },
    /// A node's drain finishes.
    DrainDone {
        /// Name of the node's cluster.
        cluster: String,
        /// Name of the node.
        node: String,
        /// Start time of the drain, which distinguishes it from other drains of the same node.
        started_ms: Millis,
    },
    /// The released machine with this system ID starts to erase its disks.
    Erasing(String),
    /// The released machine with this system ID becomes Ready.
    Back(String),
    /// A node's machine finishes powering on.
    PoweredOn {
        /// Name of the node's cluster.
        cluster: String,
        /// Name of the node.
        node: String,
    },
}

impl Effect {
    fn affects_node(&self, cluster_id: &str, name: &str) -> bool {
        match self {
            Self::Reports { cluster, node, .. }
            | Self::Ready { cluster, node }
            | Self::Promoted { cluster, node }
            | Self::DrainDone { cluster, node, .. }
            | Self::PoweredOn { cluster, node } => cluster == cluster_id && node == name,
            Self::Ends(_) | Self::Deployed(_) | Self::Erasing(_) | Self::Back(_) => false,
        }
    }

    fn affects_machine(&self, machine: &str) -> bool {
        match self {
            Self::Deployed(id) | Self::Erasing(id) | Self::Back(id) => id == machine,
            _ => false,
        }
    }
}

/// An in-memory simulation that executes actions on a [`World`] and advances its clock.
///
/// Steps take the durations in the world's policy, and nothing fails unless you inject a fault.
/// [`preview`](crate::preview()) uses it, and you can use it to test your own policy.
///
/// ```
/// use lifecycle_core::{ClusterSpec, Machine, MachineStatus, Pace, PoolSpec, Simulation, World, decide};
///
/// let mut world = World::new(1_770_000_000_000);
/// world.observed.machines.push(Machine::ready("m1", "z1", 16, 65_536, 500));
/// world.desired.clusters.push(ClusterSpec::new("edge").control_plane(PoolSpec::control_plane("cp", 1)));
/// let mut simulation = Simulation::new(world, Pace::P50);
///
/// let decision = decide(&simulation.world);
/// for action in &decision.actions {
///     simulation.execute(action);
/// }
/// simulation.world.memory = decision.memory;
/// simulation.advance(simulation.next_effect_ms().unwrap());
/// assert_eq!(simulation.world.observed.machines[0].status, MachineStatus::Allocated);
/// ```
#[derive(Clone, Debug)]
pub struct Simulation {
    /// The current simulated state. Copy each decision's `memory` into it yourself.
    pub world: World,
    pace: Pace,
    effects: BTreeMap<(Millis, u64), Effect>,
    sequence: u64,
    /// Failed nodes that a power cycle does not recover.
    broken: BTreeSet<(String, String)>,
    /// Control-plane nodes that cannot join until etcd regains quorum.
    waiting: BTreeSet<(String, String)>,
    /// Whether nodes are kept sorted by cluster and ID, which speeds up lookups.
    sorted: bool,
    /// Clusters that may have nodes without a machine. A run of releases ends with one pass over the nodes.
    released_from: BTreeSet<String>,
}

impl Simulation {
    /// Creates a simulation from `world`. Operations that are already in progress continue as if their current step had
    /// just begun.
    pub fn new(world: World, pace: Pace) -> Self {
        let mut sim = Self {
            world,
            pace,
            effects: BTreeMap::new(),
            sequence: 0,
            broken: BTreeSet::new(),
            waiting: BTreeSet::new(),
            sorted: false,
            released_from: BTreeSet::new(),
        };
        sim.resume_running_operations();
        sim
    }

    /// Keeps the already sorted nodes in order when new nodes are added.
    pub(crate) fn with_sorted_nodes(self) -> Self {
        Self {
            sorted: true,
            ..self
        }
    }

    fn step_duration_ms(&self, step: StepTime) -> Millis {
        self.pace.duration_ms(step)
    }

    fn schedule_after(&mut self, ms: Millis, effect: Effect) {
        self.sequence += 1;
        let at = self.world.now_ms.saturating_add(ms);
        self.effects.insert((at, self.sequence), effect);
    }

    /// Schedules an event for the node with the given cluster and name.
    fn schedule_for_node(
        &mut self,
        ms: Millis,
        (cluster, node): (&str, &str),
        effect: impl FnOnce(String, String) -> Effect,
    ) {
        self.schedule_after(ms, effect(cluster.to_owned(), node.to_owned()));
    }

    /// Returns the time of the next scheduled event, or `None` if there is none.
    #[must_use]
    pub fn next_effect_ms(&self) -> Option<Millis> {
        self.effects.keys().next().map(|(at_ms, _)| *at_ms)
    }

    /// Iterates over the scheduled events and their times, earliest first.
    pub fn to_come(&self) -> impl Iterator<Item = (Millis, &Effect)> {
        self.effects.iter().map(|((at, _), effect)| (*at, effect))
    }

    /// Advances the clock to `to`, applies all events that are due, and updates the observation timestamps.
    pub fn advance(&mut self, to: Millis) {
        self.world.now_ms = self.world.now_ms.max(to);
        while let Some(entry) = self
            .effects
            .first_entry()
            .filter(|first| first.key().0 <= to)
        {
            let effect = entry.remove();
            if !matches!(effect, Effect::Back(_)) {
                self.remove_released_nodes();
            }
            self.apply_effect(effect);
        }
        self.remove_released_nodes();
        let now = self.world.now_ms;
        self.world.observed.as_of_ms = now;
        for view in self.world.observed.etcd.values_mut() {
            view.as_of_ms = now;
        }
    }

    fn remove_released_nodes(&mut self) {
        while let Some(cluster) = self.released_from.pop_first() {
            self.remove_gone_nodes(&cluster);
        }
    }

    fn cluster(&self, id: &str) -> Option<&ClusterSpec> {
        self.world
            .desired
            .clusters
            .iter()
            .find(|cluster| cluster.id == id)
    }

    fn machine_mut(&mut self, system_id: &str) -> Option<&mut Machine> {
        let observed = &mut self.world.observed;
        observed
            .machine_index(system_id)
            .and_then(|index| observed.machines.get_mut(index))
    }

    /// Returns the machine if it has this status.
    fn machine_with_status_mut(
        &mut self,
        system_id: &str,
        status: MachineStatus,
    ) -> Option<&mut Machine> {
        self.machine_mut(system_id)
            .filter(|machine| machine.status == status)
    }

    fn node_machine_mut(&mut self, cluster: &str, node: &str) -> Option<&mut Machine> {
        let id = self.node_mut(cluster, node)?.system_id.clone()?;
        self.machine_mut(&id)
    }

    fn cluster_record_mut(&mut self, cluster: &str) -> &mut ClusterObs {
        let records = &mut self.world.observed.clusters;
        records.entry(cluster.to_owned()).or_default()
    }

    fn node_mut(&mut self, cluster: &str, id: &str) -> Option<&mut Node> {
        let observed = &mut self.world.observed;
        observed
            .node_index(cluster, id)
            .and_then(|index| observed.nodes.get_mut(index))
    }

    fn etcd_members_mut(&mut self, cluster: &str) -> &mut [EtcdMember] {
        let view = self.world.observed.etcd.get_mut(cluster);
        view.map(|etcd| etcd.members.as_mut_slice())
            .unwrap_or_default()
    }
}

/// Returns a predicate that matches the etcd member on this node.
fn is_member_on_node(node: &str) -> impl Fn(&&mut EtcdMember) -> bool {
    move |member| member.node.as_deref() == Some(node)
}

/// Returns the cluster and node names of an action.
fn cluster_and_node_names(action: &Action) -> (&str, &str) {
    (action.cluster().unwrap_or(""), action.node().unwrap_or(""))
}
