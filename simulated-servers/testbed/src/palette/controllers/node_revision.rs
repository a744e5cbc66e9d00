//! Node revisions, derived from the OS and Kubernetes packs. A new revision replaces the nodes.

use std::cell::RefCell;
use std::collections::BTreeMap;

use serde_json::Value;

use crate::palette::api::uploads;
use crate::palette::profiles::pack::Pack;
use crate::palette::profiles::profile::Profile;
use crate::palette::state::{digest, string_field};

/// The layers that determine the node revision.
pub(crate) const REVISION_LAYERS: [&str; 2] = ["os", "k8s"];
/// The `kubeadmconfig` sections that affect only control plane nodes.
const CONTROL_PLANE_SECTIONS: [&str; 3] = ["apiServer", "controllerManager", "scheduler"];

/// Digests of the node configuration for the control plane and the workers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NodeRevision {
    pub(crate) control_plane: String,
    pub(crate) workers: String,
}

/// A cache key: whether the pack is the Kubernetes layer, whether only node values count, its `name:tag`, and its
/// values.
type CacheKey = (bool, bool, String, String);

const MAX_CACHE_ENTRIES: usize = 100;

thread_local! {
    /// A cache, because every poll of a pool or gateway needs the same few revisions.
    static CACHE: RefCell<BTreeMap<CacheKey, NodeRevision>> = RefCell::default();
}

impl NodeRevision {
    fn from_pack((is_kubernetes, only_node_values, pack, written): &CacheKey) -> Self {
        let mut values =
            uploads::parse_json_or_yaml(written).unwrap_or_else(|| written.as_str().into());
        if *is_kubernetes
            && *only_node_values
            && let Some(sections) = values.as_object_mut()
        {
            sections.retain(|name, _| name == "pack" || name == "kubeadmconfig");
        }
        let made_from = |values: &Value| digest(&format!("{pack}:{values}"));
        Self {
            control_plane: made_from(&values),
            workers: if *is_kubernetes {
                made_from(&without_control_plane(values))
            } else {
                made_from(&values)
            },
        }
    }

    pub(crate) fn digest_for_role(&self, is_control_plane: bool) -> &str {
        if is_control_plane {
            &self.control_plane
        } else {
            &self.workers
        }
    }
}

impl Profile {
    pub(crate) fn node_revision(&self) -> NodeRevision {
        let parts: Vec<NodeRevision> = REVISION_LAYERS
            .iter()
            .map(|layer| self.layer_revision(layer))
            .collect();
        let all = |is_control_plane: bool| {
            let parts = parts
                .iter()
                .map(|part| part.digest_for_role(is_control_plane));
            digest(&parts.collect::<Vec<_>>().join("\n"))
        };
        NodeRevision {
            control_plane: all(true),
            workers: all(false),
        }
    }

    /// Returns one layer's contribution to the node revision.
    pub(crate) fn layer_revision(&self, layer: &str) -> NodeRevision {
        let Some(pack) = self.pack_for_layer(layer) else {
            return NodeRevision::default();
        };
        let Pack { name, tag, .. } = pack;
        let written = self.substitute_variables(&pack.values);
        CACHE.with_borrow_mut(|known| {
            if known.len() > MAX_CACHE_ENTRIES {
                known.clear();
            }
            let known = known.entry((
                layer == "k8s",
                self.repaves_only_for_node_values,
                format!("{name}:{tag}"),
                written,
            ));
            known.or_insert_with_key(NodeRevision::from_pack).clone()
        })
    }

    /// Substitutes variable values for `{{.spectro.var.NAME}}`.
    fn substitute_variables(&self, written: &str) -> String {
        let mut parts = written.split("{{");
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let reference = part.split_once("}}");
            let named = reference.and_then(|(inside, rest)| {
                let name = inside.trim().strip_prefix(".spectro.var.")?;
                Some((self.variable_value(name.split([' ', '|']).next()?)?, rest))
            });
            match named {
                Some((value, rest)) => filled.extend([value, rest]),
                // Palette expands every macro before the values are parsed.
                None => match reference.filter(|(inside, _)| inside.contains(".spectro.")) {
                    Some((inside, rest)) => filled.extend(["macro-", &digest(inside.trim()), rest]),
                    None => filled.extend(["{{", part]),
                },
            }
        }
        filled
    }

    /// Returns the cluster's value for a variable, or the profile's default.
    fn variable_value(&self, name: &str) -> Option<&str> {
        let named = |all: &'_ [Value]| all.iter().position(|item| item["name"] == name);
        match named(&self.variables) {
            Some(at) => Some(string_field(&self.variables[at], "value")),
            None => named(&self.definitions)
                .map(|at| string_field(&self.definitions[at], "defaultValue")),
        }
    }
}

fn without_control_plane(mut values: Value) -> Value {
    if let Some(kubeadm) = values
        .get_mut("kubeadmconfig")
        .and_then(Value::as_object_mut)
    {
        kubeadm.retain(|name, _| !CONTROL_PLANE_SECTIONS.contains(&name.as_str()));
    }
    values
}
