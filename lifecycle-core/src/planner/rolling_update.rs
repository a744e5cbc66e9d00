//! One reconcile pass of a Cluster API MachineDeployment rollout, computed from replica counts.
use crate::prelude::*;

/// Replica counts of one Cluster API MachineSet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MachineSet {
    /// Desired number of machines (`spec.replicas`).
    pub wanted: u32,
    /// Current number of machines, including those being deleted (`status.replicas`).
    pub present: u32,
    /// Number of available machines (`status.availableReplicas`).
    pub available: u32,
}

/// Counts of machines that are updated in place instead of being replaced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InPlace {
    /// Number of machines that moved from an old MachineSet since the last pass. The new MachineSet's `wanted` does not
    /// include them yet.
    pub moved: u32,
    /// Number of machines in the new MachineSet that are still being updated.
    pub updating: u32,
}

/// Replica counts and rolling update limits of a Cluster API MachineDeployment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MachineDeployment {
    /// Desired total number of machines (`spec.replicas`).
    pub size: u32,
    /// Maximum number of machines above `size` (`maxSurge`), as an absolute number.
    pub max_surge: u32,
    /// Maximum number of unavailable machines (`maxUnavailable`), as an absolute number. Treated as 1 if both limits
    /// are 0.
    pub max_unavailable: u32,
    /// The MachineSet of the current template.
    pub new: MachineSet,
    /// The MachineSets of earlier templates, oldest first.
    pub old: Vec<MachineSet>,
    /// Set this if machines of the old MachineSets can be updated in place.
    pub in_place: Option<InPlace>,
}

/// The replica count that each MachineSet should have after one reconcile pass.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Targets {
    /// Desired replicas of the new MachineSet.
    pub new: u32,
    /// Desired replicas of each old MachineSet, in input order.
    pub old: Vec<u32>,
    /// Maximum number of machines to move from the old MachineSets to the new one. Any other machines that leave an old
    /// MachineSet are deleted.
    pub moves: u32,
}

/// Computes one reconcile pass of a MachineDeployment's `RollingUpdate` strategy, including in-place updates.
///
/// The new MachineSet grows until the total reaches `size + max_surge`. The old MachineSets then shrink as far as
/// `max_unavailable` allows, assuming that each deleted machine is an available one. The function uses only counts: it
/// checks neither etcd nor whether MAAS has a free machine.
///
/// ```
/// use lifecycle_core::planner::{MachineDeployment, MachineSet, rolling_update};
///
/// let six = MachineSet { wanted: 6, present: 6, available: 6 };
/// let next = rolling_update(&MachineDeployment {
///     size: 6,
///     max_surge: 3,
///     max_unavailable: 1,
///     old: vec![six],
///     ..MachineDeployment::default()
/// });
/// assert_eq!((next.new, next.old), (3, vec![5]));
/// ```
#[must_use]
pub fn rolling_update(d: &MachineDeployment) -> Targets {
    let moved = d.in_place.map_or(0, |i| i.moved);
    let new = MachineSet {
        wanted: d.new.wanted.saturating_add(moved),
        ..d.new
    };
    let mut targets = Targets {
        new: scaled_up_replicas(d, &new),
        old: d.old.iter().map(|s| s.wanted).collect(),
        moves: 0,
    };
    scale_down_old_sets(d, &new, &mut targets);
    if d.in_place.is_some() {
        prefer_in_place(d, &new, &mut targets);
    }
    break_deadlock(d, &new, &mut targets);
    targets
}

fn saturating_sum(sets: impl Iterator<Item = u32>) -> u32 {
    sets.fold(0, u32::saturating_add)
}

/// Returns the new MachineSet's replicas: at most `size`, and at most `size + max_surge` across all sets.
fn scaled_up_replicas(d: &MachineDeployment, new: &MachineSet) -> u32 {
    let all = d.old.iter().chain([new]);
    let total = saturating_sum(all.map(|s| s.wanted.max(s.present)));
    let room = d.size.saturating_add(d.max_surge).saturating_sub(total);
    new.wanted
        .saturating_add(room.min(d.size.saturating_sub(new.wanted)))
        .min(d.size)
}

/// The remaining scale-down budget in this pass.
struct ScaleDownBudget {
    budget: u32,
    available: u32,
    least: u32,
}

fn scale_down_old_sets(d: &MachineDeployment, new: &MachineSet, targets: &mut Targets) {
    let unavailable = match (d.max_surge, d.max_unavailable) {
        (0, 0) => 1,
        (_, u) => u,
    };
    let least = d.size.saturating_sub(unavailable);

    let old = d.old.iter().map(|s| (s, s.wanted));
    let going = saturating_sum(
        old.chain([(new, new.wanted.min(targets.new))])
            .map(|(s, next)| s.present.saturating_sub(next)),
    );
    let sets = || d.old.iter().chain([new]);
    let mut leave = ScaleDownBudget {
        budget: saturating_sum(sets().map(|s| s.wanted))
            .saturating_sub(going)
            .saturating_sub(least),
        available: saturating_sum(sets().map(|s| s.available)),
        least,
    };

    for broken_only in [true, false] {
        for (set, target) in d.old.iter().zip(&mut targets.old) {
            *target = scale_down_set(set, *target, broken_only, &mut leave);
        }
    }
}

/// Scales down one old MachineSet, optionally only by its unavailable machines.
fn scale_down_set(
    set: &MachineSet,
    target: u32,
    broken_only: bool,
    leave: &mut ScaleDownBudget,
) -> u32 {
    let eligible = if broken_only {
        target.saturating_sub(set.available)
    } else {
        target
    };
    let mut next = target - eligible.min(leave.budget);
    if next < target && set.available > 0 {
        let room = leave.available.saturating_sub(leave.least);
        // The set may delete any of its machines, so assume that it deletes available ones.
        if set.present.saturating_sub(next) > room {
            next = set.present.saturating_sub(room).min(target);
        }
        let hit = set.present.saturating_sub(next).min(set.available);
        leave.available = leave.available.saturating_sub(hit);
    }
    leave.budget = leave.budget.saturating_sub(target - next);
    next
}

/// Prefers in-place moves to new machines. Drops the surge, but keeps one machine if nothing else would make progress.
fn prefer_in_place(d: &MachineDeployment, new: &MachineSet, targets: &mut Targets) {
    targets.moves = d.size.saturating_sub(new.wanted);
    if targets.moves == 0 || d.old.iter().all(|s| s.present == 0) {
        return;
    }
    let up = targets.new.saturating_sub(new.wanted);
    if up == 0 || d.max_surge == 0 {
        return;
    }
    let updating = d.in_place.is_some_and(|i| i.updating > 0);
    let old_moves = d
        .old
        .iter()
        .zip(&targets.old)
        .any(|(s, next)| s.wanted < s.present || *next < s.wanted);
    let busy = updating || old_moves || new.wanted != new.present || new.wanted != new.available;
    let kept = match up.saturating_sub(d.max_surge) {
        0 if !busy => 1,
        kept => kept,
    };
    targets.new = new.wanted.saturating_add(kept);
}

/// Removes one unavailable old machine, regardless of availability, if the rollout would otherwise be stuck.
fn break_deadlock(d: &MachineDeployment, new: &MachineSet, targets: &mut Targets) {
    let at_rest = d.old.iter().chain([new]).all(|s| s.wanted == s.present)
        && targets.new == new.wanted
        && d.old.iter().zip(&targets.old).all(|(s, t)| s.wanted == *t);
    if !at_rest || new.available != new.present {
        return;
    }
    let stuck = |s: &MachineSet| s.available < s.present;
    if let Some(target) = d
        .old
        .iter()
        .zip(&mut targets.old)
        .find_map(|(s, t)| stuck(s).then_some(t))
    {
        *target = target.saturating_sub(1);
    }
}
