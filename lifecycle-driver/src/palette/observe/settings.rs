//! Reads the settings of a cluster that a document is compared with.

use lifecycle_core::spec::ClusterDocument;
use palette_client::{Client, Gateway};
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use super::cluster::{fetch_cluster, fetch_optional_cluster_field, fetch_profile_variables};
use super::collections::{
    fetch_namespaces, fetch_role_bindings, refers_to_namespaces, refers_to_role_bindings,
};
use super::inventory::{BackupLocation, add_planned_gateway, list_backup_locations, list_gateways};
use super::profiles::{fetch_attached_profiles, resolve_profiles};
use crate::Problem;
use crate::palette::context::Context;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::store::cluster::{ClusterDetails, Schedules, StoredCluster};
use crate::palette::store::gateway_cluster::is_gateway_cluster;
use crate::palette::store::ownership::Ownership;
use crate::palette::store::profiles::ObservedProfiles;
use crate::palette::store::schedules::{
    BACKUPS, SCANS, backup_policy_to_document, scan_policy_to_document,
};
use crate::reconcile::on_heap;

/// Reads a cluster, and selects the profiles that its document names.
pub(crate) async fn observe_profiles(
    context: &Context,
    document: &ClusterDocument,
    uid: &str,
) -> Result<(StoredCluster, ClusterDetails, ObservedProfiles), Error> {
    let palette = &context.palette;
    let (stored, mut details) = tokio::try_join!(
        on_heap(|| fetch_cluster(context, uid)),
        on_heap(|| fetch_cluster_details(palette, uid))
    )?;
    if is_gateway_cluster(document) {
        return Ok((stored, details, ObservedProfiles::default()));
    }

    details.unreadable.extend(stored.unknown_account_fields());
    let attached = on_heap(|| fetch_attached_profiles(palette, &stored, &details)).await?;
    let mut profiles =
        on_heap(|| resolve_profiles(context, document, attached, stored.managed.clone())).await?;
    for problem in &mut profiles.missing {
        // An update reports a missing profile with the client's error code.
        ErrorKind::NotFound.code().clone_into(&mut problem.code);
    }
    Ok((stored, details, profiles))
}

/// The settings that Palette stores for a cluster, and the objects that they refer to.
#[derive(Clone)]
pub(crate) struct ObservedSettings {
    pub(crate) stored: StoredCluster,
    pub(crate) ownership: Ownership,
    pub(crate) details: ClusterDetails,
    pub(crate) profiles: ObservedProfiles,
    pub(crate) gateways: Vec<Gateway>,
    pub(crate) locations: Vec<BackupLocation>,
}

pub(crate) async fn observe_settings(
    context: &Context,
    document: &ClusterDocument,
    uid: &str,
) -> Result<ObservedSettings, Error> {
    let ((stored, mut details, profiles), mut gateways) = tokio::try_join!(
        on_heap(|| observe_profiles(context, document, uid)),
        on_heap(|| list_gateways(&context.palette)),
    )?;
    // The schedules have just read this list, so the response is cached.
    let locations = on_heap(|| list_backup_locations(&context.palette, document)).await?;
    add_planned_gateway(context, document, &mut gateways);
    if !is_gateway_cluster(document) {
        Box::pin(read_collections(
            &context.palette,
            document,
            &stored,
            &mut details,
        ))
        .await?;
    }
    if document
        .cloud_account
        .iter()
        .any(|account| account.maas_url.is_some())
    {
        let account = Box::pin(context.palette.cloud_account(&stored.account.uid).get()).await;
        details.account_url =
            none_if_unavailable(account)?.map(|account| account.spec.api_endpoint);
    }

    Ok(ObservedSettings {
        ownership: Ownership::new(stored.managed.clone(), &context.limits),
        stored,
        details,
        profiles,
        gateways,
        locations,
    })
}

/// Reads the namespaces and role bindings. A collection that no document uses is only listed, so it may be unreadable.
async fn read_collections(
    palette: &Client,
    document: &ClusterDocument,
    stored: &StoredCluster,
    details: &mut ClusterDetails,
) -> Result<(), Error> {
    let is_recorded = |field: &str| {
        stored
            .managed
            .iter()
            .any(|record| record.may_have_prefix(field))
    };

    if document.namespaces.is_some() || is_recorded("namespaces") {
        details.namespaces = fetch_namespaces(palette, stored).await?;
    } else if refers_to_namespaces(stored) {
        details.namespaces =
            none_if_unavailable(fetch_namespaces(palette, stored).await)?.unwrap_or_default();
    }

    let has_granted_roles = stored
        .added_bindings
        .iter()
        .any(|record| !record.0.is_empty());
    if document.role_bindings.is_some() || is_recorded("role_bindings") || has_granted_roles {
        details.role_bindings = fetch_role_bindings(palette, stored).await?;
    } else if refers_to_role_bindings(stored) {
        details.role_bindings =
            none_if_unavailable(fetch_role_bindings(palette, stored).await)?.unwrap_or_default();
    }
    Ok(())
}

pub(crate) async fn fetch_cluster_details(
    palette: &Client,
    uid: &str,
) -> Result<ClusterDetails, Error> {
    let ((schedules, mut unreadable), variables) = tokio::try_join!(
        on_heap(|| fetch_schedules(palette, uid)),
        on_heap(|| fetch_profile_variables(palette, uid))
    )?;
    let variables = variables.map_err(|warning| unreadable.push(warning)).ok();
    Ok(ClusterDetails {
        schedules,
        variables,
        unreadable,
        ..ClusterDetails::default()
    })
}

pub(crate) async fn fetch_schedules(
    palette: &Client,
    uid: &str,
) -> Result<(Schedules, Vec<Problem>), Error> {
    let path = |part: &str| format!("/v1/spectroclusters/{uid}/features/{part}");
    let backup = path("backup");
    let scans = path("complianceScan");
    let (backup, scans, locations) = tokio::try_join!(
        fetch_optional_cluster_field(palette, BACKUPS, &backup),
        fetch_optional_cluster_field(palette, SCANS, &scans),
        fetch_optional_cluster_field(
            palette,
            "/features/backup_policy/location",
            "/v1/users/assets/locations"
        ),
    )?;

    let mut unreadable = Vec::new();
    let mut known = |response: Result<Value, Problem>| {
        response.unwrap_or_else(|problem| {
            unreadable.push(problem);
            Value::Null
        })
    };
    let backup = known(backup);
    let scans = known(scans);
    let locations = known(locations);

    let schedules = Schedules {
        backup_policy: backup_policy_to_document(&backup["spec"]["config"], &locations["items"]),
        scan_policy: scan_policy_to_document(&scans["spec"]["driverSpec"]),
    };
    Ok((schedules, unreadable))
}
