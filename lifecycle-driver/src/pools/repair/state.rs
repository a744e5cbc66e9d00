//! The repair state of one operation: its settings, the user's requests, and the latest decisions.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::Discriminant;
use std::pin::pin;
use std::time::Duration;

use lifecycle_core::repair::{self, Blocker, Incident, Membership, Phase};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, Owner, World};
use sdk_transport::{Clock, Error};

use super::actions::Actions;
use super::machine_plan::MachinePlan;
use super::observation::{MemberObserver, pool_policy, refresh_power_states};
use super::options::RepairOptions;
use super::replaced_machines::Retirements;
use crate::pools::context::Context;
use crate::pools::desired_state::DesiredState;
use crate::pools::readiness::run_ready_checks_once;
use crate::pools::snapshot::Snapshot;
use crate::pools::store::annotations::REMOVED;
use crate::pools::store::lease::{ActiveController, ControllerId};
use crate::status::count;

/// Maximum time between two health checks during a repair, whatever the poll interval is.
const MAX_POLL_INTERVAL_MS: Millis = 120_000;
const MIN_POLL_INTERVAL_MS: Millis = 1000;

/// The results of an operation's repairs so far, by hostname.
#[derive(Default)]
pub(super) struct Progress {
    pub(super) recovered: BTreeSet<String>,
    pub(super) replaced: BTreeSet<String>,
    /// The machines whose last step or whose request failed, with the reason.
    pub(super) failed: BTreeMap<String, String>,
    /// The kind of the blocker that was last reported for each machine.
    pub(super) blockers: BTreeMap<String, Discriminant<Blocker>>,
    /// The machines that have been reported as stuck.
    pub(super) stuck: BTreeSet<String>,
}

#[derive(Default)]
pub(crate) struct Repairs {
    /// Whether the operation starts steps. Otherwise it only ends incidents and finishes interrupted work.
    is_enabled: bool,
    is_repair_only: bool,
    /// The policy for pools that have none in their document.
    allowed: Option<Repair>,
    /// The policies of the pools that allow repairs.
    pub(crate) policies: BTreeMap<String, Repair>,
    /// Open requests by hostname, each with its time and the installation that it concerns, once observed.
    pub(super) requests: BTreeMap<String, Option<(Millis, Option<i64>)>>,
    controller: Option<ActiveController>,
    /// The input of the next decision, by pool.
    pub(super) inputs: BTreeMap<String, repair::Pool>,
    pub(super) plans: Vec<MachinePlan>,
    /// The system IDs of the unhealthy machines in each pool that exceeds `max_unhealthy`.
    pub(super) too_many_unhealthy: BTreeMap<String, Vec<String>>,
    pub(super) actions: Actions,
    pub(crate) retirements: Retirements,
    pub(super) progress: Progress,
}

impl Repairs {
    pub(crate) fn enabled() -> Self {
        Self {
            is_enabled: true,
            ..Self::default()
        }
    }

    pub(crate) fn clone_settings(&self) -> Self {
        Self {
            is_repair_only: self.is_repair_only,
            allowed: self.allowed.clone(),
            ..Self::enabled()
        }
    }

    pub(super) fn from_options(options: &RepairOptions) -> Self {
        let hostnames = options.machines.iter();
        Self {
            allowed: options.allowed.clone(),
            requests: hostnames.map(|name| (name.clone(), None)).collect(),
            is_repair_only: true,
            ..Self::enabled()
        }
    }

    /// A policy in the document overrides the policy in the options.
    pub(crate) fn load_policies(&mut self, desired: &DesiredState) {
        let pools = desired.spec.pools().filter(|_| self.is_enabled);
        let policies = pools.filter_map(|pool| {
            let template = desired.templates.get(&pool.id);
            let own = template.and_then(|it| it.repair.as_ref());
            Some((pool.id.clone(), own.or(self.allowed.as_ref())?.clone()))
        });
        self.policies = policies.collect();
    }

    /// Reads the input of the state machine. `snapshot` must have the results of the ready checks.
    pub(crate) async fn observe(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &mut Snapshot,
    ) -> Result<(), Error> {
        self.retirements
            .observe(ctx, snapshot, desired.manager.is_some())
            .await?;
        self.fail_repair_requests_of_replaced_machines(snapshot);
        let register = || ActiveController::register(snapshot.at_ms);
        let controller = self.controller.get_or_insert_with(register).id.to_string();
        let new_input = |pool: &str| repair::Pool {
            observed_ms: snapshot.at_ms,
            controller: controller.clone(),
            policy: pool_policy(desired, pool, self.policies.get(pool).cloned()),
            ..repair::Pool::default()
        };
        let retiring = snapshot.retiring.values().map(|it| &it.pool);
        let member_pools = snapshot.owners.values().flat_map(|it| &it.pool);
        let pools: BTreeSet<&String> = member_pools.chain(retiring).collect();
        let inputs = pools.into_iter().map(|it| (it.clone(), new_input(it)));
        self.inputs = inputs.collect();
        let mut observer = MemberObserver::new(ctx, desired, snapshot);
        for (pool, input) in &mut self.inputs {
            for machine in snapshot.pool_members(pool) {
                let request = self.requests.get(&machine.hostname);
                let requested_ms = request.and_then(|it| Some(it.as_ref()?.0));
                let observed =
                    observer.observe_member((machine, pool), &input.policy, requested_ms.is_some());
                input.machines.push(repair::Machine {
                    requested_ms,
                    ..observed.await?
                });
            }
            for retiring in snapshot.retiring.values().filter(|it| it.pool == *pool) {
                let observed = observer.observe_replaced_machine(retiring).await?;
                input.machines.push(observed);
            }
            for machine in &mut input.machines {
                machine.last_action = self.actions.last_action_result(&machine.system_id);
                let attempt = machine.incident.attempt.as_ref();
                let holder = attempt.map(|attempt| attempt.holder.clone());
                let has_stopped =
                    |id: &String| ControllerId::parse(id).is_none_or(|id| id.has_ended_locally());
                input.stopped_controllers.extend(holder.filter(has_stopped));
            }
        }
        let now_ms = ctx.now_ms().max(snapshot.at_ms);
        self.inputs
            .values_mut()
            .for_each(|input| input.now_ms = now_ms);
        Ok(())
    }

    /// A request concerns one installation, so it fails if the machine leaves its pool or is redeployed.
    fn fail_repair_requests_of_replaced_machines(&mut self, snapshot: &Snapshot) {
        self.requests.retain(|hostname, request| {
            let member = snapshot
                .member_machines()
                .find(|it| it.hostname == *hostname);
            let is_same = member.is_some_and(|machine| {
                let current = machine.current_installation_result_id;
                request.get_or_insert((snapshot.at_ms, current)).1 == current
            });
            if !is_same {
                let reason = "the machine was replaced or redeployed in the meantime".to_owned();
                self.progress.failed.insert(hostname.clone(), reason);
            }
            is_same
        });
    }

    /// Runs the state machine. Performs no I/O.
    pub(crate) fn plan(&mut self, desired: &DesiredState, snapshot: &Snapshot) {
        let has_health_checks = desired.document.is_some() || desired.manager.is_some();
        (self.plans, self.too_many_unhealthy) = Default::default();
        for (pool, input) in &self.inputs {
            let repair::Decision {
                machines,
                too_many_unhealthy,
            } = repair::decide(input);
            if !too_many_unhealthy.is_empty() {
                self.too_many_unhealthy
                    .insert(pool.clone(), too_many_unhealthy);
            }
            for (machine, mut decision) in input.machines.iter().zip(machines) {
                let is_retiring = matches!(machine.membership, Membership::Retiring(_));
                let is_in_scope =
                    self.is_pool_in_scope(Some(pool)) || machine.incident != Incident::default();
                if !(is_retiring
                    || machine.requested_ms.is_some()
                    || has_health_checks && is_in_scope)
                {
                    (decision.incident, decision.action) = (machine.incident.clone(), None);
                    (decision.is_pending, decision.next, decision.ended) = (false, None, None);
                }
                let found = snapshot.member_or_replaced(&machine.system_id);
                let hostname = found.map(|it| it.hostname.clone()).unwrap_or_default();
                self.plans.push(MachinePlan {
                    hostname,
                    pool: pool.clone(),
                    input: machine.clone(),
                    decision,
                });
            }
        }
    }

    pub(crate) fn has_policy_for(&self, pool: &str) -> bool {
        self.policies.contains_key(pool)
    }

    /// Whether repairs also handle powered-off machines, which the engine would otherwise power on or replace.
    pub(crate) fn handles_powered_off_machines(&self, pool: &str) -> bool {
        let powers_on = |it: &Repair| it.restart_after_s.or(it.power_cycle_after_s).is_some();
        self.policies
            .get(pool)
            .is_some_and(|policy| self.is_repair_only || powers_on(policy))
    }

    /// Whether the operation covers a pool. A repair-only operation skips pools that allow no repairs. A machine
    /// without a pool may be a replacement that an interrupted repair allocated.
    pub(crate) fn is_pool_in_scope(&self, pool: Option<&String>) -> bool {
        !self.is_repair_only
            || pool.map_or(!self.policies.is_empty(), |pool| self.has_policy_for(pool))
    }

    pub(crate) fn hide_out_of_scope_pools(&self, world: &mut World) {
        for spec in &mut world.desired.clusters {
            spec.workers
                .retain(|pool| self.is_pool_in_scope(Some(&pool.id)));
        }
        let (nodes, machines) = (&mut world.observed.nodes, &mut world.observed.machines);
        nodes.retain(|node| self.is_pool_in_scope(Some(&node.pool)));
        let is_shown = |owner: &Owner| self.is_pool_in_scope(owner.pool.as_ref());
        machines.retain(|machine| machine.owner.as_ref().is_none_or(is_shown));
    }

    pub(crate) const fn is_repair_only(&self) -> bool {
        self.is_repair_only
    }

    /// Whether a step begins, ends or changes its phase in this tick, so that the engine's view is out of date.
    pub(crate) fn is_repair_step_changing(&self, system_id: &str) -> bool {
        let phase = |incident: &Incident| incident.attempt.clone().map(|it| (it.step, it.phase));
        let plan = self.plans.iter().find(|it| it.input.system_id == system_id);
        plan.is_some_and(|plan| phase(&plan.input.incident) != phase(&plan.decision.incident))
    }

    /// Returns the system IDs of the machines whose repair annotation changes in this tick or soon.
    pub(crate) fn changing_machines(&self) -> impl Iterator<Item = &String> {
        let plans = self
            .plans
            .iter()
            .filter(|it| it.has_incident_changed() || it.decision.is_pending);
        plans.map(|it| &it.input.system_id)
    }

    /// Whether a one-shot run must continue.
    pub(crate) fn is_pending(&self) -> bool {
        self.plans.iter().any(|plan| plan.decision.is_pending)
    }

    /// Whether a step is in progress, as opposed to being due later.
    pub(crate) fn is_step_in_progress(&self) -> bool {
        self.plans.iter().any(|MachinePlan { decision, .. }| {
            let attempt = decision.incident.attempt.as_ref();
            let has_attempt = attempt.is_some_and(|it| it.phase != Phase::Leaving);
            decision.is_pending
                && (has_attempt || decision.action.is_some() || decision.next.is_none())
        })
    }

    /// Describes the machines that cannot progress without intervention.
    pub(crate) fn waiting_reasons(&self) -> impl Iterator<Item = String> {
        self.plans
            .iter()
            .filter_map(|plan| match &plan.decision.blocker {
                _ if plan.decision.state == repair::State::Stuck => Some(format!(
                    "{} was replaced but is not yet released and marked Broken",
                    plan.hostname
                )),
                None
                | Some(
                    Blocker::NoPolicy | Blocker::OtherController | Blocker::MaxParallel { .. },
                ) => None,
                Some(blocker) => Some(format!("cannot repair {}: {blocker}", plan.hostname)),
            })
    }

    /// Runs the actions until `sleep` completes, however many of them finish.
    pub(crate) async fn run_actions_until(&mut self, sleep: impl Future<Output = ()>) {
        let mut sleep = pin!(sleep);
        while !self.actions.run_actions_during_sleep(&mut sleep).await {}
    }

    /// Sleeps while actions run, for `interval` or until the next decision is due.
    pub(crate) async fn sleep(&mut self, clock: &Clock, interval: Duration) {
        let now_ms = clock.now().as_millisecond();
        let plans = self.plans.iter();
        let due_ms = plans.filter_map(|plan| plan.decision.check_at_ms).min();
        let wait_ms = match self.actions.take_action_finished_flag() {
            true => Some(0),
            false => due_ms
                .map(|at_ms| at_ms - now_ms)
                .or(self.is_pending().then_some(MAX_POLL_INTERVAL_MS)),
        };
        let limit = wait_ms.map(|ms| {
            ms.clamp(MIN_POLL_INTERVAL_MS, MAX_POLL_INTERVAL_MS)
                .unsigned_abs()
        });
        let interval = limit.map_or(interval, |ms| interval.min(Duration::from_millis(ms)));
        self.actions
            .run_actions_during_sleep(clock.sleep(interval))
            .await;
    }
}

/// Runs the health checks and the state machine, for an operation that does not use the rollout engine.
pub(super) async fn observe_and_plan(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
    repairs: &mut Repairs,
) -> Result<(), Error> {
    refresh_power_states(ctx, snapshot).await;
    run_ready_checks_once(ctx, desired, snapshot).await;
    repairs.observe(ctx, desired, snapshot).await?;
    repairs.plan(desired, snapshot);
    Ok(())
}

/// Returns how many machines the pools with a repair policy lack. A repair allocates them.
pub(crate) fn count_missing_machines(
    desired: &DesiredState,
    snapshot: &Snapshot,
    repairs: &Repairs,
) -> u32 {
    let pools = desired.spec.pools();
    let repaired_pools = pools.filter(|pool| repairs.has_policy_for(&pool.id));
    let missing = repaired_pools.map(|pool| {
        let members = snapshot.pool_members(&pool.id);
        let staying = members.filter(|it| !it.workload_annotations.contains_key(REMOVED));
        pool.size.saturating_sub(count(staying))
    });
    missing.sum()
}
