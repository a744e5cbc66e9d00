//! Spaces: groups of VLANs that may reach each other.

use serde_json::{Value, json};

use super::field::{EmptyValuePolicy, Field};
use super::given_name;
use super::kind::{Kind, Permission, RenderContext, collection_op, custom_lookup_op};
use super::kinds::{SUBNET, VLAN};
use super::{ObjectDraft, object_response, render_embedded, render_object, visible_objects};
use crate::call::Call;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static SPACE: Kind = Kind {
    keys: &["id", "name"],
    change: Permission::AdminAfterLookup,
    fields: &[
        Field::text("name")
            .when_empty(EmptyValuePolicy::Unchanged)
            .max_length(256)
            .with_validator(name_errors)
            .unique("Name"),
        Field::text("description"),
    ],
    operations: &[
        collection_op("GET", "", Permission::AnyUser, list),
        custom_lookup_op("GET", "", Permission::AnyUser, read),
    ],
    check: validate_space,
    saved: after_save,
    delete,
    render,
    ..Kind::new("spaces/", &["spaces/{id}/"], "Space", "Space")
};

/// The space name for VLANs that have no space.
pub(crate) const UNDEFINED_SPACE: &str = "undefined";

pub(crate) fn name_errors(name: &str) -> Vec<String> {
    given_name::validation_errors(name, "space")
}

pub(crate) fn validate_space(_state: &State, draft: &mut ObjectDraft) {
    given_name::reject_reserved_name(draft, "space");
}

/// Keeps the space name on its VLANs up to date.
pub(crate) fn after_save(state: &mut State, old: Option<&Value>, new: &Value) {
    match old {
        None => given_name::assign_default_name(state, &SPACE, "space", new),
        Some(old) => rename_space_on_vlans(state, &old["name"], &new["name"]),
    }
}

pub(crate) fn delete(state: &mut State, space: &Value) -> Result<(), Reply> {
    rename_space_on_vlans(state, &space["name"], &UNDEFINED_SPACE.into());
    Ok(())
}

fn rename_space_on_vlans(state: &mut State, old: &Value, new: &Value) {
    for at in 0..state.objects_of(&VLAN).len() {
        let mut vlan = state.objects_of(&VLAN)[at].clone();
        if old != new && vlan["space"] == *old {
            vlan["space"] = new.clone();
            state.replace_object(&VLAN, at, vlan);
        }
    }
}

pub(crate) fn render(state: &State, space: &mut Value, _render_context: RenderContext) {
    for (field, kind) in [("vlans", &VLAN), ("subnets", &SUBNET)] {
        let members = state.objects_of(kind).iter();
        space[field] = members
            .filter(|member| member["space"] == space["name"])
            .map(|member| render_embedded(state, kind, member))
            .collect();
    }
}

/// Renders the placeholder space that holds all VLANs without a space.
fn render_undefined_space(state: &State) -> Value {
    let space = json!({
        "name": UNDEFINED_SPACE,
        "description": "Backward compatibility object to ensure objects not associated with a space can be found.",
        "id": -1,
        "resource_uri": "/MAAS/api/2.0/spaces/undefined/",
    });
    render_object(state, &SPACE, &space, RenderContext::Detail)
}

fn has_vlan_without_space(state: &State) -> bool {
    state
        .objects_of(&VLAN)
        .iter()
        .any(|vlan| vlan["space"] == UNDEFINED_SPACE)
}

pub(crate) fn list(state: &mut State, call: &Call) -> HandlerResult {
    let spaces = visible_objects(state, &SPACE, call)?;
    let mut spaces: Vec<Value> = spaces
        .into_iter()
        .map(|space| render_object(state, &SPACE, space, RenderContext::InList))
        .collect();
    if has_vlan_without_space(state) {
        spaces.push(render_undefined_space(state));
    }
    Ok(Reply::json(&spaces))
}

pub(crate) fn read(state: &mut State, call: &Call) -> HandlerResult {
    let wanted = call.path_id();
    if wanted == "-1" || (wanted == UNDEFINED_SPACE && has_vlan_without_space(state)) {
        return Ok(Reply::json(&render_undefined_space(state)));
    }
    let at = state.resolve_path(&SPACE, &call.arguments)?;
    Ok(object_response(state, &SPACE, at, RenderContext::Detail))
}
