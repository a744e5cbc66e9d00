//! Request sequences of the vendor's Terraform provider. It sends `null` for an unset list, and year 1 for an unset
//! time.

use super::console::PaletteClient;
use reqwest::Method;
use serde_json::{Value, json};

const CLOCK_SPEED: f64 = 1500.0;
const ZERO_TIME: &str = "0001-01-01T00:00:00.000Z";

fn with_zero_timestamps(mut more: Value) -> Value {
    for name in [
        "creationTimestamp",
        "deletionTimestamp",
        "lastModifiedTimestamp",
    ] {
        more[name] = json!(ZERO_TIME);
    }
    more
}

fn pool_body(name: &str, size: u32, is_control_plane: bool) -> Value {
    let label = if is_control_plane {
        "control-plane"
    } else {
        "worker"
    };
    let mut pool = json!({
        "cloudConfig": {"azs": ["default", "zone-a", "zone-b"], "instanceType": {"minCPU": 2, "minMemInMB": 4096}, "resourcePool": "default", "tags": null, "useLxdVm": false},
        "poolConfig": {
            "isControlPlane": is_control_plane, "labels": [label], "name": name, "size": size, "taints": [],
            "updateStrategy": {"type": "RollingUpdateScaleOut"}, "useControlPlaneAsWorker": false,
        },
    });
    if !is_control_plane {
        pool["poolConfig"]["skipK8sUpgrade"] = json!("disabled");
    }
    pool
}

fn response_uid(answer: &Value) -> String {
    answer["uid"].as_str().expect("uid").to_owned()
}

impl PaletteClient {
    /// The provider's first call: finds the project by name.
    async fn look_up_project(&mut self) {
        self.project = None;
        let projects = self.get("/v1/dashboard/projects/metadata").await;
        let project = &projects["items"][0]["metadata"];
        assert_eq!(project["name"], "Default");
        self.project = project["uid"].as_str().map(str::to_owned);
    }

    async fn create_account_like_terraform(&self) -> String {
        let gateway = self.testbed.palette_gateway_uid();
        let overlord = self.get(&format!("/v1/overlords/{gateway}")).await;
        assert_eq!(overlord["status"]["state"], "Running");
        let spec = json!({"apiEndpoint": self.testbed.maas_url(), "apiKey": self.testbed.maas_api_key(), "preferredSubnets": null});
        let path = format!("/v1/overlords/maas/{gateway}/account/validate");
        self.send_ok(Method::POST, &path, Some(json!({"account": spec})))
            .await;
        let account = json!({"metadata": with_zero_timestamps(json!({"name": "tf", "annotations": {"overlordUid": gateway}})), "spec": spec});
        response_uid(
            &self
                .send_ok(Method::POST, "/v1/cloudaccounts/maas", Some(account))
                .await,
        )
    }

    /// Sends the provider's refresh requests, and asserts the fields that the provider requires.
    async fn refresh_like_terraform(&self, cluster: &str) -> Value {
        let path = format!("/v1/spectroclusters/{cluster}");
        let read = self.get(&path).await;
        assert_eq!(read["spec"]["cloudType"], "maas");
        self.get(&format!("{path}/assets/kubeconfigclient")).await;
        self.get(&format!("{path}/assets/adminKubeconfig")).await;
        let (status, backup) = self
            .send(Method::GET, &format!("{path}/features/backup"), None)
            .await;
        if status == 200 {
            assert!(backup["spec"]["config"]["schedule"]["scheduledRunTime"].is_string());
        } else {
            assert_eq!(backup["code"], "BackupNotConfigured");
        }
        let scans = self.get(&format!("{path}/features/complianceScan")).await;
        for (name, driver) in scans["spec"]["driverSpec"].as_object().expect("drivers") {
            assert!(
                ["kube-bench", "kube-hunter", "sonobuoy"].contains(&name.as_str()),
                "{name}"
            );
            assert!(driver["config"]["schedule"].is_object());
        }
        let roles = self.get(&format!("{path}/config/rbacs")).await;
        for role in roles["items"].as_array().expect("items") {
            for binding in role["spec"]["bindings"].as_array().expect("bindings") {
                assert!(binding["role"].is_object());
            }
        }
        let namespaces = self.get(&format!("{path}/config/namespaces")).await;
        for namespace in namespaces["items"].as_array().expect("items") {
            assert!(namespace["metadata"]["name"].is_string());
            assert!(namespace["spec"]["resourceAllocation"]["gpuConfig"].is_object());
        }
        assert!(self.get(&path).await["status"]["location"].is_object());
        assert!(self.get(&format!("{path}/variables")).await.is_array());
        let config = read["spec"]["cloudConfigRef"]["uid"].as_str().expect("uid");
        let config = self.get(&format!("/v1/cloudconfigs/maas/{config}")).await;
        assert_eq!(config["kind"], "maas");
        config
    }

    /// Waits as the provider does, and fails immediately on an unexpected state.
    async fn wait_like_terraform(&self, cluster: &str) {
        self.wait_until("Running-Healthy", async |console| {
            let read = console.get(&format!("/v1/spectroclusters/{cluster}")).await;
            let Some(state) = read["status"]["state"].as_str() else {
                return false;
            };
            assert!(
                ["Unknown", "Pending", "Provisioning", "Importing", "Running"].contains(&state),
                "{state}"
            );
            state == "Running"
                && console.cluster_overview(cluster).await["status"]["health"]["state"] == "Healthy"
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn terraform_creates_refreshes_changes_and_deletes_a_cluster() {
    let mut console = PaletteClient::start(CLOCK_SPEED).await;
    console.look_up_project().await;
    let account = console.create_account_like_terraform().await;
    let profile = console.profile_version_uid("1.0.0");
    let body = json!({
        "metadata": with_zero_timestamps(json!({"annotations": {"description": ""}, "name": "c1"})),
        "spec": {
            "cloudAccountUid": account,
            "cloudConfig": {"domain": "maas.example", "ntpServers": [], "overrideClusterAPIConfig": "", "sshKeys": null, "staticIp": false},
            "clusterConfig": {"hostClusterConfig": {"isHostCluster": false}, "machineManagementConfig": {}, "resources": {"namespaces": [], "rbacs": []}},
            "machinepoolconfig": [pool_body("cp", 1, true), pool_body("w", 1, false)],
            "policies": {},
            "profiles": [{"packValues": [], "uid": profile, "variables": []}],
        },
    });
    let cluster = response_uid(
        &console
            .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(body))
            .await,
    );
    let path = format!("/v1/spectroclusters/{cluster}");
    console.wait_like_terraform(&cluster).await;
    let config = console.refresh_like_terraform(&cluster).await;
    let config_uid = config["metadata"]["uid"].as_str().expect("uid").to_owned();
    let cloud = format!("/v1/cloudconfigs/maas/{config_uid}");

    // Update the cloud config, add and remove a pool, then put a node through maintenance mode.
    let old = console.list_pool_machines(&config_uid, "w").await[0]["metadata"]["uid"].clone();
    let logins = json!({"clusterConfig": {"domain": "maas.example", "enableLxdVm": false, "ntpServers": ["pool.ntp.org"], "sshKeys": ["ssh-ed25519 AAAA a"], "overrideClusterAPIConfig": "", "staticIp": false}});
    console
        .send_ok(Method::PUT, &format!("{cloud}/clusterConfig"), Some(logins))
        .await;
    let mut extra = pool_body("extra", 1, false);
    extra["poolConfig"]["overrideHealthCheckConfiguration"] = json!("");
    extra["poolConfig"]["overrideClusterAPIConfig"] = json!("");
    console
        .send_ok(Method::POST, &format!("{cloud}/machinePools"), Some(extra))
        .await;
    let mut wider = pool_body("w", 2, false);
    wider["poolConfig"]["additionalLabels"] = json!({"tier": "web"});
    console
        .send_ok(Method::PUT, &format!("{cloud}/machinePools/w"), Some(wider))
        .await;
    console
        .wait_until("two workers with other SSH keys", async |console| {
            let machines = console.list_pool_machines(&config_uid, "w").await;
            machines.len() == 2
                && machines.iter().all(|it| {
                    it["status"]["instanceState"] == "Running" && it["metadata"]["uid"] != old
                })
        })
        .await;
    let machines = console.list_pool_machines(&config_uid, "w").await;
    let running = machines
        .iter()
        .find(|it| it["status"]["instanceState"] == "Running");
    let node = running.expect("machine")["metadata"]["uid"]
        .as_str()
        .expect("uid");
    let machine = format!("{cloud}/machinePools/w/machines/{node}");
    assert!(console.get(&machine).await["status"]["maintenanceStatus"]["action"].is_string());
    for action in ["cordon", "uncordon"] {
        console
            .send_ok(
                Method::PUT,
                &format!("{machine}/maintenance"),
                Some(json!({"action": action})),
            )
            .await;
        console
            .wait_until("Completed", async |console| {
                let status = console.get(&machine).await["status"]["maintenanceStatus"].clone();
                assert_eq!(status["action"], action);
                status["state"] == "Completed"
            })
            .await;
    }
    console
        .send_ok(Method::DELETE, &format!("{cloud}/machinePools/extra"), None)
        .await;

    let described = json!({"metadata": {"name": "c1", "labels": {"gpu": "spectro__tag", "env": "test"}, "annotations": {"description": "mine"}}});
    console
        .send_ok(Method::PATCH, &format!("{path}/metadata"), Some(described))
        .await;
    let namespaces = json!({"namespaces": [{
        "metadata": {"name": "team-a"}, "spec": {"isRegex": false, "resourceAllocation": {"cpuCores": 2, "memoryMiB": 1024}},
    }]});
    console
        .send_ok(
            Method::PUT,
            &format!("{path}/config/namespaces"),
            Some(namespaces),
        )
        .await;
    let roles = json!({"rbacs": [{"metadata": {"name": "view"}, "spec": {"bindings": [{
        "type": "RoleBinding", "namespace": "team-a", "role": {"kind": "Role", "name": "view"},
        "subjects": [{"type": "User", "name": "ada", "namespace": ""}],
    }]}}]});
    console
        .send_ok(Method::PUT, &format!("{path}/config/rbacs"), Some(roles))
        .await;
    let patch = json!({"osPatchConfig": {"patchOnBoot": true, "rebootIfRequired": false, "schedule": "0 1 * * *", "onDemandPatchAfter": ZERO_TIME}});
    console
        .send_ok(
            Method::PATCH,
            &format!("{path}/clusterConfig/osPatch"),
            Some(patch),
        )
        .await;

    // A new profile version needs approval, and the provider waits for the agent.
    console.get(&format!("/v1/clusterprofiles/{profile}")).await;
    let newer = json!({
        "profiles": [{"uid": console.profile_version_uid("1.1.0"), "replaceWithProfile": profile, "packValues": [], "variables": []}],
        "spcApplySettings": {"actionType": "DownloadAndInstall"},
    });
    console
        .send_ok(
            Method::PATCH,
            &format!("{path}/profiles?resolveNotification=true"),
            Some(newer),
        )
        .await;
    console
        .wait_until("canBeApplied", async |console| {
            console.get(&path).await["status"]["spcApply"]["canBeApplied"] == true
        })
        .await;
    assert_eq!(
        console.get(&path).await["status"]["repave"]["state"],
        "Pending"
    );
    let why = console.get(&format!("{path}/repave/status")).await;
    assert!(why["spec"]["reasons"][0]["message"].is_string());
    console
        .send_ok(Method::PATCH, &format!("{path}/repave/approve"), None)
        .await;
    assert_eq!(
        console.get(&path).await["status"]["repave"]["state"],
        "Approved"
    );

    let backup = json!({
        "backupLocationUid": console.testbed.palette().backup_location_uid(), "backupPrefix": "p", "durationInHours": 24, "includeAllDisks": true,
        "namespaces": null, "schedule": {"scheduledRunTime": "0 2 * * *"},
    });
    console
        .send_ok(
            Method::POST,
            &format!("{path}/features/backup"),
            Some(backup),
        )
        .await;
    let scans = json!({"kubeBench": {"schedule": {"scheduledRunTime": "0 3 * * *"}}, "sonobuoy": {"schedule": {"scheduledRunTime": ""}}});
    console
        .send_ok(
            Method::POST,
            &format!("{path}/features/complianceScan"),
            Some(scans),
        )
        .await;
    for (method, what, body) in [
        (
            Method::PATCH,
            "clusterConfig/hostCluster",
            json!({"hostClusterConfig": {"isHostCluster": false}}),
        ),
        (
            Method::POST,
            "upgrade/settings",
            json!({"spectroComponents": "lock"}),
        ),
        (
            Method::PATCH,
            "clusterConfig/clusterMetaAttribute",
            json!({"clusterMetaAttribute": "a"}),
        ),
        (
            Method::PUT,
            "location",
            json!({"location": {"countryCode": "CH", "geoLoc": {"latitude": 47, "longitude": 8}}}),
        ),
        (
            Method::PATCH,
            "clusterConfig/timezone",
            json!({"timezone": "Europe/Zurich"}),
        ),
    ] {
        console
            .send_ok(method, &format!("{path}/{what}"), Some(body))
            .await;
    }
    console
        .send_ok(Method::PATCH, &format!("{path}/k8certificates/renew"), None)
        .await;
    console.refresh_like_terraform(&cluster).await;
    let read = console.get(&path).await;
    assert_eq!(
        read["metadata"]["annotations"]["spectroComponentsUpgradeForbidden"],
        "true"
    );
    assert_eq!(read["metadata"]["labels"]["gpu"], "spectro__tag");
    assert_eq!(read["spec"]["clusterConfig"]["timezone"], "Europe/Zurich");
    assert_eq!(read["status"]["location"]["countryCode"], "CH");
    let patching = &read["spec"]["clusterConfig"]["machineManagementConfig"]["osPatchConfig"];
    assert_eq!(patching["schedule"], "0 1 * * *");

    console.send_ok(Method::DELETE, &path, None).await;
    console
        .wait_until("gone", async |console| {
            let state = console.get(&path).await["status"]["state"].clone();
            assert!(state == "Deleting" || state == "Deleted", "{state}");
            state == "Deleted"
        })
        .await;
    console
        .send_ok(
            Method::DELETE,
            &format!("/v1/cloudaccounts/maas/{account}"),
            None,
        )
        .await;
    assert_eq!(console.testbed.leftovers(), []);
}

#[tokio::test]
async fn terraform_manages_project_and_tenant_accounts() {
    let mut console = PaletteClient::start(1.0).await;
    console.look_up_project().await;
    let project = console.project.clone();
    for (scope, header) in [("project", project), ("tenant", None)] {
        console.project = header;
        let account = console.create_account_like_terraform().await;
        let path = format!("/v1/cloudaccounts/maas/{account}");
        let read = console.get(&path).await;
        assert!(read["spec"]["apiEndpoint"].is_string());
        let gateway = &read["metadata"]["annotations"]["overlordUid"];
        assert_eq!(*gateway, console.testbed.palette_gateway_uid());
        let mut changed = json!({
            "metadata": with_zero_timestamps(json!({"name": "tf2", "uid": account, "annotations": {"overlordUid": gateway}})),
            "spec": {"apiEndpoint": console.testbed.maas_url(), "apiKey": console.testbed.maas_api_key(), "preferredSubnets": null},
        });
        console
            .send_ok(Method::PUT, &path, Some(changed.clone()))
            .await;
        changed["spec"]["apiKey"] = json!("a:b:c");
        console
            .send_expecting_error(Method::PUT, &path, Some(changed))
            .await;
        let all = console.get("/v1/cloudaccounts/maas?limit=0").await;
        let all = all["items"].as_array().expect("items");
        assert!(all.iter().any(|it| it["metadata"]["name"] == "tf2"));
        let summary = console.get("/v1/cloudaccounts/summary").await;
        let own = summary["items"].as_array().expect("items");
        let own = own
            .iter()
            .find(|it| it["metadata"]["uid"] == account.as_str())
            .expect("account");
        assert_eq!(own["metadata"]["annotations"]["scope"], scope);
        console.send_ok(Method::DELETE, &path, None).await;
        assert_eq!(
            console
                .send_expecting_error(Method::GET, &path, None)
                .await
                .0,
            404
        );
    }
}

#[tokio::test]
async fn terraform_looks_up_a_gateway_and_manages_its_addresses() {
    let mut console = PaletteClient::start(1.0).await;
    console.look_up_project().await;
    let gateways = console.get("/v1/overlords").await;
    assert_eq!(gateways["items"][0]["metadata"]["name"], "maas-gateway");
    let gateway = gateways["items"][0]["metadata"]["uid"]
        .as_str()
        .expect("uid");
    console.project = None;
    let path = format!("/v1/overlords/vsphere/{gateway}/pools");
    let body = |end: &str| {
        let pool = json!({"gateway": "10.9.0.1", "prefix": 24, "start": "10.9.0.10", "end": end, "nameserver": {"addresses": ["10.9.0.2"], "search": null}});
        Some(
            json!({"metadata": with_zero_timestamps(json!({"name": "p"})), "spec": {"pool": pool, "restrictToSingleCluster": false}}),
        )
    };
    let pool = response_uid(
        &console
            .send_ok(Method::POST, &path, body("10.9.0.20"))
            .await,
    );
    console
        .send_ok(Method::PUT, &format!("{path}/{pool}"), body("10.9.0.30"))
        .await;
    let all = console.get(&path).await;
    assert_eq!(all["items"][0]["metadata"]["uid"], pool.as_str());
    assert_eq!(all["items"][0]["spec"]["pool"]["end"], "10.9.0.30");
    console
        .send_ok(Method::DELETE, &format!("{path}/{pool}"), None)
        .await;
}

/// Covers the lookups of the provider's data sources and imports: `GetCommonRegistryOci`, `toRegistryEcr`, the
/// `spectrocloud_pack` example, and the `spectrocloud_role` names.
#[tokio::test]
async fn terraform_finds_registries_packs_and_roles() {
    let mut console = PaletteClient::start(1.0).await;
    let packs = console.get("/v1/packs?filters=spec.layer%3Dcni").await;
    let versions = |packs: &Value| {
        let items = packs["items"].as_array().unwrap().iter();
        let versions = items.map(|pack| pack["spec"]["version"].as_str().unwrap().to_owned());
        versions.collect::<Vec<_>>()
    };
    let all = versions(&packs);
    let newer = console
        .get("/v1/packs?filters=spec.layer%3DcniANDspec.version%3E3.26.9")
        .await;
    let newer = versions(&newer);
    assert!(
        !newer.is_empty() && newer.len() < all.len(),
        "{all:?}: {newer:?}"
    );

    console.project = None;
    let registry = json!({
        "metadata": {"name": "harbor"},
        "spec": {"endpoint": "https://harbor.example", "providerType": "helm", "auth": {"type": "noAuth"}},
    });
    let path = "/v1/registries/oci/basic?skipPackSync=true";
    let created = console.send_ok(Method::POST, path, Some(registry)).await;
    let uid = created["uid"].as_str().unwrap();
    let basic = console
        .get(&format!("/v1/registries/oci/{uid}/basic"))
        .await;
    assert_eq!(basic["status"]["syncStatus"]["isSyncSupported"], false);
    let as_ecr = format!("/v1/registries/oci/{uid}/ecr");
    assert_eq!(
        console
            .send_expecting_error(Method::GET, &as_ecr, None)
            .await
            .0,
        404
    );
    let roles = console.get("/v1/roles?limit=200").await.to_string();
    for name in [
        "Tenant Viewer",
        "Tenant Team Admin",
        "Cluster Editor",
        "Cloud Account Viewer",
        "Resource Cluster Admin",
    ] {
        assert!(roles.contains(&format!("\"{name}\"")), "{name}");
    }
    // `spectrocloud_permission` looks up permissions by display name.
    let permissions = console.get("/v1/permissions?scope=tenant").await;
    let permissions = permissions.as_array().expect("a list").iter();
    let names: Vec<&Value> = permissions.map(|it| &it["name"]).collect();
    for name in ["User", "Team", "Role", "Cluster Profile"] {
        assert!(names.contains(&&json!(name)), "{name}: {names:?}");
    }
}

/// The provider looks up a chart's UID in its registry (`resolvePackUID` in `resource_cluster_profile.go`,
/// `dataSourcePackRead`). It sends no UID for an unsynced registry, such as a protected registry
/// (docs.spectrocloud.com/registries-and-packs/helm-charts).
#[tokio::test]
async fn terraform_uses_charts_from_an_added_registry() {
    let mut console = PaletteClient::start(1.0).await;
    let project = console.project.take();
    let mut registries = Vec::new();
    for (name, is_private) in [("open", false), ("protected", true)] {
        let registry = json!({
            "metadata": {"name": name},
            "spec": {"name": name, "endpoint": "https://charts.example", "isPrivate": is_private, "auth": {"type": "noAuth"}},
        });
        let path = "/v1/registries/helm";
        let registry = response_uid(&console.send_ok(Method::POST, path, Some(registry)).await);
        let status = console.get(&format!("{path}/{registry}/sync/status")).await;
        assert_eq!(status["isSyncSupported"], !is_private);
        registries.push(registry);
    }
    console.project = project;
    let (open, protected) = (&registries[0], &registries[1]);
    let versions = format!("/v1/packs/redis/registries/{open}?cloudType=all");
    let (status, _, message) = console
        .send_expecting_error(Method::GET, &versions, None)
        .await;
    assert_eq!(status, 404);
    assert!(message.contains("/_testbed/palette"), "{message}");

    let packs = [(
        "redis".to_owned(),
        vec!["19.10.0".to_owned(), "19.9.1".to_owned()],
    )];
    console.testbed.palette().set_packs(packs.into());
    let found = console.get(&versions).await;
    assert_eq!(found["registryUid"], open.as_str());
    let pack = found["tags"][0].clone();
    assert_eq!(pack["version"], "19.9.1");
    let named =
        "/v1/packs?filters=spec.name%3DredisANDspec.version%3D19.9.1ANDspec.cloudTypes_in_maas,all";
    let named = console.get(named).await;
    assert_eq!(named["items"][0]["metadata"]["uid"], pack["packUid"]);
    assert_eq!(named["items"].as_array().map(Vec::len), Some(1));
    let search = json!({"filter": {"name": {"eq": "redis"}, "type": ["helm"], "environment": ["maas"], "registryUid": [open]}});
    let search = console
        .send_ok(Method::POST, "/v1/packs/search", Some(search))
        .await;
    let latest = &search["items"][0]["spec"]["registries"][0];
    assert_eq!(latest["latestVersion"], "19.10.0");

    let profile = |name: &str, tag: &str, uid: &Value, registry: &str| {
        let pack = json!({"name": name, "tag": tag, "uid": uid, "registryUid": registry, "type": "helm", "values": "", "manifests": []});
        let template = json!({"type": "add-on", "cloudType": "all", "packs": [pack]});
        Some(
            json!({"metadata": {"name": format!("add-{name}-{tag}")}, "spec": {"version": "1.0.0", "template": template}}),
        )
    };
    let path = "/v1/clusterprofiles?publish=true";
    let made = profile("redis", "19.9.1", &pack["packUid"], open);
    let made = response_uid(&console.send_ok(Method::POST, path, made).await);
    let made = console.get(&format!("/v1/clusterprofiles/{made}")).await;
    let layer = &made["spec"]["published"]["packs"][0];
    assert_eq!(
        (&layer["type"], &layer["registryUid"]),
        (&json!("helm"), &json!(open))
    );
    let private = profile("in-house", "0.1.0", &json!(""), protected);
    let private = response_uid(&console.send_ok(Method::POST, path, private).await);
    // The next plan is empty only if the pack leads back to its registry (`GetPackRegistry`).
    let private = console.get(&format!("/v1/clusterprofiles/{private}")).await;
    let pack = &private["spec"]["published"]["packs"][0]["packUid"];
    let pack = pack.as_str().expect("uid");
    let pack = console.get(&format!("/v1/packs/{pack}")).await;
    assert_eq!(pack["registryUid"], protected.as_str());
    let wrong = profile("redis", "1.0.0", &json!(""), open);
    let (_, code, _) = console
        .send_expecting_error(Method::POST, path, wrong)
        .await;
    assert_eq!(code, "InvalidPackVersion");
}

/// A profile can have a pack twice: the second one is named `another--nginx` (`data_source_pack.go`).
#[tokio::test]
async fn terraform_adds_the_same_pack_twice() {
    let console = PaletteClient::start(1.0).await;
    let pack = |name: &str| json!({"name": name, "tag": "1.13.1", "type": "spectro", "values": ""});
    let template = json!({"type": "add-on", "cloudType": "all", "packs": [pack("nginx"), pack("another--nginx")]});
    let profile =
        json!({"metadata": {"name": "two"}, "spec": {"version": "1.0.0", "template": template}});
    console
        .send_ok(
            Method::POST,
            "/v1/clusterprofiles?publish=true",
            Some(profile),
        )
        .await;
}

/// `spectrocloud_sso` (`resource_sso.go`) reads back its settings, and keeps its own secret if the response masks it.
/// Destroying it disables both SSO methods.
#[tokio::test]
async fn terraform_sets_up_single_sign_on() {
    let mut console = PaletteClient::start(1.0).await;
    let tenant = console.get("/v1/users/info").await["tenantUid"].clone();
    let tenant = format!("/v1/tenants/{}", tenant.as_str().expect("uid"));
    console.project = None;
    let oidc = format!("{tenant}/oidc/config");
    let mut config = console.get(&oidc).await;
    assert_eq!(config["isSsoEnabled"], false);
    assert!(config["issuerTls"].is_object() && config["requiredClaims"].is_object());
    config["isSsoEnabled"] = json!(true);
    config["clientSecret"] = json!("secret");
    config["scopes"] = json!(["openid", "email"]);
    for scopes in [json!(["openid", "email"]), json!(["openid"])] {
        config["scopes"] = scopes.clone();
        console
            .send_ok(Method::POST, &oidc, Some(config.clone()))
            .await;
        let read = console.get(&oidc).await;
        assert_eq!(
            (&read["isSsoEnabled"], &read["scopes"]),
            (&json!(true), &scopes)
        );
        assert_eq!(read["clientSecret"], "********");
    }
    let attribute = json!({"name": "Email", "mappedAttribute": "Email", "attributeValue": "[EMAIL_OF_USER]", "nameFormat": ""});
    for (part, body) in [
        (
            "saml/config",
            json!({"identityProvider": "Okta", "isSsoEnabled": true, "attributes": [attribute]}),
        ),
        ("domains", json!({"domains": ["a.example", "b.example"]})),
        (
            "sso/auth/providers",
            json!({"isEnabled": true, "ssoLogins": ["github", "google"]}),
        ),
    ] {
        let path = format!("{tenant}/{part}");
        console.get(&path).await;
        console
            .send_ok(Method::POST, &path, Some(body.clone()))
            .await;
        let read = console.get(&path).await;
        for (name, value) in body.as_object().expect("object") {
            assert_eq!(read[name], *value, "{part}");
        }
    }
}

/// `spectrocloud_registration_token` (`resource_registration_token.go`) creates a token, immediately reads it from the
/// list, and then activates it.
#[tokio::test]
async fn terraform_creates_edge_registration_tokens() {
    let mut console = PaletteClient::start(1.0).await;
    let project = console.project.take();
    let body = |days: &str| {
        let metadata = with_zero_timestamps(
            json!({"name": "hosts", "annotations": {"description": "rack 1"}}),
        );
        Some(json!({"metadata": metadata, "spec": {"defaultProjectUid": project, "expiry": days}}))
    };
    let path = "/v1/edgehosts/tokens";
    let created = body("2030-01-02T00:00:00.000Z");
    let token = response_uid(&console.send_ok(Method::POST, path, created).await);
    let listed = console.get(path).await["items"][0].clone();
    assert_eq!(listed["status"]["isActive"], true);
    let one = format!("{path}/{token}");
    for is_active in [false, true] {
        let state = json!({"isActive": is_active});
        console
            .send_ok(Method::PUT, &format!("{one}/state"), Some(state))
            .await;
        assert_eq!(console.get(&one).await["status"]["isActive"], is_active);
    }
    let later = body("2031-01-02T00:00:00.000Z");
    console.send_ok(Method::PUT, &one, later).await;
    let read = console.get(&one).await;
    assert_eq!(read["spec"]["token"], listed["spec"]["token"]);
    assert_eq!(read["spec"]["expiry"], "2031-01-02T00:00:00.000Z");
    assert_eq!(read["spec"]["defaultProject"]["name"], "Default");
    console.send_ok(Method::DELETE, &one, None).await;
}

/// `spectrocloud_appliance` (`resource_appliance.go`) registers hosts under client-chosen UIDs.
/// `spectrocloud_cluster_edge_native` (`resource_cluster_edge_native.go`) lists those UIDs in a cluster.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn terraform_creates_an_edge_cluster() {
    let mut console = PaletteClient::start(CLOCK_SPEED).await;
    console.look_up_project().await;
    for host in ["edge-1", "edge-2", "edge-3"] {
        let metadata = json!({"name": host, "uid": host, "labels": {"rack": "one"}});
        let body = json!({"metadata": metadata, "spec": {"archType": "amd64"}});
        let created = console
            .send_ok(Method::POST, "/v1/edgehosts", Some(body))
            .await;
        assert_eq!(response_uid(&created), host);
        let path = format!("/v1/edgehosts/{host}");
        let meta = json!({"metadata": {"name": host, "uid": host, "labels": {"rack": "two"}}});
        console
            .send_ok(Method::PUT, &format!("{path}/meta"), Some(meta))
            .await;
        let shell = json!({"remoteSsh": "enabled", "remoteSshTempUser": "disabled"});
        console
            .send_ok(Method::PATCH, &format!("{path}/tunnelConfig"), Some(shell))
            .await;
        console
            .wait_until("ready_healthy", async |console| {
                let host = console.get(&path).await;
                assert_eq!(host["metadata"]["labels"], json!({"rack": "two"}));
                assert_eq!(host["spec"]["tunnelConfig"]["remoteSsh"], "enabled");
                let status = &host["status"];
                status["state"] == "ready" && status["health"]["state"] == "healthy"
            })
            .await;
    }
    let filter = |value: &str| {
        let condition = json!({"string": {"match": {"conjunction": "or", "values": [value]}, "operator": "eq"}});
        let filters = json!([{"property": "name", "type": "string", "condition": condition}]);
        let groups = json!([{"conjunction": "and", "filters": filters}]);
        Some(json!({"filter": {"conjunction": "and", "filterGroups": groups}}))
    };
    let search = "/v1/dashboard/edgehosts/search";
    let found = console
        .send_ok(Method::POST, search, filter("edge-2"))
        .await;
    assert_eq!(found["items"].as_array().map(Vec::len), Some(1));

    let packs = [
        ("edge-native-byoi", "2.1.0"),
        ("edge-k3s", "1.32.8"),
        ("cni-calico", "3.30.2"),
    ];
    let packs =
        packs.map(|(name, tag)| json!({"name": name, "tag": tag, "type": "spectro", "values": ""}));
    let template = json!({"type": "cluster", "cloudType": "edge-native", "packs": packs});
    let profile =
        json!({"metadata": {"name": "edge"}, "spec": {"version": "1.0.0", "template": template}});
    let path = "/v1/clusterprofiles?publish=true";
    let profile = response_uid(&console.send_ok(Method::POST, path, Some(profile)).await);
    let pool = |name: &str, hosts: &[&str]| {
        let mut pool = pool_body(name, 1, name == "cp");
        pool["poolConfig"]["size"] = json!(hosts.len());
        let nic = json!({"ip": "", "gateway": "", "nicName": "", "subnet": ""});
        let hosts = hosts
            .iter()
            .map(|host| json!({"hostUid": host, "hostName": "", "nic": nic}));
        pool["cloudConfig"] = json!({"edgeHosts": hosts.collect::<Vec<_>>()});
        pool
    };
    let body = json!({
        "metadata": with_zero_timestamps(json!({"name": "shop"})),
        "spec": {
            "cloudConfig": {"controlPlaneEndpoint": {"host": "10.30.0.250", "type": "VIP"}, "sshKeys": null, "overlayNetworkConfiguration": {"enable": false}},
            "machinepoolconfig": [pool("cp", &["edge-1"]), pool("w", &["edge-2"])],
            "policies": {}, "profiles": [{"packValues": [], "uid": profile, "variables": []}],
        },
    });
    let mut wrong = body.clone();
    wrong["spec"]["machinepoolconfig"][1] = pool("w", &["edge-1"]);
    let path = "/v1/spectroclusters/edge-native";
    console
        .send_expecting_error(Method::POST, path, Some(wrong))
        .await;
    let cluster = response_uid(&console.send_ok(Method::POST, path, Some(body)).await);
    console.wait_like_terraform(&cluster).await;
    let path = format!("/v1/spectroclusters/{cluster}");
    let read = console.get(&path).await;
    assert_eq!(read["spec"]["cloudType"], "edge-native");
    assert_eq!(read["status"]["apiEndpoints"][0]["host"], "10.30.0.250");
    let config = read["spec"]["cloudConfigRef"]["uid"].as_str().expect("uid");
    let config = format!("/v1/cloudconfigs/edge-native/{config}");
    let pools = console.get(&config).await["spec"]["machinePoolConfig"].clone();
    assert_eq!(pools[1]["hosts"][0]["hostUid"], "edge-2");
    let host = console.get("/v1/edgehosts/edge-2").await;
    assert_eq!(host["status"]["inUseClusters"][0]["name"], "shop");
    let (_, code, _) = console
        .send_expecting_error(Method::DELETE, "/v1/edgehosts/edge-2", None)
        .await;
    assert_eq!(code, "DeletionResourceInUseError");

    // Another host takes the place of the worker.
    let other = Some(pool("w", &["edge-3"]));
    let workers = format!("{config}/machinePools/w");
    console.send_ok(Method::PUT, &workers, other).await;
    let workers = format!("{workers}/machines");
    console
        .wait_until("the other host", async |console| {
            let machines = console.get(&workers).await["items"].clone();
            let hosts = machines.as_array().expect("machines").iter();
            let hosts: Vec<&Value> = hosts.map(|it| &it["spec"]["edgeHostUid"]).collect();
            hosts == ["edge-3"] && machines[0]["status"]["instanceState"] == "Running"
        })
        .await;
    console.send_ok(Method::DELETE, &path, None).await;
    console
        .wait_until("gone", async |console| {
            console.cluster_state(&cluster).await == "Deleted"
        })
        .await;
    for host in ["edge-1", "edge-2", "edge-3"] {
        let path = format!("/v1/edgehosts/{host}");
        console.send_ok(Method::DELETE, &path, None).await;
    }
}

/// The next plan is empty only if responses contain nothing extra. `flattenUserWorkspaceRoleMapping` in
/// `resource_user.go` reads every workspace, and `profileVariablesMapFromAPI` in `common_cluster_profile.go` reads
/// every value.
#[tokio::test]
async fn terraform_reads_back_only_the_values_it_set() {
    let mut console = PaletteClient::start(1.0).await;
    let variable = |name: &str| json!({"name": name, "displayName": name, "defaultValue": "here"});
    let pack = json!({"name": "nginx", "tag": "1.13.1", "type": "spectro", "values": ""});
    let spec = json!({
        "version": "1.0.0", "template": {"type": "add-on", "cloudType": "all", "packs": [pack]}, "variables": [variable("site"), variable("rack")],
    });
    let profile = Some(json!({"metadata": {"name": "web"}, "spec": spec}));
    let path = "/v1/clusterprofiles?publish=true";
    let profile = response_uid(&console.send_ok(Method::POST, path, profile).await);
    let account = console.create_account().await;
    let mut body = console.cluster_body("shop", &account, 1, 0);
    let add_on = json!({"uid": profile, "variables": [{"name": "site", "value": "north"}]});
    body["spec"]["profiles"] = json!([{"uid": console.profile_version_uid("1.0.0")}, add_on]);
    let path = "/v1/spectroclusters/maas";
    let cluster = response_uid(&console.send_ok(Method::POST, path, Some(body)).await);
    let path = format!("/v1/spectroclusters/{cluster}/variables");
    let read = console.get(&path).await[1]["variables"].clone();
    assert_eq!(
        (&read[0]["value"], &read[1]["value"]),
        (&json!("north"), &json!(""))
    );
    assert_eq!(read[1]["defaultValue"], "here");

    let workspace = json!({"metadata": {"name": "team-a"}, "spec": {"clusterRefs": [], "clusterNamespaces": [], "clusterRbacs": []}});
    let workspace = response_uid(
        &console
            .send_ok(Method::POST, "/v1/workspaces", Some(workspace))
            .await,
    );
    console.project = None;
    let user = json!({"spec": {"emailId": "ada@example.com", "firstName": "Ada", "lastName": "L"}});
    let user = response_uid(&console.send_ok(Method::POST, "/v1/users", Some(user)).await);
    let path = format!("/v1/workspaces/users/{user}/roles");
    assert_eq!(console.get(&path).await["projects"], json!([]));
    let role = console.get("/v1/roles?limit=1").await["items"][0]["metadata"]["uid"].clone();
    let given = json!({"workspaces": [{"uid": workspace, "roles": [role]}]});
    console.send_ok(Method::PUT, &path, Some(given)).await;
    let read = console.get(&path).await["projects"].clone();
    assert_eq!(read[0]["workspaces"][0]["uid"], workspace.as_str());
}

/// `spectrocloud_virtual_machine` (`resource_kubevirt_virtual_machine.go`) and `spectrocloud_datavolume`
/// (`resource_kubevirt_datavolume.go`). The provider detects a deleted VM by the exact error message
/// (`cluster_common_virtual_machine.go`).
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn terraform_runs_virtual_machines_in_a_cluster() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let cluster = console.create_healthy_cluster("vms", 1, 0).await;
    let path = format!("/v1/spectroclusters/{cluster}/vms");
    let template = json!({"spec": {"domain": {"devices": {"disks": []}}, "volumes": []}});
    let body = json!({"metadata": {"name": "web", "namespace": "shop"}, "spec": {"running": true, "template": template}});
    let create = format!("{path}?namespace=shop");
    let created = console.send_ok(Method::POST, &create, Some(body)).await;
    assert_eq!(created["status"]["printableStatus"], "Running");
    let one = |action: &str| format!("{path}/web{action}?namespace=shop");
    for (action, state) in [
        ("stop", "Stopped"),
        ("start", "Running"),
        ("pause", "Paused"),
    ] {
        let path = one(&format!("/{action}"));
        console.send_ok(Method::PUT, &path, None).await;
        let read = console.get(&one("")).await;
        assert_eq!(read["status"]["printableStatus"], state);
    }
    let disk = json!({"name": "data", "disk": {"bus": "scsi"}});
    let source = json!({"dataVolume": {"name": "data", "hotpluggable": true}});
    let volume = json!({
        "persist": true, "addVolumeOptions": {"name": "data", "disk": disk, "volumeSource": source},
        "dataVolumeTemplate": {"metadata": {"name": "data", "namespace": "shop"}, "spec": {}},
    });
    console
        .send_ok(Method::PUT, &one("/addVolume"), Some(volume))
        .await;
    let read = console.get(&one("")).await;
    assert_eq!(
        read["spec"]["template"]["spec"]["volumes"][0]["name"],
        "data"
    );
    let volume = json!({"persist": true, "removeVolumeOptions": {"name": "data"}});
    console
        .send_ok(Method::PUT, &one("/removeVolume"), Some(volume))
        .await;
    let read = console.get(&one("")).await;
    assert_eq!(read["spec"]["template"]["spec"]["volumes"], json!([]));
    console.send_ok(Method::DELETE, &one(""), None).await;
    let (status, _, message) = console
        .send_expecting_error(Method::GET, &one(""), None)
        .await;
    assert_eq!(status, 500);
    assert!(
        message.contains("Failed to get virtual machine 'web'"),
        "{message}"
    );
}

/// `spectrocloud_application_profile` (`resource_application_profile.go`) reads the profile, its tiers, and the content
/// of each manifest.
#[tokio::test]
async fn terraform_manages_application_profiles() {
    let console = PaletteClient::start(1.0).await;
    let tier = |name: &str, order: u32| {
        let manifest = json!({"name": "a", "content": format!("kind: {name}")});
        json!({"name": name, "type": "manifest", "installOrder": order, "manifests": [manifest], "properties": [], "values": ""})
    };
    let template = json!({"appTiers": [tier("web", 0)]});
    let body =
        json!({"metadata": {"name": "shop"}, "spec": {"version": "1.0.0", "template": template}});
    let path = "/v1/appProfiles";
    let profile = response_uid(&console.send_ok(Method::POST, path, Some(body)).await);
    let path = format!("{path}/{profile}");
    let tiers = format!("{path}/tiers");
    let store = response_uid(
        &console
            .send_ok(Method::POST, &tiers, Some(tier("store", 1)))
            .await,
    );
    let changed = json!({"name": "store", "installOrder": 5, "manifests": [{"name": "b", "content": "kind: Job"}]});
    let one = format!("{tiers}/{store}");
    console.send_ok(Method::PUT, &one, Some(changed)).await;
    assert_eq!(
        console.get(&path).await["spec"]["template"]["appTiers"][0]["name"],
        "web"
    );
    let read = console.get(&tiers).await["spec"]["appTiers"][1]["spec"].clone();
    assert_eq!(read["installOrder"], 5);
    let manifest = read["manifests"][0]["uid"]
        .as_str()
        .expect("uid")
        .to_owned();
    let manifest = console.get(&format!("{one}/manifests/{manifest}")).await;
    assert_eq!(manifest["spec"]["published"]["content"], "kind: Job");
    let search = "/v1/dashboard/appProfiles?limit=0";
    let found = console.send_ok(Method::POST, search, None).await;
    let version = &found["appProfiles"][0]["spec"]["versions"][0];
    assert_eq!(version["uid"], profile.as_str());
    console.send_ok(Method::DELETE, &one, None).await;
    let left = console.get(&tiers).await["spec"]["appTiers"].clone();
    assert_eq!(left.as_array().map(Vec::len), Some(1));
    console.send_ok(Method::DELETE, &path, None).await;
}

/// `spectrocloud_virtual_cluster` (`resource_cluster_virtual.go`) and `spectrocloud_application`
/// (`resource_application.go`), which waits until all tiers are ready.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn terraform_deploys_an_application_in_a_virtual_cluster() {
    let console = PaletteClient::start(CLOCK_SPEED).await;
    let host = console.create_healthy_cluster("host", 1, 0).await;
    let size = json!({"maxCPU": 6, "maxMemInMiB": 6000, "maxStorageGiB": 0, "minCPU": 0, "minMemInMiB": 0, "minStorageGiB": 0});
    let places =
        json!({"hostCluster": {"uid": host}, "clusterGroup": {"uid": ""}, "isHostCluster": false});
    let body = json!({
        "metadata": with_zero_timestamps(json!({"name": "inner"})),
        "spec": {
            "clusterConfig": {"hostClusterConfig": places}, "cloudConfig": {"kubernetesVersion": ""}, "profiles": [],
            "machinepoolconfig": [{"cloudConfig": {"instanceType": size}}],
        },
    });
    let path = "/v1/spectroclusters/virtual";
    let inner = response_uid(&console.send_ok(Method::POST, path, Some(body)).await);
    console.wait_like_terraform(&inner).await;
    let config = console.config_uid(&inner).await;
    let config = format!("/v1/cloudconfigs/virtual/{config}");
    let read = console.get(&config).await["spec"].clone();
    assert_eq!(read["hostClusterUid"], host.as_str());
    assert_eq!(read["machinePoolConfig"][0]["instanceType"]["maxCPU"], 6);

    let tier = json!({"name": "web", "type": "manifest", "manifests": [], "properties": []});
    let profile = json!({"metadata": {"name": "shop"}, "spec": {"version": "1.0.0", "template": {"appTiers": [tier]}}});
    let profile = response_uid(
        &console
            .send_ok(Method::POST, "/v1/appProfiles", Some(profile))
            .await,
    );
    let target = json!({"targetSpec": {"clusterUid": inner}});
    let body = json!({"metadata": {"name": "shop"}, "spec": {"config": target, "profile": {"appProfileUid": profile}}});
    let path = "/v1/appDeployments";
    let path = format!(
        "{path}/{}",
        response_uid(&console.send_ok(Method::POST, path, Some(body)).await)
    );
    let read = console.get(&path).await;
    assert_eq!(
        read["spec"]["config"]["target"]["clusterRef"]["name"],
        "inner"
    );
    assert_eq!(read["status"]["state"], "Deployed");
    assert_eq!(read["status"]["appTiers"][0]["condition"]["type"], "Ready");
    console.send_ok(Method::DELETE, &path, None).await;
    let path = format!("/v1/spectroclusters/{inner}");
    console.send_ok(Method::DELETE, &path, None).await;
    console
        .wait_until("gone", async |console| {
            console.cluster_state(&inner).await == "Deleted"
        })
        .await;
}

/// `spectrocloud_privatecloudgateway_dns_map` (`resource_pcg_dns_map.go`) and its data source, which asks for the maps
/// of one gateway.
#[tokio::test]
async fn terraform_maps_a_search_domain_to_a_network_of_a_gateway() {
    let mut console = PaletteClient::start(CLOCK_SPEED).await;
    console.project = None;
    let gateway = console.testbed.palette_gateway_uid().clone();
    let map = |domain: &str, gateway: &str| {
        let spec = json!({"datacenter": "dc", "dnsName": domain, "network": "vlan-10", "privateGatewayUid": gateway});
        json!({"metadata": with_zero_timestamps(json!({"name": domain})), "spec": spec})
    };
    let path = "/v1/users/assets/vsphere/dnsMappings";
    let body = map("lab.example.com", &gateway);
    let one = response_uid(&console.send_ok(Method::POST, path, Some(body)).await);
    let filter = |of: &str| format!("{path}?filters=spec.privateGatewayUid%3D{of}");
    let found = console.get(&filter(&gateway)).await;
    assert_eq!(found["items"][0]["spec"]["dnsName"], "lab.example.com");
    assert_eq!(console.get(&filter("another")).await["items"], json!([]));
    let (one, body) = (format!("{path}/{one}"), map("dev.example.com", &gateway));
    console.send_ok(Method::PUT, &one, Some(body)).await;
    assert_eq!(
        console.get(&one).await["spec"]["dnsName"],
        "dev.example.com"
    );
    let nowhere = Some(map("lab.example.com", "another"));
    assert_eq!(
        console
            .send_expecting_error(Method::POST, path, nowhere)
            .await
            .0,
        404
    );
    console.send_ok(Method::DELETE, &one, None).await;
}
