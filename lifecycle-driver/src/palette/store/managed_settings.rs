//! The record of which settings, entries and pools the documents of a cluster have set. It has names, and no values.
//!
//! A name is the setting's path in a saved plan, such as `tags/team` or `pools/workers/labels/tier`.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::fingerprint;
use palette_client::ClusterHandle;
use sdk_transport::Error;

pub(crate) const MANAGED_ANNOTATION: &str = "palette-maas/managed";

/// If Palette drops the annotation, numbered labels with this prefix hold a hash of each name.
pub(crate) const MANAGED_LABEL_PREFIX: &str = "palette-maas-managed-";

/// Marks an entry that was read from a label.
const HASH_PREFIX: char = '#';
const HASH_CHARS: usize = 7;

/// A label's value has at most 63 characters.
const HASHES_PER_LABEL: usize = 9;

/// Palette shows each label as a tag of the cluster.
const MAX_LABELS: usize = 8;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ManagedSettings(BTreeSet<String>);

fn hash_of(entry: &str) -> String {
    match entry.strip_prefix(HASH_PREFIX) {
        Some(hash) => hash.to_owned(),
        None => fingerprint(&entry).split_off(16 - HASH_CHARS),
    }
}

impl ManagedSettings {
    pub(crate) const fn new(names: BTreeSet<String>) -> Self {
        Self(names)
    }

    /// Returns `None` if the cluster has no record. So does an unreadable one, so that nothing is removed because of it.
    pub(crate) fn read(
        annotations: &BTreeMap<String, String>,
        labels: &BTreeMap<String, String>,
    ) -> Option<Self> {
        if let Some(text) = annotations.get(MANAGED_ANNOTATION) {
            return serde_json::from_str(text).ok().map(Self);
        }

        let own = labels
            .iter()
            .filter(|(key, _)| key.starts_with(MANAGED_LABEL_PREFIX));
        let hashes = own.flat_map(|(_, value)| value.as_bytes().chunks(HASH_CHARS));
        let entries = hashes.map(|hash| format!("{HASH_PREFIX}{}", String::from_utf8_lossy(hash)));
        Some(Self(entries.collect())).filter(|record| !record.0.is_empty())
    }

    pub(crate) fn contains(&self, name: &str) -> bool {
        self.0.contains(name) || self.0.contains(&format!("{HASH_PREFIX}{}", hash_of(name)))
    }

    /// Returns whether any name may start with `prefix`. A hash does not tell.
    pub(crate) fn may_have_prefix(&self, prefix: &str) -> bool {
        self.0
            .iter()
            .any(|entry| entry.starts_with(prefix) || entry.starts_with(HASH_PREFIX))
    }

    pub(crate) fn extend(&mut self, names: &BTreeSet<String>) {
        let missing: Vec<_> = names
            .iter()
            .filter(|name| !self.contains(name))
            .cloned()
            .collect();
        self.0.extend(missing);
    }

    /// Returns the entries that are neither among `names` nor start with one of `prefixes`.
    pub(crate) fn except(&self, names: &BTreeSet<String>, prefixes: &[String]) -> Self {
        let hashes: BTreeSet<_> = names.iter().map(|name| hash_of(name)).collect();
        let stays = |entry: &str| match entry.strip_prefix(HASH_PREFIX) {
            Some(hash) => hashes.contains(hash) || !prefixes.is_empty(),
            None => {
                names.contains(entry) || prefixes.iter().any(|prefix| entry.starts_with(prefix))
            }
        };
        Self(
            self.0
                .iter()
                .filter(|entry| !stays(entry))
                .cloned()
                .collect(),
        )
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(&self.0).unwrap_or_default()
    }

    /// Returns no label if the record does not fit.
    fn to_labels(&self) -> BTreeMap<String, String> {
        let hashes: BTreeSet<_> = self.0.iter().map(|entry| hash_of(entry)).collect();
        if hashes.len() > HASHES_PER_LABEL * MAX_LABELS {
            return BTreeMap::new();
        }
        let hashes = Vec::from_iter(hashes);
        let values = hashes.chunks(HASHES_PER_LABEL).map(<[String]>::concat);
        (1..)
            .map(|number| format!("{MANAGED_LABEL_PREFIX}{number}"))
            .zip(values)
            .collect()
    }
}

/// A change of the record. It names only the difference, so that it keeps what a concurrent run has recorded.
#[derive(Clone, Debug, Default)]
pub(crate) struct RecordEdit {
    pub(crate) entering: BTreeSet<String>,
    pub(crate) leaving: ManagedSettings,
}

impl RecordEdit {
    pub(crate) fn entering(names: BTreeSet<String>) -> Self {
        Self {
            entering: names,
            leaving: ManagedSettings::default(),
        }
    }

    /// Returns the edited record, or `None` if the edit changes nothing.
    pub(crate) fn apply_to(&self, before: Option<&ManagedSettings>) -> Option<ManagedSettings> {
        let mut after = before
            .cloned()
            .unwrap_or_default()
            .except(&self.leaving.0, &[]);
        after.extend(&self.entering);
        (before != Some(&after)).then_some(after)
    }

    /// Returns whether the cluster has a record afterwards.
    pub(crate) async fn store(&self, cluster: &ClusterHandle) -> Result<bool, Error> {
        let metadata = cluster.get().await?.metadata;
        let before = ManagedSettings::read(&metadata.annotations, &metadata.labels);
        let Some(after) = self.apply_to(before.as_ref()) else {
            return Ok(true);
        };
        cluster
            .set_own_annotation(MANAGED_ANNOTATION, Some(&after.to_json()))
            .await?;

        let mut metadata = cluster.get().await?.metadata;
        let labels = metadata.labels.clone();
        metadata
            .labels
            .retain(|key, _| !key.starts_with(MANAGED_LABEL_PREFIX));
        if !metadata.annotations.contains_key(MANAGED_ANNOTATION) {
            metadata.labels.extend(after.to_labels());
        }
        if metadata.labels != labels {
            cluster.set_tags(&metadata.tags()).await?;
        }
        Ok(ManagedSettings::read(&metadata.annotations, &metadata.labels).is_some())
    }
}
