//! Permissions, session expiry and tenant resources.

use std::time::Duration;

use super::console::PaletteClient;
use reqwest::Method;
use serde_json::{Value, json};
use testbed::palette::Palette;

fn expect_string(value: &Value) -> String {
    value.as_str().expect("text").to_owned()
}

#[tokio::test]
async fn session_can_be_refreshed_until_it_expires() {
    let mut console = PaletteClient::start(1.0).await;
    let user = console.testbed.describe()["palette"]["users"][0].clone();
    console.api_key = None;
    let login = |password: &Value| {
        Some(json!({"emailId": user["email"], "password": password, "org": "testbed"}))
    };
    console
        .send_expecting_error(
            Method::POST,
            "/v1/auth/authenticate",
            login(&json!("wrong")),
        )
        .await;
    console
        .send_expecting_error(Method::GET, "/v1/users/info", None)
        .await;
    let url = format!("{}/v1/mgmt/app/version", console.testbed.palette_url());
    let version: Value = reqwest::get(url)
        .await
        .expect("answer")
        .json()
        .await
        .expect("JSON");
    assert!(version["version"]["installedVersion"].is_string());
    let first = console
        .send_ok(
            Method::POST,
            "/v1/auth/authenticate?setCookie=false",
            login(&user["password"]),
        )
        .await;
    let first = expect_string(&first["Authorization"]);
    assert_eq!(first.split('.').count(), 3, "a JWT");
    console.token = Some(first.clone());
    console.get("/v1/users/info").await;
    let second = expect_string(
        &console
            .get(&format!("/v1/auth/refresh/{first}?setCookie=false"))
            .await["Authorization"],
    );
    assert_ne!(first, second);
    console.testbed.palette().end_sessions();
    let (status, code, _) = console
        .send_expecting_error(Method::GET, "/v1/users/info", None)
        .await;
    assert_eq!((status, code.as_str()), (401, "UnAuthorizedAccess"));
    console
        .send_expecting_error(Method::GET, &format!("/v1/auth/refresh/{second}"), None)
        .await;

    console
        .testbed
        .palette()
        .set_session_lifetime(Some(Duration::from_secs(1)));
    let short = console
        .send_ok(
            Method::POST,
            "/v1/auth/authenticate",
            login(&user["password"]),
        )
        .await;
    console.token = Some(expect_string(&short["Authorization"]));
    tokio::time::sleep(Duration::from_millis(1100)).await;
    console
        .send_expecting_error(Method::GET, "/v1/users/info", None)
        .await;
}

#[tokio::test]
async fn role_determines_api_key_permissions() {
    let mut console = PaletteClient::start(1.0).await;
    let account = console.create_account().await;
    let users = console.testbed.describe()["palette"]["users"].clone();
    let viewer = users
        .as_array()
        .expect("users")
        .iter()
        .find(|it| it["role"] == "Project Viewer")
        .expect("viewer");
    let admin = console.api_key.replace(expect_string(&viewer["api_key"]));
    console.get("/v1/cloudaccounts/maas").await;
    console.get("/v1/dashboard/projects/metadata").await;
    console.get("/v1/overlords").await;
    let body = console.cluster_body("c1", &account, 1, 1);
    let (status, code, message) = console
        .send_expecting_error(Method::POST, "/v1/spectroclusters/maas", Some(body))
        .await;
    assert_eq!((status, code.as_str()), (403, "AccessDenied"));
    assert!(message.contains("cluster.create"), "{message}");
    let me = expect_string(&console.get("/v1/users/info").await["userUid"]);

    // The viewer cannot access another project without a role in it.
    console.api_key.clone_from(&admin);
    let home = console.project.take();
    let project =
        json!({"metadata": {"name": "lab"}, "spec": {"logoUid": "", "teams": [], "users": []}});
    let project = expect_string(
        &console
            .send_ok(Method::POST, "/v1/projects", Some(project))
            .await["uid"],
    );
    console.project = Some(project.clone());
    console.api_key = Some(expect_string(&viewer["api_key"]));
    let (status, code, _) = console
        .send_expecting_error(Method::GET, "/v1/cloudaccounts/maas", None)
        .await;
    assert_eq!((status, code.as_str()), (500, "ResourceAccessDenied"));
    console.api_key.clone_from(&admin);
    console.project = None;
    let roles = console.get("/v1/roles").await;
    let role = roles["items"]
        .as_array()
        .expect("roles")
        .iter()
        .find(|it| it["metadata"]["name"] == "Project Admin");
    let role = expect_string(&role.expect("role")["metadata"]["uid"]);
    let projects = format!("/v1/users/{me}/projects");
    console
        .send_ok(
            Method::PUT,
            &projects,
            Some(json!({"projects": [{"projectUid": project, "roles": [role]}]})),
        )
        .await;
    let given = console.get(&projects).await;
    assert_eq!(
        (
            &given["projects"][0]["name"],
            &given["projects"][0]["roles"][0]["name"]
        ),
        (&json!("lab"), &json!("Project Admin"))
    );
    console.project = Some(project.clone());
    console.api_key = Some(expect_string(&viewer["api_key"]));
    console.get("/v1/cloudaccounts/maas").await;

    // A project that has a cluster cannot be deleted.
    console.api_key = admin;
    let account = console.create_account().await;
    let body = console.cluster_body("c1", &account, 1, 1);
    console
        .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(body))
        .await;
    console.project = home;
    let path = format!("/v1/projects/{project}");
    let (_, code, _) = console
        .send_expecting_error(Method::DELETE, &path, None)
        .await;
    assert_eq!(code, "DeletionResourceInUseError");
    let active = console
        .send_ok(Method::DELETE, &format!("{path}/validate"), None)
        .await;
    assert_eq!(
        active["clusters"]["clusters"][0]["clusterRef"]["name"],
        "c1"
    );
    let all = format!("{path}?cleanupProjectResources=true");
    console.send_ok(Method::DELETE, &all, None).await;
    console
        .testbed
        .clock()
        .advance(Duration::from_secs(60))
        .await;
    console
        .wait_until("only the first account is left", async |console| {
            console.testbed.leftovers().len() == 1
        })
        .await;
}

/// Covers every kind of stored object.
#[tokio::test]
async fn stored_objects_round_trip() {
    let mut console = PaletteClient::start(1.0).await;
    let tenant = expect_string(&console.get("/v1/users/info").await["tenantUid"]);
    let tls = json!({"type": "noAuth"});
    let profile = console.profile_version_uid("1.0.0");
    let storage = json!({"config": {"bucketName": "b", "region": "r", "credentials": {"accessKey": "a", "secretKey": "hidden"}}, "isDefault": false});
    let stored: [(&str, &str, Value); 12] = [
        (
            "/v1/users/assets/sshkeys",
            "/v1/users/assets/sshkeys/{}",
            json!({"publicKey": "ssh-ed25519 AAAA"}),
        ),
        (
            "/v1/users/assets/locations/minio",
            "/v1/users/assets/locations/minio/{}",
            storage.clone(),
        ),
        (
            "/v1/users/assets/locations/s3",
            "/v1/users/assets/locations/s3/{}",
            storage,
        ),
        (
            "/v1/registries/helm",
            "/v1/registries/helm/{}",
            json!({"endpoint": "https://charts.example", "auth": tls, "isPrivate": false}),
        ),
        (
            "/v1/registries/oci/basic",
            "/v1/registries/oci/{}/basic",
            json!({"endpoint": "https://oci.example", "auth": tls, "providerType": "helm"}),
        ),
        (
            "/v1/registries/oci/ecr",
            "/v1/registries/oci/{}/ecr",
            json!({"endpoint": "https://ecr.example", "isPrivate": false}),
        ),
        (
            "/v1/registries/pack",
            "/v1/registries/pack/{}",
            json!({"endpoint": "https://packs.example", "auth": tls}),
        ),
        (
            "/v1/clusterTemplates",
            "/v1/clusterTemplates/{}",
            json!({"cloudType": "maas", "profiles": [{"uid": profile}]}),
        ),
        (
            "/v1/spcPolicies/maintenance",
            "/v1/spcPolicies/maintenance/{}",
            json!({"schedules": [{"name": "night", "startCron": "0 1 * * *", "durationHrs": 2}]}),
        ),
        (
            "/v1/teams",
            "/v1/teams/{}",
            json!({"roles": [], "users": []}),
        ),
        (
            "/v1/roles",
            "/v1/roles/{}",
            json!({"permissions": ["cluster.get"], "scope": "project", "type": "user"}),
        ),
        (
            "/v1/filters/tag",
            "/v1/filters/tag/{}",
            json!({"filterGroup": {"conjunction": "and", "filters": [{"key": "env", "operator": "eq", "values": ["test"], "negation": false}]}}),
        ),
    ];
    for (list, item, spec) in stored {
        if list.starts_with("/v1/filters") {
            let (status, code, _) = console
                .send_expecting_error(
                    Method::POST,
                    list,
                    Some(json!({"metadata": {"name": "n"}, "spec": spec})),
                )
                .await;
            assert_eq!((status, code.as_str()), (403, "ProjectUidIsNotEmpty"));
            console.project = None;
        }
        let body = json!({"metadata": {"name": "n", "labels": {"a": "b"}}, "spec": spec});
        let uid = expect_string(
            &console
                .send_ok(Method::POST, list, Some(body.clone()))
                .await["uid"],
        );
        let (status, _, _) = console
            .send_expecting_error(Method::POST, list, Some(body.clone()))
            .await;
        assert_eq!(status, 409, "{list}");
        let path = item.replace("{}", &uid);
        let read = console.get(&path).await;
        assert_eq!(read["metadata"]["name"], "n", "{path}");
        assert!(!read.to_string().contains("hidden"), "{read}");
        for (name, value) in spec
            .as_object()
            .expect("spec")
            .iter()
            .filter(|(name, _)| *name != "config")
        {
            let kept = &read["spec"][name];
            let same = kept == value || kept.is_object() || kept[0].is_object();
            assert!(same, "{path}: {name} is {kept}");
        }
        if !path.starts_with("/v1/clusterTemplates") {
            console.send_ok(Method::PUT, &path, Some(body)).await;
        }
        let deleted = path
            .replace("/v1/spcPolicies/maintenance", "/v1/spcPolicies")
            .replace("locations/minio", "locations");
        console.send_ok(Method::DELETE, &deleted, None).await;
        assert_eq!(
            console
                .send_expecting_error(Method::GET, &path, None)
                .await
                .0,
            404
        );
    }
    let macros = format!("/v1/tenants/{tenant}/macros");
    let two = json!({"macros": [{"name": "a", "value": "1"}, {"name": "b", "value": "2"}]});
    console.send_ok(Method::POST, &macros, Some(two)).await;
    console
        .send_ok(
            Method::PATCH,
            &macros,
            Some(json!({"macros": [{"name": "a", "value": "3"}]})),
        )
        .await;
    console
        .send_ok(
            Method::DELETE,
            &macros,
            Some(json!({"macros": [{"name": "b"}]})),
        )
        .await;
    assert_eq!(
        console.get(&macros).await["macros"],
        json!([{"name": "a", "value": "3"}])
    );
    let settings = format!("/v1/tenants/{tenant}/preferences/clusterSettings");
    let off = json!({"disableNodesAutoRemediation": true, "isEnabled": false});
    console
        .send_ok(
            Method::PUT,
            &format!("{settings}/nodesAutoRemediationSetting"),
            Some(off.clone()),
        )
        .await;
    assert_eq!(
        console.get(&settings).await["nodesAutoRemediationSetting"],
        off
    );
}

#[tokio::test]
async fn project_and_tenant_settings_are_independent() {
    let mut console = PaletteClient::start(1000.0).await;
    let settings = "/v1/spectroclusters/upgrade/settings";
    let locked = json!({"spectroComponents": "lock"});
    console
        .send_ok(Method::POST, settings, Some(locked.clone()))
        .await;
    assert_eq!(console.get(settings).await, locked);
    console.project = None;
    let of_tenant = console.get(settings).await;
    assert_eq!(of_tenant, json!({"spectroComponents": "unlock"}));
}

#[test]
fn operations_used_by_other_clients_are_simulated() {
    let operations = Palette::operations();
    let used = include_str!("../../../spec/used-operations.txt");
    let mut count = 0;
    for line in used.lines().filter(|line| !line.starts_with('#')) {
        let (method, path) = line.split_once(' ').expect("method and path");
        let known = operations
            .iter()
            .find(|it| (it.method, it.path.as_str()) == (method, path));
        assert!(known.is_some_and(|it| it.is_simulated), "{line}");
        count += 1;
    }
    assert_eq!(count, 361);
}
