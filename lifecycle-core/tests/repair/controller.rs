//! A simulated controller. It follows the contract of `decide`, one request to MAAS at a time.

use std::collections::VecDeque;

use lifecycle_core::Millis;
use lifecycle_core::Opening;
use lifecycle_core::repair::Action;
use lifecycle_core::repair::{
    ActionReport, Incident, MachineDecision, Membership, Policy, Pool, Retirement, Step, decide,
};

use crate::history::UnhealthyTimeEvidence;
use crate::invariants::{self, Violation};
use crate::server::{Condition, Stage};
use crate::unknown_sources;
use crate::world::World;

#[derive(Clone, Debug, Default)]
pub(crate) struct Controller {
    /// A number that changes with every restart of the controller.
    pub(crate) id: u32,
    /// The step of the rolling restart that the controller runs. Absent if it runs repairs.
    pub(crate) service_step: Option<Step>,
    pub(crate) is_suspended: bool,
    /// Whether the controller has yet to decide in the current round.
    pub(crate) must_decide: bool,
    pub(crate) tasks: VecDeque<Task>,
    pub(crate) last_actions: [Option<ActionReport>; 3],
    pub(crate) requested_ms: [Option<Millis>; 3],
    pub(crate) is_pending: bool,
    pub(crate) check_at_ms: Option<Millis>,
}

/// The requests that follow from the decision for one machine.
#[derive(Clone, Debug)]
pub(crate) struct Task {
    pub(crate) machine: usize,
    /// Whether the controller counts the time for which the machine is unhealthy.
    pub(crate) checks_health: bool,
    /// Whether the controller runs a rolling restart that has reached the machine.
    pub(crate) is_requested_service: bool,
    /// The remaining requests, in order.
    pub(crate) requests: VecDeque<Request>,
    /// The incident on which the decision is based.
    pub(crate) observed: Incident,
    pub(crate) decision: MachineDecision,
    /// The checker's evidence, including the health check of this decision.
    pub(crate) evidence: UnhealthyTimeEvidence,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Request {
    RemoveFence,
    /// Read the stored incident again, and abandon the task if it has changed.
    Compare,
    Write,
    Execute,
    /// Store the intent to mark the machine Broken, as the rollout rules would.
    MarkRetiring,
    /// Release the machine, as the rollout rules would.
    Release,
}

impl Task {
    /// Whether the task does more than renew the lease and the counted time.
    pub(crate) fn is_significant(&self) -> bool {
        self.decision.closes_request
            || self
                .requests
                .iter()
                .any(|it| !matches!(it, Request::Compare | Request::Write))
            || !self.requests.is_empty() && self.changes_incident()
    }

    fn changes_incident(&self) -> bool {
        let without_clocks = |incident: &Incident| {
            let mut incident = Incident {
                counted_ms: 0,
                checked_ms: None,
                boot_wait_ms: 0,
                ..incident.clone()
            };
            if let Some(attempt) = &mut incident.attempt {
                attempt.renewed_ms = 0;
            }
            incident
        };
        without_clocks(&self.observed) != without_clocks(&self.decision.incident)
    }
}

impl Controller {
    pub(crate) fn has_work(&self) -> bool {
        self.must_decide || !self.tasks.is_empty()
    }
}

/// Returns the input of `decide` for a controller, and the index in the world of each machine in that input.
fn observe(world: &World<'_>, controller: &Controller) -> (Pool, Vec<usize>) {
    let indices: Vec<usize> = (0..3)
        .filter(|it| world.servers[*it].stage != Stage::Forgotten)
        .collect();
    let machines = indices.iter().map(|&index| {
        let mut machine =
            world.servers[index].observe(index, &world.stored[index], world.scope.equipment);
        machine
            .last_action
            .clone_from(&controller.last_actions[index]);
        machine.requested_ms = controller.requested_ms[index];
        machine
    });
    let pool = Pool {
        now_ms: world.now_ms,
        observed_ms: world.now_ms,
        controller: controller.id.to_string(),
        stopped_controllers: world.known_stopped.iter().map(u32::to_string).collect(),
        is_paused: world.is_paused,
        is_cluster_busy: false,
        are_nodes_unknown: false,
        maintenance_windows: world
            .window_closed_ms
            .map(|at_ms| vec![Opening::new(0, at_ms)]),
        policy: match controller.service_step {
            None => world.scope.policy.clone(),
            service_step => Policy {
                service_step,
                max_parallel: world.scope.policy.max_parallel,
                ..Policy::default()
            },
        },
        machines: machines.collect(),
    };
    (pool, indices)
}

/// Observes and decides for a controller, and checks the decision. Returns one task for each machine.
pub(crate) fn plan_tasks(world: &World<'_>, index: usize) -> Result<Vec<Task>, Violation> {
    let (pool, indices) = observe(world, &world.controllers[index]);
    let decision = decide(&pool);
    invariants::check_pool(world, &pool, &decision)?;
    if world.scope.checks_unknown_sources {
        unknown_sources::check(&pool);
    }
    let runs_rollouts =
        !pool.policy.is_managed && pool.policy.service_step.is_none() && !pool.is_paused;
    let mut tasks = Vec::with_capacity(3);
    for ((machine, input), decision) in indices
        .into_iter()
        .zip(pool.machines)
        .zip(decision.machines)
    {
        let server = &world.servers[machine];
        let mut requests = VecDeque::new();
        requests.extend(decision.removes_fence.then_some(Request::RemoveFence));
        if decision.incident != input.incident {
            requests.extend([Request::Compare, Request::Write]);
        }
        requests.extend(decision.action.map(|_| Request::Execute));
        let may_release = match input.membership {
            Membership::Leaving => !server.has_any(&[Condition::Lock, Condition::SlowDrain]),
            Membership::ReleaseFailed => {
                !server.is_protected() && !server.has(Condition::DiskErasing)
            }
            _ => false,
        };
        if let Some(step) = decision
            .incident
            .leaving_step()
            .filter(|_| may_release && runs_rollouts)
        {
            requests.extend((step == Step::Replace).then_some(Request::MarkRetiring));
            requests.push_back(Request::Release);
        }
        let evidence = invariants::evidence_after_check(world, machine);
        let task = Task {
            machine,
            checks_health: pool.policy.service_step.is_none(),
            is_requested_service: pool.policy.service_step.is_some()
                && input.requested_ms.is_some(),
            requests,
            observed: input.incident,
            decision,
            evidence,
        };
        invariants::check_task(world, index, &task)?;
        tasks.push(task);
    }
    Ok(tasks)
}

/// Queues the tasks of a decision.
pub(crate) fn accept_tasks(world: &mut World<'_>, index: usize, tasks: Vec<Task>) {
    let controller = &mut world.controllers[index];
    controller.must_decide = false;
    controller.is_pending = tasks.iter().any(|task| task.decision.is_pending);
    controller.check_at_ms = tasks
        .iter()
        .filter_map(|task| task.decision.check_at_ms)
        .min();
    for task in tasks {
        // A rolling restart moves on only after the end of its step is stored.
        if !(task.is_requested_service && task.requests.contains(&Request::Compare)) {
            close_request(world, index, &task);
        }
        if !task.requests.contains(&Request::Compare) {
            invariants::record_decision(world, &task);
        }
        if !task.requests.is_empty() {
            world.controllers[index].tasks.push_back(task);
        }
    }
}

fn close_request(world: &mut World<'_>, index: usize, task: &Task) {
    if task.decision.closes_request {
        world.controllers[index].requested_ms[task.machine] = None;
        world.has_progressed = true;
    }
}

/// Sends the next request of a controller.
pub(crate) fn send_request(world: &mut World<'_>, index: usize) {
    let mut task = world.controllers[index]
        .tasks
        .pop_front()
        .expect("the controller has a task");
    let (machine, scope, now_ms) = (task.machine, world.scope, world.now_ms);
    let before = world.servers[machine];
    let is_installed = matches!(
        before.stage,
        Stage::Deployed | Stage::FailedToJoin | Stage::ReleaseFailed
    );
    match task
        .requests
        .pop_front()
        .expect("a queued task has a request")
    {
        Request::RemoveFence => world.servers[machine].taint = None,
        Request::Compare if world.stored[machine] != task.observed => return,
        Request::Write if !before.accepts_writes() => return,
        Request::Write => {
            world.has_progressed |= task.changes_incident();
            world.stored[machine].clone_from(&task.decision.incident);
            invariants::record_decision(world, &task);
            if task.is_requested_service {
                close_request(world, index, &task);
            }
            if scope.policy.is_managed && task.decision.incident.leaving_step().is_some() {
                // The same write stores the intent to mark the machine Broken.
                world.servers[machine].stage = Stage::Retiring(Retirement::NotReleased);
            }
        }
        Request::Execute => {
            let action = task.decision.action.expect("the decision has an action");
            let outcome = world.servers[machine].execute(action, scope.equipment);
            if action == Action::Fence {
                world.servers[machine]
                    .taint
                    .get_or_insert((now_ms, before.reported_boot_count));
            }
            world.histories[machine].record_action(action, &outcome);
            let last = &mut world.controllers[index].last_actions[machine];
            world.has_progressed |= last
                .as_ref()
                .is_none_or(|it| it.action != action || it.outcome != outcome);
            *last = Some(ActionReport {
                action,
                started_ms: now_ms,
                outcome,
            });
        }
        Request::MarkRetiring if is_installed => {
            world.servers[machine].stage = Stage::Retiring(Retirement::NotReleased);
        }
        Request::Release => {
            let step = task
                .decision
                .incident
                .leaving_step()
                .expect("the machine is leaving");
            if is_installed || step == Step::Replace {
                world.servers[machine].release(step, scope.equipment);
            }
            if is_installed && world.servers[machine].stage == Stage::Releasing {
                // The history of the next installation comes from the decision that released the machine.
                world.stored[machine].clone_from(&task.decision.incident);
            }
        }
        Request::Compare | Request::MarkRetiring => {}
    }
    world.has_progressed |= world.record_change(machine, &before);
    if !task.requests.is_empty() {
        world.controllers[index].tasks.push_front(task);
    }
}
