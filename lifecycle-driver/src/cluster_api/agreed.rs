//! What an operation would have Cluster API take and give back, to be agreed to.

use lifecycle_core::spec::ClusterDocument;
use sdk_transport::{Error, ErrorKind};

use super::ClusterApiDriver;
use super::object::Object;
use super::observed::{Observed, pool_of};
use super::stages::Work;
use crate::plan::agreement::{Agreement, Place};
use crate::plan::limits::PoolSize;
use crate::problem::tolerate;
use crate::{NodeSeen, ResourceKind};

impl ClusterApiDriver {
    /// The management cluster is known by the namespace that every cluster has from its beginning; where this key may not look at that, by its address.
    pub(super) async fn place(&self) -> Result<Place, Error> {
        let path = "/api/v1/namespaces/kube-system";
        let found = self.api.get::<Object>("kubernetes.get", path).await;
        let found = tolerate(&[ErrorKind::Forbidden, ErrorKind::NotFound], found)?;
        let uid = found.as_ref().map_or(self.api.address(), Object::uid);
        Ok(Place {
            management_cluster: Some(format!("{uid}/{}", self.namespace)),
            ..Place::for_maas(&self.maas)
        })
    }
}

impl Work {
    /// The pools as Cluster API was asked to have them.
    pub(super) fn pools_now(&self, document: &ClusterDocument) -> Vec<PoolSize> {
        let (plan, replaced) = (document.plan(), self.replaced());
        let owners = self.seen.owners().map(|owner| {
            let name = pool_of(owner).to_owned();
            PoolSize {
                current: owner.size(),
                desired: plan.pool(&name).map_or(0, |it| it.size),
                is_replaced: replaced.contains(&*name),
                name,
            }
        });
        owners.collect()
    }

    /// What makes the cluster as described takes and costs.
    pub(super) fn needed(&self, document: &ClusterDocument, place: Place) -> Agreement {
        let mut needed = Agreement::for_apply(document, place);
        needed.uid = self.seen.cluster.as_ref().map(|it| it.uid().to_owned());
        let nodes = self.seen.in_use();
        let outdated = self.seen.outdated();
        let goes = |node: &NodeSeen| self.replaces(node) || outdated.contains(&node.name);
        let plan = document.plan();
        for pool in plan.pools() {
            let of_pool = nodes.iter().filter(|node| node.pool == pool.id);
            needed.add_pool(&pool.id, of_pool, goes, pool.size);
        }
        needed.add_lost_nodes(nodes.iter().filter(|node| plan.pool(&node.pool).is_none()));
        needed.seal()
    }
}

impl Observed {
    /// The nodes that have a machine.
    pub(super) fn in_use(&self) -> Vec<NodeSeen> {
        let mut nodes = self.nodes();
        nodes.retain(|node| self.has_machine(&node.uid));
        nodes
    }

    /// What the deletion of the cluster costs.
    pub(super) fn needed_to_delete(&self, name: &str, cluster: &Object, place: Place) -> Agreement {
        let mut needed = Agreement::for_delete(ResourceKind::Cluster, name, cluster.uid(), place);
        needed.add_lost_nodes(&self.in_use());
        needed.seal()
    }
}
