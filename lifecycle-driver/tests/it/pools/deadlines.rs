//! A deadline that passes during any write of a restart.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use http::{Method, Request, Response};
use lifecycle_driver::WatchOptions;
use lifecycle_driver::pools::{PoolDriver, PoolsDocument, RepairOptions, ServiceOptions};
use sdk_transport::{BodyStream, Clock, Error, ErrorKind, Transport, TransportError};
use tokio::time::{Instant, sleep};

use crate::support::simulated_time::testbed_builder;
use crate::support::virtual_network::direct_transport;

const SECOND: Duration = Duration::from_secs(1);
const HOUR: Duration = Duration::from_secs(3600);

/// Delays one write, which arrives even if its sender has given up.
struct SlowWrite {
    server: Arc<dyn Transport>,
    index: usize,
    delay: Duration,
    sent: Mutex<Vec<Instant>>,
}

#[async_trait]
impl Transport for SlowWrite {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        let mut delay = Duration::ZERO;
        if request.method() != Method::GET {
            let mut sent = self.sent.lock().unwrap();
            if sent.len() == self.index {
                delay = self.delay;
            }
            sent.push(Instant::now());
        }
        let server = self.server.clone();
        let delivery = async move {
            sleep(delay).await;
            server.send(request).await
        };
        tokio::spawn(delivery).await.unwrap()
    }
}

struct Restart {
    result: Result<(), Error>,
    write_times: Vec<Duration>,
    final_power: String,
}

async fn restart(is_repair: bool, timeout: Duration, index: usize, delay: Duration) -> Restart {
    let testbed = testbed_builder()
        .in_process()
        .paused(false)
        .start()
        .await
        .unwrap();
    let connect = |transport: Arc<dyn Transport>| {
        let clock = testbed.clock();
        let builder = maas_client::Client::builder(testbed.maas_url())
            .api_key(testbed.maas_api_key().parse().unwrap());
        PoolDriver::new(
            builder
                .clock(Clock::new(move || clock.now(), sleep))
                .shared_transport(transport)
                .build()
                .unwrap(),
        )
    };
    let file = PoolsDocument::parse(
        "{name: lab, pools: [{name: web, size: 1, image: ubuntu/jammy}]}",
        "lab.yaml",
    )
    .unwrap();
    let server = direct_transport(&testbed);
    let node = connect(server.clone())
        .apply(&file)
        .await
        .unwrap()
        .look
        .nodes
        .remove(0);

    let slow = Arc::new(SlowWrite {
        server,
        index,
        delay,
        sent: Mutex::default(),
    });
    let driver = connect(slow.clone()).watch(WatchOptions::new().timeout(timeout));
    let started = Instant::now();
    let result = if is_repair {
        driver
            .repair(&file, &RepairOptions::new().machines([&node.name]))
            .await
            .map(drop)
    } else {
        driver
            .service(&file, &ServiceOptions::new().allow_power_cut(true))
            .await
            .map(drop)
    };
    assert!(started.elapsed() <= timeout + 152 * SECOND);

    sleep(600 * SECOND).await;
    let write_times = slow
        .sent
        .lock()
        .unwrap()
        .iter()
        .map(|sent| *sent - started)
        .collect();
    Restart {
        result,
        write_times,
        final_power: testbed
            .region()
            .machine_named(&node.name)
            .unwrap()
            .power_state,
    }
}

#[tokio::test(start_paused = true)]
async fn machine_is_on_again_after_any_slow_write() {
    for is_repair in [false, true] {
        let whole = Box::pin(restart(is_repair, HOUR, 0, Duration::ZERO)).await;
        whole.result.unwrap();
        assert!(whole.write_times.len() > 2);
        for (index, sent) in whole.write_times.into_iter().enumerate() {
            let cut = Box::pin(restart(is_repair, sent + SECOND, index, 25 * SECOND)).await;
            assert_eq!(cut.final_power, "on", "write {index}: {:?}", cut.result);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn write_without_a_response_has_an_unknown_outcome() {
    for is_repair in [false, true] {
        let error = Box::pin(restart(is_repair, 60 * SECOND, 0, HOUR))
            .await
            .result
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::OutcomeUnknown, "{error}");
    }
}
