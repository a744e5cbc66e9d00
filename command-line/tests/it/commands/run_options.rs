//! Every command that changes one target has a dry run, a prompt, a timeout and JSON output.

use serde_json::Value;

use crate::support::{Shell, run, testbed_builder};

fn count_writes(shell: &Shell) -> usize {
    let requests = shell.testbed.history().requests().into_iter();
    // Palette's searches and validations are POST requests.
    let is_write = |method: &str, path: &str| {
        method != "GET" && (path.starts_with("/MAAS") || method != "POST")
    };
    requests.filter(|it| is_write(&it.method, &it.path)).count()
}

async fn run_for_json(shell: &Shell, line: &str) -> Value {
    let (code, out, err) = run(shell.command(&format!("{line} -o json"))).await;
    assert_eq!(code, 0, "{line}: {err}");
    serde_json::from_str(&out).unwrap_or_else(|error| panic!("{line}: {error}: {out}"))
}

#[tokio::test(flavor = "multi_thread")]
async fn each_change_is_previewed_confirmed_and_printed_as_json() {
    let testbed = testbed_builder().healthy(true).machines(120);
    let shell = Shell {
        testbed: testbed.start().await.unwrap(),
        folder: tempfile::tempdir().unwrap(),
    };
    shell.succeed("init cluster lab").await;
    shell.succeed("apply cluster.yaml --yes").await;
    shell.write_pools(1, "jammy");
    shell.write(
        "pools.yaml",
        &shell.read("pools.yaml").replace("lab", "web"),
    );
    shell.succeed("apply pools.yaml --yes").await;
    let machine = shell.succeed("status web -o name").await;
    shell.testbed.palette().offer_gateway_upgrade();

    for command in [
        "scale lab 2",
        "replace lab --pool workers",
        "gateway upgrade maas-gateway",
        "gateway resize maas-gateway 3",
        "service pools.yaml --reboot --allow-power-cut",
        &format!(
            "repair pools.yaml --allow-power-cut --machine {}",
            machine.trim()
        ),
    ] {
        shell.testbed.history().clear();
        let preview = run_for_json(&shell, &format!("{command} --dry-run")).await;
        assert!(preview["name"].is_string(), "{command}: {preview}");
        assert!(
            shell.fail(command).await.contains("add `--yes`"),
            "{command}"
        );
        assert_eq!(count_writes(&shell), 0, "{command}");

        let result = run_for_json(&shell, &format!("{command} --yes --timeout 20h")).await;
        assert!(result["duration_s"].is_u64(), "{command}: {result}");
        assert_ne!(count_writes(&shell), 0, "{command}");
    }

    let upgraded = run_for_json(&shell, "gateway upgrade maas-gateway --dry-run").await;
    assert_eq!(upgraded["updates"], Value::Array(Vec::new()));
    shell.write(
        "limited.yaml",
        &(shell.read("cluster.yaml") + "\nmax_lost: 1\n"),
    );
    let refusal = shell
        .fail("replace limited.yaml --pool workers --yes --approve-repave")
        .await;
    assert!(refusal.contains("TOO_MANY_LOST"), "{refusal}");
    let refusal = shell.fail("scale lab 1 --yes --max-lost 0").await;
    assert!(refusal.contains("TOO_MANY_LOST"), "{refusal}");
    for command in [
        "scale lab 3",
        "service pools.yaml --reboot --allow-power-cut",
    ] {
        let failure = shell.fail(&format!("{command} --yes --timeout 1m")).await;
        assert!(failure.contains("TIMEOUT"), "{command}: {failure}");
    }
}
