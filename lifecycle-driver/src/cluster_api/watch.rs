//! Looking at a cluster again and again, and reporting what is new.

use std::collections::BTreeMap;
use std::convert::Infallible;

use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind};

use super::context::Context;
use super::observe::{Observed, observe_cluster, observe_existing, read_status};
use super::stalls::{Wait, find_stalls};
use crate::Resource;
use crate::reconcile::operation::{Operation, Reporter};
use crate::reconcile::options::without_timeout;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::status::machines::{AllocationTracker, MachineFailures};
use crate::status::{Look, MachineSeen, cluster_timeout_error};

/// A reason for waiting is told again when it has become so much older, and at least this old.
const TOLD_AGAIN_MS: Millis = 10 * 60_000;

/// So many polls running a hopeless state lasts before it ends an operation: controllers need a moment for a change.
const PATIENCE: u32 = 3;

/// What the provider does after a failure. It gives back a machine that is marked as broken, too, and MAAS then has it as Ready.
fn may_come_again(hostname: &str) -> String {
    format!(
        ". The provider gives it back and takes one of the same zone, perhaps {hostname} again: `palette-maas maas machine update {hostname} --pool OTHER` keeps it away"
    )
}

/// The reasons for waiting that are new, or have become much older since they were told. One that has ended and comes again is new.
fn news<'w>(
    told: &mut BTreeMap<String, Millis>,
    waits: &'w [Wait],
    now_ms: Millis,
) -> Vec<&'w Wait> {
    let before = std::mem::take(told);
    let mut news = Vec::new();
    for wait in waits {
        let age_ms = wait.age_ms(now_ms);
        let key = format!("{}: {}", wait.subject, wait.reason);
        let known = before.get(&key).copied();
        let known = known.filter(|told_ms| age_ms < (2 * told_ms).max(TOLD_AGAIN_MS));
        if known.is_none() {
            news.push(wait);
        }
        told.insert(key, known.unwrap_or(age_ms));
    }
    news
}

/// A machine of a cluster, as what an operation has to answer for.
pub(super) fn machine(machine: &MachineSeen) -> Resource {
    Resource::machine(&machine.hostname, Some(machine.system_id.clone()))
}

/// A cluster under watch: remembers what was seen, so that each poll tells only what is new.
pub(super) struct Watch<'a> {
    pub(super) context: &'a Context,
    pub(super) name: &'a str,
    pub(super) last: Look,
    /// How old each reason for waiting was when it was told.
    told: BTreeMap<String, Millis>,
    /// The same as objects.
    seen: Observed,
    /// What it waits for, in words.
    waiting: Option<Wait>,
    hopeless: u32,
    taken: AllocationTracker,
    started_ms: Millis,
    failures: MachineFailures,
    /// The version of Kubernetes that nodes are to have.
    pub(super) version: String,
}

impl<'a> Watch<'a> {
    /// Begins with a look whose content is no news.
    pub(super) fn new(context: &'a Context, name: &'a str, last: Look) -> Self {
        Self {
            context,
            name,
            told: BTreeMap::new(),
            seen: Observed::default(),
            waiting: None,
            hopeless: 0,
            taken: AllocationTracker::new(&last),
            started_ms: context.now_ms(),
            failures: MachineFailures::new(&context.maas, may_come_again),
            version: String::new(),
            last,
        }
    }

    /// Looks once, and reports what is new.
    ///
    /// # Errors
    /// [`FailedState`](ErrorKind::FailedState) if waiting does harm; those of the clients.
    pub(super) async fn poll(&mut self, report: &Reporter) -> Result<Observed, Error> {
        let seen = observe_cluster(self.context, self.name).await?;
        let look = read_status(self.context, &seen, &self.last).await?;
        let changes = self.failures.explain_changes(&self.last, &look).await;
        changes.into_iter().for_each(|change| report.emit(change));
        self.taken.record(&look, machine, report);
        self.last = look;
        self.seen.clone_from(&seen);
        let waits = find_stalls(&seen);
        for wait in news(&mut self.told, &waits, seen.at_ms) {
            report.warn(wait.problem(seen.at_ms));
        }
        let hopeless = waits.iter().find(|wait| wait.is_hopeless);
        self.hopeless = hopeless.map_or(0, |_| self.hopeless + 1);
        if let Some(wait) = hopeless.filter(|_| self.hopeless >= PATIENCE) {
            let message = format!("{}: {}: {}", self.name, wait.subject, wait.reason);
            return Err(Error::new(ErrorKind::FailedState, message).with_hint(&*wait.help));
        }
        self.waiting = waits.into_iter().next();
        Ok(seen)
    }

    /// The error of an operation that takes too long: what it waits for.
    pub(super) fn late(&self) -> Error {
        let passed_ms = self.context.now_ms().saturating_sub(self.started_ms);
        let (_, done, total) = self.progress();
        let how_far = format!("{done} of {total} are as they should be");
        let mut why = self.failures.summary();
        let mut hint = "Cluster API goes on by itself: repeat the call to wait for it";
        if let Some(wait) = &self.waiting {
            why = format!("{why}; {} waits: {}", wait.subject, wait.reason);
            hint = &wait.help;
        }
        cluster_timeout_error(self.name, passed_ms, &how_far, &self.last, &why).with_hint(hint)
    }

    /// How far a creation or a change is.
    pub(super) fn progress(&self) -> (u8, u32, u32) {
        let (seen, timings) = (&self.seen, &self.context.policy.timings);
        self.last.progress(seen.wanted(), timings, |node| {
            seen.is_current(&node.uid, &self.version)
        })
    }
}

pub(super) fn follow_cluster(context: &Context, name: &str) -> Operation<()> {
    let (context, name) = (context.clone(), name.to_owned());
    Operation::start(context.clock.clone(), |report| async move {
        let (seen, _) = observe_existing(&context, &name).await?;
        let there = read_status(&context, &seen, &Look::default()).await?;
        let mut following = Following(Watch::new(&context, &name, there));
        // What is there is the first news.
        following.0.last = Look::default();
        let options = without_timeout(&context.watch);
        Box::pin(reconcile(&mut following, &context.clock, &options, &report)).await
    })
}

struct Following<'a>(Watch<'a>);

impl Reconciler for Following<'_> {
    /// Whether the cluster is there.
    type Observation = bool;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<bool, Error> {
        match self.0.poll(report).await {
            // Its reason was told: somebody may help.
            Err(error) if error.kind() == ErrorKind::FailedState => Ok(true),
            seen => Ok(seen?.cluster.is_some()),
        }
    }

    fn plan(&mut self, is_there: bool) -> Result<Next<Infallible>, Error> {
        Ok(if is_there { Next::Wait } else { Next::Done })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }
}

#[cfg(test)]
mod tests {
    use super::super::observe::snapshots::snapshot;
    use super::*;

    #[test]
    fn a_reason_for_waiting_is_told_again_when_it_comes_back() {
        let seen = snapshot!("no-machine-fits");
        let (waits, now_ms) = (find_stalls(&seen), seen.at_ms);
        let mut told = BTreeMap::new();
        assert_eq!(news(&mut told, &waits, now_ms).len(), 1);
        assert_eq!(news(&mut told, &waits, now_ms + 60_000).len(), 0);
        assert_eq!(news(&mut told, &[], now_ms + 80_000).len(), 0);
        assert_eq!(news(&mut told, &waits, now_ms + 100_000).len(), 1);
        assert_eq!(news(&mut told, &waits, now_ms + TOLD_AGAIN_MS).len(), 1);
    }
}
