//! The boundaries of the request checks.
use lifecycle_core::{
    ClusterSpec, Code, Constraint, Exclusion, ForceDelete, Machine, MachineSet, MachineStatus,
    OnNoSpare, PcgSpec, PoolSpec, Repave, Request, Role, Subnet, Version, World, admit,
    check_capacity, decide,
};

use super::expect::{HOUR_MS, cluster_world, with, workers};
use super::{control_plane_world, start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{add_gateway, add_unjoined_node, mark_not_ready};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

/// Returns the codes of the warnings, or that of the refusal.
fn verdict(world: &World, request: &Request) -> Result<Vec<Code>, Code> {
    let admission = admit(request, world).map_err(|refusal| refusal.code)?;
    Ok(admission
        .warnings
        .iter()
        .map(|warning| warning.code)
        .collect())
}

fn update(world: &World, edit: impl FnOnce(&mut World)) -> Request {
    Request::update(with(world, edit).desired.clusters.remove(0))
}

fn begin_maintenance(world: &World, machines: &[&str]) -> Result<Vec<Code>, Code> {
    let tagged = with(world, |world| {
        machines
            .iter()
            .for_each(|id| machine_mut(world, id).tags = vec!["rack".into()]);
    });
    verdict(
        &tagged,
        &Request::BeginMaintenance {
            machines: MachineSet::Tag("rack".into()),
        },
    )
}

#[test]
fn maintenance_is_refused_for_the_last_worker_and_warns_below_the_minimum() {
    let world = with(&worker_world(3, 0), |world| {
        workers(world).strategy = CONTRACT;
    });
    assert_eq!(begin_maintenance(&world, &["c-w-1"]), Ok(vec![]));
    assert_eq!(
        begin_maintenance(&world, &["c-w-1", "c-w-2"]),
        Ok(vec![Code::BelowFloor])
    );
    assert_eq!(
        begin_maintenance(&world, &["c-w-1", "c-w-2", "c-w-3"]),
        Err(Code::Capacity)
    );
}

#[test]
fn maintenance_of_a_node_that_is_down_costs_nothing() {
    let worker = with(&worker_world(1, 0), |world| {
        mark_not_ready(world, "c", "w-1", 10);
    });
    assert_eq!(begin_maintenance(&worker, &["c-w-1"]), Ok(vec![]));

    let member = with(&control_plane_world(1, 0), |world| {
        mark_not_ready(world, "c", "cp-1", 10);
    });
    assert_eq!(begin_maintenance(&member, &["c-cp-1"]), Ok(vec![]));
}

#[test]
fn maintenance_keeps_the_quorum_of_etcd() {
    let world = control_plane_world(3, 0);
    assert_eq!(
        begin_maintenance(&world, &["c-cp-1"]),
        Ok(vec![Code::BelowFloor])
    );
    assert_eq!(
        begin_maintenance(&world, &["c-cp-1", "c-cp-2"]),
        Err(Code::QuorumLost)
    );
    assert_eq!(
        begin_maintenance(
            &with(&world, |world| world.observed.etcd.clear()),
            &["c-cp-1"]
        ),
        Err(Code::StaleInput)
    );
}

#[test]
fn end_of_a_maintenance_leaves_the_others() {
    let [one, other] = ["one", "other"].map(|tag| MachineSet::Tag(tag.into()));
    let world = with(&worker_world(1, 0), |world| {
        world.desired.maintenance = vec![one.clone(), other.clone()];
    });
    assert_eq!(
        admit(&Request::EndMaintenance { machines: one }, &world)
            .unwrap()
            .desired
            .maintenance,
        [other]
    );
}

#[test]
fn capacity_check_spreads_a_pool_over_its_zones_as_the_allocator_does() {
    // The pool `w` has a node in z1 and takes its next three machines from z2, z1 and z2.
    let world = with(&worker_world(1, 3), |world| {
        world
            .observed
            .machines
            .extend(["g1", "g2", "g3"].map(|id| Machine::ready(id, "z2", 16, 65_536, 500)));
        workers(world).size = 4;
    });
    let spare_in = |zone| {
        check_capacity(
            &ClusterSpec::new("new").worker(PoolSpec::worker("n", 0).azs([zone])),
            &world,
        )
        .pools
        .remove(0)
    };
    assert_eq!((spare_in("z1").spare, spare_in("z2").spare), (2, 1));
    assert_eq!(spare_in("z1").zones, [("z1".to_owned(), 3)].into());
}

#[test]
fn capacity_check_serves_a_missing_control_plane_node_before_workers() {
    // Only f1 fits the control plane. If the workers took it, f2 would stay free.
    let world = with(&cluster_world(1, &[("w", 1)], 2), |world| {
        machine_mut(world, "f1").tags = vec!["ssd".into()];
        let control_plane = pool_mut(world, "c", "cp");
        (control_plane.size, control_plane.tags) = (3, vec!["ssd".into()]);
        workers(world).size = 2;
    });
    assert!(
        !check_capacity(
            &ClusterSpec::new("new").worker(PoolSpec::worker("n", 1)),
            &world
        )
        .enough
    );
}

#[test]
fn capacity_check_keeps_a_spare_only_for_a_control_plane_that_expands_first() {
    for (strategy, is_enough) in [(EXPAND, false), (CONTRACT, true)] {
        let world = with(&control_plane_world(3, 1), |world| {
            start_rollout(world, "cp", strategy);
        });
        assert_eq!(
            check_capacity(
                &ClusterSpec::new("new").worker(PoolSpec::worker("n", 1)),
                &world
            )
            .enough,
            is_enough
        );
    }
}

#[test]
fn capacity_check_tells_an_exclusion_from_a_quarantine() {
    for (until_ms, constraint) in [(T0 + 1, Constraint::Excluded), (T0, Constraint::Quarantine)] {
        let world = with(&world_with_spares(1), |world| {
            machine_mut(world, "f1").excluded = Some(Exclusion::new("noisy", until_ms));
            world
                .memory
                .machines
                .entry("f1".into())
                .or_default()
                .quarantined_until_ms = Some(T0 + HOUR_MS);
        });
        let report = check_capacity(
            &ClusterSpec::new("new").worker(PoolSpec::worker("n", 1)),
            &world,
        );
        assert_eq!(report.pools[0].excluded, [(constraint, 1)].into());
    }
}

#[test]
fn refusal_tells_a_cluster_from_a_gateway() {
    let world = with(&worker_world(1, 1), |world| add_gateway(world, "g", 1));
    let refusal = |request| admit(&request, &world).unwrap_err();
    let behind = |gateway| {
        Request::create(
            ClusterSpec::new("new")
                .worker(PoolSpec::worker("n", 1))
                .pcg(gateway),
        )
    };
    assert!(
        refusal(behind("c"))
            .message
            .contains("is a cluster, not a gateway")
    );
    assert!(
        refusal(behind("unknown"))
            .message
            .contains("does not exist")
    );
    assert!(
        refusal(Request::update(ClusterSpec::new("g")))
            .hint
            .contains("`upgrade_pcg`")
    );
    assert!(
        refusal(Request::resize_pcg("c", 3))
            .hint
            .contains("`update`")
    );
}

#[test]
fn gateway_deletion_warns_only_of_the_orphans_behind_that_gateway() {
    let world = with(&worker_world(1, 0), |world| {
        add_gateway(world, "g", 1);
        add_gateway(world, "other", 1);
        world.desired.clusters[0].pcg_id = Some("g".into());
        let record = world.observed.clusters.get_mut("c").unwrap();
        (record.state, record.orphans) = (Some("deleted".into()), vec!["c-w-1".into()]);
    });
    assert_eq!(
        verdict(&world, &Request::delete_pcg("g")),
        Ok(vec![Code::Orphans])
    );
    assert_eq!(verdict(&world, &Request::delete_pcg("other")), Ok(vec![]));
}

#[test]
fn scale_up_can_be_reverted_until_a_new_node_joins() {
    let gateway = with(&world_with_spares(1), |world| {
        add_gateway(world, "g", 1);
        world.desired.pcgs[0].pool.size = 3;
        add_unjoined_node(world, "g", "cp", "cp-2", "f1", MachineStatus::Deploying);
    });
    assert_eq!(verdict(&gateway, &Request::resize_pcg("g", 1)), Ok(vec![]));

    let cluster = with(&control_plane_world(1, 1), |world| {
        pool_mut(world, "c", "cp").size = 3;
        add_unjoined_node(world, "c", "cp", "cp-2", "f1", MachineStatus::Deploying);
    });
    assert!(
        verdict(
            &cluster,
            &update(&cluster, |world| pool_mut(world, "c", "cp").size = 1)
        )
        .is_ok()
    );
}

#[test]
fn gateway_whose_upgrade_has_no_machine_accepts_another_upgrade() {
    let upgrading = |cpu| {
        with(&world_with_spares(1), |world| {
            add_gateway(world, "g", 1);
            world.desired.pcgs[0].pool.revision = "r2".into();
            machine_mut(world, "f1").cpu = cpu;
        })
    };
    let request = Request::UpgradePcg {
        id: "g".into(),
        revision: "r3".into(),
        k8s_version: None,
    };
    assert_eq!(verdict(&upgrading(16), &request), Err(Code::PcgResizeBusy));
    assert_eq!(verdict(&upgrading(0), &request), Ok(vec![Code::NoSpare]));
}

#[test]
fn unchanged_minimum_replaces_no_node_whose_machine_has_shrunk() {
    let world = with(&worker_world(2, 0), |world| {
        workers(world).on_no_spare = OnNoSpare::Refuse;
    });
    assert_eq!(
        verdict(&world, &update(&world, |world| workers(world).min_cpu = 2)),
        Ok(vec![])
    );

    let shrunk = with(&world, |world| machine_mut(world, "c-w-1").cpu = 0);
    assert_eq!(
        verdict(
            &shrunk,
            &update(&shrunk, |world| workers(world).max_parallel = 2)
        ),
        Ok(vec![])
    );
}

#[test]
fn control_plane_cannot_be_added_later() {
    let world = worker_world(1, 1);
    let request = update(&world, |world| {
        world.desired.clusters[0].control_plane = Some(PoolSpec::control_plane("cp", 1));
    });
    assert_eq!(verdict(&world, &request), Err(Code::Unsupported));
}

fn versioned(is_palette: bool) -> World {
    let mut spec = ClusterSpec::new("c")
        .control_plane(PoolSpec::control_plane("cp", 1).k8s_version(Version::new(1, 30, 0)));
    if is_palette {
        spec = spec.managed_by_palette();
    }
    with(&world_with_spares(1), |world| {
        add_running_cluster(world, spec);
    })
}

fn upgrade(world: &World, minor: u32, revision: &str) -> Result<Vec<Code>, Code> {
    let request = update(world, |world| {
        let pool = pool_mut(world, "c", "cp");
        (pool.k8s_version, pool.revision) = (Some(Version::new(1, minor, 0)), revision.into());
    });
    let mut codes = verdict(world, &request)?;
    codes.retain(|code| *code == Code::SameRevision);
    Ok(codes)
}

#[test]
fn new_version_without_a_new_revision_gives_a_warning() {
    assert_eq!(
        upgrade(&versioned(false), 31, "r1"),
        Ok(vec![Code::SameRevision])
    );
    assert_eq!(upgrade(&versioned(false), 31, "r2"), Ok(vec![]));
}

#[test]
fn minor_version_may_be_skipped_only_before_anything_is_installed() {
    let new = |is_palette| {
        with(&versioned(is_palette), |world| {
            world.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
        })
    };
    let unreported =
        |world: &World| with(world, |world| world.observed.nodes[0].k8s_version = None);
    assert_eq!(upgrade(&unreported(&new(false)), 32, "r2"), Ok(vec![]));
    for world in [
        new(false),
        unreported(&new(true)),
        unreported(&versioned(false)),
    ] {
        assert_eq!(upgrade(&world, 32, "r2"), Err(Code::VersionSkip));
    }
}

#[test]
fn default_spec_does_not_approve_the_change_that_was_rejected() {
    let reverted = with(&cluster_world(0, &[("b", 1), ("w", 1)], 1), |world| {
        world.desired.clusters[0].repave = Repave::Reverted;
        pool_mut(world, "c", "b").approved_revision = Some("r1".into());
        (workers(world).revision, workers(world).approved_revision) =
            ("r2".into(), Some("r1".into()));
    });
    let stored = |revision| {
        let spec = ClusterSpec::new("c")
            .worker(PoolSpec::worker("b", 1))
            .worker(PoolSpec::worker("w", 1).revision(revision));
        let spec = admit(&Request::update(spec), &reverted)
            .unwrap()
            .desired
            .clusters
            .remove(0);
        (spec.repave, spec.workers[1].approved_revision.is_some())
    };
    assert_eq!(stored("r2"), (Repave::Reverted, true));
    assert_eq!(stored("r3"), (Repave::Approved, false));
}

#[test]
fn rollout_waits_for_the_address_of_its_extra_node() {
    let with_addresses = |free_ips| {
        with(&worker_world(2, 1), |world| {
            let cidr = "10.10.0.0/24".parse().unwrap();
            world
                .observed
                .subnets
                .push(Subnet::new("s", cidr, free_ips));
            workers(world).subnet = Some("s".into());
        })
    };
    for (free_ips, waits) in [(0, true), (1, false)] {
        let world = with_addresses(free_ips);
        let codes = verdict(
            &world,
            &update(&world, |world| start_rollout(world, "w", EXPAND)),
        )
        .unwrap();
        assert_eq!(codes.contains(&Code::NoSpare), waits, "{codes:?}");
    }

    let started = with(&with_addresses(0), |world| {
        start_rollout(world, "w", EXPAND);
    });
    assert!(
        decide(&started)
            .to_string()
            .contains("action required: free an IP address")
    );
}

/// Sets every field that only another request may set.
fn forge_requests(spec: &mut ClusterSpec) {
    spec.requested_ms = 1;
    (
        spec.resumed_ms,
        spec.delete_requested_ms,
        spec.abort_requested_ms,
    ) = (Some(1), Some(1), Some(1));
    spec.force_delete = Some(ForceDelete::new(1, Role::TenantAdmin, String::new()));
    spec.confirmed_off.insert("w-1".into());
    spec.reuses_name = true;
}

#[test]
fn new_spec_cannot_forge_other_requests() {
    let world = with(&worker_world(1, 1), |world| {
        world.desired.clusters[0].paused = true;
    });
    let desired = |request| admit(&request, &world).unwrap().desired;
    let forged = update(&world, |world| {
        forge_requests(&mut world.desired.clusters[0]);
        world.desired.clusters[0].paused = false;
    });
    assert_eq!(desired(forged), world.desired);

    let plain = ClusterSpec::new("new").worker(PoolSpec::worker("n", 1));
    let mut forged = plain.clone();
    forge_requests(&mut forged);
    assert_eq!(
        desired(Request::create(forged)).clusters[1],
        plain.requested_ms(T0)
    );

    let plain = PcgSpec::new("g", PoolSpec::control_plane("cp", 1));
    let forged = literal!(PcgSpec {
        delete_requested_ms: Some(1),
        reuses_name: true,
        ..plain.clone()
    });
    assert_eq!(
        desired(Request::create_pcg(forged)).pcgs,
        [plain.requested_ms(T0)]
    );
}
