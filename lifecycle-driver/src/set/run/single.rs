//! Applies one document as a set of one, with the events, result and error of that document alone.

use std::path::Path;

use async_trait::async_trait;
use sdk_transport::Error;

use super::RunObserver;
use super::apply::ApplyRun;
use super::state::RunState;
use crate::any::{AnyDocument, AnyDriver, AnyOutcome};
use crate::reconcile::{Reporter, Supervisor};
use crate::set::planner::SetMember;
use crate::set::schedule::ScheduleOptions;
use crate::{ApplyOptions, Event, Operation};

impl AnyDriver {
    /// Creates or updates the resources in a document, or resumes an interrupted run.
    ///
    /// `options` apply to clusters and gateways. `manifest` is the path for the manifest that registers a new gateway.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document that this driver cannot apply. The
    /// operation returns all later errors.
    pub fn apply(
        &self,
        document: &AnyDocument,
        options: &ApplyOptions,
        manifest: &Path,
    ) -> Result<Operation<AnyOutcome>, Error> {
        // An operation that is never polled only checks its document's kind and files.
        drop(self.start_document(document, options, manifest)?);

        let run = ApplyRun {
            members: vec![SetMember {
                document: document.clone(),
                driver: self.clone(),
            }],
            options: options.clone(),
            manifest: manifest.to_owned(),
            schedule: ScheduleOptions::default(),
        };
        let supervisor = Supervisor::new("apply", document.name(), self.clock());
        Ok(Operation::start(supervisor, |report| async move {
            run.run(&mut SoleDocument(report)).await.remove(0)
        }))
    }
}

struct SoleDocument(Reporter);

#[async_trait]
impl RunObserver for SoleDocument {
    fn begin(&mut self, state: RunState) {
        self.0.set_nested_remainder(move || state.remainder_of(0));
    }

    async fn start_document(&mut self, _: usize, _: Option<u32>) -> Result<(), Error> {
        Ok(())
    }

    async fn report(&mut self, _: usize, mut event: Event) {
        event.document = None;
        self.0.forward(event).await;
    }

    async fn end_document(&mut self, _: usize, _: &Result<AnyOutcome, Error>) {}
}
