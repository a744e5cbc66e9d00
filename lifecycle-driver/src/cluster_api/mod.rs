//! The Cluster API back end: manages clusters through a management cluster, without Palette.
//!
//! `observe` reads a cluster, `plan` compares it with a document, and `reconciler` applies the resulting `stages`.
//! All state is in the cluster's objects, so any process can resume an operation that another one started.

mod addons;
mod binding;
mod context;
mod delete;
mod describe;
mod diff;
mod effects;
mod field_ownership;
mod hold_checks;
mod holds;
mod ignored_values;
mod ineffective_edits;
mod machine_claims;
mod machine_maintenance;
mod object;
mod observe;
pub(crate) mod plan;
mod preflight;
mod preview;
mod provider_version;
mod reconciler;
mod releases;
mod replace;
mod rollout_stages;
mod scale;
mod scaling;
mod settings;
mod stall_detection;
mod takeover;
mod waits;
mod watch;
mod worker_machines;

pub(crate) use self::preview::run_only_maas_checks;

pub use self::preflight::check;

use std::path::{Path, PathBuf};

use call_definitions::Setters;
use futures_util::future::BoxFuture;
use lifecycle_core::Policy;
use lifecycle_core::spec;
use palette_client::Kubeconfig;
use sdk_transport::Error;
use serde::{Deserialize, Serialize};

use self::context::Context;
use crate::command::Command;
use crate::gate::Assessment;
use crate::kubernetes::ApiServer;
use crate::kubernetes::kubeconfig_files::KubeconfigFiles;
use crate::run_context::RunContext;
use crate::{
    AppliedCluster, ClusterDocument, ClusterPreview, DeletedCluster, DeletionPreview, DocumentRef,
    Operation, Preflight, Status,
};

/// The cluster that runs the Cluster API controllers, and the namespace of the managed cluster's objects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ManagementCluster {
    /// Path of the kubeconfig. Default: `KUBECONFIG`, `~/.kube/config` or, in a pod, the service account.
    pub kubeconfig: Option<PathBuf>,
    /// The kubeconfig context. Default: the current context.
    pub context: Option<String>,
    /// The namespace. Default: the context's namespace, or `default`.
    pub namespace: Option<String>,
}

impl ManagementCluster {
    /// Returns the URL in the kubeconfig, without connecting. It may contain credentials.
    #[doc(hidden)]
    #[must_use]
    pub fn server_url(&self) -> Option<String> {
        KubeconfigFiles::readable(self.kubeconfig.as_deref()).server_url(self.context.as_deref())
    }

    /// Returns the names of the contexts in the kubeconfig.
    #[doc(hidden)]
    #[must_use]
    pub fn context_names(&self) -> Vec<String> {
        KubeconfigFiles::readable(self.kubeconfig.as_deref()).context_names()
    }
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
/// use palette_maas::driver::{ApplyOptions, ClusterDocument, Driver};
/// use palette_maas::{Error, maas};
///
/// async fn create_cluster(maas: maas::Client) -> Result<(), Error> {
///     let driver = Driver::cluster_api("management.kubeconfig", maas)?;
///     let cluster = ClusterDocument::read("cluster.yaml")?;
///     println!("{}", driver.preview(&cluster).await?);
///     println!("{}", driver.apply(&cluster, &ApplyOptions::new()).await?);
///     Ok(())
/// }
/// ```
#[derive(Clone, Debug)]
pub struct ClusterApiDriver {
    pub(crate) context: Context,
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
        let context = Context {
            run: RunContext::new(maas.clock().clone(), Policy::default()),
            maas,
            namespace: namespace.map_or("default", String::as_str).to_owned(),
            api,
            local_clusters: crate::region::LocalClusters::default(),
            digest_key: crate::plan::digest::CachedKey::default(),
        };
        Ok(Self { context })
    }

    /// Sets the policy, whose step durations are used to estimate the remaining time.
    #[must_use]
    pub fn policy(mut self, policy: Policy) -> Self {
        self.context.policy = policy;
        self
    }

    crate::driver_methods::run_setters!();

    /// Returns the namespace of the clusters that this driver manages.
    #[doc(hidden)]
    #[must_use]
    pub fn namespace(&self) -> &str {
        &self.context.namespace
    }

    /// Lists every allocated or deployed machine with what holds it, according to MAAS and Cluster API. Changes nothing.
    ///
    /// # Errors
    /// Errors of [`machine_holders`](crate::machine_holders).
    pub fn machine_holders(&self) -> BoxFuture<'_, Result<crate::MachineHolders, Error>> {
        crate::holders::list_holders(&self.context.maas, vec![self])
    }

    /// Checks that MAAS has what the provider needs and that the management cluster accepts the document's objects.
    ///
    /// Changes nothing and never fails: errors become findings. An unreachable management cluster is skipped.
    pub async fn check<'a>(&self, document: impl Into<DocumentRef<'a>>) -> Preflight {
        preview::preflight_document(&self.context, document.into()).await
    }

    /// Returns what [`apply`](Self::apply) would do: the changes, the replaced nodes and the estimated duration.
    /// The management cluster validates the objects in a server-side dry run.
    ///
    /// # Errors
    /// A request fails, or Cluster API is not installed. Blocking problems are in [`ClusterPreview::blockers`].
    pub async fn preview<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
    ) -> Result<ClusterPreview, Error> {
        Ok(preview::assess_apply(&self.context, document.into())
            .await?
            .preview)
    }

    pub(crate) fn apply_cluster(&self, document: DocumentRef<'_>) -> Operation<AppliedCluster> {
        reconciler::start_apply(&self.context, document)
    }

    /// Returns the plan for [`scale`](Self::scale), without changing anything.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the pool is unknown or autoscaled, and the errors of
    /// [`describe`](Self::describe).
    pub fn preview_scale<'a>(
        &'a self,
        cluster: &'a str,
        pool: Option<&'a str>,
        size: u32,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(scale::preview_scale(&self.context, cluster, pool, size))
    }

    /// Sets the size of a worker pool, and waits until its nodes are ready. Changes nothing else.
    ///
    /// `pool` is optional if the cluster has only one worker pool.
    ///
    /// # Errors
    /// The errors of [`preview_scale`](Self::preview_scale) and [`apply`](Self::apply).
    pub fn scale(&self, cluster: &str, pool: Option<&str>, size: u32) -> Operation<AppliedCluster> {
        scale::start_scale(&self.context, cluster, pool, size)
    }

    /// Returns the plan for [`replace`](Self::replace), without changing anything.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) for an unknown cluster, pool or node, or any client error.
    /// Problems that prevent the replacement are the preview's blockers.
    pub fn preview_replace<'a>(
        &'a self,
        cluster: &'a str,
        options: &'a crate::ReplaceOptions,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(replace::preview_replace(&self.context, cluster, options))
    }

    /// Replaces the named nodes, or all nodes of a pool, one at a time. Repeat the call to resume an interrupted run.
    ///
    /// A pool has one node fewer until a successor is ready. The call needs
    /// [`approve_repave`](crate::ReplaceOptions::approve_repave) or a saved [`plan`](Self::plan).
    ///
    /// # Errors
    /// - [`Refused`](sdk_transport::ErrorKind::Refused) with the plan's blockers, `APPROVAL_NEEDED` or `TOO_MANY_LOST`.
    /// - [`FailedState`](sdk_transport::ErrorKind::FailedState) if a node does not leave, or its machine stays Deployed.
    /// - [`Timeout`](sdk_transport::ErrorKind::Timeout), and the errors of [`preview_replace`](Self::preview_replace).
    pub fn replace(
        &self,
        cluster: &str,
        options: &crate::ReplaceOptions,
    ) -> Operation<crate::ReplacedNodes> {
        replace::start_replace(&self.context, cluster, options)
    }

    pub(crate) fn assess<'a>(
        &'a self,
        cluster: &'a ClusterDocument,
    ) -> BoxFuture<'a, Result<Assessment<ClusterPreview>, Error>> {
        preview::assess_apply(&self.context, cluster.into())
    }

    /// Makes [`describe`](Self::describe) export the credentials in `addons` instead of masks. Default: `false`.
    #[must_use]
    pub fn show_secrets(mut self, show: bool) -> Self {
        self.context.shows_secrets = show;
        self
    }

    /// Returns the document of an existing cluster. Applying that document changes nothing.
    ///
    /// Emits a warning for each setting of the cluster that a document cannot express.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound); [`Refused`](sdk_transport::ErrorKind::Refused) if no document
    /// can express the cluster; a failed request.
    pub fn describe<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<spec::ClusterDocument, Error>> {
        Box::pin(describe::export_document(&self.context, name))
    }

    /// Returns a cluster's current state, nodes and MAAS machines. Emits a warning for each reason why it is stalled.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or a failed request.
    pub fn status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Status, Error>> {
        Box::pin(describe::fetch_cluster_status(&self.context, name))
    }

    /// Returns a cluster's admin kubeconfig, which prints as `***`.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the cluster or its kubeconfig is missing; a failed request.
    pub fn kubeconfig<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Kubeconfig, Error>> {
        Box::pin(describe::read_kubeconfig(&self.context, name))
    }

    /// Reports a cluster's current state, then every change and stall, until the cluster is deleted. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) at the start, or a request that fails permanently.
    pub fn follow(&self, name: &str) -> Operation<()> {
        watch::stream_cluster_events(&self.context, name)
    }

    /// Returns what [`delete`](Self::delete) would do. Blocking problems are in [`DeletionPreview::blockers`].
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or a failed request.
    pub fn preview_delete<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(delete::preview_deletion(&self.context, name))
    }

    /// Deletes a cluster, waits until MAAS has released its machines, and lists the leftover resources.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound); [`Refused`](sdk_transport::ErrorKind::Refused) if the
    /// cluster was not created from a document, is managed by a GitOps tool or hosts the controllers;
    /// [`LEFTOVERS`](crate::LEFTOVERS) if a machine is still allocated; [`Timeout`](sdk_transport::ErrorKind::Timeout); a
    /// failed request.
    pub fn delete(&self, name: &str) -> Operation<DeletedCluster> {
        delete::start_delete(&self.context, Command::DeleteCluster, name)
            .map(DeletedCluster::check_released)
    }

    /// Stops a cluster that is still being provisioned. Cluster API does that like [`delete`](Self::delete).
    ///
    /// # Errors
    /// The errors of [`delete`](Self::delete).
    pub fn abort(&self, name: &str) -> Operation<DeletedCluster> {
        delete::start_delete(&self.context, Command::Abort, name)
            .map(DeletedCluster::check_released)
    }
}
