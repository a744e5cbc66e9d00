//! Releases all machines of a document's pools.

use std::fmt;

use call_definitions::data;
use lifecycle_core::{Erase, duration_text};
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind, Suggestion, Suggestion::Retry, message, write_escaped};

use super::apply::run_apply;
use super::preflight::unlisted_pools_error;
use super::preview::{Alternatives, assess_with_options};
use super::reconciler::PoolsReconciler;
use super::recovery::give_up_after_recovery;
use super::status::has_leftover_tags;
use crate::deletion::with_erasure_if_planned;
use crate::gate::{Admission, Cause, Progress, Proposal};
use crate::plan::format_count;
use crate::plan::operation_plan::OperationPlan;
use crate::plan::settings::erasure_path;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::error_codes::STUCK;
use crate::pools::context::protection_settings::Settings;
use crate::pools::context::purpose::Purpose;
use crate::pools::execute::protection::exposed::find_hiding_denial;
use crate::pools::execute::protection::tags::delete_pool_tags;
use crate::pools::execute::state::ReconcileState;
use crate::pools::observe::members::read_snapshot;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::harms::{WorkerAccess, undrained_workers_harm};
use crate::pools::plan::history::Horizon;
use crate::pools::plan::input::build_planning_input;
use crate::pools::plan::saved_plan::{SavedPlanDrift, effect_on_members, propose};
use crate::pools::store::annotations::erase_name;
use crate::pools::store::lease::DELETION_FINGERPRINT;
use crate::pools::store::member::Member;
use crate::pools::store::protection::erasure::{erase_conflict_error, region_erases_disks};
use crate::reconcile::Reporter;
use crate::reconcile::operation::HasWarnings;
use crate::{DeletionPreview, Problem, Purpose as PlanPurpose};

/// The first clause of errors that stop a deletion before it starts.
const NOT_RELEASED: &str = "cannot delete the machine pools";

/// The result of deleting machine pools.
#[data]
pub struct ReleasedPools {
    /// The name of the document.
    pub name: String,
    /// The hostnames of the released machines. Empty if only the tags of an interrupted deletion were left.
    pub machines: Vec<String>,
    /// The duration of the operation, in seconds.
    pub duration_s: u32,
    /// The warnings that the operation has reported, up to 100.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
}

impl HasWarnings for ReleasedPools {
    fn warnings_mut(&mut self) -> &mut Vec<Problem> {
        &mut self.warnings
    }
}

impl ReleasedPools {
    fn new(name: &str, machines: Vec<String>, duration_s: u32) -> Self {
        Self {
            name: name.to_owned(),
            machines,
            duration_s,
            warnings: Vec::new(),
        }
    }
}

impl fmt::Display for ReleasedPools {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = &self.name;
        let machines = self.machines.join(", ");
        if machines.is_empty() {
            return write_escaped!(
                f,
                "{name}: removed leftover tags; the pools had no machines"
            );
        }
        let count = format_count(self.machines.len(), "machine");
        let time = duration_text(self.duration_s);
        write_escaped!(f, "{name}: released {count} in {time}: {machines}")
    }
}

pub(crate) async fn release_pool_machines(
    ctx: &Context,
    file: &PoolsDocument,
    report: &Reporter,
) -> Result<ReleasedPools, Error> {
    if file.document.kubernetes.is_some() {
        drain_and_release(ctx, &zero_pool_sizes(file), report).await
    } else {
        release_all_machines(ctx, Settings::from_document(file), report).await
    }
}

pub(crate) async fn preview_delete(
    ctx: &Context,
    name: &str,
    file: Option<&PoolsDocument>,
) -> Result<DeletionPreview, Error> {
    let ctx = &ctx.with_required_search();
    let snapshot = read_snapshot(ctx, name).await?.or_other_users_pools();
    let own = file.filter(|file| file.name == name);
    let settings = own.map_or_else(
        || Settings::without_document(name),
        |file| Settings::from_document(file),
    );
    let with_kubeconfig = file.filter(|file| file.document.kubernetes.is_some());
    let access = if with_kubeconfig.is_some() {
        WorkerAccess::Kubeconfig
    } else {
        WorkerAccess::Missing
    };
    let mut proposal = propose_deletion(ctx, &snapshot, &settings, access).await?;

    if let Some(file) = with_kubeconfig
        && !matches!(proposal.progress, Progress::Cleanup)
        && proposal.review(&ctx.limits).is_feasible()
    {
        let file = zero_pool_sizes(file);
        let drains = assess_with_options(ctx, &file, &Purpose::Delete, Alternatives::Simulate, &[]);
        let drains = drains.await.map_err(explain_unreachable_cluster)?;
        proposal.blockers.extend(drains.preview.blockers);
    }
    Ok(DeletionPreview::with_erasure(proposal, Some(&ctx.maas)).await)
}

fn explain_unreachable_cluster(error: Error) -> Error {
    let is_kubernetes = error
        .operation()
        .is_some_and(|name| name.starts_with("kubernetes."));
    if !is_kubernetes || error.kind() != ErrorKind::Connect {
        return error;
    }
    error.with_hint(message![
        "check the kubeconfig; if the cluster no longer exists, delete the pools by name, and pass ",
        Suggestion::Allow("no_drain")
    ])
}

async fn propose_deletion(
    ctx: &Context,
    snapshot: &Snapshot,
    settings: &Settings,
    access: WorkerAccess,
) -> Result<Proposal, Error> {
    for warning in snapshot.lost_owner_warnings() {
        warn(&warning.to_string());
    }

    let base = OperationPlan::new(
        PlanPurpose::Delete,
        &snapshot.name,
        ctx.endpoints(),
        String::new(),
    );
    let mut effect = effect_on_members(base, snapshot, Cause::Removal, |_| true);
    for machine in snapshot.member_machines() {
        let erase = settings
            .erase_of(machine.pool_name())
            .unwrap_or(machine.erase);
        if erase != Erase::None {
            effect
                .settings
                .set(erasure_path(machine.pool_name()), erase_name(erase));
        }
    }
    let mut proposal = propose(effect, snapshot, &ctx.limits);

    if let Err(error) = snapshot.check_owner(NOT_RELEASED) {
        proposal.reject(error);
    } else if let Err(error) = snapshot.member_hostnames_or_error() {
        if has_leftover_tags(ctx, &snapshot.name).await? {
            proposal.progress = Progress::Cleanup;
        } else {
            proposal.reject(error);
        }
    } else if let Some(error) = unlisted_pools_error(snapshot, |pool| {
        settings.pools.is_empty() || settings.pools.contains_key(pool)
    }) {
        proposal.reject(error.with_hint(
            "to release their machines too, list these pools or delete by name; if they belong to another document, change `name`",
        ));
    } else if proposal.review(&ctx.limits).is_feasible() {
        proposal.blockers = Box::pin(protection_blockers(ctx, snapshot, settings)).await?;
    }

    let harm = undrained_workers_harm(access, snapshot.member_machines(), "released");
    proposal.add_harms(Vec::from_iter(harm), &ctx.limits);
    Ok(proposal)
}

/// Returns the reasons why a deletion cannot start without losing kept disks.
///
/// A member that cannot be released holds up no other member, so it is only logged unless no other member is left.
async fn protection_blockers(
    ctx: &Context,
    snapshot: &Snapshot,
    settings: &Settings,
) -> Result<Vec<Problem>, Error> {
    let desired = desired_deletion(snapshot, settings);
    let mut state = ReconcileState::default();
    state
        .observer
        .protections
        .observe(ctx, &desired, snapshot)
        .await?;
    if let Some(warning) = &state.observer.protections.unknown_vm_hosts {
        warn(&warning.to_string());
    }

    let mut members = snapshot.member_machines();
    let keeping = members.find(|member| {
        state
            .observer
            .protections
            .of(member, member.pool_name())
            .forbids_erasing(member)
    });
    let is_to_be_erased = |member: &&Member| {
        let protection = state.observer.protections.of(member, member.pool_name());
        let erase = settings.erase_of(member.pool_name()).unwrap_or(Erase::None);
        erase != Erase::None
            && !protection.keep_disks.is_empty()
            && protection.forbids_erasing(member)
    };
    if let Some(machine) = snapshot.member_machines().find(is_to_be_erased) {
        let message = format!(
            "cannot erase the machines of pool \"{}\", which keeps disks",
            machine.pool_name()
        );
        let hint = "to erase them, apply this document first; to keep the disks, remove `erase`";
        return Ok(vec![Problem::error("E_UNSUPPORTED", message).hint(hint)]);
    }
    if let Some(machine) = keeping
        && region_erases_disks(ctx).await?
    {
        let error = erase_conflict_error(machine.pool_name());
        return Ok(vec![Problem::from_error(&error)]);
    }

    for member in snapshot.member_machines() {
        let protection = state.observer.protections.of(member, member.pool_name());
        if let Some(denial) = find_hiding_denial(ctx, member, &protection).await? {
            return Ok(vec![Problem::from_error(&denial)]);
        }
    }

    let input = build_planning_input(
        ctx,
        &desired,
        snapshot,
        state.history(snapshot.at_ms),
        Horizon::Preview,
    );
    let held = input.restrictions.holds.held();
    if held.len() == snapshot.owners.len() {
        return Ok(held.to_vec());
    }

    for problem in held {
        let effect = "the deletion releases all other machines, and then fails";
        let warning = problem.clone().into_warning();
        warn(&warning.with_evidence("effect", effect).to_string());
    }
    Ok(Vec::new())
}

fn desired_deletion(snapshot: &Snapshot, settings: &Settings) -> DesiredState {
    DesiredState {
        fingerprint: DELETION_FINGERPRINT.to_owned(),
        protection: settings.clone(),
        ..DesiredState::from_cluster_spec(snapshot.to_spec_with_empty_pools(), Purpose::Delete)
    }
}

pub(crate) async fn release_all_machines(
    ctx: &Context,
    settings: Settings,
    report: &Reporter,
) -> Result<ReleasedPools, Error> {
    let ctx = &ctx.with_required_search();
    let name = settings.name();
    let started = report.local_timestamp();
    let snapshot = read_snapshot(ctx, name).await?;
    let started = report.to_server_time_ms(started);

    let mut desired = desired_deletion(&snapshot, &settings);
    let Some((machines, admission)) = admit_deletion(ctx, &snapshot, &desired, report).await?
    else {
        return Ok(ReleasedPools::new(name, Vec::new(), 0));
    };
    let ctx = &ctx.with_permit(admission.permit);

    let step = format!("{name}: releasing machines");
    report.announce_step(step).await;
    report.set_resume_hint(format!(
        "\"{name}\" may still have machines: repeat {Retry} to release them"
    ));

    // It does not matter for a deletion whether the pools were ever complete.
    let mut state = ReconcileState::default();
    state.memory.set_provisioned_time(started);
    state.drift = SavedPlanDrift::new(admission.unplanned);

    desired.spec.delete_requested_ms = Some(started);
    let mut reconciler = PoolsReconciler::new(ctx, &desired, state);
    reconciler.run(report).await?;
    delete_pool_tags(ctx, &settings, report).await?;
    Ok(ReleasedPools::new(name, machines, report.duration_s()))
}

/// Passes the gate, and returns the hostnames of the members. If an interrupted deletion left only tags, deletes them and
/// returns `None`.
///
/// # Errors
/// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the pools do not exist, and the refusals of the gate.
async fn admit_deletion(
    ctx: &Context,
    snapshot: &Snapshot,
    desired: &DesiredState,
    report: &Reporter,
) -> Result<Option<(Vec<String>, Admission)>, Error> {
    let settings = &desired.protection;
    let proposal = propose_deletion(ctx, snapshot, settings, WorkerAccess::from(desired)).await?;
    let accepted: Vec<Problem> = proposal.accepted_harms().collect();
    let proposal = with_erasure_if_planned(proposal, Some(&ctx.maas), &ctx.limits).await;
    let admission = match proposal.admit_to_finish(&ctx.limits) {
        Ok(admission) => admission,
        Err(error) => return Err(give_up_after_recovery(error, ctx, desired, &[], report).await),
    };

    accepted
        .into_iter()
        .for_each(|warning| report.warn(warning));
    match snapshot.member_hostnames_or_error() {
        Err(_) if delete_pool_tags(ctx, settings, report).await? => Ok(None),
        members => Ok(Some((members?, admission))),
    }
}

async fn drain_and_release(
    ctx: &Context,
    file: &PoolsDocument,
    report: &Reporter,
) -> Result<ReleasedPools, Error> {
    let ctx = &ctx.with_required_search();
    let name = &file.document.name;
    let settings = Settings::from_document(file);
    let snapshot = read_snapshot(ctx, name).await?;
    let desired = DesiredState::from_file(file, Purpose::Delete)?;
    let Some((machines, _)) = admit_deletion(ctx, &snapshot, &desired, report).await? else {
        return Ok(ReleasedPools::new(name, Vec::new(), 0));
    };

    let hint = message![
        "move or stop the pods that block the drain, then repeat ",
        Retry
    ];
    let applied = match run_apply(ctx, file, &Purpose::Delete, report).await {
        Err(error) if error.code() == STUCK => return Err(error.with_hint(hint)),
        applied => applied.map_err(explain_unreachable_cluster)?,
    };

    if let Some(stuck) = applied.look.repairs.first() {
        let message = format!(
            "cannot delete \"{name}\": MAAS failed to release {}",
            stuck.name
        );
        return Err(Error::refused(STUCK, message)
            .with_hint(message!["check the machine's BMC, then repeat ", Retry]));
    }

    delete_pool_tags(ctx, &settings, report).await?;
    Ok(ReleasedPools::new(name, machines, applied.duration_s))
}

fn zero_pool_sizes(file: &PoolsDocument) -> PoolsDocument {
    let mut file = file.clone();
    // A deletion waits for no window.
    file.document.maintenance_windows = None;
    for pool in &mut file.document.pools {
        // With bounds, the size that `scale` has set, or the minimum, would apply.
        pool.size = 0;
        pool.min_size = None;
        pool.max_size = None;
    }
    file
}
