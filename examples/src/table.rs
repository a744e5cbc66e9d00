//! The table of call results that `maas-live` and `palette-live` print.

use lifecycle_driver::doctor::{Calls, Made};

/// Calls that are printed as they end: the name, how long it took, and why it failed if it did.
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

/// Prints how many calls there were, and whether all succeeded.
#[must_use]
pub fn end(calls: &Calls) -> bool {
    println!("{} calls, {} failed", calls.made.len(), calls.failed());
    calls.failed() == 0
}
