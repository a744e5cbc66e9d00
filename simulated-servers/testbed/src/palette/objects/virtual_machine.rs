//! KubeVirt virtual machines. The simulator stores them but does not run them.

use serde_json::{Value, json};

use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::state::{State, array_items, string_field};

/// Returns the index of the requested VM, by namespace and name. The vendor's provider detects a deleted VM by the
/// exact error message.
fn vm_index(machines: &[Value], call: &Call) -> Result<usize, ApiError> {
    let name = call.path_param("vmName");
    let namespace = call.query_param("namespace");
    let is_match = |machine: &Value| {
        let metadata = &machine["metadata"];
        metadata["name"] == name && metadata["namespace"] == namespace.unwrap_or("default")
    };
    machines.iter().position(is_match).ok_or_else(|| {
        let message = format!("Failed to get virtual machine '{name}'");
        ApiError::forbidden_by_rule("OperationFailed", message)
    })
}

/// Whether the VM's spec requires it to run.
fn should_run(machine: &Value) -> bool {
    let strategy = string_field(&machine["spec"], "runStrategy");
    machine["spec"]["running"] == true || ["Always", "RerunOnFailure"].contains(&strategy)
}

fn set_status(machine: &mut Value, status: &str) {
    let runs = status == "Running";
    machine["status"] =
        json!({"printableStatus": status, "created": status != "Stopped", "ready": runs});
}

/// Adds a VM to the request's cluster.
fn add_vm_to_cluster(state: &mut State, call: &Call, mut machine: Value) -> HandlerResult {
    let uid = state.uids.next();
    let now = state.formatted_now();
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    cluster.ensure_updatable()?;

    let metadata = &mut machine["metadata"];
    metadata["namespace"] = call.query_param("namespace").unwrap_or("default").into();
    metadata["uid"] = uid.into();
    metadata["creationTimestamp"] = now.into();

    let key =
        |machine: &Value| ["namespace", "name"].map(|field| machine["metadata"][field].clone());
    if cluster
        .virtual_machines
        .iter()
        .any(|known| key(known) == key(&machine))
    {
        let message = format!(
            "virtual machine {} already exists",
            machine["metadata"]["name"]
        );
        return Err(ApiError::new(409, "ResourceAlreadyExists", message));
    }

    let status = if should_run(&machine) {
        "Running"
    } else {
        "Stopped"
    };
    set_status(&mut machine, status);
    cluster.virtual_machines.push(machine.clone());
    call.shaped_reply(state, &machine)
}

/// Handles `GET /v1/spectroclusters/{uid}/vms`.
pub(crate) fn list(state: &State, call: &Call) -> HandlerResult {
    let machines = state
        .cluster(call.path_param("uid"))?
        .virtual_machines
        .iter();
    let namespace = call
        .query_param("namespace")
        .filter(|namespace| !namespace.is_empty());
    let is_selected = |machine: &&Value| {
        namespace.is_none_or(|namespace| machine["metadata"]["namespace"] == namespace)
    };
    call.list_reply(state, machines.filter(is_selected).cloned().collect())
}

/// Handles `POST /v1/spectroclusters/{uid}/vms`.
pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    add_vm_to_cluster(state, call, call.body.clone())
}

/// Handles `GET /v1/spectroclusters/{uid}/vms/{vmName}`.
pub(crate) fn get_vm(state: &State, call: &Call) -> HandlerResult {
    let machines = &state.cluster(call.path_param("uid"))?.virtual_machines;
    call.shaped_reply(state, &machines[vm_index(machines, call)?])
}

/// Handles `POST /v1/spectroclusters/{uid}/vms/{vmName}/clone`.
pub(crate) fn clone_vm(state: &mut State, call: &Call) -> HandlerResult {
    let machines = &state.cluster(call.path_param("uid"))?.virtual_machines;
    let mut machine = machines[vm_index(machines, call)?].clone();
    machine["metadata"]["name"] = call.body["cloneName"].clone();
    add_vm_to_cluster(state, call, machine)
}

/// `PUT` and `DELETE /v1/spectroclusters/{uid}/vms/{vmName}`, and actions such as `…/start`.
pub(crate) fn modify_or_delete_vm(state: &mut State, call: &Call) -> HandlerResult {
    let machines = &mut state.cluster_mut(call.path_param("uid"))?.virtual_machines;
    let at = vm_index(machines, call)?;
    let machine = &mut machines[at];

    let action = call.operation.template.rsplit('/').next();
    match (call.operation.method, action.unwrap_or_default()) {
        ("DELETE", _) => {
            machines.remove(at);
        }
        (_, "stop") => set_status(machine, "Stopped"),
        (_, "pause") => set_status(machine, "Paused"),
        (_, "start" | "restart" | "resume" | "migrate") => set_status(machine, "Running"),
        (_, "addVolume") => add_volume(machine, &call.body),
        (_, "removeVolume") => {
            remove_volume(machine, &call.body["removeVolumeOptions"]["name"]);
        }
        _ => {
            let known = machine["metadata"].take();
            *machine = call.body.clone();
            for field in ["namespace", "name", "uid", "creationTimestamp"] {
                machine["metadata"][field] = known[field].clone();
            }
            let status = if should_run(machine) {
                "Running"
            } else {
                "Stopped"
            };
            set_status(machine, status);
            let machine = machine.clone();
            return call.shaped_reply(state, &machine);
        }
    }
    Ok(Reply::no_content())
}

/// The paths of the volume-related lists in a VM's spec.
const VOLUME_LIST_PATHS: [&[&str]; 3] = [
    &["spec", "dataVolumeTemplates"],
    &["spec", "template", "spec", "volumes"],
    &["spec", "template", "spec", "domain", "devices", "disks"],
];

fn list_at<'m>(machine: &'m mut Value, path: &[&str]) -> &'m mut Value {
    path.iter().fold(machine, |value, name| &mut value[*name])
}

fn add_volume(machine: &mut Value, wanted: &Value) {
    let options = &wanted["addVolumeOptions"];
    let mut volume = options["volumeSource"].clone();
    volume["name"] = options["name"].clone();
    let fresh = [&wanted["dataVolumeTemplate"], &volume, &options["disk"]];
    for (path, fresh) in VOLUME_LIST_PATHS.iter().zip(fresh) {
        let known = list_at(machine, path);
        let fresh = Some(fresh).filter(|fresh| !fresh.is_null());
        *known = array_items(known).iter().chain(fresh).cloned().collect();
    }
}

fn remove_volume(machine: &mut Value, name: &Value) {
    for path in VOLUME_LIST_PATHS {
        if let Some(known) = list_at(machine, path).as_array_mut() {
            known.retain(|entry| entry["name"] != *name && entry["metadata"]["name"] != *name);
        }
    }
}
