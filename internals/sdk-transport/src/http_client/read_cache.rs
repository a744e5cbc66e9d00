//! [`ReadCache`]: sends each GET request only once, for work that wants one view of a server.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use bytes::{Bytes, BytesMut};
use http::{HeaderMap, Method, Response, Uri};

use super::sending::BodyReceiver;
use super::{Call, HttpClient, SharedState, Timeouts};
use crate::Error;
use crate::slots::SharedCache;

/// A larger response is not kept, so that a list of machines is not in memory twice.
const MAX_BODY_BYTES: usize = 1 << 20;

/// The successful responses to GET requests. Entries never expire, so use it only briefly. Clones share the entries.
#[doc(hidden)]
#[derive(Clone, Default)]
pub struct ReadCache(Arc<Mutex<HashMap<Uri, Entries>>>);

/// The responses for one URI. Concurrent callers take turns, so that they share one request.
type Entries = Arc<SharedCache<Vec<Entry>>>;

struct Entry {
    /// Clients that were built separately may have different credentials.
    client: Arc<SharedState>,
    request_headers: HeaderMap,
    response: Response<Bytes>,
}

fn find_response(entries: &[Entry], client: &HttpClient, call: &Call) -> Option<Response<Bytes>> {
    let entry = entries.iter().find(|entry| {
        Arc::ptr_eq(&entry.client, &client.shared)
            && entry.request_headers == *call.request.headers()
    })?;
    Some(entry.response.clone())
}

impl ReadCache {
    fn entries(&self, uri: &Uri) -> Entries {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(entries.entry(uri.clone()).or_default())
    }
}

impl std::fmt::Debug for ReadCache {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ReadCache").finish_non_exhaustive()
    }
}

impl HttpClient {
    /// Like `send_call`, but takes the response from the client's cache if it is there.
    pub(super) async fn send_unless_cached(
        &self,
        call: &Call,
        timeouts: Timeouts,
        receiver: &mut dyn BodyReceiver,
    ) -> Result<Response<()>, Error> {
        let is_cacheable = call.reads && call.request.method() == Method::GET;
        let Some(cache) = self.cache.as_ref().filter(|_| is_cacheable) else {
            return self.send_call(call, timeouts, receiver).await;
        };

        let entries = cache.entries(call.request.uri());
        let send = async {
            let cached = find_response(&entries.value(), self, call);
            if let Some(response) = cached {
                receiver.begin();
                receiver.take(response.body())?;
                receiver.end()?;
                return Ok(response.map(drop));
            }

            let mut copying = CopyingReceiver {
                receiver,
                body: None,
            };
            let head = self.send_call(call, timeouts, &mut copying).await?;
            entries.value().extend(copying.body.map(|body| Entry {
                client: Arc::clone(&self.shared),
                request_headers: call.request.headers().clone(),
                response: head.clone().map(|()| body.freeze()),
            }));
            Ok(head)
        };
        // On the heap, because every call's future would otherwise have room for it.
        Box::pin(entries.in_turn(send)).await
    }
}

struct CopyingReceiver<'a> {
    receiver: &'a mut dyn BodyReceiver,
    /// Absent once it is too large.
    body: Option<BytesMut>,
}

impl BodyReceiver for CopyingReceiver<'_> {
    fn begin(&mut self) {
        self.body = Some(BytesMut::new());
        self.receiver.begin();
    }

    fn take(&mut self, piece: &[u8]) -> Result<(), Error> {
        self.body
            .take_if(|body| body.len() + piece.len() > MAX_BODY_BYTES);
        if let Some(body) = &mut self.body {
            body.extend_from_slice(piece);
        }
        self.receiver.take(piece)
    }

    fn end(&mut self) -> Result<(), Error> {
        self.receiver.end()
    }
}
