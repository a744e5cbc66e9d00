//! Lifecycle of a Cluster API cluster. The fake controllers act instantly, so delays and failures are written directly
//! into the objects.

use std::sync::Arc;
use std::time::Duration;

use lifecycle_core::ManagedBy;
use lifecycle_driver::{ApplyOptions, EventKind};
use serde_json::json;

use super::transcript::Transcript;
use super::{match_deploying, small_cluster};
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::simulated_time::watch_options;

const NO_MACHINE: &str = "No available machine matches constraints: [('agent_name', [''])] (resolved to \"cpu_count=8.0 mem=16384 pool=pool-a\")";
const NO_IMAGE: &str = "failed to deploy: status: 400, message: {\"distro_series\": [\"'nope' is not a valid distro_series.\"]}";

/// Marks all machines as not ready with this reason, or as ready if the reason is empty.
fn set_not_ready_reason(management: &FakeManagementCluster, reason: &str) {
    let status = if reason.is_empty() { "True" } else { "False" };
    let now = management.testbed.clock().now().to_string();
    let mut objects = management.objects.lock().unwrap();
    for ((kind, _), object) in &mut objects.all {
        let concerned = match &**kind {
            "Cluster" => "Available",
            "Machine" => "Ready",
            "MaasMachine" => "MachineDeployed",
            _ => continue,
        };
        let conditions = object["status"]["conditions"].as_array_mut().unwrap();
        for condition in conditions.iter_mut().filter(|it| it["type"] == concerned) {
            condition["status"] = status.into();
            condition["message"] = reason.into();
            condition["lastTransitionTime"] = now.clone().into();
        }
    }
}

/// Releases a machine and assigns another to the same node, as the provider does after a failed deployment.
fn replace_machine(management: &FakeManagementCluster, system_id: &str) {
    let region = management.testbed.region();
    region
        .fail_deployment(system_id, "a cable was loose")
        .unwrap();
    region.release(system_id, false).unwrap();
    let mut machines = region.machines().into_iter();
    let other = machines.rfind(|it| it.status == "Ready").unwrap();
    let mut objects = management.objects.lock().unwrap();
    let of_maas = objects.all.values_mut();
    let mut of_maas = of_maas.filter(|it| it["spec"]["systemID"] == system_id);
    let changed = of_maas.next().unwrap();
    changed["spec"]["systemID"] = other.system_id.into();
    changed["status"]["hostname"] = other.hostname.clone().into();
    let name = changed["metadata"]["name"].as_str().unwrap().to_owned();
    let machine = objects.all.get_mut(&("Machine".to_owned(), name)).unwrap();
    machine["status"]["nodeRef"]["name"] = other.hostname.into();
}

/// Scales the worker pool down to one node, as another client would.
fn scale_to_one_worker(management: &FakeManagementCluster) {
    let pool = (
        "MachineDeployment".to_owned(),
        "edge-lab-workers".to_owned(),
    );
    let smaller = json!({"spec": {"replicas": 1}});
    let mut objects = management.objects.lock().unwrap();
    objects.put(pool, &smaller, false);
}

/// The system ID in a machine event.
fn match_machine(event: &EventKind) -> Option<String> {
    match event {
        EventKind::Machine { system_id, .. } => Some(system_id.clone()),
        _ => None,
    }
}

fn match_warning(event: &EventKind) -> Option<()> {
    matches!(event, EventKind::Warning { .. }).then_some(())
}

fn match_failure(event: &EventKind) -> Option<()> {
    let has_failed = matches!(
        event,
        EventKind::Machine {
            reason: Some(_),
            ..
        }
    );
    has_failed.then_some(())
}

pub(super) async fn record_lifecycle() -> String {
    let mut cluster = small_cluster();
    cluster.managed_by = ManagedBy::ClusterApi;
    cluster.features = Default::default();
    cluster.control_plane.machines.availability_zones.clear();
    cluster.workers[0].machines.availability_zones.clear();
    let management = FakeManagementCluster::start(cluster.image.as_deref().unwrap()).await;
    let (driver, region) = (&management.driver, management.testbed.region());
    let unapproved = ApplyOptions::new();
    let approved = ApplyOptions::new().approve_repave(true);
    let mut transcript = Transcript::new(&management.testbed, Arc::clone(&management.objects));

    transcript.begin_section("Not enough machines");
    let mut large = cluster.clone();
    large.workers[0].size = 70;
    transcript.record_result("preview", driver.preview(&large).await);
    transcript
        .record_to_end(driver.apply(&large, &unapproved))
        .await;

    transcript.begin_section("Creation: no machine is free at first, and two fail");
    transcript.record_result("preview", driver.preview(&cluster).await);
    let mut creating = driver.apply(&cluster, &unapproved);
    let first = transcript.record_until(&mut creating, match_machine).await;
    let second = transcript.record_until(&mut creating, match_machine).await;
    set_not_ready_reason(&management, NO_MACHINE);
    transcript.record_until(&mut creating, match_warning).await;
    for machine in [&first, &second] {
        region.allocate(machine, "admin", "").unwrap();
        region.deploy(machine, "").unwrap();
    }
    transcript
        .record_until(&mut creating, match_deploying)
        .await;
    transcript
        .record_until(&mut creating, match_deploying)
        .await;
    region.fail_deployment(&first, "the disk is gone").unwrap();
    transcript.record_until(&mut creating, match_failure).await;
    replace_machine(&management, &second);
    transcript.record_until(&mut creating, match_failure).await;
    set_not_ready_reason(&management, "");
    transcript.record_to_end(creating).await;

    transcript.begin_section("Unchanged document");
    transcript.record_result("preview", driver.preview(&cluster).await);
    transcript
        .record_to_end(driver.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("Following a cluster creates no resources");
    let mut watching = driver.follow(&cluster.name);
    transcript.record_until(&mut watching, match_machine).await;
    assert!(watching.created().is_empty(), "{watching:?}");
    drop(watching);

    transcript.begin_section("New Kubernetes version without approval");
    cluster.kubernetes_version = "1.33.4".parse().ok();
    transcript.record_result("preview", driver.preview(&cluster).await);
    transcript
        .record_to_end(driver.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("Approved, with an image that is missing in MAAS");
    let mut replacing = driver.apply(&cluster, &approved);
    transcript.record_until(&mut replacing, match_machine).await;
    set_not_ready_reason(&management, NO_IMAGE);
    transcript.record_to_end(replacing).await;

    transcript.begin_section("Another run, with too little time");
    set_not_ready_reason(&management, NO_MACHINE);
    let hasty = watch_options().timeout(Duration::from_secs(600));
    let hasty = driver.clone().watch(hasty);
    transcript
        .record_to_end(hasty.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("The next run resumes");
    set_not_ready_reason(&management, "");
    transcript.record_result("preview", driver.preview(&cluster).await);
    transcript
        .record_to_end(driver.apply(&cluster, &unapproved))
        .await;

    transcript.begin_section("Another client changes the same pool");
    cluster.workers[0].size = 2;
    let mut growing = driver.apply(&cluster, &unapproved);
    transcript.record_until(&mut growing, match_machine).await;
    scale_to_one_worker(&management);
    transcript.record_to_end(growing).await;

    transcript.begin_section("Another client deletes the cluster during an update");
    cluster.workers[0].size = 3;
    let mut growing = driver.apply(&cluster, &unapproved);
    transcript.record_until(&mut growing, match_machine).await;
    transcript.record_to_end(driver.delete(&cluster.name)).await;
    transcript.record_to_end(growing).await;
    transcript.into_text()
}
