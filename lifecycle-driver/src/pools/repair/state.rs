//! The repair state of one operation: its settings, the user's requests, and the latest decisions.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::Discriminant;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use lifecycle_core::Millis;
use lifecycle_core::repair::{self, Blocker, Incident, Membership, Policy};
use sdk_transport::{Clock, Error};

use super::observation::{MemberObserver, pool_policy, refresh_power_states};
use super::options::ServiceSettings;
use super::plan::{MachinePlan, RepairInputs, RepairPlan};
use super::replaced_machines::Retirements;
use super::running_actions::Actions;
use crate::pools::context::Context;
use crate::pools::desired_state::DesiredState;
use crate::pools::pause::is_paused;
use crate::pools::readiness::run_ready_checks_and_refresh;
use crate::pools::snapshot::Snapshot;
use crate::pools::store::lease::{ActiveController, ControllerId};
use crate::status::count;

/// Maximum time between two health checks during a repair, whatever the poll interval is.
const MAX_POLL_INTERVAL_MS: Millis = 120_000;
const MIN_POLL_INTERVAL_MS: Millis = 1000;

/// The results of an operation's repairs so far, by hostname.
#[derive(Default)]
pub(crate) struct Progress {
    pub(crate) recovered: BTreeSet<String>,
    pub(crate) replaced: BTreeSet<String>,
    /// The machines whose last step or whose request failed, with the reason.
    pub(crate) failed: BTreeMap<String, String>,
    /// The kind of the blocker that was last reported for each machine.
    pub(crate) blockers: BTreeMap<String, Discriminant<Blocker>>,
    /// The machines that have been reported as stuck.
    pub(crate) stuck: BTreeSet<String>,
}

#[derive(Default)]
pub(crate) struct Repairs {
    /// Whether the operation has failed, and only returns the machines of its own steps to service.
    pub(crate) is_stopping: bool,

    /// Open requests by hostname, each with its time and the installation that it concerns, once observed.
    pub(crate) requests: BTreeMap<String, Option<(Millis, Option<i64>)>>,
    controller: Option<ActiveController>,
    /// Present if the operation is a rolling restart.
    pub(crate) service: Option<Arc<ServiceSettings>>,
    /// The system IDs of the machines whose turn in that rolling restart has come.
    service_requests: BTreeSet<String>,
    pub(crate) latest: RepairPlan,
    pub(crate) actions: Actions,
    pub(crate) retirements: Retirements,
    pub(crate) progress: Progress,
}

impl Repairs {
    /// Creates the state of a repair of these machines, in addition to the unhealthy ones.
    pub(crate) fn with_requests(hostnames: &[String]) -> Self {
        Self {
            requests: hostnames.iter().map(|name| (name.clone(), None)).collect(),
            ..Self::default()
        }
    }

    pub(crate) fn for_service(settings: ServiceSettings) -> Self {
        Self {
            service: Some(Arc::new(settings)),
            ..Self::default()
        }
    }

    pub(crate) fn request_service(&mut self, system_ids: BTreeSet<String>) {
        self.service_requests = system_ids;
    }

    /// Reads the input of the state machine. `snapshot` must have the results of the ready checks.
    pub(crate) async fn observe(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &mut Snapshot,
    ) -> Result<RepairInputs, Error> {
        if self.service.is_none() {
            self.retirements
                .observe(ctx, snapshot, desired.manager.is_some())
                .await?;
        }
        self.fail_repair_requests_of_replaced_machines(snapshot);
        self.controller
            .get_or_insert_with(|| ActiveController::register(snapshot.at_ms));
        let mut inputs = self.to_inputs(ctx, desired, snapshot);
        let mut observer = MemberObserver::new(ctx, desired, snapshot);
        for (scope, input) in &mut inputs {
            for machine in &mut input.machines {
                self.actions
                    .forget_finished_step(machine, &input.controller);
                let initial_pods = self.actions.initial_pods(&machine.system_id);
                observer
                    .add_details(machine, &input.policy, initial_pods)
                    .await?;
            }
            for retiring in snapshot.retiring.values().filter(|it| it.pool == *scope) {
                input
                    .machines
                    .push(observer.observe_replaced_machine(retiring).await?);
            }
            for machine in &mut input.machines {
                machine.last_action = self.actions.last_action_result(&machine.system_id);
            }
        }
        let now_ms = ctx.now_ms().max(snapshot.at_ms);
        inputs.values_mut().for_each(|input| input.now_ms = now_ms);
        Ok(inputs)
    }

    /// Returns the decisions of a rolling restart as far as the snapshot shows them. Performs no I/O.
    pub(crate) fn preview_service(
        &self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &Snapshot,
    ) -> RepairPlan {
        self.plan(desired, snapshot, self.to_inputs(ctx, desired, snapshot))
    }

    /// Returns the part of the input that needs no further request.
    fn to_inputs(
        &self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &Snapshot,
    ) -> RepairInputs {
        let controller = self.controller.as_ref().map(|it| it.id.to_string());
        let openings = ctx
            .calendar(desired.document.as_ref())
            .map(|it| it.openings(snapshot.at_ms, 0));
        let new_input = |pool: &str| repair::Pool {
            now_ms: snapshot.at_ms,
            observed_ms: snapshot.at_ms,
            controller: controller.clone().unwrap_or_default(),
            is_paused: self.is_stopping || is_paused(desired, snapshot),
            is_cluster_busy: snapshot.cluster.busy_reason.is_some(),
            are_nodes_unknown: snapshot.are_nodes_unknown,
            maintenance_windows: openings.clone(),
            policy: match &self.service {
                Some(service) => Policy {
                    service_step: Some(service.job.step()),
                    max_parallel: service.max_parallel,
                    is_managed: desired.manager.is_some(),
                    ..Policy::default()
                },
                None => pool_policy(desired, pool, desired.repair_policy(pool).cloned()),
            },
            ..repair::Pool::default()
        };
        let mut inputs = RepairInputs::new();
        for retiring in snapshot
            .retiring
            .values()
            .filter(|_| self.service.is_none())
        {
            inputs.insert(retiring.pool.clone(), new_input(&retiring.pool));
        }
        let observer = MemberObserver::new(ctx, desired, snapshot);
        for (machine, owner) in snapshot.members() {
            let scope = match (&self.service, &owner.pool) {
                // The limit of a rolling restart applies to all pools together.
                (Some(_), _) => "",
                (None, Some(pool)) => pool,
                (None, None) => continue,
            };
            let input = inputs
                .entry(scope.to_owned())
                .or_insert_with(|| new_input(scope));
            let mut observed = observer.to_input(machine, &input.policy);
            let request = self.requests.get(&machine.hostname);
            observed.requested_ms = match self.service_requests.contains(&machine.system_id) {
                true => Some(snapshot.at_ms),
                false => request.and_then(|it| Some(it.as_ref()?.0)),
            };
            let holder = observed
                .incident
                .attempt
                .as_ref()
                .map(|it| it.holder.clone());
            let has_stopped =
                |id: &String| ControllerId::parse(id).is_none_or(|id| id.has_ended_locally());
            input.stopped_controllers.extend(holder.filter(has_stopped));
            input.machines.push(observed);
        }
        inputs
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
    pub(crate) fn plan(
        &self,
        desired: &DesiredState,
        snapshot: &Snapshot,
        inputs: RepairInputs,
    ) -> RepairPlan {
        let has_health_checks = desired.document.is_some() || desired.manager.is_some();
        let mut plan = RepairPlan::default();
        for (scope, input) in &inputs {
            let repair::Decision {
                machines,
                too_many_unhealthy,
            } = repair::decide(input);
            if !too_many_unhealthy.is_empty() {
                plan.too_many_unhealthy
                    .insert(scope.clone(), too_many_unhealthy);
            }
            for (machine, mut decision) in input.machines.iter().zip(machines) {
                let owner = snapshot.owners.get(&machine.system_id);
                let pool = owner.and_then(|it| it.pool.as_ref()).unwrap_or(scope);
                let is_retiring = matches!(machine.membership, Membership::Retiring(_));
                let is_in_scope =
                    desired.is_pool_in_scope(Some(pool)) || machine.incident != Incident::default();
                let is_handled = match self.is_stopping {
                    true => self.holds_step(&machine.incident),
                    false => {
                        is_retiring
                            || machine.requested_ms.is_some()
                            || has_health_checks && is_in_scope
                    }
                };
                if !is_handled {
                    (decision.incident, decision.action) = (machine.incident.clone(), None);
                    (decision.is_pending, decision.next, decision.ended) = (false, None, None);
                }
                let found = snapshot.member_or_replaced(&machine.system_id);
                plan.machines.push(MachinePlan {
                    hostname: found.map(|it| it.hostname.clone()).unwrap_or_default(),
                    pool: pool.clone(),
                    scope: scope.clone(),
                    input: machine.clone(),
                    decision,
                });
            }
        }
        RepairPlan { inputs, ..plan }
    }

    /// Whether this operation has taken the machine out of service for a step that brings it back.
    pub(crate) fn holds_step(&self, incident: &Incident) -> bool {
        let own = self.controller.as_ref().map(|it| it.id.to_string());
        incident.attempt.as_ref().is_some_and(|it| {
            Some(&it.holder) == own.as_ref() && it.phase != repair::Phase::Leaving
        })
    }

    pub(crate) async fn wait_briefly_for_actions(&mut self) -> Result<(), Error> {
        self.actions.wait_briefly_for_completion().await
    }

    /// Returns the error that has made a machine's step fail.
    pub(crate) fn take_action_error(&mut self, system_id: &str) -> Option<Error> {
        self.actions.take_error(system_id)
    }

    /// Runs the actions until `sleep` completes, however many of them finish.
    pub(crate) async fn run_actions_until(&mut self, sleep: impl Future<Output = ()>) {
        let mut sleep = pin!(sleep);
        while !self.actions.run_actions_during_sleep(&mut sleep).await {}
    }

    /// Sleeps while actions run, for `interval` or until the next decision is due.
    pub(crate) async fn sleep(&mut self, clock: &Clock, interval: Duration) {
        let now_ms = clock.now().as_millisecond();
        let plans = self.latest.machines.iter();
        let due_ms = plans.filter_map(|plan| plan.decision.check_at_ms).min();
        let wait_ms = match self.actions.take_action_finished_flag() {
            true => Some(0),
            false => due_ms
                .map(|at_ms| at_ms - now_ms)
                .or(self.latest.is_pending().then_some(MAX_POLL_INTERVAL_MS)),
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
pub(crate) async fn observe_and_plan(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &mut Snapshot,
    repairs: &mut Repairs,
) -> Result<(), Error> {
    refresh_power_states(ctx, snapshot, false).await;
    run_ready_checks_and_refresh(ctx, desired, snapshot).await?;
    let inputs = repairs.observe(ctx, desired, snapshot).await?;
    repairs.latest = repairs.plan(desired, snapshot, inputs);
    Ok(())
}

/// Returns how many machines the pools with a repair policy lack. A repair allocates them.
pub(crate) fn count_missing_machines(desired: &DesiredState, snapshot: &Snapshot) -> u32 {
    let pools = desired.spec.pools();
    let repaired_pools = pools.filter(|pool| desired.has_policy_for(&pool.id));
    let missing = repaired_pools.map(|pool| {
        let members = snapshot.pool_members(&pool.id);
        let staying = members.filter(|it| !it.removed.is_set());
        pool.size.saturating_sub(count(staying))
    });
    missing.sum()
}
