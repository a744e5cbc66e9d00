//! The cluster annotation that records which secrets documents have sent to each profile. It never contains their values.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::fingerprint;
use palette_client::ClusterHandle;
use sdk_transport::Error;
use serde::{Deserialize, Serialize};

use super::password_digest::password_key;

pub(crate) const PROFILES_ANNOTATION: &str = "palette-maas/profiles";
/// If Palette drops the annotation, labels with this prefix hold the versions of the secrets. Otherwise every `apply`
/// would send the secrets again.
pub(crate) const SECRET_LABEL_PREFIX: &str = "palette-maas-secret-";

fn secret_label(profile_key: &str, variable: &str) -> String {
    format!(
        "{SECRET_LABEL_PREFIX}{}",
        fingerprint(&[profile_key, variable])
    )
}

/// The annotation's value, keyed by `scope/name`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AppliedProfiles(pub(crate) BTreeMap<String, ProfileRecord>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ProfileRecord {
    /// Whether a document of release 0.1.0 attached this add-on profile.
    pub(crate) attached: bool,
    /// The packs and variables of an add-on profile that such a document set.
    pub(crate) packs: BTreeSet<String>,
    pub(crate) variables: BTreeSet<String>,
    /// The secret variables, and the digests of pack values that have passwords.
    pub(crate) secrets: BTreeMap<String, AppliedSecret>,
}

impl ProfileRecord {
    /// `digests` are keyed by the name of the pack.
    pub(crate) fn add_password_digests(&mut self, digests: &BTreeMap<String, u32>) {
        for (pack, digest) in digests {
            self.secrets.entry(password_key(pack)).or_default().version = Some(*digest);
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AppliedSecret {
    /// Empty if only a label records the secret.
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

    /// Returns the record of a profile, with the versions that `labels` have for these variables.
    pub(crate) fn get<'a>(
        &self,
        key: &str,
        variables: impl Iterator<Item = &'a str>,
        labels: &BTreeMap<String, String>,
    ) -> ProfileRecord {
        let mut record = self.0.get(key).cloned().unwrap_or_default();
        for name in variables {
            if let Some(version) = labels.get(&secret_label(key, name)) {
                record.secrets.entry(name.to_owned()).or_default().version = version.parse().ok();
            }
        }
        record
    }

    pub(crate) fn set(&mut self, key: &str, profile: ProfileRecord) {
        if profile == ProfileRecord::default() {
            self.0.remove(key);
        } else {
            self.0.insert(key.to_owned(), profile);
        }
    }

    /// Returns the record without the fields of release 0.1.0.
    pub(crate) fn only_secrets(&self) -> Self {
        let mut rest = Self::default();
        for (key, ProfileRecord { secrets, .. }) in self.0.clone() {
            rest.set(
                &key,
                ProfileRecord {
                    secrets,
                    ..ProfileRecord::default()
                },
            );
        }
        rest
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

/// Stores the record of one profile if it has changed. The default value removes the record.
pub(crate) async fn store_applied_profile(
    cluster: &ClusterHandle,
    key: &str,
    earlier: &ProfileRecord,
    profile: &ProfileRecord,
) -> Result<(), Error> {
    let mut stored = cluster.get().await?.metadata;
    let before = AppliedProfiles::from_annotations(&stored.annotations);
    let mut after = before.clone();
    after.set(key, profile.clone());
    if after != before {
        // An empty record is written too, because Palette may merge annotations instead of replacing them.
        cluster
            .set_own_annotation(PROFILES_ANNOTATION, Some(&after.to_json()))
            .await?;
        stored = cluster.get().await?.metadata;
    }

    let is_dropped = AppliedProfiles::from_annotations(&stored.annotations)
        .0
        .get(key)
        != after.0.get(key);
    let labels = stored.labels.clone();
    for name in earlier.secrets.keys() {
        stored.labels.remove(&secret_label(key, name));
    }
    for (name, secret) in &profile.secrets {
        match secret.version {
            Some(version) if is_dropped => stored
                .labels
                .insert(secret_label(key, name), version.to_string()),
            _ => stored.labels.remove(&secret_label(key, name)),
        };
    }
    if stored.labels != labels {
        cluster.set_tags(&stored.tags()).await?;
    }

    Ok(())
}
