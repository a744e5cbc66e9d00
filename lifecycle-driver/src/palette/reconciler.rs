//! The way of a cluster in Palette to what its document describes: what differs decides what is sent next, so that any program can go on with it.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::once;

use lifecycle_core::{ClusterSpec, MachineStatus, Millis, Timings};
use sdk_transport::Error;

use super::cluster::{ClusterState, describe_unmet_conditions, is_cloud_config_missing};
use super::context::Context;
use super::diff::{ClusterDiff, PendingRepave, UpdateRequest, UpdateSender};
use super::guard::agreement_for_update;
use super::plan::{UpdatePlan, build_update_plan};
use super::repave::{Approval, handle_pending_repave, renew_approval, save_external_approval};
use super::sections::node_pools::delete_removed_pools;
use super::sections::send_update;
use super::watch::ClusterWatch;
use crate::plan::comparison::FiguresRecorder;
use crate::plan::diff::concurrent_change_error;
use crate::plan::limits::{ClusterLosses, Permit};
use crate::problem::{plan_blockers, problems_from_error};
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::is_transient;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::status::{Look, count};
use crate::{Change, DocumentRef};

/// The time between two comparisons with the document while nothing else calls for one: each takes a dozen calls.
const DRIFT_CHECK_INTERVAL_MS: Millis = 2 * 60_000;

/// What was sent and differs again is somebody else's will when it is found so many times in a row: a change may take a moment to show.
const MAX_DRIFT_CHECKS: u32 = 2;

/// An obstacle counts when it is found so many times in a row: a gateway restarts, a machine is on its way back.
const MAX_BLOCKED_CHECKS: u32 = 4;

/// A cluster that is being made as described.
pub(crate) struct UpdateReconciler<'a> {
    context: &'a Context,
    source: DocumentRef<'a>,
    pub(crate) approval: Approval,
    losses: ClusterLosses,
    pub(crate) watch: ClusterWatch<'a>,
    pub(crate) recorder: FiguresRecorder,
    goal: UpdateGoal,
    /// The calls that were made, each with all that it sets.
    sent: BTreeSet<String>,
    /// Whether this operation has created the cluster: then all of the document was sent.
    is_created: bool,
    ends_when_created: bool,
    /// What was found against it lately, and when the next comparison counts.
    drift_count: u32,
    blocked_count: u32,
    next_drift_check_ms: Millis,
    /// Whether something has changed since the last comparison.
    needs_replan: bool,
    /// Whether Palette's question was answered, or somebody else is asked to.
    is_repave_handled: bool,
    /// Whether it was said what is waited for.
    has_reported_waiting: bool,
}

/// What one poll shows.
pub(crate) struct UpdateObservation {
    look: Look,
    /// The cluster beside its document, where that was asked for.
    checked: Option<Box<UpdatePlan>>,
    /// Whether what the comparison found against it counts.
    is_drift_check_due: bool,
}

/// What is sent to Palette.
pub(crate) enum UpdateStep {
    /// The answer to the question whether nodes may be replaced.
    HandleRepave(Permit),
    /// What differs, up to the next question.
    SendChanges(Box<ClusterDiff>, Permit),
    /// Pools that nothing needs any more.
    RemovePools(Box<ClusterDiff>, Permit),
}

impl<'a> UpdateReconciler<'a> {
    /// Begins with the cluster as it is.
    pub(crate) fn new(
        context: &'a Context,
        source: DocumentRef<'a>,
        diff: &ClusterDiff,
        approval: Approval,
    ) -> Self {
        let look = &diff.look;
        let mut goal = UpdateGoal::new(look);
        goal.expect_sizes(&diff.target);
        goal.autoscaled.clone_from(&diff.autoscaled);
        if diff.changes.steps.is_empty() {
            // An earlier change may still be on its way.
            goal.expect_changes(diff);
            if diff.stored.approved.is_some() {
                goal.mark_possibly_outdated(look);
            }
        }
        let mut watch = ClusterWatch::from_stored(context, source.name(), &diff.stored);
        watch.track_pools(diff.target.pools().map(|pool| pool.id.clone()));
        let document = source.document();
        let planned = agreement_for_update(context, document, diff).machines_lost();
        let limit = context.limits.loss_limit(document.max_lost);
        let (in_use, pools) = (diff.count_nodes_in_use(), diff.pool_sizes());
        Self {
            approval,
            losses: ClusterLosses::new(limit, planned, in_use, pools),
            ..Self::from_parts(context, source, watch, goal, look)
        }
    }

    /// Only waits until Palette has created a cluster: what differs is changed afterwards.
    pub(crate) fn until_created(
        context: &'a Context,
        source: DocumentRef<'a>,
        diff: &ClusterDiff,
    ) -> Self {
        let mut reconciler = Self::new(context, source, diff, Approval::default());
        reconciler.goal.expect_sizes(&diff.stored.to_cluster_spec());
        reconciler.ends_when_created = true;
        reconciler
    }

    /// Begins with a cluster that was asked for as described a moment ago.
    pub(crate) fn for_new_cluster(
        context: &'a Context,
        source: DocumentRef<'a>,
        uid: &str,
    ) -> Self {
        let look = Look {
            at_ms: context.now_ms(),
            ..Look::default()
        };
        let plan = source.document().plan();
        let pools: Vec<String> = plan.pools().map(|pool| pool.id.clone()).collect();
        let mut goal = UpdateGoal::new(&look);
        goal.expect_sizes(&plan);
        let watch = ClusterWatch::new(context, source.name(), uid, pools);
        Self {
            is_created: true,
            needs_replan: false,
            ..Self::from_parts(context, source, watch, goal, &look)
        }
    }

    fn from_parts(
        context: &'a Context,
        source: DocumentRef<'a>,
        watch: ClusterWatch<'a>,
        goal: UpdateGoal,
        look: &Look,
    ) -> Self {
        Self {
            recorder: FiguresRecorder::new(source.name(), look),
            losses: ClusterLosses::default(),
            context,
            source,
            approval: Approval::default(),
            watch,
            goal,
            sent: BTreeSet::new(),
            is_created: false,
            ends_when_created: false,
            drift_count: 0,
            blocked_count: 0,
            next_drift_check_ms: look.at_ms.saturating_add(DRIFT_CHECK_INTERVAL_MS),
            needs_replan: true,
            is_repave_handled: false,
            has_reported_waiting: false,
        }
    }

    /// Goes on until the cluster is as described.
    pub(crate) async fn run(&mut self, report: &Reporter) -> Result<(), Error> {
        let context = self.context;
        // What there is before anything is done is no news.
        if !self.is_created {
            self.watch.take_baseline().await?;
        }
        Box::pin(reconcile(self, &context.clock, &context.watch, report)).await
    }

    /// Whether nothing is left to do, as far as the nodes show it.
    pub(crate) fn is_complete(&self, look: &Look) -> bool {
        self.goal.is_reached(look)
    }

    /// Whether the call was made already, with the same content. The size of a pool that an autoscaler changes is no part of it.
    fn was_sent(&self, request: &UpdateRequest, diff: &ClusterDiff) -> bool {
        self.is_created || self.sent.contains(&request_fingerprint(request, diff))
    }

    /// What of these changes was not sent yet, and what was and differs all the same.
    fn partition_changes(&self, diff: &ClusterDiff) -> (bool, Vec<Change>) {
        let steps = diff.changes.steps.iter();
        let steps = steps.filter(|step| step.request != UpdateRequest::RemovePool);
        let (sent, new): (Vec<_>, Vec<_>) = steps.partition(|it| self.was_sent(&it.request, diff));
        let drifted = sent.into_iter().map(|step| step.change.clone());
        (!new.is_empty(), drifted.collect())
    }

    /// Counts what stands against it.
    ///
    /// # Errors
    /// `StateConflict` that names what somebody else has changed; `FailedState` that names what is missing.
    fn check_drift(
        &mut self,
        drifted: &[Change],
        checked: &UpdatePlan,
        look: &Look,
    ) -> Result<(), Error> {
        self.next_drift_check_ms = look.at_ms.saturating_add(DRIFT_CHECK_INTERVAL_MS);
        let name = self.source.name();
        self.drift_count = if drifted.is_empty() {
            0
        } else {
            self.drift_count + 1
        };
        if self.drift_count >= MAX_DRIFT_CHECKS {
            let error = concurrent_change_error(name, drifted);
            return Err(match &checked.outcome {
                Ok(_) => error,
                Err(refusal) => error.with_hint(format!(
                    "make the document say what the cluster has, as `describe` does: {}",
                    refusal.message()
                )),
            });
        }
        let ignores_blockers = self.approval.options.despite_blockers || look.repave_pending;
        let blockers = match &checked.outcome {
            _ if ignores_blockers || !drifted.is_empty() => Vec::new(),
            Ok(preview) => plan_blockers(&preview.plan),
            Err(error) => problems_from_error(error),
        };
        self.blocked_count = if blockers.is_empty() {
            0
        } else {
            self.blocked_count + 1
        };
        if self.blocked_count < MAX_BLOCKED_CHECKS {
            return Ok(());
        }
        let reasons: Vec<String> = blockers.iter().map(ToString::to_string).collect();
        let error = self
            .watch
            .failure_error(&format!("it cannot be finished: {}", reasons.join("; ")));
        Err(error
            .with_details(serde_json::json!({ "problems": blockers }))
            .with_hint("remove the cause and apply the document again: Palette goes on by itself meanwhile"))
    }

    /// Whether somebody has agreed to what is left to do.
    fn permit(&self, final_diff: &ClusterDiff) -> Result<Permit, Error> {
        let required = agreement_for_update(self.context, self.source.document(), final_diff);
        let is_begun =
            self.is_created || !self.sent.is_empty() || final_diff.resumes_approved_repave();
        self.losses
            .check(&required.name, &final_diff.pool_sizes())?;
        let current = is_begun.then(|| final_diff.pool_sizes());
        self.context.limits.permit(&required, current)
    }

    async fn send_changes(
        &mut self,
        current: &ClusterDiff,
        permit: Permit,
        report: &Reporter,
    ) -> Result<(), Error> {
        if let Some(approval) =
            renew_approval(self.context, current, &self.approval, report).await?
        {
            self.approval = approval;
        }
        self.goal.expect_changes(current);
        self.watch
            .track_pools(current.target.pools().map(|pool| pool.id.clone()));
        let sender = UpdateSender {
            context: self.context,
            document: self.source.document(),
            diff: current,
            report,
            permit,
        };
        for step in &current.changes.steps {
            if step.request == UpdateRequest::RemovePool || self.was_sent(&step.request, current) {
                continue;
            }
            send_update(&sender, &step.request).await?;
            self.sent
                .insert(request_fingerprint(&step.request, current));
            if matches!(
                step.request,
                UpdateRequest::Profile | UpdateRequest::Variables
            ) {
                // Palette may ask now whether nodes may be replaced.
                break;
            }
        }
        Ok(())
    }
}

/// A call with all that it sets.
fn request_fingerprint(request: &UpdateRequest, diff: &ClusterDiff) -> String {
    match request {
        UpdateRequest::Pool(pool) if diff.autoscaled.contains_key(&pool.name) => {
            let mut pool = pool.clone();
            pool.size = 0;
            format!("{pool:?}")
        }
        UpdateRequest::Pool(pool) => format!("{pool:?}"),
        request => format!("{request:?}"),
    }
}

impl Reconciler for UpdateReconciler<'_> {
    type Observation = UpdateObservation;
    type Step = UpdateStep;

    async fn observe(&mut self, report: &Reporter) -> Result<UpdateObservation, Error> {
        let look = self.watch.poll(Some(report)).await?;
        self.recorder.record(&look);
        self.goal.track_node_changes(&look);
        Ok(UpdateObservation {
            is_drift_check_due: look.at_ms >= self.next_drift_check_ms,
            look,
            checked: None,
        })
    }

    /// Saves an approval that was given in Palette, then adds a fresh update plan if one is due. The plan is built
    /// here because it must see the saved approval.
    async fn sync(
        &mut self,
        mut observation: UpdateObservation,
        _: &Reporter,
    ) -> Result<UpdateObservation, Error> {
        let look = &observation.look;
        if self.is_repave_handled && !look.repave_pending {
            save_external_approval(self.context, &self.watch.uid, &self.approval).await;
            // What is changed while nodes are replaced is asked for anew.
            self.is_repave_handled = false;
            self.needs_replan = true;
        }
        let has_ended = matches!(
            ClusterState::from_status(look),
            ClusterState::Deleting | ClusterState::Deleted | ClusterState::Error
        );
        let has_unhandled_repave = look.repave_pending && !self.is_repave_handled;
        let is_reached = self.goal.is_reached(look);
        let is_due = self.needs_replan
            || observation.is_drift_check_due
            || has_unhandled_repave
            || is_reached;
        if is_due && !has_ended {
            let uid = &self.watch.uid;
            observation.checked = match build_update_plan(self.context, self.source, uid).await {
                Ok(checked) => Some(Box::new(checked)),
                Err(error) if is_transient(&error) || is_cloud_config_missing(&error) => None,
                Err(error) => return Err(error),
            };
        }
        self.needs_replan &= observation.checked.is_none();
        Ok(observation)
    }

    fn plan(&mut self, observation: UpdateObservation) -> Result<Next<UpdateStep>, Error> {
        let look = &observation.look;
        match ClusterState::from_status(look) {
            ClusterState::Deleting | ClusterState::Deleted => {
                return Err(self.watch.failure_error("somebody deletes the cluster"));
            }
            // A condition that failed may heal: Palette tries for ever. This state does not.
            ClusterState::Error => {
                return Err(self.watch.failure_error(&describe_unmet_conditions(look)));
            }
            ClusterState::Creating | ClusterState::Running | ClusterState::Other => {}
        }
        let Some(checked) = observation.checked else {
            return Ok(Next::Wait);
        };
        let final_diff = &checked.diff;
        if self.ends_when_created && !final_diff.is_being_created() {
            return Ok(Next::Done);
        }
        if look.repave_pending && final_diff.changes.pending_repave != PendingRepave::Reverted {
            return Ok(if self.is_repave_handled {
                Next::Wait
            } else {
                Next::Execute(UpdateStep::HandleRepave(self.permit(final_diff)?))
            });
        }
        let is_reached = self.goal.is_reached(look);
        let mut drifted = Vec::new();
        for (stage, diff) in checked.stages.iter().chain(once(final_diff)).enumerate() {
            let (has_new, sent) = self.partition_changes(diff);
            if has_new {
                // Palette changes no cluster that it is still creating; and each turn ends before the next one begins.
                let may_begin = !final_diff.is_being_created() && (stage == 0 || is_reached);
                if !may_begin {
                    return Ok(Next::Wait);
                }
                let permit = self.permit(final_diff)?;
                let changes = Box::new(checked.into_stage(stage));
                return Ok(Next::Execute(UpdateStep::SendChanges(changes, permit)));
            }
            drifted = sent;
        }
        if observation.is_drift_check_due {
            self.check_drift(&drifted, &checked, look)?;
        }
        if !drifted.is_empty() || !is_reached {
            return Ok(Next::Wait);
        }
        if final_diff.changes.removed_pools().is_empty() {
            return Ok(Next::Done);
        }
        // What takes the place of a pool runs before the pool goes.
        let permit = self.permit(final_diff)?;
        let final_diff = Box::new(checked.diff);
        Ok(Next::Execute(UpdateStep::RemovePools(final_diff, permit)))
    }

    async fn execute(&mut self, step: UpdateStep, report: &Reporter) -> Result<Requeue, Error> {
        (self.needs_replan, self.has_reported_waiting) = (true, false);
        (self.drift_count, self.blocked_count) = (0, 0);
        self.next_drift_check_ms = self
            .watch
            .last
            .at_ms
            .saturating_add(DRIFT_CHECK_INTERVAL_MS);
        match step {
            UpdateStep::HandleRepave(permit) => {
                let (uid, approval) = (&self.watch.uid, &self.approval);
                self.is_repave_handled =
                    handle_pending_repave(self.context, uid, approval, permit, report).await?;
                if !self.approval.options.approve_repave {
                    // Somebody else is asked.
                    return Ok(Requeue::AfterInterval);
                }
            }
            UpdateStep::SendChanges(diff, permit) => {
                self.send_changes(&diff, permit, report).await?;
            }
            UpdateStep::RemovePools(diff, permit) => {
                delete_removed_pools(self.context, &diff, permit, report).await?;
                self.goal.removed_pools.extend(diff.changes.removed_pools());
            }
        }
        Ok(Requeue::Now)
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        let timings = &self.context.policy.timings;
        Some(self.goal.progress(&self.watch.last, timings))
    }

    fn report_waiting(&mut self, report: &Reporter) {
        if self.has_reported_waiting {
            return;
        }
        self.has_reported_waiting = true;
        let name = self.source.name();
        report.step(match self.is_created {
            true => format!("waiting until {name} is running and healthy"),
            false => format!("waiting until {name} is as described"),
        });
    }

    fn timeout_error(&self) -> Error {
        self.watch.timeout_error()
    }
}

/// So long nothing moves on a cluster before it counts as settled, where it is not sure that Palette has anything to do.
const SETTLE_TIME_MS: Millis = 10 * 60_000;

/// When an update is done.
#[derive(Default)]
pub(crate) struct UpdateGoal {
    sizes: BTreeMap<String, u32>,
    /// Least and most nodes of the pools that an autoscaler may change meanwhile.
    pub(crate) autoscaled: BTreeMap<String, (u32, u32)>,
    /// Nodes that must be gone, by uid.
    outdated: BTreeSet<String>,
    /// Nodes of which Palette may find that they have already what they are to get.
    possibly_outdated: BTreeSet<String>,
    /// The nodes as they were seen last, and since when.
    last_nodes: Vec<(String, bool)>,
    since_ms: Millis,
    replaced: BTreeSet<String>,
    /// Pools that must have no node left.
    pub(crate) removed_pools: Vec<String>,
}

impl UpdateGoal {
    /// Nothing is expected yet of a cluster that was seen like this.
    pub(crate) fn new(before: &Look) -> Self {
        Self {
            since_ms: before.at_ms,
            ..Self::default()
        }
    }

    /// The nodes that are wanted.
    pub(crate) fn expect_sizes(&mut self, target: &ClusterSpec) {
        let sizes = target.pools().map(|pool| (pool.id.clone(), pool.size));
        self.sizes = sizes.collect();
    }

    /// What becomes of the cluster once these changes are sent.
    pub(crate) fn expect_changes(&mut self, diff: &ClusterDiff) {
        self.expect_sizes(&diff.target);
        self.autoscaled.clone_from(&diff.autoscaled);
        for node in &diff.look.nodes {
            if !diff.changes.replaces_pool(&node.pool) {
                continue;
            }
            let is_certain = diff.changes.certainly_replaces_pool(&node.pool);
            let nodes = if is_certain {
                &mut self.outdated
            } else {
                &mut self.possibly_outdated
            };
            nodes.insert(node.uid.clone());
        }
        let pools = diff.target.pools().map(|pool| &pool.id);
        let replaced = pools.filter(|pool| diff.changes.replaces_pool(pool));
        self.replaced.extend(replaced.cloned());
    }

    /// Another operation may have left nodes to replace: nobody knows which.
    pub(crate) fn mark_possibly_outdated(&mut self, look: &Look) {
        let nodes = look.nodes.iter().map(|node| node.uid.clone());
        self.possibly_outdated.extend(nodes);
    }

    /// Notes whether anything moves.
    pub(crate) fn track_node_changes(&mut self, look: &Look) {
        let nodes = look.nodes.iter();
        let last_nodes: Vec<_> = nodes.map(|node| (node.uid.clone(), node.ready)).collect();
        if last_nodes != self.last_nodes || look.repave_pending {
            (self.last_nodes, self.since_ms) = (last_nodes, look.at_ms);
        }
    }

    /// All nodes are new where they are replaced, as many as wanted, ready; and the machines of the old ones are back in MAAS, or come back when their disks are
    /// erased, which can take a day.
    pub(crate) fn is_reached(&self, look: &Look) -> bool {
        let complete = self.sizes.iter().all(|(pool, size)| {
            let (min, max) = self.autoscaled.get(pool).copied().unwrap_or((*size, *size));
            (min..=max).contains(&count(look.pool(pool)))
                && look
                    .pool(pool)
                    .all(|node| node.ready && !self.outdated.contains(&node.uid))
        });
        let all_released = look.machines.iter().all(|machine| {
            machine.back
                || machine.status.is_gone()
                || machine.status == MachineStatus::DiskErasing
                || look.nodes.iter().any(|node| node.name == machine.hostname)
        });
        let removed_pools = self
            .removed_pools
            .iter()
            .all(|pool| look.pool(pool).next().is_none());
        let mut possibly_outdated = look.nodes.iter().map(|node| &node.uid);
        let settled = look.at_ms.saturating_sub(self.since_ms) >= SETTLE_TIME_MS
            || !possibly_outdated.any(|uid| self.possibly_outdated.contains(uid));
        look.is_running_and_healthy()
            && !look.repave_pending
            && complete
            && removed_pools
            && all_released
            && settled
    }

    pub(crate) fn progress(&self, look: &Look, timings: &Timings) -> (u8, u32, u32) {
        let replaced = self.replaced.iter();
        let total = replaced.filter_map(|pool| self.sizes.get(pool)).sum();
        if total == 0 {
            return look.creation_progress(&self.sizes, timings);
        }
        look.progress(total, timings, |node| {
            self.replaced.contains(&node.pool)
                && !self.outdated.contains(&node.uid)
                && !self.possibly_outdated.contains(&node.uid)
        })
    }
}
