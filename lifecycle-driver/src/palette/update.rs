//! Changing a cluster: preview, carry out, watch, compare.

use std::fmt;

use call_definitions::plain;
use futures_util::future::BoxFuture;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{Code, MachineStatus, Plan, duration_text};
use palette_client::ProfilesOptions;
use sdk_transport::text::OneLine;
use sdk_transport::{Error, ErrorKind, write_escaped};

use super::cluster::{ClusterMatch, find_cluster};
use super::driver::Driver;
use super::plan::{UpdatePreview, reject_blocked_plan};
use super::reconciler::UpdateReconciler;
use super::repave::UpdateOptions;
use super::sections::packs::with_cidr_overrides;
use super::sections::profile::profile_swap_options;
use crate::plan::approval::ApprovalPolicy;
use crate::plan::comparison::Comparison;
use crate::problem::problems_to_error;
use crate::reconcile::operation::{Operation, Reporter};
use crate::reconcile::poll::retry;
use crate::status::Look;
use crate::{AppliedCluster, ApplyOptions, Change, DocumentRef, EventKind, Problem};

impl Driver {
    /// What would be done to make the cluster as the document describes it: what differs, and the plan by `cluster_api`, the rules that
    /// Palette follows, with the other strategy beside it. Changes nothing.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with the code of the rule: `E_NOT_FOUND`, `E_UPDATE_WHILE_PROVISIONING`, …; `E_UNSUPPORTED` for
    /// edits that an update does not carry out (see [`Edit`](crate::Edit)), all of them under `problems` of the details, each with its place
    /// and the way to do it by hand; and those of the two clients.
    pub async fn preview_update<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
    ) -> Result<UpdatePreview, Error> {
        self.preview_update_of(document.into()).await
    }

    fn preview_update_of<'a>(
        &'a self,
        source: DocumentRef<'a>,
    ) -> BoxFuture<'a, Result<UpdatePreview, Error>> {
        Box::pin(async move {
            let (driver, found) = self.cluster_named(&source.document.name).await?;
            let checked = driver.check_update(source, &found.uid).await?;
            Ok(UpdatePreview {
                needs_approval: driver.asks_for_approval(&checked.diff).await?,
                ..checked.outcome?
            })
        })
    }

    /// Makes the cluster as the document describes it, watches until it is, and compares what happened with the plan.
    ///
    /// If nothing differs but the cluster is not there yet, because its creation or an earlier update was left, it waits for that. A profile is exchanged for its other version, a pool is replaced as a whole. The engine's actions are never sent to Palette: it rolls
    /// by itself.
    ///
    /// # Errors
    /// As [`Driver::preview_update`]; [`Refused`](sdk_transport::ErrorKind::Refused) with the plan's blockers, before anything is changed;
    /// [`FailedState`](sdk_transport::ErrorKind::FailedState) and [`Timeout`](sdk_transport::ErrorKind::Timeout) of the watch.
    pub fn update<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &UpdateOptions,
    ) -> Operation<UpdatedCluster> {
        self.begin_update(document.into().into_owned(), options.clone())
    }

    fn begin_update(
        &self,
        (document, positions): (ClusterDocument, Positions),
        options: UpdateOptions,
    ) -> Operation<UpdatedCluster> {
        let driver = self.clone();
        Operation::start(self.clock.clone(), |report| async move {
            report.step(format!("looking at {}", document.name));
            let (driver, found) = driver.cluster_named(&document.name).await?;
            let source = (&document, &positions).into();
            driver.make_as(source, &found.uid, &options, &report).await
        })
    }

    /// Makes the cluster of this uid as the document describes it.
    pub(crate) async fn make_as(
        &self,
        source: DocumentRef<'_>,
        uid: &str,
        options: &UpdateOptions,
        report: &Reporter,
    ) -> Result<UpdatedCluster, Error> {
        let name = source.name();
        let checked = self.check_update(source, uid).await?;
        let (diff, outcome) = (checked.diff, checked.outcome);
        if matches!(&outcome, Err(error) if error.code() == Code::UpdateWhileProvisioning.as_str())
        {
            // Whoever waits for the cluster first hears now what is missing afterwards.
            self.approval_for(&diff, options).await?;
        }
        let preview = outcome?;
        let document = source.document();
        let required = self.needed_for(document, &diff);
        let in_use = diff.count_nodes_in_use();
        self.limits.check(&required, in_use, document.max_lost)?;
        let options = &UpdateOptions {
            approve_repave: options.approve_repave || self.limits.approves_replacement(),
            ..options.clone()
        };
        if options.unapproved != ApprovalPolicy::Proceed
            && let Some(problem) = diff.maintenance_blocker()
        {
            return Err(problems_to_error(&[problem]));
        }
        for problem in preview.warnings.iter().cloned() {
            report.warn(problem);
        }
        let done = |look: Look, comparison| UpdatedCluster {
            name: name.to_owned(),
            uid: uid.to_owned(),
            changes: preview.changes.clone(),
            warnings: preview.warnings.clone(),
            plan: preview.plan.clone(),
            comparison,
            look,
        };
        let nothing_differs = preview.changes.is_empty();
        if !nothing_differs {
            let now = diff.resumes_approved_repave().then(|| diff.pool_sizes());
            self.limits.permit(&required, now)?;
        }
        let was_approved = diff.stored.approved.is_some();
        // The spare machines that an earlier operation found may be in use by what it has begun.
        if !nothing_differs && !options.despite_blockers && !diff.resumes_approved_repave() {
            reject_blocked_plan(&preview.plan)?;
        }
        let approval = self.approval_for(&diff, options).await?;
        let needs_annotation = approval.needs_annotation();
        let mut reconciler = UpdateReconciler::new(self, source, &diff, approval);
        if nothing_differs && reconciler.is_complete(&diff.look) {
            if was_approved {
                self.forget_approval(uid, report).await;
            }
            return Ok(done(diff.look, Comparison::default()));
        }
        self.announce(&diff, &reconciler.approval, report).await;
        report.set_eta(preview.plan.duration_p50_s);
        reconciler.run(report).await?;
        if was_approved || needs_annotation {
            self.forget_approval(uid, report).await;
        }
        let mut comparison = reconciler.recorder.compare(&preview.plan);
        if nothing_differs {
            // What was waited for is not what was planned here.
            comparison.differences.clear();
        }
        for difference in &comparison.differences {
            report.emit(EventKind::Difference {
                difference: difference.clone(),
            });
        }
        Ok(done(reconciler.watch.last, comparison))
    }

    /// What an update of the profile from one document to another sends, without a look at any cluster.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if a document's profile is not there, and those of the client.
    pub async fn profile_options(
        &self,
        from: &ClusterDocument,
        to: &ClusterDocument,
    ) -> Result<ProfilesOptions, Error> {
        let before = self.profile_of(from).await?;
        let after = self.profile_of(to).await?;
        let to = match &after {
            Some(profile) => &with_cidr_overrides(to, profile),
            None => to,
        };
        let desired = to.cluster_profile.clone().unwrap_or_default();
        let before = before.map(|profile| profile.metadata.uid);
        Ok(profile_swap_options(
            &desired,
            after.as_ref(),
            before.as_deref(),
        ))
    }
}

impl Driver {
    /// Creates the cluster that a document describes, makes the one that there is as described, or goes on with what an earlier run left. It
    /// can be called again at any time: what is done already is not done twice.
    ///
    /// No node is replaced unless [`ApplyOptions::approve_repave`] allows it. Nodes that an approved operation has left to replace need no second approval.
    ///
    /// # Errors
    /// As [`Driver::create`] and [`Driver::update`]; [`Refused`](sdk_transport::ErrorKind::Refused) with the code `APPROVAL_NEEDED` if nodes have to be
    /// replaced and nobody has approved it: `replaces` of its details has their host names, and nothing was changed;
    /// [`StateConflict`](sdk_transport::ErrorKind::StateConflict) if the cluster is being deleted.
    pub fn apply<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &ApplyOptions,
    ) -> Operation<AppliedCluster> {
        self.begin_apply(document.into().into_owned(), options.into())
    }

    fn begin_apply(
        &self,
        (document, positions): (ClusterDocument, Positions),
        options: UpdateOptions,
    ) -> Operation<AppliedCluster> {
        let driver = self.clone();
        Operation::start(self.clock.clone(), |report| async move {
            let source = DocumentRef::from((&document, &positions));
            let (driver, found) = driver.located(source.name()).await?;
            let mut applied = match found {
                Some(found) => driver.change(source, found, &options, &report).await?,
                None => driver.create_or_change(source, &options, &report).await?,
            };
            applied.duration_s = report.duration_s();
            Ok(applied)
        })
    }

    /// Creates a cluster. If another program is quicker, that one's is made as described.
    async fn create_or_change(
        &self,
        source: DocumentRef<'_>,
        options: &UpdateOptions,
        report: &Reporter,
    ) -> Result<AppliedCluster, Error> {
        let (document, positions) = source.into_owned();
        let despite_blockers = options.despite_blockers;
        let submitting = self.submit_reporting(&document, &positions, despite_blockers, report);
        let error = match submitting.await {
            Ok(uid) => {
                let look = self.watch_creation(&document, &uid, report).await?;
                return Ok(self.applied(&document.name, uid, look));
            }
            Err(error) => error,
        };
        let is_taken =
            error.code() == Code::NameTaken.as_str() || error.kind() == ErrorKind::AlreadyExists;
        if !is_taken {
            return Err(error);
        }
        // It may take a moment to be found.
        let is_missing = |found: &Result<_, Error>| matches!(found, Ok(None));
        let find = || find_cluster(&self.palette, &document.name);
        match retry(&self.clock, &self.watch, None, is_missing, find).await? {
            Some(found) => self.change(source, found, options, report).await,
            None => Err(error),
        }
    }

    fn applied(&self, name: &str, uid: String, look: Look) -> AppliedCluster {
        AppliedCluster {
            name: name.to_owned(),
            uid,
            is_new: true,
            changes: Vec::new(),
            warnings: Vec::new(),
            duration_s: 0,
            look,
        }
    }

    /// Makes a cluster that there is as described. One that is still being created is waited for first.
    async fn change(
        &self,
        source: DocumentRef<'_>,
        found: ClusterMatch,
        options: &UpdateOptions,
        report: &Reporter,
    ) -> Result<AppliedCluster, Error> {
        let name = source.name();
        if found.state == "Deleting" {
            return Err(crate::deletion::being_deleted_error(name));
        }
        report.step(format!("looking at {name}"));
        let mut changed = self.make_as(source, &found.uid, options, report).await;
        if matches!(&changed, Err(error) if error.code() == Code::UpdateWhileProvisioning.as_str())
        {
            let diff = self.check_update(source, &found.uid).await?.diff;
            let mut reconciler = UpdateReconciler::until_created(self, source, &diff);
            reconciler.run(report).await?;
            changed = self.make_as(source, &found.uid, options, report).await;
        }
        let changed = changed?;
        Ok(AppliedCluster {
            is_new: false,
            changes: changed.changes,
            warnings: changed.warnings,
            ..self.applied(name, changed.uid, changed.look)
        })
    }
}

/// An update that was carried out.
#[plain]
pub struct UpdatedCluster {
    /// The cluster's name.
    pub name: String,
    /// Its uid in Palette.
    pub uid: String,
    /// What was changed; nothing if the cluster was as the document says.
    pub changes: Vec<Change>,
    /// What was to be known before; see [`UpdatePreview::warnings`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// What had been planned.
    pub plan: Plan,
    /// The plan beside what happened.
    pub comparison: Comparison,
    /// The cluster as it was seen last.
    pub look: Look,
}

/// What was changed, and how long it took.
impl fmt::Display for UpdatedCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let waited_s = self.comparison.observed.duration_s;
        if self.changes.is_empty() && waited_s == 0 {
            write_escaped!(f, "{} was as described already", self.name)?;
        } else {
            let time = duration_text(waited_s);
            write_escaped!(f, "{} is as described after {time}", self.name)?;
        }
        self.changes
            .iter()
            .try_for_each(|change| write!(f, "\n  {}", OneLine(change)))?;
        let machines = self.look.machines.iter();
        let erased = machines.filter(|machine| machine.status == MachineStatus::DiskErasing);
        let erased: Vec<&str> = erased.map(|machine| &*machine.hostname).collect();
        if !erased.is_empty() {
            let names = erased.join(", ");
            write!(f, "\nMAAS is still erasing the disks of {}", OneLine(names))?;
        }
        self.warnings
            .iter()
            .try_for_each(|warning| write!(f, "\n! {}", OneLine(warning)))
    }
}
