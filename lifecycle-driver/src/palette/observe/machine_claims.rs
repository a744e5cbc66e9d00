//! Reads which machines the clusters and gateways of a Palette tenant hold.

use futures_util::future::BoxFuture;
use futures_util::{FutureExt, StreamExt, stream};
use palette_client::{Client, ClusterFilter, ClusterState, ClusterSummary};
use sdk_transport::Error;

use super::inventory::list_gateways;
use super::nodes::list_pool_nodes;
use super::project::project_uid_and_name;
use super::region::check_region;
use crate::ObservedNode;
use crate::holders::{ClaimSource, Claims, DeletedClusterRecord, HolderKind, ListedCluster};
use crate::palette::context::Context;
use crate::region::OTHER_REGION;

/// The client still keeps to the rate limits of Palette.
const CLUSTERS_AT_ONCE: usize = 10;

impl ClaimSource for crate::palette::Driver {
    fn add_claims<'a>(&'a self, claims: &'a mut Claims) -> BoxFuture<'a, ()> {
        Box::pin(add_machine_claims(&self.context, claims))
    }
}

async fn add_machine_claims(context: &Context, claims: &mut Claims) {
    let palette = &context.palette;
    let tenant = palette.tenant();
    let clusters = match claims.ok_or_warn(
        "the clusters of all Palette projects",
        list_clusters(&tenant, Clusters::Existing).await,
    ) {
        Some(clusters) => clusters,
        // The API key may be limited to one project.
        None => match list_clusters(palette, Clusters::Existing).await {
            Ok(clusters) => clusters,
            Err(_) => return,
        },
    };

    let mut holders = Vec::new();
    for cluster in clusters {
        let scope = project_uid_and_name(&cluster)
            .map_or_else(|| tenant.clone(), |(uid, _)| palette.project(uid));
        holders.push((
            HolderKind::PaletteCluster,
            cluster.metadata.name,
            scope,
            cluster.metadata.uid,
        ));
    }
    for gateway in claims
        .ok_or_warn("the gateways in Palette", list_gateways(palette).await)
        .unwrap_or_default()
    {
        holders.push((
            HolderKind::Gateway,
            gateway.metadata.name,
            tenant.clone(),
            gateway.spec.spectro_cluster_uid,
        ));
    }
    holders.retain(|(.., uid)| !uid.is_empty());

    let reads = holders
        .iter()
        .map(|(.., scope, uid)| list_local_nodes(context, scope, uid).boxed());
    let reads: Vec<_> = reads.collect();
    let listed: Vec<_> = stream::iter(reads)
        .buffered(CLUSTERS_AT_ONCE)
        .collect()
        .await;
    for ((kind, name, ..), nodes) in holders.into_iter().zip(listed) {
        let nodes = claims.ok_or_warn(&format!("the nodes of {kind} \"{name}\""), nodes);
        claims
            .clusters
            .extend(nodes.map(|nodes| ListedCluster { kind, name, nodes }));
    }

    let deleted = claims.ok_or_warn(
        "the deleted clusters in Palette",
        list_clusters(&tenant, Clusters::Deleted).await,
    );
    claims
        .deleted_clusters
        .extend(
            deleted
                .into_iter()
                .flatten()
                .filter_map(|ClusterSummary { metadata, .. }| {
                    Some(DeletedClusterRecord {
                        lifetime: metadata.creation_timestamp?..=metadata.deletion_timestamp?,
                        name: metadata.name,
                    })
                }),
        );
}

/// The clusters to list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Clusters {
    Existing,
    Deleted,
}

async fn list_clusters(
    palette: &Client,
    selection: Clusters,
) -> Result<Vec<ClusterSummary>, Error> {
    let deleted = selection == Clusters::Deleted;
    let filter = ClusterFilter::new().cloud("maas").deleted(deleted);
    let mut clusters = palette
        .clusters()
        .list(&filter)
        .collect_all()
        .await?
        .complete()?;
    clusters.retain(|cluster| deleted == (cluster.status.state == Some(ClusterState::Deleted)));
    Ok(clusters)
}

/// Returns no nodes for a cluster in another region, whose hostnames may also exist in this region.
pub(crate) async fn list_local_nodes(
    context: &Context,
    palette: &Client,
    uid: &str,
) -> Result<Vec<ObservedNode>, Error> {
    let cluster = palette.cluster(uid).get().await?;
    let mut nodes = Vec::new();
    // A gateway can run in another cloud.
    if let Some(uid) = cluster
        .cloud_config_uid()
        .filter(|uid| !uid.is_empty() && cluster.spec.cloud_type == "maas")
    {
        let config = palette.cloud_config(uid);
        for pool in config.get().await?.spec.node_pools {
            nodes.extend(list_pool_nodes(config.node_pool(&pool.name), &pool.name).await?);
        }
    }

    match Box::pin(check_region(context, palette, &cluster, &nodes)).await {
        Err(error) if error.code() == OTHER_REGION => Ok(Vec::new()),
        checked => checked.map(|()| nodes),
    }
}
