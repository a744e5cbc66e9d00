//! Conversion of the schedules for OS patching, scans and backups between documents and Palette.

use lifecycle_core::spec::{OsPatching, Scan, ScanPolicy as ScanDocument};
use palette_client::{OsPatchPolicy, ScanPolicy};
use serde_json::{Value, json};

use super::cluster::string_or_empty;

pub(crate) const PATCHING: &str = "/features/machine_management";
pub(crate) const SCANS: &str = "/features/scan_policy";
pub(crate) const BACKUPS: &str = "/features/backup_policy";

/// Palette makes backups with Velero, which keeps a backup without an expiry for 30 days.
const DEFAULT_TTL_HOURS: u64 = 720;

/// Collapses the whitespace in a cron expression, as documents do.
pub(crate) fn normalize_cron(value: &Value) -> String {
    let fields = value.as_str().unwrap_or_default().split_whitespace();
    fields.collect::<Vec<_>>().join(" ")
}

pub(crate) fn backup_policy_to_document(config: &Value, locations: &Value) -> Value {
    if config.is_null() {
        return Value::Null;
    }
    let uid = &config["backupLocationUid"];
    let mut locations = locations.as_array().into_iter().flatten();
    let location = match locations.find(|location| location["metadata"]["uid"] == *uid) {
        Some(location) => &location["metadata"]["name"],
        None => &config["backupLocationName"],
    };
    let ttl_hours = config["durationInHours"]
        .as_u64()
        .filter(|hours| *hours > 0)
        .unwrap_or(DEFAULT_TTL_HOURS);
    let mode = string_or_empty(&config["includeClusterResourceMode"]).to_lowercase();
    json!({
        "location": location, "schedule": normalize_cron(&config["schedule"]["scheduledRunTime"]), "prefix": config["backupPrefix"],
        "ttl_hours": ttl_hours, "namespaces": config["namespaces"], "include_all_disks": config["includeAllDisks"],
        // Documents omit the default.
        "include_cluster_resources": if mode == "auto" { String::new() } else { mode },
    })
}

/// Converts the `driverSpec` of a `v1ClusterComplianceScan`, which has keys such as `kube-bench`.
pub(crate) fn scan_policy_to_document(drivers: &Value) -> Value {
    let scans = ["kube_bench", "kube_hunter", "sonobuoy"].map(|name| {
        let scanner = &drivers[name.replace('_', "-")];
        let at = normalize_cron(&scanner["config"]["schedule"]["scheduledRunTime"]);
        (name, json!({ "schedule": at }))
    });
    scans.into_iter().collect()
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

pub(crate) fn os_patch_policy_to_document(stored: &super::cluster::StoredCluster) -> Value {
    let patching = stored.settings.os_patch_config().map(|patching| {
        json!({
            "schedule": normalize_cron(&json!(patching.schedule)), "patch_on_boot": patching.on_boot,
            "reboot_if_required": patching.reboot_if_required,
        })
    });
    patching.unwrap_or_default()
}
