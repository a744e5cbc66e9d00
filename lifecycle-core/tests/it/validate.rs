//! Static validation: each mistake produces its code and path, and no other finding.
#![allow(clippy::unwrap_used)]

use lifecycle_core::{
    ClusterSpec, Code, Desired, Finding, ManagedBy, PcgSpec, Pct, PoolRole, PoolSpec, Severity,
    Strategy, Taint, Version, validate,
};

fn valid_cluster() -> ClusterSpec {
    ClusterSpec::new("c1")
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", 2))
}

fn gateway_spec(size: u32) -> PcgSpec {
    PcgSpec::new("g1", PoolSpec::control_plane("gw", size))
}

fn validate_changed(change: impl FnOnce(&mut ClusterSpec)) -> Vec<Finding> {
    let mut spec = valid_cluster();
    change(&mut spec);
    validate(&literal!(Desired {
        clusters: vec![spec],
        ..Desired::default()
    }))
}

fn codes_and_paths(findings: &[Finding]) -> Vec<(Code, &str)> {
    for finding in findings {
        assert!(
            !finding.message.is_empty() && !finding.hint.is_empty(),
            "{finding:?}"
        );
        assert_eq!(
            finding.severity == Severity::Warning,
            finding.code.is_warning()
        );
    }
    findings.iter().map(|f| (f.code, f.path.as_str())).collect()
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

#[test]
fn valid_cluster_and_gateway_have_no_findings() {
    assert_eq!(validate_changed(|_| ()), []);
    assert_eq!(
        validate(&literal!(Desired {
            pcgs: vec![gateway_spec(1)],
            ..Desired::default()
        })),
        []
    );
    assert_eq!(validate(&Desired::default()), []);
}

#[test]
fn control_plane_size_is_validated() {
    for (size, code) in [
        (0, Code::CpSizeZero),
        (2, Code::CpSizeEven),
        (4, Code::CpSizeEven),
        (6, Code::CpSizeEven),
        (8, Code::CpSizeTooLarge),
        (9, Code::CpSizeTooLarge),
        (u32::MAX - 1, Code::CpSizeTooLarge),
    ] {
        let findings = validate_changed(|c| control_plane_mut(c).size = size);
        let about_size: Vec<_> = findings
            .iter()
            .filter(|f| f.code != Code::Limit)
            .cloned()
            .collect();
        assert_eq!(
            codes_and_paths(&about_size),
            [(code, "/clusters/0/control_plane/size")],
            "{size}"
        );
        assert_eq!(
            about_size[0].message,
            format!("the control plane must have 1, 3, 5 or 7 nodes, found {size}")
        );
    }
    for size in [1, 3, 5, 7] {
        assert_eq!(
            validate_changed(|c| control_plane_mut(c).size = size),
            [],
            "{size}"
        );
    }
    let seven = |allowed| {
        validate_changed(move |c| {
            (
                control_plane_mut(c).size,
                c.managed_by,
                c.allow_large_control_plane,
            ) = (7, ManagedBy::Palette, allowed);
        })
    };
    assert_eq!(
        codes_and_paths(&seven(false)),
        [(Code::CpSizeTooLarge, "/clusters/0/control_plane/size")]
    );
    assert_eq!(seven(true), []);
}

#[test]
fn each_error_has_its_code_and_path() {
    type SpecChange = fn(&mut ClusterSpec);
    let rows: [(SpecChange, Code, &str); 27] = [
        (
            |c| {
                (control_plane_mut(c).size, control_plane_mut(c).strategy) =
                    (1, Strategy::ContractFirst);
            },
            Code::CpContractSingle,
            "/clusters/0/control_plane/strategy",
        ),
        (
            |c| control_plane_mut(c).strategy = custom_strategy(Pct::Count(1), Pct::Count(0)),
            Code::CpStrategy,
            "/clusters/0/control_plane/strategy",
        ),
        (
            |c| control_plane_mut(c).max_parallel = 2,
            Code::CpStrategy,
            "/clusters/0/control_plane/max_parallel",
        ),
        (
            |c| control_plane_mut(c).skip_update = true,
            Code::Invalid,
            "/clusters/0/control_plane/skip_update",
        ),
        (
            |c| control_plane_mut(c).node_repave_interval_s = 60,
            Code::Invalid,
            "/clusters/0/control_plane/node_repave_interval_s",
        ),
        (
            |c| control_plane_mut(c).max_unhealthy = Pct::Count(2),
            Code::Invalid,
            "/clusters/0/control_plane/max_unhealthy",
        ),
        (
            |c| control_plane_mut(c).role = PoolRole::Worker,
            Code::Invalid,
            "/clusters/0/control_plane/role",
        ),
        (
            |c| c.workers[0].role = PoolRole::ControlPlane,
            Code::Invalid,
            "/clusters/0/workers/0/role",
        ),
        (
            |c| c.workers[0].allow_workloads = true,
            Code::Invalid,
            "/clusters/0/workers/0/allow_workloads",
        ),
        (
            |c| c.workers[0].max_parallel = 0,
            Code::Invalid,
            "/clusters/0/workers/0/max_parallel",
        ),
        (
            |c| c.workers[0].max_unhealthy = Pct::Percent(101),
            Code::Invalid,
            "/clusters/0/workers/0/max_unhealthy",
        ),
        (
            |c| c.workers[0].strategy = custom_strategy(Pct::Count(0), Pct::Percent(0)),
            Code::SurgeAndUnavailableZero,
            "/clusters/0/workers/0/strategy",
        ),
        (
            |c| c.workers[0].strategy = custom_strategy(Pct::Percent(0), Pct::Percent(10)),
            Code::CustomRoundedToZero,
            "/clusters/0/workers/0/strategy",
        ),
        (
            |c| c.workers[0].strategy = custom_strategy(Pct::Count(2), Pct::Count(0)),
            Code::Unsupported,
            "/clusters/0/workers/0/strategy/custom/max_surge",
        ),
        (
            |c| c.workers[0].strategy = custom_strategy(Pct::Count(0), Pct::Percent(100)),
            Code::Unsupported,
            "/clusters/0/workers/0/strategy/custom/max_unavailable",
        ),
        (
            |c| c.workers[0].id = "cp".into(),
            Code::PoolDuplicate,
            "/clusters/0/workers/0/id",
        ),
        (
            |c| c.workers[0].id = "W".into(),
            Code::Invalid,
            "/clusters/0/workers/0/id",
        ),
        (|c| c.id = "x".repeat(64), Code::Invalid, "/clusters/0/id"),
        (|c| c.priority = 10, Code::Invalid, "/clusters/0/priority"),
        (
            |c| c.workers[0].azs = vec!["z1".into(), "z1".into()],
            Code::Invalid,
            "/clusters/0/workers/0/azs/1",
        ),
        (
            |c| c.workers[0].tags = vec![String::new()],
            Code::Invalid,
            "/clusters/0/workers/0/tags/0",
        ),
        (
            |c| c.workers[0].labels = [("a~b/c d".to_owned(), "v".to_owned())].into(),
            Code::LabelSyntax,
            "/clusters/0/workers/0/labels/a~0b~1c d",
        ),
        (
            |c| c.workers[0].taints = vec![taint("gpu", "Never")],
            Code::TaintEffect,
            "/clusters/0/workers/0/taints/0/effect",
        ),
        (
            |c| control_plane_mut(c).taints = vec![taint("", "NoExecute")],
            Code::LabelSyntax,
            "/clusters/0/control_plane/taints/0/key",
        ),
        (
            |c| {
                control_plane_mut(c).taints =
                    vec![taint("a", "NoExecute"), taint("a", "NoExecute")];
            },
            Code::Invalid,
            "/clusters/0/control_plane/taints/1",
        ),
        (
            |c| set_k8s_versions(c, (1, 33, 0), (1, 34, 0)),
            Code::VersionSkew,
            "/clusters/0/workers/0/k8s_version",
        ),
        (
            |c| set_k8s_versions(c, (1, 33, 0), (1, 29, 9)),
            Code::VersionSkew,
            "/clusters/0/workers/0/k8s_version",
        ),
    ];
    for (change, code, path) in rows {
        let findings = validate_changed(change);
        assert_eq!(codes_and_paths(&findings), [(code, path)], "{findings:?}");
    }
    assert_eq!(
        validate_changed(|c| set_k8s_versions(c, (1, 33, 0), (1, 30, 0))),
        []
    );
    assert_eq!(
        validate_changed(
            |c| c.workers[0].strategy = custom_strategy(Pct::Percent(50), Pct::Count(0))
        ),
        []
    );
    assert_eq!(validate_changed(|c| c.workers[0].size = 0), []);
}

fn taint(key: &str, effect: &str) -> Taint {
    Taint::new(key, "", effect)
}

fn set_k8s_versions(c: &mut ClusterSpec, control_plane: (u32, u32, u32), worker: (u32, u32, u32)) {
    control_plane_mut(c).k8s_version = Some(Version::new(
        control_plane.0,
        control_plane.1,
        control_plane.2,
    ));
    c.workers[0].k8s_version = Some(Version::new(worker.0, worker.1, worker.2));
}

#[test]
fn clusters_and_gateways_share_one_namespace() {
    let mut other = valid_cluster();
    other.id = "g1".into();
    let desired = literal!(Desired {
        pcgs: vec![gateway_spec(1)],
        clusters: vec![other.clone(), other],
        ..Desired::default()
    });
    assert_eq!(
        codes_and_paths(&validate(&desired)),
        [
            (Code::NameTaken, "/clusters/0/id"),
            (Code::NameTaken, "/clusters/1/id")
        ]
    );
}

#[test]
fn gateways_have_one_or_three_nodes() {
    for size in [0, 2, 4, 5, 7] {
        let findings = validate(&literal!(Desired {
            pcgs: vec![gateway_spec(size)],
            ..Desired::default()
        }));
        assert_eq!(
            codes_and_paths(&findings),
            [(Code::PcgSize, "/pcgs/0/pool/size")],
            "{size}"
        );
    }
    let mut contracting = gateway_spec(1);
    contracting.pool.strategy = Strategy::ContractFirst;
    assert_eq!(
        codes_and_paths(&validate(&literal!(Desired {
            pcgs: vec![contracting],
            ..Desired::default()
        }))),
        [(Code::CpContractSingle, "/pcgs/0/pool/strategy")]
    );
}

#[test]
fn schema_version_and_global_limits_are_checked() {
    let desired = literal!(Desired {
        schema_version: 2,
        ..Desired::default()
    });
    assert_eq!(
        codes_and_paths(&validate(&desired)),
        [(Code::Unsupported, "/schema_version")]
    );
    assert_eq!(
        codes_and_paths(&validate_changed(|c| c.workers[0].size = u32::MAX)),
        [(Code::Limit, "/clusters")]
    );
}

#[test]
fn ranges_are_validated_without_maas() {
    let ranges = |pods: &'static str, services: &'static str| {
        validate_changed(move |c| {
            (c.network.pod_cidr, c.network.service_cidr) =
                (pods.parse().ok(), services.parse().ok());
        })
    };
    assert_eq!(ranges("10.244.0.0/16", "10.96.0.0/12"), []);
    assert_eq!(
        codes_and_paths(&ranges("10.100.0.0/16", "10.96.0.0/12")),
        [(Code::CidrOverlap, "/clusters/0/network/pod_cidr")]
    );
    assert_eq!(
        codes_and_paths(&ranges("10.244.3.0/16", "10.96.0.0/12")),
        [(Code::CidrNotCanonical, "/clusters/0/network/pod_cidr")]
    );
    assert_eq!(
        ranges("10.244.3.0/16", "10.96.0.0/12")[0].hint,
        "use 10.244.0.0/16"
    );
}

#[test]
fn findings_come_in_the_order_of_the_document_each_time() {
    let desired = literal!(Desired {
        clusters: (0..3)
            .map(|k| {
                ClusterSpec::new(format!("c{k}"))
                    .control_plane(PoolSpec::control_plane("cp", 2))
                    .worker(PoolSpec::worker("cp", 1))
            })
            .collect(),
        ..Desired::default()
    });
    let findings = validate(&desired);
    assert_eq!(findings, validate(&desired));
    let places: Vec<&str> = findings.iter().map(|f| f.path.as_str()).collect();
    let mut sorted = places.clone();
    sorted.sort_by_key(|path| path.split('/').nth(2).unwrap().to_owned());
    assert_eq!(places, sorted);
}

#[test]
fn control_plane_strategy_must_replace_exactly_one_node_at_a_time() {
    for n in [0, 2] {
        assert_eq!(
            codes_and_paths(&validate_changed(|c| control_plane_mut(c).max_parallel = n)),
            [(Code::CpStrategy, "/clusters/0/control_plane/max_parallel")],
            "{n}"
        );
    }
}

#[test]
fn worker_with_another_major_version_is_rejected() {
    for worker in [(1, 33, 0), (3, 33, 0)] {
        assert_eq!(
            codes_and_paths(&validate_changed(|c| set_k8s_versions(
                c,
                (2, 33, 0),
                worker
            ))),
            [(Code::VersionSkew, "/clusters/0/workers/0/k8s_version")]
        );
    }
}

#[test]
fn label_names_and_prefixes_have_length_limits() {
    let prefix = |n: usize| format!("{}/x", ["a".repeat(n - 4).as_str(), "b.c"].join("."));
    for (key, fits) in [
        ("x".repeat(63), true),
        ("x".repeat(64), false),
        (prefix(253), true),
        (prefix(254), false),
    ] {
        let labelled = |c: &mut ClusterSpec| {
            c.workers[0].labels.insert(key.clone(), "y".into());
        };
        assert_eq!(validate_changed(labelled).is_empty(), fits, "{}", key.len());
    }
    for key in ["a", "app", "node-role.kubernetes.io/gpu", "A.b_c-1"] {
        let labelled =
            |c: &mut ClusterSpec| c.workers[0].labels = [(key.into(), "v1.2".into())].into();
        assert!(validate_changed(labelled).is_empty(), "{key}");
    }
    for key in ["", "-a", "a-", "/a", "a/", "UPPER.example/x", "a/b/c", "ä"] {
        let labelled =
            |c: &mut ClusterSpec| c.workers[0].labels = [(key.into(), String::new())].into();
        assert!(!validate_changed(labelled).is_empty(), "{key}");
    }
    assert!(
        !validate_changed(|c| c.workers[0].labels = [("a".into(), "no space".into())].into())
            .is_empty()
    );
}

#[test]
fn taints_are_duplicates_only_with_the_same_effect() {
    let with = |effects: [&str; 2]| {
        let taints = effects.map(|e| taint("gpu", e));
        let findings = validate_changed(|c| c.workers[0].taints = taints.into());
        findings.iter().map(|f| f.code).collect::<Vec<_>>()
    };
    assert_eq!(with(["NoSchedule", "NoExecute"]), []);
    assert_eq!(with(["NoSchedule", "NoSchedule"]), [Code::Invalid]);
}
