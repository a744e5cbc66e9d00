//! Admission of requests for gateways, and for clusters that use a gateway.

use lifecycle_core::{
    ClusterObs, ClusterSpec, Code, Machine, MachineStatus, ManagedBy, NetSpec, OnNoSpare, PcgObs,
    PcgSpec, PoolSpec, Request, Role, Strategy, Tri, Version, World,
};

use super::world::*;
use super::{create_request, expect_admission, expect_refusal, refusal_code, warning_codes};

fn resize_request(size: u32) -> Request {
    Request::ResizePcg {
        id: "g1".into(),
        size,
    }
}

fn upgrade_request() -> Request {
    Request::UpgradePcg {
        id: "g1".into(),
        revision: "r2".into(),
        k8s_version: None,
    }
}

fn delete_request() -> Request {
    Request::DeletePcg { id: "g1".into() }
}

/// A running gateway and free machines, nothing else.
fn gateway_world(size: u32, machines: usize) -> World {
    let mut world = World::new(NOW);
    add_running_gateway(&mut world, size);
    add_free_machines(&mut world, machines, 16);
    world
}

fn upgrading_gateway_world(size: u32) -> World {
    let mut world = gateway_world(size, 3);
    world.desired.pcgs[0].pool.revision = "r2".into();
    world
}

#[test]
fn a_gateway_has_one_or_three_nodes_and_only_grows() {
    let world = gateway_world(3, 3);
    assert_eq!(
        expect_refusal(&world, &resize_request(1)).message,
        "a gateway cannot be scaled down"
    );
    assert_eq!(refusal_code(&world, &resize_request(1)), Code::PcgShrink);
    assert_eq!(refusal_code(&world, &resize_request(2)), Code::PcgSize);
    assert_eq!(
        expect_admission(&world, &resize_request(3)).desired,
        world.desired
    );
    let world = gateway_world(1, 3);
    assert_eq!(refusal_code(&world, &resize_request(5)), Code::PcgSize);
    assert_eq!(
        expect_admission(&world, &resize_request(3)).desired.pcgs[0]
            .pool
            .size,
        3
    );
}

#[test]
fn growing_a_gateway_needs_machines_and_addresses() {
    assert_eq!(
        refusal_code(&gateway_world(1, 1), &resize_request(3)),
        Code::Capacity
    );
    let with_addresses = |free_ips| {
        let mut world = gateway_world(1, 2);
        world.desired.pcgs[0].network = literal!(NetSpec {
            subnet: Some("s1".into()),
            ..NetSpec::default()
        });
        add_subnet(&mut world, free_ips);
        world
    };
    assert_eq!(
        refusal_code(&with_addresses(1), &resize_request(3)),
        Code::IpShort
    );
    assert_eq!(
        warning_codes(&expect_admission(&with_addresses(2), &resize_request(3))),
        [Code::IpHeadroom]
    );
    assert_eq!(
        warning_codes(&expect_admission(&with_addresses(4), &resize_request(3))),
        []
    );
}

#[test]
fn gateway_rejects_concurrent_changes() {
    let refusal = expect_refusal(&upgrading_gateway_world(1), &resize_request(3));
    assert_eq!(refusal.code, Code::PcgResizeBusy);
    assert_eq!(refusal.retry_after_ms, Some(1_280_000));
    let mut resizing = gateway_world(1, 3);
    resizing.desired.pcgs[0].pool.size = 3;
    let refusal = expect_refusal(&resizing, &upgrade_request());
    assert_eq!(
        (refusal.code, refusal.retry_after_ms),
        (Code::PcgResizeBusy, Some(2 * 1_280_000))
    );
    let mut installing = gateway_world(1, 3);
    installing
        .observed
        .clusters
        .get_mut("g1")
        .unwrap()
        .provisioned_ms = None;
    assert_eq!(
        refusal_code(&installing, &resize_request(3)),
        Code::UpdateWhileProvisioning
    );
}

#[test]
fn unhealthy_gateway_rejects_changes() {
    let mut world = gateway_world(3, 3);
    let members = &mut world.observed.etcd.get_mut("g1").unwrap().members;
    members[0].healthy = Tri::False;
    members[1].healthy = Tri::Unknown;
    assert_eq!(refusal_code(&world, &upgrade_request()), Code::PcgUnhealthy);
    let mut world = gateway_world(1, 3);
    world.observed.etcd.clear();
    assert_eq!(refusal_code(&world, &resize_request(3)), Code::PcgUnhealthy);
}

#[test]
fn a_single_gateway_needs_a_spare_to_be_upgraded() {
    expect_admission(&gateway_world(1, 1), &upgrade_request());
    let mut world = gateway_world(1, 0);
    assert_eq!(
        warning_codes(&expect_admission(&world, &upgrade_request())),
        [Code::NoSpare]
    );
    world.desired.pcgs[0].pool.on_no_spare = OnNoSpare::Refuse;
    assert_eq!(
        refusal_code(&world, &upgrade_request()),
        Code::NoSpareSingleNode
    );
    world.observed.nodes[0].k8s_version = Some(Version::new(1, 33, 0));
    let back = Request::UpgradePcg {
        id: "g1".into(),
        revision: "r0".into(),
        k8s_version: Some(Version::new(1, 32, 0)),
    };
    assert_eq!(refusal_code(&world, &back), Code::Downgrade);
    let same = Request::UpgradePcg {
        id: "g1".into(),
        revision: "r1".into(),
        k8s_version: None,
    };
    assert_eq!(expect_admission(&world, &same).desired, world.desired);
}

#[test]
fn gateway_in_use_cannot_be_deleted() {
    let mut world = deleting_world();
    add_running_gateway(&mut world, 1);
    world.desired.clusters[0].pcg_id = Some("g1".into());
    let mut gone = ClusterSpec::new("c0")
        .control_plane(PoolSpec::control_plane("cp", 1))
        .pcg("g1");
    gone.requested_ms = 1;
    world.desired.clusters.push(gone);
    world.observed.clusters.insert(
        "c0".into(),
        literal!(ClusterObs {
            state: Some("deleted".into()),
            ..ClusterObs::default()
        }),
    );
    let refusal = expect_refusal(&world, &delete_request());
    assert_eq!(
        (refusal.code, refusal.message.as_str()),
        (
            Code::PcgInUse,
            "gateway \"g1\" is still used by 1 cluster: c1 (Deleting)"
        )
    );
    world.observed.clusters.get_mut("c1").unwrap().state = Some("deleted".into());
    let desired = expect_admission(&world, &delete_request()).desired;
    assert_eq!(desired.pcgs[0].delete_requested_ms, Some(NOW));

    let mut queued = pending_world();
    add_running_gateway(&mut queued, 1);
    queued.desired.clusters[0].pcg_id = Some("g1".into());
    let refusal = expect_refusal(&queued, &delete_request());
    assert!(
        refusal.message.ends_with("c1 (Pending)") && refusal.hint.starts_with("abort the clusters"),
        "{refusal}"
    );
}

#[test]
fn long_list_of_gateway_users_is_truncated() {
    let mut world = gateway_world(1, 0);
    for k in 0..14 {
        world.desired.clusters.push(
            ClusterSpec::new(format!("c{k:02}"))
                .control_plane(PoolSpec::control_plane("cp", 1))
                .pcg("g1"),
        );
    }
    let refusal = expect_refusal(&world, &delete_request());
    assert!(
        refusal.message.contains("still used by 14 clusters")
            && refusal.message.ends_with("c09 (Pending) and 4 more"),
        "{}",
        refusal.message
    );
    assert_eq!(refusal.args["clusters"].as_array().unwrap().len(), 14);
}

#[test]
fn cluster_accepts_a_busy_gateway_but_not_a_deleting_gateway() {
    let cluster = ClusterSpec::new("new")
        .control_plane(PoolSpec::control_plane("cp", 1))
        .pcg("g1");
    assert_eq!(
        refusal_code(&World::new(NOW), &create_request(cluster.clone())),
        Code::PcgMissing
    );
    let mut busy = upgrading_gateway_world(1);
    expect_admission(&busy, &create_request(cluster.clone()));
    busy.desired.pcgs[0].delete_requested_ms = Some(NOW);
    assert_eq!(
        refusal_code(&busy, &create_request(cluster.clone())),
        Code::PcgMissing
    );
    // A gateway that only Palette knows.
    let mut world = World::new(NOW);
    add_free_machines(&mut world, 1, 16);
    world.observed.pcgs.insert(
        "g1".into(),
        literal!(PcgObs {
            state: Some("Running".into()),
            healthy: true,
            ..PcgObs::default()
        }),
    );
    expect_admission(&world, &create_request(cluster.clone()));
    world.observed.pcgs.get_mut("g1").unwrap().state = Some("Deleted".into());
    assert_eq!(
        refusal_code(&world, &create_request(cluster)),
        Code::PcgMissing
    );
}

#[test]
fn palette_gateway_uses_the_state_reported_by_palette() {
    let mut world = gateway_world(1, 3);
    world.desired.pcgs[0].managed_by = ManagedBy::Palette;
    let mut says = |state: &str, healthy: bool| {
        world.observed.pcgs.insert(
            "g1".into(),
            literal!(PcgObs {
                state: Some(state.into()),
                healthy,
                size: 1,
                version: None,
            }),
        );
        world.clone()
    };
    expect_admission(&says("Running", true), &resize_request(3));
    assert_eq!(
        refusal_code(&says("Running", false), &resize_request(3)),
        Code::PcgUnhealthy
    );
    assert_eq!(
        refusal_code(&says("Upgrading", true), &resize_request(3)),
        Code::PcgResizeBusy
    );
    assert_eq!(
        refusal_code(&says("Deleted", true), &resize_request(3)),
        Code::PcgMissing
    );
    assert_eq!(
        refusal_code(&says("Deleting", true), &upgrade_request()),
        Code::Terminating
    );
}

#[test]
fn single_node_spare_error_has_constraints_and_retry_time() {
    let mut world = gateway_world(1, 0);
    let pool = &mut world.desired.pcgs[0].pool;
    (pool.on_no_spare, pool.azs) = (OnNoSpare::Refuse, vec!["z1".into()]);
    let mut back = Machine::ready("m9", "z1", 16, 32_768, 500);
    (back.status, back.status_since_ms) = (MachineStatus::Releasing, Some(NOW - 10_000));
    world.observed.machines.push(back);
    let refusal = expect_refusal(&world, &upgrade_request());
    assert_eq!(refusal.code, Code::NoSpareSingleNode);
    assert_eq!(refusal.retry_after_ms, Some(50_000));
    assert_eq!(
        serde_json::to_value(&refusal.args).unwrap(),
        serde_json::json!({
            "pool": "gw", "resource_pool": "default", "zones": ["z1"], "cpu": 1, "mem_mib": 0, "disk_gb": 0,
            "need": 1, "available": 0, "fitting": 0, "returning": 1, "first_eta_ms": NOW + 50_000,
            "excluded_by": {"status": 2},
        })
    );
}

#[test]
fn creating_a_gateway() {
    let gateway = |size, strategy| {
        let mut pool = PoolSpec::control_plane("gw", size);
        pool.strategy = strategy;
        Request::CreatePcg {
            pcg: Box::new(PcgSpec::new("g2", pool)),
        }
    };
    let world = gateway_world(1, 1);
    let desired = expect_admission(&world, &gateway(1, Strategy::ExpandFirst)).desired;
    assert_eq!((desired.pcgs.len(), desired.pcgs[1].requested_ms), (2, NOW));
    assert_eq!(
        refusal_code(&world, &gateway(3, Strategy::ExpandFirst)),
        Code::Capacity
    );
    assert_eq!(
        refusal_code(&world, &gateway(2, Strategy::ExpandFirst)),
        Code::PcgSize
    );
    assert_eq!(
        refusal_code(&world, &gateway(1, Strategy::ContractFirst)),
        Code::CpContractSingle
    );
    let taken = literal!(World { desired, ..world });
    assert_eq!(
        refusal_code(&taken, &gateway(1, Strategy::ExpandFirst)),
        Code::NameTaken
    );
    let force = Request::ForceDelete {
        id: "g1".into(),
        actor_role: Role::TenantAdmin,
        reason: String::new(),
    };
    assert_eq!(refusal_code(&taken, &force), Code::NotFound);
}

#[test]
fn palette_gateway_needs_machines_for_added_nodes() {
    let mut world = gateway_world(1, 2);
    world.desired.pcgs[0].managed_by = ManagedBy::Palette;
    world.observed.nodes.clear();
    let seen = literal!(PcgObs {
        state: Some("Running".into()),
        healthy: true,
        size: 1,
        ..PcgObs::default()
    });
    world.observed.pcgs.insert("g1".into(), seen);
    expect_admission(&world, &resize_request(3));
    world.observed.machines.retain(|m| m.system_id != "f1");
    assert_eq!(expect_refusal(&world, &resize_request(3)).args["need"], 2);
}

#[test]
fn request_of_the_wrong_kind_suggests_the_correct_request() {
    let mut world = gateway_world(1, 0);
    let (id, role) = ("g1".to_owned(), Role::TenantAdmin);
    let refusal = expect_refusal(
        &world,
        &Request::Delete {
            id,
            actor_role: role,
        },
    );
    assert_eq!(refusal.message, "\"g1\" is a gateway, not a cluster");
    assert!(refusal.hint.contains("`delete_pcg`"), "{refusal}");

    world.desired.clusters.push(ClusterSpec::new("c1"));
    let refusal = expect_refusal(&world, &Request::DeletePcg { id: "c1".into() });
    assert_eq!(refusal.message, "\"c1\" is a cluster, not a gateway");
    assert!(refusal.hint.contains("`delete`"), "{refusal}");
}
