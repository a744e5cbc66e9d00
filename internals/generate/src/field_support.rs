//! Which back ends support each field of a document, and whose nodes a change replaces.
//!
//! `lifecycle-core/src/spec/fields.rs` says what a change replaces and how Palette handles it. The tables here add what that file does
//! not say. A field that they do not cover fails generation.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::{CLUSTER_FIELDS, Edit, Field, POOLS_FIELDS, Replaces};

use Support::{Other, Supported};

const CORE_FILE: &str = "lifecycle-core/src/spec/fields.rs";
const THIS_FILE: &str = "internals/generate/src/field_support.rs";

#[derive(Clone, Copy)]
enum Support {
    /// The back end applies the field. The text adds any limitation.
    Supported(&'static str),
    /// The back end ignores the field, or handles it in a special way. The text says how.
    Other(&'static str),
}

/// Space-separated JSON pointers and their support. `POOL` stands for the control plane and for each worker pool.
type Table<T = Support> = &'static [(&'static str, T)];

const FORMAT: Support = Other("Selects the document format. Replaces no nodes.");
const IDENTITY: Support =
    Other("Identifies the cluster. A document with another name describes another cluster.");
const CHECK_ONLY: Support = Other("Used only to validate the document.");
const NO_CUSTOM: Support =
    Other("Not supported. A control plane uses `expand_first` or `contract_first`.");
const IGNORED: Support = Other("Ignored, with a warning.");
const NEW_POOL: Support = Other(
    "Identifies the pool. Renaming a pool creates a new pool and removes the old pool's nodes.",
);
const CUSTOM_CONTROL_PLANE: &str = "/control_plane/rolling_update/custom/max_surge /control_plane/rolling_update/custom/max_unavailable";

/// Every field that an update through Palette does not apply, and limitations of the others.
const PALETTE: Table = &[
    ("/schema_version", FORMAT),
    ("/name", IDENTITY),
    ("/workers/*/name", NEW_POOL),
    (
        "/managed_by /cloud_account/name /cloud_account/gateway /domain /network/machine_subnet /network/pod_cidr /network/service_cidr \
         /control_plane/name",
        Other("Supported at creation. A later change is rejected."),
    ),
    (
        "/cluster_profile/name /cluster_profile/uid /cluster_profile/version /cluster_profile/packs/*/name /cluster_profile/packs/*/values \
         /cluster_profile/variables",
        Other(
            "Supported. A change can replace nodes, up to the whole cluster, if it affects the OS pack or the Kubernetes pack.",
        ),
    ),
    (
        "/cluster_profile/packs/*/tag /kubernetes_version",
        Other(
            "Must match the cluster profile. To upgrade, select a profile version that has the new value, which can replace all nodes.",
        ),
    ),
    (
        "/image",
        Other("Only checked against the images in MAAS. The profile's OS pack selects the image."),
    ),
    (
        "/network/vip",
        Other("Used only to validate the document. MAAS assigns the API server's address."),
    ),
    (
        "/network/node_mask",
        Other("Used only to validate the document. The profile's Kubernetes pack sets the mask."),
    ),
    (
        "/network/routable_pods /control_plane/allow_large_control_plane",
        CHECK_ONLY,
    ),
    (CUSTOM_CONTROL_PLANE, NO_CUSTOM),
    (
        "POOL/in_memory",
        Other("Not supported. Palette always installs nodes on disk."),
    ),
    (
        "POOL/machines/spread_by",
        Other("Ignored. Palette spreads nodes only across zones."),
    ),
    (
        "POOL/on_no_spare",
        Other("Used only to validate a change. Palette always waits for a spare machine."),
    ),
    (
        "POOL/drain_deadline_s POOL/on_drain_deadline",
        Other("Ignored. Palette drains nodes by its own rules."),
    ),
    (
        "POOL/erase",
        Other("Ignored. The MAAS settings decide whether released machines are erased."),
    ),
    (
        "POOL/max_unhealthy",
        Other("Ignored. Palette replaces unhealthy nodes by its own rules."),
    ),
    (
        "/workers/*/max_parallel",
        Other(
            "Used only to validate a change. `rolling_update` decides how many nodes Palette replaces at a time.",
        ),
    ),
    ("/workers/*/skip_update", SKIP_UPDATE),
    (
        "/addons",
        Other("Ignored. Add packs to the cluster profile instead."),
    ),
];

const SKIP_UPDATE: Support = Other(
    "Supported. Changing it to `false` replaces the pool's nodes if they have missed an update.",
);

/// Every field of a cluster. `cluster-api/src/expressible.rs` reports the fields that are ignored or limited.
const CLUSTER_API: Table = &[
    ("/schema_version", FORMAT),
    ("/name", IDENTITY),
    ("/workers/*/name", NEW_POOL),
    (
        "/managed_by",
        Other(
            "Selects the back end. Changing it does not move a running cluster to another back end.",
        ),
    ),
    (
        "/description /tags /ssh_keys /ntp_servers /vm_hosts /addons /network/node_mask \
         /control_plane/name /control_plane/allow_workloads POOL/size POOL/machines/resource_pool POOL/machines/availability_zones \
         POOL/machines/min_cpu POOL/machines/min_memory_mib POOL/in_memory POOL/on_vm_hosts POOL/rolling_update POOL/on_drain_deadline \
         POOL/labels POOL/taints/*/key POOL/taints/*/value POOL/taints/*/effect POOL/max_unhealthy /workers/*/min_size /workers/*/max_size \
         /workers/*/rolling_update/custom/max_surge /workers/*/rolling_update/custom/max_unavailable /workers/*/max_parallel \
         /workers/*/node_repave_interval_s",
        Supported(""),
    ),
    (
        "/domain /network/pod_cidr /network/service_cidr",
        Other(
            "Supported at creation. A later change updates only the Cluster API objects, and replaces no nodes.",
        ),
    ),
    ("/image /kubernetes_version", Supported(" and required")),
    (
        "/max_lost /update_order /workers/*/remove_first",
        Supported(" by `apply`, but omitted from the output of `manifests`"),
    ),
    (
        "POOL/drain_deadline_s",
        Supported(" with `on_drain_deadline: force`"),
    ),
    (
        "POOL/machines/tags",
        Supported(", with at most one tag unless `on_vm_hosts` is set"),
    ),
    (
        "POOL/on_no_spare",
        Supported(", but must be `wait` if the rolling update needs a spare machine"),
    ),
    ("/workers/*/skip_update", SKIP_UPDATE),
    (
        "POOL/machines/arch",
        Other("Not used for allocation. To use `arm64`, also select the machines with a tag."),
    ),
    (
        "POOL/machines/min_disk_gb",
        Other(
            "Not used to allocate bare-metal machines; select them with a tag instead. With `on_vm_hosts`, sets the VM's disk size.",
        ),
    ),
    (
        "POOL/machines/spread_by",
        Other("Ignored. Cluster API spreads nodes only across zones."),
    ),
    (
        "POOL/erase",
        Other("Ignored. The MAAS settings decide whether released machines are erased."),
    ),
    ("/network/routable_pods", CHECK_ONLY),
    (
        "/control_plane/allow_large_control_plane",
        Other("Not needed. A control plane can have 7 nodes without it."),
    ),
    (CUSTOM_CONTROL_PLANE, NO_CUSTOM),
    (
        "/cluster_profile/name /cluster_profile/uid /cluster_profile/version /cluster_profile/packs/*/name /cluster_profile/packs/*/tag \
         /cluster_profile/packs/*/values /cluster_profile/variables /cloud_account/name /cloud_account/gateway /network/machine_subnet \
         /network/vip /features/machine_management/schedule /features/machine_management/patch_on_boot \
         /features/machine_management/reboot_if_required /features/scan_policy/kube_bench/schedule /features/scan_policy/kube_hunter/schedule \
         /features/scan_policy/sonobuoy/schedule /features/backup_policy/location /features/backup_policy/schedule \
         /features/backup_policy/prefix /features/backup_policy/ttl_hours /features/backup_policy/namespaces \
         /features/backup_policy/include_all_disks /features/backup_policy/include_cluster_resources",
        IGNORED,
    ),
];

/// Gateway fields that Palette handles like cluster fields, with the prefix that they have in a cluster. `as_cluster` in
/// `lifecycle-driver/src/palette/gateway` converts them.
const GATEWAY_AS_CLUSTER: Table<&str> = &[
    (
        "/schema_version /managed_by /domain /ssh_keys /ntp_servers /network/machine_subnet /network/pod_cidr /network/service_cidr \
         /network/vip /network/node_mask /network/routable_pods",
        "",
    ),
    (
        "/on_no_spare /machines/resource_pool /machines/availability_zones /machines/spread_by /machines/min_cpu /machines/min_memory_mib \
         /machines/min_disk_gb /machines/arch /machines/tags",
        "/control_plane",
    ),
    (
        "/machine_management/schedule /machine_management/patch_on_boot /machine_management/reboot_if_required",
        "/features",
    ),
];

/// All other fields of a gateway.
const GATEWAY: Table<&str> = &[
    (
        "/name",
        "Identifies the gateway. A document with another name describes another gateway.",
    ),
    ("/description", "Not sent to Palette."),
    (
        "/size",
        "Supported. Growing from 1 node to 3 replaces no nodes. Shrinking is rejected.",
    ),
    (
        "/kubernetes_version",
        "Used only to validate the document. Palette selects the version.",
    ),
    (
        "/palette/url /palette/api_key",
        "Used to connect to Palette on each run. A change replaces no nodes.",
    ),
    (
        "/palette/ca_certificate",
        "Used to connect to Palette if `palette.api_key` names a file, or a variable other than `PALETTE_API_KEY`. A change replaces no nodes.",
    ),
    (
        "/maas/url /maas/api_key /maas/share_with_projects /maas/preferred_subnets",
        "Used at installation, to create the gateway's cloud account. A later change is not applied.",
    ),
    (
        "/proxy/http_proxy /proxy/https_proxy /proxy/no_proxy",
        "Used at installation, if the gateway's profile has a setting for it. A later change is not applied.",
    ),
    (
        "/palette/user /palette/password /palette/organization /palette/insecure /proxy/user /proxy/password /proxy/ca_certificate \
         /node_affinity /ubuntu_pro_token /image_registry/name /image_registry/url /image_registry/base_path /image_registry/user \
         /image_registry/password /image_registry/ca_certificate /image_registry/insecure /image_registry/mirrors",
        "Not applied by `apply`. To use this setting, install the gateway with Palette's own installer.",
    ),
];

pub(crate) fn cluster(path: &str) -> Result<Vec<String>, String> {
    let field = cluster_field(path)?;
    let support = find(CLUSTER_API, path).ok_or_else(|| missing(path, "CLUSTER_API", THIS_FILE))?;
    Ok(vec![
        format!("**Palette:** {}", palette(field)?),
        format!(
            "**Cluster API:** {}",
            describe(support, field, ManagedBy::ClusterApi)
        ),
    ])
}

pub(crate) fn gateway(path: &str) -> Result<Vec<String>, String> {
    let text = match find(GATEWAY_AS_CLUSTER, path) {
        // A gateway has only one pool.
        Some(prefix) => palette(cluster_field(&format!("{prefix}{path}"))?)?
            .replace("the pool's nodes", "all nodes"),
        None => find(GATEWAY, path)
            .ok_or_else(|| missing(path, "GATEWAY", THIS_FILE))?
            .to_owned(),
    };
    Ok(vec![format!("**Palette:** {text}")])
}

pub(crate) fn pools(path: &str) -> Result<Vec<String>, String> {
    let row = POOLS_FIELDS.iter().find(|(field, _)| *field == path);
    let (_, replaces) = row.ok_or_else(|| missing(path, "POOLS_FIELDS", CORE_FILE))?;
    let text = match (path, replaces) {
        ("/name", _) => {
            "No. A document with another name describes a separate set of machine pools."
        }
        (_, Replaces::Nothing) => "No.",
        ("/pools/*/name", _) => {
            "Yes. Another name is another pool; keep the old pool with `size: 0` to release its machines."
        }
        ("/pools/*/machines/availability_zones", _) => {
            "Only the machines outside the listed zones."
        }
        _ => "Yes, all of the pool's machines.",
    };
    Ok(vec![format!("**A change replaces machines:** {text}")])
}

fn cluster_field(path: &str) -> Result<&'static Field, String> {
    let field = CLUSTER_FIELDS.iter().find(|field| field.path == path);
    field.ok_or_else(|| missing(path, "CLUSTER_FIELDS", CORE_FILE))
}

fn palette(field: &Field) -> Result<String, String> {
    let by_default = (field.edit == Edit::CarriedOut).then_some(Supported(""));
    let support = find(PALETTE, field.path).or(by_default);
    let support = support.ok_or_else(|| missing(field.path, "PALETTE", THIS_FILE))?;
    Ok(describe(support, field, ManagedBy::Palette))
}

fn describe(support: Support, field: &Field, back_end: ManagedBy) -> String {
    let nodes = match field.replaces(back_end) {
        Replaces::Nothing => "no nodes",
        Replaces::Pool => "the pool's nodes",
        Replaces::ControlPlane => "the control-plane nodes",
        Replaces::All => "all nodes",
    };
    match support {
        Supported(limitation) => format!("Supported{limitation}. A change replaces {nodes}."),
        Other(text) => text.to_owned(),
    }
}

fn find<T: Copy>(table: Table<T>, path: &str) -> Option<T> {
    let matches = |listed: &str| {
        ["/control_plane", "/workers/*"]
            .iter()
            .any(|pool| listed.replace("POOL", pool) == path)
    };
    let row = table
        .iter()
        .find(|(paths, _)| paths.split(' ').any(matches));
    row.map(|(_, support)| *support)
}

fn missing(path: &str, table: &str, file: &str) -> String {
    format!("add the field {path} to {table} in {file}")
}
