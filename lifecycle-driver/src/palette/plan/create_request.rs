//! The request that creates a cluster, and its validation by Palette.

use std::collections::BTreeSet;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::ignored_fields::ignored_cluster_values;
use palette_client::{ClusterOptions, NodePoolOptions};

use super::omitted::complete_document;
use super::profiles::omitted::named_settings;
use super::profiles::requests::add_profiles_to_request;
use super::sections::cluster_settings::{add_metadata_to_request, add_ssh_and_ntp_to_request};
use super::sections::namespaces::add_namespaces_to_request;
use super::sections::role_bindings::{add_role_bindings_to_request, named_grants};
use super::sections::schedules::add_schedules_to_request;
use super::validation::Validation;
use crate::Problem;
use crate::palette::context::Context;
use crate::palette::observe::inventory::PaletteInventory;
use crate::palette::store::managed_settings::{MANAGED_ANNOTATION, ManagedSettings};
use crate::palette::store::node_pool_spec::pools_from_document;
use crate::palette::store::ownership::Ownership;
use crate::palette::store::packs::published_packs;
use crate::palette::store::profiles::ObservedProfiles;

/// Stands for a cloud account that `apply` has yet to create. The request must name one.
const PLANNED_ACCOUNT_UID: &str = "000000000000000000000000";

/// Returns the names with which the record of a new cluster or gateway starts.
pub(crate) fn names_of_new_cluster(
    document: &ClusterDocument,
    profiles: Option<&ObservedProfiles>,
) -> BTreeSet<String> {
    let mut names = complete_document(document, None, &Ownership::default())
        .omissions
        .named;
    let profiles = profiles.into_iter().flat_map(|profiles| &profiles.resolved);
    names.extend(profiles.flat_map(|resolved| named_settings(resolved).named));
    names.extend(named_grants(document));
    // Only a saved plan of release 0.1.0 creates a cluster with such values.
    names.extend(
        ignored_cluster_values(document, ManagedBy::Palette)
            .into_iter()
            .map(|value| value.id),
    );
    names
}

/// Builds the create request. `inventory` maps the names in the document to Palette UIDs.
pub(crate) fn cluster_create_options(
    document: &ClusterDocument,
    account_uid: &str,
    inventory: &PaletteInventory,
    ownership: &Ownership,
) -> ClusterOptions {
    let names = names_of_new_cluster(document, inventory.profiles.as_ref().ok());
    let document = &complete_document(document, None, ownership).document;
    let pools = pools_from_document(document).into_iter();
    let options = ClusterOptions::new(&document.name, account_uid, &document.domain)
        .node_pools(pools.map(|pool| pool.to_palette_request(NodePoolOptions::default())));
    let options = add_ssh_and_ntp_to_request(document, add_metadata_to_request(document, options));
    let backups = document.features.backup_policy.as_ref();
    let location = backups.and_then(|policy| inventory.find_backup_location(&policy.location));
    let mut options = add_schedules_to_request(document, location, options);
    options.timezone.clone_from(&document.time_zone);
    add_namespaces_to_request(document, &mut options);
    add_role_bindings_to_request(document, &mut options);
    options.annotations.insert(
        MANAGED_ANNOTATION.to_owned(),
        ManagedSettings::new(names).to_json(),
    );
    if let Ok(profiles) = &inventory.profiles {
        add_profiles_to_request(profiles, &mut options);
    }
    options
}

/// Asks Palette to check pack dependencies and minimum resources, which the create request does not check.
pub(crate) async fn validate_new_cluster(
    context: &Context,
    document: &ClusterDocument,
    account_uid: Option<&str>,
    inventory: &PaletteInventory,
) -> Vec<Problem> {
    let profiles: Vec<_> = inventory
        .profiles
        .iter()
        .flat_map(|profiles| &profiles.resolved)
        .collect();
    // Palette does not know a planned profile. `apply` checks the cluster again after it has published the profile.
    if profiles
        .iter()
        .any(|resolved| resolved.is_planned || resolved.lacks_secret())
    {
        return Vec::new();
    }

    let request = cluster_create_options(
        document,
        account_uid.unwrap_or(PLANNED_ACCOUNT_UID),
        inventory,
        &Ownership::new(None, &context.limits),
    );
    let response = context.palette.clusters().validate(&request).await;
    let lacks_account = |error: &sdk_transport::Error| {
        error.message().contains(PLANNED_ACCOUNT_UID)
            || error.message().to_lowercase().contains("account")
    };
    if account_uid.is_none() && response.as_ref().is_err_and(lacks_account) {
        return Vec::new();
    }

    let texts = request
        .profiles
        .iter()
        .flat_map(|profile| &profile.packs)
        .flat_map(|pack| &pack.values);
    let variables = request
        .profiles
        .iter()
        .flat_map(|profile| &profile.variables)
        .filter_map(|variable| variable.value.clone());
    Validation::new(context, "the cluster", texts, variables.collect()).problems(response, |name| {
        let profile = profiles.iter().find(|resolved| {
            published_packs(&resolved.profile)
                .iter()
                .any(|pack| pack.name == name)
        });
        let pool = document.workers.iter().position(|pool| pool.name == name);
        profile
            .map(|resolved| resolved.entry.path.clone())
            .or(pool.map(|index| format!("/workers/{index}")))
    })
}
