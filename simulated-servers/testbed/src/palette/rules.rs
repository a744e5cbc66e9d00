//! Settings for Palette behavior that is undocumented, or on which the sources conflict.

use serde::{Deserialize, Serialize};

/// Settings for undocumented Palette behavior. The defaults are the behavior that the available sources suggest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Rules {
    /// Reject the deletion of a gateway that clusters still use.
    pub guards_gateways: bool,
    /// Selects which API calls can change a gateway's node count.
    pub gateway_resize: GatewayResize,
    /// Allow scaling a gateway down from three nodes to one.
    pub gateways_shrink: bool,
    /// Treat a gateway's manifest as applied as soon as it is downloaded.
    ///
    /// If false, call [`Palette::apply_manifest`](super::Palette::apply_manifest).
    pub applies_manifests: bool,
    /// The HTTP status to return when a force delete is requested too early.
    pub early_force_delete: u16,
    /// The HTTP status to return when a request for a project's resource has no project scope.
    pub scope: u16,
    /// Fully erase a machine's disks when it is released.
    pub erases_disks: bool,
    /// Whether the simulated Palette allows a cluster to be renamed.
    pub renames_clusters: bool,
    /// Return a cloud account's API key in plain text when the account is read.
    pub shows_keys: bool,
    /// Whether the simulated Palette returns `null` instead of an empty list.
    pub null_lists: bool,
    /// Ignore request fields that are not in the API specification, instead of rejecting them.
    pub drops_unknown_fields: bool,
}

/// Selects which API calls can change a gateway's node count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum GatewayResize {
    /// Both the cloud config and the node pool can resize the gateway.
    #[default]
    Any,
    /// Only an update of the gateway's cloud config resizes the gateway.
    CloudConfig,
    /// Only an update of the gateway cluster's node pool resizes the gateway.
    NodePool,
}

impl Default for Rules {
    fn default() -> Self {
        Self {
            guards_gateways: true,
            gateway_resize: GatewayResize::Any,
            gateways_shrink: true,
            applies_manifests: true,
            early_force_delete: 500,
            scope: 500,
            erases_disks: false,
            renames_clusters: false,
            shows_keys: false,
            null_lists: false,
            drops_unknown_fields: false,
        }
    }
}
