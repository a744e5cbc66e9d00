//! The cluster annotation that distinguishes a cluster's overrides from the values that it copied from a profile.
//!
//! Palette keeps only the latest revision of a profile. The annotation records, as hashes, where the revision that a
//! cluster copied differs from the registry's defaults. A profile with only default values needs no record.

use std::collections::BTreeMap;

use pack_values::{Deviations, Values};
use sdk_transport::Error;
use serde::{Deserialize, Serialize};

use crate::pack_lookup::ignore_permanent_error;
use crate::{Client, ClusterHandle, ClusterProfileTemplate};

const BASELINES_ANNOTATION: &str = "palette-maas/baselines";
/// Maximum annotation size. Palette documents no limit, and Kubernetes allows 256 KiB for all annotations of an object.
const MAX_ANNOTATION_BYTES: usize = 128 << 10;

/// Each pack's differences from the registry defaults, keyed by the profile's `UID@REVISION` and then by pack name.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Baselines(BTreeMap<String, BTreeMap<String, String>>);

fn profile_revision_key(profile: &ClusterProfileTemplate) -> String {
    format!("{}@{}", profile.uid, profile.version)
}

impl Baselines {
    pub(super) fn from_annotations(annotations: &BTreeMap<String, String>) -> Self {
        annotations
            .get(BASELINES_ANNOTATION)
            .and_then(|json| serde_json::from_str(json).ok())
            .unwrap_or_default()
    }

    /// Returns how a pack differs from the registry defaults, or `None` if this profile revision has no baseline.
    pub(super) fn pack_deviations(
        &self,
        profile: &ClusterProfileTemplate,
        pack: &str,
    ) -> Option<Deviations> {
        let packs = self.0.get(&profile_revision_key(profile))?;
        Some(Deviations::parse(
            packs.get(pack).map_or("", String::as_str),
        ))
    }

    async fn compute(client: &Client, profiles: &[ClusterProfileTemplate]) -> Result<Self, Error> {
        let mut baselines = Self::default();
        for profile in profiles {
            for pack in &profile.packs {
                let defaults = client.default_pack_values(&pack.pack_uid).await?;
                let [defaults, values] =
                    [&defaults, &pack.values].map(|text| Values::parse(text).unwrap_or_default());
                let mut deviations = Deviations::between(&defaults, &values);
                let manifests = ignore_permanent_error(
                    client
                        .cluster_profile(&profile.uid)
                        .published_manifests(pack)
                        .await,
                )?;
                for manifest in manifests.unwrap_or_default() {
                    deviations.add_manifest(&manifest.name, &manifest.content.unwrap_or_default());
                }
                if deviations != Deviations::default() {
                    baselines
                        .0
                        .entry(profile_revision_key(profile))
                        .or_default()
                        .insert(pack.name.clone(), deviations.to_string());
                }
            }
        }
        Ok(baselines)
    }

    fn to_annotation_value(&self) -> Option<String> {
        serde_json::to_string(self)
            .ok()
            .filter(|json| !self.0.is_empty() && json.len() <= MAX_ANNOTATION_BYTES)
    }
}

impl Client {
    /// Returns the name and value of the annotation for a new cluster with these published profiles, if it needs one.
    #[doc(hidden)]
    pub async fn baselines_annotation(
        &self,
        profiles: &[ClusterProfileTemplate],
    ) -> Result<Option<(String, String)>, Error> {
        let text = Baselines::compute(self, profiles)
            .await?
            .to_annotation_value();
        Ok(text.map(|text| (BASELINES_ANNOTATION.to_owned(), text)))
    }
}

impl ClusterHandle {
    /// Records published profiles before the cluster copies them. The records of its current copies stay.
    #[doc(hidden)]
    pub async fn store_baselines(&self, profiles: &[ClusterProfileTemplate]) -> Result<(), Error> {
        let mut baselines = Baselines::compute(&self.client, profiles).await?;
        if baselines.0.is_empty() {
            return Ok(());
        }
        let cluster = self.get().await?;
        let stored = Baselines::from_annotations(&cluster.metadata.annotations);
        for key in cluster.spec.profiles.iter().map(profile_revision_key) {
            if let Some(record) = stored.0.get(&key) {
                baselines.0.entry(key).or_insert_with(|| record.clone());
            }
        }
        if baselines != stored
            && let Some(text) = baselines.to_annotation_value()
        {
            // Updates also work without a baseline, so continue if Palette rejects the annotation.
            ignore_permanent_error(
                self.set_own_annotation(BASELINES_ANNOTATION, Some(&text))
                    .await,
            )?;
        }
        Ok(())
    }
}
