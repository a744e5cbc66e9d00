//! Execution of due repair steps, and of restarts and replacements that node labels request.

use lifecycle_core::spec::{RepairStep, label_of};
use lifecycle_core::{Erase, Millis};
use maas_client::{Client, Machine, NodeStatus, PowerState};
use sdk_transport::{Error, ErrorKind};

use super::cluster_workers::{
    mark_broken_once_released, queue_mark_broken, replace_cluster_worker,
};
use super::health::{
    PoolHealth, UnhealthyMachine, find_unhealthy_machines, save_repair_annotation,
};
use super::policy::{RepairAction, RepairHistory, RepairPolicy};
use super::state::{FinishedStep, Repairs, StepOutcome};
use crate::pools::context::ReportOnce;
use crate::pools::execute::hardware_tests::describe_test_failure;
use crate::pools::guarded_requests::Guard;
use crate::pools::observe::Tick;
use crate::pools::rolling_restart::preflight::{unrepairable_reason, unreplaceable_reason};
use crate::pools::rolling_restart::repair_step::{
    RepairTarget, find_interrupted_repair, run_repair_step,
};
use crate::pools::same_machine::remove_from_pool_tag;
use crate::pools::store::annotations::{BROKEN, REMOVED};
use crate::pools::store::{annotate_if_owned, remove_annotations};
use crate::problem::{Problem, ignore_error_kinds};

pub(crate) struct Remediator<'a> {
    tick: Tick<'a>,
    repairs: &'a mut Repairs,
    reported: &'a mut ReportOnce,
}

impl<'a> Remediator<'a> {
    pub(crate) fn new(
        tick: Tick<'a>,
        repairs: &'a mut Repairs,
        reported: &'a mut ReportOnce,
    ) -> Self {
        Self {
            tick,
            repairs,
            reported,
        }
    }

    /// Starts a step, which runs while the operation sleeps and is cancelled with it.
    fn start_repair_step(&mut self, target: RepairTarget, label: Option<String>) {
        let tick = self.tick;
        let (ctx, desired, report) = (tick.ctx.clone(), tick.desired.clone(), tick.report.clone());
        let (system_id, hostname) = (target.system_id.clone(), target.hostname.clone());
        self.repairs.spawn_step(system_id.clone(), async move {
            let outcome = Box::pin(run_repair_step(&ctx, &desired, target, &report)).await;
            FinishedStep {
                system_id,
                hostname,
                label,
                outcome,
            }
        });
    }

    /// Processes finished steps, then starts the due steps in every pool that allows repairs.
    pub(crate) async fn repair_unhealthy(&mut self) -> Result<(), Error> {
        if !self.repairs.is_enabled {
            return Ok(());
        }
        if self.tick.desired.manager.is_some() && !self.repairs.has_checked {
            queue_mark_broken(self.tick.ctx, self.repairs).await?;
        }
        self.process_finished_steps().await?;
        let now_ms = self.tick.snapshot.at_ms;
        self.repairs.started_ms.get_or_insert(now_ms);
        let (allowed, requested) = (self.repairs.allowed.as_ref(), &self.repairs.requested);
        for policy in RepairPolicy::for_pools(self.tick.desired, allowed, requested) {
            Box::pin(self.repair_pool(&policy)).await?;
        }
        self.repairs.has_checked = true;
        Ok(())
    }

    async fn repair_pool(&mut self, policy: &RepairPolicy) -> Result<(), Error> {
        let mut health = find_unhealthy_machines(self.tick, self.repairs, policy).await?;
        self.handle_repair_labels(policy, &mut health).await?;
        if let Some(problem) = health.max_unhealthy_warning(policy) {
            self.reported.warn(problem, self.tick.report);
            health.unhealthy.retain(|it| it.is_requested);
        }
        for (machine, reason) in &health.failed_redeploys {
            self.replace_machine(machine, reason).await?;
            self.repairs.just_changed.insert(machine.system_id.clone());
        }
        for unhealthy in health.unhealthy.clone() {
            let hostname = &unhealthy.machine.hostname;
            // An unreachable machine is already unavailable, so only work in progress can delay its repair.
            let others = match unhealthy.is_unreachable {
                true => health.in_progress,
                false => health.count_other_unavailable_nodes(&unhealthy.machine.system_id),
            };
            if others >= policy.max_parallel {
                if unhealthy.is_requested {
                    let pool = &policy.pool;
                    let message = format!("{hostname} waits: {others} others of {pool} are away");
                    self.reported.report_step(message, self.tick.report);
                }
                // Retry on the next tick.
                self.repairs.schedule_check_at(self.tick.snapshot.at_ms);
                continue;
            }
            if self.start_next_action(policy, unhealthy).await? {
                health.in_progress += 1;
            }
        }
        Ok(())
    }

    /// Starts the next action for a machine if it is due. Returns whether an action started.
    async fn start_next_action(
        &mut self,
        policy: &RepairPolicy,
        unhealthy: UnhealthyMachine<'_>,
    ) -> Result<bool, Error> {
        let (ctx, snapshot, report) = (self.tick.ctx, self.tick.snapshot, self.tick.report);
        let (machine, is_requested) = (unhealthy.machine, unhealthy.is_requested);
        let (mut reason, mut history) = (unhealthy.reason, unhealthy.history);
        let (hostname, now_ms) = (&machine.hostname, snapshot.at_ms);
        let has_failed = machine.status == NodeStatus::FailedTesting;
        let requested_ms = self.repairs.started_ms.filter(|_| is_requested);
        let next = if let Some((step, tests)) = find_interrupted_repair(machine, now_ms) {
            Some((RepairAction::Step(step), now_ms, tests))
        } else if has_failed {
            reason = describe_test_failure(ctx, machine).await?;
            let replace_after_s = policy.replace_after_s;
            replace_after_s.map(|_| (RepairAction::Replace, now_ms, Vec::new()))
        } else {
            let next = policy.next_action(unhealthy.since_ms, requested_ms, &history, now_ms);
            next.map(|(next, at_ms)| (next, at_ms, policy.tests_for_action(next)))
        };
        let (step, tests) = match next {
            Some((_, at_ms, _)) if at_ms > now_ms => {
                self.repairs.schedule_check_at(at_ms);
                return Ok(false);
            }
            Some(_) if !is_requested && has_stale_power_off_state(&ctx.maas, machine).await => {
                self.repairs.schedule_check_at(now_ms);
                return Ok(false);
            }
            Some((RepairAction::Step(step), _, tests)) => (step, tests),
            Some((RepairAction::Replace, ..)) => {
                if let Some(reason) = unreplaceable_reason(ctx, machine).await? {
                    self.report_skipped_machine(machine, &reason);
                    return Ok(false);
                }
                let can_redeploy = policy.is_same_machine && history.installed_ms.is_none();
                if can_redeploy && !has_failed && !is_requested {
                    self.repairs.redeploying.insert(machine.system_id.clone());
                } else {
                    self.replace_machine(machine, &reason).await?;
                }
                return Ok(true);
            }
            None => {
                self.repairs.requested.remove(hostname);
                let message =
                    format!("{hostname} stays as it is, and nothing more may be done: {reason}");
                self.reported.report_step(message, report);
                self.repairs.given_up.insert(hostname.clone(), reason);
                return Ok(false);
            }
        };
        if let Some(reason) = unrepairable_reason(ctx, snapshot, machine).await? {
            self.report_skipped_machine(machine, &reason);
            self.repairs.abandon_manual_repair(hostname, &reason);
            return Ok(false);
        }
        report.report_step(format!("{hostname} of {}: {reason}", policy.pool));
        history.tried.insert(step, now_ms);
        save_repair_annotation(self.tick, machine, &history).await?;
        let target = RepairTarget {
            system_id: machine.system_id.clone(),
            hostname: hostname.clone(),
            step,
            tests,
            is_unreachable: unhealthy.is_unreachable,
            may_cut_power: true,
        };
        self.start_repair_step(target, None);
        Ok(true)
    }

    fn report_skipped_machine(&mut self, machine: &Machine, reason: &str) {
        let message = format!("{} is left alone: {reason}", machine.hostname);
        self.reported.report_step(message, self.tick.report);
    }

    /// Requests the replacement of a machine, which is marked broken once it has left its pool.
    async fn replace_machine(&mut self, machine: &Machine, reason: &str) -> Result<(), Error> {
        let (ctx, snapshot) = (self.tick.ctx, self.tick.snapshot);
        let message = format!("replacing {}: {reason}", machine.hostname);
        self.tick.report.report_now(message).await;
        self.repairs.replaced.insert(machine.hostname.clone());
        if let Some(manager) = &self.tick.desired.manager {
            replace_cluster_worker(ctx, &**manager, &snapshot.name, machine).await?;
            let broken = (machine.system_id.clone(), reason.to_owned());
            self.repairs.to_mark_broken.extend([broken]);
            return Ok(());
        }
        let annotations = vec![
            (REMOVED, snapshot.at_ms.to_string()),
            (BROKEN, reason.chars().take(MAX_REASON_CHARS).collect()),
        ];
        annotate_if_owned(ctx, snapshot, machine, annotations).await?;
        if machine.status == NodeStatus::FailedTesting {
            // The engine skips machines in a testing status.
            Guard::new(ctx).override_failed_testing(machine).await?;
        }
        remove_from_pool_tag(ctx, &snapshot.name, machine).await
    }

    async fn process_finished_steps(&mut self) -> Result<(), Error> {
        let report = self.tick.report;
        self.repairs.next_due_ms = None;
        self.repairs.just_changed.clear();
        for finished in std::mem::take(&mut self.repairs.finished) {
            let (system_id, hostname) = (finished.system_id, finished.hostname);
            self.repairs.running_ids.remove(&system_id);
            self.repairs.just_changed.insert(system_id.clone());
            let failure = match finished.outcome {
                StepOutcome::Recovered => {
                    self.repairs.requested.remove(&hostname);
                    self.repairs.recovered.insert(hostname.clone());
                    None
                }
                StepOutcome::ClaimedByOther => {
                    report.report_step(format!("another program looks after {hostname}"));
                    continue;
                }
                StepOutcome::Failed(error) => Some(error),
            };
            if let Some(label) = finished.label {
                self.finish_labeled_repair(&label, &system_id, failure.as_ref())
                    .await?;
            }
            if let Some(error) = failure {
                // The error's hint applies only to the `service` command.
                report.warn(Problem::from_error(&error).into_warning().hint(""));
            }
        }
        mark_broken_once_released(self.tick.ctx, self.repairs).await
    }

    /// Starts the restarts and replacements that node labels request, within the pool's `max_parallel`.
    async fn handle_repair_labels(
        &mut self,
        policy: &RepairPolicy,
        health: &mut PoolHealth<'_>,
    ) -> Result<(), Error> {
        let (ctx, snapshot, report) = (self.tick.ctx, self.tick.snapshot, self.tick.report);
        let Some(workers) = &snapshot.workers else {
            return Ok(());
        };
        for (machine, owner) in snapshot.members() {
            let (id, hostname) = (&machine.system_id, &machine.hostname);
            if owner.pool.as_ref() != Some(&policy.pool) || self.repairs.has_active_step(id) {
                continue;
            }
            let matching_key = |label: &str| {
                let (key, value) = label_of(label)?;
                (workers.node_label(id, key) == Some(value)).then(|| key.to_owned())
            };
            if let Some(key) = matching_key(&policy.repair.replace_label) {
                if machine.workload_annotations.contains_key(REMOVED) {
                    continue;
                }
                let reason = match self.repair_label_blocker(policy, machine, health, true) {
                    Some(reason) => Some(reason),
                    None => unreplaceable_reason(ctx, machine).await?,
                };
                match reason {
                    None => {
                        let reason = format!("the label {key} asks for another server");
                        self.replace_machine(machine, &reason).await?;
                        health.mark_in_progress(id);
                    }
                    Some(reason) => {
                        self.reject_repair_label(machine, "NotReplaced", &reason)
                            .await?;
                    }
                }
                continue;
            }
            let Some(key) = matching_key(&policy.repair.restart_label) else {
                continue;
            };
            // The requester decides what follows the restart, so the machine gets no automatic steps.
            health.unhealthy.retain(|it| it.machine.system_id != *id);
            let mut history = RepairHistory::from_machine(machine);
            let boot_id = workers.boot_id(id).unwrap_or_default();
            if let Some((at_ms, old_boot_id)) = &history.restart_request {
                if *old_boot_id != boot_id && workers.not_ready_reason(id).is_none() {
                    // The node has rebooted, but the previous process exited before it removed the label.
                    self.finish_labeled_repair(&key, id, None).await?;
                    continue;
                }
                if snapshot.at_ms.saturating_sub(*at_ms) < RESTART_RETRY_MS {
                    self.repairs.schedule_check_at(at_ms + RESTART_RETRY_MS);
                    continue;
                }
            }
            let reason = match self.repair_label_blocker(policy, machine, health, false) {
                Some(reason) => Some(reason),
                None => unrepairable_reason(ctx, snapshot, machine).await?,
            };
            if let Some(reason) = reason {
                self.reject_repair_label(machine, "NotRestarted", &reason)
                    .await?;
                continue;
            }
            report.report_step(format!("the label {key} asks for a restart of {hostname}"));
            history.restart_request = Some((snapshot.at_ms, boot_id));
            save_repair_annotation(self.tick, machine, &history).await?;
            let target = RepairTarget {
                system_id: id.clone(),
                hostname: hostname.clone(),
                step: RepairStep::Restart,
                tests: Vec::new(),
                is_unreachable: workers.not_ready_reason(id).is_some(),
                may_cut_power: policy.repair.power_cycle_after_s.is_some(),
            };
            health.mark_in_progress(id);
            self.start_repair_step(target, Some(key));
        }
        Ok(())
    }

    fn repair_label_blocker(
        &self,
        policy: &RepairPolicy,
        machine: &Machine,
        health: &PoolHealth<'_>,
        is_replacement: bool,
    ) -> Option<String> {
        let others = health.count_other_unavailable_nodes(&machine.system_id);
        if machine.locked {
            Some("it is locked".to_owned())
        } else if self.tick.snapshot.is_in_maintenance(machine) {
            Some("somebody works on it".to_owned())
        } else if others >= policy.max_parallel {
            let (pool, limit) = (&policy.pool, policy.max_parallel);
            let reason = format!("{others} others of {pool} are away, and {limit} may be");
            Some(reason)
        } else if is_replacement {
            self.tick.snapshot.cluster.tests_unsupported_reason.clone()
        } else {
            None
        }
    }

    /// Reports a rejected label request once, in the output and as an event on the node. The label stays.
    async fn reject_repair_label(
        &mut self,
        machine: &Machine,
        event_reason: &str,
        reason: &str,
    ) -> Result<(), Error> {
        let (snapshot, hostname, id) = (self.tick.snapshot, &machine.hostname, &machine.system_id);
        let message = format!("{hostname} is asked for by a label and stays as it is: {reason}");
        if self.reported.report_step(message, self.tick.report)
            && let Some(workers) = &snapshot.workers
        {
            let event = workers.create_event(id, event_reason, reason, snapshot.at_ms);
            event.await?;
        }
        Ok(())
    }

    /// Removes the label after a successful restart, or records the failure as an event on the node.
    async fn finish_labeled_repair(
        &mut self,
        label: &str,
        id: &str,
        failure: Option<&Error>,
    ) -> Result<(), Error> {
        let snapshot = self.tick.snapshot;
        let (Some(workers), Some(machine)) = (&snapshot.workers, snapshot.machine(id)) else {
            return Ok(());
        };
        if let Some(error) = failure {
            let event = workers.create_event(id, "NotRestarted", error.message(), snapshot.at_ms);
            return event.await;
        }
        workers.remove_label(id, label).await?;
        let mut history = RepairHistory::from_machine(machine);
        history.restart_request = None;
        save_repair_annotation(self.tick, machine, &history).await
    }
}

/// Marks a machine broken if a repair replaces it. Returns whether it did: if the disks must be erased first, the
/// machine is only queued for marking.
pub(crate) async fn mark_broken_if_replaced(
    tick: Tick<'_>,
    repairs: &mut Repairs,
    machine: &Machine,
    erase: Erase,
) -> Result<bool, Error> {
    let annotations = &machine.workload_annotations;
    let Some(reason) = annotations.get(BROKEN) else {
        return Ok(false);
    };
    if erase != Erase::None {
        let broken = (machine.system_id.clone(), reason.clone());
        repairs.to_mark_broken.extend([broken]);
        return Ok(false);
    }
    Guard::new(tick.ctx).mark_broken(machine, reason).await?;
    // MAAS may already have cleared the owner, and the annotations with it.
    let removed = remove_annotations(tick.ctx, machine).await;
    ignore_error_kinds(&[ErrorKind::StateConflict], removed)?;
    Ok(true)
}

/// Whether MAAS shows a deployed machine as off although its BMC reports on. The query corrects the stored state.
async fn has_stale_power_off_state(maas: &Client, machine: &Machine) -> bool {
    let handle = maas.machine(&machine.system_id);
    machine.status == NodeStatus::Deployed
        && machine.power_state == PowerState::Off
        && matches!(handle.query_power_state().await, Ok(PowerState::On))
}

/// The reason must fit into the text that MAAS stores.
const MAX_REASON_CHARS: usize = 200;
const RESTART_RETRY_MS: Millis = 3_600_000;
