//! The callbacks with which the SDKs run a set: no prompts, and all output as events of one operation.

use async_trait::async_trait;
use sdk_transport::{Error, ErrorKind};

use super::deletion::{DeletionTarget, is_missing};
use super::run::{DeletionApproval, DeletionReviewer, RunObserver, RunState};
use super::saved_plans::SetPlan;
use crate::any::AnyOutcome;
use crate::reconcile::Reporter;
use crate::{DeletionPreview, Event, EventKind};

pub(super) struct EventForwarder<'a> {
    report: &'a Reporter,
    headings: Vec<String>,
    state: Option<RunState>,
    deletion_plan: Option<&'a SetPlan>,
    approval: DeletionApproval,
}

impl<'a> EventForwarder<'a> {
    pub(super) const fn new(report: &'a Reporter, headings: Vec<String>) -> Self {
        Self {
            report,
            headings,
            state: None,
            deletion_plan: None,
            approval: DeletionApproval::Automatic,
        }
    }

    pub(super) const fn with_deletion_plan(mut self, plan: Option<&'a SetPlan>) -> Self {
        self.deletion_plan = plan;
        self
    }

    /// Ends the run. The resources of the failed documents remain in the operation's remainder.
    pub(super) fn finish(self) {
        let created = self
            .state
            .map(|state| state.remainder().created)
            .unwrap_or_default();
        self.report.clear_nested_remainder();
        self.report
            .update_created_resources(|own| own.put_all(created.resources().to_vec()));
    }

    fn label(&self, index: usize) -> Option<String> {
        Some(self.state.as_ref()?.labels()[index].clone())
    }

    async fn report_step(&self, index: usize, message: String) {
        if let Some(state) = &self.state {
            self.report
                .forward(state.new_event(index, EventKind::Step { message }))
                .await;
        }
    }
}

#[async_trait]
impl RunObserver for EventForwarder<'_> {
    fn begin(&mut self, state: RunState) {
        self.state = Some(state.clone());
        self.report.set_nested_remainder(move || state.remainder());
    }

    async fn start_document(&mut self, index: usize, _: Option<u32>) -> Result<(), Error> {
        self.report_step(index, self.headings[index].clone()).await;
        Ok(())
    }

    async fn report(&mut self, _: usize, event: Event) {
        self.report.forward(event).await;
    }

    async fn end_document(&mut self, index: usize, result: &Result<AnyOutcome, Error>) {
        if let Err(error) = result {
            let label = self.label(index).unwrap_or_default();
            self.report_step(index, format!("{label}: failed [{}]", error.code()))
                .await;
        }
    }
}

#[async_trait]
impl DeletionReviewer for EventForwarder<'_> {
    type Exit = Error;

    async fn select(
        &mut self,
        targets: &[DeletionTarget],
        previews: &[Result<DeletionPreview, Error>],
    ) -> Result<Vec<bool>, Error> {
        let selection: Vec<bool> = previews
            .iter()
            .map(|preview| !is_missing(preview))
            .collect();
        let [existing, missing] = [true, false].map(|exists| {
            let matching = targets
                .iter()
                .zip(&selection)
                .filter(|(_, is_selected)| **is_selected == exists);
            matching
                .map(|(target, _)| target.clone())
                .collect::<Vec<_>>()
        });

        match self.deletion_plan {
            Some(plan) => {
                self.approval = DeletionApproval::Saved(plan.for_deletion(&existing, &missing)?);
            }
            None if existing.is_empty() && !missing.is_empty() => {
                return Err(nothing_to_delete_error(&missing));
            }
            None => {}
        }
        self.headings = existing.iter().map(DeletionTarget::heading).collect();
        Ok(selection)
    }

    async fn approve(&mut self, _: &[DeletionTarget]) -> Result<DeletionApproval, Error> {
        Ok(self.approval.clone())
    }
}

fn nothing_to_delete_error(missing: &[DeletionTarget]) -> Error {
    let names: Vec<_> = missing
        .iter()
        .map(|resource| resource.name.clone())
        .collect();
    Error::new(
        ErrorKind::NotFound,
        "none of the resources in the documents exists",
    )
    .with_evidence("not found", crate::plan::text::format_names(&names))
    .with_hint("check the names, the MAAS user and the Palette project")
}
