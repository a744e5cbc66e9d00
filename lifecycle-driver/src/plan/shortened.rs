//! Shorter forms of plans, for output with a size limit. They keep the totals and every kind of problem.

use sdk_transport::Error;

use std::collections::BTreeMap;

use super::format_count;
use super::render::PlanView;
use crate::Problem;

impl PlanView {
    /// Returns a view with at most this many steps, and at most `items` changes, notes and problems of each kind.
    #[must_use]
    pub fn shortened(&self, steps: usize, items: usize) -> Self {
        let mut view = self.clone();
        view.steps.truncate(steps);
        view.rows.truncate(items);
        view.notes.truncate(items);

        let mut counts: BTreeMap<(String, bool), usize> = BTreeMap::new();
        view.problems = self.group_problems();
        view.problems.retain(|problem| {
            let count = counts
                .entry((problem.code.clone(), problem.is_error()))
                .or_default();
            *count += 1;
            *count <= items
        });

        let problems = counts.into_iter().map(|((code, is_error), count)| {
            let noun = if is_error {
                format!("{code} error")
            } else if code.starts_with("W_") {
                format!("{code} warning")
            } else {
                "warning".to_owned()
            };
            (count.saturating_sub(items), noun)
        });
        let lists = [
            (self.rows.len() - view.rows.len(), "change"),
            (self.notes.len() - view.notes.len(), "note"),
            (self.steps.len() - view.steps.len(), "step"),
        ];
        let omitted = lists
            .into_iter()
            .map(|(count, noun)| (count, noun.to_owned()))
            .chain(problems)
            .filter(|(count, _)| *count > 0);
        let omitted: Vec<_> = omitted
            .map(|(count, noun)| format_count(count, &noun))
            .collect();

        if !omitted.is_empty() {
            view.notes.push(format!(
                "Not shown: {}. Use `-o wide` for the whole plan.",
                omitted.join(", ")
            ));
        }
        view
    }

    /// Returns one view with the totals and the problems of all `views`, and a note for each that has changes.
    #[must_use]
    pub fn combined(views: &[Self], failures: &[(&str, &Error)]) -> Self {
        let mut all = Self::new(
            &format_count(views.len() + failures.len(), "document"),
            None,
            false,
        );
        all.kind = "Plans for";

        let blocked = failures.len()
            + views
                .iter()
                .filter(|view| view.problems.iter().any(Problem::is_error))
                .count();

        let changed = views
            .iter()
            .filter(|view| !view.rows.is_empty() || !view.problems.is_empty());
        all.notes = changed
            .map(|view| format!("{} {}: {}.", view.kind, view.name, view.summary))
            .collect();

        all.problems = failures
            .iter()
            .map(|(name, error)| Problem::from_error(error).with_evidence("document", *name))
            .collect();
        all.problems
            .extend(views.iter().flat_map(|view| view.problems.iter().cloned()));

        all.set_totals(
            [0, 1, 2].map(|index| views.iter().map(|view| view.counts[index]).sum()),
            "machine",
            &lifecycle_core::Plan::default(),
        );
        if blocked > 0 {
            all.summary += &format!("; {} blocked", format_count(blocked, "document"));
        }
        all
    }
}
