//! A driver operation, whose result and events several threads or tasks can wait for.

use std::{
    collections::VecDeque,
    pin::pin,
    sync::{Arc, OnceLock},
};

use futures_util::future::{Either, select};
use lifecycle_driver::{
    Remainder,
    pools::{HookReplies, HookedOperation, OperationItem},
};
use pyo3::prelude::*;
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};
use tokio::sync::{Mutex, watch};

use crate::{
    call::{PreparedCall, ProgressChannel},
    data::{IntoPython, to_python},
    error::to_py_err,
    runtime::ProcessLocal,
    test_isolation::Provenance,
};

/// A continuous reconciliation never ends, so only its latest events are kept for readers.
const MAX_KEPT_EVENTS: usize = 10_000;

/// The Python logger for the API calls that an operation makes.
const LOGGER: &str = "palette_maas.driver";

/// A result in JSON text.
pub(crate) struct JsonText(pub(crate) String);

impl IntoPython for JsonText {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        let value: Value = serde_json::from_str(&self.0)
            .map_err(|error| to_py_err(&Error::decode(error.to_string())))?;
        to_python(py, &value)
    }
}

/// Runs the call, or returns a coroutine for it.
pub(crate) fn run_call<T: IntoPython + Send + 'static>(
    py: Python<'_>,
    awaited: bool,
    call: impl Future<Output = Result<T, Error>> + Send + 'static,
) -> PyResult<Py<PyAny>> {
    let call = PreparedCall::with_logging(py, LOGGER, ProgressChannel::default(), call)?;
    if awaited {
        call.into_coroutine(py)
    } else {
        call.run_blocking(py)
    }
}

/// The latest events as JSON, each with its `position` among all events of the operation.
#[derive(Default)]
struct EventLog {
    events: VecDeque<String>,
    dropped: usize,
    has_ended: bool,
}

impl EventLog {
    fn push(&mut self, event: &mut Value) {
        event["position"] = (self.dropped + self.events.len()).into();
        self.events.push_back(event.to_string());
        if self.events.len() > MAX_KEPT_EVENTS {
            self.events.pop_front();
            self.dropped += 1;
        }
    }

    /// Returns the first kept event from `position` on.
    fn get(&self, position: usize) -> Option<JsonText> {
        self.events
            .get(position.saturating_sub(self.dropped))
            .cloned()
            .map(JsonText)
    }
}

/// Runs the operation until its next event or hook request. Only this caller gets the event's `progress_line`.
async fn advance(state: &mut OperationState, log: &watch::Sender<EventLog>) -> Option<JsonText> {
    let operation = state.operation.as_mut()?;
    let Some(item) = operation.next().await else {
        log.send_modify(|log| log.has_ended = true);
        return None;
    };

    let item = match item {
        OperationItem::Question(question) => json!({ "question": question }),
        OperationItem::Event(event) => {
            let mut fields = json!(event);
            log.send_modify(|log| log.push(&mut fields));
            fields["progress_line"] = operation.progress_line(&event).into();
            fields
        }
    };
    Some(JsonText(item.to_string()))
}

/// Returns the event at `position` as soon as another caller has got it, or else advances the operation.
async fn read_next(
    work: &Mutex<OperationState>,
    log: &watch::Sender<EventLog>,
    position: usize,
    only_listens: bool,
) -> Option<JsonText> {
    let mut changes = log.subscribe();
    let logged = async {
        let has_event = |log: &EventLog| log.has_ended || log.get(position).is_some();
        drop(changes.wait_for(has_event).await);
    };
    if only_listens {
        logged.await;
        return log.borrow().get(position);
    }

    let state = match select(pin!(logged), pin!(work.lock())).await {
        Either::Left(_) => None,
        Either::Right((state, _)) => Some(state),
    };

    let event = log.borrow().get(position);
    match (event, state) {
        (None, Some(mut state)) => advance(&mut state, log).await,
        (event, _) => event,
    }
}

type SharedOperationState = Arc<Mutex<OperationState>>;

/// A running operation, or its outcome once it has finished. Several threads or tasks may wait for the outcome.
struct OperationState {
    operation: Option<HookedOperation>,
    outcome: Option<Outcome>,
}

/// The result of an operation in JSON text, or its error.
#[derive(Clone)]
struct Outcome(Arc<Result<String, Error>>);

impl IntoPython for Outcome {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        let text = self.0.as_ref().as_ref().map_err(to_py_err)?;
        JsonText(text.clone()).into_python(py)
    }
}

/// A running driver operation. It only makes progress while a blocking or asyncio caller waits for an event or the
/// result.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct Operation {
    work: ProcessLocal<SharedOperationState>,
    answers: HookReplies,
    events: watch::Sender<EventLog>,
    provenance: Provenance,
    /// Set once the operation runs. A simulator that starts later does not affect it.
    started: OnceLock<()>,
    left: Box<dyn Fn() -> Remainder + Send + Sync>,
    /// Signals to a caller waiting for the next event that the operation was stopped.
    stopped: watch::Sender<bool>,
}

impl Operation {
    pub(crate) fn new(operation: HookedOperation, provenance: Provenance) -> Self {
        let left = Box::new(operation.operation().remainder_handle());
        let answers = operation.answers();
        let state = OperationState {
            operation: Some(operation),
            outcome: None,
        };
        Self {
            work: ProcessLocal::new("operation", Arc::new(Mutex::new(state))),
            answers,
            events: watch::Sender::default(),
            provenance,
            started: OnceLock::new(),
            left,
            stopped: watch::Sender::new(false),
        }
    }

    fn shared_state(&self) -> PyResult<SharedOperationState> {
        if self.started.get().is_none() {
            self.provenance
                .check_may_write()
                .map_err(|error| to_py_err(&error))?;
            self.started.get_or_init(|| ());
        }

        let work = self.work.lock().map_err(|error| to_py_err(&error))?;
        work.clone()
            .ok_or_else(|| to_py_err(&Error::invalid_input("the operation was stopped")))
    }
}

#[pymethods]
impl Operation {
    /// Reports the result of a hook call: the error message if the hook failed, or whether the machine is ready.
    #[pyo3(signature = (question, failure, ready = true))]
    fn answer(&self, question: u32, failure: Option<String>, ready: bool) {
        self.answers.reply(question, failure.map_or(Ok(ready), Err));
    }

    /// Returns the next event, a hook request (`{"question": …}`), or `None` when the operation has finished.
    ///
    /// A reader passes the position of its next event. Without one, the call only advances the operation. With
    /// `only_listens`, another task advances it, so that cancelling this call cannot lose a hook request.
    #[pyo3(signature = (awaited, position = None, only_listens = false))]
    fn next(
        &self,
        py: Python<'_>,
        awaited: bool,
        position: Option<usize>,
        only_listens: bool,
    ) -> PyResult<Py<PyAny>> {
        let work = self.shared_state()?;
        let log = self.events.clone();
        let mut stopped = self.stopped.subscribe();
        run_call(py, awaited, async move {
            let next = read_next(&work, &log, position.unwrap_or(usize::MAX), only_listens);
            let stopped = stopped.wait_for(|stopped| *stopped);
            let item = match select(pin!(next), pin!(stopped)).await {
                Either::Left((item, _)) => item,
                Either::Right(_) => None,
            };
            Ok(item.unwrap_or_else(|| JsonText(Value::Null.to_string())))
        })
    }

    /// Returns the event at `position` if it has already happened.
    fn past_event<'py>(
        &self,
        py: Python<'py>,
        position: usize,
    ) -> PyResult<Option<Bound<'py, PyAny>>> {
        let event = self.events.borrow().get(position);
        event.map(|event| event.into_python(py)).transpose()
    }

    /// Runs the operation to completion and returns its result. Later calls return the same result.
    fn finish(&self, py: Python<'_>, awaited: bool) -> PyResult<Py<PyAny>> {
        let work = self.shared_state()?;
        run_call(py, awaited, async move {
            let mut work = work.lock().await;
            // If this call is cancelled, the operation remains available for the next call.
            if let Some(operation) = work.operation.as_mut() {
                while operation.next().await.is_some() {}
            }
            if let Some(operation) = work.operation.take() {
                work.outcome = Some(Outcome(Arc::new(operation.finish().await)));
            }
            let outcome = work.outcome.clone();
            outcome.ok_or_else(|| Error::new(ErrorKind::Cancelled, "the operation was stopped"))
        })
    }

    /// The resources that this operation has created so far.
    ///
    /// Includes resources that may exist because the outcome of a request is unknown.
    #[getter]
    fn created<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        to_python(py, &(self.left)().created)
    }

    /// Describes the resources that would be left behind if the operation stopped now. Empty if there are none.
    fn left(&self) -> String {
        (self.left)().to_string()
    }

    /// Stops the operation without rolling anything back.
    fn stop(&self) {
        if self.work.take().is_some() {
            self.stopped.send_replace(true);
        }
    }
}
