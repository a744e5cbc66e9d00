//! The life of a cluster through Cluster API. The stand-in for its controllers does everything at once: what takes time or fails is written into its objects.

use std::sync::Arc;
use std::time::Duration;

use lifecycle_core::ManagedBy;
use lifecycle_driver::{ApplyOptions, EventKind};
use serde_json::json;

use super::record::Record;
use super::{deploying, small};
use crate::support::fake_management_cluster::Management;
use crate::support::simulated_time::watch;

const NO_MACHINE: &str = "No available machine matches constraints: [('agent_name', [''])] (resolved to \"cpu_count=8.0 mem=16384 pool=pool-a\")";
const NO_IMAGE: &str = "failed to deploy: status: 400, message: {\"distro_series\": [\"'nope' is not a valid distro_series.\"]}";

/// Has the controllers say that no machine is ready, and why; without a reason all are.
fn controllers_say(management: &Management, reason: &str) {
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

/// Has the provider give a machine back and take another one for the same node.
fn another_machine(management: &Management, system_id: &str) {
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

/// Has somebody else make the pool smaller.
fn one_worker(management: &Management) {
    let pool = (
        "MachineDeployment".to_owned(),
        "edge-lab-workers".to_owned(),
    );
    let smaller = json!({"spec": {"replicas": 1}});
    let mut objects = management.objects.lock().unwrap();
    objects.put(pool, &smaller, false);
}

/// The id of a machine.
fn machine(event: &EventKind) -> Option<String> {
    match event {
        EventKind::Machine { system_id, .. } => Some(system_id.clone()),
        _ => None,
    }
}

fn warning(event: &EventKind) -> Option<()> {
    matches!(event, EventKind::Warning { .. }).then_some(())
}

fn failed(event: &EventKind) -> Option<()> {
    let has_failed = matches!(
        event,
        EventKind::Machine {
            reason: Some(_),
            ..
        }
    );
    has_failed.then_some(())
}

pub(super) async fn life() -> String {
    let mut cluster = small();
    cluster.managed_by = ManagedBy::ClusterApi;
    cluster.control_plane.machines.availability_zones.clear();
    cluster.workers[0].machines.availability_zones.clear();
    let management = Management::start(cluster.image.as_deref().unwrap()).await;
    let (driver, region) = (&management.driver, management.testbed.region());
    let asks = ApplyOptions::new();
    let approved = ApplyOptions::new().approve_repave(true);
    let mut record = Record::new(&management.testbed, Arc::clone(&management.objects));

    record.begin("More machines than there are");
    let mut large = cluster.clone();
    large.workers[0].size = 70;
    record.answer("preview", driver.preview(&large).await);
    record.end(driver.apply(&large, &asks)).await;

    record.begin("Creation: no machine is free at first, and two fail");
    record.answer("preview", driver.preview(&cluster).await);
    let mut creating = driver.apply(&cluster, &asks);
    let first = record.until(&mut creating, machine).await;
    let second = record.until(&mut creating, machine).await;
    controllers_say(&management, NO_MACHINE);
    record.until(&mut creating, warning).await;
    for machine in [&first, &second] {
        region.allocate(machine, "admin", "").unwrap();
        region.deploy(machine, "").unwrap();
    }
    record.until(&mut creating, deploying).await;
    record.until(&mut creating, deploying).await;
    region.fail_deployment(&first, "the disk is gone").unwrap();
    record.until(&mut creating, failed).await;
    another_machine(&management, &second);
    record.until(&mut creating, failed).await;
    controllers_say(&management, "");
    record.end(creating).await;

    record.begin("The same again");
    record.answer("preview", driver.preview(&cluster).await);
    record.end(driver.apply(&cluster, &asks)).await;

    record.begin("Somebody only watches, and has taken no machine");
    let mut watching = driver.follow(&cluster.name);
    record.until(&mut watching, machine).await;
    assert!(watching.created().is_empty(), "{watching:?}");
    drop(watching);

    record.begin("Another version, which nobody has approved");
    cluster.kubernetes_version = "1.33.4".parse().ok();
    record.answer("preview", driver.preview(&cluster).await);
    record.end(driver.apply(&cluster, &asks)).await;

    record.begin("Approved, with an image that MAAS has lost");
    let mut replacing = driver.apply(&cluster, &approved);
    record.until(&mut replacing, machine).await;
    controllers_say(&management, NO_IMAGE);
    record.end(replacing).await;

    record.begin("Another run, with too little time");
    controllers_say(&management, NO_MACHINE);
    let hasty = watch().timeout(Duration::from_secs(600));
    let hasty = driver.clone().watch(hasty);
    record.end(hasty.apply(&cluster, &asks)).await;

    record.begin("Another run goes on");
    controllers_say(&management, "");
    record.answer("preview", driver.preview(&cluster).await);
    record.end(driver.apply(&cluster, &asks)).await;

    record.begin("Somebody else changes the same pool");
    cluster.workers[0].size = 2;
    let mut growing = driver.apply(&cluster, &asks);
    record.until(&mut growing, machine).await;
    one_worker(&management);
    record.end(growing).await;

    record.begin("Somebody deletes it meanwhile");
    cluster.workers[0].size = 3;
    let mut growing = driver.apply(&cluster, &asks);
    record.until(&mut growing, machine).await;
    record.end(driver.delete(&cluster.name)).await;
    record.end(growing).await;
    record.text()
}
