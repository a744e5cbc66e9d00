//! Operations on a single node of any type: read, annotate, power control and restoring the commissioned configuration.

use serde_json::{Value, json};

use super::call::Call;
use super::event::Level;
use super::fields::FormValidator;
use super::node::Kind;
use super::object::vm_host;
use super::reply::{HandlerResult, Reply};
use super::script_run::{COMMISSIONING, PASSED};
use super::state::{State, TimerAction};
use super::status::Status;
use super::storage::{FileSystem, file_system, layout};
use super::{node_list, power_type};

/// Responds with the node's current state.
pub(crate) fn node_response(state: &State, at: usize) -> HandlerResult {
    Ok(state.node_reply(at))
}

pub(crate) fn read(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    node_response(state, at)
}

pub(crate) fn delete(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    vm_host::delete_hosts_on(state, at, call.query_flag("force")?)?;
    let node = state.nodes.remove(at);
    state.remember_deleted_machine(node);
    Ok(Reply::deleted())
}

/// `op=details`: the LLDP and lshw output of the last commissioning, in BSON. Null for a script that has not passed.
pub(crate) fn commissioning_details(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    const BSON_NULL: u8 = 10;
    const BSON_BINARY: u8 = 5;
    let set = state.nodes[at].current_script_set(COMMISSIONING);
    let passed = set.into_iter().flat_map(|set| &set.results);
    let passed = passed.filter(|result| result.status == PASSED);
    let passed: Vec<&str> = passed.map(|result| result.script.name.as_str()).collect();
    let mut body = vec![0; 4];
    for (name, script) in [("lldp", "maas-capture-lldpd"), ("lshw", "maas-lshw")] {
        let has_run = passed.contains(&script);
        body.push(if has_run { BSON_BINARY } else { BSON_NULL });
        body.extend(name.as_bytes());
        body.push(0);
        if has_run {
            // Length 0 and the generic binary subtype.
            body.extend([0; 5]);
        }
    }
    body.push(0);
    let length = u32::try_from(body.len()).unwrap_or(0);
    body[..4].copy_from_slice(&length.to_le_bytes());
    Ok(Reply::with_content_type("application/bson", body.into()))
}

pub(crate) fn power_parameters(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    Ok(Reply::json(&state.nodes[at].power_parameters))
}

/// Whether MAAS cannot query this power type, as with `manual`.
fn has_manual_power(state: &State, at: usize) -> bool {
    !power_type::is_queryable(state.nodes[at].text_field("power_type"))
}

pub(crate) fn query_power_state(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    if let Some((status, message)) = state.nodes[at].bmc_error() {
        state.record_bmc_error(at, &message);
        return Err(Reply::error(status, &message));
    }
    state.query_power(at);
    if has_manual_power(state, at) {
        state.nodes[at].set("power_state", "unknown");
    }
    Ok(Reply::json(
        &json!({ "state": state.nodes[at].text_field("power_state") }),
    ))
}

pub(crate) fn power_on(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    let node = &state.nodes[at];
    if node.is_machine() && node.owner().is_none() {
        return Err(Reply::error(
            409,
            "Can't start node: it hasn't been allocated.",
        ));
    }

    let comment = call.form.get("comment").unwrap_or_default();
    if node.status() == Status::Allocated {
        // Powering on an Allocated machine deploys it.
        let is_ephemeral = node.bool_field("ephemeral_deploy");
        state.start_deployment(at, &user, is_ephemeral, comment)?;
    } else {
        state.check_no_power_action(at, "on")?;
        // A machine that runs from memory is powered on by the deployment workflow, after the response.
        let redeploys = runs_from_memory(state, at);
        if redeploys {
            state.check_bmc_reachable(at, true)?;
        }
        state.log_user_event(at, "User powering up node", &user, comment);
        if redeploys {
            state.log_event(at, Level::Info, "Deploying", "", None);
        } else {
            state.contact_bmc(at)?;
        }
        state.record_cut_for_power_on(at);
        state.schedule(at, std::time::Duration::ZERO, TimerAction::PowerOn);
    }

    node_response(state, at)
}

/// Whether a deployed machine is reinstalled each time it is powered on. Its status does not change.
fn runs_from_memory(state: &State, at: usize) -> bool {
    let node = &state.nodes[at];
    node.status() == Status::Deployed && node.bool_field("ephemeral_deploy")
}

pub(crate) fn power_off(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    let comment = call.form.get("comment").unwrap_or_default();
    state.log_user_event(at, "User powering down node", &user, comment);
    state.contact_bmc(at)?;
    if has_manual_power(state, at) {
        // MAAS has no power control for this machine.
        return Ok(Reply::json(&Value::Null));
    }
    state.record_cut_for_power_off(at, call.form.get("stop_mode"));
    state.begin_power_action(at);
    state.schedule(at, std::time::Duration::ZERO, TimerAction::PowerOff);
    node_response(state, at)
}

/// Maximum length of an annotation key, in characters.
const MAX_ANNOTATION_KEY_LENGTH: usize = 255;

/// `op=set_workload_annotations`, formerly `op=set_owner_data`.
pub(crate) fn annotate(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    let user = call.user()?;
    if node.kind != Kind::Device && node.owner() != Some(&user.name) {
        return Err(Reply::error(
            409,
            "Cannot set workload annotation: it hasn't been acquired.",
        ));
    }

    let fields = call.form.fields.iter().filter(|(key, _)| key != "op");
    let pairs: Vec<(&str, &str)> = fields
        .map(|(key, value)| (key.as_str(), value.as_str()))
        .collect();
    let is_key = |key: &str| {
        key.chars()
            .all(|c| c.is_alphanumeric() || "-_.".contains(c))
    };
    if pairs.iter().any(|(key, _)| !is_key(key)) {
        return Err(Reply::error(500, "Invalid character in key name"));
    }
    let mut lengths = pairs.iter().map(|(key, _)| key.chars().count());
    if let Some(length) = lengths.find(|length| *length > MAX_ANNOTATION_KEY_LENGTH) {
        let message = format!(
            "Ensure this value has at most {MAX_ANNOTATION_KEY_LENGTH} characters (it has {length})."
        );
        return Err(Reply::model_field_error("key", &message));
    }

    state.annotate(at, pairs)?;
    node_response(state, at)
}

pub(crate) fn list_boot_images(state: &mut State, _call: &Call, _at: usize) -> HandlerResult {
    Ok(Reply::json(&node_list::boot_images(state)))
}

pub(crate) fn import_boot_images(_state: &mut State, _call: &Call, _at: usize) -> HandlerResult {
    Ok(Reply::plain_text(202, "Accepted"))
}

pub(crate) fn restore_network(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    // Devices have no commissioned configuration to restore.
    if state.nodes[at].is_machine() {
        state.restore_network(at);
    }
    node_response(state, at)
}

pub(crate) fn restore_storage(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    state.restore_storage(at);
    node_response(state, at)
}

pub(crate) fn restore_default(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    restore_storage(state, call, at)?;
    restore_network(state, call, at)
}

pub(crate) fn set_storage_layout(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    layout::apply_requested_layout(
        &mut state.nodes[at].storage,
        &call.form,
        &mut state.sequences,
    )?;
    node_response(state, at)
}

/// File systems that need no device.
const SPECIAL_FILE_SYSTEMS: [&str; 2] = ["ramfs", "tmpfs"];

pub(crate) fn mount_special(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let mut fields = FormValidator::new(&call.form)?;
    let point = file_system::read_mount_point(&mut fields).unwrap_or_default();
    fields.required_text("fstype");
    let fstype = fields
        .read_choice("fstype", &SPECIAL_FILE_SYSTEMS)
        .unwrap_or_default();
    let options = fields
        .trimmed_text("mount_options")
        .unwrap_or_default()
        .to_owned();
    fields.finish()?;
    let node = &mut state.nodes[at];
    let in_use = node.is_in_use();
    node.storage.check_mount_point(&point, None, in_use)?;
    let mut special = FileSystem::new(fstype, state.sequences.uuid());
    special.mount_point = Some(point);
    special.mount_options = Some(options);
    node.storage.special.push((special, in_use));
    node_response(state, at)
}

pub(crate) fn unmount_special(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let mut fields = FormValidator::new(&call.form)?;
    let point = file_system::read_mount_point(&mut fields);
    let special = &mut state.nodes[at].storage.special;
    let place = special
        .iter()
        .position(|(special, _)| special.mount_point == point);
    if place.is_none() && !fields.has_errors() {
        fields.reject(
            "mount_point",
            "No special filesystem is mounted at this path.",
        );
    }
    fields.finish()?;
    if let Some(place) = place {
        special.remove(place);
    }
    node_response(state, at)
}

pub(crate) fn clear_default_gateways(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    state.nodes[at].network.gateway_links = [None, None];
    node_response(state, at)
}
