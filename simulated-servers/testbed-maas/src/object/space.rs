//! Spaces: groups of VLANs that may reach each other.

use serde_json::{Value, json};

use super::field::{Empty, Field};
use super::given_name;
use super::kind::{Guard, Kind, RenderContext, all, named};
use super::kinds::{SUBNET, VLAN};
use super::{Draft, answer, embedded, rendered, visible};
use crate::call::Call;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static SPACE: Kind = Kind {
    keys: &["id", "name"],
    change: Guard::AdminAfterLookup,
    fields: &[
        Field::text("name")
            .empty(Empty::Unchanged)
            .max_length(256)
            .validation_errors(name_errors)
            .unique("Name"),
        Field::text("description"),
    ],
    operations: &[
        all("GET", "", Guard::AnyUser, list),
        named("GET", "", Guard::AnyUser, read),
    ],
    check,
    saved,
    delete,
    render,
    ..Kind::new("spaces/", &["spaces/{id}/"], "Space", "Space")
};

/// The space name for VLANs that have no space.
pub(crate) const UNDEFINED: &str = "undefined";

pub(crate) fn name_errors(name: &str) -> Vec<String> {
    given_name::validation_errors(name, "space")
}

pub(crate) fn check(_state: &State, draft: &mut Draft) {
    given_name::check(draft, "space");
}

/// Keeps the space name on its VLANs up to date.
pub(crate) fn saved(state: &mut State, old: Option<&Value>, new: &Value) {
    match old {
        None => given_name::give(state, &SPACE, "space", new),
        Some(old) => rename(state, &old["name"], &new["name"]),
    }
}

pub(crate) fn delete(state: &mut State, space: &Value) -> Result<(), Reply> {
    rename(state, &space["name"], &UNDEFINED.into());
    Ok(())
}

fn rename(state: &mut State, old: &Value, new: &Value) {
    for at in 0..state.all(&VLAN).len() {
        let mut vlan = state.all(&VLAN)[at].clone();
        if old != new && vlan["space"] == *old {
            vlan["space"] = new.clone();
            state.put(&VLAN, at, vlan);
        }
    }
}

pub(crate) fn render(state: &State, space: &mut Value, _render_context: RenderContext) {
    for (field, kind) in [("vlans", &VLAN), ("subnets", &SUBNET)] {
        let members = state.all(kind).iter();
        space[field] = members
            .filter(|member| member["space"] == space["name"])
            .map(|member| embedded(state, kind, member))
            .collect();
    }
}

/// Renders the placeholder space that holds all VLANs without a space.
fn undefined(state: &State) -> Value {
    let space = json!({
        "name": UNDEFINED,
        "description": "Backward compatibility object to ensure objects not associated with a space can be found.",
        "id": -1,
        "resource_uri": "/MAAS/api/2.0/spaces/undefined/",
    });
    rendered(state, &SPACE, &space, RenderContext::Detail)
}

fn has_undefined(state: &State) -> bool {
    state
        .all(&VLAN)
        .iter()
        .any(|vlan| vlan["space"] == UNDEFINED)
}

pub(crate) fn list(state: &mut State, call: &Call) -> HandlerResult {
    let spaces = visible(state, &SPACE, call)?;
    let mut spaces: Vec<Value> = spaces
        .into_iter()
        .map(|space| rendered(state, &SPACE, space, RenderContext::InList))
        .collect();
    if has_undefined(state) {
        spaces.push(undefined(state));
    }
    Ok(Reply::json(&spaces))
}

pub(crate) fn read(state: &mut State, call: &Call) -> HandlerResult {
    let wanted = call.id();
    if wanted == "-1" || (wanted == UNDEFINED && has_undefined(state)) {
        return Ok(Reply::json(&undefined(state)));
    }
    let at = state.resolve_path(&SPACE, &call.arguments)?;
    Ok(answer(state, &SPACE, at, RenderContext::Detail))
}
