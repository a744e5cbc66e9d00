//! What must have settled before the next step of `apply`. Performs no I/O.
//!
//! A step never waits for a pool that a later stage changes: Cluster API adds no node to a pool whose Kubernetes version
//! differs from that of the control plane. The rules read only the cluster's objects, so they also hold after a restart.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;

use super::object::{Object, ObjectKey, is_control_plane, is_node_pool_object, is_worker_pool};
use super::observe::{Snapshot, has_on_delete_strategy, machine_version, pool_name};
use super::rollout_stages::{MAX_WORKER_SKEW, Stage, StagedChanges};
use crate::plan::approval::ReplacementTargets;
use crate::status::count;
use crate::status::dead_nodes::DeadNodes;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Awaited {
    /// The cluster is available, and all its pools are rolled out.
    Cluster,
    /// These KubeadmControlPlanes and MachineDeployments are rolled out.
    Owners(BTreeSet<ObjectKey>),
}

impl Awaited {
    /// Like [`Self::is_reached`], but the cluster also counts as rolled out if only these nodes are not ready.
    pub(super) fn is_reached_despite(&self, observed: &Snapshot, dead: &DeadNodes) -> bool {
        let lacks_only_dead_nodes = || {
            let nodes = observed.nodes();
            let mut objects = observed.node_pool_objects().chain(&observed.cluster);
            nodes.iter().any(|node| dead.includes(node))
                && nodes.iter().all(|node| node.ready || dead.includes(node))
                && count(nodes.iter()) == observed.desired_replicas()
                && !observed.is_replacing_machines()
                && objects.all(Object::status_reflects_latest_spec)
        };
        self.is_reached(observed) || (*self == Self::Cluster && lacks_only_dead_nodes())
    }

    pub(super) fn is_reached(&self, observed: &Snapshot) -> bool {
        match self {
            Self::Cluster => observed.is_rollout_complete(),
            Self::Owners(keys) => {
                let mut owners = keys.iter().filter_map(|key| observed.owner(key));
                owners.all(|owner| observed.is_pool_updated(owner))
            }
        }
    }
}

impl StagedChanges {
    /// Returns what an earlier run, or an earlier stage of this one, must have finished before `stage`.
    pub(super) fn awaited_before(&self, stage: &Stage, document: &ClusterDocument) -> Awaited {
        let mut owners = self.owners_too_old_for_next_stage();
        if self.next_minor_version().is_some()
            && self.has_approval_for(document, &document.control_plane.name)
        {
            owners.extend(
                self.observed
                    .control_plane
                    .iter()
                    .map(Object::kind_and_name),
            );
        }

        let outdated = self.observed.outdated_nodes();
        let nodes = self.observed.nodes();
        let mut pools = self.pools_ordered_before(stage, document);
        pools.retain(|pool| {
            let mut members = nodes.iter().filter(|node| node.pool == *pool);
            members.any(|node| outdated.contains(&node.name))
                || self.has_approval_for(document, pool)
        });

        // A node that moves to another zone leaves only after its successor has joined.
        let shrinking = self.scaling.owners();
        let shrinking = shrinking.filter(|owner| owner.loss() > 0 && stage.contains(&owner.key));
        let shrinking = shrinking.map(|owner| &*owner.pool);
        pools.extend(shrinking.filter(|pool| self.has_approval_for(document, pool)));

        // Contract First takes nodes down in one zone at a time.
        let in_turn = super::rollout_stages::pools_updated_in_turn(document);
        let replaced = stage
            .objects
            .iter()
            .filter(|object| is_worker_pool(object) && self.replaces_machines_of(object));
        let replaced = replaced
            .map(pool_name)
            .filter(|pool| in_turn.contains(*pool));
        pools.extend(replaced.filter(|pool| {
            let mut members = nodes.iter().filter(|node| node.pool == *pool);
            members.any(|node| outdated.contains(&node.name))
                || self.has_approval_for(document, pool)
        }));

        let applied = self
            .kept_owners()
            .filter(|key| !self.differing.contains(key));
        owners.extend(applied.filter(|key| {
            let owner = self.scaling.owner(key);
            owner.is_some_and(|owner| pools.contains(&*owner.pool))
        }));
        Awaited::Owners(owners)
    }

    /// Returns what must settle after the stage at `index` has been applied.
    pub(super) fn awaited_after(&self, index: usize) -> Awaited {
        let mut later = self.stages.iter().skip(index + 1);
        if !later.any(|stage| self.is_stage_pending(stage)) {
            return self.awaited_after_all_stages();
        }

        let replaced = self.replaced_pools();
        let objects = self.stages[index].objects.iter();
        let owners = objects
            .filter(|object| is_node_pool_object(object) && replaced.contains(pool_name(object)));
        Awaited::Owners(owners.map(Object::kind_and_name).collect())
    }

    /// A pool is deleted when the remaining ones are running. It may never have been able to run itself.
    pub(super) fn awaited_after_all_stages(&self) -> Awaited {
        if self.surplus.iter().any(is_worker_pool) {
            Awaited::Owners(self.kept_owners().collect())
        } else {
            Awaited::Cluster
        }
    }

    fn kept_owners(&self) -> impl Iterator<Item = ObjectKey> {
        let keys = self.scaling.owners().map(|owner| owner.key.clone());
        keys.filter(|key| {
            self.surplus
                .iter()
                .all(|object| object.kind_and_name() != *key)
        })
    }

    /// Returns whether an unfinished run had approval to replace this pool's nodes with those of the document.
    fn has_approval_for(&self, document: &ClusterDocument, pool: &str) -> bool {
        let replacement =
            ReplacementTargets::with_node_settings(&document.plan(), |name| name == pool);
        replacement.is_approved_by(self.current_approval(document))
    }

    /// Returns the control plane and the pools that `update_order` puts first, if the stage replaces workers.
    fn pools_ordered_before<'a>(
        &self,
        stage: &Stage,
        document: &'a ClusterDocument,
    ) -> BTreeSet<&'a str> {
        let replaced = self.replaced_pools();
        let workers = stage.objects.iter().filter(|object| is_worker_pool(object));
        let replaced: BTreeSet<&str> = workers
            .map(pool_name)
            .filter(|pool| replaced.contains(pool))
            .collect();
        if replaced.is_empty() {
            return BTreeSet::new();
        }

        let order = document.update_order.iter().map(String::as_str);
        let earlier = order.take_while(|pool| !replaced.contains(pool));
        earlier.chain([&*document.control_plane.name]).collect()
    }

    /// Returns the minor version to which the next stage raises the control plane, if it does.
    fn next_minor_version(&self) -> Option<u32> {
        let objects = &self.stages[self.next_stage()?].objects;
        let wanted = objects.iter().find(|object| is_control_plane(object))?;
        let wanted = machine_version(wanted)?.minor;
        let current = machine_version(self.observed.control_plane.as_ref()?)?.minor;
        (wanted > current).then_some(wanted)
    }

    /// Returns the owners that are still replacing Machines whose version the next stage would no longer support.
    ///
    /// Cluster API's webhook compares a new version only with the previous one in the spec.
    pub(super) fn owners_too_old_for_next_stage(&self) -> BTreeSet<ObjectKey> {
        let Some(next) = self.next_minor_version() else {
            return BTreeSet::new();
        };

        let observed = &self.observed;
        let is_too_old = |owner: &&Object| {
            let skew = if is_control_plane(owner) {
                1
            } else {
                MAX_WORKER_SKEW
            };
            let key = owner.kind_and_name();
            let mut machines = observed.machines_of(&key);
            !has_on_delete_strategy(owner)
                && machines.any(|machine| {
                    observed.has_older_version(machine)
                        && machine_version(machine).is_some_and(|old| old.minor + skew < next)
                })
        };
        let owners = observed.node_pool_objects().filter(is_too_old);
        owners.map(Object::kind_and_name).collect()
    }
}
