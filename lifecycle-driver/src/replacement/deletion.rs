//! The rule that a node's deletion counts only once the node has begun to leave.
//!
//! No source confirms that Palette's API deletes a MAAS node, so an accepted request is no evidence.

use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind, Suggestion};

use crate::ObservedNode;

/// The time after an accepted request within which a node must begin to leave, and its machine's release must start.
pub(crate) const LEAVE_WITHIN_MS: Millis = 15 * 60_000;

/// Whether the node with this UID is being deleted, or is gone.
pub(crate) fn has_begun_to_leave(uid: &str, nodes: &[ObservedNode]) -> bool {
    nodes
        .iter()
        .all(|node| node.uid != uid || node.is_deleting())
}

/// Whether the back end has rejected a deletion, so that the request has had no effect.
pub(crate) fn is_refusal(error: &Error) -> bool {
    matches!(error.status(), Some(400..=407 | 409..=428 | 501))
}

/// Returns the error for a node that has stayed. Without a `refusal`, the back end has accepted the request.
pub(crate) fn node_stays_error(node: &str, refusal: Option<&Error>) -> Error {
    let minutes = LEAVE_WITHIN_MS / 60_000;
    let error = match refusal {
        // The user lacks a role, which the refusal's own hint names.
        Some(refusal) if refusal.kind() == ErrorKind::Forbidden && refusal.hint().is_some() => {
            return refusal.clone();
        }
        Some(refusal) => Error::new(
            refusal.kind(),
            format!("the deletion of node {node} was refused"),
        )
        .with_evidence("cause", refusal.message()),
        None => Error::new(
            ErrorKind::FailedState,
            format!(
                "node {node} has not begun to leave {minutes} minutes after its deletion was accepted"
            ),
        ),
    };
    let list = Suggestion::kubectl(["get", "machines", "--all-namespaces"]);
    let delete = Suggestion::kubectl(["delete", "machine", "--namespace", "NAMESPACE", "NAME"]);
    error.with_hint(format!(
        "find the node's `Machine` with `{list}`, and delete it with `{delete}`; for Palette, use the cluster's admin kubeconfig"
    ))
}

/// Returns the error for a node whose record is gone although its machine is still in use.
pub(super) fn machine_stays_error(node: &str, hostname: &str) -> Error {
    let message =
        format!("node {node} is no longer listed, but its machine {hostname} is still Deployed");
    let list = Suggestion::kubectl(["get", "machines", "--all-namespaces"]);
    Error::new(ErrorKind::FailedState, message).with_hint(format!(
        "if `{list}` still shows the node's `Machine`, delete that; otherwise release the machine in MAAS"
    ))
}
