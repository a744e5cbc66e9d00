//! [`RunState`]: how far each document of a run has come, for the report after an interruption.

use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use sdk_transport::Clock;

use crate::{Created, Event, EventKind, Remainder};

pub(super) enum Phase {
    NotStarted,
    Running(Box<dyn Fn() -> Remainder + Send>),
    Finished(Created),
    /// With the resources that it has left.
    Failed(Created),
}

impl Phase {
    const TITLES: [&str; 4] = ["finished", "failed", "running", "not started"];

    fn remainder(&self) -> Remainder {
        match self {
            Self::NotStarted => Remainder::default(),
            Self::Running(remainder) => remainder(),
            Self::Finished(created) | Self::Failed(created) => Remainder {
                created: created.clone(),
                goes_on: None,
            },
        }
    }

    const fn title(&self) -> &'static str {
        Self::TITLES[match self {
            Self::Finished(_) => 0,
            Self::Failed(_) => 1,
            Self::Running(_) => 2,
            Self::NotStarted => 3,
        }]
    }
}

/// The phase of each document of a run. Clones share it.
#[derive(Clone)]
pub struct RunState {
    clock: Clock,
    labels: Arc<[String]>,
    phases: Arc<Mutex<Vec<Phase>>>,
}

impl fmt::Debug for RunState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.summary()).finish()
    }
}

impl RunState {
    pub(super) fn new(labels: Vec<String>, clock: Clock) -> Self {
        Self {
            clock,
            phases: Arc::new(Mutex::new(
                labels.iter().map(|_| Phase::NotStarted).collect(),
            )),
            labels: labels.into(),
        }
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Phase>> {
        self.phases.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn set(&self, index: usize, phase: Phase) {
        self.lock()[index] = phase;
    }

    /// Returns the name with which events refer to each document.
    #[must_use]
    pub fn labels(&self) -> &[String] {
        &self.labels
    }

    /// Returns an event of the document at `index`, at the current time of the run.
    #[must_use]
    pub fn new_event(&self, index: usize, kind: EventKind) -> Event {
        Event {
            document: Some(self.labels[index].clone()),
            ..Event::new(self.clock.now().as_millisecond(), kind)
        }
    }

    /// Returns one line for each phase, such as `finished: web, shop`. Empty for a single document.
    #[must_use]
    pub fn summary(&self) -> Vec<String> {
        let phases = self.lock();
        let lines = Phase::TITLES.into_iter().filter_map(|title| {
            let documents = self.labels.iter().zip(&*phases);
            let documents = documents.filter(|(_, phase)| phase.title() == title);
            let labels: Vec<&str> = documents.map(|(label, _)| label.as_str()).collect();
            (!labels.is_empty()).then(|| format!("{title}: {}", labels.join(", ")))
        });
        lines.filter(|_| phases.len() > 1).collect()
    }

    /// Returns what each running or failed document leaves behind if the run stops now.
    #[must_use]
    pub fn remainders(&self) -> Vec<Remainder> {
        let phases = self.lock();
        let unfinished = phases
            .iter()
            .filter(|phase| matches!(phase, Phase::Running(_) | Phase::Failed(_)));
        unfinished.map(Phase::remainder).collect()
    }

    /// Returns the remainder of the whole run.
    pub(crate) fn remainder(&self) -> Remainder {
        let mut total = Remainder::default();
        let mut parts = Vec::new();
        for remainder in self.remainders() {
            total
                .created
                .put_all(remainder.created.resources().to_vec());
            parts.extend(remainder.goes_on);
        }

        let has_ended = |phase: &Phase| matches!(phase, Phase::Finished(_) | Phase::Failed(_));
        let has_begun = !parts.is_empty() || self.lock().iter().any(has_ended);
        if parts.is_empty() {
            parts.push("repeat the call to resume".to_owned());
        }
        let lines: Vec<String> = self.summary().into_iter().chain(parts).collect();
        total.goes_on = has_begun.then(|| lines.join("; "));
        total
    }
}
