//! Accepts the updates of a cluster's profiles. Every call that does so goes through [`PendingUpdates::accept`].
//!
//! Palette's update contains only the profile's values, so the client must merge the cluster's overrides into it.

mod attaching;
mod baselines;
mod manifests;
mod notices;
mod overrides;
mod pack_edit;

use pack_values::{Path, Values};
use sdk_transport::Error;

use self::baselines::Baselines;
pub use self::notices::UpdateNotices;
use self::overrides::PackUpdate;
pub(crate) use self::pack_edit::edit_pack;
use crate::{Cluster, ClusterHandle, ClusterProfileTemplate, Pack, PackUpdatesOptions};

pub(crate) struct PendingUpdates<'a> {
    handle: &'a ClusterHandle,
    cluster: Cluster,
    notices: UpdateNotices,
    /// The profiles that have an update, as they are published now.
    pub(crate) offered: Vec<ClusterProfileTemplate>,
}

impl<'a> PendingUpdates<'a> {
    pub(crate) async fn fetch(handle: &'a ClusterHandle) -> Result<Self, Error> {
        let mut offered = handle.offered_profiles().await?;
        let (cluster, notices) = if offered.is_empty() {
            Default::default()
        } else {
            (handle.get().await?, handle.update_notices().await?)
        };
        let attached = &cluster.spec.profiles;
        offered.retain(|update| {
            attached
                .iter()
                .any(|copy| copy.uid == update.uid && notices.has_update(copy, update))
        });
        Ok(Self {
            handle,
            cluster,
            notices,
            offered,
        })
    }

    pub(crate) fn accept_all_request(&self) -> PackUpdatesOptions {
        let mut request = PackUpdatesOptions::new()
            .profiles(self.offered.iter().map(ClusterProfileTemplate::to_update));
        request.notification_uid = self.notices.notification_uid(&self.offered);
        request
    }

    pub(crate) async fn accept(&self, mut request: PackUpdatesOptions) -> Result<(), Error> {
        Box::pin(self.add_overrides(&mut request)).await?;
        Box::pin(self.handle.store_baselines(&self.offered)).await?;
        self.handle.send_pack_updates(&request).await
    }

    fn find_attached_profile(&self, uid: &str) -> Option<&ClusterProfileTemplate> {
        self.cluster
            .spec
            .profiles
            .iter()
            .find(|profile| profile.uid == uid)
    }

    /// Completes each requested profile with all of its packs, and each pack with the cluster's overrides.
    async fn add_overrides(&self, request: &mut PackUpdatesOptions) -> Result<(), Error> {
        if request.profiles.is_empty() {
            request.profiles = self.accept_all_request().profiles;
        }

        // The caller may have identified the cluster by name.
        let cluster = &self.handle.client.cluster(&self.cluster.metadata.uid);
        let baselines = Baselines::from_annotations(&self.cluster.metadata.annotations);
        for requested in &mut request.profiles {
            let offered = self
                .offered
                .iter()
                .find(|profile| profile.uid == requested.uid);
            let Some((profile, attached)) = offered.zip(self.find_attached_profile(&requested.uid))
            else {
                continue;
            };

            let mut omitted = profile.to_update().packs;
            omitted.retain(|pack| {
                requested
                    .packs
                    .iter()
                    .all(|listed| listed.name != pack.name)
            });
            requested.packs.append(&mut omitted);

            for pack in &mut requested.packs {
                let Some((current, offered)) =
                    find_pack(attached, &pack.name).zip(find_pack(profile, &pack.name))
                else {
                    continue;
                };
                let update = PackUpdate {
                    cluster,
                    profile,
                    offered_in: &profile.uid,
                    current,
                    offered,
                    deviations: baselines.pack_deviations(attached, &pack.name),
                };
                if pack
                    .values
                    .as_ref()
                    .is_none_or(|values| *values == offered.values)
                {
                    pack.values = update.values_to_send().await?;
                }
                if pack.manifests.is_empty() {
                    pack.manifests = update.manifests_to_send().await?;
                }
            }
        }
        Ok(())
    }
}

fn find_pack<'a>(profile: &'a ClusterProfileTemplate, name: &str) -> Option<&'a Pack> {
    profile.packs.iter().find(|pack| pack.name == name)
}

impl ClusterHandle {
    /// Returns the values of `offered` with the overrides in `current`, a pack of `copy`. `None` stands for those of `offered`.
    #[doc(hidden)]
    pub async fn carry_overrides(
        &self,
        copy: &ClusterProfileTemplate,
        current: &Pack,
        offered: &Pack,
    ) -> Result<Option<String>, Error> {
        let baselines = Baselines::from_annotations(&self.get().await?.metadata.annotations);
        let update = PackUpdate {
            cluster: self,
            profile: copy,
            offered_in: &copy.uid,
            current,
            offered,
            deviations: baselines.pack_deviations(copy, &current.name),
        };
        update.values_to_send().await
    }

    /// Describes the cluster's overrides that `wanted` does not have, while it has not accepted the update to `offered`.
    /// `wanted` has the names of packs, each with the values that it should have after the update.
    #[doc(hidden)]
    pub async fn describe_unwanted_overrides(
        &self,
        offered: &ClusterProfileTemplate,
        copy: &ClusterProfileTemplate,
        wanted: &[(&str, &str)],
    ) -> Result<Vec<String>, Error> {
        let baselines = Baselines::from_annotations(&self.get().await?.metadata.annotations);

        let mut descriptions = Vec::new();
        for (name, values) in wanted {
            let Some((current, offered)) = find_pack(copy, name).zip(find_pack(offered, name))
            else {
                continue;
            };
            let update = PackUpdate {
                cluster: self,
                profile: copy,
                offered_in: &copy.uid,
                current,
                offered,
                deviations: baselines.pack_deviations(copy, name),
            };

            let paths = update.unwanted_overrides(values).await?;
            if !paths.is_empty() {
                descriptions.push(format!("{} of pack \"{name}\"", Path::list(&paths)));
            }
        }
        Ok(descriptions)
    }

    /// Returns the lines that describe what `apply_profile_updates` would change. Values that may be secret are hidden.
    #[doc(hidden)]
    pub async fn describe_profile_updates(&self) -> Result<Vec<String>, Error> {
        let pending = PendingUpdates::fetch(self).await?;
        let mut request = pending.accept_all_request();
        Box::pin(pending.add_overrides(&mut request)).await?;
        let mut lines = Vec::new();
        for (offered, requested) in pending.offered.iter().zip(&request.profiles) {
            let Some(attached) = pending.find_attached_profile(&offered.uid) else {
                continue;
            };
            lines.push(format!("{} {}", offered.name, offered.profile_version));
            for (pack, requested) in offered.packs.iter().zip(&requested.packs) {
                let values = requested.values.as_ref().unwrap_or(&pack.values);
                lines.extend(describe_pack_update(
                    find_pack(attached, &pack.name),
                    pack,
                    values,
                ));
            }
            let removed = attached
                .packs
                .iter()
                .filter(|pack| find_pack(offered, &pack.name).is_none());
            lines.extend(removed.map(|pack| format!("  - pack {}", pack.name)));
        }
        Ok(lines)
    }
}

fn describe_pack_update(current: Option<&Pack>, pack: &Pack, values: &str) -> Vec<String> {
    let name = &pack.name;
    let version = pack.resolved_version();
    let Some(current) = current else {
        return vec![format!("  + pack {name}  {version}")];
    };
    let mut changes: Vec<_> = (!current.has_version_of(pack))
        .then(|| format!("{} → {version}", current.resolved_version()))
        .into_iter()
        .collect();
    match (Values::parse(&current.values), Values::parse(values)) {
        (Ok(old), Ok(new)) => changes.extend(old.changes_to(&new).iter().map(ToString::to_string)),
        _ => changes.extend((current.values != values).then(|| "values".to_owned())),
    }
    changes
        .iter()
        .map(|change| format!("  ~ pack {name}  {change}"))
        .collect()
}
