//! Every kind of document converts without loss, and prints no secret.

use palette_maas::driver::{self, AnyDocument, DocumentSet};
use palette_maas::lifecycle::spec;
use palette_maas::pools::{self, PoolDriver, PoolsDocument, ServiceOptions};
use serde_json::{Value, from_value, json};

use super::{maas_builder, start};

const SECRET: &str = "hunter2";

fn fields(kind: &str) -> Value {
    let fixture: Value = include_str!("../../../../tests/fixtures/sensitive-documents.json")
        .parse()
        .unwrap();
    fixture["documents"][kind].clone()
}

#[test]
fn every_kind_converts_and_hides_its_secrets() {
    macro_rules! convert {
        ($kind:literal, $module:ident::$name:ident) => {{
            let read: $module::$name = from_value(fields($kind)).unwrap();
            let plain = spec::$name::from(read.clone());
            let written = json!($module::$name::from(plain.clone()));
            assert!(written.to_string().contains(SECRET));
            assert_eq!(*from_value::<$module::$name>(written).unwrap(), plain);
            assert!(!format!("{read:?}").contains(SECRET), "{read:#?}");
            AnyDocument::from(plain)
        }};
    }

    let set = DocumentSet::new([
        convert!("cluster", driver::ClusterDocument),
        convert!("gateway", driver::GatewayDocument),
        convert!("pools", pools::PoolsDocument),
        convert!("profile", driver::ProfileDocument),
    ])
    .unwrap();
    assert_eq!(set.documents().len(), 4);
    assert!(!format!("{set:#?}").contains(SECRET));
}

#[tokio::test(start_paused = true)]
async fn plans_and_results_hide_user_data_and_test_parameters() {
    let (servers, _connection) = start().await;
    let driver = PoolDriver::new(maas_builder(&servers).build().unwrap());
    let pools: PoolsDocument = from_value(fields("pools")).unwrap();
    let options: ServiceOptions =
        from_value(json!({"parameters": {"fio": {"url": SECRET}}})).unwrap();

    let printed = format!(
        "{:?} {:?} {options:?}",
        driver.preview(&pools).await.unwrap(),
        driver.apply(&pools).await.unwrap()
    );
    assert!(!printed.contains(SECRET), "{printed}");
}

#[test]
fn converted_document_keeps_the_content_of_its_files() {
    let folder = tempfile::tempdir().unwrap();
    let content = "#cloud-config\npackages: [jq]\n";
    std::fs::write(folder.path().join("data.yaml"), content).unwrap();
    let file = folder.path().join("document.yaml").display().to_string();

    let text =
        "{name: lab, pools: [{name: web, size: 1, image: ubuntu/jammy, user_data: data.yaml}]}";
    let pools = PoolsDocument::parse(text, &file).unwrap();
    assert_eq!(json!(pools)["pools"][0]["user_data"], content);
    assert_eq!(
        json!(pools),
        json!(spec::PoolsDocument::from(pools.clone()))
    );

    let text = "{name: lab, version: 1.0.0, type: add-on, packs: [{name: nginx, version: 1.13.1, values: data.yaml}]}";
    let profile = driver::ProfileDocument::parse(text, &file).unwrap();
    assert_eq!(json!(profile)["packs"][0]["values"], content);
}
