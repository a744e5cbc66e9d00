//! One request timeout for every client that a command creates, including those that the driver creates itself.

use std::time::Duration;

tokio::task_local! {
    static TIMEOUT: Option<Duration>;
}

/// Runs `work`. The clients that it creates use `timeout` in place of their own.
pub fn scope<F: Future>(timeout: Option<Duration>, work: F) -> impl Future<Output = F::Output> {
    TIMEOUT.scope(timeout, work)
}

pub(crate) fn current() -> Option<Duration> {
    TIMEOUT.try_with(|timeout| *timeout).ok().flatten()
}
