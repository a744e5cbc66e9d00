//! The callbacks with which `apply` drives the library's runner.

use async_trait::async_trait;
use lifecycle_driver::Event;
use lifecycle_driver::any::{AnyOutcome, AnyPreview};
use lifecycle_driver::stepwise::{
    ApplyApproval, ApplyReviewer, RunEstimate, RunObserver, RunState, SetMember,
};
use sdk_transport::Error;

use super::review::Review;
use crate::commands::plan::fetch_status_if_exists;
use crate::invocation::ExitReason;
use crate::output::apply_report::RunReport;
use crate::output::run_log::RunLog;

pub(super) struct FrontEnd<'a> {
    pub(super) review: Review<'a>,
    log: RunLog<'a>,
    /// Created after the first approval.
    report: Option<RunReport>,
}

impl<'a> FrontEnd<'a> {
    pub(super) fn new(review: Review<'a>) -> Self {
        Self {
            log: RunLog::new(review.invocation, review.arguments.schedule.to_options()),
            report: None,
            review,
        }
    }
}

#[async_trait]
impl ApplyReviewer for FrontEnd<'_> {
    type Exit = ExitReason;

    async fn review(
        &mut self,
        previews: Vec<Result<AnyPreview, Error>>,
        estimate: Option<RunEstimate>,
    ) -> Result<ApplyApproval, ExitReason> {
        let approval = self
            .review
            .show_and_approve(previews, estimate.as_ref())
            .await?;
        if self.report.is_none() {
            self.report = Some(RunReport::create(self.review.arguments.report.clone())?);
        }
        Ok(approval)
    }
}

#[async_trait]
impl RunObserver for FrontEnd<'_> {
    fn begin(&mut self, state: RunState) {
        self.log.begin(state, &[]);
    }

    async fn start_document(
        &mut self,
        index: usize,
        replacements: Option<u32>,
    ) -> Result<(), Error> {
        let SetMember { document, driver } = &self.review.jobs[index];
        let replacements = replacements.or(self.review.replacements[index]);
        self.log
            .start_document(index, Some(&document.heading()), replacements.unwrap_or(0));

        if let Some(report) = self.report.as_mut().filter(|report| report.is_enabled()) {
            let before = fetch_status_if_exists(driver, document).await?;
            report.record_document_start(index, document.name(), before);
        }
        Ok(())
    }

    async fn report(&mut self, index: usize, event: Event) {
        self.log.show(index, &event);
        if let Some(report) = &mut self.report {
            report.record_event(index, event);
        }
    }

    async fn end_document(&mut self, index: usize, result: &Result<AnyOutcome, Error>) {
        self.log.end_document(index, result);
        if let Some(report) = &mut self.report {
            let summary = result
                .as_ref()
                .map_or_else(|error| error.report().to_string(), ToString::to_string);
            report.record_document_result(index, summary);
        }
    }
}
