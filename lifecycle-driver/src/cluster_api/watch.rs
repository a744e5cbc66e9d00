//! Polls a cluster and reports its changes and stalls as events.

use std::collections::BTreeMap;
use std::convert::Infallible;

use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind, Suggestion::Retry, message};

use super::context::Context;
use super::observe::{Snapshot, observe_cluster, observe_existing_cluster, read_tracked_status};
use super::stall_detection::{Stall, find_rollout_stalls};
use crate::reconcile::{
    Next, Reconciler, Reporter, Requeue, Supervisor, reconcile, without_timeout,
};
use crate::releases::{ReleaseRecord, ReleaseTracker};
use crate::status::bmc::find_unreachable_bmc;
use crate::status::machine_tracking::{AllocationTracker, MachineFailures};
use crate::status::{ObservedMachine, Status, cluster_timeout_error};
use crate::{ObservedNode, Operation, Problem, Resource};

/// A stall is reported again when its age has doubled and is at least this long.
const MIN_REPEAT_AGE_MS: Millis = 10 * 60_000;

/// While a node is leaving, its machine's BMC is queried at this interval.
const BMC_CHECK_INTERVAL_MS: Millis = 5 * 60_000;

/// Consecutive polls with a fatal stall that fail an operation. Controllers need time to react to a fix.
const FATAL_STALL_POLLS: u32 = 3;

/// The provider also releases a machine that is marked broken, which makes it Ready again.
const DEPLOYMENT_RETRY_NOTE: &str = ". The Cluster API provider releases the machine and retries in the same zone. To exclude this machine, move it to another resource pool";

fn stalls_due_for_warning<'w>(
    reported: &mut BTreeMap<String, Millis>,
    stalls: &'w [Stall],
    now_ms: Millis,
) -> Vec<&'w Stall> {
    let before = std::mem::take(reported);
    let mut due = Vec::new();
    for stall in stalls {
        let age_ms = stall.age_ms(now_ms);
        let key = format!("{}: {}", stall.subject, stall.reason);
        let known = before.get(&key).copied();
        let known = known.filter(|reported_ms| age_ms < (2 * reported_ms).max(MIN_REPEAT_AGE_MS));
        if known.is_none() {
            due.push(stall);
        }
        reported.insert(key, known.unwrap_or(age_ms));
    }
    due
}

pub(super) fn machine_as_created_resource(machine: &ObservedMachine) -> Resource {
    Resource::machine(&machine.hostname, Some(machine.system_id.clone()))
}

/// Remembers the last poll, so that each poll reports only changes.
pub(super) struct ClusterWatcher<'a> {
    pub(super) ctx: &'a Context,
    pub(super) name: &'a str,
    pub(super) last: Status,
    /// The age of each stall when it was last reported.
    reported: BTreeMap<String, Millis>,
    pub(super) observed: Snapshot,
    pub(super) releases: ReleaseTracker,
    oldest_stall: Option<Stall>,
    fatal_polls: u32,
    /// When the BMCs were last queried or no node was leaving, and what the query has found.
    bmc_check: (Millis, Option<Problem>),
    allocations: AllocationTracker,
    started_ms: Millis,
    failures: MachineFailures,
    pub(super) version: String,
}

impl<'a> ClusterWatcher<'a> {
    /// Reads the status for `observed`, relative to which changes are reported. `record` adds machines to follow.
    pub(super) async fn start(
        ctx: &'a Context,
        name: &'a str,
        observed: &Snapshot,
        record: Option<ReleaseRecord>,
    ) -> Result<Self, Error> {
        let mut releases = ReleaseTracker::default();
        releases.adopt(record);
        let last = read_tracked_status(ctx, observed, &Status::default(), &mut releases).await?;
        Ok(Self {
            ctx,
            name,
            reported: BTreeMap::new(),
            observed: observed.clone(),
            releases,
            oldest_stall: None,
            fatal_polls: 0,
            bmc_check: (ctx.now_ms(), None),
            allocations: AllocationTracker::new(&last),
            started_ms: ctx.now_ms(),
            failures: MachineFailures::new(Some(&ctx.maas), DEPLOYMENT_RETRY_NOTE),
            version: String::new(),
            last,
        })
    }

    /// Observes the cluster and reports changes. Fails with `FailedState` on a persistent fatal stall.
    pub(super) async fn poll(&mut self, report: &Reporter) -> Result<Snapshot, Error> {
        let observed = observe_cluster(self.ctx, self.name).await?;
        let status =
            read_tracked_status(self.ctx, &observed, &self.last, &mut self.releases).await?;
        let changes = self.failures.explain_failures(&self.last, &status).await;
        changes.into_iter().for_each(|change| report.emit(change));
        self.allocations
            .track_allocations(&status, machine_as_created_resource, report);
        self.last = status;
        self.observed.clone_from(&observed);
        let mut stalls = Vec::from_iter(self.find_bmc_stall().await);
        stalls.extend(find_rollout_stalls(&observed));
        for stall in stalls_due_for_warning(&mut self.reported, &stalls, observed.at_ms) {
            report.warn(stall.to_warning(observed.at_ms));
        }
        let fatal = stalls.iter().find(|stall| stall.is_fatal);
        self.fatal_polls = fatal.map_or(0, |_| self.fatal_polls + 1);
        if let Some(stall) = fatal
            && self.fatal_polls >= FATAL_STALL_POLLS
        {
            let message = format!("the rollout of cluster \"{}\" cannot continue", self.name);
            return Err(stall.explain(Error::new(ErrorKind::FailedState, message)));
        }
        self.oldest_stall = stalls.into_iter().next();
        Ok(observed)
    }

    /// The provider retries a release that MAAS rejects without reporting why.
    async fn find_bmc_stall(&mut self) -> Option<Stall> {
        let now_ms = self.ctx.now_ms();
        if !self.last.nodes.iter().any(ObservedNode::is_deleting) {
            self.bmc_check = (now_ms, None);
        } else if now_ms - self.bmc_check.0 >= BMC_CHECK_INTERVAL_MS {
            let found = Box::pin(find_unreachable_bmc(&self.ctx.maas, &self.last)).await;
            self.bmc_check = (now_ms, found);
        }
        Some(Stall::caused_by(self.name, self.bmc_check.1.as_ref()?))
    }

    /// Returns whether the next polls may confirm a stall that ends the operation.
    pub(super) const fn suspects_fatal_stall(&self) -> bool {
        self.fatal_polls > 0
    }

    pub(super) fn timeout_error(&self) -> Error {
        let elapsed_ms = self.ctx.now_ms().saturating_sub(self.started_ms);
        let error = cluster_timeout_error(self.name, elapsed_ms, &self.last);
        let error = self.failures.add_evidence(error);
        match &self.oldest_stall {
            Some(stall) => stall.explain(error),
            None => error.with_hint(message![
                "repeat ",
                Retry,
                " to keep waiting; Cluster API continues in the background"
            ]),
        }
    }

    /// Returns `(percent, done, total)`.
    pub(super) fn progress(&self) -> (u8, u32, u32) {
        let observed = &self.observed;
        let timings = &self.ctx.policy.timings;
        self.last
            .progress(observed.desired_replicas(), timings, |node| {
                observed.is_machine_up_to_date(&node.uid, &self.version)
            })
    }
}

pub(super) fn stream_cluster_events(ctx: &Context, name: &str) -> Operation<()> {
    let ctx = ctx.clone();
    let name = name.to_owned();
    let supervisor = Supervisor::new("follow", &name, &ctx.clock);
    Operation::start(supervisor, |report| async move {
        let (observed, _) = observe_existing_cluster(&ctx, &name).await?;
        let mut reconciler =
            FollowReconciler(ClusterWatcher::start(&ctx, &name, &observed, None).await?);
        // Report the current state as the first changes.
        reconciler.0.last = Status::default();
        let options = without_timeout(&ctx.watch);
        Box::pin(reconcile(&mut reconciler, &ctx.clock, &options, &report)).await
    })
}

struct FollowReconciler<'a>(ClusterWatcher<'a>);

impl Reconciler for FollowReconciler<'_> {
    /// Whether the cluster exists.
    type Observation = bool;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<bool, Error> {
        match self.0.poll(report).await {
            // The stall has been reported, and the user may still resolve it.
            Err(error) if error.kind() == ErrorKind::FailedState => Ok(true),
            observed => Ok(observed?.cluster.is_some()),
        }
    }

    fn may_poll_less_often(&self) -> bool {
        true
    }

    fn plan(&mut self, exists: bool) -> Result<Next<Infallible>, Error> {
        Ok(if exists { Next::Wait } else { Next::Done })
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
    fn stall_warning_is_repeated_only_if_the_stall_recurs_or_lasts_long() {
        let observed = snapshot!("no-machine-fits");
        let (stalls, now_ms) = (find_rollout_stalls(&observed), observed.at_ms);
        let mut reported = BTreeMap::new();
        let mut due =
            |stalls: &[Stall], at_ms| stalls_due_for_warning(&mut reported, stalls, at_ms).len();
        assert_eq!(due(&stalls, now_ms), 1);
        assert_eq!(due(&stalls, now_ms + 60_000), 0);
        assert_eq!(due(&[], now_ms + 80_000), 0);
        assert_eq!(due(&stalls, now_ms + 100_000), 1);
        assert_eq!(due(&stalls, now_ms + MIN_REPEAT_AGE_MS), 1);
    }
}
