//! Reserved IPs: static DHCP leases for a MAC address.

use serde_json::Value;

use super::address::known;
use super::field::{Field, Form};
use super::kind::{Guard, Kind};
use super::kinds::SUBNET;
use super::ranges::{self, set_aside, to_ip};
use super::subnet;
use super::{Draft, embedded};
use crate::state::{State, items};

pub(crate) static RESERVED_IP: Kind = Kind {
    create: Guard::Everybody,
    change: Guard::Everybody,
    fields: &[
        Field::of("ip", Form::Address)
            .required()
            .unique("IP address"),
        Field::of("mac_address", Form::Mac),
        Field::object("subnet", &SUBNET, "").cascade(),
        Field::text("comment").longest(255),
    ],
    check,
    ..Kind::new(
        "reservedips/",
        &["reservedips/{id}/"],
        "ReservedIP",
        "Reserved IP",
    )
};

pub(crate) fn check(state: &State, draft: &mut Draft) {
    if let Some(old) = &draft.old {
        let changed = ["ip", "mac_address", "subnet"]
            .iter()
            .any(|field| old[*field] != draft.object[*field]);
        if changed {
            let message = "The ip, mac_address and the subnet of a reserved IP are immutable. Delete the entry and recreate it.";
            draft.refuse("__all__", message);
        }
        return;
    }
    if draft.object["mac_address"].is_null() && !draft.is_wrong("mac_address") {
        draft.refuse("mac_address", "This field cannot be blank.");
    }
    if draft.is_wrong("ip") || draft.is_wrong("subnet") {
        return;
    }
    let ip = draft.text("ip").to_owned();
    let mac = draft.object["mac_address"].clone();
    let has_card = |address: &Value| {
        let mut cards = items(&address["interface_set"]).iter();
        cards.any(|card| card["mac_address"] == mac)
    };
    if known(state, &ip).is_some_and(|address| !has_card(&address)) {
        let message = format!("The ip {ip} is already in use by another machine.");
        draft.refuse("ip", &message);
    }
    if draft.object["subnet"].is_null() {
        let Some(subnet) = subnet::of_address(state, &ip) else {
            let message = format!("There is no subnet for {ip}. Create the subnet and try again.");
            return draft.refuse("subnet", &message);
        };
        draft.object["subnet"] = embedded(state, &SUBNET, subnet);
    }
    check_place(state, draft, &ip);
    let taken = |other: &Value| {
        other["mac_address"] == mac && other["subnet"]["id"] == draft.object["subnet"]["id"]
    };
    if !draft.is_wrong("mac_address") && state.all(&RESERVED_IP).iter().any(taken) {
        let message = "Reserved IP with this MAC address and Subnet already exists.";
        draft.refuse("__all__", message);
    }
}

/// Checks that the IP is a host address in the subnet, outside its dynamic ranges.
fn check_place(state: &State, draft: &mut Draft, ip: &str) {
    let subnet = draft.object["subnet"].clone();
    let Some((network, address)) = ranges::network(&subnet).zip(ip.parse().ok()) else {
        return;
    };
    if !network.contains(&address) {
        draft.refuse("ip", &format!("{ip} is not part of the subnet."));
    } else if address == network.network() {
        draft.refuse("ip", "The network address cannot be a reserved IP.");
    } else if address == network.broadcast() {
        draft.refuse("ip", "The broadcast address cannot be a reserved IP.");
    }
    let number = ranges::to_number(address);
    let dynamic = set_aside(state, &subnet, "dynamic", &Value::Null);
    if let Some(range) = dynamic.iter().find(|range| range.holds(number)) {
        let (start, end) = (to_ip(range.start, &network), to_ip(range.end, &network));
        let message =
            format!("The reserved IP {ip} must be outside the dynamic range {start} - {end}.");
        draft.refuse("ip", &message);
    }
}
