//! Fields that map one-to-one to Cluster API fields. Each row is used to write the field, read it back and name it in
//! diffs.

use serde::Serialize;
use serde_json::{Value, json};

use crate::pools::LXD_KEY;

/// A document field and its slash-separated path in a Kubernetes object.
type FieldMapping = (&'static str, &'static str);

/// Fields of a pool's `machines`, with paths relative to `spec.template.spec` of the MaasMachineTemplate.
pub(crate) const MACHINE_FIELDS: &[FieldMapping] = &[
    ("resource_pool", "resourcePool"),
    ("min_cpu", "minCPU"),
    ("min_memory_mib", "minMemory"),
    ("tags", "tags"),
];

/// Fields of a pool, with paths relative to `spec.template.spec` of the MaasMachineTemplate.
pub(crate) const POOL_FIELDS: &[FieldMapping] = &[("in_memory", "deployInMemory")];

/// Fields of a worker pool, with paths from the root of its MachineDeployments.
pub(crate) const WORKER_FIELDS: &[FieldMapping] = &[(
    "node_repave_interval_s",
    "spec/template/spec/minReadySeconds",
)];

/// Copies fields from a document section to an object. Defaults are omitted in both.
pub(crate) fn copy_to_object(section: &impl Serialize, rows: &[FieldMapping], object: &mut Value) {
    let section = json!(section);
    for (field, path) in rows {
        if let Some(value) = section.get(field).filter(|value| **value != "") {
            let names = path.split('/');
            *names.fold(&mut *object, |parent, name| &mut parent[name]) = value.clone();
        }
    }
}

/// Copies fields from an object to a document section.
pub(crate) fn copy_to_section(object: &Value, rows: &[FieldMapping], section: &mut Value) {
    for (field, path) in rows {
        let value = object.pointer(&format!("/{path}"));
        if let Some(value) = value.filter(|value| !value.is_null()) {
            section[field] = value.clone();
        }
    }
}

/// Returns the name of the pool field in a document that corresponds to a manifest path, such as `min_cpu` for
/// `minCPU`.
///
/// `path` is relative to a MachineDeployment, or to the machine spec in a MaasMachineTemplate. A path to a nested
/// value returns the enclosing field.
#[must_use]
pub fn name_in_document(path: &str) -> Option<&'static str> {
    let rows = MACHINE_FIELDS
        .iter()
        .chain(POOL_FIELDS)
        .chain(WORKER_FIELDS);
    let mut rows = rows.chain(&[("on_vm_hosts", LXD_KEY)]);
    let row = rows.find(|(_, own)| format!("{path}/").starts_with(&format!("{own}/")));
    row.map(|(field, _)| *field)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_field_is_written_without_overwriting_its_siblings() {
        let rows = [("timeout_s", "deletion/timeout")];
        let (mut object, mut section) = (json!({"deletion": {"drain": 1}}), json!({}));
        copy_to_object(&json!({"timeout_s": 5}), &rows, &mut object);
        assert_eq!(object, json!({"deletion": {"drain": 1, "timeout": 5}}));
        copy_to_section(&object, &rows, &mut section);
        assert_eq!(section, json!({"timeout_s": 5}));
        assert_eq!(name_in_document("tags/0"), Some("tags"));
        assert_eq!(name_in_document("tagsOfOthers"), None);
    }
}
