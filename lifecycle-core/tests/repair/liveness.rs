//! The goal that controllers must reach from every state, if no further fault occurs.
//!
//! An active condition excuses only the work that it prevents. The search also ends each condition, so it covers the
//! states in which no excuse is left.

use lifecycle_core::repair::{Retirement, Step, Trigger};

use crate::history::ESCALATION_STEPS;
use crate::invariants::{Violation, count_other_unavailable, require};
use crate::server::{Condition, Defect, RunningSystem, Server, Stage};
use crate::world::World;

/// Checks that no work is left that the controllers could do.
pub(crate) fn check_goal(world: &World<'_>) -> Result<(), Violation> {
    // These conditions keep a step in progress, and other machines wait for its slot.
    let endless = [
        Condition::SlowDrain,
        Condition::SlowHook,
        Condition::UserTest,
    ];
    if world.servers.iter().any(|server| server.has_any(&endless)) {
        return Ok(());
    }
    (0..3).try_for_each(|machine| check_machine(world, machine))?;
    let mut running = world.controllers.iter().filter(|it| !it.is_suspended);
    // `check_machine` has shown that an open request is waiting for a slot.
    let is_endless = running.any(|it| it.is_pending && it.requested_ms.iter().all(Option::is_none));
    require(!is_endless, "liveness: a one-shot run never ends")
}

fn exceeds_max_unhealthy(world: &World<'_>) -> bool {
    let unhealthy = world
        .servers
        .iter()
        .filter(|it| it.stage == Stage::Deployed && !it.is_healthy());
    unhealthy.count() > world.scope.max_unhealthy()
}

fn check_machine(world: &World<'_>, machine: usize) -> Result<(), Violation> {
    let server = &world.servers[machine];
    match server.stage {
        _ if server.is_protected() => Ok(()),
        Stage::Forgotten => Ok(()),
        Stage::Retiring(Retirement::NotReleased) | Stage::FailedToJoin | Stage::ReleaseFailed
            if world.is_paused =>
        {
            Ok(())
        }
        Stage::Deployed => check_member(world, machine),
        Stage::Retiring(Retirement::NotReleased | Retirement::Reserved)
            if server.has_any(&[Condition::DeadBmc, Condition::DiskErasing]) =>
        {
            Ok(())
        }
        Stage::Retiring(_) => Err("R-7: a replaced machine is never marked Broken"),
        Stage::FailedToJoin => {
            // A day after the redeployment, the machine is left to the rollout rules.
            let is_redeployed =
                world.histories[machine].took_effect_today(Step::Redeploy, world.now_ms);
            let is_excused = server.has(Condition::DiskErasing)
                || exceeds_max_unhealthy(world)
                || !is_redeployed;
            require(
                is_excused,
                "liveness: a machine that failed its redeployment is never replaced",
            )
        }
        Stage::ReleaseFailed if server.has(Condition::DiskErasing) => Ok(()),
        Stage::Releasing | Stage::ReleaseFailed | Stage::Joining => {
            Err("R-8: a redeployment never ends")
        }
    }
}

fn check_member(world: &World<'_>, machine: usize) -> Result<(), Violation> {
    use Condition::{
        Cordon, DeadBmc, DeadPowerSupply, DelayedShutdown, FailingHook, Outage, SlowBoot,
        SlowShutdown,
    };
    let (scope, server, history) = (
        world.scope,
        &world.servers[machine],
        &world.histories[machine],
    );
    let running = world.controllers.iter().filter(|it| !it.is_suspended);
    let mut requests = running.filter(|it| it.requested_ms[machine].is_some());
    let request = requests.next();
    let is_service_requested = request.is_some_and(|it| it.service_step.is_some());
    let attempt = world.stored[machine].attempt.as_ref();
    if let Some(attempt) = attempt {
        // Only a controller of the same kind resumes a step.
        let is_service = attempt.trigger == Trigger::Service;
        let mut running = world.controllers.iter().filter(|it| !it.is_suspended);
        if !running.any(|it| match it.service_step {
            Some(_) => is_service && it.requested_ms[machine].is_some(),
            None => !is_service,
        }) {
            let mut controllers = world.controllers.iter();
            return require(
                attempt.holder.is_empty()
                    || controllers.any(|it| it.is_suspended)
                    || server.has(Condition::Lock),
                "liveness: a rolling restart abandons a step that has not failed",
            );
        }
    }
    require(
        history.current_step.is_none() && !server.is_drained,
        "R-4: a repair never undoes its own cordon",
    )?;

    let is_left_off = server.system == RunningSystem::Off
        && history.powered_off_by.is_some()
        && !history.was_tested_by_user;
    let must_stay_off =
        server.has_any(&[Cordon, DeadBmc, DeadPowerSupply]) || server.has_failed_tests;
    require(
        !is_left_off || must_stay_off,
        "R-6: a machine that a repair powered off stays off",
    )?;

    let is_frozen = |it: &&Server| it.stage == Stage::FailedToJoin && it.has(Condition::Lock);
    // An interrupted rolling restart holds its machine until it is repeated, even if only the last write is missing.
    let is_held = |other: &usize| {
        *other != machine
            && world.stored[*other].attempt.is_some()
            && world.histories[*other].current_step.is_none()
    };
    let unavailable = count_other_unavailable(world, machine)
        + (0..3).filter(is_held).count() as u32
        + world.servers.iter().filter(is_frozen).count() as u32;
    let waits_for_slot = if is_service_requested {
        unavailable > 0
            || world
                .servers
                .iter()
                .any(|it| it.stage == Stage::FailedToJoin)
    } else {
        server.is_healthy() && unavailable >= scope.policy.max_parallel
    };
    require(
        request.is_none() || waits_for_slot && !world.is_paused,
        "liveness: a user's request is never closed",
    )?;
    let mut running = world.controllers.iter().filter(|it| !it.is_suspended);
    if world.is_paused || running.all(|it| it.service_step.is_some()) {
        return Ok(());
    }
    if server.has(Condition::ReplaceLabel) {
        return require(
            waits_for_slot || server.has(Condition::DiskErasing),
            "liveness: a labelled machine is never replaced",
        );
    }
    if server.has(Condition::RestartLabel) {
        let would_work = scope.can_restart(server, Trigger::Label)
            && matches!(server.defect, None | Some(Defect::Hung))
            && !server.has_any(&[
                Outage,
                DeadBmc,
                DeadPowerSupply,
                SlowShutdown,
                DelayedShutdown,
                SlowBoot,
                FailingHook,
            ]);
        return require(
            waits_for_slot
                || !would_work
                || server.is_healthy() && world.window_closed_ms.is_some(),
            "liveness: a labelled machine is never restarted",
        );
    }
    let has_step_left = ESCALATION_STEPS
        .iter()
        .any(|step| scope.can_still_try_step(*step, server, history));
    let is_excused = server.has(Cordon) || exceeds_max_unhealthy(world) || !has_step_left;
    require(
        server.is_healthy() || is_excused,
        "liveness: a repairable machine never returns to service",
    )
}
