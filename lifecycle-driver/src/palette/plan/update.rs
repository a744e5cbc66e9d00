//! Update planning: builds the diff of an observed cluster, and validates the update. Makes no writes.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::{ClusterDocument, document_path};
use lifecycle_core::{
    ClusterSpec, Code, Plan, PoolSpec, Refusal, Request, World, admit, arg, cluster_pool_key,
};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::binding::{RepaveCause, UpdateBinding};
use super::diff::{ChangeSet, ClusterDiff, PendingRepave, ReplacedNodes};
use super::effects::Update;
use super::gateway_pool::single_route_warning;
use super::ignored_values::check_ignored_values;
use super::image::{find_new_os_pack, judge_missing_image};

use super::observation::{ObservedCluster, compare_settings, observe_cluster};
use super::omitted::unknown_origin_warning;
use super::placement::{Creation, check_new_placements};
use super::profiles::compare::all_value_changes;
use super::profiles::duplicates::check_duplicate_packs;
use super::profiles::settings::resolved_versions;
use super::sections::cluster_settings::reject_unusable_document;
use super::sections::{adjust_for_pending_repave, check_kubernetes_version};
use super::stages::{delay_growth_of_waiting_pools, record_delayed_pools, split_update_by_order};
use super::zones::missing_zones_warnings;
use crate::gate::Protections;
use crate::inventory::MaasInventory;
use crate::inventory::region_erasure::expected_erasure;
use crate::inventory::reservations::check_protected;
use crate::palette::context::Context;
use crate::palette::observe::account_key::check_account_key;
use crate::palette::observe::inventory::{PaletteInventory, fetch_maas_inventory};
use crate::palette::observe::project::find_cluster_of_document;
use crate::palette::observe::settings::ObservedSettings;
use crate::palette::plan::vendor_limits::{setting_warnings, version_skew_warnings};
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::gateway_cluster::{
    adapt_plan_to_gateway, adapt_problem_to_gateway, is_gateway_cluster,
};
use crate::palette::store::node_pool_spec::{desired_autoscaling_bounds, pool_from_palette};
use crate::palette::store::packs::{kubernetes_tag, published_packs};
use crate::palette::store::profiles::{CLUSTER_PROFILE, ObservedProfiles};
use crate::plan::overrides::{HEALTH_CHECK_OVERRIDE, KUBEADM_OVERRIDE, is_blank, is_override_path};
use crate::plan::plan_update;
use crate::preflight::constraints::check_unsent_constraints;
use crate::problem::{plan_blocking_problems, plan_rejection_to_error, problems_to_error};
use crate::reconcile::on_heap;
use crate::status::dead_nodes::without_dead_nodes;
use crate::status::planning_input::{EngineInput, derive_current_cluster_spec};
use crate::{Change, DocumentRef, Problem, Status};

/// The maximum number of reads when slow responses make the engine's input stale.
const MAX_PLANNING_ATTEMPTS: u32 = 3;

pub(crate) struct UpdatePlan {
    pub(crate) diff: ClusterDiff,
    /// The stages that run before `diff`, in order. See [`split_update_by_order`].
    pub(crate) stages: Vec<ClusterDiff>,
    pub(crate) outcome: Result<PlannedChanges, Error>,
    /// The engine's refusal of a scale-up for lack of machines. Palette would accept it, and wait.
    pub(crate) shortage: Option<Error>,
}

impl UpdatePlan {
    /// Returns the diff of a stage. The last stage is the document itself.
    pub(crate) fn into_diff_for_update_stage(self, stage: usize) -> ClusterDiff {
        let mut stages = self.stages.into_iter();
        stages.nth(stage).unwrap_or(self.diff)
    }
}

/// Reads the cluster and plans its update. Reads again if the engine rejects the input as stale.
pub(crate) async fn build_update_plan(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
) -> Result<UpdatePlan, Error> {
    on_heap(|| build_bound_plan(context, source, uid, None)).await
}

/// Like [`build_update_plan`]. With a binding, the plan leaves what other clients have changed.
pub(crate) async fn build_bound_plan(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    binding: Option<&UpdateBinding>,
) -> Result<UpdatePlan, Error> {
    on_heap(|| plan_from_observation(context, source, uid, binding, None)).await
}

/// Plans with the status of the last poll, to find blockers without a list of all the cluster's machines.
///
/// A plan with changes may lead to a write, so it is built again from a complete read.
pub(crate) async fn build_routine_plan(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    binding: &UpdateBinding,
    polled: &Status,
) -> Result<UpdatePlan, Error> {
    // A watch also tracks the machines of former nodes, which a single poll does not see.
    let in_use: BTreeSet<_> = polled
        .nodes
        .iter()
        .filter_map(|node| node.system_id.as_ref())
        .collect();
    let mut status = polled.clone();
    status
        .machines
        .retain(|machine| in_use.contains(&machine.system_id));

    let plan = Box::pin(plan_from_observation(
        context,
        source,
        uid,
        Some(binding),
        Some(status),
    ))
    .await?;
    if plan.diff.changes.steps.is_empty() {
        return Ok(plan);
    }
    Box::pin(build_bound_plan(context, source, uid, Some(binding))).await
}

async fn plan_from_observation(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    binding: Option<&UpdateBinding>,
    mut polled: Option<Status>,
) -> Result<UpdatePlan, Error> {
    let stale = Code::StaleInput.as_str();
    let document = source.document;
    let mut attempts = 1;

    loop {
        // Boxed because the future is too large for a small stack.
        let observed = Box::pin(observe_cluster(context, document, uid, polled.take())).await?;
        let for_stages = (!document.update_order.is_empty()).then(|| observed.clone());
        let mut diff = diff_cluster(context, observed, document, binding);
        if diff.effect.replaces_nodes()
            && let Some(maas) = context.maas.client()
        {
            diff.world.policy.region_erase = expected_erasure(maas).await;
        }

        let (outcome, shortage) = match validate_update(&diff, source) {
            Ok((preview, shortage)) => (Ok(preview), shortage),
            Err(error) => (Err(error), None),
        };
        if attempts < MAX_PLANNING_ATTEMPTS
            && matches!(&outcome, Err(error) if error.code() == stale)
        {
            attempts += 1;
            continue;
        }

        let stages = split_update_by_order(document, &diff.changes).into_iter();
        let stages =
            stages.map(|stage| delay_growth_of_waiting_pools(stage, document, &diff.stored));
        let stages = stages
            .filter_map(|stage| Some(diff_cluster(context, for_stages.clone()?, &stage, binding)));
        let stages = stages.collect();
        return Ok(UpdatePlan {
            diff,
            stages,
            outcome,
            shortage,
        });
    }
}

/// Points a problem to the document that the user wrote. A gateway document has other fields than its cluster.
pub(crate) fn locate(mut problem: Problem, source: DocumentRef<'_>) -> Problem {
    if is_gateway_cluster(source.document) {
        adapt_problem_to_gateway(&mut problem);
    }
    problem.with_position(source.positions)
}

pub(crate) fn blockers_with_source_positions(source: DocumentRef<'_>, plan: &Plan) -> Vec<Problem> {
    let document = source.document;
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| (&pool.name, format!("/workers/{index}")));
    let control_plane = (&document.control_plane.name, "/control_plane".to_owned());
    let pointers = workers.chain([control_plane]);
    let pointers =
        pointers.map(|(pool, pointer)| (cluster_pool_key(&document.name, pool), pointer));
    let pointers: BTreeMap<String, String> = pointers.collect();
    let blockers = plan_blocking_problems(plan).into_iter().map(|mut problem| {
        if let Some(pointer) = pointers.get(&problem.path) {
            problem.path.clone_from(pointer);
        }
        locate(problem, source)
    });
    blockers.collect()
}

/// Fails if the document asks for a change that the cluster cannot take. Otherwise returns the warnings.
pub(crate) fn validate_changes(
    diff: &ClusterDiff,
    source: DocumentRef<'_>,
) -> Result<Vec<Problem>, Error> {
    let problems = diff
        .changes
        .problems
        .iter()
        .map(|problem| locate(problem.clone(), source));
    let (errors, warnings): (Vec<_>, Vec<_>) = problems.partition(Problem::is_error);
    if errors.is_empty() {
        Ok(warnings)
    } else {
        Err(problems_to_error(&errors))
    }
}

/// Returns the preview, and [`UpdatePlan::shortage`].
fn validate_update(
    diff: &ClusterDiff,
    source: DocumentRef<'_>,
) -> Result<(PlannedChanges, Option<Error>), Error> {
    let mut warnings = validate_changes(diff, source)?;
    if diff.is_being_created() && !diff.changes.steps.is_empty() {
        // The engine can update a cluster during creation, but Palette cannot.
        let message = format!(
            "cannot update cluster \"{}\" while Palette is still creating it",
            diff.stored.name
        );
        return Err(
            Error::refused(Code::UpdateWhileProvisioning.as_str(), message)
                .with_hint("wait until the cluster is running, or delete it and create it again"),
        );
    }

    let request = Request::update(diff.target.clone());
    let (findings, shortage) = match admit(&request, &diff.world) {
        Ok(admission) => (admission.warnings, None),
        Err(refusal) if is_shortage_of_growing_pool(&refusal, diff) => {
            (Vec::new(), Some(plan_rejection_to_error(refusal)))
        }
        Err(refusal) => return Err(plan_rejection_to_error(refusal)),
    };
    warnings.extend(findings.into_iter().map(|mut finding| {
        finding.path = document_path(&finding.path);
        locate(finding.into(), source)
    }));

    let world = if diff.changes.is_edit_in_place() {
        without_dead_nodes(&diff.world, &diff.status)
    } else {
        Cow::Borrowed(&diff.world)
    };
    let mut plan = plan_update(&world, diff.target.clone());
    plan.pack_values = Some(all_value_changes(&diff.profiles));
    if is_gateway_cluster(source.document) {
        adapt_plan_to_gateway(&mut plan);
    }
    let planned = PlannedChanges {
        changes: diff.changes.to_changes(),
        warnings,
        plan,
    };
    Ok((planned, shortage))
}

/// The engine also reports a shortage for a rolling update with `on_no_spare: refuse`, which the user has asked for.
fn is_shortage_of_growing_pool(refusal: &Refusal, diff: &ClusterDiff) -> bool {
    let name = refusal.args.read(arg::POOL);
    let Some(pool) = name.and_then(|name| diff.target.pool(name)) else {
        return false;
    };
    let current = diff.stored.pool(&pool.id).map_or(0, |stored| stored.size);
    refusal.code == Code::Capacity && pool.size > current
}

/// Tests the key of the cluster's cloud account. A rejected key is an error if the changes need it.
pub(crate) async fn check_key_for_update(context: &Context, diff: &ClusterDiff) -> Option<Problem> {
    let problem = Box::pin(check_account_key(context, &diff.stored.account)).await?;
    if diff.changes.needs_maas() {
        return Some(context.overridable(problem));
    }
    // Many roles cannot read accounts, which is of no interest unless the changes need the key.
    (problem.code != ErrorKind::Forbidden.code()).then(|| problem.into_warning())
}

/// Returns the error for blockers of the engine's plan, if there are any. Palette would start, and wait.
pub(crate) fn blocked_plan_error(blockers: &[Problem]) -> Option<Error> {
    let hint = message![
        "fix the cause, or use ",
        Suggestion::Option("ignore_blockers"),
        " to start anyway and let Palette wait"
    ];
    (!blockers.is_empty()).then(|| problems_to_error(blockers).with_hint(hint))
}

fn diff_cluster(
    context: &Context,
    observed: ObservedCluster,
    document: &ClusterDocument,
    binding: Option<&UpdateBinding>,
) -> ClusterDiff {
    let status = observed.status;
    let region = observed.region;
    let (mut scaled, mut changes) = compare_settings(&observed.settings, &status, document);
    let ObservedSettings {
        stored,
        profiles,
        gateways,
        locations,
        ..
    } = observed.settings;
    if let Some(binding) = binding {
        binding.leave_other_changes(&mut changes, &mut scaled, &stored, &profiles);
    }
    let reasons = &observed.repave_reasons;
    let own_pools = binding.map(|binding| binding.replaced_pools(&changes, &stored, &profiles));
    let own_pools = own_pools.unwrap_or_default();
    let cause = match binding.filter(|_| status.repave_pending) {
        Some(binding) => binding.find_repave_cause(reasons, &changes, &own_pools),
        None => RepaveCause::ThisRun,
    };
    changes.shares_pending_repave = cause == RepaveCause::Both;

    let may_change_profile = binding.is_none_or(UpdateBinding::covers_profile);
    let profile = profiles.cluster_profile().filter(|_| may_change_profile);
    // The record, or else this run, knows which pools a repave without a pack is for.
    let own_pools = Some(own_pools).filter(|pools| !pools.is_empty());
    let recorded_pools = stored.rollout.targets_outside_profile();
    let recorded_pools = recorded_pools.filter(|_| !stored.rollout.has_outlived(&status.nodes));
    let recorded_pools = recorded_pools.or(own_pools);
    let recorded_pools = recorded_pools.filter(|_| reasons.iter().all(|it| it.pack.is_none()));
    let is_recorded_repave = recorded_pools.is_some();
    if status.repave_pending && cause == RepaveCause::ThisRun {
        let desired = scaled.cluster_profile.as_ref();
        adjust_for_pending_repave(
            &mut changes,
            &stored.name,
            reasons,
            desired,
            profile,
            recorded_pools,
        );
    }

    if is_gateway_cluster(document) && changes.changed_pools().next().is_some() {
        let tags = &document.control_plane.machines.tags;
        changes.problems.extend(single_route_warning(&stored, tags));
    }
    warn_of_replacements_in_removed_pools(&mut changes);
    let record = stored.releasing.as_ref();
    let has_maas = !context.maas.is_unknown();
    let unverified = record.and_then(|it| it.unverified_warning(&stored.name, &status, has_maas));
    changes.problems.extend(unverified);
    record_delayed_pools(document, &mut changes);
    if !is_recorded_repave {
        record_pending_repave(&profiles, &mut changes);
        record_kept_overrides(&scaled, &stored, &mut changes);
        if stored.approved.is_none() && binding.is_none_or(UpdateBinding::shows_repave) {
            record_kept_node_settings(&mut changes);
        }
    }
    let duplicates = check_duplicate_packs(&profiles, &changes).into_iter();
    changes
        .problems
        .extend(duplicates.map(|problem| context.overridable(problem)));
    changes
        .problems
        .extend(unknown_origin_warning(&changes.omissions));
    let named = document.cluster_profile.as_ref();
    check_kubernetes_version(context, &mut changes, &stored, named, profile);
    let version = profile.and_then(|profile| kubernetes_tag(published_packs(profile))?.1);
    let skew = version_skew_warnings(document, (&stored, &status), &changes, version);
    changes.problems.extend(skew);
    changes
        .problems
        .extend(setting_warnings(&scaled, Some(&stored)));

    let mut target = scaled.plan();
    target
        .workers
        .iter_mut()
        .for_each(PoolSpec::fit_max_parallel_to_strategy);
    for pool in &mut target.workers {
        // `skip_update` skips version changes but not machine changes. The change set has already told them apart.
        pool.skip_update &= !changes.may_replace_pool(&pool.id);
    }

    let update = Update {
        document,
        stored: &stored,
        status: &status,
        changes: &changes,
        target: &target,
    };
    let effect = update.to_effect(context, observed.digest_key);
    check_ignored_values(context, document, &stored, &effect, &mut changes);
    let guest_problem = region.guests.check_effect(&effect, scaled.vm_hosts);
    changes.problems.extend(guest_problem);
    let protections = Protections {
        reservations: check_protected(&target, &region.tagged, &context.policy),
        has_hidden_reservations: region.has_hidden_reservations,
        guests: region.guests,
        ..Protections::new(observed.in_maintenance, &status)
    };
    if effect.allocates() {
        let os_pack = find_new_os_pack(&profiles, reasons);
        let problems = judge_missing_image(context, document, os_pack, region.missing_image);
        changes.problems.extend(problems);
    }

    let unsent = check_unsent_constraints(&target, &region.machines, |pool| {
        effect.allocates_for(&pool.id)
    });
    let (unsent_constraints, mut pool_warnings): (Vec<_>, Vec<_>) =
        unsent.into_iter().partition(Problem::is_error);

    pool_warnings.retain(|problem| {
        let pool_name = problem.args.read(arg::POOL);
        changes.changed_pools().any(|pool| Some(pool) == pool_name)
    });
    changes.problems.extend(pool_warnings);
    let is_new_worker =
        |name: &str| name != document.control_plane.name && stored.pool(name).is_none();
    changes.problems.extend(missing_zones_warnings(
        context,
        document,
        &region.machines,
        is_new_worker,
    ));

    if let Some(known) = &observed.placements {
        let mut problems = check_new_placements(context, document, &stored.pools, known);
        // With MAAS, the engine finds that no machine matches a wrong name.
        problems.retain(|it| context.maas.is_unknown() || it.code == Code::NotReported.as_str());
        changes.problems.extend(problems);

        let creation = Creation {
            document,
            stored: &stored,
            status: &status,
            gateways: &gateways,
        };
        changes
            .problems
            .extend(creation.check_can_end(context, known));
    }

    let spec = current_cluster_spec(&changes, &stored, &target);
    // The cluster uses addresses only from its own subnet.
    let mut subnets = region.subnets;
    subnets.retain(|subnet| Some(&subnet.id) == spec.network.subnet.as_ref());
    let input = EngineInput {
        spec: Some(&spec),
        status: Some(&status),
        machines: Some(region.machines),
        subnets,
        gateways: &gateways,
    };
    let mut world = context.build_input_for_change(input, &target);
    world.policy.max_pools_rolling = if stored.settings.update_worker_pools_in_parallel {
        u32::MAX
    } else {
        1
    };

    let bounds = scaled.workers.iter().filter_map(|pool| {
        let bounds = match stored.pool(&pool.name) {
            Some(current) => desired_autoscaling_bounds(pool, current),
            None => pool.bounds(),
        }?;
        Some((pool.name.clone(), bounds))
    });
    ClusterDiff {
        effect,
        protections,
        autoscaled: bounds.collect(),
        document: scaled,
        unsent_constraints,
        world,
        stored,
        target,
        profiles,
        locations,
        changes,
        status,
    }
}

/// Pools are removed last, so a change that replaces all nodes reaches them first.
fn warn_of_replacements_in_removed_pools(changes: &mut ChangeSet) {
    for pool in changes.removed_pools() {
        if changes.may_replace_pool(&pool) {
            let message = format!(
                "Palette may replace the nodes of pool \"{pool}\" before the pool is removed"
            );
            let hint = "to avoid these deployments, remove the pool first, and apply the other changes afterwards";
            changes.add_warning("/workers", message, hint);
        }
    }
}

/// Approving a repave installs the attached profile, including the changes that other users have made to it.
fn record_pending_repave(profiles: &ObservedProfiles, changes: &mut ChangeSet) {
    if !matches!(changes.pending_repave, PendingRepave::AwaitsApproval(_)) {
        return;
    }
    match profiles.at(CLUSTER_PROFILE) {
        Some(resolved) => changes.settings.extend(resolved_versions(resolved)),
        None => changes.settings.set("pending_repave", "approved"),
    }
}

/// A repave that is not for a pack also installs the overrides that the document omits, including other users' edits.
fn record_kept_overrides(
    document: &ClusterDocument,
    stored: &StoredCluster,
    changes: &mut ChangeSet,
) {
    if changes.pending_repave != PendingRepave::AwaitsApproval(ReplacedNodes::All) {
        return;
    }

    for pool in &stored.pools {
        let worker = document.workers.iter().find(|it| it.name == pool.name);
        let health_check = if pool.is_control_plane {
            document.control_plane.health_check_override.as_ref()
        } else {
            worker.and_then(|it| it.health_check_override.as_ref())
        };
        let kubeadm = worker.and_then(|it| it.kubeadm_override.as_ref());
        for (field, desired, text) in [
            (
                HEALTH_CHECK_OVERRIDE,
                health_check,
                &pool.health_check_configuration,
            ),
            (
                KUBEADM_OVERRIDE,
                kubeadm,
                &pool.override_kubeadm_configuration,
            ),
            (
                "cluster_api_configuration",
                None,
                &pool.cluster_api_configuration,
            ),
        ] {
            if desired.is_none() && text.as_deref().is_some_and(|text| !is_blank(text)) {
                let path = format!("pending_repave/pools/{}/{field}", pool.name);
                changes.settings.change_secret(path, text.as_ref());
            }
        }
    }
}

/// Approving a repave also installs the unmanaged settings, including other users' edits.
fn record_kept_node_settings(changes: &mut ChangeSet) {
    if !matches!(changes.pending_repave, PendingRepave::AwaitsApproval(_)) {
        return;
    }
    let settings = changes.omissions.node_settings.iter();
    for (name, value) in settings.filter(|(name, _)| !is_override_path(name)) {
        changes
            .settings
            .change_secret(format!("pending_repave/{name}"), Some(value));
    }
}

fn current_cluster_spec(
    changes: &ChangeSet,
    stored: &StoredCluster,
    target: &ClusterSpec,
) -> ClusterSpec {
    let kubernetes = changes.approved_version.or(stored.kubernetes_version());
    let workers = stored.to_cluster_spec().workers;
    let is_replaced = |pool: &str| changes.may_replace_pool(pool);
    derive_current_cluster_spec(target, workers, is_replaced, |pool| {
        if let Some(current) = stored.pool(&pool.id) {
            let before = pool.clone();
            pool_from_palette(current).overwrite_planner_pool_spec(pool);
            if (&before.labels, &before.taints, before.allow_workloads)
                != (&pool.labels, &pool.taints, pool.allow_workloads)
            {
                pool.inplace_revision = Some("present".to_owned());
            }
        }
        if pool.k8s_version.is_some() && kubernetes.is_some() {
            pool.k8s_version = kubernetes;
        }
    })
}

pub(crate) async fn fetch_planning_input(
    context: &Context,
    document: &ClusterDocument,
) -> Result<World, Error> {
    reject_unusable_document(document.into())?;
    context.maas.require(
        "build the engine's input",
        "it lists the machines of the region",
    )?;
    let (scoped, observed) = find_cluster_of_document(context, document).await?;
    if let Some(observed) = observed {
        let observed = on_heap(|| observe_cluster(&scoped, document, &observed.uid, None)).await?;
        return Ok(diff_cluster(&scoped, observed, document, None).world);
    }
    let (maas, palette) = tokio::try_join!(
        fetch_maas_inventory(&scoped, document),
        PaletteInventory::fetch(&scoped, document),
    )?;
    new_cluster_planning_input(&scoped, document, maas, &palette)
}

pub(crate) fn new_cluster_planning_input(
    context: &Context,
    document: &ClusterDocument,
    maas: Option<MaasInventory>,
    palette: &PaletteInventory,
) -> Result<World, Error> {
    let mut input = EngineInput {
        gateways: palette.gateways.as_deref().unwrap_or_default(),
        ..EngineInput::default()
    };
    if let Some(maas) = maas {
        input.machines = Some(maas.machines?);
        input.subnets = maas.subnets?;
    }
    Ok(context.build_input_for_change(input, &document.plan()))
}

/// The changes of an update that the engine accepts, and their plan.
pub(crate) struct PlannedChanges {
    pub(crate) changes: Vec<Change>,
    /// Risks, and document fields that have no effect on a running cluster or cannot be compared.
    pub(crate) warnings: Vec<Problem>,
    /// The steps that Palette is expected to take.
    pub(crate) plan: Plan,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Change;
    use crate::palette::plan::diff::{ChangeStep, ReplacedNodes, UpdateRequest};

    #[test]
    fn staged_update_does_not_defer_a_newly_added_pool() {
        let text = include_str!("../../../../examples/cluster.yaml");
        let (mut document, _) = crate::document::read_cluster(text).unwrap();
        for name in ["canary", "late"] {
            let mut pool = document.workers[0].clone();
            pool.name = name.into();
            document.workers.push(pool);
        }
        document.update_order = vec!["canary".into()];

        let step = |change, replaces| ChangeStep {
            request: UpdateRequest::Profile,
            change,
            replaces,
            is_certain: true,
        };
        let late = Change::NewPool {
            pool: "late".into(),
            size: 2,
        };
        let upgrade = Change::Settings {
            fields: Vec::new(),
            replaces_nodes: true,
        };
        let changes = ChangeSet {
            steps: vec![
                step(upgrade, ReplacedNodes::Updated),
                step(late, ReplacedNodes::Nothing),
            ],
            ..ChangeSet::default()
        };

        let stages = split_update_by_order(&document, &changes);
        let skipping = stages.iter().map(|stage| {
            let pools = stage.workers.iter().filter(|pool| pool.skip_update);
            pools.map(|pool| pool.name.as_str()).collect::<Vec<_>>()
        });
        assert_eq!(skipping.collect::<Vec<_>>(), [["workers"]]);
    }
}
