//! The version of the region and the description of its API.

use std::sync::LazyLock;

use serde_json::{Value, json};

use super::call::Call;
use super::reply::{API_HASH, HandlerResult, Reply};
use super::route::ENDPOINTS;
use super::state::State;
use crate::{Region, TestbedError};

/// A MAAS version that the simulator can act as.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Version {
    V2_9,
    V3_2,
    V3_4,
    V3_5,
    V3_6,
    #[default]
    V3_7,
    V3_8,
    V4_0,
}

impl Version {
    /// Accepts a series such as `3.4`, or the release that stands for it.
    fn parse(text: &str) -> Option<Self> {
        let all = [
            Self::V2_9,
            Self::V3_2,
            Self::V3_4,
            Self::V3_5,
            Self::V3_6,
            Self::V3_7,
            Self::V3_8,
            Self::V4_0,
        ];
        all.into_iter().find(|version| {
            let release = version.release();
            release == text
                || release
                    .rsplit_once('.')
                    .is_some_and(|(series, _)| series == text)
        })
    }

    const fn release(self) -> &'static str {
        match self {
            Self::V2_9 => "2.9.3",
            Self::V3_2 => "3.2.10",
            Self::V3_4 => "3.4.10",
            Self::V3_5 => "3.5.13",
            Self::V3_6 => "3.6.5",
            Self::V3_7 => "3.7.3",
            Self::V3_8 => "3.8.0",
            Self::V4_0 => "4.0.0",
        }
    }
}

static VERSION: LazyLock<Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../inventory/version.json")).unwrap_or_default()
});

/// `GET version/`
pub(crate) fn read(state: &State, _call: &Call) -> HandlerResult {
    let mut version = VERSION.clone();
    version["version"] = state.version.release().into();
    Ok(Reply::public_json(&version))
}

impl Region {
    /// Makes the region behave like MAAS after 3.8 until it is reset: it reports version 4.0.0 and responds with 410 to
    /// requests for VM hosts.
    pub fn upgrade_to_maas_4(&self) {
        self.state().set_version(Version::V4_0);
    }

    /// Makes the region behave like this MAAS version, also after a reset. Its objects stay, as in an upgrade.
    #[doc(hidden)]
    pub fn set_version(&self, version: &str) -> Result<(), TestbedError> {
        let version = Version::parse(version)
            .ok_or_else(|| TestbedError::UnknownVersion(version.to_owned()))?;
        let mut state = self.state();
        state.initial_version = version;
        state.set_version(version);
        Ok(())
    }
}

impl State {
    pub(crate) fn set_version(&mut self, version: Version) {
        self.version = version;
        // The cached JSON of a node has the fields of one version.
        self.store.changes += 1;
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
