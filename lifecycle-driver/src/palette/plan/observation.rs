//! Reads what the plan of an update needs from Palette and MAAS, and compares the settings with the document.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Machine, Subnet};
use palette_client::RepaveReason;
use sdk_transport::Error;

use super::diff::{ChangeSet, DiffSources};
use super::maintenance::read_maintenance;
use super::omitted::complete_document;
use super::placement::changes_placement;
use super::profiles::compare::ProfileComparison;
use super::profiles::requests::check_repave;
use super::sections::compute_changes;
use super::sections::node_pools::keep_current_autoscaled_sizes;
use crate::inventory::MaasInventory;
use crate::inventory::guests::Guests;
use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_repave_reasons;
use crate::palette::observe::inventory::{fetch_maas_inventory, fetch_maas_inventory_with};
use crate::palette::observe::placement::KnownPlacements;
use crate::palette::observe::settings::{ObservedSettings, observe_settings};
use crate::palette::observe::watch::poll_status_once;
use crate::palette::optional_routes::not_reported;
use crate::palette::store::gateway_cluster::is_gateway_cluster;
use crate::palette::store::profiles::CLUSTER_PROFILE;
use crate::plan::digest::DigestKey;
use crate::preflight::resources::check_image;
use crate::reconcile::on_heap;
use crate::status::{count, pools_by_system_id};
use crate::{Problem, Status};

/// The data from MAAS and Palette about an existing cluster and the resources that its document names.
#[derive(Clone)]
pub(super) struct ObservedCluster {
    pub(super) digest_key: Option<DigestKey>,
    pub(super) settings: ObservedSettings,
    pub(super) region: ObservedRegion,
    /// Present only if the document changes the zones or the resource pool of a pool.
    pub(super) placements: Option<KnownPlacements>,
    pub(super) status: Status,
    pub(super) repave_reasons: Vec<RepaveReason>,
    pub(super) in_maintenance: Option<BTreeSet<String>>,
}

/// Empty if MAAS is unknown.
#[derive(Clone, Default)]
pub(super) struct ObservedRegion {
    pub(super) machines: Vec<Machine>,
    pub(super) tagged: Vec<Machine>,
    pub(super) has_hidden_reservations: bool,
    /// An error for each architecture for which MAAS lacks the document's `image`.
    pub(super) missing_image: Vec<Problem>,
    pub(super) subnets: Vec<Subnet>,
    pub(super) guests: Guests,
}

/// Returns whether Palette's settings match the document. Unlike a plan, this reads nothing from MAAS.
pub(crate) async fn settings_match(
    context: &Context,
    document: &ClusterDocument,
    uid: &str,
    status: &Status,
) -> Result<bool, Error> {
    let mut settings = Box::pin(observe_settings(&context.reading_once(), document, uid)).await?;
    settings.stored.count_autoscaled_nodes(status);
    let (_, changes) = compare_settings(&settings, status, document);
    Ok(changes.steps.is_empty() && !changes.problems.iter().any(Problem::is_error))
}

/// Returns the document with what the cluster keeps and with its profile resolved, and the changes that lead to it.
pub(super) fn compare_settings(
    settings: &ObservedSettings,
    status: &Status,
    document: &ClusterDocument,
) -> (ClusterDocument, ChangeSet) {
    let ObservedSettings {
        stored,
        ownership,
        details,
        profiles,
        gateways,
        locations,
    } = settings;
    let completed = complete_document(document, Some((stored, details)), ownership);
    let (mut scaled, size_warnings) = keep_current_autoscaled_sizes(&completed.document, stored);
    if let Some(resolved) = profiles.at(CLUSTER_PROFILE) {
        scaled.cluster_profile = Some(resolved.entry.desired.clone());
    }

    let sources = DiffSources {
        stored,
        ownership,
        details,
        gateways,
        profiles,
        locations,
        status,
    };
    let mut changes = compute_changes(&sources, document, &scaled);
    changes.omissions.extend(completed.omissions);
    changes.problems.extend(completed.problems);
    changes.problems.extend(profiles.missing.iter().cloned());
    changes.problems.extend(size_warnings);
    let mut accounts = document.cloud_account.iter();
    if accounts.any(|account| account.maas_url.is_some()) && details.account_url.is_none() {
        let message = "cannot read the cloud account, so `maas_url` is not compared";
        let warning = not_reported(message, "compare it in the Palette UI");
        changes
            .problems
            .push(warning.with_path("/cloud_account/maas_url"));
    }
    (scaled, changes)
}

pub(super) async fn observe_cluster(
    context: &Context,
    document: &ClusterDocument,
    uid: &str,
    polled: Option<Status>,
) -> Result<ObservedCluster, Error> {
    let context = &context.reading_once();
    let shared_cache = match &context.run_machine_cache {
        Some(cache) if context.machine_cache.is_unused().await => Some(cache),
        _ => None,
    };
    let cache = shared_cache.unwrap_or(&context.machine_cache);
    // In a set, the status decides which machines the plan needs.
    let is_in_set = context.forecast.is_enabled();
    let fetch_inventory = || async {
        if is_in_set {
            return Ok(None);
        }
        fetch_maas_inventory_with(context, document, cache).await
    };
    let (mut settings, mut maas, in_maintenance) = tokio::try_join!(
        on_heap(|| observe_settings(context, document, uid)),
        on_heap(fetch_inventory),
        on_heap(|| read_maintenance(context)),
    )?;
    let ObservedSettings {
        stored, profiles, ..
    } = &mut settings;

    let status = match polled {
        Some(status) => status,
        None => on_heap(|| poll_status_once(context, &document.name, stored)).await?,
    };
    stored.count_autoscaled_nodes(&status);
    let repave_reasons = if status.repave_pending {
        fetch_repave_reasons(context, uid).await?
    } else {
        Vec::new()
    };

    // The answer does not cover a pending repave, or a cluster that a template manages.
    if !status.repave_pending
        && stored.template_uid.is_none()
        && let Some(index) = profiles
            .resolved
            .iter()
            .position(|resolved| !resolved.entry.is_addon())
        && ProfileComparison::new(&profiles.resolved[index])
            .update
            .needs_profile_request
    {
        profiles.resolved[index].is_repave_required =
            match Box::pin(check_repave(&context.palette, uid, profiles)).await {
                Err(error) if error.is_retryable() => return Err(error),
                // Validation explains a rejected profile better.
                answer => answer.unwrap_or(None),
            };
    }

    // Every write follows a list of the operation's own.
    let has_changes = || {
        !compare_settings(&settings, &status, document)
            .1
            .steps
            .is_empty()
    };
    if is_in_set {
        let mut context = Box::new(context.clone());
        if is_at_rest(&settings, &status) && !has_changes() {
            let own = status.machines.iter().map(|it| it.system_id.clone());
            context.forecast = context.forecast.limited_to(own.collect());
        }
        maas = on_heap(|| fetch_maas_inventory(&context, document)).await?;
    } else if shared_cache.is_some() && (status.repave_pending || has_changes()) {
        maas = Box::pin(fetch_maas_inventory(context, document)).await?;
    }

    let stored = &settings.stored;
    let placements = match &maas {
        _ if !changes_placement(document, stored, &status) => None,
        Some(inventory) => Some(KnownPlacements::from_inventory(inventory)),
        None => Some(
            Box::pin(KnownPlacements::read_through_account(
                context,
                &stored.account.uid,
            ))
            .await,
        ),
    };

    let region = match context.maas.client().zip(maas) {
        Some((client, inventory)) => observe_region(client, inventory, document, &status).await?,
        None => ObservedRegion::default(),
    };

    // A gateway's document has no secrets, and its installation uses no key.
    let digest_key = if is_gateway_cluster(document) {
        None
    } else {
        context.digest_key().await?
    };

    Ok(ObservedCluster {
        digest_key,
        settings,
        region,
        placements,
        status,
        repave_reasons,
        in_maintenance,
    })
}

/// Returns whether Palette has nothing to do that could take a free machine.
fn is_at_rest(settings: &ObservedSettings, status: &Status) -> bool {
    let mut pools = settings.stored.pools.iter();
    status.is_running_and_healthy()
        && !status.repave_pending
        && status.remaining.is_empty()
        && status
            .nodes
            .iter()
            .all(|node| node.ready && !node.is_deleting())
        && pools.all(|pool| count(status.pool(&pool.name)) == pool.size)
}

async fn observe_region(
    maas: &maas_client::Client,
    mut inventory: MaasInventory,
    document: &ClusterDocument,
    status: &Status,
) -> Result<ObservedRegion, Error> {
    inventory.exclude_replaced_vm_hosts(&document.plan(), &pools_by_system_id(&status.nodes));
    let machines = status.unreleased_machines();
    let system_ids = machines.map(|machine| &*machine.system_id).collect();
    let guests = Guests::list_with_inventory(maas, &inventory, &system_ids).await?;
    Ok(ObservedRegion {
        guests: guests
            .with_hidden_nodes(maas, &status.unknown_machines)
            .await?,
        has_hidden_reservations: inventory.has_hidden_reservations,
        missing_image: check_image(document, &inventory).problems,
        machines: inventory.machines?,
        tagged: inventory.tagged,
        subnets: inventory.subnets?,
    })
}
