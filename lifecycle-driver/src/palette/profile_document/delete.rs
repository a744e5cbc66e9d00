//! Deletes one version of a profile, unless it is in use.

use lifecycle_core::spec::ProfileScope;
use sdk_transport::Error;

use super::file::ProfileSelector;
use super::results::DeletedProfile;
use super::stored::{ProfileVersions, StoredProfile};
use crate::command::Command;
use crate::gate::{Consent, Effect, Proposal};
use crate::palette::context::Context;
use crate::plan::operation_plan::OperationPlan;
use crate::problem::none_if_not_found;
use crate::{AffectedResource, DeletionPreview, Operation, ResourceKind};

async fn plan_deletion(
    context: &Context,
    mut selector: ProfileSelector,
) -> Result<(Context, StoredProfile, Proposal), Error> {
    // A repeated deletion must not go on to the tenant's profile of the same name.
    selector.scope.get_or_insert(ProfileScope::Project);
    let versions = ProfileVersions::fetch(context, &selector).await?;
    let name = &selector.name;
    if selector.version.is_none() && versions.versions.len() > 1 {
        let error =
            Error::invalid_input(format!("cluster profile \"{name}\" has several versions"))
                .with_evidence("versions", versions.list());
        return Err(error.with_hint(format!(
            "name the version to delete, as in `{name}@VERSION`"
        )));
    }

    let mut stored = versions.require(&selector).await?;
    stored.forget_deleted_clusters(&context.forecast);

    let kind = ResourceKind::ClusterProfile;
    let uid = stored.uid();
    let mut required = OperationPlan::for_delete(kind, name, uid, versions.context.endpoints());
    required.lost = vec![AffectedResource::new(
        kind,
        &format!("{name} {}", stored.profile.spec.version),
        uid,
    )];

    let mut proposal = Proposal::for_deletion(Effect::new(required));
    proposal.blockers.extend(stored.in_use_problem("delete"));
    Ok((versions.context, stored, proposal))
}

pub(crate) async fn preview_profile_deletion(
    context: &Context,
    selector: ProfileSelector,
) -> Result<DeletionPreview, Error> {
    let (.., proposal) = plan_deletion(context, selector).await?;
    Ok(DeletionPreview::of(&proposal))
}

pub(crate) fn start_profile_deletion(
    context: &Context,
    selector: ProfileSelector,
) -> Operation<DeletedProfile> {
    let context = context.clone();
    let supervisor = context.supervise(Command::DeleteProfile, &selector.name);
    Operation::start_keeping_warnings(supervisor, |report| async move {
        let (context, StoredProfile { profile, .. }, proposal) =
            plan_deletion(&context, selector).await?;
        proposal.admit(&context.limits, Consent::NONE)?;

        let name = profile.metadata.name;
        let version = profile.spec.version;
        let uid = profile.metadata.uid;
        report
            .announce_step(format!(
                "{name} (cluster profile): deleting version {version}"
            ))
            .await;
        none_if_not_found(context.palette.cluster_profile(&uid).delete().await)?;
        Ok(DeletedProfile {
            warnings: Vec::new(),
            name,
            version,
            uid,
        })
    })
}
