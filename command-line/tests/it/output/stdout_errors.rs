//! Standard output that is closed or cannot be written.

use testbed::Testbed;

use crate::support::{cli, cli_for, parse_output, run};

#[test]
fn help_does_not_panic_on_a_closed_pipe() {
    let folder = tempfile::tempdir().unwrap();
    let mut help = cli(folder.path(), &["palette", "cluster"]);
    let mut child = help.spawn().unwrap();
    drop((child.stdout.take(), child.stderr.take()));
    assert!(
        child.wait().unwrap().code().is_some(),
        "no signal, no panic"
    );
    let (code, out, _) = parse_output(
        &cli(folder.path(), &["completion", "elvish"])
            .output()
            .unwrap(),
    );
    assert!(code == 0 && out.contains("power-parameters"));
}

#[cfg(target_os = "linux")]
#[tokio::test(flavor = "multi_thread")]
async fn full_disk_on_stdout_is_an_error_but_a_closed_pipe_is_not() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let list = ["maas", "machines", "list", "-o", "json"];
    let mut full = cli_for(&testbed, folder.path(), &list);
    full.stdout(std::fs::File::create("/dev/full").unwrap());
    let (code, _, err) = run(full).await;
    assert!(code == 1 && err.contains("No space left"), "{err}");
    assert_eq!(err.matches("error: ").count(), 1, "{err}");

    let mut closed = cli_for(&testbed, folder.path(), &list);
    let ended = tokio::task::spawn_blocking(move || {
        let mut child = closed.spawn().unwrap();
        drop(child.stdout.take());
        child.wait_with_output().unwrap()
    });
    let output = ended.await.unwrap();
    assert_eq!((output.status.code(), &*output.stderr), (Some(0), &b""[..]));
}
