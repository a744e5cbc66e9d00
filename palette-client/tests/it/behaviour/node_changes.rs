//! The calls that change one setting, and the wait for the nodes afterwards.

use std::collections::BTreeSet;
use std::time::Duration;

use palette_client::{
    ClusterHandle, ErrorKind, GatewayAccountOptions, GatewayConfigOptions, Machine, NodePoolUpdate,
    ProfileOptions, ProfilesOptions, UpdateStrategyType, WaitOptions,
};
use sdk_transport::definition::{CallArgs, Recorded, invoke};
use serde_json::{Map, Value, json};
use testbed::palette::{GatewayResize, Rules};

use super::{create_running_cluster, maas_credentials, start_testbed, wait_options};

fn uids(nodes: &[Machine]) -> BTreeSet<String> {
    nodes.iter().map(|node| node.metadata.uid.clone()).collect()
}

async fn read_workers(cluster: &ClusterHandle) -> Map<String, Value> {
    let pools = cluster.node_pools().await.unwrap();
    let workers = pools.iter().find(|pool| pool.name == "workers").unwrap();
    let mut options = CallArgs::new();
    options.put("options", &workers.to_options());
    options.values().clone()
}

/// An edit of each setting, with those that Palette accepts only together with it.
fn edits() -> Vec<Value> {
    vec![
        json!({"taints": [{"key": "db", "value": "only", "effect": "NoSchedule"}]}),
        json!({"node_labels": {"tier": "db"}}),
        json!({"node_annotations": {"owner": "ops"}}),
        json!({"resource_tags": {"cost": "7"}}),
        json!({"size": 3}),
        json!({"min_size": 1, "max_size": 4}),
        json!({"update_strategy": "RollingUpdateScaleIn"}),
        json!({"update_strategy": "OverrideScaling", "max_surge": "1", "max_unavailable": "0"}),
        json!({"node_repave_interval": 60}),
        json!({"skip_kubernetes_upgrade": "enabled"}),
        json!({"min_cpu": 2}),
        json!({"min_memory_mib": 1024}),
        json!({"min_disk_gib": 10}),
        json!({"resource_pool": "pool-a"}),
        json!({"zones": ["zone-a"]}),
        json!({"tags": ["virtual"]}),
        json!({"architecture": "arm64"}),
        json!({"use_lxd_vm": true}),
        json!({"network": {"name": "lab"}}),
        json!({"workers_on_control_plane": true}),
        json!({"kubeadm_configuration": "preKubeadmCommands: [\"true\"]\n"}),
        json!({"cluster_api_configuration": "maasMachineTemplate: {}\n"}),
        json!({"health_check_configuration": "maxUnhealthy: 1\n"}),
    ]
}

#[tokio::test(start_paused = true)]
async fn each_setting_of_a_node_pool_changes_alone() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    let mut untested = BTreeSet::from_iter(
        NodePoolUpdate::record()
            .fields
            .iter()
            .map(|field| field.name),
    );

    for edit in edits() {
        let edit = edit.as_object().unwrap();
        let before = read_workers(&cluster).await;
        let mut arguments = edit.clone();
        arguments.extend([
            ("uid".into(), "c1".into()),
            ("name".into(), "workers".into()),
        ]);
        let sent = invoke(
            palette.clone(),
            "ClusterHandle.update_node_pool",
            arguments.into(),
        )
        .await;
        sent.unwrap_or_else(|error| panic!("{edit:?}: {error}"));

        let after = read_workers(&cluster).await;
        let names = after.keys().chain(before.keys());
        let changed =
            BTreeSet::from_iter(names.filter(|name| before.get(*name) != after.get(*name)));
        assert_eq!(
            changed,
            BTreeSet::from_iter(edit.keys()),
            "{before:?}\n{after:?}"
        );
        untested.retain(|name| !edit.contains_key(*name));
    }
    assert_eq!(untested, BTreeSet::new());
}

#[tokio::test(start_paused = true)]
async fn strategy_keeps_the_nodes_and_a_requirement_replaces_them() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    let wait = async || uids(&cluster.wait_nodes(&WaitOptions::new()).await.unwrap());
    let first = wait().await;

    let strategy = NodePoolUpdate::new().update_strategy(UpdateStrategyType::ContractFirst);
    cluster
        .update_node_pool("workers", &strategy)
        .await
        .unwrap();
    assert_eq!(wait().await, first);

    cluster
        .update_node_pool("workers", &NodePoolUpdate::new().min_cpu(2))
        .await
        .unwrap();
    let second = wait().await;
    assert_eq!((second.len(), second.intersection(&first).count()), (3, 1));

    let limit = NodePoolUpdate::new().max_surge("2");
    let error = cluster
        .update_node_pool("workers", &limit)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
}

#[tokio::test(start_paused = true)]
async fn wait_ends_only_when_a_growth_a_removal_or_a_repave_is_complete() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    let wait = async || cluster.wait_nodes(&WaitOptions::new()).await;

    cluster.scale_node_pool("workers", 3).await.unwrap();
    let briefly = WaitOptions::new().timeout(Duration::from_secs(60));
    let error = cluster.wait_nodes(&briefly).await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains("pool workers: 2 of 3 nodes ready"),
        "{error}"
    );
    assert_eq!(wait().await.unwrap().len(), 4);

    cluster.scale_node_pool("workers", 1).await.unwrap();
    let old = uids(&wait().await.unwrap());
    assert_eq!(old.len(), 2);

    let profile = ProfileOptions::new("maas-infra@1.1.0").replaces("maas-infra@1.0.0");
    cluster
        .update_profiles(&ProfilesOptions::new(profile))
        .await
        .unwrap();
    let error = wait().await.unwrap_err();
    assert!(error.to_string().contains("approve_repave"), "{error}");

    cluster.approve_repave().await.unwrap();
    let new = uids(&wait().await.unwrap());
    assert_eq!((new.len(), new.intersection(&old).count()), (2, 0));
}

#[tokio::test(start_paused = true)]
async fn gateway_grows_by_either_route_and_keeps_its_settings() {
    for route in [
        GatewayResize::Any,
        GatewayResize::CloudConfig,
        GatewayResize::NodePool,
    ] {
        let (testbed, palette) = start_testbed().await;
        let mut rules = Rules::default();
        rules.gateway_resize = route;
        testbed.palette().set_rules(rules);

        let gateways = palette.gateways();
        gateways
            .manifest(&gateways.pairing_code().await.unwrap())
            .await
            .unwrap();
        palette.clock().sleep(Duration::from_secs(60)).await;
        let listed = gateways.list().await.unwrap();
        let gateway = palette.gateway(listed.iter().find(|it| !it.is_running()).unwrap());
        let error = gateway.resize(3).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::StateConflict, "{error}");

        let account = GatewayAccountOptions::new()
            .name("edge")
            .credentials(maas_credentials(&testbed));
        gateway.create_account(&account).await.unwrap();
        let config = GatewayConfigOptions::new()
            .domain("maas")
            .resource_pool("default")
            .size(1);
        gateway
            .create_config(&config.ntp_servers(["ntp.lab.test"]).min_cpu(2))
            .await
            .unwrap();
        let running = gateway.wait_running(&wait_options()).await.unwrap();
        let cluster = palette.tenant().cluster(running.spec.spectro_cluster_uid);
        let stored = palette
            .tenant()
            .cloud_config(cluster.get().await.unwrap().uid());
        let mut expected = stored.get().await.unwrap().spec;

        assert_eq!(
            gateway.resize(2).await.unwrap_err().kind(),
            ErrorKind::BadRequest
        );
        gateway.resize(3).await.unwrap();
        assert_eq!(cluster.wait_nodes(&wait_options()).await.unwrap().len(), 3);
        expected.node_pools[0].size = 3;
        assert_eq!(stored.get().await.unwrap().spec, expected);
        assert_eq!(
            gateway.resize(1).await.unwrap_err().kind(),
            ErrorKind::Forbidden
        );
    }
}
