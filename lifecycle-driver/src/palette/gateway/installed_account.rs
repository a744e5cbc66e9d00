//! Compares the `maas` section of an installed gateway's document with its cloud account, which `apply` never changes.

use lifecycle_core::Code;
use lifecycle_core::spec::GatewayDocument;
use palette_client::{CloudAccount, Reference};
use sdk_transport::{ErrorKind, Suggestion, message};

use crate::Problem;
use crate::denied_reads::skipped_check_warning;
use crate::palette::context::{Context, is_same_url};
use crate::palette::observe::account_key::check_account_key;
use crate::palette::observe::project::select_project_for_new_cluster;

/// Returns a warning for each field that differs. An unreadable account gives none.
pub(super) async fn check_installed_account(
    context: &Context,
    document: &GatewayDocument,
    account_uid: &str,
) -> Vec<Problem> {
    let Some(desired) = &document.maas else {
        return Vec::new();
    };
    let account = match context
        .palette
        .tenant()
        .cloud_account(account_uid)
        .get()
        .await
    {
        Ok(account) => account,
        Err(error) => {
            let question = "whether the gateway's cloud account matches `maas`";
            return vec![skipped_check_warning(question, &error).with_path("/maas")];
        }
    };

    let subnets: Vec<String> = desired
        .preferred_subnets
        .iter()
        .map(ToString::to_string)
        .collect();
    let is_shared = Box::pin(is_shared(context, &account)).await;
    let fields = [
        (
            "url",
            !is_same_url(&account.spec.api_endpoint, &desired.url),
        ),
        (
            "preferred_subnets",
            account.spec.preferred_subnets != subnets,
        ),
        (
            "share_with_projects",
            is_shared.is_some_and(|is_shared| is_shared != desired.share_with_projects),
        ),
    ];

    let differing = fields.into_iter().filter(|(_, differs)| *differs);
    let warnings = differing.map(|(field, _)| {
        let message = format!("the gateway's cloud account has another `{field}`, and `apply` does not change the account");
        let update = Suggestion::call_on("gateway", "update_account").for_object("--help");
        Problem::new(Code::Unsupported, format!("/maas/{field}"), message)
            .hint(message!["revert the field, or update the account: see ", update])
            .into_warning()
    });
    warnings.collect()
}

/// Palette does not return the setting, but only a shared account is visible in a project.
pub(super) async fn is_shared(context: &Context, account: &CloudAccount) -> Option<bool> {
    let project = match context.palette.former_project() {
        Some(project) => project,
        None => select_project_for_new_cluster(context).await.ok()?.palette,
    };
    project.project_name_or_uid()?;

    match project.cloud_accounts().find(&account.metadata.name).await {
        Ok(found) => (found.metadata.uid == account.metadata.uid).then_some(true),
        Err(error) => (error.kind() == ErrorKind::NotFound).then_some(false),
    }
}

/// Returns a warning if MAAS rejects the key of the gateway's own account.
pub(super) async fn check_installed_key(
    context: &Context,
    name: &str,
    account_uid: &str,
) -> Option<Problem> {
    let mut account = Reference::default();
    account_uid.clone_into(&mut account.uid);
    name.clone_into(&mut account.name);
    let problem = check_account_key(&context.for_tenant(), &account).await?;
    Some(problem.with_path("/maas/api_key").into_warning())
}
