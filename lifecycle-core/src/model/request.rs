//! Requests that change the desired state.
use crate::prelude::*;
use crate::{ClusterSpec, Id, MachineSet, PcgSpec, Rev, Role, Version};

/// A request to change the desired state, such as creating, updating or deleting a cluster.
///
/// Pass it to [`preview`](crate::preview()) to simulate it, or to [`admit`](crate::admit()) to validate it and get the
/// new desired state.
#[data(Eq)]
#[serde(tag = "kind", rename_all = "snake_case", deny_unknown_fields)]
pub enum Request {
    /// Create a cluster.
    Create {
        /// Spec of the cluster to create.
        cluster: Box<ClusterSpec>,
        /// If there are too few machines, queue the cluster instead of rejecting the request. Default: `false`.
        #[or_default]
        queue_if_short: bool,
    },
    /// Replace the spec of an existing cluster.
    Update {
        /// The cluster's complete new spec.
        cluster: Box<ClusterSpec>,
    },
    /// Delete a provisioned cluster.
    Delete {
        /// Name of the cluster to delete.
        id: Id,
        /// Role of the user who makes the request.
        actor_role: Role,
    },
    /// Cancel the provisioning of a cluster, and release all of its machines.
    Abort {
        /// Name of the cluster to abort.
        id: Id,
        /// Role of the user who makes the request.
        actor_role: Role,
    },
    /// Mark a cluster as deleted without releasing its remaining machines. Allowed after it has been Deleting or
    /// Aborting for 15 minutes.
    ForceDelete {
        /// Name of the cluster to force-delete.
        id: Id,
        /// Role of the user who makes the request. Must be a tenant admin or project admin.
        actor_role: Role,
        /// Free-text reason for the force delete.
        #[or_default]
        reason: String,
    },
    /// Pause a cluster, so that no nodes are created, replaced or removed.
    Pause {
        /// Name of the cluster to pause.
        id: Id,
    },
    /// Resume a paused cluster, and restart any suspended rolling update.
    Resume {
        /// Name of the cluster to resume.
        id: Id,
        /// Restart only the suspended rolling update of this pool. Default: all pools.
        pool: Option<Id>,
    },
    /// Approve a pending repave, which is a change that replaces nodes.
    ApproveRepave {
        /// Name of the cluster that has the pending repave.
        id: Id,
    },
    /// Reject a pending repave, so that the nodes stay at the last approved revision.
    RevertRepave {
        /// Name of the cluster that has the pending repave.
        id: Id,
    },
    /// Put machines into maintenance. The engine drains their nodes, and skips them until the maintenance ends.
    BeginMaintenance {
        /// The machines to put into maintenance.
        machines: MachineSet,
    },
    /// End the maintenance of machines, which returns their nodes to service.
    EndMaintenance {
        /// The machines to return to service. Must equal the set that began the maintenance.
        machines: MachineSet,
    },
    /// Confirm that a node is powered off when its BMC cannot report that. The engine can then delete the Node object.
    ConfirmOff {
        /// Name of the node's cluster.
        id: Id,
        /// Name of the node that is powered off.
        node: Id,
    },
    /// Create a Private Cloud Gateway.
    CreatePcg {
        /// Spec of the gateway to create.
        pcg: Box<PcgSpec>,
    },
    /// Scale a gateway from 1 node to 3 nodes.
    ResizePcg {
        /// Name of the gateway to resize.
        id: Id,
        /// New number of gateway nodes.
        size: u32,
    },
    /// Upgrade a gateway by replacing its nodes.
    UpgradePcg {
        /// Name of the gateway to upgrade.
        id: Id,
        /// Revision (configuration hash) of the new nodes.
        revision: Rev,
        /// Kubernetes version of the new nodes. Default: the current version.
        k8s_version: Option<Version>,
    },
    /// Delete a gateway. All clusters that use it must be deleted first.
    DeletePcg {
        /// Name of the gateway to delete.
        id: Id,
    },
}

impl Request {
    /// Builds a request to create a cluster. The request is rejected if there are too few machines.
    ///
    /// ```
    /// # mod palette_maas { pub use lifecycle_core as lifecycle; }
    /// use palette_maas::lifecycle::{ClusterSpec, PoolSpec, Request, Role};
    ///
    /// let cluster = ClusterSpec::new("edge").control_plane(PoolSpec::control_plane("cp", 1));
    /// assert_eq!(Request::create(cluster).subject(), "edge");
    /// assert_eq!(Request::delete("edge", Role::ProjectAdmin).subject(), "edge");
    /// ```
    #[must_use]
    pub fn create(cluster: ClusterSpec) -> Self {
        Self::Create {
            cluster: Box::new(cluster),
            queue_if_short: false,
        }
    }

    /// Builds a request to create a cluster. If there are too few machines, the cluster waits in a queue.
    #[must_use]
    pub fn create_or_queue(cluster: ClusterSpec) -> Self {
        Self::Create {
            cluster: Box::new(cluster),
            queue_if_short: true,
        }
    }

    /// Builds a request to replace the spec of an existing cluster.
    #[must_use]
    pub fn update(cluster: ClusterSpec) -> Self {
        let cluster = Box::new(cluster);
        Self::Update { cluster }
    }

    /// Builds a request to delete a provisioned cluster.
    pub fn delete(id: impl Into<Id>, actor_role: Role) -> Self {
        let id = id.into();
        Self::Delete { id, actor_role }
    }

    /// Builds a request to cancel the provisioning of a cluster and release its machines.
    pub fn abort(id: impl Into<Id>, actor_role: Role) -> Self {
        let id = id.into();
        Self::Abort { id, actor_role }
    }

    /// Builds a request to force-delete a cluster whose deletion is stuck. Its remaining machines are not released.
    pub fn force_delete(id: impl Into<Id>, actor_role: Role, reason: impl Into<String>) -> Self {
        Self::ForceDelete {
            id: id.into(),
            actor_role,
            reason: reason.into(),
        }
    }

    /// Builds a request to pause a cluster, so that no nodes are created, replaced or removed.
    pub fn pause(id: impl Into<Id>) -> Self {
        Self::Pause { id: id.into() }
    }

    /// Builds a request to resume a cluster and all of its pools.
    pub fn resume(id: impl Into<Id>) -> Self {
        let id = id.into();
        Self::Resume { id, pool: None }
    }

    /// Builds a request to approve a pending repave, which is a change that replaces nodes.
    pub fn approve_repave(id: impl Into<Id>) -> Self {
        Self::ApproveRepave { id: id.into() }
    }

    /// Builds a request to reject a pending repave.
    pub fn revert_repave(id: impl Into<Id>) -> Self {
        Self::RevertRepave { id: id.into() }
    }

    /// Builds a request to create a Private Cloud Gateway.
    #[must_use]
    pub fn create_pcg(pcg: PcgSpec) -> Self {
        let pcg = Box::new(pcg);
        Self::CreatePcg { pcg }
    }

    /// Builds a request to change the number of gateway nodes.
    pub fn resize_pcg(id: impl Into<Id>, size: u32) -> Self {
        let id = id.into();
        Self::ResizePcg { id, size }
    }

    /// Builds a request to delete a gateway. All clusters that use it must be deleted first.
    pub fn delete_pcg(id: impl Into<Id>) -> Self {
        Self::DeletePcg { id: id.into() }
    }

    /// Returns the name of the cluster or gateway that the request targets, or an empty string for a maintenance
    /// request.
    #[must_use]
    pub fn subject(&self) -> &str {
        match self {
            Self::Create { cluster, .. } | Self::Update { cluster } => &cluster.id,
            Self::CreatePcg { pcg } => &pcg.id,
            Self::BeginMaintenance { .. } | Self::EndMaintenance { .. } => "",
            Self::Delete { id, .. }
            | Self::Abort { id, .. }
            | Self::ForceDelete { id, .. }
            | Self::Pause { id }
            | Self::Resume { id, .. }
            | Self::ApproveRepave { id }
            | Self::RevertRepave { id }
            | Self::ConfirmOff { id, .. }
            | Self::ResizePcg { id, .. }
            | Self::UpgradePcg { id, .. }
            | Self::DeletePcg { id } => id,
        }
    }
}
