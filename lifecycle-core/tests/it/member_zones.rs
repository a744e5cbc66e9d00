//! Cluster API binds each control-plane node to a zone, and counts young nodes as unavailable.
use lifecycle_core::{
    ClusterSpec, Code, Machine, ManagedBy, Plan, PoolRole, PoolSpec, PreviewOptions, Request,
    RolloutOptions, Strategy, World, check_capacity_by_zone, plan_rollout, preview, running_world,
};

const ZONES: [&str; 3] = ["a", "b", "c"];

fn cluster(backend: ManagedBy, size: u32, strategy: Strategy) -> ClusterSpec {
    let mut pool = PoolSpec::control_plane("cp", size).azs(ZONES);
    pool.strategy = strategy;
    let mut cluster = ClusterSpec::new("edge").control_plane(pool);
    cluster.managed_by = backend;
    cluster
}

fn add_spares(world: &mut World, spares: [usize; 3]) {
    for (zone, count) in ZONES.into_iter().zip(spares) {
        let spare = |index| Machine::ready(format!("{zone}-{index}"), zone, 64, 262_144, 2000);
        world.observed.machines.extend((0..count).map(spare));
    }
}

fn every_supply() -> impl Iterator<Item = [usize; 3]> {
    (0..27).map(|digits| [digits % 3, digits / 3 % 3, digits / 9])
}

fn plan(world: &World, request: &Request) -> Plan {
    preview(world, Some(request), &PreviewOptions::default())
}

/// Returns the zones that the plan's blockers and warnings name.
fn named_zones(plan: &Plan) -> Vec<&'static str> {
    let findings = plan.blockers.iter().chain(&plan.risks);
    let findings = findings.filter(|it| [Code::Capacity, Code::NoSpare].contains(&it.code));
    let text = String::from_iter(findings.map(|it| &*it.message));
    Vec::from_iter(
        ZONES
            .into_iter()
            .filter(|it| text.contains(&format!("\"{it}\""))),
    )
}

fn empty_zones(spares: [usize; 3]) -> Vec<&'static str> {
    let zones = ZONES.into_iter().zip(spares);
    Vec::from_iter(zones.filter(|(_, count)| *count == 0).map(|(zone, _)| zone))
}

#[test]
fn expand_first_needs_a_spare_in_each_zone_and_contract_first_none() {
    for backend in [ManagedBy::ClusterApi, ManagedBy::Palette] {
        for strategy in [Strategy::ExpandFirst, Strategy::ContractFirst] {
            for spares in every_supply().skip(1) {
                let mut cluster = cluster(backend, 3, strategy);
                let mut world = running_world(&cluster).build().unwrap();
                add_spares(&mut world, spares);
                cluster.control_plane.as_mut().unwrap().revision = "new".to_owned();

                let plan = plan(&world, &Request::update(cluster));
                let mut short = empty_zones(spares);
                short.retain(|_| strategy == Strategy::ExpandFirst);
                assert_eq!(named_zones(&plan), short, "{spares:?} {plan}");
                let is_feasible = short.is_empty() || backend == ManagedBy::Palette;
                assert_eq!(plan.feasible, is_feasible, "{spares:?} {plan}");
            }
        }
    }
}

#[test]
fn creation_is_blocked_only_if_every_choice_of_zones_fails() {
    for size in [1, 3, 5] {
        for spares in every_supply() {
            let cluster = cluster(ManagedBy::ClusterApi, size, Strategy::ExpandFirst);
            let mut world = World::new(1_770_000_000_000);
            add_spares(&mut world, spares);
            for zone in ZONES {
                let too_small = Machine::ready(format!("small-{zone}"), zone, 0, 0, 0);
                world.observed.machines.push(too_small);
            }

            let (each, more) = (size as usize / 3, size as usize % 3);
            let is_possible = spares.iter().all(|it| *it >= each)
                && spares.iter().filter(|it| **it > each).count() >= more;
            let is_certain = spares.iter().all(|it| *it >= each + more.min(1));

            let parts = check_capacity_by_zone(&cluster, &world);
            let has_enough = parts.iter().all(|(_, found)| found.missing() == 0);
            assert_eq!(has_enough, is_possible, "{size} {spares:?}");
            let plan = plan(&world, &Request::create(cluster));
            assert_eq!(plan.feasible, is_possible, "{size} {spares:?} {plan}");
            assert_eq!(
                named_zones(&plan).is_empty(),
                is_certain,
                "{spares:?} {plan}"
            );
        }
    }
}

#[test]
fn workers_leave_the_control_plane_its_machines() {
    let cluster = cluster(ManagedBy::ClusterApi, 3, Strategy::ExpandFirst);
    let cluster = cluster.worker(PoolSpec::worker("workers", 2));
    for spares in [[3, 1, 1], [1, 3, 1], [1, 1, 3]] {
        let mut world = World::new(1_770_000_000_000);
        add_spares(&mut world, spares);
        let plan = plan(&world, &Request::create(cluster.clone()));
        assert!(plan.feasible && named_zones(&plan).is_empty(), "{plan}");
    }
}

#[test]
fn spare_of_an_offline_plan_serves_every_zone() {
    let options = RolloutOptions::new().role(PoolRole::ControlPlane);
    let options = options.zones(ZONES).backend(ManagedBy::ClusterApi);
    let plan = plan_rollout(3, &options.spare_machines(1)).unwrap();
    assert!(plan.feasible && named_zones(&plan).is_empty(), "{plan}");
    assert!(plan.to_string().contains("in each of its zones"), "{plan}");
}

#[test]
fn nodes_younger_than_the_repave_interval_lower_the_minimum() {
    for (age_s, min_available) in [(300, 0), (900, 2)] {
        let mut workers = PoolSpec::worker("workers", 2);
        workers.node_repave_interval_s = 900;
        let mut cluster = cluster(ManagedBy::Palette, 1, Strategy::ExpandFirst).worker(workers);
        let mut world = running_world(&cluster).spare_machines(4).build().unwrap();
        for node in &mut world.observed.nodes {
            node.joined_ms = Some(world.now_ms - age_s * 1000);
        }
        cluster.workers[0].revision = "new".to_owned();

        let plan = plan(&world, &Request::update(cluster));
        assert_eq!(plan.min_available["edge/workers"], min_available, "{plan}");
        let is_warned = plan
            .to_string()
            .contains("younger than its repave interval");
        assert_eq!(is_warned, min_available == 0, "{plan}");
    }
}
