//! Client-side rate limiting.
//!
//! Palette counts requests per source address and resource prefix. Each prefix has a token bucket here. Requests wait
//! for a token, so that polling a hundred clusters does not cause HTTP 429 responses.

use std::{
    collections::BTreeMap,
    sync::{Mutex, PoisonError},
    time::Duration,
};

use jiff::Timestamp;
use sdk_transport::Clock;

/// The rate limit of a resource prefix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RateLimit {
    per_second: u32,
    burst: u32,
}

impl RateLimit {
    /// Creates a limit from a sustained rate and a burst size. Zero is treated as one.
    pub(crate) const fn new(per_second: u32, burst: u32) -> Self {
        Self {
            per_second: if per_second == 0 { 1 } else { per_second },
            burst: if burst == 0 { 1 } else { burst },
        }
    }

    fn interval_nanos(self) -> i128 {
        1_000_000_000 / i128::from(self.per_second)
    }
}

/// Returns the bucket name and rate limit for a path, based on Palette's published limits.
///
/// `path` excludes the base URL's path. Prefixes without a published limit get `LOW_LIMIT`.
fn limit_for_path(path: &str) -> (String, RateLimit) {
    // Bursts are 10% below the published values, because requests can be reordered in transit.
    const HIGH_LIMIT: RateLimit = RateLimit::new(50, 225);
    const LOW_LIMIT: RateLimit = RateLimit::new(10, 45);
    let segments: Vec<&str> = path.trim_start_matches('/').split('/').skip(1).collect();
    match segments.as_slice() {
        ["spectroclusters", "features", "logFetcher", ..] => {
            ("spectroclusters/features/logFetcher".to_owned(), LOW_LIMIT)
        }
        ["spectroclusters", _, part @ ("assets" | "download"), ..] => {
            (format!("spectroclusters/{part}"), LOW_LIMIT)
        }
        [
            prefix @ ("spectroclusters" | "cloudconfigs" | "clusterprofiles"),
            ..,
        ] => ((*prefix).to_owned(), HIGH_LIMIT),
        ["events", "components", ..] => ("events/components".to_owned(), HIGH_LIMIT),
        ["auth", "user", "password", "reset", ..] => {
            ("auth/user/password/reset".to_owned(), RateLimit::new(2, 9))
        }
        [prefix, ..] => ((*prefix).to_owned(), LOW_LIMIT),
        [] => (String::new(), LOW_LIMIT),
    }
}

/// A token bucket, stored as the time at which the next request is due at the sustained rate.
///
/// Times are wall-clock nanoseconds. If the clock jumps backwards, the due time moves back by the same amount.
#[derive(Clone, Copy, Debug, Default)]
struct TokenBucket {
    next_due_at: i128,
    last_reserved_at: i128,
}

impl TokenBucket {
    /// Reserves one request and returns how long it has to wait.
    fn reserve_request(&mut self, limit: RateLimit, now: i128) -> i128 {
        if now < self.last_reserved_at {
            self.next_due_at -= self.last_reserved_at - now;
        }
        self.last_reserved_at = now;
        self.next_due_at = self.next_due_at.max(now);
        let tolerance = limit.interval_nanos() * i128::from(limit.burst - 1);
        let wait = (self.next_due_at - tolerance - now).max(0);
        self.next_due_at += limit.interval_nanos();
        wait
    }
}

/// The buckets of one client, shared by its clones.
#[derive(Debug, Default)]
pub(crate) struct RateLimiter {
    buckets: Mutex<BTreeMap<String, TokenBucket>>,
}

impl RateLimiter {
    /// Waits until the rate limit for the prefix of `path` allows a request.
    pub(crate) async fn acquire(&self, clock: &Clock, path: &str) {
        let wait = self.reserve_for_path(clock.now(), path);
        if !wait.is_zero() {
            tracing::debug!(path, ?wait, "waiting for the rate limit");
            clock.sleep(wait).await;
        }
    }

    fn reserve_for_path(&self, now: Timestamp, path: &str) -> Duration {
        let (prefix, limit) = limit_for_path(path);
        let mut buckets = self.buckets.lock().unwrap_or_else(PoisonError::into_inner);
        let wait = buckets
            .entry(prefix)
            .or_default()
            .reserve_request(limit, now.as_nanosecond());
        Duration::from_nanos(u64::try_from(wait).unwrap_or(u64::MAX))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn paths_map_to_published_rate_limits() {
        for (path, prefix, limit) in [
            ("/v1/spectroclusters/u/status", "spectroclusters", (50, 225)),
            (
                "/v1/spectroclusters/u/profiles",
                "spectroclusters",
                (50, 225),
            ),
            (
                "/v1/spectroclusters/u/assets/kubeconfig",
                "spectroclusters/assets",
                (10, 45),
            ),
            (
                "/v1/dashboard/spectroclusters/u/overview",
                "dashboard",
                (10, 45),
            ),
            (
                "/v1/events/components/spectrocluster/u",
                "events/components",
                (50, 225),
            ),
            (
                "/v1/auth/user/password/reset",
                "auth/user/password/reset",
                (2, 9),
            ),
            ("/v1/overlords", "overlords", (10, 45)),
            ("/", "", (10, 45)),
        ] {
            assert_eq!(
                limit_for_path(path),
                (prefix.to_owned(), RateLimit::new(limit.0, limit.1)),
                "{path}"
            );
        }
    }

    #[tokio::test]
    async fn requests_beyond_the_burst_are_throttled_to_the_sustained_rate() {
        let start = Timestamp::from_second(1_770_000_000).unwrap();
        let clock = Clock::manual(start);
        let limiter = RateLimiter::default();
        for _ in 0..200 {
            limiter.acquire(&clock, "/v1/dashboard/x").await;
        }
        assert_eq!(clock.since(start), Duration::from_millis(15_500));
    }

    proptest! {
        /// No time window contains more requests than the burst and the sustained rate allow.
        #[test]
        fn no_time_window_exceeds_the_rate_limit(
            pauses in prop::collection::vec(0_i128..400_000_000, 1..300),
            per_second in 1_u32..60,
            burst in 1_u32..30,
        ) {
            let limit = RateLimit::new(per_second, burst);
            let mut bucket = TokenBucket::default();
            let mut now = 1_770_000_000_000_000_000;
            let mut send_times = Vec::new();
            for pause in pauses {
                now += pause;
                send_times.push(now + bucket.reserve_request(limit, now));
            }
            for (first, start) in send_times.iter().enumerate() {
                for (last, end) in send_times.iter().enumerate().skip(first) {
                    let allowed = i128::from(burst) + (end - start) / limit.interval_nanos();
                    prop_assert!((last - first + 1) as i128 <= allowed);
                }
            }
        }

        /// A full bucket allows a burst without waiting. A backwards clock jump delays a request by at most one interval.
        #[test]
        fn full_bucket_allows_a_burst_and_tolerates_backwards_clock_jumps(clock_jump in 0_i128..1_000_000_000_000, calls in 1_u32..50) {
            let limit = RateLimit::new(10, 50);
            let mut bucket = TokenBucket::default();
            let now = 1_770_000_000_000_000_000;
            for _ in 0..calls {
                prop_assert_eq!(bucket.reserve_request(limit, now), 0);
            }
            prop_assert!(bucket.reserve_request(limit, now - clock_jump) <= limit.interval_nanos());
        }
    }
}
