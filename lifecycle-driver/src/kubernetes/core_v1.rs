//! Nodes, pods and evictions: the Kubernetes objects and calls that draining needs.

use std::collections::BTreeMap;

use cluster_api::drain_rule::LabelSelector;
use http::Method;
use jiff::Timestamp;
use lifecycle_core::Tri;
use sdk_transport::{Error, ErrorKind};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Value, json};

use super::{ApiServer, DISRUPTION_BUDGET};
use crate::problem::ignore_error_kinds;

/// The server code for an eviction that failed despite a successful HTTP status.
const EVICTION_FAILED: &str = "EvictionFailed";

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Metadata {
    pub(crate) name: String,
    pub(crate) namespace: String,
    pub(crate) uid: String,
    pub(crate) resource_version: String,
    pub(crate) labels: BTreeMap<String, String>,
    pub(crate) annotations: BTreeMap<String, String>,
    pub(crate) owner_references: Vec<OwnerReference>,
    pub(crate) creation_timestamp: Option<Timestamp>,
    /// The end of the grace period.
    pub(crate) deletion_timestamp: Option<Timestamp>,
    pub(crate) managed_fields: Vec<ManagedFields>,
}

/// The fields that one client has written last.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct ManagedFields {
    manager: String,
    fields_v1: FieldSet,
}

/// The parts of a field set that show who has set a label, an annotation or a cordon.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct FieldSet {
    #[serde(rename = "f:metadata")]
    metadata: Value,
    #[serde(rename = "f:spec")]
    spec: SpecFieldSet,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct SpecFieldSet {
    #[serde(rename = "f:unschedulable")]
    unschedulable: Option<Value>,
}

/// A field whose writer is of interest.
#[derive(Clone, Copy)]
pub(crate) enum Field<'a> {
    Label(&'a str),
    Annotation(&'a str),
    Unschedulable,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct OwnerReference {
    pub(crate) kind: String,
    pub(crate) controller: bool,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Node {
    pub(crate) metadata: Metadata,
    pub(crate) spec: NodeSpec,
    pub(crate) status: NodeStatus,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct NodeSpec {
    #[serde(rename = "providerID")]
    pub(crate) provider_id: String,
    pub(crate) unschedulable: bool,
    #[serde(deserialize_with = "null_as_empty")]
    pub(crate) taints: Vec<Taint>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Taint {
    pub(crate) key: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) value: String,
    pub(crate) effect: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) time_added: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct NodeStatus {
    pub(crate) conditions: Vec<Condition>,
    pub(crate) addresses: Vec<Address>,
    #[serde(rename = "volumesAttached")]
    pub(crate) volumes_attached: Vec<AttachedVolume>,
    #[serde(rename = "nodeInfo")]
    pub(crate) node_info: NodeInfo,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct NodeInfo {
    #[serde(rename = "bootID")]
    pub(crate) boot_id: String,
    #[serde(rename = "systemUUID")]
    pub(crate) system_uuid: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Condition {
    #[serde(rename = "type")]
    pub(crate) kind: String,
    /// `True`, `False` or `Unknown`.
    pub(crate) status: String,
    pub(crate) message: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Address {
    pub(crate) address: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct EvictionStatus {
    status: String,
    message: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct DisruptionBudget {
    pub(crate) metadata: Metadata,
    spec: DisruptionBudgetSpec,
    status: DisruptionBudgetStatus,
}

impl DisruptionBudget {
    /// In `policy/v1`, an absent selector selects no pod, and an empty one all pods of the namespace.
    pub(crate) fn selects(&self, pod: &Pod) -> bool {
        let selector = self.spec.selector.as_ref();
        pod.metadata.namespace == self.metadata.namespace
            && selector.is_some_and(|selector| selector.matches(&pod.metadata.labels))
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct DisruptionBudgetSpec {
    selector: Option<LabelSelector>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct DisruptionBudgetStatus {
    disruptions_allowed: u32,
    expected_pods: u32,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct AttachedVolume {
    /// `kubernetes.io/csi/DRIVER^HANDLE` for a CSI volume.
    pub(crate) name: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Volume {
    pub(crate) name: String,
    pub(crate) persistent_volume_claim: Option<Claim>,
    /// Set for a generic ephemeral volume, which has one claim per pod.
    pub(crate) ephemeral: Option<Value>,
    pub(crate) empty_dir: Option<Value>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Claim {
    pub(crate) claim_name: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct PodSpec {
    pub(crate) volumes: Vec<Volume>,
    pub(crate) tolerations: Option<Vec<Toleration>>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Toleration {
    key: String,
    operator: String,
    value: String,
    effect: String,
    toleration_seconds: Option<i64>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Pod {
    pub(crate) metadata: Metadata,
    pub(crate) spec: PodSpec,
    pub(crate) status: PodStatus,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct PodStatus {
    pub(crate) phase: String,
    pub(crate) conditions: Vec<Condition>,
}

fn null_as_empty<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Taint>, D::Error> {
    Ok(Option::deserialize(deserializer)?.unwrap_or_default())
}

impl Metadata {
    /// `namespace/name`.
    pub(crate) fn full_name(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
    }

    /// Returns the clients to which the API server attributes a field, such as `kubelet` or `kubectl`.
    pub(crate) fn managers_of(&self, field: Field<'_>) -> Vec<&str> {
        let is_owner = |entry: &&ManagedFields| {
            let FieldSet { metadata, spec } = &entry.fields_v1;
            let has = |map: &str, key: &str| metadata[map].get(format!("f:{key}")).is_some();
            match field {
                Field::Label(key) => has("f:labels", key),
                Field::Annotation(key) => has("f:annotations", key),
                Field::Unschedulable => spec.unschedulable.is_some(),
            }
        };
        let owners = self.managed_fields.iter().filter(is_owner);
        owners.map(|entry| &*entry.manager).collect()
    }
}

impl Node {
    /// Makes a patch fail with a conflict if the Node has changed since it was read.
    pub(crate) fn unless_modified(&self, mut patch: Value) -> Value {
        if !self.metadata.resource_version.is_empty() {
            patch["metadata"]["resourceVersion"] = self.metadata.resource_version.as_str().into();
        }
        patch
    }

    pub(crate) fn ready_condition(&self) -> Option<&Condition> {
        let mut conditions = self.status.conditions.iter();
        conditions.find(|condition| condition.kind == "Ready")
    }

    pub(crate) fn is_ready(&self) -> Tri {
        match self.ready_condition().map(|ready| &*ready.status) {
            Some("True") => Tri::True,
            Some("False") => Tri::False,
            _ => Tri::Unknown,
        }
    }
}

impl Pod {
    /// Whether the pod may stay on a Node with this taint for an unlimited time.
    pub(crate) fn tolerates(&self, taint: &Taint) -> bool {
        // Kubernetes uses the first toleration that matches.
        let first = self.spec.tolerations.iter().flatten().find(|toleration| {
            (toleration.key.is_empty() || toleration.key == taint.key)
                && (toleration.effect.is_empty() || toleration.effect == taint.effect)
                && (toleration.operator == "Exists" || toleration.value == taint.value)
        });
        first.is_some_and(|toleration| toleration.toleration_seconds.is_none())
    }

    pub(crate) fn is_finished(&self) -> bool {
        matches!(&*self.status.phase, "Succeeded" | "Failed")
    }

    pub(crate) fn is_terminating(&self) -> bool {
        self.metadata.deletion_timestamp.is_some()
    }

    fn api_path(&self) -> String {
        let namespace = &self.metadata.namespace;
        let name = &self.metadata.name;
        format!("/api/v1/namespaces/{namespace}/pods/{name}")
    }
}

impl ApiServer {
    pub(crate) async fn list_nodes(&self) -> Result<Vec<Node>, Error> {
        self.list("kubernetes.nodes", "/api/v1/nodes", "").await
    }

    /// Reads a Node again. It uses a list, because the documented role has no `get`.
    pub(crate) async fn find_node(&self, name: &str) -> Result<Option<Node>, Error> {
        let filter = format!("&fieldSelector=metadata.name%3D{name}");
        let nodes: Vec<Node> = self
            .list("kubernetes.nodes", "/api/v1/nodes", &filter)
            .await?;
        Ok(nodes.into_iter().find(|node| node.metadata.name == name))
    }

    pub(crate) async fn list_pods_on_node(&self, node: &Node) -> Result<Vec<Pod>, Error> {
        let filter = format!("&fieldSelector=spec.nodeName%3D{}", node.metadata.name);
        self.list("kubernetes.pods", "/api/v1/pods", &filter).await
    }

    /// Lists optional objects. Returns `None` if the user may not read them or the cluster has no such kind.
    pub(crate) async fn list_if_permitted<T: DeserializeOwned>(
        &self,
        operation: &'static str,
        path: &str,
    ) -> Result<Option<Vec<T>>, Error> {
        let found = self.list(operation, path, "").await;
        ignore_error_kinds(&[ErrorKind::Forbidden, ErrorKind::NotFound], found)
    }

    /// Returns each disruption budget that allows no eviction now. A user who may not list budgets
    /// learns of them from rejected evictions.
    pub(crate) async fn list_blocking_pdbs(&self) -> Result<Vec<DisruptionBudget>, Error> {
        let path = "/apis/policy/v1/poddisruptionbudgets";
        let budgets: Option<Vec<DisruptionBudget>> =
            self.list_if_permitted("kubernetes.budgets", path).await?;
        let mut budgets = budgets.unwrap_or_default();
        budgets.retain(|budget| {
            budget.status.expected_pods > 0 && budget.status.disruptions_allowed == 0
        });
        Ok(budgets)
    }

    pub(crate) async fn patch_node(&self, node: &Node, change: &Value) -> Result<(), Error> {
        let path = format!("/api/v1/nodes/{}", node.metadata.name);
        self.patch("kubernetes.change_node", &path, change).await
    }

    /// Deletes the Node, but not a newer one with the same name.
    pub(crate) async fn delete_node(&self, node: &Node) -> Result<(), Error> {
        let path = format!("/api/v1/nodes/{}", node.metadata.name);
        self.delete("kubernetes.delete_node", &path, &node.metadata)
            .await
    }

    /// Evicts a pod if its disruption budgets allow it.
    pub(crate) async fn evict(&self, pod: &Pod) -> Result<(), Error> {
        let path = format!("{}/eviction", pod.api_path());
        let eviction = json!({
            "apiVersion": "policy/v1", "kind": "Eviction",
            "metadata": {"name": pod.metadata.name, "namespace": pod.metadata.namespace},
            "deleteOptions": delete_options_with_uid(&pod.metadata),
        });
        let response = self.send("kubernetes.evict", Method::POST, &path, Some(&eviction));
        let response = response.await;
        ignore_not_found(response.and_then(|response| check_eviction_status(response.body())))
    }

    /// Deletes a pod regardless of disruption budgets.
    pub(crate) async fn delete_pod(&self, pod: &Pod) -> Result<(), Error> {
        self.delete("kubernetes.delete_pod", &pod.api_path(), &pod.metadata)
            .await
    }

    async fn delete(
        &self,
        operation: &'static str,
        path: &str,
        object: &Metadata,
    ) -> Result<(), Error> {
        let options = delete_options_with_uid(object);
        let response = self.send(operation, Method::DELETE, path, Some(&options));
        ignore_not_found(response.await.map(drop))
    }
}

/// A failed eviction can have the HTTP status 201, so check the `Status` in the body.
fn check_eviction_status(response: &[u8]) -> Result<(), Error> {
    let response: EvictionStatus = serde_json::from_slice(response).unwrap_or_default();
    if response.status == "Failure" {
        return Err(Error::new(ErrorKind::StateConflict, response.message)
            .with_server_code(Some(EVICTION_FAILED.to_owned())));
    }
    Ok(())
}

/// Returns options with a UID precondition, which protects a newer object with the same name.
fn delete_options_with_uid(object: &Metadata) -> Value {
    json!({"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": {"uid": object.uid}})
}

fn ignore_not_found(outcome: Result<(), Error>) -> Result<(), Error> {
    match outcome {
        Err(error)
            if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::StateConflict)
                && blocking_pdb_name(&error).is_none()
                && error.server_code() != Some(EVICTION_FAILED) =>
        {
            Ok(())
        }
        outcome => outcome,
    }
}

pub(crate) fn blocking_pdb_name(error: &Error) -> Option<&str> {
    if error.server_code() != Some(DISRUPTION_BUDGET) {
        return None;
    }
    // Kubernetes gives the name only in this sentence.
    let name = error.message().strip_prefix("The disruption budget ");
    name.and_then(|rest| rest.split(' ').next()).or(Some(""))
}
