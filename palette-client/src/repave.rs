//! Repaves: changes that replace a cluster's nodes and require approval.

use jiff::Timestamp;
use sdk_transport::{
    Error,
    definition::{calls, model, open_enum, options},
};

use crate::{Metadata, Pack, cluster::ClusterHandle, cluster_profile::ProfileOptions};

/// The approval state of a repave. Mirrors `v1ClusterRepaveState`.
#[open_enum]
pub enum RepaveState {
    /// The repave is waiting for approval.
    Pending = "Pending",
    /// The repave was approved.
    Approved = "Approved",
    /// The change that required the repave was reverted.
    Reverted = "Reverted",
}

/// A repave: a rolling replacement of a cluster's nodes that is caused by a configuration change. Mirrors
/// `v1SpectroClusterRepave`.
#[model]
pub struct Repave {
    /// The repave's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The cause of the repave.
    pub spec: RepaveSpec,
    /// The current status of the repave.
    pub status: RepaveStatus,
}

/// The cause of a repave. Mirrors `v1SpectroClusterRepaveSpec`.
#[model]
pub struct RepaveSpec {
    /// The reasons why the repave is required.
    pub reasons: Vec<RepaveReason>,
    /// The source of the change that requires the repave.
    pub source: String,
    /// The UID of the cluster to repave.
    pub spectro_cluster_uid: String,
}

/// The status of a repave. Mirrors `v1SpectroClusterRepaveStatus`.
#[model]
pub struct RepaveStatus {
    /// The approval state of the repave.
    pub state: Option<RepaveState>,
    /// A human-readable message about the repave's status.
    pub message: String,
    /// When the state of the repave last changed.
    pub repave_transition_time: Option<Timestamp>,
}

/// One reason for a repave. Mirrors `v1SpectroClusterRepaveReason`.
#[model]
pub struct RepaveReason {
    /// A short machine-readable code for the reason.
    pub code: String,
    /// A human-readable reason for the repave.
    pub message: String,
    /// The pack change that requires the repave.
    pub pack: Option<PackDifference>,
}

/// The difference between the current and target configuration of a pack. Mirrors `v1SpectroClusterPackDiff`.
#[model]
pub struct PackDifference {
    /// The pack before the change that causes the repave.
    pub current: Option<Pack>,
    /// The pack after the change that causes the repave.
    pub target: Option<Pack>,
    /// The keys of the pack values that the change modifies.
    pub diff_config_keys: Vec<String>,
}

/// The result of checking whether a change requires a repave. Mirrors `v1SpectroClusterRepaveValidationResponse`.
#[model]
pub struct RepaveValidation {
    /// Whether the change would replace nodes.
    pub is_repave_required: bool,
    /// The reasons why a repave is required.
    pub reasons: Vec<RepaveReason>,
}

/// A proposed set of profiles to check for a repave. Mirrors `v1SpectroClusterPacksEntity`.
#[options]
pub struct RepaveCheck {
    /// The proposed profiles, with their cluster-specific values.
    pub profiles: Vec<ProfileOptions>,
}

#[calls(noun = "repave")]
impl ClusterHandle {
    /// Gets the repave that is in progress or waiting for approval.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/repave/status`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the cluster or the repave does not exist.
    #[get("/v1/spectroclusters/{uid}/repave/status", called = "get")]
    pub async fn repave(&self) -> Result<Repave, Error>;

    /// Approves the pending repave. Returns before any node is replaced; wait with [`ClusterHandle::wait_nodes`].
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/repave/approve`.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) or [`BadRequest`](crate::ErrorKind::BadRequest) if no repave
    /// is waiting for approval.
    #[patch("/v1/spectroclusters/{uid}/repave/approve", called = "approve")]
    pub async fn approve_repave(&self) -> Result<(), Error>;

    /// Checks whether applying these profiles would repave the cluster's nodes.
    ///
    /// Calls `POST /v1/spectroclusters/{uid}/validate/repave`.
    #[post(
        "/v1/spectroclusters/{uid}/validate/repave",
        reading,
        called = "validate"
    )]
    pub async fn validate_repave(&self, check: &RepaveCheck) -> Result<RepaveValidation, Error>;
}
