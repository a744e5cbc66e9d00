//! Virtual clusters and their applications. They use no machines.

use serde_json::{Value, json};

use super::object::Object;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::clusters::cluster::Cluster;
use crate::palette::clusters::{cluster_call, cluster_profile};
use crate::palette::state::{State, array_items, string_field};

impl State {
    /// Returns the UID of the host cluster: the first cluster of `group`, or else `host`.
    fn resolve_host_cluster_uid(&self, host: &str, group: &str) -> Result<String, ApiError> {
        let mut groups = self.objects_of_kind("clustergroup");
        let group = groups.find(|known| known.uid == group);
        let first = group.and_then(|group| array_items(&group.spec["clusterRefs"]).first());
        let uid = first.map_or(host, |host| string_field(host, "clusterUid"));
        Ok(self.cluster(uid)?.uid.clone())
    }
}

/// Handles `POST /v1/spectroclusters/virtual`.
pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    let spec = &call.body["spec"];
    cluster_call::check_name(state, call, string_field(&call.body["metadata"], "name"))?;
    let places = &spec["clusterConfig"]["hostClusterConfig"];
    let place = |name: &str| string_field(&places[name], "uid");
    let host = state.resolve_host_cluster_uid(place("hostCluster"), place("clusterGroup"))?;
    let profiles = array_items(&spec["profiles"]).iter();
    let profiles =
        profiles.map(|profile| cluster_profile::resolve_profile(state, profile, "spec.profiles"));
    let profiles = profiles.collect::<Result<_, _>>()?;
    let cluster = Cluster {
        is_nested: true,
        is_initialized: true,
        cloud_config: json!({
            "clusterConfig": spec["cloudConfig"], "hostClusterUid": host,
            "instanceType": spec["machinepoolconfig"][0]["cloudConfig"]["instanceType"],
        }),
        cluster_config: spec["clusterConfig"].clone(),
        profiles,
        ..cluster_call::cluster_from_metadata(state, call)
    };
    let uid = cluster.uid.clone();
    state.clusters.push(cluster);
    Ok(Reply::created(&uid))
}

/// Handles `GET /v1/cloudconfigs/virtual/{configUid}`.
pub(crate) fn get_cloud_config(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster_of_config(call.path_param("configUid"))?;
    let mut spec = cluster.cloud_config.clone();
    spec["machinePoolConfig"] = json!([{"name": "virtual", "instanceType": spec["instanceType"]}]);
    let metadata = cluster.metadata_json(state);
    call.shaped_reply(
        state,
        &json!({"kind": "virtual", "metadata": metadata, "spec": spec}),
    )
}

/// Handles `PUT /v1/cloudconfigs/virtual/{configUid}/resize`.
pub(crate) fn resize(state: &mut State, call: &Call) -> HandlerResult {
    let uid = state
        .cluster_of_config(call.path_param("configUid"))?
        .uid
        .clone();
    let cluster = state.cluster_mut(&uid)?;
    cluster.ensure_updatable()?;
    cluster.cloud_config["instanceType"] = call.body["instanceType"].clone();
    Ok(Reply::no_content())
}

/// Validates an application, which targets an existing virtual cluster or a new virtual cluster in a cluster group.
pub(crate) fn check_application(
    state: &mut State,
    call: &Call,
    application: &mut Object,
) -> Result<(), ApiError> {
    let profile = string_field(&call.body["spec"]["profile"], "appProfileUid");
    let target = &call.body["spec"]["config"]["targetSpec"];
    let known = state
        .objects_of_kind("appprofile")
        .find(|known| known.uid == profile);
    let profile = known.ok_or_else(|| ApiError::not_found("appprofile", profile))?;
    let tiers = profile.spec["appTiers"].clone();
    let profile = json!({
        "metadata": {"name": profile.name(), "uid": profile.uid, "version": profile.spec["version"]}, "template": profile.spec["template"],
    });

    let group = string_field(target, "clusterGroupUid");
    let uid = if group.is_empty() {
        state
            .cluster(string_field(target, "clusterUid"))?
            .uid
            .clone()
    } else {
        let host = state.resolve_host_cluster_uid("", group)?;
        let cluster = Cluster {
            name: string_field(target, "clusterName").to_owned(),
            is_nested: true,
            is_initialized: true,
            cloud_config: json!({"hostClusterUid": host}),
            ..cluster_call::cluster_from_metadata(state, call)
        };
        let uid = cluster.uid.clone();
        state.clusters.push(cluster);
        uid
    };

    let cluster =
        json!({"deploymentClusterType": "virtual", "name": state.resource_name(&uid), "uid": uid});
    let place = json!({"type": "clusterGroup", "name": state.resource_name(group), "uid": group});
    application.spec =
        json!({"profile": profile, "config": {"target": {"clusterRef": cluster, "envRef": place}}});

    let ready = json!({"type": "Ready", "status": "True"});
    let tiers = array_items(&tiers)
        .iter()
        .map(|tier| json!({"name": tier["name"], "condition": ready}));
    application.status = json!({"state": "Deployed", "appTiers": tiers.collect::<Vec<Value>>()});
    Ok(())
}
