//! Tags, and their assignment to nodes.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::field::{Field, error_unless};
use super::kind::{Kind, Permission, object_op};
use crate::call::Call;
use crate::node::{Kind as NodeKind, Node};
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static TAG: Kind = Kind {
    uri: "tags/{name}/",
    keys: &["name"],
    numbered: false,
    create: Permission::AdminNoMessage,
    change: Permission::AdminNoMessage,
    fields: &[
        Field::text("name")
            .required()
            .max_length(256)
            .with_validator(name_errors)
            .unique("Name"),
        Field::text("comment"),
        Field::text("definition").with_validator(definition_errors),
        Field::text("kernel_opts"),
    ],
    operations: &[
        object_op("GET", "nodes", Permission::AnyUser, list_nodes),
        object_op("GET", "machines", Permission::AnyUser, list_machines),
        object_op("GET", "devices", Permission::AnyUser, list_devices),
        object_op(
            "GET",
            "rack_controllers",
            Permission::AnyUser,
            list_rack_controllers,
        ),
        object_op(
            "GET",
            "region_controllers",
            Permission::AnyUser,
            list_region_controllers,
        ),
        object_op(
            "POST",
            "update_nodes",
            Permission::AdminNoMessage,
            update_nodes,
        ),
        object_op("POST", "rebuild", Permission::AdminNoMessage, rebuild),
    ],
    saved: after_save,
    delete,
    ..Kind::new("tags/", &["tags/{name}/"], "Tag", "Tag")
};

pub(crate) fn name_errors(name: &str) -> Vec<String> {
    let is_valid = name
        .chars()
        .all(|c| c.is_ascii_alphanumeric() || "_-".contains(c));
    error_unless(is_valid, "Enter a valid value.")
}

/// Checks only that the XPath has as many opening as closing brackets.
fn definition_errors(definition: &str) -> Vec<String> {
    let is_valid = definition.matches('[').count() == definition.matches(']').count();
    error_unless(is_valid, "Invalid xpath expression: Invalid expression")
}

/// Updates the tag's name on its machines after a rename.
pub(crate) fn after_save(state: &mut State, old: Option<&Value>, new: &Value) {
    let name = |tag: &Value| tag["name"].as_str().unwrap_or_default().to_owned();
    let Some(old) = old.map(name).filter(|old| *old != name(new)) else {
        return;
    };
    for machine in &mut state.nodes {
        if machine.has_tag(&old) {
            replace_tag(machine, &old, Some(&name(new)));
        }
    }
}

pub(crate) fn delete(state: &mut State, tag: &Value) -> Result<(), Reply> {
    let name = tag["name"].as_str().unwrap_or_default();
    for machine in &mut state.nodes {
        replace_tag(machine, name, None);
    }
    Ok(())
}

/// Removes a tag from a machine, and adds the tag `by` if it is given.
fn replace_tag(machine: &mut Node, tag: &str, by: Option<&str>) {
    let tags: Vec<Value> = machine
        .list_field("tag_names")
        .iter()
        .filter(|name| *name != tag)
        .cloned()
        .chain(by.map(Value::from))
        .collect();
    machine.set("tag_names", tags);
}

/// Lists the nodes that have the tag, optionally filtered by node type.
fn list_tagged(state: &State, call: &Call, kind: Option<NodeKind>) -> HandlerResult {
    let user = call.user()?;
    let found = state.nodes.iter().filter(|node| {
        kind.is_none_or(|kind| kind == node.kind)
            && node.has_tag(call.path_id())
            && node.is_visible_to(user)
    });
    Ok(state.node_list_reply(found))
}

pub(crate) fn list_nodes(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    list_tagged(state, call, None)
}

pub(crate) fn list_machines(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    list_tagged(state, call, Some(NodeKind::Machine))
}

pub(crate) fn list_devices(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    list_tagged(state, call, Some(NodeKind::Device))
}

pub(crate) fn list_rack_controllers(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    list_tagged(state, call, Some(NodeKind::RackController))
}

pub(crate) fn list_region_controllers(state: &mut State, call: &Call, _at: usize) -> HandlerResult {
    list_tagged(state, call, Some(NodeKind::RegionController))
}

fn rebuild(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    Ok(Reply::json(
        &json!({ "rebuilding": state.objects_of(&TAG)[at]["name"] }),
    ))
}

/// `op=update_nodes`. Ignores unknown system IDs.
fn update_nodes(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let definition = &state.objects_of(&TAG)[at]["definition"];
    if let Some(supplied) = call.form.get("definition")
        && *definition != supplied
    {
        let current = definition.as_str().unwrap_or_default();
        let text = format!(
            "Definition supplied '{supplied}' doesn't match current definition '{current}'"
        );
        return Ok(Reply::plain_text_utf8(409, &text));
    }
    let mut changed = |field: &str, wanted: bool| {
        let ids: BTreeSet<&str> = call.form.get_all(field).into_iter().collect();
        let mut count = 0;
        for id in ids {
            let Some(at) = state.node_index(id) else {
                continue;
            };
            let machine = &mut state.nodes[at];
            count += 1;
            if machine.has_tag(call.path_id()) != wanted {
                replace_tag(machine, call.path_id(), wanted.then_some(call.path_id()));
            }
        }
        count
    };
    let added = changed("add", true);
    let removed = changed("remove", false);
    Ok(Reply::json(&json!({ "added": added, "removed": removed })))
}
