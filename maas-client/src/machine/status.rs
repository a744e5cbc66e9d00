//! Machine, script and power statuses.

use sdk_transport::definition::open_enum;

/// The lifecycle status of a machine.
// MAAS sends the number and an inconsistently formatted label. Filters take the name.
#[open_enum]
pub enum NodeStatus {
    /// The machine is enlisted but not yet commissioned.
    #[default]
    New = (0, "new", "New"),
    /// MAAS is commissioning the machine to inventory its hardware.
    Commissioning = (1, "commissioning", "Commissioning"),
    /// MAAS failed to commission the machine.
    FailedCommissioning = (2, "failed_commissioning", "Failed commissioning"),
    /// MAAS cannot contact the machine.
    Missing = (3, "missing", "Missing"),
    /// The machine is commissioned and available for allocation.
    Ready = (4, "ready", "Ready"),
    /// The machine is reserved for a user.
    Reserved = (5, "reserved", "Reserved"),
    /// The machine is running an operating system for its owner.
    Deployed = (6, "deployed", "Deployed"),
    /// The machine has been taken out of service.
    Retired = (7, "retired", "Retired"),
    /// The machine is marked as broken.
    Broken = (8, "broken", "Broken"),
    /// MAAS is installing an operating system on the machine.
    Deploying = (9, "deploying", "Deploying"),
    /// The machine is allocated to a user but not yet deployed.
    Allocated = (10, "allocated", "Allocated"),
    /// MAAS failed to deploy the machine.
    FailedDeployment = (11, "failed_deployment", "Failed deployment"),
    /// The machine is being released.
    Releasing = (12, "releasing", "Releasing"),
    /// Releasing the machine failed.
    FailedReleasing = (13, "failed_releasing", "Releasing failed"),
    /// MAAS is erasing the machine's disks.
    DiskErasing = (14, "disk_erasing", "Disk erasing"),
    /// MAAS failed to erase the machine's disks.
    FailedDiskErasing = (15, "failed_disk_erasing", "Failed disk erasing"),
    /// The machine is in rescue mode.
    RescueMode = (16, "rescue_mode", "Rescue mode"),
    /// The machine is entering rescue mode.
    EnteringRescueMode = (17, "entering_rescue_mode", "Entering rescue mode"),
    /// The machine failed to enter rescue mode.
    FailedEnteringRescueMode = (
        18,
        "failed_entering_rescue_mode",
        "Failed to enter rescue mode",
    ),
    /// The machine is exiting rescue mode.
    ExitingRescueMode = (19, "exiting_rescue_mode", "Exiting rescue mode"),
    /// The machine failed to exit rescue mode.
    FailedExitingRescueMode = (
        20,
        "failed_exiting_rescue_mode",
        "Failed to exit rescue mode",
    ),
    /// The machine is running hardware tests.
    Testing = (21, "testing", "Testing"),
    /// The machine failed its hardware tests.
    FailedTesting = (22, "failed_testing", "Failed testing"),
}

impl NodeStatus {
    /// Returns whether this is a failure status that the machine will not leave without intervention.
    pub const fn is_failed(self) -> bool {
        matches!(
            self,
            Self::FailedCommissioning
                | Self::FailedDeployment
                | Self::FailedReleasing
                | Self::FailedDiskErasing
                | Self::FailedEnteringRescueMode
                | Self::FailedExitingRescueMode
                | Self::FailedTesting
        )
    }

    /// Returns whether an operation is in progress, so the status will change without intervention.
    pub const fn is_transient(self) -> bool {
        matches!(
            self,
            Self::Commissioning
                | Self::Deploying
                | Self::Releasing
                | Self::DiskErasing
                | Self::EnteringRescueMode
                | Self::ExitingRescueMode
                | Self::Testing
        )
    }
}

impl ScriptStatus {
    /// Returns whether this status indicates a failure.
    pub const fn is_failed(self) -> bool {
        matches!(
            self,
            Self::Failed
                | Self::TimedOut
                | Self::Degraded
                | Self::FailedInstalling
                | Self::FailedApplyingNetconf
        )
    }
}

/// The status of a script or a set of scripts.
#[open_enum]
pub enum ScriptStatus {
    /// No script results are available.
    #[default]
    Unknown = (-1, "unknown", "Unknown"),
    /// The script has not started.
    Pending = (0, "pending", "Pending"),
    /// The script is running.
    Running = (1, "running", "Running"),
    /// The script passed.
    Passed = (2, "passed", "Passed"),
    /// The script failed.
    Failed = (3, "failed", "Failed"),
    /// The script exceeded its time limit.
    TimedOut = (4, "timedout", "Timed out"),
    /// The script was aborted.
    Aborted = (5, "aborted", "Aborted"),
    /// The hardware works, but the script found it degraded.
    Degraded = (6, "degraded", "Degraded"),
    /// The script's dependencies are being installed.
    Installing = (7, "installing", "Installing dependencies"),
    /// The script's dependencies could not be installed.
    FailedInstalling = (8, "failed_installing", "Failed installing dependencies"),
    /// The script was skipped.
    Skipped = (9, "skipped", "Skipped"),
    /// The network configuration is being applied before the script runs.
    ApplyingNetconf = (
        10,
        "applying_netconf",
        "Applying custom network configuration",
    ),
    /// The network configuration for the script could not be applied.
    FailedApplyingNetconf = (
        11,
        "failed_applying_netconf",
        "Failed to apply custom network configuration",
    ),
}

/// The power state of a machine, as last seen by MAAS.
#[open_enum]
pub enum PowerState {
    /// The machine is powered on.
    On = "on",
    /// The machine is powered off.
    Off = "off",
    /// The power state is unknown.
    #[default]
    Unknown = "unknown",
    /// MAAS could not query the BMC.
    Error = "error",
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn status_parses_from_number_name_and_label() {
        assert_eq!(NodeStatus::ALL.len(), 23);
        for &status in NodeStatus::ALL {
            assert_eq!(NodeStatus::from_number(status.number()), status);
            assert_eq!(NodeStatus::from_name(status.name()), Some(status));
            assert_eq!(NodeStatus::from_name(status.label()), Some(status));
            assert!(!(status.is_failed() && status.is_transient()));
        }
        assert_eq!(NodeStatus::from_number(99), NodeStatus::Other(99));
        assert_eq!(serde_json::to_string(&NodeStatus::Other(99)).unwrap(), "99");
    }

    #[test]
    fn unknown_status_error_lists_valid_names() {
        let error = serde_json::from_str::<NodeStatus>("\"redy\"")
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("`redy`") && error.contains("`ready`"),
            "{error}"
        );
    }
}
