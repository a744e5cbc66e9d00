//! Clock and MAAS client for a testbed whose time runs by itself, faster than real time.

use sdk_transport::Clock;
use testbed::Testbed;

pub(crate) fn scaled_clock(testbed: &Testbed) -> Clock {
    let (now, sleep) = (testbed.clock(), testbed.clock());
    Clock::new(
        move || now.now(),
        move |time| {
            let sleep = sleep.clone();
            async move { sleep.sleep(time).await }
        },
    )
}

pub(crate) fn maas_client(testbed: &Testbed, key: &str) -> maas_client::Client {
    maas_client::Client::builder(testbed.maas_url())
        .api_key(key.parse().unwrap())
        .clock(scaled_clock(testbed))
        .build()
        .unwrap()
}
