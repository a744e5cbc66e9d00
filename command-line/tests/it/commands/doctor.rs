//! `palette-maas doctor`.

use serde_json::Value;
use testbed::{Fault, FaultKind, Testbed};

use crate::support::{Shell, cli, cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn doctor_reports_the_result_of_each_read_only_api_call() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| cli_for(&testbed, folder.path(), arguments);
    for words in [
        &["init", "cluster", "lab"][..],
        &["apply", "cluster.yaml", "--yes"],
    ] {
        let (code, _, err) = run(palette_maas(words)).await;
        assert_eq!(code, 0, "{err}");
    }
    testbed.history().clear();
    let (code, out, err) = run(palette_maas(&["doctor", "-o", "json"])).await;
    assert!(
        code == 0 && err.contains("API calls succeeded"),
        "{out}{err}"
    );
    let rows: Vec<Value> = serde_json::from_str(&out).unwrap();
    let calls: Vec<&str> = rows.iter().filter_map(|row| row["call"].as_str()).collect();
    for call in ["machines.list", "cluster.overview", "node_pool.machines"] {
        assert!(calls.contains(&call), "{calls:?}");
    }
    let reads = ["/search", "/validate/repave", "/dashboard/clusterprofiles"];
    let requests = testbed.history().requests().into_iter();
    let changes = requests.filter(|request| {
        request.method != "GET" && !reads.iter().any(|end| request.path.ends_with(end))
    });
    assert_eq!(
        changes.map(|request| request.path).collect::<Vec<_>>(),
        Vec::<String>::new()
    );
    for key in [testbed.maas_api_key(), &testbed.palette_api_key()] {
        assert!(!out.contains(key) && !err.contains(key));
    }

    // An unexpected response is reported, and the other calls still run.
    let fault = Fault::new("GET", "/MAAS/api/2.0/subnets/", FaultKind::Garbage);
    testbed.faults().inject(fault.times(9));
    let (code, out, err) = run(palette_maas(&["doctor"])).await;
    assert!(code == 1 && err.contains("1 of "), "{err}");
    let failed: Vec<&str> = out.lines().filter(|line| line.contains("failed")).collect();
    assert!(
        failed.len() == 1 && failed[0].contains("subnets.list"),
        "{out}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn doctor_checks_only_the_configured_api() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (first, other) in [("MAAS", "PALETTE"), ("PALETTE", "MAAS")] {
        let mut doctor = cli_for(&testbed, folder.path(), &["doctor", "-o", "csv"]);
        for part in ["URL", "API_KEY"] {
            doctor.env_remove(format!("{other}_{part}"));
        }
        let (code, out, err) = run(doctor).await;
        assert_eq!(code, 0, "{first}: {err}");
        let servers = out
            .lines()
            .skip(1)
            .map(|line| line.split(',').next().unwrap());
        assert!(
            servers.map(str::to_uppercase).all(|server| server == first),
            "{out}"
        );
    }
    let (code, _, err) = run(cli(folder.path(), &["doctor"])).await;
    assert!(
        code == 1 && err.contains("no MAAS or Palette connection is configured"),
        "{err}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn report_has_the_verdicts_and_nothing_that_identifies_the_site() {
    let shell = Shell::start().await;
    shell.succeed("init cluster checkout").await;
    shell.succeed("apply cluster.yaml --yes").await;
    let rules = serde_json::json!({"omits_account_name": true});
    shell
        .testbed
        .palette()
        .set_rules(serde_json::from_value(rules).unwrap());

    // An assumption with a fallback does not change the exit status.
    let output = shell.succeed("doctor").await;
    assert!(
        output.contains(", 1 fail, ") && output.contains("not tested"),
        "{output}"
    );

    let body =
        serde_json::json!({"code": "AccessDenied", "message": "checkout at 10.10.0.7 is private"});
    let denial = FaultKind::Status {
        status: 403,
        retry_after: None,
        body: Some(body.to_string()),
    };
    shell
        .testbed
        .faults()
        .inject(Fault::new("GET", "/v1/spectroclusters/*/variables", denial).times(9));
    assert!(
        shell
            .fail("doctor --report doctor.json")
            .await
            .contains("10.10.0.7")
    );

    let text = shell.read("doctor.json");
    let report: Value = serde_json::from_str(&text).unwrap();
    let entry = |call: &str| {
        report["results"]
            .as_array()
            .unwrap()
            .iter()
            .find(|entry| entry["call"] == call)
            .unwrap()
    };
    assert_eq!(entry("assumption.cluster_account_name")["result"], "fails");
    assert_eq!(entry("assumption.node_region")["result"], "holds");
    assert_eq!(entry("cluster.variables")["server_code"], "AccessDenied");

    let palette = shell.testbed.palette();
    let cluster = palette.clusters().pop().unwrap();
    let private = [
        "checkout",
        "10.10.",
        "127.0.0.1",
        "node0",
        palette.gateway_name(),
        &cluster.uid,
        &palette.api_key(),
    ];
    for word in private {
        assert!(!text.contains(word), "{word} is in {text}");
    }
}
