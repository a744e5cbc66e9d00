//! Connects the clients that a thread builds to a simulator in the same process.
//!
//! No request then waits for a socket. With Tokio's clock paused, time passes only while every task is waiting.

use std::{cell::RefCell, future::ready, marker::PhantomData, sync::Arc, time::Duration};

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::{future::BoxFuture, stream};
use http::{Request, Response};
use url::Url;

use crate::{BodyStream, ClientOptions, Clock, Transport, TransportError, TransportErrorKind};

/// Lets time pass in a loop that only sends requests.
const LATENCY: Duration = Duration::from_millis(1);

/// Handles a request. Returns `None` if the connection breaks.
type Respond = dyn Fn(Request<Bytes>) -> BoxFuture<'static, Option<Response<Bytes>>> + Send + Sync;

struct Server {
    origin: String,
    clock: Clock,
    respond: Box<Respond>,
}

#[async_trait]
impl Transport for Server {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        tokio::time::sleep(LATENCY).await;
        let broken = || TransportError::new(TransportErrorKind::Broken, "connection reset");
        let response = (self.respond)(request).await.ok_or_else(broken)?;
        Ok(response.map(|body| -> BodyStream { Box::pin(stream::once(ready(Ok(body)))) }))
    }
}

thread_local! {
    static SERVERS: RefCell<Vec<Arc<Server>>> = const { RefCell::new(Vec::new()) };
}

/// Connects new clients to a simulator until it is dropped. Clients that already exist stay connected.
#[must_use = "new clients connect in process only until this value is dropped"]
#[non_exhaustive]
pub struct InProcessConnection {
    server: Arc<Server>,
    stays_on_its_thread: PhantomData<*const ()>,
}

impl Drop for InProcessConnection {
    fn drop(&mut self) {
        SERVERS
            .with_borrow_mut(|servers| servers.retain(|server| !Arc::ptr_eq(server, &self.server)));
    }
}

/// Makes this thread's new clients of `origin`, such as `http://127.0.0.1:5240`, use `respond` and `clock`.
pub fn connect(origin: String, clock: Clock, respond: Box<Respond>) -> InProcessConnection {
    let server = Arc::new(Server {
        origin,
        clock,
        respond,
    });
    SERVERS.with_borrow_mut(|servers| servers.push(Arc::clone(&server)));
    InProcessConnection {
        server,
        stays_on_its_thread: PhantomData,
    }
}

/// Changes the options of a new client of `base`, unless the client has its own transport.
pub(crate) fn apply(base: &Url, options: &mut ClientOptions) {
    let serves_base = |server: &&Arc<Server>| server.origin == base.origin().ascii_serialization();
    let server = SERVERS.with_borrow(|servers| servers.iter().rfind(serves_base).cloned());
    if let (Some(server), None) = (server, &options.transport) {
        options.clock = server.clock.clone();
        options.transport = Some(server);
    }
}
