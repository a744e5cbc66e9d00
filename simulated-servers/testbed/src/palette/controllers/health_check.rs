//! Worker health checks, which replace a node that is unreachable for longer than its cluster allows.

use jiff::SignedDuration;
use lifecycle_core::Pct;
use serde_json::{Value, json};

use crate::palette::api::uploads;
use crate::palette::clusters::cluster::Cluster;
use crate::palette::state::{State, array_items, string_field};

/// How long a worker may be unreachable, and the maximum number of unhealthy nodes at which replacement continues.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct HealthCheck {
    pub(crate) timeout_ms: i64,
    pub(crate) most: Pct,
}

impl HealthCheck {
    /// The default for pools without an override. The API cannot change it for a whole cluster.
    const CLUSTER_DEFAULT: Self = Self {
        timeout_ms: 600_000,
        most: Pct::Percent(100),
    };

    /// Builds the JSON for Palette's `v1MachineHealthCheckConfig` schema.
    pub(crate) fn default_config_json() -> Value {
        let Self { timeout_ms, most } = Self::CLUSTER_DEFAULT;
        let time = format!("{}m", timeout_ms / 60_000);
        json!({
            "healthCheckMaxUnhealthy": most.to_string(), "networkReadyHealthCheckDuration": time, "nodeReadyHealthCheckDuration": time,
        })
    }

    /// Applies a pool's overrides, which are `MachineHealthCheck` fields in YAML.
    pub(crate) fn from_yaml_overrides(written: &str) -> Self {
        let own = uploads::parse_json_or_yaml(written).unwrap_or_default();
        let mut conditions = array_items(&own["unhealthyConditions"]).iter();
        let condition = conditions
            .find(|condition| condition["type"] == "Ready" && condition["status"] == "Unknown");
        let timeout = condition.and_then(|condition| {
            string_field(condition, "timeout")
                .parse::<SignedDuration>()
                .ok()
        });
        let most = match &own["maxUnhealthy"] {
            Value::String(most) => most.parse().ok(),
            most => most
                .as_u64()
                .and_then(|most| u32::try_from(most).ok())
                .map(Pct::Count),
        };
        Self {
            timeout_ms: timeout.map_or(Self::CLUSTER_DEFAULT.timeout_ms, |timeout| {
                timeout.as_secs() * 1000
            }),
            most: most.unwrap_or(Self::CLUSTER_DEFAULT.most),
        }
    }
}

impl State {
    /// Whether auto-remediation is enabled in the cluster's project, or in the tenant for a tenant cluster.
    pub(crate) fn is_remediation_enabled(&self, cluster: &Cluster) -> bool {
        let whose = match &cluster.project {
            Some(uid) => format!("projects/{uid}"),
            None => format!("tenants/{}", self.tenant.uid),
        };
        let path = format!("/v1/{whose}/preferences/clusterSettings");
        let is_off = |settings: &Value| {
            settings["nodesAutoRemediationSetting"]["disableNodesAutoRemediation"] == true
        };
        !cluster.is_on_edge && !self.documents.get(&path).is_some_and(is_off)
    }
}
