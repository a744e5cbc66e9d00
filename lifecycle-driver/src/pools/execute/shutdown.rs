//! The request for a graceful shutdown.

use maas_client::{PowerOffOptions, PowerState};
use sdk_transport::{Error, ErrorKind, Message, Suggestion, message};

use super::guarded_requests::Guard;
use super::hooks::call_hook_if_machine_owned;
use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::{NOT_SERVICED, POWER_CUT};
use crate::pools::context::hooks::Hook;
use crate::pools::context::purpose::Purpose;
use crate::pools::observe::power::needs_hard_power_off;
use crate::pools::store::member::Member;
use crate::reconcile::Reporter;

const POWER_CUT_REASON: &str = "MAAS supports graceful shutdown only for the power type ipmi";

/// Requests a shutdown through MAAS, or through the `shut_down` hook if MAAS could only cut the power.
pub(crate) async fn request_shutdown(
    ctx: &Context,
    desired: &DesiredState,
    system_id: &str,
    label: &str,
    may_cut_power: bool,
    report: &Reporter,
) -> Result<(), Error> {
    // The power state that MAAS stores can be five minutes old.
    let handle = ctx.maas.machine(system_id);
    handle.query_power_state().await?;
    let machine = Member::parse(handle.get().await?, ctx.maas.server_version().await?);
    if machine.power_state == PowerState::Off {
        return Ok(());
    }

    let has_hook = ctx.hooks.is_registered(Hook::ShutDown);
    if needs_hard_power_off(&machine) && !has_hook && !may_cut_power {
        return Err(hard_power_off_error(&machine.hostname));
    }

    let is_cut = needs_hard_power_off(&machine) && !has_hook;
    // The plan of a rolling restart has named the machine, and a repair may choose this step long after its plan.
    if is_cut && desired.purpose != Purpose::Service {
        report.warn(hard_power_off_warning(&machine.hostname));
    }
    let step = if is_cut {
        "cutting the power"
    } else {
        "shutting down"
    };
    report.announce_step(format!("{label}: {step}")).await;

    if needs_hard_power_off(&machine) && has_hook {
        return call_hook_if_machine_owned(ctx, desired, system_id, Hook::ShutDown, report).await;
    }

    let mode = if is_cut { "hard" } else { "soft" };
    let options = PowerOffOptions::new().stop_mode(mode);
    // The response is unreliable: only the power state shows whether the shutdown worked.
    match Guard::new(ctx).power_off(&machine, &options).await {
        Err(error) if may_power_off_despite_error(&error) => Ok(()),
        result => result.map(drop),
    }
}

/// Whether a power-off may still be in progress. MAAS responds once the machine is off, or fails after some minutes.
fn may_power_off_despite_error(error: &Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::OutcomeUnknown
            | ErrorKind::ServerError
            | ErrorKind::Timeout
            | ErrorKind::Transport
            | ErrorKind::Unavailable
    )
}

fn shutdown_hook_hint() -> Message {
    message![
        "use ",
        Suggestion::Option("shut_down"),
        " to run a shutdown command such as `ssh … poweroff`"
    ]
}

pub(crate) fn hard_power_off_error(names: &str) -> Error {
    let allow = Suggestion::Option("allow_power_cut");
    Error::refused(NOT_SERVICED, format!("cannot shut down {names} gracefully"))
        .with_evidence("cause", POWER_CUT_REASON)
        .with_hint(message![
            shutdown_hook_hint(),
            ", or ",
            allow,
            " to force the power off"
        ])
}

pub(crate) fn hard_power_off_warning(names: &str) -> Problem {
    let message = format!("{names} will be powered off without a graceful shutdown");
    Problem::warning(POWER_CUT, message)
        .with_evidence("cause", POWER_CUT_REASON)
        .hint(shutdown_hook_hint())
}

pub(crate) fn power_cycle_warning(hostname: &str) -> Problem {
    let message = format!("{hostname} will be powered off without a graceful shutdown");
    Problem::warning(POWER_CUT, message).with_evidence(
        "cause",
        "the machine is unhealthy, and this repair step cuts its power",
    )
}
