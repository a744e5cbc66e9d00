//! Classifies a write request: what it does, and to which machine.

use http::Method;
use serde_json::Value;

use crate::network::Call;
use crate::pools::hosts::{Host, Hosts};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Allocate,
    Deploy,
    Release,
    PowerOff,
    PowerOn,
    Test,
    MarkBroken,
    HideDisk,
    Annotate,
    Tag,
    Cordon,
    Uncordon,
    PatchNode,
    Fence,
    DeleteNode,
    Evict,
    Other,
}

impl Kind {
    /// Whether it stops the system that runs on a machine.
    pub(crate) const fn takes_down(self) -> bool {
        matches!(
            self,
            Self::Release | Self::PowerOff | Self::Test | Self::MarkBroken
        )
    }

    /// Whether it affects a machine or its workload, and is more than bookkeeping.
    pub(crate) const fn is_disruptive(self) -> bool {
        use Kind::*;
        self.takes_down()
            || matches!(
                self,
                Allocate | Deploy | PowerOn | HideDisk | Cordon | Evict | Fence | DeleteNode
            )
    }
}

pub(crate) struct Change {
    pub(crate) kind: Kind,
    pub(crate) system_id: Option<String>,
    pub(crate) process: usize,
    pub(crate) sent_ms: i64,
}

impl Change {
    pub(crate) fn of(call: &Call, hosts: &Hosts) -> Self {
        let (kind, system_id) = match call.request.uri().path().strip_prefix("/MAAS/api/2.0/") {
            Some(path) => classify_maas_request(path, call, hosts),
            None => classify_kubernetes_request(call, hosts),
        };
        Self {
            kind,
            system_id: system_id.map(str::to_owned),
            process: call.process,
            sent_ms: call.sent_ms,
        }
    }
}

fn classify_maas_request<'h>(path: &str, call: &Call, hosts: &'h Hosts) -> (Kind, Option<&'h str>) {
    if path.starts_with("tags/") {
        return (Kind::Tag, None);
    }
    let operation = call
        .request
        .uri()
        .query()
        .and_then(|it| it.strip_prefix("op="));
    let kind = match operation.unwrap_or_default() {
        "allocate" => Kind::Allocate,
        "deploy" => Kind::Deploy,
        "release" if path.starts_with("machines/") => Kind::Release,
        "power_off" => Kind::PowerOff,
        "power_on" => Kind::PowerOn,
        "test" => Kind::Test,
        "mark_broken" => Kind::MarkBroken,
        "set_workload_annotations" | "set_owner_data" => Kind::Annotate,
        _ if call.request.method() == Method::DELETE && path.contains("/blockdevices/") => {
            Kind::HideDisk
        }
        _ => Kind::Other,
    };
    let body = String::from_utf8_lossy(call.request.body());
    let names_machine = if kind == Kind::Allocate { &body } else { path };
    let mut ids = hosts.all.iter().map(Host::id);
    (kind, ids.find(|id| names_machine.contains(id)))
}

fn classify_kubernetes_request<'h>(call: &Call, hosts: &'h Hosts) -> (Kind, Option<&'h str>) {
    let body: Value = serde_json::from_slice(call.request.body()).unwrap_or_default();
    let path = Vec::from_iter(call.request.uri().path().split('/').skip(3));
    let (kind, node) = match path.as_slice() {
        ["nodes", name] if call.request.method() == Method::DELETE => {
            (Kind::DeleteNode, Some(*name))
        }
        ["nodes", name] => match body["spec"].get("unschedulable") {
            Some(Value::Bool(true)) => (Kind::Cordon, Some(*name)),
            Some(_) => (Kind::Uncordon, Some(*name)),
            None if body["metadata"]["annotations"]["palette-maas.fenced"].is_string() => {
                (Kind::Fence, Some(*name))
            }
            None => (Kind::PatchNode, Some(*name)),
        },
        ["namespaces", namespace, "pods", name, ..] => {
            let pod = hosts.cluster.pods.get(&format!("{namespace}/{name}"));
            (
                Kind::Evict,
                pod.and_then(|it| it["spec"]["nodeName"].as_str()),
            )
        }
        _ => (Kind::Other, None),
    };
    (
        kind,
        node.and_then(|name| hosts.host_of_node(name)).map(Host::id),
    )
}
