//! The public methods of [`Driver`], which delegate to the other modules.
//!
//! This is the only module of the back end that imports the other back ends or the run options. The struct
//! is declared in the parent module so that those modules can name it without an import cycle.

use std::path::PathBuf;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use lifecycle_core::spec;
use lifecycle_core::spec::GatewayDocument;
use lifecycle_core::{Plan, Policy, World};
use palette_client::{Kubeconfig, ProfilesOptions};
use sdk_transport::{Error, Secret};

use super::commands::delete::{
    DeletionMode, drop_already_deleted_resources, preview_deletion, start_deletion,
};
use super::commands::describe::{
    export_cluster_api_document, export_document, fetch_kubeconfig, fetch_status,
};
use super::context::Context;
use super::gateway::delete::{preview_gateway_deletion, start_gateway_deletion};
use super::gateway::preflight::fetch_gateway_status;
use super::gateway::upgrade::start_gateway_upgrade;
use super::gateway::upgrade_plan::preview_gateway_upgrade;
use super::gateway::wizard::{
    GatewayAnswers, GatewayQuestion, GatewayStep, Reply, next_wizard_step, run_wizard,
};
use super::gateway::{VendorInstaller, context_for_existing_gateway, vendor_installers};
use super::observe::machine_claims::list_local_nodes;
use super::plan::update::fetch_planning_input;
use super::{ClusterOrGateway, Driver};
use crate::maas_access::is_maas_configured;

use super::commands::follow::{start_cluster_event_stream, start_gateway_event_stream};
use super::commands::replace::{preview_replace, start_replace};
use super::commands::scale::{Resize, start_gateway_resize, start_scale};
use super::commands::update::build_profile_update_request;
use super::observe::profile_export::Overrides;
use super::observe::project::fetch_cluster_project_label;
use crate::driver_methods::{cluster_node_methods, run_setters};
use crate::plan::steps;
use crate::pools::{
    PoolDriver, RepairOptions, RepairPreview, RepairedMachines, ServiceOptions, ServicePreview,
    ServiceTargets, ServicedPools,
};
use crate::preflight::Preflight;
use crate::{
    AppliedCluster, ApplyOptions, ClusterApiDriver, ClusterPreview, Created, DeletedCluster,
    DeletionPreview, ManagementCluster, ObservedNode, Operation, Status,
};

impl Driver {
    /// Creates a driver that works in the project of the Palette client and uses the clock of the MAAS client.
    ///
    /// The Palette client needs no project if the tenant has only one.
    #[must_use]
    pub fn new(maas: maas_client::Client, palette: palette_client::Client) -> Self {
        let context = Context::new(Some(maas), palette);
        Self { context }
    }

    /// Creates a driver that has no access to MAAS, and uses the clock of the Palette client.
    ///
    /// It reads, plans and makes changes in place, and warns of the checks that it skips. To add or remove nodes, also
    /// set [`without_maas`](Self::without_maas).
    ///
    /// ```no_run
    /// # mod palette_maas { pub(crate) use {lifecycle_driver as driver, palette_client as palette}; }
    /// # async fn example() -> Result<(), sdk_transport::Error> {
    /// use palette_maas::{driver::Driver, palette};
    ///
    /// let driver = Driver::from_palette(palette::Client::from_env()?).without_maas(true);
    /// driver.scale("edge-lab", Some("workers"), 5).await?;
    /// # Ok(()) }
    /// ```
    #[must_use]
    pub fn from_palette(palette: palette_client::Client) -> Self {
        let context = Context::new(None, palette);
        Self { context }
    }

    /// Makes the driver send MAAS no request, and add and remove nodes without the checks that need MAAS. Default: `false`.
    ///
    /// Palette may then release a machine that is in maintenance, or allocate one whose disks a machine pool keeps.
    /// Approvals, `max_lost`, saved plans and the deletion rules still apply. Calls that act on machines, such as
    /// [`service`](Self::service), fail with [`MAAS_NEEDED`](crate::MAAS_NEEDED).
    #[must_use]
    pub fn without_maas(mut self, skip: bool) -> Self {
        self.context.maas.is_skipped = skip;
        self.context.limits.accepts_unknown_maas = skip;
        self
    }

    /// Makes [`describe`](Self::describe) and its relatives export credentials instead of masks. Default: `false`.
    ///
    /// `apply` keeps the stored value for a mask, so only a document for another cluster needs this.
    #[must_use]
    pub fn show_secrets(mut self, show: bool) -> Self {
        self.context.shows_secrets = show;
        self
    }

    /// Makes previews and `apply` also remove the settings and pools that no document has set. Default: `false`.
    ///
    /// Other clients' add-on profiles, role bindings and namespaces still stay. A saved plan remembers this choice.
    #[must_use]
    pub fn prune(mut self, prune: bool) -> Self {
        self.context.limits.prunes = prune;
        self
    }

    /// Creates a driver that manages clusters through a Cluster API management cluster, without Palette.
    ///
    /// The clusters use the machines of the given MAAS region. See [`ClusterApiDriver`] for an example.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the kubeconfig is missing or invalid. This function
    /// sends no requests.
    pub fn cluster_api(
        management: impl Into<ManagementCluster>,
        maas: maas_client::Client,
    ) -> Result<ClusterApiDriver, Error> {
        ClusterApiDriver::new(&management.into(), maas)
    }

    /// Sets the MAAS URL (as the gateway reaches it) and API key for cloud accounts that the driver creates.
    #[must_use]
    pub fn account_credentials(
        mut self,
        endpoint: impl Into<String>,
        api_key: impl Into<Secret>,
    ) -> Self {
        self.context.account = Some((Some(endpoint.into()), api_key.into()));
        self
    }

    /// Sets the MAAS API key for cloud accounts that the driver creates, with the URL of the driver's MAAS client.
    #[must_use]
    pub fn maas_api_key(mut self, api_key: impl Into<Secret>) -> Self {
        let endpoint = self.context.maas.address().map(str::to_owned);
        self.context.account = Some((endpoint, api_key.into()));
        self
    }

    /// Makes the driver apply a new gateway's manifest itself, to the temporary cluster in this kubeconfig.
    ///
    /// The file must have exactly one context. Checks and previews test the connection and the permissions, and no
    /// manifest file is written.
    #[must_use]
    pub fn bootstrap_kubeconfig(mut self, path: impl Into<PathBuf>) -> Self {
        self.context.bootstrap_kubeconfig = Some(path.into());
        self
    }

    /// Sets where [`Driver::apply`] writes the manifest that registers a new gateway. Default: `gateway-manifest.yaml`.
    #[must_use]
    pub fn gateway_manifest(mut self, path: impl Into<PathBuf>) -> Self {
        self.context.gateway_manifest = Some(path.into());
        self
    }

    /// Creates a driver from `MAAS_URL`, `MAAS_API_KEY`, `PALETTE_URL`, `PALETTE_API_KEY` and `PALETTE_PROJECT`.
    ///
    /// If neither MAAS variable is set, the driver is that of [`from_palette`](Self::from_palette).
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) names a variable that is missing or malformed.
    pub fn from_env() -> Result<Self, Error> {
        let maas = is_maas_configured(sdk_transport::environment::text)
            .then(maas_client::Client::from_env);
        let context = Context::new(maas.transpose()?, palette_client::Client::from_env()?);
        Ok(Self { context })
    }

    run_setters!();

    /// Sets the engine's limits, tolerances and step durations.
    #[must_use]
    pub fn policy(mut self, policy: Policy) -> Self {
        self.context.policy = policy;
        self
    }

    /// Checks every prerequisite of [`Driver::apply`] and reports all findings together. Changes nothing.
    ///
    /// For a new cluster, it checks what the creation needs. For an existing cluster, it checks whether the update is
    /// possible.
    ///
    /// ```no_run
    /// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
    /// # async fn example(driver: lifecycle_driver::Driver) -> Result<(), sdk_transport::Error> {
    /// use palette_maas::driver::ClusterDocument;
    ///
    /// let cluster = ClusterDocument::read("cluster.yaml")?;
    /// let report = driver.check(&cluster).await;
    /// println!("{report}");
    /// report.into_result()?;
    /// # Ok(()) }
    /// ```
    ///
    /// This method never fails: a read error is reported as a finding.
    pub async fn check<'a>(&self, document: impl ClusterOrGateway<'a>) -> Preflight {
        document.check_with(self).await
    }

    /// Returns the plan for [`Driver::apply`], without changing anything.
    ///
    /// The result shows whether the change is feasible, which nodes it replaces, and whether that needs approval.
    ///
    /// ```no_run
    /// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
    /// # async fn example(driver: lifecycle_driver::Driver, document: lifecycle_core::spec::ClusterDocument) -> Result<(), sdk_transport::Error> {
    /// use palette_maas::driver::ApplyOptions;
    ///
    /// let preview = driver.preview(&document).await?;
    /// if preview.feasible && preview.replaces.is_empty() {
    ///     driver.apply(&document, &ApplyOptions::new()).await?;
    /// }
    /// # Ok(()) }
    /// ```
    ///
    /// # Errors
    /// Any error from the MAAS or Palette client. Problems that would prevent the change are not errors; they are in
    /// [`ClusterPreview::blockers`].
    pub async fn preview<'a>(
        &self,
        document: impl ClusterOrGateway<'a>,
    ) -> Result<ClusterPreview, Error> {
        document.preview_with(self).await
    }

    /// Creates or updates a cluster or a gateway to match a document. Repeat the call to resume an interrupted run.
    ///
    /// A new gateway needs a [`bootstrap_kubeconfig`](Self::bootstrap_kubeconfig), or you apply its
    /// [manifest](Self::gateway_manifest) yourself.
    ///
    /// Replacing nodes requires [`ApplyOptions::approve_repave`]. Resuming an approved replacement needs no new
    /// approval.
    ///
    /// # Errors
    /// - [`Refused`](sdk_transport::ErrorKind::Refused) with `APPROVAL_NEEDED`, before any change, if a replacement is
    ///   not approved. `replaces` in the details lists the hostnames.
    /// - [`StateConflict`](sdk_transport::ErrorKind::StateConflict) if the cluster is being deleted.
    /// - [`Refused`](sdk_transport::ErrorKind::Refused) with the findings or blockers in its details, before any change.
    /// - [`FailedState`](sdk_transport::ErrorKind::FailedState) or [`Timeout`](sdk_transport::ErrorKind::Timeout).
    /// - [`OutcomeUnknown`](sdk_transport::ErrorKind::OutcomeUnknown) if a resource may exist but was not found.
    ///   [`Operation::created`] lists the resources that exist after an error.
    pub fn apply<'a, D: ClusterOrGateway<'a>>(
        &self,
        document: D,
        options: &ApplyOptions,
    ) -> Operation<D::Applied> {
        document.apply_with(&self.with_options(options))
    }

    /// Returns the plan for [`Driver::scale`], without changing anything.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the pool is unknown or autoscaled,
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    pub fn preview_scale<'a>(
        &'a self,
        cluster: &'a str,
        pool: Option<&'a str>,
        size: u32,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(async move {
            let resize = Resize::observe(&self.context, cluster, pool, size).await?;
            Ok(resize.assess().await?.preview)
        })
    }

    /// Sets the size of a worker pool, and waits until its nodes are ready. Changes nothing else.
    ///
    /// `pool` is optional if the cluster has only one worker pool.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with the plan's blockers,
    /// [`Timeout`](sdk_transport::ErrorKind::Timeout), and the errors of [`Driver::preview_scale`].
    pub fn scale(&self, cluster: &str, pool: Option<&str>, size: u32) -> Operation<AppliedCluster> {
        start_scale(&self.context, cluster, pool, size)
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
        Box::pin(preview_replace(&self.context, cluster, options))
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
        start_replace(&self.context, cluster, options)
    }

    /// Builds the request that changes a cluster's profile from one document's to another's. Reads no cluster.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if either profile does not exist, or any client error.
    pub async fn profile_options(
        &self,
        from: &spec::ClusterDocument,
        to: &spec::ClusterDocument,
    ) -> Result<ProfilesOptions, Error> {
        build_profile_update_request(&self.context, from, to).await
    }

    /// Returns the plan for [`Driver::delete`], including [`DeletionPreview::blockers`], without changing anything.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    pub fn preview_delete<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(preview_deletion(&self.context, name, DeletionMode::Delete))
    }

    /// Deletes a provisioned cluster, waits until MAAS has released its machines, and reports leftover resources.
    ///
    /// Also deletes the cloud account if the driver created it and no other cluster uses it, even if the cluster is
    /// already gone.
    ///
    /// # Errors
    /// - [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    /// - [`Refused`](sdk_transport::ErrorKind::Refused) with `E_DELETE_NOT_PROVISIONED`, or afterwards with
    ///   [`LEFTOVERS`](crate::LEFTOVERS) if a machine is still allocated.
    /// - [`FailedState`](sdk_transport::ErrorKind::FailedState) or [`Timeout`](sdk_transport::ErrorKind::Timeout).
    pub fn delete(&self, name: &str) -> Operation<DeletedCluster> {
        start_deletion(&self.context, name, DeletionMode::Delete)
    }

    /// Returns the plan for [`Driver::abort`], without changing anything.
    #[doc(hidden)]
    pub fn preview_abort<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(preview_deletion(&self.context, name, DeletionMode::Abort))
    }

    /// Stops a cluster that is still being provisioned, and then cleans up like [`Driver::delete`].
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with `E_ABORT_ALREADY_PROVISIONED`, and the errors of
    /// [`Driver::delete`].
    pub fn abort(&self, name: &str) -> Operation<DeletedCluster> {
        start_deletion(&self.context, name, DeletionMode::Abort)
    }

    /// Force-deletes a cluster that has been Deleting for at least 15 minutes. Requires a tenant or project admin.
    ///
    /// The machines are not released, and are reported as leftovers.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused), before any change, with `E_FORBIDDEN_ROLE`,
    /// `E_FORCE_NOT_DELETING`, `E_DELETED` or `E_FORCE_TOO_EARLY` (which gives the remaining time), and the errors of
    /// [`Driver::delete`].
    pub fn force_delete(&self, name: &str, reason: &str) -> Operation<DeletedCluster> {
        let reason = reason.to_owned();
        start_deletion(&self.context, name, DeletionMode::Force { reason })
    }

    /// Returns the resources in `created` that still exist, with their UIDs and the machines of an existing cluster.
    ///
    /// Use this after an operation has failed or was stopped.
    ///
    /// # Errors
    /// Any error from the MAAS or Palette client.
    pub fn read_back<'a>(&'a self, created: &'a Created) -> BoxFuture<'a, Result<Created, Error>> {
        Box::pin(drop_already_deleted_resources(&self.context, created))
    }

    /// Returns the current state, nodes and machines of a cluster.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    pub fn status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Status, Error>> {
        Box::pin(async {
            Ok(self
                .explain(fetch_status(&self.context, name).await?, name)
                .await)
        })
    }

    fn explain<'a>(&'a self, status: Status, name: &'a str) -> BoxFuture<'a, Status> {
        let context = &self.context;
        Box::pin(crate::status::faults::explain(
            status,
            name,
            context.maas.client(),
            &context.policy.timings,
        ))
    }

    /// Reports the status of a cluster and then each change, until the cluster is deleted. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the cluster does not exist, or a permanent client error.
    pub fn follow(&self, name: &str) -> Operation<()> {
        start_cluster_event_stream(&self.context, name)
    }

    /// Exports an existing cluster as a document, which [`document::write`](crate::document::write) can format.
    ///
    /// Applying the document changes nothing. Settings that a document cannot express, such as the values of secret
    /// variables, are omitted with a warning.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    pub fn describe<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<spec::ClusterDocument, Error>> {
        Box::pin(export_document(&self.context, name, Overrides::Values))
    }

    /// Exports a cluster like [`Driver::describe`], with a `patch` in place of `values` wherever it gives the same result.
    ///
    /// # Errors
    /// The errors of [`Driver::describe`].
    pub fn describe_with_patches<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<spec::ClusterDocument, Error>> {
        Box::pin(export_document(&self.context, name, Overrides::Patches))
    }

    /// Exports a Palette cluster as a Cluster API document, with the image and Kubernetes version of its profile.
    ///
    /// The document describes a new cluster with the same name. Nothing is migrated.
    ///
    /// # Errors
    /// The errors of [`Driver::describe`].
    pub fn describe_for_cluster_api<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<spec::ClusterDocument, Error>> {
        Box::pin(export_cluster_api_document(&self.context, name))
    }

    /// Returns the admin kubeconfig of a cluster. The value prints as `***`.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the cluster or its API server does not exist, or any client
    /// error.
    pub fn kubeconfig<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Kubeconfig, Error>> {
        Box::pin(fetch_kubeconfig(&self.context, name))
    }

    /// Describes the project of a cluster, such as `in the project Default`. Returns `None` if the project is unknown.
    ///
    /// # Errors
    /// The errors of [`Driver::status`].
    pub fn place_of<'a>(
        &'a self,
        cluster: &'a str,
    ) -> BoxFuture<'a, Result<Option<String>, Error>> {
        Box::pin(fetch_cluster_project_label(&self.context, cluster))
    }

    /// Returns the engine's input for a document: its candidate machines, subnet, gateway and any existing cluster.
    ///
    /// # Errors
    /// Any error from the MAAS or Palette client.
    pub async fn observe(&self, document: &spec::ClusterDocument) -> Result<World, Error> {
        fetch_planning_input(&self.context, document).await
    }

    /// Rewrites a plan for display: each action becomes a sentence with hostnames, and internal actions are omitted.
    ///
    /// # Errors
    /// Any error from the MAAS client, which looks up the hostnames.
    pub fn describe_plan<'a>(&'a self, plan: &'a Plan) -> BoxFuture<'a, Result<Plan, Error>> {
        Box::pin(steps::describe_plan(plan, self.context.maas.client()))
    }

    /// Returns the worker machines of a cluster as the target of a rolling restart or a repair.
    #[must_use]
    pub fn workers(&self, cluster: &str) -> ServiceTargets {
        let context = &self.context;
        let manager = Arc::new(context.clone());
        let Some(maas) = context.maas.client() else {
            return ServiceTargets::without_maas(cluster, &context.maas, &context.clock);
        };
        ServiceTargets::for_cluster(cluster, manager, maas, context)
    }

    cluster_node_methods!();

    /// Returns the instructions for installing a gateway with Spectro Cloud's own installers.
    #[must_use]
    pub fn vendor_installers(&self, gateway: &GatewayDocument) -> [VendorInstaller; 2] {
        vendor_installers(gateway)
    }

    /// Returns a driver for the Palette URL and API key in a gateway document. Use it for methods that take a gateway
    /// name. If that key is missing and the URL is the driver's, the driver keeps its own key.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the document names another Palette, and has no key for it.
    pub fn for_gateway(&self, gateway: &GatewayDocument) -> Result<Self, Error> {
        context_for_existing_gateway(&self.context, gateway).map(|context| Self { context })
    }

    /// Returns the next question of the gateway wizard, or the finished document. An invalid answer repeats its
    /// question.
    ///
    /// Questions follow the order of the vendor's installer. Zones, domains and resource pools come from MAAS.
    ///
    /// # Errors
    /// Any error from the MAAS client.
    pub fn gateway_question<'a>(
        &'a self,
        answers: &'a GatewayAnswers,
    ) -> BoxFuture<'a, Result<GatewayStep, Error>> {
        Box::pin(next_wizard_step(&self.context, answers))
    }

    /// Runs the gateway wizard: calls `ask` for each question until the document is complete.
    ///
    /// # Errors
    /// An error from `ask`, which is the way to cancel, or from [`Driver::gateway_question`].
    pub async fn gateway_wizard<F>(
        &self,
        ask: impl FnMut(GatewayQuestion) -> F,
    ) -> Result<GatewayDocument, Error>
    where
        F: Future<Output = Result<Reply, Error>>,
    {
        run_wizard(&self.context, ask).await
    }

    /// Returns the plan for [`Driver::resize_gateway`], without changing anything.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    pub fn preview_resize_gateway<'a>(
        &'a self,
        name: &'a str,
        size: u32,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(async move {
            let resize = Resize::observe_gateway(&self.context, name, size).await?;
            Ok(resize.assess().await?.preview)
        })
    }

    /// Sets the size of a gateway, and waits until its nodes are ready. Changes nothing else.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with the plan's blockers; a gateway cannot shrink.
    pub fn resize_gateway(&self, name: &str, size: u32) -> Operation<AppliedCluster> {
        start_gateway_resize(&self.context, name, size)
    }

    /// Returns the plan for [`upgrade_gateway`](Self::upgrade_gateway). Changes nothing.
    ///
    /// If MAAS is unreachable, the plan skips the checks that need it, and has a warning.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), and errors of the API clients. Problems that prevent the upgrade are
    /// the preview's blockers.
    pub fn preview_upgrade_gateway<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(preview_gateway_upgrade(&self.context, name))
    }

    /// Installs the updates that Palette offers for a gateway, and waits until its nodes are replaced. Repeat the call to
    /// resume an interrupted upgrade.
    ///
    /// The call is your approval to replace the nodes.
    ///
    /// # Errors
    /// Fails before any change if one of the gateway's machines is locked or in maintenance, if no spare machine is free,
    /// or if the upgrade exceeds [`max_lost`](Self::max_lost) or the [`plan`](Self::plan).
    pub fn upgrade_gateway(&self, name: &str, options: &ApplyOptions) -> Operation<AppliedCluster> {
        let context = &self.with_options(options).context;
        start_gateway_upgrade(context, name, context.consent)
    }

    /// Returns the current state, nodes and machines of a gateway. A gateway that is still registering has no nodes.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    pub fn gateway_status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Status, Error>> {
        Box::pin(async {
            Ok(self
                .explain(fetch_gateway_status(&self.context, name).await?, name)
                .await)
        })
    }

    /// Exports an installed gateway as a document. Applying the document changes nothing.
    ///
    /// The document refers to environment variables for its secrets. It lacks the settings that only the vendor's
    /// installer uses, such as `image_registry`.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), [`StateConflict`](sdk_transport::ErrorKind::StateConflict) if
    /// Palette manages no nodes for the gateway, or any client error.
    pub fn describe_gateway<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<GatewayDocument, Error>> {
        Box::pin(super::gateway::describe::export_gateway(
            &self.context,
            name,
        ))
    }

    /// Lists every allocated or deployed machine with what holds it, according to MAAS and Palette. Changes nothing.
    ///
    /// # Errors
    /// Errors of [`machine_holders`](crate::machine_holders).
    pub fn machine_holders(&self) -> BoxFuture<'_, Result<crate::MachineHolders, Error>> {
        Box::pin(async move {
            let maas = self.context.maas.require(
                "list the holders of machines",
                "only MAAS lists the allocated machines",
            )?;
            crate::holders::list_holders(maas, vec![self]).await
        })
    }

    /// Reports the status of a gateway and then each change, until the gateway is deleted. Changes nothing.
    ///
    /// # Errors
    /// The errors of [`Driver::follow`].
    pub fn follow_gateway(&self, name: &str) -> Operation<()> {
        start_gateway_event_stream(&self.context, name)
    }

    /// Returns the plan for [`Driver::delete_gateway`], including [`DeletionPreview::blockers`], without changing
    /// anything.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    pub fn preview_delete_gateway<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(preview_gateway_deletion(&self.context, name))
    }

    /// Deletes a private cloud gateway and waits until MAAS has released its machines.
    ///
    /// # Errors
    /// - [`Refused`](sdk_transport::ErrorKind::Refused) with [`LEFTOVERS`](crate::LEFTOVERS) if a machine is not released.
    /// - [`NotFound`](sdk_transport::ErrorKind::NotFound), or any client error.
    /// - [`StateConflict`](sdk_transport::ErrorKind::StateConflict) with the clusters that still use the gateway.
    pub fn delete_gateway(&self, name: &str) -> Operation<DeletedCluster> {
        start_gateway_deletion(&self.context, name)
    }

    pub(crate) fn preview_delete_or_abort<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(preview_deletion(
            &self.context,
            name,
            DeletionMode::DeleteOrAbort,
        ))
    }

    pub(crate) fn delete_or_abort(&self, name: &str) -> Operation<DeletedCluster> {
        start_deletion(&self.context, name, DeletionMode::DeleteOrAbort)
    }

    /// Returns whether the cluster with this UID has nodes, and they are not in another MAAS region.
    #[doc(hidden)]
    pub fn has_nodes_in_region<'a>(&'a self, uid: &'a str) -> BoxFuture<'a, Result<bool, Error>> {
        let nodes = list_local_nodes(&self.context, &self.context.palette, uid);
        Box::pin(async { Ok(!nodes.await?.is_empty()) })
    }
}
