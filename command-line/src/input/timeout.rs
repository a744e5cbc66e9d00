//! The option `--timeout` of the commands that wait for one change.

use std::time::Duration;

use clap::Args;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::{Driver, RunOptions};

use crate::commands::service_machines::parse_timeout;

#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct TimeoutArgs {
    /// Stop waiting after TIME, such as 90m. The change continues; run the command again to resume [default: 24h]
    #[arg(long, value_name = "TIME", value_parser = parse_timeout)]
    pub(crate) timeout: Option<Duration>,
}

impl TimeoutArgs {
    pub(crate) fn to_options(self) -> RunOptions {
        self.timeout
            .into_iter()
            .fold(RunOptions::new(), RunOptions::timeout)
    }

    pub(crate) fn limit(self, driver: AnyDriver) -> AnyDriver {
        driver.with_defaults(&self.to_options())
    }

    pub(crate) fn limit_palette(self, driver: Driver) -> Driver {
        self.timeout.into_iter().fold(driver, Driver::timeout)
    }
}
