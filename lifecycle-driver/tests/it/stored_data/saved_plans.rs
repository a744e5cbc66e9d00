//! Saved plans that replace both machines of a pool, and both nodes of a cluster.

use jiff::Timestamp;
use lifecycle_core::spec;
use lifecycle_driver::{ApplyOptions, ClusterDocument, PLAN_CHANGED};
use serde_json::json;

use super::fixture::{edit_plan, read, read_field, read_plan};
use crate::support::profiles_fixture::ProfilesFixture;
use crate::support::request_history::write_summaries;
use crate::support::stored_data::StoredPools;

const POOLS: &str = "saved-plan-pools";
const CLUSTER: &str = "saved-plan-cluster";
/// 22:00 in Berlin, on the first Saturday after the recording.
const WINDOW_OPENS: &str = "2027-01-02T21:00:00Z";

#[tokio::test]
async fn stored_pools_plan_runs_only_in_its_window() {
    let stored: StoredPools = read(POOLS);
    let (lab, file) = (stored.load().await, stored.document());
    let driver = lab.admin.clone().plan(&read_plan(POOLS, &lab.testbed));
    let count_changes = || ["release", "deploy"].map(|op| lab.count_requests(op));

    let error = driver.apply(&file).await.unwrap_err();
    assert_eq!(error.code(), "E_OUTSIDE_WINDOW", "{error}");
    assert_eq!(count_changes(), [0, 0]);

    let (clock, opening) = (
        lab.testbed.clock(),
        WINDOW_OPENS.parse::<Timestamp>().unwrap(),
    );
    clock
        .advance(opening.duration_since(clock.now()).unsigned_abs())
        .await;
    driver.apply(&file).await.unwrap();
    assert_eq!(count_changes(), [2, 2]);
}

#[tokio::test]
async fn stored_pools_plan_does_not_cover_later_installations() {
    let stored: StoredPools = read(POOLS);
    let lab = stored.load().await;
    let driver = lab.admin.clone().ignore_windows(true);
    let mut earlier = stored.document();
    "ubuntu/jammy".clone_into(&mut earlier.document.pools[0].image);
    driver.delete("lab").await.unwrap();
    driver.apply(&earlier).await.unwrap();
    lab.testbed.history().clear();

    let driver = driver.plan(&read_plan(POOLS, &lab.testbed));
    let error = driver.apply(&stored.document()).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(lab.count_requests("release"), 0);
}

fn read_cluster_document(pointer: &str) -> spec::ClusterDocument {
    let text: String = read_field(CLUSTER, pointer);
    ClusterDocument::parse(&text, "cluster.yaml")
        .unwrap()
        .document
}

#[tokio::test]
async fn stored_cluster_plan_replaces_only_the_nodes_that_it_names() {
    let lab = ProfilesFixture::start().await;
    let [before, after] = ["/applied_document", "/document"].map(read_cluster_document);
    let options = ApplyOptions::new().approve_repave(true);
    let cluster = lab.driver.apply(&before, &options).await.unwrap();
    lab.testbed.history().clear();

    // The simulator assigns UIDs, so the plan still names the nodes of the recorded cluster.
    let plan = edit_plan(read_plan(CLUSTER, &lab.testbed), |plan| {
        plan.uid = Some(cluster.uid.clone());
    });
    let driver = lab.driver.clone().plan(&plan);
    let error = driver.apply(&after, &options).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    let plan = edit_plan(plan, |plan| {
        for planned in &mut plan.lost {
            let pool = planned.pool.as_ref().unwrap();
            let mut nodes = cluster.look.nodes.iter();
            let node = nodes.find(|it| it.pool == *pool).unwrap();
            (planned.name, planned.uid) = (node.name.clone(), node.uid.clone());
        }
    });
    let driver = lab.driver.clone().plan(&plan);
    let nodes = driver.apply(&after, &options).await.unwrap().look.nodes;
    assert_eq!((plan.machines_lost(), nodes.len()), (2, 2));
    for planned in &plan.lost {
        assert!(nodes.iter().all(|it| it.uid != planned.uid), "{planned:?}");
    }
}

#[tokio::test]
async fn plan_without_the_field_prune_has_the_defaults_of_its_release() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["role_bindings"] =
        json!([{"role": "view", "subjects": [{"kind": "Group", "name": "sales"}]}]);
    lab.apply().await.unwrap();
    let cluster = lab.palette.cluster("shop");
    cluster.set_tags(&["env:lab".to_owned()]).await.unwrap();
    lab.fields["role_bindings"].take();

    // That release removed other clients' tags, and kept the roles of an omitted `role_bindings`.
    let preview = lab
        .driver
        .clone()
        .prune(true)
        .preview(&lab.document())
        .await;
    let plan = edit_plan(preview.unwrap().agreement.unwrap(), |plan| {
        plan.prune = None;
        plan.settings
            .as_mut()
            .unwrap()
            .retain(|path, _| !path.starts_with("role_bindings"));
    });
    let driver = lab.driver.clone().plan(&plan);
    driver
        .apply(&lab.document(), &ApplyOptions::new())
        .await
        .unwrap();

    let described = lab.driver.describe("shop").await.unwrap();
    assert!(described.tags.is_empty() && described.role_bindings.is_some());
    assert_eq!(lab.apply().await.unwrap().changes.len(), 1);
}
