//! Comparison of node pools.

use lifecycle_core::Code;
use lifecycle_core::spec::change_rules::check_palette_control_plane_size;
use lifecycle_core::spec::{ClusterDocument, WorkerPoolDocument};
use palette_client::NodePool;
use sdk_transport::{Suggestion, message};

use crate::palette::plan::diff::{
    ChangeSet, ChangeStep, DiffSources, FieldComparison, ReplacedNodes, UpdateRequest,
};
use crate::palette::store::cluster::{StoredCluster, build_warning};
use crate::palette::store::node_pool_spec::{
    desired_autoscaling_bounds, omitted_optional_fields, pool_from_control_plane,
    pool_from_palette, pool_to_document, pools_from_document, reset_fields_palette_ignores,
    settings_without_field,
};
use crate::plan::diff::diff_fields;
use crate::plan::pointer::unescape_pointer;
use crate::plan::settings::{ADDED, REMOVED};
use crate::{Change, Edit, ObservedNode, Problem, Status};

/// Describes the current pools. Fields that Palette does not store get their defaults, and new pools are left
/// unchanged.
pub(crate) fn read_current_pools(sources: &DiffSources<'_>, current: &mut ClusterDocument) {
    let normalized = reset_fields_palette_ignores(current);
    let stored = &sources.stored.pools;
    if let Some(actual) = stored.iter().find(|actual| actual.is_control_plane) {
        let found = pool_to_document(
            actual,
            &pool_from_control_plane(&normalized.control_plane).document,
        );
        current.control_plane = normalized.control_plane;
        found.overwrite_control_plane(&mut current.control_plane);
    }

    for (pool, normalized) in current.workers.iter_mut().zip(&normalized.workers) {
        if let Some(actual) = stored.iter().find(|actual| actual.name == pool.name) {
            *pool = pool_to_document(actual, normalized).document;
        }
    }
}

pub(crate) fn diff_skip_update_pools(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    compare_pools(comparison, PoolUpdates::Skipped, changes);
}

pub(crate) fn diff_auto_updating_pools(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    compare_pools(comparison, PoolUpdates::Automatic, changes);
}

/// The fields of a pool that its nodes get when they are deployed.
const NODE_FIELDS: [&str; 4] = [
    "/machines",
    "/on_vm_hosts",
    "/health_check_override",
    "/kubeadm_override",
];

/// How a node pool receives updates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PoolUpdates {
    /// The pool has `skip_update`, in Palette or in the document.
    Skipped,
    Automatic,
}

fn compare_pools(comparison: &FieldComparison<'_>, updates: PoolUpdates, changes: &mut ChangeSet) {
    let are_skipping = updates == PoolUpdates::Skipped;
    let stored = comparison.sources.stored;
    let desired = pools_from_document(comparison.document);
    for (index, pool) in desired.into_iter().enumerate() {
        let place = match index {
            0 => "/control_plane/".to_owned(),
            _ => format!("/workers/{}/", index - 1),
        };

        let name = pool.name.clone();
        let mut pools = stored.pools.iter();
        let current = pools.find(|current| {
            current.name == name || (current.is_control_plane && pool.is_control_plane)
        });
        let currently_skips = current.is_some_and(|current| pool_from_palette(current).skip_update);
        if (currently_skips || pool.skip_update) != are_skipping {
            continue;
        }

        if let Some(current) = current.filter(|current| current.is_control_plane) {
            changes.problems.extend(
                check_palette_control_plane_size(current.size, pool.size).map(Problem::from),
            );
        }

        let Some(current) = current else {
            let size = pool.size;
            changes.settings.set(format!("pools/{name}"), ADDED);
            let change = Change::NewPool { pool: name, size };
            changes.add_in_place(UpdateRequest::Pool(Box::new(pool)), change);
            continue;
        };

        let fields = comparison.fields.iter();
        let fields = fields.filter_map(|field| Some((field.path.strip_prefix(&place)?, field)));
        let fields = fields.map(|(field, field_diff)| {
            let field = field.strip_prefix("machines/").unwrap_or(field);
            let change = field_diff.describe_change();
            format!("{} {change}", unescape_pointer(field))
        });
        let mut fields: Vec<String> = fields.collect();
        if fields.is_empty() {
            continue;
        }

        let (removed, unknown) =
            select_nodes_to_remove(&pool, current.size, pool.size, comparison.sources.status);
        if !removed.is_empty() {
            let names: Vec<&str> = removed.iter().map(|node| node.name.as_str()).collect();
            fields.push(format!("remove {}", names.join(", ")));
        }
        if !unknown.is_empty() {
            let message = format!(
                "pool \"{name}\" has no node {}, so Palette chooses which node to remove",
                unknown.join(", ")
            );
            let hint = "list hostnames of this pool's nodes in `remove_first`";
            changes.add_warning(&format!("{place}remove_first"), message, hint);
        }

        let changes_machines = comparison.replaces_nodes(|rebuilt| rebuilt == name, &NODE_FIELDS);
        // A pool that stops skipping updates receives any update that it missed, or that awaits approval.
        let status = comparison.sources.status;
        let catches_up = currently_skips
            && !pool.skip_update
            && (status.repave_pending || may_have_outdated_nodes(status, &name, stored));
        let replaces_nodes = changes_machines || catches_up;

        changes.steps.push(ChangeStep {
            request: UpdateRequest::Pool(Box::new(pool)),
            change: Change::Pool {
                pool: name.clone(),
                fields,
                replaces_nodes,
            },
            replaces: if replaces_nodes {
                ReplacedNodes::Pool(name)
            } else {
                ReplacedNodes::Nothing
            },
            is_certain: changes_machines,
        });
    }
}

/// No cluster can be deployed and then upgraded in this time.
const MIN_TIME_TO_UPGRADE_MS: i64 = 5 * 60 * 1000;

/// Returns whether a pool may have missed an upgrade, which always replaces the control plane.
///
/// New nodes prove nothing once the control plane has been replaced: a skipping pool deploys them with its old version.
pub(crate) fn may_have_outdated_nodes(status: &Status, pool: &str, stored: &StoredCluster) -> bool {
    let control_plane = stored.pools.iter().find(|pool| pool.is_control_plane);
    let created = |pool: &str| {
        let nodes = status.pool(pool).map(|node| node.created_ms);
        nodes.collect::<Option<Vec<_>>>()
    };
    let updated = control_plane.and_then(|pool| created(&pool.name));
    let (Some(updated), Some(nodes)) = (updated, created(pool)) else {
        return true;
    };
    let is_original = |created: &i64| {
        stored
            .created_ms
            .is_some_and(|start| created - start < MIN_TIME_TO_UPGRADE_MS)
    };
    let newest = updated.iter().copied().max();
    !updated.iter().any(is_original) || nodes.into_iter().any(|created| Some(created) < newest)
}

/// Returns the `remove_first` nodes for a scale-down, and the unknown names if more nodes must be removed.
pub(crate) fn select_nodes_to_remove<'a>(
    desired: &'a WorkerPoolDocument,
    from: u32,
    to: u32,
    status: &'a Status,
) -> (Vec<&'a ObservedNode>, Vec<&'a str>) {
    let max = usize::try_from(from.saturating_sub(to)).unwrap_or(usize::MAX);
    let mut removed = Vec::new();
    let mut unknown = Vec::new();
    for name in &desired.remove_first {
        if removed.len() == max {
            return (removed, Vec::new());
        }
        // The document may use the FQDN that MAAS shows.
        let host = name.split('.').next().unwrap_or_default();
        match status.pool(&desired.name).find(|node| node.name == host) {
            Some(node) => removed.push(node),
            None => unknown.push(name.as_str()),
        }
    }
    (removed, unknown)
}

pub(crate) fn detect_removed_pools(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let workers = comparison.sources.stored.pools.iter();
    for current in workers.filter(|current| !current.is_control_plane) {
        let mut desired = comparison.document.workers.iter();
        if desired.all(|pool| pool.name != current.name) {
            let pool = current.name.clone();
            let size = current.size;
            changes.settings.set(format!("pools/{pool}"), REMOVED);
            let change = Change::RemovedPool { pool, size };
            changes.add_in_place(UpdateRequest::RemovePool, change);
            warn_of_lost_settings(comparison, current, changes);
        }
    }
}

/// A pool that is removed while another is added may have been renamed, which keeps only what the document says.
fn warn_of_lost_settings(
    comparison: &FieldComparison<'_>,
    removed: &NodePool,
    changes: &mut ChangeSet,
) {
    let pools = comparison.document.workers.iter().enumerate();
    let added = pools.filter(|(_, pool)| comparison.sources.stored.pool(&pool.name).is_none());
    for (index, pool) in added {
        let fields = omitted_optional_fields(removed, pool).map(|field| format!("`{field}`"));
        let others = settings_without_field(removed)
            .into_iter()
            .map(str::to_owned);
        let lost = fields.chain(others).collect::<Vec<_>>().join(", ");
        if lost.is_empty() {
            continue;
        }

        let message = format!(
            "the new pool \"{}\" will lack these settings of the removed pool \"{}\": {lost}",
            pool.name, removed.name
        );
        let hint = message![
            "keep the pool's name, or copy the fields from `describe`; set others on the new pool with ",
            Suggestion::ClusterCall("update_node_pool")
        ];
        changes.add_warning(&format!("/workers/{index}/name"), message, hint);
    }
}

pub(crate) fn ignored_field_warnings(document: &ClusterDocument) -> Vec<Problem> {
    let mut normalized = reset_fields_palette_ignores(document);
    normalized.addons.clear();
    let json = |document| serde_json::to_value(document).unwrap_or_default();
    diff_fields(&json(&normalized), &json(document))
        .iter()
        .filter_map(|field| match Edit::of(&field.path) {
            Some(Edit::OnlyRead(reason)) => Some(field.no_effect_warning(reason)),
            _ => None,
        })
        .collect()
}

/// Sets autoscaled pools to their current size, so that other edits do not reset it. Warns about ignored sizes.
pub(crate) fn keep_current_autoscaled_sizes(
    document: &ClusterDocument,
    stored: &StoredCluster,
) -> (ClusterDocument, Vec<Problem>) {
    let mut scaled = document.clone();
    let mut warnings = Vec::new();
    for (index, pool) in scaled.workers.iter_mut().enumerate() {
        let Some(current) = stored.pool(&pool.name) else {
            continue;
        };
        let Some(bounds) = desired_autoscaling_bounds(pool, current) else {
            continue;
        };

        let desired = std::mem::replace(&mut pool.size, clamp_pool_size(bounds, current.size));
        if desired == pool.size || pool.bounds().is_none() {
            continue;
        }

        let message = format!(
            "`size: {desired}` has no effect because pool \"{}\" is autoscaled",
            pool.name
        );
        let hint = "set `min_size` and `max_size` to control the size of this pool";
        let path = format!("/workers/{index}/size");
        let warning = build_warning(Code::Unsupported, &path, message, hint)
            .with_evidence("current size", current.size.to_string())
            .with_evidence("autoscaling range", format!("{} to {}", bounds.0, bounds.1));
        warnings.push(warning);
    }

    (scaled, warnings)
}

pub(crate) fn clamp_pool_size((min, max): (u32, u32), size: u32) -> u32 {
    size.max(min).min(max)
}

#[cfg(test)]
mod tests {
    use palette_client::NodePoolOptions;

    use super::*;

    /// An autoscaled pool may lose fewer nodes than the size in its document says.
    #[test]
    fn scale_down_removes_only_as_many_of_the_marked_nodes_as_needed() {
        let text = include_str!("../../../../../examples/cluster.yaml");
        let (mut document, _) = crate::document::read_cluster(text).unwrap();
        let desired = &mut document.workers[0];
        let names = ["node01", "node02", "node03", "node04"];
        (desired.size, desired.remove_first) = (1, names.map(str::to_owned).into());
        let node = |name: &str| ObservedNode {
            name: name.to_owned(),
            pool: desired.name.clone(),
            ..ObservedNode::default()
        };
        let status = Status {
            nodes: names.map(node).into(),
            ..Status::default()
        };
        let (removed, unknown) = select_nodes_to_remove(desired, 4, 3, &status);
        let removed: Vec<&str> = removed.iter().map(|node| node.name.as_str()).collect();
        assert_eq!((removed, unknown), (vec!["node01"], vec![]));
    }

    /// Some Palette versions send only the last tag to MAAS, so the document must control the order.
    #[test]
    fn pool_tags_are_sent_in_document_order() {
        let text = include_str!("../../../../../examples/cluster.yaml");
        let (mut document, _) = crate::document::read_cluster(text).unwrap();
        document.workers[0].machines.tags = vec!["ssd".into(), "gpu".into()];
        let pool = &pools_from_document(&document)[1];
        let sent = pool.to_palette_request(NodePoolOptions::default());
        assert_eq!(sent.tags, ["ssd", "gpu"]);
    }
}
