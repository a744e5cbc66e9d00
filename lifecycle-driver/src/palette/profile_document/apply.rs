//! Creates or edits a profile version and publishes it. Publishing comes last, so an interrupted run leaves a draft.

use palette_client::{
    ClusterProfileMetadataOptions, ClusterProfileOptions, ManifestOptions, NewManifestOptions,
    PackType, PackUpdateOptions, ProfilePackOptions, UpdateClusterProfile, VariablesOptions,
};
use sdk_transport::{Error, ErrorKind};

use super::desired::cloud_type;
use super::file::ProfileFile;
use super::plan::{ProfilePlan, plan_profile};
use super::results::{AppliedProfile, ProfilePreview};
use super::stored::{PackContent, StoredProfile};
use super::variables::to_request;
use crate::Operation;
use crate::palette::context::Context;
use crate::problem::problems_to_error;
use crate::reconcile::operation::Reporter;

/// A lost response or a concurrent run makes the operation plan again.
const MAX_ATTEMPTS: u32 = 3;

pub(crate) fn start_profile_apply(
    context: &Context,
    file: &ProfileFile,
) -> Operation<AppliedProfile> {
    let (context, file) = (context.clone(), file.clone());
    Operation::start(
        "apply_profile",
        context.clock.clone(),
        |report| async move {
            let mut plan = Box::pin(plan_profile(&context, &file)).await?;
            let first = plan.preview.clone();
            first.warnings.into_iter().for_each(|it| report.warn(it));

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
                context.clock.sleep(context.watch.poll_interval()).await;
                (plan, attempts) = (Box::pin(plan_profile(&context, &file)).await?, attempts + 1);
            };

            Ok(AppliedProfile {
                name: first.name,
                version: first.version,
                uid,
                is_new: first.is_new,
                changes: first.changes,
            })
        },
    )
}

/// Makes every check that precedes the first request.
pub(super) fn authorize_profile(context: &Context, preview: &ProfilePreview) -> Result<(), Error> {
    let required = preview.agreement.as_ref();
    let required = required.ok_or_else(|| problems_to_error(&preview.blockers))?;
    context.limits.check_saved_plan(required)?;
    if preview.has_work() {
        context.limits.authorize_request(required, None)?;
    }
    Ok(())
}

async fn publish(plan: &ProfilePlan, report: &Reporter) -> Result<String, Error> {
    let ProfilePlan {
        context, preview, ..
    } = plan;
    authorize_profile(context, preview)?;
    if let Some(stored) = plan.stored.as_ref().filter(|_| !preview.has_work()) {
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
        Some(stored) => update_draft(plan, stored)
            .await
            .map(|()| stored.uid().to_owned())?,
        None => create_draft(plan).await?,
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

fn non_empty(text: &str) -> Option<String> {
    Some(text.to_owned()).filter(|it| !it.is_empty())
}

fn new_pack(
    PackContent {
        pack, manifests, ..
    }: &PackContent,
) -> ProfilePackOptions {
    let manifests = manifests.iter().map(|it| {
        NewManifestOptions::new()
            .name(&it.name)
            .content(&it.content)
    });

    let mut request = ProfilePackOptions::new()
        .name(&pack.name)
        .values(&pack.values)
        .manifests(manifests);
    (request.tag, request.pack_uid, request.registry_uid) = (
        non_empty(&pack.tag),
        non_empty(&pack.pack_uid),
        non_empty(&pack.registry_uid),
    );
    (request.kind, request.layer) = (
        pack.kind.clone(),
        pack.layer.as_ref().map(ToString::to_string),
    );

    if pack.kind == Some(PackType::Manifest) {
        request.pack_uid = Some(palette_client::MANIFEST_PACK_UID.to_owned());
    }
    request
}

/// A manifest keeps its UID, as in Spectro Cloud's Terraform provider.
fn updated_pack(desired: &PackContent, stored: &StoredProfile) -> PackUpdateOptions {
    let (new, spec) = (new_pack(desired), &stored.profile.spec);
    let current = spec
        .draft
        .iter()
        .chain(&spec.published)
        .flat_map(|it| &it.packs)
        .find(|it| it.name == new.name);

    let manifests = new.manifests.into_iter().map(|manifest| {
        let mut request = ManifestOptions::new()
            .name(&manifest.name)
            .content(manifest.content);
        request.uid = current.and_then(|pack| {
            Some(
                pack.manifests
                    .iter()
                    .find(|it| it.name == manifest.name)?
                    .uid
                    .clone(),
            )
        });
        request
    });

    let mut request = PackUpdateOptions::new().name(new.name).manifests(manifests);
    (request.tag, request.pack_uid, request.registry_uid) =
        (new.tag, new.pack_uid, new.registry_uid);
    (request.kind, request.layer, request.values) = (new.kind, new.layer, new.values);
    request
}

async fn create_draft(
    ProfilePlan {
        context,
        document,
        desired,
        ..
    }: &ProfilePlan,
) -> Result<String, Error> {
    let request = ClusterProfileOptions::new()
        .name(&document.name)
        .version(&document.version)
        .kind(&*desired.kind)
        .cloud_type(cloud_type(document))
        .labels(&desired.labels)
        .annotations(document.description.iter().map(|it| ("description", it)))
        .packs(desired.packs.iter().map(new_pack))
        .variables(desired.variables.iter().map(to_request));
    context.palette.cluster_profiles().create(&request).await
}

async fn update_draft(plan: &ProfilePlan, stored: &StoredProfile) -> Result<(), Error> {
    let (document, desired) = (&plan.document, &plan.desired);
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

    let packs = desired.packs.iter().map(|it| updated_pack(it, stored));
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
    let metadata = ClusterProfileMetadataOptions::new()
        .name(&document.name)
        .version(&document.version)
        .annotations(annotations);
    handle
        .update_metadata(&metadata.extra("metadata/labels", serde_json::json!(desired.labels)))
        .await
}
