//! Entry point of the planner, and the order in which its rules run.
use super::spare_machine::could_use_spare_machine;
use crate::prelude::*;
use crate::{
    Code, ConditionCode, Decision, Diagnostic, DiagnosticCode, Planner, RecordField, State,
    Verdict, World,
};

use crate::fleet::{
    Cluster, ClusterStates, Fleet, NodeView, OmittedNodes, Pool, SyntheticSpecs, clock, state,
};
use crate::planner::engine::{allocation, control_plane, guards, unexplained, workers};
use crate::planner::explain::build_explanation;
use crate::planner::permit::PermittedActions;
use crate::planner::{
    DecisionDraft, Rule, caller_facts, cluster_api, deletion, housekeeping, memory, palette,
    quarantine, status, suspension, waits, wakeup,
};

/// Returns the actions to execute now, the reasons for them, and the time at which to call again.
///
/// The function is deterministic and never panics. The order of the lists in `world` does not affect the result.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{ClusterSpec, Machine, PoolSpec, Verdict, World, decide};
///
/// let mut world = World::new(1_770_000_000_000);
/// let pool = PoolSpec::control_plane("cp", 1);
/// world.desired.clusters.push(ClusterSpec::new("edge").control_plane(pool));
///
/// // With no machine available, the decision explains what blocks the cluster.
/// let decision = decide(&world);
/// assert!(decision.actions.is_empty());
/// assert_eq!(decision.explain[0].verdict, Verdict::Blocked);
/// println!("{decision}");
///
/// // Add a machine and call again, passing the previous memory back in.
/// world.memory = decision.memory;
/// world.observed.machines.push(Machine::ready("m1", "z1", 16, 65_536, 500));
/// assert_eq!(decide(&world).actions[0].id, "edge/cp/cp-1/allocate");
/// ```
#[must_use]
pub fn decide(world: &World) -> Decision {
    decide_by(Planner::Engine, world)
}

/// Returns the next actions for `world`, as [`decide`] does, but follows the rules of the given planner.
/// [`Planner::ClusterApi`] returns what Cluster API or Palette would do.
#[must_use]
pub fn decide_by(planner: Planner, world: &World) -> Decision {
    let (mut decision, _) = decide_at_level(
        planner,
        world,
        &OmittedNodes::new(),
        ExplainLevel::Everything,
    );
    for explanation in &mut decision.explain {
        world.names().rename_subject(&mut explanation.subject);
    }
    decision
}

/// How fully a decision explains waits. Actions are always explained.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExplainLevel {
    /// Explain every pool and node that is not in its desired state.
    Everything,
    /// Keep only the explanations that rules produce themselves. Used for simulation steps.
    Actions,
    /// Like `Actions`, but without message texts. Used for simulations of which only the totals are kept.
    Facts,
    /// Like `Actions`, and also omit polling wake-ups. Used once a simulation is idle.
    Deadlines,
}

/// What a simulation needs to know about a decision, besides its content.
#[derive(Default)]
pub(crate) struct DecisionNotes {
    /// The names of the worker pools whose turn it is, if the world has one cluster.
    pub(crate) turns: Vec<String>,
    pub(crate) could_use_spare_machine: bool,
}

/// Like [`decide_by`], but subjects keep their node IDs, so that a preview can still use them as keys.
pub(crate) fn decide_at_level(
    planner: Planner,
    world: &World,
    omitted: &OmittedNodes,
    explain_level: ExplainLevel,
) -> (Decision, DecisionNotes) {
    if let Some(diagnostic) = check_fleet_limits(world) {
        let decision = Decision {
            memory: world.memory.clone(),
            diagnostics: vec![diagnostic],
            ..Decision::default()
        };
        return (decision, DecisionNotes::default());
    }
    let synthetic = SyntheticSpecs::new(world);
    let fleet = Fleet::with_omitted_nodes(world, &synthetic, planner, omitted);
    PlannerRun::new(&fleet, explain_level).into_decision()
}

fn check_fleet_limits(world: &World) -> Option<Diagnostic> {
    let limits = &world.policy.limits;
    // One cluster above the limit is invalid by itself and does not stop the others.
    let clusters = &world.desired.clusters;
    let pcgs = &world.desired.pcgs;
    let of_clusters = clusters
        .iter()
        .map(crate::fleet::assembly::desired_node_count);
    let wanted = of_clusters.chain(pcgs.iter().map(|g| g.pool.size));
    let wanted = wanted.filter(|n| *n <= limits.nodes);
    let wanted = to_usize(wanted.fold(0, u32::saturating_add));
    let counts = [
        ("clusters", clusters.len() + pcgs.len(), limits.clusters),
        ("nodes", world.observed.nodes.len(), limits.nodes),
        ("nodes wanted", wanted, limits.nodes),
        ("machines", world.observed.machines.len(), limits.machines),
    ];
    let mut counts = counts.into_iter();
    let (what, count, limit) = counts.find(|(_, n, limit)| to_u32(*n) > *limit)?;
    let args = facts! {"what": what, "count": count, "limit": limit};
    Some(Diagnostic::new(DiagnosticCode::LimitExceeded, args))
}

/// State of one decision while it is being computed.
struct PlannerRun<'f, 'a> {
    fleet: &'f Fleet<'a>,
    explain_level: ExplainLevel,
    states: ClusterStates,
    clock: clock::ClockReading,
    out: DecisionDraft<'a>,
    /// Clusters that are guarded, terminating or Palette-managed. The allocator neither starts them nor reclaims their
    /// machines.
    stopped: BTreeSet<usize>,
}

impl<'f, 'a> PlannerRun<'f, 'a> {
    fn new(fleet: &'f Fleet<'a>, explain_level: ExplainLevel) -> Self {
        let states = ClusterStates::new(fleet);
        let clock = clock::read_monotonic_clock(fleet.index.now, fleet.index.memory);
        let pools = fleet.pool_count();
        let mut out = DecisionDraft::new(fleet.index.now, pools, fleet.index.world.names());
        out.omits_polling = explain_level == ExplainLevel::Deadlines;
        out.omits_messages = explain_level == ExplainLevel::Facts;
        Self {
            fleet,
            explain_level,
            states,
            clock,
            out,
            stopped: BTreeSet::new(),
        }
    }

    fn into_decision(mut self) -> (Decision, DecisionNotes) {
        let fleet = self.fleet;
        self.out.diagnostics.extend_from_slice(&fleet.diagnostics);
        self.out.diagnostics.append(&mut self.clock.diagnostics);
        self.out.memory.clock_hwm_ms = Some(self.clock.hwm);
        guards::report_future_observation(fleet, &mut self.out);
        memory::build_next_memory(fleet, &mut self.out);

        for (cluster_at, cluster) in fleet.clusters.iter().enumerate() {
            self.plan_cluster_or_gateway(cluster_at, cluster);
        }

        // The remaining rules apply to the whole fleet, except for clusters that a guard has stopped.
        self.out.begin_cluster();
        if fleet.index.planner == Planner::ClusterApi {
            cluster_api::allocate_in_request_order(fleet, &self.states, &mut self.out);
        } else {
            allocation::allocate_machines(fleet, &self.states, &self.stopped, &mut self.out);
        }

        suspension::suspend_stalled_rollouts(fleet, &mut self.out);
        wakeup::report_overdue_actions(fleet, &mut self.out);
        self.out
            .actions
            .retain(|a| !fleet.index.pending_ids.contains(a.id.as_str()));
        quarantine::record_failed_machines(fleet, &mut self.out);
        self.out.sort_and_dedup_actions();
        caller_facts::defer_actions(fleet, &self.states, &mut self.out);
        memory::remember_actions(fleet, &mut self.out);

        if self.explain_level == ExplainLevel::Everything {
            unexplained::explain_remaining_waits(fleet, &self.states, &mut self.out);
            super::input_warnings::add_input_warnings(fleet, &mut self.out);
        }

        let status = status::fleet_status(fleet, &self.states, &mut self.out);
        let turns = match &*fleet.clusters {
            [cluster] => self
                .out
                .turns
                .iter()
                .map(|index| cluster.pools[*index].spec.id.clone())
                .collect(),
            _ => Vec::new(),
        };

        let notes = DecisionNotes {
            turns,
            could_use_spare_machine: could_use_spare_machine(fleet, &self.states, &self.out),
        };

        let decision = Decision {
            actions: self.out.actions,
            memory: memory::without_empty_entries(fleet, self.out.memory, self.out.pools),
            next_wakeup_ms: self.out.wakeup_ms,
            status,
            explain: self.out.explain,
            diagnostics: self.out.diagnostics,
        };
        (decision, notes)
    }

    fn plan_cluster_or_gateway(&mut self, cluster_at: usize, c: &Cluster<'a>) {
        let fleet = self.fleet;
        let out = &mut self.out;
        out.begin_cluster();
        let state = self.states.state_of(c);
        if c.is_palette {
            if state != State::Deleted {
                palette::report_palette_state(&fleet.index, c, state, out);
            }
            self.stopped.insert(cluster_at);
            return;
        }

        explain_ignored_requests(c, state, out);
        if !state.is_not_terminating_or_deleted() {
            self.stopped.insert(cluster_at);
            return self.handle_terminating_cluster(c, state);
        }

        let by_cluster_api = fleet.index.planner == Planner::ClusterApi;
        if !by_cluster_api {
            out.is_breaker_open = !c.is_observation_incomplete()
                && guards::update_mass_failure_breaker(fleet, c, out);
            out.permit = guards::permitted_actions(fleet, c, out.is_breaker_open);
        }

        if c.is_new {
            out.add_timestamp_action(c.id, RecordField::RequestedMs, c.spec.requested_ms);
        }
        report_orphans(c, out);

        if c.is_observation_incomplete() {
            self.stopped.insert(cluster_at);
            out.cluster_memory_mut(c.id)
                .doubted_since_ms
                .get_or_insert(fleet.index.now);
            return guards::explain_untrusted_sources(fleet, c, out);
        }

        if c.has_started_provisioning() {
            housekeeping::run_housekeeping(fleet, c, out);
            if by_cluster_api {
                cluster_api::plan_cluster(fleet, cluster_at, out);
            } else if c.invalid.is_none() {
                control_plane::apply_control_plane_rules(fleet, cluster_at, out);
                workers::apply_worker_rules(fleet, cluster_at, out);
            }
            caller_facts::power_on_joining_nodes(fleet, c, out);
            waits::explain_unapproved(fleet, c, out);
            record_lifecycle_timestamps(fleet, c, state, out);
            wakeup::schedule_cluster_wakeups(fleet, c, out);
        }

        let is_awaited =
            |node: &NodeView<'_>| node.is_maintenance_requested && !node.is_taken_out_of_service();
        let has_pending_work = || state != State::Running || c.nodes().any(is_awaited);
        if c.spec.paused && has_pending_work() {
            let text = "the cluster is paused: no nodes will be created, replaced or removed";
            let about = (c.id, Rule::FollowLifeCycle);
            out.explain_needs_operator(about, text, facts! {}, "resume the cluster");
        }

        if by_cluster_api {
            return;
        }

        if let Some(error) = &c.invalid {
            guards::stop_for_invalid_spec(fleet, c, error, out);
        }
        if out.is_breaker_open {
            guards::stop_for_mass_failure(fleet, c, out);
        }
        if guards::is_observation_stale(fleet) {
            guards::explain_stale_observation(fleet, c, out);
        }

        if !matches!(out.permit, PermittedActions::Everything) {
            self.stopped.insert(cluster_at);
        }
        if c.has_started_provisioning() && self.explain_level == ExplainLevel::Everything {
            unexplained::explain_remaining_nodes(fleet, c, out);
        }
    }

    /// Plans a cluster that is deleting, aborting or deleted.
    fn handle_terminating_cluster(&mut self, c: &Cluster<'a>, state: State) {
        let fleet = self.fleet;
        let out = &mut self.out;
        let is_stale = guards::is_observation_stale(fleet);
        if is_stale {
            out.permit = PermittedActions::CancelledDrains;
        }
        if state == State::Deleted {
            deletion::release_late_machines(fleet, c, out);
        } else {
            report_orphans(c, out);
            deletion::plan_deletion(fleet, c, &self.states, &self.clock, out);
        }
        if is_stale {
            guards::explain_stale_observation(fleet, c, out);
        }
        if state.is_terminating() && self.explain_level == ExplainLevel::Everything {
            unexplained::explain_terminating_cluster(fleet, c, out);
        }
    }
}

/// Explains any delete, abort or force delete request that the engine ignores.
fn explain_ignored_requests(cluster: &Cluster<'_>, state: State, out: &mut DecisionDraft<'_>) {
    if !state.is_not_terminating_or_deleted() {
        return;
    }
    let mut refuse = |is_requested: bool, code: Code, text: &str| {
        if is_requested {
            out.explain_refusal((cluster.id, Rule::Refusal(code)), text, facts! {});
        }
    };
    let spec = cluster.spec;
    let too_early = spec.delete_requested_ms.is_some() && !state::has_valid_delete_request(cluster);
    let text = "ignoring the delete request: the cluster was still being provisioned, so it must be aborted instead";
    refuse(too_early, Code::DeleteNotProvisioned, text);
    let too_late = spec.abort_requested_ms.is_some() && !state::has_valid_abort_request(cluster);
    let text = "ignoring the abort request: the cluster was already provisioned, so it must be deleted instead";
    refuse(too_late, Code::AbortAlreadyProvisioned, text);
    let text = "ignoring the force delete request: the cluster is not being deleted or aborted";
    refuse(spec.force_delete.is_some(), Code::ForceNotDeleting, text);
}

/// Reports machines that an earlier cluster of this name orphaned. This cluster does not touch them.
fn report_orphans(cluster: &Cluster<'_>, out: &mut DecisionDraft<'_>) {
    if cluster.left.is_empty() {
        return;
    }
    let machines: Vec<&str> = cluster.left.iter().map(|m| m.system_id.as_str()).collect();
    let facts = facts! {"machines": machines, "n": cluster.left.len()};
    out.add_condition(cluster.id, ConditionCode::LeftBehind, facts.clone());
    let text = "ignoring {n:machine|machines} that a deleted cluster with the same name left allocated: {machines}";
    let about = (cluster.id, Rule::FollowLifeCycle);
    let todo = "release these machines in MAAS";
    out.add_explanation(build_explanation(
        out.names,
        Verdict::Refused,
        about,
        text,
        facts,
        todo,
    ));
}

/// Records when the cluster was first complete, and when an update began (rule 3.4).
fn record_lifecycle_timestamps(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    state: State,
    out: &mut DecisionDraft<'_>,
) {
    let is_new = cluster.provisioned_ms.is_none() && cluster.has_started_provisioning();
    if is_new && cluster.pools.iter().all(Pool::is_full_and_active) {
        out.add_timestamp_action(cluster.id, RecordField::ProvisionedMs, fleet.index.now);
    }
    if matches!(state, State::Updating | State::Upgrading | State::Resizing) {
        let rollouts = cluster
            .pools
            .iter()
            .filter_map(|p| suspension::current_rollout_memory(out, p));
        let began = rollouts.map(|r| r.started_ms).min();
        if began > cluster.record.update_started_ms
            && let Some(began) = began
        {
            out.add_timestamp_action(cluster.id, RecordField::UpdateStartedMs, began);
        }
    }
}
