//! The fixed durations of repairs, in milliseconds.

use crate::Millis;

const MINUTE_MS: Millis = 60_000;

/// Maximum time between two failed health checks of one incident. After a longer gap, its waits start again.
pub const MAX_CHECK_GAP_MS: Millis = 15 * MINUTE_MS;
/// Time after its last renewal at which a lease expires, so that another controller may finish the step.
pub const LEASE_MS: Millis = 5 * MINUTE_MS;
/// Time between a claim and the first action. A concurrent claim by another controller is visible after it.
pub const CLAIM_SETTLE_MS: Millis = 15_000;
/// Maximum time for a machine to power off. After that, the step has failed.
pub const POWER_OFF_TIMEOUT_MS: Millis = 10 * MINUTE_MS;
/// Maximum time for a machine to become ready after a power-on. Firmware alone can take ten minutes.
pub const BOOT_TIMEOUT_MS: Millis = 30 * MINUTE_MS;
/// Time that a machine without a readiness check is given to boot.
pub const BOOT_GRACE_MS: Millis = 10 * MINUTE_MS;

/// Maximum time for which a fenced machine stays off while its pods and volumes leave.
pub(super) const FENCE_TIMEOUT_MS: Millis = 5 * MINUTE_MS;
/// Maximum time for the BMC to confirm a power-off, and for the taint to be set.
pub(super) const FENCE_START_TIMEOUT_MS: Millis = 2 * MINUTE_MS;
/// How often a machine is observed while it is being fenced.
pub(super) const FENCE_POLL_MS: Millis = 10_000;
/// How often a lease and the counted time are stored.
pub(super) const RENEW_INTERVAL_MS: Millis = MINUTE_MS;
/// How often a health check is stored while the time does not count.
pub(super) const PAUSED_RENEW_INTERVAL_MS: Millis = 5 * MINUTE_MS;
/// Maximum time for the test system to power off. A machine that stays on has booted its installed system.
pub(super) const TEST_SYSTEM_OFF_TIMEOUT_MS: Millis = 5 * MINUTE_MS;
/// Time before a failed power-on, release or marking is repeated.
pub(super) const RETRY_INTERVAL_MS: Millis = 5 * MINUTE_MS;
/// Time before a failed restart that a label requested is repeated.
pub(super) const LABEL_RETRY_MS: Millis = 60 * MINUTE_MS;
/// How long a one-shot run waits for an accepted shutdown. After that, a later run powers the machine on.
pub(super) const SHUTDOWN_WAIT_MS: Millis = 120 * MINUTE_MS;
/// Time after which a redeployment whose release fails counts as failed.
pub(super) const REDEPLOY_RELEASE_TIMEOUT_MS: Millis = 15 * MINUTE_MS;
/// How long a machine that waits for its drain counts as work in progress. Its drain may be waiting for a spare
/// machine, or for the repair of another machine.
pub(super) const AWAITING_DRAIN_MS: Millis = 20 * MINUTE_MS;
/// Time after which a replaced worker that its cluster has not released counts as stuck.
pub(super) const CLUSTER_RELEASE_TIMEOUT_MS: Millis = 60 * MINUTE_MS;

/// Whether `at_ms` is less than `duration_ms` from now. A time far in the future comes from a wrong clock.
pub(super) const fn is_within_duration(at_ms: Millis, duration_ms: Millis, now_ms: Millis) -> bool {
    now_ms.abs_diff(at_ms) < duration_ms.unsigned_abs()
}
