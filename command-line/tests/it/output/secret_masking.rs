//! Secrets stay out of errors, annotations, saved plans and region snapshots.

use std::fs;

use serde_json::{Value, json};
use testbed::Testbed;

use crate::support::{cli_for, run, testbed_builder};

const SECRET: &str = "hunter2-Zq7";

#[tokio::test(flavor = "multi_thread")]
async fn errors_do_not_echo_secrets_from_malformed_arguments() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (file, field) in [
        ("user-data.yaml", "user_data: 'password: SECRET'"),
        ("word.yaml", "user_data: SECRET"),
        ("field.yaml", "power_pass:SECRET"),
    ] {
        let pools =
            format!("{{name: lab, pools: [{{name: web, size: 1, image: ubuntu/jammy, {field}}}]}}");
        fs::write(folder.path().join(file), pools.replace("SECRET", SECRET)).unwrap();
    }
    for arguments in [
        "plan user-data.yaml",
        "plan word.yaml",
        "check field.yaml -o json",
        "maas machine update node01 --power-parameters power_pass:SECRET",
        "maas machine update node01 --power-parameters power_pass:SECRET=",
        "maas machine update node01 --power-parameters SECRET",
        "maas machine update node01 --power-parameters power_pass SECRET",
        "maas machine update node01 --power-parameters power_pass=@SECRET",
        "maas machine update node01 power_type=ipmi power_pas=SECRET",
        "maas machine update node01 power_pass:SECRET",
        "maas machine get power_pass:SECRET",
        "service lab.yaml --test fw --parameter login=SECRET",
    ] {
        let typed = arguments.replace("SECRET", SECRET);
        let (code, out, err) = run(cli_for(
            &testbed,
            folder.path(),
            &typed.split(' ').collect::<Vec<_>>(),
        ))
        .await;
        assert_eq!(code, 1, "{arguments}: {out}{err}");
        assert!(
            !out.contains(SECRET) && !err.contains(SECRET),
            "{arguments}: {out}{err}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn hardware_test_script_password_is_never_stored() {
    const SCRIPT: &str = "#!/bin/sh\n# --- Start MAAS 1.0 script metadata ---\n# name: fw\n# script_type: testing\n\
                          # parameters: {login: {type: password}}\n# --- End MAAS 1.0 script metadata ---\ntrue\n";
    let testbed = testbed_builder().healthy(true);
    let testbed = testbed.start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let cli = |words: &str| {
        run(cli_for(
            &testbed,
            folder.path(),
            &words.split(' ').collect::<Vec<_>>(),
        ))
    };
    let pools = "{name: lab, pools: [{name: web, size: 1, image: ubuntu/jammy}]}";
    fs::write(folder.path().join("pools.yaml"), pools).unwrap();
    fs::write(folder.path().join("fw.sh"), SCRIPT).unwrap();
    assert_eq!(cli("apply pools.yaml --yes").await.0, 0);
    assert_eq!(
        cli("maas node-scripts create name=fw type=testing script@=fw.sh")
            .await
            .0,
        0
    );
    let hostname = cli("status pools.yaml -o name").await.1.trim().to_owned();
    let service = |password: &str, more: &str| {
        cli(&format!(
            "service pools.yaml --test fw --parameter fw.login={password} --allow-power-cut {more}"
        ))
    };
    let machine = async || cli(&format!("maas machine get {hostname} -o json")).await.1;

    let mut fingerprints = Vec::new();
    for password in [SECRET, "another"] {
        let plan: Value =
            serde_json::from_str(&service(password, "--dry-run -o json").await.1).unwrap();
        let mut agreement = plan["agreement"].as_object().unwrap().clone();
        fingerprints.push(agreement.remove("document").unwrap());
    }
    assert_eq!(
        fingerprints[0], fingerprints[1],
        "a saved plan must not help to guess the password"
    );

    testbed
        .region()
        .fail_test(&hostname, "fw", "no update\n", Some(1));
    assert_eq!(service(SECRET, "--yes").await.0, 1);
    let interrupted = machine().await;
    assert!(!interrupted.contains(SECRET), "{interrupted}");

    // A stored annotation can contain the password.
    let interrupted: Value = serde_json::from_str(&interrupted).unwrap();
    let annotation = interrupted["workload_annotations"]["palette-maas.service"]
        .as_str()
        .unwrap();
    let earlier = annotation.replace(&json!("***").to_string(), &json!(SECRET).to_string());
    assert!(earlier.contains(SECRET), "{annotation}");
    let system_id = interrupted["system_id"].as_str().unwrap();
    let annotate = |service: &str| {
        let annotations = [("palette-maas.service", service), ("database", SECRET)];
        testbed.region().annotate(system_id, annotations).unwrap();
    };
    annotate(&earlier);
    assert_eq!(
        cli(&format!(
            "maas tags create boot --kernel-opts token={SECRET}"
        ))
        .await
        .0,
        0
    );
    let (code, snapshot, err) = cli("twin save -").await;
    assert!(
        code == 0 && snapshot.contains("palette-maas.service"),
        "{err}"
    );
    assert!(!snapshot.contains(SECRET));
    let (code, out, err) = service(SECRET, "--dry-run -o json").await;
    assert_eq!(code, 0, "{err}");
    assert_eq!(
        serde_json::from_str::<Value>(&out).unwrap()["machines"],
        json!([hostname])
    );

    annotate(annotation);
    let (code, out, err) = service(SECRET, "--yes").await;
    assert!(code == 0 && out.contains(&hostname), "{out}{err}");
    assert!(!machine().await.contains("palette-maas.service"));
}

#[tokio::test(flavor = "multi_thread")]
async fn only_credentials_are_masked_in_responses() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let power = [
        "maas",
        "machine",
        "power-parameters",
        "node01",
        "-o",
        "json",
    ];
    let (_, out, _) = run(cli_for(&testbed, folder.path(), &power)).await;
    let shown: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(shown["power_pass"], "***");
    assert!(
        shown["power_address"]
            .as_str()
            .unwrap()
            .starts_with("qemu+ssh://")
    );
    let power = [&power[..], &["--show-secrets"]].concat();
    let (_, out, _) = run(cli_for(&testbed, folder.path(), &power)).await;
    assert!(!out.contains("***"), "{out}");

    // A URL with a password, and a name with a terminal escape sequence.
    for (setting, value) in [
        ("http_proxy", "http://eve:hidden@proxy.lab:3128"),
        ("maas_name", "\u{1b}[31mred"),
    ] {
        let set = ["maas", "configuration", "set", setting, value];
        assert_eq!(run(cli_for(&testbed, folder.path(), &set)).await.0, 0);
    }
    let get = ["maas", "configuration", "get", "http_proxy"];
    let (_, out, _) = run(cli_for(&testbed, folder.path(), &get)).await;
    assert_eq!(out, "http://eve:***@proxy.lab:3128\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn offline_plan_hides_a_secret_in_place_of_its_source() {
    let shell = crate::support::Shell::start().await;
    let pools = "name: lab\npools: [{name: web, size: 1, image: ubuntu/jammy, \
        user_data: \"#cloud-config\\nruncmd: [[join, ${A}]]\\n\", user_data_secrets: {A: SOURCE}}]\n";
    let machines = "machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192}";
    let cluster = format!(
        "name: lab\ndomain: lab.test\ncloud_account: {{name: lab, gateway: north}}\n\
         cluster_profile: {{name: infra, version: 1.0.0, secret_variables: {{a: SOURCE}}}}\n\
         control_plane: {{size: 1, allow_workloads: true, {machines}}}\n"
    );
    let gateway = format!(
        "name: lab\ndomain: lab.test\nsize: 1\nmaas: {{url: 'http://maas.test/MAAS', api_key: SOURCE}}\n{machines}\n"
    );

    for document in [pools, &cluster, &gateway] {
        shell.write("old.yaml", &document.replace("SOURCE", "{env: OLD_TOKEN}"));
        for (kind, location, is_shown) in [
            ("env", "NEW_TOKEN", true),
            ("env", "abcdef.zq81kx0mmw93jd7a", false),
            ("env", "ZQ81KX0MMW93JD7A55", false),
            ("file", "abcdef.zq81kx0mmw93jd7a", false),
        ] {
            let source = format!("{{{kind}: {location}}}");
            shell.write("new.yaml", &document.replace("SOURCE", &source));
            for format in ["table", "markdown", "json"] {
                let line = format!("plan --from old.yaml new.yaml -o {format}");
                // A cluster document with such a name is invalid.
                let (_, out, err) = run(shell.command(&line)).await;
                assert_eq!(out.contains(location), is_shown, "{out}{err}");
                assert!(!err.contains(location), "{err}");
            }
        }
    }
}
