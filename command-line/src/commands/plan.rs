//! `palette-maas check` and `palette-maas plan`. Neither changes any infrastructure.

use std::fmt::{self, Display, Formatter};
use std::path::PathBuf;

use clap::Args;
use lifecycle_core::{Plan, duration_text};
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyPreview};
use lifecycle_driver::{Look, Preflight};
use sdk_transport::text::OneLine;
use sdk_transport::{Error, ErrorKind};
use serde::Serialize;

use crate::commands::status::fetch_status;
use crate::context::driver_selection::BackendArgs;
use crate::context::target_endpoints::TargetEndpoints;
use crate::input::documents::DocumentArgs;
use crate::input::gateway_dependencies::GatewaysInRun;
use crate::input::{inapplicable_options, saved_plan};
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::{self, DocumentResult, is_human_readable_format};
use crate::output::escape_control_chars;
use crate::output::format::Format;
use crate::output::hints::SHOW_STEPS;
use crate::output::html_report::{Section, Timeline, render_page};

#[derive(Args, Debug)]
pub(crate) struct CheckArguments {
    #[command(flatten)]
    files: DocumentArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

#[derive(Args, Debug)]
pub(crate) struct PlanArguments {
    #[command(flatten)]
    files: DocumentArgs,
    /// End with 2 if something is to do
    #[arg(long)]
    detailed_exitcode: bool,
    /// Also save the plan in this file, for `apply --plan`; if it cannot be carried out, the file is removed
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    backend: BackendArgs,
}

impl PlanArguments {
    pub(crate) const fn new(files: DocumentArgs, backend: BackendArgs) -> Self {
        Self {
            files,
            detailed_exitcode: false,
            out: None,
            backend,
        }
    }
}

pub(crate) async fn run_preflight_checks(
    invocation: &Invocation,
    arguments: CheckArguments,
) -> Result<(), ExitReason> {
    let documents = arguments.files.read_documents()?;
    let backend = &arguments.backend;
    inapplicable_options::reject_inapplicable_options(
        &[backend.first_given_backend_flag()],
        documents.iter().map(Some),
    )?;
    let gateways = GatewaysInRun::new(&documents);
    let (mut is_ok, mut found) = (true, Vec::new());
    for document in &documents {
        let checked = invocation.run_document_preflight(backend, document).await;
        let checked = checked
            .map(|preflight| gateways.downgrade_preflight_gateway_errors(document, preflight));
        is_ok &= checked.as_ref().is_ok_and(Preflight::is_ok);
        found.push(DocumentResult::new(document, checked));
    }
    document_results::print_results(invocation, found, u8::from(!is_ok))
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: PlanArguments,
) -> Result<(), ExitReason> {
    let out = arguments
        .out
        .as_deref()
        .map(saved_plan::PlanOutputFile::remove_previous_plan)
        .transpose()?;
    let documents = arguments.files.read_documents()?;
    let backend = &arguments.backend;
    inapplicable_options::reject_inapplicable_options(
        &[backend.first_given_backend_flag()],
        documents.iter().map(Some),
    )?;
    let gateways = GatewaysInRun::new(&documents);
    let mut planned = Vec::new();
    let mut sections = Vec::new();
    let mut targets = TargetEndpoints::default();
    for document in &documents {
        let driver = invocation
            .create_driver_for_apply(backend, document)
            .await?;
        let preview = preview_document(&driver, document, &gateways).await;
        targets.add_driver_endpoints(invocation, backend, &driver, Some(document))?;
        preview
            .iter()
            .for_each(|preview| targets.add_palette_project_from_preview(preview));
        if let (Some(Format::Html), Ok(preview)) = (invocation.output.format, &preview) {
            sections.push(build_plan_html_section(&driver, document, preview).await?);
        }
        let steps = match &preview {
            Ok(preview) if is_human_readable_format(invocation) => {
                driver.describe_plan(preview.plan()).await?
            }
            _ => Plan::default(),
        };
        let described = preview.map(|preview| PreviewWithSteps { preview, steps });
        planned.push(DocumentResult::new(document, described));
    }
    let previews = || planned.iter().map(|outcome| outcome.result.as_ref());
    let is_feasible = previews().all(|result| result.is_ok_and(|result| result.preview.feasible()));
    let has_work = previews().any(|result| result.is_ok_and(|result| result.preview.has_work()));
    let code = match (is_feasible, arguments.detailed_exitcode && has_work) {
        (false, _) => 1,
        (true, true) => 2,
        (true, false) => 0,
    };
    if let Some(out) = out.filter(|_| is_feasible) {
        out.save(&planned)?;
    }
    match invocation.output.format {
        Some(Format::Html) if previews().all(|result| result.is_ok()) => {
            document_results::combine_print_result_with_exit_code(
                invocation.output.print_text(&render_page(&sections)),
                code,
            )
        }
        _ if is_human_readable_format(invocation) => {
            print_plans(invocation, &targets, planned, code)
        }
        _ => document_results::print_results(invocation, planned, code),
    }
}

/// Prints the plans as text, below a heading that names the endpoints.
fn print_plans(
    invocation: &Invocation,
    targets: &TargetEndpoints,
    mut planned: Vec<DocumentResult<PreviewWithSteps>>,
    code: u8,
) -> Result<(), ExitReason> {
    let plans = planned.iter_mut();
    let mut plans = plans
        .filter_map(|entry| entry.result.as_mut().ok())
        .peekable();
    if plans.peek().is_some() {
        let written = invocation.output.print_text(&targets.format_heading());
        if written.is_err() {
            return document_results::combine_print_result_with_exit_code(written, code);
        }
    }
    plans.for_each(|plan| targets.remove_redundant_project_from_preview(&mut plan.preview));
    document_results::print_results(invocation, planned, code)
}

/// Previews a document, assuming that the gateways of the same run are installed first.
pub(crate) async fn preview_document(
    driver: &AnyDriver,
    document: &AnyDocument,
    gateways: &GatewaysInRun,
) -> Result<AnyPreview, Error> {
    let preview = driver.preview(document).await?;
    Ok(gateways.downgrade_preview_gateway_blockers(document, preview))
}

/// Returns the status before the document is applied, or `None` if the resource does not exist.
pub(crate) async fn fetch_status_if_exists(
    driver: &AnyDriver,
    document: &AnyDocument,
) -> Result<Option<Look>, Error> {
    match fetch_status(driver, document.name(), Some(document)).await {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        snapshot => snapshot.map(Some),
    }
}

/// A preview and its timed steps. Only the preview is serialized.
#[derive(Serialize)]
#[serde(transparent)]
struct PreviewWithSteps {
    preview: AnyPreview,
    #[serde(skip)]
    steps: Plan,
}

/// Longer plans show only the number of steps, unless the format is `wide`.
const MAX_LISTED_STEPS: usize = 16;

impl Display for PreviewWithSteps {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Self { preview, steps } = self;
        f.write_str(&format_preview(preview, f.alternate()))?;
        // The preview of machine pools already includes its steps.
        let lists_own_steps = matches!(preview, AnyPreview::PoolsPreview(_));
        if lists_own_steps || !preview.feasible() || steps.steps.is_empty() {
            return Ok(());
        }
        if steps.steps.len() > MAX_LISTED_STEPS && !f.alternate() {
            return write!(f, "\n  {} {SHOW_STEPS}", steps.steps.len());
        }
        f.write_str("\n\nSteps, as they usually go:")?;
        let start = preview.plan().steps.first().map_or(0, |step| step.at_ms);
        for step in &steps.steps {
            let after = step.at_ms.saturating_sub(start) / 1000;
            let after = duration_text(u32::try_from(after).unwrap_or(u32::MAX));
            let actions: Vec<&str> = step.actions.iter().map(|action| &*action.id).collect();
            write!(f, "\n  after {after:<10} {}", OneLine(actions.join(", ")))?;
        }
        Ok(())
    }
}

/// Formats a preview as text. With `show_all`, lists of names and steps are not abbreviated.
pub(crate) fn format_preview(preview: &AnyPreview, show_all: bool) -> String {
    let text = match show_all {
        true => format!("{preview:#}"),
        false => preview.to_string(),
    };
    escape_control_chars(text.trim_end())
}

async fn build_plan_html_section(
    driver: &AnyDriver,
    document: &AnyDocument,
    preview: &AnyPreview,
) -> Result<Section, Error> {
    let steps = driver.describe_plan(preview.plan()).await?;
    let before = fetch_status_if_exists(driver, document).await?;
    Ok(Section {
        title: format!("Plan for {}", preview.name()),
        summary: format_preview(preview, true),
        timeline: Timeline::from_plan(preview.plan(), &steps, before.as_ref()),
    })
}
