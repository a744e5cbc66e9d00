//! Checks the message of each code against its template in the specification. The snapshot contains the full output,
//! including evidence, hints and retry times.

use lifecycle_core::{
    Admission, ClusterSpec, Code, Desired, Erase, Etcd, Finding, Machine, MachineStatus, ManagedBy,
    NetSpec, NetworkInput, OnNoSpare, Pct, Plan, PoolMemory, PoolSpec, PreviewOptions, Refusal,
    Request, Role, RolloutMemory, Strategy, Taint, Tri, Version, World, admit, plan_network,
    preview, spec::GatewayDocument, validate,
};
use serde_json::json;

use super::world::*;
use super::{create_request, expect_admission, update_request};

/// A refusal or a finding.
enum RefusalOrFinding {
    Refusal(Refusal),
    Finding(Finding),
}

impl RefusalOrFinding {
    fn code_message_and_hint(&self) -> (Code, &str, &str) {
        match self {
            Self::Refusal(r) => (r.code, &r.message, &r.hint),
            Self::Finding(f) => (f.code, &f.message, &f.hint),
        }
    }
}

fn refusal_for(world: &World, request: &Request) -> RefusalOrFinding {
    RefusalOrFinding::Refusal(admit(request, world).unwrap_err())
}

fn finding_with_code(code: Code, findings: Vec<Finding>) -> RefusalOrFinding {
    let mut of_code = findings.into_iter().filter(|f| f.code == code);
    RefusalOrFinding::Finding(
        of_code
            .next()
            .unwrap_or_else(|| panic!("{code} is not found")),
    )
}

fn warning_with_code(code: Code, admission: Admission) -> RefusalOrFinding {
    finding_with_code(code, admission.warnings)
}

fn validation_finding(code: Code, change: impl FnOnce(&mut ClusterSpec)) -> RefusalOrFinding {
    let mut cluster = cluster_spec();
    change(&mut cluster);
    let desired = literal!(Desired {
        clusters: vec![cluster],
        ..Desired::default()
    });
    finding_with_code(code, validate(&desired))
}

/// Checks clusters with these pod ranges on a subnet with `free_ips` free addresses.
fn network_finding(
    code: Code,
    free_ips: u32,
    pods: &[&str],
    change: impl Fn(&mut NetSpec),
) -> RefusalOrFinding {
    let mut world = World::new(NOW);
    add_subnet(&mut world, free_ips);
    let cluster = |(i, pods): (usize, &&str)| {
        let mut net = literal!(NetSpec {
            subnet: Some("s1".into()),
            pod_cidr: pods.parse().ok(),
            ..NetSpec::default()
        });
        change(&mut net);
        let pool = PoolSpec::control_plane("cp", 3);
        ClusterSpec::new(format!("c{i}"))
            .control_plane(pool)
            .network(net)
    };
    let desired = literal!(Desired {
        clusters: pods.iter().enumerate().map(cluster).collect(),
        ..Desired::default()
    });
    let plan = plan_network(&literal!(NetworkInput {
        desired,
        subnets: world.observed.subnets,
        ..NetworkInput::default()
    }));
    finding_with_code(code, plan.findings)
}

fn control_plane_mut(spec: &mut ClusterSpec) -> &mut PoolSpec {
    spec.control_plane.as_mut().unwrap()
}

fn custom_strategy(max_surge: Pct, max_unavailable: Pct) -> Strategy {
    Strategy::Custom {
        max_surge,
        max_unavailable,
    }
}

fn admin_request(make: fn(String, Role) -> Request) -> Request {
    make("c1".into(), Role::TenantAdmin)
}

fn delete_request() -> Request {
    admin_request(|id, actor_role| Request::Delete { id, actor_role })
}

fn abort_request() -> Request {
    admin_request(|id, actor_role| Request::Abort { id, actor_role })
}

fn force_delete_request(actor_role: Role) -> Request {
    Request::ForceDelete {
        id: "c1".into(),
        actor_role,
        reason: String::new(),
    }
}

fn gateway_resize_request(size: u32) -> Request {
    Request::ResizePcg {
        id: "g1".into(),
        size,
    }
}

fn gateway_upgrade_request() -> Request {
    Request::UpgradePcg {
        id: "g1".into(),
        revision: "r2".into(),
        k8s_version: None,
    }
}

fn gateway_world(size: u32, machines: usize) -> World {
    let mut world = World::new(NOW);
    add_running_gateway(&mut world, size);
    add_free_machines(&mut world, machines, 16);
    world
}

fn world_with_k8s_versions() -> World {
    let mut world = running_world();
    for pool in &mut world.desired.clusters[0].workers {
        pool.k8s_version = Some(Version::new(1, 32, 4));
    }
    control_plane_mut(&mut world.desired.clusters[0]).k8s_version = Some(Version::new(1, 32, 4));
    for node in &mut world.observed.nodes {
        node.k8s_version = Some(Version::new(1, 32, 4));
    }
    world
}

fn version_update_request(world: &World, minor: u32) -> Request {
    update_request(changed_spec(world, |c| {
        let version = Some(Version::new(1, minor, 0));
        control_plane_mut(c).k8s_version = version;
        c.workers[0].k8s_version = version.min(c.workers[0].k8s_version);
    }))
}

/// Returns the blocker that halts this world's plan.
fn plan_blocker(code: Code, world: &World) -> RefusalOrFinding {
    finding_with_code(
        code,
        preview_world(world, &PreviewOptions::default()).blockers,
    )
}

fn mark_not_ready(world: &mut World, node: &str) {
    let mut nodes = world.observed.nodes.iter_mut();
    let node = nodes.find(|n| n.id == node).unwrap();
    (node.ready, node.ready_since_ms) = (Tri::False, Some(NOW - 3_600_000));
}

fn preview_world(world: &World, options: &PreviewOptions) -> Plan {
    preview(world, None, options)
}

/// Returns each error and warning in the order of 3.8: its code, its specified template (empty if none) and the actual
/// result.
fn message_cases() -> Vec<(Code, &'static str, RefusalOrFinding)> {
    let size = "the control plane must have 1, 3, 5 or 7 nodes, found {n}";
    let no_machine = "cannot replace the only node of pool \"{pool}\": there is no spare machine";
    let mut out = vec![
        (
            Code::CpSizeEven,
            size,
            validation_finding(Code::CpSizeEven, |c| control_plane_mut(c).size = 4),
        ),
        (
            Code::CpSizeZero,
            size,
            validation_finding(Code::CpSizeZero, |c| control_plane_mut(c).size = 0),
        ),
        (
            Code::CpSizeTooLarge,
            size,
            validation_finding(Code::CpSizeTooLarge, |c| control_plane_mut(c).size = 9),
        ),
        (
            Code::CpSizeTooLarge,
            "Palette supports at most 5 control-plane nodes, found 7",
            validation_finding(Code::CpSizeTooLarge, |c| {
                (control_plane_mut(c).size, c.managed_by) = (7, ManagedBy::Palette);
            }),
        ),
        (
            Code::CpContractSingle,
            "Contract First requires at least 3 control-plane nodes, but \"{cluster}\" has {n}",
            validation_finding(Code::CpContractSingle, |c| {
                (control_plane_mut(c).size, control_plane_mut(c).strategy) =
                    (1, Strategy::ContractFirst);
            }),
        ),
        (Code::NoSpareSingleNode, no_machine, {
            let mut world = gateway_world(1, 0);
            world.desired.pcgs[0].pool.on_no_spare = OnNoSpare::Refuse;
            refusal_for(&world, &gateway_upgrade_request())
        }),
        (
            Code::CpMultiStepLoss,
            "cannot scale down the control plane: {node} is unhealthy or unreachable",
            {
                let mut world = running_world();
                world.observed.etcd.get_mut("c1").unwrap().members[1].healthy = Tri::False;
                refusal_for(
                    &world,
                    &update_request(changed_spec(&world, |c| control_plane_mut(c).size = 1)),
                )
            },
        ),
        (
            Code::SurgeAndUnavailableZero,
            "`max_surge` and `max_unavailable` cannot both be 0",
            validation_finding(Code::SurgeAndUnavailableZero, |c| {
                c.workers[0].strategy = custom_strategy(Pct::Count(0), Pct::Percent(0));
            }),
        ),
        (
            Code::ContractWouldLoseCapacity,
            "replacing {node} would shrink pool \"{pool}\": {machine} has {cpu} CPUs, but the pool now requires {min}",
            {
                let mut world = running_world();
                set_workers_contract_first(&mut world);
                let more = update_request(changed_spec(&world, |c| c.workers[0].min_cpu = 32));
                refusal_for(&world, &more)
            },
        ),
        (
            Code::Capacity,
            "not enough machines for pool \"{pool}\": need {k}, found {a}",
            {
                let mut world = running_world();
                let mut back = Machine::ready("m9", "z1", 16, 32_768, 500);
                back.status = MachineStatus::Releasing;
                back.status_since_ms = Some(NOW - 10_000);
                world.observed.machines.push(back);
                refusal_for(
                    &world,
                    &update_request(changed_spec(&world, |c| c.workers[0].size = 6)),
                )
            },
        ),
        (
            Code::DeleteNotProvisioned,
            "cannot delete a cluster that is still being provisioned",
            refusal_for(&provisioning_world(), &delete_request()),
        ),
        (
            Code::AbortAlreadyProvisioned,
            "cannot abort a cluster that is already provisioned",
            refusal_for(&running_world(), &abort_request()),
        ),
        (
            Code::ForceNotDeleting,
            "",
            refusal_for(&running_world(), &force_delete_request(Role::TenantAdmin)),
        ),
        (
            Code::ForceTooEarly,
            "cannot force delete cluster \"{id}\" for another {time}",
            refusal_for(&deleting_world(), &force_delete_request(Role::TenantAdmin)),
        ),
        (
            Code::ForbiddenRole,
            "",
            refusal_for(&deleting_world(), &force_delete_request(Role::Other)),
        ),
        (Code::UpdateWhileProvisioning, "", {
            let mut world = gateway_world(1, 3);
            let record = world.observed.clusters.get_mut("g1").unwrap();
            record.provisioned_ms = None;
            refusal_for(&world, &gateway_resize_request(3))
        }),
        (
            Code::Terminating,
            "",
            refusal_for(&deleting_world(), &abort_request()),
        ),
        (
            Code::Deleted,
            "",
            refusal_for(&deleted_world(), &abort_request()),
        ),
        (
            Code::RepaveNotApproved,
            "",
            refusal_for(
                &running_world(),
                &Request::ApproveRepave { id: "c1".into() },
            ),
        ),
        (
            Code::PcgInUse,
            "gateway \"{id}\" is still used by {n} clusters: {list≤10}",
            {
                let mut world = deleting_world();
                add_running_gateway(&mut world, 1);
                world.desired.clusters.push(ClusterSpec::new("c2"));
                for cluster in &mut world.desired.clusters {
                    cluster.pcg_id = Some("g1".into());
                }
                refusal_for(&world, &Request::DeletePcg { id: "g1".into() })
            },
        ),
        (
            Code::PcgShrink,
            "a gateway cannot be scaled down",
            refusal_for(&gateway_world(3, 0), &gateway_resize_request(1)),
        ),
        (
            Code::PcgSize,
            "",
            refusal_for(&gateway_world(3, 0), &gateway_resize_request(2)),
        ),
        (Code::PcgResizeBusy, "", {
            let mut world = gateway_world(1, 3);
            world.desired.pcgs[0].pool.revision = "r2".into();
            refusal_for(&world, &gateway_resize_request(3))
        }),
        (Code::PcgUnhealthy, "", {
            let mut world = gateway_world(1, 3);
            world.observed.etcd.clear();
            refusal_for(&world, &gateway_resize_request(3))
        }),
        (
            Code::PcgMissing,
            "",
            refusal_for(&running_world(), &gateway_resize_request(3)),
        ),
        (Code::VersionSkew, "", {
            let world = world_with_k8s_versions();
            let newer = update_request(changed_spec(&world, |c| {
                c.workers[0].k8s_version = Some(Version::new(1, 33, 0));
            }));
            refusal_for(&world, &newer)
        }),
        (Code::SameRevision, "", {
            let world = world_with_k8s_versions();
            let request = update_request(changed_spec(&world, |c| {
                control_plane_mut(c).k8s_version = Some(Version::new(1, 33, 0));
            }));
            warning_with_code(Code::SameRevision, expect_admission(&world, &request))
        }),
        (
            Code::VersionSkip,
            "",
            refusal_for(
                &world_with_k8s_versions(),
                &version_update_request(&world_with_k8s_versions(), 34),
            ),
        ),
        (
            Code::Downgrade,
            "",
            refusal_for(
                &world_with_k8s_versions(),
                &version_update_request(&world_with_k8s_versions(), 31),
            ),
        ),
    ];
    out.extend(network_message_cases());
    out.extend(other_message_cases());
    out.extend(warning_message_cases());
    out
}

fn network_message_cases() -> Vec<(Code, &'static str, RefusalOrFinding)> {
    let overlap = "pod CIDR {a} overlaps machine subnet {b} in {range}";
    let pods = "10.244.0.0/16";
    let same = |_: &mut NetSpec| ();
    vec![
        (
            Code::IpShort,
            "",
            network_finding(Code::IpShort, 3, &[pods], same),
        ),
        (
            Code::CidrOverlap,
            overlap,
            network_finding(Code::CidrOverlap, 9, &["10.10.0.128/25"], |n| {
                n.node_mask = 28;
            }),
        ),
        (
            Code::CidrTooSmall,
            "",
            network_finding(Code::CidrTooSmall, 9, &["10.244.0.0/23"], same),
        ),
        (
            Code::CidrNotCanonical,
            "",
            network_finding(Code::CidrNotCanonical, 9, &["10.244.3.0/16"], same),
        ),
        (
            Code::VipInCidr,
            "",
            network_finding(Code::VipInCidr, 9, &[pods], |n| {
                n.vip = "10.244.7.7".parse().ok();
            }),
        ),
        (
            Code::VipOutsideSubnet,
            "",
            network_finding(Code::VipOutsideSubnet, 9, &[pods], |n| {
                n.vip = "10.11.0.7".parse().ok();
            }),
        ),
        (
            Code::IpPeak,
            "",
            network_finding(Code::IpPeak, 4, &[pods], same),
        ),
        (
            Code::IpHeadroom,
            "",
            network_finding(Code::IpHeadroom, 5, &[pods], same),
        ),
        (
            Code::PodsShared,
            "",
            network_finding(Code::PodsShared, 99, &[pods, pods], same),
        ),
        (Code::MaasDefaultSubnet, "", {
            let mut world = World::new(NOW);
            add_subnet(&mut world, 9);
            world.observed.subnets[0].cidr = "192.168.10.0/24".parse().unwrap();
            let plan = plan_network(&literal!(NetworkInput {
                desired: literal!(Desired {
                    clusters: vec![cluster_spec().network(literal!(NetSpec {
                        subnet: Some("s1".into()),
                        ..NetSpec::default()
                    }))],
                    ..Desired::default()
                }),
                subnets: world.observed.subnets,
                ..NetworkInput::default()
            }));
            finding_with_code(Code::MaasDefaultSubnet, plan.findings)
        }),
        (
            Code::NoProxy,
            "`no_proxy` does not cover {what} ({host}), which the gateway must reach directly",
            {
                let proxy = "http://proxy.lab.test:3128";
                let gateway: GatewayDocument = serde_json::from_value(json!({
                "schema_version": 1, "name": "g1", "domain": "lab.test", "size": 1,
                "machines": {"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 60},
                "proxy": {"http_proxy": proxy, "https_proxy": proxy},
            }))
            .unwrap();
                finding_with_code(Code::NoProxy, gateway.check())
            },
        ),
    ]
}

/// Returns the cases for the additional codes that section 3.8 lists under "Also".
fn other_message_cases() -> Vec<(Code, &'static str, RefusalOrFinding)> {
    vec![
        (
            Code::CpStrategy,
            "",
            validation_finding(Code::CpStrategy, |c| control_plane_mut(c).max_parallel = 2),
        ),
        (Code::StaleInput, "", {
            let mut world = running_world();
            world.observed.as_of_ms = NOW - 660_000;
            refusal_for(
                &world,
                &update_request(changed_spec(&world, |c| c.workers[0].size = 3)),
            )
        }),
        (Code::PoolLastCp, "", {
            let world = running_world();
            refusal_for(
                &world,
                &update_request(changed_spec(&world, |c| c.control_plane = None)),
            )
        }),
        (
            Code::PoolDuplicate,
            "",
            validation_finding(Code::PoolDuplicate, |c| c.workers[0].id = "cp".into()),
        ),
        (Code::AzUnknown, "", {
            let world = running_world();
            let there = update_request(changed_spec(&world, |c| {
                c.workers[0].azs = vec!["z9".into()];
            }));
            refusal_for(&world, &there)
        }),
        (
            Code::TaintEffect,
            "",
            validation_finding(Code::TaintEffect, |c| {
                c.workers[0].taints.push(Taint::new("gpu", "", "Never"));
            }),
        ),
        (
            Code::LabelSyntax,
            "",
            validation_finding(Code::LabelSyntax, |c| {
                c.workers[0].labels.insert("not a label".into(), "v".into());
            }),
        ),
        (
            Code::NameTaken,
            "",
            refusal_for(&running_world(), &create_request(cluster_spec())),
        ),
        (
            Code::NotFound,
            "",
            refusal_for(&World::new(NOW), &delete_request()),
        ),
        (
            Code::Limit,
            "",
            validation_finding(Code::Limit, |c| c.workers[0].size = u32::MAX),
        ),
        (Code::Unsupported, "", {
            let world = running_world();
            let other = update_request(changed_spec(&world, |c| c.managed_by = ManagedBy::Palette));
            refusal_for(&world, &other)
        }),
        (
            Code::Invalid,
            "",
            validation_finding(Code::Invalid, |c| c.priority = 10),
        ),
    ]
}

fn warning_message_cases() -> Vec<(Code, &'static str, RefusalOrFinding)> {
    let rolling = |strategy: Strategy| {
        let mut world = running_world();
        world.observed.machines.retain(|m| m.owner.is_some());
        let cluster = &mut world.desired.clusters[0];
        (
            control_plane_mut(cluster).revision,
            control_plane_mut(cluster).strategy,
        ) = ("r2".into(), strategy);
        world
    };
    let contract = preview_world(
        &rolling(Strategy::ContractFirst),
        &PreviewOptions::default(),
    );
    vec![
        (Code::NoSpare, "", {
            let mut world = running_world();
            world.observed.machines.retain(|m| m.owner.is_some());
            let next = update_request(changed_spec(&world, |c| {
                control_plane_mut(c).revision = "r2".into();
            }));
            warning_with_code(Code::NoSpare, admit(&next, &world).unwrap())
        }),
        (Code::Orphans, "", {
            let mut world = deleting_world();
            world.desired.clusters[0].delete_requested_ms = Some(NOW - 900_000);
            warning_with_code(
                Code::Orphans,
                admit(&force_delete_request(Role::TenantAdmin), &world).unwrap(),
            )
        }),
        (
            Code::CustomRoundedToZero,
            "",
            validation_finding(Code::CustomRoundedToZero, |c| {
                c.workers[0].strategy = custom_strategy(Pct::Percent(0), Pct::Percent(10));
            }),
        ),
        (
            Code::ToleranceZero,
            "",
            finding_with_code(Code::ToleranceZero, contract.risks.clone()),
        ),
        (
            Code::BelowSize,
            "",
            finding_with_code(Code::BelowSize, contract.risks),
        ),
        (Code::BelowFloor, "", {
            let mut world = running_world();
            world.desired.clusters[0].workers[0].revision = "r2".into();
            mark_not_ready(&mut world, "w-1");
            let plan = preview_world(&world, &PreviewOptions::default());
            finding_with_code(Code::BelowFloor, plan.risks)
        }),
        (Code::ZoneSpread, "", {
            let mut world = running_world();
            let cluster = &mut world.desired.clusters[0];
            (
                control_plane_mut(cluster).revision,
                control_plane_mut(cluster).erase,
            ) = ("r2".into(), Erase::Secure);
            let held = |m: &Machine| {
                m.owner
                    .as_ref()
                    .is_some_and(|o| o.pool.as_deref() == Some("cp"))
            };
            for (i, m) in world.observed.machines.iter_mut().enumerate() {
                let zone = if held(m) { i + 1 } else { 1 };
                (m.zone, m.disk_gb) = (format!("z{zone}"), vec![4000]);
            }
            let plan = preview_world(&world, &PreviewOptions::default());
            finding_with_code(Code::ZoneSpread, plan.risks)
        }),
        (Code::WouldWait, "", {
            let theirs = literal!(PreviewOptions {
                planner: Some(lifecycle_core::Planner::ClusterApi),
                ..PreviewOptions::default()
            });
            let mut world = rolling(Strategy::ContractFirst);
            let workers = &mut world.desired.clusters[0].workers[0];
            (workers.strategy, workers.revision) = (Strategy::ContractFirst, "r2".into());
            workers.min_cpu = 32;
            finding_with_code(Code::WouldWait, preview_world(&world, &theirs).risks)
        }),
        (Code::MaxSteps, "", {
            let few = literal!(PreviewOptions {
                max_steps: 3,
                ..PreviewOptions::default()
            });
            let plan = preview_world(&rolling(Strategy::ContractFirst), &few);
            finding_with_code(Code::MaxSteps, plan.blockers)
        }),
        (Code::Paused, "", {
            let mut world = rolling(Strategy::ContractFirst);
            world.desired.clusters[0].paused = true;
            plan_blocker(Code::Paused, &world)
        }),
        (Code::Frozen, "", {
            let mut world = running_world();
            world.desired.clusters[0].workers[0].revision = "r2".into();
            let frozen = literal!(RolloutMemory {
                revision: "r2".into(),
                started_ms: NOW - 60_000,
                last_progress_ms: NOW - 60_000,
                failures: 2,
                failed_ms: Some(NOW - 30_000),
                frozen_ms: Some(NOW - 30_000),
                ..RolloutMemory::default()
            });
            let pool = literal!(PoolMemory {
                last_k: 2,
                reached: Some(2),
                rollout: Some(frozen),
                ..PoolMemory::default()
            });
            world.memory.pools.insert("c1/w".into(), pool);
            plan_blocker(Code::Frozen, &world)
        }),
        (Code::QuorumLost, "", {
            let mut world = rolling(Strategy::ExpandFirst);
            for member in &mut world.observed.etcd.get_mut("c1").unwrap().members[..2] {
                member.healthy = Tri::False;
            }
            plan_blocker(Code::QuorumLost, &world)
        }),
        (Code::Stuck, "", {
            let mut world = rolling(Strategy::ExpandFirst);
            world.desired.clusters[0].etcd = Etcd::Opaque;
            plan_blocker(Code::Stuck, &world)
        }),
    ]
}

/// Returns whether `text` matches `template`, where each `{…}` is a placeholder.
fn matches_template(text: &str, template: &str) -> bool {
    let mut pieces = template.split('{');
    let Some(mut rest) = text.strip_prefix(pieces.next().unwrap_or("")) else {
        return false;
    };
    for piece in pieces {
        let literal = piece.split_once('}').map_or("", |(_, literal)| literal);
        let at = if literal.is_empty() {
            Some(rest.len())
        } else {
            rest.find(literal)
        };
        match at {
            Some(at) if at > 0 => rest = &rest[at + literal.len()..],
            _ => return false,
        }
    }
    rest.is_empty()
}

/// Codes that the driver reports: document errors with a position, and requests that MAAS would reject.
const DRIVER_CODES: [Code; 20] = [
    Code::UnsentConstraint,
    Code::NoZones,
    Code::NoProgress,
    Code::NotReported,
    Code::NamespaceKept,
    Code::EmptyValue,
    Code::NotMentioned,
    Code::LocalVolumes,
    Code::ManualPower,
    Code::TooManyLost,
    Code::PackValues,
    Code::FreeForAMoment,
    Code::LeftOut,
    Code::MachineUnfit,
    Code::UnknownField,
    Code::DuplicateField,
    Code::Required,
    Code::Type,
    Code::Syntax,
    Code::SmallMemory,
];

#[test]
fn every_message_matches_its_specified_template() {
    let table = message_cases();
    let mut printed = String::new();
    for (code, template, said) in &table {
        let (told, message, hint) = said.code_message_and_hint();
        assert_eq!(told, *code, "{message}");
        assert!(!hint.is_empty(), "{code} has no hint");
        assert!(
            template.is_empty() || matches_template(message, template),
            "{code}: {message:?} is not {template:?}"
        );
        let text = match said {
            RefusalOrFinding::Refusal(r) => r.to_string(),
            RefusalOrFinding::Finding(f) => {
                let args = serde_json::to_string(&f.args).unwrap();
                format!("{f}\n  {args}")
            }
        };
        printed.push_str(&text);
        printed.push_str("\n\n");
    }
    for code in Code::ALL {
        assert!(
            DRIVER_CODES.contains(code) || table.iter().any(|(c, ..)| c == code),
            "{code} is missing from the table"
        );
    }
    insta::assert_snapshot!(printed.trim_end());
}

#[test]
fn retryable_refusals_have_a_retry_time() {
    let named: Vec<(Code, u64)> = message_cases()
        .into_iter()
        .filter_map(|(code, _, said)| match said {
            RefusalOrFinding::Refusal(r) => Some((code, r.retry_after_ms?)),
            RefusalOrFinding::Finding(_) => None,
        })
        .collect();
    assert_eq!(
        named,
        [
            (Code::Capacity, 50_000),
            (Code::ForceTooEarly, 840_000),
            (Code::PcgResizeBusy, 1_280_000)
        ]
    );
}
