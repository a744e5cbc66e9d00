//! The record of an unfinished replacement, which is stored on the cluster before the first write. Performs no I/O.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Millis;
use lifecycle_core::spec::fingerprint;
use serde::{Deserialize, Serialize};

use super::ReplaceOptions;
use crate::ObservedNode;

/// The start of the annotation's name. The rest is the request's key.
pub(crate) const ANNOTATION_PREFIX: &str = "palette-maas/replacing-";
/// The start of the names of the labels that hold the record if Palette drops annotations.
pub(crate) const LABEL_PREFIX: &str = "palette-maas-replacing-";

/// The records of a cluster, by the keys of their requests.
pub(crate) type Records = BTreeMap<String, StoredRecord>;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(untagged)]
pub(crate) enum StoredRecord {
    /// The form of version 0.1.0: the creation time of the cluster's newest node when the replacement began.
    Time(Millis),
    Nodes(Record),
}

impl StoredRecord {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok()
    }

    pub(crate) const fn as_record(&self) -> Option<&Record> {
        match self {
            Self::Time(_) => None,
            Self::Nodes(record) => Some(record),
        }
    }
}

/// A request, and the cluster as it was before the request's first write.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Record {
    /// The names that the user has passed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) names: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) pool: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) keep_out: Option<String>,
    pub(super) nodes: Vec<RecordedNode>,
    /// The pools of these nodes.
    pub(super) pools: BTreeMap<String, RecordedPool>,
    /// The time of the cluster's last upgrade, if that was known to have ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) ended_upgrade_ms: Option<Millis>,
}

/// A node to replace. Its successor can have the same name and the same machine, but never the same UID.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct RecordedNode {
    pub(super) uid: String,
    pub(super) name: String,
    pub(super) pool: String,
    pub(super) system_id: Option<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) was_dead: bool,
    /// Whether its machine has yet to be kept out.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) awaits_keep_out: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct RecordedPool {
    pub(super) size: u32,
    /// A short hash of the UID of each node that stays.
    pub(super) others: BTreeSet<String>,
}

impl Record {
    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    pub(super) fn has_pool(&self, name: &str) -> bool {
        self.pools.contains_key(name)
    }

    pub(super) fn selects(&self, node: &ObservedNode) -> bool {
        self.nodes.iter().any(|recorded| recorded.uid == node.uid)
    }

    /// Whether a node of a recorded pool has been added since the record was written.
    pub(super) fn is_new(&self, node: &ObservedNode) -> bool {
        let pool = self.pools.get(&node.pool);
        pool.is_some_and(|pool| !pool.others.contains(&hash_uid(&node.uid))) && !self.selects(node)
    }

    /// Returns the nodes whose machines have yet to be kept out, with their system IDs.
    pub(super) fn machines_to_keep_out(&self) -> impl Iterator<Item = (&RecordedNode, &str)> {
        let nodes = self.nodes.iter().filter(|node| node.awaits_keep_out);
        nodes.filter_map(|node| Some((node, node.system_id.as_deref()?)))
    }
}

pub(super) fn hash_uid(uid: &str) -> String {
    fingerprint(&uid).split_off(8)
}

pub(crate) fn read_annotations<'a>(
    annotations: impl Iterator<Item = (&'a str, &'a str)>,
) -> Records {
    let records = annotations.filter_map(|(name, text)| {
        let key = name.strip_prefix(ANNOTATION_PREFIX)?;
        Some((key.to_owned(), StoredRecord::parse(text)?))
    });
    records.collect()
}

/// Identifies a request, so that each unfinished one has its own record. Only the reason for keeping out may differ.
pub(super) fn request_key(options: &ReplaceOptions) -> String {
    let nodes: BTreeSet<&str> = options.nodes.iter().map(|name| short_name(name)).collect();
    fingerprint(&(nodes, &options.pool, options.keep_out.is_some()))
}

/// MAAS displays a machine's name with its domain.
pub(super) fn short_name(name: &str) -> &str {
    name.split('.').next().unwrap_or(name)
}

pub(crate) fn annotation_name(key: &str) -> String {
    format!("{ANNOTATION_PREFIX}{key}")
}
