//! Add-on profiles, secret variables and masked pack values.

use std::sync::{Arc, Mutex};

use lifecycle_driver::{ApplyOptions, ClusterDocument};
use sdk_transport::environment::Environment;
use sdk_transport::warning::heard;
use serde_json::{Value, json};
use testbed::{Fault, FaultKind};

use crate::support::fault_injection::inject_fault;
use crate::support::profiles_fixture::{ProfilesFixture, RANGES, infra_packs, nginx};
use crate::support::request_history::write_requests;
use crate::support::simulated_time::run_until;
use crate::support::stored_data::read_stored_data;

const SECRET: &str = "correct horse battery";

fn environment() -> Environment {
    Environment::new([("TOKEN".to_owned(), SECRET.to_owned())].into())
}

fn count_writes_with(lab: &ProfilesFixture, text: &str) -> usize {
    write_requests(&lab.testbed)
        .iter()
        .filter(|it| it.body.contains(text))
        .count()
}

/// Replaces the fixture's document with the output of `describe`, and returns the warnings.
async fn describe(lab: &mut ProfilesFixture) -> String {
    let warnings = Arc::new(Mutex::new(String::new()));
    let sink = Arc::clone(&warnings);
    let described = heard(
        move |text| sink.lock().unwrap().push_str(text),
        lab.driver.describe("shop"),
    );
    lab.fields = json!(described.await.unwrap());
    warnings.lock().unwrap().clone()
}

fn rejection(body: &str) -> FaultKind {
    let body = json!({"code": "InvalidValue", "message": body}).to_string();
    FaultKind::Status {
        status: 400,
        retry_after: None,
        body: Some(body),
    }
}

#[tokio::test]
async fn addon_profile_is_attached_configured_upgraded_and_detached() {
    let mut lab = ProfilesFixture::start().await;
    lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    lab.publish("ingress@1.1.0", nginx("1.13.1")).await;
    lab.apply().await.unwrap();
    let packs = json!([{"name": "nginx", "values": "replicas: 3\n"}]);
    for (entry, row, [tag, values, region]) in [
        (
            json!({"name": "ingress", "version": "1.0.0", "variables": {"region": "east"}}),
            "+ add-on ingress  attach 1.0.0 (add nginx 1.12.3, variable region)",
            ["1.12.3", "replicas: 1\n", "east"],
        ),
        (
            json!({"name": "ingress", "version": "latest", "packs": packs, "variables": {"region": "east"}}),
            "~ add-on ingress  1.0.0 → 1.1.0 (nginx 1.12.3 → 1.13.1)",
            ["1.13.1", "replicas: 3\n", "east"],
        ),
        (
            json!({"name": "ingress"}),
            "~ add-on ingress  1.1.0 (reset nginx values, reset variable region)",
            ["1.13.1", "replicas: 1\n", "north"],
        ),
    ] {
        lab.fields["addon_profiles"] = json!([entry]);
        let plan = lab.plan().await;
        assert!(plan.contains(row), "{plan}");
        lab.apply().await.unwrap();
        let state = &lab.profiles().await["ingress"];
        let pack = &state["packs"]["nginx"];
        assert_eq!(
            json!([pack["tag"], pack["values"], state["variables"]["region"]]),
            json!([tag, values, region])
        );
        lab.assert_up_to_date().await;
    }
    lab.fields["addon_profiles"] = json!([]);
    assert!(lab.plan().await.contains("- add-on ingress  detach 1.1.0"));
    lab.apply().await.unwrap();
    assert_eq!(lab.profiles().await["ingress"], Value::Null);
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn profile_that_a_user_attached_keeps_its_settings_and_stays_attached() {
    let mut lab = ProfilesFixture::start().await;
    let with_manifest = |tag, content| {
        let mut packs = nginx(tag);
        packs[0]["manifests"] = json!([{"name": "class", "content": content}]);
        packs
    };
    let uid = lab
        .publish("ingress@1.0.0", with_manifest("1.12.3", "old"))
        .await;
    lab.publish("ingress@1.1.0", with_manifest("1.13.1", "new"))
        .await;
    lab.apply().await.unwrap();
    let manifests =
        json!([{"name": "class", "content": "old"}, {"name": "routes", "content": "mine"}]);
    let packs = json!([{"name": "nginx", "values": "replicas: 7\n", "manifests": manifests}]);
    lab.attach(json!({"uid": uid, "packValues": packs, "variables": [{"name": "region", "value": "east"}]})).await;
    lab.assert_up_to_date().await;

    lab.fields["addon_profiles"] = json!([{"name": "ingress", "version": "1.1.0"}]);
    lab.apply().await.unwrap();
    let state = &lab.profiles().await["ingress"];
    let expected = json!({"tag": "1.13.1", "values": "replicas: 7\n", "manifests": {"class": "new", "routes": "mine"}});
    assert_eq!(state["packs"]["nginx"], expected);
    assert_eq!(state["variables"]["region"], "east");

    lab.forget_managed_settings().await;
    lab.fields["addon_profiles"] = json!([]);
    lab.assert_only_recorded().await;
    assert_eq!(
        describe(&mut lab).await,
        r#"the document omits manifest "routes" of pack "nginx""#
    );

    let packs = json!([{"name": "nginx", "manifests": [{"name": "class", "content": "edited"}]}]);
    lab.attach(json!({"uid": state["uid"], "packValues": packs}))
        .await;
    assert_eq!(
        describe(&mut lab).await,
        r#"the document omits the cluster's own content for manifest "class" of pack "nginx""#
    );
}

#[tokio::test]
async fn ownership_survives_an_interruption_and_ends_when_a_user_detaches_the_profile() {
    let mut lab = ProfilesFixture::start().await;
    let uid = lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    lab.apply().await.unwrap();
    lab.fields["addon_profiles"] = json!([{"name": "ingress"}]);
    let mut run = lab
        .driver
        .apply(&lab.document(), &lifecycle_driver::ApplyOptions::new());
    let is_sent = || lab.testbed.history().count("PATCH", "/profiles") > 0;
    run_until(
        &lab.testbed,
        &mut run,
        std::time::Duration::from_secs(600),
        is_sent,
    )
    .await;
    drop(run);
    lab.fields["addon_profiles"] = json!([]);
    assert!(lab.plan().await.contains("detach 1.0.0"));

    lab.call("DELETE", "/profiles", json!({"profileUids": [uid]}))
        .await;
    lab.apply().await.unwrap();
    lab.attach(json!({"uid": uid})).await;
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn secret_is_sent_at_creation_and_for_each_new_version_but_never_shown() {
    let mut lab = ProfilesFixture::start().await;
    lab.publish("base@1.0.0", infra_packs(RANGES)).await;
    lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    // Palette would return `tier` in clear text, because that variable is not sensitive.
    let secrets = json!({"tier": {"env": "TOKEN"}});
    lab.fields["addon_profiles"] = json!([{"name": "ingress", "variables": secrets}]);
    environment()
        .during(lab.assert_refused("it is not sensitive"))
        .await;

    let secrets = json!({"token": {"env": "TOKEN"}});
    lab.fields["cluster_profile"] = json!({"name": "base", "variables": secrets});
    lab.fields["addon_profiles"] = json!([{"name": "ingress", "variables": secrets}]);
    lab.assert_refused("TOKEN is unset or empty").await;

    let mut shown = environment().during(lab.plan()).await;
    assert!(shown.contains("+ add-on ingress"), "{shown}");
    environment().during(lab.apply()).await.unwrap();
    assert_eq!(count_writes_with(&lab, SECRET), 1);
    lab.assert_up_to_date().await;

    for entry in ["/cluster_profile", "/addon_profiles/0"] {
        lab.fields.pointer_mut(entry).unwrap()["variables"]["token"]["version"] = json!(2);
        lab.assert_refused("export TOKEN").await;
        let echo = Fault::new(
            "PATCH",
            "/v1/spectroclusters/*/variables",
            rejection(SECRET),
        );
        let echo = inject_fault(&lab.testbed, echo);
        shown += &format!("{:?}", environment().during(lab.apply()).await.unwrap_err());
        drop(echo);
        shown += &format!("{:?}", environment().during(lab.apply()).await.unwrap());
        assert_eq!(count_writes_with(&lab, SECRET), 1);
        lab.assert_up_to_date().await;
    }
    shown += &describe(&mut lab).await;
    assert_eq!(
        lab.fields["addon_profiles"][0]["variables"]["token"],
        json!({"env": "TOKEN", "version": 2})
    );
    shown += &json!([lab.fields, lab.call("GET", "", Value::Null).await]).to_string();
    assert!(!shown.contains(SECRET), "{shown}");
    lab.assert_only_recorded().await;
}

#[tokio::test]
async fn update_that_could_erase_a_secret_is_refused_until_the_document_supplies_it() {
    let mut lab = ProfilesFixture::start().await;
    let uid = lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    lab.publish("ingress@1.1.0", nginx("1.13.1")).await;
    lab.apply().await.unwrap();
    lab.attach(json!({"uid": uid, "variables": [{"name": "token", "value": SECRET}]}))
        .await;
    assert!(
        describe(&mut lab)
            .await
            .contains(r#"omits secret variable "token""#)
    );
    lab.fields["addon_profiles"][0]["version"] = json!("1.1.0");
    lab.assert_refused("add `token: {env: NAME}`").await;
    lab.fields["addon_profiles"][0]["variables"] = json!({"token": {"env": "TOKEN"}});
    environment().during(lab.apply()).await.unwrap();
    assert_eq!(
        lab.profiles().await["ingress"]["variables"]["token"],
        "********"
    );
}

#[tokio::test]
async fn masked_password_is_not_drift_and_is_never_sent_back() {
    let mut lab = ProfilesFixture::start().await;
    let packs = |values: &str| json!([{"name": "cni-calico", "values": values}]);
    lab.fields["cluster_profile"]["packs"] = packs("mtu: 1500\nbgpPassword: sesame\n");
    lab.apply_with(ApplyOptions::new().ignore_blockers(true))
        .await
        .unwrap();
    lab.assert_up_to_date().await;
    assert!(
        describe(&mut lab)
            .await
            .contains("in place of the passwords")
    );
    assert_eq!(
        lab.fields["cluster_profile"]["packs"],
        packs("mtu: 1500\nbgpPassword: '********'\n")
    );
    lab.assert_up_to_date().await;

    lab.fields["cluster_profile"]["packs"] = packs("mtu: 9000\nbgpPassword: '********'\n");
    lab.assert_refused(r#"a password in pack "cni-calico" is masked"#)
        .await;
    lab.fields["cluster_profile"]["packs"] = packs("mtu: 9000\nbgpPassword: sesame\n");
    lab.apply().await.unwrap();
    assert_eq!(
        [
            count_writes_with(&lab, "sesame"),
            count_writes_with(&lab, "****")
        ],
        [1, 0]
    );
}

#[tokio::test]
async fn pack_values_can_change_only_after_a_pending_update_is_accepted() {
    let mut lab = ProfilesFixture::start().await;
    let uid = lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    lab.fields["addon_profiles"] = json!([{"name": "ingress"}]);
    lab.apply().await.unwrap();
    lab.edit_in_place(&uid, nginx("1.13.1")).await;
    lab.assert_up_to_date().await;
    assert!(lab.plan().await.contains("has a pending update"));
    lab.fields["addon_profiles"][0]["packs"] =
        json!([{"name": "nginx", "values": "replicas: 3\n"}]);
    lab.assert_refused("apply_profile_updates").await;
    lab.palette
        .cluster("shop")
        .apply_profile_updates()
        .await
        .unwrap();
    lab.apply().await.unwrap();
    assert_eq!(
        lab.profiles().await["ingress"]["packs"]["nginx"]["values"],
        "replicas: 3\n"
    );
}

#[tokio::test]
async fn removed_override_is_refused_while_an_update_is_pending() {
    let mut lab = ProfilesFixture::start().await;
    let uid = lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    let with_patch =
        |patch| json!([{"name": "ingress", "packs": [{"name": "nginx", "patch": patch}]}]);
    lab.fields["addon_profiles"] = with_patch(json!({"first": 1, "second": 2}));
    lab.apply().await.unwrap();
    lab.edit_in_place(&uid, nginx("1.13.1")).await;
    lab.assert_up_to_date().await;

    for entry in [
        with_patch(json!({"first": 1})),
        json!([{"name": "ingress"}]),
    ] {
        lab.fields["addon_profiles"] = entry;
        lab.assert_refused("`second` of pack \"nginx\"").await;
    }
}

#[tokio::test]
async fn invalid_entries_are_refused_before_any_write() {
    let mut lab = ProfilesFixture::start().await;
    lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    for _ in ["new cluster", "existing cluster"] {
        for (entry, error) in [
            (json!({"name": "ingres"}), r#"did you mean "ingress"?"#),
            (
                json!({"name": "ingress", "version": "9.0.0"}),
                "has no version 9.0.0",
            ),
            (
                json!({"name": "ingress", "scope": "tenant"}),
                "set `scope: project`",
            ),
            (
                json!({"name": "ingress", "variables": {"regoin": "x"}}),
                r#"did you mean "region"?"#,
            ),
            (
                json!({"name": "ingress", "packs": [{"name": "x", "values": "a: 1"}]}),
                r#"has no pack "x""#,
            ),
            (json!({"name": "maas-infra"}), "has a Kubernetes pack"),
        ] {
            lab.fields["addon_profiles"] = json!([entry]);
            lab.assert_refused(error).await;
        }
        lab.fields["addon_profiles"] = json!([]);
        lab.apply().await.unwrap();
    }
}

#[tokio::test]
async fn profiles_annotation_of_an_earlier_build_keeps_its_meaning() {
    let stored: Value = read_stored_data("cluster-with-addons");
    let file =
        ClusterDocument::parse(stored["document"].as_str().unwrap(), "cluster.yaml").unwrap();
    let mut lab = ProfilesFixture::start().await;
    let uid = lab.publish("web@1.0.0", nginx("1.13.1")).await;
    lab.apply().await.unwrap();
    lab.attach(json!({"uid": uid, "packValues": stored["packs"], "variables": [stored["variables"][0], {"name": "token", "value": SECRET}]}))
        .await;
    let cluster = lab.palette.clusters().find("shop").await.unwrap();
    let cluster = lab.palette.cluster(&cluster.metadata.uid);
    for (name, text) in stored["annotations"].as_object().unwrap() {
        cluster
            .set_own_annotation(name, text.as_str())
            .await
            .unwrap();
    }
    // The secret's version is recorded, so its environment variable is not needed.
    lab.fields["addon_profiles"] = json!(file.document.addon_profiles);
    lab.assert_only_recorded().await;
    lab.fields["addon_profiles"][0]["variables"]["token"]["version"] = json!(3);
    lab.assert_refused("export WEB_TOKEN").await;

    // A document set the variable and the pack, and attached the profile, so omitting them undoes that.
    let secret = json!({"token": {"env": "TOKEN"}});
    lab.fields["addon_profiles"] = json!([{"name": "web", "variables": secret}]);
    environment().during(lab.apply()).await.unwrap();
    let web = &lab.profiles().await["web"];
    assert_eq!(web["variables"]["region"], "north");
    assert_eq!(web["packs"]["nginx"]["values"], "replicas: 1\n");
    lab.fields["addon_profiles"] = json!([]);
    lab.apply().await.unwrap();
    assert_eq!(lab.profiles().await.get("web"), None);
}
