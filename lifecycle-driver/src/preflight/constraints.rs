//! The constraints of a pool that reach MAAS, and the warnings about those that a back end does not send.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Machine, ManagedBy, PoolSpec, arg};

use super::resources::pools_with_paths;
use crate::inventory::vm_hosts::is_vm_pool;
use crate::problem::Problem;

/// Returns the machines that MAAS may choose. Palette and the provider send neither disk size nor architecture.
pub(crate) fn machines_matching_sent_constraints<'m>(
    pool: &PoolSpec,
    machines: &'m [Machine],
) -> impl Iterator<Item = &'m Machine> + Clone + use<'m> {
    let sent = without_unsent_constraints(pool);
    machines.iter().filter(move |machine| machine.fits(&sent))
}

fn without_unsent_constraints(pool: &PoolSpec) -> PoolSpec {
    let mut spec = pool.clone();
    spec.min_disk_gb = 0;
    spec.arch = None;
    spec
}

/// Returns the constraints that reach MAAS with every version of Palette or of the Cluster API provider.
pub(crate) fn least_sent_constraints(pool: &PoolSpec, managed_by: ManagedBy) -> PoolSpec {
    let mut sent = without_unsent_constraints(pool);
    // Palette before 4.9.14 sends only the last tag to MAAS.
    if managed_by != ManagedBy::ClusterApi {
        sent.tags = pool.tags.last().cloned().into_iter().collect();
    }
    sent
}

/// Warns about constraints that Palette and the Cluster API provider do not send to MAAS, if this could select a wrong
/// machine.
pub(crate) fn ignored_constraint_warnings(
    document: &ClusterDocument,
    machines: &[Machine],
) -> Vec<Problem> {
    let chooser = match document.managed_by {
        ManagedBy::Engine => return Vec::new(),
        ManagedBy::Palette => "Palette",
        ManagedBy::ClusterApi => "the Cluster API provider",
    };

    let plan = document.plan();
    let mut problems = Vec::new();
    let mut warn = |pool: &PoolSpec, path: String, message: String, reason: &str, hint: &str| {
        let problem = Problem::new(Code::Unsupported, path, message)
            .with_evidence("reason", reason)
            .hint(hint);
        problems.push(problem.with_arg(arg::POOL, pool.id.clone()).into_warning());
    };

    let pools = pools_with_paths(&plan).into_iter();
    for (path, pool) in pools.filter(|(_, pool)| !is_vm_pool(pool)) {
        let fitting = machines_matching_sent_constraints(pool, machines);
        let is_small =
            |machine: &&Machine| machine.disk_gb.first().copied().unwrap_or(0) < pool.min_disk_gb;
        let is_other =
            |machine: &&Machine| pool.arch.as_ref().is_some_and(|arch| *arch != machine.arch);
        let small: Vec<_> = fitting.clone().filter(is_small).collect();
        let other: Vec<_> = fitting.filter(is_other).collect();

        for (field, machines) in [("min_disk_gb", small), ("arch", other)] {
            let machines = match &*machines {
                [] => continue,
                [only] => only.hostname.clone(),
                [first, second] => format!("{} or {}", first.hostname, second.hostname),
                [first, others @ ..] => format!("{} or {} others", first.hostname, others.len()),
            };
            let message = format!(
                "pool \"{}\" may be allocated {machines} despite `{field}`",
                pool.id
            );
            let reason = format!(
                "{chooser} selects machines only by CPU, memory, zone, resource pool and tags"
            );
            let hint = "tag the suitable machines in MAAS, and add that tag to `machines.tags`";
            warn(
                pool,
                format!("{path}/machines/{field}"),
                message,
                &reason,
                hint,
            );
        }

        if let (ManagedBy::Palette, [_, .., last]) = (document.managed_by, pool.tags.as_slice()) {
            let message = format!(
                "pool \"{}\" may be allocated machines that have only the tag \"{last}\"",
                pool.id
            );
            let reason = "Palette before 4.9.14 sends only the last tag to MAAS";
            let hint = "list the most important tag last, or use a single tag";
            warn(pool, format!("{path}/machines/tags"), message, reason, hint);
        }
    }

    problems
}
