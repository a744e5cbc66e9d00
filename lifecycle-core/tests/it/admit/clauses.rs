//! Admission edge cases: which resources count as used or needed, and which fields a user may set.

use lifecycle_core::{
    Action, ClusterSpec, Code, Constraint, Etcd, MachineStatus, ManagedBy, PcgObs, PcgSpec,
    PendingAction, PoolSpec, Repave, Request, Tri, Verb, Version, World, check_capacity,
};

use super::world::*;
use super::{create_request, expect_admission, refusal_code, update_request, warning_codes};

fn worker_cluster(id: &str, size: u32) -> ClusterSpec {
    ClusterSpec::new(id).worker(PoolSpec::worker("w", size))
}

fn machine_mut<'w>(world: &'w mut World, id: &str) -> &'w mut lifecycle_core::Machine {
    let mut all = world.observed.machines.iter_mut();
    all.find(|m| m.system_id == id).unwrap()
}

fn node_mut<'w>(world: &'w mut World, id: &str) -> &'w mut lifecycle_core::Node {
    let mut all = world.observed.nodes.iter_mut();
    all.find(|n| n.id == id).unwrap()
}

/// Adds a pending allocation of f1 for a third worker.
fn add_pending_allocation(world: &mut World) {
    let verb = Verb::Allocate {
        node: "w-3".into(),
        system_id: "f1".into(),
        zone: "z1".into(),
    };
    world.observed.pending.push(PendingAction::new(
        Action::new("c1", "w", "w-3", verb),
        NOW - 1000,
    ));
}

fn without_spare(mut world: World) -> World {
    world
        .observed
        .machines
        .retain(|m| !m.system_id.starts_with('f'));
    world
}

#[test]
fn address_is_in_use_from_node_creation_until_release() {
    // Six addresses are in use: five for nodes and one for the endpoint. The new cluster needs one address.
    let judged = |free_ips: u32, change: &dyn Fn(&mut World)| {
        let mut world = running_world();
        world.desired.clusters[0].network.subnet = Some("s1".into());
        add_subnet(&mut world, free_ips);
        change(&mut world);
        let mut new = worker_cluster("new", 1);
        new.network.subnet = Some("s1".into());
        lifecycle_core::admit(&create_request(new), &world)
            .err()
            .map(|r| r.code)
    };
    assert_eq!(judged(1, &|_| {}), None);
    assert_eq!(judged(0, &|_| {}), Some(Code::IpShort));
    // A planned node needs the only free address.
    let planned = |world: &mut World| {
        world.desired.clusters[0].workers[0].size = 3;
        add_pending_allocation(world);
    };
    assert_eq!(judged(1, &planned), Some(Code::IpShort));
    // A machine that is being released keeps its address only if the policy says so.
    let returning = |held: bool| {
        move |world: &mut World| {
            add_joined_node(world, "c1", "w", 3);
            machine_mut(world, "m-c1-w-3").status = MachineStatus::Releasing;
            world.policy.lease_held_while_returning = held;
        }
    };
    assert_eq!(judged(0, &returning(false)), Some(Code::IpShort));
    assert_eq!(judged(0, &returning(true)), None);
}

#[test]
fn a_machine_that_is_being_allocated_is_in_use() {
    let mut world = running_world();
    let excluded = |world: &World| {
        let report = check_capacity(&worker_cluster("new", 1), world);
        report.pools[0].excluded.get(&Constraint::Owner).copied()
    };
    assert_eq!(excluded(&world), None);
    add_pending_allocation(&mut world);
    assert_eq!(excluded(&world), Some(1));
}

#[test]
fn spares_exclude_machines_needed_by_any_pool() {
    let mut world = World::new(NOW);
    add_free_machines(&mut world, 3, 16);
    let spec = worker_cluster("new", 1).control_plane(PoolSpec::control_plane("cp", 1));
    let report = check_capacity(&spec, &world);
    let spare: Vec<u32> = report.pools.iter().map(|p| p.spare).collect();
    assert_eq!(spare, [1, 1]);
}

#[test]
fn provisioning_cluster_has_priority_over_a_new_cluster() {
    // c1 lacks two control-plane nodes and two workers.
    let mut world = provisioning_world();
    add_free_machines(&mut world, 1, 16);
    assert_eq!(
        refusal_code(&world, &create_request(worker_cluster("new", 1))),
        Code::Capacity
    );
    add_free_machines(&mut world, 1, 16);
    expect_admission(&world, &create_request(worker_cluster("new", 1)));
}

#[test]
fn queued_cluster_reserves_all_matching_machines() {
    // The queued cluster waits for a machine in resource pool gpu, and needs one of the three other machines.
    let mut world = World::new(NOW);
    add_free_machines(&mut world, 3, 16);
    let mut first = worker_cluster("first", 1).control_plane(PoolSpec::control_plane("cp", 1));
    first.workers[0].resource_pool = "gpu".into();
    world.desired.clusters.push(first.requested_ms(NOW - 1000));
    assert_eq!(
        refusal_code(&world, &create_request(worker_cluster("new", 1))),
        Code::Capacity
    );
}

#[test]
fn palette_gateway_reserves_its_name_and_rejects_clusters_while_deleting() {
    let mut world = World::new(NOW);
    add_free_machines(&mut world, 1, 16);
    let mut says = |word: &str, request: &Request| {
        let seen = literal!(PcgObs {
            state: Some(word.into()),
            healthy: true,
            size: 1,
            version: None,
        });
        world.observed.pcgs.insert("g9".into(), seen);
        lifecycle_core::admit(request, &world).err().map(|r| r.code)
    };
    let named = create_request(worker_cluster("g9", 1));
    assert_eq!(says("running", &named), Some(Code::NameTaken));
    let behind = create_request(worker_cluster("new", 1).pcg("g9"));
    assert_eq!(says("running", &behind), None);
    for word in ["deleting", "Deleted"] {
        assert_eq!(says(word, &behind), Some(Code::PcgMissing), "{word}");
    }
}

#[test]
fn only_revision_or_version_changes_need_approval() {
    let pending = |change: &dyn Fn(&mut PoolSpec)| {
        let mut world = running_world();
        let spec = &mut world.desired.clusters[0];
        spec.repave = Repave::Pending;
        for pool in spec.control_plane.iter_mut().chain(&mut spec.workers) {
            pool.k8s_version = Some(Version::new(1, 33, 0));
            pool.approved_revision = Some(pool.revision.clone());
            pool.approved_k8s_version = pool.k8s_version;
            change(pool);
        }
        let approve = Request::ApproveRepave { id: "c1".into() };
        lifecycle_core::admit(&approve, &world)
            .err()
            .map(|r| r.code)
    };
    assert_eq!(pending(&|_| {}), Some(Code::RepaveNotApproved));
    assert_eq!(pending(&|p| p.revision = "r2".into()), None);
    let newer = |p: &mut PoolSpec| p.k8s_version = Some(Version::new(1, 34, 0));
    assert_eq!(pending(&newer), None);
}

fn gateway_upgrade_request(version: Option<Version>) -> Request {
    Request::UpgradePcg {
        id: "g1".into(),
        revision: "r2".into(),
        k8s_version: version,
    }
}

#[test]
fn a_degraded_gateway_may_be_upgraded_as_long_as_etcd_has_its_majority() {
    let mut world = World::new(NOW);
    add_running_gateway(&mut world, 1);
    add_free_machines(&mut world, 3, 16);
    let n = node_mut(&mut world, "gw-1");
    (n.ready, n.ready_since_ms) = (Tri::False, Some(NOW - 10_000));
    expect_admission(&world, &gateway_upgrade_request(None));
    let resize = Request::ResizePcg {
        id: "g1".into(),
        size: 3,
    };
    assert_eq!(refusal_code(&world, &resize), Code::PcgUnhealthy);
    world.observed.etcd.get_mut("g1").unwrap().reachable = false;
    assert_eq!(
        refusal_code(&world, &gateway_upgrade_request(None)),
        Code::PcgUnhealthy
    );
}

#[test]
fn palette_gateway_upgrades_only_while_reported_healthy() {
    let mut world = World::new(NOW);
    add_free_machines(&mut world, 3, 16);
    world.desired.pcgs.push(literal!(PcgSpec {
        managed_by: ManagedBy::Palette,
        ..PcgSpec::new("g1", PoolSpec::control_plane("gw", 1)).requested_ms(NOW - 9000)
    }));
    for healthy in [true, false] {
        let seen = literal!(PcgObs {
            state: Some("running".into()),
            healthy,
            size: 1,
            version: None,
        });
        world.observed.pcgs.insert("g1".into(), seen);
        if healthy {
            expect_admission(&world, &gateway_upgrade_request(None));
        } else {
            assert_eq!(
                refusal_code(&world, &gateway_upgrade_request(None)),
                Code::PcgUnhealthy
            );
        }
    }
}

#[test]
fn gateway_upgrade_without_a_version_keeps_the_current_version() {
    let mut world = World::new(NOW);
    add_running_gateway(&mut world, 1);
    add_free_machines(&mut world, 3, 16);
    let version = Version::new(1, 33, 0);
    world.desired.pcgs[0].pool.k8s_version = Some(version);
    let kept = |request: &Request| {
        let desired = expect_admission(&world, request).desired;
        desired.pcgs[0].pool.k8s_version
    };
    assert_eq!(kept(&gateway_upgrade_request(None)), Some(version));
    let next = Some(Version::new(1, 34, 0));
    assert_eq!(kept(&gateway_upgrade_request(next)), next);
}

#[test]
fn replacement_in_progress_needs_no_spare() {
    let labelled = |world: &World| {
        let spec = changed_spec(world, |c| {
            c.workers[0].labels.insert("a".into(), "b".into());
        });
        warning_codes(&expect_admission(world, &update_request(spec)))
    };
    // Two workers are outdated.
    let mut world = without_spare(updating_world());
    assert_eq!(labelled(&world), [Code::NoSpare]);
    // The first worker's replacement is being created.
    add_joined_node(&mut world, "c1", "w", 3);
    machine_mut(&mut world, "m-c1-w-3").status = MachineStatus::Deploying;
    let n = node_mut(&mut world, "w-3");
    (n.revision, n.created_ms) = (Some("r2".into()), NOW - 1000);
    (n.joined_ms, n.ready) = (None, Tri::Unknown);
    assert_eq!(labelled(&world), []);
    // The replacement exists, the first worker is draining, and the second is up to date.
    let mut world = without_spare(updating_world());
    node_mut(&mut world, "w-2").revision = Some("r2".into());
    assert_eq!(labelled(&world), [Code::NoSpare]);
    let drain = &mut node_mut(&mut world, "w-1").drain;
    drain.by = lifecycle_core::DrainBy::Engine;
    drain.started_ms = Some(NOW - 1000);
    assert_eq!(labelled(&world), []);
}

#[test]
fn node_in_a_removed_zone_needs_a_spare() {
    let mut world = without_spare(running_world());
    // The zone has a machine, but that machine is not free.
    let mut other = lifecycle_core::Machine::ready("x1", "z2", 16, 32_768, 500);
    other.locked = true;
    world.observed.machines.push(other);
    let to = |world: &World, azs: &[&str]| {
        let azs = azs.iter().map(|z| (*z).to_owned()).collect::<Vec<_>>();
        let spec = changed_spec(world, |c| c.workers[0].azs = azs);
        warning_codes(&expect_admission(world, &update_request(spec)))
    };
    assert_eq!(to(&world, &["z1", "z2"]), []);
    assert_eq!(to(&world, &["z2"]), [Code::NoSpare]);
    // Palette may report a node's zone without reporting its machine.
    world.desired.clusters[0].managed_by = ManagedBy::Palette;
    let seen = world.observed.clusters.get_mut("c1").unwrap();
    seen.state = Some("Running".into());
    for n in &mut world.observed.nodes {
        n.system_id = None;
    }
    assert_eq!(to(&world, &["z1", "z2"]), []);
}

#[test]
fn pending_cluster_accepts_any_change_without_free_machines() {
    let world = pending_world();
    let etcd = changed_spec(&world, |c| c.etcd = Etcd::External);
    expect_admission(&world, &update_request(etcd));
    let pods = changed_spec(&world, |c| {
        c.network.pod_cidr = "10.244.0.0/16".parse().ok();
    });
    expect_admission(&world, &update_request(pods));
    let larger = changed_spec(&world, |c| c.workers[0].size = 50);
    expect_admission(&world, &update_request(larger));
}

#[test]
fn unknown_etcd_member_health_blocks_control_plane_scale_down() {
    let mut world = running_world();
    let spec = changed_spec(&world, |c| c.control_plane.as_mut().unwrap().size = 1);
    expect_admission(&world, &update_request(spec.clone()));
    let view = world.observed.etcd.get_mut("c1").unwrap();
    view.members[0].healthy = Tri::Unknown;
    assert_eq!(
        refusal_code(&world, &update_request(spec)),
        Code::CpMultiStepLoss
    );
}

#[test]
fn scale_up_needs_capacity_only_for_added_nodes() {
    // One of two workers is lost. The request scales the pool to three, and one machine is free.
    let mut world = without_spare(running_world());
    add_free_machines(&mut world, 1, 16);
    world.observed.nodes.retain(|n| n.id != "w-1");
    world
        .observed
        .machines
        .retain(|m| m.system_id != "m-c1-w-1");
    let to = |size: u32| changed_spec(&world, |c| c.workers[0].size = size);
    expect_admission(&world, &update_request(to(3)));
    assert_eq!(refusal_code(&world, &update_request(to(4))), Code::Capacity);
}

#[test]
fn version_can_be_reverted_until_a_node_joins_with_it() {
    let version = |minor| Some(Version::new(1, minor, 0));
    let mut world = running_world();
    let cp = world.desired.clusters[0].control_plane.as_mut().unwrap();
    (cp.k8s_version, cp.revision) = (version(34), "r2".into());
    for n in &mut world.observed.nodes {
        n.k8s_version = version(33);
    }
    add_joined_node(&mut world, "c1", "cp", 4);
    machine_mut(&mut world, "m-c1-cp-4").status = MachineStatus::Deploying;
    let n = node_mut(&mut world, "cp-4");
    (n.k8s_version, n.created_ms) = (version(34), NOW - 1000);
    (n.joined_ms, n.ready) = (None, Tri::Unknown);
    let back = changed_spec(&world, |c| {
        let cp = c.control_plane.as_mut().unwrap();
        (cp.k8s_version, cp.revision) = (version(33), "r1".into());
    });
    expect_admission(&world, &update_request(back.clone()));
    node_mut(&mut world, "cp-4").joined_ms = Some(NOW - 1000);
    assert_eq!(refusal_code(&world, &update_request(back)), Code::Downgrade);
}

#[test]
fn caller_time_is_used_after_a_clock_jump() {
    // The last call was three days ago; the deletion began a day ago, and MAAS agrees on the time.
    const DAY_MS: i64 = 86_400_000;
    let mut world = deleting_world();
    world.memory.clock_hwm_ms = Some(NOW - 3 * DAY_MS);
    let seen = world.observed.clusters.get_mut("c1").unwrap();
    seen.deletion_started_ms = Some(NOW - DAY_MS);
    let force = Request::ForceDelete {
        id: "c1".into(),
        actor_role: lifecycle_core::Role::TenantAdmin,
        reason: "gone".into(),
    };
    expect_admission(&world, &force);
    world.observed.as_of_ms = NOW - 2 * DAY_MS;
    assert_eq!(refusal_code(&world, &force), Code::ForceTooEarly);
}

#[test]
fn the_endpoint_address_of_a_deleted_cluster_is_free_again() {
    let mut world = running_world();
    let address = "10.10.0.9".parse().ok();
    world.desired.clusters[0].network.vip = address;
    let mut new = worker_cluster("new", 1);
    new.network.vip = address;
    assert_eq!(
        refusal_code(&world, &create_request(new.clone())),
        Code::Invalid
    );
    let id = world.desired.clusters[0].id.clone();
    let obs = world.observed.clusters.get_mut(&id).unwrap();
    obs.state = Some("deleted".into());
    // The deleted cluster's nodes need no addresses either.
    world.desired.clusters[0].network.subnet = Some("s1".into());
    new.network.subnet = Some("s1".into());
    world.observed.nodes.clear();
    world.observed.machines.retain(|m| m.owner.is_none());
    add_subnet(&mut world, 3);
    lifecycle_core::admit(&create_request(new), &world).unwrap();
}
