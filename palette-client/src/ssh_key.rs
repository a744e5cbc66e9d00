//! SSH public keys that a tenant or project stores for its clusters.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::Metadata;

/// A public SSH key. Mirrors `v1UserAssetSsh`.
#[model(key = "metadata/uid")]
pub struct SshKey {
    /// The SSH key's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the SSH key.
    pub spec: SshKeySpec,
}

/// A public SSH key. Mirrors `v1UserAssetSshSpec`.
#[model]
pub struct SshKeySpec {
    /// The public SSH key.
    pub public_key: String,
}

/// The desired configuration of a public SSH key. Mirrors `v1UserAssetSshEntity`.
#[options]
pub struct SshKeyOptions {
    /// The name of the SSH key.
    #[wire("metadata/name")]
    pub name: String,
    /// The public key, in `authorized_keys` format.
    #[wire("spec/publicKey")]
    pub public_key: String,
}

/// Filter and sort options for listing SSH keys.
#[options(filter)]
pub struct SshKeyFilter {
    /// A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.name=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
}

/// Manages SSH keys.
#[calls(ssh_keys, noun = "ssh_key")]
impl SshKeys {
    /// Lists all SSH keys.
    ///
    /// Calls `GET /v1/users/assets/sshkeys`.
    #[get("/v1/users/assets/sshkeys")]
    pub async fn list(&self, filter: &SshKeyFilter) -> Result<List<SshKey>, Error>;

    /// Gets an SSH key.
    ///
    /// Calls `GET /v1/users/assets/sshkeys/{uid}`.
    #[get("/v1/users/assets/sshkeys/{uid}")]
    pub async fn get(&self, #[of(SshKey)] uid: &str) -> Result<SshKey, Error>;

    /// Stores an SSH public key and returns its UID.
    ///
    /// Calls `POST /v1/users/assets/sshkeys`.
    #[post("/v1/users/assets/sshkeys", answer = "uid")]
    pub async fn create(&self, options: &SshKeyOptions) -> Result<String, Error>;

    /// Updates an SSH key. Existing clusters keep the old key.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/users/assets/sshkeys/{uid}`.
    #[put("/v1/users/assets/sshkeys/{uid}")]
    pub async fn update(
        &self,
        #[of(SshKey)] uid: &str,
        options: &SshKeyOptions,
    ) -> Result<(), Error>;

    /// Deletes an SSH key. Existing clusters keep the key.
    ///
    /// Calls `DELETE /v1/users/assets/sshkeys/{uid}`.
    #[delete("/v1/users/assets/sshkeys/{uid}")]
    pub async fn delete(&self, #[of(SshKey)] uid: &str) -> Result<(), Error>;
}
