//! `palette-maas maas …` and `palette-maas palette …`.

use testbed::Testbed;

use crate::support::{Shell, cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn api_commands_list_show_and_create_maas_objects() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    let ready = ["maas", "machines", "list", "--status", "Ready"];
    let (code, out, err) = palette_maas(&ready).await;
    assert_eq!(code, 0, "{err}");
    assert!(
        out.starts_with("NAME    ID      STATUS  POWER  ZONE"),
        "{out}"
    );

    // A hostname is accepted for a system ID, and underscores for dashes.
    let power = [
        "maas",
        "machine",
        "power_parameters",
        "node01",
        "-o",
        "json",
    ];
    let (code, out, err) = palette_maas(&power).await;
    assert_eq!(code, 0, "{err}");
    let (_, shown, _) = palette_maas(&[&power[..], &["--show-secrets"]].concat()).await;
    let password = |text: &str| text.parse::<serde_json::Value>().unwrap()["power_pass"].clone();
    assert_eq!([password(&out), password(&shown)], ["***", "pw"]);

    let described = "up stairs -- with ünïcode\tand a tab";
    let create = [
        "maas",
        "zones",
        "create",
        "attic",
        "--description",
        described,
    ];
    assert_eq!(palette_maas(&create).await.0, 0);
    let (_, out, _) = palette_maas(&["maas", "zones", "get", "attic", "-o", "json"]).await;
    let zone: serde_json::Value = serde_json::from_str(&out).unwrap();
    assert_eq!(zone["description"], described);
}

#[tokio::test(flavor = "multi_thread")]
async fn maas_cli_resource_and_option_names_are_accepted() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (words, named) in [
        ("machine list", "node01\n"),
        ("machines get node01", "node01\n"),
        ("machine read node01", "node01\n"),
        ("zones read", "zone-a\n"),
        ("zone read zone-a", "zone-a\n"),
        ("interface get node01 eth0", "eth0\n"),
        ("resource_pools read", "default\n"),
        ("ipranges read", "1\n"),
        ("node-scripts read", "memtester\n"),
        ("pods read", "lxdhost\n"),
        // Positional arguments can be given as options.
        ("tags create --comment x --name fast", "fast\n"),
        (
            "machine set-storage-layout --storage-layout lvm node05",
            "node05\n",
        ),
        // MAAS parameter names.
        (
            "ipranges create --type reserved --start-ip 10.10.0.90 --end-ip 10.10.0.91",
            "3\n",
        ),
        ("vlan update fabric-lab 10 --dhcp_on False", "ten\n"),
        // The `key=value` syntax of the MAAS CLI.
        ("vlan update fabric-lab 10 mtu=1400 dhcp_on=False", "ten\n"),
        ("tags create name=quick kernel_opts=a=b", "quick\n"),
        (
            "machine update node05 power_type=ipmi power_parameters_power_address=10.0.9.1",
            "node05\n",
        ),
        ("users whoami", "admin\n"),
        // Names in place of numeric IDs.
        (
            "interfaces link-subnet node05 eth1 --mode static --subnet 10.20.0.0/24 --ip-address 10.20.0.77",
            "eth1\n",
        ),
    ] {
        let words: Vec<&str> = words.split(' ').collect();
        let words = [&["maas"], &words[..], &["-o", "name"]].concat();
        let (code, out, err) = run(cli_for(&testbed, folder.path(), &words)).await;
        assert!(code == 0 && out.contains(named), "{words:?}: {out}{err}");
    }
    // No rack controller serves this VLAN, but the error shows that the name was resolved.
    let update = [
        "maas",
        "vlan",
        "update",
        "fabric-lab",
        "0",
        "--primary-rack",
        "rack1",
    ];
    let (_, _, err) = run(cli_for(&testbed, folder.path(), &update)).await;
    assert!(err.contains("hpr887 is not one of"), "{err}");
}

#[tokio::test(flavor = "multi_thread")]
async fn batch_deploy_waits_for_the_machines_listed_in_a_file() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let machines = |words: &str| {
        let words: Vec<&str> = ["maas", "machines"]
            .into_iter()
            .chain(words.split(' '))
            .collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    let names = "# for the lab\nnode01\n\n  node03 \n";
    std::fs::write(folder.path().join("names.txt"), names).unwrap();
    let deploy = "deploy-each @names.txt --distro-series jammy --wait";
    let (code, out, err) = machines(deploy).await;
    assert!(
        code == 0 && out.contains("node03  whpsgc  true"),
        "{out}{err}"
    );
    let (_, out, _) = machines("list --status deployed --zone zone-a --zone default -o name").await;
    assert!(
        out.contains("node01\n") && out.contains("node03\n"),
        "{out}"
    );
    let (code, _, err) = machines("release-each @nobody.txt").await;
    assert!(code == 1 && err.contains("cannot read nobody.txt"), "{err}");
    let wait = [
        "maas",
        "machine",
        "wait-released",
        "node01",
        "--timeout",
        "0s",
    ];
    let (code, _, err) = run(cli_for(&testbed, folder.path(), &wait)).await;
    assert!(code == 1 && err.contains("node01"), "{err}");
}

#[tokio::test(flavor = "multi_thread")]
async fn mistyped_arguments_fail_with_a_suggestion() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (arguments, expected) in [
        (&["maas", "machnes", "list"][..], "try `machines`"),
        (&["maas", "login", "admin", "http://x"], "MAAS_API_KEY"),
        (&["maas", "machines", "lst"], "try `list`"),
        (
            &["maas", "machines", "list", "--stats", "Ready"],
            "try `--status`",
        ),
        (
            &["maas", "machines", "list", "--status", "Raedy"],
            "`ready`",
        ),
        (
            &["maas", "machines", "list", "--min-cpu", "many"],
            "min-cpu",
        ),
        (
            &["maas", "subnet", "update", "lab-ten", "mtu=9", "name=x"],
            "unknown argument `mtu=",
        ),
        (
            &["maas", "subnet", "update", "lab-ten", "name=x", "mtu=9"],
            "unknown argument `mtu=",
        ),
        (
            &["apply", "--yes", "--bogus"],
            "\n  usage: palette-maas apply [OPTIONS] [FILE]...\n",
        ),
        (
            &["maas", "machine", "deploy", "node01", "--bogus"],
            "\n  usage: palette-maas maas machine deploy [OPTIONS] <SYSTEM_ID>",
        ),
        (&["maas", "machine", "get", "nobody"], "NOT_FOUND"),
        (&["palette", "cluster", "get", "nobody"], "NOT_FOUND"),
        (
            &["maas", "users", "create", "bob", "b@example.com", "secret"],
            "env:NAME",
        ),
    ] {
        let (code, out, err) = run(cli_for(&testbed, folder.path(), arguments)).await;
        assert_eq!((code, &*out), (1, ""), "{arguments:?}: {err}");
        assert!(err.contains(expected), "{arguments:?}: {err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn file_path_given_without_at_sign_is_rejected_instead_of_being_uploaded() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF ops";
    for (file, text) in [
        ("ci", "#cloud-config\nhostname: a\n"),
        ("id.pub", key),
        (
            "burn-in.sh",
            "#!/bin/sh\n# --- Start MAAS 1.0 script metadata ---\n# name: burn-in\n# --- End MAAS 1.0 script metadata ---\ntrue\n",
        ),
    ] {
        std::fs::write(folder.path().join(file), text).unwrap();
    }
    for call in [
        "maas machine deploy node01 --user-data ci",
        "maas machine deploy node01 --user-data=gone.yaml",
        "maas machine deploy node01 user_data=ci",
        "maas ssh-keys create id.pub",
        "maas node-scripts create --name burn-in --script burn-in.sh",
    ] {
        testbed.history().clear();
        let words: Vec<&str> = call.split(' ').collect();
        let (code, _, err) = palette_maas(&words).await;
        let file = words.last().unwrap().rsplit('=').next().unwrap();
        assert!(
            code == 1 && err.contains(&format!("`@{file}`")),
            "{call}: {err}"
        );
        let requests = testbed.history().requests().into_iter();
        let changes = requests.filter(|request| request.method != "GET");
        assert_eq!(changes.count(), 0, "{call}");
    }
    for call in [
        "maas ssh-keys create @id.pub",
        "maas node-scripts create --name burn-in --script @burn-in.sh",
        "maas machine deploy node01 --user-data @ci",
    ] {
        let words: Vec<&str> = call.split(' ').collect();
        let (code, _, err) = palette_maas(&words).await;
        assert_eq!(code, 0, "{call}: {err}");
    }
    let (_, keys, _) = palette_maas(&["maas", "ssh-keys", "list", "-o", "json"]).await;
    assert!(keys.contains(key), "{keys}");
}

#[tokio::test(flavor = "multi_thread")]
async fn vlan_is_resolved_by_name_or_vid() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let maas = |words: &str| {
        let words: Vec<&str> = ["maas"].into_iter().chain(words.split(' ')).collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    for (words, vid) in [
        ("vlan get fabric-lab ten", 10),
        ("vlan get fabric-lab 10", 10),
        ("vlan update fabric-lab ten --mtu 1400", 10),
        ("subnets create 10.99.1.0/24 --vlan ten", 10),
        ("subnets create cidr=10.99.2.0/24 vlan=10", 10),
        ("subnets create 10.99.3.0/24 --vlan fabric-lab/10", 10),
        ("subnets create 10.99.4.0/24 --vlan 5002", 10),
        ("subnet update 10.99.1.0/24 --vlan untagged", 0),
        ("interfaces create-vlan node03 eth0 ten", 10),
        ("interfaces update node05 eth1 --vlan 0", 0),
    ] {
        let (code, out, err) = maas(&format!("{words} -o json")).await;
        assert_eq!(code, 0, "{words}: {err}");
        let answer: serde_json::Value = serde_json::from_str(&out).unwrap();
        let vlan = answer.get("vlan").unwrap_or(&answer);
        assert_eq!(vlan["vid"], vid, "{words}");
    }
    // A second fabric makes `untagged` ambiguous.
    assert_eq!(maas("fabrics create --name other").await.0, 0);
    let (code, _, err) = maas("subnets create 10.99.9.0/24 --vlan untagged").await;
    assert!(code == 1 && err.contains("other/0"), "{err}");
    let (code, _, err) = maas("subnets create 10.99.9.0/24 --vlan other/untagged").await;
    assert_eq!(code, 0, "{err}");
    let (code, _, err) = maas("subnets create 10.99.8.0/24 --vlan eleven").await;
    assert!(code == 1 && err.contains("use one of: \"ten\""), "{err}");
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_describe_output_is_valid_input_for_machine_plan() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let machine = |words: &[&str]| {
        let words = [&["maas", "machine"], words].concat();
        run(cli_for(&testbed, folder.path(), &words))
    };
    for name in ["node02", "node07"] {
        let (_, yaml, _) = machine(&["describe", name]).await;
        std::fs::write(folder.path().join("machine.yaml"), yaml).unwrap();
        let (_, json, _) = machine(&["describe", name, "-o", "json"]).await;
        std::fs::write(folder.path().join("machine.json"), &json).unwrap();
        let described: serde_json::Value = serde_json::from_str(&json).unwrap();
        for part in ["disks", "interfaces"] {
            let file = folder.path().join(format!("{part}.json"));
            std::fs::write(file, described[part].to_string()).unwrap();
        }
        for from in [
            &["-f", "machine.yaml"][..],
            &["@machine.yaml"],
            &["--filename", "machine.json"],
            &["--disks", "@disks.json", "--interfaces", "@interfaces.json"],
        ] {
            let plan = [&["plan", name], from, &["-o", "name"]].concat();
            let (code, out, err) = machine(&plan).await;
            assert_eq!((code, &*out), (0, ""), "{plan:?}: {err}");
        }
    }
    // Options take precedence over the file.
    let changed = ["plan", "node07", "-f", "machine.yaml", "--description", "x"];
    let (_, out, err) = machine(&changed).await;
    assert!(out.contains("set description"), "{out}{err}");
    std::fs::write(folder.path().join("wrong.yaml"), "hostnme: x\n").unwrap();
    let (code, _, err) = machine(&["plan", "node07", "-f", "wrong.yaml"]).await;
    assert!(code == 1 && err.contains("`hostname`"), "{err}");
}

/// Notepad and PowerShell start files with an invisible byte order mark.
#[tokio::test(flavor = "multi_thread")]
async fn byte_order_mark_is_stripped_from_input_files() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let utf8 = |text: &str| format!("\u{feff}{text}").into_bytes();
    let utf16 = |text: &str| -> Vec<u8> {
        let units = "\u{feff}".encode_utf16().chain(text.encode_utf16());
        units.flat_map(u16::to_le_bytes).collect()
    };
    let write = |name: &str, text: Vec<u8>| std::fs::write(folder.path().join(name), text).unwrap();
    write("names.txt", utf8("node03\r\n"));
    write("utf8.txt", utf8("wonder-land-42\r\n"));
    write("utf16.txt", utf16("wonder-land-42\r\n"));
    let maas = |words: &str| {
        let words: Vec<&str> = ["maas"].into_iter().chain(words.split(' ')).collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    let (code, out, err) = maas("machines deploy-each @names.txt").await;
    assert!(code == 0 && out.contains("node03 "), "{out}{err}");
    for (user, file) in [("one", "utf8.txt"), ("two", "utf16.txt")] {
        let create = format!("users create {user} {user}@example.com @{file}");
        let (code, _, err) = maas(&create).await;
        assert_eq!(code, 0, "{err}");
        let client = maas_client::Client::builder(testbed.maas_url()).build();
        let password = "wonder-land-42".into();
        let key = client.unwrap().log_in(user, &password, None).await;
        assert!(key.is_ok(), "{file}: {key:?}");
    }
    let mut whoami = cli_for(&testbed, folder.path(), &["maas", "whoami", "-o", "name"]);
    whoami.env(
        "MAAS_API_KEY",
        format!("\u{feff}{}", testbed.maas_api_key()),
    );
    assert_eq!(run(whoami).await.1, "admin\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn maas_configuration_values_are_sent_verbatim() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let configuration = |words: &[&str]| {
        let words = [&["maas", "configuration"], words].concat();
        run(cli_for(&testbed, folder.path(), &words))
    };
    for text in ["007", "1.10", "true", "a: b", "[lab]"] {
        assert_eq!(configuration(&["set", "maas_name", text]).await.0, 0);
        let (_, out, err) = configuration(&["get", "maas_name"]).await;
        assert_eq!(out.trim_end(), text, "{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn validate_import_accepts_an_exported_profile_as_json_or_yaml() {
    let shell = Shell::start().await;
    let export = shell.command("palette cluster-profile export maas-infra@1.0.0");
    let (_, exported, _) = run(export).await;
    shell.write("profile.json", &exported.replace("maas-infra", "copy"));
    let validate = "palette cluster-profiles validate-import";
    // The simulator exports only JSON, so the YAML comes from the first validation.
    let yaml = shell
        .succeed(&format!("{validate} @profile.json -o yaml"))
        .await;
    assert!(yaml.contains("name: copy"), "{yaml}");
    shell.write("profile.yaml", &yaml);
    let again = shell
        .succeed(&format!("{validate} -o yaml @profile.yaml"))
        .await;
    assert_eq!(again, yaml);
}

#[tokio::test(flavor = "multi_thread")]
async fn error_names_the_file_that_was_rejected() {
    let shell = Shell::start().await;
    shell.write("bad.yaml", "a: [");
    for (call, expected) in [
        ("import-file", "input: bad.yaml"),
        ("validate-import", "bad.yaml:2:1"),
    ] {
        let error = shell
            .fail(&format!("palette cluster-profiles {call} @bad.yaml"))
            .await;
        assert!(error.contains(expected), "{error}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn help_for_files_read_describes_the_download() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for flag in ["--help", "-h"] {
        let (code, out, err) = run(cli_for(
            &testbed,
            folder.path(),
            &["maas", "files", "read", flag],
        ))
        .await;
        assert_eq!(code, 0, "{err}");
        assert!(out.starts_with("Download the content of a file"), "{out}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn deploy_commands_need_no_options_and_print_hostnames() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for (command, count) in [(&["deploy-any"][..], 1), (&["deploy", "2"], 2)] {
        let words = [&["maas", "machines"], command, &["-o", "name"]].concat();
        let (code, out, err) = run(cli_for(&testbed, folder.path(), &words)).await;
        assert_eq!(code, 0, "{err}");

        let machines = testbed.region().machines();
        let hostnames = out
            .lines()
            .filter(|line| machines.iter().any(|machine| machine.hostname == *line));
        assert_eq!(hostnames.count(), count, "{out}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn setting_a_policy_keeps_the_omitted_settings() {
    let shell = crate::support::Shell::start().await;
    shell.write(
        "cluster.yaml",
        include_str!("../../../../examples/cluster.yaml"),
    );
    shell.succeed("apply cluster.yaml --yes").await;

    let before = shell.succeed("describe edge-lab").await;
    for call in [
        "set-os-patch-policy edge-lab --on-boot",
        "set-scan-policy edge-lab",
    ] {
        shell.succeed(&format!("palette cluster {call}")).await;
    }
    let after = shell.succeed("describe edge-lab").await;
    let schedules = |text: &str| text.matches("schedule:").count();
    assert!(schedules(&before) >= 2, "{before}");
    assert_eq!(schedules(&after), schedules(&before), "{after}");
}
