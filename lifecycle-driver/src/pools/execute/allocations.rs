//! The machines that an operation reports as created. Callers may release them after a failure.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Owner;

use super::tick::Tick;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::annotations::{pool_tag, to_resource_owner};
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{is_released, node_name};
use crate::reconcile::reporter::Reporter;
use crate::status::created_resources::Resource;

#[derive(Default)]
pub(crate) struct Allocations {
    /// The system IDs of the members at the first tick.
    initial: Option<BTreeSet<String>>,
    /// By system ID.
    created: BTreeMap<String, Resource>,
}

impl Allocations {
    /// Records a machine before its allocation is requested, unless it has been in use.
    pub(crate) fn add(&mut self, tick: Tick<'_>, machine: &Member, pool: &str) {
        let name = &tick.snapshot.name;
        let id = &machine.system_id;
        let was_in_use = machine.has_pool_tag(&pool_tag(name, pool))
            || self
                .initial
                .as_ref()
                .is_some_and(|initial| initial.contains(id));
        // A continuous operation is always interrupted eventually, so its machines are no leftovers.
        if was_in_use || tick.desired.purpose.is_continuous() {
            return;
        }

        let owner = Owner {
            cluster: name.clone(),
            pool: Some(pool.to_owned()),
            node: Some(node_name(pool, id)),
        };
        let resource = Resource::machine(&machine.hostname, Some(id.clone()))
            .with_owner(to_resource_owner(&owner));
        tick.report.add_pending_resource(&resource);
        self.created.insert(id.clone(), resource);
    }

    pub(crate) fn remove(&mut self, system_id: &str, report: &Reporter) {
        if let Some(resource) = self.created.remove(system_id) {
            report.forget_uncreated_resource(&resource);
        }
    }

    /// Forgets the machines that have been released since.
    pub(crate) fn observe(&mut self, snapshot: &Snapshot, report: &Reporter) {
        self.initial
            .get_or_insert_with(|| snapshot.owners.keys().cloned().collect());
        self.created.retain(|id, resource| {
            let is_held = snapshot
                .member(id)
                .is_some_and(|(machine, _)| !is_released(machine));
            if !is_held {
                report.forget_uncreated_resource(resource);
            }
            is_held
        });
    }
}
