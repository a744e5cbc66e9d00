//! A blocker, a missing approval or an exceeded limit stops every document. A later failure stops only its own.

use lifecycle_core::Pct;
use lifecycle_driver::{APPROVAL_NEEDED, NOT_STARTED, PoolDriver, SetOptions, TOO_MANY_LOST};
use serde_json::Value;
use testbed::{Fault, FaultKind};

use super::fixture::{Site, approved, cluster, cluster_on_latest_profile, pools, profile, to_set};
use crate::support::fault_injection::inject_fault;
use crate::support::profiles_fixture::assert_contains;
use crate::support::simulated_time::watch_options;

fn error_codes(error: &sdk_transport::Error) -> Vec<Option<&str>> {
    let documents = error.details().unwrap()["documents"].as_array().unwrap();
    documents
        .iter()
        .map(|it| it["error"]["code"].as_str())
        .collect()
}

#[tokio::test(start_paused = true)]
async fn max_lost_limits_all_documents_together() {
    let site = Site::start(6).await;
    site.apply(&[
        cluster(2),
        pools("one", 1, "jammy"),
        pools("two", 1, "jammy"),
    ])
    .await;
    let smaller = [
        cluster(1),
        pools("one", 0, "jammy"),
        pools("two", 0, "jammy"),
    ];

    for limit in [Pct::Count(2), "50%".parse().unwrap()] {
        let result = site
            .apply_with(&smaller, &SetOptions::new().max_lost(limit))
            .await;
        assert_contains(
            site.assert_refused(result, TOO_MANY_LOST),
            &["3 of 5 in-use machines", "1 in \"shop\""],
        );
    }

    site.apply_with(&smaller, &SetOptions::new().max_lost(Pct::Count(3)))
        .await
        .unwrap();
    assert_eq!(site.hostnames("Deployed").len(), 2);
}

#[tokio::test(start_paused = true)]
async fn limit_of_a_document_stops_the_set_unless_the_call_overrides_it() {
    let site = Site::start(3).await;
    site.apply(&[pools("one", 1, "jammy"), pools("two", 1, "jammy")])
        .await;
    let mut documents = [pools("one", 0, "jammy"), pools("two", 0, "jammy")];
    documents[1]["max_lost"] = 0.into();

    let error = site.assert_refused(
        site.apply_with(&documents, &SetOptions::new()).await,
        TOO_MANY_LOST,
    );
    assert_eq!(
        error_codes(&error),
        [Some(NOT_STARTED), Some(TOO_MANY_LOST)]
    );

    site.apply_with(&documents, &SetOptions::new().max_lost(Pct::Count(2)))
        .await
        .unwrap();
}

#[tokio::test(start_paused = true)]
async fn missing_approval_stops_the_profile_that_causes_it() {
    let site = Site::start(4).await;
    site.apply(&[profile("1.0.0", "1.32.8"), cluster_on_latest_profile()])
        .await;
    let documents = [
        profile("1.1.0", "1.33.4"),
        cluster_on_latest_profile(),
        pools("web", 1, "jammy"),
    ];
    assert!(site.preview(&documents).await.needs_approval);

    let error = site.assert_refused(
        site.apply_with(&documents, &SetOptions::new()).await,
        APPROVAL_NEEDED,
    );

    assert_eq!(
        error_codes(&error),
        [Some(NOT_STARTED), Some(APPROVAL_NEEDED), Some(NOT_STARTED)]
    );
    site.apply(&documents).await;
}

#[tokio::test(start_paused = true)]
async fn failure_during_the_run_lets_the_other_documents_continue() {
    let site = Site::start(4).await;
    let documents = [
        profile("1.0.0", "1.32.8"),
        cluster_on_latest_profile(),
        pools("web", 1, "jammy"),
    ];
    let _fault = inject_fault(
        &site.testbed,
        Fault::new(
            "POST",
            "/v1/clusterprofiles",
            FaultKind::Status {
                status: 403,
                retry_after: None,
                body: None,
            },
        ),
    );

    let error = site.apply_with(&documents, &approved()).await.unwrap_err();

    let failed = error_codes(&error)
        .iter()
        .map(Option::is_some)
        .collect::<Vec<_>>();
    assert_eq!(failed, [true, true, false], "{error}");
    assert_eq!(site.hostnames("Deployed").len(), 1);
}

#[tokio::test(start_paused = true)]
async fn set_of_pools_needs_no_palette() {
    let site = Site::start(3).await;
    let driver = PoolDriver::new(site.maas.clone()).watch(watch_options());
    let apply = async |documents: &[Value]| {
        driver
            .apply_set(&to_set(documents), &SetOptions::new())
            .await
    };
    site.testbed.history().clear();

    let error = site.assert_refused(
        apply(&[pools("one", 1, "jammy"), cluster(1)]).await,
        "INVALID_INPUT",
    );
    assert_contains(error, &["shop.json: cluster shop"]);

    apply(&[pools("one", 1, "jammy"), pools("two", 1, "jammy")])
        .await
        .unwrap();
    let requests = site.testbed.history().requests();
    assert!(requests.iter().all(|it| it.path.starts_with("/MAAS/")));
}
