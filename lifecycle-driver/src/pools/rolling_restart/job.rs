//! The service job of one machine: drain it, restart or test it, and return it to service.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use futures_util::future::{Either, select};
use lifecycle_core::{Millis, duration_text, ms_of};
use maas_client::{Machine, MachineHandle, NodeStatus, PowerOffOptions, PowerState, TestOptions};
use sdk_transport::{Error, ErrorKind, Suggestion::Retry, WaitOptions, message};
use tokio::sync::Mutex;

use super::annotation::{JobProgress, Phase, SERVICE};
use super::preflight::{PendingJob, hard_power_off_error, needs_hard_power_off};
use super::{RESTART_TIMEOUT_S, ServiceRun, clear_job_annotation};
use crate::pools::auto_ips;
use crate::pools::context::Context;
use crate::pools::error_codes::{NOT_SERVICED, OTHER_PROGRAM};
use crate::pools::execute::hardware_tests::has_passed_tests_since;
use crate::pools::guarded_requests::Guard;
use crate::pools::hooks::Hook;
use crate::pools::nodes::ambiguity::find_ambiguity;
use crate::pools::nodes::ambiguous_match::Ambiguity;
use crate::pools::nodes::drain::drain_before_restart;
use crate::pools::observe::read_snapshot_with_nodes;
use crate::pools::readiness::{has_readiness_check, machine_unready_reason};
use crate::pools::snapshot::Snapshot;
use crate::pools::store::lease::{ControllerId, LEASE_MS, RENEW_INTERVAL_MS};
use crate::problem::{Problem, ignore_error_kinds};
use crate::reconcile::{Reporter, is_transient};

/// Boot time to allow if no node, port or hook signals readiness. MAAS reports Deployed before the machine has booted.
const BOOT_GRACE_S: u32 = 600;
/// Maximum time for a request that was already sent to take effect.
const REQUEST_SETTLE_MS: Millis = 120_000;
/// Maximum time for a graceful shutdown. A machine that is still on after that keeps running.
const SHUTDOWN_TIMEOUT_S: u32 = 1800;
/// Maximum time for the test system to power off. A machine that stays on has booted its installed system.
const TEST_SYSTEM_OFF_S: u32 = 300;

pub(super) struct ServiceJob<'a> {
    service: &'a ServiceRun<'a>,
    ctx: &'a Context,
    report: &'a Reporter,
    system_id: String,
    hostname: String,
    /// The hostname and the pool, for progress lines.
    label: String,
    /// The current value of the annotation. The lock is held during writes.
    current_record: Mutex<Option<JobProgress>>,
}

impl<'a> ServiceJob<'a> {
    pub(super) fn new(service: &'a ServiceRun<'a>, pending: &PendingJob) -> Self {
        Self {
            service,
            ctx: service.ctx,
            report: service.report,
            system_id: pending.system_id.clone(),
            hostname: pending.hostname.clone(),
            label: pending.label.clone(),
            current_record: Mutex::default(),
        }
    }

    /// Runs the job while renewing its lease. `previous` is the progress of an interrupted run to resume.
    pub(super) async fn run(&self, previous: Option<JobProgress>) -> Result<(), Error> {
        let mut work = std::pin::pin!(self.run_phases(previous));
        loop {
            let pause = Duration::from_millis(RENEW_INTERVAL_MS.unsigned_abs());
            let pause = self.ctx.clock.sleep(pause);
            match select(work.as_mut(), std::pin::pin!(pause)).await {
                Either::Left((outcome, _)) => return outcome,
                Either::Right(((), _)) => self.renew_lease().await?,
            }
        }
    }

    async fn run_phases(&self, previous: Option<JobProgress>) -> Result<(), Error> {
        let name = &self.hostname;
        if let Some(record) = &previous {
            self.wait_for_lease_expiry(record).await?;
            *self.current_record.lock().await = previous.clone();
        }
        let working = match previous.filter(|record| record.phase == Phase::Working) {
            Some(record) => record,
            None => {
                let message = format!("{}: taking out of service", self.label);
                self.report.announce_minor_step(message).await;
                self.call_hook(Hook::BeforeService).await?;
                self.service.set_out_of_service(name, true);
                self.save_job_phase(Phase::Draining, None).await?;
                self.set_remediation_pause(true).await?;
                self.drain().await?;
                let boot_id = self.boot_id().await?;
                let record = self.save_job_phase(Phase::Working, boot_id).await?;
                self.start_restart_or_tests().await?;
                record
            }
        };
        self.wait_for_restart_or_tests(&working).await?;
        if !self.wait_until_ready(&working).await? {
            self.set_remediation_pause(false).await?;
            return Err(self.machine_replaced_error().await);
        }
        self.set_cordoned(false).await?;
        self.set_remediation_pause(false).await?;
        self.service.set_out_of_service(name, false);
        self.call_hook(Hook::AfterService).await?;
        self.save_job_phase(Phase::Done, None).await?;
        self.report
            .report_step(format!("{}: back in service", self.label));
        Ok(())
    }

    fn maas_handle(&self) -> MachineHandle {
        self.ctx.maas.machine(&self.system_id)
    }

    async fn call_hook(&self, hook: Hook) -> Result<(), Error> {
        let snapshot = self.service.read_snapshot().await?;
        call_hook_if_machine_owned(self.ctx, &snapshot, &self.system_id, hook).await
    }

    async fn set_remediation_pause(&self, is_held: bool) -> Result<(), Error> {
        let Some(manager) = &self.service.desired.manager else {
            return Ok(());
        };
        let cluster = &self.service.desired.spec.id;
        let holder = is_held.then_some(&*self.service.holder);
        let held = manager.set_remediation_pause(cluster, &self.system_id, holder);
        held.await
    }

    /// Waits until the previous controller has exited or its lease has expired. Fails if it keeps renewing the lease.
    async fn wait_for_lease_expiry(&self, record: &JobProgress) -> Result<(), Error> {
        let other = ControllerId::parse(&record.holder);
        let Some(other) = other.filter(|_| record.holder != self.service.holder) else {
            return Ok(());
        };
        let (name, newest_ms) = (&self.hostname, AtomicI64::new(record.renewed_ms));
        let poll = async || {
            if other.has_ended_locally() {
                return Ok(ControlFlow::Break(()));
            }
            let machine = self.maas_handle().get().await?;
            let current = JobProgress::parse(&machine.workload_annotations);
            let renewed_ms = current.map_or(0, |current| current.renewed_ms);
            let before_ms = newest_ms.fetch_max(renewed_ms, Ordering::Relaxed);
            if renewed_ms > before_ms && before_ms != record.renewed_ms {
                let message = format!("another process is restarting or testing {name}");
                return Err(Error::refused(OTHER_PROGRAM, message)
                    .with_evidence("process", &other.instance)
                    .with_hint(message![
                        "wait for that process, or stop it and repeat ",
                        Retry
                    ]));
            }
            let latest_ms = renewed_ms.max(before_ms);
            if self.report.now_ms().saturating_sub(latest_ms) >= LEASE_MS {
                return Ok(ControlFlow::Break(()));
            }
            let reason = format!(
                "{}: waiting for another process's lease to expire",
                self.label
            );
            Ok(ControlFlow::Continue(reason))
        };
        self.service.poll_until(poll).await
    }

    async fn save_job_phase(
        &self,
        phase: Phase,
        boot_id: Option<String>,
    ) -> Result<JobProgress, Error> {
        let mut current_record = self.current_record.lock().await;
        let now_ms = self.report.now_ms();
        let record = JobProgress {
            job: self.service.job.clone(),
            phase,
            since_ms: now_ms,
            holder: self.service.holder.clone(),
            renewed_ms: now_ms,
            boot_id,
        };
        let annotations = vec![record.to_annotation()];
        self.ctx
            .annotate_machine(&self.system_id, annotations)
            .await?;
        *current_record = Some(record.clone());
        Ok(record)
    }

    async fn renew_lease(&self) -> Result<(), Error> {
        // A write in progress renews the lease anyway.
        let Ok(mut current_record) = self.current_record.try_lock() else {
            return Ok(());
        };
        let Some(record) = current_record.as_mut() else {
            return Ok(());
        };
        record.holder.clone_from(&self.service.holder);
        record.renewed_ms = self.report.now_ms();
        let annotations = vec![record.to_annotation()];
        match self
            .ctx
            .annotate_machine(&self.system_id, annotations)
            .await
        {
            // The next renewal retries. A released machine is detected by the step that waits for it.
            Err(error) if is_transient(&error) || error.kind() == ErrorKind::StateConflict => {
                Ok(())
            }
            result => result,
        }
    }

    /// Powers the machine off, then starts the tests if there are any.
    async fn start_restart_or_tests(&self) -> Result<(), Error> {
        if self.service.options.tests.is_empty() {
            let message = format!("{}: restarting", self.label);
            self.report.announce_step(message).await;
            return self.request_shutdown().await;
        }
        self.shut_down().await?;
        self.start_tests().await
    }

    /// Starts the tests. MAAS cuts the power if the system is still running.
    async fn start_tests(&self) -> Result<(), Error> {
        let tests = &self.service.job.tests;
        let message = format!("{}: testing ({})", self.label, tests.join(", "));
        self.report.announce_step(message).await;
        let mut options = TestOptions::new().testing_scripts(tests.clone());
        for (script, values) in self.service.options.parameters.clone() {
            for (name, value) in values {
                options.parameters.insert(format!("{script}_{name}"), value);
            }
        }
        let machine = self.maas_handle().get().await?;
        auto_ips::annotate_auto_ips(self.ctx, &machine).await?;
        let guard = Guard::new(self.ctx);
        guard.run_tests(&machine, &options).await.map(drop)
    }

    /// Waits until the machine is off or its tests have finished. Restarts work that an earlier call left unfinished.
    async fn wait_for_restart_or_tests(&self, record: &JobProgress) -> Result<(), Error> {
        let (machine, is_resumed) = (self.maas_handle(), record.holder != self.service.holder);
        if is_resumed {
            // The previous controller's last request may still take effect.
            let elapsed_ms = self.report.now_ms().saturating_sub(record.since_ms);
            let remaining_ms = REQUEST_SETTLE_MS.saturating_sub(elapsed_ms).max(0);
            let remaining = Duration::from_millis(remaining_ms.unsigned_abs());
            self.ctx.clock.sleep(remaining).await;
        }
        if record.job.tests.is_empty() {
            let current = refresh_machine_power_state(&machine).await?;
            // A machine that has rebooted in the meantime needs no further restart.
            let has_rebooted = record.boot_id.is_some() && self.boot_id().await? != record.boot_id;
            if current.power_state != PowerState::Off && !has_rebooted {
                if is_resumed {
                    self.start_restart_or_tests().await?;
                }
                self.wait_until_off(RESTART_TIMEOUT_S).await?;
            }
            return Ok(());
        }
        let mut current = machine.get().await?;
        let has_failed = current.status == NodeStatus::FailedTesting;
        if has_failed {
            // Otherwise MAAS would make the machine Ready once its tests pass.
            let guard = Guard::new(self.ctx);
            current = guard.override_failed_testing(&current).await?;
        }
        auto_ips::reserve_unassigned_ips(self.ctx, &current, self.report).await?;
        if has_failed {
            // Only MAAS's test system can be running, so no shutdown is needed.
            self.start_tests().await?;
        } else if current.status == NodeStatus::Deployed {
            let has_passed = has_passed_tests_since(self.ctx, &self.system_id, record.since_ms);
            if !has_passed.await? {
                self.start_restart_or_tests().await?;
            }
        }
        let tested = machine.wait_tested(&WaitOptions::new()).await;
        if tested.is_ok() {
            return self.wait_for_post_test_power_off().await;
        }
        if let Err(error) = Box::pin(self.reserve_ips_after_failed_test()).await {
            self.report.warn(Problem::from_error(&error));
        }
        tested.map(drop).map_err(|error| match error.kind() {
            ErrorKind::FailedState => error
                .with_evidence("state", format!("{} remains out of service", self.hostname))
                .with_hint(message![
                    "fix the machine, then repeat ",
                    Retry,
                    " to retest it"
                ]),
            _ => error,
        })
    }

    /// Waits until the machine is ready and its node has rebooted. Returns false if its cluster has replaced it.
    async fn wait_until_ready(&self, record: &JobProgress) -> Result<bool, Error> {
        let (ctx, desired, report) = (self.ctx, self.service.desired, self.report);
        let (name, since_ms) = (&self.hostname, report.now_ms());
        let check_deadline = |reason: &str| {
            if report.now_ms().saturating_sub(since_ms) < ms_of(RESTART_TIMEOUT_S) {
                return Ok(());
            }
            let time = duration_text(RESTART_TIMEOUT_S);
            let message = format!("{name} did not become ready within {time}");
            Err(Error::new(ErrorKind::FailedState, message)
                .with_evidence("cause", reason)
                .with_evidence("state", format!("{name} remains out of service"))
                .with_hint(message!["fix the machine, then repeat ", Retry]))
        };
        loop {
            let poll = async || match self.poll_ready(record).await? {
                ControlFlow::Break(is_member) => Ok(ControlFlow::Break(is_member)),
                ControlFlow::Continue(reason) => {
                    check_deadline(&reason)?;
                    let message = format!("{}: not ready: {reason}", self.label);
                    Ok(ControlFlow::Continue(message))
                }
            };
            if !self.service.poll_until(poll).await? {
                return Ok(false);
            }
            let snapshot = self.service.read_snapshot().await?;
            if !has_readiness_check(ctx, desired, &snapshot, &self.system_id) {
                let time = duration_text(BOOT_GRACE_S);
                let label = &self.label;
                report.report_step(format!(
                    "{label}: waiting {time} for boot (no ready check is configured)"
                ));
                let grace = Duration::from_secs(BOOT_GRACE_S.into());
                ctx.clock.sleep(grace).await;
            }
            // If the BMC does not respond, the stored power state is all there is.
            let power = self.maas_handle().query_power_state().await;
            if !matches!(power, Ok(PowerState::Off)) {
                return Ok(true);
            }
            check_deadline("the machine keeps powering off")?;
        }
    }

    /// Powers the machine on if needed. Breaks with true if it is ready, or with false if its cluster has replaced it.
    /// Otherwise continues with the reason.
    async fn poll_ready(&self, record: &JobProgress) -> Result<ControlFlow<bool, String>, Error> {
        let (ctx, desired) = (self.ctx, self.service.desired);
        let snapshot = read_snapshot_with_nodes(ctx, desired).await?;
        let Some((machine, owner)) = snapshot.member(&self.system_id) else {
            return Ok(match desired.manager {
                Some(_) => ControlFlow::Break(false),
                None => ControlFlow::Continue("no longer a member of its pool".into()),
            });
        };
        if machine.status == NodeStatus::Deployed && machine.power_state == PowerState::Off {
            Guard::new(ctx).power_on_if_off(machine).await?;
        }
        let reason = machine_unready_reason(ctx, desired, &snapshot, machine, owner).await;
        // Without a certain Node, no boot ID shows that the machine is back.
        let reason =
            reason.or_else(|| find_ambiguity(&snapshot, &self.system_id).map(Ambiguity::state));
        let workers = snapshot.workers.as_ref();
        let boot_id = workers.and_then(|workers| workers.boot_id(&self.system_id));
        let is_same_boot = record.boot_id.is_some() && boot_id == record.boot_id;
        let reason =
            reason.or_else(|| is_same_boot.then(|| "the node has not rebooted yet".to_owned()));
        Ok(reason.map_or(ControlFlow::Break(true), ControlFlow::Continue))
    }

    async fn boot_id(&self) -> Result<Option<String>, Error> {
        let workers = self.service.read_snapshot().await?.workers;
        Ok(workers.and_then(|workers| workers.boot_id(&self.system_id)))
    }

    async fn set_cordoned(&self, is_cordoned: bool) -> Result<(), Error> {
        let snapshot = self.service.read_snapshot().await?;
        set_node_cordon_for_restart(&snapshot, &self.system_id, is_cordoned).await
    }

    /// Drains the node. If the drain deadline passes, returns the machine to service and fails.
    async fn drain(&self) -> Result<(), Error> {
        self.set_cordoned(true).await?;
        let (id, name, since_ms) = (&self.system_id, &self.hostname, self.report.now_ms());
        let pod_rules = Mutex::new(None);
        let poll = async || {
            let snapshot = self.service.read_snapshot().await?;
            let (desired, mut rules) = (self.service.desired, pod_rules.lock().await);
            let drain = drain_before_restart(&snapshot, desired, id, since_ms, &mut rules);
            Ok(match drain.await? {
                None => ControlFlow::Break(None),
                Some(drain) if drain.is_late => ControlFlow::Break(Some(drain.reason)),
                Some(drain) => {
                    ControlFlow::Continue(format!("{}: draining: {}", self.label, drain.reason))
                }
            })
        };
        let Some(reason) = self.service.poll_until(poll).await? else {
            return Ok(());
        };
        self.set_cordoned(false).await?;
        self.set_remediation_pause(false).await?;
        clear_job_annotation(self.ctx, id).await?;
        self.service.set_out_of_service(name, false);
        // A cluster document does not always control the deadline.
        let hint = match self.service.desired.manager {
            Some(_) => "make room for the pods on other nodes, or relax their PodDisruptionBudget",
            None => "make room for the pods on other nodes, or raise the pool's `drain_deadline_s`",
        };
        Err(
            Error::refused(NOT_SERVICED, format!("timed out draining {name}"))
                .with_evidence("cause", reason)
                .with_evidence("state", format!("{name} is back in service"))
                .with_hint(hint),
        )
    }

    async fn request_shutdown(&self) -> Result<(), Error> {
        let (service, may_cut_power) = (self.service, self.service.options.allow_power_cut);
        request_shutdown(
            self.ctx,
            service.read_snapshot(),
            &self.system_id,
            &self.label,
            may_cut_power,
            self.report,
        )
        .await
    }

    async fn shut_down(&self) -> Result<(), Error> {
        self.request_shutdown().await?;
        let name = &self.hostname;
        let off = self.wait_until_off(SHUTDOWN_TIMEOUT_S).await;
        off.map_err(|error| match error.kind() {
            ErrorKind::Timeout => {
                let time = duration_text(SHUTDOWN_TIMEOUT_S);
                let message = format!("{name} did not shut down within {time}");
                Error::new(ErrorKind::FailedState, message)
                    .with_evidence(
                        "state",
                        format!("{name} remains powered on and out of service"),
                    )
                    .with_hint(message!["check the machine's console, then repeat ", Retry])
            }
            _ => error,
        })
    }

    /// Waits until the test system has powered off, so that it is not mistaken for the installed system.
    async fn wait_for_post_test_power_off(&self) -> Result<(), Error> {
        let off = self.wait_until_off(TEST_SYSTEM_OFF_S).await;
        ignore_error_kinds(&[ErrorKind::Timeout], off).map(drop)
    }

    /// Prevents MAAS from assigning the automatic addresses of a machine that failed its tests to another machine.
    async fn reserve_ips_after_failed_test(&self) -> Result<(), Error> {
        let machine = self.maas_handle().get().await?;
        if machine.status != NodeStatus::FailedTesting || !auto_ips::has_ip_annotation(&machine) {
            return Ok(());
        }
        // A Deployed machine keeps its addresses when it powers off. If this fails, the addresses are reserved below.
        drop(Guard::new(self.ctx).override_failed_testing(&machine).await);
        self.wait_for_post_test_power_off().await?;
        let machine = self.maas_handle().get().await?;
        auto_ips::reserve_unassigned_ips(self.ctx, &machine, self.report).await
    }

    /// Builds the error for a machine that its cluster replaced, including the cluster's remediation limit.
    async fn machine_replaced_error(&self) -> Error {
        let (name, service) = (&self.hostname, self.service);
        service.set_out_of_service(name, false);
        let snapshot = read_snapshot_with_nodes(service.ctx, service.desired).await;
        let limit = snapshot.ok().and_then(|it| it.cluster.remediation_warning);
        let cluster = &service.desired.spec.id;
        let message = format!("cluster \"{cluster}\" replaced {name} while it was out of service");
        Error::refused(NOT_SERVICED, message)
            .with_evidence("cause", limit.unwrap_or_default())
            .with_hint(message![
                "repeat ",
                Retry,
                " to continue with the remaining machines"
            ])
    }

    async fn wait_until_off(&self, timeout_s: u32) -> Result<(), Error> {
        let options = WaitOptions::new().timeout(Duration::from_secs(timeout_s.into()));
        let off = self
            .maas_handle()
            .wait_power(PowerState::Off, &options)
            .await;
        off.map(drop)
    }
}

/// Reads a machine after querying its BMC, because the power state that MAAS stores can be five minutes old.
async fn refresh_machine_power_state(machine: &MachineHandle) -> Result<Machine, Error> {
    machine.query_power_state().await?;
    machine.get().await
}

/// Calls a hook with the machine's current status, unless the machine now has another owner.
pub(crate) async fn call_hook_if_machine_owned(
    ctx: &Context,
    snapshot: &Snapshot,
    system_id: &str,
    hook: Hook,
) -> Result<(), Error> {
    match snapshot.member(system_id) {
        Some((machine, owner)) if ctx.identity.owns(machine).await? => ctx
            .hooks
            .call(hook, &snapshot.to_node_status(machine, owner))
            .await
            .map(drop),
        _ => Ok(()),
    }
}

/// Cordons a machine's node and disables its scale-down by the autoscaler, or reverts both.
pub(crate) async fn set_node_cordon_for_restart(
    snapshot: &Snapshot,
    system_id: &str,
    is_cordoned: bool,
) -> Result<(), Error> {
    let Some(workers) = &snapshot.workers else {
        return Ok(());
    };
    workers
        .set_scale_down_disabled(system_id, is_cordoned)
        .await?;
    workers
        .set_restart_cordon(system_id, SERVICE, is_cordoned)
        .await
}

/// Requests a shutdown through MAAS, or through the `shut_down` hook if MAAS could only cut the power. `snapshot` is
/// awaited only for the hook.
pub(crate) async fn request_shutdown(
    ctx: &Context,
    snapshot: impl Future<Output = Result<Snapshot, Error>>,
    system_id: &str,
    label: &str,
    may_cut_power: bool,
    report: &Reporter,
) -> Result<(), Error> {
    let machine = refresh_machine_power_state(&ctx.maas.machine(system_id)).await?;
    if machine.power_state == PowerState::Off {
        return Ok(());
    }
    let (name, has_hook) = (&machine.hostname, ctx.hooks.is_registered(Hook::ShutDown));
    if needs_hard_power_off(&machine) && !has_hook && !may_cut_power {
        return Err(hard_power_off_error(name));
    }
    report
        .announce_step(format!("{label}: shutting down"))
        .await;
    if needs_hard_power_off(&machine) && has_hook {
        return call_hook_if_machine_owned(ctx, &snapshot.await?, system_id, Hook::ShutDown).await;
    }
    // The response is unreliable: only the power state shows whether the shutdown worked.
    let soft = PowerOffOptions::new().stop_mode("soft");
    match Guard::new(ctx).power_off(&machine, &soft).await {
        Err(error) if may_power_off_despite_error(&error) => Ok(()),
        result => result.map(drop),
    }
}

/// Whether a power-off may still be in progress. MAAS responds once the machine is off, or fails after some minutes.
fn may_power_off_despite_error(error: &Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::OutcomeUnknown
            | ErrorKind::ServerError
            | ErrorKind::Timeout
            | ErrorKind::Transport
            | ErrorKind::Unavailable
    )
}
