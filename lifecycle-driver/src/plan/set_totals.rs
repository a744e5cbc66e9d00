//! The totals that end the plan of several documents.

use lifecycle_core::duration_text;

use super::format_count;
use super::line::{Line, LineKind};
use super::render::PlanView;
use crate::Problem;
use crate::stepwise::RunEstimate;

impl PlanView {
    /// Returns the totals of `views` and of `failed` documents that have no plan, or nothing for a single document.
    /// These lines contain no text from users or servers.
    #[must_use]
    pub fn totals_of_set(
        views: &[Self],
        failed: usize,
        estimate: Option<&RunEstimate>,
    ) -> Vec<Line> {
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

        let [median, slow] = estimate.map_or_else(
            || Self::serial_duration_s(views),
            |estimate| estimate.duration_s,
        );
        if slow > 0 {
            let [median, slow] = [median, slow].map(duration_text);
            let windows = if count(|view| view.waits_for_windows) > 0 {
                ", with the waits for maintenance windows"
            } else {
                ""
            };
            let overlap = match estimate.and_then(|estimate| estimate.most_at_once) {
                Some(most @ 2..) => format!(", with up to {most} documents at once"),
                Some(_) if changed > 1 => {
                    ", with one document at a time, because no two may overlap".to_owned()
                }
                _ => String::new(),
            };
            lines.push(Line::plain(&format!(
                "Estimated time: {median} (90th percentile: {slow}){overlap}{windows}."
            )));
        }

        for canary in estimate.iter().flat_map(|estimate| &estimate.canaries) {
            lines.push(Line::plain(&format!(
                "\"{canary}\" is a canary: clusters with the same change wait until it has succeeded."
            )));
        }

        let approvals = count(|view| view.is_repave);
        if approvals > 0 {
            let documents = format_count(approvals, "document");
            let action = match count(|view| view.is_repave && view.only_removes_pools) {
                0 => "Replacing nodes",
                removals if removals == approvals => "Removing a pool",
                _ => "Replacing nodes or removing a pool",
            };
            lines.push(Line::plain(&format!(
                "{action} needs approval in {documents}."
            )));
        }
        lines
    }

    /// Returns the median and the 90th percentile of the time of the plans, one after the other.
    pub(crate) fn serial_duration_s(views: &[Self]) -> [u32; 2] {
        [0, 1].map(|index| {
            let durations = views.iter().map(|view| view.duration_s[index]);
            durations.fold(0, u32::saturating_add)
        })
    }
}
