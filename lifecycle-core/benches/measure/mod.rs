//! Measures this thread's CPU time, so that other load has no effect. Shared by the benchmarks and the growth test.
//! They assert ratios within one run, whereas criterion measures wall-clock time and asserts nothing.
#![allow(dead_code, missing_docs, unreachable_pub)]

use std::process::Command;
use std::time::{Duration, Instant};

/// Returns this thread's CPU time, or wall-clock time if the system does not report it.
fn cpu_time(start: Instant) -> Duration {
    let seen = std::fs::read_to_string("/proc/thread-self/schedstat").ok();
    let ns = seen.and_then(|s| s.split(' ').next()?.parse().ok());
    ns.map_or_else(|| start.elapsed(), Duration::from_nanos)
}

/// Returns the mean seconds per run. Repeats for at least `least`, because CPU time has a resolution of several
/// milliseconds.
pub fn mean_run_seconds(least: Duration, run: &mut impl FnMut()) -> f64 {
    let start = Instant::now();
    let (before, mut runs) = (cpu_time(start), 0_u32);
    loop {
        run();
        runs += 1;
        let spent = cpu_time(start) - before;
        if spent >= least {
            return spent.as_secs_f64() / f64::from(runs);
        }
    }
}

/// Returns the seconds per run in the fastest of `rounds` rounds.
pub fn best_run_seconds(rounds: u32, least: Duration, mut run: impl FnMut()) -> f64 {
    let times = (0..rounds).map(|_| mean_run_seconds(least, &mut run));
    times.fold(f64::MAX, f64::min)
}

/// Returns the seconds per run of `small` and `large`, each from the best of a fixed number of alternating rounds.
pub fn best_pair_seconds(
    least: Duration,
    mut small: impl FnMut(),
    mut large: impl FnMut(),
) -> [f64; 2] {
    const ROUNDS: u32 = 10;
    let (mut of_small, mut of_large) = (f64::MAX, f64::MAX);
    for _ in 0..ROUNDS {
        of_small = of_small.min(mean_run_seconds(least, &mut small));
        of_large = of_large.min(mean_run_seconds(least, &mut large));
    }
    [of_small, of_large]
}

/// Returns the time ratio of `large` to `small`, measured by [`best_pair_seconds`].
pub fn run_time_ratio(least: Duration, small: impl FnMut(), large: impl FnMut()) -> f64 {
    let [of_small, of_large] = best_pair_seconds(least, small, large);
    of_large / of_small
}

/// Returns the number of instructions that this program executes with these arguments.
///
/// # Panics
/// If Valgrind is missing, or the program fails.
#[must_use]
pub fn count_instructions(arguments: &[&str]) -> u64 {
    let output = Command::new("valgrind")
        .args(["--tool=cachegrind", "--cache-sim=no"])
        .arg("--cachegrind-out-file=/dev/null")
        .arg(std::env::current_exe().unwrap())
        .args(arguments)
        .output()
        .unwrap_or_else(|error| panic!("install Valgrind, which counts the instructions: {error}"));
    let report = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{report}");

    let (_, count) = report.split_once("refs:").unwrap();
    let count = count.split_whitespace().next().unwrap();
    count.replace(',', "").parse().unwrap()
}
