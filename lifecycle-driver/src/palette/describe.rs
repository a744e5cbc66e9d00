//! Read-only queries about an existing cluster: its document, status and kubeconfig.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{
    ClusterDocument, ClusterProfile as ProfileDocument, PackOverride, pack_values,
};
use palette_client::{ClusterProfile, ClusterProfileTemplate, Kubeconfig, NodePool};
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};

use super::context::Context;
use super::diff::DiffSources;
use super::inventory::{ProfileLookup, find_profile, list_gateways};
use super::project::find_cluster_or_fail;
use super::sections::cluster_settings::read_pod_and_service_cidrs;
use super::sections::node_pool_spec::build_skeleton_pool;
use super::sections::packs::{build_pack_override, published_packs};
use super::sections::schedules::schedules_to_document;
use super::sections::{current_cluster_as_document, fetch_cluster_details};
use super::stored_cluster::{ClusterDetails, ClusterState, StoredCluster, fetch_cluster};
use super::watch::poll_status_once;
use crate::document::cluster_of;
use crate::{Look, Problem};

pub(crate) async fn export_document(
    context: &Context,
    name: &str,
) -> Result<ClusterDocument, Error> {
    let (scoped, found) = find_cluster_or_fail(context, name).await?;
    let uid = found.uid;
    let (stored, details, gateways) = tokio::try_join!(
        fetch_cluster(&scoped, &uid),
        fetch_cluster_details(&scoped.palette, &uid),
        list_gateways(&scoped.palette),
    )?;
    if let Some(problem) = details.unreadable.first() {
        return Err(unreadable_field_error(name, problem));
    }
    let look = poll_status_once(&scoped, name, &stored).await?;
    let attached = stored.infra_profile();
    let sources = DiffSources {
        stored: &stored,
        details: &details,
        gateways: &gateways,
        profile: None,
        locations: &[],
        look: &look,
    };
    let mut document =
        current_cluster_as_document(&sources, &build_skeleton_document(&stored, attached)?);
    document.description = document.description.filter(|text| !text.is_empty());
    document.network = read_pod_and_service_cidrs(&sources);
    if let Some(attached) = attached {
        document.cluster_profile =
            Some(export_profile_document(&scoped, attached, &details).await?);
    }
    let mut fields = serde_json::to_value(&document).unwrap_or_default();
    fields["features"] = remove_empty_values(schedules_to_document(&sources));
    Ok(cluster_of(&fields, &Positions::default())?)
}

pub(crate) async fn export_cluster_api_document(
    context: &Context,
    name: &str,
) -> Result<ClusterDocument, Error> {
    let mut document = Box::pin(export_document(context, name)).await?;
    document.managed_by = ManagedBy::ClusterApi;
    let (scoped, found) = find_cluster_or_fail(context, name).await?;
    let stored = fetch_cluster(&scoped, &found.uid).await?;
    document.kubernetes_version = stored.kubernetes_version();
    let look = Box::pin(fetch_status(context, name)).await?;
    if let Some(deployed) = look.unreleased_machines().next() {
        let machine = context.maas.machine(&deployed.system_id).get().await?;
        document.image = Some(match machine.distro_series {
            series if series.contains('/') => series,
            series => format!("{}/{series}", machine.osystem),
        });
    }
    Ok(document)
}

pub(crate) async fn fetch_status(context: &Context, name: &str) -> Result<Look, Error> {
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

/// Describes the attached profile and its overrides. Uses the UID if the name and version resolve to another profile.
async fn export_profile_document(
    context: &Context,
    attached: &ClusterProfileTemplate,
    details: &ClusterDetails,
) -> Result<ProfileDocument, Error> {
    let mut desired = ProfileDocument {
        name: Some(attached.name.clone()),
        version: Some(attached.profile_version.clone()).filter(|version| !version.is_empty()),
        ..ProfileDocument::default()
    };
    let found = find_profile(&context.palette, Some(&desired)).await?;
    let own = match found {
        ProfileLookup::Profile(found) if found.metadata.uid == attached.uid => *found,
        _ => {
            desired = ProfileDocument {
                uid: Some(attached.uid.clone()),
                ..ProfileDocument::default()
            };
            context.palette.cluster_profile(&attached.uid).get().await?
        }
    };
    desired.packs = find_pack_overrides(attached, &own);
    let set = details.variables.iter();
    desired.variables = set
        .filter(|variable| !variable.is_secret && variable.value != variable.default)
        .map(|variable| (variable.name.clone(), variable.value.clone()))
        .collect();
    Ok(desired)
}

fn find_pack_overrides(
    attached: &ClusterProfileTemplate,
    profile: &ClusterProfile,
) -> Vec<PackOverride> {
    let differing = attached.packs.iter().filter(|pack| {
        let own = published_packs(profile)
            .iter()
            .find(|own| own.name == pack.name);
        !pack.values.is_empty()
            && own.is_some_and(|own| pack_values(&own.values) != pack_values(&pack.values))
    });
    let overrides = differing.map(|pack| build_pack_override(pack, pack.values.clone()));
    overrides.collect()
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
        "cloud_account": {"name": stored.account_name, "gateway": "gateway"},
        "control_plane": control_plane.first().map(pool), "workers": workers.iter().map(pool).collect::<Vec<_>>(),
    });
    Ok(cluster_of(&fields, &Positions::default())?)
}

fn remove_empty_values(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields
                .into_iter()
                .map(|(name, field)| (name, remove_empty_values(field)));
            let fields: serde_json::Map<_, _> =
                fields.filter(|(_, field)| !field.is_null()).collect();
            if fields.is_empty() {
                Value::Null
            } else {
                Value::Object(fields)
            }
        }
        Value::String(text) if text.is_empty() => Value::Null,
        Value::Array(items) if items.is_empty() => Value::Null,
        Value::Bool(false) => Value::Null,
        other => other,
    }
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
