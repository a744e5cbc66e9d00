//! Workspace subresources that have their own paths and UIDs: role bindings and backups.

use serde_json::{Value, json};

use super::object::Object;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::state::{State, array_items, string_field};

/// Assigns UIDs to role bindings, and adds the field aliases that list responses use.
pub(crate) fn normalize_workspace(
    state: &mut State,
    _: &Call,
    workspace: &mut Object,
) -> Result<(), ApiError> {
    let spec = &mut workspace.spec;
    for rbac in spec["clusterRbacs"].as_array_mut().into_iter().flatten() {
        if string_field(&rbac["metadata"], "uid").is_empty() {
            rbac["metadata"]["uid"] = state.uids.next().into();
        }
    }
    for cluster in spec["clusterRefs"].as_array_mut().into_iter().flatten() {
        let uid = string_field(cluster, "clusterUid").to_owned();
        let name = state.cluster(&uid)?.name.clone();
        cluster["clusterName"] = name.clone().into();
        cluster["name"] = name.into();
        cluster["uid"] = uid.into();
    }
    let names = array_items(&spec["clusterNamespaces"]).iter();
    let names: Vec<Value> = names.map(|namespace| namespace["name"].clone()).collect();
    spec["namespaces"] = names.into();
    let quota = &mut spec["quota"]["resourceAllocation"];
    if quota.is_object() {
        quota["cpu"] = quota["cpuCores"].clone();
        quota["memory"] = quota["memoryMiB"].clone();
    }
    Ok(())
}

impl State {
    fn workspace_mut(&mut self, uid: &str) -> Result<&mut Object, ApiError> {
        let mut objects = self.objects.iter_mut();
        let found = objects.find(|object| object.kind_name == "workspace" && object.uid == uid);
        found.ok_or_else(|| ApiError::not_found("workspace", uid))
    }
}

/// Handles `POST /v1/workspaces/{uid}/clusterRbacs`, `PUT` and `DELETE …/{clusterRbacUid}`.
pub(crate) fn set_rbac(state: &mut State, call: &Call) -> HandlerResult {
    let is_new = call.operation.method == "POST";
    let uid = if is_new {
        state.uids.next()
    } else {
        call.path_param("clusterRbacUid").to_owned()
    };
    let workspace = state.workspace_mut(call.path_param("uid"))?;
    let mut all = array_items(&workspace.spec["clusterRbacs"]).to_vec();
    let known = all.len();
    all.retain(|rbac| rbac["metadata"]["uid"] != uid.as_str());
    if !is_new && all.len() == known {
        return Err(ApiError::not_found("clusterRbac", &uid));
    }
    if call.operation.method != "DELETE" {
        let mut rbac = call.body.clone();
        rbac["metadata"]["uid"] = uid.clone().into();
        all.push(rbac);
    }
    workspace.spec["clusterRbacs"] = all.into();
    Ok(if is_new {
        Reply::created(&uid)
    } else {
        Reply::no_content()
    })
}

fn no_backup_error(workspace: &str) -> ApiError {
    let message = format!("Backup of workspace '{workspace}' is not configured");
    ApiError::new(404, "BackupNotConfigured", message)
}

/// Handles `GET /v1/workspaces/{uid}/backup`.
pub(crate) fn get_backup(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let mut workspaces = state.objects_of_kind("workspace");
    let workspace = workspaces.find(|workspace| workspace.uid == uid);
    let workspace = workspace.ok_or_else(|| ApiError::not_found("workspace", uid))?;
    let policy = &workspace.spec["policies"]["backupPolicy"];
    if !policy.is_object() {
        return Err(no_backup_error(workspace.name()));
    }
    let metadata = json!({"name": workspace.name(), "uid": uid});
    call.shaped_reply(
        state,
        &json!({"metadata": metadata, "spec": {"config": policy, "workspaceUid": uid}, "status": {}}),
    )
}

/// Handles `POST` and `PUT /v1/workspaces/{uid}/backup`.
pub(crate) fn set_backup(state: &mut State, call: &Call) -> HandlerResult {
    let workspace = state.workspace_mut(call.path_param("uid"))?;
    let is_new = call.operation.method == "POST";
    if !is_new && !workspace.spec["policies"]["backupPolicy"].is_object() {
        return Err(no_backup_error(workspace.name()));
    }
    workspace.spec["policies"]["backupPolicy"] = call.body.clone();
    Ok(if is_new {
        Reply::created(&workspace.uid)
    } else {
        Reply::no_content()
    })
}
