//! What MAAS can do with a machine's power, and the state that its BMC reports.

use std::time::Duration;

use futures_util::future::join_all;
use maas_client::{NodeStatus, PowerState};

use super::snapshot::Snapshot;
use crate::pools::context::Context;
use crate::pools::context::purpose::Purpose;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_running;

/// An unreachable BMC must not delay the health checks of other machines for longer than this.
const BMC_QUERY_TIMEOUT: Duration = Duration::from_secs(30);

pub(crate) fn has_power_control(machine: &Member) -> bool {
    !["", "manual"].contains(&&*machine.power_type)
}

/// IPMI is the only power type with a graceful shutdown in MAAS 3.7.3 (`_power_control_node` in `models/node.py`).
pub(crate) fn supports_graceful_shutdown(machine: &Member) -> bool {
    machine.power_type == "ipmi"
}

/// Whether the machine is running and MAAS can only stop it by cutting its power.
pub(crate) fn needs_hard_power_off(machine: &Member) -> bool {
    is_running(machine) && !supports_graceful_shutdown(machine)
}

/// Queries the BMCs of the machines in a step, because the power state that MAAS stores can be five minutes old.
pub(crate) async fn refresh_power_states(
    ctx: &Context,
    snapshot: &mut Snapshot,
    purpose: &Purpose,
) {
    let machines = snapshot.machines().iter().filter(|machine| {
        let incident = &machine.incident;
        match incident.service_attempt() {
            // MAAS releases a machine's addresses if a query finds it off after failed tests.
            Some(_) => *purpose == Purpose::Service && machine.status == NodeStatus::Deployed,
            None => incident.needs_power_query(),
        }
    });
    let queries = machines.map(async |machine| {
        Some((
            machine.system_id.clone(),
            query_bmc(ctx, &machine.system_id).await?,
        ))
    });
    let states = join_all(queries.collect::<Vec<_>>()).await;

    for (system_id, state) in states.into_iter().flatten() {
        snapshot.update_machine(&system_id, |member| member.with_power_state(state));
    }
}

pub(crate) async fn query_bmc(ctx: &Context, system_id: &str) -> Option<PowerState> {
    let handle = ctx.maas.machine(system_id);
    tokio::time::timeout(BMC_QUERY_TIMEOUT, handle.query_power_state())
        .await
        .ok()?
        .ok()
}
