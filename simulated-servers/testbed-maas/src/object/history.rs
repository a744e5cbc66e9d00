//! Revision history of scripts and DHCP snippets, newest first.

use serde_json::{Value, json};

use crate::call::Call;
use crate::reply::Reply;
use crate::script_result::format_rfc2822;
use crate::state::{State, array_items};

/// The ID sequence that all script and snippet revisions share.
pub(crate) const REVISION_ID_SEQUENCE: &str = "versions";

/// Returns the form fields, plus a revision ID if the text differs from `now`. The ID is consumed even if validation
/// fails.
pub(crate) fn fields_with_revision_id(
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
        let number = state.allocate_id(REVISION_ID_SEQUENCE);
        fields.push((REVISION_ID_SEQUENCE.to_owned(), number.to_string()));
    }
    fields
}

/// Adds a revision at the start of the history.
pub(crate) fn add_revision(state: &State, object: &mut Value, number: &str, mut version: Value) {
    version["id"] = json!(number.parse::<u64>().unwrap_or_default());
    version["created"] = format_rfc2822(state.now).into();
    let mut history = vec![version];
    history.extend_from_slice(array_items(&object["history"]));
    object["history"] = history.into();
}

/// Reverts to a revision, given by ID or by negative offset, and discards newer revisions.
pub(crate) fn revert(object: &mut Value, to: &str) -> Result<(), Reply> {
    let history = array_items(&object["history"]);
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
