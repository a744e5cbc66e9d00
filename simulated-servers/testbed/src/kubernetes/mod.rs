//! A stand-in for the Kubernetes API server and its controllers: nodes, pods and evictions.
//!
//! It serves the clusters of the simulated Palette, and the project's own tests of Kubernetes workers. Responses follow
//! the Kubernetes API reference as far as `kubectl` and the driver need.

mod discovery;
mod nodes;
mod patch;
mod permissions;
mod pods;
mod reply;
mod selector;
mod table;
mod workloads;

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use http::request::Parts;
use http::{HeaderName, Response, header};
use serde_json::{Value, json};

pub use self::nodes::is_ready;
pub(crate) use self::patch::{apply_merge_patch, combine_patches};
pub use self::reply::Failure;
use self::reply::{json_response, list_json};
use self::selector::Selector;

/// The objects of a cluster. Tests can read and edit them directly.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Cluster {
    /// The Kubernetes version, such as `1.32.4`.
    pub version: String,
    /// The time from which tables compute ages, in milliseconds since the Unix epoch.
    pub now_ms: i64,
    /// Node objects by name.
    pub nodes: BTreeMap<String, Value>,
    /// Pod objects by `namespace/name`.
    pub pods: BTreeMap<String, Value>,
    /// Additional labels of namespaces, by name.
    pub namespaces: BTreeMap<String, Value>,
    /// PersistentVolume objects.
    pub volumes: Vec<Value>,
    /// VolumeAttachment objects.
    pub attachments: Vec<Value>,
    /// The Event objects that clients have created.
    pub events: Vec<Value>,
    /// The `minAvailable` of the disruption budget of `shop/web`.
    pub min_available: usize,
    /// A pod that has two disruption budgets, as `namespace/name`.
    pub pod_with_two_budgets: Option<String>,
    /// Permissions that the user lacks, such as `delete nodes`.
    pub forbidden: BTreeSet<String>,
    /// The permissions that requests have used, such as `list storage.k8s.io/volumeattachments`.
    pub used_permissions: BTreeSet<String>,
    /// The pods that were evicted, as `namespace/name`.
    pub evicted_pods: Vec<String>,
    /// The number of pods that were deleted without an eviction.
    pub deleted: usize,
    /// The pods of `shop/web` that went down with their node.
    pub lost: Vec<String>,
    serial: usize,
}

struct Request<'r> {
    method: &'r str,
    path: &'r [&'r str],
    selector: Selector,
    /// The name under which `managedFields` records the client.
    manager: &'r str,
    body: Value,
}

impl Request<'_> {
    fn list_matching<'v>(&self, kind: &str, objects: impl IntoIterator<Item = &'v Value>) -> Value {
        let objects = objects
            .into_iter()
            .filter(|object| self.selector.matches_object(object));
        list_json(kind, &objects.collect::<Vec<_>>())
    }
}

impl Cluster {
    /// Creates a cluster without nodes.
    #[must_use]
    pub fn new(version: &str) -> Self {
        Self {
            version: version.to_owned(),
            ..Self::default()
        }
    }

    /// Handles an authenticated request. `path` is relative to the server's URL.
    pub fn respond(&mut self, path: &str, parts: &Parts, body: &[u8]) -> Response<Bytes> {
        let header = |name: HeaderName| {
            parts
                .headers
                .get(name)
                .and_then(|value| value.to_str().ok())
        };
        let path: Vec<_> = path.trim_matches('/').split('/').collect();
        let selector = Selector::from_query(parts.uri.query().unwrap_or_default());
        let result = selector.and_then(|selector| {
            self.route(&Request {
                method: parts.method.as_str(),
                path: &path,
                selector,
                manager: header(header::USER_AGENT)
                    .and_then(|agent| agent.split('/').next())
                    .unwrap_or("unknown"),
                body: serde_json::from_slice(body).unwrap_or_default(),
            })
        });
        let wants_table =
            header(header::ACCEPT).is_some_and(|accepted| accepted.contains("as=Table"));
        match result {
            Ok((status, body)) if wants_table => {
                json_response(status, &table::to_table(body, self.now_ms))
            }
            Ok((status, body)) => json_response(status, &body),
            Err(failure) => failure.into_response(),
        }
    }

    fn route(&mut self, request: &Request<'_>) -> Result<(u16, Value), Failure> {
        self.authorize(request.method, request.path)?;

        let body = &request.body;
        match (request.method, request.path) {
            ("GET", ["api", "v1", path @ ..]) if !path.is_empty() => {
                Ok((200, self.get_core_object(path, request)?))
            }
            ("GET", ["apis", "storage.k8s.io", "v1", "volumeattachments"]) => Ok((
                200,
                request.list_matching("VolumeAttachment", &self.attachments),
            )),
            ("GET", ["apis", "policy", "v1", "poddisruptionbudgets"]) => Ok((
                200,
                request.list_matching("PodDisruptionBudget", &self.web_disruption_budget()),
            )),
            (
                "GET",
                [
                    "apis",
                    "apps",
                    "v1",
                    "namespaces",
                    namespace,
                    "daemonsets",
                    name,
                ],
            ) => Ok((200, self.daemon_set(namespace, name)?)),
            ("GET", path) => Ok((200, discovery::discovery_document(path, &self.version)?)),
            ("PATCH", ["api", "v1", "nodes", name]) => {
                Ok((200, self.patch_node(name, request.manager, body)?))
            }
            ("DELETE", ["api", "v1", "nodes", name]) => Ok((200, self.delete_node(name, body)?)),
            ("DELETE", ["api", "v1", "namespaces", namespace, "pods", name]) => {
                Ok((200, self.delete_pod(namespace, name, body)?))
            }
            (
                "POST",
                [
                    "api",
                    "v1",
                    "namespaces",
                    namespace,
                    "pods",
                    name,
                    "eviction",
                ],
            ) => self.evict_pod(namespace, name, &body["deleteOptions"]),
            ("POST", ["api", "v1", "namespaces", "default", "events"]) => {
                self.events.push(body.clone());
                Ok((201, body.clone()))
            }
            (
                "POST",
                [
                    "apis",
                    "authorization.k8s.io",
                    "v1",
                    "selfsubjectaccessreviews",
                ],
            ) => Ok((201, self.review_access(body))),
            (method, path) => Err(Failure::not_simulated(method, path)),
        }
    }

    fn get_core_object(&self, path: &[&str], request: &Request<'_>) -> Result<Value, Failure> {
        Ok(match path {
            ["namespaces"] => request.list_matching("Namespace", &self.namespace_objects()),
            ["persistentvolumes"] => request.list_matching("PersistentVolume", &self.volumes),
            ["nodes"] => request.list_matching("Node", self.nodes.values()),
            ["nodes", name] => self.node(name)?.clone(),
            ["pods"] => request.list_matching("Pod", self.pods.values()),
            ["namespaces", namespace, "pods"] => {
                let pods = self.pods.values();
                request.list_matching(
                    "Pod",
                    pods.filter(|pod| pod["metadata"]["namespace"] == *namespace),
                )
            }
            ["namespaces", namespace, "pods", name] => self.pod(namespace, name)?.clone(),
            _ => return Err(Failure::unknown_resource()),
        })
    }

    /// Returns the namespaces that have pods.
    fn namespace_objects(&self) -> Vec<Value> {
        let names = self
            .pods
            .values()
            .filter_map(|pod| pod["metadata"]["namespace"].as_str());
        let objects = names.collect::<BTreeSet<_>>().into_iter().map(|name| {
            let mut namespace = new_object("Namespace", "", name, 0);
            let labels = &mut namespace["metadata"]["labels"];
            *labels = self
                .namespaces
                .get(name)
                .cloned()
                .unwrap_or_else(|| json!({}));
            labels["kubernetes.io/metadata.name"] = name.into();
            namespace
        });
        objects.collect()
    }

    /// Returns a new number for a name, UID or resource version.
    pub(crate) fn next_serial(&mut self) -> usize {
        self.serial += 1;
        self.serial
    }
}

fn new_object(kind: &str, namespace: &str, name: &str, serial: usize) -> Value {
    let mut object = json!({
        "apiVersion": "v1", "kind": kind,
        "metadata": {"name": name, "uid": format!("00000000-0000-0000-0000-{serial:012}"), "labels": {}, "annotations": {}},
        "spec": {}, "status": {},
    });
    if !namespace.is_empty() {
        object["metadata"]["namespace"] = namespace.into();
    }
    object
}

/// Checks the precondition in the `DeleteOptions` of a request.
fn check_uid_precondition(object: &Value, options: &Value) -> Result<(), Failure> {
    let expected = &options["preconditions"]["uid"];
    if expected.is_null() || *expected == object["metadata"]["uid"] {
        return Ok(());
    }
    let message = "the UID in the precondition does not match the UID in record";
    Err(Failure::new(409, "Conflict", message))
}
