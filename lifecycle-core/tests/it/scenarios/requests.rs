//! `admit`, `plan_network` and `preview` of requests that the other tests do not show.
use lifecycle_core::{
    ClusterSpec, Code, Desired, Maintenance, NetSpec, NetworkInput, NetworkPlan, OnNoSpare, Policy,
    PoolSpec, PreviewOptions, Repave, Request, Role, Subnet, World, admit, decide, plan_network,
    preview,
};

use super::cluster_world;
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_etcd_member, add_gateway, add_joined_node, mark_not_ready, node_mut,
};
use crate::common::{T0, pool_mut, world_with_spares};

fn update_request(w: &World, change: impl FnOnce(&mut ClusterSpec)) -> Request {
    let mut c = w.desired.clusters[0].clone();
    change(&mut c);
    Request::Update {
        cluster: Box::new(c),
    }
}

fn control_plane_mut(c: &mut ClusterSpec) -> &mut PoolSpec {
    c.control_plane.as_mut().unwrap()
}

/// Returns the warning codes, or the refusal's code.
fn admission_codes(w: &World, request: &Request) -> Result<Vec<Code>, Code> {
    admit(request, w)
        .map(|a| a.warnings.iter().map(|f| f.code).collect())
        .map_err(|r| r.code)
}

#[test]
fn control_plane_resizes_only_to_allowed_sizes() {
    let resize = |from, to, free| {
        let w = cluster_world(from, 0, free);
        admission_codes(&w, &update_request(&w, |c| control_plane_mut(c).size = to))
    };
    assert_eq!(resize(1, 3, 2), Ok(vec![]));
    assert_eq!(resize(1, 3, 1), Err(Code::Capacity));
    assert_eq!(resize(3, 7, 4), Ok(vec![]));
    assert_eq!(resize(3, 7, 3), Err(Code::Capacity));
    assert_eq!(resize(5, 1, 0), Ok(vec![]));
    assert_eq!(resize(3, 2, 0), Err(Code::CpSizeEven));
    assert_eq!(resize(3, 0, 0), Err(Code::CpSizeZero));
    assert_eq!(resize(3, 9, 9), Err(Code::CpSizeTooLarge));
    let mut w = cluster_world(5, 0, 0);
    mark_not_ready(&mut w, "c", "cp-2", 10);
    assert_eq!(
        admission_codes(&w, &update_request(&w, |c| control_plane_mut(c).size = 3)),
        Err(Code::CpMultiStepLoss)
    );
    assert_eq!(
        admission_codes(&w, &update_request(&w, |c| control_plane_mut(c).size = 5)),
        Ok(vec![])
    );
}

#[test]
fn control_plane_cannot_shrink_while_etcd_is_unknown() {
    let mut w = cluster_world(3, 0, 0);
    w.observed.etcd.get_mut("c").unwrap().reachable = false;
    let judged = admission_codes(&w, &update_request(&w, |c| control_plane_mut(c).size = 1));
    assert_eq!(judged, Err(Code::CpMultiStepLoss));
}

#[test]
fn refusal_message_names_the_node_or_cluster() {
    let mut w = cluster_world(3, 0, 0);
    mark_not_ready(&mut w, "c", "cp-2", 10);
    let r = admit(&update_request(&w, |c| control_plane_mut(c).size = 1), &w).unwrap_err();
    assert!(r.message.contains("cp-2"), "{r}");
    let w = cluster_world(1, 0, 1);
    let r = admit(
        &update_request(&w, |c| {
            (control_plane_mut(c).strategy, control_plane_mut(c).revision) =
                (CONTRACT, "r2".into());
        }),
        &w,
    )
    .unwrap_err();
    assert_eq!(r.code, Code::CpContractSingle);
    assert_eq!(
        r.message,
        "Contract First requires at least 3 control-plane nodes, but \"c\" has 1"
    );
}

#[test]
fn observation_age_limit_is_exact() {
    let mut w = cluster_world(3, 0, 1);
    let request = update_request(&w, |c| control_plane_mut(c).revision = "r2".into());
    w.observed.as_of_ms = T0 - 600_000;
    assert_eq!(admission_codes(&w, &request), Ok(vec![]));
    w.observed.as_of_ms = T0 - 600_001;
    assert_eq!(admission_codes(&w, &request), Err(Code::StaleInput));
}

#[test]
fn revert_keeps_the_approved_revision() {
    let mut w = cluster_world(3, 0, 1);
    w.desired.clusters[0].repave = Repave::Pending;
    pool_mut(&mut w, "c", "cp").approved_revision = Some("r1".into());
    let r = update_request(&w, |c| control_plane_mut(c).revision = "r2".into());
    w.desired = admit(&r, &w).unwrap().desired;
    assert!(decide(&w).actions.is_empty());
    w.desired = admit(&Request::RevertRepave { id: "c".into() }, &w)
        .unwrap()
        .desired;
    assert_eq!(w.desired.clusters[0].repave, Repave::Reverted);
    assert!(decide(&w).actions.is_empty());
    // A new request for another revision stays unapproved.
    let r = update_request(&w, |c| control_plane_mut(c).revision = "r3".into());
    w.desired = admit(&r, &w).unwrap().desired;
    assert_eq!(
        control_plane_mut(&mut w.desired.clusters[0].clone())
            .approved_revision
            .as_deref(),
        Some("r1")
    );
    assert!(decide(&w).actions.is_empty());
}

#[test]
fn gateway_requests_check_size_capacity_and_state() {
    let with = |size: u32, free: u32| {
        let mut w = world_with_spares(free);
        add_gateway(&mut w, "g", size);
        w
    };
    let resize = |w: &World, size| {
        admission_codes(
            w,
            &Request::ResizePcg {
                id: "g".into(),
                size,
            },
        )
    };
    for (from, to, expected) in [
        (1, 0, Err(Code::PcgSize)),
        (1, 1, Ok(vec![])),
        (1, 2, Err(Code::PcgSize)),
        (1, 5, Err(Code::PcgSize)),
        (3, 1, Err(Code::PcgShrink)),
        (3, 3, Ok(vec![])),
        (3, u32::MAX, Err(Code::PcgSize)),
    ] {
        assert_eq!(resize(&with(from, 4), to), expected, "{from}→{to}");
    }
    assert_eq!(resize(&with(1, 2), 3), Ok(vec![]));
    assert_eq!(resize(&with(1, 1), 3), Err(Code::Capacity));
    let upgrade = Request::UpgradePcg {
        id: "g".into(),
        revision: "r2".into(),
        k8s_version: None,
    };
    assert_eq!(admission_codes(&with(1, 1), &upgrade), Ok(vec![]));
    assert_eq!(
        admission_codes(&with(1, 0), &upgrade),
        Ok(vec![Code::NoSpare])
    );
    // A deleted gateway accepts no new cluster.
    let mut w = with(1, 3);
    w.desired.pcgs[0].delete_requested_ms = Some(T0);
    let create = Request::Create {
        cluster: Box::new(
            ClusterSpec::new("n")
                .pcg("g")
                .control_plane(PoolSpec::control_plane("cp", 1)),
        ),
        queue_if_short: false,
    };
    assert!(admission_codes(&w, &create).is_err());
    w.observed.clusters.get_mut("g").unwrap().state = Some("deleted".into());
    assert_eq!(admission_codes(&w, &create), Err(Code::PcgMissing));
}

#[test]
fn force_delete_wait_is_exact_to_the_millisecond() {
    let force = Request::ForceDelete {
        id: "c".into(),
        actor_role: Role::ProjectAdmin,
        reason: String::new(),
    };
    for (ms, remaining) in [
        (0, Some("15m")),
        (840_001, Some("1m")),
        (899_000, Some("1s")),
        (899_999, Some("1s")),
        (900_000, None),
        (900_001, None),
    ] {
        let mut w = cluster_world(3, 0, 0);
        w.desired.clusters[0].delete_requested_ms = Some(T0 - ms);
        let judged =
            admit(&force, &w).map_err(|r| r.args["remaining"].as_str().unwrap().to_owned());
        assert_eq!(judged.as_ref().err().map(String::as_str), remaining, "{ms}");
        // An accepted force delete runs immediately.
        if let Ok(admission) = judged {
            w.desired = admission.desired;
            assert!(
                decide(&w)
                    .actions
                    .iter()
                    .any(|a| a.id.ends_with("finish_deleted"))
            );
        }
    }
}

/// The address plan of one cluster with these pods, services and endpoint on one subnet of machines.
fn network_plan(pods: &str, services: &str, vip: Option<&str>, subnet: &str) -> NetworkPlan {
    let network = literal!(NetSpec {
        subnet: Some("s0".into()),
        pod_cidr: Some(pods.parse().unwrap()),
        service_cidr: Some(services.parse().unwrap()),
        vip: vip.map(|t| t.parse().unwrap()),
        ..NetSpec::default()
    });
    let cluster = ClusterSpec::new("c")
        .control_plane(PoolSpec::control_plane("cp", 3))
        .network(network);
    let subnet = serde_json::json!({"id": "s0", "cidr": subnet, "free_ips": 100});
    plan_network(&literal!(NetworkInput {
        desired: literal!(Desired {
            clusters: vec![cluster],
            ..Desired::default()
        }),
        subnets: vec![serde_json::from_value::<Subnet>(subnet).unwrap()],
        policy: Policy::default(),
    }))
}

#[test]
fn overlap_is_the_exact_intersection() {
    let overlap = |pods: &str, services: &str, subnet: &str| -> Vec<String> {
        let plan = network_plan(pods, services, None, subnet);
        let all = plan.findings.iter().filter(|f| f.code == Code::CidrOverlap);
        all.map(|f| f.args["range"].as_str().unwrap().to_owned())
            .collect()
    };
    let none: [&str; 0] = [];
    assert_eq!(overlap("10.0.0.0/16", "10.96.0.0/16", "10.1.0.0/24"), none);
    assert_eq!(
        overlap("10.0.0.0/16", "10.96.0.0/16", "10.0.255.0/24"),
        ["10.0.255.0–10.0.255.255"]
    );
    assert_eq!(
        overlap("10.0.0.0/24", "10.96.0.0/16", "10.0.0.0/16"),
        ["10.0.0.0–10.0.0.255"]
    );
    // Adjacent ranges do not overlap.
    assert_eq!(overlap("10.0.0.0/17", "10.0.128.0/17", "10.1.0.0/24"), none);
    assert_eq!(
        overlap("10.0.0.0/16", "10.0.128.0/17", "10.1.0.0/24"),
        ["10.0.128.0–10.0.255.255"]
    );
    // The very first and the very last address.
    assert_eq!(
        overlap("10.2.0.0/16", "10.96.0.0/16", "10.2.255.255/32"),
        ["10.2.255.255–10.2.255.255"]
    );
    assert_eq!(
        overlap("fd00::/48", "fd01::/112", "fd00:0:0:ffff::/64"),
        ["fd00:0:0:ffff::–fd00::ffff:ffff:ffff:ffff:ffff"]
    );
    assert_eq!(
        overlap("fd00::/48", "fd01::/112", "10.0.0.0/24"),
        none,
        "families do not meet"
    );
}

#[test]
fn endpoint_must_be_in_the_machine_subnet() {
    let codes = |vip: &str| -> Vec<Code> {
        let plan = network_plan("10.32.0.0/16", "10.96.0.0/16", Some(vip), "10.0.0.0/24");
        plan.findings.iter().map(|f| f.code).collect()
    };
    assert_eq!(codes("10.0.0.254"), []);
    assert_eq!(codes("10.0.0.255"), [Code::Invalid]);
    assert_eq!(codes("10.0.1.0"), [Code::VipOutsideSubnet]);
    assert!(codes("10.32.0.1").contains(&Code::VipInCidr));
    assert!(codes("10.96.255.255").contains(&Code::VipInCidr));
}

#[test]
fn preview_starts_with_the_next_decision_and_does_not_change_the_world() {
    for (strategy, free) in [(EXPAND, 0), (EXPAND, 1), (CONTRACT, 0), (CONTRACT, 1)] {
        let mut w = cluster_world(3, 2, free);
        let request = update_request(&w, |c| {
            for p in c.control_plane.iter_mut().chain(&mut c.workers) {
                (p.revision, p.strategy) = ("r2".into(), strategy);
            }
        });
        let before = w.clone();
        let plan = preview(&w, Some(&request), &PreviewOptions::default());
        assert_eq!(w, before);
        w.desired = admit(&request, &w).unwrap().desired;
        let first = decide(&w).actions;
        if free == 0 && strategy == EXPAND {
            assert!(
                !plan.feasible && plan.steps.iter().all(|s| s.actions.is_empty()),
                "{plan}"
            );
            // One more machine would make the plan feasible.
            assert!(plan.alternatives.iter().any(|a| a.feasible), "{plan}");
            continue;
        }
        assert!(plan.feasible, "{plan}");
        assert_eq!(plan.steps[0].actions, first);
        let most = plan.peak_machines["c/cp"] + plan.peak_machines["c/w"];
        assert_eq!(most, if free == 1 { 4 + 3 } else { 3 + 2 });
        assert_eq!(
            plan.min_available["c/cp"],
            if strategy == EXPAND { 3 } else { 2 }
        );
        assert_eq!(plan.min_etcd_tolerance["c"], i32::from(strategy == EXPAND));
        assert!(plan.duration_p50_s <= plan.duration_p90_s);
    }
}

#[test]
fn premature_force_delete_does_not_block_the_next() {
    let force = Request::ForceDelete {
        id: "c".into(),
        actor_role: Role::ProjectAdmin,
        reason: String::new(),
    };
    let mut w = cluster_world(3, 0, 0);
    let c = &mut w.desired.clusters[0];
    c.delete_requested_ms = Some(T0 - 1_200_000);
    c.force_delete = Some(lifecycle_core::ForceDelete::new(
        T0 - 600_000,
        Role::TenantAdmin,
        String::new(),
    ));
    let finishes = |w: &World| {
        let all = decide(w).actions;
        all.iter().any(|a| a.id.ends_with("finish_deleted"))
    };
    assert!(!finishes(&w));
    w.desired = admit(&force, &w).unwrap().desired;
    assert!(finishes(&w));
}

#[test]
fn future_start_time_is_awaited_unless_a_day_ahead() {
    let force = Request::ForceDelete {
        id: "c".into(),
        actor_role: Role::ProjectAdmin,
        reason: String::new(),
    };
    for (ahead_ms, remaining_ms) in [
        (3_600_000, 4_500_000),
        (86_400_000, 87_300_000),
        (86_400_001, 900_000),
    ] {
        let mut w = cluster_world(3, 0, 0);
        w.desired.clusters[0].delete_requested_ms = Some(T0);
        let seen = w.observed.clusters.get_mut("c").unwrap();
        seen.deletion_started_ms = Some(T0 + ahead_ms);
        let refusal = admit(&force, &w).unwrap_err();
        assert_eq!(refusal.args["remaining_ms"], remaining_ms, "{ahead_ms}");
    }
}

#[test]
fn rollback_is_accepted_with_an_unhealthy_member() {
    // The surge node exists, and another node is down. The rollback does not count as a scale-down.
    let mut w = cluster_world(3, 0, 1);
    pool_mut(&mut w, "c", "cp").revision = "r2".into();
    add_joined_node(&mut w, "c", "cp", "cp-4", "f1");
    add_etcd_member(&mut w, "c", "cp-4", false, lifecycle_core::Tri::True);
    mark_not_ready(&mut w, "c", "cp-2", 10);
    let back = update_request(&w, |c| control_plane_mut(c).revision = "r1".into());
    assert!(
        admission_codes(&w, &back).is_ok(),
        "{:?}",
        admission_codes(&w, &back)
    );
    let smaller = update_request(&w, |c| control_plane_mut(c).size = 1);
    assert_eq!(admission_codes(&w, &smaller), Err(Code::CpMultiStepLoss));
}

#[test]
fn only_node_replacement_needs_a_spare() {
    let workers = |change: fn(&mut World), skip| {
        let mut w = cluster_world(3, 1, 0);
        change(&mut w);
        let wanted = |c: &mut ClusterSpec| {
            let p = &mut c.workers[0];
            (p.revision, p.skip_update) = ("r2".into(), skip);
        };
        admission_codes(&w, &update_request(&w, wanted))
    };
    assert_eq!(workers(|_| (), false), Ok(vec![Code::NoSpare]));
    assert_eq!(workers(|_| (), true), Ok(vec![]), "it is left out");
    let lock = |w: &mut World| node_mut(w, "c", "w-1").maintenance = Maintenance::Locked;
    assert_eq!(workers(lock, false), Ok(vec![]), "its only node is locked");
}

#[test]
fn single_node_control_plane_cannot_fall_back_to_contract_first() {
    let rolled = |n| {
        let w = cluster_world(n, 0, 0);
        let wanted = |c: &mut ClusterSpec| {
            control_plane_mut(c).revision = "r2".into();
            control_plane_mut(c).on_no_spare = OnNoSpare::FallbackContract;
        };
        admission_codes(&w, &update_request(&w, wanted))
    };
    assert_eq!(rolled(3), Ok(vec![]));
    assert_eq!(rolled(1), Ok(vec![Code::NoSpare]));
}
