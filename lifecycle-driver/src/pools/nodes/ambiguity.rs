//! Members whose Kubernetes Node is uncertain. They cannot be drained, so nothing may stop or release them.

use lifecycle_core::{Finding, Plan, Verb};

use super::ambiguous_match::Ambiguity;
use crate::Problem;
use crate::pools::snapshot::Snapshot;

pub(crate) fn find_ambiguity<'a>(snapshot: &'a Snapshot, system_id: &str) -> Option<&'a Ambiguity> {
    snapshot.workers.as_ref()?.ambiguous.get(system_id)
}

pub(crate) fn ambiguity_warnings(snapshot: &Snapshot) -> Vec<Problem> {
    let ambiguous = snapshot.workers.iter().flat_map(|it| it.ambiguous.values());
    ambiguous.map(Ambiguity::to_warning).collect()
}

/// Lets a plan run that only ambiguous machines keep from finishing, so that they block no other machine.
///
/// The operation then fails once it has made the other changes.
pub(crate) fn allow_partial_plan(snapshot: &Snapshot, plan: &mut Plan) {
    let ambiguous = snapshot.workers.iter().flat_map(|it| it.ambiguous.values());
    let states = Vec::from_iter(ambiguous.map(Ambiguity::state));
    let is_ambiguity = |blocker: &Finding| states.iter().any(|it| blocker.args["why"] == **it);
    let mut actions = plan.steps.iter().flat_map(|step| &step.actions);
    let has_other_changes = actions.any(|action| {
        use Verb::{DeleteNodeObject, Deploy, PowerOn, Release};
        matches!(
            action.verb,
            Deploy { .. } | PowerOn { .. } | Release { .. } | DeleteNodeObject { .. }
        )
    });
    if has_other_changes && !plan.blockers.is_empty() && plan.blockers.iter().all(is_ambiguity) {
        plan.blockers.clear();
        plan.feasible = true;
    }
}
