//! Comparison of a cluster with its document, one section at a time.
//!
//! Each section has functions to read the current state, compare it with the document, and build its request.

pub(crate) mod cluster_settings;
pub(crate) mod namespaces;
pub(crate) mod node_pools;
pub(crate) mod profile;
pub(crate) mod role_bindings;
pub(crate) mod schedules;

use std::collections::BTreeSet;

use lifecycle_core::Code;
use lifecycle_core::spec::{
    ClusterDocument, ClusterProfile as ProfileReference, Rebuild, rebuilds,
};
use palette_client::{ClusterProfile, RepaveReason};
use sdk_transport::{Suggestion, message};

use self::cluster_settings::{
    check_managed_by_palette, check_tag_keys, compare_agent_upgrades, compare_deletion_protection,
    compare_metadata, compare_ssh_and_ntp, compare_time_zone, read_current_metadata,
    read_current_network, read_current_ssh_and_ntp,
};
use self::namespaces::compare_namespaces;
use self::node_pools::{
    detect_removed_pools, diff_auto_updating_pools, diff_skip_update_pools, read_current_pools,
};
use self::profile::{
    add_profile_changes, document_reverts_pending_repave, pending_repave_nodes,
    read_current_os_image,
};
use self::role_bindings::compare_role_bindings;
use self::schedules::compare_schedules;
use super::diff::{
    ChangeSet, DiffSources, FieldComparison, PendingRepave, ReplacedNodes, UpdateRequest,
    rejected_change,
};
use crate::calendar::check_cluster;
use crate::palette::context::Context;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::gateway_cluster::{is_gateway_cluster, is_gateway_field};
use crate::palette::store::node_pool_spec::{NodePoolSpec, pool_from_palette, pools_from_document};
use crate::palette::store::packs::{kubernetes_tag, published_packs};
use crate::palette::store::schedules::current_features;
use crate::palette::store::stored_forms::StoredForms;
use crate::plan::diff::diff_fields;
use crate::{Change, Edit, Problem};

/// The sections, in the order in which their changes are sent.
///
/// A pool must be set to skip updates before the profile changes. Other changes that create nodes follow the profile,
/// or those nodes would be deployed with the old versions and then replaced again.
const COMPARISON_ORDER: [fn(&FieldComparison<'_>, &mut ChangeSet); 12] = [
    compare_metadata,
    compare_deletion_protection,
    compare_time_zone,
    compare_agent_upgrades,
    compare_namespaces,
    compare_role_bindings,
    compare_schedules,
    diff_skip_update_pools,
    add_profile_changes,
    compare_ssh_and_ntp,
    diff_auto_updating_pools,
    detect_removed_pools,
];

/// Describes the cluster in the shape of `desired`: lists keep its order, and fields that it leaves open are omitted.
/// The profiles, namespaces and role bindings are compared separately.
pub(crate) fn current_cluster_as_document(
    sources: &DiffSources<'_>,
    desired: &ClusterDocument,
) -> ClusterDocument {
    let mut current = desired.clone();
    read_current_metadata(sources, &mut current);
    read_current_ssh_and_ntp(sources, &mut current);
    read_current_os_image(sources, &mut current);
    read_current_network(sources, &mut current);
    read_current_pools(sources, &mut current);
    current.features = current_features(sources.stored, sources.details);
    current
}

/// Computes the changes that make the cluster match `document`, which is `source` with what the cluster keeps.
pub(crate) fn compute_changes(
    sources: &DiffSources<'_>,
    source: &ClusterDocument,
    document: &ClusterDocument,
) -> ChangeSet {
    let stored = sources.stored;
    let kept_pools = &document.workers[source.workers.len()..];
    let findings = check_cluster(source).into_iter().map(Problem::from);
    let skipping = |pools: &mut dyn Iterator<Item = NodePoolSpec>| -> BTreeSet<String> {
        let skipping = pools.filter(|pool| pool.skip_update);
        skipping.map(|pool| pool.name.clone()).collect()
    };
    let mut changes = ChangeSet {
        problems: findings
            .filter(Problem::is_error)
            .chain(check_managed_by_palette(document.managed_by))
            .chain(check_tag_keys(source))
            .chain(sources.details.unreadable.iter().cloned())
            .collect(),
        control_plane: document.control_plane.name.clone(),
        resized_by_others: kept_pools.iter().map(|pool| pool.name.clone()).collect(),
        skipping_before: skipping(&mut stored.pools.iter().map(pool_from_palette)),
        skipping_after: skipping(&mut pools_from_document(document).into_iter()),
        ..ChangeSet::default()
    };

    let mut described = current_cluster_as_document(sources, document);
    described.workers[source.workers.len()..].clone_from_slice(kept_pools);
    let current = serde_json::to_value(&described).unwrap_or_default();
    let desired = serde_json::to_value(document).unwrap_or_default();

    let mut supported = Vec::new();
    for field in diff_fields(&current, &desired) {
        let is_mentioned = !is_gateway_cluster(document) || is_gateway_field(&field.path);
        if sources.details.is_field_unreadable(&field.path) || !is_mentioned {
            continue;
        }

        match Edit::of(&field.path) {
            Some(Edit::CarriedOut) => {
                if changes.add_field(stored, settings_path(document, &field.path), &field) {
                    supported.push(field);
                }
            }
            Some(Edit::OnlyRead(reason)) => changes.problems.push(field.no_effect_warning(reason)),
            Some(Edit::Refused(_)) | None => changes
                .problems
                .push(rejected_change(&field.path, &field.to_string())),
        }
    }

    let comparison = FieldComparison {
        sources,
        document,
        fields: supported,
        rebuilds: without_explained_causes(rebuilds(&described, document), &changes.explained),
    };
    for compare in COMPARISON_ORDER {
        compare(&comparison, &mut changes);
    }

    if !changes.steps.is_empty() {
        changes.problems.extend(paused_cluster_problem(stored));
    }
    changes
}

/// A field that Palette stores in its own way replaces no nodes.
fn without_explained_causes(mut rebuilds: Vec<Rebuild>, explained: &StoredForms) -> Vec<Rebuild> {
    for Rebuild { pool, because, .. } in &mut rebuilds {
        because.retain(|field| {
            !explained.0.contains_key(field.trim_start_matches('/'))
                && !explained.0.contains_key(&format!("pools/{pool}{field}"))
        });
    }
    rebuilds
}

/// Converts a JSON pointer to the path of a saved plan, which names each pool.
fn settings_path(document: &ClusterDocument, pointer: &str) -> String {
    let of_worker = || {
        let (index, field) = pointer.strip_prefix("/workers/")?.split_once('/')?;
        Some((
            &document.workers.get(index.parse::<usize>().ok()?)?.name,
            field,
        ))
    };
    let of_control_plane = pointer.strip_prefix("/control_plane/");
    let of_control_plane = of_control_plane.map(|field| (&document.control_plane.name, field));

    match of_control_plane.or_else(of_worker) {
        Some((pool, field)) => format!("pools/{pool}/{field}"),
        None => pointer.trim_start_matches('/').to_owned(),
    }
}

pub(crate) fn paused_cluster_problem(stored: &StoredCluster) -> Option<Problem> {
    let message = format!(
        "cannot update cluster \"{}\" while it is paused",
        stored.name
    );
    let resume = |cluster| {
        Suggestion::ClusterCall("set_paused")
            .for_object(cluster)
            .for_object("--paused=false")
    };
    // Palette does not list the cluster of a gateway, so its name would not be found.
    let call = if stored.is_in_tenant {
        resume(&stored.uid).in_tenant()
    } else {
        resume(&stored.name)
    };
    let hint = message![
        "resume the cluster by setting `paused` to false with ",
        call
    ];
    stored
        .is_paused
        .then(|| Problem::new(Code::Unsupported, "", message).hint(hint))
}

/// Adjusts `changes` for a repave that is waiting for approval. `desired` is the document's profile, and `recorded_pools`
/// is the repave's scope if a record has it.
pub(crate) fn adjust_for_pending_repave(
    changes: &mut ChangeSet,
    cluster: &str,
    reasons: &[RepaveReason],
    desired: Option<&ProfileReference>,
    profile: Option<&ClusterProfile>,
    recorded_pools: Option<BTreeSet<String>>,
) {
    let (replaces, version) = pending_repave_nodes(reasons);
    let replaces = recorded_pools.map_or(replaces, ReplacedNodes::Pools);
    changes.approved_version = version;
    changes.pending_repave = PendingRepave::AwaitsApproval(replaces);

    let profile_step = changes
        .steps
        .iter_mut()
        .find(|step| step.request == UpdateRequest::Profile);
    if let Some(step) = profile_step
        && document_reverts_pending_repave(reasons, desired, profile)
    {
        step.replaces = ReplacedNodes::Nothing;
        if let Change::Profile { replaces_nodes, .. } = &mut step.change {
            *replaces_nodes = false;
        }
        changes.pending_repave = PendingRepave::Reverted;
        // Send the revert first, because it clears the pending repave that blocks other changes.
        changes
            .steps
            .sort_by_key(|step| step.request != UpdateRequest::Profile);
    }

    changes.problems.push(profile::pending_repave_warning(
        cluster,
        reasons,
        &changes.pending_repave,
    ));
}

/// Rejects a Kubernetes downgrade, or an upgrade that skips a minor version. Palette would reject either only after other
/// changes had been sent.
pub(crate) fn check_kubernetes_version(
    context: &Context,
    changes: &mut ChangeSet,
    stored: &StoredCluster,
    document: Option<&ProfileReference>,
    profile: Option<&ClusterProfile>,
) {
    // A pending upgrade is approved before any other change, unless the document only reverts it.
    let is_reverted = matches!(changes.pending_repave, PendingRepave::Reverted);
    let running = match changes.approved_version {
        Some(approved) if is_reverted => Some((approved.to_string(), Some(approved))),
        _ => kubernetes_tag(stored.packs()).map(|(tag, version)| (tag.to_owned(), version)),
    };
    let desired = profile.map(published_packs).and_then(kubernetes_tag);
    let (Some((running_tag, running)), Some((desired_tag, desired))) = (running, desired) else {
        return;
    };
    let place = match document {
        Some(document) if document.uid.is_some() => "/cluster_profile/uid",
        Some(document) if document.version.is_some() => "/cluster_profile/version",
        _ => "/cluster_profile",
    };

    let (Some(running), Some(desired)) = (running, desired) else {
        if running_tag != desired_tag {
            let message = format!(
                "cannot tell whether Kubernetes \"{running_tag}\" may change to \"{desired_tag}\""
            );
            let problem = Problem::new(Code::Unsupported, place, message)
                .with_evidence(
                    "cause",
                    "a version must start with its major and minor numbers, as in 1.33",
                )
                .hint("check that this is no downgrade and skips no minor version");
            changes.problems.push(context.overridable(problem));
        }
        return;
    };

    if desired.major == running.major && desired.minor > running.minor + 1 {
        let message = format!(
            "the upgrade from Kubernetes {running_tag} to {desired_tag} skips a minor version"
        );
        let hint = format!(
            "first apply a profile version with Kubernetes {}.{}",
            running.major,
            running.minor + 1
        );
        return changes
            .problems
            .push(Problem::new(Code::VersionSkip, place, message).hint(hint));
    }
    if (desired.major, desired.minor) >= (running.major, running.minor) {
        return;
    }

    let message = format!("cannot downgrade Kubernetes from {running_tag} to {desired_tag}");
    let mut hint = format!("use a profile version with Kubernetes {running_tag} or later");
    if changes.approved_version == Some(desired) {
        hint += ", or first revert the pending upgrade, with the pack values that the nodes run";
    } else {
        hint += "; if the upgrade is failing, repair its cause or publish a higher profile version";
    }

    // Drop the advice to write the older version into the document, which would not help.
    changes
        .problems
        .retain(|problem| problem.path != "/kubernetes_version");

    let problem = Problem::new(Code::Downgrade, place, message);
    changes.problems.push(problem.hint(hint));
}
