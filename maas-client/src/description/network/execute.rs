//! MAAS requests that change network interfaces.

use sdk_transport::{Error, Patch};

use super::{
    Network,
    kind::{Address, Kind},
};
use crate::{
    Client, CreateBond, CreateBridge, CreateVlanInterface, Interface, LinkOptions, UpdateInterface,
    description::seen::{Thing, Written, of_interface},
};

/// A change to a network interface.
#[derive(Clone, Debug)]
pub(in crate::description) enum Act {
    Delete,
    /// Creates the interface, on the VLAN with this ID.
    Create(Kind, Option<i64>),
    Vlan(i64),
    Mtu(u32),
    /// Removes the link with this ID.
    Unlink(i64),
    Link(Address),
}

impl Network {
    /// Sends the request, and records a created interface under its name.
    pub(in crate::description) async fn execute(
        &mut self,
        client: &Client,
        system_id: &str,
        name: &str,
        act: &Act,
    ) -> Result<Written, Error> {
        let interfaces = client.interfaces(system_id);
        let number = |name: &String| self.numbers.get(name).copied().unwrap_or_default();
        if let Act::Create(kind, vlan) = act {
            let made = match kind {
                Kind::Card => {
                    return Err(Error::invalid_input(format!(
                        "physical interface \"{name}\" not found"
                    )));
                }
                Kind::Bond { parents, mode } => {
                    let mut options = CreateBond::new();
                    options.vlan = *vlan;
                    options.bond_mode = Some(mode.clone().unwrap_or_default());
                    let parents: Vec<_> = parents.iter().map(number).collect();
                    interfaces.create_bond(name, &parents, &options).await?
                }
                Kind::Vlan { parent, vlan } => {
                    let options = CreateVlanInterface::new();
                    interfaces
                        .create_vlan(number(parent), *vlan, &options)
                        .await?
                }
                Kind::Bridge { parent, kind } => {
                    let mut options = CreateBridge::new().name(name);
                    options.bridge_type.clone_from(kind);
                    interfaces.create_bridge(number(parent), &options).await?
                }
            };
            let below = kind.below().into_iter();
            let around = below
                .flat_map(|parent| self.affected_interfaces(parent))
                .collect();
            self.numbers.insert(name.to_owned(), made.id);
            return Ok(Written {
                around,
                ..written(&made)
            });
        }
        let interface = number(&name.to_owned());
        let around = self.interfaces_sharing_nics(name);
        let changed = match act {
            Act::Create(..) | Act::Delete => {
                interfaces.delete(interface).await?;
                return Ok(Written {
                    things: vec![(Thing::Interface(interface), None)],
                    around,
                });
            }
            Act::Vlan(vlan) => {
                let mut options = UpdateInterface::new();
                options.vlan = Patch::Set(*vlan);
                interfaces.update(interface, &options).await?
            }
            Act::Mtu(mtu) => {
                let mut options = UpdateInterface::new();
                options.mtu = Patch::Set(*mtu);
                interfaces.update(interface, &options).await?
            }
            Act::Unlink(link) => interfaces.unlink_subnet(interface, *link).await?,
            Act::Link(address) => {
                let mut options = LinkOptions::new();
                options.subnet = address.subnet;
                options.ip_address.clone_from(&address.ip);
                interfaces
                    .link_subnet(interface, address.mode.clone(), &options)
                    .await?
            }
        };
        Ok(Written {
            around,
            ..written(&changed)
        })
    }
}

fn written(interface: &Interface) -> Written {
    let state = of_interface(interface);
    Written::one(Thing::Interface(interface.id), Some(state))
}
