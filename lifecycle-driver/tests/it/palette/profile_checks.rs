//! Which profile a document selects, and what the driver checks and reports about a cluster's packs.

use lifecycle_core::Verb;
use lifecycle_driver::doctor::{Calls, read_palette};
use sdk_transport::ErrorKind;
use serde_json::{Value, json};
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::fault_injection::inject_fault;
use crate::support::profiles_fixture::{
    ProfilesFixture, RANGES, draft_profile, infra_packs, nginx, publish_profile,
};

async fn applied_uid(lab: &ProfilesFixture) -> Value {
    lab.apply().await.unwrap();
    lab.profiles().await["base"]["uid"].take()
}

fn trouble(method: &str, path: &str, trouble: Trouble, seconds: Option<u64>) -> Fault {
    Fault::new(method, path, FaultKind::Trouble { trouble, seconds })
}

#[tokio::test]
async fn project_profile_wins_and_scope_changes_only_on_request() {
    let mut lab = ProfilesFixture::start().await;
    let of_tenant = publish_profile(&lab.palette.tenant(), "base@1.0.0", infra_packs(RANGES)).await;
    let of_project = lab.publish("base@1.0.0", infra_packs(RANGES)).await;
    lab.fields["cluster_profile"] = json!({"name": "base", "version": "1.0.0"});
    assert_eq!(applied_uid(&lab).await, of_project);
    lab.fields["cluster_profile"]["scope"] = json!("tenant");
    let plan = lab.driver.preview(&lab.document()).await.unwrap();
    assert!(
        plan.to_string().contains("scope project → tenant"),
        "{plan}"
    );
    assert_eq!(applied_uid(&lab).await, of_tenant);

    let newer = lab.publish("base@2.0.0", infra_packs(RANGES)).await;
    lab.fields["cluster_profile"] = json!({"name": "base"});
    lab.assert_up_to_date().await;
    lab.fields["cluster_profile"]["version"] = json!("2.0.0");
    lab.assert_refused("set `scope: project`").await;
    lab.fields["cluster_profile"]["scope"] = json!("project");
    assert_eq!(applied_uid(&lab).await, newer);
}

#[tokio::test]
async fn default_version_skips_prereleases_and_drafts_and_never_downgrades() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["cluster_profile"] = json!({"name": "base"});
    let prerelease = lab.publish("base@2.0.0-rc1", infra_packs(RANGES)).await;
    lab.assert_refused("set `version` to one of: 2.0.0-rc1")
        .await;
    let highest = lab.publish("base@1.10.0", infra_packs(RANGES)).await;
    lab.publish("base@1.9.0", infra_packs(RANGES)).await;
    draft_profile(&lab.palette, "base@3.0.0", infra_packs(RANGES)).await;
    assert_eq!(applied_uid(&lab).await, highest);
    lab.fields["cluster_profile"]["version"] = json!("2.0.0-rc1");
    assert_eq!(applied_uid(&lab).await, prerelease);
    lab.fields["cluster_profile"] = json!({"name": "base"});
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn ranges_come_from_the_effective_pack_values() {
    let mut lab = ProfilesFixture::start().await;
    let with_pods = |range| infra_packs(&RANGES.replace("10.244.0.0/16", range));
    lab.publish("base@1.0.0", with_pods("'{{.spectro.var.tier}}'"))
        .await;
    lab.publish("base@2.0.0", with_pods("192.168.0.0/16")).await;
    let profile = |pods| json!({"name": "base", "version": "1.0.0", "variables": {"tier": pods}});
    lab.fields["cluster_profile"] = profile("10.10.0.0/16");
    let check = lab.driver.check(&lab.document()).await;
    assert!(
        !check.ok && check.problems().any(|it| it.code == "E_CIDR_OVERLAP"),
        "{check}"
    );
    lab.fields["network"] = json!({"machine_subnet": "10.10.0.0/24"});
    lab.assert_refused("podCIDR 10.10.0.0/16 overlaps the machine subnet")
        .await;
    lab.fields["cluster_profile"] = profile("10.244.0.0/16");
    lab.apply().await.unwrap();
    for changed in [
        profile("10.245.0.0/16"),
        json!({"name": "base", "version": "latest"}),
    ] {
        lab.fields["cluster_profile"] = changed;
        lab.assert_refused("set `network.pod_cidr: 10.244.0.0/16`")
            .await;
    }
    lab.fields["network"]["pod_cidr"] = json!("10.244.0.0/16");
    assert!(lab.driver.preview(&lab.document()).await.unwrap().feasible);
}

#[tokio::test]
async fn failed_pack_fails_every_apply_and_appears_in_the_status() {
    let lab = ProfilesFixture::start().await;
    let _fault = inject_fault(
        &lab.testbed,
        trouble(
            "POST",
            "/v1/spectroclusters/maas",
            Trouble::FailedPack,
            None,
        ),
    );
    let error = lab.apply().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState);
    assert!(error.to_string().contains("CrashLoopBackOff"), "{error}");
    lab.assert_refused(r#"pack "csi-rook-ceph-helm" failed"#)
        .await;
    let status = lab.driver.status("shop").await.unwrap().describe();
    assert!(
        status.ends_with("pack csi-rook-ceph-helm failed"),
        "{status}"
    );
}

#[tokio::test]
async fn pack_that_recovers_quickly_does_not_fail_the_apply() {
    let mut lab = ProfilesFixture::start().await;
    lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    lab.apply().await.unwrap();
    let _fault = inject_fault(
        &lab.testbed,
        trouble(
            "PATCH",
            "/v1/spectroclusters/*/profiles",
            Trouble::FailedPack,
            Some(120),
        ),
    );
    lab.fields["addon_profiles"] = json!([{"name": "ingress"}]);
    let applied = lab.apply().await.unwrap();
    assert!(
        applied.duration_s >= 120 && applied.look.unready_packs.is_empty(),
        "{applied}"
    );
}

#[tokio::test]
async fn lxd_without_pxk_and_tags_with_one_key_are_refused() {
    let mut lab = ProfilesFixture::start().await;
    let mut packs = infra_packs(RANGES);
    packs[1]["name"] = json!("kubernetes-rke2");
    lab.publish("base@1.0.0", packs).await;
    lab.fields["cluster_profile"] = json!({"name": "base"});
    for _ in ["new cluster", "existing cluster"] {
        for (field, value, error) in [
            ("vm_hosts", json!(true), "(PXK)"),
            ("tags", json!(["team:a", "team:b"]), "have the same key"),
        ] {
            lab.fields[field] = value;
            lab.assert_refused(error).await;
            lab.fields[field] = Value::Null;
        }
        lab.apply().await.unwrap();
    }
}

#[tokio::test]
async fn plan_drains_a_renamed_pool_only_after_its_replacement_is_deployed() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.fields["workers"][0]["name"] = json!("general");
    let steps = lab
        .driver
        .preview(&lab.document())
        .await
        .unwrap()
        .plan
        .steps;
    let start = |is_verb: fn(&Verb) -> bool| {
        steps
            .iter()
            .find(|step| step.actions.iter().any(|it| is_verb(&it.verb)))
            .unwrap()
            .at_ms
    };
    let delay_ms = start(|it| matches!(it, Verb::Drain { .. }))
        - start(|it| matches!(it, Verb::Deploy { .. }));
    assert!(delay_ms >= 900_000, "{delay_ms}");
}

#[tokio::test]
async fn force_delete_lists_the_dns_name_that_remains() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let host = lab.call("GET", "", Value::Null).await["status"]["apiEndpoints"][0]["host"].take();
    let _fault = inject_fault(
        &lab.testbed,
        trouble(
            "DELETE",
            "/v1/spectroclusters/*",
            Trouble::StuckDeletion,
            None,
        ),
    );
    lab.call("DELETE", "", Value::Null).await;
    lab.testbed
        .clock()
        .advance(std::time::Duration::from_secs(1200))
        .await;
    let deleted = lab.driver.force_delete("shop", "stuck").await.unwrap();
    assert_eq!(
        Value::from_iter(deleted.dns_names.iter().map(|it| &*it.resource.name)),
        json!([host])
    );
}

#[tokio::test]
async fn doctor_reports_an_assumption_that_does_not_hold() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let failed = async || {
        let mut calls = Calls::new(|_| ());
        read_palette(&lab.palette, Some("shop"), &mut calls).await;
        Vec::from_iter(
            calls
                .made
                .into_iter()
                .filter(|it| it.error.is_some())
                .map(|it| it.name),
        )
    };
    assert_eq!(failed().await, [""; 0]);
    let unmasked = json!([{"profileUid": "1", "variables": [{"name": "token", "isSensitive": true, "value": "x"}]}]);
    let response = FaultKind::Status {
        status: 200,
        retry_after: None,
        body: Some(unmasked.to_string()),
    };
    let _fault = inject_fault(
        &lab.testbed,
        Fault::new("GET", "/v1/spectroclusters/*/variables", response),
    );
    assert_eq!(failed().await, ["assumption.masked_variables"]);
}

#[tokio::test]
async fn system_gateway_needs_no_state() {
    let mut lab = ProfilesFixture::start().await;
    let uid = lab
        .palette
        .gateways()
        .find("maas-gateway")
        .await
        .unwrap()
        .metadata
        .uid;
    let listed = json!({"items": [{"metadata": {"name": "System Private Gateway", "uid": uid}, "spec": {"isSystem": true}}]});
    let response = FaultKind::Status {
        status: 200,
        retry_after: None,
        body: Some(listed.to_string()),
    };
    let _fault = inject_fault(&lab.testbed, Fault::new("GET", "/v1/overlords", response));
    lab.fields["cloud_account"]["gateway"] = json!("System Private Gateway");
    assert!(lab.apply().await.unwrap().look.is_running_and_healthy());
    lab.assert_up_to_date().await;
}
