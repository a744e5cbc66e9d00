//! Day-2 operations: backups, restores, scans, logs, profile updates and injected failures.

use std::time::Duration;

use super::console::PaletteClient;
use reqwest::Method;
use serde_json::{Value, json};
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

const CLOCK_SPEED: f64 = 1500.0;

fn expect_string(value: &Value) -> String {
    value.as_str().expect("text").to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backup_scan_and_log_jobs_complete_in_simulated_time() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let cluster = console.create_healthy_cluster("demo", 1, 1).await;
    let path = format!("/v1/spectroclusters/{cluster}");
    let features = format!("{path}/features");
    let clock = console.testbed.clock();
    clock.pause();
    let backup = json!({"backupLocationUid": console.testbed.palette().backup_location_uid(), "backupPrefix": "now", "durationInHours": 24, "includeAllDisks": true});
    let request = console
        .send_ok(
            Method::POST,
            &format!("{features}/backup/onDemand"),
            Some(backup),
        )
        .await;
    let request = expect_string(&request["uid"]);
    let read = format!("{features}/backup?backupRequestUid={request}");
    let status = console.get(&read).await["status"]["clusterBackupStatuses"][0].clone();
    assert_eq!(status["state"], "Initiated");
    let name = expect_string(&status["backupStatusMeta"][0]["backupName"]);
    let restore = json!({"backupName": name, "backupRequestUid": request, "destinationClusterUid": cluster, "restorePVs": true});
    let restore_path = format!("{features}/restore/onDemand");
    let (_, code, _) = console
        .send_expecting_error(Method::POST, &restore_path, Some(restore.clone()))
        .await;
    assert_eq!(code, "BackupNotCompleted");
    clock.advance(Duration::from_secs(400)).await;
    assert_eq!(
        console.get(&read).await["status"]["clusterBackupStatuses"][0]["state"],
        "Completed"
    );
    console
        .send_ok(Method::POST, &restore_path, Some(restore))
        .await;
    clock.advance(Duration::from_secs(400)).await;
    let restored = console.get(&format!("{features}/restore")).await;
    assert_eq!(
        restored["status"]["clusterRestoreStatuses"][0]["restoreStatusMeta"]["isSucceeded"],
        true
    );

    let (_, _, _) = console
        .send_expecting_error(
            Method::POST,
            &format!("{features}/complianceScan/onDemand"),
            Some(json!({})),
        )
        .await;
    let all = json!({"kubeBench": {"runScan": true}, "kubeHunter": {"runScan": true}, "sonobuoy": {"runScan": true}, "syft": {"runScan": true, "config": {"format": "spdx-json", "scope": "cluster"}}});
    console
        .send_ok(
            Method::POST,
            &format!("{features}/complianceScan/onDemand"),
            Some(all),
        )
        .await;
    clock.advance(Duration::from_secs(3700)).await;
    let logs = console
        .get(&format!("{features}/complianceScan/logs/drivers"))
        .await;
    for (list, driver) in [
        ("kubeBenchLogs", "kubeBench"),
        ("kubeHunterLogs", "kubeHunter"),
        ("sonobuoyLogs", "sonobuoy"),
        ("syftLogs", "syft"),
    ] {
        let log = &logs[list][0];
        assert_eq!(log["status"]["state"], "Completed", "{driver}");
        let log = format!(
            "{features}/complianceScan/logs/{}",
            expect_string(&log["metadata"]["uid"])
        );
        let report = console.get(&format!("{log}/drivers/{driver}")).await;
        let reports = &report["status"]["reports"];
        assert!(
            reports.as_object().is_some_and(|it| !it.is_empty())
                || reports.as_array().is_some_and(|it| !it.is_empty())
        );
        console
            .get(&format!("{log}/drivers/{driver}/download?fileFormat=csv"))
            .await;
        console.send_ok(Method::DELETE, &log, None).await;
    }

    let request = console
        .send_ok(
            Method::POST,
            &format!("{features}/logFetcher"),
            Some(json!({"noOfLines": 100})),
        )
        .await;
    let request = expect_string(&request["uid"]);
    clock.advance(Duration::from_secs(60)).await;
    let state = console
        .get(&format!("{features}/logFetcher?requestId={request}"))
        .await;
    assert_eq!(state["status"]["state"], "Completed");
    let download = format!("/v1/spectroclusters/features/logFetcher/{request}/download");
    assert!(expect_string(&console.get(&download).await).contains("ClusterCreated"));
    let certificates = console.get(&format!("{path}/k8certificates")).await;
    assert_eq!(
        certificates["machineCertificates"].as_array().map(Vec::len),
        Some(1)
    );
    console
        .send_ok(
            Method::DELETE,
            &format!(
                "{features}/backup/{name}/request/{}",
                expect_string(&status["backupRequestUid"])
            ),
            None,
        )
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn profile_is_created_published_attached_updated_and_removed() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let packs = console
        .get("/v1/packs?filters=spec.name=kubernetesANDspec.cloudTypes_in_maas,all&limit=50")
        .await;
    assert_eq!(packs["items"].as_array().map(Vec::len), Some(4));
    let registry = expect_string(&packs["items"][0]["spec"]["registryUid"]);
    let named = console.get("/v1/registries/metadata").await;
    assert!(
        named["items"]
            .as_array()
            .expect("items")
            .iter()
            .any(|it| it["uid"] == registry.as_str())
    );
    let tags = console
        .get(&format!("/v1/packs/kubernetes/registries/{registry}"))
        .await;
    assert_eq!(tags["tags"].as_array().map(Vec::len), Some(4));
    let found = console
        .send_ok(
            Method::POST,
            "/v1/packs/search",
            Some(json!({"filter": {"layer": ["addon"]}})),
        )
        .await;
    assert!(found["items"].as_array().expect("items").len() > 2);

    let body = |version: &str, packs: Value| {
        json!({"metadata": {"name": "web"}, "spec": {"version": version, "template": {"type": "add-on", "cloudType": "all", "packs": packs},
            "variables": [{"name": "replicas", "required": true, "defaultValue": "", "format": "number"}]}})
    };
    let nginx = json!([{"name": "nginx", "tag": "1.13.1", "type": "spectro", "layer": "addon", "registryUid": registry}]);
    let profile = console
        .send_ok(
            Method::POST,
            "/v1/clusterprofiles",
            Some(body("1.0.0", nginx.clone())),
        )
        .await;
    let profile = expect_string(&profile["uid"]);
    let path = format!("/v1/clusterprofiles/{profile}");
    let read = console.get(&path).await;
    assert_eq!(
        (
            &read["status"]["isPublished"],
            read["spec"]["draft"].is_object()
        ),
        (&json!(false), true)
    );
    let (status, code, _) = console
        .send_expecting_error(
            Method::POST,
            "/v1/clusterprofiles",
            Some(body("1.0.0", nginx.clone())),
        )
        .await;
    assert_eq!(
        (status, code.as_str()),
        (409, "ClusterProfileAlreadyExists")
    );
    for (version, packs, code) in [
        ("one", nginx.clone(), "VersionParseFailure"),
        ("1.0.1", json!([{"name": "nothing"}]), "PackNotSupported"),
        (
            "1.0.1",
            json!([{"name": "nginx", "tag": "9.9.9"}]),
            "InvalidPackVersion",
        ),
        (
            "1.0.1",
            json!([{"name": "kubernetes", "tag": "1.33.4"}]),
            "ClusterProfilePackNotAllowed",
        ),
    ] {
        let refused = console
            .send_expecting_error(
                Method::POST,
                "/v1/clusterprofiles",
                Some(body(version, packs)),
            )
            .await;
        assert_eq!((refused.0, refused.1.as_str()), (500, code));
    }
    console
        .send_ok(Method::PATCH, &format!("{path}/publish"), None)
        .await;

    let cluster = console.create_healthy_cluster("demo", 1, 1).await;
    let cluster_path = format!("/v1/spectroclusters/{cluster}");
    let attach =
        |variables: Value| Some(json!({"profiles": [{"uid": profile, "variables": variables}]}));
    let (_, code, _) = console
        .send_expecting_error(
            Method::PATCH,
            &format!("{cluster_path}/profiles"),
            attach(json!([])),
        )
        .await;
    assert_eq!(code, "ClusterProfileVariableRequired");
    let three = json!([{"name": "replicas", "value": "3"}]);
    console
        .send_ok(
            Method::PATCH,
            &format!("{cluster_path}/profiles"),
            attach(three),
        )
        .await;
    let variables = console.get(&format!("{cluster_path}/variables")).await;
    assert_eq!(variables[1]["variables"][0]["value"], "3");
    let five = json!([{"profileUid": profile, "variables": [{"name": "replicas", "value": "5"}]}]);
    console
        .send_ok(
            Method::PATCH,
            &format!("{cluster_path}/variables"),
            Some(five),
        )
        .await;

    // A republished profile is offered to the clusters that use it.
    let manifest = json!([{"name": "nginx", "tag": "1.13.1", "values": "a: 1", "manifests": [{"name": "extra", "content": "kind: ConfigMap"}]}]);
    let change = json!({"metadata": {"name": "web"}, "spec": {"version": "1.0.0", "template": {"type": "add-on", "packs": manifest}}});
    console.send_ok(Method::PUT, &path, Some(change)).await;
    assert_eq!(
        console.get(&format!("{path}/packs/nginx/manifests")).await["items"][0]["metadata"]["name"],
        "extra"
    );
    let notices = format!("/v1/notifications/spectrocluster/{cluster}?isDone=false");
    assert_eq!(
        console.get(&notices).await["items"],
        json!([]),
        "a draft is nobody's"
    );
    console
        .send_ok(Method::PATCH, &format!("{path}/publish"), None)
        .await;
    let notice = expect_string(&console.get(&notices).await["items"][0]["metadata"]["uid"]);
    console
        .send_ok(
            Method::PATCH,
            &format!("{cluster_path}/packRefs?notify={notice}"),
            Some(json!({"profiles": [{"uid": profile, "packs": []}]})),
        )
        .await;
    assert_eq!(console.get(&notices).await["items"], json!([]));
    assert!(
        console.get(&cluster_path).await["status"]["repave"].is_null(),
        "an add-on replaces no node"
    );

    let exported = expect_string(&console.get(&format!("{path}/export?format=json")).await);
    let mut exported: Value = serde_json::from_str(&exported).expect("JSON");
    exported["metadata"]["name"] = json!("web-copy");
    let copy = console
        .send_ok(
            Method::POST,
            "/v1/clusterprofiles/import?publish=true",
            Some(exported),
        )
        .await;
    let clone =
        json!({"metadata": {"name": "web", "version": "2.0.0", "target": {"scope": "project"}}});
    let clone = console
        .send_ok(Method::POST, &format!("{path}/clone"), Some(clone))
        .await;
    let (_, code, _) = console
        .send_expecting_error(Method::DELETE, &path, None)
        .await;
    assert_eq!(code, "DeletionResourceInUseError");
    console
        .send_ok(
            Method::DELETE,
            &format!("{cluster_path}/profiles"),
            Some(json!({"profileUids": [profile]})),
        )
        .await;
    let bulk = console
        .send_ok(
            Method::DELETE,
            "/v1/clusterprofiles/bulk",
            Some(json!({"uids": [profile, copy["uid"], clone["uid"], "nothing"]})),
        )
        .await;
    assert_eq!(
        (&bulk["deletedCount"], &bulk["isSucceeded"]),
        (&json!(3), &json!(false))
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn profile_is_imported_from_a_file() {
    let console = PaletteClient::start(1.0).await;
    let yaml = "metadata:\n  name: from-file\nspec:\n  version: 2.1.0\n  template:\n    type: add-on\n    cloudType: all\n    packs:\n      - name: nginx\n        tag: \"1.13.1\"\n";
    let body = format!(
        "--b\r\nContent-Disposition: form-data; name=\"importFile\"; filename=\"p.yaml\"\r\n\r\n{yaml}\r\n--b--\r\n"
    );
    let answer = reqwest::Client::builder()
        .no_proxy()
        .build()
        .expect("client")
        .post(format!(
            "{}/v1/clusterprofiles/import/file?publish=true",
            console.testbed.palette_url()
        ))
        .header("ApiKey", console.testbed.palette_api_key())
        .header("ProjectUid", console.testbed.palette_project_uid())
        .header("Content-Type", "multipart/form-data; boundary=b")
        .body(body)
        .send()
        .await
        .expect("answer");
    assert_eq!(answer.status(), 201);
    let found = console
        .send_ok(
            Method::POST,
            "/v1/dashboard/clusterprofiles",
            Some(json!({"filter": {"profileName": {"eq": "from-file"}}})),
        )
        .await;
    assert_eq!(found["items"][0]["specSummary"]["version"], "2.1.0");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn injected_failures_affect_the_cluster() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let order = |method: &str, path: &str, trouble: Trouble, seconds: Option<u64>| {
        let fault = Fault::new(method, path, FaultKind::Trouble { trouble, seconds });
        console.testbed.faults().inject(fault.times(1));
    };
    // Deployments fail for an hour, but the cluster still becomes healthy.
    order(
        "POST",
        "/v1/spectroclusters/maas",
        Trouble::FailedDeployments,
        Some(3600),
    );
    let cluster = console.create_healthy_cluster("demo", 1, 1).await;
    let path = format!("/v1/spectroclusters/{cluster}");
    let events = console
        .get(&format!(
            "/v1/events/components/spectrocluster/{cluster}?filters=severity=Error"
        ))
        .await;
    assert!(!events["items"].as_array().expect("items").is_empty());

    order("GET", &path, Trouble::SilentAgent, Some(3600));
    order("GET", &path, Trouble::FailedPack, Some(3600));
    console.get(&path).await;
    let read = console.get(&path).await;
    assert_eq!(read["status"]["spcApply"]["canBeApplied"], false);
    console
        .wait_until("unhealthy", async |console| {
            console.cluster_overview(&cluster).await["status"]["health"]["state"] == "UnHealthy"
        })
        .await;
    let packs = console.cluster_overview(&cluster).await["status"]["packs"].clone();
    assert!(
        packs
            .as_array()
            .expect("packs")
            .iter()
            .any(|pack| pack["condition"]["reason"] == "Failed")
    );
    console.wait_until_healthy(&cluster).await;

    order("DELETE", &path, Trouble::StuckDeletion, None);
    console.send_ok(Method::DELETE, &path, None).await;
    console
        .testbed
        .clock()
        .sleep(Duration::from_secs(3600))
        .await;
    assert_eq!(console.cluster_state(&cluster).await, "Deleting");
    console
        .send_ok(Method::DELETE, &format!("{path}?forceDelete=true"), None)
        .await;
    assert_eq!(console.cluster_state(&cluster).await, "Deleted");

    let gateway = format!("/v1/overlords/{}", console.testbed.palette_gateway_uid());
    order("GET", &gateway, Trouble::GatewayRestarting, Some(600));
    console.get(&gateway).await;
    assert_eq!(console.get(&gateway).await["status"]["state"], "Upgrading");
    console
        .wait_until("it is back", async |console| {
            console.get(&gateway).await["status"]["state"] == "Running"
        })
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn deletion_waits_for_a_valid_maas_api_key() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let cluster = console.create_healthy_cluster("demo", 1, 1).await;
    let path = format!("/v1/spectroclusters/{cluster}");
    let expired = FaultKind::Trouble {
        trouble: Trouble::ExpiredCredentials,
        seconds: Some(7200),
    };
    console
        .testbed
        .faults()
        .inject(Fault::new("DELETE", &path, expired).times(1));
    console.send_ok(Method::DELETE, &path, None).await;
    console
        .testbed
        .clock()
        .sleep(Duration::from_secs(3600))
        .await;
    assert_eq!(console.cluster_state(&cluster).await, "Deleting");
    let events = console
        .get(&format!("/v1/events/components/spectrocluster/{cluster}"))
        .await;
    assert!(
        events.to_string().contains("MAAS rejected the API key"),
        "{events}"
    );
    console
        .wait_until("Deleted", async |console| {
            console.cluster_state(&cluster).await == "Deleted"
        })
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn external_cluster_is_imported() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let body = json!({"metadata": {"name": "old"}, "spec": {"clusterConfig": {"importMode": "read-only"}}});
    let cluster = expect_string(
        &console
            .send_ok(Method::POST, "/v1/spectroclusters/maas/import", Some(body))
            .await["uid"],
    );
    console
        .testbed
        .clock()
        .sleep(Duration::from_secs(600))
        .await;
    assert_eq!(console.cluster_state(&cluster).await, "Importing");
    let manifest = console
        .get(&format!("/v1/spectroclusters/{cluster}/import/manifest"))
        .await;
    assert!(expect_string(&manifest).contains(&cluster));
    console.wait_until_healthy(&cluster).await;
    console
        .send_ok(
            Method::DELETE,
            &format!("/v1/spectroclusters/{cluster}"),
            None,
        )
        .await;
    console
        .wait_until("Deleted", async |console| {
            console.cluster_state(&cluster).await == "Deleted"
        })
        .await;
    assert_eq!(console.testbed.leftovers(), []);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn scheduled_scan_runs_daily() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let cluster = console.create_healthy_cluster("demo", 1, 1).await;
    let logs = format!("/v1/spectroclusters/{cluster}/features/complianceScan/logs/drivers");
    let clock = console.testbed.clock();
    clock.pause();
    let before = console.get(&logs).await["kubeBenchLogs"]
        .as_array()
        .map(Vec::len);
    // The cluster's scan policy runs daily.
    for _ in 0..2 {
        clock.advance(Duration::from_secs(86_400)).await;
    }
    let after = console.get(&logs).await["kubeBenchLogs"].clone();
    let after = after.as_array().expect("logs");
    assert_eq!(Some(after.len()), before.map(|before| before + 2));
    assert_eq!(after[0]["status"]["actor"]["actorType"], "system");
}

#[tokio::test]
async fn individual_pack_changes_are_applied_and_audited() {
    let mut console = PaletteClient::start(1.0).await;
    let body = json!({"metadata": {"name": "web"}, "spec": {"template": {"type": "add-on", "packs": [{"name": "nginx", "tag": "1.12.3"}]}}});
    let profile = expect_string(
        &console
            .send_ok(Method::POST, "/v1/clusterprofiles", Some(body))
            .await["uid"],
    );
    let packs = format!("/v1/clusterprofiles/{profile}/packs");
    let add = |name: &str, tag: &str| Some(json!({"pack": {"name": name, "tag": tag, "uid": ""}}));
    console
        .send_ok(Method::POST, &packs, add("k8s-dashboard", "7.13.0"))
        .await;
    console
        .send_expecting_error(Method::POST, &packs, add("kubernetes", "1.33.4"))
        .await;
    console
        .send_ok(
            Method::PUT,
            &format!("{packs}/nginx"),
            add("nginx", "1.13.1"),
        )
        .await;
    console
        .send_ok(Method::DELETE, &format!("{packs}/k8s-dashboard"), None)
        .await;
    let manifests = format!("{packs}/nginx/manifests");
    let manifest = json!({"name": "extra", "content": "kind: ConfigMap"});
    let manifest = expect_string(
        &console
            .send_ok(Method::POST, &manifests, Some(manifest))
            .await["uid"],
    );
    let one = format!("{manifests}/{manifest}");
    console
        .send_ok(
            Method::PUT,
            &one,
            Some(json!({"name": "extra", "content": "kind: Secret"})),
        )
        .await;
    assert_eq!(
        console.get(&one).await["spec"]["published"]["content"],
        "kind: Secret"
    );
    let all = console.get(&format!("{packs}/manifests")).await;
    assert_eq!(all["spec"]["packs"].as_array().map(Vec::len), Some(1));
    assert_eq!(
        all["spec"]["packs"][0]["spec"]["manifests"][0]["content"],
        "kind: Secret"
    );
    console.send_ok(Method::DELETE, &one, None).await;
    console.send_expecting_error(Method::GET, &one, None).await;

    console.project = None;
    let audits = console
        .get(&format!(
            "/v1/audits?resourceUid={profile}&actionType=create"
        ))
        .await;
    let audits = audits["items"].as_array().expect("items");
    assert_eq!(
        audits.last().expect("audit")["spec"]["resource"]["name"],
        "web"
    );
    let audit = expect_string(&audits[0]["metadata"]["uid"]);
    console.get(&format!("/v1/audits/{audit}")).await;
    console.get(&format!("/v1/audits/{audit}/sysMsg")).await;
}

#[test]
fn cron_expressions_give_the_next_run_time() {
    let at = |text: &str| text.parse::<jiff::Timestamp>().expect("timestamp");
    let from = at("2026-12-19T10:07:30Z");
    for (expression, next) in [
        ("0 2 * * *", "2026-12-20T02:00:00Z"),
        ("*/15 * * * *", "2026-12-19T10:15:00Z"),
        ("8 10 * * *", "2026-12-19T10:08:00Z"),
        ("0 1 * * 0", "2026-12-20T01:00:00Z"),
        ("0 1 * * 7", "2026-12-20T01:00:00Z"),
        ("0 1 * * mon-fri", "2026-12-21T01:00:00Z"),
        ("30 4 1,15 jan,jul *", "2027-01-01T04:30:00Z"),
        ("0 0 29 2 *", "2028-02-29T00:00:00Z"),
        ("0 0 13 * fri", "2026-12-25T00:00:00Z"),
    ] {
        assert_eq!(
            testbed::palette::next_run(expression, from),
            Some(at(next)),
            "{expression}"
        );
    }
    for never in ["", "0 0 30 2 *", "0 0 * *", "x 0 * * *"] {
        assert_eq!(testbed::palette::next_run(never, from), None, "{never}");
    }
}
