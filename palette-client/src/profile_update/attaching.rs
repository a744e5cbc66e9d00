//! Adds a cluster's variables and overrides to a request that attaches profiles, because Palette drops what it omits.

use sdk_transport::{Error, ErrorKind};

use super::baselines::Baselines;
use super::find_pack;
use super::overrides::PackUpdate;
use crate::{
    ClusterHandle, ClusterProfileTemplate, MASK, PackOptions, ProfileOptions, ProfilesOptions,
    Variable,
};

const SCOPE_ANNOTATION: &str = "scope";

impl ClusterHandle {
    /// Returns the request with what the cluster has set in the profiles that it updates, and records their baselines.
    pub(crate) async fn complete_profiles(
        &self,
        options: &ProfilesOptions,
    ) -> Result<ProfilesOptions, Error> {
        let mut options = options.clone();
        if options.profiles.is_empty() {
            return Ok(options);
        }
        let cluster = self.get().await?;
        let handle = self
            .client
            .without_response_logs()
            .cluster(&cluster.metadata.uid);
        let baselines = Baselines::from_annotations(&cluster.metadata.annotations);

        let mut copies = Vec::new();
        for requested in &mut options.profiles {
            let profile = handle.client.cluster_profile(&requested.uid).get().await?;
            let mut offered = profile.spec.published.unwrap_or_default();
            offered.uid = profile.metadata.uid;
            offered.name = profile.metadata.name;

            let old_uid = requested.replaces.as_ref().unwrap_or(&offered.uid);
            let attached = cluster.profiles();
            let mut replaced = attached.iter().find(|copy| copy.uid == *old_uid);
            if replaced.is_none() && requested.replaces.is_none() {
                let scope = profile.metadata.annotations.get(SCOPE_ANNOTATION);
                replaced = handle.find_other_version(attached, &offered, scope).await?;
            }
            if let Some(copy) = replaced {
                requested.replaces = Some(copy.uid.clone()).filter(|uid| *uid != offered.uid);
                handle.keep_variables(copy, requested).await?;
                handle
                    .keep_overrides(copy, &offered, &baselines, requested)
                    .await?;
            }
            copies.push(offered);
        }
        handle.store_baselines(&copies).await?;
        Ok(options)
    }

    /// A project and its tenant can have unrelated profiles of one name.
    async fn find_other_version<'a>(
        &self,
        attached: &'a [ClusterProfileTemplate],
        offered: &ClusterProfileTemplate,
        scope: Option<&String>,
    ) -> Result<Option<&'a ClusterProfileTemplate>, Error> {
        for copy in attached {
            if copy.name == offered.name && copy.kind == offered.kind {
                let namesake = self.client.cluster_profile(&copy.uid).get().await?;
                if namesake.metadata.annotations.get(SCOPE_ANNOTATION) == scope {
                    return Ok(Some(copy));
                }
            }
        }
        Ok(None)
    }

    async fn keep_variables(
        &self,
        copy: &ClusterProfileTemplate,
        requested: &mut ProfileOptions,
    ) -> Result<(), Error> {
        let stored = self.variables().await?.into_iter();
        let stored = stored.filter(|profile| profile.profile_uid == copy.uid);
        let mut omitted: Vec<_> = stored.flat_map(|profile| profile.variables).collect();
        omitted.retain(|variable| {
            !variable.value.is_empty()
                && requested
                    .variables
                    .iter()
                    .all(|given| given.name != variable.name)
        });
        if omitted.is_empty() {
            return Ok(());
        }

        let defined = self
            .client
            .cluster_profile(&requested.uid)
            .variables()
            .await?;
        omitted.retain(|variable| {
            defined
                .iter()
                .any(|definition| definition.name == variable.name)
        });
        for variable in omitted {
            if variable.value == MASK {
                let message = format!(
                    "cannot keep variable \"{}\" of profile \"{}\", because Palette masks its value",
                    variable.name, copy.name
                );
                return Err(
                    Error::new(ErrorKind::StateConflict, message).with_hint(format!(
                        "pass \"{}\" in the profile's `variables`",
                        variable.name
                    )),
                );
            }
            requested
                .variables
                .push(Variable::new().name(variable.name).value(variable.value));
        }
        Ok(())
    }

    async fn keep_overrides(
        &self,
        copy: &ClusterProfileTemplate,
        offered: &ClusterProfileTemplate,
        baselines: &Baselines,
        requested: &mut ProfileOptions,
    ) -> Result<(), Error> {
        for pack in &offered.packs {
            let Some(current) = find_pack(copy, &pack.name) else {
                continue;
            };
            let update = PackUpdate {
                cluster: self,
                profile: copy,
                offered_in: &offered.uid,
                current,
                offered: pack,
                deviations: baselines.pack_deviations(copy, &pack.name),
            };
            let explain = |error: Error| match error.kind() {
                ErrorKind::StateConflict => error.with_hint(format!(
                    "pass the complete `values` and `manifests` of \"{}\" in the profile's `packs`",
                    pack.name
                )),
                _ => error,
            };

            let position = requested
                .packs
                .iter()
                .position(|given| given.name == pack.name);
            let mut entry = match position {
                Some(position) => requested.packs[position].clone(),
                None => PackOptions {
                    kind: pack.kind.clone(),
                    ..PackOptions::default()
                        .name(&pack.name)
                        .tag(pack.requested_tag())
                },
            };
            if entry.values.is_none() {
                entry.values = update
                    .values_to_send()
                    .await
                    .map_err(explain)?
                    .filter(|values| *values != pack.values);
            }
            if entry.manifests.is_empty() {
                entry.manifests = update.manifests_to_send().await.map_err(explain)?;
            }
            match position {
                Some(position) => requested.packs[position] = entry,
                None if entry.values.is_some() || !entry.manifests.is_empty() => {
                    requested.packs.push(entry);
                }
                None => {}
            }
        }
        Ok(())
    }
}
