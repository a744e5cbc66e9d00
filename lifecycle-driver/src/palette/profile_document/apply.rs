//! Creates or edits a profile version and publishes it. Publishing comes last, so an interrupted run leaves a draft.

use palette_client::{ClusterProfileMetadataOptions, UpdateClusterProfile, VariablesOptions};
use sdk_transport::{Error, ErrorKind, deadline};

use super::file::ProfileDocument;
use super::plan::{ProfilePlan, plan_profile};
use super::record::DocumentRecord;
use super::requests::{create_request, updated_pack};
use super::results::AppliedProfile;
use super::stored::{RECORD_ANNOTATION, StoredProfile};
use super::variables::to_request;
use crate::Operation;
use crate::command::Command;
use crate::gate::{Consent, Permit};
use crate::palette::context::Context;
use crate::palette::store::stored_forms::STORED_FORMS_ANNOTATION;
use crate::problem::problems_to_error;
use crate::reconcile::Reporter;

/// A lost response or a concurrent run makes the operation plan again.
const MAX_ATTEMPTS: u32 = 3;

pub(crate) fn start_profile_apply(
    context: &Context,
    file: &ProfileDocument,
) -> Operation<AppliedProfile> {
    let context = context.for_operation();
    let file = file.clone();
    let supervisor = context.supervise(Command::ApplyProfile, &file.name);
    Operation::start_keeping_warnings(supervisor, |report| async move {
        let mut plan = Box::pin(plan_profile(&context, &file)).await?;
        let first = plan.preview.clone();
        first
            .warnings
            .iter()
            .for_each(|warning| report.warn(warning.clone()));

        let mut attempts = 1;
        let uid = loop {
            match publish(&plan, &report).await {
                Err(error)
                    if attempts < MAX_ATTEMPTS
                        && matches!(
                            error.kind(),
                            ErrorKind::OutcomeUnknown | ErrorKind::AlreadyExists
                        ) =>
                {
                    report.report_poll_failure(&error);
                }
                published => break published?,
            }
            deadline::shorten(
                context
                    .clock
                    .sleep(deadline::limit_sleep(context.watch.poll_interval())),
            )
            .await;
            plan = Box::pin(plan_profile(&context, &file)).await?;
            attempts += 1;
        };

        if first.has_work() {
            // Without the record, the next run only publishes the version again.
            Box::pin(record_stored_form(&context, &file)).await.ok();
        }
        Ok(AppliedProfile {
            warnings: Vec::new(),
            name: first.name,
            version: first.version,
            uid,
            is_new: first.is_new,
            changes: first.changes,
        })
    })
}

async fn publish(plan: &ProfilePlan, report: &Reporter) -> Result<String, Error> {
    let ProfilePlan {
        context, preview, ..
    } = plan;
    let permit = plan.to_proposal().admit(&context.limits, Consent::NONE)?;
    if let Some(stored) = &plan.stored
        && !preview.has_work()
    {
        return Ok(stored.uid().to_owned());
    }

    let step = |verb: &str| {
        format!(
            "{} (cluster profile): {verb} version {}",
            preview.name, preview.version
        )
    };
    report
        .announce_step(step(if plan.stored.is_some() {
            "updating"
        } else {
            "creating"
        }))
        .await;
    report.set_resume_hint(format!(
        "version {} may be an unpublished draft; apply the document again to publish it",
        preview.version
    ));

    let uid = match &plan.stored {
        Some(stored) => update_draft(plan, stored, permit)
            .await
            .map(|()| stored.uid().to_owned())?,
        None => {
            context
                .palette
                .cluster_profiles()
                .create(&create_request(&plan.document, &plan.desired))
                .await?
        }
    };

    report.announce_step(step("publishing")).await;
    let handle = context.palette.cluster_profile(&uid);
    // A cluster may have started to use the version since the plan, and would be offered the edit as an update.
    if !preview.is_new
        && let Some(problem) = StoredProfile::fetch(context, &uid)
            .await?
            .in_use_problem("edit")
    {
        return Err(problems_to_error(&[problem]));
    }

    handle.publish().await?;
    Ok(uid)
}

/// Records how the version that was just published differs from its request, so that later plans ignore that.
async fn record_stored_form(context: &Context, file: &ProfileDocument) -> Result<(), Error> {
    let plan = Box::pin(plan_profile(context, file)).await?;
    let Some((stored, digest)) = plan.stored.zip(plan.drift_digest) else {
        return Ok(());
    };

    let mut metadata = stored.profile.metadata;
    metadata
        .annotations
        .insert(STORED_FORMS_ANNOTATION.to_owned(), digest);
    let options = ClusterProfileMetadataOptions::new()
        .name(&metadata.name)
        .version(&plan.document.version)
        .annotations(metadata.annotations)
        .extra("metadata/labels", serde_json::json!(metadata.labels));
    plan.context
        .palette
        .cluster_profile(&metadata.uid)
        .update_metadata(&options)
        .await
}

async fn update_draft(plan: &ProfilePlan, stored: &StoredProfile, _: Permit) -> Result<(), Error> {
    let document = &plan.document;
    let desired = &plan.desired;
    let handle = plan.context.palette.cluster_profile(stored.uid());
    if plan.changes_variables {
        // The options omit an empty list.
        let variables = VariablesOptions::new().variables(desired.variables.iter().map(to_request));
        handle
            .replace_variables(&if desired.variables.is_empty() {
                variables.extra("variables", serde_json::json!([]))
            } else {
                variables
            })
            .await?;
    }

    let packs = desired.packs.iter().map(|pack| updated_pack(pack, stored));
    handle
        .update(
            &UpdateClusterProfile::new()
                .name(&document.name)
                .version(&document.version)
                .kind(&*desired.kind)
                .packs(packs),
        )
        .await?;

    let mut annotations = stored.profile.metadata.annotations.clone();
    annotations.insert("description".to_owned(), desired.description.clone());
    annotations.insert(
        RECORD_ANNOTATION.to_owned(),
        DocumentRecord::of(document).to_json(),
    );
    let metadata = ClusterProfileMetadataOptions::new()
        .name(&document.name)
        .version(&document.version)
        .annotations(annotations);
    handle
        .update_metadata(&metadata.extra("metadata/labels", serde_json::json!(desired.labels)))
        .await
}
