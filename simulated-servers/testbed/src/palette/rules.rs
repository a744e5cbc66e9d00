//! Settings for Palette behavior that is undocumented, or on which the sources conflict.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// Settings for undocumented Palette behavior. The defaults are lenient; see [`Rules::strict`].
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
    /// The HTTP status of the validation routes for profiles and new clusters: 200, 403, 404 or 500.
    pub validation_status: u16,
    /// Selects the scope in which Palette lets a request read gateways.
    pub gateway_reads: GatewayReads,
    /// Reject a new MAAS node pool without availability zones.
    pub requires_zones: bool,
    /// Report too few CPUs in the validation of every new cluster, although its creation succeeds.
    pub validation_rejects_clusters: bool,
    /// Omit the name from a cloud configuration's reference to its account.
    pub omits_account_name: bool,
    /// Omit the annotation `overlordUid` from clusters.
    pub omits_gateway_annotation: bool,
    /// Leave a gateway's cluster running after a reset.
    pub reset_keeps_cluster: bool,
    /// Omit the gateway's UID from its manifest.
    pub omits_manifest_uid: bool,
    /// The HTTP status of the route for a cluster's events: 200, 403 or 500.
    pub events_status: u16,
    /// Selects what happens to a node pool's minimum disk size.
    pub disk_size: DiskSize,
    /// Add a label to every cluster and node pool.
    pub adds_labels: bool,
    /// Omit both `status.ready` and `status.health` from a cluster's machines.
    pub omits_node_health: bool,
    /// Omit `status.health` from a cluster's overview.
    pub omits_cluster_health: bool,
    /// Keep a deleted machine in its node pool's list, in the state `Deleted`.
    pub lists_deleted_machines: bool,
    /// Report `isReady: false` for a running gateway.
    pub omits_gateway_ready: bool,
    /// Respond with 404 to the first request for a new cluster.
    pub hides_new_clusters: bool,
    /// Report the UID of a gateway's cluster two minutes after its creation.
    pub delays_gateway_cluster: bool,
    /// List a deleted cluster in searches for ten more minutes, in the state `Deleting`.
    pub search_lags: bool,
    /// Respond with 404 to every request for the repave status.
    pub omits_repave_status: bool,
    /// Keep a gateway's generated name when it gets its cloud account.
    pub keeps_gateway_name: bool,
    /// Require a repave approval for a change of SSH keys, NTP servers or a node pool's hardware, as for a profile.
    ///
    /// Palette stores the change, and replaces no node until the approval. Gateways need no approval.
    pub every_repave_needs_approval: bool,
    /// Report no status for a cluster's packs.
    pub omits_pack_status: bool,
    /// Selects what happens to a request that deletes a node.
    pub node_deletion: NodeDeletion,
    /// Replace a pool's nodes if the text of its health check override or its kubeadm override changes. Set it before
    /// you create a cluster.
    pub repaves_for_overrides: bool,
    /// Report the minimum as the size of an autoscaled pool. An update with that size keeps the pool's nodes.
    pub autoscaled_size_stays: bool,
    /// Give the summary of a cluster only one profile, which is an add-on if the cluster has one.
    pub summaries_name_one_profile: bool,
    /// Require `cluster.adminKubeconfigDownload` for the admin kubeconfig. Only the roles that may delete a cluster have it.
    pub restricts_admin_kubeconfig: bool,
    /// Require 3 to 33 characters in the name of a cluster.
    pub limits_cluster_names: bool,
    /// Reject a node pool of size 0, unless it is autoscaled.
    pub rejects_empty_pools: bool,
    /// Reject a schedule that patches the OS more than once an hour.
    pub limits_os_patching: bool,
    /// Reject an upgrade that leaves a pool with `skipK8sUpgrade` four minor versions behind.
    pub limits_worker_skew: bool,
    /// Lack the three routes that Palette 4.10 has removed: for a kubeconfig, a user search and a token refresh.
    pub lacks_older_routes: bool,
    /// Give every node the name of its Cluster API object, so that a node without a machine has a name too.
    pub names_pending_nodes: bool,
    /// Replace a pool's nodes if its labels, taints or annotations change. Set it before you create a cluster.
    pub repaves_for_node_labels: bool,
    /// Store the size of a pool without autoscaling as its minimum and maximum.
    pub stores_fixed_bounds: bool,
}

/// Selects what happens to a request that deletes a node of a MAAS cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum NodeDeletion {
    /// The node is drained, its machine is released, and the pool gets a successor.
    #[default]
    Replace,
    /// The request fails with 405.
    Refuse,
    /// The request succeeds, and has no effect.
    Ignore,
    /// The node is no longer listed, but keeps running on its machine.
    Hide,
}

/// Selects the scope in which a request may read gateways. The user also needs the permission in that scope.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum GatewayReads {
    /// A request may name a project.
    #[default]
    Any,
    /// A request must name a project.
    Project,
    /// A request must not name a project.
    Tenant,
}

/// Selects what happens to the `minDiskSizeInGB` of a node pool.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DiskSize {
    /// It is stored as it was sent.
    #[default]
    Keep,
    /// It is never stored.
    Drop,
    /// It is 60 if the request has none.
    Default,
}

/// The label that [`Rules::adds_labels`] adds.
pub(super) const ADDED_LABEL: (&str, &str) = ("managed-by", "palette");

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

impl Rules {
    /// Returns the rules under which the simulator does everything that public sources say of a real Palette.
    #[must_use]
    pub fn strict() -> Self {
        Self {
            autoscaled_size_stays: true,
            drops_unknown_fields: true,
            every_repave_needs_approval: true,
            gateways_shrink: false,
            limits_cluster_names: true,
            limits_os_patching: true,
            limits_worker_skew: true,
            lacks_older_routes: true,
            null_lists: true,
            rejects_empty_pools: true,
            repaves_for_overrides: true,
            requires_zones: true,
            reset_keeps_cluster: true,
            restricts_admin_kubeconfig: true,
            summaries_name_one_profile: true,
            ..Self::default()
        }
    }

    /// Returns these rules with the values that `changes` has.
    pub(super) fn with_changes(self, changes: &Map<String, Value>) -> serde_json::Result<Self> {
        let mut rules = serde_json::to_value(self)?;
        for (name, value) in changes {
            rules[name] = value.clone();
        }
        serde_json::from_value(rules)
    }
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
            gateway_reads: GatewayReads::Any,
            requires_zones: false,
            validation_rejects_clusters: false,
            omits_account_name: false,
            omits_gateway_annotation: false,
            reset_keeps_cluster: false,
            omits_manifest_uid: false,
            events_status: 200,
            disk_size: DiskSize::Keep,
            adds_labels: false,
            omits_node_health: false,
            omits_cluster_health: false,
            lists_deleted_machines: false,
            omits_gateway_ready: false,
            hides_new_clusters: false,
            delays_gateway_cluster: false,
            search_lags: false,
            omits_repave_status: false,
            keeps_gateway_name: false,
            every_repave_needs_approval: false,
            omits_pack_status: false,
            node_deletion: NodeDeletion::Replace,
            repaves_for_overrides: false,
            autoscaled_size_stays: false,
            summaries_name_one_profile: false,
            restricts_admin_kubeconfig: false,
            limits_cluster_names: false,
            rejects_empty_pools: false,
            limits_os_patching: false,
            limits_worker_skew: false,
            lacks_older_routes: false,
            names_pending_nodes: false,
            repaves_for_node_labels: false,
            stores_fixed_bounds: false,
        }
    }
}
