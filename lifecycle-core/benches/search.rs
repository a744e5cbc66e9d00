//! Benchmark B12: exhaustive search of a cluster with 3 control-plane nodes, two pools of 2 workers, one spare machine
//! and two faults, on one core. Prints the time next to its target, and asserts the number of states. That number
//! changes only if the engine's decisions or the state key change. If you change either, update the number here.
#![allow(clippy::unwrap_used)]

#[path = "../tests/common/mod.rs"]
mod common;

use std::time::Instant;

use common::explore::{Fault, search};
use common::scopes::multi_pool_rollout;

const EXPECTED_STATE_COUNT: usize = 517_611;

fn main() {
    let scope = multi_pool_rollout(2, 1).with_faults(2, &[Fault::Node]);
    let begun = Instant::now();
    let found = search(&scope);
    println!(
        "B12  {:<45} {:>9.1} s    target    60 s    {} states",
        scope.title(),
        begun.elapsed().as_secs_f64(),
        found.states
    );
    assert_eq!(
        found.states, EXPECTED_STATE_COUNT,
        "B12: the number of states has changed; if that is intended, update EXPECTED_STATE_COUNT"
    );
}
