//! The settings of a bond, bridge or VLAN interface that MAAS can change without recreating it.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::{Value, json};

use super::kind::Kind;
use crate::description::{BondDescription, BridgeDescription, VlanDescription};
use crate::interface::mac_address;
use crate::{BondMode, Interface, InterfaceType};

const ACCEPT_RA: &str = "accept_ra";
const MAC_ADDRESS: &str = "mac_address";
const TAGS: &str = "tags";

/// The keys in an interface's `params` that are also fields of its form.
const PARAMS: [&str; 8] = [
    "bond_xmit_hash_policy",
    "bond_lacp_rate",
    "bond_miimon",
    "bond_updelay",
    "bond_downdelay",
    "bond_num_grat_arp",
    "bridge_stp",
    "bridge_fd",
];

/// Values by the name of their form field in MAAS.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::description) struct Parameters(BTreeMap<&'static str, Value>);

impl Parameters {
    fn new(values: impl IntoIterator<Item = (&'static str, Value)>) -> Self {
        Self(
            values
                .into_iter()
                .filter(|(_, value)| !value.is_null())
                .collect(),
        )
    }

    pub(super) fn of_interface(interface: &Interface) -> Self {
        let params = PARAMS.map(|name| (name, json!(interface.params.get(name))));
        let own_mac_address = interface
            .mac_address
            .as_ref()
            .filter(|_| has_own_mac_address(interface));
        Self::new(params.into_iter().chain([
            (ACCEPT_RA, json!(accept_ra(interface))),
            (MAC_ADDRESS, json!(own_mac_address)),
            (TAGS, json!(join_tags(&interface.tags))),
        ]))
    }

    pub(super) fn of_bond(bond: &BondDescription) -> Self {
        Self::new([
            ("bond_xmit_hash_policy", json!(bond.xmit_hash_policy)),
            ("bond_lacp_rate", json!(bond.lacp_rate)),
            ("bond_miimon", json!(bond.miimon)),
            ("bond_updelay", json!(bond.updelay)),
            ("bond_downdelay", json!(bond.downdelay)),
            ("bond_num_grat_arp", json!(bond.num_grat_arp)),
            (ACCEPT_RA, json!(bond.accept_ra)),
            (
                MAC_ADDRESS,
                json!(bond.mac_address.as_deref().map(mac_address)),
            ),
            (TAGS, json!(bond.tags.as_deref().and_then(join_tags))),
        ])
    }

    pub(super) fn of_bond_mode(mode: &BondMode) -> Self {
        Self::new([("bond_mode", json!(mode))])
    }

    pub(super) fn of_bridge(bridge: &BridgeDescription) -> Self {
        Self::new([
            ("bridge_stp", json!(bridge.stp)),
            ("bridge_fd", json!(bridge.fd)),
            (ACCEPT_RA, json!(bridge.accept_ra)),
            (
                MAC_ADDRESS,
                json!(bridge.mac_address.as_deref().map(mac_address)),
            ),
            (TAGS, json!(bridge.tags.as_deref().and_then(join_tags))),
        ])
    }

    pub(super) fn of_vlan(vlan: &VlanDescription) -> Self {
        Self::new([
            (ACCEPT_RA, json!(vlan.accept_ra)),
            (TAGS, json!(vlan.tags.as_deref().and_then(join_tags))),
        ])
    }

    /// Returns a description with these values, and no other field.
    pub(super) fn to_bond(&self) -> BondDescription {
        BondDescription {
            xmit_hash_policy: self.text("bond_xmit_hash_policy").map(Into::into),
            lacp_rate: self.text("bond_lacp_rate").map(str::to_owned),
            miimon: self.number("bond_miimon"),
            updelay: self.number("bond_updelay"),
            downdelay: self.number("bond_downdelay"),
            num_grat_arp: self.number("bond_num_grat_arp"),
            accept_ra: self.flag(ACCEPT_RA),
            mac_address: self.text(MAC_ADDRESS).map(str::to_owned),
            tags: self.tags(),
            ..BondDescription::default()
        }
    }

    pub(super) fn to_bridge(&self) -> BridgeDescription {
        BridgeDescription {
            stp: self.flag("bridge_stp"),
            fd: self.number("bridge_fd"),
            accept_ra: self.flag(ACCEPT_RA),
            mac_address: self.text(MAC_ADDRESS).map(str::to_owned),
            tags: self.tags(),
            ..BridgeDescription::default()
        }
    }

    pub(super) fn to_vlan(&self) -> VlanDescription {
        VlanDescription {
            accept_ra: self.flag(ACCEPT_RA),
            tags: self.tags(),
            ..VlanDescription::default()
        }
    }

    fn text(&self, name: &str) -> Option<&str> {
        self.0.get(name)?.as_str()
    }

    fn number(&self, name: &str) -> Option<u32> {
        self.0.get(name)?.as_u64()?.try_into().ok()
    }

    fn flag(&self, name: &str) -> Option<bool> {
        self.0.get(name)?.as_bool()
    }

    fn tags(&self) -> Option<Vec<String>> {
        Some(self.text(TAGS)?.split(',').map(str::to_owned).collect())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the values that differ from those in `present`.
    pub(super) fn changes_from(&self, present: &Self) -> Self {
        let changed = self
            .0
            .iter()
            .filter(|(name, value)| present.0.get(*name) != Some(value));
        Self::new(changed.map(|(name, value)| (*name, value.clone())))
    }

    /// Returns the values whose names are in `other`.
    pub(super) fn limited_to(&self, other: &Self) -> Self {
        let mut limited = self.clone();
        limited.0.retain(|name, _| other.0.contains_key(name));
        limited
    }

    /// Adds the omitted values of `old`, which is recreated as `kind`. A MAC address stays with a NIC that leaves.
    pub(super) fn inheriting_from(&self, old: &Interface, kind: &Kind, all: &[Interface]) -> Self {
        let mut inherited = Self::of_interface(old);
        let is_of_member = all.iter().any(|member| {
            kind.parent_names().contains(&&member.name)
                && member.kind == InterfaceType::Physical
                && member.mac_address == old.mac_address
        });
        if !is_of_member && custom_mac_address(old, all).is_none() {
            inherited.0.remove(MAC_ADDRESS);
        }

        inherited.0.extend(self.0.clone());
        inherited
    }

    pub(super) fn to_form(&self) -> BTreeMap<String, Value> {
        self.0
            .iter()
            .map(|(name, value)| ((*name).to_owned(), value.clone()))
            .collect()
    }
}

impl fmt::Display for Parameters {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (name, value)) in self.0.iter().enumerate() {
            let separator = if index == 0 { "" } else { ", " };
            let name = name
                .trim_start_matches("bond_")
                .trim_start_matches("bridge_");
            match value {
                Value::String(text) => write!(f, "{separator}{name} {text}")?,
                other => write!(f, "{separator}{name} {other}")?,
            }
        }
        Ok(())
    }
}

/// Returns `None` for an empty list, which changes nothing.
fn join_tags(tags: &[String]) -> Option<String> {
    let mut tags = tags.to_vec();
    tags.sort_unstable();
    tags.dedup();
    (!tags.is_empty()).then(|| tags.join(","))
}

/// Newer versions of MAAS store the value under netplan's name.
fn accept_ra(interface: &Interface) -> Option<bool> {
    let params = &interface.params;
    params.get("accept-ra").or(params.get(ACCEPT_RA))?.as_bool()
}

pub(in crate::description) fn has_accept_ra(interface: &Interface) -> bool {
    accept_ra(interface).is_some()
}

/// A VLAN interface always has the MAC address of its parent.
fn has_own_mac_address(interface: &Interface) -> bool {
    matches!(interface.kind, InterfaceType::Bond | InterfaceType::Bridge)
}

/// Returns the MAC address of a bond or bridge, unless it has taken it from another interface.
pub(in crate::description) fn custom_mac_address<'a>(
    interface: &'a Interface,
    all: &[Interface],
) -> Option<&'a str> {
    let is_borrowed = all.iter().any(|other| {
        interface.parents.contains(&other.name) && other.mac_address == interface.mac_address
    });
    interface
        .mac_address
        .as_deref()
        .filter(|_| has_own_mac_address(interface) && !is_borrowed)
}
