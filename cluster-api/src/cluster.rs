//! The Cluster and MaasCluster objects.

use lifecycle_core::spec::ClusterDocument;
use serde_json::{Value, json};

use crate::Options;
use crate::names::{
    CLUSTER, CLUSTER_LABEL, CONTROL_PLANE, INFRASTRUCTURE, TAGS_ANNOTATION, fields, object,
    reference,
};
use crate::pools::control_plane_name;

/// The standard Kubernetes annotation for a description.
pub(crate) const DESCRIPTION: &str = "kubernetes.io/description";

pub(crate) fn infrastructure(document: &ClusterDocument, options: &Options) -> Value {
    let zones = &document.control_plane.machines.availability_zones;
    let spec = fields([
        ("dnsDomain", Some(json!(document.domain))),
        ("failureDomains", (!zones.is_empty()).then(|| json!(zones))),
        // The other LXD settings keep the provider's defaults.
        (
            "lxdConfig",
            document.vm_hosts.then(|| json!({"enabled": true})),
        ),
    ]);
    object(
        INFRASTRUCTURE,
        "MaasCluster",
        &document.name,
        options,
        &spec,
    )
}

fn range(range: Option<impl ToString>) -> Option<Value> {
    Some(json!({"cidrBlocks": [range?.to_string()]}))
}

pub(crate) fn cluster(document: &ClusterDocument, options: &Options) -> Value {
    let name = &document.name;
    let network = fields([
        ("pods", range(document.network.pod_cidr)),
        ("services", range(document.network.service_cidr)),
    ]);
    let control_plane = control_plane_name(name);
    let spec = fields([
        ("clusterNetwork", Some(network)),
        (
            "controlPlaneRef",
            Some(reference(
                CONTROL_PLANE,
                "KubeadmControlPlane",
                &control_plane,
            )),
        ),
        (
            "infrastructureRef",
            Some(reference(INFRASTRUCTURE, "MaasCluster", name)),
        ),
    ]);
    let mut cluster = object(CLUSTER, "Cluster", name, options, &spec);
    cluster["metadata"]["labels"] = json!({ CLUSTER_LABEL: name });
    let description = document
        .description
        .as_ref()
        .filter(|text| !text.is_empty());
    let annotations = fields([
        (DESCRIPTION, description.map(|text| json!(text))),
        (
            TAGS_ANNOTATION,
            (!document.tags.is_empty()).then(|| json!(json!(document.tags).to_string())),
        ),
    ]);
    if annotations != json!({}) {
        cluster["metadata"]["annotations"] = annotations;
    }
    cluster
}
