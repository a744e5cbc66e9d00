//! One server's turn: out of service, restarted or tested, and back.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use futures_util::future::{Either, select};
use lifecycle_core::{Millis, duration_text, ms_of};
use maas_client::{Machine, MachineHandle, NodeStatus, PowerState, TestOptions};
use sdk_transport::{Error, ErrorKind, WaitOptions};
use tokio::sync::Mutex;

use super::annotation::{Note, Phase, SERVICE};
use super::call::Service;
use crate::Problem;
use crate::pools::addresses;
use crate::pools::codes::{NOT_SERVICED, OTHER_PROGRAM};
use crate::pools::driver::PoolDriver;
use crate::pools::hooks::Hook;
use crate::pools::program::Program;
use crate::pools::store::ownership::{LEASE_MS, RENEWED_AFTER_MS};
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::is_transient;

/// A server that does not come back within this time after a restart has failed.
pub(super) const START_S: u32 = 3600;

/// So long a server gets to start where neither Kubernetes nor a port nor a function says that it has. MAAS calls it Deployed before that.
const BLIND_S: u32 = 600;
/// A request that was sent has an effect within this time, or none.
const SENT_WITHIN_MS: Millis = 120_000;

pub(super) struct Turn<'a> {
    pub(super) service: &'a Service<'a>,
    /// Those of the service.
    pub(super) driver: &'a PoolDriver,
    pub(super) report: &'a Reporter,
    pub(super) system_id: String,
    pub(super) hostname: String,
    /// What stands on the server; locked while that changes.
    noted: Mutex<Option<Note>>,
}

impl<'a> Turn<'a> {
    pub(super) fn new(service: &'a Service<'a>, system_id: String, hostname: String) -> Self {
        Self {
            service,
            driver: service.driver,
            report: service.report,
            system_id,
            hostname,
            noted: Mutex::default(),
        }
    }

    /// Takes the server out of service, does what is to be done, and waits until it is back. `begun` is what an earlier call has left.
    pub(super) async fn run(&self, begun: Option<Note>) -> Result<(), Error> {
        let mut work = std::pin::pin!(self.serve(begun));
        loop {
            // Others see that somebody is at it.
            let pause = Duration::from_millis(RENEWED_AFTER_MS.unsigned_abs());
            let pause = self.driver.clock.sleep(pause);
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
                self.report
                    .announce(format!("taking {name} out of service"))
                    .await;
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
        self.driver.maas.machine(&self.system_id)
    }

    /// Reads the machine after querying its BMC, because the power state that MAAS stores can be five minutes old.
    pub(super) async fn current_machine(&self) -> Result<Machine, Error> {
        let machine = self.machine();
        machine.query_power_state().await?;
        machine.get().await
    }

    /// Calls what a program asked for, with the server as it is now, unless it belongs to somebody else by now.
    pub(super) async fn call(&self, hook: Hook) -> Result<(), Error> {
        let (seen, hooks) = (self.service.look().await?, &self.driver.hooks);
        match seen.held_machine(&self.system_id) {
            Some((machine, owner)) if self.driver.identity.owns(machine).await? => {
                let machine = seen.node_seen(machine, owner);
                hooks.call(hook, &machine).await.map(drop)
            }
            _ => Ok(()),
        }
    }

    /// Keeps others from replacing the server while it is away, or lets them look after it again.
    pub(super) async fn hold(&self, is_held: bool) -> Result<(), Error> {
        let Some(manager) = &self.service.goal.manager else {
            return Ok(());
        };
        let run = is_held.then_some(&*self.service.program);
        manager
            .set_remediation_hold(&self.service.goal.spec.id, &self.system_id, run)
            .await
    }

    /// Another program may be at it, or have ended without a word.
    async fn wait_for_other(&self, note: &Note) -> Result<(), Error> {
        let other = Program::read(&note.by);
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
        self.driver
            .mark(&self.system_id, vec![note.written()])
            .await?;
        *noted = Some(note.clone());
        Ok(note)
    }

    async fn renew(&self) -> Result<(), Error> {
        // What is being written says the same.
        let Ok(mut noted) = self.noted.try_lock() else {
            return Ok(());
        };
        let Some(note) = noted.as_mut() else {
            return Ok(());
        };
        note.by.clone_from(&self.service.program);
        note.renewed_ms = self.report.now_ms();
        let marks = vec![note.written()];
        match self.driver.mark(&self.system_id, marks).await {
            // Another time will do. One that belongs to nobody any more is noticed where it is waited for.
            Err(error) if is_transient(&error) || error.kind() == ErrorKind::StateConflict => {
                Ok(())
            }
            marked => marked,
        }
    }

    /// Begins the tests, or switches the server off and on.
    async fn work(&self) -> Result<(), Error> {
        if self.service.cuts_power() {
            self.cut_power().await?;
            return match &*self.service.job.tests {
                [] => Ok(()),
                _ => self.test().await,
            };
        }
        if self.service.options.tests.is_empty() {
            self.report
                .announce(format!("restarting {}", self.hostname))
                .await;
            return self.ask_to_shut_down().await;
        }
        self.shut_down().await?;
        self.test().await
    }

    /// Has MAAS begin the tests. It cuts the power of a system that runs.
    async fn test(&self) -> Result<(), Error> {
        let job = &self.service.job;
        let (name, tests) = (&self.hostname, job.tests.join(", "));
        self.report
            .announce(format!("testing {name}: {tests}"))
            .await;
        let mut options = TestOptions::new().testing_scripts(job.tests.clone());
        for (script, values) in self.service.options.parameters.clone() {
            for (name, value) in values {
                options.parameters.insert(format!("{script}_{name}"), value);
            }
        }
        let machine = self.machine().get().await?;
        addresses::track(self.driver, &machine).await?;
        let gate = self.driver.gate();
        gate.test(&machine, &options).await.map(drop)
    }

    /// Waits until the server is off, or its tests are over. What an earlier call began and nobody finished is begun anew.
    async fn finish(&self, note: &Note) -> Result<(), Error> {
        let machine = self.machine();
        if note.by != self.service.program {
            // What the other program sent with its last breath may still arrive.
            let passed_ms = self.report.now_ms().saturating_sub(note.since_ms);
            let left_ms = SENT_WITHIN_MS.saturating_sub(passed_ms).max(0);
            let left = Duration::from_millis(left_ms.unsigned_abs());
            self.driver.clock.sleep(left).await;
        }
        if note.job.tests.is_empty() {
            let now = self.current_machine().await?;
            // One that has started since needs nothing more.
            let has_started = note.boot_id.is_some() && self.boot_id().await? != note.boot_id;
            if now.power_state != PowerState::Off && !has_started {
                if note.by != self.service.program {
                    self.work().await?;
                }
                machine
                    .wait_power(PowerState::Off, &within(self.service.off_within_s()))
                    .await?;
            }
            return Ok(());
        }
        let mut now = machine.get().await?;
        let has_failed = now.status == NodeStatus::FailedTesting;
        if has_failed {
            // Otherwise MAAS would make the machine Ready once its tests pass.
            now = self.driver.gate().override_failed_testing(&now).await?;
        }
        addresses::secure(self.driver, &now, self.report).await?;
        if has_failed {
            // Only MAAS's test system can be running, so no shutdown is needed.
            self.test().await?;
        } else if now.status == NodeStatus::Deployed {
            let has_passed = self.driver.has_passed_since(&self.system_id, note.since_ms);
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

    /// Waits until the machine runs, and Kubernetes knows that it has rebooted. Returns whether its cluster keeps it.
    async fn come_back(&self, note: &Note) -> Result<bool, Error> {
        let (driver, goal, report) = (self.driver, self.service.goal, self.report);
        let (name, since_ms) = (&self.hostname, report.now_ms());
        let check_deadline = |why: &str| {
            let within_s = self.service.back_within_s();
            if report.now_ms().saturating_sub(since_ms) < ms_of(within_s) {
                return Ok(());
            }
            let message = format!(
                "{name} is not back after {}: {why}",
                duration_text(within_s)
            );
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
            let seen = self.service.look().await?;
            if !driver.can_tell(goal, &seen, &self.system_id) {
                let time = duration_text(BLIND_S);
                report.step(format!(
                    "giving {name} {time} to start: nothing says when it has"
                ));
                driver
                    .clock
                    .sleep(Duration::from_secs(BLIND_S.into()))
                    .await;
            }
            // If the BMC does not respond, the stored power state is all there is.
            let power = self.machine().query_power_state().await;
            if !matches!(power, Ok(PowerState::Off)) {
                return Ok(true);
            }
            check_deadline("it powers off again")?;
        }
    }

    /// Whether the server is back, and its cluster keeps it; or what it lacks.
    async fn is_back(&self, note: &Note) -> Result<ControlFlow<bool, String>, Error> {
        let (driver, goal) = (self.driver, self.service.goal);
        let seen = driver.look_with_workers(goal).await?;
        let Some((machine, owner)) = seen.held_machine(&self.system_id) else {
            return Ok(match goal.manager {
                Some(_) => ControlFlow::Break(false),
                None => ControlFlow::Continue("it does not belong to these pools any more".into()),
            });
        };
        if machine.status == NodeStatus::Deployed && machine.power_state == PowerState::Off {
            driver.gate().power_on_if_off(machine).await?;
        }
        let why = driver.why_unready(goal, &seen, machine, owner).await;
        let workers = seen.workers.as_ref();
        let boot_id = workers.and_then(|workers| workers.boot_id(&self.system_id));
        let is_same_start = note.boot_id.is_some() && boot_id == note.boot_id;
        let why = why.or_else(|| is_same_start.then(|| "it has not started anew".to_owned()));
        Ok(why.map_or(ControlFlow::Break(true), ControlFlow::Continue))
    }

    async fn boot_id(&self) -> Result<Option<String>, Error> {
        let workers = self.service.look().await?.workers;
        Ok(workers.and_then(|workers| workers.boot_id(&self.system_id)))
    }

    /// Has the scheduler and the autoscaler leave the node out, or count on it again.
    pub(super) async fn cordon(&self, is_out: bool) -> Result<(), Error> {
        let Some(workers) = self.service.look().await?.workers else {
            return Ok(());
        };
        workers.keep_node(&self.system_id, is_out).await?;
        workers.set_out(&self.system_id, SERVICE, is_out).await
    }

    /// Has all pods leave that can. A budget that does not allow it in time puts the server back into service.
    async fn drain(&self) -> Result<(), Error> {
        self.cordon(true).await?;
        let (name, since_ms) = (&self.hostname, self.report.now_ms());
        let found = Mutex::new(None);
        let look = async || {
            let seen = self.service.look().await?;
            let (goal, mut found) = (self.service.goal, found.lock().await);
            let left = seen.what_stays(goal, &self.system_id, since_ms, &mut found);
            Ok(match left.await? {
                None => ControlFlow::Break(None),
                Some(left) if left.is_late => ControlFlow::Break(Some(left.why)),
                Some(left) => {
                    ControlFlow::Continue(format!("{name} is not drained yet: {}", left.why))
                }
            })
        };
        let Some(why) = self.service.until(look).await? else {
            return Ok(());
        };
        self.cordon(false).await?;
        self.hold(false).await?;
        let marks = vec![(SERVICE, String::new())];
        self.driver.mark(&self.system_id, marks).await?;
        self.service.note_out(name, false);
        let message = format!("{name} cannot be taken out of service: {why}");
        Err(Error::refused(NOT_SERVICED, message).with_hint(
            "it is in service again; give its pods more room, or the pool a longer `drain_deadline_s`",
        ))
    }
}

pub(super) fn within(seconds: u32) -> WaitOptions {
    WaitOptions::new().timeout(Duration::from_secs(seconds.into()))
}
