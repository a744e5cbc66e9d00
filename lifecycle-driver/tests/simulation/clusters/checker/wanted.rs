//! What a document asks Palette to store. Any other setting must stay as it is.

use serde_json::{Value, json};

use super::access::{add_grants, add_namespaces};
use super::results::control_plane_name;
use crate::clusters::documents::{ADD_ON, INFRA_PROFILE, Subject};
use crate::differences::{Difference, differences, entries, items};

/// Values that mean the same as a missing one.
const DEFAULTS: [(&str, &str); 4] = [
    ("spectroComponentsUpgradeForbidden", "false"),
    ("archType", "amd64"),
    ("type", "RollingUpdateScaleOut"),
    ("skipK8sUpgrade", "disabled"),
];

/// A stored setting that a document names.
pub(super) struct Setting {
    pub(super) path: Vec<String>,
    /// The word with which a plan names its change.
    pub(super) field: &'static str,
    /// Absent if the value does not follow from the document alone.
    value: Option<Value>,
}

fn is_default(name: &str, value: &Value) -> bool {
    match value {
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.iter().all(|(name, value)| is_default(name, value)),
        _ => {
            value.is_null()
                || *value == false
                || *value == ""
                || *value == 0
                || DEFAULTS.iter().any(|it| name == it.0 && value == it.1)
        }
    }
}

/// Returns the differences that have a meaning for Palette.
pub(crate) fn effective_differences(before: &Value, after: &Value) -> Vec<Difference> {
    let mut found = differences(&[], before, after);
    found.retain(|it| {
        let name = it.path.last().map_or("", String::as_str);
        !is_default(name, &it.before) || !is_default(name, &it.after)
    });
    found
}

impl Setting {
    pub(super) fn is_stored_in(&self, settings: &Value) -> bool {
        self.value.is_some() && self.find_mismatch(settings).is_none()
    }

    pub(super) fn covers(&self, change: &Difference) -> bool {
        change.path.starts_with(&self.path)
    }

    /// Describes the stored value, if it is not the wanted one.
    pub(super) fn find_mismatch(&self, settings: &Value) -> Option<String> {
        let (wanted, name) = (self.value.as_ref()?, self.path.last().unwrap());
        let stored = self.path.iter().fold(settings, |it, key| &it[key]);
        let normalize = |value: &Value| {
            let mut value = value.clone();
            if let Some(items) = value.as_array_mut() {
                items.sort_by_key(Value::to_string);
            }
            json!({name: value})
        };

        let is_equal = effective_differences(&normalize(wanted), &normalize(stored)).is_empty();
        (!is_equal).then(|| format!("{} is {stored} instead of {wanted}", self.path.join("/")))
    }
}

#[derive(Default)]
pub(super) struct Settings(Vec<Setting>);

impl Settings {
    fn add(&mut self, path: &str, field: &'static str, value: Option<Value>) {
        let path = path.split('/').map(str::to_owned).collect();
        self.0.push(Setting { path, field, value });
    }

    pub(super) fn set(&mut self, path: &str, field: &'static str, value: &Value) {
        self.add(path, field, Some(value.clone()));
    }
}

/// Returns the settings that a document names. `stored` has the sizes that an autoscaler owns.
pub(super) fn wanted_settings(subject: Subject, document: &Value, stored: &Value) -> Vec<Setting> {
    let mut wanted = Settings::default();
    wanted.set("cloud/domain", "domain", &document["domain"]);
    wanted.set("cloud/sshKeys", "ssh_keys", &document["ssh_keys"]);
    wanted.set("cloud/ntpServers", "ntp_servers", &document["ntp_servers"]);

    match subject {
        Subject::Gateway => {
            let pool = format!("pools/{}", control_plane_name(stored));
            add_patching(&mut wanted, &document["machine_management"]);
            add_size(&mut wanted, &pool, document, &Value::Null);
            add_machines(&mut wanted, &pool, &document["machines"]);
        }
        Subject::Cluster => {
            let tags =
                items(&document["tags"]).map(|it| it.as_str().unwrap().split_once(':').unwrap());
            wanted.set("cloud/enableLxdVm", "vm_hosts", &document["vm_hosts"]);
            wanted.set("labels", "tags", &Value::from_iter(tags));
            wanted.set(
                "annotations/description",
                "description",
                &document["description"],
            );
            add_patching(&mut wanted, &document["features"]["machine_management"]);
            add_schedules(&mut wanted, &document["features"]);
            add_pools(&mut wanted, document, stored);
            add_profiles(&mut wanted, document);
            add_namespaces(&mut wanted, document);
            add_grants(&mut wanted, document, stored);
            if let Some(is_paused) = document.get("pause_agent_upgrades") {
                let path = "annotations/spectroComponentsUpgradeForbidden";
                wanted.set(path, "pause_agent_upgrades", &is_paused.to_string().into());
            }
            if let Some(zone) = document.get("time_zone") {
                wanted.set("config/timezone", "time_zone", zone);
            }
        }
    }
    wanted.0
}

fn add_patching(wanted: &mut Settings, policy: &Value) {
    for (key, field) in [
        ("schedule", "schedule"),
        ("patchOnBoot", "patch_on_boot"),
        ("rebootIfRequired", "reboot_if_required"),
    ] {
        let path = format!("config/machineManagementConfig/osPatchConfig/{key}");
        wanted.set(&path, "machine_management", &policy[field]);
    }
}

fn add_schedules(wanted: &mut Settings, features: &Value) {
    for (key, name) in [
        ("kubeBench", "kube_bench"),
        ("kubeHunter", "kube_hunter"),
        ("sonobuoy", "sonobuoy"),
    ] {
        let schedule = &features["scan_policy"][name]["schedule"];
        wanted.set(
            &format!("scan/{key}/schedule/scheduledRunTime"),
            "scan_policy",
            schedule,
        );
    }

    let backup = &features["backup_policy"];
    if backup.is_null() {
        return wanted.set("backup", "backup_policy", backup);
    }
    let mode = backup["include_cluster_resources"]
        .as_str()
        .map(|it| json!(it[..1].to_uppercase() + &it[1..]));
    for (key, value) in [
        ("backupLocationName", Some(backup["location"].clone())),
        ("backupLocationUid", None),
        ("locationType", None),
        (
            "schedule/scheduledRunTime",
            Some(backup["schedule"].clone()),
        ),
        ("backupPrefix", Some(backup["prefix"].clone())),
        ("namespaces", Some(backup["namespaces"].clone())),
        ("durationInHours", backup.get("ttl_hours").cloned()),
        ("includeAllDisks", backup.get("include_all_disks").cloned()),
        ("includeClusterResourceMode", mode),
    ] {
        wanted.add(&format!("backup/{key}"), "backup_policy", value);
    }
}

fn add_pools(wanted: &mut Settings, document: &Value, stored: &Value) {
    let control_plane = control_plane_name(stored);
    let path = format!("pools/{control_plane}");
    add_pool(wanted, &path, &document["control_plane"], &Value::Null);
    let allows_workloads = &document["control_plane"]["allow_workloads"];
    wanted.set(
        &format!("{path}/config/useControlPlaneAsWorker"),
        "allow_workloads",
        allows_workloads,
    );

    for pool in items(&document["workers"]) {
        let name = pool["name"].as_str().unwrap();
        let path = format!("pools/{name}");
        add_pool(wanted, &path, pool, &stored["pools"][name]);
        wanted.set(&format!("{path}/config/name"), "", &pool["name"]);
        wanted.set(&format!("{path}/config/labels"), "", &json!(["worker"]));
        wanted.set(
            &format!("{path}/config/nodeRepaveInterval"),
            "node_repave_interval_s",
            &pool["node_repave_interval_s"],
        );
        let skips = json!(if pool["skip_update"] == true {
            "enabled"
        } else {
            "disabled"
        });
        wanted.set(
            &format!("{path}/config/skipK8sUpgrade"),
            "skip_update",
            &skips,
        );
    }

    for (name, _) in entries(&stored["pools"]) {
        if name != control_plane && items(&document["workers"]).all(|it| it["name"] != *name) {
            wanted.set(&format!("pools/{name}"), "removed", &Value::Null);
        }
    }
}

fn add_pool(wanted: &mut Settings, path: &str, pool: &Value, stored: &Value) {
    add_size(wanted, path, pool, stored);
    add_machines(wanted, path, &pool["machines"]);
    wanted.set(
        &format!("{path}/cloud/useLxdVm"),
        "on_vm_hosts",
        &pool["on_vm_hosts"],
    );
    wanted.set(
        &format!("{path}/config/additionalLabels"),
        "labels",
        &pool["labels"],
    );
    wanted.set(&format!("{path}/config/taints"), "taints", &pool["taints"]);
    if let Some(annotations) = pool.get("annotations") {
        wanted.set(
            &format!("{path}/config/additionalAnnotations"),
            "annotations",
            annotations,
        );
    }

    for (key, field) in [
        ("overrideHealthCheckConfiguration", "health_check_override"),
        ("overrideKubeadmConfiguration", "kubeadm_override"),
    ] {
        if let Some(text) = pool.get(field) {
            wanted.set(&format!("{path}/config/{key}"), field, text);
        }
    }

    let strategy = match &pool["rolling_update"] {
        Value::Object(custom) => {
            let limit = |name: &str| custom["custom"][name].to_string();
            let [surge, unavailable] = ["max_surge", "max_unavailable"].map(limit);
            json!({"type": "OverrideScaling", "maxSurge": surge, "maxUnavailable": unavailable})
        }
        other if other == "contract_first" => json!({"type": "RollingUpdateScaleIn"}),
        _ => Value::Null,
    };
    wanted.set(
        &format!("{path}/config/updateStrategy"),
        "rolling_update",
        &strategy,
    );
}

/// An autoscaled pool keeps its size, and its bounds unless the document has some.
fn add_size(wanted: &mut Settings, path: &str, pool: &Value, stored: &Value) {
    let bounds_of = |min: &Value, max: &Value| {
        min.as_u64()
            .zip(max.as_u64())
            .filter(|(min, max)| min != max)
    };
    let stored_bounds = bounds_of(&stored["config"]["minSize"], &stored["config"]["maxSize"]);
    let bounds = bounds_of(&pool["min_size"], &pool["max_size"]).or(stored_bounds);

    let size = match bounds {
        Some((min, max)) => json!(
            stored["size"]
                .as_u64()
                .or(pool["size"].as_u64())
                .unwrap()
                .clamp(min, max)
        ),
        None => pool["size"].clone(),
    };
    wanted.set(&format!("{path}/size"), "size", &size);
    wanted.set(&format!("{path}/config/size"), "size", &size);
    if let Some((min, max)) = bounds {
        wanted.set(&format!("{path}/config/minSize"), "min_size", &min.into());
        wanted.set(&format!("{path}/config/maxSize"), "max_size", &max.into());
    }
}

fn add_machines(wanted: &mut Settings, path: &str, machines: &Value) {
    for (key, field) in [
        ("cloud/resourcePool", "resource_pool"),
        ("cloud/azs", "availability_zones"),
        ("cloud/tags", "tags"),
        ("cloud/instanceType/minCPU", "min_cpu"),
        ("cloud/instanceType/minMemInMB", "min_memory_mib"),
        ("config/machinePoolProperties/archType", "arch"),
    ] {
        wanted.set(&format!("{path}/{key}"), field, &machines[field]);
    }
    let gib = machines["min_disk_gb"]
        .as_u64()
        .map(|it| (it * 1_000_000_000) >> 30);
    wanted.set(
        &format!("{path}/cloud/instanceType/minDiskSizeInGB"),
        "min_disk_gb",
        &json!(gib),
    );
}

fn add_profiles(wanted: &mut Settings, document: &Value) {
    let add_on = &document["addon_profiles"][0];
    for (name, profile) in [
        (INFRA_PROFILE, &document["cluster_profile"]),
        (ADD_ON, add_on),
    ] {
        let path = format!("profiles/{name}");
        if profile.is_null() {
            wanted.set(&path, name, profile);
            continue;
        }
        wanted.set(&format!("{path}/version"), name, &profile["version"]);
        for (variable, value) in entries(&profile["variables"]) {
            wanted.set(&format!("{path}/variables/{variable}"), "variable", value);
        }
        // A variable that the document omits returns to its default. `profiles.rs` compares the packs.
        wanted.add(&format!("{path}/variables"), "variable", None);
        wanted.add(&format!("{path}/packs"), name, None);
    }
}
