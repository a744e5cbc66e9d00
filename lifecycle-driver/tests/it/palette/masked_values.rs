//! A plan and its run agree about the passwords that Palette masks in pack values.

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::{DocumentSet, SetOptions};
use serde_json::{Value, json};

use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, nginx};
use crate::support::request_history::write_summaries;

fn grafana(values: &Value) -> Value {
    json!({"charts": {"kube-prometheus-stack": {"grafana": values}}})
}

fn set_of(documents: &[&Value]) -> DocumentSet {
    let documents = documents.iter().enumerate();
    let documents = documents
        .map(|(index, fields)| AnyDocument::parse(&fields.to_string(), &format!("{index}.yaml")));
    DocumentSet::new(documents.map(Result::unwrap)).unwrap()
}

#[tokio::test]
async fn run_that_publishes_a_password_also_patches_its_pack_as_planned() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let pack = json!({"name": "prometheus-operator", "version": "75.9.0", "patch": grafana(&json!({"adminPassword": "Plum-1"}))});
    let profile =
        json!({"name": "monitoring", "version": "1.0.0", "type": "add-on", "packs": [pack]});
    let pack = json!({"name": "prometheus-operator", "patch": grafana(&json!({"enabled": false}))});
    lab.fields["addon_profiles"] = json!([{"name": "monitoring", "packs": [pack]}]);

    let set = set_of(&[&profile, &lab.fields]);
    let plan = lab
        .driver
        .preview_set(&set, &SetOptions::new())
        .await
        .unwrap()
        .to_string();
    assert!(
        !plan.contains("Plum-1") && !plan.contains("error"),
        "{plan}"
    );

    lab.driver
        .apply_set(&set, &SetOptions::new())
        .await
        .unwrap();
    assert_contains(
        lab.pack_values("shop", "prometheus-operator"),
        &["Plum-1", "enabled: false"],
    );

    lab.testbed.history().clear();
    lab.driver
        .apply_set(&set, &SetOptions::new())
        .await
        .unwrap();
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn password_in_a_block_of_text_is_no_difference_and_hides_no_other_edit() {
    let mut lab = ProfilesFixture::start().await;
    let mut set_block = |user: &str| {
        let block = format!("smtp:\n  user: {user}\n  password: Plum-1\n");
        lab.fields["cluster_profile"]["packs"] =
            json!([{"name": "cni-calico", "patch": {"mail.yaml": block}}]);
        lab.document()
    };
    let [first, second] = ["alerts", "reports"].map(&mut set_block);

    lab.driver.apply(&first, &Default::default()).await.unwrap();
    assert_contains(lab.profiles().await, &["********"]);
    assert_eq!(lab.driver.preview(&first).await.unwrap().changes, []);
    assert_ne!(lab.driver.preview(&second).await.unwrap().changes, []);

    lab.apply().await.unwrap();
    assert_contains(
        lab.pack_values("shop", "cni-calico"),
        &["user: reports", "password: Plum-1"],
    );
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn described_document_masks_credentials_and_keeps_them_when_applied() {
    const VALUES: &str =
        "replicas: 1\napiToken: Plum-1\ndsn: postgres://shop:Plum-2@db.test/shop\n";
    let mut lab = ProfilesFixture::start().await;
    lab.publish("ingress@1.0.0", nginx("1.13.1")).await;
    let pack = json!({"name": "nginx", "values": VALUES});
    lab.fields["addon_profiles"] = json!([{"name": "ingress", "packs": [pack]}]);
    lab.apply().await.unwrap();

    let shown = lab.driver.clone().show_secrets(true).describe("shop").await;
    assert_contains(json!(shown.unwrap()), &["Plum-1", "Plum-2"]);
    lab.fields = json!(lab.driver.describe("shop").await.unwrap());
    assert!(!lab.fields.to_string().contains("Plum"), "{}", lab.fields);
    lab.assert_only_recorded().await;

    let values = &mut lab.fields["addon_profiles"][0]["packs"][0]["values"];
    *values = values
        .as_str()
        .unwrap()
        .replace("replicas: 1", "replicas: 2")
        .into();
    lab.apply().await.unwrap();
    let expected = VALUES.replace("replicas: 1", "replicas: 2");
    assert_eq!(lab.pack_values("shop", "nginx"), expected);

    lab.fields["name"] = json!("copy");
    lab.assert_refused("MASKED-BY-PALETTE-MAAS").await;
}
