//! Removes the cloud accounts that the driver has created for a cluster.

use sdk_transport::{Error, ErrorKind};

use crate::Resource;
use crate::deletion::Leftover;
use crate::gate::{Permit, Progress, Proposal};
use crate::palette::commands::create::CREATED_FOR_LABEL;
use crate::palette::context::Context;
use crate::palette::observe::inventory::list_cloud_accounts;
use crate::palette::observe::project::try_scope_to_cluster_project;
use crate::palette::plan::effects::cleanup_effect;
use crate::palette::store::cluster::is_palette_not_found_error;
use crate::problem::ignore_error_kinds;
use crate::reconcile::Reporter;

pub(super) fn propose_cleanup(context: &Context, name: &str, accounts: &[Resource]) -> Proposal {
    let mut proposal = Proposal::new(cleanup_effect(context, name, accounts));
    proposal.progress = Progress::Cleanup;
    proposal
}

/// An interrupted deletion may have left the cloud account behind. If not, fails with `not_found`.
pub(super) async fn find_leftover_cloud_accounts(
    context: &Context,
    name: &str,
    not_found: Error,
) -> Result<(Context, Vec<Resource>), Error> {
    let scoped = try_scope_to_cluster_project(context, name).await;
    let accounts = find_driver_created_cloud_accounts(&scoped, name, None).await?;
    if accounts.is_empty() {
        return Err(not_found);
    }
    Ok((scoped, accounts))
}

/// Finds the driver-created cloud account with `uid`, and those that were created for `cluster`. A creation that has
/// failed may have left an account that the cluster does not use.
pub(super) async fn find_driver_created_cloud_accounts(
    context: &Context,
    cluster: &str,
    uid: Option<&str>,
) -> Result<Vec<Resource>, Error> {
    // A role that cannot list accounts cannot delete them either.
    let denied = [ErrorKind::Forbidden, ErrorKind::Scope];
    let accounts = ignore_error_kinds(&denied, list_cloud_accounts(&context.palette).await)?;
    let accounts = accounts.unwrap_or_default();
    let ours = accounts
        .into_iter()
        .map(|account| account.metadata)
        .filter(|account| {
            let created_for = account.labels.get(CREATED_FOR_LABEL);
            created_for.is_some_and(|name| name == cluster || Some(&*account.uid) == uid)
        });
    Ok(ours
        .map(|account| Resource::cloud_account(&account.name, Some(account.uid)))
        .collect())
}

/// Deletes a cloud account unless another cluster uses it. Returns a leftover if the deletion fails.
pub(super) async fn delete_unused_cloud_account(
    context: &Context,
    account: &Resource,
    permit: Permit,
    report: &Reporter,
) -> Result<Option<Leftover>, Error> {
    report.update_created_resources(|created| created.put(account.clone()));
    report
        .announce_step(format!("{} (cloud account): deleting", account.name))
        .await;

    let uid = account.uid.as_deref().unwrap_or_default();
    let handle = context.palette.cloud_account(uid);
    match permit.delete_account(&handle).await {
        Ok(()) => report.mark_resource_removed(account),
        // Another process is deleting the same cluster.
        Err(error) if is_palette_not_found_error(&error) => {
            report.forget_uncreated_resource(account);
        }
        Err(error) if error.server_code() == Some("DeletionResourceInUseError") => {
            report.forget_uncreated_resource(account);
            report.report_step(format!(
                "{} (cloud account): kept until the last cluster that uses it is deleted",
                account.name
            ));
        }
        Err(error) => {
            report.report_poll_failure(&error);
            return Ok(Some(Leftover {
                resource: account.clone(),
                detail: error.message().to_owned(),
            }));
        }
    }

    Ok(None)
}
