//! Conversion of the schedules for OS patching, scans and backups between documents and Palette.

use lifecycle_core::spec::{
    BackupPolicy, Features, IncludeClusterResources, OsPatching, Scan, ScanPolicy as ScanDocument,
    Schedule,
};
use palette_client::{OsPatchPolicy, ScanPolicy};
use serde_json::Value;

use super::cluster::{ClusterDetails, StoredCluster, string_or_empty};

pub(crate) const PATCHING: &str = "/features/machine_management";
pub(crate) const SCANS: &str = "/features/scan_policy";
pub(crate) const BACKUPS: &str = "/features/backup_policy";

/// Palette makes backups with Velero, which keeps a backup without an expiry for 30 days.
const DEFAULT_TTL_HOURS: u32 = 720;

/// Collapses the whitespace in a cron expression, as documents do.
fn to_schedule(cron: &str) -> Schedule {
    Schedule::from_server(cron.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn to_optional_schedule(cron: &str) -> Option<Schedule> {
    Some(to_schedule(cron)).filter(|schedule| !schedule.as_str().is_empty())
}

fn text_of(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub(crate) fn backup_policy_to_document(config: &Value, locations: &Value) -> Option<BackupPolicy> {
    if config.is_null() {
        return None;
    }

    let uid = &config["backupLocationUid"];
    let mut locations = locations.as_array().into_iter().flatten();
    let location = match locations.find(|location| location["metadata"]["uid"] == *uid) {
        Some(location) => &location["metadata"]["name"],
        None => &config["backupLocationName"],
    };
    let ttl_hours = config["durationInHours"]
        .as_u64()
        .filter(|hours| *hours > 0);
    let namespaces = config["namespaces"].as_array().into_iter().flatten();

    Some(BackupPolicy {
        location: string_or_empty(location),
        schedule: to_schedule(text_of(&config["schedule"]["scheduledRunTime"])),
        prefix: Some(string_or_empty(&config["backupPrefix"])).filter(|prefix| !prefix.is_empty()),
        ttl_hours: ttl_hours.map_or(DEFAULT_TTL_HOURS, |hours| {
            hours.try_into().unwrap_or(u32::MAX)
        }),
        namespaces: namespaces.map(string_or_empty).collect(),
        include_all_disks: config["includeAllDisks"] == true,
        include_cluster_resources: match &*text_of(&config["includeClusterResourceMode"])
            .to_lowercase()
        {
            "always" => IncludeClusterResources::Always,
            "never" => IncludeClusterResources::Never,
            _ => IncludeClusterResources::Auto,
        },
    })
}

/// Converts the `driverSpec` of a `v1ClusterComplianceScan`.
pub(crate) fn scan_policy_to_document(drivers: &Value) -> ScanDocument {
    let scan = |name: &str| {
        let cron = text_of(&drivers[name]["config"]["schedule"]["scheduledRunTime"]);
        to_optional_schedule(cron).map(Scan::new)
    };
    ScanDocument {
        kube_bench: scan("kube-bench"),
        kube_hunter: scan("kube-hunter"),
        sonobuoy: scan("sonobuoy"),
    }
}

/// Returns the schedules of a cluster, without the sections that have only defaults.
pub(crate) fn current_features(stored: &StoredCluster, details: &ClusterDetails) -> Features {
    let schedules = details.schedules.clone();
    Features {
        machine_management: os_patch_policy_to_document(stored),
        scan_policy: Some(schedules.scan_policy).filter(|scans| *scans != ScanDocument::default()),
        backup_policy: schedules.backup_policy,
    }
}

pub(crate) fn to_scan_policy(policy: &ScanDocument) -> ScanPolicy {
    let at = |scan: &Option<Scan>| scan.as_ref().map(|scan| scan.schedule.as_str().to_owned());
    let mut options = ScanPolicy::default();
    options.kube_bench = at(&policy.kube_bench);
    options.kube_hunter = at(&policy.kube_hunter);
    options.sonobuoy = at(&policy.sonobuoy);
    options
}

pub(crate) fn to_os_patch_policy(policy: &OsPatching) -> OsPatchPolicy {
    let mut options = OsPatchPolicy::default()
        .on_boot(policy.patch_on_boot)
        .reboot_if_required(policy.reboot_if_required);
    options.schedule = policy
        .schedule
        .as_ref()
        .map(|schedule| schedule.as_str().to_owned());
    options
}

pub(crate) fn os_patch_policy_to_document(stored: &StoredCluster) -> Option<OsPatching> {
    let patching = stored.settings.os_patch_config()?;
    let policy = OsPatching {
        schedule: to_optional_schedule(&patching.schedule),
        patch_on_boot: patching.on_boot,
        reboot_if_required: patching.reboot_if_required,
    };
    Some(policy).filter(|policy| *policy != OsPatching::default())
}
