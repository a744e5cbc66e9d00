//! The effects of creating, updating and deleting a Palette cluster. Performs no I/O.

use palette_client::rollout::autoscaling_bounds;
use std::collections::BTreeSet;

use lifecycle_core::ClusterSpec;
use lifecycle_core::spec::ClusterDocument;

use super::diff::ChangeSet;
use super::profiles::compare::ProfileComparison;
use super::profiles::settings::profile_settings;
use crate::gate::{Cause, Effect, PoolChange, Target};
use crate::palette::context::Context;
use crate::palette::observe::inventory::PaletteInventory;
use crate::palette::store::cluster::{ClusterState, StoredCluster, is_deletion_started};

use crate::plan::digest::DigestKey;
use crate::plan::operation_plan::OperationPlan;
use crate::plan::settings::{ADDED, PlannedSettings};
use crate::{AffectedResource, Purpose, Resource, Status};

fn document_effect(
    context: &Context,
    document: &ClusterDocument,
    key: Option<DigestKey>,
) -> Effect {
    Effect::for_cluster(document, context.endpoints(), key).pruning(context.limits.prunes())
}

/// Returns the allocations of a new cluster or gateway.
pub(crate) fn creation_effect(context: &Context, document: &ClusterDocument) -> Effect {
    with_new_pools(document_effect(context, document, None), document)
}

fn with_new_pools(mut effect: Effect, document: &ClusterDocument) -> Effect {
    for pool in document.plan().pools() {
        effect.add_pool(&PoolChange {
            pool: &pool.id,
            size: pool.size,
            ..PoolChange::default()
        });
    }
    effect
}

/// Adds the profiles that the document's names resolved to, and the cloud account if it must be created.
pub(crate) fn new_cluster_effect(
    context: &Context,
    document: &ClusterDocument,
    inventory: &PaletteInventory,
) -> Effect {
    let mut settings = PlannedSettings::default();
    for resolved in inventory
        .profiles
        .iter()
        .flat_map(|profiles| &profiles.resolved)
    {
        settings.extend(profile_settings(
            resolved,
            &ProfileComparison::new(resolved),
        ));
    }
    if let Some(account) = &document.cloud_account
        && inventory.find_cloud_account(&account.name).is_none()
    {
        settings.set(format!("cloud_account/{}", account.name), ADDED);
    }

    let key = DigestKey::new(&inventory.user.tenant_uid);
    let mut effect = document_effect(context, document, key);
    effect.settings = settings;
    with_new_pools(effect, document)
}

/// A cluster as Palette has it, and how an update changes it.
pub(crate) struct Update<'a> {
    pub(crate) document: &'a ClusterDocument,
    pub(crate) stored: &'a StoredCluster,
    pub(crate) status: &'a Status,
    pub(crate) changes: &'a ChangeSet,
    /// The document's pools, with the sizes that autoscaled pools keep.
    pub(crate) target: &'a ClusterSpec,
}

impl Update<'_> {
    pub(crate) fn to_effect(&self, context: &Context, key: Option<DigestKey>) -> Effect {
        let mut effect = document_effect(context, self.document, key);
        effect.base.uid = Some(self.stored.uid.clone());
        effect.settings = self.changes.settings.clone();

        let is_being_created = ClusterState::from_status(self.status) == ClusterState::Creating;
        for pool in self.target.pools() {
            effect.add_pool(&self.pool_change(&pool.id, pool.size));
            if let Some((_, max_size)) = self.stored.pool(&pool.id).and_then(autoscaling_bounds) {
                if effect.replaces_nodes_of(&pool.id) {
                    effect.base.max_replaced.insert(pool.id.clone(), max_size);
                }
                effect
                    .settings
                    .mark_as_autoscaled(&format!("pools/{}/size", pool.id));
            }
            if self.changes.replaced_twice.contains(&pool.id) {
                effect.add_repeated_replacements(&pool.id, pool.size);
            }
            if is_being_created && self.changes.may_replace_pool(&pool.id) {
                effect.expect_replacement(&pool.id);
            }
        }
        for pool in self.changes.removed_pools() {
            effect.add_pool(&self.pool_change(&pool, 0));
            effect.drop_pool(&pool);
        }
        effect
    }

    fn pool_change<'p>(&self, pool: &'p str, size: u32) -> PoolChange<'p> {
        let requested = self.stored.pool(pool).map_or(0, |stored| stored.size);
        let replacement = self
            .changes
            .may_replace_pool(pool)
            .then_some(Cause::Replacement);
        let nodes = Target::of_nodes(self.status.pool(pool), &self.status.machines);

        PoolChange {
            pool,
            nodes: nodes.into_iter().map(|node| (node, replacement)).collect(),
            requested,
            size,
            removed_first: self.removed_first(pool, requested.saturating_sub(size)),
            moved: 0,
        }
    }

    /// Returns the nodes in `remove_first` that a scale-down by `surplus` deletes.
    fn removed_first(&self, pool: &str, surplus: u32) -> BTreeSet<String> {
        let workers = self.document.workers.iter();
        let names = workers
            .filter(|worker| worker.name == pool)
            .flat_map(|worker| &worker.remove_first);
        // The document may use the FQDN that MAAS shows.
        let hostnames = names.filter_map(|name| name.split('.').next());
        let existing =
            hostnames.filter(|name| self.status.pool(pool).any(|node| node.name == *name));
        existing.take(surplus as usize).map(str::to_owned).collect()
    }
}

/// Adds the nodes of a cluster or gateway to the plan of its deletion.
pub(crate) fn deletion_effect(base: OperationPlan, status: &Status) -> Effect {
    let cause = if is_deletion_started(status) {
        Cause::EarlierRequest
    } else {
        Cause::Removal
    };
    let mut effect = Effect::new(base);
    effect.add_machines(Target::of_nodes(&status.nodes, &status.machines), cause);
    effect
}

pub(crate) fn to_affected_resource(resource: &Resource) -> AffectedResource {
    let uid = resource.uid.as_deref().unwrap_or_default();
    AffectedResource::new(resource.kind, &resource.name, uid)
}

/// Returns the effect of deleting the cloud accounts of a cluster that no longer exists.
pub(crate) fn cleanup_effect(context: &Context, name: &str, accounts: &[Resource]) -> Effect {
    let mut base = OperationPlan::new(Purpose::Delete, name, context.endpoints(), String::new());
    base.lost = accounts.iter().map(to_affected_resource).collect();
    Effect::new(base)
}
