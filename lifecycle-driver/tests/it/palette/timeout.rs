//! One time limit holds for a whole operation, whatever it waits for in turn.

use std::time::Duration;

use lifecycle_core::spec::PackOverride;
use lifecycle_driver::ApplyOptions;
use sdk_transport::ErrorKind;
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::documents::document;
use crate::support::events::told;
use crate::support::faults::inject_fault;
use crate::support::simulated_time::{builder, driver, watch};

/// The cluster is created within the limit, and its agent then never takes a change.
#[tokio::test]
async fn a_silent_agent_has_only_the_time_that_is_left() {
    let testbed = builder().start().await.unwrap();
    let limit = Duration::from_secs(1800);
    let driver = driver(&testbed).watch(watch().timeout(limit));
    let (mut cluster, positions) = document();
    cluster.control_plane.size = 1;
    cluster.workers[0].size = 1;
    driver.submit(&cluster, &positions).await.unwrap();

    let trouble = FaultKind::Trouble {
        trouble: Trouble::SilentAgent,
        seconds: None,
    };
    let fault = Fault::new("PATCH", "/v1/spectroclusters/*/profiles", trouble);
    let _fault = inject_fault(&testbed, fault);
    let profile = cluster.cluster_profile.as_mut().unwrap();
    profile.packs.push(PackOverride {
        name: "cni-calico".to_owned(),
        tag: None,
        values: "pack:\n  namespace: kube-system\nmanifests: {}\n".to_owned(),
    });
    let began = testbed.clock().now();
    let (applied, events) = told(driver.apply(&cluster, &ApplyOptions::new())).await;
    let error = applied.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
    assert!(
        error.to_string().contains("the agent of edge-lab"),
        "{error}"
    );
    let took = testbed.clock().now().duration_since(began).as_secs();
    assert!((1800..2000).contains(&took), "{took}: {events:#?}");
}
