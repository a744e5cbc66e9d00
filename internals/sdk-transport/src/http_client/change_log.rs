//! Tracks the changes that a call has made, so that they can be reported if the call is interrupted.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use serde_json::json;

use super::{Call, HttpClient};
use crate::{Error, ErrorKind};
use crate::{deadline, sent_writes};

/// A log of the mutating requests sent through [`HttpClient::with_change_log`]. It holds operation names, but no
/// values.
///
/// Use one log per call. While the call runs, or after its future is dropped, the log shows what the call may have
/// changed.
#[derive(Clone, Debug, Default)]
pub struct ChangeLog(Arc<Mutex<ChangeLogState>>);

#[derive(Debug, Default)]
struct ChangeLogState {
    interrupted: bool,
    sent: Vec<SentRequest>,
    left_behind: BTreeSet<String>,
}

#[derive(Debug)]
struct SentRequest {
    operation: String,
    /// The path parameters that identify the target object. Empty if there are none.
    about: String,
    state: RequestState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RequestState {
    /// No response yet, or one that does not show whether the request took effect.
    Unanswered,
    CarriedOut,
    /// The response, or the way the request failed, proves that nothing changed.
    Refused,
}

impl ChangeLog {
    /// Returns the operations that the server completed, in the order that they were sent.
    pub fn carried_out(&self) -> Vec<String> {
        self.operations_in_state(RequestState::CarriedOut)
    }

    /// Returns the operations that were sent but whose outcome is unknown.
    pub fn unanswered(&self) -> Vec<String> {
        self.operations_in_state(RequestState::Unanswered)
    }

    /// Lists the resources that the call would leave behind if it stopped now, such as `node03 (p77gwg)`. Work on them
    /// may continue on the server.
    pub fn left_behind(&self) -> Vec<String> {
        self.lock().left_behind.iter().cloned().collect()
    }

    /// Clears the log. Call this when the call's own result reports the changes.
    pub fn clear(&self) {
        let mut changes = self.lock();
        changes.sent.clear();
        changes.left_behind.clear();
    }

    /// Blocks further mutating requests from the call named `operation`, and returns an error that lists the requests
    /// already sent.
    ///
    /// Returns `None` if no mutating request was sent. The error's kind is
    /// [`OutcomeUnknown`](ErrorKind::OutcomeUnknown) if a response is missing, and [`Cancelled`](ErrorKind::Cancelled)
    /// otherwise. Its details list the operations under `carried_out` and `unanswered`, and any affected resources
    /// under `left_behind`.
    pub fn interrupt(&self, operation: &str) -> Option<Error> {
        self.lock().interrupted = true;
        let carried_out = self.carried_out();
        let unanswered = self.unanswered();
        let is_itself = |operations: &[String]| operations == [operation];
        let about = match &*self.lock().sent {
            [only] if !only.about.is_empty() => format!(" for {}", only.about),
            _ => String::new(),
        };

        let message = match (&carried_out[..], &unanswered[..]) {
            ([], []) => return None,
            ([], sent) if is_itself(sent) => {
                format!("interrupted after the request{about} was sent; it may have taken effect")
            }
            (done, []) if is_itself(done) => {
                format!("interrupted after the request{about} took effect")
            }
            (done, []) => format!("interrupted; completed: {}", format_operations(done)),
            ([], sent) => format!(
                "interrupted; may have taken effect: {}",
                format_operations(sent)
            ),
            (done, sent) => format!(
                "interrupted; completed: {}; may have taken effect: {}",
                format_operations(done),
                format_operations(sent)
            ),
        };

        let kind = if unanswered.is_empty() {
            ErrorKind::Cancelled
        } else {
            ErrorKind::OutcomeUnknown
        };
        let mut details = json!({ "carried_out": carried_out, "unanswered": unanswered });
        let left_behind = self.left_behind();
        let message = if left_behind.is_empty() {
            message
        } else {
            let message = format!("{message}; left behind: {}", left_behind.join(", "));
            details["left_behind"] = left_behind.into();
            message
        };
        Some(
            Error::new(kind, message)
                .with_operation(operation)
                .with_details(details),
        )
    }

    fn operations_in_state(&self, state: RequestState) -> Vec<String> {
        let changes = self.lock();
        let sent = changes.sent.iter().filter(|sent| sent.state == state);
        sent.map(|sent| sent.operation.clone()).collect()
    }

    fn lock(&self) -> MutexGuard<'_, ChangeLogState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl HttpClient {
    /// Records a resource that outlives the call, such as a deploying machine, so that it is reported if the call is
    /// interrupted.
    pub fn begins(&self, what: &str) {
        for log in &self.changes {
            log.lock().left_behind.insert(what.to_owned());
        }
    }

    /// Removes a resource that [`HttpClient::begins`] recorded, because it is no longer left behind.
    pub fn ended(&self, what: &str) {
        for log in &self.changes {
            log.lock().left_behind.remove(what);
        }
    }
}

/// Formats operations with their counts, such as `machine.allocate, machine.update (12 times)`.
fn format_operations(operations: &[String]) -> String {
    let mut counted: Vec<(&str, usize)> = Vec::new();
    for operation in operations {
        match counted.iter_mut().find(|(name, _)| name == operation) {
            Some((_, times)) => *times += 1,
            None => counted.push((operation, 1)),
        }
    }
    let words = counted.iter().map(|(name, times)| match times {
        1 => (*name).to_owned(),
        _ => format!("{name} ({times} times)"),
    });
    words.collect::<Vec<_>>().join(", ")
}

/// A mutating request, from its first attempt to its response. Dropping it in between logs a warning.
pub(super) struct PendingChange<'a> {
    client: &'a HttpClient,
    call: &'a Call,
    /// The request's index in each of the client's change logs. `None` until the request is sent.
    log_indices: Option<Vec<usize>>,
    /// Whether a failed attempt may have taken effect.
    pub(super) in_doubt: bool,
}

impl<'a> PendingChange<'a> {
    pub(super) fn new(client: &'a HttpClient, call: &'a Call) -> Self {
        Self {
            client,
            call,
            log_indices: None,
            in_doubt: false,
        }
    }

    /// Records that an attempt is about to be sent. Fails if the caller has interrupted the call.
    pub(super) fn record_send(&mut self) -> Result<(), Error> {
        if self.call.reads {
            return Ok(());
        }
        deadline::check_may_write()?;
        if self.is_sent() {
            return Ok(());
        }
        let mut log_indices = Vec::new();
        for log in &self.client.changes {
            let mut changes = log.lock();
            if changes.interrupted {
                return Err(Error::new(ErrorKind::Cancelled, "the call was cancelled"));
            }
            log_indices.push(changes.sent.len());
            changes.sent.push(SentRequest {
                operation: self.call.operation.to_string(),
                about: self.call.target_object(),
                state: RequestState::Unanswered,
            });
        }
        sent_writes::record_write();
        self.log_indices = Some(log_indices);
        Ok(())
    }

    pub(super) const fn is_sent(&self) -> bool {
        self.log_indices.is_some()
    }

    /// Records the final outcome of the call in the change logs.
    pub(super) fn record_outcome<T>(mut self, answer: &Result<T, Error>) {
        let state = match answer {
            Ok(_) => RequestState::CarriedOut,
            Err(error) if matches!(error.status(), Some(200..300)) => RequestState::CarriedOut,
            Err(error) if self.in_doubt || error.kind() == ErrorKind::OutcomeUnknown => {
                RequestState::Unanswered
            }
            Err(_) => RequestState::Refused,
        };
        if self.is_sent() && state == RequestState::Refused {
            sent_writes::record_refusal();
        }
        let log_indices = self.log_indices.take().unwrap_or_default();
        for (log, index) in self.client.changes.iter().zip(log_indices) {
            if let Some(sent) = log.lock().sent.get_mut(index) {
                sent.state = state;
            }
        }
    }
}

impl Drop for PendingChange<'_> {
    fn drop(&mut self) {
        if self.log_indices.is_some() {
            tracing::warn!(operation = %self.call.operation, "interrupted after the request was sent; it may have taken effect");
        }
    }
}
