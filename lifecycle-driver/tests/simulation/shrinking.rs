//! Shortens a failing history.

use serde_json::Value;

use crate::checks::Check;
use crate::differences::{entries, items};
use crate::search::{HistoryOf, Scenario, run};

/// Returns the report on a short history that fails the same check.
pub(crate) fn shrink<S: Scenario>(history: &HistoryOf<S>, check: Check) -> String {
    let report = |json: &Value| {
        let history: HistoryOf<S> = serde_json::from_value(json.clone()).unwrap();
        let violation = run::<S>(&history)
            .violations
            .into_iter()
            .find(|it| it.check == check)?;
        Some(format!(
            "# {}\n{history}",
            violation.to_string().replace('\n', "\n# ")
        ))
    };
    let mut shortest = serde_json::to_value(history).unwrap();
    let Some(mut text) = report(&shortest) else {
        return format!(
            "# This failed only once, so the simulation is not deterministic.\n{history}"
        );
    };

    // A removal changes the timing, so a part that was needed before it may be needless afterwards.
    let mut has_shrunk = true;
    while std::mem::take(&mut has_shrunk) {
        for (parent, key) in removable_parts(&shortest).into_iter().rev() {
            let mut shorter = shortest.clone();
            match shorter.pointer_mut(&parent) {
                Some(Value::Array(items)) => drop(items.remove(key.parse().unwrap())),
                Some(Value::Object(fields)) => drop(fields.remove(&key)),
                _ => unreachable!("parts are removed from the last to the first"),
            }
            if let Some(found) = report(&shorter) {
                (shortest, text, has_shrunk) = (shorter, found, true);
            }
        }
    }
    text
}

/// Returns each part as the JSON pointer of its parent and its key. A part precedes those that its removal would move.
fn removable_parts(history: &Value) -> Vec<(String, String)> {
    let mut parts = Vec::new();
    for (name, value) in entries(&history["start"]) {
        match value.as_array() {
            Some(list) => {
                parts.extend((0..list.len()).map(|it| (format!("/start/{name}"), it.to_string())));
            }
            None => parts.push(("/start".to_owned(), name.clone())),
        }
    }

    for (index, step) in items(&history["steps"]).enumerate() {
        parts.push(("/steps".to_owned(), index.to_string()));
        parts.extend(
            step.get("then")
                .map(|_| (format!("/steps/{index}"), "then".to_owned())),
        );
    }
    parts
}
