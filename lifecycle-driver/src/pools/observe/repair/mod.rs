//! The input of the repair state machine: the members, and what the user has requested for them.

pub(crate) mod machine;
pub(crate) mod replaced_machines;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lifecycle_core::repair::{self, Incident, Policy};
use lifecycle_core::{Millis, Owner};
use sdk_transport::Error;

use self::machine::{MemberObserver, pool_policy};
use self::replaced_machines::Retirements;
use super::nodes::is_kubernetes_error;
use super::nodes::pods::InitialPods;
use super::pause::is_paused;
use super::snapshot::Snapshot;
use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::store::lease::{ActiveController, ControllerId};
use crate::pools::store::service_annotation::JobSpec;

/// The input of the state machine for each set of machines that shares a limit: a pool, or all pools in a rolling
/// restart.
pub(crate) type RepairInputs = BTreeMap<String, repair::Pool>;

/// The settings with which a rolling restart runs the state machine.
pub(crate) struct ServiceSettings {
    /// The job as annotations record it, with secrets masked.
    pub(crate) job: JobSpec,
    /// The values of script parameters, by the names that MAAS expects.
    pub(crate) test_parameters: BTreeMap<String, String>,
    pub(crate) max_parallel: u32,
    pub(crate) allows_power_cut: bool,
}

#[derive(Default)]
pub(crate) struct RepairObserver {
    /// Whether the operation has failed, and only returns the machines of its own steps to service.
    pub(crate) is_stopping: bool,
    /// Whether the operation was refused, and only ends the steps that it or an interrupted run has begun.
    pub(crate) is_recovering: bool,
    /// Open requests by hostname, each with its time and the installation that it concerns, once observed.
    pub(crate) requests: BTreeMap<String, Option<(Millis, Option<i64>)>>,
    controller: Option<ActiveController>,
    /// Present if the operation is a rolling restart.
    pub(crate) service: Option<Arc<ServiceSettings>>,
    /// The system IDs of the machines whose turn in that rolling restart has come.
    pub(crate) service_requests: BTreeSet<String>,
    pub(crate) retirements: Retirements,
    /// The warning about a read that the last observation was denied.
    pub(crate) skipped_check: Option<Problem>,
}

impl RepairObserver {
    /// Reads the input of the state machine. `initial_pods` are those of this controller's drains, by system ID.
    pub(crate) async fn observe(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &mut Snapshot,
        initial_pods: &BTreeMap<String, InitialPods>,
    ) -> Result<RepairInputs, Error> {
        if self.service.is_none() {
            self.retirements
                .observe(ctx, snapshot, desired.manager.is_some())
                .await?;
        }
        self.controller
            .get_or_insert_with(|| ActiveController::register(snapshot.at_ms));

        match Box::pin(self.read_inputs(ctx, desired, snapshot, initial_pods)).await {
            Err(error) if is_kubernetes_error(&error) => {
                snapshot.set_outage(error);
                Box::pin(self.read_inputs(ctx, desired, snapshot, initial_pods)).await
            }
            inputs => inputs,
        }
    }

    async fn read_inputs(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &Snapshot,
        initial_pods: &BTreeMap<String, InitialPods>,
    ) -> Result<RepairInputs, Error> {
        let mut inputs = self.to_inputs(ctx, desired, snapshot);
        let mut observer = MemberObserver::new(ctx, desired, snapshot);
        for (scope, input) in &mut inputs {
            for machine in &mut input.machines {
                let pods = if self.holds_step(&machine.incident) {
                    initial_pods.get(&machine.system_id).cloned()
                } else {
                    None
                };
                observer.add_details(machine, &input.policy, pods).await?;
            }

            for retiring in snapshot
                .retiring
                .values()
                .filter(|retiring| retiring.pool == *scope)
            {
                let mut machine = observer.observe_replaced_machine(retiring).await?;
                machine.is_out_of_scope =
                    self.is_recovering || (self.is_stopping && !self.holds_step(&machine.incident));
                input.machines.push(machine);
            }
        }
        self.skipped_check = observer.into_skipped_check();

        let now_ms = ctx.now_ms().max(snapshot.at_ms);
        inputs.values_mut().for_each(|input| input.now_ms = now_ms);
        Ok(inputs)
    }

    /// Whether this operation may act on a member.
    fn is_in_scope(
        &self,
        desired: &DesiredState,
        machine: &repair::Machine,
        owner: &Owner,
    ) -> bool {
        if self.is_stopping {
            return self.holds_step(&machine.incident);
        }
        if self.is_recovering {
            let incident = &machine.incident;
            // The engine releases a machine that is leaving, and tests can last for hours.
            return incident
                .attempt
                .as_ref()
                .map_or(incident.shutdown.is_some(), |attempt| {
                    !matches!(
                        attempt.phase,
                        repair::Phase::Leaving | repair::Phase::Testing
                    )
                });
        }

        let has_health_checks = desired.document.is_some() || desired.manager.is_some();
        let is_covered = desired.is_pool_in_scope(owner.pool.as_ref())
            || machine.incident != Incident::default();
        machine.requested_ms.is_some() || has_health_checks && is_covered
    }

    /// Returns the part of the input that needs no further request.
    pub(crate) fn to_inputs(
        &self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &Snapshot,
    ) -> RepairInputs {
        let controller = self
            .controller
            .as_ref()
            .map(|controller| controller.id.to_string());
        let openings = ctx
            .calendar(desired.document.as_ref())
            .map(|calendar| calendar.openings(snapshot.at_ms, 0));
        let is_paused = self.is_stopping || self.is_recovering || is_paused(desired, snapshot);
        let new_input = |pool: &str| repair::Pool {
            now_ms: snapshot.at_ms,
            observed_ms: snapshot.at_ms,
            controller: controller.clone().unwrap_or_default(),
            is_paused,
            is_cluster_busy: snapshot.cluster.busy_reason.is_some(),
            are_nodes_unknown: snapshot.are_nodes_unknown(),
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
        if self.service.is_none() {
            for retiring in snapshot.retiring.values() {
                inputs.insert(retiring.pool.clone(), new_input(&retiring.pool));
            }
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
            observed.requested_ms = if self.service_requests.contains(&machine.system_id) {
                Some(snapshot.at_ms)
            } else {
                request.and_then(|request| Some(request.as_ref()?.0))
            };
            observed.is_out_of_scope = !self.is_in_scope(desired, &observed, owner);

            let holder = observed
                .incident
                .attempt
                .as_ref()
                .map(|attempt| attempt.holder.clone());
            let has_stopped =
                |id: &String| ControllerId::parse(id).is_none_or(|id| id.has_ended_locally());
            input.stopped_controllers.extend(holder.filter(has_stopped));
            input.machines.push(observed);
        }

        inputs
    }

    /// Ends the requests whose machine has left its pool or was redeployed, and returns their hostnames.
    pub(crate) fn take_outdated_requests(&mut self, snapshot: &Snapshot) -> Vec<String> {
        let mut outdated = Vec::new();
        self.requests.retain(|hostname, request| {
            let member = snapshot
                .member_machines()
                .find(|member| member.hostname == *hostname);
            let is_same = member.is_some_and(|machine| {
                let current = machine.current_installation_result_id;
                request.get_or_insert((snapshot.at_ms, current)).1 == current
            });
            if !is_same {
                outdated.push(hostname.clone());
            }
            is_same
        });
        outdated
    }

    /// Whether this operation has taken the machine out of service for a step that brings it back.
    pub(crate) fn holds_step(&self, incident: &Incident) -> bool {
        let own = self
            .controller
            .as_ref()
            .map(|controller| controller.id.to_string());
        incident.attempt.as_ref().is_some_and(|attempt| {
            Some(&attempt.holder) == own.as_ref() && attempt.phase != repair::Phase::Leaving
        })
    }
}
