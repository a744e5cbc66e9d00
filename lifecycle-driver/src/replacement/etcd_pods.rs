//! Reads the health of etcd from its pods: Palette shows only the readiness of nodes, and Cluster API notices a crash late.

use std::collections::BTreeMap;
use std::time::Duration;

use sdk_transport::{Error, ErrorKind};

use crate::kubernetes::ApiServer;
use crate::kubernetes::core_v1::Pod;

/// A cluster's API server is often unreachable from where the driver runs, so the wait is that of one request.
const TIMEOUT: Duration = Duration::from_secs(30);
/// kubeadm names a static pod after its component and its node.
const POD_PREFIX: &str = "etcd-";

/// Returns whether the etcd pod on each node is ready, by the node's name without its domain.
pub(crate) async fn read_etcd_pods(
    name: &str,
    kubeconfig: &str,
) -> Result<BTreeMap<String, bool>, Error> {
    let server = ApiServer::from_kubeconfig_text(name, kubeconfig)?;
    let path = "/api/v1/namespaces/kube-system/pods";
    let listed = tokio::time::timeout(TIMEOUT, server.list::<Pod>("kubernetes.pods", path, ""));
    let silent = |_| Error::new(ErrorKind::Timeout, "the API server did not respond");
    let pods = listed.await.map_err(silent)??;

    let members = pods.iter().filter_map(|pod| {
        let mut owners = pod.metadata.owner_references.iter();
        owners.find(|owner| owner.kind == "Node")?;
        let node = pod.metadata.name.strip_prefix(POD_PREFIX)?;
        let mut conditions = pod.status.conditions.iter();
        let is_ready = conditions.any(|it| it.kind == "Ready" && it.status == "True");
        Some((node.split('.').next()?.to_lowercase(), is_ready))
    });
    let members: BTreeMap<_, _> = members.collect();
    if members.is_empty() {
        let message = "the cluster has no etcd pods";
        return Err(Error::new(ErrorKind::NotFound, message));
    }
    Ok(members)
}
