//! Links between interfaces and subnets, and the choice of default gateway.

use std::collections::BTreeSet;
use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::Value;

use super::interface::{interface_id_from_path, interface_response};
use super::{Interface, Kind, LinkMode};
use crate::call::{Call, parse_checkbox};
use crate::fields::FormValidator;
use crate::object::kinds::RESERVED_IP;
use crate::object::ranges::{free_address, ranges_of_type, to_ip, to_number};
use crate::object::subnet;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;
use crate::storage::layout::invalid_choice_message;

/// Formats a subnet for error messages: `lab:10.0.0.0/24(vid=0)`.
fn subnet_label(subnet: &Value) -> String {
    let text = |field: &str| subnet[field].as_str().unwrap_or_default();
    format!(
        "{}:{}(vid={})",
        text("name"),
        text("cidr"),
        subnet["vlan"]["vid"]
    )
}

/// Returns the requested subnet. Unless `force` is set, the subnet must be on the interface's VLAN.
fn requested_subnet(
    state: &State,
    fields: &mut FormValidator<'_>,
    interface: &Interface,
    force: bool,
) -> Option<Value> {
    let text = fields.trimmed_text("subnet")?;
    let found = subnet::subnets_for_specifier(state, text)
        .into_iter()
        .find(|subnet| {
            force
                || interface
                    .vlan
                    .is_none_or(|vlan| subnet["vlan"]["id"] == vlan)
        });
    if found.is_none() {
        let (kind, value) = text.split_once(':').unwrap_or(("id", text));
        fields.reject("subnet", format!("None found with {kind}={value}."));
    }
    found.cloned()
}

/// Validates a requested static IP address.
fn check_address(state: &State, fields: &mut FormValidator<'_>, subnet: &Value, text: &str) {
    let Ok(address) = text.parse::<IpAddr>() else {
        fields.reject("ip_address", "Enter a valid IPv4 or IPv6 address.");
        return;
    };

    let network = subnet["cidr"]
        .as_str()
        .and_then(|cidr| cidr.parse::<IpNet>().ok());
    if network.is_none_or(|network| !network.contains(&address)) {
        fields.reject(
            "ip_address",
            format!(
                "IP address is not in the given subnet '{}'.",
                subnet_label(subnet)
            ),
        );
    }

    let number = to_number(address);
    let ranges = ranges_of_type(state, subnet, "dynamic", &Value::Null);
    if let (Some(range), Some(network)) = (
        ranges.iter().find(|range| range.contains_address(number)),
        network,
    ) {
        let start = to_ip(range.start, &network);
        let end = to_ip(range.end, &network);
        fields.reject(
            "ip_address",
            format!("IP address is inside a dynamic range {start} to {end}."),
        );
    }
}

/// Checks that a static address is unused and does not conflict with a reserved IP.
fn check_address_free(state: &State, interface: &Interface, address: &str) -> Result<(), Reply> {
    let mac = &interface.mac_address;
    let reserved = state.objects_of(&RESERVED_IP).iter();
    let concerned: Vec<&Value> = reserved
        .filter(|reserved| reserved["mac_address"] == **mac || reserved["ip"] == address)
        .collect();
    let text =
        |reserved: &Value, field: &str| reserved[field].as_str().unwrap_or_default().to_owned();
    let conflict = match concerned.as_slice() {
        [one] if one["ip"] != address => Some(format!(
            "The static IP {address} does not match the reserved IP {} for the MAC address {mac}.",
            text(one, "ip")
        )),
        [one] if one["mac_address"] != **mac => Some(format!(
            "The static IP {address} is already reserved for the MAC address {}.",
            text(one, "mac_address")
        )),
        [] | [_] => None,
        _ => Some(format!(
            "The MAC address {mac} or the static IP {address} are associated with a reserved IP and cannot be used."
        )),
    };
    if let Some(conflict) = conflict {
        return Err(Reply::error(409, &conflict));
    }

    if state.is_address_taken(address) {
        return Err(Reply::error(404, "IP address is already in use."));
    }
    Ok(())
}

/// Returns the next free address of a subnet.
fn next_free_address(state: &State, subnet: &Value) -> Result<String, Reply> {
    let address = subnet["id"].as_u64().and_then(|id| free_address(state, id));
    address.ok_or_else(|| {
        let cidr = subnet["cidr"].as_str().unwrap_or_default();
        let message = format!("No more IPs available in subnet: {cidr}.");
        Reply::error(503, &message)
    })
}

pub(crate) fn link_subnet(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let force = call.form_flag("force")?;
    let node = &state.nodes[at];
    let id = interface_id_from_path(node, call)?;
    let Some(interface) = node.network.interface(id).cloned() else {
        return Err(Reply::not_found("Interface"));
    };

    let allowed: &[LinkMode] = if node.is_machine() {
        &LinkMode::ALL
    } else {
        &[LinkMode::Static]
    };
    let mut fields = FormValidator::new(&call.form)?;
    for child in node.network.children(id) {
        if child.kind == Kind::Bond {
            let own = &interface.name;
            let bond = &child.name;
            let message =
                format!("Cannot link interface({own}) when interface is in a bond({bond}).");
            fields.reject("bond", message);
        }
    }

    let subnet = requested_subnet(state, &mut fields, &interface, force);
    let wanted = fields.required_text("mode");
    let mode = wanted
        .and_then(LinkMode::from_name)
        .filter(|mode| allowed.contains(mode));
    if let (None, Some(wanted)) = (mode, wanted) {
        let known = allowed.iter().map(|mode| mode.name().to_owned());
        fields.reject("mode", invalid_choice_message("mode", wanted, known));
    }

    let address = fields.trimmed_text("ip_address").map(str::to_owned);
    match (mode, &subnet) {
        (Some(LinkMode::Auto | LinkMode::Static), None) => {
            fields.reject("subnet", "This field is required.");
        }
        (Some(LinkMode::Static), Some(subnet)) => {
            if let Some(address) = &address {
                check_address(state, &mut fields, subnet, address);
            }
        }
        (Some(LinkMode::Dhcp), _) => {
            if let Some(link) = interface.links.iter().find(|link| link.mode == LinkMode::Dhcp) {
                let from = link.subnet.and_then(|id| state.subnet(id)).map(subnet_label);
                let from = from
                    .map(|from| format!(" from '{from}'"))
                    .unwrap_or_default();
                fields.reject("mode", format!("Interface is already set to DHCP{from}."));
            }
        }
        (Some(LinkMode::LinkUp), _)
            // A discovered address also counts as a link.
            if !force
                && (interface.links.iter().any(|link| link.mode != LinkMode::LinkUp)
                    || !interface.discovered.is_empty()) =>
        {
            let message = "Cannot configure interface to link up (with no IP address) while other links are already configured. \
                           Specify force=True to override this behavior and delete all links.";
            fields.reject("mode", message);
        }
        _ => {}
    }

    let is_gateway = fields
        .trimmed_text("default_gateway")
        .is_some_and(parse_checkbox);
    if let (true, Some(mode)) = (is_gateway, mode) {
        let gateway = subnet
            .as_ref()
            .and_then(|subnet| subnet["gateway_ip"].as_str());
        let message = match (mode, &subnet, gateway) {
            (LinkMode::Dhcp | LinkMode::LinkUp, _, _) => {
                Some(format!("Cannot use in mode '{}'.", mode.name()))
            }
            (_, None, _) => Some("Subnet is required when default_gateway is True.".to_owned()),
            (_, Some(subnet), None | Some("")) => Some(format!(
                "Cannot set as default gateway because subnet {} doesn't provide a gateway IP address.",
                subnet_label(subnet)
            )),
            _ => None,
        };
        if let Some(message) = message {
            fields.reject("default_gateway", message);
        }
    }
    fields.finish()?;

    let mode = mode.unwrap_or(LinkMode::LinkUp);
    let subnet_id = subnet.as_ref().and_then(|subnet| subnet["id"].as_u64());
    let is_given = address.is_some();
    let address = match (mode, address, &subnet) {
        (LinkMode::Static, Some(address), _) => {
            check_address_free(state, &interface, &address)?;
            Some(address)
        }
        (LinkMode::Static, None, Some(subnet)) => Some(next_free_address(state, subnet)?),
        _ => None,
    };

    let subnets = state.subnets();
    if force || mode == LinkMode::LinkUp {
        let interface = state.nodes[at].network.interface_mut(id);
        interface.into_iter().for_each(|own| own.links.clear());
    }
    let facts = subnet_id.and_then(|id| subnets.get(&id));
    if let Some(facts) = facts
        && (force || interface.vlan.is_none())
        && let Some(mut moved) = state.nodes[at].network.interface(id).cloned()
    {
        moved.vlan = Some(facts.vlan);
        state.store_interface(at, moved)?;
    }

    let network = &mut state.nodes[at].network;
    if let Some(own) = network.interface_mut(id) {
        let link = own.add_link(mode, subnet_id, address, &subnets, &mut state.sequences);
        if is_gateway {
            let is_v6 = facts.is_some_and(|facts| facts.is_v6);
            network.gateway_links[usize::from(is_v6)] = Some(link);
        }
    }

    // MAAS saves the interface only in these cases. Saving also saves a child bridge, which clears the interface's
    // links.
    let is_saved = mode == LinkMode::LinkUp || (mode == LinkMode::Static && is_given);
    if is_saved && let Some(linked) = state.nodes[at].network.interface(id).cloned() {
        state.store_interface(at, linked)?;
    }
    interface_response(state, at, id)
}

pub(crate) fn unlink_subnet(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let id = interface_id_from_path(&state.nodes[at], call)?;
    let mut fields = FormValidator::new(&call.form)?;
    let wanted = fields.required_text("id").unwrap_or_default();
    let mut is_enabled = false;
    if let Some(interface) = state.nodes[at].network.interface_mut(id) {
        let links = interface.links.iter().map(|link| link.id);
        let known: Vec<u64> = links
            .chain(interface.discovered.iter().map(|seen| seen.id))
            .collect();
        if !wanted.is_empty() && !known.iter().any(|id| id.to_string() == wanted) {
            let known = known.iter().map(u64::to_string);
            fields.reject("id", invalid_choice_message("id", wanted, known));
        }
        fields.finish()?;
        interface.links.retain(|link| link.id.to_string() != wanted);
        interface
            .discovered
            .retain(|seen| seen.id.to_string() != wanted);
        is_enabled = interface.enabled;
    }
    if is_enabled {
        state.ensure_link_up(at, id)?;
    }
    interface_response(state, at, id)
}

pub(crate) fn disconnect(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let id = interface_id_from_path(&state.nodes[at], call)?;
    if let Some(mut interface) = state.nodes[at].network.interface(id).cloned() {
        interface.links.clear();
        interface.discovered.clear();
        interface.vlan = None;
        state.store_interface(at, interface)?;
    }
    interface_response(state, at, id)
}

pub(crate) fn set_default_gateway(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let id = interface_id_from_path(&state.nodes[at], call)?;
    let interface = state.nodes[at].network.interface(id);
    let gateway = |subnet: Option<u64>| {
        let gateway = state.subnet(subnet?)?["gateway_ip"].as_str()?;
        (!gateway.is_empty()).then(|| gateway.to_owned())
    };
    let links = interface.into_iter().flat_map(|interface| &interface.links);
    let gateways: Vec<(u64, String)> = links
        .filter_map(|link| Some((link.id, gateway(link.subnet)?)))
        .collect();

    let has_several = |is_v6: bool| {
        let own = gateways.iter().map(|(_, gateway)| gateway);
        let distinct: BTreeSet<_> = own.filter(|ip| ip.contains(':') == is_v6).collect();
        distinct.len() > 1
    };
    let several = match (has_several(false), has_several(true)) {
        (true, true) => Some("IPv4 and IPv6 gateways"),
        (true, false) => Some("IPv4 gateway"),
        (false, true) => Some("IPv6 gateway"),
        (false, false) => None,
    };
    // Links whose subnet has a gateway, and whether the gateway is IPv6.
    let usable: Vec<(u64, bool)> = gateways
        .iter()
        .map(|(link, gateway)| (*link, gateway.contains(':')))
        .collect();

    let mut fields = FormValidator::new(&call.form)?;
    if let Some(wanted) = fields.trimmed_text("link_id")
        && !usable.iter().any(|(id, _)| id.to_string() == wanted)
    {
        let known = usable.iter().map(|(id, _)| id.to_string());
        fields.reject("link_id", invalid_choice_message("link_id", wanted, known));
    }
    if usable.is_empty() {
        fields.reject("__all__", "This interface has no usable gateways.");
    }
    let wanted = fields.trimmed_text("link_id").map(str::to_owned);
    if let (None, Some(several)) = (&wanted, several) {
        let message =
            format!("This field is required; Interface has more than one usable {several}.");
        fields.reject("link_id", message);
    }
    fields.finish()?;

    let network = &mut state.nodes[at].network;
    for (link, is_v6) in usable.into_iter().rev() {
        if wanted
            .as_ref()
            .is_none_or(|wanted| link.to_string() == *wanted)
        {
            network.gateway_links[usize::from(is_v6)] = Some(link);
        }
    }
    interface_response(state, at, id)
}
