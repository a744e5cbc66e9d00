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

/// The first argument of the process whose instructions are counted. The shape, the size and the number of runs follow.
const COUNTED_RUN: &str = "counted-run";

/// Returns the instructions of one computation, without those that build its input. The program's `main` must call
/// [`serve_counted_run`].
///
/// # Panics
/// If Valgrind is missing, or the computation fails.
#[must_use]
pub fn count_instructions(shape: &str, size: u32) -> u64 {
    let count = |runs| count_process_instructions(&[COUNTED_RUN, shape, &size.to_string(), runs]);
    count("1") - count("0")
}

/// Returns whether [`count_instructions`] has started this process, after running what `prepare` returns for its shape
/// and size.
///
/// # Panics
/// If an argument is not a number.
pub fn serve_counted_run<F: FnMut()>(prepare: impl FnOnce(&str, u32) -> F) -> bool {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.as_slice() {
        [mode, shape, size, runs] if mode == COUNTED_RUN => {
            let mut run = prepare(shape, size.parse().unwrap());
            (0..runs.parse::<u32>().unwrap()).for_each(|_| run());
            true
        }
        _ => false,
    }
}

fn count_process_instructions(arguments: &[&str]) -> u64 {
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
