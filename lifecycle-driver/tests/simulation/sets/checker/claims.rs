//! Promise 6: a successful run or an empty plan leaves no work for the clusters of the set.

use lifecycle_driver::SetPreview;
use testbed::palette::ClusterSummary;

use super::Checker;
use crate::history::name_of;
use crate::remaining_work::{Claim, Effect};
use crate::sets::directory::{CLUSTER, SECOND_CLUSTER, has_file, key_of};
use crate::sets::steps::Command;

impl Checker {
    /// `before` are the clusters before a write or another person's action.
    pub(super) fn record_effect(&mut self, before: &[ClusterSummary]) -> Effect {
        let (effect, verdicts) = self.remaining_work.record_change(before, &self.clusters());
        self.trace.record_all(verdicts);
        effect
    }

    pub(crate) fn record_other_action(&mut self, before: &[ClusterSummary]) {
        self.record_interference();
        let effect = self.record_effect(before);
        if let Some(run) = &mut self.run {
            run.duties.update(&effect, false);
        }
    }

    /// Judges the result of a run that has applied or deleted the directory.
    pub(crate) fn check_success(&mut self, text: &str) {
        for cluster in [CLUSTER, SECOND_CLUSTER] {
            if has_file(&self.run.as_ref().unwrap().directory, key_of(cluster)) {
                self.check_claim("result", cluster, text);
            }
        }
    }

    pub(super) fn check_plan_shows_remaining_work(&mut self, preview: &SetPreview) {
        for document in preview.documents.iter().filter(|it| !it.has_changes) {
            self.check_claim("plan", &document.name, &preview.to_string());
        }
    }

    fn check_claim(&mut self, kind: &str, cluster: &str, text: &str) {
        let run = self.run.as_ref().unwrap();
        let claim = Claim {
            source: &format!("the {kind} of {}", name_of(&run.command)),
            is_deletion: run.is_deletion() || run.command == Command::SaveDeletionPlan,
            cluster,
            text,
        };
        let clusters = self.clusters();
        self.trace
            .record_all(self.remaining_work.check(&claim, &run.duties, &clusters));
    }
}
