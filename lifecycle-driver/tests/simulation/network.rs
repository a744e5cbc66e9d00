//! The network between the simulated processes and the servers: seeded latency, outages, lost responses and crashes.

use std::future::{pending, ready};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::{FutureExt, stream};
use http::{Method, Request, Response, StatusCode};
use proptest::prelude::*;
use sdk_transport::{BodyStream, Clock, Transport, TransportError, TransportErrorKind};
use serde::{Deserialize, Serialize};
use testbed::{InProcessServer, SimClock, Testbed, Timings};
use tokio::sync::{Notify, watch};

use crate::callers::Caller;
use crate::checks::Check;
use crate::history::{Source, name_of};
use crate::requests::{Kind, Write, system_id_in};
use crate::trace::Trace;

/// A Monday.
pub(crate) const START_TIME: &str = "2026-03-02T10:00:00Z";
/// No request leaves the process, and no server can have port 0.
pub(crate) const KUBERNETES_URL: &str = "http://127.0.0.2:0";
const MAX_LATENCY_MS: i64 = 200;
/// Requests of different processes arrive in different milliseconds. Their order then does not depend on the order in
/// which Tokio fires timers.
const SLOTS: i64 = 8;
/// A client retries a request for at most this long.
const RETRY_MS: i64 = 120_000;

/// A fault that stays armed until the processes have sent a number of writes.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum NetworkFault {
    /// The process dies instead of sending this write.
    CrashBeforeWrite(u64),
    /// The process dies before it receives the response to this write.
    CrashAfterWrite(u64),
    /// The server executes this write, but its response is lost.
    LoseResponse(u64),
    /// After this write, the servers respond with 503.
    Outage { after_write: u64, seconds: i64 },
}

impl NetworkFault {
    pub(crate) fn sources() -> Vec<Source<Self>> {
        let write = || prop_oneof![1..6_u64, 1..25_u64];
        let crash = prop_oneof![
            write().prop_map(Self::CrashBeforeWrite),
            write().prop_map(Self::CrashAfterWrite)
        ];
        let outage = (write(), proptest::sample::select(&[1, 20, 150, 400]));
        vec![
            (6, crash.boxed()),
            (4, write().prop_map(Self::LoseResponse).boxed()),
            (
                3,
                outage
                    .prop_map(|(after_write, seconds)| Self::Outage {
                        after_write,
                        seconds,
                    })
                    .boxed(),
            ),
        ]
    }

    const fn write(self) -> u64 {
        match self {
            Self::CrashBeforeWrite(write)
            | Self::CrashAfterWrite(write)
            | Self::LoseResponse(write)
            | Self::Outage {
                after_write: write, ..
            } => write,
        }
    }
}

/// A request as it arrives at a server.
pub(crate) struct Call {
    pub(crate) process: usize,
    /// When the process sent the request. For a retry, this is the time of the first attempt.
    pub(crate) sent_ms: i64,
    pub(crate) request: Request<Bytes>,
}

impl Call {
    pub(crate) fn is_write(&self) -> bool {
        let path = self.request.uri().path();
        // A Kubernetes Event changes nothing that a promise covers.
        let is_query = [
            "/default/events",
            "/selfsubjectaccessreviews",
            "/search",
            "/validate",
            "/dashboard/",
            "/palette-maas.permission-check/",
        ];
        self.request.method() != Method::GET && !is_query.iter().any(|part| path.contains(part))
    }
}

/// The simulated servers, together with the checker that sees their requests.
pub(crate) trait Servers: Send + Sync {
    fn serve(&self, call: Call) -> Response<Bytes>;

    /// Called when a request of a process has failed with this fault.
    fn disturb(&self, process: usize, fault: Failure);

    fn is_port_open(&self, _address: &str) -> bool {
        false
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    Outage,
    LostResponse,
    Crash,
    /// The caller has set a timeout that the work does not fit in.
    Deadline,
}

/// What the processes have sent so far.
#[derive(Clone, Default)]
pub(crate) struct Traffic {
    pub(crate) writes: u64,
    /// The number of requests that read one machine.
    pub(crate) lookups: u64,
    pub(crate) last_write: Option<Kind>,
    /// The system ID in the last lookup, or in the last write that had one.
    pub(crate) last_machine: Option<String>,
}

#[derive(Default)]
struct Faults {
    /// Each with the number of the write at which it fires.
    armed: Vec<(u64, NetworkFault)>,
    outage_ends_ms: i64,
    next_caller: Option<Caller>,
}

pub(crate) struct Network {
    trace: Arc<Trace>,
    seed: u64,
    faults: Mutex<Faults>,
    pub(crate) traffic: watch::Sender<Traffic>,
}

impl Network {
    pub(crate) fn new(trace: Arc<Trace>, seed: u64) -> Self {
        Self {
            trace,
            seed,
            faults: Mutex::default(),
            traffic: watch::Sender::default(),
        }
    }

    pub(crate) fn arm(&self, fault: NetworkFault) {
        self.trace.came_up(&name_of(&fault));
        let write = self.traffic.borrow().writes + fault.write();
        self.faults.lock().unwrap().armed.push((write, fault));
    }

    pub(crate) fn set_next_caller(&self, caller: Caller) {
        self.trace.came_up(&name_of(&caller));
        self.faults.lock().unwrap().next_caller = Some(caller);
    }

    pub(crate) fn heal(&self) {
        *self.faults.lock().unwrap() = Faults::default();
    }

    fn count_lookup(&self, system_id: &str) {
        self.traffic.send_modify(|traffic| {
            traffic.lookups += 1;
            traffic.last_machine = Some(system_id.to_owned());
        });
    }

    /// Returns the machine that a step prefers.
    pub(crate) fn aim(&self, is_aimed: bool) -> Option<String> {
        self.traffic
            .borrow()
            .last_machine
            .clone()
            .filter(|_| is_aimed)
    }

    /// Counts a write, and returns the fault that fires at it.
    fn next_write(&self, write: Write) -> Option<NetworkFault> {
        self.traffic.send_modify(|traffic| {
            traffic.writes += 1;
            traffic.last_write = Some(write.kind);
            traffic.last_machine = write.system_id.or(traffic.last_machine.take());
        });

        let mut faults = self.faults.lock().unwrap();
        let due = faults
            .armed
            .iter()
            .position(|(write, _)| *write <= self.traffic.borrow().writes)?;
        let (_, fault) = faults.armed.remove(due);
        if let NetworkFault::Outage { seconds, .. } = fault {
            faults.outage_ends_ms = self.trace.now_ms() + seconds * 1000;
        }
        self.trace.took_effect(&name_of(&fault));
        Some(fault)
    }
}

/// One process's end of the network.
pub(crate) struct Connection {
    pub(crate) process: usize,
    network: Arc<Network>,
    pub(crate) servers: Arc<dyn Servers>,
    latency: Mutex<fastrand::Rng>,
    /// The last request that failed, and when it was first sent.
    failed: Mutex<Option<(String, i64)>>,
    pub(crate) crashed: Notify,
    pub(crate) caller: Option<Caller>,
    /// When the deadline of its operation passes, and whether it has written before that.
    pub(crate) deadline: Mutex<Option<(i64, bool)>>,
    /// Whether the process has ended. The tasks that it has spawned end with it.
    pub(crate) is_closed: AtomicBool,
    /// The warnings that its user has read.
    pub(crate) warnings: Mutex<Vec<String>>,
}

impl Connection {
    pub(crate) fn new(process: usize, network: Arc<Network>, servers: Arc<dyn Servers>) -> Self {
        let caller = network.faults.lock().unwrap().next_caller.take();
        Self {
            caller,
            deadline: Mutex::default(),
            latency: Mutex::new(fastrand::Rng::with_seed(network.seed ^ process as u64)),
            failed: Mutex::default(),
            crashed: Notify::new(),
            is_closed: AtomicBool::new(false),
            warnings: Mutex::default(),
            process,
            network,
            servers,
        }
    }

    pub(crate) fn timeout_or(&self, usual: Duration) -> Duration {
        self.caller.and_then(Caller::timeout).unwrap_or(usual)
    }

    /// Only a clean-up may follow the deadline: it needs an earlier write, and takes no machine down.
    fn check_deadline(&self, call: &Call) {
        if call.is_write()
            && let Some((deadline_ms, has_written)) = &mut *self.deadline.lock().unwrap()
        {
            let is_in_time = call.sent_ms <= *deadline_ms;
            *has_written |= is_in_time;
            let write = Write::of(call);
            let is_allowed = is_in_time || (*has_written && !write.kind.takes_down());
            self.network
                .trace
                .record(Check::CommandEnds.requires(is_allowed, || {
                    format!("#{} sent {} after its deadline", self.process, write.target)
                }));
        }
    }

    async fn travel(&self) {
        let now_ms = self.network.trace.now_ms();
        let earliest_ms = now_ms + self.latency.lock().unwrap().i64(SLOTS..MAX_LATENCY_MS);
        let arrival_ms = earliest_ms / SLOTS * SLOTS + self.process as i64 % SLOTS;
        tokio::time::sleep(Duration::from_millis((arrival_ms - now_ms).unsigned_abs())).await;
    }

    fn first_attempt_ms(&self, target: &str) -> i64 {
        let now_ms = self.network.trace.now_ms();
        match self
            .failed
            .lock()
            .unwrap()
            .take_if(|(failed, _)| failed == target)
        {
            Some((_, sent_ms)) if now_ms - sent_ms < RETRY_MS => sent_ms,
            _ => now_ms,
        }
    }

    fn fail(&self, failure: Failure, target: String, sent_ms: i64) {
        self.network
            .trace
            .log(format_args!("#{} {failure:?} at {target}", self.process));
        self.servers.disturb(self.process, failure);
        *self.failed.lock().unwrap() = Some((target, sent_ms));
    }
}

#[async_trait]
impl Transport for Connection {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        let target = format!("{} {}", request.method(), request.uri());
        let sent_ms = self.first_attempt_ms(&target);
        if let Some(system_id) =
            system_id_in(request.uri().path()).filter(|_| request.method() == Method::GET)
        {
            self.network.count_lookup(system_id);
        }

        self.travel().await;
        if self.is_closed.load(Ordering::Relaxed) {
            return pending().await;
        }
        if self.network.trace.now_ms() < self.network.faults.lock().unwrap().outage_ends_ms {
            self.fail(Failure::Outage, target, sent_ms);
            return Ok(streamed(unavailable()));
        }

        let call = Call {
            process: self.process,
            sent_ms,
            request,
        };
        self.check_deadline(&call);
        let fault = call
            .is_write()
            .then(|| self.network.next_write(Write::of(&call)))
            .flatten();
        if !matches!(fault, Some(NetworkFault::CrashBeforeWrite(_))) {
            let response = self.servers.serve(call);
            match fault {
                None | Some(NetworkFault::Outage { .. }) => return Ok(streamed(response)),
                Some(NetworkFault::LoseResponse(_)) => {
                    self.fail(Failure::LostResponse, target, sent_ms);
                    return Err(TransportError::new(
                        TransportErrorKind::Broken,
                        "connection reset",
                    ));
                }
                _ => {}
            }
        }
        self.fail(Failure::Crash, target, sent_ms);
        self.crashed.notify_one();
        pending().await
    }
}

/// The connection of other people and of the set-up, which has no latency or faults and is not checked.
pub(crate) struct DirectConnection(pub(crate) InProcessServer);

#[async_trait]
impl Transport for DirectConnection {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        Ok(streamed(respond(&self.0, request)))
    }
}

/// Calls the simulator, which responds at once because the simulation injects no faults there.
pub(crate) fn respond(server: &InProcessServer, request: Request<Bytes>) -> Response<Bytes> {
    tokio::task::unconstrained(server.respond(request))
        .now_or_never()
        .flatten()
        .unwrap()
}

pub(crate) fn unavailable() -> Response<Bytes> {
    let mut response = Response::new(Bytes::from("Service Unavailable"));
    *response.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
    response
}

fn streamed(response: Response<Bytes>) -> Response<BodyStream> {
    response.map(|body| -> BodyStream { Box::pin(stream::once(ready(Ok(body)))) })
}

/// Returns the simulator's time as a client's clock.
fn client_clock(clock: SimClock) -> Clock {
    Clock::new(move || clock.now(), tokio::time::sleep)
}

pub(crate) fn maas_client(
    testbed: &Testbed,
    url: String,
    transport: Arc<dyn Transport>,
) -> maas_client::Client {
    maas_client_with_key(testbed, url, testbed::maas::ADMIN_KEY, transport)
}

pub(crate) fn maas_client_with_key(
    testbed: &Testbed,
    url: String,
    api_key: &str,
    transport: Arc<dyn Transport>,
) -> maas_client::Client {
    let builder = maas_client::Client::builder(url)
        .api_key(api_key.parse().unwrap())
        .clock(client_clock(testbed.clock()));
    builder.shared_transport(transport).build().unwrap()
}

/// Returns a client for the first project.
pub(crate) fn palette_client(
    testbed: &Testbed,
    transport: Arc<dyn Transport>,
) -> palette_client::Client {
    let builder = palette_client::Client::builder(testbed.palette_url())
        .api_key(testbed.palette_api_key())
        .project(testbed.palette().project_name())
        // The limiter follows real time, which would make runs differ.
        .no_rate_limits()
        .clock(client_clock(testbed.clock()));
    builder.shared_transport(transport).build().unwrap()
}

/// Starts the simulated servers without sockets, at a fixed time.
pub(crate) async fn start_servers(seed: u64, timings: Timings, time: &str) -> Testbed {
    Testbed::builder()
        .in_process()
        .healthy(true)
        .seed(seed)
        .timings(timings)
        .start_time(time.parse().unwrap())
        .start()
        .await
        .unwrap()
}
