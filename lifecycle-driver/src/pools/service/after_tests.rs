//! The end of a test run. MAAS reports the result while its ephemeral test system is still on; that system then powers the machine off.

use maas_client::{NodeStatus, PowerState};
use sdk_transport::{Error, ErrorKind};

use super::job::{Turn, within};
use crate::pools::addresses;
use crate::problem::tolerate;

/// Maximum time for the test system to power off. A machine that is still on after that has booted its installed system.
const TEST_SYSTEM_OFF_S: u32 = 300;

impl Turn<'_> {
    /// Waits until the test system has powered off, so that it is not mistaken for the installed system.
    pub(super) async fn wait_for_test_system(&self) -> Result<(), Error> {
        let waiting = within(TEST_SYSTEM_OFF_S);
        let off = self.machine().wait_power(PowerState::Off, &waiting).await;
        tolerate(&[ErrorKind::Timeout], off).map(drop)
    }

    /// Keeps MAAS from giving the automatic addresses of a machine that has failed its tests to another machine.
    pub(super) async fn keep_addresses(&self) -> Result<(), Error> {
        let machine = self.machine().get().await?;
        if machine.status != NodeStatus::FailedTesting || !addresses::are_tracked(&machine) {
            return Ok(());
        }
        // A Deployed machine keeps its addresses when it powers off. A repair needs the status Failed testing to choose its next step.
        if self.service.job.repair.is_none() {
            // If this fails, the addresses are reserved below.
            drop(self.driver.gate().override_failed_testing(&machine).await);
        }
        self.wait_for_test_system().await?;
        let machine = self.machine().get().await?;
        addresses::secure(self.driver, &machine, self.report).await
    }
}
