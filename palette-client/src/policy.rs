//! Cluster policies for scheduled backups, compliance scans and OS patching.

use jiff::Timestamp;
use sdk_transport::definition::{Problem, open_enum, options};
use serde_json::{Map, Value};

use crate::{BackupConfig, BackupLocation};

/// Which cluster-scoped resources a backup includes. Mirrors `v1IncludeClusterResourceMode`.
#[open_enum]
pub enum ClusterResourceMode {
    /// Include all cluster-scoped Kubernetes resources.
    Always = "Always",
    /// Include only the cluster-scoped resources that the selected namespaces refer to.
    Auto = "Auto",
    /// Include no cluster-scoped Kubernetes resources.
    Never = "Never",
}

/// The schedule, content and location of a cluster's backups. Mirrors `v1ClusterBackupConfig`.
#[options(finish = default_to_all_disks, partial)]
pub struct BackupPolicy {
    /// The prefix for backup names.
    #[wire("backupPrefix")]
    pub prefix: Option<String>,
    /// The backup's name.
    #[wire("backupName")]
    pub name: Option<String>,
    /// The UID of the backup location.
    #[of(BackupLocation)]
    #[wire("backupLocationUid")]
    pub location_uid: String,
    /// The name of the backup location.
    #[wire("backupLocationName")]
    pub location_name: Option<String>,
    /// The type of the backup location, such as `s3` or `minio`.
    #[wire("locationType")]
    pub location_kind: Option<String>,
    /// The schedule, as a cron expression.
    #[wire("schedule/scheduledRunTime")]
    pub schedule: Option<String>,
    /// The retention period of the backups, in hours.
    #[wire("durationInHours")]
    pub keep_hours: Option<i64>,
    /// Whether the backup includes persistent volumes. Default: the existing policy's value, or true.
    #[wire("includeAllDisks")]
    pub include_all_disks: Option<bool>,
    /// Which cluster-scoped resources the backup includes.
    #[wire("includeClusterResourceMode")]
    pub cluster_resources: Option<ClusterResourceMode>,
    /// The namespaces to back up. Empty means all namespaces.
    pub namespaces: Vec<String>,
}

fn default_to_all_disks(
    _: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    body.entry("includeAllDisks").or_insert(true.into());
    Ok(())
}

impl BackupPolicy {
    /// Takes an omitted `include_all_disks` from the policy that this one replaces.
    pub(crate) fn inherit_from(&mut self, existing: Option<BackupConfig>) {
        // An on-demand backup leaves a configuration without a schedule, which is no policy.
        let policy = existing.filter(|config| {
            let schedule = config.schedule.as_ref();
            schedule.is_some_and(|schedule| !schedule.cron.is_empty())
        });
        let inherited = policy.map(|policy| policy.include_all_disks);
        self.include_all_disks = self.include_all_disks.or(inherited);
    }
}

/// The schedules of a cluster's compliance scans, as cron expressions. Mirrors `v1ClusterComplianceScheduleConfig`.
#[options]
pub struct ScanPolicy {
    /// The cron schedule for kube-bench, the CIS configuration security scan.
    #[wire("kubeBench/schedule/scheduledRunTime")]
    pub kube_bench: Option<String>,
    /// The cron schedule for kube-hunter, the penetration test.
    #[wire("kubeHunter/schedule/scheduledRunTime")]
    pub kube_hunter: Option<String>,
    /// The cron schedule for the Sonobuoy conformance test, which takes up to two hours.
    #[wire("sonobuoy/schedule/scheduledRunTime")]
    pub sonobuoy: Option<String>,
}

/// The OS patching schedule for the nodes. Mirrors `v1OsPatchConfig`.
#[options(partial)]
pub struct OsPatchPolicy {
    /// Whether to patch a node when it first boots.
    #[wire("patchOnBoot")]
    pub on_boot: bool,
    /// Whether to reboot a node if a patch requires it.
    #[wire("rebootIfRequired")]
    pub reboot_if_required: bool,
    /// The schedule, as a cron expression.
    pub schedule: Option<String>,
    /// The time after which to run a one-time patch.
    #[wire("onDemandPatchAfter")]
    pub once_after: Option<Timestamp>,
}
