//! The user's pools document, and random edits of it. The checker reads it as JSON, without the driver's types.

use base64::prelude::{BASE64_STANDARD, Engine};
use lifecycle_driver::pools::PoolsDocument;
use serde_json::{Value, json};

use super::host::Host;
use crate::differences::items;
use crate::edits::{Edit, Field, set, share_of};
use crate::requests::Write;

pub(super) const NAME: &str = "lab";
pub(super) const KUBECONFIG: &str = "workers.kubeconfig";
/// Files whose content is their own name.
pub(super) const TOKENS: [&str; 2] = ["old.token", "new.token"];
pub(super) const RESTART_LABEL: &str = "nke.nvidia.com/reboot";
pub(super) const REPLACE_LABEL: &str = "nke.nvidia.com/terminate";
pub(super) const LABEL_VALUE: &str = "requested-by-nvsentinel";

const DEFAULT_DRAIN_DEADLINE_S: i64 = 900;

/// Returns the name of the MAAS tag that reserves machines for a pool, and records its kept disks.
pub(super) fn pool_tag(pool: &str) -> String {
    format!("palette-maas_{NAME}_{pool}")
}

/// The settings with which a machine is deployed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Revision {
    pub(super) series: String,
    pub(super) user_data: Option<String>,
    pub(super) is_in_memory: bool,
}

impl Revision {
    pub(super) fn of(deployment: &Write) -> Self {
        let decode = |text| String::from_utf8(BASE64_STANDARD.decode(text).unwrap()).unwrap();
        let series = deployment.form.get("distro_series");
        Self {
            series: series
                .map_or("", |it| it.trim_start_matches("ubuntu/"))
                .replace("22.04", "jammy"),
            user_data: deployment
                .form
                .get("user_data")
                .map(decode)
                // Both tokens belong to one revision.
                .map(|text| text.replace(TOKENS[1], TOKENS[0])),
            is_in_memory: deployment.sets("ephemeral_deploy"),
        }
    }
}

pub(super) fn fields() -> Vec<Field> {
    let fields = [
        ("/kubernetes/context", 1, json!(["lab", null])),
        ("/kubernetes/kubeconfig", 1, json!([KUBECONFIG, null])),
        (
            "/maintenance_windows/*/days",
            1,
            json!([["Sunday", "MON"], ["tue"]]),
        ),
        (
            "/maintenance_windows/*/duration_s",
            2,
            json!([300, 1200, null]),
        ),
        ("/maintenance_windows/*/start", 1, json!(["02:00", "11:05"])),
        ("/maintenance_windows/*/time_zone", 1, json!(["UTC"])),
        ("/max_concurrent_deploys", 1, json!([1, null])),
        ("/max_lost", 4, json!([0, 1, "50%", null])),
        ("/pools/*/drain_deadline_s", 2, json!([120, null])),
        ("/pools/*/erase", 3, json!(["quick", "secure", null])),
        (
            "/pools/*/image",
            24,
            json!([
                "ubuntu/noble",
                "ubuntu/noble",
                "ubuntu/jammy",
                "ubuntu/22.04"
            ]),
        ),
        ("/pools/*/in_memory", 1, json!([true, null])),
        (
            "/pools/*/keep_disks",
            12,
            json!([["sdb"], ["sdb", "sdc"], ["sdb", "sdc"], ["sdc"], null]),
        ),
        (
            "/pools/*/machines/arch",
            1,
            json!(["amd64/generic", "arm64/generic", null]),
        ),
        (
            "/pools/*/machines/availability_zones",
            2,
            json!([["zone-a", "zone-b"], ["default"], null]),
        ),
        ("/pools/*/machines/min_cpu", 1, json!([8, null])),
        ("/pools/*/machines/min_disk_gb", 1, json!([180, null])),
        ("/pools/*/machines/min_memory_mib", 1, json!([16384, null])),
        (
            "/pools/*/machines/resource_pool",
            1,
            json!(["default", "pool-a", ""]),
        ),
        ("/pools/*/machines/tags", 1, json!([["gpu"], null])),
        ("/pools/*/max_parallel", 4, json!([2, null])),
        ("/pools/*/max_size", 3, json!([3, 4, null])),
        ("/pools/*/min_size", 3, json!([1, 1, 2, null])),
        ("/pools/*/name", 1, json!(["cache"])),
        ("/pools/*/on_drain_deadline", 2, json!(["force", null])),
        ("/pools/*/ready/port", 3, json!([22, 22, null])),
        (
            "/pools/*/ready/replace_after_s",
            3,
            json!([600, 2400, null]),
        ),
        ("/pools/*/ready/within_s", 1, json!([300, null])),
        ("/pools/*/repair/fence", 3, json!([true, true, null])),
        ("/pools/*/repair/max_unhealthy", 1, json!([2, "100%", null])),
        ("/pools/*/repair/power_cycle_after_s", 3, json!([300, null])),
        ("/pools/*/repair/replace_label", 1, json!(["", null])),
        ("/pools/*/repair/restart_after_s", 5, json!([60, 60, null])),
        ("/pools/*/repair/restart_label", 1, json!(["", null])),
        ("/pools/*/repair/test_after_s", 1, json!([400, null])),
        ("/pools/*/repair/tests", 1, json!([["memtester"], null])),
        (
            "/pools/*/rolling_update",
            5,
            json!(["contract_first", "contract_first", null]),
        ),
        (
            "/pools/*/rolling_update/custom/max_surge",
            1,
            json!([0, 2, "50%"]),
        ),
        (
            "/pools/*/rolling_update/custom/max_unavailable",
            1,
            json!([0, 1, "50%"]),
        ),
        ("/pools/*/same_machine", 5, json!([true, true, null])),
        ("/pools/*/size", 18, json!([0, 1, 1, 2, 2, 3, 3])),
        ("/pools/*/tests", 2, json!([["memtester"], ["fio"], null])),
        (
            "/pools/*/user_data",
            8,
            json!([
                "#cloud-config\nlocale: C\n",
                "#cloud-config\ntimezone: UTC\n",
                null
            ]),
        ),
        (
            "/pools/*/user_data_secrets",
            2,
            json!([{"TOKEN": {"file": TOKENS[0]}}, {"TOKEN": {"file": TOKENS[1]}}]),
        ),
    ];
    fields
        .map(|(path, weight, values)| (path.to_owned(), weight, values))
        .into()
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Document(Value);

impl Document {
    pub(super) fn new(has_kubernetes: bool) -> Self {
        let pool = |name: &str, size: u32| json!({"name": name, "size": size, "image": "ubuntu/jammy", "machines": {"resource_pool": ""}});
        let mut document = json!({"name": NAME, "pools": [pool("web", 2), pool("db", 0)]});
        if has_kubernetes {
            document["kubernetes"] = json!({"kubeconfig": KUBECONFIG});
        }
        Self(document)
    }

    /// Returns the document after an edit and the edits that it requires, or `None` if the result is invalid.
    pub(super) fn edited(&self, edit: &Edit) -> Option<Self> {
        let mut json = self.0.clone();
        match Vec::from_iter(edit.field.split('/')).as_slice() {
            ["pools", index, path @ ..] => edit_pool(
                &mut json["pools"][index.parse::<usize>().unwrap()],
                path,
                &edit.to,
            ),
            ["kubernetes", "kubeconfig"] if edit.to.is_null() => {
                set(&mut json, &["kubernetes"], &edit.to);
            }
            ["maintenance_windows", _, field] => edit_windows(&mut json, field, &edit.to),
            path => set(&mut json, path, &edit.to),
        }
        let document = Self(json);
        PoolsDocument::parse(&document.text(), "")
            .is_ok()
            .then_some(document)
    }

    /// Returns the document without limits and constraints, with an empty pool for each of `pools` that it lacks.
    pub(super) fn relaxed(
        &self,
        pools: impl Iterator<Item = String>,
        has_kubernetes: bool,
        lacks_disks: impl Fn(&str) -> bool,
    ) -> Self {
        let mut json = self.0.clone();
        set(&mut json, &["max_lost"], &Value::Null);
        set(&mut json, &["maintenance_windows"], &Value::Null);
        if has_kubernetes {
            json["kubernetes"] = json!({"kubeconfig": KUBECONFIG});
        }
        let listed = json["pools"].as_array_mut().unwrap();
        for name in pools {
            if listed.iter().all(|it| it["name"] != name) {
                listed.push(json!({"name": name, "size": 0, "image": "ubuntu/jammy"}));
            }
        }
        for pool in listed {
            pool["machines"] = json!({"resource_pool": ""});
            pool["size"] = Pool(pool).size().min(3).into();
            if Pool(pool).has_destructive_test() {
                set(pool, &["tests"], &Value::Null);
            }
            set(pool, &["in_memory"], &Value::Null);
            if lacks_disks(Pool(pool).name()) {
                set(pool, &["keep_disks"], &Value::Null);
                set(pool, &["erase"], &Value::Null);
            }
        }
        Self(json)
    }

    /// Whether the pools differ, after `ignore` has removed some of their fields.
    pub(super) fn has_other_pools(&self, other: &Self, ignore: fn(&mut Value)) -> bool {
        let normalize = |pool: Pool<'_>| {
            let mut json = pool.0.clone();
            json["image"] = pool.series().into();
            json["user_data_secrets"] = Value::Null;
            ignore(&mut json);
            json
        };
        !self.pools().map(normalize).eq(other.pools().map(normalize))
    }

    pub(super) fn text(&self) -> String {
        self.0.to_string()
    }

    pub(super) fn has_kubernetes(&self) -> bool {
        !self.0["kubernetes"].is_null()
    }

    pub(super) fn windows(&self) -> Option<&Vec<Value>> {
        self.0["maintenance_windows"].as_array()
    }

    pub(super) fn max_lost(&self) -> &Value {
        &self.0["max_lost"]
    }

    pub(super) fn pools(&self) -> impl Iterator<Item = Pool<'_>> {
        self.0["pools"].as_array().unwrap().iter().map(Pool)
    }

    pub(super) fn pool(&self, name: &str) -> Option<Pool<'_>> {
        self.pools().find(|pool| pool.name() == name)
    }
}

#[derive(Clone, Copy)]
pub(super) struct Pool<'a>(pub(super) &'a Value);

impl<'a> Pool<'a> {
    pub(super) fn name(self) -> &'a str {
        self.0["name"].as_str().unwrap()
    }

    pub(super) fn size(self) -> u64 {
        self.0["size"].as_u64().unwrap()
    }

    pub(super) fn bounds(self) -> Option<(u64, u64)> {
        self.0["min_size"].as_u64().zip(self.0["max_size"].as_u64())
    }

    pub(super) fn series(self) -> &'a str {
        match self.0["image"].as_str().unwrap() {
            "ubuntu/noble" => "noble",
            _ => "jammy",
        }
    }

    pub(super) fn max_parallel(self) -> u64 {
        self.0["max_parallel"].as_u64().unwrap_or(1)
    }

    /// Returns how far a rolling update may take a pool of this size below its size.
    pub(super) fn max_unavailable(self, size: u64) -> u64 {
        match &self.0["rolling_update"] {
            Value::Object(strategy) => {
                let limit = |name: &str| share_of(&strategy["custom"][name], size).unwrap();
                // As in a Deployment, two limits of zero would never make progress.
                limit("max_unavailable").max(u64::from(strategy["custom"]["max_surge"] == 0))
            }
            strategy if strategy == "contract_first" => self.max_parallel(),
            _ => 0,
        }
    }

    pub(super) fn is_same_machine(self) -> bool {
        self.0["same_machine"] == true
    }

    pub(super) fn kept_disks(self) -> Vec<String> {
        items(&self.0["keep_disks"])
            .map(|it| it.as_str().unwrap().to_owned())
            .collect()
    }

    pub(super) fn revision(self) -> Revision {
        Revision {
            series: self.series().to_owned(),
            user_data: self.0["user_data"]
                .as_str()
                .map(|text| text.replace("${TOKEN}", TOKENS[0])),
            is_in_memory: self.0["in_memory"] == true,
        }
    }

    /// Whether a machine meets the pool's constraints.
    pub(super) fn accepts(self, host: &Host) -> bool {
        let (wanted, machine) = (&self.0["machines"], &host.machine);
        let minimum = |name: &str| wanted[name].as_u64().unwrap_or(0);
        let zones = &wanted["availability_zones"];

        wanted["arch"]
            .as_str()
            .is_none_or(|it| it == machine.architecture)
            && wanted["resource_pool"]
                .as_str()
                .is_none_or(|it| it.is_empty() || it == machine.pool)
            && (zones.is_null() || items(zones).any(|it| *it == machine.zone))
            && items(&wanted["tags"]).all(|tag| machine.tags.iter().any(|it| tag == it))
            && machine.cpu_count >= minimum("min_cpu")
            && machine.memory_mib >= minimum("min_memory_mib")
            && machine.boot_disk_bytes >= minimum("min_disk_gb") * 1_000_000_000
            && (self.0["in_memory"] != true || machine.memory_mib >= 16_384)
    }

    pub(super) fn drain_deadline_ms(self) -> i64 {
        self.0["drain_deadline_s"]
            .as_i64()
            .unwrap_or(DEFAULT_DRAIN_DEADLINE_S)
            * 1000
    }

    pub(super) fn has_destructive_test(self) -> bool {
        items(&self.0["tests"]).any(|it| it == "fio")
    }

    pub(super) fn forces_drains(self) -> bool {
        self.0["on_drain_deadline"] == "force"
    }

    pub(super) fn checks_port(self) -> bool {
        !self.0["ready"]["port"].is_null()
    }
}

/// Sets a field, and the fields that the reference requires with it.
fn edit_pool(pool: &mut Value, path: &[&str], value: &Value) {
    let mut required: Vec<(&[&str], Value)> = Vec::new();
    let or_null = |other: Value| if value.is_null() { Value::Null } else { other };
    let or_default = |name: &str, default: u64| json!(pool[name].as_u64().unwrap_or(default));
    match path {
        ["keep_disks" | "same_machine"] if !value.is_null() => {
            required.push((&["same_machine"], json!(true)));
            required.push((&["rolling_update"], json!("contract_first")));
        }
        ["max_parallel"] if value.is_null() && pool["rolling_update"].is_object() => {
            required.push((&["rolling_update"], Value::Null));
        }
        ["user_data_secrets"] => {
            required.push((&["user_data"], json!("#!/bin/sh\njoin ${TOKEN} ${HOME}\n")));
        }
        ["user_data"] => required.push((&["user_data_secrets"], Value::Null)),
        ["same_machine"] => required.push((&["keep_disks"], Value::Null)),
        ["min_size"] => required.push((&["max_size"], or_null(or_default("max_size", 3)))),
        ["max_size"] => required.push((&["min_size"], or_null(or_default("min_size", 1)))),
        ["repair", "fence"] if !value.is_null() => {
            required.push((&["repair", "restart_after_s"], json!(60)));
        }
        ["repair", "tests"] => required.push((&["repair", "test_after_s"], or_null(json!(400)))),
        ["repair", "test_after_s"] => {
            required.push((&["repair", "tests"], or_null(json!(["memtester"]))));
        }
        ["rolling_update", "custom", _] => {
            required.push((
                &["rolling_update"],
                json!({"custom": {"max_surge": 1, "max_unavailable": 1}}),
            ));
            required.push((&["max_parallel"], json!(2)));
        }
        _ => {}
    }
    for (path, value) in required {
        set(pool, path, &value);
    }
    set(pool, path, value);
}

/// Edits windows that open hourly around the time of a history. A null value removes them all.
fn edit_windows(document: &mut Value, field: &str, value: &Value) {
    if value.is_null() {
        return set(document, &["maintenance_windows"], value);
    }
    let windows = &mut document["maintenance_windows"];
    if windows.is_null() {
        *windows = json!([1, 2, 4, 5, 11, 12, 13, 14].map(|hour| json!({"start": format!("{hour:02}:20"), "duration_s": 1200, "time_zone": "Europe/Berlin"})));
    }
    for window in windows
        .as_array_mut()
        .unwrap()
        .iter_mut()
        .take(if field == "start" { 1 } else { usize::MAX })
    {
        window[field] = value.clone();
    }
}
