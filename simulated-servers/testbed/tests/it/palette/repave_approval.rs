//! The rule `every_repave_needs_approval`: changes of the cloud config wait for an approval.

use std::collections::BTreeSet;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use testbed::palette::Rules;

use super::console::{PaletteClient, pool_body};

const CLOCK_SPEED: f64 = 1500.0;

/// A running cluster with one control plane node and one worker, on a paused clock.
struct Cluster {
    console: PaletteClient,
    uid: String,
    config: String,
    first_nodes: Vec<Value>,
}

impl Cluster {
    async fn start(needs_approval: bool) -> Self {
        let console = PaletteClient::start(CLOCK_SPEED).await;
        let mut rules = Rules::default();
        rules.every_repave_needs_approval = needs_approval;
        console.testbed.palette().set_rules(rules);

        let uid = console.create_healthy_cluster("demo", 1, 1).await;
        console.testbed.clock().pause();
        let mut cluster = Self {
            config: console.config_uid(&uid).await,
            first_nodes: Vec::new(),
            console,
            uid,
        };
        for pool in ["control-plane", "workers"] {
            let nodes = cluster.node_uids(pool).await;
            cluster.first_nodes.extend(nodes);
        }
        cluster
    }

    fn config_path(&self, end: &str) -> String {
        format!("/v1/cloudconfigs/maas/{}{end}", self.config)
    }

    async fn node_uids(&self, pool: &str) -> Vec<Value> {
        let nodes = self.console.list_pool_machines(&self.config, pool).await;
        Vec::from_iter(nodes.iter().map(|it| it["metadata"]["uid"].clone()))
    }

    async fn set_cluster_config(&self, field: &str, values: &[&str]) {
        let body = json!({"clusterConfig": {"domain": "maas", field: values}});
        let path = self.config_path("/clusterConfig");
        self.console.send_ok(Method::PUT, &path, Some(body)).await;
    }

    async fn set_workers(&self, size: u32, min_cpu: u32) {
        let mut body = pool_body("workers", size, false);
        body["cloudConfig"]["instanceType"]["minCPU"] = min_cpu.into();
        let path = self.config_path("/machinePools/workers");
        self.console.send_ok(Method::PUT, &path, Some(body)).await;
    }

    async fn set_profile(&self, from: &str, to: &str) {
        let [from, to] = [from, to].map(|it| self.console.profile_version_uid(it));
        let body = json!({"profiles": [{"uid": to, "replaceWithProfile": from}]});
        let path = format!("/v1/spectroclusters/{}/profiles", self.uid);
        self.console.send_ok(Method::PATCH, &path, Some(body)).await;
    }

    async fn approve(&self) {
        let path = format!("/v1/spectroclusters/{}/repave/approve", self.uid);
        self.console.send_ok(Method::PATCH, &path, None).await;
    }

    async fn assert_repave(&self, state: &str, codes: &[&str]) {
        let path = format!("/v1/spectroclusters/{}/repave/status", self.uid);
        let repave = self.console.get(&path).await;
        assert_eq!(repave["status"]["state"], state);

        let reasons = repave["spec"]["reasons"].as_array().into_iter().flatten();
        let found = BTreeSet::from_iter(reasons.filter_map(|it| it["code"].as_str()));
        assert_eq!(Vec::from_iter(found), codes);
    }

    /// Lets two hours pass, and returns the pools that no longer have their first node.
    async fn replaced_pools(&self) -> Vec<&str> {
        for _ in 0..120 {
            let clock = self.console.testbed.clock();
            clock.advance(Duration::from_secs(60)).await;
        }

        let mut replaced = Vec::new();
        for pool in ["control-plane", "workers"] {
            let nodes = self.node_uids(pool).await;
            if !nodes.iter().any(|it| self.first_nodes.contains(it)) {
                replaced.push(pool);
            }
        }
        replaced
    }
}

#[tokio::test]
async fn cloud_config_changes_need_no_approval_by_default() {
    let cluster = Cluster::start(false).await;
    cluster.set_workers(1, 2).await;
    assert_eq!(cluster.replaced_pools().await, ["workers"]);

    cluster.set_cluster_config("sshKeys", &["key"]).await;
    assert_eq!(cluster.replaced_pools().await, ["control-plane", "workers"]);
}

#[tokio::test]
async fn ssh_keys_and_ntp_servers_are_stored_and_replace_nodes_only_after_approval() {
    for (field, value) in [("sshKeys", "key"), ("ntpServers", "ntp.lab.test")] {
        let cluster = Cluster::start(true).await;
        cluster.set_cluster_config(field, &[value]).await;

        let stored = cluster.console.get(&cluster.config_path("")).await;
        assert_eq!(stored["spec"]["clusterConfig"][field], json!([value]));
        assert!(cluster.replaced_pools().await.is_empty());
        cluster
            .assert_repave("Pending", &["CloudConfigChange"])
            .await;

        cluster.approve().await;
        assert_eq!(cluster.replaced_pools().await, ["control-plane", "workers"]);
    }
}

#[tokio::test]
async fn pool_grows_at_once_but_changes_its_hardware_only_after_approval() {
    let cluster = Cluster::start(true).await;
    cluster.set_workers(2, 2).await;

    assert!(cluster.replaced_pools().await.is_empty());
    assert_eq!(cluster.node_uids("workers").await.len(), 2);
    cluster
        .assert_repave("Pending", &["MachinePoolChange"])
        .await;

    cluster.approve().await;
    assert_eq!(cluster.replaced_pools().await, ["workers"]);
}

#[tokio::test]
async fn repave_stays_pending_until_every_change_is_reverted() {
    let cluster = Cluster::start(true).await;
    cluster.set_profile("1.0.0", "1.1.0").await;
    cluster.set_cluster_config("sshKeys", &["key"]).await;
    cluster
        .assert_repave("Pending", &["CloudConfigChange", "PackVersionChange"])
        .await;

    cluster.set_profile("1.1.0", "1.0.0").await;
    cluster
        .assert_repave("Pending", &["CloudConfigChange"])
        .await;

    cluster.set_cluster_config("sshKeys", &[]).await;
    cluster.assert_repave("Reverted", &[]).await;
    assert!(cluster.replaced_pools().await.is_empty());
}

#[tokio::test]
async fn deleting_a_pool_cancels_its_pending_repave() {
    let cluster = Cluster::start(true).await;
    cluster.set_workers(1, 2).await;

    let path = cluster.config_path("/machinePools/workers");
    cluster.console.send_ok(Method::DELETE, &path, None).await;
    cluster.assert_repave("Reverted", &[]).await;
}
