//! The annotation that names the document, pool and node to which a Kubernetes Node belongs.

use serde_json::{Value, json};

use crate::kubernetes::core_v1::Node;
use crate::pools::store::annotations::NODE_ANNOTATION;

/// Returns the Node's `document/pool/node`.
pub(crate) fn node_path_of(node: &Node) -> Option<&String> {
    node.metadata.annotations.get(NODE_ANNOTATION)
}

/// Adds the annotation to a merge patch.
pub(crate) fn with_node_path(mut patch: Value, path: &str) -> Value {
    patch["metadata"]["annotations"][NODE_ANNOTATION] = json!(path);
    patch
}
