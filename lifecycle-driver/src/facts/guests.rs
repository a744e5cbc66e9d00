//! Virtual machines of others on the servers of a cluster: they would go with these.

use std::collections::{BTreeMap, BTreeSet};

use maas_client::{MachineFilter, NodeStatus, VmHost};
use sdk_transport::Error;

use super::vm_hosts;
use crate::Problem;

/// The code of a refusal to give back servers on which virtual machines of others run.
pub const VM_HOST_IN_USE: &str = "E_VM_HOST_IN_USE";

/// What runs on servers, such as `vm-edge-1 on lxd-host-node03`, by their system ids.
#[derive(Clone, Debug, Default)]
pub(crate) struct Guests(BTreeMap<String, Vec<String>>);

impl Guests {
    /// Those on these servers. Virtual machines that are among the servers themselves are no guests.
    ///
    /// # Errors
    /// Those of the client.
    pub(crate) async fn list(
        maas: &maas_client::Client,
        servers: &BTreeSet<&str>,
    ) -> Result<Self, Error> {
        if servers.is_empty() {
            return Ok(Self::default());
        }
        Self::list_on_hosts(maas, &vm_hosts::list_visible_vm_hosts(maas).await?, servers).await
    }

    /// The same where the VM hosts are known.
    pub(crate) async fn list_on_hosts(
        maas: &maas_client::Client,
        hosts: &[VmHost],
        servers: &BTreeSet<&str>,
    ) -> Result<Self, Error> {
        let mut guests = Self::default();
        for host in hosts {
            let server = host.host.as_ref().and_then(|it| it.system_id.as_deref());
            let Some(server) = server.filter(|id| servers.contains(id)) else {
                continue;
            };
            let filter = MachineFilter::new().pod(&host.name);
            let machines = maas.machines().list(&filter).await?.complete()?;
            let others = machines.iter().filter(|machine| {
                let is_in_use = [NodeStatus::Deployed, NodeStatus::Deploying];
                is_in_use.contains(&machine.status) && !servers.contains(&*machine.system_id)
            });
            let names = others.map(|machine| format!("{} on {}", machine.hostname, host.name));
            guests.0.entry(server.to_owned()).or_default().extend(names);
        }
        Ok(guests)
    }

    fn in_use_error<'s>(
        &self,
        servers: impl IntoIterator<Item = &'s str>,
        then: &str,
    ) -> Option<Error> {
        let guests = servers.into_iter().filter_map(|server| self.0.get(server));
        let guests: Vec<&str> = guests.flatten().map(String::as_str).collect();
        let message = format!(
            "virtual machines run on its servers, {then}: {}",
            guests.join(", ")
        );
        (!guests.is_empty()).then(|| Error::refused(VM_HOST_IN_USE, message))
    }

    /// What a change means for them: it cannot begin if their servers may leave without other VM hosts in their place, and warns if these are replaced.
    pub(crate) fn check_change<'s>(
        &self,
        leaving: impl IntoIterator<Item = &'s str>,
        replaced: impl IntoIterator<Item = &'s str>,
    ) -> Option<Problem> {
        if let Some(error) = self.in_use_error(leaving, "and would be lost with those that go") {
            let hint = "name servers without any in `remove_first`, or delete the clusters that they belong to first";
            return Some(Problem::from_error(&error.with_hint(hint)));
        }
        let error = self.in_use_error(replaced, "and are replaced with them")?;
        let hint = "a control plane outlives that with three nodes on three hosts; what the disks of others hold is lost";
        Some(Problem::from_error(&error.with_hint(hint)).into_warning())
    }
}

/// Whether all of these servers can be given back; `then` is what cannot be otherwise.
///
/// # Errors
/// [`Refused`](sdk_transport::ErrorKind::Refused) with the names of their guests; those of the client.
pub(crate) async fn check_no_guests(
    maas: &maas_client::Client,
    servers: &BTreeSet<&str>,
    then: &str,
) -> Result<(), Error> {
    let guests = Guests::list(maas, servers).await?;
    let error = guests.in_use_error(servers.iter().copied(), &format!("so {then}"));
    let hint = "delete the clusters that they belong to first";
    error.map_or(Ok(()), |error| Err(error.with_hint(hint)))
}
