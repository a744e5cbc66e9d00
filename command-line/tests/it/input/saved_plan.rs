//! A run does no more than its approved plan.

use std::path::Path;
use std::process::Command;

use testbed::Testbed;

use crate::support::{cli_for, run, testbed_builder};

async fn start_testbed_with_documents() -> (Testbed, tempfile::TempDir) {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (file, size) in [("one.yaml", 1), ("two.yaml", 2), ("five.yaml", 5)] {
        let text = format!(
            "schema_version: 1\nname: lab\npools:\n  - {{name: web, size: {size}, image: ubuntu/jammy}}\n"
        );
        std::fs::write(folder.path().join(file), text).unwrap();
    }
    (testbed, folder)
}

async fn machine_count(testbed: &Testbed, folder: &Path) -> usize {
    let (code, out, err) = run(cli_for(testbed, folder, &["status", "lab", "-o", "name"])).await;
    assert_eq!(code, 0, "{err}");
    out.lines().count()
}

/// Another user applies a document while the prompt is open.
#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn apply_prompts_again_if_the_plan_changes_during_the_prompt() {
    let (testbed, folder) = start_testbed_with_documents().await;
    let palette_maas = |arguments: &[&str]| cli_for(&testbed, folder.path(), arguments);
    assert_eq!(
        run(palette_maas(&["apply", "one.yaml", "--yes"])).await.0,
        0
    );
    let mut concurrent_apply: Command = palette_maas(&["apply", "five.yaml", "--yes"]);
    let yes = move || {
        assert!(concurrent_apply.output().unwrap().status.success());
        "y".to_owned()
    };
    let no = || "n".to_owned();
    let mine = palette_maas(&["apply", "two.yaml"]);
    let answers = vec![
        ("[y/N]", Box::new(yes) as crate::support::Reply),
        ("[y/N]", Box::new(no)),
    ];
    let (code, shown) = crate::support::run_in_terminal_with(mine, answers).await;
    assert_eq!(code, 1, "{shown}");
    assert!(
        shown.contains("needs changes that are not in the approved plan"),
        "{shown}"
    );
    assert!(
        shown.contains("0 machines to add, 0 to replace, 3 to remove"),
        "{shown}"
    );
    assert_eq!(machine_count(&testbed, folder.path()).await, 5);
}

#[tokio::test(flavor = "multi_thread")]
async fn out_flag_saves_the_printed_plan_to_a_file() {
    let (testbed, folder) = start_testbed_with_documents().await;
    let palette_maas = |words: &str| {
        let words: Vec<&str> = words.split(' ').collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    let (code, out, err) = palette_maas("plan two.yaml --out lab.json").await;
    assert!(
        code == 0 && out.contains("Plan: 2 machines to add"),
        "{out}{err}"
    );
    let (code, _, err) = palette_maas("apply lab.json").await;
    assert!(code == 1 && err.contains("FILE --plan lab.json"), "{err}");
    let (code, _, err) = palette_maas("apply two.yaml --plan lab.json").await;
    assert_eq!(code, 0, "{err}");
    assert_eq!(machine_count(&testbed, folder.path()).await, 2);
    // Terraform's spelling.
    assert_eq!(palette_maas("plan one.yaml -out smaller.json").await.0, 0);
    assert_eq!(
        palette_maas("apply one.yaml --plan smaller.json").await.0,
        0
    );
    assert_eq!(machine_count(&testbed, folder.path()).await, 1);

    let (code, _, err) = palette_maas("plan one.yaml --out one.yaml").await;
    assert!(code == 1 && err.contains("it is not a saved plan"), "{err}");
    assert!(folder.path().join("one.yaml").exists());
    // A later CI job must not find a stale plan.
    assert_eq!(palette_maas("plan none.yaml --out lab.json").await.0, 1);
    assert!(!folder.path().join("lab.json").exists());
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_given_a_saved_plan_make_no_unplanned_changes() {
    let (testbed, folder) = start_testbed_with_documents().await;
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    let written = async |file: &str, arguments: &[&str]| {
        let (_, out, err) = palette_maas(arguments).await;
        assert!(!out.is_empty(), "{err}");
        std::fs::write(folder.path().join(file), out).unwrap();
    };
    written("plan.json", &["plan", "one.yaml", "-o", "json"]).await;
    let (code, _, err) = palette_maas(&["apply", "one.yaml", "--plan", "plan.json"]).await;
    assert_eq!(code, 0, "{err}");
    let (_, _, err) = palette_maas(&["apply", "two.yaml", "--plan", "plan.json"]).await;
    assert!(err.contains("a different version of the document"), "{err}");

    written("delete.json", &["delete", "lab", "--dry-run", "-o", "json"]).await;
    let reboot = ["service", "one.yaml", "--reboot", "--allow-power-cut"];
    written(
        "service.yaml",
        &[&reboot[..], &["--dry-run", "-o", "yaml"]].concat(),
    )
    .await;
    let (code, _, err) = palette_maas(&[&reboot[..], &["--plan", "service.yaml"]].concat()).await;
    assert_eq!(code, 0, "{err}");
    assert_eq!(palette_maas(&["apply", "two.yaml", "--yes"]).await.0, 0);
    let delete = ["delete", "lab", "--plan", "delete.json"];
    let (code, _, err) = palette_maas(&delete).await;
    assert!(
        code != 0 && err.contains("needs changes that are not in the approved plan"),
        "{err}"
    );
    assert_eq!(machine_count(&testbed, folder.path()).await, 2);

    let (code, _, err) = palette_maas(&["apply", "one.yaml", "--yes", "--max-lost", "20%"]).await;
    assert!(code != 0 && err.contains("1 of 2 in-use machines"), "{err}");
    written("delete.json", &["delete", "lab", "--dry-run", "-o", "json"]).await;
    assert_eq!(palette_maas(&delete).await.0, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_plan_file_is_rejected() {
    let (testbed, folder) = start_testbed_with_documents().await;
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    for (text, expected) in [
        ("[]", "the file contains no plan"),
        ("{}", "not a saved plan"),
        ("not json", "not a saved plan"),
        (
            r#"[{"name": "lab", "error": {"message": "MAAS is unreachable"}}]"#,
            "MAAS is unreachable",
        ),
        (
            r#"{"name": "lab", "blockers": [{"message": "no image"}]}"#,
            "no image",
        ),
    ] {
        std::fs::write(folder.path().join("plan.json"), text).unwrap();
        let (code, _, err) = palette_maas(&["apply", "one.yaml", "--plan", "plan.json"]).await;
        assert!(code != 0 && err.contains(expected), "{text}: {err}");
    }
}
