//! Renders nodes for API responses. Derived fields are computed on each read.

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use serde_json::Value;

use super::network::{NetworkView, SubnetInfo, Subnets};
use super::node::{Kind, Node};
use super::object::kinds::{ADDRESS, DOMAIN, POOL, SUBNET, VLAN, ZONE};
use super::reply::Reply;
use super::state::State;

/// The code and name fields for script statuses, in the order of [`Node::script_status_codes`].
pub(crate) const SCRIPT_STATUS_FIELDS: [(&str, &str); 8] = [
    ("commissioning_status", "commissioning_status_name"),
    ("testing_status", "testing_status_name"),
    ("cpu_test_status", "cpu_test_status_name"),
    ("memory_test_status", "memory_test_status_name"),
    ("storage_test_status", "storage_test_status_name"),
    ("network_test_status", "network_test_status_name"),
    ("interface_test_status", "interface_test_status_name"),
    ("other_test_status", "other_test_status_name"),
];

/// Fields that are derived from others.
const DERIVED_FIELDS: [&str; 25] = [
    "agent_name",
    "bcaches",
    "blockdevice_set",
    "boot_disk",
    "boot_interface",
    "cache_sets",
    "default_gateways",
    "domain",
    "fqdn",
    "interface_set",
    "ip_addresses",
    "node_type",
    "node_type_name",
    "owner_data",
    "physicalblockdevice_set",
    "pool",
    "raids",
    "resource_uri",
    "special_filesystems",
    "status_name",
    "storage",
    "virtualblockdevice_set",
    "volume_groups",
    "workload_annotations",
    "zone",
];

/// Whether a field is computed instead of stored.
pub(crate) fn is_derived(field: &str) -> bool {
    DERIVED_FIELDS.contains(&field) || SCRIPT_STATUS_FIELDS.iter().any(|(_, name)| *name == field)
}

/// The name of a script's result.
pub(crate) fn script_status_name(code: i64) -> &'static str {
    match code {
        0 => "Pending",
        1 => "Running",
        2 => "Passed",
        3 => "Failed",
        4 => "Timed out",
        5 => "Aborted",
        6 => "Degraded",
        7 => "Installing dependencies",
        8 => "Failed installing dependencies",
        9 => "Skipped",
        10 => "Applying custom network configuration",
        11 => "Failed to apply custom network configuration",
        _ => "Unknown",
    }
}

/// A node that serializes in the API's format.
#[derive(Clone, Copy)]
pub(crate) struct NodeView<'a> {
    pub(crate) state: &'a State,
    pub(crate) node: &'a Node,
}

impl Serialize for NodeView<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { state, node } = *self;
        let mut map = serializer.serialize_map(None)?;
        for (name, value) in &node.own {
            // All nodes store a status and an optional owner, but some node types omit them from responses.
            let is_hidden = match name.as_str() {
                "status" => !node.is_machine(),
                "owner" | "status_message" => node.is_controller(),
                name => !state.version.has_node_field(name),
            };
            if !is_hidden {
                map.serialize_entry(name, value)?;
            }
        }

        if node.kind != Kind::Device {
            for ((field, name), code) in SCRIPT_STATUS_FIELDS
                .into_iter()
                .zip(node.script_status_codes())
            {
                map.serialize_entry(field, &code)?;
                map.serialize_entry(name, script_status_name(code))?;
            }
        }

        let network = state.network_view_of(node);
        map.serialize_entry("node_type", &node.kind.code())?;
        map.serialize_entry("node_type_name", node.kind.label())?;
        map.serialize_entry("fqdn", &state.fqdn(node))?;
        map.serialize_entry("zone", &state.zone(node.zone))?;
        map.serialize_entry("domain", &state.domain(node.domain))?;
        map.serialize_entry("interface_set", &network.render_interfaces())?;
        map.serialize_entry("ip_addresses", &node.network.addresses())?;
        let family = node.kind.api_collection();
        let id = node.system_id();
        map.serialize_entry(
            "resource_uri",
            &format_args!("/MAAS/api/2.0/{family}/{id}/"),
        )?;

        if !node.is_controller() {
            map.serialize_entry("owner_data", &node.annotations)?;
            if state.version.has_node_field("workload_annotations") {
                map.serialize_entry("workload_annotations", &node.annotations)?;
            }
        }
        if node.is_machine() {
            let boot_interface = node.network.boot_interface();
            map.serialize_entry("status_name", node.status().label())?;
            map.serialize_entry("pool", &node.pool.and_then(|id| state.pool(id)))?;
            map.serialize_entry(
                "boot_interface",
                &boot_interface.map(|own| network.render_interface(own)),
            )?;
            map.serialize_entry("default_gateways", &network.default_gateways())?;
            node.storage_view()
                .serialize_storage_fields::<S>(&mut map)?;
        }

        map.end()
    }
}

fn find_by_id(values: &[Value], id: u64) -> Option<&Value> {
    values.iter().find(|value| value["id"] == id)
}

/// Lookups of the objects that nodes refer to.
impl State {
    pub(crate) fn zone(&self, id: u64) -> Option<&Value> {
        find_by_id(self.objects_of(&ZONE), id)
    }

    pub(crate) fn pool(&self, id: u64) -> Option<&Value> {
        find_by_id(self.objects_of(&POOL), id)
    }

    pub(crate) fn domain(&self, id: u64) -> Option<&Value> {
        find_by_id(self.objects_of(&DOMAIN), id)
    }

    pub(crate) fn vlan(&self, id: u64) -> Option<&Value> {
        find_by_id(self.objects_of(&VLAN), id)
    }

    pub(crate) fn vlan_values(&self) -> impl Iterator<Item = &Value> {
        self.objects_of(&VLAN).iter()
    }

    pub(crate) fn subnet(&self, id: u64) -> Option<&Value> {
        find_by_id(self.objects_of(&SUBNET), id)
    }

    pub(crate) fn subnets(&self) -> Subnets {
        let subnets = self.objects_of(&SUBNET).iter();
        let facts = |subnet: &Value| {
            let facts = SubnetInfo {
                vlan: subnet["vlan"]["id"].as_u64()?,
                is_v6: subnet["cidr"].as_str()?.contains(':'),
            };
            Some((subnet["id"].as_u64()?, facts))
        };
        subnets.filter_map(facts).collect()
    }

    pub(crate) fn zone_name(&self, node: &Node) -> &str {
        self.zone(node.zone)
            .and_then(|zone| zone["name"].as_str())
            .unwrap_or_default()
    }

    pub(crate) fn pool_name(&self, node: &Node) -> &str {
        let pool = node.pool.and_then(|id| self.pool(id));
        pool.and_then(|pool| pool["name"].as_str())
            .unwrap_or_default()
    }

    pub(crate) fn domain_name(&self, node: &Node) -> &str {
        self.domain(node.domain)
            .and_then(|domain| domain["name"].as_str())
            .unwrap_or_default()
    }

    /// The hostname with the domain.
    pub(crate) fn fqdn(&self, node: &Node) -> String {
        format!("{}.{}", node.hostname(), self.domain_name(node))
    }

    pub(crate) fn network_view_of<'a>(&'a self, node: &'a Node) -> NetworkView<'a> {
        NetworkView {
            network: &node.network,
            system_id: node.system_id(),
            state: self,
        }
    }

    pub(crate) fn network_view(&self, at: usize) -> NetworkView<'_> {
        self.network_view_of(&self.nodes[at])
    }

    pub(crate) fn node_view_at(&self, at: usize) -> NodeView<'_> {
        NodeView {
            state: self,
            node: &self.nodes[at],
        }
    }

    /// Responds with the node's current state.
    pub(crate) fn node_reply(&self, at: usize) -> Reply {
        let mut text = Vec::new();
        self.write_node_json(&self.nodes[at], &mut text);
        Reply::serialized_json(text)
    }

    /// Responds with a list of these nodes.
    pub(crate) fn node_list_reply<'s>(&'s self, nodes: impl Iterator<Item = &'s Node>) -> Reply {
        let mut list = vec![b'['];
        for node in nodes {
            if list.len() > 1 {
                list.push(b',');
            }
            self.write_node_json(node, &mut list);
        }
        list.push(b']');
        Reply::serialized_json(list)
    }

    /// Appends the node's JSON. The JSON is cached, because serializing thousands of nodes is slow.
    pub(crate) fn write_node_json(&self, node: &Node, out: &mut Vec<u8>) {
        self.serialized_nodes.set(self.serialized_nodes.get() + 1);
        let changes = self.nodes.changes + self.store.changes;
        let mut rendered = node.rendered.borrow_mut();
        if let Some((_, text)) = rendered.as_ref().filter(|(known, _)| *known == changes) {
            return out.extend_from_slice(text);
        }
        let start = out.len();
        // Writing to a `Vec` cannot fail.
        let _written = serde_json::to_writer(&mut *out, &NodeView { state: self, node });
        *rendered = Some((changes, out[start..].into()));
    }

    /// Whether the address is reserved by a user, or is linked or discovered on any node.
    pub(crate) fn is_address_taken(&self, address: &str) -> bool {
        let mut reserved = self.objects_of(&ADDRESS).iter();
        let nodes = self.nodes.iter();
        reserved.any(|reserved| reserved["ip"] == address)
            || nodes
                .flat_map(|node| &node.network.interfaces)
                .any(|interface| {
                    let mut links = interface.links.iter();
                    let mut seen = interface.discovered.iter();
                    links.any(|link| link.address.as_deref() == Some(address))
                        || seen.any(|seen| seen.address == address)
                })
    }
}
