//! User hooks: their registration, and the channel that forwards them to Python and Node.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use futures_util::future::BoxFuture;
use sdk_transport::Error;
use sdk_transport::clock::Hold;
use serde::Serialize;
use tokio::sync::{mpsc, oneshot};

use super::error_codes::HOOK_FAILED;
use crate::progress::{Detail, ProgressLog};
use crate::{Event, ObservedNode, Operation};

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
pub(crate) struct Hooks(pub(super) BTreeMap<Hook, HookFn>);

impl Hooks {
    pub(crate) fn set<W>(
        &mut self,
        hook: Hook,
        hook_fn: impl Fn(ObservedNode) -> W + Send + Sync + 'static,
    ) where
        W: Future<Output = Result<bool, Error>> + Send + 'static,
    {
        let hook_fn = Arc::new(move |machine| -> BoxFuture<'static, _> {
            // A hook runs while the operation sleeps.
            let hold = Hold::current();
            let call = hook_fn(machine);
            Box::pin(async move {
                let _hold = hold;
                call.await
            })
        });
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

            let sender = sender.clone();
            let replies = replies.clone();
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
        ///
        /// To capture state, write `move |node| { let state = state.clone(); async move { … } }`. To return your own error,
        /// pass its text to [`Error::new`].
        #[must_use]
        pub fn $name<W>(mut self, hook: impl Fn($crate::ObservedNode) -> W + Send + Sync + 'static) -> Self
        where
            W: Future<Output = Result<(), Error>> + Send + 'static,
        {
            self.hooks_mut().set($crate::pools::context::hooks::Hook::$hook, move |machine| {
                let result = hook(machine);
                async move { result.await.map(|()| true) }
            });
            self
        }
    )*};
}

pub(crate) use hook_setters;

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
