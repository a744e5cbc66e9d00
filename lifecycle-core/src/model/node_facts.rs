//! Facts about a node that only the engine's caller can know.

use crate::Tri;
use crate::prelude::*;

/// Facts about a node that only the caller can know. Each is optional, and has no effect by default.
#[data(Copy, Default, Eq)]
#[non_exhaustive]
pub struct NodeFacts {
    /// Whether another operation has claimed the node and has not begun its work. No drain starts in the pool until the
    /// claim ends.
    #[or_default]
    pub claimed: bool,
    /// Whether the caller is changing the node in this iteration, so that the observation is about to be out of date.
    /// Every action on the node's machine waits.
    #[or_default]
    pub changing: bool,
    /// Whether the hook that puts the node into service is running. The node's release waits for it.
    #[or_default]
    pub hook_running: bool,
    /// Whether a healthy node lacks only that hook, and the hook has not failed. The node's drain waits for it, unless
    /// `must_go` is set.
    #[or_default]
    pub hook_due: bool,
    /// Whether the machine must not be released, even if its cluster is being deleted.
    #[or_default]
    pub release_held: bool,
    /// Whether the machine is in the status Failed testing after the caller's own tests. The engine then releases it if
    /// `must_go` is set or its pool is being removed.
    #[or_default]
    pub failed_tests: bool,
    /// Whether pods may be running on the node. It is then drained before any release, even if it has not joined.
    #[or_default]
    pub has_workloads: bool,
    /// Whether no pod runs on the node. Otherwise, a Ready node that has not joined is drained before its release.
    #[or_default]
    pub is_empty: bool,
    /// Whether an operator has cordoned the node, so that it stays cordoned if the engine cancels its own drain.
    #[or_default]
    pub cordoned_by_operator: bool,
    /// Whether the node is a successor on which Kubernetes schedules no pods. It does not count as available, and even if
    /// it is cordoned, it does not lower the number of nodes that must stay available.
    #[or_default]
    pub unusable: bool,
    /// Whether a power-on boots the installed system. If true, a node that loses power before it has joined is powered
    /// on. If false, the node cannot recover, so it opens no circuit breaker in a cluster that has been resumed.
    #[or_default]
    pub can_boot: Tri,
}
