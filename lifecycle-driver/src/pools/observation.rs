//! The `observe` and `sync` phases: read a snapshot, and turn it into the complete observation that a tick plans with.
//!
//! The order of requests matters to concurrent controllers: change it only with `make prove`.

use sdk_transport::Error;

use super::context::Context;
use super::desired_state::DesiredState;
use super::execute::release::renew_drain_leases;
use super::nodes::former_members::keep_nodes_of_protected_machines;
use super::observe::Tick;
use super::pause::{is_paused, observe_pause_tag};
use super::readiness::STALE_SNAPSHOT_MS;
use super::reconcile_state::ReconcileState;
use super::repair::observation::refresh_power_states;
use super::repair::plan::RepairInputs;
use super::size_overrides::observe_sizes_tag;
use super::snapshot::Snapshot;
use super::store::lease::find_releases_by_other_controllers;
use super::store::state_recovery::restore_member_records;
use crate::reconcile::Reporter;

/// Everything that one tick has read. Only [`observe_and_sync`] creates it, so no plan is made from a partial snapshot.
pub(crate) struct Observation {
    /// It has the Kubernetes Nodes and the results of the ready checks.
    snapshot: Snapshot,
    repairs: RepairInputs,
}

impl Observation {
    pub(crate) fn into_parts(self) -> (Snapshot, RepairInputs) {
        (self.snapshot, self.repairs)
    }
}

/// Reads a snapshot, renews leases and restores annotations, then reads what the snapshot lacks.
///
/// A failure stops the clocks of unready machines. If Kubernetes has failed, the steps that need only MAAS continue.
pub(crate) async fn observe_and_sync(
    ctx: &Context,
    desired: &DesiredState,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<Box<Observation>, Error> {
    let result = Box::pin(observe_all_sources(ctx, desired, state, report)).await;
    if let Err(error) = &result {
        state.readiness.pause_clocks();
        let repairs = &mut state.repairs;
        repairs
            .restore_service_after(error, ctx, desired, report)
            .await;
    }
    result
}

async fn observe_all_sources(
    ctx: &Context,
    desired: &DesiredState,
    state: &mut ReconcileState,
    report: &Reporter,
) -> Result<Box<Observation>, Error> {
    let snapshot = Box::new(Box::pin(state.observer.read_snapshot(ctx, desired)).await?);
    let mut sync = Sync {
        ctx,
        desired,
        snapshot,
        state,
        report,
    };
    Box::pin(sync.renew_leases()).await?;
    // The remaining reads follow the renewal, because ready checks can be slow and must not delay it.
    Box::pin(sync.complete_observation()).await
}

struct Sync<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    snapshot: Box<Snapshot>,
    state: &'a mut ReconcileState,
    report: &'a Reporter,
}

impl Sync<'_> {
    async fn restore_members(&mut self) -> Result<(), Error> {
        let desired = self.desired;
        if desired.document.is_some() {
            Box::pin(self.state.recovery.restore_annotations(
                self.ctx,
                &mut self.snapshot,
                &desired.spec,
                true,
            ))
            .await?;
        }
        self.state.lease.track_unannotated_machines(&self.snapshot);
        Ok(())
    }

    /// Determines the members, detects other controllers, and renews this controller's leases.
    async fn renew_leases(&mut self) -> Result<(), Error> {
        Box::pin(self.restore_members()).await?;
        let Self {
            ctx,
            desired,
            report,
            ..
        } = *self;
        let (snapshot, state) = (&mut *self.snapshot, &mut *self.state);
        state.observer.update_has_had_members(snapshot);
        for warning in snapshot.foreign.warnings(&snapshot.name) {
            state.reported.warn(warning, report);
        }
        if desired.document.is_some() {
            if !desired.purpose.is_deletion() {
                observe_pause_tag(ctx, snapshot).await?;
                observe_sizes_tag(ctx, snapshot, &desired.document_sizes).await?;
            }
            for warning in snapshot.unknown_pool_warnings() {
                state.reported.warn(warning, report);
            }
        }
        // This read follows the recovery, which determines the members.
        let mut departed = state.observer.take_machines_that_left_pools(snapshot);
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

    async fn complete_observation(mut self) -> Result<Box<Observation>, Error> {
        let Self { ctx, desired, .. } = self;
        Box::pin(refresh_power_states(ctx, &mut self.snapshot, false)).await;
        Box::pin(self.observe_readiness()).await?;
        let repairs =
            Box::pin(self.state.repairs.observe(ctx, desired, &mut self.snapshot)).await?;
        Box::pin(self.sync_protection()).await?;
        let (snapshot, state) = (*self.snapshot, self.state);
        let is_member = |id: &str| snapshot.owners.contains_key(id);
        state.hooks.forget_former_members(is_member);
        state.candidates.forget_former_members(is_member);
        state.releases.forget_former_members(is_member);
        state.memory.load_provisioned_time(&snapshot);
        Box::pin(
            state
                .candidates
                .load_deploy_requirements(ctx, desired, &snapshot),
        )
        .await?;
        Ok(Box::new(Observation { snapshot, repairs }))
    }

    /// Stores the members' protection, and hides the kept disks of released machines before any pool can allocate them.
    async fn sync_protection(&mut self) -> Result<(), Error> {
        let Self {
            ctx,
            desired,
            report,
            ..
        } = *self;
        let (snapshot, state) = (&mut *self.snapshot, &mut *self.state);
        let protections = &mut state.protections;
        protections.observe(ctx, desired, snapshot).await?;
        let mut changed = Vec::new();
        if let Some(document) = desired
            .document
            .as_ref()
            .filter(|_| !is_paused(desired, snapshot))
        {
            for warning in protections.removal_warnings(snapshot).into_values() {
                state.reported.warn(warning, report);
            }
            changed = protections.store(ctx, snapshot).await?;
            if !desired.purpose.is_repair() {
                changed.extend(restore_member_records(ctx, snapshot, document).await?);
            }
        }
        let (untagged, warnings) = protections
            .finish_releases(ctx, &desired.spec, snapshot)
            .await?;
        for warning in warnings {
            state.reported.warn(warning, report);
        }
        state
            .observer
            .cache
            .mark_changed(changed.into_iter().chain(untagged));
        Ok(())
    }

    async fn observe_nodes(&mut self) -> Result<(), Error> {
        let tick = Tick::new(self.ctx, self.desired, &self.snapshot, self.report);
        self.snapshot.workers = self
            .state
            .drains
            .observe_nodes(tick, &mut self.state.reported)
            .await?;
        Box::pin(keep_nodes_of_protected_machines(
            self.ctx,
            &mut self.snapshot,
        ))
        .await
    }

    /// Reads the Kubernetes Nodes and runs the ready checks. Reads the machines and Nodes again if that took long.
    async fn observe_readiness(&mut self) -> Result<(), Error> {
        let Self {
            ctx,
            desired,
            report,
            ..
        } = *self;
        let started_ms = report.now_ms();
        self.observe_nodes().await?;
        let checks_started_ms = report.now_ms();
        let tick = Tick::new(ctx, desired, &self.snapshot, report);
        let state = &mut *self.state;

        let checks = state.readiness.find_unready_members(tick, &mut state.hooks);
        let mut unready = checks.await;
        let is_held = is_paused(desired, &self.snapshot)
            || state.memory.is_circuit_breaker_open(&self.snapshot);
        state
            .readiness
            .advance_clocks(&mut unready, is_held, self.snapshot.at_ms);
        self.snapshot.unready = unready;
        let are_nodes_stale = report.now_ms() - checks_started_ms > STALE_SNAPSHOT_MS;
        if report.now_ms() - started_ms > STALE_SNAPSHOT_MS {
            let fresh = Box::pin(state.observer.read_snapshot(ctx, desired)).await?;
            let stale = std::mem::replace(&mut *self.snapshot, fresh);
            Box::pin(self.restore_members()).await?;
            let checked = stale.running_ids();
            self.snapshot.unready = stale.unready;
            self.snapshot.workers = stale.workers;
            self.snapshot.has_pause_tag = stale.has_pause_tag;
            self.snapshot.tagged_sizes = stale.tagged_sizes;
            if desired.document.is_some() {
                self.snapshot.mark_unchecked_machines_unready(&checked);
            }
            if are_nodes_stale {
                self.observe_nodes().await?;
            }
        }
        self.snapshot.has_ready_results = true;
        Ok(())
    }
}
