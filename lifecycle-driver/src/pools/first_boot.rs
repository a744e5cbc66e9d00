//! What machines do at their first boot: whether cloud-init understands it, before any is installed with it.

use std::collections::BTreeMap;

use lifecycle_core::{Code, Plan, Severity};
use maas_client::user_data_problems;
use sdk_transport::Error;

use super::driver::PoolDriver;
use super::file::PoolsFile;
use crate::Problem;
use crate::turnover::does;

/// What a text begins with that is meant for cloud-init alone. Images of other systems may have programs that read something else.
const FOR_CLOUD_INIT: &str = "#cloud-config";

/// What cloud-init would leave out of each pool's `user_data`, which is in `texts`. It is an error where a machine would be installed with it: nobody could
/// log in to that.
pub(super) fn left_out(
    file: &PoolsFile,
    texts: &BTreeMap<String, String>,
    plan: &Plan,
) -> Vec<Problem> {
    let mut problems = Vec::new();
    for (index, pool) in file.document.pools.iter().enumerate() {
        let Some(text) = texts.get(&pool.name) else {
            continue;
        };
        let is_installed = does(plan, "deploy", &pool.name);
        let is_fatal = text.trim_start().starts_with(FOR_CLOUD_INIT) && is_installed;
        let path = format!("/pools/{index}/user_data");
        problems.extend(user_data_problems(text).into_iter().map(|what| {
            let message = format!("`user_data` of {} {what}", pool.name);
            let mut problem = Problem::new(Code::Invalid, &path, message).located(&file.positions);
            if !is_fatal {
                problem.severity = Severity::Warning;
            }
            problem
        }));
    }
    problems
}

impl PoolDriver {
    /// The errors among them, for those who make no plan before they begin.
    ///
    /// # Errors
    /// Those of the client.
    pub(super) async fn unusable_user_data(&self, file: &PoolsFile) -> Result<Vec<Problem>, Error> {
        let texts = file.user_data()?;
        if texts
            .values()
            .all(|text| user_data_problems(text).is_empty())
        {
            return Ok(Vec::new());
        }
        let mut blockers = self.preview(file).await?.blockers;
        blockers.retain(|problem| problem.path.ends_with("/user_data"));
        Ok(blockers)
    }
}
