//! Addon manifests, which a ClusterResourceSet applies as soon as the new cluster's API server responds.

use base64::Engine;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Finding};
use saphyr::{LoadableYamlNode, Yaml};
use serde_json::{Value, json};

use crate::Options;
use crate::names::{ADDONS_API_VERSION, CLUSTER_LABEL, build_object, build_object_name};
use crate::objects::{find_object, kind_of, string_at};

/// The only Secret type that a ClusterResourceSet accepts.
pub(crate) const SECRET_TYPE: &str = "addons.cluster.x-k8s.io/resource-set";

/// Maximum JSON size of a part for client-side `kubectl apply`, which copies each object into an annotation of at most
/// 256 KiB.
const MAX_CLIENT_SIDE_BYTES: usize = 250_000;
/// Maximum size of a part. A ConfigMap or Secret is limited to 1 MiB, including its metadata.
const MAX_PART_BYTES: usize = 1_000_000;
/// Maximum number of resources in a ClusterResourceSet.
const MAX_PARTS: usize = 100;

/// Returns the objects that hold the addons, and any findings about them.
pub(crate) fn build_addon_objects(
    document: &ClusterDocument,
    options: &Options,
) -> (Vec<Value>, Vec<Finding>) {
    let mut objects = Vec::new();
    let mut references = Vec::new();
    let mut findings = Vec::new();
    if document.addons.is_empty() {
        let message =
            "no CNI plugin is configured, so nodes will stay NotReady until you install one";
        findings.push(
            Finding::new(Code::LeftOut, "/addons", message)
                .hint("add the plugin's manifest to `addons`, such as `addons: [calico.yaml]`"),
        );
    }

    for (index, text) in document.addons.iter().enumerate() {
        let path = format!("/addons/{index}");
        if !text.trim_end().contains('\n') {
            let message =
                format!("`addons[{index}]` looks like a file name, but the file was not loaded");
            let hint =
                "load the document from a file, or inline the manifest as a YAML block (`|`)";
            findings.push(Finding::new(Code::Invalid, path, message).hint(hint));
            continue;
        }

        for part in split_into_parts(text) {
            if part.len() > MAX_PART_BYTES {
                let message = format!(
                    "an object in `addons[{index}]` is too large for a ConfigMap: {} bytes, maximum {MAX_PART_BYTES}",
                    part.len()
                );
                let hint =
                    "remove the object from `addons`, and apply it after the cluster is running";
                findings.push(Finding::new(Code::Limit, &path, message).hint(hint));
                continue;
            }
            if json_length(part) > MAX_CLIENT_SIDE_BYTES {
                let message = format!(
                    "an object in `addons[{index}]` is too large for client-side `kubectl apply`"
                );
                findings.push(
                    Finding::new(Code::LeftOut, &path, message)
                        .hint("apply the manifests with `kubectl apply --server-side`"),
                );
            }

            let part_name =
                build_object_name(&[&document.name, "addons", &(objects.len() + 1).to_string()]);
            let data = json!({ addon_data_key(index): part });
            let is_secret = holds_secret(part);
            let kind = if is_secret { "Secret" } else { "ConfigMap" };
            let mut holder = build_object("v1", kind, &part_name, options, &Value::Null);
            if let Some(fields) = holder.as_object_mut() {
                fields.remove("spec");
                if is_secret {
                    fields.insert("type".to_owned(), json!(SECRET_TYPE));
                }
                let field = if is_secret { "stringData" } else { "data" };
                fields.insert(field.to_owned(), data);
            }

            references.push(json!({"kind": kind, "name": part_name}));
            objects.push(holder);
        }
    }

    if objects.len() > MAX_PARTS {
        let message = format!(
            "`addons` needs {} ConfigMaps, but a ClusterResourceSet allows only {MAX_PARTS}",
            objects.len()
        );
        findings.push(
            Finding::new(Code::Limit, "/addons", message)
                .hint("remove some addons, and apply them after the cluster is running"),
        );
    }

    if !objects.is_empty() {
        let spec = json!({
            "clusterSelector": {"matchLabels": {CLUSTER_LABEL: document.name}},
            "resources": references,
            // Reapply the addons to the cluster whenever they change.
            "strategy": "Reconcile",
        });
        let set = addon_set_name(&document.name);
        objects.push(build_object(
            ADDONS_API_VERSION,
            "ClusterResourceSet",
            &set,
            options,
            &spec,
        ));
    }

    (objects, findings)
}

/// Returns the name of the ClusterResourceSet that applies a cluster's add-ons.
#[doc(hidden)]
#[must_use]
pub fn addon_set_name(cluster: &str) -> String {
    build_object_name(&[cluster, "addons"])
}

/// Returns the data key that all parts of an addon share.
fn addon_data_key(index: usize) -> String {
    format!("addon-{}.yaml", index + 1)
}

/// Returns whether the YAML text contains a Secret, including inside a List.
fn holds_secret(text: &str) -> bool {
    fn is_secret(object: &Yaml<'_>) -> bool {
        let field = |name: &str| object.as_mapping_get(name);
        let kind = field("kind").and_then(Yaml::as_str).unwrap_or_default();
        let items = field("items").and_then(Yaml::as_sequence);
        kind == "Secret"
            || (kind.ends_with("List") && items.is_some_and(|items| items.iter().any(is_secret)))
    }
    match Yaml::load_from_str(text) {
        Ok(objects) => objects.iter().any(is_secret),
        // If the YAML is invalid, err on the side of storing it in a Secret.
        Err(_) => text.contains("Secret"),
    }
}

/// Returns the length of the text as a JSON string.
fn json_length(text: &str) -> usize {
    Value::from(text).to_string().len()
}

/// Splits multi-document YAML at document boundaries, into parts that are small enough for `kubectl apply`.
fn split_into_parts(text: &str) -> Vec<&str> {
    let mut cuts = vec![0];
    let mut offset = 0;
    for line in text.split_inclusive('\n') {
        if offset > 0 && line.trim_end() == "---" {
            cuts.push(offset);
        }
        offset += line.len();
    }
    cuts.push(text.len());
    let mut parts = Vec::new();
    let mut start = 0;
    let mut length = 0;
    for ends in cuts.windows(2) {
        let next = json_length(&text[ends[0]..ends[1]]);
        if length > 0 && length + next > MAX_CLIENT_SIDE_BYTES {
            parts.push(&text[start..ends[0]]);
            start = ends[0];
            length = 0;
        }
        length += next;
    }
    parts.push(&text[start..]);
    parts
}

/// Returns the ClusterResourceSets that select the cluster, and their ConfigMaps and Secrets.
pub(crate) fn find_addon_objects<'v>(objects: &[&'v Value], cluster: &Value) -> Vec<&'v Value> {
    let labels = cluster.pointer("/metadata/labels");
    let selects_cluster = |set: &&&Value| {
        let selected = set.pointer("/spec/clusterSelector/matchLabels");
        let mut selected = selected.and_then(Value::as_object).into_iter().flatten();
        kind_of(set) == "ClusterResourceSet"
            && selected.all(|(key, value)| labels.and_then(|labels| labels.get(key)) == Some(value))
    };
    let sets = objects.iter().filter(selects_cluster);
    sets.flat_map(|set| {
        let resources = set.pointer("/spec/resources").and_then(Value::as_array);
        let resources = resources.into_iter().flatten().filter_map(|resource| {
            let kind = string_at(resource, "/kind")?;
            let name = string_at(resource, "/name")?;
            find_object(objects, kind, name)
        });
        core::iter::once(*set).chain(resources).collect::<Vec<_>>()
    })
    .collect()
}

/// Returns the YAML text of each of the cluster's addons.
pub(crate) fn read_addon_manifests(objects: &[&Value], cluster: &Value) -> Vec<String> {
    let mut texts: Vec<(String, String)> = Vec::new();
    for holder in find_addon_objects(objects, cluster) {
        let is_secret = kind_of(holder) == "Secret";
        let fields = |name: &str| holder.get(name).and_then(Value::as_object);
        let data = fields("data").into_iter().flatten();
        let data = data.map(|(key, value)| (key, decode_data_value(value, is_secret)));
        let plain = fields("stringData").into_iter().flatten();
        let plain = plain.map(|(key, value)| (key, value.as_str().map(str::to_owned)));
        for (key, text) in data.chain(plain) {
            let text = text.unwrap_or_default();
            match texts.last_mut() {
                // All parts of an addon share a key.
                Some((last, whole)) if last == key && key.starts_with("addon-") => {
                    whole.push_str(&text);
                }
                _ => texts.push((key.clone(), text)),
            }
        }
    }

    // A cluster document treats an addon without a line break as a file name.
    let several_lines = |text: String| {
        if text.trim_end().contains('\n') {
            text
        } else {
            format!("---\n{text}")
        }
    };
    texts
        .into_iter()
        .map(|(_, text)| several_lines(text))
        .collect()
}

/// Returns a value of `data`, decoding it from base64 for a Secret.
fn decode_data_value(value: &Value, is_secret: bool) -> Option<String> {
    let text = value.as_str()?;
    if !is_secret {
        return Some(text.to_owned());
    }
    let bytes = base64::engine::general_purpose::STANDARD
        .decode(text)
        .ok()?;
    String::from_utf8(bytes).ok()
}
