//! Measures this thread's CPU time, so that other load has no effect. Shared by the benchmarks and the growth test.
//! They assert ratios within one run, whereas criterion measures wall-clock time and asserts nothing.
#![allow(dead_code, missing_docs, unreachable_pub)]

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

/// Returns the seconds per run of `small` and `large`, from the best of at least four alternating rounds. Noise only
/// adds time, so up to 30 more rounds run while their ratio exceeds `limit`. Real excess growth stays above the limit.
pub fn best_pair_seconds(
    limit: f64,
    least: Duration,
    mut small: impl FnMut(),
    mut large: impl FnMut(),
) -> [f64; 2] {
    let (mut of_small, mut of_large) = (f64::MAX, f64::MAX);
    for done in 1.. {
        of_small = of_small.min(mean_run_seconds(least, &mut small));
        of_large = of_large.min(mean_run_seconds(least, &mut large));
        if done >= 34 || done >= 4 && of_large <= limit * of_small {
            break;
        }
    }
    [of_small, of_large]
}

/// Returns the time ratio of `large` to `small`, measured by [`best_pair_seconds`].
pub fn run_time_ratio(
    limit: f64,
    least: Duration,
    small: impl FnMut(),
    large: impl FnMut(),
) -> f64 {
    let [of_small, of_large] = best_pair_seconds(limit, least, small, large);
    of_large / of_small
}
