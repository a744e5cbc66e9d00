//! Serves `/metrics` for Prometheus and `/healthz` during `--watch`.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicI64, AtomicU64};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use http::{Request, Response, StatusCode, header};
use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use lifecycle_core::repair::State;
use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::pools::WAITING_FOR_WINDOW;
use lifecycle_driver::{Event, EventKind, Status};
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::encoding::prometheus_text::{CONTENT_TYPE, encode};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::registry::Registry;
use sdk_transport::Error;
use sdk_transport::record::Record;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;

/// `/healthz` fails if no API call has finished for this long. The longest pause of the loop is five minutes, and a
/// failing call takes a few more.
const STALL_TIMEOUT: Duration = Duration::from_secs(900);

/// Machines are recounted after this time even without an event, because another user may have changed them.
const RECOUNT_INTERVAL: Duration = Duration::from_secs(300);

/// Maximum time that a scrape waits for the recount. Prometheus times out after ten seconds, and the metrics matter
/// most when MAAS is slow or unreachable.
const RECOUNT_TIMEOUT: Duration = Duration::from_secs(2);

/// Maximum number of open connections. The watch needs the remaining file descriptors.
const MAX_CONNECTIONS: usize = 32;

/// Maximum time for a client to send its request and read the response.
const CONNECTION_TIMEOUT: Duration = Duration::from_secs(10);

/// Maximum size of the request line and headers.
const MAX_REQUEST_BYTES: usize = 64 << 10;

/// The failure code for a machine that failed without a code of its own.
const MACHINE_FAILED: &str = "MACHINE_FAILED";

/// The API call that stores a machine's repair state. Not every change of that state has an event.
const ANNOTATE_OPERATION: &str = "machine.set_workload_annotations";

/// The cluster or machine pools whose machines are counted.
struct CountedMachines {
    driver: AnyDriver,
    name: String,
    /// These pools get their repair gauges even while they have no machine.
    document_pools: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct PoolLabels {
    pool: String,
}

/// The labels of the machine gauge. No label contains a hostname.
#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct MachineLabels {
    pool: String,
    state: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct FailureLabels {
    code: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct CallLabels {
    operation: String,
    outcome: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct SourceLabels {
    source: &'static str,
}

/// Returns the source whose state an API call shows. A watch checks its permissions before it reads the Nodes, so
/// that check can show an outage, but not its end.
fn source_of(operation: &str, is_success: bool) -> Option<&'static str> {
    match operation {
        "machine.list" => Some("maas"),
        "machine.query_power_state" => Some("bmc"),
        "ready_check" => Some("ready_check"),
        "kubernetes.nodes" => Some("kubernetes"),
        "kubernetes.can" if !is_success => Some("kubernetes"),
        _ => None,
    }
}

/// The metrics of a running command.
pub(crate) struct Metrics {
    registry: Registry,
    machines: Family<MachineLabels, Gauge<i64, AtomicI64>>,
    unhealthy: Family<PoolLabels, Gauge>,
    in_repair: Family<PoolLabels, Gauge>,
    stuck: Family<PoolLabels, Gauge>,
    waiting_for_window: Gauge,
    failures: Family<FailureLabels, Counter>,
    calls: Family<CallLabels, Counter>,
    durations: Histogram,
    age: Gauge<f64, AtomicU64>,
    source_up: Family<SourceLabels, Gauge>,
    source_age: Family<SourceLabels, Gauge<f64, AtomicU64>>,
    /// When each source was last read successfully, or when its first read failed.
    source_read_at: Mutex<BTreeMap<&'static str, Instant>>,
    /// Set by [`Metrics::select_machines_to_count`].
    counted: OnceLock<CountedMachines>,
    /// Held during a recount, so that a slow response cannot overwrite a newer count.
    recount_lock: tokio::sync::Mutex<()>,
    /// Held while the machine gauges are replaced or encoded. A missing series would reset a pending alert.
    gauges_lock: Mutex<()>,
    /// When the machines were last counted, or `None` if something has changed since.
    counted_at: Mutex<Option<Instant>>,
    /// When the last API call finished, and when the last successful call finished.
    last_call_at: Mutex<(Instant, Instant)>,
}

impl Metrics {
    fn new() -> Self {
        let new = Self {
            registry: Registry::with_prefix("palette_maas"),
            machines: Family::default(),
            unhealthy: Family::default(),
            in_repair: Family::default(),
            stuck: Family::default(),
            waiting_for_window: Gauge::default(),
            failures: Family::default(),
            calls: Family::default(),
            durations: Histogram::new(exponential_buckets(0.01, 4.0, 8)),
            age: Gauge::default(),
            source_up: Family::default(),
            source_age: Family::default(),
            source_read_at: Mutex::default(),
            counted: OnceLock::new(),
            recount_lock: tokio::sync::Mutex::default(),
            gauges_lock: Mutex::default(),
            counted_at: Mutex::default(),
            last_call_at: Mutex::new((Instant::now(), Instant::now())),
        };
        // Prometheus does not count the first sample of a counter as an increase, so start at zero.
        drop(new.failures.get_or_create(&FailureLabels {
            code: MACHINE_FAILED.to_owned(),
        }));
        new.register_metrics()
    }

    fn register_metrics(mut self) -> Self {
        let registry = &mut self.registry;
        let machines = "Number of machines, by pool and state";
        registry.register("machines", machines, self.machines.clone());
        let unhealthy =
            "Number of machines that fail their health check and have no repair step in progress";
        registry.register("machines_unhealthy", unhealthy, self.unhealthy.clone());
        let in_repair = "Number of machines with a repair step in progress";
        registry.register("machines_in_repair", in_repair, self.in_repair.clone());
        let stuck = "Number of replaced machines that MAAS cannot release";
        registry.register("machines_stuck", stuck, self.stuck.clone());
        let waiting = "1 while work is waiting for a maintenance window, otherwise 0";
        registry.register(
            "waiting_for_window",
            waiting,
            self.waiting_for_window.clone(),
        );

        let failures = "Number of failures and warnings, by code";
        registry.register("failures", failures, self.failures.clone());
        let calls = "Number of API calls, by operation and outcome (ok or an error code)";
        registry.register("calls", calls, self.calls.clone());
        let durations = "Duration of API calls in seconds, including retries";
        registry.register("call_duration_seconds", durations, self.durations.clone());
        let age = "Seconds since the last successful API call";
        registry.register("last_good_answer_age_seconds", age, self.age.clone());

        let up = "1 if the last read of a source succeeded, otherwise 0";
        registry.register("source_up", up, self.source_up.clone());
        let age = "Seconds since the last successful read of a source";
        registry.register(
            "source_last_success_age_seconds",
            age,
            self.source_age.clone(),
        );
        self
    }

    /// Selects the cluster or machine pools whose machines are counted.
    pub(crate) fn select_machines_to_count(
        &self,
        driver: &AnyDriver,
        name: &str,
        document: Option<&AnyDocument>,
    ) {
        let _ = self.counted.set(CountedMachines {
            driver: driver.clone(),
            name: name.to_owned(),
            document_pools: document.map(list_pool_names).unwrap_or_default(),
        });
    }

    /// Recounts the machines if something has changed or the count is older than [`RECOUNT_INTERVAL`].
    async fn recount_machines(self: Arc<Self>) {
        let (Some(counted), Ok(_recounting)) = (self.counted.get(), self.recount_lock.try_lock())
        else {
            return;
        };
        let counted_at = *self
            .counted_at
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if counted_at.is_some_and(|at| at.elapsed() < RECOUNT_INTERVAL) {
            return;
        }
        // Set this first, so that an event during the request triggers another recount.
        self.set_last_machine_count_time(Some(Instant::now()));
        match counted.driver.status(&counted.name).await {
            Ok(status) => self.set_machine_gauges(&status, &counted.document_pools),
            Err(_) => self.set_last_machine_count_time(None),
        }
    }

    fn set_machine_gauges(&self, status: &Status, document_pools: &[String]) {
        let _updating = self.gauges_lock.lock();
        self.machines.clear();
        for node in &status.nodes {
            let labels = MachineLabels {
                pool: node.pool.clone(),
                state: node.state.clone(),
            };
            self.machines.get_or_create(&labels).inc();
        }

        let pools = status.nodes.iter().map(|node| &node.pool);
        let pools = pools.chain(status.repairs.iter().map(|repair| &repair.pool));
        let pools: BTreeSet<&String> = pools.chain(document_pools).collect();
        for (state, gauges) in [
            (State::Unhealthy, &self.unhealthy),
            (State::InRepair, &self.in_repair),
            (State::Stuck, &self.stuck),
        ] {
            gauges.clear();
            for &pool in &pools {
                let repairs = status.repairs.iter();
                let count = repairs
                    .filter(|repair| repair.pool == *pool && repair.state == state)
                    .count();
                let labels = PoolLabels { pool: pool.clone() };
                gauges
                    .get_or_create(&labels)
                    .set(i64::try_from(count).unwrap_or(i64::MAX));
            }
        }
    }

    fn set_last_machine_count_time(&self, at: Option<Instant>) {
        *self
            .counted_at
            .lock()
            .unwrap_or_else(PoisonError::into_inner) = at;
    }

    /// Counts failures and warnings, and invalidates the machine count.
    pub(crate) fn record_event(&self, event: &Event) {
        self.set_last_machine_count_time(None);
        match &event.kind {
            EventKind::Condition {
                condition, status, ..
            } if condition == WAITING_FOR_WINDOW => {
                self.waiting_for_window.set((status == "True").into());
            }
            EventKind::LookFailed { code, .. } => self.record_failure(code),
            EventKind::Warning { problem } => self.record_failure(problem.code.as_str()),
            EventKind::Machine {
                reason: Some(_), ..
            } => self.record_failure(MACHINE_FAILED),
            _ => {}
        }
    }

    fn record_failure(&self, code: &str) {
        let code = code.to_owned();
        self.failures.get_or_create(&FailureLabels { code }).inc();
    }

    /// Records the outcome and duration of a finished API call.
    pub(crate) fn record_api_call(&self, record: &Record) {
        if let Some(have_results) = record.fields.get("ready_checks_have_results") {
            return self.record_source_read("ready_check", *have_results == true);
        }

        let text = |name: &str| record.fields.get(name).and_then(serde_json::Value::as_str);
        let (Some(operation), Some(duration_ms)) = (
            text("operation"),
            record
                .fields
                .get("duration_ms")
                .and_then(serde_json::Value::as_f64),
        ) else {
            return;
        };

        if operation == ANNOTATE_OPERATION {
            self.set_last_machine_count_time(None);
        }

        let code = text("code");
        let call = CallLabels {
            operation: operation.to_owned(),
            outcome: code.unwrap_or("ok").to_owned(),
        };
        self.calls.get_or_create(&call).inc();
        self.durations.observe(duration_ms / 1000.0);

        // Every poll filters by the adoption tag, which MAAS rejects unless the tag exists.
        if (operation, code) != ("machine.list", Some("BAD_REQUEST")) {
            self.record_source_read(operation, code.is_none());
        }

        let mut last_call_at = self
            .last_call_at
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        last_call_at.0 = Instant::now();
        if code.is_none() {
            last_call_at.1 = last_call_at.0;
        }
    }

    fn record_source_read(&self, operation: &str, is_success: bool) {
        let Some(source) = source_of(operation, is_success) else {
            return;
        };
        self.source_up
            .get_or_create(&SourceLabels { source })
            .set(is_success.into());

        let mut read_at = self
            .source_read_at
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if is_success || !read_at.contains_key(source) {
            read_at.insert(source, Instant::now());
        }
    }

    fn update_source_ages(&self) {
        let read_at = self
            .source_read_at
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        for (&source, at) in &*read_at {
            self.source_age
                .get_or_create(&SourceLabels { source })
                .set(at.elapsed().as_secs_f64());
        }
    }

    async fn handle_request(self: Arc<Self>, path: &str) -> Response<Full<Bytes>> {
        if path == "/metrics" {
            let counting = tokio::spawn(Arc::clone(&self).recount_machines());
            drop(tokio::time::timeout(RECOUNT_TIMEOUT, counting).await);
        }

        let (last_call_at, succeeded_at) = *self
            .last_call_at
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let (status, kind, text) = match path {
            "/healthz" if last_call_at.elapsed() < STALL_TIMEOUT => {
                (StatusCode::OK, TEXT_CONTENT_TYPE, "ok\n".to_owned())
            }
            "/healthz" => {
                let text = format!(
                    "no API call has finished for {}s\n",
                    last_call_at.elapsed().as_secs()
                );
                (StatusCode::SERVICE_UNAVAILABLE, TEXT_CONTENT_TYPE, text)
            }
            "/metrics" => {
                self.age.set(succeeded_at.elapsed().as_secs_f64());
                self.update_source_ages();
                let _encoding = self.gauges_lock.lock();
                let mut text = String::new();
                let is_written = encode(&mut text, &self.registry).is_ok();
                let status = if is_written {
                    StatusCode::OK
                } else {
                    StatusCode::INTERNAL_SERVER_ERROR
                };
                (status, CONTENT_TYPE, text)
            }
            _ => (
                StatusCode::NOT_FOUND,
                TEXT_CONTENT_TYPE,
                "not found: use /metrics or /healthz\n".to_owned(),
            ),
        };

        let mut response = Response::new(Full::new(Bytes::from(text)));
        *response.status_mut() = status;
        let kind = header::HeaderValue::from_static(kind);
        response.headers_mut().insert(header::CONTENT_TYPE, kind);
        response
    }
}

fn list_pool_names(document: &AnyDocument) -> Vec<String> {
    match (document.pools(), document.cluster()) {
        (Ok(file), _) => file
            .document
            .pools
            .into_iter()
            .map(|pool| pool.name)
            .collect(),
        (_, Ok(file)) => file
            .document
            .workers
            .into_iter()
            .map(|pool| pool.name)
            .collect(),
        _ => Vec::new(),
    }
}

const TEXT_CONTENT_TYPE: &str = "text/plain; charset=utf-8";

/// Parses an address such as `127.0.0.1:9090`. `:9090` listens on all interfaces.
pub(crate) fn parse_listen_address(text: &str) -> Result<SocketAddr, String> {
    let text = match text.strip_prefix(':') {
        Some(port) => format!("0.0.0.0:{port}"),
        None => text.replace("localhost:", "127.0.0.1:"),
    };
    let expected = "expected an address and a port, such as 127.0.0.1:9090 or :9090";
    text.parse().map_err(|_| expected.to_owned())
}

/// Starts the HTTP server, which runs until the command exits.
pub(crate) async fn start_metrics_server(address: SocketAddr) -> Result<Arc<Metrics>, Error> {
    let listener = TcpListener::bind(address).await.map_err(|error| {
        let message = format!("cannot listen on {address}: {error}");
        Error::invalid_input(message).with_hint("pass a free port on a local address to `--listen`")
    })?;
    let metrics = Arc::new(Metrics::new());
    log!("Serving /metrics and /healthz at http://{address}");
    tokio::spawn(accept_connections(listener, Arc::clone(&metrics)));
    Ok(metrics)
}

async fn accept_connections(listener: TcpListener, metrics: Arc<Metrics>) {
    let mut connections: VecDeque<JoinHandle<()>> = VecDeque::new();
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            // Errors such as too many open files are transient.
            tokio::time::sleep(Duration::from_secs(1)).await;
            continue;
        };
        connections.retain(|connection| !connection.is_finished());
        // Closing the oldest connection, and not the newest, keeps idle clients from locking out health checks.
        if connections.len() >= MAX_CONNECTIONS
            && let Some(oldest) = connections.pop_front()
        {
            oldest.abort();
            drop(oldest.await);
        }
        connections.push_back(tokio::spawn(serve_connection(stream, Arc::clone(&metrics))));
    }
}

/// Serves one request and closes the connection.
async fn serve_connection(stream: TcpStream, metrics: Arc<Metrics>) {
    let service = service_fn(move |request: Request<Incoming>| {
        let metrics = Arc::clone(&metrics);
        async move { Ok::<_, Infallible>(metrics.handle_request(request.uri().path()).await) }
    });
    let mut http = hyper::server::conn::http1::Builder::new();
    http.keep_alive(false).max_buf_size(MAX_REQUEST_BYTES);
    let connection = http.serve_connection(TokioIo::new(stream), service);
    drop(tokio::time::timeout(CONNECTION_TIMEOUT, connection).await);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kubernetes_state(metrics: &Metrics) -> (i64, Instant) {
        let source = "kubernetes";
        let is_up = metrics
            .source_up
            .get_or_create(&SourceLabels { source })
            .get();
        (is_up, metrics.source_read_at.lock().unwrap()[source])
    }

    #[test]
    fn only_a_read_of_the_nodes_ends_an_outage_of_kubernetes() {
        let metrics = Metrics::new();
        metrics.record_source_read("kubernetes.nodes", true);
        let (_, succeeded_at) = kubernetes_state(&metrics);

        metrics.record_source_read("kubernetes.can", false);
        for other in ["machine.list", "kubernetes.can", "kubernetes.list"] {
            metrics.record_source_read(other, true);
        }
        assert_eq!(kubernetes_state(&metrics), (0, succeeded_at));

        metrics.record_source_read("kubernetes.nodes", true);
        assert_eq!(kubernetes_state(&metrics).0, 1);
    }
}
