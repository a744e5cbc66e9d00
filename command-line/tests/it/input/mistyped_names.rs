//! A name that MAAS or Palette does not know is a mistake in the document, at its line.

use crate::support::Shell;

const POOLS: &str = "
name: lab
pools:
  - name: web
    size: 1
    image: ubuntu/jammy
    machines: {resource_pool: pool-a, availability_zones: [zone-a], tags: []}
    tests: [smartctl-validate]
    repair: {test_after_s: 600, tests: [memtester]}
    same_machine: true
    rolling_update: contract_first
    keep_disks: []
";

/// Each typing error, as the text of the document and its replacement.
type Typos = &'static [(&'static str, &'static str)];

const POOLS_TYPOS: Typos = &[
    ("pool-a", "pool_a"),
    ("zone-a", "zone_a"),
    ("tags: []", "tags: [nosuch]"),
    ("ubuntu/jammy", "ubuntu/jamy"),
    ("smartctl-validate", "smartctl-valdate"),
    ("memtester", "memtestr"),
    ("keep_disks: []", "keep_disks: [sdz]"),
];
const CLUSTER_TYPOS: Typos = &[
    ("name: maas-infra", "name: maas-infr"),
    ("version: 1.0.0", "version: 1.0.9"),
    ("name: kubernetes", "name: kubernets"),
    ("gateway: maas-gateway", "gateway: maas-gatway"),
    ("domain: lab.test", "domain: lab.tst"),
    (
        "domain: lab.test",
        "domain: lab.test\naddon_profiles: [{name: nosuch}]",
    ),
    ("image: ubuntu/jammy", "image: ubuntu/jamy"),
    ("resource_pool: default", "resource_pool: defalt"),
    ("resource_pool: pool-a", "resource_pool: pool_a"),
    ("zone-a, zone-b]", "zone-a, zone_b]"),
    ("min_cpu: 8", "min_cpu: 8\n      tags: [nosuch]"),
    ("location: backup-store", "location: backup-stor"),
    (
        "machine_subnet: 10.10.0.0/24",
        "machine_subnet: 10.11.0.0/24",
    ),
];
const GATEWAY_TYPOS: Typos = &[
    ("domain: lab.test", "domain: lab.tst"),
    ("resource_pool: default", "resource_pool: defalt"),
    ("zone-a, zone-b]", "zone-a, zone_b]"),
    ("min_cpu: 4", "min_cpu: 4\n  tags: [nosuch]"),
    (
        "machine_subnet: 10.10.0.0/24",
        "machine_subnet: 10.11.0.0/24",
    ),
];
const PROFILE_TYPOS: Typos = &[
    ("name: ubuntu-maas", "name: ubuntu-mas"),
    ("version: 1.32.8", "version: 1.32.99"),
    ("registry: Public Repo", "registry: Public Rep"),
    ("version: 1.17.6", "version: 1.17.6\n    presets: [nosuch]"),
];

#[tokio::test(flavor = "multi_thread")]
async fn every_mistyped_name_is_blamed_on_the_document() {
    let shell = Shell::start().await;
    let gateway = include_str!("../../../../examples/gateway.yaml")
        .replace(
            "https://palette.example.com",
            shell.testbed.palette_url().as_str(),
        )
        .replace(
            "http://maas.example:5240/MAAS",
            shell.testbed.maas_url().as_str(),
        )
        .replace("no_proxy: [", "no_proxy: [127.0.0.1, ");
    let documents = [
        (POOLS, POOLS_TYPOS),
        (
            include_str!("../../../../examples/cluster.yaml"),
            CLUSTER_TYPOS,
        ),
        (&*gateway, GATEWAY_TYPOS),
        (
            include_str!("../../../../examples/profile.yaml"),
            PROFILE_TYPOS,
        ),
    ];
    shell.write(
        "other.yaml",
        "name: other\npools: [{name: web, size: 0, image: ubuntu/jammy}]",
    );

    let mut failures = Vec::new();
    for (text, typos) in documents {
        shell.write("typo.yaml", text);
        shell.succeed("check typo.yaml").await;

        for (right, wrong) in typos {
            assert!(text.contains(right), "{right}");
            shell.write("typo.yaml", &text.replacen(right, wrong, 1));

            for command in ["check typo.yaml", "plan typo.yaml other.yaml"] {
                let output = shell.fail(command).await;
                let blames_server = output.contains("request failed") || output.contains("HTTP 4");
                if blames_server || !output.contains("at: typo.yaml:") {
                    failures.push(format!("{command} with `{wrong}`:\n{output}"));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[tokio::test(flavor = "multi_thread")]
async fn key_without_a_value_blocks_apply() {
    let shell = Shell::start().await;
    for field in ["user_data: ", "erase: ", "machines: {resource_pool: }"] {
        shell.write(
            "pools.yaml",
            &format!("name: lab\npools: [{{name: web, size: 1, image: ubuntu/jammy, {field}}}]"),
        );
        for command in ["check pools.yaml", "apply pools.yaml --yes"] {
            let output = shell.fail(command).await;
            assert!(
                output.contains("E_EMPTY_VALUE") && output.contains("pools.yaml:2:"),
                "{output}"
            );
        }
        shell.succeed("plan pools.yaml --from pools.yaml").await;
    }
}
