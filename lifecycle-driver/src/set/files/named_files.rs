//! Finds the files that a document names, such as user data, pack values and manifests.

use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::document::{looks_like_path, read_tree, split_documents};

/// The fields whose value, or whose items, can be the path of a file.
const PATH_FIELDS: [&str; 7] = [
    "addons",
    "ca_certificate",
    "content",
    "file",
    "kubeconfig",
    "user_data",
    "values",
];
/// The fields whose keys the user chooses.
const FREE_FORM_FIELDS: [&str; 5] = ["annotations", "append", "labels", "patch", "variables"];

/// Returns the canonical paths of the existing files that the documents in `text` name.
///
/// The documents need not be valid, so that a mistake in one causes no errors about its files.
pub(super) fn list_named_files(text: &str, path: &Path) -> Vec<PathBuf> {
    let mut names = Vec::new();
    for document in split_documents(text).unwrap_or_default() {
        if let Ok(tree) = read_tree(&document) {
            collect_names("", &tree.to_json(), &mut names);
        }
    }

    let folder = path.parent().unwrap_or(Path::new(""));
    let paths = names.iter().map(|name| folder.join(name.trim()));
    paths.filter_map(|path| path.canonicalize().ok()).collect()
}

/// Whether the meaning of a document depends on its directory.
pub(crate) fn names_relative_file(fields: &Value, path: &Path) -> bool {
    let mut names = Vec::new();
    collect_names("", fields, &mut names);

    let folder = path.parent().unwrap_or(Path::new(""));
    names.iter().map(|name| name.trim()).any(|name| {
        Path::new(name).is_relative() && (looks_like_path(name) || folder.join(name).is_file())
    })
}

fn collect_names(field: &str, value: &Value, names: &mut Vec<String>) {
    match value {
        Value::String(name) if PATH_FIELDS.contains(&field) => names.push(name.clone()),
        Value::Array(items) => {
            for item in items {
                collect_names(field, item, names);
            }
        }
        Value::Object(fields) if field != "values" && !FREE_FORM_FIELDS.contains(&field) => {
            for (field, value) in fields {
                collect_names(field, value, names);
            }
        }
        _ => {}
    }
}
