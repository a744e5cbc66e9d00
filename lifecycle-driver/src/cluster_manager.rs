//! Clusters whose machines somebody else keeps, as far as servers of them are serviced.

use std::collections::BTreeMap;
use std::fmt;

use async_trait::async_trait;
use palette_client::Kubeconfig;
use sdk_transport::Error;

use crate::kubernetes::drain::DrainRule;

/// Who keeps the machines of clusters, and replaces one that is away for too long.
#[async_trait]
pub(crate) trait ClusterManager: fmt::Debug + Send + Sync {
    async fn kubeconfig(&self, cluster: &str) -> Result<Kubeconfig, Error>;

    /// The workers of a cluster as they are now.
    async fn workers(&self, cluster: &str) -> Result<ManagedWorkers, Error>;

    /// Has it leave a server alone while this `run` has it out of service, or look after it again without one.
    async fn set_remediation_hold(
        &self,
        cluster: &str,
        system_id: &str,
        run: Option<&str>,
    ) -> Result<(), Error>;

    /// Has it take another server in place of this one, which it gives back.
    async fn replace_machine(&self, cluster: &str, system_id: &str) -> Result<(), Error>;
}

/// The workers of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ManagedWorkers {
    /// The pools, each with the seconds that pods get to leave a node of it.
    pub(crate) pools: BTreeMap<String, u32>,
    pub(crate) workers: Vec<ManagedWorker>,
    /// Why no server should be missing now.
    pub(crate) busy_reason: Option<String>,
    /// What becomes of a server that is away for too long, if nothing keeps the cluster from that.
    pub(crate) remediation_warning: Option<String>,
    /// Seconds after which the cluster itself replaces a server that does not answer, as far as that is known.
    pub(crate) remediation_timeout_s: Option<u32>,
    /// Why no server can be tested, if that is so.
    pub(crate) tests_unsupported_reason: Option<String>,
    /// Why the rules are not known by which pods leave servers, if that is so.
    pub(crate) drain_rules_error: Option<String>,
}

impl ManagedWorkers {
    /// So long pods get to leave a node where nothing else is said.
    pub(crate) const DEFAULT_DRAIN_DEADLINE_S: u32 = 900;

    /// The worker on this server, unless its cluster gives it back.
    pub(crate) fn worker(&self, system_id: &str) -> Option<&ManagedWorker> {
        let mut workers = self.workers.iter();
        workers.find(|it| it.system_id == system_id && !it.is_stranded)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ManagedWorker {
    pub(crate) system_id: String,
    pub(crate) pool: String,
    /// Whether an earlier run had it left alone, and the cluster gives it back now.
    pub(crate) is_stranded: bool,
    /// Why it has no turn.
    pub(crate) skip_reason: Option<String>,
    /// By which its pods leave it, by name.
    pub(crate) drain_rules: Vec<DrainRule>,
}
