//! API keys of the tenant's users.

use jiff::Timestamp;
use sdk_transport::{
    Error, List, Secret,
    definition::{calls, model, options},
};

use crate::{Metadata, UserAccount};

/// A Palette API key record. Does not include the secret key. Mirrors `v1ApiKey`.
#[model(key = "metadata/uid")]
pub struct ApiKey {
    /// The API key's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the API key.
    pub spec: ApiKeySpec,
    /// The current status of the API key.
    pub status: ApiKeyStatus,
}

/// The owner and expiry of an API key. Mirrors `v1ApiKeySpec`.
#[model]
pub struct ApiKeySpec {
    /// When the API key expires.
    pub expiry: Option<Timestamp>,
    /// The secret key. Palette returns a masked value.
    pub key: Option<Secret>,
    /// The user who owns the API key.
    pub user: Option<ApiKeyUser>,
}

/// The user who owns an API key. Mirrors `v1ApiKeyUser`.
#[model]
pub struct ApiKeyUser {
    /// The first name of the user who owns the API key.
    pub first_name: String,
    /// The last name of the user who owns the API key.
    pub last_name: String,
    /// The UID of the user who owns the API key.
    pub uid: String,
}

/// The status of an API key. Mirrors `v1ApiKeyStatus`.
#[model]
pub struct ApiKeyStatus {
    /// Whether the API key is active. Palette rejects inactive keys.
    pub is_active: bool,
}

/// Settings for a new API key. Mirrors `v1ApiKeyEntity`.
#[options]
pub struct ApiKeyOptions {
    /// The name of the API key.
    #[wire("metadata/name")]
    pub name: String,
    /// When the API key expires.
    #[wire("spec/expiry")]
    pub expiry: Timestamp,
    /// The UID of the user to create the key for. Default: the current user.
    #[of(UserAccount)]
    #[wire("spec/userUid")]
    pub user_uid: Option<String>,
}

/// Manages Palette API keys.
#[calls(api_keys, noun = "api_key")]
impl ApiKeys {
    /// Lists all API keys.
    ///
    /// Calls `GET /v1/apiKeys`.
    #[get("/v1/apiKeys", tenant)]
    pub async fn list(&self) -> Result<List<ApiKey>, Error>;

    /// Gets an API key.
    ///
    /// Calls `GET /v1/apiKeys/{uid}`.
    #[get("/v1/apiKeys/{uid}", tenant)]
    pub async fn get(&self, #[of(ApiKey)] uid: &str) -> Result<ApiKey, Error>;

    /// Creates an API key and returns the secret key. The secret cannot be retrieved later. Use [`ApiKeys::list`] to
    /// find the key's UID.
    ///
    /// Calls `POST /v1/apiKeys`.
    #[post("/v1/apiKeys", tenant, answer = "apiKey")]
    pub async fn create(&self, options: &ApiKeyOptions) -> Result<Secret, Error>;

    /// Sets whether an API key is active. Palette rejects inactive keys.
    ///
    /// Calls `PUT /v1/apiKeys/{uid}/state`.
    #[put("/v1/apiKeys/{uid}/state", tenant)]
    pub async fn set_active(
        &self,
        #[of(ApiKey)] uid: &str,
        #[wire("isActive")] active: bool,
    ) -> Result<(), Error>;

    /// Deletes an API key.
    ///
    /// Calls `DELETE /v1/apiKeys/{uid}`.
    #[delete("/v1/apiKeys/{uid}", tenant)]
    pub async fn delete(&self, #[of(ApiKey)] uid: &str) -> Result<(), Error>;
}
