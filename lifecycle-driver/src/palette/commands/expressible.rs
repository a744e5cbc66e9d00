//! Leaves out of an exported document the settings that Palette holds, but that no document may have.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::warning::warn;
use serde_json::Value;

use crate::document::{DocumentError, cluster_of};
use crate::problem::Problem;

/// The lists whose entries merge by key. Any other list is one setting.
const KEYED_LISTS: [&str; 7] = [
    "addon_profiles",
    "namespaces",
    "packs",
    "role_bindings",
    "subjects",
    "taints",
    "workers",
];

/// Builds a document, and warns of each setting that it must omit. `apply` keeps such a setting.
///
/// # Errors
/// The problems of the fields that a document cannot omit.
pub(super) fn without_invalid_settings(
    mut fields: Value,
) -> Result<ClusterDocument, DocumentError> {
    loop {
        let error = match cluster_of(&fields, &Positions::default()) {
            Ok(document) => return Ok(document),
            Err(error) => error,
        };
        let errors = list_errors(&error);
        let Some((pointer, rest)) = errors
            .first()
            .and_then(|first| omit_setting(&fields, &first.path, errors.len()))
        else {
            return Err(error);
        };
        warn(&format!(
            "the document omits `{}`, which it cannot express: {}",
            &pointer[1..],
            errors[0].message
        ));
        fields = rest;
    }
}

fn list_errors(error: &DocumentError) -> Vec<Problem> {
    let problems = error.findings().iter().cloned().map(Problem::from);
    problems.filter(Problem::is_error).collect()
}

/// Returns the smallest setting around `path` without which there are fewer than `errors`, and the other fields.
fn omit_setting<'a>(fields: &Value, path: &'a str, errors: usize) -> Option<(&'a str, Value)> {
    let pointers = std::iter::successors(Some(path), |pointer| Some(pointer.rsplit_once('/')?.0));
    pointers.into_iter().find_map(|pointer| {
        let (parent, key) = pointer.rsplit_once('/')?;
        let is_keyed = parent == "/tags" || KEYED_LISTS.iter().any(|list| parent.ends_with(list));
        let mut rest = fields.clone();
        match rest.pointer_mut(parent)? {
            Value::Object(entries) => {
                entries.remove(&crate::plan::pointer::unescape_pointer(key))?
            }
            Value::Array(items) if is_keyed => {
                items.remove(key.parse().ok().filter(|index| *index < items.len())?)
            }
            _ => return None,
        };
        let left = cluster_of(&rest, &Positions::default())
            .err()
            .map_or(0, |error| list_errors(&error).len());
        (left < errors).then_some((pointer, rest))
    })
}
