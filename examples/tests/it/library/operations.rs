//! An operation as a stream, and in the log.

use futures_util::StreamExt;
use palette_maas::driver::{ApplyOptions, ClusterDocument, Driver, OperationUpdate};

use super::{capture_log, maas_builder, palette_builder, start};

/// The targets of the filter in the README.
const TARGETS: [&str; 3] = ["palette_maas::", "sdk_transport::", "palette_client::"];

#[tokio::test(start_paused = true)]
async fn updates_end_with_the_outcome_and_each_request_is_logged_once() {
    let (servers, _connection) = start().await;
    let driver = Driver::new(
        maas_builder(&servers).build().unwrap(),
        palette_builder(&servers).build().unwrap(),
    )
    .maas_api_key(servers.maas_api_key());
    let mut cluster = ClusterDocument::read("cluster.yaml").unwrap();

    let log = capture_log(async {
        let updates: Vec<_> = driver.apply(&cluster, &ApplyOptions::new()).updates().collect().await;
        assert!(matches!(&updates[..], [Ok(OperationUpdate::Event(_)), .., Ok(OperationUpdate::Finished(applied))] if applied.is_new));
    }).await;
    assert_eq!(log.lines().find(|line| line.contains("call failed")), None);
    assert_eq!(
        log.matches("call ended").count(),
        servers.history().requests().len()
    );
    assert_eq!(
        log.lines()
            .find(|line| !TARGETS.iter().any(|target| line.contains(target))),
        None
    );

    cluster.workers[0].size = 50;
    let updates: Vec<_> = driver
        .apply(&cluster, &ApplyOptions::new())
        .updates()
        .collect()
        .await;
    assert!(matches!(&updates[..], [Ok(_), .., Err(error)] if error.code() == "E_CAPACITY"));
}
