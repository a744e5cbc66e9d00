//! Prints the plans of `plan` and of dry runs in the selected output format.

use std::fmt::Display;

use lifecycle_driver::PlanView;
use serde::Serialize;

use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::{self, DocumentResult, is_human_readable_format};
use crate::output::format::Format;
use crate::output::plan_text::Layout;
use crate::output::{escape_control_chars, mask_secrets, plan_markdown};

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
    let is_markdown = invocation.output.format == Some(Format::Markdown);
    let is_text = is_human_readable_format(invocation) && !views.is_empty();
    if !is_markdown && !is_text {
        return document_results::print_results(invocation, previews, code);
    }
    let mut views = views.iter();
    let texts = previews.iter().filter_map(|preview| {
        Some(match (&preview.result, is_markdown) {
            (Ok(_), true) => plan_markdown::format_plan(views.next()?),
            (Ok(_), false) => Layout::of_stdout().format(&views.next()?.lines()),
            (Err(error), true) => plan_markdown::format_failure(&preview.name, error),
            (Err(error), false) => {
                escape_control_chars(&format!("{}\n{}\n", preview.heading, error.report()))
            }
        })
    });
    let text = mask_secrets(&texts.collect::<Vec<_>>().join("\n"));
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
