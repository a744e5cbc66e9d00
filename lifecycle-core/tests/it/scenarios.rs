//! Small scenarios, derived only from the specification, that no golden file covers.
//!
//! Tests of whole runs use the golden files' notation: `+x` created, `x✓` joined, `-x` draining, `x✗` removed, `x!`
//! failed creation released, `↺x` drain cancelled, `on_x` and `cycle_x`. Other tests check the first decision's
//! actions.
#![allow(clippy::unwrap_used, unreachable_pub)]

mod control_plane;
mod etcd;
mod guards;
mod guards_at_execution;
mod memory;
mod nodes;
mod pools;
mod removal;
mod requests;
mod scarce;
mod sharing;
mod status;
mod stories;
mod workers;

use std::collections::BTreeMap;

use crate::common::trace::{TraceStep, first_step};
use crate::common::{self, T0, add_running_cluster, pool_mut, world_with_spares};
use lifecycle_core::{
    ClusterSpec, Decision, MachineStatus, Owner, Pace, PoolSpec, Simulation, Strategy, Verb,
    Verdict, World, decide,
};

/// A cluster with `cp` control-plane nodes and `workers` workers at revision r1, and `free` free machines. Size 0 omits
/// a pool.
pub(crate) fn cluster_world(cp: u32, workers: u32, free: u32) -> World {
    let mut w = world_with_spares(free);
    let mut spec = ClusterSpec::new("c");
    if cp > 0 {
        spec = spec.control_plane(PoolSpec::control_plane("cp", cp));
    }
    if workers > 0 {
        spec = spec.worker(PoolSpec::worker("w", workers));
    }
    add_running_cluster(&mut w, spec);
    let seen = w.observed.clusters.get_mut("c").unwrap();
    seen.update_started_ms = Some(T0);
    w
}

/// Starts a rollout by making all nodes of the pool outdated.
pub(crate) fn start_rollout(w: &mut World, id: &str, strategy: Strategy) {
    let p = pool_mut(w, "c", id);
    (p.revision, p.strategy) = ("r2".into(), strategy);
}

/// Returns the first decision's action IDs in order, except for records and notifications.
pub(crate) fn first_action_ids(w: &World) -> Vec<String> {
    let t = first_step(w.clone());
    common::invariants::check_invariants(w, &t.decision);
    step_action_ids(&t)
}

pub(crate) fn step_action_ids(t: &TraceStep) -> Vec<String> {
    let told = |v: &Verb| matches!(v, Verb::Notify { .. } | Verb::Record { .. });
    let all = t.decision.actions.iter().filter(|a| !told(&a.verb));
    all.map(|a| a.id.clone()).collect()
}

pub(crate) fn first_decision(w: &World) -> Decision {
    first_step(w.clone()).decision
}

/// Returns the verdict and rule of the subject's explanation, ignoring explanations of actions.
pub(crate) fn verdict_and_rule(d: &Decision, subject: &str) -> Option<(Verdict, String)> {
    d.explain
        .iter()
        .find(|e| e.subject == subject && e.verdict != Verdict::Did)
        .map(|e| (e.verdict, e.rule.clone()))
}

/// A token and a callback. The callback runs after the token appears, once the engine has no more immediate actions.
pub(crate) type TokenCallback<'e> = (&'e str, &'e dyn Fn(&mut Simulation));

/// The result of a completed run.
#[derive(Debug, Default)]
pub(crate) struct CompletedRun {
    pub(crate) tokens: String,
    pub(crate) held_max: BTreeMap<String, u32>,
    pub(crate) available_min: BTreeMap<String, u32>,
    pub(crate) seconds: i64,
    pub(crate) world: Option<World>,
    pub(crate) last: Decision,
}

/// Runs until nothing more can happen, and checks the invariants for every decision.
pub(crate) fn run_to_completion(world: World, events: &[TokenCallback<'_>]) -> CompletedRun {
    let mut sim = Simulation::new(world, Pace::P50);
    let mut out = CompletedRun::default();
    let mut events = events.to_vec();
    let mut tokens: Vec<String> = Vec::new();
    let (mut quiet, mut due) = (0, Vec::new());
    while quiet < 40 {
        let d = decide(&sim.world);
        common::invariants::check_invariants(&sim.world, &d);
        for (id, s) in d.status.clusters.iter().chain(&d.status.pcgs) {
            for (pool, p) in &s.pools {
                let key = format!("{id}/{pool}");
                let most = out.held_max.entry(key.clone()).or_insert(0);
                *most = (*most).max(p.held);
                let least = out.available_min.entry(key).or_insert(p.available);
                *least = (*least).min(p.available);
            }
        }
        sim.world.memory = d.memory.clone();
        let clusters = d.status.clusters.len() + d.status.pcgs.len();
        for a in &d.actions {
            let node = a.node().unwrap_or("-");
            let joined = sim.world.observed.nodes.iter().any(|n| {
                n.id == node && Some(n.cluster.as_str()) == a.cluster() && n.joined_ms.is_some()
            });
            let named = if clusters > 1 {
                format!("{}.{node}", a.cluster().unwrap_or("-"))
            } else {
                node.to_owned()
            };
            let token = match &a.verb {
                Verb::Allocate { .. } => format!("+{named}"),
                Verb::Record { node: Some(_), .. } => format!("{named}✓"),
                Verb::Drain { .. } => format!("-{named}"),
                Verb::Release { .. } if joined => format!("{named}✗"),
                Verb::Release { .. } => format!("{named}!"),
                Verb::CancelDrain { .. } => format!("↺{named}"),
                Verb::PowerOn { .. } => format!("on_{named}"),
                Verb::PowerCycle { .. } => format!("cycle_{named}"),
                // This token is not recorded, but it can trigger an event.
                Verb::Deploy { .. } => format!("deploying_{named}"),
                Verb::FinishDeleted { .. } => format!("deleted_{}", a.cluster().unwrap_or("-")),
                _ => String::new(),
            };
            sim.execute(a);
            if !token.is_empty() {
                let (now, later): (Vec<_>, Vec<_>) =
                    events.into_iter().partition(|(after, _)| *after == token);
                events = later;
                due.extend(now);
                if !token.starts_with("deploying_") {
                    tokens.push(token);
                }
            }
        }
        if d.actions.is_empty() {
            out.last = d.clone();
            if !due.is_empty() {
                due.drain(..)
                    .for_each(|(_, happens): TokenCallback<'_>| happens(&mut sim));
                continue;
            }
            quiet += 1;
            let next = [sim.next_effect_ms(), d.next_wakeup_ms];
            let Some(next) = next.into_iter().flatten().min() else {
                break;
            };
            sim.advance(next.max(sim.world.now_ms));
        } else {
            quiet = 0;
            out.seconds = (sim.world.now_ms - T0) / 1000;
            out.last = d;
        }
    }
    assert!(
        events.is_empty(),
        "never seen: {:?} in {tokens:?}",
        events[0].0
    );
    out.tokens = tokens.join(" ");
    out.world = Some(sim.world);
    out
}

/// Makes the cluster own a machine that has no node.
pub(crate) fn set_machine_owner(w: &mut World, system_id: &str, node: &str, status: MachineStatus) {
    let m = common::machine_mut(w, system_id);
    m.status = status;
    m.owner = Some(Owner {
        cluster: "c".into(),
        pool: Some("w".into()),
        node: Some(node.into()),
    });
}
