//! The cluster annotation that records what a change must replace. Palette reports no version for a node.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Millis;
use serde::{Deserialize, Serialize};

pub(crate) const ROLLOUT_ANNOTATION: &str = "palette-maas/rollout";

/// The annotation's value. All times are on Palette's clock.
///
/// A run writes it before its request. When the rollout has ended, only `upgraded_ms`, `skipping` and `applied_ms` can remain.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct RolloutRecord {
    /// The time of the last entry in `status.upgrades` that the record accounts for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) upgraded_ms: Option<Millis>,
    /// The number of later entries that the recorded change can cause. Any further entry is another client's.
    #[serde(skip_serializing_if = "is_zero")]
    pub(crate) expected_upgrades: usize,
    /// When the change was about to be requested. Absent after the rollout.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) changed_ms: Option<Millis>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) pools: BTreeMap<String, PoolRecord>,
    /// The pools that skipped updates at `upgraded_ms`. They catch up without a new entry in `status.upgrades`.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) skipping: BTreeSet<String>,
    /// The time of a profile change that is known to concern no pack, such as the removal of an add-on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) applied_ms: Option<Millis>,
    /// Whether the change followed a profile change without a record, so that `packs` may be incomplete.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) follows_unknown_packs: bool,
    /// The packs of the changed profiles before the change, by the names of the profile and the pack.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) packs: BTreeMap<String, BTreeMap<String, PackRecord>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct PoolRecord {
    /// Whether the latest change covers the pool. Otherwise, its nodes remain from an earlier change.
    pub(crate) is_target: bool,
    /// The settings in which the pool's nodes may differ from each other.
    pub(crate) changing: BTreeSet<NodeSetting>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) outdated: Vec<OutdatedNodes>,
    /// The UIDs of the nodes that Palette may or may not replace.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) unknown: BTreeSet<String>,
}

/// Nodes that Palette must replace as long as one of these settings differs from what they were deployed with.
///
/// A revert, or a request that never took effect, therefore needs no write to withdraw the claim.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct OutdatedNodes {
    pub(crate) deployed_with: BTreeMap<NodeSetting, String>,
    pub(crate) uids: BTreeSet<String>,
}

/// Fingerprints that show whether Palette has renewed a pack's status since the pack changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct PackRecord {
    /// Of the tag and the values. Empty if the pack changes although these stay the same, as with a variable.
    pub(crate) content: String,
    /// Of the times in the pack's status.
    pub(crate) status: String,
}

/// A group of settings whose change replaces nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum NodeSetting {
    KubernetesVersion,
    OsVersion,
    /// The values of the OS and Kubernetes packs.
    PackValues,
    /// SSH keys and NTP servers.
    Access,
    /// The pool's machine requirements.
    Machines,
}

const fn is_zero(count: &usize) -> bool {
    *count == 0
}

impl RolloutRecord {
    /// An unreadable value counts as a record that Palette has dropped.
    pub(crate) fn from_annotations(annotations: &BTreeMap<String, String>) -> Self {
        let text = annotations.get(ROLLOUT_ANNOTATION);
        let record = text.and_then(|text| serde_json::from_str(text).ok());
        record.unwrap_or_default()
    }

    /// Returns `None` if there is nothing to record.
    pub(crate) fn to_json(&self) -> Option<String> {
        let text = serde_json::to_string(self).ok();
        text.filter(|_| *self != Self::default())
    }

    /// Whether no run has yet seen the end of the recorded change.
    pub(crate) const fn is_unfinished(&self) -> bool {
        self.changed_ms.is_some()
    }

    /// Returns whether all recorded nodes are gone. An interrupted run leaves such a record, and its approval, behind.
    pub(crate) fn has_outlived(&self, nodes: &[crate::ObservedNode]) -> bool {
        let recorded: BTreeSet<&String> = self.pools.values().flat_map(PoolRecord::uids).collect();
        !recorded.is_empty() && nodes.iter().all(|node| !recorded.contains(&node.uid))
    }

    /// Returns the pools that the latest change covers, if it replaces nodes for another reason than the profile.
    pub(crate) fn targets_outside_profile(&self) -> Option<BTreeSet<String>> {
        let targets = self.pools.iter().filter(|(_, pool)| {
            pool.is_target && !pool.changing.iter().all(|setting| setting.is_in_profile())
        });
        let names: BTreeSet<String> = targets.map(|(name, _)| name.clone()).collect();
        (!names.is_empty()).then_some(names)
    }
}

impl PoolRecord {
    pub(crate) fn uids(&self) -> impl Iterator<Item = &String> {
        let outdated = self.outdated.iter().flat_map(|nodes| &nodes.uids);
        outdated.chain(&self.unknown)
    }
}

impl NodeSetting {
    pub(crate) const IN_PROFILE: [Self; 3] =
        [Self::KubernetesVersion, Self::OsVersion, Self::PackValues];
    pub(crate) const ALL: [Self; 5] = [
        Self::KubernetesVersion,
        Self::OsVersion,
        Self::PackValues,
        Self::Access,
        Self::Machines,
    ];

    /// A pool with `skip_update` ignores a change of these settings.
    pub(crate) fn is_in_profile(self) -> bool {
        Self::IN_PROFILE.contains(&self)
    }
}
