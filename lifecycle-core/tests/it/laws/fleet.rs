//! Safety rules for machines, requests, clocks and gateways.
use lifecycle_core::{
    Action, ClusterSpec, Code, ForceDelete, MachineStatus, NetSpec, PendingAction, PoolSpec,
    Request, Role, State, Subnet, Verb, World, admit,
};

use super::{assert_never, control_plane_world, is_allocation, start_rollout, worker_world};
use crate::common::scopes::{self, CONTRACT, EXPAND};
use crate::common::trace::{
    TraceStep, add_gateway, add_unjoined_node, first_step, remove_node_and_machine, run_trace,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

/// 3.5.5: a control plane that needs a machine reclaims it from a surge node.
#[test]
fn control_plane_reclaims_a_surge_machine() {
    let mut w = scopes::cluster_rollout(3, 2, EXPAND, 1).world;
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    let taken = first_step(w);
    let gives =
        |a: &Action| matches!(&a.verb, Verb::Release { system_id, .. } if system_id == "f1");
    assert!(
        taken.decision.actions.iter().any(gives),
        "3.5.5 the surge keeps the machine"
    );
}

/// I-M2: a machine that fails any constraint is not allocated.
#[test]
fn machine_must_meet_every_constraint() {
    type MachineChange = fn(&mut lifecycle_core::Machine);
    let lacks: [(&str, MachineChange); 8] = [
        ("nothing", |_| {}),
        ("zone", |m| m.zone = "z9".into()),
        ("resource pool", |m| m.resource_pool = "other".into()),
        ("CPU", |m| m.cpu -= 1),
        ("memory", |m| m.mem_mib -= 1),
        ("disk", |m| m.disk_gb = vec![499, 9000]),
        ("architecture", |m| m.arch = "arm64".into()),
        ("tag", |m| m.tags = vec!["a".into()]),
    ];
    for (what, change) in lacks {
        let mut w = worker_world(2, 1);
        remove_node_and_machine(&mut w, "c", "w-2");
        let m = machine_mut(&mut w, "f1");
        (m.arch, m.tags) = ("amd64".into(), vec!["b".into(), "a".into()]);
        change(m);
        let p = pool_mut(&mut w, "c", "w");
        (p.azs, p.arch, p.tags) = (
            vec!["z1".into()],
            Some("amd64".into()),
            vec!["a".into(), "b".into()],
        );
        (p.min_cpu, p.min_mem_mib, p.min_disk_gb) = (16, 65_536, 500);
        let taken = first_step(w).decision.actions.iter().any(is_allocation);
        assert_eq!(taken, what == "nothing", "I-M2 a machine that lacks {what}");
    }
}

/// I-M3: a failed machine is quarantined for 30 minutes, then for 60.
#[test]
fn failed_machine_is_quarantined() {
    let mut w = worker_world(3, 1);
    remove_node_and_machine(&mut w, "c", "w-3");
    let mut failed: Vec<(String, i64)> = Vec::new();
    let trace = run_trace(w, 60, |sim| {
        let deploying = sim
            .world
            .observed
            .machines
            .iter()
            .any(|m| m.system_id == "f1" && m.status == MachineStatus::Deploying);
        let node = sim
            .world
            .observed
            .nodes
            .iter()
            .find(|n| n.system_id.as_deref() == Some("f1"))
            .map(|n| n.id.clone());
        if let Some(node) = node.filter(|_| deploying) {
            sim.fail_deploy("c", &node);
            failed.push((node, sim.world.now_ms));
        }
    });
    let mut given = trace
        .iter()
        .flat_map(TraceStep::actions)
        .filter(|(_, a)| is_allocation(a))
        .map(|(w, _)| w.now_ms)
        .skip(1);
    for (rest_s, (node, at)) in [1800, 3600].into_iter().zip(&failed) {
        let next = given
            .next()
            .unwrap_or_else(|| panic!("after {node} the machine is never tried again"));
        assert!(
            next - at >= rest_s * 1000,
            "I-M3 f1 was taken again {} s after {node} failed",
            (next - at) / 1000
        );
    }
}

/// I-M3: another owner's machine is never allocated or changed.
#[test]
fn machine_of_another_owner_is_untouched() {
    let others = |node: &str| {
        Some(lifecycle_core::Owner {
            cluster: "other".into(),
            pool: None,
            node: Some(node.into()),
        })
    };
    let mut w = worker_world(2, 1);
    remove_node_and_machine(&mut w, "c", "w-2");
    let control = first_step(w.clone());
    machine_mut(&mut w, "f1").owner = others("x");
    assert_never(&[first_step(w)], &[control], "I-M3", is_allocation);
    // Another owner has taken the machine of one of the nodes.
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    let control = first_step(w.clone());
    machine_mut(&mut w, "c-w-1").owner = others("w-1");
    assert_never(&[first_step(w)], &[control], "3.1 ours", |a| {
        a.node() == Some("w-1") && !matches!(a.verb, Verb::DeleteNodeObject { .. })
    });
}

/// G45: a pending action is not issued again.
#[test]
fn pending_action_is_not_repeated() {
    let mut w = worker_world(3, 2);
    remove_node_and_machine(&mut w, "c", "w-3");
    let control = first_step(w.clone());
    let given = Verb::Allocate {
        node: "w-4".into(),
        system_id: "f1".into(),
        zone: "z1".into(),
    };
    w.observed.pending.push(PendingAction::new(
        Action::new("c", "w", "w-4", given),
        T0 - 1000,
    ));
    assert_never(&[first_step(w)], &[control], "I-M1, G45", is_allocation);
}

/// I-L4: an abort creates nothing.
#[test]
fn aborting_never_creates() {
    let mut w = scopes::cluster_creation(1, 1, 2).world;
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Deploying);
    let control = run_trace(w.clone(), 30, |_| {});
    w.desired.clusters[0].abort_requested_ms = Some(T0);
    let trace = run_trace(w, 30, |_| {});
    assert_never(&trace, &control, "I-L4", |a| {
        is_allocation(a) || matches!(a.verb, Verb::Deploy { .. })
    });
    let ends = |t: &TraceStep| t.decision.status.clusters["c"].state == State::Deleted;
    assert!(trace.iter().any(ends), "an abort ends");
}

/// A cluster in Deleting since `T0`, held up by a machine in rescue mode.
fn deleting_world() -> World {
    let mut w = control_plane_world(1, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    w.observed
        .clusters
        .get_mut("c")
        .unwrap()
        .deletion_started_ms = Some(T0);
    machine_mut(&mut w, "c-cp-1").status = MachineStatus::RescueMode;
    w
}

/// 3.7: a refused force delete never fires.
#[test]
fn rejected_force_delete_never_runs() {
    for (early, fires) in [(1, false), (0, true)] {
        let mut w = deleting_world();
        w.desired.clusters[0].force_delete = Some(ForceDelete::new(
            T0 + 900_000 - early,
            Role::TenantAdmin,
            String::new(),
        ));
        w.now_ms = T0 + 2_000_000;
        w.observed.as_of_ms = w.now_ms;
        let forced = |a: &Action| matches!(a.verb, Verb::FinishDeleted { forced: true, .. });
        assert_eq!(
            first_step(w).decision.actions.iter().any(forced),
            fires,
            "3.7 asked {early} ms too early"
        );
    }
}

fn force_delete_wait_ms(w: &World) -> u64 {
    let force = Request::ForceDelete {
        id: "c".into(),
        actor_role: Role::TenantAdmin,
        reason: String::new(),
    };
    match admit(&force, w) {
        Ok(_) => 0,
        Err(refusal) => {
            assert_eq!(refusal.code, Code::ForceTooEarly);
            refusal.retry_after_ms.unwrap()
        }
    }
}

/// I-L3: force delete waits fifteen minutes.
#[test]
fn force_delete_waits_fifteen_minutes() {
    let mut w = deleting_world();
    for ms in [0, 1, 60_000, 899_999, 900_000, 2_000_000] {
        w.now_ms = T0 + ms;
        w.observed.as_of_ms = w.now_ms;
        let left = u64::try_from((900_000 - ms).max(0)).unwrap();
        assert_eq!(force_delete_wait_ms(&w), left, "I-L3 after {ms} ms");
    }
}

/// 3.7: setting the clock back does not change a waiting period.
#[test]
fn setting_the_clock_back_moves_no_deadline() {
    let mut w = deleting_world();
    w.now_ms = T0 + 840_000;
    w.memory.clock_hwm_ms = Some(w.now_ms);
    let before = force_delete_wait_ms(&w);
    w.now_ms -= 1_440_000;
    w.observed.as_of_ms = w.now_ms;
    assert!(
        force_delete_wait_ms(&w) <= before,
        "3.7 the gate moved away"
    );
}

/// A gateway that is being upgraded, and a cluster behind it.
fn world_with_busy_gateway(running: bool) -> World {
    let mut w = world_with_spares(4);
    add_gateway(&mut w, "g", 3);
    w.desired.pcgs[0].pool.revision = "r2".into();
    let spec = ClusterSpec::new("c")
        .requested_ms(1)
        .pcg("g")
        .worker(PoolSpec::worker("w", 1));
    if running {
        add_running_cluster(&mut w, spec);
        w.desired.clusters[0].delete_requested_ms = Some(T0);
    } else {
        w.desired.clusters.push(spec);
    }
    w
}

fn assert_cluster_waits_for_gateway(w: World) {
    let trace = run_trace(w, 300, |_| {});
    let busy = |t: &&TraceStep| t.decision.status.pcgs["g"].state != State::Running;
    let n = trace.iter().take_while(busy).count();
    assert_never(&trace[..n], &trace[n..], "I-L6, BlockedByPcg", |a| {
        a.cluster() == Some("c")
    });
    assert!(n > 5, "the upgrade takes several decisions");
}

/// I-L6: no cluster starts while its gateway is busy.
#[test]
fn busy_gateway_blocks_cluster_creation() {
    assert_cluster_waits_for_gateway(world_with_busy_gateway(false));
}

/// 3.4: no cluster is deleted while its gateway is busy.
#[test]
fn busy_gateway_blocks_cluster_deletion() {
    assert_cluster_waits_for_gateway(world_with_busy_gateway(true));
}

/// 3.5.5: a cluster starts provisioning only if all its machines are available.
#[test]
fn cluster_starts_only_with_all_its_machines() {
    let trace = run_trace(scopes::cluster_creation(3, 2, 4).world, 5, |_| {});
    let control = first_step(scopes::cluster_creation(3, 2, 5).world);
    assert_never(&trace, &[control], "3.5.5 Start", is_allocation);
}

/// I-M4: a node is created only if an IP address is free.
#[test]
fn node_creation_needs_a_free_address() {
    let subnet = |w: &mut World, free_ips| {
        w.desired.clusters[0].network = literal!(NetSpec {
            subnet: Some("s".into()),
            ..NetSpec::default()
        });
        let s: Subnet = serde_json::from_value(
            serde_json::json!({"id": "s", "cidr": "10.0.0.0/24", "free_ips": free_ips}),
        )
        .unwrap();
        w.observed.subnets = vec![s];
    };
    for (free_ips, taken) in [(0, 0), (1, 1), (2, 2)] {
        let mut w = worker_world(4, 3);
        remove_node_and_machine(&mut w, "c", "w-3");
        remove_node_and_machine(&mut w, "c", "w-4");
        subnet(&mut w, free_ips);
        let n = first_step(w)
            .decision
            .actions
            .iter()
            .filter(|a| is_allocation(a))
            .count();
        assert_eq!(n, taken, "I-M4 with {free_ips} free addresses");
    }
}

/// 3.5.2c: the engine draws no conclusion from a source that is empty or unread.
#[test]
fn empty_or_unread_source_is_not_trusted() {
    // The engine trusts a list that was read and lacks only one node.
    let mut w = worker_world(3, 0);
    w.observed.nodes.remove(0);
    let control = run_trace(w.clone(), 12, |_| {});
    w.observed.nodes.clear();
    let trace = run_trace(w.clone(), 12, |_| {});
    assert_never(&trace, &control, "3.5.2c an empty list", |a| {
        a.verb.is_irreversible()
    });
    let mut w = worker_world(3, 0);
    w.observed.unread.insert("nodes/c".into());
    w.observed.nodes.remove(0);
    let trace = run_trace(w, 12, |_| {});
    assert_never(&trace, &control, "3.5.2c not read", |a| {
        a.verb.is_irreversible()
    });
}

/// M-3: a Node object stays while its pods may run.
#[test]
fn node_object_stays_while_its_pods_may_run() {
    let mut w = worker_world(2, 0);
    let m = machine_mut(&mut w, "c-w-1");
    (m.status, m.power) = (MachineStatus::FailedReleasing, lifecycle_core::Power::Error);
    let trace = [first_step(w.clone())];
    machine_mut(&mut w, "c-w-1").power = lifecycle_core::Power::Off;
    assert_never(&trace, &[first_step(w)], "M-3", |a| {
        matches!(a.verb, Verb::DeleteNodeObject { .. })
    });
}
