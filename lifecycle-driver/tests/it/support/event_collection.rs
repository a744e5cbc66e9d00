//! Helpers that run an operation and collect its events.

use lifecycle_driver::{Difference, EventKind, Operation};
use sdk_transport::Error;

/// Runs an operation to completion, and returns its result and events.
pub(crate) async fn run_with_events<T>(
    mut operation: Operation<T>,
) -> (Result<T, Error>, Vec<EventKind>) {
    let mut events = Vec::new();
    while let Some(event) = operation.next().await {
        events.push(event.kind);
    }
    (operation.finish().await, events)
}

/// Returns the figures in which a run has differed from its plan.
pub(crate) fn differences_from_plan(events: &[EventKind]) -> Vec<Difference> {
    let differences = events.iter().filter_map(|event| match event {
        EventKind::Difference { difference } => Some(difference.clone()),
        _ => None,
    });
    differences.collect()
}

pub(crate) fn format_events(events: &[EventKind]) -> String {
    let lines: Vec<String> = events.iter().map(ToString::to_string).collect();
    lines.join("\n")
}

/// Reads events until one contains `needle`, and returns all events that were read.
pub(crate) async fn read_events_until<T>(
    operation: &mut Operation<T>,
    needle: &str,
) -> Vec<String> {
    let mut log = Vec::new();
    while let Some(event) = operation.next().await {
        log.push(event.to_string());
        if log.last().unwrap().contains(needle) {
            return log;
        }
    }
    panic!("{needle}: {log:#?}")
}

/// Reads events until one contains this text, and returns it. The announced step has not been taken yet.
pub(crate) async fn pause_at_event<T>(operation: &mut Operation<T>, text: &str) -> String {
    while let Some(event) = operation.next().await {
        if event.to_string().contains(text) {
            return event.to_string();
        }
    }
    panic!("no event contains {text:?}")
}
