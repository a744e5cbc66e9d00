//! Address planning: checks counts against worked examples, and overlaps against a brute-force comparison.
#![allow(clippy::unwrap_used)]

use ipnet::IpNet;
use lifecycle_core::{
    ClusterSpec, Code, Desired, Erase, Finding, NetSpec, NetworkInput, NetworkOwner, NetworkPlan,
    PcgSpec, Pct, Policy, PoolSpec, Strategy, Subnet, plan_network, validate,
};
use proptest::prelude::{Strategy as _, any, prop, prop_assert, prop_assert_eq, proptest};

fn parse_cidr(text: &str) -> IpNet {
    text.parse().unwrap()
}

fn subnet(id: &str, cidr: &str, free_ips: u32) -> Subnet {
    Subnet::new(id, parse_cidr(cidr), free_ips)
}

fn cluster_spec(id: &str, control_plane: u32, workers: &[u32]) -> ClusterSpec {
    let spec = ClusterSpec::new(id).control_plane(PoolSpec::control_plane("cp", control_plane));
    let spec = spec.network(literal!(NetSpec {
        subnet: Some("s1".into()),
        ..NetSpec::default()
    }));
    workers.iter().enumerate().fold(spec, |spec, (i, size)| {
        spec.worker(PoolSpec::worker(format!("w{i}"), *size))
    })
}

fn plan_addresses(clusters: Vec<ClusterSpec>, subnets: Vec<Subnet>, policy: Policy) -> NetworkPlan {
    plan_network(&literal!(NetworkInput {
        desired: literal!(Desired {
            clusters,
            ..Desired::default()
        }),
        subnets,
        policy,
    }))
}

fn codes_and_paths(findings: &[Finding]) -> Vec<(Code, &str)> {
    findings.iter().map(|f| (f.code, f.path.as_str())).collect()
}

fn address_counts(steady: u32, peak: u32) -> NetworkOwner {
    literal!(NetworkOwner { steady, peak })
}

#[test]
fn address_plan_for_eight_nodes_on_nine_free_addresses() {
    let on = |free_ips| {
        plan_addresses(
            vec![cluster_spec("c1", 3, &[5])],
            vec![subnet("s1", "10.10.0.0/24", free_ips)],
            Policy::default(),
        )
    };
    let nine = on(9);
    assert_eq!(nine.owners["c1"], address_counts(9, 10));
    assert_eq!(
        (
            nine.subnets["s1"].steady,
            nine.subnets["s1"].peak,
            nine.subnets["s1"].headroom
        ),
        (9, 10, -1)
    );
    assert_eq!(
        codes_and_paths(&nine.findings),
        [(Code::IpPeak, "/clusters/0/network/subnet")]
    );
    assert_eq!(
        codes_and_paths(&on(8).findings),
        [(Code::IpShort, "/clusters/0/network/subnet")]
    );
    assert_eq!(
        codes_and_paths(&on(10).findings),
        [(Code::IpHeadroom, "/clusters/0/network/subnet")]
    );
    assert_eq!(codes_and_paths(&on(11).findings), []);
}

#[test]
fn peak_address_count_depends_on_strategy_and_policy() {
    let peak = |change: &dyn Fn(&mut ClusterSpec), policy: Policy| {
        let mut spec = cluster_spec("c1", 3, &[4, 10]);
        change(&mut spec);
        plan_addresses(vec![spec], Vec::new(), policy).owners["c1"].peak
    };
    let two_pools = || {
        literal!(Policy {
            max_pools_rolling: 2,
            ..Policy::default()
        })
    };
    let held = || {
        literal!(Policy {
            lease_held_while_returning: true,
            ..Policy::default()
        })
    };
    assert_eq!(peak(&|_| (), Policy::default()), 18 + 1);
    assert_eq!(peak(&|_| (), two_pools()), 18 + 2);
    assert_eq!(
        peak(&|c| c.workers[1].max_parallel = 3, Policy::default()),
        18 + 3
    );
    assert_eq!(
        peak(&|c| c.workers[1].max_parallel = 3, two_pools()),
        18 + 4
    );
    let contract = |c: &mut ClusterSpec| {
        for pool in c.control_plane.iter_mut().chain(&mut c.workers) {
            pool.strategy = Strategy::ContractFirst;
        }
    };
    assert_eq!(peak(&contract, Policy::default()), 18);
    assert_eq!(peak(&contract, held()), 18 + 1);
    assert_eq!(
        peak(&|_| (), held()),
        18 + 1,
        "held machines are waited for"
    );
    assert_eq!(
        peak(&|c| c.workers[0].erase = Erase::Secure, held()),
        18 + 2,
        "nobody waits for a slow erase"
    );
    let custom = |c: &mut ClusterSpec| {
        c.workers[1].max_parallel = 5;
        c.workers[1].strategy = Strategy::Custom {
            max_surge: Pct::Percent(25),
            max_unavailable: Pct::Count(1),
        };
    };
    assert_eq!(peak(&custom, Policy::default()), 18 + 3);
}

#[test]
fn address_plan_covers_gateways_and_machines_without_kubernetes() {
    let gateway = |id: &str, size| PcgSpec::new(id, PoolSpec::control_plane("gw", size));
    let desired = literal!(Desired {
        pcgs: vec![gateway("g1", 1), gateway("g3", 3)],
        clusters: vec![ClusterSpec::new("m").worker(PoolSpec::worker("w", 4))],
        ..Desired::default()
    });
    let plan = plan_network(&literal!(NetworkInput {
        desired,
        ..NetworkInput::default()
    }));
    assert_eq!(
        (plan.owners["g1"], plan.owners["g3"], plan.owners["m"]),
        (
            address_counts(2, 3),
            address_counts(4, 5),
            address_counts(4, 5)
        )
    );
}

#[test]
fn cluster_that_exhausts_a_subnet_is_reported() {
    let clusters = vec![
        cluster_spec("late", 3, &[]).requested_ms(9),
        cluster_spec("early", 3, &[]).requested_ms(1),
        cluster_spec("middle", 1, &[]).requested_ms(5),
    ];
    let plan = plan_addresses(
        clusters,
        vec![subnet("s1", "10.10.0.0/24", 9)],
        Policy::default(),
    );
    assert_eq!(
        codes_and_paths(&plan.findings),
        [(Code::IpShort, "/clusters/0/network/subnet")]
    );
    assert_eq!(plan.findings[0].args["missing"], 1);
}

#[test]
fn pools_may_live_in_subnets_of_their_own() {
    let mut spec = cluster_spec("c1", 3, &[5]);
    spec.workers[0].subnet = Some("s2".into());
    let plan = plan_addresses(
        vec![spec],
        vec![
            subnet("s1", "10.10.0.0/24", 100),
            subnet("s2", "10.20.0.0/24", 100),
        ],
        Policy::default(),
    );
    assert_eq!((plan.subnets["s1"].steady, plan.subnets["s1"].peak), (4, 5));
    assert_eq!(
        (
            plan.subnets["s2"].steady,
            plan.subnets["s2"].peak,
            plan.subnets["s2"].headroom
        ),
        (5, 6, 94)
    );
}

#[test]
fn overlap_finding_names_both_ranges_and_their_intersection() {
    let mut spec = cluster_spec("c1", 3, &[]);
    spec.network.pod_cidr = Some(parse_cidr("192.168.0.0/16"));
    let plan = plan_addresses(
        vec![spec],
        vec![subnet("s1", "192.168.10.0/24", 100)],
        Policy::default(),
    );
    assert_eq!(
        codes_and_paths(&plan.findings),
        [(Code::CidrOverlap, "/clusters/0/network/pod_cidr")]
    );
    assert_eq!(
        plan.findings[0].message,
        "pod CIDR 192.168.0.0/16 overlaps machine subnet 192.168.10.0/24 in 192.168.10.0–192.168.10.255"
    );
    let args = &plan.findings[0].args;
    assert_eq!(
        (&args["a"], &args["b"], &args["range"]),
        (
            &"192.168.0.0/16".into(),
            &"192.168.10.0/24".into(),
            &"192.168.10.0–192.168.10.255".into()
        )
    );
}

/// The codes for one cluster with these ranges on 10.10.0.0/24.
fn finding_codes(change: impl FnOnce(&mut NetSpec)) -> Vec<(Code, String)> {
    let mut spec = cluster_spec("c1", 3, &[5]);
    change(&mut spec.network);
    let plan = plan_addresses(
        vec![spec],
        vec![subnet("s1", "10.10.0.0/24", 100)],
        Policy::default(),
    );
    plan.findings
        .into_iter()
        .map(|f| (f.code, f.path.rsplit('/').next().unwrap().to_owned()))
        .collect()
}

#[test]
fn an_endpoint_address_belongs_to_one_cluster_or_gateway() {
    let with_vip = |id: &str, vip: &str| {
        let mut spec = cluster_spec(id, 1, &[]);
        spec.network.vip = vip.parse().ok();
        spec
    };
    let mut gateway = PcgSpec::new("g1", PoolSpec::control_plane("gw", 1));
    gateway.network.vip = "10.10.0.9".parse().ok();
    let desired = literal!(Desired {
        pcgs: vec![gateway],
        clusters: vec![
            with_vip("c1", "10.10.0.9"),
            with_vip("c2", "10.10.0.10"),
            with_vip("c3", "10.10.0.9"),
        ],
        ..Desired::default()
    });
    let findings = validate(&desired);
    let said: Vec<(&str, &str)> = findings.iter().map(|f| (&*f.path, &*f.message)).collect();
    assert_eq!(
        said,
        [
            (
                "/pcgs/0/network/vip",
                "virtual IP 10.10.0.9 is also used by \"c1\""
            ),
            (
                "/clusters/0/network/vip",
                "virtual IP 10.10.0.9 is also used by \"g1\""
            ),
            (
                "/clusters/2/network/vip",
                "virtual IP 10.10.0.9 is also used by \"g1\""
            ),
        ]
    );
}

#[test]
fn findings_have_numeric_arguments_and_correct_plurals() {
    let mut spec = cluster_spec("c1", 1, &[]);
    spec.network.pod_cidr = Some(parse_cidr("10.244.0.0/24"));
    let small = plan_addresses(
        vec![spec],
        vec![subnet("s1", "10.10.0.0/24", 1)],
        Policy::default(),
    );
    let [room, short] = &small.findings[..] else {
        panic!("{small}")
    };
    assert_eq!(
        (room.code, &room.args["max_nodes"]),
        (Code::CidrTooSmall, &1.into())
    );
    assert_eq!(
        room.message,
        "pod CIDR 10.244.0.0/24 fits 1 node with a /24 each, but the cluster needs up to 2"
    );
    assert_eq!(
        short.message,
        "not enough IP addresses in subnet \"s1\" for \"c1\": need 2, short by 1"
    );
    let machines = ClusterSpec::new("m").worker(PoolSpec::worker("w", 1));
    let machines = machines.network(literal!(NetSpec {
        subnet: Some("s1".into()),
        ..NetSpec::default()
    }));
    let none = plan_addresses(
        vec![machines],
        vec![subnet("s1", "10.10.0.0/24", 0)],
        Policy::default(),
    );
    assert_eq!(
        none.findings[0].message,
        "not enough IP addresses in subnet \"s1\" for \"m\": need 1, short by 1"
    );
}

#[test]
fn invalid_ranges_and_addresses_are_reported() {
    let set = |field: &'static str, value: &'static str| {
        move |n: &mut NetSpec| match field {
            "pods" => n.pod_cidr = Some(parse_cidr(value)),
            "services" => n.service_cidr = Some(parse_cidr(value)),
            _ => n.vip = value.parse().ok(),
        }
    };
    let one = |code: Code, field: &str| vec![(code, field.to_owned())];
    assert_eq!(
        finding_codes(set("services", "10.10.0.0/25")),
        one(Code::CidrOverlap, "service_cidr")
    );
    for reserved in [
        "172.17.0.0/20",
        "169.254.0.0/18",
        "127.0.0.0/16",
        "239.0.0.0/16",
        "160.0.0.0/3",
    ] {
        assert!(
            finding_codes(set("pods", reserved))
                .contains(&(Code::CidrOverlap, "pod_cidr".to_owned())),
            "{reserved}"
        );
    }
    assert_eq!(
        finding_codes(set("services", "10.96.0.0/29")),
        one(Code::CidrTooSmall, "service_cidr")
    );
    assert_eq!(
        finding_codes(set("services", "11.0.0.0/8")),
        one(Code::Invalid, "service_cidr")
    );
    assert_eq!(finding_codes(set("services", "10.96.0.0/28")), []);
    assert_eq!(finding_codes(set("services", "fd00::/108")), []);
    assert_eq!(
        finding_codes(set("services", "fd00::/107")),
        one(Code::Invalid, "service_cidr")
    );
    assert_eq!(finding_codes(set("vip", "10.10.0.250")), []);
    for nobodys in ["10.10.0.0", "10.10.0.255"] {
        assert_eq!(
            finding_codes(set("vip", nobodys)),
            one(Code::Invalid, "vip")
        );
    }
    assert_eq!(
        finding_codes(set("vip", "10.11.0.250")),
        one(Code::VipOutsideSubnet, "vip")
    );
    let vip_in = |field| {
        move |n: &mut NetSpec| {
            set(field, "10.96.0.0/12")(n);
            n.vip = "10.100.0.1".parse().ok();
        }
    };
    assert_eq!(
        finding_codes(vip_in("services")),
        [
            (Code::VipInCidr, "vip".to_owned()),
            (Code::VipOutsideSubnet, "vip".to_owned())
        ]
    );
    assert_eq!(finding_codes(vip_in("pods"))[0].0, Code::VipInCidr);
    // The peak is nine nodes. A /21 contains eight /24 blocks, and a /20 contains 16.
    assert_eq!(
        finding_codes(set("pods", "10.244.0.0/21")),
        one(Code::CidrTooSmall, "pod_cidr")
    );
    assert_eq!(finding_codes(set("pods", "10.244.0.0/20")), []);
    assert_eq!(
        finding_codes(set("pods", "10.244.0.0/25")),
        one(Code::CidrTooSmall, "pod_cidr")
    );
    assert_eq!(finding_codes(set("pods", "fd00:1::/56")), []);
    assert_eq!(
        finding_codes(|n| (n.pod_cidr, n.node_mask) = (Some(parse_cidr("10.244.0.0/16")), 33)),
        one(Code::Invalid, "node_mask")
    );
}

#[test]
fn default_pod_range_overlaps_common_machine_networks() {
    let with = |pods: Option<&str>, own: &str, other: &str| {
        let mut spec = cluster_spec("c1", 3, &[]);
        spec.network.pod_cidr = pods.map(parse_cidr);
        codes_and_paths(
            &plan_addresses(
                vec![spec],
                vec![subnet("s1", own, 100), subnet("s2", other, 100)],
                Policy::default(),
            )
            .findings,
        )
        .into_iter()
        .map(|(c, _)| c)
        .collect::<Vec<_>>()
    };
    assert_eq!(
        with(None, "192.168.4.0/24", "10.20.0.0/24"),
        [Code::MaasDefaultSubnet]
    );
    assert_eq!(with(None, "10.10.0.0/24", "10.20.0.0/24"), []);
    assert_eq!(
        with(Some("192.168.0.0/16"), "10.10.0.0/24", "192.168.4.0/24"),
        [Code::MaasDefaultSubnet]
    );
    assert_eq!(
        with(Some("10.244.0.0/16"), "10.10.0.0/24", "192.168.4.0/24"),
        []
    );
}

#[test]
fn pod_ranges_may_overlap_across_clusters_unless_routed() {
    let pods = |cidr: &str, routable_pods| {
        let mut spec = cluster_spec(&format!("c{}", cidr.len()), 3, &[]);
        (spec.network.pod_cidr, spec.network.routable_pods) =
            (Some(parse_cidr(cidr)), routable_pods);
        spec
    };
    let judge = |a: ClusterSpec, mut b: ClusterSpec| {
        b.id = "other".into();
        codes_and_paths(&plan_addresses(vec![a, b], Vec::new(), Policy::default()).findings)
            .into_iter()
            .map(|(c, p)| (c, p.to_owned()))
            .collect::<Vec<_>>()
    };
    let second = "/clusters/1/network/pod_cidr".to_owned();
    assert_eq!(
        judge(pods("10.244.0.0/16", false), pods("10.244.0.0/16", false)),
        [(Code::PodsShared, second.clone())]
    );
    assert_eq!(
        judge(pods("10.244.0.0/16", true), pods("10.244.0.0/17", false)),
        [(Code::CidrOverlap, second.clone())]
    );
    assert_eq!(
        judge(pods("10.244.0.0/17", false), pods("10.244.0.0/16", true)),
        [(Code::CidrOverlap, second)]
    );
    assert_eq!(
        judge(pods("10.244.0.0/16", true), pods("10.245.0.0/16", true)),
        []
    );
}

#[test]
fn many_clusters_with_the_same_range_are_planned_in_reasonable_time() {
    let clusters = |shared: bool| {
        (0..10_000_u32).map(move |k| {
            let mut spec = cluster_spec(&format!("c{k}"), 3, &[2]);
            let (a, b) = if shared { (244, 0) } else { (k / 256, k % 256) };
            spec.network.pod_cidr = Some(parse_cidr(&format!(
                "10.{}.{b}.0/{}",
                a % 256,
                if shared { 16 } else { 24 }
            )));
            spec.network.node_mask = 28;
            spec
        })
    };
    let shared = plan_addresses(
        clusters(true).collect(),
        vec![subnet("s1", "172.20.0.0/16", 60_000)],
        Policy::default(),
    );
    assert_eq!(
        shared
            .findings
            .iter()
            .filter(|f| f.code == Code::PodsShared)
            .count(),
        9_999
    );
    let apart = plan_addresses(clusters(false).collect(), Vec::new(), Policy::default());
    assert_eq!(codes_and_paths(&apart.findings), []);
}

fn arbitrary_net() -> impl proptest::strategy::Strategy<Value = IpNet> {
    (0_u8..4, any::<u8>(), 8_u8..=30)
        .prop_map(|(a, b, prefix)| IpNet::new([10, a, b, 0].into(), prefix).unwrap().trunc())
}

proptest! {
    #[test]
    fn every_overlap_is_reported_and_nothing_else(nets in prop::collection::vec((arbitrary_net(), any::<bool>()), 0..8)) {
        let clusters: Vec<ClusterSpec> = nets.iter().enumerate().map(|(k, (pods, routable))| {
            let mut spec = cluster_spec(&format!("c{k}"), 1, &[]);
            (spec.network.pod_cidr, spec.network.node_mask, spec.network.routable_pods) = (Some(*pods), 32, *routable);
            spec
        }).collect();
        let findings = plan_addresses(clusters, Vec::new(), Policy::default()).findings;
        let overlap = |a: usize, b: usize| nets[a].0.contains(&nets[b].0) || nets[b].0.contains(&nets[a].0);
        let pairs: Vec<(usize, usize)> = (0..nets.len()).flat_map(|b| (0..b).map(move |a| (a, b))).filter(|(a, b)| overlap(*a, *b)).collect();
        let routed = pairs.iter().any(|(a, b)| nets[*a].1 || nets[*b].1);
        prop_assert_eq!(findings.iter().any(|f| f.code == Code::CidrOverlap), routed);
        prop_assert_eq!(findings.iter().any(|f| matches!(f.code, Code::CidrOverlap | Code::PodsShared)), !pairs.is_empty());
        for finding in &findings {
            let at: usize = finding.path.split('/').nth(2).unwrap().parse().unwrap();
            let with: usize = finding.args["with"].as_str().unwrap()[1..].parse().unwrap();
            prop_assert!(pairs.contains(&(with.min(at), with.max(at))), "{}", finding);
        }
    }
}

#[test]
fn pod_range_that_exactly_fits_the_peak_is_enough() {
    let findings = |prefix: u8| {
        let mut spec = cluster_spec("c1", 3, &[]);
        spec.network.pod_cidr = Some(parse_cidr(&format!("10.244.0.0/{prefix}")));
        let subnets = vec![subnet("s1", "10.10.0.0/24", 100)];
        let plan = plan_addresses(vec![spec], subnets, Policy::default());
        plan.findings.iter().map(|f| f.code).collect::<Vec<_>>()
    };
    // Three nodes plus one surge node. A /22 contains four /24 blocks.
    assert_eq!(findings(22), []);
    assert_eq!(findings(23), [Code::CidrTooSmall]);
}

#[test]
fn the_endpoint_is_not_the_gateway_of_its_subnet() {
    for (vip, expected) in [
        (
            "10.10.0.1",
            vec![(Code::Invalid, "/clusters/0/network/vip")],
        ),
        ("10.10.0.2", vec![]),
    ] {
        let mut spec = cluster_spec("c1", 3, &[]);
        spec.network.vip = vip.parse().ok();
        let mut s1 = subnet("s1", "10.10.0.0/24", 100);
        s1.gateway = "10.10.0.1".parse().ok();
        let plan = plan_addresses(vec![spec], vec![s1], Policy::default());
        assert_eq!(codes_and_paths(&plan.findings), expected, "{vip}");
    }
}

#[test]
fn pool_subnet_overrides_cluster_subnet() {
    // The control plane uses s2, the workers use s3, and the cluster's default is s1.
    let spec = |vip: &str, pods: &str| {
        let mut spec = cluster_spec("c1", 3, &[2]);
        spec.control_plane.as_mut().unwrap().subnet = Some("s2".into());
        spec.workers[0].subnet = Some("s3".into());
        (spec.network.vip, spec.network.pod_cidr) = (vip.parse().ok(), Some(parse_cidr(pods)));
        spec
    };
    let codes = |vip: &str, pods: &str| {
        let subnets = ["1", "2", "3"].map(|k| {
            let cidr = format!("10.{k}0.0.0/24");
            subnet(&format!("s{k}"), &cidr, 100)
        });
        let plan = plan_addresses(vec![spec(vip, pods)], subnets.into(), Policy::default());
        plan.findings.iter().map(|f| f.code).collect::<Vec<_>>()
    };
    assert_eq!(codes("10.20.0.9", "10.244.0.0/16"), []);
    assert_eq!(
        codes("10.10.0.9", "10.244.0.0/16"),
        [Code::VipOutsideSubnet]
    );
    for own in ["10.10.0.0/16", "10.20.0.0/16", "10.30.0.0/16"] {
        assert!(
            codes("10.20.0.9", own).contains(&Code::CidrOverlap),
            "pods in {own} meet machines"
        );
    }
}
