//! Hints for the methods and options that users commonly guess.

use napi_derive::napi;
use palette_client::{guesses, replacing};
use sdk_transport::definition::find;
use sdk_transport::{Error, suggestion};
use serde_json::{Map, Value};

use crate::call::{CallContext, parse_json, render_suggestion};

/// Returns the advice for a `method` of a class, for an `option` of a driver's operation, or for a `missing` argument
/// of a Palette call.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn advice(kind: String, owner: String, name: String) -> Option<String> {
    let advice = match &*kind {
        "method" => guesses::for_method(&owner, &name),
        "option" => guesses::for_option(&format!("driver.{owner}"), &name),
        _ => replacing::hint(&owner),
    }?;
    Some(suggestion::sync_scope(render_suggestion, || {
        advice.to_string()
    }))
}

/// Fails with the advice if a Palette call has a guessed option, among its own options or among those of every call.
pub(crate) fn reject_guessed_options(
    name: &str,
    arguments: &Map<String, Value>,
    context: &CallContext,
) -> Result<(), Error> {
    let Ok((_, entry)) = find::<palette_client::Client>(name) else {
        return Ok(());
    };
    let options: Map<String, Value> = parse_json(&context.options).unwrap_or_default();
    let mut names = arguments.keys().chain(options.keys());
    names.try_for_each(|option| guesses::reject_option(entry.definition.name, option))
}
