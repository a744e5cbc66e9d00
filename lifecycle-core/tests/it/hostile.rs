//! Arbitrary worlds and requests (G54): admission never panics, and never accepts a request that it must reject.
#![allow(clippy::unwrap_used)]

use lifecycle_core::{
    ClusterMemory, ClusterObs, ClusterSpec, Code, Desired, Erase, Etcd, EtcdMember, EtcdView,
    ForceDelete, Machine, MachineStatus, ManagedBy, NetSpec, NetworkInput, Node, OnNoSpare, Owner,
    PcgObs, PcgSpec, Pct, PoolRole, PoolSpec, Repave, Request, Role, Severity, Strategy as Rolling,
    Subnet, Taint, Tri, Version, World, admit, check_capacity, plan_network, validate,
};
use proptest::prelude::*;
use proptest::sample::select;

fn arbitrary_id() -> impl Strategy<Value = String> {
    select(vec![
        "c1",
        "c2",
        "g1",
        "cp",
        "w",
        "w-1",
        "cp-1",
        "",
        "Ä/~ \n",
        "a-very-long-name-that-is-longer-than-sixty-three-characters-in-all-xxx",
    ])
    .prop_map(str::to_owned)
}

fn arbitrary_number() -> impl Strategy<Value = u32> {
    select(vec![
        0,
        1,
        2,
        3,
        5,
        7,
        8,
        100,
        101,
        4096,
        u32::MAX - 1,
        u32::MAX,
    ])
}

fn arbitrary_time() -> impl Strategy<Value = i64> {
    const NOW: i64 = 1_770_000_000_000;
    select(vec![
        i64::MIN,
        i64::MIN + 1,
        -1,
        0,
        1,
        NOW - 900_000,
        NOW - 1,
        NOW,
        NOW + 1,
        NOW + 90_000_000,
        i64::MAX - 1,
        i64::MAX,
    ])
}

fn arbitrary_version() -> impl Strategy<Value = Option<Version>> {
    prop::option::of(
        (arbitrary_number(), arbitrary_number(), arbitrary_number())
            .prop_map(|(a, b, c)| Version::new(a, b, c)),
    )
}

fn arbitrary_count_or_percent() -> impl Strategy<Value = Pct> {
    prop_oneof![
        arbitrary_number().prop_map(Pct::Count),
        arbitrary_number().prop_map(Pct::Percent)
    ]
}

fn arbitrary_cidr() -> impl Strategy<Value = Option<ipnet::IpNet>> {
    let nets = [
        "0.0.0.0/0",
        "10.0.0.1/8",
        "10.10.0.0/24",
        "192.168.0.0/16",
        "255.255.255.255/32",
        "::/0",
        "fd00::/64",
        "ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff/128",
    ];
    prop::option::of(select(nets.to_vec()).prop_map(|n| n.parse().unwrap()))
}

fn arbitrary_pool() -> impl Strategy<Value = PoolSpec> {
    let rolling = prop_oneof![
        Just(Rolling::ExpandFirst),
        Just(Rolling::ContractFirst),
        (arbitrary_count_or_percent(), arbitrary_count_or_percent()).prop_map(
            |(max_surge, max_unavailable)| Rolling::Custom {
                max_surge,
                max_unavailable
            }
        )
    ];
    let role = select(vec![PoolRole::ControlPlane, PoolRole::Worker]);
    let rules = (
        rolling,
        select(vec![
            OnNoSpare::Wait,
            OnNoSpare::FallbackContract,
            OnNoSpare::Refuse,
        ]),
        arbitrary_number(),
        arbitrary_count_or_percent(),
        any::<bool>(),
    );
    let machines = (
        prop::collection::vec(select(vec!["z1", "z9", ""]), 0..3),
        arbitrary_number(),
        arbitrary_number(),
        arbitrary_number(),
        prop::option::of(arbitrary_id()),
    );
    let rest = (
        select(vec!["r1", "r2", ""]),
        arbitrary_version(),
        prop::option::of(select(vec!["r1", "r0"])),
        arbitrary_version(),
        prop::collection::btree_map(arbitrary_id(), arbitrary_id(), 0..2),
    );
    (
        arbitrary_id(),
        role,
        arbitrary_number(),
        rules,
        machines,
        rest,
    )
        .prop_map(|(id, role, size, rules, machines, rest)| {
            let mut pool = PoolSpec::new(id.clone(), role, size);
            (
                pool.strategy,
                pool.on_no_spare,
                pool.max_parallel,
                pool.max_unhealthy,
                pool.skip_update,
            ) = rules;
            pool.azs = machines.0.into_iter().map(Into::into).collect();
            (
                pool.min_cpu,
                pool.min_mem_mib,
                pool.min_disk_gb,
                pool.subnet,
            ) = (machines.1, machines.2, machines.3, machines.4);
            pool.revision = rest.0.into();
            (
                pool.k8s_version,
                pool.approved_revision,
                pool.approved_k8s_version,
                pool.labels,
            ) = (rest.1, rest.2.map(Into::into), rest.3, rest.4);
            pool.taints = vec![literal!(Taint {
                value: Some(String::new()),
                ..Taint::new(id, "", "NoExecute")
            })];
            pool.erase = if pool.skip_update {
                Erase::Secure
            } else {
                Erase::None
            };
            pool
        })
}

fn arbitrary_network() -> impl Strategy<Value = NetSpec> {
    let vip = select(vec!["10.10.0.1", "0.0.0.0", "255.255.255.255", "::1"])
        .prop_map(|ip| ip.parse().unwrap());
    (
        prop::option::of(arbitrary_id()),
        prop::option::of(vip),
        arbitrary_cidr(),
        arbitrary_cidr(),
        any::<u8>(),
        any::<bool>(),
    )
        .prop_map(
            |(subnet, vip, pod_cidr, service_cidr, node_mask, routable_pods)| {
                literal!(NetSpec {
                    subnet,
                    vip,
                    pod_cidr,
                    service_cidr,
                    node_mask,
                    routable_pods,
                })
            },
        )
}

fn arbitrary_cluster() -> impl Strategy<Value = ClusterSpec> {
    let stamps = (
        arbitrary_time(),
        prop::option::of(arbitrary_time()),
        prop::option::of(arbitrary_time()),
        prop::option::of(arbitrary_time()),
    );
    let kinds = (
        select(vec![
            ManagedBy::Engine,
            ManagedBy::Palette,
            ManagedBy::ClusterApi,
        ]),
        select(vec![Etcd::Stacked, Etcd::External, Etcd::Opaque]),
        select(vec![Repave::Approved, Repave::Pending, Repave::Reverted]),
        any::<u8>(),
    );
    (
        arbitrary_id(),
        prop::option::of(arbitrary_id()),
        prop::option::of(arbitrary_pool()),
        prop::collection::vec(arbitrary_pool(), 0..3),
        arbitrary_network(),
        stamps,
        kinds,
    )
        .prop_map(
            |(id, pcg_id, control_plane, workers, network, stamps, kinds)| {
                let mut spec = ClusterSpec::new(id);
                (spec.pcg_id, spec.control_plane, spec.workers, spec.network) =
                    (pcg_id, control_plane, workers, network);
                (
                    spec.requested_ms,
                    spec.delete_requested_ms,
                    spec.abort_requested_ms,
                ) = (stamps.0, stamps.1, stamps.2);
                spec.force_delete = stamps
                    .3
                    .map(|requested_ms| ForceDelete::new(requested_ms, Role::Other, String::new()));
                (spec.managed_by, spec.etcd, spec.repave, spec.priority) = kinds;
                spec
            },
        )
}

fn arbitrary_gateway() -> impl Strategy<Value = PcgSpec> {
    (arbitrary_cluster(), arbitrary_pool()).prop_map(|(c, pool)| {
        literal!(PcgSpec {
            managed_by: c.managed_by,
            requested_ms: c.requested_ms,
            network: c.network,
            delete_requested_ms: c.delete_requested_ms,
            reuses_name: c.reuses_name,
            ..PcgSpec::new(c.id, pool)
        })
    })
}

fn arbitrary_machine() -> impl Strategy<Value = Machine> {
    let status = select(vec![
        MachineStatus::Ready,
        MachineStatus::Deployed,
        MachineStatus::Releasing,
        MachineStatus::FailedDiskErasing,
        MachineStatus::Unknown,
    ]);
    let owner = prop::option::of(
        (
            arbitrary_id(),
            prop::option::of(arbitrary_id()),
            prop::option::of(arbitrary_id()),
        )
            .prop_map(|(cluster, pool, node)| Owner {
                cluster,
                pool,
                node,
            }),
    );
    (
        select(vec!["m1", "m2", "m3", ""]),
        status,
        owner,
        arbitrary_number(),
        prop::option::of(arbitrary_time()),
        any::<bool>(),
    )
        .prop_map(|(name, status, owner, n, since, locked)| {
            let mut machine = Machine::ready(name, "z1", n, n, n);
            (
                machine.status,
                machine.owner,
                machine.status_since_ms,
                machine.locked,
            ) = (status, owner, since, locked);
            if locked {
                machine.disk_gb = Vec::new();
            }
            machine
        })
}

fn arbitrary_node() -> impl Strategy<Value = Node> {
    (
        arbitrary_id(),
        arbitrary_id(),
        arbitrary_id(),
        select(vec!["m1", "m2", "m9"]),
        arbitrary_version(),
        (arbitrary_time(), prop::option::of(arbitrary_time())),
        select(vec![Tri::True, Tri::False, Tri::Unknown]),
    )
        .prop_map(
            |(cluster, pool, name, machine, version, (created, joined), ready)| {
                let mut node = Node::new(cluster, pool, name);
                (
                    node.system_id,
                    node.k8s_version,
                    node.created_ms,
                    node.joined_ms,
                    node.ready,
                ) = (Some(machine.into()), version, created, joined, ready);
                (node.revision, node.ready_since_ms) = (Some("r1".into()), joined);
                node
            },
        )
}

fn arbitrary_world() -> impl Strategy<Value = World> {
    let desired = (
        prop::collection::vec(arbitrary_cluster(), 0..4),
        prop::collection::vec(arbitrary_gateway(), 0..3),
        arbitrary_number(),
    );
    let member = (
        arbitrary_id(),
        arbitrary_id(),
        select(vec![Tri::True, Tri::False, Tri::Unknown]),
        any::<bool>(),
    )
        .prop_map(|(member_id, node, healthy, learner)| {
            literal!(EtcdMember {
                member_id,
                node: Some(node),
                healthy,
                learner,
                ..EtcdMember::default()
            })
        });
    let etcd = (
        arbitrary_time(),
        any::<bool>(),
        prop::collection::vec(member, 0..4),
    )
        .prop_map(|(as_of_ms, reachable, members)| {
            literal!(EtcdView {
                as_of_ms,
                reachable,
                members,
            })
        });
    let state = prop::option::of(
        select(vec!["deleted", "Deleting", "Running", "Error", "?"]).prop_map(str::to_owned),
    );
    let seen = (
        state.clone(),
        any::<bool>(),
        prop::option::of(arbitrary_time()),
        prop::option::of(arbitrary_time()),
        prop::option::of(arbitrary_time()),
    )
        .prop_map(
            |(state, initialized, provisioned_ms, deletion_started_ms, abort_started_ms)| {
                literal!(ClusterObs {
                    state,
                    initialized,
                    provisioned_ms,
                    deletion_started_ms,
                    abort_started_ms,
                    ..ClusterObs::default()
                })
            },
        );
    let subnets =
        prop::collection::vec((arbitrary_id(), arbitrary_cidr(), arbitrary_number()), 0..3);
    let observed = (
        prop::collection::vec(arbitrary_machine(), 0..5),
        prop::collection::vec(arbitrary_node(), 0..6),
        prop::collection::btree_map(arbitrary_id(), etcd, 0..3),
        prop::collection::btree_map(arbitrary_id(), seen, 0..4),
        prop::collection::btree_map(arbitrary_id(), (state, any::<bool>()), 0..2),
        subnets,
    );
    let clocks = (
        arbitrary_time(),
        arbitrary_time(),
        prop::option::of(arbitrary_time()),
        prop::option::of(arbitrary_time()),
        arbitrary_number(),
    );
    (desired, observed, clocks).prop_map(|((clusters, pcgs, n), observed, clocks)| {
        let mut world = World::new(clocks.0);
        world.desired = literal!(Desired {
            schema_version: n,
            pcgs,
            clusters,
            ..Desired::default()
        });
        world.observed.as_of_ms = clocks.1;
        world.memory.clock_hwm_ms = clocks.2;
        world.memory.clusters.insert(
            "c1".into(),
            literal!(ClusterMemory {
                terminating_since_ms: clocks.3,
                ..ClusterMemory::default()
            }),
        );
        world.policy.max_pools_rolling = clocks.4;
        world.policy.observation_max_age_s = clocks.4;
        let o = &mut world.observed;
        (o.machines, o.nodes, o.etcd, o.clusters) =
            (observed.0, observed.1, observed.2, observed.3);
        o.pcgs = observed
            .4
            .into_iter()
            .map(|(id, (state, healthy))| {
                (
                    id,
                    literal!(PcgObs {
                        state,
                        healthy,
                        size: n,
                        version: None,
                    }),
                )
            })
            .collect();
        let subnet = |(id, cidr, free_ips): (String, Option<ipnet::IpNet>, u32)| {
            cidr.map(|cidr| Subnet::new(id, cidr, free_ips))
        };
        o.subnets = observed.5.into_iter().filter_map(subnet).collect();
        world
    })
}

fn arbitrary_request() -> impl Strategy<Value = Request> {
    let role = || select(vec![Role::TenantAdmin, Role::ProjectAdmin, Role::Other]);
    prop_oneof![
        (arbitrary_cluster(), any::<bool>()).prop_map(|(c, queue_if_short)| Request::Create {
            cluster: Box::new(c),
            queue_if_short
        }),
        arbitrary_cluster().prop_map(|c| Request::Update {
            cluster: Box::new(c)
        }),
        (arbitrary_id(), role()).prop_map(|(id, actor_role)| Request::Delete { id, actor_role }),
        (arbitrary_id(), role()).prop_map(|(id, actor_role)| Request::Abort { id, actor_role }),
        (arbitrary_id(), role()).prop_map(|(id, actor_role)| Request::ForceDelete {
            id,
            actor_role,
            reason: String::new()
        }),
        arbitrary_id().prop_map(|id| Request::Pause { id }),
        (arbitrary_id(), prop::option::of(arbitrary_id()))
            .prop_map(|(id, pool)| Request::Resume { id, pool }),
        arbitrary_id().prop_map(|id| Request::ApproveRepave { id }),
        arbitrary_id().prop_map(|id| Request::RevertRepave { id }),
        arbitrary_gateway().prop_map(|g| Request::CreatePcg { pcg: Box::new(g) }),
        (arbitrary_id(), arbitrary_number()).prop_map(|(id, size)| Request::ResizePcg { id, size }),
        (arbitrary_id(), arbitrary_version()).prop_map(|(id, k8s_version)| Request::UpgradePcg {
            id,
            revision: "r2".into(),
            k8s_version
        }),
        arbitrary_id().prop_map(|id| Request::DeletePcg { id }),
    ]
}

/// Points the request at a name that exists in the world, or that the world would accept.
fn retarget_request(mut request: Request, world: &World) -> Request {
    let target = world.desired.clusters.first().map(|c| c.id.clone());
    match (&mut request, target) {
        (Request::Update { cluster }, Some(id)) => {
            let mut spec = world.desired.clusters[0].clone();
            (spec.workers, spec.repave) = (cluster.workers.clone(), cluster.repave);
            **cluster = literal!(ClusterSpec { id, ..spec });
        }
        (
            Request::Delete { id: place, .. }
            | Request::Abort { id: place, .. }
            | Request::ForceDelete { id: place, .. }
            | Request::Pause { id: place },
            Some(id),
        ) => {
            *place = id;
        }
        _ => {}
    }
    request
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 512, ..ProptestConfig::default() })]

    #[test]
    fn arbitrary_requests_do_not_panic(world in arbitrary_world(), request in arbitrary_request()) {
        for request in [retarget_request(request.clone(), &world), request] {
            match admit(&request, &world) {
                Err(refusal) => {
                    prop_assert!(!refusal.code.is_warning() && !refusal.message.is_empty() && !refusal.hint.is_empty(), "{refusal:?}");
                    prop_assert!(!refusal.to_string().is_empty());
                }
                Ok(admission) => {
                    if let Request::ForceDelete { actor_role, .. } = &request {
                        prop_assert_ne!(*actor_role, Role::Other);
                    }
                    // Every accepted new cluster must be valid.
                    if let Request::Create { .. } = &request {
                        let place = format!("/clusters/{}/", admission.desired.clusters.len() - 1);
                        let wrong = validate(&admission.desired).into_iter().find(|f| f.path.starts_with(&place) && f.severity == Severity::Error);
                        prop_assert_eq!(wrong.filter(|f| f.code != Code::CidrTooSmall), None);
                    }
                }
            }
        }
    }

    #[test]
    fn arbitrary_worlds_do_not_panic_in_validation_or_planning(world in arbitrary_world(), cluster in arbitrary_cluster()) {
        for finding in validate(&world.desired) {
            prop_assert!(!finding.message.is_empty() && !finding.hint.is_empty(), "{finding:?}");
        }
        let input = literal!(NetworkInput { desired: world.desired.clone(), subnets: world.observed.subnets.clone(), policy: world.policy.clone() });
        for finding in plan_network(&input).findings {
            prop_assert!(!finding.hint.is_empty(), "{finding:?}");
        }
        let report = check_capacity(&cluster, &world);
        prop_assert!(report.pools.iter().all(|p| p.available <= p.need && p.available <= p.fitting));
        prop_assert!(report.to_string().starts_with("pool"));
    }
}
