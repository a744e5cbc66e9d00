//! Describes which back ends support each document field, and which nodes are replaced if the field changes.
//!
//! `lifecycle-core/src/spec/fields.rs` defines what a change replaces and how Palette handles it. The tables here add
//! the remaining details. Generation fails for a field that the tables do not cover.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ignored_fields::{IGNORED_GATEWAY_FIELDS, IgnoredField, ignored_fields};
use lifecycle_core::spec::{CLUSTER_FIELDS, Edit, EditEffect, Field, POOLS_FIELDS, Replaces};

use Support::{Other, Supported};

const CORE_FILE: &str = "lifecycle-core/src/spec/fields.rs";
const THIS_FILE: &str = "tools/generate/src/field_support.rs";

#[derive(Clone, Copy)]
enum Support {
    /// The back end applies the field. The text adds any limitation.
    Supported(&'static str),
    /// The back end ignores the field, or handles it in a special way. The text says how.
    Other(&'static str),
}

/// Space-separated JSON pointers and their support. `POOL` stands for the control plane and for each worker pool.
type SupportTable<T = Support> = &'static [(&'static str, T)];

const SELECTS_FORMAT: Support = Other("Selects the document format, and never replaces nodes.");
const IDENTIFIES_CLUSTER: Support = Other(
    "Identifies the cluster. If you change the name, the document describes a different cluster.",
);
const VALIDATION_ONLY: Support =
    Other("palette-maas reads this field only when it validates the document.");
const CUSTOM_STRATEGY_UNSUPPORTED: Support = Other(
    "Not supported. A control plane must use the `expand_first` or `contract_first` strategy.",
);
const IGNORED: Support = Other("Only Palette uses this field. Setting it causes a warning.");
const IDENTIFIES_POOL: Support = Other(
    "Identifies the pool. Renaming a pool creates a new pool and removes the old pool's nodes, which needs approval.",
);
const CONTROL_PLANE_CUSTOM_STRATEGY_PATHS: &str = "/control_plane/rolling_update/custom/max_surge /control_plane/rolling_update/custom/max_unavailable";

/// The cluster fields that a Palette update does not apply, or applies with a limitation.
const PALETTE: SupportTable = &[
    ("/schema_version", SELECTS_FORMAT),
    ("/name", IDENTIFIES_CLUSTER),
    ("/workers/*/name", IDENTIFIES_POOL),
    (
        "/project",
        Other("Selects the project. If you change it, the document describes a different cluster."),
    ),
    (
        "/managed_by /cloud_account/name /cloud_account/gateway /domain /network/machine_subnet /network/pod_cidr /network/service_cidr \
         /control_plane/name",
        Other("Supported at creation. Changing this field afterwards fails with an error."),
    ),
    (
        "/cluster_profile/name /cluster_profile/uid /cluster_profile/version /cluster_profile/packs/*/name /cluster_profile/packs/*/values /cluster_profile/packs/*/patch \
         /cluster_profile/packs/*/presets /cluster_profile/packs/*/append \
         /cluster_profile/variables /cluster_profile/scope /cluster_profile/secret_variables",
        Other(
            "Supported. An edit that affects the OS pack or the Kubernetes pack can replace some or all of the cluster's nodes.",
        ),
    ),
    (
        "/cluster_profile/packs/*/tag /kubernetes_version",
        Other(
            "This field must match the version in the cluster profile. To upgrade, select a version of the cluster profile that \
             contains the version you want. An upgrade can replace all nodes.",
        ),
    ),
    (
        "/image",
        Other(
            "palette-maas only checks that MAAS has this image. The cluster profile's OS pack selects the image to deploy.",
        ),
    ),
    (
        "/network/vip",
        Other(
            "This field is validated but not sent to Palette. MAAS assigns the IP address of the Kubernetes API server.",
        ),
    ),
    (
        "/network/node_mask",
        Other(
            "This field is validated but not sent to Palette. The profile's Kubernetes pack sets the actual prefix length.",
        ),
    ),
    ("/network/routable_pods", VALIDATION_ONLY),
    (
        "/control_plane/allow_large_control_plane",
        Other(
            "Makes palette-maas accept a `size` of 7 instead of failing with `E_CP_SIZE_TOO_LARGE`. The field is not sent to Palette.",
        ),
    ),
    (
        CONTROL_PLANE_CUSTOM_STRATEGY_PATHS,
        CUSTOM_STRATEGY_UNSUPPORTED,
    ),
    (
        "POOL/in_memory",
        Other("Not supported. Palette always installs nodes on disk."),
    ),
    (
        "POOL/on_no_spare",
        Other(
            "palette-maas reads this field only when it checks an update before starting it. Palette itself always waits for a spare machine.",
        ),
    ),
    (
        "/workers/*/max_parallel",
        Other(
            "palette-maas reads this field only when it checks an update before starting it. `rolling_update` decides how many nodes Palette replaces at a time.",
        ),
    ),
    ("/workers/*/skip_update", SKIP_UPDATE),
    (
        "/cloud_account/maas_url",
        Other("Supported at creation. Changing this field does not change an existing account."),
    ),
    (
        "/namespaces/*/name",
        Other(
            "Identifies the namespace. A new name adds a namespace, and the old namespace stays.",
        ),
    ),
    (
        "/addon_profiles/*/packs/*/tag",
        Other("This field must match the version in the add-on profile."),
    ),
];

const SKIP_UPDATE: Support = Other(
    "Supported. Changing this field to `false` replaces the pool's nodes if they have skipped an update.",
);

/// Cluster API support for each cluster field. `cluster-api/src/unsupported.rs` reports ignored or limited fields.
const CLUSTER_API: SupportTable = &[
    ("/schema_version", SELECTS_FORMAT),
    ("/name", IDENTIFIES_CLUSTER),
    ("/workers/*/name", IDENTIFIES_POOL),
    (
        "/managed_by",
        Other(
            "Selects the back end. Changing this field does not move a running cluster to another back end.",
        ),
    ),
    (
        "/description /tags /deletion_protection /ssh_keys /ntp_servers /vm_hosts /addons /network/node_mask \
         /control_plane/name /control_plane/allow_workloads POOL/size POOL/machines/resource_pool POOL/machines/availability_zones \
         POOL/machines/min_cpu POOL/machines/min_memory_mib POOL/in_memory POOL/on_vm_hosts POOL/rolling_update POOL/on_drain_deadline \
         POOL/labels POOL/taints/*/key POOL/taints/*/value POOL/taints/*/effect POOL/max_unhealthy /workers/*/min_size /workers/*/max_size \
         /workers/*/rolling_update/custom/max_surge /workers/*/rolling_update/custom/max_unavailable /workers/*/max_parallel \
         /workers/*/node_repave_interval_s",
        Supported(""),
    ),
    (
        "/domain /network/pod_cidr /network/service_cidr",
        Supported(" at creation"),
    ),
    ("/image /kubernetes_version", Supported(" and required")),
    (
        "/max_lost /update_order /workers/*/remove_first",
        Supported(
            " by `palette-maas apply`, but omitted from the output of `palette-maas manifests`",
        ),
    ),
    (
        "POOL/drain_deadline_s",
        Supported(" with `on_drain_deadline: force`"),
    ),
    (
        "POOL/machines/tags",
        Supported(", but several tags need version 0.8 of the MAAS provider, or `on_vm_hosts`"),
    ),
    (
        "POOL/on_no_spare",
        Supported(", but the value must be `wait` if the rolling update needs a spare machine"),
    ),
    ("/workers/*/skip_update", SKIP_UPDATE),
    (
        "POOL/machines/arch",
        Other(
            "Cluster API does not select machines by architecture. To use `arm64`, also select the machines with a MAAS tag.",
        ),
    ),
    (
        "POOL/machines/min_disk_gb",
        Other(
            "Cluster API does not select bare-metal machines by disk size, so use a MAAS tag instead. With `on_vm_hosts`, this field \
             sets each VM's disk size.",
        ),
    ),
    ("/network/routable_pods", VALIDATION_ONLY),
    (
        "/control_plane/allow_large_control_plane",
        Other("Has no effect. With Cluster API, a `size` of 7 is always accepted."),
    ),
    (
        CONTROL_PLANE_CUSTOM_STRATEGY_PATHS,
        CUSTOM_STRATEGY_UNSUPPORTED,
    ),
    (
        "/addon_profiles/*/name /addon_profiles/*/version /addon_profiles/*/scope /addon_profiles/*/packs/*/name \
         /addon_profiles/*/packs/*/tag /addon_profiles/*/packs/*/values /addon_profiles/*/packs/*/patch \
         /addon_profiles/*/packs/*/presets /addon_profiles/*/packs/*/append /addon_profiles/*/variables",
        Other("Not supported. List the add-on's Kubernetes manifests in `addons` instead."),
    ),
    ("/cloud_account/maas_url /project", IGNORED),
    (
        "/cluster_profile/name /cluster_profile/uid /cluster_profile/version /cluster_profile/packs/*/name /cluster_profile/packs/*/tag \
         /cluster_profile/scope /cluster_profile/secret_variables \
         /cluster_profile/packs/*/values /cluster_profile/packs/*/patch \
         /cluster_profile/packs/*/presets /cluster_profile/packs/*/append /cluster_profile/variables /cloud_account/name /cloud_account/gateway /network/machine_subnet \
         /network/vip",
        IGNORED,
    ),
];

/// Gateway fields that Palette handles like cluster fields, each with its path prefix in a cluster document.
/// `lifecycle-driver/src/palette/gateway` converts the fields.
const GATEWAY_AS_CLUSTER: SupportTable<&str> = &[
    (
        "/schema_version /managed_by /deletion_protection /domain /ssh_keys /ntp_servers /network/machine_subnet /network/pod_cidr /network/service_cidr \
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

/// Descriptions of the gateway fields that are not in `GATEWAY_AS_CLUSTER`.
const GATEWAY: SupportTable<&str> = &[
    (
        "/name",
        "Identifies the gateway. If you change the name, the document describes a different gateway.",
    ),
    ("/description", "The description is not sent to Palette."),
    (
        "/project",
        "A gateway belongs to the tenant, so changing this field changes nothing in Palette.",
    ),
    (
        "/size",
        "Supported. Scaling up from 1 node to 3 replaces no nodes. Scaling down fails with an error.",
    ),
    (
        "/kubernetes_version",
        "palette-maas reads this field only when it validates the document. Palette selects the gateway's Kubernetes version.",
    ),
    (
        "/palette/url /palette/api_key",
        "palette-maas uses this field each time it connects to Palette. Changing this field replaces no nodes.",
    ),
    (
        "/palette/ca_certificate",
        "palette-maas uses this certificate only if `palette.api_key` names a file, or an environment variable other than \
         `PALETTE_API_KEY`. Changing this field replaces no nodes.",
    ),
    (
        "/maas/api_key",
        "palette-maas stores this key in the gateway's cloud account during installation. Palette never returns it, \
         so a later change is not detected.",
    ),
    (
        "/maas/url /maas/share_with_projects /maas/preferred_subnets",
        "palette-maas uses this field to create the gateway's cloud account during installation. Changing this field after \
         installation fails, unless the account has the new value.",
    ),
    (
        "/proxy/http_proxy /proxy/https_proxy /proxy/no_proxy /proxy/user /proxy/password",
        "palette-maas applies this field during installation. If the gateway's cluster profile has no proxy settings, \
         the installation fails before it deploys a machine. \
         Changing this field after installation fails.",
    ),
    (
        "/palette/user /palette/password /palette/organization /palette/insecure /node_affinity",
        "`palette-maas apply` ignores this field. To use this setting, install the gateway with Palette's own installer.",
    ),
];

pub(crate) fn describe_cluster_field(path: &str) -> Result<Vec<String>, String> {
    let field = find_cluster_field(path)?;
    let support = match describe_ignored(ignored_fields(ManagedBy::ClusterApi), path) {
        Some(text) => text,
        None => {
            let support = find_in_table(CLUSTER_API, path);
            let support =
                support.ok_or_else(|| missing_field_error(path, "CLUSTER_API", THIS_FILE))?;
            describe_support(support, field, ManagedBy::ClusterApi)
        }
    };
    Ok(vec![
        format!("**Palette:** {}", describe_palette_support(field)?),
        format!("**Cluster API:** {support}"),
    ])
}

pub(crate) fn describe_gateway_field(path: &str) -> Result<Vec<String>, String> {
    if let Some(text) = describe_ignored(IGNORED_GATEWAY_FIELDS, path) {
        return Ok(vec![format!("**Palette:** {text}")]);
    }
    let text = match find_in_table(GATEWAY_AS_CLUSTER, path) {
        // A gateway has only one pool.
        Some(prefix) => describe_palette_support(find_cluster_field(&format!("{prefix}{path}"))?)?
            .replace("the pool's nodes", "all nodes"),
        None => find_in_table(GATEWAY, path)
            .ok_or_else(|| missing_field_error(path, "GATEWAY", THIS_FILE))?
            .to_owned(),
    };
    Ok(vec![format!("**Palette:** {text}")])
}

pub(crate) fn describe_pools_field(path: &str) -> Result<Vec<String>, String> {
    let row = POOLS_FIELDS.iter().find(|(field, _)| *field == path);
    let (_, replaces) = row.ok_or_else(|| missing_field_error(path, "POOLS_FIELDS", CORE_FILE))?;
    let text = match (path, replaces) {
        ("/name", _) => {
            "No. If you change the name, the document describes a separate set of machine pools."
        }
        (_, Replaces::Nothing) => "No.",
        ("/pools/*/name", _) => {
            "Yes. Renaming a pool creates a new pool. To release the old pool's machines, keep the old pool in the document with `size: 0`."
        }
        ("/pools/*/machines/availability_zones", _) => {
            "Only the machines outside the listed zones."
        }
        _ => "Yes, all of the pool's machines.",
    };
    Ok(vec![format!(
        "**Changing this field replaces machines:** {text}"
    )])
}

fn find_cluster_field(path: &str) -> Result<&'static Field, String> {
    let field = CLUSTER_FIELDS.iter().find(|field| field.path == path);
    field.ok_or_else(|| missing_field_error(path, "CLUSTER_FIELDS", CORE_FILE))
}

fn describe_palette_support(field: &Field) -> Result<String, String> {
    if let Some(text) = describe_ignored(ignored_fields(ManagedBy::Palette), field.path) {
        return Ok(text);
    }
    let by_default = (field.edit == Edit::CarriedOut).then_some(Supported(""));
    let support = find_in_table(PALETTE, field.path).or(by_default);
    let support = support.ok_or_else(|| missing_field_error(field.path, "PALETTE", THIS_FILE))?;
    Ok(describe_support(support, field, ManagedBy::Palette))
}

fn describe_ignored(fields: &[IgnoredField], path: &str) -> Option<String> {
    let contains_path = |field: &&IgnoredField| {
        let mut places = ["/control_plane", "/workers/*"].into_iter();
        places.any(|pool| format!("{path}/").starts_with(&(field.path.replace("POOL", pool) + "/")))
    };
    let IgnoredField { reason, remedy, .. } = fields.iter().find(contains_path)?;
    Some(format!(
        "`apply` refuses a new value, because {reason}. Instead, {remedy}."
    ))
}

fn describe_support(support: Support, field: &Field, back_end: ManagedBy) -> String {
    let effect = match field.effect(back_end) {
        EditEffect::ReplacesNodes(Replaces::Pool) => "replaces the pool's nodes".to_owned(),
        EditEffect::ReplacesNodes(Replaces::ControlPlane) => {
            "replaces the control-plane nodes".to_owned()
        }
        EditEffect::ReplacesNodes(_) => "replaces all nodes".to_owned(),
        EditEffect::FutureNodes(reason) => format!("affects only future nodes: {reason}"),
        EditEffect::NoEffect(reason) => format!("has no effect on a running cluster: {reason}"),
        EditEffect::Refused(remedy) => format!("fails: {remedy}"),
        _ => "replaces no nodes".to_owned(),
    };
    match support {
        Supported(limitation) => format!("Supported{limitation}. Changing this field {effect}."),
        Other(text) => text.to_owned(),
    }
}

fn find_in_table<T: Copy>(table: SupportTable<T>, path: &str) -> Option<T> {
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

fn missing_field_error(path: &str, table: &str, file: &str) -> String {
    format!("add the field {path} to {table} in {file}")
}
