//! A user's first day, from the gateway's installation to its deletion, under each value of each simulator rule.
//!
//! A step may fail only with a hint that leads to success.

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::{DocumentSet, EventKind, Operation, SetOptions};
use sdk_transport::Error;
use serde_json::{Value, json};
use tempfile::TempDir;
use testbed::palette::Rules;

use crate::support::case_runners::{assert_all_passed, run_in_parallel};
use crate::support::field_edits::{example_namespaces, example_role_bindings};
use crate::support::profiles_fixture::ProfilesFixture;
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::maas_client;

/// Returns the values of a rule other than its default.
fn other_values(rule: &str, default: &Value) -> Vec<Value> {
    let values = match (rule, default) {
        (_, Value::Bool(default)) => json!([!default]),
        ("annotations", _) => json!(["merge", "drop"]),
        ("disk_size", _) => json!(["drop", "default"]),
        ("early_force_delete", _) => json!([400]),
        ("events_status", _) => json!([403, 500]),
        ("gateway_reads", _) => json!(["project", "tenant"]),
        ("gateway_resize", _) => json!(["cloud_config", "node_pool"]),
        ("node_deletion", _) => json!(["refuse", "ignore", "hide"]),
        ("scope", _) => json!([403]),
        ("validation_status", _) => json!([403, 404, 500]),
        _ => panic!("list the values of rule {rule}"),
    };
    serde_json::from_value(values).unwrap()
}

fn machines(resource_pool: &str, min_disk_gb: u32) -> Value {
    json!({
        "resource_pool": resource_pool, "availability_zones": ["default", "zone-a", "zone-b"],
        "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": min_disk_gb,
    })
}

fn profile(version: &str, kubernetes: &str) -> Value {
    json!({
        "name": "base", "version": version, "type": "cluster",
        "packs": [
            {"name": "ubuntu-maas", "version": "22.04"},
            {"name": "kubernetes", "version": kubernetes},
            {"name": "cni-calico", "version": "3.30.2"},
            {"name": "csi-rook-ceph-helm", "version": "1.17.5"},
        ],
    })
}

fn cluster(profile_version: &str, workers: u32) -> Value {
    json!({
        "name": "shop", "domain": "lab.test", "tags": ["team:shop"], "time_zone": "Europe/Berlin",
        "cluster_profile": {"name": "base", "version": profile_version},
        "cloud_account": {"name": "shop", "gateway": "north"},
        "control_plane": {"size": 1, "machines": machines("pool-a", 65)},
        "workers": [{"name": "workers", "size": workers, "machines": machines("pool-a", 0)}],
        "namespaces": example_namespaces(), "role_bindings": example_role_bindings(),
    })
}

struct Day {
    lab: ProfilesFixture,
    folder: TempDir,
    /// The options that hints have named so far.
    followed: Vec<&'static str>,
}

impl Day {
    /// Runs an operation, and applies a gateway's manifest when the operation asks for that.
    async fn run<T: Send + 'static>(&self, mut operation: Operation<T>) -> Result<T, Error> {
        while let Some(event) = operation.next().await {
            if let EventKind::ApplyManifest { file } = event.kind {
                let manifest = std::fs::read_to_string(file).unwrap();
                self.lab.testbed.palette().apply_manifest(&manifest);
            }
        }
        operation.await
    }

    /// Applies a document, and adds each option that an error names.
    async fn apply(&mut self, document: &Value) -> Result<(), String> {
        let document = AnyDocument::parse(&document.to_string(), "document.yaml").unwrap();
        let set = DocumentSet::new([document]).unwrap();
        let mut options = SetOptions::new().manifest(self.folder.path().join("manifest.yaml"));

        while let Err(error) = self.run(self.lab.driver.apply_set(&set, &options)).await {
            let error = error.to_string();
            if error.contains("`ignore_blockers`") && options.ignore_blockers.is_none() {
                options.ignore_blockers = Some(true);
                self.followed.push("ignore_blockers");
            } else if error.contains("approve_repave") && options.approve_repave.is_none() {
                options.approve_repave = Some(true);
                self.followed.push("approve_repave");
            } else if error.contains("rename the correct gateway")
                && !self.followed.contains(&"rename")
            {
                self.rename_new_gateway().await;
                self.followed.push("rename");
            } else {
                return Err(error);
            }
        }

        self.lab.testbed.history().clear();
        let options = SetOptions::new().manifest(self.folder.path().join("manifest.yaml"));
        let repeated = self.run(self.lab.driver.apply_set(&set, &options)).await;
        repeated.map_err(|error| format!("the second run fails: {error}"))?;
        let writes = write_summaries(&self.lab.testbed);
        require(
            writes.is_empty(),
            format_args!("the second run sends {writes:?}"),
        )
    }

    async fn rename_new_gateway(&self) {
        let tenant = self.lab.palette.tenant();
        let gateways = self.lab.palette.gateways().list().await.unwrap();
        let new = gateways
            .iter()
            .find(|gateway| gateway.spec.cloud_account_uid.is_empty());
        tenant
            .gateway(&new.unwrap().metadata.uid)
            .rename("north")
            .await
            .unwrap();
    }

    fn allocated_machines(&self) -> Vec<String> {
        let machines = self.lab.testbed.region().machines().into_iter();
        let allocated = machines.filter(|machine| machine.owner.is_some());
        allocated.map(|machine| machine.system_id).collect()
    }

    /// Returns the number of ready nodes.
    fn count_nodes(&self, name: &str) -> usize {
        let mut clusters = self.lab.testbed.palette().clusters().into_iter();
        let cluster = clusters.find(|cluster| cluster.name == name);
        cluster
            .iter()
            .flat_map(|cluster| &cluster.nodes)
            .filter(|node| node.is_ready)
            .count()
    }
}

fn require(holds: bool, failure: std::fmt::Arguments<'_>) -> Result<(), String> {
    holds.then_some(()).ok_or_else(|| failure.to_string())
}

/// Returns the hints that the day needed.
async fn walk(rules: &Value) -> Result<Vec<&'static str>, String> {
    let mut day = Day {
        lab: ProfilesFixture::start().await,
        folder: tempfile::tempdir().unwrap(),
        followed: Vec::new(),
    };
    day.lab.set_rules(rules.clone());
    let driver = day.lab.driver.clone();
    let allocated_before = day.allocated_machines();
    let text = |error: Error| error.to_string();

    day.apply(&json!({"name": "north", "domain": "lab.test", "size": 1, "machines": machines("default", 65)}))
        .await?;
    day.apply(&profile("1.0.0", "1.32.8")).await?;
    day.apply(&cluster("1.0.0", 1)).await?;

    let scaled = day.run(driver.scale("shop", None, 2)).await.map_err(text)?;
    require(
        day.count_nodes("shop") == 3,
        format_args!("scaled to {:?}", scaled.look),
    )?;

    day.apply(&profile("1.1.0", "1.33.4")).await?;
    day.apply(&cluster("1.1.0", 2)).await?;
    let nodes = driver.status("shop").await.map_err(text)?.nodes;
    let is_new = |uid: &String| scaled.look.nodes.iter().all(|old| old.uid != *uid);
    let replaced = nodes
        .iter()
        .filter(|node| node.ready && is_new(&node.uid))
        .count();
    require(
        replaced == 3 && nodes.len() == 3,
        format_args!("upgraded to {nodes:?}"),
    )?;

    let deleted = day.run(driver.delete("shop")).await.map_err(text)?;
    require(deleted.leftovers.is_empty(), format_args!("{deleted}"))?;

    let resized = day
        .run(driver.resize_gateway("north", 3))
        .await
        .map_err(text)?;
    let ready = resized.look.nodes.iter().filter(|node| node.ready).count();
    require(ready == 3, format_args!("resized to {:?}", resized.look))?;

    let deleted = day
        .run(driver.delete_gateway("north"))
        .await
        .or_else(lifecycle_driver::DeletedCluster::from_error)
        .map_err(text)?;
    let maas = maas_client(&day.lab.testbed);
    for leftover in &deleted.leftovers {
        let machine = maas.machine(leftover.resource.uid.as_deref().unwrap());
        machine.release(&Default::default()).await.map_err(text)?;
        day.followed.push("release");
    }

    day.lab
        .testbed
        .clock()
        .advance(std::time::Duration::from_secs(600))
        .await;
    let allocated = day.allocated_machines();
    require(
        allocated == allocated_before,
        format_args!("{allocated:?} are allocated"),
    )?;
    let gateways = day.lab.palette.gateways().list().await.map_err(text)?;
    require(
        gateways.len() == 1,
        format_args!("{} gateways exist", gateways.len()),
    )?;

    day.followed.dedup();
    Ok(day.followed)
}

/// Only these rules need more than the approval of the upgrade.
fn expected_hints(rules: &Value) -> Vec<&'static str> {
    let mut hints = vec!["approve_repave"];
    if rules["validation_rejects_clusters"] == true {
        hints.insert(0, "ignore_blockers");
    }
    if rules["omits_manifest_uid"] == true {
        hints.insert(0, "rename");
    }
    if rules["reset_keeps_cluster"] == true {
        hints.push("release");
    }
    hints
}

async fn check_day(rules: &Value) -> Result<(), String> {
    let hints = Box::pin(walk(rules)).await?;
    require(
        hints == expected_hints(rules),
        format_args!("the day needed {hints:?}"),
    )
}

#[test]
fn first_day_succeeds_under_each_value_of_each_rule() {
    let mut cases = vec![json!({})];
    for (rule, default) in json!(Rules::default()).as_object().unwrap() {
        cases.extend(
            other_values(rule, default)
                .into_iter()
                .map(|value| json!({rule: value})),
        );
    }

    let outcomes = run_in_parallel(&cases, async |(): &mut (), rules: &Value| {
        (rules.to_string(), check_day(rules).await)
    });
    assert_all_passed(outcomes);
}

#[tokio::test]
async fn first_day_succeeds_under_the_strict_rules() {
    assert_eq!(check_day(&json!(Rules::strict())).await, Ok(()));
}

#[tokio::test]
async fn first_day_succeeds_under_all_rules_that_have_evidence() {
    let rules = json!({
        "gateway_reads": "project", "requires_zones": true, "validation_rejects_clusters": true,
        "omits_account_name": true, "reset_keeps_cluster": true, "gateways_shrink": false, "null_lists": true,
        "drops_unknown_fields": true,
    });
    assert_eq!(check_day(&rules).await, Ok(()));
}
