//! Reads which machines the clusters of a management cluster hold.

use std::collections::BTreeSet;

use futures_util::future::BoxFuture;
use sdk_transport::Error;

use super::context::{CLUSTER_NAME_LABEL, Context};
use super::object::{MAAS_MACHINE, Object};
use super::observe::{observe_cluster, pool_name};
use crate::holders::{Claim, ClaimSource, Claims, HolderKind};
use crate::region::OTHER_REGION;
use crate::status::node_machines::system_id_in_provider_id;

impl ClaimSource for super::ClusterApiDriver {
    fn add_claims<'a>(&'a self, claims: &'a mut Claims) -> BoxFuture<'a, ()> {
        Box::pin(add_machine_claims(&self.context, claims))
    }
}

async fn add_machine_claims(context: &Context, claims: &mut Claims) {
    let (machines, error) = list_maas_machines(context).await;
    claims.ok_or_warn(
        "the MaasMachines in all namespaces of the management cluster",
        error.map_or(Ok(()), Err),
    );

    let mut in_other_regions = BTreeSet::new();
    let clusters: BTreeSet<_> = machines.iter().map(namespace_and_cluster).collect();
    for (namespace, cluster) in clusters {
        if is_in_other_region(context, namespace, cluster).await {
            in_other_regions.insert((namespace, cluster));
        }
    }

    for machine in &machines {
        let (namespace, cluster) = namespace_and_cluster(machine);
        if in_other_regions.contains(&(namespace, cluster)) {
            continue;
        }

        let claim = Claim::new(
            HolderKind::ClusterApiCluster,
            cluster,
            Some(pool_name(machine)),
        );
        let system_id =
            Some(machine.str_at("/spec/systemID")).filter(|system_id| !system_id.is_empty());
        let system_id =
            system_id.or_else(|| system_id_in_provider_id(machine.str_at("/spec/providerID")));
        claims
            .by_system_id
            .extend(system_id.map(|id| (id.to_owned(), claim)));
    }
}

pub(super) fn namespace_and_cluster(machine: &Object) -> (&str, &str) {
    let cluster = machine.label(CLUSTER_NAME_LABEL).unwrap_or_default();
    (machine.str_at("/metadata/namespace"), cluster)
}

/// A cluster that cannot be read keeps its claims, so that its machines are not reported as orphans.
async fn is_in_other_region(context: &Context, namespace: &str, cluster: &str) -> bool {
    let context = Context {
        namespace: namespace.to_owned(),
        ..context.clone()
    };
    let observed = Box::pin(observe_cluster(&context, cluster)).await;
    observed.is_err_and(|error| error.code() == OTHER_REGION)
}

/// Lists the MaasMachines of all namespaces. If that fails, returns those of the driver's namespace with the error.
pub(super) async fn list_maas_machines(context: &Context) -> (Vec<Object>, Option<Error>) {
    match context
        .api
        .list("kubernetes.list", &MAAS_MACHINE.all_namespaces_path(), "")
        .await
    {
        Ok(machines) => (machines, None),
        Err(error) => {
            let path = MAAS_MACHINE.api_path(&context.namespace);
            let machines = context.api.list("kubernetes.list", &path, "").await;
            (machines.unwrap_or_default(), Some(error))
        }
    }
}
