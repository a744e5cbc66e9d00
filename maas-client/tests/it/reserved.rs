//! Checks that allocation skips free machines that are reserved for a machine pool.

use maas_client::{
    AllocateOptions, Client, CreateTag, DeployAny, DeployOptions, ErrorKind, MachineFilter,
    NodeStatus, UpdateTagNodes, WaitOptions,
};

use crate::operations::start_testbed;

const RESERVATION_TAG: &str = "palette-maas_lab_storage";

/// Adds a pool's reservation tag to machines.
async fn add_reservation_tag(maas: &Client, tag: &str, hostnames: &[&str]) {
    maas.tags().create(tag, &CreateTag::new()).await.unwrap();
    let filter = MachineFilter::new().hostname(hostnames);
    let machines = maas.machines().list(&filter).await.unwrap();
    let ids: Vec<_> = machines.iter().map(|it| it.system_id.clone()).collect();
    let add = UpdateTagNodes::new().add(ids);
    maas.tags().update_nodes(tag, &add).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn allocation_skips_machines_reserved_for_a_pool() {
    let (testbed, maas) = start_testbed().await;
    let any = AllocateOptions::new().zone("zone-a");
    let dry = any.clone().dry_run(true);
    let cheapest = maas.machines().allocate(&dry).await.unwrap();
    add_reservation_tag(&maas, RESERVATION_TAG, &[&cheapest.hostname]).await;
    add_reservation_tag(&maas, "palette-maas_lab_gone", &[]).await;

    let other = maas.machines().allocate(&any).await.unwrap();
    assert_ne!(other.system_id, cheapest.system_id);
    let handle = maas.machine(&cheapest);
    handle.wait_released(&WaitOptions::new()).await.unwrap();

    // Later allocations also avoid the reserved machine, even after another pool's tag is deleted.
    maas.tags().delete("palette-maas_lab_gone").await.unwrap();
    testbed.history().clear();
    let next = maas.machines().allocate(&any).await.unwrap();
    assert_ne!(next.system_id, cheapest.system_id);
    let next = maas.machines().allocate(&any).await.unwrap();
    assert_ne!(next.system_id, cheapest.system_id);

    // A caller that selects the reserved machine explicitly gets it.
    for named in [
        AllocateOptions::new().tags(RESERVATION_TAG),
        AllocateOptions::new().hostname(&cheapest.hostname),
        AllocateOptions::new().system_id(&cheapest.system_id),
    ] {
        let machine = maas.machines().allocate(&named).await.unwrap();
        assert_eq!(machine.system_id, cheapest.system_id);
        handle.release(&Default::default()).await.unwrap();
        handle.wait_released(&WaitOptions::new()).await.unwrap();
    }
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn error_explains_that_all_free_machines_are_reserved() {
    let (testbed, maas) = start_testbed().await;
    let gpus = MachineFilter::new().tags("gpu").status(NodeStatus::Ready);
    let free = maas.machines().list(&gpus).await.unwrap();
    let names: Vec<_> = free.iter().map(|it| &*it.hostname).collect();
    add_reservation_tag(&maas, RESERVATION_TAG, &names).await;
    let wanted = AllocateOptions::new().tags("gpu");
    let error = maas.machines().allocate(&wanted).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NoMatchingMachine, "{error}");
    assert!(error.hint().unwrap().contains(RESERVATION_TAG), "{error}");

    let deployment = DeployAny::new()
        .machines(MachineFilter::new().tags("gpu"))
        .deployment(DeployOptions::new().distro_series("jammy"));
    let wait = WaitOptions::new();
    let error = maas.machines().deploy_any(&deployment, &wait).await;
    let error = error.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NoMatchingMachine, "{error}");
    assert!(
        error.message().contains("reserved for a machine pool"),
        "{error}"
    );
    let checks = maas.machines().check_deployment(&deployment).await.unwrap();
    let is_reserved = |code: &str| {
        checks
            .iter()
            .all(|it| it.problems.iter().any(|p| p.code == code))
    };
    assert!(is_reserved("reserved"), "{checks:#?}");

    let named = deployment.machines(MachineFilter::new().tags(["gpu", RESERVATION_TAG]));
    let done = maas.machines().deploy_any(&named, &wait).await.unwrap();
    assert!(names.contains(&&*done.machine.hostname));
    testbed.stop().await;
}
