//! Estimates an update together with what remains of earlier changes, which no comparison with the document shows.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{ClusterSpec, Code, Plan, World, arg};

use super::diff::ClusterDiff;
use crate::Problem;
use crate::inventory::region_erasure::expected_erasure;
use crate::palette::context::Context;
use crate::palette::store::gateway_cluster::{adapt_plan_to_gateway, is_gateway_cluster};
use crate::plan::plan_update;
use crate::remaining::{RemainingWork, WorkKind, of_kind};

/// The engine's view of a cluster, for [`add_remaining_work`].
pub(crate) struct Rollout<'a> {
    pub(crate) world: &'a World,
    pub(crate) target: &'a ClusterSpec,
    pub(crate) remaining: Vec<RemainingWork>,
    pub(crate) is_gateway: bool,
}

impl<'a> Rollout<'a> {
    pub(crate) fn of_update(diff: &'a ClusterDiff, document: &ClusterDocument) -> Self {
        Self {
            world: &diff.world,
            target: &diff.target,
            remaining: diff.earlier_work(),
            is_gateway: is_gateway_cluster(document),
        }
    }
}

/// Adds the nodes that are open or unknown to a feasible plan. Returns a warning for each pool that lacks a spare machine.
///
/// Palette has accepted the earlier changes, so they neither block the plan nor count towards its limits.
pub(crate) async fn add_remaining_work(
    context: &Context,
    rollout: Rollout<'_>,
    plan: &mut Plan,
) -> Vec<Problem> {
    let remaining = of_kind(&rollout.remaining, WorkKind::ReplaceNode);
    let names: BTreeSet<&String> = remaining.clone().map(|item| &item.name).collect();
    if names.is_empty() || !plan.feasible {
        return Vec::new();
    }

    let mut world = rollout.world.clone();
    let nodes = world.observed.nodes.iter_mut();
    for node in nodes.filter(|node| names.contains(&node.id) && node.must_go.is_none()) {
        node.revision = Some("outdated".to_owned());
    }
    if let Some(maas) = context.maas.client() {
        world.policy.region_erase = expected_erasure(maas).await;
    }

    // `skip_update` does not spare the nodes that another kind of change replaces.
    let mut target = rollout.target.clone();
    for pool in &mut target.workers {
        pool.skip_update &= !remaining.clone().any(|item| item.group == pool.id);
    }

    let mut whole = plan_update(&world, target);
    if !whole.feasible {
        let shortages = whole.blockers.iter();
        let shortages = shortages.filter(|blocker| blocker.code == Code::Capacity);
        let pools = shortages.filter_map(|blocker| blocker.args.read(arg::POOL));
        return pools.map(missing_spare_warning).collect();
    }

    if rollout.is_gateway {
        adapt_plan_to_gateway(&mut whole);
    }
    whole.pack_values = plan.pack_values.take();
    *plan = whole;
    Vec::new()
}

fn missing_spare_warning(pool: &str) -> Problem {
    let message = format!(
        "the upgrade of pool \"{pool}\" waits for a spare machine, and no free machine matches"
    );
    Problem::warning(Code::Capacity.as_str(), message)
        .hint("free or add a matching machine, or set `rolling_update: contract_first`")
}
