//! Fields that Cluster API only calls otherwise. One row here writes such a field, reads it back, and names it where two manifests differ.

use serde::Serialize;
use serde_json::{Value, json};

use crate::pools::VIRTUAL;

/// A field of a part of a document, and its place in an object, with slashes if it lies deeper.
type Row = (&'static str, &'static str);

/// Of `machines` of a pool, below `spec.template.spec` of the MaasMachineTemplate.
pub(crate) const OF_MACHINES: &[Row] = &[
    ("resource_pool", "resourcePool"),
    ("min_cpu", "minCPU"),
    ("min_memory_mib", "minMemory"),
    ("tags", "tags"),
];

/// Of a pool itself, in the same place.
pub(crate) const OF_POOLS: &[Row] = &[("in_memory", "deployInMemory")];

/// Of a worker pool, anywhere in its MachineDeployments.
pub(crate) const OF_WORKERS: &[Row] = &[(
    "node_repave_interval_s",
    "spec/template/spec/minReadySeconds",
)];

/// Gives an object what a part of a document says. A document leaves defaults out, and so does the object.
pub(crate) fn write(part: &impl Serialize, rows: &[Row], object: &mut Value) {
    let part = json!(part);
    for (field, place) in rows {
        if let Some(value) = part.get(field).filter(|value| **value != "") {
            let names = place.split('/');
            *names.fold(&mut *object, |above, name| &mut above[name]) = value.clone();
        }
    }
}

/// Gives a part of a document what an object says.
pub(crate) fn read(object: &Value, rows: &[Row], part: &mut Value) {
    for (field, place) in rows {
        let value = object.pointer(&format!("/{place}"));
        if let Some(value) = value.filter(|value| !value.is_null()) {
            part[field] = value.clone();
        }
    }
}

/// What a document calls the field of a pool that stands at this place or above it: of a MachineDeployment, or of the machine in a template.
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
