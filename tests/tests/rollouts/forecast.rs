//! Previews of changes to Palette-managed clusters.

use std::collections::BTreeMap;

use lifecycle_core::{
    ClusterObs, ClusterSpec, Machine, MachineStatus, ManagedBy, Node, Owner, Plan, Planner,
    PoolSpec, Power, PreviewOptions, Request, Role, Tri, Verb, World, preview,
};

use crate::change::{PoolChanges, no_change};
use crate::recording::{CONTROL_PLANE, Counts, Event, Phase, RolloutOutline, Start, machine_name};
use crate::stage::ORDER_TOLERANCE_MS;

const NOW_MS: i64 = 1_770_000_000_000;
const CLUSTER: &str = "example";

/// Converts a recording's pool name for use in plans, where `control_plane` is not a valid name.
fn plan_pool_name(pool: &str) -> &str {
    if pool == CONTROL_PLANE {
        "control-plane"
    } else {
        pool
    }
}

/// Builds a cluster spec with the given pools.
fn cluster_spec(change: &PoolChanges, managed_by: ManagedBy) -> ClusterSpec {
    let mut spec = ClusterSpec::new(CLUSTER);
    spec.managed_by = managed_by;
    for (name, target) in change {
        let pool = if name == CONTROL_PLANE {
            PoolSpec::control_plane(plan_pool_name(name), target.size)
        } else {
            // The recordings replace several nodes at once only with a custom strategy.
            let is_custom = matches!(target.strategy, lifecycle_core::Strategy::Custom { .. });
            PoolSpec::worker(name, target.size).max_parallel(if is_custom { 2 } else { 1 })
        };
        let revision = if target.replaces_nodes { "new" } else { "old" };
        let pool = pool.revision(revision).strategy(target.strategy);
        spec = if name == CONTROL_PLANE {
            spec.control_plane(pool)
        } else {
            spec.worker(pool)
        };
    }
    spec
}

/// Builds a world with `free` spare machines, and a running cluster if `start` has a control plane.
fn build_world(start: &Start, free: u32, managed_by: ManagedBy) -> World {
    let mut world = World::new(NOW_MS);
    world.policy.max_pools_rolling = if start.is_sequential { 1 } else { u32::MAX };
    let timings = &mut world.policy.timings;
    // Use the same timings as the testbed in these tests.
    (timings.deploy.p50_s, timings.release.p50_s) = (300, 180);
    let machine = |id: String| Machine::ready(id, "default", 16, 65_536, 500);
    let machines = (1..=free).map(|k| machine(format!("free-{k}")));
    world.observed.machines = machines.collect();
    if start.control_plane == 0 {
        return world;
    }
    for (pool, size) in start.sizes() {
        for number in 1..=size {
            let id = machine_name(pool, number);
            let mut node = Node::new(CLUSTER, plan_pool_name(pool), &id);
            node.system_id = Some(id.clone());
            node.revision = Some("old".to_owned());
            node.created_ms = NOW_MS - 86_400_000 + i64::from(number);
            (node.joined_ms, node.ready) = (Some(node.created_ms), Tri::True);
            node.ready_since_ms = node.joined_ms;
            world.observed.nodes.push(node);
            let mut deployed = machine(id.clone());
            (deployed.status, deployed.power) = (MachineStatus::Deployed, Power::On);
            deployed.owner = Some(Owner {
                cluster: CLUSTER.to_owned(),
                pool: Some(plan_pool_name(pool).to_owned()),
                node: Some(id),
            });
            world.observed.machines.push(deployed);
        }
    }
    let mut seen = ClusterObs::default();
    seen.state = Some("Running".to_owned());
    seen.initialized = true;
    seen.provisioned_ms = Some(NOW_MS - 80_000_000);
    world.observed.clusters.insert(CLUSTER.to_owned(), seen);
    world
        .desired
        .clusters
        .push(cluster_spec(&no_change(start), managed_by));
    world
}

/// The plan for a change or deletion of a cluster, with the given number of free machines.
pub fn preview_change(start: &Start, change: Option<&PoolChanges>, free: u32) -> Plan {
    plan_with_planner(None, ManagedBy::Palette, start, change, free)
}

/// Like `preview_change`, with an explicit planner and cluster manager.
pub fn plan_with_planner(
    planner: Option<Planner>,
    managed_by: ManagedBy,
    start: &Start,
    change: Option<&PoolChanges>,
    free: u32,
) -> Plan {
    let request = match change {
        None => Request::delete(CLUSTER, Role::Other),
        Some(change) if start.control_plane == 0 => {
            Request::create(cluster_spec(change, managed_by))
        }
        Some(change) => Request::update(cluster_spec(change, managed_by)),
    };
    let mut options = PreviewOptions::default();
    options.planner = planner;
    preview(
        &build_world(start, free, managed_by),
        Some(&request),
        &options,
    )
}

/// Converts a plan to an outline that can be compared with a recording.
pub fn plan_outline(plan: &Plan) -> RolloutOutline {
    let mut events = Vec::new();
    let mut replaced = Vec::new();
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let drains = actions
        .filter(|action| matches!(action.verb, Verb::Drain { .. }))
        .count()
        > 0;
    for step in &plan.steps {
        for action in &step.actions {
            let pool = match action.pool().unwrap() {
                "control-plane" => CONTROL_PLANE,
                pool => pool,
            };
            let machine = action.node().unwrap_or_default().to_owned();
            let what = match action.verb {
                Verb::Deploy { .. } => Phase::Deploying,
                // A node that was drained is released later.
                Verb::Release { .. } if drains => continue,
                Verb::Drain { .. } | Verb::Release { .. } => Phase::Deleting,
                _ => panic!("{} is none of Palette's", action.id),
            };
            if let Verb::Drain { .. } = action.verb {
                replaced.push(machine.clone());
            }
            events.push(Event {
                t_ms: step.at_ms,
                what,
                pool: pool.to_owned(),
                // Give each unnamed machine a unique name.
                machine: if machine.is_empty() {
                    format!("{}", events.len())
                } else {
                    machine
                },
            });
        }
    }
    let by_pool = |counts: &BTreeMap<String, u32>| {
        let named = counts.iter().map(|(key, count)| {
            let pool = key.strip_prefix("example/").unwrap();
            let pool = if pool == "control-plane" {
                CONTROL_PLANE
            } else {
                pool
            };
            (pool.to_owned(), *count)
        });
        named.collect()
    };
    let counts = Counts {
        replaced,
        most_machines: by_pool(&plan.peak_machines),
        least_ready: by_pool(&plan.min_available),
    };
    RolloutOutline::from_events(&events, counts, ORDER_TOLERANCE_MS)
}
