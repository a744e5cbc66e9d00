//! Where a cluster stands: its domain, its address ranges, and the account that leads to its MAAS. A cluster that stands stays there.

use std::net::IpAddr;

use lifecycle_core::spec::{CloudAccount, ClusterDocument, NetworkDocument};
use palette_client::PackLayer;

use super::pack::of_layer;
use super::sources::Sources;
use crate::document;

pub(super) const OF_GATEWAYS: &[&str] = &["/domain", "/network"];

pub(super) fn describe(sources: &Sources<'_>, now: &mut ClusterDocument) {
    let present = sources.present;
    now.domain.clone_from(&present.config.domain);
    let uid = present.gateway_uid.clone().unwrap_or_default();
    let mut gateways = sources.gateways.iter();
    let gateway = gateways.find(|gateway| gateway.metadata.uid == uid);
    now.cloud_account = Some(CloudAccount {
        name: present.account_name.clone(),
        gateway: gateway.map_or(uid, |gateway| gateway.metadata.name.clone()),
    });
    let ranges = ranges(sources);
    let nodes = sources.look.nodes.iter();
    let addresses: Vec<IpAddr> = nodes
        .flat_map(|node| &node.addresses)
        .filter_map(|address| address.parse().ok())
        .collect();
    now.network = NetworkDocument {
        machine_subnet: now.network.machine_subnet.map(|subnet| {
            let elsewhere = addresses
                .first()
                .filter(|_| !addresses.iter().any(|address| subnet.contains(address)));
            elsewhere.map_or(subnet, |address| (*address).into())
        }),
        // A range that the document does not give is the profile's business.
        pod_cidr: now.network.pod_cidr.and(ranges.pod_cidr),
        service_cidr: now.network.service_cidr.and(ranges.service_cidr),
        vip: None,
        node_mask: None,
        routable_pods: false,
    };
}

/// Those of pods and of services, by the values of the Kubernetes pack.
pub(crate) fn ranges(sources: &Sources<'_>) -> NetworkDocument {
    let values = of_layer(sources.present.packs(), &PackLayer::Kubernetes)
        .and_then(|pack| document::read_tree(&pack.values).ok())
        .map(|tree| tree.to_json())
        .unwrap_or_default();
    let range = |name: &str| values["pack"][name].as_str()?.parse().ok();
    NetworkDocument {
        pod_cidr: range("podCIDR"),
        service_cidr: range("serviceClusterIpRange"),
        ..NetworkDocument::default()
    }
}
