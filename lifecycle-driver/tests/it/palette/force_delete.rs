//! Force deletion if Palette does not report when a deletion began.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{TryStreamExt, stream};
use http::{Request, Response};
use lifecycle_driver::Driver;
use sdk_transport::{BodyStream, Clock, ErrorKind, Transport, TransportError};
use serde_json::{Value, json};
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::fault_injection::{forbid, inject_fault};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};
use crate::support::simulated_time::{advancing_clock, maas_client, watch_options};
use crate::support::virtual_network::{direct_transport, palette_builder};

const MINUTE: Duration = Duration::from_secs(60);

/// Renames the fields with the start of a deletion, so that the client does not find them.
struct WithoutStartTime(Arc<dyn Transport>);

#[async_trait::async_trait]
impl Transport for WithoutStartTime {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        let (head, body) = self.0.send(request).await?.into_parts();
        let body = String::from_utf8(body.try_collect::<Vec<_>>().await?.concat()).unwrap();
        let body = body.replace("deletionTimestamp", "deletionTimestam_");
        let body = body.replace("abortTimestamp", "abortTimestam_");
        let body = Box::pin(stream::iter([Ok(body.into())]));
        Ok(Response::from_parts(head, body))
    }
}

fn palette_client(lab: &ProfilesFixture, clock: Clock) -> palette_client::Client {
    let testbed = &lab.testbed;
    let palette = palette_builder(testbed).transport(WithoutStartTime(direct_transport(testbed)));
    let palette = palette.api_key(testbed.palette_api_key());
    let palette = palette.project(testbed.palette().project_name());
    palette.no_rate_limits().clock(clock).build().unwrap()
}

/// Creates a cluster whose deletion will be stuck. The fixture's driver sees no start times.
async fn start() -> ProfilesFixture {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let palette = palette_client(&lab, advancing_clock(&lab.testbed));
    lab.driver = Driver::new(maas_client(&lab.testbed), palette).watch(watch_options());

    let stuck = FaultKind::Trouble {
        trouble: Trouble::StuckDeletion,
        seconds: None,
    };
    let faults = lab.testbed.faults();
    faults.inject(Fault::new("DELETE", "/v1/spectroclusters/*", stuck));
    lab
}

async fn time_out_deletion(lab: &ProfilesFixture, minutes: u32) -> sdk_transport::Error {
    let watch = watch_options().timeout(minutes * MINUTE);
    let error = lab
        .driver
        .clone()
        .watch(watch)
        .delete("shop")
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
    error
}

/// Returns how many minutes the force delete has taken. The simulator fails a request that is too early.
async fn force(driver: &Driver) -> u32 {
    let deleted = driver.force_delete("shop", "stuck").await.unwrap();
    assert_eq!(deleted.leftovers.len(), 2, "{deleted}");
    deleted.duration_s / 60
}

#[tokio::test]
async fn force_delete_counts_from_the_start_that_an_earlier_run_has_recorded() {
    let lab = start().await;
    let error = time_out_deletion(&lab, 20).await;
    assert_contains(error, &["force delete: available now"]);
    assert_eq!(force(&lab.driver).await, 0);
}

#[tokio::test]
async fn cluster_holds_the_start_if_its_cloud_account_cannot() {
    let lab = start().await;
    let _denied = inject_fault(&lab.testbed, forbid("PATCH", "/v1/cloudaccounts/maas/*"));
    time_out_deletion(&lab, 20).await;
    assert_eq!(force(&lab.driver).await, 0);
}

#[tokio::test]
async fn force_delete_waits_for_the_rest_of_the_15_minutes_even_if_its_clock_is_ahead() {
    let lab = start().await;
    time_out_deletion(&lab, 5).await;

    let (now, sleep) = (lab.testbed.clock(), lab.testbed.clock());
    let ahead = Clock::new(
        move || now.now() + 60 * MINUTE,
        move |time| {
            let sleep = sleep.clone();
            async move { sleep.advance(time).await }
        },
    );
    let driver = Driver::from_palette(palette_client(&lab, ahead)).without_maas(true);
    let minutes = force(&driver.watch(watch_options())).await;
    assert!((10..15).contains(&minutes), "{minutes}");
}

#[tokio::test]
async fn force_delete_observes_the_15_minutes_if_nothing_can_be_recorded() {
    let lab = start().await;
    lab.set_rules(json!({"annotations": "drop"}));
    let _denied = inject_fault(&lab.testbed, forbid("PATCH", "/v1/cloudaccounts/maas/*"));
    lab.call("DELETE", "", Value::Null).await;
    lab.testbed.clock().advance(600 * MINUTE).await;

    let minutes = force(&lab.driver).await;
    assert!((15..20).contains(&minutes), "{minutes}");
}

#[tokio::test]
async fn deletion_that_ends_during_the_wait_is_not_forced() {
    let lab = start().await;
    lab.testbed.faults().clear();
    lab.call("DELETE", "", Value::Null).await;
    lab.testbed.history().clear();

    let deleted = lab.driver.force_delete("shop", "stuck").await.unwrap();
    assert_eq!(deleted.leftovers, []);
    let mut requests = lab.testbed.history().requests().into_iter();
    assert!(!requests.any(|it| it.method == "DELETE" && it.path.contains("spectroclusters")));
}
