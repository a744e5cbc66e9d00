//! Tells a node's hidden machine from a deleted one.

use maas_client::Client;
use sdk_transport::Error;

use super::{ObservedNode, Status};
use crate::inventory::visibility::sees_all_machines;

/// Returns the names of the nodes whose machines MAAS hides. `allocated` are the nodes that have a machine.
///
/// Sends no request if `status` lists all their machines, or if the previous poll has found hidden ones.
pub(crate) async fn find_hidden_machines(
    maas: &Client,
    allocated: impl Iterator<Item = &ObservedNode>,
    status: &Status,
    previous: &Status,
) -> Result<Vec<String>, Error> {
    let unlisted = status.nodes_without_listed_machine(allocated);
    let is_limited_key = !previous.unknown_machines.is_empty();
    if unlisted.is_empty() || (!is_limited_key && sees_all_machines(maas).await?) {
        return Ok(Vec::new());
    }
    Ok(unlisted)
}
