//! `--concurrency` and `--fail-fast`.

use std::num::NonZero;

use clap::Args;
use lifecycle_driver::stepwise::ScheduleOptions;

const HEADING: &str = "Options for several documents";

#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct ScheduleArgs {
    /// Run up to N documents at once, as far as their dependencies and the free machines allow [default: 1]
    #[arg(long, value_name = "N", value_parser = parse_concurrency, help_heading = HEADING)]
    concurrency: Option<NonZero<u32>>,
    /// Fail after three attempts to add a node, and start no document after a failure
    #[arg(long, help_heading = HEADING)]
    pub(crate) fail_fast: bool,
}

impl ScheduleArgs {
    pub(crate) fn to_options(self) -> ScheduleOptions {
        ScheduleOptions {
            concurrency: self.concurrency.unwrap_or(NonZero::<u32>::MIN),
            fail_fast: self.fail_fast,
        }
    }
}

fn parse_concurrency(text: &str) -> Result<NonZero<u32>, String> {
    text.parse()
        .map_err(|_| "expected a whole number of at least 1".to_owned())
}
