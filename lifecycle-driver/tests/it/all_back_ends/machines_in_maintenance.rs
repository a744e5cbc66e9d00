//! Machines in maintenance in Palette and Cluster API clusters. Neither system has a concept of maintenance.

use lifecycle_core::MachineSet;
use lifecycle_driver::pools::PoolDriver;
use lifecycle_driver::{ApplyOptions, EventKind, IN_MAINTENANCE};
use maas_client::{CreateTag, UpdateTagNodes};

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::palette_fixture::start_palette;
use crate::support::request_history::write_summaries;
use crate::support::running_clock::maas_client;
use crate::support::sample_documents::{edge_cluster, example_cluster, example_cluster_with};

#[tokio::test(start_paused = true)]
async fn palette_driver_refuses_to_release_a_machine_in_maintenance() {
    let fixture = start_palette().await;
    let pools = PoolDriver::new(maas_client(
        &fixture.testbed,
        fixture.testbed.maas_api_key(),
    ));
    let (document, _) = example_cluster();
    let region = fixture.testbed.region();
    let machines = region.machines().into_iter();
    let free = machines.filter(|machine| machine.status == "Ready");
    let (hostnames, free): (Vec<String>, Vec<String>) = free
        .map(|machine| (machine.hostname, machine.system_id))
        .unzip();
    let client = maas_client(&fixture.testbed, fixture.testbed.maas_api_key());
    let tags = client.tags();
    tags.create("maintenance", &CreateTag::new()).await.unwrap();
    let all = UpdateTagNodes::new().add(free.clone());
    tags.update_nodes("maintenance", &all).await.unwrap();
    // Palette picks machines itself, so the check refuses the ones in maintenance that it could pick.
    let check = fixture.driver.check(&document).await;
    let is_refused = |text: &str| text.contains(IN_MAINTENANCE) && text.contains("in maintenance");
    assert!(!check.ok && is_refused(&check.to_string()), "{check}");
    let forced = ApplyOptions::new().ignore_blockers(true);
    let error = fixture.driver.apply(&document, &forced).await.unwrap_err();
    assert_eq!(error.code(), IN_MAINTENANCE, "{error}");
    let all = UpdateTagNodes::new().remove(free);
    tags.update_nodes("maintenance", &all).await.unwrap();
    let check = fixture.driver.check(&document).await;
    assert!(check.ok && !is_refused(&check.to_string()), "{check}");

    // Maintenance marks a free machine as Broken, so that Palette cannot allocate it.
    let is_off = |name: &&String| region.machine_named(name).unwrap().power_state == "off";
    let off: Vec<&String> = hostnames.iter().filter(is_off).take(5).collect();
    assert_eq!(off.len(), 5);
    for hostname in off {
        let set = MachineSet::Machine(hostname.clone());
        pools.begin_maintenance(&set).await.unwrap();
        let machine = region.machine_named(hostname).unwrap();
        assert_eq!(machine.status, "Broken");
        pools.end_maintenance(&set).await.unwrap();
        let machine = region.machine_named(hostname).unwrap();
        assert_eq!(machine.status, "Ready");
    }
    let applied = fixture.driver.apply(&document, &ApplyOptions::new()).await;
    let nodes = applied.unwrap().look.nodes.into_iter();
    let mut workers = nodes.filter(|node| node.pool == "workers");
    let worker = workers.next().unwrap().name;
    let set = MachineSet::Machine(worker.clone());
    pools.begin_maintenance(&set).await.unwrap();
    let sent = write_summaries(&fixture.testbed);
    let workers = example_cluster_with("size: 2", "size: 1").0;
    let mut others = document.clone();
    others.workers[0].machines.min_cpu += 1;
    let approved = ApplyOptions::new().approve_repave(true);
    for document in [&workers, &others] {
        let preview = fixture.driver.preview(document).await.unwrap();
        assert!(!preview.feasible, "{preview}");
        assert!(preview.to_string().contains(&worker), "{preview}");
        let error = fixture.driver.apply(document, &approved).await.unwrap_err();
        assert_eq!(error.code(), IN_MAINTENANCE, "{error}");
    }
    let error = fixture.driver.delete("edge-lab").await.unwrap_err();
    assert_eq!(error.code(), IN_MAINTENANCE, "{error}");
    assert!(error.to_string().contains(&worker), "{error}");
    assert_eq!(write_summaries(&fixture.testbed), sent);
    // Other workers can still be removed.
    let mut smaller = workers;
    let look = fixture.driver.status("edge-lab").await.unwrap();
    let mut nodes = look.nodes.into_iter();
    let other = nodes.find(|node| node.pool == "workers" && node.name != worker);
    smaller.workers[0].remove_first = vec![other.unwrap().name];
    assert!(fixture.driver.preview(&smaller).await.unwrap().feasible);

    pools.end_maintenance(&set).await.unwrap();
    fixture.driver.delete("edge-lab").await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn cluster_api_driver_refuses_to_release_a_machine_in_maintenance() {
    let wanted = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&wanted).await;
    let driver = &management.driver;
    let nodes = driver.status("edge").await.unwrap().nodes;
    let mut workers = nodes.into_iter().filter(|node| node.pool == "workers");
    let (worked_on, other) = (workers.next().unwrap().name, workers.next().unwrap().name);
    let tags = management.maas().tags();
    tags.create("maintenance", &CreateTag::new()).await.unwrap();
    let one = UpdateTagNodes::new().add([worked_on.clone()]);
    tags.update_nodes("maintenance", &one).await.unwrap();

    let (mut smaller, mut others) = (wanted.clone(), wanted.clone());
    smaller.workers[0].size = 1;
    others.workers[0].machines.min_cpu += 1;
    let approved = ApplyOptions::new().approve_repave(true);
    for document in [&smaller, &others] {
        let preview = driver.preview(document).await.unwrap();
        assert!(
            !preview.feasible && preview.to_string().contains(&worked_on),
            "{preview}"
        );
        let error = driver.apply(document, &approved).await.unwrap_err();
        assert_eq!(error.code(), IN_MAINTENANCE, "{error}");
    }
    let error = driver.delete("edge").await.unwrap_err();
    assert_eq!(error.code(), IN_MAINTENANCE, "{error}");
    assert!(management.objects.lock().unwrap().written.is_empty());

    // Another worker can still be removed.
    smaller.workers[0].remove_first = vec![other];
    let preview = driver.preview(&smaller).await.unwrap();
    assert!(preview.feasible, "{preview}");
}

#[tokio::test(start_paused = true)]
async fn maintenance_that_begins_during_a_cluster_api_update_stops_it_and_the_resumed_run() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let driver = &management.driver;
    let nodes = async |pool| {
        let status = driver.status("edge").await.unwrap();
        Vec::from_iter(status.pool(pool).map(|node| node.name.clone()))
    };
    let (control_plane, workers) = (nodes("control-plane").await, nodes("workers").await);
    let tags = management.maas().tags();
    tags.create("maintenance", &CreateTag::new()).await.unwrap();

    document.control_plane.machines.min_cpu += 1;
    document.workers[0].machines.min_cpu += 1;
    let mut update = driver.apply(&document, &ApplyOptions::new().approve_repave(true));
    while !matches!(update.next().await.unwrap().kind, EventKind::Node { .. }) {}
    let tagged = UpdateTagNodes::new().add([workers[0].clone()]);
    tags.update_nodes("maintenance", &tagged).await.unwrap();
    let error = update.await.unwrap_err();
    assert_eq!(error.code(), IN_MAINTENANCE, "{error}");
    assert_ne!(nodes("control-plane").await, control_plane);

    let resume = || driver.apply(&document, &ApplyOptions::new());
    let error = resume().await.unwrap_err();
    assert_eq!(error.code(), IN_MAINTENANCE, "{error}");
    assert_eq!(nodes("workers").await, workers);

    let untagged = UpdateTagNodes::new().remove([workers[0].clone()]);
    tags.update_nodes("maintenance", &untagged).await.unwrap();
    resume().await.unwrap();
    assert!(!nodes("workers").await.contains(&workers[0]));
}
