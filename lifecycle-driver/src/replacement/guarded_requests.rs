//! The MAAS requests that take a replaced node's machine out of service.
#![expect(
    clippy::disallowed_methods,
    reason = "the only module of a replacement that may send these requests"
)]

use maas_client::{AllocateOptions, Client, MachineHandle};
use sdk_transport::Error;

use crate::gate::Permit;

const AGENT_NAME: &str = "palette-maas-replace";

impl Permit {
    /// Allocates a released machine, because only its owner can mark it Broken.
    pub(super) async fn reserve_released_machine(
        self,
        maas: &Client,
        system_id: &str,
    ) -> Result<(), Error> {
        let options = AllocateOptions::new()
            .system_id([system_id.to_owned()])
            .agent_name(AGENT_NAME);
        maas.machines().allocate(&options).await.map(drop)
    }

    pub(super) async fn mark_reserved_machine_broken(
        self,
        machine: &MachineHandle,
        reason: &str,
    ) -> Result<(), Error> {
        machine.mark_broken(Some(reason)).await.map(drop)
    }
}
