//! The totals that end the plan of several documents.

use lifecycle_core::duration_text;

use super::format_count;
use super::line::{Line, LineKind};
use super::render::PlanView;
use crate::Problem;

impl PlanView {
    /// Returns the totals of `views` and of `failed` documents that have no plan, or nothing for a single document.
    /// These lines contain no text from users or servers.
    #[must_use]
    pub fn totals_of_set(views: &[Self], failed: usize) -> Vec<Line> {
        let documents = views.len() + failed;
        if documents < 2 {
            return Vec::new();
        }
        let heading = |text: &str| Line::new(LineKind::Heading, "Total:", " ", text);
        let count =
            |is_counted: fn(&Self) -> bool| views.iter().filter(|view| is_counted(view)).count();

        let blocked = failed + count(|view| view.problems.iter().any(Problem::is_error));
        if blocked > 0 {
            return vec![heading(&format!(
                "{blocked} of {documents} documents blocked, so none can run."
            ))];
        }
        let changed = count(|view| !view.rows.is_empty() || !view.steps.is_empty());
        if changed == 0 {
            return vec![heading(&format!("no changes in {documents} documents."))];
        }

        let [added, replaced, removed] =
            [0, 1, 2].map(|index| views.iter().map(|view| view.counts[index]).sum());
        let mut lines = vec![heading(&format!(
            "{} to add, {replaced} to replace, {removed} to remove, in {changed} of {documents} documents.",
            format_count(added, "machine")
        ))];

        let [median, slow] = [0, 1].map(|index| {
            let durations = views.iter().map(|view| view.duration_s[index]);
            durations.fold(0, u32::saturating_add)
        });
        if slow > 0 {
            let [median, slow] = [median, slow].map(duration_text);
            let windows = if count(|view| view.waits_for_windows) > 0 {
                ", with the waits for maintenance windows"
            } else {
                ""
            };
            lines.push(Line::plain(&format!(
                "Estimated time: {median} (90th percentile: {slow}){windows}."
            )));
        }

        let approvals = count(|view| view.is_repave);
        if approvals > 0 {
            let documents = format_count(approvals, "document");
            lines.push(Line::plain(&format!(
                "Replacing nodes needs approval in {documents}."
            )));
        }
        lines
    }
}
