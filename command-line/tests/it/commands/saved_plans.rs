//! A saved plan is the reviewed change: what binds it, what `apply` prints, and what a reviewer is told.

use serde_json::Value;

use crate::support::{Shell, run};

const CLUSTER: &str = "name: shop
domain: lab.test
cloud_account: {name: maas-lab, gateway: maas-gateway}
cluster_profile: {name: base}
control_plane: {size: 1, machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192}}
workers: [{name: workers, size: 1, machines: {resource_pool: pool-a, min_cpu: 2, min_memory_mib: 4096}}]
";

fn base_profile(version: &str, kubernetes: &str, cilium: &str) -> String {
    format!(
        "name: base
version: {version}
packs:
  - {{name: ubuntu-maas, version: '22.04'}}
  - {{name: kubernetes, version: {kubernetes}}}
  - {{name: cni-cilium-oss, version: {cilium}}}
  - {{name: csi-rook-ceph-helm, version: 1.17.5}}
"
    )
}

fn web_profile(version: &str, nginx: &str, password: &str) -> String {
    let patch = format!(
        "{{charts: {{ingress-nginx: {{controller: {{extraArgs: {{passphrase: {password}}}}}}}}}}}"
    );
    format!(
        "name: web\nversion: {version}\ntype: add-on\npacks: [{{name: nginx, version: {nginx}, patch: {patch}}}]\n"
    )
}

fn pools(name: &str, fields: &str) -> String {
    format!("name: {name}\npools: [{{name: web, size: 1, image: ubuntu/jammy, {fields}}}]\n")
}

impl Shell {
    /// Returns the exit status and everything that a command has printed.
    async fn output(&self, command: &str) -> (i32, String) {
        let (code, out, err) = run(self.command(command)).await;
        (code, out + &err)
    }

    fn write_site(&self, version: &str, nginx: &str, password: &str) {
        self.write("base.yaml", &base_profile("1.0.0", "1.32.8", "1.17.6"));
        self.write("web.yaml", &web_profile(version, nginx, password));
        self.write(
            "shop.yaml",
            &format!("{CLUSTER}addon_profiles: [{{name: web, version: {version}}}]\n"),
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_does_not_undo_a_later_upgrade_of_a_pack() {
    let shell = Shell::start().await;
    shell.write_site("1.0.0", "1.12.3", "Plum-1");
    shell.succeed("apply -f . --yes").await;
    shell.write_site("1.1.0", "1.12.3", "Plum-2");
    shell.succeed("plan -f . --out plan.json").await;
    shell.write_site("1.2.0", "1.13.1", "Plum-3");
    shell.succeed("apply -f . --yes").await;

    shell.write_site("1.1.0", "1.12.3", "Plum-2");
    let (code, log) = shell.output("apply -f . --plan plan.json").await;
    assert_eq!(code, 1, "{log}");
    for reason in [
        "which is now 1.13.1 (planned: 1.12.3 → 1.12.3)",
        "passphrase, which was changed after planning",
    ] {
        assert!(log.contains(reason), "{log}");
    }
    assert!(!(log + &shell.read("plan.json")).contains("Plum"));
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_file_lacks_the_key_of_its_digests() {
    let shell = Shell::start().await;
    shell.write_site("1.0.0", "1.12.3", "Plum-1");
    shell.succeed("plan -f . --out plan.json").await;

    let text = shell.read("plan.json");
    let user: Value = serde_json::from_str(&shell.succeed("palette whoami -o json").await).unwrap();
    let tenant = user["tenantUid"]
        .as_str()
        .or(user["tenant_uid"].as_str())
        .unwrap();
    assert!(!text.contains(tenant), "{text}");
    assert_eq!(text.matches("\"document\": \"keyed:").count(), 3, "{text}");

    shell.write_site("1.0.0", "1.12.3", "Plum-2");
    let (code, log) = shell.output("apply -f . --plan plan.json").await;
    assert!(
        code == 1 && log.contains("for \"web\" was created with a different version"),
        "{log}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_prints_the_reviewed_plan_and_marks_what_is_done() {
    let shell = Shell::start().await;
    shell.write("a.yaml", &pools("one", ""));
    shell.write("b.yaml", &pools("two", ""));
    let reviewed = shell.succeed("plan a.yaml -f b.yaml --out plan.json").await;
    assert!(reviewed.contains("Total: 2 machines to add, 0 to replace, 0 to remove, in 2 of 2 documents.\nEstimated time: 3"), "{reviewed}");

    shell.succeed("apply a.yaml --yes").await;
    shell.write("c.yaml", &pools("one", "").replace('\n', "\r\n"));
    let (code, log) = shell
        .output("apply b.yaml -f c.yaml --plan plan.json")
        .await;
    assert_eq!(code, 0, "{log}");
    assert!(
        log.contains(&reviewed.replacen("(ubuntu/jammy)", "(ubuntu/jammy) [done]", 1)),
        "{log}"
    );

    let unchanged = shell.succeed("plan a.yaml").await;
    assert!(!unchanged.contains("already has"), "{unchanged}");
}

#[tokio::test(flavor = "multi_thread")]
async fn totals_end_every_format_and_no_chart_is_empty() {
    let shell = Shell::start().await;
    shell.write("base.yaml", &base_profile("1.0.0", "1.32.8", "1.17.6"));
    shell.write("shop.yaml", CLUSTER);

    let markdown = shell.succeed("plan -f . -o markdown").await;
    assert!(
        markdown.contains("**Total:** 2 machines to add"),
        "{markdown}"
    );
    let html = shell.succeed("plan -f . -o html").await;
    assert!(html.contains("<pre>Total: 2 machines to add"), "{html}");
    assert_eq!(html.matches("<svg").count(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_follows_the_profile_beside_it_in_an_offline_plan() {
    let shell = Shell::start().await;
    let write = |file, profile: String| shell.write(file, &format!("{profile}---\n{CLUSTER}"));
    write("main.yaml", base_profile("1.0.0", "1.32.8", "1.17.6"));
    write("upgrade.yaml", base_profile("1.1.0", "1.33.4", "1.17.6"));
    write("network.yaml", base_profile("1.1.0", "1.32.8", "1.18.1"));

    let cases = [
        (
            "main.yaml upgrade.yaml",
            0,
            "Total: 0 machines to add, 2 to replace",
        ),
        (
            "main.yaml upgrade.yaml",
            0,
            "Replacing nodes needs approval in 1 document.",
        ),
        ("main.yaml upgrade.yaml --max-lost 1", 1, "[TOO_MANY_LOST]"),
        (
            "main.yaml network.yaml --max-lost 0",
            0,
            "Only a plan against Palette can tell",
        ),
        (
            "upgrade.yaml main.yaml",
            0,
            "the cluster stays on version 1.1.0",
        ),
    ];
    for (arguments, status, text) in cases {
        let (code, plan) = shell.output(&format!("plan --from {arguments}")).await;
        assert!(code == status && plan.contains(text), "{arguments}: {plan}");
    }

    shell.succeed("apply main.yaml --yes").await;
    shell
        .succeed("apply upgrade.yaml --yes --approve-repave")
        .await;
    let reverted = shell.succeed("plan main.yaml").await;
    assert!(
        reverted.contains("the cluster stays on version 1.1.0"),
        "{reverted}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_does_not_move_to_a_withdrawn_profile_version() {
    let shell = Shell::start().await;
    let documents = format!(
        "{}---\n{CLUSTER}",
        base_profile("1.0.0", "1.32.8", "1.17.6")
    );
    shell.write("main.yaml", &documents);
    shell.write("withdrawn.yaml", &base_profile("1.1.0", "1.33.4", "1.17.6"));
    shell.succeed("apply main.yaml --yes").await;
    shell.succeed("apply withdrawn.yaml --yes").await;

    shell.succeed("plan main.yaml --detailed-exitcode").await;

    // The cluster has neither the version of the documents nor the highest one.
    shell.write("main.yaml", &documents.replace("1.0.0", "1.0.1"));
    let plan = shell.succeed("plan main.yaml").await;
    assert!(
        plan.contains("→ 1.0.1") && !plan.contains("→ 1.1.0"),
        "{plan}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_deletion_says_whether_disks_are_erased_and_binds_that() {
    let shell = Shell::start().await;
    shell.write("lab.yaml", &pools("lab", ""));
    shell.succeed("apply lab.yaml --yes").await;
    let plan = shell.succeed("delete lab.yaml --out plan.json").await;
    assert!(plan.contains("Disks will not be erased"), "{plan}");

    let set_region =
        |erases| format!("maas configuration set enable_disk_erasing_on_release {erases}");
    shell.succeed(&set_region(true)).await;
    let refusal = shell.fail("delete lab.yaml --plan plan.json").await;
    assert!(
        refusal.contains("not planned: erase the disks"),
        "{refusal}"
    );
    shell.succeed(&set_region(false)).await;

    shell.write("lab.yaml", &pools("lab", "erase: quick"));
    let refusal = shell.fail("delete lab.yaml --plan plan.json").await;
    assert!(
        refusal.contains("set pools/web/erase to quick"),
        "{refusal}"
    );

    let plan = shell.succeed("delete lab.yaml --out plan.json").await;
    assert!(
        plan.contains("Disks will be erased in these pools: web (quick)."),
        "{plan}"
    );
    shell
        .succeed("service lab.yaml --reboot --allow-power-cut --out restart.json")
        .await;
    shell
        .succeed("service lab.yaml --reboot --allow-power-cut --plan restart.json")
        .await;
    for _run in ["deletes", "finds nothing left"] {
        shell.succeed("delete lab.yaml --plan plan.json").await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_binds_the_manifests_that_it_attaches_and_the_version_that_it_detaches() {
    let shell = Shell::start().await;
    let publish = async |version: &str, key: &str| {
        let content = format!("apiVersion: v1\\nkind: ConfigMap\\nmetadata: {{name: {key}}}\\n");
        let packs =
            format!("[{{name: extra, manifests: [{{name: map, content: \"{content}\"}}]}}]");
        shell.write(
            "web.yaml",
            &format!("name: web\nversion: {version}\ntype: add-on\npacks: {packs}\n"),
        );
        shell.succeed("apply web.yaml --yes").await;
    };
    let write_cluster = |addons: &str| {
        shell.write(
            "shop.yaml",
            &format!("{CLUSTER}addon_profiles: [{addons}]\n"),
        );
    };
    shell.write("base.yaml", &base_profile("1.0.0", "1.32.8", "1.17.6"));
    shell.succeed("apply base.yaml --yes").await;

    publish("1.0.0", "reviewed").await;
    write_cluster("{name: web, version: 1.0.0}");
    shell.succeed("plan shop.yaml --out plan.json").await;
    publish("1.0.0", "other").await;
    let refusal = shell.fail("apply shop.yaml --plan plan.json").await;
    assert!(
        refusal.contains("change addon_profiles/web/manifests/content"),
        "{refusal}"
    );

    shell.succeed("apply shop.yaml --yes").await;
    write_cluster("");
    shell.succeed("plan shop.yaml --out plan.json").await;
    publish("2.0.0", "newer").await;
    write_cluster("{name: web, version: 2.0.0}");
    shell.succeed("apply shop.yaml --yes").await;
    write_cluster("");
    let refusal = shell.fail("apply shop.yaml --plan plan.json").await;
    assert!(
        refusal.contains("which is now 2.0.0 (planned: 1.0.0 → removed)"),
        "{refusal}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn plan_is_blocked_if_a_profile_skips_a_minor_version() {
    let shell = Shell::start().await;
    shell.write("base.yaml", &base_profile("1.0.0", "1.32.8", "1.17.6"));
    shell.write("shop.yaml", CLUSTER);
    shell.succeed("apply -f . --yes").await;

    shell.write("base.yaml", &base_profile("1.1.0", "1.34.1", "1.17.6"));
    let plan = shell.fail("plan -f .").await;
    assert!(plan.contains("[E_VERSION_SKIP]"), "{plan}");
}

#[tokio::test(flavor = "multi_thread")]
async fn repeated_plan_does_not_overwrite_a_variable_that_it_introduced() {
    let shell = Shell::start().await;
    let variables = "variables: [{name: tier, default_value: a}]\n";
    let write_cluster = |value: &str| {
        let addon = format!("{{name: web, version: 1.0.0, variables: {{tier: {value}}}}}");
        shell.write(
            "shop.yaml",
            &format!("{CLUSTER}addon_profiles: [{addon}]\n"),
        );
    };
    shell.write("base.yaml", &base_profile("1.0.0", "1.32.8", "1.17.6"));
    shell.write(
        "web.yaml",
        &(web_profile("1.0.0", "1.13.1", "Plum-1") + variables),
    );
    shell.write("shop.yaml", CLUSTER);
    shell.succeed("apply -f . --yes").await;

    write_cluster("old");
    shell.succeed("plan shop.yaml --out plan.json").await;
    shell.succeed("apply shop.yaml --plan plan.json").await;
    write_cluster("new");
    shell.succeed("apply shop.yaml --yes").await;

    write_cluster("old");
    let refusal = shell.fail("apply shop.yaml --plan plan.json").await;
    assert!(
        refusal.contains("variables/tier, which was changed after planning"),
        "{refusal}"
    );
    assert!(!refusal.contains("[done]"), "{refusal}");
}
