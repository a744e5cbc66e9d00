//! On a cluster with random profiles and settings, `apply` and `scale` change nothing except what was edited.

use proptest::collection::vec;
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::support::case_runners::check_async_property;
use crate::support::profiles_fixture::{ProfilesFixture, RANGES, call, infra_packs};
use crate::support::request_history::write_requests;

#[derive(Clone, Debug)]
struct RandomProfile {
    region: Option<String>,
    has_secret: bool,
    overrides_values: bool,
    manifests: usize,
    /// The field of the pack that a pending update changes.
    pending_update: Option<&'static str>,
}

fn random_profile() -> impl Strategy<Value = RandomProfile> {
    let update = prop::option::weighted(0.4, prop::sample::select(vec!["tag", "values"]));
    let fields = (
        prop::option::of("[a-z0-9:#][ -~]{0,3}"),
        prop::bool::weighted(0.2),
        any::<bool>(),
        0..3_usize,
        update,
    );
    fields.prop_map(
        |(region, has_secret, overrides_values, manifests, pending_update)| RandomProfile {
            region,
            has_secret,
            overrides_values,
            manifests,
            pending_update,
        },
    )
}

/// Several profiles can have one pack only under different display names.
fn nginx_values(index: usize, replicas: u32) -> String {
    format!("replicas: {replicas}\npack:\n  spectrocloud.com/display-name: nginx-{index}\n")
}

fn nginx(index: usize) -> Value {
    json!([{"name": "nginx", "tag": "1.12.3", "values": nginx_values(index, 1)}])
}

/// Profile 0 is the cluster profile. The last pack of every profile is nginx.
fn packs_of(index: usize, nginx: &Value) -> Value {
    let mut packs = if index == 0 {
        infra_packs(RANGES)
    } else {
        json!([])
    };
    packs.as_array_mut().unwrap().push(nginx[0].clone());
    packs
}

async fn build_cluster(profiles: &[RandomProfile]) -> ProfilesFixture {
    let mut lab = ProfilesFixture::start().await;
    for (index, profile) in profiles.iter().enumerate() {
        let uid = lab
            .publish(&format!("p{index}@1.0.0"), packs_of(index, &nginx(index)))
            .await;
        if index == 0 {
            lab.fields["cluster_profile"] = json!({"name": "p0"});
            lab.apply().await.unwrap();
        }
        let region = profile
            .region
            .iter()
            .map(|it| json!({"name": "region", "value": it}));
        let variables = Value::from_iter(
            region.chain(
                profile
                    .has_secret
                    .then(|| json!({"name": "token", "value": "sesame"})),
            ),
        );
        let manifests = (0..profile.manifests)
            .map(|n| json!({"name": format!("m{n}"), "content": format!("of: {index}")}));
        let values = nginx_values(index, if profile.overrides_values { 5 } else { 1 });
        let pack =
            json!({"name": "nginx", "values": values, "manifests": Value::from_iter(manifests)});
        lab.attach(json!({"uid": uid, "packValues": [pack], "variables": variables}))
            .await;
        if let Some(field) = profile.pending_update {
            let mut edited = nginx(index);
            edited[0][field] = json!(if field == "tag" {
                "1.13.1".to_owned()
            } else {
                nginx_values(index, 2)
            });
            lab.edit_in_place(&uid, packs_of(index, &edited)).await;
        }
    }
    lab.call(
        "PATCH",
        "/metadata",
        json!({"metadata": {"name": "shop", "annotations": {"cost-centre": "7"}}}),
    )
    .await;
    lab.call(
        "POST",
        "/upgrade/settings",
        json!({"spectroComponents": "lock"}),
    )
    .await;
    lab
}

/// Everything that Palette stores about the cluster, except for the driver's own annotations.
async fn stored_state(lab: &ProfilesFixture) -> Value {
    let cluster = lab.call("GET", "", Value::Null).await;
    let config = cluster["spec"]["cloudConfigRef"]["uid"].as_str().unwrap();
    let config = call(
        &lab.palette,
        "GET",
        &format!("/v1/cloudconfigs/maas/{config}"),
        Value::Null,
    )
    .await;
    let mut annotations = cluster["metadata"]["annotations"].clone();
    for own in [
        "palette-maas/profiles",
        "palette-maas/baselines",
        "palette-maas/rollout",
        "palette-maas/managed",
    ] {
        annotations.as_object_mut().unwrap().remove(own);
    }
    json!({
        "profiles": lab.profiles().await, "config": config["spec"], "settings": cluster["spec"]["clusterConfig"],
        "labels": cluster["metadata"]["labels"], "annotations": annotations,
    })
}

async fn assert_apply_results_in(lab: &ProfilesFixture, expected: &Value) {
    assert_eq!(lab.apply().await.unwrap().changes.len(), 1);
    assert!(
        write_requests(&lab.testbed)
            .iter()
            .all(|it| !it.body.contains("********"))
    );
    assert_eq!(stored_state(lab).await, *expected);
}

#[test]
fn describe_edit_and_scale_preserve_everything_else() {
    let cases = if std::env::var_os("PROVE").is_some() {
        200
    } else {
        8
    };
    check_async_property(cases, vec(random_profile(), 1..5), async |profiles| {
        let mut lab = build_cluster(&profiles).await;
        let mut expected = stored_state(&lab).await;
        lab.driver.scale("shop", None, 2).await.unwrap();
        expected["config"]["machinePoolConfig"][1]["size"] = json!(2);
        assert_eq!(stored_state(&lab).await, expected);

        lab.fields = json!(lab.driver.describe("shop").await.unwrap());
        lab.assert_only_recorded().await;
        lab.fields["tags"] = json!(["team:shop"]);
        expected["labels"]["team"] = json!("shop");
        assert_apply_results_in(&lab, &expected).await;
        lab.fields["workers"][0]["size"] = json!(1);
        expected["config"]["machinePoolConfig"][1]["size"] = json!(1);
        assert_apply_results_in(&lab, &expected).await;

        for (index, profile) in profiles.iter().enumerate() {
            let entry = index
                .checked_sub(1)
                .map_or("/cluster_profile".to_owned(), |n| {
                    format!("/addon_profiles/{n}")
                });
            let name = format!("p{index}");
            lab.fields.pointer_mut(&entry).unwrap()["variables"]["tier"] = json!("gold");
            expected["profiles"][&name]["variables"]["tier"] = json!("gold");
            assert_apply_results_in(&lab, &expected).await;

            let before = lab.fields.clone();
            lab.fields.pointer_mut(&entry).unwrap()["packs"] =
                json!([{"name": "nginx", "values": nginx_values(index, 9)}]);
            if profile.pending_update.is_some() || profile.has_secret {
                lab.assert_refused(if profile.has_secret {
                    "could erase"
                } else {
                    "pending update"
                })
                .await;
                lab.fields = before;
            } else {
                expected["profiles"][&name]["packs"]["nginx"]["values"] =
                    json!(nginx_values(index, 9));
                assert_apply_results_in(&lab, &expected).await;
            }
        }
        lab.forget_managed_settings().await;
        lab.fields["addon_profiles"] = json!([]);
        lab.assert_only_recorded().await;
    });
}
