//! `palette-maas delete`: shows the plans, prompts once, and deletes the clusters, gateways and machine pools.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::Code;
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyOutcome};
use lifecycle_driver::pools::PoolDriver;
use lifecycle_driver::{DeletionPreview, PlanView, ProfileSelector, Status};
use sdk_transport::{Error, Report};

use crate::args::DocumentKind;
use crate::commands::gateway::resolve_gateway_name;
use crate::commands::plan::set_target;
use crate::commands::pools::{self, HookArgs};
use crate::commands::status::fetch_status;
use crate::context::api_clients;
use crate::context::driver_selection::BackendArgs;
use crate::context::target_endpoints::TargetEndpoints;
use crate::help::APPROVAL_OPTIONS;
use crate::input::deletion_operands::{
    RequestedDeletion, leading_kind_word, read_leading_kind, read_requested_deletions,
};
use crate::input::documents::FilenameArgs;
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
    /// Names or documents of clusters, gateways, machine pools or cluster profiles. KIND/NAME gives the kind of one name
    #[arg(value_name = "NAME|FILE", required_unless_present = "filename", value_parser = NonEmptyStringValueParser::new())]
    name: Vec<String>,
    /// Skip targets that do not exist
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
    /// Absent for a plain name.
    kind: Option<DocumentKind>,
    document: Option<AnyDocument>,
    driver: AnyDriver,
    /// Set for a cluster profile.
    profile: Option<ProfileSelector>,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: DeleteArguments,
) -> Result<(), ExitReason> {
    let requested = arguments.requested_deletions(invocation).await?;
    if arguments.dry_run {
        return print_dry_run(invocation, &arguments, requested).await;
    }
    let mut is_repeat = false;
    while let Some((deleted, is_complete)) =
        delete_targets(invocation, &arguments, &requested, is_repeat).await?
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
    requested: Vec<RequestedDeletion>,
) -> Result<(), ExitReason> {
    let (mut previews, mut views) = (Vec::new(), Vec::new());
    for requested in requested {
        let (resource, _) = arguments
            .resolve_deletion_target(invocation, requested)
            .await?;
        let preview = match resource.preview().await {
            Err(error) if is_gone(&error) => Err(arguments
                .explain_missing(invocation, &resource, error)
                .await),
            preview => preview,
        };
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
    requested: &[RequestedDeletion],
    is_repeat: bool,
) -> Result<Option<DeletionResults>, ExitReason> {
    let is_single = requested.len() == 1;
    let mut found = Vec::new();
    for requested in requested.iter().cloned() {
        found.push(
            arguments
                .resolve_deletion_target(invocation, requested)
                .await?,
        );
    }
    // After a changed plan, the first attempt may have deleted some of the targets.
    let skips_missing = arguments.ignore_not_found || is_repeat;
    if !is_single
        && let Some(failures) =
            reject_unresolved_targets(invocation, arguments, &found, skips_missing).await
    {
        return Ok(Some((failures, false)));
    }
    let mut targets = TargetEndpoints::default();
    let mut deleted = Vec::new();
    let (mut existing, mut shown_plans) = (Vec::new(), Vec::new());
    for (resource, snapshot) in found {
        let is_missing = snapshot.as_ref().is_err_and(is_gone);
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
            // Its clusters may be deleted first.
            (None, Ok(_)) if resource.profile.is_some() => log_lines!("{heading}: in use\n"),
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
                let error = arguments
                    .explain_missing(invocation, &resource, error)
                    .await;
                if !arguments.ignore_not_found {
                    deleted.push(resource.to_document_result(Err(error)));
                } else if !is_gone(&error) {
                    let warning = Report::warning("", error.message());
                    log_lines!("{}", warning.with_hint(error.hint().unwrap_or_default()));
                }
                continue;
            }
            (None, Err(error))
                if resource.profile.is_some()
                    && error.kind() == sdk_transport::ErrorKind::InvalidInput =>
            {
                return Err(error.into());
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
        if arguments.ignore_not_found && outcome.as_ref().is_err_and(is_gone) {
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

/// If any target cannot be identified, returns a failure for every target, so that a typo deletes nothing.
async fn reject_unresolved_targets(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    found: &[(DeletionTarget, Result<Status, Error>)],
    skips_missing: bool,
) -> Option<Vec<DocumentResult<AnyOutcome>>> {
    let mut errors = Vec::new();
    for (resource, status) in found {
        errors.push(match resource.check_exists(status).await {
            Err(error) if !is_gone(&error) => Some(error),
            Err(error) if !skips_missing => {
                Some(arguments.explain_missing(invocation, resource, error).await)
            }
            _ => None,
        });
    }
    let ((culprit, _), cause) = found
        .iter()
        .zip(&errors)
        .find_map(|(it, error)| Some((it, error.as_ref()?)))?;
    let hint = match is_gone(cause) {
        true => "correct that name, or add `--ignore-not-found` to skip it",
        false => "fix that error, or remove that target from the command",
    };
    let failures = found.iter().zip(errors).map(|((resource, _), error)| {
        resource.to_document_result(Err(error.unwrap_or_else(|| {
            let message = format!(
                "\"{}\" was not deleted, because \"{}\" could not be resolved",
                resource.name, culprit.name
            );
            Error::invalid_input(message).with_hint(hint)
        })))
    });
    Some(failures.collect())
}

fn is_gone(error: &Error) -> bool {
    api_clients::is_object_not_found_error(error, false)
}

fn pool_driver(invocation: &Invocation) -> Result<PoolDriver, Error> {
    Ok(PoolDriver::new(
        invocation.resolve_api_config()?.maas_client()?,
    ))
}

impl DeleteArguments {
    /// Reads the operands, and checks that the options apply to them.
    async fn requested_deletions(
        &self,
        invocation: &Invocation,
    ) -> Result<Vec<RequestedDeletion>, Error> {
        let mut kind = None;
        if let Some(word) = leading_kind_word(&self.name, &self.filename_args) {
            let status = async |driver: &AnyDriver| driver.status(word).await;
            let is_name = match invocation
                .run_with_matching_driver(&self.backend, (word, None), status)
                .await
            {
                Err(error) if is_gone(&error) => false,
                found => found.map(|_| true)?,
            };
            kind = read_leading_kind(word, is_name, &self.name[1..])?;
        }
        let operands = &self.name[usize::from(kind.is_some())..];
        let requested = read_requested_deletions(kind, operands, &self.filename_args)?;
        let given = [
            (
                "--before-release",
                self.before_release.is_some(),
                OptionScope::Pools,
            ),
            ("--force", self.force.is_some(), OptionScope::Clusters),
            self.backend.first_given_backend_flag(),
        ];
        let kinds = Vec::from_iter(
            requested
                .iter()
                .map(|it| it.kind.unwrap_or(DocumentKind::Cluster)),
        );
        inapplicable_options::reject_options_of_other_kinds(&given, &kinds)?;
        if self.force.is_some() && kinds.iter().any(|it| *it != DocumentKind::Cluster) {
            let error = Error::invalid_input("`--force` applies only to clusters");
            return Err(error.with_hint(
                "delete gateways and machine pools in a separate command, without `--force`",
            ));
        }
        Ok(requested)
    }

    /// If a resource of another kind has the name of a missing target, says how to delete that resource.
    async fn explain_missing(
        &self,
        invocation: &Invocation,
        target: &DeletionTarget,
        error: Error,
    ) -> Error {
        let (_, has_backend, _) = self.backend.first_given_backend_flag();
        if has_backend || target.document.is_some() {
            return error;
        }
        let name = &target.name;
        let exists = async |kind: DocumentKind| {
            let servers = invocation.resolve_api_config()?;
            match kind {
                DocumentKind::Pools => pool_driver(invocation)?.check_name(name).await,
                DocumentKind::Gateway => servers
                    .palette_client()?
                    .gateways()
                    .find(name)
                    .await
                    .map(drop),
                DocumentKind::Profile => servers
                    .palette_driver()?
                    .preview_delete_profile(&**name)
                    .await
                    .map(drop),
                DocumentKind::Cluster => servers.palette_driver()?.place_of(name).await.map(drop),
            }
        };
        for kind in [
            DocumentKind::Pools,
            DocumentKind::Gateway,
            DocumentKind::Cluster,
            DocumentKind::Profile,
        ] {
            if kind == target.resolved_kind() || exists(kind).await.is_err() {
                continue;
            }
            let (is, is_not) = (kind.noun_phrase(), target.resolved_kind().noun_phrase());
            let delete = command!("delete", kind.word(), name);
            return Error::invalid_input(format!(
                "\"{name}\" is the name of {is}, not of {is_not}"
            ))
            .with_hint(format!("to delete {is}, run `{delete}`"));
        }
        error
    }

    /// Selects the driver of a resource and fetches its status.
    async fn resolve_deletion_target(
        &self,
        invocation: &Invocation,
        requested: RequestedDeletion,
    ) -> Result<(DeletionTarget, Result<Status, Error>), Error> {
        let RequestedDeletion {
            mut name,
            kind,
            document,
        } = requested;
        let backend = &self.backend;
        let named_kind = match kind {
            _ if self.force.is_some() => Some(DocumentKind::Cluster),
            Some(DocumentKind::Profile) => kind,
            _ if document.is_some() => None,
            // With `--yes`, a name must not fall back to machine pools of the same name. Without it, the user sees the
            // machines before confirming.
            None if self.yes && invocation.resolve_api_config()?.has_palette_url() => {
                Some(DocumentKind::Cluster)
            }
            kind => kind,
        };
        let mut profile = None;
        let status =
            async |driver: &AnyDriver| fetch_status(driver, &name, document.as_ref()).await;
        let (driver, snapshot) = match named_kind {
            Some(DocumentKind::Cluster) => {
                let driver = invocation.create_driver(backend, document.as_ref())?;
                if self.force.is_some() {
                    driver.palette("`--force`")?;
                }
                let snapshot = status(&driver).await;
                (driver, snapshot)
            }
            Some(DocumentKind::Gateway) => {
                let servers = invocation.resolve_api_config()?;
                name = resolve_gateway_name(&servers.palette_client()?, &name).await?;
                let driver = servers.palette_driver()?;
                let snapshot = driver.gateway_status(&name).await;
                (AnyDriver::Clusters(Box::new(driver)), snapshot)
            }
            Some(DocumentKind::Profile) => {
                let driver = invocation.resolve_api_config()?.palette_driver()?;
                let selector = match &document {
                    Some(document) => (&document.profile()?).into(),
                    None => ProfileSelector::from(&*name),
                };
                let preview = driver
                    .preview_delete_profile(profile.insert(selector).clone())
                    .await;
                if let Ok(preview) = &preview {
                    name.clone_from(&preview.name);
                }
                (
                    AnyDriver::Clusters(Box::new(driver)),
                    preview.map(|_| Status::default()),
                )
            }
            Some(DocumentKind::Pools) => {
                let driver = pool_driver(invocation)?;
                let snapshot = match driver.check_name(&name).await {
                    Ok(()) => driver.status(&name).await,
                    Err(error) => Err(error),
                };
                (AnyDriver::Pools(Box::new(driver)), snapshot)
            }
            None => match invocation
                .run_with_matching_driver(backend, (&name, document.as_ref()), status)
                .await
            {
                Ok((driver, snapshot)) => (driver, Ok(snapshot)),
                Err(error) => {
                    let driver = match invocation
                        .create_driver_for_existing_resource(backend, document.as_ref())
                    {
                        // Without Palette, a name can only refer to machine pools.
                        Err(_) if is_gone(&error) => {
                            AnyDriver::Pools(Box::new(pool_driver(invocation)?))
                        }
                        Err(_) if document.is_none() => return Err(error),
                        driver => driver?,
                    };
                    (driver, Err(error))
                }
            },
        };
        let hooks = HookArgs {
            before_release: self.before_release.clone(),
            after_deploy: None,
        };
        let resource = DeletionTarget {
            name,
            kind,
            document,
            profile,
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
        } else if resources.iter().all(|it| it.profile.is_some()) {
            format!("Delete {names} {targets}?")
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
        self.kind == Some(DocumentKind::Gateway)
    }

    fn resolved_kind(&self) -> DocumentKind {
        match self.is_machine_pools() {
            true => DocumentKind::Pools,
            false => self.kind.unwrap_or(DocumentKind::Cluster),
        }
    }

    /// Returns the kind as the heading of a plan names it.
    fn kind(&self) -> &'static str {
        match self.resolved_kind() {
            DocumentKind::Pools => "Machine pools",
            DocumentKind::Gateway => "Gateway",
            DocumentKind::Cluster => "Cluster",
            DocumentKind::Profile => "Cluster profile",
        }
    }

    /// Fails unless the name identifies one resource, or what an interrupted deletion left of it.
    async fn check_exists(&self, status: &Result<Status, Error>) -> Result<(), Error> {
        match (&self.driver, status) {
            // A document has a status even if its pools do not exist.
            (AnyDriver::Pools(driver), _) => driver.check_name(&self.name).await,
            (_, Ok(_)) => Ok(()),
            // The status of a new cluster may be unreadable, although the cluster can be deleted.
            (_, Err(_)) => self.preview().await.map(drop),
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
        if self.is_gateway() || self.profile.is_some() {
            view.kind = self.kind();
        }
        Ok(view)
    }

    /// Returns the Palette project of a cluster, if it is known.
    async fn palette_project(&self) -> Option<String> {
        match &self.driver {
            AnyDriver::Clusters(driver) if !self.is_gateway() && self.profile.is_none() => {
                driver.place_of(&self.name).await.ok()?
            }
            _ => None,
        }
    }

    fn format_heading(&self) -> String {
        match &self.document {
            Some(document) => format_document_heading(document),
            None => format!("{} {}", self.kind().to_lowercase(), self.name),
        }
    }

    async fn preview(&self) -> Result<DeletionPreview, Error> {
        if let (AnyDriver::Clusters(driver), Some(profile)) = (&self.driver, &self.profile) {
            return driver.preview_delete_profile(profile.clone()).await;
        }
        match &self.driver {
            AnyDriver::Clusters(driver) if self.is_gateway() => {
                driver.preview_delete_gateway(&self.name).await
            }
            driver => {
                driver
                    .preview_delete(&self.name, self.document.as_ref())
                    .await
            }
        }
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
            ..
        } = self;
        if let (AnyDriver::Clusters(driver), true) = (driver, self.is_gateway()) {
            return Ok(run_with_progress(invocation, driver.delete_gateway(name))
                .await?
                .into());
        }
        if let (AnyDriver::Clusters(driver), Some(profile)) = (driver, &self.profile) {
            return Ok(
                run_with_progress(invocation, driver.delete_profile(profile.clone()))
                    .await?
                    .into(),
            );
        }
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
