//! Reads which machines the clusters of a management cluster hold.

use futures_util::future::BoxFuture;

use super::context::{CLUSTER_NAME_LABEL, Context};
use super::object::{MAAS_MACHINE, Object};
use super::observe::pool_name;
use crate::holders::{Claim, ClaimSource, Claims, HolderKind};
use crate::status::node_machines::system_id_in_provider_id;

impl ClaimSource for super::ClusterApiDriver {
    fn add_claims<'a>(&'a self, claims: &'a mut Claims) -> BoxFuture<'a, ()> {
        Box::pin(add_machine_claims(&self.context, claims))
    }
}

async fn add_machine_claims(context: &Context, claims: &mut Claims) {
    let all = context
        .api
        .list("kubernetes.list", &MAAS_MACHINE.all_namespaces_path(), "")
        .await;
    let machines: Vec<Object> = match claims.ok_or_warn(
        "the MaasMachines in all namespaces of the management cluster",
        all,
    ) {
        Some(machines) => machines,
        // The user may be limited to one namespace.
        None => context
            .api
            .list(
                "kubernetes.list",
                &MAAS_MACHINE.api_path(&context.namespace),
                "",
            )
            .await
            .unwrap_or_default(),
    };
    for machine in &machines {
        let cluster = machine.label(CLUSTER_NAME_LABEL).unwrap_or_default();
        let claim = Claim::new(
            HolderKind::ClusterApiCluster,
            cluster,
            Some(pool_name(machine)),
        );
        let system_id = Some(machine.str_at("/spec/systemID")).filter(|it| !it.is_empty());
        let system_id =
            system_id.or_else(|| system_id_in_provider_id(machine.str_at("/spec/providerID")));
        claims
            .by_system_id
            .extend(system_id.map(|id| (id.to_owned(), claim)));
    }
}
