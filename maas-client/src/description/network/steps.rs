//! Plans the steps from the current interfaces to the desired interfaces.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

use sdk_transport::Error;

use super::{
    Action, Network,
    kind::{Address, Kind, address_assignments, interface_kind},
    parameters::Parameters,
    wanted::DesiredInterface,
};
use crate::{
    Interface,
    description::{
        MachineDescription, deleted_dependency_error, describes_network,
        step::{self, Difference, Step},
    },
};

/// The MTU of an interface that has no VLAN.
const DEFAULT_MTU: i64 = 1500;

/// Plans the steps that make a machine's interfaces match a description.
struct Planner<'a> {
    network: &'a Network,
    wanted: BTreeMap<&'a str, &'a DesiredInterface>,
    /// The final VLAN of each interface.
    vlans: BTreeMap<String, Option<i64>>,
    /// The interfaces to delete.
    to_delete: BTreeSet<&'a str>,
    steps: Vec<Step>,
}

impl Network {
    /// Returns the ordered steps that apply the description, or none if the interfaces are up to date.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if MAAS would reject a step, or if an interface that
    /// the description omits would be deleted.
    pub(in crate::description) fn plan_steps(
        &self,
        description: &MachineDescription,
    ) -> Result<Vec<Step>, Error> {
        let wanted = self.desired_interfaces(description)?;
        let by_name: BTreeMap<_, _> = wanted
            .iter()
            .map(|interface| (interface.name.as_str(), interface))
            .collect();
        let to_delete = self.interfaces_to_delete(description, &by_name)?;
        let mut change = Planner {
            network: self,
            vlans: self.desired_vlans(&wanted, &to_delete)?,
            wanted: by_name,
            to_delete,
            steps: Vec::new(),
        };
        check_parent_conflicts(&wanted)?;
        self.check_mtus(&change.wanted)?;
        change.plan_deletions();
        for interface in &wanted {
            change.plan_interface_setup(interface);
        }

        let gateway_steps = self.plan_gateway_steps(&wanted, &change.steps)?;
        change.steps.extend(gateway_steps);
        Ok(change.steps)
    }

    /// Returns the interfaces to delete: unwanted, mismatched or conflicting ones, and their children.
    fn interfaces_to_delete<'a>(
        &'a self,
        description: &MachineDescription,
        wanted: &BTreeMap<&str, &DesiredInterface>,
    ) -> Result<BTreeSet<&'a str>, Error> {
        let is_complete = description.only && describes_network(description);
        let is_unwanted = |name: &String| is_complete || description.remove.contains(name);
        let made: Vec<_> = self
            .interfaces
            .iter()
            .map(|interface| (interface, interface_kind(interface)))
            .collect();
        let made = made.iter().filter(|(_, kind)| *kind != Kind::Physical);

        let mut to_delete: BTreeSet<&str> = BTreeSet::new();
        for (interface, actual) in made.clone() {
            let is_right = match wanted.get(interface.name.as_str()) {
                Some(should) => actual.satisfies(&should.kind),
                None => !is_unwanted(&interface.name),
            };
            let in_the_way = wanted
                .values()
                .any(|other| other.name != interface.name && other.kind.conflicts_with(actual));
            if !is_right || in_the_way {
                to_delete.insert(&interface.name);
            }
        }

        loop {
            let more: Vec<_> = made
                .clone()
                .filter(|(interface, actual)| {
                    !to_delete.contains(interface.name.as_str())
                        && actual
                            .parent_names()
                            .iter()
                            .any(|below| to_delete.contains(below.as_str()))
                })
                .map(|(interface, _)| interface.name.as_str())
                .collect();
            if more.is_empty() {
                break;
            }
            to_delete.extend(more);
        }

        for interface in wanted.values() {
            let is_to_be_deleted = |name: &&String| {
                to_delete.contains(name.as_str()) && !wanted.contains_key(name.as_str())
            };
            if let Some(below) = interface
                .kind
                .parent_names()
                .into_iter()
                .find(is_to_be_deleted)
            {
                return Err(deleted_dependency_error(&interface.name, below));
            }
        }

        let lost: Vec<_> = to_delete
            .iter()
            .filter(|name| !wanted.contains_key(**name) && !is_unwanted(&(**name).to_owned()))
            .collect();
        if lost.is_empty() {
            return Ok(to_delete);
        }

        let list = |quote: char| {
            let names: Vec<_> = lost
                .iter()
                .map(|name| format!("{quote}{name}{quote}"))
                .collect();
            names.join(", ")
        };
        Err(Error::invalid_input(format!(
            "applying the description would delete {}, which it does not mention",
            list('`')
        ))
        .with_hint(format!(
            "add them to the description to keep them, or confirm the deletion with `remove: [{}]`",
            list('"')
        )))
    }

    /// The final VLAN of each interface. Members follow their bond or bridge.
    fn desired_vlans(
        &self,
        wanted: &[DesiredInterface],
        to_delete: &BTreeSet<&str>,
    ) -> Result<BTreeMap<String, Option<i64>>, Error> {
        let existing = self.interfaces.iter().map(|interface| {
            (
                interface.name.clone(),
                interface.vlan.as_ref().map(|vlan| vlan.id),
            )
        });
        let mut vlans: BTreeMap<String, Option<i64>> = existing.collect();
        let mut chosen: BTreeSet<&str> = BTreeSet::new();

        for interface in wanted {
            let name = interface.name.as_str();
            let parents = interface.kind.parent_names();
            let of_parent = parents
                .first()
                .and_then(|parent| vlans.get(*parent).copied().flatten());
            let actual = vlans.get(name).copied().flatten();
            let vlan = if self.replaces_all_members(interface) {
                interface.vlan.or(of_parent).or(actual)
            } else {
                interface.vlan.or(actual).or(of_parent)
            };
            if interface.vlan.is_some() {
                chosen.insert(name);
            }
            vlans.insert(name.to_owned(), vlan);

            for parent in parents {
                let below = vlans.get(parent).copied().flatten();
                let refuse = |what: String| {
                    Err(Error::invalid_input(format!(
                        "interface \"{name}\": {what}"
                    )))
                };

                let parent_kind = wanted
                    .iter()
                    .find(|desired| desired.name == *parent)
                    .map(|desired| desired.kind.clone());
                let parent_kind =
                    parent_kind.or_else(|| self.find_interface(parent).map(interface_kind));
                match (&interface.kind, parent_kind) {
                    (Kind::Bond { .. }, Some(kind)) if kind != Kind::Physical => {
                        return refuse(format!(
                            "bond member \"{parent}\" is not a physical interface"
                        ));
                    }
                    (Kind::Bridge { .. }, Some(Kind::Bridge { .. })) => {
                        return refuse(format!("its parent \"{parent}\" is already a bridge"));
                    }
                    (Kind::Vlan { .. }, Some(Kind::Vlan { .. })) => {
                        return refuse(format!(
                            "its parent \"{parent}\" is already a VLAN interface"
                        ));
                    }
                    _ => {}
                }

                if let Kind::Vlan { vlan, .. } = &interface.kind {
                    let fabric = |number| self.vlan_by_id(number).map(|vlan| vlan.fabric_id);
                    let tagged = self.vlan_by_id(*vlan).is_some_and(|vlan| vlan.vid != 0);
                    if !tagged {
                        return refuse(
                            "a VLAN interface cannot use the fabric's untagged VLAN".to_owned(),
                        );
                    }
                    if below.and_then(fabric) != fabric(*vlan) {
                        return refuse(format!(
                            "its VLAN is in a different fabric than its parent \"{parent}\""
                        ));
                    }
                } else if below != vlan {
                    let is_fixed = chosen.contains(parent.as_str())
                        || !matches!(
                            wanted
                                .iter()
                                .find(|desired| desired.name == *parent)
                                .map(|desired| &desired.kind),
                            None | Some(Kind::Physical)
                        );
                    if is_fixed {
                        return refuse(format!(
                            "it is on VLAN {}, but its member \"{parent}\" is on VLAN {}",
                            self.vlan_name(vlan),
                            self.vlan_name(below)
                        ));
                    }
                    vlans.insert(parent.clone(), vlan);
                }

                let has_links = wanted
                    .iter()
                    .find(|desired| desired.name == *parent)
                    .and_then(|desired| desired.links.as_ref());
                if interface.kind.uses_parents_exclusively()
                    && has_links.is_some_and(|links| !links.is_empty())
                {
                    return refuse(format!(
                        "its member \"{parent}\" cannot have its own IP address"
                    ));
                }
            }
        }

        // Members of an interface that is kept follow its VLAN.
        for interface in wanted {
            let name = interface.name.as_str();
            let Some(bond_or_bridge) = self.containing_bond_or_bridge(name, to_delete) else {
                continue;
            };
            let has_links = interface
                .links
                .as_ref()
                .is_some_and(|links| !links.is_empty());
            if has_links || vlans.get(name) != vlans.get(&bond_or_bridge.name) {
                return Err(Error::invalid_input(format!(
                    "interface \"{name}\" is a member of \"{}\" and cannot have its own VLAN or IP address",
                    bond_or_bridge.name
                ))
                .with_hint(format!("set `links` on \"{}\" instead; their subnets determine the VLAN", bond_or_bridge.name)));
            }
        }
        Ok(vlans)
    }

    /// Whether the interface gets different members. It then moves to their VLAN, unless it has an address elsewhere.
    fn replaces_all_members(&self, wanted: &DesiredInterface) -> bool {
        self.find_interface(&wanted.name).is_some_and(|actual| {
            let kind = interface_kind(actual);
            let before = kind.parent_names();
            let below = wanted.kind.parent_names();
            let stays = wanted.links.is_none()
                && address_assignments(actual)
                    .iter()
                    .any(|(address, _)| address.subnet.is_some());
            kind.uses_parents_exclusively()
                && !stays
                && !below.iter().any(|part| before.contains(part))
        })
    }

    /// Returns the bond or bridge that this interface is a member of, unless it will be deleted.
    fn containing_bond_or_bridge(
        &self,
        name: &str,
        to_delete: &BTreeSet<&str>,
    ) -> Option<&Interface> {
        self.interfaces.iter().find(|other| {
            let actual = interface_kind(other);
            !to_delete.contains(other.name.as_str())
                && actual.uses_parents_exclusively()
                && actual.parent_names().iter().any(|below| *below == name)
        })
    }

    /// Whether an interface of this kind is a direct or indirect child of another.
    fn depends_on(&self, kind: &Kind, other: &str) -> bool {
        let below = kind.parent_names();
        below.iter().any(|name| *name == other)
            || below.iter().any(|name| {
                let below = self.find_interface(name).map(self::interface_kind);
                below.is_some_and(|kind| self.depends_on(&kind, other))
            })
    }

    /// Rejects an interface whose MTU exceeds the MTU of its parent.
    fn check_mtus(&self, wanted: &BTreeMap<&str, &DesiredInterface>) -> Result<(), Error> {
        for interface in wanted.values() {
            for parent in interface.kind.parent_names() {
                let below = wanted.get(parent.as_str()).and_then(|parent| parent.mtu);
                if let (Some(mtu), Some(below)) = (interface.mtu, below)
                    && mtu > below
                {
                    return Err(Error::invalid_input(format!(
                        "the MTU of \"{}\" ({mtu}) exceeds the MTU of its parent \"{parent}\" ({below})",
                        interface.name
                    )));
                }
            }
        }
        Ok(())
    }
}

impl<'a> Planner<'a> {
    /// Returns an existing interface, unless the plan deletes it.
    fn kept_interface(&self, name: &str) -> Option<&'a Interface> {
        if self.to_delete.contains(name) {
            return None;
        }
        self.network.find_interface(name)
    }

    fn push_step(&mut self, name: &str, what: String, action: Action) {
        let actual = self
            .network
            .find_interface(name)
            .map(|interface| self.network.format_present_interface(interface));
        let should = self.wanted.get(name).map(|wanted| {
            let vlan = self.vlans.get(name).copied().flatten();
            self.network.format_interface(
                &wanted.kind,
                vlan,
                wanted.mtu,
                wanted.links.as_deref().unwrap_or_default(),
            )
        });
        let should = should.or_else(|| {
            let stays = self.kept_interface(name)?;
            let vlan = self.vlans.get(name).copied().flatten();
            Some(
                self.network
                    .format_interface(&interface_kind(stays), vlan, None, &[]),
            )
        });
        self.steps.push(Step {
            what,
            action: step::Action::Interface(name.to_owned(), action),
            differences: vec![Difference::new(name, actual, should)],
        });
    }

    /// Records the effects of the last step on other interfaces.
    fn record_side_effects<'b>(
        &mut self,
        others: impl Iterator<Item = &'b Interface>,
        wanted: &str,
    ) {
        let differences = others.map(|other| {
            let actual = self.network.format_present_interface(other);
            Difference::new(other.name.as_str(), Some(actual), Some(wanted.to_owned()))
        });
        if let Some(step) = self.steps.last_mut() {
            step.differences.extend(differences);
        }
    }

    /// Deletes the obsolete interfaces, children before their parents.
    fn plan_deletions(&mut self) {
        let mut left = self.to_delete.clone();
        while let Some(name) = left.iter().copied().find(|name| {
            let stands_on_it = |other: &&str| {
                let other = self.network.find_interface(other);
                other.is_some_and(|other| other.parents.iter().any(|parent| parent == name))
            };
            !left.iter().any(stands_on_it)
        }) {
            left.remove(name);
            self.push_step(name, format!("delete {name}"), Action::Delete);
        }
    }

    /// Moves the members of an interface to its VLAN, creates it, and configures it.
    fn plan_interface_setup(&mut self, wanted: &DesiredInterface) {
        let name = wanted.name.as_str();
        let actual = self.kept_interface(name);

        for parent in wanted.kind.parent_names() {
            let is_new = actual.is_none() && wanted.kind.uses_parents_exclusively();
            if is_new && !self.wanted.contains_key(parent.as_str()) {
                self.move_member_to_vlan(parent, name);
            }
        }

        let vlan = self.vlans.get(name).copied().flatten();
        let before = self.network.find_interface(name);
        let mut present: Vec<(Address, i64)> = actual.map(address_assignments).unwrap_or_default();
        if actual.is_none() {
            self.plan_creation(wanted, vlan);
            if wanted.kind.uses_parents_exclusively() {
                let parts = wanted.kind.parent_names().into_iter();
                let parts = parts.filter_map(|part| self.network.find_interface(part));
                let addressed = parts.filter(|part| !address_assignments(part).is_empty());
                self.record_side_effects(addressed, &format!("member of {name}, no IP address"));
            }
        } else if actual
            .and_then(|actual| actual.vlan.as_ref())
            .map(|vlan| vlan.id)
            != vlan
            && let Some(vlan) = vlan
            && self
                .network
                .containing_bond_or_bridge(name, &self.to_delete)
                .is_none()
        {
            // MAAS removes all links of an interface when its VLAN changes.
            present.clear();
            self.plan_vlan_move(
                name,
                &wanted.kind,
                vlan,
                format!("move {name} to VLAN {}", self.network.vlan_name(Some(vlan))),
            );
        }

        if let Some(actual) = actual {
            self.plan_bond_mode_change(actual, &wanted.kind);
            self.plan_parameter_changes(actual, &wanted.parameters);
        }

        // A recreated interface keeps the settings that the description omits.
        let old = if actual.is_none() { before } else { None };
        if wanted.inherits_mtu && actual.and_then(configured_mtu).is_some() {
            self.push_step(name, format!("clear the MTU of {name}"), Action::Mtu(None));
        }
        let old_mtu = old
            .and_then(configured_mtu)
            .filter(|_| !wanted.inherits_mtu);
        let mtu = wanted.mtu.or_else(|| u32::try_from(old_mtu?).ok());
        if let Some(mtu) = mtu
            && actual.is_none_or(|actual| {
                configured_mtu(actual).unwrap_or_else(|| self.effective_mtu(name, None))
                    != i64::from(mtu)
            })
        {
            self.push_step(
                name,
                format!("set the MTU of {name} to {mtu}"),
                Action::Mtu(Some(mtu)),
            );

            // MAAS keeps the MTU of an interface at or below that of its parent.
            let mtu = i64::from(mtu);
            let related = self.network.interfaces.iter().filter(|other| {
                let is_smaller_parent = configured_mtu(other).is_none_or(|own| own < mtu)
                    && self.network.depends_on(&wanted.kind, &other.name);
                let is_larger_child = configured_mtu(other).is_some_and(|own| own > mtu)
                    && self.network.depends_on(&interface_kind(other), name);
                is_smaller_parent || is_larger_child
            });
            self.record_side_effects(related, &format!("MTU {mtu}, same as {name}"));
        }

        let old_links = old.map(|old| {
            address_assignments(old)
                .into_iter()
                .map(|(address, _)| address)
                .collect()
        });
        let Some(addresses) = wanted.links.clone().or(old_links) else {
            return;
        };

        // Match explicit addresses to existing links before less specific ones.
        let mut in_order: Vec<_> = addresses.iter().enumerate().collect();
        in_order.sort_by_key(|(_, address)| (address.ip.is_none(), address.subnet.is_none()));
        let mut missing = BTreeMap::new();
        for (place, address) in in_order {
            let does = |(actual, _): &(Address, i64)| actual.satisfies(address);
            match present.iter().position(does) {
                Some(found) => drop(present.remove(found)),
                None => drop(missing.insert(place, address.clone())),
            }
        }

        for (address, link) in present {
            self.push_step(
                name,
                format!("remove link from {name}: {address}"),
                Action::Unlink(link),
            );
        }
        for address in missing.into_values() {
            self.push_step(
                name,
                format!("add link to {name}: {address}"),
                Action::Link(address),
            );
        }
    }

    /// Creates an interface. If it replaces one, it keeps the settings that the description omits.
    fn plan_creation(&mut self, wanted: &DesiredInterface, vlan: Option<i64>) {
        let name = wanted.name.as_str();
        let mut kind = wanted.kind.clone();
        let mut parameters = wanted.parameters.clone();

        let same_type =
            |old: &&Interface| discriminant(&interface_kind(old)) == discriminant(&wanted.kind);
        if let Some(old) = self.network.find_interface(name).filter(same_type) {
            kind = kind.inheriting_from(interface_kind(old));
            parameters = parameters.inheriting_from(old, &kind, &self.network.interfaces);
        }

        let mut what = format!("create {name}: {kind}");
        if !wanted.parameters.is_empty() {
            what += &format!(", {}", wanted.parameters);
        }
        self.push_step(name, what, Action::Create(kind, vlan, parameters));
    }

    fn plan_bond_mode_change(&mut self, actual: &Interface, wanted: &Kind) {
        if let Kind::Bond {
            mode: Some(mode), ..
        } = wanted
            && interface_kind(actual) != *wanted
        {
            let what = format!("set the mode of {} to {mode}", actual.name);
            let action = Action::Configure(Parameters::of_bond_mode(mode));
            self.push_step(&actual.name, what, action);
        }
    }

    fn plan_parameter_changes(&mut self, actual: &Interface, wanted: &Parameters) {
        let present = Parameters::of_interface(actual);
        let changes = wanted.changes_from(&present);
        if changes.is_empty() {
            return;
        }

        let name = &actual.name;
        let before = present.limited_to(&changes);
        let difference = Difference::new(
            format!("{name} parameters"),
            (!before.is_empty()).then(|| before.to_string()),
            Some(changes.to_string()),
        );
        self.steps.push(Step {
            what: format!("set on {name}: {changes}"),
            action: step::Action::Interface(name.clone(), Action::Configure(changes)),
            differences: vec![difference],
        });
    }

    /// The final MTU of an interface: its own or else its VLAN's, and never less than that of its children.
    fn effective_mtu(&self, name: &str, own: Option<i64>) -> i64 {
        let vlan = self.vlans.get(name).copied().flatten();
        let of_vlan = vlan.and_then(|vlan| self.network.vlan_by_id(vlan));
        let own = own.or(of_vlan.map(|vlan| vlan.mtu)).unwrap_or(DEFAULT_MTU);
        let is_on_it = |other: &&String| {
            let actual = self.kept_interface(other);
            let wanted = self.wanted.get(other.as_str());
            let kind = wanted
                .map(|desired| desired.kind.clone())
                .or_else(|| actual.map(interface_kind));
            kind.is_some_and(|kind| kind.parent_names().iter().any(|below| *below == name))
        };
        let above = self.vlans.keys().filter(is_on_it).map(|other| {
            let wanted = self
                .wanted
                .get(other.as_str())
                .and_then(|desired| desired.mtu);
            let actual = self.network.find_interface(other);
            let set = wanted
                .map(i64::from)
                .or_else(|| actual.and_then(configured_mtu));
            self.effective_mtu(other, set)
        });
        above.fold(own, i64::max)
    }

    /// Moves an interface to a VLAN. MAAS also moves the members of a bond or bridge.
    fn plan_vlan_move(&mut self, name: &str, kind: &Kind, vlan: i64, what: String) {
        self.push_step(name, what, Action::Vlan(vlan));
        if kind.uses_parents_exclusively() {
            let parts = kind.parent_names().into_iter();
            let parts = parts.filter_map(|part| self.network.find_interface(part));
            let vlan = self.network.vlan_name(Some(vlan));
            self.record_side_effects(parts, &format!("on VLAN {vlan}, same as {name}"));
        }
    }

    /// Moves a member that the description omits to the VLAN of its new bond or bridge.
    fn move_member_to_vlan(&mut self, nic: &str, bond_or_bridge: &str) {
        let Some(actual) = self.network.find_interface(nic) else {
            return;
        };
        let vlan = self.vlans.get(nic).copied().flatten();
        if actual.vlan.as_ref().map(|vlan| vlan.id) != vlan
            && let Some(vlan) = vlan
        {
            let target = self.network.vlan_name(Some(vlan));
            let what = format!("move {nic} to VLAN {target} to match {bond_or_bridge}");
            self.plan_vlan_move(nic, &interface_kind(actual), vlan, what);
        }
    }
}

/// The MTU that was set explicitly. The effective MTU also depends on the VLAN and on child interfaces.
pub(super) fn configured_mtu(interface: &Interface) -> Option<i64> {
    interface
        .params
        .get("mtu")
        .and_then(serde_json::Value::as_i64)
}

/// Rejects interfaces that each need exclusive use of the same parent.
fn check_parent_conflicts(wanted: &[DesiredInterface]) -> Result<(), Error> {
    for (index, one) in wanted.iter().enumerate() {
        if let Some(other) = wanted
            .iter()
            .skip(index + 1)
            .find(|desired| desired.kind.conflicts_with(&one.kind))
        {
            return Err(Error::invalid_input(format!(
                "interfaces \"{}\" and \"{}\" cannot share the same parent interface",
                one.name, other.name
            )));
        }
    }
    Ok(())
}

impl Network {
    fn format_present_interface(&self, interface: &Interface) -> String {
        let links: Vec<_> = address_assignments(interface)
            .into_iter()
            .map(|(address, _)| address)
            .collect();
        let vlan = interface.vlan.as_ref().map(|vlan| vlan.id);
        let mtu = u32::try_from(interface.effective_mtu).ok();
        self.format_interface(&interface_kind(interface), vlan, mtu, &links)
    }

    fn format_interface(
        &self,
        kind: &Kind,
        vlan: Option<i64>,
        mtu: Option<u32>,
        links: &[Address],
    ) -> String {
        let mut text = kind.to_string();
        if vlan.is_some() && !matches!(kind, Kind::Vlan { .. }) {
            text += &format!(" on VLAN {}", self.vlan_name(vlan));
        }
        if let Some(mtu) = mtu {
            text += &format!(", MTU {mtu}");
        }
        for link in links {
            text += &format!(", {link}");
        }
        text
    }
}
