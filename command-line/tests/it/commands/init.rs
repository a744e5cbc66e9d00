//! `palette-maas init`.

use testbed::Testbed;

use crate::support::{cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn concatenated_init_files_form_valid_multi_document_yaml() {
    let testbed = Testbed::builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let mut all = Vec::new();
    for kind in ["cluster", "gateway", "pools"] {
        assert_eq!(
            run(cli_for(&testbed, folder.path(), &["init", kind]))
                .await
                .0,
            0
        );
        all.extend(std::fs::read(folder.path().join(format!("{kind}.yaml"))).unwrap());
    }
    let input = folder.path().join("all");
    std::fs::write(&input, all).unwrap();
    let mut check = cli_for(&testbed, folder.path(), &["check", "-f", "-"]);
    check.stdin(std::fs::File::open(input).unwrap());
    let (code, out, err) = run(check).await;
    assert_eq!(code, 0, "{out}{err}");
    for name in ["cluster edge-lab", "gateway maas-gateway-2", "pools lab"] {
        assert!(format!("{out}{err}").contains(name), "{out}{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn init_never_writes_an_invalid_document_for_unusual_input() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF admin@nameserver";
    assert_eq!(
        palette_maas(&["maas", "ssh-keys", "create", key]).await.0,
        0
    );
    assert_eq!(palette_maas(&["init", "cluster", "2edge"]).await.0, 0);
    let text = std::fs::read_to_string(folder.path().join("cluster.yaml")).unwrap();
    assert!(
        text.contains(key) && text.contains("name: \"2edge\""),
        "{text}"
    );
    let (code, out, err) = palette_maas(&["check", "cluster.yaml"]).await;
    assert!(out.contains("2edge: 2 nodes"), "{code} {out}{err}");
    // The fields that Cluster API needs are reported in one error.
    let (code, _, err) = palette_maas(&["manifests", "cluster.yaml"]).await;
    assert!(code == 1 && err.matches("error: ").count() == 1, "{err}");
    assert!(
        err.contains("`image: ") && err.contains("`kubernetes_version: "),
        "{err}"
    );
    // An invalid name creates no file.
    let (code, _, err) = palette_maas(&["init", "pools", "My Pools"]).await;
    assert!(code == 1 && err.contains("lowercase letters"), "{err}");
    assert!(!folder.path().join("pools.yaml").exists());
}

/// Two users run `init` in turn. The second document must not refer to the first user's resources.
#[tokio::test(flavor = "multi_thread")]
async fn init_avoids_names_that_are_in_use() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folders = [tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap()];
    let palette_maas =
        |who: usize, arguments: &[&str]| run(cli_for(&testbed, folders[who].path(), arguments));
    for (kind, file, name) in [
        ("pools", "pools.yaml", "lab"),
        ("cluster", "cluster.yaml", "edge-lab"),
    ] {
        assert_eq!(palette_maas(0, &["init", kind]).await.0, 0);
        let (code, _, err) = palette_maas(0, &["apply", file, "--yes"]).await;
        assert_eq!(code, 0, "{err}");

        let (code, _, err) = palette_maas(1, &["init", kind, name]).await;
        let free = format!("{name}-2");
        assert!(code == 1 && err.contains(&free), "{err}");
        assert!(!folders[1].path().join(file).exists());
        if kind == "pools" {
            assert!(
                err.contains("1 machine, allocated by MAAS user admin"),
                "{err}"
            );
        }
        let (code, _, err) = palette_maas(1, &["init", kind]).await;
        assert!(code == 0 && err.contains(name), "{err}");
        let text = std::fs::read_to_string(folders[1].path().join(file)).unwrap();
        assert!(text.contains(&format!("\nname: {free}\n")), "{text}");
    }
}
