//! SSH public keys that MAAS installs on the machines that a user deploys.

use sdk_transport::{
    Error, List,
    definition::{calls, model},
};

/// An SSH public key. MAAS installs it on the machines that its owner deploys.
#[model(key = "id")]
pub struct SshKey {
    /// The ID of the SSH key.
    pub id: i64,
    /// The public key, in `authorized_keys` format.
    pub key: String,
    /// The account that the key was imported from, such as `lp:name`. Empty if the key was uploaded.
    pub keysource: String,
    /// The API path of the SSH key.
    pub resource_uri: String,
}

/// Manages the current user's SSH keys.
#[calls(ssh_keys, noun = "ssh_key")]
impl SshKeys {
    /// Lists your SSH keys.
    #[get("account/prefs/sshkeys/")]
    pub async fn list(&self) -> Result<List<SshKey>, Error>;

    /// Gets an SSH key.
    #[get("account/prefs/sshkeys/{ssh_key}/")]
    pub async fn get(&self, #[of(SshKey)] ssh_key: i64) -> Result<SshKey, Error>;

    /// Adds an SSH public key in `authorized_keys` format.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the key is invalid.
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if you have already added it.
    #[post("account/prefs/sshkeys/")]
    pub async fn create(&self, key: &str) -> Result<SshKey, Error>;

    /// Imports SSH keys from a Launchpad (`lp:name`) or GitHub (`gh:name`) account. MAAS must be able to reach that
    /// service.
    #[post("account/prefs/sshkeys/", op = "import")]
    pub async fn import_from(&self, keysource: &str) -> Result<List<SshKey>, Error>;

    /// Deletes an SSH key. Returns whether it existed.
    ///
    /// # Errors
    /// [`Forbidden`](crate::ErrorKind::Forbidden) if the key belongs to another user.
    #[delete("account/prefs/sshkeys/{ssh_key}/")]
    pub async fn delete(&self, #[of(SshKey)] ssh_key: i64) -> Result<bool, Error>;
}
