//! The requests and hooks behind each repair action. Slow actions continue in the background.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::stream::{FuturesUnordered, StreamExt};
use lifecycle_core::Millis;
use lifecycle_core::repair::{self, Action, ActionReport, Attempt, Outcome, Retirement, Step};
use lifecycle_core::spec::{Repair, label_of};
use maas_client::{AllocateOptions, Machine, NodeStatus, PowerOffOptions, PowerState, TestOptions};
use sdk_transport::{Error, ErrorKind};

use super::machine_plan::MachinePlan;
use super::replaced_machines::{Intent, move_into_quarantine, move_out_of_quarantine};
use crate::Problem;
use crate::pools::auto_ips;
use crate::pools::context::{Context, is_worth_retrying};
use crate::pools::desired_state::DesiredState;
use crate::pools::error_codes::{LEFT_ALONE, NOT_SERVICED, STUCK};
use crate::pools::execute::release::repeat_release_of_replaced_machine;
use crate::pools::guarded_requests::Guard;
use crate::pools::hooks::Hook;
use crate::pools::nodes::drain::drain_before_restart;
use crate::pools::observe::{Tick, read_snapshot_with_nodes};
use crate::pools::protection::hiding::finish_release;
use crate::pools::rolling_restart::job::{
    call_hook_if_machine_owned, request_shutdown, set_node_cordon_for_restart,
};
use crate::pools::store::annotations::encode_event_comment;
use crate::reconcile::{Reporter, is_transient};
use crate::status::machine_label;

/// The agent name under which a replaced machine is allocated until it is marked Broken.
const RETIREMENT_AGENT: &str = "palette-maas-repair";
/// Real time for which a tick waits for its actions. A slow hook or an unreachable BMC then delays no other machine.
const FOREGROUND_TIME: Duration = Duration::from_secs(1);
/// An action is repeated after this many transient errors before its step fails, because MAAS responds in the same way
/// to an unreachable BMC and to a restart of the region.
const MAX_TRANSIENT_ERRORS: u32 = 2;

/// The state that one action of an attempt passes to the next.
#[derive(Default)]
struct ActionMemory {
    transient_errors: u32,
    is_out_of_service: bool,
    /// The UIDs of the pods that the node had when it was cordoned.
    initial_pods: Option<BTreeSet<String>>,
    last_message: String,
}

type FinishedAction = (Box<ActionTarget>, Result<Outcome, Error>);

/// The running actions of one operation, and the last action of each machine.
#[derive(Default)]
pub(super) struct Actions {
    running: FuturesUnordered<BoxFuture<'static, FinishedAction>>,
    last: BTreeMap<String, (ActionReport, ActionMemory)>,
    has_started: bool,
    has_new_outcome: bool,
    /// An error that no later decision resolves.
    fatal_error: Option<Error>,
}

impl Actions {
    pub(super) fn last_action_result(&self, system_id: &str) -> Option<ActionReport> {
        self.last.get(system_id).map(|(report, _)| report.clone())
    }

    pub(super) fn take_action_finished_flag(&mut self) -> bool {
        std::mem::take(&mut self.has_new_outcome)
    }

    pub(super) fn start(
        &mut self,
        mut target: Box<ActionTarget>,
        action: Action,
        started_ms: Millis,
    ) {
        let id = target.machine.system_id.clone();
        let report = ActionReport {
            action,
            started_ms,
            outcome: Outcome::Running,
        };
        let previous = self.last.insert(id, (report, ActionMemory::default()));
        let attempt = target.attempt.as_ref();
        let claimed_ms = attempt.map_or(started_ms, |attempt| attempt.claimed_ms);
        if let Some((_, memory)) = previous.filter(|(report, _)| report.started_ms >= claimed_ms) {
            target.memory = memory;
        }
        self.has_started = true;
        self.running.push(Box::pin(async move {
            let result = Box::pin(target.execute(action)).await;
            (target, result)
        }));
    }

    pub(super) async fn wait_briefly_for_completion(&mut self) -> Result<(), Error> {
        if std::mem::take(&mut self.has_started) {
            let deadline = tokio::time::Instant::now() + FOREGROUND_TIME;
            while let Ok(Some(finished)) =
                tokio::time::timeout_at(deadline, self.running.next()).await
            {
                self.store_action_result(finished);
            }
        }
        self.fatal_error.take().map_or(Ok(()), Err)
    }

    /// Runs the actions until `sleep` completes or an action finishes. Returns whether `sleep` has completed.
    pub(super) async fn run_actions_during_sleep(
        &mut self,
        sleep: impl Future<Output = ()>,
    ) -> bool {
        tokio::select! {
            biased;
            Some(finished) = self.running.next() => self.store_action_result(finished),
            () = sleep => return true,
        }
        false
    }

    fn store_action_result(&mut self, (mut target, result): FinishedAction) {
        let Some((report, memory)) = self.last.get_mut(&target.machine.system_id) else {
            return;
        };
        let errors = &mut target.memory.transient_errors;
        let has_transient_error = result.as_ref().is_err_and(is_transient);
        *errors = if has_transient_error { *errors + 1 } else { 0 };
        let is_repeated = target.attempt.is_some() && (1..=MAX_TRANSIENT_ERRORS).contains(errors);
        let is_cleanup = matches!(
            report.action,
            Action::ReturnToService { .. } | Action::RemoveFromPool
        );
        report.outcome = result.unwrap_or_else(|error| {
            if error.kind() == ErrorKind::Unauthorized || is_cleanup && !is_worth_retrying(&error) {
                self.fatal_error = Some(error);
            } else if is_repeated || is_cleanup {
                target.report.report_poll_failure(&error);
            } else {
                if target.attempt.is_none() {
                    let (name, reason) = (target.name(), error.message());
                    let message = format!("cannot finish the repair of {name}: {reason}");
                    let warning = Problem::warning(STUCK, message).hint("check the machine's BMC");
                    target.report.warn(warning.arg("machine", name));
                }
                return Outcome::Failed(error.message().to_owned());
            }
            Outcome::Incomplete
        });
        self.has_new_outcome |= report.outcome != Outcome::Incomplete;
        *memory = target.memory;
    }
}

/// A machine, with all that an action needs in order to outlive the tick.
pub(super) struct ActionTarget {
    ctx: Context,
    desired: DesiredState,
    report: Reporter,
    machine: Machine,
    /// The pool of the machine and, once it is retiring, the reason.
    pub(super) intent: Intent,
    stage: Option<Retirement>,
    policy: Repair,
    controller: String,
    attempt: Option<Attempt>,
    is_healthy: bool,
    memory: ActionMemory,
}

impl ActionTarget {
    pub(super) fn new(
        tick: Tick<'_>,
        machine: &Machine,
        plan: &MachinePlan,
        input: &repair::Pool,
    ) -> Box<Self> {
        let retiring = tick.snapshot.retiring.get(&machine.system_id);
        let reason = retiring.map_or_else(|| plan.reason(), |it| it.reason.clone());
        let attempt = &plan.decision.incident.attempt;
        Box::new(Self {
            ctx: tick.ctx.clone(),
            desired: tick.desired.clone(),
            report: tick.report.clone(),
            machine: machine.clone(),
            intent: Intent {
                document: tick.snapshot.name.clone(),
                pool: plan.pool.clone(),
                reason,
            },
            stage: retiring.map(|it| it.stage),
            policy: input.policy.repair.clone().unwrap_or_default(),
            controller: input.controller.clone(),
            attempt: attempt.clone().filter(|_| retiring.is_none()),
            is_healthy: plan.input.health_failure.is_none(),
            memory: ActionMemory::default(),
        })
    }

    fn name(&self) -> &str {
        &self.machine.hostname
    }

    fn label(&self) -> String {
        machine_label(self.name(), &self.intent.pool)
    }

    async fn execute(&mut self, action: Action) -> Result<Outcome, Error> {
        let (ctx, machine, report, name) = (&self.ctx, &self.machine, &self.report, self.name());
        let (desired, id, label) = (&self.desired, &machine.system_id, self.label());
        let (guard, is_first_try) = (Guard::new(ctx), self.memory.transient_errors == 0);
        match action {
            Action::TakeOutOfService { drain } => {
                return Box::pin(self.take_out_of_service(drain)).await;
            }
            Action::ShutDown => {
                if is_first_try {
                    report.announce_step(format!("{label}: restarting")).await;
                }
                let snapshot = read_snapshot_with_nodes(ctx, desired);
                Box::pin(request_shutdown(ctx, snapshot, id, &label, true, report)).await?;
            }
            Action::CutPower => {
                if is_first_try {
                    report
                        .announce_step(format!("{label}: forcing power off"))
                        .await;
                }
                if ctx.maas.machine(id).query_power_state().await? != PowerState::Off {
                    guard.power_off(machine, &PowerOffOptions::new()).await?;
                }
            }
            Action::StartTests => Box::pin(self.start_tests()).await?,
            Action::PowerOn => {
                auto_ips::reserve_unassigned_ips(ctx, machine, report).await?;
                report.announce_step(format!("{label}: powering on")).await;
                guard.power_on_if_off(machine).await?;
            }
            Action::ReturnToService { remove_label } => {
                Box::pin(self.return_to_service(remove_label)).await?;
            }
            Action::RemoveFromPool => Box::pin(self.remove_from_pool()).await?,
            Action::Release => {
                let release = repeat_release_of_replaced_machine(ctx, desired, machine, report);
                Box::pin(release).await?;
            }
            Action::Reserve => {
                // The machine is not Ready again until an operator marks it fixed.
                Box::pin(finish_release(
                    ctx,
                    machine,
                    &self.intent.pool,
                    &desired.protection,
                ))
                .await?;
                let options = AllocateOptions::new().system_id([machine.system_id.clone()]);
                let comment = encode_event_comment(&self.intent.to_annotations());
                guard
                    .allocate(&options.agent_name(RETIREMENT_AGENT).comment(comment))
                    .await?;
            }
            Action::MarkBroken => {
                guard.mark_broken(machine, &self.intent.reason).await?;
                report.report_step(format!("{label}: marked Broken: {}", self.intent.reason));
            }
            Action::Forget => {
                if self.stage == Some(Retirement::TakenByOther) {
                    let message = format!(
                        "another MAAS client allocated {name} before it could be marked Broken"
                    );
                    let warning = Problem::warning(LEFT_ALONE, message)
                        .with_evidence("fault", &self.intent.reason)
                        .hint("tell the machine's new owner about the fault");
                    report.warn(warning.arg("machine", name));
                }
                move_out_of_quarantine(ctx, machine).await?;
            }
        }
        Ok(Outcome::Done)
    }

    async fn take_out_of_service(&mut self, drain: bool) -> Result<Outcome, Error> {
        let (ctx, desired, report) = (&self.ctx, &self.desired, &self.report);
        let (id, label) = (&self.machine.system_id, self.label());
        if !self.memory.is_out_of_service {
            report
                .announce_minor_step(format!("{label}: taking out of service"))
                .await;
            self.call_hook(Hook::BeforeService).await?;
            self.set_remediation_pause(true).await?;
            self.memory.is_out_of_service = true;
        }
        if !drain || desired.kubernetes.is_none() {
            return Ok(Outcome::Done);
        }
        let snapshot = read_snapshot_with_nodes(ctx, desired).await?;
        let workers = snapshot.workers.as_ref();
        if workers.is_some_and(|workers| workers.is_schedulable(id)) {
            self.memory.initial_pods = None;
        }
        set_node_cordon_for_restart(&snapshot, id, true).await?;
        let attempt = self.attempt.as_ref();
        let since_ms = attempt.map_or(snapshot.at_ms, |attempt| attempt.phase_ms);
        let initial_pods = &mut self.memory.initial_pods;
        match drain_before_restart(&snapshot, desired, id, since_ms, initial_pods).await? {
            None => Ok(Outcome::Done),
            Some(wait) if wait.is_late => Err(Error::refused(NOT_SERVICED, wait.reason)),
            Some(wait) => {
                if self.memory.last_message != wait.reason {
                    report.report_step(format!("{label}: draining: {}", wait.reason));
                    self.memory.last_message = wait.reason;
                }
                Ok(Outcome::Incomplete)
            }
        }
    }

    async fn start_tests(&self) -> Result<(), Error> {
        let (guard, tests) = (Guard::new(&self.ctx), &self.policy.tests);
        self.report
            .announce_step(format!("{}: testing ({})", self.label(), tests.join(", ")))
            .await;
        // Otherwise MAAS would make the machine Ready once its tests pass.
        self.override_failed_tests().await?;
        auto_ips::annotate_auto_ips(&self.ctx, &self.machine).await?;
        let options = TestOptions::new().testing_scripts(tests.clone());
        guard.run_tests(&self.machine, &options).await.map(drop)
    }

    async fn return_to_service(&self, remove_label: bool) -> Result<(), Error> {
        let (ctx, desired, machine) = (&self.ctx, &self.desired, &self.machine);
        let id = &machine.system_id;
        let step = self.attempt.as_ref().map(|attempt| attempt.step);
        if matches!(step, Some(Step::Redeploy | Step::Replace)) {
            return Ok(());
        }
        if let Err(error) = auto_ips::reserve_unassigned_ips(ctx, machine, &self.report).await {
            self.report.warn(Problem::from_error(&error));
        }
        if desired.kubernetes.is_some() {
            let snapshot = read_snapshot_with_nodes(ctx, desired).await?;
            set_node_cordon_for_restart(&snapshot, id, false).await?;
            let label = label_of(&self.policy.restart_label).filter(|_| remove_label);
            if let Some(((key, _), workers)) = label.zip(snapshot.workers) {
                workers.remove_label(id, key).await?;
            }
        }
        self.set_remediation_pause(false).await?;
        if self.is_healthy
            && let Err(error) = self.call_hook(Hook::AfterService).await
        {
            self.report.warn(Problem::from_error(&error));
        }
        Ok(())
    }

    async fn remove_from_pool(&self) -> Result<(), Error> {
        let (ctx, machine, name) = (&self.ctx, &self.machine, &self.intent.document);
        // MAAS cannot release a machine in the status Failed testing.
        self.override_failed_tests().await?;
        let Some(manager) = &self.desired.manager else {
            return Ok(());
        };
        move_into_quarantine(ctx, machine).await?;
        manager.replace_machine(name, &machine.system_id).await
    }

    async fn call_hook(&self, hook: Hook) -> Result<(), Error> {
        if !self.ctx.hooks.is_registered(hook) {
            return Ok(());
        }
        let snapshot = read_snapshot_with_nodes(&self.ctx, &self.desired).await?;
        call_hook_if_machine_owned(&self.ctx, &snapshot, &self.machine.system_id, hook).await
    }

    async fn override_failed_tests(&self) -> Result<(), Error> {
        if self.machine.status == NodeStatus::FailedTesting {
            Guard::new(&self.ctx)
                .override_failed_testing(&self.machine)
                .await?;
        }
        Ok(())
    }

    async fn set_remediation_pause(&self, is_held: bool) -> Result<(), Error> {
        let Some(manager) = &self.desired.manager else {
            return Ok(());
        };
        let holder = is_held.then_some(&*self.controller);
        manager
            .set_remediation_pause(&self.intent.document, &self.machine.system_id, holder)
            .await
    }
}
