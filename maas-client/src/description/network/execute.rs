//! MAAS requests that change network interfaces.

use sdk_transport::{Error, Patch};

use super::{
    Network,
    kind::{Address, Kind, address_assignments},
    parameters::Parameters,
};
use crate::{
    Client, CreateBond, CreateBridge, CreateVlanInterface, Interface, LinkOptions, UpdateInterface,
    description::seen::{Component, WriteEffect, interface_fingerprint},
};

/// A change to a network interface.
#[derive(Clone, Debug)]
pub(in crate::description) enum Action {
    Delete,
    /// Creates the interface, on the VLAN with this ID.
    Create(Kind, Option<i64>, Parameters),
    Configure(Parameters),
    Vlan(i64),
    /// Sets or clears the interface's own MTU.
    Mtu(Option<u32>),
    /// Removes the link with this ID.
    Unlink(i64),
    Link(Address),
    /// Makes the link with this address the default gateway.
    DefaultGateway(Address),
}

impl Network {
    /// Sends the request, and records a created interface under its name.
    pub(in crate::description) async fn execute(
        &mut self,
        client: &Client,
        system_id: &str,
        name: &str,
        action: &Action,
    ) -> Result<WriteEffect, Error> {
        let interfaces = client.interfaces(system_id);
        let number = |name: &String| self.interface_ids.get(name).copied().unwrap_or_default();

        if let Action::Create(kind, vlan, parameters) = action {
            let made = match kind {
                Kind::Physical => {
                    return Err(Error::invalid_input(format!(
                        "physical interface \"{name}\" not found"
                    )));
                }
                Kind::Bond { parents, mode } => {
                    let mut options = CreateBond::new();
                    options.vlan = *vlan;
                    options.extra = parameters.to_form();
                    options.bond_mode = Some(mode.clone().unwrap_or_default());
                    let parents: Vec<_> = parents.iter().map(number).collect();
                    interfaces.create_bond(name, &parents, &options).await?
                }
                Kind::Vlan { parent, vlan, .. } => {
                    let mut options = CreateVlanInterface::new();
                    options.extra = parameters.to_form();
                    interfaces
                        .create_vlan(number(parent), *vlan, &options)
                        .await?
                }
                Kind::Bridge { parent, kind } => {
                    let mut options = CreateBridge::new().name(name);
                    options.bridge_type.clone_from(kind);
                    options.extra = parameters.to_form();
                    interfaces.create_bridge(number(parent), &options).await?
                }
            };

            let below = kind.parent_names().into_iter();
            let side_effects = below
                .flat_map(|parent| self.affected_interfaces(parent))
                .collect();
            self.interface_ids.insert(name.to_owned(), made.id);
            return Ok(WriteEffect {
                side_effects,
                ..interface_write_effect(&made)
            });
        }

        let interface = number(&name.to_owned());
        let side_effects = self.interfaces_sharing_nics(name);
        let changed = match action {
            Action::Create(..) | Action::Delete => {
                interfaces.delete(interface).await?;
                return Ok(WriteEffect {
                    components: vec![(Component::Interface(interface), None)],
                    side_effects,
                });
            }
            Action::Vlan(vlan) => {
                let mut options = UpdateInterface::new();
                options.vlan = Patch::Set(*vlan);
                interfaces.update_unchecked(interface, &options).await?
            }
            Action::Mtu(mtu) => {
                let mut options = UpdateInterface::new();
                options.mtu = mtu.map_or(Patch::Clear, Patch::Set);
                interfaces.update_unchecked(interface, &options).await?
            }
            Action::Configure(parameters) => {
                let mut options = UpdateInterface::new();
                options.extra = parameters.to_form();
                interfaces.update_unchecked(interface, &options).await?
            }
            Action::DefaultGateway(address) => {
                let mut links = self
                    .find_interface(name)
                    .into_iter()
                    .flat_map(address_assignments);
                let link = links.find(|(present, _)| present.satisfies(address));
                interfaces
                    .set_default_gateway(interface, link.map(|(_, id)| id))
                    .await?
            }
            Action::Unlink(link) => interfaces.unlink_subnet(interface, *link).await?,
            Action::Link(address) => {
                let mut options = LinkOptions::new();
                options.subnet = address.subnet;
                options.ip_address.clone_from(&address.ip);
                interfaces
                    .link_subnet(interface, address.mode.clone(), &options)
                    .await?
            }
        };

        Ok(WriteEffect {
            side_effects,
            ..interface_write_effect(&changed)
        })
    }
}

fn interface_write_effect(interface: &Interface) -> WriteEffect {
    let state = interface_fingerprint(interface);
    WriteEffect::for_component(Component::Interface(interface.id), Some(state))
}
