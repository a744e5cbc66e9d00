//! A cluster as Palette holds it.

use std::collections::BTreeMap;

use lifecycle_core::Version;
use palette_client::{
    ApplyAction, ApplyStatus, Cluster, ClusterConfig, ClusterProfileTemplate, ClusterState,
    ClusterSummary, MaasConfig, NodePool, Pack, ProfileType,
};
use sdk_transport::{Error, ErrorKind};

use super::part::pack::kubernetes_version;
use crate::Driver;
use crate::status::{ConditionSeen, Look};

/// The annotation of a cluster with the replacement of nodes that is approved.
pub(crate) const APPROVED: &str = "palette-maas/approved";

/// A cluster that a search by name found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClusterFound {
    pub(crate) uid: String,
    pub(crate) state: String,
}

impl From<ClusterSummary> for ClusterFound {
    fn from(cluster: ClusterSummary) -> Self {
        let state = state_text(cluster.status.state.as_ref());
        Self {
            uid: cluster.metadata.uid,
            state: state.unwrap_or_else(|| "unknown".to_owned()),
        }
    }
}

/// The cluster of this name that is not deleted.
pub(crate) async fn find(
    palette: &palette_client::Client,
    name: &str,
) -> Result<Option<ClusterFound>, Error> {
    let found = if_any(palette.clusters().find(name).await)?;
    Ok(found.map(ClusterFound::from))
}

/// What a search by name found, or nothing if it came to its end without.
pub(crate) fn if_any<T>(found: Result<T, Error>) -> Result<Option<T>, Error> {
    match found {
        Err(error) if error.kind() == ErrorKind::NotFound && error.status().is_none() => Ok(None),
        found => found.map(Some),
    }
}

/// What a cluster is made of at present.
#[derive(Clone, Debug)]
pub(crate) struct Present {
    pub(crate) uid: String,
    pub(crate) name: String,
    pub(crate) config_uid: String,
    pub(crate) account_uid: Option<String>,
    pub(crate) account_name: String,
    /// The names of its API server.
    pub(crate) api_hosts: Vec<String>,
    /// Of the gateway.
    pub(crate) gateway_uid: Option<String>,
    pub(crate) description: String,
    /// Which replacement of nodes is approved, if the operation that had the approval has not come to its end.
    pub(crate) approved: Option<String>,
    pub(crate) labels: BTreeMap<String, String>,
    /// How its nodes are patched.
    pub(crate) settings: ClusterConfig,
    pub(crate) profiles: Vec<ClusterProfileTemplate>,
    pub(crate) pools: Vec<NodePool>,
    /// What holds for all of its machines.
    pub(crate) config: MaasConfig,
    /// Whether Palette leaves it alone.
    pub(crate) is_paused: bool,
    /// Whether a change of its profiles was downloaded and waits until somebody has it applied.
    pub(crate) has_profile_for_later: bool,
}

impl Driver {
    /// The cluster of this name, and a driver that works where it is.
    pub(crate) async fn cluster_named(&self, name: &str) -> Result<(Self, ClusterFound), Error> {
        let (driver, found) = self.located(name).await?;
        let found = found.ok_or_else(|| {
            let place = driver.project.in_words();
            let place = place.map_or_else(String::new, |place| format!(" {place}"));
            Error::new(
                ErrorKind::NotFound,
                format!("there is no cluster named {name}{place}"),
            )
            .with_hint("look at its name and at the project, or create it first")
        })?;
        Ok((driver, found))
    }

    pub(crate) async fn present(&self, uid: &str) -> Result<Present, Error> {
        let cluster = self.palette.cluster(uid).get().await?;
        let config_uid = cluster.cloud_config_uid().unwrap_or_default().to_owned();
        if config_uid.is_empty() {
            return Err(Error::new(ErrorKind::StateConflict, IS_YOUNG)
                .with_hint("it was created a moment ago; try again"));
        }
        let config = self.palette.cloud_config(&config_uid).get().await?;
        let account = config.spec.cloud_account_ref.unwrap_or_default();
        let metadata = cluster.metadata;
        let status = cluster.status.unwrap_or_default();
        let lifecycle = cluster.spec.cluster_config.lifecycle.as_ref();
        let description = metadata.annotations.get("description");
        Ok(Present {
            has_profile_for_later: status.spc_apply.as_ref().is_some_and(is_for_later),
            config_uid,
            account_uid: Some(account.uid).filter(|uid| !uid.is_empty()),
            account_name: account.name,
            api_hosts: status.api_endpoints.into_iter().map(|it| it.host).collect(),
            gateway_uid: metadata.gateway_uid().map(str::to_owned),
            description: description.cloned().unwrap_or_default(),
            approved: metadata.annotations.get(APPROVED).cloned(),
            uid: metadata.uid,
            name: metadata.name,
            labels: metadata.labels,
            is_paused: lifecycle.is_some_and(|lifecycle| lifecycle.is_paused),
            settings: cluster.spec.cluster_config,
            profiles: cluster.spec.profiles,
            pools: config.spec.node_pools,
            config: config.spec.cluster_config,
        })
    }
}

impl Present {
    /// The version of Kubernetes that the attached profiles bring.
    pub(crate) fn kubernetes_version(&self) -> Option<Version> {
        kubernetes_version(self.packs())
    }

    /// The packs of all attached profiles.
    pub(crate) fn packs(&self) -> impl Iterator<Item = &Pack> {
        self.profiles.iter().flat_map(|profile| &profile.packs)
    }

    /// The profile with the operating system and Kubernetes.
    pub(crate) fn infra_profile(&self) -> Option<&ClusterProfileTemplate> {
        let mut profiles = self.profiles.iter();
        profiles.find(|it| matches!(it.kind, Some(ProfileType::Cluster | ProfileType::Infra)))
    }

    pub(crate) fn pool_names(&self) -> Vec<String> {
        self.pools.iter().map(|pool| pool.name.clone()).collect()
    }
}

/// Whether the last change of profiles is to be applied later, and was not applied since.
fn is_for_later(status: &ApplyStatus) -> bool {
    let is_applied = status.patch_applied_time.is_some_and(|applied| {
        let changed = status.last_modified_time;
        changed.is_none_or(|changed| changed <= applied)
    });
    status.action_type == Some(ApplyAction::Later) && !is_applied
}

const IS_YOUNG: &str = "the cluster has no cloud configuration yet";

/// Whether a cluster was created so short a time ago that Palette does not know what it is made of.
pub(crate) fn is_young(error: &Error) -> bool {
    error.kind() == ErrorKind::StateConflict && error.message() == IS_YOUNG
}

/// Whether Palette itself says that there is no such object; a proxy's 404 says nothing of the kind.
pub(crate) fn is_gone(error: &Error) -> bool {
    error.kind() == ErrorKind::NotFound
        && error
            .server_code()
            .is_some_and(|code| code.parse::<u16>().is_err())
}

pub(crate) fn state_text(state: Option<&ClusterState>) -> Option<String> {
    state.map(|state| state.as_str().to_owned())
}

/// The record's part of a look.
pub(crate) fn look_at(cluster: &Cluster, at_ms: i64) -> Look {
    let ms = |time: jiff::Timestamp| time.as_millisecond();
    let status = cluster.status.as_ref();
    Look {
        at_ms,
        state: state_text(cluster.state()),
        conditions: cluster
            .conditions()
            .iter()
            .map(|condition| ConditionSeen {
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
        ..Look::default()
    }
}

/// What Palette says is not done, as a reason.
pub(crate) fn open_conditions(look: &Look) -> String {
    let open = look.conditions.iter().filter(|it| it.status != "True");
    let open = open.map(|condition| match &*condition.message {
        "" => condition.name.clone(),
        message => format!("{}: {message}", condition.name),
    });
    let open: Vec<String> = open.collect();
    if open.is_empty() {
        "Palette gives no reason".to_owned()
    } else {
        open.join("; ")
    }
}
