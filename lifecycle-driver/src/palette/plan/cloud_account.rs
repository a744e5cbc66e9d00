//! Decides whether a cluster can use its document's cloud account.

use lifecycle_core::Code;
use lifecycle_core::spec::{CloudAccount as AccountDocument, ClusterDocument};
use palette_client::{CloudAccount, Gateway, MaasCredentials, Reference};
use sdk_transport::{Error, ErrorKind};

use crate::Problem;
use crate::palette::context::{Context, is_same_url};
use crate::palette::observe::account_key::{check_account_key, untested_key_warning};
use crate::palette::observe::inventory::PaletteInventory;
use crate::palette::observe::machine_claims::list_local_nodes;
use crate::palette::optional_routes::is_route_unavailable;
use crate::palette::store::cluster::build_warning;
use crate::preflight::{Check, CheckName};

const NAME: CheckName = CheckName::CloudAccount;
const NAME_PATH: &str = "/cloud_account/name";

/// Returns the URL and the API key for a new account.
pub(crate) fn new_account_credentials(
    context: &Context,
    desired: &AccountDocument,
) -> Result<MaasCredentials, Error> {
    context.maas_credentials(desired.maas_url.as_ref())
}

/// An existing account must belong to the gateway and to this MAAS region. The gateway tests the account's key.
pub(crate) async fn check_cloud_account(
    context: &Context,
    document: &ClusterDocument,
    inventory: &PaletteInventory,
) -> Check {
    let Some(desired) = &document.cloud_account else {
        return Check::skipped(NAME, "not set in the document");
    };
    if let Err(error) = &inventory.accounts {
        return Check::from_error(NAME, "cannot be read", error);
    }
    let Some(gateway) = inventory.find_gateway(&desired.gateway) else {
        return Check::skipped(NAME, "requires an existing gateway");
    };

    let can_test_key = gateway.is_running() && !inventory.is_gateway_planned;
    let Some(account) = inventory.find_cloud_account(&desired.name) else {
        if !can_test_key {
            return Check::skipped(NAME, "requires a running gateway");
        }
        return check_new_account(context, desired, gateway).await;
    };

    let gateways = inventory.gateways.as_deref().unwrap_or_default();
    if let Some(problem) = find_mismatch(context, desired, account, gateway, gateways).await {
        return Check::failed(NAME, "name already in use", problem);
    }

    let mut problem = None;
    // The plan of an existing cluster tests the key.
    if can_test_key && matches!(inventory.cluster, Ok(None)) {
        let mut reference = Reference::default();
        reference.uid.clone_from(&account.metadata.uid);
        reference.name.clone_from(&account.metadata.name);
        problem = check_account_key(context, &reference).await;
    }
    let problem = problem.map(|problem| context.overridable(problem));
    let summary = format!("{} exists and will be reused", desired.name);
    Check::new(NAME, summary, problem.into_iter().collect())
}

async fn check_new_account(
    context: &Context,
    desired: &AccountDocument,
    gateway: &Gateway,
) -> Check {
    let credentials = match new_account_credentials(context, desired) {
        Ok(credentials) => credentials,
        Err(error) => return Check::from_error(NAME, "cannot be created", &error),
    };

    let name = &desired.name;
    let handle = context.palette.gateway(&gateway.metadata.uid);
    let (summary, problem) = match handle.validate_account(&credentials).await {
        Ok(()) => (
            format!("{name} will be created; the gateway can connect to MAAS"),
            None,
        ),
        Err(error) if is_route_unavailable(&error) => (
            format!("{name} will be created"),
            Some(untested_key_warning(name, &error)),
        ),
        Err(error) if error.kind() == ErrorKind::BadRequest => {
            let problem = Problem::from_error(&error).with_path("/cloud_account").hint(
                "check the MAAS API key, and set `cloud_account.maas_url` if the gateway reaches MAAS by another URL",
            );
            (
                "the gateway cannot connect to MAAS".to_owned(),
                Some(context.overridable(problem)),
            )
        }
        Err(error) => return Check::from_error(NAME, "the gateway cannot connect to MAAS", &error),
    };

    let unshared = warn_if_tenant_account_not_shared(context, name).await;
    Check::new(NAME, summary, problem.into_iter().chain(unshared).collect())
}

async fn warn_if_tenant_account_not_shared(context: &Context, name: &str) -> Option<Problem> {
    let accounts = context.palette.tenant().cloud_accounts();
    // There is no warning if the API key cannot read the tenant's accounts.
    accounts.find(name).await.ok()?;
    let message = format!(
        "tenant cloud account \"{name}\" is not shared with projects, so a second one will be created"
    );
    let hint = "share the tenant's account in the Palette UI, or change `cloud_account.name`";
    Some(build_warning(Code::NameTaken, NAME_PATH, message, hint))
}

/// Returns why a cluster must not use this account. `gateways` are all gateways.
pub(crate) async fn find_mismatch(
    context: &Context,
    desired: &AccountDocument,
    account: &CloudAccount,
    gateway: &Gateway,
    gateways: &[Gateway],
) -> Option<Problem> {
    let differs = |field: &str, actual: &str, hint: &str| {
        let name = &desired.name;
        let message = format!("cloud account \"{name}\" already exists with a different {field}");
        let problem = Problem::new(Code::NameTaken, NAME_PATH, message);
        Some(
            problem
                .with_evidence(&format!("existing {field}"), actual)
                .hint(hint),
        )
    };
    let rename = "change `cloud_account.name` to create a separate account";

    let is_gateways_own = gateway.spec.cloud_account_uid == account.metadata.uid;
    if !is_gateways_own && account.gateway_uid() != Some(&gateway.metadata.uid) {
        let is_gone = |uid| gateways.iter().all(|known| known.metadata.uid != uid);
        let hint = if account.gateway_uid().is_some_and(is_gone) {
            "the account's gateway was not found: delete the account, or change `cloud_account.name`"
        } else {
            rename
        };
        return differs("gateway", account.gateway_uid().unwrap_or("none"), hint);
    }

    let actual = &account.spec.api_endpoint;
    if let Some(url) = &desired.maas_url {
        let hint = format!("correct `cloud_account.maas_url`, or {rename}");
        return differs("MAAS URL", actual, &hint).filter(|_| !is_same_url(actual, url));
    }

    // Without MAAS, there is no region that the account could differ from.
    let region_url = context.maas.client()?.base_url().as_str();
    let own_url = match &context.account {
        Some((Some(endpoint), _)) => endpoint,
        _ => region_url,
    };
    if is_same_url(actual, own_url) || Box::pin(is_gateways_region(context, account, gateway)).await
    {
        return None;
    }
    let hint = format!(
        "if that URL is of this MAAS region, write it in `cloud_account.maas_url`; otherwise, {rename}"
    );
    differs("MAAS URL", actual, &hint)
}

/// Returns whether the account has the URL of the MAAS that runs the gateway, and the gateway's machines are in the
/// driver's region. Anything that cannot be read counts as no.
async fn is_gateways_region(context: &Context, account: &CloudAccount, gateway: &Gateway) -> bool {
    let tenant = context.palette.tenant();
    let own_uid = &gateway.spec.cloud_account_uid;
    // One gateway can serve several regions.
    if *own_uid != account.metadata.uid {
        let own = tenant.cloud_account(own_uid).get().await;
        if !own.is_ok_and(|own| is_same_url(&own.spec.api_endpoint, &account.spec.api_endpoint)) {
            return false;
        }
    }

    let cluster_uid = &gateway.spec.spectro_cluster_uid;
    list_local_nodes(context, &tenant, cluster_uid)
        .await
        .is_ok()
        && context.local_clusters.contains(cluster_uid)
}
