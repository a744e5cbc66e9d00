//! Palette management features for a running cluster: OS patching, scans and backups.

use super::Schedule;
use super::reader::{New, Read, Reader};
use super::tree::Node;
use crate::prelude::*;

/// Palette management features of a cluster. Each feature is disabled unless you set it.
#[data(exhaustive, Default, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct Features {
    /// OS patching of the nodes. Default: disabled.
    pub machine_management: Option<OsPatching>,
    /// Scheduled compliance and security scans. Default: disabled.
    pub scan_policy: Option<ScanPolicy>,
    /// Scheduled backups of the cluster. Default: disabled.
    pub backup_policy: Option<BackupPolicy>,
}

/// Settings for patching the operating system of the nodes.
#[data(exhaustive, Default, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct OsPatching {
    /// Cron schedule for applying security patches. Default: no scheduled patching.
    pub schedule: Option<Schedule>,
    /// Apply OS patches once, when a node first boots. Default: `false`.
    #[or_default]
    pub patch_on_boot: bool,
    /// Reboot a node if an OS patch requires a reboot. Default: `false`.
    #[or_default]
    pub reboot_if_required: bool,
}

/// Schedules for Palette's compliance and security scans.
#[data(exhaustive, Default, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct ScanPolicy {
    /// kube-bench scan, which checks the cluster configuration against the CIS benchmark. Default: disabled.
    pub kube_bench: Option<Scan>,
    /// kube-hunter scan, which runs penetration tests. Default: disabled.
    pub kube_hunter: Option<Scan>,
    /// Sonobuoy scan, which runs the Kubernetes conformance tests. Default: disabled.
    pub sonobuoy: Option<Scan>,
}

/// Settings for one type of scan.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct Scan {
    /// Cron schedule for the scan.
    pub schedule: Schedule,
}

/// Settings for scheduled backups of the cluster's Kubernetes objects and volumes.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct BackupPolicy {
    /// Name of the backup location in Palette.
    pub location: String,
    /// Cron schedule for the backups.
    pub schedule: Schedule,
    /// Prefix for backup names.
    pub prefix: Option<String>,
    /// Retention period of each backup, in hours. The minimum is 1 hour.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    #[read(with = read_positive_hours)]
    pub ttl_hours: u32,
    /// Namespaces to back up. Default: all namespaces.
    #[or_default]
    pub namespaces: Vec<String>,
    /// Include persistent volumes in the backups. Default: `true` for a new policy. An existing policy keeps its value.
    #[or_default]
    pub include_all_disks: bool,
    /// Whether to back up cluster-scoped Kubernetes resources: `always`, `never` or `auto`. With `auto`, a backup
    /// includes only the cluster-scoped resources that are related to the backed-up objects. Default: `auto`.
    #[or_default]
    pub include_cluster_resources: IncludeClusterResources,
}

/// Whether a backup includes cluster-scoped (non-namespaced) resources.
#[data(Copy, Default, Eq, Read)]
pub enum IncludeClusterResources {
    /// Include all cluster-scoped resources.
    Always,
    /// Include only the cluster-scoped resources that are related to the backed-up objects.
    #[default]
    Auto,
    /// Exclude all cluster-scoped resources.
    Never,
}

fn read_positive_hours(node: &Node, path: &str, reader: &mut Reader) -> Option<u32> {
    match u32::read(node, path, reader)? {
        0 => {
            let hint = "use a number of hours, such as 720 for 30 days";
            reader.report_invalid_value(node, path, "must be at least 1", hint)
        }
        hours => Some(hours),
    }
}
