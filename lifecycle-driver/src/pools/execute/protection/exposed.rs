//! Kept disks that the user has no right to hide. Their machine must not be free, because any deployment would wipe them.

use maas_client::rights::Right;
use maas_client::{AllocateOptions, MachineFilter, NodeStatus};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::pools::context::Context;
use crate::pools::execute::guarded_requests::Guard;
use crate::pools::store::list_members;
use crate::pools::store::member::Member;
use crate::pools::store::protection::{Protection, is_new};
use crate::reconcile::denials::is_maas_denial;

/// Returns the agent name of a document's held machines. They are no members, so no run deploys or releases them.
fn holding_agent(name: &str) -> String {
    format!("palette-maas-exposed-disks.{name}")
}

/// Whether MAAS lists kept disks of a member, which must therefore be hidden after its release.
pub(crate) fn has_disks_to_hide(machine: &Member, protection: &Protection) -> bool {
    !is_new(machine)
        && protection
            .identify_disks(machine)
            .is_ok_and(|selection| !selection.listed.is_empty())
}

/// Returns the error for a member whose kept disks could not be hidden after a release.
pub(crate) async fn find_hiding_denial(
    ctx: &Context,
    machine: &Member,
    protection: &Protection,
) -> Result<Option<Error>, Error> {
    if !has_disks_to_hide(machine, protection) {
        return Ok(None);
    }
    let subject = format!(
        "releasing {} without exposing its kept disks",
        machine.hostname
    );
    ctx.find_denial(Right::EditMachines, &subject, &[machine])
        .await
}

/// Allocates a released machine if `error` is MAAS's denial to hide its kept disks. Returns the error to report.
pub(crate) async fn hold_if_denied(
    ctx: &Context,
    name: &str,
    machine: &Member,
    error: Error,
) -> Error {
    if !is_maas_denial(&error) {
        return error;
    }

    let options = AllocateOptions::new()
        .system_id([machine.system_id.clone()])
        .agent_name(holding_agent(name));
    match Box::pin(Guard::new(ctx).allocate(&options)).await {
        Ok(_) => held_machine_error(machine).with_evidence("cause", error.message()),
        Err(_) => error.with_evidence(
            "state",
            format!(
                "a deployment of {} would wipe its kept disks",
                machine.hostname
            ),
        ),
    }
}

pub(crate) async fn find_held_machine_error(
    ctx: &Context,
    name: &str,
) -> Result<Option<Error>, Error> {
    let filter = MachineFilter::new()
        .status([NodeStatus::Allocated])
        .agent_name([holding_agent(name)]);
    let held = list_members(ctx, &filter).await?;
    let caller = ctx.identity.resolve_caller(&held).await?;
    Ok(held
        .iter()
        .find(|machine| caller.owns(machine))
        .map(held_machine_error))
}

fn held_machine_error(machine: &Member) -> Error {
    let message = format!(
        "{} stays allocated, because MAAS denied the request to hide its kept disks",
        machine.hostname
    );
    Error::new(ErrorKind::Forbidden, message).with_hint(message![
        "when this user may edit machines and tags again, run `",
        Suggestion::maas("machine", format!("release {}", machine.system_id)),
        "`, and immediately repeat ",
        Suggestion::Retry
    ])
}
