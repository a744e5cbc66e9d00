//! Runs repair actions in the background, and keeps the outcome of each machine's last action.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::stream::{FuturesUnordered, StreamExt};
use lifecycle_core::repair::{self, Action, ActionReport, Outcome, Phase};
use lifecycle_core::{Millis, arg};
use sdk_transport::{Error, ErrorKind};

use super::actions::{ActionMemory, ActionTarget};
use crate::Problem;
use crate::pools::context::error_codes::STUCK;
use crate::pools::context::hooks::Hook;
use crate::pools::context::is_worth_retrying;
use crate::pools::observe::nodes::pods::InitialPods;
use crate::reconcile::denials::is_missing_right;
use crate::reconcile::is_transient;

/// Real time for which a tick waits for its actions. A slow hook or an unreachable BMC then delays no other machine.
const FOREGROUND_TIME: Duration = Duration::from_secs(1);
/// An action is repeated after this many transient errors before its step fails, because MAAS responds in the same way
/// to an unreachable BMC and to a restart of the region.
const MAX_TRANSIENT_ERRORS: u32 = 2;

type FinishedAction = (Box<ActionTarget>, Result<Outcome, Error>);

/// The running actions of one operation, and the last action of each machine.
#[derive(Default)]
pub(crate) struct Actions {
    running: FuturesUnordered<BoxFuture<'static, FinishedAction>>,
    last: BTreeMap<String, (ActionReport, ActionMemory)>,
    /// The hook or the pods that an unfinished action is waiting for, by hostname.
    waits: BTreeMap<String, String>,
    has_started: bool,
    has_new_outcome: bool,
    /// An error that no later decision resolves.
    fatal_error: Option<Error>,
    /// The actions that the user has no right to, by system ID. Their steps are cancelled, and then the operation fails.
    pub(crate) denied: BTreeMap<String, Error>,
}

impl Actions {
    /// Adds what the unfinished actions are waiting for.
    pub(crate) fn add_waits(&self, error: Error) -> Error {
        self.waits.iter().fold(error, |error, (hostname, reason)| {
            error.with_evidence("waiting", format!("{hostname}: {reason}"))
        })
    }

    pub(crate) fn last_action_result(&self, system_id: &str) -> Option<ActionReport> {
        self.last.get(system_id).map(|(report, _)| report.clone())
    }

    /// Forgets what earlier actions have done to a machine, unless `controller` is still in the middle of that step.
    ///
    /// An expired lease does not end a step: a hook that blocks the operation must not run again and again.
    pub(crate) fn forget_finished_step(&mut self, machine: &repair::Machine, controller: &str) {
        let attempt = machine.incident.attempt.as_ref();
        if attempt
            .is_none_or(|attempt| attempt.holder != controller || attempt.phase == Phase::Claimed)
            && let Some((_, memory)) = self.last.get_mut(&machine.system_id)
        {
            *memory = ActionMemory::default();
        }
    }

    /// Returns the pods that each machine had when this controller cordoned it for its current step.
    pub(crate) fn initial_pods(&self) -> BTreeMap<String, InitialPods> {
        self.last
            .iter()
            .filter_map(|(id, (_, memory))| Some((id.clone(), memory.initial_pods.clone()?)))
            .collect()
    }

    /// Stops the deadlines of all drains until their next round of evictions.
    pub(crate) fn stop_drain_clocks(&mut self) {
        for (_, memory) in self.last.values_mut() {
            memory.drain_clock.stop();
        }
    }

    pub(crate) fn take_error(&mut self, system_id: &str) -> Option<Error> {
        self.last.get_mut(system_id)?.1.error.take()
    }

    pub(crate) fn take_action_finished_flag(&mut self) -> bool {
        std::mem::take(&mut self.has_new_outcome)
    }

    pub(crate) fn start(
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
        if let Some((_, memory)) = previous {
            target.memory = memory;
        }

        // The return to service is the last action of a step that has failed.
        if !matches!(action, Action::ReturnToService { .. }) {
            target.memory.error = None;
        }

        let hook = match action {
            Action::TakeOutOfService { .. } => Some(Hook::BeforeService),
            Action::ShutDown => Some(Hook::ShutDown),
            Action::ReturnToService { .. } => Some(Hook::AfterService),
            _ => None,
        };
        if let Some(hook) = hook.filter(|hook| target.ctx.hooks.is_registered(*hook)) {
            self.waits
                .entry(target.name().to_owned())
                .or_insert_with(|| format!("the step with the `{hook}` hook has not ended"));
        }

        self.has_started = true;
        self.running.push(Box::pin(async move {
            let result = Box::pin(target.run(action)).await;
            (target, result)
        }));
    }

    pub(crate) async fn wait_briefly_for_completion(&mut self) -> Result<(), Error> {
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
    pub(crate) async fn run_actions_during_sleep(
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

    /// Lets the running actions end, so that no request of theirs arrives after the next read.
    pub(crate) async fn drain(&mut self) {
        while let Some(finished) = self.running.next().await {
            self.store_action_result(finished);
        }
    }

    fn store_action_result(&mut self, (mut target, result): FinishedAction) {
        let Some((report, memory)) = self.last.get_mut(&target.machine.system_id) else {
            return;
        };

        let failure = result
            .as_ref()
            .err()
            .map(|error| error.message().to_owned());
        match target.memory.drain_wait.take().or(failure) {
            Some(reason) => self.waits.insert(target.name().to_owned(), reason),
            None => self.waits.remove(target.name()),
        };

        let errors = &mut target.memory.transient_errors;
        let has_transient_error = result.as_ref().is_err_and(is_transient);
        *errors = if has_transient_error { *errors + 1 } else { 0 };
        let is_repeated = target.attempt.is_some() && (1..=MAX_TRANSIENT_ERRORS).contains(errors);
        // The tick that has started the action could read Kubernetes.
        let is_restarting = target.memory.denials.tolerates(result.as_ref().err());
        if result.is_err() {
            target.memory.drain_clock.stop();
        }
        let is_cleanup = matches!(
            report.action,
            Action::ReturnToService { .. } | Action::RemoveFromPool
        );

        let can_cancel = matches!(
            report.action,
            Action::TakeOutOfService { .. }
                | Action::ShutDown
                | Action::CutPower
                | Action::StartTests
        );

        report.outcome = result.unwrap_or_else(|error| {
            let cannot_clean_up = is_cleanup && !is_worth_retrying(&error);
            if is_restarting {
                target.report.report_poll_failure(&error);
            } else if error.kind() == ErrorKind::Unauthorized || cannot_clean_up {
                self.fatal_error = Some(error);
            } else if is_missing_right(&error) && can_cancel {
                self.denied.insert(target.machine.system_id.clone(), error);
            } else if is_missing_right(&error) {
                self.fatal_error = Some(error);
            } else if is_repeated || is_cleanup {
                target.report.report_poll_failure(&error);
            } else {
                if target.attempt.is_none() {
                    let name = target.name();
                    let reason = error.message();
                    let message = format!("cannot finish the repair of {name}: {reason}");
                    let warning = Problem::warning(STUCK, message).hint("check the machine's BMC");
                    target.report.warn(warning.with_arg(arg::MACHINE, name));
                }
                let reason = error.message().to_owned();
                target.memory.error = Some(error);
                return Outcome::Failed(reason);
            }
            Outcome::Incomplete
        });

        self.has_new_outcome |= report.outcome != Outcome::Incomplete
            || std::mem::take(&mut target.memory.has_run_hook);
        *memory = target.memory;
    }
}
