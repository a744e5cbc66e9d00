//! Comparison of the schedules for OS patching, scans and backups.

use lifecycle_core::spec::{
    BackupPolicy as BackupDocument, ClusterDocument, IncludeClusterResources,
};
use palette_client::{BackupPolicy, ClusterOptions, ClusterResourceMode};

use crate::palette::observe::inventory::{BackupLocation, unknown_backup_location};
use crate::palette::plan::diff::{ChangeSet, FieldComparison, ReplacedNodes, UpdateRequest};
use crate::palette::store::schedules::{
    BACKUPS, PATCHING, SCANS, to_os_patch_policy, to_scan_policy,
};

pub(crate) fn compare_schedules(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let backups = comparison.describe_changes(&[BACKUPS]);
    if let Some(desired) = &comparison.document.features.backup_policy
        && !backups.is_empty()
        && find_backup_location(desired, comparison.sources.locations).is_none()
    {
        let problem = unknown_backup_location(desired, comparison.sources.locations);
        changes.problems.push(problem);
    }
    let patching = comparison.describe_changes(&[PATCHING]);
    let scans = comparison.describe_changes(&[SCANS]);
    changes.add_settings_change(UpdateRequest::Patching, patching, ReplacedNodes::Nothing);
    changes.add_settings_change(UpdateRequest::Scans, scans, ReplacedNodes::Nothing);
    changes.add_settings_change(UpdateRequest::Backups, backups, ReplacedNodes::Nothing);
}

pub(crate) fn find_backup_location<'a>(
    policy: &BackupDocument,
    all: &'a [BackupLocation],
) -> Option<&'a BackupLocation> {
    all.iter().find(|location| location.name == policy.location)
}

pub(crate) fn add_schedules_to_request(
    document: &ClusterDocument,
    location: Option<&BackupLocation>,
    mut options: ClusterOptions,
) -> ClusterOptions {
    let features = &document.features;
    let backups = features.backup_policy.as_ref();
    options.backup_policy = backups.map(|policy| to_backup_policy(policy, location));
    options.scan_policy = features.scan_policy.as_ref().map(to_scan_policy);
    options.os_patch_policy = features.machine_management.as_ref().map(to_os_patch_policy);
    options
}

pub(crate) fn to_backup_policy(
    policy: &BackupDocument,
    location: Option<&BackupLocation>,
) -> BackupPolicy {
    let mut options = BackupPolicy::default()
        .location_name(&policy.location)
        .schedule(policy.schedule.as_str())
        .keep_hours(i64::from(policy.ttl_hours))
        .include_all_disks(policy.include_all_disks)
        .cluster_resources(match policy.include_cluster_resources {
            IncludeClusterResources::Always => ClusterResourceMode::Always,
            IncludeClusterResources::Auto => ClusterResourceMode::Auto,
            IncludeClusterResources::Never => ClusterResourceMode::Never,
        })
        .namespaces(&policy.namespaces);
    options.prefix.clone_from(&policy.prefix);
    if let Some(location) = location {
        options.location_uid.clone_from(&location.uid);
        options.location_kind = Some(location.kind.clone()).filter(|kind| !kind.is_empty());
    }
    options
}
