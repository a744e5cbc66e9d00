//! Reuse of existing manifests, so that cosmetic changes replace no machines.
//!
//! Cluster API compares objects literally: a new template name or SSH key comment would replace machines.

use std::collections::BTreeSet;

use lifecycle_core::spec::ssh_key;
use serde_json::Value;

use crate::Options;
use crate::names::{POOL_LABEL, template_name};
use crate::objects::{find_object, flatten_lists, kind_of, name_of, string_at};

/// Paths at which pools refer to their templates.
const TEMPLATE_REFERENCE_PATHS: [&str; 3] = [
    "/spec/machineTemplate/spec/infrastructureRef",
    "/spec/template/spec/infrastructureRef",
    "/spec/template/spec/bootstrap/configRef",
];

/// Returns the name and spec for a pool's template, reusing an equivalent existing template if there is one.
pub(crate) fn reuse_or_name_template(
    kind: &str,
    cluster: &str,
    pool: &str,
    spec: Value,
    options: &Options,
) -> (String, Value) {
    let objects = flatten_lists(&options.earlier);
    let used = templates_in_use(&objects, kind, cluster, pool);
    // Prefer a template that is in use to the templates of earlier changes.
    let others = objects
        .iter()
        .copied()
        .filter(|object| kind_of(object) == kind);
    for template in used.iter().copied().chain(others) {
        let merged =
            reuse_equivalent_lists(&spec, template.pointer("/spec").unwrap_or(&Value::Null));
        let name = template_name(cluster, pool, &merged);
        let is_used = used
            .iter()
            .any(|used_template| name_of(used_template) == name_of(template));
        let matches_template = || is_equivalent(&merged, &template["spec"]);
        if name == name_of(template) || (is_used && matches_template()) {
            return (name_of(template).to_owned(), merged);
        }
    }
    (template_name(cluster, pool, &spec), spec)
}

/// Returns the templates of this kind that a pool currently refers to.
fn templates_in_use<'v>(
    objects: &[&'v Value],
    kind: &str,
    cluster: &str,
    pool: &str,
) -> Vec<&'v Value> {
    let label = format!("/metadata/labels/{}", POOL_LABEL.replace('/', "~1"));
    let is_of_pool = |object: &&&Value| match kind_of(object) {
        "KubeadmControlPlane" => pool == crate::pools::CONTROL_PLANE_POOL,
        "MachineDeployment" => {
            string_at(object, "/spec/clusterName") == Some(cluster)
                && string_at(object, &label) == Some(pool)
        }
        _ => false,
    };
    let owners = objects.iter().filter(is_of_pool);
    let references = owners.flat_map(|owner| {
        TEMPLATE_REFERENCE_PATHS
            .iter()
            .filter_map(|at| owner.pointer(at))
    });
    let references = references.filter(|reference| string_at(reference, "/kind") == Some(kind));
    let names: BTreeSet<&str> = references
        .filter_map(|reference| string_at(reference, "/name"))
        .collect();
    let found = names
        .into_iter()
        .filter_map(|name| find_object(objects, kind, name));
    found.collect()
}

/// Rewrites an object's spec to match the text of the existing object wherever both are equivalent.
pub(crate) fn reuse_equivalent_spec(mut object: Value, options: &Options) -> Value {
    let objects = flatten_lists(&options.earlier);
    let earlier = find_object(&objects, kind_of(&object), name_of(&object));
    if let Some(earlier) = earlier.and_then(|object| object.get("spec")) {
        object["spec"] = reuse_equivalent_lists(&object["spec"], earlier);
    }
    object
}

/// Returns `wanted`, with equivalent lists taken from `earlier`.
fn reuse_equivalent_lists(wanted: &Value, earlier: &Value) -> Value {
    match (wanted, earlier) {
        (Value::Object(fields), Value::Object(others)) => {
            let fields = fields.iter().map(|(name, value)| {
                let merged = others.get(name).map(|other| match (value, other) {
                    (Value::Array(items), Value::Array(others)) => {
                        keep_existing_list(name, items, others)
                    }
                    _ => reuse_equivalent_lists(value, other),
                });
                (name.clone(), merged.unwrap_or_else(|| value.clone()))
            });
            Value::Object(fields.collect())
        }
        _ => wanted.clone(),
    }
}

fn keep_existing_list(name: &str, items: &[Value], others: &[Value]) -> Value {
    let comparison_keys = |items: &[Value]| -> BTreeSet<String> {
        items
            .iter()
            .map(|item| comparison_key(name, item))
            .collect()
    };

    match name {
        "sshAuthorizedKeys" | "servers" | "failureDomains"
            if comparison_keys(items) == comparison_keys(others) =>
        {
            Value::from(others)
        }
        "taints"
            if items.len() == others.len() && comparison_keys(items) == comparison_keys(others) =>
        {
            let position = |item: &Value| {
                let mut others = others.iter();
                others.position(|other| comparison_key(name, other) == comparison_key(name, item))
            };
            let mut items = items.to_vec();
            items.sort_by_key(position);
            Value::from(items)
        }
        // Other lists, such as a machine's users, are compared item by item.
        _ if items.len() == others.len() => {
            let pairs = items.iter().zip(others);
            pairs
                .map(|(item, other)| reuse_equivalent_lists(item, other))
                .collect()
        }
        _ => Value::from(items),
    }
}

/// Returns a key by which equivalent list items compare equal.
fn comparison_key(list: &str, item: &Value) -> String {
    match list {
        "sshAuthorizedKeys" => ssh_key(item.as_str().unwrap_or_default()),
        "taints" => {
            let parts = ["/key", "/value", "/effect"].map(|part| string_at(item, part));
            format!("{:?}", parts.map(Option::unwrap_or_default))
        }
        _ => item.to_string(),
    }
}

/// Returns whether a template equals `wanted`, apart from defaults that the API server adds.
fn is_equivalent(wanted: &Value, template: &Value) -> bool {
    let is_default = |value: &Value| match value {
        Value::Null | Value::Bool(false) => true,
        Value::String(text) => text.is_empty() || text == "cloud-config",
        _ => false,
    };
    match (wanted, template) {
        (Value::Object(fields), Value::Object(others)) => {
            let mut added = others
                .iter()
                .filter(|(name, _)| !fields.contains_key(*name));
            added.all(|(_, value)| is_default(value))
                && fields.iter().all(|(name, value)| {
                    let other = others.get(name).unwrap_or(&Value::Null);
                    is_equivalent(value, other)
                })
        }
        _ => wanted == template,
    }
}
