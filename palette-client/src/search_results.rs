//! Confirms and completes the results of a cluster search, which may be outdated or lack optional fields.

use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::feature::ignore_not_found;
use crate::{Client, ClusterState, ClusterSummary};

impl ClusterSummary {
    pub(crate) fn owning_project_uid(&self) -> Option<&str> {
        let listed = self.spec.project_meta.as_ref();
        let uid = self.metadata.project_uid();
        uid.or(listed.map(|project| &*project.uid))
            .filter(|uid| !uid.is_empty())
    }
}

impl Client {
    fn in_scope_of(&self, cluster: &ClusterSummary) -> Self {
        match cluster.owning_project_uid() {
            Some(uid) => self.project(uid),
            None => self.tenant(),
        }
    }

    /// Returns whether a cluster that a search still lists has been deleted. An unreadable cluster counts as existing.
    #[doc(hidden)]
    pub async fn is_cluster_deleted(&self, cluster: &ClusterSummary) -> bool {
        let handle = self.in_scope_of(cluster).cluster(&cluster.metadata.uid);
        match ignore_not_found(handle.get().await) {
            Ok(Some(current)) => current.state() == Some(&ClusterState::Deleted),
            Ok(None) => true,
            Err(_) => false,
        }
    }

    /// Returns whether a cluster still exists and uses this gateway.
    pub(crate) async fn depends_on_gateway(
        &self,
        cluster: &ClusterSummary,
        gateway_uid: &str,
    ) -> Result<bool, Error> {
        let found = self.find_gateway_uid(cluster).await;
        if found
            .as_ref()
            .is_ok_and(|uid| uid.as_deref() != Some(gateway_uid))
        {
            return Ok(false);
        }
        if self.is_cluster_deleted(cluster).await {
            return Ok(false);
        }
        found.map(|_| true)
    }

    /// The annotation `overlordUid` is optional, but a MAAS cluster always uses the gateway of its cloud account.
    async fn find_gateway_uid(&self, cluster: &ClusterSummary) -> Result<Option<String>, Error> {
        if let Some(uid) = cluster.metadata.gateway_uid() {
            return Ok(Some(uid.to_owned()));
        }
        let config = cluster.spec.cloud_config.as_ref();
        let is_on_maas = config.is_some_and(|config| config.cloud_type == "maas");
        let account = cluster.spec.cloud_account_meta.as_ref();
        // An imported cluster has no account.
        let Some(account) = account.filter(|account| is_on_maas && !account.uid.is_empty()) else {
            return Ok(None);
        };

        let handle = self.in_scope_of(cluster).cloud_account(&account.uid);
        match handle.get().await {
            Ok(account) => Ok(account.gateway_uid().map(str::to_owned)),
            Err(error) if error.is_retryable() => Err(error),
            Err(error) => Err(unknown_gateway_error(cluster, &error)),
        }
    }
}

fn unknown_gateway_error(cluster: &ClusterSummary, cause: &Error) -> Error {
    let message = format!(
        "cannot tell which gateway cluster \"{}\" uses: it has no annotation `overlordUid`",
        cluster.metadata.name
    );
    Error::new(ErrorKind::StateConflict, message)
        .with_evidence("its cloud account", cause.message())
        .with_hint(message![
            "use an API key that can read that cloud account, or see ",
            Suggestion::call_on("gateway", "delete_in_use").for_object("--help")
        ])
}
