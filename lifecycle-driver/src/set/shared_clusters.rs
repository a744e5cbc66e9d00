//! Finds the documents that drain the same Kubernetes cluster: machine pools of workers, and the cluster that they join.

use std::collections::BTreeSet;

use super::schedule::{Footprint, Lock};
use crate::any::{AnyDocument, AnyDriver, DocumentKind};
use crate::kubernetes::ApiServer;
use crate::pools::context::desired_state::load_kubernetes_client;

/// A document or a named resource that may drain nodes.
pub(super) struct Drainer<'a> {
    pub(super) index: usize,
    pub(super) name: &'a str,
    pub(super) kind: DocumentKind,
    pub(super) document: Option<&'a AnyDocument>,
    pub(super) driver: &'a AnyDriver,
}

impl Drainer<'_> {
    fn joined_cluster(&self) -> Option<ApiServer> {
        load_kubernetes_client(&self.document?.pools().ok()?).ok()?
    }

    async fn own_cluster(&self) -> Option<ApiServer> {
        let kubeconfig = self.driver.kubeconfig(self.name).await.ok()?;
        ApiServer::from_kubeconfig_text(self.name, kubeconfig.expose()).ok()
    }
}

fn to_locks(server: ApiServer) -> BTreeSet<Lock> {
    server
        .identities
        .into_iter()
        .map(Lock::Kubernetes)
        .collect()
}

/// Reads the kubeconfigs of the clusters only if machine pools drain a cluster too.
pub(super) async fn lock_drained_clusters(footprints: &mut [Footprint], drainers: &[Drainer<'_>]) {
    let mut joined = BTreeSet::new();
    for pools in drainers {
        let locks = pools.joined_cluster().map(to_locks).unwrap_or_default();
        joined.extend(locks.iter().cloned());
        footprints[pools.index].locks.extend(locks);
    }
    if joined.is_empty() {
        return;
    }

    for cluster in drainers
        .iter()
        .filter(|drainer| drainer.kind == DocumentKind::Cluster)
    {
        // A cluster whose kubeconfig cannot be read could be any of them.
        let own = cluster
            .own_cluster()
            .await
            .map_or_else(|| joined.clone(), to_locks);
        footprints[cluster.index]
            .locks
            .extend(own.intersection(&joined).cloned());
    }
}
