//! Redeployment and replacement of machines that do not recover.

use lifecycle_core::Erase;
use lifecycle_core::spec::Repair;
use lifecycle_driver::pools::RepairOptions;
use maas_client::{AllocateOptions, NodeStatus};

use super::fixture::{MINUTE, RepairFixture, pool_with_repair_policy, restart_then_power_cycle};
use crate::support::event_collection::run_with_events;
use crate::support::member_origin::{create_pools, repeat_with_adopted_members};
use crate::support::pools_fixture::{
    HOUR, allocated_hostnames, create_store_resource_pool, disk_preserving_pool,
};
use crate::support::simulated_time::maas_client_with_key;

const ERASE_ON_RELEASE: &str = "enable_disk_erasing_on_release";

#[tokio::test]
async fn unrecoverable_machine_is_marked_broken_and_replaced() {
    let lab = RepairFixture::start().await;
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(10_000));
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let members = lab.hostnames();
    lab.make_unreachable(&members[1], 100);
    let repair = lab.driver.repair(&file, &RepairOptions::new());
    let (repaired, events) = run_with_events(repair).await;
    repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    let now = allocated_hostnames(&lab.client).await;
    assert!(now.len() == 4 && !now.contains(&members[1]), "{now:?}");
    let broken = lab.testbed.region().machine_named(&members[1]).unwrap();
    let broken = lab.client.machine(&broken.system_id).get().await.unwrap();
    assert_eq!(broken.status, NodeStatus::Broken, "{events:#?}");
    assert_eq!(
        broken.error_description,
        "the `is_ready` hook returned false"
    );
    let annotations = broken.workload_annotations;
    assert!(annotations.is_empty(), "{annotations:?}");
}

#[tokio::test]
async fn disks_are_erased_before_a_machine_is_marked_broken() {
    let lab = RepairFixture::start().await;
    let mut file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(10_000));
    file.document.pools[0].erase = Erase::Quick;
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let name = &lab.hostnames()[1];
    lab.make_unreachable(name, 100);
    lab.testbed.history().clear();
    let (repaired, events) = run_with_events(lab.driver.repair(&file, &RepairOptions::new())).await;
    repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    let machine = lab.testbed.region().machine_named(name).unwrap();
    assert_eq!(machine.status, "Broken", "{events:#?}");
    assert_eq!(
        machine.error_description,
        "the `is_ready` hook returned false"
    );
    let requests = lab.testbed.history().requests();
    let erases =
        |it: &testbed::SeenRequest| it.query.contains("op=release") && it.body.contains("erase");
    assert!(requests.iter().any(erases), "{events:#?}");
}

/// Redeployment keeps the machine's disks, so it is tried before replacement.
#[tokio::test]
async fn redeploy_in_place_pool_redeploys_an_unreachable_machine_once_before_replacing_it() {
    let lab = RepairFixture::start().await;
    let mut file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(10_000));
    file.document.pools[0].same_machine = true;
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let names = lab.hostnames();
    let name = &names[1];
    // The machine recovers on its third boot, which the redeployment causes.
    lab.make_unreachable(name, 3);
    let before = lab.testbed.region().machine_named(name).unwrap().starts;
    let (repaired, events) = run_with_events(lab.driver.repair(&file, &RepairOptions::new())).await;
    repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(lab.hostnames(), names, "{events:#?}");
    let text = format!("{events:?}");
    assert!(
        text.contains(&format!("{name} (storage): deploying")),
        "{events:#?}"
    );
    assert!(lab.testbed.region().machine_named(name).unwrap().starts >= before + 3);

    // No step is repeated within a day.
    lab.make_unreachable(name, 100);
    let (repaired, events) = run_with_events(lab.driver.repair(&file, &RepairOptions::new())).await;
    repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    let text = format!("{events:?}");
    for step in ["restarting", "forcing power off", "deploying"] {
        assert!(
            !text.contains(&format!("{name} (storage): {step}")),
            "{events:#?}"
        );
    }
    let broken = lab.testbed.region().machine_named(name).unwrap();
    assert_eq!(broken.status, "Broken", "{events:#?}");
}

#[tokio::test]
async fn machine_still_unreachable_after_redeployment_is_replaced() {
    let lab = RepairFixture::start().await;
    let mut file = pool_with_repair_policy(4, Repair::new(), Some(900));
    file.document.pools[0].same_machine = true;
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let name = &lab.hostnames()[1];
    lab.make_unreachable(name, 100);
    let (repaired, events) = run_with_events(lab.driver.repair(&file, &RepairOptions::new())).await;
    let repaired = repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(repaired.replaced.join(" "), *name, "{events:#?}");
    let installed = format!("{events:?}")
        .matches(&format!("{name} (storage): deploying"))
        .count();
    let status = lab.testbed.region().machine_named(name).unwrap().status;
    assert_eq!((installed, &*status), (1, "Broken"), "{events:#?}");
    assert_eq!(allocated_hostnames(&lab.client).await.len(), 4);
}

#[tokio::test]
async fn replaced_machine_is_erased_if_the_region_erases_on_release() {
    let (lab, file, name) = RepairFixture::start_with_pool(Repair::new(), Some(60)).await;
    let configuration = lab.client.configuration();
    configuration
        .set(ERASE_ON_RELEASE, true.into())
        .await
        .unwrap();
    configuration
        .set("disk_erase_with_quick_erase", true.into())
        .await
        .unwrap();
    lab.make_unreachable(&name, 100);
    let mut repair = lab.driver.repair(&file, &RepairOptions::new());
    let log = lab
        .run_until(&mut repair, HOUR, || {
            lab.machine(&name).status != "Deployed"
        })
        .await;
    assert_eq!(lab.machine(&name).status, "Disk erasing", "{log}");
    repair.finish().await.unwrap();
    assert_eq!(lab.machine(&name).status, "Broken");
}

#[tokio::test]
async fn replaced_machine_can_be_allocated_again_once_it_is_marked_fixed() {
    let lab = RepairFixture::start().await;
    create_store_resource_pool(&lab.client, 3).await;
    let mut file = pool_with_repair_policy(2, Repair::new(), Some(60));
    file.document.pools[0].machines.resource_pool = "store".to_owned();
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let name = &lab.hostnames()[0];
    lab.make_unreachable(name, 100);
    lab.repair(&file).await;
    lab.make_reachable(name);
    let fixed = lab
        .client
        .machine(&lab.machine(name).system_id)
        .mark_fixed(None)
        .await
        .unwrap();
    assert_eq!((fixed.status, fixed.owner), (NodeStatus::Ready, None));
    file.document.pools[0].size = 3;
    lab.driver.apply(&file).await.unwrap();
    assert!(lab.hostnames().contains(name));
}

#[tokio::test]
async fn machine_with_preserved_disks_is_not_released_once_the_region_erases_disks() {
    let lab = RepairFixture::start().await;
    let machines = create_store_resource_pool(&lab.client, 1).await;
    let mut file = disk_preserving_pool(1, "a: 1", &machines[0].physicalblockdevice_set[1].name);
    (
        file.document.pools[0].repair,
        file.document.pools[0].ready.replace_after_s,
    ) = (Some(Repair::new()), Some(600));
    let mut watch = lab.driver.reconcile(file);
    lab.run_for::<()>(&mut watch, HOUR).await;
    lab.client
        .configuration()
        .set(ERASE_ON_RELEASE, true.into())
        .await
        .unwrap();
    lab.make_unreachable(&machines[0].hostname, 100);
    lab.testbed.history().clear();
    let log = lab.run_for(watch, HOUR).await;
    assert!(
        log.contains("would erase the disks in `keep_disks`"),
        "{log}"
    );
    assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");
}

#[tokio::test]
async fn allocation_by_another_client_before_a_machine_is_marked_broken_is_reported() {
    let (lab, file, name) = RepairFixture::start_with_pool(Repair::new(), Some(60)).await;
    lab.make_unreachable(&name, 100);
    lab.watch_until(&file, || lab.machine(&name).status != "Deployed")
        .await;
    lab.testbed.clock().advance(10 * MINUTE).await;
    let other = maas_client_with_key(&lab.testbed, lab.testbed.maas_user_api_key());
    other
        .machines()
        .allocate(&AllocateOptions::new().system_id([lab.machine(&name).system_id]))
        .await
        .unwrap();
    let (_, log) = lab.repair(&file).await;
    assert!(
        log.contains(&format!("another MAAS client allocated {name}")),
        "{log}"
    );
    assert_eq!(lab.machine(&name).status, "Allocated");
}

#[tokio::test]
async fn other_pools_do_not_allocate_a_machine_that_is_about_to_be_marked_broken() {
    let lab = RepairFixture::start().await;
    create_store_resource_pool(&lab.client, 2).await;
    let mut file = pool_with_repair_policy(1, Repair::new(), Some(60));
    file.document.pools[0].machines.resource_pool = "store".to_owned();
    create_pools(&lab.testbed, &lab.driver, &file).await;
    let name = &lab.hostnames()[0];
    lab.make_unreachable(name, 100);
    lab.watch_until(&file, || lab.machine(name).status != "Deployed")
        .await;
    lab.testbed.clock().advance(10 * MINUTE).await;
    lab.make_reachable(name);
    (file.document.name, file.document.pools[0].size) = ("other".to_owned(), 2);
    lab.driver.apply(&file).await.unwrap_err();
    assert_eq!(lab.machine(name).status, "Broken");
}

#[tokio::test]
async fn replacement_is_cancelled_if_the_machine_recovers_before_its_release() {
    let (lab, file, name) = RepairFixture::start_with_pool(Repair::new(), Some(60)).await;
    lab.make_unreachable(&name, 100);
    lab.watch_until(&file, || {
        lab.machine(&name)
            .annotations
            .contains_key("palette-maas.removed")
    })
    .await;
    lab.make_reachable(&name);
    lab.testbed.history().clear();
    let (repaired, log) = lab.repair(&file).await;
    assert!(
        repaired.replaced.is_empty() && lab.machine_operations().is_empty(),
        "{log}"
    );
    assert!(
        lab.driver.preview(&file).await.unwrap().steps.is_empty(),
        "{log}"
    );
}

#[tokio::test]
async fn machine_with_a_dead_bmc_is_reported_as_stuck_and_blocks_no_other_repair() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(60), Some(600)).await;
    lab.make_unreachable(&name, 100);
    lab.testbed.region().lose_power_controller(&name, true);
    let (repaired, log) = lab.repair(&file).await;
    assert_eq!(
        (repaired.replaced, repaired.stuck),
        (vec![name.clone()], vec![name.clone()]),
        "{log}"
    );
    let status = lab.driver.status("lab").await.unwrap();
    assert_eq!(
        status.nodes.iter().filter(|node| node.ready).count(),
        4,
        "{log}"
    );
    assert_eq!(
        (&status.repairs[0].name, status.repairs[0].state.to_string()),
        (&name, "stuck".to_owned())
    );

    let other = &lab.hostnames()[0];
    lab.make_unreachable(other, 1);
    let (repaired, log) = lab.repair(&file).await;
    assert_eq!(
        (repaired.machines, repaired.stuck),
        (vec![other.clone()], vec![name.clone()]),
        "{log}"
    );

    let mut watch = lab.driver.reconcile(file);
    let log = lab.run_for::<()>(&mut watch, 20 * MINUTE).await;
    assert!(
        log.matches(&format!("cannot finish the repair of {name}"))
            .count()
            > 1,
        "{log}"
    );
    lab.testbed.region().lose_power_controller(&name, false);
    let log = lab.run_for(watch, 20 * MINUTE).await;
    assert_eq!(lab.machine(&name).status, "Broken", "{log}");
}

/// MAAS forgets the power state of a machine whose BMC is unreachable.
#[tokio::test]
async fn powered_off_machine_with_a_dead_bmc_is_replaced_without_a_readiness_check() {
    let (lab, file, name) =
        RepairFixture::start_with_pool(Repair::new().restart_after_s(60), Some(600)).await;
    lab.power_off(&name);
    lab.testbed.clock().advance(10 * MINUTE).await;
    lab.testbed.region().lose_power_controller(&name, true);
    let driver = lifecycle_driver::PoolDriver::new(lab.client.clone());
    let (repaired, events) = run_with_events(driver.repair(&file, &RepairOptions::new())).await;
    assert_eq!(repaired.unwrap().replaced, [name], "{events:#?}");
}

#[tokio::test]
async fn repair_without_a_document_does_not_release_preserved_disks_in_a_region_that_erases_them() {
    let lab = RepairFixture::start().await;
    let machine = create_store_resource_pool(&lab.client, 1).await.remove(0);
    let (name, disk) = (&machine.hostname, &machine.physicalblockdevice_set[1].name);
    create_pools(
        &lab.testbed,
        &lab.driver,
        &disk_preserving_pool(1, "a: 1", disk),
    )
    .await;
    let settings = lab.client.configuration();
    settings.set(ERASE_ON_RELEASE, true.into()).await.unwrap();
    lab.driver.remove("lab", name).await.unwrap();
    lab.testbed.history().clear();

    let targets = lab.driver.servers_around(name).await.unwrap();
    let log = lab
        .run_for(targets.repair(&RepairOptions::new()), HOUR)
        .await;
    assert_eq!(lab.machine_operations(), Vec::<String>::new(), "{log}");
    assert_eq!(lab.machine(name).status, "Deployed", "{log}");
    println!("LOG {log}");
}

repeat_with_adopted_members!(
    unrecoverable_machine_is_marked_broken_and_replaced,
    disks_are_erased_before_a_machine_is_marked_broken,
    redeploy_in_place_pool_redeploys_an_unreachable_machine_once_before_replacing_it,
    machine_still_unreachable_after_redeployment_is_replaced,
    replaced_machine_is_erased_if_the_region_erases_on_release,
    replaced_machine_can_be_allocated_again_once_it_is_marked_fixed,
    allocation_by_another_client_before_a_machine_is_marked_broken_is_reported,
    other_pools_do_not_allocate_a_machine_that_is_about_to_be_marked_broken,
    replacement_is_cancelled_if_the_machine_recovers_before_its_release,
    machine_with_a_dead_bmc_is_reported_as_stuck_and_blocks_no_other_repair,
    powered_off_machine_with_a_dead_bmc_is_replaced_without_a_readiness_check,
    repair_without_a_document_does_not_release_preserved_disks_in_a_region_that_erases_them,
);
