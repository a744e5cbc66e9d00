//! The omitted parts of the schedules for OS patching, scans and backups.

use lifecycle_core::spec::{BackupPolicy, Features, OsPatching, ScanPolicy};

use super::merge::{Merge, Section};
use crate::palette::store::cluster::{ClusterDetails, StoredCluster};
use crate::palette::store::schedules::current_features;

pub(super) fn complete(
    merge: &mut Merge<'_>,
    desired: &mut Features,
    cluster: Option<(&StoredCluster, &ClusterDetails)>,
) {
    let section = Section::root().field("features");
    let current = cluster.map(|(stored, details)| current_features(stored, details));
    let current = current.unwrap_or_default();
    let unreadable = cluster.iter().flat_map(|(_, details)| &details.unreadable);
    let unreadable = unreadable.filter_map(|problem| problem.path.strip_prefix('/'));
    merge.omissions.unread.extend(unreadable.map(str::to_owned));

    let field = section.field("machine_management");
    let mut patching = desired.machine_management.take().unwrap_or_default();
    let stored = current.machine_management.unwrap_or_default();
    merge.optional(
        &field.field("schedule"),
        &mut patching.schedule,
        stored.schedule.as_ref(),
    );
    merge.plain(
        &field.field("patch_on_boot"),
        &mut patching.patch_on_boot,
        &stored.patch_on_boot,
    );
    merge.plain(
        &field.field("reboot_if_required"),
        &mut patching.reboot_if_required,
        &stored.reboot_if_required,
    );
    desired.machine_management =
        Some(patching).filter(|patching| *patching != OsPatching::default());

    let field = section.field("scan_policy");
    let mut scans = desired.scan_policy.take().unwrap_or_default();
    let stored = current.scan_policy.unwrap_or_default();
    merge.optional(
        &field.field("kube_bench"),
        &mut scans.kube_bench,
        stored.kube_bench.as_ref(),
    );
    merge.optional(
        &field.field("kube_hunter"),
        &mut scans.kube_hunter,
        stored.kube_hunter.as_ref(),
    );
    merge.optional(
        &field.field("sonobuoy"),
        &mut scans.sonobuoy,
        stored.sonobuoy.as_ref(),
    );
    desired.scan_policy = Some(scans).filter(|scans| *scans != ScanPolicy::default());

    let field = section.field("backup_policy");
    let stored = current.backup_policy.as_ref();
    if let Some(policy) = &mut desired.backup_policy {
        complete_backups(merge, &field, policy, stored);
    }
    merge.optional(&field, &mut desired.backup_policy, stored);
}

fn complete_backups(
    merge: &mut Merge<'_>,
    section: &Section,
    desired: &mut BackupPolicy,
    current: Option<&BackupPolicy>,
) {
    let new = BackupPolicy::new(
        &desired.location,
        desired.schedule.clone(),
        desired.ttl_hours,
    );
    let stored = current.unwrap_or(&new);
    merge.optional(
        &section.field("prefix"),
        &mut desired.prefix,
        stored.prefix.as_ref(),
    );
    merge.plain(
        &section.field("namespaces"),
        &mut desired.namespaces,
        &stored.namespaces,
    );
    merge.plain(
        &section.field("include_cluster_resources"),
        &mut desired.include_cluster_resources,
        &stored.include_cluster_resources,
    );

    // A backup without volumes is a gap that shows only at the first restore.
    let is_named =
        desired.include_all_disks || merge.has_written_default(&section.field("include_all_disks"));
    if !is_named && !merge.ownership.follows_first_release {
        desired.include_all_disks = current.is_none_or(|current| current.include_all_disks);
    }
}
