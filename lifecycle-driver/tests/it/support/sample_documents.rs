//! Sample cluster documents.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_driver::document::read_cluster;

pub(crate) const EXAMPLE: &str = include_str!("../../../../examples/cluster.yaml");

pub(crate) fn example_cluster() -> (ClusterDocument, Positions) {
    read_cluster(EXAMPLE).unwrap()
}

/// The example document with the first occurrence of `from` replaced.
pub(crate) fn example_cluster_with(from: &str, to: &str) -> (ClusterDocument, Positions) {
    assert!(EXAMPLE.contains(from), "{from}");
    read_cluster(&EXAMPLE.replacen(from, to, 1)).unwrap()
}

/// A Cluster API cluster with one control plane node, whose pools share the same machine requirements.
pub(crate) fn small_cluster_api_cluster(name: &str, workers: u32) -> ClusterDocument {
    let (mut small, _) = example_cluster();
    small.name = name.to_owned();
    small.managed_by = ManagedBy::ClusterApi;
    small.features = Default::default();
    small.control_plane.size = 1;
    small.control_plane.machines.availability_zones.clear();
    let pool = &mut small.workers[0];
    pool.size = workers;
    pool.machines = small.control_plane.machines.clone();
    small
}

pub(crate) fn edge_cluster() -> ClusterDocument {
    let (mut edge, _) = example_cluster();
    edge.name = "edge".to_owned();
    edge.managed_by = ManagedBy::ClusterApi;
    edge.features = Default::default();
    edge.control_plane.size = 1;
    edge.control_plane.machines.availability_zones.clear();
    edge.workers[0].machines = edge.control_plane.machines.clone();
    edge
}
