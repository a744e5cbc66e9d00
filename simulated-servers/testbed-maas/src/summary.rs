//! Summaries of machines and VM hosts for the in-process API.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use super::node::Node;
use super::object::kinds::KINDS;
use super::state::State;
use crate::Leftover;

/// The main fields of a simulated machine, as the in-process [`Region`](crate::Region) API returns them.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct MachineSummary {
    /// The six-character MAAS system ID.
    pub system_id: String,
    /// The machine's hostname, without the domain.
    pub hostname: String,
    /// The machine's fully qualified domain name.
    pub fqdn: String,
    /// The name of the machine's status, such as `Failed deployment`.
    pub status: String,
    /// The machine's latest status message in MAAS.
    pub status_message: String,
    /// The reason for the machine's failure, if it has failed.
    pub error_description: String,
    /// The username of the machine's owner.
    pub owner: Option<String>,
    /// The `agent_name` passed when the machine was allocated, or an empty string.
    pub agent_name: String,
    /// The machine's workload annotations.
    pub annotations: BTreeMap<String, String>,
    /// The name of the machine's availability zone.
    pub zone: String,
    /// The name of the machine's MAAS resource pool.
    pub pool: String,
    /// The names of the machine's tags.
    pub tags: Vec<String>,
    /// The machine's CPU architecture, such as `amd64/generic`.
    pub architecture: String,
    /// The number of CPU cores in the machine.
    pub cpu_count: u64,
    /// The machine's memory, in MiB.
    pub memory_mib: u64,
    /// Total size of all disks, in MB (10⁶ bytes).
    pub storage_mb: f64,
    /// Size of the boot disk in bytes, or 0 if there is no boot disk.
    pub boot_disk_bytes: u64,
    /// The actual power state: `on`, `off`, `unknown` or `error`. The state that the MAAS API shows can lag behind it.
    pub power_state: String,
    /// Number of times that the machine has been powered on.
    pub starts: u32,
    /// The time at which the machine finishes booting after its last power-on, in simulated milliseconds since the
    /// epoch.
    pub started_ms: i64,
    /// The machine's IP addresses.
    pub ip_addresses: Vec<String>,
    /// The MAC address of the boot interface.
    pub mac_address: String,
    /// The operating system. Empty unless the machine is deployed or deploying.
    pub osystem: String,
    /// The release of the machine's operating system.
    pub distro_series: String,
    /// Whether the machine is locked.
    pub locked: bool,
}

/// The main fields of a simulated VM host, including its free resources.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct VmHostSummary {
    /// The VM host's MAAS ID.
    pub id: u64,
    /// The name of the VM host.
    pub name: String,
    /// The name of the VM host's availability zone.
    pub zone: String,
    /// The name of the VM host's MAAS resource pool.
    pub pool: String,
    /// The names of the VM host's tags.
    pub tags: Vec<String>,
    /// The system ID of the machine that runs the VM host. Empty if MAAS does not manage that machine.
    pub system_id: String,
    /// The number of free CPU cores on the VM host.
    pub cores: u64,
    /// The VM host's free memory, in MiB.
    pub memory_mib: u64,
    /// The VM host's free disk space, in bytes.
    pub disk_bytes: u64,
}

impl State {
    /// Lists the machines and objects that differ from the initial inventory.
    pub(crate) fn leftovers(&self) -> Vec<Leftover> {
        let machines = self
            .nodes
            .iter()
            .filter(|node| node.is_machine() || node.is_device())
            .filter_map(|machine| {
                let detail = match &machine.initial_state {
                    None if machine.is_device() => "was created".to_owned(),
                    None => format!("was added and is {}", machine.status().label()),
                    Some((status, owner))
                        if *status != machine.status() || owner.as_deref() != machine.owner() =>
                    {
                        let owner = machine
                            .owner()
                            .map(|owner| format!(", owned by {owner}"))
                            .unwrap_or_default();
                        format!(
                            "is {}{owner}; it was {}",
                            machine.status().label(),
                            status.label()
                        )
                    }
                    Some(_) => return None,
                };
                Some(Leftover::new(
                    if machine.is_device() {
                        "device"
                    } else {
                        "machine"
                    },
                    machine.system_id(),
                    machine.hostname(),
                    &detail,
                ))
            });

        let kinds = KINDS.iter().filter(|kind| kind.store == kind.path);
        let objects = kinds.flat_map(|kind| {
            self.objects_of(kind).iter().filter_map(|object| {
                let uri = object["resource_uri"].as_str().unwrap_or_default();
                let name = object["name"]
                    .as_str()
                    .or(object["username"].as_str())
                    .unwrap_or_default();
                let id = object["id"]
                    .as_u64()
                    .map_or_else(|| name.to_owned(), |id| id.to_string());
                let is_expected = object["_is_palettes"] == true;
                (!uri.is_empty() && !is_expected && !self.initial_uris.contains(uri))
                    .then(|| Leftover::new(&kind.snake_case_name(), &id, name, "was created"))
            })
        });

        machines.chain(objects).collect()
    }

    pub(crate) fn summary(&self, node: &Node) -> MachineSummary {
        let annotations = node
            .annotations
            .iter()
            .map(|(key, value)| (key.clone(), value.as_str().unwrap_or_default().to_owned()))
            .collect();
        let whole = |field: &str| {
            node.own
                .get(field)
                .and_then(Value::as_u64)
                .unwrap_or_default()
        };
        let tags = node
            .list_field("tag_names")
            .iter()
            .filter_map(Value::as_str);
        let boot_interface = node.network.boot_interface();

        MachineSummary {
            system_id: node.system_id().to_owned(),
            hostname: node.hostname().to_owned(),
            fqdn: self.fqdn(node),
            status: node.status().label().to_owned(),
            status_message: node.text_field("status_message").to_owned(),
            error_description: node.text_field("error_description").to_owned(),
            owner: node.owner().map(str::to_owned),
            agent_name: node.agent_name.clone(),
            annotations,
            zone: self.zone_name(node).to_owned(),
            pool: self.pool_name(node).to_owned(),
            tags: tags.map(str::to_owned).collect(),
            architecture: node.text_field("architecture").to_owned(),
            cpu_count: whole("cpu_count"),
            memory_mib: whole("memory"),
            storage_mb: node.storage.total_megabytes(),
            boot_disk_bytes: node.storage.boot_disk().map_or(0, |disk| disk.size),
            power_state: match node.bmc.unreported {
                Some(true) => "on",
                Some(false) => "off",
                None => node.text_field("power_state"),
            }
            .to_owned(),
            starts: node.starts,
            started_ms: node.started.div_euclid(1000),
            ip_addresses: node
                .network
                .addresses()
                .into_iter()
                .map(str::to_owned)
                .collect(),
            mac_address: boot_interface.map_or_else(String::new, |own| own.mac_address.clone()),
            osystem: node.text_field("osystem").to_owned(),
            distro_series: node.text_field("distro_series").to_owned(),
            locked: node.bool_field("locked"),
        }
    }
}
