//! Desired state: clusters, gateways and their pools.
use core::fmt;

use super::Opening;
use super::defaults::{default_u8, default_u32, equals_u8, equals_u32};
use crate::prelude::*;
use crate::spec::reader::Read;
use crate::{Id, Machine, Millis, NetSpec, Pct, Rev, Version};

/// Desired state of all clusters and gateways. Change it only through [`admit`](crate::admit()), which validates each
/// request.
#[data(Eq)]
#[serde(deny_unknown_fields)]
pub struct Desired {
    /// Version of the desired state's format, which must be 1.
    #[serde(default = "default_u32::<1>", skip_serializing_if = "equals_u32::<1>")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub schema_version: u32,
    /// Specs of all Private Cloud Gateways.
    #[or_default]
    pub pcgs: Vec<PcgSpec>,
    /// Desired state of each cluster.
    #[or_default]
    pub clusters: Vec<ClusterSpec>,
    /// Machines that are in maintenance. The engine drains their nodes, and skips them until the maintenance ends.
    #[or_default]
    pub maintenance: Vec<MachineSet>,
}

impl Desired {
    /// Iterates over the pools of all clusters and then all gateways, each with its owner's ID.
    pub(crate) fn pools(&self) -> impl Iterator<Item = (&Id, &PoolSpec)> {
        let clusters = self.clusters.iter();
        let of_clusters = clusters.flat_map(|c| c.pools().map(move |pool| (&c.id, pool)));
        of_clusters.chain(self.pcgs.iter().map(|g| (&g.id, &g.pool)))
    }
}

/// Selects MAAS machines by system ID, zone or tag.
#[data(Eq, PartialOrd, Ord)]
pub enum MachineSet {
    /// The machine with this MAAS system ID.
    Machine(String),
    /// All machines in this availability zone.
    Zone(String),
    /// All machines with this MAAS tag.
    Tag(String),
}

impl MachineSet {
    /// Returns whether the set includes `machine`.
    #[must_use]
    pub fn has(&self, machine: &Machine) -> bool {
        match self {
            Self::Machine(id) => machine.system_id == *id,
            Self::Zone(zone) => machine.zone == *zone,
            Self::Tag(tag) => machine.tags.contains(tag),
        }
    }
}

/// Formats the set as, for example, `zone z2`.
impl fmt::Display for MachineSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Machine(id) => write!(f, "machine {id}"),
            Self::Zone(zone) => write!(f, "zone {zone}"),
            Self::Tag(tag) => write!(f, "tag {tag}"),
        }
    }
}

impl Default for Desired {
    fn default() -> Self {
        Self {
            schema_version: 1,
            pcgs: Vec::new(),
            clusters: Vec::new(),
            maintenance: Vec::new(),
        }
    }
}

/// Desired state of a Private Cloud Gateway. The engine treats a gateway as a cluster with only a control-plane pool.
#[data(Eq)]
#[serde(deny_unknown_fields)]
pub struct PcgSpec {
    /// Name of the gateway. The name must be unique among clusters and gateways.
    pub id: Id,
    /// Back end that manages the gateway. Default: `engine`.
    #[or_default]
    pub managed_by: ManagedBy,
    /// Time at which the gateway was requested, in milliseconds since the Unix epoch.
    pub requested_ms: Millis,
    /// The gateway's node pool. It must have the control-plane role and a size of 1 or 3.
    pub pool: PoolSpec,
    /// Subnet and IP address ranges of the gateway.
    #[or_default]
    pub network: NetSpec,
    /// Time at which the gateway's deletion was requested, in milliseconds since the Unix epoch.
    pub delete_requested_ms: Option<Millis>,
    /// Whether a deleted gateway had the same name. If so, the engine ignores the observed record of that gateway.
    #[or_default]
    pub reuses_name: bool,
}

impl PcgSpec {
    /// Creates a spec for an engine-managed gateway with this node pool.
    pub fn new(id: impl Into<Id>, pool: PoolSpec) -> Self {
        Self {
            id: id.into(),
            managed_by: ManagedBy::Engine,
            requested_ms: 0,
            pool,
            network: NetSpec::default(),
            delete_requested_ms: None,
            reuses_name: false,
        }
    }

    /// Sets the request time, in milliseconds since the Unix epoch.
    #[must_use]
    pub const fn requested_ms(mut self, at: Millis) -> Self {
        self.requested_ms = at;
        self
    }

    /// Sets the subnet and IP address ranges.
    #[must_use]
    pub fn network(mut self, network: NetSpec) -> Self {
        self.network = network;
        self
    }
}

/// Desired state of one cluster, in the form that the engine works with.
///
/// A spec contains the cluster's pools and network, and records requests such as a pause or a deletion. Build one in
/// code, or convert a cluster document with its `plan` method.
#[data(Eq)]
#[serde(deny_unknown_fields)]
pub struct ClusterSpec {
    /// Name of the cluster. The name must be unique among clusters and gateways.
    pub id: Id,
    /// Back end that manages the cluster. For Palette and Cluster API, the engine validates, previews and reports
    /// status, but returns no actions. Default: `engine`.
    #[or_default]
    pub managed_by: ManagedBy,
    /// Name of the gateway through which the cluster is created and deleted. If absent, the cluster never waits for a
    /// gateway.
    pub pcg_id: Option<Id>,
    /// Priority when clusters compete for machines, from 0 (highest) to 9 (lowest). Default: 5.
    #[serde(default = "default_u8::<5>", skip_serializing_if = "equals_u8::<5>")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub priority: u8,
    /// Time at which the cluster was requested, in milliseconds since the Unix epoch. Earlier requests are provisioned
    /// first.
    pub requested_ms: Millis,
    /// Subnet and IP address ranges of the cluster.
    #[or_default]
    pub network: NetSpec,
    /// Where the cluster's etcd runs, and whether its members are observable. Default: `stacked`.
    #[or_default]
    pub etcd: Etcd,
    /// The control-plane pool. Absent for machine pools, which have no control plane.
    pub control_plane: Option<PoolSpec>,
    /// The cluster's worker pools.
    #[or_default]
    pub workers: Vec<PoolSpec>,
    /// Names of worker pools, in the order in which to update them. Unlisted pools go last, sorted by name.
    #[or_default]
    pub update_order: Vec<Id>,
    /// Whether the cluster is paused. The engine does not create, replace or remove nodes of a paused cluster.
    #[or_default]
    pub paused: bool,
    /// Allow a control plane of 7 nodes on Palette, where validation otherwise accepts at most 5. Other back ends allow
    /// 7 nodes either way.
    #[or_default]
    pub allow_large_control_plane: bool,
    /// Approval state of changes that replace nodes. Default: `approved`.
    #[or_default]
    pub repave: Repave,
    /// Time of the last resume request, in milliseconds since the Unix epoch. It clears any earlier rolling update
    /// suspension or open circuit breaker.
    pub resumed_ms: Option<Millis>,
    /// Time at which the cluster's deletion was requested, in milliseconds since the Unix epoch.
    pub delete_requested_ms: Option<Millis>,
    /// Time at which an abort of the cluster's provisioning was requested, in milliseconds since the Unix epoch.
    pub abort_requested_ms: Option<Millis>,
    /// The accepted force delete request, if there is one.
    pub force_delete: Option<ForceDelete>,
    /// Whether a deleted cluster had the same name. If so, the engine ignores the observed record of that cluster.
    #[or_default]
    pub reuses_name: bool,
    /// Names of the nodes that an operator has confirmed to be powered off.
    #[or_default]
    pub confirmed_off: BTreeSet<Id>,
    /// The times at which the engine may start to drain a healthy worker, in order and without overlaps. Default: always.
    pub maintenance_windows: Option<Vec<Opening>>,
}

impl ClusterSpec {
    /// Creates a spec for an engine-managed cluster with default settings, no pools and a `requested_ms` of 0.
    ///
    /// ```
    /// # mod palette_maas { pub use lifecycle_core as lifecycle; }
    /// use palette_maas::lifecycle::{ClusterSpec, Erase, OnNoSpare, PoolSpec, Strategy, Version};
    ///
    /// let version = Version::new(1, 33, 4);
    /// let control_plane = PoolSpec::control_plane("cp", 3)
    ///     .k8s_version(version)
    ///     .azs(["z1", "z2", "z3"])
    ///     .on_no_spare(OnNoSpare::FallbackContract);
    /// let gpu = PoolSpec::worker("gpu", 5)
    ///     .k8s_version(version)
    ///     .strategy(Strategy::ContractFirst)
    ///     .max_parallel(2)
    ///     .erase(Erase::Quick)
    ///     .resource_pool("gpu")
    ///     .tags(["nvme"])
    ///     .minimum(32, 131_072, 1000);
    /// let cluster = ClusterSpec::new("prod").pcg("gateway-1").control_plane(control_plane).worker(gpu);
    ///
    /// let sizes: Vec<u32> = cluster.pools().map(|pool| pool.size).collect();
    /// assert_eq!(sizes, [3, 5]);
    /// ```
    pub fn new(id: impl Into<Id>) -> Self {
        Self {
            id: id.into(),
            managed_by: ManagedBy::default(),
            pcg_id: None,
            priority: 5,
            requested_ms: 0,
            network: NetSpec::default(),
            etcd: Etcd::default(),
            control_plane: None,
            workers: Vec::new(),
            update_order: Vec::new(),
            paused: false,
            allow_large_control_plane: false,
            repave: Repave::default(),
            resumed_ms: None,
            delete_requested_ms: None,
            abort_requested_ms: None,
            force_delete: None,
            reuses_name: false,
            confirmed_off: BTreeSet::new(),
            maintenance_windows: None,
        }
    }

    /// Returns the pool's index in `update_order`. Unlisted pools come last.
    pub(crate) fn update_order_index(&self, pool: &str) -> usize {
        let order = &self.update_order;
        let place = order.iter().position(|name| name == pool);
        place.unwrap_or(order.len())
    }

    /// Sets the control-plane pool.
    #[must_use]
    pub fn control_plane(mut self, pool: PoolSpec) -> Self {
        self.control_plane = Some(pool);
        self
    }

    /// Adds a worker pool.
    #[must_use]
    pub fn worker(mut self, pool: PoolSpec) -> Self {
        self.workers.push(pool);
        self
    }

    /// Sets Palette as the cluster's back end.
    #[must_use]
    pub fn managed_by_palette(mut self) -> Self {
        self.managed_by = ManagedBy::Palette;
        self
    }

    /// Sets the gateway through which the cluster is created and deleted.
    #[must_use]
    pub fn pcg(mut self, id: impl Into<Id>) -> Self {
        self.pcg_id = Some(id.into());
        self
    }

    /// Sets the request time, in milliseconds since the Unix epoch.
    #[must_use]
    pub fn requested_ms(mut self, at: Millis) -> Self {
        self.requested_ms = at;
        self
    }

    /// Sets the subnet and IP address ranges.
    #[must_use]
    pub fn network(mut self, network: NetSpec) -> Self {
        self.network = network;
        self
    }

    /// Iterates over all pools: the control plane first, then the worker pools in order.
    pub fn pools(&self) -> impl Iterator<Item = &PoolSpec> {
        self.control_plane.iter().chain(&self.workers)
    }

    /// Returns the pool with this name, if there is one.
    #[must_use]
    pub fn pool(&self, id: &str) -> Option<&PoolSpec> {
        self.pools().find(|p| p.id == id)
    }
}

/// The back end that creates and updates a cluster or gateway.
#[data(Copy, Default, Eq, PartialOrd, Ord, Read)]
pub enum ManagedBy {
    /// Your own code manages the nodes, by running the actions that the palette-maas lifecycle engine returns against
    /// MAAS.
    #[default]
    Engine,
    /// Spectro Cloud Palette manages the nodes.
    Palette,
    /// Cluster API with the MAAS provider manages the nodes, without Palette.
    ClusterApi,
}

impl ManagedBy {
    /// Returns whether Cluster API controllers replace the nodes. This includes Palette, which runs them.
    pub(crate) const fn follows_cluster_api(self) -> bool {
        !matches!(self, Self::Engine)
    }
}

/// Where a cluster's etcd runs, and whether its members are observable.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum Etcd {
    /// etcd runs on the control-plane nodes, and the caller reports its members.
    #[default]
    Stacked,
    /// etcd runs outside the cluster's nodes.
    External,
    /// etcd runs on the control-plane nodes, but the caller cannot report its members. The engine never removes a
    /// control-plane node.
    Opaque,
}

/// Approval state of a repave, which is a change that replaces nodes.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum Repave {
    /// The change is approved, and nodes are replaced.
    #[default]
    Approved,
    /// The change is waiting for approval. Nodes stay at the last approved revision.
    Pending,
    /// The change was rejected. Nodes stay at the last approved revision. To approve the change after all, set
    /// `repave` in the stored spec, or request the change again as `pending`.
    Reverted,
}

/// Palette role of the user who makes a request. Only admins can force-delete a cluster.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum Role {
    /// A Palette tenant administrator.
    TenantAdmin,
    /// A Palette project administrator.
    ProjectAdmin,
    /// Any user who is not a tenant admin or project admin.
    #[default]
    Other,
}

/// Record of an accepted force delete request.
#[data(Eq)]
#[serde(deny_unknown_fields)]
pub struct ForceDelete {
    /// Time at which the request was accepted, in milliseconds since the Unix epoch.
    pub requested_ms: Millis,
    /// Role of the user who requested the force delete.
    pub actor_role: Role,
    /// Free-text reason for the force delete.
    #[or_default]
    pub reason: String,
}

impl ForceDelete {
    /// Creates the record of a force delete that was requested at this time.
    #[must_use]
    pub fn new(requested_ms: Millis, actor_role: Role, reason: impl Into<String>) -> Self {
        Self {
            requested_ms,
            actor_role,
            reason: reason.into(),
        }
    }
}

/// Whether a pool contains control-plane nodes or worker nodes.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum PoolRole {
    /// Control-plane nodes. `master` is accepted as an alias on input.
    #[serde(alias = "master")]
    ControlPlane,
    /// The pool's nodes are Kubernetes workers.
    Worker,
}

/// Desired state of a pool of identically configured nodes.
///
/// A spec sets the pool's size, its machine constraints and its rolling update strategy. Changing `revision` replaces
/// the nodes, whereas changing `inplace_revision` updates them in place.
#[data(Eq)]
#[serde(deny_unknown_fields)]
pub struct PoolSpec {
    /// Name of the pool. Must be unique in the cluster.
    pub id: Id,
    /// Whether this is the control-plane pool or a worker pool.
    pub role: PoolRole,
    /// Desired number of nodes in the pool.
    pub size: u32,
    /// Hash of the desired node configuration, such as the image and Kubernetes version. Nodes with a different
    /// revision are outdated.
    pub revision: Rev,
    /// The last approved revision. It remains the target while a repave is pending or reverted.
    pub approved_revision: Option<Rev>,
    /// The Kubernetes version of the pool's desired configuration (`revision`).
    pub k8s_version: Option<Version>,
    /// The Kubernetes version of the pool's last approved configuration (`approved_revision`).
    pub approved_k8s_version: Option<Version>,
    /// Hash of the desired labels and taints. A change is applied to running nodes without replacing them.
    pub inplace_revision: Option<Rev>,
    /// Time of the last resume request for this pool, in milliseconds since the Unix epoch.
    pub resumed_ms: Option<Millis>,
    /// Rolling update strategy for replacing outdated nodes. Default: `expand_first`.
    #[or_default]
    pub strategy: Strategy,
    /// Action to take if an Expand First rolling update finds no free machine for the new node. Default: `wait`.
    #[or_default]
    pub on_no_spare: OnNoSpare,
    /// Maximum number of nodes that are replaced at the same time. Must be at least 1, and exactly 1 for a control
    /// plane. Default: 1.
    #[serde(default = "default_u32::<1>", skip_serializing_if = "equals_u32::<1>")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub max_parallel: u32,
    /// Minimum time between two node replacements, in seconds. Worker pools only. Default: 0.
    #[or_default]
    pub node_repave_interval_s: u32,
    /// Do not replace outdated nodes. Worker pools only. Default: `false`.
    #[or_default]
    pub skip_update: bool,
    /// Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. Worker pools
    /// only. Default: `40%`.
    #[serde(
        default = "default_max_unhealthy",
        skip_serializing_if = "is_default_max_unhealthy"
    )]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub max_unhealthy: Pct,
    /// Time allowed for draining a node, in seconds. Default: 900.
    #[serde(
        default = "default_u32::<900>",
        skip_serializing_if = "equals_u32::<900>"
    )]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub drain_deadline_s: u32,
    /// Action to take if draining a node takes longer than `drain_deadline_s`. Default: `wait`.
    #[or_default]
    pub on_drain_deadline: OnDrainDeadline,
    /// How to erase the disks when a machine is released. Default: `none`.
    #[or_default]
    pub erase: Erase,
    /// Whether machines that are being released still count toward the pool's machine limit. Default: `true`, unless
    /// `erase` is `secure`, which takes hours.
    pub hold_returning: Option<bool>,
    /// MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool.
    pub resource_pool: String,
    /// MAAS availability zones to spread the nodes across. Default: any zone.
    #[or_default]
    pub azs: Vec<String>,
    /// Prefix of the MAAS tags that identify a failure domain within a zone, such as `rack-`. Nodes are also spread
    /// across these domains.
    pub spread_by: Option<String>,
    /// Minimum number of CPU cores per machine. Default: 1.
    #[serde(default = "default_u32::<1>", skip_serializing_if = "equals_u32::<1>")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub min_cpu: u32,
    /// Minimum memory per machine, in MiB. Default: 0.
    #[or_default]
    pub min_mem_mib: u32,
    /// Minimum size of a machine's boot disk, in GB. Default: 0.
    #[or_default]
    pub min_disk_gb: u32,
    /// CPU architecture that a machine must have, in MAAS notation, such as `amd64/generic`. Default: any architecture.
    pub arch: Option<String>,
    /// MAAS tags that a machine must have. A machine needs all of the listed tags.
    #[or_default]
    pub tags: Vec<String>,
    /// Allocate only machines whose `reservation` has this value. If absent, allocate only unreserved machines.
    pub reservation: Option<String>,
    /// Machines that this pool cannot use even if they meet its constraints: the reason, keyed by system ID. The pool
    /// does not allocate them, but other pools can. Listing a machine that is in use does not replace its node.
    #[or_default]
    pub unusable_machines: BTreeMap<String, String>,
    /// ID of the subnet for the pool's nodes. Default: the cluster's subnet.
    pub subnet: Option<Id>,
    /// Kubernetes labels for the nodes. The engine validates them, and the caller applies them when `inplace_revision`
    /// changes.
    #[or_default]
    pub labels: BTreeMap<String, String>,
    /// Kubernetes taints for the nodes. The engine validates them, and the caller applies them when `inplace_revision`
    /// changes.
    #[or_default]
    pub taints: Vec<Taint>,
    /// Allow workloads to be scheduled on the nodes. Control-plane pools only. Default: `false`.
    #[or_default]
    pub allow_workloads: bool,
}

pub(crate) fn default_max_unhealthy() -> Pct {
    Pct::Percent(40)
}
#[allow(clippy::trivially_copy_pass_by_ref)]
fn is_default_max_unhealthy(p: &Pct) -> bool {
    *p == default_max_unhealthy()
}

/// # Examples
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{Machine, PoolSpec, Strategy};
///
/// let pool = PoolSpec::worker("db", 3).minimum(8, 32_768, 500).strategy(Strategy::ContractFirst);
/// assert!(Machine::ready("m1", "z1", 16, 65_536, 500).fits(&pool));
/// assert!(!Machine::ready("m2", "z1", 4, 65_536, 500).fits(&pool));
/// ```
impl PoolSpec {
    /// Creates a pool with default settings: revision `r1`, and any machine in the MAAS resource pool `default`.
    pub fn new(id: impl Into<Id>, role: PoolRole, size: u32) -> Self {
        Self {
            id: id.into(),
            role,
            size,
            revision: "r1".into(),
            approved_revision: None,
            k8s_version: None,
            approved_k8s_version: None,
            inplace_revision: None,
            resumed_ms: None,
            strategy: Strategy::default(),
            on_no_spare: OnNoSpare::default(),
            max_parallel: 1,
            node_repave_interval_s: 0,
            skip_update: false,
            max_unhealthy: default_max_unhealthy(),
            drain_deadline_s: 900,
            on_drain_deadline: OnDrainDeadline::default(),
            erase: Erase::default(),
            hold_returning: None,
            resource_pool: "default".into(),
            azs: Vec::new(),
            spread_by: None,
            min_cpu: 1,
            min_mem_mib: 0,
            min_disk_gb: 0,
            arch: None,
            tags: Vec::new(),
            reservation: None,
            unusable_machines: BTreeMap::new(),
            subnet: None,
            labels: BTreeMap::new(),
            taints: Vec::new(),
            allow_workloads: false,
        }
    }

    /// Creates a control-plane pool of `size` nodes with default settings.
    pub fn control_plane(id: impl Into<Id>, size: u32) -> Self {
        Self::new(id, PoolRole::ControlPlane, size)
    }

    /// Creates a worker pool of `size` nodes with default settings.
    pub fn worker(id: impl Into<Id>, size: u32) -> Self {
        Self::new(id, PoolRole::Worker, size)
    }

    /// Sets the desired revision. Nodes with a different revision are replaced.
    #[must_use]
    pub fn revision(mut self, rev: impl Into<Rev>) -> Self {
        self.revision = rev.into();
        self
    }

    /// Sets the Kubernetes version of new nodes. To replace the existing nodes, also change the revision.
    #[must_use]
    pub const fn k8s_version(mut self, version: Version) -> Self {
        self.k8s_version = Some(version);
        self
    }

    /// Sets the pool's rolling update strategy.
    #[must_use]
    pub const fn strategy(mut self, strategy: Strategy) -> Self {
        self.strategy = strategy;
        self
    }

    /// Sets what an Expand First update does if no spare machine matches.
    #[must_use]
    pub const fn on_no_spare(mut self, rule: OnNoSpare) -> Self {
        self.on_no_spare = rule;
        self
    }

    /// Sets the MAAS resource pool to allocate from.
    #[must_use]
    pub fn resource_pool(mut self, name: impl Into<String>) -> Self {
        self.resource_pool = name.into();
        self
    }

    /// Sets the MAAS availability zones to spread the nodes across.
    #[must_use]
    pub fn azs<S: Into<String>>(mut self, zones: impl IntoIterator<Item = S>) -> Self {
        self.azs = zones.into_iter().map(Into::into).collect();
        self
    }

    /// Sets the minimum CPU cores, memory (MiB) and boot disk size (GB) of a machine.
    #[must_use]
    pub const fn minimum(mut self, cpu: u32, mem_mib: u32, disk_gb: u32) -> Self {
        self.min_cpu = cpu;
        self.min_mem_mib = mem_mib;
        self.min_disk_gb = disk_gb;
        self
    }

    /// Sets the MAAS tags that a machine must have.
    #[must_use]
    pub fn tags<S: Into<String>>(mut self, tags: impl IntoIterator<Item = S>) -> Self {
        self.tags = tags.into_iter().map(Into::into).collect();
        self
    }

    /// Sets the maximum number of nodes that are replaced at the same time. Worker pools only.
    #[must_use]
    pub const fn max_parallel(mut self, nodes: u32) -> Self {
        self.max_parallel = nodes;
        self
    }

    /// Sets how to erase the disks when a machine is released.
    #[must_use]
    pub const fn erase(mut self, how: Erase) -> Self {
        self.erase = how;
        self
    }

    /// Returns whether the desired revision and version equal the last approved ones.
    pub(crate) fn is_approved(&self) -> bool {
        self.approved_revision.as_ref() == Some(&self.revision)
            && self.approved_k8s_version == self.k8s_version
    }

    /// Returns the machine's failure domain: its zone, and its tag that matches `spread_by`.
    pub(crate) fn machine_failure_domain<'m>(&self, machine: &'m Machine) -> FailureDomain<'m> {
        let finer = self.spread_by.as_ref().and_then(|start| {
            let mut tags = machine.tags.iter();
            tags.find(|tag| tag.starts_with(start.as_str()))
        });
        (machine.zone.as_str(), finer.map(String::as_str))
    }

    /// Returns the maximum surge and maximum unavailable nodes of a rolling update.
    ///
    /// Expand First gives `(max_parallel, 0)`, and Contract First `(0, max_parallel)`. A custom strategy that rounds to
    /// `(0, 0)` gives `(0, 1)`.
    pub(crate) fn surge_and_unavailable(&self) -> (u32, u32) {
        let parallel = match self.role {
            PoolRole::ControlPlane => 1,
            PoolRole::Worker => self.max_parallel.max(1),
        };
        match self.strategy {
            Strategy::ExpandFirst => (parallel, 0),
            Strategy::ContractFirst => (0, parallel),
            Strategy::Custom {
                max_surge,
                max_unavailable,
            } => match (max_surge.up(self.size), max_unavailable.down(self.size)) {
                (0, 0) => (0, 1),
                both => both,
            },
        }
    }

    /// Raises `max_parallel` to what a custom strategy needs. Palette stores only the strategy.
    #[doc(hidden)]
    pub fn fit_max_parallel_to_strategy(&mut self) {
        let (surge, unavailable) = self.surge_and_unavailable();
        self.max_parallel = self.max_parallel.max(surge).max(unavailable);
    }

    /// Returns whether machines that are being released count toward the pool's machine limit, applying the default of
    /// `hold_returning`.
    #[must_use]
    pub fn holds_returning(&self) -> bool {
        self.hold_returning.unwrap_or(self.erase != Erase::Secure)
    }
}

/// A failure domain: a zone, and optionally a tag that identifies a domain within it.
pub(crate) type FailureDomain<'m> = (&'m str, Option<&'m str>);

/// Rolling update strategy for replacing outdated nodes.
#[data(Copy, Default, Eq, Hash)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Strategy {
    /// Expand First: create a new node on a spare machine, then remove an old node.
    #[default]
    ExpandFirst,
    /// Contract First: remove an old node, then create its replacement, so that no spare machine is needed.
    ContractFirst,
    /// Set your own limits for extra and unavailable nodes during a rolling update. A control plane cannot use custom
    /// limits.
    Custom {
        /// Maximum number of extra nodes, beyond the pool's size, during a rolling update. The limit is a number, or a
        /// percentage of the pool's size (rounded up).
        max_surge: Pct,
        /// Maximum number of unavailable nodes during a rolling update. The limit is a number, or a percentage of the
        /// pool's size (rounded down).
        max_unavailable: Pct,
    },
}

/// Action to take if an Expand First rolling update finds no free machine for the new node.
#[data(Copy, Default, Eq, Read)]
pub enum OnNoSpare {
    /// Wait until a spare machine is available.
    #[default]
    Wait,
    /// Switch to Contract First: remove an old node before creating its replacement.
    FallbackContract,
    /// Reject the update if no spare machine is available. An update that was already accepted waits for a spare
    /// machine instead.
    Refuse,
}

/// Action to take if draining a node takes longer than the pool's drain deadline.
#[data(Copy, Default, Eq, Read)]
pub enum OnDrainDeadline {
    /// Keep waiting until the drain completes.
    #[default]
    Wait,
    /// Remove the node even though pods remain, ignoring PodDisruptionBudgets.
    Force,
}

/// How MAAS erases a machine's disks when it is released.
#[data(Copy, Default, Eq, PartialOrd, Ord, Read)]
pub enum Erase {
    /// Do not erase the disks.
    #[default]
    None,
    /// Wipe only the partition tables and the start and end of each disk.
    Quick,
    /// Use each disk's secure erase feature, or overwrite the whole disk if it has none.
    Secure,
}

/// A Kubernetes node taint.
#[data(Eq, PartialOrd, Ord, Read)]
#[serde(deny_unknown_fields)]
pub struct Taint {
    /// Key of the taint, such as `example.com/gpu`.
    pub key: String,
    /// Optional value of the taint.
    pub value: Option<String>,
    /// Effect of the taint: `NoSchedule`, `PreferNoSchedule` or `NoExecute`.
    pub effect: String,
}

impl Taint {
    /// Creates the taint `key=value:effect`. An empty value means none.
    #[must_use]
    pub fn new(
        key: impl Into<String>,
        value: impl Into<String>,
        effect: impl Into<String>,
    ) -> Self {
        Self {
            key: key.into(),
            value: Some(value.into()).filter(|value| !value.is_empty()),
            effect: effect.into(),
        }
    }
}
