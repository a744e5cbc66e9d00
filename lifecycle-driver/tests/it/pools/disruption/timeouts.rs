//! What the error of a run says about its waits, and about the machines that it has created.

use std::time::Duration;

use lifecycle_driver::Created;
use lifecycle_driver::pools::{PoolDriver, ServiceOptions};
use sdk_transport::{Error, ErrorKind};

use crate::support::simulated_time::watch_options;
use crate::support::workers_fixture::WorkersFixture;

fn hurried(lab: &WorkersFixture) -> PoolDriver {
    lab.driver()
        .watch(watch_options().timeout(Duration::from_secs(240)))
}

fn assert_timeout_names(error: &Error, text: &str) {
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
    assert!(error.to_string().contains(text), "{error}");
}

#[tokio::test]
async fn timeout_names_the_failed_hook_whose_machine_keeps_its_turn() {
    let lab = WorkersFixture::start(3, "rolling_update: contract_first").await;
    let driver = hurried(&lab)
        .before_release(|_| async { Err(Error::invalid_input("the balancer is down")) });
    let error = driver.apply(&lab.edited(3, "noble")).await.unwrap_err();

    let [hostname] = &*lab.cordoned_nodes() else {
        panic!("{:?}", lab.cordoned_nodes())
    };
    assert_timeout_names(
        &error,
        &format!("`before_release` hook failed for {hostname}: the balancer is down"),
    );
}

#[tokio::test]
async fn timeout_names_the_terminating_pod() {
    for is_restart in [false, true] {
        let lab = WorkersFixture::start(1, "").await;
        let pod = lab
            .kubernetes
            .state()
            .add_system_pod("stuck", &lab.names[0], None);
        lab.kubernetes.state().pods.get_mut(&pod).unwrap()["metadata"]["deletionTimestamp"] =
            lab.testbed.clock().now().to_string().into();

        let result = if is_restart {
            hurried(&lab)
                .service(&lab.file, &ServiceOptions::new())
                .await
                .map(drop)
        } else {
            hurried(&lab).apply(&lab.edited(0, "jammy")).await.map(drop)
        };
        assert_timeout_names(&result.unwrap_err(), &pod);
    }
}

#[tokio::test]
async fn created_lists_no_machine_that_was_in_use() {
    for (size, series, expected) in [(3, "jammy", 1), (2, "noble", 0)] {
        let lab =
            WorkersFixture::start(2, "same_machine: true, rolling_update: contract_first").await;
        let error = hurried(&lab)
            .apply(&lab.edited(size, series))
            .await
            .unwrap_err();

        let created: Created = serde_json::from_value(
            error
                .details()
                .and_then(|it| it.get("created"))
                .cloned()
                .unwrap_or_default(),
        )
        .unwrap_or_default();
        assert_eq!(created.resources().len(), expected, "{created:?}");
        assert!(
            created
                .resources()
                .iter()
                .all(|it| !lab.names.contains(&it.name))
        );
    }
}
