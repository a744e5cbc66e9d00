//! Reads the free machines and addresses, and the machines that the running documents hold.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::subnet_id;
use lifecycle_core::{Machine, Policy};
use maas_client::{Client, LinkMode, MachineFilter, NodeStatus, reserved_by};
use sdk_transport::Error;

use super::planner::SetMember;
use super::schedule::{Capacity, Footprint, SubnetCapacity};
use crate::any::DocumentKind;
use crate::inventory::forecast::UNHELD_STATUSES;
use crate::inventory::{list_resource_pools, machine_from_maas};

pub(super) struct Surveyor {
    maas: Client,
    members: Vec<SetMember>,
    /// The resource pools that any document uses. An empty name stands for all.
    resource_pools: BTreeSet<String>,
    /// The engine's IDs of the subnets that a document names.
    named_subnets: BTreeSet<String>,
    /// Every machine that has been free or that a document may release, by system ID.
    known: BTreeMap<String, Machine>,
}

impl Surveyor {
    /// Returns `None` if no document has access to MAAS.
    pub(super) fn new(members: &[SetMember], footprints: &[Footprint]) -> Option<Self> {
        let mut surveyor = Self {
            maas: members
                .iter()
                .rev()
                .find_map(|member| member.driver.maas())?
                .clone(),
            members: members.to_vec(),
            resource_pools: BTreeSet::new(),
            named_subnets: BTreeSet::new(),
            known: BTreeMap::new(),
        };
        for footprint in footprints {
            surveyor.add(footprint);
        }
        Some(surveyor)
    }

    pub(super) fn add(&mut self, footprint: &Footprint) {
        let needs = footprint.needs.iter();
        self.resource_pools
            .extend(needs.map(|need| need.sent.resource_pool.clone()));
        self.named_subnets
            .extend(footprint.addresses.keys().cloned());
        self.remember(&footprint.leaving);
    }

    fn remember(&mut self, machines: &[Machine]) {
        let entries = machines
            .iter()
            .map(|machine| (machine.system_id.clone(), machine.clone()));
        self.known.extend(entries);
    }

    /// `running` are the positions of the documents whose machines are read too.
    pub(super) async fn survey(&mut self, running: &[usize]) -> Result<Capacity, Error> {
        // In this order, a machine that changes hands between the requests never counts twice.
        let mut held = BTreeMap::new();
        for &index in running {
            if let Some(system_ids) = read_held_machines(&self.members[index]).await {
                held.insert(index, system_ids);
            }
        }
        let unheld = self.list_unheld_machines().await?;

        let mut capacity = Capacity::default();
        let maintenance_tag = Policy::default().maintenance_tag;
        for listed in &unheld {
            let machine = machine_from_maas(listed);
            let is_kept = reserved_by(&machine.tags, &[]).is_some()
                || machine.tags.contains(&maintenance_tag);
            if listed.status != NodeStatus::Ready {
                capacity.releasing.push(machine);
            } else if !is_kept {
                capacity.free.push(machine);
            }
        }
        self.remember(&capacity.free);
        self.remember(&capacity.releasing);

        for (index, mut system_ids) in held {
            for machine in &unheld {
                system_ids.remove(&machine.system_id);
            }
            let machines = system_ids
                .iter()
                .filter_map(|system_id| self.known.get(system_id));
            capacity.holdings.insert(index, machines.cloned().collect());
        }
        capacity.subnets = self.read_subnets(&unheld).await?;
        Ok(capacity)
    }

    async fn list_unheld_machines(&self) -> Result<Vec<maas_client::Machine>, Error> {
        let mut filter = MachineFilter::new().status(UNHELD_STATUSES);
        if !self.resource_pools.contains("") {
            // MAAS rejects the whole request if one resource pool is unknown.
            let mut names = list_resource_pools(&self.maas).await?;
            names.retain(|name| self.resource_pools.contains(name));
            if names.is_empty() {
                return Ok(Vec::new());
            }
            filter = filter.pool(names);
        }
        self.maas.machines().list(&filter).await?.complete()
    }

    async fn read_subnets(
        &self,
        machines: &[maas_client::Machine],
    ) -> Result<BTreeMap<String, SubnetCapacity>, Error> {
        let mut linked: BTreeMap<i64, BTreeSet<String>> = BTreeMap::new();
        for machine in machines {
            let links = machine
                .interface_set
                .iter()
                .flat_map(|interface| &interface.links);
            let automatic = links.filter(|link| link.mode == LinkMode::Auto);
            for subnet in automatic.filter_map(|link| link.subnet.as_ref()) {
                linked
                    .entry(subnet.id)
                    .or_default()
                    .insert(machine.system_id.clone());
            }
        }

        let mut subnets = BTreeMap::new();
        for subnet in self.maas.subnets().list().await?.complete()? {
            let Some(cidr) = subnet.network() else {
                continue;
            };
            let id = subnet_id(&cidr);
            let machines = linked.remove(&subnet.id).unwrap_or_default();
            if machines.is_empty() && !self.named_subnets.contains(&id) {
                continue;
            }

            let statistics = self
                .maas
                .subnets()
                .statistics(subnet.id.to_string())
                .await?;
            let capacity = SubnetCapacity {
                cidr: cidr.to_string(),
                free_addresses: statistics.num_available.clamp(0.0, f64::from(u32::MAX)) as u32,
                machines,
            };
            subnets.insert(id, capacity);
        }
        Ok(subnets)
    }
}

/// Returns `None` if they are unknown. The whole peak of the document then counts.
async fn read_held_machines(
    SetMember { document, driver }: &SetMember,
) -> Option<BTreeSet<String>> {
    if document.kind() == DocumentKind::Gateway {
        return None;
    }
    let status = driver.status(document.name()).await.ok()?;
    let machines = status
        .unreleased_machines()
        .map(|machine| machine.system_id.clone());
    let nodes = status
        .nodes
        .iter()
        .filter_map(|node| node.system_id.clone());
    Some(machines.chain(nodes).collect())
}
