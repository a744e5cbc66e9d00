//! Admission edge cases: which resources count as used or needed, and which fields a user may set.

use lifecycle_core::{
    Action, ClusterSpec, Code, Constraint, Etcd, MachineStatus, ManagedBy, PcgObs, PcgSpec,
    PendingAction, PoolSpec, Repave, Request, Tri, Verb, Version, World, check_capacity,
};

use super::world::*;
use super::{accepted, code, create, update, warned};

fn workers(id: &str, size: u32) -> ClusterSpec {
    ClusterSpec::new(id).worker(PoolSpec::worker("w", size))
}

fn machine<'w>(world: &'w mut World, id: &str) -> &'w mut lifecycle_core::Machine {
    let mut all = world.observed.machines.iter_mut();
    all.find(|m| m.system_id == id).unwrap()
}

fn observed<'w>(world: &'w mut World, id: &str) -> &'w mut lifecycle_core::Node {
    let mut all = world.observed.nodes.iter_mut();
    all.find(|n| n.id == id).unwrap()
}

/// Adds a pending allocation of f1 for a third worker.
fn allocating(world: &mut World) {
    let verb = Verb::Allocate {
        node: "w-3".into(),
        system_id: "f1".into(),
        zone: "z1".into(),
    };
    world.observed.pending.push(PendingAction {
        action: Action::new("c1", "w", "w-3", verb),
        issued_ms: NOW - 1000,
    });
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
        let mut world = running();
        world.desired.clusters[0].network.subnet = Some("s1".into());
        subnet(&mut world, free_ips);
        change(&mut world);
        let mut new = workers("new", 1);
        new.network.subnet = Some("s1".into());
        lifecycle_core::admit(&create(new), &world)
            .err()
            .map(|r| r.code)
    };
    assert_eq!(judged(1, &|_| {}), None);
    assert_eq!(judged(0, &|_| {}), Some(Code::IpShort));
    // A planned node needs the only free address.
    let planned = |world: &mut World| {
        world.desired.clusters[0].workers[0].size = 3;
        allocating(world);
    };
    assert_eq!(judged(1, &planned), Some(Code::IpShort));
    // A machine that is being released keeps its address only if the policy says so.
    let returning = |held: bool| {
        move |world: &mut World| {
            node(world, "c1", "w", 3);
            machine(world, "m-c1-w-3").status = MachineStatus::Releasing;
            world.policy.lease_held_while_returning = held;
        }
    };
    assert_eq!(judged(0, &returning(false)), Some(Code::IpShort));
    assert_eq!(judged(0, &returning(true)), None);
}

#[test]
fn a_machine_that_is_being_allocated_is_in_use() {
    let mut world = running();
    let excluded = |world: &World| {
        let report = check_capacity(&workers("new", 1), world);
        report.pools[0].excluded.get(&Constraint::Owner).copied()
    };
    assert_eq!(excluded(&world), None);
    allocating(&mut world);
    assert_eq!(excluded(&world), Some(1));
}

#[test]
fn spares_exclude_machines_needed_by_any_pool() {
    let mut world = World::new(NOW);
    free(&mut world, 3, 16);
    let spec = workers("new", 1).control_plane(PoolSpec::control_plane("cp", 1));
    let report = check_capacity(&spec, &world);
    let spare: Vec<u32> = report.pools.iter().map(|p| p.spare).collect();
    assert_eq!(spare, [1, 1]);
}

#[test]
fn provisioning_cluster_has_priority_over_a_new_cluster() {
    // c1 lacks two control-plane nodes and two workers.
    let mut world = provisioning();
    free(&mut world, 1, 16);
    assert_eq!(code(&world, &create(workers("new", 1))), Code::Capacity);
    free(&mut world, 1, 16);
    accepted(&world, &create(workers("new", 1)));
}

#[test]
fn queued_cluster_reserves_all_matching_machines() {
    // The queued cluster waits for a machine in resource pool gpu, and needs one of the three other machines.
    let mut world = World::new(NOW);
    free(&mut world, 3, 16);
    let mut first = workers("first", 1).control_plane(PoolSpec::control_plane("cp", 1));
    first.workers[0].resource_pool = "gpu".into();
    world.desired.clusters.push(first.requested_ms(NOW - 1000));
    assert_eq!(code(&world, &create(workers("new", 1))), Code::Capacity);
}

#[test]
fn palette_gateway_reserves_its_name_and_rejects_clusters_while_deleting() {
    let mut world = World::new(NOW);
    free(&mut world, 1, 16);
    let mut says = |word: &str, request: &Request| {
        let seen = PcgObs {
            state: Some(word.into()),
            healthy: true,
            size: 1,
            version: None,
        };
        world.observed.pcgs.insert("g9".into(), seen);
        lifecycle_core::admit(request, &world).err().map(|r| r.code)
    };
    let named = create(workers("g9", 1));
    assert_eq!(says("running", &named), Some(Code::NameTaken));
    let behind = create(workers("new", 1).pcg("g9"));
    assert_eq!(says("running", &behind), None);
    for word in ["deleting", "Deleted"] {
        assert_eq!(says(word, &behind), Some(Code::PcgMissing), "{word}");
    }
}

#[test]
fn only_revision_or_version_changes_need_approval() {
    let pending = |change: &dyn Fn(&mut PoolSpec)| {
        let mut world = running();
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

fn upgrade(version: Option<Version>) -> Request {
    Request::UpgradePcg {
        id: "g1".into(),
        revision: "r2".into(),
        k8s_version: version,
    }
}

#[test]
fn a_degraded_gateway_may_be_upgraded_as_long_as_etcd_has_its_majority() {
    let mut world = World::new(NOW);
    gateway(&mut world, 1);
    free(&mut world, 3, 16);
    let n = observed(&mut world, "gw-1");
    (n.ready, n.ready_since_ms) = (Tri::False, Some(NOW - 10_000));
    accepted(&world, &upgrade(None));
    let resize = Request::ResizePcg {
        id: "g1".into(),
        size: 3,
    };
    assert_eq!(code(&world, &resize), Code::PcgUnhealthy);
    world.observed.etcd.get_mut("g1").unwrap().reachable = false;
    assert_eq!(code(&world, &upgrade(None)), Code::PcgUnhealthy);
}

#[test]
fn palette_gateway_upgrades_only_while_reported_healthy() {
    let mut world = World::new(NOW);
    free(&mut world, 3, 16);
    world.desired.pcgs.push(PcgSpec {
        managed_by: ManagedBy::Palette,
        ..PcgSpec::new("g1", PoolSpec::control_plane("gw", 1)).requested_ms(NOW - 9000)
    });
    for healthy in [true, false] {
        let seen = PcgObs {
            state: Some("running".into()),
            healthy,
            size: 1,
            version: None,
        };
        world.observed.pcgs.insert("g1".into(), seen);
        if healthy {
            accepted(&world, &upgrade(None));
        } else {
            assert_eq!(code(&world, &upgrade(None)), Code::PcgUnhealthy);
        }
    }
}

#[test]
fn gateway_upgrade_without_a_version_keeps_the_current_version() {
    let mut world = World::new(NOW);
    gateway(&mut world, 1);
    free(&mut world, 3, 16);
    let version = Version::new(1, 33, 0);
    world.desired.pcgs[0].pool.k8s_version = Some(version);
    let kept = |request: &Request| {
        let desired = accepted(&world, request).desired;
        desired.pcgs[0].pool.k8s_version
    };
    assert_eq!(kept(&upgrade(None)), Some(version));
    let next = Some(Version::new(1, 34, 0));
    assert_eq!(kept(&upgrade(next)), next);
}

#[test]
fn replacement_in_progress_needs_no_spare() {
    let labelled = |world: &World| {
        let spec = changed(world, |c| {
            c.workers[0].labels.insert("a".into(), "b".into());
        });
        warned(&accepted(world, &update(spec)))
    };
    // Two workers are outdated.
    let mut world = without_spare(updating());
    assert_eq!(labelled(&world), [Code::NoSpare]);
    // The first worker's replacement is being created.
    node(&mut world, "c1", "w", 3);
    machine(&mut world, "m-c1-w-3").status = MachineStatus::Deploying;
    let n = observed(&mut world, "w-3");
    (n.revision, n.created_ms) = (Some("r2".into()), NOW - 1000);
    (n.joined_ms, n.ready) = (None, Tri::Unknown);
    assert_eq!(labelled(&world), []);
    // The replacement exists, the first worker is draining, and the second is up to date.
    let mut world = without_spare(updating());
    observed(&mut world, "w-2").revision = Some("r2".into());
    assert_eq!(labelled(&world), [Code::NoSpare]);
    let drain = &mut observed(&mut world, "w-1").drain;
    drain.by = lifecycle_core::DrainBy::Engine;
    drain.started_ms = Some(NOW - 1000);
    assert_eq!(labelled(&world), []);
}

#[test]
fn node_in_a_removed_zone_needs_a_spare() {
    let mut world = without_spare(running());
    // The zone has a machine, but that machine is not free.
    let mut other = lifecycle_core::Machine::ready("x1", "z2", 16, 32_768, 500);
    other.locked = true;
    world.observed.machines.push(other);
    let to = |world: &World, azs: &[&str]| {
        let azs = azs.iter().map(|z| (*z).to_owned()).collect::<Vec<_>>();
        let spec = changed(world, |c| c.workers[0].azs = azs);
        warned(&accepted(world, &update(spec)))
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
    let world = pending();
    let etcd = changed(&world, |c| c.etcd = Etcd::External);
    accepted(&world, &update(etcd));
    let pods = changed(&world, |c| {
        c.network.pod_cidr = "10.244.0.0/16".parse().ok();
    });
    accepted(&world, &update(pods));
    let larger = changed(&world, |c| c.workers[0].size = 50);
    accepted(&world, &update(larger));
}

#[test]
fn unknown_etcd_member_health_blocks_control_plane_scale_down() {
    let mut world = running();
    let spec = changed(&world, |c| c.control_plane.as_mut().unwrap().size = 1);
    accepted(&world, &update(spec.clone()));
    let view = world.observed.etcd.get_mut("c1").unwrap();
    view.members[0].healthy = Tri::Unknown;
    assert_eq!(code(&world, &update(spec)), Code::CpMultiStepLoss);
}

#[test]
fn scale_up_needs_capacity_only_for_added_nodes() {
    // One of two workers is lost. The request scales the pool to three, and one machine is free.
    let mut world = without_spare(running());
    free(&mut world, 1, 16);
    world.observed.nodes.retain(|n| n.id != "w-1");
    world
        .observed
        .machines
        .retain(|m| m.system_id != "m-c1-w-1");
    let to = |size: u32| changed(&world, |c| c.workers[0].size = size);
    accepted(&world, &update(to(3)));
    assert_eq!(code(&world, &update(to(4))), Code::Capacity);
}

#[test]
fn version_can_be_reverted_until_a_node_joins_with_it() {
    let version = |minor| Some(Version::new(1, minor, 0));
    let mut world = running();
    let cp = world.desired.clusters[0].control_plane.as_mut().unwrap();
    (cp.k8s_version, cp.revision) = (version(34), "r2".into());
    for n in &mut world.observed.nodes {
        n.k8s_version = version(33);
    }
    node(&mut world, "c1", "cp", 4);
    machine(&mut world, "m-c1-cp-4").status = MachineStatus::Deploying;
    let n = observed(&mut world, "cp-4");
    (n.k8s_version, n.created_ms) = (version(34), NOW - 1000);
    (n.joined_ms, n.ready) = (None, Tri::Unknown);
    let back = changed(&world, |c| {
        let cp = c.control_plane.as_mut().unwrap();
        (cp.k8s_version, cp.revision) = (version(33), "r1".into());
    });
    accepted(&world, &update(back.clone()));
    observed(&mut world, "cp-4").joined_ms = Some(NOW - 1000);
    assert_eq!(code(&world, &update(back)), Code::Downgrade);
}

#[test]
fn caller_time_is_used_after_a_clock_jump() {
    // The last call was three days ago; the deletion began a day ago, and MAAS agrees on the time.
    const DAY: i64 = 86_400_000;
    let mut world = deleting();
    world.memory.clock_hwm_ms = Some(NOW - 3 * DAY);
    let seen = world.observed.clusters.get_mut("c1").unwrap();
    seen.deletion_started_ms = Some(NOW - DAY);
    let force = Request::ForceDelete {
        id: "c1".into(),
        actor_role: lifecycle_core::Role::TenantAdmin,
        reason: "gone".into(),
    };
    accepted(&world, &force);
    world.observed.as_of_ms = NOW - 2 * DAY;
    assert_eq!(code(&world, &force), Code::ForceTooEarly);
}

#[test]
fn the_endpoint_address_of_a_deleted_cluster_is_free_again() {
    let mut world = running();
    let address = "10.10.0.9".parse().ok();
    world.desired.clusters[0].network.vip = address;
    let mut new = workers("new", 1);
    new.network.vip = address;
    assert_eq!(code(&world, &create(new.clone())), Code::Invalid);
    let id = world.desired.clusters[0].id.clone();
    let obs = world.observed.clusters.get_mut(&id).unwrap();
    obs.state = Some("deleted".into());
    // The deleted cluster's nodes need no addresses either.
    world.desired.clusters[0].network.subnet = Some("s1".into());
    new.network.subnet = Some("s1".into());
    world.observed.nodes.clear();
    world.observed.machines.retain(|m| m.owner.is_none());
    subnet(&mut world, 3);
    lifecycle_core::admit(&create(new), &world).unwrap();
}
