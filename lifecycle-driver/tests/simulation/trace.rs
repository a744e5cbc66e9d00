//! What happened in a history: its log, its broken promises, and its counts.

use std::fmt::{self, Display};
use std::panic::AssertUnwindSafe;
use std::sync::{Mutex, OnceLock};

use futures_util::FutureExt;
use tempfile::TempDir;
use tokio::sync::Notify;
use tokio::time::Instant;

use crate::checks::{Check, Verdict};
use crate::counts::{Counts, increment};
use crate::site::Site;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Violation {
    pub(crate) check: Check,
    pub(crate) evidence: String,
}

impl Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.check.title(), self.evidence)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Outcome {
    pub(crate) log: Vec<String>,
    pub(crate) violations: Vec<Violation>,
    pub(crate) counts: Counts,
}

/// The end of the name of a simulated process. The driver appends a number that counts the operations of all threads.
pub(crate) const PROCESS_SUFFIX: &str = "/1.1";

fn without_operation_numbers(text: &str) -> String {
    let separator = format!("{PROCESS_SUFFIX}.");
    let parts = text
        .split(&separator)
        .enumerate()
        .map(|(index, part)| match index {
            0 => part,
            _ => part.trim_start_matches(|it: char| it.is_ascii_digit()),
        });
    Vec::from_iter(parts).join(PROCESS_SUFFIX)
}

pub(crate) struct Trace {
    pub(crate) site: Site,
    started: Instant,
    outcome: Mutex<Outcome>,
    violated: Notify,
    /// The check whose failure ends the history, if not every failure does.
    awaited: Option<Check>,
    /// The path of the user's files.
    folder: OnceLock<String>,
}

impl Trace {
    pub(crate) fn new(awaited: Option<Check>, site: Site) -> Self {
        Self {
            site,
            awaited,
            started: Instant::now(),
            outcome: Mutex::default(),
            violated: Notify::new(),
            folder: OnceLock::new(),
        }
    }

    /// Creates the folder for the user's files. The log omits its random name.
    pub(crate) fn create_folder(&self) -> TempDir {
        // The name comes from the seeded generator. If it is taken, the next try must not shift the jitter of retries.
        let seed = fastrand::get_seed();
        let folder = tempfile::tempdir().unwrap();
        fastrand::seed(seed);
        self.folder
            .set(folder.path().display().to_string())
            .unwrap();
        folder
    }

    /// Milliseconds of virtual time since the start of the history.
    pub(crate) fn now_ms(&self) -> i64 {
        i64::try_from(self.started.elapsed().as_millis()).unwrap()
    }

    pub(crate) fn has_logged(&self, text: &str) -> bool {
        let outcome = self.outcome.lock().unwrap();
        outcome.log.iter().any(|line| line.contains(text))
    }

    pub(crate) fn log(&self, message: impl Display) {
        let mut message = without_operation_numbers(&message.to_string());
        if let Some(folder) = self.folder.get() {
            message = message.replace(folder, ".");
        }
        let (seconds, millis) = (self.now_ms() / 1000, self.now_ms() % 1000);
        let time = format!(
            "{:02}:{:02}:{:02}.{millis:03}",
            seconds / 3600,
            seconds / 60 % 60,
            seconds % 60
        );
        self.outcome
            .lock()
            .unwrap()
            .log
            .push(format!("{time} {message}"));
    }

    /// Counts a verdict. A broken promise ends the history, unless it is exempt.
    pub(crate) fn record(&self, verdict: Verdict) {
        let check = verdict.check;
        let mut outcome = self.outcome.lock().unwrap();
        let counts = &mut outcome.counts;
        *counts.applied.entry(check).or_default() += u64::from(verdict.exemption.is_none());
        if let Some(exemption) = verdict.exemption {
            return increment(&mut counts.exempted, (check, exemption));
        }
        let Some(evidence) = verdict.evidence else {
            return;
        };

        let violation = Violation { check, evidence };

        outcome.violations.push(violation.clone());
        drop(outcome);
        self.log(format_args!("VIOLATION {violation}"));
        if self.awaited.is_none_or(|it| it == check) {
            self.violated.notify_one();
        }
    }

    pub(crate) fn record_all(&self, verdicts: impl IntoIterator<Item = Verdict>) {
        verdicts.into_iter().for_each(|it| self.record(it));
    }

    pub(crate) async fn catch_panic(&self, name: &str, work: impl Future<Output = ()>) {
        if AssertUnwindSafe(work).catch_unwind().await.is_err() {
            self.record(Check::CommandEnds.fails(format_args!("{name} panicked")));
        }
    }

    pub(crate) async fn wait_for_violation(&self) {
        self.violated.notified().await;
    }

    pub(crate) fn came_up(&self, step: &str) {
        increment(
            &mut self.outcome.lock().unwrap().counts.generated,
            step.to_owned(),
        );
    }

    pub(crate) fn took_effect(&self, step: &str) {
        increment(
            &mut self.outcome.lock().unwrap().counts.effective,
            step.to_owned(),
        );
    }

    pub(crate) fn take_outcome(&self) -> Outcome {
        std::mem::take(&mut self.outcome.lock().unwrap())
    }
}
