//! Every name that `-o name` prints works as an argument.

use serde_json::Value;

use self::awkward_names::{Call, FrontEnd, run_round_trip};
use crate::support::{Shell, cli_for, run};

#[path = "../../../../tests/support/awkward_names.rs"]
mod awkward_names;

async fn print(shell: &Shell, call: &Call, format: &str) -> Result<String, String> {
    let text = |value: &Value| {
        value
            .as_str()
            .map_or_else(|| value.to_string(), str::to_owned)
    };
    let mut words = vec![
        call.on[0].clone(),
        call.on[1].replace('_', "-"),
        call.call.replace('_', "-"),
    ];
    words.extend(
        call.on[2..]
            .iter()
            .cloned()
            .chain(call.arguments.iter().map(text)),
    );
    let options = call.options.iter();
    words.extend(
        options.map(|(name, value)| format!("--{}={}", name.replace('_', "-"), text(value))),
    );

    let mut command = cli_for(&shell.testbed, shell.folder.path(), &[]);
    command.args(words).args(["-o", format]);
    let (code, out, err) = run(command).await;
    if code == 0 { Ok(out) } else { Err(err + &out) }
}

impl FrontEnd for Shell {
    async fn json(&self, call: &Call) -> Result<Value, String> {
        Ok(serde_json::from_str(&print(self, call, "json").await?).unwrap_or_default())
    }

    async fn names(&self, call: &Call) -> Result<Vec<String>, String> {
        Ok(print(self, call, "name")
            .await?
            .lines()
            .map(str::to_owned)
            .collect())
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn printed_names_work_in_every_command() {
    let shell = Shell::start().await;
    run_round_trip(&shell.testbed, &shell).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn release_many_accepts_a_machine_that_is_ready() {
    let shell = Shell::start().await;
    shell
        .succeed("maas machines allocate --hostname node05")
        .await;
    shell
        .succeed("maas machines release-many node05 node06 --wait")
        .await;
    shell
        .fail("maas machines release-many node05 missing")
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn power_parameters_in_json_read_the_environment() {
    let shell = Shell::start().await;
    for reference in [r#""env:BMC""#, r#"{"env":"BMC"}"#] {
        let line = format!(
            r#"maas machine update node10 --power-type ipmi --power-parameters {{"power_pass":{reference}}}"#
        );
        assert!(shell.fail(&line).await.contains("BMC is not set"));

        let mut command = shell.command(&line);
        command.env("BMC", "example-value");
        let (code, _, error) = run(command).await;
        assert_eq!(code, 0, "{error}");
        let stored = shell
            .succeed("maas machine power-parameters node10 --show-secrets -o json")
            .await;
        assert!(stored.contains("example-value"), "{stored}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn matching_description_says_that_nothing_changes() {
    let shell = Shell::start().await;
    shell.write("machine.yaml", "hostname: node10\n");
    for command in ["plan", "apply"] {
        let output = shell
            .succeed(&format!("maas machine {command} node10 -f machine.yaml"))
            .await;
        assert!(output.contains("No changes"), "{output}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn printed_name_of_an_unnamed_vlan_works_in_every_command() {
    let shell = Shell::start().await;
    shell.succeed("maas vlans create fabric-lab 77").await;
    let names = shell.succeed("maas vlans list fabric-lab -o name").await;
    assert!(names.lines().any(|name| name == "fabric-lab/77"), "{names}");

    for command in [
        "vlans get fabric-lab fabric-lab/77",
        "interfaces update node02 eth1 --vlan fabric-lab/77",
        "vlans delete fabric-lab fabric-lab/77",
    ] {
        shell.succeed(&format!("maas {command}")).await;
    }
    assert!(
        !shell
            .succeed("maas vlans list fabric-lab -o name")
            .await
            .contains("/77")
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn description_file_accepts_sizes_with_units_and_numeric_raid_levels() {
    let shell = Shell::start().await;
    shell.write(
        "machine.yaml",
        "disks: [{name: sdb, partitions: [{size: 500M}, {size: 500M}]}]\n\
         raids: [{name: md0, level: 1, devices: [sdb-part1, sdb-part2]}]\n",
    );
    let steps = shell
        .succeed("maas machine apply node02 -f machine.yaml")
        .await;
    assert!(steps.contains("create md0: raid-1"), "{steps}");
}

#[tokio::test(flavor = "multi_thread")]
async fn name_that_is_the_id_of_another_object_is_printed_as_an_id() {
    let shell = Shell::start().await;
    let id = shell
        .succeed("maas resource-pools create other -o jsonpath={.id}")
        .await;
    let id = id.trim();
    shell
        .succeed(&format!("maas resource-pools create {id}"))
        .await;

    let printed = shell.succeed("maas resource-pools list -o name").await;
    let mut names = Vec::new();
    for name in printed.lines() {
        let command = format!("maas resource-pools get {name} -o jsonpath={{.name}}");
        names.push(shell.succeed(&command).await.trim().to_owned());
    }

    assert_eq!(names.iter().filter(|name| *name == "other").count(), 1);
    assert!(names.iter().any(|name| name == id), "{names:?}");
}
