//! Classifies a write request: what it does, and to which machine or Node.

use std::collections::BTreeMap;

use http::Method;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::network::Call;

/// The annotation in which a run stores its approval on a cluster.
pub(crate) const APPROVAL_ANNOTATION: &str = "palette-maas/approved";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Kind {
    Allocate,
    Deploy,
    Release,
    PowerOff,
    PowerOn,
    Test,
    OverrideTests,
    MarkBroken,
    MarkFixed,
    HideDisk,
    Annotate,
    UpdateMachine,
    Tag,
    File,
    Address,
    Cordon,
    Uncordon,
    PatchNode,
    Fence,
    Unfence,
    DeleteNode,
    Evict,
    DeletePod,
    Palette,
    /// It may change nothing.
    Unknown,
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
                Allocate
                    | Deploy
                    | PowerOn
                    | HideDisk
                    | Cordon
                    | Evict
                    | DeletePod
                    | Fence
                    | DeleteNode
            )
    }
}

#[derive(Clone)]
pub(crate) struct Write {
    pub(crate) kind: Kind,
    pub(crate) process: usize,
    pub(crate) sent_ms: i64,
    /// The method, path and query.
    pub(crate) target: String,
    pub(crate) system_id: Option<String>,
    /// The name of the Node, or `NAMESPACE/NAME` of the pod.
    pub(crate) object: Option<String>,
    /// The parameters of a MAAS request.
    pub(crate) form: BTreeMap<String, String>,
}

/// Returns the system ID in the path of a request for one machine.
pub(crate) fn system_id_in(path: &str) -> Option<&str> {
    let (_, path) = path.split_once("/MAAS/api/2.0/")?;
    let rest = ["machines/", "nodes/"]
        .iter()
        .find_map(|it| path.strip_prefix(it))?;
    rest.split('/').next().filter(|it| !it.is_empty())
}

impl Write {
    pub(crate) fn of(call: &Call) -> Self {
        let (method, uri) = (call.request.method(), call.request.uri());
        let mut write = Self {
            kind: Kind::Palette,
            process: call.process,
            sent_ms: call.sent_ms,
            target: format!("{method} {}", uri.path_and_query().unwrap()),
            system_id: None,
            object: None,
            form: BTreeMap::new(),
        };

        if let Some(path) = uri.path().strip_prefix("/MAAS/api/2.0/") {
            let operation = uri.query().and_then(|it| it.strip_prefix("op="));
            write.kind = classify_maas_request(method, path, operation.unwrap_or_default());
            write.form = url::form_urlencoded::parse(call.request.body())
                .into_owned()
                .collect();
            write.system_id = match write.kind {
                Kind::Allocate => write.form.get("system_id").cloned(),
                _ => system_id_in(uri.path()).map(str::to_owned),
            };
        } else if let Some((_, path)) = uri.path().split_once("/api/v1/") {
            let body = serde_json::from_slice(call.request.body()).unwrap_or_default();
            (write.kind, write.object) = classify_kubernetes_request(method, path, &body);
        }
        write
    }

    /// Returns what the `shut_down` hook of a process does.
    pub(crate) fn shutdown(process: usize, system_id: &str, sent_ms: i64) -> Self {
        Self {
            kind: Kind::PowerOff,
            target: "the shut_down hook".to_owned(),
            system_id: Some(system_id.to_owned()),
            object: None,
            form: BTreeMap::new(),
            process,
            sent_ms,
        }
    }

    /// Whether a Boolean parameter of a MAAS request is set.
    pub(crate) fn sets(&self, parameter: &str) -> bool {
        let value = self.form.get(parameter);
        value.is_some_and(|it| ["true", "1"].contains(&&*it.to_lowercase()))
    }
}

fn classify_maas_request(method: &Method, path: &str, operation: &str) -> Kind {
    match (path.split('/').next().unwrap(), operation) {
        ("tags", _) => Kind::Tag,
        ("files", _) => Kind::File,
        ("ipaddresses", _) => Kind::Address,
        (_, "allocate") => Kind::Allocate,
        (_, "deploy") => Kind::Deploy,
        (_, "release") => Kind::Release,
        (_, "power_off") => Kind::PowerOff,
        (_, "power_on") => Kind::PowerOn,
        (_, "test") => Kind::Test,
        (_, "override_failed_testing") => Kind::OverrideTests,
        (_, "mark_broken") => Kind::MarkBroken,
        (_, "mark_fixed") => Kind::MarkFixed,
        (_, "set_workload_annotations" | "set_owner_data") => Kind::Annotate,
        _ if method == Method::DELETE && path.contains("/blockdevices/") => Kind::HideDisk,
        ("machines", "") if method == Method::PUT => Kind::UpdateMachine,
        _ => Kind::Unknown,
    }
}

fn classify_kubernetes_request(
    method: &Method,
    path: &str,
    body: &Value,
) -> (Kind, Option<String>) {
    let fence = body["metadata"]["annotations"].get("palette-maas.fenced");
    match Vec::from_iter(path.split('/')).as_slice() {
        ["nodes", name] => {
            let kind = match (body["spec"].get("unschedulable"), fence) {
                _ if method == Method::DELETE => Kind::DeleteNode,
                (Some(Value::Bool(true)), _) => Kind::Cordon,
                (Some(_), _) => Kind::Uncordon,
                (None, Some(Value::Null)) => Kind::Unfence,
                (None, Some(_)) => Kind::Fence,
                (None, None) => Kind::PatchNode,
            };
            (kind, Some((*name).to_owned()))
        }
        ["namespaces", namespace, "pods", name, rest @ ..] => {
            let kind = match rest {
                ["eviction"] => Kind::Evict,
                _ => Kind::DeletePod,
            };
            (kind, Some(format!("{namespace}/{name}")))
        }
        _ => (Kind::Unknown, None),
    }
}
