//! The Kubernetes API of a simulated cluster, under `/kubernetes/{uid}`. Palette provides the nodes and system pods.

mod node;
mod system_pods;

use std::collections::BTreeMap;

use bytes::Bytes;
use http::request::Parts;
use http::{HeaderMap, Method, Response, header};
use serde_json::{Value, json};

use super::clusters::cluster::Cluster;
use super::controllers::node::Node;
use super::state::{State, digest, string_field};
use crate::kubernetes::{self, Failure, apply_merge_patch, combine_patches};
use crate::maas::Region;

/// The state of a cluster's API server.
#[derive(Clone, Debug, Default)]
pub(crate) struct ApiServer {
    objects: kubernetes::Cluster,
    /// The changes that clients have made to each node, by its UID. Palette generates the rest of the object.
    patches: BTreeMap<String, Value>,
}

impl Cluster {
    /// Returns the user's bearer token. Clients send it only over TLS.
    pub(crate) fn bearer_token(&self, user: &str) -> String {
        let uid = digest(&format!("{user}{}", self.uid));
        format!("{uid}{}", digest(&self.config_uid))
    }

    fn is_authenticated(&self, headers: &HeaderMap, is_tls: bool) -> bool {
        let Some(given) = headers.get(header::AUTHORIZATION) else {
            return !is_tls;
        };
        let is_of = |user| *given == *format!("Bearer {}", self.bearer_token(user));
        is_of("admin") || is_of("client")
    }
}

/// Handles a request for `/kubernetes/{uid}/…`.
pub(crate) fn handle_request(
    state: &mut State,
    region: &Region,
    parts: &Parts,
    body: &Bytes,
) -> Response<Bytes> {
    try_handle_request(state, region, parts, body).unwrap_or_else(Failure::into_response)
}

fn try_handle_request(
    state: &mut State,
    region: &Region,
    parts: &Parts,
    body: &Bytes,
) -> Result<Response<Bytes>, Failure> {
    let mut segments = parts.uri.path().splitn(4, '/').skip(2);
    let uid = segments.next().unwrap_or_default();
    let path = segments.next().unwrap_or_default();
    let cluster = state.clusters.iter().position(|cluster| cluster.uid == uid);
    let cluster = cluster.filter(|at| state.clusters[*at].has_kubeconfig());
    let at = cluster.ok_or_else(|| Failure::unavailable("the cluster does not exist"))?;

    let cluster = &state.clusters[at];
    if !cluster.is_authenticated(&parts.headers, state.origin.starts_with("https")) {
        return Err(Failure::new(401, "Unauthorized", "Unauthorized"));
    }
    let nodes: Vec<&Node> = state
        .nodes
        .iter()
        .filter(|node| node.cluster == uid)
        .collect();
    let is_leader = |node: &&Node| node.is_control_plane && node.is_ready();
    if !cluster.is_nested && !nodes.iter().any(is_leader) {
        return Err(Failure::unavailable("no control plane node is running"));
    }
    if parts.method == Method::DELETE && path.starts_with("api/v1/nodes/") {
        return Err(Failure::not_simulated("DELETE", &[path]));
    }

    let mut api = cluster.api_server.clone();
    api.update_objects(cluster, &nodes, region, state.now_ms);
    let response = api.objects.respond(path, parts, body);
    if parts.method == Method::PATCH && response.status().is_success() {
        api.record_patch(body, response.body());
    }
    state.clusters[at].api_server = api;
    Ok(response)
}

impl ApiServer {
    pub(crate) fn is_cordoned(&self, node: &str) -> bool {
        self.objects
            .nodes
            .get(node)
            .is_some_and(|node| node["spec"]["unschedulable"] == true)
    }

    pub(crate) fn count_evictable_pods(&self, node: &str) -> usize {
        let pods = self
            .objects
            .pods
            .values()
            .filter(|pod| pod["spec"]["nodeName"] == node);
        pods.filter(|pod| pod["metadata"]["ownerReferences"][0]["kind"] == "ReplicaSet")
            .count()
    }

    fn update_objects(&mut self, cluster: &Cluster, nodes: &[&Node], region: &Region, now_ms: i64) {
        let pack = cluster
            .infra_profile()
            .and_then(|profile| profile.pack_for_layer("k8s"));
        self.objects.version = pack.map(|layer| layer.tag.clone()).unwrap_or_default();
        self.objects.now_ms = now_ms;
        self.objects.nodes.clear();
        for node in nodes.iter().filter(|node| node.has_object) {
            let mut object = node::node_object(node, cluster, region, now_ms);
            if let Some(patch) = self.patches.get(string_field(&object["metadata"], "uid")) {
                apply_merge_patch(&mut object, patch);
            }
            if node.is_unschedulable() {
                object["spec"]["unschedulable"] = true.into();
            }
            self.objects.nodes.insert(node.hostname.clone(), object);
        }
        let nodes = &self.objects.nodes;
        self.patches
            .retain(|uid, _| nodes.values().any(|node| node["metadata"]["uid"] == **uid));
        system_pods::reconcile(&mut self.objects);
    }

    fn record_patch(&mut self, request: &[u8], response: &[u8]) {
        let parse = |body| serde_json::from_slice::<Value>(body).unwrap_or_default();
        let metadata = &parse(response)["metadata"];
        let patch = self
            .patches
            .entry(string_field(metadata, "uid").to_owned())
            .or_default();
        combine_patches(patch, &parse(request));
        let kept = json!({"resourceVersion": metadata["resourceVersion"], "managedFields": metadata["managedFields"]});
        combine_patches(patch, &json!({"metadata": kept}));
    }
}
