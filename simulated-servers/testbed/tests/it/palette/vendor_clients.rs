//! Behavior outside the specification that the vendor's Go SDK, Terraform provider and MAAS provider depend on.

use std::collections::BTreeSet;

use reqwest::Method;
use serde_json::{Value, json};
use testbed::palette::Palette;

use super::console::{PaletteClient, pool_body};
use crate::common::MaasClient;

const CLOCK_SPEED: f64 = 1500.0;

fn response_uid(answer: &Value) -> String {
    answer["uid"].as_str().expect("uid").to_owned()
}

/// A published add-on profile with a variable `site`, for every cloud.
async fn publish_add_on_profile(console: &PaletteClient) -> String {
    let registries = console.get("/v1/registries/metadata").await;
    let registry = &registries["items"][0]["uid"];
    let pack = json!({"name": "nginx", "tag": "1.13.1", "type": "spectro", "registryUid": registry, "values": "a: 1"});
    let profile = json!({
        "metadata": {"name": "web"},
        "spec": {
            "version": "1.0.0", "variables": [{"name": "site", "displayName": "Site", "defaultValue": "here"}],
            "template": {"type": "add-on", "cloudType": "all", "packs": [pack]},
        },
    });
    let created = console
        .send_ok(Method::POST, "/v1/clusterprofiles", Some(profile))
        .await;
    let uid = response_uid(&created);
    let publish = format!("/v1/clusterprofiles/{uid}/publish");
    console.send_ok(Method::PATCH, &publish, None).await;
    uid
}

#[tokio::test]
async fn add_on_profile_keeps_cloud_type_all() {
    let console = PaletteClient::start(1.0).await;
    let uid = publish_add_on_profile(&console).await;
    let profile = console.get(&format!("/v1/clusterprofiles/{uid}")).await;
    assert_eq!(profile["spec"]["published"]["cloudType"], "all");
}

#[tokio::test]
async fn a_cluster_made_from_a_template_keeps_its_own_variables() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let (infra, web) = (
        console.profile_version_uid("1.0.0"),
        publish_add_on_profile(&console).await,
    );
    let template = json!({
        "metadata": {"name": "shop"},
        "spec": {"cloudType": "maas", "profiles": [{"uid": infra}, {"uid": web}]},
    });
    let template = console
        .send_ok(Method::POST, "/v1/clusterTemplates", Some(template))
        .await;
    let template = response_uid(&template);
    let account = console.create_account().await;
    let mut body = console.cluster_body("shop-1", &account, 1, 0);
    body["spec"]["clusterTemplate"] = json!({"uid": template});
    body["spec"]["profiles"] =
        json!([{"uid": infra}, {"uid": web, "variables": [{"name": "site", "value": "north"}]}]);
    let mut wrong = body.clone();
    wrong["spec"]["profiles"][1]["uid"] = json!("0123456789abcdef01234567");
    let (_, code, message) = console
        .send_expecting_error(Method::POST, "/v1/spectroclusters/maas", Some(wrong))
        .await;
    assert_eq!(code, "InvalidProfile", "{message}");
    let cluster = console
        .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(body))
        .await;
    let cluster = response_uid(&cluster);
    let site = async |console: &PaletteClient| {
        let path = format!("/v1/spectroclusters/{cluster}/variables");
        let profiles = console.get(&path).await;
        let profiles = profiles.as_array().expect("profiles");
        let found = profiles.iter().find(|it| it["profileUid"] == web.as_str());
        found.expect("the add-on")["variables"][0]["value"].clone()
    };
    assert_eq!(site(&console).await, "north");
    console.wait_until_healthy(&cluster).await;
    // The SDK omits the cluster list, which selects all clusters.
    let path = format!("/v1/spectroclusters/clusterTemplates/{template}/clusters/upgrade");
    console.send_ok(Method::PATCH, &path, None).await;
    assert_eq!(site(&console).await, "north");
}

/// The provider waits for `canBeApplied` after each change of profiles.
#[tokio::test]
async fn a_profile_that_was_only_downloaded_can_be_applied() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let cluster = console.create_healthy_cluster("demo", 1, 0).await;
    let path = format!("/v1/spectroclusters/{cluster}");
    let apply =
        async |console: &PaletteClient| console.get(&path).await["status"]["spcApply"].clone();
    assert_eq!(
        apply(&console).await,
        json!({"actionType": "DownloadAndInstall", "canBeApplied": true})
    );
    console.testbed.clock().pause();
    let later = json!({
        "profiles": [{"uid": console.profile_version_uid("1.1.0"), "replaceWithProfile": console.profile_version_uid("1.0.0")}],
        "spcApplySettings": {"actionType": "DownloadAndInstallLater"},
    });
    let profiles = format!("{path}/profiles?resolveNotification=true");
    console.send_ok(Method::PATCH, &profiles, Some(later)).await;
    let downloading = json!({"actionType": "DownloadAndInstallLater", "canBeApplied": false});
    assert_eq!(apply(&console).await, downloading);
    console.testbed.clock().resume();
    console
        .wait_until("downloaded", async |console| {
            apply(console).await["canBeApplied"] == true
        })
        .await;
    let version = async |console: &PaletteClient| {
        console.get(&path).await["spec"]["clusterProfileTemplates"][0]["profileVersion"].clone()
    };
    assert_eq!(version(&console).await, "1.0.0");
    let status = format!("{path}/status/spcApply");
    console.send_ok(Method::POST, &status, None).await;
    assert_eq!(version(&console).await, "1.1.0");

    console
        .send_ok(Method::PATCH, &format!("{path}/repave/approve"), None)
        .await;
    let back = json!({"profiles": [{"uid": console.profile_version_uid("1.0.0"), "replaceWithProfile": console.profile_version_uid("1.1.0")}]});
    let (_, code, message) = console
        .send_expecting_error(Method::PATCH, &format!("{path}/profiles"), Some(back))
        .await;
    assert_eq!(code, "K8sUpgradeNotSupported");
    assert!(
        message.contains("cannot be downgraded from 1.33.4"),
        "{message}"
    );
}

#[tokio::test]
async fn search_without_a_filter_succeeds() {
    let console = PaletteClient::start(1.0).await;
    for path in [
        "/v1/dashboard/spcPolicies?limit=0",
        "/v1/dashboard/clusterTemplates?limit=0",
    ] {
        let found = console.send_ok(Method::POST, path, None).await;
        assert_eq!(found["items"], json!([]), "{path}");
    }
}

#[tokio::test]
async fn pool_without_machines_reports_its_unmet_constraints() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let account = console.create_account().await;
    let mut body = console.cluster_body("demo", &account, 1, 1);
    let wanted = &mut body["spec"]["machinepoolconfig"][1]["cloudConfig"];
    wanted["instanceType"]["minCPU"] = json!(4000);
    let cluster = console
        .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(body))
        .await;
    let path = format!("/v1/spectroclusters/{}", response_uid(&cluster));
    console
        .wait_until("the reason", async |console| {
            let status = console.get(&path).await["status"].clone();
            let conditions = status["conditions"].as_array().cloned().unwrap_or_default();
            let mut messages = conditions.iter().filter_map(|it| it["message"].as_str());
            messages.any(|message| {
                message.starts_with("0 of 1 worker nodes are ready; MAAS has no matching machine for pool 'workers': 4000 CPUs")
            })
        })
        .await;
}

#[tokio::test]
async fn unsimulated_operation_is_named_in_the_error() {
    let console = PaletteClient::start(1.0).await;
    let others = include_str!("../../../spec/not-simulated.txt");
    let operations = Palette::operations();
    let mut count = 0;
    for line in others.lines().filter(|line| !line.starts_with('#')) {
        let (method, path) = line.split_once(' ').expect("method and path");
        let known = operations
            .iter()
            .find(|it| (it.method, it.path.as_str()) == (method, path));
        assert!(known.is_some_and(|it| !it.is_simulated), "{line}");
        let path = path.replace(['{', '}'], "");
        let method = method.parse().expect("method");
        let (status, code, message) = console.send_expecting_error(method, &path, None).await;
        assert_eq!((status, code.as_str()), (400, "NotSimulated"), "{line}");
        assert!(message.contains(line), "{message}");
        count += 1;
    }
    assert_eq!(count, 143);
}

/// The MAAS provider allocates by CPU, memory, zone, resource pool and the last tag. It never deletes DNS records.
#[tokio::test]
async fn allocation_uses_the_last_tag_and_deletion_keeps_the_dns_record() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let account = console.create_account().await;
    let mut body = console.cluster_body("demo", &account, 1, 0);
    let mut control_plane = pool_body("control-plane", 1, true);
    control_plane["cloudConfig"]["tags"] = json!(["nobody-has-this", "ssd"]);
    control_plane["cloudConfig"]["instanceType"]["minDiskSizeInGB"] = json!(1_000_000);
    body["spec"]["machinepoolconfig"] = json!([control_plane]);
    let created = console
        .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(body))
        .await;
    let uid = response_uid(&created);
    console.wait_until_healthy(&uid).await;
    let machines = console.testbed.region().machines();
    let mut taken = machines
        .iter()
        .filter(|machine| machine.annotations.values().any(|value| *value == uid));
    let machine = taken.next().expect("a machine");
    assert!(machine.tags.contains(&"ssd".to_owned()));

    let maas = MaasClient::new(&console.testbed);
    let names = format!("dnsresources/?fqdn=demo-{}.maas", &uid[..6]);
    let addresses = |found: &Value| -> BTreeSet<String> {
        let addresses = found[0]["ip_addresses"].as_array().expect("one name");
        let addresses = addresses.iter().filter_map(|it| it["ip"].as_str());
        addresses.map(str::to_owned).collect()
    };
    let first = machine.ip_addresses[0].clone();
    assert_eq!(addresses(&maas.get(&names).await), BTreeSet::from([first]));
    console
        .send_ok(Method::DELETE, &format!("/v1/spectroclusters/{uid}"), None)
        .await;
    console
        .wait_until("Deleted", async |console| {
            console.cluster_state(&uid).await == "Deleted"
        })
        .await;
    assert_eq!(addresses(&maas.get(&names).await), BTreeSet::new());
    let leftovers = console.testbed.leftovers();
    let kinds: Vec<&str> = leftovers.iter().map(|it| it.kind.as_str()).collect();
    assert!(!kinds.iter().any(|kind| kind.contains("dns")), "{kinds:?}");
}
