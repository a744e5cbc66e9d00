//! The debug log of what each tick has decided, and of what it has withheld.

use std::fmt::Display;

use super::reporter::TRACE_TARGET;

pub(super) fn log_decision(decision: &str, describe: impl FnOnce() -> String) {
    tracing::debug!(target: TRACE_TARGET, decision, detail = describe(), "tick");
}

pub(crate) fn log_withheld(action: impl Display, reason: impl Display) {
    tracing::debug!(target: TRACE_TARGET, %action, %reason, "withheld");
}
