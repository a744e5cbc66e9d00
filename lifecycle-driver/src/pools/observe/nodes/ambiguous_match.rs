//! A member that may run any of several Kubernetes Nodes.

use lifecycle_core::arg;
use sdk_transport::Error;

use crate::Problem;
use crate::kubernetes::core_v1::Node;
use crate::pools::context::error_codes::{LEFT_ALONE, NOT_SERVICED};
use crate::pools::store::member::Member;

/// The Nodes that may run on one member.
pub(crate) struct Ambiguity {
    hostname: String,
    system_id: String,
    pub(crate) candidates: Vec<Node>,
    /// Whether the member counts as available, so that it does not delay changes to other members.
    pub(crate) is_serving: bool,
}

impl Ambiguity {
    pub(crate) fn new(machine: &Member, candidates: &[&Node]) -> Self {
        let mut candidates: Vec<_> = candidates.iter().copied().cloned().collect();
        candidates.sort_unstable_by(|a, b| a.metadata.name.cmp(&b.metadata.name));
        Self {
            hostname: machine.hostname.clone(),
            system_id: machine.system_id.clone(),
            is_serving: machine.joined.is_set()
                && candidates.iter().any(|node| node.is_ready().is_true()),
            candidates,
        }
    }

    /// Describes the machine, in words that can follow "it is".
    pub(crate) fn state(&self) -> String {
        let plural = if self.candidates.len() == 1 { "" } else { "s" };
        let names = self
            .candidates
            .iter()
            .map(|node| &*node.metadata.name)
            .collect::<Vec<_>>()
            .join(", ");
        format!("ambiguously matched to Kubernetes node{plural} {names}")
    }

    pub(crate) fn reason(&self) -> String {
        format!("it is {}", self.state())
    }

    pub(crate) fn hint(&self) -> String {
        let hostname = &self.hostname;
        let system_id = &self.system_id;
        format!(
            "delete stale nodes with `kubectl delete node`, or give only the node of {hostname} the provider ID maas:///ZONE/{system_id}"
        )
    }

    pub(crate) fn to_error(&self) -> Error {
        let message = format!("cannot drain {}: {}", self.hostname, self.reason());
        Error::refused(NOT_SERVICED, message).with_hint(self.hint())
    }

    pub(crate) fn to_warning(&self) -> Problem {
        let hostname = &*self.hostname;
        let reason = self.reason();
        let message = format!("{hostname} will not be drained, restarted or released: {reason}");
        let warning = Problem::warning(LEFT_ALONE, message).hint(self.hint());
        warning
            .with_arg(arg::MACHINE, hostname)
            .with_arg(arg::REASON, reason)
    }
}
