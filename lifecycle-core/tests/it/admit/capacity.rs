//! Admission of new clusters: machine capacity, queueing, unique names and IP addresses.

use lifecycle_core::{
    ClusterSpec, Code, Constraint, Machine, MachineMemory, MachineStatus, NetSpec, PoolSpec,
    Request, Severity, World, check_capacity,
};

use super::world::*;
use super::{
    create_request, evidence_line, expect_admission, expect_refusal, refusal_code, warning_codes,
};

const REQUIREMENTS_TEXT: &str =
    r#"8 CPUs, 16384 MiB memory, 100 GB disk, resource pool "default", zone "z1""#;

fn control_plane_cluster(id: &str, size: u32) -> ClusterSpec {
    ClusterSpec::new(id).control_plane(PoolSpec::control_plane("cp", size))
}

fn world_without_clusters(machines: usize) -> World {
    let mut world = World::new(NOW);
    add_free_machines(&mut world, machines, 16);
    world
}

#[test]
fn create_sets_request_time_and_clears_reserved_fields() {
    let mut wanted = control_plane_cluster("new", 1);
    wanted.delete_requested_ms = Some(1);
    wanted.control_plane.as_mut().unwrap().resumed_ms = Some(1);
    let admission = expect_admission(&world_without_clusters(1), &create_request(wanted));
    let spec = &admission.desired.clusters[0];
    assert_eq!((spec.requested_ms, spec.delete_requested_ms), (NOW, None));
    assert_eq!(spec.control_plane.as_ref().unwrap().resumed_ms, None);
}

#[test]
fn shortage_is_rejected_with_counts_or_queued_on_request() {
    let mut world = world_without_clusters(2);
    let mut wanted = control_plane_cluster("new", 3);
    let pool = wanted.control_plane.as_mut().unwrap();
    (pool.min_cpu, pool.min_mem_mib, pool.min_disk_gb) = (8, 16_384, 100);
    pool.azs = vec!["z1".into()];
    let refusal = expect_refusal(&world, &create_request(wanted.clone()));
    assert_eq!(
        refusal.message,
        "not enough machines for pool \"cp\": need 3, found 2"
    );
    assert_eq!(
        evidence_line(&refusal, "requires").as_deref(),
        Some(REQUIREMENTS_TEXT)
    );
    assert_eq!(evidence_line(&refusal, "becoming free"), None);
    assert_eq!(refusal.retry_after_ms, None);
    let queued = expect_admission(
        &world,
        &Request::Create {
            cluster: Box::new(wanted.clone()),
            queue_if_short: true,
        },
    );
    assert_eq!(
        (queued.warnings[0].code, queued.warnings[0].severity),
        (Code::Capacity, Severity::Warning)
    );
    add_free_machines(&mut world, 1, 8);
    expect_admission(&world, &create_request(wanted));
}

#[test]
fn shortage_reports_all_arguments_and_quarantine() {
    let mut world = world_without_clusters(1);
    let until = NOW + 1_740_000;
    let quarantine = literal!(MachineMemory {
        quarantined_until_ms: Some(until),
        ..MachineMemory::default()
    });
    world.memory.machines.insert("f1".into(), quarantine);
    let mut wanted = control_plane_cluster("new", 1);
    let pool = wanted.control_plane.as_mut().unwrap();
    (pool.min_cpu, pool.min_mem_mib, pool.min_disk_gb) = (8, 16_384, 100);
    pool.azs = vec!["z1".into()];
    let refusal = expect_refusal(&world, &create_request(wanted));
    assert_eq!(
        refusal.message,
        "not enough machines for pool \"cp\": need 1, found 0"
    );
    assert_eq!(
        evidence_line(&refusal, "requires").as_deref(),
        Some(REQUIREMENTS_TEXT)
    );
    let first = lifecycle_core::moment_text(NOW + 1_740_000);
    assert_eq!(
        evidence_line(&refusal, "becoming free"),
        Some(format!("1 quarantined, the first at {first}"))
    );
    assert_eq!(refusal.retry_after_ms, Some(1_740_000));
    assert_eq!(
        serde_json::to_value(&refusal.args).unwrap(),
        serde_json::json!({
            "pool": "cp", "need": 1, "cpu": 8, "mem_mib": 16_384, "disk_gb": 100, "resource_pool": "default", "zones": ["z1"],
            "available": 0, "returning": 0, "quarantined": 1, "first_eta_ms": until, "path": "/clusters/0/control_plane/size",
            "fitting": 0, "excluded_by": {"quarantine": 1},
        })
    );
    // A releasing machine that matches only another pool does not shorten the wait.
    add_free_machines(&mut world, 1, 16);
    let mut back = Machine::ready("m9", "z1", 16, 32_768, 500);
    (back.status, back.resource_pool) = (MachineStatus::Releasing, "other".into());
    world.observed.machines.push(back);
    world.memory.machines.clear();
    let mut worker = PoolSpec::worker("w", 1);
    worker.resource_pool = "other".into();
    let two_pools = control_plane_cluster("new", 5).worker(worker);
    assert_eq!(
        expect_refusal(&world, &create_request(two_pools)).retry_after_ms,
        None
    );
}

#[test]
fn shortage_is_retryable_only_if_enough_machines_become_free() {
    let mut world = world_without_clusters(1);
    let mut back = Machine::ready("m9", "z1", 16, 32_768, 500);
    back.status = MachineStatus::Releasing;
    world.observed.machines.push(back);
    let workers =
        |size| create_request(ClusterSpec::new("new").worker(PoolSpec::worker("w", size)));
    assert_eq!(
        expect_refusal(&world, &workers(2)).retry_after_ms,
        Some(60_000)
    );
    let refusal = expect_refusal(&world, &workers(3));
    assert_eq!(
        (refusal.retry_after_ms, &refusal.args["returning"]),
        (None, &1.into())
    );
}

#[test]
fn unknown_subnet_is_reported() {
    let mut world = world_without_clusters(2);
    let mut wanted = control_plane_cluster("new", 1);
    wanted.network.subnet = Some("s9".into());
    expect_admission(&world, &create_request(wanted.clone()));
    add_subnet(&mut world, 50);
    let refusal = expect_refusal(&world, &create_request(wanted.clone()));
    assert_eq!(
        (refusal.code, &*refusal.message, &*refusal.hint),
        (
            Code::NotFound,
            "subnet \"s9\" does not exist in MAAS",
            "use one of these subnets: s1"
        )
    );
    wanted.network.subnet = Some("s1".into());
    wanted.control_plane.as_mut().unwrap().subnet = Some("s8".into());
    assert_eq!(
        expect_refusal(&world, &create_request(wanted)).args["subnet"],
        "s8"
    );
    // A previously configured subnet that no longer exists does not block other changes.
    let mut world = running_world();
    world.desired.clusters[0].network.subnet = Some("s9".into());
    add_subnet(&mut world, 50);
    let with =
        |change: &dyn Fn(&mut ClusterSpec)| super::update_request(changed_spec(&world, change));
    expect_admission(&world, &with(&|c| c.workers[0].size = 3));
    let other = with(&|c| c.workers[0].subnet = Some("s8".into()));
    assert_eq!(refusal_code(&world, &other), Code::NotFound);
}

#[test]
fn duplicate_endpoint_address_is_rejected() {
    let mut world = running_world();
    add_subnet(&mut world, 50);
    let on = |vip: &str| {
        literal!(NetSpec {
            subnet: Some("s1".into()),
            vip: vip.parse().ok(),
            ..NetSpec::default()
        })
    };
    world.desired.clusters[0].network = on("10.10.0.9");
    let with = |vip| create_request(control_plane_cluster("new", 1).network(on(vip)));
    expect_admission(&world, &with("10.10.0.10"));
    for vip in ["10.10.0.9", "10.10.0.0", "10.10.0.255"] {
        assert_eq!(refusal_code(&world, &with(vip)), Code::Invalid, "{vip}");
    }
}

#[test]
fn capacity_excludes_machines_reserved_for_queued_clusters() {
    let mut world = world_without_clusters(4);
    world
        .desired
        .clusters
        .push(control_plane_cluster("first", 3).requested_ms(NOW - 1000));
    expect_admission(&world, &create_request(control_plane_cluster("second", 1)));
    assert_eq!(
        refusal_code(&world, &create_request(control_plane_cluster("second", 3))),
        Code::Capacity
    );
    // An earlier queued cluster reserves the machines that it could use. Other machines stay available.
    let mut world = world_without_clusters(2);
    world
        .desired
        .clusters
        .push(control_plane_cluster("first", 3).requested_ms(NOW - 1000));
    assert_eq!(
        refusal_code(&world, &create_request(control_plane_cluster("second", 1))),
        Code::Capacity
    );
    let mut other = Machine::ready("x1", "z1", 16, 32_768, 500);
    other.resource_pool = "other".into();
    world.observed.machines.push(other);
    let mut elsewhere = control_plane_cluster("second", 1);
    elsewhere.control_plane.as_mut().unwrap().resource_pool = "other".into();
    expect_admission(&world, &create_request(elsewhere));
}

#[test]
fn repair_has_priority_over_a_new_cluster() {
    let mut world = running_world();
    world.observed.nodes.retain(|n| n.id != "w-2");
    world
        .observed
        .machines
        .retain(|m| m.system_id != "m-c1-w-2");
    // Three free machines, one of which the running cluster needs.
    assert_eq!(
        refusal_code(&world, &create_request(control_plane_cluster("new", 3))),
        Code::Capacity
    );
    expect_admission(&world, &create_request(control_plane_cluster("new", 1)));
}

#[test]
fn capacity_counts_only_allocatable_machines() {
    let mut world = world_without_clusters(8);
    let machines = &mut world.observed.machines;
    machines[0].status = MachineStatus::Deployed;
    machines[1].status = MachineStatus::Broken;
    machines[2].locked = true;
    machines[3].cpu = 2;
    machines[4].zone = "z2".into();
    machines[5].arch = "arm64/generic".into();
    world.memory.machines.insert(
        "f7".into(),
        literal!(MachineMemory {
            quarantined_until_ms: Some(NOW + 1),
            ..MachineMemory::default()
        }),
    );
    let mut wanted = control_plane_cluster("new", 1);
    let pool = wanted.control_plane.as_mut().unwrap();
    (pool.min_cpu, pool.azs, pool.arch) = (8, vec!["z1".into()], Some("amd64/generic".into()));
    let report = check_capacity(&wanted, &world);
    let pool = &report.pools[0];
    assert!(report.enough);
    assert_eq!(
        (pool.need, pool.fitting, pool.available, pool.spare),
        (1, 1, 1, 0)
    );
    let excluded: Vec<(Constraint, u32)> =
        pool.excluded.iter().map(|(why, n)| (*why, *n)).collect();
    let expected = [
        (Constraint::Status, 2),
        (Constraint::Locked, 1),
        (Constraint::Quarantine, 1),
        (Constraint::Zone, 1),
        (Constraint::Cpu, 1),
        (Constraint::Arch, 1),
    ];
    assert_eq!(excluded, expected);

    wanted.control_plane.as_mut().unwrap().size = 3;
    let report = check_capacity(&wanted, &world);
    assert!(!report.enough);
    assert_eq!(report.pools[0].missing(), 2);
    let table = report.to_string();
    assert!(table.contains("2 missing (excluded: 2 not Ready, 1 locked, 1 quarantined after a failure, 1 in another zone, 1 with too few CPUs, 1 with a different architecture)"), "{table}");
}

#[test]
fn unconstrained_pool_leaves_better_machines_to_others() {
    let mut world = World::new(NOW);
    world.observed.machines = vec![
        Machine::ready("big", "z1", 64, 65_536, 500),
        Machine::ready("small", "z1", 4, 8_192, 500),
    ];
    let mut wanted = control_plane_cluster("new", 1).worker(PoolSpec::worker("w", 1));
    wanted.workers[0].min_cpu = 32;
    assert!(check_capacity(&wanted, &world).enough);
}

#[test]
fn running_cluster_needs_only_its_missing_machines() {
    let world = running_world();
    let report = check_capacity(&world.desired.clusters[0], &world);
    assert!(report.enough);
    assert_eq!(
        report
            .pools
            .iter()
            .map(|p| (p.need, p.spare))
            .collect::<Vec<_>>(),
        [(0, 3), (0, 3)]
    );
}

#[test]
fn name_must_be_unique_among_clusters_gateways_and_palette() {
    let mut world = running_world();
    add_running_gateway(&mut world, 1);
    world
        .observed
        .clusters
        .insert("seen".into(), lifecycle_core::ClusterObs::default());
    for name in ["c1", "g1", "seen"] {
        assert_eq!(
            refusal_code(&world, &create_request(control_plane_cluster(name, 1))),
            Code::NameTaken,
            "{name}"
        );
    }
    assert_eq!(
        refusal_code(
            &world,
            &create_request(control_plane_cluster("Not A Name", 1))
        ),
        Code::Invalid
    );
}

#[test]
fn address_shortage_fails_at_steady_state_and_warns_at_peak() {
    // G52: control plane 3 and workers 5, nine free addresses.
    let with = |free_ips| {
        let mut world = world_without_clusters(9);
        add_subnet(&mut world, free_ips);
        world
    };
    let mut wanted = control_plane_cluster("new", 3).worker(PoolSpec::worker("w", 5));
    wanted.network = literal!(NetSpec {
        subnet: Some("s1".into()),
        ..NetSpec::default()
    });
    assert_eq!(
        refusal_code(&with(8), &create_request(wanted.clone())),
        Code::IpShort
    );
    assert_eq!(
        warning_codes(&expect_admission(&with(9), &create_request(wanted.clone()))),
        [Code::IpPeak]
    );
    assert_eq!(
        warning_codes(&expect_admission(
            &with(10),
            &create_request(wanted.clone())
        )),
        [Code::IpHeadroom]
    );
    assert_eq!(
        warning_codes(&expect_admission(
            &with(11),
            &create_request(wanted.clone())
        )),
        []
    );
    // A range that overlaps the machine subnet is rejected, and the error gives the exact overlap.
    wanted.network.pod_cidr = Some("10.10.0.128/25".parse().unwrap());
    wanted.network.node_mask = 29;
    let refusal = expect_refusal(&with(11), &create_request(wanted));
    assert_eq!(
        (refusal.code, &refusal.args["range"]),
        (Code::CidrOverlap, &"10.10.0.128–10.10.0.255".into())
    );
}

#[test]
fn policy_limits_are_enforced() {
    let mut world = world_without_clusters(1);
    world.policy.limits.clusters = 0;
    assert_eq!(
        refusal_code(&world, &create_request(control_plane_cluster("new", 1))),
        Code::Limit
    );
    world.policy.limits.clusters = 1;
    world.policy.limits.nodes = 2;
    assert_eq!(
        refusal_code(&world, &create_request(control_plane_cluster("new", 3))),
        Code::Limit
    );
    world.policy.limits.machines = 0;
    assert_eq!(
        refusal_code(&world, &create_request(control_plane_cluster("new", 1))),
        Code::Limit
    );
}
