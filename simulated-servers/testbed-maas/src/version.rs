//! The version of the region and the description of its API.

use std::sync::LazyLock;

use serde_json::{Value, json};

use super::call::Call;
use super::reply::{API_HASH, HandlerResult, Reply};
use super::route::ENDPOINTS;
use super::state::State;
use crate::Region;

static VERSION: LazyLock<Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../inventory/version.json")).unwrap_or_default()
});

/// `GET version/`
pub(crate) fn read(state: &State, _call: &Call) -> HandlerResult {
    let mut version = VERSION.clone();
    if state.is_maas_4 {
        version["version"] = "4.0.0".into();
    }
    Ok(Reply::public_json(&version))
}

/// Rejects requests for features that MAAS removes after 3.8 (`api/gone.py` and `api/machines.py` on its main branch).
/// `path` is relative to the API root.
pub(crate) fn reject_removed_endpoints(
    state: &State,
    call: &Call,
    path: &str,
) -> Result<(), Reply> {
    const REMOVED_PATHS: [&str; 3] = ["pods/", "vm-hosts/", "vm-clusters/"];
    if !state.is_maas_4 {
        return Ok(());
    }
    if REMOVED_PATHS
        .iter()
        .any(|removed| path.starts_with(removed))
    {
        return Err(Reply::error(
            410,
            "VM host (KVM) support has been removed from MAAS.",
        ));
    }
    for flag in ["install_kvm", "register_vmhost"] {
        if call.form_flag(flag)? {
            let message = format!("Support for {flag} allocation parameter has been removed.");
            return Err(Reply::error(400, &message));
        }
    }
    Ok(())
}

impl Region {
    /// Makes the region behave like MAAS after 3.8 until it is reset: it reports version 4.0.0 and responds with 410 to
    /// requests for VM hosts.
    pub fn upgrade_to_maas_4(&self) {
        self.state().is_maas_4 = true;
    }
}

/// Handles `GET describe/`: lists every handler with its path and actions, without documentation text.
pub(crate) fn describe_api(origin: &str) -> Reply {
    let mut resources: Vec<Value> = Vec::new();
    for endpoint in ENDPOINTS.iter() {
        let at = resources
            .iter()
            .position(|resource| resource["name"] == endpoint.resource.as_str() && resource["path"] == endpoint.path.as_str())
            .unwrap_or_else(|| {
                resources.push(json!({ "name": endpoint.resource, "path": endpoint.path, "auth": null, "anon": null }));
                resources.len() - 1
            });
        let side = if endpoint.login { "auth" } else { "anon" };
        let resource = &mut resources[at];
        if resource[side].is_null() {
            resource[side] = json!({
                "name": endpoint.handler,
                "path": endpoint.path,
                "params": endpoint.params,
                "uri": format!("{origin}{}", endpoint.path),
                "doc": "",
                "actions": [],
            });
        }
        if let Some(actions) = resource[side]["actions"].as_array_mut() {
            actions.push(json!({
                "name": endpoint.action,
                "method": endpoint.method,
                "op": endpoint.op,
                "restful": endpoint.restful,
                "doc": "",
            }));
        }
    }

    for resource in &mut resources {
        for actions in ["/anon/actions", "/auth/actions"] {
            if let Some(Value::Array(actions)) = resource.pointer_mut(actions) {
                actions.sort_by_key(handler_name);
            }
        }
        if let Some(resource) = resource.as_object_mut() {
            resource.remove("path");
        }
    }
    resources.sort_by_key(handler_name);

    // Older clients read the handlers from a separate list.
    let handlers: Vec<&Value> = ["anon", "auth"]
        .iter()
        .flat_map(|side| resources.iter().map(move |resource| &resource[*side]))
        .filter(|handler| !handler.is_null())
        .collect();
    Reply::non_api_text(
        "application/json",
        &json!({ "doc": "MAAS API", "handlers": handlers, "hash": API_HASH, "resources": resources }).to_string(),
    )
}

fn handler_name(described: &Value) -> String {
    described["name"].as_str().unwrap_or_default().to_owned()
}
