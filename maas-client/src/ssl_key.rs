//! SSL keys: certificates for access to deployed Windows machines.

use sdk_transport::{
    Error, List,
    definition::{calls, model},
};

/// An X.509 certificate that grants access to the Windows machines that its owner deploys.
#[model(key = "id")]
pub struct SslKey {
    /// The ID of the SSL key.
    pub id: i64,
    /// The PEM-encoded certificate.
    pub key: String,
    /// The API path of the SSL key.
    pub resource_uri: String,
}

/// Manages the current user's SSL keys.
#[calls(ssl_keys, noun = "ssl_key")]
impl SslKeys {
    /// Lists your SSL keys.
    #[get("account/prefs/sslkeys/")]
    pub async fn list(&self) -> Result<List<SslKey>, Error>;

    /// Gets an SSL key.
    #[get("account/prefs/sslkeys/{ssl_key}/")]
    pub async fn get(&self, #[of(SslKey)] ssl_key: i64) -> Result<SslKey, Error>;

    /// Adds a PEM-encoded X.509 certificate.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the certificate is invalid.
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if you have already added it.
    #[post("account/prefs/sslkeys/")]
    pub async fn create(&self, key: &str) -> Result<SslKey, Error>;

    /// Deletes an SSL key. Returns whether it existed.
    ///
    /// # Errors
    /// [`Forbidden`](crate::ErrorKind::Forbidden) if the key belongs to another user.
    #[delete("account/prefs/sslkeys/{ssl_key}/")]
    pub async fn delete(&self, #[of(SslKey)] ssl_key: i64) -> Result<bool, Error>;
}
