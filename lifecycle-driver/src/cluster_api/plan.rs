//! Turns a document into staged changes, validated by a server-side dry run.

use std::collections::BTreeSet;

use cluster_api::{Options, Refused, manifests};
use futures_util::future::{join_all, try_join_all};
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{Code, Finding, ManagedBy, Severity, Version};
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use super::addons::list_with_addons;
use super::context::{CLUSTER_NAME_LABEL, Context, FIELD_MANAGER};
use super::diff::{
    Templates, list_cluster_changes, pools_leaving_on_delete_strategy, pools_needing_rollout,
    rewrite_as_field_diffs,
};
use super::field_ownership::{explain_rejection, keep_selectors};
use super::ignored_values::check_ignored_values;
use super::ineffective_edits::{check_control_plane_zones, check_edits, keep_address_ranges};
use super::machine_maintenance::read_protections;
use super::object::{
    KUBEADM_TEMPLATE, Kind, MAAS_CLUSTER, MACHINE_DEPLOYMENT, MACHINE_HEALTH_CHECK,
    MACHINE_TEMPLATE, Object, ObjectDiff, is_control_plane, is_worker_pool, template_refs,
};
use super::observe::{
    ClusterState, Snapshot, machine_version, observe_cluster, pool_name, read_cluster_status,
};
use super::preflight;
use super::provider_version::check_tags;
use super::rollout_stages::{
    StagedChanges, build_rollout_stages, minor_upgrade_steps, multi_step_upgrade_warning,
};
use super::scaling::{Scaling, select_scale_down_targets};
use super::scaling::{carry_over_autoscaled_nodes, warn_about_sizes_out_of_bounds};
use super::settings::planned_settings;
use super::takeover::explain_foreign_pool;
use super::takeover::{
    check_control_plane_name, has_foreign_objects, has_other_references, may_be_unrelated,
    name_taken_problem, warn_about_kept_settings,
};
use crate::gate::is_waivable;
use crate::inventory::cluster_moves::predict_moves;
use crate::inventory::reservations::check_protected;
use crate::inventory::{MaasInventory, images::list_images};
use crate::manifests::with_addons;
use crate::preflight::constraints::check_unsent_constraints;
use crate::problem::{locate_findings, problems_to_error};
use crate::reconcile::Reporter;
use crate::status::count;
use crate::{Change, CheckName, DocumentRef, Endpoints, Preflight, Problem, Status};

/// Renders a document's objects with the cluster label. Values that are equivalent in `earlier` keep their form.
fn render_objects(
    document: &ClusterDocument,
    namespace: &str,
    earlier: &[Object],
) -> Result<(Vec<Object>, Vec<Problem>), Refused> {
    let mut document = document.clone();
    // Manifests cannot express these three fields. The driver implements them.
    document.update_order.clear();
    document.max_lost = None;
    for pool in &mut document.workers {
        pool.remove_first.clear();
    }
    let existing = earlier.iter().map(|object| object.0.clone());
    let options = Options::new()
        .namespace(namespace)
        .earlier(existing)
        .without_creation_checks();
    let rendered = manifests(&document, &options)?;
    let objects = rendered.objects.into_iter().map(|mut object| {
        object["metadata"]["labels"][CLUSTER_NAME_LABEL] = json!(document.name);
        Object(object)
    });
    let mut objects: Vec<Object> = objects.collect();
    keep_selectors(&mut objects, earlier);

    // The stages of an update limit Contract First, which the objects alone cannot.
    let warnings = rendered.warnings.into_iter().map(Problem::from);
    let warnings = warnings.filter(|warning| !warning.path.ends_with("/rolling_update"));
    Ok((objects, warnings.collect()))
}

/// Returns the reasons why a document has no manifests. The addons are not checked.
pub(crate) fn manifest_errors(document: &ClusterDocument) -> Vec<Finding> {
    let document = ClusterDocument {
        addons: Vec::new(),
        ..document.clone()
    };
    let findings = render_objects(&document, "default", &[])
        .err()
        .into_iter()
        .flat_map(|refused| refused.findings);
    findings
        .filter(|finding| finding.severity == Severity::Error)
        .collect()
}

/// Returns the changes that a document requires, with all known blockers. Makes no writes. Fails with `Refused` if the
/// document is invalid.
pub(super) async fn plan_changes(
    ctx: &Context,
    source: DocumentRef<'_>,
    report: Option<&Reporter>,
) -> Result<StagedChanges, Error> {
    // A document that was loaded from a file already contains its addons.
    let document = with_addons(source.document, "")?;
    let positions = source.positions;
    let empty_values = source.empty_value_errors();
    if !empty_values.is_empty() {
        return Err(problems_to_error(&empty_values));
    }
    let name = &document.name;
    let refused =
        |refused: Refused| problems_to_error(&locate_findings(refused.findings, positions));
    let (generated, mut warnings) =
        render_objects(&document, &ctx.namespace, &[]).map_err(refused)?;

    ctx.check_cluster_api_crds().await?;
    let (observed, (preflight, inventory)) = tokio::join!(
        observe_cluster(ctx, name),
        preflight::check_inventory(&ctx.maas, &document, positions, &ctx.forecast, &ctx.policy),
    );
    let mut observed = observed?;
    let version = observed.control_plane.as_ref().and_then(machine_version);
    let images = list_upgrade_images(ctx, &document, version).await?;
    if observed.state() == ClusterState::Deleting {
        return Err(crate::deletion::cluster_deleting_error(name));
    }

    let mut earlier = fetch_pools_and_templates(ctx, &observed).await?;
    let others = list_cluster_objects(ctx, &observed).await?;
    let settings = others
        .iter()
        .filter(|other| !is_worker_pool(other) && !other.is_credential_secret());
    let mut existing: Vec<Object> = observed.cluster.iter().chain(settings).cloned().collect();
    existing.extend_from_slice(&earlier);
    if has_foreign_objects(&observed) {
        earlier.clone_from(&existing);
    }
    let (objects, _) = render_objects(&document, &ctx.namespace, &earlier).map_err(refused)?;

    // Ready nodes have a network plugin, even if the document lists none.
    if document.addons.is_empty() && observed.nodes().iter().any(|node| node.ready) {
        warnings.retain(|warning| warning.path != "/addons");
    }

    let (mut blockers, more): (Vec<Problem>, Vec<Problem>) =
        maas_preflight_problems(&preflight, observed.cluster.is_none())
            .chain(check_edits(&document, &observed, &existing, &objects))
            .partition(Problem::is_error);
    warnings.extend(more);
    blockers.extend(Box::pin(check_tags(ctx, &document, &mut warnings)).await);
    if observed.cluster.is_none() {
        blockers.extend(cluster_api::check_endpoint_name(&document).map(Problem::from));
    }
    let name_taken = name_taken_problem(name, &ctx.namespace);
    if has_other_references(&observed, &objects) {
        blockers.push(name_taken.clone());
    }
    blockers.extend(check_control_plane_name(&observed, &document));
    observed.rename_control_plane(&document.control_plane.name);

    let steps = minor_upgrade_steps(&document, version, &images).unwrap_or_else(|problem| {
        blockers.push(*problem);
        vec![document.clone()]
    });
    let mut step_objects = Vec::with_capacity(steps.len());
    for step in &steps {
        let (objects, _) = render_objects(step, &ctx.namespace, &earlier).map_err(refused)?;
        step_objects.push((step, objects));
    }

    let (surplus, skipped) = objects_to_prune(&objects, &others, &observed);
    for problem in skipped {
        if problem.is_error() {
            &mut blockers
        } else {
            &mut warnings
        }
        .push(problem);
    }
    for (_, objects) in &mut step_objects {
        carry_over_autoscaled_nodes(objects, &surplus, &observed);
        keep_address_ranges(&observed, objects);
    }
    let mut staged = StagedChanges {
        observed,
        surplus,
        warnings,
        multi_step_warning: multi_step_upgrade_warning(&steps)
            .map(|warning| warning.with_position(positions)),
        intermediate_versions: count(steps.iter()) - 1,
        blockers,
        digest_key: ctx.digest_key().await?,
        ..StagedChanges::default()
    };

    if staged.blockers.iter().all(is_waivable) {
        compare_with_dry_run(ctx, &mut staged, &step_objects, &existing, report).await?;
        staged
            .warnings
            .extend(check_control_plane_zones(&document, &staged));
    }
    if may_be_unrelated(&staged.observed, &generated) {
        if staged.changes.is_empty() && staged.blockers.is_empty() {
            // Applying the Cluster records the takeover.
            staged
                .differing
                .insert(("Cluster".to_owned(), name.clone()));
        } else {
            staged.blockers = vec![name_taken];
        }
    }
    staged.blockers = add_line_numbers(staged.blockers, positions);
    staged.warnings = add_line_numbers(staged.warnings, positions);

    staged.stages = build_rollout_stages(step_objects, &staged);
    read_affected_machines(ctx, source, inventory.as_ref(), &mut staged).await?;
    if !staged.allocates_machines() {
        let unfit = Code::MachineUnfit.as_str();
        staged.warnings.retain(|warning| warning.code != unfit);
    }

    Ok(staged)
}

/// Returns the names of the images in MAAS. Those that an upgrade from `version` passes through are complete.
async fn list_upgrade_images(
    ctx: &Context,
    document: &ClusterDocument,
    version: Option<Version>,
) -> Result<Vec<String>, Error> {
    let mut wanted: Vec<String> = Vec::new();
    loop {
        let checked = Vec::from_iter(wanted.iter().map(String::as_str));
        let images = list_images(&ctx.maas, &checked).await?.available;
        let names = images.into_iter().map(|image| image.name).collect();
        let names = ctx.limits.versions.pin_images(names);

        let mut steps = minor_upgrade_steps(document, version, &names).unwrap_or_default();
        // The preflight check covers the document's own image.
        steps.pop();
        let selected = steps.into_iter().filter_map(|step| step.image);
        let unchecked: Vec<_> = selected.filter(|name| !wanted.contains(name)).collect();
        if unchecked.is_empty() {
            return Ok(names);
        }
        wanted.extend(unchecked);
    }
}

/// Fills in what applying the objects would change. `steps` has the document and the objects of each minor version.
async fn compare_with_dry_run(
    ctx: &Context,
    staged: &mut StagedChanges,
    steps: &[(&ClusterDocument, Vec<Object>)],
    existing: &[Object],
    report: Option<&Reporter>,
) -> Result<(), Error> {
    let Some(((_, first), (document, objects))) = steps.first().zip(steps.last()) else {
        return Ok(());
    };

    // The API server rejects an upgrade by more than one minor version.
    let control_plane = first.iter().find(|object| is_control_plane(object));
    let candidates = objects.iter().map(|object| match control_plane {
        Some(control_plane) if is_control_plane(object) => control_plane,
        _ => object,
    });
    let pairs = dry_run_objects(ctx, &document.name, candidates, staged, report).await?;
    let known: Vec<Object> = steps
        .iter()
        .flat_map(|(_, objects)| objects.clone())
        .collect();
    let templates = fetch_templates(ctx, &pairs, &known).await?;

    staged.scaling = Scaling::new(&staged.observed, objects, &pairs, &staged.surplus);
    staged.changes = list_cluster_changes(&pairs, &staged.surplus, &templates, &staged.scaling);
    staged.settings = planned_settings(&pairs, &staged.surplus, steps, &templates);
    staged.replaced_owners = pools_needing_rollout(&pairs, &staged.surplus, &templates);

    let switched = pools_leaving_on_delete_strategy(&pairs);
    let outdated = staged.observed.outdated_machines(&switched);
    let pools: BTreeSet<&str> = outdated.iter().copied().map(pool_name).collect();
    for change in &mut staged.changes {
        if let Change::Pool {
            pool,
            replaces_nodes,
            ..
        } = change
        {
            *replaces_nodes |= pools.contains(&**pool);
        }
    }
    staged.overdue_machines = outdated
        .iter()
        .map(|machine| machine.uid().to_owned())
        .collect();

    rewrite_as_field_diffs(&mut staged.changes, existing, objects, &staged.scaling);
    let differing = pairs.iter().filter(|pair| pair.has_changes());
    staged.differing = differing.map(|pair| pair.after.kind_and_name()).collect();
    if steps.len() == 1 {
        staged
            .warnings
            .extend(warn_about_kept_settings(&pairs, objects));
    }

    let (leaving, unknown) = select_scale_down_targets(document, &staged.scaling, &staged.observed);
    for target in &leaving {
        target.add_to_pool_change(&mut staged.changes);
    }
    staged.leaving = leaving;
    let (errors, warnings): (Vec<Problem>, Vec<Problem>) =
        unknown.into_iter().partition(Problem::is_error);
    staged.blockers.extend(errors);
    staged.warnings.extend(warnings);
    staged
        .warnings
        .extend(warn_about_sizes_out_of_bounds(&pairs));
    Ok(())
}

/// Reads what the gate must know about the machines that the changes could take down or allocate, and tells the later
/// documents of a set which machines they take.
async fn read_affected_machines(
    ctx: &Context,
    source: DocumentRef<'_>,
    inventory: Option<&MaasInventory>,
    staged: &mut StagedChanges,
) -> Result<(), Error> {
    let document = source.document;
    let effect = staged.to_effect(document, Endpoints::default());
    staged.protections = read_protections(ctx, &effect, &staged.observed).await?;

    let mut ignored = add_line_numbers(
        check_ignored_values(document, &staged.observed, &effect),
        source.positions,
    );
    // A saved plan that has such values is one of release 0.1.0, and does what it showed.
    ignored.retain(|_| ctx.limits.agreement.is_none());
    staged
        .warnings
        .retain(|warning| ignored.iter().all(|error| error.path != warning.path));
    staged.blockers.extend(ignored);

    let guests = &staged.protections.guests;
    match guests.check_effect(&effect, document.vm_hosts) {
        Some(problem) if problem.is_error() => staged.blockers.push(problem),
        warning => staged.warnings.extend(warning),
    }

    let Some(inventory) = inventory else {
        return Ok(());
    };
    ctx.forecast.propose(|| {
        let machines = inventory.machines.as_deref().unwrap_or_default();
        let nodes = staged.observed.nodes_with_maas_machine();
        predict_moves(document, &effect.to_plan(), &nodes, machines)
    });

    // The preflight check covers a new cluster.
    if staged.observed.cluster.is_some() {
        let mut spec = document.plan();
        spec.managed_by = ManagedBy::ClusterApi;
        let machines = inventory.machines.as_deref().unwrap_or_default();
        let mut unsent =
            check_unsent_constraints(&spec, machines, |pool| effect.allocates_for(&pool.id));
        unsent.retain(Problem::is_error);
        staged
            .blockers
            .extend(add_line_numbers(unsent, source.positions));

        let reserved = check_protected(&spec, &inventory.tagged, &ctx.policy);
        staged.protections.reservations = add_line_numbers(reserved, source.positions);
        staged.protections.has_hidden_reservations = inventory.has_hidden_reservations;
    }
    if staged.observed.cluster.is_some() && !inventory.sees_all_machines {
        let status = read_cluster_status(ctx, &staged.observed, &Status::default()).await?;
        staged.protections.unknown = status.unknown_machines.into_iter().collect();
    }
    Ok(())
}

async fn fetch_pools_and_templates(
    ctx: &Context,
    observed: &Snapshot,
) -> Result<Vec<Object>, Error> {
    let Some(cluster) = &observed.cluster else {
        return Ok(Vec::new());
    };
    let templates = [&MACHINE_TEMPLATE, &KUBEADM_TEMPLATE];
    let mut objects = ctx.list_by_kinds(&templates, cluster.name()).await?;
    // Templates that were applied with `kubectl` lack the cluster label.
    let infrastructure = cluster.str_at("/spec/infrastructureRef/name");
    let named = observed.node_pool_objects().flat_map(template_refs);
    let named: BTreeSet<(&str, &Kind)> = named
        .chain([(infrastructure, &MAAS_CLUSTER)])
        .filter(|(name, _)| !name.is_empty())
        .filter(|(name, kind)| !contains_object(&objects, kind, name))
        .collect();
    let named = named.iter().map(|(name, kind)| ctx.get_object(kind, name));
    let named = try_join_all(named).await?;
    objects.extend(named.into_iter().flatten());
    objects.extend(observed.node_pool_objects().cloned());
    Ok(objects)
}

/// Rejects an object of another cluster. Pool `a-b` of cluster `edge` gets the same names as pool `b` of `edge-a`.
fn check_object_owner(existing: &Object, cluster: &str) -> Option<Problem> {
    let owner = existing
        .label(super::context::CLUSTER_NAME_LABEL)
        .unwrap_or(existing.str_at("/spec/clusterName"));
    if owner.is_empty() || owner == cluster {
        return None;
    }

    let kind = existing.kind();
    let name = existing.name();
    let message = format!("{kind} \"{name}\" already belongs to cluster \"{owner}\"");
    Some(
        Problem::new(Code::NameTaken, "/name", message)
            .hint("rename the pool or the cluster, or use another namespace"),
    )
}

/// Returns each object before and after a server-side dry run. Rejected objects become blockers.
async fn dry_run_objects<'o>(
    ctx: &Context,
    cluster: &str,
    objects: impl Iterator<Item = &'o Object>,
    staged: &mut StagedChanges,
    report: Option<&Reporter>,
) -> Result<Vec<ObjectDiff>, Error> {
    let outcomes = objects.map(|object| async move {
        let before = ctx
            .get_object(Kind::for_object(object)?, object.name())
            .await?;
        let after = ctx.apply_with_retry(object, None, report).await;
        Ok::<_, Error>((object, before, after))
    });
    let mut pairs = Vec::new();
    for outcome in join_all(outcomes).await {
        let (object, before, after) = outcome?;
        if let Some(problem) = before
            .as_ref()
            .and_then(|existing| check_object_owner(existing, cluster))
        {
            staged.blockers.push(problem);
            continue;
        }

        let after = match after {
            Ok(after) => after,
            Err(error) => match error.kind() {
                // The namespace is created later.
                ErrorKind::NotFound if before.is_none() => object.clone(),
                ErrorKind::BadRequest
                | ErrorKind::StateConflict
                | ErrorKind::Forbidden
                | ErrorKind::ServerError => {
                    staged
                        .blockers
                        .push(explain_rejection(&error, before.as_ref()));
                    continue;
                }
                _ => return Err(error),
            },
        };
        pairs.push(ignore_concurrent_write(ctx, ObjectDiff { before, after }).await?);
    }
    Ok(pairs)
}

/// Reads an object again if a controller wrote it between the read and the dry run, for example to set the cluster's
/// endpoint. That write would otherwise appear as a change of the document.
async fn ignore_concurrent_write(ctx: &Context, pair: ObjectDiff) -> Result<ObjectDiff, Error> {
    const VERSION: &str = "/metadata/resourceVersion";
    let is_outdated = |before: &Object| before.str_at(VERSION) != pair.after.str_at(VERSION);
    if !pair.before.as_ref().is_some_and(is_outdated) || !pair.has_changes() {
        return Ok(pair);
    }
    let kind = Kind::for_object(&pair.after)?;
    let after = pair.after.clone();
    let before = ctx.get_object(kind, after.name()).await?;
    let fresh = ObjectDiff { before, after };
    Ok(if fresh.has_changes() { pair } else { fresh })
}

async fn fetch_templates(
    ctx: &Context,
    pairs: &[ObjectDiff],
    wanted: &[Object],
) -> Result<Templates, Error> {
    let used = pairs.iter().filter_map(|pair| pair.before.as_ref());
    let used = used.flat_map(template_refs);
    let unknown = used.filter(|(name, kind)| !contains_object(wanted, kind, name));
    let found = unknown.map(|(name, kind)| ctx.get_object(kind, name));
    let found = try_join_all(found).await?;
    let all = found.into_iter().flatten().chain(wanted.iter().cloned());
    Ok(all.map(|object| (object.kind_and_name(), object)).collect())
}

/// The provider's template gives a pool's machine template and kubeadm template the same name.
fn contains_object(objects: &[Object], kind: &Kind, name: &str) -> bool {
    objects
        .iter()
        .any(|object| object.kind() == kind.name() && object.name() == name)
}

async fn list_cluster_objects(ctx: &Context, observed: &Snapshot) -> Result<Vec<Object>, Error> {
    let Some(cluster) = &observed.cluster else {
        return Ok(Vec::new());
    };
    list_with_addons(
        ctx,
        &[&MACHINE_DEPLOYMENT, &MACHINE_HEALTH_CHECK],
        cluster.name(),
    )
    .await
}

/// Returns the driver's objects that the document no longer contains, and a problem for each such pool of another tool.
fn objects_to_prune(
    wanted: &[Object],
    others: &[Object],
    observed: &Snapshot,
) -> (Vec<Object>, Vec<Problem>) {
    let found = others.iter().cloned();
    let keys: BTreeSet<_> = wanted.iter().map(Object::kind_and_name).collect();
    let (ours, foreign): (Vec<Object>, Vec<Object>) = found
        .filter(|object| !keys.contains(&object.kind_and_name()) && !object.is_deleting())
        .partition(|object| object.field_managers().contains(&FIELD_MANAGER));

    let pools = foreign.iter().filter(|object| is_worker_pool(object));
    (
        ours,
        pools
            .map(|pool| explain_foreign_pool(pool, wanted, observed))
            .collect(),
    )
}

/// Returns the preflight problems in MAAS. Capacity is ignored for an existing cluster, whose machines are already
/// allocated: a shortage is reported as a stall.
fn maas_preflight_problems(preflight: &Preflight, is_new: bool) -> impl Iterator<Item = Problem> {
    let checks = preflight.checks.iter();
    let checks = checks.filter(|check| check.name != CheckName::Document);
    checks.flat_map(move |check| {
        let problems = check.problems.iter().filter(move |problem| {
            let is_unfit = problem.code == Code::MachineUnfit.as_str();
            is_new || check.name != CheckName::Machines || is_unfit
        });
        problems.cloned().map(|problem| {
            // The provider uses its own API key.
            let is_about_key =
                check.name == CheckName::MaasKey && problem.code == Code::ForbiddenRole.as_str();
            if is_about_key {
                problem.into_warning()
            } else {
                problem
            }
        })
    })
}

fn add_line_numbers(problems: Vec<Problem>, positions: &Positions) -> Vec<Problem> {
    let problems = problems.into_iter();
    problems
        .map(|problem| problem.with_position(positions))
        .collect()
}
