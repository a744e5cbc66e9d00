//! The problems with protected members that a plan reports. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::arg;

use crate::Problem;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::error_codes::NOT_RELEASABLE;
use crate::pools::observe::protections::Protections;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::data_warnings::{obstacle_warning, removal_warnings};
use crate::pools::plan::holds::Holds;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::pools::store::protection::obstacles::{AfterRelease, Obstacle};

/// Returns the errors and warnings of a plan that releases the machines in `released`.
///
/// A member that cannot be released holds up no other work. So it is an error only if the plan has no other work.
pub(crate) fn protection_problems(
    file: &PoolsDocument,
    snapshot: &Snapshot,
    protections: &Protections,
    holds: &Holds,
    released: &BTreeSet<&str>,
    has_other_work: bool,
) -> Vec<Problem> {
    let mut removals = removal_warnings(protections, snapshot);
    let mut problems = Vec::new();
    for (index, pool) in file.document.pools.iter().enumerate() {
        let mut found: Vec<_> = removals.remove(&pool.name).into_iter().collect();

        let members = snapshot
            .pool_members(&pool.name)
            .filter(|member| member.joined.is_set() && !RELEASE_STATUSES.contains(&member.status));
        for machine in members {
            let protection = protections.of(machine, &pool.name);
            let mut held = holds.held().iter();
            if let Some(problem) =
                held.find(|problem| problem.args.read(arg::MACHINE) == Some(&*machine.hostname))
            {
                let effect = "the run makes all other changes, and then fails";
                found.push(if has_other_work {
                    problem
                        .clone()
                        .into_warning()
                        .with_evidence("effect", effect)
                } else {
                    problem.clone()
                });
            } else if !released.contains(&*machine.system_id)
                && let Some(obstacle) =
                    Obstacle::find_except_vm_host(machine, &protection, AfterRelease::Leave)
            {
                found.push(obstacle_warning(machine, &obstacle));
            }
        }

        problems.extend(found.into_iter().map(|problem| {
            let is_about_field = problem.code != NOT_RELEASABLE;
            let field = if is_about_field && !pool.keep_disks.is_empty() {
                "/keep_disks"
            } else {
                ""
            };
            let path = format!("/pools/{index}{field}");
            problem.with_path(path).with_position(&file.positions)
        }));
    }

    problems
}
