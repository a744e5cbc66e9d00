//! Follows the hints that name a call or an argument, and checks that each one resolves its error.

use std::sync::mpsc;

use base64::{Engine, engine::general_purpose::STANDARD};
use maas_client::{
    Client, DeployOptions, Error, WaitOptions,
    definition::{CallArgs, invoke},
};
use serde_json::{Value, json};

use crate::operations::start_testbed;

async fn invoke_by_name(maas: &Client, name: &str, arguments: Value) -> Result<(), Error> {
    let Value::Object(arguments) = arguments else {
        panic!("the arguments of {name} must be an object");
    };
    let response = invoke(maas.clone(), name, CallArgs::from(arguments)).await;
    response.map(drop)
}

#[tokio::test(start_paused = true)]
async fn correcting_the_arguments_as_hinted_resolves_the_error() {
    let (testbed, maas) = start_testbed().await;
    let node12 = maas.machines().find("node12").await.unwrap().system_id;
    let disk = |disk: Value| json!({"system_id": node12, "disks": [disk]});
    let filesystem = |fstype: &str, path: &str| json!({"fstype": fstype, "mount_point": path});
    let root = filesystem("xfs", "/");
    // Each row has a call, failing arguments, a part of the advice, and the arguments after following the hint.
    let rows = [
        (
            "Machines.list",
            json!({"poool": "default"}),
            "did you mean `pool`",
            json!({"pool": "default"}),
        ),
        ("Machines.list", json!({"pool": ""}), "omit it", json!({})),
        (
            "Zones.get",
            json!({"zone": 1}),
            "use \"default\"",
            json!({"zone": "default"}),
        ),
        (
            "Machines.allocate",
            json!({"min_cpu": 16, "tags": ["gpu"], "zone": "zone-a", "pool": "pool-a", "dry_run": true}),
            "would match without `zone`",
            json!({"min_cpu": 16, "tags": ["gpu"], "pool": "pool-a", "dry_run": true}),
        ),
        (
            "MachineHandle.plan",
            json!({"system_id": node12, "zone": "attic"}),
            "zone-b",
            json!({"system_id": node12, "zone": "zone-b"}),
        ),
        (
            "MachineHandle.plan",
            disk(json!({"name": "sdb", "filesystem": filesystem("ntfs", "/data")})),
            "xfs",
            disk(json!({"name": "sdb", "filesystem": filesystem("xfs", "/data")})),
        ),
        (
            "MachineHandle.plan",
            json!({"system_id": node12, "disks": [{"name": "sda", "filesystem": root}], "remove": ["sda"]}),
            "add `partitions` to \"sda\"",
            json!({"system_id": node12, "disks": [{"name": "sda", "partitions": [{"filesystem": root}]}], "remove": ["sda"]}),
        ),
        (
            "MachineHandle.plan",
            disk(json!({"name": "sdb", "filesystem": root})),
            "add \"sda\" to the description with the partitions",
            json!({"system_id": node12, "disks": [{"name": "sdb", "filesystem": root}, {"name": "sda", "partitions": [{"filesystem": filesystem("xfs", "/data")}]}]}),
        ),
        (
            "MachineHandle.deploy",
            json!({"system_id": node12, "keep_disks": ["sdx"]}),
            "sdb",
            json!({"system_id": node12, "keep_disks": ["sdb"]}),
        ),
    ];
    let mut failures = Vec::new();
    for (name, failing, hint, corrected) in rows {
        match invoke_by_name(&maas, name, failing.clone()).await {
            Err(error) if error.to_string().contains(hint) => {}
            other => failures.push(format!("{name} {failing} lacks the hint {hint}: {other:?}")),
        }
        if let Err(error) = invoke_by_name(&maas, name, corrected.clone()).await {
            failures.push(format!("{name} {corrected} still fails: {error}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn decoding_base64_user_data_resolves_the_warning() {
    let (testbed, maas) = start_testbed().await;
    let deploy = async |hostname: &str, user_data: &str| -> Vec<String> {
        let machine = maas.machine(&maas.machines().find(hostname).await.unwrap());
        let (sender, warnings) = mpsc::channel();
        let collect = move |warning: &str| sender.send(warning.to_owned()).unwrap();
        let options = DeployOptions::new().user_data(user_data);
        let deployment = async { machine.deploy(&options).await.unwrap() };
        sdk_transport::warning::heard(collect, deployment).await;
        warnings.try_iter().collect()
    };
    let text = "#cloud-config\npackages: [htop]\n";
    assert_eq!(
        deploy("node11", &STANDARD.encode(text)).await,
        [
            "`user_data` is already base64-encoded, so cloud-init will ignore it; pass the decoded text"
        ]
    );
    assert_eq!(deploy("node12", text).await, Vec::<String>::new());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn diagnose_explains_a_failed_wait() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machine(&maas.machines().find("node22").await.unwrap());
    machine.deploy(&DeployOptions::new()).await.unwrap();
    let error = machine
        .wait_deployed(&WaitOptions::new())
        .await
        .unwrap_err();
    assert!(
        error.message().ends_with("the state is Failed deployment"),
        "{error}"
    );
    assert!(
        error.hint().unwrap().contains("`machine.diagnose()`"),
        "{error}"
    );

    let diagnosis = machine.diagnose().await.unwrap();
    assert!(
        !diagnosis.reason.is_empty() && !diagnosis.events.is_empty(),
        "{diagnosis:?}"
    );
    let cause = format!("\n  cause: {diagnosis}\n");
    assert!(error.report().to_string().contains(&cause), "{error}");
    testbed.stop().await;
}
