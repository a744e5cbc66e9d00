//! OpenID Connect (OIDC) identity providers.

use sdk_transport::{
    Error, Secret,
    definition::{Problem, calls, model, options},
};
use serde_json::{Map, Value};

/// An OpenID Connect (OIDC) identity provider. Only one can be enabled at a time.
#[model(key = "id")]
pub struct OidcProvider {
    /// The ID of the OIDC provider.
    pub id: i64,
    /// The unique name of the OIDC provider.
    pub name: String,
    /// The issuer URL of the provider.
    pub issuer_url: String,
    /// The OAuth client ID that MAAS is registered under.
    pub client_id: String,
    /// The OAuth client secret that MAAS uses with the OIDC provider.
    pub client_secret: Secret,
    /// Whether users log in through this provider.
    pub enabled: bool,
    /// The access token type: `JWT` or `Opaque`.
    pub token_type: String,
    /// The provider's vendor: `Generic`, `EntraID`, `Auth0` or `Keycloak`.
    pub vendor: String,
    /// The URI that the provider redirects users to after login.
    pub redirect_uri: String,
    /// The OAuth scopes to request, separated by spaces.
    pub scopes: String,
}

/// Optional settings for a new OIDC provider.
#[options(finish = fill_in_defaults)]
pub struct CreateOidcProvider {
    /// Whether users log in through this provider. Default: false.
    pub enabled: Option<bool>,
    /// The access token type: `JWT` (the default) or `Opaque`.
    pub token_type: Option<String>,
    /// The provider's vendor: `Generic` (the default), `EntraID`, `Auth0` or `Keycloak`.
    pub vendor: Option<String>,
    /// The OAuth scopes to request, separated by spaces. Default: `openid profile email`.
    pub scopes: Option<String>,
}

/// Fills in defaults, because MAAS has none and fails if any of these fields is missing.
fn fill_in_defaults(_: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem> {
    for (name, default) in [
        ("enabled", false.into()),
        ("token_type", "JWT".into()),
        ("vendor", "Generic".into()),
        ("scopes", "openid profile email".into()),
    ] {
        body.entry(name).or_insert(default);
    }
    Ok(())
}

/// The fields to update on an OIDC provider.
#[options]
pub struct UpdateOidcProvider {
    /// The new name of the OIDC provider.
    pub name: Option<String>,
    /// The issuer URL of the provider.
    pub issuer_url: Option<String>,
    /// The OAuth client ID that MAAS is registered under.
    pub client_id: Option<String>,
    /// The OAuth client secret that MAAS uses with the OIDC provider.
    pub client_secret: Option<Secret>,
    /// Whether users log in through this provider.
    pub enabled: Option<bool>,
    /// The access token type: `JWT` or `Opaque`.
    pub token_type: Option<String>,
    /// The provider's vendor: `Generic`, `EntraID`, `Auth0` or `Keycloak`.
    pub vendor: Option<String>,
    /// The URI that the provider redirects users to after login.
    pub redirect_uri: Option<String>,
    /// The OAuth scopes to request, separated by spaces.
    pub scopes: Option<String>,
}

/// Manages OpenID Connect (OIDC) identity providers.
#[calls(oidc_providers, noun = "oidc_provider")]
impl OidcProviders {
    /// Lists all OIDC providers.
    pub async fn list(&self) -> Result<Vec<OidcProvider>, Error> {
        // If there are none, MAAS responds with a message instead of a list.
        let answer = self.read_all().await?;
        if answer.is_string() {
            return Ok(Vec::new());
        }
        serde_json::from_value(answer)
            .map_err(|error| Error::decode(error.to_string()).with_operation("oidc_provider.list"))
    }

    #[get("oidc-providers/", administrator, since = "3.8", called = "list")]
    async fn read_all(&self) -> Result<serde_json::Value, Error>;

    /// Gets an OIDC provider.
    #[get("oidc-providers/{provider}/", administrator, since = "3.8")]
    pub async fn get(&self, #[of(OidcProvider)] provider: i64) -> Result<OidcProvider, Error>;

    /// Gets the OIDC provider that is enabled.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if no provider is enabled.
    #[get("oidc-providers/", op = "get_active", administrator, since = "3.8")]
    pub async fn active(&self) -> Result<OidcProvider, Error>;

    /// Creates an OIDC provider.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if the name is in use or another provider is already enabled.
    #[post("oidc-providers/", administrator, since = "3.8")]
    pub async fn create(
        &self,
        name: &str,
        issuer_url: &str,
        client_id: &str,
        client_secret: &Secret,
        redirect_uri: &str,
        options: &CreateOidcProvider,
    ) -> Result<OidcProvider, Error>;

    /// Updates an OIDC provider.
    #[put("oidc-providers/{provider}/", administrator, since = "3.8")]
    pub async fn update(
        &self,
        #[of(OidcProvider)] provider: i64,
        options: &UpdateOidcProvider,
    ) -> Result<OidcProvider, Error>;

    /// Deletes an OIDC provider. Returns whether it existed.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if the provider is enabled.
    #[delete("oidc-providers/{provider}/", administrator, since = "3.8")]
    pub async fn delete(&self, #[of(OidcProvider)] provider: i64) -> Result<bool, Error>;
}
