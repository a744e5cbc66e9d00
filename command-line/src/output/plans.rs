//! Prints the plans of `plan` and of dry runs in the selected output format.

use std::fmt::{self, Display};

use lifecycle_driver::any::{AnyPreview, DocumentKind};
use lifecycle_driver::stepwise::RunEstimate;
use lifecycle_driver::{MAAS_NEEDED, PlanData, PlanView};
use sdk_transport::Error;
use serde::Serialize;

use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::{self, DocumentResult, Shape, is_human_readable_format};
use crate::output::format::Format;
use crate::output::plan_text::Layout;
use crate::output::{escape_control_chars, mask_secrets};

/// Whether lists in a plan are complete and its steps are shown.
pub(crate) fn shows_all(invocation: &Invocation) -> bool {
    invocation.output.format == Some(Format::Wide)
}

/// A preview with the fields that every plan has in JSON and YAML.
#[derive(Serialize)]
struct WithData<T> {
    #[serde(skip_serializing_if = "Option::is_none")]
    kind: Option<DocumentKind>,
    #[serde(flatten)]
    preview: T,
    #[serde(flatten)]
    data: Option<PlanData>,
}

impl<T: Display> Display for WithData<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.preview.fmt(f)
    }
}

/// Prints previews and exits with `code`. `views` has one view for each preview that is not an error.
pub(crate) fn print_plans<T: Serialize + Display>(
    invocation: &Invocation,
    previews: Vec<DocumentResult<T>>,
    views: &[PlanView],
    estimate: Option<&RunEstimate>,
    shape: Shape,
    code: u8,
) -> Result<(), ExitReason> {
    let is_markdown = invocation.output.format == Some(Format::Markdown);
    let is_text = is_human_readable_format(invocation) && !views.is_empty();
    if !is_markdown && !is_text {
        let mut views = views.iter();
        let plans = previews.into_iter().map(|entry| DocumentResult {
            result: entry.result.map(|preview| WithData {
                preview,
                kind: entry.kind,
                data: views.next().map(PlanView::to_data),
            }),
            name: entry.name,
            kind: entry.kind,
            heading: entry.heading,
        });
        return document_results::print_results(invocation, plans.collect(), shape, code);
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
        kind: None,
        heading: String::new(),
        result: Ok(preview),
    };
    print_plans(
        invocation,
        vec![preview],
        &[view],
        None,
        Shape::OneOrList,
        code,
    )
}

/// Prints the comment for an error that prevents every plan, so that a pull request shows it too.
pub(crate) fn print_failure_comment(
    invocation: &Invocation,
    subject: &str,
    error: &Error,
) -> Result<(), ExitReason> {
    let text = PlanView::format_comment(&[Err((subject, error))], &[], mask_secrets);
    invocation.output.write(text.as_bytes())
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
