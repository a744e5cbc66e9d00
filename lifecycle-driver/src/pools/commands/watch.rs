//! Continuous reconciliation of machine pools.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use lifecycle_core::spec::MachinePool;
use sdk_transport::{Clock, Error, ErrorKind, deadline};

use super::outage::restore_service_after;
use super::preflight::{
    blame_unknown_resource_pools, check_cluster_access, check_preconditions,
    resolve_images_and_sizes, undeclared_pools_error,
};
use super::preview::{assess_apply, preview_apply};
use super::reconciler::sleep_until_next_poll;
use super::recovery::{is_refusal, recover_once};
use crate::document::empty_value_errors;
use crate::gate::Proposal;
use crate::plan::format_count;
use crate::pools::context::Context;
use crate::pools::context::desired_state::{DesiredState, Template};
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::purpose::Purpose;
use crate::pools::execute::progress::FULL_POLL_INTERVAL;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::state::ReconcileState;
use crate::pools::execute::sync::observe_and_sync;
use crate::pools::execute::{execute_plan, persist_state};
use crate::pools::observe::deploy_obstacles::{find_missing_images, find_unusable_secrets};
use crate::pools::observe::deploy_requirements::DeployRequirements;
use crate::pools::observe::nodes::is_kubernetes_error;
use crate::pools::observe::pause::{paused_error, suspension_hint};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::{Observer, Scope};
use crate::pools::plan::TickPlan;
use crate::pools::plan::skipped_machines::skipped_machine_warnings;
use crate::pools::plan::user_data::check_user_data_size;
use crate::pools::plan::windows::AwaitedWindow;
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, reconcile, without_timeout};
use crate::{Problem, WatchOptions};

const IDLE_INTERVAL: Duration = Duration::from_secs(30);
/// The number of event polls between full reads, if a pool can be repaired or scaled. MAAS has no events for
/// unreachable machines, annotations or Node labels.
const ANNOTATION_POLL_INTERVAL: u32 = 2;
const MAX_BACKOFF: Duration = Duration::from_secs(300);

/// The source of the document that [`PoolDriver::reconcile`](crate::PoolDriver::reconcile) reconciles towards.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum PoolsSource {
    /// A fixed document.
    Document(Box<PoolsDocument>),
    /// A file, which is reloaded when it changes.
    File(PathBuf),
}

impl PoolsSource {
    pub(crate) fn label(&self) -> String {
        match self {
            Self::Document(file) => file.document.name.clone(),
            Self::File(path) => path.display().to_string(),
        }
    }

    fn load(&self) -> Result<LoadedDocument, Error> {
        let file = match self {
            Self::Document(file) => (**file).clone(),
            Self::File(path) => PoolsDocument::read(path)?,
        };
        file.validate()?;
        let texts = file.user_data()?;
        Ok((file, texts))
    }
}

impl From<PoolsDocument> for PoolsSource {
    fn from(file: PoolsDocument) -> Self {
        Self::Document(Box::new(file))
    }
}

impl From<lifecycle_core::spec::PoolsDocument> for PoolsSource {
    fn from(document: lifecycle_core::spec::PoolsDocument) -> Self {
        PoolsDocument::from(document).into()
    }
}

impl From<&PoolsDocument> for PoolsSource {
    fn from(file: &PoolsDocument) -> Self {
        file.clone().into()
    }
}

/// The text is the path of a file.
impl From<&str> for PoolsSource {
    fn from(path: &str) -> Self {
        Self::File(path.into())
    }
}

impl From<PathBuf> for PoolsSource {
    fn from(path: PathBuf) -> Self {
        Self::File(path)
    }
}

/// A document with its user data by pool name.
type LoadedDocument = (PoolsDocument, BTreeMap<String, String>);

/// Reconciles until the operation is stopped.
pub(crate) async fn run_continuously(
    ctx: &Context,
    source: &PoolsSource,
    purpose: Purpose,
    repairs: Repairs,
    report: &Reporter,
) -> Result<(), Error> {
    let loaded = source.load()?;

    // The loop retries every other error.
    if let Err(error) = ctx.require_pools_support().await
        && error.kind() == sdk_transport::ErrorKind::ServerTooOld
    {
        return Err(error);
    }

    let mut reconciler = ContinuousReconciler {
        ctx: ctx.for_command(),
        source,
        purpose,
        loaded,
        state: ReconcileState::with_repairs(repairs),
        reported: BTreeSet::new(),
        desired: None,
        within_limit: None,
        has_pool_size_changed: false,
        is_recovering: false,
        failures: 0,
        has_reported_failure: false,
        last: None,
    };

    let options = match ctx.limits.call_timeout {
        Some(timeout) => ctx.watch.clone().timeout(timeout),
        None => without_timeout(&ctx.watch),
    };
    Box::pin(reconcile(&mut reconciler, &ctx.clock, &options, report)).await
}

/// A reconciler that never finishes. It reports errors itself and retries with a backoff.
struct ContinuousReconciler<'a> {
    /// Gets its permit when a document is loaded.
    ctx: Context,
    source: &'a PoolsSource,
    purpose: Purpose,
    loaded: LoadedDocument,
    state: ReconcileState,
    /// The errors and waiting reasons that have been reported since the last progress.
    reported: BTreeSet<String>,
    desired: Option<DesiredState>,
    /// The fingerprint of the document whose plan has passed the check against `max_lost`.
    within_limit: Option<String>,
    /// Whether the last plan was discarded because a pool had been scaled.
    has_pool_size_changed: bool,
    /// Whether the document is refused, and an interrupted step has not ended yet.
    is_recovering: bool,
    failures: u32,
    has_reported_failure: bool,
    last: Option<Box<TickPlan>>,
}

impl ContinuousReconciler<'_> {
    /// Starts a tick, after validating the document if it is new or the last tick failed.
    async fn begin_iteration(&mut self) -> Result<(), Error> {
        let desired = match self.desired.take() {
            Some(desired) => desired,
            None => self.load_desired_state().await?,
        };

        self.desired = Some(desired);
        Ok(())
    }

    /// Ends the steps in progress while the document is refused, or cannot be validated against Kubernetes.
    async fn restore_service(&mut self, error: Error, report: &Reporter) -> Error {
        let Ok(desired) = DesiredState::from_file(&self.loaded.0, self.purpose.clone()) else {
            return error;
        };
        let repairs = &mut self.state.repairs;
        if is_refusal(&error) {
            self.is_recovering = recover_once(&self.ctx, &desired, repairs, report).await;
            return error;
        }
        restore_service_after(error, &self.ctx, &desired, repairs, report).await
    }

    /// Returns the value of a phase that succeeded. A failure is reported, and ends the tick.
    fn report_if_error<T>(&mut self, result: Result<T, Error>, report: &Reporter) -> Option<T> {
        let record = |error| self.warn_and_reset_after_failure(&error, report);
        result.map_err(record).ok()
    }

    async fn load_desired_state(&mut self) -> Result<DesiredState, Error> {
        let ctx = &self.ctx;
        let file = &resolve_images_and_sizes(ctx, &self.loaded.0)
            .await?
            .into_owned();
        check_user_data_size(file)?;
        let mut snapshot = check_preconditions(ctx, file, &self.purpose).await?;
        let desired = DesiredState::from_file(file, self.purpose.clone())?;
        let mut observer = Observer::new(Scope::Members);

        let mut problems = Vec::from_iter(undeclared_pools_error(file, &snapshot));
        problems.extend(empty_value_errors(&file.document, &file.positions));
        problems
            .extend(check_cluster_access(ctx, file, &desired, &mut observer, &mut snapshot).await?);
        if !self.state.progress.has_had_members() {
            problems.extend(snapshot.other_owner_error());
        }
        problems.extend(deployment_blockers(ctx, file, &desired).await?);

        let mut proposal = Proposal::open_ended(&desired.spec.id);
        proposal.blockers = problems;
        let must_check_limit = self.must_check_limit(file, &desired);
        if must_check_limit && !proposal.has_blockers() {
            let assessed = assess_apply(ctx, file).await?;
            if assessed.preview.feasible {
                proposal = assessed.proposal;
            }
        }

        // Each tick compares its actions with a saved plan.
        let permit = proposal.admit_to_finish(&ctx.limits)?.permit;
        self.ctx = ctx.with_permit(permit);
        if must_check_limit {
            self.within_limit = Some(desired.fingerprint.clone());
        }
        Ok(desired)
    }

    /// A new document is rejected as a whole if its plan exceeds `max_lost`. Scaling, and a document that is refused or cannot
    /// be planned yet, are limited by [`ReleaseLimiter`](crate::pools::plan::release_limit::ReleaseLimiter) alone.
    fn must_check_limit(&self, file: &PoolsDocument, desired: &DesiredState) -> bool {
        let limit = self.ctx.limits.effective_max_lost(file.document.max_lost);
        let is_checked = self.within_limit.as_ref() == Some(&desired.fingerprint);
        self.purpose.applies_document() && limit.is_some() && !is_checked
    }

    /// Sleeps until MAAS or the document changes, or a full poll is due.
    async fn wait_for_change(&mut self, plan: &TickPlan) {
        let has_policy = |pool: &str| {
            self.desired
                .as_ref()
                .is_some_and(|desired| desired.has_policy_for(pool))
        };
        let lacks_events = |pool: &MachinePool| has_policy(&pool.name) || pool.bounds().is_some();
        let polls = if self.loaded.0.document.pools.iter().any(lacks_events) {
            ANNOTATION_POLL_INTERVAL
        } else {
            FULL_POLL_INTERVAL
        };

        let nodes = plan.status.nodes.iter();
        let members: BTreeSet<&str> = nodes.map(|node| &*node.uid).collect();
        for _ in 0..polls {
            self.state
                .repairs
                .sleep(&self.ctx.clock, IDLE_INTERVAL)
                .await;

            if plan
                .awaited_window
                .as_ref()
                .is_some_and(|window| self.ctx.now_ms() >= window.opens_ms)
            {
                return;
            }

            let is_relevant = |node: &String| !plan.is_done || members.contains(&**node);
            match self.state.observer.cache.poll_events(&self.ctx.maas).await {
                Ok(nodes) if !nodes.iter().any(is_relevant) => {}
                // After an error, the next tick reports the cause.
                _ => return,
            }

            if self.source.load().map_or(true, |now| now != self.loaded) {
                return;
            }
        }
    }

    fn reload_document(&mut self, report: &Reporter) {
        match self.source.load() {
            Ok(now) if now != self.loaded => {
                report.report_step(format!(
                    "{}: reloaded the changed document",
                    now.0.document.name
                ));
                // The state belongs to the pools with the previous name.
                if now.0.document.name != self.loaded.0.document.name {
                    self.state = ReconcileState::default();
                    self.within_limit = None;
                }
                self.state.lease.reset_controller_id();
                self.state.observer.cache.invalidate();
                self.state.observer.requirements = DeployRequirements::default();
                self.ctx.known_members.forget();
                self.state.reported.clear();
                self.loaded = now;
                self.desired = None;
                self.failures = 0;
                self.reported.clear();
            }
            Ok(_) => {}
            Err(error) => self.warn_once(&error, "keeping the previous document", report),
        }
    }

    fn warn_and_reset_after_failure(&mut self, error: &Error, report: &Reporter) {
        // A conflict means that another process was faster, unless the next tick has it again.
        let is_conflict = matches!(
            error.kind(),
            ErrorKind::StateConflict | ErrorKind::NoMatchingMachine
        );
        if is_conflict && error.status().is_some() && self.failures == 0 {
            report.report_minor_step(format!(
                "planning again after a conflict: {}",
                error.message()
            ));
        } else if !deadline::has_caused(error) {
            self.warn_once(error, "retrying automatically", report);
            self.has_reported_failure = true;
        }
        // Members may have lost their agent name while MAAS could not be read.
        if !is_kubernetes_error(error) {
            self.ctx.known_members.forget();
        }
        // Load the referenced files again, because they may have been corrected.
        self.desired = None;
        self.last = None;
        self.failures = (self.failures + 1).min(9);
    }

    fn warn_once(&mut self, error: &Error, next_step: &str, report: &Reporter) {
        if self.reported.insert(error.to_string()) {
            report.warn(Problem::from_error(error).with_evidence("next", next_step));
        }
    }

    /// Reports why the pools are waiting. If they are up to date, reports that.
    fn report_idle_status(&mut self, plan: &TickPlan, report: &Reporter) {
        if !plan.is_done {
            let reasons = self
                .state
                .waiting_reasons(&plan.decision, &plan.snapshot)
                .into_iter();
            for reason in reasons.chain(plan.awaited_window.as_ref().map(AwaitedWindow::describe)) {
                if self.reported.insert(reason.clone()) {
                    report.report_step(format!("waiting: {reason}"));
                }
            }

            let hint = format!(
                "the update is suspended: {}",
                suspension_hint(&plan.snapshot.name)
            );
            if plan.is_update_suspended() && self.reported.insert(hint.clone()) {
                report.report_step(hint);
            }
        } else if self.reported.insert("done".to_owned()) {
            let machines = format_count(plan.status.nodes.len(), "machine");
            let unhealthy = plan.status.repairs.iter().map(|repair| repair.name.clone());
            // Released examples stop a watch when they find this phrase, so it must not change.
            report.report_up_to_date(
                format!("all is as described: {machines}"),
                unhealthy.collect(),
            );
            for problem in skipped_machine_warnings(&plan.decision) {
                self.state.reported.warn(problem, report);
            }
        }
    }
}

impl Reconciler for ContinuousReconciler<'_> {
    /// `None` if an earlier phase of the tick has failed.
    type Observation = Option<Box<Snapshot>>;
    type Step = Box<TickPlan>;

    async fn before_observe(&mut self, report: &Reporter) -> Result<(), Error> {
        if !std::mem::take(&mut self.has_pool_size_changed) {
            self.reload_document(report);
        }
        if let Err(error) = Box::pin(self.begin_iteration()).await {
            self.state.readiness.pause_clocks();
            let error = Box::pin(self.restore_service(error, report)).await;
            self.warn_and_reset_after_failure(&error, report);
        }
        Ok(())
    }

    async fn observe(&mut self, report: &Reporter) -> Result<Self::Observation, Error> {
        let Some(desired) = &self.desired else {
            return Ok(None);
        };
        let result = Box::pin(observe_and_sync(
            &self.ctx,
            desired,
            &mut self.state,
            report,
        ))
        .await;
        let result = match result {
            Err(error) => Err(blame_unknown_resource_pools(&self.ctx, &self.loaded.0, error).await),
            observed => observed,
        };
        Ok(self.report_if_error(result, report))
    }

    fn plan(&mut self, observation: Self::Observation) -> Result<Next<Self::Step>, Error> {
        let (Some(observation), Some(desired)) = (observation, &self.desired) else {
            return Ok(Next::Wait);
        };
        let plan = self.state.plan(&self.ctx, desired, *observation);
        Ok(Next::Execute(plan))
    }

    async fn after_plan(
        &mut self,
        next: Next<Self::Step>,
        report: &Reporter,
    ) -> Result<Next<Self::Step>, Error> {
        let (Next::Execute(plan), Some(desired)) = (&next, &self.desired) else {
            return Ok(next);
        };
        let state = &mut self.state;
        let result = Box::pin(persist_state(&self.ctx, desired, plan, state, report)).await;
        self.has_pool_size_changed = result.is_ok() && plan.has_pool_size_changed(desired);
        Ok(self
            .report_if_error(result, report)
            .map_or(Next::Wait, |()| next))
    }

    async fn execute(&mut self, mut plan: Self::Step, report: &Reporter) -> Result<Requeue, Error> {
        if self.has_pool_size_changed {
            self.desired = None;
            return Ok(Requeue::Now);
        }

        if let Some(desired) = &self.desired {
            let executing = execute_plan(&self.ctx, desired, &mut plan, &mut self.state, report);
            if let Err(error) = Box::pin(executing).await {
                self.warn_and_reset_after_failure(&error, report);
                return Ok(Requeue::AfterInterval);
            }
        }

        if plan.is_paused {
            if plan.is_progressing {
                self.last = Some(plan);
            } else {
                self.warn_and_reset_after_failure(&paused_error(&plan.snapshot), report);
            }
            return Ok(Requeue::AfterInterval);
        }

        if let Some(error) = self.state.take_blocking_error(&mut plan) {
            let problem = Problem::from_error(&error);
            self.state.reported.warn(problem, report);
        }

        if std::mem::take(&mut self.failures) > 0 && std::mem::take(&mut self.has_reported_failure)
        {
            report.report_step("recovered from the error, resuming");
            self.reported.clear();
        }

        if plan.is_progressing && !plan.is_done {
            self.reported.clear();
        } else {
            self.report_idle_status(&plan, report);
        }

        self.last = Some(plan);
        Ok(Requeue::AfterInterval)
    }

    fn describe_decision(&self, next: &Next<Self::Step>) -> String {
        self.state.describe_decision(next)
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, report: &Reporter) {
        if std::mem::take(&mut self.is_recovering)
            || self.state.repairs.latest.is_restoring_service()
        {
            return self
                .state
                .repairs
                .sleep(clock, options.poll_interval())
                .await;
        }
        let Some(plan) = self.last.take() else {
            let delay = options.poll_interval() * 2_u32.pow(self.failures.saturating_sub(1));
            let sleep = clock.sleep(delay.min(MAX_BACKOFF));
            return self.state.repairs.run_actions_until(sleep).await;
        };
        let state = &mut self.state;
        if plan.is_progressing && !plan.is_done {
            let sleep = sleep_until_next_poll(&self.ctx, plan.is_waiting_for_maas(), state, report);
            Box::pin(sleep).await;
        } else {
            Box::pin(self.wait_for_change(&plan)).await;
        }
    }
}

/// Returns the errors in user data that block the plan. Computes the plan only if the user data has problems.
async fn deployment_blockers(
    ctx: &Context,
    file: &PoolsDocument,
    desired: &DesiredState,
) -> Result<Vec<Problem>, Error> {
    let templates = desired.templates.values();
    let mut user_data = templates.filter_map(Template::read_final_user_data);
    let is_valid = user_data.all(|it| it.problems().is_empty());
    let has_obstacle = !find_missing_images(ctx, desired).await?.is_empty()
        || !find_unusable_secrets(ctx, desired).is_empty();
    if is_valid && !has_obstacle {
        return Ok(Vec::new());
    }
    let mut blockers = preview_apply(ctx, file).await?.blockers;
    let fields = ["/image", "/user_data", "/user_data_secrets"];
    blockers.retain(|problem| fields.iter().any(|field| problem.path.ends_with(field)));
    Ok(blockers)
}
