//! The goal that controllers must reach from every state, if no further fault occurs.
//!
//! An active condition excuses only the work that it prevents. The search also ends each condition, so it covers the
//! states in which no excuse is left.

use lifecycle_core::repair::{Retirement, Step, Trigger};

use crate::history::STEPS;
use crate::invariants::{Violation, count_other_unavailable, require};
use crate::server::{Condition, Defect, Server, Stage, System};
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
    require(
        history.current_step.is_none() && !server.is_drained,
        "R-4: a repair never undoes its own cordon",
    )?;

    let is_left_off = server.system == System::Off
        && history.powered_off_by.is_some()
        && !history.was_tested_by_user;
    let must_stay_off =
        server.has_any(&[Cordon, DeadBmc, DeadPowerSupply]) || server.has_failed_tests;
    require(
        !is_left_off || must_stay_off,
        "R-6: a machine that a repair powered off stays off",
    )?;

    let is_frozen = |it: &&Server| it.stage == Stage::FailedToJoin && it.has(Condition::Lock);
    let unavailable = count_other_unavailable(world, machine)
        + world.servers.iter().filter(is_frozen).count() as u32;
    let waits_for_slot = server.is_healthy() && unavailable >= scope.policy.max_parallel;
    let controller = &world.controllers[0];
    let is_requested = controller.requested_ms[machine].is_some() && !controller.is_suspended;
    require(
        !is_requested || waits_for_slot,
        "liveness: a user's request is never closed",
    )?;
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
            waits_for_slot || !would_work,
            "liveness: a labelled machine is never restarted",
        );
    }
    let has_step_left = STEPS
        .iter()
        .any(|step| scope.is_step_left(*step, server, history));
    let is_excused = server.has(Cordon) || exceeds_max_unhealthy(world) || !has_step_left;
    require(
        server.is_healthy() || is_excused,
        "liveness: a repairable machine never returns to service",
    )
}
