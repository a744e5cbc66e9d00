//! The labels, annotations and taints that users gave a Node, which a `same_machine` redeployment restores.
//!
//! A release clears the machine's annotations and its Node is deleted, so the comment of the release carries them.

use std::collections::BTreeMap;

use lifecycle_core::spec::{Repair, label_of};
use sdk_transport::Error;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::cordon::{PREVIOUS_SCALE_DOWN, SCALE_DOWN_DISABLED};
use crate::inventory::events::list_machine_events;
use crate::kubernetes::conventions::{is_controller, is_startup_taint, value_before_gpu_pause};
use crate::kubernetes::core_v1::{Field, Node, Taint};
use crate::pools::context::Context;
use crate::pools::store::RELEASE_EVENTS;
use crate::pools::store::annotations::{NODE_ANNOTATION, PREFIX, parse_event_comment};
use crate::pools::store::user_annotations::may_be_secret;

/// The key in the comment of a release.
const NODE_SETTINGS: &str = "palette-maas.node-settings";
/// The field managers of the kubelet and the control plane. K3s and RKE2 run their agents under their own names.
const SYSTEM_MANAGERS: [&str; 5] = [
    "kubelet",
    "kube-controller-manager",
    "cloud-controller-manager",
    "k3s",
    "rke2",
];
/// Kubernetes and its subprojects reserve these domains and their subdomains.
const RESERVED_DOMAINS: [&str; 3] = ["kubernetes.io", "k8s.io", "x-k8s.io"];
/// Prefixes of the reserved keys that are meant for administrators.
const ADMINISTRATOR_KEYS: [&str; 2] = [
    "node-role.kubernetes.io/",
    "node.kubernetes.io/exclude-from-external-load-balancers",
];
/// The kubelet may set these labels, but on bare metal an administrator often does.
const TOPOLOGY_PREFIX: &str = "topology.kubernetes.io/";
/// Taints with which a controller marks a temporary state.
const TEMPORARY_TAINTS: [&str; 3] = [
    "ToBeDeletedByClusterAutoscaler",
    "DeletionCandidateOfClusterAutoscaler",
    "weave.works/kured-node-reboot",
];
/// It describes the deleted object.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";
/// The API server's limit for all annotations of an object, less room for those of the driver.
const MAX_ANNOTATION_BYTES: usize = 255 << 10;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct UserSettings {
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    labels: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    taints: Vec<Taint>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    annotations: BTreeMap<String, String>,
    /// The keys of the annotations whose values may be secret. Only the process that released the machine has them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    omitted: Vec<String>,
}

impl UserSettings {
    /// Returns the settings of a member's Node, unless the driver has yet to restore them.
    pub(crate) fn of_member(node: &Node, policy: &Repair) -> Option<Self> {
        let is_annotated = node.metadata.annotations.contains_key(NODE_ANNOTATION);
        is_annotated.then(|| Self::from_node(node, policy))
    }

    /// Returns the settings of a Node, without the labels that request a repair under `policy`.
    fn from_node(node: &Node, policy: &Repair) -> Self {
        let requests = [&policy.restart_label, &policy.replace_label];
        let is_request = |key: &str| {
            let mut requests = requests.iter().filter_map(|request| label_of(request));
            requests.any(|(request, _)| request == key)
        };
        let mut labels = node.metadata.labels.clone();
        labels.retain(|key, value| match value_before_gpu_pause(key, value) {
            Some(earlier) => {
                *value = earlier.to_owned();
                !value.is_empty()
            }
            None => is_user_label(node, key) && !is_request(key),
        });
        let mut taints = node.spec.taints.clone();
        taints.retain(|taint| {
            !is_reserved(&taint.key)
                && !is_startup_taint(taint)
                && !TEMPORARY_TAINTS.contains(&&*taint.key)
        });
        Self {
            labels,
            taints,
            annotations: user_annotations(node),
            omitted: possibly_secret_keys(node),
        }
    }

    /// Returns the entry for the comment of a release. Empty settings are stored too, to supersede earlier ones.
    pub(crate) fn to_comment_entry(&self) -> (&'static str, String) {
        let mut plain = self.clone();
        plain
            .annotations
            .retain(|key, _| !self.omitted.contains(key));
        // In a comment, `@` stands for a space.
        let json = serde_json::to_string(&plain).unwrap_or_default();
        (NODE_SETTINGS, json.replace('@', "\\u0040"))
    }

    /// Adds the omitted values that this process remembers, and drops the annotations for which the Node has no room.
    /// Returns the keys of the annotations that are lost.
    pub(crate) fn complete_for(&mut self, node: &Node, remembered: Option<&Self>) -> Vec<String> {
        let mut lost = Vec::new();
        for key in std::mem::take(&mut self.omitted) {
            match remembered.and_then(|settings| settings.annotations.get(&key)) {
                Some(value) => drop(self.annotations.insert(key, value.clone())),
                None => lost.push(key),
            }
        }

        let present = &node.metadata.annotations;
        let mut size: usize = present
            .iter()
            .map(|(key, value)| key.len() + value.len())
            .sum();
        self.annotations.retain(|key, value| {
            let total = size + key.len() + value.len();
            let is_added = total <= MAX_ANNOTATION_BYTES && !present.contains_key(key);
            if is_added {
                size = total;
            } else {
                lost.push(key.clone());
            }
            is_added
        });
        lost.retain(|key| !present.contains_key(key));
        lost
    }

    /// Reads the settings from the caller's latest release that has any. That of a failed deployment has none.
    pub(crate) async fn read(ctx: &Context, system_id: &str) -> Result<Self, Error> {
        for event in list_machine_events(&ctx.maas, system_id).await? {
            if RELEASE_EVENTS.contains(&&*event.kind)
                && let Some(text) = parse_event_comment(&event.description, NODE_SETTINGS)
                && ctx.identity.is_event_author(&event).await?
            {
                return Ok(serde_json::from_str(&text).unwrap_or_default());
            }
        }
        Ok(Self::default())
    }

    /// Returns the patch that adds the settings which a Node lacks. A value that the new Node already has stays.
    pub(crate) fn into_patch(mut self, node: &Node) -> Option<Value> {
        self.labels
            .retain(|key, _| !node.metadata.labels.contains_key(key));
        self.taints.retain(|saved| {
            let mut current = node.spec.taints.iter();
            !current.any(|taint| taint.key == saved.key && taint.effect == saved.effect)
        });
        if self == Self::default() {
            return None;
        }
        let mut patch = json!({"metadata": {"labels": self.labels}});
        if !self.annotations.is_empty() {
            patch["metadata"]["annotations"] = json!(self.annotations);
        }
        if self.taints.is_empty() {
            return Some(patch);
        }
        // A merge patch replaces the whole list, and Kubernetes changes the taints of a new Node within seconds.
        patch["spec"] = json!({"taints": ([node.spec.taints.clone(), self.taints].concat())});
        Some(node.unless_modified(patch))
    }
}

fn is_user_label(node: &Node, key: &str) -> bool {
    let managers = node.metadata.managers_of(Field::Label(key));
    if is_controller_state(&managers) {
        return false;
    }
    !is_reserved(key) || key.starts_with(TOPOLOGY_PREFIX) && !managers.is_empty()
}

/// Returns the keys of the user's annotations that the comment of a release omits.
pub(crate) fn possibly_secret_keys(node: &Node) -> Vec<String> {
    let annotations = user_annotations(node).into_iter();
    annotations
        .filter(|(key, value)| may_be_secret(key, value))
        .map(|(key, _)| key)
        .collect()
}

fn user_annotations(node: &Node) -> BTreeMap<String, String> {
    let mut annotations = node.metadata.annotations.clone();
    // An interrupted restart has overwritten the user's value.
    match annotations.remove(PREVIOUS_SCALE_DOWN) {
        Some(value) if value.is_empty() => drop(annotations.remove(SCALE_DOWN_DISABLED)),
        Some(value) => drop(annotations.insert(SCALE_DOWN_DISABLED.to_owned(), value)),
        None => {}
    }

    annotations.retain(|key, _| is_user_annotation(node, key));
    annotations
}

fn is_user_annotation(node: &Node, key: &str) -> bool {
    let managers = node.metadata.managers_of(Field::Annotation(key));
    let is_bookkeeping = key.starts_with(PREFIX) || key == LAST_APPLIED;
    // Users do set reserved annotations. Without field managers, the domain is the only evidence.
    let looks_like_state = managers.is_empty() && is_reserved(key) && key != SCALE_DOWN_DISABLED;
    !is_bookkeeping && !looks_like_state && !is_controller_state(&managers)
}

/// Whether the field managers show that no user has chosen a value.
fn is_controller_state(managers: &[&str]) -> bool {
    managers
        .iter()
        .any(|manager| SYSTEM_MANAGERS.contains(manager))
        || !managers.is_empty() && managers.iter().all(|manager| is_controller(manager))
}

fn is_reserved(key: &str) -> bool {
    let Some((domain, _)) = key.split_once('/') else {
        return false;
    };
    let is_within = |parent: &str| {
        let rest = domain.strip_suffix(parent);
        rest.is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    let is_for_administrators = ADMINISTRATOR_KEYS
        .iter()
        .any(|prefix| key.starts_with(prefix))
        || is_within("node-restriction.kubernetes.io");
    RESERVED_DOMAINS.into_iter().any(is_within) && !is_for_administrators
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(value: Value) -> Node {
        serde_json::from_value(value).unwrap()
    }

    #[test]
    fn only_the_labels_and_taints_of_users_are_saved() {
        let labels = |keys: &[&str]| json!({"f:metadata": {"f:labels": serde_json::Map::from_iter(keys.iter().map(|key| (format!("f:{key}"), json!({}))))}});
        let old = node(json!({
            "metadata": {
                "labels": {
                    "kubernetes.io/hostname": "node01", "feature.node.kubernetes.io/cpu-model.id": "85",
                    "from-user-data": "1", "topology.kubernetes.io/region": "eu", "nke.nvidia.com/reboot": "requested-by-nvsentinel",
                    "node-role.kubernetes.io/ceph": "", "topology.kubernetes.io/zone": "rack-1", "notkubernetes.io/team": "db",
                },
                "managedFields": [
                    {"manager": "kubelet", "fieldsV1": labels(&["from-user-data", "topology.kubernetes.io/region"])},
                    {"manager": "kubectl-label", "fieldsV1": labels(&["topology.kubernetes.io/zone"])},
                ],
            },
            "spec": {"taints": [
                {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"},
                {"key": "ToBeDeletedByClusterAutoscaler", "value": "1", "effect": "NoSchedule"},
                {"key": "ceph-only", "effect": "NoSchedule"},
            ]},
        }));

        let expected = json!({
            "labels": {"node-role.kubernetes.io/ceph": "", "topology.kubernetes.io/zone": "rack-1", "notkubernetes.io/team": "db"},
            "taints": [{"key": "ceph-only", "effect": "NoSchedule"}],
        });
        assert_eq!(
            json!(UserSettings::from_node(&old, &Repair::new())),
            expected
        );
    }

    #[test]
    fn restored_settings_keep_what_the_new_node_has() {
        let saved = json!({"labels": {"tier": "old", "team": "db"}, "taints": [{"key": "ceph-only", "effect": "NoSchedule"}]});
        let saved: UserSettings = serde_json::from_value(saved).unwrap();
        let not_ready = json!({"key": "node.kubernetes.io/not-ready", "effect": "NoExecute", "timeAdded": "2026-03-02T10:00:00Z"});
        let new = node(
            json!({"metadata": {"resourceVersion": "7", "labels": {"tier": "new"}}, "spec": {"taints": [not_ready]}}),
        );
        let expected = json!({
            "metadata": {"resourceVersion": "7", "labels": {"team": "db"}},
            "spec": {"taints": [not_ready, {"key": "ceph-only", "effect": "NoSchedule"}]},
        });
        assert_eq!(saved.into_patch(&new), Some(expected));
    }
}
