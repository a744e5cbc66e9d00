//! Discoveries: the neighboring devices that rack controllers observed on their networks.

use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::{Value, json};

use super::field::normalize_mac;
use super::kind::{Kind, Permission, collection_op};
use super::list_response;
use crate::call::Call;
use crate::node::Kind as NodeKind;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static DISCOVERY: Kind = Kind {
    keys: &["discovery_id"],
    numbered: false,
    operations: &[
        collection_op("GET", "", Permission::AnyUser, |state, _| list(state, &[])),
        collection_op("GET", "by_unknown_mac", Permission::AnyUser, |state, _| {
            list(state, &[Address::Mac])
        }),
        collection_op("GET", "by_unknown_ip", Permission::AnyUser, |state, _| {
            list(state, &[Address::Ip])
        }),
        collection_op(
            "GET",
            "by_unknown_ip_and_mac",
            Permission::AnyUser,
            |state, _| list(state, &[Address::Mac, Address::Ip]),
        ),
        collection_op("POST", "clear", Permission::AnyUser, clear),
        collection_op(
            "POST",
            "clear_by_mac_and_ip",
            Permission::AnyUser,
            clear_by_mac_and_ip,
        ),
        collection_op("POST", "scan", Permission::AnyUser, scan),
    ],
    ..Kind::new(
        "discovery/",
        &["discovery/{discovery_id}/"],
        "Discovery",
        "Discovery",
    )
};

/// An address of a discovered device.
enum Address {
    Mac,
    Ip,
}

/// Lists discoveries, newest first. Omits a discovery if one of its `unknown` addresses belongs to a node.
fn list(state: &State, unknown: &[Address]) -> HandlerResult {
    let is_known = |found: &Value| {
        let text = |field: &str| found[field].as_str().unwrap_or_default();
        let mut nodes = state.nodes.iter();
        nodes.any(|node| {
            unknown.iter().any(|address| match address {
                Address::Mac => node.has_mac(text("mac_address")),
                Address::Ip => node
                    .network
                    .links()
                    .any(|link| link.address.as_deref() == Some(text("ip"))),
            })
        })
    };
    let mut found: Vec<&Value> = state
        .objects_of(&DISCOVERY)
        .iter()
        .filter(|found| !is_known(found))
        .collect();
    found.sort_by_key(|found| std::cmp::Reverse(found["last_seen"].as_str()));
    Ok(list_response(state, &DISCOVERY, &found))
}

fn check_admin(call: &Call) -> Result<(), Reply> {
    if call.user()?.admin {
        return Ok(());
    }
    let text = "Must be an administrator to clear discovery entries.";
    Err(Reply::plain_text(403, text))
}

/// `op=clear`. Clearing only mDNS data removes the hostnames.
fn clear(state: &mut State, call: &Call) -> HandlerResult {
    let everything = call.form_flag("all")?;
    let names = call.form_flag("mdns")?;
    let neighbours = call.form_flag("neighbours")?;
    check_admin(call)?;
    if !(everything || names || neighbours) {
        let text = "Bad request: could not determine what data to clear.\nMust specify mdns=True, neighbours=True, or all=True.";
        return Err(Reply::plain_text(400, text));
    }
    let found = state.objects_of_mut(&DISCOVERY);
    if everything || neighbours {
        found.clear();
    }
    for found in found {
        found["hostname"] = Value::Null;
    }
    Ok(Reply::deleted())
}

fn clear_by_mac_and_ip(state: &mut State, call: &Call) -> HandlerResult {
    let ip = call.form.required_value("ip")?;
    let address = call.form.required_value("mac")?;
    check_admin(call)?;
    let address = normalize_mac(address).unwrap_or_default();
    let found = state.objects_of_mut(&DISCOVERY);
    let before = found.len();
    found.retain(|found| found["ip"] != ip || found["mac_address"] != address.as_str());
    if found.len() == before {
        return Err(Reply::plain_text(410, "Gone"));
    }
    Ok(Reply::deleted())
}

/// Handles `op=scan`. Nothing is scanned, because no rack controller is connected.
fn scan(state: &mut State, call: &Call) -> HandlerResult {
    if call.form.get("cidr").is_none() && !call.form_flag("force")? {
        let text = "Bad request: scanning all subnets is not allowed unless force=True is specified.\n\n\
            **WARNING: This will scan ALL networks attached to MAAS rack controllers.\n\
            Check with your internet service provider or IT department to be sure this is\nallowed before proceeding.**\n";
        return Err(Reply::plain_text(400, text));
    }
    let is_network = |text: &&str| text.parse::<IpNet>().is_ok() || text.parse::<IpAddr>().is_ok();
    if !call.form.get_all("cidr").iter().all(is_network) {
        let text =
            "Invalid cidr: Please enter a valid IP address (a.b.c.d) or IP network (a.b.c.d/e)";
        return Err(Reply::error(400, text));
    }
    let racks = state
        .nodes
        .iter()
        .filter(|node| node.kind == NodeKind::RackController);
    let racks: Vec<Value> = racks
        .map(|rack| json!({ "system_id": rack.system_id(), "hostname": rack.hostname() }))
        .collect();
    Ok(Reply::json(&json!({
        "result": "Unable to initiate network scanning on any rack controller. Verify that the rack controllers are started and have connected to the region.",
        "scan_started_on": [], "scan_failed_on": [], "scan_attempted_on": [], "failed_to_connect_to": racks,
        "rpc_call_timed_out_on": [], "failures": [],
    })))
}
