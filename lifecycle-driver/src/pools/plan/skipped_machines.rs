//! Warnings about the machines that a run skips or waits for.

use std::collections::BTreeSet;

use lifecycle_core::{Decision, Millis, Plan, Verb, Verdict, World, arg, moment_text};
use sdk_transport::{Suggestion, message};

use crate::Problem;
use crate::pools::context::error_codes::LEFT_ALONE;
use crate::pools::store::lease::is_lease_alive;
use crate::pools::store::member::Member;

/// The engine's reason for skipping a machine that has the maintenance tag.
const IN_MAINTENANCE_MODE: &str = "tagged for maintenance in MAAS";

/// Returns a warning for each outdated machine that the engine skips because it is locked or in maintenance.
pub(crate) fn skipped_machine_warnings(decision: &Decision) -> Vec<Problem> {
    let skipped = decision.explain.iter().filter(|entry| {
        // An explanation with a code is a blocker.
        entry.verdict == Verdict::Blocked
            && entry.facts.has(arg::WHY)
            && !entry.facts.contains_key("code")
            && entry.path().is_node()
    });
    let warnings = skipped.map(|entry| {
        let node = entry.path().node().unwrap_or_default();
        let reason = entry.facts.read(arg::WHY).unwrap_or_default();
        let hint = if reason == IN_MAINTENANCE_MODE {
            let end = Suggestion::command(["pools", "maintenance", node, "--end"]);
            message![
                "when the work is done, end maintenance mode with `",
                end,
                "`"
            ]
        } else {
            let unblock = entry.unblocks_when.first().map(ToString::to_string);
            unblock.unwrap_or_default().into()
        };

        Problem::warning(LEFT_ALONE, &entry.message)
            .hint(hint)
            .with_arg(arg::MACHINE, node)
            .with_arg(arg::REASON, reason)
    });
    warnings.collect()
}

/// Names the member and the reason, if the warning is one of [`skipped_machine_warnings`].
pub(crate) fn describe_outdated_member(warning: &Problem) -> Option<String> {
    let machine = warning.args.read(arg::MACHINE)?;
    let reason = warning.args.read(arg::REASON)?;
    (warning.code == LEFT_ALONE).then(|| format!("{machine} ({reason})"))
}

fn is_step_abandoned(machine: &Member, now_ms: Millis) -> bool {
    let step = machine.incident.attempt.as_ref();
    step.is_some_and(|step| !is_lease_alive(&step.holder, step.renewed_ms, now_ms))
}

/// Whether a run first ends the machine's step or waits for it: the repair of a process that has stopped, or the claim of
/// a rolling restart.
pub(crate) fn has_pending_step(machine: &Member, now_ms: Millis) -> bool {
    // Once its step has begun, only a rolling restart resumes the work of another.
    let is_repair = machine.repair.is_out_of_service()
        && !machine.is_being_serviced()
        && !machine.is_in_maintenance;
    is_repair && is_step_abandoned(machine, now_ms) || machine.has_service_claim()
}

pub(crate) fn pending_step_warning(machine: &Member, now_ms: Millis) -> Option<Problem> {
    if !has_pending_step(machine, now_ms) {
        return None;
    }

    let hostname = &*machine.hostname;
    let message = if is_step_abandoned(machine, now_ms) {
        format!(
            "{hostname} was being repaired or restarted by a process that has stopped, so the run finishes that step first"
        )
    } else {
        format!(
            "a `service` run has claimed {hostname}, so the run waits until that step begins or the claim expires"
        )
    };
    Some(Problem::warning(LEFT_ALONE, message).with_arg(arg::MACHINE, hostname))
}

/// Returns a warning for each excluded machine that the plan needs. A run may time out before the exclusion ends.
pub(crate) fn exclusion_warnings(plan: &Plan, world: &World, name: &str) -> Vec<Problem> {
    const LONG_WAIT_MS: Millis = 3_600_000;
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let allocated: BTreeSet<_> = actions
        .filter_map(|action| match &action.verb {
            Verb::Allocate { system_id, .. } => Some(system_id),
            _ => None,
        })
        .collect();

    let warnings = world.observed.machines.iter().filter_map(|machine| {
        let remembered = || {
            let memory = world.memory.machines.get(&machine.system_id)?;
            let why = memory
                .excluded
                .as_deref()
                .unwrap_or("it has failed repeatedly");
            Some((memory.quarantined_until_ms?, why))
        };
        let exclusion = machine
            .excluded
            .as_ref()
            .map(|exclusion| (exclusion.until_ms, &*exclusion.why));
        let (until_ms, why) = exclusion
            .or_else(remembered)
            .filter(|(until_ms, _)| until_ms - world.now_ms > LONG_WAIT_MS)?;

        let hostname = &*machine.hostname;
        let until = moment_text(until_ms);
        let message = format!("the plan needs {hostname}, which is excluded until {until}: {why}");
        let readmit = Suggestion::command(["pools", "readmit", name, hostname]);
        let hint = message!["add a machine, or end the exclusion with `", readmit, "`"];
        let warning = Problem::warning(LEFT_ALONE, message).hint(hint);
        allocated
            .contains(&machine.system_id)
            .then(|| warning.with_arg(arg::MACHINE, hostname))
    });
    warnings.collect()
}
