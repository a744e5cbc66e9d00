//! Propagates an interface change to related interfaces.
//!
//! Bonds and bridges take over the links and VLAN of their parents, and MTUs must be consistent across them.

use serde_json::Value;

use super::{Interface, Kind, Network, Subnets};
use crate::reply::Reply;
use crate::sequence::Sequences;

/// The context for propagating a change across interfaces.
pub(crate) struct PropagationContext<'a> {
    pub(crate) subnets: &'a Subnets,
    pub(crate) sequences: &'a mut Sequences,
    /// Parents whose VLAN is being updated to match a child. Prevents endless recursion.
    updating_vlan: Vec<u64>,
}

impl<'a> PropagationContext<'a> {
    pub(crate) fn new(subnets: &'a Subnets, sequences: &'a mut Sequences) -> Self {
        Self {
            subnets,
            sequences,
            updating_vlan: Vec::new(),
        }
    }
}

fn mtu(interface: &Interface) -> Option<u64> {
    interface.params.get("mtu").and_then(Value::as_u64)
}

impl Network {
    /// Whether an interface is enabled. A child interface is enabled if any parent is.
    fn is_enabled(&self, interface: &Interface) -> bool {
        if interface.parents.is_empty() {
            return interface.enabled;
        }
        let mut parents = interface.parents.iter();
        parents.any(|id| {
            self.interface(*id)
                .is_some_and(|parent| self.is_enabled(parent))
        })
    }

    /// Validation that applies to every change of an interface.
    fn validate_interface(&self, interface: &Interface) -> Result<(), Reply> {
        let parents = interface.parents.iter();
        let mut kinds = parents.filter_map(|id| Some(self.interface(*id)?.kind));
        let refusal = match interface.kind {
            Kind::Bond if kinds.any(|kind| kind != Kind::Physical) => {
                ("parents", "Only physical interfaces can be bonded.")
            }
            Kind::Bridge if kinds.any(|kind| kind == Kind::Bridge) => {
                ("parents", "Bridges cannot contain other bridges.")
            }
            Kind::Vlan if interface.vlan.is_none() => {
                ("vlan", "VLAN interface requires connection to a VLAN.")
            }
            _ => return self.check_unique_name(interface),
        };
        Err(Reply::model_field_error(refusal.0, refusal.1))
    }

    /// Checks that the name is unique on the node. MAAS checks twice: within the interface type, then across all types.
    fn check_unique_name(&self, interface: &Interface) -> Result<(), Reply> {
        let mut others = self.interfaces.iter();
        let Some(other) =
            others.find(|other| other.id != interface.id && other.name == interface.name)
        else {
            return Ok(());
        };
        let kind = match interface.kind {
            Kind::Physical => "Physical interface",
            Kind::Bond => "Bond",
            Kind::Bridge => "Bridge",
            Kind::Vlan => "VLAN interface",
        };
        let nouns = [
            (other.kind == interface.kind).then_some(kind),
            Some("Interface"),
        ];
        let messages = nouns
            .into_iter()
            .flatten()
            .map(|noun| format!("{noun} with this Node config and Name already exists."));
        Err(Reply::model_errors(&messages.collect::<Vec<_>>()))
    }

    /// Saves a new or changed interface, and propagates the change to its parents and children.
    pub(crate) fn save_and_propagate(
        &mut self,
        mut interface: Interface,
        change: &mut PropagationContext<'_>,
    ) -> Result<(), Reply> {
        let id = interface.id;
        interface.enabled = self.is_enabled(&interface);
        let first_parent = interface.parents.first().and_then(|id| self.interface(*id));
        if let (Kind::Vlan, Some(parent)) = (interface.kind, first_parent) {
            interface.mac_address.clone_from(&parent.mac_address);
        }
        if !interface.nic.link_connected {
            interface.nic.link_speed = 0;
        }
        self.validate_interface(&interface)?;

        let children: Vec<u64> = self.children(id).map(|child| child.id).collect();
        let old = self.interface(id).cloned();
        match self.interface_mut(id) {
            Some(place) => *place = interface.clone(),
            None => self.interfaces.push(interface.clone()),
        }

        if old
            .as_ref()
            .is_some_and(|old| old.enabled != interface.enabled)
            && interface.kind == Kind::Physical
        {
            self.propagate_enabled(id, &children, change)?;
        }
        if let Some(mtu) = mtu(&interface)
            && old.as_ref().and_then(self::mtu) != Some(mtu)
        {
            self.propagate_mtu(&interface, mtu, &children, change)?;
        }
        if old.is_some_and(|old| old.vlan != interface.vlan)
            && let Some(own) = self.interface_mut(id)
        {
            own.links.clear();
        }

        self.resave_interfaces(&children, change)?;
        if matches!(interface.kind, Kind::Bond | Kind::Bridge) {
            self.sync_parents(&interface, change)?;
        }
        Ok(())
    }

    fn resave_interfaces(
        &mut self,
        ids: &[u64],
        change: &mut PropagationContext<'_>,
    ) -> Result<(), Reply> {
        for id in ids {
            if let Some(interface) = self.interface(*id).cloned() {
                self.save_and_propagate(interface, change)?;
            }
        }
        Ok(())
    }

    /// Updates links after a NIC is enabled or disabled. Disabling clears its links, and those of children with no
    /// enabled parent.
    fn propagate_enabled(
        &mut self,
        id: u64,
        children: &[u64],
        change: &mut PropagationContext<'_>,
    ) -> Result<(), Reply> {
        if self.interface(id).is_some_and(|own| own.enabled) {
            for id in std::iter::once(&id).chain(children) {
                self.ensure_link_up(*id, change)?;
            }
            return Ok(());
        }
        if let Some(own) = self.interface_mut(id) {
            own.links.clear();
        }
        for child in children {
            let is_off = self
                .interface(*child)
                .is_some_and(|child| !self.is_enabled(child));
            if is_off && let Some(child) = self.interface_mut(*child) {
                child.links.clear();
                child.discovered.clear();
            }
        }
        Ok(())
    }

    /// Adjusts related MTUs, because a child's MTU cannot exceed its parent's.
    fn propagate_mtu(
        &mut self,
        interface: &Interface,
        mtu: u64,
        children: &[u64],
        change: &mut PropagationContext<'_>,
    ) -> Result<(), Reply> {
        let too_large = |own: Option<u64>| own.is_some_and(|own| own > mtu);
        let too_small = |own: Option<u64>| own.is_none_or(|own| own < mtu);
        let children = children.iter().map(|id| (*id, true));
        let parents = interface.parents.iter().map(|id| (*id, false));
        for (id, is_child) in children.chain(parents) {
            let Some(mut other) = self.interface(id).cloned() else {
                continue;
            };
            let own = self::mtu(&other);
            let does_not_fit = if is_child {
                too_large(own)
            } else {
                too_small(own)
            };
            if does_not_fit {
                other.params.insert("mtu".to_owned(), mtu.into());
                self.save_and_propagate(other, change)?;
            }
        }
        Ok(())
    }

    /// Clears the links of a bond's or bridge's parents, and moves the parents to its VLAN.
    fn sync_parents(
        &mut self,
        interface: &Interface,
        change: &mut PropagationContext<'_>,
    ) -> Result<(), Reply> {
        for id in &interface.parents {
            let Some(parent) = self.interface_mut(*id) else {
                continue;
            };
            parent.links.clear();
            if parent.vlan != interface.vlan && !change.updating_vlan.contains(id) {
                let mut parent = parent.clone();
                parent.vlan = interface.vlan;
                change.updating_vlan.push(*id);
                self.save_and_propagate(parent, change)?;
                change.updating_vlan.pop();
            }
        }
        Ok(())
    }

    /// Adds a `link_up` link to an interface that has a VLAN but no links.
    pub(crate) fn ensure_link_up(
        &mut self,
        id: u64,
        change: &mut PropagationContext<'_>,
    ) -> Result<(), Reply> {
        let Some(interface) = self.interface_mut(id) else {
            return Ok(());
        };
        if interface.ensure_link_up(change.subnets, change.sequences) {
            let interface = interface.clone();
            self.save_and_propagate(interface, change)?;
        }
        Ok(())
    }
}
