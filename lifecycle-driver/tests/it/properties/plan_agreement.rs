//! For an edit of any field, on any back end, the offline plan, the server's plan and the run agree.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::iter::from_fn;

use lifecycle_core::spec::{ClusterDocument, POOLS_FIELDS};
use lifecycle_core::{Plan, Verb};
use lifecycle_driver::any::{AnyDocument, offline_preview::OfflinePreview};
use lifecycle_driver::pools::PoolsDocument;
use lifecycle_driver::{ApplyOptions, ClusterPreview, Figure, Problem};
use serde_json::{Value, json};

use crate::support::case_runners::assert_all_passed;
use crate::support::event_collection::{differences_from_plan, run_with_events};
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::field_edits::{
    cluster_schema_fields, full_document, parse_cluster, with_changed_field,
};
use crate::support::palette_fixture::repave_for_overrides;
use crate::support::pools_fixture::{HOUR, PoolsFixture};
use crate::support::profiles_fixture::publish_example_profiles;
use crate::support::shared_set_up::start_after;
use crate::support::simulated_time::{palette_driver, run_until, testbed_builder};

/// These edits make another document, or an unreadable one.
const NOT_EDITS: [&str; 3] = ["/schema_version", "/name", "/managed_by"];

/// Only a server knows whether the objects exist that a document names, and which machines are free.
const SERVER_ERRORS: [&str; 4] = [
    "NOT_FOUND",
    "E_NOT_FOUND",
    "E_CAPACITY",
    "E_UNSENT_CONSTRAINT",
];

#[derive(Debug, Default, PartialEq)]
struct PoolOutcome {
    deployed: usize,
    released: usize,
    peak: u32,
    min_available: u32,
}

/// The outcome for each pool that changes, or the codes of the refusals.
type Outcome = Result<BTreeMap<String, PoolOutcome>, BTreeSet<String>>;

fn outcome(plan: &Plan, blockers: &[Problem]) -> Outcome {
    if !blockers.is_empty() {
        return Err(blockers.iter().map(|it| it.code.clone()).collect());
    }
    let pools = plan.pools.iter().map(|pool| {
        let actions = plan
            .steps
            .iter()
            .flat_map(|step| &step.actions)
            .filter(|it| it.pool() == Some(&pool.name));
        let deployed = actions
            .clone()
            .filter(|it| matches!(it.verb, Verb::Deploy { .. }))
            .count();
        let released = actions
            .filter(|it| matches!(it.verb, Verb::Release { .. }))
            .count();
        (
            pool.name.clone(),
            PoolOutcome {
                deployed,
                released,
                peak: pool.peak_machines,
                min_available: pool.min_available,
            },
        )
    });
    Ok(pools
        .filter(|(_, it)| it.deployed + it.released > 0)
        .collect())
}

/// Returns `None` if the edited document is invalid by itself.
async fn plan_offline(
    before: &Value,
    after: &Value,
    spare_machines: Option<u32>,
) -> Option<OfflinePreview> {
    let [before, after] =
        [before, after].map(|it| AnyDocument::parse(&it.to_string(), "document.json"));
    Some(
        OfflinePreview::compute(before.unwrap(), after.ok()?, spare_machines)
            .await
            .unwrap(),
    )
}

#[derive(Default)]
struct Comparisons(Vec<(String, Result<(), String>)>);

impl Comparisons {
    fn add<T: PartialEq + std::fmt::Debug>(
        &mut self,
        field: &str,
        what: &str,
        other: &T,
        server: &T,
    ) {
        let result = (other == server)
            .then_some(())
            .ok_or_else(|| format!("{what} {other:?}, server {server:?}"));
        self.0.push((field.to_owned(), result));
    }

    /// Returns the numbers of deployments and releases, if the server's plan has any.
    async fn add_cluster(
        &mut self,
        field: &str,
        before: &Value,
        after: &ClusterDocument,
        online: &ClusterPreview,
    ) -> Option<(usize, usize)> {
        if online
            .blockers
            .iter()
            .chain(&online.warnings)
            .any(|it| SERVER_ERRORS.contains(&&*it.code))
        {
            return None;
        }
        let offline = plan_offline(before, &json!(after), None).await?;
        let planned = outcome(&online.plan, &online.blockers);
        // Only Palette knows a profile's packs and variables, and the URL of a cloud account.
        let needs_palette = field.contains("_profile") || field.ends_with("/maas_url");
        if !needs_palette || field.ends_with("profile/version") {
            self.add(
                field,
                "offline",
                &outcome(&offline.plan, &offline.blockers),
                &planned,
            );
        }
        for line in online
            .to_string()
            .lines()
            .chain(offline.to_string().lines())
        {
            let is_unchanged = line.split_once(" → ").is_some_and(|(old, new)| {
                old.strip_suffix(&format!(" {new}"))
                    .is_some_and(|it| !it.ends_with(','))
            });
            assert!(!is_unchanged, "{field}: {line}");
        }
        let pools = planned.ok().filter(|it| !it.is_empty())?;
        let counts = (
            pools.values().map(|it| it.deployed).sum(),
            pools.values().map(|it| it.released).sum(),
        );
        let saved = online.agreement.as_ref().unwrap();
        self.add(
            field,
            "saved plan",
            &(
                saved.taken.values().sum::<u32>() as usize,
                saved.machines_lost() as usize,
            ),
            &counts,
        );
        Some(counts)
    }

    fn finish(self, at_least: usize) {
        let count = self.0.len();
        assert_all_passed(self.0);
        assert!(count >= at_least, "only {count} comparisons");
    }
}

fn cluster_fields() -> impl Iterator<Item = String> {
    cluster_schema_fields()
        .into_iter()
        .filter(|it| !NOT_EDITS.contains(&&**it))
}

#[tokio::test(start_paused = true)]
async fn palette_plans_and_runs_agree() {
    let before = full_document();
    let start = async || {
        let testbed = start_after(testbed_builder().machines(120), (), async |testbed| {
            repave_for_overrides(testbed);
            publish_example_profiles(testbed).await;
            palette_driver(testbed)
                .apply(&parse_cluster(&before), &ApplyOptions::new())
                .await
                .unwrap();
        })
        .await;
        let driver = palette_driver(&testbed);
        (testbed, driver)
    };
    let mut comparisons = Comparisons::default();
    let (mut testbed, mut driver) = start().await;
    for field in cluster_fields() {
        let after = with_changed_field(&before, &field, &testbed.palette().profile_versions()[1].1);
        let online = driver.preview(&after).await.unwrap();
        if comparisons
            .add_cluster(&field, &before, &after, &online)
            .await
            .is_some()
        {
            let approved = ApplyOptions::new().approve_repave(true);
            let (applied, events) = run_with_events(driver.apply(&after, &approved)).await;
            applied.unwrap();
            let mut differences = differences_from_plan(&events);
            differences.retain(|it| it.figure != Figure::Duration);
            comparisons.add(&field, "run differs by", &differences, &Vec::new());
            (testbed, driver) = start().await;
        }
    }
    comparisons.finish(80);
}

/// The fake controllers act at once, so `make cluster-api` checks the peak and the minimum of a run.
#[tokio::test]
async fn cluster_api_plans_and_runs_agree() {
    let mut before = full_document();
    before["managed_by"] = "cluster_api".into();
    before["features"].take();
    before["image"] = "custom/node".into();
    before["workers"][0]["machines"] = json!({"resource_pool": "default", "availability_zones": ["default", "zone-a"], "min_cpu": 4, "min_memory_mib": 8192});
    let start = async || FakeManagementCluster::start_in_region(&parse_cluster(&before), 120).await;
    let mut comparisons = Comparisons::default();
    let mut management = start().await;
    // The sample addon is a file that does not exist.
    for field in cluster_fields().filter(|it| it != "/addons") {
        let after = with_changed_field(&before, &field, "uid");
        let online = management.driver.preview(&after).await.unwrap();
        if let Some(planned) = comparisons
            .add_cluster(&field, &before, &after, &online)
            .await
        {
            let old = management.objects.lock().unwrap().machines();
            management
                .driver
                .apply(&after, &ApplyOptions::new().approve_repave(true))
                .await
                .unwrap();
            let new = management.objects.lock().unwrap().machines();
            comparisons.add(
                &field,
                "run",
                &(new.difference(&old).count(), old.difference(&new).count()),
                &planned,
            );
            management = start().await;
        }
    }
    comparisons.finish(80);
}

/// Returns the fields to set in the pool, in order to edit `field`.
fn pool_edit(field: &str) -> Value {
    let same_machine = |disks: &[&str]| json!({"same_machine": true, "rolling_update": "contract_first", "keep_disks": disks});
    match field.split_once('/').unwrap_or((field, "")) {
        ("name", _) => json!({"name": "other"}),
        ("size", _) => json!({"size": 1}),
        ("min_size" | "max_size", _) => json!({"min_size": 3, "max_size": 4}),
        ("machines", "resource_pool") => json!({"machines": {"resource_pool": ""}}),
        ("machines", "availability_zones") => {
            json!({"machines": {"resource_pool": "", "availability_zones": ["zone-a"]}})
        }
        ("machines", "arch") => json!({"machines": {"arch": "amd64/generic"}}),
        ("machines", "tags") => json!({"machines": {"tags": ["virtual"]}}),
        ("machines", minimum) => json!({"machines": {minimum: 2}}),
        ("image", _) => json!({"image": "ubuntu/noble"}),
        ("user_data", _) => json!({"user_data": "#cloud-config\npackages: [jq]\n"}),
        ("user_data_secrets", _) => json!({
            "user_data": "#cloud-config\nhostname: ${NAME}\n",
            "user_data_secrets": {"NAME": {"env": "CARGO_PKG_NAME"}},
        }),
        ("in_memory", _) => json!({"in_memory": true, "machines": {"resource_pool": ""}}),
        ("tests", _) => json!({"tests": ["memtester"]}),
        ("rolling_update", "") => json!({"rolling_update": "contract_first"}),
        ("rolling_update", _) => {
            json!({"rolling_update": {"custom": {"max_surge": 1, "max_unavailable": 1}}})
        }
        ("max_parallel" | "drain_deadline_s", _) => json!({field: 2}),
        ("same_machine", _) => same_machine(&[]),
        ("keep_disks", _) => same_machine(&["sdb"]),
        ("erase", _) => json!({"erase": "quick"}),
        ("on_drain_deadline", _) => json!({"on_drain_deadline": "force"}),
        ("ready", seconds) => json!({"ready": {seconds: 3000}}),
        ("repair", "tests" | "test_after_s") => {
            json!({"repair": {"test_after_s": 3000, "tests": ["memtester"]}})
        }
        ("repair", name) if name.ends_with("_label") => {
            json!({"repair": {name: "lab.test/request=yes"}})
        }
        ("repair", number) => json!({"repair": {number: 3000}}),
        _ => panic!("{field}: say how to edit it"),
    }
}

#[tokio::test(start_paused = true)]
async fn machine_pool_plans_and_runs_agree() {
    let before = json!({"name": "lab", "pools": [{"name": "web", "size": 2, "image": "ubuntu/jammy", "machines": {"resource_pool": "pool-a", "availability_zones": ["default"]}}]});
    let file =
        |document: &Value| PoolsDocument::parse(&document.to_string(), "pools.json").unwrap();
    let mut comparisons = Comparisons::default();
    // These fields need a running system, which the plan assumes to be healthy.
    let is_edited = |field: &&str| {
        !NOT_EDITS.contains(field)
            && !field.starts_with("/kubernetes")
            && !field.ends_with("/port")
            && !field.ends_with("/fence")
    };
    for field in POOLS_FIELDS
        .iter()
        .map(|(field, _)| *field)
        .filter(is_edited)
    {
        let lab = PoolsFixture::start().await;
        lab.admin.apply(&file(&before)).await.unwrap();
        let mut after = before.clone();
        match field.strip_prefix("/pools/*/") {
            Some(field) => after["pools"][0]
                .as_object_mut()
                .unwrap()
                .extend(pool_edit(field).as_object().unwrap().clone()),
            None if field.starts_with("/maintenance_windows") => {
                after["maintenance_windows"] = json!([{"days": ["mon"], "start": "9am", "duration_s": 86_400, "time_zone": "UTC"}]);
            }
            None => after[&field[1..]] = 1.into(),
        }
        // First the edit alone, then together with a rolling update, which it may affect.
        for image in [after["pools"][0]["image"].clone(), json!("ubuntu/noble")] {
            after["pools"][0]["image"] = image;
            let online = lab.admin.preview(&file(&after)).await.unwrap();
            if online
                .blockers
                .iter()
                .any(|it| SERVER_ERRORS.contains(&&*it.code))
            {
                continue;
            }
            let offline = plan_offline(&before, &after, Some(9)).await.unwrap();
            let planned = outcome(&online.plan, &online.blockers);
            comparisons.add(
                field,
                "offline",
                &outcome(&offline.plan, &offline.blockers),
                &planned,
            );
            let is_too_many = online.to_string().contains("would release or redeploy");
            comparisons.add(
                field,
                "offline max_lost",
                &offline.to_string().contains("would release or redeploy"),
                &is_too_many,
            );
            let Some(planned) = planned.ok().and_then(|mut it| it.remove("web")) else {
                continue;
            };
            comparisons.add(
                field,
                "offline causes",
                &offline.plan.pools[0].replaced_because,
                &online.plan.pools[0].replaced_because,
            );
            let run = run_pool(&lab, &file(&after)).await;
            comparisons.add(field, "run", &run, &(!is_too_many).then_some(planned));
            break;
        }
    }
    comparisons.finish(100);
}

async fn run_pool(lab: &PoolsFixture, file: &PoolsDocument) -> Option<PoolOutcome> {
    let count = |statuses: &[&str]| {
        let machines = lab.testbed.region().machines().into_iter();
        i64::try_from(
            machines
                .filter(|it| statuses.contains(&&*it.status))
                .count(),
        )
        .unwrap()
    };
    lab.testbed.clock().advance(HOUR).await;
    lab.testbed.history().clear();
    let (free, deployed) = (count(&["Ready"]), count(&["Deployed"]));
    let (peak, least) = (Cell::new(2), Cell::new(2));
    let mut run = lab.admin.apply(file);
    let changes = RefCell::new(lab.testbed.region().subscribe());
    run_until(&lab.testbed, &mut run, 12 * HOUR, || {
        if from_fn(|| changes.borrow_mut().try_recv().ok()).count() == 0 {
            return false;
        }
        peak.set(peak.get().max(2 + free - count(&["Ready"])));
        least.set(least.get().min(2 + count(&["Deployed"]) - deployed));
        false
    })
    .await;
    run.finish().await.ok()?;
    Some(PoolOutcome {
        deployed: lab.count_requests("deploy"),
        released: lab.count_requests("release"),
        peak: peak.get().try_into().unwrap(),
        min_available: least.get().try_into().unwrap(),
    })
}
