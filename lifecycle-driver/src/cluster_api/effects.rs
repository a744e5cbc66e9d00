//! The effect of applying a document to a Cluster API cluster, and the gate's input. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;

use super::object::{DELETE_FIRST_ANNOTATION, Object};
use super::observe::DEPLOYMENT_LABEL;
use super::observe::{has_on_delete_strategy, machine_version};
use super::rollout_stages::StagedChanges;
use super::scaling::{OwnerSize, autoscaler_bounds};
use crate::gate::{Cause, Effect, PoolChange, Progress, Proposal, Repave, Target};
use crate::plan::approval::{ReplacementTargets, has_approval_ended};
use crate::plan::loss_limit::{PoolSize, group_by_pool};
use crate::plan::settings::repeated_replacement_path;
use crate::status::count;
use crate::{Endpoints, ObservedNode};

fn replacement_targets(document: &ClusterDocument, effect: &Effect) -> ReplacementTargets {
    ReplacementTargets::with_node_settings(&document.plan(), |pool| effect.replaces_nodes_of(pool))
}

/// Returns what the approval annotation records for an effect: the replacement, and the pools that go with their nodes.
pub(super) fn approval_targets(document: &ClusterDocument, effect: &Effect) -> ReplacementTargets {
    replacement_targets(document, effect)
        .with_removals(effect.nodes_of_dropped_pools().map(Target::pool))
}

impl StagedChanges {
    /// Returns the stored approval, unless its change has ended. An upgrade by several minor versions outlasts its nodes.
    pub(super) fn current_approval(&self, document: &ClusterDocument) -> Option<&str> {
        let observed = &self.observed;
        let annotation = observed.approval_annotation()?;
        let running = observed
            .node_pool_objects()
            .filter(|owner| !has_on_delete_strategy(owner));
        let oldest = running.filter_map(machine_version).min();
        let is_upgrading = oldest
            .zip(document.kubernetes_version)
            .is_some_and(|(now, wanted)| now.minor < wanted.minor);
        (is_upgrading || has_approval_ended(annotation, &observed.nodes()) != Some(true))
            .then_some(annotation)
    }

    pub(super) fn to_proposal(&self, document: &ClusterDocument, place: Endpoints) -> Proposal {
        let effect = self.to_effect(document, place);
        let annotation = self.current_approval(document);
        let is_resumed = replacement_targets(document, &effect).is_approved_by(annotation);

        let is_approved_earlier = approval_targets(document, &effect).is_approved_by(annotation);
        let mut proposal = Proposal::new(effect);
        proposal.add_findings(self.blockers.iter().cloned());
        proposal.protections = self.protections.clone();
        proposal.in_use = count(self.observed.nodes_with_maas_machine().iter());
        proposal.max_lost = document.max_lost;
        proposal.repave = Some(Repave {
            is_approved_earlier,
            ..Repave::default()
        });
        proposal.progress = if is_resumed {
            let status = self.observed.to_status(self.observed.at_ms);
            Progress::resumed(self.pool_sizes(), &status)
        } else if self.next_stage().is_none() && self.surplus.is_empty() {
            Progress::Idle
        } else {
            Progress::FreshOrInterruptedCreation
        };
        proposal
    }

    pub(super) fn to_effect(&self, document: &ClusterDocument, place: Endpoints) -> Effect {
        let cluster = self.observed.cluster.as_ref();
        let mut effect = Effect::for_cluster(document, place, self.digest_key.clone());
        effect.base.uid = cluster.map(|cluster| cluster.uid().to_owned());

        let mut settings = self.settings.clone();
        let outdated = self.observed.outdated_nodes();
        for owner in self.scaling.owners() {
            effect.add_pool(&self.pool_change(owner, &outdated));

            let is_surplus = self
                .surplus
                .iter()
                .any(|object| object.kind_and_name() == owner.key);
            if is_surplus && document.workers.iter().all(|pool| pool.name != owner.pool) {
                effect.drop_pool(&owner.pool);
            }
            let repeats = self.count_repeated_replacements(owner);
            effect.add_repeated_replacements(&owner.pool, repeats);
            if repeats > 0 {
                settings.set(repeated_replacement_path(&owner.pool), "repeated");
            }
        }
        for (pool, zones) in group_by_pool(&self.pool_sizes()) {
            let limits = zones.iter().map(|zone| {
                zone.max_size
                    .filter(|_| zone.is_replaced && !zone.is_deleted)
            });
            if let Some(max_size) = limits.sum::<Option<u32>>() {
                effect.base.max_replaced.insert(pool.to_owned(), max_size);
            }
        }
        effect.settings = settings;

        let orphans = self.observed.machines.iter().filter(|machine| {
            self.observed.has_maas_machine(machine.uid()) && self.is_orphan(machine)
        });
        let orphans = orphans.map(|machine| Target::of_node(&self.observed.to_node(machine), &[]));
        effect.add_machines(orphans.collect(), Cause::EarlierRequest);
        effect
    }

    /// Returns whether the MachineDeployment of a worker has been deleted.
    fn is_orphan(&self, machine: &Object) -> bool {
        machine.label(DEPLOYMENT_LABEL).is_some_and(|name| {
            let mut deployments = self.observed.deployments.iter();
            !deployments.any(|deployment| deployment.name() == name && !deployment.is_deleting())
        })
    }

    /// Returns the Machines of an owner that have a MAAS machine.
    fn machines_in_use<'a>(&'a self, owner: &'a OwnerSize) -> impl Iterator<Item = &'a Object> {
        self.observed.machines_of(&owner.key).filter(|machine| {
            self.observed.has_maas_machine(machine.uid()) && !self.is_orphan(machine)
        })
    }

    fn pool_change<'a>(&self, owner: &'a OwnerSize, outdated: &BTreeSet<String>) -> PoolChange<'a> {
        let mut change = PoolChange {
            pool: &owner.pool,
            requested: owner.current,
            size: owner.desired,
            moved: self.scaling.count_moved(owner),
            ..PoolChange::default()
        };

        for machine in self.machines_in_use(owner) {
            let node = self.observed.to_node(machine);
            let cause = if self.replaces_machine(machine) {
                Some(Cause::Replacement)
            } else {
                outdated
                    .contains(&node.name)
                    .then_some(Cause::EarlierRequest)
            };
            change.nodes.push((Target::of_node(&node, &[]), cause));

            let mut named = self.leaving.iter();
            let is_marked = machine.annotation(DELETE_FIRST_ANNOTATION).is_some();
            if named.any(|target| target.machine == machine.name())
                || (is_marked
                    && !machine.is_deleting()
                    && self.observed.can_be_removed_first(machine))
            {
                change.removed_first.insert(node.name);
            }
        }
        change
    }

    /// Returns the number of nodes that do not exist yet, and that an upgrade by several minor versions replaces.
    fn count_repeated_replacements(&self, owner: &OwnerSize) -> u32 {
        let stages = self
            .stages
            .iter()
            .filter(|stage| stage.contains(&owner.key));
        let mut nodes = owner.desired * count(stages).saturating_sub(1);

        // The rollout of an earlier version must finish first.
        if self.owners_too_old_for_next_stage().contains(&owner.key) {
            let machines = self.machines_in_use(owner);
            let updated = machines.filter(|machine| !self.observed.has_older_version(machine));
            nodes += owner.desired.saturating_sub(count(updated));
        }
        nodes
    }

    /// Returns one entry for each zone of a pool.
    pub(super) fn pool_sizes(&self) -> Vec<PoolSize> {
        let sizes = self.scaling.owners().map(|owner| {
            let machines = self.machines_in_use(owner);
            let replaced = machines.filter(|machine| self.replaces_machine(machine));
            let replaced: Vec<_> = replaced
                .map(|machine| self.observed.to_node(machine))
                .collect();
            let moves_all_nodes = owner.desired == 0 && self.scaling.count_moved(owner) > 0;
            let is_replaced = self.replaced_owners.contains(&owner.key)
                || !replaced.is_empty()
                || moves_all_nodes;

            let joined = replaced.into_iter().filter(ObservedNode::has_joined);
            PoolSize {
                name: owner.pool.clone(),
                current: owner.current,
                desired: owner.desired,
                max_size: self
                    .observed
                    .owner(&owner.key)
                    .and_then(autoscaler_bounds)
                    .map(|(_, max_size)| max_size),
                is_deleted: self
                    .surplus
                    .iter()
                    .any(|object| object.kind_and_name() == owner.key),
                is_replaced,
                replaced_nodes: joined.map(|node| node.uid).collect(),
                planned_repeats: self.count_repeated_replacements(owner),
            }
        });
        sizes.collect()
    }
}
