//! Observed MAAS machines, and the constraints that pools place on them.

use serde_json::Value;

use super::count_with_noun;
use crate::prelude::*;
use crate::{Id, MachineStatus, Millis, PoolSpec, Power};

/// Observed state of a MAAS machine: its status, hardware, location and owner.
#[data(Default, Eq)]
pub struct Machine {
    /// MAAS system ID of the machine.
    pub system_id: String,
    /// Hostname of the machine in MAAS.
    #[or_default]
    pub hostname: String,
    /// The machine's MAAS status, such as `ready` or `deployed`.
    pub status: MachineStatus,
    /// Time at which the machine entered this status, in milliseconds since the Unix epoch. MAAS does not report it, so
    /// it is only set if the caller tracks it.
    pub status_since_ms: Option<Millis>,
    /// Whether the machine is locked in MAAS. The engine never changes a locked machine.
    #[or_default]
    pub locked: bool,
    /// Name of the machine's MAAS availability zone.
    #[or_default]
    pub zone: String,
    /// Name of the machine's MAAS resource pool.
    #[or_default]
    pub resource_pool: String,
    /// CPU architecture of the machine in MAAS notation, such as `amd64/generic`.
    #[or_default]
    pub arch: String,
    /// Number of CPU cores in the machine.
    #[or_default]
    pub cpu: u32,
    /// Memory of the machine, in MiB.
    #[or_default]
    pub mem_mib: u32,
    /// Size of each disk in GB, with the boot disk first.
    #[or_default]
    pub disk_gb: Vec<u32>,
    /// Names of the machine's MAAS tags.
    #[or_default]
    pub tags: Vec<String>,
    /// Power state that MAAS reports.
    #[or_default]
    pub power: Power,
    /// The cluster, pool and node that use the machine, as recorded in its MAAS agent name and workload annotations.
    /// This is not the MAAS user who owns it.
    pub owner: Option<Owner>,
    /// Temporarily prevents the engine from allocating the machine. The engine remembers the exclusion until it
    /// expires.
    pub excluded: Option<Exclusion>,
    /// Name of the reservation that the machine belongs to. Only pools with the same `reservation` can allocate it.
    pub reservation: Option<String>,
    /// The pool to which a plan has given the machine. While the machine is free and fits, that pool allocates it before
    /// any machine that the plan did not name.
    pub planned: Option<PlannedAllocation>,
}

/// The place of a machine among the allocations of a plan.
#[data(Eq)]
#[non_exhaustive]
pub struct PlannedAllocation {
    /// ID of the cluster.
    pub cluster: Id,
    /// ID of the pool.
    pub pool: Id,
    /// Position among the allocations. A pool allocates the machine with the lowest position first.
    pub position: u32,
}

impl PlannedAllocation {
    /// Creates the allocation at this position of a plan.
    pub fn new(cluster: impl Into<Id>, pool: impl Into<Id>, position: u32) -> Self {
        Self {
            cluster: cluster.into(),
            pool: pool.into(),
            position,
        }
    }
}

/// A temporary ban on allocating a machine, set by the caller.
#[data(Eq, PartialOrd, Ord)]
pub struct Exclusion {
    /// Reason for the exclusion, as a clause for use in messages, such as `an operator has removed it`.
    pub why: String,
    /// Time at which the exclusion ends, in milliseconds since the Unix epoch.
    pub until_ms: Millis,
}

impl Exclusion {
    /// Creates an exclusion that ends at this time.
    #[must_use]
    pub fn new(why: impl Into<String>, until_ms: Millis) -> Self {
        Self {
            why: why.into(),
            until_ms,
        }
    }
}

impl Machine {
    /// Creates a Ready, powered-off, unowned amd64 machine in the MAAS resource pool `default`.
    pub fn ready(
        system_id: impl Into<String>,
        zone: impl Into<String>,
        cpu: u32,
        mem_mib: u32,
        disk_gb: u32,
    ) -> Self {
        let system_id = system_id.into();
        Self {
            hostname: system_id.clone(),
            system_id,
            status: MachineStatus::Ready,
            status_since_ms: None,
            locked: false,
            zone: zone.into(),
            resource_pool: "default".into(),
            arch: "amd64/generic".into(),
            cpu,
            mem_mib,
            disk_gb: vec![disk_gb],
            tags: Vec::new(),
            power: Power::Off,
            owner: None,
            excluded: None,
            reservation: None,
            planned: None,
        }
    }

    /// Creates a hypothetical machine that exactly meets the pool's constraints.
    pub(crate) fn minimal_match(pool: &PoolSpec, zone: Option<&str>) -> Self {
        let zone = zone.or(pool.azs.first().map(String::as_str));
        let zone = zone.unwrap_or("default");
        let mut m = Self::ready("", zone, pool.min_cpu, pool.min_mem_mib, pool.min_disk_gb);
        m.resource_pool.clone_from(&pool.resource_pool);
        m.tags.clone_from(&pool.tags);
        m.reservation.clone_from(&pool.reservation);
        if let Some(arch) = &pool.arch {
            m.arch.clone_from(arch);
        }
        m
    }

    /// Returns whether the machine meets all of the pool's constraints. Does not check whether the machine is free.
    #[must_use]
    pub fn fits(&self, pool: &PoolSpec) -> bool {
        let mut all = Constraint::POOL_CONSTRAINTS.iter();
        !all.any(|why| why.is_violated_by(self, pool))
    }

    /// Describes the first of the pool's constraints that the machine does not meet.
    #[doc(hidden)]
    #[must_use]
    pub fn unmet_constraint(&self, pool: &PoolSpec) -> Option<String> {
        let mut unmet = self.unmet_constraints(pool).filter(|constraint| {
            !matches!(constraint, Constraint::Excluded | Constraint::Reservation)
        });
        let (has, _, needs, _) = unmet.next()?.actual_and_required(self, pool);
        Some(format!("has {has}, but the pool requires {needs}"))
    }

    /// Iterates over the pool's constraints that the machine does not meet.
    pub(crate) fn unmet_constraints<'m>(
        &'m self,
        pool: &'m PoolSpec,
    ) -> impl Iterator<Item = Constraint> {
        let all = Constraint::POOL_CONSTRAINTS.into_iter();
        all.filter(|why| why.is_violated_by(self, pool))
    }

    /// Returns the caller's reason why the pool cannot use this machine, if no other constraint rules it out.
    pub(crate) fn unusable_reason<'p>(&self, pool: &'p PoolSpec) -> Option<&'p str> {
        let reason = pool.unusable_machines.get(&self.system_id)?;
        let is_only_cause = self
            .unmet_constraints(pool)
            .all(|miss| miss == Constraint::Excluded);
        is_only_cause.then_some(reason)
    }

    pub(crate) fn boot_disk_gb(&self) -> u32 {
        self.disk_gb.first().copied().unwrap_or(0)
    }
}

/// A reason why a machine cannot be allocated to a pool.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum Constraint {
    /// The machine is not Ready in MAAS.
    Status,
    /// The machine is locked in MAAS.
    Locked,
    /// The machine belongs to a cluster, or is being allocated to one.
    Owner,
    /// The machine has the maintenance tag, or is covered by a maintenance request.
    Maintenance,
    /// The machine is quarantined after a recent failure.
    Quarantine,
    /// The caller has temporarily excluded the machine, or has listed it in the pool's `unusable_machines`.
    Excluded,
    /// The machine's `reservation` differs from the `reservation` that the pool requires.
    Reservation,
    /// The machine is in a different MAAS resource pool.
    ResourcePool,
    /// The machine is not in one of the pool's availability zones.
    Zone,
    /// The machine has too few CPU cores.
    Cpu,
    /// The machine has too little memory.
    Memory,
    /// The machine's boot disk is too small.
    Disk,
    /// The machine's CPU architecture differs from the one that the pool requires.
    Arch,
    /// The machine lacks a required tag.
    Tags,
}

impl Constraint {
    /// Returns a phrase that follows a machine count in messages, such as `in another zone`.
    #[must_use]
    pub const fn text(self) -> &'static str {
        match self {
            Self::Status => "not Ready",
            Self::Locked => "locked",
            Self::Owner => "in use",
            Self::Maintenance => "in maintenance",
            Self::Quarantine => "quarantined after a failure",
            Self::Excluded => "unusable or temporarily excluded",
            Self::Reservation => "with a different reservation",
            Self::ResourcePool => "in another resource pool",
            Self::Zone => "in another zone",
            Self::Cpu => "with too few CPUs",
            Self::Memory => "with too little memory",
            Self::Disk => "with too small a boot disk",
            Self::Arch => "with a different architecture",
            Self::Tags => "without the required tags",
        }
    }

    /// The constraints that depend on the pool, in the order in which they are checked.
    const POOL_CONSTRAINTS: [Self; 9] = [
        Self::Reservation,
        Self::ResourcePool,
        Self::Zone,
        Self::Cpu,
        Self::Memory,
        Self::Disk,
        Self::Arch,
        Self::Tags,
        Self::Excluded,
    ];

    // Called for every free machine and every kind of pool. Inlining turns `fits` into a plain series of comparisons.
    #[inline(always)]
    fn is_violated_by(self, m: &Machine, pool: &PoolSpec) -> bool {
        match self {
            Self::ResourcePool => {
                !pool.resource_pool.is_empty() && m.resource_pool != pool.resource_pool
            }
            Self::Zone => !pool.azs.is_empty() && !pool.azs.contains(&m.zone),
            Self::Cpu => m.cpu < pool.min_cpu,
            Self::Memory => m.mem_mib < pool.min_mem_mib,
            Self::Disk => m.boot_disk_gb() < pool.min_disk_gb,
            Self::Arch => pool.arch.as_ref().is_some_and(|arch| *arch != m.arch),
            Self::Tags => pool.tags.iter().any(|tag| !m.tags.contains(tag)),
            Self::Reservation => m.reservation != pool.reservation,
            Self::Excluded => pool.unusable_machines.contains_key(&m.system_id),
            Self::Status | Self::Locked | Self::Owner | Self::Maintenance | Self::Quarantine => {
                false
            }
        }
    }

    /// Returns the machine's value and the pool's required value for this constraint, each as text and as JSON.
    /// `Excluded` has no such values: use [`Machine::unusable_reason`] first.
    pub(crate) fn actual_and_required(
        self,
        machine: &Machine,
        pool: &PoolSpec,
    ) -> (String, Value, String, Value) {
        let number = |has: u32, of: &str, needs: u32| {
            let text = format!("{has} {of}");
            (text, has.into(), needs.to_string(), needs.into())
        };
        let text = |of: &str, value: &str, needs: &str| {
            let has = format!("{of} {value}");
            (has, value.into(), needs.to_owned(), needs.into())
        };

        match self {
            Self::Memory => number(machine.mem_mib, "MiB memory", pool.min_mem_mib),
            Self::Disk => number(machine.boot_disk_gb(), "GB disk", pool.min_disk_gb),
            Self::ResourcePool => {
                text("resource pool", &machine.resource_pool, &pool.resource_pool)
            }
            Self::Zone => {
                let (has, _, needs, _) = text("zone", &machine.zone, &pool.azs.join(" or "));
                (
                    has,
                    machine.zone.as_str().into(),
                    needs,
                    pool.azs.clone().into(),
                )
            }
            Self::Arch => {
                let needs = pool.arch.as_deref().unwrap_or_default();
                text("architecture", &machine.arch, needs)
            }
            Self::Tags => {
                let has = match machine.tags.join(", ") {
                    none if none.is_empty() => "no tags".to_owned(),
                    tags => format!("tags {tags}"),
                };
                let tags = machine.tags.clone();
                let needs = pool.tags.join(", ");
                (has, tags.into(), needs, pool.tags.clone().into())
            }
            _ => {
                let unit = if machine.cpu == 1 { "CPU" } else { "CPUs" };
                number(machine.cpu, unit, pool.min_cpu)
            }
        }
    }

    /// Describes machines that fail this constraint of the pool, such as `not tagged gpu`.
    pub(crate) fn describe_violation(self, pool: &PoolSpec) -> String {
        let arch = pool.arch.as_deref().unwrap_or_default();
        match self {
            Self::Reservation => match &pool.reservation {
                Some(reservation) => format!("not reserved for {reservation}"),
                None => self.text().to_owned(),
            },
            Self::ResourcePool => format!("outside resource pool \"{}\"", pool.resource_pool),
            Self::Zone => format!("outside zone {}", pool.azs.join(", ")),
            Self::Cpu => format!(
                "with fewer than {}",
                count_with_noun(pool.min_cpu, "CPU", "CPUs")
            ),
            Self::Memory => format!("with less than {} MiB memory", pool.min_mem_mib),
            Self::Disk => format!("with a boot disk smaller than {} GB", pool.min_disk_gb),
            Self::Arch => format!("with an architecture other than {arch}"),
            Self::Tags => format!("not tagged {}", pool.tags.join(", ")),
            Self::Excluded => "that the pool cannot use".to_owned(),
            _ => self.text().to_owned(),
        }
    }
}

impl PoolSpec {
    /// Describes the pool's MAAS resource pool for messages, such as `resource pool "gpu"` or `any resource pool`.
    #[must_use]
    pub fn source(&self) -> String {
        match &*self.resource_pool {
            "" => "any resource pool".to_owned(),
            pool => format!("resource pool \"{pool}\""),
        }
    }

    /// Returns a key of the pool's constraints and erase mode. Pools with equal keys can use the same machines.
    pub(crate) fn constraints_key(&self) -> impl Ord + use<'_> {
        let limits = (self.min_cpu, self.min_mem_mib, self.min_disk_gb);
        let erase = self.erase as u8;
        let places = (&self.azs, &self.spread_by);
        let whose = (&self.resource_pool, &self.reservation);
        // Compare only the IDs of unusable machines, because the reason texts do not affect which machines fit.
        let unusable: Vec<&String> = self.unusable_machines.keys().collect();
        (
            whose, limits, places, &self.arch, &self.tags, erase, unusable,
        )
    }
}

/// The cluster, pool and node that a machine is allocated to.
#[data(exhaustive, Eq, PartialOrd, Ord)]
pub struct Owner {
    /// Name of the cluster or gateway that uses the machine.
    pub cluster: Id,
    /// Name of the pool that uses the machine, if known.
    pub pool: Option<Id>,
    /// Name of the node that runs on the machine, if known.
    pub node: Option<Id>,
}
