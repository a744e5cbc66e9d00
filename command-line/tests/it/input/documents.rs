//! Reading several documents from files, folders and standard input.

use std::io::Write;
use std::path::Path;

use serde_json::Value;

use crate::support::{cli, cli_for, parse_output, run, testbed_builder};

fn pools_document(name: &str, size: u32) -> String {
    format!(
        "schema_version: 1\nname: {name}\npools:\n  - {{name: one, size: {size}, image: ubuntu/jammy}}\n"
    )
}

fn write_files(folder: &Path, files: &[(&str, &str)]) {
    for (name, text) in files {
        let file = folder.join(name);
        std::fs::create_dir_all(file.parent().unwrap()).unwrap();
        std::fs::write(file, text).unwrap();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn documents_of_all_kinds_are_applied_and_deleted_together() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    for init in [
        &["init", "cluster", "edge", "--write", "all/b.yaml"][..],
        &["init", "gateway", "maas-gateway", "--write", "all/c.yaml"],
    ] {
        write_files(folder.path(), &[("all/.hidden.yaml", "- no document")]);
        assert_eq!(palette_maas(init).await.0, 0);
    }
    // Make the document match the existing gateway.
    let file = folder.path().join("all/c.yaml");
    let gateway = std::fs::read_to_string(&file).unwrap();
    let gateway = gateway
        .replace("10.245", "10.244")
        .replace("resource_pool: default", "resource_pool: pool-b")
        .replace("  availability_zones:", "  # availability_zones:");
    std::fs::write(file, gateway.replace("min_disk_gb: 65", "min_disk_gb: 60")).unwrap();
    let several = format!(
        "{}---\n# nothing\n---\n{}",
        pools_document("lab", 1),
        pools_document("lib", 2)
    );
    let objects = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: addon}\n";
    write_files(
        folder.path(),
        &[("all/a.yaml", &several), ("all/d.yml", objects)],
    );

    // Gateways come first, then clusters, then pools.
    let (code, out, err) = palette_maas(&["plan", "-f", "all", "-o", "name"]).await;
    assert_eq!(
        (code, &*out),
        (0, "maas-gateway\nedge\nlab\nlib\n"),
        "{err}"
    );
    assert!(err.contains("Skipping all/d.yml"), "{err}");
    assert_eq!(palette_maas(&["check", "all"]).await.0, 0);

    let apply = [
        "apply",
        "-f",
        "all/b.yaml",
        "--filename",
        "all/a.yaml",
        "--yes",
        "-o",
        "json",
    ];
    let (code, out, err) = palette_maas(&apply).await;
    assert_eq!(code, 0, "{err}");
    let applied: Vec<Value> = serde_json::from_str(&out).unwrap();
    let names: Vec<&str> = applied
        .iter()
        .map(|result| result["name"].as_str().unwrap())
        .collect();
    assert_eq!(names, ["edge", "lab", "lib"]);
    // All plans are printed before the first step.
    let plan = err.find("Plan: 2 machines to add").unwrap();
    assert!(
        plan < err.find("edge (cluster): creating").unwrap(),
        "{err}"
    );
    let plan = ["plan", "-f", "all", "--detailed-exitcode"];
    assert_eq!(palette_maas(&plan).await.0, 0);

    let (code, _, err) = palette_maas(&["delete", "edge", "all/a.yaml"]).await;
    assert!(
        code == 1 && err.contains("--yes"),
        "there was no prompt: {err}"
    );
    let delete = ["delete", "edge", "-f", "all/a.yaml", "--yes"];
    let (code, out, err) = palette_maas(&delete).await;
    assert_eq!(code, 0, "{err}");
    assert!(
        out.contains("edge was deleted") && out.contains("lib: released 2 machines"),
        "{out}"
    );
    let (code, out, _) = palette_maas(&delete).await;
    assert!(code == 1 && out.matches("NOT_FOUND").count() == 3, "{out}");
    let again = [&delete[..], &["--ignore-not-found"]].concat();
    assert_eq!(palette_maas(&again).await.0, 0);
}

#[test]
fn document_errors_include_file_and_line() {
    let folder = tempfile::tempdir().unwrap();
    let (lab, wrong) = (
        pools_document("lab", 1),
        pools_document("lib", 1).replace("size", "siez"),
    );
    let two = format!("{lab}---\n{wrong}");
    write_files(
        folder.path(),
        &[
            ("two.yaml", &two),
            ("twice/a.yaml", &lab),
            ("twice/b.json", &lab),
            ("deep/er/wrong.yaml", &wrong),
            ("deep/README.md", "# Pools"),
            (
                "main.tf",
                "resource \"spectrocloud_cluster_maas\" \"edge\" {\n}\n",
            ),
            ("objects.yaml", "apiVersion: v1\nkind: List\n"),
        ],
    );
    for (arguments, expected) in [
        (
            &["check", "two.yaml"][..],
            "`siez` [E_UNKNOWN_FIELD]\n  at: two.yaml:9:17",
        ),
        (&["plan", "two.yaml", "-f", "gone.yaml"], "two.yaml:9:17"),
        (
            &["plan", "two.yaml", "-f", "gone.yaml"],
            "cannot read gone.yaml",
        ),
        (
            &["apply", "twice"],
            "machine pools \"lab\" [INVALID_INPUT]\n  at: twice/b.json:2:7\n  first defined at: twice/a.yaml:2:7",
        ),
        (&["delete", "-f", "deep"], "--recursive"),
        (&["delete", "-R", "-f", "deep"], "deep/er/wrong.yaml:4:17"),
        (
            &["check", "main.tf"],
            "main.tf is a Terraform configuration, not a palette-maas document",
        ),
        (&["check", "objects.yaml"], "kubectl apply -f"),
        (&["apply", "twice/a.yaml", "-o", "html"], "--report"),
    ] {
        let (code, out, err) = parse_output(&cli(folder.path(), arguments).output().unwrap());
        assert_eq!((code, &*out), (1, ""), "{arguments:?}: {err}");
        assert!(err.contains(expected), "{arguments:?}: {err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn standard_input_can_hold_several_documents() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let plan = ["plan", "-f", "-", "-o", "name"];
    let mut plan = cli_for(&testbed, folder.path(), &plan);
    let ended = tokio::task::spawn_blocking(move || {
        let mut child = plan.stdin(std::process::Stdio::piped()).spawn().unwrap();
        let text = format!(
            "{}---\n{}---\n",
            pools_document("lab", 1),
            pools_document("lib", 1)
        );
        let mut input = child.stdin.take().unwrap();
        input.write_all(text.as_bytes()).unwrap();
        drop(input);
        child.wait_with_output().unwrap()
    });
    assert_eq!(parse_output(&ended.await.unwrap()).1, "lab\nlib\n");
}

#[test]
fn flag_that_applies_to_none_of_the_given_documents_is_rejected() {
    let folder = tempfile::tempdir().unwrap();
    let cluster = cli(folder.path(), &["init", "cluster", "edge"]).output();
    let gateway = cli(folder.path(), &["init", "gateway"]).output();
    assert!(cluster.unwrap().status.success() && gateway.unwrap().status.success());
    write_files(folder.path(), &[("pools.yaml", &pools_document("lab", 1))]);
    for words in [
        "apply cluster.yaml --watch",
        "apply cluster.yaml --before-release true",
        "apply gateway.yaml --after-deploy true",
        "apply pools.yaml --ignore-blockers",
        "apply cluster.yaml --manifest m.yaml",
        "apply pools.yaml --backend palette",
        "apply gateway.yaml --namespace a",
        "check pools.yaml --management a",
        "plan gateway.yaml --backend cluster-api",
        "delete pools.yaml --force reason",
        "delete gateway.yaml --force reason",
        "delete edge pools.yaml --force reason",
        "delete edge --before-release true",
        "delete gateway.yaml --context a",
        "status pools.yaml --context a",
        "status edge --backend palette --context a",
    ] {
        let arguments: Vec<&str> = words.split(' ').collect();
        let option = words
            .split(' ')
            .find(|word| word.starts_with("--"))
            .unwrap();
        let output = cli(folder.path(), &arguments)
            .env("MAAS_URL", "http://127.0.0.1:9/MAAS")
            .env("MAAS_API_KEY", "a:b:c")
            .env("PALETTE_URL", "http://127.0.0.1:9")
            .env("PALETTE_API_KEY", "key")
            .output();
        let (code, out, err) = parse_output(&output.unwrap());
        assert_eq!((code, &*out), (1, ""), "{words}: {err}");
        assert!(
            err.contains(option) || err.contains("--context"),
            "{words}: {err}"
        );
        let reasons = ["` applies only to ", "` cannot be used with "];
        assert!(reasons.iter().any(|it| err.contains(it)), "{words}: {err}");
    }
}
