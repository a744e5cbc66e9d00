//! Selects and creates the driver for a document: Palette, Cluster API, or machine pools directly on MAAS.

use std::path::{Path, PathBuf};

use clap::builder::NonEmptyStringValueParser;
use clap::{Args, ValueEnum};
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::SecretSource;
use lifecycle_driver::RunOptions;
use lifecycle_driver::any::{AnyDocument, AnyDriver, Described, check_without_management};
use lifecycle_driver::pools::{PoolDriver, for_one_command};
use lifecycle_driver::stepwise::{SetMember, check_members};
use lifecycle_driver::{Driver, ManagementCluster, Preflight};
use sdk_transport::{Error, ErrorKind};
use url::Url;

use crate::context::target_endpoints::format_url_without_credentials;
use crate::input::allowed_risks::AllowArgs;
use crate::input::inapplicable_options::{self, OptionScope};
use crate::invocation::Invocation;
use crate::output::{can_prompt, prompt_for_secret};

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum BackendKind {
    /// Spectro Cloud Palette
    Palette,
    /// A Cluster API management cluster with the MAAS provider
    ClusterApi,
}

/// Options that select the back end of a cluster.
#[derive(Args, Clone, Debug, Default)]
pub(crate) struct BackendArgs {
    /// Back end that manages the cluster [default: `managed_by` in the document, or palette]
    #[arg(
        id = "backend",
        long = "backend",
        value_name = "BACKEND",
        help_heading = "Back end options"
    )]
    pub(crate) kind: Option<BackendKind>,
    /// Kubeconfig of the Cluster API management cluster [default: $KUBECONFIG or ~/.kube/config]
    #[arg(long, value_name = "FILE", help_heading = "Back end options")]
    management: Option<PathBuf>,
    /// Kubeconfig context of the management cluster [default: the current context]
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new(), help_heading = "Back end options")]
    context: Option<String>,
    /// Namespace of the Cluster API objects [default: the context's namespace]
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new(), help_heading = "Back end options")]
    namespace: Option<String>,
}

impl BackendArgs {
    /// Returns the back end for a document, or for a cluster that was given by name.
    pub(crate) fn select_backend(&self, document: Option<&AnyDocument>) -> ManagedBy {
        let described = document.map_or(ManagedBy::Palette, AnyDocument::managed_by);
        let is_cluster =
            document.is_none_or(|document| matches!(document.described, Described::Cluster(_)));
        match self.kind {
            // The options apply only to clusters.
            _ if !is_cluster => described,
            Some(BackendKind::Palette) => ManagedBy::Palette,
            Some(BackendKind::ClusterApi) => ManagedBy::ClusterApi,
            None if self.first_given_cluster_api_flag().is_some() => ManagedBy::ClusterApi,
            None => described,
        }
    }

    /// Returns the first Cluster API option that was given.
    fn first_given_cluster_api_flag(&self) -> Option<&'static str> {
        let management = self.management.as_ref().map(|_| "--management");
        let context = self.context.as_ref().map(|_| "--context");
        let namespace = self.namespace.as_ref().map(|_| "--namespace");
        management.or(context).or(namespace)
    }

    fn management_cluster(&self) -> ManagementCluster {
        let mut management = ManagementCluster::new();
        management.kubeconfig.clone_from(&self.management);
        management.context.clone_from(&self.context);
        management.namespace.clone_from(&self.namespace);
        management
    }

    /// Describes the management cluster by its URL, or else by its context.
    pub(crate) fn describe_management_cluster(&self) -> String {
        let context = self.context.as_deref();
        let server = self.management_cluster().server_url();
        let url = server.and_then(|server| Url::parse(&server).ok());
        match (url, context) {
            (Some(url), _) => format!(
                "the management cluster {}",
                format_url_without_credentials(&url)
            ),
            (None, Some(context)) => format!("the management cluster in context \"{context}\""),
            (None, None) => "the management cluster".to_owned(),
        }
    }

    /// Returns the first option that was given, in the form that `reject_inapplicable_options` takes.
    pub(crate) fn first_given_backend_flag(&self) -> (&'static str, bool, OptionScope) {
        let backend = self.kind.map(|_| "--backend");
        let option = backend.or_else(|| self.first_given_cluster_api_flag());
        (
            option.unwrap_or_default(),
            option.is_some(),
            OptionScope::Clusters,
        )
    }

    /// Rejects Cluster API options together with `--backend palette`.
    pub(crate) fn reject_conflicting_flags(&self) -> Result<(), Error> {
        match (self.kind, self.first_given_cluster_api_flag()) {
            (Some(BackendKind::Palette), Some(option)) => {
                let message = format!("`{option}` cannot be used with `--backend palette`");
                Err(Error::invalid_input(message)
                    .with_hint(format!("remove `{option}`, or use `--backend cluster-api`")))
            }
            _ => Ok(()),
        }
    }
}

/// The option that selects the temporary cluster for a new gateway.
#[derive(Args, Debug, Default)]
pub(crate) struct BootstrapArgs {
    /// Kubeconfig, with one context, of the temporary cluster to which `apply` sends a new gateway's manifest
    #[arg(
        long,
        value_name = "FILE",
        help_heading = "Cluster and gateway options"
    )]
    bootstrap_kubeconfig: Option<PathBuf>,
}

impl BootstrapArgs {
    pub(crate) fn kubeconfig(&self) -> Option<&Path> {
        self.bootstrap_kubeconfig.as_deref()
    }

    pub(crate) fn to_options(&self) -> RunOptions {
        let path = self.kubeconfig().into_iter();
        path.fold(RunOptions::new(), RunOptions::bootstrap_kubeconfig)
    }

    /// Returns the option in the form that `reject_inapplicable_options` takes.
    pub(crate) fn flag(&self) -> (&'static str, bool, OptionScope) {
        (
            "--bootstrap-kubeconfig",
            self.bootstrap_kubeconfig.is_some(),
            OptionScope::Gateways,
        )
    }
}

impl Invocation {
    /// Creates a Cluster API driver if there is a kubeconfig. Its absence is an error only if an option asks for Cluster API.
    pub(crate) fn find_cluster_api_driver(
        &self,
        backend: &BackendArgs,
    ) -> Result<Option<lifecycle_driver::ClusterApiDriver>, Error> {
        backend.reject_conflicting_flags()?;
        if backend.kind == Some(BackendKind::Palette) {
            return Ok(None);
        }

        let driver = Driver::cluster_api(
            backend.management_cluster(),
            self.resolve_api_config()?.maas_client()?,
        );
        match backend.select_backend(None) {
            ManagedBy::ClusterApi => driver.map(Some),
            _ => Ok(driver.ok()),
        }
    }

    /// Creates the driver that the options or the document select.
    pub(crate) fn create_driver(
        &self,
        backend: &BackendArgs,
        document: Option<&AnyDocument>,
    ) -> Result<AnyDriver, Error> {
        backend.reject_conflicting_flags()?;
        let servers = self.resolve_api_config()?;
        Ok(match backend.select_backend(document) {
            ManagedBy::Engine => AnyDriver::Pools(Box::new(for_one_command(&PoolDriver::new(
                servers.maas_client()?,
            )))),
            ManagedBy::Palette => self.in_project_of(document, servers.palette_driver()?)?,
            ManagedBy::ClusterApi => {
                let driver =
                    Driver::cluster_api(backend.management_cluster(), servers.maas_client()?)?;
                AnyDriver::ClusterApi(Box::new(driver))
            }
        })
    }

    fn in_project_of(
        &self,
        document: Option<&AnyDocument>,
        driver: Driver,
    ) -> Result<AnyDriver, Error> {
        let project = document.and_then(AnyDocument::project);
        if let (Some(document), Some(named), Some(given)) =
            (document, project, &self.global_args.project)
            && named != given
        {
            let message =
                format!("`--project {given}` conflicts with the document's project \"{named}\"");
            return Err(Error::invalid_input(message)
                .with_evidence("document", document.heading())
                .with_hint("remove `--project`, or change `project` in the document"));
        }
        if document.is_some() {
            self.document_projects.add(project);
        }
        Ok(AnyDriver::from(driver).in_project(project))
    }

    /// Creates the driver for an existing resource. For a gateway, it uses the Palette that the document names.
    pub(crate) fn create_driver_for_existing_resource(
        &self,
        backend: &BackendArgs,
        document: Option<&AnyDocument>,
    ) -> Result<AnyDriver, Error> {
        let driver = self.create_driver(backend, document)?;
        Ok(match (driver, document.map(AnyDocument::gateway)) {
            (AnyDriver::Clusters(driver), Some(Ok(gateway))) => {
                AnyDriver::Clusters(Box::new(driver.for_gateway(gateway)?))
            }
            (driver, _) => driver,
        })
    }

    /// Creates the driver for `check`, `plan` and `apply`. Prompts for a gateway's MAAS API key if its document says
    /// so.
    pub(crate) async fn create_driver_for_apply(
        &self,
        backend: &BackendArgs,
        document: &AnyDocument,
    ) -> Result<AnyDriver, Error> {
        let driver = self.create_driver(backend, Some(document))?;
        let gateway = document.gateway().ok();
        let key = gateway.and_then(|gateway| Some(&gateway.maas.as_ref()?.api_key));
        if key != Some(&SecretSource::Prompt) {
            return Ok(driver);
        }
        let servers = self.resolve_api_config()?;
        let driver = servers.palette_driver_without_key()?;
        let driver = if can_prompt() {
            let prompt = format!("MAAS API key for gateway \"{}\": ", document.name());
            let key = prompt_for_secret(&prompt).await;
            let key = key.map_err(|_| Error::invalid_input("no MAAS API key was entered"))?;
            driver.maas_api_key(key.trim())
        } else {
            // The preflight check reports the missing key.
            driver
        };
        self.in_project_of(Some(document), driver)
    }

    /// Runs `call` with the driver of a document or a name, and returns the driver and the result. A name is tried as a
    /// cluster first, and then as machine pools.
    pub(crate) async fn run_with_matching_driver<T>(
        &self,
        backend: &BackendArgs,
        (name, document): (&str, Option<&AnyDocument>),
        call: impl AsyncFn(&AnyDriver) -> Result<T, Error>,
    ) -> Result<(AnyDriver, T), Error> {
        inapplicable_options::reject_inapplicable_options(
            &[backend.first_given_backend_flag()],
            [document],
        )?;

        if document.is_some() {
            let driver = self.create_driver_for_existing_resource(backend, document)?;
            let result = call(&driver).await?;
            return Ok((driver, result));
        }

        let (_, is_explicit, _) = backend.first_given_backend_flag();
        let servers = self.resolve_api_config()?;
        let may_be_pools = !is_explicit && !servers.lacks_maas();
        let error = if is_explicit || servers.has_palette_url() {
            let driver = self.create_driver(backend, None)?;
            match call(&driver).await {
                Err(error) if error.kind() == ErrorKind::NotFound && may_be_pools => Some(error),
                result => return Ok((driver, result?)),
            }
        } else {
            None
        };

        let pools = for_one_command(&PoolDriver::new(servers.maas_client()?));
        if let Err(unknown) = pools.check_name(name).await {
            return Err(error.unwrap_or(unknown));
        }
        let driver = AnyDriver::Pools(Box::new(pools));
        let result = call(&driver).await?;
        Ok((driver, result))
    }

    /// Creates the driver for each document, with the limits of the command.
    pub(crate) async fn create_set_members(
        &self,
        backend: &BackendArgs,
        documents: Vec<AnyDocument>,
        configure: impl Fn(AnyDriver) -> AnyDriver,
    ) -> Result<Vec<SetMember>, Error> {
        let mut members = Vec::new();
        for document in documents {
            let driver = configure(self.create_driver_for_apply(backend, &document).await?);
            members.push(SetMember { document, driver });
        }
        Ok(members)
    }

    /// Runs the preflight checks of each document.
    pub(crate) async fn run_preflights(
        &self,
        backend: &BackendArgs,
        bootstrap: &BootstrapArgs,
        allow: &AllowArgs,
        documents: &[AnyDocument],
    ) -> Vec<Result<Preflight, Error>> {
        let mut members = Vec::new();
        let mut without_driver = Vec::new();
        for (index, document) in documents.iter().enumerate() {
            match self.create_driver_for_apply(backend, document).await {
                Ok(driver) => members.push(SetMember {
                    document: document.clone(),
                    driver: driver
                        .with_defaults(&bootstrap.to_options())
                        .allow(allow.risks()),
                }),
                Err(error) => without_driver.push((index, error)),
            }
        }

        let mut checks = check_members(&members).await;
        for (index, error) in without_driver {
            checks.insert(
                index,
                self.check_without_driver(backend, &documents[index], error)
                    .await,
            );
        }
        checks
    }

    /// If no management cluster is available and none was specified, only MAAS is checked.
    async fn check_without_driver(
        &self,
        backend: &BackendArgs,
        document: &AnyDocument,
        error: Error,
    ) -> Result<Preflight, Error> {
        let is_named = backend.management.is_some() || backend.context.is_some();
        if is_named || backend.select_backend(Some(document)) != ManagedBy::ClusterApi {
            return Err(error);
        }
        let maas = self.resolve_api_config()?.maas_client()?;
        let preflight = check_without_management(&maas, document, &error).await?;
        Ok(preflight.in_file(&document.file))
    }
}
