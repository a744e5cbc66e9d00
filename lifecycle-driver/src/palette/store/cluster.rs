//! The cluster record that Palette stores, and its conversion to a status.

use std::collections::BTreeMap;

use lifecycle_core::spec::{BackupPolicy, ScanPolicy};
use lifecycle_core::{ClusterSpec, Code, Version};
use palette_client::{
    Cluster, ClusterConfig, ClusterProfileTemplate, MaasConfig, NamespaceLimits, NodePool, Pack,
    ProfileType, ProfileVariable, Rbac, Reference,
};
use sdk_transport::{Error, ErrorKind, Message};
use serde_json::Value;

use super::added_bindings::AddedBindings;
use super::deletion_protection::PROTECTION_LABEL;
use super::managed_settings::{MANAGED_LABEL_PREFIX, ManagedSettings};
use super::node_pool_spec::pool_from_palette;
use super::packs::kubernetes_version;
use super::profile_annotation::AppliedProfiles;
use super::profile_annotation::SECRET_LABEL_PREFIX;
use super::release_record::RELEASING_LABEL;
use super::rollout_record::RolloutRecord;
use super::stored_forms::STORED_FORM_LABEL_PREFIX;
use super::stored_forms::StoredForms;
use crate::palette::optional_routes::not_reported;
use crate::releases::ReleaseRecord;
use crate::{ObservedCondition, Problem, Status, UnreadyPack};

/// The cluster annotation that records an approved node replacement.
pub(crate) const APPROVAL_ANNOTATION: &str = "palette-maas/approved";

/// The cluster annotation in which Palette shows that it does not upgrade its agent.
pub(crate) const AGENT_LOCK_ANNOTATION: &str = "spectroComponentsUpgradeForbidden";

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

#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent settings")]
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
    /// The machines of removed pools, or of the cluster's deletion, until their release is verified.
    pub(crate) releasing: Option<ReleaseRecord>,
    /// The user's tags.
    pub(crate) labels: BTreeMap<String, String>,
    /// The labels in which the driver keeps its records if Palette drops annotations.
    pub(crate) record_labels: BTreeMap<String, String>,
    pub(crate) replacements: crate::replacement::record::Records,
    /// OS patching, health check and lifecycle settings.
    pub(crate) settings: ClusterConfig,
    pub(crate) profiles: Vec<ClusterProfileTemplate>,
    /// What documents have set. `None` if the cluster has no such record.
    pub(crate) managed: Option<ManagedSettings>,
    pub(crate) applied_profiles: AppliedProfiles,
    /// The role bindings that the documents of release 0.1.0 have added. `None` if the cluster has no such record.
    pub(crate) added_bindings: Option<AddedBindings>,
    pub(crate) stored_forms: StoredForms,
    /// The cluster template that manages the profiles, if there is one.
    pub(crate) template_uid: Option<String>,
    pub(crate) created_ms: Option<i64>,
    pub(crate) modified_ms: Option<i64>,
    pub(crate) rollout: RolloutRecord,
    pub(crate) pools: Vec<NodePool>,
    /// The MAAS settings that apply to every machine.
    pub(crate) config: MaasConfig,
    pub(crate) is_paused: bool,
    pub(crate) are_agent_upgrades_paused: bool,
    pub(crate) has_deletion_protection: bool,
    pub(crate) has_location: bool,
    /// The number of entries in `status.upgrades`.
    pub(crate) upgrade_count: usize,
    pub(crate) is_in_tenant: bool,
    /// Whether a profile change was downloaded with "apply later" and is still unapplied.
    pub(crate) has_deferred_profile_change: bool,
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

    /// The protection never blocks a deletion that has begun.
    pub(crate) fn refuses_deletion(&self, status: &Status) -> bool {
        let state = ClusterState::from_status(status);
        self.has_deletion_protection
            && !is_deletion_started(status)
            && !matches!(state, ClusterState::Deleting | ClusterState::Deleted)
    }

    pub(crate) fn has_releasing_label(&self) -> bool {
        self.record_labels.contains_key(RELEASING_LABEL)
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

pub(crate) fn is_record_label(key: &str) -> bool {
    let prefixes = [
        MANAGED_LABEL_PREFIX,
        SECRET_LABEL_PREFIX,
        STORED_FORM_LABEL_PREFIX,
        crate::replacement::record::LABEL_PREFIX,
    ];
    [RELEASING_LABEL, PROTECTION_LABEL].contains(&key)
        || prefixes.iter().any(|prefix| key.starts_with(prefix))
}

pub(crate) fn is_utc(zone: &str) -> bool {
    matches!(zone, "" | "UTC" | "Etc/UTC")
}

/// Returns whether Palette itself reports the object as missing. A 404 from a proxy does not count.
pub(crate) fn is_palette_not_found_error(error: &Error) -> bool {
    error.kind() == ErrorKind::NotFound
        && error
            .server_code()
            .is_some_and(|code| code.parse::<u16>().is_err())
}

pub(crate) fn format_cluster_state(state: Option<&palette_client::ClusterState>) -> Option<String> {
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

/// Returns the messages of the false conditions, such as that no machine matches a pool.
pub(crate) fn describe_reported_faults(status: &Status) -> String {
    let conditions = status.conditions.iter();
    let unmet = conditions.filter(|it| it.status == "False" && !it.message.is_empty());
    let messages: Vec<&str> = unmet.map(|condition| &*condition.message).collect();
    messages.join("; ")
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
    /// These two are read only if the cluster or its document has some.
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
    pub(crate) backup_policy: Option<BackupPolicy>,
    pub(crate) scan_policy: ScanPolicy,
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

/// Returns whether an item with this related object belongs to something other than the cluster, such as a workspace.
pub(crate) fn has_other_owner(related: Option<&Reference>, stored: &StoredCluster) -> bool {
    related.is_some_and(|owner| {
        let is_other_kind = !matches!(&*owner.kind, "" | "spectrocluster");
        is_other_kind || (!owner.uid.is_empty() && owner.uid != stored.uid)
    })
}
