//! The rule that a document writes only the settings that the opening plan of its run has shown.
//!
//! Hours can pass before a document's turn. Unlike a saved plan, the opening plan binds no machine, so failures, repairs
//! and autoscaling in that time stop nothing.

use std::collections::BTreeMap;

use super::effect::{Cause, Effect, add_count};
use crate::plan::operation_plan::describe_excess_removals;

impl Effect {
    /// Describes each change that `opening`, an earlier effect of the same document, has not shown.
    pub(super) fn describe_changes_since(&self, opening: &Self) -> Vec<String> {
        let creates_target = opening.base.uid.is_none();
        let refills_pools =
            opening.has_members && !self.has_members && self.base.taken != opening.base.taken;
        if refills_pools || (!creates_target && self.base.uid.is_none()) {
            return vec![format!(
                "create \"{}\", which was deleted after planning",
                self.base.name
            )];
        }

        let mut excess = self
            .settings
            .describe_changes_since(&opening.settings, creates_target);
        if !self.other_documents.is_subset(&opening.other_documents) {
            let planned = opening.count_losses_by_pool();
            for (pool, count) in self.count_losses_by_pool() {
                let planned = planned.get(&pool).copied().unwrap_or(0);
                excess.extend(describe_excess_removals(&pool, count, planned));
            }
        }
        excess
    }

    /// Includes the machines that are still being deployed for another version of the document.
    fn count_losses_by_pool(&self) -> BTreeMap<String, u32> {
        let mut counts = BTreeMap::new();
        let losses = self
            .own_takedowns()
            .filter(|takedown| takedown.cause != Cause::Repair);
        for machine in losses.flat_map(|takedown| &takedown.machines) {
            add_count(&mut counts, machine.pool(), 1);
        }
        counts
    }
}
