//! Estimates the time of a concurrent run from offline plans, in which all spare machines suit all pools.

use lifecycle_core::{Machine, PoolSpec};
use sdk_transport::Error;

use super::documents::list_dependencies;
use super::offline::{Versions, count_machines};
use super::schedule::{Capacity, Footprint, Lock, Need, RunEstimate, ScheduleOptions};
use crate::any::offline_preview::OfflinePreview;
use crate::any::{Described, DocumentKind};
use crate::plan::operation_plan::PoolTurnover;

/// Returns `None` if the documents run one at a time, or cannot run. Default for `spare_machines`: enough for all.
#[must_use]
pub fn estimate_offline(
    versions: &[Versions],
    previews: &[Result<OfflinePreview, Error>],
    spare_machines: Option<u32>,
    options: ScheduleOptions,
) -> Option<RunEstimate> {
    let is_plain = options == ScheduleOptions::default();
    let mut moves = previews.iter().flatten().flat_map(list_profile_moves);
    if is_plain && moves.nth(1).is_none() {
        return None;
    }

    let dependencies = list_dependencies(versions.iter().map(|pair| &pair.document));
    let mut footprints = Vec::new();
    for ((pair, preview), dependencies) in versions.iter().zip(previews).zip(dependencies) {
        footprints.push(Footprint {
            dependencies,
            ..to_footprint(pair, preview.as_ref().ok()?)
        });
    }

    let peaks = footprints
        .iter()
        .map(|footprint| footprint.allocations + footprint.surge);
    let enough: u32 = peaks.sum();
    let scarce = spare_machines.filter(|spares| *spares < enough);
    if scarce.is_none() {
        // No document waits for a machine, so the schedule need not count them.
        footprints.iter_mut().for_each(|it| it.needs.clear());
    }
    let capacity = Capacity {
        free: equal_machines(scarce.unwrap_or(0)),
        ..Capacity::default()
    };
    let estimate = RunEstimate::new(&footprints, options, &capacity);
    (!is_plain || !estimate.canaries.is_empty()).then_some(estimate)
}

fn any_machine_pool() -> PoolSpec {
    let mut spec = PoolSpec::worker("", 0);
    spec.resource_pool = String::new();
    spec
}

fn equal_machines(count: u32) -> Vec<Machine> {
    let mut machine = Machine::default();
    machine.cpu = any_machine_pool().min_cpu;
    vec![machine; count as usize]
}

fn to_footprint(pair: &Versions, preview: &OfflinePreview) -> Footprint {
    let plan = &preview.plan;
    let pools = PoolTurnover::of_plan(plan);
    let total = |of: fn(&PoolTurnover) -> usize| {
        u32::try_from(pools.values().map(of).sum::<usize>()).unwrap_or(u32::MAX)
    };
    let replacements = total(|pool| pool.joining.min(pool.leaving));
    let growth = total(|pool| pool.joining) - replacements;
    let leaving = total(|pool| pool.leaving);
    let in_use = pair.earlier.as_ref().map_or(0, count_machines);

    let mut footprint = Footprint {
        name: pair.document.name().to_owned(),
        is_idle: !preview.has_work(),
        allocations: growth + replacements,
        surge: plan
            .total_peak_machines
            .saturating_sub(in_use + growth)
            .max(1),
        leaving: equal_machines(leaving),
        releases: leaving - replacements,
        moves_to: list_profile_moves(preview).collect(),
        duration_s: [plan.duration_p50_s, plan.duration_p90_s],
        ..Footprint::default()
    };
    if growth + replacements > 0 {
        footprint.selectors.push(any_machine_pool());
        footprint.needs.push(Need {
            required: any_machine_pool(),
            sent: any_machine_pool(),
            growth,
            replacements,
            returning: equal_machines(replacements),
        });
    }

    if pair.document.kind() == DocumentKind::Gateway {
        footprint.locks.insert(Lock::Gateways);
    }
    if let Described::Pools(document) = &pair.document.described
        && document.pools.iter().any(|pool| pool.same_machine)
    {
        footprint.reserved = equal_machines(replacements);
        footprint.selectors.retain(|_| growth > 0);
    }
    footprint
}

/// A change has the form `OLD → NEW`.
fn list_profile_moves(preview: &OfflinePreview) -> impl Iterator<Item = String> {
    preview.changes.iter().filter_map(|(field, change)| {
        let is_profile =
            field.starts_with("cluster_profile/") || field.starts_with("addon_profiles/");
        let (_, value) = change.rsplit_once('→').unwrap_or(("", change));
        is_profile.then(|| format!("{field}:{value}"))
    })
}
