//! Comparison and update of the schedules for OS patching, scans and backups.

use lifecycle_core::spec::{
    BackupPolicy as BackupDocument, ClusterDocument, IncludeClusterResources, OsPatching, Scan,
    ScanPolicy as ScanDocument,
};
use palette_client::{
    BackupPolicy, Client, ClusterOptions, ClusterResourceMode, OsPatchPolicy, ScanPolicy,
};
use sdk_transport::Error;
use serde_json::{Value, json};

use crate::Problem;
use crate::palette::diff::{
    ChangeSet, DiffSources, FieldComparison, ReplacedNodes, UpdateRequest, UpdateSender,
};
use crate::palette::inventory::{BackupLocation, unknown_backup_location};
use crate::palette::stored_cluster::{Schedules, fetch_optional_cluster_field, string_or_empty};

const PATCHING: &str = "/features/machine_management";
const SCANS: &str = "/features/scan_policy";
const BACKUPS: &str = "/features/backup_policy";

/// Palette makes backups with Velero, which keeps a backup without an expiry for 30 days.
const DEFAULT_TTL_HOURS: u64 = 720;

pub(crate) async fn fetch_schedules(
    palette: &Client,
    uid: &str,
) -> Result<(Schedules, Vec<Problem>), Error> {
    let path = |part: &str| format!("/v1/spectroclusters/{uid}/features/{part}");
    let backup = path("backup");
    let scans = path("complianceScan");
    let (backup, scans, locations) = tokio::try_join!(
        fetch_optional_cluster_field(palette, BACKUPS, &backup),
        fetch_optional_cluster_field(palette, SCANS, &scans),
        fetch_optional_cluster_field(
            palette,
            "/features/backup_policy/location",
            "/v1/users/assets/locations"
        ),
    )?;

    let mut unreadable = Vec::new();
    let mut known = |response: Result<Value, Problem>| {
        response.unwrap_or_else(|problem| {
            unreadable.push(problem);
            Value::Null
        })
    };
    let backup = known(backup);
    let scans = known(scans);
    let locations = known(locations);

    let schedules = Schedules {
        backup_policy: backup_policy_to_document(&backup["spec"]["config"], &locations["items"]),
        scan_policy: scan_policy_to_document(&scans["spec"]["driverSpec"]),
    };
    Ok((schedules, unreadable))
}

/// Collapses the whitespace in a cron expression, as documents do.
fn normalize_cron(value: &Value) -> String {
    let fields = value.as_str().unwrap_or_default().split_whitespace();
    fields.collect::<Vec<_>>().join(" ")
}

fn backup_policy_to_document(config: &Value, locations: &Value) -> Value {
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
fn scan_policy_to_document(drivers: &Value) -> Value {
    let scans = ["kube_bench", "kube_hunter", "sonobuoy"].map(|name| {
        let scanner = &drivers[name.replace('_', "-")];
        let at = normalize_cron(&scanner["config"]["schedule"]["scheduledRunTime"]);
        (name, json!({ "schedule": at }))
    });
    scans.into_iter().collect()
}

pub(crate) fn schedules_to_document(sources: &DiffSources<'_>) -> Value {
    let schedules = &sources.details.schedules;
    let patching = sources.stored.settings.os_patch_config();
    let patching = patching.map(|patching| {
        json!({
            "schedule": normalize_cron(&json!(patching.schedule)), "patch_on_boot": patching.on_boot,
            "reboot_if_required": patching.reboot_if_required,
        })
    });
    json!({
        "machine_management": patching.unwrap_or_default(),
        "scan_policy": schedules.scan_policy, "backup_policy": schedules.backup_policy,
    })
}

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

fn find_backup_location<'a>(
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

pub(crate) async fn send_schedule_update(
    sender: &UpdateSender<'_>,
    request: &UpdateRequest,
) -> Result<(), Error> {
    let cluster = sender.cluster();
    let features = &sender.document.features;
    match request {
        UpdateRequest::Patching => {
            sender.announce_update("the OS patching schedule").await;
            let policy = features.machine_management.clone().unwrap_or_default();
            let mut options = to_os_patch_policy(&policy);
            // Keep a one-time patch that is still to come. Documents cannot schedule one.
            let once_after = sender
                .diff
                .stored
                .settings
                .os_patch_config()
                .and_then(|config| config.once_after);
            options.once_after = once_after.filter(|time| *time > sender.context.clock.now());
            sender.permit.set_os_patch_policy(&cluster, &options).await
        }
        UpdateRequest::Scans => {
            sender.announce_update("the scan schedule").await;
            let none = ScanDocument::default();
            let policy = features.scan_policy.as_ref().unwrap_or(&none);
            cluster.set_scan_policy(&to_scan_policy(policy)).await
        }
        _ => {
            sender.announce_update("the backup schedule").await;
            match &features.backup_policy {
                Some(policy) => {
                    let location = find_backup_location(policy, &sender.diff.locations);
                    cluster
                        .set_backup_policy(&to_backup_policy(policy, location))
                        .await
                }
                None => cluster.remove_backup_policy().await,
            }
        }
    }
}

fn to_backup_policy(policy: &BackupDocument, location: Option<&BackupLocation>) -> BackupPolicy {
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

fn to_scan_policy(policy: &ScanDocument) -> ScanPolicy {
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
