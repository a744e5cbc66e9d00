//! Prints the plans of `plan` and of dry runs in the selected output format.

use std::fmt::Display;

use lifecycle_driver::any::AnyPreview;
use lifecycle_driver::stepwise::RunEstimate;
use lifecycle_driver::{MAAS_NEEDED, PlanView};
use sdk_transport::Error;
use serde::Serialize;

use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::{self, DocumentResult, is_human_readable_format};
use crate::output::format::Format;
use crate::output::plan_text::Layout;
use crate::output::{escape_control_chars, mask_secrets};

/// Whether lists in a plan are complete and its steps are shown.
pub(crate) fn shows_all(invocation: &Invocation) -> bool {
    invocation.output.format == Some(Format::Wide)
}

/// Prints previews and exits with `code`. `views` has one view for each preview that is not an error.
pub(crate) fn print_plans<T: Serialize + Display>(
    invocation: &Invocation,
    previews: Vec<DocumentResult<T>>,
    views: &[PlanView],
    code: u8,
) -> Result<(), ExitReason> {
    print_plans_with_estimate(invocation, previews, views, None, code)
}

/// Like [`print_plans`], for documents that may overlap.
pub(crate) fn print_plans_with_estimate<T: Serialize + Display>(
    invocation: &Invocation,
    previews: Vec<DocumentResult<T>>,
    views: &[PlanView],
    estimate: Option<&RunEstimate>,
    code: u8,
) -> Result<(), ExitReason> {
    let is_markdown = invocation.output.format == Some(Format::Markdown);
    let is_text = is_human_readable_format(invocation) && !views.is_empty();
    if !is_markdown && !is_text {
        return document_results::print_results(invocation, previews, code);
    }

    let totals = PlanView::totals_of_set(views, previews.len() - views.len(), estimate);
    let mut views = views.iter();
    let plans = previews.iter().filter_map(|preview| match &preview.result {
        Ok(_) => views.next().map(Ok),
        Err(error) if is_markdown => Some(Err((&*preview.name, error))),
        Err(error) => Some(Err((&*preview.heading, error))),
    });
    let text = if is_markdown {
        PlanView::format_comment(&plans.collect::<Vec<_>>(), &totals, mask_secrets)
    } else {
        let texts = plans.map(|plan| match plan {
            Ok(view) => Layout::of_stdout().format(&view.lines()),
            Err((heading, error)) => {
                escape_control_chars(&format!("{heading}\n{}\n", error.report()))
            }
        });
        let totals = (!totals.is_empty()).then(|| Layout::of_stdout().format(&totals));
        mask_secrets(&texts.chain(totals).collect::<Vec<_>>().join("\n"))
    };

    let written = invocation.output.write(text.as_bytes());
    document_results::combine_print_result_with_exit_code(written, code)
}

/// Prints one preview, like [`print_plans`].
pub(crate) fn print_plan<T: Serialize + Display>(
    invocation: &Invocation,
    preview: T,
    view: PlanView,
    code: u8,
) -> Result<(), ExitReason> {
    let preview = DocumentResult {
        name: view.name.clone(),
        heading: String::new(),
        result: Ok(preview),
    };
    print_plans(invocation, vec![preview], &[view], code)
}

/// Ends the command before its prompt if the plan has announced that the run will fail for lack of MAAS.
pub(crate) fn fail_if_maas_is_needed(preview: &AnyPreview) -> Result<(), Error> {
    let AnyPreview::ClusterPreview(preview) = preview else {
        return Ok(());
    };
    match preview
        .warnings
        .iter()
        .find(|warning| warning.code == MAAS_NEEDED)
    {
        Some(warning) => Err(warning.to_error()),
        None => Ok(()),
    }
}

/// Removes the warning that a run is about to report as its error.
pub(crate) fn omit_need_for_maas(view: &mut PlanView) {
    view.retain_problems(|problem| problem.is_error() || problem.code != MAAS_NEEDED);
}
