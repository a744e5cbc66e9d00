//! Client-side filters for machines and images.

use std::collections::BTreeSet;

use crate::support::{Shell, cli_for, run, testbed_builder};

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

#[tokio::test(flavor = "multi_thread")]
async fn each_pair_of_filters_lists_the_intersection() {
    let shell = Shell::start().await;
    let deploy = "maas machine deploy node03 --distro-series jammy --wait";
    shell.succeed(deploy).await;
    let region = shell.testbed.region();
    let [first, third] = ["node01", "node03"].map(|name| region.machine_named(name).unwrap());
    let filters = [
        format!(
            "--system-id {} --system-id {}",
            first.system_id, third.system_id
        ),
        "--hostname node02 --hostname node03".to_owned(),
        "--mac-address 52:54:00:00:03:01".to_owned(),
        "--status Ready".to_owned(),
        "--serial SN-4711".to_owned(),
        "--ip 10.10.0.22".to_owned(),
        "--bmc 10.0.0.1".to_owned(),
        "--older-than 0s".to_owned(),
    ];
    let list = async |filters: &str| {
        let line = format!("maas machines list {filters} -o name");
        let (code, out, err) = run(shell.command(&line)).await;
        assert_eq!(code, 0, "{line}: {err}");
        BTreeSet::from_iter(out.lines().map(str::to_owned))
    };

    let mut earlier = Vec::new();
    for filter in &filters {
        let names = list(filter).await;
        for (other, other_names) in &earlier {
            let both = format!("{other} {filter}");
            assert_eq!(list(&both).await, &names & other_names, "{both}");
        }
        earlier.push((filter, names));
    }
}
