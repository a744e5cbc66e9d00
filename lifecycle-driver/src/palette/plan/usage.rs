//! What the other documents of a set must know about an existing cluster: its machines, and the changes that it shares.

use std::collections::BTreeSet;

use lifecycle_core::Plan;
use lifecycle_core::spec::fingerprint;
use palette_client::Pack;
use serde_json::Value;

use super::diff::ClusterDiff;
use super::profiles::compare::ProfileComparison;
use crate::Unfinished;
use crate::document::read_tree;
use crate::inventory::usage::Usage;
use crate::palette::observe::nodes::is_ready_and_staying;
use crate::palette::observe::pack_updates::PACK_INSTALLATION_MS;
use crate::palette::store::packs::published_packs;
use crate::palette::store::profiles::ResolvedProfile;
use crate::plan::diff::diff_fields;
use crate::plan::plan_update;
use crate::status::canary::CANARY_WATCH_MS;

pub(crate) fn name_version(resolved: &ResolvedProfile) -> String {
    format!(
        "{}:{}",
        resolved.profile.metadata.name, resolved.profile.spec.version
    )
}

pub(crate) fn describe_usage(diff: &ClusterDiff, unfinished: Option<Unfinished>) -> Usage {
    let mut usage = Usage::of_nodes(&diff.status.nodes, &diff.world.observed.machines);
    usage.peak_plan = plan_parallel_pools(diff).map(Box::new);

    let is_at_rest = unfinished.is_none() && is_at_rest(diff);
    let has_unsent_stage = diff
        .target
        .workers
        .iter()
        .any(|pool| diff.changes.will_upgrade_pool(&pool.id));
    for resolved in &diff.profiles.resolved {
        let name = &resolved.profile.metadata.name;
        let version = name_version(resolved);
        if !resolved.is_attached() {
            usage.moves_to.insert(version);
            continue;
        }

        let values = ValueChanges::new(resolved);
        let qualify = |change: &String| format!("{name}/{change}");
        usage.moves_to.extend(values.pending.iter().map(qualify));

        let is_proven = is_at_rest && (resolved.entry.is_addon() || !has_unsent_stage);
        if !is_proven && !diff.is_being_created() {
            usage.unproven.insert(version);
            usage.unproven.extend(values.applied.iter().map(qualify));
        }
    }
    usage
}

/// A recent change counts as unfinished, because the packs may still show their earlier status.
fn is_at_rest(diff: &ClusterDiff) -> bool {
    let status = &diff.status;
    let is_recent =
        |modified_ms| status.at_ms - modified_ms < PACK_INSTALLATION_MS + CANARY_WATCH_MS;
    status.is_running_and_healthy()
        && !status.repave_pending
        && status.unready_packs.is_empty()
        && !status.is_adding_nodes()
        && !status
            .remaining
            .iter()
            .any(crate::RemainingWork::is_of_update)
        && status.nodes.iter().all(is_ready_and_staying)
        && !diff.stored.modified_ms.is_some_and(is_recent)
}

/// Another client can let Palette update all pools at once, so other documents must leave room for that.
fn plan_parallel_pools(diff: &ClusterDiff) -> Option<Plan> {
    let replaced = diff
        .target
        .workers
        .iter()
        .filter(|pool| diff.changes.may_replace_pool(&pool.id));
    if replaced.count() <= diff.world.policy.max_pools_rolling as usize {
        return None;
    }

    let mut world = diff.world.clone();
    world.policy.max_pools_rolling = u32::MAX;
    Some(plan_update(&world, diff.target.clone())).filter(|plan| plan.feasible)
}

/// Changes of a profile's pack values and variables. The same change has the same text in every cluster.
#[derive(Default)]
struct ValueChanges {
    /// From the profile to what the cluster has.
    applied: BTreeSet<String>,
    /// From what the cluster has to its document.
    pending: BTreeSet<String>,
}

impl ValueChanges {
    fn new(resolved: &ResolvedProfile) -> Self {
        let update = ProfileComparison::new(resolved).update;
        let mut changes = Self::default();
        for pack in resolved
            .attached
            .iter()
            .flat_map(|attached| &attached.copy.packs)
        {
            let published = published_packs(&resolved.profile)
                .iter()
                .find(|published| published.name == pack.name);
            let published = published.map_or("", |published| &published.values);
            changes
                .applied
                .extend(describe_edits(pack, published, &pack.values));

            if update.needs_profile_request {
                let requested = update
                    .packs
                    .iter()
                    .find(|requested| requested.name == pack.name);
                let requested = requested.and_then(|requested| requested.values.as_deref());
                changes.pending.extend(describe_edits(
                    pack,
                    &pack.values,
                    requested.unwrap_or(published),
                ));
            }
        }

        let describe =
            |name: &String| format!("{name}={}", fingerprint(&update.variables.get(name)));
        let unchanged = update
            .variables
            .keys()
            .filter(|name| !update.changed_variables.contains(*name));
        changes.applied.extend(unchanged.map(describe));
        changes
            .pending
            .extend(update.changed_variables.iter().map(describe));
        changes
    }
}

fn describe_edits(pack: &Pack, before: &str, after: &str) -> Vec<String> {
    if before == after {
        return Vec::new();
    }

    let parse =
        |text: &str| read_tree(text).map_or_else(|_| Value::from(text), |tree| tree.to_json());
    let fields = diff_fields(&parse(before), &parse(after)).into_iter();
    fields
        .map(|field| {
            format!(
                "{}{}={}",
                pack.name,
                field.path,
                fingerprint(&field.desired)
            )
        })
        .collect()
}
