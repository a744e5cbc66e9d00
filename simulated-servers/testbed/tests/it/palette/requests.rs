//! Request validation in the simulated Palette.

use super::console::{PaletteClient, pool_body};
use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::json;
use testbed::palette::{GatewayState, Palette, Rules};

#[tokio::test]
async fn api_key_and_project_scope_are_validated() {
    let mut console = PaletteClient::start(1.0).await;
    let who = console.get("/v1/users/info").await;
    assert_eq!(who["tenantUid"].as_str().map(str::len), Some(24));

    let account = console.create_account().await;
    console.project = None;
    console.get("/v1/overlords").await;
    let (status, code, message) = console
        .send_expecting_error(
            Method::GET,
            &format!("/v1/cloudaccounts/maas/{account}"),
            None,
        )
        .await;
    assert_eq!((status, code.as_str()), (500, "OperationForbidden"));
    assert!(
        message.contains("'cloudaccount.get' is forbidden"),
        "{message}"
    );

    console.project = Some("0123456789abcdef01234567".to_owned());
    let (status, code, _) = console
        .send_expecting_error(Method::GET, "/v1/users/info", None)
        .await;
    assert_eq!((status, code.as_str()), (404, "ProjectNotFoundInTenant"));

    for key in [None, Some("wrong".to_owned())] {
        console.api_key = key;
        let (status, code, message) = console
            .send_expecting_error(Method::GET, "/v1/users/info", None)
            .await;
        assert_eq!((status, code.as_str()), (401, "UnAuthorizedAccess"));
        assert!(!message.contains("wrong"));
    }
}

#[tokio::test]
async fn requests_that_violate_the_specification_are_rejected() {
    let console = PaletteClient::start(1.0).await;
    let (status, code, _) = console
        .send_expecting_error(Method::GET, "/v1/nothing", None)
        .await;
    assert_eq!((status, code.as_str()), (404, "404"));
    let (status, code, message) = console
        .send_expecting_error(Method::PUT, "/v1/spectroclusters/abc/repave/approve", None)
        .await;
    assert_eq!((status, code.as_str()), (405, "405"));
    assert_eq!(message, "method PUT is not allowed, but [PATCH] are");
    let (status, _, message) = console
        .send_expecting_error(Method::GET, "/v1/cloudaccounts/maas?limt=3", None)
        .await;
    assert_eq!(status, 422);
    assert!(
        message.contains("unknown query parameter 'limt'"),
        "{message}"
    );
    let (_, _, message) = console
        .send_expecting_error(Method::GET, "/v1/cloudaccounts/maas?limit=many", None)
        .await;
    assert!(message.contains("'many' is not an integer"), "{message}");
    let (status, code, message) = console
        .send_expecting_error(Method::POST, "/v1/cloudaccounts/maas", None)
        .await;
    assert_eq!(
        (status, code.as_str(), message.as_str()),
        (422, "602", "body: is required")
    );

    let mut body = console.cluster_body("c1", "a", 3, 2);
    body["spec"]["cloudAccountUuid"] = json!("a");
    let (status, _, message) = console
        .send_expecting_error(Method::POST, "/v1/spectroclusters/maas", Some(body.clone()))
        .await;
    assert_eq!(status, 422);
    assert!(message.contains("cloudAccountUuid"), "{message}");
    let mut rules = Rules::default();
    rules.drops_unknown_fields = true;
    console.testbed.palette().set_rules(rules);
    let (status, code, _) = console
        .send_expecting_error(Method::POST, "/v1/spectroclusters/maas", Some(body))
        .await;
    assert_eq!((status, code.as_str()), (404, "ResourceNotFound"));
    let (status, code, _) = console
        .send_expecting_error(Method::GET, "/v1/registries/oci/image", None)
        .await;
    assert_eq!((status, code.as_str()), (400, "NotSimulated"));
}

#[tokio::test]
async fn cloud_account_credentials_are_validated_against_maas() {
    let console = PaletteClient::start(1.0).await;
    let gateway = console.testbed.palette_gateway_uid();
    let path = format!("/v1/overlords/maas/{gateway}/account/validate");
    let good = console.account_body(console.testbed.maas_api_key());
    console
        .send_ok(Method::POST, &path, Some(json!({"account": good["spec"]})))
        .await;

    for (key, reason) in [
        ("a:b:c", "does not accept the API key"),
        ("a:b", "not of the form"),
    ] {
        let body = console.account_body(key);
        let (status, code, message) = console
            .send_expecting_error(Method::POST, &path, Some(json!({"account": body["spec"]})))
            .await;
        assert_eq!((status, code.as_str()), (400, "InvalidCloudAccount"));
        assert!(message.contains(reason), "{message}");
        console
            .send_expecting_error(Method::POST, "/v1/cloudaccounts/maas", Some(body))
            .await;
    }
    let mut elsewhere = good.clone();
    elsewhere["spec"]["apiEndpoint"] = json!("http://127.0.0.1:1/MAAS");
    let (_, _, message) = console
        .send_expecting_error(Method::POST, "/v1/cloudaccounts/maas", Some(elsewhere))
        .await;
    assert!(message.contains("cannot reach"), "{message}");

    let uid = console.create_account().await;
    let account = console.get(&format!("/v1/cloudaccounts/maas/{uid}")).await;
    assert_ne!(
        account["spec"]["apiKey"],
        console.testbed.maas_api_key(),
        "the key is not read back"
    );
    let zones = console
        .get(&format!("/v1/cloudaccounts/maas/{uid}/properties/azs"))
        .await;
    assert!(
        zones["items"]
            .as_array()
            .is_some_and(|zones| zones.iter().any(|zone| zone["name"] == "zone-a")),
        "{zones}"
    );
    let found = console
        .get("/v1/cloudaccounts/maas?filters=metadata.name=lab&orderBy=metadata.name=-1")
        .await;
    assert_eq!(found["items"].as_array().map(Vec::len), Some(1));
    assert_eq!(
        console
            .get("/v1/cloudaccounts/maas?filters=metadata.name=other")
            .await["items"],
        json!([])
    );
    assert_eq!(console.testbed.leftovers().len(), 1);
    console
        .send_ok(
            Method::DELETE,
            &format!("/v1/cloudaccounts/maas/{uid}"),
            None,
        )
        .await;
    assert!(console.testbed.leftovers().is_empty());

    console
        .testbed
        .palette()
        .set_gateway_state(GatewayState::Stopped);
    let (status, _, message) = console
        .send_expecting_error(Method::POST, &path, Some(json!({"account": good["spec"]})))
        .await;
    assert_eq!(status, 500);
    assert!(message.contains("no subscriber found"), "{message}");
    let overlord = console.get(&format!("/v1/overlords/{gateway}")).await;
    assert_eq!(overlord["status"]["isReady"], false);
}

#[tokio::test]
async fn invalid_cluster_error_names_the_field() {
    let console = PaletteClient::start(1.0).await;
    let account = console.create_account().await;
    let path = "/v1/spectroclusters/maas";
    for size in [0, 2, 4] {
        let body = console.cluster_body("c1", &account, size, 2);
        let (status, code, message) = console
            .send_expecting_error(Method::POST, path, Some(body))
            .await;
        assert_eq!((status, code.as_str()), (400, "InvalidMachinePoolConfig"));
        assert!(
            message.starts_with("spec.machinepoolconfig[0].poolConfig.size"),
            "{message}"
        );
    }
    let mut two = console.cluster_body("c1", &account, 3, 2);
    two["spec"]["machinepoolconfig"][1] = pool_body("second", 1, true);
    console
        .send_expecting_error(Method::POST, path, Some(two))
        .await;
    let (status, code, _) = console
        .send_expecting_error(
            Method::POST,
            path,
            Some(console.cluster_body("c1", "nothing", 3, 2)),
        )
        .await;
    assert_eq!((status, code.as_str()), (404, "ResourceNotFound"));
    let mut pack = console.cluster_body("c1", &account, 3, 2);
    pack["spec"]["profiles"][0]["packValues"] = json!([{"name": "kubernets", "values": "a: 1"}]);
    let (_, code, message) = console
        .send_expecting_error(Method::POST, path, Some(pack))
        .await;
    assert_eq!(code, "InvalidPack");
    assert!(message.contains("kubernets"), "{message}");

    console
        .send_ok(
            Method::POST,
            path,
            Some(console.cluster_body("c1", &account, 3, 2)),
        )
        .await;
    let (_, code, _) = console
        .send_expecting_error(
            Method::POST,
            path,
            Some(console.cluster_body("c1", &account, 3, 2)),
        )
        .await;
    assert_eq!(code, "ClusterNameAlreadyExists");
    let (_, code, _) = console
        .send_expecting_error(
            Method::GET,
            "/v1/spectroclusters/validate/name?name=c1",
            None,
        )
        .await;
    assert_eq!(code, "ClusterNameAlreadyExists");
    console
        .send_ok(
            Method::GET,
            "/v1/spectroclusters/validate/name?name=c2",
            None,
        )
        .await;
}

#[tokio::test]
async fn lists_come_in_pages_of_at_most_fifty() {
    let console = PaletteClient::start(1.0).await;
    let account = console.create_account().await;
    for number in 0..53 {
        let body = console.cluster_body(&format!("c{number}"), &account, 1, 1);
        console
            .send_ok(Method::POST, "/v1/spectroclusters/maas", Some(body))
            .await;
    }
    let (mut token, mut names, mut pages) = (String::new(), Vec::new(), 0);
    loop {
        let path = format!("/v1/dashboard/spectroclusters/search?limit=50&continue={token}");
        let body = json!({"sort": [{"field": "clusterName", "order": "asc"}]});
        let page = console.send_ok(Method::POST, &path, Some(body)).await;
        let items = page["items"].as_array().expect("items").clone();
        names.extend(
            items
                .iter()
                .map(|item| item["metadata"]["name"].as_str().expect("name").to_owned()),
        );
        pages += 1;
        token = page["listmeta"]["continue"]
            .as_str()
            .expect("token")
            .to_owned();
        if token.is_empty() {
            break;
        }
    }
    assert_eq!((names.len(), pages), (53, 2));
    assert!(names.is_sorted());
    console
        .send_expecting_error(
            Method::POST,
            "/v1/dashboard/spectroclusters/search?limit=51",
            Some(json!({})),
        )
        .await;
    let filter = json!({"filter": {"filterGroups": [{"filters": [{
        "property": "clusterName", "type": "string",
        "condition": {"string": {"operator": "eq", "match": {"values": ["c7"]}}},
    }]}]}});
    let found = console
        .send_ok(
            Method::POST,
            "/v1/dashboard/spectroclusters/search",
            Some(filter),
        )
        .await;
    assert_eq!(found["items"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn enabled_rate_limits_respond_with_429() {
    let console = PaletteClient::start(1.0).await;
    console.testbed.palette().set_rate_limits(true);
    let requests = (0..120).map(|_| console.send(Method::GET, "/v1/overlords", None));
    let mut refused = 0;
    for (status, body) in futures_util::future::join_all(requests).await {
        if status == 429 {
            assert_eq!(body["code"], "TooManyRequests");
            refused += 1;
        }
    }
    assert!(refused > 0);

    let kubeconfig = "/v1/spectroclusters/u/assets/adminKubeconfig";
    let is_admitted = async |path: &str| console.send(Method::GET, path, None).await.0 != 429;
    let began = Instant::now();
    let mut admitted = 0;
    while is_admitted(kubeconfig).await {
        admitted += 1;
        assert!(admitted < 5000, "the limit is never reached");
    }
    let refilled = began.elapsed().as_secs_f64() * 10.0;
    assert!(admitted >= 50 && f64::from(admitted) <= 51.0 + refilled);
    assert!(is_admitted("/v1/spectroclusters/u").await, "another bucket");
    tokio::time::sleep(Duration::from_millis(150)).await;
    assert!(is_admitted(kubeconfig).await, "wall time fills it");
    let export = "/v1/clusterprofiles/u/export";
    assert!(is_admitted(export).await);
    assert!(!is_admitted(export).await, "one in ten seconds");
}

#[tokio::test]
async fn every_published_operation_is_served() {
    let mut console = PaletteClient::start(1.0).await;
    console.api_key = None;
    let specification = Palette::specification();
    let mut count = 0;
    for (template, item) in specification["paths"].as_object().expect("paths") {
        let pieces = template
            .split('/')
            .map(|piece| if piece.starts_with('{') { "a" } else { piece });
        let path = pieces.collect::<Vec<_>>().join("/");
        for method in ["GET", "POST", "PUT", "PATCH", "DELETE"] {
            if item.get(method.to_lowercase()).is_none() {
                continue;
            }
            count += 1;
            let request = console.send(method.parse().expect("method"), &path, None);
            let status = request.await.0;
            assert!(!matches!(status, 404 | 405), "{method} {path}: {status}");
        }
    }
    assert_eq!(count, 493);
    let (status, _, _) = console
        .send_expecting_error(Method::GET, "/v1/projects/a/b/c", None)
        .await;
    assert_eq!(status, 404);
}

#[tokio::test]
async fn validation_error_names_a_misspelled_field_but_omits_values() {
    let console = PaletteClient::start(1.0).await;
    let body = json!({"metadata": {"name": "a"}, "spec": {"apiEndpoint": "x", "apiKey": "k:e:y", "apikey": "k:e:y"}});
    let (_, _, message) = console
        .send_expecting_error(Method::POST, "/v1/cloudaccounts/maas", Some(body.clone()))
        .await;
    assert!(
        message.contains("apikey") && !message.contains("k:e:y"),
        "{message}"
    );
    let mut body = body;
    body["spec"]["apiEndpoint"] = json!(7);
    let wrong = Palette::check_value("v1MaasAccount", &body).join("; ");
    for place in ["apikey", "spec.apiEndpoint"] {
        assert!(wrong.contains(place), "{wrong}");
    }
    assert!(!wrong.contains("k:e:y"), "{wrong}");
}
