//! The `palette-maas` crate as a dependency of other programs.

mod documents;
mod families;
mod held_machines;
mod mistaken_input;
mod operations;
mod reference;
mod transports;

use std::io::Write;
use std::sync::{Arc, Mutex};

use palette_maas::testbed::Testbed;
use palette_maas::{InProcessConnection, connect_in_process, maas, palette};
use tracing_subscriber::{filter::LevelFilter, util::SubscriberInitExt};

async fn start() -> (Testbed, InProcessConnection) {
    let servers = Testbed::builder().healthy(true).start().await.unwrap();
    let connection = connect_in_process(&servers);
    (servers, connection)
}

fn maas_builder(servers: &Testbed) -> maas::ClientBuilder {
    maas::Client::builder(servers.maas_url()).api_key(servers.maas_api_key().parse().unwrap())
}

fn palette_builder(servers: &Testbed) -> palette::ClientBuilder {
    palette::Client::builder(servers.palette_url())
        .api_key(servers.palette_api_key())
        .project("Default")
}

#[derive(Clone, Default)]
struct Log(Arc<Mutex<Vec<u8>>>);

impl Write for Log {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

/// Returns what `work` sends to `tracing` on this thread.
async fn capture_log(work: impl Future<Output = ()>) -> String {
    // With only one subscriber, `tracing` caches the interest of the first thread that reaches an event.
    let _second = tracing_subscriber::registry().set_default();
    let log = Log::default();
    let writer = log.clone();
    let subscriber = tracing_subscriber::fmt()
        .with_max_level(LevelFilter::DEBUG)
        .with_writer(move || writer.clone());
    let _guard = subscriber.finish().set_default();

    work.await;
    String::from_utf8(log.0.lock().unwrap().clone()).unwrap()
}
