//! SDK for Kubernetes on bare metal: Canonical MAAS owns the machines, Spectro Cloud Palette owns the clusters.
//!
//! This crate re-exports the parts under one name, by feature:
//!
//! | module | feature | crate | what it is |
//! |---|---|---|---|
//! | `maas` | `maas` | `maas-client` | typed client for the MAAS API 2.0 |
//! | `palette` | `palette` | `palette-client` | typed client for the Palette API |
//! | `lifecycle` | `lifecycle` | `lifecycle-core` | the pure engine: validate, admit, decide, preview, plan the network |
//! | `cluster_api` | `cluster-api` | `cluster-api` | a cluster document as manifests for Cluster API, and back |
//! | `driver` | `driver` | `lifecycle-driver` | carries plans out and watches them |
//! | `testbed` | `testbed` | `testbed` | simulated MAAS and Palette servers on loopback |
//!
//! All but `testbed` are on by default. `maas-api`, `palette-api` and `driver-api` bring the same modules without `reqwest` and without a provider for
//! TLS. [`Error`] and its codes are those of every client and of the driver.
//!
//! ```no_run
//! # #[cfg(feature = "maas")]
//! # async fn example() -> Result<(), palette_maas::Error> {
//! use palette_maas::maas;
//!
//! let maas = maas::Client::from_env()?; // MAAS_URL and MAAS_API_KEY
//! let ready = maas::MachineFilter::new().status(maas::NodeStatus::Ready);
//! for machine in maas.machines().list(&ready).await? {
//!     println!("{} has {} cores", machine.hostname, machine.cpu_count);
//! }
//! # Ok(())
//! # }
//! ```
//!
//! The guides have an example for every everyday task: [machines], [clusters], [pools of machines][pools], [gateways], [tests][testing].
//!
//! [machines]: https://github.com/palette-maas/palette-maas/blob/main/docs/guide/machines.md
//! [clusters]: https://github.com/palette-maas/palette-maas/blob/main/docs/guide/clusters.md
//! [pools]: https://github.com/palette-maas/palette-maas/blob/main/docs/guide/machine-pools.md
//! [gateways]: https://github.com/palette-maas/palette-maas/blob/main/docs/guide/gateways.md
//! [testing]: https://github.com/palette-maas/palette-maas/blob/main/docs/guide/testing.md

#[cfg(feature = "cluster-api")]
pub use cluster_api;
#[cfg(feature = "lifecycle")]
pub use lifecycle_core as lifecycle;
#[cfg(feature = "driver-api")]
pub use lifecycle_driver as driver;
#[cfg(feature = "maas-api")]
pub use maas_client as maas;
#[cfg(feature = "palette-api")]
pub use palette_client as palette;
pub use sdk_transport::{
    Clock, Error, ErrorKind, List, Patch, RetryPolicy, Secret, TlsOptions, WaitOptions,
    WaitProgress, call::Call,
};
#[cfg(feature = "testbed")]
pub use testbed;

/// The simulated clock of a testbed as the clock of a client, so that its waiters wait in simulated time.
#[cfg(feature = "testbed")]
pub fn simulated_clock(testbed: &testbed::Testbed) -> Clock {
    let now = testbed.clock();
    let sleep = testbed.clock();
    Clock::new(
        move || now.now(),
        move |duration| {
            let clock = sleep.clone();
            async move { clock.sleep(duration).await }
        },
    )
}
