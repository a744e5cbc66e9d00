//! The ready checks of deployed machines: a port, the `is_ready` hook and the Node's condition.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use futures_util::future::{join_all, select_ok};
use lifecycle_core::Owner;
use sdk_transport::clock::Hold;
use tokio::net::TcpSocket;

use super::snapshot::Snapshot;
use super::status::to_node_status;
use super::unready::{CheckOutcome, Unready};
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::hooks::Hook;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_running;
use crate::{ObservedNode, simulated_host};

pub(crate) const AWAITS_HOOK: &str = "the `after_deploy` hook has not succeeded yet";

const PORT_TIMEOUT: Duration = Duration::from_secs(5);

/// Why each checked machine is not ready, by system ID.
pub(crate) type CheckResults = BTreeMap<String, Option<(CheckOutcome, String)>>;

/// Returns the members whose readiness matters. Checks and hooks never run for other users' machines.
fn members_to_check<'s>(
    desired: &DesiredState,
    snapshot: &'s Snapshot,
) -> impl Iterator<Item = (&'s Member, &'s Owner)> {
    let releases_at_once = desired.purpose.is_deletion() && desired.document.is_none();
    let is_needed = !releases_at_once && !snapshot.shows_foreign;
    snapshot
        .members()
        .filter(move |(machine, _)| is_needed && is_running(machine))
}

/// Runs the port checks and the `is_ready` hook, for all members at once.
pub(crate) async fn check_members(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
) -> CheckResults {
    let checks = members_to_check(desired, snapshot).map(async |(machine, owner)| {
        let port = desired
            .pool_template(owner)
            .and_then(|template| template.ready.port);
        let failure = run_ready_checks(ctx, &to_node_status(snapshot, machine, owner), port).await;
        (machine.system_id.clone(), failure)
    });
    let results: CheckResults = join_all(checks.collect::<Vec<_>>())
        .await
        .into_iter()
        .collect();

    let has_port = desired
        .templates
        .values()
        .any(|template| template.ready.port.is_some());
    if !results.is_empty() && (has_port || ctx.hooks.is_registered(Hook::IsReady)) {
        let have_results = results
            .values()
            .flatten()
            .all(|(outcome, _)| *outcome != CheckOutcome::Unknown);
        tracing::trace!(
            ready_checks_have_results = have_results,
            "ready checks ended"
        );
    }
    results
}

/// Combines the results with the Nodes' conditions. The snapshot may be newer than the results.
pub(crate) fn record_check_results(
    desired: &DesiredState,
    snapshot: &mut Snapshot,
    mut results: CheckResults,
) {
    let unready = members_to_check(desired, snapshot).filter_map(|(machine, _)| {
        let id = &machine.system_id;
        let node_failure = || {
            Some((
                CheckOutcome::Failed,
                snapshot.workers.as_ref()?.not_ready_reason(machine)?,
            ))
        };

        let (outcome, reason) = match results.remove(id) {
            None => (
                CheckOutcome::Pending,
                "ready checks have not run yet".to_owned(),
            ),
            Some(Some(unknown @ (CheckOutcome::Unknown, _))) => node_failure().unwrap_or(unknown),
            Some(failure) => failure.or_else(node_failure)?,
        };
        Some((id.clone(), Unready::new(outcome, reason, snapshot.at_ms)))
    });

    snapshot.unready = unready.collect();
    snapshot.has_ready_results = true;
}

/// Runs the port check and the `is_ready` hook. Returns the reason if either fails.
async fn run_ready_checks(
    ctx: &Context,
    machine: &ObservedNode,
    port: Option<u32>,
) -> Option<(CheckOutcome, String)> {
    if let Some(port) = port {
        match is_port_open(machine, port).await {
            Ok(true) => {}
            Ok(false) => {
                let addresses = machine.addresses.join(", ");
                return Some((
                    CheckOutcome::Failed,
                    format!("port {port} is unreachable on {addresses}"),
                ));
            }
            Err(error) => {
                return Some((
                    CheckOutcome::Unknown,
                    format!("cannot check port {port}: {error}"),
                ));
            }
        }
    }

    match ctx.hooks.call(Hook::IsReady, machine).await {
        Ok(true) => None,
        Ok(false) => Some((
            CheckOutcome::Failed,
            "the `is_ready` hook returned false".to_owned(),
        )),
        Err(error) => Some((
            CheckOutcome::Unknown,
            format!("the `is_ready` hook failed: {}", error.message()),
        )),
    }
}

/// Fails if this process cannot open a socket, for example because it has no file descriptors left.
async fn is_port_open(machine: &ObservedNode, port: u32) -> std::io::Result<bool> {
    let port = u16::try_from(port).unwrap_or_default();
    if let Some(host) = simulated_host::current() {
        return Ok(machine
            .addresses
            .iter()
            .any(|address| host.is_port_open(address, port)));
    }

    let mut attempts = Vec::new();
    let mut local_error = None;
    for address in machine
        .addresses
        .iter()
        .filter_map(|address| address.parse::<IpAddr>().ok())
    {
        let socket = match address {
            IpAddr::V4(_) => TcpSocket::new_v4(),
            IpAddr::V6(_) => TcpSocket::new_v6(),
        };
        match socket {
            Ok(socket) => attempts.push(Box::pin(socket.connect((address, port).into()))),
            Err(error) => local_error = Some(error),
        }
    }
    if attempts.is_empty() {
        return local_error.map_or(Ok(false), Err);
    }

    let _hold = Hold::current();
    let connected = tokio::time::timeout(PORT_TIMEOUT, select_ok(attempts)).await;
    Ok(matches!(connected, Ok(Ok(_))))
}

pub(crate) fn has_readiness_check(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    system_id: &str,
) -> bool {
    let owner = snapshot.owners.get(system_id);
    let template = owner.and_then(|owner| desired.pool_template(owner));
    let has_port = template.is_some_and(|template| template.ready.port.is_some());
    has_port || snapshot.workers.is_some() || ctx.hooks.is_registered(Hook::IsReady)
}
