//! Finds the MAAS machine of a cluster's node. No I/O.
//!
//! A node keeps its name when an administrator renames the machine, and MAAS reuses both hostnames and addresses. The
//! strongest evidence therefore decides: the system ID, then the name, and only then an address.

use std::collections::{BTreeMap, BTreeSet};

use maas_client::Machine;

use crate::ObservedNode;
use crate::inventory::MachineSummary;

/// Whether a machine looks as the Cluster API provider for MAAS, which Palette also uses, leaves its nodes.
///
/// It sets the swap size of a machine that it allocates to 0. A VM that it composes keeps the default, and gets its name.
fn has_provider_mark(swap_size: Option<u64>, is_vm: bool, hostname: &str) -> bool {
    swap_size == Some(0) || is_vm && hostname.starts_with("vm-")
}

/// The fields of a machine that can identify it as a node.
#[derive(Clone, Copy)]
pub(crate) struct MachineIdentity<'a> {
    system_id: &'a str,
    hostname: &'a str,
    addresses: &'a [String],
    pub(crate) has_provider_mark: bool,
}

impl<'a> From<&'a Machine> for MachineIdentity<'a> {
    fn from(machine: &'a Machine) -> Self {
        Self {
            system_id: &machine.system_id,
            hostname: &machine.hostname,
            addresses: &machine.ip_addresses,
            has_provider_mark: has_provider_mark(
                machine.swap_size,
                machine.pod.is_some(),
                &machine.hostname,
            ),
        }
    }
}

impl<'a> From<&'a MachineSummary> for MachineIdentity<'a> {
    fn from(machine: &'a MachineSummary) -> Self {
        Self {
            system_id: &machine.system_id,
            hostname: &machine.hostname,
            addresses: machine.ip_addresses.as_deref().unwrap_or_default(),
            has_provider_mark: has_provider_mark(
                machine.swap_size,
                machine.pod.is_some(),
                &machine.hostname,
            ),
        }
    }
}

impl MachineIdentity<'_> {
    /// Kubernetes converts a node's name to lower case.
    fn has_name_of(self, node: &ObservedNode) -> bool {
        self.hostname.eq_ignore_ascii_case(&node.name)
    }

    pub(crate) fn has_address_of(self, node: &ObservedNode) -> bool {
        node.addresses
            .iter()
            .any(|address| self.addresses.contains(address))
    }

    fn contradicts_addresses_of(self, node: &ObservedNode) -> bool {
        !self.addresses.is_empty() && !node.addresses.is_empty() && !self.has_address_of(node)
    }

    /// Whether the machine could be a node for which [`match_nodes`] found no machine.
    pub(crate) fn could_be(self, node: &ObservedNode) -> bool {
        self.has_provider_mark || self.has_name_of(node) || self.has_address_of(node)
    }
}

/// Sets the system ID of each node that has none, if exactly one of the machines fits.
pub(crate) fn match_nodes(nodes: &mut [&mut ObservedNode], machines: &[MachineIdentity<'_>]) {
    let mut by_name: BTreeMap<String, Vec<MachineIdentity<'_>>> = BTreeMap::new();
    for machine in machines {
        let name = machine.hostname.to_ascii_lowercase();
        by_name.entry(name).or_default().push(*machine);
    }
    let namesakes = |node: &ObservedNode| by_name.get(&node.name.to_ascii_lowercase());
    for node in nodes.iter_mut().filter(|node| node.system_id.is_none()) {
        let named = namesakes(node).into_iter().flatten();
        node.system_id = only_id(named.filter(|machine| !machine.contradicts_addresses_of(node)));
    }
    let taken: BTreeSet<_> = nodes
        .iter()
        .filter_map(|node| node.system_id.clone())
        .collect();
    for node in nodes.iter_mut().filter(|node| node.system_id.is_none()) {
        // If its machine was redeployed, a dead node still lists an address that another machine may have by now.
        if node.ready || namesakes(node).is_none() {
            node.system_id = only_id(machines.iter().filter(|machine| {
                machine.has_provider_mark
                    && machine.has_address_of(node)
                    && !taken.contains(machine.system_id)
            }));
        }
    }
}

fn only_id<'a>(mut machines: impl Iterator<Item = &'a MachineIdentity<'a>>) -> Option<String> {
    let first = machines.next()?;
    machines
        .next()
        .is_none()
        .then(|| first.system_id.to_owned())
}

/// Returns the system ID in a provider ID such as `maas:///zone-a/p77gwg`.
pub(crate) fn system_id_in_provider_id(provider_id: &str) -> Option<&str> {
    let (_, system_id) = provider_id.strip_prefix("maas://")?.rsplit_once('/')?;
    Some(system_id).filter(|system_id| !system_id.is_empty())
}

impl ObservedNode {
    /// Whether this is the node of the machine. The hostname counts only if the node's system ID is unknown.
    pub(crate) fn runs_on(&self, system_id: &str, hostname: &str) -> bool {
        match &self.system_id {
            Some(own) => own == system_id,
            None => self.name == hostname,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each machine is its system ID, hostname and address. Machines named `manual` lack the provider's mark.
    fn machine_of(mut node: ObservedNode, machines: &[(&str, &str, &str)]) -> Option<String> {
        let addresses = Vec::from_iter(machines.iter().map(|it| [it.2.to_owned()]));
        let machines = machines.iter().zip(&addresses);
        let machines = machines.map(|((system_id, hostname, _), addresses)| MachineIdentity {
            system_id,
            hostname,
            addresses,
            has_provider_mark: *hostname != "manual",
        });
        match_nodes(&mut [&mut node], &Vec::from_iter(machines));
        node.system_id
    }

    fn node(ready: bool) -> ObservedNode {
        ObservedNode {
            name: "web".to_owned(),
            addresses: vec!["10.0.0.1".to_owned()],
            ready,
            ..ObservedNode::default()
        }
    }

    #[test]
    fn strongest_evidence_selects_the_machine() {
        let swapped = [("a", "web", "10.0.0.2"), ("b", "rack4", "10.0.0.1")];
        for (machines, expected) in [
            (
                &[("a", "Web", "10.0.0.1"), ("b", "db", "10.0.0.1")][..],
                Some("a"),
            ),
            (&[("a", "rack4", "10.0.0.1")], Some("a")),
            (&swapped, Some("b")),
            (&[("a", "web", "10.0.0.2")], None),
            (&[("a", "manual", "10.0.0.1")], None),
            (&[("a", "rack4", "10.0.0.1"), ("b", "db", "10.0.0.1")], None),
        ] {
            assert_eq!(
                machine_of(node(true), machines).as_deref(),
                expected,
                "{machines:?}"
            );
        }
        assert_eq!(machine_of(node(false), &swapped), None);

        let identified = ObservedNode {
            system_id: Some("c".to_owned()),
            ..node(true)
        };
        let namesake = [("a", "web", "10.0.0.1")];
        assert_eq!(machine_of(identified, &namesake).as_deref(), Some("c"));
    }
}
