//! The `apply` operation: approval, the reconciler that applies one stage at a time, and template cleanup.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use lifecycle_core::spec::ClusterDocument;
use sdk_transport::{Error, ErrorKind, Suggestion, deadline};

use super::addons::{AddonWatch, has_unsent_addons};
use super::binding::{leave_other_changes, list_removals};
use super::context::{Context, FIELD_MANAGER};
use super::effects::approval_targets;
use super::ignored_values::record_ignored_values;
use super::object::{
    CLUSTER, CONTROL_PLANE, KUBEADM_TEMPLATE, MAAS_MACHINE, MACHINE_DEPLOYMENT, MACHINE_SET,
    MACHINE_TEMPLATE, Object, RESOURCE_SET, is_node_pool_object, template_refs,
};
use super::observe::{CLONED_FROM, Snapshot, pool_name};
use super::plan::plan_changes;
use super::preview::simulate_rollout;
use super::releases::{find_awaited_machine, finish_pool_removal, record_removed_pools};
use super::rollout_stages::{Stage, StagedChanges};
use super::waits::Awaited;
use super::watch::ClusterWatcher;
use crate::command::Command;
use crate::deletion::{awaited_release, cluster_deleting_error};
use crate::gate::{Effect, Permit, Progress, Repave};
use crate::plan::approval::{
    APPROVAL_NOT_CLEARED, APPROVAL_NOT_SAVED, ApprovalPolicy, approval_not_saved_warning,
    describe_replacement,
};
use crate::plan::binding::{Binding, concurrent_change_warning};
use crate::plan::diff::concurrent_change_error;
use crate::plan::loss_limit::ClusterLosses;
use crate::problem::problems_to_error;
use crate::reconcile::{Next, Reconciler, Reporter, Requeue, reconcile};
use crate::status::dead_nodes::{DeadNodes, RunFacts};
use crate::status::node_attempts::NodeAttempts;
use crate::{AppliedCluster, DocumentRef, Endpoints, Operation, Problem, Resource};

/// Consecutive settled polls required after a step. Controllers react late, so one poll proves nothing.
const SETTLED_POLLS: u32 = 2;

struct ApplyReconciler<'a> {
    ctx: &'a Context,
    source: DocumentRef<'a>,
    watch: ClusterWatcher<'a>,
    attempts: NodeAttempts,
    /// Present once the management cluster has the document's add-ons.
    addons: Option<AddonWatch>,
    /// The observation from planning, which the first iteration reuses.
    first: Option<Snapshot>,
    /// The remaining changes, if this iteration has computed them.
    staged: Option<StagedChanges>,

    /// What must settle before the remaining changes are computed again.
    awaited: Awaited,
    dead_nodes: DeadNodes,
    /// Whether the last step failed partway. The remaining changes are then computed again.
    is_interrupted: bool,
    /// Whether the last comparison found nothing left to send.
    has_sent_everything: bool,
    settled_polls: u32,
    required_polls: u32,
    /// The approved [`ReplacementTargets`](crate::plan::approval::ReplacementTargets), as text.
    approved: String,
    permit: Permit,
    losses: ClusterLosses,
    binding: Binding,
    /// Describes what other clients have changed, as of the last comparison.
    concurrent_change: Option<Problem>,
    /// The pools that no stage of this update has changed. Empty if it resumes an approved one.
    unchanged_pools: BTreeSet<String>,
    applied: BTreeSet<String>,
    stages: Vec<Vec<Object>>,
    uid: String,
}

enum Step {
    /// A stage, with the Machines to mark for deletion first.
    Apply(Stage, Vec<String>),
    /// Objects that the document no longer contains.
    Remove(Vec<Object>),
}

impl<'a> ApplyReconciler<'a> {
    fn new(
        ctx: &'a Context,
        source: DocumentRef<'a>,
        staged: StagedChanges,
        mut watch: ClusterWatcher<'a>,
        permit: Permit,
    ) -> Self {
        let version = source.document.kubernetes_version;
        watch.version = version.map_or_else(String::new, |version| format!("v{version}"));

        let uid = staged.observed.cluster.as_ref().map_or("", Object::uid);
        Self {
            attempts: NodeAttempts::new(Some(&ctx.maas), &watch.last),
            addons: (!source.document.addons.is_empty() && !has_unsent_addons(&staged))
                .then(AddonWatch::default),
            uid: uid.to_owned(),
            ctx,
            source,
            watch,
            first: Some(staged.observed.clone()),

            binding: Binding::new(&staged.settings, list_removals(&staged)),
            concurrent_change: None,
            staged: Some(staged),
            awaited: Awaited::Cluster,
            dead_nodes: DeadNodes::default(),
            is_interrupted: false,
            has_sent_everything: false,
            settled_polls: 0,
            required_polls: 1,
            approved: String::new(),
            permit,
            losses: ClusterLosses::default(),
            unchanged_pools: BTreeSet::new(),
            applied: BTreeSet::new(),
            stages: Vec::new(),
        }
    }

    /// Checks the remaining changes again before a request. Another client may have added to them.
    fn check_before_request(&self, staged: &StagedChanges) -> Result<(), Error> {
        let name = self.source.name();

        // The limits count the nodes of the other client's change too, so their own error would mislead.
        self.check_limits(staged)
            .map_err(|error| match self.concurrent_change {
                Some(_) => concurrent_change_error(name, &staged.changes),
                None => error,
            })
    }

    fn check_limits(&self, staged: &StagedChanges) -> Result<(), Error> {
        let sizes = staged.pool_sizes();
        self.losses.check(self.source.name(), &sizes)?;
        self.binding
            .check(self.source.name(), &staged.settings, &list_removals(staged))?;

        let document = self.source.document;
        let proposal = staged.to_proposal(document, Endpoints::default());
        let effect = &proposal.effect;
        if !approval_targets(document, effect).is_approved_by(Some(&self.approved)) {
            Repave::default().check(effect, ApprovalPolicy::Fail)?;
        }

        let limits = &self.ctx.limits;
        let has_started =
            !self.stages.is_empty() || matches!(proposal.progress, Progress::Resumed { .. });
        limits.check_request(effect, has_started.then_some(&sizes))?;
        limits.check_nodes_by_name(effect, &self.unchanged_pools)
    }

    fn awaits_addons(&self) -> bool {
        self.addons
            .as_ref()
            .is_some_and(|addons| addons.outcome().is_none())
    }

    /// Describes the wait for the machine of a removed pool.
    fn find_awaited_release(&self) -> Option<crate::reconcile::Awaited> {
        let machine = find_awaited_machine(self.watch.releases.record(), &self.watch.last)?;
        Some(awaited_release(&machine.hostname, &machine.label))
    }

    /// Returns whether to wait although the management cluster has every change.
    fn awaits_outcome(&self) -> bool {
        self.awaits_addons() || self.find_awaited_release().is_some()
    }

    /// Waits for `awaited` from now on. Returns whether it has already settled.
    fn has_settled(&mut self, awaited: Awaited, observed: &Snapshot) -> bool {
        if !awaited.is_reached_despite(observed, &self.dead_nodes) {
            self.settled_polls = 0;
        } else if awaited != self.awaited {
            self.settled_polls = self.settled_polls.max(1);
        }
        self.awaited = awaited;
        self.settled_polls >= self.required_polls
    }

    /// Records that a stage is about to be applied. Returns the Machines to mark for deletion first.
    fn record_stage(&mut self, stage: &Stage, staged: &StagedChanges) -> Vec<String> {
        let owners = stage
            .objects
            .iter()
            .filter(|object| is_node_pool_object(object));
        for owner in owners.clone() {
            if staged.differing.contains(&owner.kind_and_name()) {
                self.unchanged_pools.remove(pool_name(owner));
            }
        }

        let pools: BTreeSet<&str> = owners.map(pool_name).collect();
        let mut requested = staged.pool_sizes();
        requested.retain(|size| pools.contains(&*size.name));
        self.losses.record_request(&requested);

        let leaving = staged.leaving.iter();
        let leaving = leaving.filter(|target| pools.contains(&*target.pool));
        leaving.map(|target| target.machine.clone()).collect()
    }

    async fn apply_rollout_stage(
        &mut self,
        stage: Stage,
        leaving: &[String],
        report: &Reporter,
    ) -> Result<(), Error> {
        let ctx = self.ctx;
        let name = self.source.name();
        let permit = self.permit;
        let step = format!("{name}: {}", stage.description);
        report.announce_prepared_step(step).await?;

        let pending = Resource::cluster(name, None).in_namespace(&ctx.namespace);
        let exists = !self.uid.is_empty();
        if !exists {
            report.add_pending_resource(&pending);
        }

        for machine in leaving {
            ctx.mark_machine_for_deletion(machine, permit).await?;
        }

        let mut applied = Vec::new();
        for object in &stage.objects {
            let applying = ctx.apply_with_retry(object, Some(permit), Some(report));
            let object = applying.await?;
            self.applied.insert(object.name().to_owned());
            applied.push(object);
        }

        let cluster = ctx.get_object(&CLUSTER, name).await?;
        let uid = cluster.as_ref().map_or("", Object::uid);
        if exists && uid != self.uid {
            // The cluster was deleted concurrently, so the objects that were just applied are orphans.
            for object in applied.iter().chain(&cluster) {
                ctx.delete(object, permit).await?;
            }
            return Err(concurrent_deletion_error(name));
        }

        uid.clone_into(&mut self.uid);
        if stage
            .objects
            .iter()
            .any(|object| object.kind() == RESOURCE_SET.name())
        {
            self.addons = Some(AddonWatch::default());
        }
        self.stages.push(stage.objects);
        report.set_resume_hint(format!(
            "Cluster API continues the rollout of {name} in the background; run {} again to finish it",
            Suggestion::Apply
        ));
        if !exists && !self.uid.is_empty() {
            let cluster = Resource::cluster(name, Some(self.uid.clone()));
            report.add_created_resource(cluster.in_namespace(&ctx.namespace));
        }

        Ok(())
    }
}

fn concurrent_deletion_error(name: &str) -> Error {
    let message = format!("cluster \"{name}\" was deleted by another client during the apply");
    Error::new(ErrorKind::StateConflict, message)
}

impl Reconciler for ApplyReconciler<'_> {
    type Observation = Snapshot;
    type Step = Step;

    async fn observe(&mut self, report: &Reporter) -> Result<Snapshot, Error> {
        let observed = match self.first.take() {
            Some(observed) => observed,
            None => {
                let observed = self.watch.poll(report).await?;
                self.attempts.observe(&self.watch.last).await;
                self.attempts.check(
                    self.source.name(),
                    "Cluster API",
                    self.ctx.limits.fails_fast,
                    report,
                )?;
                observed
            }
        };
        if let Some(addons) = &mut self.addons {
            addons.poll(self.ctx, self.source.name(), &observed).await?;
        }

        let is_settled = self.awaited.is_reached_despite(&observed, &self.dead_nodes);
        let polls = self.settled_polls + 1;
        self.settled_polls = if is_settled { polls } else { 0 };
        let is_due = self.settled_polls >= self.required_polls || self.is_interrupted;
        let awaits_only_outcome = self.has_sent_everything && self.awaits_outcome();
        if self.staged.is_none() && is_due && !awaits_only_outcome {
            let mut staged = plan_changes(self.ctx, self.source, None).await?;
            let left = leave_other_changes(&self.binding, &mut staged);
            let warning = concurrent_change_warning(self.source.name(), &left);
            if warning != self.concurrent_change
                && let Some(warning) = &warning
            {
                report.warn(warning.clone());
            }
            let is_rest_foreign =
                warning.is_some() && staged.next_stage().is_none() && staged.surplus.is_empty();
            self.concurrent_change = warning;

            let proposal = staged.to_proposal(self.source.document, Endpoints::default());
            let blockers = proposal.blockers_during_run();
            if !blockers.is_empty() && !is_rest_foreign {
                return Err(problems_to_error(&blockers));
            }
            self.staged = Some(staged);
        }
        Ok(observed)
    }

    fn plan(&mut self, observed: Snapshot) -> Result<Next<Step>, Error> {
        let name = self.source.name();
        if !self.stages.is_empty() {
            let Some(cluster) = &observed.cluster else {
                return Err(concurrent_deletion_error(name));
            };
            if cluster.is_deleting() {
                return Err(cluster_deleting_error(name));
            }
            cluster.uid().clone_into(&mut self.uid);
        }

        let Some(mut staged) = self.staged.take() else {
            return Ok(Next::Wait);
        };
        let Some(at) = staged.next_stage() else {
            if !self.has_settled(staged.awaited_after_all_stages(), &observed) {
                return Ok(Next::Wait);
            }
            if staged.surplus.is_empty() {
                self.has_sent_everything = true;
                return Ok(if self.awaits_outcome() {
                    Next::Wait
                } else {
                    Next::Done
                });
            }
            self.check_before_request(&staged)?;
            self.awaited = Awaited::Cluster;
            return Ok(Next::Execute(Step::Remove(staged.surplus)));
        };

        let earlier = staged.awaited_before(&staged.stages[at], self.source.document);
        if !earlier.is_reached(&staged.observed) {
            self.awaited = earlier;
            self.settled_polls = 0;
            return Ok(Next::Wait);
        }

        self.check_before_request(&staged)?;
        // If an applied stage differs again, another client has changed it.
        let objects = &staged.stages[at].objects;
        if self
            .stages
            .iter()
            .any(|applied| objects.iter().all(|object| applied.contains(object)))
        {
            return Err(concurrent_change_error(name, &staged.changes));
        }

        let leaving = self.record_stage(&staged.stages[at], &staged);
        self.awaited = staged.awaited_after(at);
        Ok(Next::Execute(Step::Apply(
            staged.stages.swap_remove(at),
            leaving,
        )))
    }

    async fn execute(&mut self, step: Step, report: &Reporter) -> Result<Requeue, Error> {
        self.settled_polls = 0;
        self.required_polls = SETTLED_POLLS;
        self.is_interrupted = true;
        self.has_sent_everything = false;
        match step {
            Step::Apply(stage, leaving) => {
                self.apply_rollout_stage(stage, &leaving, report).await?;
            }
            Step::Remove(surplus) => {
                let names = surplus
                    .iter()
                    .map(|object| format!("{} {}", object.kind(), object.name()));
                let names: Vec<String> = names.collect();
                let message = format!("{}: deleting {}", self.source.name(), names.join(", "));
                report.announce_prepared_step(message).await?;
                record_removed_pools(&mut self.watch, &surplus, self.permit, report).await;
                for object in &surplus {
                    self.ctx.delete(object, self.permit).await?;
                }
            }
        }
        self.is_interrupted = false;
        Ok(Requeue::Now)
    }

    fn may_poll_less_often(&self) -> bool {
        self.settled_polls == 0 && !self.watch.suspects_fatal_stall()
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        Some(self.watch.progress())
    }

    fn awaited(&self) -> Option<crate::reconcile::Awaited> {
        self.find_awaited_release()
            .filter(|_| self.has_sent_everything)
    }

    fn timeout_error(&self) -> Error {
        let error = self.watch.timeout_error();
        match self.find_awaited_release() {
            Some(release) => release.add_to_error(error),
            None => error,
        }
    }
}

pub(super) fn start_apply(ctx: &Context, source: DocumentRef<'_>) -> Operation<AppliedCluster> {
    let mut ctx = ctx.clone();
    ctx.limits.versions.enable();
    let (document, positions) = source.into_owned();
    let supervisor = ctx.supervise(Command::ApplyCluster, &document.name);
    Operation::start(supervisor, move |report| async move {
        let document = super::describe::unmask_addons(&ctx, &document).await?;
        let source = DocumentRef::from((&document, &positions));
        let applied = apply_document(&ctx, source, &report).await?;
        record_ignored_values(&ctx, &document, &report).await;
        Ok(applied)
    })
}

pub(super) async fn apply_document(
    ctx: &Context,
    source: DocumentRef<'_>,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
    let name = source.name();
    report.report_step(format!(
        "{name}: checking the cluster and available machines"
    ));
    let staged = plan_changes(ctx, source, Some(report)).await?;
    let document = source.document;
    let proposal = staged.to_proposal(document, ctx.management_cluster_id().await?);
    let effect = proposal.effect.clone();
    let in_use = proposal.in_use;
    let is_resumed = matches!(proposal.progress, Progress::Resumed { .. });
    let unchecked = proposal.unchecked_warning();
    let permit = proposal.admit(&ctx.limits, ctx.consent.without_waiting())?;
    if let Some(warning) = &unchecked {
        report.warn(warning.clone());
    }

    let has_annotation = record_approval(ctx, document, &staged, &effect, permit, report).await;
    if staged.observed.cluster.is_none() || !staged.changes.is_empty() {
        let plan = simulate_rollout(ctx, source.document, &staged).await?;
        if plan.feasible {
            report.set_eta(plan.duration_p50_s);
        }
    }

    let is_new = staged.observed.cluster.is_none();
    let at_ms = staged.observed.at_ms;
    if ctx.ensure_namespace(permit).await? {
        report.report_step(format!("{} (namespace): created", ctx.namespace));
    }

    let watch = ClusterWatcher::start(ctx, name, &staged.observed, None).await?;
    let changes = staged.changes.clone();
    let mut warnings = staged.warnings.clone();
    warnings.extend(unchecked);
    let limit = ctx.limits.effective_max_lost(document.max_lost);
    let losses = ClusterLosses::new(limit, effect.count_lost(), in_use, staged.pool_sizes());
    let pools = staged.scaling.owners().filter(|_| !is_resumed);

    let run = RunFacts {
        is_edit_in_place: !is_new && !changes.is_empty() && !effect.moves_machines(),
        is_canary: ctx.limits.is_canary,
        control_plane: &document.control_plane.name,
        timings: &ctx.policy.timings,
    };
    let mut rollout = ApplyReconciler {
        dead_nodes: DeadNodes::before_run(&watch.last, &run),
        losses,
        approved: approval_targets(document, &effect).to_string(),
        unchanged_pools: pools.map(|owner| owner.pool.clone()).collect(),
        ..ApplyReconciler::new(ctx, source, staged, watch, permit)
    };
    Box::pin(reconcile(&mut rollout, &ctx.clock, &ctx.watch, report)).await?;
    warnings.extend(finish_pool_removal(&rollout.watch, permit, report).await);
    warnings.extend(rollout.watch.end_replacements(report).await);
    for warning in rollout.dead_nodes.to_warnings(name, &rollout.watch.last) {
        report.warn(warning.clone());
        warnings.push(warning);
    }
    warnings.extend(rollout.concurrent_change);
    warnings.extend(
        rollout
            .addons
            .and_then(|addons| addons.outcome()?.to_warning(name)),
    );

    // Errors are ignored, because leftover templates are harmless.
    let unused = list_unused_templates(ctx, name, at_ms, &rollout.applied).await;
    for template in unused.unwrap_or_default() {
        drop(ctx.delete(&template, permit).await);
    }
    if has_annotation
        && let Err(error) =
            deadline::clean_up(Box::pin(ctx.set_approval_annotation(name, None, permit))).await
    {
        report.warn(approval_not_saved_warning(APPROVAL_NOT_CLEARED, &error));
    }

    Ok(AppliedCluster {
        name: name.to_owned(),
        uid: rollout.uid,
        is_new,
        changes: if is_new { Vec::new() } else { changes },
        warnings,
        duration_s: report.duration_s(),
        look: rollout.watch.last,
    })
}

/// Announces the replaced nodes and records the approval. Returns whether an annotation must be cleared later.
async fn record_approval(
    ctx: &Context,
    document: &ClusterDocument,
    staged: &StagedChanges,
    effect: &Effect,
    permit: Permit,
    report: &Reporter,
) -> bool {
    let name = &document.name;
    let annotation = staged.observed.approval_annotation();
    let replacement = approval_targets(document, effect);
    if replacement.is_empty() {
        return annotation.is_some();
    }

    if effect.replaces_nodes() {
        report
            .announce_step(describe_replacement(name, &effect.replaced_nodes()))
            .await;
    }
    if !replacement.is_approved_by(staged.current_approval(document)) {
        let annotation = replacement.to_annotation(crate::plan::approval::newest_node_ms(
            &staged.observed.nodes(),
        ));
        let result = ctx
            .set_approval_annotation(name, Some(&annotation), permit)
            .await;
        if let Err(error) = result {
            report.warn(approval_not_saved_warning(APPROVAL_NOT_SAVED, &error));
        }
    }
    true
}

async fn list_unused_templates(
    ctx: &Context,
    cluster: &str,
    started_ms: Millis,
    applied: &BTreeSet<String>,
) -> Result<Vec<Object>, Error> {
    let templates = [&MACHINE_TEMPLATE, &KUBEADM_TEMPLATE];
    let mut templates = ctx.list_by_kinds(&templates, cluster).await?;

    // Empty MachineSets count too, because Cluster API can reuse them.
    let users = [
        &CONTROL_PLANE,
        &MACHINE_DEPLOYMENT,
        &MACHINE_SET,
        &MAAS_MACHINE,
    ];
    let users = ctx.list_by_kinds(&users, cluster).await?;
    let named = users.iter().flat_map(template_refs).map(|(name, _)| name);
    let cloned = users
        .iter()
        .filter_map(|object| object.annotation(CLONED_FROM));
    let used: BTreeSet<&str> = named.chain(cloned).collect();

    let is_unused = |template: &Object| {
        // Another process may have just created the template and be about to refer to it.
        let is_old = template.created_ms().is_some_and(|ms| ms < started_ms);
        let is_done = is_old || applied.contains(template.name());
        let is_ours = template.field_managers().contains(&FIELD_MANAGER);
        is_done && is_ours && !used.contains(template.name())
    };
    templates.retain(is_unused);
    Ok(templates)
}
