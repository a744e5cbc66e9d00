//! What a document asks Palette to store, and the defaults of what it omits. Any other setting must stay as it is.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::access::{add_grants, add_namespaces};
use super::results::control_plane_name;
use crate::clusters::documents::{ADD_ON, INFRA_PROFILE, LATEST_INFRA, Subject};
use crate::differences::{Difference, differences, entries, items};

/// Values that mean the same as a missing one.
const DEFAULTS: [(&str, &str); 5] = [
    ("timezone", "UTC"),
    ("spectroComponentsUpgradeForbidden", "false"),
    ("archType", "amd64"),
    ("type", "RollingUpdateScaleOut"),
    ("skipK8sUpgrade", "disabled"),
];

/// The fields whose value `--prune` keeps.
const NOT_PRUNED: [&str; 9] = [
    "annotations",
    "health_check_override",
    "kubeadm_override",
    "max_size",
    "min_size",
    "namespaces",
    "pause_agent_upgrades",
    "role_bindings",
    "time_zone",
];

/// A stored setting that a document names or omits.
pub(super) struct Setting {
    pub(super) path: Vec<String>,
    /// The word with which a plan names its change.
    pub(super) field: &'static str,
    /// Absent if the value does not follow from the document alone.
    value: Option<Value>,
    pub(super) is_named: bool,
    pub(super) is_prunable: bool,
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
        self.add_at(path.split('/').map(str::to_owned).collect(), field, value);
    }

    fn add_at(
        &mut self,
        path: Vec<String>,
        field: &'static str,
        value: Option<Value>,
    ) -> &mut Setting {
        self.0.push(Setting {
            is_named: value != Some(Value::Null),
            is_prunable: !NOT_PRUNED.contains(&field) && path.get(1).is_none_or(|it| it != ADD_ON),
            path,
            field,
            value,
        });
        self.0.last_mut().unwrap()
    }

    pub(super) fn last(&mut self) -> &mut Setting {
        self.0.last_mut().unwrap()
    }

    /// Adds one setting for each key that the document or Palette has.
    pub(super) fn set_entries(
        &mut self,
        path: &str,
        field: &'static str,
        named: &Value,
        stored: &Value,
    ) {
        let keys = entries(named).chain(entries(path.split('/').fold(stored, |it, key| &it[key])));
        for key in BTreeSet::from_iter(keys.map(|(key, _)| key)) {
            let path = path.split('/').chain([&**key]).map(str::to_owned).collect();
            let setting = self.add_at(path, field, Some(named[key].clone()));
            setting.is_prunable |= field == "annotations" && named.is_object();
        }
    }

    pub(super) fn set(&mut self, path: &str, field: &'static str, value: &Value) {
        self.add(path, field, Some(value.clone()));
    }
}

/// Returns the settings of a document. `stored` has the entries that it omits, and the sizes that an autoscaler owns.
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
            wanted.set_entries("labels", "tags", &Value::from_iter(tags), stored);
            wanted
                .0
                .retain(|it| !it.path.last().unwrap().starts_with("palette-maas-"));
            wanted.set(
                "annotations/description",
                "description",
                &document["description"],
            );
            add_patching(&mut wanted, &document["features"]["machine_management"]);
            add_schedules(&mut wanted, &document["features"]);
            add_pools(&mut wanted, document, stored);
            add_profiles(&mut wanted, document, stored);
            add_namespaces(&mut wanted, document, stored);
            add_grants(&mut wanted, document, stored);
            let is_paused = json!(document.get("pause_agent_upgrades").map(Value::to_string));
            wanted.set(
                "annotations/spectroComponentsUpgradeForbidden",
                "pause_agent_upgrades",
                &is_paused,
            );
            wanted.set("config/timezone", "time_zone", &document["time_zone"]);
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
    add_pool(wanted, &path, &document["control_plane"], stored);
    let allows_workloads = &document["control_plane"]["allow_workloads"];
    wanted.set(
        &format!("{path}/config/useControlPlaneAsWorker"),
        "allow_workloads",
        allows_workloads,
    );

    for pool in items(&document["workers"]) {
        let name = pool["name"].as_str().unwrap();
        let path = format!("pools/{name}");
        add_pool(wanted, &path, pool, stored);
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
        // A pool waits for its turn by skipping updates.
        wanted.last().is_named =
            !pool["skip_update"].is_null() || !document["update_order"].is_null();
    }

    for (name, _) in entries(&stored["pools"]) {
        if name != control_plane && items(&document["workers"]).all(|it| it["name"] != *name) {
            wanted.set(&format!("pools/{name}"), "removed", &Value::Null);
        }
    }
}

pub(super) fn by_taint_key(taints: &Value) -> Value {
    let taints = items(taints).map(|it| {
        (
            it["key"].as_str().unwrap(),
            format!("{}:{}", it["value"], it["effect"]),
        )
    });
    Value::from_iter(taints)
}

fn add_pool(wanted: &mut Settings, path: &str, pool: &Value, stored: &Value) {
    add_size(
        wanted,
        path,
        pool,
        path.split('/').fold(stored, |it, key| &it[key]),
    );
    add_machines(wanted, path, &pool["machines"]);
    wanted.set(
        &format!("{path}/cloud/useLxdVm"),
        "on_vm_hosts",
        &pool["on_vm_hosts"],
    );
    for (key, field, named) in [
        ("additionalLabels", "labels", pool["labels"].clone()),
        (
            "additionalAnnotations",
            "annotations",
            pool["annotations"].clone(),
        ),
        ("taints", "taints", by_taint_key(&pool["taints"])),
    ] {
        wanted.set_entries(&format!("{path}/config/{key}"), field, &named, stored);
    }

    for (key, field) in [
        ("overrideHealthCheckConfiguration", "health_check_override"),
        ("overrideKubeadmConfiguration", "kubeadm_override"),
    ] {
        wanted.set(&format!("{path}/config/{key}"), field, &pool[field]);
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

/// An autoscaled pool keeps its size. Bounds that equal the size turn autoscaling off.
fn add_size(wanted: &mut Settings, path: &str, pool: &Value, stored: &Value) {
    let bounds_of = |min: &Value, max: &Value| {
        min.as_u64()
            .zip(max.as_u64())
            .filter(|(min, max)| min != max)
    };
    let bounds = bounds_of(&pool["min_size"], &pool["max_size"]);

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
    } else if stored["config"]["maxSize"].as_u64() > Some(0) {
        wanted.set(&format!("{path}/config/minSize"), "size", &size);
        wanted.set(&format!("{path}/config/maxSize"), "size", &size);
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

fn add_profiles(wanted: &mut Settings, document: &Value, stored: &Value) {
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
        let version = match &profile["version"] {
            Value::Null => &stored["profiles"][name]["version"],
            latest if latest == "latest" => &json!(LATEST_INFRA),
            version => version,
        };
        wanted.set(&format!("{path}/version"), name, version);

        for (variable, value) in entries(&profile["variables"]) {
            wanted.set(&format!("{path}/variables/{variable}"), "variable", value);
        }
        // An omitted variable returns to its default. `profiles.rs` compares the packs, and what other people have set.
        for (field, word) in [("variables", "variable"), ("packs", name)] {
            wanted.add(&format!("{path}/{field}"), word, None);
        }
        for pack in items(&profile["packs"]) {
            wanted.add(
                &format!("{path}/packs/{}", pack["name"].as_str().unwrap()),
                name,
                None,
            );
        }
    }
}
