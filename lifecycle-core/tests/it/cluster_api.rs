//! Proof 5: the Cluster API model reproduces the published rolling update cases exactly, and the engine's rollouts cost
//! no more.
#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;

use crate::common::trace::{add_joined_node, mark_not_ready, node_mut, set_drain_state};
use crate::common::{self, add_running_cluster, world_with_spares};
use lifecycle_core::planner::{InPlace, MachineDeployment, MachineSet, Targets, rolling_update};
use lifecycle_core::{
    ClusterSpec, DrainState, Pct, PendingAction, Plan, Planner, PoolSpec, PreviewOptions, Strategy,
    Verb, World, decide_by, preview,
};
use proptest::prelude::{ProptestConfig, any, prop_assert, proptest};

/// A rolling update case from kubernetes-sigs/cluster-api, with the controllers in their default order. The numbers
/// come from `Test_RollingUpdateSequences` and its golden files in
/// `internal/controllers/machinedeployment/testdata/rollingupdate`.
struct Case {
    in_place: bool,
    size: u32,
    surge: u32,
    unavailable: u32,
    /// Initial machine count of each MachineSet, from oldest to newest.
    start: &'static [u32],
    /// "current/desired" replicas of each MachineSet after every pass of the planner.
    passes: &'static [&'static str],
}

const fn case(
    in_place: bool,
    (size, surge, unavailable): (u32, u32, u32),
    start: &'static [u32],
    passes: &'static [&'static str],
) -> Case {
    Case {
        in_place,
        size,
        surge,
        unavailable,
        start,
        passes,
    }
}

#[rustfmt::skip]
const CASES: [Case; 18] = [
    case(false, (3, 1, 0), &[3, 0], &["3/3 0/1", "3/2 1/1", "2/2 1/2", "2/1 2/2", "1/1 2/3", "1/0 3/3", "0/0 3/3"]),
    case(false, (3, 0, 1), &[3, 0], &["3/2 0/0", "2/2 0/1", "2/1 1/1", "1/1 1/2", "1/0 2/2", "0/0 2/3", "0/0 3/3"]),
    case(false, (6, 3, 1), &[6, 0], &["6/5 0/3", "5/2 3/4", "2/1 4/6", "1/0 6/6", "0/0 6/6"]),
    case(false, (6, 1, 3), &[6, 0], &["6/3 0/1", "3/2 1/4", "2/0 4/5", "0/0 5/6", "0/0 6/6"]),
    case(false, (6, 10, 0), &[6, 0], &["6/6 0/6", "6/0 6/6", "0/0 6/6"]),
    case(false, (6, 0, 10), &[6, 0], &["6/0 0/0", "0/0 0/6", "0/0 6/6"]),
    // Changes during a rollout: resizing from 6 to 12, resizing from 12 to 6, and switching to a third template.
    case(false, (12, 3, 1), &[3, 3], &["3/3 3/12", "3/0 12/12", "0/0 12/12"]),
    case(false, (6, 3, 1), &[9, 3], &["9/2 3/3", "2/2 3/6", "2/0 6/6", "0/0 6/6"]),
    case(false, (6, 3, 1), &[3, 3, 0], &["3/2 3/3 0/3", "2/0 3/2 3/4", "0/0 2/1 4/6", "0/0 1/0 6/6", "0/0 0/0 6/6"]),
    case(true, (3, 1, 0), &[3, 0], &[
        "3/3 0/1", "3/2 1/1", "2/2 2/2", "2/2 2/2", "2/1 2/2", "1/1 3/3", "1/1 3/3", "1/0 3/3", "0/0 3/3",
    ]),
    case(true, (3, 0, 1), &[3, 0], &[
        "3/2 0/0", "2/2 1/1", "2/2 1/1", "2/1 1/1", "1/1 2/2", "1/1 2/2", "1/0 2/2", "0/0 3/3", "0/0 3/3", "0/0 3/3",
    ]),
    case(true, (6, 3, 1), &[6, 0], &[
        "6/5 0/0", "5/5 1/1", "5/5 1/1", "5/4 1/1", "4/4 2/2", "4/4 2/2", "4/3 2/2", "3/3 3/3", "3/3 3/3", "3/2 3/3",
        "2/2 4/4", "2/2 4/4", "2/1 4/4", "1/1 5/5", "1/1 5/5", "1/0 5/5", "0/0 6/6", "0/0 6/6", "0/0 6/6",
    ]),
    case(true, (6, 1, 3), &[6, 0], &["6/3 0/0", "3/3 3/3", "3/3 3/3", "3/0 3/3", "0/0 6/6", "0/0 6/6", "0/0 6/6"]),
    case(true, (6, 10, 0), &[6, 0], &[
        "6/6 0/1", "6/5 1/1", "5/5 2/2", "5/5 2/2", "5/4 2/2", "4/4 3/3", "4/4 3/3", "4/3 3/3", "3/3 4/4", "3/3 4/4",
        "3/2 4/4", "2/2 5/5", "2/2 5/5", "2/1 5/5", "1/1 6/6", "1/1 6/6", "1/0 6/6", "0/0 6/6",
    ]),
    case(true, (6, 0, 10), &[6, 0], &["6/0 0/0", "0/0 6/6", "0/0 6/6", "0/0 6/6"]),
    case(true, (12, 3, 1), &[3, 3], &[
        "3/3 3/9", "3/2 9/9", "2/2 10/10", "2/2 10/10", "2/1 10/10", "1/1 11/11", "1/1 11/11", "1/0 11/11", "0/0 12/12",
        "0/0 12/12", "0/0 12/12",
    ]),
    case(true, (6, 3, 1), &[9, 3], &["9/2 3/3", "2/2 6/6", "2/2 6/6", "2/0 6/6", "0/0 6/6"]),
    case(true, (6, 3, 1), &[3, 3, 0], &[
        "3/2 3/3 0/0", "2/2 3/3 1/1", "2/2 3/3 1/1", "2/1 3/3 1/1", "1/1 3/3 2/2", "1/1 3/3 2/2", "1/0 3/3 2/2",
        "0/0 3/3 3/3", "0/0 3/3 3/3", "0/0 3/2 3/3", "0/0 2/2 4/4", "0/0 2/2 4/4", "0/0 2/1 4/4", "0/0 1/1 5/5",
        "0/0 1/1 5/5", "0/0 1/0 5/5", "0/0 0/0 6/6", "0/0 0/0 6/6", "0/0 0/0 6/6",
    ]),
];

impl Case {
    fn name(&self) -> String {
        let kind = if self.in_place { "in place" } else { "regular" };
        let Self {
            size,
            surge,
            unavailable,
            start,
            ..
        } = self;
        format!("{kind}, {start:?} to {size}, surge {surge}, unavailable {unavailable}")
    }

    /// Returns whether the case resizes during the rollout, which Cluster API's limits do not cover.
    fn resizes(&self) -> bool {
        self.start.iter().sum::<u32>() != self.size
    }
}

/// A count-only model of a MachineDeployment and its MachineSet controllers. New machines are available immediately.
#[derive(Clone)]
struct Controllers {
    d: MachineDeployment,
    targets: Targets,
    /// Machines that were moved and counted, and those among them whose change finishes at the next poll.
    counted: u32,
    ending: u32,
}

impl Controllers {
    fn new(case: &Case) -> Self {
        let set = |n: &u32| MachineSet {
            wanted: *n,
            present: *n,
            available: *n,
        };
        let (new, old) = case.start.split_last().unwrap();
        let d = MachineDeployment {
            size: case.size,
            max_surge: case.surge,
            max_unavailable: case.unavailable,
            new: set(new),
            old: old.iter().map(set).collect(),
            in_place: case.in_place.then(InPlace::default),
        };
        Self {
            d,
            targets: Targets::default(),
            counted: 0,
            ending: 0,
        }
    }

    fn reconcile_deployment(&mut self) {
        self.targets = rolling_update(&self.d);
        self.d.new.wanted = self.targets.new;
        for (set, target) in self.d.old.iter_mut().zip(&self.targets.old) {
            set.wanted = *target;
        }
        if let Some(i) = &mut self.d.in_place {
            self.counted += std::mem::take(&mut i.moved);
        }
    }

    fn reconcile_old_set(&mut self, at: usize) {
        let set = &mut self.d.old[at];
        let down = set.present.saturating_sub(set.wanted);
        let moved = down.min(self.targets.moves);
        set.present -= down;
        set.available = set.available.min(set.present);
        if let Some(i) = &mut self.d.in_place {
            self.targets.moves -= moved;
            i.moved += moved;
            i.updating += moved;
            self.d.new.present += moved;
        }
    }

    fn reconcile_new_set(&mut self) {
        let ended = std::mem::replace(&mut self.ending, std::mem::take(&mut self.counted));
        let moved = self.d.in_place.map_or(0, |i| i.moved);
        if let Some(i) = &mut self.d.in_place {
            i.updating -= ended;
        }
        let set = &mut self.d.new;
        set.available += ended;
        let settled = set.present - moved;
        let up = set.wanted.saturating_sub(settled);
        set.present += up;
        set.available += up;
    }

    fn is_done(&self) -> bool {
        let all = MachineSet {
            wanted: self.d.size,
            present: self.d.size,
            available: self.d.size,
        };
        self.d.new == all && self.d.old.iter().all(|s| s.present == 0)
    }

    fn machine_sets(&self) -> impl Iterator<Item = &MachineSet> {
        self.d.old.iter().chain([&self.d.new])
    }

    fn format_replicas(&self) -> String {
        let sets: Vec<String> = self
            .machine_sets()
            .map(|s| format!("{}/{}", s.present, s.wanted))
            .collect();
        sets.join(" ")
    }
}

#[test]
fn model_reproduces_published_cluster_api_rollouts() {
    for case in &CASES {
        let mut c = Controllers::new(case);
        for (i, expected) in case.passes.iter().enumerate() {
            c.reconcile_deployment();
            assert_eq!(
                c.format_replicas(),
                *expected,
                "{}, pass {}",
                case.name(),
                i + 1
            );
            for at in 0..c.d.old.len() {
                c.reconcile_old_set(at);
            }
            c.reconcile_new_set();
        }
        assert!(c.is_done(), "{}: {}", case.name(), c.format_replicas());
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    /// Mirrors Cluster API's second test: in any controller order, the rollout finishes within its availability and
    /// surge limits.
    #[test]
    fn rollout_limits_hold_in_any_controller_order(order in proptest::collection::vec(any::<u8>(), 600)) {
        for case in &CASES {
            let mut c = Controllers::new(case);
            for n in &order {
                match usize::from(*n) % (c.d.old.len() + 2) {
                    0 => c.reconcile_deployment(),
                    1 => c.reconcile_new_set(),
                    at => c.reconcile_old_set(at - 2),
                }
                let available: u32 = c.machine_sets().map(|s| s.available).sum();
                let wanted: u32 = c.machine_sets().map(|s| s.wanted.max(s.present)).sum();
                prop_assert!(case.resizes() || available >= case.size.saturating_sub(case.unavailable), "{}: {}", case.name(), c.format_replicas());
                prop_assert!(case.resizes() || wanted <= case.size + case.surge, "{}: {}", case.name(), c.format_replicas());
            }
            prop_assert!(c.is_done(), "{}: {}", case.name(), c.format_replicas());
        }
    }
}

#[test]
fn unavailable_old_machines_go_first_and_never_block() {
    let old = MachineSet {
        wanted: 3,
        present: 3,
        available: 2,
    };
    let new = MachineSet {
        wanted: 1,
        present: 1,
        available: 1,
    };
    let mut d = MachineDeployment {
        size: 3,
        max_surge: 1,
        max_unavailable: 0,
        new,
        old: vec![old],
        in_place: None,
    };
    // The rollout is deadlocked, so one machine is removed, even though it might be an available machine.
    assert_eq!(rolling_update(&d).old, [2]);
    // The old MachineSet does not shrink until the new machine is available.
    d.new.available = 0;
    assert_eq!(rolling_update(&d).old, [3]);
    // If surge and unavailable are both 0, one machine may be unavailable.
    (d.max_surge, d.new, d.old[0].available) = (0, MachineSet::default(), 3);
    assert_eq!(
        (rolling_update(&d).old, rolling_update(&d).new),
        (vec![2], 0)
    );
}

/// The cost of a rollout: peak machines, minimum availability, and machines created, removed or updated in place.
#[derive(Debug)]
struct RolloutCost {
    peak: u32,
    floor: u32,
    steps: usize,
}

/// Builds a world for the case, with workers at the old and new revisions and enough spares for the surge.
fn world_for_case(case: &Case) -> World {
    let mut w = world_with_spares(case.size + case.surge);
    let there: u32 = case.start.iter().sum();
    let mut spec = PoolSpec::worker("w", there).strategy(Strategy::Custom {
        max_surge: Pct::Count(case.surge),
        max_unavailable: Pct::Count(case.unavailable),
    });
    spec.max_parallel = case.surge.max(case.unavailable);
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(spec));
    w.policy.max_concurrent_deploys = 1000;
    let template = |set: usize| format!("v{}", set + 1);
    let sets = case.start.iter().enumerate();
    let templates = sets.flat_map(|(set, n)| (0..*n).map(move |_| template(set)));
    for (n, v) in w.observed.nodes.iter_mut().zip(templates) {
        if case.in_place {
            n.inplace_revision = Some(v);
        } else {
            n.revision = Some(v);
        }
    }
    let pool = common::pool_mut(&mut w, "c", "w");
    let last = template(case.start.len() - 1);
    if case.in_place {
        pool.inplace_revision = Some(last);
    } else {
        pool.revision = last;
    }
    pool.size = case.size;
    w
}

fn plan_cost(plan: &Plan) -> RolloutCost {
    // A node that is relabelled and later removed counts only once.
    let actions = plan.steps.iter().flat_map(|s| &s.actions);
    let touched = actions.enumerate().filter_map(|(at, a)| match &a.verb {
        // Each unnamed node counts separately.
        Verb::Drain { node, .. } if node.is_empty() => Some((at, "")),
        Verb::Deploy { node, .. } | Verb::ApplyInPlace { node, .. } | Verb::Drain { node, .. } => {
            Some((0, node.as_str()))
        }
        _ => None,
    });
    let touched: BTreeSet<(usize, &str)> = touched.collect();
    RolloutCost {
        peak: plan.peak_machines["c/w"],
        floor: plan.min_available["c/w"],
        steps: touched.len(),
    }
}

/// Returns the cost of the published sequence.
fn published_cost(case: &Case) -> RolloutCost {
    let mut c = Controllers::new(case);
    let start: u32 = case.start.iter().sum();
    let mut cost = RolloutCost {
        peak: start,
        floor: start,
        steps: 0,
    };
    while !c.is_done() {
        c.reconcile_deployment();
        for at in 0..=c.d.old.len() {
            let before: u32 = c.machine_sets().map(|s| s.present).sum();
            let moved = c.d.in_place.map_or(0, |i| i.moved);
            if at < c.d.old.len() {
                c.reconcile_old_set(at);
            } else {
                c.reconcile_new_set();
            }
            let present: u32 = c.machine_sets().map(|s| s.present).sum();
            let moves = c.d.in_place.map_or(0, |i| i.moved) - moved;
            cost.peak = cost.peak.max(present);
            cost.floor = cost.floor.min(c.machine_sets().map(|s| s.available).sum());
            cost.steps += usize::try_from(present.abs_diff(before) + moves).unwrap();
        }
    }
    cost
}

#[test]
fn engine_rollout_costs_no_more_than_cluster_api() {
    let by = |w: &World, planner| {
        let options = literal!(PreviewOptions {
            planner: Some(planner),
            alternatives: false,
            ..PreviewOptions::default()
        });
        let plan = preview(w, None, &options);
        assert!(plan.feasible, "{plan}");
        plan
    };
    println!(
        "{:<55} {:>21} {:>21} {:>21}",
        "peak/floor/steps", "published", "Cluster API, timed", "engine"
    );
    for case in &CASES {
        let w = world_for_case(case);
        let ours = plan_cost(&by(&w, Planner::Engine));
        let theirs = published_cost(case);
        let timed = (!case.in_place).then(|| plan_cost(&by(&w, Planner::ClusterApi)));
        let show = |c: &RolloutCost| format!("{}/{}/{}", c.peak, c.floor, c.steps);
        println!(
            "{:<55} {:>21} {:>21} {:>21}",
            case.name(),
            show(&theirs),
            timed.as_ref().map_or_else(|| "-".to_owned(), show),
            show(&ours)
        );
        for them in [Some(&theirs), timed.as_ref()].into_iter().flatten() {
            assert!(
                ours.floor >= them.floor,
                "{}: {ours:?} {them:?}",
                case.name()
            );
            assert!(
                ours.steps <= them.steps,
                "{}: {ours:?} {them:?}",
                case.name()
            );
        }
        // Cluster API waits for a release to finish. The engine allocates the next machine meanwhile, within the pool's
        // machine limit, which counts both.
        let ceiling = case.size + case.surge.max(case.unavailable);
        let peak = timed.as_ref().unwrap_or(&theirs).peak.max(ceiling);
        assert!(ours.peak <= peak, "{}: {ours:?} {timed:?}", case.name());
    }
}

/// Returns the IDs of Cluster API's first actions.
fn first_action_ids(w: &World) -> Vec<String> {
    let d = decide_by(Planner::ClusterApi, w);
    let all = d.actions.into_iter();
    all.filter(|a| !matches!(a.verb, Verb::Record { .. }))
        .map(|a| a.id)
        .collect()
}

#[test]
fn control_plane_deletion_preserves_quorum() {
    for (size, bad, expected) in [(3, 1, &["c/cp/cp-1/drain"][..]), (3, 2, &[])] {
        let mut w = world_with_spares(0);
        let cp = PoolSpec::control_plane("cp", size);
        add_running_cluster(&mut w, ClusterSpec::new("c").control_plane(cp));
        for k in 1..=bad {
            let id = format!("cp-{k}");
            mark_not_ready(&mut w, "c", &id, 3000);
            let memory = w.memory.nodes.entry(format!("c/{id}")).or_default();
            memory.power_cycle_ms = Some(common::T0 - 1_200_000);
        }
        assert_eq!(first_action_ids(&w), expected, "{bad} of {size}");
    }
}

#[test]
fn oldest_set_shrinks_first_starting_with_unavailable_machines() {
    let mut w = world_with_spares(0);
    let pool = PoolSpec::worker("w", 4).strategy(Strategy::ContractFirst);
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(pool));
    common::pool_mut(&mut w, "c", "w").revision = "r3".into();
    // The older template's name sorts last.
    for (k, revision) in [(1, "r1"), (2, "r1"), (3, "r0"), (4, "r0")] {
        let n = node_mut(&mut w, "c", &format!("w-{k}"));
        n.revision = Some(revision.into());
    }
    assert_eq!(first_action_ids(&w), ["c/w/w-1/drain"]);
    // An unavailable machine of the old set is removed before the available machines.
    mark_not_ready(&mut w, "c", "w-2", 10);
    assert_eq!(first_action_ids(&w), ["c/w/w-2/drain"]);
}

#[test]
fn machine_with_pending_release_counts_until_release_starts() {
    let mut w = world_with_spares(2);
    let pool = PoolSpec::worker("w", 3);
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(pool));
    common::pool_mut(&mut w, "c", "w").revision = "r2".into();
    assert_eq!(first_action_ids(&w), ["c/w/w-4/allocate"]);
    add_joined_node(&mut w, "c", "w", "w-4", "f1");
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    let mut actions = decide_by(Planner::ClusterApi, &w).actions.into_iter();
    let release = actions
        .find(|a| matches!(a.verb, Verb::Release { .. }))
        .unwrap();
    assert_eq!(release.id, "c/w/w-1/release");
    w.observed
        .pending
        .push(PendingAction::new(release, common::T0));
    assert_eq!(first_action_ids(&w), [""; 0], "four are there still");
}

#[test]
fn estimate_includes_the_pause_after_each_new_node_that_an_old_one_follows() {
    for (strategy, pauses) in [(Strategy::ExpandFirst, 3), (Strategy::ContractFirst, 2)] {
        let [without, with] = [0, 1800].map(|interval_s| {
            let mut w = world_with_spares(3);
            let mut pool = PoolSpec::worker("w", 3).strategy(strategy);
            pool.node_repave_interval_s = interval_s;
            add_running_cluster(&mut w, ClusterSpec::new("c").worker(pool));
            common::pool_mut(&mut w, "c", "w").revision = "r2".into();
            let options = literal!(PreviewOptions {
                planner: Some(Planner::ClusterApi),
                ..PreviewOptions::default()
            });
            preview(&w, None, &options).duration_p50_s
        });
        assert_eq!(with - without, pauses * 1800, "{strategy:?}");
    }
}
