//! Clients created from a testbed's environment variables wait in simulated time.

#![allow(clippy::unwrap_used)]

mod virtual_time;

use std::time::Duration;

use jiff::Timestamp;
use palette_client::ClientBuilder;
use testbed::Testbed;

#[tokio::test]
async fn client_from_testbed_environment_uses_the_simulated_clock() {
    let testbed = Testbed::builder()
        .start_time("2020-01-01T00:00:00Z".parse().unwrap())
        .paused(true)
        .start()
        .await
        .unwrap();
    let variables = testbed.environment().unwrap();
    let read = |name: &str| {
        let found = variables.iter().find(|(known, _)| *known == name);
        found.map(|(_, value)| value.clone())
    };
    let client = ClientBuilder::from_vars(read).unwrap().build().unwrap();
    let clock = client.clock().clone();
    assert_eq!(clock.now(), testbed.clock().now());

    let sleeping = clock.clone();
    let sleeper = tokio::spawn(async move { sleeping.sleep(Duration::from_secs(3600)).await });
    tokio::time::sleep(Duration::from_millis(50)).await;
    testbed.clock().advance(Duration::from_secs(1800)).await;
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert!(!sleeper.is_finished(), "half an hour is left");
    testbed.clock().set_speed(100_000.0).unwrap();
    testbed.clock().resume();
    tokio::time::timeout(Duration::from_secs(60), sleeper)
        .await
        .unwrap()
        .unwrap();

    let elsewhere = |name: &str| match name {
        "PALETTE_URL" => Some("https://palette.example".to_owned()),
        name => read(name),
    };
    let client = ClientBuilder::from_vars(elsewhere)
        .unwrap()
        .build()
        .unwrap();
    let apart = Timestamp::now().duration_since(client.clock().now());
    assert!(
        apart.as_secs() < 60,
        "a server elsewhere goes by real time: {apart}"
    );
}
