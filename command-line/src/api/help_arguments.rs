//! Help text and example values for the arguments of API commands.
//!
//! The fields of options structs have rustdoc. The plain arguments of a call do not, so they are described here.

use sdk_transport::definition::{Field, Record, Type};

use super::ApiCommand;
use super::argument_values::is_repeatable_argument;
use super::help_summary::strip_markdown_links;

/// The name, help text and example value of each argument without rustdoc.
///
/// A name can be qualified as `Class.name` or `Class.function.name`. `{noun}` stands for the type of the resource.
#[rustfmt::skip]
const ARGUMENTS: &[(&str, &str, &str)] = &[
    ("active", "Whether the API key is active", "true"),
    ("annotations", "The workload annotations to set", "team=infra"),
    ("api_key", "The new MAAS API key", "env:MAAS_API_KEY"),
    ("architecture", "The CPU architecture, such as `amd64/generic`", "amd64/generic"),
    ("block_size", "The block size, in bytes", "512"),
    ("chassis_type", "The type of chassis or hypervisor, such as `virsh`", "virsh"),
    ("cidr", "The address range of the subnet, in CIDR notation", "10.20.0.0/24"),
    ("client_id", "The OAuth client ID", "maas"),
    ("client_secret", "The OAuth client secret", "env:CLIENT_SECRET"),
    ("clusters", "The names or UIDs of the clusters", "edge-lab"),
    ("comment", "A comment for the event log", ""),
    ("component", "The subject of the alert, such as `ClusterHealth`", "ClusterHealth"),
    ("content", "The content, or `@FILE` to read it from a file", "@script.sh"),
    ("count", "The number of machines to deploy", "2"),
    ("data", "The workload annotations to set", "team=infra"),
    ("decompose", "Whether to also delete the virtual machines", ""),
    ("description", "The machine description, as pairs or as `@FILE` with JSON or YAML", "@machine.yaml"),
    ("distro_series", "The OS release, such as `win2022`", "win2022"),
    ("duration", "The timeout, such as `10m`", "10m"),
    ("email", "The user's email address", "alice@example.com"),
    ("end_ip", "The last address of the range", "10.20.0.20"),
    ("entitlement", "The name of the entitlement", "can_view_machines"),
    ("fields", "The arguments of the operation", "comment=maintenance"),
    ("BootResources.file", "The ID of the boot resource file", "1"),
    ("file", "The exported profile, or `@FILE` to read it from a file", "@profile.json"),
    ("filename", "The name of the file in MAAS", "script.sh"),
    ("force", "Whether to delete the {noun} even if it is in use", ""),
    ("format", "The file format", ""),
    ("fqdn", "The fully qualified domain name", "www.maas"),
    ("MachineHandle.fstype", "The filesystem type, such as `tmpfs`", "tmpfs"),
    ("fstype", "The filesystem type, such as `ext4`", "ext4"),
    ("gateway_ip", "The IP address of the gateway", "10.20.0.1"),
    ("hide", "Whether to hide the system cluster groups", "true"),
    ("Machines.add_chassis.hostname", "The address of the chassis or hypervisor", "qemu+ssh://ubuntu@10.20.0.9/system"),
    ("hostname", "The hostname of the machine", "node01"),
    ("image", "The name of the container image", "nginx:1.27"),
    ("include_script", "Whether to include the content of the script", ""),
    ("ip", "The IP address", "10.20.0.15"),
    ("issuer_url", "The URL of the OIDC issuer", "https://sso.example.com"),
    ("Files.key", "The secret key of the file", "@file-key.txt"),
    ("SslKeys.key", "The PEM certificate, or `@FILE` to read it from a file", "@cert.pem"),
    ("key", "The public key, or `@FILE` to read it from a file", "@id_ed25519.pub"),
    ("keys", "The SSH public keys, or `@FILE` with one per line", "@authorized_keys"),
    ("keysource", "The account, as `lp:NAME` for Launchpad or `gh:NAME` for GitHub", "gh:alice"),
    ("VmHosts.kind", "The type of VM host: `lxd` or `virsh`", "virsh"),
    ("kind", "The type of the {noun}", ""),
    ("latitude", "The latitude, in degrees", "52.52"),
    ("level", "The RAID level", ""),
    ("license_key", "The license key", "env:LICENSE_KEY"),
    ("limit", "Maximum number of events to return", ""),
    ("limits", "The resource limits, as JSON or as `@FILE` with JSON or YAML", "@limits.yaml"),
    ("longitude", "The longitude, in degrees", "13.40"),
    ("mac_address", "The MAC address", "52:54:00:12:34:56"),
    ("mac_addresses", "The MAC addresses of the {noun}", "52:54:00:12:34:56"),
    ("macros", "The macros, as JSON or as `@FILE` with JSON or YAML", "@macros.yaml"),
    ("message", "The text of the notification", "'Maintenance starts at 18:00'"),
    ("minutes", "The session timeout, in minutes", "60"),
    ("Interfaces.mode", "How the interface gets its IP address", "auto"),
    ("mode", "Whether role bindings are created automatically", ""),
    ("mount_options", "The mount options, such as `noatime`", ""),
    ("mount_point", "The absolute path of the mount point", "/srv"),
    ("BlockDevices.name", "The name of the block device", "sdc"),
    ("BootResources.name", "The name of the image, such as `custom/rocky9`", "custom/rocky9"),
    ("Configuration.name", "The name of the setting, such as `maas_name`", "maas_name"),
    ("Interfaces.name", "The name of the interface", "bond0"),
    ("Packs.name", "The name of the pack", "kubernetes"),
    ("Clusters.name", "The name of the cluster", "edge-lab"),
    ("ClusterProfiles.name", "The name of the cluster profile", "maas-infra"),
    ("name", "The name of the {noun}", "lab"),
    ("names", "The names of the variables", "region"),
    ("operation", "The name of the MAAS operation, such as `power_off`", "power_off"),
    ("organization", "The name of the Palette organization", ""),
    ("osystem", "The operating system, such as `windows`", "windows"),
    ("pack", "The name of the pack", "kubernetes"),
    ("pairing_code", "The pairing code", "env:PAIRING_CODE"),
    ("password", "The user's password", "env:PASSWORD"),
    ("path", "The path of the image file", "rocky9.tar.gz"),
    ("paused", "Whether to pause the cluster", "true"),
    ("power_address", "The address of the VM host", "qemu+ssh://ubuntu@10.20.0.9/system"),
    ("prefix", "Only files whose name starts with this text", ""),
    ("profile", "The exported profile, as JSON or `@FILE`", "@profile.json"),
    ("profile_uids", "The names or UIDs of the cluster profiles", "monitoring"),
    ("profiles", "The variable values for each profile, as JSON or as `@FILE` with JSON or YAML", "@variables.yaml"),
    ("publish", "Whether to publish the profile after importing it", ""),
    ("redirect_uri", "The URL that the provider redirects to after login", "https://maas.example.com/MAAS/r/login/oidc/callback"),
    ("report", "The UID of the report", "$REPORT_UID"),
    ("request_uid", "The UID that Palette returned for the request", "$REQUEST_UID"),
    ("resource_id", "The ID of the resource pool, or 0 if the resource type is `maas`", "0"),
    ("resource_type", "The type of resource that the entitlement applies to", "maas"),
    ("rrdata", "The data of the record", "site-verification=1234"),
    ("rrtype", "The record type, such as `CNAME`, `MX` or `TXT`", "TXT"),
    ("scope", "Only permissions of this scope", ""),
    ("script", "The content of the script, or `@FILE` to read it from a file", "@script.sh"),
    ("serial", "The next SOA serial number, from 1 to 4294967295", "2026010100"),
    ("servers", "The NTP servers, or `@FILE` with one per line", "ntp.example.com"),
    ("BlockDevices.size", "The size, in bytes or with a unit such as `500G`", "500G"),
    ("size", "The number of nodes", "3"),
    ("skip_sync", "Whether to skip the initial sync of the registry", ""),
    ("Gateways.source", "The name or UID of the current gateway", "old-gateway"),
    ("start_ip", "The first address of the range", "10.20.0.10"),
    ("state", "The power state to wait for", "on"),
    ("status", "The status to wait for", "ready"),
    ("storage_layout", "The storage layout", "lvm"),
    ("tag", "The name of the tag", "gpu"),
    ("tags", "The tags, such as `env:prod`, or `@FILE` with one per line", "env:prod"),
    ("Gateways.target", "The name or UID of the new gateway", "maas-gateway"),
    ("tenant_uid", "The UID of the tenant, which `palette-maas palette whoami` shows", "$TENANT_UID"),
    ("text", "The new text", "'Lab cluster'"),
    ("timezone", "The time zone, such as `Europe/Berlin`", "Europe/Berlin"),
    ("to", "The ID of the revision to restore", "1"),
    ("transfer_resources_to", "The user who takes over the deleted user's resources", ""),
    ("ttl", "The time to live, in seconds", ""),
    ("upgrades", "Whether Palette's components are upgraded automatically", ""),
    ("url", "The URL of the {noun}", "http://mirror.example.com/ubuntu"),
    ("username", "The username", "alice"),
    ("Configuration.value", "The new value, or `@FILE` to read it from a file", "lab"),
    ("value", "The content of the {noun}", "'default-lease-time 600;'"),
    ("version", "The version of the profile, such as `1.0.0`", ""),
    ("vid", "The VLAN ID (802.1Q tag)", "100"),
];

/// Example values for references to objects, by type. Other types get a generic name or ID.
#[rustfmt::skip]
const EXAMPLE_OBJECTS: &[(&str, &str)] = &[
    ("BlockDevice", "sdb"),
    ("BootResource", "ubuntu/jammy"),
    ("CloudAccount", "maas"),
    ("CloudConfig", "edge-lab"),
    ("Cluster", "edge-lab"),
    ("ClusterProfile", "maas-infra"),
    ("Controller", "rack01"),
    ("Device", "printer"),
    ("Domain", "maas"),
    ("Fabric", "fabric-0"),
    ("Gateway", "maas-gateway"),
    ("Interface", "eth0"),
    ("Machine", "node01"),
    ("NodePool", "workers"),
    ("Partition", "sdb-part1"),
    ("Project", "Default"),
    ("Subnet", "10.20.0.0/24"),
    ("Tag", "gpu"),
    ("User", "alice"),
    ("Vlan", "100"),
];

/// Returns the help text and example value of an argument. The most specific entry wins.
fn find_entry(known: &ApiCommand, field: &Field) -> Option<(&'static str, &'static str)> {
    let class = known.class;
    let function = known.call.function;
    let name = field.name;
    let mut keys = vec![
        format!("{class}.{function}.{name}"),
        format!("{class}.{name}"),
    ];
    // `script` and `file` can be content or a reference, depending on the call.
    if field.of.is_empty() || !["script", "file", "profile", "name"].contains(&name) {
        keys.push(name.to_owned());
    }
    let entry = keys
        .iter()
        .find_map(|key| ARGUMENTS.iter().find(|(name, ..)| name == key));
    entry.map(|(_, help, example)| (*help, *example))
}

/// Returns the help text of an argument, without a final full stop.
pub(super) fn describe_argument(known: &ApiCommand, field: &Field) -> String {
    let kind = field.kind.required().0;
    let text = if !field.doc.is_empty() {
        let doc = strip_markdown_links(field.doc).replace('\n', " ");
        doc.trim_end_matches('.')
            .replacen("Excludes ", "Exclude ", 1)
    } else if matches!(kind, Type::Wait) {
        "Maximum time to wait, such as `30m`".to_owned()
    } else if let Some((help, _)) = find_entry(known, field) {
        help.replace("{noun}", &to_words(known.noun))
    } else {
        describe_reference(known, field).unwrap_or_default()
    };
    match choice_names(kind) {
        Some(names) if !text.contains('`') => {
            format!("{text} [possible values: {}]", names.join(", "))
        }
        _ => text,
    }
}

/// Describes an argument that identifies existing objects.
fn describe_reference(known: &ApiCommand, field: &Field) -> Option<String> {
    let record = field.of.first()?();
    let noun = match (record.key, field.of) {
        (Some("system_id"), [_, _, ..]) if known.noun != "machine" => "node".to_owned(),
        _ => to_words(record.name),
    };
    let identifier = match record.key {
        Some("system_id") => "hostname or system ID",
        Some("name") => "name",
        Some(key) if key.ends_with("uid") => "name or UID",
        _ if has_name(record) => "name or ID",
        _ => "ID",
    };
    Some(if is_repeatable_argument(field.kind.required().0) {
        format!("The {identifier} of each {noun}, or `@FILE` with one per line")
    } else {
        format!("The {identifier} of the {noun}")
    })
}

fn has_name(record: &Record) -> bool {
    let mut fields = record.fields.iter();
    fields.any(|field| {
        ["name", "metadata", "fqdn", "hostname", "username", "cidr"].contains(&field.name)
    })
}

fn choice_names(kind: &Type) -> Option<Vec<&'static str>> {
    match kind.required().0 {
        Type::Choice(choices) => Some(choices().values.iter().map(|choice| choice.name).collect()),
        Type::List(element) => choice_names(element),
        _ => None,
    }
}

/// Returns the value of an argument in an example, quoted for a shell.
pub(super) fn example_value(known: &ApiCommand, field: &Field) -> String {
    if let Some((_, example)) = find_entry(known, field).filter(|(_, example)| !example.is_empty())
    {
        return example.to_owned();
    }
    if let Some(name) = choice_names(&field.kind).and_then(|names| names.first().copied()) {
        return name.to_owned();
    }
    let Some(record) = field.of.first().map(|record| record()) else {
        return format!("${}", field.name.to_uppercase());
    };
    match EXAMPLE_OBJECTS
        .iter()
        .find(|(name, _)| *name == record.name)
    {
        // A Palette machine has the same type name as a MAAS machine.
        Some(("Machine", _)) if field.name == "uid" => "$MACHINE_UID",
        Some((_, example)) => example,
        None if has_name(record) => "lab",
        None => "1",
    }
    .to_owned()
}

/// Turns `DhcpSnippet` or `dhcp_snippet` into `DHCP snippet`.
fn to_words(name: &str) -> String {
    const ACRONYMS: [&str; 14] = [
        "api", "dhcp", "dns", "ecr", "ip", "oci", "oidc", "raid", "rbac", "ssh", "ssl", "vlan",
        "vm", "vmfs",
    ];
    let spaced = name.chars().flat_map(|letter| {
        let space = letter.is_uppercase().then_some(' ');
        space.into_iter().chain(letter.to_lowercase())
    });
    let spaced: String = spaced.collect();
    let words = spaced.split([' ', '_']).filter(|word| !word.is_empty());
    let words = words.map(|word| {
        if ACRONYMS.contains(&word) {
            word.to_uppercase()
        } else {
            word.to_owned()
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn type_names_become_words_with_uppercase_acronyms() {
        assert_eq!(to_words("DhcpSnippet"), "DHCP snippet");
        assert_eq!(to_words("reserved_ip"), "reserved IP");
    }
}
