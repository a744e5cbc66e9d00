//! Runs histories, and reports the result.
//!
//! | Variable | Effect |
//! |---|---|
//! | `SEEDS=17` or `SEEDS=0..500` | Runs these seeds. For one seed, it prints the history and its log. |
//! | `SEEDS=fresh` | Runs as many seeds as `make prove`, from a random start. |
//! | `PROVE=1` | Runs the fixed seeds of `make prove`. |
//! | `THEME=fencing` | Gives every seed this theme. |
//! | `HISTORY=FILE` | Runs only this stored history, and prints its log. |

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::num::NonZero;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Instant;
use std::{env, fs, thread};

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use crate::checks::{Check, Scope};
use crate::counts::Counts;
use crate::edits::{Edit, Field};
use crate::history::{History, Step, flow_style, folder};
use crate::shrinking::shrink;
use crate::site::Site;
use crate::themes::{Choices, Theme};
use crate::trace::{Outcome, Trace};

/// A check that applies less often than this in the seeds of `make test-long` proves too little.
const MIN_APPLIED: u64 = 10;
/// After the seeds of `make test-long`, one history in this many is long and uniform.
const UNIFORM_EVERY: u64 = 5;
/// The seeds of `make test`.
const SHORT_SEARCH: Range<u64> = 1001..1005;
/// The first seed of `make prove`. The themes were written with the lowest seeds, which therefore show least.
const FIRST_LONG_SEED: u64 = 1_000_000;

/// A system under test, with the histories that it can have.
pub(crate) trait Scenario {
    type Start: Clone + Debug + Serialize + DeserializeOwned;
    type Action: Clone + Debug + Serialize + DeserializeOwned;

    /// The folder of its themes and stored histories.
    const NAME: &str;
    const SCOPE: Scope;
    /// The number of histories in `make test-long`, and in `make prove`.
    const COUNTS: (u64, u64);

    fn starts() -> impl Strategy<Value = Self::Start>;

    fn steps() -> impl Strategy<Value = Vec<Step<Self::Action>>>;

    fn fields() -> Vec<Field>;

    async fn run(history: &HistoryOf<Self>, trace: Arc<Trace>);
}

pub(crate) type HistoryOf<S> = History<<S as Scenario>::Start, <S as Scenario>::Action>;

/// Runs a history until it breaks a promise.
pub(crate) fn run<S: Scenario>(history: &HistoryOf<S>) -> Outcome {
    run_with::<S>(history, None)
}

/// Runs a history until this check fails.
pub(crate) fn run_until<S: Scenario>(history: &HistoryOf<S>, check: Check) -> Outcome {
    run_with::<S>(history, Some(check))
}

/// Runs a history on Tokio's paused clock, which advances only when every task is waiting.
fn run_with<S: Scenario>(history: &HistoryOf<S>, awaited: Option<Check>) -> Outcome {
    // The clients take the jitter of their retries from this generator.
    fastrand::seed(history.seed);
    let mut runtime = tokio::runtime::Builder::new_current_thread();
    let runtime = runtime.enable_time().start_paused(true).build().unwrap();

    runtime.block_on(async {
        let trace = Arc::new(Trace::new(awaited, history.site));
        tokio::select! {
            biased;
            () = trace.wait_for_violation() => {}
            () = trace.catch_panic("the simulation", Box::pin(S::run(history, trace.clone()))) => {}
        }
        trace.take_outcome()
    })
}

/// Generates the histories of a scenario.
struct Generator {
    themes: Vec<Theme>,
    has_uniform_histories: bool,
}

impl Generator {
    fn new<S: Scenario>() -> Self {
        let mut themes = Theme::read_all(S::NAME);
        let requested = env::var("THEME").ok();
        themes.retain(|it| requested.as_ref().is_none_or(|name| it.name == *name));
        assert!(
            !themes.is_empty(),
            "THEME must name a file in themes/{}",
            S::NAME
        );
        Self {
            themes,
            has_uniform_histories: requested.is_none(),
        }
    }

    fn theme<S: Scenario>(&self, seed: u64) -> Option<&Theme> {
        let index = if !(self.has_uniform_histories && seed >= S::COUNTS.0) {
            seed
        } else if seed.is_multiple_of(UNIFORM_EVERY) {
            return None;
        } else {
            seed - seed / UNIFORM_EVERY
        };
        Some(&self.themes[(index % self.themes.len() as u64) as usize])
    }

    fn history<S: Scenario>(&self, seed: u64) -> HistoryOf<S> {
        let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4));
        let runner = &mut TestRunner::new_with_rng(ProptestConfig::default(), rng);
        let Some(theme) = self.theme::<S>(seed) else {
            let (steps, start) = sample((S::steps(), S::starts()), runner);
            return History {
                seed,
                site: Site::draw(seed),
                start,
                steps,
            };
        };

        let mut choices = Choices {
            numbers: fastrand::Rng::with_seed(runner.rng().next_u64()),
            generate: &mut |name| match name {
                "random_step" => Some(json!(sample(S::steps(), runner)[0])),
                "random_edit" => Some(json!(sample(Edit::of(S::fields()), runner))),
                "any_edit" => {
                    let fields = S::fields()
                        .into_iter()
                        .map(|(path, _, values)| (path, 1, values));
                    Some(json!(sample(Edit::of(fields.collect()), runner)))
                }
                _ => None,
            },
        };
        let mut json = theme.resolve(&mut choices);
        json["seed"] = seed.into();
        json["site"] = json!(Site::draw(seed));
        if seed >= S::COUNTS.0 {
            choices.vary(&mut json);
        }
        serde_json::from_value(json.clone())
            .unwrap_or_else(|error| panic!("{}: {error} in {json}", theme.name))
    }
}

fn sample<T>(strategy: impl Strategy<Value = T>, runner: &mut TestRunner) -> T {
    strategy.new_tree(runner).unwrap().current()
}

fn requested_seeds<S: Scenario>() -> Range<u64> {
    let (quick, long) = S::COUNTS;
    let Ok(seeds) = env::var("SEEDS") else {
        return env::var_os("PROVE").map_or(0..quick, |_| FIRST_LONG_SEED..FIRST_LONG_SEED + long);
    };

    let number = |text: &str| {
        text.parse::<u64>()
            .expect("SEEDS must be `fresh`, a number, or a range such as 0..500")
    };
    match seeds.split_once("..") {
        Some((first, end)) => number(first)..number(end),
        None if seeds == "fresh" => {
            let first = fastrand::Rng::new().u64(1 << 32..1 << 40);
            first..first + long
        }
        None => number(&seeds)..number(&seeds) + 1,
    }
}

#[derive(Default)]
struct Findings {
    counts: Counts,
    /// The seeds that failed each check.
    failures: BTreeMap<Check, Vec<u64>>,
}

fn run_seeds<S: Scenario>(generator: &Generator, seeds: &Range<u64>) -> Findings {
    let next = AtomicU64::new(seeds.start);
    let findings = Mutex::new(Findings::default());
    let work = || {
        while let Some(seed) =
            Some(next.fetch_add(1, Ordering::Relaxed)).filter(|it| seeds.contains(it))
        {
            let history = generator.history::<S>(seed);
            let outcome = run::<S>(&history);
            if seeds.end - seeds.start == 1 {
                println!("{history}\n{}", outcome.log.join("\n"));
            }

            let mut findings = findings.lock().unwrap();
            findings.counts.add(&outcome.counts);
            if let Some(violation) = outcome.violations.first() {
                let theme = generator.theme::<S>(seed).map_or("uniform", |it| &it.name);
                println!(
                    "seed {seed} ({theme}, {}): {}",
                    flow_style(&history.site),
                    violation.to_string().replace('\n', " ")
                );
                findings
                    .failures
                    .entry(violation.check)
                    .or_default()
                    .push(seed);
            }
        }
    };

    let threads = thread::available_parallelism().map_or(1, NonZero::get);
    thread::scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(work))));
    findings.into_inner().unwrap()
}

/// Runs the requested histories, by default enough for every check to apply often.
pub(crate) fn search<S: Scenario>() {
    search_seeds::<S>(&requested_seeds::<S>());
}

/// Runs a few histories that no longer search repeats.
pub(crate) fn search_briefly<S: Scenario>() {
    search_seeds::<S>(&SHORT_SEARCH);
}

/// Runs generated histories. Panics with a shrunk history for each check that has failed.
fn search_seeds<S: Scenario>(seeds: &Range<u64>) {
    let generator = Generator::new::<S>();
    println!("{}: seeds {seeds:?}", S::NAME);
    let started = Instant::now();
    let Findings { counts, failures } = run_seeds::<S>(&generator, seeds);
    let count = seeds.end - seeds.start;
    println!("{counts}\n{count} histories in {:.0?}", started.elapsed());

    let reports = Vec::from_iter(failures.iter().map(|(check, seeds)| {
        let history = generator.history::<S>(*seeds.iter().min().unwrap());
        let report = shrink::<S>(&history, *check);
        format!(
            "# {} of {count} histories failed like this one.\n{report}",
            seeds.len()
        )
    }));
    assert!(reports.is_empty(), "\n{}", reports.join("\n\n"));

    let is_complete = generator.has_uniform_histories;
    if is_complete && (*seeds == (0..S::COUNTS.0) || count >= S::COUNTS.1) {
        let rare = Vec::from_iter(
            Check::of(S::SCOPE).filter(|it| counts.times_applied(*it) < MIN_APPLIED),
        );
        assert!(
            rare.is_empty(),
            "add or extend a theme, so that these checks apply {MIN_APPLIED} times: {rare:?}"
        );
    }
    if is_complete && count >= S::COUNTS.1 {
        let steps = counts.generated.iter();
        let rare = Vec::from_iter(
            steps.filter(|(step, generated)| counts.times_effective(step) * 50 < **generated),
        );
        assert!(
            rare.is_empty(),
            "these took effect in fewer than 2% of their cases: {rare:?}"
        );
    }
}

fn history_files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder)
        .into_iter()
        .flatten()
        .map(|entry| entry.unwrap().path());
    paths.filter(|it| it.is_file()).collect()
}

/// Runs the histories that once broke a promise.
pub(crate) fn replay_stored_histories<S: Scenario>() {
    let replay = |path: &Path| run::<S>(&History::parse(&fs::read_to_string(path).unwrap()));
    if let Some(path) = env::var_os("HISTORY") {
        let outcome = replay(path.as_ref());
        println!("{}", outcome.log.join("\n"));
        return assert_eq!(outcome.violations, []);
    }

    let folder = folder("histories", S::NAME);
    let mut failures = Vec::new();
    for path in history_files(&folder) {
        let violations = replay(&path).violations;
        failures.extend(
            violations
                .first()
                .map(|it| format!("{}: {it}", path.display())),
        );
    }

    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

/// Runs a history that must keep every promise, and returns its log up to the end of its last step.
pub(crate) fn log_of_steps<S: Scenario>(start_and_steps: &str) -> String {
    let outcome = run::<S>(&History::parse(start_and_steps));
    let log = outcome.log.join("\n");
    assert_eq!(outcome.violations, [], "{log}");
    log.split_once("END of faults").unwrap().0.to_owned()
}

/// Checks that a seed, and its history after a trip through YAML, always give the same log.
pub(crate) fn assert_deterministic<S: Scenario>() {
    let generator = Generator::new::<S>();
    for seed in 0..3 {
        let history = generator.history::<S>(seed);
        let first = run::<S>(&history);
        let second = run::<S>(&History::parse(&generator.history::<S>(seed).to_string()));

        assert!(first.log.len() > history.steps.len());
        for (index, (line, repeated)) in first.log.iter().zip(&second.log).enumerate() {
            let before = &first.log[index.saturating_sub(20)..index];
            assert_eq!(line, repeated, "seed {seed}, after {before:#?}");
        }
        assert_eq!(first.log.len(), second.log.len(), "seed {seed}");
    }
}
