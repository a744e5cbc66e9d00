//! A dead node has the `out-of-service` taint only from its confirmed power-off until its reboot.

use lifecycle_driver::Operation;
use lifecycle_driver::pools::{RepairOptions, RepairedMachines};
use maas_client::MachineUpdate;
use serde_json::json;

use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::HOUR;
use crate::support::workers_fixture::WorkersFixture;

/// Returns three workers with one pod each, and the hostname of the one that hangs.
async fn start_with_hung_node() -> (WorkersFixture, String) {
    let lab = WorkersFixture::start(3, "repair: {restart_after_s: 60, fence: true}").await;
    let name = lab.names[0].clone();
    lab.add_pods(true);
    lab.hang(&name);
    (lab, name)
}

fn repair(lab: &WorkersFixture) -> Operation<RepairedMachines> {
    lab.driver().repair(&lab.file, &RepairOptions::new())
}

fn is_fenced(lab: &WorkersFixture, hostname: &str) -> bool {
    lab.node(hostname)["spec"]["taints"]
        .to_string()
        .contains("out-of-service")
}

#[tokio::test]
async fn node_is_fenced_while_it_is_off_and_keeps_its_other_taints() {
    let (lab, name) = start_with_hung_node().await;
    let taints = json!([{"key": "gpu", "value": "a100", "effect": "NoSchedule"}]);
    lab.edit_node(&name, |node| node["spec"]["taints"] = taints.clone());
    let mut run = repair(&lab);
    lab.run_until(&mut run, || is_fenced(&lab, &name)).await;
    assert!(lab.is_off(&name));
    run.await.unwrap();
    assert_eq!(lab.node(&name)["spec"]["taints"], taints);
    assert!(!lab.is_off(&name));
}

#[tokio::test]
async fn attached_volume_keeps_the_machine_off_for_five_minutes() {
    let (lab, name) = start_with_hung_node().await;
    lab.kubernetes.state().attach_volume("data", &name);
    let mut run = repair(&lab);
    lab.run_until(&mut run, || is_fenced(&lab, &name)).await;
    let fenced = lab.testbed.clock().now();
    let log = lab.run_until(&mut run, || !lab.is_off(&name)).await;
    let off_s = lab.testbed.clock().now().duration_since(fenced).as_secs();
    assert!((240..=420).contains(&off_s), "{off_s}: {log}");
    assert!(
        log.contains("not all of its pods and volumes have moved"),
        "{log}"
    );
    run.await.unwrap();
    assert!(!is_fenced(&lab, &name));
}

#[tokio::test]
async fn next_run_ends_the_fence_even_if_fencing_is_turned_off() {
    let (mut lab, name) = start_with_hung_node().await;
    lab.run_until(&mut repair(&lab), || is_fenced(&lab, &name))
        .await;
    lab.file.document.pools[0].repair.as_mut().unwrap().fence = false;
    repair(&lab).await.unwrap();
    assert!(!is_fenced(&lab, &name) && !lab.is_off(&name));
}

#[tokio::test]
async fn status_says_why_a_node_is_not_fenced() {
    for cause in ["BMC", "unhealthy", "power", "ambiguous"] {
        let (lab, name) = start_with_hung_node().await;
        match cause {
            "BMC" => {
                lab.testbed.region().lose_power_controller(&name, true);
            }
            "unhealthy" => lab.hang(&lab.names[1]),
            "power" => {
                lab.maas
                    .machine(&name)
                    .update(&MachineUpdate::new().power_type("manual"))
                    .await
                    .unwrap();
            }
            _ => {
                let mut state = lab.kubernetes.state();
                let mut node = state.nodes.remove(&name).unwrap();
                for twin in ["first", "second"] {
                    node["metadata"]["name"] = twin.into();
                    node["metadata"]["uid"] = twin.into();
                    state.nodes.insert(twin.to_owned(), node.clone());
                }
            }
        }
        lab.run_for(&mut repair(&lab), HOUR).await;
        assert!(
            !json!(lab.kubernetes.state().nodes)
                .to_string()
                .contains("out-of-service")
        );
        let status = json!(lab.driver().status_with_checks(&lab.file).await.unwrap()).to_string();
        let (_, rest) = status.split_once("not fenced: ").expect(&status);
        assert!(rest.split("\",").next().unwrap().contains(cause), "{rest}");
    }
}

#[tokio::test]
async fn replacement_fences_the_node_before_the_release() {
    let lab = WorkersFixture::start(3, "repair: {restart_after_s: 9000, fence: true}").await;
    let name = &lab.names[0];
    lab.hang(name);
    lab.edit_node(name, |node| {
        node["metadata"]["labels"]["nke.nvidia.com/terminate"] = "requested-by-nvsentinel".into();
    });
    let mut run = repair(&lab);
    lab.run_until(&mut run, || {
        is_fenced(&lab, name) || lab.machine(name).status != "Deployed"
    })
    .await;
    assert_eq!(lab.machine(name).status, "Deployed");
    assert!(lab.is_off(name));
    run.await.unwrap();
    assert_eq!(lab.machine(name).status, "Broken");
}

repeat_with_adopted_members!(node_is_fenced_while_it_is_off_and_keeps_its_other_taints,);
