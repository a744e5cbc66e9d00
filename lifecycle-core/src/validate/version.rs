//! Kubernetes version skew between the control plane and the workers.

use super::LazyJsonPointer;
use crate::prelude::*;
use crate::{Code, Finding, PoolSpec, Version};

/// Returns whether the worker version is allowed: not newer than the control plane, and at most 3 minor versions older.
pub(crate) fn is_skew_allowed(control_plane: Version, worker: Version) -> bool {
    worker.major == control_plane.major
        && worker.minor <= control_plane.minor
        && control_plane.minor - worker.minor <= 3
}

pub(super) fn check_pool_version_skew(
    control_plane: Option<&PoolSpec>,
    pool: &PoolSpec,
    path: LazyJsonPointer<'_>,
) -> Option<Finding> {
    let control_plane = control_plane?.k8s_version?;
    let worker = pool.k8s_version?;
    if is_skew_allowed(control_plane, worker) {
        return None;
    }
    let name = pool.id.as_str();
    let message = format!(
        "pool \"{name}\" cannot run Kubernetes {worker} with a control plane on {control_plane}"
    );
    let hint = "use the control plane's version, or one up to 3 minor versions older";
    let args = facts! {POOL: name, "worker": worker.to_string(), "control_plane": control_plane.to_string()};
    let path = format!("{path}/k8s_version");
    Some(Finding::with_hint_and_args(
        Code::VersionSkew,
        path,
        message,
        hint,
        args,
    ))
}
