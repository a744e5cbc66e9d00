//! Amazon ECR registries.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, Secret, WaitOptions,
    definition::{calls, model, options},
};

use crate::{
    AwsAccount, AwsCredentials, Metadata, OciContent, OciRegistryStatus, RegistrySync, RegistryTls,
};

/// An OCI registry in Amazon Elastic Container Registry (ECR). Mirrors `v1EcrRegistry`.
#[model(key = "metadata/uid", names(crate::Registry))]
pub struct EcrRegistry {
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The ECR registry's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the ECR registry.
    pub spec: EcrRegistrySpec,
    /// The current status of the ECR registry.
    pub status: OciRegistryStatus,
}

/// The endpoint and credentials of an ECR registry. Mirrors `v1EcrRegistrySpec`.
#[model]
pub struct EcrRegistrySpec {
    /// The path of the registry's content, relative to the base path.
    pub base_content_path: String,
    /// Whether the registry contains the manifest of Spectro Cloud's packs.
    pub contains_spectro_manifest: bool,
    /// The AWS credentials for accessing the ECR registry.
    pub credentials: Option<AwsAccount>,
    /// The default AWS region of the ECR registry.
    pub default_region: String,
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether the registry requires authentication.
    pub is_private: bool,
    /// Whether Palette synchronizes (indexes) the registry's packs.
    pub is_sync_supported: bool,
    /// The type of content in the registry: Helm charts, packs or Zarf packages.
    pub provider_type: Option<OciContent>,
    /// The UID of the registry.
    pub registry_uid: String,
    /// The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
    pub scope: String,
    /// The TLS settings for the connection.
    pub tls: Option<RegistryTls>,
}

/// The desired configuration of an ECR registry. Mirrors `v1EcrRegistry`.
#[options(partial)]
pub struct EcrRegistryOptions {
    /// The annotations of the ECR registry.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the ECR registry. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the ECR registry.
    #[wire("metadata/name")]
    pub name: String,
    /// The path of the registry's content, relative to the base path.
    #[wire("spec/baseContentPath")]
    pub base_content_path: Option<String>,
    /// Whether the registry contains the manifest of Spectro Cloud's packs.
    #[wire("spec/containsSpectroManifest")]
    pub contains_spectro_manifest: Option<bool>,
    /// The AWS credentials for accessing the ECR registry.
    #[wire("spec/credentials")]
    pub credentials: Option<AwsCredentials>,
    /// The default AWS region of the ECR registry.
    #[wire("spec/defaultRegion")]
    pub default_region: Option<String>,
    /// The endpoint URL of the registry.
    #[wire("spec/endpoint")]
    pub endpoint: String,
    /// Whether the registry requires authentication.
    #[wire("spec/isPrivate")]
    pub is_private: bool,
    /// Whether Palette synchronizes (indexes) the registry's packs.
    #[wire("spec/isSyncSupported")]
    pub is_sync_supported: Option<bool>,
    /// The type of content in the registry: Helm charts, packs or Zarf packages.
    #[wire("spec/providerType")]
    pub provider_type: Option<OciContent>,
    /// The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
    #[wire("spec/scope")]
    pub scope: Option<String>,
    /// The PEM-encoded CA certificate.
    #[wire("spec/tls/ca")]
    pub ca: Option<String>,
    /// The PEM-encoded client certificate.
    #[wire("spec/tls/certificate")]
    pub certificate: Option<String>,
    /// Whether the custom TLS settings are enabled.
    #[wire("spec/tls/enabled")]
    pub tls: Option<bool>,
    /// Whether to skip verification of the server's TLS certificate.
    #[wire("spec/tls/insecureSkipVerify")]
    pub insecure_skip_verify: Option<bool>,
    /// The PEM-encoded client private key.
    #[wire("spec/tls/key")]
    pub key: Option<Secret>,
}

/// The ECR registry settings to validate. Mirrors `v1EcrRegistrySpec`.
#[options]
pub struct EcrRegistryCheck {
    /// The path of the registry's content, relative to the base path.
    #[wire("baseContentPath")]
    pub base_content_path: Option<String>,
    /// Whether the registry contains the manifest of Spectro Cloud's packs.
    #[wire("containsSpectroManifest")]
    pub contains_spectro_manifest: Option<bool>,
    /// The AWS credentials for accessing the ECR registry.
    pub credentials: Option<AwsCredentials>,
    /// The default AWS region of the ECR registry.
    #[wire("defaultRegion")]
    pub default_region: Option<String>,
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether the registry requires authentication.
    #[wire("isPrivate")]
    pub is_private: bool,
    /// Whether Palette synchronizes (indexes) the registry's packs.
    #[wire("isSyncSupported")]
    pub is_sync_supported: Option<bool>,
    /// The type of content in the registry: Helm charts, packs or Zarf packages.
    #[wire("providerType")]
    pub provider_type: Option<OciContent>,
    /// The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
    pub scope: Option<String>,
    /// The PEM-encoded CA certificate.
    #[wire("tls/ca")]
    pub ca: Option<String>,
    /// The PEM-encoded client certificate.
    #[wire("tls/certificate")]
    pub certificate: Option<String>,
    /// Whether the custom TLS settings are enabled.
    #[wire("tls/enabled")]
    pub tls: Option<bool>,
    /// Whether to skip verification of the server's TLS certificate.
    #[wire("tls/insecureSkipVerify")]
    pub insecure_skip_verify: Option<bool>,
    /// The PEM-encoded client private key.
    #[wire("tls/key")]
    pub key: Option<Secret>,
}

/// Manages OCI registries in Amazon ECR.
#[calls(ecr_registries, noun = "ecr_registry")]
impl EcrRegistries {
    /// Gets an ECR registry.
    ///
    /// Calls `GET /v1/registries/oci/{uid}/ecr`.
    #[get("/v1/registries/oci/{uid}/ecr")]
    pub async fn get(&self, #[of(EcrRegistry)] uid: &str) -> Result<EcrRegistry, Error>;

    /// Validates a registry's endpoint and credentials without saving them.
    ///
    /// Calls `POST /v1/registries/oci/ecr/validate`.
    #[post("/v1/registries/oci/ecr/validate", reading)]
    pub async fn validate(&self, registry: &EcrRegistryCheck) -> Result<(), Error>;

    /// Adds a registry and returns its UID.
    ///
    /// With `skip_sync`, Palette does not synchronize the packs at creation.
    ///
    /// Calls `POST /v1/registries/oci/ecr`.
    #[post("/v1/registries/oci/ecr", answer = "uid")]
    pub async fn create(
        &self,
        options: &EcrRegistryOptions,
        #[wire("?skipPackSync")] skip_sync: Option<bool>,
    ) -> Result<String, Error>;

    /// Updates a registry's settings.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/registries/oci/{uid}/ecr`.
    #[put("/v1/registries/oci/{uid}/ecr")]
    pub async fn update(
        &self,
        #[of(EcrRegistry)] uid: &str,
        options: &EcrRegistryOptions,
    ) -> Result<(), Error>;

    /// Removes a registry.
    ///
    /// Calls `DELETE /v1/registries/oci/{uid}/ecr`.
    #[delete("/v1/registries/oci/{uid}/ecr")]
    pub async fn delete(&self, #[of(EcrRegistry)] uid: &str) -> Result<(), Error>;

    /// Starts synchronizing the registry's packs. Use [`EcrRegistries::wait_synced`] to wait for the result.
    ///
    /// Calls `POST /v1/registries/oci/{uid}/ecr/sync`.
    #[post("/v1/registries/oci/{uid}/ecr/sync", idempotent)]
    pub async fn sync(&self, #[of(EcrRegistry)] uid: &str) -> Result<(), Error>;

    /// Gets the synchronization status of the registry.
    ///
    /// Calls `GET /v1/registries/oci/{uid}/ecr/sync/status`.
    #[get("/v1/registries/oci/{uid}/ecr/sync/status")]
    pub async fn sync_status(&self, #[of(EcrRegistry)] uid: &str) -> Result<RegistrySync, Error>;

    /// Waits until the registry has finished synchronizing.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_synced(
        &self,
        #[of(EcrRegistry)] uid: &str,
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
