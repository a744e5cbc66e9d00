//! The places in Palette that hold the [`Record`] of a replacement.

use palette_client::{ClusterHandle, Metadata};
use sdk_transport::Error;

use crate::replacement::record::{LABEL_PREFIX, Record, annotation_name};

fn label_name(key: &str) -> String {
    format!("{LABEL_PREFIX}{key}")
}

fn find_record(metadata: &Metadata, key: &str) -> Option<Record> {
    let annotation = metadata.annotations.get(&annotation_name(key));
    let texts = annotation
        .into_iter()
        .chain(metadata.labels.get(&label_name(key)));
    texts.filter_map(|text| Record::parse(text)).next()
}

pub(crate) async fn read_record(
    cluster: &ClusterHandle,
    key: &str,
) -> Result<Option<Record>, Error> {
    Ok(find_record(&cluster.get().await?.metadata, key))
}

/// Sets or removes the annotation. Uses a label if Palette drops annotations.
pub(crate) async fn store_record(
    cluster: &ClusterHandle,
    key: &str,
    record: Option<Record>,
) -> Result<(), Error> {
    let text = record.map(|record| record.to_string());
    cluster
        .set_own_annotation(&annotation_name(key), text.as_deref())
        .await?;

    let mut metadata = cluster.get().await?.metadata;
    if find_record(&metadata, key) == record {
        return Ok(());
    }
    match text {
        Some(text) => metadata.labels.insert(label_name(key), text),
        None => metadata.labels.remove(&label_name(key)),
    };
    cluster.set_tags(&metadata.tags()).await
}
