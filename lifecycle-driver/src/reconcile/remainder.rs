//! What an operation leaves behind if it is stopped.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};

use sdk_transport::sent_writes::SentWrites;
use sdk_transport::text::OneLine;
use sdk_transport::{Error, Suggestion::Retry};
use serde_json::{Map, Value, json};

use crate::Created;

/// The resources and work that an operation leaves behind if it is stopped now.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct Remainder {
    /// Resources that the operation created, or may have created by a request with an unknown outcome.
    pub created: Created,
    /// The work that MAAS, Palette or Cluster API continues, and how to wait for it. Absent before the first request.
    pub goes_on: Option<String>,
}

/// One line for each resource with how to remove it, and one for the work that continues. Empty if nothing remains.
impl fmt::Display for Remainder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.created.fmt(f)?;
        let Some(goes_on) = &self.goes_on else {
            return Ok(());
        };
        let line = if self.created.is_empty() { "" } else { "\n" };
        write!(f, "{line}{}", OneLine(goes_on))
    }
}

/// The remainder of an operation, and that of the operations which it is running.
#[derive(Default)]
pub(super) struct SharedRemainder {
    pub(super) own: Remainder,
    /// Present while the operation runs.
    pub(super) writes: Option<SentWrites>,
    /// Whether a step may have changed something.
    pub(super) has_executed: bool,
    /// The names of the Kubernetes nodes that palette-maas has cordoned.
    pub(super) cordoned: BTreeSet<String>,
    /// The first of the distinct warnings that the operation has reported.
    pub(super) warnings: Vec<crate::Problem>,
    pub(super) nested: Option<Box<dyn Fn() -> Remainder + Send>>,
}

impl SharedRemainder {
    pub(super) fn total(&self) -> Remainder {
        let mut total = self.own.clone();
        if let Some(cordons) = self.describe_cordons() {
            total.goes_on = Some(match total.goes_on {
                Some(work) => format!("{cordons}; {work}"),
                None => cordons,
            });
        }

        if let Some(nested) = &self.nested {
            let nested = nested();
            total.created.put_all(nested.created.resources().to_vec());
            total.goes_on = nested.goes_on;
        }
        if total == Remainder::default()
            && self
                .writes
                .as_ref()
                .is_some_and(|writes| writes.count() > 0)
        {
            total.goes_on = Some(format!(
                "the changes that were already requested continue; repeat {Retry} to resume"
            ));
        }
        total
    }

    fn describe_cordons(&self) -> Option<String> {
        let names: Vec<&str> = self.cordoned.iter().map(String::as_str).collect();
        match names[..] {
            [] => None,
            [name] => Some(format!("node {name} stays cordoned")),
            _ => Some(format!("nodes {} stay cordoned", names.join(", "))),
        }
    }
}

pub(super) fn lock_remainder(
    remainder: &Mutex<SharedRemainder>,
) -> MutexGuard<'_, SharedRemainder> {
    remainder.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(super) fn add_created_resources_to_error(error: Error, created: &Created) -> Error {
    if created.is_empty() {
        return error;
    }
    let mut details = match error.details() {
        Some(Value::Object(details)) => details.clone(),
        Some(other) => [("answer".to_owned(), other.clone())].into_iter().collect(),
        None => Map::new(),
    };
    details.insert("created".to_owned(), json!(created));
    error.with_details(Value::Object(details))
}
