//! Connects a client to a testbed without a socket, so that its test can run on Tokio's paused clock.

use std::future::ready;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::stream;
use http::{Request, Response};
use sdk_transport::{BodyStream, Transport, TransportError, TransportErrorKind};
use testbed::{InProcessServer, Testbed};

/// Lets time pass in a loop that only sends requests.
const LATENCY: Duration = Duration::from_millis(1);

#[derive(Clone)]
pub(crate) struct InProcessTransport(InProcessServer);

impl InProcessTransport {
    pub(crate) fn new(testbed: &Testbed) -> Self {
        Self(testbed.in_process_server())
    }
}

#[async_trait]
impl Transport for InProcessTransport {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        tokio::time::sleep(LATENCY).await;
        let response = self.0.respond(request).await;
        let response = response
            .ok_or_else(|| TransportError::new(TransportErrorKind::Broken, "connection reset"))?;
        Ok(response.map(|body| -> BodyStream { Box::pin(stream::once(ready(Ok(body)))) }))
    }
}
