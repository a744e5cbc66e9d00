//! Checks of a document change that need no API requests. Offline plans and the drivers both call them.
use super::MachinePool;
use crate::model::count_with_noun;
use crate::prelude::*;
use crate::{Code, Finding, Pct, Version};

/// Fails a change to `name` that releases or redeploys more of its in-use machines than `limit` allows.
#[must_use]
pub fn check_max_lost(name: &str, limit: Pct, lost: u32, in_use: u32) -> Option<Finding> {
    (lost > limit.down(in_use)).then(|| {
        let in_use = count_with_noun(in_use, "in-use machine", "in-use machines");
        let message =
            format!("the change to \"{name}\" would release or redeploy {lost} of {in_use}");
        Finding::new(Code::TooManyLost, "/max_lost", message)
            .hint("if this is intended, raise `max_lost`, or `apply` will fail")
    })
}

/// Palette can only enlarge a control plane.
#[must_use]
pub fn check_palette_control_plane_size(from: u32, to: u32) -> Option<Finding> {
    (to < from).then(|| {
        let message = format!("Palette cannot scale the control plane down from {from} to {to}");
        Finding::new(Code::Unsupported, "/control_plane/size", message)
            .hint(format!("keep `control_plane.size` at {from}"))
    })
}

/// Cluster API cannot return to an earlier minor version.
#[must_use]
pub fn check_cluster_api_version(from: Version, to: Version) -> Option<Finding> {
    (to < from && to.minor < from.minor).then(|| {
        let message = format!("cannot downgrade Kubernetes from {from} to {to}");
        Finding::new(Code::Downgrade, "/kubernetes_version", message)
            .hint("create a new cluster with the older version")
    })
}

/// Builds the error for a problem in the user data of the pool at `index`.
#[must_use]
pub fn user_data_finding(pool: &MachinePool, index: usize, detail: &str) -> Finding {
    let message = format!("`user_data` of pool \"{}\" {detail}", pool.name);
    Finding::new(Code::Invalid, format!("/pools/{index}/user_data"), message)
}

/// How a member of a machine pool was deployed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Deployment {
    /// The hash of its settings. `None` for an adopted machine that did not match its pool.
    pub revision: Option<String>,
    /// Empty if it is unknown.
    pub image: String,
    pub in_memory: bool,
    pub zone: String,
}

/// Names the settings for which `pool` replaces a machine, or the candidates if they cannot be told apart.
#[must_use]
pub fn replacement_causes(
    pool: &MachinePool,
    user_data: Option<&String>,
    deployed: &Deployment,
) -> Vec<&'static str> {
    let has_revision = |pool: &MachinePool| {
        pool.equivalent_revision_pairs(user_data)
            .iter()
            .any(|(revision, _)| Some(revision) == deployed.revision.as_ref())
    };

    let zones = &pool.machines.availability_zones;
    let has_left_zones = !zones.is_empty() && !zones.contains(&deployed.zone);
    let mut causes: Vec<_> = has_left_zones
        .then_some("availability_zones")
        .into_iter()
        .collect();
    if has_revision(pool) {
        return causes;
    }
    if deployed.image.is_empty() {
        causes.push("image, user_data or in_memory");
        return causes;
    }

    // MAAS reports every setting except the user data. If the other settings do not explain the new hash, the user data
    // has changed.
    let as_deployed = MachinePool {
        image: deployed.image.clone(),
        in_memory: deployed.in_memory,
        ..pool.clone()
    };
    let settings = [
        (
            "image",
            !pool.equivalent_image_names().contains(&deployed.image),
        ),
        (
            "user_data",
            deployed.revision.is_some() && !has_revision(&as_deployed),
        ),
        ("in_memory", pool.in_memory != deployed.in_memory),
    ];

    causes.extend(
        settings
            .into_iter()
            .filter_map(|(name, has_changed)| has_changed.then_some(name)),
    );
    causes
}
