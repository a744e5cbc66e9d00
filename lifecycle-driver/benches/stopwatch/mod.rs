//! Separates the time of the driver from that of the simulator, which runs on the same thread.

use std::future::poll_fn;
use std::pin::pin;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use bytes::Bytes;
use http::{Request, Response};
use sdk_transport::{BodyStream, Transport, TransportError};

/// Adds up the time in which futures are running. Clones share the total.
#[derive(Clone, Default)]
pub(crate) struct Stopwatch(Arc<Mutex<Duration>>);

impl Stopwatch {
    pub(crate) async fn time<T>(&self, work: impl Future<Output = T>) -> T {
        let mut work = pin!(work);
        poll_fn(|context| {
            let start = Instant::now();
            let result = work.as_mut().poll(context);
            *self.0.lock().unwrap() += start.elapsed();
            result
        })
        .await
    }

    /// Returns the total in seconds, and starts again from zero.
    pub(crate) fn take(&self) -> f64 {
        std::mem::take(&mut *self.0.lock().unwrap()).as_secs_f64()
    }
}

pub(crate) struct TimedTransport(pub(crate) Arc<dyn Transport>, pub(crate) Stopwatch);

#[async_trait::async_trait]
impl Transport for TimedTransport {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        self.1.time(self.0.send(request)).await
    }
}
