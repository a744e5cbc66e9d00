//! `palette-maas delete`: shows the plans, prompts once, and deletes the clusters, gateways and machine pools.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::Code;
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyOutcome};
use lifecycle_driver::pools::PoolDriver;
use lifecycle_driver::{DeletionPreview, Look, PlanView};
use sdk_transport::{Error, Report};

use crate::commands::plan::set_target;
use crate::commands::pools::{self, HookArgs};
use crate::commands::status::fetch_status;
use crate::context::api_clients;
use crate::context::driver_selection::BackendArgs;
use crate::context::target_endpoints::TargetEndpoints;
use crate::help::APPROVAL_OPTIONS;
use crate::input::documents::{FilenameArgs, is_resource_name_not_file_path, read_documents};
use crate::input::inapplicable_options::{self, OptionScope};
use crate::input::saved_plan::PlanFileArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::{self, DocumentResult, format_document_heading};
use crate::output::format::OutputArgs;
use crate::output::node_table::NodeTable;
use crate::output::plan_text::log_plan;
use crate::output::plans::{print_plans, shows_all};
use crate::output::progress::{LogArgs, run_with_progress};
use crate::output::prompt_for_plan_approval;

const DELETION: &str = "Deletion options";

#[derive(Args, Debug)]
pub(crate) struct DeleteArguments {
    /// Names of clusters or machine pools, or documents of clusters, gateways or machine pools
    #[arg(value_name = "NAME|FILE", required_unless_present = "filename", value_parser = NonEmptyStringValueParser::new())]
    name: Vec<String>,
    /// Succeed even if there is nothing to delete
    #[arg(long, help_heading = DELETION)]
    ignore_not_found: bool,
    /// Force delete a Palette cluster whose deletion is stuck. Its machines are listed, but not released
    #[arg(long, value_name = "REASON", help_heading = DELETION)]
    force: Option<String>,
    /// Machine pools: run CMD before releasing an in-use machine, with MACHINE_NAME, MACHINE_ADDRESSES, MACHINE_POOL and MACHINE_ID in its environment
    #[arg(long, value_name = "CMD", help_heading = DELETION)]
    before_release: Option<String>,
    /// Skip the confirmation prompt
    #[arg(short, long, help_heading = APPROVAL_OPTIONS)]
    yes: bool,
    /// Show the plan without deleting anything. To save it for --plan, add `-o json`
    #[arg(long, help_heading = APPROVAL_OPTIONS)]
    dry_run: bool,
    #[command(flatten)]
    plan: PlanFileArgs,
    #[command(flatten)]
    filename_args: FilenameArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

/// A resource to delete, and its driver.
struct DeletionTarget {
    name: String,
    document: Option<AnyDocument>,
    driver: AnyDriver,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: DeleteArguments,
) -> Result<(), ExitReason> {
    if arguments.dry_run {
        return print_dry_run(invocation, &arguments).await;
    }
    let mut is_repeat = false;
    while let Some((deleted, is_complete)) =
        delete_targets(invocation, &arguments, is_repeat).await?
    {
        let was_prompted = !arguments.yes && !arguments.plan.has_plan_file();
        if !was_prompted || !document_results::log_plans_changed_since_approval(&deleted) {
            return document_results::print_results(invocation, deleted, u8::from(!is_complete));
        }
        is_repeat = true;
    }
    Ok(())
}

/// Implements `--dry-run`.
async fn print_dry_run(
    invocation: &Invocation,
    arguments: &DeleteArguments,
) -> Result<(), ExitReason> {
    let (mut previews, mut views) = (Vec::new(), Vec::new());
    for (name, document) in arguments.resources_in_deletion_order()? {
        let (resource, _) = arguments
            .resolve_deletion_target(invocation, name, document)
            .await?;
        let preview = resource.preview().await;
        if let Ok(preview) = &preview {
            views.push(resource.build_view(invocation, &arguments.backend, preview)?);
        }
        previews.push(resource.to_document_result(preview));
    }
    let is_feasible = |entry: &DocumentResult<DeletionPreview>| {
        entry.result.as_ref().is_ok_and(DeletionPreview::feasible)
    };
    let all_feasible = previews.iter().all(is_feasible);
    print_plans(invocation, previews, &views, u8::from(!all_feasible))
}

type DeletionResults = (Vec<DocumentResult<AnyOutcome>>, bool);

/// Deletes the targets, and returns the results and whether everything is gone. Returns `None` if `--ignore-not-found`
/// leaves nothing to report.
async fn delete_targets(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    is_repeat: bool,
) -> Result<Option<DeletionResults>, ExitReason> {
    let named = arguments.resources_in_deletion_order()?;
    let is_single = named.len() == 1;
    let mut found = Vec::new();
    for (name, document) in named {
        found.push(
            arguments
                .resolve_deletion_target(invocation, name, document)
                .await?,
        );
    }
    let mut targets = TargetEndpoints::default();
    let mut deleted = Vec::new();
    let (mut existing, mut shown_plans) = (Vec::new(), Vec::new());
    for (resource, snapshot) in found {
        let is_missing =
            matches!(&snapshot, Err(error) if api_clients::is_object_not_found_error(error, false));
        // A forced deletion follows no plan. If the preview fails or is blocked, the deletion itself reports why.
        let preview = match arguments.force.is_none() || is_missing {
            true => resource.preview().await.ok(),
            false => None,
        };
        let project = match &snapshot {
            Ok(_) => resource.palette_project().await,
            Err(_) => None,
        };
        let mut endpoints = TargetEndpoints::default();
        for endpoints in [&mut endpoints, &mut targets] {
            let document = resource.document.as_ref();
            endpoints.add_driver_endpoints(
                invocation,
                &arguments.backend,
                &resource.driver,
                document,
            )?;
            endpoints.add_palette_project(project.clone());
        }
        let heading = endpoints.format_heading(resource.kind(), &resource.name);
        match (preview.as_ref().filter(|it| it.feasible()), snapshot) {
            (Some(preview), _) => {
                log_plan(&resource.build_view(invocation, &arguments.backend, preview)?);
                if is_missing {
                    log!(
                        "\"{}\" is already deleted, but left resources behind.",
                        resource.name
                    );
                }
            }
            (None, Ok(snapshot)) => {
                let nodes = NodeTable::new(&resource.driver, &resource.name, &snapshot);
                let nodes = nodes.render(&OutputArgs::default())?;
                log_lines!("{heading}\n\n{}", nodes.trim_end());
                log!("");
            }
            (None, Err(error)) if is_missing => {
                if !is_single {
                    log!("{heading}: not found");
                }
                let error = match resource.driver {
                    AnyDriver::Pools(_) => error,
                    _ => error.with_hint("check the name and the Palette project; for machine pools, run `palette-maas delete FILE`"),
                };
                if !arguments.ignore_not_found {
                    deleted.push(resource.to_document_result(Err(error)));
                }
                continue;
            }
            // A cluster that was just created, or whose gateway is gone, can still be deleted.
            (None, Err(error)) => {
                let message = format!("cannot read the status of \"{}\"", resource.name);
                let warning = Report::warning("", message).with_evidence("cause", error.message());
                log_lines!("{heading}\n\n{warning}");
                log!("");
            }
        }
        shown_plans.push(preview.and_then(|preview| preview.agreement));
        existing.push(resource);
    }
    let names: Vec<&str> = existing.iter().map(|resource| &*resource.name).collect();
    if let Some(plans) = arguments.plan.read_saved_plans(&names)? {
        for (resource, plan) in existing.iter_mut().zip(&plans) {
            resource.driver = resource.driver.clone().with_limits(Some(plan), None);
        }
    } else if !arguments.yes && !existing.is_empty() {
        let planned = existing.iter_mut().zip(&shown_plans);
        for (resource, plan) in planned.filter(|_| arguments.force.is_none()) {
            resource.driver = resource.driver.clone().with_limits(plan.as_ref(), None);
        }
        prompt_for_plan_approval(
            &arguments.confirmation_prompt(&existing, &targets),
            is_repeat,
        )
        .await?;
    }
    let mut is_complete = true;
    for resource in &existing {
        let outcome = resource
            .delete(invocation, arguments.force.as_deref())
            .await;
        if arguments.ignore_not_found && is_not_found_error(&outcome) {
            continue;
        }
        is_complete &= outcome.as_ref().is_ok_and(AnyOutcome::is_complete);
        deleted.push(resource.to_document_result(outcome));
    }
    if deleted.is_empty() {
        return Ok(None);
    }
    Ok(Some((deleted, is_complete)))
}

fn is_not_found_error(outcome: &Result<AnyOutcome, Error>) -> bool {
    matches!(outcome, Err(error) if api_clients::is_object_not_found_error(error, false))
}

impl DeleteArguments {
    /// Returns the names and documents in deletion order: clusters before the gateways that they need.
    fn resources_in_deletion_order(&self) -> Result<Vec<(String, Option<AnyDocument>)>, Error> {
        let (names, files): (Vec<&String>, Vec<&String>) = self
            .name
            .iter()
            .partition(|name| is_resource_name_not_file_path(name));
        let files = files.into_iter().map(Into::into);
        let files: Vec<_> = files
            .chain(self.filename_args.filename.iter().cloned())
            .collect();
        let documents = read_documents(&files, self.filename_args.recursive)?;
        let documents = documents.into_iter().rev().map(Some);
        let documents: Vec<_> = names.iter().map(|_| None).chain(documents).collect();
        let given = [
            (
                "--before-release",
                self.before_release.is_some(),
                OptionScope::Pools,
            ),
            ("--force", self.force.is_some(), OptionScope::Clusters),
            self.backend.first_given_backend_flag(),
        ];
        inapplicable_options::reject_inapplicable_options(
            &given,
            documents.iter().map(Option::as_ref),
        )?;
        let is_cluster = |document: &Option<AnyDocument>| {
            document
                .as_ref()
                .is_none_or(|document| document.cluster().is_ok())
        };
        if self.force.is_some() && !documents.iter().all(is_cluster) {
            let error = Error::invalid_input("`--force` applies only to clusters");
            return Err(error.with_hint(
                "delete gateways and machine pools in a separate command, without `--force`",
            ));
        }
        let mut names = names.into_iter();
        let named = documents.into_iter().map(|document| {
            let name = document.as_ref().map(AnyDocument::name);
            let name = name.or_else(|| names.next().map(String::as_str));
            (name.unwrap_or_default().to_owned(), document)
        });
        Ok(named.collect())
    }

    /// Selects the driver of a resource and fetches its status.
    async fn resolve_deletion_target(
        &self,
        invocation: &Invocation,
        name: String,
        document: Option<AnyDocument>,
    ) -> Result<(DeletionTarget, Result<Look, Error>), Error> {
        let backend = &self.backend;
        let status =
            async |driver: &AnyDriver| fetch_status(driver, &name, document.as_ref()).await;
        // With `--yes`, a name must not fall back to machine pools of the same name. Without it, the user sees the
        // machines before confirming.
        let assumes_cluster =
            document.is_none() && self.yes && invocation.resolve_api_config()?.has_palette_url();
        let (driver, snapshot) = if self.force.is_some() || assumes_cluster {
            let driver = invocation.create_driver(backend, document.as_ref())?;
            if self.force.is_some() {
                driver.palette("`--force`")?;
            }
            let snapshot = status(&driver).await;
            (driver, snapshot)
        } else {
            let named = (&*name, document.as_ref());
            match invocation
                .run_with_matching_driver(backend, named, status)
                .await
            {
                Ok((driver, snapshot)) => (driver, Ok(snapshot)),
                Err(error) => {
                    let driver = match invocation
                        .create_driver_for_existing_resource(backend, document.as_ref())
                    {
                        // Without Palette, a name can only refer to machine pools.
                        Err(_) if api_clients::is_object_not_found_error(&error, false) => {
                            let driver =
                                PoolDriver::new(invocation.resolve_api_config()?.maas_client()?);
                            AnyDriver::Pools(Box::new(driver))
                        }
                        Err(_) if document.is_none() => return Err(error),
                        driver => driver?,
                    };
                    (driver, Err(error))
                }
            }
        };
        let hooks = HookArgs {
            before_release: self.before_release.clone(),
            after_deploy: None,
        };
        let resource = DeletionTarget {
            name,
            document,
            driver: pools::add_shell_hooks_to_pool_driver(driver, &hooks),
        };
        Ok((resource, snapshot))
    }

    fn confirmation_prompt(
        &self,
        resources: &[DeletionTarget],
        targets: &TargetEndpoints,
    ) -> String {
        let names = resources
            .iter()
            .map(|resource| format!("\"{}\"", resource.name));
        let names = names.collect::<Vec<_>>().join(", ");
        let their = if resources.len() == 1 { "its" } else { "their" };
        if self.force.is_some() {
            format!("Force delete {names} {targets}, without releasing {their} machines?")
        } else if resources.iter().all(DeletionTarget::is_machine_pools) {
            format!("Release all machines of {names} {targets}?")
        } else {
            format!("Delete {names} {targets}, and release {their} machines?")
        }
    }
}

impl DeletionTarget {
    const fn is_machine_pools(&self) -> bool {
        matches!(self.driver, AnyDriver::Pools(_))
    }

    fn is_gateway(&self) -> bool {
        let document = self.document.as_ref();
        document.is_some_and(|document| document.gateway().is_ok())
    }

    /// Returns the kind as the heading of a plan names it.
    fn kind(&self) -> &'static str {
        match (self.is_machine_pools(), self.is_gateway()) {
            (true, _) => "Machine pools",
            (_, true) => "Gateway",
            _ => "Cluster",
        }
    }

    fn build_view(
        &self,
        invocation: &Invocation,
        backend: &BackendArgs,
        preview: &DeletionPreview,
    ) -> Result<PlanView, Error> {
        let mut view = preview.view(shows_all(invocation));
        set_target(
            &mut view,
            invocation,
            backend,
            &self.driver,
            self.document.as_ref(),
        )?;
        Ok(view)
    }

    /// Returns the Palette project of a cluster, if it is known.
    async fn palette_project(&self) -> Option<String> {
        match &self.driver {
            AnyDriver::Clusters(driver) if !self.is_gateway() => {
                driver.place_of(&self.name).await.ok()?
            }
            _ => None,
        }
    }

    fn format_heading(&self) -> String {
        match &self.document {
            Some(document) => format_document_heading(document),
            None if self.is_machine_pools() => format!("machine pools {}", self.name),
            None => format!("cluster {}", self.name),
        }
    }

    async fn preview(&self) -> Result<DeletionPreview, Error> {
        let document = self.document.as_ref();
        self.driver.preview_delete(&self.name, document).await
    }

    fn to_document_result<T>(&self, result: Result<T, Error>) -> DocumentResult<T> {
        DocumentResult {
            name: self.name.clone(),
            heading: self.format_heading(),
            result,
        }
    }

    async fn delete(
        &self,
        invocation: &Invocation,
        force: Option<&str>,
    ) -> Result<AnyOutcome, Error> {
        let Self {
            name,
            document,
            driver,
        } = self;
        if let Some(reason) = force {
            let driver = driver.palette("`--force`")?;
            let forced = run_with_progress(invocation, driver.force_delete(name, reason));
            return Ok(forced.await?.into());
        }
        match run_with_progress(invocation, driver.delete(name, document.as_ref())?).await {
            // A cluster that is still being created must be aborted.
            Err(error) if error.code() == Code::DeleteNotProvisioned.as_str() => {
                let aborted = run_with_progress(invocation, driver.palette("abort")?.abort(name));
                Ok(aborted.await?.into())
            }
            deleted => deleted,
        }
    }
}
