//! IP pools, from which a gateway assigns static addresses to nodes.

use std::net::Ipv4Addr;

use ipnet::Ipv4Net;
use serde_json::{Value, json};

use crate::palette::api::call::Call;
use crate::palette::api::reply::ApiError;
use crate::palette::objects::object::Object;
use crate::palette::state::{State, string_field};

/// Maximum number of listed addresses.
const MAX_LISTED_ADDRESSES: u32 = 1024;

/// Returns the addresses of a `v1Pool`: its start-to-end range, or the host addresses of its subnet.
fn pool_addresses(pool: &Value) -> Result<Vec<Ipv4Addr>, ApiError> {
    let field = |name: &str| {
        string_field(pool, name).parse::<Ipv4Addr>().map_err(|_| {
            let message = format!(
                "spec.pool.{name}: '{}' is not an address",
                string_field(pool, name)
            );
            ApiError::invalid(message)
        })
    };

    let subnet = string_field(pool, "subnet");
    if !subnet.is_empty() {
        let subnet: Ipv4Net = subnet.parse().map_err(|_| {
            ApiError::invalid(format!(
                "spec.pool.subnet: '{subnet}' is not a range such as 10.1.0.0/24"
            ))
        })?;
        return Ok(subnet.hosts().take(MAX_LISTED_ADDRESSES as usize).collect());
    }

    let start = u32::from(field("start")?);
    let end = u32::from(field("end")?);
    if end < start {
        return Err(ApiError::invalid(
            "spec.pool.end: must not be lower than spec.pool.start",
        ));
    }
    Ok(
        (start..=end.min(start.saturating_add(MAX_LISTED_ADDRESSES)))
            .map(Ipv4Addr::from)
            .collect(),
    )
}

/// Rejects an invalid address range, or a range that overlaps another pool.
pub(crate) fn validate_range(
    state: &mut State,
    _: &Call,
    pool: &mut Object,
) -> Result<(), ApiError> {
    state.gateway(&pool.parent)?;
    let own = pool_addresses(&pool.spec["pool"])?;
    for other in state
        .objects_of_kind("ippool")
        .filter(|other| other.uid != pool.uid)
    {
        let theirs = pool_addresses(&other.spec["pool"]).unwrap_or_default();
        if let Some(address) = own.iter().find(|address| theirs.contains(address)) {
            let message = format!("spec.pool: {address} belongs to IP pool '{}'", other.name());
            return Err(ApiError::invalid(message));
        }
    }
    pool.spec["priavetGatewayUid"] = pool.parent.clone().into();
    if !pool.spec["restrictToSingleCluster"].is_boolean() {
        pool.spec["restrictToSingleCluster"] = false.into();
    }
    Ok(())
}

/// The clusters whose nodes get their addresses from a pool.
pub(crate) fn cluster_names_using_pool(state: &State, pool: &Object) -> Vec<String> {
    let clusters = state
        .clusters
        .iter()
        .filter(|cluster| !cluster.is_deleted());
    let uses = |cluster: &&crate::palette::clusters::cluster::Cluster| {
        cluster
            .pools
            .iter()
            .any(|node_pool| node_pool.ip_pool() == Some(pool.uid.as_str()))
    };
    clusters
        .filter(uses)
        .map(|cluster| cluster.name.clone())
        .collect()
}

/// Builds the JSON for Palette's `v1IpPoolStatus` schema.
pub(crate) fn pool_status_json(state: &State, pool: &Object) -> Value {
    let users = cluster_names_using_pool(state, pool);
    let free: Vec<String> = pool_addresses(&pool.spec["pool"])
        .unwrap_or_default()
        .iter()
        .map(ToString::to_string)
        .collect();
    json!({"inUse": !users.is_empty(), "associatedClusters": users, "allottedIps": [], "availableIps": free})
}

/// Builds the JSON for Palette's `v1IpPoolEntity` schema.
pub(crate) fn ip_pool_json(state: &State, pool: &Object) -> Value {
    let created_ms = pool.created_ms.max(state.started_ms);
    json!({
        "metadata": state.resource_metadata_json(None, pool.name(), &pool.uid, created_ms, pool.modified_ms.max(created_ms)),
        "spec": pool.spec, "status": pool_status_json(state, pool),
    })
}
