//! Clusters through Cluster API, without Palette: the same documents, calls and events, on a management cluster of one's own.
//!
//! | File | What it does |
//! |---|---|
//! | `server`, `kinds`, `object` | calls to the management cluster, and what an object says |
//! | `observed`, `waits` | reads a cluster off the conditions of its objects: nodes, state, reasons for waiting |
//! | `work`, `upgrade`, `changes` | from a document to the objects to apply, in their order, and what differs |
//! | `apply`, `check`, `preview`, `delete`, `describe`, `follow` | the calls |
//! | `rollout`, `watch` | applies stage by stage, and reports what is new |
//! | `service` | keeps the controllers from replacing servers that are out of service |
//!
//! Nothing is remembered but the objects themselves: any program can go on with what another one left.

mod context;
mod delete;
mod describe;
mod diff;
mod interop;
mod maintenance;
mod object;
mod observe;
mod plan;
mod preflight;
mod preview;
mod reconciler;
mod stages;
mod stalls;
mod watch;

pub(crate) use self::preview::without_management;

pub use self::preflight::check;

use std::path::{Path, PathBuf};

use call_definitions::Setters;
use lifecycle_core::{Millis, Policy};
use sdk_transport::{Clock, Error};
use serde::{Deserialize, Serialize};

use crate::WatchOptions;
use crate::kubernetes::ApiServer;
use crate::plan::limits::{OperationLimits, limit_setters};

/// Where Cluster API's controllers run, and in which namespace a cluster's objects are.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ManagementCluster {
    /// Its kubeconfig; absent: what `kubectl` would read, the files in `KUBECONFIG` or `~/.kube/config`, and in a pod its service account.
    pub kubeconfig: Option<PathBuf>,
    /// The context in it; absent: the current one.
    pub context: Option<String>,
    /// The namespace; absent: that of the context, or else `default`.
    pub namespace: Option<String>,
}

impl<P: AsRef<Path>> From<P> for ManagementCluster {
    fn from(kubeconfig: P) -> Self {
        Self::new().kubeconfig(kubeconfig.as_ref())
    }
}

/// Checks, creates, updates and deletes clusters through Cluster API and its MAAS provider, without Palette.
///
/// Create it with [`Driver::cluster_api`](crate::Driver::cluster_api). It accepts the same cluster documents as
/// [`Driver`](crate::Driver). It is cheap to clone and stateless: each call reads the current state from the management
/// cluster and from MAAS.
///
/// ```no_run
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver, maas_client as maas, sdk_transport::Error}; }
/// use palette_maas::driver::{ApplyOptions, ClusterFile, Driver};
/// use palette_maas::{Error, maas};
///
/// async fn create_cluster(maas: maas::Client) -> Result<(), Error> {
///     let driver = Driver::cluster_api("management.kubeconfig", maas)?;
///     let cluster = ClusterFile::read("cluster.yaml")?;
///     println!("{}", driver.preview(&cluster).await?);
///     println!("{}", driver.apply(&cluster, &ApplyOptions::new()).await?);
///     Ok(())
/// }
/// ```
#[derive(Clone, Debug)]
pub struct ClusterApiDriver {
    pub(crate) maas: maas_client::Client,
    api: ApiServer,
    namespace: String,
    clock: Clock,
    policy: Policy,
    pub(crate) watch: WatchOptions,
    pub(crate) limits: OperationLimits,
}

impl ClusterApiDriver {
    pub(crate) fn new(
        management: &ManagementCluster,
        maas: maas_client::Client,
    ) -> Result<Self, Error> {
        let context = management.context.as_deref();
        let api = match &management.kubeconfig {
            Some(path) => ApiServer::from_kubeconfig(path, context),
            None => ApiServer::discover(context),
        }?;
        let namespace = management.namespace.as_ref().or(api.namespace.as_ref());
        Ok(Self {
            clock: maas.clock().clone(),
            maas,
            namespace: namespace.map_or("default", String::as_str).to_owned(),
            api,
            policy: Policy::default(),
            watch: WatchOptions::default(),
            limits: OperationLimits::default(),
        })
    }

    /// Sets step times, by which it is told how long something still takes.
    #[must_use]
    pub fn policy(mut self, policy: Policy) -> Self {
        self.policy = policy;
        self
    }

    /// Sets how operations are watched.
    #[must_use]
    pub fn watch(mut self, options: WatchOptions) -> Self {
        self.watch = options;
        self
    }

    limit_setters!();

    fn now_ms(&self) -> Millis {
        self.clock.now().as_millisecond()
    }
}
