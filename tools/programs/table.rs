//! The table of call results that `maas-live` and `palette-live` print.

use lifecycle_driver::doctor::{Calls, Made};

/// Creates a table that prints each call when it finishes: its name, its duration and any error.
#[must_use]
pub fn table() -> Calls {
    Calls::new(|made: &Made| {
        let result = match (&made.finding, &made.error) {
            (Some(finding), _) => format!("{}: {}", finding.verdict.as_str(), finding.detail),
            (None, Some(error)) => error.to_string(),
            (None, None) => "ok".to_owned(),
        };
        println!(
            "{:<28} {:>7} ms  {result}",
            made.name,
            made.took.as_millis()
        );
    })
}

/// Prints the total and failed call counts. Returns whether all calls succeeded.
#[must_use]
pub fn end(calls: &Calls) -> bool {
    println!("{} calls, {} failed", calls.made.len(), calls.failed());
    calls.failed() == 0
}
