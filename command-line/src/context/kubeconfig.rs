//! The kubeconfig files that `kubectl` would read.

use std::path::Path;

use serde_json::Value;

use crate::context::api_clients::non_empty_env_var;

/// Reads the file at `path`, or the default files. Unreadable files are skipped, because connecting reports the error.
pub(crate) fn read_kubeconfig_files(path: Option<&Path>) -> Vec<Value> {
    let default_path = || Some(std::env::home_dir()?.join(".kube").join("config"));
    let files: Vec<_> = match (path, non_empty_env_var("KUBECONFIG")) {
        (Some(file), _) => vec![file.to_owned()],
        (None, Some(files)) => std::env::split_paths(&files).collect(),
        (None, None) => default_path().into_iter().collect(),
    };
    let texts = files
        .iter()
        .filter_map(|file| sdk_transport::file::read_to_string(file).ok());
    let read =
        texts.filter_map(|text| Some(lifecycle_driver::document::read_tree(&text).ok()?.to_json()));
    read.collect()
}

/// Returns the API server URL of a context, or of the current context.
pub(crate) fn api_server_url(files: &[Value], context: Option<&str>) -> Option<String> {
    let current = || {
        files
            .iter()
            .find_map(|file| file["current-context"].as_str())
    };
    let context = find_kubeconfig_entry_by_name(files, "context", context.or_else(current)?)?;
    let cluster = find_kubeconfig_entry_by_name(files, "cluster", context["cluster"].as_str()?)?;
    Some(cluster["server"].as_str()?.to_owned())
}

fn find_kubeconfig_entry_by_name<'a>(
    files: &'a [Value],
    kind: &str,
    name: &str,
) -> Option<&'a Value> {
    let lists = files
        .iter()
        .filter_map(|file| file[format!("{kind}s")].as_array());
    let found = lists.flatten().find(|entry| entry["name"] == name);
    Some(&found?[kind])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn context_resolves_to_its_cluster_address() {
        let files = [
            json!({"current-context": "lab", "contexts": [{"name": "lab", "context": {"cluster": "one"}}]}),
            json!({
                "contexts": [{"name": "other", "context": {"cluster": "two"}}],
                "clusters": [
                    {"name": "one", "cluster": {"server": "https://one:6443"}},
                    {"name": "two", "cluster": {"server": "https://two:6443"}},
                ],
            }),
        ];
        assert_eq!(api_server_url(&files, None).unwrap(), "https://one:6443");
        assert_eq!(
            api_server_url(&files, Some("other")).unwrap(),
            "https://two:6443"
        );
        assert_eq!(api_server_url(&files, Some("none")), None);
        assert_eq!(api_server_url(&[], None), None);
    }
}
