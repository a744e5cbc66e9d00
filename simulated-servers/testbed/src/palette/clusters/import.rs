//! Imported clusters. Their agent starts reporting after the import manifest is applied.

use serde_json::{Value, json};

use super::cluster::Cluster;
use super::cluster_call;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{HandlerResult, Reply};
use crate::palette::state::{State, string_field};

/// The state of a cluster import.
#[derive(Clone, Debug)]
pub(crate) struct Import {
    is_read_only: bool,
    /// When the manifest was first downloaded. The simulator assumes that it is applied immediately.
    manifest_ms: Option<i64>,
}

/// Time from applying the manifest until the agent's first report.
const FIRST_REPORT_DELAY_MS: i64 = 120_000;

impl Import {
    /// When the agent reports for the first time.
    pub(crate) fn first_report_at_ms(&self) -> Option<i64> {
        self.manifest_ms.map(|at| at + FIRST_REPORT_DELAY_MS)
    }

    /// Builds the JSON for Palette's `v1ClusterImport` schema.
    pub(crate) fn to_json(&self, cluster: &Cluster, state: &State) -> Value {
        json!({
            "importLink": format!("kubectl apply -f {}/v1/spectroclusters/{}/import/manifest", state.origin, cluster.uid),
            "isBrownfield": true, "state": if cluster.provisioned_ms.is_some() { "Imported" } else { "Importing" },
        })
    }
}

/// Handles `POST /v1/spectroclusters/maas/import` and `…/generic/import`.
pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    let metadata = &call.body["metadata"];
    cluster_call::check_name(state, call, string_field(metadata, "name"))?;
    let mode = string_field(&call.body["spec"]["clusterConfig"], "importMode");
    let mut cluster = Cluster {
        cloud_config: json!({"domain": ""}),
        import: Some(Import {
            is_read_only: mode == "read-only",
            manifest_ms: None,
        }),
        ..cluster_call::cluster_from_metadata(state, call)
    };
    let message = format!("cluster '{}' is waiting to be imported", cluster.name);
    cluster.record_event(state.now_ms, "Normal", "ClusterImporting", message);
    let uid = cluster.uid.clone();
    state.clusters.push(cluster);
    Ok(Reply::created(&uid))
}

/// Handles `GET /v1/spectroclusters/{uid}/import/manifest`.
pub(crate) fn download_manifest(state: &mut State, call: &Call) -> HandlerResult {
    let origin = state.origin.clone();
    let now_ms = state.now_ms;
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    let name = cluster.name.clone();
    let uid = cluster.uid.clone();
    let Some(import) = &mut cluster.import else {
        return Err(crate::palette::api::reply::ApiError::forbidden_by_rule(
            "ClusterNotImported",
            format!("Cluster '{name}' was created by Palette, so it has no import manifest"),
        ));
    };
    import.manifest_ms.get_or_insert(now_ms);
    let mode = if import.is_read_only {
        "read-only"
    } else {
        "full"
    };
    let manifest = format!(
        "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: cluster-{uid}\n---\n\
         apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: cluster-info\n  namespace: cluster-{uid}\n\
         data:\n  apiEndpoint: {origin}\n  clusterUid: {uid}\n  importMode: {mode}\n"
    );
    Ok(Reply::file(&format!("{name}-import.yaml"), manifest))
}

/// `PATCH /v1/spectroclusters/{uid}/import/upgrade`: upgrades a read-only import to full permissions.
pub(crate) fn upgrade_to_full_permissions(state: &mut State, call: &Call) -> HandlerResult {
    if let Some(import) = &mut state.cluster_mut(call.path_param("uid"))?.import {
        import.is_read_only = false;
    }
    Ok(Reply::no_content())
}
