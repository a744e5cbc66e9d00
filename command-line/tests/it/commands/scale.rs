//! `palette-maas scale`.

use crate::support::{cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn scale_resizes_a_worker_pool() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    palette_maas(&["init", "cluster", "lab"]).await;
    assert_eq!(palette_maas(&["apply", "cluster.yaml", "--yes"]).await.0, 0);
    let (code, _, err) = palette_maas(&["scale", "lab", "nodes", "2", "--yes"]).await;
    let hint = "worker pools: workers\n  hint: pass one of these pools with `--pool`";
    assert!(code == 1 && err.contains(hint), "{err}");
    let scale = [
        "scale",
        "lab",
        "--pool",
        "workers",
        "--replicas",
        "2",
        "--yes",
    ];
    let (code, _, err) = palette_maas(&scale).await;
    assert!(code == 0 && err.contains("`size: 2`"), "{err}");
    assert_eq!(
        palette_maas(&["status", "lab", "-o", "name"])
            .await
            .1
            .lines()
            .count(),
        3
    );
    let (code, _, err) = palette_maas(&["scale", "lab", "workers", "2", "--yes"]).await;
    assert!(code == 0 && err.contains("already up to date"), "{err}");
    // The only pool needs no name. Without a terminal, `--yes` is required.
    let (code, _, err) = palette_maas(&["scale", "lab", "1"]).await;
    assert!(code == 1 && err.contains("--yes"), "{err}");

    let write = ["kubeconfig", "lab", "-o", "lab.kubeconfig"];
    let (code, out, err) = palette_maas(&write).await;
    assert_eq!((code, &*out), (0, ""), "{err}");
    let text = std::fs::read_to_string(folder.path().join("lab.kubeconfig")).unwrap();
    assert!(text.contains("clusters:"), "{text}");
}
