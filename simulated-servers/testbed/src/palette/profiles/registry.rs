//! Pack registries: validation, synchronization and references from other resources.

use serde_json::{Value, json};

use super::pack::uid_from_name;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::catalog::REGISTRY_NAME;
use crate::palette::objects::object::{Object, sync_status};
use crate::palette::state::{State, string_field};

/// Adds the built-in registry.
pub(crate) fn add_builtins(state: &mut State) {
    let spec = json!({
        "endpoint": "https://registry.example", "name": REGISTRY_NAME, "isPrivate": false, "private": false, "scope": "system",
        "auth": {"type": "noAuth"},
    });
    let registry = Object {
        subtype: "pack",
        ..Object::builtin(
            "registry",
            uid_from_name(REGISTRY_NAME),
            REGISTRY_NAME,
            spec,
        )
    };
    state.objects.push(registry);
}

/// `POST /v1/registries/…/validate`: assumes that every well-formed endpoint is reachable.
pub(crate) fn validate(_: &State, call: &Call) -> HandlerResult {
    let endpoint = string_field(&call.body, "endpoint");
    if endpoint.is_empty() || endpoint.contains(char::is_whitespace) {
        let message =
            format!("endpoint: '{endpoint}' is not a URL such as https://registry.example");
        return Err(ApiError::forbidden_by_rule(
            "InvalidRegistryEndpoint",
            message,
        ));
    }
    Ok(Reply::no_content())
}

fn find_registry<'s>(state: &'s State, call: &Call) -> Result<&'s Object, ApiError> {
    let uid = call.path_param("uid");
    let found = state
        .objects_of_kind("registry")
        .find(|registry| registry.uid == uid);
    found.ok_or_else(|| ApiError::not_found("registry", uid))
}

/// Handles `POST /v1/registries/…/{uid}/sync`.
pub(crate) fn synchronise(state: &mut State, call: &Call) -> HandlerResult {
    let uid = find_registry(state, call)?.uid.clone();
    let now_ms = state.now_ms;
    for registry in state
        .objects
        .iter_mut()
        .filter(|registry| registry.uid == uid)
    {
        registry.modified_ms = now_ms;
    }
    Ok(Reply::accepted())
}

/// Handles `GET /v1/registries/…/{uid}/sync/status`.
pub(crate) fn get_sync_status(state: &State, call: &Call) -> HandlerResult {
    let registry = find_registry(state, call)?;
    call.shaped_reply(state, &sync_status(state, registry))
}

/// Handles `GET /v1/registries/{registryName}/config`.
pub(crate) fn get_config(state: &State, call: &Call) -> HandlerResult {
    let name = call.path_param("registryName");
    let found = state
        .objects_of_kind("registry")
        .find(|registry| registry.name() == name);
    let spec: &Value = &found
        .ok_or_else(|| ApiError::not_found("registry", name))?
        .spec;
    call.shaped_reply(state, &json!({"config": {"name": name, "endpoint": spec["endpoint"], "auth": {"type": spec["auth"]["type"]}}}))
}
