//! A transport that serves recorded responses, for tests without network access.

use std::{
    collections::{BTreeMap, VecDeque},
    fmt,
    sync::{Mutex, PoisonError},
};

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::stream;
use http::{Method, Request, Response};

use crate::{BodyStream, Transport, TransportError, TransportErrorKind};

type MethodAndPath = (String, String);

/// A test transport that serves canned responses, matched by method, path and query.
///
/// Several responses for the same request are served in order, and the last response is repeated. An unmatched request
/// fails with an error that lists the known requests.
///
/// ```
/// # mod palette_maas { pub mod maas { pub use sdk_transport::RecordedTransport; } }
/// use palette_maas::maas::RecordedTransport;
///
/// let transport = RecordedTransport::new()
///     .on("GET", "/MAAS/api/2.0/zones/", 200, r#"[{"name":"default"}]"#);
/// ```
#[derive(Default)]
pub struct RecordedTransport {
    answers: Mutex<BTreeMap<MethodAndPath, VecDeque<Response<Bytes>>>>,
    requests: Mutex<Vec<Request<Bytes>>>,
}

impl RecordedTransport {
    /// Creates a transport with no responses.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a JSON response for a method and a path, including its query.
    #[must_use]
    pub fn on(
        self,
        method: &str,
        path_and_query: &str,
        status: u16,
        json: impl Into<Bytes>,
    ) -> Self {
        let mut response = Response::new(json.into());
        *response.status_mut() =
            http::StatusCode::from_u16(status).unwrap_or(http::StatusCode::INTERNAL_SERVER_ERROR);
        response.headers_mut().insert(
            http::header::CONTENT_TYPE,
            http::HeaderValue::from_static("application/json"),
        );
        self.on_response(method, path_and_query, response)
    }

    /// Adds a complete response, including its headers, for a method and a path.
    #[must_use]
    pub fn on_response(
        self,
        method: &str,
        path_and_query: &str,
        response: Response<Bytes>,
    ) -> Self {
        self.answers
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .entry((method.to_owned(), path_and_query.to_owned()))
            .or_default()
            .push_back(response);
        self
    }

    /// Returns the signed requests received so far, in order.
    pub fn requests(&self) -> Vec<Request<Bytes>> {
        self.requests
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    fn next_response(
        &self,
        method: &Method,
        path_and_query: &str,
    ) -> Result<Response<Bytes>, TransportError> {
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        let key = (method.to_string(), path_and_query.to_owned());
        let missing = |answers: &BTreeMap<MethodAndPath, _>| {
            let known: Vec<_> = answers.keys().map(|(m, p)| format!("{m} {p}")).collect();
            TransportError::new(
                TransportErrorKind::Refused,
                format!(
                    "no recorded response for {method} {path_and_query}; recorded requests: {}",
                    known.join(", ")
                ),
            )
        };
        match answers.get_mut(&key) {
            Some(queue) if queue.len() > 1 => queue.pop_front().ok_or_else(|| missing(&answers)),
            Some(queue) => queue.front().cloned().ok_or_else(|| missing(&answers)),
            None => Err(missing(&answers)),
        }
    }
}

/// Shows only the number of requests, because their contents may include secrets.
impl fmt::Debug for RecordedTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RecordedTransport")
            .field("requests", &self.requests().len())
            .finish_non_exhaustive()
    }
}

#[async_trait]
impl Transport for RecordedTransport {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        let path = request
            .uri()
            .path_and_query()
            .map_or("/", http::uri::PathAndQuery::as_str);
        let answer = self.next_response(request.method(), path);
        self.requests
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .push(request);
        Ok(answer?.map(|body| -> BodyStream { Box::pin(stream::iter([Ok(body)])) }))
    }
}
