//! Runners for tests that have many generated cases.

use std::fmt::Write as _;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use proptest::prelude::*;
use proptest::test_runner::TestRunner;

/// Runs a test for each case, as many at a time as there are processors, and gives the results in the order of the cases. A test may leave something to the
/// next one of its thread.
pub(crate) fn side_by_side<C: Sync, S: Default, R: Send>(
    cases: &[C],
    test: impl AsyncFn(&mut S, &C) -> R + Sync,
) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let work = || {
        let mut runtime = tokio::runtime::Builder::new_current_thread();
        let runtime = runtime.enable_all().build().unwrap();
        let (mut left, mut results) = (S::default(), Vec::new());
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            let Some(case) = cases.get(number) else {
                drop(left);
                return results;
            };
            results.push((number, runtime.block_on(test(&mut left, case))));
        }
    };
    let threads = thread::available_parallelism().map_or(2, NonZero::get);
    let mut results: Vec<(usize, R)> = thread::scope(|scope| {
        let threads: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        let results = threads.into_iter().map(|it| it.join().unwrap());
        results.flatten().collect()
    });
    results.sort_by_key(|(number, _)| *number);
    results.into_iter().map(|(_, result)| result).collect()
}

/// Any number, always the same for the same.
pub(crate) fn random(of: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    of.hash(&mut hasher);
    hasher.finish()
}

/// Compares what fails with the list of what is known to fail: by the name of the case, and with what happens. Both have to agree.
pub(crate) fn check_failures(
    found: impl IntoIterator<Item = (String, Result<(), String>)>,
    known: &[(&str, &str)],
) {
    let mut wrong = String::new();
    let mut names = Vec::new();
    for (name, outcome) in found {
        let known = known.iter().find(|(it, _)| *it == name);
        match (&outcome, known) {
            (Ok(()), None) => {}
            (Err(happens), Some((_, expected))) if happens.contains(expected) => {}
            (Err(happens), Some((_, expected))) => {
                writeln!(
                    wrong,
                    "{name}: {happens}\n    and not, as listed: {expected}"
                )
                .unwrap();
            }
            (Err(happens), None) => writeln!(wrong, "{name}: {happens}").unwrap(),
            (Ok(()), Some(_)) => {
                writeln!(wrong, "{name} works now: take it off the list").unwrap();
            }
        }
        names.push(name);
    }
    for (name, _) in known.iter().filter(|(it, _)| {
        std::env::var_os("EDIT").is_none() && !names.iter().any(|name| name == it)
    }) {
        writeln!(wrong, "{name} is listed, and no such case exists").unwrap();
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}

/// Tries something with so many random values.
pub(crate) fn try_each<S: Strategy>(cases: u32, values: S, try_one: impl AsyncFn(S::Value)) {
    let mut runtime = tokio::runtime::Builder::new_multi_thread();
    let runtime = runtime.enable_all().build().unwrap();
    let config = ProptestConfig {
        cases,
        max_shrink_iters: 8,
        ..ProptestConfig::default()
    };
    let tried = TestRunner::new(config).run(&values, |value| {
        runtime.block_on(try_one(value));
        Ok(())
    });
    tried.unwrap();
}
