//! Command aliases and shortcuts.

use testbed::Testbed;

use crate::support::{cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn aliases_expand_to_the_intended_commands() {
    let testbed = Testbed::builder()
        .speed(3000.0)
        .healthy(true)
        .start()
        .await
        .unwrap();
    let folder = tempfile::tempdir().unwrap();
    let script = "#!/bin/sh\n# --- Start MAAS 1.0 script metadata ---\n# name: burn-in\n# --- End MAAS 1.0 script metadata ---\ntrue\n";
    std::fs::write(folder.path().join("burn-in.sh"), script).unwrap();
    for (words, expected) in [
        // Lists, with and without the server and the call.
        ("maas machines", "node01 "),
        ("machines", "node01 "),
        ("machines list --status ready --name node03", "node03 "),
        ("get machines", "node01 "),
        ("get machine node03", "node03\n"),
        ("palette projects", "Default "),
        ("maas images", "ubuntu/jammy "),
        ("maas pools list", "pool-a "),
        ("maas vlans list fabric-lab -l x", ""),
        (
            "maas machines list -o jsonpath={.items[*].hostname}",
            "node01\n",
        ),
        (
            "maas machine get node03 -o jsonpath={.status_name}",
            "Ready\n",
        ),
        // One object.
        ("maas machine node03", "node03\n"),
        ("maas machine show node03", "node03\n"),
        ("maas subnet show 10.10.0.0/24", "10.10.0.0/24"),
        ("maas machine disks node03", "sda "),
        ("maas config get maas_name", ""),
        // What is done with it.
        ("maas scripts create burn-in @burn-in.sh", "burn-in\n"),
        ("maas tags add fleet", "fleet\n"),
        ("maas tag add fleet node03 node05", "added: 2"),
        ("maas machine rename node05 web05", "web05\n"),
        ("maas machine set-zone node03 zone-b", "zone-b\n"),
        ("maas machine deploy node03 --os jammy --wait", "Deployed\n"),
        ("maas machine deploy node06 jammy --wait", "Deployed\n"),
        (
            "maas machines deploy node09 --os jammy --wait",
            "Deployed\n",
        ),
        ("maas machines power-parameters node09", "power_address"),
        (
            "maas machines add-tag node10 node11 --tag fleet",
            "added: 2",
        ),
        ("maas machines commission static-new --wait", "Ready\n"),
        ("maas machines list --deployed-before 1s", "node09 "),
        ("init pool web --write -", "name: web"),
        ("maas machine reboot node03", "node03\n"),
        ("maas machine power off node06", "node06\n"),
        ("release node06 --wait", "Ready\n"),
        ("maas machine release node03 --wait", "Ready\n"),
        ("maas machine test node03 node06 --wait", "node06 "),
        ("maas dns create www.maas 10.10.0.9", "www.maas\n"),
        ("maas tag list fleet", "node03 "),
        ("maas machine allocate node07", "Allocated\n"),
        ("maas machine rescue node08", "node08\n"),
        ("maas events --level info --limit 1", "INFO"),
        ("maas ip reserve 10.10.0.77", "10.10.0.77"),
        ("maas vlans list", "fabric-lab"),
        (
            "maas subnets create 10.50.0.0/24 --gateway 10.50.0.1",
            "10.50.0.1",
        ),
        (
            "maas machines list --memory 8G --state ready,deployed --columns hostname,memory",
            "16384",
        ),
        ("maas machines list --json", "\"hostname\": \"node01\""),
        // Help.
        ("maas machine help deploy", "Start deploying"),
        ("maas machines --help", "List machines"),
        ("version", "palette-maas "),
    ] {
        let words: Vec<&str> = words.split(' ').collect();
        let is_refused = words.contains(&"-l");
        let (code, out, err) = run(cli_for(&testbed, folder.path(), &words)).await;
        assert_eq!(code != 0, is_refused, "{words:?}: {err}");
        assert!(out.contains(expected), "{words:?}: {out}{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn aliases_do_not_shadow_real_commands_or_hide_typos() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let maas = |words: &str| {
        let words: Vec<&str> = ["maas"].into_iter().chain(words.split(' ')).collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    // The MAAS CLI takes the zone first.
    let (code, _, err) = maas("machines set-zone zone-b node05").await;
    assert_eq!(code, 0, "{err}");
    assert_eq!(
        testbed.region().machine_named("node05").unwrap().zone,
        "zone-b"
    );
    // `get` takes one machine only, and a mistyped call is not treated as an object name.
    for (words, expected) in [
        ("machine get node01 node02", "'node02'"),
        ("machines lst", "'list'"),
        ("machine deplyo", "'deploy'"),
    ] {
        testbed.history().clear();
        let (code, _, err) = maas(words).await;
        assert!(code == 1 && err.contains(expected), "{words}: {err}");
        assert_eq!(testbed.history().requests().len(), 0, "{words}");
    }
}
