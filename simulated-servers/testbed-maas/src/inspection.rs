//! Direct access to everything that the simulated region stores, for the project's whole-system simulation.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::Region;

impl Region {
    /// Returns the JSON of every node by system ID: its API representation, and the fields that the API omits.
    #[doc(hidden)]
    #[must_use]
    pub fn stored_nodes(&self) -> BTreeMap<String, (Vec<u8>, Value)> {
        let state = self.state();
        let served = state.serialized_nodes.get();

        let nodes = state.nodes.iter().map(|node| {
            let mut shown = Vec::new();
            state.write_node_json(node, &mut shown);
            let omitted =
                json!({"agent_name": node.agent_name, "power_parameters": node.power_parameters});
            (node.system_id().to_owned(), (shown, omitted))
        });
        let nodes = nodes.collect();

        state.serialized_nodes.set(served);
        nodes
    }

    /// Returns a number that changes whenever [`stored_objects`](Self::stored_objects) may have changed.
    #[doc(hidden)]
    #[must_use]
    pub fn objects_version(&self) -> u64 {
        self.state().store.changes
    }

    /// Returns every object other than a node, by its kind and its name or ID.
    #[doc(hidden)]
    #[must_use]
    pub fn stored_objects(&self) -> Value {
        let state = self.state();
        let kinds = state.store.by_kind().map(|(kind, objects)| {
            let objects = objects.iter().map(|object| {
                let name = ["ip", "name"].iter().find_map(|key| object[key].as_str());
                let key = match (name, object.get("id")) {
                    (Some(name), None) => name.to_owned(),
                    _ => object["resource_uri"].to_string(),
                };
                (key, object.clone())
            });
            (kind.trim_end_matches('/'), objects.collect::<Value>())
        });
        kinds.collect()
    }
}
