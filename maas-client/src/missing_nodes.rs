//! Finds the nodes in a call that do not exist. MAAS ignores them, or fails without naming them.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::{
    Error, ErrorKind,
    definition::{Definition, Type},
};
use serde_json::{Map, Value};

use crate::{
    Client, MachineFilter,
    node_names::{list_matching_nodes, looks_like_system_id},
};

/// Names that are not the system ID of any node.
#[derive(Debug, Default)]
pub(crate) struct MissingNodes {
    /// Each unknown ID, with the system ID of the node that has it as a hostname.
    names: BTreeMap<String, Option<String>>,
}

impl MissingNodes {
    /// Returns the names that are not the system ID of a node.
    pub(crate) async fn find_among(client: &Client, names: &BTreeSet<&str>) -> Result<Self, Error> {
        let by_id = |names| MachineFilter::new().system_id(names);
        let all: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
        let known = list_matching_nodes(client, &all, by_id).await?;
        let known: BTreeSet<&str> = known.iter().map(|node| &*node.system_id).collect();
        let missing = names.difference(&known).map(|&name| name.to_owned());
        let missing: Vec<String> = missing.collect();
        let by_name = |names| MachineFilter::new().hostname(names);
        let named = list_matching_nodes(client, &missing, by_name).await?;
        let names = missing.into_iter().map(|name| {
            let node = named.iter().find(|node| node.hostname == name);
            (name, node.map(|node| node.system_id.clone()))
        });
        Ok(Self {
            // Names that cannot be system IDs were resolved before the call was sent.
            names: names
                .filter(|(name, node)| node.is_none() || looks_like_system_id(name))
                .collect(),
        })
    }

    /// Omits names that may be the system ID of a deleted node.
    pub(crate) fn without_possibly_deleted(mut self) -> Self {
        self.names
            .retain(|name, node| node.is_some() || !looks_like_system_id(name));
        self
    }

    pub(crate) fn extend(&mut self, other: Self) {
        self.names.extend(other.names);
    }

    pub(crate) fn names(&self) -> Vec<&str> {
        self.names.keys().map(String::as_str).collect()
    }

    /// Builds an error that lists the missing nodes, or returns `None` if there are none.
    pub(crate) fn to_error(&self) -> Option<Error> {
        if self.names.is_empty() {
            return None;
        }
        let message = format!("no node has the system ID {}", self.names().join(", "));
        Some(Error::new(ErrorKind::NotFound, message))
    }

    /// Removes the names that are hostnames, and returns them with their system IDs.
    pub(crate) fn take_hostnames(&mut self) -> BTreeMap<String, String> {
        let named = self
            .names
            .iter()
            .filter_map(|(name, node)| Some((name.clone(), node.clone()?)));
        let named = named.collect();
        self.names.retain(|_, node| node.is_none());
        named
    }
}

/// Returns the system IDs in the list arguments of a call.
pub(crate) fn system_ids_in_arguments(
    definition: &Definition,
    given: &Map<String, Value>,
) -> BTreeSet<String> {
    let lists = definition.arguments.iter().filter(|argument| {
        let is_node = argument
            .of
            .iter()
            .any(|record| record().key == Some("system_id"));
        is_node && matches!(argument.kind.required().0, Type::List(_))
    });
    let values = lists.filter_map(|argument| given.get(argument.name)?.as_array());
    let ids = values.flatten().filter_map(|node| match node {
        Value::Object(node) => node.get("system_id")?.as_str(),
        id => id.as_str(),
    });
    ids.map(str::to_owned).collect()
}

/// Whether MAAS rejected the whole call because of unknown nodes, without naming them.
pub(crate) fn is_unknown_nodes_error(error: &Error) -> bool {
    let messages = error.fields().get("system_id").into_iter().flatten();
    messages
        .into_iter()
        .any(|message| message.contains("invalid system ids"))
}

/// Adds a hint that lists the missing nodes to the error.
pub(crate) async fn add_missing_nodes_hint(
    client: &Client,
    named: &BTreeSet<String>,
    error: Error,
) -> Error {
    let names = named.iter().map(String::as_str).collect();
    // If this lookup fails, the error keeps the message from MAAS.
    let mut missing = MissingNodes::find_among(client, &names)
        .await
        .unwrap_or_default();
    missing.take_hostnames();
    match missing.to_error() {
        Some(why) => error.with_hint(why.message()),
        None => error,
    }
}
