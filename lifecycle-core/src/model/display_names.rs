//! Lookup of the names that messages show for nodes and machines.
use super::node_subject;
use crate::prelude::*;
use crate::{SubjectPath, cluster_pool_key};

/// A view of [`World::display_names`](crate::World::display_names). Every lookup falls back to the ID itself.
#[derive(Clone, Copy, Default)]
pub(crate) struct DisplayNames<'a>(Option<&'a BTreeMap<String, String>>);

impl<'a> DisplayNames<'a> {
    pub(crate) fn new(names: &'a BTreeMap<String, String>) -> Self {
        Self((!names.is_empty()).then_some(names))
    }

    /// Returns the display name for a key, if the caller has set one.
    pub(crate) fn get(self, key: &str) -> Option<&'a str> {
        self.0?.get(key).map(String::as_str)
    }

    pub(crate) fn machine_name(self, system_id: &'a str) -> &'a str {
        self.get(system_id).unwrap_or(system_id)
    }

    /// Returns a node's name. A machine that has no node appears in a node's place under its system ID.
    pub(crate) fn node_name(self, cluster: &str, node: &'a str) -> &'a str {
        // Checking `self.0` first avoids building the key when there are no names.
        let name = self
            .0
            .and_then(|_| self.get(&cluster_pool_key(cluster, node)));
        name.unwrap_or_else(|| self.machine_name(node))
    }

    /// Replaces the node in a `{cluster}/{pool}/{node}` subject with its display name.
    ///
    /// Rules and previews use subjects as keys, so call this only on a finished result.
    pub(crate) fn rename_subject(self, subject: &mut String) {
        if self.0.is_none() {
            return;
        }
        let path = SubjectPath::parse(subject);
        if let Some((pool_key, node)) = path.split_after_pool() {
            *subject = node_subject(pool_key, self.node_name(path.cluster(), node));
        }
    }
}
