//! Previews: runs the planner on a copy of the world, advancing time by the policy's step durations.
mod alternatives;
mod completion;
mod figures;
mod halt;
mod parked_pools;
mod request;
mod rollout;
mod simulate;
mod working_set;

use crate::model::count_with_noun;
use crate::planner::decide::ExplainLevel;
use crate::prelude::*;
use crate::{
    ClusterSpec, Code, ConditionCode, Decision, Finding, ManagedBy, Millis, Node, Plan, Planner,
    PreviewOptions, Refusal, Request, State, Step, Verdict, World, admit, cluster_pool_key,
};

use alternatives::simulate_alternatives;
use figures::PreviewStatistics;
use halt::collect_blockers;
pub use simulate::{Effect, Pace, Simulation};
use working_set::WorkingSet;

/// Number of times to poll an idle world again. Some rules need two consecutive observations.
const MAX_IDLE_POLLS: u32 = 4;

/// Simulated time without any action or event after which the simulation counts as halted.
const HALT_AFTER_IDLE_MS: Millis = 48 * 3_600_000;

/// Simulates `request` to its end, and returns the steps, estimated duration and risks. Without a request, it simulates
/// the current desired state.
///
/// The simulation assumes that nothing fails. It runs once with median step durations and once with 90th-percentile
/// durations. With the engine's rules, the first step is what [`decide`](crate::decide()) would return now.
///
/// With Cluster API's rules, which Palette also follows, the steps depend only on the rolling update strategies and
/// step durations. New nodes are called `new-1`, `new-2` and so on. A machine or node is named only if it can be
/// predicted.
///
/// The plan is not feasible if the request is rejected, if the simulation stops before it reaches the desired state, or
/// if it exceeds `max_steps`.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::*;
///
/// let mut world = World::new(1_770_000_000_000);
/// world.observed.machines.push(Machine::ready("m1", "z1", 16, 65_536, 500));
/// let cluster = ClusterSpec::new("edge").control_plane(PoolSpec::control_plane("cp", 1));
/// let request = Request::create(cluster);
///
/// let plan = preview(&world, Some(&request), &PreviewOptions::default());
/// assert_eq!(plan.duration_p50_s, 10 + 900 + 120 + 60); // allocate, deploy, join, settle
/// assert_eq!(plan.peak_machines["edge/cp"], 1);
///
/// // Preview the same request with the rules that Palette follows.
/// let mut options = PreviewOptions::default();
/// options.planner = Some(Planner::ClusterApi);
/// assert!(preview(&world, Some(&request), &options).feasible);
/// ```
#[must_use]
pub fn preview(world: &World, request: Option<&Request>, options: &PreviewOptions) -> Plan {
    preview_cancellable(world, request, options, &|| false)
}

/// Tells a running preview whether to stop. Once it has returned `true`, it must keep doing so.
#[doc(hidden)]
pub type IsCancelled<'a> = &'a dyn Fn() -> bool;

/// Where a control plane that binds its nodes to zones can use a free machine.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Spares {
    InOwnZone,
    /// The machines are placeholders, so their zones say nothing.
    InAnyZone,
}

/// Previews an update in the order that the Palette and Cluster API drivers use.
///
/// A removed pool keeps its machines until everything else is running, so new pools need other machines.
#[doc(hidden)]
#[must_use]
pub fn preview_update(world: &World, target: ClusterSpec, is_cancelled: IsCancelled<'_>) -> Plan {
    preview_update_with(world, target, Spares::InOwnZone, is_cancelled)
}

pub(crate) fn preview_update_with(
    world: &World,
    target: ClusterSpec,
    spares: Spares,
    is_cancelled: IsCancelled<'_>,
) -> Plan {
    let planned = |target| {
        let request = Request::update(target);
        let options = PreviewOptions::sized_for(world, Some(&request));
        preview_with(world, Some(&request), &options, spares, is_cancelled)
    };
    let present = world
        .desired
        .clusters
        .iter()
        .flat_map(|cluster| &cluster.workers);
    let removed: Vec<_> = present
        .filter(|pool| target.pool(&pool.id).is_none())
        .cloned()
        .collect();
    if !removed.is_empty() && target.managed_by.follows_cluster_api() {
        let mut before = target.clone();
        before.workers.extend(removed);
        let before = planned(before);
        if !before.feasible {
            return before;
        }
    }
    planned(target)
}

/// Like [`preview()`], but calls `is_cancelled` before each decision. The plan of a cancelled preview is meaningless.
#[doc(hidden)]
#[must_use]
pub fn preview_cancellable(
    world: &World,
    request: Option<&Request>,
    options: &PreviewOptions,
    is_cancelled: IsCancelled<'_>,
) -> Plan {
    preview_with(world, request, options, Spares::InOwnZone, is_cancelled)
}

pub(crate) fn preview_with(
    world: &World,
    request: Option<&Request>,
    options: &PreviewOptions,
    spares: Spares,
    is_cancelled: IsCancelled<'_>,
) -> Plan {
    let mut scope = PreviewInputs::new(world, request, options, spares);
    scope.ignore_windows_if_blocked(is_cancelled);

    let mut is_spare_machine_useless = false;
    let mut plan = if scope.refused.is_empty() {
        let outcome = scope.run_simulation(Pace::P50, PlanDetail::Steps, is_cancelled);
        is_spare_machine_useless = outcome.is_spare_machine_useless;
        let mut plan = outcome.plan;
        // A node that is overdue at the median pace starts again, whereas at a slow pace it may be nearly ready.
        let slow = scope.run_simulation(Pace::P90, PlanDetail::Totals, is_cancelled);
        plan.duration_p90_s = slow.plan.duration_p50_s.max(plan.duration_p50_s);
        for blocker in &mut plan.blockers {
            halt::add_blocker_details(blocker, &scope.world);
        }
        plan
    } else {
        Plan {
            planner: scope.planner,
            blockers: scope.refused.clone(),
            ..Plan::default()
        }
    };

    plan.risks.splice(0..0, scope.warned.iter().cloned());
    if options.alternatives && !is_cancelled() && scope.are_alternatives_useful(request, &plan) {
        plan.alternatives = simulate_alternatives(
            world,
            request,
            (options, spares),
            &plan,
            is_spare_machine_useless,
            is_cancelled,
        );
    }

    let explanations = plan.steps.iter_mut().flat_map(|step| &mut step.why);
    let subjects = explanations.map(|explanation| &mut explanation.subject);
    let paths = plan.blockers.iter_mut().map(|blocker| &mut blocker.path);
    // A path that starts with a slash points into the request.
    for subject in subjects.chain(paths.filter(|path| !path.starts_with('/'))) {
        world.names().rename_subject(subject);
    }

    plan
}

/// How much of a simulated plan the caller needs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PlanDetail {
    /// The totals, and every step with its explanations.
    Steps,
    /// Only feasibility, duration and the other totals.
    Totals,
}

#[derive(Default)]
struct SimulationOutcome {
    plan: Plan,
    /// Whether one more spare machine is known to give the same totals.
    is_spare_machine_useless: bool,
}

/// The inputs of one preview, after admission.
struct PreviewInputs {
    world: World,
    planner: Planner,
    max_steps: u32,
    /// The cluster or gateway to preview, or `None` for all of them.
    subject: Option<String>,
    /// Errors for which admission rejects the request.
    refused: Vec<Finding>,
    /// Warnings from admission.
    warned: Vec<Finding>,
    /// Whether to use the controller model in `rollout`. Gateways are simulated with the Cluster API planner instead.
    by_controllers: bool,
    /// The specs from which the existing nodes were created.
    before: Vec<ClusterSpec>,
    spares: Spares,
}

/// Errors that the engine reports at admission, but that Cluster API only encounters during the rollout.
const LATE_CLUSTER_API_ERRORS: [Code; 5] = [
    Code::Capacity,
    Code::NoSpareSingleNode,
    Code::ContractWouldLoseCapacity,
    Code::CpMultiStepLoss,
    Code::IpShort,
];

fn refusal_to_finding(refusal: Refusal) -> Finding {
    let finding = Finding::new(refusal.code, "", refusal.message);
    finding.hint(refusal.hint).args(refusal.args)
}

/// Builds the warning for a change that the plan omits because it is not approved.
fn unapproved_change_warning(path: String, revision: &str) -> Finding {
    let message = format!("the repave to revision {revision} is waiting for approval");
    Finding::new(Code::RepaveNotApproved, path, message).into_warning()
}

fn too_many_steps_finding(max_steps: u32) -> Finding {
    let steps = count_with_noun(max_steps, "step", "steps");
    Finding::new(
        Code::MaxSteps,
        "",
        format!("the preview did not finish within {steps}"),
    )
    .hint("split the change into smaller changes")
    .arg("max_steps", max_steps)
}

/// Ends the claims and hooks on a node, because a preview assumes that nothing fails.
fn end_callers_work(node: &mut Node) {
    let facts = &mut node.facts;
    facts.changing = false;
    facts.hook_running = false;
    facts.hook_due = false;
    if core::mem::take(&mut facts.claimed) {
        node.out_of_service = None;
    }
}

impl PreviewInputs {
    fn new(
        initial: &World,
        request: Option<&Request>,
        options: &PreviewOptions,
        spares: Spares,
    ) -> Self {
        let mut world = initial.clone();
        let before = world.desired.clusters.clone();
        let mut refused = Vec::new();
        let mut warned = Vec::new();

        let judged = request.map(|given| (given, admit(given, initial)));
        let subject = request.map(|given| given.subject().to_owned());
        let subject = subject.filter(|id| !id.is_empty());
        let requested = match request {
            Some(Request::Create { cluster, .. } | Request::Update { cluster }) => Some(&**cluster),
            _ => None,
        };

        let clusters = world.desired.clusters.iter();
        let clusters = clusters.map(|spec| (&spec.id, spec.managed_by));
        let gateways = world
            .desired
            .pcgs
            .iter()
            .map(|gateway| (&gateway.id, gateway.managed_by));
        let mut all = clusters.clone().chain(gateways);
        let follows = ManagedBy::follows_cluster_api;
        let is_theirs = match (&subject, requested) {
            (Some(_), Some(spec)) => follows(spec.managed_by),
            (Some(id), None) => all.any(|(known, manager)| known == id && follows(manager)),
            (None, _) => {
                clusters.len() > 0 && clusters.clone().all(|(_, manager)| follows(manager))
            }
        };

        let rolls = match request {
            None => world.desired.pcgs.is_empty(),
            Some(
                Request::Delete { .. } | Request::Abort { .. } | Request::ApproveRepave { .. },
            ) => true,
            Some(_) => requested.is_some(),
        };
        let planner = options.planner.unwrap_or(if is_theirs {
            Planner::ClusterApi
        } else {
            Planner::Engine
        });
        let by_controllers = planner == Planner::ClusterApi && rolls;

        match judged {
            Some((_, Ok(admission))) => {
                world.desired = admission.desired;
                warned = admission.warnings;
            }
            Some((request, Err(refusal))) => {
                request::apply_unchecked(&mut world.desired, request);
                let later = planner == Planner::ClusterApi
                    && LATE_CLUSTER_API_ERRORS.contains(&refusal.code);
                if later { &mut warned } else { &mut refused }.push(refusal_to_finding(refusal));
            }
            None => {}
        }

        if !by_controllers {
            completion::infer_unreported_state(&mut world, &before);
        }
        world.observed.nodes.iter_mut().for_each(end_callers_work);
        world.observed.sort();
        if !by_controllers {
            let clusters = world.desired.clusters.iter().map(|spec| spec.id.clone());
            let all: Vec<String> = clusters.collect();
            for id in subject.as_ref().map_or(&all[..], core::slice::from_ref) {
                request::mark_engine_managed(&mut world.desired, id);
            }
        }

        Self {
            world,
            planner,
            max_steps: options.max_steps,
            subject,
            refused,
            warned,
            by_controllers,
            before,
            spares,
        }
    }

    /// Removes the maintenance windows if the change is blocked anyway, so that the wait does not hide the blocker.
    fn ignore_windows_if_blocked(&mut self, is_cancelled: IsCancelled<'_>) {
        let windows: Vec<_> = self
            .world
            .desired
            .clusters
            .iter_mut()
            .map(|cluster| cluster.maintenance_windows.take())
            .collect();
        if self.refused.is_empty()
            && windows.iter().any(Option::is_some)
            && self
                .run_simulation(Pace::P50, PlanDetail::Totals, is_cancelled)
                .plan
                .feasible
        {
            for (cluster, windows) in self.world.desired.clusters.iter_mut().zip(windows) {
                cluster.maintenance_windows = windows;
            }
        }
    }

    /// Returns whether alternatives are useful. They are not for deletions, empty plans, or rejections other than
    /// shortages.
    fn are_alternatives_useful(&self, request: Option<&Request>, plan: &Plan) -> bool {
        let is_deletion = matches!(
            request,
            Some(
                Request::Delete { .. }
                    | Request::Abort { .. }
                    | Request::ForceDelete { .. }
                    | Request::DeletePcg { .. }
            )
        );
        let is_short = |finding: &Finding| LATE_CLUSTER_API_ERRORS.contains(&finding.code);
        let is_idle = plan.feasible && plan.steps.is_empty();
        !is_deletion && !is_idle && self.refused.iter().all(is_short)
    }

    fn run_simulation(
        &self,
        pace: Pace,
        detail: PlanDetail,
        is_cancelled: IsCancelled<'_>,
    ) -> SimulationOutcome {
        if is_cancelled() {
            return SimulationOutcome::default();
        }
        if self.by_controllers {
            let rollout = rollout::Rollout::new(
                &self.world,
                &self.before,
                self.subject.as_deref(),
                pace,
                self.spares,
            );
            return SimulationOutcome {
                plan: rollout.run(self.max_steps, is_cancelled),
                is_spare_machine_useless: false,
            };
        }

        let mut sim = Simulation::new(self.world.clone(), pace).with_sorted_nodes();
        let start = sim.world.now_ms;
        let mut figures = PreviewStatistics::new(&sim.world, self.planner);
        let mut plan = Plan {
            planner: self.planner,
            ..Plan::default()
        };

        let mut last_move = start;
        let mut halted = false;
        let mut idle_polls = 0;
        let mut steps = 0;
        let mut working_set = WorkingSet::new(&sim.world, self.planner);
        while !is_cancelled() {
            let explain_level = match detail {
                _ if idle_polls >= MAX_IDLE_POLLS => ExplainLevel::Deadlines,
                PlanDetail::Steps => ExplainLevel::Actions,
                PlanDetail::Totals => ExplainLevel::Facts,
            };
            let mut decision = working_set.decide(&mut sim.world, explain_level);
            figures.sample_decision(&sim.world, &decision, working_set.parked_node_count());
            let before =
                core::mem::replace(&mut sim.world.memory, core::mem::take(&mut decision.memory));
            let done = self.is_done(&decision);

            if !decision.actions.is_empty() {
                steps += 1;
                if steps > to_usize(self.max_steps) {
                    plan.blockers.push(too_many_steps_finding(self.max_steps));
                    break;
                }
                for action in &decision.actions {
                    sim.execute(action);
                }
                last_move = sim.world.now_ms;
                idle_polls = 0;
                figures.record_actions_taken(&decision);
                working_set.prepare_next_decision(&mut sim.world, &decision.actions);

                if detail == PlanDetail::Totals {
                    continue;
                }
                let why = decision.explain.into_iter();
                let why = why.filter(|explanation| explanation.verdict == Verdict::Did);
                plan.steps.push(Step {
                    at_ms: sim.world.now_ms,
                    actions: decision.actions,
                    why: why.collect(),
                });
                continue;
            }

            if done {
                plan.feasible = true;
                plan.risks
                    .extend(self.unapproved_change_warnings(&decision));
                break;
            }

            let effect = sim.next_effect_ms();
            if effect.is_some() || decision.awaited_window_ms().is_some() {
                last_move = sim.world.now_ms;
                idle_polls = 0;
            }
            idle_polls += 1;
            let next = [effect, decision.next_wakeup_ms].into_iter().flatten();
            let idle = sim.world.now_ms.saturating_sub(last_move) > HALT_AFTER_IDLE_MS;
            match next.min() {
                Some(next) if !idle => sim.advance(next),
                _ => {
                    halted = true;
                    // Repeat the last decision with full explanations, to find out what it is waiting for.
                    sim.world.memory = before;
                    working_set.restore_full_world(&mut sim.world);
                    let decision = working_set.decide(&mut sim.world, ExplainLevel::Everything);
                    plan.blockers
                        .extend(collect_blockers(&decision, self.subject.as_deref()));
                    break;
                }
            }
        }

        let end = if plan.feasible {
            sim.world.now_ms
        } else {
            last_move
        };
        working_set.restore_full_world(&mut sim.world);
        figures.write_into_plan(&mut plan, &sim.world, halted);
        plan.duration_p50_s = to_u32(end.saturating_sub(start) / 1000);
        SimulationOutcome {
            is_spare_machine_useless: plan.feasible && working_set.is_spare_machine_useless(),
            plan,
        }
    }

    /// Returns a warning for each change that awaits approval.
    fn unapproved_change_warnings(&self, decision: &Decision) -> Vec<Finding> {
        let all = decision.status.clusters.iter();
        let requested =
            all.filter(|(id, _)| self.subject.as_ref().is_none_or(|subject| subject == *id));
        let conditions = requested.flat_map(|(id, status)| {
            status
                .conditions
                .iter()
                .map(move |condition| (id, condition))
        });
        let pending = conditions
            .filter(|(_, condition)| condition.code == ConditionCode::RepavePendingApproval);
        let findings = pending.map(|(id, condition)| {
            let pool = condition.args.read(arg::POOL).unwrap_or_default();
            let revision = condition.args.read(arg::REVISION).unwrap_or_default();
            let finding = unapproved_change_warning(cluster_pool_key(id, pool), revision);
            let hint = "approve the repave, or revert the change";
            finding.args(condition.args.clone()).hint(hint)
        });
        findings.collect()
    }

    /// Returns whether everything in scope has reached its desired state.
    fn is_done(&self, decision: &Decision) -> bool {
        let by_palette = |id: &str| {
            let mut pcgs = self.world.desired.pcgs.iter();
            pcgs.any(|gateway| gateway.id == id && gateway.managed_by == ManagedBy::Palette)
        };
        let status = &decision.status;
        let mut all = status.clusters.iter().chain(&status.pcgs);
        all.all(|(id, status)| {
            matches!(status.state, State::Running | State::Deleted)
                || self.subject.as_ref().is_some_and(|subject| subject != id)
                || by_palette(id)
        })
    }
}
