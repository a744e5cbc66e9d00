//! Formatting of lists in plans, results and errors.

use std::fmt::{self, Formatter};

use sdk_transport::text::OneLine;

use super::join_names_truncated;
use crate::Problem;

pub(super) const MAX_LISTED_NAMES: usize = 10;

/// Joins names with commas, and shortens a long list.
pub(crate) fn format_names(names: &[String]) -> String {
    join_names_truncated(names, MAX_LISTED_NAMES)
}

/// Joins names with commas. Shortens a long list unless `lists_all` is set.
pub(crate) fn join_names(names: &[String], lists_all: bool) -> String {
    if lists_all {
        names.join(", ")
    } else {
        format_names(names)
    }
}

/// Appends one line for each item, which starts with `prefix`.
pub(crate) fn append_lines(
    f: &mut Formatter<'_>,
    prefix: &str,
    items: &[impl fmt::Display],
) -> fmt::Result {
    let mut items = items.iter();
    items.try_for_each(|item| write!(f, "\n{prefix}{}", OneLine(item)))
}

/// Appends the report of each problem, on new lines.
pub(crate) fn append_reports(f: &mut Formatter<'_>, problems: &[Problem]) -> fmt::Result {
    let mut problems = problems.iter();
    problems.try_for_each(|problem| write!(f, "\n{}", problem.report()))
}

/// Formats `text (one, two)`, or only `text` if there are no remarks.
pub(crate) fn with_remarks(
    text: &str,
    remarks: impl IntoIterator<Item = Option<String>>,
) -> String {
    match remarks.into_iter().flatten().collect::<Vec<_>>().join(", ") {
        remarks if remarks.is_empty() => text.to_owned(),
        remarks => format!("{text} ({remarks})"),
    }
}
/// Says what a run that stops here has done, from the record of its writes.
pub(crate) fn outcome_so_far() -> &'static str {
    if sdk_transport::sent_writes::has_run_written() {
        "no further change was requested"
    } else {
        "nothing was changed"
    }
}
