//! The network of tests that run on Tokio's paused clock.
//!
//! That clock jumps ahead while a task waits for a socket, so an ordinary request would time out at once.

use std::cell::RefCell;
use std::future::{pending, ready};
use std::net::{IpAddr, TcpStream};
use std::sync::{Arc, OnceLock, mpsc};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::stream;
use http::{Request, Response};
use lifecycle_driver::simulated_host::{self, Host, HostGuard};
use sdk_transport::{
    BodyStream, Transport, TransportError, TransportErrorKind, install_crypto_provider,
};
use testbed::{InProcessServer, Testbed};

/// Lets time pass in a loop that only sends requests.
pub(crate) const LATENCY: Duration = Duration::from_millis(1);

thread_local! {
    static HOST: RefCell<Option<HostGuard>> = const { RefCell::new(None) };
}

pub(crate) fn maas_builder(testbed: &Testbed) -> maas_client::ClientBuilder {
    let builder = maas_client::Client::builder(testbed.maas_url());
    match connect(testbed) {
        Some(network) => builder.shared_transport(network),
        None => builder,
    }
}

pub(crate) fn palette_builder(testbed: &Testbed) -> palette_client::ClientBuilder {
    let builder = palette_client::Client::builder(testbed.palette_url());
    match connect(testbed) {
        Some(network) => builder.shared_transport(network),
        None => builder,
    }
}

/// Returns a transport without a socket for any runtime. A request then needs much less CPU time.
pub(crate) fn direct_transport(testbed: &Testbed) -> Arc<dyn Transport> {
    connect(testbed).unwrap_or_else(|| Arc::new(Network::new(testbed, None)))
}

/// Returns the transport for a testbed's clients, or `None` in real time. Until the runtime ends, the driver uses it for
/// Kubernetes too.
fn connect(testbed: &Testbed) -> Option<Arc<dyn Transport>> {
    if !is_time_paused() {
        return None;
    }
    let network = Network::new(testbed, Some(LATENCY));
    if HOST.take().is_none() {
        let reset = HostReset;
        tokio::spawn(async move {
            let _reset = reset;
            pending::<()>().await;
        });
    }
    HOST.set(Some(simulated_host::enter(Arc::new(network.clone()))));
    Some(Arc::new(network))
}

fn is_time_paused() -> bool {
    let before = tokio::time::Instant::now();
    std::thread::sleep(Duration::from_micros(1));
    before.elapsed().is_zero()
}

/// Leaves the simulated host when it is dropped, because the next test may run on the same thread.
struct HostReset;

impl Drop for HostReset {
    fn drop(&mut self) {
        HOST.set(None);
    }
}

#[derive(Clone)]
struct Network {
    testbed_port: Option<u16>,
    testbed: InProcessServer,
    latency: Option<Duration>,
    sockets: Arc<OnceLock<reqwest::Client>>,
}

impl Network {
    fn new(testbed: &Testbed, latency: Option<Duration>) -> Self {
        Self {
            testbed_port: testbed.maas_url().parse::<http::Uri>().unwrap().port_u16(),
            testbed: testbed.in_process_server(),
            latency,
            sockets: Arc::default(),
        }
    }

    /// Sends a request to a mock server on another thread. The clock stands still while a blocking task is running.
    async fn send_over_socket(&self, request: Request<Bytes>) -> reqwest::Result<Response<Bytes>> {
        let (_in_flight, finished) = mpsc::channel::<()>();
        tokio::task::spawn_blocking(move || finished.recv());
        let client = self.sockets.get_or_init(|| {
            install_crypto_provider();
            reqwest::Client::builder()
                .no_proxy()
                .tls_certs_only([])
                .build()
                .unwrap()
        });
        let received = client.execute(request.try_into()?).await?;
        let mut response = Response::new(Bytes::new());
        *response.status_mut() = received.status();
        *response.headers_mut() = received.headers().clone();
        *response.body_mut() = received.bytes().await?;
        Ok(response)
    }
}

#[async_trait]
impl Transport for Network {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        match self.latency {
            Some(latency) => tokio::time::sleep(latency).await,
            None => tokio::task::yield_now().await,
        }
        let response = if request.uri().port_u16() == self.testbed_port {
            let response = self.testbed.respond(request).await;
            response.ok_or_else(|| {
                TransportError::new(TransportErrorKind::Broken, "connection reset")
            })?
        } else {
            let response = self.send_over_socket(request).await;
            response.map_err(|error| {
                TransportError::new(TransportErrorKind::Connect, error.to_string())
            })?
        };
        Ok(response.map(|body| -> BodyStream { Box::pin(stream::once(ready(Ok(body)))) }))
    }
}

impl Host for Network {
    fn transport(&self) -> Arc<dyn Transport> {
        Arc::new(self.clone())
    }

    fn is_port_open(&self, address: &str, port: u16) -> bool {
        let address = address.parse().ok().filter(IpAddr::is_loopback);
        address.is_some_and(|address| TcpStream::connect((address, port)).is_ok())
    }

    fn process_name(&self) -> Option<String> {
        None
    }
}
