//! Node collections: filtered lists and bulk operations.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::call::{Call, all_values, last_value};
use super::machine_filter::{ConstraintPurpose, Constraints};
use super::node::{Kind, Node};
use super::object::kinds::{BOOT_RESOURCE, ZONE};
use super::reply::{HandlerResult, Reply};
use super::route::not_simulated;
use super::state::State;
use super::status::Status;
use super::{clone, mac_address, machine_ops, node_form, power_type};

pub(crate) fn dispatch(
    state: &mut State,
    call: &Call,
    family: &str,
    method: &str,
    op: Option<&str>,
) -> HandlerResult {
    let kind = Kind::from_api_collection(family);
    match (method, op) {
        ("GET", None) => list(state, call, kind),
        ("GET", Some("list_allocated")) => list_allocated(state, call),
        ("GET", Some("is_registered")) => is_registered(state, call),
        ("GET", Some("is_action_in_progress")) => is_action_in_progress(state, call),
        ("GET", Some("power_parameters")) => power_parameters(state, call, kind),
        ("GET", Some("describe_power_types")) => {
            call.require_admin()?;
            Ok(Reply::json(&*power_type::POWER_TYPE_DESCRIPTIONS))
        }
        ("POST", None) => node_form::create(state, call, kind.unwrap_or(Kind::Machine)),
        ("POST", Some("set_zone")) => set_zone(state, call),
        ("POST", Some("import_boot_images")) => {
            call.require_admin()?;
            Ok(Reply::plain_text(202, "Accepted"))
        }
        ("POST", Some("clone")) => clone::clone_machine_configuration(state, call),
        ("POST", Some("add_chassis")) => add_chassis(state, call),
        ("POST", Some("allocate")) => machine_ops::allocate(state, call),
        ("POST", Some("release")) => machine_ops::release_many(state, call),
        ("POST", Some("accept")) => machine_ops::accept(state, call),
        ("POST", Some("accept_all")) => machine_ops::accept_all(state, call),
        _ => Err(not_simulated(&format!("{family}/"), method, op)),
    }
}

/// Responds with the nodes that match `keep`.
fn node_list_response(state: &State, keep: impl Fn(&Node) -> bool) -> Reply {
    let nodes = state.nodes.iter().filter(|node| keep(node));
    state.node_list_reply(nodes)
}

fn list(state: &State, call: &Call, kind: Option<Kind>) -> HandlerResult {
    let user = call.user()?;
    let filters = state.version.read_filters(&call.query)?;
    let constraints = Constraints::parse(state, &filters, ConstraintPurpose::List)?;
    let is_listed = |node: &Node| {
        kind.is_none_or(|kind| kind == node.kind)
            && node.is_visible_to(user)
            && constraints.matches(node)
    };

    let ids = all_values(&filters, "id");
    if ids.is_empty() {
        return Ok(node_list_response(state, is_listed));
    }
    let places: BTreeSet<usize> = ids.iter().filter_map(|id| state.node_index(id)).collect();
    let nodes = places.into_iter().map(|at| &state.nodes[at]);
    Ok(state.node_list_reply(nodes.filter(|node| is_listed(node))))
}

/// Handles `op=list_allocated`: lists the caller's machines, optionally filtered by system ID.
fn list_allocated(state: &State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let ids = all_values(&call.query, "id");
    Ok(node_list_response(state, |node| {
        node.status() == Status::Allocated
            && node.owner() == Some(&user.name)
            && (ids.is_empty() || ids.contains(&node.system_id()))
    }))
}

/// Returns the nodes with the query's MAC address, after normalizing it.
fn nodes_with_mac<'s>(state: &'s State, call: &Call) -> Result<Vec<&'s Node>, Reply> {
    let mac = last_value(&call.query, "mac_address")
        .ok_or_else(|| Reply::error(400, "No provided mac_address!"))?;
    let mac = mac_address::normalize(mac).unwrap_or_default();
    Ok(state
        .nodes
        .iter()
        .filter(|node| node.has_mac(&mac))
        .collect())
}

fn is_registered(state: &State, call: &Call) -> HandlerResult {
    let known = nodes_with_mac(state, call)?;
    Ok(Reply::json(
        &known.iter().any(|node| node.status() != Status::Retired),
    ))
}

fn is_action_in_progress(state: &State, call: &Call) -> HandlerResult {
    let works = |node: &&Node| matches!(node.status(), Status::Commissioning | Status::Deploying);
    Ok(Reply::json(&nodes_with_mac(state, call)?.iter().any(works)))
}

/// Handles `op=power_parameters`. Only admins may call it, because the response contains secrets.
fn power_parameters(state: &State, call: &Call, kind: Option<Kind>) -> HandlerResult {
    call.require_admin()?;
    let ids = all_values(&call.query, "id");
    let found: Map<String, Value> = state
        .nodes
        .iter()
        .filter(|node| kind.is_none_or(|kind| kind == node.kind))
        .filter(|node| ids.is_empty() || ids.contains(&node.system_id()))
        .map(|node| (node.system_id().to_owned(), node.power_parameters.clone()))
        .collect();
    Ok(Reply::json(&found))
}

fn set_zone(state: &mut State, call: &Call) -> HandlerResult {
    call.require_admin()?;
    let name = call.form.get("zone").unwrap_or_default();
    if name.is_empty() {
        return Err(Reply::field_error("zone", "This field is required."));
    }
    let mut zones = state.objects_of(&ZONE).iter();
    let zone = zones
        .find(|zone| zone["name"] == name)
        .and_then(|zone| zone["id"].as_u64());
    let zone = zone.ok_or_else(|| Reply::field_error("zone", node_form::INVALID_CHOICE))?;
    let ids = call.form.get_all("nodes");
    if ids.is_empty() {
        return Err(Reply::field_error("system_id", "No node selected."));
    }
    // One unknown ID fails the whole request.
    let places: Option<Vec<usize>> = ids.into_iter().map(|id| state.node_index(id)).collect();
    let places = places.ok_or_else(|| {
        let message = "Some of the given system ids are invalid system ids.";
        Reply::field_error("system_id", message)
    })?;
    for at in places {
        state.nodes[at].zone = zone;
    }
    Ok(Reply::json(&Value::Null))
}

/// Handles `op=add_chassis`, which fails because no rack controller is connected.
fn add_chassis(state: &State, call: &Call) -> HandlerResult {
    const CHASSIS_TYPES: [&str; 11] = [
        "recs_box",
        "ucsm",
        "mscm",
        "hmcz",
        "msftocs",
        "proxmox",
        "sm15k",
        "vmware",
        "virsh",
        "powerkvm",
        "seamicro15k",
    ];

    call.require_admin()?;
    let kind = call.required_field("chassis_type")?;
    if !CHASSIS_TYPES.contains(&kind) {
        let known = CHASSIS_TYPES.join("; ");
        let message = format!("Invalid chassis_type: Value must be one of: {known} (not '{kind}')");
        return Err(Reply::error(400, &message));
    }
    call.required_field("hostname")?;

    let Some(named) = call.form.get("rack_controller") else {
        let message = "RackController matching query does not exist.";
        return Err(Reply::error(500, message));
    };
    let is_match = |node: &&Node| {
        node.kind == Kind::RackController && (node.system_id() == named || node.hostname() == named)
    };
    match state.nodes.iter().find(is_match) {
        None => Err(Reply::error(
            404,
            &format!("Unable to find specified rack {named}"),
        )),
        Some(rack) => Err(Reply::rack_unavailable(&format!(
            "Unable to connect to rack controller '{}' ({}); no connections available.",
            rack.hostname(),
            rack.system_id()
        ))),
    }
}

/// The boot images that a rack controller reports, which are the region's images.
pub(crate) fn boot_images(state: &State) -> Value {
    let images = state.objects_of(&BOOT_RESOURCE).iter().filter_map(|resource| {
        let (architecture, subarchitecture) = resource["architecture"].as_str()?.split_once('/')?;
        let mut subarchitectures = vec![subarchitecture];
        subarchitectures.extend(resource["subarches"].as_str().into_iter().flat_map(|names| names.split(',')));
        subarchitectures.sort_unstable();
        subarchitectures.dedup();
        Some(json!({ "name": resource["name"], "architecture": architecture, "subarches": subarchitectures }))
    });
    json!({ "images": images.collect::<Vec<_>>(), "connected": true, "status": "synced" })
}
