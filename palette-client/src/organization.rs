//! Organizations and their login methods.

use sdk_transport::{
    Error,
    definition::{calls, model},
};

use crate::Client;

/// The login methods of an organization. Mirrors `v1LoginResponse`.
#[model]
pub struct LogInMethods {
    /// The environment name of the Palette installation.
    pub app_env: String,
    /// The authentication type: `password` or `sso`.
    pub auth_type: String,
    /// The organization's name.
    pub org_name: String,
    /// The URL to redirect users to for login.
    pub redirect_url: String,
    /// The root domain of the Palette installation.
    pub root_domain: String,
    /// The security mode of the Palette installation, such as FIPS.
    pub security_mode: String,
    /// The single sign-on (SSO) providers that users can log in with.
    pub sso_logins: Vec<SsoProvider>,
    /// The number of organizations (tenants) in the installation.
    pub total_tenants: f64,
}

/// A Palette organization (tenant) and its login methods. Mirrors `v1Organization`.
#[model(key = "name")]
pub struct Organization {
    /// The authentication type: `password` or `sso`.
    pub auth_type: String,
    /// The name of the organization.
    pub name: String,
    /// The URL to redirect users to for login.
    pub redirect_url: String,
    /// The single sign-on (SSO) providers that users can log in with.
    pub sso_logins: Vec<SsoProvider>,
}

/// A single sign-on (SSO) provider that users can log in with. Mirrors `v1SsoLogin`.
#[model(key = "name")]
pub struct SsoProvider {
    /// The display name of the SSO provider.
    pub display_name: String,
    /// The URL of the SSO provider's logo.
    pub logo: String,
    /// The name of the SSO provider.
    pub name: String,
    /// The URL to redirect users to for login.
    pub redirect_uri: String,
}

#[calls(noun = "organization")]
impl Client {
    /// Gets the login methods of an organization. Without a name, gets those of the Palette installation. Does not
    /// require credentials.
    ///
    /// `organization` is the name of the tenant.
    ///
    /// Calls `GET /v1/auth/org`.
    #[get("/v1/auth/org", anonymous, tenant, called = "log_in_methods")]
    pub async fn log_in_methods(
        &self,
        #[wire("orgName")] organization: Option<&str>,
    ) -> Result<LogInMethods, Error>;

    /// Lists the organizations that the current user belongs to.
    ///
    /// Calls `GET /v1/auth/orgs`.
    #[get("/v1/auth/orgs", tenant, called = "list", answer = "organizations")]
    pub async fn organizations(&self) -> Result<Vec<Organization>, Error>;
}
