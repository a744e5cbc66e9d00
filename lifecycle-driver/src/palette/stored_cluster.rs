//! The cluster record that Palette stores, and the functions that read it.

use std::collections::BTreeMap;

use lifecycle_core::{ClusterSpec, Code, Version};
use palette_client::{
    ApplyAction, ApplyStatus, Client, Cluster, ClusterConfig, ClusterProfileTemplate,
    ClusterSummary, Gateway, MaasConfig, NamespaceLimits, NodePool, Pack, ProfileType,
    ProfileVariable, Rbac, Reference,
};
use sdk_transport::{Error, ErrorKind, Message};
use serde_json::Value;

use super::added_bindings::AddedBindings;
use super::context::Context;
use super::optional_routes::{none_if_unavailable, not_reported};
use super::profiles::annotation::{AppliedProfiles, SECRET_LABEL_PREFIX};
use super::sections::node_pool_spec::pool_from_palette;
use super::sections::packs::kubernetes_version;
use super::stored_forms::{STORED_FORM_LABEL_PREFIX, StoredForms};
use crate::guarded_requests::read_path;
use crate::{ObservedCondition, Problem, Status, UnreadyPack};

/// The cluster annotation that records an approved node replacement.
pub(crate) const APPROVAL_ANNOTATION: &str = "palette-maas/approved";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClusterState {
    /// Pending, Provisioning or Importing.
    Creating,
    Running,
    Deleting,
    Deleted,
    Error,
    Other,
}

impl ClusterState {
    pub(crate) fn parse(state: &str) -> Self {
        match state.to_ascii_lowercase().as_str() {
            "pending" | "provisioning" | "importing" => Self::Creating,
            "running" => Self::Running,
            "deleting" => Self::Deleting,
            "deleted" => Self::Deleted,
            "error" => Self::Error,
            _ => Self::Other,
        }
    }

    pub(crate) fn from_status(status: &Status) -> Self {
        match &status.state {
            Some(state) => Self::parse(state),
            // A new cluster has no status at first.
            None if status.machines.is_empty() => Self::Creating,
            None => Self::Other,
        }
    }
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
pub(super) async fn is_deleted_since_search(palette: &Client, cluster: &ClusterSummary) -> bool {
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

#[derive(Clone, Debug)]
pub(crate) struct StoredCluster {
    pub(crate) uid: String,
    pub(crate) name: String,
    pub(crate) config_uid: String,
    /// The cloud account. Its UID and its name are empty if they are unknown.
    pub(crate) account: Reference,
    /// The DNS names of the Kubernetes API server.
    pub(crate) api_hosts: Vec<String>,
    pub(crate) gateway_uid: Option<String>,
    pub(crate) description: String,
    /// The value of [`APPROVAL_ANNOTATION`]. It is present until the approved operation finishes.
    pub(crate) approved: Option<String>,
    /// The user's tags.
    pub(crate) labels: BTreeMap<String, String>,
    /// The labels with [`SECRET_LABEL_PREFIX`] or [`STORED_FORM_LABEL_PREFIX`].
    pub(crate) record_labels: BTreeMap<String, String>,
    /// OS patching, health check and lifecycle settings.
    pub(crate) settings: ClusterConfig,
    pub(crate) profiles: Vec<ClusterProfileTemplate>,
    pub(crate) applied_profiles: AppliedProfiles,
    /// The role bindings that documents have added. `None` if the cluster has no such record.
    pub(crate) added_bindings: Option<AddedBindings>,
    pub(crate) stored_forms: StoredForms,
    /// The cluster template that manages the profiles, if there is one.
    pub(crate) template_uid: Option<String>,
    pub(crate) created_ms: Option<i64>,
    pub(crate) modified_ms: Option<i64>,
    pub(crate) pools: Vec<NodePool>,
    /// The MAAS settings that apply to every machine.
    pub(crate) config: MaasConfig,
    pub(crate) is_paused: bool,
    /// Whether a profile change was downloaded with "apply later" and is still unapplied.
    pub(crate) has_deferred_profile_change: bool,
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
    let (record_labels, labels) = metadata.labels.clone().into_iter().partition(|(key, _)| {
        key.starts_with(SECRET_LABEL_PREFIX) || key.starts_with(STORED_FORM_LABEL_PREFIX)
    });

    Ok(StoredCluster {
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
        is_paused: lifecycle.is_some_and(|lifecycle| lifecycle.is_paused),
        settings: cluster.spec.cluster_config,
        profiles: cluster.spec.profiles,
        pools: config.spec.node_pools,
        config: config.spec.cluster_config,
    })
}

impl StoredCluster {
    /// Returns a warning for each field of `cloud_account` that neither the cluster nor its account shows.
    pub(crate) fn unknown_account_fields(&self) -> Vec<Problem> {
        let fields = [
            (
                "name",
                "`cloudAccountRef.name`",
                self.account.name.is_empty(),
            ),
            (
                "gateway",
                "annotation `overlordUid`",
                self.gateway_uid.is_none(),
            ),
        ];
        let unknown = fields.into_iter().filter(|(.., is_unknown)| *is_unknown);
        let warnings = unknown.map(|(field, source, _)| {
            let message = format!(
                "Palette omits the cluster's {source}, so `cloud_account.{field}` is not compared"
            );
            not_reported(
                message,
                "use an API key that can read the cluster's cloud account",
            )
            .with_path(format!("/cloud_account/{field}"))
        });
        warnings.collect()
    }

    pub(crate) fn kubernetes_version(&self) -> Option<Version> {
        kubernetes_version(self.packs())
    }

    pub(crate) fn packs(&self) -> impl Iterator<Item = &Pack> {
        self.profiles.iter().flat_map(|profile| &profile.packs)
    }

    pub(crate) fn infra_profile(&self) -> Option<&ClusterProfileTemplate> {
        let mut profiles = self.profiles.iter();
        profiles.find(|profile| {
            matches!(
                profile.kind,
                Some(ProfileType::Cluster | ProfileType::Infra)
            )
        })
    }

    pub(crate) fn pool(&self, name: &str) -> Option<&NodePool> {
        self.pools.iter().find(|pool| pool.name == name)
    }

    pub(crate) fn pool_names(&self) -> Vec<String> {
        self.pools.iter().map(|pool| pool.name.clone()).collect()
    }

    pub(crate) fn to_cluster_spec(&self) -> ClusterSpec {
        let mut spec = ClusterSpec::new(&self.name).managed_by_palette();
        for pool in self.pools.iter().map(pool_from_palette) {
            if pool.is_control_plane {
                spec.control_plane = Some(pool.to_planner_pool_spec());
            } else {
                spec.workers.push(pool.to_planner_pool_spec());
            }
        }
        spec
    }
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

/// Returns whether Palette itself reports the object as missing. A 404 from a proxy does not count.
pub(crate) fn is_palette_not_found_error(error: &Error) -> bool {
    error.kind() == ErrorKind::NotFound
        && error
            .server_code()
            .is_some_and(|code| code.parse::<u16>().is_err())
}

fn format_cluster_state(state: Option<&palette_client::ClusterState>) -> Option<String> {
    state.map(|state| state.as_str().to_owned())
}

pub(crate) fn cluster_to_status(cluster: &Cluster, at_ms: i64) -> Status {
    let ms = |time: jiff::Timestamp| time.as_millisecond();
    let status = cluster.status.as_ref();

    Status {
        at_ms,
        state: format_cluster_state(cluster.state()),
        kubernetes_version: cluster.kubernetes_version().map(str::to_owned),
        conditions: cluster
            .conditions()
            .iter()
            .map(|condition| ObservedCondition {
                name: condition.kind.clone(),
                status: condition.status.clone(),
                reason: condition.reason.clone(),
                message: condition.message.clone(),
            })
            .collect(),
        repave_pending: status
            .and_then(|status| status.repave.as_ref()?.state.as_ref())
            .is_some_and(|state| *state == palette_client::RepaveState::Pending),
        deletion_started_ms: cluster.metadata.deletion_timestamp.map(ms),
        abort_started_ms: status.and_then(|status| status.abort_timestamp).map(ms),
        unready_packs: list_unready_packs(cluster),
        ..Status::default()
    }
}

/// Classifies packs as Spectro Cloud's Terraform provider does. Before a cluster runs, only failures are of interest.
fn list_unready_packs(cluster: &Cluster) -> Vec<UnreadyPack> {
    let reported = cluster
        .status
        .as_ref()
        .map_or(&[][..], |status| &status.packs);
    let mut unready = Vec::new();
    for profile in &cluster.spec.profiles {
        let installing = |name: &str| UnreadyPack {
            name: name.to_owned(),
            profile: profile.name.clone(),
            ..UnreadyPack::default()
        };

        let own: Vec<_> = reported
            .iter()
            .filter(|pack| pack.profile_uid == profile.uid)
            .collect();
        if own.is_empty() && !reported.is_empty() {
            // The cluster's agent has not reported a newly attached profile yet.
            unready.extend(profile.packs.iter().map(|pack| installing(&pack.name)));
        }

        for pack in own {
            let condition = pack.condition.clone().unwrap_or_default();
            let is_ready =
                condition.is_true() && matches!(&*condition.kind, "Ready" | "UpgradeAvailable");
            if !is_ready {
                let failed = condition.kind == "Error" || condition.reason == "Failed";
                unready.push(UnreadyPack {
                    failed,
                    message: condition.message,
                    ..installing(&pack.name)
                });
            }
        }
    }

    unready.retain(|pack| {
        pack.failed || cluster.state() == Some(&palette_client::ClusterState::Running)
    });
    unready
}

pub(crate) fn describe_unmet_conditions(status: &Status) -> String {
    let open = status
        .conditions
        .iter()
        .filter(|condition| condition.status != "True");
    let open = open.map(|condition| match &*condition.message {
        "" => condition.name.clone(),
        message => format!("{}: {message}", condition.name),
    });
    let open: Vec<String> = open.collect();
    if open.is_empty() {
        "Palette reports no reason".to_owned()
    } else {
        open.join("; ")
    }
}

/// The cluster settings that need separate requests to read.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterDetails {
    pub(crate) schedules: Schedules,
    /// The variables of all profiles. `None` if they cannot be read.
    pub(crate) variables: Option<Vec<Variable>>,
    /// These two are read only for a document that has the field.
    pub(crate) namespaces: Vec<NamespaceLimits>,
    pub(crate) role_bindings: Vec<Rbac>,
    /// The URL of the cloud account, if the document has one and the account is readable.
    pub(crate) account_url: Option<String>,
    /// A warning for each field that could not be read, and therefore cannot be compared.
    pub(crate) unreadable: Vec<Problem>,
}

impl ClusterDetails {
    pub(crate) fn is_field_unreadable(&self, pointer: &str) -> bool {
        self.unreadable
            .iter()
            .any(|problem| pointer.starts_with(&problem.path))
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Schedules {
    pub(crate) backup_policy: Value,
    pub(crate) scan_policy: Value,
}

#[derive(Clone, Debug)]
pub(crate) struct Variable {
    pub(crate) name: String,
    pub(crate) value: String,
    pub(crate) default: String,
    pub(crate) profile_uid: String,
    /// Palette never returns the value of a secret.
    pub(crate) is_secret: bool,
    pub(crate) is_required: bool,
    pub(crate) is_immutable: bool,
}

impl Variable {
    pub(crate) fn effective_value(&self) -> &str {
        if self.value.is_empty() {
            &self.default
        } else {
            &self.value
        }
    }

    /// Returns whether the cluster has its own value. A masked value may differ from the default, so it counts.
    pub(crate) fn is_overridden(&self) -> bool {
        !self.value.is_empty() && (self.is_secret || self.value != self.default)
    }
}

impl From<ProfileVariable> for Variable {
    fn from(definition: ProfileVariable) -> Self {
        Self {
            name: definition.name,
            value: String::new(),
            default: definition.default_value,
            profile_uid: String::new(),
            is_secret: definition.is_sensitive,
            is_required: definition.required,
            is_immutable: definition.immutable,
        }
    }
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

pub(crate) fn string_or_empty(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

pub(crate) fn is_deletion_started(status: &Status) -> bool {
    status.deletion_started_ms.is_some() || status.abort_started_ms.is_some()
}

pub(crate) fn build_warning(
    code: Code,
    path: &str,
    message: String,
    hint: impl Into<Message>,
) -> Problem {
    Problem::new(code, path, message).hint(hint).into_warning()
}
