//! The public methods of [`Driver`], which delegate to the other modules.
//!
//! This is the only module of the back end that imports the other back ends, `any` or `ffi`. The struct is
//! declared in the parent module so that those modules can name it without an import cycle.

use std::path::PathBuf;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument};
use lifecycle_core::{Plan, Policy, World};
use palette_client::{Kubeconfig, ProfilesOptions};
use sdk_transport::{Error, Secret};
use serde_json::Value;

use super::Driver;
use super::context::Context;
use super::create::{CreatedCluster, start_create, start_submit};
use super::delete::{DeletionMode, find_existing_resources, preview_deletion, start_deletion};
use super::describe::{describe_cluster, describe_for_cluster_api, fetch_kubeconfig, fetch_status};
use super::gateway::delete::{preview_gateway_deletion, start_gateway_deletion};
use super::gateway::install::{InstalledGateway, start_gateway_install};
use super::gateway::preflight::{fetch_gateway_status, preflight_gateway, preview_gateway};
use super::gateway::require_gateway_context;
use super::gateway::wizard::{
    GatewayAnswers, GatewayQuestion, GatewayStep, Reply, next_wizard_step, run_wizard,
};
use super::plan::{UpdatePreview, observe_world};
use super::preflight::preflight_cluster;
use super::preview::{check_document, preview_apply};
use super::project::describe_cluster_project;
use super::repave::UpdateOptions;
use super::update::{
    UpdatedCluster, preview_cluster_update, profile_update_options, start_apply, start_update,
};
use super::watch::{start_follow, start_follow_gateway};
use crate::any::AnyDriver;
use crate::deletion::DeletedCluster;
use crate::ffi::start_without_hooks;
use crate::plan::render;
use crate::pools::Servers;
use crate::preflight::Preflight;
use crate::status::Look;
use crate::{
    Agreement, AppliedCluster, ApplyOptions, ClusterApiDriver, ClusterPreview, Created,
    DeletionPreview, DocumentRef, ManagementCluster, Operation, WatchOptions,
};

impl Driver {
    /// A driver over a client of MAAS and a client of Palette whose scope is the project to work in; the client needs to name none if there is only one.
    /// Its clock is that of the client of MAAS.
    #[must_use]
    pub fn new(maas: maas_client::Client, palette: palette_client::Client) -> Self {
        let context = Context::new(maas, palette);
        Self { context }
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

    /// How Palette's gateway is to reach MAAS, for cloud accounts that have to be created. The endpoint is MAAS's address as the gateway
    /// sees it.
    #[must_use]
    pub fn account_credentials(
        mut self,
        endpoint: impl Into<String>,
        api_key: impl Into<Secret>,
    ) -> Self {
        self.context.account = Some((endpoint.into(), api_key.into()));
        self
    }

    /// The same for a gateway that sees MAAS at the address that this driver uses.
    #[must_use]
    pub fn account_api_key(self, api_key: impl Into<Secret>) -> Self {
        let endpoint = self.context.maas_address();
        self.account_credentials(endpoint, api_key)
    }

    /// Sets limits, tolerances and step times.
    #[must_use]
    pub fn policy(mut self, policy: Policy) -> Self {
        self.context.policy = policy;
        self
    }

    /// Sets how operations are watched.
    #[must_use]
    pub fn watch(mut self, options: WatchOptions) -> Self {
        self.context.watch = options;
        self
    }

    /// Limits operations to a saved plan, which a preview returns in its `agreement` field.
    ///
    /// An operation that would exceed the plan finishes the work in progress and then fails with `PLAN_CHANGED`.
    #[must_use]
    pub fn agreed(mut self, agreement: &Agreement) -> Self {
        self.context.limits.agreement = Some(Arc::new(agreement.clone()));
        self
    }

    /// Sets the maximum count or percentage of in-use machines that an operation may release or redeploy.
    ///
    /// An operation that would exceed the limit does not start. This overrides `max_lost` in the document.
    #[must_use]
    pub fn max_lost(mut self, limit: lifecycle_core::Pct) -> Self {
        self.context.limits.max_lost = Some(limit);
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
    /// use palette_maas::driver::ClusterFile;
    ///
    /// let cluster = ClusterFile::read("cluster.yaml")?;
    /// let report = driver.check(&cluster).await;
    /// println!("{report}");
    /// report.into_result()?;
    /// # Ok(()) }
    /// ```
    ///
    /// This method never fails: a read error is reported as a finding. Use [`Driver::preflight`] if the cluster must
    /// not exist yet.
    pub async fn check<'a>(&self, document: impl Into<DocumentRef<'a>>) -> Preflight {
        check_document(&self.context, document.into()).await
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
        document: impl Into<DocumentRef<'a>>,
    ) -> Result<ClusterPreview, Error> {
        preview_apply(&self.context, document.into()).await
    }

    /// Creates the cluster that a document describes, makes the one that there is as described, or goes on with what an earlier run left. It
    /// can be called again at any time: what is done already is not done twice.
    ///
    /// No node is replaced unless [`ApplyOptions::approve_repave`] allows it. Nodes that an approved operation has left to replace need no second approval.
    ///
    /// # Errors
    /// As [`Driver::create`] and [`Driver::update`]; [`Refused`](sdk_transport::ErrorKind::Refused) with the code `APPROVAL_NEEDED` if nodes have to be
    /// replaced and nobody has approved it: `replaces` of its details has their host names, and nothing was changed;
    /// [`StateConflict`](sdk_transport::ErrorKind::StateConflict) if the cluster is being deleted.
    pub fn apply<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &ApplyOptions,
    ) -> Operation<AppliedCluster> {
        start_apply(&self.context, document.into().into_owned(), options.into())
    }

    /// Looks at everything that a creation needs, changes nothing, and says everything that it found at once.
    ///
    /// It never fails: what cannot be read is a finding. `positions` are those of the document's text, so that findings have a line; pass
    /// the default for a document that never was text.
    pub fn preflight<'a>(
        &'a self,
        document: &'a ClusterDocument,
        positions: &'a Positions,
    ) -> BoxFuture<'a, Preflight> {
        Box::pin(preflight_cluster(&self.context, document, positions))
    }

    /// Creates the cluster that a document describes, and watches it until it is running, healthy and all of its nodes are ready.
    ///
    /// First everything of [`Driver::preflight`] is looked at, then the request is judged; nothing is sent unless both agree. A cloud account
    /// of the document's name that leads to the same MAAS through the same gateway is used; otherwise the gateway tries the credentials, and
    /// the account is created. If the answer to a creation gets lost, the thing is looked for by its name and never asked for twice.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) with all findings in its details; [`FailedState`](ErrorKind::FailedState),
    /// [`Timeout`](ErrorKind::Timeout); [`OutcomeUnknown`](ErrorKind::OutcomeUnknown) if something may exist that cannot be found; and those
    /// of the two clients. Whatever exists then is what [`Operation::created`] says.
    pub fn create(
        &self,
        document: &ClusterDocument,
        positions: &Positions,
    ) -> Operation<CreatedCluster> {
        start_create(&self.context, document, positions)
    }

    /// The first half of [`Driver::create`]: judges the request, creates the account if need be and asks for the cluster, without watching
    /// it. The result is the cluster's uid.
    ///
    /// # Errors
    /// As [`Driver::create`].
    pub fn submit(&self, document: &ClusterDocument, positions: &Positions) -> Operation<String> {
        start_submit(&self.context, document, positions)
    }

    /// What would be done to make the cluster as the document describes it: what differs, and the plan by `cluster_api`, the rules that
    /// Palette follows, with the other strategy beside it. Changes nothing.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with the code of the rule: `E_NOT_FOUND`, `E_UPDATE_WHILE_PROVISIONING`, …; `E_UNSUPPORTED` for
    /// edits that an update does not carry out (see [`Edit`](crate::Edit)), all of them under `problems` of the details, each with its place
    /// and the way to do it by hand; and those of the two clients.
    pub async fn preview_update<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
    ) -> Result<UpdatePreview, Error> {
        preview_cluster_update(&self.context, document.into()).await
    }

    /// Makes the cluster as the document describes it, watches until it is, and compares what happened with the plan.
    ///
    /// If nothing differs but the cluster is not there yet, because its creation or an earlier update was left, it waits for that. A profile is exchanged for its other version, a pool is replaced as a whole. The engine's actions are never sent to Palette: it rolls
    /// by itself.
    ///
    /// # Errors
    /// As [`Driver::preview_update`]; [`Refused`](sdk_transport::ErrorKind::Refused) with the plan's blockers, before anything is changed;
    /// [`FailedState`](sdk_transport::ErrorKind::FailedState) and [`Timeout`](sdk_transport::ErrorKind::Timeout) of the watch.
    pub fn update<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &UpdateOptions,
    ) -> Operation<UpdatedCluster> {
        start_update(&self.context, document.into().into_owned(), options.clone())
    }

    /// What an update of the profile from one document to another sends, without a look at any cluster.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if a document's profile is not there, and those of the client.
    pub async fn profile_options(
        &self,
        from: &ClusterDocument,
        to: &ClusterDocument,
    ) -> Result<ProfilesOptions, Error> {
        profile_update_options(&self.context, from, to).await
    }

    /// What [`Driver::delete`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); those of the two clients. What stands in the way is in [`DeletionPreview::blockers`].
    pub fn preview_delete<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(preview_deletion(&self.context, name))
    }

    /// Deletes a cluster that is provisioned, waits until Palette calls it deleted and MAAS has every machine back, and removes the cloud
    /// account if the driver had created it and no other cluster uses it. Then it looks whether anything is left over. If the cluster is gone
    /// already and its account is not, the account is removed.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); [`Refused`](ErrorKind::Refused): `E_DELETE_NOT_PROVISIONED`; [`FailedState`](ErrorKind::FailedState) and
    /// [`Timeout`](ErrorKind::Timeout) of the watch; those of the two clients.
    pub fn delete(&self, name: &str) -> Operation<DeletedCluster> {
        start_deletion(&self.context, name, DeletionMode::Delete)
    }

    /// Stops a cluster that is still being provisioned and gives everything back. As [`Driver::delete`] otherwise.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused): `E_ABORT_ALREADY_PROVISIONED`; and as [`Driver::delete`].
    pub fn abort(&self, name: &str) -> Operation<DeletedCluster> {
        start_deletion(&self.context, name, DeletionMode::Abort)
    }

    /// Declares a cluster deleted that has been Deleting for at least 15 minutes. Machines stay behind and are named as left over. Only administrators of
    /// the tenant or of the project may: Palette is asked what the key is.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) before anything is sent: `E_FORBIDDEN_ROLE`, `E_FORCE_NOT_DELETING`, `E_FORCE_TOO_EARLY` with the
    /// remaining time, `E_DELETED`; and as [`Driver::delete`].
    pub fn force_delete(&self, name: &str, reason: &str) -> Operation<DeletedCluster> {
        let reason = reason.to_owned();
        start_deletion(&self.context, name, DeletionMode::Force { reason })
    }

    /// Reads back which of these things exist, and under which uid; with them the machines that an existing cluster holds.
    ///
    /// For after an operation that was stopped or failed.
    ///
    /// # Errors
    /// Those of the two clients.
    pub fn read_back<'a>(&'a self, created: &'a Created) -> BoxFuture<'a, Result<Created, Error>> {
        Box::pin(find_existing_resources(&self.context, created))
    }

    /// A cluster as Palette and MAAS show it now: its state, nodes and machines.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound); those of the two clients.
    pub fn status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Look, Error>> {
        Box::pin(fetch_status(&self.context, name))
    }

    /// Reports what a cluster is like now and each change from there on, until it is gone. Nothing is changed.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) at the beginning; those of the two clients that do not pass.
    pub fn follow(&self, name: &str) -> Operation<()> {
        start_follow(&self.context, name)
    }

    /// The document of a cluster that exists: applying it changes nothing. Write it to a file with [`document::write`](crate::document::write).
    ///
    /// Values of secret variables are not in it; the cluster keeps them.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound); those of the two clients.
    pub fn describe<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<ClusterDocument, Error>> {
        Box::pin(describe_cluster(&self.context, name))
    }

    /// The same for Cluster API, to go on without Palette: with the image that the machines have and the version of Kubernetes, which in Palette are
    /// the profile's. It describes another cluster of this name; nothing is moved.
    ///
    /// # Errors
    /// As [`Driver::describe`].
    pub fn describe_for_cluster_api<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<ClusterDocument, Error>> {
        Box::pin(describe_for_cluster_api(&self.context, name))
    }

    /// The kubeconfig of a cluster, with the rights of an administrator. It prints as `***`.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if there is no such cluster, or as long as it has no API server; those of the client.
    pub fn kubeconfig<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Kubeconfig, Error>> {
        Box::pin(fetch_kubeconfig(&self.context, name))
    }

    /// In which project the cluster of this name is: `in the project Default`. Nothing if Palette does not tell.
    ///
    /// # Errors
    /// As [`Driver::status`].
    pub fn place_of<'a>(
        &'a self,
        cluster: &'a str,
    ) -> BoxFuture<'a, Result<Option<String>, Error>> {
        Box::pin(describe_cluster_project(&self.context, cluster))
    }

    /// What MAAS and Palette show of the things that a document names, as the world that the engine judges: the machines of its resource
    /// pools, its subnet, its gateway and, if it exists, the cluster.
    ///
    /// # Errors
    /// Those of the two clients.
    pub async fn observe(&self, document: &ClusterDocument) -> Result<World, Error> {
        observe_world(&self.context, document).await
    }

    /// The same plan for people: each action is a sentence with the host names that they know, and bookkeeping is left out.
    ///
    /// # Errors
    /// Those of the client of MAAS, which knows the host names.
    pub fn plan_in_words<'a>(&'a self, plan: &'a Plan) -> BoxFuture<'a, Result<Plan, Error>> {
        Box::pin(render::describe_plan(plan, &self.context.maas))
    }

    /// Returns the worker machines of a cluster as the target of a rolling restart or a repair.
    #[must_use]
    pub fn workers(&self, cluster: &str) -> Servers {
        let context = &self.context;
        let manager = Arc::new(context.clone());
        Servers::of_cluster(
            cluster,
            manager,
            &context.maas,
            &context.watch,
            &context.limits,
        )
    }

    /// The same, for calls that take the name of a gateway and not its document.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the document's key is missing, or names a Palette for which this driver has none.
    pub fn for_gateway(&self, gateway: &GatewayDocument) -> Result<Self, Error> {
        require_gateway_context(&self.context, gateway).map(|context| Self { context })
    }

    /// What to ask next for the document of a gateway, or the document when all is answered. An answer that does not do is asked for again, with
    /// what is wrong with it.
    ///
    /// The order is that of the vendor's installer; zones, domains and pools are those that MAAS has, with how many machines fit.
    ///
    /// # Errors
    /// Those of the client of MAAS, which is asked for what there is to choose.
    pub fn gateway_question<'a>(
        &'a self,
        answers: &'a GatewayAnswers,
    ) -> BoxFuture<'a, Result<GatewayStep, Error>> {
        Box::pin(next_wizard_step(&self.context, answers))
    }

    /// Asks one question after the other until the document is complete.
    ///
    /// # Errors
    /// Those of `ask`, which is how to stop, and of [`Driver::gateway_question`].
    pub async fn guide_gateway<F>(
        &self,
        ask: impl FnMut(GatewayQuestion) -> F,
    ) -> Result<GatewayDocument, Error>
    where
        F: Future<Output = Result<Reply, Error>>,
    {
        run_wizard(&self.context, ask).await
    }

    /// Looks at everything that the installation of a gateway needs, changes nothing, and says everything that it found at once.
    ///
    /// Of a gateway that exists, it looks at what [`install_gateway`](Driver::install_gateway) would still add. It never fails: what cannot be read is a
    /// finding. `positions` are those of the document's text, so that findings have a line.
    pub fn preflight_gateway<'a>(
        &'a self,
        gateway: &'a GatewayDocument,
        positions: &'a Positions,
    ) -> BoxFuture<'a, Preflight> {
        Box::pin(preflight_gateway(&self.context, gateway, positions))
    }

    /// What [`Driver::apply_gateway`] would do with this document: whether it can be done, what differs, and which nodes are replaced. Changes nothing.
    ///
    /// # Errors
    /// Those of the two clients. What stands in the way is in [`ClusterPreview::blockers`].
    pub fn preview_gateway<'a>(
        &'a self,
        gateway: &'a GatewayDocument,
        positions: &'a Positions,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(preview_gateway(&self.context, gateway, positions))
    }

    /// Installs a gateway as its document describes it, and waits until it can take on work: about forty minutes.
    ///
    /// Palette begins on a small cluster that the caller brings (`kind create cluster` will do, on a machine that reaches both Palette and MAAS)
    /// and moves to machines of MAAS from there. What has to be applied to it is written to the file `manifest`, which only its owner can read; the event
    /// [`ApplyManifest`](crate::EventKind::ApplyManifest) says when. Whoever listens applies it, or a person does.
    ///
    /// The same call goes on with an installation that was broken off, and answers at once for a gateway that runs as described. One that does not is made so,
    /// as [`Driver::update`] does it with clusters: it grows from one node to three once there are machines and addresses for them, and gets other machines,
    /// SSH keys, NTP servers and patching.
    ///
    /// # Errors
    /// Everything that [`Driver::preflight_gateway`] finds, before anything is done; `E_PCG_SHRINK` for a smaller gateway; `E_UNSUPPORTED` for what Palette
    /// cannot change of one that runs, such as its domain; the clients' errors;
    /// [`Timeout`](sdk_transport::ErrorKind::Timeout) with the state in which the gateway was seen last.
    pub fn install_gateway(
        &self,
        gateway: &GatewayDocument,
        positions: &Positions,
        manifest: impl Into<PathBuf>,
    ) -> Operation<InstalledGateway> {
        let options = UpdateOptions::default();
        start_gateway_install(&self.context, gateway, positions, manifest.into(), options)
    }

    /// The same, but nodes of a gateway that runs are not replaced unless the options allow it, as [`Driver::apply`] does it with clusters.
    ///
    /// # Errors
    /// As [`Driver::install_gateway`]; [`Refused`](sdk_transport::ErrorKind::Refused) with the code `APPROVAL_NEEDED` and the nodes that would be replaced, before anything is
    /// changed.
    pub fn apply_gateway(
        &self,
        gateway: &GatewayDocument,
        positions: &Positions,
        manifest: impl Into<PathBuf>,
        options: &ApplyOptions,
    ) -> Operation<InstalledGateway> {
        start_gateway_install(
            &self.context,
            gateway,
            positions,
            manifest.into(),
            options.into(),
        )
    }

    /// The nodes and machines of a gateway as Palette and MAAS show them now; none while it is being registered.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound); those of the two clients.
    pub fn gateway_status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Look, Error>> {
        Box::pin(fetch_gateway_status(&self.context, name))
    }

    /// The same for a gateway.
    ///
    /// # Errors
    /// As [`Driver::follow`].
    pub fn follow_gateway(&self, name: &str) -> Operation<()> {
        start_follow_gateway(&self.context, name)
    }

    /// What [`Driver::delete_gateway`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); those of the two clients. What stands in the way is in [`DeletionPreview::blockers`].
    pub fn preview_delete_gateway<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(preview_gateway_deletion(&self.context, name))
    }

    /// Deletes a private cloud gateway, and waits until MAAS has its machines back. What does not come back is named as left over, with the
    /// command that releases it.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); [`StateConflict`](ErrorKind::StateConflict) that names the clusters that need the gateway; those of the
    /// two clients.
    pub fn delete_gateway(&self, name: &str) -> Operation<DeletedCluster> {
        start_gateway_deletion(&self.context, name)
    }

    /// Starts the operation called `name` with JSON arguments. [`AnyDriver::start`] lists the operations.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name or invalid arguments.
    pub fn start(&self, name: &str, given: Value) -> Result<Operation<String>, Error> {
        let driver = AnyDriver::Clusters(Box::new(self.clone()));
        start_without_hooks(&driver, name, given)
    }

    /// Runs the query called `name` with JSON arguments. [`AnyDriver::ask`] lists the queries.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name or invalid arguments, and the
    /// errors of the method with that name.
    pub fn ask<'a>(&'a self, name: &'a str, given: Value) -> BoxFuture<'a, Result<String, Error>> {
        let driver = AnyDriver::Clusters(Box::new(self.clone()));
        Box::pin(async move { driver.ask(name, given).await })
    }
}
