//! Read-only views of machine pools: status, list and follow.

use std::collections::BTreeMap;
use std::convert::Infallible;

use lifecycle_core::spec;
use lifecycle_core::{ClusterSpec, Millis};
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::deadline;
use sdk_transport::warning::warn;
use sdk_transport::{Clock, Error, ErrorKind};

use super::preview::{Alternatives, assess_with_options};
use crate::inventory::cache::EventCursor;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::purpose::Purpose;
use crate::pools::context::{Context, ReportOnce};
use crate::pools::execute::progress::FULL_POLL_INTERVAL;
use crate::pools::execute::protection::tags::list_pool_tags;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::observe::members::read_snapshot;
use crate::pools::observe::pause::has_pause_tag;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::status::to_status_with_pause;
use crate::pools::observe::{Observer, Scope};
use crate::pools::plan::windows::AwaitedWindow;
use crate::pools::store::list_members;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{INSTALLED_STATUSES, RELEASE_STATUSES, has_left_pool};
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, reconcile, without_timeout};
use crate::status::repairs::with_fence_state;
use crate::{Status, WatchOptions};

pub(crate) async fn read_status(ctx: &Context, name: &str) -> Result<Status, Error> {
    Ok(to_status_with_pause(&read_members(ctx, name).await?))
}

async fn read_members(ctx: &Context, name: &str) -> Result<Snapshot, Error> {
    let desired = DesiredState::from_cluster_spec(ClusterSpec::new(name), Purpose::Status);
    let snapshot = Box::pin(Observer::new(Scope::Members).read_machines(ctx, &desired)).await?;
    for warning in snapshot.false_member_warnings() {
        warn(&warning.to_string());
    }
    Ok(snapshot.or_other_users_pools())
}

/// Reads the status, and runs the document's ready checks. A failure that another process has recorded counts too.
pub(crate) async fn read_checked_status(
    ctx: &Context,
    file: &PoolsDocument,
) -> Result<Status, Error> {
    let mut snapshot = read_members(ctx, &file.document.name).await?;

    let mut repairs = Repairs::default();
    let checks = async {
        let desired = DesiredState::from_file(file, Purpose::Status)?;
        Box::pin(Observer::new(Scope::Members).read_health(ctx, &desired, &mut snapshot)).await?;
        if has_windows_or_fencing(file) {
            repairs.refresh_plan(ctx, &desired, &mut snapshot).await?;
        }
        snapshot.has_ready_results = false;
        snapshot.require_nodes()
    };
    if let Err(error) = checks.await {
        warn(&format!("cannot run the ready checks: {}", error.message()));
    }

    let mut status = to_status_with_pause(&snapshot);
    for repair in &mut status.repairs {
        let mut plans = repairs.latest.machines.iter();
        if let Some(plan) = plans.find(|plan| {
            plan.hostname == repair.name
                && plan.decision.incident.fence != plan.input.incident.fence
        }) {
            repair.reason = with_fence_state(plan.reason(), &plan.decision.incident.fence);
        }

        let mut members = snapshot.member_machines();
        if let Some(machine) = members.find(|member| member.hostname == repair.name)
            && snapshot.health_failure(machine).is_none()
            && snapshot.is_stored_failure_refuted(machine)
        {
            let reason = "its node is Ready, but the repair has not ended".to_owned();
            repair.reason = with_fence_state(reason, &machine.repair.fence);
        }
    }

    let opens_ms = match repairs.latest.awaited_window_ms() {
        None => window_awaited_by_apply(ctx, file).await,
        opens_ms => opens_ms,
    };
    if let Some(window) = AwaitedWindow::new(ctx.calendar(Some(file)), opens_ms) {
        window.add_to_status(&mut status);
    }

    Ok(status)
}

fn has_windows_or_fencing(document: &spec::PoolsDocument) -> bool {
    document.maintenance_windows.is_some()
        || document
            .pools
            .iter()
            .flat_map(|pool| &pool.repair)
            .any(|repair| repair.fence)
}

/// Returns the next opening, if the windows are closed and the document's plan needs one.
async fn window_awaited_by_apply(ctx: &Context, file: &PoolsDocument) -> Option<Millis> {
    let now_ms = ctx.now_ms();
    let openings = ctx.calendar(Some(file))?.openings(now_ms, 0);
    if openings
        .iter()
        .any(|opening| (opening.start_ms..opening.end_ms).contains(&now_ms))
    {
        return None;
    }
    let preview = assess_with_options(ctx, file, &Purpose::Apply, Alternatives::Skip, &[]).await;
    let preview = preview.inspect_err(|error| {
        warn(&format!(
            "cannot tell whether work is waiting for a window: {}",
            error.message()
        ));
    });
    preview.ok()?.preview.plan.schedule?.waits_until_ms
}

pub(crate) async fn list_pools(ctx: &Context) -> Result<BTreeMap<String, Status>, Error> {
    let deploying = [
        NodeStatus::Allocated,
        NodeStatus::Deploying,
        NodeStatus::FailedDeployment,
    ];
    let statuses = [&deploying[..], &INSTALLED_STATUSES, &RELEASE_STATUSES].concat();
    let in_use = MachineFilter::new().status(statuses);
    let mut machines = list_members(ctx, &in_use).await?;
    machines.retain(|machine| {
        machine.assignment.is_some() && !has_left_pool(machine) && machine.owner.is_some()
    });
    let caller = ctx.identity.resolve_caller(&machines).await?;
    let mut by_name: BTreeMap<String, Vec<Member>> = BTreeMap::new();
    for machine in machines {
        if let Some(owner) = machine.assignment.clone() {
            by_name.entry(owner.cluster).or_default().push(machine);
        }
    }
    let statuses = by_name.into_iter().map(|(name, machines)| {
        let mut snapshot = Snapshot::empty(ctx, &name);
        snapshot.classify_annotated_machines(machines, &caller);
        (name, to_status_with_pause(&snapshot.or_other_users_pools()))
    });
    Ok(statuses.collect())
}

pub(crate) async fn read_existing_status(ctx: &Context, name: &str) -> Result<Status, Error> {
    let ctx = &ctx.for_command();
    check_pools_exist(ctx, name).await?;
    read_status(ctx, name).await
}

/// Whether pools without members still have tags to delete, as after an interrupted deletion.
pub(crate) async fn has_leftover_tags(ctx: &Context, name: &str) -> Result<bool, Error> {
    Ok(!list_pool_tags(ctx, name).await?.is_empty()
        || has_pause_tag(ctx, name).await.unwrap_or(false))
}

pub(crate) async fn check_pools_exist(ctx: &Context, name: &str) -> Result<(), Error> {
    let snapshot = read_snapshot(ctx, name).await?.or_other_users_pools();
    if snapshot.member_hostnames_or_error().is_ok() || has_leftover_tags(ctx, name).await? {
        return Ok(());
    }
    for warning in snapshot.lost_owner_warnings() {
        warn(&warning.to_string());
    }

    let names: Vec<String> = list_pools(ctx).await?.into_keys().collect();
    let message = format!("machine pools \"{name}\" not found");
    let available = match &*names {
        [] => "none".to_owned(),
        names => names.join(", "),
    };
    Err(Error::new(ErrorKind::NotFound, message).with_evidence("available", available))
}

pub(crate) async fn follow_status(
    ctx: &Context,
    name: &str,
    report: &Reporter,
) -> Result<(), Error> {
    let ctx = &ctx.for_command();
    check_pools_exist(ctx, name).await?;
    let mut follower = StatusFollower {
        ctx,
        name,
        last: Status::default(),
        events: EventCursor::default(),
        follows_own: None,
        reported: ReportOnce::default(),
    };
    let options = without_timeout(&ctx.watch);
    Box::pin(reconcile(&mut follower, &ctx.clock, &options, report)).await
}

struct StatusFollower<'a> {
    ctx: &'a Context,
    name: &'a str,
    last: Status,
    events: EventCursor,
    /// Whether the caller owned members at the first poll. If so, other users' machines are not followed.
    follows_own: Option<bool>,
    reported: ReportOnce,
}

impl StatusFollower<'_> {
    /// Returns whether a member is deploying on a MAAS that logs no event for its failure.
    async fn may_fail_silently(&self) -> bool {
        let mut machines = self.last.machines.iter();
        machines.any(|machine| machine.status == lifecycle_core::MachineStatus::Deploying)
            && self
                .ctx
                .maas
                .server_version()
                .await
                .is_ok_and(maas_client::compatibility::ServerVersion::fails_deployments_silently)
    }
}

impl Reconciler for StatusFollower<'_> {
    type Observation = ();
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<(), Error> {
        if !self.events.is_started() {
            self.events.poll(&self.ctx.maas).await?;
        }
        let snapshot = read_snapshot(self.ctx, self.name).await?;
        let has_members = !snapshot.owners.is_empty();
        if *self.follows_own.get_or_insert(has_members) {
            for warning in snapshot.false_member_warnings() {
                self.reported.warn(warning, report);
            }
        }
        let mut status = match self.follows_own {
            Some(true) => to_status_with_pause(&snapshot),
            _ => to_status_with_pause(&snapshot.or_other_users_pools()),
        };
        // The status of pools that are not paused has no state.
        status.state.get_or_insert_with(|| "Active".to_owned());
        for change in status.changes(&self.last) {
            report.emit(change);
        }
        self.last = status;
        Ok(())
    }

    fn plan(&mut self, (): ()) -> Result<Next<Infallible>, Error> {
        let is_gone = self.last.nodes.is_empty();
        Ok(if is_gone { Next::Done } else { Next::Wait })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    /// Sleeps until a member has a new event, or a full poll is due.
    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        let polls = if self.may_fail_silently().await {
            1
        } else {
            FULL_POLL_INTERVAL
        };
        for _ in 0..polls {
            clock
                .sleep(deadline::limit_sleep(options.poll_interval()))
                .await;
            if deadline::ends_waiting() {
                return;
            }
            let changed = self.events.poll(&self.ctx.maas).await;
            let is_member = |id: &String| self.last.nodes.iter().any(|node| node.uid == *id);
            // After an error, the next poll reports the cause.
            if changed.map_or(true, |changed| changed.iter().any(is_member)) {
                return;
            }
        }
    }
}
