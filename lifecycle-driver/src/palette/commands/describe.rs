//! Read-only queries about an existing cluster: its document, status and kubeconfig.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ignored_fields::ignored_cluster_values;
use lifecycle_core::spec::{ClusterDocument, Features};
use palette_client::{ClusterProfileTemplate, Kubeconfig, MASK, NodePool};
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use super::expressible::without_invalid_settings;

use crate::document::masked_secrets::{mask, warn_of_masks};
use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::collections::{fetch_namespaces, fetch_role_bindings};
use crate::palette::observe::inventory::list_gateways;
use crate::palette::observe::profile_export::{Overrides, export_profiles, omitted_manifests};
use crate::palette::observe::profiles::fetch_attached_profiles;
use crate::palette::observe::project::find_cluster_or_fail;
use crate::palette::observe::settings::fetch_cluster_details;
use crate::palette::observe::watch::poll_status_once;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::plan::diff::DiffSources;
use crate::palette::plan::sections::cluster_settings::read_pod_and_service_cidrs;
use crate::palette::plan::sections::current_cluster_as_document;
use crate::palette::plan::sections::namespaces::export_namespaces;
use crate::palette::plan::sections::role_bindings::export_role_bindings;
use crate::palette::store::cluster::{ClusterState, StoredCluster};
use crate::palette::store::node_pool_spec::build_skeleton_pool;
use crate::palette::store::node_pool_spec::settings_without_field;
use crate::palette::store::ownership::Ownership;
use crate::palette::store::profiles::ObservedProfiles;
use crate::plan::overrides::{HEALTH_CHECK_OVERRIDE, KUBEADM_OVERRIDE, is_override_path};
use crate::{Problem, Status};

pub(crate) async fn export_document(
    context: &Context,
    name: &str,
    overrides: Overrides,
) -> Result<ClusterDocument, Error> {
    let (scoped, found) = find_cluster_or_fail(context, name).await?;
    let uid = found.uid;
    let (stored, mut details, gateways) = tokio::try_join!(
        fetch_cluster(&scoped, &uid),
        fetch_cluster_details(&scoped.palette, &uid),
        list_gateways(&scoped.palette),
    )?;
    details.unreadable.extend(stored.unknown_account_fields());
    if let Some(problem) = details.unreadable.first() {
        return Err(unreadable_field_error(name, problem));
    }

    let status = poll_status_once(&scoped, name, &stored).await?;
    let attached = stored.infra_profile();
    let sources = DiffSources {
        stored: &stored,
        details: &details,
        ownership: &Ownership::default(),
        gateways: &gateways,
        profiles: &ObservedProfiles::default(),
        locations: &[],
        status: &status,
    };

    let mut document =
        current_cluster_as_document(&sources, &build_skeleton_document(&stored, attached)?);
    document.description = document.description.filter(|text| !text.is_empty());
    document.network = read_pod_and_service_cidrs(&stored);

    let profiles = fetch_attached_profiles(&scoped.palette, &stored, &details).await?;
    let mut warnings = export_profiles(&profiles, overrides, &mut document);
    warnings.extend(Box::pin(export_cluster_settings(&scoped, &stored, &mut document)).await?);
    for profile in &profiles {
        warnings.extend(Box::pin(omitted_manifests(&scoped.palette, profile)).await?);
    }
    if !context.shows_secrets {
        hide_secrets(&mut document, &stored)?;
    }
    for warning in [warnings, omitted_settings(&stored, context.clock.now())].concat() {
        warn(&warning);
    }

    Ok(without_invalid_settings(json!(document))?)
}

fn hide_secrets(document: &mut ClusterDocument, stored: &StoredCluster) -> Result<(), Error> {
    // A mask keeps the override managed. Its omission would remove it.
    let is_managed = |pool: &str, field: &str| {
        let mut records = stored.managed.iter();
        records.any(|record| record.contains(&format!("pools/{pool}/{field}")))
    };
    hide_overrides(document, "may have a credential", |pool, field, text| {
        let looks_secret = !pack_values::split_credentials(text).1.is_empty()
            || pack_values::has_secret_argument(text)
            || !matches!(mask(&mut text.to_owned()), Ok(false));
        looks_secret.then(|| is_managed(pool, field).then(|| MASK.to_owned()))
    });

    let mut has_masks = false;
    if let Some(profile) = &mut document.cluster_profile {
        has_masks |= mask(&mut profile.packs)? | mask(&mut profile.variables)?;
    }
    for profile in &mut document.addon_profiles {
        has_masks |= mask(&mut profile.packs)? | mask(&mut profile.variables)?;
    }
    if has_masks {
        warn_of_masks();
    }
    Ok(())
}

/// Adds the settings that Palette keeps if a document omits them. Returns warnings about unreadable ones, which are
/// harmless, because applying a document without these fields changes nothing.
async fn export_cluster_settings(
    context: &Context,
    stored: &StoredCluster,
    document: &mut ClusterDocument,
) -> Result<Vec<String>, Error> {
    document.time_zone = Some(stored.settings.timezone.clone()).filter(|zone| !zone.is_empty());
    document.pause_agent_upgrades = stored.are_agent_upgrades_paused.then_some(true);

    let mut warnings = Vec::new();
    let unreadable =
        |field: &str| format!("the document omits `{field}`, which Palette does not return");
    match none_if_unavailable(fetch_namespaces(&context.palette, stored).await)? {
        Some(namespaces) => document.namespaces = export_namespaces(&namespaces, stored),
        None => warnings.push(unreadable("namespaces")),
    }
    match none_if_unavailable(fetch_role_bindings(&context.palette, stored).await)? {
        Some(sets) => document.role_bindings = export_role_bindings(&sets, stored),
        None => warnings.push(unreadable("role_bindings")),
    }
    Ok(warnings)
}

pub(crate) async fn export_cluster_api_document(
    context: &Context,
    name: &str,
) -> Result<ClusterDocument, Error> {
    let maas = context.maas.require(
        "describe a cluster for Cluster API",
        "only MAAS knows the image of its machines",
    )?;
    let mut document = Box::pin(export_document(context, name, Overrides::Values)).await?;
    document.managed_by = ManagedBy::ClusterApi;
    for addon in std::mem::take(&mut document.addon_profiles) {
        warn(&format!(
            "the document omits add-on profile \"{}\"; list its manifests in `addons`",
            addon.name
        ));
    }

    remove_palette_settings(&mut document);
    hide_overrides(&mut document, "only Palette supports", |_, _, _| Some(None));

    let (scoped, found) = find_cluster_or_fail(context, name).await?;
    let stored = fetch_cluster(&scoped, &found.uid).await?;
    document.kubernetes_version = stored.kubernetes_version();

    let status = Box::pin(fetch_status(context, name)).await?;
    // The status also lists the unreleased machines of a removed pool.
    let mut machines = status.unreleased_machines();
    if let Some(deployed) = machines.find(|machine| stored.pool(&machine.pool).is_some()) {
        let machine = maas.machine(&deployed.system_id).get().await?;
        document.image = Some(match machine.distro_series {
            series if series.contains('/') => series,
            series => format!("{}/{series}", machine.osystem),
        });
    }

    Ok(document)
}

fn remove_palette_settings(document: &mut ClusterDocument) {
    let ignored = ignored_cluster_values(document, ManagedBy::ClusterApi);
    for value in ignored
        .iter()
        .filter(|value| !is_override_path(&value.pointer))
    {
        warn(&format!(
            "the document omits `{}`: {}",
            &value.pointer[1..],
            value.reason
        ));
    }

    document.features = Features::default();
    (document.namespaces, document.role_bindings) = (None, None);
    (document.pause_agent_upgrades, document.time_zone) = (None, None);
    document.control_plane.annotations = None;
    for pool in &mut document.workers {
        pool.annotations = None;
    }
}

/// `hide` gets the names of the pool and the field, and the text. For an override to hide, it returns the new value.
fn hide_overrides(
    document: &mut ClusterDocument,
    reason: &str,
    hide: impl Fn(&str, &str, &str) -> Option<Option<String>>,
) {
    let remove = |pool: &str, field: &str, text: &mut Option<String>| {
        if let Some(hidden) = text.as_ref().and_then(|text| hide(pool, field, text)) {
            let verb = if hidden.is_some() { "masks" } else { "omits" };
            warn(&format!(
                "the document {verb} `{field}` of pool \"{pool}\", which {reason}"
            ));
            *text = hidden;
        }
    };

    let pool = &mut document.control_plane;
    remove(
        &pool.name,
        HEALTH_CHECK_OVERRIDE,
        &mut pool.health_check_override,
    );
    for pool in &mut document.workers {
        remove(
            &pool.name,
            HEALTH_CHECK_OVERRIDE,
            &mut pool.health_check_override,
        );
        remove(&pool.name, KUBEADM_OVERRIDE, &mut pool.kubeadm_override);
    }
}

pub(crate) async fn fetch_status(context: &Context, name: &str) -> Result<Status, Error> {
    let (scoped, found) = find_cluster_or_fail(context, name).await?;
    let stored = fetch_cluster(&scoped, &found.uid).await?;
    poll_status_once(&scoped, name, &stored).await
}

pub(crate) async fn fetch_kubeconfig(context: &Context, name: &str) -> Result<Kubeconfig, Error> {
    let (scoped, found) = find_cluster_or_fail(context, name).await?;
    let kubeconfig = scoped.palette.cluster(&found.uid).admin_kubeconfig().await;
    kubeconfig.map_err(|error| match error.kind() {
        ErrorKind::NotFound if found.state() != ClusterState::Running => {
            let message = format!("cluster \"{name}\" has no kubeconfig yet");
            Error::new(ErrorKind::NotFound, message)
                .with_evidence("state", &found.state)
                .with_hint("try again when the cluster's API server is running")
        }
        _ => error,
    })
}

/// Returns warnings about the cluster's settings for which a document has no field.
fn omitted_settings(stored: &StoredCluster, now: jiff::Timestamp) -> Vec<String> {
    let settings = &stored.settings;
    let mut omitted = Vec::new();
    let is_set = |text: &Option<String>| text.as_ref().is_some_and(|text| !text.is_empty());
    let mut add = |owner: &str, fields: &[(bool, &str)]| {
        let names: Vec<_> = fields
            .iter()
            .filter(|(is_set, _)| *is_set)
            .map(|(_, name)| *name)
            .collect();
        if !names.is_empty() {
            omitted.push(format!(
                "the document omits these settings of {owner}: {}",
                names.join(", ")
            ));
        }
    };

    let host = settings.host_cluster.as_ref();
    let patch_time = settings
        .os_patch_config()
        .and_then(|config| config.once_after);
    add(
        "the cluster",
        &[
            (
                stored.template_uid.is_some(),
                "membership in a cluster template",
            ),
            (
                stored.has_deferred_profile_change,
                "a profile change that is not applied yet",
            ),
            (!settings.meta_attribute.is_empty(), "meta attribute"),
            (
                settings.update_worker_pools_in_parallel,
                "parallel pool updates",
            ),
            (stored.has_location, "location"),
            (
                host.is_some_and(|host| host.is_host_cluster),
                "host configuration",
            ),
            (
                patch_time.is_some_and(|time| time > now),
                "one-time OS patch",
            ),
            (
                !settings.control_plane_health_check_timeout.is_empty(),
                "control-plane health check timeout",
            ),
            (stored.config.static_ip, "static IP addresses"),
            (
                is_set(&stored.config.cluster_api_configuration),
                "Cluster API overrides",
            ),
        ],
    );

    for pool in &stored.pools {
        let names = settings_without_field(pool).into_iter();
        add(
            &format!("pool \"{}\"", pool.name),
            &Vec::from_iter(names.map(|name| (true, name))),
        );
    }

    omitted
}

fn build_skeleton_document(
    stored: &StoredCluster,
    attached: Option<&ClusterProfileTemplate>,
) -> Result<ClusterDocument, Error> {
    let (control_plane, workers): (Vec<&NodePool>, Vec<&NodePool>) =
        stored.pools.iter().partition(|pool| pool.is_control_plane);
    let pool = |pool: &&NodePool| build_skeleton_pool(pool);
    let fields = json!({
        "schema_version": 1, "name": stored.name, "domain": stored.config.domain,
        "cluster_profile": attached.map(|profile| json!({"uid": profile.uid})),
        "cloud_account": {"name": stored.account.name, "gateway": "gateway"},
        "control_plane": control_plane.first().map(pool), "workers": workers.iter().map(pool).collect::<Vec<_>>(), });
    Ok(without_invalid_settings(fields)?)
}

/// An incomplete document is an error, because applying it would remove the missing settings from the cluster.
fn unreadable_field_error(cluster: &str, problem: &Problem) -> Error {
    let field = problem.path.trim_start_matches('/').replace('/', ".");
    let message = format!("cannot read `{field}` of cluster \"{cluster}\" from Palette");
    let mut error = Error::refused(problem.code.clone(), message);
    for evidence in &problem.evidence {
        error = error.with_evidence(&evidence.label, &evidence.value);
    }
    error.with_hint("use a Palette API key that can read all of the cluster's settings")
}
