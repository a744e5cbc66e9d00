//! Client-side filters for machines and images.

use crate::support::{cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn hardware_and_age_filters_select_machines_and_images() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let maas = |words: &str| {
        let words: Vec<&str> = ["maas"].into_iter().chain(words.split(' ')).collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    let deploy = "machine deploy node03 --distro-series jammy --wait";
    assert_eq!(maas(deploy).await.0, 0);
    for (words, names) in [
        // BMC, IP and MAC addresses of the recorded machines.
        ("machines list --bmc 10.0.0.1", "node01\n"),
        ("machines list --bmc 10.0.0.1 --status Deployed", ""),
        ("machines find 10.0.0.1", "node01\n"),
        ("machine get 10.10.0.22", "node02\n"),
        ("machine get 52:54:00:00:03:01", "node03\n"),
        ("machines list --ip 10.10.0.22", "node02\n"),
        ("machines list --serial SN-4711", ""),
        ("machines list --older-than 0s", "node03\n"),
        ("machines list --older-than 30d", ""),
    ] {
        let (code, out, err) = maas(&format!("{words} -o name")).await;
        assert_eq!((code, &*out), (0, names), "{words}: {err}");
    }
    let (_, out, _) = maas("machines list --older-than 0s").await;
    let (_, json, _) = maas("machines list --older-than 0s -o json").await;
    let rows: serde_json::Value = serde_json::from_str(&json).unwrap();
    let date = &rows[0]["installed"].as_str().unwrap()[..10];
    assert!(out.contains("INSTALLED") && out.contains(date), "{out}");
    // Addresses can move between machines, so a mutation must not resolve them.
    testbed.history().clear();
    let (code, _, err) = maas("machine release 10.10.0.22").await;
    assert_eq!(code, 1, "{err}");
    let requests = testbed.history().requests().into_iter();
    let changes =
        requests.filter(|request| request.method != "GET" && !request.path.contains("10.10.0.22"));
    assert_eq!(changes.count(), 0);
    // The age of an image is that of its newest version.
    let (_, all, _) = maas("images list -o name").await;
    let (_, old, _) = maas("images list --older-than 1d -o name").await;
    assert_eq!(old, all);
    let (_, old, _) = maas("images list --older-than 5000d -o name").await;
    assert_eq!(old, "");
}
