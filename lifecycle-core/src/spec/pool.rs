//! The control-plane and worker pools of a cluster document.

use super::MachineConditions;
use super::machine_pools::IN_MEMORY_DEPLOY_MIN_MIB;
use super::pool_overrides::read_override;
use super::reader::{Fields, New, Read, Reader};
use super::tree::{Node, Value};
use crate::prelude::*;
use crate::{Code, Erase, Finding, ManagedBy, OnDrainDeadline, OnNoSpare, Pct, Strategy, Taint};

/// Constraints for the MAAS machines of a node pool. A machine must meet all of them.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = reject_other_memory_units)]
pub struct MachineRequirements {
    /// MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool.
    pub resource_pool: String,
    /// MAAS availability zones to spread the nodes across. Default: any zone.
    #[or_default]
    pub availability_zones: Vec<String>,
    /// Prefix of the MAAS tags that identify a failure domain within a zone, such as `rack-`. With `managed_by:
    /// engine`, nodes are spread across the tagged failure domains as well as across zones. Palette and Cluster API do
    /// not support this field.
    pub spread_by: Option<String>,
    /// Minimum number of CPU cores that a machine must have.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub min_cpu: u32,
    /// Minimum memory that a machine must have, in MiB.
    pub min_memory_mib: u32,
    /// Minimum size of a machine's boot disk, in GB (10⁹ bytes). Palette does not select machines by disk size, so also
    /// select them with a MAAS tag or resource pool. Default: no minimum, or 65 for a gateway.
    #[or_default]
    pub min_disk_gb: u32,
    /// CPU architecture of the machines: `amd64` or `arm64`. Palette does not select machines by architecture, so also
    /// select them with a MAAS tag or resource pool. Default: `amd64`.
    #[or_default]
    pub arch: Arch,
    /// MAAS tags that a machine must have. A machine needs all of the listed tags, but Palette versions before 4.9.14
    /// request only the last tag from MAAS. Default: none.
    #[or_default]
    pub tags: Vec<String>,
}

impl MachineRequirements {
    /// Checks whether the pool can use in-memory deployment with this back end.
    pub(super) fn check_in_memory_support(&self, by: ManagedBy, pool: &str) -> Option<Finding> {
        if by != ManagedBy::ClusterApi {
            let message = "`in_memory` is supported only with Cluster API";
            let finding = Finding::new(Code::Unsupported, format!("{pool}/in_memory"), message);
            return Some(finding.hint("remove `in_memory`, or set `managed_by: cluster_api`"));
        }
        (self.min_memory_mib < IN_MEMORY_DEPLOY_MIN_MIB).then(|| {
            let mib = self.min_memory_mib;
            let message = format!("{mib} MiB is too little memory for in-memory deployment");
            let path = format!("{pool}/machines/min_memory_mib");
            let hint = format!("set `min_memory_mib` to at least {IN_MEMORY_DEPLOY_MIN_MIB}");
            Finding::new(Code::SmallMemory, path, message).hint(hint)
        })
    }

    /// Returns the effective constraints for the pool's nodes. If `on_vm_hosts` is true and `min_disk_gb` is 0, the
    /// disk size becomes [`VIRTUAL_DISK_GB`].
    #[must_use]
    pub fn of_nodes(&self, on_vm_hosts: bool) -> Self {
        let mut machines = self.clone();
        if on_vm_hosts && machines.min_disk_gb == 0 {
            machines.min_disk_gb = VIRTUAL_DISK_GB;
        }
        machines
    }

    /// Warns about a value such as `min_memory_mib: 8`, which was probably meant as GiB.
    pub(super) fn memory_unit_warning(&self, pool: &str) -> Option<Finding> {
        let mib = self.min_memory_mib;
        (1..256).contains(&mib).then(|| {
            let message =
                format!("`min_memory_mib` is only {mib} MiB, which every machine exceeds");
            let path = format!("{pool}/machines/min_memory_mib");
            let hint = format!(
                "if you meant {mib} GiB, set `min_memory_mib: {}`",
                mib * 1024
            );
            Finding::new(Code::SmallMemory, path, message).hint(hint)
        })
    }
}

/// Converts the constraints, except for `spread_by`, which belongs in
/// [`PoolSpec::spread_by`](crate::PoolSpec::spread_by).
impl From<&MachineRequirements> for MachineConditions {
    fn from(machines: &MachineRequirements) -> Self {
        Self {
            resource_pool: machines.resource_pool.clone(),
            availability_zones: machines.availability_zones.clone(),
            min_cpu: machines.min_cpu,
            min_memory_mib: machines.min_memory_mib,
            min_disk_gb: machines.min_disk_gb,
            arch: Some(machines.arch.maas_name().to_owned()),
            tags: machines.tags.clone(),
        }
    }
}

/// Default disk size of a virtual machine, in GB. Palette and the Cluster API MAAS provider use the same default.
pub const VIRTUAL_DISK_GB: u32 = 60;

/// Returns the reservation name that keeps other pools from allocating this pool's virtual machines, or `None` if
/// `on_vm_hosts` is false.
#[must_use]
pub fn reserved_for(pool: &str, on_vm_hosts: bool) -> Option<String> {
    on_vm_hosts.then(|| format!("virtual machines of {pool}"))
}

/// CPU architecture of a pool's machines.
#[data(Copy, Default, Eq, Read)]
pub enum Arch {
    /// The 64-bit x86 architecture.
    #[default]
    Amd64,
    /// The 64-bit ARM architecture.
    Arm64,
}

impl Arch {
    /// Returns the architecture in MAAS notation, such as `amd64/generic`.
    #[must_use]
    pub const fn maas_name(self) -> &'static str {
        match self {
            Self::Amd64 => "amd64/generic",
            Self::Arm64 => "arm64/generic",
        }
    }
}

/// The `control_plane` section of a cluster document: size, machine constraints and update settings.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = check_control_plane_fields)]
pub struct ControlPlaneDocument {
    /// Name of the control-plane pool. With `managed_by: engine`, the pool's nodes are named `{name}-1`, `{name}-2` and
    /// so on. Default: `control-plane`.
    #[serde(default = "default_control_plane_name")]
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// Number of control-plane nodes: 1, 3, 5 or 7.
    pub size: u32,
    /// Constraints for allocating the pool's MAAS machines.
    pub machines: MachineRequirements,
    /// Deploy the nodes to memory (ephemeral deployment) without writing to the disks. In-memory nodes require Cluster
    /// API and at least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release
    /// series. Default: `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub in_memory: bool,
    /// Run the nodes as virtual machines that MAAS creates on its VM hosts. For virtual nodes, the minimums in
    /// `machines` set the size of each VM, and the disk defaults to 60 GB. The resource pool, zones and tags in
    /// `machines` select the VM hosts. Default: `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub on_vm_hosts: bool,
    /// Strategy for replacing outdated nodes: `expand_first`, or `contract_first` (requires at least 3 nodes).
    /// Default: `expand_first`.
    #[or_default]
    pub rolling_update: Strategy,
    /// Action to take if an Expand First rolling update finds no free machine for the new node: `wait`,
    /// `fallback_contract` or `refuse`. After an update has started, Palette and Cluster API always wait for a free
    /// machine. Default: `wait`.
    #[or_default]
    pub on_no_spare: OnNoSpare,
    /// Time allowed for draining a node, in seconds. Palette does not support this field. Default: 900.
    #[serde(default = "default_drain_deadline_s")]
    pub drain_deadline_s: u32,
    /// Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
    /// node's removal despite PodDisruptionBudgets. Palette does not support this field. Default: `wait`.
    #[or_default]
    pub on_drain_deadline: OnDrainDeadline,
    /// How to erase the disks when a machine is released: `none`, `quick` or `secure`. This field applies only with
    /// `managed_by: engine`. With Palette and Cluster API, MAAS and the Cluster API provider control erasure. Default:
    /// `none`.
    #[or_default]
    pub erase: Erase,
    /// Kubernetes labels to set on the pool's nodes. Default: none.
    #[or_default]
    pub labels: BTreeMap<String, String>,
    /// Kubernetes annotations that Palette sets on the pool's nodes. Default: none.
    pub annotations: Option<BTreeMap<String, String>>,
    /// Kubernetes taints to set on the pool's nodes. Default: none.
    #[or_default]
    pub taints: Vec<Taint>,
    /// Allow workloads to be scheduled on the control-plane nodes. Default: `false`.
    #[or_default]
    pub allow_workloads: bool,
    /// Allow a control plane of 7 nodes on Palette. Without this field, validation rejects a Palette cluster with more
    /// than 5 control-plane nodes. Cluster API allows 7 nodes either way. Default: `false`.
    #[or_default]
    pub allow_large_control_plane: bool,
    /// Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. A value of 0
    /// disables the replacement of unhealthy nodes. Only Cluster API uses this field.
    /// In a pool of one or two, `40%` allows one node. Default: `40%`.
    // Omitted if it has the default value, so that stored documents and saved plans do not change.
    #[serde(
        default = "default_max_unhealthy",
        skip_serializing_if = "is_default_max_unhealthy"
    )]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub max_unhealthy: Pct,
    /// YAML text with the `MachineHealthCheck` settings that Palette uses for this pool, such as `maxUnhealthy` and
    /// `nodeStartupTimeout`. Changing the settings replaces the pool's nodes. An empty string removes the override.
    #[read(with = read_override)]
    pub health_check_override: Option<String>,
}

/// One entry of `workers` in a cluster document: a pool of identically configured worker nodes.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = check_worker_fields)]
pub struct WorkerPoolDocument {
    /// Name of the pool, which must be unique in the cluster. With `managed_by: engine`, the pool's nodes are named
    /// `{name}-1`, `{name}-2` and so on.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// Number of nodes in the pool. If `min_size` and `max_size` are set, `size` is only the initial number, and the
    /// cluster autoscaler resizes the pool afterwards.
    pub size: u32,
    /// Minimum number of nodes for autoscaling. If you set this field, also set `max_size`.
    pub min_size: Option<u32>,
    /// Maximum number of nodes for autoscaling. Autoscaling also requires `min_size`, and a cluster autoscaler that
    /// runs in the cluster.
    pub max_size: Option<u32>,
    /// Hostnames of the nodes to remove first when the pool is scaled down. By default, Palette or Cluster API chooses
    /// which nodes to remove.
    #[or_default]
    pub remove_first: Vec<String>,
    /// Constraints for allocating the pool's MAAS machines.
    pub machines: MachineRequirements,
    /// Deploy the nodes to memory (ephemeral deployment) without writing to the disks. In-memory nodes require Cluster
    /// API and at least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release
    /// series. Default: `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub in_memory: bool,
    /// Run the nodes as virtual machines that MAAS creates on its VM hosts. For virtual nodes, the minimums in
    /// `machines` set the size of each VM, and the disk defaults to 60 GB. The resource pool, zones and tags in
    /// `machines` select the VM hosts. Default: `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub on_vm_hosts: bool,
    /// Strategy for replacing outdated nodes: `expand_first`, `contract_first`, or `custom` with `max_surge` and
    /// `max_unavailable`. Default: `expand_first`.
    #[or_default]
    pub rolling_update: Strategy,
    /// Action to take if an Expand First rolling update finds no free machine for the new node: `wait`,
    /// `fallback_contract` or `refuse`. After an update has started, Palette and Cluster API always wait for a free
    /// machine. Default: `wait`.
    #[or_default]
    pub on_no_spare: OnNoSpare,
    /// Maximum number of nodes that are replaced at the same time. Palette takes its limit from `rolling_update`
    /// instead of this field. Default: 1.
    #[serde(default = "default_max_parallel")]
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub max_parallel: u32,
    /// Minimum time between two node replacements, in seconds. Default: 0.
    #[or_default]
    pub node_repave_interval_s: u32,
    /// Do not replace the pool's outdated nodes. With Palette, the pool's nodes keep their current versions while this
    /// field is `true`, and are replaced when you set it to `false`. A change of the pool's own `machines` or overrides
    /// still replaces them. Default: `false`.
    #[or_default]
    pub skip_update: bool,
    /// Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. With Cluster
    /// API, a value of 0 disables the replacement of unhealthy nodes. Palette does not support this
    /// field. In a pool of one or two, `40%` allows one node. Default: `40%`.
    #[serde(default = "default_max_unhealthy")]
    pub max_unhealthy: Pct,
    /// Time allowed for draining a node, in seconds. Palette does not support this field. Default: 900.
    #[serde(default = "default_drain_deadline_s")]
    pub drain_deadline_s: u32,
    /// Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
    /// node's removal despite PodDisruptionBudgets. Palette does not support this field. Default: `wait`.
    #[or_default]
    pub on_drain_deadline: OnDrainDeadline,
    /// How to erase the disks when a machine is released: `none`, `quick` or `secure`. This field applies only with
    /// `managed_by: engine`. With Palette and Cluster API, MAAS and the Cluster API provider control erasure. Default:
    /// `none`.
    #[or_default]
    pub erase: Erase,
    /// Kubernetes labels to set on the pool's nodes. Default: none.
    #[or_default]
    pub labels: BTreeMap<String, String>,
    /// Kubernetes annotations that Palette sets on the pool's nodes. Default: none.
    pub annotations: Option<BTreeMap<String, String>>,
    /// Kubernetes taints to set on the pool's nodes. Default: none.
    #[or_default]
    pub taints: Vec<Taint>,
    /// YAML text with the `MachineHealthCheck` settings that Palette uses for this pool, such as `maxUnhealthy` and
    /// `nodeStartupTimeout`. Changing the settings replaces the pool's nodes. An empty string removes the override.
    #[read(with = read_override)]
    pub health_check_override: Option<String>,
    /// YAML text that overrides the kubeadm settings of the Kubernetes pack for this pool, such as `kubeletExtraArgs`
    /// and `preKubeadmCommands`. Changing the settings replaces the pool's nodes. An empty string removes the override.
    #[read(with = read_override)]
    #[sensitive]
    pub kubeadm_override: Option<String>,
}

impl WorkerPoolDocument {
    /// Returns `(min_size, max_size)` if the pool is autoscaled. Returns `None` if either is unset, or if both equal
    /// `size`.
    #[must_use]
    pub fn bounds(&self) -> Option<(u32, u32)> {
        let bounds = self.min_size.zip(self.max_size);
        bounds.filter(|bounds| *bounds != (self.size, self.size))
    }

    /// Returns `size`, or the nearest autoscaling bound if `size` is outside the bounds.
    #[doc(hidden)]
    #[must_use]
    pub fn initial_size(&self) -> u32 {
        self.bounds()
            .map_or(self.size, |(min, max)| self.size.max(min).min(max))
    }

    /// Validates `min_size`, `max_size` and `remove_first`, which are not part of the engine's spec.
    pub(super) fn first_field_error(&self, by: ManagedBy, index: usize) -> Option<Finding> {
        let (field, message, hint) = match (self.min_size, self.max_size) {
            _ if by == ManagedBy::Engine && !self.remove_first.is_empty() => (
                "remove_first",
                "`remove_first` is not supported with `managed_by: engine`".to_owned(),
                "remove `remove_first`",
            ),
            (None, None) => return None,
            _ if by == ManagedBy::Engine => (
                "min_size",
                "autoscaling is not supported with `managed_by: engine`".to_owned(),
                "remove `min_size` and `max_size`",
            ),
            (Some(_), None) | (None, Some(_)) => (
                if self.min_size.is_some() {
                    "min_size"
                } else {
                    "max_size"
                },
                "an autoscaled pool requires both `min_size` and `max_size`".to_owned(),
                "set both fields, or remove both",
            ),
            (Some(least), Some(most)) if least > most || most == 0 => (
                "max_size",
                format!("`max_size` must be at least {}, found {most}", least.max(1)),
                "increase `max_size`",
            ),
            _ => return None,
        };

        Some(Finding::new(Code::Invalid, format!("/workers/{index}/{field}"), message).hint(hint))
    }
}

fn reject_other_memory_units(f: &mut Fields<'_, '_>) {
    for name in ["min_memory_gb", "min_memory_mb"] {
        let hint = "use `min_memory_mib` instead, such as `min_memory_mib: 16384` for 16 GiB";
        f.reject_field(name, "memory must be specified in MiB", hint);
    }
}

fn check_control_plane_fields(f: &mut Fields<'_, '_>) {
    for name in [
        "kubeadm_override",
        "max_parallel",
        "node_repave_interval_s",
        "skip_update",
    ] {
        let message = format!("`{name}` is allowed only in worker pools");
        let hint = "remove it from the control plane";
        f.reject_field(name, &message, hint);
    }
}

fn check_worker_fields(f: &mut Fields<'_, '_>) {
    let message = "`allow_workloads` is allowed only for the control plane";
    let hint = "remove it: worker nodes always run workloads";
    f.reject_field("allow_workloads", message, hint);
}

fn default_control_plane_name() -> String {
    "control-plane".to_owned()
}
const fn default_drain_deadline_s() -> u32 {
    900
}
const fn default_max_parallel() -> u32 {
    1
}
const fn default_max_unhealthy() -> Pct {
    Pct::Percent(40)
}
#[allow(clippy::trivially_copy_pass_by_ref)]
fn is_default_max_unhealthy(pct: &Pct) -> bool {
    *pct == default_max_unhealthy()
}
#[derive(Read)]
struct Custom {
    max_surge: Pct,
    max_unavailable: Pct,
}

impl Read for Strategy {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let Value::Map(_) = node.value else {
            let words = [
                ("expand_first", Self::ExpandFirst),
                ("contract_first", Self::ContractFirst),
            ];
            return reader.one_of(node, path, &words);
        };
        let mut f = reader.fields(node, path)?;
        let custom = f.required("custom", Custom::read);
        f.finish();
        custom.map(|c| Self::Custom {
            max_surge: c.max_surge,
            max_unavailable: c.max_unavailable,
        })
    }
}

impl Read for Pct {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        match &node.value {
            _ if node.to_integer().is_some() => u32::read(node, path, reader).map(Self::Count),
            Value::String(text) => text.parse().ok().or_else(|| {
                let what = "must be a count or a percentage";
                reader.report_invalid_value(node, path, what, "use a value such as 5 or \"20%\"")
            }),
            _ => reader.report_wrong_type(node, path, "a count or a percentage"),
        }
    }
}
