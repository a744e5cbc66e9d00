//! Developer credit: per-user quotas for virtual clusters, and the visibility of system cluster groups.

use sdk_transport::{
    Error,
    definition::{calls, model, options},
};

use crate::TenantSettings;

/// The resource quota for each user's virtual clusters. Mirrors `v1DeveloperCredit`.
#[model]
pub struct DeveloperCredit {
    /// Maximum number of CPU cores for a developer's virtual clusters.
    pub cpu: f64,
    /// Maximum memory for a developer's virtual clusters, in GiB.
    #[wire("memoryGiB")]
    pub memory_gib: f64,
    /// Maximum storage for a developer's virtual clusters, in GiB.
    #[wire("storageGiB")]
    pub storage_gib: i64,
    /// Maximum number of virtual clusters for each developer.
    pub virtual_clusters_limit: f64,
}

/// The resource quota for each user's virtual clusters. Mirrors `v1DeveloperCredit`.
#[options]
pub struct DeveloperCreditOptions {
    /// Maximum number of CPU cores for a developer's virtual clusters.
    pub cpu: u32,
    /// Maximum memory for a developer's virtual clusters, in GiB.
    #[wire("memoryGiB")]
    pub memory_gib: u32,
    /// Maximum storage for a developer's virtual clusters, in GiB.
    #[wire("storageGiB")]
    pub storage_gib: u32,
    /// Maximum number of virtual clusters for each developer.
    #[wire("virtualClustersLimit")]
    pub virtual_clusters_limit: u32,
}

#[calls(noun = "tenant", part = "developer_credit")]
impl TenantSettings {
    /// Gets the resource quota for each user's virtual clusters.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/preferences/developerCredit`.
    #[get("/v1/tenants/{tenant_uid}/preferences/developerCredit", tenant)]
    pub async fn developer_credit(&self) -> Result<DeveloperCredit, Error>;

    /// Updates the quota for each user's virtual clusters.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/preferences/developerCredit`.
    #[put("/v1/tenants/{tenant_uid}/preferences/developerCredit", tenant)]
    pub async fn set_developer_credit(&self, options: &DeveloperCreditOptions)
    -> Result<(), Error>;

    /// Checks whether system-scoped cluster groups are hidden from users.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/preferences/clusterGroup`.
    #[get(
        "/v1/tenants/{tenant_uid}/preferences/clusterGroup",
        tenant,
        answer = "hideSystemClusterGroups"
    )]
    pub async fn hides_system_cluster_groups(&self) -> Result<bool, Error>;

    /// Sets whether system-scoped cluster groups are hidden from the tenant's users.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterGroup`.
    #[put("/v1/tenants/{tenant_uid}/preferences/clusterGroup", tenant)]
    pub async fn hide_system_cluster_groups(
        &self,
        #[wire("hideSystemClusterGroups")] hide: bool,
    ) -> Result<(), Error>;
}
