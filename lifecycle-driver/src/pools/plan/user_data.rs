//! Checks the user data of each pool before any machine is released or deployed for it.

use std::collections::BTreeMap;

use lifecycle_core::spec::MachinePool;
use lifecycle_core::spec::change_rules::user_data_finding;
use lifecycle_core::{Action, Plan, Verb, World};
use maas_client::{user_data_error, user_data_problems, user_data_size_error};
use sdk_transport::Error;

use crate::plan::steps::plan_has_action;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::{PoolsFile, is_inline_user_data};
use crate::problem::{Problem, problems_to_error};

/// Returns the problems in each pool's user data. Unusable data is an error if a machine may be deployed with it.
pub(crate) fn check_user_data(
    file: &PoolsFile,
    texts: &BTreeMap<String, String>,
    plan: &Plan,
    world: &World,
) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (index, pool) in file.document.pools.iter().enumerate() {
        let Some(text) = texts.get(&pool.name) else {
            continue;
        };

        let deploys = |verb: &Verb| matches!(verb, Verb::Deploy { .. });
        let may_deploy = plan_has_action(plan, deploys, &pool.name)
            || lacks_up_to_date_machines(world, &pool.name);
        let is_fatal = may_deploy && user_data_error(text).is_some();
        problems.extend(user_data_problems(text).iter().map(|detail| {
            if is_fatal {
                user_data_error_with_file_position(file, index, detail)
            } else {
                user_data_error_with_file_position(file, index, detail).into_warning()
            }
        }));
    }

    problems
}

/// Rejects user data that MAAS cannot accept, before a run spends time on planning with it.
///
/// # Errors
/// [`Refused`](sdk_transport::ErrorKind::Refused) for each pool that would deploy such data.
pub(crate) fn check_user_data_size(file: &PoolsFile) -> Result<(), Error> {
    let texts = file.user_data()?;
    let pools = file.document.pools.iter().enumerate();
    let problems = pools
        .filter(|(_, pool)| pool.size > 0)
        .filter_map(|(index, pool)| {
            let detail = user_data_size_error(texts.get(&pool.name)?.as_bytes())?;
            Some(user_data_error_with_file_position(file, index, &detail))
        });
    match &*problems.collect::<Vec<_>>() {
        [] => Ok(()),
        problems => Err(problems_to_error(problems)),
    }
}

/// Removes the actions that would replace a machine with one that has unusable user data, and returns the reason.
///
/// This is for repairs, which make no plan first and can still restart machines.
pub(crate) fn skip_bad_user_data_actions(
    desired: &DesiredState,
    actions: &mut Vec<Action>,
) -> Option<Error> {
    let mut problems = Vec::new();
    for (index, pool) in desired.document.as_ref()?.pools.iter().enumerate() {
        let replaces = |action: &Action| {
            action.pool() == Some(&pool.name)
                && matches!(
                    action.verb,
                    Verb::Allocate { .. }
                        | Verb::Deploy { .. }
                        | Verb::Drain { .. }
                        | Verb::Release { .. }
                )
        };

        let template = desired.templates.get(&pool.name);
        let text = template.and_then(|template| template.user_data.as_deref());
        let needs_user_data = text.is_some() && pool.size > 0 && actions.iter().any(replaces);
        if needs_user_data && let Some(detail) = text.and_then(user_data_error) {
            actions.retain(|action| !replaces(action));
            problems.push(user_data_problem(pool, index, &detail));
        }
    }

    (!problems.is_empty()).then(|| problems_to_error(&problems))
}

fn user_data_error_with_file_position(file: &PoolsFile, index: usize, detail: &str) -> Problem {
    user_data_problem(&file.document.pools[index], index, detail).with_position(&file.positions)
}

fn user_data_problem(pool: &MachinePool, index: usize, detail: &str) -> Problem {
    let file = pool
        .user_data
        .as_deref()
        .filter(|user_data| !is_inline_user_data(user_data));
    Problem::from(user_data_finding(pool, index, detail))
        .with_evidence("file", file.unwrap_or_default().trim())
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
