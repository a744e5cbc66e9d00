//! Fields that map one-to-one to Cluster API fields. Each row is used to write the field, read it back and name it in
//! diffs.

use serde::Serialize;
use serde_json::{Value, json};

use crate::pools::VIRTUAL;

/// A document field and its slash-separated path in a Kubernetes object.
type Row = (&'static str, &'static str);

/// Fields of a pool's `machines`, with paths relative to `spec.template.spec` of the MaasMachineTemplate.
pub(crate) const OF_MACHINES: &[Row] = &[
    ("resource_pool", "resourcePool"),
    ("min_cpu", "minCPU"),
    ("min_memory_mib", "minMemory"),
    ("tags", "tags"),
];

/// Fields of a pool, with paths relative to `spec.template.spec` of the MaasMachineTemplate.
pub(crate) const OF_POOLS: &[Row] = &[("in_memory", "deployInMemory")];

/// Fields of a worker pool, with paths from the root of its MachineDeployments.
pub(crate) const OF_WORKERS: &[Row] = &[(
    "node_repave_interval_s",
    "spec/template/spec/minReadySeconds",
)];

/// Copies fields from a document section to an object. Defaults are omitted in both.
pub(crate) fn write(part: &impl Serialize, rows: &[Row], object: &mut Value) {
    let part = json!(part);
    for (field, place) in rows {
        if let Some(value) = part.get(field).filter(|value| **value != "") {
            let names = place.split('/');
            *names.fold(&mut *object, |above, name| &mut above[name]) = value.clone();
        }
    }
}

/// Copies fields from an object to a document section.
pub(crate) fn read(object: &Value, rows: &[Row], part: &mut Value) {
    for (field, place) in rows {
        let value = object.pointer(&format!("/{place}"));
        if let Some(value) = value.filter(|value| !value.is_null()) {
            part[field] = value.clone();
        }
    }
}

/// Returns the name of the pool field in a document that corresponds to a manifest path, such as `min_cpu` for
/// `minCPU`.
///
/// `place` is relative to a MachineDeployment, or to the machine spec in a MaasMachineTemplate. A path to a nested
/// value returns the enclosing field.
#[must_use]
pub fn name_in_document(place: &str) -> Option<&'static str> {
    let rows = OF_MACHINES.iter().chain(OF_POOLS).chain(OF_WORKERS);
    let mut rows = rows.chain(&[("on_vm_hosts", VIRTUAL)]);
    let row = rows.find(|(_, own)| format!("{place}/").starts_with(&format!("{own}/")));
    row.map(|(field, _)| *field)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_may_lie_within_what_others_write() {
        let rows = [("timeout_s", "deletion/timeout")];
        let (mut object, mut part) = (json!({"deletion": {"drain": 1}}), json!({}));
        write(&json!({"timeout_s": 5}), &rows, &mut object);
        assert_eq!(object, json!({"deletion": {"drain": 1, "timeout": 5}}));
        read(&object, &rows, &mut part);
        assert_eq!(part, json!({"timeout_s": 5}));
        assert_eq!(name_in_document("tags/0"), Some("tags"));
        assert_eq!(name_in_document("tagsOfOthers"), None);
    }
}
