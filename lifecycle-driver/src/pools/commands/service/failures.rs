//! The errors that stop a rolling restart, and the protection of a machine that has failed its tests.

use std::time::Duration;

use lifecycle_core::repair::{Action, ActionReport, Outcome, Phase};
use maas_client::{NodeStatus, PowerState};
use sdk_transport::{
    Error, ErrorKind, Message, Suggestion, Suggestion::Retry, WaitOptions, message,
};

use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::error_codes::{NOT_SERVICED, OTHER_PROGRAM};
use crate::pools::execute::auto_ips::reserve_unassigned_ips;
use crate::pools::execute::guarded_requests::Guard;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::repairs::MachinePlan;
use crate::pools::store::lease::ControllerId;
use crate::pools::store::member::Member;
use crate::pools::store::read_member;
use crate::problem::ignore_error_kinds;
use crate::reconcile::Reporter;

/// Maximum time for the test system to power off.
const TEST_SYSTEM_OFF: Duration = Duration::from_secs(300);

/// Whether a step has failed because of the result of its own tests.
pub(crate) fn has_failed_tests(plan: &MachinePlan) -> bool {
    let input = &plan.input;
    // An abort records no end of the tests.
    let has_started_tests =
        |last: &ActionReport| last.action == Action::StartTests && last.outcome == Outcome::Done;
    let attempt = input.incident.attempt.as_ref();
    let has_run_tests = attempt.is_some_and(|attempt| match attempt.phase {
        Phase::StartingTests => {
            input.tests_ended_ms >= Some(attempt.phase_ms)
                || input.last_action.as_ref().is_some_and(has_started_tests)
        }
        _ => attempt.phase == Phase::Testing,
    });
    has_run_tests && input.has_failed_latest_tests
}

/// Returns the error with the last output of the failed tests. Then makes the machine Deployed again, so that it keeps
/// its automatic addresses when it powers off.
pub(crate) async fn handle_failed_tests(ctx: &Context, machine: &Member) -> Option<Error> {
    // After an abort, the machine is Deployed again.
    let has_failed = machine.status == NodeStatus::FailedTesting;
    if !has_failed && machine.status != NodeStatus::Deployed {
        return None;
    }

    let tested = ctx
        .maas
        .machine(&machine.system_id)
        .wait_tested(&WaitOptions::new())
        .await;
    if has_failed && !machine.auto_addresses.is_empty() {
        // If this fails, `reserve_released_ips` protects the addresses.
        drop(Guard::new(ctx).override_failed_testing(machine).await);
    }

    let error = tested
        .err()
        .filter(|error| error.kind() == ErrorKind::FailedState)?;
    let error = error.with_evidence(
        "state",
        format!("{} remains out of service", machine.hostname),
    );
    let first = if has_failed {
        "fix the machine, then repeat "
    } else {
        "repeat "
    };
    Some(error.with_hint(message![first, Retry, " to retest it"]))
}

/// Prevents MAAS from assigning the automatic addresses of a machine that failed its tests to another machine.
pub(crate) async fn reserve_released_ips(
    ctx: &Context,
    system_id: &str,
    report: &Reporter,
) -> Result<(), Error> {
    let handle = ctx.maas.machine(system_id);
    if read_member(ctx, system_id).await?.auto_addresses.is_empty() {
        return Ok(());
    }
    let off = handle
        .wait_power(
            PowerState::Off,
            &WaitOptions::new().timeout(TEST_SYSTEM_OFF),
        )
        .await;
    ignore_error_kinds(&[ErrorKind::Timeout], off)?;
    reserve_unassigned_ips(ctx, &read_member(ctx, system_id).await?, report).await
}

/// The error for a step that has failed or cannot continue, although no request has failed.
pub(crate) fn step_error(hostname: &str, reason: &str) -> Error {
    let message = format!("cannot return {hostname} to service");
    let error = Error::new(ErrorKind::FailedState, message).with_evidence("cause", reason);
    with_resume_hint(error, hostname)
}

pub(crate) fn with_resume_hint(error: Error, hostname: &str) -> Error {
    error
        .with_evidence("state", format!("{hostname} remains out of service"))
        .with_hint(message!["fix the cause, then repeat ", Retry])
}

/// The error for a machine that left its pool during its step. It includes the cluster's remediation limit.
pub(crate) fn replaced_error(snapshot: &Snapshot, hostname: &str, is_managed: bool) -> Error {
    let name = &snapshot.name;
    let message = if is_managed {
        format!("cluster \"{name}\" replaced {hostname} while it was out of service")
    } else {
        format!("{hostname} left \"{name}\" while it was out of service")
    };
    let error = Error::refused(NOT_SERVICED, message).with_hint(message![
        "repeat ",
        Retry,
        " to continue with the remaining machines"
    ]);
    match &snapshot.cluster.remediation_warning {
        Some(limit) => error.with_evidence("cause", limit),
        None => error,
    }
}

pub(crate) fn other_process_error(hostname: &str, holder: &str) -> Error {
    let process = ControllerId::parse(holder)
        .map_or_else(|| holder.to_owned(), |controller| controller.instance);
    Error::refused(
        OTHER_PROGRAM,
        format!("another process is restarting or testing {hostname}"),
    )
    .with_evidence("process", process)
    .with_hint(message![
        "wait for that process, or stop it and repeat ",
        Retry
    ])
}

pub(crate) fn waited_too_long_error(hostname: &str, reason: &str) -> Error {
    let hint = message![
        "fix the cause, or put the unhealthy machine into maintenance and raise ",
        Suggestion::Option("max_parallel"),
        "; then repeat ",
        Retry
    ];
    Error::refused(
        NOT_SERVICED,
        format!("cannot take {hostname} out of service safely"),
    )
    .with_evidence("cause", reason)
    .with_hint(hint)
}

pub(crate) fn timeout_error(name: &str, out_of_service: &[&str]) -> Error {
    let message = format!("timed out before all machines of \"{name}\" were restarted or tested");
    let hostnames = match out_of_service {
        [] => "none".to_owned(),
        hostnames => hostnames.join(", "),
    };
    Error::new(ErrorKind::Timeout, message)
        .with_evidence("out of service", hostnames)
        .with_hint(message!["repeat ", Retry, " to resume"])
}

/// The error of a call whose machines all became unavailable before their turn.
pub(crate) fn all_skipped_error(name: &str, skipped: &[String]) -> Error {
    Error::refused(
        NOT_SERVICED,
        format!("no machine of \"{name}\" was serviced"),
    )
    .with_evidence("skipped", skipped.join(", "))
    .with_evidence(
        "cause",
        "another process or a user took each machine before its turn",
    )
    .with_hint(message![
        "if the machines still need service, repeat ",
        Retry
    ])
}

pub(crate) fn restart_blocked_error(message: String, hint: impl Into<Message>) -> Problem {
    Problem::from_error(&Error::refused(NOT_SERVICED, message).with_hint(hint))
}
