//! Read-only views of machine pools: status, list, describe and follow.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;

use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Millis, Owner, Rev};
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::warning::warn;
use sdk_transport::{Clock, Error, ErrorKind};
use serde_json::{Value, json};

use super::context::{Context, ReportOnce};
use super::desired_state::{DesiredState, PoolsFile, pool_fields_from_machine};
use super::nodes::read_worker_nodes;
use super::observe::{FULL_POLL_INTERVAL, read_members_and_log_other_owners, read_snapshot};
use super::pause::{has_pause_tag, observe_pause_tag};
use super::preview::preview_with_options;
use super::protection::Protection;
use super::protection::disk_list::DiskLists;
use super::protection::settings::Settings;
use super::protection::tags::list_pool_tags;
use super::purpose::Purpose;
use super::readiness::run_ready_checks_once;
use super::repair::state::{Repairs, observe_and_plan};
use super::size_overrides::pool_min_and_max_size;
use super::snapshot::Snapshot;
use super::store::annotations::pool_tag;
use super::store::list_members;
use super::store::member::Member;
use super::store::ownership::{INSTALLED_STATUSES, RELEASE_STATUSES, has_left_pool};
use super::windows::AwaitedWindow;
use crate::document::pools_of;
use crate::inventory::cache::EventCursor;
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, reconcile, without_timeout};
use crate::status::repairs::with_fence_state;
use crate::{Status, WatchOptions};

pub(crate) async fn read_status(ctx: &Context, name: &str) -> Result<Status, Error> {
    let mut snapshot = read_members_and_log_other_owners(ctx, name)
        .await?
        .or_other_users_pools();
    observe_pause_tag(ctx, &mut snapshot).await?;
    Ok(snapshot.to_status_with_pause())
}

/// Reads the status, and runs the document's ready checks. A failure that another process has recorded counts too.
pub(crate) async fn read_checked_status(ctx: &Context, file: &PoolsFile) -> Result<Status, Error> {
    let mut snapshot = read_members_and_log_other_owners(ctx, &file.document.name)
        .await?
        .or_other_users_pools();
    observe_pause_tag(ctx, &mut snapshot).await?;
    let mut repairs = Repairs::default();
    let checks = async {
        let desired = DesiredState::from_file(file, Purpose::Status)?;
        if let Some(api) = &desired.kubernetes {
            snapshot.workers = Some(read_worker_nodes(api, &snapshot, Some(&file.document)).await?);
        }
        if has_windows_or_fencing(file) {
            Box::pin(observe_and_plan(ctx, &desired, &mut snapshot, &mut repairs)).await?;
        } else {
            run_ready_checks_once(ctx, &desired, &mut snapshot).await;
        }
        snapshot.has_ready_results = false;
        Ok::<(), Error>(())
    };
    if let Err(error) = checks.await {
        warn(&format!("cannot run the ready checks: {}", error.message()));
    }
    let mut status = snapshot.to_status_with_pause();
    for repair in &mut status.repairs {
        let mut plans = repairs.latest.machines.iter();
        if let Some(plan) = plans.find(|it| {
            it.hostname == repair.name && it.decision.incident.fence != it.input.incident.fence
        }) {
            repair.reason = with_fence_state(plan.reason(), &plan.decision.incident.fence);
        }

        let mut members = snapshot.member_machines();
        if let Some(machine) = members.find(|it| it.hostname == repair.name)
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

fn has_windows_or_fencing(document: &PoolsDocument) -> bool {
    document.maintenance_windows.is_some()
        || document
            .pools
            .iter()
            .flat_map(|it| &it.repair)
            .any(|it| it.fence)
}

/// Returns the next opening, if the windows are closed and the document's plan needs one.
async fn window_awaited_by_apply(ctx: &Context, file: &PoolsFile) -> Option<Millis> {
    let now_ms = ctx.now_ms();
    let openings = ctx.calendar(Some(file))?.openings(now_ms, 0);
    if openings
        .iter()
        .any(|it| (it.start_ms..it.end_ms).contains(&now_ms))
    {
        return None;
    }
    let preview = preview_with_options(ctx, file, &Purpose::Apply, false, &[]).await;
    let preview = preview.inspect_err(|error| {
        warn(&format!(
            "cannot tell whether work is waiting for a window: {}",
            error.message()
        ));
    });
    preview.ok()?.plan.schedule?.waits_until_ms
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
    machines.retain(|it| it.assignment.is_some() && !has_left_pool(it));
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
        (name, snapshot.or_other_users_pools().to_status_with_pause())
    });
    Ok(statuses.collect())
}

pub(crate) async fn read_existing_status(ctx: &Context, name: &str) -> Result<Status, Error> {
    check_pools_exist(ctx, name).await?;
    read_status(ctx, name).await
}

/// Whether pools without members still have tags to delete, as after an interrupted deletion.
pub(crate) async fn has_leftover_tags(ctx: &Context, name: &str) -> Result<bool, Error> {
    Ok(!list_pool_tags(ctx, name).await?.is_empty()
        || has_pause_tag(ctx, name).await.unwrap_or(false))
}

pub(crate) async fn check_pools_exist(ctx: &Context, name: &str) -> Result<(), Error> {
    let snapshot = read_snapshot(ctx, name, None).await?.or_other_users_pools();
    if snapshot.member_hostnames_or_error().is_ok() || has_leftover_tags(ctx, name).await? {
        return Ok(());
    }
    let names: Vec<String> = list_pools(ctx).await?.into_keys().collect();
    let message = format!("machine pools \"{name}\" not found");
    let available = match &*names {
        [] => "none".to_owned(),
        names => names.join(", "),
    };
    Err(Error::new(ErrorKind::NotFound, message).with_evidence("available", available))
}

pub(crate) async fn export_document(ctx: &Context, name: &str) -> Result<PoolsDocument, Error> {
    let snapshot = read_members_and_log_other_owners(ctx, name)
        .await?
        .or_other_users_pools();
    let mut pools: BTreeMap<&str, Vec<&Member>> = BTreeMap::new();
    for (machine, Owner { pool, .. }) in snapshot.members() {
        let is_staying = !machine.leaving.is_set() && !RELEASE_STATUSES.contains(&machine.status);
        if let Some(pool) = pool.as_deref().filter(|_| is_staying) {
            pools.entry(pool).or_default().push(machine);
        }
    }
    if pools.is_empty() {
        check_pools_exist(ctx, name).await?;
        let message = format!("cannot export \"{name}\": no machine remains in its pools");
        return Err(Error::new(ErrorKind::StateConflict, message));
    }
    let mut fields = Vec::new();
    for (pool, machines) in &pools {
        let disks = preserved_disk_names(ctx, name, pool, machines).await?;
        let mut entry = infer_pool_fields(pool, machines, disks);
        if let Some((min, max)) = pool_min_and_max_size(&snapshot, pool) {
            (entry["min_size"], entry["max_size"]) = (min.into(), max.into());
        }
        fields.push(entry);
    }
    let fields = json!({"schema_version": 1, "name": name, "pools": fields});
    let mut document = pools_of(&fields, &Positions::default())?;
    for (pool, machines) in document.pools.iter_mut().zip(pools.values()) {
        match_pool_spec_to_deployed_machine(pool, machines[0]);
    }
    warn(
        "the document omits settings that MAAS does not store: add any machine constraints, tests, ready checks, rolling update settings, limits and `kubernetes` that you need",
    );
    Ok(document)
}

/// Returns a pool's `keep_disks`, or `None` if it is not a `same_machine` pool.
async fn preserved_disk_names(
    ctx: &Context,
    name: &str,
    pool: &str,
    machines: &[&Member],
) -> Result<Option<Vec<String>>, Error> {
    let settings = Settings::without_document(name);
    let mut lists = DiskLists::default();
    if machines
        .iter()
        .any(|it| Protection::is_possible(it, pool, &settings))
    {
        lists.read(ctx, &pool_tag(name, pool)).await?;
    }
    let protections = machines
        .iter()
        .map(|it| Protection::derive(it, pool, &settings, &lists));
    let protections = Vec::from_iter(protections.filter(|it| it.same_machine));
    let disks = BTreeSet::from_iter(protections.iter().flat_map(|it| it.keep_disks.clone()));
    Ok((!protections.is_empty()).then(|| disks.into_iter().collect()))
}

/// Reconstructs a pool's fields from its machines. `preserved` is present for a `same_machine` pool.
fn infer_pool_fields(name: &str, machines: &[&Member], preserved: Option<Vec<String>>) -> Value {
    let mut fields = pool_fields_from_machine(machines[0]);
    fields["name"] = name.into();
    fields["size"] = machines.len().into();
    fields["erase"] = json!(machines[0].erase);
    if let Some(pool) = &machines[0].pool {
        fields["machines"] = json!({"resource_pool": pool.name});
    }
    if let Some(disks) = preserved {
        fields["rolling_update"] = json!("contract_first");
        fields["same_machine"] = true.into();
        fields["keep_disks"] = disks.into();
    }
    fields
}

/// Adjusts the image's spelling or adds a `user_data` file, so that the machine does not become outdated.
fn match_pool_spec_to_deployed_machine(pool: &mut MachinePool, machine: &Member) {
    let annotated = machine.revision.as_ref();
    let found = pool.image.clone();
    for image in [&found, &machine.distro_series] {
        pool.image.clone_from(image);
        if annotated == Some(&revision_without_user_data(pool)) {
            return;
        }
    }
    pool.image = found;
    let name = &pool.name;
    let file = format!("{name}-user-data.yaml");
    warn(&format!(
        "cannot recover the `user_data` of pool \"{name}\": save the original as {file} next to the document, because different content replaces the machines"
    ));
    pool.user_data = Some(file);
}

fn revision_without_user_data(pool: &MachinePool) -> Rev {
    let document = PoolsDocument::new("", vec![pool.clone()]);
    document.plan(&BTreeMap::new()).workers[0].revision.clone()
}

pub(crate) async fn follow_status(
    ctx: &Context,
    name: &str,
    report: &Reporter,
) -> Result<(), Error> {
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

impl Reconciler for StatusFollower<'_> {
    type Observation = ();
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<(), Error> {
        if !self.events.is_started() {
            self.events.poll(&self.ctx.maas).await?;
        }
        let snapshot = read_snapshot(self.ctx, self.name, None).await?;
        let has_members = !snapshot.owners.is_empty();
        if *self.follows_own.get_or_insert(has_members) {
            for warning in snapshot.other_user_warnings() {
                self.reported.warn(warning, report);
            }
        }
        let mut status = match self.follows_own {
            Some(true) => snapshot.to_status_with_pause(),
            _ => snapshot.or_other_users_pools().to_status_with_pause(),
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
        for _ in 0..FULL_POLL_INTERVAL {
            clock.sleep(options.poll_interval()).await;
            let changed = self.events.poll(&self.ctx.maas).await;
            let is_member = |id: &String| self.last.nodes.iter().any(|node| node.uid == *id);
            // After an error, the next poll reports the cause.
            if changed.map_or(true, |changed| changed.iter().any(is_member)) {
                return;
            }
        }
    }
}
