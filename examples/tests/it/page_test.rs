//! The names that the test of a page needs. `build.rs` writes the tests.

pub(crate) use std::error::Error;

pub(crate) use palette_maas::testbed::Testbed;
pub(crate) use sdk_transport::Environment;
use sdk_transport::environment;

pub(crate) fn variable(name: &str) -> String {
    environment::text(name).unwrap()
}

/// Returns a temporary path for a file that an example writes.
pub(crate) fn file(name: &str) -> &'static str {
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

pub(crate) use page;
