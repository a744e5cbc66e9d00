//! Hints refer to CLI commands.

use testbed::Testbed;

use crate::support::{cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn hints_name_cli_commands_instead_of_sdk_methods() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (arguments, expected) in [
        (
            &["maas", "machine", "--help"][..],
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
