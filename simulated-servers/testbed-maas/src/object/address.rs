//! IP addresses that are assigned to machines or reserved by users.

use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::{Value, json};

use super::dns;
use super::field::Field;
use super::field::normalize_mac;
use super::kind::{Kind, Permission, RenderContext, collection_op};
use super::kinds::{SUBNET, USER};
use super::ranges::{next_free_ip, ranges_of_type, to_ip, to_number};
use super::subnet;
use super::{render_embedded, render_object};
use crate::call::{Call, last_value};
use crate::clock::timestamp_from_micros;
use crate::event::format_event_time;
use crate::network::{Interface, LinkMode};
use crate::node::Node;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

/// User-reserved addresses. Machine addresses are derived from the machines.
pub(crate) static ADDRESS: Kind = Kind {
    uri: "ipaddresses/{ip}/",
    numbered: false,
    render,
    fields: &[Field::object_reference("subnet", &SUBNET, "").cascade_on_delete()],
    operations: &[
        collection_op("GET", "", Permission::AnyUser, list),
        collection_op("POST", "reserve", Permission::AnyUser, reserve),
        collection_op("POST", "release", Permission::AnyUser, release),
    ],
    ..Kind::new("ipaddresses/", &[""], "StaticIPAddress", "IP address")
};

/// An address of a machine.
pub(crate) struct NodeAddress<'s> {
    pub(crate) number: u128,
    /// Whether the address was observed instead of assigned.
    pub(crate) discovered: bool,
    node: &'s Node,
    interface: &'s Interface,
    subnet: Option<u64>,
    /// The link mode, or `None` for a discovered address.
    mode: Option<LinkMode>,
    ip: &'s str,
    parsed: IpAddr,
}

/// The codes and names of allocation types.
const ALLOC_TYPE_OBSERVED: (u8, &str) = (6, "Observed");
const ALLOC_TYPE_RESERVED: (u8, &str) = (4, "User reserved");

impl State {
    /// Returns the IP addresses of all nodes.
    pub(crate) fn addresses(&self) -> Vec<NodeAddress<'_>> {
        let mut addresses = Vec::new();
        for node in &self.nodes {
            for interface in &node.network.interfaces {
                let seen = interface.discovered.iter();
                let seen = seen.map(|seen| (Some(seen.subnet), None, Some(&seen.address)));
                let links = interface.links.iter();
                let links = links.map(|link| (link.subnet, Some(link.mode), link.address.as_ref()));
                for (subnet, mode, ip) in seen.chain(links) {
                    let Some(ip) = ip else { continue };
                    if let Ok(address) = ip.parse::<IpAddr>() {
                        addresses.push(NodeAddress {
                            number: to_number(address),
                            discovered: mode.is_none(),
                            node,
                            interface,
                            subnet,
                            mode,
                            ip,
                            parsed: address,
                        });
                    }
                }
            }
        }
        addresses
    }

    /// Returns the sorted node addresses in a network. An assigned address overrides a discovered duplicate.
    pub(crate) fn addresses_in(&self, network: &IpNet) -> Vec<NodeAddress<'_>> {
        let mut addresses = self.addresses();
        addresses.retain(|address| network.contains(&address.parsed));
        addresses.sort_by_key(|address| (address.number, address.discovered));
        addresses.dedup_by_key(|address| address.number);
        addresses
    }
}

impl NodeAddress<'_> {
    /// Renders the address for `GET ipaddresses/`.
    fn render(&self, state: &State) -> Value {
        let (kind, name) = self.allocation_type();
        json!({
            "alloc_type": kind, "alloc_type_name": name, "created": format_iso8601(state.now), "ip": self.ip, "owner": null,
            "interface_set": [state.network_view_of(self.node).render_interface(self.interface)],
            "subnet": self.subnet.and_then(|id| state.subnet(id)), "resource_uri": "/MAAS/api/2.0/ipaddresses/",
        })
    }

    fn allocation_type(&self) -> (u8, &'static str) {
        match self.mode {
            None => ALLOC_TYPE_OBSERVED,
            Some(LinkMode::Auto) => (0, "Automatic"),
            Some(LinkMode::Dhcp) => (5, "DHCP"),
            _ => (1, "Sticky"),
        }
    }
}

/// Formats a timestamp as ISO 8601 with milliseconds.
pub(crate) fn format_iso8601(micros: i64) -> String {
    timestamp_from_micros(micros)
        .strftime("%Y-%m-%dT%H:%M:%S%.3fZ")
        .to_string()
}

/// Summarizes the addresses in a network, and the nodes that use them.
pub(crate) fn summarize_addresses(
    state: &State,
    network: &IpNet,
    with_username: bool,
    with_summary: bool,
) -> Vec<Value> {
    let at = format_event_time(state.now);
    let mut addresses: Vec<(u128, Value)> = Vec::new();

    for address in state.addresses_in(network) {
        let machine = address.node;
        let kind = address.allocation_type().0;
        let ip = to_ip(address.number, network).to_string();
        let mut json = json!({ "ip": ip, "alloc_type": kind, "created": at, "updated": at });
        if with_summary {
            json["node_summary"] = json!({
                "system_id": machine.system_id(), "node_type": machine.kind.code(), "fqdn": state.fqdn(machine),
                "hostname": machine.hostname(), "is_container": false, "via": address.interface.name,
            });
            if with_username
                && !address.discovered
                && let Some(owner) = machine.owner()
            {
                json["user"] = owner.into();
            }
        }
        addresses.push((address.number, json));
    }

    for address in state.objects_of(&ADDRESS) {
        let ip = address["ip"]
            .as_str()
            .and_then(|ip| ip.parse::<IpAddr>().ok());
        if let Some(ip) = ip.filter(|ip| network.contains(ip)) {
            let mut json = json!({ "ip": ip, "alloc_type": ALLOC_TYPE_RESERVED.0, "created": at, "updated": at });
            if with_username {
                json["user"] = address["owner"]["username"].clone();
            }
            addresses.push((to_number(ip), json));
        }
    }

    addresses.sort_by_key(|(number, _)| *number);
    addresses.into_iter().map(|(_, json)| json).collect()
}

/// An existing address, regardless of its owner.
pub(crate) fn find_address(state: &State, ip: &str) -> Option<Value> {
    let number = ip.parse::<IpAddr>().ok().map(to_number)?;
    let reserved = state.objects_of(&ADDRESS).iter();
    let of_machine = state.addresses().into_iter();
    reserved
        .filter(|address| address["ip"] == ip)
        .map(|address| render_object(state, &ADDRESS, address, RenderContext::Embedded))
        .next()
        .or_else(|| {
            of_machine
                .filter(|address| address.number == number)
                .map(|address| address.render(state))
                .next()
        })
}

/// Addresses have no individual URI, so each reports the URI of the list.
pub(crate) fn render(_state: &State, address: &mut Value, _render_context: RenderContext) {
    address["resource_uri"] = "/MAAS/api/2.0/ipaddresses/".into();
}

/// `GET ipaddresses/`
pub(crate) fn list(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let everybody = call.query_flag("all")?;
    let ip = last_value(&call.query, "ip");
    let owner = last_value(&call.query, "owner");

    if ip.is_some_and(|ip| ip.parse::<IpAddr>().is_err()) {
        let text = "Parameter 'ip' must contain an IP address.";
        return Ok(Reply::plain_text(400, text));
    }
    if everybody && !user.admin {
        let text = "Listing all IP addresses requires admin privileges.";
        return Ok(Reply::plain_text(403, text));
    }
    if owner.is_some() && !user.admin {
        let text = "Listing another user's IP addresses requires admin privileges.";
        return Ok(Reply::plain_text(403, text));
    }

    let wanted = owner.unwrap_or(&user.name);
    let mut addresses: Vec<Value> = if everybody && owner.is_none() {
        let addresses = state.addresses();
        addresses
            .iter()
            .map(|address| address.render(state))
            .collect()
    } else {
        Vec::new()
    };
    addresses.extend(
        state
            .objects_of(&ADDRESS)
            .iter()
            .filter(|address| {
                (everybody && owner.is_none()) || address["owner"]["username"] == wanted
            })
            .map(|address| render_object(state, &ADDRESS, address, RenderContext::InList)),
    );
    addresses.retain(|address| ip.is_none_or(|ip| address["ip"] == ip));
    Ok(Reply::json(&addresses))
}

/// Handles `op=reserve`, which reserves an IP address for the caller.
fn reserve(state: &mut State, call: &Call) -> HandlerResult {
    let form = &call.form;
    let user = call.user()?.name.clone();
    let ip = form.get("ip").or_else(|| form.get("ip_address"));
    if ip.is_some_and(|ip| ip.parse::<IpAddr>().is_err()) {
        return Err(Reply::field_error(
            "ip_address",
            "Enter a valid IPv4 or IPv6 address.",
        ));
    }

    let reject = |text: String| Err(Reply::error(400, &text));
    let subnet = match (ip, form.get("subnet")) {
        (Some(ip), _) => match subnet::subnet_containing(state, ip) {
            Some(subnet) => subnet.clone(),
            None => return reject(format!("No known subnet for IP address: {ip}.")),
        },
        (None, Some(wanted)) => match subnet::find_subnet_index(state, wanted) {
            Some(at) => state.objects_of(&SUBNET)[at].clone(),
            None => return reject(format!("Unable to identify subnet: {wanted}.")),
        },
        (None, None) => {
            return reject("Must supply either the 'subnet' or the 'ip' parameter.".to_owned());
        }
    };

    let ip = match ip {
        Some(ip) => {
            check_reservable(state, &subnet, ip)?;
            ip.to_owned()
        }
        None => next_free_ip(state, &subnet)
            .map(|ip| ip.to_string())
            .ok_or_else(|| {
                let cidr = subnet["cidr"].as_str().unwrap_or_default();
                Reply::error(503, &format!("No more IPs available in subnet: {cidr}."))
            })?,
    };

    let wanted = form.get("mac").filter(|text| !text.is_empty());
    if let Some(text) = wanted.filter(|text| normalize_mac(text).is_none()) {
        let message = format!("'{text}' is not a valid MAC address.");
        return Err(Reply::field_error("mac_address", &message));
    }
    let nics = match wanted.and_then(normalize_mac) {
        Some(mac) => json!([create_unknown_interface(state, &mac, &subnet)?]),
        None => json!([]),
    };
    if let Some(hostname) = form.get("hostname").filter(|name| !name.is_empty()) {
        dns::add_name_for_address(state, hostname, &ip)?;
    }

    let mut address = add_reserved_address(state, &ip, &user);
    if nics != json!([]) {
        address["interface_set"] = nics;
        if let Some(stored) = state.objects_of_mut(&ADDRESS).last_mut() {
            stored["interface_set"] = address["interface_set"].clone();
        }
    }
    Ok(Reply::json(&render_object(
        state,
        &ADDRESS,
        &address,
        RenderContext::Saved,
    )))
}

/// Reserves an address for a user, without validation.
pub(crate) fn add_reserved_address(state: &mut State, ip: &str, user: &str) -> Value {
    let subnet =
        subnet::subnet_containing(state, ip).map(|subnet| render_embedded(state, &SUBNET, subnet));
    let owner = state
        .find_index_by(&USER, "username", user)
        .map(|at| render_embedded(state, &USER, &state.objects_of(&USER)[at]));
    let mut address = json!({
        "ip": ip, "alloc_type": ALLOC_TYPE_RESERVED.0, "alloc_type_name": ALLOC_TYPE_RESERVED.1, "created": format_iso8601(state.now), "interface_set": [],
        "subnet": subnet, "owner": owner,
    });
    address["resource_uri"] = ADDRESS.uri(&address).into();
    state.objects_of_mut(&ADDRESS).push(address.clone());
    address
}

/// Checks that an address is unused, and outside all dynamic and reserved ranges.
fn check_reservable(state: &State, subnet: &Value, ip: &str) -> Result<(), Reply> {
    let number = ip.parse().map(to_number).unwrap_or_default();
    let ranges = |kind| ranges_of_type(state, subnet, kind, &Value::Null);
    if ranges("dynamic")
        .iter()
        .any(|range| range.contains_address(number))
    {
        return Err(Reply::error(
            403,
            &format!(
                "IP address {ip} belongs to an existing dynamic range. To reserve this IP address, a MAC address is required. (Create a device instead.)"
            ),
        ));
    }

    if find_address(state, ip).is_some_and(|address| address["alloc_type"] != ALLOC_TYPE_OBSERVED.0)
    {
        return Err(Reply::error(
            404,
            &format!("The IP address {ip} is already in use."),
        ));
    }

    let network = super::ranges::subnet_network(subnet);
    if let (Some(range), Some(network)) = (
        ranges("reserved")
            .iter()
            .find(|range| range.contains_address(number)),
        network,
    ) {
        let start = to_ip(range.start, &network);
        let end = to_ip(range.end, &network);
        return Err(Reply::error(
            404,
            &format!("{ip} is within the reserved range from {start} to {end}"),
        ));
    }

    Ok(())
}

/// Creates an interface of type `unknown` for a MAC address that belongs to no node.
fn create_unknown_interface(state: &mut State, mac: &str, subnet: &Value) -> Result<Value, Reply> {
    if let Some(machine) = state.nodes.iter().find(|machine| machine.has_mac(mac)) {
        return Err(Reply::error(
            400,
            &format!(
                "MAC address {mac} already belongs to {}. Use of the interface API is required, for an interface that belongs to a node.",
                machine.hostname()
            ),
        ));
    }
    Ok(json!({
        "id": state.allocate_id("interface"), "name": "eth0", "type": "unknown", "mac_address": mac, "vlan": subnet["vlan"],
        "enabled": true, "link_connected": true, "interface_speed": 0, "link_speed": 0, "sriov_max_vf": 0, "numa_node": null,
        "vendor": null, "product": null, "firmware_version": null, "params": {}, "parents": [], "children": [], "tags": [],
    }))
}

/// Handles `op=release`, which frees an IP address.
pub(crate) fn release(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let ip = call.form.required_value("ip")?;
    let force = call.form_flag("force")?;
    if force && !user.admin {
        let text = "Force-releasing an IP address requires admin privileges.";
        return Ok(Reply::plain_text(403, text));
    }
    if ip.parse::<IpAddr>().is_err() {
        let message = "Enter a valid IPv4 or IPv6 address.";
        return Err(Reply::field_error("ip", message));
    }

    let is_requested = |address: &Value| {
        address["ip"] == ip && (force || address["owner"]["username"] == user.name.as_str())
    };
    let addresses = state.objects_of_mut(&ADDRESS);
    let before = addresses.len();
    addresses.retain(|address| !is_requested(address));
    if addresses.len() < before {
        dns::remove_address_from_names(state, ip);
        return Ok(Reply::deleted());
    }

    let text = if force {
        format!("IP address {ip} does not exist.")
    } else {
        format!(
            "IP address {ip} does not exist, is not the correct type of address, or does not belong to the requesting user.\n\
             If you are sure you want to release this address, use force=true as a MAAS administrator."
        )
    };
    Err(Reply::error(400, &text))
}
