//! User hooks: their registration, their retries, and the channel that forwards them to Python and Node.

use std::collections::BTreeMap;
use std::fmt;
use std::pin::pin;
use std::sync::{Arc, Mutex, PoisonError};

use futures_util::future::{BoxFuture, Either, select};
use futures_util::stream::{FuturesUnordered, StreamExt};
use lifecycle_core::{Millis, duration_text};
use sdk_transport::Error;
use serde::Serialize;
use tokio::sync::{mpsc, oneshot};

use super::error_codes::HOOK_FAILED;
use crate::progress::{Detail, ProgressLog};
use crate::reconcile::Reporter;
use crate::status::machine_label;
use crate::{Event, ObservedNode, Operation, Problem};

/// The delay after a hook's first failure. It doubles with each further failure.
const INITIAL_BACKOFF_MS: Millis = 60_000;
const MAX_BACKOFF_MS: Millis = 30 * 60_000;

type HookFn = Arc<dyn Fn(ObservedNode) -> BoxFuture<'static, Result<bool, Error>> + Send + Sync>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Hook {
    IsReady,
    BeforeRelease,
    AfterDeploy,
    BeforeService,
    AfterService,
    ShutDown,
}

impl Hook {
    pub(crate) const NAMES: [(Self, &'static str); 6] = [
        (Self::IsReady, "is_ready"),
        (Self::BeforeRelease, "before_release"),
        (Self::AfterDeploy, "after_deploy"),
        (Self::BeforeService, "before_service"),
        (Self::AfterService, "after_service"),
        (Self::ShutDown, "shut_down"),
    ];
}

impl fmt::Display for Hook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut names = Self::NAMES.iter().filter(|(hook, _)| hook == self);
        names.try_for_each(|(_, name)| f.write_str(name))
    }
}

/// The registered hooks. The boolean result matters only for `is_ready`.
#[derive(Clone, Default)]
pub(crate) struct Hooks(BTreeMap<Hook, HookFn>);

impl Hooks {
    pub(crate) fn set<W>(
        &mut self,
        hook: Hook,
        hook_fn: impl Fn(ObservedNode) -> W + Send + Sync + 'static,
    ) where
        W: Future<Output = Result<bool, Error>> + Send + 'static,
    {
        let hook_fn =
            Arc::new(move |machine| -> BoxFuture<'static, _> { Box::pin(hook_fn(machine)) });
        self.0.insert(hook, hook_fn);
    }

    pub(crate) fn is_registered(&self, hook: Hook) -> bool {
        self.0.contains_key(&hook)
    }

    /// Runs a hook to completion. An unregistered hook succeeds.
    pub(crate) async fn call(&self, hook: Hook, machine: &ObservedNode) -> Result<bool, Error> {
        match self.0.get(&hook) {
            Some(hook_fn) => hook_fn(machine.clone()).await,
            None => Ok(true),
        }
    }

    /// Registers the named hooks so that each call sends a request to the returned channel.
    pub(crate) fn forward_to_channel(
        &mut self,
        hooks: &[String],
    ) -> Result<(mpsc::UnboundedReceiver<HookRequest>, HookReplies), Error> {
        let (sender, requests) = mpsc::unbounded_channel();
        let replies = HookReplies::default();
        for name in hooks {
            let mut known = Hook::NAMES.into_iter();
            let Some((hook, name)) = known.find(|(_, known)| known == name) else {
                let available = Hook::NAMES.map(|(_, name)| name).join(", ");
                let error = Error::invalid_input(format!("unknown hook `{name}`"));
                return Err(error.with_evidence("available", available));
            };
            let (sender, replies) = (sender.clone(), replies.clone());
            self.set(hook, move |machine| {
                let (id, result) = replies.register_request();
                let request = HookRequest {
                    id,
                    hook: name,
                    machine,
                };
                let sent = sender.send(request);
                async move {
                    let closed = || Error::refused(HOOK_FAILED, "the hook's handler has stopped");
                    sent.map_err(|_| closed())?;
                    result.await.map_err(|_| closed())?
                }
            });
        }
        Ok((requests, replies))
    }
}

impl fmt::Debug for Hooks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.0.keys()).finish()
    }
}

macro_rules! hook_setters {
    ($($(#[$doc:meta])* $name:ident: $hook:ident;)*) => {$(
        $(#[$doc])*
        #[must_use]
        pub fn $name<W>(mut self, hook: impl Fn($crate::ObservedNode) -> W + Send + Sync + 'static) -> Self
        where
            W: Future<Output = Result<(), Error>> + Send + 'static,
        {
            self.hooks_mut().set($crate::pools::hooks::Hook::$hook, move |machine| {
                let result = hook(machine);
                async move { result.await.map(|()| true) }
            });
            self
        }
    )*};
}

pub(crate) use hook_setters;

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

/// A hook and a system ID.
type HookKey = (Hook, String);

/// The key, the hostname and the outcome.
type HookResult = (HookKey, String, Result<bool, Error>);

/// The hook calls of one operation. If this state is lost, a hook runs twice at worst.
#[derive(Default)]
pub(crate) struct HookRuns {
    running: FuturesUnordered<BoxFuture<'static, HookResult>>,
    runs: BTreeMap<HookKey, HookState>,
    /// System IDs of the machines whose `before_release` hook has failed. Their drains must be cancelled.
    refused: Vec<String>,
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
        let label = machine_label(&machine.name, &machine.pool);
        report.report_minor_step(format!("{label}: running the `{hook}` hook"));
        let (result, name) = (hook_fn(machine.clone()), machine.name.clone());
        let running = HookState::Running { failures };
        self.runs.insert(key.clone(), running);
        let call = async move { (key, name, result.await) };
        self.running.push(Box::pin(call));
        false
    }

    pub(crate) fn is_release_blocked(&self, system_id: &str, now: Millis) -> bool {
        let run = self.runs.get(&(Hook::BeforeRelease, system_id.to_owned()));
        matches!(run, Some(HookState::Failed { retry_ms, .. }) if now < *retry_ms)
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
        self.runs.retain(|(_, id), _| id != system_id);
    }

    pub(crate) fn forget_former_members(&mut self, is_member: impl Fn(&str) -> bool) {
        self.runs.retain(|(_, system_id), run| {
            is_member(system_id) || matches!(run, HookState::Running { .. })
        });
    }

    pub(crate) fn take_releases_vetoed_by_hooks(&mut self) -> Vec<String> {
        std::mem::take(&mut self.refused)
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
            self.runs.insert(key, HookState::Done);
            return;
        };
        let delay = (INITIAL_BACKOFF_MS << before.min(10)).min(MAX_BACKOFF_MS);
        let mut problem = Problem::from_error(&error);
        let seconds = u32::try_from(delay / 1000).unwrap_or(u32::MAX);
        problem.message = format!("`{}` hook failed for {name}: {}", key.0, problem.message);
        let problem = problem.with_evidence("retry in", duration_text(seconds));
        report.warn(problem.arg("machine", name));
        if key.0 == Hook::BeforeRelease {
            self.refused.push(key.1.clone());
        }
        let run = HookState::Failed {
            failures: before + 1,
            retry_ms: report.now_ms() + delay,
        };
        self.runs.insert(key, run);
    }
}

/// A request to run a hook for one machine, sent to the language bindings.
#[derive(Clone, Debug, Serialize)]
pub struct HookRequest {
    /// The ID to pass to [`HookReplies::reply`].
    pub id: u32,
    /// The name of the hook, such as `is_ready` or `before_release`.
    pub hook: &'static str,
    /// The machine to run the hook for.
    pub machine: ObservedNode,
}

/// The next output of a [`HookedOperation`].
#[derive(Clone, Debug)]
pub enum OperationItem {
    /// A progress event.
    Event(Event),
    /// A hook to run. Send its result with [`HookReplies::reply`]. The operation continues in the meantime.
    Question(HookRequest),
}

/// Receives the results of an operation's hook requests.
#[derive(Clone, Debug, Default)]
pub struct HookReplies(Arc<Mutex<PendingReplies>>);

impl HookReplies {
    /// Sends the result of a hook, or its error message. The boolean matters only for `is_ready`.
    pub fn reply(&self, request: u32, result: Result<bool, String>) {
        let mut pending = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(sender) = pending.open.remove(&request) {
            // The receiver is gone if the operation has ended.
            let _ = sender.send(result.map_err(|reason| Error::refused(HOOK_FAILED, reason)));
        }
    }

    /// Former name of [`HookReplies::reply`].
    #[doc(hidden)]
    pub fn give(&self, request: u32, result: Result<bool, String>) {
        self.reply(request, result);
    }

    fn register_request(&self) -> (u32, oneshot::Receiver<Result<bool, Error>>) {
        let (sender, result) = oneshot::channel();
        let mut pending = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        pending.last = pending.last.wrapping_add(1);
        let id = pending.last;
        pending.open.insert(id, sender);
        (id, result)
    }
}

#[derive(Debug, Default)]
struct PendingReplies {
    last: u32,
    open: BTreeMap<u32, oneshot::Sender<Result<bool, Error>>>,
}

/// An operation that yields hook requests as well as events.
#[derive(Debug)]
pub struct HookedOperation {
    log: ProgressLog,
    operation: Operation<String>,
    requests: Option<mpsc::UnboundedReceiver<HookRequest>>,
    replies: HookReplies,
}

impl HookedOperation {
    pub(crate) fn new(
        operation: Operation<String>,
        requests: Option<mpsc::UnboundedReceiver<HookRequest>>,
        replies: HookReplies,
    ) -> Self {
        Self {
            log: ProgressLog::new(Detail::Normal),
            operation,
            requests,
            replies,
        }
    }

    /// Returns the underlying operation.
    pub fn operation(&self) -> &Operation<String> {
        &self.operation
    }

    /// Returns the handle for replying to hook requests.
    #[must_use]
    pub fn answers(&self) -> HookReplies {
        self.replies.clone()
    }

    /// Returns the next event or hook request, or `None` when the operation has ended.
    pub async fn next(&mut self) -> Option<OperationItem> {
        let Some(requests) = &mut self.requests else {
            return self.operation.next().await.map(OperationItem::Event);
        };
        tokio::select! {
            biased;
            Some(request) = requests.recv() => Some(OperationItem::Question(request)),
            event = self.operation.next() => event.map(OperationItem::Event),
        }
    }

    /// Returns the line that the CLI prints for an event, if any. Pass every event, in order.
    #[doc(hidden)]
    pub fn progress_line(&mut self, event: &Event) -> Option<String> {
        self.log.timed_line(event)
    }

    /// Runs the operation to its end and returns its result as JSON. Any further hook request fails.
    ///
    /// # Errors
    /// The error of the operation.
    pub async fn finish(self) -> Result<String, Error> {
        drop(self.requests);
        self.operation.finish().await
    }
}
