//! Imports existing clusters into Palette.

use std::collections::BTreeMap;

use bytes::Bytes;
use sdk_transport::{
    Error,
    definition::{calls, open_enum, options},
};

use crate::{ClusterHandle, Clusters};

/// The level of access that Palette has to an imported cluster. Mirrors `v1ImportClusterConfig.importMode`.
#[open_enum]
pub enum ImportMode {
    /// Palette only monitors the cluster.
    ReadOnly = "read-only",
}

/// Options for importing an existing cluster. Mirrors `v1SpectroMaasClusterImportEntity` and
/// `v1SpectroGenericClusterImportEntity`.
#[options]
pub struct ImportOptions {
    /// The annotations to set on the imported cluster.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the cluster. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name to give the imported cluster in Palette.
    #[wire("metadata/name")]
    pub name: String,
    /// The level of access that Palette has. Default: Palette manages the cluster.
    #[wire("spec/clusterConfig/importMode")]
    pub mode: Option<ImportMode>,
    /// The path at which the proxy's CA certificate is mounted in containers.
    #[wire("spec/clusterConfig/proxy/caContainerMountPath")]
    pub ca_container_mount_path: Option<String>,
    /// The path of the proxy's CA certificate on the nodes.
    #[wire("spec/clusterConfig/proxy/caHostPath")]
    pub ca_host_path: Option<String>,
    /// The URL of the HTTP proxy.
    #[wire("spec/clusterConfig/proxy/httpProxy")]
    #[sensitive]
    pub http_proxy: Option<String>,
    /// The URL of the HTTPS proxy.
    #[wire("spec/clusterConfig/proxy/httpsProxy")]
    #[sensitive]
    pub https_proxy: Option<String>,
    /// The hosts that bypass the proxy, separated by commas.
    #[wire("spec/clusterConfig/proxy/noProxy")]
    pub no_proxy: Option<String>,
}

#[calls(noun = "cluster", part = "import")]
impl Clusters {
    /// Imports a Kubernetes cluster that was created outside Palette. Returns the cluster's UID.
    ///
    /// To complete the import, apply the manifest from [`ClusterHandle::import_manifest`] to the cluster.
    ///
    /// Calls `POST /v1/spectroclusters/maas/import`.
    #[post("/v1/spectroclusters/maas/import", answer = "uid")]
    pub async fn import_existing(&self, options: &ImportOptions) -> Result<String, Error>;

    /// Registers an existing cluster on any cloud for import and returns its UID. In all other respects, this call
    /// behaves like [`Clusters::import_existing`].
    ///
    /// Calls `POST /v1/spectroclusters/generic/import`.
    #[post("/v1/spectroclusters/generic/import", answer = "uid")]
    pub async fn import_generic(&self, options: &ImportOptions) -> Result<String, Error>;
}

#[calls(noun = "cluster", part = "cluster_import")]
impl ClusterHandle {
    /// Gets the manifest that imports the cluster. Apply it with `kubectl apply -f`. The YAML contains secrets.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/import/manifest`.
    #[get("/v1/spectroclusters/{uid}/import/manifest")]
    pub async fn import_manifest(&self) -> Result<Bytes, Error>;

    /// Upgrades a read-only imported cluster to full management by Palette.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/import/upgrade`.
    #[patch("/v1/spectroclusters/{uid}/import/upgrade")]
    pub async fn manage_imported(&self) -> Result<(), Error>;
}
