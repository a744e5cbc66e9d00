//! Removes members from their pools, and leaves them running.

use std::fmt;

use call_definitions::data;
use maas_client::{Machine, NodeStatus};
use sdk_transport::{Error, ErrorKind, write_escaped};

use crate::Problem;
use crate::plan::render::{LineKind, PlanView, display_as_plan, format_count, format_names};
use crate::pools::context::Context;
use crate::pools::machine_names::find_machines;
use crate::pools::observe::read_snapshot;
use crate::pools::rolling_restart::annotation::is_restart_or_test_running;
use crate::pools::snapshot::Snapshot;
use crate::pools::store::annotations::{
    ADDRESSES, DISOWNED, LEAVING, MEMORY, NODE_ANNOTATION, PREFIX, RESERVED_ADDRESSES, WORKER,
    adoption_tag, disowned_by, pool_tag,
};
use crate::pools::store::ownership::check_unlocked;
use crate::pools::store::{annotate_if_owned, reload_if_owned, remove_from_tag};
use crate::problem::problems_to_error;
use crate::status::repairs::repair_incident;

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
        view.with_problems(&self.blockers, &[], &Default::default())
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
}

impl fmt::Display for DisownedMachines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let machines = format_names(&self.machines, f.alternate());
        write_escaped!(
            f,
            "Disowned {machines}: still running, but no longer managed by \"{}\".",
            self.name
        )?;
        write!(f, "\n{EFFECT}")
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
) -> Result<(DisownPreview, Vec<Machine>, Snapshot), Error> {
    if machines.is_empty() {
        return Err(Error::invalid_input("no machines were selected")
            .with_hint("pass their hostnames or system IDs"));
    }
    let machines = find_machines(ctx, machines).await?;
    let snapshot = read_snapshot(ctx, name, None).await?;
    snapshot.check_owner("cannot disown machines")?;
    let members = machines.iter().filter(|it| disowned_by(it) != Some(name));
    let mut errors = Vec::from_iter(members.filter_map(|it| check_member(it, &snapshot).err()));
    if machines
        .iter()
        .any(|it| !tags_to_remove(it, name).is_empty())
        && ctx.maas.whoami().await?.is_no_administrator()
    {
        errors.push(
            Error::new(
                ErrorKind::Forbidden,
                "disowning these machines requires a MAAS administrator, because it removes tags",
            )
            .with_hint("make the machines' owner an administrator"),
        );
    }
    let preview = DisownPreview {
        name: name.to_owned(),
        feasible: errors.is_empty(),
        machines: machines.iter().map(|it| it.hostname.clone()).collect(),
        blockers: errors.iter().map(Problem::from_error).collect(),
    };
    Ok((preview, machines, snapshot))
}

fn check_member(machine: &Machine, snapshot: &Snapshot) -> Result<(), Error> {
    let (failure, annotations) = (
        format!("cannot disown {}", machine.hostname),
        &machine.workload_annotations,
    );
    if snapshot.member(&machine.system_id).is_none() {
        return Err(Error::new(
            ErrorKind::NotFound,
            format!(
                "{failure}: it is not in machine pools \"{}\"",
                snapshot.name
            ),
        )
        .with_hint("check the name of the machine pools and the hostname"));
    }
    let reason = if machine.status != NodeStatus::Deployed {
        format!("its status is {}, not Deployed", machine.status_name)
    } else if annotations.contains_key(LEAVING)
        || is_restart_or_test_running(annotations)
        || repair_incident(machine).is_out_of_service()
    {
        "it is being drained, restarted or repaired".to_owned()
    } else {
        return check_unlocked([machine], &failure);
    };
    Err(
        Error::new(ErrorKind::StateConflict, format!("{failure}: {reason}"))
            .with_hint("try again when the machine is back in service"),
    )
}

/// A Kubernetes worker keeps its adoption tag. The pools then still find its marker, and never delete its Node.
fn tags_to_remove<'a>(machine: &'a Machine, name: &str) -> Vec<&'a String> {
    let is_worker = machine.workload_annotations.contains_key(WORKER);
    machine
        .tag_names
        .iter()
        .filter(|tag| {
            tag.starts_with(&pool_tag(name, "")) || **tag == adoption_tag(name) && !is_worker
        })
        .collect()
}

pub(crate) async fn disown_machines(
    ctx: &Context,
    name: &str,
    machines: &[String],
) -> Result<DisownedMachines, Error> {
    let (preview, machines, snapshot) = plan_disown(ctx, name, machines).await?;
    if !preview.feasible {
        return Err(problems_to_error(&preview.blockers));
    }
    // The latest copy of the engine's memory may be on one of these machines. Each copy starts with its timestamp.
    let memory = snapshot
        .member_machines()
        .filter_map(|it| it.workload_annotations.get(MEMORY))
        .max();
    let staying = snapshot
        .modifiable_member_machines()
        .find(|it| !preview.machines.contains(&it.hostname));
    if let Some((memory, staying)) = memory.zip(staying) {
        annotate_if_owned(ctx, &snapshot, staying, vec![(MEMORY, memory.clone())]).await?;
    }
    for machine in &machines {
        if disowned_by(machine).is_none() {
            write_marker(ctx, machine, &snapshot).await?;
        }
        for tag in tags_to_remove(machine, name) {
            remove_from_tag(ctx, tag, vec![machine.system_id.clone()]).await?;
        }
    }
    if staying.is_none() {
        delete_tag_if_unused(ctx, &adoption_tag(name)).await?;
    }
    Ok(DisownedMachines {
        name: preview.name,
        machines: preview.machines,
    })
}

async fn delete_tag_if_unused(ctx: &Context, tag: &str) -> Result<(), Error> {
    let tagged = crate::problem::none_if_not_found(ctx.maas.tags().machines(tag).await)?;
    if tagged.is_some_and(|machines| machines.is_empty()) {
        ctx.maas.tags().delete(tag).await?;
    }
    Ok(())
}

/// Replaces the annotations of a member with the marker, in one request.
async fn write_marker(ctx: &Context, machine: &Machine, snapshot: &Snapshot) -> Result<(), Error> {
    let now = reload_if_owned(ctx, snapshot, machine)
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
    check_member(&now, snapshot)?;
    let annotations = &now.workload_annotations;
    let describes_system = |key: &str| [ADDRESSES, RESERVED_ADDRESSES, WORKER].contains(&key);
    let cleared = annotations
        .keys()
        .filter(|key| key.starts_with(PREFIX) && !describes_system(key));
    let mut updates = Vec::from_iter(cleared.map(|key| (&**key, String::new())));
    updates.push((
        DISOWNED,
        annotations
            .get(NODE_ANNOTATION)
            .unwrap_or(&snapshot.name)
            .clone(),
    ));
    ctx.annotate_machine(&now.system_id, updates).await
}
