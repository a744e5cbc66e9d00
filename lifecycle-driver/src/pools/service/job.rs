//! The service job of one machine: drain it, restart or test it, and return it to service.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use futures_util::future::{Either, select};
use lifecycle_core::{Millis, duration_text, ms_of};
use maas_client::{Machine, MachineHandle, NodeStatus, PowerOffOptions, PowerState, TestOptions};
use sdk_transport::{Error, ErrorKind, WaitOptions};
use tokio::sync::Mutex;

use super::annotation::{Note, Phase, SERVICE};
use super::preflight::{is_cut, power_cut_error};
use super::{OFF_WITHIN_S, ServiceRun};
use crate::Problem;
use crate::pools::addresses;
use crate::pools::codes::{NOT_SERVICED, OTHER_PROGRAM};
use crate::pools::context::Context;
use crate::pools::execute::testing::has_passed_since;
use crate::pools::guard::Guard;
use crate::pools::hooks::Hook;
use crate::pools::nodes::drain::drain_for_service;
use crate::pools::observe::read_snapshot_with_nodes;
use crate::pools::readiness::{has_ready_signal, unready_reason_for};
use crate::pools::store::lease::{ControllerId, LEASE_MS, RENEW_INTERVAL_MS};
use crate::problem::tolerate;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::is_transient;

/// Boot time to allow if no node, port or hook signals readiness. MAAS reports Deployed before the machine has booted.
const BLIND_S: u32 = 600;
/// Maximum time for a request that was already sent to take effect.
const SENT_WITHIN_MS: Millis = 120_000;
/// Maximum time for a graceful shutdown. A machine that is still on after that keeps running.
const SHUT_DOWN_S: u32 = 1800;
/// Maximum time for the test system to power off. A machine that is still on after that has booted its installed
/// system.
const TEST_SYSTEM_OFF_S: u32 = 300;
/// Time after which a concurrent annotation write by another controller is visible.
const CLAIMED_WITHIN: Duration = Duration::from_secs(15);

pub(super) struct ServiceJob<'a> {
    pub(super) service: &'a ServiceRun<'a>,
    pub(super) ctx: &'a Context,
    pub(super) report: &'a Reporter,
    pub(super) system_id: String,
    pub(super) hostname: String,
    /// The current value of the annotation. The lock is held during writes.
    noted: Mutex<Option<Note>>,
}

impl<'a> ServiceJob<'a> {
    pub(super) fn new(service: &'a ServiceRun<'a>, system_id: String, hostname: String) -> Self {
        Self {
            service,
            ctx: service.ctx,
            report: service.report,
            system_id,
            hostname,
            noted: Mutex::default(),
        }
    }

    /// Runs the job while renewing its lease. `previous` is the record of an interrupted run to resume.
    pub(super) async fn run(&self, begun: Option<Note>) -> Result<(), Error> {
        let mut work = std::pin::pin!(self.serve(begun));
        loop {
            let pause = Duration::from_millis(RENEW_INTERVAL_MS.unsigned_abs());
            let pause = self.ctx.clock.sleep(pause);
            match select(work.as_mut(), std::pin::pin!(pause)).await {
                Either::Left((outcome, _)) => return outcome,
                Either::Right(((), _)) => self.renew().await?,
            }
        }
    }

    async fn serve(&self, begun: Option<Note>) -> Result<(), Error> {
        let name = &self.hostname;
        if let Some(note) = &begun {
            self.wait_for_other(note).await?;
            *self.noted.lock().await = begun.clone();
        }
        let working = match begun.filter(|note| note.phase == Phase::Working) {
            Some(note) => note,
            None => {
                let message = format!("taking {name} out of service");
                self.report.announce(message).await;
                self.call(Hook::BeforeService).await?;
                self.service.note_out(name, true);
                self.note(Phase::Draining, None).await?;
                self.check_claim().await?;
                self.hold(true).await?;
                if !self.service.is_silent {
                    self.drain().await?;
                }
                let boot_id = self.boot_id().await?;
                let note = self.note(Phase::Working, boot_id).await?;
                self.work().await?;
                note
            }
        };
        self.finish(&working).await?;
        if !self.come_back(&working).await? {
            self.hold(false).await?;
            return Err(self.replaced().await);
        }
        self.cordon(false).await?;
        self.hold(false).await?;
        self.service.note_out(name, false);
        self.call(Hook::AfterService).await?;
        self.note(Phase::Done, None).await?;
        self.report.step(format!("{name} is in service again"));
        Ok(())
    }

    pub(super) fn machine(&self) -> MachineHandle {
        self.ctx.maas.machine(&self.system_id)
    }

    /// Reads the machine after querying its BMC, because the power state that MAAS stores can be five minutes old.
    async fn current_machine(&self) -> Result<Machine, Error> {
        let machine = self.machine();
        machine.query_power_state().await?;
        machine.get().await
    }

    /// Calls a hook with the machine's current status, unless the machine now has another owner.
    async fn call(&self, hook: Hook) -> Result<(), Error> {
        let (snapshot, hooks) = (self.service.read_snapshot().await?, &self.ctx.hooks);
        match snapshot.member(&self.system_id) {
            Some((machine, owner)) if self.ctx.identity.owns(machine).await? => {
                let machine = snapshot.to_node_status(machine, owner);
                hooks.call(hook, &machine).await.map(drop)
            }
            _ => Ok(()),
        }
    }

    /// Suspends or resumes the cluster's own remediation of the machine.
    pub(super) async fn hold(&self, is_held: bool) -> Result<(), Error> {
        let Some(manager) = &self.service.desired.manager else {
            return Ok(());
        };
        let cluster = &self.service.desired.spec.id;
        let holder = is_held.then_some(&*self.service.program);
        let held = manager.set_remediation_hold(cluster, &self.system_id, holder);
        held.await
    }

    /// Waits until the previous controller has exited or its lease has expired. Fails if it keeps renewing the lease.
    async fn wait_for_other(&self, note: &Note) -> Result<(), Error> {
        let other = ControllerId::parse(&note.by);
        let Some(other) = other.filter(|_| note.by != self.service.program) else {
            return Ok(());
        };
        let newest_ms = AtomicI64::new(note.renewed_ms);
        let look = async || {
            if other.has_ended() {
                return Ok(ControlFlow::Break(()));
            }
            let machine = self.machine().get().await?;
            let now = Note::read(&machine.workload_annotations);
            let now_ms = now.map_or(0, |now| now.renewed_ms);
            let before_ms = newest_ms.fetch_max(now_ms, Ordering::Relaxed);
            if now_ms > before_ms && before_ms != note.renewed_ms {
                let message = format!("another program services {}, too", self.hostname);
                return Err(Error::refused(OTHER_PROGRAM, message)
                    .with_hint("wait for it, or end it and repeat this call"));
            }
            let passed_ms = self.report.now_ms().saturating_sub(now_ms.max(before_ms));
            Ok(if passed_ms < LEASE_MS {
                let name = &self.hostname;
                ControlFlow::Continue(format!("another program may still service {name}"))
            } else {
                ControlFlow::Break(())
            })
        };
        self.service.until(look).await
    }

    async fn note(&self, phase: Phase, boot_id: Option<String>) -> Result<Note, Error> {
        let mut noted = self.noted.lock().await;
        let now_ms = self.report.now_ms();
        let note = Note {
            job: self.service.job.clone(),
            phase,
            since_ms: now_ms,
            by: self.service.program.clone(),
            renewed_ms: now_ms,
            boot_id,
        };
        let marks = vec![note.written()];
        self.ctx.annotate(&self.system_id, marks).await?;
        *noted = Some(note.clone());
        Ok(note)
    }

    async fn renew(&self) -> Result<(), Error> {
        // A write in progress renews the lease anyway.
        let Ok(mut noted) = self.noted.try_lock() else {
            return Ok(());
        };
        let Some(note) = noted.as_mut() else {
            return Ok(());
        };
        note.by.clone_from(&self.service.program);
        note.renewed_ms = self.report.now_ms();
        let marks = vec![note.written()];
        match self.ctx.annotate(&self.system_id, marks).await {
            // The next renewal retries. A released machine is detected by the step that waits for it.
            Err(error) if is_transient(&error) || error.kind() == ErrorKind::StateConflict => {
                Ok(())
            }
            marked => marked,
        }
    }

    /// Powers the machine off, then starts the tests if there are any.
    async fn work(&self) -> Result<(), Error> {
        if self.service.cuts_power() {
            self.cut_power().await?;
            return match &*self.service.job.tests {
                [] => Ok(()),
                _ => self.test().await,
            };
        }
        if self.service.options.tests.is_empty() {
            let message = format!("restarting {}", self.hostname);
            self.report.announce(message).await;
            return self.ask_to_shut_down().await;
        }
        self.shut_down().await?;
        self.test().await
    }

    /// Starts the tests. MAAS cuts the power if the system is still running.
    async fn test(&self) -> Result<(), Error> {
        let job = &self.service.job;
        let message = format!("testing {}: {}", self.hostname, job.tests.join(", "));
        self.report.announce(message).await;
        let mut options = TestOptions::new().testing_scripts(job.tests.clone());
        for (script, values) in self.service.options.parameters.clone() {
            for (name, value) in values {
                options.parameters.insert(format!("{script}_{name}"), value);
            }
        }
        let machine = self.machine().get().await?;
        addresses::track(self.ctx, &machine).await?;
        let guard = Guard::new(self.ctx);
        guard.test(&machine, &options).await.map(drop)
    }

    /// Waits until the machine is off or its tests have finished. Starts again any work that an earlier call left
    /// unfinished.
    async fn finish(&self, note: &Note) -> Result<(), Error> {
        let machine = self.machine();
        if note.by != self.service.program {
            // The previous controller's last request may still take effect.
            let passed_ms = self.report.now_ms().saturating_sub(note.since_ms);
            let left_ms = SENT_WITHIN_MS.saturating_sub(passed_ms).max(0);
            let left = Duration::from_millis(left_ms.unsigned_abs());
            self.ctx.clock.sleep(left).await;
        }
        if note.job.tests.is_empty() {
            let now = self.current_machine().await?;
            // A machine that has rebooted in the meantime needs no further restart.
            let has_started = note.boot_id.is_some() && self.boot_id().await? != note.boot_id;
            if now.power_state != PowerState::Off && !has_started {
                if note.by != self.service.program {
                    self.work().await?;
                }
                self.wait_until_off(self.service.off_within_s()).await?;
            }
            return Ok(());
        }
        let mut now = machine.get().await?;
        let has_failed = now.status == NodeStatus::FailedTesting;
        if has_failed {
            // Otherwise MAAS would make the machine Ready once its tests pass.
            now = Guard::new(self.ctx).override_failed_testing(&now).await?;
        }
        addresses::reserve_released(self.ctx, &now, self.report).await?;
        if has_failed {
            // Only MAAS's test system can be running, so no shutdown is needed.
            self.test().await?;
        } else if now.status == NodeStatus::Deployed {
            let has_passed = has_passed_since(self.ctx, &self.system_id, note.since_ms);
            if !has_passed.await? {
                self.work().await?;
            }
        }
        let tested = machine.wait_tested(&WaitOptions::new()).await;
        if tested.is_ok() {
            return self.wait_for_test_system().await;
        }
        if let Err(error) = Box::pin(self.keep_addresses()).await {
            self.report.warn(Problem::from_error(&error));
        }
        tested.map(drop).map_err(|error| match error.kind() {
            ErrorKind::FailedState => error.with_hint(format!(
                "{} stays out of service; the same call tests it again and goes on once it is mended",
                self.hostname
            )),
            _ => error,
        })
    }

    /// Waits until the machine is ready and its node has rebooted. Returns false if its cluster has replaced it.
    async fn come_back(&self, note: &Note) -> Result<bool, Error> {
        let (ctx, desired, report) = (self.ctx, self.service.desired, self.report);
        let (name, since_ms) = (&self.hostname, report.now_ms());
        let check_deadline = |why: &str| {
            let within_s = self.service.back_within_s();
            if report.now_ms().saturating_sub(since_ms) < ms_of(within_s) {
                return Ok(());
            }
            let time = duration_text(within_s);
            let message = format!("{name} is not back after {time}: {why}");
            Err(Error::new(ErrorKind::FailedState, message)
                .with_hint("it stays out of service; the same call goes on once it is ready"))
        };
        loop {
            let look = async || match self.is_back(note).await? {
                ControlFlow::Break(is_kept) => Ok(ControlFlow::Break(is_kept)),
                ControlFlow::Continue(why) => {
                    check_deadline(&why)?;
                    Ok(ControlFlow::Continue(format!("waiting for {name}: {why}")))
                }
            };
            if !self.service.until(look).await? {
                return Ok(false);
            }
            let snapshot = self.service.read_snapshot().await?;
            if !has_ready_signal(ctx, desired, &snapshot, &self.system_id) {
                let time = duration_text(BLIND_S);
                let message = format!("giving {name} {time} to start: nothing says when it has");
                report.step(message);
                ctx.clock.sleep(Duration::from_secs(BLIND_S.into())).await;
            }
            // If the BMC does not respond, the stored power state is all there is.
            let power = self.machine().query_power_state().await;
            if !matches!(power, Ok(PowerState::Off)) {
                return Ok(true);
            }
            check_deadline("it powers off again")?;
        }
    }

    /// Powers the machine on if needed. Breaks with true if it is ready, or with false if its cluster has replaced it.
    /// Otherwise continues with the reason.
    async fn is_back(&self, note: &Note) -> Result<ControlFlow<bool, String>, Error> {
        let (ctx, desired) = (self.ctx, self.service.desired);
        let snapshot = read_snapshot_with_nodes(ctx, desired).await?;
        let Some((machine, owner)) = snapshot.member(&self.system_id) else {
            return Ok(match desired.manager {
                Some(_) => ControlFlow::Break(false),
                None => ControlFlow::Continue("it does not belong to these pools any more".into()),
            });
        };
        if machine.status == NodeStatus::Deployed && machine.power_state == PowerState::Off {
            Guard::new(ctx).power_on_if_off(machine).await?;
        }
        let why = unready_reason_for(ctx, desired, &snapshot, machine, owner).await;
        let workers = snapshot.workers.as_ref();
        let boot_id = workers.and_then(|workers| workers.boot_id(&self.system_id));
        let is_same_start = note.boot_id.is_some() && boot_id == note.boot_id;
        let why = why.or_else(|| is_same_start.then(|| "it has not started anew".to_owned()));
        Ok(why.map_or(ControlFlow::Break(true), ControlFlow::Continue))
    }

    async fn boot_id(&self) -> Result<Option<String>, Error> {
        let workers = self.service.read_snapshot().await?.workers;
        Ok(workers.and_then(|workers| workers.boot_id(&self.system_id)))
    }

    /// Cordons the node and disables its scale-down by the autoscaler, or reverts both.
    pub(super) async fn cordon(&self, is_out: bool) -> Result<(), Error> {
        let Some(workers) = self.service.read_snapshot().await?.workers else {
            return Ok(());
        };
        let id = &self.system_id;
        workers.set_scale_down_disabled(id, is_out).await?;
        workers.set_service_cordon(id, SERVICE, is_out).await
    }

    /// Drains the node. If the drain deadline passes, returns the machine to service and fails.
    async fn drain(&self) -> Result<(), Error> {
        self.cordon(true).await?;
        let (name, since_ms) = (&self.hostname, self.report.now_ms());
        let found = Mutex::new(None);
        let look = async || {
            let snapshot = self.service.read_snapshot().await?;
            let (desired, mut found) = (self.service.desired, found.lock().await);
            let left = drain_for_service(&snapshot, desired, &self.system_id, since_ms, &mut found);
            Ok(match left.await? {
                None => ControlFlow::Break(None),
                Some(left) if left.is_late => ControlFlow::Break(Some(left.reason)),
                Some(left) => {
                    ControlFlow::Continue(format!("{name} is not drained yet: {}", left.reason))
                }
            })
        };
        let Some(why) = self.service.until(look).await? else {
            return Ok(());
        };
        self.cordon(false).await?;
        self.hold(false).await?;
        let marks = vec![(SERVICE, String::new())];
        self.ctx.annotate(&self.system_id, marks).await?;
        self.service.note_out(name, false);
        let message = format!("{name} cannot be taken out of service: {why}");
        Err(Error::refused(NOT_SERVICED, message).with_hint(
            "it is in service again; give its pods more room, or the pool a longer `drain_deadline_s`",
        ))
    }

    /// Requests a shutdown through MAAS, or through the `shut_down` hook if MAAS could only cut the power.
    async fn ask_to_shut_down(&self) -> Result<(), Error> {
        let machine = self.current_machine().await?;
        if machine.power_state == PowerState::Off {
            return Ok(());
        }
        let (ctx, options) = (self.ctx, self.service.options);
        let name = &machine.hostname;
        let is_cut = is_cut(&machine);
        if is_cut && !ctx.hooks.has(Hook::ShutDown) && !options.allow_power_cut {
            return Err(power_cut_error(name));
        }
        self.report.announce(format!("shutting {name} down")).await;
        if is_cut && ctx.hooks.has(Hook::ShutDown) {
            return self.call(Hook::ShutDown).await;
        }
        // The response is unreliable: only the power state shows whether the shutdown worked.
        let soft = PowerOffOptions::new().stop_mode("soft");
        match Guard::new(ctx).power_off(&machine, &soft).await {
            Err(error) if may_be_in_progress(&error) => Ok(()),
            asked => asked.map(drop),
        }
    }

    async fn shut_down(&self) -> Result<(), Error> {
        self.ask_to_shut_down().await?;
        let name = &self.hostname;
        let off = self.wait_until_off(SHUT_DOWN_S).await;
        off.map_err(|error| match error.kind() {
            ErrorKind::Timeout => {
                let time = duration_text(SHUT_DOWN_S);
                let message = format!("{name} has not shut down within {time}");
                Error::new(ErrorKind::FailedState, message).with_hint(
                    "it stays out of service and keeps its power: look at its console; the same call goes on",
                )
            }
            _ => error,
        })
    }

    /// Waits until the test system has powered off, so that it is not mistaken for the installed system.
    async fn wait_for_test_system(&self) -> Result<(), Error> {
        let off = self.wait_until_off(TEST_SYSTEM_OFF_S).await;
        tolerate(&[ErrorKind::Timeout], off).map(drop)
    }

    /// Prevents MAAS from assigning the automatic addresses of a machine that failed its tests to another machine.
    async fn keep_addresses(&self) -> Result<(), Error> {
        let machine = self.machine().get().await?;
        if machine.status != NodeStatus::FailedTesting || !addresses::are_tracked(&machine) {
            return Ok(());
        }
        // A Deployed machine keeps its addresses when it powers off. A repair needs the status Failed testing to choose
        // its next step.
        if self.service.job.repair.is_none() {
            // If this fails, the addresses are reserved below.
            drop(Guard::new(self.ctx).override_failed_testing(&machine).await);
        }
        self.wait_for_test_system().await?;
        let machine = self.machine().get().await?;
        addresses::reserve_released(self.ctx, &machine, self.report).await
    }

    /// Builds the error for a machine that its cluster replaced, including the cluster's remediation limit.
    async fn replaced(&self) -> Error {
        let (name, service) = (&self.hostname, self.service);
        service.note_out(name, false);
        let snapshot = read_snapshot_with_nodes(service.ctx, service.desired).await;
        let limit = snapshot.ok().and_then(|it| it.cluster.remediation_warning);
        let limit = limit.map_or_else(String::new, |limit| format!(". {limit}"));
        let cluster = &service.desired.spec.id;
        let message = format!(
            "{cluster} has replaced {name} while it was out of service, and no further server leaves{limit}"
        );
        Error::refused(NOT_SERVICED, message).with_hint("the same call goes on with the others")
    }

    /// Fails a repair job if another controller has overwritten its annotation.
    async fn check_claim(&self) -> Result<(), Error> {
        if self.service.job.repair.is_none() {
            return Ok(());
        }
        self.ctx.clock.sleep(CLAIMED_WITHIN).await;
        let machine = self.machine().get().await?;
        let note = Note::read(&machine.workload_annotations);
        if note.is_some_and(|note| note.by == self.service.program) {
            return Ok(());
        }
        let message = format!("another program looks after {}", self.hostname);
        Err(Error::refused(OTHER_PROGRAM, message))
    }

    async fn cut_power(&self) -> Result<(), Error> {
        let machine = self.current_machine().await?;
        if machine.power_state == PowerState::Off {
            return Ok(());
        }
        let message = format!("cutting the power of {}", self.hostname);
        self.report.announce(message).await;
        let guard = Guard::new(self.ctx);
        guard.power_off(&machine, &PowerOffOptions::new()).await?;
        self.wait_until_off(OFF_WITHIN_S).await
    }

    async fn wait_until_off(&self, timeout_s: u32) -> Result<(), Error> {
        let options = WaitOptions::new().timeout(Duration::from_secs(timeout_s.into()));
        let off = self.machine().wait_power(PowerState::Off, &options).await;
        off.map(drop)
    }
}

/// Whether a power-off may still be in progress. MAAS responds once the machine is off, or fails after some minutes.
fn may_be_in_progress(error: &Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::OutcomeUnknown
            | ErrorKind::ServerError
            | ErrorKind::Timeout
            | ErrorKind::Transport
            | ErrorKind::Unavailable
    )
}
