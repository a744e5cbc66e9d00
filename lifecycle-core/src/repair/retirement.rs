//! The last steps for a replaced machine: release it, allocate it again, and mark it Broken.
//!
//! Only a release applies the region's disk erasing, and only a machine that was released becomes Ready when it is
//! marked fixed.

use super::decision::{Action, Blocker, MachineDecision, NextStep, State, Step};
use super::incident::Trigger;
use super::input::{Machine, Membership, Outcome, Pool, Retirement};
use super::timing::{CLUSTER_RELEASE_TIMEOUT_MS, RETRY_INTERVAL_MS, is_within_duration};
use crate::{Millis, Power};

/// Whether the cluster has recently been asked to replace this worker, and has not released it yet.
pub(super) fn is_draining_in_cluster(pool: &Pool, machine: &Machine) -> bool {
    let attempt = machine.incident.attempt.as_ref();
    pool.policy.is_managed
        && machine.membership == Membership::Retiring(Retirement::NotReleased)
        && attempt.is_some_and(|attempt| {
            is_within_duration(attempt.phase_ms, CLUSTER_RELEASE_TIMEOUT_MS, pool.now_ms)
        })
}

pub(super) fn decide_retirement_step(
    pool: &Pool,
    machine: &Machine,
    stage: Retirement,
) -> MachineDecision {
    // MAAS keeps the owner of a machine that is marked Broken while it is on.
    let is_running = machine.power == Power::On && machine.restart_blocker.is_none();
    // A controller may have stopped between storing a worker's replacement and asking the cluster for it.
    let is_cluster_informed = machine.incident.leaving_step().is_none()
        || machine.outcome_since(Action::RemoveFromPool, Millis::MIN) == Some(&Outcome::Done);
    let action = match stage {
        _ if pool.policy.service_step.is_some() => None,
        Retirement::NotReleased if !pool.policy.is_managed => Some(Action::Release),
        Retirement::NotReleased if !is_cluster_informed => Some(Action::RemoveFromPool),
        Retirement::NotReleased | Retirement::Releasing => None,
        Retirement::Free => Some(Action::Reserve),
        Retirement::Reserved if is_running => Some(Action::CutPower),
        Retirement::Reserved => Some(Action::MarkBroken),
        Retirement::TakenByOther | Retirement::Finished => Some(Action::Forget),
    };

    // If the same action is still needed, its last attempt has failed, even if it reported success.
    let repeated = machine
        .last_action
        .as_ref()
        .filter(|last| Some(last.action) == action);
    let is_stuck = match stage {
        Retirement::NotReleased => !is_draining_in_cluster(pool, machine),
        _ => repeated.is_some_and(|last| matches!(last.outcome, Outcome::Failed(_))),
    };

    let retry_ms = repeated.map(|last| last.started_ms.saturating_add(RETRY_INTERVAL_MS));
    let due_ms = retry_ms.unwrap_or(pool.now_ms).max(pool.now_ms);
    let blocker = match action {
        Some(Action::Forget) => None,
        Some(Action::Release) => machine
            .protection
            .clone()
            .or_else(|| machine.release_blocker())
            .or_else(|| pool.is_paused.then_some(Blocker::Paused)),
        _ => machine.protection.clone(),
    };
    let is_due = due_ms == pool.now_ms && blocker.is_none() && !machine.has_running_action();

    let step = action.and_then(|action| match action {
        Action::RemoveFromPool => Some(Step::Replace),
        Action::Release => Some(Step::Release),
        Action::Forget => None,
        _ => Some(Step::MarkBroken),
    });
    let next = match step {
        Some(step) if blocker.is_none() => Some(NextStep {
            step,
            trigger: Trigger::Policy,
            due_ms: Some(due_ms),
        }),
        _ => None,
    };

    // A one-shot run tries a stuck machine once.
    let is_pending = match action {
        Some(_) => blocker.is_none() && (repeated.is_none() || !is_stuck),
        None => !is_stuck,
    };

    MachineDecision {
        system_id: machine.system_id.clone(),
        state: if is_stuck {
            State::Stuck
        } else {
            State::InRepair
        },
        incident: machine.incident.clone(),
        action: if is_due { action } else { None },
        next,
        blocker,
        is_pending: is_pending || machine.has_running_action(),
        ..MachineDecision::default()
    }
}
