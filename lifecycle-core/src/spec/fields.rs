//! The table of all fields of documents: what an update makes of an edit, and whose nodes another meaning replaces.
//!
//! Everything that has to know either of a cluster reads it here: revisions, [`rebuilds`](super::rebuilds), previews, the names of Cluster API's templates and the
//! changes that the driver sends. A test holds the rows against the schemas.

use crate::ManagedBy;

/// What an update through Palette makes of an edit of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edit {
    /// It is carried out.
    CarriedOut,
    /// It is refused before anything is done; the text says how to do it by hand.
    Refused(&'static str),
    /// Nothing of the running cluster holds the field: it is read when a cluster is found, created or judged. The text says why. A value
    /// other than the default is a warning.
    OnlyRead(&'static str),
}

/// Whose nodes are replaced when a field gets another meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Replaces {
    /// Nobody's.
    Nothing,
    /// Those of the pool that the field belongs to.
    Pool,
    /// Those of the control plane.
    ControlPlane,
    /// All nodes of the cluster.
    All,
}

/// A field of a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field {
    /// Its JSON pointer; `*` is any place in a list.
    pub path: &'static str,
    /// What an update through Palette makes of an edit.
    pub edit: Edit,
    palette: Replaces,
    cluster_api: Replaces,
    engine: Replaces,
}

impl Field {
    /// Whose nodes another meaning of the field replaces.
    ///
    /// ```
    /// use lifecycle_core::ManagedBy;
    /// use lifecycle_core::spec::{Field, Replaces};
    ///
    /// let labels = Field::of_cluster("/workers/0/labels").unwrap();
    /// assert_eq!(labels.replaces(ManagedBy::Palette), Replaces::Nothing);
    /// assert_eq!(labels.replaces(ManagedBy::ClusterApi), Replaces::Pool);
    /// ```
    #[must_use]
    pub const fn replaces(&self, by: ManagedBy) -> Replaces {
        match by {
            ManagedBy::Palette => self.palette,
            ManagedBy::ClusterApi => self.cluster_api,
            ManagedBy::Engine => self.engine,
        }
    }

    /// The field of a cluster's document at this place (a JSON pointer), or that lies around it, as `labels` around a label.
    #[must_use]
    pub fn of_cluster(pointer: &str) -> Option<&'static Self> {
        let fields = CLUSTER_FIELDS.iter();
        let around = fields.filter(|field| holds(field.path, pointer));
        around.max_by_key(|field| field.path.len())
    }
}

impl Edit {
    /// What is made of an edit at this place of a cluster's document (a JSON pointer); `None` if no field is there.
    ///
    /// ```
    /// use lifecycle_core::spec::Edit;
    ///
    /// assert_eq!(Edit::of("/workers/0/size"), Some(Edit::CarriedOut));
    /// assert!(matches!(Edit::of("/domain"), Some(Edit::Refused(_))));
    /// ```
    #[must_use]
    pub fn of(pointer: &str) -> Option<Self> {
        Field::of_cluster(pointer).map(|field| field.edit)
    }
}

/// Whether a place is this field or lies in it, as a label lies in `labels`.
fn holds(field: &str, pointer: &str) -> bool {
    let mut tokens = pointer.split('/');
    field.split('/').all(|wanted| {
        tokens
            .next()
            .is_some_and(|token| wanted == "*" || wanted == token)
    })
}

use Edit::{CarriedOut, OnlyRead, Refused};

/// Whose nodes are replaced through Palette, through Cluster API, and by the engine.
type Whose = [Replaces; 3];

const NOBODY: Whose = [Replaces::Nothing; 3];
const ALL: Whose = [Replaces::All; 3];
/// Cluster API has no profiles.
const BY_PROFILE: Whose = [Replaces::All, Replaces::Nothing, Replaces::All];
/// The profile of Palette decides.
const WITHOUT_PROFILE: Whose = [Replaces::Nothing, Replaces::All, Replaces::All];
const POOL: Whose = [Replaces::Pool; 3];
/// Cluster API's provider makes no machine by it.
const NOT_BY_PROVIDER: Whose = [Replaces::Pool, Replaces::Nothing, Replaces::Pool];
/// Only kubeadm's settings hold it, which a node reads once.
const BY_KUBEADM: Whose = [Replaces::Nothing, Replaces::Pool, Replaces::Nothing];
const CONTROL_PLANE_BY_KUBEADM: Whose =
    [Replaces::Nothing, Replaces::ControlPlane, Replaces::Nothing];

/// Only Cluster API's provider has it.
const BY_PROVIDER: Whose = [Replaces::Nothing, Replaces::Pool, Replaces::Nothing];

const fn row(path: &'static str, edit: Edit, whose: Whose) -> Field {
    let [palette, cluster_api, engine] = whose;
    Field {
        path,
        edit,
        palette,
        cluster_api,
        engine,
    }
}

const NEW_CLUSTER: Edit =
    Refused("Palette cannot change it on a cluster that stands: create another cluster");
const NEW_PROFILE: Edit = Refused("choose the version of the cluster profile that brings it");
const TWO_STRATEGIES: Edit = Refused("a control plane takes expand_first or contract_first");
const NOT_FROM_MEMORY: Edit =
    Refused("Palette installs nodes on their disks: nodes run from memory through Cluster API");
const NO_DRAIN: Edit = OnlyRead("Palette drains nodes by its own rules");
const NO_ERASE: Edit = OnlyRead("Palette releases machines as the settings of MAAS say");
const NO_SPREAD: Edit = OnlyRead("Palette spreads nodes over zones, and no finer");
const NO_SPARE: Edit =
    OnlyRead("a request is judged by it; Palette itself always waits for a spare machine");

/// Every field of a cluster's document.
pub const CLUSTER_FIELDS: &[Field] = &[
    row(
        "/schema_version",
        OnlyRead("it tells how the document is to be read"),
        NOBODY,
    ),
    row(
        "/name",
        OnlyRead("a cluster is found by its name: another name describes another cluster"),
        NOBODY,
    ),
    row("/description", CarriedOut, NOBODY),
    row("/tags", CarriedOut, NOBODY),
    row("/managed_by", NEW_CLUSTER, NOBODY),
    row("/cluster_profile/name", CarriedOut, BY_PROFILE),
    row("/cluster_profile/uid", CarriedOut, BY_PROFILE),
    row("/cluster_profile/version", CarriedOut, BY_PROFILE),
    row("/cluster_profile/packs/*/name", CarriedOut, BY_PROFILE),
    row("/cluster_profile/packs/*/tag", NEW_PROFILE, BY_PROFILE),
    row("/cluster_profile/packs/*/values", CarriedOut, BY_PROFILE),
    row("/cluster_profile/variables", CarriedOut, BY_PROFILE),
    row("/cloud_account/name", NEW_CLUSTER, NOBODY),
    row("/cloud_account/gateway", NEW_CLUSTER, NOBODY),
    row("/domain", NEW_CLUSTER, NOBODY),
    row(
        "/image",
        OnlyRead("the OS pack of the cluster profile decides which image nodes get"),
        WITHOUT_PROFILE,
    ),
    row("/kubernetes_version", NEW_PROFILE, ALL),
    row("/ssh_keys", CarriedOut, ALL),
    row("/ntp_servers", CarriedOut, ALL),
    row("/vm_hosts", CarriedOut, NOBODY),
    row("/network/machine_subnet", NEW_CLUSTER, NOBODY),
    row("/network/pod_cidr", NEW_CLUSTER, NOBODY),
    row("/network/service_cidr", NEW_CLUSTER, NOBODY),
    row(
        "/network/vip",
        OnlyRead("MAAS gives the API server its address"),
        NOBODY,
    ),
    row(
        "/network/node_mask",
        OnlyRead("the values of the profile's Kubernetes pack decide"),
        CONTROL_PLANE_BY_KUBEADM,
    ),
    row(
        "/network/routable_pods",
        OnlyRead("only the check of addresses reads it"),
        NOBODY,
    ),
    // Cluster API calls it otherwise.
    row("/control_plane/name", NEW_CLUSTER, NOT_BY_PROVIDER),
    row("/control_plane/size", CarriedOut, NOBODY),
    row("/control_plane/machines/resource_pool", CarriedOut, POOL),
    row(
        "/control_plane/machines/availability_zones",
        CarriedOut,
        // The provider chooses zones for new machines only.
        NOT_BY_PROVIDER,
    ),
    row("/control_plane/machines/spread_by", NO_SPREAD, NOBODY),
    row("/control_plane/machines/min_cpu", CarriedOut, POOL),
    row("/control_plane/machines/min_memory_mib", CarriedOut, POOL),
    row(
        "/control_plane/machines/min_disk_gb",
        CarriedOut,
        NOT_BY_PROVIDER,
    ),
    row("/control_plane/machines/arch", CarriedOut, NOT_BY_PROVIDER),
    row("/control_plane/machines/tags", CarriedOut, POOL),
    row("/control_plane/in_memory", NOT_FROM_MEMORY, BY_PROVIDER),
    row("/control_plane/on_vm_hosts", CarriedOut, POOL),
    row("/control_plane/rolling_update", CarriedOut, NOBODY),
    row(
        "/control_plane/rolling_update/custom/max_surge",
        TWO_STRATEGIES,
        NOBODY,
    ),
    row(
        "/control_plane/rolling_update/custom/max_unavailable",
        TWO_STRATEGIES,
        NOBODY,
    ),
    row("/control_plane/on_no_spare", NO_SPARE, NOBODY),
    row("/control_plane/drain_deadline_s", NO_DRAIN, NOBODY),
    row("/control_plane/on_drain_deadline", NO_DRAIN, NOBODY),
    row("/control_plane/erase", NO_ERASE, NOBODY),
    row("/control_plane/labels", CarriedOut, BY_KUBEADM),
    row("/control_plane/taints/*/key", CarriedOut, BY_KUBEADM),
    row("/control_plane/taints/*/value", CarriedOut, BY_KUBEADM),
    row("/control_plane/taints/*/effect", CarriedOut, BY_KUBEADM),
    row("/control_plane/allow_workloads", CarriedOut, BY_KUBEADM),
    row(
        "/control_plane/allow_large_control_plane",
        OnlyRead("only the check of sizes reads it"),
        NOBODY,
    ),
    row(
        "/control_plane/max_unhealthy",
        OnlyRead("Palette replaces unhealthy nodes by its own rules"),
        NOBODY,
    ),
    // Another name is another pool.
    row("/workers/*/name", CarriedOut, POOL),
    row("/workers/*/size", CarriedOut, NOBODY),
    row("/workers/*/min_size", CarriedOut, NOBODY),
    row("/workers/*/max_size", CarriedOut, NOBODY),
    // These two say how the others are carried out.
    row("/workers/*/remove_first", CarriedOut, NOBODY),
    row("/update_order", CarriedOut, NOBODY),
    row("/max_lost", CarriedOut, NOBODY),
    row("/workers/*/machines/resource_pool", CarriedOut, POOL),
    row("/workers/*/machines/availability_zones", CarriedOut, POOL),
    row("/workers/*/machines/spread_by", NO_SPREAD, NOBODY),
    row("/workers/*/machines/min_cpu", CarriedOut, POOL),
    row("/workers/*/machines/min_memory_mib", CarriedOut, POOL),
    row(
        "/workers/*/machines/min_disk_gb",
        CarriedOut,
        NOT_BY_PROVIDER,
    ),
    row("/workers/*/machines/arch", CarriedOut, NOT_BY_PROVIDER),
    row("/workers/*/machines/tags", CarriedOut, POOL),
    row("/workers/*/in_memory", NOT_FROM_MEMORY, BY_PROVIDER),
    row("/workers/*/on_vm_hosts", CarriedOut, POOL),
    row("/workers/*/rolling_update", CarriedOut, NOBODY),
    row(
        "/workers/*/rolling_update/custom/max_surge",
        CarriedOut,
        NOBODY,
    ),
    row(
        "/workers/*/rolling_update/custom/max_unavailable",
        CarriedOut,
        NOBODY,
    ),
    row("/workers/*/on_no_spare", NO_SPARE, NOBODY),
    row(
        "/workers/*/max_parallel",
        OnlyRead(
            "a request is judged by it; Palette replaces as many nodes at a time as rolling_update says",
        ),
        NOBODY,
    ),
    row("/workers/*/node_repave_interval_s", CarriedOut, NOBODY),
    // Nodes that have skipped an update are replaced once their pool no longer does.
    row("/workers/*/skip_update", CarriedOut, POOL),
    row(
        "/workers/*/max_unhealthy",
        OnlyRead("Palette replaces unhealthy nodes by its own rules"),
        NOBODY,
    ),
    row("/workers/*/drain_deadline_s", NO_DRAIN, NOBODY),
    row("/workers/*/on_drain_deadline", NO_DRAIN, NOBODY),
    row("/workers/*/erase", NO_ERASE, NOBODY),
    row("/workers/*/labels", CarriedOut, BY_KUBEADM),
    row("/workers/*/taints/*/key", CarriedOut, BY_KUBEADM),
    row("/workers/*/taints/*/value", CarriedOut, BY_KUBEADM),
    row("/workers/*/taints/*/effect", CarriedOut, BY_KUBEADM),
    row(
        "/addons",
        OnlyRead("the cluster profile has what Palette installs: add its packs there"),
        NOBODY,
    ),
    row("/features/machine_management/schedule", CarriedOut, NOBODY),
    row(
        "/features/machine_management/patch_on_boot",
        CarriedOut,
        NOBODY,
    ),
    row(
        "/features/machine_management/reboot_if_required",
        CarriedOut,
        NOBODY,
    ),
    row(
        "/features/scan_policy/kube_bench/schedule",
        CarriedOut,
        NOBODY,
    ),
    row(
        "/features/scan_policy/kube_hunter/schedule",
        CarriedOut,
        NOBODY,
    ),
    row(
        "/features/scan_policy/sonobuoy/schedule",
        CarriedOut,
        NOBODY,
    ),
    row("/features/backup_policy/location", CarriedOut, NOBODY),
    row("/features/backup_policy/schedule", CarriedOut, NOBODY),
    row("/features/backup_policy/prefix", CarriedOut, NOBODY),
    row("/features/backup_policy/ttl_hours", CarriedOut, NOBODY),
    row("/features/backup_policy/namespaces", CarriedOut, NOBODY),
    row(
        "/features/backup_policy/include_all_disks",
        CarriedOut,
        NOBODY,
    ),
    row(
        "/features/backup_policy/include_cluster_resources",
        CarriedOut,
        NOBODY,
    ),
];

/// Every field of a document of machine pools by its JSON pointer, and whose machines another meaning replaces.
pub const POOLS_FIELDS: &[(&str, Replaces)] = &[
    ("/schema_version", Replaces::Nothing),
    ("/name", Replaces::Nothing),
    ("/max_concurrent_deploys", Replaces::Nothing),
    ("/max_lost", Replaces::Nothing),
    ("/kubernetes/kubeconfig", Replaces::Nothing),
    ("/kubernetes/context", Replaces::Nothing),
    // Another name is another pool.
    ("/pools/*/name", Replaces::Pool),
    ("/pools/*/size", Replaces::Nothing),
    ("/pools/*/min_size", Replaces::Nothing),
    ("/pools/*/max_size", Replaces::Nothing),
    ("/pools/*/machines/resource_pool", Replaces::Nothing),
    // Those that stand outside.
    ("/pools/*/machines/availability_zones", Replaces::Pool),
    ("/pools/*/machines/min_cpu", Replaces::Nothing),
    ("/pools/*/machines/min_memory_mib", Replaces::Nothing),
    ("/pools/*/machines/min_disk_gb", Replaces::Nothing),
    ("/pools/*/machines/arch", Replaces::Nothing),
    ("/pools/*/machines/tags", Replaces::Nothing),
    ("/pools/*/image", Replaces::Pool),
    ("/pools/*/user_data", Replaces::Pool),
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
    ("/pools/*/drain_deadline_s", Replaces::Nothing),
    ("/pools/*/on_drain_deadline", Replaces::Nothing),
];
