//! Checks, previews, applies and deletes a set with one driver, without a prompt between the steps.

use std::path::Path;

use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};

use super::deletion::{DeletionTarget, is_gone, is_missing, preview_deletions};
use super::documents::DocumentSet;
use super::options::SetOptions;
use super::planner::{SetMember, check_members, preview_members};
use super::results::{
    DocumentCheck, DocumentOutcome, DocumentPreview, SetCheck, SetOutcome, SetPreview,
};
use super::run::SetRun;
use super::verdict::NOT_STARTED;
use crate::any::{AnyDocument, AnyDriver, AnyOutcome, DocumentKind};
use crate::gateway::DEFAULT_MANIFEST;
use crate::reconcile::Reporter;
use crate::{PoolDriver, ProfileSelector};

/// Returns the driver for a document. Every driver can apply machine pools, because they need only MAAS.
fn select_driver(
    driver: &AnyDriver,
    document: &AnyDocument,
    options: &SetOptions,
) -> Result<AnyDriver, Error> {
    let mut selected = match (document.kind(), driver, &options.pool_driver) {
        (DocumentKind::Pools, _, Some(pools)) => AnyDriver::Pools(Box::new(pools.clone())),
        (DocumentKind::Pools, AnyDriver::Clusters(_) | AnyDriver::ClusterApi(_), None) => {
            AnyDriver::Pools(Box::new(pool_driver_like(driver)))
        }
        (DocumentKind::Pools, ..)
        | (_, AnyDriver::Clusters(_), _)
        | (DocumentKind::Cluster, AnyDriver::ClusterApi(_), _) => driver.clone(),
        _ => {
            let error =
                Error::invalid_input(format!("this driver cannot manage {}", document.heading()));
            return Err(
                error.with_hint("use a driver with a Palette client, or omit that document")
            );
        }
    };

    if let AnyDriver::Pools(pools) = &mut selected {
        pools.context = pools.context.for_command();
    }
    selected.limits_mut().max_lost = options
        .max_lost
        .or(driver.limits().max_lost)
        .or(selected.limits().max_lost);
    Ok(selected.ignore_windows(options.ignore_windows))
}

pub(crate) fn pool_driver_like(driver: &AnyDriver) -> PoolDriver {
    if let AnyDriver::Pools(pools) = driver {
        return (**pools).clone();
    }
    let (maas, watch) = driver.maas_and_watch();
    let mut pools = PoolDriver::new(maas.clone()).watch(watch.clone());
    pools.context.limits.clone_from(driver.limits());
    pools
}

fn to_members(
    driver: &AnyDriver,
    documents: &[AnyDocument],
    options: &SetOptions,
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
    let members = to_members(driver, set.documents(), &SetOptions::default())?;
    let mut documents = Vec::new();
    for (document, preflight) in set.documents().iter().zip(check_members(&members).await) {
        documents.push(DocumentCheck {
            name: document.name().to_owned(),
            kind: document.kind(),
            file: document.file.clone(),
            preflight: preflight?,
        });
    }
    let ok = documents.iter().all(|it| it.preflight.ok);
    Ok(SetCheck { ok, documents })
}

pub(super) async fn preview(
    driver: &AnyDriver,
    set: &DocumentSet,
    options: &SetOptions,
) -> Result<SetPreview, Error> {
    let members = to_members(driver, set.documents(), options)?;
    let mut documents = Vec::new();
    for (document, preview) in set.documents().iter().zip(preview_members(&members).await) {
        documents.push(DocumentPreview::apply(document, preview?));
    }
    Ok(SetPreview::new(documents))
}

pub(super) async fn apply(
    driver: &AnyDriver,
    set: &DocumentSet,
    options: &SetOptions,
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

    report.report_step("checking all documents before the first change");
    let manifest = options
        .manifest
        .as_deref()
        .unwrap_or(Path::new(DEFAULT_MANIFEST));
    let mut run = SetRun::apply(members.clone(), &options.to_apply_options(), manifest).await;
    if let Err(refusals) = &mut run {
        for (member, error) in members.iter().zip(std::mem::take(refusals)) {
            let Err(error) = async {
                report
                    .run_nested(member.restore_after_failed_plan(error)?)
                    .await
            }
            .await;
            refusals.push(error);
        }
    }

    let results = run_steps(run, &documents, report).await;
    to_outcome(documents.iter().zip(results), report)
}

/// Returns the documents in the order of deletion, each with its target.
fn to_targets(
    driver: &AnyDriver,
    set: &DocumentSet,
    options: &SetOptions,
) -> Result<Vec<DeletionTarget>, Error> {
    let targets = set.documents().iter().rev().map(|document| {
        let mut driver = match (
            select_driver(driver, document, options)?,
            document.gateway(),
        ) {
            (AnyDriver::Clusters(driver), Ok(gateway)) => {
                AnyDriver::Clusters(Box::new(driver.for_gateway(gateway)?))
            }
            (driver, _) => driver,
        };

        driver.limits_mut().max_lost = None;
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
    let targets = to_targets(driver, set, &SetOptions::default())?;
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
    options: &SetOptions,
    report: &Reporter,
) -> Result<SetOutcome, Error> {
    let targets = to_targets(driver, set, options)?;
    report.report_step("checking all documents before the first change");
    let previews = preview_deletions(&targets).await;

    let (mut existing, mut missing) = (Vec::new(), Vec::new());
    for (target, preview) in targets.into_iter().zip(previews) {
        match is_missing(&preview) {
            true => missing.push(target),
            false => existing.push(target),
        }
    }
    if existing.is_empty() && !missing.is_empty() && options.plan.is_none() {
        return Err(nothing_to_delete_error(&missing));
    }
    if let Some(plan) = &options.plan {
        let plans = plan.for_deletion(&existing, &missing)?;
        for (target, plan) in existing.iter_mut().zip(plans) {
            target.driver = target.driver.clone().with_limits(Some(&plan), None);
        }
    }

    let documents = Vec::from_iter(existing.iter().filter_map(|it| it.document.clone()));
    let results = run_steps(SetRun::delete(existing).await, &documents, report).await;
    // Another process may have deleted a target since the preview.
    let results = documents.iter().zip(results);
    to_outcome(
        results.filter(|(_, it)| !it.as_ref().is_err_and(is_gone)),
        report,
    )
}

fn nothing_to_delete_error(missing: &[DeletionTarget]) -> Error {
    let names = Vec::from_iter(missing.iter().map(|it| it.name.clone()));
    Error::new(
        ErrorKind::NotFound,
        "none of the resources in the documents exists",
    )
    .with_evidence("not found", crate::plan::text::format_names(&names))
    .with_hint("check the names, the MAAS user and the Palette project")
}

async fn run_steps(
    run: Result<SetRun, Vec<Error>>,
    documents: &[AnyDocument],
    report: &Reporter,
) -> Vec<Result<AnyOutcome, Error>> {
    let mut run = match run {
        Ok(run) => run,
        Err(refusals) => return refusals.into_iter().map(Err).collect(),
    };

    let mut results = Vec::new();
    while let Some(step) = run.next_step() {
        let document = &documents[step.index];
        report.announce_step(document.heading()).await;
        let result = match step.operation {
            Ok(operation) => report.run_nested(operation).await,
            Err(error) => Err(error),
        };
        if let Err(error) = &result {
            report.report_step(format!("{}: failed [{}]", document.name(), error.code()));
        }
        run.record(&result);
        results.push(result.map_err(|error| error.in_file(&document.file)));
    }
    results
}

/// Fails with the first document's own error. Its details list the result or the error of every document.
fn to_outcome<'a>(
    results: impl Iterator<Item = (&'a AnyDocument, Result<AnyOutcome, Error>)>,
    report: &Reporter,
) -> Result<SetOutcome, Error> {
    let (mut documents, mut listed) = (Vec::new(), Vec::new());
    let mut failures = Vec::new();
    for (document, result) in results {
        let outcome = DocumentOutcome::new(document, result.as_ref().ok().cloned());
        let mut entry = json!(outcome);
        if let Err(error) = result {
            entry["error"] =
                json!({"code": error.code(), "message": error.message(), "hint": error.hint()});
            failures.push((document, error));
        }
        documents.push(outcome);
        listed.push(entry);
    }

    failures.retain(|(_, error)| error.code() != NOT_STARTED);
    let names = Vec::from_iter(failures.iter().map(|(document, _)| document.heading()));
    let Some((_, error)) = failures.into_iter().next() else {
        let duration_s = report.duration_s();
        return Ok(SetOutcome {
            documents,
            duration_s,
        });
    };

    let mut details = error
        .details()
        .and_then(Value::as_object)
        .cloned()
        .unwrap_or_default();
    details.insert("documents".to_owned(), listed.into());
    Err(error
        .with_evidence("failed", names.join("; "))
        .with_details(details.into()))
}
