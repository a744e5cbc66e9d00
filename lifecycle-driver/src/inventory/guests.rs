//! The guest VMs that would be lost with the machines that host them.

use std::collections::{BTreeMap, BTreeSet};

use maas_client::compatibility::Feature;
use maas_client::{Client, MachineFilter, NodeStatus, UsedAddressOptions, VmHost};
use sdk_transport::{Error, ErrorKind};

use super::MaasInventory;
use super::forecast::Forecast;
use super::visibility::sees_all_machines;
use super::vm_hosts::list_vm_hosts;
use crate::Problem;
use crate::problem::ignore_error_kinds;

/// The error code for a rejected release of machines that host VMs of other clusters or users.
pub const VM_HOST_IN_USE: &str = "E_VM_HOST_IN_USE";

#[derive(Clone, Debug, Default)]
pub(crate) struct Guests {
    /// The hostnames of guest VMs and the names of their VM hosts, by the system ID of the host machine.
    by_host: BTreeMap<String, Vec<(String, String)>>,
    /// The system IDs of the machines about which MAAS says nothing, because the API key may not list the VM hosts.
    unknown: BTreeSet<String>,
    /// The system IDs of the VM hosts that use more cores than the VMs that the API key can see.
    with_hidden_guests: BTreeSet<String>,
    /// The names of the nodes whose machines MAAS hides, and that may host guests.
    hidden_hosts: BTreeSet<String>,
}

impl Guests {
    /// Lists the guests on the given machines. VMs that are among these machines themselves are not guests.
    pub(crate) async fn list_on_machines(
        maas: &Client,
        system_ids: &BTreeSet<&str>,
    ) -> Result<Self, Error> {
        if system_ids.is_empty() {
            return Ok(Self::default());
        }
        match list_vm_hosts(maas).await {
            Err(error) if error.kind() == ErrorKind::Forbidden => Ok(Self::unknown_on(system_ids)),
            // This version of MAAS no longer has VM hosts.
            Err(error) if error.kind() == ErrorKind::Refused => Ok(Self::default()),
            hosts => Self::list_on_hosts(maas, &hosts?, system_ids).await,
        }
    }

    /// Like [`Self::list_on_machines`], for a caller that has listed the VM hosts.
    pub(crate) async fn list_with_inventory(
        maas: &Client,
        inventory: &MaasInventory,
        system_ids: &BTreeSet<&str>,
    ) -> Result<Self, Error> {
        if inventory.are_vm_hosts_denied {
            return Ok(Self::unknown_on(system_ids));
        }
        Self::list_on_hosts(maas, &inventory.vm_hosts, system_ids).await
    }

    fn unknown_on(system_ids: &BTreeSet<&str>) -> Self {
        Self {
            unknown: system_ids.iter().map(|id| (*id).to_owned()).collect(),
            ..Self::default()
        }
    }

    async fn list_on_hosts(
        maas: &Client,
        hosts: &[VmHost],
        system_ids: &BTreeSet<&str>,
    ) -> Result<Self, Error> {
        let mut guests = Self::default();
        for host in hosts {
            let host_id = host
                .host
                .as_ref()
                .and_then(|node| node.system_id.as_deref());
            let Some(host_id) = host_id.filter(|id| system_ids.contains(id)) else {
                continue;
            };
            let filter = MachineFilter::new().pod(&host.name);
            let machines = maas.machines().list(&filter).await?.complete()?;
            let others = machines.iter().filter(|machine| {
                let is_in_use = [NodeStatus::Deployed, NodeStatus::Deploying];
                is_in_use.contains(&machine.status) && !system_ids.contains(&*machine.system_id)
            });
            let names = others.map(|machine| (machine.hostname.clone(), host.name.clone()));
            let on_host = guests.by_host.entry(host_id.to_owned()).or_default();
            on_host.extend(names);

            let visible_cores: u64 = machines
                .iter()
                .map(|machine| u64::from(machine.cpu_count))
                .sum();
            if host.used.cores > visible_cores {
                guests.with_hidden_guests.insert(host_id.to_owned());
            }
        }

        // A guest can belong to another user than its host.
        if !guests.with_hidden_guests.is_empty() && sees_all_machines(maas).await? {
            guests.with_hidden_guests.clear();
        }
        Ok(guests)
    }

    /// Adds which of the nodes whose machines MAAS hides may host guests. Sends no request if there is no such node.
    pub(crate) async fn with_hidden_nodes(
        mut self,
        maas: &Client,
        nodes: &[String],
    ) -> Result<Self, Error> {
        if !nodes.is_empty() {
            self.hidden_hosts = Box::pin(find_possible_hosts(maas, nodes)).await?;
        }
        Ok(self)
    }

    /// Returns whether a machine, or the hidden machine of a node, may have guests that the API key cannot see.
    pub(crate) fn may_be_hidden_on(&self, node: &str, system_id: Option<&String>) -> bool {
        self.hidden_hosts.contains(node)
            || system_id.is_some_and(|id| self.with_hidden_guests.contains(id))
    }

    pub(crate) fn are_unknown_on(&self, system_ids: &BTreeSet<&str>) -> bool {
        system_ids.iter().any(|id| self.unknown.contains(*id))
    }

    fn host_in_use_error<'s>(
        &self,
        system_ids: impl IntoIterator<Item = &'s str>,
        message: &str,
        counts: impl Fn(&str) -> bool,
    ) -> Option<Error> {
        let guests = system_ids
            .into_iter()
            .filter_map(|host_id| self.by_host.get(host_id));
        let guests: Vec<_> = guests
            .flatten()
            .filter(|(guest, _)| counts(guest))
            .map(|(guest, host)| format!("{guest} on {host}"))
            .collect();
        let error =
            Error::refused(VM_HOST_IN_USE, message).with_evidence("running VMs", guests.join(", "));
        (!guests.is_empty()).then_some(error)
    }

    /// Returns a blocker if machines with guests may be removed without replacement, or a warning if they are replaced.
    pub(crate) fn check_vm_host_removal<'s>(
        &self,
        leaving: impl IntoIterator<Item = &'s str>,
        replaced: impl IntoIterator<Item = &'s str>,
    ) -> Option<Problem> {
        let message = "this change may release machines that host running VMs";
        if let Some(error) = self.host_in_use_error(leaving, message, |_| true) {
            let hint = "list machines without VMs in `remove_first`, or delete the clusters that use these VMs first";
            return Some(Problem::from_error(&error.with_hint(hint)));
        }

        let message = "this change replaces VM hosts, and waits until their worker VMs are removed";
        let error = self.host_in_use_error(replaced, message, |_| true)?;
        let hint = "remove the worker pools on these hosts first; the MAAS provider moves only control plane VMs";
        Some(Problem::from_error(&error.with_hint(hint)).into_warning())
    }

    /// Fails with [`VM_HOST_IN_USE`] if the machines of a cluster host guests that no earlier deletion of the set removes.
    pub(crate) fn check_deletion(&self, cluster: &str, forecast: &Forecast) -> Result<(), Error> {
        let message =
            format!("cluster \"{cluster}\" cannot be deleted: its machines host running VMs");
        let hosts = self.by_host.keys().map(String::as_str);
        let error = self.host_in_use_error(hosts, &message, |it| !forecast.is_node_deleted(it));
        let hint = "delete the clusters that use these VMs first";
        error.map_or(Ok(()), |error| Err(error.with_hint(hint)))
    }
}

/// Every key sees each VM host with its used cores, and the hostname behind each address. Canonical RBAC hides VM hosts.
async fn find_possible_hosts(maas: &Client, nodes: &[String]) -> Result<BTreeSet<String>, Error> {
    let all_nodes = || nodes.iter().cloned().collect();
    let hosts = match list_vm_hosts(maas).await {
        Err(error) if error.kind() == ErrorKind::Forbidden => return Ok(all_nodes()),
        Err(error) if error.kind() == ErrorKind::Refused => return Ok(BTreeSet::new()),
        hosts => hosts?,
    };
    if !maas.whoami().await?.is_local && !maas.has_feature(Feature::Entitlements).await? {
        return Ok(all_nodes());
    }

    let busy = hosts.iter().filter(|host| host.used.cores > 0);
    let busy: BTreeSet<&String> = busy
        .filter_map(|host| host.host.as_ref()?.system_id.as_ref())
        .collect();
    let mut possible = if busy.is_empty() {
        BTreeSet::new()
    } else {
        all_nodes()
    };
    if possible.is_empty() {
        return Ok(possible);
    }

    for subnet in maas.subnets().list().await?.complete()? {
        let options = UsedAddressOptions::new();
        let addresses = maas
            .subnets()
            .ip_addresses(subnet.id.to_string(), &options)
            .await;
        let addresses = ignore_error_kinds(&[ErrorKind::Forbidden], addresses)?;
        let holders = addresses
            .iter()
            .flatten()
            .flat_map(|address| &address.node_summary);
        for holder in holders.filter(|holder| !busy.contains(&holder.system_id)) {
            possible.remove(&holder.hostname);
        }
    }
    Ok(possible)
}
