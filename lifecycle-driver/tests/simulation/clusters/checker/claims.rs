//! Promise 6: a successful run or an empty plan leaves no work for its cluster or gateway.

use lifecycle_driver::ClusterPreview;
use testbed::palette::ClusterSummary;

use super::{Checker, PaletteState};
use crate::clusters::documents::Subject;
use crate::remaining_work::Claim;

impl Checker {
    /// Returns our users' cluster and gateway among these.
    pub(super) fn ours(&self, clusters: &[ClusterSummary]) -> Vec<ClusterSummary> {
        let is_ours = |it: &&ClusterSummary| {
            self.is_ours(it, Subject::Cluster) || self.is_ours(it, Subject::Gateway)
        };
        clusters.iter().filter(is_ours).cloned().collect()
    }

    pub(super) fn record_duties(
        &mut self,
        author: usize,
        before: &PaletteState,
        after: &PaletteState,
    ) {
        let [before, after] = [before, after].map(|it| self.ours(&it.clusters));
        let (effect, verdicts) = self.remaining_work.record_change(&before, &after);
        self.trace.record_all(verdicts);
        for (process, run) in &mut self.runs {
            run.duties.update(&effect, *process == author);
        }
    }

    /// Judges the result of an operation that has waited for its cluster or gateway, and has succeeded.
    pub(crate) fn check_success(&mut self, process: usize, name: &str, text: &str) {
        self.check_claim(process, "result", name, text);
    }

    pub(crate) fn check_plan_shows_remaining_work(
        &mut self,
        process: usize,
        plan: &ClusterPreview,
    ) {
        if !plan.has_changes() {
            self.check_claim(process, "plan", &plan.name, &plan.to_string());
        }
    }

    fn check_claim(&mut self, process: usize, kind: &str, cluster: &str, text: &str) {
        let run = &self.runs[&process];
        let claim = Claim {
            source: &format!("the {kind} of #{process} ({})", run.step),
            is_deletion: run.is_deletion(),
            cluster,
            text,
        };
        let clusters = self.ours(&self.palette.clusters());
        self.trace
            .record_all(self.remaining_work.check(&claim, &run.duties, &clusters));
    }
}
