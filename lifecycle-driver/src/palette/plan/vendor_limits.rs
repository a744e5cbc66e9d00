//! Warnings about limits that public sources report of Palette. They are unconfirmed, so Palette's validation decides.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Version};

use super::diff::ChangeSet;
use super::sections::node_pools::may_have_outdated_nodes;
use crate::palette::store::cluster::{StoredCluster, build_warning};
use crate::{Problem, Status};

const NAME_LENGTHS: std::ops::RangeInclusive<usize> = 3..=33;
/// The number of minor versions by which a worker may be older than the control plane.
const MAX_SKEW: usize = 3;

pub(crate) fn name_warning(document: &ClusterDocument) -> Option<Problem> {
    let length = document.name.len();
    (!NAME_LENGTHS.contains(&length)).then(|| {
        let message = format!(
            "Palette may reject the name \"{}\", whose length is {length}",
            document.name
        );
        let hint = format!(
            "use {} to {} characters",
            NAME_LENGTHS.start(),
            NAME_LENGTHS.end()
        );
        build_warning(Code::Limit, "/name", message, hint)
    })
}

pub(crate) fn empty_pool_warning(pool: &str, path: &str) -> Problem {
    let message = format!("Palette may reject size 0 for pool \"{pool}\", which is not autoscaled");
    let hint = "keep at least one node, or remove the pool from the document";
    build_warning(Code::Limit, path, message, hint)
}

/// Checks the settings that an update can change too. Omits those that Palette has already accepted in `stored`.
pub(crate) fn setting_warnings(
    document: &ClusterDocument,
    stored: Option<&StoredCluster>,
) -> Vec<Problem> {
    let mut warnings = Vec::new();
    for (index, pool) in document.workers.iter().enumerate() {
        let current = stored.and_then(|stored| stored.pool(&pool.name));
        if pool.size == 0 && pool.bounds().is_none() && current.is_none_or(|pool| pool.size > 0) {
            warnings.push(empty_pool_warning(
                &pool.name,
                &format!("/workers/{index}/size"),
            ));
        }
    }

    let patching = document.features.machine_management.as_ref();
    let current = stored.and_then(|stored| stored.settings.os_patch_config());
    if let Some(schedule) = patching.and_then(|patching| patching.schedule.as_ref())
        && current.is_none_or(|current| current.schedule != schedule.as_str())
        && schedule
            .as_str()
            .split(' ')
            .next()
            .is_some_and(|minute| minute.parse::<u8>().is_err())
    {
        let message =
            "Palette may reject a schedule that patches the OS more than once an hour".to_owned();
        let hint = "name one minute in the first field, as in \"0 3 * * 0\"";
        warnings.push(build_warning(
            Code::Limit,
            "/features/machine_management/schedule",
            message,
            hint,
        ));
    }
    warnings
}

/// Warns of each pool that an upgrade to `desired` may leave too far behind.
///
/// Palette reports no version for a pool. The number of the cluster's upgrades bounds how many the pool has skipped.
pub(crate) fn version_skew_warnings(
    document: &ClusterDocument,
    (stored, status): (&StoredCluster, &Status),
    changes: &ChangeSet,
    desired: Option<Version>,
) -> Vec<Problem> {
    let versions = crate::palette::store::packs::kubernetes_tag(stored.packs())
        .and_then(|(_, running)| running)
        .zip(desired);
    let Some((_, desired)) = versions.filter(|(running, desired)| desired.minor > running.minor)
    else {
        return Vec::new();
    };

    let may_be_far_behind = |pool: &str| match stored.upgrade_count {
        0 => may_have_outdated_nodes(status, pool, stored),
        upgrades => upgrades >= MAX_SKEW,
    };
    let pools = document.workers.iter().enumerate();
    let pools = pools.filter(|(_, pool)| {
        pool.skip_update
            && changes.has_skip_update_flag(&pool.name)
            && may_be_far_behind(&pool.name)
    });
    let warnings = pools.map(|(index, pool)| {
        let message = format!(
            "pool \"{}\" may have skipped earlier upgrades, and Palette rejects Kubernetes {desired} if the pool is then more than {MAX_SKEW} minor versions behind",
            pool.name
        );
        let hint = "check the pool's version with `kubectl get nodes`; to update it, first apply `skip_update: false`";
        build_warning(Code::VersionSkew, &format!("/workers/{index}/skip_update"), message, hint)
    });
    warnings.collect()
}
