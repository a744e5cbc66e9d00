//! The machines that Palette gives back for a change, or may give back, and what stands against that.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;

use super::changes::Changes;
use super::clusters::Present;
use super::part::pools;
use crate::Problem;
use crate::inventory::reject_machines_in_maintenance;
use crate::inventory::vm_hosts::Guests;
use crate::status::{Look, MachineSeen};

/// Each machine, and whether it may leave without another one in its place.
pub(super) struct Going<'l>(Vec<(&'l MachineSeen, bool)>);

impl<'l> Going<'l> {
    pub(super) fn of(
        changes: &Changes,
        present: &Present,
        document: &ClusterDocument,
        look: &'l Look,
    ) -> Self {
        let removed = changes.removed();
        let going = look.unreleased_machines().filter_map(|machine| {
            let pool = &machine.pool;
            let now = present.pools.iter().find(|it| it.name == *pool);
            let wanted = document.workers.iter().find(|it| it.name == *pool);
            let may_be_surplus = now
                .zip(wanted)
                .is_some_and(|(now, wanted)| pools::may_go(wanted, now.size, &machine.hostname));
            let leaves = may_be_surplus || removed.contains(pool);
            (leaves || changes.replaces(pool)).then_some((machine, leaves))
        });
        Self(going.collect())
    }

    /// Warns of those on which somebody works.
    pub(super) fn in_maintenance(&self, worked_on: &BTreeSet<String>) -> Option<Problem> {
        let machines = self.0.iter().map(|(machine, _)| machine);
        let machines = machines.filter(|machine| worked_on.contains(&machine.system_id));
        let hostnames = machines.map(|machine| &*machine.hostname).collect();
        let refusal =
            reject_machines_in_maintenance(hostnames, "Palette would replace it or give it back");
        Some(Problem::from_error(&refusal.err()?).into_warning())
    }

    /// What becomes of the virtual machines on them.
    pub(super) fn with_guests(
        &self,
        guests: &Guests,
        document: &ClusterDocument,
    ) -> Option<Problem> {
        let id = |(machine, _): &(&'l MachineSeen, bool)| &*machine.system_id;
        let leaving = self
            .0
            .iter()
            .filter(|(_, leaves)| *leaves || !document.vm_hosts);
        guests.check_change(leaving.map(id), self.0.iter().map(id))
    }
}
