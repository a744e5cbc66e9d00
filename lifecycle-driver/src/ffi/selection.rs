//! Tells an empty list of machines or pools, which selects nothing, from one that the caller has omitted.

use serde_json::{Value, json};

const CALLS: [&str; 2] = ["service", "preview_service"];

/// Records the empty lists in the options of a call, as their Rust setters do.
pub(super) fn mark_empty_selections(call: &str, mut arguments: Value) -> Value {
    if CALLS.contains(&call)
        && let Some(options @ Value::Object(_)) = arguments.get_mut(1)
    {
        let mut fields = vec!["machines", "pools"];
        fields.retain(|field| options[field] == json!([]));
        options["empty_selections"] = json!(fields);
    }
    arguments
}
