//! The reconciler for cluster creation and updates. Each request follows from the current diff, so any process can
//! resume.

use std::collections::BTreeSet;
use std::iter::once;

use lifecycle_core::{MachineStatus, Millis};
use sdk_transport::{Error, ErrorKind};
use tokio::sync::Mutex;

use super::failed_checks::FailedChecks;
use super::managed_settings::RecordTracker;
use super::pool_removal::delete_removed_pools;
use super::repave::{
    Approval, approve_pending_repave_if_allowed, recheck_approval_for_new_targets,
    save_palette_ui_approval,
};
use super::rollout_record::{settle_record, store_record};
use super::sections::send_update_request;
use super::sender::UpdateSender;
use crate::gate::Permit;
use crate::palette::context::Context;
use crate::palette::observe::cluster::is_missing_cloud_config_error;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::plan::binding::UpdateBinding;
use crate::palette::plan::diff::{ChangeStep, ClusterDiff, PendingRepave, UpdateRequest};
use crate::palette::plan::goal::{UpdateGoal, awaited_packs, awaited_profiles};
use crate::palette::plan::observation::settings_match;
use crate::palette::plan::profiles::duplicates::profiles_of_request;
use crate::palette::plan::proposal::locate_protections;
use crate::palette::plan::recheck_schedule::{Finding, RecheckSchedule};
use crate::palette::plan::rollout_record::{record_for_pending_repave, record_for_steps};
use crate::palette::plan::update::{
    UpdatePlan, build_bound_plan, build_routine_plan, validate_changes,
};
use crate::palette::store::cluster::{ClusterState, StoredCluster, cluster_to_status};
use crate::palette::store::rollout_record::RolloutRecord;
use crate::palette::store::stored_forms::{
    ReadBack, STORED_FORM_LABEL_PREFIX, StoredForms, Verdict,
};
use crate::plan::binding::concurrent_change_warning;
use crate::plan::loss_limit::ClusterLosses;
use crate::plan::operation_plan::plan_changed_error;
use crate::plan::planned_vs_actual::FiguresRecorder;
use crate::plan::text::outcome_so_far;
use crate::problem::{plan_blocking_problems, problems_from_error, problems_to_error};
use crate::reconcile::on_heap;
use crate::reconcile::{Awaited, Next, Reconciler, Reporter, Requeue, is_transient, reconcile};
use crate::status::Status;
use crate::status::canary::CanaryWatch;
use crate::status::dead_nodes::{DeadNodes, RunFacts};
use crate::status::node_attempts::NodeAttempts;
use crate::{Change, DocumentRef, Problem};

/// Palette retries a failed pack, and a status may predate the last change. A failure counts only after this time.
const PACK_RETRY_MS: Millis = 5 * 60_000;

/// A failed pack ends an unfinished rollout if no node has changed for this long, as when the network pack fails.
const PACK_STALL_MS: Millis = 60 * 60_000;

/// The resource pools are listed again if nothing has happened for this long.
const RELIST_AFTER_MS: Millis = 10 * 60_000;

pub(crate) struct UpdateReconciler<'a> {
    context: &'a Context,
    source: DocumentRef<'a>,
    pub(crate) approval: Approval,
    losses: ClusterLosses,
    pub(crate) binding: UpdateBinding,
    pub(crate) managed: RecordTracker,
    /// Describes what other clients have changed, as of the last comparison.
    pub(crate) concurrent_change: Option<Problem>,
    /// The removed pools that Palette has stopped listing.
    gone_pools: BTreeSet<String>,
    /// The pools that have received no new nodes from this update. Empty if it resumes an approved one.
    unchanged_pools: BTreeSet<String>,
    pub(crate) watch: ClusterWatch<'a>,
    pub(crate) recorder: FiguresRecorder,
    goal: UpdateGoal,
    /// The names of the profiles whose packs are awaited.
    profiles: BTreeSet<String>,
    attempts: NodeAttempts,
    canary: CanaryWatch,
    /// The fingerprints of the requests that were sent.
    sent: Vec<UpdateRequest>,
    /// The fingerprints of the requests whose response was lost. Each is sent again if the next diff still needs it.
    unconfirmed: Vec<UpdateRequest>,
    permit: Permit,
    /// Whether changes have passed the checks and been sent, so that they may be repeated.
    has_sent_changes: bool,
    read_back: ReadBack,
    /// Whether this operation created the cluster, which sent the whole document.
    is_created: bool,
    ends_when_created: bool,
    failed_checks: FailedChecks,
    rechecks: RecheckSchedule,
    /// Whether the cluster may have changed since the last update plan.
    needs_replan: bool,
    /// Whether the pending repave was approved, or the user was asked to approve it.
    is_repave_handled: bool,
    has_reported_waiting: bool,
    /// When this operation last sent a change.
    last_write_ms: Option<Millis>,
    machines_listed_ms: Millis,
}

pub(crate) struct UpdateObservation {
    status: Status,
    /// A fresh update plan, if one was due.
    plan: Option<Box<UpdatePlan>>,

    is_drift_check_due: bool,
}

pub(crate) enum UpdateStep {
    /// Approves a pending repave, or asks the user to. Contains the record of its nodes, if that is new.
    HandleRepave(Option<RolloutRecord>),
    /// Sends changes, up to the first one that may need repave approval.
    SendChanges(Box<ClusterDiff>),
    /// Sends changes again that Palette has never shown.
    RepeatChanges(Box<ClusterDiff>),
    /// Records how Palette stores some settings. Contains all forms, and those that are new.
    RecordForms(StoredForms, StoredForms),
    RemovePools(Box<ClusterDiff>),
}

impl<'a> UpdateReconciler<'a> {
    pub(crate) fn new(
        context: &'a Context,
        source: DocumentRef<'a>,
        diff: &ClusterDiff,
        approval: Approval,
        permit: Permit,
    ) -> Self {
        let status = &diff.status;
        let binding = UpdateBinding::new(diff);
        let mut goal = UpdateGoal::for_update(diff);
        goal.ignores_pending_repave = !binding.may_cause_repave();
        let run = RunFacts {
            is_edit_in_place: diff.changes.is_edit_in_place(),
            is_canary: context.limits.is_canary,
            control_plane: &source.document.control_plane.name,
            timings: &context.policy.timings,
        };
        goal.dead_nodes = DeadNodes::before_run(status, &run);

        let mut watch = ClusterWatch::for_cluster(context, source.name(), &diff.stored);
        watch.add_watched_pools(diff.target.pools().map(|pool| pool.id.clone()));

        let document = source.document;
        let planned = diff.effect.count_lost();
        let limit = context.limits.effective_max_lost(document.max_lost);
        let in_use = diff.count_nodes_in_use();
        let pools = diff.pool_sizes();

        Self {
            approval,
            binding,
            managed: RecordTracker::new(diff),
            profiles: awaited_profiles(document, Some(&diff.stored)),
            losses: ClusterLosses::new(limit, planned, in_use, pools),
            unchanged_pools: if diff.resumes_approved_repave() {
                BTreeSet::new()
            } else {
                diff.stored
                    .pool_names()
                    .into_iter()
                    .collect::<BTreeSet<_>>()
            },
            ..Self::from_parts(context, source, watch, goal, status, permit)
        }
    }

    pub(crate) fn for_resumed_creation(
        context: &'a Context,
        source: DocumentRef<'a>,
        diff: &ClusterDiff,
        approval: Approval,
        permit: Permit,
    ) -> Self {
        let mut reconciler = Self::new(context, source, diff, approval, permit);
        reconciler
            .goal
            .set_pool_sizes(&diff.stored.to_cluster_spec());
        reconciler.ends_when_created = true;
        reconciler
    }

    pub(crate) fn for_creation(
        context: &'a Context,
        source: DocumentRef<'a>,
        uid: &str,
        approval: Approval,
        permit: Permit,
    ) -> Self {
        let status = Status {
            at_ms: context.now_ms(),
            ..Status::default()
        };
        let plan = source.document.plan();
        let pools: Vec<String> = plan.pools().map(|pool| pool.id.clone()).collect();
        let mut goal = UpdateGoal::new(&status);
        goal.set_pool_sizes(&plan);
        let watch = ClusterWatch::new(context, source.name(), uid, pools);
        Self {
            approval,
            is_created: true,
            read_back: ReadBack::for_new_cluster(),
            last_write_ms: Some(status.at_ms),
            ..Self::from_parts(context, source, watch, goal, &status, permit)
        }
    }

    fn from_parts(
        context: &'a Context,
        source: DocumentRef<'a>,
        watch: ClusterWatch<'a>,
        goal: UpdateGoal,
        status: &Status,
        permit: Permit,
    ) -> Self {
        Self {
            recorder: FiguresRecorder::new(source.name(), status),
            losses: ClusterLosses::default(),
            binding: UpdateBinding::for_creation(),
            managed: RecordTracker::default(),
            concurrent_change: None,
            gone_pools: BTreeSet::new(),
            unchanged_pools: BTreeSet::new(),
            context,
            source,
            approval: Approval::for_creation(false),
            watch,
            goal,
            profiles: awaited_profiles(source.document, None),
            attempts: NodeAttempts::new(context.maas.client(), status),
            canary: CanaryWatch::default(),
            sent: Vec::new(),
            unconfirmed: Vec::new(),
            permit,
            has_sent_changes: false,
            read_back: ReadBack::default(),
            is_created: false,
            ends_when_created: false,
            failed_checks: FailedChecks::default(),
            rechecks: RecheckSchedule::new(&context.watch, status.at_ms),
            needs_replan: true,
            is_repave_handled: false,
            has_reported_waiting: false,
            last_write_ms: None,
            machines_listed_ms: status.at_ms,
        }
    }

    pub(crate) async fn run(&mut self, report: &Reporter) -> Result<(), Error> {
        let context = self.context;
        // Do not report the initial state as changes.
        if !self.is_created {
            self.watch.poll_initial_status().await?;
            // Otherwise, the nodes that this run adds could make an earlier upgrade look unfinished.
            if self.binding.has_requests() {
                settle_record(&self.watch, report).await;
            }
        }
        Box::pin(reconcile(self, &context.clock, &context.watch, report)).await
    }

    pub(crate) fn warn_of_dead_nodes(&self, status: &Status, report: &Reporter) -> Vec<Problem> {
        let warnings = self.goal.dead_nodes.to_warnings(self.source.name(), status);
        for warning in &warnings {
            report.warn(warning.clone());
        }
        warnings
    }

    pub(crate) fn is_complete(&self, status: &Status) -> bool {
        self.goal.is_reached(status) && !self.awaits_packs(status) && !self.awaits_canary(status)
    }

    /// A failed pack ends the wait, and then fails the operation.
    fn awaits_canary(&self, status: &Status) -> bool {
        self.context.limits.is_canary
            && !self.canary.has_succeeded(status.at_ms)
            && status.unready_packs.iter().all(|pack| !pack.failed)
    }

    /// Returns whether to wait for packs: for those that remain, and briefly for any other that is not ready.
    fn awaits_packs(&self, status: &Status) -> bool {
        let is_recent =
            |write_ms: Millis| status.at_ms - write_ms.max(self.goal.since_ms) < PACK_RETRY_MS;
        let may_recover =
            self.last_write_ms.is_some_and(is_recent) && !status.unready_packs.is_empty();
        may_recover || awaited_packs(status, &self.profiles).next().is_some()
    }

    /// A machine can become usable or unusable without a MAAS event, so a blocked operation needs a complete list.
    async fn relist_machines_if_blocked(&mut self, status: &Status) {
        let is_busy = status.unreleased_machines().any(|machine| {
            matches!(
                machine.status,
                MachineStatus::Deploying | MachineStatus::DiskErasing
            )
        });
        let changes_ms = status.machines.iter().map(|machine| machine.since_ms);
        let quiet_ms = status.at_ms
            - changes_ms.fold(self.goal.since_ms.max(self.machines_listed_ms), Millis::max);
        let is_stalled = !is_busy && quiet_ms >= RELIST_AFTER_MS && !self.goal.is_reached(status);
        if self.failed_checks.is_blocked() || is_stalled {
            self.context.machine_cache.invalidate().await;
            self.machines_listed_ms = status.at_ms;
        }
    }

    /// Returns whether an identical request was sent. The size of an autoscaled pool is ignored.
    fn is_request_already_sent(&self, request: &UpdateRequest, diff: &ClusterDiff) -> bool {
        self.is_created || self.sent.contains(&request_identity(request, diff))
    }

    /// Returns whether there are unsent changes, and the changes that were sent but still differ.
    fn split_sent_and_unsent_changes(&self, diff: &ClusterDiff) -> (bool, Vec<Change>) {
        let steps = diff.changes.steps.iter();
        // Pools are removed in a step of their own. One that is back has been created again by another client.
        let steps = steps.filter(|step| match &step.change {
            Change::RemovedPool { pool, .. } => self.gone_pools.contains(pool),
            _ => true,
        });
        let (sent, new): (Vec<_>, Vec<_>) = steps.partition(|step| {
            step.request == UpdateRequest::RemovePool
                || self.is_request_already_sent(&step.request, diff)
        });
        let drifted = sent.into_iter().map(|step| step.change.clone());
        (!new.is_empty(), drifted.collect())
    }

    fn fail_on_persistent_drift(
        &mut self,
        drifted: &[Change],
        plan: &UpdatePlan,
        status: &Status,
    ) -> Result<(), Error> {
        self.failed_checks
            .record_drift(self.source.name(), drifted, plan)?;

        let ignores_blockers = self.approval.consent.ignores_blockers || status.repave_pending;
        let blockers = match &plan.outcome {
            _ if ignores_blockers || !drifted.is_empty() => Vec::new(),
            Ok(preview) => plan_blocking_problems(&preview.plan),
            Err(error) => problems_from_error(error),
        };
        self.failed_checks.record_blockers(&blockers, &self.watch)
    }

    /// Returns whether a comparison of Palette's settings has made the due recheck's plan unnecessary.
    async fn passes_quick_recheck(&mut self, status: &Status, report: &Reporter) -> bool {
        if self
            .rechecks
            .needs_full_recheck(status.at_ms, report.quiet_ms())
        {
            return false;
        }

        // The plan repeats a failed read, and handles its error.
        let compared = settings_match(self.context, self.source.document, &self.watch.uid, status);
        let is_in_sync = Box::pin(compared).await.unwrap_or(false);
        if is_in_sync {
            self.rechecks.record_matching_settings(status.at_ms);
        }
        is_in_sync
    }

    /// Decides whether the differences that remain after all requests are Palette's own.
    fn judge_differences(&mut self, diff: &ClusterDiff, is_drift_check_due: bool) -> Verdict {
        let is_overdue = is_drift_check_due && self.failed_checks.would_fail_on_drift();
        self.binding.settings.expects_defaults = false;
        self.read_back.judge(&diff.changes.fields, is_overdue)
    }

    fn has_obsolete_forms(&self, stored: &StoredCluster, current: &StoredForms) -> bool {
        let labels = stored.record_labels.keys();
        let labels = labels
            .filter(|key| key.starts_with(STORED_FORM_LABEL_PREFIX))
            .count();
        if labels == 0 || self.context.stored_forms.is_set() {
            return *current != stored.stored_forms;
        }
        labels > current.0.len()
    }

    async fn record_forms(&self, all: StoredForms, new: &StoredForms, report: &Reporter) {
        for (setting, form) in &new.0 {
            report.warn(form.warning(setting));
        }
        // Without the annotation, the next plan merely shows these settings as changes.
        if let Err(error) = all.store(&self.watch.cluster_handle()).await {
            report.report_poll_failure(&error);
        }
        self.context.stored_forms.set(all);
    }

    fn describe_wait(&self) -> Awaited {
        let status = &self.watch.last;
        let is_watching = self.awaits_packs(status) || self.awaits_canary(status);
        if is_watching && self.goal.is_reached(status) && status.unready_packs.is_empty() {
            let cluster = format!("cluster \"{}\"", self.source.name());
            return Awaited::new(
                "status",
                &cluster,
                "stay healthy for five minutes after the change",
                "keep waiting",
            );
        }

        let awaited = self.goal.awaited(
            self.source.name(),
            &self.watch.last,
            &self.watch.context.policy.timings,
        );
        awaited.caused_by(self.watch.stall_cause.as_ref())
    }

    fn foreign_repave_error(&self) -> Error {
        let excess = ["approve a repave that another client has caused".to_owned()];
        plan_changed_error(self.source.name(), &excess, outcome_so_far())
    }

    /// Checks the remaining changes again before a request.
    fn check_before_request(&self, final_diff: &ClusterDiff) -> Result<(), Error> {
        self.losses
            .check(self.source.name(), &final_diff.pool_sizes())?;
        self.binding.check(final_diff)?;
        // Palette accepts no other change while a repave is pending.
        if final_diff.status.repave_pending && self.goal.ignores_pending_repave {
            return Err(self.foreign_repave_error());
        }
        // Another client's change can make the update invalid after it has started.
        validate_changes(final_diff, self.source)?;
        let protections = locate_protections(final_diff, self.source);
        let problems = protections.check(&final_diff.effect);
        if problems.iter().any(Problem::is_error) {
            return Err(problems_to_error(&problems));
        }

        let has_sent = !self.sent.is_empty() || !self.unconfirmed.is_empty();
        let has_started = self.is_created || has_sent || final_diff.resumes_approved_repave();

        let limits = &self.context.limits;
        // A cluster that was still being created had no nodes to count at the start.
        if !has_started
            && let Some(limit) = limits.effective_max_lost(self.source.document.max_lost)
        {
            let lost = final_diff.effect.count_lost();
            limit.claim(
                self.source.name(),
                lost,
                final_diff.count_nodes_in_use(),
                outcome_so_far(),
            )?;
        }

        let current = has_started.then(|| final_diff.pool_sizes());
        limits.check_request(&final_diff.effect, current.as_deref())?;
        limits.check_nodes_by_name(&final_diff.effect, &self.unchanged_pools)
    }

    fn record_other_changes(&mut self, diff: &ClusterDiff, report: &Reporter) {
        self.goal.is_replaced_by_others = diff.changes.is_replaced_by_others;
        self.goal.ignores_pending_repave = if diff.status.repave_pending {
            diff.changes.pending_repave == PendingRepave::None
        } else {
            !self.binding.may_cause_repave()
        };
        self.goal
            .resized_by_others
            .extend(diff.changes.resized_by_others.iter().cloned());
        let removed = self
            .goal
            .removed_pools
            .iter()
            .filter(|pool| diff.stored.pool(pool).is_none());
        self.gone_pools.extend(removed.cloned());

        let warning = concurrent_change_warning(self.source.name(), &diff.changes.left);
        if warning != self.concurrent_change
            && let Some(warning) = &warning
        {
            report.warn(warning.clone());
        }
        self.concurrent_change = warning;
    }

    fn record_changed_pools(&mut self, requested: &ClusterDiff) {
        let pools = requested.pool_sizes();
        self.losses.record_request(&pools);
        for pool in pools {
            if pool.is_replaced || pool.desired > pool.current {
                self.unchanged_pools.remove(&pool.name);
            }
        }
    }

    async fn send_changes(
        &mut self,
        current: &ClusterDiff,
        report: &Reporter,
    ) -> Result<(), Error> {
        // A run needs no approval to replace the nodes that it has just created.
        if !self.is_created
            && let Some(approval) =
                recheck_approval_for_new_targets(self.context, current, &self.approval, report)
                    .await?
        {
            self.approval = approval;
        }
        self.goal.set_expected_changes(current);
        self.record_changed_pools(current);
        self.managed.record_request(current);
        self.watch
            .add_watched_pools(current.target.pools().map(|pool| pool.id.clone()));
        self.has_sent_changes = true;
        self.read_back.record_request();

        let steps = self.list_next_steps(current);
        let record = record_for_steps(&self.watch.rollout, current, &steps);
        if let Some(record) = &record {
            self.watch.rollout.announce(record.clone());
        }

        let sender = self.sender(current, record, report);
        for (index, step) in steps.iter().enumerate() {
            let identity = request_identity(&step.request, current);
            if let Err(error) = send_update_request(&sender, &step.request).await {
                let is_first_loss = error.kind() == ErrorKind::OutcomeUnknown
                    && !self.unconfirmed.contains(&identity);
                if is_first_loss {
                    self.unconfirmed.push(identity);
                    return Ok(());
                }
                return Err(error);
            }
            self.sent.push(identity);
            if matches!(
                step.request,
                UpdateRequest::Variables | UpdateRequest::AddonVariables(_)
            ) {
                self.watch
                    .rollout
                    .packs
                    .record_changed_variables(self.context.now_ms());
            }
            if let Change::NewPool { pool, .. } = &step.change {
                self.read_back.record_new_pool(pool);
                self.binding.settings.expects_defaults = true;
            }
            let may_be_held = step.change.replaces_nodes() && index + 1 < steps.len();
            if may_be_held && self.is_repave_pending().await {
                break;
            }
        }
        Ok(())
    }

    /// Returns the unsent steps up to the first change of the cluster profile, after which Palette asks for approval.
    fn list_next_steps<'d>(&self, diff: &'d ClusterDiff) -> Vec<&'d ChangeStep> {
        let mut steps: Vec<&ChangeStep> = diff.changes.steps.iter().collect();
        steps.retain(|step| {
            step.request != UpdateRequest::RemovePool
                && !self.is_request_already_sent(&step.request, diff)
        });
        let profile = steps.iter().position(|step| match &step.request {
            // Its request includes the steps of the profiles that give up a pack.
            UpdateRequest::AddonProfile(path) => {
                profiles_of_request(&diff.profiles, path).len() > 1
            }
            request => request.changes_profile(),
        });
        steps.truncate(profile.map_or(usize::MAX, |index| index + 1));
        steps
    }

    /// After a failed read, Palette itself decides on the next request.
    async fn is_repave_pending(&self) -> bool {
        let cluster = Box::pin(self.watch.cluster_handle().get()).await;
        cluster.is_ok_and(|cluster| cluster_to_status(&cluster, 0).repave_pending)
    }

    fn sender<'s>(
        &self,
        diff: &'s ClusterDiff,
        record: Option<RolloutRecord>,
        report: &'s Reporter,
    ) -> UpdateSender<'s>
    where
        'a: 's,
    {
        UpdateSender {
            context: self.context,
            document: &diff.document,
            names: Mutex::new(Some(diff.changes.omissions.edit_before_write())),
            diff,
            report,
            permit: self.permit,
            record: Mutex::new(record),
        }
    }
}

fn request_identity(request: &UpdateRequest, diff: &ClusterDiff) -> UpdateRequest {
    let mut identity = request.clone();
    if let UpdateRequest::Pool(pool) = &mut identity
        && diff.autoscaled.contains_key(&pool.name)
    {
        pool.size = 0;
    }
    identity
}

impl Reconciler for UpdateReconciler<'_> {
    type Observation = UpdateObservation;
    type Step = UpdateStep;

    async fn observe(&mut self, report: &Reporter) -> Result<UpdateObservation, Error> {
        let was_creating = ClusterState::from_status(&self.watch.last) == ClusterState::Creating;
        let status = self.watch.poll(Some(report)).await?;
        // Changes that wait for the end of the creation can be sent now.
        let has_left_creation =
            was_creating && ClusterState::from_status(&status) != ClusterState::Creating;
        self.needs_replan |= has_left_creation && !self.is_created;

        self.recorder.record_machine_counts(&status);
        self.goal.track_node_changes(&status);

        let had_begun = self.canary.has_begun();
        self.canary.observe(
            self.goal.is_reached(&status) && !self.awaits_packs(&status),
            status.at_ms,
        );
        self.has_reported_waiting &=
            !self.context.limits.is_canary || had_begun == self.canary.has_begun();

        self.attempts.observe(&status).await;
        // A change that is still to be sent may correct the cause.
        if !self.needs_replan {
            self.attempts.check(
                self.source.name(),
                "Palette",
                self.context.limits.fails_fast,
                report,
            )?;
        }

        Ok(UpdateObservation {
            is_drift_check_due: self.rechecks.is_due(status.at_ms),
            status,
            plan: None,
        })
    }

    /// Saves an approval that was given in Palette, then adds a fresh update plan if one is due. The plan is built
    /// here because it must see the saved approval.
    async fn sync(
        &mut self,
        mut observation: UpdateObservation,
        report: &Reporter,
    ) -> Result<UpdateObservation, Error> {
        let status = &observation.status;
        if self.is_repave_handled && !status.repave_pending {
            save_palette_ui_approval(self.context, &self.watch.uid, &self.approval).await;
            // A change made during the repave needs its own approval.
            self.is_repave_handled = false;
            self.needs_replan = true;
            // The approval is a write, whose changes may take a moment to appear.
            self.rechecks = RecheckSchedule::new(&self.context.watch, status.at_ms);
        }

        let has_ended = matches!(
            ClusterState::from_status(status),
            ClusterState::Deleting | ClusterState::Deleted | ClusterState::Error
        );
        let has_unhandled_repave = self.goal.awaits_repave(status) && !self.is_repave_handled;
        let is_reached = self.goal.is_reached(status);
        let may_proceed = self.needs_replan
            || has_unhandled_repave
            || (is_reached && self.rechecks.has_unsent_changes())
            || (is_reached && !self.awaits_packs(status) && !self.awaits_canary(status));
        let is_due = may_proceed
            || (observation.is_drift_check_due && !self.passes_quick_recheck(status, report).await);

        if is_due && !has_ended {
            self.relist_machines_if_blocked(status).await;
            let uid = &self.watch.uid;
            let (context, binding) = (self.context, &self.binding);
            let plan = if !may_proceed && self.rechecks.is_in_sync() {
                on_heap(|| build_routine_plan(context, self.source, uid, binding, status)).await
            } else {
                on_heap(|| build_bound_plan(context, self.source, uid, Some(binding))).await
            };
            observation.plan = match plan {
                Ok(plan) => Some(Box::new(plan)),
                Err(error) if is_transient(&error) || is_missing_cloud_config_error(&error) => None,
                Err(error) => return Err(error),
            };
        }

        if let Some(plan) = &observation.plan {
            let diff = &plan.diff;
            self.record_other_changes(diff, report);
            self.managed.observe(diff);
            self.profiles = awaited_profiles(self.source.document, Some(&diff.stored));
            self.watch.update_settings(&diff.stored);
            observation
                .status
                .remaining
                .clone_from(&self.watch.last.remaining);
        }
        self.needs_replan &= observation.plan.is_none();
        Ok(observation)
    }

    fn plan(&mut self, observation: UpdateObservation) -> Result<Next<UpdateStep>, Error> {
        let status = &observation.status;
        self.watch.fail_if_ended(status)?;
        self.watch.fail_if_readiness_is_unknown()?;

        let Some(plan) = observation.plan else {
            return Ok(Next::Wait);
        };
        let final_diff = &plan.diff;
        if self.ends_when_created && !final_diff.is_being_created() {
            return Ok(Next::Done);
        }

        if final_diff.changes.shares_pending_repave {
            return Err(self.foreign_repave_error());
        }
        if self.goal.awaits_repave(status)
            && final_diff.changes.pending_repave != PendingRepave::Reverted
        {
            if self.is_repave_handled {
                self.rechecks.record(Finding::Unsent, status.at_ms);
                return Ok(Next::Wait);
            }

            self.check_before_request(final_diff)?;
            let mut repaved = final_diff.pool_sizes();
            repaved.retain(|pool| final_diff.changes.is_in_pending_repave(&pool.name));
            self.losses.record_request(&repaved);
            self.unchanged_pools
                .retain(|pool| !final_diff.changes.is_in_pending_repave(pool));
            let record = record_for_pending_repave(&self.watch.rollout, final_diff);
            return Ok(Next::Execute(UpdateStep::HandleRepave(record)));
        }

        let is_reached = self.goal.is_reached(status);
        let mut drifted = Vec::new();
        for (stage, diff) in plan.stages.iter().chain(once(final_diff)).enumerate() {
            let (has_new, sent) = self.split_sent_and_unsent_changes(diff);
            if has_new {
                // Palette cannot update a cluster during creation, and each stage must finish before the next.
                let may_begin = !final_diff.is_being_created() && (stage == 0 || is_reached);
                if !may_begin {
                    if final_diff.is_being_created() {
                        validate_changes(final_diff, self.source)?;
                    }
                    // The awaited stage may never end if its pools have been changed.
                    self.binding.check(final_diff)?;
                    self.rechecks.record(Finding::Unsent, status.at_ms);
                    return Ok(Next::Wait);
                }
                self.check_before_request(final_diff)?;
                let changes = Box::new(plan.into_diff_for_update_stage(stage));
                return Ok(Next::Execute(UpdateStep::SendChanges(changes)));
            }
            drifted = sent;
        }

        let mut forms = final_diff.changes.explained.clone();
        let verdict = self.judge_differences(final_diff, observation.is_drift_check_due);
        match verdict {
            Verdict::Accept(new) => {
                forms.0.extend(new.0.clone());
                return Ok(Next::Execute(UpdateStep::RecordForms(forms, new)));
            }
            Verdict::Repeat if self.has_sent_changes => {
                self.binding.check(final_diff)?;
                let step = UpdateStep::RepeatChanges(Box::new(plan.diff));
                return Ok(Next::Execute(step));
            }
            // A form that explains nothing any more could hide a later change.
            _ if drifted.is_empty() && self.has_obsolete_forms(&final_diff.stored, &forms) => {
                return Ok(Next::Execute(UpdateStep::RecordForms(
                    forms,
                    StoredForms::default(),
                )));
            }
            _ => {}
        }

        if observation.is_drift_check_due {
            self.fail_on_persistent_drift(&drifted, &plan, status)?;
            let finding = self.failed_checks.finding(final_diff);
            self.rechecks.record(finding, status.at_ms);
        }
        if !drifted.is_empty() || !is_reached {
            let is_erasing = status
                .machines
                .iter()
                .any(|machine| machine.status == MachineStatus::DiskErasing);
            if status.at_ms - self.goal.since_ms >= PACK_STALL_MS && !is_erasing {
                self.watch.fail_if_packs_failed()?;
            }
            return Ok(Next::Wait);
        }

        if final_diff.changes.removed_pools().is_empty() {
            return Ok(if self.awaits_packs(status) || self.awaits_canary(status) {
                Next::Wait
            } else {
                Next::Done
            });
        }

        // Pools are removed last, when their replacements are running.
        self.check_before_request(final_diff)?;
        let final_diff = Box::new(plan.diff);
        Ok(Next::Execute(UpdateStep::RemovePools(final_diff)))
    }

    async fn execute(&mut self, step: UpdateStep, report: &Reporter) -> Result<Requeue, Error> {
        self.needs_replan = true;
        self.has_reported_waiting = false;
        self.failed_checks = FailedChecks::default();
        let observed_ms = self.watch.last.at_ms;
        self.rechecks = RecheckSchedule::new(&self.context.watch, observed_ms);

        match step {
            UpdateStep::HandleRepave(record) => {
                if let Some(record) = record {
                    store_record(&self.watch.cluster_handle(), &record, report).await;
                    self.watch.rollout.announce(record);
                }
                let name = self.source.name();
                let uid = &self.watch.uid;
                let approval = &self.approval;
                self.is_repave_handled = approve_pending_repave_if_allowed(
                    self.context,
                    name,
                    uid,
                    approval,
                    self.permit,
                    report,
                )
                .await?;
                if !self.approval.consent.approves_repave {
                    // The user must approve the repave in Palette.
                    return Ok(Requeue::AfterInterval);
                }
            }
            UpdateStep::SendChanges(diff) => {
                self.send_changes(&diff, report).await?;
            }
            UpdateStep::RepeatChanges(diff) => {
                let sender = self.sender(&diff, None, report);
                for step in &diff.changes.steps {
                    if matches!(step.change, Change::Pool { .. } | Change::Settings { .. }) {
                        send_update_request(&sender, &step.request).await?;
                    }
                }
            }
            UpdateStep::RecordForms(all, new) => {
                self.record_forms(all, &new, report).await;
                return Ok(Requeue::Now);
            }
            UpdateStep::RemovePools(diff) => {
                delete_removed_pools(&mut self.watch, &diff, self.permit, report).await?;
                self.goal.removed_pools.extend(diff.changes.removed_pools());
            }
        }

        self.last_write_ms = Some(self.context.now_ms());
        self.canary = CanaryWatch::default();
        self.attempts.forget_failures(observed_ms);
        Ok(Requeue::Now)
    }

    fn may_poll_less_often(&self) -> bool {
        !self.failed_checks.has_drift() && !self.needs_replan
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
        report.report_step(if self.is_created {
            format!("{name} (cluster): waiting until it is running and healthy")
        } else if self.context.limits.is_canary && self.canary.has_begun() {
            format!("{name} (cluster): checking that the canary stays healthy for five minutes")
        } else {
            format!("{name} (cluster): waiting for the update to finish")
        });
    }

    fn awaited(&self) -> Option<Awaited> {
        Some(self.describe_wait())
    }

    fn timeout_error(&self) -> Error {
        self.watch.timeout_error(&self.describe_wait())
    }
}
