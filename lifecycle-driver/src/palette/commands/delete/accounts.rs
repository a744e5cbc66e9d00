//! Removes the cloud accounts that the driver has created for a cluster.

use sdk_transport::{Error, Suggestion, message};

use crate::deletion::Leftover;
use crate::denied_reads::{skipped_check_warning, split_denial};
use crate::gate::{Permit, Progress, Proposal};
use crate::palette::commands::create::CREATED_FOR_LABEL;
use crate::palette::context::Context;
use crate::palette::observe::inventory::list_cloud_accounts;
use crate::palette::observe::project::{has_deleted_cluster, try_scope_to_cluster_project};
use crate::palette::plan::effects::cleanup_effect;
use crate::palette::store::cluster::is_palette_not_found_error;
use crate::reconcile::Reporter;
use crate::releases::ReleaseRecord;
use crate::{Problem, Resource};

/// The cloud accounts that are deleted after a cluster.
#[derive(Default)]
pub(super) struct OwnAccounts {
    pub(super) resources: Vec<Resource>,
    /// The UID of the account for the deletion's record. A repeated deletion finds this account by the cluster's name.
    pub(super) record_holder: Option<String>,
    pub(super) record: Option<ReleaseRecord>,
    /// The warning for a role that may not list cloud accounts.
    pub(super) skipped_check: Option<Problem>,
}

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
) -> Result<(Context, OwnAccounts), Error> {
    let scoped = try_scope_to_cluster_project(context, name).await;
    let accounts = find_driver_created_cloud_accounts(&scoped, name, None).await?;
    if !accounts.resources.is_empty() {
        return Ok((scoped, accounts));
    }
    if let Some(warning) = accounts.skipped_check {
        sdk_transport::warning::warn(&warning.to_string());
    }

    let was_deleted = has_deleted_cluster(&scoped.palette, name).await;
    if !was_deleted.unwrap_or(false) {
        return Err(not_found);
    }
    let mut evidence = message!["the release of its machines was not verified by this command"];
    if !context.maas.is_unknown() {
        evidence = message![
            evidence,
            "; see ",
            Suggestion::command(["status", "--machines"])
        ];
    }
    Err(not_found.with_evidence("deleted earlier", evidence))
}

/// Finds the driver-created cloud account with `uid`, and those that were created for `cluster`. A creation that has
/// failed may have left an account that the cluster does not use.
pub(super) async fn find_driver_created_cloud_accounts(
    context: &Context,
    cluster: &str,
    uid: Option<&str>,
) -> Result<OwnAccounts, Error> {
    let mut own = OwnAccounts::default();
    // A role that cannot list accounts cannot delete them either.
    let accounts = split_denial(list_cloud_accounts(&context.palette).await)?;
    if let Err(denial) = &accounts {
        let question = format!("whether a cloud account of cluster \"{cluster}\" remains");
        own.skipped_check = Some(skipped_check_warning(&question, denial));
    }

    for account in accounts.into_iter().flatten().map(|it| it.metadata) {
        let Some(created_for) = account.labels.get(CREATED_FOR_LABEL) else {
            continue;
        };
        if created_for == cluster && own.record.is_none() {
            own.record = ReleaseRecord::from_annotations(&account.annotations);
            own.record_holder = Some(account.uid.clone());
        }
        if created_for == cluster || Some(&*account.uid) == uid {
            let resource = Resource::cloud_account(&account.name, Some(account.uid));
            own.resources.push(resource);
        }
    }
    Ok(own)
}

/// Deletes the cloud accounts that no other cluster uses. Returns those whose deletion has failed.
pub(super) async fn delete_unused_cloud_accounts(
    context: &Context,
    accounts: &OwnAccounts,
    permit: Permit,
    report: &Reporter,
) -> Vec<Leftover> {
    let mut leftovers = Vec::new();
    for account in &accounts.resources {
        let has_record = account.uid == accounts.record_holder;
        let deleted = delete_unused_cloud_account(context, account, has_record, permit, report);
        leftovers.extend(deleted.await);
    }
    leftovers
}

async fn delete_unused_cloud_account(
    context: &Context,
    account: &Resource,
    has_record: bool,
    permit: Permit,
    report: &Reporter,
) -> Option<Leftover> {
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
            // A record that stays is harmless, because it names the deleted cluster's UID.
            if has_record {
                drop(Box::pin(permit.record_on_account(&context.palette, uid, None)).await);
            }
        }
        Err(error) => {
            report.report_poll_failure(&error);
            return Some(Leftover::new(account.clone(), error.message().to_owned()));
        }
    }

    None
}
