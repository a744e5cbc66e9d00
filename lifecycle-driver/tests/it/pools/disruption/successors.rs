//! A working node is released only for a successor on which Kubernetes schedules pods.

use std::sync::{Arc, Mutex};

use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use serde_json::{Value, json};

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::pools_fixture::HOUR;
use crate::support::profiles_fixture::assert_contains;
use crate::support::workers_fixture::WorkersFixture;

const PATIENCE: &str = "ready: {within_s: 300}";
const DISK_PRESSURE: &str = "node.kubernetes.io/disk-pressure";
const STARTUP_TAINT: &str = "node.cilium.io/agent-not-ready";

fn tainted(key: &str) -> Value {
    json!({"taints": [{"key": key, "effect": "NoSchedule"}]})
}

fn cordoned() -> Value {
    json!({"unschedulable": true})
}

fn register_new_nodes_with(lab: &WorkersFixture, spec: &Value) {
    lab.kubernetes.state().new_node_spec = spec.clone();
}

fn count_first_members(lab: &WorkersFixture) -> usize {
    let names = lab.names.iter();
    names
        .filter(|it| lab.machine(it).distro_series == "jammy")
        .filter(|it| lab.machine(it).status == "Deployed" && !lab.is_cordoned(it))
        .count()
}

fn new_nodes(lab: &WorkersFixture) -> Vec<String> {
    let names = Vec::from_iter(lab.kubernetes.state().nodes.keys().cloned());
    Vec::from_iter(names.into_iter().filter(|it| !lab.names.contains(it)))
}

async fn assert_update_is_stuck(lab: &WorkersFixture, file: &PoolsDocument, cause: &str) {
    let error = lab.driver().apply(file).await.unwrap_err();
    assert_eq!(error.code(), "E_STUCK", "{error}");
    assert_contains(error.report(), &[cause]);
}

/// Returns a driver whose hooks record their calls. `after_deploy` gives the Node this specification, if any.
fn with_hooks(lab: &WorkersFixture, spec: Option<Value>) -> (PoolDriver, Arc<Mutex<Vec<String>>>) {
    let calls = Arc::new(Mutex::new(Vec::new()));
    let (deployed, released) = (calls.clone(), calls.clone());
    let kubernetes = lab.kubernetes.clone();
    let driver = lab.driver().after_deploy(move |machine| {
        let call = format!("after_deploy {}", machine.name);
        deployed.lock().unwrap().push(call);
        for (field, value) in spec.iter().flat_map(|it| it.as_object().unwrap()) {
            let mut state = kubernetes.state();
            state.nodes.get_mut(&machine.name).unwrap()["spec"][field] = value.clone();
        }
        std::future::ready(Ok(()))
    });
    let driver = driver.before_release(move |machine| {
        let call = format!("before_release {}", machine.name);
        released.lock().unwrap().push(call);
        std::future::ready(Ok(()))
    });
    (driver, calls)
}

#[tokio::test]
async fn every_obstacle_holds_back_the_release_until_it_is_lifted() {
    let lab = WorkersFixture::start(1, PATIENCE).await;
    let update = lab.edited(1, "noble");
    register_new_nodes_with(&lab, &cordoned());
    assert_update_is_stuck(&lab, &update, "is cordoned").await;
    let successor = new_nodes(&lab).remove(0);
    lab.set_cordoned(&successor, false);

    for key in [
        DISK_PRESSURE,
        "node.kubernetes.io/memory-pressure",
        "node.kubernetes.io/pid-pressure",
        "node.kubernetes.io/network-unavailable",
        "node.kubernetes.io/out-of-service",
        "node.cloudprovider.kubernetes.io/shutdown",
        "startup-taint.cluster-autoscaler.kubernetes.io/gpu",
        "ignore-taint.cluster-autoscaler.kubernetes.io/gpu",
    ] {
        lab.edit_node(&successor, |node| {
            node["spec"]["taints"] = tainted(key)["taints"].take();
        });
        let preview = lab.driver().preview(&update).await.unwrap();
        assert_contains(&preview, &["W_NODE_UNUSABLE", &successor]);
        assert_update_is_stuck(&lab, &update, &successor).await;
        assert_eq!(count_first_members(&lab), 1, "{key}");
    }

    lab.edit_node(&successor, |node| {
        node["spec"]["taints"] = json!([
            {"key": DISK_PRESSURE, "effect": "PreferNoSchedule"},
            {"key": "gpu-only", "effect": "NoSchedule"},
        ]);
    });
    lab.driver().apply(&update).await.unwrap();
    assert_eq!(count_first_members(&lab), 0);
}

#[tokio::test]
async fn contract_first_loses_no_more_nodes_than_its_strategy_allows() {
    for spec in [tainted(DISK_PRESSURE), cordoned()] {
        let fields = format!("rolling_update: contract_first, {PATIENCE}");
        let lab = WorkersFixture::start(3, &fields).await;
        register_new_nodes_with(&lab, &spec);
        assert_update_is_stuck(&lab, &lab.edited(3, "noble"), "cannot take pods").await;
        assert_eq!(count_first_members(&lab), 2, "{spec}");
    }
}

#[tokio::test]
async fn update_waits_for_an_obstacle_that_passes() {
    let lab = WorkersFixture::start(1, "ready: {within_s: 7200}").await;
    register_new_nodes_with(&lab, &tainted(DISK_PRESSURE));
    let mut update = lab.driver().apply(&lab.edited(1, "noble"));
    assert_contains(lab.run_for(&mut update, HOUR).await, &[DISK_PRESSURE]);
    assert_eq!(count_first_members(&lab), 1);

    lab.edit_node(&new_nodes(&lab)[0], |node| {
        node["spec"]["taints"] = json!([]);
    });
    let applied = update.await.unwrap();
    assert_eq!((applied.warnings, count_first_members(&lab)), (vec![], 0));
}

#[tokio::test]
async fn renamed_pool_keeps_its_working_nodes() {
    let lab = WorkersFixture::start(2, PATIENCE).await;
    register_new_nodes_with(&lab, &tainted(DISK_PRESSURE));
    let mut file = lab.edited(0, "jammy");
    let mut renamed = lab.file.document.pools[0].clone();
    renamed.name = "front".to_owned();
    file.document.pools.push(renamed);

    assert_update_is_stuck(&lab, &file, DISK_PRESSURE).await;
    assert_eq!(count_first_members(&lab), 2);
}

#[tokio::test]
async fn unusable_nodes_leave_when_the_update_is_reverted_or_corrected() {
    for user_data in [None, Some("#cloud-config\nlocale: C\n")] {
        let lab = WorkersFixture::start(2, PATIENCE).await;
        register_new_nodes_with(&lab, &tainted(DISK_PRESSURE));
        assert_update_is_stuck(&lab, &lab.edited(2, "noble"), DISK_PRESSURE).await;

        register_new_nodes_with(&lab, &json!({}));
        let mut file = lab.edited(2, "jammy");
        file.document.pools[0].user_data = user_data.map(str::to_owned);
        let applied = lab.driver().apply(&file).await.unwrap();
        assert_eq!(applied.look.nodes.len(), 2);
        for node in applied.look.nodes {
            assert!(!lab.node(&node.name).to_string().contains(DISK_PRESSURE));
        }
    }
}

#[tokio::test]
async fn growth_succeeds_with_a_warning() {
    for spec in [tainted(DISK_PRESSURE), cordoned()] {
        let lab = WorkersFixture::start(1, "").await;
        register_new_nodes_with(&lab, &spec);
        let applied = lab.driver().apply(&lab.edited(2, "jammy")).await.unwrap();
        assert_contains(applied, &["W_NODE_UNUSABLE", &new_nodes(&lab)[0]]);
    }
}

#[tokio::test]
async fn hook_lifts_a_cordon_or_a_pressure_taint_without_delay() {
    for spec in [tainted(DISK_PRESSURE), cordoned()] {
        let lab = WorkersFixture::start(1, "ready: {within_s: 36000}").await;
        register_new_nodes_with(&lab, &spec);
        let (driver, _) = with_hooks(&lab, Some(json!({"taints": [], "unschedulable": false})));

        let (applied, events) = run_with_events(driver.apply(&lab.edited(1, "noble"))).await;
        assert!(applied.unwrap().duration_s < 3600);
        assert!(!format_events(&events).contains("warning"), "{events:#?}");
    }
}

#[tokio::test]
async fn hook_that_removes_a_startup_taint_runs_once_with_a_warning() {
    let lab = WorkersFixture::start(1, PATIENCE).await;
    register_new_nodes_with(&lab, &tainted(STARTUP_TAINT));
    let (driver, calls) = with_hooks(&lab, Some(json!({"taints": []})));

    let (applied, events) = run_with_events(driver.apply(&lab.edited(1, "noble"))).await;
    let successor = applied.unwrap().look.nodes.remove(0).name;
    assert_contains(format_events(&events), &["W_EARLY_HOOK", STARTUP_TAINT]);
    assert_eq!(
        *calls.lock().unwrap(),
        [
            format!("after_deploy {successor}"),
            format!("before_release {}", lab.names[0]),
        ]
    );
}

#[tokio::test]
async fn node_that_keeps_its_startup_taint_gets_before_release_after_the_early_hook() {
    let lab = WorkersFixture::start(1, PATIENCE).await;
    register_new_nodes_with(&lab, &tainted(STARTUP_TAINT));
    let (driver, calls) = with_hooks(&lab, None);

    let error = driver.apply(&lab.edited(1, "noble")).await.unwrap_err();
    assert_contains(error.report(), &[STARTUP_TAINT]);
    assert_eq!(count_first_members(&lab), 1);
    let calls = calls.lock().unwrap();
    let hostname = calls[0].strip_prefix("after_deploy ").unwrap();
    assert_eq!(calls[1], format!("before_release {hostname}"), "{calls:?}");
}
