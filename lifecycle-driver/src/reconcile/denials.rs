//! The rules for HTTP 403. A denial from MAAS is final, but a restarted Kubernetes API server denies every request until
//! it has loaded its roles.

use sdk_transport::{Error, ErrorKind};

/// The number of further polls after which a denial is final.
const MAX_DENIED_POLLS: u32 = 12;

/// Counts the consecutive polls in which Kubernetes has denied a request.
#[derive(Default)]
pub(crate) struct Denials {
    count: u32,
}

impl Denials {
    /// Records the outcome of a poll. Returns whether it is a denial that the next poll should retry.
    pub(crate) fn tolerates(&mut self, error: Option<&Error>) -> bool {
        if !error.is_some_and(is_kubernetes_denial) {
            self.count = 0;
            return false;
        }
        self.count = self.count.saturating_add(1);
        self.count <= MAX_DENIED_POLLS
    }
}

fn is_kubernetes_denial(error: &Error) -> bool {
    let operation = error.operation().unwrap_or_default();
    error.kind() == ErrorKind::Forbidden && operation.starts_with("kubernetes.")
}

/// Whether MAAS has denied a request of the machine pools, which use no other server but Kubernetes.
pub(crate) fn is_maas_denial(error: &Error) -> bool {
    error.status() == Some(403) && !is_kubernetes_denial(error)
}

/// Like [`is_maas_denial`], including the denials that the driver has predicted.
pub(crate) fn is_missing_right(error: &Error) -> bool {
    error.kind() == ErrorKind::Forbidden && !is_kubernetes_denial(error)
}
