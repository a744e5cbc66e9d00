//! Runs every Rust example in the manual against the simulator. `build.rs` collects the examples.

#![allow(clippy::unwrap_used)]

use std::error::Error;

use palette_maas::testbed::Testbed;
use sdk_transport::{Environment, environment};

fn variable(name: &str) -> String {
    environment::text(name).unwrap()
}

/// Returns a temporary path for a file that an example writes.
fn file(name: &str) -> &'static str {
    format!("{}/{name}", env!("CARGO_TARGET_TMPDIR")).leak()
}

/// The test of one page. It runs in `examples/`, so the examples can read `cluster.yaml`.
macro_rules! page {
    ($name:ident, $examples:block) => {
        #[tokio::test(start_paused = true)]
        async fn $name() -> Result<(), Box<dyn Error>> {
            let servers = Testbed::builder().healthy(true).start().await?;
            let _connection = palette_maas::connect_in_process(&servers);
            let variables = servers.environment()?.into_iter();
            let variables = variables.map(|(name, value)| (name.to_owned(), value));
            let examples = Box::pin(async {
                $examples
                Ok(())
            });
            Environment::new(variables.collect()).during(examples).await
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/guide.rs"));

#[test]
fn the_main_pages_have_examples() {
    for page in ["clusters", "machines"] {
        assert!(PAGES.contains(&page), "{page}.md has no Rust example");
    }
}
