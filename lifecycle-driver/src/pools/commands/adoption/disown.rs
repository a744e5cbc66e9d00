//! Removes members from their pools, and leaves them running.

use std::fmt;

use call_definitions::data;
use lifecycle_core::{Millis, arg};
use maas_client::NodeStatus;
use maas_client::rights::Right;
use sdk_transport::{Error, ErrorKind, write_escaped};

use crate::Problem;
use crate::plan::format_count;
use crate::plan::line::LineKind;
use crate::plan::render::{PlanView, display_as_plan};
use crate::plan::text::{append_reports, join_names};
use crate::pools::context::Context;
use crate::pools::context::error_codes::LEFT_ALONE;
use crate::pools::context::identity::Caller;
use crate::pools::execute::records::{FormerMembers, save_member_list};
use crate::pools::observe::machine_names::find_machines;
use crate::pools::observe::members::read_snapshot;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::adoption::disowning_updates;
use crate::pools::store::annotations::adoption_tag;
use crate::pools::store::delete_tag_if_unused;
use crate::pools::store::lease::is_lease_alive;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{
    check_unlocked, has_failed_release, has_lost_owner, lost_owner_error,
};
use crate::pools::store::protection::writes::forget_disowned_machine;
use crate::pools::store::transitions;
use crate::pools::store::{annotate_if_owned, reload_if_owned, remove_from_tag};
use crate::problem::problems_to_error;

const EFFECT: &str = "The next `apply` will allocate a replacement for each machine, unless you lower the pool's `size`.";

/// The plan for disowning machines.
#[data]
#[non_exhaustive]
pub struct DisownPreview {
    /// The name of the document.
    pub name: String,
    /// Whether the machines can be disowned. If not, `blockers` has the reasons.
    pub feasible: bool,
    /// The hostnames of the machines that will leave their pools, or have already been disowned.
    pub machines: Vec<String>,
    /// The problems that prevent the operation.
    pub blockers: Vec<Problem>,
    /// Warnings about work on the machines that will stay unfinished.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub warnings: Vec<Problem>,
}

impl DisownPreview {
    /// Returns the plan as it is shown.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        let mut view = PlanView::new(&self.name, None, shows_all);
        view.kind = "Machine pools";
        if self.feasible {
            view.add_row(
                LineKind::Update,
                "disown".to_owned(),
                format!("{} (left running)", view.names(&self.machines)),
            );
            view.notes.push(EFFECT.to_owned());
        }
        view.summary = format!("{} to disown", format_count(self.machines.len(), "machine"));
        view.with_problems(&self.blockers, &self.warnings, &Default::default())
    }
}

display_as_plan!(DisownPreview);

/// The result of disowning machines.
#[data]
#[non_exhaustive]
pub struct DisownedMachines {
    /// The name of the document.
    pub name: String,
    /// The hostnames of the machines, which are still running.
    pub machines: Vec<String>,
    /// The warnings of the preview.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub warnings: Vec<Problem>,
}

impl fmt::Display for DisownedMachines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let machines = join_names(&self.machines, f.alternate());
        write_escaped!(
            f,
            "Disowned {machines}: still running, but no longer managed by \"{}\".",
            self.name
        )?;
        write!(f, "\n{EFFECT}")?;
        append_reports(f, &self.warnings)
    }
}

pub(crate) async fn preview_disown(
    ctx: &Context,
    name: &str,
    machines: &[String],
) -> Result<DisownPreview, Error> {
    Ok(plan_disown(ctx, name, machines).await?.0)
}

async fn plan_disown(
    ctx: &Context,
    name: &str,
    machines: &[String],
) -> Result<(DisownPreview, Vec<Member>, Snapshot), Error> {
    if machines.is_empty() {
        return Err(Error::invalid_input("no machines were selected")
            .with_hint("pass their hostnames or system IDs"));
    }

    let machines = find_machines(ctx, machines).await?;
    let snapshot = read_snapshot(ctx, name).await?;
    snapshot.check_owner("cannot disown machines")?;

    let members = machines
        .iter()
        .filter(|machine| machine.disowned_by() != Some(name));
    let caller = ctx.identity.resolve_caller(&machines).await?;
    let errors = members
        .clone()
        .filter_map(|machine| check_member(machine, &snapshot, &caller).err());
    let mut errors: Vec<_> = errors.collect();
    let warnings = members.filter_map(unfinished_work_warning).collect();

    if machines
        .iter()
        .any(|machine| !tags_to_remove(machine, name).is_empty())
    {
        errors.extend(
            ctx.find_denial(
                Right::EditGlobalEntities,
                "removing the tags of disowned machines",
                &[],
            )
            .await?,
        );
    }

    let preview = DisownPreview {
        name: name.to_owned(),
        feasible: errors.is_empty(),
        machines: machines
            .iter()
            .map(|machine| machine.hostname.clone())
            .collect(),
        blockers: errors.iter().map(Problem::from_error).collect(),
        warnings,
    };
    Ok((preview, machines, snapshot))
}

/// Accepts every machine that still has a record of the pools, whatever its status. That includes a machine that is no
/// longer a member, such as a Broken one, which would otherwise return when it is marked fixed.
fn check_member(machine: &Member, snapshot: &Snapshot, caller: &Caller) -> Result<(), Error> {
    let name = &snapshot.name;
    let failure = format!("cannot disown {}", machine.hostname);

    let is_annotated = machine
        .assignment
        .as_ref()
        .is_some_and(|owner| owner.cluster == *name);
    let is_recorded = match machine.owner {
        Some(_) => {
            caller.owns(machine) && (is_annotated || snapshot.member(&machine.system_id).is_some())
        }
        None => !tags_to_remove(machine, name).is_empty(),
    };
    if !is_recorded && is_annotated && has_lost_owner(machine) {
        return Err(lost_owner_error(machine, &failure));
    }
    if !is_recorded {
        let message = format!("{failure}: it is not in machine pools \"{name}\"");
        return Err(Error::new(ErrorKind::NotFound, message)
            .with_hint("check the name of the machine pools and the hostname"));
    }

    let (reason, hint) = if matches!(
        machine.status,
        NodeStatus::Releasing | NodeStatus::DiskErasing
    ) {
        (
            "MAAS is releasing it",
            "try again when the release has ended",
        )
    } else if has_active_controller(machine, snapshot.at_ms) && !has_failed_release(machine) {
        (
            "it is being drained, restarted or repaired",
            "try again when the machine is back in service, or five minutes after you stop the process that is working on it",
        )
    } else {
        return check_unlocked([machine], &failure);
    };
    Err(Error::new(ErrorKind::StateConflict, format!("{failure}: {reason}")).with_hint(hint))
}

/// Whether a running process holds the lease on a drain, restart or repair step of this machine.
fn has_active_controller(machine: &Member, now_ms: Millis) -> bool {
    let drain = machine.leaving.at_ms().and_then(|since| {
        let renewed_ms = machine.renewed.at_ms().unwrap_or(since);
        Some((machine.controller.as_ref()?.clone(), renewed_ms))
    });
    let mut leases: Vec<_> = drain.into_iter().collect();
    if let Some(job) = &machine.job
        && machine.is_being_serviced()
    {
        leases.push((job.holder.clone(), job.renewed_ms));
    }
    if let Some(step) = &machine.repair.attempt
        && machine.repair.is_out_of_service()
    {
        leases.push((step.holder.clone(), step.renewed_ms));
    }

    let mut leases = leases.into_iter();
    leases.any(|(holder, renewed_ms)| is_lease_alive(&holder, renewed_ms, now_ms))
}

fn unfinished_work_warning(machine: &Member) -> Option<Problem> {
    let is_interrupted = machine.leaving.is_set()
        || machine.is_being_serviced()
        || machine.repair.is_out_of_service();
    let (reason, hint) = if is_interrupted {
        (
            "its release, restart or repair stays unfinished".to_owned(),
            "check that the machine is powered on, and uncordon its Kubernetes node if it has one",
        )
    } else if !matches!(machine.status, NodeStatus::Deployed | NodeStatus::Ready) {
        (
            format!("its status stays {}", machine.status_name),
            "fix or release the machine in MAAS",
        )
    } else {
        return None;
    };

    let warning = Problem::warning(LEFT_ALONE, format!("{}: {reason}", machine.hostname));
    Some(
        warning
            .hint(hint)
            .with_arg(arg::MACHINE, &*machine.hostname)
            .with_arg(arg::REASON, reason),
    )
}

/// A Kubernetes worker keeps its adoption tag. The pools then still find its marker, and never delete its Node.
fn tags_to_remove<'a>(machine: &'a Member, name: &str) -> Vec<&'a String> {
    let mut tags = machine.tags_of_document(name);
    tags.retain(|tag| !machine.is_worker || **tag != adoption_tag(name));
    tags
}

pub(crate) async fn disown_machines(
    ctx: &Context,
    name: &str,
    machines: &[String],
) -> Result<DisownedMachines, Error> {
    let ctx = &ctx.for_command();
    let (preview, machines, snapshot) = plan_disown(ctx, name, machines).await?;
    if !preview.feasible {
        return Err(problems_to_error(&preview.blockers));
    }

    // The latest copy of the engine's memory may be on one of these machines.
    let memory = snapshot
        .member_machines()
        .filter_map(Member::stored_memory)
        .max();
    let staying = snapshot
        .modifiable_member_machines()
        .find(|member| !preview.machines.contains(&member.hostname));
    if let Some(((at_ms, json), staying)) = memory.zip(staying) {
        annotate_if_owned(ctx, name, staying, transitions::set_memory(at_ms, json)).await?;
    }

    for machine in &machines {
        if machine.disowned_by().is_none() && machine.owner.is_some() {
            write_marker(ctx, machine, &snapshot).await?;
        }
        for tag in tags_to_remove(machine, name) {
            if *tag != adoption_tag(name) {
                forget_disowned_machine(ctx, machine, tag).await?;
            }
            remove_from_tag(ctx, tag, vec![machine.system_id.clone()]).await?;
        }
    }

    if staying.is_none() {
        delete_tag_if_unused(ctx, &adoption_tag(name)).await?;
    } else if machines
        .iter()
        .any(|member| !member.listed_members.is_empty())
    {
        save_member_list(ctx, &read_snapshot(ctx, name).await?, FormerMembers::Remove).await?;
    }

    Ok(DisownedMachines {
        name: preview.name,
        machines: preview.machines,
        warnings: preview.warnings,
    })
}

/// Replaces the annotations of a member with the marker, in one request.
async fn write_marker(ctx: &Context, machine: &Member, snapshot: &Snapshot) -> Result<(), Error> {
    let now = reload_if_owned(ctx, &snapshot.name, machine)
        .await?
        .ok_or_else(|| {
            Error::new(
                ErrorKind::StateConflict,
                format!(
                    "cannot disown {}: it has just left its pool",
                    machine.hostname
                ),
            )
        })?;
    let caller = ctx
        .identity
        .resolve_caller(std::slice::from_ref(&now))
        .await?;
    check_member(&now, snapshot, &caller)?;

    ctx.annotate_machine(&now.system_id, disowning_updates(&now, &snapshot.name))
        .await
}
