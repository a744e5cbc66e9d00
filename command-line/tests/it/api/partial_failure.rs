//! Partial failures are reported, and the command exits with status 1.

use testbed::Testbed;

use crate::support::{cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn partial_failure_exits_with_an_error_that_names_the_failed_resource() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let maas = |words: &str| {
        let words: Vec<&str> = ["maas"].into_iter().chain(words.split(' ')).collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    assert_eq!(maas("tags create fleet").await.0, 0);
    for (words, named, answer) in [
        (
            "machines deploy-each static-new static-retired",
            &["static-new", "static-retired"][..],
            "STATE_CONFLICT",
        ),
        ("machines release-each node01 nobody", &["nobody"], "p77gwg"),
        ("machines delete-each nobody", &["nobody"], "true"),
        ("machines release-many node01 nobody", &["nobody"], ""),
        (
            "machines release machines=node01 machines=nobody",
            &["nobody"],
            "",
        ),
        ("machines set-zone zone-b node01 nobody", &["nobody"], ""),
        (
            "tags update-nodes fleet --add node01 --add nobody",
            &["nobody"],
            "added: 1",
        ),
        (
            "tags update-nodes fleet --remove nobody.at.all",
            &["nobody.at.all"],
            "removed: 0",
        ),
        (
            "machines power-parameters --system-ids node01 --system-ids nobody",
            &["nobody"],
            "p77gwg",
        ),
        ("machine delete nobody", &["nobody"], "false"),
        ("machine get nobody", &["nobody"], ""),
        ("machine power-off node04", &["node04"], ""),
        ("tags delete nowhere", &["nowhere"], "false"),
    ] {
        let (code, out, err) = maas(words).await;
        assert_eq!(code, 1, "{words}: {out}{err}");
        assert!(
            named.iter().all(|name| err.contains(name)),
            "{words}: {err}"
        );
        // node01 may appear in a list of existing names, but not as a failure.
        assert!(!err.contains("error: node01"), "{words}: {err}");
        assert!(out.contains(answer), "{words}: {out}");
    }
    let node = testbed.region().machine_named("node01").unwrap();
    assert_ne!(node.zone, "zone-b", "set-zone moves all or none");

    // `--ignore-not-found` makes deletion idempotent.
    for words in [
        "tags delete nowhere --ignore-not-found",
        "machine delete nobody --ignore-not-found",
        "machines delete-each nobody --ignore-not-found",
        // A deleted machine has already lost its tags.
        "tags update-nodes fleet --remove abcdef",
    ] {
        let (code, _, err) = maas(words).await;
        assert_eq!((code, &*err), (0, ""), "{words}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn not_found_error_names_the_missing_resource() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (words, missing) in [
        ("vlans create nowhere 20", "nowhere"),
        ("interfaces create-vlan node99 eth0 ten", "node99"),
        ("ssh-keys delete 99", "99"),
        ("vlan get fabric-lab 77", "77"),
    ] {
        let words: Vec<&str> = ["maas"].into_iter().chain(words.split(' ')).collect();
        let (code, _, err) = run(cli_for(&testbed, folder.path(), &words)).await;
        let is_named = err.starts_with(&format!("error: {missing} not found"))
            || err.contains(&format!("\n  requested: {missing}\n"));
        assert!(code == 1 && is_named, "{words:?}: {err}");
    }
    // An empty result prints nothing.
    for words in [
        &["maas", "events", "query", "--hostname", "nobody"][..],
        &["maas", "machines", "list", "--hostname", "nobody"],
    ] {
        let words = [words, &["-o", "name"]].concat();
        let (code, out, _) = run(cli_for(&testbed, folder.path(), &words)).await;
        assert_eq!((code, &*out), (0, ""), "{words:?}");
    }
}
