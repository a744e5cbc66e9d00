//! The problems with the constraints of a pool that a back end does not send to MAAS.

use lifecycle_core::{ClusterSpec, Code, Machine, MachineStatus, ManagedBy, PoolSpec, arg};

use super::resources::pools_with_paths;
use crate::gate::Effect;
use crate::inventory::sent_constraints::machines_matching_sent_constraints;
use crate::inventory::vm_hosts::is_vm_pool;
use crate::problem::Problem;

/// Reports the constraints that Palette and the Cluster API provider do not send to MAAS, if this could select a wrong
/// machine. That is an error if the machine is free and the change `allocates` for the pool.
pub(crate) fn check_unsent_constraints(
    plan: &ClusterSpec,
    machines: &[Machine],
    allocates: impl Fn(&PoolSpec) -> bool,
) -> Vec<Problem> {
    let chooser = match plan.managed_by {
        ManagedBy::Engine => return Vec::new(),
        ManagedBy::Palette => "Palette",
        ManagedBy::ClusterApi => "the Cluster API provider",
    };
    let reason =
        format!("{chooser} selects machines only by CPU, memory, zone, resource pool and tags");
    let hint = "tag the suitable machines in MAAS, and add that tag to `machines.tags`";

    let mut problems = Vec::new();
    let pools = pools_with_paths(plan).into_iter();
    for (path, pool) in pools.filter(|(_, pool)| !is_vm_pool(pool)) {
        let fitting = machines_matching_sent_constraints(pool, machines);
        let is_small =
            |machine: &&Machine| machine.disk_gb.first().copied().unwrap_or(0) < pool.min_disk_gb;
        let is_other =
            |machine: &&Machine| pool.arch.as_ref().is_some_and(|arch| *arch != machine.arch);
        let small: Vec<_> = fitting.clone().filter(is_small).collect();
        let other: Vec<_> = fitting.filter(is_other).collect();

        for (field, excluded) in [("min_disk_gb", small), ("arch", other)] {
            let problem =
                excluded_machines_problem((&path, pool), field, &excluded, allocates(pool), hint);
            problems.extend(problem.map(|problem| problem.with_evidence("reason", &reason)));
        }

        if let (ManagedBy::Palette, [_, .., last]) = (plan.managed_by, pool.tags.as_slice()) {
            let message = format!(
                "pool \"{}\" may be allocated machines that have only the tag \"{last}\"",
                pool.id
            );
            let reason = "Palette before 4.9.14 sends only the last tag to MAAS";
            let hint = "list the most important tag last, or use a single tag";
            let problem = Problem::new(Code::Unsupported, format!("{path}/machines/tags"), message);
            let problem = problem.with_evidence("reason", reason).hint(hint);
            problems.push(problem.with_arg(arg::POOL, pool.id.clone()).into_warning());
        }
    }
    problems
}

/// Returns only the errors, for an operation that has no document.
pub(crate) fn unsent_constraint_errors(
    plan: &ClusterSpec,
    machines: &[Machine],
    effect: &Effect,
) -> Vec<Problem> {
    let problems = check_unsent_constraints(plan, machines, |pool| effect.allocates_for(&pool.id));
    let hint = "move these machines to another resource pool, or select the suitable ones with `machines.tags`";
    let errors = problems.into_iter().filter(Problem::is_error);
    errors.map(|error| error.with_path("").hint(hint)).collect()
}

/// Describes the machines that `field` excludes, and that the pool at `path` can get anyway.
pub(crate) fn excluded_machines_problem(
    (path, pool): (&str, &PoolSpec),
    field: &str,
    excluded: &[&Machine],
    allocates: bool,
    hint: &str,
) -> Option<Problem> {
    let free = excluded
        .iter()
        .filter(|machine| allocates && machine.status == MachineStatus::Ready);
    let free: Vec<_> = free.copied().collect();
    let names = match if free.is_empty() { excluded } else { &free } {
        [] => return None,
        [only] => only.hostname.clone(),
        [first, second] => format!("{} or {}", first.hostname, second.hostname),
        [first, others @ ..] => format!("{} or {} others", first.hostname, others.len()),
    };

    let message = format!(
        "pool \"{}\" may be allocated {names} despite `{field}`",
        pool.id
    );
    let problem = Problem::new(
        Code::UnsentConstraint,
        format!("{path}/machines/{field}"),
        message,
    );
    let problem = problem.hint(hint).with_arg(arg::POOL, pool.id.clone());
    Some(if free.is_empty() {
        problem.into_warning()
    } else {
        problem.waivable()
    })
}
