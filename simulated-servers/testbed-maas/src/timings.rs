//! Durations of machine operations, and the other initial settings of a region.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Map, Value};

use crate::SavedRegion;

/// Durations of machine operations in simulated time, and whether rack controllers work.
///
/// Each duration is a median. Individual runs vary around it by up to `spread`.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Timings {
    /// Time to power a machine on or off.
    pub power: Duration,
    /// Time to commission a machine, excluding the hardware tests.
    pub commissioning: Duration,
    /// Time to run the hardware tests.
    pub testing: Duration,
    /// Time to deploy a machine, from power-on to `Deployed`.
    pub deploy: Duration,
    /// Time that a machine takes to go from `Releasing` to `Ready`.
    pub release: Duration,
    /// Time for a quick disk erase.
    pub quick_erase: Duration,
    /// Time for a full disk erase.
    pub erase: Duration,
    /// Time that a machine takes to enter rescue mode.
    pub rescue: Duration,
    /// Time that a machine takes to exit rescue mode.
    pub rescue_exit: Duration,
    /// Time from `Deployed` until the machine is set to boot from disk instead of the network. [`Duration::MAX`] means
    /// never.
    pub disk_boot: Duration,
    /// Time from the end of commissioning or testing until a free machine powers off. [`Duration::MAX`] means that it
    /// stays on.
    pub shutdown: Duration,
    /// Time from the end of a deployed machine's tests until the test system powers it off.
    pub test_shutdown: Duration,
    /// Interval at which MAAS queries each BMC. The stored power state lags by up to this time after a change that MAAS
    /// did not make.
    pub power_query: Duration,
    /// Maximum deviation from each median, as a fraction from 0 (no variation) to 1.
    pub spread: f64,
    /// Whether the region has working rack controllers.
    ///
    /// Without them, VM hosts are unreachable, and commissioning finds no hardware in machines added through the API.
    pub has_racks: bool,
}

impl Timings {
    /// Returns the timings of the real MAAS region from which the simulator's built-in inventory was captured.
    ///
    /// That region's machines changed status every three to four seconds, and the region had no working rack
    /// controller.
    #[must_use]
    pub fn recorded() -> Self {
        let step = Duration::from_millis(3500);
        Self {
            power: Duration::from_millis(1500),
            commissioning: Duration::from_millis(5800),
            testing: step,
            deploy: step,
            release: step,
            quick_erase: step,
            erase: step,
            rescue: step,
            rescue_exit: Duration::from_millis(300),
            disk_boot: Duration::ZERO,
            shutdown: Duration::ZERO,
            test_shutdown: Duration::ZERO,
            power_query: Duration::ZERO,
            spread: 0.0,
            has_racks: false,
        }
    }
}

impl Default for Timings {
    fn default() -> Self {
        Self {
            power: Duration::from_secs(5),
            commissioning: Duration::from_secs(300),
            testing: Duration::from_secs(300),
            deploy: Duration::from_secs(900),
            release: Duration::from_secs(60),
            quick_erase: Duration::from_secs(120),
            erase: Duration::from_secs(3600),
            rescue: Duration::from_secs(180),
            rescue_exit: Duration::from_secs(60),
            disk_boot: Duration::ZERO,
            shutdown: Duration::ZERO,
            test_shutdown: Duration::from_secs(20),
            power_query: Duration::from_secs(300),
            spread: 0.1,
            has_racks: true,
        }
    }
}

/// The initial settings and contents of a simulated region.
#[derive(Clone, Debug)]
pub struct Beginning {
    /// Seed for the simulator's random numbers.
    pub seed: u64,
    /// Durations of machine operations, such as deployment.
    pub timings: Timings,
    /// Whether every simulated machine works. If `false`, the machines that are faulty in the simulator's built-in
    /// inventory fail.
    pub healthy: bool,
    /// Minimum number of machines in the region.
    pub machines: usize,
    /// A snapshot of a MAAS region. Each object list in the snapshot replaces the same list in the simulator's built-in
    /// inventory.
    pub region: Arc<SavedRegion>,
    /// Extra objects to add to the region, keyed by the API path of their list.
    pub objects: Map<String, Value>,
}
