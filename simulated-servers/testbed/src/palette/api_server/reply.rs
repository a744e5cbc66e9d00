//! Kubernetes list responses, error responses and the discovery endpoints that `kubectl` uses.

use bytes::Bytes;
use http::{HeaderValue, Response, StatusCode, header};
use serde_json::{Value, json};

use super::super::cluster::Cluster;

pub(super) fn respond(status: u16, body: &Value) -> Response<Bytes> {
    let mut response = Response::new(Bytes::from(body.to_string()));
    *response.status_mut() =
        StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let kind = HeaderValue::from_static("application/json");
    response.headers_mut().insert(header::CONTENT_TYPE, kind);
    response
}

/// `NodeList` and the like.
pub(super) fn list(kind: &str, items: &[Value]) -> Value {
    let version = match kind {
        "PodDisruptionBudget" => "policy/v1",
        _ => "v1",
    };
    json!({"kind": format!("{kind}List"), "apiVersion": version, "metadata": {"resourceVersion": "1"}, "items": items})
}

/// `Status` of a request that failed.
pub(super) struct Failure {
    status: u16,
    reason: &'static str,
    message: String,
}

impl Failure {
    pub(super) fn new(status: u16, reason: &'static str, message: impl Into<String>) -> Self {
        let message = message.into();
        Self {
            status,
            reason,
            message,
        }
    }

    pub(super) fn not_found(resource: &str, name: &str) -> Self {
        Self::new(404, "NotFound", format!("{resource} \"{name}\" not found"))
    }

    pub(super) fn unavailable(why: &str) -> Self {
        Self::new(503, "ServiceUnavailable", why)
    }

    pub(super) fn not_simulated(method: &str, path: &[&str]) -> Self {
        let path = path.join("/");
        let message = format!(
            "the simulated cluster serves only nodes and its built-in pods, not {method} /{path}"
        );
        Self::new(405, "MethodNotAllowed", message)
    }

    pub(super) fn into_response(self) -> Response<Bytes> {
        let Self {
            status,
            reason,
            message,
        } = self;
        let body = json!({
            "kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "reason": reason, "message": message, "code": status,
        });
        respond(status, &body)
    }
}

/// Which versions, groups and kinds there are.
pub(super) fn discovery(path: &[&str], cluster: &Cluster) -> Result<Value, Failure> {
    let group = |name: &str| {
        let version = json!({"groupVersion": format!("{name}/v1"), "version": "v1"});
        json!({"name": name, "versions": [version], "preferredVersion": version})
    };
    let resource = |name: &str, kind: &str, is_namespaced: bool, verbs: &[&str]| {
        let singular = kind.to_lowercase();
        json!({"name": name, "singularName": singular, "namespaced": is_namespaced, "kind": kind, "verbs": verbs})
    };
    let resources = |version: &str, resources: Value| json!({"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": version, "resources": resources});
    Ok(match path {
        ["version"] => {
            let infra = cluster.infra().and_then(|profile| profile.layer("k8s"));
            let version = infra.map_or("", |layer| layer.tag.as_str());
            let mut numbers = version.split('.');
            let mut number = || numbers.next().unwrap_or_default();
            json!({"major": number(), "minor": number(), "gitVersion": format!("v{version}"), "platform": "linux/amd64"})
        }
        ["api"] => json!({"kind": "APIVersions", "versions": ["v1"]}),
        ["apis"] => {
            json!({"kind": "APIGroupList", "apiVersion": "v1", "groups": [group("policy"), group("apps")]})
        }
        ["api", "v1"] => {
            let mut nodes = resource("nodes", "Node", false, &["get", "list", "patch"]);
            nodes["shortNames"] = json!(["no"]);
            let mut pods = resource("pods", "Pod", true, &["delete", "get", "list"]);
            pods["shortNames"] = json!(["po"]);
            let mut eviction = resource("pods/eviction", "Eviction", true, &["create"]);
            eviction["group"] = "policy".into();
            eviction["version"] = "v1".into();
            resources("v1", json!([nodes, pods, eviction]))
        }
        ["apis", "apps", "v1"] => resources(
            "apps/v1",
            json!([resource("daemonsets", "DaemonSet", true, &["get"])]),
        ),
        ["apis", "policy", "v1"] => resources("policy/v1", json!([])),
        _ => {
            let message = "the server could not find the requested resource";
            return Err(Failure::new(404, "NotFound", message));
        }
    })
}
