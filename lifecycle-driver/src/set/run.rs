//! Runs a set: one verdict for all documents before the first write, and then one operation for each.

use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

use maas_client::MachineFilter;
use sdk_transport::Error;

use super::deletion::{DeletionTarget, judge_deletions};
use super::documents::uses_profile;
use super::planner::{SetMember, SetPlanner};
use super::verdict::refuse_all;
use crate::any::AnyOutcome;
use crate::deletion::awaited_release;
use crate::inventory::{convert_machine_status, is_being_released, list_machines_by_filter};
use crate::progress::count_planned_replacements;
use crate::reconcile::{Reporter, Wait, poll_until};
use crate::{ApplyOptions, Operation};

/// The operations of a set that has passed its verdict. Run each step, and report its result before taking the next.
#[derive(Debug)]
pub struct SetRun {
    work: Work,
    /// Whether each finished step has succeeded.
    results: Vec<bool>,
}

#[derive(Debug)]
enum Work {
    Apply {
        members: Vec<SetMember>,
        outlooks: Vec<Outlook>,
        options: ApplyOptions,
        manifest: PathBuf,
    },
    Delete(Vec<DeletionTarget>),
}

/// What the verdict has learned about a document.
#[derive(Debug, Default)]
struct Outlook {
    replacements: Option<u32>,
    /// The system IDs of the machines that it allocates after an earlier document has released them.
    handed_over: BTreeSet<String>,
}

/// The operation for one document.
#[derive(Debug)]
pub struct SetStep {
    /// The position of the document.
    pub index: usize,
    /// The number of nodes that remain to be replaced, if the verdict has counted them.
    pub planned_replacements: Option<u32>,
    /// The operation, or the reason why it cannot start.
    pub operation: Result<Operation<AnyOutcome>, Error>,
}

impl SetRun {
    /// Gives the verdict on applying the documents. The operation of a single document makes these checks itself.
    ///
    /// # Errors
    /// One error for each document, if any of them would not start. Nothing has been changed then.
    pub async fn apply(
        mut members: Vec<SetMember>,
        options: &ApplyOptions,
        manifest: &Path,
    ) -> Result<Self, Vec<Error>> {
        for member in &mut members {
            member.driver = member
                .driver
                .clone()
                .ignore_validation(options.despite_blockers);
        }
        let outlooks = match members.len() {
            1 => vec![Outlook::default()],
            _ => judge_members(&mut members, options).await?,
        };
        Ok(Self::new(Work::Apply {
            members,
            outlooks,
            options: options.clone(),
            manifest: manifest.to_owned(),
        }))
    }

    /// Gives the verdict on deleting the targets, as [`SetRun::apply`] does.
    ///
    /// # Errors
    /// One error for each target, if any of them would not start.
    pub async fn delete(targets: Vec<DeletionTarget>) -> Result<Self, Vec<Error>> {
        if targets.len() > 1 {
            judge_deletions(&targets).await?;
        }
        Ok(Self::new(Work::Delete(targets)))
    }

    const fn new(work: Work) -> Self {
        Self {
            work,
            results: Vec::new(),
        }
    }

    /// Returns the step that follows the recorded ones. A failed step stops no other, except those that depend on it.
    #[must_use]
    pub fn next_step(&self) -> Option<SetStep> {
        let index = self.results.len();
        let (operation, planned_replacements) = match &self.work {
            Work::Delete(targets) => (targets.get(index)?.delete(), None),
            Work::Apply {
                members,
                outlooks,
                options,
                manifest,
            } => {
                let (member, outlook) = (members.get(index)?, outlooks.get(index)?);
                let operation = check_profiles_applied(member, members, &self.results)
                    .and_then(|()| member.driver.apply(&member.document, options, manifest))
                    .map(|it| after_release(member, &outlook.handed_over, it));
                (operation, outlook.replacements)
            }
        };
        Some(SetStep {
            index,
            planned_replacements,
            operation,
        })
    }

    /// Records the result of the current step.
    pub fn record(&mut self, result: &Result<AnyOutcome, Error>) {
        self.results.push(result.is_ok());
    }
}

/// Asks the gate about each document, and gives each member its share of the limit.
async fn judge_members(
    members: &mut [SetMember],
    options: &ApplyOptions,
) -> Result<Vec<Outlook>, Vec<Error>> {
    let mut planner = SetPlanner::new(members);
    let (mut outlooks, mut refusals) = (Vec::new(), Vec::new());
    for (index, SetMember { document, .. }) in members.iter().enumerate() {
        let driver = planner.driver(index);
        let assessed = planner.assess(index).await;
        let agreement = assessed
            .as_ref()
            .ok()
            .and_then(|assessed| assessed.preview.agreement());
        let replacements = agreement.map(count_planned_replacements);

        let consent = driver.consent(options);
        let admitted =
            assessed.and_then(|assessed| assessed.proposal.admit(driver.limits(), consent));
        refusals.push(admitted.err().map(|error| error.in_file(&document.file)));
        outlooks.push(Outlook {
            replacements,
            handed_over: planner.finish(index).await,
        });
    }

    let (limit, profiles) = (planner.limit, planner.profiles);
    if let Some(limit) = &limit {
        for index in limit.documents_with_losses() {
            let exceeded = limit.check("nothing was changed").err();
            refusals[index] = refusals[index].take().or(exceeded);
        }
    }
    let names = Vec::from_iter(members.iter().map(|it| it.document.name()));
    refuse_all(&names, refusals, "applied")?;

    for (index, member) in members.iter_mut().enumerate() {
        profiles.reveal_values(&mut member.driver);
        member.driver.limits_mut().share = limit.as_ref().map(|it| it.share_for_run(index));
    }
    Ok(outlooks)
}

/// Without its new profile version, a cluster could get another version than the plan showed.
fn check_profiles_applied(
    member: &SetMember,
    members: &[SetMember],
    results: &[bool],
) -> Result<(), Error> {
    let failed = members.iter().zip(results).filter(|(_, is_ok)| !**is_ok);
    let mut failed = failed.map(|(it, _)| &it.document);
    let Some(profile) = failed.find(|it| uses_profile(&member.document, it)) else {
        return Ok(());
    };
    let (name, profile) = (member.document.name(), profile.name());
    let message =
        format!("\"{name}\" was not applied, because cluster profile \"{profile}\" failed");
    Err(Error::invalid_input(message).with_hint("fix that error, and apply the documents again"))
}

/// Delays an operation until MAAS has finished releasing its machines. A cluster's update does not wait for erasure.
fn after_release(
    member: &SetMember,
    system_ids: &BTreeSet<String>,
    operation: Operation<AnyOutcome>,
) -> Operation<AnyOutcome> {
    if system_ids.is_empty() {
        return operation;
    }
    let (member, system_ids) = (member.clone(), Vec::from_iter(system_ids.iter().cloned()));
    let clock = member.driver.maas_and_watch().0.clock().clone();
    Operation::start("apply", clock, |report| async move {
        wait_for_release(&member, &system_ids, &report).await?;
        report.run_nested(operation).await
    })
}

async fn wait_for_release(
    member: &SetMember,
    system_ids: &[String],
    report: &Reporter,
) -> Result<(), Error> {
    let (maas, watch) = member.driver.maas_and_watch();
    let poll = || async {
        let machines = list_machines_by_filter(MachineFilter::system_id, system_ids, maas).await?;
        let mut machines = machines.iter();
        let releasing = machines.find(|it| is_being_released(convert_machine_status(it.status)));
        Ok(releasing.map_or(ControlFlow::Break(()), |machine| {
            let (name, hostname) = (member.document.name(), &machine.hostname);
            let line = format!("{name}: waiting until MAAS has released {hostname}");
            ControlFlow::Continue(Wait::new(
                line,
                awaited_release(hostname, &machine.status_name),
            ))
        }))
    };
    poll_until(maas.clock(), watch, report, poll).await
}
