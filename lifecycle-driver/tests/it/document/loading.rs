//! Loading and validation of correct and incorrect documents.

use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{ClusterDocument, Schedule};
use lifecycle_core::{
    Code, Machine, MachineStatus, ManagedBy, Severity, Strategy, World, check_capacity,
};
use lifecycle_driver::document::{
    DocumentError, decode, locate, read_checked_cluster, read_checked_gateway, read_cluster,
    read_gateway, read_tree, read_trees,
};
use proptest::prelude::*;

const EXAMPLE: &str = include_str!("../../../../examples/cluster.yaml");

fn cluster_schema() -> serde_json::Value {
    serde_json::from_str(include_str!(
        "../../../../lifecycle-core/schemas/cluster-document.json"
    ))
    .unwrap()
}

/// Code, line and path of each finding.
fn finding_summaries(error: &DocumentError) -> Vec<(Code, u32, &str)> {
    error
        .findings()
        .iter()
        .map(|f| {
            (
                f.item.code,
                f.position.map_or(0, |p| p.line),
                f.item.path.as_str(),
            )
        })
        .collect()
}

fn line_number(text: &str, needle: &str) -> u32 {
    1 + u32::try_from(text.lines().position(|line| line.contains(needle)).unwrap()).unwrap()
}

/// The example with one piece of text replaced.
fn example_with(from: &str, to: &str) -> String {
    assert_eq!(EXAMPLE.matches(from).count(), 1, "{from}");
    EXAMPLE.replace(from, to)
}

#[test]
fn example_cluster_loads_without_warnings() {
    let (document, _, warnings) = read_checked_cluster(EXAMPLE).unwrap_or_else(|e| panic!("{e}"));
    assert_eq!(warnings, []);
    assert_eq!(document.name, "edge-lab");
    assert_eq!(
        (document.control_plane.size, document.workers[0].size),
        (3, 2)
    );
    assert_eq!(document.workers[0].rolling_update, Strategy::ExpandFirst);
    assert_eq!(
        document
            .features
            .machine_management
            .as_ref()
            .unwrap()
            .schedule
            .as_ref()
            .map(Schedule::as_str),
        Some("0 3 * * 0")
    );
    let plan = document.plan();
    assert_eq!(
        (plan.managed_by, plan.pcg_id.as_deref()),
        (ManagedBy::Palette, Some("maas-gateway"))
    );
    assert_eq!(plan.network.subnet.as_deref(), Some("10-10-0-0-24"));
}

#[test]
fn example_cluster_matches_its_json_schema() {
    let schema_path = EXAMPLE
        .lines()
        .next()
        .unwrap()
        .split_once("$schema=")
        .unwrap()
        .1;
    assert_eq!(
        schema_path,
        "../lifecycle-core/schemas/cluster-document.json"
    );
    let data = read_tree(EXAMPLE).unwrap().to_json();
    let validator = jsonschema::validator_for(&cluster_schema()).unwrap();
    let errors: Vec<String> = validator
        .iter_errors(&data)
        .map(|e| format!("{}: {e}", e.instance_path()))
        .collect();
    assert_eq!(errors, Vec::<String>::new());
    let mut wrong = data;
    wrong["control_plane"]["sise"] = 3.into();
    assert!(
        !validator.is_valid(&wrong),
        "the schema refuses unknown fields"
    );
}

#[test]
fn document_reader_and_serde_produce_the_same_document() {
    let (document, _) = read_cluster(EXAMPLE).unwrap();
    let json = serde_json::to_value(&document).unwrap();
    assert_eq!(
        serde_json::from_value::<ClusterDocument>(json.clone()).unwrap(),
        document
    );
    assert_eq!(
        ClusterDocument::read(&Node::from_json(&json)).unwrap(),
        document
    );
}

#[test]
fn autoscaling_bounds_must_be_complete_and_ordered() {
    for (bounds, path) in [
        ("min_size: 1", "/workers/0/min_size"),
        ("max_size: 4", "/workers/0/max_size"),
        ("min_size: 3\n    max_size: 2", "/workers/0/max_size"),
    ] {
        let text = example_with("    size: 2\n", &format!("    size: 2\n    {bounds}\n"));
        let error = read_checked_cluster(&text).unwrap_err();
        let field = format!("    {}:", path.rsplit('/').next().unwrap());
        assert_eq!(
            finding_summaries(&error),
            [(Code::Invalid, line_number(&text, &field), path)]
        );
    }
    let text = example_with(
        "    size: 2\n",
        "    size: 2\n    min_size: 1\n    max_size: 4\n",
    );
    assert!(read_checked_cluster(&text).is_ok());
}

#[test]
fn multiple_structural_errors_are_all_reported() {
    let text = EXAMPLE
        .replace("  size: 3\n", "  sise: 3\n")
        .replace("min_cpu: 8\n", "min_cpu: eight\n")
        .replace("domain: lab.test\n", "")
        .replace(
            "rolling_update: expand_first\n    # Without",
            "rolling_update: expand\n    # Without",
        )
        .replace(
            "pod_cidr: 10.244.0.0/16\n  service",
            "pod_cidr: 10.244.0.0/33\n  service",
        );
    let error = read_cluster(&text).unwrap_err();
    assert_eq!(
        finding_summaries(&error),
        [
            (Code::Required, 7, "/domain"),
            (
                Code::Invalid,
                line_number(&text, "pod_cidr: 10.244.0.0/33"),
                "/network/pod_cidr"
            ),
            (
                Code::UnknownField,
                line_number(&text, "sise"),
                "/control_plane/sise"
            ),
            (
                Code::Type,
                line_number(&text, "eight"),
                "/workers/0/machines/min_cpu"
            ),
            (
                Code::Invalid,
                line_number(&text, "# Without a spare") - 1,
                "/workers/0/rolling_update"
            ),
        ]
    );
    let text = error.in_file("cluster.yaml").to_string();
    assert!(
        text.contains(": E_UNKNOWN_FIELD: unknown field `sise` (did you mean `size`?)"),
        "{text}"
    );
    assert!(
        text.lines().all(|line| line.starts_with("cluster.yaml:")),
        "{text}"
    );
}

#[test]
fn semantic_errors_include_line_and_path() {
    let overlap = example_with(
        "pod_cidr: 10.244.0.0/16\n  service",
        "pod_cidr: 10.10.0.0/16\n  service",
    );
    let error = read_checked_cluster(&overlap).unwrap_err();
    assert_eq!(
        finding_summaries(&error),
        [(
            Code::CidrOverlap,
            line_number(&overlap, "pod_cidr: 10.10"),
            "/network/pod_cidr"
        )]
    );
    assert!(
        error.to_string().contains(
            "pod CIDR 10.10.0.0/16 overlaps machine subnet 10.10.0.0/24 in 10.10.0.0–10.10.0.255"
        ),
        "{error}"
    );

    let even = example_with("  size: 3\n", "  size: 4\n");
    let error = read_checked_cluster(&even).unwrap_err();
    assert_eq!(
        finding_summaries(&error),
        [(
            Code::CpSizeEven,
            line_number(&even, "size: 4"),
            "/control_plane/size"
        )]
    );

    let zones = example_with("[default, zone-a]\n", "[default, default]\n");
    let error = read_checked_cluster(&zones).unwrap_err();
    assert_eq!(
        finding_summaries(&error),
        [(
            Code::Invalid,
            line_number(&zones, "default, default"),
            "/workers/0/machines/availability_zones/1"
        )]
    );
}

#[test]
fn structural_and_semantic_errors_are_reported_together() {
    let text = EXAMPLE
        .replace("  size: 3\n", "  size: 4\n")
        .replace("domain: lab.test\n", "domian: lab.test\n")
        .replace("min_cpu: 8\n", "min_cpu: eight\n")
        .replace("ttl_hours: 720", "ttl_hour: 720")
        .replace("    size: 2\n", "    size: 2\n    allow_workloads: true\n")
        .replace(
            "service_cidr: 10.96.0.0/12",
            "service_cidr: 10.244.128.0/20",
        )
        .replace("[default, zone-a]\n", "[default, default]\n")
        .replace("- ssh-ed25519 ", "- ")
        .replace("kubernetes_version: \"1.32.8\"", "kubernetes_version: 1.32");
    let error = read_checked_cluster(&text).unwrap_err();
    assert_eq!(
        finding_summaries(&error),
        [
            (Code::UnknownField, line_number(&text, "domian"), "/domian"),
            (
                Code::Type,
                line_number(&text, "kubernetes_version: 1.32"),
                "/kubernetes_version"
            ),
            (Code::Invalid, line_number(&text, "- AAAA"), "/ssh_keys/0"),
            (
                Code::CidrOverlap,
                line_number(&text, "pod_cidr: 10.244"),
                "/network/pod_cidr"
            ),
            (
                Code::CpSizeEven,
                line_number(&text, "size: 4"),
                "/control_plane/size"
            ),
            (
                Code::UnknownField,
                line_number(&text, "    allow_workloads: true"),
                "/workers/0/allow_workloads"
            ),
            (
                Code::Invalid,
                line_number(&text, "default, default"),
                "/workers/0/machines/availability_zones/1"
            ),
            (
                Code::Type,
                line_number(&text, "eight"),
                "/workers/0/machines/min_cpu"
            ),
            (
                Code::UnknownField,
                line_number(&text, "ttl_hour:"),
                "/features/backup_policy/ttl_hour"
            ),
        ]
    );
    let shown = error.to_string();
    for near in ["did you mean `domain`?", "did you mean `ttl_hours`?"] {
        assert!(shown.contains(near), "{near} is missing in\n{shown}");
    }
    assert!(
        error
            .findings()
            .iter()
            .all(|f| f.position.is_some_and(|at| at.column > 0))
    );
    assert!(!shown.contains("stand-in"), "{shown}");
}

#[test]
fn malformed_section_does_not_affect_validation_of_other_sections() {
    // If a whole section is unreadable, the rest is still validated, and the section's placeholder causes no findings.
    for (from, to) in [
        ("name: edge-lab\n", "name: [edge-lab]\n"),
        ("workers:\n", "workers: 3\nfoo:\n"),
        ("network:\n", "network: 3\nbar:\n"),
        ("cloud_account:\n", "cloud_accounts:\n"),
        ("cluster_profile:\n", "cluster_profile: 1.0\nbaz:\n"),
        ("  - name: workers\n", "  - 7\n  - name: workers\n"),
        (
            "      lab.test/tier: standard\n",
            "      lab.test/tier: 7\n    taints: [{key: a}]\n",
        ),
    ] {
        let faulty = example_with(from, to);
        let shape = finding_summaries(&read_cluster(&faulty).unwrap_err())
            .into_iter()
            .map(|(code, _, path)| (code, path.to_owned()))
            .collect::<Vec<_>>();
        let of = |text: &str| {
            let error = read_checked_cluster(text).unwrap_err();
            assert!(!error.to_string().contains("stand-in"), "{error}");
            let findings = finding_summaries(&error);
            findings
                .into_iter()
                .map(|(code, _, path)| (code, path.to_owned()))
                .collect::<Vec<_>>()
        };
        assert_eq!(of(&faulty), shape, "{to}");
        let even = of(&faulty.replace("  size: 3\n", "  size: 4\n"));
        assert_eq!(even.len(), shape.len() + 1, "{to}: {even:?}");
        assert!(even.contains(&(Code::CpSizeEven, "/control_plane/size".to_owned())));
    }
}

#[test]
fn legacy_master_key_is_read_as_control_plane() {
    let text = example_with("control_plane:\n", "master:\n")
        .replace("  size: 3\n", "  size: 4\n  extra: 1\n");
    let error = read_cluster(&text).unwrap_err();
    assert_eq!(
        finding_summaries(&error),
        [(
            Code::UnknownField,
            line_number(&text, "extra: 1"),
            "/control_plane/extra"
        )]
    );
    assert!(!error.to_string().contains("master"), "{error}");
    let text = text.replace("  extra: 1\n", "");
    let error = read_checked_cluster(&text).unwrap_err();
    assert_eq!(
        finding_summaries(&error),
        [(
            Code::CpSizeEven,
            line_number(&text, "size: 4"),
            "/control_plane/size"
        )]
    );
    assert!(!error.to_string().contains("master"), "{error}");
    let both = example_with("control_plane:\n", "master: {}\ncontrol_plane:\n");
    assert!(
        read_cluster(&both)
            .unwrap_err()
            .findings()
            .iter()
            .any(|f| f.item.code == Code::DuplicateField)
    );
}

#[test]
fn hints_for_misplaced_values_do_not_echo_secrets() {
    let text = example_with(
        "cloud_account:\n",
        "maas_api_key: a:b:sesame\ncloud_account:\n  api_key: sesame\n",
    )
    .replace("min_memory_mib: 8192", "min_memory_gb: 8");
    let error = read_cluster(&text).unwrap_err();
    let message = error.to_string();
    assert!(
        message.contains("MAAS_API_KEY in the environment")
            && message.contains("memory must be specified in MiB"),
        "{message}"
    );
    assert!(!message.contains("sesame"), "{message}");
    let private = example_with(
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF operator@lab.test",
        "\"-----BEGIN OPENSSH PRIVATE KEY----- sesame\"",
    );
    let message = read_cluster(&private).unwrap_err().to_string();
    assert!(
        message.contains("`ssh_keys[0]` is not a public SSH key") && !message.contains("sesame"),
        "{message}"
    );
}

#[test]
fn unquoted_version_number_gets_a_quoting_hint() {
    let error = read_cluster(&example_with(
        "kubernetes_version: \"1.32.8\"",
        "kubernetes_version: 1.33",
    ))
    .unwrap_err();
    assert!(
        error
            .to_string()
            .contains("must be a string such as \"1.33.4\""),
        "{error}"
    );
    assert!(
        error.to_string().contains("put the value in quotes"),
        "{error}"
    );
    let error = read_cluster(&example_with("  version: 1.0.0\n", "  version: 1.0\n")).unwrap_err();
    assert_eq!(finding_summaries(&error)[0].0, Code::Type);
}

#[test]
fn invalid_yaml_gives_one_syntax_error_with_its_line() {
    for (text, line, message) in [
        ("", 1, "the document is empty"),
        ("# only a comment\n", 1, "the document is empty"),
        ("name: a\n\tsize: 3\n", 2, "tab"),
        ("name: [a, b\nsize: 3\n", 2, ""),
        ("name: a\n---\nname: b\n", 2, "expected one YAML document"),
        ("a: &x\n  b: *x\n", 2, "contains it"),
        ("? [a, b]\n: c\n", 1, "a mapping key must be a string"),
        ("name: !!int twelve\n", 1, "tag"),
    ] {
        let error = read_tree(text).unwrap_err();
        let finding = &error.findings()[0];
        assert_eq!(
            (error.findings().len(), finding.item.code),
            (1, Code::Syntax),
            "{text:?}"
        );
        assert_eq!(finding.position.unwrap().line, line, "{text:?}: {error}");
        assert!(error.to_string().contains(message), "{text:?}: {error}");
    }
}

#[test]
fn file_of_another_tool_is_identified_and_keeps_its_error_code() {
    for (text, description, code) in [
        (
            "terraform {\n  tags = [\"a: b\"]\n}\n",
            "a Terraform configuration",
            Code::Syntax,
        ),
        (
            "resource \"a\" \"b\" {\n  name = \"x\"\n}\n",
            "a Terraform configuration",
            Code::Type,
        ),
        (
            r#"{"spec": {"template": {"packs": []}}}"#,
            "an exported Palette cluster profile",
            Code::UnknownField,
        ),
    ] {
        let error = read_checked_cluster(text).unwrap_err();
        assert_eq!(finding_summaries(&error), [(code, 0, "")], "{error}");
        assert!(error.to_string().contains(description), "{error}");
    }
}

/// A "billion laughs" document: each list has ten aliases of the previous list.
fn exponential_aliases(lists: usize) -> String {
    let mut text = String::from("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
    for i in 1..lists {
        let aliases = vec![format!("*a{}", i - 1); 10].join(", ");
        text += &format!("a{i}: &a{i} [{aliases}]\n");
    }
    text
}

#[test]
fn yaml_alias_expansion_is_limited() {
    let tree = read_tree("a: &m {x: 1}\nb: *m\n").unwrap();
    assert_eq!(
        tree.to_json(),
        serde_json::json!({"a": {"x": 1}, "b": {"x": 1}})
    );
    let document = |text: &str| read_cluster(text).unwrap_err().to_string();
    let whatever = |text: &str| read_tree(text).unwrap_err().to_string();
    let manifests = |text: &str| read_trees(text).unwrap_err().to_string();
    let long = "x".repeat(900_000);
    let aliases = |count: usize| vec!["*a"; count].join(", ");
    // A long string is copied as a value, as a key, and through a merge key.
    let texts = [
        exponential_aliases(12),
        format!("a: &a {long}\nb: [{}]\n", aliases(1000)),
        format!("a: &a\n  ? {long}\n  : 1\nb: [{}]\n", aliases(1000)),
        format!(
            "a: &a\n  ? {long}\n  : 1\nb: [{}]\n",
            vec!["{<<: *a}"; 1000].join(", ")
        ),
    ];
    for text in texts {
        assert!(document(&text).contains("aliases expand to more than 20000 values"));
        for error in [whatever(&text), manifests(&text)] {
            assert!(
                error.contains("aliases expand to more than 200000 values"),
                "{error}"
            );
        }
    }
    // Parsing stops at the alias that exceeds the limit, and reports its position.
    let error = read_tree(&exponential_aliases(12)).unwrap_err();
    assert_eq!(finding_summaries(&error), [(Code::Syntax, 6, "")]);
    assert!(
        error.findings()[0]
            .item
            .hint
            .contains("fewer or smaller aliases")
    );

    // Each alias adds one level of nesting.
    let mut deep = String::from("a0: &a0 [x]\n");
    for i in 1..120 {
        deep += &format!("a{i}: &a{i} [*a{}]\n", i - 1);
    }
    assert!(document(&deep).contains("nested more than 32 levels deep"));
    assert!(whatever(&deep).contains("nested more than 100 levels deep"));
    // Unused anchors copy nothing.
    let anchors: String = (0..90).map(|i| format!("&a{i} [")).collect();
    let wide = format!("{anchors}{}{}", "x, ".repeat(50_000), "]".repeat(90));
    assert!(read_tree(&wide).is_ok());
}

#[test]
fn oversized_or_deeply_nested_document_is_rejected() {
    let document = |text: &str| read_cluster(text).unwrap_err().to_string();
    assert!(document(&"[".repeat(40)).contains("nested more than 32 levels deep"));
    assert!(document(&"- ".repeat(40)).contains("nested more than 32 levels deep"));
    assert!(document(&" ".repeat(2 << 20)).contains("bytes"));
    let many = format!("tags: [{}]\n", "x, ".repeat(20_000));
    assert!(document(&many).contains("more than 20000 values"));
    assert!(read_tree(&"[".repeat(100_000)).is_err() && read_tree(&"- ".repeat(100_000)).is_err());
}

/// Generated files can be large: a kubeconfig with hundreds of clusters, or all objects of a management cluster.
#[test]
fn large_kubeconfig_is_not_subject_to_document_size_limits() {
    let certificate = "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t".repeat(50);
    let cluster = |i: usize| {
        format!(
            "- name: c{i}\n  cluster: {{server: 'https://c{i}:6443', certificate-authority-data: {certificate}}}\n"
        )
    };
    let clusters: String = (0..650).map(cluster).collect();
    let tree = read_tree(&format!("apiVersion: v1\nclusters:\n{clusters}")).unwrap();
    assert_eq!(tree.to_json()["clusters"][649]["name"], "c649");
    assert!(read_tree(&format!("[{}]", "x, ".repeat(30_000))).is_ok());
}

#[test]
fn pool_revision_hash_changes_only_for_fields_that_replace_nodes() {
    let plan = |text: &str| {
        read_cluster(text)
            .unwrap_or_else(|e| panic!("{e}"))
            .0
            .plan()
    };
    let base = plan(EXAMPLE);
    let revisions = |text: &str| {
        let plan = plan(text);
        let control_plane = plan.control_plane.unwrap();
        (
            control_plane.revision,
            plan.workers[0].revision.clone(),
            plan.workers[0].inplace_revision.clone(),
        )
    };
    let was = revisions(EXAMPLE);
    assert_ne!(was.0, was.1, "the pools take different machines");
    let profile = revisions(&example_with("  version: 1.0.0\n", "  version: 1.1.0\n"));
    assert!(profile.0 != was.0 && profile.1 != was.1 && profile.2 == was.2);
    let workers = revisions(&example_with("min_cpu: 8\n", "min_cpu: 16\n"));
    assert!(workers.0 == was.0 && workers.1 != was.1);
    let label = revisions(&example_with(
        "lab.test/tier: standard",
        "lab.test/tier: gold",
    ));
    assert!(label.0 == was.0 && label.1 == was.1 && label.2 != was.2);
    let size = revisions(&example_with("    size: 2\n", "    size: 5\n"));
    assert_eq!(size, was);
    assert_eq!(
        base,
        plan(&EXAMPLE.replace("# ", "#  ")),
        "comments are nothing"
    );
}

#[test]
fn cluster_managed_without_palette_needs_no_profile_or_cloud_account() {
    let start = EXAMPLE.find("# The cluster profile holds").unwrap();
    let end = EXAMPLE.find("# The DNS domain").unwrap();
    let text = format!(
        "{}managed_by: engine\n{}",
        &EXAMPLE[..start],
        &EXAMPLE[end..]
    );
    let (document, _, warnings) = read_checked_cluster(&text).unwrap_or_else(|e| panic!("{e}"));
    assert!(
        warnings
            .iter()
            .all(|w| w.item.severity == Severity::Warning)
    );
    assert_eq!(document.plan().managed_by, ManagedBy::Engine);
}

/// Machines recorded from a real MAAS, converted to the engine's model.
fn recorded_inventory() -> Vec<Machine> {
    let machines: Vec<serde_json::Value> = serde_json::from_str(include_str!(
        "../../../../simulated-servers/testbed-maas/inventory/machines.json"
    ))
    .unwrap();
    let text = |m: &serde_json::Value, pointer: &str| {
        m.pointer(pointer)
            .and_then(|v| v.as_str())
            .unwrap_or_default()
            .to_owned()
    };
    let number = |m: &serde_json::Value, pointer: &str| {
        u32::try_from(
            m.pointer(pointer)
                .and_then(serde_json::Value::as_u64)
                .unwrap(),
        )
        .unwrap()
    };
    machines
        .iter()
        .map(|m| {
            let boot_gb = m
                .pointer("/boot_disk/size")
                .and_then(serde_json::Value::as_u64)
                .unwrap_or(0)
                / 1_000_000_000;
            let mut machine = Machine::ready(
                text(m, "/system_id"),
                text(m, "/zone/name"),
                number(m, "/cpu_count"),
                number(m, "/memory"),
                u32::try_from(boot_gb).unwrap(),
            );
            machine.hostname = text(m, "/hostname");
            machine.resource_pool = text(m, "/pool/name");
            machine.arch = text(m, "/architecture");
            if text(m, "/status_name") != "Ready" {
                machine.status = MachineStatus::Deployed;
            }
            machine
        })
        .collect()
}

#[test]
fn capacity_check_counts_spare_and_missing_machines_per_pool() {
    let (document, _) = read_cluster(EXAMPLE).unwrap();
    let mut world = World::new(1_770_000_000_000);
    world.observed.machines = recorded_inventory();
    assert_eq!(
        world
            .observed
            .machines
            .iter()
            .filter(|m| m.status == MachineStatus::Ready)
            .count(),
        24
    );
    let report = check_capacity(&document.plan(), &world);
    let pools: Vec<_> = report
        .pools
        .iter()
        .map(|p| (p.pool.as_str(), p.need, p.available, p.spare))
        .collect();
    assert_eq!(
        (report.enough, pools),
        (true, vec![("control-plane", 3, 3, 1), ("workers", 2, 2, 1)]),
        "{report}"
    );

    let mut wide = document;
    wide.workers[0].size = 6;
    let report = check_capacity(&wide.plan(), &world);
    assert!(!report.enough);
    assert_eq!(report.pools[1].missing(), 3);
    assert!(report.to_string().contains("3 missing ("), "{report}");
}

const GATEWAY: &str = "\
schema_version: 1
name: lab-gateway
domain: lab.test
size: 1
machines:
  resource_pool: pool-b
  min_cpu: 4
  min_memory_mib: 8192
  min_disk_gb: 65
proxy:
  http_proxy: http://proxy.lab.test:3128
  https_proxy: http://proxy.lab.test:3128
  no_proxy: [10.0.0.0/8, lab.test]
network:
  machine_subnet: 10.10.0.0/24
  pod_cidr: 10.244.0.0/16
";

#[test]
fn gateway_document_is_loaded_and_validated() {
    let (document, positions) = read_gateway(GATEWAY).unwrap_or_else(|e| panic!("{e}"));
    assert_eq!(document.check(), []);
    let plan = document.plan();
    assert_eq!(
        (
            plan.id.as_str(),
            plan.pool.size,
            plan.network.subnet.as_deref()
        ),
        ("lab-gateway", 1, Some("10-10-0-0-24"))
    );
    assert_eq!(
        (
            plan.pool.min_cpu,
            plan.pool.min_mem_mib,
            plan.pool.min_disk_gb
        ),
        (4, 8192, 65)
    );
    let schema: serde_json::Value = serde_json::from_str(include_str!(
        "../../../../lifecycle-core/schemas/gateway-document.json"
    ))
    .unwrap();
    assert!(
        jsonschema::validator_for(&schema)
            .unwrap()
            .is_valid(&read_tree(GATEWAY).unwrap().to_json())
    );

    let mut two = document.clone();
    two.size = 2;
    two.machines.tags = vec![String::new()];
    let places: Vec<_> = locate(two.check(), &positions)
        .into_iter()
        .map(|f| (f.item.code, f.item.path, f.position.unwrap().line))
        .collect();
    assert_eq!(
        places,
        [
            (Code::PcgSize, "/size".to_owned(), 4),
            (Code::Invalid, "/machines/tags/0".to_owned(), 5)
        ]
    );

    let secret = GATEWAY.replace(
        "http_proxy: http://proxy",
        "http_proxy: http://me:sesame@proxy",
    ) + "pairing_code: sesame\nsise: 1\n";
    let error = read_gateway(&secret).unwrap_err();
    assert_eq!(
        finding_summaries(&error)
            .iter()
            .map(|t| t.0)
            .collect::<Vec<_>>(),
        [Code::Invalid, Code::UnknownField, Code::UnknownField]
    );
    assert!(!error.to_string().contains("sesame"), "{error}");

    let both = GATEWAY.replace("size: 1\n", "size: 2\n") + "sise: 1\n";
    let error = read_checked_gateway(&both).unwrap_err();
    assert_eq!(
        finding_summaries(&error)
            .iter()
            .map(|t| t.0)
            .collect::<Vec<_>>(),
        [Code::PcgSize, Code::UnknownField]
    );
}

proptest! {
    #[test]
    fn arbitrary_text_does_not_panic_the_reader(text in "[ -~\n\t&*:?|>'\"\\[\\]{}-]{0,200}") {
        let _ = read_checked_cluster(&text);
    }

    #[test]
    fn mutated_example_does_not_panic_the_reader(at in 0..EXAMPLE.len(), length in 0_usize..40, insert in "\\PC{0,12}") {
        let text: String = EXAMPLE.chars().take(at).chain(insert.chars()).chain(EXAMPLE.chars().skip(at + length)).collect();
        match read_checked_cluster(&text) {
            Ok(_) => {}
            Err(error) => prop_assert!(error.findings().iter().all(|f| f.position.is_some()), "{error}"),
        }
    }
}

#[test]
fn documents_with_utf16_encoding_markdown_fences_or_yaml_merge_keys_are_accepted() {
    let read = |text: &str| {
        read_cluster(text)
            .unwrap_or_else(|error| panic!("{error}"))
            .0
    };
    let document = read(EXAMPLE);
    let utf16 = |bytes: fn(u16) -> [u8; 2]| {
        let marked = format!("\u{feff}{EXAMPLE}");
        marked.encode_utf16().flat_map(bytes).collect::<Vec<u8>>()
    };
    for bytes in [
        utf16(u16::to_le_bytes),
        utf16(u16::to_be_bytes),
        EXAMPLE.as_bytes().to_vec(),
    ] {
        assert_eq!(read(&decode(&bytes, "cluster.yaml").unwrap()), document);
    }
    assert_eq!(read(&format!("```yaml\n{EXAMPLE}\n```\n")), document);
    let latin = decode(b"name: a\nlabel: caf\xe9\n", "latin.yaml").unwrap_err();
    assert_eq!(latin.message(), "latin.yaml is not valid UTF-8 at line 2");
    assert_eq!(latin.hint(), Some("save the file as UTF-8"));

    let merged = "base: &base {a: 1, b: 2}\nover: &over {b: 3, c: 4}\nboth: {<<: [*base, *over], a: 0}\nflag: TRUE\n";
    let tree = read_tree(merged).unwrap().to_json();
    assert_eq!(tree["both"], serde_json::json!({"a": 0, "b": 2, "c": 4}));
    assert_eq!(tree["flag"], true);
}

#[test]
fn common_yaml_mistakes_are_explained_with_their_line() {
    let line = line_number(EXAMPLE, "name: edge-lab");
    let name = "name: edge-lab";
    for (wrong, line, message) in [
        (
            "name: {{ cluster }}",
            line,
            "an unrendered template expression",
        ),
        ("name:edge-lab", line, "a space is missing after `name:`"),
        ("name: edge-lab\u{a0}", line, "no-break space (U+00A0)"),
        (
            "name: edge-lab\nlabels\n  a: b",
            line + 1,
            "a colon is missing after `labels`",
        ),
        (
            "name: edge-lab\n   domain: x",
            line + 1,
            "the indentation of this line (3)",
        ),
        (
            "name: edge-lab\n\tdomain: x",
            line + 1,
            "the line is indented with a tab",
        ),
    ] {
        let error = read_cluster(&example_with(name, wrong)).unwrap_err();
        let finding = &error.findings()[0];
        assert!(finding.item.message.contains(message), "{wrong}: {error}");
        assert_eq!(finding.position.unwrap().line, line, "{wrong}: {error}");
    }
    let hint = |from: &str, to: &str| {
        let error = read_cluster(&example_with(from, to)).unwrap_err();
        error.findings()[0].item.hint.clone()
    };
    assert_eq!(
        hint("name: edge-lab", "name: 1.30"),
        "put the value in quotes: \"1.30\""
    );
    assert_eq!(
        hint("schema_version: 1", "schema_version: \"1\""),
        "remove the quotes around 1"
    );
}
