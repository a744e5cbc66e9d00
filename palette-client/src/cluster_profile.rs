//! Cluster profiles, which define a cluster's software stack from the OS to the add-ons.

use std::collections::BTreeMap;

use bytes::Bytes;
use sdk_transport::{
    Error, List, Pager, Secret,
    definition::{Problem, calls, model, open_enum, options},
    warning::warn,
};
use serde_json::{Map, Value};

use crate::reading::require_found;
use crate::{
    AttachedPack, ClusterFips, Metadata, Pack, PackOptions, PackType, PackUpdateOptions, Reference,
    VariableOptions,
};

/// The type of a cluster profile. Mirrors `v1ProfileType`.
#[open_enum]
pub enum ProfileType {
    /// A full profile, with infrastructure layers and add-ons.
    Cluster = "cluster",
    /// An infrastructure profile, with the OS, Kubernetes, network and storage layers.
    Infra = "infra",
    /// A profile that adds applications or services to a cluster.
    AddOn = "add-on",
    /// A profile that Palette itself uses.
    System = "system",
}

/// One version of a cluster profile, the stack of packs that Palette installs on a cluster. Mirrors `v1ClusterProfile`.
#[model(key = "metadata/uid", also(version = "spec/version"))]
pub struct ClusterProfile {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The cluster profile's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the cluster profile.
    pub spec: ClusterProfileSpec,
    /// The profile's status, including the clusters that use it.
    pub status: ClusterProfileStatus,
}

/// The specification of a profile. Mirrors `v1ClusterProfileSpec`.
#[model]
pub struct ClusterProfileSpec {
    /// The profile's version, such as `1.2.0`.
    pub version: String,
    /// All versions of the profile.
    pub versions: Vec<ClusterProfileVersion>,
    /// The published content, which clusters use.
    pub published: Option<ClusterProfileTemplate>,
    /// The unpublished draft of the cluster profile.
    pub draft: Option<ClusterProfileTemplate>,
}

/// The version number and UID of one profile version. Mirrors `v1ClusterProfileVersion`.
#[model(names(ClusterProfile))]
pub struct ClusterProfileVersion {
    /// The UID of this version of the profile.
    pub uid: String,
    /// The profile version, such as `1.2.0`.
    pub version: String,
}

/// The content of a cluster profile: its type and its packs. Mirrors `v1ClusterProfileTemplate`.
#[model(names(ClusterProfile))]
pub struct ClusterProfileTemplate {
    /// The UID of the profile.
    pub uid: String,
    /// The name of the profile.
    pub name: String,
    /// The cloud type, such as `maas` or `all`.
    pub cloud_type: String,
    /// The profile type, such as `cluster`, `infra` or `add-on`.
    #[wire("type")]
    pub kind: Option<ProfileType>,
    /// The packs in the profile, ordered from the lowest layer to the highest.
    pub packs: Vec<Pack>,
    /// The profile's version.
    pub profile_version: String,
    /// A revision counter. For the profile's version, such as `1.1.0`, see `profile_version`.
    pub version: i32,
    /// The resource that this copy of the profile belongs to.
    pub related_object: Option<Reference>,
    /// The registries that provide the profile's packs.
    pub pack_server_refs: Vec<Reference>,
    /// The secret for accessing the pack registries.
    pub pack_server_secret: Option<Secret>,
}

/// The status of a cluster profile, including where it is used. Mirrors `v1ClusterProfileStatus`.
#[model]
pub struct ClusterProfileStatus {
    /// Whether the profile is published.
    pub is_published: bool,
    /// Whether the pack values contain user-defined macros.
    pub has_user_macros: bool,
    /// The clusters that use the cluster profile.
    pub in_use_clusters: Vec<Reference>,
    /// The UIDs of the clusters that use the profile.
    pub in_use_cluster_uids: Vec<String>,
    /// The FIPS compliance of the cluster profile.
    pub fips: Option<ClusterFips>,
    /// The cluster templates that use the cluster profile.
    pub in_use_cluster_templates: Vec<Reference>,
    /// The number of deleted, deprecated and disabled packs in the profile.
    pub pack: Option<ProfilePacks>,
}

/// The number of deleted, deprecated and disabled packs in a profile. Mirrors `v1ClusterProfilePackSummary`.
#[model]
pub struct ProfilePacks {
    /// The number of packs that were deleted from their registry.
    pub deleted: f64,
    /// The number of deprecated packs in the profile.
    pub deprecated: f64,
    /// The number of disabled packs in the profile.
    pub disabled: f64,
}

/// A summary of a profile, as returned by list calls. Mirrors `v1ClusterProfileSummary`.
#[model(
    key = "metadata/uid",
    names(ClusterProfile),
    also(version = "spec/version")
)]
pub struct ClusterProfileSummary {
    /// The cluster profile's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the cluster profile.
    #[wire("specSummary")]
    pub spec: ClusterProfileSpec,
    /// The profile's status, including the clusters that use it.
    pub status: ClusterProfileStatus,
}

/// A filter for listing cluster profiles. Mirrors `v1ClusterProfileFilterSpec`.
#[options(filter)]
pub struct ClusterProfileFilter {
    /// Only cluster profiles with exactly this name.
    #[wire("filter/profileName/eq")]
    pub name: Option<String>,
    /// Only cluster profiles whose name contains this text.
    #[wire("filter/profileName/contains")]
    pub name_contains: Option<String>,
    /// Only profiles with exactly this version.
    #[wire("filter/version/eq")]
    pub version: Option<String>,
    /// Only cluster profiles for these cloud types, such as `maas`.
    #[wire("filter/environment")]
    pub clouds: Option<Vec<String>>,
    /// Only profiles of these types.
    #[wire("filter/profileType")]
    pub kinds: Option<Vec<ProfileType>>,
    /// Only cluster profiles that have one of these tags.
    #[wire("filter/tags/eq")]
    pub tags: Option<Vec<String>>,
}

/// A profile to attach to a cluster, with cluster-specific values. Mirrors `v1SpectroClusterProfileEntity`.
#[options(new = false, reference = "uid")]
pub struct ProfileOptions {
    /// The profile, its UID or `name@version`.
    #[of(ClusterProfile)]
    pub uid: String,
    /// The UID of the attached profile version that this one replaces. Default: the attached version of the same
    /// profile, if there is one.
    #[wire("replaceWithProfile")]
    #[of(crate::AttachedProfile, crate::ClusterProfile)]
    pub replaces: Option<String>,
    /// The packs whose values override the profile's.
    #[wire("packValues")]
    pub packs: Vec<PackOptions>,
    /// The values for the profile's variables.
    pub variables: Vec<Variable>,
}

impl ProfileOptions {
    /// Creates options that attach a profile without overriding any values.
    pub fn new(uid: impl Into<String>) -> Self {
        Self::default().uid(uid)
    }
}

/// Attaches the profile with this UID or `name@version`.
impl From<&str> for ProfileOptions {
    fn from(profile: &str) -> Self {
        Self::new(profile)
    }
}

impl From<&ClusterProfile> for ProfileOptions {
    fn from(profile: &ClusterProfile) -> Self {
        Self::new(profile)
    }
}

impl From<&ClusterProfileSummary> for ProfileOptions {
    fn from(profile: &ClusterProfileSummary) -> Self {
        Self::new(profile)
    }
}

/// The value of a profile variable on a cluster. Mirrors `v1SpectroClusterVariable`.
#[options]
pub struct Variable {
    /// The name of the profile variable.
    pub name: String,
    /// The value of the variable on this cluster.
    #[sensitive]
    pub value: Option<String>,
}

/// The file format for exporting or importing a profile.
#[open_enum]
pub enum FileFormat {
    /// The YAML format.
    Yaml = "yaml",
    /// The JSON format.
    Json = "json",
}

/// The desired configuration of a cluster profile. Mirrors `v1ClusterProfileEntity`.
#[options(finish = warn_if_not_semver)]
pub struct ClusterProfileOptions {
    /// The annotations of the cluster profile. The `description` annotation holds its description.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the cluster profile. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the profile. The combination of name and version must be unique.
    #[wire("metadata/name")]
    pub name: String,
    /// The cloud type, such as `maas` or `all`.
    #[wire("spec/template/cloudType")]
    pub cloud_type: String,
    /// The packs in the profile, ordered from the lowest layer to the highest.
    #[wire("spec/template/packs")]
    pub packs: Vec<ProfilePackOptions>,
    /// The profile type. Default: a full cluster profile.
    #[wire("spec/template/type")]
    pub kind: Option<ProfileType>,
    /// The variables of the profile.
    #[wire("spec/variables")]
    pub variables: Vec<VariableOptions>,
    /// The profile version, such as `1.2.0`. Default: `1.0.0`.
    #[wire("spec/version")]
    pub version: Option<String>,
    /// Whether to publish the profile immediately so that clusters can use it.
    #[wire("?publish")]
    pub publish: Option<bool>,
}

impl ClusterProfileOptions {
    async fn with_defaults(&self, client: &crate::Client) -> Result<Self, Error> {
        let mut options = self.clone();
        options.kind.get_or_insert(ProfileType::Cluster);
        options.version.get_or_insert_with(|| "1.0.0".to_owned());
        for pack in &mut options.packs {
            client.fill_pack_defaults(pack, &options.cloud_type).await?;
        }
        Ok(options)
    }
}

/// Warns about a version that is not semantic, which Palette 4.10 and later may reject.
fn warn_if_not_semver(
    args: &Map<String, Value>,
    _: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let version = args.get("version").and_then(Value::as_str);
    if let Some(version) = version.filter(|version| !is_semantic_version(version)) {
        warn(&format!(
            "Palette 4.10 and later may reject the version {version:?}; use a semantic version such as 1.2.0 or 1.2.0-rc.1"
        ));
    }
    Ok(())
}

/// Adds the default scope, because Palette requires one in `target`.
fn add_scope_and_check_version(
    args: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let target = body
        .get_mut("metadata")
        .and_then(|metadata| metadata.get_mut("target"));
    if let Some(Value::Object(target)) = target {
        target.entry("scope").or_insert_with(|| "project".into());
    }
    warn_if_not_semver(args, body)
}

fn is_semantic_version(version: &str) -> bool {
    let numbers = version.split(['-', '+']).next().unwrap_or_default();
    let is_number = |part: &str| {
        !part.is_empty()
            && part.chars().all(|letter| letter.is_ascii_digit())
            && (part == "0" || !part.starts_with('0'))
    };
    numbers.split('.').count() == 3 && numbers.split('.').all(is_number)
}

/// A pack in a new profile. Identify it either by UID or by registry, name and tag. Mirrors `v1PackManifestEntity`.
#[options]
pub struct ProfilePackOptions {
    /// The profile layer that the pack provides, such as `os`, `k8s` or `cni`.
    pub layer: Option<String>,
    /// The Kubernetes manifests attached to the pack.
    pub manifests: Vec<NewManifestOptions>,
    /// The name of the pack, such as `kubernetes`.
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
    /// The UID of the pack in its registry.
    #[wire("uid")]
    pub pack_uid: Option<String>,
    /// The pack's values, as YAML. Default: the values from the registry.
    #[sensitive]
    pub values: Option<String>,
}

/// Changes to one pack of a profile.
#[options]
pub struct UpdatePackOptions {
    /// The new version of the pack, such as `1.33.4`. Default: the current version.
    pub tag: Option<String>,
    /// The complete values of the pack, as YAML. Default: the version's values from the registry, with the profile's
    /// changes to them.
    #[sensitive]
    pub values: Option<String>,
    /// An object to merge into the values: maps merge, lists replace, and null removes a key.
    #[sensitive]
    pub patch: Option<Value>,
}

/// Mirrors `v1PackEntity`.
#[options]
pub struct PackRequest {
    /// The name of the pack.
    pub name: String,
    /// The UID of the pack in its registry.
    #[wire("uid")]
    pub pack_uid: String,
    /// The profile layer that the pack provides.
    pub layer: Option<String>,
    /// The version tag.
    pub tag: Option<String>,
    /// The pack type.
    #[wire("type")]
    pub kind: Option<PackType>,
    /// The pack's values, as YAML.
    #[sensitive]
    pub values: Option<String>,
}

/// A Kubernetes manifest to attach to a new pack. Mirrors `v1ManifestInputEntity`.
#[options]
pub struct NewManifestOptions {
    /// The manifest content, as YAML.
    #[sensitive]
    pub content: String,
    /// The name of the manifest.
    pub name: String,
}

/// The desired configuration of a cluster profile. `packs` is the complete list. Updating a published profile
/// creates a draft. Mirrors `v1ClusterProfileUpdateEntity`.
#[options(partial)]
pub struct UpdateClusterProfile {
    /// The annotations of the cluster profile. The `description` annotation holds its description.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the cluster profile. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the cluster profile.
    #[wire("metadata/name")]
    pub name: String,
    /// The packs in the profile, ordered from the lowest layer to the highest.
    #[wire("spec/template/packs")]
    pub packs: Vec<PackUpdateOptions>,
    /// The profile type, such as `cluster`, `infra` or `add-on`.
    #[wire("spec/template/type")]
    pub kind: Option<ProfileType>,
    /// The version of the cluster profile, such as `1.2.0`.
    #[wire("spec/version")]
    pub version: Option<String>,
}

/// The name, labels, annotations and version of a profile. Mirrors `v1ProfileMetaEntity`.
#[options(partial)]
pub struct ClusterProfileMetadataOptions {
    /// The annotations of the profile. The `description` annotation holds its description.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the profile. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the profile.
    #[wire("metadata/name")]
    pub name: String,
    /// The version of the profile, such as `1.2.0`.
    #[wire("spec/version")]
    pub version: Option<String>,
}

/// Options for cloning a cluster profile. Mirrors `v1ClusterProfileCloneMetaInputEntity`.
#[options(finish = add_scope_and_check_version)]
pub struct CopyProfileOptions {
    /// The name of the new profile.
    pub name: String,
    /// The UID of the project to clone the profile into. Default: the client's project.
    #[of(crate::Project)]
    #[wire("target/projectUid")]
    pub project_uid: Option<String>,
    /// The scope that owns the new profile. Default: project.
    #[wire("target/scope")]
    #[omissible]
    pub scope: Scope,
    /// The version of the new profile. Default: the version of the original.
    pub version: Option<String>,
}

/// The scope that a resource or role belongs to. Mirrors `v1Scope`.
#[open_enum]
pub enum Scope {
    /// The scope that covers the whole Palette installation.
    System = "system",
    /// The scope that covers the tenant and all of its projects.
    Tenant = "tenant",
    /// The scope that covers a single project.
    #[default]
    Project = "project",
    /// The scope that covers individual resources.
    Resource = "resource",
}

/// The name, UID and version of a cluster profile. Mirrors `v1ClusterProfileMetadata`.
#[model(key = "metadata/uid", names(ClusterProfile))]
pub struct ProfileName {
    /// The profile's metadata, including its name and UID.
    pub metadata: Reference,
    /// The version and cloud type of the profile.
    pub spec: ProfileNameSpec,
}

/// The version and cloud type of a profile. Mirrors `v1ClusterProfileMetadata.spec`.
#[model]
pub struct ProfileNameSpec {
    /// The cloud type, such as `maas` or `all`.
    pub cloud_type: String,
    /// The version of the profile.
    pub version: String,
}

/// A Kubernetes manifest that is attached to a pack. Mirrors `v1ManifestEntity`.
#[model(key = "metadata/uid")]
pub struct Manifest {
    /// The manifest's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the manifest.
    pub spec: ManifestSpec,
}

/// The draft and published content of a manifest. Mirrors `v1ManifestSpec`.
#[model]
pub struct ManifestSpec {
    /// The unpublished draft of the manifest.
    pub draft: Option<ManifestContent>,
    /// The published content, which clusters use.
    pub published: Option<ManifestContent>,
}

/// The content of a manifest. Mirrors `v1ManifestData`.
#[model]
pub struct ManifestContent {
    /// The manifest content, as YAML.
    #[sensitive]
    pub content: String,
    /// The digest of the manifest content.
    pub digest: String,
}

/// The result of a bulk deletion. Mirrors `v1BulkDeleteResponse`.
#[model]
pub struct BulkDeletion {
    /// The number of resources that were deleted.
    pub deleted_count: i32,
    /// The resources that could not be deleted, with the reasons.
    pub failures: Vec<DeletionFailure>,
    /// Whether the deletion succeeded.
    pub is_succeeded: bool,
    /// A human-readable message about the result of the bulk deletion.
    pub message: String,
}

/// A resource that a bulk deletion could not delete. Mirrors `v1BulkDeleteFailure`.
#[model]
pub struct DeletionFailure {
    /// The reason why the resource was not deleted.
    #[wire("errMsg")]
    pub message: String,
    /// The name of the resource that could not be deleted.
    pub name: String,
    /// The UID of the resource that could not be deleted.
    pub uid: String,
}

/// Lists, creates, imports and deletes cluster profiles.
#[calls(cluster_profiles, noun = "cluster_profile")]
impl ClusterProfiles {
    /// Lists the profiles that match the filter, one page at a time.
    ///
    /// Calls `POST /v1/dashboard/clusterprofiles`.
    #[post("/v1/dashboard/clusterprofiles", reading)]
    pub fn list(&self, filter: &ClusterProfileFilter) -> Pager<ClusterProfileSummary>;

    /// Gets a profile and its packs by UID, or by name and version such as `infra@1.0.0`.
    ///
    /// Calls `GET /v1/clusterprofiles/{uid}`.
    #[get("/v1/clusterprofiles/{uid}")]
    pub async fn get(&self, #[of(ClusterProfile)] uid: &str) -> Result<ClusterProfile, Error>;

    /// Lists only the names, UIDs and versions of all profiles.
    ///
    /// Calls `GET /v1/dashboard/clusterprofiles/metadata`.
    #[get("/v1/dashboard/clusterprofiles/metadata")]
    pub async fn names(&self) -> Result<List<ProfileName>, Error>;

    /// Checks whether a name and version are available for a new profile.
    ///
    /// `version` selects one version of the profile.
    ///
    /// Calls `GET /v1/clusterprofiles/validate/name`.
    #[get("/v1/clusterprofiles/validate/name")]
    pub async fn validate_name(&self, name: &str, version: Option<&str>) -> Result<(), Error>;

    /// Creates a profile and returns its UID. Clusters can use the profile after it is published.
    ///
    /// Calls `POST /v1/clusterprofiles`.
    pub async fn create(&self, options: &ClusterProfileOptions) -> Result<String, Error> {
        self.send_create(&options.with_defaults(&self.client).await?)
            .await
    }

    #[post("/v1/clusterprofiles", answer = "uid", called = "create")]
    async fn send_create(&self, options: &ClusterProfileOptions) -> Result<String, Error>;

    /// Validates the packs of a new profile, including their dependencies. Returns the problems, and creates nothing.
    ///
    /// Calls `POST /v1/clusterprofiles/validate/packs`.
    pub async fn validate(
        &self,
        options: &ClusterProfileOptions,
    ) -> Result<Vec<crate::ClusterProblem>, Error> {
        let options = options.with_defaults(&self.client).await?;
        let validation = self
            .validation(&options.cloud_type, options.kind, &options.packs)
            .await?;
        Ok(validation.packs.into_problems().collect())
    }

    #[post("/v1/clusterprofiles/validate/packs", reading, called = "validate")]
    async fn validation(
        &self,
        #[wire("cloudType")] cloud_type: &str,
        #[wire("type")] kind: Option<ProfileType>,
        packs: &[ProfilePackOptions],
    ) -> Result<crate::ProfileValidation, Error>;

    /// Imports a profile from a file and returns its UID. Use [`ClusterProfileHandle::export`] to create the file.
    ///
    /// With `publish`, the imported profile is published.
    ///
    /// `format` is the format of the file.
    ///
    /// Calls `POST /v1/clusterprofiles/import/file`.
    #[post("/v1/clusterprofiles/import/file", files, answer = "uid")]
    pub async fn import_file(
        &self,
        #[wire("importFile")] file: Bytes,
        #[wire("?format")] format: Option<FileFormat>,
        #[wire("?publish")] publish: Option<bool>,
    ) -> Result<String, Error>;

    /// Validates an exported profile and returns it as it would be imported.
    ///
    /// Calls `POST /v1/clusterprofiles/import/validate`.
    #[post("/v1/clusterprofiles/import/validate", reading)]
    pub async fn validate_import(&self, #[wire("")] profile: &Value) -> Result<Value, Error>;

    /// Deletes several profiles. Profiles that clusters still use are kept and listed in the result.
    ///
    /// Calls `DELETE /v1/clusterprofiles/bulk`.
    #[delete("/v1/clusterprofiles/bulk", body = "")]
    pub async fn delete_many(
        &self,
        #[of(ClusterProfile)] uids: &[String],
    ) -> Result<BulkDeletion, Error>;

    /// Finds a profile by exact name and, optionally, version. Without a version, returns any version of the profile.
    ///
    /// `version` selects one version of the profile.
    ///
    /// A list entry shows one version and references the others, so this call resolves the UID of the requested
    /// version.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if your API key cannot see a cluster profile with this name.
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
        let display_name =
            version.map_or_else(|| name.to_owned(), |version| format!("{name} {version}"));
        let uid = require_found(uid, "cluster_profile", &display_name)?;
        self.client.cluster_profile(uid).get().await
    }
}

impl ClusterProfileSummary {
    /// Returns the UID of the given version of this profile.
    pub fn uid_of(&self, version: &str) -> Option<&str> {
        let mut versions = self.versions();
        versions.find_map(|(uid, other)| (other == version).then_some(uid))
    }

    /// Returns the UID and version string of each version of the profile.
    pub(crate) fn versions(&self) -> impl Iterator<Item = (&str, &str)> {
        let own = (&*self.metadata.uid, &*self.spec.version);
        let others = self.spec.versions.iter();
        std::iter::once(own).chain(others.map(|other| (&*other.uid, &*other.version)))
    }
}

/// Operates on one cluster profile, identified by UID or as `name@version`.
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
    /// Gets the profile, including its packs.
    ///
    /// Calls `GET /v1/clusterprofiles/{uid}`.
    #[get("/v1/clusterprofiles/{uid}")]
    pub async fn get(&self) -> Result<ClusterProfile, Error>;

    /// Gets a summary of the profile.
    ///
    /// Calls `GET /v1/dashboard/clusterprofiles/{uid}`.
    #[get("/v1/dashboard/clusterprofiles/{uid}")]
    pub async fn summary(&self) -> Result<ClusterProfileSummary, Error>;

    /// Updates the profile's packs and version. Call [`ClusterProfileHandle::publish`] to make the changes available
    /// to clusters.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/clusterprofiles/{uid}`.
    #[put("/v1/clusterprofiles/{uid}")]
    pub async fn update(&self, options: &UpdateClusterProfile) -> Result<(), Error>;

    /// Updates the profile's name, labels, annotations and version.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PATCH /v1/clusterprofiles/{uid}/metadata`.
    #[patch("/v1/clusterprofiles/{uid}/metadata")]
    pub async fn update_metadata(
        &self,
        options: &ClusterProfileMetadataOptions,
    ) -> Result<(), Error>;

    /// Publishes the profile's draft. Clusters that use the profile get an update notification.
    ///
    /// Calls `PATCH /v1/clusterprofiles/{uid}/publish`.
    #[patch("/v1/clusterprofiles/{uid}/publish")]
    pub async fn publish(&self) -> Result<(), Error>;

    /// Deletes the profile. The driver's `delete_profile` also names the clusters that use it, and follows a saved plan.
    ///
    /// Calls `DELETE /v1/clusterprofiles/{uid}`.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if clusters still use the profile.
    #[delete("/v1/clusterprofiles/{uid}")]
    pub async fn delete(&self) -> Result<(), Error>;

    /// Clones the profile and returns the UID of the copy.
    ///
    /// Calls `POST /v1/clusterprofiles/{uid}/clone`.
    pub async fn copy(&self, options: &CopyProfileOptions) -> Result<String, Error> {
        let mut options = options.clone();
        if options.version.is_none() {
            options.version = Some(self.get().await?.spec.version);
        }
        if options.scope == Scope::Project && options.project_uid.is_none() {
            options.project_uid = self.client.project_uid().await?;
        }
        self.send_copy(&options).await
    }

    #[post(
        "/v1/clusterprofiles/{uid}/clone",
        body = "metadata",
        answer = "uid",
        called = "copy"
    )]
    async fn send_copy(&self, options: &CopyProfileOptions) -> Result<String, Error>;

    /// Exports the profile as a file for [`ClusterProfiles::import_file`]. Palette allows one export every 10 seconds.
    ///
    /// `format` is the format of the file.
    ///
    /// Calls `GET /v1/clusterprofiles/{uid}/export`.
    #[get("/v1/clusterprofiles/{uid}/export")]
    pub async fn export(&self, format: Option<FileFormat>) -> Result<Bytes, Error>;

    /// Downloads the profile's packs as a `tar.gz` archive. Palette allows one download every 10 seconds.
    ///
    /// Calls `GET /v1/clusterprofiles/{uid}/spc/download`.
    #[get("/v1/clusterprofiles/{uid}/spc/download")]
    pub async fn download(&self) -> Result<Bytes, Error>;

    /// Lists the profile's packs and their values.
    ///
    /// Calls `GET /v1/clusterprofiles/{uid}/packs`.
    #[get("/v1/clusterprofiles/{uid}/packs")]
    pub async fn packs(&self) -> Result<List<AttachedPack>, Error>;

    /// Adds a pack to the draft and returns its UID.
    ///
    /// Calls `POST /v1/clusterprofiles/{uid}/packs`.
    pub async fn add_pack(&self, options: &ProfilePackOptions) -> Result<String, Error> {
        let mut options = options.clone();
        self.client.fill_pack_defaults(&mut options, "").await?;
        self.send_add_pack(&options).await
    }

    #[post(
        "/v1/clusterprofiles/{uid}/packs",
        body = "pack",
        answer = "uid",
        called = "add_pack"
    )]
    async fn send_add_pack(&self, options: &ProfilePackOptions) -> Result<String, Error>;

    /// Changes the version or the values of one pack in the draft. The other packs and all manifests stay. Call
    /// [`ClusterProfileHandle::publish`] to make the change available to clusters.
    ///
    /// Calls `PUT /v1/clusterprofiles/{uid}/packs/{packName}`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the pack or its version does not exist.
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if the profile and the new version change the same value.
    pub async fn update_pack(&self, pack: &str, options: &UpdatePackOptions) -> Result<(), Error> {
        let spec = self.get().await?.spec;
        let profile = spec
            .draft
            .filter(|draft| !draft.packs.is_empty())
            .or(spec.published)
            .unwrap_or_default();
        let current = require_found(
            profile.packs.iter().find(|stored| stored.name == pack),
            "pack",
            pack,
        )?;
        let edited =
            crate::profile_update::edit_pack(&self.client, current, options, &profile.cloud_type)
                .await?;
        let request = PackRequest {
            name: edited.name,
            pack_uid: edited.pack_uid,
            layer: edited.layer.map(|layer| layer.to_string()),
            tag: Some(edited.tag).filter(|tag| !tag.is_empty()),
            kind: edited.kind,
            values: Some(edited.values),
            extra: options.extra.clone(),
        };
        self.send_update_pack(pack, &request).await
    }

    #[put(
        "/v1/clusterprofiles/{uid}/packs/{pack}",
        body = "pack",
        called = "update_pack"
    )]
    async fn send_update_pack(&self, pack: &str, options: &PackRequest) -> Result<(), Error>;

    /// Removes a pack from the draft.
    ///
    /// Calls `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.
    #[delete("/v1/clusterprofiles/{uid}/packs/{pack}")]
    pub async fn remove_pack(&self, pack: &str) -> Result<(), Error>;

    /// Lists the manifests that are attached to a pack.
    ///
    /// Calls `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.
    #[get("/v1/clusterprofiles/{uid}/packs/{pack}/manifests")]
    pub async fn manifests(&self, pack: &str) -> Result<List<Manifest>, Error>;
}

#[cfg(test)]
mod tests {
    use super::is_semantic_version;

    #[test]
    fn semantic_version_requires_three_numeric_parts() {
        for version in ["1.0.0", "2.12.3-rc.1", "1.0.0+build.7"] {
            assert!(is_semantic_version(version), "{version}");
        }
        // The Palette 4.10.0 release notes list `2.2.2.develop` as invalid.
        for version in ["1.0", "2.2.2.develop", "v1.0.0", "1.02.0", ""] {
            assert!(!is_semantic_version(version), "{version}");
        }
    }
}
