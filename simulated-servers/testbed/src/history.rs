//! The history of requests that the testbed received.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use serde::Serialize;

/// Maximum number of stored requests. The oldest requests are dropped.
const MAX_REQUESTS: usize = 10_000;
/// Maximum stored size of a request body, in bytes.
const MAX_BODY_BYTES: usize = 16 * 1024;

/// A request that the testbed received.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SeenRequest {
    /// The request's sequence number, starting at 1.
    pub id: u64,
    /// Wall time of arrival in milliseconds since the Unix epoch.
    pub wall_ms: i64,
    /// Simulated time of arrival in milliseconds since the Unix epoch.
    pub sim_ms: i64,
    /// The HTTP method of the recorded request.
    pub method: String,
    /// The request's URL path as the client sent it, without the query string.
    pub path: String,
    /// The request's query string as the client sent it, without the question mark.
    pub query: String,
    /// The names and values of the request's headers, without credentials.
    pub headers: Vec<(String, String)>,
    /// The request body if it is text, truncated to 16 KiB.
    pub body: String,
    /// The HTTP status of the response. `None` if the request is still in progress or got no response.
    pub status: Option<u16>,
    /// The kind of fault that was applied, if any.
    pub fault: Option<String>,
    /// The hostname of the running machine that this request powered off without a shutdown, if any.
    ///
    /// Releases and deployments do not count, because they are expected to stop the machine.
    pub power_cut: Option<String>,
}

/// The history of received requests. Clones share the same history.
#[derive(Clone, Debug, Default)]
pub struct History {
    inner: Arc<Mutex<RequestLog>>,
}

#[derive(Debug, Default)]
struct RequestLog {
    requests: VecDeque<SeenRequest>,
    last_id: u64,
}

impl History {
    /// Returns the recorded requests, oldest first.
    #[must_use]
    pub fn requests(&self) -> Vec<SeenRequest> {
        self.lock_entries().requests.iter().cloned().collect()
    }

    /// Counts the requests that have this method and a path that ends in `suffix`.
    #[must_use]
    pub fn count(&self, method: &str, suffix: &str) -> usize {
        self.lock_entries()
            .requests
            .iter()
            .filter(|seen| seen.method == method && seen.path.ends_with(suffix))
            .count()
    }

    /// Discards all recorded requests.
    pub fn clear(&self) {
        self.lock_entries().requests.clear();
    }

    pub(crate) fn record_request(
        &self,
        wall_ms: i64,
        sim_ms: i64,
        parts: &http::request::Parts,
        body: &[u8],
    ) -> u64 {
        let headers = parts
            .headers
            .iter()
            .filter(|(name, _)| !is_credential(name.as_str()))
            .map(|(name, value)| {
                (
                    name.to_string(),
                    String::from_utf8_lossy(value.as_bytes()).into_owned(),
                )
            })
            .collect();

        let mut entries = self.lock_entries();
        entries.last_id += 1;
        let id = entries.last_id;
        entries.requests.push_back(SeenRequest {
            id,
            wall_ms,
            sim_ms,
            method: parts.method.to_string(),
            path: parts.uri.path().to_owned(),
            query: parts.uri.query().unwrap_or_default().to_owned(),
            headers,
            body: String::from_utf8_lossy(&body[..body.len().min(MAX_BODY_BYTES)]).into_owned(),
            status: None,
            fault: None,
            power_cut: None,
        });
        if entries.requests.len() > MAX_REQUESTS {
            entries.requests.pop_front();
        }
        id
    }

    /// Records the outcome of a request.
    pub(crate) fn record_outcome(&self, id: u64, outcome: impl FnOnce(&mut SeenRequest)) {
        let mut entries = self.lock_entries();
        let mut requests = entries.requests.iter_mut().rev();
        if let Some(seen) = requests.find(|seen| seen.id == id) {
            outcome(seen);
        }
    }

    fn lock_entries(&self) -> MutexGuard<'_, RequestLog> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn is_credential(header: &str) -> bool {
    matches!(
        header,
        "authorization" | "cookie" | "apikey" | "proxy-authorization"
    )
}
