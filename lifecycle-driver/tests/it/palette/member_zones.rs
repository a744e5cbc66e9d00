//! Plans match rollouts for a control plane in several zones, and for nodes that are younger than the repave interval.

use std::time::Duration;

use lifecycle_driver::{ApplyOptions, ReplaceOptions};
use sdk_transport::ErrorKind;
use serde_json::json;

use crate::support::event_collection::run_with_events;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};
use crate::support::simulated_time::testbed_builder;

const ZONES: [&str; 3] = ["default", "zone-a", "zone-b"];
const HOUR: Duration = Duration::from_secs(3600);

fn approved() -> ApplyOptions {
    ApplyOptions::new().approve_repave(true)
}

async fn start_in_three_zones() -> ProfilesFixture {
    let mut lab = ProfilesFixture::start_with(testbed_builder().machines(100)).await;
    lab.fields["control_plane"]["size"] = json!(3);
    lab.fields["control_plane"]["machines"]["availability_zones"] = json!(ZONES);
    lab.apply().await.unwrap();
    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    lab
}

fn occupy_zone(lab: &ProfilesFixture, zone: &str) {
    let region = lab.testbed.region();
    let machines = region.machines().into_iter();
    for machine in machines.filter(|it| it.status == "Ready" && it.zone == zone) {
        region.allocate(&machine.system_id, "admin", "").unwrap();
    }
}

async fn zones_of_members(lab: &ProfilesFixture) -> Vec<String> {
    let nodes = lab.driver.nodes("shop").await.unwrap().into_iter();
    let members = nodes.filter(|it| it.pool == "control-plane");
    let mut zones = Vec::from_iter(members.filter_map(|it| it.zone));
    zones.sort();
    zones
}

#[tokio::test(start_paused = true)]
async fn upgrade_ends_with_one_member_in_each_zone() {
    let lab = start_in_three_zones().await;
    assert!(!lab.plan().await.contains("bound to one zone"));
    lab.apply_with(approved()).await.unwrap();
    assert_eq!(zones_of_members(&lab).await, ZONES);
}

#[tokio::test(start_paused = true)]
async fn upgrade_waits_in_the_zone_that_its_plan_names() {
    let mut lab = start_in_three_zones().await;
    occupy_zone(&lab, "zone-b");
    assert_contains(lab.plan().await, &["will probably wait", "zone \"zone-b\""]);

    lab.driver = lab.driver.clone().timeout(HOUR * 4);
    let error = lab.apply_with(approved()).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
    assert_eq!(zones_of_members(&lab).await, ZONES);
}

#[tokio::test(start_paused = true)]
async fn replacement_warns_only_if_the_zone_of_its_successor_has_no_machine() {
    let lab = start_in_three_zones().await;
    occupy_zone(&lab, "zone-b");
    for node in lab.driver.nodes("shop").await.unwrap() {
        for keeps_out in [false, true] {
            let mut options = ReplaceOptions::new().nodes([&node.name]);
            options.keep_out = keeps_out.then(|| "failed DIMM".to_owned());
            let preview = lab.driver.preview_replace("shop", &options).await.unwrap();
            let is_bound = node.pool == "control-plane" && node.zone.as_deref() == Some("zone-b");
            let is_warned = preview.warnings.iter().any(|it| it.code == "W_NO_SPARE");
            assert_eq!(is_warned, keeps_out && is_bound, "{preview}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn planned_minimum_holds_for_nodes_of_any_age() {
    for (age, min_available) in [(Duration::ZERO, 0), (HOUR * 2, 2)] {
        let mut lab = ProfilesFixture::start_with(testbed_builder().machines(70)).await;
        lab.fields["control_plane"]["allow_workloads"] = json!(true);
        lab.fields["workers"][0]["size"] = json!(2);
        lab.fields["workers"][0]["node_repave_interval_s"] = json!(3600);
        lab.apply().await.unwrap();
        lab.testbed.clock().advance(age).await;

        lab.fields["workers"][0]["machines"]["min_cpu"] = json!(3);
        let preview = lab.driver.preview(&lab.document()).await.unwrap();
        assert_eq!(preview.plan.min_available["shop/workers"], min_available);
        let (result, events) =
            run_with_events(lab.driver.apply(&lab.document(), &approved())).await;
        result.unwrap();
        let events = format!("{events:?}");
        assert!(!events.contains("MinAvailable"), "{events}");
    }
}
