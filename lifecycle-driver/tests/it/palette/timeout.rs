//! The timeout covers a whole operation, not each of its waits.

use std::time::Duration;

use lifecycle_core::spec::PackOverride;
use lifecycle_driver::ApplyOptions;
use sdk_transport::ErrorKind;
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::event_collection::run_with_events;
use crate::support::fault_injection::inject_fault;
use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::{palette_driver, testbed_builder, watch_options};
use crate::support::submission::submit;

/// The cluster is created within the timeout, but its agent never picks up the change.
#[tokio::test]
async fn wait_for_an_unresponsive_cluster_agent_counts_toward_the_overall_timeout() {
    let testbed = testbed_builder().start().await.unwrap();
    let limit = Duration::from_secs(1800);
    let driver = palette_driver(&testbed).watch(watch_options().timeout(limit));
    let (mut cluster, _) = example_cluster();
    cluster.control_plane.size = 1;
    cluster.workers[0].size = 1;
    submit(&driver, &cluster).await;

    let trouble = FaultKind::Trouble {
        trouble: Trouble::SilentAgent,
        seconds: None,
    };
    let fault = Fault::new("PATCH", "/v1/spectroclusters/*/profiles", trouble);
    let _fault = inject_fault(&testbed, fault);
    let profile = cluster.cluster_profile.as_mut().unwrap();
    profile.packs.push(
        PackOverride::new("cni-calico").values("pack:\n  namespace: kube-system\nmanifests: {}\n"),
    );
    let began = testbed.clock().now();
    let (applied, events) =
        run_with_events(driver.apply(&cluster, &ApplyOptions::new().ignore_blockers(true))).await;
    let error = applied.unwrap_err();

    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
    assert!(
        error
            .to_string()
            .contains(r#"cluster "edge-lab" to download the profile change"#),
        "{error}"
    );
    let took = testbed.clock().now().duration_since(began).as_secs();
    assert!((1800..2000).contains(&took), "{took}: {events:#?}");
}
