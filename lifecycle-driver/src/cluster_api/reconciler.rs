//! The way of a cluster in Cluster API to what its document describes: the objects are applied stage by stage, each when the one before has become true.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::{Error, ErrorKind};

use super::context::{Context, MANAGER};
use super::object::{
    CLUSTER, CONTROL_PLANE, KUBEADM_TEMPLATE, MAAS_MACHINE, MACHINE_DEPLOYMENT, MACHINE_SET,
    MACHINE_TEMPLATE, Object, templates_of,
};
use super::observe::{CLONED_FROM, Observed, pool_of, read_status};
use super::plan::plan_changes;
use super::preview::simulate_rollout;
use super::stages::{Stage, Work, is_capacity_problem};
use super::watch::Watch;
use crate::deletion::being_deleted_error;
use crate::plan::agreement::Place;
use crate::plan::approval::{
    APPROVAL_NOT_CLEARED, APPROVAL_NOT_SAVED, ApprovalPolicy, annotation_warning,
    approval_needed_error, describe_replacement,
};
use crate::plan::diff::concurrent_change_error;
use crate::plan::limits::{ClusterLosses, Permit};
use crate::problem::problems_to_error;
use crate::reconcile::operation::{Operation, Reporter};
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::status::{Look, count};
use crate::{AppliedCluster, ApplyOptions, DocumentRef, Resource};

/// A controller may need a moment to begin: then one poll that finds all well says nothing.
const SETTLED_POLLS: u32 = 2;

/// A cluster that is being made as described.
struct ClusterApiRollout<'a> {
    context: &'a Context,
    written: DocumentRef<'a>,
    watch: Watch<'a>,
    /// How it was seen before anything is applied.
    first: Option<Observed>,
    /// What is left to do, if it was just compared.
    work: Option<Work>,
    /// Whether what was applied last is about the control plane alone.
    is_about_control_plane: bool,
    /// Whether a step ended before its end: then the rest is found by another comparison.
    is_broken_off: bool,
    /// So many polls running all was as asked for, and how many it takes.
    settled: u32,
    enough: u32,
    /// What is approved: see [`ReplacementTargets`](crate::plan::approval::ReplacementTargets).
    approved: String,
    /// Where the cluster is, for what somebody has agreed to.
    place: Place,
    losses: ClusterLosses,
    /// The names of the objects that were applied, and the objects of each stage.
    applied: BTreeSet<String>,
    stages: Vec<Vec<Object>>,
    uid: String,
}

/// What is sent to the management cluster.
enum Step {
    /// A stage, with the machines that go first from pools that get smaller.
    Apply(Stage, Vec<String>, Permit),
    /// Objects that the document no longer has.
    Remove(Vec<Object>, Permit),
}

impl<'a> ClusterApiRollout<'a> {
    fn new(context: &'a Context, written: DocumentRef<'a>, work: Work, before: Look) -> Self {
        let mut watch = Watch::new(context, written.name(), before);
        let version = written.document().kubernetes_version;
        watch.version = version.map_or_else(String::new, |version| format!("v{version}"));
        let uid = work.seen.cluster.as_ref().map_or("", Object::uid);
        Self {
            uid: uid.to_owned(),
            context,
            written,
            watch,
            first: Some(work.seen.clone()),
            work: Some(work),
            is_about_control_plane: false,
            is_broken_off: false,
            settled: 0,
            enough: 1,
            approved: String::new(),
            place: Place::default(),
            losses: ClusterLosses::default(),
            applied: BTreeSet::new(),
            stages: Vec::new(),
        }
    }

    /// Whether somebody has agreed to what is left to do.
    fn permit(&self, work: &Work) -> Result<Permit, Error> {
        let document = self.written.document();
        let needed = work.needed(document, self.place.clone());
        let (replacement, _) = work.replacement(document);
        let is_begun = !self.stages.is_empty() || replacement.is_approved_by(work.seen.approved());
        self.losses.check(&needed.name, &work.pools_now(document))?;
        let now = is_begun.then(|| work.pools_now(document));
        self.context.limits.permit(&needed, now)
    }

    async fn apply(
        &mut self,
        stage: Stage,
        leaving: &[String],
        permit: Permit,
        report: &Reporter,
    ) -> Result<(), Error> {
        let (context, name) = (self.context, self.written.name());
        report.announce(stage.about).await;
        let asked = Resource::cluster(name, None).in_namespace(&context.namespace);
        let is_there = !self.uid.is_empty();
        if !is_there {
            report.record_pending(&asked);
        }
        for machine in leaving {
            context.remove_first(machine).await?;
        }
        let mut applied = Vec::new();
        for object in &stage.objects {
            let object = context
                .put_patiently(object, Some(permit), Some(report))
                .await?;
            self.applied.insert(object.name().to_owned());
            applied.push(object);
        }
        let cluster = context.get(&CLUSTER, name).await?;
        let uid = cluster.as_ref().map_or("", Object::uid);
        if is_there && uid != self.uid {
            // Somebody has deleted it in between. What was applied since is nobody's.
            for object in applied.iter().chain(&cluster) {
                context.remove(object, permit).await?;
            }
            return Err(deleted(name));
        }
        uid.clone_into(&mut self.uid);
        self.is_about_control_plane = stage.is_about_control_plane;
        self.stages.push(stage.objects);
        report.set_resume_hint(format!(
            "Cluster API goes on by itself: `apply` again waits for {name}"
        ));
        if !is_there && !self.uid.is_empty() {
            let cluster = Resource::cluster(name, Some(self.uid.clone()));
            report.record_created(cluster.in_namespace(&context.namespace));
        }
        Ok(())
    }
}

fn unapproved_error(name: &str, nodes: &[String]) -> Error {
    approval_needed_error(name, nodes, ApprovalPolicy::Fail.hint())
}

fn deleted(name: &str) -> Error {
    let message = format!("{name} was deleted by somebody else");
    Error::new(ErrorKind::StateConflict, message)
}

impl Reconciler for ClusterApiRollout<'_> {
    type Observation = Observed;
    type Step = Step;

    async fn observe(&mut self, report: &Reporter) -> Result<Observed, Error> {
        let seen = match self.first.take() {
            Some(seen) => seen,
            None => self.watch.poll(report).await?,
        };
        let is_settled = match self.is_about_control_plane {
            true => seen.is_control_plane_settled(),
            false => seen.is_settled(),
        };
        self.settled = if is_settled { self.settled + 1 } else { 0 };
        if self.work.is_none() && (self.settled >= self.enough || self.is_broken_off) {
            let work = plan_changes(self.context, self.written, None).await?;
            let mut blockers = work.blockers.clone();
            blockers.retain(|it| !is_capacity_problem(it));
            if !blockers.is_empty() {
                return Err(problems_to_error(&blockers));
            }
            self.work = Some(work);
        }
        Ok(seen)
    }

    fn plan(&mut self, seen: Observed) -> Result<Next<Step>, Error> {
        let name = self.written.name();
        if !self.stages.is_empty() {
            let Some(cluster) = &seen.cluster else {
                return Err(deleted(name));
            };
            if cluster.leaving_since_ms().is_some() {
                return Err(being_deleted_error(name));
            }
            cluster.uid().clone_into(&mut self.uid);
        }
        let Some(mut work) = self.work.take() else {
            return Ok(Next::Wait);
        };
        let permit = || self.permit(&work);
        let to_apply = work.stages.iter().position(|stage| work.is_to_apply(stage));
        let Some(at) = to_apply else {
            return Ok(match work.surplus.is_empty() {
                _ if self.settled < self.enough => Next::Wait,
                true => Next::Done,
                false => {
                    let permit = permit()?;
                    Next::Execute(Step::Remove(work.surplus, permit))
                }
            });
        };
        // An earlier run may have left the control plane at work, or a pool whose turn comes before.
        let is_about_control_plane = work.stages[at].is_about_control_plane;
        let waits_for_control_plane =
            !is_about_control_plane && !work.replaced().is_empty() && seen.replaces_control_plane();
        if waits_for_control_plane || (at > 0 && self.settled == 0) {
            (self.is_about_control_plane, self.settled) = (waits_for_control_plane, 0);
            return Ok(Next::Wait);
        }
        let (replacement, nodes) = work.replacement(self.written.document());
        if !replacement.is_empty() && !replacement.is_approved_by(Some(&self.approved)) {
            return Err(unapproved_error(name, &nodes));
        }
        let permit = permit()?;
        let stage = work.stages.swap_remove(at);
        // What was applied and differs again is somebody else's will.
        if self.stages.contains(&stage.objects) {
            return Err(concurrent_change_error(name, &work.changes));
        }
        let pools: BTreeSet<&str> = stage.objects.iter().map(pool_of).collect();
        let leaving = work.leaving.iter().filter(|it| pools.contains(&*it.pool));
        let leaving = leaving.map(|it| it.machine.clone()).collect();
        Ok(Next::Execute(Step::Apply(stage, leaving, permit)))
    }

    async fn execute(&mut self, step: Step, report: &Reporter) -> Result<Requeue, Error> {
        (self.settled, self.enough) = (0, SETTLED_POLLS);
        self.is_broken_off = true;
        match step {
            Step::Apply(stage, leaving, permit) => {
                self.apply(stage, &leaving, permit, report).await?;
            }
            Step::Remove(surplus, permit) => {
                let names: Vec<&str> = surplus.iter().map(Object::name).collect();
                report
                    .announce(format!("removing {}", names.join(", ")))
                    .await;
                for object in &surplus {
                    self.context.remove(object, permit).await?;
                }
            }
        }
        self.is_broken_off = false;
        Ok(Requeue::Now)
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        Some(self.watch.progress())
    }

    fn timeout_error(&self) -> Error {
        self.watch.late()
    }
}

pub(super) fn start_apply(
    context: &Context,
    (document, positions): (ClusterDocument, Positions),
    options: ApplyOptions,
) -> Operation<AppliedCluster> {
    let context = context.clone();
    Operation::start(context.clock.clone(), move |report| async move {
        let written = DocumentRef::from((&document, &positions));
        apply_document(&context, written, &options, &report).await
    })
}

async fn apply_document(
    context: &Context,
    written: DocumentRef<'_>,
    options: &ApplyOptions,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
    let name = written.name();
    report.step(format!("looking at {name}, and at what MAAS has for it"));
    let work = plan_changes(context, written, Some(report)).await?;
    let blockers = work.blockers.iter();
    let blockers = blockers.filter(|it| !(options.despite_blockers && is_capacity_problem(it)));
    let blockers: Vec<_> = blockers.cloned().collect();
    if !blockers.is_empty() {
        return Err(problems_to_error(&blockers));
    }
    let place = context.location().await?;
    let document = written.document();
    let needed = work.needed(document, place.clone());
    let in_use = count(work.seen.in_use().iter());
    context.limits.check(&needed, in_use, document.max_lost)?;
    let (replacement, _) = work.replacement(document);
    let is_begun = replacement.is_approved_by(work.seen.approved());
    let now = is_begun.then(|| work.pools_now(document));
    context.limits.permit(&needed, now)?;
    let is_noted = approve_replacement(context, written, &work, options, report).await?;
    if work.seen.cluster.is_none() || !work.changes.is_empty() {
        let plan = simulate_rollout(context, written.document(), &work).await?;
        if plan.feasible {
            report.set_eta(plan.duration_p50_s);
        }
    }
    let (is_new, at_ms) = (work.seen.cluster.is_none(), work.seen.at_ms);
    if context.ensure_namespace().await? {
        report.step(format!("made the namespace {}", context.namespace));
    }
    let before = read_status(context, &work.seen, &Default::default()).await?;
    let (changes, warnings) = (work.changes.clone(), work.warnings.clone());
    let approved = replacement.to_string();
    let limit = context.limits.loss_limit(document.max_lost);
    let planned = needed.machines_lost();
    let losses = ClusterLosses::new(limit, planned, in_use, work.pools_now(document));
    let mut rollout = ClusterApiRollout::new(context, written, work, before);
    rollout.losses = losses;
    rollout.approved = approved;
    rollout.place = place;
    Box::pin(reconcile(
        &mut rollout,
        &context.clock,
        &context.watch,
        report,
    ))
    .await?;
    delete_unused_templates(context, name, at_ms, &rollout.applied).await;
    if is_noted && let Err(error) = context.note_approval(name, None).await {
        report.warn(annotation_warning(APPROVAL_NOT_CLEARED, &error));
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

/// Says which nodes go, and notes on the cluster that this is approved, before anything is changed. Whether there is such a note now.
async fn approve_replacement(
    context: &Context,
    written: DocumentRef<'_>,
    work: &Work,
    options: &ApplyOptions,
    report: &Reporter,
) -> Result<bool, Error> {
    let (name, note) = (written.name(), work.seen.approved());
    let (replacement, nodes) = work.replacement(written.document());
    if replacement.is_empty() {
        return Ok(note.is_some());
    }
    let is_approved = replacement.is_approved_by(note);
    if !is_approved && !options.approve_repave && !context.limits.approves_replacement() {
        return Err(unapproved_error(name, &nodes));
    }
    report.announce(describe_replacement(name, &nodes)).await;
    if !is_approved {
        let note = replacement.to_string();
        let noted = context.note_approval(name, Some(&note)).await;
        if let Err(error) = noted {
            report.warn(annotation_warning(APPROVAL_NOT_SAVED, &error));
        }
    }
    Ok(true)
}

/// Removes templates that nothing refers to, earlier ones and those that this operation `applied` itself. That they stay would do no harm, so no
/// failure is one of the operation.
async fn delete_unused_templates(
    context: &Context,
    cluster: &str,
    started_ms: Millis,
    applied: &BTreeSet<String>,
) {
    if let Ok(unused) = list_unused_templates(context, cluster, started_ms, applied).await {
        for template in unused {
            let permit = context.limits.permit_unused_templates();
            drop(context.remove(&template, permit).await);
        }
    }
}

async fn list_unused_templates(
    context: &Context,
    cluster: &str,
    started_ms: Millis,
    applied: &BTreeSet<String>,
) -> Result<Vec<Object>, Error> {
    let templates = [&MACHINE_TEMPLATE, &KUBEADM_TEMPLATE];
    let mut templates = context.all_of(&templates, cluster).await?;
    // Sets without machines name theirs, too: Cluster API goes back to them.
    let users = [
        &CONTROL_PLANE,
        &MACHINE_DEPLOYMENT,
        &MACHINE_SET,
        &MAAS_MACHINE,
    ];
    let users = context.all_of(&users, cluster).await?;
    let named = users.iter().flat_map(templates_of).map(|(name, _)| name);
    let cloned = users.iter().filter_map(|it| it.annotation(CLONED_FROM));
    let used: BTreeSet<&str> = named.chain(cloned).collect();
    let is_unused = |template: &Object| {
        // Another program may have made it a moment ago, and refer to it in the next.
        let is_old = template
            .created_ms()
            .is_some_and(|at_ms| at_ms < started_ms);
        let is_done = is_old || applied.contains(template.name());
        is_done && template.managers().contains(&MANAGER) && !used.contains(template.name())
    };
    templates.retain(is_unused);
    Ok(templates)
}
