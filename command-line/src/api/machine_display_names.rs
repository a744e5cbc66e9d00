//! Maps the system IDs in a response back to the names that the user typed.

use std::collections::BTreeMap;

use sdk_transport::definition::Field;
use serde_json::{Map, Value};

/// The typed names, by system ID.
#[derive(Clone, Default)]
pub(crate) struct MachineNames(BTreeMap<String, String>);

impl MachineNames {
    /// `typed` holds the arguments of a call, and `resolved` holds the same arguments with IDs in place of names.
    pub(crate) fn new(typed: &Map<String, Value>, resolved: &Map<String, Value>) -> Self {
        let mut names = BTreeMap::new();
        for (argument, typed) in typed {
            if let Some(resolved) = resolved.get(argument) {
                let pairs = json_string_values(typed)
                    .into_iter()
                    .zip(json_string_values(resolved));
                let changed = pairs.filter(|(name, key)| name != key);
                names.extend(changed.map(|(name, key)| (key.to_owned(), name.to_owned())));
            }
        }
        Self(names)
    }

    /// Returns the name that the user typed for a machine, or else its system ID.
    pub(crate) fn display_name<'a>(&'a self, system_id: &'a str) -> &'a str {
        self.0.get(system_id).map_or(system_id, String::as_str)
    }
}

/// Whether an argument refers to MAAS nodes: machines, devices or controllers.
pub(crate) fn argument_refers_to_maas_node(field: &Field) -> bool {
    let mut records = field.of.iter().map(|record| record());
    records.any(|record| record.key == Some("system_id"))
}

fn json_string_values(value: &Value) -> Vec<&str> {
    match value {
        Value::Array(values) => values.iter().filter_map(Value::as_str).collect(),
        one => one.as_str().into_iter().collect(),
    }
}
