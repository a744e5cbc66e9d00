//! The hook calls of one operation, and their retries.

use std::collections::BTreeMap;
use std::pin::pin;

use futures_util::future::{BoxFuture, Either, select};
use futures_util::stream::{FuturesUnordered, StreamExt};
use lifecycle_core::{Millis, arg, duration_text};
use sdk_transport::Error;

use super::hooks::{Hook, Hooks};
use crate::reconcile::Reporter;
use crate::status::machine_label;
use crate::{ObservedNode, Problem};

/// The delay after a hook's first failure. It doubles with each further failure.
const INITIAL_BACKOFF_MS: Millis = 60_000;

const MAX_BACKOFF_MS: Millis = 30 * 60_000;

#[derive(Clone, Copy, Debug)]
enum HookState {
    Running { failures: u32 },
    Done,
    Failed { failures: u32, retry_ms: Millis },
}

impl HookState {
    /// Returns whether the hook is running, or is waiting for its next attempt.
    const fn is_pending(self, now: Millis) -> bool {
        match self {
            Self::Running { .. } => true,
            Self::Failed { retry_ms, .. } => now < retry_ms,
            Self::Done => false,
        }
    }
}

pub(crate) fn report_hook_start(report: &Reporter, hook: Hook, machine: &ObservedNode) {
    let label = machine_label(&machine.name, &machine.pool);
    report.report_step(format!("{label}: running the `{hook}` hook"));
}

/// A hook and a system ID.
type HookKey = (Hook, String);

/// The key, the hostname and the outcome.
type HookResult = (HookKey, String, Result<bool, Error>);

/// The hook calls of one operation. If this state is lost, a hook runs twice at worst.
#[derive(Default)]
pub(crate) struct HookRuns {
    running: FuturesUnordered<BoxFuture<'static, HookResult>>,
    runs: BTreeMap<HookKey, HookState>,
    /// The hostname of each call that has not succeeded, and its last error.
    unfinished: BTreeMap<HookKey, (String, Option<String>)>,
}

impl HookRuns {
    pub(crate) fn is_due(&self, hook: Hook, hooks: &Hooks, system_id: &str, now: Millis) -> bool {
        hooks.is_registered(hook)
            && match self.runs.get(&(hook, system_id.to_owned())) {
                Some(HookState::Done | HookState::Running { .. }) => false,
                Some(HookState::Failed { retry_ms, .. }) => now >= *retry_ms,
                None => true,
            }
    }

    /// Returns whether the hook has succeeded for this machine. Starts the hook if it is due.
    pub(crate) fn start_hook_unless_succeeded(
        &mut self,
        hook: Hook,
        hooks: &Hooks,
        machine: &ObservedNode,
        report: &Reporter,
    ) -> bool {
        let Some(hook_fn) = hooks.0.get(&hook) else {
            return true;
        };

        let key = (hook, machine.uid.clone());
        let failures = match self.runs.get(&key) {
            Some(HookState::Done) => return true,
            Some(run) if run.is_pending(report.now_ms()) => return false,
            Some(HookState::Failed { failures, .. }) => *failures,
            _ => 0,
        };

        // Each hook undoes the other, so their order matters.
        let opposite = if hook == Hook::BeforeRelease {
            Hook::AfterDeploy
        } else {
            Hook::BeforeRelease
        };
        if self.is_running(opposite, &machine.uid) {
            return false;
        }

        report_hook_start(report, hook, machine);

        let result = hook_fn(machine.clone());
        let name = machine.name.clone();
        let running = HookState::Running { failures };
        self.runs.insert(key.clone(), running);
        self.unfinished
            .entry(key.clone())
            .or_default()
            .0
            .clone_from(&name);
        let call = async move { (key, name, result.await) };
        self.running.push(Box::pin(call));
        false
    }

    pub(crate) fn is_any_running(&self) -> bool {
        !self.running.is_empty()
    }

    /// Describes the calls that have not succeeded.
    pub(crate) fn waiting_reasons(&self) -> impl Iterator<Item = String> {
        self.unfinished
            .iter()
            .map(|((hook, _), (hostname, error))| match error {
                Some(error) => format!("the `{hook}` hook failed for {hostname}: {error}"),
                None => format!("the `{hook}` hook of {hostname} has not ended"),
            })
    }

    pub(crate) fn is_running(&self, hook: Hook, system_id: &str) -> bool {
        matches!(
            self.runs.get(&(hook, system_id.to_owned())),
            Some(HookState::Running { .. })
        )
    }

    /// Whether the hook has failed for this machine, and has not succeeded since.
    pub(crate) fn has_failed(&self, hook: Hook, system_id: &str) -> bool {
        matches!(
            self.runs.get(&(hook, system_id.to_owned())),
            Some(HookState::Failed { .. } | HookState::Running { failures: 1.. })
        )
    }

    pub(crate) fn has_pending_hooks(&self, now: Millis) -> bool {
        self.runs.values().any(|run| run.is_pending(now))
    }

    pub(crate) fn clear_machine_results(&mut self, system_id: &str) {
        self.forget_unless(|_, id| id != system_id);
    }

    /// Forgets the results that are no longer wanted. A running call stays until it ends.
    pub(crate) fn forget_unless(&mut self, is_wanted: impl Fn(Hook, &str) -> bool) {
        self.runs.retain(|(hook, system_id), run| {
            is_wanted(*hook, system_id) || matches!(run, HookState::Running { .. })
        });
        self.unfinished.retain(|key, _| self.runs.contains_key(key));
    }

    pub(crate) async fn run_hooks_during_sleep(
        &mut self,
        sleep: impl Future<Output = ()>,
        report: &Reporter,
    ) {
        if self.running.is_empty() {
            return sleep.await;
        }
        if let Either::Right((Some((key, name, outcome)), _)) =
            select(pin!(sleep), self.running.next()).await
        {
            self.store_hook_result(key, &name, outcome, report);
        }
    }

    fn store_hook_result(
        &mut self,
        key: HookKey,
        name: &str,
        outcome: Result<bool, Error>,
        report: &Reporter,
    ) {
        let before = match self.runs.get(&key) {
            Some(HookState::Running { failures }) => *failures,
            _ => 0,
        };
        let Err(error) = outcome else {
            self.unfinished.remove(&key);
            self.runs.insert(key, HookState::Done);
            return;
        };

        let delay = (INITIAL_BACKOFF_MS << before.min(10)).min(MAX_BACKOFF_MS);
        let mut problem = Problem::from_error(&error);
        let seconds = u32::try_from(delay / 1000).unwrap_or(u32::MAX);
        problem.message = format!("`{}` hook failed for {name}: {}", key.0, problem.message);
        let problem = problem.with_evidence("retry in", duration_text(seconds));
        report.warn(problem.with_arg(arg::MACHINE, name));

        self.unfinished.insert(
            key.clone(),
            (name.to_owned(), Some(error.message().to_owned())),
        );
        let run = HookState::Failed {
            failures: before + 1,
            retry_ms: report.now_ms() + delay,
        };
        self.runs.insert(key, run);
    }
}
