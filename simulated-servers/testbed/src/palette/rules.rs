//! Settings for Palette behavior that is undocumented, or on which the sources conflict.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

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
    /// Omit `status.ready` from a cluster's machines.
    pub omits_node_ready: bool,
    /// List every attached profile among a cluster's profile updates.
    pub lists_profiles_without_updates: bool,
    /// Replace nodes only if the `pack` or `kubeadmconfig` values of the Kubernetes pack change. Set it before you
    /// create a cluster.
    pub repaves_only_for_node_values: bool,
    /// Remove the packs that a request omits, if it has values for other packs of the profile.
    pub removes_unnamed_packs: bool,
    /// Hold a cluster's deletion until its pending repave is approved.
    pub repave_stalls_deletion: bool,
    /// Mask the default of a sensitive variable, and show it as each cluster's own value.
    pub masks_defaults: bool,
    /// Whether the cluster profile for gateways has values for a proxy.
    pub gateways_have_proxy_values: bool,
    /// Selects what happens to the annotations in a request for a cluster.
    pub annotations: AnnotationUpdates,
    /// Refuse every update of a cluster's profiles while a repave awaits approval.
    pub repave_blocks_profile_updates: bool,
    /// Allow network and storage packs in an add-on profile.
    pub addons_hold_network_and_storage: bool,
    /// Give the packs of new profiles a tag such as `1.33.x` beside their version.
    pub stores_floating_tags: bool,
    /// Set `pack.namespace` to `palette-system` in the values that a request gives a profile.
    pub rewrites_pack_values: bool,
    /// Serve other default values for every built-in pack, under the same version and UID.
    pub repushes_packs: bool,
    /// Report in the validation routes that `k8s-dashboard` requires `nginx`, and `prometheus-operator` 8 worker CPUs.
    pub has_pack_constraints: bool,
    /// The HTTP status of the validation routes for profiles and new clusters: 200, 403 or 404.
    pub validation_status: u16,
}

/// Selects what happens to the annotations in a request for a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum AnnotationUpdates {
    /// They replace the stored annotations.
    #[default]
    Replace,
    /// They are added to the stored annotations, so no request removes one.
    Merge,
    /// Only the description is stored.
    Drop,
}

impl AnnotationUpdates {
    pub(super) fn update_annotations(
        self,
        stored: &mut Map<String, Value>,
        requested: Map<String, Value>,
    ) {
        if self == Self::Replace {
            stored.clear();
        }
        stored.extend(
            requested
                .into_iter()
                .filter(|(name, _)| self != Self::Drop || name == "description"),
        );
    }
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
            omits_node_ready: false,
            lists_profiles_without_updates: false,
            repaves_only_for_node_values: false,
            removes_unnamed_packs: false,
            repave_stalls_deletion: false,
            masks_defaults: false,
            gateways_have_proxy_values: true,
            annotations: AnnotationUpdates::Replace,
            repave_blocks_profile_updates: false,
            addons_hold_network_and_storage: true,
            stores_floating_tags: false,
            rewrites_pack_values: false,
            repushes_packs: false,
            has_pack_constraints: false,
            validation_status: 200,
        }
    }
}
