//! Waits for a machine to reach a status.

use std::{
    future::Future,
    sync::atomic::{AtomicBool, Ordering},
    time::Duration,
};

use sdk_transport::{
    Error, ErrorKind, Observation, Suggestion, WaitOptions, definition::calls, message, warning,
};
use tokio::sync::Mutex;

use super::tracker::{MachineTracker, Sighting};
use super::{Diagnosis, Machine, MachineHandle, NodeStatus, PowerState};
use crate::failure::is_gone;
use crate::{ScriptResultParts, ScriptStatus};

/// The timeout for the slowest operations: erasing a large disk, and burn-in tests.
pub(crate) const SLOW_OPERATION_TIMEOUT: Duration = Duration::from_secs(2 * 24 * 3600);

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(3600);

/// Whether a status completes, continues or fails a wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Verdict {
    Reached,
    Pending,
    Failed,
}

/// What a wait is for, apart from the status.
#[derive(Clone, Copy)]
struct Goal<'a> {
    /// Such as `deployed`.
    name: &'a str,
    /// What it means that the machine was released and allocated again. With `Pending`, the status still decides.
    if_reallocated: Verdict,
    /// The machine as it was before the wait.
    earlier: Option<&'a Machine>,
}

impl<'a> Goal<'a> {
    const fn new(name: &'a str, if_reallocated: Verdict) -> Self {
        Self {
            name,
            if_reallocated,
            earlier: None,
        }
    }

    const fn after(self, earlier: Option<&'a Machine>) -> Self {
        Self { earlier, ..self }
    }
}

#[calls(noun = "machine", part = "wait")]
impl MachineHandle {
    /// Waits until the machine is Deployed.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from MAAS, if the deployment failed or was
    /// aborted, or the machine is released. [`Timeout`](crate::ErrorKind::Timeout), with the last status, if the
    /// wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if the wait is cancelled. Also the errors of
    /// [`MachineHandle::get`].
    pub async fn wait_deployed(&self, options: &WaitOptions) -> Result<Machine, Error> {
        self.wait_for_deployment(None, options).await
    }

    /// Waits until the machine is Ready, for example after commissioning.
    ///
    /// # Errors
    /// The same errors as [`MachineHandle::wait_deployed`].
    pub async fn wait_ready(&self, options: &WaitOptions) -> Result<Machine, Error> {
        self.wait_for_verdict(Goal::new("ready", Verdict::Pending), options, |status| {
            status_verdict(status, NodeStatus::Ready)
        })
        .await
    }

    /// Waits until commissioning and hardware tests have finished. The machine is then Ready or back in its previous
    /// status. The default timeout is 2 days, because MAAS enforces a time limit on each script.
    ///
    /// # Errors
    /// The same errors as [`MachineHandle::wait_deployed`]. The message names the failed tests and includes their last
    /// lines of output. The wait also fails if the commissioning or the tests were aborted.
    pub async fn wait_tested(&self, options: &WaitOptions) -> Result<Machine, Error> {
        let mut options = options.clone();
        options.timeout = options.timeout.or(Some(SLOW_OPERATION_TIMEOUT));
        let machine = self
            .wait_for_verdict(
                Goal::new("tested", Verdict::Pending),
                &options,
                test_verdict,
            )
            .await?;
        Box::pin(self.check_not_aborted(&machine)).await?;
        Ok(machine)
    }

    /// An abort returns the machine to its previous status, as passed tests do, and `testing_status` omits aborted scripts.
    async fn check_not_aborted(&self, machine: &Machine) -> Result<(), Error> {
        let latest = machine
            .current_testing_result_id
            .max(machine.current_commissioning_result_id);
        let Some(id) = latest else {
            return Ok(());
        };

        let hostname = &machine.hostname;
        let results = self.client.script_results(&machine.system_id);
        match results.get(id, &ScriptResultParts::new()).await {
            Ok(set) if set.status == ScriptStatus::Aborted => {
                let aborted = set
                    .results
                    .iter()
                    .filter(|it| it.status == ScriptStatus::Aborted);
                let names: Vec<&str> = aborted.map(|result| &*result.name).collect();
                let message =
                    format!("the scripts of {hostname} were aborted before they had passed");
                Err(Error::new(ErrorKind::FailedState, message)
                    .with_evidence("aborted", names.join(", "))
                    .with_hint("start the commissioning or the tests again")
                    .with_operation("machine.wait"))
            }
            Ok(_) => Ok(()),
            Err(error) if matches!(error.kind(), ErrorKind::Forbidden | ErrorKind::NotFound) => {
                let cause = error.message();
                warning::warn(&format!(
                    "cannot check whether the tests of {hostname} were aborted: {cause}"
                ));
                Ok(())
            }
            Err(error) => Err(error),
        }
    }

    /// Waits until the machine has been released. Another user may have allocated it again by then. Returns `None` if
    /// MAAS then hides the machine, or has deleted it, as happens to a VM that MAAS composed for the allocation. While
    /// disks are being erased, the default timeout is 2 days.
    ///
    /// # Errors
    /// The same errors as [`MachineHandle::wait_deployed`].
    pub async fn wait_released(&self, options: &WaitOptions) -> Result<Option<Machine>, Error> {
        self.wait_for_release(None, options).await
    }

    /// Waits until the machine has the given status.
    ///
    /// # Errors
    /// The same errors as [`MachineHandle::wait_deployed`]. The wait also fails on any other failure status, and on
    /// Broken or Missing.
    pub async fn wait_status(
        &self,
        status: NodeStatus,
        options: &WaitOptions,
    ) -> Result<Machine, Error> {
        self.wait_for_verdict(Goal::new(status.name(), Verdict::Pending), options, |now| {
            status_verdict(now, status)
        })
        .await
    }

    /// Waits until the machine reaches the given power state. Each poll queries the BMC.
    ///
    /// # Errors
    /// [`Timeout`](crate::ErrorKind::Timeout), with the last power state, if the wait times out.
    /// [`Cancelled`](crate::ErrorKind::Cancelled) if the wait is cancelled.
    /// [`FailedState`](crate::ErrorKind::FailedState) if the power type is `manual`. Also the errors of
    /// [`MachineHandle::query_power_state`].
    pub async fn wait_power(
        &self,
        state: PowerState,
        options: &WaitOptions,
    ) -> Result<PowerState, Error> {
        let subject = format!("{} {}", self.system_id.describe(), state);
        let poll = || async {
            let now = self.query_power_state().await?;
            if now == PowerState::Unknown && state != now {
                self.check_power_type().await?;
            }
            Ok(if now == state {
                Observation::Reached(now)
            } else {
                Observation::Pending {
                    state: now.to_string(),
                }
            })
        };
        let goal = format!("{} to be powered {state}", self.system_id.describe());
        let waiter = self.client.waiter(options, subject).waiting_for(goal);
        with_wait_operation(waiter.wait(poll)).await
    }

    /// Fails if the power type is manual, because MAAS never learns the power state of such a machine.
    async fn check_power_type(&self) -> Result<(), Error> {
        let machine = self.get().await?;
        if !["", "manual"].contains(&machine.power_type.as_str()) {
            return Ok(());
        }
        let message = format!(
            "MAAS cannot query the power state of {}: its power type is `manual`",
            machine.hostname
        );
        Err(Error::new(ErrorKind::FailedState, message)
            .with_hint("configure the machine's power type and parameters"))
    }
}

impl MachineHandle {
    /// Like [`Self::wait_released`]. `begun` is the response to the release, which names the former owner.
    pub(super) async fn wait_for_release(
        &self,
        begun: Option<&Machine>,
        options: &WaitOptions,
    ) -> Result<Option<Machine>, Error> {
        let erasing = |status| match release_verdict(status) {
            // Zeroing a large disk can take more than a day, so continue below with a longer timeout.
            Verdict::Pending if status == NodeStatus::DiskErasing && options.timeout.is_none() => {
                Verdict::Reached
            }
            other => other,
        };
        let goal = Goal::new("released", Verdict::Reached).after(begun);
        let seen = match self.poll_until(goal, options, erasing).await {
            Ok(Some(machine)) if machine.status == NodeStatus::DiskErasing => {
                let longer = options.clone().timeout(SLOW_OPERATION_TIMEOUT);
                self.poll_until(goal.after(Some(&machine)), &longer, release_verdict)
                    .await
            }
            other => other,
        };
        match seen {
            Err(error) if is_gone(&error) => Ok(None),
            seen => seen,
        }
    }

    /// Like [`Self::wait_deployed`]. `begun` is the response to the request, which names the owner.
    pub(super) async fn wait_for_deployment(
        &self,
        begun: Option<&Machine>,
        options: &WaitOptions,
    ) -> Result<Machine, Error> {
        let began = AtomicBool::new(false);
        let goal = Goal::new("deployed", Verdict::Failed).after(begun);
        self.wait_for_verdict(goal, options, |status| deploy_verdict(status, &began))
            .await
    }

    async fn wait_for_verdict(
        &self,
        goal: Goal<'_>,
        options: &WaitOptions,
        verdict_on: impl Fn(NodeStatus) -> Verdict,
    ) -> Result<Machine, Error> {
        let machine = self.poll_until(goal, options, verdict_on).await?;
        machine.ok_or_else(|| self.reallocated_error(goal))
    }

    /// Returns `None` if the goal is reached, and MAAS hides the machine.
    async fn poll_until(
        &self,
        goal: Goal<'_>,
        options: &WaitOptions,
        verdict_on: impl Fn(NodeStatus) -> Verdict,
    ) -> Result<Option<Machine>, Error> {
        let subject = format!("{} {}", self.system_id.describe(), goal.name);
        // Polls are cheap, so cap the backoff.
        let slowest = options.max_delay.min(Duration::from_secs(8));
        let timeout = options.timeout.unwrap_or(DEFAULT_TIMEOUT);
        let options = options
            .clone()
            .delays(options.min_delay, slowest)
            .timeout(timeout);

        let tracker = Mutex::new(MachineTracker::new(self, goal.earlier, timeout));
        let diagnosis: Mutex<Option<Diagnosis>> = Mutex::new(None);
        let poll = || async {
            let Sighting {
                machine,
                is_reallocated,
            } = tracker.lock().await.poll().await?;
            let mut state = machine.as_ref().map_or_else(
                || "hidden".to_owned(),
                |machine| machine.status_name.clone(),
            );
            if is_reallocated {
                match goal.if_reallocated {
                    Verdict::Reached => return Ok(Observation::Reached(machine)),
                    Verdict::Failed => return Err(self.reallocated_error(goal)),
                    Verdict::Pending => state += " (allocated again during the wait)",
                }
            }
            let Some(machine) = machine else {
                return Ok(Observation::Pending { state });
            };

            Ok(match verdict_on(machine.status) {
                Verdict::Reached => Observation::Reached(Some(machine)),
                Verdict::Pending => Observation::Pending { state },
                Verdict::Failed => {
                    *diagnosis.lock().await = Some(self.collect_diagnosis(&machine).await);
                    // The reason becomes an evidence line, which keeps the message short.
                    let reason = String::new();
                    Observation::Failed { state, reason }
                }
            })
        };

        let awaited = format!("{} to be {}", self.system_id.describe(), goal.name);
        let waiter = self.client.waiter(&options, subject).waiting_for(awaited);
        let ended = with_wait_operation(waiter.wait(poll)).await;

        match (ended, diagnosis.into_inner()) {
            (Err(error), Some(found)) => Err(error
                .with_evidence("cause", self.client.redact(&found.to_string()))
                .with_hint(message![
                    "see the machine's script output and recent events with ",
                    self.system_id
                        .suggest(Suggestion::call_on("machine", "diagnose"))
                ])
                .with_details(serde_json::to_value(found).unwrap_or_default())),
            (ended, _) => ended,
        }
    }

    fn reallocated_error(&self, goal: Goal<'_>) -> Error {
        let message = format!(
            "failed while waiting for {} to be {}: it was released and allocated again",
            self.system_id.describe(),
            goal.name
        );
        Error::new(ErrorKind::FailedState, message)
            .with_hint(
                "allocate another machine, because this machine now serves another user or process",
            )
            .with_operation("machine.wait")
    }
}

async fn with_wait_operation<T>(wait: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    wait.await
        .map_err(|error| error.with_operation("machine.wait"))
}

/// Evaluates a status during a deployment. Allocated means pending before it starts, and aborted afterwards.
fn deploy_verdict(status: NodeStatus, began: &AtomicBool) -> Verdict {
    match status {
        NodeStatus::Deployed => Verdict::Reached,
        NodeStatus::Deploying => {
            began.store(true, Ordering::Relaxed);
            Verdict::Pending
        }
        NodeStatus::Allocated if !began.load(Ordering::Relaxed) => Verdict::Pending,
        NodeStatus::Other(_) => Verdict::Pending,
        _ => Verdict::Failed,
    }
}

/// Evaluates a status during a release. A machine that was never commissioned returns to New instead of Ready.
fn release_verdict(status: NodeStatus) -> Verdict {
    match status {
        NodeStatus::Ready | NodeStatus::New => Verdict::Reached,
        NodeStatus::FailedReleasing
        | NodeStatus::FailedDiskErasing
        | NodeStatus::Broken
        | NodeStatus::Missing => Verdict::Failed,
        _ => Verdict::Pending,
    }
}

fn test_verdict(status: NodeStatus) -> Verdict {
    match status {
        NodeStatus::Testing | NodeStatus::Commissioning | NodeStatus::Other(_) => Verdict::Pending,
        status if is_failure_status(status) => Verdict::Failed,
        _ => Verdict::Reached,
    }
}

fn is_failure_status(status: NodeStatus) -> bool {
    status.is_failed() || matches!(status, NodeStatus::Broken | NodeStatus::Missing)
}

fn status_verdict(status: NodeStatus, wanted: NodeStatus) -> Verdict {
    if status == wanted {
        Verdict::Reached
    } else if is_failure_status(status) {
        Verdict::Failed
    } else {
        Verdict::Pending
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn return_to_allocated_counts_as_failed_deployment() {
        let began = AtomicBool::new(false);
        let verdicts = [
            NodeStatus::Allocated,
            NodeStatus::Deploying,
            NodeStatus::Allocated,
        ]
        .map(|status| deploy_verdict(status, &began));
        assert_eq!(
            verdicts,
            [Verdict::Pending, Verdict::Pending, Verdict::Failed]
        );
    }

    #[test]
    fn wait_verdicts_detect_target_status_and_release_failures() {
        for &status in NodeStatus::ALL {
            assert_eq!(status_verdict(status, status), Verdict::Reached);
            let fatal = matches!(
                status,
                NodeStatus::FailedReleasing | NodeStatus::FailedDiskErasing
            );
            assert!(
                !fatal || release_verdict(status) == Verdict::Failed,
                "{status}"
            );
        }
        assert_eq!(release_verdict(NodeStatus::Deployed), Verdict::Pending);
    }
}
