//! Whether a document of pools could be carried out.

use futures_util::future::BoxFuture;
use sdk_transport::ErrorKind;

use super::driver::PoolDriver;
use super::file::PoolsFile;
use crate::preflight::access_failure_checks;
use crate::problem::problems_from_error;
use crate::{Check, CheckName, Preflight};

impl PoolDriver {
    /// Whether [`PoolDriver::apply`] could carry this document out. Changes nothing, and says everything that it found at once.
    ///
    /// It never fails: what cannot be read is a finding.
    pub fn check<'a>(&'a self, file: &'a PoolsFile) -> BoxFuture<'a, Preflight> {
        Box::pin(async move {
            let checks = match self.preview(file).await {
                Ok(preview) => {
                    let got_by = preview.got_by.iter().map(|got_by| format!("; {got_by}"));
                    let headline = preview.headline() + &got_by.collect::<String>();
                    let mut problems = preview.blockers;
                    problems.extend(preview.warnings);
                    vec![Check::new(CheckName::Plan, headline, problems)]
                }
                Err(error) if error.kind() == ErrorKind::InvalidInput => {
                    let problems = problems_from_error(&error);
                    vec![Check::new(CheckName::Document, "cannot be used", problems)]
                }
                Err(error) => {
                    access_failure_checks(CheckName::MaasServer, CheckName::MaasKey, &error)
                }
            };
            Preflight::from_checks(checks, None)
        })
    }
}
