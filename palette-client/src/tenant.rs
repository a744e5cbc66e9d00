//! Tenant settings.

use sdk_transport::{
    Error,
    definition::{calls, model, open_enum, options},
};

/// The settings for node auto-remediation, which replaces unhealthy nodes automatically. Mirrors
/// `v1NodesAutoRemediationSettings`.
#[model]
pub struct RemediationSettings {
    /// Whether auto-remediation is turned off, so that unhealthy nodes are not replaced.
    #[wire("disableNodesAutoRemediation")]
    pub is_disabled: bool,
    /// Whether this setting is in effect.
    pub is_enabled: bool,
}

/// The desired settings for node auto-remediation, which replaces unhealthy nodes automatically. Mirrors
/// `v1NodesAutoRemediationSettings`.
#[options(partial)]
pub struct RemediationOptions {
    /// Whether auto-remediation is turned off, so that unhealthy nodes are not replaced.
    #[wire("disableNodesAutoRemediation")]
    pub is_disabled: bool,
    /// Whether this setting is in effect.
    #[wire("isEnabled")]
    pub is_enabled: bool,
}

/// The settings that apply to all clusters in the tenant. Mirrors `v1TenantClusterSettings`.
#[model]
pub struct TenantClusterSettings {
    /// The settings for automatic replacement of unhealthy nodes.
    #[wire("nodesAutoRemediationSetting")]
    pub remediation: Option<RemediationSettings>,
}

/// The settings that apply to all clusters in a project. Mirrors `v1ProjectClusterSettings`.
#[model]
pub struct ProjectClusterSettings {
    /// The settings for automatic replacement of unhealthy nodes.
    #[wire("nodesAutoRemediationSetting")]
    pub remediation: Option<RemediationSettings>,
    /// The tenant-wide cluster settings.
    pub tenant_cluster_settings: Option<TenantClusterSettings>,
}

/// Whether Palette automatically creates Kubernetes role bindings from users' Palette roles. Mirrors
/// `v1TenantClusterRbacSettings.automaticClusterRoleBinding`.
#[open_enum]
pub enum AutomaticRoleBinding {
    /// The setting has not been configured.
    Unset = "none",
    /// Palette creates cluster role bindings automatically.
    Enabled = "enabled",
    /// Role bindings are not created automatically.
    Disabled = "disabled",
}

/// Manages the tenant's settings. Get the tenant UID from [`Client::whoami`](crate::Client::whoami).
#[calls(tenant_settings(tenant_uid), noun = "tenant")]
impl TenantSettings {
    /// Gets the session timeout, in minutes.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/authTokenSettings`.
    #[get(
        "/v1/tenants/{tenant_uid}/authTokenSettings",
        tenant,
        answer = "expiryTimeMinutes"
    )]
    pub async fn session_minutes(&self) -> Result<u32, Error>;

    /// Sets the session timeout, in minutes.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/authTokenSettings`.
    #[put("/v1/tenants/{tenant_uid}/authTokenSettings", tenant)]
    pub async fn set_session_minutes(
        &self,
        #[wire("expiryTimeMinutes")] minutes: u32,
    ) -> Result<(), Error>;

    /// Gets the settings that apply to all clusters in the tenant.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/preferences/clusterSettings`.
    #[get("/v1/tenants/{tenant_uid}/preferences/clusterSettings", tenant)]
    pub async fn clusters(&self) -> Result<TenantClusterSettings, Error>;

    /// Updates the settings for the remediation of unhealthy nodes across the tenant.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterSettings/nodesAutoRemediationSetting`.
    #[put(
        "/v1/tenants/{tenant_uid}/preferences/clusterSettings/nodesAutoRemediationSetting",
        tenant
    )]
    pub async fn set_remediation(&self, options: &RemediationOptions) -> Result<(), Error>;

    /// Checks whether Palette automatically creates cluster role bindings from users' roles.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/preferences/clusterRbacSettings`.
    #[get(
        "/v1/tenants/{tenant_uid}/preferences/clusterRbacSettings",
        tenant,
        answer = "automaticClusterRoleBinding"
    )]
    pub async fn automatic_role_binding(&self) -> Result<Option<AutomaticRoleBinding>, Error>;

    /// Sets whether Palette automatically creates cluster role bindings from users' roles.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterRbacSettings`.
    #[put("/v1/tenants/{tenant_uid}/preferences/clusterRbacSettings", tenant)]
    pub async fn set_automatic_role_binding(
        &self,
        #[wire("automaticClusterRoleBinding")] mode: AutomaticRoleBinding,
    ) -> Result<(), Error>;
}
