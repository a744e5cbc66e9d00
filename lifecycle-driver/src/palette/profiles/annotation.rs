//! The cluster annotation that records what documents applied to each profile. It never contains a variable's value.

use std::collections::{BTreeMap, BTreeSet};

use palette_client::ClusterHandle;
use sdk_transport::Error;
use serde::{Deserialize, Serialize};

pub(crate) const PROFILES_ANNOTATION: &str = "palette-maas/profiles";

/// The annotation's value, keyed by `scope/name`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AppliedProfiles(pub(crate) BTreeMap<String, AppliedProfile>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct AppliedProfile {
    /// Whether a document attached this add-on profile, and may therefore detach it.
    pub(crate) attached: bool,
    /// The packs and variables of an add-on profile that a document set, and may therefore reset.
    pub(crate) packs: BTreeSet<String>,
    pub(crate) variables: BTreeSet<String>,
    pub(crate) secrets: BTreeMap<String, AppliedSecret>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AppliedSecret {
    pub(crate) env: String,
    /// `None` until Palette has confirmed the value.
    pub(crate) version: Option<u32>,
}

impl AppliedProfiles {
    /// An unreadable annotation counts as empty, so that nothing is detached or reset because of it.
    pub(crate) fn from_annotations(annotations: &BTreeMap<String, String>) -> Self {
        let text = annotations.get(PROFILES_ANNOTATION);
        text.and_then(|text| serde_json::from_str(text).ok())
            .unwrap_or_default()
    }

    pub(crate) fn set(&mut self, key: &str, profile: AppliedProfile) {
        if profile == AppliedProfile::default() {
            self.0.remove(key);
        } else {
            self.0.insert(key.to_owned(), profile);
        }
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

/// Stores the record of one profile if it has changed. The default value removes the record.
pub(crate) async fn store_applied_profile(
    cluster: &ClusterHandle,
    key: &str,
    profile: AppliedProfile,
) -> Result<(), Error> {
    let before = AppliedProfiles::from_annotations(&cluster.get().await?.metadata.annotations);
    let mut after = before.clone();
    after.set(key, profile);
    if after == before {
        return Ok(());
    }
    // An empty record is written too, because Palette may merge annotations instead of replacing them.
    cluster
        .set_own_annotation(PROFILES_ANNOTATION, Some(&after.to_json()))
        .await
}
