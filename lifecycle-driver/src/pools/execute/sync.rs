//! The writes that a run makes between the steps of its observation: leases, lost records and hidden disks.
//!
//! The order of requests matters to concurrent controllers: change it only with `make prove`.

use sdk_transport::Error;

use super::hooks::is_hook_wanted;
use super::lease::find_releases_by_other_controllers;
use super::protection::{finish_all_releases, save_protections};
use super::records::{restore_member_records, save_recovered_annotations};
use super::release::renew_drain_leases;
use super::repair::execute_repairs;
use super::state::ReconcileState;
use super::tick::Tick;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::pause::is_paused;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::data_warnings::removal_warnings;
use crate::reconcile::Reporter;

/// Observes all sources for one tick, and makes the repair decisions.
///
/// If Kubernetes cannot be read, executes those decisions and then fails with the cause. Any failure stops the clocks of
/// unready machines.
pub(crate) async fn observe_and_sync(
    ctx: &Context,
    desired: &DesiredState,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<Box<Snapshot>, Error> {
    state.lease.set_document_hash(&desired.fingerprint);
    state.drains.clock.begin_tick();
    let mut sync = Sync {
        ctx,
        desired,
        state,
        report,
    };
    let result = Box::pin(sync.run()).await;
    result.inspect_err(|_| state.readiness.pause_clocks())
}

struct Sync<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    state: &'a mut ReconcileState,
    report: &'a Reporter,
}

impl Sync<'_> {
    async fn run(&mut self) -> Result<Box<Snapshot>, Error> {
        let Self {
            ctx,
            desired,
            report,
            ..
        } = *self;

        let mut snapshot =
            Box::new(Box::pin(self.state.observer.read_machines(ctx, desired)).await?);
        Box::pin(save_recovered_annotations(ctx, &mut snapshot)).await?;
        Box::pin(self.renew_leases(&snapshot)).await?;
        let own = self.state.lease.controller_id(report);
        Box::pin(
            self.state
                .drains
                .clock
                .record_pauses(ctx, desired, &mut snapshot, own),
        )
        .await?;

        Box::pin(self.state.observer.read_health(ctx, desired, &mut snapshot)).await?;
        // Slow checks cause a second read of the machines.
        Box::pin(save_recovered_annotations(ctx, &mut snapshot)).await?;
        self.state.lease.track_unannotated_machines(&snapshot);
        if !snapshot.are_nodes_unknown() {
            Box::pin(self.track_readiness(&mut snapshot)).await;
        }

        let state = &mut *self.state;
        Box::pin(state.repairs.refresh_plan(ctx, desired, &mut snapshot)).await?;
        if snapshot.are_nodes_unknown() {
            let tick = Tick::new(ctx, desired, &snapshot, report);
            Box::pin(execute_repairs(
                tick,
                &mut state.repairs,
                &mut state.reported,
            ))
            .await?;
        }

        // Kept disks are hidden during an outage too, because any MAAS user can deploy a released machine.
        Box::pin(state.observer.read_constraints(ctx, desired, &snapshot)).await?;
        Box::pin(self.sync_protection(&mut snapshot)).await?;
        snapshot.require_nodes()?;

        let is_member = |id: &str| snapshot.owners.contains_key(id);
        self.state
            .hooks
            .forget_unless(|hook, id| is_hook_wanted(&snapshot, hook, id));
        self.state.candidates.forget_former_members(is_member);
        self.state.releases.forget_former_members(is_member);
        self.state.memory.load_provisioned_time(&snapshot);
        Ok(snapshot)
    }

    /// Detects other controllers, and renews this controller's leases.
    async fn renew_leases(&mut self, snapshot: &Snapshot) -> Result<(), Error> {
        let Self {
            ctx,
            desired,
            report,
            ..
        } = *self;

        let state = &mut *self.state;
        state.progress.update_has_had_members(snapshot);
        for warning in snapshot
            .foreign
            .warnings(&snapshot.name)
            .into_iter()
            .chain(snapshot.misassignment_warnings())
            .chain(snapshot.unknown_pool_warnings())
        {
            state.reported.warn(warning, report);
        }

        let mut departed = state.progress.take_machines_that_left_pools(snapshot);
        departed.retain(|(id, _)| !state.releases.forget_released_machine(id));
        let releases =
            Box::pin(find_releases_by_other_controllers(ctx, snapshot, departed)).await?;
        state
            .lease
            .detect_other_controllers(desired, snapshot, releases, report)?;

        let tick = Tick::new(ctx, desired, snapshot, report);
        Box::pin(renew_drain_leases(tick, &mut state.lease)).await?;
        state.memory.load(snapshot);
        Ok(())
    }

    async fn track_readiness(&mut self, snapshot: &mut Snapshot) {
        let tick = Tick::new(self.ctx, self.desired, snapshot, self.report);
        let state = &mut *self.state;
        state.drains.track_nodes(tick, &mut state.reported);
        let mut unready = state
            .readiness
            .track_unready_members(tick, &mut state.hooks)
            .await;

        let is_held =
            is_paused(self.desired, snapshot) || state.memory.is_circuit_breaker_open(snapshot);
        state
            .readiness
            .advance_clocks(&mut unready, is_held, snapshot.at_ms);
        snapshot.unready = unready;
        state
            .new_nodes
            .track(Tick::new(self.ctx, self.desired, snapshot, self.report));
    }

    /// Stores the members' protection, and hides the kept disks of released machines before any pool can allocate them.
    async fn sync_protection(&mut self, snapshot: &mut Snapshot) -> Result<(), Error> {
        let Self {
            ctx,
            desired,
            report,
            ..
        } = *self;

        let state = &mut *self.state;
        let protections = &mut state.observer.protections;

        let mut changed = Vec::new();
        let is_held = is_paused(desired, snapshot) || snapshot.are_nodes_unknown();
        if !is_held && let Some(document) = &desired.document {
            for warning in removal_warnings(protections, snapshot).into_values() {
                state.reported.warn(warning, report);
            }
            changed = save_protections(protections, ctx, desired, snapshot).await?;
            if !desired.purpose.is_repair() && !state.drift.was_refused_at_start() {
                changed.extend(restore_member_records(ctx, snapshot, document).await?);
            }
        }

        let (untagged, warnings) =
            finish_all_releases(protections, ctx, &desired.spec, snapshot).await?;
        for warning in warnings {
            state.reported.warn(warning, report);
        }
        state
            .observer
            .cache
            .mark_changed(changed.into_iter().chain(untagged));
        Ok(())
    }
}
