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
        #[tokio::test]
        async fn $name() -> Result<(), Box<dyn Error>> {
            // The `machines` page has 40-minute timeouts, which last about two seconds at this speed.
            let speed = if stringify!($name) == "machines" { 1000.0 } else { 2000.0 };
            let servers = Testbed::builder().speed(speed).healthy(true).start().await?;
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
