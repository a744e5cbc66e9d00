//! Deleting a set: in reverse order, with one verdict.

use lifecycle_core::{MachineSet, Pct};
use lifecycle_driver::{PLAN_CHANGED, PoolDriver, SetOptions};

use super::fixture::{
    Site, blocker_codes, cluster, cluster_on_latest_profile, pools, profile, to_set,
};
use crate::support::fault_injection::{forbid, inject_fault};

#[tokio::test(start_paused = true)]
async fn blocked_deletion_stops_the_whole_set() {
    let site = Site::start(3).await;
    site.apply(&[profile("1.0.0", "1.32.8"), cluster_on_latest_profile()])
        .await;
    let node = MachineSet::Machine(site.hostnames("Deployed").remove(0));
    let documents = [
        profile("1.0.0", "1.32.8"),
        cluster_on_latest_profile(),
        pools("web", 1, "jammy"),
    ];
    site.apply(&documents).await;
    let (set, maintenance) = (to_set(&documents), PoolDriver::new(site.maas.clone()));

    maintenance.begin_maintenance(&node).await.unwrap();
    let preview = site.driver.preview_delete_set(&set).await.unwrap();
    assert_eq!(blocker_codes(&preview)[0], ("shop", "E_IN_MAINTENANCE"));
    site.testbed.history().clear();
    site.assert_refused(
        site.driver.delete_set(&set, &SetOptions::new()).await,
        "E_IN_MAINTENANCE",
    );

    // The profile is in use, but only by a cluster that is deleted before it.
    maintenance.end_maintenance(&node).await.unwrap();
    let plan = site
        .driver
        .preview_delete_set(&set)
        .await
        .unwrap()
        .saved_plan()
        .unwrap();
    let options = SetOptions::new().plan(plan);
    let limited = options.clone().max_lost(Pct::Count(0));
    site.testbed.history().clear();
    site.assert_refused(
        site.driver.delete_set(&set, &limited).await,
        "INVALID_INPUT",
    );
    let outcome = site.driver.delete_set(&set, &options).await.unwrap();
    assert_eq!(
        Vec::from_iter(outcome.documents.iter().map(|it| &*it.name)),
        ["web", "shop", "base"]
    );
    assert_eq!(site.hostnames("Ready").len(), 3);

    assert_eq!(
        site.driver
            .delete_set(&set, &options)
            .await
            .unwrap()
            .documents,
        []
    );
    assert_eq!(
        site.driver
            .delete_set(&set, &SetOptions::new())
            .await
            .unwrap_err()
            .code(),
        "NOT_FOUND"
    );
}

#[tokio::test(start_paused = true)]
async fn outdated_plan_of_one_document_stops_the_deletion_of_all() {
    let site = Site::start(3).await;
    let documents = [pools("one", 1, "jammy"), pools("two", 1, "jammy")];
    site.apply(&documents).await;
    let set = to_set(&documents);
    let plan = site
        .driver
        .preview_delete_set(&set)
        .await
        .unwrap()
        .saved_plan()
        .unwrap();

    site.apply(&[pools("one", 2, "jammy")]).await;
    site.testbed.history().clear();

    site.assert_refused(
        site.driver
            .delete_set(&set, &SetOptions::new().plan(plan))
            .await,
        PLAN_CHANGED,
    );
}

#[tokio::test(start_paused = true)]
async fn deletion_that_leftovers_have_stopped_fails() {
    let site = Site::start(4).await;
    let documents = ["east", "west"].map(|name| {
        let mut document = cluster(1);
        document["name"] = name.into();
        document["cloud_account"]["name"] = format!("{name}-account").into();
        document
    });
    site.apply(&documents).await;

    let _fault = inject_fault(&site.testbed, forbid("DELETE", "/v1/cloudaccounts/maas/*"));
    let options = SetOptions::new().fail_fast(true);
    let error = site
        .driver
        .delete_set(&to_set(&documents), &options)
        .await
        .unwrap_err();
    assert_eq!(error.code(), "NOT_STARTED", "{error}");
    assert!(error.to_string().contains("west-account"), "{error}");
    assert_eq!(site.hostnames("Deployed").len(), 2);
}
