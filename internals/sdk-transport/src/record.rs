//! Converts traces to plain log records, for callers without a `tracing` subscriber: Python's `logging` and Node's
//! logger.

use std::{fmt, sync::LazyLock};

use serde::Serialize;
use serde_json::{Map, Value};
use tracing::{
    Dispatch, Event, Level, Metadata, Subscriber,
    field::{Field, Visit},
    span::{Attributes, Id, Record as Values},
    subscriber::NoSubscriber,
};
use tracing_subscriber::{
    Layer,
    layer::{Context, SubscriberExt},
    registry::{LookupSpan, Registry, Scope},
};

use crate::text::{OneLine, into_one_line};

/// The `tracing` targets to forward. Traces from dependencies are dropped: they can contain headers and addresses.
const SDK_TARGETS: [&str; 5] = [
    "palette_maas",
    "sdk_transport",
    "maas_client",
    "palette_client",
    "lifecycle_driver",
];

/// A log record from an API call. Secrets known to the client are redacted.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Record {
    /// The severity of the log record: `error`, `warn`, `info`, `debug` or `trace`.
    pub level: &'static str,
    /// The log message, such as `call ended`, `call failed` or `trying again`.
    pub message: String,
    /// The structured fields of the event and its call, such as `operation`, `method`, `path` (with placeholders),
    /// `status`, `attempts`, `duration_ms` and `code`.
    pub fields: Map<String, Value>,
}

/// Formats the log record as one line:
/// `zone.list: call ended (attempts=1, duration_ms=3, method=GET, path=zones/, status=200)`.
impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(operation) = self.fields.get("operation").and_then(Value::as_str) {
            write!(f, "{}: ", OneLine(operation))?;
        }
        f.write_str(&self.message)?;
        let facts: Vec<String> = self
            .fields
            .iter()
            .filter(|(name, _)| *name != "operation")
            .map(|(name, value)| match value {
                Value::String(text) => format!("{name}={text}"),
                other => format!("{name}={other}"),
            })
            .collect();
        if !facts.is_empty() {
            write!(f, " ({})", OneLine(facts.join(", ")))?;
        }
        Ok(())
    }
}

/// Returns a `tracing` subscriber that calls `listener` for each event.
///
/// Attach it only to a call's future, with [`WithSubscriber`](tracing::instrument::WithSubscriber). The listener runs
/// during the call, on the call's thread, so it must not block.
pub fn tell(listener: impl Fn(Record) + Send + Sync + 'static) -> Dispatch {
    tell_up_to(Level::TRACE, listener)
}

/// Like [`tell`], but skips the records that are more verbose than `level`.
#[doc(hidden)]
pub fn tell_up_to(level: Level, listener: impl Fn(Record) + Send + Sync + 'static) -> Dispatch {
    // With only one subscriber, `tracing` caches the interest of the first thread that reaches a span.
    static EXTRA_DISPATCH: LazyLock<Dispatch> =
        LazyLock::new(|| Dispatch::new(NoSubscriber::new()));
    LazyLock::force(&EXTRA_DISPATCH);
    Dispatch::new(Registry::default().with(RecordLayer { listener, level }))
}

struct RecordLayer<F> {
    listener: F,
    level: Level,
}

/// The fields recorded for a call so far.
struct SpanState {
    fields: Map<String, Value>,
}

impl<S, F> Layer<S> for RecordLayer<F>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
    F: Fn(Record) + Send + Sync + 'static,
{
    fn enabled(&self, metadata: &Metadata<'_>, _: Context<'_, S>) -> bool {
        let origin = metadata.target().split("::").next();
        *metadata.level() <= self.level
            && origin.is_some_and(|origin| SDK_TARGETS.contains(&origin))
    }

    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        let mut fields = FieldCollector::default();
        attributes.record(&mut fields);
        if let Some(span) = context.span(id) {
            span.extensions_mut().insert(SpanState { fields: fields.0 });
        }
    }

    fn on_record(&self, id: &Id, values: &Values<'_>, context: Context<'_, S>) {
        let mut fields = FieldCollector::default();
        values.record(&mut fields);
        if let Some(span) = context.span(id)
            && let Some(state) = span.extensions_mut().get_mut::<SpanState>()
        {
            state.fields.extend(fields.0);
        }
    }

    fn on_event(&self, event: &Event<'_>, context: Context<'_, S>) {
        let mut own = FieldCollector::default();
        event.record(&mut own);
        let message = match own.0.remove("message") {
            Some(Value::String(message)) => into_one_line(message),
            _ => String::new(),
        };
        let mut fields = Map::new();
        // The innermost span comes last, so its document and action are the ones that stay.
        for span in context
            .event_scope(event)
            .into_iter()
            .flat_map(Scope::from_root)
        {
            if let Some(state) = span.extensions_mut().get_mut::<SpanState>() {
                fields.extend(state.fields.clone());
            }
        }
        fields.extend(own.0);
        (self.listener)(Record {
            level: level_name(event.metadata()),
            message,
            fields,
        });
    }
}

fn level_name(metadata: &Metadata<'_>) -> &'static str {
    match *metadata.level() {
        Level::ERROR => "error",
        Level::WARN => "warn",
        Level::INFO => "info",
        Level::DEBUG => "debug",
        Level::TRACE => "trace",
    }
}

/// The fields of a span or an event as JSON.
#[derive(Default)]
struct FieldCollector(Map<String, Value>);

impl FieldCollector {
    fn insert_field(&mut self, field: &Field, value: Value) {
        self.0.insert(field.name().to_owned(), value);
    }
}

impl Visit for FieldCollector {
    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.insert_field(field, format!("{value:?}").into());
    }

    fn record_str(&mut self, field: &Field, value: &str) {
        self.insert_field(field, value.into());
    }

    fn record_i64(&mut self, field: &Field, value: i64) {
        self.insert_field(field, value.into());
    }

    fn record_u64(&mut self, field: &Field, value: u64) {
        self.insert_field(field, value.into());
    }

    fn record_f64(&mut self, field: &Field, value: f64) {
        self.insert_field(field, value.into());
    }

    fn record_bool(&mut self, field: &Field, value: bool) {
        self.insert_field(field, value.into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thread_without_a_subscriber_does_not_disable_logging_on_other_threads() {
        let emit = || tracing::warn!("something");
        let (sender, receiver) = std::sync::mpsc::channel();
        let listener = tell(move |record| sender.send(record.message).unwrap());
        std::thread::spawn(emit).join().unwrap();
        tracing::dispatcher::with_default(&listener, emit);
        assert_eq!(receiver.try_iter().collect::<Vec<_>>(), ["something"]);
    }
}
