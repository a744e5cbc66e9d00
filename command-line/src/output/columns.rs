//! The default columns of each resource type, and the parser for column specifications.
//!
//! Columns marked `+` are omitted from the default table. The unit after `as` formats a number, except in CSV.

use sdk_transport::Error;
use sdk_transport::definition::{Record, Type};

use crate::output::jsonpath::{FieldPath, chars_outside_quotes};

const MAAS_COLUMNS: &[(&str, &str)] = &[
    (
        "AddressRange",
        "START:.start,END:.end,ADDRESSES:.num_addresses,PURPOSE:.purpose",
    ),
    (
        "Applied",
        "NAME:.hostname,ID:.system_id,STEPS:.steps,CODE:.code,MESSAGE:.message",
    ),
    (
        "Bcache",
        "NAME:.name,ID:.id,MODE:.cache_mode,SIZE:.size as bytes,BACKING:.backing_device.name,CACHE-SET:.cache_set.name,+DEVICE:.virtual_device.path,+UUID:.uuid,+MACHINE:.system_id",
    ),
    (
        "BlockDevice",
        "NAME:.name,ID:.id,TYPE:.kind,SIZE:.size as bytes,MODEL:.model,SERIAL:.serial,USED-FOR:.used_for,+AVAILABLE:.available_size as bytes,+FILESYSTEM:.filesystem.fstype,+MOUNT:.filesystem.mount_point,+PATH:.id_path,+FIRMWARE:.firmware_version,+TAGS:.tags,+MACHINE:.system_id",
    ),
    (
        "BootResource",
        "NAME:.name,ID:.id,ARCHITECTURE:.architecture,TYPE:.kind,TITLE:.title,LAST-DEPLOYED:.last_deployed,+SUBARCHES:.subarches,+BASE-IMAGE:.base_image",
    ),
    (
        "BootSource",
        "ID:.id,URL:.url,PRIORITY:.priority,+NAME:.name,+ENABLED:.enabled,+KEYRING:.keyring_filename,+UPDATED:.updated",
    ),
    (
        "BootSourceSelection",
        "ID:.id,OS:.os,RELEASE:.release,ARCHITECTURES:.arches,+SUBARCHES:.subarches,+LABELS:.labels",
    ),
    (
        "CacheSet",
        "NAME:.name,ID:.id,DEVICE:.cache_device.name,+MACHINE:.system_id",
    ),
    ("ConnectedMac", "MAC:.mac_address"),
    (
        "Controller",
        "NAME:.hostname,ID:.system_id,TYPE:.node_type_name,VERSION:.version,ZONE:.zone.name,ADDRESSES:.ip_addresses,FAILING:.service_set[?(@.status==\"dead\")].name,+FQDN:.fqdn,+ARCHITECTURE:.architecture,+CPUS:.cpu_count,+MEMORY:.memory as mib,+TAGS:.tag_names",
    ),
    (
        "DeployCheck",
        "NAME:.hostname,ID:.system_id,DEPLOYABLE:.deployable,PROBLEMS:.problems.message,+WIPED-DISKS:.wiped_disks",
    ),
    (
        "Device",
        "NAME:.hostname,ID:.system_id,ADDRESSES:.ip_addresses,MAC:.interface_set.mac_address,DOMAIN:.domain.name,OWNER:.owner,PARENT:.parent.system_id,+FQDN:.fqdn,+ZONE:.zone.name,+TAGS:.tag_names,+DESCRIPTION:.description",
    ),
    (
        "DhcpSnippet",
        "NAME:.name,ID:.id,ENABLED:.enabled,GLOBAL:.global_snippet,SUBNET:.subnet.cidr,MACHINE:.node.hostname,DESCRIPTION:.description,+VALUE:.value",
    ),
    (
        "Difference",
        "NAME:.name,NOW:.present,WANTED:.wanted,STEPS:.steps,+WIPED-DISKS:.wiped_disks,+FOUND-BY-NAME:.found_by_name",
    ),
    (
        "Discovery",
        "ADDRESS:.ip,MAC:.mac_address,NAME:.hostname,VENDOR:.mac_organization,FABRIC:.fabric_name,VID:.vid,LAST-SEEN:.last_seen,+OBSERVER:.observer.hostname,+ID:.discovery_id",
    ),
    (
        "DnsRecord",
        "ID:.id,NAME:.fqdn,TYPE:.rrtype,DATA:.rrdata,TTL:.ttl",
    ),
    (
        "DnsResource",
        "NAME:.fqdn,ID:.id,ADDRESSES:.ip_addresses.ip,RECORDS:.resource_records.rrdata,TTL:.address_ttl,+TYPES:.resource_records.rrtype",
    ),
    (
        "Domain",
        "NAME:.name,ID:.id,DEFAULT:.is_default,AUTHORITATIVE:.authoritative,RECORDS:.resource_record_count,TTL:.ttl",
    ),
    (
        "Entitlement",
        "ENTITLEMENT:.entitlement,RESOURCE:.resource_type,ID:.resource_id",
    ),
    (
        "Event",
        "ID:.id,CREATED:.created,LEVEL:.level,MACHINE:.hostname,TYPE:.kind,DESCRIPTION:.description,+SYSTEM-ID:.node,+USER:.username",
    ),
    (
        "Fabric",
        "NAME:.name,ID:.id,VLANS:.vlans.vid,+CLASS:.class_type",
    ),
    ("File", "NAME:.filename"),
    ("Group", "NAME:.name,ID:.id,DESCRIPTION:.description"),
    ("GroupMember", "NAME:.username,EMAIL:.email"),
    (
        "Interface",
        "NAME:.name,ID:.id,TYPE:.kind,MAC:.mac_address,ADDRESSES:.links.ip_address,SUBNETS:.links.subnet.cidr,VLAN:.vlan.vid,CONNECTED:.link_connected,+FABRIC:.vlan.fabric,+MODE:.links.mode,+SPEED-MBIT:.link_speed,+MTU:.effective_mtu,+PARENTS:.parents,+VENDOR:.vendor,+PRODUCT:.product,+TAGS:.tags,+MACHINE:.system_id",
    ),
    (
        "IpAddress",
        "ADDRESS:.ip,TYPE:.alloc_type_name,SUBNET:.subnet.cidr,OWNER:.owner.username,MAC:.interface_set.mac_address,CREATED:.created",
    ),
    (
        "IpRange",
        "ID:.id,START:.start_ip,END:.end_ip,TYPE:.kind,SUBNET:.subnet.cidr,USER:.user.username,COMMENT:.comment",
    ),
    (
        "LicenseKey",
        "OS:.osystem,SERIES:.distro_series,KEY:.license_key",
    ),
    (
        "Machine",
        "NAME:.hostname,ID:.system_id,STATUS:.status_name,POWER:.power_state,ZONE:.zone.name,POOL:.pool.name,OWNER:.owner,ADDRESSES:.ip_addresses,+FQDN:.fqdn,+OS:.osystem,+SERIES:.distro_series,+ARCHITECTURE:.architecture,+CPUS:.cpu_count,+MEMORY:.memory as mib,+STORAGE:.storage as mb,+MAC:.boot_interface.mac_address,+VLAN:.boot_interface.vlan.name,+FABRIC:.boot_interface.vlan.fabric,+SUBNET:.boot_interface.links[0].subnet.name,+POWER-TYPE:.power_type,+TAGS:.tag_names,+LOCKED:.locked,+DESCRIPTION:.description",
    ),
    (
        "MachineChange",
        "CHANGE:.kind,NAME:.hostname,ID:.system_id,STATUS:.machine.status_name,POWER:.machine.power_state,OWNER:.machine.owner,+MESSAGE:.machine.status_message",
    ),
    (
        "Network",
        "NAME:.name,ADDRESS:.ip,NETMASK:.netmask,VID:.vlan_tag,GATEWAY:.default_gateway,DNS:.dns_servers,DESCRIPTION:.description",
    ),
    (
        "NodeDevice",
        "ID:.id,TYPE:.hardware_type_name,BUS:.bus_name,VENDOR:.vendor_name,PRODUCT:.product_name,ADDRESS:.pci_address,NUMA:.numa_node,+VENDOR-ID:.vendor_id,+PRODUCT-ID:.product_id,+DRIVER:.commissioning_driver,+INTERFACE:.physical_interface.name,+DISK:.physical_blockdevice.name",
    ),
    (
        "NodeResult",
        "NAME:.name,ID:.id,MACHINE:.node.system_id,CREATED:.created,EXIT:.script_result",
    ),
    (
        "Notification",
        "ID:.id,CATEGORY:.category,MESSAGE:.message,FOR:.user.username,+ADMINS:.admins,+USERS:.users,+IDENT:.ident",
    ),
    (
        "OidcProvider",
        "NAME:.name,ID:.id,ENABLED:.enabled,ISSUER:.issuer_url,CLIENT:.client_id,+SCOPES:.scopes,+REDIRECT:.redirect_uri",
    ),
    (
        "Outcome",
        "NAME:['hostname'],ID:.system_id,DONE:.done,CODE:.code,MESSAGE:.message",
    ),
    (
        "PackageRepository",
        "NAME:.name,ID:.id,ENABLED:.enabled,URL:.url,ARCHITECTURES:.arches,+COMPONENTS:.components,+DISTRIBUTIONS:.distributions",
    ),
    (
        "Partition",
        "NAME:.path,ID:.id,SIZE:.size as bytes,FILESYSTEM:.filesystem.fstype,MOUNT:.filesystem.mount_point,USED-FOR:.used_for,BOOTABLE:.bootable,+UUID:.uuid,+TAGS:.tags,+DISK:.device_id,+MACHINE:.system_id",
    ),
    (
        "Planned",
        "NAME:.hostname,ID:.system_id,DIFFERENCES:.differences.name,CODE:.code,MESSAGE:.message",
    ),
    (
        "PowerType",
        "NAME:.name,DESCRIPTION:.description,FIELDS:.fields.name,MISSING:.missing_packages,+QUERYABLE:.queryable",
    ),
    (
        "Raid",
        "NAME:.name,ID:.id,LEVEL:.level,SIZE:.size as bytes,DEVICES:.devices.name,SPARES:.spare_devices.name,+DEVICE:.virtual_device.path,+UUID:.uuid,+MACHINE:.system_id",
    ),
    (
        "ReservedIp",
        "ADDRESS:.ip,ID:.id,MAC:.mac_address,SUBNET:.subnet.cidr,COMMENT:.comment",
    ),
    ("ResourcePool", "NAME:.name,ID:.id,DESCRIPTION:.description"),
    (
        "Script",
        "NAME:.name,ID:.id,TYPE:.type_name,HARDWARE:.hardware_type_name,TIMEOUT:.timeout,DESTRUCTIVE:.destructive,TAGS:.tags,+TITLE:.title,+DESCRIPTION:.description,+MAY-REBOOT:.may_reboot,+DEFAULT:.default",
    ),
    (
        "ScriptSet",
        "ID:.id,TYPE:.type_name,STATUS:.status_name,STARTED:.started,ENDED:.ended,RUNTIME:.runtime,FAILED:.results[?(@.exit_status!=0)].name,+SCRIPTS:.results.name,+MACHINE:.system_id",
    ),
    (
        "Space",
        "NAME:.name,ID:.id,SUBNETS:.subnets.cidr,VLANS:.vlans.vid,+DESCRIPTION:.description",
    ),
    ("SshKey", "ID:.id,KEY:.key,SOURCE:.keysource"),
    ("SslKey", "ID:.id,KEY:.key"),
    (
        "StaticRoute",
        "ID:.id,FROM:.source.cidr,TO:.destination.cidr,GATEWAY:.gateway_ip,METRIC:.metric",
    ),
    ("StoredApiKey", "NAME:.name,KEY:.token_key"),
    (
        "Subnet",
        "NAME:.name,ID:.id,CIDR:.cidr,GATEWAY:.gateway_ip,VLAN:.vlan.vid,FABRIC:.vlan.fabric,SPACE:.space,DNS:.dns_servers,+MANAGED:.managed,+DHCP:.vlan.dhcp_on,+DESCRIPTION:.description",
    ),
    (
        "Tag",
        "NAME:.name,COMMENT:.comment,DEFINITION:.definition,KERNEL-OPTIONS:.kernel_opts",
    ),
    (
        "UsedAddress",
        "ADDRESS:.ip,TYPE:.alloc_type,NAME:.node_summary.hostname,SYSTEM-ID:.node_summary.system_id,VIA:.node_summary.via,USER:.user,+CREATED:.created",
    ),
    (
        "User",
        "NAME:.username,EMAIL:.email,ADMINISTRATOR:.is_superuser,LOCAL:.is_local",
    ),
    (
        "Vlan",
        "NAME:.name,ID:.id,VID:.vid,FABRIC:.fabric,DHCP:.dhcp_on,MTU:.mtu,SPACE:.space,RACK:.primary_rack,+SECONDARY-RACK:.secondary_rack,+EXTERNAL-DHCP:.external_dhcp",
    ),
    (
        "VmCluster",
        "NAME:.name,ID:.id,HOSTS:.vmhost_count,MACHINES:.vm_count,FREE-CORES:.available.cores,FREE-MEMORY:.available.memory as bytes,PROJECT:.project,+VERSION:.version",
    ),
    (
        "VmHost",
        "NAME:.name,ID:.id,TYPE:.kind,ZONE:.zone.name,POOL:.pool.name,FREE-CORES:.available.cores,FREE-MEMORY:.available.memory as mib,+CORES:.total.cores,+MEMORY:.total.memory as mib,+ARCHITECTURES:.architectures,+VERSION:.version,+TAGS:.tags",
    ),
    (
        "VmfsDatastore",
        "NAME:.name,ID:.id,SIZE:.size as bytes,DEVICES:.devices.name,+FILESYSTEM:.filesystem.fstype,+UUID:.uuid,+MACHINE:.system_id",
    ),
    (
        "VolumeGroup",
        "NAME:.name,ID:.id,SIZE:.size as bytes,AVAILABLE:.available_size as bytes,DEVICES:.devices.name,VOLUMES:.logical_volumes.name,+UUID:.uuid,+MACHINE:.system_id",
    ),
    ("Zone", "NAME:.name,ID:.id,DESCRIPTION:.description"),
];

const PALETTE_COLUMNS: &[(&str, &str)] = &[
    (
        "ApiKey",
        "NAME:.metadata.name,ID:.metadata.uid,ACTIVE:.status.is_active,EXPIRES:.spec.expiry,USER:.spec.user.first_name,CREATED:.metadata.creation_timestamp",
    ),
    (
        "AttachedPack",
        "NAME:.metadata.name,LAYER:.spec.layer,VERSION:.spec.tag,ID:.metadata.uid",
    ),
    (
        "AttachedProfile",
        "NAME:.metadata.name,ID:.metadata.uid,TYPE:.spec.kind,VERSION:.profile_version,PACKS:.spec.packs.metadata.name,+REVISION:.spec.version",
    ),
    (
        "BackupLocation",
        "NAME:.metadata.name,ID:.metadata.uid,TYPE:.spec.kind,DEFAULT:.spec.is_default,CREATED:.metadata.creation_timestamp",
    ),
    (
        "CloudAccount",
        "NAME:.metadata.name,ID:.metadata.uid,STATE:.status.state,GATEWAY:.metadata.annotations.overlordUid,ADDRESS:.spec.api_endpoint,SUBNETS:.spec.preferred_subnets,CREATED:.metadata.creation_timestamp",
    ),
    (
        "CloudAccountSummary",
        "NAME:.metadata.name,ID:.metadata.uid,CLOUD:.kind,STATE:.status.state,CREATED:.metadata.creation_timestamp",
    ),
    ("ClusterGroupName", "NAME:.name,ID:.uid,SCOPE:.scope"),
    (
        "ClusterGroupSummary",
        "NAME:.metadata.name,ID:.metadata.uid,SCOPE:.spec.scope,HOSTS:.spec.host_clusters_count,VIRTUAL:.spec.virtual_clusters_count",
    ),
    (
        "ClusterProblem",
        "SUBJECT:.subject,CODE:.code,MESSAGE:.message",
    ),
    (
        "ClusterProfileSummary",
        "NAME:.metadata.name,ID:.metadata.uid,VERSION:.spec.version,TYPE:.spec.published.kind,CLOUD:.spec.published.cloud_type,KUBERNETES:.spec.published.packs[?(@.layer==\"k8s\")].tag,CLUSTERS:.status.in_use_clusters.name,+OS:.spec.published.packs[?(@.layer==\"os\")].tag,+PACKS:.spec.published.packs.name,+CREATED:.metadata.creation_timestamp",
    ),
    (
        "ClusterProfileTemplate",
        "NAME:.name,ID:.uid,VERSION:.profile_version,TYPE:.kind,PACKS:.packs.name",
    ),
    (
        "ClusterSummary",
        "NAME:.metadata.name,ID:.metadata.uid,STATE:.status.state,HEALTH:.status.health.state,PROFILES:.spec.profile.name,PROJECT:.spec.project_meta.name,CREATED:.metadata.creation_timestamp,+CLOUD:.spec.cloud_config.cloud_type,+ACCOUNT:.spec.cloud_account_meta.name,+KUBERNETES:.spec.profile.packs[?(@.layer==\"k8s\")].tag,+TAGS:.metadata.labels",
    ),
    (
        "ClusterTemplateSummary",
        "NAME:.metadata.name,ID:.metadata.uid,CLOUD:.spec.cloud_type,STATE:.status.state,CLUSTERS:.spec.clusters.name",
    ),
    (
        "ClusterVariables",
        "PROFILE:.profile_uid,VARIABLES:.variables.name",
    ),
    (
        "Event",
        "TIME:.metadata.creation_timestamp,SEVERITY:.severity,REASON:.reason,MESSAGE:.message,+ABOUT:.involved_object.name,+KIND:.involved_object.kind",
    ),
    (
        "Gateway",
        "NAME:.metadata.name,ID:.metadata.uid,STATE:.status.state,CONNECTED:.status.is_active,READY:.status.is_ready,CREATED:.metadata.creation_timestamp",
    ),
    (
        "HelmRegistry",
        "NAME:.metadata.name,ID:.metadata.uid,ADDRESS:.spec.endpoint,PRIVATE:.spec.is_private,SCOPE:.spec.scope,SYNC:.status.sync.state",
    ),
    (
        "HelmRegistrySummary",
        "NAME:.metadata.name,ID:.metadata.uid,ADDRESS:.spec.endpoint,PRIVATE:.spec.is_private,SCOPE:.spec.scope,SYNC:.status.sync.state",
    ),
    (
        "IpPool",
        "NAME:.metadata.name,ID:.metadata.uid,START:.spec.pool.start,END:.spec.pool.end,SUBNET:.spec.pool.subnet,GATEWAY:.spec.pool.gateway,IN-USE:.status.in_use,CLUSTERS:.status.associated_clusters",
    ),
    ("MaasDomain", "NAME:.name"),
    ("MaasResourcePool", "NAME:.name,DESCRIPTION:.description"),
    (
        "MaasSubnet",
        "NAME:.name,ID:.id,SPACE:.space,VLAN:.vlan.name,FABRIC:.vlan.fabric",
    ),
    ("MaasTag", "NAME:.name,COMMENT:.comment"),
    ("MaasZone", "NAME:.name,DESCRIPTION:.description"),
    (
        "Machine",
        "NAME:.metadata.name,ID:.metadata.uid,STATE:.status.instance_state,READY:.status.ready,ADDRESSES:.status.addresses.address,HEALTH:.status.health.state,CREATED:.metadata.creation_timestamp,POOL:.pool",
    ),
    ("Macro", "NAME:.name,VALUE:.value"),
    (
        "MaintenancePolicySummary",
        "NAME:.metadata.name,ID:.metadata.uid,TYPE:.spec.kind,TEMPLATES:.status.in_use_cluster_templates.name",
    ),
    (
        "Manifest",
        "NAME:.metadata.name,ID:.metadata.uid,CREATED:.metadata.creation_timestamp",
    ),
    ("Namespace", "NAME:.namespace,VOLUMES:.pvc_count"),
    (
        "NamespaceLimits",
        "NAME:.metadata.name,ID:.metadata.uid,CPUS:.spec.resources.cpu_cores,MEMORY:.spec.resources.memory_mib as mib",
    ),
    (
        "NodeCertificates",
        "NAME:.name,AUTHORITIES:.authorities.name,EXPIRY:.authorities.certificates.expiry as earliest,+AUTHORITY-EXPIRY:.authorities.expiry",
    ),
    (
        "NodePool",
        "NAME:.name,SIZE:.size,CONTROL-PLANE:.is_control_plane,POOL:.resource_pool,ZONES:.azs,MIN-CPUS:.instance_type.min_cpu,MIN-MEMORY:.instance_type.min_memory_mib as mib,UPDATE:.update_strategy.kind,+TAGS:.tags,+MIN-SIZE:.min_size,+MAX-SIZE:.max_size",
    ),
    (
        "Notification",
        "TIME:.metadata.creation_timestamp,TYPE:.kind,ABOUT:.related_object.name,ACTION:.action.message,ID:.metadata.uid",
    ),
    (
        "OciRegistry",
        "NAME:.metadata.name,ID:.metadata.uid,ADDRESS:.spec.endpoint,TYPE:.spec.registry_type,PROVIDER:.spec.provider_type,SCOPE:.spec.scope,SYNC:.status.sync.state",
    ),
    (
        "Organization",
        "NAME:.name,LOGIN:.auth_type,URL:.redirect_url",
    ),
    (
        "PackFamily",
        "NAME:.spec.name,TITLE:.spec.display_name,LAYER:.spec.layer,TYPE:.spec.addon_type,LATEST:.spec.registries.latest_version,REGISTRIES:.spec.registries.name",
    ),
    (
        "PackRegistry",
        "NAME:.metadata.name,ID:.metadata.uid,ADDRESS:.spec.endpoint,PRIVATE:.spec.is_private,SCOPE:.spec.scope,SYNC:.status.sync.state",
    ),
    (
        "PackRegistrySummary",
        "NAME:.metadata.name,ID:.metadata.uid,ADDRESS:.spec.endpoint,PRIVATE:.spec.is_private,SCOPE:.spec.scope,SYNC:.status.sync.state",
    ),
    (
        "PackVersion",
        "NAME:.spec.name,ID:.spec.pack_uid,VERSION:.spec.version,LAYER:.spec.layer,REGISTRY:.spec.registry_uid,+TITLE:.spec.display_name,+CLOUDS:.spec.cloud_types,+END-OF-LIFE:.spec.eol",
    ),
    (
        "Permission",
        "NAME:.name,PERMISSIONS:.permissions,SCOPE:.scope",
    ),
    (
        "ProfileName",
        "NAME:.metadata.name,ID:.metadata.uid,VERSION:.spec.version,CLOUD:.spec.cloud_type",
    ),
    (
        "ProfileVariable",
        "NAME:.name,TITLE:.display_name,DEFAULT:.default_value,REQUIRED:.required,FORMAT:.format,DESCRIPTION:.description",
    ),
    ("Project", "NAME:.metadata.name,ID:.metadata.uid"),
    (
        "ProjectRoles",
        "NAME:.name,ID:.uid,ROLES:.roles.name,INHERITED:.inherited_roles.name",
    ),
    (
        "ProjectWorkspaceRoles",
        "NAME:.name,ID:.uid,WORKSPACES:.workspaces.name",
    ),
    (
        "Rbac",
        "NAME:.metadata.name,ID:.metadata.uid,ROLES:.spec.bindings.role.name,SUBJECTS:.spec.bindings.subjects.name",
    ),
    ("Reference", "NAME:.name,ID:.uid,KIND:.kind"),
    (
        "Registry",
        "NAME:.name,ID:.uid,KIND:.kind,SCOPE:.scope,DEFAULT:.is_default,PRIVATE:.is_private",
    ),
    (
        "ResourceLimit",
        "NAME:.kind,LIMIT:.limit,MOST:.max_limit,TITLE:.label",
    ),
    (
        "ResourceRoles",
        "ID:.uid,ROLES:.roles.name,PROJECTS:.project_uids.name,FILTERS:.filter_refs.name",
    ),
    (
        "Role",
        "NAME:.metadata.name,ID:.metadata.uid,SCOPE:.spec.scope,ORIGIN:.spec.origin,ENABLED:.status.is_enabled,+PERMISSIONS:.spec.permissions",
    ),
    (
        "SshKey",
        "NAME:.metadata.name,ID:.metadata.uid,KEY:.spec.public_key",
    ),
    (
        "TagFilterSummary",
        "NAME:.metadata.name,ID:.metadata.uid,TYPE:.spec.filter_type",
    ),
    (
        "Team",
        "NAME:.metadata.name,ID:.metadata.uid,USERS:.spec.users,ROLES:.spec.roles",
    ),
    (
        "UserAccount",
        "EMAIL:.spec.email_id,ID:.metadata.uid,FIRST-NAME:.spec.first_name,LAST-NAME:.spec.last_name,ACTIVE:.status.is_active,LAST-LOGIN:.status.last_sign_in",
    ),
    (
        "UserSummary",
        "EMAIL:.spec.email_id,ID:.metadata.uid,FIRST-NAME:.spec.first_name,LAST-NAME:.spec.last_name,TEAMS:.spec.teams.name,ROLES:.spec.roles.name,ACTIVE:.status.is_active",
    ),
    (
        "WorkspaceSummary",
        "NAME:.metadata.name,ID:.metadata.uid,CLUSTERS:.spec.clusters.name,NAMESPACES:.spec.namespaces",
    ),
];

/// The unit of a size field.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Unit {
    Bytes,
    Megabytes,
    Mebibytes,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Column {
    pub(crate) title: String,
    pub(crate) path: FieldPath,
    pub(crate) unit: Option<Unit>,
    /// Whether the cell has only the first of several times.
    pub(crate) is_earliest: bool,
    /// Whether the default table omits this column.
    pub(crate) is_wide: bool,
}

impl Column {
    /// Compares the title with `name`, ignoring case and treating `_`, `-` and space as equal.
    pub(crate) fn has_title(&self, name: &str) -> bool {
        let letters = |text: &str| text.to_ascii_uppercase().replace(['_', ' '], "-");
        letters(&self.title) == letters(name)
    }
}

/// Parses a specification such as `NAME:.hostname,MAC:.interface_set[*].mac_address`.
pub(crate) fn parse_column_specs(text: &str) -> Result<Vec<Column>, Error> {
    split_column_specs(text)
        .into_iter()
        .map(parse_column)
        .collect()
}

fn parse_column(text: &str) -> Result<Column, Error> {
    let (is_wide, text) = match text.strip_prefix('+') {
        Some(text) => (true, text),
        None => (false, text),
    };
    let (is_earliest, text) = text
        .strip_suffix(" as earliest")
        .map_or((false, text), |text| (true, text));
    let (text, unit) = match text.rsplit_once(" as ") {
        Some((text, "bytes")) => (text, Some(Unit::Bytes)),
        Some((text, "mb")) => (text, Some(Unit::Megabytes)),
        Some((text, "mib")) => (text, Some(Unit::Mebibytes)),
        _ => (text, None),
    };
    let (title, path) = split_title_and_path(text);
    Ok(Column {
        title,
        path: FieldPath::parse(path)?,
        unit,
        is_earliest,
        is_wide,
    })
}

/// Splits `NAME:.hostname` into title and path. The default title is the last field of the path.
pub(crate) fn split_title_and_path(text: &str) -> (String, &str) {
    let pair = text
        .split_once(':')
        .filter(|(title, _)| !title.contains(['.', '[', '{']));
    if let Some((title, path)) = pair {
        return (title.trim().to_owned(), path);
    }
    let mut words =
        text.split(|character: char| !character.is_alphanumeric() && !"_-".contains(character));
    let last = words.rfind(|word| !word.is_empty());
    (last.unwrap_or(text).to_uppercase(), text)
}

/// Splits at the commas that are outside brackets and quotes.
pub(crate) fn split_column_specs(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut begin = 0;
    let mut depth = 0;
    for (at, character) in chars_outside_quotes(text) {
        match character {
            '[' | '{' => depth += 1,
            ']' | '}' => depth -= 1,
            ',' if depth <= 0 => {
                parts.push(&text[begin..at]);
                begin = at + 1;
            }
            _ => {}
        }
    }
    parts.push(&text[begin..]);
    parts
}

/// Returns the default columns for a response type. Scalar types have none.
pub(crate) fn default_columns(kind: &Type) -> Result<Vec<Column>, Error> {
    match kind.required().0 {
        Type::List(inner) | Type::Elements(inner) | Type::Pages(inner) => default_columns(inner),
        Type::Record(record) => match default_column_spec(record()) {
            Some(columns) => parse_column_specs(columns),
            None => record()
                .fields
                .iter()
                .take(8)
                .map(|field| parse_column(field.name))
                .collect(),
        },
        _ => Ok(Vec::new()),
    }
}

pub(crate) fn has_default_columns(kind: &Type) -> bool {
    matches!(kind.required().0, Type::Record(record) if default_column_spec(record()).is_some())
}

/// Whether the first default column is `NAME`, so that the name identifies an object.
pub(crate) fn has_name_column(kind: &Type) -> bool {
    let columns = match kind.required().0 {
        Type::Record(record) => default_column_spec(record()),
        _ => None,
    };
    columns.is_some_and(|columns| columns.starts_with("NAME"))
}

fn default_column_spec(record: &Record) -> Option<&'static str> {
    let lists = if record.module.starts_with("maas_client") {
        MAAS_COLUMNS
    } else {
        PALETTE_COLUMNS
    };
    let found = lists.binary_search_by_key(&record.name, |(name, _)| name);
    found.ok().map(|at| lists[at].1)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use sdk_transport::definition::Api;

    use super::*;

    fn assert_columns_match_fields<A: Api>(lists: &[(&str, &str)]) {
        let calls = A::BLOCKS.iter().flat_map(|block| block.calls);
        let answers = calls
            .filter(|entry| entry.definition.public)
            .map(|entry| entry.definition.answer.required().0);

        let mut covered = BTreeSet::new();
        for answer in answers {
            let (Type::List(element) | Type::Elements(element) | Type::Pages(element)) = answer
            else {
                continue;
            };
            let Type::Record(record) = element.required().0 else {
                continue;
            };

            let name = record().name;
            assert!(
                default_column_spec(record()).is_some(),
                "{name} has no columns"
            );
            for column in default_columns(answer).unwrap() {
                let path = column.path.clone().validate_against_type(element);
                let exists = path.is_ok_and(|path| path == column.path);
                assert!(exists, "{name}: {}", column.title);
            }
            covered.insert(name);
        }

        let known: BTreeSet<&str> = lists.iter().map(|(name, _)| *name).collect();
        assert_eq!(known, covered);
        assert!(lists.is_sorted());
    }

    #[test]
    fn every_list_response_has_valid_default_columns() {
        assert_columns_match_fields::<maas_client::Client>(MAAS_COLUMNS);
        assert_columns_match_fields::<palette_client::Client>(PALETTE_COLUMNS);
    }

    #[test]
    fn column_titles_are_explicit_or_derived_from_the_path() {
        let columns =
            parse_column_specs("A:.x[?(@.y==\"a,b\")].z,hostname,.zone.name,B:.q").unwrap();
        let titles: Vec<&str> = columns.iter().map(|column| &*column.title).collect();
        assert_eq!(titles, ["A", "HOSTNAME", "NAME", "B"]);
        assert!(columns[0].has_title("a") && !columns[0].is_wide);
    }
}
