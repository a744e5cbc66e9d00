//! How long the work of machines takes, and what else a region begins with.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Map, Value};

use crate::SavedRegion;

/// How long the work of machines takes on the simulated clock, and who does it. Each duration is the median; single runs spread around it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Timings {
    /// Switching power on or off.
    pub power: Duration,
    /// Commissioning, without the tests after it.
    pub commissioning: Duration,
    /// Hardware tests.
    pub testing: Duration,
    /// Installing an operating system, from power on to `Deployed`.
    pub deploy: Duration,
    /// From `Releasing` to `Ready`.
    pub release: Duration,
    /// Erasing disks by the quick method.
    pub quick_erase: Duration,
    /// Erasing disks byte by byte.
    pub erase: Duration,
    /// Entering rescue mode.
    pub rescue: Duration,
    /// Leaving rescue mode.
    pub rescue_exit: Duration,
    /// From `Deployed` to when the machine is to boot from its disk and not from the network; [`Duration::MAX`] means never.
    pub disk_boot: Duration,
    /// From the end of commissioning or testing to when a free machine is off; [`Duration::MAX`] means that it stays on.
    pub shutdown: Duration,
    /// Time from the end of a deployed machine's tests until the test system powers it off.
    pub test_shutdown: Duration,
    /// Interval at which MAAS queries each BMC. The stored power state lags by up to this time after a change that MAAS did not make.
    pub power_query: Duration,
    /// The largest deviation from a median as a part of it, from 0 (always the median) to 1.
    pub spread: f64,
    /// Whether rack controllers do their work. Without them VM hosts cannot be asked, and commissioning finds no hardware in machines that clients add.
    pub has_racks: bool,
}

impl Timings {
    /// Those of the region that was recorded: its loop moved machines on after three to four seconds, and it had no rack controller that worked.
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

/// What a region begins with.
#[derive(Clone, Debug)]
pub struct Beginning {
    /// The seed of everything random.
    pub seed: u64,
    /// How long the work of machines takes.
    pub timings: Timings,
    /// Whether the machines that fail in the recorded region are repaired.
    pub healthy: bool,
    /// How many machines there are at least.
    pub machines: usize,
    /// Whole lists that take the place of the recorded ones.
    pub region: Arc<SavedRegion>,
    /// What the region has besides the inventory.
    pub objects: Map<String, Value>,
}
