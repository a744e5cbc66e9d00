//! Refuses a change that relies on a field which Cluster API ignores.

use std::collections::BTreeSet;

use cluster_api::IGNORED_ANNOTATION;
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::ignored_fields::ignored_cluster_values;
use sdk_transport::Error;
use serde_json::json;

use super::context::Context;
use super::object::{CLUSTER, Object};
use super::observe::{Snapshot, pool_name};
use crate::Problem;
use crate::gate::Effect;
use crate::preflight::ignored_fields::{ExistingCluster, refuse_ignored_values};
use crate::reconcile::Reporter;

/// Returns the IDs of the ignored values in the last document that was applied, if the Cluster has that record.
fn read_record(cluster: &Object) -> Option<BTreeSet<String>> {
    serde_json::from_str(cluster.annotation(IGNORED_ANNOTATION)?).ok()
}

pub(super) fn check_ignored_values(
    document: &ClusterDocument,
    observed: &Snapshot,
    effect: &Effect,
) -> Vec<Problem> {
    let record = observed.cluster.as_ref().and_then(read_record);
    let mut pools: BTreeSet<&str> = observed.node_pool_objects().map(pool_name).collect();
    pools.insert(&document.control_plane.name);
    let cluster = ExistingCluster {
        is_new_value: &|id| record.iter().any(|record| !record.contains(id)),
        has_pool: &|pool| pools.contains(pool),
        releases_nodes_of: &|pool| effect.releases_nodes_of(pool),
    };
    let values = ignored_cluster_values(document, ManagedBy::ClusterApi);
    refuse_ignored_values(&values, observed.cluster.as_ref().map(|_| &cluster))
}

/// Records the values that a document has had, so that a later run can tell an edit. The next run repeats a failed write.
pub(super) async fn record_ignored_values(
    ctx: &Context,
    document: &ClusterDocument,
    report: &Reporter,
) {
    let values = ignored_cluster_values(document, ManagedBy::ClusterApi);
    let ids: BTreeSet<String> = values.into_iter().map(|value| value.id).collect();
    let store = async {
        let cluster = ctx.get_object(&CLUSTER, &document.name).await?;
        if cluster.is_some_and(|cluster| read_record(&cluster).as_ref() != Some(&ids)) {
            let annotation = json!({IGNORED_ANNOTATION: json!(ids).to_string()});
            ctx.set_annotations(
                "kubernetes.note_ignored",
                &CLUSTER,
                &document.name,
                annotation,
            )
            .await?;
        }
        Ok::<_, Error>(())
    };
    if let Err(error) = Box::pin(store).await {
        report.report_poll_failure(&error);
    }
}
