//! The debug log of what each tick has decided, and of what it has withheld.

use std::fmt::Display;

use super::Next;
use super::operation::TRACE_TARGET;

pub(super) fn log_decision<S>(next: &Next<S>, describe: impl FnOnce() -> String) {
    let decision = match next {
        Next::Execute(_) => "execute",
        Next::Wait => "wait",
        Next::Done => "done",
    };
    tracing::debug!(target: TRACE_TARGET, decision, detail = describe(), "tick");
}

pub(crate) fn log_withheld(action: impl Display, reason: impl Display) {
    tracing::debug!(target: TRACE_TARGET, %action, %reason, "withheld");
}
