//! The read-only legacy networks API, which predates subnets.

use ipnet::IpNet;
use serde_json::{Value, json};

use super::kind::{Kind, Permission, collection_op, custom_lookup_op, object_op};
use super::ranges::subnet_network;
use super::subnet;
use crate::call::Call;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static NETWORK: Kind = Kind {
    store: "subnets/",
    find: Some(subnet::find_subnet_index),
    operations: &[
        collection_op("GET", "", Permission::AnyUser, list),
        collection_op("POST", "", Permission::Admin, respond_gone),
        object_op("GET", "", Permission::AnyUser, |state, _, at| {
            Ok(Reply::json(&render(&state.objects_of(&NETWORK)[at])))
        }),
        object_op(
            "GET",
            "list_connected_macs",
            Permission::AnyUser,
            list_connected_macs,
        ),
        custom_lookup_op("PUT", "", Permission::Admin, respond_gone),
        custom_lookup_op("DELETE", "", Permission::Admin, respond_gone),
        custom_lookup_op("POST", "connect_macs", Permission::Admin, respond_gone),
        custom_lookup_op("POST", "disconnect_macs", Permission::Admin, respond_gone),
    ],
    ..Kind::new("networks/", &["networks/{name}/"], "Subnet", "Subnet")
};

fn render(subnet: &Value) -> Value {
    let network = subnet_network(subnet);
    let name = format!("subnet-{}", subnet["id"]);
    json!({
        "ip": network.map(|network| network.network()), "netmask": network.as_ref().map(IpNet::netmask),
        "vlan_tag": subnet["vlan"]["vid"], "description": subnet["name"], "default_gateway": subnet["gateway_ip"],
        "dns_servers": subnet["dns_servers"], "resource_uri": format!("/MAAS/api/2.0/networks/{name}/"), "name": name,
    })
}

fn list(state: &mut State, _call: &Call) -> HandlerResult {
    let networks: Vec<Value> = state.objects_of(&NETWORK).iter().map(render).collect();
    Ok(Reply::json(&networks))
}

/// Lists the MAC addresses on the subnet's VLAN, sorted by hostname.
fn list_connected_macs(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let vlan = &state.objects_of(&NETWORK)[at]["vlan"]["id"];
    let user = call.user()?;
    let mut nics = Vec::new();
    for node in state.nodes.iter().filter(|node| node.is_visible_to(user)) {
        let interfaces = node.network.interfaces.iter();
        let on_vlan = interfaces.filter(|nic| nic.vlan.is_some_and(|id| *vlan == id));
        nics.extend(on_vlan.map(|nic| (node.hostname(), nic.mac_address.as_str())));
    }
    nics.sort_unstable();
    let nics: Vec<Value> = nics
        .iter()
        .map(|(_, mac)| json!({ "mac_address": mac }))
        .collect();
    Ok(Reply::json(&nics))
}

fn respond_gone(_state: &mut State, _call: &Call) -> HandlerResult {
    Err(Reply::plain_text(410, "Gone"))
}
