//! Passes calls between JavaScript and Rust, with cancellation and progress messages.
//!
//! Arguments arrive as JSON text. Results return in a JSON envelope: `{"value": …}` or `{"error": …}`.

use std::{
    collections::BTreeMap,
    future::Future,
    sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError},
};

use napi::{
    Env, Status,
    bindgen_prelude::PromiseRaw,
    threadsafe_function::{ThreadsafeFunction, ThreadsafeFunctionCallMode},
};
use napi_derive::napi;
use sdk_transport::{
    ChangeLog, Environment, Error, ErrorKind, Suggestion,
    input::{Quoting, from_json},
    record, suggestion, warning,
};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;
use tracing::instrument::WithSubscriber;

/// Approximate size, in bytes, of each chunk of list items passed to JavaScript.
///
/// A single string would double the memory use, and V8 limits strings to 512 MiB.
const CHUNK_BYTES: usize = 1 << 20;

/// The extra information that the TypeScript layer requests for a call.
#[napi(object)]
#[derive(Clone, Default)]
pub struct Wanted {
    /// Whether to report log records.
    pub records: Option<bool>,
    /// Whether to report the status and headers of each response.
    pub heads: Option<bool>,
    /// Whether to report each poll. If set, the call's options are parsed as wait options.
    pub looks: Option<bool>,
    /// The token of the page to fetch.
    pub page: Option<String>,
}

/// A handle to one call. JavaScript uses it to cancel the call and to collect messages from Rust.
#[napi]
#[derive(Default)]
pub struct CallHandle {
    token: CancellationToken,
    wanted: Wanted,
    messages: Shared<Vec<String>>,
    elements: Shared<Vec<Box<str>>>,
    interrupt: OnceLock<InterruptFn>,
}

/// Interrupts a call, and returns an error that describes the changes it has made, if any.
type InterruptFn = Box<dyn Fn() -> Option<Error> + Send + Sync>;

#[napi]
impl CallHandle {
    /// Creates a handle for a new call.
    #[napi(constructor)]
    pub fn new(wanted: Option<Wanted>) -> Self {
        Self {
            wanted: wanted.unwrap_or_default(),
            ..Self::default()
        }
    }

    /// Cancels the call by dropping its future.
    #[napi]
    pub fn cancel(&self) {
        self.token.cancel();
    }

    /// Stops the call from making further changes. Returns a JSON error that describes any resources it may have left
    /// behind.
    #[napi]
    pub fn left(&self) -> Option<String> {
        let left = self.interrupt.get().and_then(|interrupt| interrupt());
        left.map(|left| error_json(&left).to_string())
    }

    /// Takes the messages queued since the last call, in order, as JSON strings.
    #[napi]
    pub fn take_told(&self) -> Vec<String> {
        std::mem::take(&mut self.messages.lock())
    }

    /// Takes the last remaining chunk of a list result as a JSON array, or returns `None` if there is none.
    ///
    /// The allocator can return memory to the system only from the end of its heap, so the list is freed backwards.
    #[napi]
    pub fn take_elements(&self) -> Option<String> {
        let mut elements = self.elements.lock();
        let mut start = elements.len();
        let mut size = 1;
        while start > 0 && size < CHUNK_BYTES {
            start -= 1;
            size += elements[start].len() + 1;
        }
        let mut text = String::with_capacity(size);
        for element in elements.drain(start..) {
            text.push(if text.is_empty() { '[' } else { ',' });
            text.push_str(&element);
        }
        (!text.is_empty()).then(|| text + "]")
    }
}

impl CallHandle {
    /// Returns the log in which the call records its changes. If the call is interrupted, `interrupted` describes them.
    pub(crate) fn track_changes(
        &self,
        interrupted: impl Fn(&ChangeLog) -> Option<Error> + Send + Sync + 'static,
    ) -> ChangeLog {
        let changes = ChangeLog::default();
        let log = changes.clone();
        let _ = self.interrupt.set(Box::new(move || interrupted(&log)));
        changes
    }
}

/// Data that Rust queues for JavaScript. It bypasses the listener's queue, so that JavaScript can take all of it before
/// the promise settles.
#[derive(Default)]
struct Shared<T>(Arc<Mutex<T>>);

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<T> Shared<T> {
    fn lock(&self) -> MutexGuard<'_, T> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A callback that signals a new message. It is a weak reference, so it does not keep the process alive.
pub(crate) type Listener = Arc<ThreadsafeFunction<String, (), String, Status, false, true>>;

/// Sends messages to JavaScript during a call.
#[derive(Clone)]
pub(crate) struct MessageSender {
    messages: Shared<Vec<String>>,
    listener: Listener,
}

impl MessageSender {
    pub(crate) fn send_message<T: Serialize>(&self, kind: &str, value: &T) {
        if let Ok(value) = serde_json::to_string(value) {
            self.messages.lock().push(format!("{{\"{kind}\":{value}}}"));
            self.listener
                .call(String::new(), ThreadsafeFunctionCallMode::NonBlocking);
        }
    }
}

/// The result of a call, as JSON text.
pub(crate) type JsonResult = Result<String, Error>;

/// The arguments and options of one call, as the native module receives them.
pub(crate) struct CallContext {
    /// The arguments as JSON text.
    pub(crate) arguments: String,
    /// The per-call options as JSON text.
    pub(crate) options: String,
    pub(crate) wanted: Wanted,
    pub(crate) sender: MessageSender,
    elements: Shared<Vec<Box<str>>>,
}

impl CallContext {
    /// Reads the arguments.
    pub(crate) fn parse_arguments<T: DeserializeOwned>(&self) -> Result<T, Error> {
        parse_json(&self.arguments)
    }

    /// Passes the items of a list to JavaScript, separately from the rest of the result.
    pub(crate) fn queue_items(&self, elements: Vec<Box<str>>) {
        *self.elements.lock() = elements;
    }
}

/// Deserializes JSON text that the TypeScript layer built from the caller's objects.
pub(crate) fn parse_json<T: DeserializeOwned>(json: &str) -> Result<T, Error> {
    from_json("", json, Quoting::Never)
}

/// Parses the caller's environment variables from a JSON object. Errors never include the values.
pub(crate) fn parse_environment(json: &str) -> Result<Environment, Error> {
    let variables: BTreeMap<String, Value> = parse_json(json)?;
    // If `process.env` was replaced, its values may not be strings.
    let texts = variables.into_iter().filter_map(|(name, value)| {
        let text = match value {
            Value::Null => return None,
            Value::String(text) => text,
            other => other.to_string(),
        };
        Some((name, text))
    });
    Ok(Environment::new(texts.collect()))
}

/// Serializes a value as the result of a call.
pub(crate) fn to_json_result<T: Serialize>(value: &T) -> JsonResult {
    serde_json::to_string(value).map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
}

/// Returns the token that is cancelled when this Node.js environment ends, such as a terminated worker thread.
///
/// All environments of a process share one runtime, so their futures would otherwise outlive them.
fn shutdown_token(env: &Env) -> napi::Result<CancellationToken> {
    if let Some(token) = env.get_instance_data::<CancellationToken>()? {
        return Ok(token.clone());
    }
    let token = CancellationToken::new();
    env.add_env_cleanup_hook(token.clone(), |token| token.cancel())?;
    env.set_instance_data(token.clone(), (), |_| {})?;
    Ok(token)
}

/// Starts an operation and returns the promise of its envelope: `{"value": …}` or `{"error": …}`.
///
/// All asynchronous work starts here, so that it ends with its handle or its environment.
pub(crate) fn spawn_call<'env, F, R>(
    env: &'env Env,
    arguments: String,
    options: String,
    handle: &CallHandle,
    listener: Listener,
    operation: F,
) -> napi::Result<PromiseRaw<'env, String>>
where
    F: FnOnce(CallContext) -> R + Send + 'static,
    R: Future<Output = JsonResult> + Send + 'static,
{
    let token = handle.token.clone();
    let environment = shutdown_token(env)?;
    let sender = MessageSender {
        messages: handle.messages.clone(),
        listener,
    };
    let records = handle.wanted.records.is_some().then(|| sender.clone());
    let warnings = sender.clone();
    let context = CallContext {
        arguments,
        options,
        wanted: handle.wanted.clone(),
        sender,
        elements: handle.elements.clone(),
    };

    env.spawn_future(async move {
        let call = async move {
            tokio::select! {
                biased;
                () = token.cancelled() => Err(Error::new(ErrorKind::Cancelled, "the call was cancelled")),
                () = environment.cancelled() => Err(Error::new(ErrorKind::Cancelled, "the calling thread has ended")),
                answer = operation(context) => answer,
            }
        };

        let call = warning::heard(move |message| warnings.send_message("warning", &message), call);
        let call = suggestion::scope(render_suggestion, call);
        let answer = match records {
            Some(sender) => {
                let dispatch = record::tell(move |record| sender.send_message("record", &record));
                call.with_subscriber(dispatch).await
            }
            None => call.await,
        };
        Ok(to_json_envelope(answer))
    })
}

/// Wraps a result in its JSON envelope.
pub(crate) fn to_json_envelope(answer: JsonResult) -> String {
    match answer {
        Ok(value) => format!("{{\"value\":{value}}}"),
        Err(error) => json!({ "error": error_json(&error) }).to_string(),
    }
}

/// Renders a suggestion with the method names of JavaScript.
pub(crate) fn render_suggestion(suggestion: &Suggestion) -> Option<String> {
    Some(match suggestion {
        Suggestion::Option(name) => format!("`{}`", crate::camel_case::to_camel_case(name)),
        Suggestion::OptionName {
            is_duration: true, ..
        } => suggestion.to_javascript_text() + "Ms",
        _ => suggestion.to_javascript_text(),
    })
}

pub(crate) fn error_json(error: &Error) -> Value {
    let (text, hint) = suggestion::sync_scope(render_suggestion, || {
        let hint = error.hint_message().map(ToString::to_string);
        (format!("{error:#}"), hint)
    });
    json!({
        "kind": error.kind().code(),
        "code": error.code(),
        "message": error.message(),
        "text": text,
        "hint": hint,
        "operation": error.operation(),
        "serverCode": error.server_code(),
        "reference": error.reference(),
        "status": error.status(),
        "attempts": error.attempts(),
        "body": error.body(),
        "fields": error.fields(),
        "details": error.details(),
        "retryAfterMs": error.retry_after().map(|after| u64::try_from(after.as_millis()).unwrap_or(u64::MAX)),
        "retryable": error.is_retryable(),
        "cause": std::error::Error::source(error).map(ToString::to_string),
    })
}
