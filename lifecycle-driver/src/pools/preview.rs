//! Previews and checks of a machine pools document.

use std::collections::BTreeMap;

use futures_util::future::BoxFuture;
use lifecycle_core::{
    Code, Plan, PreviewOptions, Verb, World, cluster_pool_key, decide, moment_text, preview,
    preview_cancellable,
};
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use super::context::Context;
use super::desired_state::{DesiredState, PoolsFile};
use super::error_codes::LEFT_ALONE;
use super::execute::hardware_tests::test_duration_warning;
use super::guarded_requests::{
    add_allocations_to_saved_plan, add_members_to_saved_plan, ids_to_release, is_in_service,
};
use super::nodes::ambiguity::{allow_partial_plan, ambiguity_warnings};
use super::nodes::check_cluster_access;
use super::nodes::drain_warnings::{drain_permission_warnings, unmanaged_pods_warning};
use super::nodes::former_members::keep_nodes_of_protected_machines;
use super::nodes::local_volumes::local_volume_warnings;
use super::observe::{add_just_allocated_members, read_snapshot};
use super::pause::{observe_pause_tag, pause_warning};
use super::plan_details::{
    add_replacement_causes, erasing_warnings, manual_power_warnings, read_deployments,
};
use super::planning_input::{Horizon, PlanningInput, build_planning_input, restore_user_cordons};
use super::preflight::{
    missing_images, resolve_images_and_sizes, undeclared_pools_error,
    unsupported_maas_feature_error,
};
use super::preview_view::PoolsPreview;
use super::protection::outlook::reallocation_race_risk;
use super::protection::plan::protection_problems;
use super::purpose::Purpose;
use super::reconcile_state::ReconcileState;
use super::release_limit::plan_without_repairs;
use super::skipped_machines::{exclusion_warnings, pending_step_warning, skipped_machine_warnings};
use super::snapshot::Snapshot;
use super::store::lease::ControllerId;
use super::store::list_members;
use super::store::member::Member;
use super::store::ownership::RELEASE_STATUSES;
use super::user_data::check_user_data;
use super::windows::{AwaitedWindow, schedule_of_plan};
use crate::inventory::forecast::MachineMoves;
use crate::plan::render::{describe_actions, format_count, timed_steps};
use crate::plan::run_cancellable;
use crate::plan::settings::PlannedSettings;
use crate::preflight::failed_login_checks;
use crate::problem::problems_from_error;
use crate::status::count;
use crate::{Check, CheckName, Preflight, Problem, Purpose as PlanPurpose, SavedPlan};

/// Adapts the engine's plan to machine pools. `hostnames` is keyed by system ID.
fn adapt_plan(plan: &mut Plan, file: &PoolsFile, hostnames: &BTreeMap<String, String>) {
    for step in &mut plan.steps {
        // The engine always plans a drain, but without Kubernetes there is nothing to drain.
        if file.document.kubernetes.is_none() {
            step.actions
                .retain(|it| !matches!(it.verb, Verb::Drain { .. }));
        }
        for why in &mut step.why {
            let id = why.facts.get("machine").and_then(|id| id.as_str());
            let pool = why.subject.split('/').nth(1);
            let pool = file
                .document
                .pools
                .iter()
                .find(|it| Some(&*it.name) == pool);
            if let Some((hostname, pool)) = id.and_then(|id| hostnames.get(id)).zip(pool) {
                why.facts.insert("hostname", hostname.as_str().into());
                why.facts.insert("image", pool.image.as_str().into());
            }
        }
    }
    for pool in &file.document.pools {
        let key = cluster_pool_key(&file.document.name, &pool.name);
        for risk in &mut plan.risks {
            // The engine suggests Expand First, which `same_machine` does not allow.
            if pool.same_machine && risk.code == Code::BelowSize && risk.path == key {
                "apply the change when the pool can run with fewer machines"
                    .clone_into(&mut risk.hint);
            }
        }
    }
    // The driver has no `max_steps` option.
    for blocker in plan
        .blockers
        .iter_mut()
        .filter(|it| it.code == Code::MaxSteps)
    {
        "apply the change in smaller parts, such as one pool at a time"
            .clone_into(&mut blocker.hint);
    }
}

pub(crate) fn preview_apply<'a>(
    ctx: &'a Context,
    file: &'a PoolsFile,
) -> BoxFuture<'a, Result<PoolsPreview, Error>> {
    preview_with_options(ctx, file, &Purpose::Apply, true, &[])
}

/// `adopted` are machines with the annotations that an adoption would write. They count as members.
pub(crate) fn preview_with_options<'a>(
    ctx: &'a Context,
    file: &'a PoolsFile,
    purpose: &Purpose,
    alternatives: bool,
    adopted: &'a [Member],
) -> BoxFuture<'a, Result<PoolsPreview, Error>> {
    let purpose = purpose.clone();
    Box::pin(async move {
        let file = &*resolve_images_and_sizes(ctx, file).await?;
        let desired = &DesiredState::from_file(file, purpose.clone())?;
        let spec = &desired.spec;
        let texts = file.user_data()?;
        let missing = missing_images(ctx, file).await?;
        let mut snapshot = read_snapshot(ctx, &spec.id, Some(spec)).await?;
        add_just_allocated_members(ctx, &file.document, &mut snapshot).await?;
        let mut snapshot = snapshot.or_other_users_pools();
        snapshot.add_annotated_members(adopted);
        let no_access = check_cluster_access(file, &mut snapshot).await?;
        keep_nodes_of_protected_machines(ctx, &mut snapshot).await?;
        let foreign = snapshot.other_owner_error();
        let unsupported = unsupported_maas_feature_error(ctx, &file.document).await?;
        if purpose.applies_document() {
            observe_pause_tag(ctx, &mut snapshot).await?;
        }
        let before = snapshot.to_status(None);

        let mut state = ReconcileState::default();
        state
            .recovery
            .restore_annotations(ctx, &mut snapshot, spec, false)
            .await?;
        let deployments = read_deployments(desired, &snapshot);
        state.memory.load(&snapshot);
        state
            .candidates
            .load_deploy_requirements(ctx, desired, &snapshot)
            .await?;
        state.protections.observe(ctx, desired, &snapshot).await?;
        let PlanningInput {
            world,
            restrictions,
        } = build_planning_input(ctx, desired, &snapshot, &state, Horizon::Preview);
        restrictions.apply(&mut state);
        let (mut world, mut plan) = simulate(world, alternatives).await?;
        if restore_user_cordons(&snapshot, &plan, &mut world) {
            (world, plan) = simulate(world, alternatives).await?;
        }
        allow_partial_plan(&snapshot, &mut plan);
        count_machines_in_other_resource_pools(ctx, &snapshot, &mut plan).await?;
        let decision = decide(&world);
        let released = ids_to_release(plan.steps.iter().flat_map(|step| &step.actions));
        let machines = before.machines.iter();
        let machines = machines.filter(|it| released.contains(&*it.system_id));
        let mut releases: Vec<String> = machines.map(|it| it.hostname.clone()).collect();
        releases.sort();
        let document = file.document.fingerprint(&texts);
        let name = &file.document.name;
        let agreement = SavedPlan::new(PlanPurpose::Apply, name, ctx.endpoints(), document)
            .with_document_sizes(&file.document_sizes);
        let is_released = |machine: &Member| released.contains(&*machine.system_id);
        let agreement = add_members_to_saved_plan(agreement, &snapshot, is_released);
        let mut agreement = add_allocations_to_saved_plan(agreement, &plan);
        agreement.add_settings(deployed_images(file, &agreement));
        agreement.add_settings(state.protections.removed_settings(&snapshot));
        let mut warnings: Vec<Problem> = snapshot.unknown_pool_warnings().collect();
        warnings.extend(snapshot.other_user_warnings());
        warnings.extend(pause_warning(&snapshot).filter(|_| purpose.applies_document()));
        let calendar = ctx.calendar(Some(&file.document));
        if let Some((calendar, openings)) =
            calendar.zip(world.desired.clusters[0].maintenance_windows.as_ref())
        {
            plan.schedule = schedule_of_plan(calendar, openings, &plan, world.now_ms, world.now_ms);
        }
        let opens_ms = plan.schedule.as_ref().and_then(|it| it.waits_until_ms);
        ctx.forecast
            .propose(|| match opens_ms.is_some() || snapshot.is_paused() {
                // The run fails at once, so the later documents cannot rely on it.
                true => MachineMoves::default(),
                false => machine_moves(&plan),
            });
        warnings.extend(AwaitedWindow::new(calendar, opens_ms).map(|it| it.to_warning()));
        warnings.extend(skipped_machine_warnings(&decision));
        warnings.extend(exclusion_warnings(&plan, &world, name));
        warnings.extend(
            snapshot
                .member_machines()
                .filter_map(|it| pending_step_warning(it, snapshot.at_ms)),
        );
        warnings.extend(ambiguity_warnings(&snapshot));
        warnings.extend(test_duration_warning(&file.document, &plan));
        let ignored = check_user_data(file, &texts, &plan, &world).into_iter();
        let (unusable, ignored): (Vec<Problem>, Vec<Problem>) =
            ignored.partition(Problem::is_error);
        let has_other_work = plan.feasible && !plan.steps.is_empty();
        let protections = &state.protections;
        let problems = protection_problems(file, &snapshot, protections, &released, has_other_work);
        let (lost, at_risk): (Vec<Problem>, Vec<Problem>) =
            problems.into_iter().partition(Problem::is_error);
        // The engine's own warning about a skipped machine has neither the cause nor the remedy.
        let is_held = |warning: &Problem| {
            let mut held = protections.held().iter();
            held.any(|it| it.args.get("machine") == warning.args.get("machine"))
        };
        warnings.retain(|it| it.code != LEFT_ALONE || !is_held(it));
        warnings.extend(ignored.into_iter().chain(at_risk));
        warnings.extend(unmanaged_pods_warning(&snapshot, &releases).await?);
        warnings.extend(local_volume_warnings(&snapshot, &file.document, &releases).await?);
        warnings.extend(manual_power_warnings(&plan, &snapshot));
        warnings.extend(erasing_warnings(&snapshot));
        warnings.extend(drain_permission_warnings(&snapshot, &releases).await?);
        // An empty plan releases no machine, so it has no such risk.
        let risk = reallocation_race_risk(&file.document);
        plan.risks.extend(risk.filter(|_| !plan.steps.is_empty()));
        let hostnames = snapshot.machines().iter();
        let hostnames = hostnames.map(|it| (it.system_id.clone(), it.hostname.clone()));
        let members = snapshot.members();
        let nodes =
            members.filter_map(|(it, owner)| Some((owner.node.clone()?, it.hostname.clone())));
        let hostnames = hostnames.chain(nodes).collect();
        adapt_plan(&mut plan, file, &hostnames);
        add_replacement_causes(&mut plan, &file.document, &texts, &deployments);
        let steps = timed_steps(&plan, &describe_actions(&plan, &hostnames));
        let blockers = plan.blockers.iter().map(|finding| {
            let mut pools = file.document.pools.iter();
            let index = pools.position(|it| cluster_pool_key(name, &it.name) == finding.path);
            let path = index.map_or(finding.path.clone(), |index| format!("/pools/{index}/size"));
            Problem::from(finding.clone())
                .with_path(path)
                .with_position(&file.positions)
        });
        let missing = missing.into_iter().chain(unsupported).chain(no_access);
        let missing = missing.chain(foreign).chain(unusable);
        let missing = missing.chain(undeclared_pools_error(file, &snapshot));
        let mut blockers: Vec<Problem> = missing.chain(lost).chain(blockers).collect();
        state.candidates.add_unusable_reasons(&mut blockers);
        let feasible = plan.feasible && blockers.is_empty();
        let in_use = count(snapshot.member_machines().filter(|it| is_in_service(it)));
        let limited = plan_without_repairs(&agreement, &snapshot);
        let max_lost = file.document.max_lost;
        warnings.extend(ctx.limits.limit_warning(Some(&limited), in_use, max_lost));
        Ok(PoolsPreview {
            name: file.document.name.clone(),
            feasible,
            in_use,
            agreement: feasible.then(|| agreement.sort_and_compute_id()),
            releases,
            got_by: describe_existing_machines(&snapshot),
            blockers,
            warnings,
            steps,
            plan,
        })
    })
}

/// Returns the image of each pool that allocates machines, by the name that MAAS resolved it to.
fn deployed_images(file: &PoolsFile, agreement: &SavedPlan) -> PlannedSettings {
    let mut settings = PlannedSettings::default();
    let pools = file.document.pools.iter();
    for pool in pools.filter(|it| agreement.taken.contains_key(&it.name)) {
        settings.set(format!("pools/{}/image", pool.name), &pool.image);
    }
    settings
}

fn machine_moves(plan: &Plan) -> MachineMoves {
    let mut moves = MachineMoves::default();
    for action in plan.steps.iter().flat_map(|step| &step.actions) {
        match &action.verb {
            Verb::Allocate { system_id, .. } => moves.allocate(system_id),
            Verb::Release { system_id, .. } => moves.release(system_id),
            _ => {}
        }
    }
    moves
}

/// Runs the engine's preview, on another thread if it may take long.
async fn simulate(world: World, alternatives: bool) -> Result<(World, Plan), Error> {
    const QUICK_PLAN_MACHINES: usize = 50;
    let options = PreviewOptions {
        alternatives,
        ..PreviewOptions::sized_for(&world, None)
    };
    if world.observed.machines.len() <= QUICK_PLAN_MACHINES {
        let plan = preview(&world, None, &options);
        return Ok((world, plan));
    }
    run_cancellable(move |is_cancelled| {
        let plan = preview_cancellable(&world, None, &options, is_cancelled);
        (world, plan)
    })
    .await
}

/// Adds the Ready machines outside the document's resource pools, which a snapshot omits, to the exclusion counts of
/// capacity errors. Makes no request unless the plan has such an error.
async fn count_machines_in_other_resource_pools(
    ctx: &Context,
    snapshot: &Snapshot,
    plan: &mut Plan,
) -> Result<(), Error> {
    let blockers = plan.blockers.iter_mut();
    let shortages = Vec::from_iter(blockers.filter(|it| it.args["excluded_by"].is_object()));
    if shortages.is_empty() {
        return Ok(());
    }
    let ready = list_members(ctx, &MachineFilter::new().status([NodeStatus::Ready])).await?;
    let is_omitted = |id: &str| snapshot.machine(id).is_none() && !ctx.forecast.is_allocated(id);
    let omitted = count(ready.iter().filter(|it| is_omitted(&it.system_id)));
    for shortage in shortages.into_iter().filter(|_| omitted > 0) {
        let mut counts = shortage.args["excluded_by"].clone();
        let counted = counts["resource_pool"].as_u64().unwrap_or(0);
        counts["resource_pool"] = (counted + u64::from(omitted)).into();
        shortage.args.insert("excluded_by", counts);
    }
    Ok(())
}

pub(crate) async fn check_document(ctx: &Context, file: &PoolsFile) -> Preflight {
    let checks = match preview_apply(ctx, file).await {
        Ok(preview) => {
            let got_by = preview.got_by.iter().map(|got_by| format!("; {got_by}"));
            let headline = preview.view(false).summary + &got_by.collect::<String>();
            let mut problems = preview.blockers;
            problems.extend(preview.warnings);
            vec![Check::new(CheckName::Plan, headline, problems)]
        }
        Err(error) if error.kind() == ErrorKind::InvalidInput => {
            let problems = problems_from_error(&error);
            vec![Check::new(CheckName::Document, "invalid", problems)]
        }
        Err(error) => failed_login_checks(CheckName::MaasServer, CheckName::MaasKey, &error),
    };
    Preflight::from_checks(checks, None)
}

/// Describes who allocated the oldest member, in case the user does not know that pools with this name exist.
fn describe_existing_machines(snapshot: &Snapshot) -> Option<String> {
    let created = |machine: &&Member| machine.created.at_ms();
    let is_staying = |machine: &&Member| !RELEASE_STATUSES.contains(&machine.status);
    let members: Vec<&Member> = snapshot.member_machines().filter(is_staying).collect();
    let age = |machine: &&Member| (created(machine), machine.system_id.clone());
    let first = members.iter().copied().min_by_key(age)?;
    let machines = format_count(members.len(), "machine");
    let verb = if first.adopted.is_set() {
        "adopted"
    } else {
        "allocated"
    };
    let mut text = format!("{} already has {machines}, {verb}", snapshot.name);
    if let Some(owner) = &first.owner {
        text.push_str(&format!(" by {owner}"));
    }
    let controller = first.controller.as_deref().and_then(ControllerId::parse);
    let host = controller.and_then(|it| Some(it.instance.split_once('/')?.0.to_owned()));
    if let Some(host) = host.filter(|host| !host.is_empty()) {
        text.push_str(&format!(" from {host}"));
    }
    if let Some(at) = created(&first) {
        text.push_str(&format!(" at {}", moment_text(at)));
    }
    Some(text)
}
