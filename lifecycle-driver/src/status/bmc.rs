//! Finds out whether a node cannot leave because MAAS cannot power its machine off.

use std::time::Duration;

use futures_util::future::join_all;
use lifecycle_core::{Code, MachineStatus};
use maas_client::{Client, PowerState};
use sdk_transport::ErrorKind;

use crate::plan::text::format_names;
use crate::{ObservedMachine, Problem, Status};

/// A whole cluster may be leaving, and each query occupies a rack controller.
const MAX_QUERIES: usize = 5;
const QUERY_TIMEOUT: Duration = Duration::from_secs(30);

/// Queries the BMCs of the leaving nodes whose machines are still Deployed.
pub(crate) async fn find_unreachable_bmc(maas: &Client, status: &Status) -> Option<Problem> {
    let is_leaving = |machine: &&ObservedMachine| {
        let mut leaving = status.nodes.iter().filter(|node| node.is_deleting());
        machine.status == MachineStatus::Deployed
            && leaving.any(|node| node.runs_on(&machine.system_id, &machine.hostname))
    };
    let machines = status
        .unreleased_machines()
        .filter(is_leaving)
        .take(MAX_QUERIES);
    let queries = machines.map(|machine| async move {
        let handle = maas.machine(&machine.system_id);
        let state = tokio::time::timeout(QUERY_TIMEOUT, handle.query_power_state())
            .await
            .ok()?;
        let is_unreachable = match state {
            Ok(state) => state == PowerState::Error,
            Err(error) => error.kind() == ErrorKind::Unavailable && !error.is_retryable(),
        };
        is_unreachable.then(|| machine.hostname.clone())
    });

    let hostnames: Vec<String> = join_all(queries).await.into_iter().flatten().collect();
    (!hostnames.is_empty()).then(|| {
        let message = format!(
            "MAAS cannot reach the BMC of {}, and therefore cannot release it",
            format_names(&hostnames)
        );
        Problem::new(Code::Stuck, "", message)
            .hint("repair the BMC, or set the machine's power type to manual in MAAS")
    })
}
