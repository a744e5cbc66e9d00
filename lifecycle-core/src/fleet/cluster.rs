//! The rules' view of a cluster or gateway and its pools.
use crate::prelude::*;
use crate::{ClusterObs, ClusterSpec, Machine, Millis, PoolSpec, Repave};

use crate::fleet::etcd::{EtcdState, NodeContext};
use crate::fleet::evidence::{ObservationSource, UntrustedSource};
use crate::fleet::lookup::id_prefix;
use crate::fleet::{NodeView, Pool};

/// A cluster, or a gateway treated as a cluster.
pub(crate) struct Cluster<'a> {
    /// Index of the cluster in the fleet.
    pub(crate) number: usize,
    pub(crate) id: &'a str,
    pub(crate) spec: &'a ClusterSpec,
    pub(crate) is_pcg: bool,
    pub(crate) record: &'a ClusterObs,
    pub(crate) etcd: EtcdState<'a>,
    /// The control plane first, then the workers by name.
    pub(crate) pools: Vec<Pool<'a>>,
    /// The cluster's machines, sorted by system ID.
    pub(crate) machines: Vec<&'a Machine>,
    /// Whether every machine of the cluster has a node.
    pub(crate) all_used: bool,
    /// Machines of nodes in pools that a gateway's spec does not name. They are neither planned nor released.
    pub(crate) unplanned: Vec<&'a str>,
    /// Node names that appear in machine owners or pending actions, and perhaps nowhere else.
    pub(crate) named: Vec<&'a str>,
    /// Whether the cluster has a pending action.
    pub(crate) has_pending: bool,
    /// Whether the observed record belongs to an earlier cluster of this name.
    pub(crate) is_new: bool,
    /// Machines that an earlier cluster of this name orphaned. They are never changed.
    pub(crate) left: Vec<&'a Machine>,
    /// Sources that are unread or too incomplete to trust.
    pub(crate) doubts: Vec<UntrustedSource>,
    /// Whether an operator has confirmed that the missing objects are really gone.
    pub(crate) is_confirmed: bool,
    pub(crate) provisioned_ms: Option<Millis>,
    /// The first error in the cluster's spec.
    pub(crate) invalid: Option<crate::Finding>,
    pub(crate) is_palette: bool,
}

impl<'a> Cluster<'a> {
    pub(crate) fn control_plane_pool(&self) -> Option<&Pool<'a>> {
        self.pools.first().filter(|p| p.is_cp)
    }

    pub(crate) fn workers(&self) -> &[Pool<'a>] {
        if self.control_plane_pool().is_some() {
            &self.pools[1..]
        } else {
            &self.pools
        }
    }

    pub(crate) fn pool(&self, id: &str) -> Option<&Pool<'a>> {
        let (first, others) = self.pools.split_first()?;
        if first.spec.id == id {
            return Some(first);
        }
        let prefix = id_prefix(id);
        let at = others.binary_search_by(|p| {
            p.id_prefix
                .cmp(&prefix)
                .then_with(|| p.spec.id.as_str().cmp(id))
        });
        others.get(at.ok()?)
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = &NodeView<'a>> {
        self.pools.iter().flat_map(|p| &p.nodes)
    }

    /// If two pools have a node with the same ID, the first pool's node counts.
    pub(crate) fn nodes_by_id(&self) -> BTreeMap<&'a str, &NodeView<'a>> {
        let nodes = self.pools.iter().rev().flat_map(|pool| &pool.nodes);
        nodes.map(|node| (node.id, node)).collect()
    }

    pub(crate) fn node_context<'c>(&'c self, pool: &'c Pool<'a>) -> NodeContext<'c> {
        NodeContext {
            cluster: self.id,
            pool: pool.spec,
            is_cp: pool.is_cp,
            etcd: self.etcd.kind,
            view: self.etcd.view,
        }
    }

    /// Returns whether a change to this pool is waiting for approval.
    pub(crate) fn awaits_approval(&self, pool: &Pool<'_>) -> bool {
        let approved = pool.spec.approved_revision.as_ref();
        let is_changed = approved.is_some_and(|r| *r != pool.spec.revision);
        pool.target.is_none() || (is_changed && self.spec.repave == Repave::Pending)
    }

    pub(crate) fn subnet_for_pool<'p>(&'p self, pool: &'p PoolSpec) -> Option<&'p str> {
        pool.subnet
            .as_deref()
            .or(self.spec.network.subnet.as_deref())
    }

    /// Returns whether the machine or node list is too incomplete to plan with.
    pub(crate) fn is_observation_incomplete(&self) -> bool {
        self.doubts
            .iter()
            .any(|d| d.source != ObservationSource::Etcd)
    }

    /// Returns whether provisioning has started.
    pub(crate) fn has_started_provisioning(&self) -> bool {
        self.record.initialized
            || self.has_pending
            || self.provisioned_ms.is_some()
            || !self.machines.is_empty()
            || self.nodes().next().is_some()
    }
}
