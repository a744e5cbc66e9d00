//! Scan and backup policies. Each scheduled or on-demand run is a [`Job`](super::job::Job).

use serde_json::{Map, Value, json};

use super::job;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::state::{State, string_field};

/// Rejects a backup policy that names a location that does not exist.
pub(crate) fn check_backup_location(state: &State, backup: &Value) -> Result<(), ApiError> {
    let uid = string_field(backup, "backupLocationUid");
    if state
        .objects_of_kind("location")
        .any(|location| location.uid == uid)
    {
        return Ok(());
    }
    Err(ApiError::not_found("backup location", uid))
}

/// Handles `GET /v1/spectroclusters/{uid}/features/backup`.
pub(crate) fn get_backup_policy(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let request = call
        .query_param("backupRequestUid")
        .filter(|request| !request.is_empty());
    let backups = job::backup_statuses_json(state, cluster, request);
    if cluster.backup.is_none() && backups.is_empty() {
        return Err(ApiError::new(
            404,
            "BackupNotConfigured",
            format!("Backup of cluster '{}' is not configured", cluster.name),
        ));
    }
    let mut spec = json!({"clusterUid": cluster.uid});
    if let Some(backup) = &cluster.backup {
        spec["config"] = backup.clone();
    }
    Ok(Reply::ok(json!({
        "metadata": cluster.metadata_json(state), "spec": spec, "status": {"clusterBackupStatuses": backups},
    })))
}

/// Handles `POST` and `PUT /v1/spectroclusters/{uid}/features/backup`.
pub(crate) fn set_backup_policy(state: &mut State, call: &Call) -> HandlerResult {
    let is_new = call.operation.method == "POST";
    check_backup_location(state, &call.body)?;
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    if !is_new && cluster.backup.is_none() {
        return Err(ApiError::new(
            404,
            "BackupNotConfigured",
            format!("Backup of cluster '{}' is not configured", cluster.name),
        ));
    }
    cluster.backup = Some(call.body.clone());
    Ok(if is_new {
        Reply::created(&cluster.uid)
    } else {
        Reply::no_content()
    })
}

/// Handles `DELETE /v1/spectroclusters/{uid}/features/backup`.
pub(crate) fn delete_backup_policy(state: &mut State, call: &Call) -> HandlerResult {
    state.cluster_mut(call.path_param("uid"))?.backup = None;
    Ok(Reply::no_content())
}

/// Handles `GET /v1/spectroclusters/{uid}/features/complianceScan`.
pub(crate) fn get_scan_policy(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let drivers: Map<String, Value> = cluster
        .scan
        .iter()
        .filter_map(Value::as_object)
        .flatten()
        .map(|(driver, config)| {
            // Written as `kubeBench`, read as `kube-bench`.
            (
                driver.replace('B', "-b").replace('H', "-h"),
                json!({"config": {"schedule": config["schedule"]}, "isClusterConfig": true}),
            )
        })
        .collect();
    Ok(Reply::ok(
        json!({"metadata": cluster.metadata_json(state), "spec": {"clusterUid": cluster.uid, "driverSpec": drivers}}),
    ))
}

/// Handles `POST` and `PUT /v1/spectroclusters/{uid}/features/complianceScan`.
pub(crate) fn set_scan_policy(state: &mut State, call: &Call) -> HandlerResult {
    let is_new = call.operation.method == "POST";
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    cluster.scan = Some(call.body.clone());
    Ok(if is_new {
        Reply::created(&cluster.uid)
    } else {
        Reply::no_content()
    })
}

/// `GET /v1/spectroclusters/features/backup/locations/{uid}`: lists the clusters that use this backup location.
pub(crate) fn list_clusters_using_location(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let uses = |backup: &Value| backup["backupLocationUid"] == uid;
    let clusters = state
        .clusters
        .iter()
        .filter(|cluster| !cluster.is_deleted() && cluster.backup.as_ref().is_some_and(uses));
    let clusters: Vec<Value> = clusters
        .map(|cluster| json!({"kind": "spectrocluster", "name": cluster.name, "uid": cluster.uid}))
        .collect();
    call.shaped_reply(state, &json!({"clusters": clusters}))
}
