//! Drain leases, releases, and retries of releases that MAAS refuses.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Erase, Millis};
use maas_client::{NodeStatus, ReleaseOptions};
use sdk_transport::{Error, ErrorKind};

use super::auto_ips::free_reserved_ips;
use super::guarded_requests::Guard;
use super::lease::Lease;
use super::nodes::requests::uncordon;
use super::protection::checks::prepare_release;
use super::tick::Tick;
use crate::gate::RecoveryPermit;
use crate::gate::protections::reject_machines_in_maintenance;
use crate::inventory::convert_machine_status;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::hook_runs::HookRuns;
use crate::pools::context::hooks::Hook;
use crate::pools::context::purpose::Purpose;
use crate::pools::observe::members::read_snapshot;
use crate::pools::store::annotations::{adoption_tag, encode_event_comment, pool_tag};
use crate::pools::store::lease::{RENEW_INTERVAL_MS, other_lease_holder};
use crate::pools::store::member::Member;
use crate::pools::store::node::cordon::Cordon;
use crate::pools::store::node::user_settings::UserSettings;
use crate::pools::store::ownership::is_same_allocation;
use crate::pools::store::protection::erasure::erase_conflict_error;
use crate::pools::store::repair_history::encode_repair_history_comment;
use crate::pools::store::retirement::Intent;
use crate::pools::store::user_annotations::UserAnnotations;
use crate::pools::store::{read_member, reload_if_owned, remove_from_tag, transitions};
use crate::reconcile::Reporter;

/// The delay after the first failure. It doubles with each further failure.
const INITIAL_BACKOFF_MS: Millis = 30_000;
const MAX_BACKOFF_MS: Millis = 300_000;
/// Retries end after this time and [`MIN_ATTEMPTS`]. A BMC that restarts responds again by then.
const GIVE_UP_AFTER_MS: Millis = 600_000;
const MIN_ATTEMPTS: u32 = 3;

#[derive(Default)]
pub(crate) struct Releases {
    /// System IDs of the machines that this operation has released or marked broken.
    released: BTreeSet<String>,
    /// Machines that are still members after a release request, by system ID.
    pending: BTreeMap<String, PendingRelease>,
    /// The annotations that released machines get back, by system ID. Unlike the event log, it has the secret ones.
    pub(crate) user_annotations: BTreeMap<String, UserAnnotations>,
    /// The same for their Nodes.
    pub(crate) node_settings: BTreeMap<String, UserSettings>,
}

impl Releases {
    pub(crate) fn mark_released(&mut self, system_id: &str) {
        self.released.insert(system_id.to_owned());
    }

    /// Forgets a departed machine, and returns whether this operation released it.
    pub(crate) fn forget_released_machine(&mut self, system_id: &str) -> bool {
        self.released.remove(system_id)
    }

    pub(crate) fn forget_former_members(&mut self, is_member: impl Fn(&str) -> bool) {
        self.pending.retain(|id, _| is_member(id));
    }

    pub(crate) fn is_attempt_due(&self, system_id: &str, purpose: &Purpose, now: Millis) -> bool {
        let pending = self.pending.get(system_id);
        pending.is_none_or(|release| release.is_attempt_due(purpose.is_continuous(), now))
    }

    pub(crate) fn has_pending_retry(&self, now: Millis) -> bool {
        self.pending.values().any(|release| release.will_retry(now))
    }

    pub(crate) fn record_attempt(&mut self, machine: &Member, error: Option<&Error>, now: Millis) {
        let pending = self.pending.entry(machine.system_id.clone());
        let pending = pending.or_insert_with(|| PendingRelease::new(machine, now));
        pending.record_attempt(machine, error, now);
    }

    pub(crate) fn failure_messages(&self) -> impl Iterator<Item = String> {
        self.pending.values().filter_map(PendingRelease::error_text)
    }
}

/// A machine that is still a member after a release request.
struct PendingRelease {
    hostname: String,
    since_ms: Millis,
    attempts: u32,
    next_ms: Millis,
    error: Option<String>,
}

impl PendingRelease {
    fn new(machine: &Member, now: Millis) -> Self {
        Self {
            hostname: machine.hostname.clone(),
            since_ms: now,
            attempts: 0,
            next_ms: now,
            error: None,
        }
    }

    fn record_attempt(&mut self, machine: &Member, error: Option<&Error>, now: Millis) {
        self.attempts += 1;
        self.error = match error {
            Some(error) => Some(error.message().to_owned()),
            // MAAS accepted an earlier request, but the machine did not power off.
            None if self.attempts > 1 => {
                Some(format!("its status returned to {}", machine.status_name))
            }
            None => None,
        };
        if error.is_some() {
            let doublings = (self.attempts - 1).min(10);
            self.next_ms = now + (INITIAL_BACKOFF_MS << doublings).min(MAX_BACKOFF_MS);
        }
    }

    /// A continuous operation never gives up.
    const fn is_attempt_due(&self, is_continuous: bool, now: Millis) -> bool {
        now >= self.next_ms && (is_continuous || !self.has_given_up(now))
    }

    const fn will_retry(&self, now: Millis) -> bool {
        self.error.is_some() && !self.has_given_up(now)
    }

    fn error_text(&self) -> Option<String> {
        let hostname = &self.hostname;
        let error = self.error.as_ref()?;
        Some(format!("cannot release {hostname}: {error}"))
    }

    const fn has_given_up(&self, now: Millis) -> bool {
        self.attempts >= MIN_ATTEMPTS && now - self.since_ms >= GIVE_UP_AFTER_MS
    }
}

/// Takes or renews the lease on a departing machine, so that no other controller releases it. Returns whether this
/// controller holds the lease.
///
/// # Errors
/// [`Refused`](ErrorKind::Refused) if the machine is in maintenance.
pub(crate) async fn acquire_drain_lease(
    tick: Tick<'_>,
    lease: &mut Lease,
    machine: &Member,
) -> Result<bool, Error> {
    let ctx = tick.ctx;
    let report = tick.report;
    let Some(now) = reload_if_owned(ctx, &tick.snapshot.name, machine).await? else {
        return Ok(false);
    };

    let own = lease.controller_id(report).clone();
    let now_ms = report.now_ms();
    // Another controller may have started or cancelled a repair step since the snapshot.
    let step = |member: &Member| {
        member
            .incident
            .attempt
            .as_ref()
            .map(|attempt| (attempt.step, attempt.phase.clone()))
    };
    let is_handled_by_other =
        || step(&now) != step(machine) || other_lease_holder(&now, &own, now_ms).is_some();
    if now.locked || is_releasing(&now) || is_handled_by_other() {
        return Ok(false);
    }
    if now.is_in_maintenance {
        reject_machines_in_maintenance(vec![&now.hostname], "cannot release it")?;
    }

    let renewed_ms = now
        .renewed
        .at_ms()
        .or(now.leaving.at_ms())
        .unwrap_or(now_ms);
    let is_renewed = renewed_ms.saturating_add(RENEW_INTERVAL_MS) > now_ms;
    if lease.is_recorded_on(&now, report) && is_renewed && now.leaving.is_set() {
        return Ok(true);
    }

    let updates =
        transitions::lease_drain(&now, &tick.snapshot.name, &lease.holder(report), now_ms);
    ctx.annotate_machine(&machine.system_id, updates).await?;
    Ok(true)
}

pub(crate) async fn renew_drain_leases(tick: Tick<'_>, lease: &mut Lease) -> Result<(), Error> {
    let own = lease.controller_id(tick.report).clone();
    for machine in tick.snapshot.member_machines() {
        let is_own = machine.controller.as_ref() == Some(&own.to_string());
        let is_leaving =
            machine.leaving.is_set() && !convert_machine_status(machine.status).is_returning();
        if is_own && is_leaving && !machine.is_out_of_service() {
            acquire_drain_lease(tick, lease, machine).await?;
        }
    }
    Ok(())
}

/// Gives up the leases on unfinished drains, so that the next run need not wait for them to expire.
pub(crate) async fn give_up_drain_leases(
    ctx: &Context,
    name: &str,
    lease: &mut Lease,
    report: &Reporter,
) -> Result<(), Error> {
    let own = lease.controller_id(report).to_string();
    for machine in read_snapshot(ctx, name).await?.member_machines() {
        let is_draining =
            machine.leaving.is_set() && !is_releasing(machine) && !machine.is_out_of_service();
        if is_draining && !machine.locked && machine.controller.as_ref() == Some(&own) {
            ctx.annotate_machine(&machine.system_id, transitions::give_up_drain_lease())
                .await?;
        }
    }
    Ok(())
}

pub(crate) async fn cancel_drain(
    tick: Tick<'_>,
    lease: &mut Lease,
    hooks: &mut HookRuns,
    machine: &Member,
) -> Result<(), Error> {
    let own = lease.controller_id(tick.report).clone();
    let now = reload_if_owned(tick.ctx, &tick.snapshot.name, machine).await?;
    if now.is_none_or(|now| other_lease_holder(&now, &own, tick.report.now_ms()).is_some()) {
        return Ok(());
    }
    let mut updates = transitions::cancel_drain(machine);
    // `before_release` may have run already, so hooks treat the machine as newly deployed.
    hooks.clear_machine_results(&machine.system_id);
    if tick.ctx.hooks.is_registered(Hook::AfterDeploy) {
        updates.extend(transitions::begin_rejoining());
    }
    tick.ctx.annotate_machine(&machine.system_id, updates).await
}

/// Returns to service the nodes whose drain for a release no running controller continues.
pub(crate) async fn cancel_abandoned_drains(tick: Tick<'_>) -> Result<(), Error> {
    let snapshot = tick.snapshot;
    let report = tick.report;
    let Some(workers) = &snapshot.workers else {
        return Ok(());
    };

    let mut lease = Lease::default();
    for machine in snapshot.member_machines() {
        let worker = workers.by_machine.get(&machine.system_id);
        let is_cordoned = worker.is_some_and(|worker| worker.cordon == Some(Cordon::ForRelease));
        let stays = machine.status == NodeStatus::Deployed
            && machine.joined.is_set()
            && !machine.removed.is_set();
        if !is_cordoned || !stays || machine.locked {
            continue;
        }

        let now = reload_if_owned(tick.ctx, &snapshot.name, machine).await?;
        let own = lease.controller_id(report);
        if now.is_none_or(|now| {
            is_releasing(&now) || other_lease_holder(&now, own, report.now_ms()).is_some()
        }) {
            continue;
        }

        // The annotation shows whose cordon it is, so the cordon is removed first.
        report
            .announce_step(format!("{}: uncordoning", snapshot.label(machine)))
            .await;
        uncordon(workers, machine, Cordon::ForRelease, snapshot.at_ms).await?;
        cancel_drain(tick, &mut lease, &mut HookRuns::default(), machine).await?;
    }
    Ok(())
}

/// How a member leaves its pool.
#[derive(Clone, Copy, Default)]
pub(crate) struct Departure {
    /// Absent if the pool is being deleted or is not in the document, so that the machine's annotation decides.
    pub(crate) erase: Option<Erase>,
    /// Whether the pool expects to deploy the machine again.
    pub(crate) must_return: bool,
}

/// Releases a member.
pub(crate) async fn release_machine(
    tick: Tick<'_>,
    lease: &mut Lease,
    releases: &mut Releases,
    machine: &Member,
    departure: Departure,
) -> Result<(), Error> {
    let ctx = tick.ctx;
    let report = tick.report;
    // Another controller may have just allocated the machine, and be about to annotate it.
    if machine.node_path.is_none() && lease.is_newly_allocated(&machine.system_id, report.now_ms())
    {
        return Ok(());
    }

    match acquire_drain_lease(tick, lease, machine).await {
        Ok(true) => {}
        Ok(false) => return Ok(()),
        // MAAS rejects annotations on a machine that has just been released, or has changed its owner.
        Err(error) if error.kind() == ErrorKind::StateConflict => {
            let now = reload_if_owned(ctx, &tick.snapshot.name, machine).await?;
            if now.is_none() {
                return Ok(());
            }
        }
        Err(error) => return Err(error),
    }

    let mut comment = lease.holder(report).to_annotations().to_vec();
    if let Some(settings) = node_settings_to_keep(tick, machine, departure) {
        comment.push(settings.to_comment_entry());
        releases
            .node_settings
            .insert(machine.system_id.clone(), settings);
    }
    if let Some(annotations) = annotations_to_keep(tick.desired, machine) {
        releases
            .user_annotations
            .insert(machine.system_id.clone(), annotations);
    }
    if send_release_request(ctx, tick.desired, machine, departure, comment, report).await? {
        releases.mark_released(&machine.system_id);
        releases.record_attempt(machine, None, report.now_ms());
    }
    Ok(())
}

/// Returns the user's annotations, if the machine is reserved for its pool.
fn annotations_to_keep(desired: &DesiredState, machine: &Member) -> Option<UserAnnotations> {
    let is_reserved = machine.has_pool_tag(&pool_tag(&desired.spec.id, machine.pool_name()));
    let may_return = is_reserved && !machine.removed.is_set() && !desired.purpose.is_deletion();
    may_return.then(|| UserAnnotations::of(machine))
}

/// Returns the Node settings for the next installation of a worker. `None` keeps those of an earlier release.
fn node_settings_to_keep(
    tick: Tick<'_>,
    machine: &Member,
    departure: Departure,
) -> Option<UserSettings> {
    if !departure.must_return {
        return machine.is_worker.then(UserSettings::default);
    }
    let template = tick.desired.templates.get(machine.pool_name());
    let policy = template
        .and_then(|template| template.repair.clone())
        .unwrap_or_default();
    let worker = tick
        .snapshot
        .workers
        .as_ref()?
        .by_machine
        .get(&machine.system_id)?;
    UserSettings::of_member(&worker.node, &policy)
}

pub(crate) async fn repeat_release_of_replaced_machine(
    ctx: &Context,
    desired: &DesiredState,
    machine: &Member,
    report: &Reporter,
) -> Result<(), Error> {
    let template = desired.templates.get(machine.pool_name());
    let departure = Departure {
        erase: template.map(|template| template.erase),
        must_return: false,
    };
    let sent = send_release_request(ctx, desired, machine, departure, Vec::new(), report);
    sent.await.map(drop)
}

/// Releases a member, unless it has left its pool since the snapshot. Returns whether it did. `comment` has annotations
/// to keep in the event log.
async fn send_release_request(
    ctx: &Context,
    desired: &DesiredState,
    machine: &Member,
    departure: Departure,
    mut comment: Vec<(&str, String)>,
    report: &Reporter,
) -> Result<bool, Error> {
    let now = read_member(ctx, &machine.system_id).await?;
    if !is_same_allocation(machine, &now) || now.disowned_by().is_some() {
        return Ok(false);
    }

    let name = &desired.spec.id;
    let check = prepare_release(ctx, &now, &desired.protection, departure.must_return);
    let protection = Box::pin(check).await?;
    let must_preserve = protection.forbids_erasing(&now) || protection.kept_by_others.is_some();
    let pool = protection.pool;

    // A deletion has the document's settings, but no templates.
    let requested = departure.erase.or(desired.protection.erase_of(&pool));
    let erase = if must_preserve {
        Erase::None
    } else {
        requested.unwrap_or(now.erase)
    };
    let options = match erase {
        Erase::None => ReleaseOptions::new(),
        Erase::Quick => ReleaseOptions::new().erase(true).quick_erase(true),
        Erase::Secure => ReleaseOptions::new().erase(true).secure_erase(true),
    };

    if machine.broken_reason.is_some() || machine.retiring_from.is_some() {
        comment.extend(Intent::from_annotations(machine, name).to_annotations());
        if machine.retiring_from.is_none() {
            ctx.annotate_machine(&machine.system_id, transitions::retire(&pool))
                .await?;
        }
    } else {
        comment.extend(encode_repair_history_comment(machine, report.now_ms()));
        comment.extend(annotations_to_keep(desired, &now).and_then(|kept| kept.to_comment_entry()));
    }

    let options = options.comment(encode_event_comment(&comment));
    let released = Guard::new(ctx).release(machine, &options).await?;
    if must_preserve && released.status == NodeStatus::DiskErasing {
        // Erasing was enabled just now. The machine takes minutes to boot, so there is time to abort.
        let handle = ctx.maas.machine(&machine.system_id);
        RecoveryPermit.abort_own_step(&handle).await?;
        return Err(erase_conflict_error(&pool));
    }

    free_reserved_ips(ctx, machine, report).await;
    if machine.has_adoption_tag(name) {
        // A tag that stays behind has no effect without the annotations.
        drop(remove_from_tag(ctx, &adoption_tag(name), vec![machine.system_id.clone()]).await);
    }
    Ok(true)
}

/// Whether MAAS is releasing the machine. A failed release needs a new request.
fn is_releasing(machine: &Member) -> bool {
    matches!(
        machine.status,
        NodeStatus::Releasing | NodeStatus::DiskErasing
    )
}

/// Releases the machines allocated while another controller deleted the pools, which no other process would find.
pub(crate) async fn release_machines_of_deleted_pools(
    ctx: &Context,
    desired: &DesiredState,
    lease: &mut Lease,
    releases: &mut Releases,
    report: &Reporter,
) -> Result<(), Error> {
    let snapshot = read_snapshot(ctx, &desired.spec.id).await?;
    let own = lease.controller_id(report).to_string();
    let tick = Tick::new(ctx, desired, &snapshot, report);
    for (machine, _) in snapshot.members() {
        let is_new = matches!(
            machine.status,
            NodeStatus::Allocated | NodeStatus::Deploying
        );
        let by = machine.controller.as_ref();
        if is_new && by == Some(&own) {
            release_machine(tick, lease, releases, machine, Departure::default()).await?;
        }
    }
    Ok(())
}
