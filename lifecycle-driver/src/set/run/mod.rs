//! Runs a set: one verdict on all documents before the first write, and then their operations as the schedule allows.
//!
//! The SDKs and the CLI share this runner. Each gives it callbacks for its prompts and its output.

mod apply;
mod delete;
mod erasure;
mod runner;
mod state;

use async_trait::async_trait;
use sdk_transport::Error;

pub use self::apply::{ApplyApproval, ApplyReviewer, ApplyRun};
pub use self::delete::{DeletionApproval, DeletionReviewer, DeletionRun};
pub use self::state::RunState;
use crate::Event;
use crate::any::AnyOutcome;

/// Receives the progress of a run. `index` is the position of a document. No document advances during a call.
#[async_trait]
pub trait RunObserver: Send {
    /// Called after the verdict, before the first document starts.
    fn begin(&mut self, state: RunState);

    /// Called before a document starts, with the number of nodes that it has still to replace if that is known.
    ///
    /// # Errors
    /// The document fails with the error.
    async fn start_document(
        &mut self,
        index: usize,
        replacements: Option<u32>,
    ) -> Result<(), Error>;

    /// Called for each event, which names its document. A document that waits to start has events too.
    async fn report(&mut self, index: usize, event: Event);

    /// Called when a document that has started ends.
    async fn end_document(&mut self, index: usize, result: &Result<AnyOutcome, Error>);
}
