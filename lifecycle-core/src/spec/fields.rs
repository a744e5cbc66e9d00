//! Table of all document fields: whether each can be updated, and which nodes a change replaces.
//!
//! Revisions, [`rebuilds`](super::rebuilds()), previews, Cluster API template names and the driver's updates all use this
//! table. A test checks it against the JSON schemas.

use crate::ManagedBy;

/// How an update of a Palette cluster handles a change to a document field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edit {
    /// The change is applied to the cluster.
    CarriedOut,
    /// The update fails before it changes anything. The string explains how to make the change manually.
    Refused(&'static str),
    /// The field is not stored in Palette. It is only used to find, create or validate the cluster, and the string
    /// explains why. A non-default value produces a warning.
    OnlyRead(&'static str),
}

/// Which nodes are replaced when the value of a document field changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Replaces {
    /// No nodes are replaced.
    Nothing,
    /// The nodes of the pool that contains the field are replaced.
    Pool,
    /// The control-plane nodes are replaced.
    ControlPlane,
    /// All nodes of the cluster are replaced.
    All,
}

/// What an edit of a field does to a running cluster.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum EditEffect {
    /// The cluster gets the new value, and keeps its nodes.
    InPlace,
    /// The cluster gets the new value by replacing these nodes.
    ReplacesNodes(Replaces),
    /// Only nodes that are created later get the new value. The string gives the reason.
    FutureNodes(&'static str),
    /// The cluster stays as it is. The string gives the reason.
    NoEffect(&'static str),
    /// The update fails before it changes anything. The string says what to do instead.
    Refused(&'static str),
}

impl EditEffect {
    const fn replacing(nodes: Replaces) -> Self {
        match nodes {
            Replaces::Nothing => Self::InPlace,
            nodes => Self::ReplacesNodes(nodes),
        }
    }
}

/// Describes one field of the cluster document and the effect of changing it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field {
    /// JSON pointer of the field, where `*` matches any list index.
    pub path: &'static str,
    /// How an update of a Palette cluster handles a change to this field.
    pub edit: Edit,
    palette: Replaces,
    cluster_api: EditEffect,
    engine: Replaces,
}

impl Field {
    /// Returns which nodes a back end replaces when this field changes.
    ///
    /// ```
    /// # mod palette_maas { pub use lifecycle_core as lifecycle; }
    /// use palette_maas::lifecycle::ManagedBy;
    /// use palette_maas::lifecycle::spec::{Field, Replaces};
    ///
    /// let labels = Field::of_cluster("/workers/0/labels").unwrap();
    /// assert_eq!(labels.replaces(ManagedBy::Palette), Replaces::Nothing);
    /// assert_eq!(labels.replaces(ManagedBy::ClusterApi), Replaces::Pool);
    /// ```
    #[must_use]
    pub const fn replaces(&self, by: ManagedBy) -> Replaces {
        match by {
            ManagedBy::Palette => self.palette,
            ManagedBy::ClusterApi => match self.cluster_api {
                EditEffect::ReplacesNodes(nodes) => nodes,
                _ => Replaces::Nothing,
            },
            ManagedBy::Engine => self.engine,
        }
    }

    /// Returns what an edit of this field does to a running cluster of a back end.
    #[doc(hidden)]
    #[must_use]
    pub const fn effect(&self, by: ManagedBy) -> EditEffect {
        match (by, self.edit) {
            (ManagedBy::ClusterApi, _) => self.cluster_api,
            (ManagedBy::Palette, Refused(remedy)) => EditEffect::Refused(remedy),
            (ManagedBy::Palette, OnlyRead(reason)) => EditEffect::NoEffect(reason),
            _ => EditEffect::replacing(self.replaces(by)),
        }
    }

    /// States the effect of a field that Cluster API neither changes in place nor applies by replacing nodes.
    const fn on_cluster_api(mut self, effect: EditEffect) -> Self {
        self.cluster_api = effect;
        self
    }

    /// Looks up a field of the cluster document by JSON pointer. A pointer to a nested value, such as a single label,
    /// returns the enclosing field.
    #[must_use]
    pub fn of_cluster(pointer: &str) -> Option<&'static Self> {
        let fields = CLUSTER_FIELDS.iter();
        let around = fields.filter(|field| field_contains_pointer(field.path, pointer));
        around.max_by_key(|field| field.path.len())
    }
}

impl Edit {
    /// Returns how an update handles a change at this JSON pointer of a cluster document, or `None` for an unknown
    /// field.
    ///
    /// ```
    /// # mod palette_maas { pub use lifecycle_core as lifecycle; }
    /// use palette_maas::lifecycle::spec::Edit;
    ///
    /// assert_eq!(Edit::of("/workers/0/size"), Some(Edit::CarriedOut));
    /// assert!(matches!(Edit::of("/domain"), Some(Edit::Refused(_))));
    /// ```
    #[must_use]
    pub fn of(pointer: &str) -> Option<Self> {
        Field::of_cluster(pointer).map(|field| field.edit)
    }
}

/// Returns whether `pointer` refers to this field or to a value nested in it.
fn field_contains_pointer(field: &str, pointer: &str) -> bool {
    let mut tokens = pointer.split('/');
    field.split('/').all(|wanted| {
        tokens
            .next()
            .is_some_and(|token| wanted == "*" || wanted == token)
    })
}

use Edit::{CarriedOut, OnlyRead, Refused};

/// The nodes that Palette, Cluster API and the engine replace, in that order.
type ReplacesByBackend = [Replaces; 3];

const REPLACES_NOTHING: ReplacesByBackend = [Replaces::Nothing; 3];
const REPLACES_ALL: ReplacesByBackend = [Replaces::All; 3];
/// For cluster profile fields, which Cluster API does not use.
const REPLACES_ALL_EXCEPT_ON_CAPI: ReplacesByBackend =
    [Replaces::All, Replaces::Nothing, Replaces::All];
/// For fields that Palette takes from the cluster profile instead.
const REPLACES_ALL_EXCEPT_ON_PALETTE: ReplacesByBackend =
    [Replaces::Nothing, Replaces::All, Replaces::All];
const REPLACES_POOL: ReplacesByBackend = [Replaces::Pool; 3];
/// For fields that are not part of Cluster API's machine template.
const REPLACES_POOL_EXCEPT_ON_CAPI: ReplacesByBackend =
    [Replaces::Pool, Replaces::Nothing, Replaces::Pool];
/// For fields in the kubeadm configuration, which a node reads only when it joins.
const KUBEADM_REPLACES_POOL: ReplacesByBackend =
    [Replaces::Nothing, Replaces::Pool, Replaces::Nothing];
const KUBEADM_REPLACES_CONTROL_PLANE: ReplacesByBackend =
    [Replaces::Nothing, Replaces::ControlPlane, Replaces::Nothing];

/// For fields that only the Cluster API MAAS provider supports.
const PROVIDER_REPLACES_POOL: ReplacesByBackend =
    [Replaces::Nothing, Replaces::Pool, Replaces::Nothing];

const fn field_row(path: &'static str, edit: Edit, whose: ReplacesByBackend) -> Field {
    let [palette, cluster_api, engine] = whose;
    Field {
        path,
        edit,
        palette,
        cluster_api: EditEffect::replacing(cluster_api),
        engine,
    }
}

const NEEDS_NEW_CLUSTER: Edit =
    Refused("create a new cluster, because Palette cannot change this on an existing cluster");
const NEEDS_NEW_PROFILE_VERSION: Edit =
    Refused("choose a version of the cluster profile that has this Kubernetes version");
const CUSTOM_STRATEGY_REFUSED: Edit =
    Refused("use `expand_first` or `contract_first` for the control plane");
const IN_MEMORY_REFUSED: Edit =
    Refused("use `managed_by: cluster_api`, because Palette cannot deploy nodes in memory");
const PALETTE_IGNORES_DRAIN: Edit = OnlyRead("Palette uses its own drain settings");
const PALETTE_IGNORES_ERASE: Edit =
    OnlyRead("Palette releases machines with the disk erasure settings of MAAS");
const PALETTE_IGNORES_SPREAD: Edit =
    OnlyRead("Palette spreads nodes only across availability zones");
const PALETTE_IGNORES_ON_NO_SPARE: Edit = OnlyRead(
    "it is only checked before an update starts, and Palette always waits for a spare machine",
);

const ONLY_PALETTE: EditEffect = EditEffect::NoEffect("only Palette uses this field");
const ONLY_VALIDATED: EditEffect = EditEffect::NoEffect("it is only used to validate the document");
const IDENTIFIES_CLUSTER: EditEffect =
    EditEffect::NoEffect("another value refers to another cluster");
const PROVIDER_IGNORES: EditEffect =
    EditEffect::NoEffect("the MAAS provider has no such setting for bare-metal machines");
const READ_AT_CREATION: EditEffect = EditEffect::Refused(
    "revert the field, or create a new cluster: kubeadm reads it only at creation",
);
const ZONES_OF_NEW_NODES: EditEffect =
    EditEffect::FutureNodes("Cluster API moves no control-plane node to another zone");
const DOMAIN_IS_FIXED: EditEffect =
    EditEffect::Refused("create a new cluster, because the MAAS provider forbids a new domain");
const NEEDS_MANIFESTS: EditEffect =
    EditEffect::Refused("list the add-on's Kubernetes manifests in `addons`");
const NEEDS_NAMED_STRATEGY: EditEffect =
    EditEffect::Refused("use `expand_first` or `contract_first` for the control plane");

/// All fields of the cluster document, with the effect of changing each one.
pub const CLUSTER_FIELDS: &[Field] = &[
    field_row(
        "/schema_version",
        OnlyRead("it only selects the document format"),
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_VALIDATED),
    field_row(
        "/name",
        OnlyRead(
            "the name identifies the cluster, so a different name refers to a different cluster",
        ),
        REPLACES_NOTHING,
    )
    .on_cluster_api(IDENTIFIES_CLUSTER),
    field_row("/description", CarriedOut, REPLACES_NOTHING),
    field_row("/tags", CarriedOut, REPLACES_NOTHING),
    field_row("/managed_by", NEEDS_NEW_CLUSTER, REPLACES_NOTHING)
        .on_cluster_api(IDENTIFIES_CLUSTER),
    field_row(
        "/project",
        OnlyRead("it only selects where the cluster is looked for, so another project refers to another cluster"),
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row("/deletion_protection", CarriedOut, REPLACES_NOTHING),
    field_row(
        "/cluster_profile/name",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/uid",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/version",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/packs/*/name",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/packs/*/tag",
        NEEDS_NEW_PROFILE_VERSION,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/packs/*/values",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/packs/*/presets",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/packs/*/patch",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/packs/*/append",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/variables",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/scope",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cluster_profile/secret_variables",
        CarriedOut,
        REPLACES_ALL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row("/addon_profiles/*/name", CarriedOut, REPLACES_NOTHING)
        .on_cluster_api(NEEDS_MANIFESTS),
    field_row("/addon_profiles/*/version", CarriedOut, REPLACES_NOTHING)
        .on_cluster_api(NEEDS_MANIFESTS),
    field_row("/addon_profiles/*/scope", CarriedOut, REPLACES_NOTHING)
        .on_cluster_api(NEEDS_MANIFESTS),
    field_row(
        "/addon_profiles/*/packs/*/name",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(NEEDS_MANIFESTS),
    field_row(
        "/addon_profiles/*/packs/*/tag",
        Refused("choose a version of the add-on profile that has this pack version"),
        REPLACES_NOTHING,
    )
    .on_cluster_api(NEEDS_MANIFESTS),
    field_row(
        "/addon_profiles/*/packs/*/values",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(NEEDS_MANIFESTS),
    field_row(
        "/addon_profiles/*/packs/*/presets",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(NEEDS_MANIFESTS),
    field_row(
        "/addon_profiles/*/packs/*/patch",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(NEEDS_MANIFESTS),
    field_row(
        "/addon_profiles/*/packs/*/append",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(NEEDS_MANIFESTS),
    field_row("/addon_profiles/*/variables", CarriedOut, REPLACES_NOTHING)
        .on_cluster_api(NEEDS_MANIFESTS),
    field_row("/cloud_account/name", NEEDS_NEW_CLUSTER, REPLACES_NOTHING)
        .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cloud_account/gateway",
        NEEDS_NEW_CLUSTER,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/cloud_account/maas_url",
        Refused(
            "change the account's URL in Palette first, because other clusters may use the account",
        ),
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row("/domain", NEEDS_NEW_CLUSTER, REPLACES_NOTHING).on_cluster_api(DOMAIN_IS_FIXED),
    field_row(
        "/image",
        OnlyRead("the OS pack of the cluster profile selects the image"),
        REPLACES_ALL_EXCEPT_ON_PALETTE,
    ),
    field_row(
        "/kubernetes_version",
        NEEDS_NEW_PROFILE_VERSION,
        REPLACES_ALL,
    ),
    field_row("/ssh_keys", CarriedOut, REPLACES_ALL),
    field_row("/ntp_servers", CarriedOut, REPLACES_ALL),
    field_row("/vm_hosts", CarriedOut, REPLACES_NOTHING),
    field_row(
        "/network/machine_subnet",
        NEEDS_NEW_CLUSTER,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_VALIDATED),
    field_row("/network/pod_cidr", NEEDS_NEW_CLUSTER, REPLACES_NOTHING)
        .on_cluster_api(READ_AT_CREATION),
    field_row("/network/service_cidr", NEEDS_NEW_CLUSTER, REPLACES_NOTHING)
        .on_cluster_api(READ_AT_CREATION),
    field_row(
        "/network/vip",
        OnlyRead("MAAS assigns the IP address of the API server"),
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_VALIDATED),
    field_row(
        "/network/node_mask",
        OnlyRead("the values of the profile's Kubernetes pack set the node mask"),
        KUBEADM_REPLACES_CONTROL_PLANE,
    ),
    field_row(
        "/network/routable_pods",
        OnlyRead("it is only used to validate IP address ranges"),
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_VALIDATED),
    // Cluster API uses its own name for the control plane.
    field_row(
        "/control_plane/name",
        NEEDS_NEW_CLUSTER,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    ),
    field_row("/control_plane/size", CarriedOut, REPLACES_NOTHING),
    field_row(
        "/control_plane/machines/resource_pool",
        CarriedOut,
        REPLACES_POOL,
    ),
    field_row(
        "/control_plane/machines/availability_zones",
        CarriedOut,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ZONES_OF_NEW_NODES),
    field_row(
        "/control_plane/machines/spread_by",
        PALETTE_IGNORES_SPREAD,
        REPLACES_NOTHING,
    )
    .on_cluster_api(PROVIDER_IGNORES),
    field_row("/control_plane/machines/min_cpu", CarriedOut, REPLACES_POOL),
    field_row(
        "/control_plane/machines/min_memory_mib",
        CarriedOut,
        REPLACES_POOL,
    ),
    field_row(
        "/control_plane/machines/min_disk_gb",
        CarriedOut,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(PROVIDER_IGNORES),
    field_row(
        "/control_plane/machines/arch",
        CarriedOut,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(PROVIDER_IGNORES),
    field_row("/control_plane/machines/tags", CarriedOut, REPLACES_POOL),
    field_row(
        "/control_plane/in_memory",
        IN_MEMORY_REFUSED,
        PROVIDER_REPLACES_POOL,
    ),
    field_row("/control_plane/on_vm_hosts", CarriedOut, REPLACES_POOL),
    field_row(
        "/control_plane/rolling_update",
        CarriedOut,
        REPLACES_NOTHING,
    ),
    field_row(
        "/control_plane/rolling_update/custom/max_surge",
        CUSTOM_STRATEGY_REFUSED,
        REPLACES_NOTHING,
    )
    .on_cluster_api(NEEDS_NAMED_STRATEGY),
    field_row(
        "/control_plane/rolling_update/custom/max_unavailable",
        CUSTOM_STRATEGY_REFUSED,
        REPLACES_NOTHING,
    )
    .on_cluster_api(NEEDS_NAMED_STRATEGY),
    field_row(
        "/control_plane/on_no_spare",
        PALETTE_IGNORES_ON_NO_SPARE,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_VALIDATED),
    field_row(
        "/control_plane/drain_deadline_s",
        PALETTE_IGNORES_DRAIN,
        REPLACES_NOTHING,
    ),
    field_row(
        "/control_plane/on_drain_deadline",
        PALETTE_IGNORES_DRAIN,
        REPLACES_NOTHING,
    ),
    field_row(
        "/control_plane/erase",
        PALETTE_IGNORES_ERASE,
        REPLACES_NOTHING,
    )
    .on_cluster_api(PROVIDER_IGNORES),
    field_row("/control_plane/labels", CarriedOut, KUBEADM_REPLACES_POOL),
    field_row("/control_plane/annotations", CarriedOut, REPLACES_NOTHING)
        .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/control_plane/taints/*/key",
        CarriedOut,
        KUBEADM_REPLACES_POOL,
    ),
    field_row(
        "/control_plane/taints/*/value",
        CarriedOut,
        KUBEADM_REPLACES_POOL,
    ),
    field_row(
        "/control_plane/taints/*/effect",
        CarriedOut,
        KUBEADM_REPLACES_POOL,
    ),
    field_row(
        "/control_plane/allow_workloads",
        CarriedOut,
        KUBEADM_REPLACES_POOL,
    ),
    field_row(
        "/control_plane/allow_large_control_plane",
        OnlyRead("it is only used to validate the control plane's size"),
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_VALIDATED),
    field_row(
        "/control_plane/max_unhealthy",
        OnlyRead("Palette uses its own limit for replacing unhealthy nodes"),
        REPLACES_NOTHING,
    ),
    field_row(
        "/control_plane/health_check_override",
        CarriedOut,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    // Renaming a pool replaces it.
    field_row("/workers/*/name", CarriedOut, REPLACES_POOL),
    field_row("/workers/*/size", CarriedOut, REPLACES_NOTHING),
    field_row("/workers/*/min_size", CarriedOut, REPLACES_NOTHING),
    field_row("/workers/*/max_size", CarriedOut, REPLACES_NOTHING),
    // `remove_first` and `update_order` only control how other changes are applied.
    field_row("/workers/*/remove_first", CarriedOut, REPLACES_NOTHING),
    field_row("/update_order", CarriedOut, REPLACES_NOTHING),
    field_row("/max_lost", CarriedOut, REPLACES_NOTHING),
    field_row(
        "/workers/*/machines/resource_pool",
        CarriedOut,
        REPLACES_POOL,
    ),
    field_row(
        "/workers/*/machines/availability_zones",
        CarriedOut,
        REPLACES_POOL,
    ),
    field_row(
        "/workers/*/machines/spread_by",
        PALETTE_IGNORES_SPREAD,
        REPLACES_NOTHING,
    )
    .on_cluster_api(PROVIDER_IGNORES),
    field_row("/workers/*/machines/min_cpu", CarriedOut, REPLACES_POOL),
    field_row(
        "/workers/*/machines/min_memory_mib",
        CarriedOut,
        REPLACES_POOL,
    ),
    field_row(
        "/workers/*/machines/min_disk_gb",
        CarriedOut,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(PROVIDER_IGNORES),
    field_row(
        "/workers/*/machines/arch",
        CarriedOut,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(PROVIDER_IGNORES),
    field_row("/workers/*/machines/tags", CarriedOut, REPLACES_POOL),
    field_row(
        "/workers/*/in_memory",
        IN_MEMORY_REFUSED,
        PROVIDER_REPLACES_POOL,
    ),
    field_row("/workers/*/on_vm_hosts", CarriedOut, REPLACES_POOL),
    field_row("/workers/*/rolling_update", CarriedOut, REPLACES_NOTHING),
    field_row(
        "/workers/*/rolling_update/custom/max_surge",
        CarriedOut,
        REPLACES_NOTHING,
    ),
    field_row(
        "/workers/*/rolling_update/custom/max_unavailable",
        CarriedOut,
        REPLACES_NOTHING,
    ),
    field_row(
        "/workers/*/on_no_spare",
        PALETTE_IGNORES_ON_NO_SPARE,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_VALIDATED),
    field_row(
        "/workers/*/max_parallel",
        OnlyRead("Palette takes the number of nodes to replace at a time from `rolling_update`"),
        REPLACES_NOTHING,
    ),
    field_row(
        "/workers/*/node_repave_interval_s",
        CarriedOut,
        REPLACES_NOTHING,
    ),
    // Clearing `skip_update` replaces the nodes that skipped an update.
    field_row("/workers/*/skip_update", CarriedOut, REPLACES_POOL),
    field_row(
        "/workers/*/max_unhealthy",
        OnlyRead("Palette uses its own limit for replacing unhealthy nodes"),
        REPLACES_NOTHING,
    ),
    field_row(
        "/workers/*/drain_deadline_s",
        PALETTE_IGNORES_DRAIN,
        REPLACES_NOTHING,
    ),
    field_row(
        "/workers/*/on_drain_deadline",
        PALETTE_IGNORES_DRAIN,
        REPLACES_NOTHING,
    ),
    field_row("/workers/*/erase", PALETTE_IGNORES_ERASE, REPLACES_NOTHING)
        .on_cluster_api(PROVIDER_IGNORES),
    field_row("/workers/*/labels", CarriedOut, KUBEADM_REPLACES_POOL),
    field_row("/workers/*/annotations", CarriedOut, REPLACES_NOTHING).on_cluster_api(ONLY_PALETTE),
    field_row("/workers/*/taints/*/key", CarriedOut, KUBEADM_REPLACES_POOL),
    field_row(
        "/workers/*/taints/*/value",
        CarriedOut,
        KUBEADM_REPLACES_POOL,
    ),
    field_row(
        "/workers/*/taints/*/effect",
        CarriedOut,
        KUBEADM_REPLACES_POOL,
    ),
    field_row(
        "/workers/*/health_check_override",
        CarriedOut,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/workers/*/kubeadm_override",
        CarriedOut,
        REPLACES_POOL_EXCEPT_ON_CAPI,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/addons",
        OnlyRead("Palette installs only the packs of the cluster profile"),
        REPLACES_NOTHING,
    ),
    field_row(
        "/features/machine_management/schedule",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/machine_management/patch_on_boot",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/machine_management/reboot_if_required",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/scan_policy/kube_bench/schedule",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/scan_policy/kube_hunter/schedule",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/scan_policy/sonobuoy/schedule",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/backup_policy/location",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/backup_policy/schedule",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/backup_policy/prefix",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/backup_policy/ttl_hours",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/backup_policy/namespaces",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/backup_policy/include_all_disks",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/features/backup_policy/include_cluster_resources",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row("/time_zone", CarriedOut, REPLACES_NOTHING).on_cluster_api(ONLY_PALETTE),
    field_row("/pause_agent_upgrades", CarriedOut, REPLACES_NOTHING).on_cluster_api(ONLY_PALETTE),
    field_row("/namespaces/*/name", CarriedOut, REPLACES_NOTHING).on_cluster_api(ONLY_PALETTE),
    field_row("/namespaces/*/cpu_cores", CarriedOut, REPLACES_NOTHING).on_cluster_api(ONLY_PALETTE),
    field_row("/namespaces/*/memory_mib", CarriedOut, REPLACES_NOTHING)
        .on_cluster_api(ONLY_PALETTE),
    field_row("/namespaces/*/gpu_limit", CarriedOut, REPLACES_NOTHING).on_cluster_api(ONLY_PALETTE),
    field_row("/role_bindings/*/role", CarriedOut, REPLACES_NOTHING).on_cluster_api(ONLY_PALETTE),
    field_row("/role_bindings/*/role_kind", CarriedOut, REPLACES_NOTHING)
        .on_cluster_api(ONLY_PALETTE),
    field_row("/role_bindings/*/namespace", CarriedOut, REPLACES_NOTHING)
        .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/role_bindings/*/subjects/*/kind",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/role_bindings/*/subjects/*/name",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
    field_row(
        "/role_bindings/*/subjects/*/namespace",
        CarriedOut,
        REPLACES_NOTHING,
    )
    .on_cluster_api(ONLY_PALETTE),
];

/// All fields of the machine pools document as JSON pointers, each with the machines that a change replaces.
pub const POOLS_FIELDS: &[(&str, Replaces)] = &[
    ("/schema_version", Replaces::Nothing),
    ("/name", Replaces::Nothing),
    ("/max_concurrent_deploys", Replaces::Nothing),
    ("/max_lost", Replaces::Nothing),
    ("/kubernetes/kubeconfig", Replaces::Nothing),
    ("/kubernetes/context", Replaces::Nothing),
    ("/maintenance_windows/*/days", Replaces::Nothing),
    ("/maintenance_windows/*/start", Replaces::Nothing),
    ("/maintenance_windows/*/duration_s", Replaces::Nothing),
    ("/maintenance_windows/*/time_zone", Replaces::Nothing),
    // Renaming a pool replaces it.
    ("/pools/*/name", Replaces::Pool),
    ("/pools/*/size", Replaces::Nothing),
    ("/pools/*/min_size", Replaces::Nothing),
    ("/pools/*/max_size", Replaces::Nothing),
    ("/pools/*/machines/resource_pool", Replaces::Nothing),
    // Only machines outside the new zones are replaced.
    ("/pools/*/machines/availability_zones", Replaces::Pool),
    ("/pools/*/machines/min_cpu", Replaces::Nothing),
    ("/pools/*/machines/min_memory_mib", Replaces::Nothing),
    ("/pools/*/machines/min_disk_gb", Replaces::Nothing),
    ("/pools/*/machines/arch", Replaces::Nothing),
    ("/pools/*/machines/tags", Replaces::Nothing),
    ("/pools/*/image", Replaces::Pool),
    ("/pools/*/user_data", Replaces::Pool),
    ("/pools/*/user_data_secrets", Replaces::Nothing),
    ("/pools/*/in_memory", Replaces::Pool),
    ("/pools/*/tests", Replaces::Nothing),
    ("/pools/*/rolling_update", Replaces::Nothing),
    (
        "/pools/*/rolling_update/custom/max_surge",
        Replaces::Nothing,
    ),
    (
        "/pools/*/rolling_update/custom/max_unavailable",
        Replaces::Nothing,
    ),
    ("/pools/*/max_parallel", Replaces::Nothing),
    ("/pools/*/same_machine", Replaces::Nothing),
    ("/pools/*/keep_disks", Replaces::Nothing),
    ("/pools/*/erase", Replaces::Nothing),
    ("/pools/*/ready/port", Replaces::Nothing),
    ("/pools/*/ready/within_s", Replaces::Nothing),
    ("/pools/*/ready/replace_after_s", Replaces::Nothing),
    ("/pools/*/repair/restart_after_s", Replaces::Nothing),
    ("/pools/*/repair/power_cycle_after_s", Replaces::Nothing),
    ("/pools/*/repair/test_after_s", Replaces::Nothing),
    ("/pools/*/repair/tests", Replaces::Nothing),
    ("/pools/*/repair/max_unhealthy", Replaces::Nothing),
    ("/pools/*/repair/restart_label", Replaces::Nothing),
    ("/pools/*/repair/replace_label", Replaces::Nothing),
    ("/pools/*/repair/fence", Replaces::Nothing),
    ("/pools/*/drain_deadline_s", Replaces::Nothing),
    ("/pools/*/on_drain_deadline", Replaces::Nothing),
];
