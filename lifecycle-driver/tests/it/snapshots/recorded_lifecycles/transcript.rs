//! Transcript of the events, results, requests and stored state of operations, for line-by-line comparison.

use std::fmt::Write as _;
use std::sync::{Arc, Mutex};

use lifecycle_driver::{Event, EventKind, Operation};
use sdk_transport::Error;
use serde::Serialize;
use serde_json::{Value, json};
use testbed::Testbed;
use url::form_urlencoded;

use crate::support::fake_management_cluster::Objects;
use crate::support::request_history::write_requests;

/// Longer values are split across lines.
const MAX_LINE_LENGTH: usize = 160;

pub(super) struct Transcript<'t> {
    testbed: &'t Testbed,
    objects: Arc<Mutex<Objects>>,
    began_ms: i64,
    text: String,
}

impl<'t> Transcript<'t> {
    pub(super) fn new(testbed: &'t Testbed, objects: Arc<Mutex<Objects>>) -> Self {
        testbed.history().clear();
        Self {
            testbed,
            objects,
            began_ms: 0,
            text: String::new(),
        }
    }

    /// Starts a section. Event times are relative to this call.
    pub(super) fn begin_section(&mut self, title: &str) {
        self.began_ms = self.testbed.clock().now_millis();
        writeln!(self.text, "\n## {title}").unwrap();
    }

    /// Records events until `find` matches one.
    pub(super) async fn record_until<T, F>(
        &mut self,
        operation: &mut Operation<T>,
        find: impl Fn(&EventKind) -> Option<F>,
    ) -> F {
        while let Some(event) = operation.next().await {
            self.write_event(&event);
            if let Some(found) = find(&event.kind) {
                return found;
            }
        }
        panic!("it is not reported:\n{}", self.text);
    }

    /// Records the remaining events, the created resources, the result, the write requests and the machines'
    /// annotations.
    pub(super) async fn record_to_end<T: Serialize>(&mut self, mut operation: Operation<T>) {
        while let Some(event) = operation.next().await {
            self.write_event(&event);
        }
        self.write_value(0, "leaves", &json!(operation.created()));
        self.record_result("answer", operation.finish().await);
        for request in write_requests(self.testbed) {
            let called = [&*request.method, &request.path, &request.query].join(" ");
            let body = serde_json::from_str(&request.body);
            self.write_value(
                0,
                &called,
                &body.unwrap_or_else(|_| parse_form(&request.body)),
            );
        }
        self.testbed.history().clear();
        let written = std::mem::take(&mut self.objects.lock().unwrap().written);
        for object in written {
            self.write_value(0, "written", &object);
        }
        let region = self.testbed.region();
        for machine in region.machines_that(|_, annotations| !annotations.is_empty()) {
            let stored = json!([machine.agent_name, machine.tags, machine.annotations]);
            self.write_value(0, &machine.hostname, &stored);
        }
    }

    pub(super) fn record_result<T: Serialize>(&mut self, name: &str, result: Result<T, Error>) {
        match result {
            Ok(result) => {
                let mut result = json!(result);
                // These fields depend on the ports of the simulated servers.
                if let Some(agreement) = result["agreement"].as_object_mut() {
                    agreement.retain(|field, _| !["id", "place"].contains(&&**field));
                }
                self.write_value(0, name, &result);
            }
            Err(error) => {
                let mut serialized = json!({
                    "code": error.code(), "message": error.message(), "hint": error.hint(), "details": error.details(),
                });
                for (label, value) in error.evidence() {
                    serialized["evidence"][label] = value.to_string().into();
                }
                self.write_value(0, "error", &serialized);
            }
        }
    }

    fn write_event(&mut self, event: &Event) {
        let seconds = (event.at_ms - self.began_ms) / 1000;
        let mut serialized = json!(event);
        serialized.as_object_mut().unwrap().remove("at_ms");
        writeln!(self.text, "{seconds:>6} s {serialized}").unwrap();
    }

    fn write_value(&mut self, depth: usize, name: &str, value: &Value) {
        let (indent, line) = ("  ".repeat(depth), self.normalize(&value.to_string()));
        match value {
            Value::Object(fields) if line.len() > MAX_LINE_LENGTH => {
                writeln!(self.text, "{indent}{name}:").unwrap();
                for (name, value) in fields {
                    self.write_value(depth + 1, name, value);
                }
            }
            Value::Array(items) if line.len() > MAX_LINE_LENGTH => {
                writeln!(self.text, "{indent}{name}:").unwrap();
                for item in items {
                    self.write_value(depth + 1, "-", item);
                }
            }
            _ => writeln!(self.text, "{indent}{name}: {line}").unwrap(),
        }
    }

    pub(super) fn into_text(self) -> String {
        self.normalize(&self.text)
    }

    /// Replaces the values that differ between runs.
    fn normalize(&self, text: &str) -> String {
        let address = self.testbed.maas_url();
        let address = address.trim_end_matches("/MAAS");
        let text = text.replace(address, "http://servers");
        mask_controller_ids(&text.replace(self.testbed.maas_api_key(), "KEY"))
    }
}

fn parse_form(body: &str) -> Value {
    let fields = form_urlencoded::parse(body.as_bytes());
    json!(
        fields
            .map(|(name, value)| format!("{name}={value}"))
            .collect::<Vec<_>>()
    )
}

/// Replaces controller IDs, which contain the hostname and the process ID: `lab1/4711.82736455.3`.
fn mask_controller_ids(text: &str) -> String {
    let process = format!("/{}.", std::process::id());
    let mut parts = text.split(&process);
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        text.truncate(text.rfind([' ', '@', '"']).map_or(0, |at| at + 1));
        text.push_str("PROGRAM");
        let (_, part) = part.split_once('.').unwrap();
        text.push_str(part.trim_start_matches(|letter: char| letter.is_ascii_digit()));
    }
    text
}
