//! The gateway lifecycle from pairing to deletion, including default cloud accounts.

use std::time::Duration;

use super::console::PaletteClient;
use reqwest::Method;
use serde_json::{Value, json};
use testbed::palette::{GatewayResize, Rules};

const CLOCK_SPEED: f64 = 1500.0;

fn string_at<'v>(value: &'v Value, pointer: &str) -> &'v str {
    value
        .pointer(pointer)
        .and_then(Value::as_str)
        .expect("text")
}

impl PaletteClient {
    async fn get_gateway(&self, uid: &str) -> Value {
        self.get(&format!("/v1/overlords/{uid}")).await
    }

    async fn wait_for_gateway_state(&self, uid: &str, word: &str) {
        self.wait_until(word, async |console| {
            console.get_gateway(uid).await["status"]["state"] == word
        })
        .await;
    }

    /// Returns the credentials for `POST …/account` and `…/account/validate`.
    fn maas_credentials_body(&self) -> Value {
        json!({"apiEndpoint": self.testbed.maas_url(), "apiKey": self.testbed.maas_api_key()})
    }

    /// Returns a gateway's running nodes.
    async fn gateway_nodes(&self, uid: &str) -> Vec<Value> {
        let cluster = string_at(&self.get_gateway(uid).await, "/spec/spectroClusterUid").to_owned();
        let config = self.config_uid(&cluster).await;
        let mut nodes = self.list_pool_machines(&config, "control-plane").await;
        nodes.retain(|node| node["status"]["instanceState"] == "Running");
        nodes
    }

    /// Pairs a gateway as the installer does, and returns its UID.
    async fn pair_gateway(&self) -> String {
        let code = self.get("/v1/overlords/pairing/code?cloudType=maas").await;
        let code = string_at(&code, "/pairingCode").to_owned();
        let manifest = self
            .get(&format!("/v1/overlords/maas/manifest?pairingCode={code}"))
            .await;
        assert!(string_at(&manifest, "/manifest").contains(&code));
        let mut found = String::new();
        self.wait_until("the gateway registers", async |console| {
            let all = console.get("/v1/overlords").await;
            let all = all["items"].as_array().expect("items");
            found = string_at(all.last().expect("gateway"), "/metadata/uid").to_owned();
            all.len() == 2
        })
        .await;
        found
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_gateway_is_paired_configured_resized_upgraded_and_deleted() {
    let mut console = PaletteClient::start(CLOCK_SPEED).await;
    console.project = None;
    let uid = console.pair_gateway().await;
    assert_eq!(
        console.get_gateway(&uid).await["status"]["state"],
        "Pending"
    );
    let path = format!("/v1/overlords/maas/{uid}");
    let config = json!({
        "size": 1, "clusterConfig": {"domain": "maas", "staticIp": false},
        "machineConfig": {"azs": ["zone-a", "zone-b", "default"], "resourcePool": "default", "instanceType": {"minCPU": 4, "minMemInMB": 8192}},
    });
    let (_, code, _) = console
        .send_expecting_error(
            Method::POST,
            &format!("{path}/cloudconfig"),
            Some(config.clone()),
        )
        .await;
    assert_eq!(code, "InvalidOverlord", "the account comes first");

    let account = console.maas_credentials_body();
    console
        .send_ok(
            Method::POST,
            &format!("{path}/account/validate"),
            Some(json!({"account": account})),
        )
        .await;
    let wrong = json!({"account": {"apiEndpoint": console.testbed.maas_url(), "apiKey": "a:b:c"}, "name": "edge"});
    let (_, code, _) = console
        .send_expecting_error(Method::POST, &format!("{path}/account"), Some(wrong))
        .await;
    assert_eq!(code, "InvalidCloudAccount");
    let wanted = json!({"account": account, "name": "edge", "shareWithProjects": true});
    let account = console
        .send_ok(Method::POST, &format!("{path}/account"), Some(wanted))
        .await;
    let gateway = console.get_gateway(&uid).await;
    assert_eq!(gateway["metadata"]["name"], "edge");
    assert_eq!(gateway["spec"]["cloudAccountUid"], account["uid"]);

    let profile = console.get(&format!("{path}/clusterprofile")).await;
    assert_eq!(
        profile["spec"]["published"]["packs"]
            .as_array()
            .map(Vec::len),
        Some(4)
    );
    let two = json!({"size": 2, "clusterConfig": {"domain": "maas"}, "machineConfig": {"resourcePool": "default"}});
    console
        .send_expecting_error(Method::POST, &format!("{path}/cloudconfig"), Some(two))
        .await;
    console
        .send_ok(
            Method::POST,
            &format!("{path}/cloudconfig"),
            Some(config.clone()),
        )
        .await;
    console.wait_for_gateway_state(&uid, "Running").await;
    assert_eq!(console.gateway_nodes(&uid).await.len(), 1);

    // The account is shared with all projects, and its clusters use this gateway.
    console.project = Some(console.testbed.palette_project_uid());
    let shared = console.get("/v1/cloudaccounts/maas").await;
    assert_eq!(shared["items"][0]["metadata"]["uid"], account["uid"]);
    let body = console.cluster_body("tenant1", string_at(&account, "/uid"), 1, 1);
    let cluster = console
        .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(body))
        .await;
    let cluster = string_at(&cluster, "/uid").to_owned();
    console.wait_until_healthy(&cluster).await;
    let read = console.get(&format!("/v1/spectroclusters/{cluster}")).await;
    assert_eq!(string_at(&read, "/metadata/annotations/overlordUid"), uid);

    console.project = None;
    let mut three = config.clone();
    three["size"] = json!(3);
    console
        .send_ok(Method::PUT, &format!("{path}/cloudconfig"), Some(three))
        .await;
    console
        .wait_until("three nodes", async |console| {
            console.gateway_nodes(&uid).await.len() == 3
        })
        .await;
    assert_eq!(
        console.get_gateway(&uid).await["status"]["state"],
        "Running"
    );
    console
        .send_ok(Method::PUT, &format!("{path}/cloudconfig"), Some(config))
        .await;
    console
        .wait_until("one node", async |console| {
            console.gateway_nodes(&uid).await.len() == 1
        })
        .await;

    // An upgrade is announced, listed, approved and applied. New clusters wait for it.
    console.testbed.palette().offer_gateway_upgrade();
    let gateway = console.get_gateway(&uid).await;
    assert_eq!(gateway["status"]["notifications"]["isAvailable"], true);
    let own = string_at(&gateway, "/spec/spectroClusterUid").to_owned();
    let notices = console
        .get(&format!(
            "/v1/notifications/spectrocluster/{own}?isDone=false"
        ))
        .await;
    let notice = string_at(&notices, "/items/0/metadata/uid").to_owned();
    let updates = console
        .get(&format!("/v1/spectroclusters/{own}/profileUpdates"))
        .await;
    assert_eq!(updates["profiles"][0]["packs"][1]["tag"], "1.33.4");
    console
        .send_ok(
            Method::PATCH,
            &format!("/v1/spectroclusters/{own}/packRefs?notify={notice}"),
            Some(json!({"profiles": []})),
        )
        .await;
    let gateway = console.get_gateway(&uid).await;
    assert_eq!(gateway["status"]["state"], "Upgrading");
    assert_eq!(gateway["status"]["notifications"]["isAvailable"], false);
    console.wait_for_gateway_state(&uid, "Running").await;

    let overlord = format!("/v1/overlords/{uid}");
    let (status, code, message) = console
        .send_expecting_error(Method::DELETE, &overlord, None)
        .await;
    assert_eq!((status, code.as_str()), (500, "DeletionResourceInUseError"));
    assert!(message.contains("cluster 'tenant1'"), "{message}");
    console.project = Some(console.testbed.palette_project_uid());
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
    console.project = None;
    console
        .send_ok(Method::PUT, &format!("{overlord}/reset"), None)
        .await;
    console
        .wait_until("the gateway's cluster is deleted", async |console| {
            let left = console.testbed.leftovers();
            !left
                .iter()
                .any(|left| left.kind == "machine" || left.kind == "cluster")
        })
        .await;
    console.send_ok(Method::DELETE, &overlord, None).await;
    assert_eq!(console.testbed.leftovers(), []);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn builtin_gateway_has_an_account_and_a_cluster_on_a_maas_machine() {
    let mut console = PaletteClient::start(CLOCK_SPEED).await;
    console.project = None;
    let uid = console.testbed.palette_gateway_uid();
    let gateway = console.get_gateway(&uid).await;
    let account = string_at(&gateway, "/spec/cloudAccountUid");
    let all = console.get("/v1/cloudaccounts/maas?limit=0").await;
    assert_eq!(string_at(&all, "/items/0/metadata/uid"), account);
    assert_eq!(
        string_at(&all, "/items/0/metadata/annotations/scope"),
        "tenant"
    );
    let nodes = console.gateway_nodes(&uid).await;
    assert_eq!(nodes[0]["spec"]["hostname"], "static-deployed-admin");
    assert_eq!(console.testbed.leftovers(), []);

    // Resizing the pool adds two machines, unless the rules require another way to resize.
    let cluster = string_at(&gateway, "/spec/spectroClusterUid").to_owned();
    let config = console.config_uid(&cluster).await;
    let pool = console
        .get(&format!("/v1/cloudconfigs/maas/{config}"))
        .await["spec"]["machinePoolConfig"][0]
        .clone();
    let wanted = json!({
        "poolConfig": {"name": pool["name"], "size": 3, "isControlPlane": true, "labels": pool["labels"], "useControlPlaneAsWorker": true},
        "cloudConfig": {"resourcePool": pool["resourcePool"], "instanceType": pool["instanceType"]},
    });
    let path = format!("/v1/cloudconfigs/maas/{config}/machinePools/control-plane");
    let palette = console.testbed.palette();
    let mut rules = Rules::default();
    rules.gateway_resize = GatewayResize::CloudConfig;
    palette.set_rules(rules);
    console
        .send_expecting_error(Method::PUT, &path, Some(wanted.clone()))
        .await;
    palette.set_rules(Rules::default());
    console.send_ok(Method::PUT, &path, Some(wanted)).await;
    console
        .wait_until("three nodes", async |console| {
            console.gateway_nodes(&uid).await.len() == 3
        })
        .await;
    let nodes = console.gateway_nodes(&uid).await;
    assert!(
        nodes
            .iter()
            .any(|node| node["spec"]["hostname"] == "static-deployed-admin")
    );
}

#[tokio::test]
async fn invalid_gateway_requests_are_rejected() {
    let mut console = PaletteClient::start(1.0).await;
    console.project = None;
    let uid = console.testbed.palette_gateway_uid();
    console
        .send_expecting_error(
            Method::GET,
            "/v1/overlords/maas/manifest?pairingCode=nothing",
            None,
        )
        .await;
    let code = console.get("/v1/overlords/pairing/code").await;
    let code = string_at(&code, "/pairingCode");
    let manifest = console
        .get(&format!("/v1/overlords/maas/manifest?pairingCode={code}"))
        .await;
    assert_eq!(
        console.get("/v1/overlords").await["items"]
            .as_array()
            .map(Vec::len),
        Some(1)
    );
    let palette = console.testbed.palette();
    assert!(!palette.apply_manifest("kind: ConfigMap"));
    assert!(palette.apply_manifest(string_at(&manifest, "/manifest")));
    let all = console.get("/v1/overlords").await;
    let fresh = string_at(&all, "/items/1/metadata/uid").to_owned();

    let rename = |name: &str| Some(json!({"metadata": {"name": name}}));
    console
        .send_expecting_error(
            Method::PUT,
            &format!("/v1/overlords/{fresh}/metadata"),
            rename("maas-gateway"),
        )
        .await;
    console
        .send_ok(
            Method::PUT,
            &format!("/v1/overlords/{fresh}/metadata"),
            rename("second"),
        )
        .await;
    assert_eq!(
        console.get("/v1/overlords?name=second").await["items"]
            .as_array()
            .map(Vec::len),
        Some(1)
    );
    let migrate = json!({"sourceUid": uid, "targetUid": fresh});
    let (_, _, message) = console
        .send_expecting_error(Method::POST, "/v1/overlords/migrate", Some(migrate))
        .await;
    assert!(message.contains("no subscriber found"), "{message}");
    console
        .send_ok(Method::DELETE, &format!("/v1/overlords/{fresh}"), None)
        .await;
    console
        .send_expecting_error(Method::GET, &format!("/v1/overlords/{fresh}"), None)
        .await;
}

#[tokio::test]
async fn ip_pools_cannot_overlap() {
    let mut console = PaletteClient::start(1.0).await;
    console.project = None;
    let uid = console.testbed.palette_gateway_uid();
    let (maas, vsphere) = (
        format!("/v1/overlords/maas/{uid}/pools"),
        format!("/v1/overlords/vsphere/{uid}/pools"),
    );
    let pool = |name: &str, pool: Value| {
        Some(
            json!({"metadata": {"name": name}, "spec": {"pool": pool, "restrictToSingleCluster": true}}),
        )
    };
    let range = json!({"gateway": "10.0.0.1", "prefix": 24, "start": "10.0.0.10", "end": "10.0.0.19", "nameserver": {"addresses": ["10.0.0.2"], "search": null}});
    let first = console
        .send_ok(Method::POST, &vsphere, pool("first", range))
        .await;
    let first = string_at(&first, "/uid");
    for wrong in [
        json!({"start": "10.0.0.15", "end": "10.0.0.30"}),
        json!({"subnet": "10.0.0.0/24"}),
        json!({"start": "10.0.1.9", "end": "10.0.1.1"}),
        json!({"start": "ten"}),
    ] {
        console
            .send_expecting_error(Method::POST, &maas, pool("second", wrong))
            .await;
    }
    let all = console.get(&maas).await;
    assert_eq!(all["items"][0]["metadata"]["uid"], first);
    assert_eq!(
        all["items"][0]["status"]["availableIps"]
            .as_array()
            .map(Vec::len),
        Some(10)
    );
    assert_eq!(
        console.get_gateway(&uid).await["spec"]["ipPools"]
            .as_array()
            .map(Vec::len),
        Some(1)
    );
    let smaller = json!({"start": "10.0.0.10", "end": "10.0.0.11"});
    console
        .send_ok(
            Method::PUT,
            &format!("{vsphere}/{first}"),
            pool("first", smaller),
        )
        .await;
    console
        .send_ok(Method::DELETE, &format!("{vsphere}/{first}"), None)
        .await;
    assert_eq!(console.get(&vsphere).await["items"], json!([]));
}

#[tokio::test]
async fn accounts_belong_to_a_project_or_to_the_tenant() {
    let mut console = PaletteClient::start(1.0).await;
    let project = console.project.take();
    let tenant = console.create_account().await;
    console.project = project;
    let path = format!("/v1/cloudaccounts/maas/{tenant}");
    let seen = console.get(&path).await;
    assert_eq!(string_at(&seen, "/metadata/annotations/scope"), "tenant");
    let (_, code, _) = console
        .send_expecting_error(Method::DELETE, &path, None)
        .await;
    assert_eq!(code, "ResourceAccessDenied");

    let own = console.create_account().await;
    let patch = json!([{"op": "replace", "path": "/metadata/name", "value": "renamed"}]);
    let path = format!("/v1/cloudaccounts/maas/{own}");
    console.send_ok(Method::PATCH, &path, Some(patch)).await;
    assert_eq!(
        string_at(&console.get(&path).await, "/metadata/name"),
        "renamed"
    );
    console.project = None;
    let (status, code, _) = console.send_expecting_error(Method::GET, &path, None).await;
    assert_eq!((status, code.as_str()), (500, "OperationForbidden"));
    console
        .testbed
        .clock()
        .advance(Duration::from_secs(1))
        .await;
}
