//! Finds the MAAS machines of the nodes that Palette reports.

use std::collections::{BTreeMap, BTreeSet};

use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::Error;

use super::quiet_machines::QuietMachines;
use crate::inventory::{MachineSummary, list_machines_by_filter};
use crate::releases::ReleaseRecord;
use crate::status::ObservedNode;
use crate::status::node_machines::{MachineIdentity, match_nodes};

/// The machines of every node observed so far. They stay here so that their release can be tracked.
#[derive(Default)]
pub(crate) struct NodeMachines {
    /// The names under which to request the machines.
    hostnames: BTreeSet<String>,
    /// The pool of each machine, by system ID.
    pub(super) pools: BTreeMap<String, String>,
    /// The system ID of each node, by UID and name. A node keeps its UID if Palette retries on another machine.
    system_ids: BTreeMap<(String, String), String>,
    /// The UIDs of the nodes whose machine was searched by address.
    searched: BTreeSet<String>,
    quiet: QuietMachines,
}

impl NodeMachines {
    /// Adds the machines that an earlier process has recorded.
    pub(super) fn add_recorded(&mut self, record: &ReleaseRecord) {
        for machine in &record.machines {
            if let Some(system_id) = &machine.system_id
                && !self.pools.contains_key(system_id)
            {
                self.pools.insert(system_id.clone(), machine.pool.clone());
                self.hostnames.insert(machine.hostname.clone());
            }
        }
    }

    /// Sets the system IDs of the nodes, and returns the machines of these and all earlier nodes.
    pub(super) async fn fetch(
        &mut self,
        maas: &maas_client::Client,
        nodes: &mut [ObservedNode],
    ) -> Result<Vec<MachineSummary>, Error> {
        let key = |node: &ObservedNode| (node.uid.clone(), node.name.clone());
        let mut nodes: Vec<_> = nodes
            .iter_mut()
            .filter(|node| !node.name.is_empty())
            .collect();
        for node in &mut nodes {
            self.hostnames.insert(node.name.clone());
            let known = self.system_ids.get(&key(node)).cloned();
            node.system_id = node.system_id.take().or(known);
        }

        let mut found = Box::pin(self.quiet.take(maas, &nodes)).await;
        let known_names: BTreeSet<_> = found
            .iter()
            .map(|machine| machine.hostname.clone())
            .collect();
        let names: Vec<_> = self.hostnames.difference(&known_names).cloned().collect();
        let fresh = list_machines_by_filter(MachineFilter::hostname, &names, maas).await?;
        // A renamed machine can be listed under its new name.
        found.retain(|known| {
            fresh
                .iter()
                .all(|machine| machine.system_id != known.system_id)
        });
        found.extend(fresh);
        match_nodes(
            &mut nodes,
            &found.iter().map(MachineIdentity::from).collect::<Vec<_>>(),
        );

        // MAAS cannot filter by address, so the whole region is read, but only once for each node.
        let lost = nodes
            .iter()
            .filter(|node| node.system_id.is_none() && !node.addresses.is_empty());
        let lost: Vec<_> = lost
            .map(|node| node.uid.clone())
            .filter(|uid| !self.searched.contains(uid))
            .collect();
        if !lost.is_empty() {
            let all = maas
                .machines()
                .list_as::<MachineSummary>(&MachineFilter::new())
                .await?;
            let mut all = all.complete()?;
            all.retain(|machine| machine.owner.is_some() || machine.status == NodeStatus::Deployed);
            match_nodes(
                &mut nodes,
                &all.iter().map(MachineIdentity::from).collect::<Vec<_>>(),
            );
            self.searched.extend(lost);
        }
        for node in &nodes {
            if let Some(system_id) = &node.system_id {
                self.system_ids.insert(key(node), system_id.clone());
                self.pools.insert(system_id.clone(), node.pool.clone());
            }
        }

        found.retain(|machine| self.pools.contains_key(&machine.system_id));
        let listed: BTreeSet<_> = found
            .iter()
            .map(|machine| machine.system_id.clone())
            .collect();
        let unlisted: Vec<_> = self
            .pools
            .keys()
            .filter(|id| !listed.contains(*id))
            .cloned()
            .collect();
        let renamed = list_machines_by_filter(MachineFilter::system_id, &unlisted, maas).await?;
        self.hostnames
            .extend(renamed.iter().map(|machine| machine.hostname.clone()));
        // The other machines are deleted or hidden. A node or the record brings a hidden one back at the next poll.
        self.pools.retain(|id, _| {
            listed.contains(id) || renamed.iter().any(|machine| machine.system_id == *id)
        });
        found.extend(renamed);
        self.quiet.store(&mut found);
        Ok(found)
    }
}
