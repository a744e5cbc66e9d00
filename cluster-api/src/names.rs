//! Names, labels and annotations of the generated objects.

use lifecycle_core::canonical_json;
use serde_json::{Map, Value, json};

use crate::Options;

/// Label key on a Cluster. The ClusterResourceSet for the addons selects the cluster by this label.
pub const CLUSTER_LABEL: &str = "palette-maas/cluster";
/// Label key whose value is the pool's name in the document. It is set on Machines, MachineDeployments and the
/// KubeadmControlPlane.
pub const POOL_LABEL: &str = "palette-maas/pool";
/// Annotation key on a Cluster that stores the document's `tags`.
pub const TAGS_ANNOTATION: &str = "palette-maas/tags";
/// Annotation key on a Cluster that has `deletion_protection`.
pub const PROTECTION_ANNOTATION: &str = "palette-maas/deletion-protection";
/// Annotation key on a Cluster that records which node replacement was approved, while that change is in progress.
pub const APPROVED_ANNOTATION: &str = "palette-maas/approved";
/// The annotation in which the driver records, as digests, the values of a document that Cluster API ignores.
pub const IGNORED_ANNOTATION: &str = "palette-maas/ignored";
/// Annotation key on an adopted control plane. It has the earlier values of the fields that all pools share, as JSON.
pub(crate) const EARLIER_FIELDS_ANNOTATION: &str = "palette-maas/earlier-fields";

/// API version of Cluster API's core kinds.
pub(crate) const CORE_API_VERSION: &str = "cluster.x-k8s.io/v1beta2";
pub(crate) const CONTROL_PLANE_API_VERSION: &str = "controlplane.cluster.x-k8s.io/v1beta2";
pub(crate) const BOOTSTRAP_API_VERSION: &str = "bootstrap.cluster.x-k8s.io/v1beta2";
pub(crate) const ADDONS_API_VERSION: &str = "addons.cluster.x-k8s.io/v1beta2";
/// API version of the MAAS provider's kinds.
pub(crate) const INFRASTRUCTURE_API_VERSION: &str = "infrastructure.cluster.x-k8s.io/v1beta1";

/// Maximum length of a label value. Object names become labels on their machines, so it also limits names.
const MAX_NAME_LENGTH: usize = 63;

/// Joins the parts into an object name. A name that is too long or has invalid characters is shortened and gets a hash
/// suffix.
pub(crate) fn build_object_name(parts: &[&str]) -> String {
    let whole = parts.join("-");
    let plain: String = whole
        .to_lowercase()
        .chars()
        .map(|c| if c.is_ascii_alphanumeric() { c } else { '-' })
        .collect();
    if plain == whole && plain.len() <= MAX_NAME_LENGTH {
        return plain;
    }
    let hash = short_content_hash(&json!(parts));
    let room = MAX_NAME_LENGTH - hash.len() - 1;
    let start = &plain[..plain.len().min(room)];
    format!("{}-{hash}", start.trim_end_matches('-'))
}

/// Returns a template's name: the cluster and pool names, followed by a hash of its spec.
pub(crate) fn template_name(cluster: &str, pool: &str, spec: &Value) -> String {
    format!(
        "{}-{}",
        build_object_name(&[cluster, pool]),
        short_content_hash(spec)
    )
}

/// Returns an eight-character hash: the 64-bit FNV-1a of the canonical JSON, folded to 32 bits.
///
/// Template names end with this hash. If it changed for the same document, upgrading this crate would replace every
/// machine of every cluster. Neither this function nor the template content may change, which
/// `tests/it/template_names.rs` checks.
pub(crate) fn short_content_hash(value: &Value) -> String {
    let text = canonical_json(value).unwrap_or_default();
    let hash = text.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    format!("{:08x}", (hash >> 32) ^ (hash & 0xffff_ffff))
}

/// Builds a Kubernetes object with the given kind, name and spec.
pub(crate) fn build_object(
    api_version: &str,
    kind: &str,
    name: &str,
    options: &Options,
    spec: &Value,
) -> Value {
    let mut metadata = json!({ "name": name });
    if let Some(namespace) = &options.namespace {
        metadata["namespace"] = json!(namespace);
    }
    json!({"apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec})
}

/// Builds a reference to an object in the same namespace.
pub(crate) fn build_object_reference(api_version: &str, kind: &str, name: &str) -> Value {
    let group = api_version.split('/').next().unwrap_or_default();
    json!({"apiGroup": group, "kind": kind, "name": name})
}

/// Builds a JSON object that omits missing values and empty objects, which the CRDs reject.
pub(crate) fn object_without_empty_fields<const N: usize>(
    fields: [(&str, Option<Value>); N],
) -> Value {
    let present = fields.into_iter().filter_map(|(name, value)| {
        let value = value?;
        let is_empty = value.as_object().is_some_and(Map::is_empty);
        (!is_empty).then(|| (name.to_owned(), value))
    });
    Value::Object(present.collect())
}
