//! The restricted uses of disruptive calls that several back ends share: reads by path or name, and aborts.
#![expect(
    clippy::disallowed_methods,
    reason = "each function restricts the request that it sends"
)]

use maas_client::MachineHandle;
use sdk_transport::Error;
use sdk_transport::definition::{Answer, Api, CallArgs, find, invoke};
use serde_json::Value;

use crate::gate::RecoveryPermit;

pub(crate) async fn read_path(
    palette: &palette_client::Client,
    path: &str,
) -> Result<Value, Error> {
    palette.call(http::Method::GET, path, &[], None).await
}

/// Sends a call such as `Zones.list`. Fails if its definition declares a write.
pub(crate) async fn read_by_name<A: Api>(
    client: &A,
    call: &str,
    arguments: CallArgs,
) -> Result<Answer, Error> {
    let operation = find::<A>(call)?.1.definition.operation.as_ref();
    if operation.is_some_and(|operation| operation.method != "GET" && !operation.reads) {
        return Err(Error::invalid_input(format!("`{call}` is not a read")));
    }
    invoke(client.clone(), call, arguments).await
}

impl RecoveryPermit {
    /// Aborts the hardware tests or the disk erasure that the driver has caused, so the machine is already out of service.
    pub(crate) async fn abort_own_step(self, machine: &MachineHandle) -> Result<(), Error> {
        machine.abort(None).await.map(drop)
    }
}
