//! The phases of one tick of the reconcile loop, and the reconciler that runs them until the pools are up to date.
//!
//! The order of requests matters to concurrent controllers: change it only with `make prove`.

use lifecycle_core::repair::Membership;
use lifecycle_core::{Decision, Millis, State, World, decide, ms_of};
use maas_client::NodeStatus;
use sdk_transport::{Clock, Error, ErrorKind, Suggestion::Retry, message};

use super::context::{Context, is_worth_retrying};
use super::desired_state::DesiredState;
use super::error_codes::STUCK;
use super::execute::Executor;
use super::execute::release::{
    drop_drain_lease, release_machines_of_deleted_pools, renew_drain_leases,
};
use super::guarded_requests::{Guard, ids_to_release};
use super::machine_lists::Activity;
use super::observe::Tick;
use super::planning_input::{build_planning_input, restrict_machines, spec_at_current_size};
use super::reconcile_state::ReconcileState;
use super::repair::execute::execute_repairs;
use super::repair::observation::refresh_power_states;
use super::repair::state::{Repairs, count_missing_machines};
use super::size_overrides::{apply_size_overrides, save_size_overrides};
use super::snapshot::Snapshot;
use super::store::annotations::to_resource_owner;
use super::store::lease::find_releases_by_other_controllers;
use super::store::state_recovery::restore_member_records;
use super::user_data::skip_bad_user_data_actions;
use crate::inventory::convert_machine_status;
use crate::problem::problems_to_error;
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, reconcile};
use crate::status::count;
use crate::{Look, Resource, WatchOptions};

/// An operation fails as stuck after this many consecutive ticks without progress.
const MAX_IDLE_TICKS: u32 = 3;
/// The machines are read after this many poll intervals, even without an event.
const MAX_QUIET_INTERVALS: u32 = 6;
/// How often events are polled in one interval while a machine is returning to its `same_machine` pool.
const EVENT_CHECKS_PER_INTERVAL: u32 = 20;
/// MAAS is read again if the ready checks take longer than this.
const STALE_SNAPSHOT_MS: Millis = 60_000;

pub(super) struct TickPlan {
    snapshot: Snapshot,
    world: World,
    pub(super) decision: Decision,
    pub(super) status: Look,
    pub(super) is_done: bool,
    pub(super) is_progressing: bool,
    /// Whether pods are leaving a node. MAAS has no events for that.
    is_draining: bool,
    /// The reason why a repair could not replace a machine in this tick.
    user_data_error: Option<Error>,
}

impl TickPlan {
    pub(super) fn is_waiting_for_maas(&self) -> bool {
        self.is_progressing && !self.is_draining && self.decision.actions.is_empty()
    }

    pub(super) fn has_pool_size_changed(&self, desired: &DesiredState) -> bool {
        desired.document.clone().is_some_and(|mut document| {
            apply_size_overrides(&self.snapshot, &mut document, &desired.document_sizes)
        })
    }

    pub(super) fn take_blocking_error(&mut self, state: &mut ReconcileState) -> Option<Error> {
        let held = state.protections.held();
        let held = (!held.is_empty()).then(|| problems_to_error(held));
        let error = state.limiter.take_blocking_error();
        error.or(self.user_data_error.take()).or(held)
    }
}

/// Starts a tick. Cancels the drains whose `before_release` hook has failed, before the machines are read.
pub(super) async fn cancel_vetoed_drains(
    ctx: &Context,
    desired: &DesiredState,
    state: &mut ReconcileState,
    report: &Reporter,
) {
    state.lease.set_document_hash(&desired.fingerprint);
    state.repairs.load_policies(desired);
    for system_id in state.hooks.take_releases_vetoed_by_hooks() {
        // If this fails, the engine checks again whether the machine may be released.
        drop(drop_drain_lease(ctx, &system_id, &mut state.lease, report).await);
    }
}

/// Restores lost annotations, and makes the revisions in a snapshot comparable with the desired state.
async fn restore_annotations_and_revisions(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
    state: &mut ReconcileState,
) -> Result<(), Error> {
    if let Some(document) = &desired.document {
        let recovery = &mut state.recovery;
        Box::pin(recovery.restore_annotations(ctx, snapshot, &desired.spec, true)).await?;
        snapshot.unify_equivalent_revisions(&desired.revisions);
        snapshot.mark_machines_with_wrong_image_outdated(document);
        if state.repairs.is_repair_only() {
            snapshot.treat_members_as_up_to_date(&desired.spec);
        }
    }
    state.lease.track_unannotated_machines(snapshot);
    Ok(())
}

/// The `sync` phase: restores annotations, detects other controllers, renews leases and completes the snapshot.
pub(super) async fn sync_annotations(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<(), Error> {
    let restore = restore_annotations_and_revisions(ctx, desired, snapshot, state);
    Box::pin(restore).await?;
    state.observer.update_has_had_members(snapshot);
    for warning in snapshot.foreign.warnings(&snapshot.name) {
        state.reported.warn(warning, report);
    }
    if desired.document.is_some() {
        snapshot.check_not_paused()?;
        for warning in snapshot.unknown_pool_warnings() {
            state.reported.warn(warning, report);
        }
    }
    // This read follows the recovery, which determines the members.
    let mut departed = state.observer.take_machines_that_left_pools(snapshot);
    departed.retain(|(id, _)| !state.releases.forget_released_machine(id));
    let releases = Box::pin(find_releases_by_other_controllers(ctx, snapshot, departed)).await?;
    let lease = &mut state.lease;
    lease.detect_other_controllers(desired, snapshot, releases, report)?;
    let tick = Tick::new(ctx, desired, snapshot, report);
    Box::pin(renew_drain_leases(tick, lease)).await?;
    state.memory.load(snapshot);
    // The remaining reads follow the renewal, because ready checks can be slow and must not delay it.
    Box::pin(refresh_power_states(ctx, snapshot)).await;
    Box::pin(observe_readiness(ctx, desired, snapshot, state, report)).await?;
    Box::pin(state.repairs.observe(ctx, desired, snapshot)).await?;
    Box::pin(sync_protection(ctx, desired, snapshot, state, report)).await?;
    let is_member = |id: &str| snapshot.owners.contains_key(id);
    state.hooks.forget_former_members(is_member);
    state.candidates.forget_former_members(is_member);
    state.releases.forget_former_members(is_member);
    state.memory.load_provisioned_time(snapshot);
    if let Some(document) = &desired.document {
        let (mut spec, repairs) = (desired.spec.clone(), &state.repairs);
        spec.workers
            .retain(|pool| repairs.is_pool_in_scope(Some(&pool.id)));
        let candidates = &mut state.candidates;
        Box::pin(candidates.load_deploy_requirements(ctx, document, &spec, snapshot)).await?;
    }
    Ok(())
}

/// Stores the members' protection, and hides the kept disks of released machines before any pool can allocate them.
async fn sync_protection(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<(), Error> {
    let (protections, spec) = (&mut state.protections, &desired.spec);
    protections
        .observe(ctx, &desired.protection, spec, snapshot)
        .await?;
    let mut changed = Vec::new();
    if let Some(document) = &desired.document {
        for warning in protections.removal_warnings(snapshot).into_values() {
            state.reported.warn(warning, report);
        }
        changed = protections.store(ctx, snapshot).await?;
        if !state.repairs.is_repair_only() {
            changed.extend(restore_member_records(ctx, snapshot, document).await?);
        }
    }
    let (untagged, warnings) = protections.finish_releases(ctx, spec, snapshot).await?;
    for warning in warnings {
        state.reported.warn(warning, report);
    }
    let cache = &mut state.observer.cache;
    cache.mark_changed(changed.into_iter().chain(untagged));
    Ok(())
}

/// Adds the Kubernetes Nodes and the results of ready checks to a snapshot. Reads MAAS again if that took long.
async fn observe_readiness(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<(), Error> {
    let started_ms = report.now_ms();
    let (drains, readiness) = (&mut state.drains, &mut state.readiness);
    let tick = Tick::new(ctx, desired, snapshot, report);
    snapshot.workers = drains.observe_nodes(tick, &mut state.reported).await?;
    let tick = Tick::new(ctx, desired, snapshot, report);
    let repaired_pools = state.repairs.policies.keys().cloned().collect();
    let checks = readiness.find_unready_members(tick, &mut state.hooks, &repaired_pools);
    snapshot.unready = checks.await;
    if report.now_ms() - started_ms > STALE_SNAPSHOT_MS {
        let fresh = Box::pin(state.observer.read_snapshot(ctx, desired)).await?;
        let stale = std::mem::replace(snapshot, fresh);
        let restore = restore_annotations_and_revisions(ctx, desired, snapshot, state);
        Box::pin(restore).await?;
        let checked = stale.running_ids();
        (snapshot.unready, snapshot.workers) = (stale.unready, stale.workers);
        if desired.document.is_some() {
            snapshot.mark_unchecked_machines_unready(&checked);
        }
    }
    snapshot.has_ready_results = true;
    Ok(())
}

/// The `plan` phase: runs the engine. Performs no I/O.
pub(super) fn plan_next_actions(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: Snapshot,
    state: &mut ReconcileState,
) -> Box<TickPlan> {
    state.repairs.plan(desired, &snapshot);
    let (document, is_repair_only) = (desired.document.as_ref(), state.repairs.is_repair_only());
    let spec = match is_repair_only {
        true => spec_at_current_size(desired, &snapshot),
        false => desired.spec.clone(),
    };
    let mut world = build_planning_input(&snapshot, ctx, spec, state);
    state.repairs.hide_out_of_scope_pools(&mut world);
    restrict_machines(document, &snapshot, state, &mut world);
    let up_to_date = count(world.observed.nodes.iter().filter(|node| {
        let pool = desired.spec.pool(&node.pool);
        node.ready.is_true() && pool.is_some_and(|it| node.revision.as_ref() == Some(&it.revision))
    }));
    let limiter = &mut state.limiter;
    let decision = match is_repair_only {
        true => decide(&world),
        false => limiter.plan_within_limit(&ctx.limits, desired, &snapshot, &mut world),
    };
    let awaits_redeploy = is_protected_member_being_released(&snapshot, &decision, state);
    state.observer.set_plan_summary(up_to_date, awaits_redeploy);
    state.memory.update(&decision, &snapshot);
    let cluster = decision.status.clusters.get(&desired.spec.id);
    let status = snapshot.to_status(cluster.map(|cluster| cluster.state.to_string()));
    let is_running = cluster.is_some_and(|cluster| cluster.state == State::Running);
    let is_reached = match document {
        Some(_) if is_repair_only => {
            count_missing_machines(desired, &snapshot, &state.repairs) == 0
                && are_pools_converged(&snapshot, state)
        }
        Some(_) => is_running && are_pools_converged(&snapshot, state),
        None => status.machines.is_empty() && snapshot.retiring.is_empty(),
    };
    let is_done = is_reached && !state.limiter.is_exceeded() && state.protections.held().is_empty();
    let is_busy = || {
        let mut machines = snapshot.member_machines();
        state.has_pending_work(ctx, snapshot.at_ms)
            || machines.any(|it| is_transitional_status(it.status))
    };
    let has_changed = !status.changes(state.observer.last_status()).is_empty();
    Box::new(TickPlan {
        is_progressing: has_changed || !is_done && is_busy(),
        snapshot,
        world,
        decision,
        status,
        is_done,
        is_draining: false,
        user_data_error: None,
    })
}

/// Whether a machine is about to become Ready that its pool must allocate, or whose disks it must hide, at once.
fn is_protected_member_being_released(
    snapshot: &Snapshot,
    decision: &Decision,
    state: &ReconcileState,
) -> bool {
    let released = ids_to_release(&decision.actions);
    snapshot.members().any(|(machine, owner)| {
        let is_returning = convert_machine_status(machine.status).is_returning()
            || released.contains(&*machine.system_id);
        let is_protected = |pool: &String| state.protections.of(machine, pool).same_machine;
        is_returning && owner.pool.as_ref().is_some_and(is_protected)
    })
}

/// Whether all members are ready, and no hook, repair or Node deletion is outstanding.
fn are_pools_converged(snapshot: &Snapshot, state: &ReconcileState) -> bool {
    let is_ready = snapshot.members().all(|(machine, owner)| {
        let is_settled = match state.repairs.is_repair_only() {
            // The repair state machine decides whether an unhealthy machine is worth waiting for.
            true => snapshot.pool_membership_state(machine) == Membership::InService,
            false => snapshot.to_node_status(machine, owner).ready,
        };
        is_settled
            || snapshot.is_in_maintenance(machine)
            || !state.repairs.is_pool_in_scope(owner.pool.as_ref())
    });
    is_ready
        && !state.hooks.has_pending_hooks(snapshot.at_ms)
        && !snapshot.has_orphaned_nodes()
        && !state.repairs.is_pending()
}

/// Stores the engine's memory and the pool sizes in MAAS, then reports the changes since the last tick.
pub(super) async fn persist_state(
    ctx: &Context,
    desired: &DesiredState,
    plan: &TickPlan,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<(), Error> {
    state.memory.save(ctx, &plan.snapshot).await?;
    save_size_overrides(ctx, desired, &plan.snapshot).await?;
    // A continuous operation is always interrupted eventually, so its machines are not reported as leftovers.
    if !ctx.is_continuous() {
        let machines = plan.snapshot.members().map(|(machine, owner)| {
            let id = Some(machine.system_id.clone());
            Resource::machine(&machine.hostname, id).with_owner(to_resource_owner(owner))
        });
        report.update_created_resources(|created| created.put_all(machines.collect()));
    }
    state
        .observer
        .report_changes(&plan.status, &plan.decision, report);
    Ok(())
}

/// The `execute` phase: runs repairs and the engine's actions, and drains Kubernetes Nodes.
pub(super) async fn execute_plan(
    ctx: &Context,
    desired: &DesiredState,
    plan: &mut TickPlan,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<(), Error> {
    let (snapshot, decision) = (&plan.snapshot, &mut plan.decision);
    let tick = Tick::new(ctx, desired, snapshot, report);
    if desired.document.is_some() {
        Box::pin(Executor::new(tick, state).handle_failed_tests()).await?;
    }
    let (repairs, reported) = (&mut state.repairs, &mut state.reported);
    Box::pin(execute_repairs(tick, repairs, reported)).await?;
    let (drift, actions) = (&mut state.drift, &mut decision.actions);
    drift.drop_unapproved_actions(actions, Guard::new(ctx), snapshot, &desired.spec);
    if state.repairs.is_repair_only() {
        plan.user_data_error = skip_bad_user_data_actions(desired, actions);
    }
    if !plan.is_done {
        let mut executor = Executor::new(tick, state);
        plan.is_progressing |= Box::pin(executor.execute_actions(decision, &plan.world)).await?;
    }
    let (drains, reported) = (&mut state.drains, &mut state.reported);
    plan.is_draining = Box::pin(drains.drain_workers(tick, decision, reported)).await?;
    plan.is_progressing |= plan.is_draining;
    let activity = match (plan.is_done, plan.is_progressing) {
        (true, _) => Activity::AtRest,
        (false, true) => Activity::Changing,
        (false, false) => Activity::Blocked,
    };
    let targets = decision
        .actions
        .iter()
        .filter_map(|it| snapshot.machine_for_action(it));
    let changing = snapshot
        .changing_machines()
        .chain(targets)
        .map(|it| &it.system_id);
    state.observer.cache.set_activity(
        activity,
        changing.chain(state.repairs.changing_machines()).cloned(),
    );
    Ok(())
}

/// Sleeps until the next tick, while hooks and repairs run. If only MAAS has work to do, its events end the sleep.
pub(super) async fn sleep_until_next_poll(
    ctx: &Context,
    is_waiting_for_maas: bool,
    state: &mut ReconcileState,
    report: &Reporter,
) {
    // Any MAAS user can allocate a returning machine as soon as it is Ready, so check for that often.
    let awaits_redeploy = state.observer.awaits_redeploy();
    let checks = match awaits_redeploy {
        true => EVENT_CHECKS_PER_INTERVAL,
        false => 1,
    };
    for _ in 0..MAX_QUIET_INTERVALS {
        let has_work = state.has_pending_work(ctx, report.now_ms()) || state.repairs.is_pending();
        let must_poll = has_work || !is_waiting_for_maas;
        for _ in 0..checks {
            let interval = ctx.watch.poll_interval() / checks;
            let sleep = state.repairs.sleep(&ctx.clock, interval);
            state.hooks.run_hooks_during_sleep(sleep, report).await;
            if must_poll && !awaits_redeploy {
                return;
            }
            let changed = state.observer.cache.poll_events(&ctx.maas).await;
            let mut members = state.observer.last_status().machines.iter();
            if changed.map_or(true, |ids| members.any(|it| ids.contains(&it.system_id))) {
                return;
            }
        }
        if must_poll {
            return;
        }
    }
}

/// Reconciles machine pools with a fixed desired state, for `apply`, `delete` and a single `repair`.
pub(super) struct PoolsReconciler<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    state: ReconcileState,
    last_plan: Option<Box<TickPlan>>,
    idle_ticks: u32,
}

impl<'a> PoolsReconciler<'a> {
    pub(super) fn new(ctx: &'a Context, desired: &'a DesiredState, state: ReconcileState) -> Self {
        Self {
            ctx,
            desired,
            state,
            last_plan: None,
            idle_ticks: 0,
        }
    }

    /// Runs until the desired state is reached, and returns the last plan.
    pub(super) async fn run(&mut self, report: &Reporter) -> Result<Box<TickPlan>, Error> {
        let (ctx, desired) = (self.ctx, self.desired);
        let outcome = Box::pin(reconcile(self, &ctx.clock, &ctx.watch, report)).await;
        if outcome.is_err() && self.state.lease.are_pools_deleted_by_other() {
            let (lease, releases) = (&mut self.state.lease, &mut self.state.releases);
            let cleanup = release_machines_of_deleted_pools(ctx, desired, lease, releases, report);
            if let Err(error) = Box::pin(cleanup).await {
                report.report_poll_failure(&error);
            }
        }
        outcome?;
        let mut plan = self.last_plan.take().ok_or_else(|| self.timeout_error())?;
        let state = &mut self.state;
        Box::pin(execute_plan(ctx, desired, &mut plan, state, report)).await?;
        Ok(plan)
    }

    pub(super) async fn repair(mut self, report: &Reporter) -> Result<Repairs, Error> {
        self.run(report).await?;
        Ok(self.state.repairs)
    }
}

impl Reconciler for PoolsReconciler<'_> {
    type Observation = Box<Snapshot>;
    type Step = Box<TickPlan>;

    async fn before_observe(&mut self, report: &Reporter) -> Result<(), Error> {
        self.last_plan = None;
        let state = &mut self.state;
        Box::pin(cancel_vetoed_drains(self.ctx, self.desired, state, report)).await;
        Ok(())
    }

    async fn observe(&mut self, _: &Reporter) -> Result<Box<Snapshot>, Error> {
        let snapshot = self.state.observer.read_snapshot(self.ctx, self.desired);
        Box::pin(snapshot).await.map(Box::new)
    }

    async fn sync(
        &mut self,
        mut snapshot: Box<Snapshot>,
        report: &Reporter,
    ) -> Result<Box<Snapshot>, Error> {
        let (ctx, desired, state) = (self.ctx, self.desired, &mut self.state);
        Box::pin(sync_annotations(ctx, desired, &mut snapshot, state, report)).await?;
        Ok(snapshot)
    }

    fn plan(&mut self, snapshot: Box<Snapshot>) -> Result<Next<Self::Step>, Error> {
        let plan = plan_next_actions(self.ctx, self.desired, *snapshot, &mut self.state);
        if plan.is_done {
            self.last_plan = Some(plan);
            return Ok(Next::Done);
        }
        Ok(Next::Execute(plan))
    }

    async fn after_plan(
        &mut self,
        next: Next<Self::Step>,
        report: &Reporter,
    ) -> Result<Next<Self::Step>, Error> {
        // If persisting fails, the final plan is dropped, so that the next tick starts without waiting for events.
        let final_plan = self.last_plan.take();
        if let (Next::Execute(plan), _) | (_, Some(plan)) = (&next, &final_plan) {
            let state = &mut self.state;
            Box::pin(persist_state(self.ctx, self.desired, plan, state, report)).await?;
        }
        self.last_plan = final_plan;
        Ok(next)
    }

    async fn execute(&mut self, mut plan: Self::Step, report: &Reporter) -> Result<Requeue, Error> {
        let (ctx, desired, state) = (self.ctx, self.desired, &mut self.state);
        Box::pin(execute_plan(ctx, desired, &mut plan, state, report)).await?;
        // A repair would wait forever for a replacement that cannot be deployed.
        let is_blocked = plan.user_data_error.is_some() && !state.repairs.is_step_in_progress();
        let drift = state.drift.to_error(&desired.spec.id);
        let error = drift.or_else(|| plan.take_blocking_error(state));
        if let Some(error) = error.filter(|_| is_blocked || !plan.is_progressing) {
            return Err(error);
        }
        let (now, hold_ms) = (plan.status.at_ms, ms_of(ctx.policy.cancel_hold_s));
        let is_waiting = plan.is_progressing || state.memory.is_backing_off(now, hold_ms);
        self.idle_ticks = if is_waiting { 0 } else { self.idle_ticks + 1 };
        if self.idle_ticks + 1 == MAX_IDLE_TICKS {
            // Give up only after a complete read.
            state.observer.cache.invalidate();
        }
        if self.idle_ticks >= MAX_IDLE_TICKS {
            return Err(stuck_error(&desired.spec.id, &plan.decision, state));
        }
        self.last_plan = Some(plan);
        Ok(Requeue::AfterInterval)
    }

    fn is_transient(&self, error: &Error) -> bool {
        is_worth_retrying(error)
    }

    async fn sleep(&mut self, _: &Clock, _: &WatchOptions, report: &Reporter) {
        let (plan, state) = (self.last_plan.as_deref(), &mut self.state);
        let is_waiting = plan.is_some_and(TickPlan::is_waiting_for_maas);
        Box::pin(sleep_until_next_poll(self.ctx, is_waiting, state, report)).await;
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        self.state.observer.progress(&self.desired.spec)
    }

    fn timeout_error(&self) -> Error {
        let name = &self.desired.spec.id;
        let message = format!("timed out waiting for machine pools \"{name}\"");
        Error::new(ErrorKind::Timeout, message).with_hint(message!["repeat ", Retry, " to resume"])
    }
}

fn is_transitional_status(status: NodeStatus) -> bool {
    matches!(
        status,
        NodeStatus::Commissioning
            | NodeStatus::Deploying
            | NodeStatus::Releasing
            | NodeStatus::DiskErasing
            | NodeStatus::EnteringRescueMode
            | NodeStatus::ExitingRescueMode
            | NodeStatus::Testing
    )
}

fn stuck_error(name: &str, decision: &Decision, state: &ReconcileState) -> Error {
    let message = format!("machine pools \"{name}\" are blocked and need intervention");
    let mut error = Error::refused(STUCK, message);
    for reason in state.waiting_reasons(decision) {
        error = error.with_evidence("cause", reason);
    }
    if state.drains.has_unreachable_node() {
        let hint = "set `on_drain_deadline: force` for the pool to delete the pods, then repeat ";
        return error
            .with_evidence(
                "note",
                "an unreachable node cannot confirm that its pods have terminated",
            )
            .with_hint(message![hint, Retry]);
    }
    error.with_hint(message!["fix the cause, then repeat ", Retry])
}
