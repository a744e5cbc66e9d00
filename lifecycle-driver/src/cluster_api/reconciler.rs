//! The way of a cluster in Cluster API to what its document describes: the objects are applied stage by stage, each when the one before has become true.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::{Error, ErrorKind};

use super::ClusterApiDriver;
use super::context::MANAGER;
use super::object::{
    CLUSTER, CONTROL_PLANE, KUBEADM_TEMPLATE, MAAS_MACHINE, MACHINE_DEPLOYMENT, MACHINE_SET,
    MACHINE_TEMPLATE, Object, templates_of,
};
use super::observe::{CLONED_FROM, Observed, pool_of};
use super::stages::{Stage, Work};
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
pub(super) struct ClusterApiRollout<'a> {
    driver: &'a ClusterApiDriver,
    written: DocumentRef<'a>,
    pub(super) watch: Watch<'a>,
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
    pub(super) approved: String,
    /// Where the cluster is, for what somebody has agreed to.
    pub(super) place: Place,
    pub(super) losses: ClusterLosses,
    /// The names of the objects that were applied, and the objects of each stage.
    pub(super) applied: BTreeSet<String>,
    stages: Vec<Vec<Object>>,
    pub(super) uid: String,
}

/// What is sent to the management cluster.
pub(super) enum Step {
    /// A stage, with the machines that go first from pools that get smaller.
    Apply(Stage, Vec<String>, Permit),
    /// Objects that the document no longer has.
    Remove(Vec<Object>, Permit),
}

impl<'a> ClusterApiRollout<'a> {
    pub(super) fn new(
        driver: &'a ClusterApiDriver,
        written: DocumentRef<'a>,
        work: Work,
        before: Look,
    ) -> Self {
        let mut watch = Watch::new(driver, written.name(), before);
        let version = written.document().kubernetes_version;
        watch.version = version.map_or_else(String::new, |version| format!("v{version}"));
        let uid = work.seen.cluster.as_ref().map_or("", Object::uid);
        Self {
            uid: uid.to_owned(),
            driver,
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

    /// Goes on until the cluster is as described.
    pub(super) async fn finish(&mut self, report: &Reporter) -> Result<(), Error> {
        let driver = self.driver;
        Box::pin(reconcile(self, &driver.clock, &driver.watch, report)).await
    }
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
            let work = self.driver.work(self.written, None).await?;
            let mut blockers = work.blockers.clone();
            blockers.retain(|it| !it.is_about_capacity());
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
            return Err(approval_needed_error(
                name,
                &nodes,
                ApprovalPolicy::Fail.hint(),
            ));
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
                    self.driver.remove(object, permit).await?;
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

impl ClusterApiRollout<'_> {
    /// Whether somebody has agreed to what is left to do.
    fn permit(&self, work: &Work) -> Result<Permit, Error> {
        let document = self.written.document();
        let needed = work.needed(document, self.place.clone());
        let (replacement, _) = work.replacement(document);
        let is_begun = !self.stages.is_empty() || replacement.is_approved_by(work.seen.approved());
        self.losses.check(&needed.name, &work.pools_now(document))?;
        let now = is_begun.then(|| work.pools_now(document));
        self.driver.limits.permit(&needed, now)
    }

    async fn apply(
        &mut self,
        stage: Stage,
        leaving: &[String],
        permit: Permit,
        report: &Reporter,
    ) -> Result<(), Error> {
        let (driver, name) = (self.driver, self.written.name());
        report.announce(stage.about).await;
        let asked = Resource::cluster(name, None).in_namespace(&driver.namespace);
        let is_there = !self.uid.is_empty();
        if !is_there {
            report.record_pending(&asked);
        }
        for machine in leaving {
            driver.remove_first(machine).await?;
        }
        let mut applied = Vec::new();
        for object in &stage.objects {
            let object = driver
                .put_patiently(object, Some(permit), Some(report))
                .await?;
            self.applied.insert(object.name().to_owned());
            applied.push(object);
        }
        let cluster = driver.get(&CLUSTER, name).await?;
        let uid = cluster.as_ref().map_or("", Object::uid);
        if is_there && uid != self.uid {
            // Somebody has deleted it in between. What was applied since is nobody's.
            for object in applied.iter().chain(&cluster) {
                driver.remove(object, permit).await?;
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
            report.record_created(cluster.in_namespace(&driver.namespace));
        }
        Ok(())
    }
}

impl ClusterApiDriver {
    /// Creates the cluster that a document describes, makes the one that there is as described, or goes on with what an earlier run left. It can
    /// be called again at any time: what is done already is not done twice.
    ///
    /// The control plane's machines are replaced before those of the workers, and one minor version of Kubernetes after the other. The objects stay
    /// those of a field manager of this program's own: what others have written is never overwritten.
    ///
    /// No machine is replaced unless [`ApplyOptions::approve_repave`] allows it. Machines that an approved operation has left to replace need no second
    /// approval. Cluster API itself asks nobody, so that `wait_for_approval` has nothing to wait for.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with everything that stands in the way, before anything is changed, or with the code `APPROVAL_NEEDED` and the nodes that
    /// would be replaced; [`StateConflict`](sdk_transport::ErrorKind::StateConflict) if
    /// the cluster or its namespace is being deleted; [`FailedState`](sdk_transport::ErrorKind::FailedState) where waiting does harm; [`Timeout`](sdk_transport::ErrorKind::Timeout);
    /// those of the clients.
    pub fn apply<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &ApplyOptions,
    ) -> Operation<AppliedCluster> {
        self.begin_apply(document.into().into_owned(), options.clone())
    }

    fn begin_apply(
        &self,
        (document, positions): (ClusterDocument, Positions),
        options: ApplyOptions,
    ) -> Operation<AppliedCluster> {
        let driver = self.clone();
        Operation::start(self.clock.clone(), move |report| async move {
            let written = DocumentRef::from((&document, &positions));
            driver.carry_out(written, &options, &report).await
        })
    }

    async fn carry_out(
        &self,
        written: DocumentRef<'_>,
        options: &ApplyOptions,
        report: &Reporter,
    ) -> Result<AppliedCluster, Error> {
        let name = written.name();
        report.step(format!("looking at {name}, and at what MAAS has for it"));
        let work = self.work(written, Some(report)).await?;
        let blockers = work.blockers.iter();
        let blockers = blockers.filter(|it| !(options.despite_blockers && it.is_about_capacity()));
        let blockers: Vec<_> = blockers.cloned().collect();
        if !blockers.is_empty() {
            return Err(problems_to_error(&blockers));
        }
        let place = self.place().await?;
        let document = written.document();
        let needed = work.needed(document, place.clone());
        let in_use = count(work.seen.in_use().iter());
        self.limits.check(&needed, in_use, document.max_lost)?;
        let (replacement, _) = work.replacement(document);
        let is_begun = replacement.is_approved_by(work.seen.approved());
        let now = is_begun.then(|| work.pools_now(document));
        self.limits.permit(&needed, now)?;
        let is_noted = self.approve(written, &work, options, report).await?;
        if work.seen.cluster.is_none() || !work.changes.is_empty() {
            let plan = self.plan(written.document(), &work).await?;
            if plan.feasible {
                report.set_eta(plan.duration_p50_s);
            }
        }
        let (is_new, at_ms) = (work.seen.cluster.is_none(), work.seen.at_ms);
        if self.ensure_namespace().await? {
            report.step(format!("made the namespace {}", self.namespace));
        }
        let before = self.look(&work.seen, &Default::default()).await?;
        let (changes, warnings) = (work.changes.clone(), work.warnings.clone());
        let approved = work.replacement(written.document()).0.to_string();
        let (limit, planned) = (
            self.limits.loss_limit(document.max_lost),
            needed.machines_lost(),
        );
        let losses = ClusterLosses::new(limit, planned, in_use, work.pools_now(document));
        let mut rollout = ClusterApiRollout::new(self, written, work, before);
        rollout.losses = losses;
        rollout.approved = approved;
        rollout.place = place;
        rollout.finish(report).await?;
        self.tidy(name, at_ms, &rollout.applied).await;
        if is_noted {
            let forgotten = self.note_approval(name, None).await;
            if let Err(error) = forgotten {
                report.warn(annotation_warning(APPROVAL_NOT_CLEARED, &error));
            }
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
    async fn approve(
        &self,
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
        if !is_approved && !options.approve_repave && !self.limits.approves_replacement() {
            return Err(approval_needed_error(
                name,
                &nodes,
                ApprovalPolicy::Fail.hint(),
            ));
        }
        report.announce(describe_replacement(name, &nodes)).await;
        if !is_approved {
            let note = replacement.to_string();
            let noted = self.note_approval(name, Some(&note)).await;
            if let Err(error) = noted {
                report.warn(annotation_warning(APPROVAL_NOT_SAVED, &error));
            }
        }
        Ok(true)
    }
}

impl ClusterApiDriver {
    /// Removes templates that nothing refers to, earlier ones and those that this operation `applied` itself. That they stay would do no harm, so no
    /// failure is one of the operation.
    pub(super) async fn tidy(&self, cluster: &str, started_ms: Millis, applied: &BTreeSet<String>) {
        if let Ok(unused) = self.unused_templates(cluster, started_ms, applied).await {
            for template in unused {
                drop(
                    self.remove(&template, self.limits.permit_unused_templates())
                        .await,
                );
            }
        }
    }

    async fn unused_templates(
        &self,
        cluster: &str,
        started_ms: Millis,
        applied: &BTreeSet<String>,
    ) -> Result<Vec<Object>, Error> {
        let templates = [&MACHINE_TEMPLATE, &KUBEADM_TEMPLATE];
        let mut templates = self.all_of(&templates, cluster).await?;
        // Sets without machines name theirs, too: Cluster API goes back to them.
        let users = [
            &CONTROL_PLANE,
            &MACHINE_DEPLOYMENT,
            &MACHINE_SET,
            &MAAS_MACHINE,
        ];
        let users = self.all_of(&users, cluster).await?;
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
}
