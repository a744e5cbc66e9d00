//! The safety checks of every decision. `docs/development/engine.md` lists the invariants by the IDs that the messages use.
//!
//! The checks compare a decision with the simulated machines and the checker's [`History`](crate::history::History).

use lifecycle_core::Millis;
use lifecycle_core::repair::Incident;
use lifecycle_core::repair::Phase;
use lifecycle_core::repair::{
    Action, BOOT_TIMEOUT_MS, Blocker, Decision, LEASE_MS, Pool, Retirement, State, Step, Trigger,
    decide,
};

use crate::controller::{Request, Task};
use crate::history::{ESCALATION_STEPS, UnhealthyTimeEvidence};
use crate::server::{Condition, RunningSystem, Stage};
use crate::world::World;
use crate::{DRAIN_DEADLINE_MS, MINUTE_MS};

/// The ID of a broken invariant, and a description.
pub(crate) type Violation = &'static str;

pub(crate) const fn require(holds: bool, violation: Violation) -> Result<(), Violation> {
    if holds { Ok(()) } else { Err(violation) }
}

/// Returns the number of unhealthy machines in the pool that count towards `max_unhealthy` beyond doubt.
fn count_unexplained_failures(world: &World<'_>) -> usize {
    let is_unexplained = |index: &usize| {
        let server = &world.servers[*index];
        server.stage == Stage::Deployed
            && !server.is_healthy()
            && !server.is_protected()
            && !server.has_any(&[Condition::Cordon, Condition::UserTest])
            && !server.is_labelled()
            && !world.histories[*index].has_requested_step
            && world.stored[*index].service_attempt().is_none()
    };
    (0..3).filter(is_unexplained).count()
}

/// Whether a rolling restart has failed on the machine, or its controller has stopped renewing the lease.
fn is_service_stopped(world: &World<'_>, machine: usize) -> bool {
    world.stored[machine].service_attempt().is_some_and(|it| {
        let holder = it.holder.parse().ok();
        holder.is_none_or(|id| world.known_stopped.contains(&id))
            || world.now_ms - it.renewed_ms >= LEASE_MS
    })
}

/// Returns the number of other machines in the pool that a step has out of service. A locked machine's step is frozen.
fn count_other_steps(world: &World<'_>, machine: usize) -> u32 {
    let is_in_step = |index: &usize| {
        let server = &world.servers[*index];
        world.histories[*index].current_step.is_some()
            && matches!(
                server.stage,
                Stage::Deployed | Stage::Releasing | Stage::Joining
            )
            && !server.has(Condition::Lock)
            && !is_service_stopped(world, *index)
    };
    (0..3)
        .filter(|index| *index != machine)
        .filter(is_in_step)
        .count() as u32
}

/// Returns the number of other machines in the pool that are unavailable for any reason.
pub(crate) fn count_other_unavailable(world: &World<'_>, machine: usize) -> u32 {
    let is_unavailable = |index: &usize| {
        let server = &world.servers[*index];
        let is_in_step = world.histories[*index].current_step.is_some();
        let is_cordoned =
            server.has(Condition::Cordon) && !world.servers[machine].has(Condition::Cordon);
        server.stage == Stage::Deployed
            && (!server.is_healthy() || server.is_protected() || is_in_step || is_cordoned)
    };
    (0..3)
        .filter(|index| *index != machine)
        .filter(is_unavailable)
        .count() as u32
}

/// Returns the evidence against a machine after a health check at the current time.
pub(crate) fn evidence_after_check(world: &World<'_>, machine: usize) -> UnhealthyTimeEvidence {
    let (server, history) = (&world.servers[machine], &world.histories[machine]);
    if server.is_healthy() || server.stage != Stage::Deployed {
        return UnhealthyTimeEvidence::default();
    }
    let is_between_steps = history.current_step.is_none();
    let is_paused = world.is_paused
        || server.has_any(&[Condition::Cordon, Condition::Maintenance])
        || count_unexplained_failures(world) > world.scope.max_unhealthy()
        || is_between_steps && count_other_steps(world, machine) >= world.scope.policy.max_parallel;
    history.evidence.after_failed_check(is_paused, world.now_ms)
}

/// Returns the step that a task begins, if the machine has no step in progress.
fn starting_step(world: &World<'_>, task: &Task) -> Option<(Step, Trigger)> {
    let is_first_action = matches!(
        task.decision.action,
        Some(Action::TakeOutOfService { .. } | Action::RemoveFromPool))
 // A replacement that fences begins with its power-off.
 || task.decision.incident.attempt.as_ref().is_some_and(|it| it.step > Step::Test && matches!(it.phase, Phase::PoweringOff | Phase::Fencing));
    let is_in_pool = matches!(
        world.servers[task.machine].stage,
        Stage::Deployed | Stage::FailedToJoin
    );
    let is_start =
        is_first_action && is_in_pool && world.histories[task.machine].current_step.is_none();
    task.decision
        .next
        .filter(|_| is_start)
        .map(|next| (next.step, next.trigger))
}

/// Whether the machine's step belongs to another controller or another kind of operation.
fn is_left_to_other_controller(task: &Task) -> bool {
    let attempt = task.decision.incident.attempt.as_ref();
    let is_other_kind = attempt.is_some_and(|it| match it.trigger {
        Trigger::Service => !task.is_requested_service,
        _ => !task.checks_health,
    });
    is_other_kind || task.decision.blocker == Some(Blocker::OtherController)
}

/// Adds a decision to the history once its incident is stored. A health check counts only if it may be stored.
pub(crate) fn record_decision(world: &mut World<'_>, task: &Task) {
    let start = starting_step(world, task);
    let (server, history) = (
        &world.servers[task.machine],
        &mut world.histories[task.machine],
    );
    if !server.accepts_writes() || is_left_to_other_controller(task) {
        return;
    }
    if task.checks_health || task.evidence.checked_ms.is_none() {
        history.evidence = task.evidence;
    }
    if task.evidence.checked_ms.is_none() {
        history.powered_on_ms = None;
    }
    history.excuse_unobservable_effects(server);
    if task.decision.action == Some(Action::PowerOn) {
        history.power_on_count = (history.power_on_count + 1).min(2);
    }
    if let Some((step, _)) = start {
        (history.current_step, history.last_step) = (start, Some(step));
    }
    history.has_requested_step = task.decision.state == State::InRepair
        && task
            .decision
            .next
            .map_or(history.has_requested_step, |next| {
                next.trigger != Trigger::Policy
            });
}

/// Checks the parts of a decision that concern the whole pool.
pub(crate) fn check_pool(
    world: &World<'_>,
    pool: &Pool,
    decision: &Decision,
) -> Result<(), Violation> {
    let failed = world.servers.iter().filter(|it| {
        !matches!(it.stage, Stage::Retiring(_) | Stage::Forgotten) && !it.is_healthy()
    });
    require(
        decision.too_many_unhealthy.len() <= failed.count(),
        "R-8: a replaced machine counts towards max_unhealthy",
    )?;

    let mut claims = pool.machines.iter().zip(&decision.machines).enumerate();
    let claimed = claims.find(|(_, (input, output))| {
        input.incident.attempt.is_none() && output.incident.attempt.is_some()
    });
    let Some((position, (_, run))) = claimed else {
        return Ok(());
    };
    let mut preview_pool = Pool {
        controller: "preview".into(),
        stopped_controllers: Default::default(),
        ..pool.clone()
    };
    let is_alone = pool.machines.iter().all(|it| it.incident.attempt.is_none());
    for machine in &mut preview_pool.machines {
        machine.last_action = None;
    }
    let preview = &decide(&preview_pool).machines[position];
    let claim = run
        .incident
        .attempt
        .as_ref()
        .map(|it| (it.step, it.trigger, Some(pool.now_ms)));
    let announced = preview.next.map(|it| (it.step, it.trigger, it.due_ms));
    require(
        announced == claim || !is_alone,
        "R-1: the run claims a step that the preview does not show as due",
    )
}

/// Checks the decision for one machine.
pub(crate) fn check_task(
    world: &World<'_>,
    controller: usize,
    task: &Task,
) -> Result<(), Violation> {
    check_status(world, task)?;
    check_fence(world, task)?;
    let server = &world.servers[task.machine];
    let action = task.decision.action;
    let releases = task.requests.contains(&Request::Release) || action == Some(Action::Release);
    if !releases
        && matches!(
            action,
            None | Some(Action::ReturnToService { .. } | Action::Fence)
        )
    {
        return Ok(());
    }
    require(
        !server.is_protected() || action == Some(Action::Forget),
        "protection: action on a protected machine",
    )?;
    require(
        !releases || !server.has(Condition::DiskErasing),
        "R-7: release would erase kept disks",
    )?;
    require(
        !releases || !world.is_paused,
        "R-13: a machine is released during a pause",
    )?;
    match server.stage {
        Stage::Retiring(stage) => check_retirement(world, task, stage),
        Stage::ReleaseFailed => Ok(()),
        Stage::Releasing | Stage::Joining => {
            Err("R-9: action on a machine that is being redeployed")
        }
        _ => check_step(world, controller, task),
    }
}

fn check_fence(world: &World<'_>, task: &Task) -> Result<(), Violation> {
    let (server, decision) = (&world.servers[task.machine], &task.decision);
    if decision.action == Some(Action::Fence) {
        require(
            world.scope.is_fencing_enabled() && server.is_confirmed_off(),
            "R-15: a node is fenced without a fresh answer from the BMC",
        )?;
        let is_tripped = count_unexplained_failures(world) > world.scope.max_unhealthy();
        require(
            !server.is_protected() && !world.is_paused && !is_tripped,
            "R-15: a node is fenced despite a blocker",
        )?;
    }
    let Some((since_ms, boots)) = server.taint else {
        return Ok(());
    };
    require(
        decision.removes_fence == (boots != server.reported_boot_count),
        "R-16: the taint is not removed exactly after the reboot",
    )?;
    let is_fencing = |it: &Incident| {
        it.attempt
            .as_ref()
            .is_some_and(|it| it.phase == Phase::Fencing)
    };
    let must_stay_off = server.has(Condition::StuckPod)
        && server.system == RunningSystem::Off
        && world.now_ms - since_ms < 5 * MINUTE_MS;
    require(
        !must_stay_off || !is_fencing(&task.observed) || is_fencing(&decision.incident),
        "R-16: a fenced machine is not kept off for its pods",
    )
}

fn check_status(world: &World<'_>, task: &Task) -> Result<(), Violation> {
    let (server, decision) = (&world.servers[task.machine], &task.decision);
    let is_writable = !server.has(Condition::Lock) && !is_left_to_other_controller(task);
    match server.stage {
        Stage::Deployed if server.is_healthy() => {
            require(
                !is_writable || !decision.incident.is_open(),
                "R-3: the incident of a healthy machine stays open",
            )?;
            require(
                decision.state != State::Unhealthy,
                "R-10: a healthy machine is reported as unhealthy",
            )
        }
        Stage::Retiring(Retirement::NotReleased) if !world.scope.policy.is_managed => require(
            decision.state == State::Stuck,
            "R-8: a machine whose release failed is not reported as stuck",
        ),
        Stage::Deployed | Stage::ReleaseFailed | Stage::Retiring(_) => require(
            decision.state != State::Healthy,
            "R-10: an unhealthy machine is reported as healthy",
        ),
        _ => Ok(()),
    }
}

fn check_retirement(world: &World<'_>, task: &Task, stage: Retirement) -> Result<(), Violation> {
    let is_in_order = match task.decision.action {
        Some(Action::Release) => stage == Retirement::NotReleased && !world.scope.policy.is_managed,
        Some(Action::RemoveFromPool) => {
            stage == Retirement::NotReleased && world.scope.policy.is_managed
        }
        Some(Action::Reserve) => stage == Retirement::Free,
        Some(Action::CutPower | Action::MarkBroken) => stage == Retirement::Reserved,
        Some(Action::Forget) => {
            let is_over = matches!(stage, Retirement::Finished | Retirement::TakenByOther);
            return require(
                is_over,
                "R-8: a replaced machine is forgotten before it is Broken",
            );
        }
        _ => false,
    };
    require(
        is_in_order,
        "R-7: a replaced machine is not released, allocated and marked Broken in that order",
    )
}

/// Checks an action or a release for a machine in the pool.
fn check_step(world: &World<'_>, controller: usize, task: &Task) -> Result<(), Violation> {
    let (server, history) = (&world.servers[task.machine], &world.histories[task.machine]);
    let next = task
        .decision
        .next
        .ok_or("R-1: an action belongs to no announced step")?;
    let action = task.decision.action.unwrap_or(Action::RemoveFromPool);
    let is_part_of_step = match next.step {
        Step::Redeploy | Step::Replace => {
            action == Action::RemoveFromPool
                || action == Action::CutPower && world.scope.is_fencing_enabled()
        }
        Step::Restart => matches!(
            action,
            Action::TakeOutOfService { .. } | Action::ShutDown | Action::PowerOn
        ),
        Step::PowerCycle => !matches!(action, Action::StartTests | Action::RemoveFromPool),
        Step::Test => action != Action::RemoveFromPool,
        _ => action == Action::PowerOn,
    };
    require(
        is_part_of_step,
        "R-1: an action does not belong to the announced step",
    )?;
    require(
        server.system != RunningSystem::Testing || action == Action::PowerOn,
        "R-4: a step interrupts running tests",
    )?;

    let is_requested = match (next.trigger, next.step) {
        (Trigger::Policy, _) | (Trigger::User, Step::Replace) => false,
        (Trigger::User, _) => world.controllers[controller].requested_ms[task.machine].is_some(),
        (Trigger::Service, _) => task.is_requested_service,
        (Trigger::Label, Step::Replace) => server.has(Condition::ReplaceLabel),
        (Trigger::Label, _) => server.has(Condition::RestartLabel),
    };
    if action == Action::PowerOn {
        let steps = [history.current_step, history.powered_off_by];
        let follows_request = steps
            .iter()
            .flatten()
            .any(|(_, trigger)| *trigger != Trigger::Policy);
        let is_allowed = !server.has(Condition::Cordon) || is_requested || follows_request;
        return require(is_allowed, "R-4: a cordoned machine is powered on");
    }
    let is_start = starting_step(world, task).is_some();
    require(
        is_start || history.current_step.is_some(),
        "R-9: a step continues after its installation has ended",
    )?;

    if is_start && server.stage == Stage::Deployed {
        let mut unavailable = count_other_steps(world, task.machine);
        if server.is_healthy() {
            unavailable = unavailable.max(count_other_unavailable(world, task.machine));
        }
        require(
            unavailable < world.scope.policy.max_parallel,
            "max_parallel: a step starts without a free slot",
        )?;
    }
    check_disruption(world, controller, task, action)?;
    if next.trigger == Trigger::Policy {
        return check_automatic_step(world, task, next.step, is_start);
    }
    require(
        is_requested,
        "R-4: a step continues after its request was withdrawn",
    )?;
    let is_feasible = matches!(next.step, Step::Replace | Step::Test)
        || world.scope.can_restart(server, next.trigger);
    require(is_feasible, "R-5: an impossible restart is begun")
}

/// Checks the rules that hold directly before a hook, a drain or a power-off, whatever has caused the step.
fn check_disruption(
    world: &World<'_>,
    controller: usize,
    task: &Task,
    action: Action,
) -> Result<(), Violation> {
    let server = &world.servers[task.machine];
    let is_power_off = match action {
        Action::ShutDown | Action::CutPower => true,
        // MAAS cuts the power in order to start tests.
        Action::StartTests
            if server.system == RunningSystem::Running && !server.has(Condition::DeadBmc) =>
        {
            true
        }
        Action::TakeOutOfService { .. } => false,
        _ => return Ok(()),
    };
    let claim = task.observed.attempt.as_ref();
    require(
        claim.is_some_and(|it| it.holder == world.controllers[controller].id.to_string()),
        "R-11: a hook or a power-off precedes the stored claim",
    )?;
    require(
        !world.is_paused,
        "R-13: a machine is disrupted during a pause",
    )?;
    require(
        !server.is_healthy()
            || count_other_unavailable(world, task.machine) < world.scope.policy.max_parallel,
        "R-12: a healthy machine is disrupted although too many others are unavailable",
    )?;
    let is_planned = task
        .decision
        .next
        .is_some_and(|it| matches!(it.trigger, Trigger::Label | Trigger::Service));
    if let Some(closed_ms) = world
        .window_closed_ms
        .filter(|_| is_planned && server.is_healthy())
    {
        require(
            server.is_cordoned() && world.histories[task.machine].current_step.is_some(),
            "R-14: a drain starts outside the window",
        )?;
        require(
            world.now_ms - closed_ms < DRAIN_DEADLINE_MS,
            "R-14: a drain outlasts the window by more than its deadline",
        )?;
        require(
            is_power_off || task.decision.is_overrunning,
            "R-14: a drain may be forced outside the window",
        )?;
    }
    let is_drained = server.is_cordoned() && !server.has_pods;
    require(
        !is_power_off || !world.scope.equipment.has_node || !server.is_node_ready() || is_drained,
        "R-5: a Ready node is powered off without a drain",
    )
}

fn check_automatic_step(
    world: &World<'_>,
    task: &Task,
    step: Step,
    is_start: bool,
) -> Result<(), Violation> {
    let (server, history) = (&world.servers[task.machine], &world.histories[task.machine]);
    require(
        !server.is_healthy(),
        "R-3: an automatic step acts on a healthy machine",
    )?;
    require(
        !server.has(Condition::Cordon),
        "R-4: an automatic step acts on a cordoned machine",
    )?;
    require(
        count_unexplained_failures(world) <= world.scope.max_unhealthy(),
        "max_unhealthy: a step runs above the limit",
    )?;
    let delay_ms: Millis = world
        .scope
        .delay_ms(step)
        .ok_or("R-2: the step is not configured")?;
    // A failed deployment is evidence enough, and a test step was checked when it powered the machine off.
    let needs_wait =
        server.stage == Stage::Deployed && task.decision.action != Some(Action::StartTests);
    require(
        !needs_wait || task.evidence.unhealthy_ms >= delay_ms,
        "R-2: a step runs before its wait has ended",
    )?;
    if !is_start {
        return Ok(());
    }
    require(
        !history.took_effect_today(step, world.now_ms),
        "once a day: an automatic step is repeated",
    )?;
    let mut earlier = ESCALATION_STEPS.iter().filter(|it| **it < step);
    let skips_step = earlier.any(|it| world.scope.can_still_try_step(*it, server, history));
    require(
        !skips_step || server.stage == Stage::FailedToJoin,
        "R-2: an earlier step was not tried",
    )?;
    let is_booting = history
        .powered_on_ms
        .is_some_and(|at_ms| world.now_ms - at_ms < BOOT_TIMEOUT_MS);
    require(!is_booting, "R-2: the previous step did not have its time")
}
