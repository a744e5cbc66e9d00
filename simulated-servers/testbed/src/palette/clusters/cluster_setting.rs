//! Cluster settings that can change without replacing nodes: maintenance, access control and location.

use serde_json::{Value, json};

use super::cluster::Cluster;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::objects::object::merge_objects;
use crate::palette::state::{State, array_items, format_time, string_field};

/// The lists of resources that Palette keeps in a cluster.
pub(crate) const RESOURCE_LIST_NAMES: [&str; 2] = ["namespaces", "rbacs"];
/// The validity period of certificates.
const YEAR_MS: i64 = 365 * 86_400_000;

/// Rejects a schedule with more than one minute, if the rules say so. `settings` contains `osPatchConfig`.
pub(crate) fn check_patch_schedule(state: &State, settings: &Value) -> Result<(), ApiError> {
    let schedule = string_field(&settings["osPatchConfig"], "schedule");
    let minute = schedule.split_whitespace().next();
    if state.rules.limits_os_patching && minute.is_some_and(|minute| minute.parse::<u8>().is_err())
    {
        return Err(ApiError::invalid(
            "osPatchConfig.schedule: must not run more than once an hour",
        ));
    }
    Ok(())
}

/// `PATCH /v1/spectroclusters/{uid}/clusterConfig/…`: updates the fields in the body.
pub(crate) fn patch_cluster_config(state: &mut State, call: &Call) -> HandlerResult {
    check_patch_schedule(state, &call.body)?;
    let now_ms = state.now_ms;
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    cluster.ensure_updatable()?;
    if cluster.cluster_config.is_null() {
        cluster.cluster_config = json!({});
    }
    let is_patching = !call.body["osPatchConfig"].is_null();
    let within = if is_patching {
        &mut cluster.cluster_config["machineManagementConfig"]
    } else {
        &mut cluster.cluster_config
    };
    merge_objects(within, &call.body);
    cluster.modified_ms = now_ms;
    let what = call.url.rsplit('/').next().unwrap_or_default();
    let message = format!("{what} of the cluster was changed");
    cluster.record_event(now_ms, "Normal", "ClusterConfigUpdated", message);
    Ok(Reply::no_content())
}

/// Replaces a resource list. Existing resources keep their UIDs.
pub(crate) fn set_resources(
    state: &mut State,
    cluster: &mut Cluster,
    list: &'static str,
    wanted: &[Value],
) {
    let known = cluster.resources.remove(list).unwrap_or_default();
    let resources = wanted.iter().map(|resource| {
        let name = string_field(&resource["metadata"], "name");
        let is_same = |known: &&Value| {
            let metadata = &known["metadata"];
            metadata["uid"] == resource["metadata"]["uid"] || metadata["name"] == name
        };
        let uid = known
            .iter()
            .find(is_same)
            .map(|known| known["metadata"]["uid"].clone());
        let uid = uid.unwrap_or_else(|| state.uids.next().into());
        let mut resource = resource.clone();
        resource["metadata"]["uid"] = uid;
        resource
    });
    cluster.resources.insert(list, resources.collect());
}

/// Returns the resource list that the request path refers to.
fn resource_list_name(call: &Call) -> &'static str {
    let is_match = |list: &&&str| call.url.split('/').any(|word| word == **list);
    RESOURCE_LIST_NAMES
        .iter()
        .find(is_match)
        .copied()
        .unwrap_or_default()
}

/// Returns the API representation of a resource.
fn resource_json(state: &State, cluster: &Cluster, list: &str, resource: &Value) -> Value {
    let name = string_field(&resource["metadata"], "name");
    let uid = string_field(&resource["metadata"], "uid");
    let project = cluster.project.as_deref();
    let mut json = json!({
        "metadata": state.resource_metadata_json(project, name, uid, cluster.created_ms, cluster.modified_ms),
        "spec": resource["spec"], "status": {"errors": []},
    });
    if list == "namespaces" {
        let allocation =
            json!({"cpuCores": 0, "memoryMiB": 0, "gpuConfig": {"limit": 0, "provider": "nvidia"}});
        let mut whole = allocation;
        merge_objects(&mut whole, &resource["spec"]["resourceAllocation"]);
        json["spec"]["resourceAllocation"] = whole;
    }
    json
}

/// Handles `GET /v1/spectroclusters/{uid}/config/namespaces` and `…/rbacs`.
pub(crate) fn list_resources(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let list = resource_list_name(call);
    let all = cluster.resources.get(list).into_iter().flatten();
    let all: Vec<Value> = all
        .map(|resource| resource_json(state, cluster, list, resource))
        .collect();
    call.shaped_reply(state, &json!({"items": all}))
}

/// `PUT /v1/spectroclusters/{uid}/config/namespaces` and `…/rbacs`: replaces all of them.
pub(crate) fn replace_resources(state: &mut State, call: &Call) -> HandlerResult {
    let list = resource_list_name(call);
    let mut cluster = state.cluster(call.path_param("uid"))?.clone();
    cluster.ensure_updatable()?;
    set_resources(state, &mut cluster, list, array_items(&call.body[list]));
    *state.cluster_mut(call.path_param("uid"))? = cluster;
    Ok(Reply::no_content())
}

fn resource_uid(call: &Call) -> &str {
    let uids = ["namespaceUid", "rbacUid"].map(|name| call.path_param(name));
    uids.into_iter()
        .find(|uid| !uid.is_empty())
        .unwrap_or_default()
}

/// Handles `GET /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}` and `…/rbacs/{rbacUid}`.
pub(crate) fn get_resource(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let list = resource_list_name(call);
    let uid = resource_uid(call);
    let mut all = cluster.resources.get(list).into_iter().flatten();
    let found = all.find(|resource| resource["metadata"]["uid"] == uid);
    let found = found.ok_or_else(|| ApiError::not_found(list, uid))?;
    call.shaped_reply(state, &resource_json(state, cluster, list, found))
}

/// Handles `PUT /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}` and `…/rbacs/{rbacUid}`.
pub(crate) fn replace_resource(state: &mut State, call: &Call) -> HandlerResult {
    let list = resource_list_name(call);
    let uid = resource_uid(call);
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    cluster.ensure_updatable()?;
    let mut all = cluster.resources.get_mut(list).into_iter().flatten();
    let found = all.find(|resource| resource["metadata"]["uid"] == uid);
    let found = found.ok_or_else(|| ApiError::not_found(list, uid))?;
    *found = call.body.clone();
    found["metadata"]["uid"] = uid.into();
    Ok(Reply::no_content())
}

/// Handles `PUT /v1/spectroclusters/{uid}/location`.
pub(crate) fn set_location(state: &mut State, call: &Call) -> HandlerResult {
    state.cluster_mut(call.path_param("uid"))?.location = call.body["location"].clone();
    Ok(Reply::no_content())
}

/// `POST /v1/spectroclusters/{uid}/upgrade/settings`: whether Palette may upgrade its agents in the cluster.
pub(crate) fn set_agent_upgrade_lock(state: &mut State, call: &Call) -> HandlerResult {
    let is_locked = call.body["spectroComponents"] == "lock";
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    let name = "spectroComponentsUpgradeForbidden".to_owned();
    cluster
        .annotations
        .insert(name, is_locked.to_string().into());
    Ok(Reply::no_content())
}

/// Handles `GET /v1/spectroclusters/{uid}/k8certificates`.
pub(crate) fn list_certificates(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let nodes = state.nodes.iter().filter(|node| {
        node.cluster == cluster.uid && node.is_control_plane && node.joined_ms.is_some()
    });
    let machines = nodes.map(|node| {
        let since_ms = cluster.certificates_ms.unwrap_or(0).max(node.created_ms);
        let authority = |name: &str, certificates: &[&str]| {
            let own = certificates
                .iter()
                .map(|name| json!({"name": name, "expiry": format_time(since_ms + YEAR_MS)}));
            json!({"name": name, "expiry": format_time(node.created_ms + 10 * YEAR_MS), "certificates": own.collect::<Vec<_>>()})
        };
        json!({"name": node.hostname, "certificateAuthorities": [
            authority("ca", &["apiserver", "apiserver-kubelet-client", "admin.conf", "controller-manager.conf", "scheduler.conf"]),
            authority("etcd-ca", &["etcd-server", "etcd-peer", "apiserver-etcd-client"]),
            authority("front-proxy-ca", &["front-proxy-client"]),
        ]})
    });
    call.shaped_reply(
        state,
        &json!({"machineCertificates": machines.collect::<Vec<_>>()}),
    )
}

/// Handles `PATCH /v1/spectroclusters/{uid}/k8certificates/renew`.
pub(crate) fn renew_certificates(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    cluster.ensure_updatable()?;
    cluster.certificates_ms = Some(now_ms);
    cluster.record_event(
        now_ms,
        "Normal",
        "CertificatesRenewed",
        "the certificates were renewed",
    );
    Ok(Reply::no_content())
}

/// `GET /v1/spectroclusters/{uid}/namespaces`: lists the built-in and configured namespaces.
pub(crate) fn list_all_namespaces(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let own = cluster.resources.get("namespaces").into_iter().flatten();
    let own = own.map(|namespace| string_field(&namespace["metadata"], "name"));
    let names = ["default", "kube-node-lease", "kube-public", "kube-system"];
    let all: Vec<Value> = names
        .into_iter()
        .chain(own)
        .map(|name| json!({"namespace": name, "pvcCount": 0}))
        .collect();
    call.shaped_reply(state, &json!({"namespaces": all}))
}
