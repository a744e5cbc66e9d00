//! The Kubernetes API of a simulated cluster, under `/kubernetes/{uid}`: nodes, system pods and evictions.
//!
//! Responses follow the Kubernetes API reference as far as `kubectl` and the driver need. You cannot run other
//! workloads.

mod node;
mod pod;
mod reply;
mod selector;
mod table;

use std::collections::BTreeMap;

use bytes::Bytes;
use http::request::Parts;
use http::{HeaderMap, Response, header};
use serde_json::{Value, json};

use self::pod::Pods;
use self::reply::{Failure, list, respond};
use self::selector::Selector;
use super::cluster::Cluster;
use super::node::Node;
use super::state::{State, digest, text};
use crate::maas::Region;

/// What an API server keeps beside what it learns of its machines.
#[derive(Clone, Debug, Default)]
pub(crate) struct ApiServer {
    /// What was changed in the objects of nodes, by their uids.
    changes: BTreeMap<String, Value>,
    pods: Pods,
}

struct Request<'r> {
    method: &'r str,
    path: &'r [&'r str],
    selector: Selector,
    body: Value,
}

impl Cluster {
    /// What lets this user in. Clients do not give it to a server without TLS.
    pub(crate) fn token(&self, user: &str) -> String {
        let uid = digest(&format!("{user}{}", self.uid));
        format!("{uid}{}", digest(&self.config_uid))
    }

    fn lets_in(&self, headers: &HeaderMap, is_tls: bool) -> bool {
        let Some(given) = headers.get(header::AUTHORIZATION) else {
            return !is_tls;
        };
        let is_of = |user| *given == *format!("Bearer {}", self.token(user));
        is_of("admin") || is_of("client")
    }
}

/// Answers a request for `/kubernetes/{uid}/…`.
pub(crate) fn answer(
    state: &mut State,
    region: &Region,
    parts: &Parts,
    body: &Bytes,
) -> Response<Bytes> {
    let accept = parts.headers.get(header::ACCEPT);
    let accept = accept.and_then(|it| it.to_str().ok()).unwrap_or_default();
    match served(state, region, parts, body) {
        Ok((status, body)) if accept.contains("as=Table") => {
            respond(status, &table::of(body, state.now_ms))
        }
        Ok((status, body)) => respond(status, &body),
        Err(failure) => failure.into_response(),
    }
}

fn served(
    state: &mut State,
    region: &Region,
    parts: &Parts,
    body: &Bytes,
) -> Result<(u16, Value), Failure> {
    let path: Vec<&str> = parts.uri.path().split('/').skip(2).collect();
    let (uid, path) = path.split_first().unwrap_or((&"", &[]));
    let cluster = state.clusters.iter().position(|it| it.uid == **uid);
    let cluster = cluster.filter(|at| state.clusters[*at].has_kubeconfig());
    let at = cluster.ok_or_else(|| Failure::unavailable("the cluster does not exist"))?;
    let cluster = &state.clusters[at];
    if !cluster.lets_in(&parts.headers, state.origin.starts_with("https")) {
        return Err(Failure::new(401, "Unauthorized", "Unauthorized"));
    }
    let nodes = state.nodes.iter().filter(|it| it.cluster == **uid);
    let nodes: Vec<&Node> = nodes.collect();
    let leads = |node: &&Node| node.is_control_plane && node.is_ready();
    if !cluster.is_nested && !nodes.iter().any(leads) {
        return Err(Failure::unavailable("no control plane node is running"));
    }
    let request = Request {
        method: parts.method.as_str(),
        path,
        selector: Selector::read(parts.uri.query().unwrap_or_default())?,
        body: serde_json::from_slice(body).unwrap_or_default(),
    };
    let mut api = cluster.api_server.clone();
    let nodes = api.follow(cluster, &nodes, region, state.now_ms);
    let answer = api.answer(cluster, &nodes, &request);
    state.clusters[at].api_server = api;
    answer
}

impl ApiServer {
    /// Learns what has become of the nodes, and answers with their objects.
    fn follow(
        &mut self,
        cluster: &Cluster,
        nodes: &[&Node],
        region: &Region,
        now_ms: i64,
    ) -> Vec<Value> {
        let mut objects = Vec::new();
        for node in nodes.iter().filter(|node| node.has_object) {
            let mut object = node::object(node, cluster, region, now_ms);
            if let Some(changes) = self.changes.get(text(&object["metadata"], "uid")) {
                node::merge(&mut object, changes);
            }
            if node.is_out() {
                object["spec"]["unschedulable"] = true.into();
            }
            objects.push(object);
        }
        let is_there = |uid: &str| objects.iter().any(|it| it["metadata"]["uid"] == uid);
        self.changes.retain(|uid, _| is_there(uid));
        self.pods.follow(&objects, now_ms);
        objects
    }

    fn answer(
        &mut self,
        cluster: &Cluster,
        nodes: &[Value],
        request: &Request<'_>,
    ) -> Result<(u16, Value), Failure> {
        let node = |name: &str| {
            let found = nodes.iter().find(|it| it["metadata"]["name"] == name);
            found
                .cloned()
                .ok_or_else(|| Failure::not_found("nodes", name))
        };
        let selected = |kind: &str, mut objects: Vec<Value>| {
            objects.retain(|object| request.selector.fits(object));
            list(kind, &objects)
        };
        let mut status = 200;
        let found = match (request.method, request.path) {
            ("GET", ["api", "v1", "nodes"]) => selected("Node", nodes.to_vec()),
            ("GET", ["api", "v1", "nodes", name]) => node(name)?,
            ("PATCH", ["api", "v1", "nodes", name]) => {
                let mut node = node(name)?;
                let uid = text(&node["metadata"], "uid").to_owned();
                node::merge(&mut node, &request.body);
                node::compose(self.changes.entry(uid).or_default(), &request.body);
                node
            }
            (
                "GET",
                ["api", "v1", "pods"] | ["api", "v1", "namespaces", pod::NAMESPACE, "pods"],
            ) => selected("Pod", self.pods.objects(nodes)),
            ("GET", ["api", "v1", "namespaces", _, "pods"]) => selected("Pod", Vec::new()),
            ("GET", ["api", "v1", "namespaces", pod::NAMESPACE, "pods", name]) => {
                self.pods.object(name, nodes)?
            }
            ("DELETE", ["api", "v1", "namespaces", pod::NAMESPACE, "pods", name]) => {
                self.pods.end(name, &request.body, nodes)?
            }
            (
                "POST",
                [
                    "api",
                    "v1",
                    "namespaces",
                    pod::NAMESPACE,
                    "pods",
                    name,
                    "eviction",
                ],
            ) => {
                self.pods.end(name, &request.body["deleteOptions"], nodes)?;
                status = 201;
                json!({"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "code": 201})
            }
            (
                "GET",
                [
                    "apis",
                    "apps",
                    "v1",
                    "namespaces",
                    pod::NAMESPACE,
                    "daemonsets",
                    name,
                ],
            ) => pod::daemon_set(name)?,
            ("GET", ["apis", "policy", "v1", "poddisruptionbudgets"]) => {
                selected("PodDisruptionBudget", Vec::new())
            }
            (
                "POST",
                [
                    "apis",
                    "authorization.k8s.io",
                    "v1",
                    "selfsubjectaccessreviews",
                ],
            ) => {
                status = 201;
                let mut review = request.body.clone();
                review["status"] = json!({"allowed": true});
                review
            }
            ("GET", path) => reply::discovery(path, cluster)?,
            (method, path) => return Err(Failure::not_simulated(method, path)),
        };
        Ok((status, found))
    }
}
