//! Pack registries in Palette's native format.

use sdk_transport::{
    Error, Pager, WaitOptions,
    definition::{calls, model},
};

use crate::{Metadata, RegistryAuth, RegistryFilter, RegistrySummaryStatus, RegistrySync};

/// A registry of packs in Palette's native format. Mirrors `v1PackRegistry`.
#[model(key = "metadata/uid", names(crate::Registry))]
pub struct PackRegistry {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The pack registry's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the pack registry.
    pub spec: PackRegistrySpec,
    /// The current status of the pack registry.
    pub status: PackRegistryStatus,
}

/// The endpoint and credentials of a pack registry. Mirrors `v1PackRegistrySpec`.
#[model]
pub struct PackRegistrySpec {
    /// The authentication settings for the registry.
    pub auth: Option<RegistryAuth>,
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// The name of the pack registry.
    pub name: String,
    /// Whether the registry requires authentication.
    #[wire("private")]
    pub is_private: bool,
    /// The UID of the registry.
    pub registry_uid: String,
    /// The scope that owns the pack registry, such as `project`, `tenant` or `system`.
    pub scope: String,
}

/// The synchronization status of a pack registry. Mirrors `v1PackRegistryStatus`.
#[model]
pub struct PackRegistryStatus {
    /// The synchronization status of the registry.
    #[wire("packSyncStatus")]
    pub sync: Option<RegistrySync>,
}

/// A summary of a pack registry, as returned by list calls. Mirrors `v1PackRegistrySummary`.
#[model(key = "metadata/uid", names(PackRegistry, crate::Registry))]
pub struct PackRegistrySummary {
    /// The pack registry's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the pack registry.
    pub spec: PackRegistrySummarySpec,
    /// The synchronization status of the registry.
    pub status: RegistrySummaryStatus,
}

/// The endpoint and scope in a pack registry summary. Mirrors `v1PackRegistrySpecSummary`.
#[model]
pub struct PackRegistrySummarySpec {
    /// The endpoint URL of the registry.
    pub endpoint: String,
    /// Whether the registry requires authentication.
    #[wire("private")]
    pub is_private: bool,
    /// The scope that owns the pack registry, such as `project`, `tenant` or `system`.
    pub scope: String,
}

/// Lists and synchronizes pack registries.
#[calls(pack_registries, noun = "pack_registry")]
impl PackRegistries {
    /// Lists the pack registries, one page at a time.
    ///
    /// Calls `GET /v1/registries/pack`.
    #[get("/v1/registries/pack")]
    pub fn list(&self, filter: &RegistryFilter) -> Pager<PackRegistry>;

    /// Lists summaries of the pack registries, one page at a time.
    ///
    /// Calls `GET /v1/registries/pack/summary`.
    #[get("/v1/registries/pack/summary")]
    pub fn summaries(&self, filter: &RegistryFilter) -> Pager<PackRegistrySummary>;

    /// Gets a pack registry.
    ///
    /// Calls `GET /v1/registries/pack/{uid}`.
    #[get("/v1/registries/pack/{uid}")]
    pub async fn get(&self, #[of(PackRegistry)] uid: &str) -> Result<PackRegistry, Error>;

    /// Starts synchronizing the registry's packs. Use [`PackRegistries::wait_synced`] to wait for the result.
    ///
    /// Calls `POST /v1/registries/pack/{uid}/sync`.
    #[post("/v1/registries/pack/{uid}/sync", idempotent)]
    pub async fn sync(&self, #[of(PackRegistry)] uid: &str) -> Result<(), Error>;

    /// Gets the synchronization status of the registry.
    ///
    /// Calls `GET /v1/registries/pack/{uid}/sync/status`.
    #[get("/v1/registries/pack/{uid}/sync/status")]
    pub async fn sync_status(&self, #[of(PackRegistry)] uid: &str) -> Result<RegistrySync, Error>;

    /// Waits until the registry has finished synchronizing. This does not wait for a synchronization that has not begun.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_synced(
        &self,
        #[of(PackRegistry)] uid: &str,
        options: &WaitOptions,
    ) -> Result<RegistrySync, Error> {
        let poll = || async { Ok(self.sync_status(uid).await?.into_observation()) };
        let subject = format!("registry {uid} synced");
        self.client
            .waiter(options, subject)
            .waiting_for(format!("registry {uid} to sync"))
            .wait(poll)
            .await
    }
}
