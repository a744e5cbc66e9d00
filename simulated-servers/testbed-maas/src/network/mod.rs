//! The model of node interfaces and their subnet links. All network fields of a node are derived from it.

mod follow;
mod form;
pub(crate) mod interface;
pub(crate) mod link;
mod view;

use std::collections::BTreeMap;

use serde_json::{Map, Value};

pub(crate) use self::follow::PropagationContext;
pub(crate) use self::view::NetworkView;
use super::sequence::Sequences;

/// The subnet properties that links depend on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SubnetInfo {
    pub(crate) vlan: u64,
    pub(crate) is_v6: bool,
}

/// All subnets, by their IDs.
pub(crate) type Subnets = BTreeMap<u64, SubnetInfo>;

/// How an interface gets its address on a subnet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinkMode {
    /// MAAS assigns an address when the machine is deployed.
    Auto,
    Dhcp,
    Static,
    /// The interface is up, without an address.
    LinkUp,
}

impl LinkMode {
    pub(crate) const ALL: [Self; 4] = [Self::Auto, Self::Dhcp, Self::Static, Self::LinkUp];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Dhcp => "dhcp",
            Self::Static => "static",
            Self::LinkUp => "link_up",
        }
    }

    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .find(|mode| mode.name().eq_ignore_ascii_case(name))
    }
}

/// A link of an interface.
#[derive(Clone, Debug)]
pub(crate) struct Link {
    pub(crate) id: u64,
    pub(crate) mode: LinkMode,
    pub(crate) subnet: Option<u64>,
    pub(crate) address: Option<String>,
}

/// An IP address that was observed on an interface.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DiscoveredAddress {
    pub(crate) id: u64,
    pub(crate) subnet: u64,
    pub(crate) address: String,
}

/// The hardware of an interface.
#[derive(Clone, Debug, Default)]
pub(crate) struct Nic {
    pub(crate) vendor: Option<String>,
    pub(crate) product: Option<String>,
    pub(crate) firmware_version: Option<String>,
    pub(crate) interface_speed: u64,
    pub(crate) link_speed: u64,
    pub(crate) link_connected: bool,
    pub(crate) numa_node: Option<u64>,
    pub(crate) sriov_max_vf: u64,
}

/// The interface settings that commissioning discovers and restores.
#[derive(Clone, Debug)]
pub(crate) struct CommissionedInterface {
    name: String,
    vlan: Option<u64>,
    discovered: Vec<DiscoveredAddress>,
}

/// The kinds of interfaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Physical,
    Bond,
    Bridge,
    Vlan,
}

impl Kind {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Physical => "physical",
            Self::Bond => "bond",
            Self::Bridge => "bridge",
            Self::Vlan => "vlan",
        }
    }
}

/// An interface.
#[derive(Clone, Debug)]
pub(crate) struct Interface {
    pub(crate) id: u64,
    pub(crate) name: String,
    pub(crate) kind: Kind,
    pub(crate) mac_address: String,
    pub(crate) vlan: Option<u64>,
    pub(crate) enabled: bool,
    pub(crate) tags: Vec<String>,
    pub(crate) params: Map<String, Value>,
    pub(crate) parents: Vec<u64>,
    pub(crate) links: Vec<Link>,
    pub(crate) discovered: Vec<DiscoveredAddress>,
    pub(crate) nic: Nic,
    /// Whether the interface was created during an allocation. Such interfaces are removed on release.
    pub(crate) acquired: bool,
    pub(crate) found: Option<CommissionedInterface>,
}

impl Interface {
    pub(crate) fn new(id: u64, name: String, kind: Kind, mac_address: String) -> Self {
        Self {
            id,
            name,
            kind,
            mac_address,
            vlan: None,
            enabled: true,
            tags: Vec::new(),
            params: Map::new(),
            parents: Vec::new(),
            links: Vec::new(),
            discovered: Vec::new(),
            nic: Nic::default(),
            acquired: false,
            found: None,
        }
    }

    /// The first linked address, or else the first discovered address.
    pub(crate) fn address(&self) -> Option<&str> {
        let mut linked = self.links.iter().filter_map(|link| link.address.as_deref());
        let mut seen = self.discovered.iter().map(|seen| seen.address.as_str());
        linked.next().or_else(|| seen.next())
    }

    /// Saves the current settings as the ones that commissioning restores.
    pub(crate) fn mark_commissioned(mut self) -> Self {
        self.found = Some(CommissionedInterface {
            name: self.name.clone(),
            vlan: self.vlan,
            discovered: self.discovered.clone(),
        });
        self
    }

    /// Sets the VLAN that commissioning discovered, unless a VLAN is already set.
    pub(crate) fn discover_vlan(&mut self, seen: Option<u64>) {
        self.vlan = self.vlan.or(seen);
        if let Some(found) = &mut self.found {
            found.vlan = found.vlan.or(self.vlan);
        }
    }

    /// Adds a subnet link. It replaces any `link_up` link, and any DHCP link of the same IP version.
    pub(crate) fn add_link(
        &mut self,
        mode: LinkMode,
        subnet: Option<u64>,
        address: Option<String>,
        subnets: &Subnets,
        sequences: &mut Sequences,
    ) -> u64 {
        let facts = |subnet: Option<u64>| subnets.get(&subnet?);
        if self.vlan.is_none() {
            self.vlan = facts(subnet).map(|facts| facts.vlan);
        }

        let is_v6 = |subnet| facts(subnet).map(|facts| facts.is_v6);
        self.links.retain(|link| match link.mode {
            LinkMode::LinkUp => false,
            LinkMode::Dhcp => match (is_v6(subnet), is_v6(link.subnet)) {
                (Some(new), Some(old)) => new != old,
                _ => false,
            },
            LinkMode::Auto | LinkMode::Static => true,
        });

        let id = sequences.next("link");
        self.links.push(Link {
            id,
            mode,
            subnet,
            address,
        });
        id
    }

    /// Adds an automatic link to the VLAN's first subnet, or a DHCP link if the VLAN has no subnet.
    pub(crate) fn link_to_vlan(&mut self, subnets: &Subnets, sequences: &mut Sequences) {
        let Some(vlan) = self.vlan else { return };
        let mut on_vlan = subnets.iter().filter(|(_, facts)| facts.vlan == vlan);
        let subnet = on_vlan.next().map(|(id, _)| *id);
        let mode = subnet.map_or(LinkMode::Dhcp, |_| LinkMode::Auto);
        self.add_link(mode, subnet, None, subnets, sequences);
    }

    /// Adds a `link_up` link, on a discovered subnet if possible, if the interface has a VLAN but no links. Returns
    /// whether it did.
    pub(crate) fn ensure_link_up(&mut self, subnets: &Subnets, sequences: &mut Sequences) -> bool {
        if !self.links.is_empty() {
            if self.links.iter().any(|link| link.mode != LinkMode::LinkUp) {
                self.links.retain(|link| link.mode != LinkMode::LinkUp);
            }
            return false;
        }
        if self.vlan.is_none() {
            return false;
        }
        let mut seen = self.discovered.iter().map(|discovered| discovered.subnet);
        let subnet = seen.find(|subnet| subnets.get(subnet).map(|facts| facts.vlan) == self.vlan);
        self.add_link(LinkMode::LinkUp, subnet, None, subnets, sequences);
        true
    }
}

/// The interfaces of one node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Network {
    pub(crate) interfaces: Vec<Interface>,
    /// The ID of the interface that the node booted from.
    pub(crate) boot_interface: Option<u64>,
    /// The links whose gateways were chosen as the default ones, for IPv4 and IPv6.
    pub(crate) gateway_links: [Option<u64>; 2],
}

impl Network {
    pub(crate) fn interface(&self, id: u64) -> Option<&Interface> {
        self.interfaces.iter().find(|interface| interface.id == id)
    }

    pub(crate) fn interface_mut(&mut self, id: u64) -> Option<&mut Interface> {
        self.interfaces
            .iter_mut()
            .find(|interface| interface.id == id)
    }

    /// The recorded boot interface, or else the first physical interface.
    pub(crate) fn boot_interface(&self) -> Option<&Interface> {
        self.boot_interface
            .and_then(|id| self.interface(id))
            .or_else(|| {
                self.interfaces
                    .iter()
                    .find(|own| own.kind == Kind::Physical)
            })
    }

    pub(crate) fn children(&self, id: u64) -> impl Iterator<Item = &Interface> {
        self.interfaces
            .iter()
            .filter(move |child| child.parents.contains(&id))
    }

    pub(crate) fn links(&self) -> impl Iterator<Item = &Link> {
        self.interfaces
            .iter()
            .flat_map(|interface| &interface.links)
    }

    /// The linked addresses, or the discovered addresses if there are none.
    pub(crate) fn addresses(&self) -> Vec<&str> {
        let linked: Vec<&str> = self
            .links()
            .filter_map(|link| link.address.as_deref())
            .collect();
        if !linked.is_empty() {
            return linked;
        }
        let interfaces = self
            .interfaces
            .iter()
            .flat_map(|interface| &interface.discovered);
        interfaces
            .map(|discovered| discovered.address.as_str())
            .collect()
    }

    /// Gives a link its address.
    pub(crate) fn set_address(&mut self, link: u64, address: Option<String>) {
        let mut links = self
            .interfaces
            .iter_mut()
            .flat_map(|interface| &mut interface.links);
        if let Some(link) = links.find(|own| own.id == link) {
            link.address = address;
        }
    }

    /// Frees automatic addresses, and removes the allocation's bridges. Their links return to their parents.
    pub(crate) fn undo_allocation(&mut self) {
        for interface in &mut self.interfaces {
            let links = interface.links.iter_mut();
            for link in links.filter(|link| link.mode == LinkMode::Auto) {
                link.address = None;
            }
        }
        let (bridges, rest) = std::mem::take(&mut self.interfaces)
            .into_iter()
            .partition(|interface| interface.acquired);
        self.interfaces = rest;
        for bridge in bridges {
            let parent = bridge.parents.first();
            if let Some(parent) = parent.and_then(|id| self.interface_mut(*id)) {
                parent.links = bridge.links;
            }
        }
    }

    /// Whether any link would give a deployed OS an address.
    pub(crate) fn has_usable_link(&self) -> bool {
        self.links()
            .any(|link| link.mode != LinkMode::LinkUp && link.subnet.is_some())
    }

    /// Removes all links, as commissioning does when it starts.
    pub(crate) fn clear_links(&mut self) {
        for interface in &mut self.interfaces {
            interface.links.clear();
        }
        self.gateway_links = [None, None];
    }

    /// Removes an interface, and any children that have no other parent.
    pub(crate) fn remove(&mut self, id: u64) {
        self.interfaces.retain(|interface| interface.id != id);
        let mut orphans = Vec::new();
        for interface in &mut self.interfaces {
            if interface.parents.contains(&id) {
                interface.parents.retain(|parent| *parent != id);
                if interface.parents.is_empty() {
                    orphans.push(interface.id);
                }
            }
        }
        for orphan in orphans {
            self.remove(orphan);
        }
    }

    /// Restores the commissioned interfaces. The boot interface is linked with `mode`, and the others with `link_up`.
    pub(crate) fn restore_commissioned_interfaces(
        &mut self,
        mode: LinkMode,
        subnets: &Subnets,
        sequences: &mut Sequences,
    ) {
        self.interfaces
            .retain(|interface| interface.found.is_some());
        self.clear_links();
        for interface in &mut self.interfaces {
            if let Some(found) = &interface.found {
                interface.name.clone_from(&found.name);
                interface.vlan = found.vlan;
                interface.discovered.clone_from(&found.discovered);
            }
        }
        let boot = self.boot_interface().map(|interface| interface.id);
        if let Some(interface) = boot.and_then(|id| self.interface_mut(id)) {
            for discovered in interface.discovered.clone() {
                interface.add_link(mode, Some(discovered.subnet), None, subnets, sequences);
            }
            if interface.discovered.is_empty() {
                interface.link_to_vlan(subnets, sequences);
            }
        }
        for interface in self.interfaces.iter_mut().filter(|own| own.enabled) {
            interface.ensure_link_up(subnets, sequences);
        }
    }

    /// Adds a bridge on every interface that gets an address. Releasing the machine removes these bridges.
    pub(crate) fn bridge_all(&mut self, params: &Map<String, Value>, sequences: &mut Sequences) {
        let mut bridges = Vec::new();
        for interface in &mut self.interfaces {
            let gets_address = interface
                .links
                .iter()
                .any(|link| link.mode != LinkMode::LinkUp);
            if interface.kind == Kind::Bridge || !gets_address {
                continue;
            }
            let name = format!("br-{}", interface.name);
            let mac = interface.mac_address.clone();
            let mut bridge = Interface::new(sequences.next("interface"), name, Kind::Bridge, mac);
            bridge.vlan = interface.vlan;
            bridge.params.clone_from(params);
            bridge.parents = vec![interface.id];
            bridge.links = std::mem::take(&mut interface.links);
            bridge.acquired = true;
            bridge.nic.link_connected = true;
            bridges.push(bridge);
        }
        self.interfaces.extend(bridges);
    }
}
