//! The tenant's login banner.

use sdk_transport::{
    Error,
    definition::{Problem, calls, model, options},
};
use serde_json::{Map, Value};

use crate::TenantSettings;

/// A banner that users must accept before they log in. Mirrors `v1LoginBannerSettings`.
#[model]
pub struct LoginBanner {
    /// Whether the login banner is shown.
    pub is_enabled: bool,
    /// The title of the login banner.
    pub title: String,
    /// The text of the login banner.
    #[wire("Message")]
    pub message: String,
}

/// A banner that users must accept before they log in. Mirrors `v1LoginBannerSettings`.
#[options(finish = default_to_enabled_if_message_set)]
pub struct LoginBannerOptions {
    /// Whether the login banner is shown. Default: true if `message` is set.
    #[wire("isEnabled")]
    pub is_enabled: Option<bool>,
    /// The title of the login banner.
    pub title: Option<String>,
    /// The text of the login banner.
    #[wire("Message")]
    pub message: Option<String>,
}

fn default_to_enabled_if_message_set(
    _: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let has_text = body.contains_key("Message");
    body.entry("isEnabled").or_insert(has_text.into());
    Ok(())
}

#[calls(noun = "tenant", part = "login_banner")]
impl TenantSettings {
    /// Gets the tenant's login banner.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/loginBanner`.
    #[get("/v1/tenants/{tenant_uid}/loginBanner", tenant)]
    pub async fn login_banner(&self) -> Result<LoginBanner, Error>;

    /// Updates the login banner.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/loginBanner`.
    #[put("/v1/tenants/{tenant_uid}/loginBanner", tenant)]
    pub async fn set_login_banner(&self, options: &LoginBannerOptions) -> Result<(), Error>;
}
