//! Plans a profile document. `check`, `preview` and `apply` share the result. Makes no writes.

use lifecycle_core::Code;
use lifecycle_core::spec;
use lifecycle_core::spec::{ProfileScope, fingerprint};
use palette_client::{ClusterProfile, ClusterProfileTemplate, PackType};
use sdk_transport::Error;

use super::compare::ContentDiff;
use super::desired::build_content;
use super::file::ProfileDocument;
use super::record::DocumentEdits;
use super::results::ProfilePreview;
use super::stored::{ProfileContent, ProfileVersions, StoredProfile};
use super::validate::{
    validate_content, validate_edit, validate_identity, validate_texts, validate_with_palette,
};
use crate::document::empty_value_errors;
use crate::gate::{Effect, Progress, Proposal};
use crate::palette::commands::preflight::failed_palette_login_checks;
use crate::palette::context::{Context, PlannedProfile};
use crate::palette::observe::inventory::format_palette_user;
use crate::palette::observe::profiles::versions::parse_version;
use crate::palette::optional_routes::not_reported;
use crate::palette::store::packs::describe_pack;
use crate::palette::store::stored_forms::STORED_FORMS_ANNOTATION;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::PlannedSettings;
use crate::problem::{locate_findings, problems_to_input_error};
use crate::{Check, CheckName, Preflight, Problem};

pub(crate) struct ProfilePlan {
    /// Scoped to the project or tenant that owns the profile.
    pub(super) context: Context,
    pub(super) document: spec::ProfileDocument,
    /// The document's version, if Palette has it.
    pub(super) stored: Option<StoredProfile>,
    pub(super) desired: ProfileContent,
    pub(super) changes_variables: bool,
    /// A digest of the differences that no edit of the document explains, if all differences are of that kind.
    pub(super) drift_digest: Option<String>,
    pub(crate) preview: ProfilePreview,
    effect: Effect,
}

impl ProfilePlan {
    pub(super) fn to_proposal(&self) -> Proposal {
        let mut proposal = Proposal::new(self.effect.clone());
        proposal.blockers.clone_from(&self.preview.blockers);
        if !self.preview.has_work() {
            proposal.progress = Progress::Idle;
        }
        proposal
    }
}

pub(crate) async fn plan_profile(
    context: &Context,
    file: &ProfileDocument,
) -> Result<ProfilePlan, Error> {
    let mut problems = locate_findings(file.check(), &file.positions);
    problems.extend(empty_value_errors(&file.document, &file.positions));
    if !problems.is_empty() {
        return Err(problems_to_input_error(&problems));
    }

    let mut document = file.with_inline_files()?;
    let versions = ProfileVersions::fetch(context, &file.into()).await?;
    let stored = versions.find(|version| version == document.version).await?;
    let published = stored.as_ref().filter(|stored| stored.is_published());
    let previous = versions
        .find(|version| {
            published.is_none() && parse_version(version) < parse_version(&document.version)
        })
        .await?;
    let compared = published.or(previous.as_ref().filter(|previous| previous.is_published()));
    let context = versions.context;
    let nothing = ProfileContent::default();
    let current = compared.map_or(&nothing, |compared| &compared.content);

    Box::pin(super::describe::unmask_document(
        &context.palette,
        &mut document,
        current,
    ))
    .await?;
    let desired = build_content(&context, &document, current, &mut problems).await?;
    let mut diff = ContentDiff::default();
    if !problems.iter().any(Problem::is_error) {
        diff = ContentDiff::new(&document.name, current, &desired);
    }
    let mut drift_digest = None;
    if let Some(published) = published {
        let edits = DocumentEdits::new(&document, published, &desired);
        edits.add_masked_edits(&mut diff);
        if published.in_use_problem("edit").is_some() {
            tolerate_drift(&edits, &mut diff, &mut problems);
        }

        drift_digest = digest_drift(&edits, &diff);
        let recorded = published
            .profile
            .metadata
            .annotations
            .get(STORED_FORMS_ANNOTATION);
        if drift_digest.is_some() && drift_digest.as_ref() == recorded {
            let message = "Palette has stored this version differently than it was sent";
            let warning = not_reported(message, "no action is needed");
            problems.push(with_differences(warning, &std::mem::take(&mut diff)));
        }
    }

    if published.is_some() && diff.changes.is_empty() {
        problems.extend(diff.masked_values_warning());
    } else if !problems.iter().any(Problem::is_error) {
        problems.extend(validate_identity(&document, stored.is_none()));
        problems.extend(validate_content(&document, &desired));
        problems.extend(validate_texts(current, &desired));
        problems.extend(
            stored
                .iter()
                .flat_map(|stored| validate_edit(stored, &desired, &diff)),
        );
        if !problems.iter().any(Problem::is_error) {
            problems.extend(
                Box::pin(validate_with_palette(
                    &context,
                    &document,
                    &desired,
                    stored.as_ref(),
                ))
                .await,
            );
        }
    }

    let key = context.digest_key().await?;
    let mut effect = Effect::for_document(&document.name, &document, context.endpoints(), key);
    problems.append(&mut effect.masks);
    let problems = problems
        .into_iter()
        .map(|problem| problem.with_position(&file.positions));
    let (blockers, warnings): (Vec<_>, Vec<_>) = problems.partition(Problem::is_error);

    // A plan to create the version also covers the draft that an interrupted run has left.
    effect.base.uid = published.map(|published| published.uid().to_owned());
    if published.is_none() || !diff.changes.is_empty() {
        effect.settings = resolved_packs(&desired);
    }
    // A new version is the whole document, whichever version it is compared with.
    if published.is_some() {
        effect.settings.extend(diff.settings.clone());
    }

    let changes_variables = diff.changes_variables() || published.is_none();
    let preview = ProfilePreview {
        name: document.name.clone(),
        version: document.version.clone(),
        is_new: published.is_none(),
        feasible: blockers.is_empty(),
        compared_with: compared.map(|compared| compared.profile.spec.version.clone()),
        changes: diff.changes,
        pack_values: diff.pack_values,
        agreement: blockers.is_empty().then(|| effect.to_saved_plan()),
        blockers,
        warnings,
    };

    Ok(ProfilePlan {
        context,
        document,
        stored,
        desired,
        changes_variables,
        drift_digest,
        preview,
        effect,
    })
}

/// A version in use cannot change. Unless its document was edited, its differences become a warning.
fn tolerate_drift(edits: &DocumentEdits<'_>, diff: &mut ContentDiff, problems: &mut Vec<Problem>) {
    if edits.is_document_unchanged() {
        // For example, a pack was pushed again without a preset that the document selects.
        *problems = problems.drain(..).map(Problem::into_warning).collect();
    }
    if diff.changes.is_empty() || diff.parts.iter().any(|part| edits.is_edited(part)) {
        return;
    }

    let message = "this version differs from its document, and needs a new version to change, because clusters use it";
    let warning = Problem::new(Code::PackValues, "/version", message)
        .hint("raise `version` to publish these differences");
    problems.push(with_differences(warning, &std::mem::take(diff)));
}

/// Returns a line for each changed setting, and one for each changed value. The lines contain no credentials.
fn describe_differences(diff: &ContentDiff) -> (Vec<String>, Vec<String>) {
    let changes = diff
        .changes
        .iter()
        .map(|change| format!("{}: {}", change.subject, change.detail));
    let values = diff.pack_values.iter().map(|change| {
        let [old, new] =
            [&change.old, &change.new].map(|value| value.as_deref().unwrap_or("(not set)"));
        format!("{}: {old} → {new}", change.path)
    });
    (changes.collect(), values.collect())
}

fn with_differences(warning: Problem, diff: &ContentDiff) -> Problem {
    let (changes, values) = describe_differences(diff);
    warning
        .with_evidence("differences", changes.join("; "))
        .with_evidence("values", crate::plan::text::format_names(&values))
}

fn digest_drift(edits: &DocumentEdits<'_>, diff: &ContentDiff) -> Option<String> {
    let is_edited =
        !edits.is_document_unchanged() || diff.parts.iter().any(|part| edits.is_edited(part));
    (!is_edited && !diff.changes.is_empty()).then(|| fingerprint(&describe_differences(diff)))
}

/// Returns the registry's pack for each entry. A tag such as `1.33.x` can move to another pack.
fn resolved_packs(desired: &ProfileContent) -> PlannedSettings {
    let mut settings = PlannedSettings::default();
    let packs = desired.packs.iter().map(|content| &content.pack);
    for pack in packs.filter(|pack| pack.kind != Some(PackType::Manifest)) {
        let path = format!("packs/{}", escape_pointer(&pack.name));
        settings.set(format!("{path}/version"), pack.resolved_version());
        if !pack.pack_uid.is_empty() {
            settings.set(format!("{path}/uid"), &pack.pack_uid);
        }
    }
    settings
}

impl ProfilePlan {
    /// Returns the version as clusters will find it, but without masks. `None` if the document cannot be applied.
    pub(crate) fn into_planned_profile(self) -> Option<PlannedProfile> {
        let agreement = self.preview.agreement.as_ref()?;

        let mut published = ClusterProfileTemplate::default();
        published.cloud_type = self.desired.cloud_type;
        published.packs = self
            .desired
            .packs
            .into_iter()
            .map(|content| content.pack)
            .collect();

        let mut profile = ClusterProfile::default();
        profile.metadata.uid = self.stored.map_or_else(
            || format!("planned-{}", agreement.id),
            |stored| stored.profile.metadata.uid,
        );
        profile.metadata.annotations.insert(
            "scope".to_owned(),
            self.document
                .scope
                .unwrap_or(ProfileScope::Project)
                .to_string(),
        );
        profile.metadata.name = self.document.name;
        profile.spec.version = self.document.version;
        profile.spec.published = Some(published);

        Some(PlannedProfile {
            profile,
            variables: self.desired.variables,
        })
    }
}

pub(crate) async fn check_profile(context: &Context, file: &ProfileDocument) -> Preflight {
    let summary = format!("{} {}: {} profile", file.name, file.version, file.kind);
    let mut checks = vec![Check::new(
        CheckName::Document,
        summary,
        locate_findings(file.check(), &file.positions),
    )];
    match context.palette.whoami().await {
        Ok(user) => checks.push(Check::passed(
            CheckName::PaletteKey,
            format_palette_user(&user),
        )),
        Err(error) => checks.extend(failed_palette_login_checks(&error)),
    }

    let preflight = Preflight::from_checks(checks, None);
    if !preflight.ok {
        return preflight.with_check(Check::skipped(CheckName::Plan, "an earlier check failed"));
    }

    match plan_profile(context, file).await {
        Ok(ProfilePlan {
            desired, preview, ..
        }) => {
            let packs: Vec<_> = desired
                .packs
                .iter()
                .map(|content| describe_pack(&content.pack))
                .collect();
            let summary = preview.view(false).summary;
            let (of_packs, others) = [preview.blockers, preview.warnings]
                .concat()
                .into_iter()
                .partition(|problem| problem.path.starts_with("/packs"));
            let preflight = preflight.with_check(Check::new(
                CheckName::ClusterProfile,
                packs.join(", "),
                of_packs,
            ));

            let mut plan = Check::new(CheckName::Plan, summary, others);
            if !preflight.ok && plan.problems.is_empty() {
                plan = Check::skipped(CheckName::Plan, "an earlier check failed");
            }
            preflight.with_check(plan)
        }
        Err(error) => preflight.with_check(Check::from_error(
            CheckName::Plan,
            "cannot be computed",
            &error,
        )),
    }
}
