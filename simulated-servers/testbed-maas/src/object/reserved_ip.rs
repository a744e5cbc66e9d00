//! Reserved IPs: static DHCP leases for a MAC address.

use serde_json::Value;

use super::address::find_address;
use super::field::{Field, FieldType};
use super::kind::{Kind, Permission};
use super::kinds::SUBNET;
use super::ranges::{self, ranges_of_type, to_ip};
use super::subnet;
use super::{ObjectDraft, render_embedded};
use crate::state::{State, array_items};

pub(crate) static RESERVED_IP: Kind = Kind {
    create: Permission::AnyUser,
    change: Permission::AnyUser,
    fields: &[
        Field::of_type("ip", FieldType::Address)
            .required()
            .unique("IP address"),
        Field::of_type("mac_address", FieldType::Mac),
        Field::object_reference("subnet", &SUBNET, "").cascade_on_delete(),
        Field::text("comment").max_length(255),
    ],
    check: validate_reserved_ip,
    ..Kind::new(
        "reservedips/",
        &["reservedips/{id}/"],
        "ReservedIP",
        "Reserved IP",
    )
};

pub(crate) fn validate_reserved_ip(state: &State, draft: &mut ObjectDraft) {
    if let Some(old) = &draft.old {
        let changed = ["ip", "mac_address", "subnet"]
            .iter()
            .any(|field| old[*field] != draft.object[*field]);
        if changed {
            let message = "The ip, mac_address and the subnet of a reserved IP are immutable. Delete the entry and recreate it.";
            draft.reject("__all__", message);
        }
        return;
    }

    if draft.object["mac_address"].is_null() && !draft.is_invalid("mac_address") {
        draft.reject("mac_address", "This field cannot be blank.");
    }
    if draft.is_invalid("ip") || draft.is_invalid("subnet") {
        return;
    }

    let ip = draft.text_field("ip").to_owned();
    let mac = draft.object["mac_address"].clone();
    let has_nic = |address: &Value| {
        let mut nics = array_items(&address["interface_set"]).iter();
        nics.any(|nic| nic["mac_address"] == mac)
    };
    if find_address(state, &ip).is_some_and(|address| !has_nic(&address)) {
        let message = format!("The ip {ip} is already in use by another machine.");
        draft.reject("ip", &message);
    }

    if draft.object["subnet"].is_null() {
        let Some(subnet) = subnet::subnet_containing(state, &ip) else {
            let message = format!("There is no subnet for {ip}. Create the subnet and try again.");
            return draft.reject("subnet", &message);
        };
        draft.object["subnet"] = render_embedded(state, &SUBNET, subnet);
    }
    check_host_address(state, draft, &ip);

    let taken = |other: &Value| {
        other["mac_address"] == mac && other["subnet"]["id"] == draft.object["subnet"]["id"]
    };
    if !draft.is_invalid("mac_address") && state.objects_of(&RESERVED_IP).iter().any(taken) {
        let message = "Reserved IP with this MAC address and Subnet already exists.";
        draft.reject("__all__", message);
    }
}

/// Checks that the IP is a host address in the subnet, outside its dynamic ranges.
fn check_host_address(state: &State, draft: &mut ObjectDraft, ip: &str) {
    let subnet = draft.object["subnet"].clone();
    let Some((network, address)) = ranges::subnet_network(&subnet).zip(ip.parse().ok()) else {
        return;
    };
    if !network.contains(&address) {
        draft.reject("ip", &format!("{ip} is not part of the subnet."));
    } else if address == network.network() {
        draft.reject("ip", "The network address cannot be a reserved IP.");
    } else if address == network.broadcast() {
        draft.reject("ip", "The broadcast address cannot be a reserved IP.");
    }
    let number = ranges::to_number(address);
    let dynamic = ranges_of_type(state, &subnet, "dynamic", &Value::Null);
    if let Some(range) = dynamic.iter().find(|range| range.contains_address(number)) {
        let start = to_ip(range.start, &network);
        let end = to_ip(range.end, &network);
        let message =
            format!("The reserved IP {ip} must be outside the dynamic range {start} - {end}.");
        draft.reject("ip", &message);
    }
}
