//! Finds a cluster or gateway, and reads its record.

use lifecycle_core::Code;
use palette_client::{ApplyAction, ApplyStatus, Client, ClusterSummary, Gateway, RepaveReason};
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use crate::Problem;
use crate::guarded_requests::read_path;
use crate::palette::context::Context;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::store::added_bindings::AddedBindings;
use crate::palette::store::cluster::AGENT_LOCK_ANNOTATION;
use crate::palette::store::cluster::is_record_label;
use crate::palette::store::cluster::{
    APPROVAL_ANNOTATION, ClusterState, StoredCluster, Variable, build_warning,
    format_cluster_state, string_or_empty,
};
use crate::palette::store::deletion_protection::is_protected;
use crate::palette::store::managed_settings::ManagedSettings;
use crate::palette::store::profile_annotation::AppliedProfiles;
use crate::palette::store::release_record::read_cluster_record;
use crate::palette::store::replacement_record::read_records;
use crate::palette::store::rollout_record::RolloutRecord;

/// Returns why a repave is pending. Without reasons, it counts as replacing the nodes of all pools that receive updates.
pub(crate) async fn fetch_repave_reasons(
    context: &Context,
    uid: &str,
) -> Result<Vec<RepaveReason>, Error> {
    let repave = none_if_unavailable(context.palette.cluster(uid).repave().await)?;
    Ok(repave.map(|repave| repave.spec.reasons).unwrap_or_default())
}

/// Returns when the last repave was approved, if Palette says so.
pub(crate) async fn fetch_repave_time(context: &Context, uid: &str) -> Result<Option<i64>, Error> {
    let repave = none_if_unavailable(context.palette.cluster(uid).repave().await)?;
    let time = repave.and_then(|repave| repave.status.repave_transition_time);
    Ok(time.map(jiff::Timestamp::as_millisecond))
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClusterMatch {
    pub(crate) uid: String,
    pub(crate) state: String,
}

impl ClusterMatch {
    pub(crate) fn state(&self) -> ClusterState {
        ClusterState::parse(&self.state)
    }
}

impl From<ClusterSummary> for ClusterMatch {
    fn from(cluster: ClusterSummary) -> Self {
        let state = format_cluster_state(cluster.status.state.as_ref());
        Self {
            uid: cluster.metadata.uid,
            state: state.unwrap_or_else(|| "unknown".to_owned()),
        }
    }
}

pub(crate) async fn find_cluster(
    palette: &Client,
    name: &str,
) -> Result<Option<ClusterMatch>, Error> {
    match no_match_error_to_none(palette.clusters().find(name).await)? {
        Some(found) if !is_deleted_since_search(palette, &found).await => Ok(Some(found.into())),
        _ => Ok(None),
    }
}

/// A search may show a cluster as Deleting for a while after its deletion.
pub(crate) async fn is_deleted_since_search(palette: &Client, cluster: &ClusterSummary) -> bool {
    cluster.status.state == Some(palette_client::ClusterState::Deleting)
        && Box::pin(palette.is_cluster_deleted(cluster)).await
}

pub(crate) async fn find_gateway(palette: &Client, name: &str) -> Result<Option<Gateway>, Error> {
    no_match_error_to_none(palette.gateways().find(name).await)
}

/// Maps a search without a match to `None`. An HTTP 404 remains an error.
fn no_match_error_to_none<T>(found: Result<T, Error>) -> Result<Option<T>, Error> {
    match found {
        Err(error) if error.kind() == ErrorKind::NotFound && error.status().is_none() => Ok(None),
        found => found.map(Some),
    }
}

/// The user may have the missing permission in a project, where it does not count.
fn explain_tenant_denial(context: &Context, error: Error) -> Error {
    if error.kind() != ErrorKind::Forbidden || context.palette.project_name_or_uid().is_some() {
        return error;
    }
    error.with_hint("this gateway or cluster belongs to the tenant: use the API key of a user with a tenant role")
}

pub(crate) async fn fetch_cluster(context: &Context, uid: &str) -> Result<StoredCluster, Error> {
    let cluster = context.palette.cluster(uid).get().await;
    let cluster = cluster.map_err(|error| explain_tenant_denial(context, error))?;
    let config_uid = cluster.cloud_config_uid().unwrap_or_default().to_owned();
    if config_uid.is_empty() {
        return Err(Error::new(ErrorKind::StateConflict, NO_CLOUD_CONFIG)
            .with_hint("wait a few seconds for Palette to create it, then try again"));
    }

    let config = context.palette.cloud_config(&config_uid).get().await?;
    let metadata = cluster.metadata;

    // Both are optional here, and the account has them too.
    let mut account = config.spec.cloud_account_ref.unwrap_or_default();
    let mut gateway_uid = metadata.gateway_uid().map(str::to_owned);
    let is_incomplete = account.name.is_empty() || gateway_uid.is_none();
    if is_incomplete && !account.uid.is_empty() {
        let read = Box::pin(context.palette.cloud_account(&account.uid).get()).await;
        if let Some(read) = none_if_unavailable(read)? {
            gateway_uid = gateway_uid.or_else(|| read.gateway_uid().map(str::to_owned));
            account.name = read.metadata.name;
        }
    }

    let status = cluster.status.unwrap_or_default();
    let lifecycle = cluster.spec.cluster_config.lifecycle.as_ref();
    let description = metadata.annotations.get("description");
    let (record_labels, labels) = metadata
        .labels
        .clone()
        .into_iter()
        .partition(|(key, _)| is_record_label(key));

    Ok(StoredCluster {
        rollout: RolloutRecord::from_annotations(&metadata.annotations),
        replacements: read_records(&metadata),
        has_deletion_protection: is_protected(&metadata),
        are_agent_upgrades_paused: metadata
            .annotations
            .get(AGENT_LOCK_ANNOTATION)
            .is_some_and(|value| value == "true"),
        has_location: status.location.is_some_and(|mut location| {
            // Palette reports a missing location as zeros.
            location
                .coordinates
                .take_if(|point| *point == Default::default());
            location != Default::default()
        }),
        upgrade_count: status.upgrades.len(),
        has_deferred_profile_change: status.spc_apply.as_ref().is_some_and(is_update_deferred),
        config_uid,
        account,
        api_hosts: status
            .api_endpoints
            .into_iter()
            .map(|endpoint| endpoint.host)
            .collect(),
        gateway_uid,
        description: description.cloned().unwrap_or_default(),
        approved: metadata
            .annotations
            .get(APPROVAL_ANNOTATION)
            .filter(|approval| !approval.is_empty())
            .cloned(),
        releasing: read_cluster_record(&metadata.annotations, &metadata.labels),
        managed: ManagedSettings::read(&metadata.annotations, &metadata.labels),
        applied_profiles: AppliedProfiles::from_annotations(&metadata.annotations),
        added_bindings: AddedBindings::from_annotations(&metadata.annotations),
        stored_forms: context.stored_forms.get_or_read(&metadata.annotations),
        created_ms: metadata
            .creation_timestamp
            .map(jiff::Timestamp::as_millisecond),
        modified_ms: metadata
            .last_modified_timestamp
            .map(jiff::Timestamp::as_millisecond),
        template_uid: cluster
            .spec
            .template
            .map(|template| template.uid)
            .filter(|uid| !uid.is_empty()),
        uid: metadata.uid,
        name: metadata.name,
        labels,
        record_labels,
        is_in_tenant: context.palette.project_name_or_uid().is_none(),
        is_paused: lifecycle.is_some_and(|lifecycle| lifecycle.is_paused),
        settings: cluster.spec.cluster_config,
        profiles: cluster.spec.profiles,
        pools: config.spec.node_pools,
        config: config.spec.cluster_config,
    })
}

fn is_update_deferred(status: &ApplyStatus) -> bool {
    let is_applied = status.patch_applied_time.is_some_and(|applied| {
        let changed = status.last_modified_time;
        changed.is_none_or(|changed| changed <= applied)
    });
    status.action_type == Some(ApplyAction::Later) && !is_applied
}

const NO_CLOUD_CONFIG: &str = "Palette has not created the cluster's cloud configuration yet";

/// Returns whether the cluster is so new that Palette has not yet created its cloud configuration.
pub(crate) fn is_missing_cloud_config_error(error: &Error) -> bool {
    error.kind() == ErrorKind::StateConflict && error.message() == NO_CLOUD_CONFIG
}

/// Reads the variables of all of a cluster's profiles. The inner error is a warning that they are unreadable.
pub(crate) async fn fetch_profile_variables(
    palette: &Client,
    uid: &str,
) -> Result<Result<Vec<Variable>, Problem>, Error> {
    let path = format!("/v1/spectroclusters/{uid}/variables");
    let response =
        fetch_optional_cluster_field(palette, "/cluster_profile/variables", &path).await?;

    Ok(response.map(|profiles| {
        let variables = profiles
            .as_array()
            .into_iter()
            .flatten()
            .flat_map(|profile| {
                profile["variables"]
                    .as_array()
                    .into_iter()
                    .flatten()
                    .map(|variable| Variable {
                        name: string_or_empty(&variable["name"]),
                        value: string_or_empty(&variable["value"]),
                        default: string_or_empty(&variable["defaultValue"]),
                        profile_uid: string_or_empty(&profile["profileUid"]),
                        is_secret: variable["isSensitive"] == true
                            || variable["value"] == palette_client::MASK,
                        is_required: variable["required"] == true,
                        is_immutable: variable["immutable"] == true,
                    })
            });
        variables.collect()
    }))
}

/// Fetches the data for a document field, or `Null` if the cluster has none. The inner error is a warning that the
/// field is unreadable.
pub(crate) async fn fetch_optional_cluster_field(
    palette: &Client,
    field: &str,
    path: &str,
) -> Result<Result<Value, Problem>, Error> {
    let is_unset = |error: &Error| {
        let code = error.server_code();
        matches!(code, Some("ResourceNotFound" | "BackupNotConfigured"))
    };
    match read_path(palette, path).await {
        Ok(response) => Ok(Ok(response)),
        Err(error) if is_unset(&error) => Ok(Ok(Value::Null)),
        Err(error) if error.is_retryable() || error.kind() == ErrorKind::Unauthorized => Err(error),
        Err(error) => {
            let name = field.trim_start_matches('/').replace('/', ".");
            let message =
                format!("cannot read `{name}` from Palette, so changes to it are not detected");
            let hint = "check this setting in the Palette UI";
            let warning = build_warning(Code::Unsupported, field, message, hint);
            Ok(Err(warning.with_evidence("cause", error.message())))
        }
    }
}
