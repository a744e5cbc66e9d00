//! The tenant's FIPS settings.

use sdk_transport::{
    Error,
    definition::{calls, model, open_enum, options},
};

use crate::TenantSettings;

/// Whether a feature that is not FIPS-compliant is allowed. Mirrors `v1NonFipsConfig.mode`.
#[open_enum]
pub enum NonFipsMode {
    /// Components that are not FIPS-compliant are allowed.
    Enabled = "nonFipsEnabled",
    /// Components that are not FIPS-compliant are not allowed.
    Disabled = "nonFipsDisabled",
}

/// The non-FIPS setting for one category of features. Mirrors `v1NonFipsConfig`.
#[model]
pub struct NonFipsSetting {
    /// Whether components that are not FIPS-compliant are allowed.
    pub mode: Option<NonFipsMode>,
}

/// The categories in which the tenant allows non-FIPS features. Mirrors `v1FipsSettings`.
#[model]
pub struct FipsSettings {
    /// Whether non-FIPS cluster features, such as backups and scans, are allowed.
    #[wire("fipsClusterFeatureConfig")]
    pub cluster_features: Option<NonFipsSetting>,
    /// Whether importing non-FIPS clusters is allowed.
    #[wire("fipsClusterImportConfig")]
    pub cluster_imports: Option<NonFipsSetting>,
    /// Whether non-FIPS packs are allowed.
    #[wire("fipsPackConfig")]
    pub packs: Option<NonFipsSetting>,
}

/// The categories in which to allow non-FIPS features. Mirrors `v1FipsSettings`.
#[options]
pub struct FipsOptions {
    /// Whether non-FIPS cluster features, such as backups and scans, are allowed.
    #[wire("fipsClusterFeatureConfig/mode")]
    pub cluster_features: Option<NonFipsMode>,
    /// Whether importing non-FIPS clusters is allowed.
    #[wire("fipsClusterImportConfig/mode")]
    pub cluster_imports: Option<NonFipsMode>,
    /// Whether non-FIPS packs are allowed.
    #[wire("fipsPackConfig/mode")]
    pub packs: Option<NonFipsMode>,
}

#[calls(noun = "tenant", part = "fips")]
impl TenantSettings {
    /// Gets the tenant's settings for non-FIPS features.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/preferences/fips`.
    #[get("/v1/tenants/{tenant_uid}/preferences/fips", tenant)]
    pub async fn fips(&self) -> Result<FipsSettings, Error>;

    /// Updates the non-FIPS features that the tenant allows.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/preferences/fips`.
    #[put("/v1/tenants/{tenant_uid}/preferences/fips", tenant)]
    pub async fn set_fips(&self, options: &FipsOptions) -> Result<(), Error>;
}
