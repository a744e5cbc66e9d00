//! OCI registries that use basic authentication.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, List, WaitOptions,
    definition::{calls, model, open_enum, options},
};

use crate::{Metadata, RegistryAuth, RegistryAuthOptions, RegistrySummaryStatus, RegistrySync};

/// An OCI registry that uses basic authentication (username and password). Mirrors `v1BasicOciRegistry`.
#[model(key = "metadata/uid", names(crate::Registry))]
pub struct BasicOciRegistry {
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The OCI registry's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the OCI registry.
    pub spec: BasicOciRegistrySpec,
    /// The current status of the OCI registry.
    pub status: OciRegistryStatus,
}

/// The endpoint and credentials of an OCI registry that uses basic authentication. Mirrors `v1BasicOciRegistrySpec`.
#[model]
pub struct BasicOciRegistrySpec {
    /// The authentication settings for the registry.
    pub auth: Option<RegistryAuth>,
    /// The path of the registry's content, relative to the base path.
    pub base_content_path: String,
    /// The base path of the registry, relative to its endpoint.
    pub base_path: String,
    /// Whether the registry contains the manifest of Spectro Cloud's packs.
    pub contains_spectro_manifest: bool,
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether Palette synchronizes (indexes) the registry's packs.
    pub is_sync_supported: bool,
    /// The type of content in the registry: Helm charts, packs or Zarf packages.
    pub provider_type: Option<OciContent>,
    /// The UID of the registry.
    pub registry_uid: String,
    /// The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
    pub scope: String,
}

/// The type of content in an OCI registry. Mirrors `v1BasicOciRegistrySpec.providerType`.
#[open_enum]
pub enum OciContent {
    /// The registry contains Helm charts.
    Helm = "helm",
    /// The registry contains Palette packs.
    Pack = "pack",
    /// The registry contains Zarf packages.
    Zarf = "zarf",
}

/// The desired configuration of an OCI registry that uses basic authentication. Mirrors `v1BasicOciRegistry`.
#[options(partial)]
pub struct BasicOciRegistryOptions {
    /// The annotations of the OCI registry.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the OCI registry. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the OCI registry.
    #[wire("metadata/name")]
    pub name: String,
    /// The authentication settings for the registry.
    #[wire("spec/auth")]
    pub auth: RegistryAuthOptions,
    /// The path of the registry's content, relative to the base path.
    #[wire("spec/baseContentPath")]
    pub base_content_path: Option<String>,
    /// The base path of the registry, relative to its endpoint.
    #[wire("spec/basePath")]
    pub base_path: Option<String>,
    /// Whether the registry contains the manifest of Spectro Cloud's packs.
    #[wire("spec/containsSpectroManifest")]
    pub contains_spectro_manifest: Option<bool>,
    /// The endpoint URL of the registry.
    #[wire("spec/endpoint")]
    pub endpoint: String,
    /// Whether Palette synchronizes (indexes) the registry's packs.
    #[wire("spec/isSyncSupported")]
    pub is_sync_supported: Option<bool>,
    /// The type of content in the registry: Helm charts, packs or Zarf packages.
    #[wire("spec/providerType")]
    pub provider_type: Option<OciContent>,
    /// The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
    #[wire("spec/scope")]
    pub scope: Option<String>,
}

/// The OCI registry settings to validate. Mirrors `v1BasicOciRegistrySpec`.
#[options]
pub struct BasicOciRegistryCheck {
    /// The authentication settings for the registry.
    pub auth: RegistryAuthOptions,
    /// The path of the registry's content, relative to the base path.
    #[wire("baseContentPath")]
    pub base_content_path: Option<String>,
    /// The base path of the registry, relative to its endpoint.
    #[wire("basePath")]
    pub base_path: Option<String>,
    /// Whether the registry contains the manifest of Spectro Cloud's packs.
    #[wire("containsSpectroManifest")]
    pub contains_spectro_manifest: Option<bool>,
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether Palette synchronizes (indexes) the registry's packs.
    #[wire("isSyncSupported")]
    pub is_sync_supported: Option<bool>,
    /// The type of content in the registry: Helm charts, packs or Zarf packages.
    #[wire("providerType")]
    pub provider_type: Option<OciContent>,
    /// The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
    pub scope: Option<String>,
}

/// The synchronization status of an OCI registry. Mirrors `v1OciRegistryStatus`.
#[model]
pub struct OciRegistryStatus {
    /// The synchronization status of the registry.
    #[wire("syncStatus")]
    pub sync: Option<RegistrySync>,
}

/// A summary of an OCI registry, as returned by list calls. Mirrors `v1OciRegistry`.
#[model(
    key = "metadata/uid",
    names(BasicOciRegistry, crate::EcrRegistry, crate::Registry)
)]
pub struct OciRegistry {
    /// The OCI registry's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the OCI registry.
    pub spec: OciRegistrySummarySpec,
    /// The synchronization status of the registry.
    pub status: RegistrySummaryStatus,
}

/// The endpoint, type and scope in an OCI registry summary. Mirrors `v1OciRegistrySpec`.
#[model]
pub struct OciRegistrySummarySpec {
    /// Whether the registry contains the manifest of Spectro Cloud's packs.
    pub contains_spectro_manifest: bool,
    /// The default AWS region, for an ECR registry.
    pub default_region: String,
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether the registry requires authentication.
    pub is_private: bool,
    /// The type of content in the registry: Helm charts, packs or Zarf packages.
    pub provider_type: String,
    /// The registry type: `basic` or `ecr`.
    pub registry_type: String,
    /// The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
    pub scope: String,
}

/// Lists OCI registries of all types.
#[calls(oci_registries, noun = "oci_registry")]
impl OciRegistries {
    /// Lists all OCI registries.
    ///
    /// Calls `GET /v1/registries/oci/summary`.
    #[get("/v1/registries/oci/summary")]
    pub async fn list(&self) -> Result<List<OciRegistry>, Error>;
}

/// Manages OCI registries that use basic authentication.
#[calls(basic_oci_registries, noun = "basic_oci_registry")]
impl BasicOciRegistries {
    /// Gets an OCI registry.
    ///
    /// Calls `GET /v1/registries/oci/{uid}/basic`.
    #[get("/v1/registries/oci/{uid}/basic")]
    pub async fn get(&self, #[of(BasicOciRegistry)] uid: &str) -> Result<BasicOciRegistry, Error>;

    /// Validates a registry's endpoint and credentials without saving them.
    ///
    /// Calls `POST /v1/registries/oci/basic/validate`.
    #[post("/v1/registries/oci/basic/validate", reading)]
    pub async fn validate(&self, registry: &BasicOciRegistryCheck) -> Result<(), Error>;

    /// Adds a registry and returns its UID.
    ///
    /// With `skip_sync`, Palette does not synchronize the packs at creation.
    ///
    /// Calls `POST /v1/registries/oci/basic`.
    #[post("/v1/registries/oci/basic", answer = "uid")]
    pub async fn create(
        &self,
        options: &BasicOciRegistryOptions,
        #[wire("?skipPackSync")] skip_sync: Option<bool>,
    ) -> Result<String, Error>;

    /// Updates a registry's settings.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/registries/oci/{uid}/basic`.
    #[put("/v1/registries/oci/{uid}/basic")]
    pub async fn update(
        &self,
        #[of(BasicOciRegistry)] uid: &str,
        options: &BasicOciRegistryOptions,
    ) -> Result<(), Error>;

    /// Removes a registry.
    ///
    /// Calls `DELETE /v1/registries/oci/{uid}/basic`.
    #[delete("/v1/registries/oci/{uid}/basic")]
    pub async fn delete(&self, #[of(BasicOciRegistry)] uid: &str) -> Result<(), Error>;

    /// Starts synchronizing the registry's packs. Use [`BasicOciRegistries::wait_synced`] to wait for the result.
    ///
    /// Calls `POST /v1/registries/oci/{uid}/basic/sync`.
    #[post("/v1/registries/oci/{uid}/basic/sync", idempotent)]
    pub async fn sync(&self, #[of(BasicOciRegistry)] uid: &str) -> Result<(), Error>;

    /// Gets the synchronization status of the registry.
    ///
    /// Calls `GET /v1/registries/oci/{uid}/basic/sync/status`.
    #[get("/v1/registries/oci/{uid}/basic/sync/status")]
    pub async fn sync_status(
        &self,
        #[of(BasicOciRegistry)] uid: &str,
    ) -> Result<RegistrySync, Error>;

    /// Waits until the registry has finished synchronizing. This does not wait for a synchronization that has not begun.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_synced(
        &self,
        #[of(BasicOciRegistry)] uid: &str,
        options: &WaitOptions,
    ) -> Result<RegistrySync, Error> {
        let poll = || async { Ok(self.sync_status(uid).await?.into_observation()) };
        let subject = format!("registry {uid} synced");
        self.client
            .waiter(options, subject)
            .waiting_for(format!("registry {uid} to sync"))
            .wait(poll)
            .await
    }
}
