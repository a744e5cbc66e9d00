//! Types and calls that are common to pack, Helm and OCI registries.

use crate::reading::require_found;
use jiff::Timestamp;
use sdk_transport::{
    Error, List, Observation, Secret,
    definition::{calls, model, open_enum, options},
};

/// A summary of a registry of any type. Mirrors `v1RegistryMetadata`.
#[model(
    key = "uid",
    names(
        crate::PackRegistry,
        crate::HelmRegistry,
        crate::BasicOciRegistry,
        crate::EcrRegistry
    )
)]
pub struct Registry {
    /// Whether this is the default registry.
    pub is_default: bool,
    /// Whether the registry requires authentication.
    pub is_private: bool,
    /// The registry type: `pack`, `helm` or `oci`.
    pub kind: String,
    /// The name of the registry.
    pub name: String,
    /// The scope that owns the registry, such as `project`, `tenant` or `system`.
    pub scope: String,
    /// The UID of the registry.
    pub uid: String,
}

/// The synchronization status of a registry. Mirrors `v1RegistrySyncStatus`.
#[model]
pub struct RegistrySync {
    /// Whether Palette synchronizes (indexes) the registry's packs.
    pub is_sync_supported: bool,
    /// When Palette last tried to synchronize the registry.
    pub last_run_time: Option<Timestamp>,
    /// When Palette last synchronized the registry successfully.
    pub last_synced_time: Option<Timestamp>,
    /// A human-readable message about the registry's synchronization.
    pub message: String,
    /// The state of the synchronization, as a free-form string from Palette.
    #[wire("status")]
    pub state: String,
}

impl RegistrySync {
    /// Converts the sync status to an observation.
    pub(crate) fn into_observation(self) -> Observation<Self> {
        let state = self.state.clone();
        let lower = state.to_ascii_lowercase();
        if !self.is_sync_supported || lower.contains("success") || lower.contains("complete") {
            Observation::Reached(self)
        } else if lower.contains("fail") || lower.contains("error") {
            Observation::Failed {
                state,
                reason: self.message,
            }
        } else {
            Observation::Pending { state }
        }
    }
}

/// The authentication settings for a registry. Mirrors `v1RegistryAuth`.
#[model]
pub struct RegistryAuth {
    /// The password for basic authentication.
    pub password: Option<Secret>,
    /// The TLS settings for the connection.
    pub tls: Option<RegistryTls>,
    /// The access token, if the registry uses token authentication.
    pub token: Option<Secret>,
    /// The registry's authentication method.
    #[wire("type")]
    pub kind: Option<RegistryAuthType>,
    /// The username for basic authentication.
    pub username: String,
}

/// The authentication method for a registry. Mirrors `v1RegistryAuth.type`.
#[open_enum]
pub enum RegistryAuthType {
    /// The registry needs no authentication.
    None = "noAuth",
    /// Basic authentication with a username and password.
    Basic = "basic",
    /// The registry authenticates requests with a token.
    Token = "token",
}

/// The TLS settings for connecting to a registry. Mirrors `v1TlsConfiguration`.
#[model]
pub struct RegistryTls {
    /// The PEM-encoded CA certificate.
    pub ca: String,
    /// The PEM-encoded client certificate.
    pub certificate: String,
    /// Whether the custom TLS settings are enabled.
    pub enabled: bool,
    /// Whether to skip verification of the server's TLS certificate.
    pub insecure_skip_verify: bool,
    /// The private key of the client certificate.
    #[sensitive]
    pub key: String,
}

/// The authentication settings for a registry. Mirrors `v1RegistryAuth`.
#[options]
pub struct RegistryAuthOptions {
    /// The password for basic authentication.
    pub password: Option<Secret>,
    /// The PEM-encoded CA certificate.
    #[wire("tls/ca")]
    pub ca: Option<String>,
    /// The PEM-encoded client certificate.
    #[wire("tls/certificate")]
    pub certificate: Option<String>,
    /// Whether the custom TLS settings are enabled.
    #[wire("tls/enabled")]
    pub tls: Option<bool>,
    /// Whether to skip verification of the server's TLS certificate.
    #[wire("tls/insecureSkipVerify")]
    pub insecure_skip_verify: Option<bool>,
    /// The PEM-encoded client private key.
    #[wire("tls/key")]
    pub key: Option<Secret>,
    /// The access token, if the registry uses token authentication.
    pub token: Option<Secret>,
    /// The authentication method. Default: no authentication.
    #[wire("type")]
    pub kind: Option<RegistryAuthType>,
    /// The username for basic authentication.
    pub username: Option<String>,
}

/// Lists and finds registries of all types.
#[calls(registries, noun = "registry")]
impl Registries {
    /// Lists summaries of all registries.
    ///
    /// Calls `GET /v1/registries/metadata`.
    #[get("/v1/registries/metadata?scope=all")]
    pub async fn list(&self) -> Result<List<Registry>, Error>;

    /// Finds a registry by exact name.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if your API key cannot see a registry with this name.
    pub async fn find(&self, name: &str) -> Result<Registry, Error> {
        let all = self.list().await?.complete()?;
        let found = all.into_iter().find(|registry| registry.name == name);
        require_found(found, "registry", name)
    }
}
