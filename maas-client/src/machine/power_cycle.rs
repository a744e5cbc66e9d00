//! Power-cycles a machine.

use std::time::Duration;

use sdk_transport::{Error, ErrorKind, WaitOptions, definition::calls};

use super::{Machine, MachineHandle, NodeStatus, PowerOffOptions, PowerOnOptions, PowerState};
use crate::is_power_action_in_progress;

/// A rack controller abandons a power action after this time.
const POWER_ACTION_TIMEOUT: Duration = Duration::from_secs(300);
const RETRY_INTERVAL: Duration = Duration::from_secs(5);

#[calls(noun = "machine", part = "power_cycle")]
impl MachineHandle {
    /// Power-cycles a Deployed machine. Powers it off, waits until it is off, and powers it on again.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict), before any change, if the machine is not Deployed, because MAAS
    /// would deploy it or leave it off. Also the errors of [`MachineHandle::power_off`], [`MachineHandle::wait_power`]
    /// and [`MachineHandle::power_on`].
    pub async fn power_cycle(&self, options: &PowerOffOptions) -> Result<Machine, Error> {
        let machine = self.get().await?;
        if machine.status != NodeStatus::Deployed {
            let message = format!(
                "cannot power-cycle {}: it is {}, not Deployed",
                machine.hostname, machine.status_name
            );
            return Err(Error::new(ErrorKind::StateConflict, message));
        }

        // Before 3.5, MAAS accepts a power action that the BMC never carries out.
        self.query_power_state().await?;
        if self.power_off(options).await?.is_none() {
            let message = format!(
                "cannot power-cycle {}: its power type is `manual`",
                machine.hostname
            );
            return Err(Error::new(ErrorKind::StateConflict, message));
        }
        self.wait_power(PowerState::Off, &WaitOptions::new())
            .await?;
        let mut on = PowerOnOptions::new();
        on.comment.clone_from(&options.comment);

        let clock = self.client.clock();
        let off_at = clock.now();
        loop {
            match self.power_on(&on).await {
                Err(error)
                    if is_power_action_in_progress(&error)
                        && clock.since(off_at) < POWER_ACTION_TIMEOUT =>
                {
                    clock.sleep(RETRY_INTERVAL).await;
                }
                result => return result,
            }
        }
    }
}
