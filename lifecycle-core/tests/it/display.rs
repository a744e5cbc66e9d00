//! Text output of plans, decisions, refusals and findings. The expected tables are in `snapshots`.
#![allow(clippy::unwrap_used)]

use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};
use insta::assert_snapshot;
use lifecycle_core::{
    ClusterSpec, Desired, MachineStatus, NetSpec, NetworkInput, OnNoSpare, PcgSpec, PoolSpec,
    PreviewOptions, Request, Role, Strategy, Subnet, World, admit, check_capacity, decide,
    plan_network, preview, validate,
};

fn cluster_spec(id: &str) -> ClusterSpec {
    ClusterSpec::new(id)
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", 2))
}

fn rollout_world(free: u32) -> World {
    let mut w = world_with_spares(free);
    add_running_cluster(&mut w, cluster_spec("c1"));
    pool_mut(&mut w, "c1", "cp").revision = "r2".into();
    w
}

fn network_with_pod_cidr(cidr: &str) -> NetSpec {
    literal!(NetSpec {
        subnet: Some("s1".into()),
        pod_cidr: cidr.parse().ok(),
        ..NetSpec::default()
    })
}

fn subnet(free_ips: u32) -> Subnet {
    Subnet::new("s1", "10.10.0.0/24".parse().unwrap(), free_ips)
}

#[test]
fn a_decision_that_acts() {
    assert_snapshot!(decide(&rollout_world(1)));
}

#[test]
fn a_decision_of_a_fleet_that_waits() {
    let mut w = rollout_world(0);
    add_running_cluster(&mut w, cluster_spec("c2"));
    w.desired.clusters[1].paused = true;
    pool_mut(&mut w, "c2", "w").revision = "r2".into();
    w.desired
        .clusters
        .push(cluster_spec("c3").requested_ms(T0 - 1000));
    let gateway = PoolSpec::control_plane("gw", 1);
    w.desired.pcgs.push(PcgSpec::new("g1", gateway));
    w.memory.clock_hwm_ms = Some(T0 + 60_000);
    assert_snapshot!(decide(&w));
}

#[test]
fn a_decision_to_delete() {
    let mut w = rollout_world(1);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    machine_mut(&mut w, "c1-w-1").locked = true;
    machine_mut(&mut w, "c1-w-2").status = MachineStatus::FailedReleasing;
    assert_snapshot!(decide(&w));
}

#[test]
fn a_decision_about_nothing() {
    assert_snapshot!(decide(&world_with_spares(0)));
}

#[test]
fn an_action_and_an_explanation_in_a_line() {
    let d = decide(&rollout_world(1));
    let lines: Vec<String> = d
        .actions
        .iter()
        .map(ToString::to_string)
        .chain(d.explain.iter().map(ToString::to_string))
        .collect();
    assert_snapshot!(lines.join("\n"));
}

#[test]
fn a_plan_with_its_risks_and_alternatives() {
    let mut w = rollout_world(0);
    pool_mut(&mut w, "c1", "cp").strategy = Strategy::ContractFirst;
    assert_snapshot!(preview(&w, None, &PreviewOptions::default()));
}

#[test]
fn a_plan_that_does_not_come_to_its_end() {
    assert_snapshot!(preview(&rollout_world(0), None, &PreviewOptions::default()));
}

#[test]
fn refusals() {
    let mut w = rollout_world(1);
    w.desired.clusters[0].delete_requested_ms = Some(T0 - 60_000);
    let early = Request::ForceDelete {
        id: "c1".into(),
        actor_role: Role::TenantAdmin,
        reason: String::new(),
    };
    let short = Request::Create {
        cluster: Box::new(cluster_spec("c2")),
        queue_if_short: false,
    };
    let refusals = [early, short].map(|r| admit(&r, &w).unwrap_err().to_string());
    assert_snapshot!(refusals.join("\n\n"));
}

#[test]
fn an_admission_with_a_warning() {
    let w = rollout_world(0);
    let mut next = w.desired.clusters[0].clone();
    next.workers[0].revision = "r2".into();
    next.workers[0].on_no_spare = OnNoSpare::Wait;
    let update = Request::Update {
        cluster: Box::new(next),
    };
    assert_snapshot!(admit(&update, &w).unwrap());
}

#[test]
fn findings() {
    let mut spec = cluster_spec("c1").network(network_with_pod_cidr("10.96.3.0/16"));
    spec.workers[0].id = "cp".into();
    spec.control_plane.as_mut().unwrap().size = 4;
    let found = validate(&literal!(Desired {
        clusters: vec![spec],
        ..Desired::default()
    }));
    let lines: Vec<String> = found.iter().map(ToString::to_string).collect();
    assert_snapshot!(lines.join("\n"));
}

#[test]
fn an_address_plan() {
    let desired = literal!(Desired {
        clusters: vec![
            cluster_spec("c1").network(network_with_pod_cidr("10.10.0.128/25")),
            cluster_spec("cluster-2").network(network_with_pod_cidr("10.244.0.0/16")),
        ],
        ..Desired::default()
    });
    assert_snapshot!(plan_network(&literal!(NetworkInput {
        desired,
        subnets: vec![subnet(12)],
        ..NetworkInput::default()
    })));
}

#[test]
fn a_report_of_capacity() {
    assert_snapshot!(check_capacity(&cluster_spec("c2"), &rollout_world(4)));
}
