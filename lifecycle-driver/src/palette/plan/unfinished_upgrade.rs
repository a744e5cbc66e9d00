//! Describes what remains of an upgrade that Palette has accepted. No comparison with the document shows it.

use lifecycle_core::{Code, MachineStatus, PoolSpec, Strategy};

use super::diff::ClusterDiff;
use crate::Problem;
use crate::palette::observe::watch::is_ready_and_staying;
use crate::plan::text::format_names;
use crate::warning_codes::UNFINISHED_UPGRADE;

/// Returns, for each pool, the nodes that Palette has yet to replace, and the spare machine that it lacks.
pub(crate) fn unfinished_upgrade_warnings(diff: &ClusterDiff) -> Vec<Problem> {
    let mut warnings = Vec::new();
    if diff.stored.approved.is_none() && !diff.status.is_adding_nodes() {
        return warnings;
    }

    for pool in diff.target.pools() {
        let name = &pool.id;
        let nodes = list_outdated_nodes(diff, name);
        if nodes.is_empty() {
            continue;
        }
        let message = format!("the upgrade of pool \"{name}\" is unfinished");
        let hint = "Palette continues it, with the `rolling_update` that the pool has at that time";
        warnings.push(
            Problem::warning(UNFINISHED_UPGRADE, message)
                .with_evidence("still to replace", format_names(&nodes))
                .hint(hint),
        );

        if lacks_spare(diff, pool) {
            let message = format!(
                "the upgrade of pool \"{name}\" waits for a spare machine, and no free machine matches"
            );
            warnings.push(
                Problem::warning(Code::Capacity.as_str(), message).hint(
                    "free or add a matching machine, or set `rolling_update: contract_first`",
                ),
            );
        }
    }
    warnings
}

/// Palette reports no version for a node, so its age decides.
fn list_outdated_nodes(diff: &ClusterDiff, pool: &str) -> Vec<String> {
    if diff.changes.has_skip_update_flag(pool) || diff.changes.may_replace_pool(pool) {
        return Vec::new();
    }
    let nodes = diff.status.pool(pool).filter(|node| node.has_joined());
    let older =
        nodes.filter(|node| node.created_ms.is_some() && node.created_ms < diff.stored.upgraded_ms);
    older.map(|node| node.name.clone()).collect()
}

fn lacks_spare(diff: &ClusterDiff, pool: &PoolSpec) -> bool {
    // A node that joins or leaves, or is one too many, will free a machine.
    let placed = || {
        diff.status
            .nodes
            .iter()
            .filter(|node| !node.name.is_empty())
    };
    let is_at_rest = placed().all(is_ready_and_staying)
        && placed().count()
            <= diff
                .stored
                .pools
                .iter()
                .map(|pool| pool.size as usize)
                .sum();
    let awaits_machine = is_at_rest
        && pool.strategy != Strategy::ContractFirst
        && !diff.effect.base.place.lacks_maas();
    let mut matching = diff
        .world
        .observed
        .machines
        .iter()
        .filter(|machine| machine.fits(pool));
    awaits_machine
        && !matching.any(|machine| {
            matches!(
                machine.status,
                MachineStatus::Ready | MachineStatus::Releasing | MachineStatus::DiskErasing
            )
        })
}
