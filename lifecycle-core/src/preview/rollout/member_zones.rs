//! The zones of a control plane: Cluster API chooses one for each new node, and the provider allocates only there.
use core::cmp::Reverse;

use super::UnusedMachines;
use super::members::Members;
use crate::prelude::*;
use crate::{Code, Finding, Machine, PoolSpec};

/// What a rollout has found in the zones of its control plane.
#[derive(Default)]
pub(super) struct MemberZones {
    /// Whether the model takes a machine from another zone instead of waiting. No source confirms that Palette waits.
    pub(super) is_inferred: bool,
    /// The zones that had no machine when Cluster API could have chosen them.
    empty: BTreeSet<String>,
    /// Whether every possible choice has once been an empty zone.
    had_no_choice: bool,
}

impl MemberZones {
    pub(super) fn new(is_inferred: bool) -> Self {
        Self {
            is_inferred,
            ..Self::default()
        }
    }

    /// Takes a machine for the next node, from any zone that Cluster API may choose.
    pub(super) fn take_machine(
        &mut self,
        pool: &PoolSpec,
        nodes: &Members,
        machines: &mut UnusedMachines,
    ) -> Option<Machine> {
        let placed = nodes.iter();
        let placed: Vec<_> = placed
            .map(|(_, node)| (&*node.machine.zone, !node.is_old))
            .collect();
        let zones = pool.next_member_zones(&placed);

        let returning = machines.returning.iter().map(|(_, machine)| machine);
        let fitting = machines.free.iter().flatten().chain(returning);
        let supplied: BTreeSet<&str> = fitting
            .filter(|machine| machine.fits(pool))
            .map(|machine| &*machine.zone)
            .collect();
        let empty = zones.iter().filter(|zone| !supplied.contains(**zone));
        let has_no_choice = empty.clone().count() == zones.len();
        self.empty.extend(empty.map(|zone| (*zone).to_owned()));
        self.had_no_choice |= has_no_choice;

        let takes_any_zone = has_no_choice && self.is_inferred;
        let free = machines.free.iter().enumerate();
        let candidates = free.filter_map(|(at, machine)| Some((at, machine.as_ref()?)));
        let (at, _) = candidates
            .filter(|(_, it)| it.fits(pool) && (takes_any_zone || zones.contains(&&*it.zone)))
            .min_by_key(|(at, it)| {
                let is_reused = *at >= machines.initially_free;
                (is_reused, it.cpu, it.mem_mib, Reverse(*at))
            })?;
        machines.free[at].take()
    }

    /// Returns, for example, `zone "a"` or `zones "a", "b"`.
    pub(super) fn name_empty_zones(&self) -> Option<String> {
        let names: Vec<String> = self.empty.iter().map(|it| format!("\"{it}\"")).collect();
        let noun = if names.len() == 1 { "zone" } else { "zones" };
        (!names.is_empty()).then(|| format!("{noun} {}", names.join(", ")))
    }

    /// Returns the warning for a rollout that ends in the model, but may wait in an empty zone.
    pub(super) fn to_warning(&self, path: String, pool: &str) -> Option<Finding> {
        let zones = self.name_empty_zones()?;
        let likelihood = if self.had_no_choice {
            "will probably"
        } else {
            "may"
        };
        let message = format!(
            "a new node of pool \"{pool}\" {likelihood} wait, because no spare machine matches in {zones}"
        );
        let hint = "each control-plane node is bound to one zone: add a matching machine there, \
                    or remove the zone from `availability_zones`";
        let empty: Vec<&str> = self.empty.iter().map(String::as_str).collect();
        let args = facts! {POOL: pool, ZONES: empty};
        Some(Finding::with_hint_and_args(
            Code::NoSpare,
            path,
            message,
            hint,
            args,
        ))
    }
}

/// Moves the machines that a control plane needs in its zones to the end of `free`, where workers take them last.
pub(super) fn set_aside(pool: &PoolSpec, free: &mut [Machine]) {
    let share = to_usize(pool.size).div_ceil(pool.azs.len().max(1));
    let mut needed = BTreeSet::new();
    for zone in &pool.azs {
        let fitting = free.iter().filter(|it| it.zone == *zone && it.fits(pool));
        needed.extend(fitting.take(share).map(|it| it.system_id.clone()));
    }
    free.stable_sort_by_key(|machine| needed.contains(&machine.system_id));
}
