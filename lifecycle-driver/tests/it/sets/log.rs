//! Runs a set, and keeps the events of its documents.

use lifecycle_driver::{EventKind, Operation, SetOptions, SetOutcome};
use sdk_transport::Error;
use serde_json::Value;

use crate::support::fleet::{Fleet, to_set};

pub(super) fn concurrent() -> SetOptions {
    SetOptions::new().approve_repave(true).concurrency(5_u32)
}

pub(super) fn staged() -> SetOptions {
    concurrent().fail_fast(true)
}

/// The events of a run, in order.
#[derive(Default)]
pub(super) struct Log(pub(super) Vec<(String, EventKind)>);

impl Log {
    /// Reads events until the operation ends, or until one of them contains `last`.
    pub(super) async fn read(operation: &mut Operation<SetOutcome>, last: Option<&str>) -> Self {
        let mut log = Self::default();
        while let Some(event) = operation.next().await {
            let is_last = last.is_some_and(|text| event.to_string().contains(text));
            log.0
                .extend(event.document.map(|document| (document, event.kind)));
            if is_last {
                break;
            }
        }
        log
    }

    /// Returns the positions of the first and the last event of a document that has started.
    pub(super) fn span(&self, document: &str) -> [usize; 2] {
        let is_start = |(name, kind): &(String, EventKind)| {
            name == document && kind.to_string().contains(".json: ")
        };
        let first = self.0.iter().position(is_start);
        let last = self.0.iter().rposition(|(name, _)| name == document);
        [first.unwrap(), last.unwrap()]
    }

    pub(super) fn overlaps(&self, one: &str, other: &str) -> bool {
        self.span(one)[0] < self.span(other)[1] && self.span(other)[0] < self.span(one)[1]
    }

    pub(super) fn text(&self) -> String {
        let lines: Vec<String> = self
            .0
            .iter()
            .map(|(name, kind)| format!("[{name}] {kind}"))
            .collect();
        lines.join("\n")
    }
}

pub(super) async fn run(mut operation: Operation<SetOutcome>) -> (Log, Result<SetOutcome, Error>) {
    (
        Log::read(&mut operation, None).await,
        operation.finish().await,
    )
}

pub(super) async fn apply(fleet: &Fleet, documents: &[Value], options: &SetOptions) -> Log {
    let (log, result) = run(fleet.driver.apply_set(&to_set(documents), options)).await;
    assert!(result.is_ok(), "{result:?}\n{}", log.text());
    log
}

pub(super) fn error_codes(error: &Error) -> Vec<&str> {
    let documents = error.details().unwrap()["documents"]
        .as_array()
        .unwrap()
        .iter();
    documents
        .map(|document| document["error"]["code"].as_str().unwrap_or("ok"))
        .collect()
}
