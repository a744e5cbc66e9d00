//! Servers serviced in turns: restarted, or tested with scripts of MAAS, while the others carry on.
//!
//! What is done with a server is noted on it in MAAS, so that the same call goes on after an interruption with those that are left.

mod after_tests;
mod annotation;
mod call;
mod job;
mod options;
mod parameters;
mod preflight;
mod readiness;
mod repair;
mod replaced;
mod scheduler;
mod shut_down;
mod targets;

pub(super) use self::annotation::{is_under_way, masked_annotation};
pub(super) use self::preflight::{left_alone, left_out};
pub(super) use self::repair::{Repaired, ToRepair, repair_left};
pub(super) use self::targets::Whose;

pub use self::options::{ServiceOptions, ServicePreview, ServicedPools};
pub use self::targets::Servers;

use std::sync::Mutex;

use futures_util::future::BoxFuture;
use sdk_transport::Error;

use self::call::Service;
use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::file::PoolsFile;
use super::program::OwnProgram;
use crate::plan::agreement::plan_changed_error;
use crate::problem::problems_to_error;
use crate::reconcile::operation::{Operation, Reporter};
use crate::status::count;

impl PoolDriver {
    /// What [`PoolDriver::service`] would do. Changes nothing.
    ///
    /// # Errors
    /// Those of the clients. What stands in the way is in [`ServicePreview::blockers`].
    pub fn preview_service<'a>(
        &'a self,
        file: &'a PoolsFile,
        options: &'a ServiceOptions,
    ) -> BoxFuture<'a, Result<ServicePreview, Error>> {
        Box::pin(async move { Servers::of_pools(self, file).preview_service(options).await })
    }

    /// Services the servers of a document's pools in turns: see [`Servers::service`].
    ///
    /// # Errors
    /// As there.
    pub fn service(&self, file: &PoolsFile, options: &ServiceOptions) -> Operation<ServicedPools> {
        Servers::of_pools(self, file).service(options)
    }

    async fn carry_out_service(
        &self,
        goal: &PoolsGoal,
        options: &ServiceOptions,
        report: &Reporter,
    ) -> Result<ServicedPools, Error> {
        let name = goal.spec.id.clone();
        report.step(format!("looking at the servers of {name}"));
        let began = report.local_timestamp();
        let mut work = self.work_for(goal, options).await?;
        let began = report.corrected_ms(began);
        let Some(needed) = work.preview.agreement.take() else {
            return Err(problems_to_error(&work.preview.blockers));
        };
        self.limits.check(&needed, 0, None)?;
        let agreed = self.limits.agreement.as_ref();
        let more = agreed.map_or_else(Vec::new, |agreed| agreed.describe_excess(&needed));
        if !more.is_empty() {
            // Those that were begun come back into service.
            work.turns.retain(|server| server.begun.is_some());
        }
        for problem in &work.preview.warnings {
            report.warn(problem.clone());
        }
        if let Some(manager) = &goal.manager {
            for system_id in &work.stranded {
                manager.set_remediation_hold(&name, system_id, None).await?;
            }
        }
        report.set_resume_hint(format!(
            "a server of {name} may be out of service: the same call goes on"
        ));
        let mut machines = [&*work.preview.done, &*work.preview.machines].concat();
        let own = OwnProgram::begin(began);
        let service = Service {
            driver: self,
            goal,
            options,
            job: work.job,
            is_silent: false,
            report,
            program: own.program.to_string(),
            out: Mutex::default(),
        };
        let (done, most_s) = (count(work.preview.done.iter()), work.preview.most_s);
        let left_out = service.run(work.turns, done, most_s).await?;
        machines.retain(|hostname| !left_out.contains(hostname));
        if !more.is_empty() {
            return Err(plan_changed_error(
                &name,
                &more,
                "no other server was touched",
            ));
        }
        service.forget(&machines).await?;
        Ok(ServicedPools {
            name,
            machines,
            duration_s: report.duration_s(),
        })
    }
}
