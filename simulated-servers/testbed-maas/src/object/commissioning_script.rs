//! The legacy commissioning scripts API, which exposes the same scripts as the current API.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::kind::{Kind, Permission, collection_op, object_op};
use super::script::{self, SCRIPT};
use crate::call::Call;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static COMMISSIONING_SCRIPT: Kind = Kind {
    store: SCRIPT.store,
    keys: &["name"],
    create: Permission::Restricted,
    change: Permission::Restricted,
    operations: &[
        collection_op("GET", "", Permission::Restricted, list),
        collection_op("POST", "", Permission::Restricted, create),
        object_op("GET", "", Permission::Restricted, read),
        object_op("PUT", "", Permission::Restricted, update),
    ],
    ..Kind::new(
        "commissioning-scripts/",
        &["commissioning-scripts/{name}"],
        "Script",
        "Script",
    )
};

fn list(state: &mut State, _call: &Call) -> HandlerResult {
    let scripts = state.objects_of(&SCRIPT).iter();
    let mut names: Vec<&str> = scripts
        .filter(|script| script["type"] == 0)
        .filter_map(|script| script["name"].as_str())
        .collect();
    names.sort_unstable();
    Ok(Reply::json(&names))
}

/// Converts a legacy request to a request for the scripts API.
fn to_scripts_api_call(call: &Call) -> Result<Call, Reply> {
    let mut call = call.clone();
    let files = call.form.files.iter_mut();
    let file = files.into_iter().find(|(name, _)| name == "content");
    let file = file.ok_or_else(|| Reply::error(400, "No provided content!"))?;
    "script".clone_into(&mut file.0);
    let kind = ("type".to_owned(), "commissioning".to_owned());
    call.form.fields.push(kind);
    Ok(call)
}

fn create(state: &mut State, call: &Call) -> HandlerResult {
    script::create(state, &to_scripts_api_call(call)?)?;
    let script = state
        .objects_of(&SCRIPT)
        .last()
        .cloned()
        .unwrap_or_default();
    Ok(Reply::json(&json!({
        "name": script["name"], "content": STANDARD.encode(script::revision_source(&script["history"][0])),
        "deprecated": "The commissioning-scripts endpoint is deprecated. Please use the node-scripts endpoint.",
        "resource_uri": COMMISSIONING_SCRIPT.uri(&script),
    })))
}

fn read(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    let text = script::revision_source(&state.objects_of(&SCRIPT)[at]["history"][0]);
    Ok(Reply::with_content_type("application/binary", text.into()))
}

fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    script::update(state, &to_scripts_api_call(call)?, at)?;
    Ok(Reply::plain_text(200, "OK"))
}
