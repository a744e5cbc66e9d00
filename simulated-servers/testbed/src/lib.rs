//! Simulated MAAS and Palette servers on loopback, with a simulated clock and fault injection.
//!
//! The MAAS region starts with an inventory recorded from a real MAAS 3.7.3 server. It verifies OAuth signatures,
//! enforces MAAS's status transitions, and runs machine operations in simulated time. The simulated Palette builds its
//! clusters from that region's machines. Both are served over HTTP on one port, so any client can connect.
//!
//! ```
//! # mod palette_maas { pub use ::testbed; }
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use palette_maas::testbed::Testbed;
//!
//! let testbed = Testbed::builder().virtual_time(true).start().await?;
//! println!("MAAS: {}, Palette: {}", testbed.maas_url(), testbed.palette_url());
//! testbed.stop().await;
//! # Ok(())
//! # }
//! ```
//!
//! To run the servers as a separate process, see `cargo run -p testbed -- --help`. The JSON API under `/_testbed/` on
//! the same port controls the clock, faults, history, reset, leftovers, inventory and disks.

mod control;
mod environment;
mod fault;
mod history;
#[doc(hidden)]
pub mod kubernetes;
pub mod palette;
mod remote_waits;
mod server;

use futures_util::future::BoxFuture;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;

use jiff::Timestamp;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

pub use fault::{Fault, FaultKind, Faults, OrderedFault};
pub use history::{History, SeenRequest};
use palette::{Palette, PaletteContext};
#[doc(hidden)]
pub use server::InProcessServer;
use server::ServerState;
/// The simulated MAAS region.
pub use testbed_maas as maas;
use testbed_maas::Beginning;
pub use testbed_maas::{Leftover, Region, SimClock, TestbedError, Timings};

/// The port in the URLs of a testbed that does not listen. No server can have it, so a stray request reaches nothing.
const IN_PROCESS_PORT: u16 = 0;

impl ServerState {
    fn urls_and_keys_json(&self) -> serde_json::Value {
        serde_json::json!({
            "maas_url": format!("{}/MAAS", self.origin),
            "maas_api_key": maas::ADMIN_KEY,
            "maas_user_api_key": maas::USER1_KEY,
            "palette_url": &*self.origin,
            "palette": self.palette.control_info_json(),
        })
    }

    fn leftovers(&self) -> Vec<Leftover> {
        let mut leftovers = self.region.leftovers();
        leftovers.extend(self.palette.leftovers());
        leftovers
    }
}

/// A builder for a [`Testbed`]. Call [`start`](Self::start) to start the servers.
#[derive(Clone, Debug)]
pub struct TestbedBuilder {
    speed: f64,
    virtual_time: bool,
    start_time: Option<Timestamp>,
    seed: u64,
    paused: bool,
    port: u16,
    is_in_process: bool,
    tls: bool,
    healthy: bool,
    strict: Option<bool>,
    maas_version: Option<String>,
    machines: usize,
    timings: Timings,
    objects: serde_json::Map<String, serde_json::Value>,
    region: Arc<maas::SavedRegion>,
}

impl TestbedBuilder {
    /// Sets the clock's speed, in simulated seconds per real second. Default: 1.
    #[must_use]
    pub fn speed(mut self, speed: f64) -> Self {
        self.speed = speed;
        self
    }

    /// Runs the clock in virtual time, instead of at a speed. Default: off.
    ///
    /// The clock then stands still until a client that uses it waits, and jumps to the end of that wait. With several
    /// clients, it jumps to the earliest end once none is working. A busy computer therefore cannot cause a timeout.
    /// Child processes take part through [`Testbed::environment`].
    #[must_use]
    pub fn virtual_time(mut self, virtual_time: bool) -> Self {
        self.virtual_time = virtual_time;
        self
    }

    /// Sets the initial simulated time. Default: the current time.
    #[must_use]
    pub fn start_time(mut self, start: Timestamp) -> Self {
        self.start_time = Some(start);
        self
    }

    /// Sets the random seed for faults, generated IDs and the variation of durations. Default: 0.
    #[must_use]
    pub fn seed(mut self, seed: u64) -> Self {
        self.seed = seed;
        self
    }

    /// Starts with the simulated clock paused.
    #[must_use]
    pub fn paused(mut self, paused: bool) -> Self {
        self.paused = paused;
        self
    }

    /// Sets the port to listen on at 127.0.0.1. Default: 0, which selects a free port.
    #[must_use]
    pub fn port(mut self, port: u16) -> Self {
        self.port = port;
        self
    }

    /// Opens no port, so that requests arrive only through [`Testbed::in_process_server`]. With Tokio's paused clock,
    /// a test then runs in virtual time.
    #[doc(hidden)]
    #[must_use]
    pub fn in_process(mut self) -> Self {
        self.is_in_process = true;
        self
    }

    /// Serves HTTPS, with a certificate signed by the testbed's own CA. See [`Testbed::ca_pem`].
    #[must_use]
    pub fn tls(mut self) -> Self {
        self.tls = true;
        self
    }

    /// Makes every simulated machine work. By default, `node22`, `node23` and `node24` are faulty.
    #[must_use]
    pub fn healthy(mut self, healthy: bool) -> Self {
        self.healthy = healthy;
        self
    }

    /// Makes the simulated Palette do everything that public sources say of a real one: see [`palette::Rules::strict`].
    /// Default: off, unless the environment variable `PALETTE_MAAS_SIMULATE_STRICT` is `1` or `true`.
    #[must_use]
    pub fn strict(mut self, strict: bool) -> Self {
        self.strict = Some(strict);
        self
    }

    /// Sets the MAAS version to simulate: 2.9, 3.2, 3.4 to 3.8, or 4.0. Default: 3.7.
    #[must_use]
    pub fn maas_version(mut self, version: impl Into<String>) -> Self {
        self.maas_version = Some(version.into());
        self
    }

    /// Sets the total number of simulated machines, by adding copies of the free machines in the built-in inventory. By
    /// default, the region has only the built-in machines.
    #[must_use]
    pub fn machines(mut self, machines: usize) -> Self {
        self.machines = machines;
        self
    }

    /// Sets the durations of machine operations. See [`Timings`] for the defaults.
    #[must_use]
    pub fn timings(mut self, timings: Timings) -> Self {
        self.timings = timings;
        self
    }

    /// Adds objects to the initial region, keyed by the API path of their list. Repeated calls accumulate.
    ///
    /// Write each object in the format that MAAS returns. You can omit IDs, resource URIs and unknown node fields. A
    /// nested object can be given by its ID or name alone. A node replaces any existing node with the same hostname.
    ///
    /// ```
    /// # mod palette_maas { pub use ::testbed; }
    /// use palette_maas::testbed::Testbed;
    /// use serde_json::json;
    ///
    /// let builder = Testbed::builder().objects([
    ///     ("zones/", json!([{"name": "attic", "description": "upstairs"}])),
    ///     ("machines/", json!([{"hostname": "big", "status": 4, "cpu_count": 128, "memory": 1_048_576, "architecture": "amd64/generic"}])),
    ///     ("ipranges/", json!([{"subnet": 1, "type": "reserved", "start_ip": "10.10.0.5", "end_ip": "10.10.0.9", "user": "admin", "comment": ""}])),
    /// ]);
    /// ```
    #[must_use]
    pub fn objects<'a>(
        mut self,
        objects: impl IntoIterator<Item = (&'a str, serde_json::Value)>,
    ) -> Self {
        for (path, mut objects) in objects {
            let known = self
                .objects
                .entry(path)
                .or_insert_with(|| serde_json::json!([]));
            if let (Some(known), Some(objects)) = (known.as_array_mut(), objects.as_array_mut()) {
                known.append(objects);
            }
        }
        self
    }

    /// Starts from a region snapshot: complete MAAS list responses, keyed by API path.
    ///
    /// `vlans/` holds the VLANs of all fabrics. Lists that you omit keep their built-in contents.
    #[must_use]
    pub fn like(self, region: serde_json::Map<String, serde_json::Value>) -> Self {
        self.like_saved(region.into())
    }

    /// Starts from a region snapshot that was read from a file with [`SavedRegion`](maas::SavedRegion).
    #[must_use]
    pub fn like_saved(mut self, region: maas::SavedRegion) -> Self {
        self.region = Arc::new(region);
        self
    }

    /// Starts the servers.
    ///
    /// # Errors
    /// [`TestbedError`] if:
    ///
    /// - The speed is not a positive number, or is combined with virtual time.
    /// - There are too many machines.
    /// - The MAAS version cannot be simulated.
    /// - `PALETTE_MAAS_SIMULATE_STRICT` has an unknown value.
    /// - The port is in use.
    /// - The certificate cannot be generated.
    /// - A path passed to [`objects`](Self::objects) is not a MAAS list endpoint.
    pub fn start(self) -> BoxFuture<'static, Result<Testbed, TestbedError>> {
        Box::pin(async move {
            let is_strict = self.strict.map_or_else(environment::is_strict, Ok)?;
            let start = self.start_time.unwrap_or_else(Timestamp::now);
            let clock = SimClock::new(start, self.speed)?;
            let tasks = TaskTracker::new();
            let stop = CancellationToken::new();
            // Ends the tasks if a later step fails.
            let stop_on_error = stop.clone().drop_guard();

            if self.virtual_time {
                self.start_virtual_time(&clock, &tasks, &stop).await?;
            }
            if self.paused {
                clock.pause();
            }
            if self.paused || self.virtual_time {
                // Real time has passed since the clock was created, which would make runs differ.
                clock.restart(start);
            }

            let (acceptor, ca_pem) = match self
                .tls
                .then(server::generate_tls_acceptor_and_ca)
                .transpose()?
            {
                Some((acceptor, ca_pem)) => (Some(acceptor), Some(ca_pem)),
                None => (None, None),
            };
            let listener = if self.is_in_process {
                None
            } else {
                Some(listen(self.port).await?)
            };
            let port = listener.as_ref().map_or(IN_PROCESS_PORT, |(_, port)| *port);
            let scheme = if self.tls { "https" } else { "http" };
            let origin: Arc<str> = format!("{scheme}://127.0.0.1:{port}").into();

            let region = Region::new(
                clock.clone(),
                Beginning {
                    seed: self.seed,
                    timings: self.timings,
                    healthy: self.healthy,
                    machines: self.machines,
                    objects: self.objects,
                    region: self.region,
                },
            )?;
            if let Some(version) = &self.maas_version {
                region.set_version(version)?;
            }
            region.run_timers(&tasks, &stop);
            let palette = Palette::new(PaletteContext {
                region: region.clone(),
                clock: clock.clone(),
                seed: self.seed,
                origin: Arc::clone(&origin),
                authority: ca_pem.as_deref().map(Arc::from),
                rules: if is_strict {
                    palette::Rules::strict()
                } else {
                    palette::Rules::default()
                },
                tasks: tasks.clone(),
                stop: stop.clone(),
            });

            let shared = ServerState {
                clock,
                start,
                seed: self.seed,
                faults: Faults::new(self.seed),
                history: History::default(),
                region,
                palette,
                origin,
                stop_requested: CancellationToken::new(),
            };
            if let Some((listener, _)) = listener {
                let serving = server::accept_connections(
                    listener,
                    acceptor,
                    shared.clone(),
                    tasks.clone(),
                    stop.clone(),
                );
                tasks.spawn(serving);
            }
            Ok(Testbed {
                shared,
                ca_pem,
                files: environment::TempFiles::default(),
                tasks,
                stop: stop_on_error.disarm(),
            })
        })
    }

    async fn start_virtual_time(
        &self,
        clock: &SimClock,
        tasks: &TaskTracker,
        stop: &CancellationToken,
    ) -> Result<(), TestbedError> {
        if self.speed != 1.0 {
            return Err(TestbedError::SpeedInVirtualTime(self.speed));
        }

        let mut port = None;
        if !self.is_in_process {
            let (listener, free_port) = listen(0).await?;
            port = Some(free_port);
            let serving = remote_waits::serve(listener, clock.clone());
            tasks.spawn(stop.clone().run_until_cancelled_owned(serving));
        }
        tokio::spawn(clock.start_virtual_time(port));
        Ok(())
    }
}

/// Returns a loopback listener and its port.
async fn listen(port: u16) -> Result<(TcpListener, u16), TestbedError> {
    let listen_error = |source| TestbedError::Listen { port, source };
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let listener = TcpListener::bind(address).await.map_err(listen_error)?;
    let port = listener.local_addr().map_err(listen_error)?.port();
    Ok((listener, port))
}

/// Simulated MAAS and Palette servers for tests, running on loopback.
///
/// Create a testbed with [`Testbed::builder`]. Dropping it stops the servers. Connect a client to
/// [`maas_url`](Self::maas_url) or [`palette_url`](Self::palette_url), and give the client the simulated
/// [`clock`](Self::clock) so that a deployment takes seconds. You can inject [`faults`](Self::faults), inspect the
/// request [`history`](Self::history) and check for [`leftovers`](Self::leftovers).
///
/// ```
/// # mod palette_maas { pub use ::testbed; }
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// use palette_maas::testbed::{Fault, FaultKind, Testbed};
///
/// let testbed = Testbed::builder().virtual_time(true).seed(7).start().await?;
/// testbed.faults().inject(Fault::new("GET", "/MAAS/api/2.0/zones/", FaultKind::Refuse).times(1));
///
/// // Run the code under test with this URL and API key.
/// println!("{} {}", testbed.maas_url(), testbed.maas_api_key());
///
/// testbed.clock().advance(std::time::Duration::from_secs(3600)).await;
/// assert!(testbed.leftovers().is_empty());
/// testbed.stop().await;
/// # Ok(())
/// # }
/// ```
pub struct Testbed {
    shared: ServerState,
    ca_pem: Option<String>,
    files: environment::TempFiles,
    tasks: TaskTracker,
    stop: CancellationToken,
}

impl std::fmt::Debug for Testbed {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Testbed")
            .field("origin", &self.shared.origin)
            .finish_non_exhaustive()
    }
}

impl Testbed {
    /// Returns a builder with the default settings: speed 1, the current time and any free port.
    #[must_use]
    pub fn builder() -> TestbedBuilder {
        TestbedBuilder {
            speed: 1.0,
            virtual_time: false,
            start_time: None,
            seed: 0,
            paused: false,
            port: 0,
            is_in_process: false,
            tls: false,
            healthy: false,
            strict: None,
            maas_version: None,
            machines: 0,
            timings: Timings::default(),
            objects: serde_json::Map::new(),
            region: Arc::default(),
        }
    }

    /// The base URL of the MAAS region, `http://127.0.0.1:PORT/MAAS`.
    #[must_use]
    pub fn maas_url(&self) -> String {
        format!("{}/MAAS", self.shared.origin)
    }

    /// The API key of the region's administrator `admin`.
    #[must_use]
    pub fn maas_api_key(&self) -> &'static str {
        maas::ADMIN_KEY
    }

    /// The API key of `user1`, who is not an administrator.
    #[must_use]
    pub fn maas_user_api_key(&self) -> &'static str {
        maas::USER1_KEY
    }

    /// The base URL of Palette, `http://127.0.0.1:PORT`.
    #[must_use]
    pub fn palette_url(&self) -> String {
        self.shared.origin.to_string()
    }

    /// Returns the testbed's CA certificate in PEM format, if the testbed serves HTTPS.
    #[must_use]
    pub fn ca_pem(&self) -> Option<&str> {
        self.ca_pem.as_deref()
    }

    /// Returns the URLs and API keys of both servers, in the same format as `GET /_testbed/`.
    #[must_use]
    pub fn describe(&self) -> serde_json::Value {
        self.shared.urls_and_keys_json()
    }

    /// Returns a handle that serves requests without a socket.
    #[doc(hidden)]
    #[must_use]
    pub fn in_process_server(&self) -> InProcessServer {
        InProcessServer(self.shared.clone())
    }

    /// Returns the clock that controls simulated time.
    #[must_use]
    pub fn clock(&self) -> SimClock {
        self.shared.clock.clone()
    }

    /// Returns a handle for injecting, listing and removing faults.
    #[must_use]
    pub fn faults(&self) -> Faults {
        self.shared.faults.clone()
    }

    /// Returns the history of received requests.
    #[must_use]
    pub fn history(&self) -> History {
        self.shared.history.clone()
    }

    /// Returns the simulated MAAS region. Use it to inspect machines and to simulate hardware failures.
    #[must_use]
    pub fn region(&self) -> Region {
        self.shared.region.clone()
    }

    /// Returns a handle for inspecting and controlling the simulated Palette.
    #[must_use]
    pub fn palette(&self) -> Palette {
        self.shared.palette.clone()
    }

    /// Lists the resources that were created or allocated since the start and have not been cleaned up.
    #[must_use]
    pub fn leftovers(&self) -> Vec<Leftover> {
        self.shared.leftovers()
    }

    /// Resets the clock, region, Palette, faults and history to their initial state.
    pub fn reset(&self) {
        self.shared.reset();
    }

    /// Waits for a `POST /_testbed/stop` request. The servers keep running until you call [`Testbed::stop`].
    pub async fn asked_to_stop(&self) {
        self.shared.stop_requested.cancelled().await;
    }

    /// Stops the servers and waits until every connection is closed.
    pub async fn stop(self) {
        self.stop.cancel();
        self.tasks.close();
        self.tasks.wait().await;
    }
}

impl Drop for Testbed {
    fn drop(&mut self) {
        self.stop.cancel();
    }
}
