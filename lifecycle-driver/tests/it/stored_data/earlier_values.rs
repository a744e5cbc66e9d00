//! A saved plan with `earlier_values` and keyed digests.

use lifecycle_driver::{ApplyOptions, ClusterDocument, PLAN_CHANGED};

use super::fixture::{edit_plan, read_field, read_plan};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};

const NAME: &str = "57d45a7a/saved-plan-earlier-values";

#[tokio::test]
async fn stored_plan_overwrites_only_its_earlier_values() {
    let lab = ProfilesFixture::start().await;
    let parse = |text: &str| ClusterDocument::parse(text, "cluster.yaml").unwrap();
    let [before, after]: [String; 2] =
        ["/applied_document", "/document"].map(|pointer| read_field(NAME, pointer));
    let options = ApplyOptions::new();

    let third = before.replace("first", "third").replace("1400", "1500");
    let uid = lab
        .driver
        .apply(&parse(&third), &options)
        .await
        .unwrap()
        .uid;
    let plan = edit_plan(read_plan(NAME, &lab.testbed), |plan| plan.uid = Some(uid));
    let driver = lab.driver.clone().plan(&plan);

    let error = driver.apply(&parse(&after), &options).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_contains(
        error,
        &[
            "description, which is now third",
            "mtu, which was changed after planning",
        ],
    );

    lab.driver.apply(&parse(&before), &options).await.unwrap();
    driver.apply(&parse(&after), &options).await.unwrap();
    assert_contains(lab.pack_values("shop", "cni-calico"), &["mtu: 9000"]);
}
