//! The retry policy, as a pure function without a clock, randomness or I/O.

use std::time::Duration;

/// Controls how often and for how long failed requests are retried, and the backoff between attempts.
///
/// [`RetryPolicy::next`] is a pure function that returns a delay range. The client picks a random delay from that
/// range.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RetryPolicy {
    /// Maximum number of attempts, including the first. 1 disables retries.
    pub max_attempts: u32,
    /// Maximum time from the start of the first attempt to the start of the last attempt.
    pub max_elapsed: Duration,
    /// Maximum delay before the first retry. It doubles for each further retry.
    pub base_delay: Duration,
    /// Maximum delay before any retry, unless the server requests a longer delay.
    pub max_delay: Duration,
    /// Maximum `Retry-After` delay to honor. A longer delay is reduced to this value.
    pub max_retry_after: Duration,
}

impl Default for RetryPolicy {
    fn default() -> Self {
        Self {
            max_attempts: 4,
            max_elapsed: Duration::from_secs(90),
            base_delay: Duration::from_millis(250),
            max_delay: Duration::from_secs(10),
            max_retry_after: Duration::from_secs(30),
        }
    }
}

/// The outcome of an attempt, classified for the retry decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A response that a retry would not change.
    Final,
    /// The request did not reach the server, or the response proves that it had no effect.
    NotCarriedOut {
        /// The delay before a retry that the server requested in its response.
        retry_after: Option<Duration>,
    },
    /// The request may have taken effect: the connection broke, the request timed out, or the response is inconclusive.
    Unknown {
        /// The delay before a retry that the server requested in its response.
        retry_after: Option<Duration>,
    },
}

/// Whether to retry a request after a failed attempt, and after what delay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// Retry after a delay chosen uniformly at random from this range.
    Retry {
        /// The minimum delay before the request is retried.
        at_least: Duration,
        /// The maximum delay before the request is retried.
        at_most: Duration,
    },
    /// Do not retry; return the error unchanged.
    Stop,
    /// Do not retry; return [`OutcomeUnknown`](crate::ErrorKind::OutcomeUnknown), because a retry could apply the
    /// change twice.
    OutcomeUnknown,
}

impl RetryPolicy {
    /// Returns a policy that never retries.
    pub fn never() -> Self {
        Self {
            max_attempts: 1,
            ..Self::default()
        }
    }

    /// Sets the maximum number of attempts, including the first.
    #[must_use]
    pub fn max_attempts(mut self, attempts: u32) -> Self {
        self.max_attempts = attempts;
        self
    }

    /// Sets the time limit for starting a retry, measured from the start of the first attempt.
    #[must_use]
    pub fn max_elapsed(mut self, elapsed: Duration) -> Self {
        self.max_elapsed = elapsed;
        self
    }

    /// Sets the maximum delay before the first retry.
    #[must_use]
    pub fn base_delay(mut self, delay: Duration) -> Self {
        self.base_delay = delay;
        self
    }

    /// Decides whether to retry after attempt number `attempt`, counted from 1.
    ///
    /// `elapsed` is the time since the first attempt started. A call that is not `idempotent` is retried only if the
    /// outcome proves that it had no effect.
    pub fn next(
        &self,
        attempt: u32,
        elapsed: Duration,
        idempotent: bool,
        outcome: Outcome,
    ) -> Decision {
        let (retry_after, give_up) = match outcome {
            Outcome::Final => return Decision::Stop,
            Outcome::Unknown { .. } if !idempotent => return Decision::OutcomeUnknown,
            Outcome::NotCarriedOut { retry_after } | Outcome::Unknown { retry_after } => {
                (retry_after, Decision::Stop)
            }
        };
        if attempt >= self.max_attempts {
            return give_up;
        }

        let doubled = self
            .base_delay
            .saturating_mul(2_u32.saturating_pow(attempt.saturating_sub(1)))
            .min(self.max_delay);
        let at_least = retry_after
            .unwrap_or_default()
            .min(self.max_retry_after)
            .max(doubled / 2);
        let at_most = at_least.max(doubled);
        if elapsed.saturating_add(at_most) > self.max_elapsed {
            return give_up;
        }
        Decision::Retry { at_least, at_most }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn outcome() -> impl Strategy<Value = Outcome> {
        let retry_after = proptest::option::of((0_u64..100_000).prop_map(Duration::from_millis));
        prop_oneof![
            Just(Outcome::Final),
            retry_after
                .clone()
                .prop_map(|retry_after| Outcome::NotCarriedOut { retry_after }),
            retry_after.prop_map(|retry_after| Outcome::Unknown { retry_after }),
        ]
    }

    fn policy() -> impl Strategy<Value = RetryPolicy> {
        (
            0_u32..9,
            0_u64..200_000,
            0_u64..5_000,
            0_u64..30_000,
            0_u64..60_000,
        )
            .prop_map(|(max_attempts, elapsed, base, max, after)| RetryPolicy {
                max_attempts,
                max_elapsed: Duration::from_millis(elapsed),
                base_delay: Duration::from_millis(base),
                max_delay: Duration::from_millis(max),
                max_retry_after: Duration::from_millis(after),
            })
    }

    proptest! {
        #[test]
        fn non_idempotent_call_with_unknown_outcome_is_never_retried(
            policy in policy(), attempt in 1_u32..20, elapsed in 0_u64..300_000, retry_after in proptest::option::of(0_u64..9),
        ) {
            let outcome = Outcome::Unknown { retry_after: retry_after.map(Duration::from_secs) };
            let decision = policy.next(attempt, Duration::from_millis(elapsed), false, outcome);
            prop_assert_eq!(decision, Decision::OutcomeUnknown);
        }

        #[test]
        fn idempotent_call_never_fails_with_outcome_unknown(
            policy in policy(), attempt in 1_u32..20, elapsed in 0_u64..300_000, outcome in outcome(),
        ) {
            let decision = policy.next(attempt, Duration::from_millis(elapsed), true, outcome);
            prop_assert_ne!(decision, Decision::OutcomeUnknown);
        }

        #[test]
        fn delays_and_attempts_stay_within_the_policy(
            policy in policy(), attempt in 1_u32..u32::MAX, elapsed in 0_u64..300_000, idempotent: bool, outcome in outcome(),
        ) {
            let elapsed = Duration::from_millis(elapsed);
            if let Decision::Retry { at_least, at_most } = policy.next(attempt, elapsed, idempotent, outcome) {
                prop_assert!(attempt < policy.max_attempts);
                prop_assert!(at_least <= at_most);
                prop_assert!(elapsed + at_most <= policy.max_elapsed);
                prop_assert!(at_most <= policy.max_delay.max(policy.max_retry_after));
                if let Outcome::NotCarriedOut { retry_after: Some(requested) } | Outcome::Unknown { retry_after: Some(requested) } = outcome {
                    prop_assert!(at_least >= requested.min(policy.max_retry_after), "the server's wish is honoured");
                }
            }
        }

        #[test]
        fn attempts_never_exceed_the_maximum(policy in policy(), idempotent: bool, outcomes in proptest::collection::vec(outcome(), 12)) {
            let mut elapsed = Duration::ZERO;
            let mut attempts = 0;
            for (outcome, attempt) in outcomes.into_iter().zip(1..) {
                attempts = attempt;
                match policy.next(attempt, elapsed, idempotent, outcome) {
                    Decision::Retry { at_most, .. } => elapsed += at_most,
                    Decision::Stop | Decision::OutcomeUnknown => break,
                }
            }
            prop_assert!(attempts <= policy.max_attempts.max(1));
        }
    }

    #[test]
    fn delays_double_up_to_the_limit() {
        let policy = RetryPolicy::default().max_attempts(10);
        let upper = |attempt| match policy.next(
            attempt,
            Duration::ZERO,
            true,
            Outcome::Unknown { retry_after: None },
        ) {
            Decision::Retry { at_most, .. } => at_most.as_millis(),
            other => panic!("{other:?}"),
        };
        assert_eq!(
            [upper(1), upper(2), upper(3), upper(7), upper(9)],
            [250, 500, 1000, 10_000, 10_000]
        );
    }
}
