//! Applies the rules that need only the documents to an offline plan.
use user_data_checks::NoStd;

use super::source::{WorldSource, user_data_by_pool};
use crate::prelude::*;
use crate::spec::change_rules::{
    Deployment, check_cluster_api_version, check_max_lost, check_palette_control_plane_size,
    replacement_causes, user_data_finding,
};
use crate::spec::{CLUSTER_FIELDS, Edit, PoolsDocument};
use crate::{Code, Finding, ManagedBy, Plan, Verb, World};

/// Returns the errors for changes that `apply` rejects before it plans anything.
pub(super) fn rejected_edits(before: &WorldSource, after: &WorldSource) -> Vec<Finding> {
    match (before, after) {
        (WorldSource::Cluster(before), WorldSource::Cluster(after))
            if after.managed_by == ManagedBy::Palette =>
        {
            let [old, new] =
                [before, after].map(|document| serde_json::to_value(document).unwrap_or_default());
            // A new version of the profile may bring the new Kubernetes version.
            let follows_profile = |path| {
                path == "/kubernetes_version" && before.cluster_profile != after.cluster_profile
            };
            let fields = CLUSTER_FIELDS
                .iter()
                .filter(|field| !follows_profile(field.path));

            let rejected = fields.filter_map(|field| match field.edit {
                Edit::Refused(alternative)
                    if new.pointer(field.path).is_some_and(|new| {
                        old.pointer(field.path)
                            .map_or(new.is_boolean(), |old| old != new)
                    }) =>
                {
                    // Use the driver's error code: it rejects a version that contradicts the profile as invalid.
                    let code = if field.path == "/kubernetes_version" {
                        Code::Invalid
                    } else {
                        Code::Unsupported
                    };
                    let finding = Finding::new(
                        code,
                        field.path,
                        "this field cannot be changed on an existing cluster",
                    );
                    Some(finding.hint(format!(
                        "revert the field in the document, or {alternative}"
                    )))
                }
                _ => None,
            });

            rejected
                .chain(check_palette_control_plane_size(
                    before.control_plane.size,
                    after.control_plane.size,
                ))
                .collect()
        }
        (WorldSource::Cluster(before), WorldSource::Cluster(after))
            if after.managed_by == ManagedBy::ClusterApi =>
        {
            let versions = before.kubernetes_version.zip(after.kubernetes_version);
            versions
                .and_then(|(from, to)| check_cluster_api_version(from, to))
                .into_iter()
                .collect::<Vec<_>>()
        }
        (WorldSource::Pools(before), WorldSource::Pools(after)) => {
            let pools = before
                .pools
                .iter()
                .filter(|old| old.size > 0 && after.pools.iter().all(|new| new.name != old.name));
            let missing = pools.map(|pool| {
                let message = format!(
                    "pool \"{}\" has machines, but is missing from the new document",
                    pool.name
                );
                Finding::new(Code::NotMentioned, "/pools", message)
                    .hint("to release its machines, keep the pool with `size: 0`")
            });
            missing.collect()
        }
        _ => Vec::new(),
    }
}

/// Adds the findings and details derived from the documents and the plan's steps. `before` is `None` for a new
/// document.
pub(super) fn add_document_details(
    plan: &mut Plan,
    world: &World,
    before: Option<&WorldSource>,
    after: &WorldSource,
) {
    let (name, max_lost) = match after {
        WorldSource::Cluster(document) => (&document.name, document.max_lost),
        WorldSource::Pools(document) => (&document.name, document.max_lost),
        WorldSource::Spec(_) => return,
    };

    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let lost = to_u32(
        actions
            .filter(|action| matches!(action.verb, Verb::Release { .. }))
            .count(),
    );
    let in_use = to_u32(world.observed.nodes.len());
    // Exceeding `max_lost` is only a warning, because the call that applies the change can raise the limit.
    let excess = max_lost.and_then(|limit| check_max_lost(name, limit, lost.min(in_use), in_use));
    plan.risks.extend(excess.map(Finding::into_warning));

    if let WorldSource::Pools(after) = after {
        check_user_data(plan, after);
        if let Some(WorldSource::Pools(before)) = before {
            add_replacement_causes(plan, world, before, after);
        }
    }
}

/// Returns the number of minor versions that Cluster API's control plane passes on its way to the new one.
pub(super) fn count_intermediate_versions(before: &WorldSource, after: &WorldSource) -> u32 {
    match (before, after) {
        (WorldSource::Cluster(before), WorldSource::Cluster(after))
            if after.managed_by == ManagedBy::ClusterApi =>
        {
            let versions = before.kubernetes_version.zip(after.kubernetes_version);
            versions.map_or(0, |(from, to)| {
                to.minor.saturating_sub(from.minor).saturating_sub(1)
            })
        }
        _ => 0,
    }
}

fn check_user_data(plan: &mut Plan, document: &PoolsDocument) {
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let deploying: BTreeSet<_> = actions
        .filter(|action| matches!(action.verb, Verb::Deploy { .. }))
        .filter_map(|action| action.pool())
        .collect();

    for (index, pool) in document.pools.iter().enumerate() {
        // `user_data` without a line break is the path of a file that has not been read.
        let Some(text) = pool
            .user_data
            .as_deref()
            .filter(|text| text.contains('\n'))
            .map(|text| pool.insert_stand_ins(&crate::spec::user_data(text)))
        else {
            continue;
        };

        let problems = user_data_checks::problems::<NoStd>(text.as_bytes());
        let findings = problems
            .iter()
            .map(|detail| user_data_finding(pool, index, detail));
        if deploying.contains(&*pool.name) && user_data_checks::error::<NoStd>(&text).is_some() {
            plan.blockers.extend(findings);
            plan.feasible = false;
        } else {
            plan.risks.extend(findings.map(Finding::into_warning));
        }
    }
}

fn add_replacement_causes(
    plan: &mut Plan,
    world: &World,
    before: &PoolsDocument,
    after: &PoolsDocument,
) {
    let texts = user_data_by_pool(after);
    for figures in &mut plan.pools {
        let [Some(old), Some(new)] = [before, after]
            .map(|document| document.pools.iter().find(|pool| pool.name == figures.name))
        else {
            continue;
        };

        let nodes = world
            .observed
            .nodes
            .iter()
            .filter(|node| node.pool == old.name);
        let deployments: BTreeSet<_> = nodes
            .map(|node| Deployment {
                revision: node.revision.clone(),
                image: old.image.clone(),
                in_memory: old.in_memory,
                zone: node.zone.clone().unwrap_or_default(),
            })
            .collect();

        let causes: BTreeSet<_> = deployments
            .iter()
            .flat_map(|deployment| replacement_causes(new, texts.get(&new.name), deployment))
            .collect();
        figures.replaced_because =
            (!causes.is_empty()).then(|| causes.into_iter().map(str::to_owned).collect());
    }
}
