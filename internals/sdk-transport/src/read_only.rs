//! Refuses the writes of one call. The bindings use this to keep a test away from real servers.

use crate::{Call, Error};

tokio::task_local! {
    static REFUSAL: fn() -> Error;
}

/// Runs `work`. Each of its requests that could change something fails with `refusal`, and is not sent.
pub fn read_only<F: Future>(refusal: fn() -> Error, work: F) -> impl Future<Output = F::Output> {
    REFUSAL.scope(refusal, work)
}

pub(crate) fn check_may_send(call: &Call) -> Result<(), Error> {
    match REFUSAL.try_with(|refusal| *refusal) {
        Ok(refusal) if !call.reads => Err(refusal().with_operation(call.operation.clone())),
        _ => Ok(()),
    }
}
