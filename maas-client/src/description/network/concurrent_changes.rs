//! NICs affected by concurrent changes. A change by another client applies to every interface on the same NICs.

use std::collections::BTreeSet;

use super::{Network, sorted_by_id};
use crate::{
    Interface, Machine,
    description::{
        MachineDescription,
        seen::{Component, HardwareDependent},
    },
};

impl Network {
    /// Returns the physical NICs that back an interface.
    fn backing_nics(&self, name: &str) -> BTreeSet<String> {
        match self.find_interface(name) {
            Some(interface) if !interface.parents.is_empty() => {
                let parents = interface.parents.iter();
                parents
                    .flat_map(|parent| self.backing_nics(parent))
                    .collect()
            }
            _ => BTreeSet::from([name.to_owned()]),
        }
    }

    /// Returns the other interfaces on the same NICs. MAAS changes their links, VLANs and MTUs as a side effect.
    pub(super) fn interfaces_sharing_nics(&self, name: &str) -> BTreeSet<Component> {
        let nics = self.backing_nics(name);
        let others = self.interfaces.iter().filter(|other| {
            other.name != name && !self.backing_nics(&other.name).is_disjoint(&nics)
        });
        others.map(|other| Component::Interface(other.id)).collect()
    }

    /// Returns the named interface, and the interfaces that MAAS may change with it.
    pub(in crate::description) fn affected_interfaces(&self, name: &str) -> Vec<Component> {
        let own = self
            .find_interface(name)
            .map(|own| Component::Interface(own.id));
        self.interfaces_sharing_nics(name)
            .into_iter()
            .chain(own)
            .collect()
    }

    /// Replaces the interfaces with those of a newer response.
    pub(in crate::description) fn refresh_interfaces(&mut self, machine: &Machine) {
        self.interfaces = sorted_by_id(machine);
        let interface_ids = self.interfaces.iter();
        self.interface_ids
            .extend(interface_ids.map(|interface| (interface.name.clone(), interface.id)));
    }

    /// Returns the NICs of each interface, and whether the interface is in `components`.
    pub(in crate::description) fn hardware_dependents(
        &self,
        components: &BTreeSet<Component>,
    ) -> Vec<HardwareDependent> {
        let dependents = |interface: &Interface| HardwareDependent {
            by: self.backing_nics(&interface.name),
            changed_externally: components.contains(&Component::Interface(interface.id)),
        };
        self.interfaces.iter().map(dependents).collect()
    }

    /// Removes from a description every interface that uses a NIC for which `keep` is false.
    pub(in crate::description) fn retain_interfaces_on_nics(
        &self,
        description: &mut MachineDescription,
        keep: impl Fn(&str) -> bool,
    ) {
        let stays = |name: &String| self.backing_nics(name).iter().all(|nic| keep(nic));
        let nics = description.interfaces.get_or_insert_default();
        nics.retain(|nic| keep(&nic.name));
        description.bonds.retain(|bond| stays(&bond.name));
        description.vlans.retain(|vlan| stays(&vlan.parent));
        description.bridges.retain(|bridge| stays(&bridge.name));
    }
}
