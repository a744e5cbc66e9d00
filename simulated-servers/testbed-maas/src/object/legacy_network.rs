//! The read-only legacy networks API, which predates subnets.

use ipnet::IpNet;
use serde_json::{Value, json};

use super::kind::{Guard, Kind, all, named, one};
use super::ranges::network;
use super::subnet;
use crate::call::Call;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static NETWORK: Kind = Kind {
    store: "subnets/",
    find: Some(subnet::find),
    operations: &[
        all("GET", "", Guard::AnyUser, list),
        all("POST", "", Guard::Admin, gone),
        one("GET", "", Guard::AnyUser, |state, _, at| {
            Ok(Reply::json(&render(&state.all(&NETWORK)[at])))
        }),
        one("GET", "list_connected_macs", Guard::AnyUser, connected),
        named("PUT", "", Guard::Admin, gone),
        named("DELETE", "", Guard::Admin, gone),
        named("POST", "connect_macs", Guard::Admin, gone),
        named("POST", "disconnect_macs", Guard::Admin, gone),
    ],
    ..Kind::new("networks/", &["networks/{name}/"], "Subnet", "Subnet")
};

fn render(subnet: &Value) -> Value {
    let network = network(subnet);
    let name = format!("subnet-{}", subnet["id"]);
    json!({
        "ip": network.map(|network| network.network()), "netmask": network.as_ref().map(IpNet::netmask),
        "vlan_tag": subnet["vlan"]["vid"], "description": subnet["name"], "default_gateway": subnet["gateway_ip"],
        "dns_servers": subnet["dns_servers"], "resource_uri": format!("/MAAS/api/2.0/networks/{name}/"), "name": name,
    })
}

fn list(state: &mut State, _call: &Call) -> HandlerResult {
    let networks: Vec<Value> = state.all(&NETWORK).iter().map(render).collect();
    Ok(Reply::json(&networks))
}

/// Lists the MAC addresses on the subnet's VLAN, sorted by hostname.
fn connected(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let vlan = &state.all(&NETWORK)[at]["vlan"]["id"];
    let user = call.user()?;
    let mut nics = Vec::new();
    for node in state.nodes.iter().filter(|node| node.is_visible_to(user)) {
        let interfaces = node.network.interfaces.iter();
        let there = interfaces.filter(|nic| nic.vlan.is_some_and(|id| *vlan == id));
        nics.extend(there.map(|nic| (node.hostname(), nic.mac_address.as_str())));
    }
    nics.sort_unstable();
    let nics: Vec<Value> = nics
        .iter()
        .map(|(_, mac)| json!({ "mac_address": mac }))
        .collect();
    Ok(Reply::json(&nics))
}

fn gone(_state: &mut State, _call: &Call) -> HandlerResult {
    Err(Reply::handler_text(410, "Gone"))
}
