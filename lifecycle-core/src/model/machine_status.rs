//! MAAS machine statuses and power states.

use crate::prelude::*;

/// Status of a machine in MAAS. Serialized in snake case (`failed_deployment`). MAAS display names
/// (`Failed deployment`) are also accepted on input.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum MachineStatus {
    /// The machine is enlisted, but not commissioned yet.
    #[serde(alias = "New")]
    New,
    /// The machine is being commissioned.
    #[serde(alias = "Commissioning")]
    Commissioning,
    /// MAAS failed to commission the machine.
    #[serde(alias = "Failed commissioning")]
    FailedCommissioning,
    /// MAAS can no longer contact the machine.
    #[serde(alias = "Missing")]
    Missing,
    /// The machine is free to be allocated. Only Ready machines count as capacity.
    #[serde(alias = "Ready")]
    Ready,
    /// The machine is reserved for a user.
    #[serde(alias = "Reserved")]
    Reserved,
    /// The machine is deployed with an operating system.
    #[serde(alias = "Deployed")]
    Deployed,
    /// The machine has been retired from service.
    #[serde(alias = "Retired")]
    Retired,
    /// An operator or MAAS has marked the machine as broken.
    #[serde(alias = "Broken")]
    Broken,
    /// The machine is being deployed.
    #[serde(alias = "Deploying")]
    Deploying,
    /// The machine is allocated to a user, but not deployed yet.
    #[serde(alias = "Allocated")]
    Allocated,
    /// MAAS failed to deploy the machine.
    #[serde(alias = "Failed deployment")]
    FailedDeployment,
    /// The machine is being released.
    #[serde(alias = "Releasing")]
    Releasing,
    /// Releasing the machine failed.
    #[serde(alias = "Releasing failed")]
    FailedReleasing,
    /// The machine's disks are being erased.
    #[serde(alias = "Disk erasing")]
    DiskErasing,
    /// MAAS failed to erase the machine's disks.
    #[serde(alias = "Failed disk erasing")]
    FailedDiskErasing,
    /// The machine is in rescue mode.
    #[serde(alias = "Rescue mode")]
    RescueMode,
    /// The machine is entering rescue mode.
    #[serde(alias = "Entering rescue mode")]
    EnteringRescueMode,
    /// The machine failed to enter rescue mode.
    #[serde(alias = "Failed to enter rescue mode")]
    FailedEnteringRescueMode,
    /// The machine is exiting rescue mode.
    #[serde(alias = "Exiting rescue mode")]
    ExitingRescueMode,
    /// The machine failed to exit rescue mode.
    #[serde(alias = "Failed to exit rescue mode")]
    FailedExitingRescueMode,
    /// MAAS is running hardware tests on the machine.
    #[serde(alias = "Testing")]
    Testing,
    /// The machine failed its hardware tests.
    #[serde(alias = "Failed testing")]
    FailedTesting,
    /// A status that this release does not recognize. The engine neither allocates nor changes such a machine.
    #[default]
    #[serde(other)]
    Unknown,
}

impl MachineStatus {
    /// Returns whether the machine is being released or erased, or has failed at one of those steps.
    #[must_use]
    pub const fn is_returning(self) -> bool {
        matches!(
            self,
            Self::Releasing | Self::DiskErasing | Self::FailedReleasing | Self::FailedDiskErasing
        )
    }

    /// Returns whether the machine is Broken, Missing or Retired. The engine treats such a machine as unowned, and
    /// never allocates or releases it.
    #[must_use]
    pub const fn is_gone(self) -> bool {
        matches!(self, Self::Broken | Self::Missing | Self::Retired)
    }

    /// Returns whether the status indicates operator work: commissioning, testing, rescue mode or an unknown status. A
    /// node on such a machine counts as in maintenance.
    #[must_use]
    pub const fn is_maintenance(self) -> bool {
        matches!(
            self,
            Self::Commissioning
                | Self::FailedCommissioning
                | Self::Testing
                | Self::FailedTesting
                | Self::RescueMode
                | Self::EnteringRescueMode
                | Self::FailedEnteringRescueMode
                | Self::ExitingRescueMode
                | Self::FailedExitingRescueMode
                | Self::Unknown
        )
    }

    /// Returns whether the machine is Allocated or Reserved, which means assigned but not deployed yet.
    #[must_use]
    pub const fn is_allocated(self) -> bool {
        matches!(self, Self::Allocated | Self::Reserved)
    }
}

/// A machine's power state.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum Power {
    /// The machine is powered on.
    On,
    /// The machine is powered off.
    Off,
    /// The BMC returned an error when MAAS queried the power state.
    Error,
    /// The power state is unknown.
    #[default]
    #[serde(other)]
    Unknown,
}
