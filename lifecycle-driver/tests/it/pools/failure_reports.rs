//! What a run says when something has gone wrong.

use lifecycle_driver::EventKind;
use lifecycle_driver::pools::RepairOptions;
use maas_client::{CreateResourcePool, MachineUpdate};

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::pools_fixture::{HOUR, PoolsFixture, allocated_machines, lab_document};
use crate::support::workers_fixture::WorkersFixture;

const SAME_MACHINE: &str = "same_machine: true, rolling_update: contract_first";

#[tokio::test]
async fn suspended_update_gives_the_failed_machines_their_cause_and_the_way_to_resume() {
    let lab = PoolsFixture::start().await;
    lab.admin
        .apply(&lab_document(1, "jammy", ""))
        .await
        .unwrap();
    for machine in lab.testbed.region().machines() {
        lab.testbed
            .region()
            .fail_next_deploy(&machine.hostname, "no bootable disk");
    }

    let update = lab_document(1, "noble", "");
    let (result, events) = run_with_events(lab.admin.apply(&update)).await;
    let failed = events.iter().find_map(|event| match event {
        EventKind::Machine {
            hostname,
            reason: Some(reason),
            ..
        } if reason.contains("no bootable disk") => Some(hostname),
        _ => None,
    });
    let failed = failed.unwrap_or_else(|| panic!("{}", format_events(&events)));

    let error = result.unwrap_err();
    let report = error.report().to_string();
    assert!(
        report.contains(&format!("{failed} failed: no bootable disk")),
        "{report}"
    );
    assert!(
        error.hint().unwrap().contains("retry the update with"),
        "{report}"
    );

    let preview = lab.admin.preview(&update).await.unwrap();
    assert!(
        preview.blockers[0].hint.contains("retry the update with"),
        "{preview}"
    );

    let status = lab.admin.status("lab").await.unwrap();
    let [condition] = &status.conditions[..] else {
        panic!("{status:?}");
    };
    assert_eq!(condition.name, "UpdateSuspended");
    assert!(condition.message.ends_with("2 of its new machines failed"));

    lab.admin.resume("lab").await.unwrap();
    assert!(lab.admin.status("lab").await.unwrap().conditions.is_empty());
}

#[tokio::test]
async fn wait_for_a_failed_machine_is_explained_and_it_is_no_leftover() {
    let lab = PoolsFixture::start().await;
    let spares = lab.allocate_all_spares().await;
    lab.release_machines(&spares[..1]);
    let machine = lab.testbed.region().machine(&spares[0]).unwrap();
    lab.testbed
        .region()
        .fail_next_deploy(&machine.hostname, "no bootable disk");
    lab.testbed.clock().advance(HOUR).await;

    let mut run = lab
        .admin
        .apply(&lab_document(1, "jammy", "machines: {resource_pool: ''}"));
    pause_at_event(&mut run, "no bootable disk").await;
    pause_at_event(&mut run, "removed").await;
    pause_at_event(&mut run, "waiting: ").await;
    assert_eq!(run.created().resources(), []);
    run.await.unwrap();
}

#[tokio::test]
async fn moved_member_is_not_blamed_on_free_machines() {
    let lab = PoolsFixture::start().await;
    lab.admin
        .apply(&lab_document(1, "jammy", SAME_MACHINE))
        .await
        .unwrap();
    let member = allocated_machines(&lab.maas).await.remove(0);
    lab.maas
        .resource_pools()
        .create("dedicated", &CreateResourcePool::new())
        .await
        .unwrap();
    let update = MachineUpdate::new().pool("dedicated");
    lab.maas
        .machine(&member.system_id)
        .update(&update)
        .await
        .unwrap();

    let preview = lab
        .admin
        .preview(&lab_document(1, "noble", SAME_MACHINE))
        .await
        .unwrap();
    let blocker = &preview.blockers[0];
    assert!(
        blocker.message.contains("has resource pool dedicated"),
        "{preview}"
    );
    assert!(
        !blocker.message.contains("free") && !blocker.hint.contains("add a"),
        "{preview}"
    );
}

#[tokio::test]
async fn result_of_a_repair_names_the_redeployed_machine() {
    let lab = WorkersFixture::start(
        3,
        &format!("{SAME_MACHINE}, repair: {{}}, ready: {{replace_after_s: 120}}"),
    )
    .await;
    lab.hang(&lab.names[0]);

    let repaired = lab
        .driver()
        .repair(&lab.file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(repaired.machines, lab.names[..1], "{repaired}");
}

#[tokio::test]
async fn edited_member_list_counts_as_missing_and_is_written_again() {
    let lab = PoolsFixture::start().await;
    lab.admin
        .apply(&lab_document(1, "jammy", ""))
        .await
        .unwrap();
    let id = allocated_machines(&lab.maas).await.remove(0).system_id;
    let edited = format!("{id} {}", "x".repeat(100_000));
    lab.testbed
        .region()
        .annotate(&id, [("palette-maas.members", &*edited)])
        .unwrap();
    lab.testbed.history().clear();

    lab.admin
        .apply(&lab_document(2, "jammy", ""))
        .await
        .unwrap();

    let requests = lab.testbed.history().requests();
    assert!(
        requests
            .iter()
            .all(|request| !request.query.contains("xxxxxx"))
    );
    let list = &lab.testbed.region().machine(&id).unwrap().annotations["palette-maas.members"];
    assert_eq!(list.split(' ').map(str::len).collect::<Vec<_>>(), [6, 6]);
}

#[tokio::test]
async fn member_with_a_mistyped_annotation_is_reported() {
    for typed in ["web", "labb/web/web-1"] {
        let lab = PoolsFixture::start().await;
        let file = lab_document(2, "jammy", "");
        lab.admin.apply(&file).await.unwrap();
        let member = allocated_machines(&lab.maas).await.remove(0);
        lab.testbed
            .region()
            .annotate(&member.system_id, [("palette-maas.node", typed)])
            .unwrap();

        let preview = lab.admin.preview(&file).await.unwrap();
        let warning = format!("skipping {}: it was allocated for", member.hostname);
        assert!(preview.to_string().contains(&warning), "{preview}");

        let (deleted, events) = run_with_events(lab.admin.delete("lab")).await;
        deleted.unwrap();
        assert!(format_events(&events).contains(&warning));
    }
}

#[tokio::test]
async fn repair_of_a_locked_machine_does_not_advise_replacing_it() {
    let lab = PoolsFixture::start().await;
    let file = lab_document(2, "jammy", "");
    lab.admin.apply(&file).await.unwrap();
    let member = allocated_machines(&lab.maas).await.remove(0);
    lab.maas
        .machine(&member.system_id)
        .lock(None)
        .await
        .unwrap();

    let options = RepairOptions::new().machines([&member.hostname]);
    let error = lab.admin.repair(&file, &options).await.unwrap_err();
    assert!(error.hint().unwrap().starts_with("unlock"), "{error}");
}
