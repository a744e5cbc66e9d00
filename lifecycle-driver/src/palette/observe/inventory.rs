//! The Palette resources that a document refers to: gateways, cloud accounts, profiles and backup locations.

use lifecycle_core::Code;
use lifecycle_core::spec::{BackupPolicy, ClusterDocument};
use palette_client::{Client, CloudAccount, CloudAccountFilter, Gateway, User};
use sdk_transport::Error;

use super::cluster::{ClusterMatch, find_cluster};
use super::profiles::resolve_profiles;
use crate::guarded_requests::read_path;
use crate::inventory::MaasInventory;
use crate::inventory::cache::MachineListCache;
use crate::palette::context::Context;
use crate::palette::optional_routes::is_route_unavailable;
use crate::palette::store::cluster::string_or_empty;
use crate::palette::store::profiles::ObservedProfiles;
use crate::problem::{Problem, did_you_mean_hint};

/// The Palette resources for one document. Each has its own result, so one failure does not hide the others.
#[derive(Debug)]
pub(crate) struct PaletteInventory {
    pub(crate) user: User,
    pub(crate) gateways: Result<Vec<Gateway>, Error>,
    pub(crate) accounts: Result<Vec<CloudAccount>, Error>,
    pub(crate) profiles: Result<ObservedProfiles, Error>,
    /// Whether the document's gateway is not running yet, but an earlier document of the set installs it.
    pub(crate) is_gateway_planned: bool,
    /// Empty if the document has no backup policy.
    pub(crate) locations: Result<Vec<BackupLocation>, Error>,
    /// The existing cluster with the document's name.
    pub(crate) cluster: Result<Option<ClusterMatch>, Error>,
}

pub(crate) fn format_palette_user(user: &User) -> String {
    match user.org_name.as_str() {
        "" => format!("valid for user {}", user.user_uid),
        org => format!("valid for user {} in organization {org}", user.user_uid),
    }
}

#[derive(Clone, Debug)]
pub(crate) struct BackupLocation {
    pub(crate) uid: String,
    pub(crate) name: String,
    /// The storage type, such as `s3` or `minio`.
    pub(crate) kind: String,
}

impl PaletteInventory {
    /// Fails only if Palette is unreachable or rejects the API key. Other errors are stored in their fields.
    pub(crate) async fn fetch(
        context: &Context,
        document: &ClusterDocument,
    ) -> Result<Self, Error> {
        let palette = &context.palette;
        let user = palette.whoami().await?;
        let (mut gateways, accounts, profiles, locations, cluster) = tokio::join!(
            list_gateways(palette),
            list_cloud_accounts(palette),
            Box::pin(resolve_profiles(context, document, Vec::new(), None)),
            list_backup_locations(palette, document),
            check_name_is_free(palette, &document.name),
        );

        let listed = gateways.as_mut().ok();
        let is_gateway_planned =
            listed.is_some_and(|gateways| add_planned_gateway(context, document, gateways));
        Ok(Self {
            user,
            is_gateway_planned,
            gateways,
            accounts,
            profiles,
            locations,
            cluster,
        })
    }

    pub(crate) fn find_gateway(&self, name: &str) -> Option<&Gateway> {
        let mut gateways = self.gateways.iter().flatten();
        gateways.find(|gateway| gateway.metadata.name == name)
    }

    pub(crate) fn find_backup_location(&self, name: &str) -> Option<&BackupLocation> {
        let mut locations = self.locations.iter().flatten();
        locations.find(|location| location.name == name)
    }

    pub(crate) fn find_cloud_account(&self, name: &str) -> Option<&CloudAccount> {
        let mut accounts = self.accounts.iter().flatten();
        accounts.find(|account| account.metadata.name == name)
    }
}

async fn check_name_is_free(palette: &Client, name: &str) -> Result<Option<ClusterMatch>, Error> {
    let found = find_cluster(palette, name).await?;
    if found.is_none() {
        match palette.clusters().validate_name(name).await {
            // The create request checks the name too.
            Err(error) if is_route_unavailable(&error) => {}
            validated => validated?,
        }
    }
    Ok(found)
}

pub(crate) async fn list_gateways(palette: &Client) -> Result<Vec<Gateway>, Error> {
    palette.gateways().list().await?.complete()
}

/// Makes the document's gateway a running one if an earlier document installs it. Returns whether that was needed.
pub(crate) fn add_planned_gateway(
    context: &Context,
    document: &ClusterDocument,
    gateways: &mut Vec<Gateway>,
) -> bool {
    let name = document
        .cloud_account
        .as_ref()
        .map(|account| &account.gateway);
    let Some(name) = name.filter(|name| context.forecast.has_gateway(name)) else {
        return false;
    };
    let index = gateways
        .iter()
        .position(|gateway| gateway.metadata.name == *name);
    if index.is_some_and(|index| gateways[index].is_running()) {
        return false;
    }

    let mut planned = index
        .map(|index| gateways.remove(index))
        .unwrap_or_default();
    planned.metadata.name.clone_from(name);
    let status = &mut planned.status;
    status.state = "Running".to_owned();
    status.is_active = true;
    status.is_ready = true;
    gateways.push(planned);
    true
}

pub(crate) async fn list_cloud_accounts(palette: &Client) -> Result<Vec<CloudAccount>, Error> {
    let filter = CloudAccountFilter::default();
    let accounts = palette.cloud_accounts().list(&filter);
    accounts.collect_all().await?.complete()
}

/// Uses a raw request, because the client has no typed call for backup locations.
pub(crate) async fn list_backup_locations(
    palette: &Client,
    document: &ClusterDocument,
) -> Result<Vec<BackupLocation>, Error> {
    if document.features.backup_policy.is_none() {
        return Ok(Vec::new());
    }
    let response = read_path(palette, "/v1/users/assets/locations").await?;
    let items = response["items"].as_array().cloned().unwrap_or_default();
    let locations = items.iter().map(|item| BackupLocation {
        uid: string_or_empty(&item["metadata"]["uid"]),
        name: string_or_empty(&item["metadata"]["name"]),
        kind: string_or_empty(&item["spec"]["type"]),
    });
    Ok(locations.collect())
}

pub(crate) fn unknown_backup_location(policy: &BackupPolicy, known: &[BackupLocation]) -> Problem {
    let message = format!("backup location \"{}\" not found", policy.location);
    let known = known.iter().map(|location| location.name.as_str());
    Problem::new(Code::NotFound, "/features/backup_policy/location", message)
        .hint(did_you_mean_hint(&policy.location, known))
}

/// Returns `None` if MAAS is unknown.
pub(crate) async fn fetch_maas_inventory(
    context: &Context,
    document: &ClusterDocument,
) -> Result<Option<MaasInventory>, Error> {
    fetch_maas_inventory_with(context, document, &context.machine_cache).await
}

pub(crate) async fn fetch_maas_inventory_with(
    context: &Context,
    document: &ClusterDocument,
    cache: &MachineListCache,
) -> Result<Option<MaasInventory>, Error> {
    let fetch = |maas| MaasInventory::fetch_cached(maas, document, cache, &context.forecast);
    context.maas.read(fetch).await
}
