//! The kubeconfig files that `kubectl` would read.

use std::path::Path;

use serde_json::Value;

use crate::context::servers::environment;

/// This file, or those that count if none is named. What cannot be read is left out: whoever connects says why.
pub(crate) fn read(named: Option<&Path>) -> Vec<Value> {
    let usual = || Some(std::env::home_dir()?.join(".kube").join("config"));
    let files: Vec<_> = match (named, environment("KUBECONFIG")) {
        (Some(file), _) => vec![file.to_owned()],
        (None, Some(files)) => std::env::split_paths(&files).collect(),
        (None, None) => usual().into_iter().collect(),
    };
    let texts = files
        .iter()
        .filter_map(|file| sdk_transport::file::read_to_string(file).ok());
    let read =
        texts.filter_map(|text| Some(lifecycle_driver::document::read_tree(&text).ok()?.to_json()));
    read.collect()
}

/// The address of the cluster to which a context leads, or else the current one.
pub(crate) fn address(files: &[Value], context: Option<&str>) -> Option<String> {
    let current = || files.iter().find_map(|it| it["current-context"].as_str());
    let context = entry(files, "context", context.or_else(current)?)?;
    let cluster = entry(files, "cluster", context["cluster"].as_str()?)?;
    Some(cluster["server"].as_str()?.to_owned())
}

/// What the first entry of this kind and name holds.
fn entry<'a>(files: &'a [Value], kind: &str, name: &str) -> Option<&'a Value> {
    let lists = files
        .iter()
        .filter_map(|it| it[format!("{kind}s")].as_array());
    let found = lists.flatten().find(|entry| entry["name"] == name);
    Some(&found?[kind])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_context_leads_to_an_address() {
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
        assert_eq!(address(&files, None).unwrap(), "https://one:6443");
        assert_eq!(address(&files, Some("other")).unwrap(), "https://two:6443");
        assert_eq!(address(&files, Some("none")), None);
        assert_eq!(address(&[], None), None);
    }
}
