//! Helm chart registries.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, Pager, WaitOptions,
    definition::{calls, model, open_enum, options},
};

use crate::{Metadata, RegistryAuth, RegistryAuthOptions, RegistrySync};

/// The scope of the registries to list.
#[open_enum]
pub enum RegistryScope {
    /// Only Palette's system registries.
    System = "system",
    /// Only the tenant's registries.
    Tenant = "tenant",
    /// Both system and tenant registries.
    All = "all",
}

/// A Helm chart registry. Mirrors `v1HelmRegistry`.
#[model(key = "metadata/uid", names(crate::Registry))]
pub struct HelmRegistry {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The Helm registry's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the Helm registry.
    pub spec: HelmRegistrySpec,
    /// The current status of the Helm registry.
    pub status: HelmRegistryStatus,
}

/// The endpoint and credentials of a Helm registry. Mirrors `v1HelmRegistrySpec`.
#[model]
pub struct HelmRegistrySpec {
    /// The authentication settings for the registry.
    pub auth: Option<RegistryAuth>,
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether the registry requires authentication.
    pub is_private: bool,
    /// The name of the Helm registry.
    pub name: String,
    /// The UID of the registry.
    pub registry_uid: String,
    /// The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
    pub scope: String,
}

/// The synchronization status of a Helm registry. Mirrors `v1HelmRegistryStatus`.
#[model]
pub struct HelmRegistryStatus {
    /// The synchronization status of the registry.
    #[wire("helmSyncStatus")]
    pub sync: Option<RegistrySync>,
}

/// A summary of a Helm registry, as returned by list calls. Mirrors `v1HelmRegistrySummary`.
#[model(key = "metadata/uid", names(HelmRegistry, crate::Registry))]
pub struct HelmRegistrySummary {
    /// The Helm registry's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the Helm registry.
    pub spec: HelmRegistrySummarySpec,
    /// The current status of the Helm registry.
    pub status: RegistrySummaryStatus,
}

/// The endpoint and scope in a Helm registry summary. Mirrors `v1HelmRegistrySpecSummary`.
#[model]
pub struct HelmRegistrySummarySpec {
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether the registry requires authentication.
    pub is_private: bool,
    /// The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
    pub scope: String,
}

/// The synchronization status in a registry summary. Mirrors `v1HelmRegistryStatusSummary`.
#[model]
pub struct RegistrySummaryStatus {
    /// The synchronization status of the registry.
    pub sync: Option<RegistrySync>,
}

/// Settings for a new Helm registry. Mirrors `v1HelmRegistryEntity`.
#[options]
pub struct HelmRegistryOptions {
    /// The annotations of the Helm registry.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the Helm registry. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the Helm registry.
    #[wire("metadata/name")]
    pub name: String,
    /// The authentication settings for the registry.
    #[wire("spec/auth")]
    pub auth: RegistryAuthOptions,
    /// The charts to synchronize. Empty means all charts.
    #[wire("spec/createOption/charts")]
    pub charts: Vec<HelmChartOptions>,
    /// Whether to skip the initial synchronization of charts.
    #[wire("spec/createOption/skipSync")]
    pub skip_sync: Option<bool>,
    /// The endpoint URL of the registry.
    #[wire("spec/endpoint")]
    pub endpoint: String,
    /// Whether the registry requires authentication.
    #[wire("spec/isPrivate")]
    pub is_private: Option<bool>,
    /// The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
    #[wire("spec/scope")]
    pub scope: Option<String>,
}

/// A Helm chart to synchronize from a registry. Mirrors `v1HelmChartOption`.
#[options]
pub struct HelmChartOptions {
    /// The name of the Helm chart.
    pub name: Option<String>,
    /// The version of the Helm chart.
    pub version: Option<String>,
}

/// The desired configuration of an existing Helm registry. Mirrors `v1HelmRegistry`.
#[options(partial)]
pub struct UpdateHelmRegistry {
    /// The annotations of the Helm registry.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the Helm registry. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the Helm registry.
    #[wire("metadata/name")]
    pub name: String,
    /// The authentication settings for the registry.
    #[wire("spec/auth")]
    pub auth: RegistryAuthOptions,
    /// The endpoint URL of the registry.
    #[wire("spec/endpoint")]
    pub endpoint: String,
    /// Whether the registry requires authentication.
    #[wire("spec/isPrivate")]
    pub is_private: Option<bool>,
    /// The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
    #[wire("spec/scope")]
    pub scope: Option<String>,
}

/// The Helm registry settings to validate. Mirrors `v1HelmRegistrySpec`.
#[options]
pub struct HelmRegistryCheck {
    /// The authentication settings for the registry.
    pub auth: RegistryAuthOptions,
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether the registry requires authentication.
    #[wire("isPrivate")]
    pub is_private: Option<bool>,
    /// The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
    pub scope: Option<String>,
}

/// Filter and sort options for listing registries.
#[options(filter)]
pub struct RegistryFilter {
    /// A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.name=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
    /// The fields to include in the response. Default: all fields.
    #[wire("?fields")]
    pub fields: Option<String>,
    /// Whether to list system registries, tenant registries or both.
    #[wire("?scope")]
    pub scope: Option<RegistryScope>,
}

/// Manages Helm chart registries.
#[calls(helm_registries, noun = "helm_registry")]
impl HelmRegistries {
    /// Lists the Helm registries, one page at a time.
    ///
    /// Calls `GET /v1/registries/helm`.
    #[get("/v1/registries/helm")]
    pub fn list(&self, filter: &RegistryFilter) -> Pager<HelmRegistry>;

    /// Lists summaries of the Helm registries, one page at a time.
    ///
    /// Calls `GET /v1/registries/helm/summary`.
    #[get("/v1/registries/helm/summary")]
    pub fn summaries(&self, filter: &RegistryFilter) -> Pager<HelmRegistrySummary>;

    /// Gets a Helm registry.
    ///
    /// Calls `GET /v1/registries/helm/{uid}`.
    #[get("/v1/registries/helm/{uid}")]
    pub async fn get(&self, #[of(HelmRegistry)] uid: &str) -> Result<HelmRegistry, Error>;

    /// Validates a registry's endpoint and credentials without saving them.
    ///
    /// Calls `POST /v1/registries/helm/validate`.
    #[post("/v1/registries/helm/validate", reading)]
    pub async fn validate(&self, registry: &HelmRegistryCheck) -> Result<(), Error>;

    /// Adds a registry and returns its UID.
    ///
    /// Calls `POST /v1/registries/helm`.
    #[post("/v1/registries/helm", answer = "uid")]
    pub async fn create(&self, options: &HelmRegistryOptions) -> Result<String, Error>;

    /// Updates a registry's settings.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/registries/helm/{uid}`.
    #[put("/v1/registries/helm/{uid}")]
    pub async fn update(
        &self,
        #[of(HelmRegistry)] uid: &str,
        options: &UpdateHelmRegistry,
    ) -> Result<(), Error>;

    /// Removes a registry.
    ///
    /// Calls `DELETE /v1/registries/helm/{uid}`.
    #[delete("/v1/registries/helm/{uid}")]
    pub async fn delete(&self, #[of(HelmRegistry)] uid: &str) -> Result<(), Error>;

    /// Starts synchronizing the registry's charts. Use [`HelmRegistries::wait_synced`] to wait for the result.
    ///
    /// Calls `POST /v1/registries/helm/{uid}/sync`.
    #[post("/v1/registries/helm/{uid}/sync", idempotent)]
    pub async fn sync(&self, #[of(HelmRegistry)] uid: &str) -> Result<(), Error>;

    /// Gets the synchronization status of the registry.
    ///
    /// Calls `GET /v1/registries/helm/{uid}/sync/status`.
    #[get("/v1/registries/helm/{uid}/sync/status")]
    pub async fn sync_status(&self, #[of(HelmRegistry)] uid: &str) -> Result<RegistrySync, Error>;

    /// Waits until the registry has finished synchronizing. This does not wait for a synchronization that has not begun.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_synced(
        &self,
        #[of(HelmRegistry)] uid: &str,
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
