//! Warnings about problems that do not fail the call.
//!
//! Every warning goes to `tracing`. Through [`heard`], warnings also reach Python's `warnings` and Node's
//! `process.emitWarning`, even if logging is off.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, PoisonError},
};

type Listener = Arc<dyn Fn(&str) + Send + Sync>;

tokio::task_local! {
    static LISTENER: Listener;
}

/// Emits a warning to the caller of the current call.
pub fn warn(message: &str) {
    let message = &*crate::text::one_line(message);
    log(message);
    // Rust callers have no listener other than `tracing`.
    let _ = LISTENER.try_with(|listener| listener(message));
}

/// Sends a warning only to `tracing`, because Python and Node.js report its subject in an error.
#[doc(hidden)]
pub fn log(message: &str) {
    tracing::warn!("{}", crate::text::one_line(message));
}

/// Runs a call and passes each of its warnings to `listener` once.
///
/// The listener runs during the call, on the call's thread, so it must not block.
pub async fn heard<F: Future>(
    listener: impl Fn(&str) + Send + Sync + 'static,
    call: F,
) -> F::Output {
    let reported = Mutex::new(BTreeSet::new());
    let once = move |message: &str| {
        let mut reported = reported.lock().unwrap_or_else(PoisonError::into_inner);
        if reported.insert(message.to_owned()) {
            listener(message);
        }
    };
    LISTENER.scope(Arc::new(once), call).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn warnings_are_deduplicated_and_scoped_to_their_call() {
        let all = Arc::new(Mutex::new(Vec::new()));
        let warnings = Arc::clone(&all);
        let listener = move |message: &str| warnings.lock().unwrap().push(message.to_owned());
        heard(listener, async {
            warn("careful");
            warn("careful");
        })
        .await;
        warn("nobody listens");
        assert_eq!(*all.lock().unwrap(), ["careful"]);
    }
}
