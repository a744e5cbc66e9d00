//! The profiles attached to a cluster, and their pending updates.

use bytes::Bytes;
use sdk_transport::{
    Error,
    definition::{calls, model, options},
};

use crate::profile_update::PendingUpdates;
use crate::{
    ApplyAction, ApplyStatus, ClusterHandle, ClusterProfile, ClusterProfileTemplate, Clusters,
    ManifestOptions, Metadata, PackOptions, PackType, ProfilesOptions, Reference,
    cluster_options::require_profile,
};

/// A cluster profile that is attached to a cluster, with that cluster's pack values. Mirrors `v1SpectroClusterProfile`.
#[model(key = "metadata/uid", names(ClusterProfile))]
pub struct AttachedProfile {
    /// The attached profile's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the attached profile.
    pub spec: AttachedProfileSpec,
    /// The profile's version, such as `1.1.0`. Empty for the profile of a cluster group.
    #[wire("-")]
    pub profile_version: String,
}

/// The specification of an attached profile. Mirrors `v1SpectroClusterProfileSpec`.
#[model]
pub struct AttachedProfileSpec {
    /// The cloud type, such as `maas`.
    pub cloud_type: String,
    /// The profile type, such as `cluster`, `infra` or `add-on`.
    #[wire("type")]
    pub kind: String,
    /// A revision counter. For the profile's version, such as `1.1.0`, see [`AttachedProfile::profile_version`].
    pub version: i32,
    /// The packs in the profile.
    pub packs: Vec<AttachedPack>,
    /// The resource that the attached profile belongs to.
    pub related_object: Option<Reference>,
}

/// A pack of an attached profile. Mirrors `v1ClusterProfilePacksEntity`.
#[model]
pub struct AttachedPack {
    /// The attached pack's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The pack and its values.
    pub spec: crate::Pack,
}

/// The desired state of a pack after an update. Mirrors `v1PackManifestUpdateEntity`.
#[options]
pub struct PackUpdateOptions {
    /// The profile layer that the pack provides, such as `os`, `k8s` or `cni`.
    pub layer: Option<String>,
    /// The Kubernetes manifests attached to the pack.
    pub manifests: Vec<ManifestOptions>,
    /// The name of the pack.
    pub name: String,
    /// The UID of the registry that provides the pack.
    #[wire("registryUid")]
    #[of(crate::Registry)]
    pub registry_uid: Option<String>,
    /// The version tag, such as `1.30.x`. A tag can point to newer versions over time.
    pub tag: Option<String>,
    /// The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact.
    #[wire("type")]
    pub kind: Option<PackType>,
    /// The pack's UID in its registry.
    #[wire("uid")]
    pub pack_uid: Option<String>,
    /// The pack's values, as YAML.
    #[sensitive]
    pub values: Option<String>,
}

/// The desired packs of one attached profile after an update. Mirrors `v1ClusterProfileNotificationUpdateEntity`.
#[options]
pub struct ProfileUpdateOptions {
    /// The packs in the profile, ordered from the lowest layer to the highest.
    pub packs: Vec<PackUpdateOptions>,
    /// The UID of the cluster profile.
    #[of(crate::AttachedProfile, crate::ClusterProfile)]
    pub uid: String,
}

/// The pack updates to approve on a cluster. Mirrors `v1ClusterNotificationUpdateEntity`.
#[options]
pub struct PackUpdatesOptions {
    /// The attached profiles to update.
    pub profiles: Vec<ProfileUpdateOptions>,
    /// When to apply the update. Default: immediately.
    #[wire("spcApplySettings/actionType")]
    pub apply: Option<ApplyAction>,
    /// The UID of the update notification to mark as resolved.
    #[wire("?notify")]
    pub notification_uid: Option<String>,
}

/// A cluster definition to download: cluster profiles with custom pack values. Mirrors `v1ClusterDefinitionEntity`.
#[options(finish = require_profile)]
pub struct ClusterDefinitionOptions {
    /// The name of the cluster definition.
    #[wire("metadata/name")]
    pub name: String,
    /// The cloud type, such as `maas`.
    #[wire("spec/cloudType")]
    pub cloud_type: String,
    /// The profiles to include in the definition.
    #[wire("spec/profiles")]
    pub profiles: Vec<DefinedProfileOptions>,
}

/// A cluster profile with custom pack values. Mirrors `v1ClusterDefinitionProfileEntity`.
#[options(reference = "uid")]
pub struct DefinedProfileOptions {
    /// The packs whose values override the profile's.
    pub packs: Vec<PackOptions>,
    /// The UID of the cluster profile.
    #[of(ClusterProfile)]
    pub uid: String,
}

#[calls(noun = "cluster", part = "definition")]
impl Clusters {
    /// Downloads a cluster definition as a `tar.gz` archive. You can use the archive to create a cluster without
    /// Palette.
    ///
    /// Calls `POST /v1/spectroclusters/spc/download`.
    #[post("/v1/spectroclusters/spc/download", reading)]
    pub async fn download_definition(
        &self,
        options: &ClusterDefinitionOptions,
    ) -> Result<Bytes, Error>;
}

impl ClusterProfileTemplate {
    /// Returns the options that approve this profile update. [`ClusterHandle::update_packs`] adds the cluster's overrides.
    pub fn to_update(&self) -> ProfileUpdateOptions {
        let packs = self.packs.iter().map(|pack| PackUpdateOptions {
            name: pack.name.clone(),
            tag: Some(pack.tag.clone()),
            pack_uid: Some(pack.pack_uid.clone()),
            registry_uid: Some(pack.registry_uid.clone()),
            layer: pack.layer.as_ref().map(ToString::to_string),
            kind: pack.kind.clone(),
            // Omit masked values, which would overwrite the real password. The pack then uses the profile's values.
            values: Some(pack.values.clone()).filter(|values| !crate::has_masked_value(values)),
            ..PackUpdateOptions::default()
        });
        ProfileUpdateOptions::new().uid(&self.uid).packs(packs)
    }
}

#[calls(noun = "cluster", part = "profile")]
impl ClusterHandle {
    /// Lists the profiles attached to the cluster, with their pack values.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/profiles`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the cluster does not exist.
    pub async fn profiles(&self) -> Result<Vec<AttachedProfile>, Error> {
        let mut profiles = self.fetch_profiles().await?;

        // That response has only revision counters.
        let cluster = self.get().await?;
        for profile in &mut profiles {
            if let Some(copy) = cluster
                .profiles()
                .iter()
                .find(|copy| copy.uid == profile.uid())
            {
                profile.profile_version.clone_from(&copy.profile_version);
            }
        }
        Ok(profiles)
    }

    #[get(
        "/v1/spectroclusters/{uid}/profiles",
        answer = "profiles",
        called = "profiles"
    )]
    async fn fetch_profiles(&self) -> Result<Vec<AttachedProfile>, Error>;

    /// Updates the cluster's profiles. New profiles are attached, and attached profiles get the given values or
    /// versions. Another version of an attached profile upgrades it. Profiles, variables and overrides that you omit
    /// are kept.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/profiles`.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) while the cluster is being provisioned, and, before any
    /// change, if an override or the value of a sensitive variable cannot be kept.
    pub async fn update_profiles(&self, options: &ProfilesOptions) -> Result<(), Error> {
        if self.client.sends_whole_objects {
            return self.send_profiles(options).await;
        }
        let completed = Box::pin(self.complete_profiles(options)).await;
        self.send_profiles(
            &completed.map_err(|error| error.with_operation("cluster.update_profiles"))?,
        )
        .await
    }

    #[patch("/v1/spectroclusters/{uid}/profiles", called = "update_profiles")]
    async fn send_profiles(&self, options: &ProfilesOptions) -> Result<(), Error>;

    /// Replaces all profiles on the cluster. Profiles that are not listed are detached.
    ///
    /// To keep a value, read it with [`ClusterHandle::profiles`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/spectroclusters/{uid}/profiles`.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) while the cluster is being provisioned.
    #[replaces]
    #[put("/v1/spectroclusters/{uid}/profiles")]
    pub async fn replace_profiles(&self, options: &ProfilesOptions) -> Result<(), Error>;

    /// Detaches profiles from the cluster. The infrastructure profile cannot be detached.
    ///
    /// Calls `DELETE /v1/spectroclusters/{uid}/profiles`.
    #[delete("/v1/spectroclusters/{uid}/profiles", body = "")]
    pub async fn remove_profiles(
        &self,
        #[of(AttachedProfile, ClusterProfile)]
        #[wire("profileUids")]
        profile_uids: &[String],
    ) -> Result<(), Error>;

    /// Lists the pending profile updates. Each entry shows an attached profile as it is published now, without the
    /// cluster's overrides. The list is empty if there are no updates.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/profileUpdates`.
    pub async fn profile_updates(&self) -> Result<Vec<ClusterProfileTemplate>, Error> {
        Ok(PendingUpdates::fetch(self).await?.offered)
    }

    /// Palette may also list profiles that have no update.
    #[get(
        "/v1/spectroclusters/{uid}/profileUpdates",
        answer = "profiles",
        called = "profile_updates"
    )]
    pub(crate) async fn offered_profiles(&self) -> Result<Vec<ClusterProfileTemplate>, Error>;

    /// Approves pack updates that [`ClusterHandle::profile_updates`] lists. A pack keeps the cluster's overrides,
    /// unless you pass values that differ from the update's.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/packRefs`.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict), before any change, if an override cannot be kept.
    pub async fn update_packs(&self, options: &PackUpdatesOptions) -> Result<(), Error> {
        PendingUpdates::fetch(self)
            .await?
            .accept(options.clone())
            .await
    }

    #[patch("/v1/spectroclusters/{uid}/packRefs", called = "update_packs")]
    pub(crate) async fn send_pack_updates(&self, options: &PackUpdatesOptions)
    -> Result<(), Error>;

    /// Approves all pending profile updates, and keeps the cluster's own pack values and manifests. Returns the number
    /// of profiles that change. See [`ClusterHandle::profile_updates`].
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict), before any change, if an override cannot be kept.
    pub async fn apply_profile_updates(&self) -> Result<u32, Error> {
        let pending = PendingUpdates::fetch(self).await?;
        if !pending.offered.is_empty() {
            pending.accept(pending.accept_all_request()).await?;
        }
        Ok(u32::try_from(pending.offered.len()).unwrap_or(u32::MAX))
    }

    /// Checks whether a profile change is waiting to be applied.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/status/spcApply`.
    #[get("/v1/spectroclusters/{uid}/status/spcApply")]
    pub async fn apply_status(&self) -> Result<ApplyStatus, Error>;

    /// Applies the profile changes that were deferred.
    ///
    /// Calls `POST /v1/spectroclusters/{uid}/status/spcApply`.
    #[post("/v1/spectroclusters/{uid}/status/spcApply")]
    pub async fn apply_changes(&self) -> Result<(), Error>;
}
