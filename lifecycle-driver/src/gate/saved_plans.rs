//! Converts an effect to a saved plan, and to the part that an earlier saved plan must cover.

use std::collections::BTreeMap;

use lifecycle_core::Plan;
use lifecycle_core::spec::{ClusterDocument, fingerprint};
use serde::Serialize;

use super::effect::{Cause, Effect, Target, add_count};
use super::masks::find_masks;
use crate::plan::digest::{DigestKey, fingerprint_without_line_ends};
use crate::plan::endpoints::Endpoints;
use crate::plan::operation_plan::OperationPlan;
use crate::plan::settings::PlannedSettings;
use crate::{Purpose, SavedPlan};

impl Effect {
    /// Returns the effect of applying a document, without any change yet.
    pub(crate) fn for_document(
        name: &str,
        document: &impl Serialize,
        place: Endpoints,
        key: Option<DigestKey>,
    ) -> Self {
        let digest = fingerprint_without_line_ends(document);
        let mut effect = Self::new(OperationPlan::new(Purpose::Apply, name, place, digest));
        effect.former_fingerprint = Some(fingerprint(document).into());
        effect.key = key;
        effect.masks = find_masks(document);
        effect
    }

    pub(crate) fn for_cluster(
        document: &ClusterDocument,
        place: Endpoints,
        key: Option<DigestKey>,
    ) -> Self {
        // `max_lost` is a limit and not desired state, so it is not part of the fingerprint.
        let mut wanted = document.clone();
        wanted.max_lost = None;
        let mut effect = Self::for_document(&wanted.name, &wanted, place, key);
        // Resolving a profile restores its masks, or refuses them.
        effect.masks.retain(|mask| {
            !["/cluster_profile/", "/addon_profiles/"]
                .iter()
                .any(|field| mask.path.starts_with(field))
        });
        effect
    }

    /// Returns the effect of a document on Palette, whose saved plan remembers whether it prunes.
    pub(crate) const fn pruning(mut self, prunes: bool) -> Self {
        self.base.prunes = Some(prunes);
        self
    }

    pub(crate) fn to_saved_plan(&self) -> SavedPlan {
        self.to_plan().encode()
    }

    pub(crate) fn to_plan(&self) -> OperationPlan {
        self.build_plan(self.settings.clone(), self.key.as_ref(), |_| true)
    }

    /// Hides the hashes in the engine's plan that could confirm a guessed secret.
    pub(crate) fn hide_revisions(&self, plan: &mut Plan) {
        if let Some(key) = &self.key {
            key.hide_revisions(plan);
        }
    }

    /// Returns what `saved` must cover, in the form of that plan. `has_started` is true after a request under it.
    ///
    /// It omits what the back end does by itself, so that the result does not depend on the moment of a rolling update.
    pub(crate) fn needs_of(&self, saved: &OperationPlan, has_started: bool) -> OperationPlan {
        let mut settings = self.settings.clone();
        if has_started && let Some(approved) = &saved.settings {
            settings = settings.without_defaults(approved, saved.uid.is_none());
        }

        let is_bound_by_name =
            |node: &Target| !node.is_joining && !self.is_emptied_as_planned(node.pool(), saved);
        let key = self.key.as_ref().filter(|_| saved.document.is_keyed);
        let mut needed = self.build_plan(settings, key, is_bound_by_name);
        subtract(&mut needed.chosen, &self.unrequested.removals);
        subtract(&mut needed.taken, &self.unrequested.allocations);
        saved.discount_autoscaled_nodes(&mut needed);

        if self.former_fingerprint.as_ref() == Some(&saved.document) {
            needed.document.clone_from(&saved.document);
        }
        needed
    }

    /// Palette removes a pool last, so a change that replaces all nodes may give it new ones first. Those are checked by
    /// their number.
    fn is_emptied_as_planned(&self, pool: &str, saved: &OperationPlan) -> bool {
        let lost_pools = || saved.lost.iter().filter_map(|node| node.pool.as_deref());
        let may_replace_pool = saved.place.palette.is_some()
            && lost_pools().any(|other| saved.taken.contains_key(other));
        let planned = lost_pools().filter(|other| *other == pool).count();
        may_replace_pool
            && self
                .emptied_pools
                .get(pool)
                .is_some_and(|size| *size as usize <= planned)
    }

    fn build_plan(
        &self,
        mut settings: PlannedSettings,
        key: Option<&DigestKey>,
        is_listed: impl Fn(&Target) -> bool,
    ) -> OperationPlan {
        let mut plan = self.base.clone();
        if let Some(key) = key {
            plan.document.add_key(key);
            settings = settings.with_key(key);
        }
        plan.set_settings(settings);

        for takedown in &self.takedowns {
            let listed = takedown
                .machines
                .iter()
                .filter(|machine| is_listed(machine));
            let resources = listed.map(|machine| machine.resource.clone());
            match takedown.chosen {
                Some(chosen) => {
                    let pool = takedown.machines.first().map_or("", Target::pool);
                    add_count(&mut plan.chosen, pool, chosen);
                }
                None if takedown.cause == Cause::Unfinished => plan.unfinished.extend(resources),
                None => plan.lost.extend(resources),
            }
        }
        plan.sort();
        plan
    }
}

fn subtract(counts: &mut BTreeMap<String, u32>, others: &BTreeMap<String, u32>) {
    counts.retain(|pool, count| {
        *count = count.saturating_sub(others.get(pool).copied().unwrap_or(0));
        *count > 0
    });
}
