//! Composing machines on VM hosts, and deploying machines as VM hosts.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};

use crate::common::{MaasClient, start_paused_testbed};

async fn compose_vm(maas: &MaasClient, host: &Value, form: &str) -> Value {
    let path = format!("vm-hosts/{}/?op=compose", host["id"]);
    let made = maas.post_json(&path, form).await;
    let system_id = made["system_id"].as_str().expect("an identifier");
    maas.get(&format!("machines/{system_id}/")).await
}

#[tokio::test]
async fn vm_host_composes_machines_from_its_resources() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let host = maas.post_json("vm-hosts/40/?op=refresh", "").await;
    assert!(
        host["capabilities"].to_string().contains("composable"),
        "{host}"
    );
    let form = "hostname=small&cores=2&memory=4096&storage=root:20,data:100&zone=1";
    let machine = compose_vm(&maas, &host, form).await;
    assert_eq!(machine["status_name"], "Commissioning");
    assert_eq!(machine["pod"]["name"], host["name"]);
    testbed.clock().advance(Duration::from_secs(1200)).await;
    let machine = maas.get("machines/?pod=lxdhost").await[0].clone();
    assert_eq!(
        ["hostname", "status_name", "cpu_count", "memory", "storage"].map(|field| &machine[field]),
        [
            &json!("small"),
            &json!("Ready"),
            &json!(2),
            &json!(4096),
            &json!(120_000.0)
        ]
    );
    let used = json!({ "cores": 2, "memory": 4096, "local_storage": 120_000_000_000_u64 });
    assert_eq!(maas.get("vm-hosts/40/").await["used"], used);
    let item = format!("machines/{}/", machine["system_id"].as_str().expect("id"));
    maas.post_json(&format!("{item}?op=deploy"), "").await;
    testbed.clock().advance(Duration::from_secs(1200)).await;
    assert_eq!(maas.get(&item).await["status_name"], "Deployed");
    assert_eq!(maas.delete(&item).await, 204);
    assert_eq!(maas.get("vm-hosts/40/").await["used"]["cores"], 0);
}

#[tokio::test]
async fn vm_host_rejects_invalid_or_oversized_machines() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let compose = "vm-hosts/41/?op=compose";
    for (form, status, words) in [
        ("cores=33", 400, "less than or equal to 32"),
        ("memory=512", 400, "greater than or equal to 1024"),
        ("architecture=arm64/generic", 400, "Select a valid choice"),
        ("hostname=node01", 400, "already exists"),
        ("storage=root", 400, "Malformed storage constraint"),
        ("interfaces=eth0:space=internal", 400, "known host"),
    ] {
        let (found, text) = maas.post_text(compose, form).await;
        assert_eq!(found, status, "{form}: {text}");
        assert!(text.contains(words), "{form}: {text}");
    }
    assert_eq!(maas.post_text(compose, "cores=32").await.0, 200);
    let (status, text) = maas.post_text(compose, "cores=1").await;
    assert_eq!(status, 503, "{text}");
    assert!(text.contains("CPU overcommit ratio is 1.0"), "{text}");
}

#[tokio::test]
async fn machine_is_deployed_as_a_vm_host() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = testbed
        .region()
        .machine_named("node12")
        .expect("node12")
        .system_id;
    let item = format!("machines/{id}/");
    maas.post_json(&format!("{item}?op=deploy"), "register_vmhost=true")
        .await;
    assert_eq!(
        maas.get("vm-hosts/").await.as_array().map(Vec::len),
        Some(2)
    );
    testbed.clock().advance(Duration::from_secs(1200)).await;
    assert_eq!(maas.get(&item).await["status_name"], "Deployed");
    let hosts = maas.get("vm-hosts/").await;
    let host = &hosts[2];
    assert_eq!(
        (&host["name"], &host["type"]),
        (&json!("node12"), &json!("lxd"))
    );
    assert_eq!(host["host"]["system_id"], id.as_str());
    assert_eq!(host["total"]["cores"], 4);

    let form = "cores=1&interfaces=lan:subnet_cidr=10.10.0.0/24,ip=10.10.0.77";
    let machine = compose_vm(&maas, host, form).await;
    let card = &machine["interface_set"][0];
    assert_eq!(card["name"], "lan");
    assert_eq!(card["links"][0]["ip_address"], "10.10.0.77");

    // A VM host's machine cannot be released or deleted without `force`.
    let (status, text) = maas.post_text(&format!("{item}?op=release"), "").await;
    assert_eq!(status, 400);
    assert!(text.contains("must be removed first: node12"), "{text}");
    assert_eq!(maas.delete(&item).await, 400);
    maas.post_json(&format!("{item}?op=release"), "force=true")
        .await;
    assert_eq!(
        maas.get("vm-hosts/").await.as_array().map(Vec::len),
        Some(2)
    );
    assert_eq!(
        maas.get("machines/?pod_type=lxd").await,
        json!([]),
        "its machines went with it"
    );
}

#[tokio::test]
async fn vm_host_is_registered_once_and_can_be_updated() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let create = "type=virsh&power_address=qemu%2Bssh://a@10.1.1.1/system&name=";
    let first = maas.post_json("vm-hosts/", &format!("{create}one")).await;
    let (status, text) = maas.post_text("vm-hosts/", &format!("{create}two")).await;
    assert_eq!(status, 400);
    assert_eq!(text, "Pod one with type and parameters already exist.");
    let item = format!("vm-hosts/{}/", first["id"]);
    let pool = "type=virsh&default_storage_pool=default";
    assert_eq!(maas.put_json(&item, pool).await["name"], "one");
    let add_tag = format!("vm-hosts/{}/?op=add_tag", first["id"]);
    assert_eq!(maas.post_text(&add_tag, "tag=a,b").await.0, 400);
    assert_eq!(maas.post_text(&add_tag, "tag=a").await.0, 200);

    // The region creates a client certificate for an LXD host, and lists the host as a machine.
    let lxd = maas
        .post_json("vm-hosts/", "type=lxd&power_address=10.1.1.2&name=three")
        .await;
    let parameters = maas
        .get(&format!("vm-hosts/{}/?op=parameters", lxd["id"]))
        .await;
    for field in ["certificate", "key"] {
        let text = parameters[field].as_str().expect("text");
        assert!(text.starts_with("-----BEGIN "), "{field}: {text}");
    }
    let item = format!("vm-hosts/{}/", lxd["id"]);
    let server = maas.get(&item).await["host"]["system_id"].clone();
    let path = format!("machines/{}/", server.as_str().expect("an identifier"));
    assert_eq!(maas.get(&path).await["status_name"], "Deployed");
    assert_eq!(maas.delete(&item).await, 204);
    assert_eq!(
        maas.request(Method::GET, &path)
            .send()
            .await
            .expect("answer")
            .status(),
        404
    );
}

/// `src/maasserver/api/machines.py`, `get_allocated_composed_machine`: the hardware constraints are passed to the VM
/// host, but the name is not.
#[tokio::test]
async fn allocation_composes_a_vm_if_no_free_machine_matches() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let allocate = "machines/?op=allocate";
    let large = "cpu_count=20&mem=70000";
    assert_eq!(maas.post(allocate, large).await.status().as_u16(), 409);
    let host = "type=virsh&power_address=qemu%2Bssh://a@10.1.1.1/system&name=big&tags=fast";
    maas.post_json("vm-hosts/", host).await;
    for refused in [
        format!("{large}&zone=zone-a"),
        format!("{large}&not_pod=big"),
        format!("{large}&not_tags=ssd&pod_type=lxd"),
        "cpu_count=33".to_owned(),
        "system_id=zzzzzz".to_owned(),
    ] {
        let answer = maas.post(allocate, &refused).await;
        assert_eq!(answer.status().as_u16(), 409, "{refused}");
    }
    let form = format!("{large}&storage=root:30&agent_name=blue");
    let machine = maas.post_json(allocate, &form).await;
    assert_eq!(
        ["status_name", "owner", "cpu_count", "memory", "storage"].map(|field| &machine[field]),
        [
            &json!("Allocated"),
            &json!("admin"),
            &json!(20),
            &json!(70000),
            &json!(30_000.0)
        ]
    );
    assert_eq!(machine["pod"]["name"], "big");
    let id = machine["system_id"].as_str().expect("id");
    let item = format!("machines/{id}/");
    let again = maas.post(allocate, large).await;
    assert_eq!(again.status().as_u16(), 409, "the host is full");

    maas.post_json(&format!("{item}?op=deploy"), "").await;
    testbed.clock().advance(Duration::from_secs(1800)).await;
    assert_eq!(maas.get(&item).await["status_name"], "Deployed");
    maas.post_json(&format!("{item}?op=release"), "").await;
    testbed.clock().advance(Duration::from_secs(300)).await;
    let gone = maas.request(Method::GET, &item).send().await;
    assert_eq!(gone.expect("answer").status().as_u16(), 404);
    maas.post_json(allocate, large).await;
}

/// `Node._release` deletes the machine's child devices.
#[tokio::test]
async fn release_deletes_child_devices() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let region = testbed.region();
    let id = region.machine_named("node05").expect("node05").system_id;
    maas.post_json("machines/?op=allocate", "name=node05").await;
    let form = format!("hostname=container&mac_addresses=52:54:00:aa:00:03&parent={id}");
    maas.post_json("devices/", &form).await;
    let devices = async || maas.get("devices/?hostname=container").await;
    assert_eq!(devices().await.as_array().map(Vec::len), Some(1));
    maas.post_json(&format!("machines/{id}/?op=release"), "")
        .await;
    assert_eq!(devices().await, json!([]));
}

#[tokio::test]
async fn force_releasing_an_lxd_host_deletes_only_its_machine() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let host = "type=lxd&power_address=10.1.1.2&name=server";
    let host = maas.post_json("vm-hosts/", host).await;
    let host = maas.get(&format!("vm-hosts/{}/", host["id"])).await;
    let server = host["host"]["system_id"].as_str().expect("a server");
    let others = maas.get("machines/").await.as_array().map(Vec::len);
    let release = format!("machines/{server}/?op=release");
    let machine = maas.post_json(&release, "force=true").await;
    assert_eq!(machine["system_id"], server);
    testbed.clock().advance(Duration::from_secs(300)).await;
    let left = maas.get("machines/").await.as_array().map(Vec::len);
    assert_eq!(left.map(|left| left + 1), others, "nothing else is gone");
}
