//! Administrative operations: remove, readmit, maintenance, pause and resume.

use futures_util::future::try_join_all;
use lifecycle_core::{MachineSet, Millis};
use maas_client::compatibility::Feature;
use maas_client::rights::Right;
use maas_client::{
    AllocateOptions, MachineFilter, NodeStatus, PowerState, ReleaseOptions, UpdateTagNodes,
};
use sdk_transport::{Error, ErrorKind};

use super::maintenance_holds::set_holds;
use crate::cluster_worker_access::ClusterManager;
use crate::gate::{Consent, Proposal};
use crate::inventory::events::list_machine_events;
use crate::pools::context::Context;
use crate::pools::execute::guarded_requests::Guard;
use crate::pools::observe::machine_names::{find_machine, find_machines};
use crate::pools::observe::members::{read_members_and_log_other_owners, read_snapshot};
use crate::pools::plan::exclusions::EXCLUSION_MS;
use crate::pools::store::annotations::MAINTENANCE_COMMENT;
use crate::pools::store::delete_tag_if_unused;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::check_unlocked;
use crate::pools::store::settings_tags::Setting;
use crate::pools::store::transitions;
use crate::pools::store::{annotate_machines, list_members, remove_from_tag, update_tag};

/// The types of the MAAS events that contain the reason why a machine is Broken.
const MARKED_BROKEN_EVENTS: [&str; 2] = ["User marking node broken", "Marking node broken"];
/// The agent name under which a free machine is allocated until it is marked broken.
const MAINTENANCE_AGENT: &str = "palette-maas-maintenance";

pub(crate) async fn remove_machine(ctx: &Context, name: &str, machine: &str) -> Result<(), Error> {
    // The members are read last, so that the write follows directly on the read that decides it.
    let system_id = find_machine(ctx, machine)
        .await?
        .map(|machine| machine.system_id.clone());
    let snapshot = read_members_and_log_other_owners(ctx, name).await?;
    let failure = format!("cannot remove {machine}");
    snapshot.check_owner(&failure)?;

    let is_match = |member: &Member| system_id.as_ref() == Some(&member.system_id);
    let Some(found) = snapshot.member_machines().find(|member| is_match(member)) else {
        let names: Vec<&str> = snapshot
            .members()
            .map(|(member, _)| &*member.hostname)
            .collect();
        let message = format!("machine {machine} not found in machine pools \"{name}\"");
        return Err(Error::new(ErrorKind::NotFound, message)
            .with_evidence("available", names.join(", "))
            .with_hint("pass the hostname of one of these machines"));
    };
    check_unlocked([found], &failure)?;
    let updates = transitions::remove(found, ctx.now_ms());
    ctx.annotate_machine(&found.system_id, updates).await
}

pub(crate) async fn readmit_machine(ctx: &Context, name: &str, machine: &str) -> Result<(), Error> {
    let selector = MachineSet::Machine(machine.to_owned());
    let found = select_machines(ctx, &selector).await?;
    let snapshot = read_members_and_log_other_owners(ctx, name).await?;
    let failure = format!("cannot readmit {machine}");
    snapshot.check_owner(&failure)?;
    snapshot.member_hostnames_or_error()?;
    let is_leaving = |machine: &&Member| found.contains(machine) && machine.removed.is_set();
    let leaving: Vec<&Member> = snapshot.member_machines().filter(is_leaving).collect();
    check_unlocked(leaving.iter().copied(), &failure)?;
    let targets = snapshot.annotatable_members(&failure)?;
    let now = ctx.now_ms();
    let mut readmitted = snapshot.readmission_times();
    readmitted.retain(|_, at_ms| *at_ms > now.saturating_sub(EXCLUSION_MS));
    readmitted.extend(found.iter().map(|machine| (machine.system_id.clone(), now)));
    annotate_machines(ctx, &targets, &transitions::readmit(&readmitted)).await?;
    annotate_machines(ctx, &leaving, &transitions::cancel_removal())
        .await
        .map(drop)
}

/// Beginning and ending maintenance allocates and releases only free machines.
fn admit_maintenance(ctx: &Context) -> Result<Context, Error> {
    let proposal = Proposal::open_ended(&ctx.policy.maintenance_tag);
    Ok(ctx.with_permit(proposal.admit(&ctx.limits, Consent::NONE)?))
}

pub(crate) async fn begin_maintenance(
    ctx: &Context,
    manager: Option<&dyn ClusterManager>,
    machines: &MachineSet,
) -> Result<Vec<String>, Error> {
    let found = select_machines(ctx, machines).await?;
    // Without this right, the user could not mark the free machines fixed again.
    let free = found
        .iter()
        .filter(|machine| machine.status == NodeStatus::Ready);
    let free: Vec<_> = free.map(Member::as_machine).collect();
    ctx.require_right(Right::EditMachines, "maintenance mode", &free)
        .await?;

    let ctx = &admit_maintenance(ctx)?;
    let tag = &ctx.policy.maintenance_tag;
    let ids = found.iter().map(|machine| machine.system_id.clone());
    let options = UpdateTagNodes::new().add(ids.collect::<Vec<_>>());
    update_tag(ctx, tag, MAINTENANCE_COMMENT, &options).await?;
    set_holds(manager, &found, true).await?;
    let interrupted = list_machines_in_unfinished_maintenance_setup(ctx, &found).await?;
    let free = found
        .iter()
        .filter(|machine| machine.status == NodeStatus::Ready);
    let mark_broken = |machine| mark_free_machine_broken(ctx, machine, MAINTENANCE_COMMENT);
    try_join_all(interrupted.iter().chain(free).map(mark_broken)).await?;
    Ok(found
        .iter()
        .map(|machine| machine.hostname.clone())
        .collect())
}

pub(crate) async fn end_maintenance(
    ctx: &Context,
    manager: Option<&dyn ClusterManager>,
    machines: &MachineSet,
) -> Result<Vec<String>, Error> {
    let ctx = &admit_maintenance(ctx)?;
    let tag = &ctx.policy.maintenance_tag;
    let mut found = select_machines(ctx, machines).await?;
    // A hold outlasts the tag if maintenance mode was ended without access to the management cluster.
    set_holds(manager, &found, false).await?;
    found.retain(|machine| machine.is_in_maintenance);

    // Remove the tag last, so that a repeated call finds the machines after an interruption.
    let fixed = found.iter().map(async |machine| {
        if is_marked_broken_for_maintenance(ctx, machine).await? {
            ctx.maas
                .machine(&machine.system_id)
                .mark_fixed(None)
                .await?;
        }
        Ok::<_, Error>(())
    });
    try_join_all(fixed).await?;

    for machine in list_machines_in_unfinished_maintenance_setup(ctx, &found).await? {
        if let Some(disks) = maas_client::disks_lost_on_release(&ctx.maas, &machine).await? {
            return Err(disks.release_error(&machine));
        }
        let options = ReleaseOptions::new();
        Guard::ignoring_maintenance(ctx)
            .release(&machine, &options)
            .await?;
    }

    if !found.is_empty() {
        let ids = found.iter().map(|machine| machine.system_id.clone());
        remove_from_tag(ctx, tag, ids.collect()).await?;
        if ctx.maas.tags().get(tag).await?.comment == MAINTENANCE_COMMENT {
            delete_tag_if_unused(ctx, tag).await?;
        }
    }

    Ok(found
        .iter()
        .map(|machine| machine.hostname.clone())
        .collect())
}

async fn is_marked_broken_for_maintenance(ctx: &Context, machine: &Member) -> Result<bool, Error> {
    if machine.status != NodeStatus::Broken {
        return Ok(false);
    }
    if machine.maas_version.has(Feature::ErrorDescriptionField) {
        return Ok(machine.error_description == MAINTENANCE_COMMENT);
    }

    let events = list_machine_events(&ctx.maas, &machine.system_id).await?;
    let latest = events
        .iter()
        .find(|event| MARKED_BROKEN_EVENTS.contains(&event.kind.as_str()));
    Ok(latest.is_some_and(|event| event.description.ends_with(MAINTENANCE_COMMENT)))
}

/// Marks a free machine broken, so that no MAAS client allocates it.
///
/// Only the owner can do that, so the machine is allocated first. Marking it broken clears the owner. A machine that
/// may be running is skipped, because MAAS would power it off and keep its owner until then.
async fn mark_free_machine_broken(
    ctx: &Context,
    machine: &Member,
    reason: &str,
) -> Result<(), Error> {
    if machine.power_state != PowerState::Off {
        return Ok(());
    }
    if machine.status == NodeStatus::Ready {
        let options = AllocateOptions::new()
            .system_id([machine.system_id.clone()])
            .agent_name(MAINTENANCE_AGENT);
        match Guard::ignoring_maintenance(ctx).allocate(&options).await {
            // Another user has allocated the machine.
            Err(error) if error.kind() == ErrorKind::NoMatchingMachine => return Ok(()),
            allocation => drop(allocation?),
        }
    }
    let marked = Guard::ignoring_maintenance(ctx)
        .mark_broken(machine, reason)
        .await;
    marked.map(drop)
}

/// Returns the machines that an interrupted call allocated but did not mark broken.
async fn list_machines_in_unfinished_maintenance_setup(
    ctx: &Context,
    machines: &[Member],
) -> Result<Vec<Member>, Error> {
    let is_allocated = |machine: &Member| machine.status == NodeStatus::Allocated;
    if !machines.iter().any(is_allocated) {
        return Ok(Vec::new());
    }
    let allocated = MachineFilter::new()
        .agent_name([MAINTENANCE_AGENT])
        .status([NodeStatus::Allocated]);
    let mut allocated = list_members(ctx, &allocated).await?;
    allocated.retain(|machine| {
        machines
            .iter()
            .any(|other| other.system_id == machine.system_id)
    });
    let caller = ctx.identity.resolve_caller(&allocated).await?;
    allocated.retain(|machine| caller.owns(machine));
    Ok(allocated)
}

async fn select_machines(ctx: &Context, machines: &MachineSet) -> Result<Vec<Member>, Error> {
    let all = MachineFilter::new();
    let filter = match machines {
        MachineSet::Zone(zone) => all.zone([zone.clone()]),
        MachineSet::Tag(tag) => all.tags([tag.clone()]),
        MachineSet::Machine(name) => return find_machines(ctx, std::slice::from_ref(name)).await,
    };
    let found = list_members(ctx, &filter).await?;
    if !found.is_empty() {
        return Ok(found);
    }
    let message = format!("no machines found for {machines}");
    Err(Error::new(ErrorKind::NotFound, message))
}

pub(crate) async fn pause_pools(ctx: &Context, name: &str) -> Result<(), Error> {
    let snapshot = read_members_and_log_other_owners(ctx, name).await?;
    let targets = snapshot.annotatable_members("cannot pause the machine pools")?;

    // An older annotation would count as resumed, and the clocks of two hosts can differ.
    let paused_ms = snapshot
        .stored_times(|member| member.resumed)
        .fold(ctx.now_ms(), Millis::max);
    let updates = transitions::pause(paused_ms);
    let is_annotated = annotate_machines(ctx, &targets, &updates).await?;
    let is_tagged = Setting::Pause
        .write(ctx, name, &paused_ms.to_string())
        .await?;

    if is_annotated {
        return Ok(());
    }
    if !is_tagged {
        let message = format!(
            "cannot pause the machine pools: another MAAS user has paused pools named \"{name}\""
        );
        return Err(Error::new(ErrorKind::StateConflict, message)
            .with_hint("choose another `name` for your document"));
    }

    // A controller may have allocated a machine in the meantime. The pause of pools with members is stored on them.
    let snapshot = read_snapshot(ctx, name).await?;
    let targets: Vec<_> = snapshot.modifiable_member_machines().collect();
    annotate_machines(ctx, &targets, &updates).await.map(drop)
}

pub(crate) async fn resume_pools(ctx: &Context, name: &str) -> Result<(), Error> {
    let snapshot = read_members_and_log_other_owners(ctx, name).await?;
    let is_paused = |machine: &&Member| machine.paused.is_set();
    let paused = snapshot.member_machines().filter(is_paused);
    let failure = "cannot resume the machine pools";
    check_unlocked(paused, failure)?;
    let targets = snapshot.annotatable_members(failure)?;
    Setting::Pause.delete(ctx, name).await?;
    let updates = transitions::resume(ctx.now_ms());
    annotate_machines(ctx, &targets, &updates).await.map(drop)
}
