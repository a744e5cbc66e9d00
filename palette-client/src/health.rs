//! Health of clusters and gateways.

use jiff::Timestamp;
use sdk_transport::definition::model;

use crate::Reference;

/// The health of a cluster or gateway. Mirrors `v1SpectroClusterHealthStatus`.
#[model]
pub struct Health {
    /// The health state: `Healthy` or `UnHealthy`, in varying capitalization. Absent during provisioning.
    pub state: String,
    /// The problems that affect the cluster's health.
    pub conditions: Vec<HealthCondition>,
    /// When the Palette agent last sent a heartbeat.
    pub last_heart_beat_timestamp: Option<Timestamp>,
    /// The version of the Palette agent.
    pub agent_version: String,
}

impl Health {
    /// Returns whether the state is `Healthy`, ignoring case.
    pub fn is_healthy(&self) -> bool {
        self.state.eq_ignore_ascii_case("healthy")
    }
}

/// A problem that affects the health of a cluster or gateway. Mirrors `v1SpectroClusterHealthCondition`.
#[model]
pub struct HealthCondition {
    /// The type of the health problem.
    #[wire("type")]
    pub kind: String,
    /// A human-readable description of the health problem.
    pub message: String,
    /// The object that has the problem.
    pub related_object: Option<Reference>,
}
