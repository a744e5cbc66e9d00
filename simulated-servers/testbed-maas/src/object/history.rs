//! Revision history of scripts and DHCP snippets, newest first.

use serde_json::{Value, json};

use crate::call::Call;
use crate::reply::Reply;
use crate::script_result::stamp;
use crate::state::{State, items};

/// The ID sequence that all script and snippet revisions share.
pub(crate) const VERSIONS: &str = "versions";

/// Returns the form fields, plus a revision ID if the text differs from `now`. The ID is consumed even if validation
/// fails.
pub(crate) fn numbered(
    state: &mut State,
    call: &Call,
    field: &str,
    now: Option<&str>,
) -> Vec<(String, String)> {
    let mut fields = call.form.fields.clone();
    let submitted_value = call.form.get(field);
    if submitted_value
        .is_some_and(|text| !text.is_empty() && Some(text.replace("\r\n", "\n").as_str()) != now)
    {
        let number = state.allocate_id(VERSIONS);
        fields.push((VERSIONS.to_owned(), number.to_string()));
    }
    fields
}

/// Adds a revision at the start of the history.
pub(crate) fn add(state: &State, object: &mut Value, number: &str, mut version: Value) {
    version["id"] = json!(number.parse::<u64>().unwrap_or_default());
    version["created"] = stamp(state.now).into();
    let mut history = vec![version];
    history.extend_from_slice(items(&object["history"]));
    object["history"] = history.into();
}

/// Reverts to a revision, given by ID or by negative offset, and discards newer revisions.
pub(crate) fn revert(object: &mut Value, to: &str) -> Result<(), Reply> {
    let history = items(&object["history"]);
    let refused = |text: String| Err(Reply::error(400, &text));
    let place = match to.parse::<i64>() {
        Err(_) => return refused(format!("{to} is an invalid 'to' value")),
        Ok(steps @ ..=0) => usize::try_from(-steps).unwrap_or(usize::MAX),
        Ok(number) => match history.iter().position(|version| version["id"] == number) {
            Some(place) => place,
            None => return refused(format!("{number} not found in history")),
        },
    };
    if place >= history.len() {
        return refused("Goes too far back.".to_owned());
    }
    object["history"] = history[place..].into();
    Ok(())
}
