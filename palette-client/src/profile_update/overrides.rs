//! Merges a cluster's overrides of one pack with the pack's update.

use std::fmt::Display;

use http::Method;
use pack_values::{Baseline, Deviations, Path, Values};
use sdk_transport::{Error, ErrorKind, Suggestion, message};
use serde_json::Value;

use super::manifests::array_items;
use crate::pack_lookup::ignore_permanent_error;
use crate::{
    ClusterHandle, ClusterProfileTemplate, ManifestOptions, Pack, ProfileType, has_masked_value,
};

/// Pack values that an update preserves, because the pod and service CIDRs of a running cluster cannot change.
const PRESERVED_CLUSTER_KEYS: &[&str] = &["podCIDR", "serviceClusterIpRange"];
/// Pack values that an update preserves on a gateway, which also needs its proxy settings to reach Palette.
const PRESERVED_GATEWAY_KEYS: &[&str] = &[
    "podCIDR",
    "serviceClusterIpRange",
    "httpProxy",
    "httpsProxy",
    "noProxy",
];

pub(super) struct PackUpdate<'a> {
    pub(super) cluster: &'a ClusterHandle,
    pub(super) profile: &'a ClusterProfileTemplate,
    /// The UID of the profile version that has `offered`.
    pub(super) offered_in: &'a str,
    /// The cluster's current copy of the pack.
    pub(super) current: &'a Pack,
    pub(super) offered: &'a Pack,
    /// How the copied pack differed from the registry defaults. `None` if the cluster has no baseline for the profile.
    pub(super) deviations: Option<Deviations>,
}

impl PackUpdate<'_> {
    /// Returns the pack values to send, or `None` to use the profile's values. Masked secrets are never sent.
    pub(super) async fn values_to_send(&self) -> Result<Option<String>, Error> {
        let current = &self.current.values;
        let offered = &self.offered.values;
        if current == offered && !has_masked_value(current) {
            return Ok(Some(offered.clone()).filter(|values| !values.is_empty()));
        }

        let config = self.fetch_override_flags().await?;
        let is_overridden = any_has_flag_set(config.iter(), "isValuesOverridden");
        if current.is_empty() || offered.is_empty() {
            return match is_overridden {
                Some(true) => Err(self.conflict_error("Palette does not return the values")),
                _ => Ok(None),
            };
        }

        let defaults = match (&self.deviations, is_overridden) {
            (None, Some(false)) => current.clone(),
            _ => {
                self.cluster
                    .client
                    .default_pack_values(&self.current.pack_uid)
                    .await?
            }
        };
        let merged = match self.merge_overrides(&defaults) {
            Ok(merged) => merged,
            Err(pack_values::Error::Unreadable { .. }) if is_overridden == Some(false) => {
                offered.clone()
            }
            Err(error) => return Err(self.conflict_error(error)),
        };

        let may_have_own_password = is_overridden == Some(true) && has_masked_value(current);
        if !has_masked_value(&merged) {
            Ok(Some(merged))
        } else if merged == *offered && !may_have_own_password {
            Ok(None)
        } else {
            Err(self.conflict_error(
                "Palette masks a password, so the cluster's values cannot be sent again",
            ))
        }
    }

    /// Returns the cluster's overrides that the `wanted` values do not have.
    ///
    /// Without a recorded baseline, a value that the update changes may have come from the profile. It counts only if Palette
    /// marks the pack as overridden, and no other override can explain that.
    pub(super) async fn unwanted_overrides(&self, wanted: &str) -> Result<Vec<Path>, Error> {
        let texts = [&*self.current.values, wanted];
        let [Ok(current), Ok(desired)] = texts.map(Values::parse) else {
            return Ok(Vec::new());
        };
        if texts.contains(&"") || texts[0] == wanted {
            return Ok(Vec::new());
        }

        let is_overridden = any_has_flag_set(
            self.fetch_override_flags().await?.iter(),
            "isValuesOverridden",
        );
        if !is_overridden.unwrap_or(self.deviations.is_some()) {
            return Ok(Vec::new());
        }

        let defaults = self
            .cluster
            .client
            .default_pack_values(&self.current.pack_uid)
            .await?;
        let baseline = Baseline::new(
            Values::parse(&defaults).unwrap_or_default(),
            self.deviations.clone().unwrap_or_default(),
        );
        let is_range = |path: &Path| {
            path.keys()
                .last()
                .is_some_and(|key| PRESERVED_CLUSTER_KEYS.contains(&key.as_str()))
        };
        let mut paths = baseline.unwanted_overrides(&current, &desired);

        let has_other_override = wanted != self.offered.values || paths.iter().any(is_range);
        let is_certain = self.deviations.is_some() || !has_other_override;
        paths
            .retain(|path| !is_range(path) && (is_certain || baseline.agrees_with(&desired, path)));
        Ok(paths)
    }

    fn merge_overrides(&self, defaults: &str) -> Result<String, pack_values::Error> {
        let baseline = Baseline::new(
            Values::parse(defaults).unwrap_or_default(),
            self.deviations.clone().unwrap_or_default(),
        );
        let fixed = if self.profile.kind == Some(ProfileType::System) {
            PRESERVED_GATEWAY_KEYS
        } else {
            PRESERVED_CLUSTER_KEYS
        };
        baseline.merge(
            &Values::parse(&self.current.values)?,
            &Values::parse(&self.offered.values)?,
            fixed,
        )
    }

    /// Merges the update's manifests with the cluster-specific manifests. Empty if the cluster has no such manifests.
    pub(super) async fn manifests_to_send(&self) -> Result<Vec<ManifestOptions>, Error> {
        let current = self.cluster.pack_manifests(self.current).await?;
        if current.is_empty() {
            return Ok(current);
        }

        let profile = self.cluster.client.cluster_profile(self.offered_in);
        let mut offered = profile.published_manifests(self.offered).await?;
        let config = self.fetch_override_flags().await?;
        let was_published = |manifest: &ManifestOptions| {
            self.deviations
                .as_ref()?
                .had_manifest(&manifest.name, manifest.content.as_deref()?)
        };

        let mut own = Vec::new();
        for manifest in current {
            let references = config
                .iter()
                .flat_map(|config| array_items(&config["manifests"]));
            let copies = references.filter(|reference| {
                reference["name"] == *manifest.name
                    && reference["parentUid"]
                        .as_str()
                        .is_some_and(|uid| !uid.is_empty())
            });
            let is_inherited = was_published(&manifest)
                .unwrap_or(any_has_flag_set(copies, "isOverridden") == Some(false));
            match offered.iter().find(|update| update.name == manifest.name) {
                _ if is_inherited => {}
                Some(update) if update.content == manifest.content => {}
                Some(update) if was_published(update) != Some(true) => {
                    return Err(self.conflict_error(format!(
                        "an override and the update both change manifest \"{}\"",
                        manifest.name
                    )));
                }
                _ => own.push(manifest),
            }
        }

        offered.retain(|update| {
            !own.is_empty() && own.iter().all(|manifest| manifest.name != update.name)
        });
        Ok([offered, own].concat())
    }

    /// Reads Palette's own flags for overridden values and manifests, as a list of `v1PackConfigSpec`.
    async fn fetch_override_flags(&self) -> Result<Vec<Value>, Error> {
        let pack = url::form_urlencoded::byte_serialize(self.current.name.as_bytes())
            .collect::<String>()
            .replace('+', "%20");
        let path = format!(
            "/v1/spectroclusters/{}/profiles/{}/packs/{pack}/config",
            self.cluster.uid.resolve(&self.cluster.client).await?,
            self.profile.uid
        );
        let response = ignore_permanent_error(
            self.cluster
                .client
                .call(Method::GET, &path, &[], None)
                .await,
        )?
        .unwrap_or_default();
        Ok(array_items(&response["items"])
            .map(|item| item["spec"].clone())
            .collect())
    }

    fn conflict_error(&self, reason: impl Display) -> Error {
        let message = format!(
            "cannot update pack \"{}\" of profile \"{}\": {reason}",
            self.current.name, self.profile.name
        );
        let hint = message![
            "choose the pack's values in the Palette UI, or see ",
            Suggestion::ClusterCall("update_profiles").for_object("--help")
        ];
        Error::new(ErrorKind::StateConflict, message)
            .with_evidence("result", "nothing was changed")
            .with_hint(hint)
    }
}

/// Returns whether the flag is true in any object, or `None` if no object has the flag.
fn any_has_flag_set<'a>(objects: impl Iterator<Item = &'a Value>, flag: &str) -> Option<bool> {
    objects.filter_map(|object| object[flag].as_bool()).max()
}
