//! Checks, previews, applies and deletes a set with one driver, without a prompt between the steps.

use std::num::NonZero;

use sdk_transport::Error;
use serde_json::{Value, json};

use super::deletion::{DeletionTarget, is_gone, is_missing, preview_deletions};
use super::documents::DocumentSet;
use super::event_forwarder::EventForwarder;
use super::planned_set::plan_members;
use super::planner::{SetMember, check_members};
use super::results::{
    DocumentCheck, DocumentOutcome, DocumentPreview, SetCheck, SetOutcome, SetPreview,
};
use super::run::{ApplyRun, DeletionRun};
use super::saved_plans::SetPlan;
use super::schedule::ScheduleOptions;
use super::verdict::{NOT_STARTED, has_succeeded};
use crate::any::{AnyDocument, AnyDriver, AnyOutcome, DocumentKind, Subject};
use crate::reconcile::Reporter;
use crate::{DeletedCluster, PoolDriver, ProfileSelector, RunOptions};

/// Returns the driver for a document. Every driver can apply machine pools, because they need only MAAS.
fn select_driver(
    driver: &AnyDriver,
    document: &AnyDocument,
    options: &RunOptions,
) -> Result<AnyDriver, Error> {
    let mut selected = match (document.kind(), &options.pool_driver) {
        (DocumentKind::Pools, Some(pools)) => {
            with_settings_of_set(pools.clone().into(), driver, options)
        }
        (DocumentKind::Pools, None) => pool_driver_like(driver)?.into(),
        _ => driver.clone().in_project(document.project()),
    };
    Subject::of_document(document)
        .check_managed_by(selected.back_end(), document.name())
        .map_err(|error| error.with_evidence("document", document.heading()))?;

    if let AnyDriver::Pools(pools) = &mut selected {
        pools.context = pools.context.for_command();
    }
    Ok(selected)
}

/// Gives the caller's own driver for machine pools the settings that concern a whole set.
fn with_settings_of_set(pools: AnyDriver, driver: &AnyDriver, options: &RunOptions) -> AnyDriver {
    let mut pools = pools.with_defaults(options);
    let (own, set) = (pools.limits_mut(), driver.limits());
    own.max_lost = set.max_lost.or(own.max_lost);
    own.fails_fast |= set.fails_fast;
    own.allowed.extend(&set.allowed);
    pools
}

fn to_schedule_options(driver: &AnyDriver, options: &RunOptions) -> Result<ScheduleOptions, Error> {
    let concurrency = NonZero::new(driver.run().concurrency).ok_or_else(|| {
        Error::invalid_input("`concurrency` must be at least 1")
            .with_hint("omit it to run one document at a time")
    })?;
    let is_planned = options.plan.as_ref().is_some_and(SetPlan::is_fail_fast);
    Ok(ScheduleOptions {
        concurrency,
        fail_fast: driver.limits().fails_fast || is_planned,
    })
}

pub(crate) fn pool_driver_like(driver: &AnyDriver) -> Result<PoolDriver, Error> {
    let maas = match driver {
        AnyDriver::Pools(pools) => return Ok((**pools).clone()),
        AnyDriver::ClusterApi(driver) => &driver.context.maas,
        AnyDriver::Clusters(driver) => driver
            .context
            .maas
            .require("manage machine pools", "they exist only in MAAS")?,
    };
    let mut pools = PoolDriver::new(maas.clone());
    pools.context.copy_options_of(driver.run());
    Ok(pools)
}

fn to_members(
    driver: &AnyDriver,
    documents: &[AnyDocument],
    options: &RunOptions,
) -> Result<Vec<SetMember>, Error> {
    let members = documents.iter().map(|document| {
        Ok(SetMember {
            driver: select_driver(driver, document, options)?,
            document: document.clone(),
        })
    });
    members.collect()
}

pub(super) async fn check(driver: &AnyDriver, set: &DocumentSet) -> Result<SetCheck, Error> {
    let members = to_members(driver, set.documents(), &RunOptions::new())?;
    let mut documents = Vec::new();
    for (document, preflight) in set.documents().iter().zip(check_members(&members).await) {
        documents.push(DocumentCheck {
            name: document.name().to_owned(),
            kind: document.kind(),
            file: document.file.clone(),
            preflight: preflight?,
        });
    }
    let ok = documents.iter().all(|document| document.preflight.ok);
    Ok(SetCheck { ok, documents })
}

pub(super) async fn preview(
    driver: &AnyDriver,
    set: &DocumentSet,
    options: &RunOptions,
) -> Result<SetPreview, Error> {
    let mut members = to_members(driver, set.documents(), options)?;
    for member in &mut members {
        member.driver.run_mut().assumes_secrets = true;
    }
    let planned = plan_members(&members).await;
    let estimate = planned
        .estimate(to_schedule_options(driver, options)?)
        .await;

    let mut documents = Vec::new();
    for (document, preview) in set.documents().iter().zip(planned.into_previews()) {
        documents.push(DocumentPreview::apply(document, preview?));
    }
    Ok(SetPreview {
        fail_fast: driver.limits().fails_fast,
        ..SetPreview::new(documents).with_estimate(estimate)
    })
}

pub(super) async fn apply(
    driver: &AnyDriver,
    set: &DocumentSet,
    options: &RunOptions,
    report: &Reporter,
) -> Result<SetOutcome, Error> {
    let mut documents = set.documents().to_vec();
    let plans = options
        .plan
        .as_ref()
        .map(|plan| plan.arrange(&mut documents))
        .transpose()?;
    let mut members = to_members(driver, &documents, options)?;
    for (member, plan) in members.iter_mut().zip(plans.iter().flatten()) {
        member.driver = member.driver.clone().with_limits(Some(&plan.saved), None);
    }

    let run = ApplyRun {
        members,
        schedule: to_schedule_options(driver, options)?,
    };

    report.report_step("checking all documents before the first change");
    let headings = documents.iter().map(AnyDocument::heading);
    let mut forwarder = EventForwarder::new(report, headings.collect());
    let results = run.run(&mut forwarder).await;
    forwarder.finish();
    to_outcome(documents.into_iter().zip(results), report)
}

/// Returns the documents in the order of deletion, each with its target.
fn to_targets(
    driver: &AnyDriver,
    set: &DocumentSet,
    options: &RunOptions,
) -> Result<Vec<DeletionTarget>, Error> {
    set.check_may_be_deleted()?;

    let targets = set.documents().iter().rev().map(|document| {
        let mut driver = select_driver(driver, document, options)?.for_document(Some(document))?;
        driver.limits_mut().max_lost = None;
        let saved = options.plan.iter();
        let driver = driver.allow(saved.flat_map(|plan| plan.allowed_risks(document.name())));
        Ok(DeletionTarget {
            name: document.name().to_owned(),
            kind: document.kind(),
            profile: document.profile().ok().as_ref().map(ProfileSelector::from),
            document: Some(document.clone()),
            driver,
        })
    });

    targets.collect()
}

pub(super) async fn preview_delete(
    driver: &AnyDriver,
    set: &DocumentSet,
) -> Result<SetPreview, Error> {
    let targets = to_targets(driver, set, &RunOptions::new())?;
    let mut documents = Vec::new();
    for (document, preview) in set
        .documents()
        .iter()
        .rev()
        .zip(preview_deletions(&targets).await)
    {
        if !is_missing(&preview) {
            documents.push(DocumentPreview::deletion(document, preview?));
        }
    }
    Ok(SetPreview::new(documents))
}

pub(super) async fn delete(
    driver: &AnyDriver,
    set: &DocumentSet,
    options: &RunOptions,
    report: &Reporter,
) -> Result<SetOutcome, Error> {
    let run = DeletionRun {
        targets: to_targets(driver, set, options)?,
        force: None,
        has_previews: true,
        schedule: to_schedule_options(driver, options)?,
    };

    report.report_step("checking all documents before the first change");
    let mut forwarder =
        EventForwarder::new(report, Vec::new()).with_deletion_plan(options.plan.as_ref());
    let results = run.review_and_run(&mut forwarder).await?.into_iter();
    forwarder.finish();

    // Another process may have deleted a target since the preview.
    let results = results.filter(|(_, result)| !result.as_ref().is_err_and(is_gone));
    to_outcome(
        results.filter_map(|(target, result)| Some((target.document?, result))),
        report,
    )
}

/// Fails if any document has an error, and prefers a document's own error to `NOT_STARTED`. The details list the result
/// or the error of every document.  As for a single deletion, a machine that is left allocated is an error.
fn to_outcome(
    results: impl Iterator<Item = (AnyDocument, Result<AnyOutcome, Error>)>,
    report: &Reporter,
) -> Result<SetOutcome, Error> {
    let mut documents = Vec::new();
    let mut listed = Vec::new();
    let mut failed = Vec::new();
    let mut errors = Vec::new();
    for (document, result) in results {
        if !has_succeeded(&result) && !result.as_ref().is_err_and(is_not_started) {
            failed.push(document.heading());
        }

        let outcome = DocumentOutcome::new(&document, result.as_ref().ok().cloned());
        let mut entry = json!(outcome);
        let deleted = outcome.deleted_cluster.clone();
        if let Err(error) =
            result.and_then(|_| deleted.map(DeletedCluster::check_released).transpose())
        {
            entry["error"] =
                json!({"code": error.code(), "message": error.message(), "hint": error.hint()});
            errors.push(error);
        }
        documents.push(outcome);
        listed.push(entry);
    }

    let Some(error) = errors.into_iter().min_by_key(is_not_started) else {
        let duration_s = report.duration_s();
        return Ok(SetOutcome {
            documents,
            duration_s,
        });
    };

    let deletions = documents
        .iter()
        .filter_map(|document| document.deleted_cluster.as_ref());
    let leftovers: Vec<String> = deletions
        .flat_map(|deleted| &deleted.leftovers)
        .map(ToString::to_string)
        .collect();
    let mut details = error
        .details()
        .and_then(Value::as_object)
        .cloned()
        .unwrap_or_default();
    details.insert("documents".to_owned(), listed.into());
    let leftovers = if error.code() == crate::LEFTOVERS && failed.len() == 1 {
        Vec::new()
    } else {
        leftovers
    };
    Err(error
        .with_evidence("failed", failed.join("; "))
        .with_evidence("left behind", leftovers.join("; "))
        .with_details(details.into()))
}

fn is_not_started(error: &Error) -> bool {
    error.code() == NOT_STARTED
}
