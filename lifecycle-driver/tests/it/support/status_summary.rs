//! Short forms of a status, for assertions.

use lifecycle_driver::Status;

/// Returns `hostname: state` for each machine that is unhealthy, in repair or stuck.
pub(crate) fn repair_states(status: &Status) -> Vec<String> {
    let repairs = status.repairs.iter();
    repairs
        .map(|it| format!("{}: {}", it.name, it.state))
        .collect()
}

/// Returns the state of a node, or `None` if the status does not list it.
pub(crate) fn node_state<'a>(status: &'a Status, hostname: &str) -> Option<&'a str> {
    let node = status.nodes.iter().find(|node| node.name == hostname);
    node.map(|node| &*node.state)
}
