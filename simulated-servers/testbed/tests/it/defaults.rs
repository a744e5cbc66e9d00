//! Region settings and commissioning options that affect a machine's configuration.

use std::time::Duration;

use serde_json::json;

use crate::common::{MaasClient, start_paused_testbed};
use crate::hardware::machine::Machine;

#[tokio::test]
async fn commissioning_applies_the_default_storage_layout() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let setting = "name=default_storage_layout&value=lvm";
    maas.post("maas/?op=set_config", setting).await;
    let id = testbed
        .region()
        .machine_named("node05")
        .expect("node05")
        .system_id;
    let item = format!("machines/{id}/");
    maas.post_json(&format!("{item}?op=commission"), "enable_ssh=true")
        .await;
    testbed.clock().advance(Duration::from_secs(1200)).await;
    let machine = maas.get(&item).await;
    let groups = maas.get(&format!("nodes/{id}/volume-groups/")).await;
    assert_eq!(groups[0]["name"], "vgroot");
    // `enable_ssh` keeps the machine powered on.
    assert_eq!(
        (&machine["status_name"], &machine["power_state"]),
        (&json!("Ready"), &json!("on"))
    );
}

#[tokio::test]
async fn bcache_layout_can_use_a_whole_disk_as_cache() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node02");
    let layout = "?op=set_storage_layout";
    let maas = MaasClient::new(&testbed);
    let path = machine.path(layout).replace("nodes/", "machines/");
    let form = "storage_layout=bcache&cache_no_part=true";
    let (status, text) = maas
        .post_text(&path, &format!("{form}&cache_size=10G"))
        .await;
    assert_eq!(status, 400, "{text}");
    maas.post_json(&path, form).await;
    let cache = &machine.get("bcache-cache-sets/").await[0]["cache_device"];
    assert_eq!(
        (&cache["type"], &cache["name"]),
        (&json!("physical"), &json!("sdb"))
    );
}
