//! Handlers for creating, reading and deleting clusters.

use serde_json::{Value, json};

use super::cluster::Cluster;
use super::pool::{self, Pool};
use super::{cluster_profile, cluster_setting};
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::gateways::account;
use crate::palette::profiles::pack_constraints::{ensure_validation_route, unmet_constraints};
use crate::palette::profiles::profile::Profile;
use crate::palette::state::{State, array_items, string_field};

/// Minimum time from the start of a deletion until a force delete is allowed, in milliseconds.
const FORCE_DELETE_AFTER_MS: i64 = 900_000;

impl Cluster {
    /// Rejects a change while the cluster is being created or deleted.
    pub(crate) fn ensure_updatable(&self) -> Result<(), ApiError> {
        match self.state() {
            "Running" => Ok(()),
            "Deleted" => Err(ApiError::not_found("spectrocluster", &self.uid)),
            state => {
                let message = format!(
                    "Cluster '{}' cannot be updated while its status is {state}",
                    self.name
                );
                Err(ApiError::forbidden_by_rule(
                    "ClusterUpdateNotAllowed",
                    message,
                ))
            }
        }
    }
}

/// Rejects a name that is invalid or already used in the project.
pub(crate) fn check_name(state: &State, call: &Call, name: &str) -> Result<(), ApiError> {
    let is_valid = lifecycle_core::is_id(name)
        && name.starts_with(|c: char| c.is_ascii_lowercase())
        && !name.ends_with('-');
    if !is_valid {
        let message = format!(
            "metadata.name: '{name}' must start with a letter and contain only lowercase letters, digits and '-'"
        );
        return Err(ApiError::new(400, "InvalidClusterName", message));
    }
    if state.rules.limits_cluster_names && !(3..=33).contains(&name.len()) {
        let message = format!("metadata.name: '{name}' must have 3 to 33 characters");
        return Err(ApiError::new(400, "InvalidClusterName", message));
    }
    let is_taken = |cluster: &Cluster| {
        cluster.name == name && cluster.project == call.project && !cluster.is_deleted()
    };
    if state.clusters.iter().any(is_taken) {
        let message = format!("Cluster with name '{name}' already exists");
        return Err(ApiError::new(400, "ClusterNameAlreadyExists", message));
    }
    Ok(())
}

/// Handles `GET /v1/spectroclusters/validate/name`.
pub(crate) fn validate_name(state: &State, call: &Call) -> HandlerResult {
    check_name(state, call, call.query_param("name").unwrap_or_default())?;
    Ok(Reply::no_content())
}

/// `POST /v1/spectroclusters/maas/validate`: reports pool and profile errors in the response body. Other errors fail
/// the request.
pub(crate) fn validate(state: &mut State, call: &Call) -> HandlerResult {
    ensure_validation_route(state.rules)?;

    let mut results: Vec<Value> = array_items(&call.body["spec"]["machinepoolconfig"])
        .iter()
        .filter_map(|pool| {
            let api_error = Pool::from_request_json(pool, "", state.rules).err()?;
            Some(validation_result_json(
                string_field(&pool["poolConfig"], "name"),
                &api_error,
            ))
        })
        .collect();

    let spec = &call.body["spec"];
    let attached = array_items(&spec["profiles"])
        .iter()
        .filter_map(|reference| state.profile(string_field(reference, "uid")).ok());
    let packs: Vec<_> = attached.flat_map(|profile| profile.packs.clone()).collect();
    let unmet = unmet_constraints(state.rules, &packs, &spec["machinepoolconfig"]);
    results.extend(
        unmet
            .iter()
            .map(|(name, error)| validation_result_json(name, error)),
    );

    if state.rules.validation_rejects_clusters {
        let message = "the packs need more CPUs than the pools' minimum";
        let error = ApiError::new(400, "MachinePoolWithMinCpuRequired", message);
        results.push(validation_result_json("", &error));
    }

    let profiles = validate_profiles(state, &spec["profiles"]);
    let is_valid_value = |profile: &Value| array_items(&profile["packs"]["results"]).is_empty();
    if results.is_empty() && profiles.iter().all(is_valid_value) {
        // Validation must not change the UIDs that later resources get.
        let uids = state.uids.clone();
        let built = cluster_from_request(state, call);
        state.uids = uids;
        match built {
            Err(api_error) if api_error.has_code("InvalidMachinePoolConfig") => {
                results.push(validation_result_json("", &api_error));
            }
            Err(api_error) => return Err(api_error),
            Ok(_) => {}
        }
    }
    Ok(Reply::ok(
        json!({"machinePools": {"results": results}, "profiles": profiles}),
    ))
}

/// Returns a `v1SpectroClusterProfileValidatorResponse` for each profile.
fn validate_profiles(state: &State, profiles: &Value) -> Vec<Value> {
    let profiles = array_items(profiles).iter().map(|profile| {
        let api_error = cluster_profile::resolve_profile(state, profile, "profile").err();
        let errors: Vec<Value> = api_error
            .iter()
            .map(|api_error| validation_result_json("", api_error))
            .collect();
        json!({"uid": string_field(profile, "uid"), "packs": {"results": errors}})
    });
    profiles.collect()
}

/// Handles `POST /v1/spectroclusters/validate/packs` and `…/{uid}/validate/packs`.
pub(crate) fn validate_packs(state: &State, call: &Call) -> HandlerResult {
    let profiles = validate_profiles(state, &call.body["profiles"]);
    Ok(Reply::ok(
        json!({"machinePools": {"results": []}, "profiles": profiles}),
    ))
}

/// Builds the JSON for Palette's `v1ConstraintValidatorResult` schema.
fn validation_result_json(name: &str, api_error: &ApiError) -> Value {
    let error = json!({"code": api_error.string_code(), "message": api_error.message});
    json!({"name": name, "displayName": name, "errors": [error]})
}

/// Handles `POST /v1/spectroclusters/maas`.
pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    let mut cluster = cluster_from_request(state, call)?;
    let message = format!("cluster '{}' was created", cluster.name);
    cluster.record_event(state.now_ms, "Normal", "ClusterCreated", message);
    cluster.is_hidden.set(state.rules.hides_new_clusters);
    let uid = cluster.uid.clone();
    state.clusters.push(cluster);
    Ok(Reply::created(&uid))
}

/// Builds a cluster that has only the request's metadata.
pub(crate) fn cluster_from_metadata(state: &mut State, call: &Call) -> Cluster {
    let metadata = &call.body["metadata"];
    let fields = |name: &str| metadata[name].as_object().cloned().unwrap_or_default();
    let mut annotations = serde_json::Map::new();
    state
        .rules
        .annotations
        .update_annotations(&mut annotations, fields("annotations"));
    Cluster {
        uid: state.uids.next(),
        config_uid: state.uids.next(),
        name: string_field(metadata, "name").to_owned(),
        project: call.project.clone(),
        labels: fields("labels"),
        annotations,
        created_ms: state.now_ms,
        modified_ms: state.now_ms,
        ..Cluster::default()
    }
}

/// Validates a request, and builds the cluster that it describes.
fn cluster_from_request(state: &mut State, call: &Call) -> Result<Cluster, ApiError> {
    let spec = &call.body["spec"];
    if spec.is_null() {
        return Err(ApiError::invalid("spec: is required"));
    }
    check_name(state, call, string_field(&call.body["metadata"], "name"))?;

    let is_on_edge = call.operation.template.contains("/edge-native");
    let account_uid = string_field(spec, "cloudAccountUid");
    let mut gateway_uid = None;
    if !is_on_edge {
        let account = account::find_account_in_scope(state, call, account_uid)?;
        gateway_uid = account.gateway().map(str::to_owned);
        if string_field(&spec["cloudConfig"], "domain").is_empty() {
            return Err(ApiError::invalid(
                "spec.cloudConfig.domain: must not be empty",
            ));
        }
    }

    let mut pools = Vec::new();
    for (at, pool) in array_items(&spec["machinepoolconfig"]).iter().enumerate() {
        let pool =
            Pool::from_request_json(pool, &format!("spec.machinepoolconfig[{at}]."), state.rules)?;
        pool.check_zones(state.rules)?;
        pools.push(pool);
    }
    pool::validate_cluster_pools(state, "", &pools)?;

    let template_uid = string_field(&spec["clusterTemplate"], "uid");
    let template = state
        .objects_of_kind("clusterTemplate")
        .find(|template| template.uid == template_uid);
    let profiles = match template {
        Some(template) => cluster_profile::resolve_template_profiles(
            state,
            &template.spec,
            array_items(&spec["profiles"]),
        )?,
        None if !template_uid.is_empty() => {
            return Err(ApiError::not_found("clusterTemplate", template_uid));
        }
        None => resolve_profiles(state, spec)?,
    };

    let policy =
        |name: &str| Some(spec["policies"][name].clone()).filter(|policy| !policy.is_null());
    let backup = policy("backupPolicy");
    let scan = policy("scanPolicy");
    if let Some(backup) = &backup {
        super::cluster_feature::check_backup_location(state, backup)?;
    }

    let template_uid = Some(template_uid.to_owned()).filter(|uid| !uid.is_empty());
    let config = &spec["clusterConfig"];
    super::cluster_setting::check_patch_schedule(state, &config["machineManagementConfig"])?;
    let mut cluster = Cluster {
        account_uid: account_uid.to_owned(),
        gateway_uid,
        is_on_edge,
        template_uid,
        cloud_config: spec["cloudConfig"].clone(),
        cluster_config: config.clone(),
        location: config["location"].clone(),
        pools,
        profiles,
        backup,
        scan,
        ..cluster_from_metadata(state, call)
    };
    for list in cluster_setting::RESOURCE_LIST_NAMES {
        let resources = array_items(&config["resources"][list]).to_vec();
        cluster_setting::set_resources(state, &mut cluster, list, &resources);
    }
    Ok(cluster)
}

fn resolve_profiles(state: &State, spec: &Value) -> Result<Vec<Profile>, ApiError> {
    let mut profiles = Vec::new();
    for (at, profile) in array_items(&spec["profiles"]).iter().enumerate() {
        profiles.push(cluster_profile::resolve_profile(
            state,
            profile,
            &format!("spec.profiles[{at}]"),
        )?);
    }
    cluster_profile::ensure_one_infra_profile(&profiles, "spec.profiles")?;
    cluster_profile::ensure_distinct_packs(&profiles)?;
    Ok(profiles)
}

/// Handles `GET /v1/spectroclusters/{uid}`.
pub(crate) fn get_cluster(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    if cluster.is_hidden.take() {
        return Err(ApiError::not_found("spectrocluster", &cluster.uid));
    }
    Ok(Reply::ok(cluster.to_json(state)))
}

/// Handles `GET /v1/spectroclusters/{uid}/status`.
pub(crate) fn get_status(state: &State, call: &Call) -> HandlerResult {
    Ok(Reply::ok(
        json!({"status": {"state": state.cluster(call.path_param("uid"))?.state()}}),
    ))
}

/// Handles `GET /v1/spectroclusters/{uid}/status/spcApply`.
pub(crate) fn get_profile_apply_status(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    Ok(Reply::ok(cluster.profile_apply_status_json(state)))
}

/// `POST /v1/spectroclusters/{uid}/status/spcApply`: applies the deferred profile change.
pub(crate) fn apply_deferred_profiles(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    if let Some((_, profiles)) = cluster.deferred_profiles.take() {
        cluster.apply_profiles(profiles, now_ms);
    }
    Ok(Reply::accepted())
}

/// Handles `PATCH /v1/spectroclusters/{uid}/metadata`.
pub(crate) fn update_metadata(state: &mut State, call: &Call) -> HandlerResult {
    let rules = state.rules;
    let now_ms = state.now_ms;
    let renames = state.rules.renames_clusters;
    let metadata = &call.body["metadata"];
    let name = string_field(metadata, "name");
    let is_renamed = !name.is_empty() && name != state.cluster(call.path_param("uid"))?.name;
    if is_renamed && renames {
        check_name(state, call, name)?;
    }
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    if is_renamed {
        if !renames {
            return Err(ApiError::invalid(
                "metadata.name: a cluster cannot be renamed",
            ));
        }
        name.clone_into(&mut cluster.name);
    }
    if let Some(labels) = metadata["labels"].as_object() {
        cluster.labels.clone_from(labels);
    }
    if let Some(annotations) = metadata["annotations"].as_object() {
        rules
            .annotations
            .update_annotations(&mut cluster.annotations, annotations.clone());
    }
    cluster.modified_ms = now_ms;
    Ok(Reply::no_content())
}

/// `DELETE /v1/spectroclusters/{uid}`: deletes a cluster, aborts its provisioning, or forces a stuck deletion.
pub(crate) fn delete(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let uid = call.path_param("uid");
    let is_forced = call.query_flag("forceDelete");
    let status = state.rules.early_force_delete;
    let cluster = state.cluster_mut(uid)?;
    let too_early = |message: String| {
        Err(ApiError::new(
            status,
            "ClusterForceDeleteNotAllowed",
            message,
        ))
    };

    match cluster.terminating_since_ms() {
        _ if cluster.is_deleted() => {}
        _ if cluster.is_gateway => {
            let message = "The cluster of a private gateway is deleted with the gateway";
            return Err(ApiError::forbidden_by_rule("OperationForbidden", message));
        }
        Some(since_ms) if is_forced => {
            let left_ms = since_ms + FORCE_DELETE_AFTER_MS - now_ms;
            if left_ms > 0 {
                let left = lifecycle_core::clock_text(left_ms.unsigned_abs());
                return too_early(format!(
                    "Force delete of cluster '{}' is possible 15 minutes after deletion began: in {left}",
                    cluster.name
                ));
            }
            state.force_delete(uid);
        }
        Some(_) => {}
        None if is_forced => {
            return too_early(format!(
                "Force delete of cluster '{}' is possible only while it is being deleted, but it is {}",
                cluster.name,
                cluster.state()
            ));
        }
        None => cluster.request_deletion(now_ms),
    }
    Ok(Reply::no_content())
}

impl State {
    /// Marks a cluster as deleted without releasing its machines in MAAS.
    fn force_delete(&mut self, uid: &str) {
        let now_ms = self.now_ms;
        let orphans: Vec<String> = self
            .nodes
            .iter()
            .filter(|n| n.cluster == uid && n.gone_ms.is_none())
            .map(|n| n.system_id.clone())
            .collect();
        self.nodes.retain(|node| node.cluster != uid);
        if let Ok(cluster) = self.cluster_mut(uid) {
            cluster.record_event(
                now_ms,
                "Warning",
                "ClusterForceDeleted",
                format!(
                    "the cluster was force deleted; {} machines are left in MAAS",
                    orphans.len()
                ),
            );
            cluster.orphans = orphans;
            cluster.deleted_ms = Some(now_ms);
        }
    }
}

/// Handles `GET /v1/dashboard/spectroclusters/{uid}` and `…/overview`.
pub(crate) fn get_overview(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let account = state
        .account(&cluster.account_uid)
        .map_or("", |account| account.name.as_str());
    let templates: Vec<Value> = cluster
        .profiles
        .iter()
        .map(Profile::template_meta)
        .collect();
    let version = cluster
        .infra_profile()
        .and_then(|profile| profile.pack_for_layer("k8s"))
        .map_or("", |pack| pack.tag.as_str());

    let mut status = json!({
        "state": cluster.state(), "conditions": cluster.conditions_json(), "apiEndpoints": cluster.api_endpoints(),
        "packs": cluster.packs_json(state), "upgrades": cluster.upgrades_json(), "services": [], "addOnServices": [], "workspaces": [],
        "kubeMeta": {
            "hasKubeConfig": cluster.has_kubeconfig(), "hasKubeConfigClient": cluster.has_kubeconfig(), "hasManifest": false,
            "kubernetesVersion": version,
        },
        "notifications": {"isAvailable": !state.republished_profiles(cluster).is_empty(), "isTemplateVariableResolutionPending": false},
        "spcApply": cluster.profile_apply_status_json(state),
    });
    if let Some(health) = cluster.health_json(state)
        && !state.rules.omits_cluster_health
    {
        status["health"] = health;
    }
    if let Some(aborted_ms) = cluster.abort_requested_ms {
        status["abortTimestamp"] = crate::palette::state::format_time(aborted_ms).into();
    }

    Ok(Reply::ok(json!({
        "metadata": cluster.metadata_json(state),
        "spec": {
            "archTypes": ["amd64"], "cloudaccount": {"name": account, "uid": cluster.account_uid},
            "cloudConfig": {
                "cloudType": cluster.cloud_type(), "uid": cluster.config_uid,
                "machinePools": cluster.pools.iter().map(|pool| pool.meta_json(cluster, state)).collect::<Vec<_>>(),
            },
            "clusterProfileTemplate": templates.first(), "clusterProfileTemplates": templates,
        },
        "status": status,
    })))
}

/// `POST /v1/spectroclusters/maas/rate` and `GET /v1/spectroclusters/{uid}/rate`: on-premises machines have no hourly
/// cost.
pub(crate) fn get_cost_rate(state: &State, call: &Call) -> HandlerResult {
    let free = json!({"compute": {"rate": 0, "type": ""}, "storage": [], "total": 0});
    let pool = |name: &str, size: u32| json!({"name": name, "nodesCount": size, "rate": free});
    let pools: Vec<Value> = match call.path_param("uid") {
        "" => array_items(&call.body["machinepoolconfig"])
            .iter()
            .map(|wanted| {
                Pool::from_request_json(wanted, "", state.rules)
                    .map(|requested| pool(&requested.name, requested.size))
            })
            .collect::<Result<_, _>>()?,
        uid => {
            let pools = state.cluster(uid)?.pools.iter();
            pools
                .map(|stored| pool(&stored.name, stored.size))
                .collect()
        }
    };
    let rate = json!({"compute": 0, "storage": 0, "total": 0});
    call.shaped_reply(state, &json!({"machinePools": pools, "rate": rate}))
}
