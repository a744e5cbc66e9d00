//! Keeps a client under the rate limit of MAAS 3.7.4 and of hardened regions, once it has met that limit.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use http::{Response, StatusCode};
use jiff::{SignedDuration, Timestamp};
use sdk_transport::Clock;

/// The nginx of MAAS admits 20 requests a second from one address. This leaves a fifth to other processes.
const INTERVAL: SignedDuration = SignedDuration::from_micros(62_500);
/// After a rejection, the allowance for bursts is used up.
const PAUSE: SignedDuration = SignedDuration::from_secs(1);

#[derive(Debug)]
pub(crate) struct Pacer {
    clock: Clock,
    /// When the next request may be sent. Absent until a request has been rejected.
    next: Mutex<Option<Timestamp>>,
}

impl Pacer {
    pub(crate) const fn new(clock: Clock) -> Self {
        Self {
            clock,
            next: Mutex::new(None),
        }
    }

    fn lock(&self) -> MutexGuard<'_, Option<Timestamp>> {
        self.next.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts the pacing if the response is the page with which nginx rejects a request.
    pub(crate) fn observe(&self, response: &Response<Bytes>) {
        let is_nginx = String::from_utf8_lossy(response.body()).contains("<center>nginx");
        if response.status() == StatusCode::SERVICE_UNAVAILABLE && is_nginx {
            let mut next = self.lock();
            *next = (*next).max(Some(self.clock.now() + PAUSE));
        }
    }

    pub(crate) async fn wait_for_turn(&self) {
        if let Some(wait) = self.reserve_turn().filter(|wait| !wait.is_zero()) {
            self.clock.sleep(wait).await;
        }
    }

    fn reserve_turn(&self) -> Option<Duration> {
        let mut next = self.lock();
        let earliest = (*next)?;
        let now = self.clock.now();
        let turn = earliest.max(now);
        *next = Some(turn + INTERVAL);
        Some(turn.duration_since(now).unsigned_abs())
    }
}
