//! A pool that cannot deploy blocks only the changes that need a deployment.

use lifecycle_core::{Action, Plan, Verb, World};
use sdk_transport::Error;

use crate::plan::steps::plan_has_action;
use crate::pools::context::document::PoolsDocument;
use crate::pools::observe::deploy_obstacles::DeployObstacles;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::ownership::is_released;
use crate::problem::{Problem, problems_to_error};

/// Whether applying the document may deploy a machine in the pool.
pub(crate) fn may_deploy(plan: &Plan, world: &World, pool: &str) -> bool {
    let deploys = |verb: &Verb| matches!(verb, Verb::Deploy { .. });
    plan_has_action(plan, deploys, pool) || lacks_up_to_date_machines(world, pool)
}

/// Returns each obstacle as an error if its pool may deploy a machine, and otherwise as a warning.
pub(crate) fn rate_obstacles(
    file: &PoolsDocument,
    obstacles: DeployObstacles,
    plan: &Plan,
    world: &World,
) -> Vec<Problem> {
    let problems = obstacles.into_iter().map(|(pool, problem)| {
        let problem = problem.with_position(&file.positions);
        if may_deploy(plan, world, &pool) {
            return problem;
        }
        problem.into_warning().with_evidence(
            "effect",
            format!("pool \"{pool}\" cannot add or replace a machine"),
        )
    });
    problems.collect()
}

/// Removes the actions that would add or replace a machine in a pool that cannot deploy, and returns the reason.
///
/// No plan covers a repair, a machine that fails later, or an image that is deleted during the run.
pub(crate) fn withhold_undeployable_actions(
    world: &World,
    snapshot: &Snapshot,
    actions: &mut Vec<Action>,
    find_obstacle: impl Fn(&str) -> Option<Problem>,
) -> Option<Error> {
    let mut problems = Vec::new();
    for pool in world
        .desired
        .clusters
        .iter()
        .flat_map(|cluster| &cluster.workers)
    {
        if actions.iter().all(|action| action.pool() != Some(&pool.id)) {
            continue;
        }
        let Some(obstacle) = find_obstacle(&pool.id) else {
            continue;
        };

        let members = snapshot
            .pool_members(&pool.id)
            .filter(|member| !is_released(member));
        let mut surplus = members.count().saturating_sub(pool.size as usize);
        let count = actions.len();
        actions.retain(|action| match action.verb {
            _ if action.pool() != Some(&pool.id) => true,
            Verb::Allocate { .. } | Verb::Deploy { .. } => false,
            Verb::Drain { .. } | Verb::Release { .. } => {
                let is_retry = snapshot.machine_for_action(action).is_some_and(is_released);
                is_retry
                    || surplus
                        .checked_sub(1)
                        .inspect(|rest| surplus = *rest)
                        .is_some()
            }
            _ => true,
        });
        problems.extend((actions.len() < count).then_some(obstacle));
    }

    (!problems.is_empty()).then(|| problems_to_error(&problems))
}

/// Whether a pool lacks up-to-date machines. A watch deploys them later, even if no plan can do so now.
fn lacks_up_to_date_machines(world: &World, pool: &str) -> bool {
    let mut specs = world
        .desired
        .clusters
        .iter()
        .filter_map(|cluster| cluster.pool(pool));
    specs.any(|spec| {
        let nodes = world.observed.nodes.iter().filter(|node| node.pool == pool);
        let up_to_date = nodes.filter(|node| node.revision.as_ref() == Some(&spec.revision));
        up_to_date.count() < spec.size as usize
    })
}
