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
use super::{create, update};

/// A refusal or a finding.
enum Reported {
    Refusal(Refusal),
    Finding(Finding),
}

impl Reported {
    fn parts(&self) -> (Code, &str, &str) {
        match self {
            Self::Refusal(r) => (r.code, &r.message, &r.hint),
            Self::Finding(f) => (f.code, &f.message, &f.hint),
        }
    }
}

fn refusal(world: &World, request: &Request) -> Reported {
    Reported::Refusal(admit(request, world).unwrap_err())
}

fn found(code: Code, findings: Vec<Finding>) -> Reported {
    let mut of_code = findings.into_iter().filter(|f| f.code == code);
    Reported::Finding(
        of_code
            .next()
            .unwrap_or_else(|| panic!("{code} is not found")),
    )
}

fn warning(code: Code, admission: Admission) -> Reported {
    found(code, admission.warnings)
}

fn validated(code: Code, change: impl FnOnce(&mut ClusterSpec)) -> Reported {
    let mut cluster = spec();
    change(&mut cluster);
    let desired = Desired {
        clusters: vec![cluster],
        ..Desired::default()
    };
    found(code, validate(&desired))
}

/// Checks clusters with these pod ranges on a subnet with `free_ips` free addresses.
fn network(code: Code, free_ips: u32, pods: &[&str], change: impl Fn(&mut NetSpec)) -> Reported {
    let mut world = World::new(NOW);
    subnet(&mut world, free_ips);
    let cluster = |(i, pods): (usize, &&str)| {
        let mut net = NetSpec {
            subnet: Some("s1".into()),
            pod_cidr: pods.parse().ok(),
            ..NetSpec::default()
        };
        change(&mut net);
        let pool = PoolSpec::control_plane("cp", 3);
        ClusterSpec::new(format!("c{i}"))
            .control_plane(pool)
            .network(net)
    };
    let desired = Desired {
        clusters: pods.iter().enumerate().map(cluster).collect(),
        ..Desired::default()
    };
    let plan = plan_network(&NetworkInput {
        desired,
        subnets: world.observed.subnets,
        ..NetworkInput::default()
    });
    found(code, plan.findings)
}

fn cp(spec: &mut ClusterSpec) -> &mut PoolSpec {
    spec.control_plane.as_mut().unwrap()
}

fn custom(max_surge: Pct, max_unavailable: Pct) -> Strategy {
    Strategy::Custom {
        max_surge,
        max_unavailable,
    }
}

fn by_id(make: fn(String, Role) -> Request) -> Request {
    make("c1".into(), Role::TenantAdmin)
}

fn delete() -> Request {
    by_id(|id, actor_role| Request::Delete { id, actor_role })
}

fn abort() -> Request {
    by_id(|id, actor_role| Request::Abort { id, actor_role })
}

fn force(actor_role: Role) -> Request {
    Request::ForceDelete {
        id: "c1".into(),
        actor_role,
        reason: String::new(),
    }
}

fn resize(size: u32) -> Request {
    Request::ResizePcg {
        id: "g1".into(),
        size,
    }
}

fn upgrade() -> Request {
    Request::UpgradePcg {
        id: "g1".into(),
        revision: "r2".into(),
        k8s_version: None,
    }
}

fn with_gateway(size: u32, machines: usize) -> World {
    let mut world = World::new(NOW);
    gateway(&mut world, size);
    free(&mut world, machines, 16);
    world
}

fn versioned() -> World {
    let mut world = running();
    for pool in &mut world.desired.clusters[0].workers {
        pool.k8s_version = Some(Version::new(1, 32, 4));
    }
    cp(&mut world.desired.clusters[0]).k8s_version = Some(Version::new(1, 32, 4));
    for node in &mut world.observed.nodes {
        node.k8s_version = Some(Version::new(1, 32, 4));
    }
    world
}

fn to_version(world: &World, minor: u32) -> Request {
    update(changed(world, |c| {
        let version = Some(Version::new(1, minor, 0));
        cp(c).k8s_version = version;
        c.workers[0].k8s_version = version.min(c.workers[0].k8s_version);
    }))
}

/// Returns the blocker that halts this world's plan.
fn halted(code: Code, world: &World) -> Reported {
    found(code, previewed(world, &PreviewOptions::default()).blockers)
}

fn not_ready(world: &mut World, node: &str) {
    let mut nodes = world.observed.nodes.iter_mut();
    let node = nodes.find(|n| n.id == node).unwrap();
    (node.ready, node.ready_since_ms) = (Tri::False, Some(NOW - 3_600_000));
}

fn previewed(world: &World, options: &PreviewOptions) -> Plan {
    preview(world, None, options)
}

/// Returns each error and warning in the order of 3.8: its code, its specified template (empty if none) and the actual
/// result.
fn table() -> Vec<(Code, &'static str, Reported)> {
    let size = "the control plane must have 1, 3, 5 or 7 nodes, found {n}";
    let no_machine = "cannot replace the only node of pool \"{pool}\": there is no spare machine";
    let mut out = vec![
        (
            Code::CpSizeEven,
            size,
            validated(Code::CpSizeEven, |c| cp(c).size = 4),
        ),
        (
            Code::CpSizeZero,
            size,
            validated(Code::CpSizeZero, |c| cp(c).size = 0),
        ),
        (
            Code::CpSizeTooLarge,
            size,
            validated(Code::CpSizeTooLarge, |c| cp(c).size = 9),
        ),
        (
            Code::CpSizeTooLarge,
            "Palette supports at most 5 control-plane nodes, found 7",
            validated(Code::CpSizeTooLarge, |c| {
                (cp(c).size, c.managed_by) = (7, ManagedBy::Palette);
            }),
        ),
        (
            Code::CpContractSingle,
            "Contract First requires at least 3 control-plane nodes, but \"{cluster}\" has {n}",
            validated(Code::CpContractSingle, |c| {
                (cp(c).size, cp(c).strategy) = (1, Strategy::ContractFirst);
            }),
        ),
        (Code::NoSpareSingleNode, no_machine, {
            let mut world = with_gateway(1, 0);
            world.desired.pcgs[0].pool.on_no_spare = OnNoSpare::Refuse;
            refusal(&world, &upgrade())
        }),
        (
            Code::CpMultiStepLoss,
            "cannot scale down the control plane: {node} is unhealthy or unreachable",
            {
                let mut world = running();
                world.observed.etcd.get_mut("c1").unwrap().members[1].healthy = Tri::False;
                refusal(&world, &update(changed(&world, |c| cp(c).size = 1)))
            },
        ),
        (
            Code::SurgeAndUnavailableZero,
            "`max_surge` and `max_unavailable` cannot both be 0",
            validated(Code::SurgeAndUnavailableZero, |c| {
                c.workers[0].strategy = custom(Pct::Count(0), Pct::Percent(0));
            }),
        ),
        (
            Code::ContractWouldLoseCapacity,
            "replacing {node} would shrink pool \"{pool}\": {machine} has {cpu} CPUs, but the pool now requires {min}",
            {
                let mut world = running();
                contract_first(&mut world);
                let more = update(changed(&world, |c| c.workers[0].min_cpu = 32));
                refusal(&world, &more)
            },
        ),
        (
            Code::Capacity,
            "not enough machines for pool \"{pool}\": need {k}, found {a}",
            {
                let mut world = running();
                let mut back = Machine::ready("m9", "z1", 16, 32_768, 500);
                back.status = MachineStatus::Releasing;
                back.status_since_ms = Some(NOW - 10_000);
                world.observed.machines.push(back);
                refusal(&world, &update(changed(&world, |c| c.workers[0].size = 6)))
            },
        ),
        (
            Code::DeleteNotProvisioned,
            "cannot delete a cluster that is still being provisioned",
            refusal(&provisioning(), &delete()),
        ),
        (
            Code::AbortAlreadyProvisioned,
            "cannot abort a cluster that is already provisioned",
            refusal(&running(), &abort()),
        ),
        (
            Code::ForceNotDeleting,
            "",
            refusal(&running(), &force(Role::TenantAdmin)),
        ),
        (
            Code::ForceTooEarly,
            "cannot force delete cluster \"{id}\" for another {time}",
            refusal(&deleting(), &force(Role::TenantAdmin)),
        ),
        (
            Code::ForbiddenRole,
            "",
            refusal(&deleting(), &force(Role::Other)),
        ),
        (Code::UpdateWhileProvisioning, "", {
            let mut world = with_gateway(1, 3);
            let record = world.observed.clusters.get_mut("g1").unwrap();
            record.provisioned_ms = None;
            refusal(&world, &resize(3))
        }),
        (Code::Terminating, "", refusal(&deleting(), &abort())),
        (Code::Deleted, "", refusal(&deleted(), &abort())),
        (
            Code::RepaveNotApproved,
            "",
            refusal(&running(), &Request::ApproveRepave { id: "c1".into() }),
        ),
        (
            Code::PcgInUse,
            "gateway \"{id}\" is still used by {n} clusters: {list≤10}",
            {
                let mut world = deleting();
                gateway(&mut world, 1);
                world.desired.clusters.push(ClusterSpec::new("c2"));
                for cluster in &mut world.desired.clusters {
                    cluster.pcg_id = Some("g1".into());
                }
                refusal(&world, &Request::DeletePcg { id: "g1".into() })
            },
        ),
        (
            Code::PcgShrink,
            "a gateway cannot be scaled down",
            refusal(&with_gateway(3, 0), &resize(1)),
        ),
        (Code::PcgSize, "", refusal(&with_gateway(3, 0), &resize(2))),
        (Code::PcgResizeBusy, "", {
            let mut world = with_gateway(1, 3);
            world.desired.pcgs[0].pool.revision = "r2".into();
            refusal(&world, &resize(3))
        }),
        (Code::PcgUnhealthy, "", {
            let mut world = with_gateway(1, 3);
            world.observed.etcd.clear();
            refusal(&world, &resize(3))
        }),
        (Code::PcgMissing, "", refusal(&running(), &resize(3))),
        (Code::VersionSkew, "", {
            let world = versioned();
            let newer = update(changed(&world, |c| {
                c.workers[0].k8s_version = Some(Version::new(1, 33, 0));
            }));
            refusal(&world, &newer)
        }),
        (
            Code::VersionSkip,
            "",
            refusal(&versioned(), &to_version(&versioned(), 34)),
        ),
        (
            Code::Downgrade,
            "",
            refusal(&versioned(), &to_version(&versioned(), 31)),
        ),
    ];
    out.extend(addresses());
    out.extend(others());
    out.extend(warnings());
    out
}

fn addresses() -> Vec<(Code, &'static str, Reported)> {
    let overlap = "pod CIDR {a} overlaps machine subnet {b} in {range}";
    let pods = "10.244.0.0/16";
    let same = |_: &mut NetSpec| ();
    vec![
        (Code::IpShort, "", network(Code::IpShort, 3, &[pods], same)),
        (
            Code::CidrOverlap,
            overlap,
            network(Code::CidrOverlap, 9, &["10.10.0.128/25"], |n| {
                n.node_mask = 28;
            }),
        ),
        (
            Code::CidrTooSmall,
            "",
            network(Code::CidrTooSmall, 9, &["10.244.0.0/23"], same),
        ),
        (
            Code::CidrNotCanonical,
            "",
            network(Code::CidrNotCanonical, 9, &["10.244.3.0/16"], same),
        ),
        (
            Code::VipInCidr,
            "",
            network(Code::VipInCidr, 9, &[pods], |n| {
                n.vip = "10.244.7.7".parse().ok();
            }),
        ),
        (
            Code::VipOutsideSubnet,
            "",
            network(Code::VipOutsideSubnet, 9, &[pods], |n| {
                n.vip = "10.11.0.7".parse().ok();
            }),
        ),
        (Code::IpPeak, "", network(Code::IpPeak, 4, &[pods], same)),
        (
            Code::IpHeadroom,
            "",
            network(Code::IpHeadroom, 5, &[pods], same),
        ),
        (
            Code::PodsShared,
            "",
            network(Code::PodsShared, 99, &[pods, pods], same),
        ),
        (Code::MaasDefaultSubnet, "", {
            let mut world = World::new(NOW);
            subnet(&mut world, 9);
            world.observed.subnets[0].cidr = "192.168.10.0/24".parse().unwrap();
            let plan = plan_network(&NetworkInput {
                desired: Desired {
                    clusters: vec![spec().network(NetSpec {
                        subnet: Some("s1".into()),
                        ..NetSpec::default()
                    })],
                    ..Desired::default()
                },
                subnets: world.observed.subnets,
                ..NetworkInput::default()
            });
            found(Code::MaasDefaultSubnet, plan.findings)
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
                found(Code::NoProxy, gateway.check())
            },
        ),
    ]
}

/// Returns the cases for the additional codes that section 3.8 lists under "Also".
fn others() -> Vec<(Code, &'static str, Reported)> {
    vec![
        (
            Code::CpStrategy,
            "",
            validated(Code::CpStrategy, |c| cp(c).max_parallel = 2),
        ),
        (Code::StaleInput, "", {
            let mut world = running();
            world.observed.as_of_ms = NOW - 660_000;
            refusal(&world, &update(changed(&world, |c| c.workers[0].size = 3)))
        }),
        (Code::PoolLastCp, "", {
            let world = running();
            refusal(&world, &update(changed(&world, |c| c.control_plane = None)))
        }),
        (
            Code::PoolDuplicate,
            "",
            validated(Code::PoolDuplicate, |c| c.workers[0].id = "cp".into()),
        ),
        (Code::AzUnknown, "", {
            let world = running();
            let there = update(changed(&world, |c| c.workers[0].azs = vec!["z9".into()]));
            refusal(&world, &there)
        }),
        (
            Code::TaintEffect,
            "",
            validated(Code::TaintEffect, |c| {
                c.workers[0].taints.push(Taint {
                    key: "gpu".into(),
                    value: None,
                    effect: "Never".into(),
                });
            }),
        ),
        (
            Code::LabelSyntax,
            "",
            validated(Code::LabelSyntax, |c| {
                c.workers[0].labels.insert("not a label".into(), "v".into());
            }),
        ),
        (Code::NameTaken, "", refusal(&running(), &create(spec()))),
        (Code::NotFound, "", refusal(&World::new(NOW), &delete())),
        (
            Code::Limit,
            "",
            validated(Code::Limit, |c| c.workers[0].size = u32::MAX),
        ),
        (Code::Unsupported, "", {
            let world = running();
            let other = update(changed(&world, |c| c.managed_by = ManagedBy::Palette));
            refusal(&world, &other)
        }),
        (
            Code::Invalid,
            "",
            validated(Code::Invalid, |c| c.priority = 10),
        ),
    ]
}

fn warnings() -> Vec<(Code, &'static str, Reported)> {
    let rolling = |strategy: Strategy| {
        let mut world = running();
        world.observed.machines.retain(|m| m.owner.is_some());
        let cluster = &mut world.desired.clusters[0];
        (cp(cluster).revision, cp(cluster).strategy) = ("r2".into(), strategy);
        world
    };
    let contract = previewed(
        &rolling(Strategy::ContractFirst),
        &PreviewOptions::default(),
    );
    vec![
        (Code::NoSpare, "", {
            let mut world = running();
            world.observed.machines.retain(|m| m.owner.is_some());
            let next = update(changed(&world, |c| cp(c).revision = "r2".into()));
            warning(Code::NoSpare, admit(&next, &world).unwrap())
        }),
        (Code::Orphans, "", {
            let mut world = deleting();
            world.desired.clusters[0].delete_requested_ms = Some(NOW - 900_000);
            warning(
                Code::Orphans,
                admit(&force(Role::TenantAdmin), &world).unwrap(),
            )
        }),
        (
            Code::CustomRoundedToZero,
            "",
            validated(Code::CustomRoundedToZero, |c| {
                c.workers[0].strategy = custom(Pct::Percent(0), Pct::Percent(10));
            }),
        ),
        (
            Code::ToleranceZero,
            "",
            found(Code::ToleranceZero, contract.risks.clone()),
        ),
        (Code::BelowSize, "", found(Code::BelowSize, contract.risks)),
        (Code::BelowFloor, "", {
            let mut world = running();
            world.desired.clusters[0].workers[0].revision = "r2".into();
            not_ready(&mut world, "w-1");
            let plan = previewed(&world, &PreviewOptions::default());
            found(Code::BelowFloor, plan.risks)
        }),
        (Code::ZoneSpread, "", {
            let mut world = running();
            let cluster = &mut world.desired.clusters[0];
            (cp(cluster).revision, cp(cluster).erase) = ("r2".into(), Erase::Secure);
            let held = |m: &Machine| {
                m.owner
                    .as_ref()
                    .is_some_and(|o| o.pool.as_deref() == Some("cp"))
            };
            for (i, m) in world.observed.machines.iter_mut().enumerate() {
                let zone = if held(m) { i + 1 } else { 1 };
                (m.zone, m.disk_gb) = (format!("z{zone}"), vec![4000]);
            }
            let plan = previewed(&world, &PreviewOptions::default());
            found(Code::ZoneSpread, plan.risks)
        }),
        (Code::WouldWait, "", {
            let theirs = PreviewOptions {
                planner: Some(lifecycle_core::Planner::ClusterApi),
                ..PreviewOptions::default()
            };
            let mut world = rolling(Strategy::ContractFirst);
            let workers = &mut world.desired.clusters[0].workers[0];
            (workers.strategy, workers.revision) = (Strategy::ContractFirst, "r2".into());
            workers.min_cpu = 32;
            found(Code::WouldWait, previewed(&world, &theirs).risks)
        }),
        (Code::MaxSteps, "", {
            let few = PreviewOptions {
                max_steps: 3,
                ..PreviewOptions::default()
            };
            let plan = previewed(&rolling(Strategy::ContractFirst), &few);
            found(Code::MaxSteps, plan.blockers)
        }),
        (Code::Paused, "", {
            let mut world = rolling(Strategy::ContractFirst);
            world.desired.clusters[0].paused = true;
            halted(Code::Paused, &world)
        }),
        (Code::Frozen, "", {
            let mut world = running();
            world.desired.clusters[0].workers[0].revision = "r2".into();
            let frozen = RolloutMemory {
                revision: "r2".into(),
                started_ms: NOW - 60_000,
                last_progress_ms: NOW - 60_000,
                failures: 2,
                failed_ms: Some(NOW - 30_000),
                frozen_ms: Some(NOW - 30_000),
                ..RolloutMemory::default()
            };
            let pool = PoolMemory {
                last_k: 2,
                reached: Some(2),
                rollout: Some(frozen),
                ..PoolMemory::default()
            };
            world.memory.pools.insert("c1/w".into(), pool);
            halted(Code::Frozen, &world)
        }),
        (Code::QuorumLost, "", {
            let mut world = rolling(Strategy::ExpandFirst);
            for member in &mut world.observed.etcd.get_mut("c1").unwrap().members[..2] {
                member.healthy = Tri::False;
            }
            halted(Code::QuorumLost, &world)
        }),
        (Code::Stuck, "", {
            let mut world = rolling(Strategy::ExpandFirst);
            world.desired.clusters[0].etcd = Etcd::Opaque;
            halted(Code::Stuck, &world)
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
const DRIVER_CODES: [Code; 14] = [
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
    let table = table();
    let mut printed = String::new();
    for (code, template, said) in &table {
        let (told, message, hint) = said.parts();
        assert_eq!(told, *code, "{message}");
        assert!(!hint.is_empty(), "{code} has no hint");
        assert!(
            template.is_empty() || matches_template(message, template),
            "{code}: {message:?} is not {template:?}"
        );
        let text = match said {
            Reported::Refusal(r) => r.to_string(),
            Reported::Finding(f) => {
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
    let named: Vec<(Code, u64)> = table()
        .into_iter()
        .filter_map(|(code, _, said)| match said {
            Reported::Refusal(r) => Some((code, r.retry_after_ms?)),
            Reported::Finding(_) => None,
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
