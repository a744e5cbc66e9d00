//! Cluster updates: versions, approval, spares and capacity during the rollout.

use lifecycle_core::{
    ClusterObs, Code, ConditionCode, Erase, Machine, MachineStatus, NetSpec, OnNoSpare, PoolSpec,
    Repave, Request, Strategy, Tri, Version, World, decide,
};

use super::world::*;
use super::{
    evidence_line, expect_admission, expect_refusal, refusal_code, update_request, warning_codes,
};

fn without_spare(mut world: World) -> World {
    world
        .observed
        .machines
        .retain(|m| m.status != MachineStatus::Ready);
    world
}

fn new_revision_request(world: &World) -> Request {
    update_request(changed_spec(world, |c| {
        for pool in c.control_plane.iter_mut().chain(&mut c.workers) {
            pool.revision = "r2".into();
        }
    }))
}

fn approve_request() -> Request {
    Request::ApproveRepave { id: "c1".into() }
}

fn revert_request() -> Request {
    Request::RevertRepave { id: "c1".into() }
}

#[test]
fn expand_first_without_a_spare_warns_or_fails_depending_on_pool_setting() {
    let world = running_world();
    assert_eq!(
        warning_codes(&expect_admission(&world, &new_revision_request(&world))),
        []
    );

    let mut world = without_spare(world);
    let admission = expect_admission(&world, &new_revision_request(&world));
    assert_eq!(warning_codes(&admission), [Code::NoSpare, Code::NoSpare]);
    assert_eq!(
        (
            admission.warnings[0].path.as_str(),
            admission.warnings[1].path.as_str()
        ),
        ("/control_plane", "/workers/0")
    );
    assert!(admission.warnings[0].hint.contains("Contract First"));

    world.desired.clusters[0].workers[0].on_no_spare = OnNoSpare::FallbackContract;
    assert_eq!(
        warning_codes(&expect_admission(&world, &new_revision_request(&world))),
        [Code::NoSpare]
    );

    world.desired.clusters[0]
        .control_plane
        .as_mut()
        .unwrap()
        .on_no_spare = OnNoSpare::Refuse;
    let refusal = expect_refusal(&world, &new_revision_request(&world));
    assert_eq!(refusal.code, Code::Capacity);
    assert_eq!(
        refusal.message,
        "not enough machines for pool \"cp\": need 1, found 0"
    );
    assert_eq!(
        evidence_line(&refusal, "requires").unwrap(),
        "1 CPU, resource pool \"default\""
    );
    assert_eq!(evidence_line(&refusal, "becoming free"), None);

    let mut releasing = lifecycle_core::Machine::ready("m9", "z1", 16, 32_768, 500);
    releasing.status = MachineStatus::Releasing;
    releasing.status_since_ms = Some(NOW - 10_000);
    world.observed.machines.push(releasing);
    let refusal = expect_refusal(&world, &new_revision_request(&world));
    assert!(refusal.message.ends_with("need 1, found 0"), "{refusal}");
    let first = lifecycle_core::moment_text(NOW + 50_000);
    assert_eq!(
        evidence_line(&refusal, "becoming free"),
        Some(format!("1 being released, the first at {first}"))
    );
    assert_eq!(refusal.retry_after_ms, Some(50_000));
}

#[test]
fn a_single_control_plane_node_needs_a_spare() {
    let mut world = without_spare(running_world());
    world
        .observed
        .nodes
        .retain(|n| n.pool != "cp" || n.id == "cp-1");
    world.observed.machines.retain(|m| {
        m.owner
            .as_ref()
            .is_none_or(|o| o.pool.as_deref() != Some("cp") || o.node.as_deref() == Some("cp-1"))
    });
    set_etcd_voters(&mut world, "c1", &["cp-1"]);
    let control_plane = world.desired.clusters[0].control_plane.as_mut().unwrap();
    (control_plane.size, control_plane.on_no_spare) = (1, OnNoSpare::Refuse);
    let refusal = expect_refusal(&world, &new_revision_request(&world));
    assert_eq!(refusal.code, Code::NoSpareSingleNode);
    assert_eq!(
        refusal.message,
        "cannot replace the only node of pool \"cp\": there is no spare machine"
    );
    assert_eq!(
        evidence_line(&refusal, "requires").unwrap(),
        "1 CPU, resource pool \"default\""
    );
    assert!(
        refusal.hint.ends_with("set `on_no_spare: wait`"),
        "{refusal}"
    );
    world.desired.clusters[0]
        .control_plane
        .as_mut()
        .unwrap()
        .on_no_spare = OnNoSpare::Wait;
    let admission = expect_admission(&world, &new_revision_request(&world));
    assert_eq!(
        (
            admission.warnings[0].code,
            &admission.warnings[0].args["rule"]
        ),
        (Code::NoSpare, &"E_NO_SPARE_SINGLE_NODE".into())
    );
    // Switching the same cluster to Contract First is rejected.
    let request = update_request(changed_spec(&world, |c| {
        c.control_plane.as_mut().unwrap().strategy = Strategy::ContractFirst;
    }));
    let refusal = expect_refusal(&world, &request);
    assert_eq!(
        (refusal.code, refusal.message.as_str()),
        (
            Code::CpContractSingle,
            "Contract First requires at least 3 control-plane nodes, but \"c1\" has 1"
        )
    );
}

#[test]
fn contract_first_needs_a_matching_replacement_machine() {
    let mut world = without_spare(running_world());
    set_workers_contract_first(&mut world);
    let grow = |cpu| {
        update_request(changed_spec(&world, |c| {
            (c.workers[0].min_cpu, c.workers[0].revision) = (cpu, "r2".into());
        }))
    };
    let refusal = expect_refusal(&world, &grow(32));
    assert_eq!(refusal.code, Code::ContractWouldLoseCapacity);
    assert_eq!(
        refusal.message,
        "replacing w-1 would shrink pool \"w\": m-c1-w-1 has 16 CPUs, but the pool now requires 32"
    );
    expect_admission(&world, &grow(16));
    let only_limits = update_request(changed_spec(&world, |c| c.workers[0].min_cpu = 32));
    assert_eq!(
        refusal_code(&world, &only_limits),
        Code::ContractWouldLoseCapacity
    );
    add_free_machines(&mut world, 1, 32);
    expect_admission(&world, &only_limits);
}

#[test]
fn mismatch_reports_required_and_actual_values() {
    let mut world = without_spare(running_world());
    set_workers_contract_first(&mut world);
    let mine = |m: &&mut Machine| m.system_id == "m-c1-w-1";
    let machine = world.observed.machines.iter_mut().find(mine).unwrap();
    machine.tags = vec!["ssd".into()];
    let lacks = |change: &dyn Fn(&mut PoolSpec)| {
        let request = update_request(changed_spec(&world, |c| {
            c.workers[0].revision = "r2".into();
            change(&mut c.workers[0]);
        }));
        let refusal = expect_refusal(&world, &request);
        assert_eq!(refusal.code, Code::ContractWouldLoseCapacity);
        let (_, said) = refusal.message.split_once("m-c1-w-1 has ").unwrap();
        let of = |name: &str| refusal.args[name].to_string();
        [said.to_owned(), of("constraint"), of("have"), of("need")]
    };
    for (found, expected) in [
        (
            lacks(&|p| p.min_mem_mib = 65_536),
            [
                "32768 MiB memory, but the pool now requires 65536",
                r#""memory""#,
                "32768",
                "65536",
            ],
        ),
        (
            lacks(&|p| p.min_disk_gb = 900),
            [
                "500 GB disk, but the pool now requires 900",
                r#""disk""#,
                "500",
                "900",
            ],
        ),
        (
            lacks(&|p| p.arch = Some("arm64/generic".into())),
            [
                "architecture amd64/generic, but the pool now requires arm64/generic",
                r#""arch""#,
                r#""amd64/generic""#,
                r#""arm64/generic""#,
            ],
        ),
        (
            lacks(&|p| p.tags = vec!["gpu".into()]),
            [
                "tags ssd, but the pool now requires gpu",
                r#""tags""#,
                r#"["ssd"]"#,
                r#"["gpu"]"#,
            ],
        ),
        (
            lacks(&|p| p.resource_pool = "gpu".into()),
            [
                "resource pool default, but the pool now requires gpu",
                r#""resource_pool""#,
                r#""default""#,
                r#""gpu""#,
            ],
        ),
    ] {
        assert_eq!(found, expected);
    }
}

#[test]
fn scale_up_needs_free_machines() {
    let world = running_world();
    let size = |n| update_request(changed_spec(&world, |c| c.workers[0].size = n));
    expect_admission(&world, &size(5));
    let refusal = expect_refusal(&world, &size(6));
    assert_eq!(refusal.code, Code::Capacity);
    assert_eq!(
        (
            &refusal.args["need"],
            &refusal.args["available"],
            &refusal.args["path"]
        ),
        (&4.into(), &3.into(), &"/clusters/0/workers/0/size".into())
    );
    expect_admission(&world, &size(0));
}

#[test]
fn update_needs_free_addresses_as_well_as_free_machines() {
    let mut world = running_world();
    world.desired.clusters[0].network = literal!(NetSpec {
        subnet: Some("s1".into()),
        ..NetSpec::default()
    });
    add_subnet(&mut world, 0);
    let admission = expect_admission(&world, &new_revision_request(&world));
    let rules: Vec<_> = admission
        .warnings
        .iter()
        .map(|w| {
            (
                w.code,
                w.args.get("rule").and_then(|r| r.as_str()).unwrap_or(""),
            )
        })
        .collect();
    assert_eq!(
        rules,
        [
            (Code::IpPeak, ""),
            (Code::NoSpare, "E_IP_SHORT"),
            (Code::NoSpare, "E_IP_SHORT")
        ]
    );
    let request = update_request(changed_spec(&world, |c| c.workers[0].size = 3));
    let refusal = expect_refusal(&world, &request);
    assert_eq!(
        (refusal.code, &refusal.args["missing"]),
        (Code::IpShort, &1.into())
    );
    world.desired.clusters[0].workers[0].on_no_spare = OnNoSpare::Refuse;
    assert_eq!(
        refusal_code(&world, &new_revision_request(&world)),
        Code::IpShort
    );
}

#[test]
fn control_plane_shrinks_only_when_healthy() {
    let mut world = running_world();
    let smaller = |world: &World| {
        update_request(changed_spec(world, |c| {
            c.control_plane.as_mut().unwrap().size = 1;
        }))
    };
    expect_admission(&world, &smaller(&world));
    world.observed.etcd.get_mut("c1").unwrap().members[1].healthy = Tri::False;
    let refusal = expect_refusal(&world, &smaller(&world));
    assert_eq!(
        (refusal.code, refusal.message.as_str()),
        (
            Code::CpMultiStepLoss,
            "cannot scale down the control plane: cp-2 is unhealthy or unreachable"
        )
    );
    let mut world = running_world();
    world
        .observed
        .nodes
        .iter_mut()
        .find(|n| n.id == "cp-3")
        .unwrap()
        .ready = Tri::Unknown;
    assert_eq!(
        expect_refusal(&world, &smaller(&world)).message,
        "cannot scale down the control plane: cp-3 is unhealthy or unreachable"
    );
    world.observed.etcd.clear();
    assert_eq!(
        refusal_code(&world, &smaller(&world)),
        Code::CpMultiStepLoss
    );
}

fn some_version(version: (u32, u32, u32)) -> Option<Version> {
    Some(Version::new(version.0, version.1, version.2))
}

fn world_with_k8s_versions() -> World {
    let mut world = running_world();
    let cluster = &mut world.desired.clusters[0];
    for pool in cluster.control_plane.iter_mut().chain(&mut cluster.workers) {
        pool.k8s_version = some_version((1, 32, 4));
    }
    for node in &mut world.observed.nodes {
        node.k8s_version = some_version((1, 32, 4));
    }
    world
}

fn control_plane_version_request(world: &World, version: (u32, u32, u32)) -> Request {
    update_request(changed_spec(world, |c| {
        c.control_plane.as_mut().unwrap().k8s_version = some_version(version);
    }))
}

#[test]
fn kubernetes_minor_version_cannot_be_skipped_or_downgraded() {
    let mut world = world_with_k8s_versions();
    expect_admission(&world, &control_plane_version_request(&world, (1, 33, 0)));
    assert_eq!(
        refusal_code(&world, &control_plane_version_request(&world, (1, 34, 0))),
        Code::VersionSkip
    );
    let back = update_request(changed_spec(&world, |c| {
        c.control_plane.as_mut().unwrap().k8s_version = some_version((1, 31, 0));
        c.workers[0].k8s_version = some_version((1, 31, 0));
    }));
    assert_eq!(refusal_code(&world, &back), Code::Downgrade);
    // A patch version can be downgraded.
    let patch = update_request(changed_spec(&world, |c| {
        c.control_plane.as_mut().unwrap().k8s_version = some_version((1, 32, 1));
        c.workers[0].k8s_version = some_version((1, 32, 1));
    }));
    expect_admission(&world, &patch);
    // Once a node has joined at 1.33, reject both a downgrade and a version two minors ahead of the other nodes.
    world.observed.nodes[0].k8s_version = some_version((1, 33, 0));
    world.desired.clusters[0]
        .control_plane
        .as_mut()
        .unwrap()
        .k8s_version = some_version((1, 33, 0));
    assert_eq!(
        refusal_code(&world, &control_plane_version_request(&world, (1, 32, 4))),
        Code::Downgrade
    );
    assert_eq!(
        refusal_code(&world, &control_plane_version_request(&world, (1, 34, 0))),
        Code::VersionSkip
    );
}

#[test]
fn workers_stay_within_three_minors_of_the_control_plane() {
    let mut world = world_with_k8s_versions();
    let newer = update_request(changed_spec(&world, |c| {
        c.workers[0].k8s_version = some_version((1, 33, 0));
    }));
    assert_eq!(refusal_code(&world, &newer), Code::VersionSkew);
    let older = update_request(changed_spec(&world, |c| {
        c.workers[0].k8s_version = some_version((1, 28, 0));
    }));
    assert_eq!(refusal_code(&world, &older), Code::VersionSkew);
    expect_admission(
        &world,
        &update_request(changed_spec(&world, |c| {
            c.workers[0].k8s_version = some_version((1, 29, 0));
        })),
    );
    for node in world.observed.nodes.iter_mut().filter(|n| n.pool == "w") {
        node.k8s_version = some_version((1, 29, 9));
    }
    assert_eq!(
        refusal_code(&world, &control_plane_version_request(&world, (1, 33, 0))),
        Code::VersionSkew
    );
}

#[test]
fn unapproved_change_keeps_the_approved_revision() {
    let world = world_with_k8s_versions();
    let asked = update_request(changed_spec(&world, |c| {
        c.repave = Repave::Pending;
        c.workers[0].revision = "r2".into();
    }));
    assert_eq!(
        refusal_code(&world, &approve_request()),
        Code::RepaveNotApproved
    );
    let desired = expect_admission(&world, &asked).desired;
    let pools: Vec<&PoolSpec> = desired.clusters[0].pools().collect();
    assert!(
        pools
            .iter()
            .all(|p| p.approved_revision.as_deref() == Some("r1")
                && p.approved_k8s_version == some_version((1, 32, 4)))
    );

    // A second change before the approval does not make the first one approved.
    let world = literal!(World { desired, ..world });
    let again = expect_admission(
        &world,
        &update_request(changed_spec(&world, |c| {
            c.workers[0].revision = "r3".into();
        })),
    )
    .desired;
    assert_eq!(
        again.clusters[0].workers[0].approved_revision.as_deref(),
        Some("r1")
    );

    let reverted = expect_admission(&world, &revert_request()).desired;
    assert_eq!(reverted.clusters[0].repave, Repave::Reverted);
    assert_eq!(
        refusal_code(
            &literal!(World {
                desired: reverted,
                ..world.clone()
            }),
            &revert_request()
        ),
        Code::RepaveNotApproved
    );
    let approved = expect_admission(&world, &approve_request()).desired;
    assert_eq!(
        (
            approved.clusters[0].repave,
            approved.clusters[0].workers[0].revision.as_str()
        ),
        (Repave::Approved, "r2")
    );
}

#[test]
fn change_after_a_revert_needs_a_new_approval() {
    let world = running_world();
    let asked = update_request(changed_spec(&world, |c| {
        (c.repave, c.workers[0].revision) = (Repave::Pending, "r2".into());
    }));
    let with = |request: &Request, world: &World| {
        literal!(World {
            desired: expect_admission(world, request).desired,
            ..world.clone()
        })
    };
    let world = with(&revert_request(), &with(&asked, &world));
    assert_eq!(
        refusal_code(&world, &approve_request()),
        Code::RepaveNotApproved
    );

    // A size change needs no new approval.
    let larger = with(
        &update_request(changed_spec(&world, |c| c.workers[0].size = 1)),
        &world,
    );
    assert_eq!(larger.desired.clusters[0].repave, Repave::Reverted);

    let again = with(
        &update_request(changed_spec(&world, |c| {
            c.workers[0].revision = "r3".into();
        })),
        &world,
    );
    assert_eq!(again.desired.clusters[0].repave, Repave::Pending);
    let status = &decide(&again).status.clusters["c1"];
    assert!(status.has(ConditionCode::RepavePendingApproval));
    expect_admission(&again, &approve_request());
}

#[test]
fn never_approved_cluster_can_be_approved() {
    let mut world = pending_world();
    let spec = &mut world.desired.clusters[0];
    spec.repave = Repave::Pending;
    world.desired = expect_admission(&world, &revert_request()).desired;
    let status = &decide(&world).status.clusters["c1"];
    assert!(status.has(ConditionCode::RepavePendingApproval));
    let approved = expect_admission(&world, &approve_request()).desired;
    assert_eq!(approved.clusters[0].repave, Repave::Approved);
}

#[test]
fn approval_checks_for_a_spare() {
    let world = without_spare(running_world());
    let pending = expect_admission(
        &world,
        &update_request(changed_spec(&world, |c| {
            (c.repave, c.workers[0].revision) = (Repave::Pending, "r2".into());
        })),
    );
    assert_eq!(warning_codes(&pending), [], "nothing is rolled yet");
    let world = literal!(World {
        desired: pending.desired,
        ..world
    });
    assert_eq!(
        warning_codes(&expect_admission(&world, &approve_request())),
        [Code::NoSpare]
    );
}

#[test]
fn immutable_field_change_is_rejected() {
    let world = running_world();
    let field = |change: &dyn Fn(&mut lifecycle_core::ClusterSpec)| {
        let refusal = expect_refusal(&world, &update_request(changed_spec(&world, change)));
        assert_eq!(refusal.code, Code::Unsupported);
        refusal.args["field"].as_str().unwrap().to_owned()
    };
    assert_eq!(
        field(&|c| c.managed_by = lifecycle_core::ManagedBy::Palette),
        "managed_by"
    );
    assert_eq!(field(&|c| c.etcd = lifecycle_core::Etcd::External), "etcd");
    assert_eq!(
        field(&|c| c.network.pod_cidr = Some("10.244.0.0/16".parse().unwrap())),
        "network.pod_cidr"
    );
    assert_eq!(
        field(&|c| c.network.service_cidr = Some("10.96.0.0/12".parse().unwrap())),
        "network.service_cidr"
    );
    assert_eq!(
        field(&|c| c.control_plane.as_mut().unwrap().id = "other".into()),
        "control_plane.id"
    );
    assert_eq!(
        refusal_code(
            &world,
            &update_request(changed_spec(&world, |c| c.control_plane = None))
        ),
        Code::PoolLastCp
    );
}

#[test]
fn update_cannot_overwrite_timestamps() {
    let world = running_world();
    let request = update_request(changed_spec(&world, |c| {
        c.priority = 2;
        c.requested_ms = 1;
        c.delete_requested_ms = Some(1);
        c.resumed_ms = Some(1);
    }));
    let cluster = &expect_admission(&world, &request).desired.clusters[0];
    assert_eq!(
        (cluster.priority, cluster.requested_ms),
        (2, world.desired.clusters[0].requested_ms)
    );
    assert_eq!(
        (cluster.delete_requested_ms, cluster.resumed_ms),
        (None, None)
    );
}

#[test]
fn an_old_observation_and_an_unknown_zone_are_refused() {
    let mut world = running_world();
    let request = update_request(changed_spec(&world, |c| {
        c.workers[0].azs = vec!["z9".into()];
    }));
    let refusal = expect_refusal(&world, &request);
    assert_eq!(
        (refusal.code, &refusal.args["zone"]),
        (Code::AzUnknown, &"z9".into())
    );
    assert!(refusal.hint.contains("z1"));
    world.observed.as_of_ms = NOW - 600_001;
    assert_eq!(
        refusal_code(&world, &new_revision_request(&world)),
        Code::StaleInput
    );
    expect_admission(
        &world,
        &Request::Delete {
            id: "c1".into(),
            actor_role: lifecycle_core::Role::Other,
        },
    );
}

#[test]
fn invalid_spec_is_rejected() {
    let world = running_world();
    for (expected, change) in [
        (
            Code::CpSizeEven,
            (|c| c.control_plane.as_mut().unwrap().size = 4)
                as fn(&mut lifecycle_core::ClusterSpec),
        ),
        (Code::SurgeAndUnavailableZero, |c| {
            c.workers[0].strategy = Strategy::Custom {
                max_surge: lifecycle_core::Pct::Count(0),
                max_unavailable: lifecycle_core::Pct::Percent(0),
            };
        }),
        (Code::PoolDuplicate, |c| c.workers[0].id = "cp".into()),
        (Code::LabelSyntax, |c| {
            c.workers[0]
                .labels
                .insert("not a label".into(), String::new());
        }),
    ] {
        assert_eq!(
            refusal_code(&world, &update_request(changed_spec(&world, change))),
            expected
        );
    }
}

#[test]
fn incomplete_pool_can_be_updated_without_free_machines() {
    let mut world = without_spare(running_world());
    world.observed.nodes.retain(|n| n.id != "w-2");
    world.observed.clusters.insert(
        "c1".into(),
        literal!(ClusterObs {
            initialized: true,
            provisioned_ms: Some(NOW - 6_000_000),
            ..ClusterObs::default()
        }),
    );
    expect_admission(
        &world,
        &update_request(changed_spec(&world, |c| c.workers[0].erase = Erase::Quick)),
    );
}

#[test]
fn joining_surge_node_is_not_a_scale_down() {
    let mut world = updating_world();
    world.desired.clusters[0]
        .control_plane
        .as_mut()
        .unwrap()
        .revision = "r2".into();
    add_joined_node(&mut world, "c1", "cp", 4);
    set_etcd_voters(&mut world, "c1", &["cp-1", "cp-2", "cp-3", "cp-4"]);
    let member = &mut world.observed.etcd.get_mut("c1").unwrap().members[3];
    (member.learner, member.healthy) = (true, Tri::False);
    expect_admission(
        &world,
        &update_request(changed_spec(&world, |c| c.workers[0].size = 1)),
    );
}

#[test]
fn approval_needs_a_fresh_observation() {
    let world = running_world();
    let pending = update_request(changed_spec(&world, |c| {
        (c.repave, c.workers[0].revision) = (Repave::Pending, "r2".into());
    }));
    let mut world = literal!(World {
        desired: expect_admission(&world, &pending).desired,
        ..world
    });
    world.observed.as_of_ms = NOW - 600_001;
    assert_eq!(refusal_code(&world, &approve_request()), Code::StaleInput);
    expect_admission(&world, &revert_request());
}

#[test]
fn cluster_cannot_move_to_a_deleting_gateway() {
    let mut world = running_world();
    let moved = |world: &World, to: &str| {
        let to = to.to_owned();
        update_request(changed_spec(world, |c| c.pcg_id = Some(to)))
    };
    assert_eq!(refusal_code(&world, &moved(&world, "g1")), Code::PcgMissing);
    add_running_gateway(&mut world, 1);
    expect_admission(&world, &moved(&world, "g1"));
}

#[test]
fn a_zone_that_lost_its_machines_does_not_hold_up_other_changes() {
    let mut world = running_world();
    world.desired.clusters[0].workers[0].azs = vec!["z1".into(), "z9".into()];
    expect_admission(
        &world,
        &update_request(changed_spec(&world, |c| c.workers[0].size = 1)),
    );
    let more = update_request(changed_spec(&world, |c| c.workers[0].azs.push("z8".into())));
    assert_eq!(expect_refusal(&world, &more).args["zone"], "z8");
}

#[test]
fn fallback_that_would_lose_capacity_warns() {
    let mut world = without_spare(running_world());
    world.desired.clusters[0].workers[0].on_no_spare = OnNoSpare::FallbackContract;
    let grow = |cpu| {
        update_request(changed_spec(&world, |c| {
            (c.workers[0].min_cpu, c.workers[0].revision) = (cpu, "r2".into());
        }))
    };
    assert_eq!(warning_codes(&expect_admission(&world, &grow(16))), []);
    let admission = expect_admission(&world, &grow(32));
    assert_eq!(warning_codes(&admission), [Code::NoSpare]);
    assert_eq!(admission.warnings[0].hint, "add a matching machine");
}

#[test]
fn scale_down_etcd_check_depends_on_etcd_kind() {
    let mut world = running_world();
    world.desired.clusters[0].etcd = lifecycle_core::Etcd::External;
    world.observed.etcd.clear();
    let smaller = update_request(changed_spec(&world, |c| {
        c.control_plane.as_mut().unwrap().size = 1;
    }));
    expect_admission(&world, &smaller);
}
