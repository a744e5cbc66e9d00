//! What keeps one machine from its next step: a maintenance window, a user's lock or cordon, or the data that it keeps.

use super::decision::{Blocker, Step};
use super::incident::{Initiator, Trigger};
use super::input::{Machine, Pool};
use crate::Opening;

impl Pool {
    /// Returns the maintenance windows that apply to a step. Repairs and replacements need none.
    pub(super) fn windows_for(&self, step: Step, trigger: Trigger) -> Option<&[Opening]> {
        match (trigger, step) {
            (Trigger::Service, _) | (Trigger::Label, Step::Restart) => {
                self.maintenance_windows.as_deref()
            }
            _ => None,
        }
    }
}

impl Machine {
    /// Returns the reason why a release would destroy data that the pool keeps.
    pub(super) fn release_blocker(&self) -> Option<Blocker> {
        self.replace_blocker.clone().filter(|blocker| {
            matches!(
                blocker,
                Blocker::RegionErasesDisks | Blocker::NotReleasable(_)
            )
        })
    }

    /// Returns the reason why a repair must not touch the machine now. A request overrides a cordon.
    pub(super) fn reason_not_to_repair(&self, initiator: Initiator) -> Option<Blocker> {
        let is_requested = initiator == Initiator::Request;
        let is_cordoned = self.is_cordoned_by_user && !is_requested;
        let cordon = is_cordoned.then_some(Blocker::Cordoned);
        let unknown = (self.is_health_unknown && !is_requested).then_some(Blocker::HealthUnknown);
        self.protection.clone().or(cordon).or(unknown)
    }
}
