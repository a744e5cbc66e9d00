//! The cluster document that stands for the nodes of a gateway.

use lifecycle_core::spec::ClusterDocument;

use crate::problem::Problem;

/// Returns whether a cluster document was derived from a gateway. Palette chooses a gateway's profile itself.
pub(crate) const fn is_gateway_cluster(cluster: &ClusterDocument) -> bool {
    cluster.cluster_profile.is_none()
}

pub(crate) fn map_problem_path_to_gateway(problem: &mut Problem) {
    if problem.path.starts_with("/cloud_account") {
        "/maas".clone_into(&mut problem.path);
    } else if problem.path == "/control_plane" {
        "/machines".clone_into(&mut problem.path);
    } else if let Some(path) = problem.path.strip_prefix("/control_plane") {
        problem.path = path.to_owned();
    } else if let Some(path) = problem.path.strip_prefix("/features") {
        problem.path = path.to_owned();
    }
}
