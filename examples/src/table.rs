//! The table of call results that `maas-live` and `palette-live` print.

use lifecycle_driver::doctor::{Calls, Made};

/// Creates a table that prints each call when it finishes: its name, its duration and any error.
#[must_use]
pub fn table() -> Calls {
    Calls::new(
        |Made {
             name, took, error, ..
         }| {
            let took = took.as_millis();
            match error {
                None => println!("{name:<28} {took:>7} ms  ok"),
                Some(error) => println!("{name:<28} {took:>7} ms  {error}"),
            }
        },
    )
}

/// Prints the total and failed call counts. Returns whether all calls succeeded.
#[must_use]
pub fn end(calls: &Calls) -> bool {
    println!("{} calls, {} failed", calls.made.len(), calls.failed());
    calls.failed() == 0
}
