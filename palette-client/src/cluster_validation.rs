//! The results of Palette's cluster validation.

use sdk_transport::definition::model;

/// The result of validating a cluster. Mirrors `v1SpectroClusterValidatorResponse`.
#[model]
pub struct ClusterValidation {
    /// The validation results for the node pools.
    #[wire("machinePools")]
    pub node_pools: ConstraintResults,
    /// The validation results for the profiles.
    pub profiles: Vec<ProfileValidation>,
}

impl ClusterValidation {
    pub(crate) fn into_problems(self) -> Vec<ClusterProblem> {
        let packs = self.profiles.into_iter().map(|profile| profile.packs);
        let parts = std::iter::once(self.node_pools).chain(packs);
        parts.flat_map(ConstraintResults::into_problems).collect()
    }
}

impl ConstraintResults {
    pub(crate) fn into_problems(self) -> impl Iterator<Item = ClusterProblem> {
        self.results.into_iter().flat_map(|result| {
            let subject = result.name;
            result.errors.into_iter().map(move |error| ClusterProblem {
                subject: subject.clone(),
                code: error.code,
                message: error.message,
                ..ClusterProblem::default()
            })
        })
    }
}

/// A problem that prevents a cluster or a profile from being created.
#[model]
pub struct ClusterProblem {
    /// The node pool or pack that has the problem.
    pub subject: String,
    /// A short machine-readable code for the problem.
    pub code: String,
    /// A human-readable description of the problem with the cluster.
    pub message: String,
}

/// The result of validating one profile. Mirrors `v1SpectroClusterProfileValidatorResponse`.
#[model]
pub struct ProfileValidation {
    /// The UID of the cluster profile that was validated.
    pub uid: String,
    /// The validation results for the profile's packs.
    pub packs: ConstraintResults,
}

/// A list of validation results. Mirrors `v1ConstraintValidatorResponse`.
#[model]
pub struct ConstraintResults {
    /// The result for each node pool or pack that was validated.
    pub results: Vec<ConstraintResult>,
}

/// The validation result for one node pool or pack. Mirrors `v1ConstraintValidatorResult`.
#[model]
pub struct ConstraintResult {
    /// The name of the node pool or pack.
    pub name: String,
    /// The display name of the node pool or pack.
    pub display_name: String,
    /// The validation errors.
    pub errors: Vec<ConstraintError>,
}

/// One validation error. Mirrors `v1ConstraintError`.
#[model]
pub struct ConstraintError {
    /// A short machine-readable code for the error.
    pub code: String,
    /// A human-readable description of the validation error.
    pub message: String,
}
