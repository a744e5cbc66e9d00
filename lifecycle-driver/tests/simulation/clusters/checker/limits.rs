//! Promises 2 and 3: Palette removes a node only within the approval, `max_lost` and a saved plan, and outside maintenance.

use testbed::palette::{ClusterSummary, NodeSummary};

use super::run::{Losses, Run};
use super::{Checker, Finding, Write, is_in_maintenance};
use crate::clusters::steps::Command;
use crate::edits::share_of;

fn pool_size(cluster: &ClusterSummary, pool: &str) -> Option<u64> {
    cluster.settings["pools"][pool]["size"].as_u64()
}

/// Returns the nodes in use that Palette would have kept without a request, and now replaces or removes.
fn condemned<'a>(before: &'a ClusterSummary, after: &ClusterSummary) -> Vec<&'a NodeSummary> {
    let stays = |node: &NodeSummary| {
        after
            .nodes
            .iter()
            .any(|it| it.uid == node.uid && !it.is_outdated)
    };
    before
        .nodes
        .iter()
        .filter(|it| it.has_joined && !it.is_outdated && !stays(it))
        .collect()
}

/// Returns how many more of a pool's remaining nodes have become surplus.
fn new_surplus(before: &ClusterSummary, after: &ClusterSummary, pool: &str) -> u64 {
    let count = after
        .nodes
        .iter()
        .filter(|it| it.pool == pool && it.has_joined && !it.is_outdated)
        .count() as u64;
    let kept = |cluster| pool_size(cluster, pool).unwrap_or(0).min(count);
    kept(before).saturating_sub(kept(after))
}

impl Losses {
    /// Whether a plan allows all these losses.
    pub(super) fn are_within(&self, plan: &lifecycle_driver::SavedPlan) -> bool {
        let is_listed = |uid: &String| {
            plan.lost
                .iter()
                .chain(&plan.unfinished)
                .any(|it| it.uid == *uid)
        };
        let unlisted = self.named.iter().filter(|it| !is_listed(it)).count() as u64;
        let unused = plan
            .lost
            .iter()
            .filter(|it| it.pool.is_some() && !self.named.contains(&it.uid))
            .count() as u64;
        let chosen = u64::from(plan.chosen.values().sum::<u32>());
        unlisted <= chosen && unlisted + self.chosen.values().sum::<u64>() <= chosen + unused
    }
}

fn max_lost(run: &Run) -> Option<u64> {
    match run.command {
        Command::Apply(apply) => apply
            .max_lost
            .map(u64::from)
            .or_else(|| share_of(&run.document["max_lost"], run.peak_nodes)),
        Command::UpdateWithoutAsking => share_of(&run.document["max_lost"], run.peak_nodes),
        _ => None,
    }
}

impl Checker {
    pub(super) fn check_losses(
        &mut self,
        write: &Write,
        before: &ClusterSummary,
        after: &ClusterSummary,
    ) -> Option<Finding> {
        let condemned = condemned(before, after);
        let replaced = condemned
            .iter()
            .filter(|it| pool_size(after, &it.pool).is_some());
        if let Some(run) = self.runs.get_mut(&write.process) {
            run.losses
                .replaced_pools
                .extend(replaced.map(|it| it.pool.clone()));
        }
        let pools = after.settings["pools"].as_object().unwrap().keys();
        let surplus = Vec::from_iter(
            pools
                .map(|it| (it, new_surplus(before, after, it)))
                .filter(|(_, count)| *count > 0),
        );
        if condemned.is_empty() && surplus.is_empty()
            || !self.trace.check_applies(
                "limits of a request that removes nodes",
                !self.is_in_gap(write),
            )
        {
            return None;
        }
        let evidence = self.describe(write);
        let run = self.runs.get_mut(&write.process).unwrap();
        run.peak_nodes = run.peak_nodes.max(before.node_count as u64);
        let replaces_failed_nodes = run.restarts_machines();
        for node in condemned
            .iter()
            .filter(|it| it.is_ready || !replaces_failed_nodes)
        {
            // The plan lists the node that this one has replaced, and warns of the replacement.
            if pool_size(after, &node.pool).is_none()
                && !run.first_nodes.contains(&node.uid)
                && run.losses.replaced_pools.contains(&node.pool)
            {
                continue;
            }

            run.losses.named.insert(node.uid.clone());
            // It may be the node that Palette would have chosen.
            run.losses
                .chosen
                .entry(node.pool.clone())
                .and_modify(|count| *count = count.saturating_sub(1));
        }
        for (pool, count) in &surplus {
            let is_deleted_by_name =
                |it: &&NodeSummary| it.pool == **pool && run.losses.named.contains(&it.uid);
            let named = before.nodes.iter().filter(is_deleted_by_name).count() as u64;
            *run.losses.chosen.entry((*pool).clone()).or_default() += count.saturating_sub(named);
        }
        let is_replaced = |node: &&NodeSummary| {
            after.state != "Deleting"
                && pool_size(after, &node.pool).is_some()
                && !write.target.starts_with("DELETE")
        };
        let is_protected = |node: &&NodeSummary| {
            self.region
                .machine(&node.system_id)
                .is_some_and(|it| is_in_maintenance(&it))
        };
        let only_warns = matches!(
            run.command,
            Command::UpdateWithoutAsking | Command::InstallGateway
        );
        let promise = if !run.is_approved() && condemned.iter().any(is_replaced) {
            "a replacement needs approval"
        } else if max_lost(run).is_some_and(|limit| run.losses.count() > limit) {
            "max_lost holds"
        } else if run
            .saved_plan
            .as_ref()
            .is_some_and(|plan| !run.losses.are_within(plan))
        {
            "a saved plan holds"
        } else if !only_warns && condemned.iter().any(is_protected) {
            "a machine in maintenance is not released"
        } else {
            return None;
        };
        Some((promise, evidence))
    }
}
