//! Assertions that errors, logs, values and traces contain no secret.

use std::{
    fmt::Debug,
    io,
    sync::{Arc, Mutex},
};

use base64::{Engine, engine::general_purpose::STANDARD};
use memchr::memmem;
use sdk_transport::{Error, ResponseLog};
use serde::Serialize;

use super::SECRET_MARKER;

/// Panics if the text contains the marker, either plain or in base64 at any alignment.
pub(crate) fn assert_no_secret(text: &str, about: &str) {
    for needle in marker_encodings() {
        if let Some(at) = memmem::find(text.as_bytes(), needle.as_bytes()) {
            let from = text.floor(at.saturating_sub(160));
            let to = text.floor((at + 160).min(text.len()));
            panic!("{about} shows a secret: …{}…", &text[from..to]);
        }
    }
}

trait FloorCharBoundary {
    fn floor(&self, at: usize) -> usize;
}

impl FloorCharBoundary for str {
    fn floor(&self, at: usize) -> usize {
        (0..=at)
            .rev()
            .find(|&at| self.is_char_boundary(at))
            .unwrap()
    }
}

fn marker_encodings() -> Vec<String> {
    let mut marker_encodings = vec![SECRET_MARKER.to_owned()];
    for before in 0..3 {
        let text = STANDARD.encode(format!("{}{SECRET_MARKER}", "\0".repeat(before)));
        // Omit the base64 characters that depend on adjacent bytes.
        marker_encodings.push(
            text[before + usize::from(before > 0)..(before + SECRET_MARKER.len()) * 8 / 6]
                .to_owned(),
        );
    }
    marker_encodings
}

/// Checks an error's formatted output, its accessors and its source chain.
pub(crate) fn assert_error_redacted(error: &Error, about: &str) {
    let mut text = format!(
        "{error}\n{error:?}\n{error:#?}\n{:?}\n{:?}\n{:?}\n{:?}\n{:?}\n{}\n{:?}\n{:?}\n",
        error.message(),
        error.hint(),
        error.server_code(),
        error.reference(),
        error.body(),
        error.body().unwrap_or_default(),
        error.fields(),
        error.details(),
    );
    let mut cause = std::error::Error::source(error);
    while let Some(below) = cause {
        text.push_str(&format!("{below}\n{below:?}\n{below:#?}\n"));
        cause = below.source();
    }
    assert_no_secret(&text, about);
}

pub(crate) fn assert_log_redacted(log: &ResponseLog, about: &str) {
    assert_no_secret(&format!("{log:?} {log:#?} {:?}", log.last()), about);
}

pub(crate) fn assert_value_redacted(value: &(impl Debug + Serialize), about: &str) {
    assert_debug_redacted(value, about);
    assert_no_secret(&serde_json::to_string(value).unwrap(), about);
}

pub(crate) fn assert_debug_redacted(value: &impl Debug, about: &str) {
    assert_no_secret(&format!("{value:?}\n{value:#?}"), about);
}

/// Captured `tracing` and `log` output at trace level.
#[derive(Clone, Default)]
pub(crate) struct Traces(Arc<Mutex<Vec<u8>>>);

impl Traces {
    /// Starts capturing in all threads.
    pub(crate) fn start_capture() -> Self {
        let traces = Self::default();
        let writer = traces.clone();
        let subscriber = tracing_subscriber::fmt()
            .with_max_level(tracing_subscriber::filter::LevelFilter::TRACE)
            .with_span_events(tracing_subscriber::fmt::format::FmtSpan::FULL)
            .with_writer(move || writer.clone());
        tracing_subscriber::util::SubscriberInitExt::init(subscriber.finish());
        traces
    }

    pub(crate) fn text(&self) -> String {
        String::from_utf8(self.0.lock().unwrap().clone()).unwrap()
    }
}

impl io::Write for Traces {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap().extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
