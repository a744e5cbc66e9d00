//! Previews and checks of a machine pools document.

pub(crate) mod details;
pub(crate) mod drain_warnings;

pub(crate) mod protection;
pub(crate) mod report;
pub(crate) mod view;

use futures_util::future::BoxFuture;
use lifecycle_core::{
    Action, Constraint, Erase, Plan, PreviewOptions, Verb, World, arg, preview, preview_cancellable,
};
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use self::details::allow_partial_plan;
use self::report::PreviewReport;
use self::view::PoolsPreview;
use super::preflight::{
    blame_unknown_resource_pools, check_cluster_access, resolve_images_and_sizes,
    unsupported_maas_feature_error,
};
use super::recovery::is_refusal;
use super::rights::find_missing_right;
use crate::gate::Assessment;
use crate::inventory::forecast::MachineMoves;
use crate::inventory::region_erasure::expected_erasure;
use crate::plan::run_cancellable;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::purpose::Purpose;
use crate::pools::execute::state::ReconcileState;
use crate::pools::observe::deploy_obstacles::{find_missing_images, find_unusable_secrets};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::{Observer, Scope};
use crate::pools::plan::history::Horizon;
use crate::pools::plan::input::build_planning_input;
use crate::pools::plan::windows::schedule_of_plan;
use crate::pools::store::list_members;
use crate::pools::store::member::Member;
use crate::preflight::failed_login_checks;
use crate::problem::problems_from_error;
use crate::status::count;
use crate::{Check, CheckName, Preflight, Problem};

/// Whether a preview also simulates the opposite rolling update strategy, and one more spare machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Alternatives {
    Simulate,
    Skip,
}

pub(crate) fn preview_apply<'a>(
    ctx: &'a Context,
    file: &'a PoolsDocument,
) -> BoxFuture<'a, Result<PoolsPreview, Error>> {
    Box::pin(async { Ok(assess_apply(ctx, file).await?.preview) })
}

pub(crate) fn assess_apply<'a>(
    ctx: &'a Context,
    file: &'a PoolsDocument,
) -> BoxFuture<'a, Result<Assessment<PoolsPreview>, Error>> {
    assess_with_options(ctx, file, &Purpose::Apply, Alternatives::Simulate, &[])
}

/// `adopted` are machines with the annotations that an adoption would write. They count as members.
pub(crate) fn assess_with_options<'a>(
    ctx: &'a Context,
    file: &'a PoolsDocument,
    purpose: &Purpose,
    alternatives: Alternatives,
    adopted: &'a [Member],
) -> BoxFuture<'a, Result<Assessment<PoolsPreview>, Error>> {
    let purpose = purpose.clone();
    Box::pin(async move {
        let ctx = &ctx.for_command();
        let file = &*resolve_images_and_sizes(ctx, file).await?;
        let desired = &DesiredState::from_file(file, purpose)?;

        let mut obstacles = find_missing_images(ctx, desired).await?;
        obstacles.extend(find_unusable_secrets(ctx, desired));

        let mut state = Box::<ReconcileState>::default();
        state.observer = *Observer::new(Scope::Preview);
        let (snapshot, blockers) = Box::pin(observe_for_preview(
            ctx,
            file,
            desired,
            &mut state.observer,
            adopted,
        ))
        .await?;

        state.memory.load(&snapshot);
        if let Some(approved) = &ctx.limits.agreement {
            state.candidates.follow_saved_plan(approved);
        }

        let input = build_planning_input(
            ctx,
            desired,
            &snapshot,
            state.history(snapshot.at_ms),
            Horizon::Preview,
        );
        state.set_restrictions(input.restrictions);
        let (mut world, mut plan) = simulate(input.world, alternatives).await?;
        let mut actions = plan.steps.iter().flat_map(|step| &step.actions);
        if actions.any(|action| {
            matches!(
                action.verb,
                Verb::Release {
                    erase: Erase::None,
                    ..
                }
            )
        }) {
            world.policy.region_erase = expected_erasure(&ctx.maas).await;
            if world.policy.region_erase != Erase::None {
                (world, plan) = simulate(world, alternatives).await?;
            }
        }

        allow_partial_plan(&snapshot, &mut plan);
        count_machines_in_other_resource_pools(ctx, &snapshot, &mut plan).await?;

        let calendar = ctx.calendar(Some(&file.document));
        if let Some((calendar, openings)) =
            calendar.zip(world.desired.clusters[0].maintenance_windows.as_ref())
        {
            plan.schedule = schedule_of_plan(calendar, openings, &plan, world.now_ms, world.now_ms);
        }

        let opens_ms = plan
            .schedule
            .as_ref()
            .and_then(|schedule| schedule.waits_until_ms);
        ctx.forecast.propose(|| {
            // A run fails at a pause and at a closed window, so the later documents cannot rely on its releases.
            let actions = plan.steps.iter().flat_map(|step| &step.actions);
            let is_disruptive =
                |action: &Action| matches!(action.verb, Verb::Drain { .. } | Verb::Release { .. });
            let must_wait = |action: &Action| {
                snapshot.is_paused() || opens_ms.is_some() && is_disruptive(action)
            };
            machine_moves(actions.take_while(|action| !must_wait(action)))
        });

        let report = PreviewReport {
            ctx,
            file,
            desired,
            snapshot: &snapshot,
            world: &world,
            state,
        };
        Box::pin(report.build(plan, blockers, obstacles)).await
    })
}

/// Observes the pools as a run does, without the ready checks. Also returns the blockers that need no plan.
async fn observe_for_preview(
    ctx: &Context,
    file: &PoolsDocument,
    desired: &DesiredState,
    observer: &mut Observer,
    adopted: &[Member],
) -> Result<(Snapshot, Vec<Problem>), Error> {
    let mut blockers = Vec::from_iter(unsupported_maas_feature_error(ctx, file).await?);

    let mut snapshot = match observer.read_machines(ctx, desired).await {
        Ok(snapshot) => snapshot,
        Err(error) => return Err(blame_unknown_resource_pools(ctx, file, error).await),
    };
    snapshot.add_annotated_members(adopted);
    if !desired.purpose.is_deletion() {
        let missing = Box::pin(find_missing_right(ctx, &file.document, &snapshot)).await?;
        blockers.extend(missing.as_ref().map(Problem::from_error));
    }
    blockers.extend(check_cluster_access(ctx, file, desired, observer, &mut snapshot).await?);
    blockers.extend(snapshot.other_owner_error());
    observer.read_constraints(ctx, desired, &snapshot).await?;
    Ok((snapshot, blockers))
}

fn machine_moves<'a>(actions: impl Iterator<Item = &'a Action>) -> MachineMoves {
    let mut moves = MachineMoves::default();
    for action in actions {
        match &action.verb {
            Verb::Allocate { system_id, .. } => moves.allocate(system_id),
            Verb::Release { system_id, .. } => moves.release(system_id),
            _ => {}
        }
    }
    moves
}

/// Runs the engine's preview, on another thread if it may take long.
async fn simulate(world: World, alternatives: Alternatives) -> Result<(World, Plan), Error> {
    const QUICK_PLAN_MACHINES: usize = 50;
    let mut options = PreviewOptions::sized_for(&world, None);
    options.alternatives = alternatives == Alternatives::Simulate;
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
    let shortages: Vec<_> = blockers
        .filter(|blocker| blocker.args.has(arg::EXCLUDED_BY))
        .collect();
    if shortages.is_empty() {
        return Ok(());
    }

    let ready = list_members(ctx, &MachineFilter::new().status([NodeStatus::Ready])).await?;
    let is_omitted = |id: &str| snapshot.machine(id).is_none() && !ctx.forecast.is_allocated(id);
    let omitted = count(
        ready
            .iter()
            .filter(|machine| is_omitted(&machine.system_id)),
    );
    if omitted == 0 {
        return Ok(());
    }

    for shortage in shortages {
        let mut counts = shortage.args.read(arg::EXCLUDED_BY).unwrap_or_default();
        *counts.entry(Constraint::ResourcePool).or_default() += omitted;
        shortage.args.set(arg::EXCLUDED_BY, counts);
    }
    Ok(())
}

pub(crate) async fn check_document(ctx: &Context, file: &PoolsDocument) -> Preflight {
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
        Err(error) if is_refusal(&error) && error.kind() != ErrorKind::Forbidden => {
            vec![Check::new(
                CheckName::Plan,
                "blocked",
                problems_from_error(&error),
            )]
        }
        Err(error) => failed_login_checks(CheckName::MaasServer, CheckName::MaasKey, &error),
    };
    Preflight::from_checks(checks, None)
}
