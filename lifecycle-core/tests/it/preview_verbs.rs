//! Previews of abort, force delete, gateway resize and gateway upgrade, with both planners.
#![allow(clippy::unwrap_used)]

use crate::common::trace::{add_gateway, run_trace};
use crate::common::{T0, add_running_cluster, machine_mut, world_with_spares};
use lifecycle_core::{
    Change, ClusterSpec, Code, Finding, MachineStatus, OnNoSpare, Plan, Planner, PoolSpec,
    PreviewOptions, Request, Role, State, Strategy, Verb, World, decide, preview,
};

const BOTH_PLANNERS: [Planner; 2] = [Planner::Engine, Planner::ClusterApi];

fn preview_with_planner(w: &World, request: &Request, planner: Planner) -> Plan {
    let options = literal!(PreviewOptions {
        planner: Some(planner),
        ..PreviewOptions::default()
    });
    let plan = preview(w, Some(request), &options);
    assert_eq!(plan.planner, planner);
    plan
}

fn finding_codes(findings: &[Finding]) -> Vec<Code> {
    findings.iter().map(|f| f.code).collect()
}

/// How many actions of this verb a plan has.
fn count_actions(plan: &Plan, verb: &str) -> usize {
    let all = plan.steps.iter().flat_map(|s| &s.actions);
    all.filter(|a| a.verb.name() == verb).count()
}

fn cluster_spec() -> ClusterSpec {
    ClusterSpec::new("c1")
        .requested_ms(T0)
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", 2))
}

/// One control-plane node is running. The second node and the workers are being created.
fn half_provisioned_world() -> World {
    let mut w = world_with_spares(6);
    w.desired.clusters.push(cluster_spec());
    let trace = run_trace(w, 200, |_| {});
    let is_half = |w: &World| {
        let joined = w.observed.nodes.iter().filter(|n| n.joined_ms.is_some());
        joined.count() == 1 && w.observed.nodes.len() == 4
    };
    let taken = trace.into_iter().find(|t| is_half(&t.world)).unwrap();
    assert_eq!(
        taken.decision.status.clusters["c1"].state,
        State::Provisioning
    );
    taken.world
}

#[test]
fn abort_releases_allocated_machines() {
    let w = half_provisioned_world();
    let abort = Request::Abort {
        id: "c1".into(),
        actor_role: Role::ProjectAdmin,
    };
    for planner in BOTH_PLANNERS {
        let plan = preview_with_planner(&w, &abort, planner);
        assert!(plan.feasible, "{plan}");
        assert_eq!(count_actions(&plan, "release"), 4, "{plan}");
        assert_eq!(
            count_actions(&plan, "allocate") + count_actions(&plan, "drain"),
            0
        );
        let last = &plan.steps.last().unwrap().actions[0].verb;
        match planner {
            Planner::Engine => {
                assert!(matches!(last, Verb::FinishDeleted { forced: false, .. }));
                // The etcd leader is released as soon as the other nodes are being released.
                assert_eq!(plan.duration_p50_s, 60, "{plan}");
            }
            Planner::ClusterApi => {
                // As in the Cluster API recordings, the workers are removed before the control plane.
                assert_eq!((plan.steps.len(), plan.duration_p50_s), (2, 120), "{plan}");
            }
        }
        assert!(plan.risks.is_empty() && plan.blockers.is_empty(), "{plan}");
        // Neither another strategy nor an extra machine affects an abort.
        assert!(plan.alternatives.is_empty(), "{plan}");
    }
    let mut done = w;
    done.observed.clusters.get_mut("c1").unwrap().provisioned_ms = Some(T0);
    let refused = preview_with_planner(&done, &abort, Planner::Engine);
    assert!(!refused.feasible && refused.steps.is_empty());
    assert_eq!(
        finding_codes(&refused.blockers),
        [Code::AbortAlreadyProvisioned]
    );
    assert!(refused.alternatives.is_empty(), "{refused}");
}

#[test]
fn state_refusal_has_no_alternatives() {
    let mut w = world_with_spares(4);
    add_running_cluster(&mut w, cluster_spec());
    let (id, actor_role) = (|| "c1".to_owned(), Role::TenantAdmin);
    let force = Request::ForceDelete {
        id: id(),
        actor_role,
        reason: String::new(),
    };
    let approve = Request::ApproveRepave { id: id() };
    for (request, code) in [
        (force, Code::ForceNotDeleting),
        (approve, Code::RepaveNotApproved),
    ] {
        for planner in BOTH_PLANNERS {
            let plan = preview_with_planner(&w, &request, planner);
            assert_eq!(finding_codes(&plan.blockers), [code]);
            assert!(plan.alternatives.is_empty(), "{plan}");
        }
    }
}

#[test]
fn capacity_refusal_offers_feasible_alternatives() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, cluster_spec());
    let asked = |change: &dyn Fn(&mut PoolSpec)| {
        let mut next = cluster_spec();
        change(&mut next.workers[0]);
        Request::Update {
            cluster: Box::new(next),
        }
    };
    let feasible = |plan: &Plan| -> Vec<(Change, bool)> {
        let all = plan.alternatives.iter();
        all.map(|a| (a.change, a.feasible)).collect()
    };
    let grow = asked(&|p| p.size = 3);
    let roll = asked(&|p| (p.revision, p.on_no_spare) = ("r2".into(), OnNoSpare::Refuse));
    for (request, other_helps) in [(&grow, false), (&roll, true)] {
        let plan = preview_with_planner(&w, request, Planner::Engine);
        assert_eq!(finding_codes(&plan.blockers), [Code::Capacity], "{plan}");
        assert_eq!(
            feasible(&plan),
            [
                (Change::OtherStrategy, other_helps),
                (Change::OneMoreSpare, true)
            ],
            "{plan}"
        );
    }
    // Two machines are missing, so one extra machine is not enough.
    let plan = preview_with_planner(&w, &asked(&|p| p.size = 4), Planner::Engine);
    assert!(plan.alternatives.iter().all(|a| !a.feasible), "{plan}");
    // The suggested spare matches the pool with the shortage, not the control plane.
    let plan = preview_with_planner(
        &w,
        &asked(&|p| (p.size, p.min_cpu) = (3, 64)),
        Planner::Engine,
    );
    assert_eq!(feasible(&plan)[1], (Change::OneMoreSpare, true), "{plan}");
}

#[test]
fn force_delete_preview_shows_orphans_or_the_remaining_wait() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, cluster_spec());
    w.desired.clusters[0].delete_requested_ms = Some(T0 - 900_000);
    machine_mut(&mut w, "c1-w-1").status = MachineStatus::FailedDiskErasing;
    let force = |role| Request::ForceDelete {
        id: "c1".into(),
        actor_role: role,
        reason: "the rack is gone".into(),
    };
    for planner in BOTH_PLANNERS {
        let plan = preview_with_planner(&w, &force(Role::TenantAdmin), planner);
        assert!(plan.feasible, "{plan}");
        assert_eq!((plan.steps.len(), plan.duration_p50_s), (1, 0), "{plan}");
        let Verb::FinishDeleted {
            orphans, forced, ..
        } = &plan.steps[0].actions[0].verb
        else {
            panic!("{plan}")
        };
        assert_eq!((orphans.len(), *forced), (5, true));
        assert_eq!(finding_codes(&plan.risks), [Code::Orphans]);
        for (role, since, code) in [
            (Role::TenantAdmin, T0 - 899_999, Code::ForceTooEarly),
            (Role::Other, T0 - 900_000, Code::ForbiddenRole),
        ] {
            let mut early = w.clone();
            early.desired.clusters[0].delete_requested_ms = Some(since);
            let plan = preview_with_planner(&early, &force(role), planner);
            assert!(!plan.feasible && plan.steps.is_empty(), "{plan}");
            assert_eq!(finding_codes(&plan.blockers), [code]);
        }
    }
}

fn gateway_world(size: u32, free: u32) -> World {
    let mut w = world_with_spares(free);
    add_gateway(&mut w, "g", size);
    w
}

fn gateway_resize_request() -> Request {
    Request::ResizePcg {
        id: "g".into(),
        size: 3,
    }
}

fn gateway_upgrade_request() -> Request {
    Request::UpgradePcg {
        id: "g".into(),
        revision: "r2".into(),
        k8s_version: None,
    }
}

#[test]
fn a_gateway_grows_one_node_after_the_other() {
    for planner in BOTH_PLANNERS {
        let w = gateway_world(1, 2);
        let plan = preview_with_planner(&w, &gateway_resize_request(), planner);
        assert!(plan.feasible, "{plan}");
        assert_eq!(count_actions(&plan, "allocate"), 2);
        assert_eq!(
            count_actions(&plan, "drain") + count_actions(&plan, "release"),
            0
        );
        assert_eq!(plan.duration_p50_s, 2 * (10 + 900 + 120 + 60), "{plan}");
        assert_eq!(plan.peak_machines["g/cp"], 3);
        assert_eq!(plan.min_available["g/cp"], 1);

        let short = preview_with_planner(&gateway_world(1, 1), &gateway_resize_request(), planner);
        assert!(!short.feasible, "{short}");
        match planner {
            Planner::Engine => {
                assert!(short.steps.is_empty());
                assert_eq!(finding_codes(&short.blockers), [Code::Capacity]);
            }
            Planner::ClusterApi => {
                assert_eq!(short.risks[0].code, Code::Capacity);
                assert_eq!(
                    count_actions(&short, "allocate"),
                    1,
                    "the only free machine is allocated"
                );
            }
        }
        let more = short.alternatives.last().unwrap();
        assert_eq!((more.change, more.feasible), (Change::OneMoreSpare, true));
    }
}

#[test]
fn single_node_gateway_surges_to_two_during_upgrade() {
    for planner in BOTH_PLANNERS {
        let w = gateway_world(1, 1);
        let plan = preview_with_planner(&w, &gateway_upgrade_request(), planner);
        assert!(plan.feasible, "{plan}");
        assert_eq!(plan.duration_p50_s, 1280, "{plan}");
        assert_eq!(plan.peak_machines["g/cp"], 2);
        assert_eq!(plan.min_available["g/cp"], 1);
        assert_eq!(plan.min_etcd_tolerance["g"], 0);
        // Two voters tolerate no failure, from the new member's promotion until the old member's removal.
        assert_eq!(finding_codes(&plan.risks), [Code::ToleranceZero], "{plan}");
        // A single node is never removed before its replacement exists.
        let changes: Vec<Change> = plan.alternatives.iter().map(|a| a.change).collect();
        assert_eq!(changes, [Change::OneMoreSpare]);
        if planner == Planner::Engine {
            let mut next = w;
            next.desired.pcgs[0].pool.revision = "r2".into();
            assert_eq!(plan.steps[0].actions, decide(&next).actions, "I-X1");
        }
    }
}

#[test]
fn without_a_spare_the_upgrade_of_a_gateway_waits_or_is_refused() {
    let mut w = gateway_world(1, 0);
    let waits = preview_with_planner(&w, &gateway_upgrade_request(), Planner::Engine);
    assert!(
        !waits.feasible && count_actions(&waits, "drain") == 0,
        "{waits}"
    );
    assert_eq!(waits.risks[0].code, Code::NoSpare);
    assert_eq!(
        finding_codes(&waits.blockers),
        [Code::NoSpareSingleNode],
        "{waits}"
    );
    let more = &waits.alternatives[0];
    assert_eq!((more.change, more.feasible), (Change::OneMoreSpare, true));

    w.desired.pcgs[0].pool.on_no_spare = OnNoSpare::Refuse;
    let refused = preview_with_planner(&w, &gateway_upgrade_request(), Planner::Engine);
    assert!(!refused.feasible && refused.steps.is_empty());
    assert_eq!(finding_codes(&refused.blockers), [Code::NoSpareSingleNode]);
    let theirs = preview_with_planner(&w, &gateway_upgrade_request(), Planner::ClusterApi);
    assert_eq!(theirs.risks[0].code, Code::NoSpareSingleNode);
    assert!(
        !theirs.feasible && count_actions(&theirs, "drain") == 0,
        "{theirs}"
    );
}

#[test]
fn a_gateway_of_three_keeps_its_quorum_while_it_is_upgraded() {
    for planner in BOTH_PLANNERS {
        let plan = preview_with_planner(&gateway_world(3, 1), &gateway_upgrade_request(), planner);
        assert!(plan.feasible, "{plan}");
        assert_eq!(plan.peak_machines["g/cp"], 4);
        assert_eq!(
            (plan.min_available["g/cp"], plan.min_etcd_tolerance["g"]),
            (3, 1)
        );
        assert!(plan.risks.is_empty(), "{plan}");
        let contract = &plan.alternatives[0];
        assert_eq!(contract.change, Change::OtherStrategy);
        assert!(contract.feasible);
        // The engine allocates the free machine while the drained machine is releasing. Cluster API waits for the release.
        let most = if planner == Planner::Engine { 4 } else { 3 };
        let counts = (&contract.peak_machines, &contract.min_available);
        assert_eq!((counts.0["g/cp"], counts.1["g/cp"]), (most, 2));
    }
}

/// In the worst case, erasing a released machine's disks takes hours. A pool waits for the erase only if it needs that
/// machine again.
#[test]
fn a_pool_without_a_spare_may_wait_for_disks_to_be_erased() {
    let p90_s = |free| {
        let mut w = world_with_spares(free);
        add_running_cluster(&mut w, cluster_spec().managed_by_palette());
        let workers = PoolSpec::worker("w", 2).revision("next");
        let target = literal!(ClusterSpec {
            workers: vec![workers.strategy(Strategy::ContractFirst)],
            ..w.desired.clusters[0].clone()
        });
        let plan = preview_with_planner(&w, &Request::update(target), Planner::ClusterApi);
        assert_eq!(count_actions(&plan, "release"), 2, "{plan}");
        plan.duration_p90_s
    };
    let (with_spares, without) = (p90_s(2), p90_s(0));
    // Both machines have 500 GB disks, which are erased at 100 MB/s.
    assert_eq!(without - with_spares, 2 * 5000);
}
