//! The figures that the specification promises for whole rollouts.
#![allow(clippy::unwrap_used)]

#[macro_use]
mod common;

use common::{T0, add_running_cluster, pool_mut, world_with_spares};
use lifecycle_core::{
    ClusterSpec, Code, Erase, ManagedBy, Pace, Plan, Planner, PoolSpec, PreviewOptions, Request,
    Role, Simulation, State, Strategy, Tri, Verb, Verdict, World, admit, decide, guard_holds,
    preview,
};

fn quick_erase_control_plane(strategy: Strategy, size: u32) -> PoolSpec {
    let mut p = PoolSpec::control_plane("cp", size).strategy(strategy);
    p.erase = Erase::Quick;
    p
}

fn preview_rollout(free: u32, cp: PoolSpec) -> (World, Plan) {
    let mut w = world_with_spares(free);
    add_running_cluster(&mut w, ClusterSpec::new("c1").control_plane(cp));
    pool_mut(&mut w, "c1", "cp").revision = "r2".into();
    let plan = preview(&w, None, &PreviewOptions::default());
    (w, plan)
}

fn action_ids(plan: &Plan) -> Vec<String> {
    plan.steps
        .iter()
        .flat_map(|s| s.actions.iter().map(|a| a.id.clone()))
        .collect()
}

#[test]
fn g1_expand_first_takes_70_minutes_and_keeps_etcd_fault_tolerance() {
    let (w, plan) = preview_rollout(1, quick_erase_control_plane(Strategy::ExpandFirst, 3));
    assert!(plan.feasible, "{plan}\n{:#?}", action_ids(&plan));
    assert_eq!(plan.duration_p50_s, 4200, "{plan}");
    assert_eq!(plan.peak_machines["c1/cp"], 4);
    assert_eq!(plan.min_available["c1/cp"], 3);
    assert_eq!(plan.min_etcd_tolerance["c1"], 1);
    assert_eq!(plan.steps[0].actions, decide(&w).actions);
    let did = decide(&w).explain.into_iter();
    let did = did.filter(|said| said.verdict == Verdict::Did);
    assert_eq!(plan.steps[0].why, did.collect::<Vec<_>>());
    assert!(!plan.steps[0].why.is_empty());
    assert!(plan.risks.is_empty(), "{plan}");
}

#[test]
fn g2_contract_first_takes_73_minutes_of_which_64_lack_fault_tolerance() {
    let (_, plan) = preview_rollout(0, quick_erase_control_plane(Strategy::ContractFirst, 3));
    assert!(plan.feasible, "{plan}");
    assert_eq!(plan.duration_p50_s, 4380, "{plan}");
    assert_eq!(
        (plan.peak_machines["c1/cp"], plan.min_available["c1/cp"]),
        (3, 2)
    );
    let risk = plan
        .risks
        .iter()
        .find(|r| r.code == Code::ToleranceZero)
        .unwrap();
    assert_eq!(
        risk.message,
        "etcd of cluster \"c1\" cannot tolerate a member failure for 1h4m"
    );
    assert_eq!(plan.machines_reused, 3);
}

#[test]
fn palette_rollout_has_estimates() {
    let mut w = world_with_spares(1);
    let mut cluster = ClusterSpec::new("c1")
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", 2).strategy(Strategy::ContractFirst));
    cluster.managed_by = ManagedBy::Palette;
    add_running_cluster(&mut w, cluster);
    w.observed.clusters.get_mut("c1").unwrap().state = Some("Running".into());
    let state = |w: &World| decide(w).status.clusters["c1"].state;
    assert_eq!(state(&w), State::Running);
    for name in ["cp", "w"] {
        pool_mut(&mut w, "c1", name).revision = "r2".into();
    }
    assert_eq!(state(&w), State::Updating);
    let plan = preview(&w, None, &PreviewOptions::default());
    assert!(plan.feasible, "{plan}");
    let figures = |pool: &str| (plan.peak_machines[pool], plan.min_available[pool]);
    assert_eq!((figures("c1/cp"), figures("c1/w")), ((4, 3), (2, 1)));
    assert_eq!(plan.min_etcd_tolerance["c1"], 1);
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let released = actions.filter_map(|action| match &action.verb {
        Verb::Release { system_id, .. } => Some(system_id),
        _ => None,
    });
    let released: Vec<_> = released.collect();
    let is_known = |id: &&String| w.observed.machines.iter().any(|m| m.system_id == **id);
    assert!(released.len() == 5 && released.iter().all(is_known));
}

#[test]
fn fifty_workers_one_by_one_take_18_hours() {
    let mut w = world_with_spares(2);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c1")
            .control_plane(PoolSpec::control_plane("cp", 3))
            .worker(PoolSpec::worker("w", 50)),
    );
    pool_mut(&mut w, "c1", "w").revision = "r2".into();
    let plan = preview(&w, None, &PreviewOptions::default());
    assert!(plan.feasible, "{plan}");
    assert!(
        (63_000..=67_000).contains(&plan.duration_p50_s),
        "{}",
        plan.duration_p50_s
    );
    assert_eq!(
        (plan.peak_machines["c1/w"], plan.min_available["c1/w"]),
        (51, 50)
    );
}

#[test]
fn a_cluster_is_created_rolled_and_deleted() {
    for planner in [Planner::Engine, Planner::ClusterApi] {
        let options = literal!(PreviewOptions {
            planner: Some(planner),
            ..PreviewOptions::default()
        });
        let w = world_with_spares(9);
        let spec = ClusterSpec::new("c1")
            .requested_ms(T0)
            .control_plane(PoolSpec::control_plane("cp", 3))
            .worker(PoolSpec::worker("w", 3));
        let created = preview(
            &w,
            Some(&Request::Create {
                cluster: Box::new(spec.clone()),
                queue_if_short: false,
            }),
            &options,
        );
        assert!(created.feasible, "{created}\n{:#?}", action_ids(&created));
        assert_eq!(
            (
                created.peak_machines["c1/cp"],
                created.peak_machines["c1/w"]
            ),
            (3, 3)
        );

        let mut w = world_with_spares(3);
        add_running_cluster(&mut w, spec.clone());
        let mut next = spec;
        next.workers[0].revision = "r2".into();
        let rolled = preview(
            &w,
            Some(&Request::Update {
                cluster: Box::new(next),
            }),
            &options,
        );
        assert!(rolled.feasible, "{rolled}");
        assert_eq!(
            (rolled.peak_machines["c1/w"], rolled.min_available["c1/w"]),
            (4, 3),
            "{planner:?}"
        );
        assert_eq!(rolled.alternatives.len(), 2);

        let deleted = preview(
            &w,
            Some(&Request::Delete {
                id: "c1".into(),
                actor_role: Role::Other,
            }),
            &options,
        );
        assert!(deleted.feasible, "{deleted}\n{:#?}", action_ids(&deleted));
        let last = &deleted.steps.last().unwrap().actions[0].verb;
        let is_recorded = matches!(last, Verb::FinishDeleted { forced: false, .. });
        assert_eq!(is_recorded, planner == Planner::Engine, "{deleted}");
        assert_eq!(
            action_ids(&deleted)
                .iter()
                .filter(|id| id.ends_with("/release"))
                .count(),
            6
        );
    }
}

#[test]
fn without_a_spare_machine_expand_first_waits_and_says_so() {
    let (_, plan) = preview_rollout(0, PoolSpec::control_plane("cp", 3));
    assert!(
        !plan.feasible
            && plan.steps.iter().all(|s| s
                .actions
                .iter()
                .all(|a| !matches!(a.verb, Verb::Drain { .. })))
    );
    let expected = "not enough machines for pool \"cp\": need 1 more, found 0";
    assert_eq!(plan.blockers[0].message, expected, "{plan}");
    assert!(plan.alternatives.iter().all(|a| a.feasible), "{plan}");
}

fn world_with_workers(free: u32, workers: PoolSpec) -> World {
    let mut w = world_with_spares(free);
    let cp = PoolSpec::control_plane("cp", 3);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c1").control_plane(cp).worker(workers),
    );
    w
}

fn preview_world(w: &World) -> Plan {
    preview(w, None, &PreviewOptions::default())
}

/// Code, pool or cluster, message and hint of every risk.
fn risk_summaries(plan: &Plan) -> Vec<(Code, &str, &str, &str)> {
    let all = plan.risks.iter();
    all.map(|r| (r.code, &*r.path, &*r.message, &*r.hint))
        .collect()
}

#[test]
fn scale_up_has_no_risks() {
    for strategy in [Strategy::ExpandFirst, Strategy::ContractFirst] {
        let mut w = world_with_workers(3, PoolSpec::worker("w", 2).strategy(strategy));
        pool_mut(&mut w, "c1", "w").size = 5;
        let plan = preview_world(&w);
        assert!(plan.feasible && plan.min_available["c1/w"] == 2, "{plan}");
        assert_eq!(risk_summaries(&plan), []);
    }
}

#[test]
fn availability_risk_is_relative_to_the_strategy_minimum() {
    let contract = PoolSpec::worker("w", 3).strategy(Strategy::ContractFirst);
    let mut w = world_with_workers(0, contract);
    pool_mut(&mut w, "c1", "w").revision = "r2".into();
    let plan = preview_world(&w);
    assert_eq!(
        risk_summaries(&plan),
        [(
            Code::BelowSize,
            "c1/w",
            "pool \"w\" has only 2 of 3 nodes available for 1h7m",
            "to keep the pool at its full size, use Expand First with a spare machine"
        )],
    );
    // One node is NotReady. Expand First removes no capacity, but availability is still below its minimum.
    let mut w = world_with_workers(1, PoolSpec::worker("w", 4));
    let node = w.observed.nodes.iter_mut().find(|n| n.id == "w-1").unwrap();
    (node.ready, node.ready_since_ms) = (Tri::False, Some(T0 - 3_600_000));
    pool_mut(&mut w, "c1", "w").revision = "r2".into();
    let plan = preview_world(&w);
    assert!(plan.feasible, "{plan}");
    let [(code, _, message, hint)] = risk_summaries(&plan)[..] else {
        panic!("{plan}")
    };
    assert_eq!(code, Code::BelowFloor);
    assert!(
        message.starts_with("pool \"w\" has only 3 of 4 nodes available for"),
        "{plan}"
    );
    assert!(hint.contains("repair the unavailable nodes"), "{plan}");
}

#[test]
fn quorum_loss_is_reported() {
    let (mut w, _) = preview_rollout(1, PoolSpec::control_plane("cp", 3));
    for m in &mut w.observed.etcd.get_mut("c1").unwrap().members[..2] {
        m.healthy = Tri::False;
    }
    let plan = preview_world(&w);
    assert_eq!(
        risk_summaries(&plan)[0],
        (
            Code::ToleranceZero,
            "c1",
            "etcd of cluster \"c1\" has no quorum until an operator intervenes",
            "restore etcd quorum, which the Kubernetes API needs"
        ),
    );
    assert_eq!(plan.blockers.len(), 1, "{plan}");
    let blocker = &plan.blockers[0];
    assert_eq!(
        (blocker.code, &*blocker.path, &*blocker.hint),
        (Code::QuorumLost, "c1/cp", "restore etcd quorum")
    );
}

/// Returns the code, subject and hint of every blocker.
fn blocker_summaries(plan: &Plan) -> Vec<(Code, &str, &str)> {
    assert!(!plan.feasible, "{plan}");
    let all = plan.blockers.iter();
    all.map(|b| (b.code, &*b.path, &*b.hint)).collect()
}

#[test]
fn halted_plan_reports_each_blocker_and_hint_once() {
    let more = "add a matching machine, or lower the requirements of the pool";
    let (mut w, plan) = preview_rollout(0, PoolSpec::control_plane("cp", 3));
    assert_eq!(blocker_summaries(&plan), [(Code::Capacity, "c1/cp", more)]);

    w.desired.clusters[0].paused = true;
    let resume = (Code::Paused, "c1", "resume the cluster");
    assert_eq!(blocker_summaries(&preview_world(&w)), [resume]);

    let (_, plan) = preview_rollout(0, PoolSpec::control_plane("cp", 1));
    let single = (Code::NoSpareSingleNode, "c1/cp", "add a matching machine");
    assert_eq!(blocker_summaries(&plan), [single]);

    // A machine is free, but no address is.
    let (mut w, _) = preview_rollout(1, PoolSpec::control_plane("cp", 3));
    w.desired.clusters[0].network.subnet = Some("s1".into());
    w.observed.subnets =
        serde_json::from_str(r#"[{"id": "s1", "cidr": "10.0.0.0/24", "free_ips": 0}]"#).unwrap();
    let address = "free IP addresses in the subnet, or use a larger subnet";
    let short = (Code::IpShort, "c1/cp", address);
    assert_eq!(blocker_summaries(&preview_world(&w)), [short]);

    let contract = PoolSpec::worker("w", 3).strategy(Strategy::ContractFirst);
    let mut w = world_with_workers(0, contract);
    (
        pool_mut(&mut w, "c1", "w").revision,
        pool_mut(&mut w, "c1", "w").min_cpu,
    ) = ("r2".into(), 640);
    let minimums = "add a machine that meets the pool's new requirements, or lower them";
    let plan = preview_world(&w);
    assert_eq!(
        blocker_summaries(&plan),
        [(Code::ContractWouldLoseCapacity, "c1/w", minimums)]
    );

    // The cluster cannot even start.
    let mut w = world_with_spares(1);
    let cp = PoolSpec::control_plane("cp", 3);
    w.desired
        .clusters
        .push(ClusterSpec::new("c1").control_plane(cp));
    assert_eq!(
        blocker_summaries(&preview_world(&w)),
        [(Code::Capacity, "c1", more)]
    );
}

#[test]
fn engine_refusal_is_a_blocker_but_a_risk_for_cluster_api() {
    let spec = ClusterSpec::new("c1")
        .requested_ms(T0)
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", 3));
    let create = |spec: ClusterSpec| Request::Create {
        cluster: Box::new(spec),
        queue_if_short: false,
    };
    let w = world_with_spares(4);
    let engine = preview(&w, Some(&create(spec.clone())), &PreviewOptions::default());
    assert!(!engine.feasible && engine.steps.is_empty());
    assert_eq!(engine.blockers[0].code, Code::Capacity);
    let theirs = preview(
        &w,
        Some(&create(spec.managed_by_palette())),
        &PreviewOptions::default(),
    );
    assert_eq!(theirs.planner, Planner::ClusterApi);
    assert_eq!(theirs.risks[0].code, Code::Capacity);
    assert!(!theirs.steps.is_empty() && !theirs.feasible, "{theirs}");
}

/// I-X1: asserts that a caller executes exactly the plan's actions at the planned times, and that every guard holds.
/// The caller polls between steps, and passes the world as reordered JSON.
fn assert_replay_matches_plan(w: &World, request: &Request) {
    let options = literal!(PreviewOptions {
        planner: Some(Planner::Engine),
        ..PreviewOptions::default()
    });
    let plan = preview(w, Some(request), &options);
    assert!(plan.feasible, "{plan}");
    let mut world = w.clone();
    world.desired = admit(request, w).unwrap_or_else(|r| panic!("{r}")).desired;
    let mut sim = Simulation::new(world, Pace::P50);
    let mut steps = plan.steps.iter();
    let end = w.now_ms + i64::from(plan.duration_p50_s) * 1000;
    let mut quiet = 0;
    loop {
        let mut seen: World =
            serde_json::from_str(&serde_json::to_string(&sim.world).unwrap()).unwrap();
        seen.observed.machines.reverse();
        seen.observed.nodes.reverse();
        let d = decide(&seen);
        sim.world.memory = d.memory;
        if !d.actions.is_empty() {
            let step = steps
                .next()
                .unwrap_or_else(|| panic!("not in the plan: {:?}", d.actions));
            assert_eq!((step.at_ms, &step.actions), (sim.world.now_ms, &d.actions));
            for a in &d.actions {
                assert_eq!(guard_holds(&sim.world, a), Ok(()), "{}", a.id);
                sim.execute(a);
            }
            continue;
        }
        if sim.world.now_ms >= end {
            break;
        }
        quiet += 1;
        assert!(quiet < 5000, "no end");
        let next = [
            sim.next_effect_ms(),
            d.next_wakeup_ms,
            Some(sim.world.now_ms + 97_000),
        ];
        sim.advance(next.into_iter().flatten().min().unwrap().min(end));
    }
    assert_eq!(steps.next(), None, "the plan has more steps");
}

#[test]
fn replaying_a_plan_gives_exactly_the_plan() {
    let spec = ClusterSpec::new("c1")
        .requested_ms(T0)
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", 3));
    assert_replay_matches_plan(
        &world_with_spares(6),
        &Request::Create {
            cluster: Box::new(spec.clone()),
            queue_if_short: false,
        },
    );
    let mut w = world_with_spares(1);
    add_running_cluster(&mut w, spec.clone());
    for strategy in [Strategy::ExpandFirst, Strategy::ContractFirst] {
        let mut next = spec.clone();
        for p in next.control_plane.iter_mut().chain(&mut next.workers) {
            p.revision = "r2".into();
            p.strategy = strategy;
        }
        assert_replay_matches_plan(
            &w,
            &Request::Update {
                cluster: Box::new(next),
            },
        );
    }
    assert_replay_matches_plan(
        &w,
        &Request::Delete {
            id: "c1".into(),
            actor_role: Role::Other,
        },
    );
}

#[test]
fn two_etcd_members_are_a_risk_but_one_is_not() {
    let risky = |plan: &Plan| {
        let risk = plan.risks.iter().find(|r| r.code == Code::ToleranceZero);
        risk.map(|r| r.message.clone())
    };
    // Replacing a worker adds no risk, because single-member etcd never tolerates a failure.
    let mut w = world_with_spares(1);
    let cp = PoolSpec::control_plane("cp", 1);
    let spec = ClusterSpec::new("c1").control_plane(cp);
    add_running_cluster(&mut w, spec.worker(PoolSpec::worker("w", 1)));
    pool_mut(&mut w, "c1", "w").revision = "r2".into();
    let plan = preview(&w, None, &PreviewOptions::default());
    assert!(plan.feasible && risky(&plan).is_none(), "{plan}");
    // Replacing the control-plane node is a risk: after the new member's promotion, neither of the two members may
    // fail.
    let (_, plan) = preview_rollout(1, PoolSpec::control_plane("cp", 1));
    let text = risky(&plan).unwrap();
    assert!(
        text.starts_with("etcd of cluster \"c1\" cannot tolerate a member failure for "),
        "{text}"
    );
}

#[test]
fn minimum_availability_ignores_provisioning() {
    let spec = ClusterSpec::new("c1").control_plane(PoolSpec::control_plane("cp", 3));
    let request = Request::Create {
        cluster: Box::new(spec),
        queue_if_short: false,
    };
    let plan = preview(
        &world_with_spares(3),
        Some(&request),
        &PreviewOptions::default(),
    );
    let least = plan.min_available.get("c1/cp").copied();
    assert!(plan.feasible && least.is_none_or(|n| n == 3), "{least:?}");
    assert!(plan.risks.is_empty(), "{plan}");
}

#[test]
fn machine_counts_as_reused_only_after_release() {
    // With one spare, the machines of cp-1 and cp-2 are reused. Three spares sort first by name, so no machine is
    // reused.
    for (free, reused) in [(1, 2), (3, 0)] {
        let (mut w, _) = preview_rollout(free, quick_erase_control_plane(Strategy::ExpandFirst, 3));
        for m in &mut w.observed.machines {
            m.system_id = m.system_id.replace('f', "a");
        }
        let plan = preview(&w, None, &PreviewOptions::default());
        assert_eq!(plan.machines_reused, reused, "{free} free");
    }
}

#[test]
fn plan_exactly_at_the_step_limit_is_feasible() {
    let mut w = world_with_spares(1);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c1").worker(PoolSpec::worker("w", 1)),
    );
    pool_mut(&mut w, "c1", "w").revision = "r2".into();
    let within = |max_steps| {
        let options = literal!(PreviewOptions {
            max_steps,
            ..PreviewOptions::default()
        });
        preview(&w, None, &options)
    };
    let steps = u32::try_from(within(1000).steps.len()).unwrap();
    assert!(within(steps).feasible);
    let short = within(steps - 1);
    assert!(!short.feasible);
    assert_eq!(short.blockers[0].code, Code::MaxSteps);
}

#[test]
fn suggested_spare_copies_the_smallest_matching_machine() {
    // The smallest machine matches no pool, so a copy of it would not help.
    let mut w = world_with_spares(0);
    let mut w1 = PoolSpec::worker("w", 1);
    w1.min_cpu = 8;
    add_running_cluster(&mut w, ClusterSpec::new("c1").worker(w1));
    let small = lifecycle_core::Machine::ready("s1", "z1", 2, 4096, 50);
    w.observed.machines.push(small);
    pool_mut(&mut w, "c1", "w").revision = "r2".into();
    let plan = preview(&w, None, &PreviewOptions::default());
    assert!(!plan.feasible);
    let more = |a: &&lifecycle_core::Alternative| a.change == lifecycle_core::Change::OneMoreSpare;
    assert!(plan.alternatives.iter().find(more).unwrap().feasible);
}

#[test]
fn nodes_older_than_palettes_update_are_still_to_be_replaced() {
    let mut w = world_with_spares(1);
    let spec = ClusterSpec::new("c1").control_plane(PoolSpec::control_plane("cp", 3));
    add_running_cluster(&mut w, spec.managed_by_palette());
    // Palette reports neither revisions nor etcd members. At first all three nodes predate the update, and later cp-3
    // does not.
    w.observed.etcd.clear();
    for n in &mut w.observed.nodes {
        n.revision = None;
    }
    let seen = w.observed.clusters.get_mut("c1").unwrap();
    (seen.state, seen.update_started_ms) = (Some("updating".into()), Some(T0 - 5000));
    let of = |w: &World, verb: &str| -> Vec<String> {
        let plan = preview(w, None, &PreviewOptions::default());
        assert!(plan.feasible, "{plan}");
        let all = action_ids(&plan).into_iter();
        all.filter_map(|id| Some(id.strip_suffix(verb)?.to_owned()))
            .collect()
    };
    assert_eq!(of(&w, "/drain"), ["c1/cp/cp-1", "c1/cp/cp-2", "c1/cp/cp-3"]);
    // The etcd members are unknown, and the preview does not invent any.
    assert_eq!(of(&w, "/move_etcd_leader"), [""; 0]);
    w.observed.nodes[2].created_ms = T0 - 1000;
    assert_eq!(of(&w, "/drain"), ["c1/cp/cp-1", "c1/cp/cp-2"]);
}

#[test]
fn unapproved_change_is_omitted_and_reported_as_a_risk() {
    let mut w = world_with_spares(1);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c1").worker(PoolSpec::worker("w", 1)),
    );
    let mut cluster = w.desired.clusters[0].clone();
    cluster.repave = lifecycle_core::Repave::Pending;
    cluster.workers[0].revision = "r2".into();
    let request = Request::Update {
        cluster: Box::new(cluster),
    };
    let plan = preview(&w, Some(&request), &PreviewOptions::default());
    assert!(plan.feasible && plan.steps.is_empty(), "{plan}");
    let risk = &plan.risks[0];
    assert_eq!(
        (risk.code, risk.path.as_str()),
        (Code::RepaveNotApproved, "c1/w")
    );
}

/// Regression test: simulating 48 hours of polls at 30-second intervals took 45 seconds.
#[test]
fn halted_plan_returns_quickly() {
    let mut w = world_with_spares(3);
    for i in 0..100 {
        let id = format!("c{i}");
        add_running_cluster(
            &mut w,
            ClusterSpec::new(id).control_plane(PoolSpec::control_plane("cp", 3)),
        );
    }
    pool_mut(&mut w, "c0", "cp").revision = "r2".into();
    for m in &mut w.observed.etcd.get_mut("c0").unwrap().members[..2] {
        m.healthy = Tri::False;
    }
    let start = std::time::Instant::now();
    let plan = preview(&w, None, &PreviewOptions::default());
    assert_eq!(plan.blockers[0].code, Code::QuorumLost, "{plan}");
    assert!(start.elapsed().as_secs() < 10);
}
