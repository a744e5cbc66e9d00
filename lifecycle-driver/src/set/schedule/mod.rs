//! Decides which documents of a set may start. Performs no I/O, so that a run and the estimate of its time share it.

mod capacity;
mod estimate;
mod footprint;
mod queue;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::num::NonZero;

pub(crate) use self::capacity::{Capacity, Shortage, SubnetCapacity};
use self::capacity::{Entry, Rivals};
pub use self::estimate::RunEstimate;
use self::footprint::count_fitting;
pub(crate) use self::footprint::{Footprint, Lock, Need};
use self::queue::{Queue, State};

/// The number of documents without capacity that another may overtake. Each further one would be compared with all of them.
const MAX_OVERTAKEN: usize = 100;

/// How the documents of a set share a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScheduleOptions {
    /// The maximum number of documents that run at once. Those that have nothing to send and only wait do not count.
    pub concurrency: NonZero<u32>,
    /// Whether a failure stops the documents that have not started.
    pub fail_fast: bool,
}

impl Default for ScheduleOptions {
    fn default() -> Self {
        Self {
            concurrency: NonZero::<u32>::MIN,
            fail_fast: false,
        }
    }
}

impl ScheduleOptions {
    /// Returns whether documents that have changes can overlap.
    #[must_use]
    pub const fn is_concurrent(self) -> bool {
        self.concurrency.get() > 1
    }
}

/// Why a document does not start, although fewer than the maximum are running. Each name is that of a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    Dependency(String),
    Canary(String),
    Lock(String, Lock),
    /// The hostname is that of a machine that a pool must get back.
    ReservedMachine(String, String),
    Shortage(Shortage),
}

impl Reason {
    /// Returns whether the two reasons differ at most in their numbers.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Shortage(one), Self::Shortage(other)) => one.resource == other.resource,
            _ => self == other,
        }
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Dependency(name) => write!(
                f,
                "waiting until \"{name}\", which it depends on, has finished"
            ),
            Self::Canary(name) => write!(f, "waiting until the canary \"{name}\" has succeeded"),
            Self::Lock(name, lock) => {
                let shared = match lock {
                    Lock::Gateways => "both are gateways",
                    Lock::VmHosts => "both compose virtual machines",
                    Lock::Kubernetes(_) => "both drain the same Kubernetes cluster",
                    Lock::NewCloudAccount(_) => "both would create the same cloud account",
                };
                write!(f, "waiting until \"{name}\" has finished, because {shared}")
            }
            Self::ReservedMachine(name, hostname) => write!(
                f,
                "waiting until \"{name}\" has finished, because {hostname} must return to its `same_machine` pool"
            ),
            Self::Shortage(Shortage {
                resource,
                free,
                needed,
            }) => write!(
                f,
                "waiting for {resource}: {free} free, and the documents together may need {needed}"
            ),
        }
    }
}

/// The decisions about the pending documents at one moment.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Round {
    pub(crate) started: Vec<usize>,
    pub(crate) waiting: Vec<(usize, Reason)>,
    /// Whether the next decision depends on the free machines, which the caller did not give.
    pub(crate) needs_capacity: bool,
}

/// The state of each document of a run, by its position in the set.
#[derive(Clone, Debug)]
pub(crate) struct Schedule {
    footprints: Vec<Footprint>,
    /// A document waits only for those with an earlier turn, so that none waits forever.
    queue: Queue,
    /// The canaries of each document.
    canaries: Vec<Vec<usize>>,
    all_canaries: BTreeSet<usize>,
    /// The documents with nothing to send whose back end is rolling out, in the order of their turns.
    rolling_out: Vec<usize>,
    options: ScheduleOptions,
    /// In the order in which they have ended.
    failures: Vec<usize>,
    /// The failures that have not started, and therefore say nothing about their changes.
    held_back: Vec<usize>,
    /// The clusters that had failed before the run, which does not change them.
    old_failures: Vec<usize>,
}

/// Returns the positions in the order of their turns, and the canaries of each document.
///
/// The canaries of a profile version are the clusters that an earlier run has left with it, or else the first to move.
fn choose_canaries(footprints: &[Footprint]) -> (Vec<usize>, Vec<Vec<usize>>) {
    let wanted: BTreeSet<&String> = footprints.iter().flat_map(|it| &it.moves_to).collect();
    let is_resumed_canary = |index: usize| {
        let mut unproven = footprints[index].unproven.iter();
        unproven.any(|version| wanted.contains(version))
    };

    // Profiles and gateways come before every cluster, so the canaries still follow those that they depend on.
    let first_move = footprints
        .iter()
        .position(|footprint| !footprint.moves_to.is_empty());
    let mut order: Vec<usize> = (0..footprints.len()).collect();
    order[first_move.unwrap_or(0)..].sort_by_key(|index| !is_resumed_canary(*index));

    let mut by_document = vec![Vec::new(); footprints.len()];
    let mut by_version: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for &index in &order {
        for version in &footprints[index].moves_to {
            let canaries = by_version.entry(version).or_insert_with(|| vec![index]);
            by_document[index].extend(canaries.iter().filter(|canary| **canary != index));
        }
        for version in &footprints[index].unproven {
            by_version.entry(version).or_default().push(index);
        }
    }
    (order, by_document)
}

impl Schedule {
    pub(crate) fn new(footprints: Vec<Footprint>, options: ScheduleOptions) -> Self {
        let (order, canaries) = choose_canaries(&footprints);
        let is_rolling_out =
            |index: &usize| footprints[*index].is_idle && footprints[*index].is_rolling_out;
        Self {
            queue: Queue::new(&order),
            rolling_out: order.into_iter().filter(is_rolling_out).collect(),
            all_canaries: canaries.iter().flatten().copied().collect(),
            canaries,
            footprints,
            options,
            failures: Vec::new(),
            held_back: Vec::new(),
            old_failures: Vec::new(),
        }
    }

    /// Whether another document waits until this one has succeeded.
    pub(crate) fn is_canary(&self, index: usize) -> bool {
        self.all_canaries.contains(&index)
    }

    /// Whether the run neither changes this document nor relies on it, so that its state concerns no other.
    pub(crate) fn is_independent_and_unchanged(&self, index: usize) -> bool {
        let is_dependency = self
            .pending()
            .any(|other| self.footprints[other].dependencies.contains(&index));
        self.footprints[index].is_idle && !self.is_canary(index) && !is_dependency
    }

    pub(crate) fn footprint(&self, index: usize) -> &Footprint {
        &self.footprints[index]
    }

    /// Returns the positions of the documents that have not started, in the order of their turns.
    pub(crate) fn pending(&self) -> impl Iterator<Item = usize> {
        self.queue.pending_after(None)
    }

    pub(crate) fn running(&self) -> impl Iterator<Item = usize> {
        self.queue.active()
    }

    /// Returns the document whose failure has stopped the run.
    pub(crate) fn stopped_by(&self) -> Option<usize> {
        self.failures
            .first()
            .copied()
            .filter(|_| self.options.fail_fast)
    }

    /// Returns the document on which a profile version, pack value or variable has failed that the one at `index` would get.
    ///
    /// A creation fails for many reasons, so a new cluster holds back only the clusters that are in service.
    pub(crate) fn find_failed_change(&self, index: usize) -> Option<usize> {
        let own = &self.footprints[index];
        let has_tried = |other: &usize| !self.held_back.contains(other);
        let has_failed_earlier = |other: &usize| {
            !self.footprints[*other]
                .unproven
                .is_disjoint(&own.created_with)
        };
        let earlier = self
            .failures
            .iter()
            .chain(&self.old_failures)
            .copied()
            .find(has_failed_earlier);
        self.failures
            .iter()
            .copied()
            .filter(has_tried)
            .find(|other| {
                let failed = &self.footprints[*other];
                self.canaries[index].contains(other)
                    || !failed.moves_to.is_disjoint(&own.moves_to)
                    || !failed.moves_to.is_disjoint(&own.created_with)
                    || !failed.created_with.is_disjoint(&own.moves_to)
            })
            .or(earlier)
    }

    /// Records a failure that stops no document, except for new clusters with the same profile version.
    pub(crate) fn record_old_failure(&mut self, index: usize) {
        self.old_failures.push(index);
    }

    /// Records that a document does not start because of [`Self::find_failed_change`].
    pub(crate) fn hold_back(&mut self, index: usize) {
        self.held_back.push(index);
    }

    /// Returns the failed documents that the one at `index` depends on or, if it `is_short`, that were to free a machine
    /// for it.
    pub(crate) fn failures_behind(
        &self,
        index: usize,
        is_short: bool,
    ) -> impl Iterator<Item = &str> {
        let own = &self.footprints[index];
        let was_to_free_machine = |other: &Footprint| {
            let mut needs = own.needs.iter();
            needs.any(|need| count_fitting(&other.leaving, &need.required) > 0)
        };
        let failures = self.failures.iter().filter(move |other| {
            own.dependencies.contains(other)
                || is_short && was_to_free_machine(&self.footprints[**other])
        });
        failures.map(|other| self.footprints[*other].name.as_str())
    }

    /// Starts every document that may start now.
    pub(crate) fn advance(&mut self, capacity: Option<&Capacity>) -> Round {
        let mut round = Round::default();
        if self.stopped_by().is_some() {
            return round;
        }

        let mut overtaken = Vec::new();
        let mut last = None;
        let mut shortages = 0;
        let concurrency = self.options.concurrency.get() as usize;
        while self.queue.running_count() < concurrency && shortages <= MAX_OVERTAKEN {
            let Some(index) = self.queue.pending_after(last).next() else {
                break;
            };
            last = Some(index);

            let running = self.active_beside(index);
            let mut reason = self
                .find_dependency(index)
                .or_else(|| self.find_conflict(index, &running, &overtaken));
            if reason.is_none() && self.may_compete(index, &running, &overtaken) {
                let Some(capacity) = capacity else {
                    round.needs_capacity = true;
                    break;
                };
                let rivals = Rivals {
                    candidate: (index, &self.footprints[index]),
                    running: &self.entries(&running),
                    overtaken: &self.entries(&overtaken),
                };
                reason = capacity.find_shortage(&rivals).map(Reason::Shortage);
                shortages += usize::from(reason.is_some());
            }

            if let Some(reason) = reason {
                // A document that has nothing to send delays no other.
                overtaken.extend((!self.footprints[index].is_idle).then_some(index));
                round.waiting.push((index, reason));
            } else {
                self.queue.set_state(index, State::Running);
                round.started.push(index);
            }
        }
        round
    }

    /// Takes back the start of a document, because the run has stopped in the meantime.
    pub(crate) fn withdraw(&mut self, index: usize) {
        self.queue.set_state(index, State::Pending);
    }

    /// Records that a document which had nothing to send has begun to wait. `current` is its footprint now.
    pub(crate) fn record_wait(&mut self, index: usize, mut current: Footprint) {
        if self.queue.state(index) != State::Running {
            return;
        }
        if current.is_idle {
            self.queue.set_state(index, State::Watching);
        }

        // Only planning the whole set finds the clusters that two documents share.
        current.locks.append(&mut self.footprints[index].locks);
        current.name = std::mem::take(&mut self.footprints[index].name);
        self.footprints[index] = current;
    }

    pub(crate) fn record_end(&mut self, index: usize, has_succeeded: bool) {
        self.queue.set_state(index, State::Finished);
        if !has_succeeded {
            self.failures.push(index);
            return;
        }

        // The account exists now.
        let mut created = self.footprints[index].locks.clone();
        created.retain(|lock| matches!(lock, Lock::NewCloudAccount(_)));
        for lock in &created {
            for footprint in &mut self.footprints {
                footprint.locks.remove(lock);
            }
        }
    }

    /// Returns the running documents, and the pending ones whose back end is rolling out without them.
    fn active_beside(&self, index: usize) -> Vec<usize> {
        // A document that has nothing to send competes with no other.
        if self.footprints[index].is_idle {
            return Vec::new();
        }
        if self.options == ScheduleOptions::default() {
            return self.running().collect();
        }
        // One that cannot start yet may be waiting for this document.
        let is_unattended = |other: &usize| {
            self.queue.state(*other) == State::Pending && self.find_dependency(*other).is_none()
        };
        let unattended = self.rolling_out.iter().copied().filter(is_unattended);
        self.running().chain(unattended).collect()
    }

    fn entries(&self, indices: &[usize]) -> Vec<Entry<'_>> {
        indices
            .iter()
            .map(|index| (*index, &self.footprints[*index]))
            .collect()
    }

    fn find_dependency(&self, index: usize) -> Option<Reason> {
        let name = |index: &usize| self.footprints[*index].name.clone();
        let is_unfinished = |index: &&usize| self.queue.state(**index) != State::Finished;
        // Waiting does not heal a gateway.
        let is_only_sick = |index: &&usize| {
            self.queue.state(**index) == State::Watching && !self.footprints[**index].is_rolling_out
        };

        let mut dependencies = self.footprints[index].dependencies.iter();
        let dependency = dependencies.find(|other| is_unfinished(other) && !is_only_sick(other));
        let canary = || self.canaries[index].iter().find(is_unfinished).map(name);
        dependency
            .map(name)
            .map(Reason::Dependency)
            .or_else(|| canary().map(Reason::Canary))
    }

    /// Two documents that must not overlap also keep their order.
    fn find_conflict(
        &self,
        index: usize,
        running: &[usize],
        overtaken: &[usize],
    ) -> Option<Reason> {
        let own = &self.footprints[index];
        // The back end continues a rollout whether or not its document starts.
        if own.is_idle {
            return None;
        }
        running.iter().chain(overtaken).find_map(|other| {
            let other = &self.footprints[*other];
            if let Some(lock) = own.locks.intersection(&other.locks).next() {
                return Some(Reason::Lock(other.name.clone(), lock.clone()));
            }
            let machine = own.find_contested_machine(other)?;
            Some(Reason::ReservedMachine(
                other.name.clone(),
                machine.hostname.clone(),
            ))
        })
    }

    fn may_compete(&self, index: usize, running: &[usize], overtaken: &[usize]) -> bool {
        let own = &self.footprints[index];
        let mut others = running.iter().chain(overtaken);
        !own.is_idle
            && !own.needs.is_empty()
            && others.any(|other| self.footprints[*other].moves_machines())
    }
}
