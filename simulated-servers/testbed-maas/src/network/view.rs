//! Renders a node's interfaces for API responses.

use serde::Serialize;
use serde_json::{Map, Value, json};

use super::{DiscoveredAddress, Interface, Kind, Link, LinkMode, Network};
use crate::state::State;

/// A node's network, with the system ID and region state needed to render it.
#[derive(Clone, Copy)]
pub(crate) struct NetworkView<'a> {
    pub(crate) network: &'a Network,
    pub(crate) system_id: &'a str,
    pub(crate) state: &'a State,
}

/// A link in an API response.
#[derive(Serialize)]
struct LinkView<'a> {
    id: u64,
    mode: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    subnet: Option<&'a Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ip_address: Option<&'a str>,
}

#[derive(Serialize)]
struct DiscoveredView<'a> {
    subnet: Option<&'a Value>,
    ip_address: &'a str,
}

/// An interface.
#[derive(Serialize)]
pub(crate) struct InterfaceView<'a> {
    id: u64,
    name: &'a str,
    #[serde(rename = "type")]
    kind: &'static str,
    mac_address: &'a str,
    vlan: Option<&'a Value>,
    enabled: bool,
    tags: &'a [String],
    params: &'a Map<String, Value>,
    parents: Vec<&'a str>,
    children: Vec<&'a str>,
    links: Vec<LinkView<'a>>,
    discovered: Option<Vec<DiscoveredView<'a>>>,
    effective_mtu: u64,
    vendor: Option<&'a str>,
    product: Option<&'a str>,
    firmware_version: Option<&'a str>,
    interface_speed: u64,
    link_speed: u64,
    link_connected: bool,
    numa_node: Option<u64>,
    sriov_max_vf: u64,
    system_id: &'a str,
    resource_uri: String,
}

impl<'a> NetworkView<'a> {
    fn compute_effective_mtu(&self, interface: &Interface) -> u64 {
        let own = interface.params.get("mtu").and_then(Value::as_u64);
        let of_vlan = || {
            let vlan = interface.vlan.and_then(|id| self.state.vlan(id));
            vlan.and_then(|vlan| vlan["mtu"].as_u64()).unwrap_or(1500)
        };
        let children = self
            .network
            .children(interface.id)
            .map(|child| self.compute_effective_mtu(child));
        // The effective MTU is at least that of every child.
        children.fold(own.unwrap_or_else(of_vlan), u64::max)
    }

    /// Renders a link. A DHCP link shows the latest discovered address and subnet, not the requested subnet.
    fn render_link(&self, interface: &'a Interface, link: &'a Link) -> LinkView<'a> {
        let seen = if link.mode == LinkMode::Dhcp {
            interface.discovered.iter().max_by_key(|seen| seen.id)
        } else {
            None
        };
        let subnet = seen.map(|seen| seen.subnet).or(link.subnet);
        LinkView {
            id: link.id,
            mode: link.mode.name(),
            subnet: subnet.and_then(|id| self.state.subnet(id)),
            ip_address: seen.map(|seen| &*seen.address).or(link.address.as_deref()),
        }
    }

    pub(crate) fn render_interface(&self, interface: &'a Interface) -> InterfaceView<'a> {
        let mut parents: Vec<&str> = interface
            .parents
            .iter()
            .filter_map(|id| self.network.interface(*id))
            .map(|parent| parent.name.as_str())
            .collect();
        parents.sort_unstable();

        let mut children: Vec<&str> = self
            .network
            .children(interface.id)
            .map(|child| child.name.as_str())
            .collect();
        children.sort_unstable();

        let discovered = |found: &'a DiscoveredAddress| DiscoveredView {
            subnet: self.state.subnet(found.subnet),
            ip_address: &found.address,
        };
        let nic = &interface.nic;
        InterfaceView {
            id: interface.id,
            name: &interface.name,
            kind: interface.kind.name(),
            mac_address: &interface.mac_address,
            vlan: interface.vlan.and_then(|id| self.state.vlan(id)),
            enabled: interface.enabled,
            tags: &interface.tags,
            params: &interface.params,
            parents,
            children,
            links: interface
                .links
                .iter()
                .map(|link| self.render_link(interface, link))
                .collect(),
            discovered: (!interface.discovered.is_empty())
                .then(|| interface.discovered.iter().map(discovered).collect()),
            effective_mtu: self.compute_effective_mtu(interface),
            vendor: nic.vendor.as_deref(),
            product: nic.product.as_deref(),
            firmware_version: nic.firmware_version.as_deref(),
            interface_speed: nic.interface_speed,
            link_speed: nic.link_speed,
            link_connected: nic.link_connected,
            numa_node: nic.numa_node,
            sriov_max_vf: nic.sriov_max_vf,
            system_id: self.system_id,
            resource_uri: format!(
                "/MAAS/api/2.0/nodes/{}/interfaces/{}/",
                self.system_id, interface.id
            ),
        }
    }

    pub(crate) fn render_interfaces(&self) -> Vec<InterfaceView<'a>> {
        self.network
            .interfaces
            .iter()
            .map(|interface| self.render_interface(interface))
            .collect()
    }

    fn gateway(&self, subnet: Option<u64>, is_v6: bool) -> Option<&'a str> {
        let gateway = self.state.subnet(subnet?)?["gateway_ip"].as_str()?;
        (!gateway.is_empty() && gateway.contains(':') == is_v6).then_some(gateway)
    }

    /// The configured default gateways, or else those with the highest priority (`get_gateways_by_priority` in
    /// `models/node.py`).
    pub(crate) fn default_gateways(&self) -> Value {
        let from_family = |is_v6: bool| {
            let chosen = self.network.gateway_links[usize::from(is_v6)]
                .and_then(|id| self.network.links().find(|link| link.id == id));
            if let Some(link) = chosen {
                return json!({ "gateway_ip": self.gateway(link.subnet, is_v6), "link_id": link.id });
            }

            let boots = self.network.boot_interface().map(|interface| interface.id);
            let interfaces = self.network.interfaces.iter();
            let links = interfaces.flat_map(|own| own.links.iter().map(move |link| (own, link)));
            let usable = links.filter(|(_, link)| link.mode != LinkMode::Dhcp);
            let known = usable.filter_map(|(interface, link)| {
                let gateway = self.gateway(link.subnet, is_v6)?;
                let has_dhcp = interface
                    .vlan
                    .and_then(|id| self.state.vlan(id))
                    .is_some_and(|vlan| vlan["dhcp_on"] == true);
                let rank = match interface.kind {
                    Kind::Bond | Kind::Bridge => 0,
                    Kind::Physical if Some(interface.id) == boots => 1,
                    Kind::Physical => 2,
                    Kind::Vlan => 3,
                };
                let is_auto = link.mode == LinkMode::Auto;
                Some(((!has_dhcp, rank, is_auto, interface.id), gateway))
            });
            let guess = known
                .min_by_key(|(rank, _)| *rank)
                .map(|(_, gateway)| gateway);
            json!({ "gateway_ip": guess, "link_id": null })
        };

        json!({ "ipv4": from_family(false), "ipv6": from_family(true) })
    }
}
