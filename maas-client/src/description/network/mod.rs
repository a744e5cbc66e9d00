//! Network configuration: the current state, the desired state, and the steps between them.

mod concurrent_changes;
mod execute;
mod gateways;
mod kind;
mod parameters;
mod steps;
mod wanted;

use std::{collections::BTreeMap, net::IpAddr};

use sdk_transport::Error;

pub(super) use self::execute::Action;
use self::kind::{Address, Kind, address_assignments, interface_kind};
use self::parameters::Parameters;
pub(super) use self::parameters::{custom_mac_address, has_accept_ra};
use self::steps::configured_mtu;
use super::{
    BondDescription, BridgeDescription, InterfaceDescription, LinkDescription, MachineDescription,
    VlanDescription,
};
use crate::{Client, Interface, IpRangeType, LinkMode, Machine, Subnet, UsedAddressOptions, Vlan};

/// In the description of a snapshot, the MTU of an interface that follows its VLAN. A rollback clears any other MTU.
const INHERITED_MTU: u32 = 0;

/// The interfaces of a machine, and the available subnets and VLANs.
#[derive(Clone, Debug)]
pub(super) struct Network {
    interfaces: Vec<Interface>,
    subnets: Vec<Subnet>,
    vlans: Vec<Vlan>,
    /// IP addresses that are in use elsewhere, with the hostname or user that holds each.
    taken: BTreeMap<IpAddr, String>,
    /// The dynamic (DHCP) IP ranges.
    dynamic: Vec<(IpAddr, IpAddr)>,
    /// The IDs of the links that a user has selected as the default gateways, for IPv4 and IPv6.
    gateway_links: [Option<i64>; 2],
    /// Interface IDs by name, including newly created interfaces.
    interface_ids: BTreeMap<String, i64>,
}

/// The interfaces of a machine, oldest first, so that a selector with several matches is deterministic.
fn sorted_by_id(machine: &Machine) -> Vec<Interface> {
    let mut interfaces = machine.interface_set.clone();
    interfaces.sort_unstable_by_key(|interface| interface.id);
    interfaces
}

impl Network {
    pub(super) async fn read(
        client: &Client,
        machine: &Machine,
        description: &MachineDescription,
    ) -> Result<Self, Error> {
        let subnets = client.subnets();
        let fabrics = client.fabrics();
        let (subnets, fabrics) = tokio::try_join!(subnets.list(), fabrics.list())?;
        let interface_ids = machine.interface_set.iter();
        let mut network = Self {
            interfaces: sorted_by_id(machine),
            subnets: subnets.complete()?,
            vlans: fabrics
                .complete()?
                .into_iter()
                .flat_map(|fabric| fabric.vlans)
                .collect(),
            taken: BTreeMap::new(),
            dynamic: Vec::new(),
            gateway_links: [
                machine.default_gateways.ipv4.link_id,
                machine.default_gateways.ipv6.link_id,
            ],
            interface_ids: interface_ids
                .map(|interface| (interface.name.clone(), interface.id))
                .collect(),
        };
        network
            .read_used_addresses(client, machine, description)
            .await?;
        Ok(network)
    }

    /// Reads the addresses in use in the subnets where static addresses are requested.
    async fn read_used_addresses(
        &mut self,
        client: &Client,
        machine: &Machine,
        description: &MachineDescription,
    ) -> Result<(), Error> {
        let links = description.links();
        let fixed = links.filter(|link| link.ip_address.is_some());
        let mut subnets: Vec<i64> = fixed
            .filter_map(|link| self.resolve_subnet(link.subnet.as_deref()?).ok())
            .map(|subnet| subnet.id)
            .collect();
        subnets.sort_unstable();
        subnets.dedup();
        if subnets.is_empty() {
            return Ok(());
        }

        let ip = |text: &str| text.parse::<IpAddr>().ok();
        let ranges = client.ip_ranges().list().await?;
        let dynamic = ranges
            .iter()
            .filter(|range| range.kind == IpRangeType::Dynamic);
        self.dynamic = dynamic
            .filter_map(|range| Some((ip(&range.start_ip)?, ip(&range.end_ip)?)))
            .collect();

        for subnet in subnets {
            let options = UsedAddressOptions::new();
            for address in &client.subnets().ip_addresses(subnet, &options).await? {
                let user = address.node_summary.as_ref();
                if user.is_some_and(|user| user.system_id == machine.system_id) {
                    continue;
                }
                let name = user.map(|user| user.hostname.clone());
                let name = name.or_else(|| address.user.clone()).unwrap_or_default();
                if let Some(ip) = ip(&address.ip) {
                    self.taken.insert(ip, name);
                }
            }
        }
        Ok(())
    }

    fn find_interface(&self, name: &str) -> Option<&Interface> {
        self.interfaces
            .iter()
            .find(|interface| interface.name == name)
    }

    fn resolve_subnet(&self, wanted: &str) -> Result<&Subnet, Error> {
        let is_it = |subnet: &&Subnet| {
            subnet.id.to_string() == wanted || subnet.cidr == wanted || subnet.name == wanted
        };
        self.subnets.iter().find(is_it).ok_or_else(|| {
            let known: Vec<_> = self
                .subnets
                .iter()
                .map(|subnet| subnet.cidr.as_str())
                .collect();
            Error::invalid_input(format!("`links`: subnet \"{wanted}\" not found"))
                .with_hint(format!("use one of: {}", known.join(", ")))
        })
    }

    fn has_gateway(&self, subnet: Option<i64>) -> bool {
        let mut subnets = self.subnets.iter();
        subnets.any(|known| Some(known.id) == subnet && known.gateway().is_some())
    }

    fn vlan_by_id(&self, number: i64) -> Option<&Vlan> {
        self.vlans.iter().find(|vlan| vlan.id == number)
    }

    /// Names a VLAN by its fabric and tag, such as `fabric-0/10`.
    fn vlan_name(&self, id: Option<i64>) -> String {
        match id.and_then(|id| self.vlan_by_id(id)) {
            Some(vlan) => format!("{}/{}", vlan.fabric, vlan.vid),
            None => "none".to_owned(),
        }
    }

    /// Replaces region-specific IDs with VLAN tags and CIDRs, and omits settings that follow from the subnets.
    pub(super) fn replace_ids_with_names(&self, description: &mut MachineDescription) {
        for mtu in description.mtus_mut() {
            *mtu = mtu.filter(|mtu| *mtu != INHERITED_MTU);
        }
        for bond in &mut description.bonds {
            bond.mac_address = None;
        }
        for bridge in &mut description.bridges {
            bridge.mac_address = None;
        }

        let tag = |number: i64| {
            let vid = self.vlan_by_id(number).map(|vlan| vlan.vid);
            vid.filter(|vid| self.vlan_by_id(*vid).is_none())
                .unwrap_or(number)
        };
        for nic in description.interfaces.iter_mut().flatten() {
            let links = nic.links.as_deref().unwrap_or_default();
            // The subnets determine the VLAN.
            let is_implied = links.iter().any(|link| link.subnet.is_some());
            nic.vlan = nic.vlan.filter(|_| !is_implied);

            let Some(own) = nic.vlan.and_then(|id| self.vlan_by_id(id)) else {
                continue;
            };
            let is_vid_shared = self
                .vlans
                .iter()
                .any(|other| other.vid == own.vid && other.id != own.id);
            if is_vid_shared {
                nic.fabric = Some(own.fabric.clone());
                nic.vlan = Some(own.vid);
            } else {
                nic.vlan = Some(tag(own.id));
            }
        }
        for vlan in &mut description.vlans {
            vlan.vlan = tag(vlan.vlan);
        }

        for links in description.links_mut() {
            if links.is_empty() {
                links.push(LinkDescription::new().mode(LinkMode::LinkUp));
            }
            for link in links {
                let subnet = link
                    .subnet
                    .as_deref()
                    .and_then(|subnet| self.resolve_subnet(subnet).ok());
                link.subnet = subnet.map(|subnet| subnet.cidr.clone());
            }
        }
    }

    /// Returns the subnet to put in a description so that applying it reproduces this link.
    ///
    /// A discovered DHCP subnet may be on a different VLAN than the interface is now. It may also share its IP family
    /// with another address of the interface. The DHCP link is then for the other family, or MAAS would have removed
    /// it.
    fn subnet_for_description(
        &self,
        address: &Address,
        all: &[(Address, i64)],
        vlan: Option<i64>,
    ) -> Option<i64> {
        if !address.is_discovered {
            return address.subnet;
        }
        let others = all.iter().filter(|(other, _)| !other.is_discovered);
        let families: Vec<_> = others.map(|(other, _)| self.is_v6(other.subnet)).collect();
        let mut possible = self.subnets.iter().filter(|subnet| {
            subnet.vlan.as_ref().map(|vlan| vlan.id) == vlan
                && !families.contains(&self.is_v6(Some(subnet.id)))
        });
        let is_shown = |subnet: &&Subnet| Some(subnet.id) == address.subnet;
        let shown = possible.clone().find(is_shown);
        let described = match shown {
            None if !families.is_empty() => possible.next(),
            shown => shown,
        };
        described.map(|subnet| subnet.id)
    }

    pub(super) fn add_to_description(&self, description: &mut MachineDescription) {
        let mut nics = Vec::new();
        for interface in &self.interfaces {
            let name = interface.name.clone();
            let own_mtu = configured_mtu(interface).and_then(|mtu| u32::try_from(mtu).ok());
            let mtu = Some(own_mtu.unwrap_or(INHERITED_MTU));
            let vlan = interface.vlan.as_ref().map(|vlan| vlan.id);
            let links = address_assignments(interface);
            let addresses = links.iter().map(|(address, link)| LinkDescription {
                mode: address.mode.clone(),
                subnet: self
                    .subnet_for_description(address, &links, vlan)
                    .map(|subnet| subnet.to_string()),
                ip_address: address.ip.clone(),
                default_gateway: self.gateway_links.contains(&Some(*link))
                    && self.has_gateway(address.subnet),
                ..LinkDescription::default()
            });
            let links = Some(addresses.collect());
            let parameters = Parameters::of_interface(interface);

            match interface_kind(interface) {
                Kind::Physical => nics.push(InterfaceDescription {
                    name,
                    vlan: interface.vlan.as_ref().map(|vlan| vlan.id),
                    mtu,
                    links,
                    ..InterfaceDescription::default()
                }),
                Kind::Bond { parents, mode } => description.bonds.push(BondDescription {
                    name,
                    parents: parents.into_iter().collect(),
                    mode,
                    mtu,
                    links,
                    ..parameters.to_bond()
                }),
                Kind::Vlan { parent, vlan, .. } => description.vlans.push(VlanDescription {
                    parent,
                    vlan,
                    mtu,
                    links,
                    ..parameters.to_vlan()
                }),
                Kind::Bridge { parent, kind } => description.bridges.push(BridgeDescription {
                    name,
                    parent,
                    kind,
                    mtu,
                    links,
                    ..parameters.to_bridge()
                }),
            }
        }

        description.interfaces = Some(nics);
    }
}
