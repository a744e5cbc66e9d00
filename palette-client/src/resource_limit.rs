//! Tenant resource limits: the maximum number of resources of each kind.

use sdk_transport::{
    Error,
    definition::{calls, model, open_enum, options},
};

use crate::TenantSettings;

/// A kind of resource that a tenant limit applies to. Mirrors `v1ResourceLimitType`.
#[open_enum]
pub enum LimitedResource {
    /// The limit on the number of users.
    #[default]
    User = "user",
    /// The limit on the number of projects.
    Project = "project",
    /// The limit on the number of API keys.
    ApiKey = "apiKey",
    /// The limit on the number of teams.
    Team = "team",
    /// The limit on the number of roles.
    Role = "role",
    /// The limit on the number of cloud accounts.
    CloudAccount = "cloudaccount",
    /// The limit on the number of cluster profiles.
    ClusterProfile = "clusterprofile",
    /// The limit on the number of workspaces.
    Workspace = "workspace",
    /// The limit on the number of registries.
    Registry = "registry",
    /// The limit on the number of private cloud gateways.
    Gateway = "privategateway",
    /// The limit on the number of backup locations.
    BackupLocation = "location",
    /// The limit on the number of certificates.
    Certificate = "certificate",
    /// The limit on the number of macros.
    Macro = "macro",
    /// The limit on the number of SSH keys.
    SshKey = "sshkey",
    /// The limit on the number of alerts.
    Alert = "alert",
    /// The limit on the number of clusters.
    Cluster = "spectrocluster",
    /// The limit on the number of edge hosts.
    EdgeHost = "edgehost",
    /// The limit on the number of application profiles.
    AppProfile = "appprofile",
    /// The limit on the number of application deployments.
    AppDeployment = "appdeployment",
    /// The limit on the number of registration tokens of edge hosts.
    EdgeToken = "edgetoken",
    /// The limit on the number of cluster groups.
    ClusterGroup = "clustergroup",
    /// The limit on the number of tag filters.
    TagFilter = "filter",
    /// The limit on the number of administrators of the installation.
    SystemAdmin = "systemadmin",
    /// The limit on the number of maintenance policies.
    MaintenancePolicy = "spcpolicy",
    /// The limit on the number of cluster templates.
    ClusterTemplate = "clustertemplate",
}

/// The tenant's limit for one kind of resource. Mirrors `v1TenantResourceLimit`.
#[model]
pub struct ResourceLimit {
    /// The kind of resource that the limit applies to.
    pub kind: Option<LimitedResource>,
    /// The display name of the resource kind.
    pub label: String,
    /// Maximum number of resources of the type that `kind` names.
    pub limit: f64,
    /// The highest limit that can be set.
    pub max_limit: f64,
}

/// The desired limit for one kind of resource. Mirrors `v1TenantResourceLimitEntity`.
#[options(new = false)]
pub struct ResourceLimitOptions {
    /// The kind of resource that the limit applies to.
    pub kind: LimitedResource,
    /// Maximum number of resources of the type that `kind` names.
    pub limit: u32,
}

impl ResourceLimitOptions {
    /// Creates a limit for one kind of resource.
    pub fn new(kind: LimitedResource, limit: u32) -> Self {
        Self::default().kind(kind).limit(limit)
    }
}

#[calls(noun = "tenant", part = "resource_limit")]
impl TenantSettings {
    /// Lists the tenant's limits for all kinds of resources.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/resourceLimits`.
    #[get(
        "/v1/tenants/{tenant_uid}/resourceLimits",
        tenant,
        answer = "resources"
    )]
    pub async fn resource_limits(&self) -> Result<Vec<ResourceLimit>, Error>;

    /// Updates the given resource limits. Other limits are kept.
    ///
    /// Calls `PATCH /v1/tenants/{tenantUid}/resourceLimits`.
    #[patch("/v1/tenants/{tenant_uid}/resourceLimits", tenant, idempotent)]
    pub async fn update_resource_limits(
        &self,
        #[wire("resources")] limits: &[ResourceLimitOptions],
    ) -> Result<(), Error>;
}
