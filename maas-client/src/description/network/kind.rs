//! Interface types and address assignments.

use std::{collections::BTreeSet, fmt};

use serde_json::Value;

use crate::{BondMode, BridgeType, Interface, InterfaceType, LinkMode};

/// The type of an interface, with the names of its parents.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::description) enum Kind {
    Physical,
    Bond {
        parents: BTreeSet<String>,
        mode: Option<BondMode>,
    },
    Vlan {
        parent: String,
        /// The database ID.
        vlan: i64,
        vid: i64,
    },
    Bridge {
        parent: String,
        kind: Option<BridgeType>,
    },
}

impl Kind {
    pub(super) fn parent_names(&self) -> Vec<&String> {
        match self {
            Self::Physical => Vec::new(),
            Self::Bond { parents, .. } => parents.iter().collect(),
            Self::Vlan { parent, .. } | Self::Bridge { parent, .. } => vec![parent],
        }
    }

    /// Whether this existing interface satisfies the desired one.
    pub(super) fn satisfies(&self, wanted: &Self) -> bool {
        match (self, wanted) {
            // The mode is changed in place.
            (Self::Bond { parents, .. }, Self::Bond { parents: nics, .. }) => parents == nics,
            (
                Self::Bridge { parent, kind },
                Self::Bridge {
                    parent: below,
                    kind: should,
                },
            ) => parent == below && (should.is_none() || kind == should),
            _ => self == wanted,
        }
    }

    /// Adds the mode or type of the interface that this one replaces, if the description omits it.
    pub(super) fn inheriting_from(&self, old: Self) -> Self {
        let mut new = self.clone();
        match (&mut new, old) {
            (
                Self::Bond {
                    mode: mode @ None, ..
                },
                Self::Bond { mode: old, .. },
            ) => *mode = old,
            (
                Self::Bridge {
                    kind: kind @ None, ..
                },
                Self::Bridge { kind: old, .. },
            ) => *kind = old,
            _ => {}
        }
        new
    }

    /// Whether the two cannot share a parent. A bond member can have no other child, and a bridge member only VLANs.
    pub(super) fn conflicts_with(&self, other: &Self) -> bool {
        let below = self.parent_names();
        let of_other = other.parent_names();
        let is_bond = |kind: &Self| matches!(kind, Self::Bond { .. });
        below.iter().any(|parent| of_other.contains(parent))
            && (is_bond(self)
                || is_bond(other)
                || self.uses_parents_exclusively() && other.uses_parents_exclusively())
    }

    /// Whether this interface uses its parents exclusively. A VLAN interface shares its parent.
    pub(super) fn uses_parents_exclusively(&self) -> bool {
        matches!(self, Self::Bond { .. } | Self::Bridge { .. })
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let list = |names: &BTreeSet<String>| names.iter().cloned().collect::<Vec<_>>().join(", ");
        match self {
            Self::Physical => f.write_str("physical interface"),
            Self::Bond { parents, mode } => {
                write!(f, "bond of {}", list(parents))?;
                mode.as_ref().map_or(Ok(()), |mode| write!(f, ", {mode}"))
            }
            Self::Vlan { parent, vid, .. } => write!(f, "VLAN {vid} on {parent}"),
            Self::Bridge { parent, kind } => {
                write!(f, "bridge on {parent}")?;
                kind.as_ref().map_or(Ok(()), |kind| write!(f, ", {kind}"))
            }
        }
    }
}

/// Returns the type of an interface.
pub(super) fn interface_kind(interface: &Interface) -> Kind {
    let parameter = |name: &str| interface.params.get(name).and_then(Value::as_str);
    let parent = || interface.parents.first().cloned().unwrap_or_default();
    match interface.kind {
        InterfaceType::Bond => Kind::Bond {
            parents: interface.parents.iter().cloned().collect(),
            mode: Some(
                parameter("bond_mode")
                    .map(BondMode::from)
                    .unwrap_or_default(),
            ),
        },
        InterfaceType::Vlan => Kind::Vlan {
            parent: parent(),
            vlan: interface.vlan.as_ref().map_or(0, |vlan| vlan.id),
            vid: interface.vlan.as_ref().map_or(0, |vlan| vlan.vid),
        },
        InterfaceType::Bridge => Kind::Bridge {
            parent: parent(),
            kind: Some(
                parameter("bridge_type")
                    .map(BridgeType::from)
                    .unwrap_or_default(),
            ),
        },
        _ => Kind::Physical,
    }
}

/// How an IP address is assigned.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::description) struct Address {
    pub(super) mode: LinkMode,
    pub(super) subnet: Option<i64>,
    pub(super) cidr: Option<String>,
    /// The IP address of a static link.
    pub(super) ip: Option<String>,
    /// Whether commissioning discovered the subnet. For DHCP, MAAS reports that subnet instead of the requested one,
    /// even across IP families.
    pub(super) is_discovered: bool,
    /// Whether a description makes the link the default gateway.
    pub(super) is_default_gateway: bool,
}

impl Address {
    /// Whether this existing link satisfies the desired one.
    pub(super) fn satisfies(&self, wanted: &Self) -> bool {
        self.mode == wanted.mode
            && (wanted.subnet.is_none() || self.subnet == wanted.subnet || self.is_discovered)
            && (wanted.ip.is_none() || self.ip == wanted.ip)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.mode)?;
        if let Some(ip) = &self.ip {
            write!(f, " {ip}")?;
        }
        match &self.cidr {
            Some(cidr) => write!(f, " on subnet {cidr}"),
            None => Ok(()),
        }
    }
}

/// Returns the address assignments of an interface with their link IDs. Omits `link_up` links, which have no address.
pub(super) fn address_assignments(interface: &Interface) -> Vec<(Address, i64)> {
    let chosen = interface
        .links
        .iter()
        .filter(|link| link.mode != LinkMode::LinkUp);
    let address = |link: &crate::Link| Address {
        mode: link.mode.clone(),
        subnet: link.subnet.as_ref().map(|subnet| subnet.id),
        cidr: link.subnet.as_ref().map(|subnet| subnet.cidr.clone()),
        ip: if link.mode == LinkMode::Static {
            link.ip_address.clone()
        } else {
            None
        },
        is_discovered: link.mode == LinkMode::Dhcp && !interface.discovered.is_empty(),
        is_default_gateway: false,
    };
    let mut links: Vec<_> = chosen.map(|link| (address(link), link.id)).collect();
    // MAAS returns links in no particular order.
    links.sort_by_key(|(_, number)| *number);
    links
}
