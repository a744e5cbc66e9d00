//! Hints refer to CLI commands.

use testbed::Testbed;

use crate::support::{cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn hints_name_cli_commands_instead_of_sdk_methods() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (arguments, expected) in [
        (
            &["maas", "machine", "commission", "--help"][..],
            "`palette-maas maas machine wait-ready`",
        ),
        (
            &[
                "maas",
                "machines",
                "apply-each",
                "{\"remove_tags\": [\"ssd\"]}",
            ],
            "`palette-maas maas machines plan-each`",
        ),
        (
            &["palette", "clusters", "list"],
            "`palette-maas palette projects list`",
        ),
    ] {
        let mut command = cli_for(&testbed, folder.path(), arguments);
        command.env("PALETTE_PROJECT", "nowhere");
        let (_, out, err) = run(command).await;
        let words: Vec<&str> = out
            .split_whitespace()
            .chain(err.split_whitespace())
            .collect();
        assert!(
            words.join(" ").contains(expected),
            "{arguments:?}: {out}{err}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn error_quotes_an_unknown_document_field_verbatim() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let example = include_str!("../../../../examples/pools.yaml");
    // These are the names of a call, an option of `apply`, a driver operation and a Python value.
    for field in ["power_cycle", "approve_repave", "preview", "None"] {
        std::fs::write(
            folder.path().join("pools.yaml"),
            format!("{example}\n{field}: 1\n"),
        )
        .unwrap();
        let (code, _, err) = run(cli_for(&testbed, folder.path(), &["check", "pools.yaml"])).await;
        assert_eq!(code, 1, "{err}");
        assert!(err.contains(&format!("unknown field `{field}`")), "{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn error_quotes_an_unknown_hostname_verbatim() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let arguments = ["maas", "machine", "get", "`power_cycle`"];
    let (code, _, err) = run(cli_for(&testbed, folder.path(), &arguments)).await;
    assert_eq!(code, 1, "{err}");
    assert!(
        err.contains("`power_cycle`") && !err.contains("power-cycle"),
        "{err}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn output_for_a_failed_machine_suggests_the_diagnose_command() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let read = |name: &str| {
        let read = ["maas", "machine", "read", name];
        run(cli_for(&testbed, folder.path(), &read))
    };
    let (_, _, err) = read("static-failed-testing").await;
    let diagnose = "`palette-maas maas machine diagnose static-failed-testing`";
    assert!(err.contains(diagnose), "{err}");
    assert_eq!(read("node01").await.2, "");
}
