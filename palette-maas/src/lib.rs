//! An SDK for Kubernetes on bare metal, with Canonical MAAS and Spectro Cloud Palette or Cluster API.
//!
//! | To | Use | Start with |
//! |---|---|---|
//! | Make single API calls | The clients | [`maas::Client`], [`palette::Client`] |
//! | Run a whole task, with a plan and safety checks | The drivers | [`driver::Driver`], [`pools::PoolDriver`] |
//! | Get answers offline | The engine | [`lifecycle::plan_rollout`], [`lifecycle::can_delete`] |
//!
//! # Modules and features
//!
//! | Module | Cargo feature | Purpose |
//! |---|---|---|
//! | [`maas`] | `maas` | Typed client for the MAAS API 2.0 |
//! | [`palette`] | `palette` | Typed client for the Palette API |
//! | [`driver`] | `driver` | Creates, updates and deletes clusters and gateways from YAML documents |
//! | [`pools`] | `driver` | Does the same for machine pools, which need only MAAS |
//! | [`lifecycle`] | `lifecycle` | Validates changes and plans rollouts, without any I/O |
//! | [`cluster_api`] | `cluster-api` | Converts cluster documents to and from Cluster API manifests |
//! | [`transport`] | Either client | Replaces or wraps a client's HTTP transport |
//! | [`testbed`] | `testbed` | Simulates MAAS and Palette on the loopback interface, for tests |
//!
//! Every feature in the table except `testbed` is enabled by default. The features `maas-api`, `palette-api` and `driver-api`
//! provide the same modules without `reqwest` and without a TLS provider. Both clients and the driver return [`Error`].
//!
//! # Traits
//!
//! Every type in these families is `Clone`, `Debug`, `Send` and `Sync`. `Debug` hides credentials, user data, pack values
//! and variables, whereas `Serialize` writes a document in full. A preview shows the changed pack values that its plan
//! prints. Documents are equal only if their positions are too, so compare their `document` fields for the content. Other
//! paths, such as that of a kubeconfig, start at the current directory once a document is converted or restored.
//!
//! | Family | Examples | Further traits |
//! |---|---|---|
//! | Models | `maas::Machine`, `palette::Cluster` | `Default`, `PartialEq`, `Serialize`, `Deserialize` |
//! | Lists | [`List`] | Those of models, and `IntoIterator`, `From<Vec>`, `Into<Vec>`, and `DerefMut` to a slice |
//! | Enums of names | `maas::NodeStatus`, `lifecycle::State` | `Eq`, `Hash`, `Display`, `FromStr`, `Serialize`, `Deserialize` |
//! | Options | `maas::DeployOptions`, `driver::ApplyOptions` | `Default`; those of API calls also `PartialEq` and `Deserialize` |
//! | Documents | `driver::ClusterDocument` | `PartialEq`, `FromStr`, `Serialize`, `Deserialize`, and `From` to and from the type of the same name in `lifecycle::spec` |
//! | Results | `driver::ClusterPreview`, `lifecycle::Plan` | `PartialEq`, `Serialize`, `Deserialize` |
//! | Errors | [`Error`], `lifecycle::Refusal` | `std::error::Error`. `lifecycle::refusal_to_error` converts the second to the first. |
//!
//! # Example
//!
//! List the machines that are ready to be allocated:
//!
//! ```no_run
//! # #[cfg(feature = "maas")]
//! # async fn example() -> Result<(), palette_maas::Error> {
//! use palette_maas::maas;
//!
//! let maas = maas::Client::from_env()?; // Reads MAAS_URL and MAAS_API_KEY.
//! let ready = maas::MachineFilter::new().status(maas::NodeStatus::Ready);
//! for machine in maas.machines().list(&ready).await? {
//!     println!("{} has {} cores", machine.hostname, machine.cpu_count);
//! }
//! # Ok(())
//! # }
//! ```
//!
//! The guides in the repository's `docs/guide` folder have Rust examples for machines, clusters, machine pools, gateways and tests.

// The table links to modules that exist only with their feature.
#![cfg_attr(
    not(all(feature = "driver", feature = "cluster-api", feature = "testbed")),
    allow(rustdoc::broken_intra_doc_links)
)]

// These modules list their exports, because their crates also have items that only the CLI and the bindings need.
#[cfg(feature = "driver-api")]
pub mod driver;
#[cfg(feature = "lifecycle")]
pub mod lifecycle;
#[cfg(feature = "driver-api")]
pub mod pools;
#[cfg(any(feature = "maas-api", feature = "palette-api"))]
pub mod transport;

#[doc(inline)]
#[cfg(feature = "cluster-api")]
pub use cluster_api;

#[doc(inline)]
#[cfg(feature = "maas-api")]
pub use maas_client as maas;
#[doc(inline)]
#[cfg(feature = "palette-api")]
pub use palette_client as palette;
#[doc(inline)]
#[cfg(feature = "testbed")]
pub use sdk_transport::in_process::InProcessConnection;
#[doc(inline)]
pub use sdk_transport::{
    CancellationToken, Clock, Error, ErrorKind, List, Message, Patch, RetryPolicy, Secret,
    Suggestion, TlsOptions, WaitOptions, WaitProgress, call::Call,
};
#[doc(inline)]
#[cfg(feature = "testbed")]
pub use testbed;

/// Returns the simulator's clock. A client that uses this clock waits and times out in simulated time.
#[cfg(feature = "testbed")]
pub fn simulated_clock(testbed: &testbed::Testbed) -> Clock {
    let now = testbed.clock();
    let sleep = testbed.clock();
    let clock = Clock::new(move || now.now(), move |duration| sleep.sleep(duration));

    let held = testbed.clock();
    if held.is_virtual() {
        clock.in_virtual_time(move || held.hold())
    } else {
        clock
    }
}

/// Connects the clients that this thread builds to the simulator without a socket, and gives them its clock.
///
/// In a Tokio runtime with `start_paused = true`, the clock then jumps ahead whenever every task is waiting, and otherwise
/// stands still. That includes your own calls of `tokio::time::sleep`. Tokio needs its `test-util` feature for it. A real
/// socket or child process does not hold Tokio's clock back, so tests that use them need [`simulated_clock`] and
/// [`virtual_time`](testbed::TestbedBuilder::virtual_time) instead.
///
/// Clients of other URLs, and clients that have their own transport, are not affected.
#[cfg(feature = "testbed")]
pub fn connect_in_process(testbed: &testbed::Testbed) -> InProcessConnection {
    let server = testbed.in_process_server();
    sdk_transport::in_process::connect(
        testbed.palette_url(),
        simulated_clock(testbed),
        Box::new(move |request| {
            let server = server.clone();
            Box::pin(async move { server.respond(request).await })
        }),
    )
}
