//! Region snapshots: `twin save` and `simulate --like`.

use serde_json::{Value, json};
use testbed::Testbed;

use crate::support::{cli, cli_for, run};

/// Returns the lines of a JSON list, except for the fields whose text a snapshot omits.
fn without_free_text(json: &str) -> Vec<&str> {
    let fields = [
        "comment",
        "description",
        "error_description",
        "status_message",
        "status_info",
    ];
    let is_text = |line: &str| {
        fields
            .iter()
            .any(|field| line.contains(&format!("\"{field}\":")))
    };
    json.lines().filter(|line| !is_text(line)).collect()
}

async fn start_from_snapshot(file: &std::path::Path) -> Testbed {
    let region = testbed::maas::SavedRegion::read(&std::fs::read(file).unwrap()).unwrap();
    Testbed::builder().like_saved(region).start().await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn simulator_started_from_a_snapshot_lists_the_same_objects_as_the_original_maas() {
    let region = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let save = ["twin", "save", "region.json"];
    let (code, _, err) = run(cli_for(&region, folder.path(), &save)).await;
    assert_eq!(code, 0, "{err}");
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;
        let file = std::fs::metadata(folder.path().join("region.json")).unwrap();
        assert_eq!(file.permissions().mode() & 0o777, 0o600);
    }
    let twin = start_from_snapshot(&folder.path().join("region.json")).await;
    for list in [
        "machines",
        "zones",
        "subnets",
        "tags",
        "fabrics",
        "devices",
        "boot-resources",
    ] {
        let ask = ["maas", list, "list", "-o", "json"];
        let original = run(cli_for(&region, folder.path(), &ask)).await.1;
        let simulated = run(cli_for(&twin, folder.path(), &ask)).await.1;
        assert!(
            without_free_text(&original) == without_free_text(&simulated) && original.len() > 100,
            "{list}: {simulated}"
        );
    }
    // The simulated region also accepts changes.
    let deploy = ["maas", "machine", "deploy", "node01"];
    assert_eq!(run(cli_for(&twin, folder.path(), &deploy)).await.0, 0);

    // A snapshot lists no versions of its images, which must be usable all the same.
    let pools = json!({"schema_version": 1, "name": "lab", "pools": [{"name": "web", "size": 1, "image": "ubuntu/jammy"}]});
    std::fs::write(folder.path().join("pools.yaml"), pools.to_string()).unwrap();
    let (code, out, err) = run(cli_for(&twin, folder.path(), &["check", "pools.yaml"])).await;
    assert_eq!(code, 0, "{out}{err}");
}

#[tokio::test(flavor = "multi_thread")]
async fn snapshot_preserves_machine_pools() {
    let testbed = Testbed::builder().start().await.unwrap();
    let region = testbed.region();
    let mut machines = region.machines().into_iter();
    let free = machines
        .by_ref()
        .filter(|machine| machine.status == "Ready");
    for (number, machine) in free.take(3).enumerate() {
        // MAAS can filter by the agent name but does not return it.
        region
            .allocate(&machine.system_id, "admin", "palette-maas.lab")
            .unwrap();
        let node = format!("lab/web/web-{number}");
        region
            .annotate(&machine.system_id, [("palette-maas.node", &*node)])
            .unwrap();
        if number == 0 {
            region.deploy(&machine.system_id, "jammy").unwrap();
        }
    }
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    let status = |name: &str| {
        let pools = json!({"schema_version": 1, "name": name, "pools": [{"name": "web", "size": 3, "image": "ubuntu/jammy"}]});
        std::fs::write(folder.join("pools.yaml"), pools.to_string()).unwrap();
        ["status", "pools.yaml"]
    };
    let original = run(cli_for(&testbed, folder, &status("lab"))).await.1;
    assert_eq!(original.lines().count(), 4, "{original}");
    for (file, options, name) in [
        ("region.json", &[][..], "lab"),
        ("other.json", &["--anonymous"], "anon-machine-pool0001"),
    ] {
        let save = [&["twin", "save", file], options].concat();
        let (code, _, err) = run(cli_for(&testbed, folder, &save)).await;
        assert_eq!(code, 0, "{err}");
        let twin = start_from_snapshot(&folder.join(file)).await;
        let simulated = run(cli_for(&twin, folder, &status(name))).await.1;
        match options {
            [] => assert_eq!(simulated, original),
            _ => assert_eq!(simulated.lines().count(), 4, "{simulated}"),
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn snapshot_is_loaded_only_if_its_version_and_size_are_supported() {
    let folder = tempfile::tempdir().unwrap();
    let simulate = |region: Value| {
        std::fs::write(folder.path().join("region.json"), region.to_string()).unwrap();
        run(cli(folder.path(), &["simulate", "--like", "region.json"]))
    };
    let (code, _, err) = simulate(json!({"version": 7, "machines/": {"in": "another form"}})).await;
    assert!(
        code == 1 && err.contains("version 7") && err.contains("upgrade palette-maas"),
        "{err}"
    );
    let (code, _, err) = simulate(json!(["anything"])).await;
    assert!(code == 1 && err.contains("twin save"), "{err}");
    let too_many = vec![json!({}); 30_000];
    let (code, _, err) = simulate(json!({"machines/": too_many})).await;
    assert!(code == 1 && err.contains("the maximum is 25000"), "{err}");
    let many = ["simulate", "--machines", "1000000"];
    let (code, _, err) = run(cli(folder.path(), &many)).await;
    assert!(code == 1 && err.contains("the maximum is 25000"), "{err}");

    // The first snapshots had no version, and contained unfiltered MAAS lists.
    let recording =
        include_str!("../../../../tests/recordings/maas-3.7.3/001-machines-all-initial.json");
    let mut recording: Value = serde_json::from_str(recording).unwrap();
    let region = json!({"machines/": recording["response"]["json"].take()});
    std::fs::write(folder.path().join("first.json"), region.to_string()).unwrap();
    let twin = start_from_snapshot(&folder.path().join("first.json")).await;
    let recorded = Testbed::builder().start().await.unwrap();
    let list = ["maas", "machines", "list", "-o", "json"];
    let original = run(cli_for(&recorded, folder.path(), &list)).await.1;
    assert_eq!(run(cli_for(&twin, folder.path(), &list)).await.1, original);
}
