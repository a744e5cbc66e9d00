//! Splits an upgrade into the stages that `update_order` asks for.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::ClusterDocument;

use super::diff::ChangeSet;
use crate::palette::store::cluster::StoredCluster;
use crate::plan::settings::repeated_replacement_path;

/// A pool waits for its turn by skipping updates, which delays only the changes to the cluster profile.
pub(crate) fn record_delayed_pools(document: &ClusterDocument, changes: &mut ChangeSet) {
    let stages = split_update_by_order(document, changes);
    let Some(first_stage) = stages.first() else {
        return;
    };

    for (pool, staged) in document.workers.iter().zip(&first_stage.workers) {
        let is_delayed = staged.skip_update && !pool.skip_update;
        if is_delayed {
            changes
                .settings
                .set(format!("pools/{}/skip_update", pool.name), "false");
        }

        if is_delayed && changes.replaces_pool_despite_skip_update(&pool.name) {
            let message = format!(
                "Palette may replace the nodes of pool \"{}\" twice, because `update_order` delays only the upgrade",
                pool.name
            );
            let hint = "remove `update_order` to replace each node once, or apply the upgrade alone to keep the order";
            changes.add_warning("/update_order", message, hint);
            changes.replaced_twice.insert(pool.name.clone());
            changes
                .settings
                .set(repeated_replacement_path(&pool.name), "repeated");
        }
    }
}

/// Returns the documents to apply before `document` to follow its `update_order`, or none if the order has no effect.
///
/// Palette has no update order, but pools can skip updates, so each stage lets one more group of pools update. If an
/// interrupted run left pools skipping, its last group may still be updating, and an extra stage waits for that first.
pub(crate) fn split_update_by_order(
    document: &ClusterDocument,
    changes: &ChangeSet,
) -> Vec<ClusterDocument> {
    let order = &document.update_order;
    let mut groups_by_rank = BTreeMap::<usize, BTreeSet<&str>>::new();
    let pools = document
        .workers
        .iter()
        .filter(|pool| !changes.skipping_after.contains(&pool.name));
    for pool in pools.filter(|pool| !order.is_empty() && changes.will_upgrade_pool(&pool.name)) {
        let rank = order.iter().position(|name| *name == pool.name);
        let group = groups_by_rank.entry(rank.unwrap_or(order.len()));
        group.or_default().insert(&pool.name);
    }
    let groups: Vec<_> = groups_by_rank.into_values().collect();
    let is_held_back =
        |group: &BTreeSet<&str>| group.iter().any(|pool| changes.has_skip_update_flag(pool));
    let begins_at = usize::from(!groups.first().is_some_and(is_held_back));
    let stages = (begins_at..groups.len()).map(|at| {
        let mut stage = document.clone();
        for pool in &mut stage.workers {
            pool.skip_update |= groups[at..].iter().any(|group| group.contains(&*pool.name));
        }
        stage
    });
    stages.collect()
}

/// A node that joins a pool before its turn would get the old profile, and be replaced although no plan lists it.
pub(crate) fn delay_growth_of_waiting_pools(
    mut stage: ClusterDocument,
    document: &ClusterDocument,
    stored: &StoredCluster,
) -> ClusterDocument {
    for (staged, pool) in stage.workers.iter_mut().zip(&document.workers) {
        if staged.skip_update
            && !pool.skip_update
            && let Some(current) = stored.pool(&pool.name)
        {
            staged.size = staged.size.min(current.size);
            staged.min_size = staged
                .min_size
                .map(|min_size| min_size.min(current.size.max(1)));
        }
    }
    stage
}
