//! Checks the user data of each pool before any machine is released or deployed for it.

use std::collections::BTreeMap;

use lifecycle_core::spec::MachinePool;
use lifecycle_core::spec::change_rules::user_data_finding;
use lifecycle_core::{Plan, World};
use sdk_transport::Error;

use super::deployability::may_deploy;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::{PoolsDocument, is_inline_user_data};
use crate::pools::context::user_data_secrets::{FinalUserData, UserDataSecrets};
use crate::problem::{Problem, problems_to_error};

/// Returns the problems in each pool's user data. Unusable data is an error if a machine may be deployed with it.
pub(crate) fn check_user_data(
    file: &PoolsDocument,
    texts: &BTreeMap<String, String>,
    plan: &Plan,
    world: &World,
) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (index, pool) in file.document.pools.iter().enumerate() {
        let Some(user_data) = read_final_user_data(file, texts, pool) else {
            continue;
        };

        let is_fatal = may_deploy(plan, world, &pool.name) && user_data.error().is_some();
        problems.extend(user_data.problems().iter().map(|detail| {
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
pub(crate) fn check_user_data_size(file: &PoolsDocument) -> Result<(), Error> {
    let texts = file.user_data()?;
    let pools = file.document.pools.iter().enumerate();
    let problems = pools
        .filter(|(_, pool)| pool.size > 0)
        .filter_map(|(index, pool)| {
            let detail = read_final_user_data(file, &texts, pool)?.size_error()?;
            Some(user_data_error_with_file_position(file, index, &detail))
        });
    match &*problems.collect::<Vec<_>>() {
        [] => Ok(()),
        problems => Err(problems_to_error(problems)),
    }
}

/// Returns the error in a pool's user data, if it is unusable.
pub(crate) fn find_user_data_error(desired: &DesiredState, pool: &str) -> Option<Problem> {
    let template = desired.templates.get(pool)?;
    let detail = template.read_final_user_data()?.error()?;
    let index = desired
        .document
        .as_ref()?
        .pools
        .iter()
        .position(|listed| listed.name == pool)?;
    Some(user_data_problem(template, index, &detail))
}

fn read_final_user_data(
    file: &PoolsDocument,
    texts: &BTreeMap<String, String>,
    pool: &MachinePool,
) -> Option<FinalUserData> {
    let secrets = UserDataSecrets::new(pool, &file.folder);
    Some(FinalUserData::new(pool, &secrets, texts.get(&pool.name)?))
}

fn user_data_error_with_file_position(file: &PoolsDocument, index: usize, detail: &str) -> Problem {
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
