//! Sets and removes the driver's `out-of-service` taint.

use std::time::Duration;

use jiff::Timestamp;
use maas_client::PowerState;
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use crate::kubernetes::ApiServer;
use crate::kubernetes::core_v1::{Node, Taint};
use crate::pools::context::Context;
use crate::pools::context::error_codes::NOT_SERVICED;
use crate::pools::execute::guarded_requests::Guard;
use crate::pools::observe::nodes::fence::find_fenced;
use crate::pools::observe::nodes::workers::Workers;
use crate::pools::store::member::Member;
use crate::pools::store::node::fence_marker::{FENCED, Marker, has_foreign_taint};
use crate::problem::ignore_error_kinds;

/// A merge patch replaces all taints, so it fails whenever the Node has changed since it was read.
const MAX_CONFLICTS: usize = 5;
/// The client repeats a failed patch. After this time, the BMC must be asked again first.
const MAX_ANSWER_AGE: Duration = Duration::from_secs(5);

/// Taints a member's Node. The last request before each patch asks the BMC whether the machine is off.
pub(crate) async fn fence_node(
    ctx: &Context,
    workers: &Workers,
    machine: &Member,
) -> Result<(), Error> {
    let refused = |reason: &str| Err(Error::refused(NOT_SERVICED, reason.to_owned()));
    let Some(worker) = workers.by_machine.get(&machine.system_id) else {
        return refused("the machine's node is missing or uncertain");
    };

    for _ in 0..MAX_CONFLICTS {
        let handle = Guard::new(ctx).check_may_change(machine).await?;
        let node = match reload(&workers.api, &worker.node).await? {
            Some(node) if Marker::of(&node).is_some() => return Ok(()),
            Some(node) if !node.is_ready().is_true() && !has_foreign_taint(&node) => node,
            _ => return refused("the node is Ready, or another client has tainted or deleted it"),
        };

        let marker = Marker {
            at: Timestamp::from_second(ctx.clock.now().as_second()).unwrap_or_default(),
            boot_id: node.status.node_info.boot_id.clone(),
        };
        let taints = [node.spec.taints.clone(), vec![marker.taint()]].concat();

        if handle.query_power_state().await? != PowerState::Off {
            return refused("the BMC does not report that the machine is off");
        }
        let patched = tokio::time::timeout(
            MAX_ANSWER_AGE,
            patch(&workers.api, &node, &taints, Some(&marker)),
        )
        .await;
        if patched.unwrap_or(Ok(false))? {
            return Ok(());
        }
    }

    Err(conflict_error(&worker.node))
}

/// Removes the driver's taint from a member's Node, and leaves every other taint.
pub(crate) async fn unfence_node(workers: &Workers, system_id: &str) -> Result<(), Error> {
    let Some((observed, marker)) = find_fenced(workers, system_id) else {
        return Ok(());
    };
    let own = marker.taint();
    for _ in 0..MAX_CONFLICTS {
        let Some(node) = reload(&workers.api, observed)
            .await?
            .filter(|node| node.spec.taints.contains(&own))
        else {
            return Ok(());
        };
        let others: Vec<_> = node
            .spec
            .taints
            .iter()
            .filter(|taint| **taint != own)
            .cloned()
            .collect();
        if patch(&workers.api, &node, &others, None).await? {
            return Ok(());
        }
    }
    Err(conflict_error(observed))
}

async fn reload(api: &ApiServer, node: &Node) -> Result<Option<Node>, Error> {
    Ok(api
        .find_node(&node.metadata.name)
        .await?
        .filter(|current| current.metadata.uid == node.metadata.uid))
}

/// Writes the taints and the marker together. Returns false if the Node has changed since it was read.
async fn patch(
    api: &ApiServer,
    node: &Node,
    taints: &[Taint],
    marker: Option<&Marker>,
) -> Result<bool, Error> {
    let marker = marker.map(|marker| json!(marker).to_string());
    let patch = node.unless_modified(
        json!({"metadata": {"annotations": {FENCED: marker}}, "spec": {"taints": taints}}),
    );
    Ok(ignore_error_kinds(
        &[ErrorKind::StateConflict],
        api.patch_node(node, &patch).await,
    )?
    .is_some())
}

fn conflict_error(node: &Node) -> Error {
    Error::new(
        ErrorKind::StateConflict,
        format!(
            "cannot change the taints of node {}: it keeps changing, or the API server is slow",
            node.metadata.name
        ),
    )
}
