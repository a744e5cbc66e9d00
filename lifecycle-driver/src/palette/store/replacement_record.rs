//! The places in Palette that hold the [`Record`] of a replacement.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use palette_client::rollout::autoscaling_bounds;
use palette_client::{ClusterHandle, Metadata, NodePool};
use sdk_transport::Error;

use crate::replacement::back_end::PoolFacts;
use crate::replacement::record::{
    LABEL_PREFIX, Record, Records, StoredRecord, annotation_name, read_annotations,
};

/// A label's value has at most 63 characters, and must begin and end with a letter or a digit.
const CHARS_PER_LABEL: usize = 61;
const PADDING: char = 'x';

/// Splits a record into numbered labels.
fn to_labels(key: &str, record: &Record) -> Vec<(String, String)> {
    let encoded = URL_SAFE_NO_PAD.encode(record.to_json());
    let parts = encoded.as_bytes().chunks(CHARS_PER_LABEL).enumerate();
    let labels = parts.map(|(index, part)| {
        let part = String::from_utf8_lossy(part);
        (
            format!("{LABEL_PREFIX}{key}-{index:04}"),
            format!("{PADDING}{part}{PADDING}"),
        )
    });
    labels.collect()
}

fn read_labels(labels: &BTreeMap<String, String>) -> Records {
    let mut records = Records::new();
    let mut encoded: BTreeMap<&str, String> = BTreeMap::new();
    for (name, value) in labels {
        let Some(suffix) = name.strip_prefix(LABEL_PREFIX) else {
            continue;
        };
        match suffix.split_once('-') {
            Some((key, _)) => {
                let part = value.strip_prefix(PADDING);
                let part = part.and_then(|part| part.strip_suffix(PADDING));
                encoded.entry(key).or_default().extend(part);
            }
            // Version 0.1.0 wrote one label without a number.
            None => records.extend(StoredRecord::parse(value).map(|it| (suffix.to_owned(), it))),
        }
    }

    records.extend(encoded.into_iter().filter_map(|(key, text)| {
        let json = URL_SAFE_NO_PAD.decode(text).ok()?;
        Some((key.to_owned(), serde_json::from_slice(&json).ok()?))
    }));
    records
}

pub(crate) fn read_records(metadata: &Metadata) -> Records {
    let annotations = metadata.annotations.iter();
    let mut records = read_labels(&metadata.labels);
    records.extend(read_annotations(
        annotations.map(|(name, text)| (&**name, &**text)),
    ));
    records
}

/// Sets or removes the annotation. Uses labels if Palette drops annotations.
pub(crate) async fn store_record(
    cluster: &ClusterHandle,
    key: &str,
    record: Option<&Record>,
) -> Result<(), Error> {
    let text = record.map(Record::to_json);
    cluster
        .set_own_annotation(&annotation_name(key), text.as_deref())
        .await?;

    let mut metadata = cluster.get().await?.metadata;
    if read_records(&metadata).remove(key) == record.cloned().map(StoredRecord::Nodes) {
        return Ok(());
    }
    let prefix = format!("{LABEL_PREFIX}{key}");
    metadata.labels.retain(|name, _| !name.starts_with(&prefix));
    let labels = record.into_iter().flat_map(|record| to_labels(key, record));
    metadata.labels.extend(labels);
    cluster.set_tags(&metadata.tags()).await
}

pub(crate) fn to_pool_facts(pools: &[NodePool]) -> BTreeMap<String, PoolFacts> {
    let pools = pools.iter().map(|pool| {
        let (min_size, max_size) = autoscaling_bounds(pool).unwrap_or((pool.size, pool.size));
        let facts = PoolFacts {
            is_control_plane: pool.is_control_plane,
            min_size,
            max_size,
            repave_interval_s: pool.node_repave_interval.unwrap_or(0),
        };
        (pool.name.clone(), facts)
    });
    pools.collect()
}
