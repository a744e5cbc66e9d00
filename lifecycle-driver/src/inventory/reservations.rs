//! Keeps clusters and gateways away from the machines that a machine pool has reserved. Performs no I/O.
//!
//! Palette and Cluster API ignore the tag that reserves a machine, and their deployment would erase its kept disks.

use lifecycle_core::{ClusterSpec, Machine, MachineStatus, ManagedBy, PoolSpec, arg};
use maas_client::reserved_by;

use super::{MaasInventory, is_being_released};
use crate::Problem;
use crate::gate::unchecked::hidden_reservations_warning;
use crate::plan::text::format_names;
use crate::preflight::constraints::least_sent_constraints;
use crate::preflight::resources::pools_with_paths;

/// The error code for a cluster or gateway that could allocate a machine that is reserved for a machine pool.
pub const RESERVED_MACHINE: &str = "E_RESERVED_MACHINE";

fn may_be_allocated(machine: &Machine) -> bool {
    machine.status == MachineStatus::Ready || is_being_released(machine.status)
}

/// Returns an error for each pool that could be given a reserved machine, if it allocated one.
pub(crate) fn check_reservations(spec: &ClusterSpec, machines: &[Machine]) -> Vec<Problem> {
    let pools = pools_with_paths(spec).into_iter();
    let pools = pools.filter(|(_, pool)| pool.size > 0);
    let problems = pools.filter_map(|(path, pool)| {
        let reserved = describe_reserved_machines(pool, spec.managed_by, machines);
        let message = format!(
            "pool \"{}\" could be allocated a machine that is reserved for a machine pool",
            pool.id
        );
        let problem = Problem::error(RESERVED_MACHINE, message)
            .with_path(format!("{path}/machines"))
            .with_evidence("reserved", format_names(&reserved))
            .hint("first apply only the document of that machine pool, so that the pool allocates the machine");
        (!reserved.is_empty()).then(|| problem.with_arg(arg::POOL, pool.id.clone()))
    });
    problems.collect()
}

/// Like [`check_reservations`], for a new cluster or gateway. Warns if MAAS may hide reserved machines.
pub(crate) fn check_reservations_for_creation(
    spec: &ClusterSpec,
    inventory: &MaasInventory,
) -> Vec<Problem> {
    let mut problems = check_reservations(spec, &inventory.reserved);
    problems.extend((!inventory.sees_all_machines).then(hidden_reservations_warning));
    problems
}

fn describe_reserved_machines(
    pool: &PoolSpec,
    managed_by: ManagedBy,
    machines: &[Machine],
) -> Vec<String> {
    let sent = least_sent_constraints(pool, managed_by);

    // A pool that selects a reserving tag asks for those machines.
    let named: Vec<_> = pool.tags.iter().map(String::as_str).collect();
    let matching = machines.iter().filter(|machine| machine.fits(&sent));
    let described = matching
        .filter(|machine| may_be_allocated(machine))
        .filter_map(|machine| {
            let tag = reserved_by(&machine.tags, &named)?;
            Some(format!("{} (tag {tag})", machine.hostname))
        });
    described.collect()
}
