//! `palette-maas manifests`.

use crate::support::{Shell, run};

#[tokio::test(flavor = "multi_thread")]
async fn described_cluster_with_an_override_converts_with_a_warning() {
    let shell = Shell::start().await;
    shell.succeed("init cluster lab").await;
    let pool_override = "    kubeadm_override: 'preKubeadmCommands: [sync-clock]'\n";
    let document = shell.read("cluster.yaml") + pool_override;
    shell.write("cluster.yaml", &document);
    shell.succeed("apply cluster.yaml --yes").await;

    let (_, described, err) = run(shell.command("describe lab")).await;
    assert!(described.contains("sync-clock"), "{described}{err}");
    let required = "image: custom/u-2204-0-k-1335-0\nkubernetes_version: '1.33.5'\n";
    shell.write("described.yaml", &(described + required));

    let (code, manifests, err) = run(shell.command("manifests described.yaml")).await;
    assert_eq!(code, 0, "{err}");
    assert!(err.contains("`kubeadm_override` is ignored"), "{err}");
    assert!(
        manifests.contains("KubeadmConfigTemplate") && !manifests.contains("sync-clock"),
        "{manifests}"
    );
}
