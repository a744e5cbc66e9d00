//! Tables, sorting and machine-readable formats.

use serde_json::Value;
use testbed::Testbed;

use crate::support::{Shell, cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn lists_have_resource_specific_default_columns() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |words: &str| {
        let words: Vec<&str> = words.split(' ').collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    for (words, columns, row) in [
        ("maas ip-ranges list", "ID START END TYPE", "10.10.0.200"),
        (
            "maas interfaces list node01",
            "NAME ID TYPE MAC",
            "eth0 1 physical 52:54:00:00:01:01",
        ),
        (
            "maas block-devices list node01",
            "NAME ID TYPE SIZE",
            "sda 1 physical 150 GB",
        ),
        ("maas subnets list", "NAME ID CIDR", "10.10.0.0/24"),
        (
            "palette cluster-profiles list",
            "NAME ID VERSION TYPE CLOUD KUBERNETES",
            "maas 1.32.8",
        ),
    ] {
        let (code, out, err) = palette_maas(words).await;
        assert_eq!(code, 0, "{words}: {err}");
        let lines = out.lines().map(|line| {
            let cells: Vec<&str> = line.split_whitespace().collect();
            cells.join(" ")
        });
        let lines: Vec<String> = lines.collect();
        assert!(lines[0].starts_with(columns), "{words}: {out}");
        assert!(
            lines.iter().any(|line| line.contains(row)),
            "{words}: {out}"
        );
    }
    let (code, out, err) = palette_maas(
        "maas machines list --status Ready --pool pool-a --zone zone-b --min-cpu 999 -o name",
    )
    .await;
    assert_eq!(code, 0, "{err}");
    assert_eq!(out, "", "an empty list prints no line");
}

#[tokio::test(flavor = "multi_thread")]
async fn custom_columns_and_sort_by_accept_kubectl_syntax() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let machines = |options: &str| {
        let words = ["maas", "machines", "list", "--status", "Ready"];
        let words: Vec<&str> = words.into_iter().chain(options.split(' ')).collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    let (code, out, err) = machines(
        "-o custom-columns=NAME:.hostname,MAC:.interface_set[*].mac_address --sort-by name",
    )
    .await;
    assert_eq!(code, 0, "{err}");
    let lines: Vec<&str> = out.lines().collect();
    assert_eq!(lines[0], "NAME    MAC");
    assert_eq!(lines[1], "node01  52:54:00:00:01:01,52:54:00:00:01:02");

    let (_, out, _) = machines("-o csv=hostname,memory,zone --sort-by -memory --no-headers").await;
    let memory = |line: &str| line.split(',').nth(1).unwrap().parse::<u64>().unwrap();
    let sizes: Vec<u64> = out.lines().map(memory).collect();
    assert!(
        sizes.len() > 3 && sizes.is_sorted_by(|a, b| a >= b),
        "{out}"
    );

    // Every format lists the same machines.
    let (_, json, _) = machines("-o json").await;
    let all: Vec<Value> = serde_json::from_str(&json).unwrap();
    let (_, yaml, _) = machines("-o yaml").await;
    assert_eq!(yaml.matches("\n  system_id: ").count(), all.len());
    let (_, csv, _) = machines("-o csv").await;
    assert_eq!(csv.lines().count(), all.len() + 1);

    testbed.history().clear();
    for (options, expected) in [
        ("-o custom-columns=NAME:.hostnme", "did you mean `hostname`"),
        ("-o csv=", "invalid field path"),
        ("--sort-by sise", "has no field `sise`"),
        ("-o custom-columns", "custom-columns=NAME:.hostname"),
        ("-o xml", "custom-columns, json, yaml"),
    ] {
        let (code, out, err) = machines(options).await;
        assert_eq!((code, &*out), (1, ""), "{options}: {err}");
        assert!(err.contains(expected), "{options}: {err}");
        assert_eq!(err.matches("error: ").count(), 1, "{err}");
    }
    assert!(
        testbed.history().requests().is_empty(),
        "no request is sent"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn long_cell_does_not_pad_the_other_rows() {
    let shell = Shell::start().await;
    let long = "x".repeat(100_000);
    shell.write("description.txt", &long);
    let update = "maas machine update node01 description@=description.txt -o name";
    shell.succeed(update).await;

    let columns = "custom-columns=TEXT:.description,NAME:.hostname";
    let table = shell
        .succeed(&format!("maas machines list -o {columns}"))
        .await;
    assert!(table.contains(&long) && table.contains("node02"));
    assert!(table.len() < long.len() * 11 / 10, "{}", table.len());
}
