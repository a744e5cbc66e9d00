//! The places in Palette that hold a [`ReleaseRecord`].

use std::collections::BTreeMap;

use palette_client::ClusterHandle;
use sdk_transport::Error;

use crate::releases::{RELEASING_ANNOTATION, ReleaseRecord};

/// Shows that a node pool was removed if Palette drops the annotation. A label is too short to name the machines.
pub(crate) const RELEASING_LABEL: &str = "palette-maas-releasing";

/// Returns the record in a cluster's metadata.
pub(crate) fn read_cluster_record(
    annotations: &BTreeMap<String, String>,
    labels: &BTreeMap<String, String>,
) -> Option<ReleaseRecord> {
    let was_dropped = labels.contains_key(RELEASING_LABEL);
    ReleaseRecord::from_annotations(annotations).or_else(|| was_dropped.then(ReleaseRecord::lost))
}

pub(crate) async fn store_on_cluster(
    cluster: &ClusterHandle,
    record: &ReleaseRecord,
) -> Result<(), Error> {
    let text = record.to_json();
    cluster
        .set_own_annotation(RELEASING_ANNOTATION, Some(&text))
        .await
}

/// Sets the label if Palette has dropped the annotation.
pub(crate) async fn label_if_dropped(cluster: &ClusterHandle) -> Result<(), Error> {
    let mut metadata = cluster.get().await?.metadata;
    if read_cluster_record(&metadata.annotations, &metadata.labels).is_some() {
        return Ok(());
    }
    let labels = &mut metadata.labels;
    labels.insert(RELEASING_LABEL.to_owned(), "1".to_owned());
    cluster.set_tags(&metadata.tags()).await
}

pub(crate) async fn remove_from_cluster(
    cluster: &ClusterHandle,
    has_label: bool,
) -> Result<(), Error> {
    if !has_label {
        return cluster.set_own_annotation(RELEASING_ANNOTATION, None).await;
    }
    let mut metadata = cluster.get().await?.metadata;
    metadata.labels.remove(RELEASING_LABEL);
    cluster.set_tags(&metadata.tags()).await
}
