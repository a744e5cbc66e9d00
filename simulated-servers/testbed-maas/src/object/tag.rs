//! Tags, and their assignment to nodes.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::field::{Field, fault};
use super::kind::{Guard, Kind, one};
use crate::call::Call;
use crate::node::{Kind as NodeKind, Node};
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static TAG: Kind = Kind {
    uri: "tags/{name}/",
    keys: &["name"],
    numbered: false,
    create: Guard::AdminNoMessage,
    change: Guard::AdminNoMessage,
    fields: &[
        Field::text("name")
            .required()
            .max_length(256)
            .validation_errors(name_errors)
            .unique("Name"),
        Field::text("comment"),
        Field::text("definition").validation_errors(definition_errors),
        Field::text("kernel_opts"),
    ],
    operations: &[
        one("GET", "nodes", Guard::AnyUser, nodes),
        one("GET", "machines", Guard::AnyUser, machines),
        one("GET", "devices", Guard::AnyUser, devices),
        one("GET", "rack_controllers", Guard::AnyUser, racks),
        one("GET", "region_controllers", Guard::AnyUser, regions),
        one("POST", "update_nodes", Guard::AdminNoMessage, update_nodes),
        one("POST", "rebuild", Guard::AdminNoMessage, rebuild),
    ],
    saved,
    delete,
    ..Kind::new("tags/", &["tags/{name}/"], "Tag", "Tag")
};

pub(crate) fn name_errors(name: &str) -> Vec<String> {
    let is_valid = name
        .chars()
        .all(|c| c.is_ascii_alphanumeric() || "_-".contains(c));
    fault(is_valid, "Enter a valid value.")
}

/// Checks only that the XPath has as many opening as closing brackets.
fn definition_errors(definition: &str) -> Vec<String> {
    let is_valid = definition.matches('[').count() == definition.matches(']').count();
    fault(is_valid, "Invalid xpath expression: Invalid expression")
}

/// Updates the tag's name on its machines after a rename.
pub(crate) fn saved(state: &mut State, old: Option<&Value>, new: &Value) {
    let name = |tag: &Value| tag["name"].as_str().unwrap_or_default().to_owned();
    let Some(old) = old.map(name).filter(|old| *old != name(new)) else {
        return;
    };
    for machine in &mut state.nodes {
        if machine.has_tag(&old) {
            replace(machine, &old, Some(&name(new)));
        }
    }
}

pub(crate) fn delete(state: &mut State, tag: &Value) -> Result<(), Reply> {
    let name = tag["name"].as_str().unwrap_or_default();
    for machine in &mut state.nodes {
        replace(machine, name, None);
    }
    Ok(())
}

/// Removes a tag from a machine, and adds the tag `by` if it is given.
fn replace(machine: &mut Node, tag: &str, by: Option<&str>) {
    let tags: Vec<Value> = machine
        .list("tag_names")
        .iter()
        .filter(|name| *name != tag)
        .cloned()
        .chain(by.map(Value::from))
        .collect();
    machine.set("tag_names", tags);
}

/// Lists the nodes that have the tag, optionally filtered by node type.
fn tagged(state: &State, call: &Call, kind: Option<NodeKind>) -> HandlerResult {
    let user = call.user()?;
    let found = state.nodes.iter().filter(|node| {
        kind.is_none_or(|kind| kind == node.kind)
            && node.has_tag(call.id())
            && node.is_visible_to(user)
    });
    Ok(state.list(found))
}

pub(crate) fn nodes(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    tagged(state, call, None)
}

pub(crate) fn machines(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    tagged(state, call, Some(NodeKind::Machine))
}

pub(crate) fn devices(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    tagged(state, call, Some(NodeKind::Device))
}

pub(crate) fn racks(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    tagged(state, call, Some(NodeKind::RackController))
}

pub(crate) fn regions(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    tagged(state, call, Some(NodeKind::RegionController))
}

fn rebuild(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    Ok(Reply::json(
        &json!({ "rebuilding": state.all(&TAG)[at]["name"] }),
    ))
}

/// `op=update_nodes`. Ignores unknown system IDs.
fn update_nodes(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let definition = &state.all(&TAG)[at]["definition"];
    if let Some(supplied) = call.form.get("definition")
        && *definition != supplied
    {
        let current = definition.as_str().unwrap_or_default();
        let text = format!(
            "Definition supplied '{supplied}' doesn't match current definition '{current}'"
        );
        return Ok(Reply::handler_utf8(409, &text));
    }
    let mut changed = |field: &str, wanted: bool| {
        let ids: BTreeSet<&str> = call.form.all(field).into_iter().collect();
        let mut count = 0;
        for id in ids {
            let Some(at) = state.position(id) else {
                continue;
            };
            let machine = &mut state.nodes[at];
            count += 1;
            if machine.has_tag(call.id()) != wanted {
                replace(machine, call.id(), wanted.then_some(call.id()));
            }
        }
        count
    };
    let (added, removed) = (changed("add", true), changed("remove", false));
    Ok(Reply::json(&json!({ "added": added, "removed": removed })))
}
