//! The repair state of one operation: its settings, the user's requests, and the latest decisions.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::Discriminant;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use lifecycle_core::Millis;
use lifecycle_core::repair::{Blocker, Membership, Phase};
use sdk_transport::{Clock, Error, deadline};

use super::running_actions::Actions;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::repair::{RepairObserver, ServiceSettings};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::repairs::RepairPlan;
use crate::reconcile::decision_log::log_withheld;

/// Maximum time between two health checks during a repair, whatever the poll interval is.
const MAX_POLL_INTERVAL_MS: Millis = 120_000;
const MIN_POLL_INTERVAL_MS: Millis = 1000;

/// The results of an operation's repairs so far, by hostname.
#[derive(Default)]
pub(crate) struct Progress {
    pub(crate) recovered: BTreeSet<String>,
    pub(crate) replaced: BTreeSet<String>,
    /// The machines that were deployed or powered on outside a step.
    pub(crate) started: BTreeSet<String>,
    /// The machines whose last step or whose request failed.
    pub(crate) failed: BTreeMap<String, Failure>,
    /// The kind of the blocker that was last reported for each machine.
    pub(crate) blockers: BTreeMap<String, Discriminant<Blocker>>,
    /// The machines that have been reported as stuck.
    pub(crate) stuck: BTreeSet<String>,
}

#[derive(Default)]
pub(crate) struct Repairs {
    pub(crate) observer: RepairObserver,
    pub(crate) latest: RepairPlan,
    pub(crate) actions: Actions,
    pub(crate) progress: Progress,
}

impl Repairs {
    /// Creates the state of a repair of these machines, in addition to the unhealthy ones.
    pub(crate) fn with_requests(hostnames: &[String]) -> Self {
        let mut repairs = Self::default();
        repairs.observer.requests = hostnames.iter().map(|name| (name.clone(), None)).collect();
        repairs
    }

    pub(crate) fn for_service(settings: ServiceSettings) -> Self {
        let mut repairs = Self::default();
        repairs.observer.service = Some(Arc::new(settings));
        repairs
    }

    pub(crate) fn request_service(&mut self, system_ids: BTreeSet<String>) {
        self.observer.service_requests = system_ids;
    }

    /// Observes the input of the state machine, adds the outcomes of this operation's actions, and replaces `latest`.
    pub(crate) async fn refresh_plan(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &mut Snapshot,
    ) -> Result<(), Error> {
        for hostname in self.observer.take_outdated_requests(snapshot) {
            let reason = "the machine was replaced or redeployed in the meantime".to_owned();
            self.progress.failed.insert(hostname, Failure::Step(reason));
        }

        if snapshot.are_nodes_unknown() {
            self.actions.stop_drain_clocks();
        }

        // A missing right is no failure of the machine, so no other step follows.
        self.observer.is_recovering |=
            self.observer.service.is_none() && !self.actions.denied.is_empty();

        let initial_pods = self.actions.initial_pods();
        let mut inputs =
            Box::pin(self.observer.observe(ctx, desired, snapshot, &initial_pods)).await?;
        for input in inputs.values_mut() {
            for machine in &mut input.machines {
                if !matches!(machine.membership, Membership::Retiring(_)) {
                    self.actions
                        .forget_finished_step(machine, &input.controller);
                }
                machine.last_action = self.actions.last_action_result(&machine.system_id);

                let precedes_request = machine.incident.attempt.as_ref().is_some_and(|attempt| {
                    matches!(
                        attempt.phase,
                        Phase::Draining | Phase::PoweringOff | Phase::StartingTests
                    )
                });
                if precedes_request
                    && let Some(denial) = self.actions.denied.get(&machine.system_id)
                {
                    machine.protection = Some(Blocker::Cluster(denial.message().to_owned()));
                }
            }
        }

        self.latest = RepairPlan::new(snapshot, inputs);
        for plan in &self.latest.machines {
            if let Some(blocker) = &plan.decision.blocker {
                log_withheld(format_args!("next step for {}", plan.hostname), blocker);
            }
        }
        Ok(())
    }

    pub(crate) async fn wait_briefly_for_actions(&mut self) -> Result<(), Error> {
        self.actions.wait_briefly_for_completion().await
    }

    /// Fails with the error of a denied action, once the machines are back in service.
    pub(crate) fn fail_if_denied(&mut self) -> Result<(), Error> {
        if self.latest.is_ending_own_step() {
            return Ok(());
        }
        let Some((_, denial)) = std::mem::take(&mut self.actions.denied).pop_first() else {
            return Ok(());
        };

        self.observer.is_recovering = false;
        Err(denial)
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
        let wait_ms = if self.actions.take_action_finished_flag() {
            Some(0)
        } else {
            due_ms
                .map(|at_ms| at_ms - now_ms)
                .or(self.latest.is_pending().then_some(MAX_POLL_INTERVAL_MS))
        };
        let limit = wait_ms.map(|ms| {
            ms.clamp(MIN_POLL_INTERVAL_MS, MAX_POLL_INTERVAL_MS)
                .unsigned_abs()
        });
        let interval = limit.map_or(interval, |ms| interval.min(Duration::from_millis(ms)));
        self.actions
            .run_actions_during_sleep(clock.sleep(deadline::limit_sleep(interval)))
            .await;
    }
}

/// Why a machine was not repaired.
pub(crate) enum Failure {
    Step(String),
    /// No step has begun.
    Blocked(Blocker),
}
