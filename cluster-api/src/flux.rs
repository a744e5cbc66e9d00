//! Protection of manifests against Flux variable substitution.

use serde_json::{Map, Value};

/// Annotation that disables Flux variable substitution for an object.
pub(crate) const SUBSTITUTE_ANNOTATION: &str = "kustomize.toolkit.fluxcd.io/substitute";

/// Disables Flux substitution for an object that contains `${…}` or `$$`. Otherwise `postBuild` would blank or reject
/// the variables in addon scripts.
pub(crate) fn disable_substitution(mut object: Value) -> Value {
    let text = object.to_string();
    if (text.contains("${") || text.contains("$$"))
        && let Some(metadata) = object["metadata"].as_object_mut()
    {
        let annotations = metadata.entry("annotations");
        let annotations = annotations.or_insert_with(|| Map::new().into());
        annotations[SUBSTITUTE_ANNOTATION] = "disabled".into();
    }
    object
}

/// Returns whether substitution is disabled for the object, so that `${…}` in it is literal text.
pub(crate) fn is_substitution_disabled(object: &Value) -> bool {
    let annotation = object["metadata"]["annotations"].get(SUBSTITUTE_ANNOTATION);
    annotation.is_some_and(|value| value == "disabled")
}
