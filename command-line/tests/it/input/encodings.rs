//! Every text file may have a byte order mark, in UTF-8 or UTF-16, as Windows editors and PowerShell save it.

use crate::support::{Shell, run};

fn encodings(text: &str) -> [Vec<u8>; 3] {
    let marked = format!("\u{feff}{text}");
    [
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        marked.into_bytes(),
    ]
}

#[tokio::test(flavor = "multi_thread")]
async fn every_kind_of_file_is_read_in_each_encoding() {
    let shell = Shell::start().await;
    shell.write_pools(1, "jammy");
    shell.write("zone.json", r#"{"description": "Zürich"}"#);
    shell.succeed("login --profile lab").await;
    shell.succeed("plan pools.yaml --out plan.json").await;

    for (file, line) in [
        ("pools.yaml", "plan pools.yaml"),
        ("plan.json", "apply pools.yaml --plan plan.json"),
        ("palette-maas/profiles.json", "maas whoami --profile lab"),
        ("zone.json", "maas zones update default -f zone.json"),
    ] {
        for content in encodings(&shell.read(file)) {
            std::fs::write(shell.folder.path().join(file), content).unwrap();
            shell.succeed(line).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn region_snapshot_is_read_in_each_encoding() {
    let shell = Shell::start().await;
    shell.succeed("twin save region.json").await;
    // The snapshot is read before the simulator finds that its port is taken.
    let port = shell.testbed.maas_url().parse::<url::Url>().unwrap().port();
    let line = format!("simulate --like region.json --port {}", port.unwrap());
    let usual = run(shell.command(&line)).await;
    assert!(!usual.2.contains("snapshot"), "{usual:?}");

    for content in encodings(&shell.read("region.json")) {
        std::fs::write(shell.folder.path().join("region.json"), content).unwrap();
        assert_eq!(run(shell.command(&line)).await, usual);
    }
}
