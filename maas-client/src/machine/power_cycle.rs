//! Power-cycles a machine.

use sdk_transport::{Error, ErrorKind, WaitOptions, definition::calls};

use super::{Machine, MachineHandle, NodeStatus, PowerOffOptions, PowerOnOptions, PowerState};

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
        self.power_on(&on).await
    }
}
