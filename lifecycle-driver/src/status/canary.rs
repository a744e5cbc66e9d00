//! Decides when a cluster that other documents wait for has succeeded.

use lifecycle_core::Millis;

/// How long a canary must stay healthy after its last stage.
pub(crate) const CANARY_WATCH_S: u32 = 5 * 60;
pub(crate) const CANARY_WATCH_MS: Millis = CANARY_WATCH_S as Millis * 1000;

#[derive(Default)]
pub(crate) struct CanaryWatch {
    healthy_since_ms: Option<Millis>,
}

impl CanaryWatch {
    /// `is_healthy` means that all requested changes are finished, and that the nodes and packs are ready.
    pub(crate) fn observe(&mut self, is_healthy: bool, now_ms: Millis) {
        self.healthy_since_ms = is_healthy.then(|| self.healthy_since_ms.unwrap_or(now_ms));
    }

    pub(crate) const fn has_begun(&self) -> bool {
        self.healthy_since_ms.is_some()
    }

    pub(crate) fn has_succeeded(&self, now_ms: Millis) -> bool {
        self.healthy_since_ms
            .is_some_and(|since_ms| now_ms - since_ms >= CANARY_WATCH_MS)
    }
}
