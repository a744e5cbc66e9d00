//! Records the status, headers and timing of responses.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use http::{Response, header};

use super::{Call, HttpClient};
use crate::BodyStream;

/// The status, headers and timing of an HTTP response, with secrets redacted.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ResponseMeta {
    /// The name of the operation that sent the request, such as `machine.deploy`.
    pub operation: String,
    /// The HTTP status code of the response.
    pub status: u16,
    /// The response headers, with secrets redacted.
    pub headers: BTreeMap<String, String>,
    /// Number of attempts up to and including this response.
    pub attempts: u32,
    /// Time from the start of this attempt until the response headers arrived.
    pub elapsed: Duration,
}

/// Records the status and headers of each response to calls made through [`HttpClient::with_response_log`].
#[derive(Clone, Debug, Default)]
pub struct ResponseLog(Arc<Mutex<Vec<ResponseMeta>>>);

impl ResponseLog {
    /// Returns the most recent response.
    pub fn last(&self) -> Option<ResponseMeta> {
        self.all().pop()
    }

    /// Returns all responses, in order of arrival.
    pub fn all(&self) -> Vec<ResponseMeta> {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }

    pub(super) fn push(&self, meta: ResponseMeta) {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .push(meta);
    }
}

impl HttpClient {
    pub(super) fn response_meta(
        &self,
        call: &Call,
        attempts: u32,
        response: &Response<BodyStream>,
        elapsed: Duration,
    ) -> ResponseMeta {
        let headers = response
            .headers()
            .iter()
            .filter(|(name, _)| *name != header::SET_COOKIE)
            .map(|(name, value)| {
                let value = String::from_utf8_lossy(value.as_bytes());
                (name.to_string(), self.redactor.clean(&value).into_owned())
            })
            .collect();
        ResponseMeta {
            operation: call.operation.to_string(),
            status: response.status().as_u16(),
            headers,
            attempts,
            elapsed,
        }
    }
}
