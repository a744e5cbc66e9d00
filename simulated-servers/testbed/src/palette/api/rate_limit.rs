//! Rate limits: one token bucket per path prefix, refilled in real time.

use std::collections::HashMap;
use std::time::Duration;

use tokio::time::Instant;

/// Requests per second by path prefix. The longest matching prefix applies. A burst may be five times the rate.
const REQUESTS_PER_SECOND: [(&str, f64); 24] = [
    ("/v1/spectroclusters", 50.0),
    ("/v1/cloudconfigs", 50.0),
    ("/v1/clusterprofiles", 50.0),
    ("/v1/events/components", 50.0),
    ("/v1/spectroclusters/:uid/assets", 10.0),
    ("/v1/spectroclusters/:uid/download", 10.0),
    ("/v1/spectroclusters/features/logFetcher", 10.0),
    ("/v1/overlords", 10.0),
    ("/v1/cloudaccounts", 10.0),
    ("/v1/clouds", 10.0),
    ("/v1/packs", 10.0),
    ("/v1/registries", 10.0),
    ("/v1/projects", 10.0),
    ("/v1/dashboard", 10.0),
    ("/v1/notifications", 10.0),
    ("/v1/audits", 10.0),
    ("/v1/users", 10.0),
    ("/v1/tenants", 10.0),
    ("/v1/auth", 10.0),
    ("/v1/apiKeys", 10.0),
    ("/v1/metrics", 10.0),
    ("/v1/auth/user/password/reset", 2.0),
    ("/v1/pcg", 10.0),
    ("/v1/clusterTemplates", 10.0),
];
const BURST_FACTOR: f64 = 5.0;

/// The token buckets. Disabled by default, because a fast simulated clock makes clients poll far more often than usual.
#[derive(Clone, Debug, Default)]
pub(crate) struct RateLimiter {
    pub(crate) is_on: bool,
    /// The waits that virtual time has skipped. They refill the buckets too, or no client could wait for a token.
    pub(crate) skipped: Duration,
    buckets: HashMap<&'static str, (f64, Instant)>,
    exported: Option<Instant>,
}

/// Path suffixes of exports, which are limited to one per `EXPORT_EVERY`.
const EXPORT_PATH_SUFFIXES: [&str; 2] = ["/export", "/spc/download"];
const EXPORT_EVERY: Duration = Duration::from_secs(10);

impl RateLimiter {
    /// Takes a token from the path's bucket. Returns `false` if the bucket is empty.
    pub(crate) fn try_take_token(&mut self, path: &str, now: Instant) -> bool {
        if !self.is_on {
            return true;
        }
        let now = now.checked_add(self.skipped).unwrap_or(now);

        if EXPORT_PATH_SUFFIXES.iter().any(|end| path.ends_with(end)) {
            let is_early = |at: Instant| now.duration_since(at) < EXPORT_EVERY;
            if self.exported.is_some_and(is_early) {
                return false;
            }
            self.exported = Some(now);
        }

        let Some((prefix, rate)) = REQUESTS_PER_SECOND
            .iter()
            .filter(|(prefix, _)| has_path_prefix(path, prefix))
            .max_by_key(|(prefix, _)| prefix.len())
        else {
            return true;
        };

        let (left, since) = self
            .buckets
            .entry(prefix)
            .or_insert((rate * BURST_FACTOR, now));
        *left = (*left + now.duration_since(*since).as_secs_f64() * rate).min(rate * BURST_FACTOR);
        *since = now;

        if *left < 1.0 {
            return false;
        }
        *left -= 1.0;
        true
    }
}

fn has_path_prefix(path: &str, prefix: &str) -> bool {
    let mut path = path.split('/');
    prefix.split('/').all(|wanted| {
        path.next()
            .is_some_and(|given| wanted.starts_with(':') || wanted == given)
    })
}
