//! Updates to manifests that this crate did not generate, such as those from the MAAS provider's templates. Objects
//! keep their names and all fields that a document does not cover.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Node;
use serde_json::{Map, Value, json};

use crate::names::{
    APPROVED_ANNOTATION, EARLIER_FIELDS_ANNOTATION, POOL_LABEL, short_content_hash,
};
use crate::objects::{kind_of, name_of, string_at};
use crate::read::adopted_objects;
use crate::template_zones::follow_document_zones;
use crate::{Options, generate_objects};

/// Annotations in which tools and controllers keep their own state.
const STATE_ANNOTATIONS: [&str; 5] = [
    "kubectl.kubernetes.io/last-applied-configuration",
    "machinedeployment.clusters.x-k8s.io/revision",
    "cluster.x-k8s.io/conversion-data",
    APPROVED_ANNOTATION,
    crate::names::IGNORED_ANNOTATION,
];

/// The fields of a document that the nodes of all pools share. An imported document has the control plane's values.
const SHARED_FIELDS: [&str; 4] = ["image", "kubernetes_version", "ntp_servers", "ssh_keys"];

/// An existing object of the cluster.
pub(crate) struct AdoptedObject {
    /// The object as it exists.
    pub(crate) existing: Value,
    /// The object as generated from the imported document.
    pub(crate) generated: Value,
    /// Key that matches the object to its generated counterpart.
    pub(crate) role: String,
}

/// Returns an object's matching key: the owning pool for a template, and the name for any other object.
pub(crate) fn matching_key(object: &Value, all: &[Value]) -> String {
    let name = name_of(object);
    if !kind_of(object).ends_with("Template") {
        return format!("{} {name}", kind_of(object));
    }

    let mut owners = all.iter().filter(|owner| {
        let is_owner = ["KubeadmControlPlane", "MachineDeployment"].contains(&kind_of(owner));
        is_owner && has_reference(&owner["spec"], kind_of(object), name)
    });
    let owner = owners.next().map(|owner| {
        let pool = string_at(
            owner,
            &format!("/metadata/labels/{}", POOL_LABEL.replace('/', "~1")),
        );
        format!("{} {}", kind_of(owner), pool.unwrap_or_default())
    });
    format!("{} {}", kind_of(object), owner.as_deref().unwrap_or(name))
}

fn has_reference(spec: &Value, kind: &str, name: &str) -> bool {
    match spec {
        Value::Object(fields) => {
            (string_at(spec, "/kind") == Some(kind) && string_at(spec, "/name") == Some(name))
                || fields
                    .values()
                    .any(|value| has_reference(value, kind, name))
        }
        _ => false,
    }
}

/// Applies the document to existing objects that this crate did not generate. Returns `None` if there are no such
/// objects.
pub(crate) fn update_adopted_objects(
    document: &ClusterDocument,
    options: &Options,
) -> Option<Vec<Value>> {
    let plain = Options {
        namespace: options.namespace.clone(),
        ..Options::default()
    };
    let (imported, mut current) = adopted_objects(&options.earlier, &plain)?;
    let earlier = earlier_shared_fields(&imported, document, &current);
    rebase_workers(&mut current, &imported, &earlier, &plain);

    let desired = generate_objects(document, &plain);
    let mut names = BTreeMap::new();
    let mut objects = Vec::with_capacity(desired.len());
    for object in &desired {
        let role = matching_key(object, &desired);
        let Some(same) = current
            .iter()
            .find(|current_pool| current_pool.role == role)
        else {
            objects.push(object.clone());
            continue;
        };
        let kept = same.merged_with(object);
        let named = |object: &Value| (kind_of(object).to_owned(), name_of(object).to_owned());
        names.insert(named(object), name_of(&kept).to_owned());
        objects.push(kept);
    }
    for object in &mut objects {
        rename_references(&mut object["spec"], &names);
    }
    label_machines_with_health_check(&mut objects, &desired);

    let existing: Vec<Value> = current
        .iter()
        .map(|object| object.merged_with(&object.generated))
        .collect();
    let [old_zones, new_zones] = [&imported, document]
        .map(|cluster| BTreeSet::from_iter(&cluster.control_plane.machines.availability_zones));
    follow_document_zones(&mut objects, &desired, &existing, old_zones != new_zones);

    let control_plane = objects
        .iter_mut()
        .find(|object| kind_of(object) == "KubeadmControlPlane");
    if let Some(control_plane) = control_plane.filter(|_| !earlier.is_empty()) {
        control_plane["metadata"]["annotations"][EARLIER_FIELDS_ANNOTATION] =
            lifecycle_core::canonical_json(&earlier)
                .unwrap_or_default()
                .into();
    }
    Some(objects)
}

/// Returns the value that each shared field had before its latest edit.
///
/// The control plane gets an edit before the workers. Without this record, the workers' old values would then look like
/// settings of their own, and would be kept.
fn earlier_shared_fields(
    imported: &ClusterDocument,
    desired: &ClusterDocument,
    current: &[AdoptedObject],
) -> Map<String, Value> {
    let mut recorded = current.iter().filter_map(|object| {
        let text =
            object.existing["metadata"]["annotations"][EARLIER_FIELDS_ANNOTATION].as_str()?;
        serde_json::from_str::<Map<String, Value>>(text).ok()
    });
    let mut earlier = recorded.next().unwrap_or_default();

    let old = json!(imported);
    let new = json!(desired);
    for field in SHARED_FIELDS
        .into_iter()
        .filter(|field| old[field] != new[field])
    {
        earlier.insert(field.to_owned(), old[field].clone());
    }
    earlier
}

/// Makes the objects that the earlier values would generate the base of the workers' merge.
fn rebase_workers(
    current: &mut [AdoptedObject],
    imported: &ClusterDocument,
    earlier: &Map<String, Value>,
    options: &Options,
) {
    let mut fields = json!(imported);
    for (field, value) in earlier {
        fields[field] = value.clone();
    }
    let Ok(document) = ClusterDocument::read(&Node::from_json(&fields)) else {
        return;
    };

    let generated = generate_objects(&document, options);
    for base in &generated {
        let role = matching_key(base, &generated);
        let same = current.iter_mut().find(|object| object.role == role);
        if let Some(object) = same.filter(|_| role.contains("MachineDeployment")) {
            object.generated.clone_from(base);
        }
    }
}

/// Adds the label by which a pool's MachineHealthCheck selects its machines. Labels propagate without a replacement.
fn label_machines_with_health_check(objects: &mut [Value], generated: &[Value]) {
    let checks = generated
        .iter()
        .filter(|object| kind_of(object) == "MachineHealthCheck");
    let pools: Vec<&Value> = checks
        .map(|check| &check["spec"]["selector"]["matchLabels"][POOL_LABEL])
        .collect();

    for (object, generated) in objects.iter_mut().zip(generated) {
        let template = match kind_of(generated) {
            "KubeadmControlPlane" => "machineTemplate",
            "MachineDeployment" => "template",
            _ => continue,
        };
        let pool = &generated["metadata"]["labels"][POOL_LABEL];
        if pools.contains(&pool) {
            object["spec"][template]["metadata"]["labels"][POOL_LABEL] = pool.clone();
        }
    }
}

impl AdoptedObject {
    /// Returns the existing object with the document's changes merged in.
    fn merged_with(&self, desired: &Value) -> Value {
        let part = |object: &Value, at: &str| object.pointer(at).cloned().unwrap_or_default();
        let merged = |at: &str| {
            let parts = [&self.generated, &self.existing, desired].map(|object| part(object, at));
            three_way_merge(&parts[0], &parts[1], &parts[2])
        };

        let mut object = desired.clone();
        object["spec"] = merged("/spec");
        // The autoscaler owns the size of its pools.
        if desired["spec"].get("replicas").is_none()
            && let Some(spec) = object["spec"].as_object_mut()
        {
            spec.remove("replicas");
        }

        for field in ["labels", "annotations"] {
            let mut own = merged(&format!("/metadata/{field}"));
            if let Some(own) = own.as_object_mut() {
                own.retain(|name, _| !STATE_ANNOTATIONS.contains(&name.as_str()));
            }
            if own.as_object().is_some_and(|own| !own.is_empty()) {
                object["metadata"][field] = own;
            } else {
                object["metadata"]
                    .as_object_mut()
                    .map(|metadata| metadata.remove(field));
            }
        }
        if let Some(namespace) = self.existing.pointer("/metadata/namespace") {
            object["metadata"]["namespace"] = namespace.clone();
        }

        // Templates are immutable, so a changed template needs a new name.
        let is_new =
            kind_of(desired).ends_with("Template") && object["spec"] != self.existing["spec"];
        object["metadata"]["name"] = match (is_new, name_of(desired).rsplit_once('-')) {
            (true, Some((start, _))) => {
                format!("{start}-{}", short_content_hash(&object["spec"])).into()
            }
            _ => self.existing["metadata"]["name"].clone(),
        };
        object
    }
}

/// Three-way merge: applies the changes from `base` to `desired` onto `current`.
fn three_way_merge(base: &Value, current: &Value, desired: &Value) -> Value {
    if base == desired {
        return current.clone();
    }
    match (current, desired) {
        (Value::Object(others), Value::Object(fields)) => {
            let names: BTreeSet<&String> = others.keys().chain(fields.keys()).collect();
            let merged = names.into_iter().filter_map(|name| {
                let base = base.get(name);
                let other = others.get(name);
                let value = match (other, fields.get(name)) {
                    // Do not add an unchanged field that the existing object omits.
                    (None, Some(value)) => (base != Some(value)).then(|| value.clone()),
                    (Some(other), None) => base.is_none().then(|| other.clone()),
                    (Some(other), Some(value)) => {
                        Some(three_way_merge(base.unwrap_or(&Value::Null), other, value))
                    }
                    (None, None) => None,
                };
                Some((name.clone(), value?))
            });
            Value::Object(merged.collect::<Map<_, _>>())
        }
        (Value::Array(others), Value::Array(items)) => {
            merge_lists_by_name(base, others, items).unwrap_or_else(|| desired.clone())
        }
        _ => desired.clone(),
    }
}

/// Merges lists whose items have a `name`, such as command-line arguments.
fn merge_lists_by_name(base: &Value, others: &[Value], items: &[Value]) -> Option<Value> {
    let name = |item: &Value| item.get("name").and_then(Value::as_str).map(str::to_owned);
    let by_name = |items: &[Value]| -> Option<Vec<(String, Value)>> {
        items
            .iter()
            .map(|item| Some((name(item)?, item.clone())))
            .collect()
    };
    let mut merged = by_name(others)?;
    let items = by_name(items)?;
    let base = by_name(base.as_array().map_or(&[], Vec::as_slice))?;
    let is_in =
        |list: &[(String, Value)], name: &String| list.iter().any(|(listed, _)| listed == name);
    merged.retain(|(name, _)| is_in(&items, name) || !is_in(&base, name));
    for (name, item) in items {
        match merged
            .iter_mut()
            .find(|(merged_name, _)| *merged_name == name)
        {
            Some((_, current)) => *current = item,
            None => merged.push((name, item)),
        }
    }
    Some(merged.into_iter().map(|(_, item)| item).collect())
}

/// Rewrites references to use the objects' final names.
fn rename_references(value: &mut Value, names: &BTreeMap<(String, String), String>) {
    let Value::Object(fields) = value else { return };
    let text = |name: &str| fields.get(name).and_then(Value::as_str).map(str::to_owned);
    if let (Some(kind), Some(name)) = (text("kind"), text("name"))
        && let Some(now) = names.get(&(kind, name))
    {
        fields.insert("name".to_owned(), now.as_str().into());
    }
    fields
        .values_mut()
        .for_each(|value| rename_references(value, names));
}
