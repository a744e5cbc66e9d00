//! Bad input is rejected before any write, with advice that works.

use crate::support::{cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn error_names_the_real_cause() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, data: &[u8]| std::fs::write(folder.path().join(name), data).unwrap();
    write("packed", b"\x1f\x8b\x08\0");
    write("large", &vec![b'#'; 8 << 20]);
    write("workers.conf", b"clusters:\n- name: lab\n\tcluster: {}\n");
    for (pool, rest, command, expected) in [
        ("erase: true", "", "check pools.yaml", "must be one of none"),
        (
            "user_data: ./packed",
            "",
            "check pools.yaml",
            "not valid UTF-8",
        ),
        (
            "",
            "kubernetes: {kubeconfig: workers.conf}",
            "check pools.yaml",
            "workers.conf:",
        ),
        ("", "", "apply pools.yaml --yes --timeout 0s", "at least 1s"),
        (
            "",
            "",
            "maas machine deploy node03 --user-data @large",
            "MiB",
        ),
        (
            "",
            "",
            "maas machine update node02 --power-parameters a=1 --power-parameters a=2",
            "given twice",
        ),
        (
            "",
            "",
            "maas machine get nodeXX9",
            "no machine has the hostname",
        ),
    ] {
        write(
            "pools.yaml",
            format!(
                "name: lab\npools: [{{name: web, size: 1, image: ubuntu/jammy, {pool}}}]\n{rest}"
            )
            .as_bytes(),
        );
        testbed.history().clear();
        let (code, out, err) = run(cli_for(
            &testbed,
            folder.path(),
            &Vec::from_iter(command.split(' ')),
        ))
        .await;
        let output = out + &err;
        assert!(
            code != 0 && output.contains(expected) && !output.contains("in quotes"),
            "{command}: {output}"
        );
        let requests = testbed.history().requests();
        assert!(requests.iter().all(|it| it.method == "GET"), "{command}");
        let listings = requests
            .iter()
            .filter(|it| it.path.ends_with("/machines/") && it.query.is_empty());
        assert!(listings.count() <= 1, "{command}");
    }
    let (_, _, err) = run(cli_for(
        &testbed,
        folder.path(),
        &["apply", "pools.yaml", "--yes", "--timeout", "1m"],
    ))
    .await;
    assert!(err.contains("TIMEOUT"), "{err}");
}
