//! Document parsing: name suggestions, times, schedules, positions and proxy exclusions.

use lifecycle_core::{
    Code, Finding, Millis, moment_text,
    spec::{
        GatewayDocument, Located, Schedule, WorkerPoolDocument,
        tree::{Entry, Node, Position, Positions, Value},
    },
};
use serde_json::{Value as Json, json};

/// Reads a gateway document that has a proxy, after applying `change` to its JSON.
fn read_changed_gateway(change: impl FnOnce(&mut Json)) -> Result<GatewayDocument, Vec<String>> {
    let mut document = json!({
        "schema_version": 1, "name": "g", "domain": "lab.test", "size": 1,
        "machines": {"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 65},
        "proxy": {
            "http_proxy": "http://p:1", "https_proxy": "http://p:1",
            "no_proxy": ["10.0.0.0/8", ".maas", "example.com", "192.168.1.7", "fd00::/8", "lab.test"],
        },
    });
    change(&mut document);
    GatewayDocument::read(&Node::from_json(&document)).map_err(|findings| {
        let told = |finding: &Located<Finding>| format!("{:?}", finding.item);
        findings.iter().map(told).collect()
    })
}

#[test]
fn name_suggestion_matches_only_likely_typos() {
    for (name, near) in [
        ("min_cpus", Some("min_cpu")),
        ("min_mem_mib", Some("min_memory_mib")),
        ("zoens", None),
        ("availability_zone", Some("availability_zones")),
        ("mni_disk_gb", Some("min_disk_gb")),
        ("flavour", None),
    ] {
        let wrong =
            read_changed_gateway(|document| document["machines"][name] = 1.into()).unwrap_err();
        let hint = near.map_or("did you mean".to_owned(), |near| {
            format!("did you mean `{near}`?")
        });
        assert_eq!(
            wrong[0].contains(&hint),
            near.is_some(),
            "{name}: {wrong:?}"
        );
    }
}

#[test]
fn terraform_field_is_answered_with_the_path_from_its_mapping() {
    let outside = read_changed_gateway(|document| document["azs"] = 1.into()).unwrap_err();
    assert!(
        outside[0].contains("`machines.availability_zones`"),
        "{outside:?}"
    );

    let inside =
        read_changed_gateway(|document| document["machines"]["azs"] = 1.into()).unwrap_err();
    assert!(inside[0].contains("`availability_zones`"), "{inside:?}");
}

#[test]
fn no_proxy_matches_hosts_and_ranges() {
    for (url, is_direct) in [
        ("http://10.1.2.3:5240/MAAS", true),
        ("http://node1.maas/MAAS", true),
        ("http://maas:5240/MAAS", true),
        ("https://a.Example.com/MAAS", true),
        ("http://192.168.1.7/MAAS", true),
        ("http://[fd00::1]:5240/MAAS", true),
        ("http://11.0.0.1/MAAS", false),
        ("http://notexample.com/MAAS", false),
        ("http://[fe80::1]:5240/MAAS", false),
    ] {
        let access = json!({"url": url, "api_key": {"env": "KEY"}});
        let document = read_changed_gateway(|document| document["maas"] = access).unwrap();
        let findings = document.check();
        let is_told = findings.iter().any(|finding| finding.code == Code::NoProxy);
        assert_eq!(is_told, !is_direct, "{url}: {findings:?}");
    }
    for (subnet, is_direct) in [
        ("10.20.0.0/16", true),
        ("8.0.0.0/6", false),
        ("192.168.1.0/24", false),
    ] {
        let network = json!({"machine_subnet": subnet});
        let findings = read_changed_gateway(|document| document["network"] = network)
            .unwrap()
            .check();
        let is_told = findings.iter().any(|finding| finding.code == Code::NoProxy);
        assert_eq!(is_told, !is_direct, "{subnet}: {findings:?}");
    }
}

#[test]
fn cron_expressions_are_validated() {
    for good in [
        "0 3 * * 0",
        "*/15 * * * *",
        "0 0 1,15 * *",
        "30 2 * jan-mar mon-fri",
        "0 0 * * 7",
        "  5  4 * *  SUN ",
    ] {
        assert!(good.parse::<Schedule>().is_ok(), "{good}");
    }
    for bad in [
        "",
        "@daily",
        "0 3 * *",
        "0 3 * * 0 2026",
        "60 3 * * 0",
        "0 24 * * 0",
        "0 0 0 * *",
        "0 0 5-1 * *",
        "*/0 * * * *",
        "0 0 * foo *",
        "1, 2 * * *",
        "+1 0 * * *",
    ] {
        assert!(bad.parse::<Schedule>().is_err(), "{bad}");
    }
}

#[test]
fn position_falls_back_to_the_enclosing_value() {
    let at = |line, column| Some(Position { line, column });
    let root = Node {
        position: at(1, 1),
        value: Value::Map(vec![Entry {
            key: "a/b".into(),
            key_position: at(1, 1),
            value: Node {
                position: at(2, 3),
                value: Value::List(vec![Node {
                    position: at(2, 5),
                    value: Value::Null,
                }]),
            },
        }]),
    };
    let positions = Positions::of(&root);
    assert_eq!(positions.locate("/a~1b/0"), at(2, 5));
    assert_eq!(positions.locate("/a~1b/7/deeper"), at(1, 1));
    assert_eq!(positions.locate("/unknown"), at(1, 1));
    assert_eq!(Positions::default().locate("/unknown"), None);
}

#[test]
fn timestamps_match_calendar_dates() {
    for (at, text) in [
        (0, "1970-01-01 00:00:00 UTC"),
        (-1, "1969-12-31 23:59:59 UTC"),
        (951_782_400_000, "2000-02-29 00:00:00 UTC"),
        (951_868_800_000, "2000-03-01 00:00:00 UTC"),
        (1_735_689_599_999, "2024-12-31 23:59:59 UTC"),
        (4_107_542_400_000, "2100-03-01 00:00:00 UTC"),
        (1_770_000_120_000, "2026-02-02 02:42:00 UTC"),
    ] {
        assert_eq!(moment_text(at), text);
    }
    assert!(moment_text(Millis::MIN).ends_with("UTC") && moment_text(Millis::MAX).ends_with("UTC"));
}

#[test]
fn constructed_pool_has_the_defaults_of_a_parsed_pool() {
    let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192});
    let pool = json!({"name": "batch", "size": 2, "machines": machines});
    let read: WorkerPoolDocument = serde_json::from_value(pool).unwrap();
    let new = WorkerPoolDocument::new("batch", 2, read.machines.clone());
    assert_eq!(new, read);
}
