//! IP addresses (I-M4): a plan's peak assumes one rollout from an idle cluster, but every creation counts the addresses
//! in use.
use lifecycle_core::{ClusterSpec, MachineStatus, NetworkInput, PoolSpec, Strategy, plan_network};

use super::{is_allocation, start_rollout};
use crate::common::trace::{TraceStep, add_unjoined_node, first_step};
use crate::common::{add_running_cluster, pool_mut, world_with_spares};

/// Decides for three control-plane nodes and two workers. The control plane gets a new revision while the workers'
/// surge is in progress.
fn decide_with_two_rollouts(free_ips: u32) -> TraceStep {
    let mut w = world_with_spares(2);
    let c = ClusterSpec::new("c")
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", 2));
    add_running_cluster(&mut w, c);
    start_rollout(&mut w, "w", Strategy::ExpandFirst);
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    pool_mut(&mut w, "c", "cp").revision = "r2".into();
    w.desired.clusters[0].network.subnet = Some("s".into());
    let subnet =
        serde_json::json!({"id": "s", "cidr": "10.0.0.0/24", "free_ips": free_ips}).to_string();
    w.observed.subnets = vec![serde_json::from_str(&subnet).unwrap()];
    first_step(w)
}

#[test]
fn second_rollout_may_exceed_planned_peak_but_not_free_addresses() {
    let taken = decide_with_two_rollouts(1);
    let plan = plan_network(&literal!(NetworkInput {
        desired: taken.world.desired.clone(),
        subnets: taken.world.observed.subnets.clone(),
        policy: taken.world.policy.clone(),
    }));
    assert_eq!((plan.owners["c"].steady, plan.owners["c"].peak), (6, 7));
    // Eight addresses are in use: five nodes, the endpoint, w-3 and now cp-4.
    let created: Vec<_> = taken.actions().filter(|(_, a)| is_allocation(a)).collect();
    assert_eq!(created.len(), 1);
    assert_eq!(created[0].1.id, "c/cp/cp-4/allocate");
    // No address is free, so the workers' surge node is released for it: the workers are updated later.
    let taken = decide_with_two_rollouts(0);
    assert!(!taken.actions().any(|(_, a)| is_allocation(a)));
    assert!(taken.actions().any(|(_, a)| a.id == "c/w/w-3/release"));
}
