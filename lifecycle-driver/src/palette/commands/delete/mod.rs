//! Plans and runs the deletion of a cluster.

mod accounts;
mod read_back;
pub(crate) mod record;
mod stall;
mod start_time;

use lifecycle_core::{Code, Request, Role, State, admit};
use sdk_transport::{Error, ErrorKind, Suggestion};

use self::accounts::{
    OwnAccounts, delete_unused_cloud_accounts, find_driver_created_cloud_accounts,
    find_leftover_cloud_accounts, propose_cleanup,
};
pub(crate) use self::read_back::drop_already_deleted_resources;
use self::record::{
    RecordWriter, confirm_unreleased_machines, list_former_machines, record_machines,
};
use self::stall::{
    StuckCheck, can_force_delete, deletion_timeout_error, describe_unreleased_machines,
    pending_repave_warning,
};
use self::start_time::DeletionStart;
use crate::command::Command;
use crate::deletion::{
    DeletedCluster, DeletionBackend, DeletionPreview, DeletionReconciler, Leftover,
    find_abandoned_machines, leftover_dns_names, list_unrecorded_machines, protection_error,
    with_erasure_if_planned,
};
use crate::gate::{Consent, Permit, Proposal};
use crate::inventory::region_erasure::ERASE_ON_RELEASE_SETTING;
use crate::palette::context::Context;
use crate::palette::observe::cluster::{ClusterMatch, fetch_cluster, find_cluster};
use crate::palette::observe::project::find_cluster_or_fail;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::plan::awaited::CHECK_PALETTE;
use crate::palette::plan::effects::{deletion_effect, to_affected_resource};
use crate::palette::plan::maintenance::read_protections;
use crate::palette::store::cluster::{ClusterState, StoredCluster, is_palette_not_found_error};
use crate::plan::operation_plan::OperationPlan;
use crate::problem::{ignore_error_kinds, plan_rejection_to_error};
use crate::reconcile::{Awaited, Reporter};
use crate::replacement::after_deletion::{announce_keep_out, keep_machines_out};
use crate::status::planning_input::EngineInput;
use crate::status::{ObservedMachine, Status};
use crate::{Operation, Resource, ResourceKind};

#[derive(Clone, Debug)]
pub(crate) enum DeletionMode {
    Delete,
    Abort,
    /// Aborts a cluster that is still being provisioned, and deletes any other.
    DeleteOrAbort,
    Force {
        reason: String,
    },
}

pub(crate) async fn preview_deletion(
    context: &Context,
    name: &str,
    mode: DeletionMode,
) -> Result<DeletionPreview, Error> {
    let (scoped, found) = match find_cluster_or_fail(context, name).await {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            let (scoped, accounts) = find_leftover_cloud_accounts(context, name, error).await?;
            return Ok(DeletionPreview::of(&propose_cleanup(
                &scoped,
                name,
                &accounts.resources,
            )));
        }
        found => found?,
    };
    let planned = plan_deletion(&scoped, name, &found.uid, mode).await?;
    if planned.watch.last.repave_pending {
        sdk_transport::warning::warn(&pending_repave_warning(name).to_string());
    }
    if matches!(planned.mode, DeletionMode::Force { .. })
        && let Some(warning) = planned.start.wait_warning(name, &planned.watch.last)
    {
        sdk_transport::warning::warn(&warning.to_string());
    }

    // A blocked preview has no saved plan, which would name the scope.
    let scope = scoped.project.format_project_phrase().unwrap_or_default();
    let target = format!("{name} {scope}");
    let mut preview = DeletionPreview::with_erasure(planned.proposal, context.maas.client()).await;
    for blocker in &mut preview.blockers {
        *blocker = blocker.clone().with_evidence("cluster", target.trim_end());
    }
    Ok(preview)
}

struct PlannedDeletion<'a> {
    stored: Option<StoredCluster>,
    watch: ClusterWatch<'a>,
    /// The mode in which the engine admits the deletion.
    mode: DeletionMode,
    /// The role by which the engine has admitted it.
    role: Role,
    start: DeletionStart,
    accounts: OwnAccounts,
    proposal: Proposal,
}

async fn plan_deletion<'a>(
    context: &'a Context,
    name: &str,
    uid: &str,
    mut mode: DeletionMode,
) -> Result<PlannedDeletion<'a>, Error> {
    let (stored, mut watch) = observe_before_deletion(context, name, uid).await?;
    let account_uid = stored.as_ref().map(|stored| &*stored.account.uid);
    let accounts = find_driver_created_cloud_accounts(context, name, account_uid).await?;

    // The account can also have the record of an earlier cluster with this name.
    let record = accounts.record.clone();
    let record = record.filter(|record| record.deleted_cluster.as_deref() == Some(uid));
    if watch.releases.adopt(record) {
        watch.poll_initial_status().await?;
    }
    let mut start = DeletionStart::default();
    start.complete(&mut watch).await;

    let status = &start.status_after_wait(&watch.last);
    let role = match mode {
        DeletionMode::Force { .. } => fetch_user_role(context).await?,
        _ => Role::Other,
    };

    let base = OperationPlan::for_delete(ResourceKind::Cluster, name, uid, context.endpoints());
    let mut proposal = Proposal::for_deletion(deletion_effect(base, status));
    match admit_deletion(context, name, mode.clone(), role, stored.as_ref(), status) {
        Ok(admitted) => mode = admitted,
        Err(error) => proposal.reject(error),
    }

    if stored
        .as_ref()
        .is_some_and(|stored| stored.refuses_deletion(status))
    {
        proposal.reject(protection_error(ResourceKind::Cluster, name));
    }

    // A forced deletion releases no machines.
    if !matches!(mode, DeletionMode::Force { .. }) {
        proposal.protections = read_protections(context, &proposal.effect, status).await?;
        let guests = &proposal.protections.guests;
        if let Err(error) = guests.check_deletion(name, &context.forecast) {
            proposal.reject(error);
        }
    }

    proposal
        .skipped_checks
        .extend(accounts.skipped_check.clone());
    let keep_out = announce_keep_out(&watch.rollout.replacements);
    proposal.skipped_checks.extend(keep_out);
    let deleted = &mut proposal.effect.base.lost;
    deleted.extend(accounts.resources.iter().map(to_affected_resource));

    Ok(PlannedDeletion {
        stored,
        watch,
        mode,
        role,
        start,
        accounts,
        proposal,
    })
}

/// Returns the stored cluster (if it has a cloud configuration) and a watch that has taken its baseline.
async fn observe_before_deletion<'a>(
    context: &'a Context,
    name: &str,
    uid: &str,
) -> Result<(Option<StoredCluster>, ClusterWatch<'a>), Error> {
    let stored = fetch_cluster(context, uid).await;
    let stored = ignore_error_kinds(&[ErrorKind::StateConflict], stored)?;
    let pools = stored.as_ref().map(StoredCluster::pool_names);
    let mut watch = ClusterWatch::new(context, name, uid, pools.unwrap_or_default());
    watch.poll_initial_status().await?;
    Ok((stored, watch))
}

pub(crate) fn start_deletion(
    context: &Context,
    name: &str,
    mode: DeletionMode,
) -> Operation<DeletedCluster> {
    let context = context.clone();
    let name = name.to_owned();
    let command = match mode {
        DeletionMode::Delete | DeletionMode::DeleteOrAbort => Command::DeleteCluster,
        DeletionMode::Abort => Command::Abort,
        DeletionMode::Force { .. } => Command::ForceDelete,
    };
    let supervisor = context.supervise(command, &name);
    let is_forced = matches!(mode, DeletionMode::Force { .. });
    let operation = Operation::start_keeping_warnings(supervisor, |report| async move {
        run_deletion(&context, &name, mode, &report).await
    });
    // A forced deletion releases no machine by design.
    if is_forced {
        operation
    } else {
        operation.map(DeletedCluster::check_released)
    }
}

async fn run_deletion(
    context: &Context,
    name: &str,
    mode: DeletionMode,
    report: &Reporter,
) -> Result<DeletedCluster, Error> {
    report.report_step(format!("{name} (cluster): reading current state"));
    let error = match find_cluster_or_fail(context, name).await {
        Ok((scoped, found)) => {
            let removing = delete_existing_cluster(&scoped, name, found, mode, report);
            return Box::pin(removing).await;
        }
        Err(error) if error.kind() == ErrorKind::NotFound => error,
        Err(error) => return Err(error),
    };

    let (scoped, accounts) = find_leftover_cloud_accounts(context, name, error).await?;
    let proposal = propose_cleanup(&scoped, name, &accounts.resources);
    let permit = proposal.admit(&scoped.limits, Consent::NONE)?;

    let (machines, mut leftovers) = Box::pin(verify_earlier_deletion(
        &scoped, name, &accounts, permit, report,
    ))
    .await?;
    leftovers.extend(delete_unused_cloud_accounts(&scoped, &accounts, permit, report).await);

    Ok(DeletedCluster {
        warnings: Vec::new(),
        name: name.to_owned(),
        uid: None,
        duration_s: report.duration_s(),
        machines,
        leftovers,
        dns_names: leftover_dns_names(context.maas.client(), name, &[], &[], report).await,
        objects: Vec::new(),
    })
}

/// Waits for the recorded machines of a cluster that is already deleted. Returns them, and those that are left over.
async fn verify_earlier_deletion(
    context: &Context,
    name: &str,
    accounts: &OwnAccounts,
    permit: Permit,
    report: &Reporter,
) -> Result<(Vec<ObservedMachine>, Vec<Leftover>), Error> {
    let record = accounts.record.as_ref();
    let Some(uid) = record.and_then(|record| record.deleted_cluster.as_ref()) else {
        return Ok((
            list_unrecorded_machines(name, &context.maas, report),
            Vec::new(),
        ));
    };

    let mut watch = ClusterWatch::new(context, name, uid, Vec::new());
    watch.releases.adopt(record.cloned());
    // The cluster may have been renamed instead.
    if !watch.poll(None).await?.is("Deleted") {
        return Ok((
            list_unrecorded_machines(name, &context.maas, report),
            Vec::new(),
        ));
    }

    if watch.last.unreleased_machines().next().is_some() {
        report.report_step(format!(
            "{name} (cluster): waiting for the release of its machines"
        ));
        wait_for_deletion(
            &mut watch,
            &Resource::cluster(name, Some(uid.clone())),
            report,
        )
        .await?;
    }
    keep_machines_out(context.maas.client(), (uid, None), permit, report).await;
    let machines = list_former_machines(&watch, name, report);
    Ok((machines, watch.unreleased_machines()))
}

/// Deletes a cluster that exists. `context` must be scoped to its project.
async fn delete_existing_cluster(
    context: &Context,
    name: &str,
    found: ClusterMatch,
    mode: DeletionMode,
    report: &Reporter,
) -> Result<DeletedCluster, Error> {
    let PlannedDeletion {
        stored,
        mut watch,
        mode,
        role,
        mut start,
        accounts,
        proposal,
    } = plan_deletion(context, name, &found.uid, mode).await?;
    let proposal = with_erasure_if_planned(proposal, context.maas.client(), &context.limits).await;
    let permit = context.admit(proposal, Consent::NONE, report)?;
    let before = watch.last.clone();
    let replacements = watch.rollout.replacements.clone();
    let mut is_forced = matches!(mode, DeletionMode::Force { .. });

    // Record the affected resources first, so that they are reported even if the request fails.
    report.update_created_resources(|created| {
        created.put(Resource::cluster(name, Some(found.uid.clone())));
    });
    watch.record_held_machines(report);
    for account in &accounts.resources {
        report.update_created_resources(|created| created.put(account.clone()));
    }

    if before.repave_pending && !is_forced {
        report.warn(pending_repave_warning(name));
    }

    let writer = RecordWriter {
        account: accounts.record_holder.as_deref(),
        permit,
    };
    let mut is_unsaved = record_machines(&mut watch, stored.as_ref()).await;
    if is_forced && let Some(warning) = start.wait_warning(name, &watch.last) {
        report.warn(warning);
        if std::mem::take(&mut is_unsaved) {
            writer.save(&watch, report).await;
        }
        start.save(&mut watch, writer, report).await;
        Box::pin(start.wait_until_forcible(&mut watch, name, report)).await?;

        is_forced = !watch.last.is("Deleted");
        if is_forced {
            check_deletion_allowed(context, name, &mode, role, stored.as_ref(), &watch.last)?;
        }
    }

    let message = match &mode {
        DeletionMode::Delete | DeletionMode::DeleteOrAbort => format!("{name} (cluster): deleting"),
        DeletionMode::Abort => format!("{name} (cluster): aborting provisioning"),
        DeletionMode::Force { .. } if !is_forced => {
            format!("{name} (cluster): deleted without a force delete")
        }
        DeletionMode::Force { reason } => {
            format!("{name} (cluster): force-deleting (reason: {reason})")
        }
    };
    report.announce_step(message).await;
    if is_unsaved {
        writer.save(&watch, report).await;
    }
    let call = match mode {
        DeletionMode::Delete | DeletionMode::DeleteOrAbort => Suggestion::Delete,
        DeletionMode::Abort => Suggestion::Method("abort"),
        DeletionMode::Force { .. } => Suggestion::Method("force_delete"),
    };
    report.set_resume_hint(format!(
        "Palette is still deleting cluster \"{name}\"; run {} again to wait for it and clean up",
        call.for_object(name)
    ));

    let cluster = Resource::cluster(name, Some(found.uid.clone()));
    let request = (!watch.last.is("Deleted")).then_some(DeletionRequest {
        is_forced,
        writer,
        start,
    });
    delete_and_wait(&mut watch, &cluster, request, report).await?;
    report.mark_resource_removed(&cluster);
    let owner = (&*found.uid, Some(&replacements));
    keep_machines_out(context.maas.client(), owner, permit, report).await;

    let mut leftovers = delete_unused_cloud_accounts(context, &accounts, permit, report).await;
    report.report_step(format!("{name} (cluster): checking for leftover resources"));
    leftovers.extend(find_undeleted_cluster(context, name, &found.uid).await?);
    leftovers.extend(watch.unreleased_machines());
    if is_forced {
        leftovers.extend(find_abandoned_machines(&before, &watch.last));
    }

    let hosts = stored.map(|stored| stored.api_hosts).unwrap_or_default();
    Ok(DeletedCluster {
        warnings: Vec::new(),
        name: name.to_owned(),
        uid: Some(found.uid),
        duration_s: report.duration_s(),
        machines: list_former_machines(&watch, name, report),
        leftovers,
        dns_names: leftover_dns_names(context.maas.client(), name, &hosts, &before.nodes, report)
            .await,
        objects: Vec::new(),
    })
}

async fn fetch_user_role(context: &Context) -> Result<Role, Error> {
    // A project admin may be unable to read users. Let Palette accept or reject the deletion.
    let Some(roles) = none_if_unavailable(context.palette.my_roles().await)? else {
        return Ok(Role::ProjectAdmin);
    };
    let has = |name| roles.iter().any(|role| role.name == name);
    Ok(match (has("Tenant Admin"), has("Project Admin")) {
        (true, _) => Role::TenantAdmin,
        (_, true) => Role::ProjectAdmin,
        _ => Role::Other,
    })
}

/// Returns the mode in which the engine admits the deletion.
fn admit_deletion(
    context: &Context,
    name: &str,
    mode: DeletionMode,
    role: Role,
    stored: Option<&StoredCluster>,
    status: &Status,
) -> Result<DeletionMode, Error> {
    let check =
        |mode| check_deletion_allowed(context, name, &mode, role, stored, status).map(|()| mode);
    let may_abort = matches!(mode, DeletionMode::DeleteOrAbort);
    match check(mode) {
        Err(error) if may_abort && error.code() == Code::DeleteNotProvisioned.as_str() => {
            check(DeletionMode::Abort)
        }
        admitted => admitted,
    }
}

/// Applies the engine's admission rules, so that a rejected request is never sent.
fn check_deletion_allowed(
    context: &Context,
    name: &str,
    mode: &DeletionMode,
    role: Role,
    stored: Option<&StoredCluster>,
    status: &Status,
) -> Result<(), Error> {
    let spec = match stored {
        Some(stored) => stored.to_cluster_spec(),
        None => lifecycle_core::ClusterSpec::new(name).managed_by_palette(),
    };
    let mut world = context.build_planning_input(EngineInput {
        spec: Some(&spec),
        status: Some(status),
        ..EngineInput::default()
    });

    // In the states Error and Unknown, Palette does not show whether provisioning has finished. It has one request for
    // deleting and aborting, so both are allowed.
    let counts_as_running =
        status.state.as_deref().and_then(State::from_palette) == Some(State::Running);
    if counts_as_running
        && !matches!(mode, DeletionMode::Abort)
        && let Some(cluster) = world.observed.clusters.get_mut(name)
    {
        cluster.provisioned_ms.get_or_insert(status.at_ms);
    }

    let id = name.to_owned();
    let request = match mode {
        DeletionMode::Delete | DeletionMode::DeleteOrAbort => Request::delete(id, role),
        DeletionMode::Abort => Request::abort(id, role),
        DeletionMode::Force { reason } => Request::force_delete(id, role, reason),
    };
    admit(&request, &world).map_err(plan_rejection_to_error)?;
    Ok(())
}

/// Waits until a deletion that was already requested has ended, and MAAS has released the machines.
pub(crate) async fn wait_for_deletion(
    watch: &mut ClusterWatch<'_>,
    resource: &Resource,
    report: &Reporter,
) -> Result<(), Error> {
    delete_and_wait(watch, resource, None, report).await
}

struct DeletionRequest<'a> {
    is_forced: bool,
    writer: RecordWriter<'a>,
    start: DeletionStart,
}

async fn delete_and_wait(
    watch: &mut ClusterWatch<'_>,
    resource: &Resource,
    request: Option<DeletionRequest<'_>>,
    report: &Reporter,
) -> Result<(), Error> {
    let context = watch.context;
    let is_forced = request.as_ref().is_some_and(|request| request.is_forced);
    // A forced deletion ends as soon as Palette has removed its record.
    if !is_forced && let Some(seconds) = estimate_deletion_s(context, &watch.last).await {
        report.set_eta(seconds);
    }
    let stuck_check = can_force_delete(resource, is_forced).then(|| StuckCheck::new(&watch.last));
    let cluster = ClusterDeletion {
        watch,
        resource,
        is_forced,
        request,
        stuck_check,
        has_reported_stuck: false,
    };
    let deletion = DeletionReconciler::new(cluster, is_forced);
    deletion.run(&context.clock, &context.watch, report).await?;
    if !is_forced {
        confirm_unreleased_machines(watch, report).await;
    }
    Ok(())
}

/// Estimates the seconds until all machines are released. Returns `None` if MAAS erases disks, or might.
async fn estimate_deletion_s(context: &Context, status: &Status) -> Option<u32> {
    let settings = context.maas.client()?.configuration();
    let erases = settings.get(ERASE_ON_RELEASE_SETTING).await;
    if !erases.is_ok_and(|erases| erases != true) {
        return None;
    }
    let release = &context.policy.timings.release;
    let machines = status.count_machines_in_use();
    // Palette releases all workers together, then the control plane. The slowest machine of each group counts.
    Some(match machines {
        0..=2 => machines * release.p50_s,
        _ => 2 * release.p90_s,
    })
}

/// Finds another cluster with the deleted cluster's name. A search may list the deleted cluster for a while.
async fn find_undeleted_cluster(
    context: &Context,
    name: &str,
    deleted_uid: &str,
) -> Result<Option<Leftover>, Error> {
    let found = none_if_unavailable(find_cluster(&context.palette, name).await)?.flatten();
    let leftover =
        found.filter(|found| found.uid != deleted_uid && found.state() != ClusterState::Deleted);
    Ok(leftover.map(|found| {
        Leftover::new(
            Resource::cluster(name, Some(found.uid)),
            format!("still exists in state {}", found.state),
        )
    }))
}

struct ClusterDeletion<'w, 'a> {
    watch: &'w mut ClusterWatch<'a>,
    /// The cluster, or the gateway that runs on it.
    resource: &'w Resource,
    is_forced: bool,
    /// `None` if the caller only waits for a deletion that was already requested.
    request: Option<DeletionRequest<'w>>,
    /// `None` after the warning, or if force delete does not apply.
    stuck_check: Option<StuckCheck>,
    has_reported_stuck: bool,
}

impl ClusterDeletion<'_, '_> {
    fn describe_wait(&self) -> Awaited {
        let cluster = format!("cluster \"{}\"", self.resource.name);
        Awaited::new("status.state", &cluster, "be Deleted", CHECK_PALETTE)
            .with_evidence(
                "not released",
                describe_unreleased_machines(&self.watch.last),
            )
            .caused_by(self.watch.stall_cause.as_ref())
    }
}

impl DeletionBackend for ClusterDeletion<'_, '_> {
    async fn observe(&mut self, report: &Reporter) -> Result<Status, Error> {
        self.watch.poll(Some(report)).await?;
        if let Some(DeletionRequest { start, writer, .. }) = &mut self.request {
            start.complete(self.watch).await;
            start.save(self.watch, *writer, report).await;
        }

        let status = self.watch.last.clone();
        if let Some(check) = self.stuck_check.take_if(|check| check.is_stuck(&status)) {
            let warning = check.warning(&self.resource.name);
            report.warn(self.describe_wait().add_to_warning(warning));
            self.has_reported_stuck = true;
        }
        Ok(status)
    }

    async fn delete(&mut self) -> Result<(), Error> {
        let Some(permit) = self.request.as_ref().map(|request| request.writer.permit) else {
            return Ok(());
        };
        let cluster = self.watch.cluster_handle();
        let sent = if self.is_forced {
            permit.force_delete_cluster(&cluster).await
        } else {
            permit.delete_cluster(&cluster).await
        };
        match sent {
            Err(error) if is_palette_not_found_error(&error) => Ok(()),
            sent => sent,
        }
    }

    fn awaited(&self) -> Option<Awaited> {
        (!self.has_reported_stuck).then(|| self.describe_wait())
    }

    fn timeout_error(&self) -> Error {
        let error = deletion_timeout_error(self.resource, &self.watch.last, self.is_forced);
        self.describe_wait().add_to_error(error)
    }
}
