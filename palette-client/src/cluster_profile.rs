//! Cluster profiles: what runs on a cluster, from the operating system upwards.

use std::collections::BTreeMap;

use bytes::Bytes;
use sdk_transport::{
    Error, List, Pager, Secret,
    definition::{Problem, calls, model, open_enum, options},
    warning::warn,
};
use serde_json::{Map, Value};

use crate::reading::named;
use crate::{
    AttachedPack, ClusterFips, Metadata, Pack, PackOptions, PackType, PackUpdateOptions, Reference,
    VariableOptions,
};

/// What a profile is for. Mirrors `v1ProfileType`.
#[open_enum]
pub enum ProfileType {
    /// A whole cluster.
    Cluster = "cluster",
    /// The layers below the add-ons.
    Infra = "infra",
    /// Add-ons.
    AddOn = "add-on",
    /// Palette's own.
    System = "system",
}

/// A cluster profile of one version. Mirrors `v1ClusterProfile`.
#[model(key = "metadata/uid", also(version = "spec/version"))]
pub struct ClusterProfile {
    /// The version of the resource's schema.
    pub api_version: String,
    /// The kind of resource.
    pub kind: String,
    /// Name and uid.
    pub metadata: Metadata,
    /// What it consists of.
    pub spec: ClusterProfileSpec,
    /// Where it is in use.
    pub status: ClusterProfileStatus,
}

/// What a profile consists of. Mirrors `v1ClusterProfileSpec`.
#[model]
pub struct ClusterProfileSpec {
    /// The profile's version, e.g. `1.2.0`.
    pub version: String,
    /// All versions of the profile.
    pub versions: Vec<ClusterProfileVersion>,
    /// What clusters get.
    pub published: Option<ClusterProfileTemplate>,
    /// What is being edited.
    pub draft: Option<ClusterProfileTemplate>,
}

/// A version of a profile and its uid. Mirrors `v1ClusterProfileVersion`.
#[model]
pub struct ClusterProfileVersion {
    /// The uid of the profile in that version.
    pub uid: String,
    /// The version.
    pub version: String,
}

/// The packs of a profile. Mirrors `v1ClusterProfileTemplate`.
#[model]
pub struct ClusterProfileTemplate {
    /// The uid.
    pub uid: String,
    /// The name.
    pub name: String,
    /// The cloud, e.g. `maas` or `all`.
    pub cloud_type: String,
    /// What it is for.
    #[wire("type")]
    pub kind: Option<ProfileType>,
    /// The packs, from the lowest layer upwards.
    pub packs: Vec<Pack>,
    /// The profile's version.
    pub profile_version: String,
    /// Counts the changes.
    pub version: i32,
    /// What the copy belongs to.
    pub related_object: Option<Reference>,
    /// The registries of its packs.
    pub pack_server_refs: Vec<Reference>,
    /// What opens the registries.
    pub pack_server_secret: Option<Secret>,
}

/// Where a profile is in use. Mirrors `v1ClusterProfileStatus`.
#[model]
pub struct ClusterProfileStatus {
    /// Whether it is published.
    pub is_published: bool,
    /// Whether its values hold macros of the user.
    pub has_user_macros: bool,
    /// The clusters that use it.
    pub in_use_clusters: Vec<Reference>,
    /// The uids of the clusters that use it.
    pub in_use_cluster_uids: Vec<String>,
    /// Whether it follows FIPS.
    pub fips: Option<ClusterFips>,
    /// The cluster templates that use it.
    pub in_use_cluster_templates: Vec<Reference>,
    /// How its packs are.
    pub pack: Option<ProfilePacks>,
}

/// How many packs of a profile are past their time. Mirrors `v1ClusterProfilePackSummary`.
#[model]
pub struct ProfilePacks {
    /// Packs that were deleted from their registry.
    pub deleted: f64,
    /// Packs that are deprecated.
    pub deprecated: f64,
    /// Packs that are disabled.
    pub disabled: f64,
}

/// A profile in a list. Mirrors `v1ClusterProfileSummary`.
#[model(
    key = "metadata/uid",
    names(ClusterProfile),
    also(version = "spec/version")
)]
pub struct ClusterProfileSummary {
    /// Name and uid.
    pub metadata: Metadata,
    /// What it consists of.
    #[wire("specSummary")]
    pub spec: ClusterProfileSpec,
    /// Where it is in use.
    pub status: ClusterProfileStatus,
}

/// Which profiles to list. Mirrors `v1ClusterProfileFilterSpec`.
#[options(filter)]
pub struct ClusterProfileFilter {
    /// Exactly this name.
    #[wire("filter/profileName/eq")]
    pub name: Option<String>,
    /// A part of the name.
    #[wire("filter/profileName/contains")]
    pub name_contains: Option<String>,
    /// Exactly this version.
    #[wire("filter/version/eq")]
    pub version: Option<String>,
    /// The clouds, e.g. `maas`.
    #[wire("filter/environment")]
    pub clouds: Option<Vec<String>>,
    /// What they are for.
    #[wire("filter/profileType")]
    pub kinds: Option<Vec<ProfileType>>,
    /// With one of these tags.
    #[wire("filter/tags/eq")]
    pub tags: Option<Vec<String>>,
}

/// A profile on a cluster, with the cluster's own values. Mirrors `v1SpectroClusterProfileEntity`.
#[options(new = false)]
pub struct ProfileOptions {
    /// The profile's uid.
    #[of(ClusterProfile)]
    pub uid: String,
    /// The uid of the attached profile that this one replaces: its former version. Without it an update adds the
    /// profile a second time.
    #[wire("replaceWithProfile")]
    pub replaces: Option<String>,
    /// Packs whose values differ from the profile's.
    #[wire("packValues")]
    pub packs: Vec<PackOptions>,
    /// The profile's variables.
    pub variables: Vec<Variable>,
}

impl ProfileOptions {
    /// This profile, as it is.
    pub fn new(uid: impl Into<String>) -> Self {
        Self::default().uid(uid)
    }
}

/// A variable of a profile. Mirrors `v1SpectroClusterVariable`.
#[options]
pub struct Variable {
    /// The name.
    pub name: String,
    /// The value on this cluster.
    pub value: Option<String>,
}

/// The format of a file.
#[open_enum]
pub enum FileFormat {
    /// YAML.
    Yaml = "yaml",
    /// JSON.
    Json = "json",
}

/// A cluster profile as it is to be. Mirrors `v1ClusterProfileEntity`.
#[options(finish = check_version)]
pub struct ClusterProfileOptions {
    /// Annotations, among them `description`.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// Labels; the console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name; unique together with the version.
    #[wire("metadata/name")]
    pub name: String,
    /// The cloud, e.g. `maas`, or `all`.
    #[wire("spec/template/cloudType")]
    pub cloud_type: String,
    /// The packs, from the lowest layer upwards.
    #[wire("spec/template/packs")]
    pub packs: Vec<ProfilePackOptions>,
    /// What it is for. By default a whole cluster.
    #[wire("spec/template/type")]
    pub kind: Option<ProfileType>,
    /// The variables.
    #[wire("spec/variables")]
    pub variables: Vec<VariableOptions>,
    /// The version, e.g. `1.2.0`. By default `1.0.0`.
    #[wire("spec/version")]
    pub version: Option<String>,
    /// Whether clusters can have it at once.
    #[wire("?publish")]
    pub publish: Option<bool>,
}

/// Warns of a version that is not a semantic one: Palette refuses it from 4.10 on.
fn check_version(given: &Map<String, Value>, _: &mut Map<String, Value>) -> Result<(), Problem> {
    let version = given.get("version").and_then(Value::as_str);
    if let Some(version) = version.filter(|version| !is_semantic(version)) {
        warn(&format!(
            "`version` {version:?} is refused by Palette 4.10 and newer: write three numbers, such as 1.2.0 or 1.2.0-rc.1"
        ));
    }
    Ok(())
}

fn is_semantic(version: &str) -> bool {
    let numbers = version.split(['-', '+']).next().unwrap_or_default();
    let is_number = |part: &str| {
        !part.is_empty()
            && part.chars().all(|letter| letter.is_ascii_digit())
            && (part == "0" || !part.starts_with('0'))
    };
    numbers.split('.').count() == 3 && numbers.split('.').all(is_number)
}

/// A pack of a new profile. Either its uid says which one, or registry, name and tag do. Mirrors `v1PackManifestEntity`.
#[options]
pub struct ProfilePackOptions {
    /// The layer that it fills.
    pub layer: Option<String>,
    /// The manifests.
    pub manifests: Vec<NewManifestOptions>,
    /// The name, e.g. `kubernetes`.
    pub name: String,
    /// The registry's uid.
    #[wire("registryUid")]
    pub registry_uid: Option<String>,
    /// The version's tag, which may move, e.g. `1.30.x`.
    pub tag: Option<String>,
    /// Where it comes from.
    #[wire("type")]
    pub kind: Option<PackType>,
    /// The uid in its registry.
    #[wire("uid")]
    pub pack_uid: Option<String>,
    /// The values, in YAML. By default those of the registry.
    pub values: Option<String>,
}

/// A manifest of a new pack. Mirrors `v1ManifestInputEntity`.
#[options]
pub struct NewManifestOptions {
    /// The content, in YAML.
    pub content: String,
    /// The name.
    pub name: String,
}

/// A cluster profile as it is to be. Packs that are left out are removed; a published profile gets a draft. Mirrors `v1ClusterProfileUpdateEntity`.
#[options]
pub struct UpdateClusterProfile {
    /// Annotations, among them `description`.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// Labels; the console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name.
    #[wire("metadata/name")]
    pub name: String,
    /// The packs, from the lowest layer upwards.
    #[wire("spec/template/packs")]
    pub packs: Vec<PackUpdateOptions>,
    /// What it is for.
    #[wire("spec/template/type")]
    pub kind: Option<ProfileType>,
    /// The version, e.g. `1.2.0`.
    #[wire("spec/version")]
    pub version: Option<String>,
}

/// Name, labels, annotations and version of a profile. Mirrors `v1ProfileMetaEntity`.
#[options]
pub struct ClusterProfileMetadataOptions {
    /// Annotations, among them `description`.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// Labels; the console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name.
    #[wire("metadata/name")]
    pub name: String,
    /// The version, e.g. `1.2.0`.
    #[wire("spec/version")]
    pub version: Option<String>,
}

/// The copy of a profile. Mirrors `v1ClusterProfileCloneMetaInputEntity`.
#[options(finish = check_version)]
pub struct CopyProfileOptions {
    /// The name.
    pub name: String,
    /// The project that gets it. By default the one of the call.
    #[wire("target/projectUid")]
    pub project_uid: Option<String>,
    /// Whom it is to belong to. By default a project.
    #[wire("target/scope")]
    pub scope: Scope,
    /// The version. By default that of the original.
    pub version: Option<String>,
}

/// Whom something belongs to. Mirrors `v1Scope`.
#[open_enum]
pub enum Scope {
    /// To Palette itself.
    System = "system",
    /// To the tenant.
    Tenant = "tenant",
    /// To a project.
    #[default]
    Project = "project",
    /// To single resources.
    Resource = "resource",
}

/// The name of a profile in one version. Mirrors `v1ClusterProfileMetadata`.
#[model(key = "metadata/uid", names(ClusterProfile))]
pub struct ProfileName {
    /// Name and uid.
    pub metadata: Reference,
    /// Which version, and for which cloud.
    pub spec: ProfileNameSpec,
}

/// Which version of a profile, and for which cloud. Mirrors `v1ClusterProfileMetadata.spec`.
#[model]
pub struct ProfileNameSpec {
    /// The cloud, e.g. `maas` or `all`.
    pub cloud_type: String,
    /// The version.
    pub version: String,
}

/// A manifest of a pack. Mirrors `v1ManifestEntity`.
#[model(key = "metadata/uid")]
pub struct Manifest {
    /// Name and uid.
    pub metadata: Metadata,
    /// What it consists of.
    pub spec: ManifestSpec,
}

/// What a manifest holds. Mirrors `v1ManifestSpec`.
#[model]
pub struct ManifestSpec {
    /// What is being edited.
    pub draft: Option<ManifestContent>,
    /// What clusters get.
    pub published: Option<ManifestContent>,
}

/// The content of a manifest. Mirrors `v1ManifestData`.
#[model]
pub struct ManifestContent {
    /// The content, in YAML.
    pub content: String,
    /// The digest.
    pub digest: String,
}

/// What became of a deletion of several things. Mirrors `v1BulkDeleteResponse`.
#[model]
pub struct BulkDeletion {
    /// How many were deleted.
    pub deleted_count: i32,
    /// Those that were not, and why.
    pub failures: Vec<DeletionFailure>,
    /// Whether it succeeded.
    pub is_succeeded: bool,
    /// A sentence.
    pub message: String,
}

/// Something that was not deleted. Mirrors `v1BulkDeleteFailure`.
#[model]
pub struct DeletionFailure {
    /// Why not.
    #[wire("errMsg")]
    pub message: String,
    /// The name.
    pub name: String,
    /// The uid.
    pub uid: String,
}

/// Cluster profiles.
#[calls(cluster_profiles, noun = "cluster_profile")]
impl ClusterProfiles {
    /// The profiles, page by page.
    ///
    /// Mirrors `POST /v1/dashboard/clusterprofiles`.
    #[post("/v1/dashboard/clusterprofiles", reading)]
    pub fn list(&self, filter: &ClusterProfileFilter) -> Pager<ClusterProfileSummary>;

    /// One profile with its packs, by its uid or its name with its version: `infra@1.0.0`.
    ///
    /// Mirrors `GET /v1/clusterprofiles/{uid}`.
    #[get("/v1/clusterprofiles/{uid}")]
    pub async fn get(&self, #[of(ClusterProfile)] uid: &str) -> Result<ClusterProfile, Error>;

    /// The names and versions of all profiles, which is all that a look-up needs.
    ///
    /// Mirrors `GET /v1/dashboard/clusterprofiles/metadata`.
    #[get("/v1/dashboard/clusterprofiles/metadata")]
    pub async fn names(&self) -> Result<List<ProfileName>, Error>;

    /// Asks whether a new profile may have this name and version.
    ///
    /// Mirrors `GET /v1/clusterprofiles/validate/name`.
    #[get("/v1/clusterprofiles/validate/name")]
    pub async fn validate_name(&self, name: &str, version: Option<&str>) -> Result<(), Error>;

    /// Creates a profile and returns its uid. Clusters can have it once it is published.
    ///
    /// Mirrors `POST /v1/clusterprofiles`.
    #[post("/v1/clusterprofiles", answer = "uid")]
    pub async fn create(&self, options: &ClusterProfileOptions) -> Result<String, Error>;

    /// Creates a profile of what [`ClusterProfileHandle::export`] wrote, and returns its uid.
    ///
    /// Mirrors `POST /v1/clusterprofiles/import/file`.
    #[post("/v1/clusterprofiles/import/file", files, answer = "uid")]
    pub async fn import_file(
        &self,
        #[wire("importFile")] file: Bytes,
        #[wire("?format")] format: Option<FileFormat>,
        #[wire("?publish")] publish: Option<bool>,
    ) -> Result<String, Error>;

    /// Checks the content of an exported file and answers it as it would be imported.
    ///
    /// Mirrors `POST /v1/clusterprofiles/import/validate`.
    #[post("/v1/clusterprofiles/import/validate", reading)]
    pub async fn validate_import(&self, #[wire("")] profile: &Value) -> Result<Value, Error>;

    /// Deletes several profiles. Those that clusters use stay, and are named.
    ///
    /// Mirrors `DELETE /v1/clusterprofiles/bulk`.
    #[delete("/v1/clusterprofiles/bulk", body = "")]
    pub async fn delete_many(
        &self,
        #[of(ClusterProfile)] uids: &[String],
    ) -> Result<BulkDeletion, Error>;

    /// The profile with exactly this name and, if given, this version; without one, any version of it.
    ///
    /// A list shows one version of a profile and names the others, so that the version's own uid is taken from there.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if there is none that this key may see.
    pub async fn find(&self, name: &str, version: Option<&str>) -> Result<ClusterProfile, Error> {
        let filter = ClusterProfileFilter::default().name(name);
        let found = self.list(&filter).collect_all().await?.complete()?;
        let uid = found
            .iter()
            .filter(|profile| profile.metadata.name == name)
            .find_map(|profile| match version {
                Some(version) => profile.uid_of(version),
                None => Some(profile.metadata.uid.as_str()),
            });
        let whole = version.map_or_else(|| name.to_owned(), |version| format!("{name} {version}"));
        let uid = named(uid, "cluster_profile", &whole)?;
        self.client.cluster_profile(uid).get().await
    }
}

impl ClusterProfileSummary {
    /// The uid of the profile in this version.
    pub fn uid_of(&self, version: &str) -> Option<&str> {
        let mut versions = self.versions();
        versions.find_map(|(uid, other)| (other == version).then_some(uid))
    }

    /// The uid and the version of each version.
    pub(crate) fn versions(&self) -> impl Iterator<Item = (&str, &str)> {
        let own = (&*self.metadata.uid, &*self.spec.version);
        let others = self.spec.versions.iter();
        std::iter::once(own).chain(others.map(|other| (&*other.uid, &*other.version)))
    }
}

/// One cluster profile, by its uid.
///
/// ```no_run
/// # async fn example(palette: palette_client::Client) -> Result<(), palette_client::Error> {
/// let profile = palette.cluster_profile("web@1.0.0");
/// for pack in profile.packs().await? {
///     println!("{pack:?}");
/// }
/// # Ok(())
/// # }
/// ```
#[calls(cluster_profile(#[of(ClusterProfile)] uid), noun = "cluster_profile")]
impl ClusterProfileHandle {
    /// The profile with its packs.
    ///
    /// Mirrors `GET /v1/clusterprofiles/{uid}`.
    #[get("/v1/clusterprofiles/{uid}")]
    pub async fn get(&self) -> Result<ClusterProfile, Error>;

    /// The profile as lists show it.
    ///
    /// Mirrors `GET /v1/dashboard/clusterprofiles/{uid}`.
    #[get("/v1/dashboard/clusterprofiles/{uid}")]
    pub async fn summary(&self) -> Result<ClusterProfileSummary, Error>;

    /// Replaces the profile's packs and version; see [`ClusterProfileHandle::publish`].
    ///
    /// Mirrors `PUT /v1/clusterprofiles/{uid}`.
    #[put("/v1/clusterprofiles/{uid}")]
    pub async fn update(&self, options: &UpdateClusterProfile) -> Result<(), Error>;

    /// Replaces name, labels, annotations and version.
    ///
    /// Mirrors `PATCH /v1/clusterprofiles/{uid}/metadata`.
    #[patch("/v1/clusterprofiles/{uid}/metadata")]
    pub async fn update_metadata(
        &self,
        options: &ClusterProfileMetadataOptions,
    ) -> Result<(), Error>;

    /// Publishes the draft: clusters that use the profile are notified of an update.
    ///
    /// Mirrors `PATCH /v1/clusterprofiles/{uid}/publish`.
    #[patch("/v1/clusterprofiles/{uid}/publish")]
    pub async fn publish(&self) -> Result<(), Error>;

    /// Deletes the profile.
    ///
    /// Mirrors `DELETE /v1/clusterprofiles/{uid}`.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) while clusters use it, and as any call.
    #[delete("/v1/clusterprofiles/{uid}")]
    pub async fn delete(&self) -> Result<(), Error>;

    /// Makes a copy and returns its uid.
    ///
    /// Mirrors `POST /v1/clusterprofiles/{uid}/clone`.
    #[post("/v1/clusterprofiles/{uid}/clone", body = "metadata", answer = "uid")]
    pub async fn copy(&self, options: &CopyProfileOptions) -> Result<String, Error>;

    /// The profile as a file, for [`ClusterProfiles::import_file`]. The server allows one in ten seconds.
    ///
    /// Mirrors `GET /v1/clusterprofiles/{uid}/export`.
    #[get("/v1/clusterprofiles/{uid}/export")]
    pub async fn export(&self, format: Option<FileFormat>) -> Result<Bytes, Error>;

    /// The profile as an archive (`tar.gz`) of its packs. The server allows one in ten seconds.
    ///
    /// Mirrors `GET /v1/clusterprofiles/{uid}/spc/download`.
    #[get("/v1/clusterprofiles/{uid}/spc/download")]
    pub async fn download(&self) -> Result<Bytes, Error>;

    /// The packs with their values.
    ///
    /// Mirrors `GET /v1/clusterprofiles/{uid}/packs`.
    #[get("/v1/clusterprofiles/{uid}/packs")]
    pub async fn packs(&self) -> Result<List<AttachedPack>, Error>;

    /// Adds a pack to the draft and returns its uid.
    ///
    /// Mirrors `POST /v1/clusterprofiles/{uid}/packs`.
    #[post("/v1/clusterprofiles/{uid}/packs", body = "pack", answer = "uid")]
    pub async fn add_pack(&self, options: &ProfilePackOptions) -> Result<String, Error>;

    /// Removes a pack from the draft.
    ///
    /// Mirrors `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.
    #[delete("/v1/clusterprofiles/{uid}/packs/{pack}")]
    pub async fn remove_pack(&self, pack: &str) -> Result<(), Error>;

    /// The manifests of a pack.
    ///
    /// Mirrors `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.
    #[get("/v1/clusterprofiles/{uid}/packs/{pack}/manifests")]
    pub async fn manifests(&self, pack: &str) -> Result<List<Manifest>, Error>;
}

#[cfg(test)]
mod tests {
    use super::is_semantic;

    #[test]
    fn versions_that_palette_takes_have_three_numbers() {
        for version in ["1.0.0", "2.12.3-rc.1", "1.0.0+build.7"] {
            assert!(is_semantic(version), "{version}");
        }
        // The second is refused in the vendor's release notes of 4.10.0.
        for version in ["1.0", "2.2.2.develop", "v1.0.0", "1.02.0", ""] {
            assert!(!is_semantic(version), "{version}");
        }
    }
}
