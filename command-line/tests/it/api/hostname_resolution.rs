//! Hostnames in place of system IDs.

use testbed::Testbed;

use crate::support::{cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn hundreds_of_hostnames_are_resolved_with_few_requests() {
    let testbed = Testbed::builder().machines(300).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |words: &[&str]| run(cli_for(&testbed, folder.path(), words));
    let ready = [
        "maas", "machines", "list", "--status", "Ready", "-o", "name",
    ];
    let (_, names, _) = palette_maas(&ready).await;
    let names: Vec<&str> = names.lines().collect();
    assert!(names.len() > 200);
    let (code, _, err) = palette_maas(&["maas", "tags", "create", "fleet"]).await;
    assert_eq!(code, 0, "{err}");

    let mut words = vec!["maas", "tags", "update-nodes", "fleet"];
    words.extend(names.iter().flat_map(|name| ["--add", name]));
    testbed.history().clear();
    let (code, out, err) = palette_maas(&words).await;
    assert_eq!(code, 0, "{err}");
    assert!(out.contains(&format!("added: {}", names.len())), "{out}");
    let sent = testbed.history().requests().len();
    assert!(sent <= 12, "{sent} requests");

    // `delete` must resolve the hostname, or it would treat the machine as already deleted.
    let (code, out, err) = palette_maas(&["maas", "machine", "delete", names[0]]).await;
    assert_eq!((code, &*out), (0, "true\n"), "{err}");
    assert!(testbed.region().machine_named(names[0]).is_none());
}

#[tokio::test(flavor = "multi_thread")]
async fn system_id_takes_precedence_over_hostname() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |words: &[&str]| run(cli_for(&testbed, folder.path(), words));
    let node = testbed.region().machine_named("node01").unwrap();
    let rename = [
        "maas",
        "machine",
        "update",
        "node02",
        "--hostname",
        &node.system_id,
    ];
    let (code, _, err) = palette_maas(&rename).await;
    assert_eq!(code, 0, "{err}");
    let get = ["maas", "machine", "get", &node.system_id, "-o", "name"];
    assert_eq!(palette_maas(&get).await.1, "node01\n");
}
