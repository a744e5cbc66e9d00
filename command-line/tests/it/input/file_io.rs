//! Size limits on input files, and atomic output files.
#![cfg(unix)]

use std::fs::{self, File, Permissions};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::process::Command;

use testbed::Testbed;

use crate::support::{cli_for, run};

const POOLS: &str = "{name: lab, pools: [{name: web, size: 1, image: ubuntu/jammy}]}";

#[tokio::test(flavor = "multi_thread")]
async fn oversized_input_error_states_the_size_limit() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    fs::write(folder.join("pools.yaml"), POOLS).unwrap();
    fs::write(folder.join("many.yaml"), "---\na: 1\n".repeat(20_000)).unwrap();
    let endless_user_data = POOLS.replace("size", "user_data: /dev/zero, size");
    fs::write(folder.join("user-data.yaml"), endless_user_data).unwrap();
    File::create(folder.join("sparse"))
        .unwrap()
        .set_len(2 << 30)
        .unwrap();
    for (arguments, limit) in [
        ("check /dev/zero", "32 MiB"),
        ("check -", "32 MiB"),
        ("check many.yaml", "1000 documents"),
        ("plan user-data.yaml", "32 MiB"),
        ("apply pools.yaml --plan /dev/zero", "32 MiB"),
        (
            "status edge --backend cluster-api --management sparse",
            "32 MiB",
        ),
        ("maas ssh-keys create key@=-", "32 MiB"),
        ("maas machine deploy node01 --user-data @sparse", "256 MiB"),
        ("simulate --like sparse", "1 GiB"),
    ] {
        let mut command = cli_for(&testbed, folder, &arguments.split(' ').collect::<Vec<_>>());
        command.stdin(File::open("/dev/zero").unwrap());
        let (code, _, err) = run(command).await;
        assert!(
            code == 1 && err.contains(&format!("limit of {limit}")),
            "{arguments}: {err}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_write_leaves_no_partial_plan_file() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("pools.yaml"), POOLS).unwrap();
    // A file size limit makes the write fail halfway, as a full disk does.
    let script = "trap '' XFSZ; ulimit -f 1; exec \"$0\" plan pools.yaml --out plan.json";
    let mut command = Command::new("sh");
    command.args(["-c", script, env!("CARGO_BIN_EXE_palette-maas")]);
    command
        .current_dir(folder.path())
        .envs(testbed.environment().unwrap());
    let (code, _, err) = run(command).await;
    assert!(code == 1 && err.contains("cannot write plan.json"), "{err}");
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_plan_is_written_through_symlinks_and_to_redirected_stdout() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    fs::write(folder.join("pools.yaml"), POOLS).unwrap();
    let plan = |file: &str| cli_for(&testbed, folder, &["plan", "pools.yaml", "--out", file]);

    symlink("plan.json", folder.join("link")).unwrap();
    assert_eq!(run(plan("link")).await.0, 0);
    fs::set_permissions(folder.join("plan.json"), Permissions::from_mode(0o640)).unwrap();
    assert_eq!(run(plan("link")).await.0, 0);
    assert!(folder.join("link").is_symlink());
    let permissions = fs::metadata(folder.join("plan.json"))
        .unwrap()
        .permissions();
    assert_eq!(permissions.mode() & 0o777, 0o600);

    let mut redirected = plan("/dev/stdout");
    redirected.stdout(File::create(folder.join("log")).unwrap());
    assert_eq!(run(redirected).await.0, 0);
    let log = fs::read_to_string(folder.join("log")).unwrap();
    assert!(
        log.contains("\"agreement\"") && log.contains("Machine pools lab (MAAS "),
        "{log}"
    );
}
