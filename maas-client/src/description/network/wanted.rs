//! Maps the interfaces of a description to the NICs of one machine.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
};

use ipnet::IpNet;
use sdk_transport::Error;

use super::{
    INHERITED_MTU, Network,
    kind::{Address, Kind, interface_kind},
    parameters::Parameters,
};
use crate::{
    Interface, InterfaceType, LinkMode, Vlan,
    description::{InterfaceDescription, LinkDescription, MachineDescription},
    interface::mac_address,
};

/// The desired state of an interface. Omitted settings stay unchanged.
#[derive(Clone, Debug)]
pub(super) struct DesiredInterface {
    pub(super) name: String,
    pub(super) kind: Kind,
    pub(super) vlan: Option<i64>,
    pub(super) mtu: Option<u32>,
    /// Whether the interface must have no MTU of its own.
    pub(super) inherits_mtu: bool,
    pub(super) links: Option<Vec<Address>>,
    pub(super) parameters: Parameters,
}

impl Network {
    /// Returns the address assignments of one interface, and the VLAN of their subnets.
    fn resolve_addresses(
        &self,
        name: &str,
        links: Option<&Vec<LinkDescription>>,
        is_exact: bool,
    ) -> Result<(Option<Vec<Address>>, Option<i64>), Error> {
        let Some(links) = links.filter(|links| is_exact || !links.is_empty()) else {
            return Ok((None, None));
        };

        let odd = |what: String| {
            Error::invalid_input(format!("invalid `links` for interface \"{name}\": {what}"))
        };
        let refuse = |what: String| Err(odd(what));

        let mut addresses = Vec::new();
        let mut vlan = None;
        for link in links {
            let subnet = link
                .subnet
                .as_deref()
                .map(|subnet| self.resolve_subnet(subnet))
                .transpose()?;
            let own = subnet
                .and_then(|subnet| subnet.vlan.as_ref())
                .map(|vlan| vlan.id);
            if own.is_some() && vlan.is_some() && own != vlan {
                return refuse("its subnets are on different VLANs".to_owned());
            }
            vlan = vlan.or(own);

            let has_gateway = self.has_gateway(subnet.map(|subnet| subnet.id));
            if link.default_gateway && (link.mode == LinkMode::LinkUp || !has_gateway) {
                return refuse(
                    "`default_gateway` requires an address in a subnet that has a gateway"
                        .to_owned(),
                );
            }

            if link.mode == LinkMode::LinkUp {
                continue;
            }
            if subnet.is_none() && link.mode != LinkMode::Dhcp {
                return refuse(format!("mode `{}` requires a subnet", link.mode));
            }
            if let Some(ip) = &link.ip_address {
                if link.mode != LinkMode::Static {
                    return refuse(format!(
                        "the address {ip} requires mode `static`, not `{}`",
                        link.mode
                    ));
                }
                let network = subnet.and_then(|subnet| subnet.cidr.parse::<IpNet>().ok());
                self.check_address(ip, network).map_err(odd)?;
            }

            addresses.push(Address {
                mode: link.mode.clone(),
                subnet: subnet.map(|subnet| subnet.id),
                cidr: subnet.map(|subnet| subnet.cidr.clone()),
                ip: link.ip_address.clone(),
                is_discovered: false,
                is_default_gateway: link.default_gateway,
            });
        }

        if !self.allows_dhcp(&addresses) {
            return refuse(
                "a `dhcp` link cannot be combined with another `dhcp` link or an address of the same IP family"
                    .to_owned(),
            );
        }
        Ok((Some(addresses), vlan))
    }

    /// MAAS allows one DHCP link per interface, and removes it if another address has the same IP family.
    fn allows_dhcp(&self, addresses: &[Address]) -> bool {
        let family = |address: &Address| self.is_v6(address.subnet);
        let is_dhcp = |address: &&Address| address.mode == LinkMode::Dhcp;
        let mut dhcp = addresses.iter().filter(is_dhcp);
        let Some(own) = dhcp.next().map(family) else {
            return true;
        };
        let mut others = addresses.iter().filter(|address| !is_dhcp(address));
        dhcp.next().is_none() && others.all(|other| own.is_some() && family(other) != own)
    }

    /// Whether a subnet is IPv6, or `None` if the subnet is unknown.
    pub(super) fn is_v6(&self, subnet: Option<i64>) -> Option<bool> {
        let mut subnets = self.subnets.iter();
        let subnet = subnets.find(|known| Some(known.id) == subnet);
        subnet.map(|subnet| subnet.cidr.contains(':'))
    }

    fn check_address(&self, text: &str, subnet: Option<IpNet>) -> Result<(), String> {
        let Ok(ip) = text.parse::<IpAddr>() else {
            return Err(format!("`{text}` is not an IP address"));
        };
        if let Some(subnet) = subnet.filter(|subnet| !subnet.contains(&ip)) {
            return Err(format!("{ip} is not in {subnet}"));
        }
        if let Some((first, last)) = self
            .dynamic
            .iter()
            .find(|(first, last)| (first..=last).contains(&&ip))
        {
            return Err(format!("{ip} is in the DHCP range {first} to {last}"));
        }
        match self.taken.get(&ip) {
            Some(user) if user.is_empty() => Err(format!("{ip} is already in use")),
            Some(user) => Err(format!("{ip} is already in use by {user}")),
            None => Ok(()),
        }
    }

    /// Finds a VLAN by ID, or else by VID, preferring the fabric of the interface.
    fn resolve_vlan(
        &self,
        field: &str,
        given: i64,
        interface: &str,
        described: Option<&DesiredInterface>,
    ) -> Result<&Vlan, Error> {
        if let Some(found) = self.vlan_by_id(given) {
            return Ok(found);
        }

        let own = |name: &str| self.find_interface(name)?.vlan.as_ref().map(|vlan| vlan.id);
        let below = described
            .map(|desired| desired.kind.parent_names())
            .unwrap_or_default();
        let beside = described
            .and_then(|desired| desired.vlan)
            .or_else(|| own(interface))
            .or_else(|| below.iter().find_map(|name| own(name)));
        let fabric = beside
            .and_then(|number| self.vlan_by_id(number))
            .map(|vlan| vlan.fabric_id);

        let tagged: Vec<_> = self.vlans.iter().filter(|vlan| vlan.vid == given).collect();
        let in_fabric = tagged.iter().find(|vlan| Some(vlan.fabric_id) == fabric);
        if let Some(found) = in_fabric {
            return Ok(found);
        }
        if let [found] = tagged[..] {
            return Ok(found);
        }

        let known = self.vlans.iter().filter(|vlan| vlan.vid != 0);
        let known: Vec<_> = known
            .map(|vlan| {
                let name = if vlan.name.is_empty() {
                    "unnamed"
                } else {
                    &vlan.name
                };
                format!("{} (ID {}, {name} in {})", vlan.vid, vlan.id, vlan.fabric)
            })
            .collect();
        let what = if tagged.is_empty() {
            format!("VLAN {given} not found")
        } else {
            format!(
                "VLAN {given} exists in several fabrics, but not in the fabric of \"{interface}\""
            )
        };
        Err(Error::invalid_input(format!("`{field}`: {what}"))
            .with_hint(format!("use one of: {}", known.join(", "))))
    }

    /// Finds a VLAN of a fabric by VID, or else by ID.
    fn find_vlan_in_fabric(&self, fabric: &str, number: i64) -> Result<&Vlan, Error> {
        let mut in_fabric = self.vlans.iter().filter(|vlan| vlan.fabric == fabric);
        let found = in_fabric.clone().find(|vlan| vlan.vid == number);
        let found = found.or_else(|| in_fabric.find(|vlan| vlan.id == number));
        found.ok_or_else(|| {
            let known: Vec<_> = self
                .vlans
                .iter()
                .map(|vlan| format!("{} in {}", vlan.vid, vlan.fabric))
                .collect();
            Error::invalid_input(format!(
                "`interfaces`: VLAN {number} not found in fabric \"{fabric}\""
            ))
            .with_hint(format!("use one of: {}", known.join(", ")))
        })
    }

    /// Selects the NIC for each entry, keyed by the name that other entries use for it.
    pub(super) fn select_nics(
        &self,
        wanted: &[InterfaceDescription],
    ) -> Result<BTreeMap<String, String>, Error> {
        let mut taken = BTreeSet::new();
        let mut chosen = BTreeMap::new();
        let has_condition =
            |nic: &InterfaceDescription| nic.mac_address.is_some() || nic.min_link_speed.is_some();
        // Match unique selectors first, so that a broader one cannot claim their NIC.
        let mut in_order: Vec<_> = wanted.iter().collect();
        in_order.sort_by_key(|nic| (has_condition(nic), nic.mac_address.is_none()));

        for nic in in_order {
            let mac = nic.mac_address.as_deref().map(mac_address);
            let fits = |found: &&Interface| {
                found.kind == InterfaceType::Physical
                    && !taken.contains(&found.name)
                    && (has_condition(nic) || found.name == nic.name)
                    && (mac.is_none() || found.mac_address == mac)
                    && nic
                        .min_link_speed
                        .is_none_or(|speed| found.link_speed >= i64::from(speed))
            };
            let Some(found) = self.interfaces.iter().find(fits) else {
                let nics = self
                    .interfaces
                    .iter()
                    .filter(|i| i.kind == InterfaceType::Physical);
                let existing: Vec<_> = nics
                    .map(|nic| {
                        let mac = nic.mac_address.as_deref().unwrap_or("no MAC address");
                        format!("{} ({mac}, {} Mbit/s)", nic.name, nic.link_speed)
                    })
                    .collect();
                return Err(Error::invalid_input(format!(
                    "`interfaces`: no remaining physical interface matches \"{}\"",
                    nic.name
                ))
                .with_evidence("interfaces", existing.join(", ")));
            };

            taken.insert(found.name.clone());
            chosen.insert(nic.name.clone(), found.name.clone());
        }
        Ok(chosen)
    }

    /// Returns the desired interfaces in creation order.
    pub(super) fn desired_interfaces(
        &self,
        description: &MachineDescription,
    ) -> Result<Vec<DesiredInterface>, Error> {
        let nics = description.interfaces.as_deref().unwrap_or_default();
        let chosen = self.select_nics(nics)?;
        let real = |name: &String| chosen.get(name).unwrap_or(name).clone();
        let is_exact = description.only;

        let mut wanted = Vec::new();
        for nic in nics {
            let (links, vlan) = self.resolve_addresses(&nic.name, nic.links.as_ref(), is_exact)?;
            let name = real(&nic.name);
            let own = match (&nic.fabric, nic.vlan) {
                (Some(fabric), vid) => Some(self.find_vlan_in_fabric(fabric, vid.unwrap_or(0))?.id),
                (None, Some(given)) => {
                    Some(self.resolve_vlan("interfaces", given, &name, None)?.id)
                }
                (None, None) => None,
            };
            wanted.push(DesiredInterface {
                name,
                kind: Kind::Physical,
                vlan: self.consistent_vlan(&nic.name, own, vlan)?,
                mtu: nic.mtu.filter(|mtu| *mtu != INHERITED_MTU),
                inherits_mtu: nic.mtu == Some(INHERITED_MTU),
                parameters: Parameters::default(),
                links,
            });
        }

        for bond in &description.bonds {
            let (links, vlan) =
                self.resolve_addresses(&bond.name, bond.links.as_ref(), is_exact)?;
            wanted.push(DesiredInterface {
                name: bond.name.clone(),
                kind: Kind::Bond {
                    parents: self.parents_or_present(
                        &bond.name,
                        bond.parents.iter().map(real).collect(),
                        "parents",
                    )?,
                    mode: bond.mode.clone(),
                },
                vlan,
                mtu: bond.mtu.filter(|mtu| *mtu != INHERITED_MTU),
                inherits_mtu: bond.mtu == Some(INHERITED_MTU),
                parameters: Parameters::of_bond(bond),
                links,
            });
        }

        for vlan in &description.vlans {
            let parent = real(&vlan.parent);
            let below = wanted.iter().find(|other| other.name == parent);
            let found = self.resolve_vlan("vlans", vlan.vlan, &parent, below)?;
            let name = format!("{parent}.{}", found.vid);
            let (links, of_links) = self.resolve_addresses(&name, vlan.links.as_ref(), is_exact)?;
            self.consistent_vlan(&name, Some(found.id), of_links)?;
            wanted.push(DesiredInterface {
                name,
                kind: Kind::Vlan {
                    parent,
                    vlan: found.id,
                    vid: found.vid,
                },
                vlan: Some(found.id),
                mtu: vlan.mtu.filter(|mtu| *mtu != INHERITED_MTU),
                inherits_mtu: vlan.mtu == Some(INHERITED_MTU),
                parameters: Parameters::of_vlan(vlan),
                links,
            });
        }

        for bridge in &description.bridges {
            let (links, vlan) =
                self.resolve_addresses(&bridge.name, bridge.links.as_ref(), is_exact)?;
            let parent = Some(real(&bridge.parent)).filter(|parent| !parent.is_empty());
            let mut parents =
                self.parents_or_present(&bridge.name, parent.into_iter().collect(), "parent")?;
            wanted.push(DesiredInterface {
                name: bridge.name.clone(),
                kind: Kind::Bridge {
                    parent: parents.pop_first().unwrap_or_default(),
                    kind: bridge.kind.clone(),
                },
                vlan,
                mtu: bridge.mtu.filter(|mtu| *mtu != INHERITED_MTU),
                inherits_mtu: bridge.mtu == Some(INHERITED_MTU),
                parameters: Parameters::of_bridge(bridge),
                links,
            });
        }

        self.sort_by_dependency(wanted)
    }

    /// Returns the described parents of a bond or bridge. If there are none, it keeps those that it has.
    fn parents_or_present(
        &self,
        name: &str,
        described: BTreeSet<String>,
        field: &str,
    ) -> Result<BTreeSet<String>, Error> {
        if !described.is_empty() {
            return Ok(described);
        }
        let present = self.find_interface(name).ok_or_else(|| {
            Error::invalid_input(format!("the new interface \"{name}\" needs `{field}`"))
        })?;
        Ok(present.parents.iter().cloned().collect())
    }

    /// Validates the interfaces and sorts each after its parents.
    fn sort_by_dependency(
        &self,
        mut wanted: Vec<DesiredInterface>,
    ) -> Result<Vec<DesiredInterface>, Error> {
        let mut names = BTreeSet::new();
        for interface in &wanted {
            if !names.insert(interface.name.clone()) {
                return Err(Error::invalid_input(format!(
                    "interface \"{}\" appears twice in the description",
                    interface.name
                )));
            }

            let existing = self.find_interface(&interface.name).map(interface_kind);
            let is_physical = existing == Some(Kind::Physical);
            if is_physical != (interface.kind == Kind::Physical) && existing.is_some() {
                return Err(Error::invalid_input(format!(
                    "interface \"{}\" is described as a {}, but the machine's interface of that name has another type",
                    interface.name, interface.kind
                )));
            }
        }

        for interface in &wanted {
            let is_known =
                |name: &&String| names.contains(*name) || self.find_interface(name).is_some();
            if let Some(missing) = interface
                .kind
                .parent_names()
                .into_iter()
                .find(|name| !is_known(name))
            {
                return Err(Error::invalid_input(format!(
                    "the parent of \"{}\", \"{missing}\", is neither a physical interface nor in the description",
                    interface.name
                )));
            }
        }

        let mut ordered: Vec<DesiredInterface> = Vec::new();
        while !wanted.is_empty() {
            let waits = |interface: &DesiredInterface| {
                let below = interface.kind.parent_names();
                wanted.iter().any(|other| below.contains(&&other.name))
            };
            let Some(next) = wanted.iter().position(|interface| !waits(interface)) else {
                let names: Vec<_> = wanted
                    .iter()
                    .map(|interface| interface.name.as_str())
                    .collect();
                return Err(Error::invalid_input(format!(
                    "circular dependency between interfaces {}",
                    names.join(", ")
                )));
            };
            ordered.push(wanted.remove(next));
        }
        Ok(ordered)
    }

    /// The VLAN of an interface, which must match that of its subnets.
    fn consistent_vlan(
        &self,
        name: &str,
        own: Option<i64>,
        of_links: Option<i64>,
    ) -> Result<Option<i64>, Error> {
        if own.is_some() && of_links.is_some() && own != of_links {
            return Err(Error::invalid_input(format!(
                "interface \"{name}\" is on VLAN {}, but the subnets of its links are on VLAN {}",
                self.vlan_name(own),
                self.vlan_name(of_links)
            )));
        }
        Ok(own.or(of_links))
    }
}
