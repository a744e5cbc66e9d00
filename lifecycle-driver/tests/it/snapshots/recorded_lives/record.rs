//! What operations report, answer, send and store, as text that can be compared line by line.

use std::fmt::Write as _;
use std::sync::{Arc, Mutex};

use lifecycle_driver::{Event, EventKind, Operation};
use sdk_transport::Error;
use serde::Serialize;
use serde_json::{Value, json};
use testbed::Testbed;
use url::form_urlencoded;

use crate::support::fake_management_cluster::Objects;
use crate::support::requests::changing;

/// A longer value is spread over several lines.
const LONGEST: usize = 160;

pub(super) struct Record<'t> {
    testbed: &'t Testbed,
    objects: Arc<Mutex<Objects>>,
    began_ms: i64,
    text: String,
}

impl<'t> Record<'t> {
    /// A record of what happens on these servers.
    pub(super) fn new(testbed: &'t Testbed, objects: Arc<Mutex<Objects>>) -> Self {
        testbed.history().clear();
        Self {
            testbed,
            objects,
            began_ms: 0,
            text: String::new(),
        }
    }

    /// Begins a part; its times count from here.
    pub(super) fn begin(&mut self, title: &str) {
        self.began_ms = self.testbed.clock().now_millis();
        writeln!(self.text, "\n## {title}").unwrap();
    }

    /// Records what an operation reports until something is found in it.
    pub(super) async fn until<T, F>(
        &mut self,
        operation: &mut Operation<T>,
        find: impl Fn(&EventKind) -> Option<F>,
    ) -> F {
        while let Some(event) = operation.next().await {
            self.event(&event);
            if let Some(found) = find(&event.kind) {
                return found;
            }
        }
        panic!("it is not reported:\n{}", self.text);
    }

    /// Records the rest of an operation, what it leaves, what was sent meanwhile, and what the machines say of whose they are.
    pub(super) async fn end<T: Serialize>(&mut self, mut operation: Operation<T>) {
        while let Some(event) = operation.next().await {
            self.event(&event);
        }
        self.value(0, "leaves", &json!(operation.created()));
        self.answer("answer", operation.finish().await);
        for request in changing(self.testbed) {
            let called = [&*request.method, &request.path, &request.query].join(" ");
            let body = serde_json::from_str(&request.body);
            self.value(0, &called, &body.unwrap_or_else(|_| form(&request.body)));
        }
        self.testbed.history().clear();
        let written = std::mem::take(&mut self.objects.lock().unwrap().written);
        for object in written {
            self.value(0, "written", &object);
        }
        let region = self.testbed.region();
        for machine in region.machines_that(|_, notes| !notes.is_empty()) {
            let stored = json!([machine.agent_name, machine.tags, machine.annotations]);
            self.value(0, &machine.hostname, &stored);
        }
    }

    pub(super) fn answer<T: Serialize>(&mut self, name: &str, answer: Result<T, Error>) {
        match answer {
            Ok(answer) => {
                let mut answer = json!(answer);
                // The servers have other ports each time.
                if let Some(agreement) = answer["agreement"].as_object_mut() {
                    agreement.retain(|field, _| !["id", "place"].contains(&&**field));
                }
                self.value(0, name, &answer);
            }
            Err(error) => {
                let told = json!({
                    "code": error.code(), "message": error.message(), "hint": error.hint(), "details": error.details(),
                });
                self.value(0, "error", &told);
            }
        }
    }

    fn event(&mut self, event: &Event) {
        let seconds = (event.at_ms - self.began_ms) / 1000;
        let mut told = json!(event);
        told.as_object_mut().unwrap().remove("at_ms");
        writeln!(self.text, "{seconds:>6} s {told}").unwrap();
    }

    fn value(&mut self, depth: usize, name: &str, value: &Value) {
        let (indent, line) = ("  ".repeat(depth), self.same(&value.to_string()));
        match value {
            Value::Object(fields) if line.len() > LONGEST => {
                writeln!(self.text, "{indent}{name}:").unwrap();
                for (name, value) in fields {
                    self.value(depth + 1, name, value);
                }
            }
            Value::Array(items) if line.len() > LONGEST => {
                writeln!(self.text, "{indent}{name}:").unwrap();
                for item in items {
                    self.value(depth + 1, "-", item);
                }
            }
            _ => writeln!(self.text, "{indent}{name}: {line}").unwrap(),
        }
    }

    pub(super) fn text(self) -> String {
        self.same(&self.text)
    }

    /// A text without what is another one each time.
    fn same(&self, text: &str) -> String {
        let address = self.testbed.maas_url();
        let address = address.trim_end_matches("/MAAS");
        let text = text.replace(address, "http://servers");
        without_programs(&text.replace(self.testbed.maas_api_key(), "KEY"))
    }
}

fn form(body: &str) -> Value {
    let fields = form_urlencoded::parse(body.as_bytes());
    json!(
        fields
            .map(|(name, value)| format!("{name}={value}"))
            .collect::<Vec<_>>()
    )
}

/// Programs note their host and their process on machines: `lab1/4711.82736455.3`.
fn without_programs(text: &str) -> String {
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
