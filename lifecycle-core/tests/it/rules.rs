//! Regression tests, and rules that `laws` does not cover. Each test uses a world that isolates its rule.
#![allow(clippy::unwrap_used, unreachable_pub)]

mod addresses;
mod admission;
mod cluster_api_model;
mod contract;
mod corner_cases;
mod display_names;
mod expect;
mod explanations;
mod maintenance;
mod node_facts;
mod observations;
mod order;
mod pace;
mod placement;
mod planned_machines;
mod progress;
mod random_fleets;
mod random_worlds;
mod remediation;
mod reservations;
mod returning;
mod sharing;
mod spare_machine;
mod suspended_rollouts;
mod timers;
mod told_by_host;
mod unusable_machines;
mod windows;
mod worker_drains;

use crate::common::trace::TraceStep;
use crate::common::{self, add_running_cluster, pool_mut, world_with_spares};
use lifecycle_core::{Action, ClusterSpec, PoolSpec, Strategy, Verb, World};

/// A control plane of `size`, all of revision r1 and up to date.
fn control_plane_world(size: u32, free: u32) -> World {
    let mut w = world_with_spares(free);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", size)),
    );
    w
}

/// A pool `w` of `size` up-to-date workers at revision r1, without a control plane.
fn worker_world(size: u32, free: u32) -> World {
    let mut w = world_with_spares(free);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c").worker(PoolSpec::worker("w", size)),
    );
    w
}

/// Starts a rollout by making all nodes of the pool outdated.
fn start_rollout(w: &mut World, id: &str, strategy: Strategy) {
    let p = pool_mut(w, "c", id);
    (p.revision, p.strategy) = ("r2".into(), strategy);
}

fn is_allocation(a: &Action) -> bool {
    matches!(a.verb, Verb::Allocate { .. })
}

fn is_drain(a: &Action) -> bool {
    matches!(a.verb, Verb::Drain { .. })
}

/// The ids of a decision's actions, in order.
fn all_action_ids(t: &TraceStep) -> Vec<&str> {
    t.decision.actions.iter().map(|a| a.id.as_str()).collect()
}

/// The moments, in seconds from the start, at which a kind of action was decided.
fn action_times_s(trace: &[TraceStep], of: impl Fn(&Action) -> bool) -> Vec<i64> {
    let all = trace
        .iter()
        .flat_map(TraceStep::actions)
        .filter(|(_, a)| of(a));
    all.map(|(w, _)| (w.now_ms - common::T0) / 1000).collect()
}

/// Returns whether this rule asks for operator action.
fn is_blocked_by_rule(t: &TraceStep, rule: &str) -> bool {
    t.decision
        .explain
        .iter()
        .any(|e| e.verdict == lifecycle_core::Verdict::Blocked && e.rule == rule)
}
