//! Fault injection by endpoint, with an optional count and a seeded, repeatable probability.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use serde::{Deserialize, Serialize};

use crate::palette::Trouble;

/// The type of fault to inject.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
pub enum FaultKind {
    /// Closes the connection without a response.
    Refuse,
    /// Sends the status line and headers, then resets the connection (TCP RST).
    ResetAfterHeaders,
    /// Delays the response.
    Delay {
        /// How long to delay the response, in milliseconds of real time.
        ms: u64,
    },
    /// Replaces the response with the given status and body.
    Status {
        /// The HTTP status, such as 409, 503 or 504.
        status: u16,
        /// The `Retry-After` header in seconds. If `None`, the header is omitted.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        retry_after: Option<u64>,
        /// The response body. Default: a sentence that describes the fault.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        body: Option<String>,
    },
    /// Truncates the response body, while the headers still announce its full length.
    Cut {
        /// Number of body bytes to send.
        bytes: usize,
    },
    /// Replaces the response body with bytes that are neither text nor JSON. The headers are unchanged.
    Garbage,
    /// Rejects the requests beyond 20 in a simulated second, after a burst of 60, as the nginx of MAAS 3.7.4 does.
    RateLimit,
    /// Replaces the response's `Content-Type` header.
    ContentType {
        /// The value of the `Content-Type` header.
        value: String,
    },
    /// Processes the request, then causes a Palette failure in the cluster or gateway that the request targets.
    Trouble {
        /// The Palette failure to simulate.
        trouble: Trouble,
        /// The duration of the failure, in simulated seconds. Default: unlimited.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        seconds: Option<u64>,
    },
}

impl FaultKind {
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Refuse => "refuse",
            Self::ResetAfterHeaders => "reset_after_headers",
            Self::Delay { .. } => "delay",
            Self::Status { .. } => "status",
            Self::Cut { .. } => "cut",
            Self::Garbage => "garbage",
            Self::RateLimit => "rate_limit",
            Self::ContentType { .. } => "content_type",
            Self::Trouble { .. } => "trouble",
        }
    }
}

/// A fault to inject: which requests it affects, what happens to them, and how often.
///
/// ```
/// # mod palette_maas { pub use ::testbed; }
/// use palette_maas::testbed::{Fault, FaultKind};
///
/// // MAAS allocates a machine, but the response is lost.
/// let fault = Fault::new("POST", "/MAAS/api/2.0/machines/", FaultKind::Refuse).op("allocate").deed_done().times(1);
/// # let _ = fault;
/// ```
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Fault {
    /// The HTTP method to match, or `*` for any method.
    pub method: String,
    /// The request path to match. `*` matches any characters, including slashes.
    pub path: String,
    /// Match only requests for this MAAS operation, given as `op` in the query or as `op-NAME` at the end of the path.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub op: Option<String>,
    /// Number of matching requests to let through before the fault starts.
    #[serde(default)]
    pub skip: u32,
    /// Maximum number of requests to affect. Default: unlimited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// Probability that a matching request is affected, from 0 to 1.
    #[serde(default = "default_probability")]
    pub probability: f64,
    /// Whether the server still processes the request, even though its response is lost or replaced.
    #[serde(default)]
    pub deed_done: bool,
    /// The type of fault to inject.
    #[serde(flatten)]
    pub kind: FaultKind,
}

fn default_probability() -> f64 {
    1.0
}

impl Fault {
    /// Creates a fault that affects every request with this method and path. `*` is a wildcard in both.
    #[must_use]
    pub fn new(method: &str, path: &str, kind: FaultKind) -> Self {
        Self {
            method: method.to_owned(),
            path: path.to_owned(),
            op: None,
            skip: 0,
            count: None,
            probability: 1.0,
            deed_done: false,
            kind,
        }
    }

    /// Limits the fault to requests for this MAAS operation.
    #[must_use]
    pub fn op(mut self, op: &str) -> Self {
        self.op = Some(op.to_owned());
        self
    }

    /// Limits the fault to at most `count` requests.
    #[must_use]
    pub fn times(mut self, count: u32) -> Self {
        self.count = Some(count);
        self
    }

    /// Lets the first `skip` matching requests through before the fault starts.
    #[must_use]
    pub fn after(mut self, skip: u32) -> Self {
        self.skip = skip;
        self
    }

    /// Sets the probability that a matching request is affected, from 0 to 1.
    #[must_use]
    pub fn probability(mut self, probability: f64) -> Self {
        self.probability = probability;
        self
    }

    /// Makes the server process the request before the fault drops or replaces the response.
    #[must_use]
    pub fn deed_done(mut self) -> Self {
        self.deed_done = true;
        self
    }

    fn matches(&self, method: &str, path: &str, query: &str) -> bool {
        (self.method == "*" || self.method.eq_ignore_ascii_case(method))
            && glob_matches(self.path.as_bytes(), path.as_bytes())
            && self
                .op
                .as_deref()
                .is_none_or(|op| is_request_for_op(op, path, query))
    }
}

/// An injected fault, with its ID and the number of times it has triggered.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[non_exhaustive]
pub struct OrderedFault {
    /// The ID of the injected fault, which you can pass to [`Faults::cancel`].
    pub id: u64,
    /// Number of times that the fault has triggered.
    pub happened: u32,
    /// The definition of the injected fault.
    #[serde(flatten)]
    pub fault: Fault,
}

/// The set of injected faults. Clones share the same set.
#[derive(Clone, Debug)]
pub struct Faults {
    inner: Arc<Mutex<FaultRegistry>>,
}

#[derive(Debug)]
struct FaultRegistry {
    orders: Vec<OrderedFault>,
    last_id: u64,
    rng: fastrand::Rng,
    bucket: LeakyBucket,
}

/// The state of nginx's `limit_req`.
#[derive(Debug, Default)]
struct LeakyBucket {
    /// The time at which the admitted requests have drained.
    empty_ms: i64,
}

impl LeakyBucket {
    const INTERVAL_MS: i64 = 50;
    const BURST: i64 = 60;

    fn admits(&mut self, now_ms: i64) -> bool {
        let is_admitted = self.empty_ms - now_ms <= Self::BURST * Self::INTERVAL_MS;
        if is_admitted {
            self.empty_ms = self.empty_ms.max(now_ms) + Self::INTERVAL_MS;
        }
        is_admitted
    }
}

impl Faults {
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            inner: Arc::new(Mutex::new(FaultRegistry {
                orders: Vec::new(),
                last_id: 0,
                rng: fastrand::Rng::with_seed(seed),
                bucket: LeakyBucket::default(),
            })),
        }
    }

    /// Injects a fault and returns its ID. If several faults apply to a request, the oldest is used.
    pub fn inject(&self, fault: Fault) -> u64 {
        let mut orders = self.lock_registry();
        orders.last_id += 1;
        let id = orders.last_id;
        orders.orders.push(OrderedFault {
            id,
            happened: 0,
            fault,
        });
        id
    }

    /// Returns all injected faults that are still active.
    #[must_use]
    pub fn list(&self) -> Vec<OrderedFault> {
        self.lock_registry().orders.clone()
    }

    /// Removes a fault. Returns `false` if no fault has this ID.
    pub fn cancel(&self, id: u64) -> bool {
        let mut orders = self.lock_registry();
        let before = orders.orders.len();
        orders.orders.retain(|order| order.id != id);
        orders.orders.len() < before
    }

    /// Removes all injected faults.
    pub fn clear(&self) {
        let mut registry = self.lock_registry();
        registry.orders.clear();
        registry.bucket = LeakyBucket::default();
    }

    pub(crate) fn reseed(&self, seed: u64) {
        self.lock_registry().rng = fastrand::Rng::with_seed(seed);
    }

    pub(crate) fn trigger_matching_fault(
        &self,
        method: &str,
        path: &str,
        query: &str,
        now_ms: i64,
    ) -> Option<Fault> {
        let mut orders = self.lock_registry();
        let FaultRegistry {
            orders,
            rng,
            bucket,
            ..
        } = &mut *orders;
        for order in orders.iter_mut() {
            if order
                .fault
                .count
                .is_some_and(|count| order.happened >= count)
                || !order.fault.matches(method, path, query)
            {
                continue;
            }
            if order.fault.skip > 0 {
                order.fault.skip -= 1;
                continue;
            }
            if order.fault.kind == FaultKind::RateLimit && bucket.admits(now_ms) {
                continue;
            }
            if rng.f64() < order.fault.probability {
                order.happened += 1;
                return Some(order.fault.clone());
            }
        }
        None
    }

    fn lock_registry(&self) -> MutexGuard<'_, FaultRegistry> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn is_request_for_op(op: &str, path: &str, query: &str) -> bool {
    url::form_urlencoded::parse(query.as_bytes()).any(|(key, value)| key == "op" && value == op)
        || path
            .rsplit('/')
            .next()
            .and_then(|last| last.strip_prefix("op-"))
            == Some(op)
}

fn glob_matches(pattern: &[u8], text: &[u8]) -> bool {
    match pattern.split_first() {
        None => text.is_empty(),
        Some((b'*', rest)) => (0..=text.len()).any(|skipped| glob_matches(rest, &text[skipped..])),
        Some((wanted, rest)) => text
            .split_first()
            .is_some_and(|(found, remaining)| found == wanted && glob_matches(rest, remaining)),
    }
}
