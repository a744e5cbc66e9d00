//! Execution of due repair steps, and of restarts and replacements that node labels request.

use lifecycle_core::spec::{RepairStep, label_of};
use lifecycle_core::{Erase, Millis};
use maas_client::{Client, Machine, NodeStatus, PowerState};
use sdk_transport::{Error, ErrorKind};

use super::health::{Silent, Unhealthy, find_unhealthy, save_repair_annotation};
use super::managed::{find_quarantined, mark_released_broken, replace_managed_worker};
use super::policy::{RepairAction, RepairNote, RepairPolicy};
use super::state::{Ended, Repaired, Repairs};
use crate::Problem;
use crate::pools::context::ReportOnce;
use crate::pools::execute::testing::describe_test_failure;
use crate::pools::guard::Guard;
use crate::pools::observe::Tick;
use crate::pools::service::preflight::{repair_blocker, replacement_blocker};
use crate::pools::service::repair::{ToRepair, repair_left, run_repair_step};
use crate::pools::sticky::remove_from_pool_tag;
use crate::pools::store::annotations::{BROKEN, REMOVED};
use crate::pools::store::{annotate_if_owned, remove_annotations};
use crate::problem::tolerate;

/// Starts and finishes the repair steps of one tick.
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
    fn start_step(&mut self, target: ToRepair, label: Option<String>) {
        let tick = self.tick;
        let (ctx, desired, report) = (tick.ctx.clone(), tick.desired.clone(), tick.report.clone());
        let (system_id, hostname) = (target.system_id.clone(), target.hostname.clone());
        self.repairs.begin(system_id.clone(), async move {
            let outcome = Box::pin(run_repair_step(&ctx, &desired, target, &report)).await;
            Ended {
                system_id,
                hostname,
                label,
                outcome,
            }
        });
    }

    /// Processes finished steps, then starts the due steps in every pool that allows repairs.
    pub(crate) async fn repair_unhealthy(&mut self) -> Result<(), Error> {
        if !self.repairs.is_on {
            return Ok(());
        }
        if self.tick.desired.manager.is_some() && !self.repairs.has_looked {
            find_quarantined(self.tick.ctx, self.repairs).await?;
        }
        self.end_repairs().await?;
        let now_ms = self.tick.snapshot.at_ms;
        self.repairs.began_ms.get_or_insert(now_ms);
        let Repairs { allowed, named, .. } = &self.repairs;
        for care in RepairPolicy::of_pools(self.tick.desired, allowed.as_ref(), named) {
            Box::pin(self.look_after(&care)).await?;
        }
        self.repairs.has_looked = true;
        Ok(())
    }

    async fn look_after(&mut self, care: &RepairPolicy) -> Result<(), Error> {
        let mut found = find_unhealthy(self.tick, self.repairs, care).await?;
        self.answer_requests(care, &mut found).await?;
        if let Some(problem) = found.too_many(care) {
            self.reported.warn(problem, self.tick.report);
            found.silent.retain(|it| it.is_named);
        }
        for (machine, why) in &found.in_vain {
            self.set_aside(machine, why).await?;
            self.repairs.just_ended.insert(machine.system_id.clone());
        }
        for server in found.silent.clone() {
            let hostname = &server.machine.hostname;
            // An unreachable machine is already unavailable, so only work in progress can delay its repair.
            let others = match server.is_silent {
                true => found.moving,
                false => found.others(&server.machine.system_id),
            };
            if others >= care.max_parallel {
                if server.is_named {
                    let pool = &care.pool;
                    let words = format!("{hostname} waits: {others} others of {pool} are away");
                    self.reported.step(words, self.tick.report);
                }
                // Retry on the next tick.
                self.repairs.is_due_at(self.tick.snapshot.at_ms);
                continue;
            }
            if self.mend(care, server).await? {
                found.moving += 1;
            }
        }
        Ok(())
    }

    /// Starts the next action for a machine if it is due. Returns whether an action started.
    async fn mend(&mut self, care: &RepairPolicy, server: Silent<'_>) -> Result<bool, Error> {
        let (ctx, snapshot, report) = (self.tick.ctx, self.tick.snapshot, self.tick.report);
        let (machine, is_named) = (server.machine, server.is_named);
        let (mut why, mut note) = (server.why, server.note);
        let hostname = &machine.hostname;
        let has_failed = machine.status == NodeStatus::FailedTesting;
        let named_ms = self.repairs.began_ms.filter(|_| is_named);
        let next = if let Some((step, tests)) = repair_left(machine, snapshot.at_ms) {
            Some((RepairAction::Step(step), snapshot.at_ms, tests))
        } else if has_failed {
            why = describe_test_failure(ctx, machine).await?;
            let last = care.replace_after_s;
            last.map(|_| (RepairAction::Replace, snapshot.at_ms, Vec::new()))
        } else {
            let next = care.next(server.since_ms, named_ms, &note, snapshot.at_ms);
            next.map(|(next, at_ms)| (next, at_ms, care.tests_of(next)))
        };
        let (step, tests) = match next {
            Some((_, at_ms, _)) if at_ms > snapshot.at_ms => {
                self.repairs.is_due_at(at_ms);
                return Ok(false);
            }
            Some(_) if !is_named && is_wrongly_shown_off(&ctx.maas, machine).await => {
                self.repairs.is_due_at(snapshot.at_ms);
                return Ok(false);
            }
            Some((RepairAction::Step(step), _, tests)) => (step, tests),
            Some((RepairAction::Replace, ..)) => {
                if let Some(why) = replacement_blocker(ctx, machine).await? {
                    self.leave_alone(machine, &why);
                    return Ok(false);
                }
                let is_installed =
                    care.stays_same && note.installed_ms.is_none() && !has_failed && !is_named;
                if is_installed {
                    let id = machine.system_id.clone();
                    self.repairs.installed_anew.insert(id);
                } else {
                    self.set_aside(machine, &why).await?;
                }
                return Ok(true);
            }
            None => {
                self.repairs.named.remove(hostname);
                let words =
                    format!("{hostname} stays as it is, and nothing more may be done: {why}");
                self.reported.step(words, report);
                self.repairs.given_up.insert(hostname.clone(), why);
                return Ok(false);
            }
        };
        if let Some(why) = repair_blocker(ctx, snapshot, machine).await? {
            self.leave_alone(machine, &why);
            self.repairs.give_up(hostname, &why);
            return Ok(false);
        }
        report.step(format!("{hostname} of {}: {why}", care.pool));
        note.tried.insert(step, snapshot.at_ms);
        save_repair_annotation(self.tick, machine, &note).await?;
        let target = ToRepair {
            system_id: machine.system_id.clone(),
            hostname: hostname.clone(),
            step,
            tests,
            is_silent: server.is_silent,
            may_cut_power: true,
        };
        self.start_step(target, None);
        Ok(true)
    }

    fn leave_alone(&mut self, machine: &Machine, why: &str) {
        let words = format!("{} is left alone: {why}", machine.hostname);
        self.reported.step(words, self.tick.report);
    }

    /// Requests the replacement of a machine, which is marked broken once it has left its pool.
    pub(crate) async fn set_aside(&mut self, machine: &Machine, why: &str) -> Result<(), Error> {
        let (ctx, snapshot) = (self.tick.ctx, self.tick.snapshot);
        let message = format!("replacing {}: {why}", machine.hostname);
        self.tick.report.announce(message).await;
        self.repairs.replaced.insert(machine.hostname.clone());
        if let Some(manager) = &self.tick.desired.manager {
            replace_managed_worker(ctx, &**manager, &snapshot.name, machine).await?;
            let broken = (machine.system_id.clone(), why.to_owned());
            self.repairs.to_be_marked.extend([broken]);
            return Ok(());
        }
        let marks = vec![
            (REMOVED, snapshot.at_ms.to_string()),
            (BROKEN, why.chars().take(MOST_CHARACTERS).collect()),
        ];
        annotate_if_owned(ctx, snapshot, machine, marks).await?;
        if machine.status == NodeStatus::FailedTesting {
            // The engine skips machines in a testing status.
            Guard::new(ctx).override_failed_testing(machine).await?;
        }
        remove_from_pool_tag(ctx, &snapshot.name, machine).await
    }

    /// Records and reports the outcomes of finished steps.
    pub(super) async fn end_repairs(&mut self) -> Result<(), Error> {
        let report = self.tick.report;
        self.repairs.next_ms = None;
        self.repairs.just_ended.clear();
        for ended in std::mem::take(&mut self.repairs.ended) {
            let (system_id, hostname) = (ended.system_id, ended.hostname);
            self.repairs.at.remove(&system_id);
            self.repairs.just_ended.insert(system_id.clone());
            let failure = match ended.outcome {
                Repaired::IsBack => {
                    self.repairs.named.remove(&hostname);
                    self.repairs.back.insert(hostname.clone());
                    None
                }
                Repaired::ByOther => {
                    report.step(format!("another program looks after {hostname}"));
                    continue;
                }
                Repaired::Not(error) => Some(error),
            };
            if let Some(label) = ended.label {
                self.answer(&label, &system_id, failure.as_ref()).await?;
            }
            if let Some(error) = failure {
                // The error's hint applies only to the `service` command.
                report.warn(Problem::from_error(&error).into_warning().hint(""));
            }
        }
        mark_released_broken(self.tick.ctx, self.repairs).await
    }

    /// Starts the restarts and replacements that node labels request, within the pool's `max_parallel`.
    pub(super) async fn answer_requests(
        &mut self,
        care: &RepairPolicy,
        found: &mut Unhealthy<'_>,
    ) -> Result<(), Error> {
        let (ctx, snapshot, report) = (self.tick.ctx, self.tick.snapshot, self.tick.report);
        let Some(workers) = &snapshot.workers else {
            return Ok(());
        };
        for (machine, owner) in snapshot.members() {
            let (id, hostname) = (&machine.system_id, &machine.hostname);
            if owner.pool.as_ref() != Some(&care.pool) || self.repairs.is_at(id) {
                continue;
            }
            let asks = |label: &str| {
                let (key, value) = label_of(label)?;
                (workers.label(id, key) == Some(value)).then(|| key.to_owned())
            };
            if let Some(key) = asks(&care.repair.replace_label) {
                if machine.workload_annotations.contains_key(REMOVED) {
                    continue;
                }
                let why = match self.why_refused(care, machine, found, true) {
                    Some(why) => Some(why),
                    None => replacement_blocker(ctx, machine).await?,
                };
                match why {
                    None => {
                        let why = format!("the label {key} asks for another server");
                        self.set_aside(machine, &why).await?;
                        found.leaves(id);
                    }
                    Some(why) => self.refuse(machine, "NotReplaced", &why).await?,
                }
                continue;
            }
            let Some(key) = asks(&care.repair.restart_label) else {
                continue;
            };
            // The requester decides what follows the restart, so the machine gets no automatic steps.
            found.silent.retain(|it| it.machine.system_id != *id);
            let mut note = RepairNote::of(machine);
            let boot_id = workers.boot_id(id).unwrap_or_default();
            if let Some((at_ms, before)) = &note.asked {
                if *before != boot_id && workers.not_ready_reason(id).is_none() {
                    // The node has rebooted, but the previous process exited before it removed the label.
                    self.answer(&key, id, None).await?;
                    continue;
                }
                if snapshot.at_ms.saturating_sub(*at_ms) < AGAIN_AFTER_MS {
                    self.repairs.is_due_at(at_ms + AGAIN_AFTER_MS);
                    continue;
                }
            }
            let why = match self.why_refused(care, machine, found, false) {
                Some(why) => Some(why),
                None => repair_blocker(ctx, snapshot, machine).await?,
            };
            if let Some(why) = why {
                self.refuse(machine, "NotRestarted", &why).await?;
                continue;
            }
            report.step(format!("the label {key} asks for a restart of {hostname}"));
            note.asked = Some((snapshot.at_ms, boot_id));
            save_repair_annotation(self.tick, machine, &note).await?;
            let target = ToRepair {
                system_id: id.clone(),
                hostname: hostname.clone(),
                step: RepairStep::Restart,
                tests: Vec::new(),
                is_silent: workers.not_ready_reason(id).is_some(),
                may_cut_power: care.repair.power_cycle_after_s.is_some(),
            };
            found.leaves(id);
            self.start_step(target, Some(key));
        }
        Ok(())
    }

    /// Returns the reason why a label request cannot be carried out now.
    fn why_refused(
        &self,
        care: &RepairPolicy,
        machine: &Machine,
        found: &Unhealthy<'_>,
        is_replaced: bool,
    ) -> Option<String> {
        let others = found.others(&machine.system_id);
        if machine.locked {
            Some("it is locked".to_owned())
        } else if self.tick.snapshot.is_in_maintenance(machine) {
            Some("somebody works on it".to_owned())
        } else if others >= care.max_parallel {
            let (pool, limit) = (&care.pool, care.max_parallel);
            let why = format!("{others} others of {pool} are away, and {limit} may be");
            Some(why)
        } else if is_replaced {
            self.tick.snapshot.cluster.tests_unsupported_reason.clone()
        } else {
            None
        }
    }

    /// Reports a rejected label request once, in the output and as an event on the node. The label stays.
    async fn refuse(&mut self, machine: &Machine, reason: &str, why: &str) -> Result<(), Error> {
        let (snapshot, hostname, id) = (self.tick.snapshot, &machine.hostname, &machine.system_id);
        let words = format!("{hostname} is asked for by a label and stays as it is: {why}");
        if self.reported.step(words, self.tick.report)
            && let Some(workers) = &snapshot.workers
        {
            let event = workers.create_event(id, reason, why, snapshot.at_ms);
            event.await?;
        }
        Ok(())
    }

    /// Removes the label after a successful restart, or records the failure as an event on the node.
    pub(super) async fn answer(
        &mut self,
        label: &str,
        system_id: &str,
        failure: Option<&Error>,
    ) -> Result<(), Error> {
        let snapshot = self.tick.snapshot;
        let (Some(workers), Some(machine)) = (&snapshot.workers, snapshot.machine(system_id))
        else {
            return Ok(());
        };
        if let Some(error) = failure {
            let (why, now_ms) = (error.message(), snapshot.at_ms);
            let event = workers.create_event(system_id, "NotRestarted", why, now_ms);
            return event.await;
        }
        workers.remove_label(system_id, label).await?;
        let mut note = RepairNote::of(machine);
        note.asked = None;
        save_repair_annotation(self.tick, machine, &note).await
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
    let notes = &machine.workload_annotations;
    let Some(why) = notes.get(BROKEN) else {
        return Ok(false);
    };
    if erase != Erase::None {
        let broken = (machine.system_id.clone(), why.clone());
        repairs.to_be_marked.extend([broken]);
        return Ok(false);
    }
    Guard::new(tick.ctx).mark_broken(machine, why).await?;
    // MAAS may already have cleared the owner, and the annotations with it.
    let removed = remove_annotations(tick.ctx, machine).await;
    tolerate(&[ErrorKind::StateConflict], removed)?;
    Ok(true)
}

/// Whether MAAS shows a deployed machine as off although its BMC reports on. The query corrects the stored state.
async fn is_wrongly_shown_off(maas: &Client, machine: &Machine) -> bool {
    let handle = maas.machine(&machine.system_id);
    machine.status == NodeStatus::Deployed
        && machine.power_state == PowerState::Off
        && matches!(handle.query_power_state().await, Ok(PowerState::On))
}

/// The reason must fit into the text that MAAS stores.
const MOST_CHARACTERS: usize = 200;
/// Delay before a failed restart request is retried.
const AGAIN_AFTER_MS: Millis = 3_600_000;
