//! The requests and hooks behind each action of the repair state machine.

use std::sync::Arc;

use lifecycle_core::repair::{self, Action, Attempt, Outcome, Retirement, Step, Trigger};
use lifecycle_core::spec::{Repair, label_of};
use lifecycle_core::{Millis, arg};
use maas_client::rights::Right;
use maas_client::{
    AllocateOptions, NodeStatus, PowerOffOptions, PowerState, TestOptions,
    is_power_action_in_progress,
};
use sdk_transport::deadline;
use sdk_transport::{Error, ErrorKind};

use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::{LEFT_ALONE, NOT_SERVICED};
use crate::pools::context::hooks::Hook;
use crate::pools::execute::auto_ips::reserve_unassigned_ips;
use crate::pools::execute::guarded_requests::Guard;
use crate::pools::execute::hooks::call_hook_if_machine_owned;
use crate::pools::execute::nodes::cordon_report::{report_cordon, report_uncordon};
use crate::pools::execute::nodes::drain_clock::RestartDrainClock;
use crate::pools::execute::nodes::events::NodeEvent;
use crate::pools::execute::nodes::fence::fence_node;
use crate::pools::execute::nodes::requests::{
    cordon_for_restart, remove_node_label, uncordon_after_restart,
};
use crate::pools::execute::nodes::restart_drain::{DrainWait, advance_restart_drain};
use crate::pools::execute::protection::hiding::finish_release;
use crate::pools::execute::release::repeat_release_of_replaced_machine;
use crate::pools::execute::shutdown::{power_cycle_warning, request_shutdown};
use crate::pools::execute::tick::Tick;
use crate::pools::observe::members::read_snapshot;
use crate::pools::observe::nodes::pods::{InitialPods, RestartDrain};
use crate::pools::observe::nodes::read_worker_nodes;
use crate::pools::observe::pause::{is_paused, observe_pause_tag};
use crate::pools::observe::read_snapshot_with_nodes;
use crate::pools::observe::repair::ServiceSettings;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::repairs::MachinePlan;
use crate::pools::store::addresses::annotate_auto_ips;
use crate::pools::store::annotations::encode_event_comment;
use crate::pools::store::is_lost_race;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::annotated_owner;
use crate::pools::store::quarantine::{move_into_quarantine, move_out_of_quarantine};
use crate::pools::store::retirement::Intent;
use crate::reconcile::Reporter;
use crate::reconcile::denials::{Denials, is_maas_denial};
use crate::status::machine_label;

/// The agent name under which a replaced machine is allocated until it is marked Broken.
const RETIREMENT_AGENT: &str = "palette-maas-repair";

/// How the reason for a failed repair step begins if its drain has missed the deadline.
pub(crate) const DRAIN_TIMED_OUT: &str = "the drain timed out";

/// The state that one action of an attempt passes to the next.
#[derive(Default)]
pub(crate) struct ActionMemory {
    /// What the last round of a drain was waiting for.
    pub(crate) drain_wait: Option<String>,
    pub(crate) transient_errors: u32,
    /// The error that has made the step fail.
    pub(crate) error: Option<Error>,
    /// Whether the action has just run the `before_service` hook, so that the next decision is due.
    pub(crate) has_run_hook: bool,
    /// The action that has been announced, and waits for the rack controller.
    busy_action: Option<Action>,
    has_hook_failed: bool,
    is_out_of_service: bool,
    pub(crate) drain_clock: RestartDrainClock,
    pub(crate) denials: Denials,
    pub(crate) initial_pods: Option<InitialPods>,
    last_message: String,
    is_drain_blocked: bool,
}

/// A machine, with all that an action needs in order to outlive the tick.
pub(crate) struct ActionTarget {
    pub(crate) ctx: Context,
    desired: DesiredState,
    pub(crate) report: Reporter,
    pub(crate) machine: Member,
    /// The pool of the machine and, once it is retiring, the reason.
    pub(crate) intent: Intent,
    stage: Option<Retirement>,
    policy: Repair,
    controller: String,
    pub(crate) attempt: Option<Attempt>,
    /// Present if the action belongs to the step of a rolling restart.
    service: Option<Arc<ServiceSettings>>,
    is_healthy: bool,
    /// Whether the maintenance window has closed during the drain.
    is_overrunning: bool,
    pub(crate) memory: ActionMemory,
}

impl ActionTarget {
    pub(crate) fn new(
        tick: Tick<'_>,
        machine: &Member,
        plan: &MachinePlan,
        input: &repair::Pool,
        service: Option<Arc<ServiceSettings>>,
    ) -> Box<Self> {
        let retiring = tick.snapshot.retiring.get(&machine.system_id);
        let reason = retiring.map_or_else(|| plan.reason(), |retiring| retiring.reason.clone());
        let attempt = &plan.decision.incident.attempt;
        let is_service = attempt
            .as_ref()
            .is_some_and(|attempt| attempt.trigger == Trigger::Service);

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
            stage: retiring.map(|retiring| retiring.stage),
            policy: input.policy.repair.clone().unwrap_or_default(),
            controller: input.controller.clone(),
            attempt: if retiring.is_some() {
                None
            } else {
                attempt.clone()
            },
            service: if is_service { service } else { None },
            is_healthy: plan.input.health_failure.is_none(),
            is_overrunning: plan.decision.is_overrunning,
            memory: ActionMemory::default(),
        })
    }

    pub(crate) fn name(&self) -> &str {
        &self.machine.hostname
    }

    fn label(&self) -> String {
        machine_label(self.name(), &self.intent.pool)
    }

    pub(crate) async fn run(&mut self, action: Action) -> Result<Outcome, Error> {
        let result = Box::pin(self.execute(action)).await;
        // No lease covers the actions outside a step, so another controller may have been faster.
        if let Err(error) = &result
            && self.attempt.is_none()
            && is_lost_race(&self.ctx, &self.machine, error).await
        {
            return Ok(Outcome::Incomplete);
        }

        match result {
            Err(error) if is_power_action_in_progress(&error) => {
                self.memory.busy_action = Some(action);
                Ok(Outcome::Incomplete)
            }
            // MAAS also denies a request for a machine that has just been locked.
            Err(error)
                if is_maas_denial(&error)
                    && is_lost_race(&self.ctx, &self.machine, &error).await =>
            {
                let message = format!("{} was locked or has changed its owner", self.name());
                Err(Error::new(ErrorKind::StateConflict, message))
            }
            result => result,
        }
    }

    async fn execute(&mut self, action: Action) -> Result<Outcome, Error> {
        let ctx = &self.ctx;
        let machine = &self.machine;
        let report = &self.report;
        let name = self.name();
        let desired = &self.desired;
        let id = &machine.system_id;
        let label = self.label();
        let guard = Guard::new(ctx);
        let is_first_try = self.memory.transient_errors == 0;

        match action {
            Action::TakeOutOfService { drain } => {
                return Box::pin(self.take_out_of_service(drain)).await;
            }
            Action::ShutDown => {
                let is_test = self
                    .attempt
                    .as_ref()
                    .is_some_and(|attempt| attempt.step == Step::Test);
                if is_first_try && !is_test {
                    report.announce_step(format!("{label}: restarting")).await;
                }

                let may_cut_power = self
                    .service
                    .as_ref()
                    .is_none_or(|service| service.allows_power_cut);
                Box::pin(request_shutdown(
                    ctx,
                    desired,
                    id,
                    &label,
                    may_cut_power,
                    report,
                ))
                .await?;
            }
            Action::CutPower => {
                if is_first_try {
                    report
                        .announce_step(format!("{label}: forcing power off"))
                        .await;
                }
                if ctx.maas.machine(id).query_power_state().await? != PowerState::Off {
                    if is_first_try {
                        report.warn(power_cycle_warning(name));
                    }
                    guard.power_off(machine, &PowerOffOptions::new()).await?;
                }
            }
            Action::Fence => Box::pin(self.fence()).await?,
            Action::StartTests => Box::pin(self.start_tests()).await?,
            Action::PowerOn => {
                reserve_unassigned_ips(ctx, machine, report).await?;
                if self.memory.busy_action != Some(action) {
                    report.announce_step(format!("{label}: powering on")).await;
                }
                guard.power_on_if_off(machine).await?;
            }
            Action::ReturnToService { remove_label } => {
                return Box::pin(self.return_to_service(remove_label)).await;
            }
            Action::RemoveFromPool => Box::pin(self.remove_from_pool()).await?,
            Action::Release => return Box::pin(self.release_replaced_machine()).await,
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
                    report.warn(warning.with_arg(arg::MACHINE, name));
                }
                move_out_of_quarantine(ctx, machine).await?;
            }
        }

        Ok(Outcome::Done)
    }

    async fn take_out_of_service(&mut self, drain: bool) -> Result<Outcome, Error> {
        if !self.memory.is_out_of_service {
            if self
                .attempt
                .as_ref()
                .is_some_and(|attempt| attempt.step == Step::Test)
            {
                self.ctx
                    .require_right(
                        Right::EditMachines,
                        "running hardware tests",
                        &[&self.machine],
                    )
                    .await?;
            }

            let message = format!("{}: taking out of service", self.label());
            self.report.announce_minor_step(message).await;
            let result = self.call_hook(Hook::BeforeService).await;
            self.memory.has_hook_failed = result.is_err();
            result?;
            self.set_remediation_pause(true).await?;
            self.memory.is_out_of_service = true;

            // The hook may have taken hours, so the drain needs a new decision.
            if self.ctx.hooks.is_registered(Hook::BeforeService) {
                self.memory.has_run_hook = true;
                return Ok(Outcome::Incomplete);
            }
        }

        if !drain || self.desired.kubernetes.is_none() {
            return Ok(Outcome::Done);
        }

        let snapshot = read_snapshot_with_nodes(&self.ctx, &self.desired).await?;
        // The decision did not see a lock or a maintenance tag that has been added since.
        let is_unchanged =
            |now: &Member| now.locked == self.machine.locked && !now.is_in_maintenance;
        if !snapshot
            .machine(&self.machine.system_id)
            .is_some_and(is_unchanged)
        {
            return Ok(Outcome::Incomplete);
        }

        let since_ms = if self.is_overrunning {
            snapshot.at_ms
        } else {
            self.memory.drain_clock.advance(snapshot.at_ms)
        };
        self.drain(&snapshot, since_ms).await
    }

    /// Cordons the machine's Node, and evicts its next pods.
    async fn drain(&mut self, snapshot: &Snapshot, since_ms: Millis) -> Result<Outcome, Error> {
        let id = &self.machine.system_id;
        let Some(workers) = &snapshot.workers else {
            return Ok(Outcome::Done);
        };

        if workers.is_schedulable(id) {
            self.memory.initial_pods = None;
        }
        report_cordon(&self.report, workers, id);
        cordon_for_restart(workers, id, snapshot.at_ms).await?;
        if self.memory.initial_pods.is_none() {
            NodeEvent::DrainStarted
                .create(
                    snapshot,
                    id,
                    "Draining the node before its machine is powered off",
                )
                .await;
        }

        let drain =
            RestartDrain::read(snapshot, &self.desired, id, &mut self.memory.initial_pods).await?;
        let Some(drain) = drain else {
            return Ok(Outcome::Done);
        };

        match advance_restart_drain(&drain, since_ms).await? {
            None => Ok(Outcome::Done),
            Some(wait) if wait.is_late => Err(self.drain_timeout_error(wait)),
            Some(wait) => {
                self.memory.drain_wait = Some(wait.reason.clone());
                if wait.is_blocked && !std::mem::replace(&mut self.memory.is_drain_blocked, true) {
                    NodeEvent::DrainBlocked
                        .create(snapshot, id, &wait.reason)
                        .await;
                }
                if self.memory.last_message != wait.reason {
                    self.report
                        .report_step(format!("{}: draining: {}", self.label(), wait.reason));
                    self.memory.last_message = wait.reason;
                }
                Ok(Outcome::Incomplete)
            }
        }
    }

    fn drain_timeout_error(&self, wait: DrainWait) -> Error {
        // A repair reports the message alone, as the reason why its step has failed.
        if self.service.is_none() {
            return Error::refused(NOT_SERVICED, format!("{DRAIN_TIMED_OUT}: {}", wait.reason));
        }
        let name = self.name();
        // A cluster document does not always control the deadline.
        let hint = match self.desired.manager {
            Some(_) => wait.hint.to_owned(),
            None => format!(
                "{}; to wait longer, raise the pool's `drain_deadline_s`",
                wait.hint
            ),
        };
        Error::refused(NOT_SERVICED, format!("timed out draining {name}"))
            .with_evidence("cause", wait.reason)
            .with_evidence("state", format!("{name} is back in service"))
            .with_hint(hint)
    }

    /// Repeats a release that has failed. The machine may have kept running, and its Node may have pods again.
    async fn release_replaced_machine(&mut self) -> Result<Outcome, Error> {
        if self.drain_replaced_machine().await? == Outcome::Incomplete {
            return Ok(Outcome::Incomplete);
        }
        repeat_release_of_replaced_machine(&self.ctx, &self.desired, &self.machine, &self.report)
            .await?;
        Ok(Outcome::Done)
    }

    /// Waits for the whole drain, because a run tries this release only once. Stops if the machine must stay.
    async fn drain_replaced_machine(&mut self) -> Result<Outcome, Error> {
        let Some(api) = self.desired.kubernetes.clone() else {
            return Ok(Outcome::Done);
        };

        let started_ms = self.ctx.now_ms();
        loop {
            let id = &self.machine.system_id;
            let name = &self.intent.document;
            let mut snapshot = read_snapshot(&self.ctx, name).await?;
            observe_pause_tag(&self.ctx, &mut snapshot).await?;
            let Some(machine) = snapshot
                .retiring
                .remove(id)
                .map(|retiring| retiring.machine)
            else {
                return Ok(Outcome::Incomplete);
            };
            let is_protected = machine.locked || machine.is_in_maintenance;
            if is_paused(&self.desired, &snapshot) || is_protected {
                return Ok(Outcome::Incomplete);
            }

            snapshot.add_machine(machine, Some(annotated_owner(name, &self.machine)));
            let workers =
                read_worker_nodes(&api, &snapshot, self.desired.document.as_ref()).await?;
            if !workers.is_node_ready(id) {
                return Ok(Outcome::Done);
            }

            snapshot.workers = Some(workers);
            if self.drain(&snapshot, started_ms).await? == Outcome::Done {
                return Ok(Outcome::Done);
            }
            let interval = deadline::limit_sleep(self.ctx.watch.poll_interval());
            self.ctx.clock.sleep(interval).await;
        }
    }

    async fn fence(&self) -> Result<(), Error> {
        let snapshot = read_snapshot_with_nodes(&self.ctx, &self.desired).await?;
        let Some(workers) = &snapshot.workers else {
            return Ok(());
        };
        self.report
            .announce_minor_step(format!("{}: fencing", self.label()))
            .await;
        fence_node(&self.ctx, workers, &self.machine).await?;
        self.report.report_step(format!(
            "{}: fenced, so that its pods and volumes move",
            self.label()
        ));
        let message =
            "The BMC reports that the machine is off, so the node is tainted as out of service";
        NodeEvent::Fenced
            .create(&snapshot, &self.machine.system_id, message)
            .await;
        Ok(())
    }

    async fn start_tests(&self) -> Result<(), Error> {
        let ctx = &self.ctx;
        let tests = self
            .service
            .as_ref()
            .map_or(&self.policy.tests, |service| &service.job.tests);
        let message = format!("{}: testing ({})", self.label(), tests.join(", "));
        if self.memory.busy_action != Some(Action::StartTests) {
            self.report.announce_step(message).await;
        }
        // Otherwise MAAS would make the machine Ready once its tests pass.
        self.override_failed_tests().await?;
        let mut options = TestOptions::new().testing_scripts(tests.clone());
        if let Some(service) = &self.service {
            reserve_unassigned_ips(ctx, &self.machine, &self.report).await?;
            options.parameters.extend(service.test_parameters.clone());
        }
        annotate_auto_ips(ctx, &self.machine).await?;
        Guard::new(ctx)
            .run_tests(&self.machine, &options)
            .await
            .map(drop)
    }

    async fn return_to_service(&mut self, remove_label: bool) -> Result<Outcome, Error> {
        let ctx = &self.ctx;
        let desired = &self.desired;
        let machine = &self.machine;
        let step = self.attempt.as_ref().map(|attempt| attempt.step);
        if matches!(step, Some(Step::Redeploy | Step::Replace)) {
            return Ok(Outcome::Done);
        }

        if let Err(error) = reserve_unassigned_ips(ctx, machine, &self.report).await {
            self.report.warn(Problem::from_error(&error));
        }

        if desired.kubernetes.is_some() {
            let snapshot = read_snapshot_with_nodes(ctx, desired).await?;
            if let Some(workers) = &snapshot.workers {
                uncordon_after_restart(workers, machine, snapshot.at_ms).await?;
                report_uncordon(&self.report, workers, &machine.system_id);
                if remove_label && let Some((key, _)) = label_of(&self.policy.restart_label) {
                    remove_node_label(workers, &machine.system_id, key).await?;
                }
            }
        }
        self.set_remediation_pause(false).await?;

        let is_service = self.service.is_some();
        let has_service_hook_failed = is_service && self.memory.has_hook_failed;
        // A cancelled request undoes its hook, as it undoes its cordon. No later step would, once the machine recovers.
        let is_request_cancelled = self.attempt.as_ref().is_some_and(|attempt| {
            matches!(attempt.trigger, Trigger::User | Trigger::Label)
                && matches!(
                    attempt.phase,
                    repair::Phase::Finishing(repair::Ending::Cancelled(_))
                )
        });
        if !(self.is_healthy || is_request_cancelled) || has_service_hook_failed {
            return Ok(Outcome::Done);
        }
        match self.call_hook(Hook::AfterService).await {
            Ok(()) => {}
            Err(error) if is_service => {
                let reason = error.message().to_owned();
                self.memory.error.get_or_insert(error);
                return Ok(Outcome::Failed(reason));
            }
            Err(error) => self.report.warn(Problem::from_error(&error)),
        }
        Ok(Outcome::Done)
    }

    async fn remove_from_pool(&self) -> Result<(), Error> {
        let ctx = &self.ctx;
        let machine = &self.machine;
        let name = &self.intent.document;
        // MAAS cannot release a machine in the status Failed testing.
        self.override_failed_tests().await?;
        let Some(manager) = &self.desired.manager else {
            return Ok(());
        };
        let permit = Guard::new(ctx).permit()?;
        move_into_quarantine(ctx, machine).await?;
        manager
            .replace_machine(name, &machine.system_id, permit)
            .await
    }

    async fn call_hook(&self, hook: Hook) -> Result<(), Error> {
        call_hook_if_machine_owned(
            &self.ctx,
            &self.desired,
            &self.machine.system_id,
            hook,
            &self.report,
        )
        .await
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
