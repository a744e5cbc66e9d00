//! Deletes one version of a profile, unless it is in use.

use lifecycle_core::spec::ProfileScope;
use sdk_transport::Error;

use super::file::ProfileSelector;
use super::results::DeletedProfile;
use super::stored::{ProfileVersions, StoredProfile};
use crate::palette::context::Context;
use crate::palette::guarded_requests::authorize_deletion;
use crate::problem::{none_if_not_found, problems_to_error};
use crate::{AffectedResource, DeletionPreview, Operation, ResourceKind, SavedPlan};

async fn plan_deletion(
    context: &Context,
    mut selector: ProfileSelector,
) -> Result<(Context, StoredProfile, DeletionPreview), Error> {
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

    let (kind, uid) = (ResourceKind::ClusterProfile, stored.uid());
    let mut required = SavedPlan::for_delete(kind, name, uid, versions.context.endpoints());
    required.lost = vec![AffectedResource::new(
        kind,
        &format!("{name} {}", stored.profile.spec.version),
        uid,
    )];

    let preview = DeletionPreview::new(
        required.sort_and_compute_id(),
        Vec::from_iter(stored.in_use_problem("delete")),
    );
    Ok((versions.context, stored, preview))
}

pub(crate) async fn preview_profile_deletion(
    context: &Context,
    selector: ProfileSelector,
) -> Result<DeletionPreview, Error> {
    Ok(plan_deletion(context, selector).await?.2)
}

pub(crate) fn start_profile_deletion(
    context: &Context,
    selector: ProfileSelector,
) -> Operation<DeletedProfile> {
    let context = context.clone();
    Operation::start(
        "delete_profile",
        context.clock.clone(),
        |report| async move {
            let (context, StoredProfile { profile, .. }, preview) =
                plan_deletion(&context, selector).await?;
            authorize_deletion(
                &context,
                &preview
                    .agreement
                    .ok_or_else(|| problems_to_error(&preview.blockers))?,
            )?;

            let (name, version, uid) = (
                profile.metadata.name,
                profile.spec.version,
                profile.metadata.uid,
            );
            report
                .announce_step(format!(
                    "{name} (cluster profile): deleting version {version}"
                ))
                .await;
            none_if_not_found(context.palette.cluster_profile(&uid).delete().await)?;
            Ok(DeletedProfile { name, version, uid })
        },
    )
}
