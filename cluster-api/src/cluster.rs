//! The Cluster and MaasCluster objects.

use lifecycle_core::spec::ClusterDocument;
use serde_json::{Value, json};

use crate::Options;
use crate::names::{
    CLUSTER_LABEL, CONTROL_PLANE_API_VERSION, CORE_API_VERSION, INFRASTRUCTURE_API_VERSION,
    PROTECTION_ANNOTATION, TAGS_ANNOTATION, build_object, build_object_reference,
    object_without_empty_fields,
};
use crate::pools::control_plane_name;

/// The standard Kubernetes annotation for a description.
pub(crate) const DESCRIPTION_ANNOTATION: &str = "kubernetes.io/description";

pub(crate) fn build_maas_cluster(document: &ClusterDocument, options: &Options) -> Value {
    let zones = &document.control_plane.machines.availability_zones;
    let spec = object_without_empty_fields([
        ("dnsDomain", Some(json!(document.domain))),
        ("failureDomains", (!zones.is_empty()).then(|| json!(zones))),
        // The other LXD settings keep the provider's defaults.
        (
            "lxdConfig",
            document.vm_hosts.then(|| json!({"enabled": true})),
        ),
    ]);
    build_object(
        INFRASTRUCTURE_API_VERSION,
        "MaasCluster",
        &document.name,
        options,
        &spec,
    )
}

fn cidr_blocks_json(range: Option<impl ToString>) -> Option<Value> {
    Some(json!({"cidrBlocks": [range?.to_string()]}))
}

pub(crate) fn build_cluster_object(document: &ClusterDocument, options: &Options) -> Value {
    let name = &document.name;
    let network = object_without_empty_fields([
        ("pods", cidr_blocks_json(document.network.pod_cidr)),
        ("services", cidr_blocks_json(document.network.service_cidr)),
    ]);
    let control_plane = control_plane_name(name);
    let spec = object_without_empty_fields([
        ("clusterNetwork", Some(network)),
        (
            "controlPlaneRef",
            Some(build_object_reference(
                CONTROL_PLANE_API_VERSION,
                "KubeadmControlPlane",
                &control_plane,
            )),
        ),
        (
            "infrastructureRef",
            Some(build_object_reference(
                INFRASTRUCTURE_API_VERSION,
                "MaasCluster",
                name,
            )),
        ),
    ]);
    let mut cluster = build_object(CORE_API_VERSION, "Cluster", name, options, &spec);
    cluster["metadata"]["labels"] = json!({ CLUSTER_LABEL: name });

    let description = document
        .description
        .as_ref()
        .filter(|text| !text.is_empty());
    let annotations = object_without_empty_fields([
        (DESCRIPTION_ANNOTATION, description.map(|text| json!(text))),
        (
            PROTECTION_ANNOTATION,
            document.deletion_protection.then(|| json!("true")),
        ),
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
