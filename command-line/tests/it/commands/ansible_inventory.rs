//! `palette-maas inventory`. `bindings-python/tests/test_command.py` tests it with Ansible itself.

use std::path::Path;

use serde_json::{Value, json};
use testbed::{Fault, FaultKind, Testbed};

use crate::support::{cli_for, run, testbed_builder};

/// Runs `inventory` and returns its output and its standard error.
async fn run_inventory(testbed: &Testbed, folder: &Path, options: &[&str]) -> (Value, String) {
    let arguments = [&["inventory"], options].concat();
    let (code, out, err) = run(cli_for(testbed, folder, &arguments)).await;
    assert_eq!(code, 0, "{err}");
    (serde_json::from_str(&out).unwrap(), err)
}

fn all_hosts(inventory: &Value) -> Vec<&str> {
    let hosts = inventory["all"]["hosts"].as_array().unwrap().iter();
    hosts.map(|host| host.as_str().unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn deployed_machines_are_grouped_by_zone_domain_and_pool() {
    let testbed = Testbed::builder()
        // `zone_b` and `zone-b` have the same short group name.
        .objects([("zones/", json!([{"name": "zone_b", "description": ""}]))])
        .start()
        .await
        .unwrap();
    let region = testbed.region();
    let machine = region.machine_named("static-deployed-admin").unwrap();
    let node = [("palette-maas.node", "lab/web/web-1")];
    region.annotate(&machine.system_id, node).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let (inventory, err) = run_inventory(&testbed, folder.path(), &["--list"]).await;
    assert_eq!(err, "");
    let hosts = inventory["pool_pool_a"]["hosts"].as_array().unwrap();
    assert!(hosts.contains(&"static-deployed".into()), "{inventory}");
    for group in [
        "zone_zone_b___2d",
        "domain_maas",
        "pools_lab",
        "pools_lab__web",
    ] {
        let hosts = inventory[group]["hosts"].as_array();
        let is_in = hosts.is_some_and(|hosts| hosts.contains(&"static-deployed-admin".into()));
        assert!(is_in, "{group}: {inventory}");
    }
    let host = ["inventory", "--host", "static-deployed"];
    let (_, out, _) = run(cli_for(&testbed, folder.path(), &host)).await;
    let variables: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(variables, inventory["_meta"]["hostvars"]["static-deployed"]);
    assert_eq!(variables["ansible_host"], "10.10.0.57");
    assert_eq!(variables["ansible_user"], "ubuntu");
    assert_eq!(variables["maas_image"], "ubuntu/jammy");
    assert_eq!(variables["maas_owner"], "user1");
    // The SSH user of a custom image is unknown.
    let own = &inventory["_meta"]["hostvars"]["static-deployed-admin"];
    assert_eq!(own.get("ansible_user"), None);
    assert_eq!(own["machine_pools"], "lab");
}

#[tokio::test(flavor = "multi_thread")]
async fn inventory_options_filter_and_name_hosts() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let options = [
        "--zone", "zone-a", "--zone", "zone-b", "--names", "fqdn", "--user", "ops",
    ];
    let (both, _) = run_inventory(&testbed, folder.path(), &options).await;
    let names = ["static-deployed-admin.maas", "static-deployed.maas"];
    assert_eq!(all_hosts(&both), names);
    assert_eq!(both["_meta"]["hostvars"][names[0]]["ansible_user"], "ops");
    // A machine must have all of the tags.
    let options = [
        "--status", "ready", "--tag", "ssd", "--tag", "gpu", "--pool", "default",
    ];
    let (some, err) = run_inventory(&testbed, folder.path(), &options).await;
    assert!(all_hosts(&some).contains(&"node11"), "{some}");
    assert!(!all_hosts(&some).contains(&"node01"), "{some}");
    assert_eq!(err, "", "free machines have no address");
    for (option, existing) in [
        ("--zone", "zone-a"),
        ("--pool", "pool-a"),
        ("--tag", "ssd"),
        ("--domain", "lab.test"),
        ("--cluster", "available: none"),
        ("--status", "Deployed"),
    ] {
        let ask = ["inventory", option, "nope"];
        let (code, out, err) = run(cli_for(&testbed, folder.path(), &ask)).await;
        assert_eq!((code, &*out), (1, ""), "{option}");
        assert!(err.contains("nope") && err.contains(existing), "{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn palette_failure_does_not_remove_hosts_from_the_inventory() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    for arguments in [
        &["init", "cluster", "edge-lab"][..],
        &["apply", "cluster.yaml", "--yes"],
    ] {
        let (code, _, err) = run(cli_for(&testbed, folder, arguments)).await;
        assert_eq!(code, 0, "{err}");
    }
    let (all, err) = run_inventory(&testbed, folder, &[]).await;
    assert_eq!(err, "");
    let nodes = all["cluster_edge_lab"]["hosts"].as_array().unwrap();
    let workers = all["cluster_edge_lab_workers"]["hosts"].as_array().unwrap();
    assert!(nodes.len() > workers.len(), "{all}");
    let worker = workers[0].as_str().unwrap();
    let variables = &all["_meta"]["hostvars"][worker];
    assert_eq!(variables["ansible_user"], "spectro");
    assert_eq!(variables["node_pool"], "workers");
    let (chosen, _) = run_inventory(&testbed, folder, &["--cluster", "edge-lab"]).await;
    assert_eq!(all_hosts(&chosen).len(), nodes.len());

    // Another region has machines with the same hostnames.
    let other = Testbed::builder().start().await.unwrap();
    let mut command = cli_for(
        &testbed,
        folder,
        &["inventory", "--cluster", "edge-lab", "--status", "ready"],
    );
    command.env("MAAS_URL", other.maas_url());
    let (code, out, err) = run(command).await;
    let elsewhere: Value = serde_json::from_str(&out).expect(&err);
    assert_eq!((code, all_hosts(&elsewhere).len()), (0, 0), "{out}");

    for (variable, value) in [("PALETTE_API_KEY", "expired"), ("PALETTE_PROJECT", "gone")] {
        let mut command = cli_for(&testbed, folder, &["inventory"]);
        command.env(variable, value);
        let (code, out, err) = run(command).await;
        let without: Value = serde_json::from_str(&out).unwrap();
        assert_eq!((code, all_hosts(&without)), (0, all_hosts(&all)), "{err}");
        assert_eq!(err.lines().count(), 1, "{err}");
    }
    // First one cluster is unreadable, and then all of Palette.
    let unavailable = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    for (path, group) in [
        ("/v1/cloudconfigs/*", "edge-lab"),
        ("/v1/*", "omitting cluster groups"),
    ] {
        testbed
            .faults()
            .inject(Fault::new("*", path, unavailable.clone()).times(500));
        let (without, err) = run_inventory(&testbed, folder, &[]).await;
        assert_eq!(all_hosts(&without), all_hosts(&all));
        assert!(err.lines().count() == 1 && err.contains(group), "{err}");
        testbed.faults().clear();
    }
    let mut command = cli_for(&testbed, folder, &["inventory"]);
    command.env("MAAS_API_KEY", "who:knows:it");
    let (code, out, _) = run(command).await;
    assert_eq!((code, &*out), (1, ""));
}

#[tokio::test(flavor = "multi_thread")]
async fn looking_up_an_unknown_host_sends_a_single_maas_request() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let paths = || {
        let requests = testbed.history().requests().into_iter();
        let paths = requests.map(|request| format!("{}?{}", request.path, request.query));
        paths.collect::<Vec<_>>()
    };
    let (unknown, _) = run_inventory(&testbed, folder.path(), &["--host", "nope"]).await;
    assert_eq!(unknown, json!({}));
    let requests = paths();
    assert_eq!(requests.len(), 1, "{requests:?}");
    assert!(requests[0].contains("hostname=nope"), "{requests:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_pool_groups_exclude_machines_of_other_maas_users() {
    let testbed = Testbed::builder().start().await.unwrap();
    let (region, folder) = (testbed.region(), tempfile::tempdir().unwrap());
    // The first machine belongs to user1. It is listed for as long as the admin has no pools of that name.
    for hostname in ["static-deployed", "static-deployed-admin"] {
        let machine = region.machine_named(hostname).unwrap();
        let node = [("palette-maas.node", "lab/web/web-1")];
        region.annotate(&machine.system_id, node).unwrap();
        let (inventory, _) = run_inventory(&testbed, folder.path(), &["--list"]).await;
        assert_eq!(inventory["pools_lab__web"]["hosts"], json!([hostname]));
    }
    let (variables, err) =
        run_inventory(&testbed, folder.path(), &["--host", "static-deployed"]).await;
    assert_eq!(variables.get("machine_pools"), None);
    assert!(err.contains("it belongs to user1"), "{err}");
}
