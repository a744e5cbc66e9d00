//! The links that provide a machine's default gateways, one for each IP family.

use sdk_transport::Error;

use super::kind::{Address, address_assignments};
use super::wanted::DesiredInterface;
use super::{Action, Network};
use crate::description::step::{self, Difference, Step};

impl Network {
    /// Returns the steps that set the described gateways, and that restore those whose links `earlier` steps recreate.
    pub(super) fn plan_gateway_steps(
        &self,
        wanted: &[DesiredInterface],
        earlier: &[Step],
    ) -> Result<Vec<Step>, Error> {
        let mut steps = Vec::new();
        for is_v6 in [false, true] {
            let is_of_family = |address: &Address| self.is_v6(address.subnet) == Some(is_v6);
            let present = self.present_gateway(is_v6);
            let is_lost = present
                .as_ref()
                .is_some_and(|(name, _, link)| removes_link(earlier, name, *link));

            let mut described = wanted.iter().flat_map(|interface| {
                let links = interface.links.iter().flatten();
                let gateways =
                    links.filter(|address| address.is_default_gateway && is_of_family(address));
                gateways.map(|address| (interface.name.as_str(), address.clone()))
            });
            let first = described.next();
            if let (Some((one, _)), Some((other, _))) = (&first, described.next()) {
                return Err(Error::invalid_input(format!(
                    "links of \"{one}\" and \"{other}\" both set `default_gateway` for the same IP family"
                )));
            }

            let restored = || {
                let (name, address, _) = present.as_ref().filter(|_| is_lost)?;
                let interface = wanted.iter().find(|interface| interface.name == *name)?;
                let kept = match &interface.links {
                    Some(links) => links.iter().find(|link| link.subnet == address.subnet)?,
                    None => address,
                };
                adds_link(earlier, name, kept).then(|| (*name, kept.clone()))
            };
            let Some((name, address)) = first.or_else(restored) else {
                continue;
            };

            let is_set = present.as_ref().is_some_and(|(present_name, present, _)| {
                *present_name == name && present.satisfies(&address)
            });
            if is_lost || !is_set {
                let before = present.map(|(name, address, _)| format!("{name}: {address}"));
                let setting = format!("default IPv{} gateway", if is_v6 { 6 } else { 4 });
                steps.push(Step {
                    what: format!("use the gateway of {name} as the {setting}"),
                    differences: vec![Difference::new(
                        setting,
                        before,
                        Some(format!("{name}: {address}")),
                    )],
                    action: step::Action::Interface(
                        name.to_owned(),
                        Action::DefaultGateway(address),
                    ),
                });
            }
        }
        Ok(steps)
    }

    /// Returns the interface, the address and the ID of the link that a user has selected as the gateway.
    fn present_gateway(&self, is_v6: bool) -> Option<(&str, Address, i64)> {
        let selected = self.gateway_links[usize::from(is_v6)]?;
        self.interfaces.iter().find_map(|interface| {
            let mut links = address_assignments(interface).into_iter();
            let (address, link) = links.find(|(_, link)| *link == selected)?;
            Some((interface.name.as_str(), address, link))
        })
    }
}

fn actions_on<'a>(steps: &'a [Step], interface: &'a str) -> impl Iterator<Item = &'a Action> {
    steps.iter().filter_map(move |step| match &step.action {
        step::Action::Interface(name, action) if name == interface => Some(action),
        _ => None,
    })
}

fn removes_link(steps: &[Step], interface: &str, link: i64) -> bool {
    actions_on(steps, interface).any(|action| match action {
        Action::Delete | Action::Vlan(_) => true,
        Action::Unlink(removed) => *removed == link,
        _ => false,
    })
}

fn adds_link(steps: &[Step], interface: &str, address: &Address) -> bool {
    actions_on(steps, interface)
        .any(|action| matches!(action, Action::Link(added) if added == address))
}
