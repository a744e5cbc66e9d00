//! Stored annotations keep their meaning: upgrading this package replaces no machine.

use std::collections::BTreeMap;

use lifecycle_driver::pools::{PoolsDocument, RepairOptions, ServiceOptions};
use maas_client::{CreateTag, UpdateTagNodes};
use serde::Deserialize;
use testbed::Testbed;

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::pools_fixture::{HOUR, PoolsFixture, driver_and_client};
use crate::support::stored_data::StoredPools;

#[derive(Deserialize)]
struct StoredState {
    documents: BTreeMap<String, String>,
    machines: Vec<StoredMachine>,
}

#[derive(Deserialize)]
struct StoredMachine {
    hostname: String,
    agent_name: String,
    distro_series: String,
    tags: Vec<String>,
    annotations: BTreeMap<String, String>,
}

const FOLDER: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../tests/fixtures/machine-pools"
);

#[tokio::test(start_paused = true)]
async fn annotations_written_by_an_older_version_cause_no_machine_replacement() {
    let text = std::fs::read_to_string(format!("{FOLDER}/notes.json")).unwrap();
    let stored: StoredState = serde_json::from_str(&text).unwrap();
    let testbed = Testbed::builder().speed(3000.0).healthy(true);
    let testbed = testbed.start().await.unwrap();
    let (driver, client) = driver_and_client(&testbed);
    let region = testbed.region();
    for machine in &stored.machines {
        let id = region.machine_named(&machine.hostname).unwrap().system_id;
        region.allocate(&id, "admin", &machine.agent_name).unwrap();
        region.deploy(&id, &machine.distro_series).unwrap();
        let annotations = machine.annotations.iter();
        let annotations = annotations.map(|(key, value)| (&**key, &**value));
        region.annotate(&id, annotations).unwrap();
        for tag in &machine.tags {
            let _may_already_exist = client.tags().create(tag, &CreateTag::new()).await;
            let options = UpdateTagNodes::new().add([id.clone()]);
            client.tags().update_nodes(tag, &options).await.unwrap();
        }
    }
    for machine in &stored.machines {
        let id = region.machine_named(&machine.hostname).unwrap().system_id;
        let machine = client.machine(&id);
        machine.wait_deployed(&Default::default()).await.unwrap();
    }
    // Only the machine that was marked for removal is released.
    let releases = [("lab", vec![]), ("edge", vec!["node15".to_owned()])];
    for (name, releases) in releases {
        let text = &stored.documents[name];
        let file = PoolsDocument::parse(text, &format!("{FOLDER}/pools.yaml")).unwrap();
        let preview = driver.preview(&file).await.unwrap();
        assert!(preview.feasible, "{preview}");
        assert_eq!(preview.releases, releases, "{preview}");
        let nodes = driver.status(name).await.unwrap().nodes;
        let members = stored.machines.iter();
        let members = members.filter(|it| it.agent_name.ends_with(name));
        assert_eq!(nodes.len(), members.count());
    }
}

async fn member_hostnames(lab: &PoolsFixture) -> Vec<String> {
    let nodes = lab.admin.status("lab").await.unwrap().nodes;
    let mut hostnames = Vec::from_iter(nodes.into_iter().map(|it| it.name));
    hostnames.sort();
    hostnames
}

fn assert_nothing_was_replaced(lab: &PoolsFixture, name: &str) {
    for op in ["allocate", "deploy", "release", "mark_broken"] {
        assert_eq!(lab.count_requests(op), 0, "{name}: {op}");
    }
}

fn has_data_on(lab: &PoolsFixture, hostname: &str, disk: &str) -> bool {
    let disks = lab.testbed.region().disks(hostname).unwrap();
    disks.iter().any(|it| it.name == disk && it.survived)
}

#[tokio::test]
async fn stored_pools_are_up_to_date() {
    for name in [
        "adopted",
        "adopted-with-kept-disks",
        "deployed-with-kept-disks",
        "settings-added-after-adoption",
        "settings-added-after-deployment",
        "repair-recovered",
    ] {
        let stored = StoredPools::read(name);
        let (lab, file) = (stored.load().await, stored.document());
        assert_eq!(member_hostnames(&lab).await, stored.hostnames(), "{name}");
        let preview = lab.admin.preview(&file).await.unwrap();
        assert!(
            preview.feasible && preview.steps.is_empty(),
            "{name}: {preview}"
        );
        let nodes = lab.admin.apply(&file).await.unwrap().look.nodes;
        assert!(nodes.iter().all(|it| it.ready && it.pool == "db"), "{name}");
        assert_eq!(member_hostnames(&lab).await, stored.hostnames(), "{name}");
        assert_nothing_was_replaced(&lab, name);
        assert_eq!(lab.count_requests("power_off"), 0, "{name}");
    }
}

#[tokio::test]
async fn stored_disk_lists_keep_their_disks_through_the_next_deployment() {
    for name in [
        "adopted-with-kept-disks",
        "deployed-with-kept-disks",
        "deleted-with-kept-disks",
        "settings-added-after-adoption",
        "settings-added-after-deployment",
    ] {
        let stored = StoredPools::read(name);
        let (lab, mut file) = (stored.load().await, stored.document());
        "ubuntu/noble".clone_into(&mut file.document.pools[0].image);
        lab.admin.apply(&file).await.unwrap();
        assert_eq!(member_hostnames(&lab).await, stored.hostnames(), "{name}");
        for hostname in stored.hostnames() {
            let kept = ["sda", "sdb"].map(|disk| has_data_on(&lab, &hostname, disk));
            assert_eq!(kept, [false, true], "{name}: {hostname}");
        }
    }
}

/// The fixture has nothing that tells a command without the document about these settings.
#[tokio::test]
async fn stored_members_gain_their_protection_without_a_redeployment() {
    for name in [
        "adopted-with-kept-disks",
        "settings-added-after-adoption",
        "settings-added-after-deployment",
    ] {
        let stored = StoredPools::read(name);
        let lab = stored.load().await;
        lab.admin.apply(&stored.document()).await.unwrap();
        assert_nothing_was_replaced(&lab, name);

        let settings = lab.maas.configuration();
        let set_erases =
            |erases: bool| settings.set("enable_disk_erasing_on_release", erases.into());
        set_erases(true).await.unwrap();
        let error = lab.admin.delete("lab").await.unwrap_err();
        assert!(error.message().contains("would erase"), "{name}: {error}");
        set_erases(false).await.unwrap();
        lab.admin.delete("lab").await.unwrap();
        for hostname in stored.hostnames() {
            let (region, system_id) = (lab.testbed.region(), lab.system_id(&hostname));
            region.allocate(&system_id, "user1", "").unwrap();
            region.deploy(&system_id, "jammy").unwrap();
            lab.testbed.clock().advance(HOUR).await;
            let kept = ["sda", "sdb"].map(|disk| has_data_on(&lab, &hostname, disk));
            assert_eq!(kept, [false, true], "{name}: {hostname}");
        }
    }
}

/// `node02` was adopted. The pool deployed `node10`, which therefore still has the pool's agent name.
#[tokio::test]
async fn stored_disowned_machines_stay_outside_their_pool() {
    let stored = StoredPools::read("disowned");
    let (lab, file) = (stored.load().await, stored.document());
    lab.admin.apply(&file).await.unwrap();
    assert_eq!(member_hostnames(&lab).await, ["node18"]);
    assert_nothing_was_replaced(&lab, "disowned");

    let released = lab.admin.destroy(&file).await.unwrap();
    assert_eq!(released.machines, ["node18"]);
    for hostname in ["node02", "node10"] {
        let machine = lab.testbed.region().machine_named(hostname).unwrap();
        assert_eq!(machine.status, "Deployed");
    }
}

#[tokio::test]
async fn stored_incident_keeps_its_counted_time() {
    let stored = StoredPools::read("repair-waiting");
    let (lab, file) = (stored.load().await, stored.document());
    let (clock, options) = (lab.testbed.clock(), RepairOptions::new());
    let (start, mut repair) = (clock.now(), lab.admin.repair(&file, &options));
    pause_at_event(&mut repair, "node02 (db): powering on").await;
    // The fixture has counted 21 of the policy's 60 minutes.
    let minutes = clock.now().duration_since(start).as_mins();
    assert!((38..=42).contains(&minutes), "{minutes}");
    assert_eq!(repair.await.unwrap().machines, ["node02"]);
    assert_nothing_was_replaced(&lab, "repair-waiting");
}

#[tokio::test]
async fn stored_repair_step_is_finished_without_another_restart() {
    let stored = StoredPools::read("repair-booting");
    let (lab, file) = (stored.load().await, stored.document());
    let (repaired, events) = run_with_events(lab.admin.repair(&file, &RepairOptions::new())).await;
    assert_eq!(
        repaired.unwrap().machines,
        ["node02"],
        "{}",
        format_events(&events)
    );
    assert_eq!(
        ["power_off", "power_on"].map(|op| lab.count_requests(op)),
        [0, 0]
    );
    assert_nothing_was_replaced(&lab, "repair-booting");
}

#[tokio::test]
async fn stored_repair_history_prevents_a_second_restart_on_the_same_day() {
    let stored = StoredPools::read("repair-recovered");
    let (lab, mut file) = (stored.load().await, stored.document());
    let policy = file.document.pools[0].repair.as_mut().unwrap();
    policy.power_cycle_after_s = Some(1800);
    for (hostname, step) in [("node02", "power_cycle"), ("node10", "restart")] {
        let driver = lab
            .admin
            .clone()
            .is_ready(move |it| async move { Ok(it.name != hostname) });
        let preview = driver
            .preview_repair(&file, &RepairOptions::new())
            .await
            .unwrap();
        assert_eq!(preview.machines[0].next.as_deref(), Some(step), "{preview}");
    }
}

/// `node02` is done, `node10` is powered off for its restart, and `node18` has not started.
#[tokio::test(start_paused = true)]
async fn stored_rolling_restart_resumes_where_it_stopped() {
    let stored = StoredPools::read("service-interrupted");
    let (lab, file) = (stored.load().await, stored.document());
    let options = ServiceOptions::new();
    let preview = lab.admin.preview_service(&file, &options).await.unwrap();
    assert_eq!(preview.done, ["node02"]);
    assert_eq!(preview.machines, ["node10", "node18"]);

    let region = lab.testbed.region();
    let boots = |hostname| region.machine_named(hostname).unwrap().starts;
    let before = ["node02", "node10", "node18"].map(|it| (it, boots(it)));
    // `service` needs a running clock for its lease timer.
    lab.testbed.clock().set_speed(1000.0).unwrap();
    lab.testbed.clock().resume();
    let (driver, _) = driver_and_client(&lab.testbed);
    let serviced = driver.service(&file, &options).await.unwrap();
    assert_eq!(serviced.machines, stored.hostnames());
    assert_eq!(before.map(|(it, before)| boots(it) - before), [0, 1, 1]);
    assert_nothing_was_replaced(&lab, "service-interrupted");
}
