//! Machine state transitions and their effects on status, owner, script results and events.
//!
//! The recordings do not cover these cases, so each test cites the MAAS 3.7.3 source.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use testbed::Testbed;

use crate::common::{MaasClient, http_client, start_paused_testbed};

fn system_id_of(testbed: &Testbed, name: &str) -> String {
    let machine = testbed.region().machine_named(name);
    machine.expect("the machine exists").system_id
}

/// Returns a machine's status and owner.
async fn status_and_owner(maas: &MaasClient, id: &str) -> (Value, Value) {
    let machine = maas.get(&format!("machines/{id}/")).await;
    (machine["status_name"].clone(), machine["owner"].clone())
}

async fn run_operation(maas: &MaasClient, id: &str, op: &str, form: &str) -> Value {
    maas.post_json(&format!("machines/{id}/?op={op}"), form)
        .await
}

/// The newest events of a machine, newest first.
async fn newest_events(maas: &MaasClient, id: &str, limit: usize) -> Vec<String> {
    let path = format!("events/?op=query&level=DEBUG&id={id}&limit={limit}");
    let page = maas.get(&path).await;
    let events = page["events"].as_array().expect("events").iter();
    events
        .map(|event| {
            let text = |field: &str| event[field].as_str().unwrap_or_default().to_owned();
            format!("{}|{}", text("type"), text("description"))
        })
        .collect()
}

/// `Node.abort_deploying` changes only the status. The network configuration is reset on release
/// (`src/maasserver/models/node.py`).
#[tokio::test]
async fn aborted_deployment_keeps_owner_and_distro_series() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node03");
    run_operation(&maas, &id, "deploy", "distro_series=jammy").await;
    testbed.clock().advance(Duration::from_secs(60)).await;
    run_operation(&maas, &id, "abort", "comment=too+soon").await;
    let machine = maas.get(&format!("machines/{id}/")).await;
    assert_eq!(
        [
            &machine["status_name"],
            &machine["owner"],
            &machine["distro_series"]
        ],
        ["Allocated", "admin", "jammy"]
    );
    assert_ne!(machine["ip_addresses"], json!([]));
    let results = maas
        .get(&format!("nodes/{id}/results/current-installation/"))
        .await;
    assert_eq!(results["status_name"], "Aborted");
    let events = newest_events(&maas, &id, 20).await;
    assert!(
        events.contains(&"User aborting deployment|(admin) - too soon".to_owned()),
        "{events:#?}"
    );
}

/// `_start_deployment` and `clean` of the machine's form (`src/maasserver/forms/__init__.py`) look for a kernel only if
/// the machine has none.
#[tokio::test]
async fn kernel_of_an_aborted_deployment_is_reused() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node03");
    run_operation(&maas, &id, "deploy", "distro_series=noble").await;
    testbed.clock().advance(Duration::from_secs(10)).await;
    run_operation(&maas, &id, "abort", "").await;
    let machine = run_operation(&maas, &id, "deploy", "distro_series=jammy").await;
    assert_eq!(machine["hwe_kernel"], "ga-24.04");
}

/// `Test` and `Commission` in `src/maasserver/node_action.py` allow fewer statuses than the state machine does.
#[tokio::test]
async fn commissioning_and_testing_are_mutually_exclusive() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    for (name, op) in [
        ("static-commissioning", "test"),
        ("static-testing", "commission"),
        ("static-failed-testing", "commission"),
    ] {
        let path = format!("machines/{}/?op={op}", system_id_of(&testbed, name));
        let (status, text) = maas.post_text(&path, "").await;
        assert_eq!(status, 400, "{name}: {text}");
        assert!(text.contains("is not available because"), "{name}: {text}");
    }
}

/// `deploy` in `src/maasserver/api/machines.py` checks the edit permission, not the owner.
#[tokio::test]
async fn an_administrator_deploys_a_machine_for_its_owner() {
    let testbed = start_paused_testbed().await;
    let user = MaasClient::with_key(&testbed, testbed.maas_user_api_key());
    user.post_json("machines/?op=allocate", "name=node03").await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node03");
    let machine = run_operation(&maas, &id, "deploy", "").await;
    assert_eq!(
        [&machine["status_name"], &machine["owner"]],
        ["Deploying", "user1"]
    );
}

/// `end_deployment` in `src/maasserver/models/node.py` sets the time of the first hardware sync.
#[tokio::test]
async fn hardware_sync_updates_last_sync() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node03");
    run_operation(&maas, &id, "deploy", "enable_hw_sync=true").await;
    testbed.clock().advance(Duration::from_secs(1800)).await;
    let first = maas.get(&format!("machines/{id}/")).await;
    assert!(first["last_sync"].is_string(), "{}", first["last_sync"]);
    testbed.clock().advance(Duration::from_secs(900)).await;
    let second = maas.get(&format!("machines/{id}/")).await;
    assert_eq!(second["last_sync"], first["next_sync"]);
}

/// `get_gateways_by_priority` in `src/maasserver/models/node.py`: a `link_up` interface also has a subnet.
#[tokio::test]
async fn default_gateway_falls_back_to_the_next_interface() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node03");
    let gateway = async || {
        let machine = maas.get(&format!("machines/{id}/")).await;
        machine["default_gateways"]["ipv4"]["gateway_ip"].clone()
    };
    assert_eq!(gateway().await, "10.10.0.1");
    maas.delete(&format!("nodes/{id}/interfaces/eth0/")).await;
    assert_eq!(gateway().await, "10.20.0.1");
}

/// `get_status_from_qs` in `src/maasserver/models/scriptset.py` ignores aborted runs.
#[tokio::test]
async fn aborted_tests_leave_testing_status_unknown() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node05");
    run_operation(&maas, &id, "test", "").await;
    assert_eq!(
        status_and_owner(&maas, &id).await,
        (json!("Testing"), json!("admin"))
    );
    run_operation(&maas, &id, "abort", "").await;
    let machine = maas.get(&format!("machines/{id}/")).await;
    assert_eq!(
        [&machine["status_name"], &machine["testing_status_name"]],
        ["Ready", "Unknown"]
    );
    assert_eq!(machine["owner"], Value::Null);
}

/// `Node.abort_commissioning` always ends in New.
#[tokio::test]
async fn aborted_commissioning_sets_status_new() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node05");
    run_operation(&maas, &id, "commission", "").await;
    run_operation(&maas, &id, "abort", "").await;
    assert_eq!(
        status_and_owner(&maas, &id).await,
        (json!("New"), Value::Null)
    );
}

/// Follows MAAS's `_process_testing` in `src/metadataserver/api.py`, and `Node.mark_fixed` in
/// `src/maasserver/models/node.py`.
#[tokio::test]
async fn broken_machine_is_ready_after_tests_and_deployed_after_mark_fixed() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let tested = system_id_of(&testbed, "node06");
    // Only the owner may mark a machine Broken.
    maas.post_json("machines/?op=allocate", "name=node06").await;
    run_operation(&maas, &tested, "mark_broken", "comment=smoke").await;
    run_operation(&maas, &tested, "test", "").await;
    testbed.clock().advance(Duration::from_secs(900)).await;
    assert_eq!(
        status_and_owner(&maas, &tested).await,
        (json!("Ready"), Value::Null)
    );

    let repaired = system_id_of(&testbed, "node07");
    run_operation(&maas, &repaired, "deploy", "").await;
    testbed.clock().advance(Duration::from_secs(1800)).await;
    run_operation(&maas, &repaired, "mark_broken", "comment=smoke").await;
    testbed.clock().advance(Duration::from_secs(60)).await;
    assert_eq!(
        maas.get(&format!("machines/{repaired}/")).await["error_description"],
        "smoke"
    );
    let machine = run_operation(&maas, &repaired, "mark_fixed", "").await;
    assert_eq!(
        [
            &machine["status_name"],
            &machine["osystem"],
            &machine["error_description"]
        ],
        ["Deployed", "", ""]
    );
}

/// `Node._start_rescue_mode` makes the requesting user the owner.
#[tokio::test]
async fn rescue_mode_transfers_ownership_to_the_caller() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let user = MaasClient::with_key(&testbed, testbed.maas_user_api_key());
    let id = system_id_of(&testbed, "node09");
    run_operation(&user, &id, "deploy", "").await;
    testbed.clock().advance(Duration::from_secs(1800)).await;
    let machine = run_operation(&maas, &id, "rescue_mode", "").await;
    assert_eq!(
        [&machine["status_name"], &machine["owner"]],
        ["Entering rescue mode", "admin"]
    );
    testbed.clock().advance(Duration::from_secs(300)).await;
    run_operation(&maas, &id, "exit_rescue_mode", "").await;
    testbed.clock().advance(Duration::from_secs(300)).await;
    assert_eq!(
        status_and_owner(&maas, &id).await,
        (json!("Deployed"), json!("admin")),
        "the first owner is forgotten"
    );
}

/// `Node.mark_failed` aborts the tests that can no longer start. See also `src/maasserver/api/scriptresults.py`.
#[tokio::test]
async fn failed_commissioning_clears_the_owner_and_aborts_pending_tests() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node22");
    run_operation(&maas, &id, "commission", "").await;
    testbed.clock().advance(Duration::from_secs(900)).await;
    let machine = maas.get(&format!("machines/{id}/")).await;
    assert_eq!(
        [
            &machine["status_name"],
            &machine["commissioning_status_name"]
        ],
        ["Failed commissioning", "Failed"]
    );
    assert_eq!(machine["owner"], Value::Null);
    let tests = maas
        .get(&format!("nodes/{id}/results/current-testing/"))
        .await;
    assert_eq!(tests["status_name"], "Aborted");
    let found = newest_events(&maas, &id, 30).await;
    let at = |name: &str| found.iter().position(|event| event.starts_with(name));
    assert!(at("Failed commissioning|").is_some(), "{found:#?}");
}

/// Follows MAAS's `src/maasserver/api/scriptresults.py`.
#[tokio::test]
async fn script_results_can_be_filtered_and_downloaded() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node10");
    run_operation(&maas, &id, "commission", "").await;
    testbed.clock().advance(Duration::from_secs(900)).await;
    let results = format!("nodes/{id}/results");
    let all = maas.get(&format!("{results}/")).await;
    let kinds: Vec<&Value> = all
        .as_array()
        .expect("sets")
        .iter()
        .map(|set| &set["type_name"])
        .collect();
    assert!(kinds.contains(&&json!("Commissioning")), "{kinds:?}");
    let one = maas
        .get(&format!(
            "{results}/current-commissioning/?filters=50-maas-01-commissioning"
        ))
        .await;
    assert_eq!(one["results"].as_array().map(Vec::len), Some(1), "{one}");
    let ask = |path: String| {
        let request = maas.request(Method::GET, &path);
        async move {
            let answer = request.send().await.expect("answer");
            let content_type = answer.headers()["content-type"].to_str().expect("text");
            let known = (answer.status().as_u16(), content_type.to_owned());
            (known, answer.bytes().await.expect("body"))
        }
    };
    let download = format!("{results}/current-commissioning/?op=download");
    let (known, text) = ask(format!("{download}&filters=50-maas-01-commissioning")).await;
    assert_eq!(known, (200, "application/binary".to_owned()));
    let hardware: Value = serde_json::from_slice(&text).expect("the output alone");
    assert!(hardware["resources"].is_object(), "{hardware}");
    let (known, archive) = ask(format!("{download}&filetype=tar.xz")).await;
    assert_eq!(known, (200, "application/x-tar".to_owned()));
    assert_eq!(&archive[..6], b"\xfd7zXZ\0");
    for (path, message) in [
        (
            format!("{download}&filetype=zip"),
            "Unknown filetype \"zip\" must be txt or tar.xz",
        ),
        (
            format!("{results}/current-installation/"),
            "No current installation script set exists for this node.",
        ),
    ] {
        let (known, text) = ask(path).await;
        assert_eq!(known, (400, "text/plain; charset=utf-8".to_owned()));
        assert_eq!(text, message);
    }
    assert_eq!(
        maas.delete(&format!("{results}/current-commissioning/"))
            .await,
        400,
        "what a machine is made of stays known"
    );
    assert_eq!(
        maas.delete(&format!("{results}/current-testing/")).await,
        204
    );
}

/// Follows MAAS's `src/maasserver/api/events.py`.
#[tokio::test]
async fn event_pages_link_to_the_next_page_and_handle_deleted_machines() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node11");
    maas.post_json("machines/?op=allocate", "name=node11").await;
    let page = maas
        .get("events/?op=query&level=INFO&level=DEBUG&limit=1&unheard=of")
        .await;
    let number = &page["events"][0]["id"];
    let uri = |bound: &str| {
        format!("/MAAS/api/2.0/events/?op=query&level=DEBUG&limit=1&{bound}={number}")
    };
    assert_eq!(page["next_uri"], uri("after"));
    assert_eq!(page["prev_uri"], uri("before"));
    let answer = maas
        .request(Method::GET, "events/?op=query&limit=many")
        .send()
        .await
        .expect("answer");
    assert_eq!(
        answer.text().await.expect("text"),
        "Invalid limit: Please enter an integer value"
    );
    assert_ne!(newest_events(&maas, &id, 5).await, Vec::<String>::new());
    maas.delete(&format!("machines/{id}/")).await;
    assert_eq!(newest_events(&maas, &id, 5).await, Vec::<String>::new());
}

/// `create_audit_event` in `src/maasserver/api/bcache_cacheset.py`. Other storage changes are not audited.
#[tokio::test]
async fn cache_set_changes_create_audit_events() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node01");
    let disk = "name=sdc&model=M&serial=S&size=100000000000&block_size=512";
    maas.post_json(&format!("nodes/{id}/blockdevices/"), disk)
        .await;
    let sets = format!("nodes/{id}/bcache-cache-sets/");
    maas.post_json(&sets, "cache_device=sdc").await;
    let audit = maas.get("events/?op=query&level=AUDIT").await;
    let event = &audit["events"][0];
    assert_eq!(
        [
            &event["description"],
            &event["hostname"],
            &event["username"]
        ],
        ["Created bcache cache set.", "node01", "admin"]
    );
    assert_eq!(audit["count"], 1);
    assert_eq!(newest_events(&maas, &id, 5).await, Vec::<String>::new());
}

/// Follows MAAS's `Node.lock` and `Node.unlock`.
#[tokio::test]
async fn lock_and_unlock_create_events() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node09");
    run_operation(&maas, &id, "deploy", "").await;
    testbed.clock().advance(Duration::from_secs(1800)).await;
    run_operation(&maas, &id, "lock", "comment=ours").await;
    run_operation(&maas, &id, "unlock", "").await;
    assert_eq!(
        newest_events(&maas, &id, 2).await,
        [
            "User unlocking node|(admin)",
            "User locking node|(admin) - ours"
        ]
    );
}

/// Follows MAAS's `get_temporal_task_queue_for_bmc` in `src/maastemporalworker/workflow/power.py`.
#[tokio::test]
async fn a_machine_without_a_power_type_is_not_deployed() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node12");
    maas.put_json(&format!("machines/{id}/"), "power_type=")
        .await;
    let answer = maas
        .post_text(&format!("machines/{id}/?op=deploy"), "")
        .await;
    let message = format!("Error determining BMC task queue for machine {id}");
    assert_eq!(answer, (500, message));
    assert_eq!(
        status_and_owner(&maas, &id).await,
        (json!("Ready"), Value::Null)
    );
}

/// `Node._start` claims addresses after the request's changes are committed, and reverts only the status.
#[tokio::test]
async fn a_deployment_without_an_address_leaves_the_machine_allocated() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node09");
    let machine = maas.get(&format!("machines/{id}/")).await;
    let cards: Vec<String> = machine["interface_set"]
        .as_array()
        .expect("cards")
        .iter()
        .map(|card| format!("nodes/{id}/interfaces/{}/", card["id"]))
        .collect();
    for card in &cards {
        maas.post_json(&format!("{card}?op=disconnect"), "").await;
    }
    let tiny = "cidr=10.99.0.0/30&vlan=5001&gateway_ip=10.99.0.1";
    let tiny = maas.post_json("subnets/", tiny).await["id"].clone();
    let range = format!("type=reserved&start_ip=10.99.0.2&end_ip=10.99.0.2&subnet={tiny}");
    maas.post_json("ipranges/", &range).await;
    let link = format!("mode=AUTO&subnet={tiny}");
    maas.post_json(&format!("{}?op=link_subnet", cards[0]), &link)
        .await;
    let (status, text) = maas
        .post_text(&format!("machines/{id}/?op=deploy"), "")
        .await;
    assert_eq!(
        (status, text.as_str()),
        (503, "No more IPs available in subnet: 10.99.0.0/30.")
    );
    let machine = maas.get(&format!("machines/{id}/")).await;
    assert_eq!(
        [
            &machine["status_name"],
            &machine["owner"],
            &machine["osystem"]
        ],
        ["Allocated", "admin", "ubuntu"]
    );
    let log = maas
        .get(&format!("nodes/{id}/results/current-installation/"))
        .await;
    assert_eq!(log["status_name"], "Aborted");
}

/// Controllers are also nodes, but have no meaningful status and run few scripts.
#[tokio::test]
async fn rack_controller_reports_hardware_but_no_status() {
    // `requires_networking` in `src/maasserver/node_action.py`: the recorded controller has no NIC.
    let testbed = start_paused_testbed().await;
    let rack = "rackcontrollers/hpr887/?op=test";
    let refused = MaasClient::new(&testbed).post(rack, "").await;
    assert_eq!(refused.status().as_u16(), 400);
    let testbed = Testbed::builder().paused(true).healthy(true).start().await;
    let testbed = testbed.expect("testbed starts");
    let maas = MaasClient::new(&testbed);
    let racks = maas.get("rackcontrollers/").await;
    let id = racks[0]["system_id"].as_str().expect("a rack controller");
    maas.post_json(&format!("rackcontrollers/{id}/?op=test"), "")
        .await;
    let found = newest_events(&maas, id, 10).await;
    assert!(
        found.iter().any(|event| event.starts_with("Testing|")),
        "{found:#?}"
    );
    assert!(
        !found
            .iter()
            .any(|event| event.starts_with("Node changed status")),
        "{found:#?}"
    );
}

/// Follows MAAS's `test_POST_returns_limited_fields` in `src/maasserver/api/tests/test_enlistment.py`.
#[tokio::test]
async fn anonymous_enlistment_returns_limited_fields() {
    let testbed = start_paused_testbed().await;
    let answer = http_client()
        .post(format!("{}/api/2.0/machines/", testbed.maas_url()))
        .header("Content-Type", "application/x-www-form-urlencoded")
        .body("architecture=amd64/generic&mac_addresses=52:54:00:aa:00:07&power_type=manual")
        .send()
        .await
        .expect("answer");
    let machine: Value = answer.json().await.expect("JSON");
    let names: Vec<&str> = machine
        .as_object()
        .expect("a machine")
        .keys()
        .map(String::as_str)
        .collect();
    assert_eq!(
        names,
        [
            "architecture",
            "domain",
            "fqdn",
            "hostname",
            "node_type",
            "power_state",
            "power_type",
            "resource_uri",
            "status",
            "status_action",
            "status_message",
            "status_name",
            "system_id",
            "zone"
        ]
    );
    assert_eq!(machine["zone"].get("resource_uri"), None);
}

/// `describe` in `src/maasserver/api/doc_handler.py` and `api_version` in `src/maasserver/urls.py` are views of their
/// own, not handlers.
#[tokio::test]
async fn describe_and_version_views_omit_api_headers() {
    let testbed = start_paused_testbed().await;
    for (path, content_type) in [
        ("api/2.0/describe/", "application/json"),
        ("api/version/", "text/plain"),
    ] {
        let url = format!("{}/{path}", testbed.maas_url());
        let answer = http_client().get(url).send().await.expect("answer");
        let headers = answer.headers();
        assert_eq!(headers["content-type"], content_type);
        assert_eq!(headers["x-frame-options"], "DENY");
        assert!(!headers.contains_key("vary") && !headers.contains_key("x-maas-api-hash"));
    }
    let description = MaasClient::new(&testbed).get("describe/").await;
    let handlers = description["handlers"].as_array().map(Vec::len);
    let resources = description["resources"].as_array().expect("resources");
    let sides = resources
        .iter()
        .flat_map(|resource| [&resource["anon"], &resource["auth"]]);
    assert_eq!(handlers, Some(sides.filter(|side| !side.is_null()).count()));
}

/// `_process_testing` of `src/metadataserver/api.py` and `Node.override_failed_testing`: a passing test after a failed
/// test removes the owner, unless the failure was overridden first.
#[tokio::test]
async fn passing_retest_frees_a_deployed_machine_unless_the_failure_was_overridden() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node03");
    run_operation(&maas, &id, "deploy", "distro_series=jammy").await;
    testbed.clock().advance(Duration::from_secs(7200)).await;
    let owner = status_and_owner(&maas, &id).await.1;
    let test = async || {
        run_operation(&maas, &id, "test", "testing_scripts=memtester").await;
        testbed.clock().advance(Duration::from_secs(7200)).await;
        status_and_owner(&maas, &id).await
    };
    assert_eq!(test().await, ("Deployed".into(), owner.clone()));

    testbed
        .region()
        .fail_test("node03", "memtester", "bit 3 is stuck\n", Some(2));
    assert_eq!(test().await, ("Failed testing".into(), owner.clone()));
    let path = format!("nodes/{id}/results/?type=testing&include_output=true");
    let results = maas.get(&path).await;
    let newest = results.as_array().and_then(|sets| sets.last());
    let failed = &newest.expect("it ran")["results"][0];
    assert_eq!(failed["exit_status"], 1, "{results}");
    assert_eq!(failed["output"], "Yml0IDMgaXMgc3R1Y2sK");
    // The machine cannot be released while it is in Failed testing.
    let release = maas
        .post_text(&format!("machines/{id}/?op=release"), "")
        .await;
    assert_eq!(release.0, 409);
    run_operation(&maas, &id, "override_failed_testing", "").await;
    assert_eq!(
        status_and_owner(&maas, &id).await,
        ("Deployed".into(), owner)
    );

    assert_eq!(test().await.0, "Failed testing");
    assert_eq!(test().await, ("Ready".into(), Value::Null));
}

/// Follows MAAS's `TestForm.is_valid` in `src/maasserver/forms/ephemeral.py`.
#[tokio::test]
async fn destructive_tests_are_rejected_on_deployed_machines() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "static-deployed");
    let scripts = maas.get("scripts/?type=testing").await;
    let mut scripts = scripts.as_array().expect("a list").iter();
    let destructive = scripts.find(|script| script["destructive"] == true);
    let name = destructive.expect("one is")["name"]
        .as_str()
        .expect("text")
        .to_owned();
    let form = format!("testing_scripts={name}");
    let (status, text) = maas
        .post_text(&format!("machines/{id}/?op=test"), &form)
        .await;
    assert!(
        status == 400 && text.contains("only be run on undeployed machines"),
        "{text}"
    );
    assert_eq!(status_and_owner(&maas, &id).await.0, "Deployed");
}

/// `Node._start` in `src/maasserver/models/node.py` releases the addresses that it claimed for scripts if the power
/// call fails, even if a running system was using them.
#[tokio::test]
async fn test_that_cannot_start_releases_the_ips_of_a_deployed_machine() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = system_id_of(&testbed, "node03");
    run_operation(&maas, &id, "deploy", "distro_series=jammy").await;
    testbed.clock().advance(Duration::from_secs(7200)).await;
    let script = "#!/bin/bash\n# --- Start MAAS 1.0 script metadata ---\n# name: dns\n# script_type: test\n# apply_configured_networking: true\n# --- End MAAS 1.0 script metadata ---\n";
    let form = reqwest::Url::parse_with_params("http://form", [("script", script)]).expect("valid");
    let (status, text) = maas
        .post_text("scripts/", form.query().unwrap_or_default())
        .await;
    assert!(status < 300, "{text}");
    let region = testbed.region();
    region.lose_power_controller("node03", true);
    let machine = format!("machines/{id}/");
    let addresses = async || maas.get(&machine).await["ip_addresses"].clone();
    let before = addresses().await;
    for (test, is_kept) in [("memtester", true), ("dns", false)] {
        let form = format!("testing_scripts={test}");
        let (status, text) = maas.post_text(&format!("{machine}?op=test"), &form).await;
        assert_eq!(status, 503, "{text}");
        assert_eq!(status_and_owner(&maas, &id).await.0, "Deployed");
        assert_eq!(addresses().await == before, is_kept, "{test}");
    }
}

/// Follows `resource_cleaner` in MAAS's `maasserver/bootresources.py`. Terraform's `maas_boot_source_selection` waits
/// for this result.
#[tokio::test]
async fn image_import_adds_selected_images_and_removes_the_rest() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let url = "http%3A%2F%2Fimages.maas.io%2Fephemeral-v3%2Fstable%2F";
    let form = format!("url={url}&keyring_filename=key.gpg");
    let (status, source) = maas.post_text("boot-sources/", &form).await;
    assert_eq!(status, 201, "{source}");
    let source: Value = serde_json::from_str(&source).expect("JSON");
    let selections = format!("boot-sources/{}/selections/", source["id"]);
    let images = async || {
        let images = maas.get("boot-resources/?type=synced").await;
        let images = images.as_array().expect("a list").iter();
        let images = images.map(|it| format!("{} {}", it["name"], it["architecture"]));
        images.collect::<Vec<_>>()
    };
    let import = async || maas.post_text("boot-resources/?op=import", "").await;
    let first = images().await;
    import().await;
    assert_eq!(images().await, first, "nothing is selected");
    let wanted = "os=ubuntu&release=focal&arches=amd64";
    maas.post_json(&selections, wanted).await;
    for _ in 0..2 {
        import().await;
        assert_eq!(images().await, ["\"ubuntu/focal\" \"amd64/ga-20.04\""]);
    }
}

/// `ensure_boot_source_definition` in MAAS's `maasserver/bootsources.py`. `maas_boot_source` of the Terraform provider
/// changes this one source.
#[tokio::test]
async fn healthy_region_has_the_default_boot_source() {
    let testbed = Testbed::builder().healthy(true).paused(true);
    let testbed = testbed.start().await.expect("testbed starts");
    let maas = MaasClient::new(&testbed);
    let sources = maas.get("boot-sources/").await;
    assert_eq!(sources.as_array().map(Vec::len), Some(1));
    let selections = format!("boot-sources/{}/selections/", sources[0]["id"]);
    assert_eq!(maas.get(&selections).await[0]["release"], "noble");
}
