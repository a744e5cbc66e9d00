//! What a program does before a machine goes and after one has come, and whether a machine is ready.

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

use super::codes::HOOK_FAILED;
use crate::reconcile::operation::Reporter;
use crate::{Event, NodeSeen, Operation, Problem};

/// The first pause after a hook has failed; each further one is twice as long, up to the longest.
const INITIAL_BACKOFF_MS: Millis = 60_000;
const MAX_BACKOFF_MS: Millis = 30 * 60_000;

type HookFn = Arc<dyn Fn(NodeSeen) -> BoxFuture<'static, Result<bool, Error>> + Send + Sync>;

/// What a program can ask to be called for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Hook {
    IsReady,
    BeforeRelease,
    AfterDeploy,
    BeforeService,
    AfterService,
    ShutDown,
}

impl Hook {
    pub(super) const NAMES: [(Self, &'static str); 6] = [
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

/// The functions of a program. What they answer makes a difference for `is_ready` alone.
#[derive(Clone, Default)]
pub(super) struct Hooks(BTreeMap<Hook, HookFn>);

impl fmt::Debug for Hooks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.0.keys()).finish()
    }
}

impl Hooks {
    pub(super) fn set<W>(&mut self, hook: Hook, ask: impl Fn(NodeSeen) -> W + Send + Sync + 'static)
    where
        W: Future<Output = Result<bool, Error>> + Send + 'static,
    {
        let ask = Arc::new(move |machine| -> BoxFuture<'static, _> { Box::pin(ask(machine)) });
        self.0.insert(hook, ask);
    }

    pub(super) fn has(&self, hook: Hook) -> bool {
        self.0.contains_key(&hook)
    }

    /// Calls a function and waits for it, if the program has one for this.
    pub(super) async fn call(&self, hook: Hook, machine: &NodeSeen) -> Result<bool, Error> {
        match self.0.get(&hook) {
            Some(ask) => ask(machine.clone()).await,
            None => Ok(true),
        }
    }

    /// The same driver, whose hooks of these names ask questions.
    pub(super) fn forward_to_channel(
        &mut self,
        hooks: &[String],
    ) -> Result<(mpsc::UnboundedReceiver<HookRequest>, HookReplies), Error> {
        let (sender, questions) = mpsc::unbounded_channel();
        let answers = HookReplies::default();
        for name in hooks {
            let mut known = Hook::NAMES.into_iter();
            let Some((hook, name)) = known.find(|(_, known)| known == name) else {
                return Err(Error::invalid_input(format!("there is no hook {name}")));
            };
            let (sender, answers) = (sender.clone(), answers.clone());
            self.set(hook, move |machine| {
                let (id, answer) = answers.register();
                let question = HookRequest {
                    id,
                    hook: name,
                    machine,
                };
                let sent = sender.send(question);
                async move {
                    let nobody = || Error::refused(HOOK_FAILED, "nobody answers for the hook");
                    sent.map_err(|_| nobody())?;
                    answer.await.map_err(|_| nobody())?
                }
            });
        }
        Ok((questions, answers))
    }
}

/// The methods by which a program gives its functions to what has `hooks_mut`.
macro_rules! hook_setters {
    ($($(#[$doc:meta])* $name:ident: $hook:ident;)*) => {$(
        $(#[$doc])*
        #[must_use]
        pub fn $name<W>(mut self, hook: impl Fn($crate::NodeSeen) -> W + Send + Sync + 'static) -> Self
        where
            W: Future<Output = Result<(), Error>> + Send + 'static,
        {
            self.hooks_mut().set($crate::pools::hooks::Hook::$hook, move |machine| {
                let called = hook(machine);
                async move { called.await.map(|()| true) }
            });
            self
        }
    )*};
}

pub(super) use hook_setters;

/// How far a hook is for one machine.
#[derive(Clone, Copy, Debug)]
enum HookState {
    Running { failures: u32 },
    Done,
    Failed { failures: u32, again_ms: Millis },
}

/// Its hook, and the machine's system id.
type HookKey = (Hook, String);

/// Of which machine, by its name, and how.
type HookResult = (HookKey, String, Result<bool, Error>);

/// The hooks of one operation, by machine. Whoever loses them calls a hook twice at worst.
#[derive(Default)]
pub(super) struct HookRuns {
    running: FuturesUnordered<BoxFuture<'static, HookResult>>,
    runs: BTreeMap<HookKey, HookState>,
    /// Machines that may not go now: their turn is taken back.
    refused: Vec<String>,
}

impl HookRuns {
    /// Whether [`HookRuns::is_done`] would call the hook now.
    pub(super) fn is_due(&self, hook: Hook, hooks: &Hooks, system_id: &str, now: Millis) -> bool {
        hooks.has(hook)
            && match self.runs.get(&(hook, system_id.to_owned())) {
                Some(HookState::Done | HookState::Running { .. }) => false,
                Some(HookState::Failed { again_ms, .. }) => now >= *again_ms,
                None => true,
            }
    }

    /// Whether the hook has gone through for this machine. Begins it if it has not run, or failed some time ago.
    pub(super) fn ensure_succeeded(
        &mut self,
        hook: Hook,
        hooks: &Hooks,
        machine: &NodeSeen,
        report: &Reporter,
    ) -> bool {
        let Some(ask) = hooks.0.get(&hook) else {
            return true;
        };
        let key = (hook, machine.uid.clone());
        let failures = match self.runs.get(&key) {
            Some(HookState::Done) => return true,
            Some(HookState::Running { .. }) => return false,
            Some(HookState::Failed { again_ms, .. }) if report.now_ms() < *again_ms => {
                return false;
            }
            Some(HookState::Failed { failures, .. }) => *failures,
            None => 0,
        };
        report.step(format!("calling {hook} for {}", machine.name));
        let (answer, name) = (ask(machine.clone()), machine.name.clone());
        self.runs
            .insert(key.clone(), HookState::Running { failures });
        self.running
            .push(Box::pin(async move { (key, name, answer.await) }));
        false
    }

    /// Whether this machine was to go, and its hook has failed a short time ago.
    pub(super) fn is_release_refused(&self, system_id: &str, now: Millis) -> bool {
        let run = self.runs.get(&(Hook::BeforeRelease, system_id.to_owned()));
        matches!(run, Some(HookState::Failed { again_ms, .. }) if now < *again_ms)
    }

    /// Whether a hook runs, or will be tried again.
    pub(super) fn is_waiting(&self, now: Millis) -> bool {
        self.runs.values().any(|run| match run {
            HookState::Running { .. } => true,
            HookState::Failed { again_ms, .. } => now < *again_ms,
            HookState::Done => false,
        })
    }

    /// The machine stays after all: whatever ran for it may run again.
    pub(super) fn reset_machine(&mut self, system_id: &str) {
        self.runs.retain(|(_, id), _| id != system_id);
    }

    /// Keeps what is known of these machines only.
    pub(super) fn retain(&mut self, is_ours: impl Fn(&str) -> bool) {
        self.runs.retain(|(_, system_id), run| {
            is_ours(system_id) || matches!(run, HookState::Running { .. })
        });
    }

    pub(super) fn take_refused(&mut self) -> Vec<String> {
        std::mem::take(&mut self.refused)
    }

    /// Rests until the time is over or a hook has ended.
    pub(super) async fn run_during(&mut self, time: impl Future<Output = ()>, report: &Reporter) {
        if self.running.is_empty() {
            return time.await;
        }
        if let Either::Right((Some((key, name, outcome)), _)) =
            select(pin!(time), self.running.next()).await
        {
            self.record_result(key, &name, outcome, report);
        }
    }

    fn record_result(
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
        let pause = (INITIAL_BACKOFF_MS << before.min(10)).min(MAX_BACKOFF_MS);
        let mut problem = Problem::from_error(&error);
        let seconds = u32::try_from(pause / 1000).unwrap_or(u32::MAX);
        problem.message = format!(
            "{} of {name} failed: {}; it is called again in {}",
            key.0,
            problem.message,
            duration_text(seconds)
        );
        report.warn(problem);
        if key.0 == Hook::BeforeRelease {
            self.refused.push(key.1.clone());
        }
        let run = HookState::Failed {
            failures: before + 1,
            again_ms: report.now_ms() + pause,
        };
        self.runs.insert(key, run);
    }
}

/// What a program is asked for a machine.
#[derive(Clone, Debug, Serialize)]
pub struct HookRequest {
    /// The number that its answer bears.
    pub id: u32,
    /// The hook: `is_ready`, `before_release` or `after_deploy`.
    pub hook: &'static str,
    /// The machine.
    pub machine: NodeSeen,
}

/// What an operation tells next.
#[derive(Clone, Debug)]
pub enum OperationItem {
    /// Something happened.
    Event(Event),
    /// Something is to be answered by [`HookReplies::give`]; the operation goes on meanwhile.
    Question(HookRequest),
}

/// Takes the answers to an operation's questions.
#[derive(Clone, Debug, Default)]
pub struct HookReplies(Arc<Mutex<PendingReplies>>);

#[derive(Debug, Default)]
struct PendingReplies {
    last: u32,
    open: BTreeMap<u32, oneshot::Sender<Result<bool, Error>>>,
}

impl HookReplies {
    /// Answers a question: whether the machine is ready, or why the hook failed. For other hooks than `is_ready` any answer that is no failure will do.
    pub fn reply(&self, question: u32, answer: Result<bool, String>) {
        let mut expected = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(asked) = expected.open.remove(&question) {
            // An operation that has ended does not wait for it.
            let _ = asked.send(answer.map_err(|why| Error::refused(HOOK_FAILED, why)));
        }
    }

    /// Former name of [`HookReplies::reply`].
    #[doc(hidden)]
    pub fn give(&self, question: u32, answer: Result<bool, String>) {
        self.reply(question, answer);
    }

    fn register(&self) -> (u32, oneshot::Receiver<Result<bool, Error>>) {
        let (sender, answer) = oneshot::channel();
        let mut expected = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        expected.last = expected.last.wrapping_add(1);
        let id = expected.last;
        expected.open.insert(id, sender);
        (id, answer)
    }
}

/// An operation that may ask questions.
#[derive(Debug)]
pub struct HookedOperation {
    operation: Operation<String>,
    questions: Option<mpsc::UnboundedReceiver<HookRequest>>,
    answers: HookReplies,
}

impl HookedOperation {
    pub(crate) fn new(
        operation: Operation<String>,
        questions: Option<mpsc::UnboundedReceiver<HookRequest>>,
        answers: HookReplies,
    ) -> Self {
        Self {
            operation,
            questions,
            answers,
        }
    }

    /// The operation itself.
    pub fn operation(&self) -> &Operation<String> {
        &self.operation
    }

    /// Where its questions are answered.
    #[must_use]
    pub fn answers(&self) -> HookReplies {
        self.answers.clone()
    }

    /// What is told next; nothing at the end.
    pub async fn next(&mut self) -> Option<OperationItem> {
        let Some(questions) = &mut self.questions else {
            return self.operation.next().await.map(OperationItem::Event);
        };
        tokio::select! {
            biased;
            Some(question) = questions.recv() => Some(OperationItem::Question(question)),
            event = self.operation.next() => event.map(OperationItem::Event),
        }
    }

    /// Runs to the end and gives the result. Nobody answers questions any more.
    ///
    /// # Errors
    /// That of the operation.
    pub async fn finish(self) -> Result<String, Error> {
        drop(self.questions);
        self.operation.finish().await
    }
}
