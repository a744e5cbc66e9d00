//! Applies one document as a set of one, with the events, result and error of that document alone.

use std::path::Path;
use std::sync::{Mutex, PoisonError};

use async_trait::async_trait;
use sdk_transport::{Clock, Error, ErrorKind};

use super::RunObserver;
use super::apply::bind_run_options;
use super::runner::{DocumentResult, Work, run_documents};
use super::state::RunState;
use crate::any::{AnyDocument, AnyDriver, AnyOutcome};
use crate::gateway::InstalledGateway;
use crate::pools::AppliedPools;
use crate::reconcile::{Reporter, Supervisor};
use crate::set::schedule::{Footprint, ScheduleOptions};
use crate::{AppliedCluster, AppliedProfile, ApplyOptions, Event, Operation, WatchOptions};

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
        let driver = bind_run_options(self.clone(), options, ScheduleOptions::default());
        let operation = driver.start_document(document, options, manifest)?;
        let work = SoleWork {
            file: Some(document.file.clone()),
            ..SoleWork::new(operation, self.watch_options())
        };
        Ok(work.run(document.name(), self.clock()))
    }
}

/// The result of applying a document of one kind.
pub(crate) trait Applied: Into<AnyOutcome> + 'static {
    fn from_any(outcome: AnyOutcome) -> Result<Self, Error>;
}

macro_rules! impl_applied {
    ($($kind:ident),*) => {$(
        impl Applied for $kind {
            fn from_any(outcome: AnyOutcome) -> Result<Self, Error> {
                match outcome {
                    AnyOutcome::$kind(applied) => Ok(*applied),
                    _ => Err(Error::new(ErrorKind::Internal, "the run returned the result of another kind of document")),
                }
            }
        }
    )*};
}

impl_applied!(
    AppliedCluster,
    AppliedPools,
    AppliedProfile,
    InstalledGateway
);

/// Has the runner run the operation that a back end has built for the document `name`.
pub(crate) fn run_alone<T: Applied>(
    operation: Operation<T>,
    name: &str,
    clock: &Clock,
    watch: &WatchOptions,
) -> Operation<T> {
    let work = SoleWork::new(operation.map(|applied| Ok(applied.into())), watch);
    work.run(name, clock).map(T::from_any)
}

/// A set of one needs no plan, because its operation asks the gate itself.
struct SoleWork {
    operation: Mutex<Option<Operation<AnyOutcome>>>,
    watch: WatchOptions,
    file: Option<String>,
}

impl SoleWork {
    fn new(operation: Operation<AnyOutcome>, watch: &WatchOptions) -> Self {
        Self {
            operation: Mutex::new(Some(operation)),
            watch: watch.clone(),
            file: None,
        }
    }

    fn run(self, name: &str, clock: &Clock) -> Operation<AnyOutcome> {
        let footprints = vec![Footprint {
            name: name.to_owned(),
            ..Footprint::default()
        }];
        let supervisor = Supervisor::new("apply", name, clock);
        let clock = clock.clone();
        Operation::start(supervisor, |report| async move {
            let (schedule, observer) = (ScheduleOptions::default(), &mut SoleDocument(report));
            let results = run_documents(&self, footprints, schedule, None, &clock, observer);
            results.await.remove(0)
        })
    }
}

impl Work for SoleWork {
    fn verb(&self) -> &'static str {
        "applied"
    }

    fn watch(&self, _: usize) -> &WatchOptions {
        &self.watch
    }

    fn start(
        &self,
        _: usize,
        _: &[Option<DocumentResult>],
    ) -> Result<Operation<AnyOutcome>, Error> {
        let mut operation = self
            .operation
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        operation.take().ok_or_else(|| {
            Error::new(
                ErrorKind::Internal,
                "the run started its only document twice",
            )
        })
    }

    fn file(&self, _: usize) -> Option<&str> {
        self.file.as_deref()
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
