//! Input that is incomplete, duplicated, too large or oddly dated.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, DiagnosticCode, DrainState, Guard, MachineStatus, Owner,
    OwnerRule, PoolSpec, Power, RecordField, State, Tri, Verb, World, decide, guard_holds,
};

use super::expect::{
    Edit, HOUR_MS, add_deploying_worker, assert_actions, assert_says, cluster_world, has_condition,
    status, with, workers,
};
use super::{control_plane_world, worker_world};
use crate::common::trace::{
    add_gateway, add_unjoined_node, mark_not_ready, node_mut, set_drain_state,
};
use crate::common::{T0, add_running_cluster, machine_mut, world_with_spares};

fn diagnostics(world: &World) -> Vec<DiagnosticCode> {
    decide(world)
        .diagnostics
        .iter()
        .map(|diagnostic| diagnostic.code)
        .collect()
}

fn missing_facts(world: &World) -> Vec<String> {
    let diagnostics = decide(world).diagnostics;
    diagnostics
        .iter()
        .filter_map(|diagnostic| Some(diagnostic.args["field"].as_str()?.to_owned()))
        .collect()
}

#[test]
fn source_is_doubted_if_it_lacks_at_least_two_objects_and_half() {
    for (size, missing, is_doubted) in [(2, 1, false), (5, 2, false), (4, 2, true)] {
        let without_nodes = with(&worker_world(size, 0), |world| {
            drop(world.observed.nodes.drain(..missing));
        });
        let without_machines = with(&worker_world(size, 0), |world| {
            drop(world.observed.machines.drain(..missing));
        });
        for (world, source) in [(without_nodes, "nodes"), (without_machines, "machines")] {
            assert_eq!(
                has_condition(&world, ConditionCode::ObservationStale),
                is_doubted,
                "{missing} of {size} {source}"
            );
            if is_doubted {
                assert_says(&world, &format!("2 of 4 {source} disappeared"));
                assert_eq!(
                    decide(&world).explain[0].unblocks_when[1].args["at_ms"],
                    T0 + 30_000
                );
            }
        }
    }
}

#[test]
fn empty_node_list_is_plausible_before_the_first_deployment() {
    let world = with(&worker_world(1, 0), |world| {
        world.observed.nodes.clear();
        machine_mut(world, "c-w-1").status = MachineStatus::Deploying;
    });
    assert!(!has_condition(&world, ConditionCode::ObservationStale));
}

#[test]
fn empty_machine_list_is_implausible_once_a_cluster_has_begun() {
    for (initialized, provisioned_ms) in [(true, None), (false, Some(T0))] {
        let world = with(&worker_world(0, 0), |world| {
            let record = world.observed.clusters.get_mut("c").unwrap();
            (record.initialized, record.provisioned_ms) = (initialized, provisioned_ms);
        });
        assert!(has_condition(&world, ConditionCode::ObservationStale));
    }
}

#[test]
fn resume_confirms_only_the_gap_that_exists() {
    let world = with(&worker_world(2, 0), |world| {
        world
            .memory
            .clusters
            .entry("c".into())
            .or_default()
            .doubted_since_ms = Some(T0 - HOUR_MS);
        world.desired.clusters[0].resumed_ms = Some(T0);
    });
    assert!(decide(&world).memory.clusters.is_empty());
}

#[test]
fn ready_node_on_a_free_machine_is_stale_and_not_a_conflict() {
    let world = with(&worker_world(3, 0), |world| {
        workers(world).size = 2;
        let machine = machine_mut(world, "c-w-1");
        (machine.status, machine.owner) = (MachineStatus::Ready, None);
    });
    assert_actions(&world, &["w-1/delete_node_object"]);
}

#[test]
fn node_object_is_deleted_only_if_its_pods_cannot_run() {
    let guard = literal!(Guard {
        machine_left: true,
        ..Guard::default()
    });
    let action = Action::new(
        "c",
        "w",
        "w-1",
        Verb::DeleteNodeObject { node: "w-1".into() },
    )
    .guarded(guard);
    for (cluster, status, ready, may_run) in [
        (Some("other"), MachineStatus::Deployed, Tri::False, false),
        (Some("other"), MachineStatus::Deployed, Tri::True, true),
        (None, MachineStatus::Releasing, Tri::False, true),
        (None, MachineStatus::Broken, Tri::False, true),
        (None, MachineStatus::DiskErasing, Tri::False, false),
        (None, MachineStatus::DiskErasing, Tri::True, true),
    ] {
        let world = with(&worker_world(1, 0), |world| {
            node_mut(world, "c", "w-1").ready = ready;
            let machine = machine_mut(world, "c-w-1");
            (machine.status, machine.power) = (status, Power::On);
            machine.owner = cluster.map(|cluster| Owner {
                cluster: cluster.into(),
                pool: None,
                node: Some("w-1".into()),
            });
        });
        assert_eq!(
            guard_holds(&world, &action).is_err(),
            may_run,
            "{cluster:?}, {status:?}, {ready:?}"
        );
    }
}

#[test]
fn guards_compare_the_pool_and_the_recorded_request() {
    let world = with(&worker_world(1, 0), |world| {
        world.observed.clusters.get_mut("c").unwrap().requested_ms = Some(1);
    });
    let owned_by = |pool: &str| {
        let owner = Some(OwnerRule::Is(Owner {
            cluster: "c".into(),
            pool: Some(pool.into()),
            node: None,
        }));
        let action = Action::new("c", "w", "w-1", Verb::PowerOn { node: "w-1".into() });
        guard_holds(
            &world,
            &action.guarded(literal!(Guard {
                owner,
                ..Guard::default()
            })),
        )
    };
    assert_eq!((owned_by("w"), owned_by("other")), (Ok(()), Err("owner")));

    let record = |value| {
        let verb = Verb::Record {
            cluster: "c".into(),
            node: None,
            field: RecordField::RequestedMs,
            value,
        };
        guard_holds(
            &world,
            &Action::new("c", "", "", verb).guarded(literal!(Guard {
                field_absent: true,
                ..Guard::default()
            })),
        )
    };
    assert_eq!((record(2), record(1)), (Ok(()), Err("field_absent")));
}

#[test]
fn etcd_member_is_released_only_for_an_abort_that_preceded_the_end_of_provisioning() {
    let verb = Verb::Release {
        system_id: "c-cp-1".into(),
        erase: lifecycle_core::Erase::None,
    };
    let action = Action::new("c", "cp", "cp-1", verb).guarded(literal!(Guard {
        terminating_or_not_member: true,
        ..Guard::default()
    }));
    for (before_ms, holds) in [(1, true), (0, false)] {
        let world = with(&control_plane_world(1, 0), |world| {
            world.desired.clusters[0].abort_requested_ms = world.observed.clusters["c"]
                .provisioned_ms
                .map(|at_ms| at_ms - before_ms);
        });
        assert_eq!(guard_holds(&world, &action).is_ok(), holds);
    }
}

#[test]
fn clusters_whose_long_names_share_a_prefix_keep_their_own_nodes() {
    let mut world = world_with_spares(0);
    for (name, size) in [
        ("a", 1),
        ("production-cluster-3", 3),
        ("production-cluster-1", 1),
        ("production-cluster-2", 2),
        ("production-cluster-10", 4),
    ] {
        add_running_cluster(
            &mut world,
            ClusterSpec::new(name).worker(PoolSpec::worker("w", size)),
        );
    }
    let decision = decide(&world);
    assert!(
        decision.explain.is_empty() && decision.diagnostics.is_empty(),
        "{decision}"
    );
}

#[test]
fn duplicates_are_reported_and_resolved_whatever_their_order() {
    let edits: [(Edit, &str); 3] = [
        (
            |world| {
                world
                    .observed
                    .machines
                    .push(machine_mut(&mut world.clone(), "c-w-2").clone());
            },
            "c-w-2",
        ),
        (
            |world| world.observed.nodes.push(world.observed.nodes[2].clone()),
            "c/w-3",
        ),
        (
            |world| {
                world
                    .desired
                    .clusters
                    .push(ClusterSpec::new("c").worker(PoolSpec::worker("w", 2)));
            },
            "c",
        ),
    ];
    for (edit, id) in edits {
        let world = with(&worker_world(3, 0), edit);
        let decision = decide(&world);
        let ids: Vec<_> = decision
            .diagnostics
            .iter()
            .map(|diagnostic| &diagnostic.args["id"])
            .collect();
        assert_eq!(ids, [id]);
        assert_eq!(
            decide(&with(&world, |world| world.desired.clusters.reverse())),
            decision
        );
    }
}

#[test]
fn nodes_on_the_orphans_of_an_earlier_cluster_do_not_count() {
    let world = with(&worker_world(3, 0), |world| {
        world.observed.clusters.get_mut("c").unwrap().orphans = vec!["c-w-1".into()];
    });
    assert_eq!(status(&world).pools["w"].live, 2);
}

#[test]
fn deleted_record_belongs_to_an_earlier_cluster_only_if_it_precedes_the_request() {
    for (later_ms, is_deleted) in [(0, true), (1, false)] {
        let world = with(&worker_world(0, 1), |world| {
            let record = world.observed.clusters.get_mut("c").unwrap();
            record.state = Some("deleted".into());
            world.desired.clusters[0].requested_ms = record.provisioned_ms.unwrap() + later_ms;
        });
        assert_eq!(status(&world).state == State::Deleted, is_deleted);
    }
}

#[test]
fn fleet_may_be_as_large_as_its_limits() {
    let limited = |clusters| {
        with(&worker_world(1, 0), |world| {
            add_gateway(world, "g", 1);
            world.policy.limits.clusters = clusters;
        })
    };
    assert_eq!(diagnostics(&limited(2)), []);
    assert_eq!(diagnostics(&limited(1)), [DiagnosticCode::LimitExceeded]);

    let remembering = with(&limited(1), |world| world.memory.clock_hwm_ms = Some(T0));
    assert_eq!(decide(&remembering).memory, remembering.memory);
}

#[test]
fn current_time_is_neither_the_future_nor_a_step_back() {
    let world = with(&worker_world(1, 0), |world| {
        node_mut(world, "c", "w-1").ready_since_ms = Some(T0);
        world.memory.clock_hwm_ms = Some(T0);
    });
    assert_eq!(diagnostics(&world), []);
}

#[test]
fn node_without_a_creation_time_has_no_deadline() {
    let world = with(&worker_world(1, 1), |world| {
        workers(world).size = 2;
        add_deploying_worker(world, "w-2", "f1");
        node_mut(world, "c", "w-2").created_ms = 0;
    });
    assert_actions(&world, &[]);
    assert_eq!(missing_facts(&world), ["created_ms"]);
}

#[test]
fn omitted_readiness_and_omitted_memory_are_reported() {
    let unknown = with(&worker_world(1, 0), |world| {
        node_mut(world, "c", "w-1").ready = Tri::Unknown;
    });
    assert_eq!(missing_facts(&unknown)[0], "ready");

    let mut unready = with(&worker_world(3, 0), |world| {
        mark_not_ready(world, "c", "w-1", 300);
    });
    assert_eq!(missing_facts(&unready), ["memory"]);
    unready.memory.clock_hwm_ms = Some(T0);
    assert_eq!(missing_facts(&unready), [""; 0]);
}

#[test]
fn only_the_first_of_two_allocated_control_plane_nodes_is_deployed() {
    let world = with(&control_plane_world(1, 2), |world| {
        super::pool_mut(world, "c", "cp").size = 3;
        for (node, machine) in [("cp-2", "f1"), ("cp-3", "f2")] {
            add_unjoined_node(world, "c", "cp", node, machine, MachineStatus::Allocated);
            node_mut(world, "c", node).created_ms = T0;
        }
    });
    assert_actions(&world, &["cp-2/deploy"]);
}

#[test]
fn power_cycle_of_a_worker_does_not_depend_on_etcd() {
    let world = with(&cluster_world(1, &[("w", 3)], 0), |world| {
        mark_not_ready(world, "c", "w-1", 300);
    });
    assert_actions(&world, &["w-1/power_cycle"]);
    assert_eq!(guard_holds(&world, &decide(&world).actions[0]), Ok(()));
}

#[test]
fn invalid_spec_cancels_the_drain_of_an_etcd_member() {
    let world = with(&control_plane_world(3, 0), |world| {
        super::pool_mut(world, "c", "cp").size = 2;
        set_drain_state(world, "c", "cp-1", DrainState::Done);
    });
    assert_actions(&world, &["cp-1/cancel_drain"]);
}
