//! Checks that a Palette cluster runs in the driver's MAAS region.

use palette_client::{Client, Cluster};
use sdk_transport::{Error, ErrorKind};
use url::Url;

use crate::ObservedNode;
use crate::palette::context::{Context, is_same_url};
use crate::plan::endpoints::normalize_url;
use crate::problem::ignore_error_kinds;
use crate::region::ReportedCluster;

/// Accepts a cluster whose cloud account has the driver's MAAS URL, and otherwise looks for evidence in MAAS.
/// `palette` must have the cluster's scope.
pub(crate) async fn check_region(
    context: &Context,
    palette: &Client,
    cluster: &Cluster,
    nodes: &[ObservedNode],
) -> Result<(), Error> {
    let endpoint = cluster
        .status
        .as_ref()
        .and_then(|status| status.api_endpoints.first());
    let reported = ReportedCluster {
        uid: &cluster.metadata.uid,
        name: &cluster.metadata.name,
        api_host: endpoint.map_or("", |endpoint| &endpoint.host),
        nodes,
    };
    if context.maas.is_unknown() || !context.local_clusters.needs_check(&reported) {
        return Ok(());
    }

    // Not every role can read cloud accounts.
    let unreadable = [ErrorKind::Forbidden, ErrorKind::NotFound, ErrorKind::Scope];
    let url =
        ignore_error_kinds(&unreadable, read_maas_url(palette, cluster).await)?.unwrap_or_default();
    if context
        .maas
        .address()
        .is_some_and(|own| is_same_url(&url, own))
    {
        context.local_clusters.add(&reported);
        return Ok(());
    }

    let checked = context
        .maas
        .read(|maas| context.local_clusters.check(maas, &reported))
        .await;
    checked.map(drop).map_err(|error| match Url::parse(&url) {
        Ok(url) => error.with_evidence("cloud account", normalize_url(&url)),
        Err(_) => error,
    })
}

/// Returns the MAAS URL in the cluster's cloud account, or an empty string if the cluster has no account.
async fn read_maas_url(palette: &Client, cluster: &Cluster) -> Result<String, Error> {
    let Some(config_uid) = cluster.cloud_config_uid().filter(|uid| !uid.is_empty()) else {
        return Ok(String::new());
    };
    let config = palette.cloud_config(config_uid).get().await?;
    match config
        .spec
        .cloud_account_ref
        .filter(|reference| !reference.uid.is_empty())
    {
        Some(account) => Ok(palette
            .cloud_account(account.uid)
            .get()
            .await?
            .spec
            .api_endpoint),
        None => Ok(String::new()),
    }
}
