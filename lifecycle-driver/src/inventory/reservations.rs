//! Keeps clusters and gateways away from the machines that are reserved or in maintenance. Performs no I/O.
//!
//! Palette and Cluster API ignore the tags of such machines, and their deployment would erase the disks.

use lifecycle_core::{ClusterSpec, Machine, ManagedBy, Policy, PoolSpec, arg};
use maas_client::reserved_by;
use sdk_transport::{Suggestion, message};

use super::sent_constraints::least_sent_constraints;
use super::{MaasInventory, may_be_allocated};
use crate::gate::unchecked::hidden_reservations_error;
use crate::plan::text::format_names;
use crate::preflight::resources::pools_with_paths;
use crate::{IN_MAINTENANCE, Problem};

/// The error code for a cluster or gateway that could allocate a machine that is reserved for a machine pool.
pub const RESERVED_MACHINE: &str = "E_RESERVED_MACHINE";

/// Returns an error for each pool that could be given a reserved machine, if it allocated one.
fn check_reservations(spec: &ClusterSpec, machines: &[Machine]) -> Vec<Problem> {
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

/// Returns an error for each pool that could be given a free machine in maintenance mode, if it allocated one.
fn check_maintenance(spec: &ClusterSpec, machines: &[Machine], policy: &Policy) -> Vec<Problem> {
    let tagged = machines.iter().filter(|machine| {
        machine.tags.contains(&policy.maintenance_tag) && may_be_allocated(machine.status)
    });
    let tagged: Vec<&Machine> = tagged.collect();

    let pools = pools_with_paths(spec).into_iter();
    let pools = pools.filter(|(_, pool)| pool.size > 0);
    let problems = pools.filter_map(|(path, pool)| {
        let sent = least_sent_constraints(pool, spec.managed_by);
        let fitting = tagged.iter().filter(|machine| machine.fits(&sent));
        let names: Vec<String> = fitting.map(|machine| machine.hostname.clone()).collect();
        let hint = message![
            "end the maintenance, or move each machine to another resource pool with ",
            Suggestion::call_on("machine", "update").for_object(names.first()?)
        ];
        let message = format!(
            "pool \"{}\" could be allocated a machine that is in maintenance",
            pool.id
        );
        let problem = Problem::error(IN_MAINTENANCE, message)
            .with_path(format!("{path}/machines"))
            .with_evidence("in maintenance", format_names(&names))
            .hint(hint);
        Some(problem.with_arg(arg::POOL, pool.id.clone()))
    });
    problems.collect()
}

/// Returns an error for each pool that could be given a protected machine, with the argument [`arg::POOL`].
pub(crate) fn check_protected(
    spec: &ClusterSpec,
    machines: &[Machine],
    policy: &Policy,
) -> Vec<Problem> {
    [
        check_reservations(spec, machines),
        check_maintenance(spec, machines, policy),
    ]
    .concat()
}

/// Like [`check_protected`], for a new cluster or gateway. Also refuses if MAAS may hide reserved machines.
pub(crate) fn check_protected_for_creation(
    spec: &ClusterSpec,
    inventory: &MaasInventory,
    policy: &Policy,
) -> Vec<Problem> {
    let mut problems = check_protected(spec, &inventory.tagged, policy);
    let can_skip_maas = spec.managed_by != ManagedBy::ClusterApi;
    problems.extend(
        inventory
            .has_hidden_reservations
            .then(|| hidden_reservations_error(can_skip_maas)),
    );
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
        .filter(|machine| may_be_allocated(machine.status))
        .filter_map(|machine| {
            let tag = reserved_by(&machine.tags, &named)?;
            Some(format!("{} (tag {tag})", machine.hostname))
        });
    described.collect()
}
