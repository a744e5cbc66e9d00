//! The pools of a document.

use super::MachineConditions;
use super::machine_pools::MEMORY_TO_RUN_FROM_MIB;
use super::reader::{Fields, New, Read, Reader};
use super::tree::{Node, Value};
use crate::prelude::*;
use crate::{Code, Erase, Finding, ManagedBy, OnDrainDeadline, OnNoSpare, Pct, Strategy, Taint};

/// Which MAAS machines a pool takes. A machine must satisfy all of it.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = in_mib)]
pub struct MachineRequirements {
    /// MAAS resource pool; the empty text lets machines of all pools through.
    pub resource_pool: String,
    /// MAAS zones; empty: any. Nodes are spread over them.
    #[or_default]
    pub availability_zones: Vec<String>,
    /// How the MAAS tags begin that name a finer place than a zone, such as `rack-`: the engine spreads nodes over these places, too.
    pub spread_by: Option<String>,
    /// Least number of CPU cores.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub min_cpu: u32,
    /// Least memory in MiB.
    pub min_memory_mib: u32,
    /// Least size of the boot disk in GB (10⁹ bytes). Palette does not choose machines by it: use a tag or a resource pool.
    #[or_default]
    pub min_disk_gb: u32,
    /// CPU architecture. Palette does not choose machines by it: use a tag or a resource pool.
    #[or_default]
    pub arch: Arch,
    /// MAAS tags that a machine must have, all of them. Palette before 4.9.14 asks MAAS for the last one only.
    #[or_default]
    pub tags: Vec<String>,
}

impl MachineRequirements {
    /// What stands in the way of nodes that run from memory.
    pub(super) fn run_from_memory(&self, by: ManagedBy, pool: &str) -> Option<Finding> {
        if by != ManagedBy::ClusterApi {
            let message = "only Cluster API has nodes that run from memory";
            let finding = Finding::new(Code::Unsupported, format!("{pool}/in_memory"), message);
            return Some(finding.hint("leave it out, or write `managed_by: cluster_api`"));
        }
        (self.min_memory_mib < MEMORY_TO_RUN_FROM_MIB).then(|| {
            let mib = self.min_memory_mib;
            let message = format!("{mib} MiB are too little for a node that runs from memory");
            let path = format!("{pool}/machines/min_memory_mib");
            let hint = format!("write at least {MEMORY_TO_RUN_FROM_MIB}");
            Finding::new(Code::SmallMemory, path, message).hint(hint)
        })
    }

    /// What the nodes of a pool are made with: a virtual machine has a disk, whether the document speaks of it or not.
    #[must_use]
    pub fn of_nodes(&self, on_vm_hosts: bool) -> Self {
        let mut machines = self.clone();
        if on_vm_hosts && machines.min_disk_gb == 0 {
            machines.min_disk_gb = VIRTUAL_DISK_GB;
        }
        machines
    }

    /// Whoever writes `min_memory_mib: 8` means GiB.
    pub(super) fn small_memory(&self, pool: &str) -> Option<Finding> {
        let mib = self.min_memory_mib;
        (1..256).contains(&mib).then(|| {
            let message = format!("{mib} MiB is less than any machine has");
            let path = format!("{pool}/machines/min_memory_mib");
            let hint = format!("{mib} GiB are {}", mib * 1024);
            Finding::new(Code::SmallMemory, path, message).hint(hint)
        })
    }
}

/// The engine plans with these. It spreads nodes by [`PoolSpec::spread_by`](crate::PoolSpec::spread_by).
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

/// The disk of a virtual machine, in GB, where a document says nothing of it. Palette and Cluster API's provider take the same.
pub const VIRTUAL_DISK_GB: u32 = 60;

/// What machines are reserved for that MAAS makes for this pool on VM hosts: no other pool takes them.
#[must_use]
pub fn reserved_for(pool: &str, on_vm_hosts: bool) -> Option<String> {
    on_vm_hosts.then(|| format!("virtual machines of {pool}"))
}

/// CPU architecture of a pool's machines.
#[plain(Copy, Default, Eq, Read)]
pub enum Arch {
    /// 64-bit x86.
    #[default]
    Amd64,
    /// 64-bit ARM.
    Arm64,
}

impl Arch {
    /// As MAAS writes it: `amd64/generic`.
    #[must_use]
    pub const fn maas_name(self) -> &'static str {
        match self {
            Self::Amd64 => "amd64/generic",
            Self::Arm64 => "arm64/generic",
        }
    }
}

/// The control-plane pool.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = of_control_plane)]
pub struct ControlPlaneDocument {
    /// Name of the pool; its nodes are called `{name}-1`, `{name}-2`, …
    #[serde(default = "control_plane_name")]
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// Number of nodes: 1, 3, 5 or 7.
    pub size: u32,
    /// Which machines it takes.
    pub machines: MachineRequirements,
    /// Whether the nodes run from memory: nothing is written to their disks. Through Cluster API only; needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub in_memory: bool,
    /// Whether the nodes are virtual machines, which MAAS makes on its VM hosts: as large as `machines` says, with a disk of 60 GB if that says none.
    /// Resource pool, zones and tags are those of the hosts.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub on_vm_hosts: bool,
    /// How outdated nodes are replaced: `expand_first` or, with at least 3 nodes, `contract_first`.
    #[or_default]
    pub rolling_update: Strategy,
    /// What Expand First does when no spare machine fits.
    #[or_default]
    pub on_no_spare: OnNoSpare,
    /// How long draining a node may take, in seconds.
    #[serde(default = "drain_deadline")]
    pub drain_deadline_s: u32,
    /// What happens then.
    #[or_default]
    pub on_drain_deadline: OnDrainDeadline,
    /// How MAAS erases the disks of a released machine.
    #[or_default]
    pub erase: Erase,
    /// Labels of the nodes.
    #[or_default]
    pub labels: BTreeMap<String, String>,
    /// Taints of the nodes.
    #[or_default]
    pub taints: Vec<Taint>,
    /// Allow workers on the control plane: its nodes also run workloads.
    #[or_default]
    pub allow_workloads: bool,
    /// Lets Palette run a control plane of 7 nodes.
    #[or_default]
    pub allow_large_control_plane: bool,
    /// No lost node is replaced while more than this many are lost; with 0 none ever is.
    // Left out where it says nothing new: documents that are stored or agreed to stay the same.
    #[serde(default = "max_unhealthy", skip_serializing_if = "is_max_unhealthy")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub max_unhealthy: Pct,
}

/// A worker pool.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = of_workers)]
pub struct WorkerPoolDocument {
    /// Name of the pool, unique in the cluster; its nodes are called `{name}-1`, `{name}-2`, …
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// Number of nodes; with `min_size` and `max_size` the pool begins with it, and the autoscaler decides from then on.
    pub size: u32,
    /// Least number of nodes of an autoscaled pool.
    pub min_size: Option<u32>,
    /// Most nodes of an autoscaled pool; an autoscaler must run in the cluster.
    pub max_size: Option<u32>,
    /// Host names of the nodes that go first when the pool gets smaller; absent: Palette chooses.
    #[or_default]
    pub remove_first: Vec<String>,
    /// Which machines it takes.
    pub machines: MachineRequirements,
    /// Whether the nodes run from memory: nothing is written to their disks. Through Cluster API only; needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub in_memory: bool,
    /// Whether the nodes are virtual machines, which MAAS makes on its VM hosts: as large as `machines` says, with a disk of 60 GB if that says none.
    /// Resource pool, zones and tags are those of the hosts.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub on_vm_hosts: bool,
    /// How outdated nodes are replaced: `expand_first`, `contract_first` or `custom` with `max_surge` and `max_unavailable`.
    #[or_default]
    pub rolling_update: Strategy,
    /// What Expand First does when no spare machine fits.
    #[or_default]
    pub on_no_spare: OnNoSpare,
    /// How many nodes are replaced at a time.
    #[serde(default = "one")]
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub max_parallel: u32,
    /// Least time between two replaced nodes, in seconds.
    #[or_default]
    pub node_repave_interval_s: u32,
    /// Leave outdated nodes as they are. With Palette they keep their versions until this is `false` again, and are replaced then.
    #[or_default]
    pub skip_update: bool,
    /// No unhealthy node is replaced while more than this many are unhealthy; through Cluster API none ever is with 0.
    #[serde(default = "max_unhealthy")]
    pub max_unhealthy: Pct,
    /// How long draining a node may take, in seconds.
    #[serde(default = "drain_deadline")]
    pub drain_deadline_s: u32,
    /// What happens then.
    #[or_default]
    pub on_drain_deadline: OnDrainDeadline,
    /// How MAAS erases the disks of a released machine.
    #[or_default]
    pub erase: Erase,
    /// Labels of the nodes.
    #[or_default]
    pub labels: BTreeMap<String, String>,
    /// Taints of the nodes.
    #[or_default]
    pub taints: Vec<Taint>,
}

impl WorkerPoolDocument {
    /// Least and most nodes, if the pool is autoscaled. Where both are its size there is nothing to choose.
    #[must_use]
    pub fn bounds(&self) -> Option<(u32, u32)> {
        let bounds = self.min_size.zip(self.max_size);
        bounds.filter(|bounds| *bounds != (self.size, self.size))
    }

    /// What is wrong with the pool at this place of a document, of what the engine does not read.
    pub(super) fn contradiction(&self, by: ManagedBy, index: usize) -> Option<Finding> {
        let (field, message, hint) = match (self.min_size, self.max_size) {
            _ if by == ManagedBy::Engine && !self.remove_first.is_empty() => (
                "remove_first",
                "the engine chooses by itself which nodes go".to_owned(),
                "leave remove_first out",
            ),
            (None, None) => return None,
            _ if by == ManagedBy::Engine => (
                "min_size",
                "only Palette scales pools by itself".to_owned(),
                "leave min_size and max_size out",
            ),
            (Some(_), None) | (None, Some(_)) => (
                if self.min_size.is_some() {
                    "min_size"
                } else {
                    "max_size"
                },
                "an autoscaled pool has both min_size and max_size".to_owned(),
                "add the other one",
            ),
            (Some(least), Some(most)) if least > most || most == 0 => (
                "max_size",
                format!("max_size {most} leaves no size to choose: min_size is {least}"),
                "max_size is at least 1, and not below min_size",
            ),
            _ => return None,
        };
        Some(Finding::new(Code::Invalid, format!("/workers/{index}/{field}"), message).hint(hint))
    }
}

fn in_mib(f: &mut Fields<'_, '_>) {
    for name in ["min_memory_gb", "min_memory_mb"] {
        let hint = "write min_memory_mib: 16384 for 16 GiB";
        f.refuse(name, "memory is given in MiB", hint);
    }
}

fn of_control_plane(f: &mut Fields<'_, '_>) {
    for name in ["max_parallel", "node_repave_interval_s", "skip_update"] {
        let message = format!("{name} is for worker pools only");
        let hint = "control-plane nodes are replaced one at a time; remove it";
        f.refuse(name, &message, hint);
    }
}

fn of_workers(f: &mut Fields<'_, '_>) {
    let message = "allow_workloads is for the control plane only";
    let hint = "worker nodes always run workloads; remove it";
    f.refuse("allow_workloads", message, hint);
}

fn control_plane_name() -> String {
    "control-plane".to_owned()
}
const fn drain_deadline() -> u32 {
    900
}
const fn one() -> u32 {
    1
}
const fn max_unhealthy() -> Pct {
    Pct::Percent(40)
}
#[allow(clippy::trivially_copy_pass_by_ref)]
fn is_max_unhealthy(pct: &Pct) -> bool {
    *pct == max_unhealthy()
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
            Value::Integer(_) => u32::read(node, path, reader).map(Self::Count),
            Value::String(text) => text.parse().ok().or_else(|| {
                let what = "is neither a count nor a percentage";
                reader.wrong_value(node, path, what, "write 5 or \"20%\"")
            }),
            _ => reader.wrong_type(node, path, "a count or a percentage"),
        }
    }
}
