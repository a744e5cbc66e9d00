//! Which cards an interface stands on: what other programs have changed is theirs, with everything else on the same cards.

use std::collections::BTreeSet;

use super::{Network, in_order};
use crate::{
    Interface, Machine,
    description::{
        MachineDescription,
        seen::{Carried, Thing},
    },
};

impl Network {
    /// The cards on which an interface stands in the end.
    fn cards_below(&self, name: &str) -> BTreeSet<String> {
        match self.interface(name) {
            Some(interface) if !interface.parents.is_empty() => {
                let parents = interface.parents.iter();
                parents
                    .flat_map(|parent| self.cards_below(parent))
                    .collect()
            }
            _ => BTreeSet::from([name.to_owned()]),
        }
    }

    /// The other interfaces on the same cards. MAAS changes links, VLANs and MTUs of these along.
    pub(super) fn around(&self, name: &str) -> BTreeSet<Thing> {
        let cards = self.cards_below(name);
        let others = self.interfaces.iter().filter(|other| {
            other.name != name && !self.cards_below(&other.name).is_disjoint(&cards)
        });
        others.map(|other| Thing::Interface(other.id)).collect()
    }

    /// The interface of this name, and those that MAAS may change along.
    pub(in crate::description) fn things_near(&self, name: &str) -> Vec<Thing> {
        let own = self.interface(name).map(|own| Thing::Interface(own.id));
        self.around(name).into_iter().chain(own).collect()
    }

    /// Takes over the interfaces of a newer answer.
    pub(in crate::description) fn follow(&mut self, machine: &Machine) {
        self.interfaces = in_order(machine);
        let numbers = self.interfaces.iter();
        self.numbers
            .extend(numbers.map(|interface| (interface.name.clone(), interface.id)));
    }

    /// The cards under each interface, and whether the interface is one of these things.
    pub(in crate::description) fn carried(&self, things: &BTreeSet<Thing>) -> Vec<Carried> {
        let carried = |interface: &Interface| Carried {
            by: self.cards_below(&interface.name),
            is_theirs: things.contains(&Thing::Interface(interface.id)),
        };
        self.interfaces.iter().map(carried).collect()
    }

    /// Keeps of a description of these interfaces what stands only on cards of which `keep` says so.
    pub(in crate::description) fn retain(
        &self,
        description: &mut MachineDescription,
        keep: impl Fn(&str) -> bool,
    ) {
        let stays = |name: &String| self.cards_below(name).iter().all(|card| keep(card));
        let cards = description.interfaces.get_or_insert_default();
        cards.retain(|card| keep(&card.name));
        description.bonds.retain(|bond| stays(&bond.name));
        description.vlans.retain(|vlan| stays(&vlan.parent));
        description.bridges.retain(|bridge| stays(&bridge.name));
    }
}
