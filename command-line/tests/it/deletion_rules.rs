//! One table of deletions and gateway resizes, on which the engine, the client, the driver and the CLI must agree.

use std::collections::BTreeMap;
use std::process::Stdio;
use std::time::Duration;

use lifecycle_core::{
    DeleteAction, ForceDeleteQuery, State, can_delete, can_delete_gateway, can_force_delete,
    can_resize_gateway,
};
use lifecycle_driver::document::{read_cluster, read_gateway};
use lifecycle_driver::{ApplyOptions, Driver};
use palette_client::GatewayConfigOptions;
use sdk_transport::Error;
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind, Testbed};

use crate::support::cli_for;

const CLUSTER: &str = "edge-lab";
const GATEWAY: &str = "maas-gateway";
const MINUTE: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, Debug)]
enum Case {
    /// Removes a cluster by deleting or aborting it, whichever the engine says.
    Remove(State),
    /// Deletes a cluster that must be aborted, or the reverse. The client and the CLI have one request for both.
    RemoveTheOtherWay(State),
    ForceDelete {
        state: State,
        minutes: u32,
    },
    DeleteGateway {
        clusters: u32,
    },
    ResizeGateway {
        from: u32,
        to: u32,
    },
}

/// Each case, with the code of the rule that forbids it.
#[rustfmt::skip]
const TABLE: &[(Case, Option<&str>)] = &[
    (Case::Remove(State::Provisioning), None),
    (Case::Remove(State::Running), None),
    (Case::Remove(State::Deleting), None),
    (Case::RemoveTheOtherWay(State::Provisioning), Some("E_DELETE_NOT_PROVISIONED")),
    (Case::RemoveTheOtherWay(State::Running), Some("E_ABORT_ALREADY_PROVISIONED")),
    (Case::ForceDelete { state: State::Provisioning, minutes: 0 }, Some("E_FORCE_NOT_DELETING")),
    (Case::ForceDelete { state: State::Running, minutes: 0 }, Some("E_FORCE_NOT_DELETING")),
    (Case::ForceDelete { state: State::Deleting, minutes: 14 }, Some("E_FORCE_TOO_EARLY")),
    (Case::ForceDelete { state: State::Deleting, minutes: 15 }, None),
    (Case::DeleteGateway { clusters: 0 }, None),
    (Case::DeleteGateway { clusters: 1 }, Some("E_PCG_IN_USE")),
    (Case::ResizeGateway { from: 1, to: 3 }, None),
    (Case::ResizeGateway { from: 1, to: 2 }, Some("E_PCG_SIZE")),
    (Case::ResizeGateway { from: 3, to: 1 }, Some("E_PCG_SHRINK")),
];

fn must_abort(state: State) -> bool {
    can_delete(state).unwrap().action == Some(DeleteAction::Abort)
}

fn ask_engine(case: Case) -> Option<&'static str> {
    let verdict = match case {
        Case::Remove(state) if must_abort(state) => return None,
        Case::RemoveTheOtherWay(state) if !must_abort(state) => {
            let world = lifecycle_core::running_world(&cluster_document())
                .build()
                .unwrap();
            let abort = lifecycle_core::Request::abort(CLUSTER, lifecycle_core::Role::ProjectAdmin);
            return lifecycle_core::admit(&abort, &world)
                .err()
                .map(|it| it.code.as_str());
        }
        Case::Remove(state) | Case::RemoveTheOtherWay(state) => can_delete(state),
        Case::ForceDelete { state, minutes } => {
            can_force_delete(ForceDeleteQuery::new(minutes * MINUTE).state(state))
        }
        Case::DeleteGateway { clusters } => can_delete_gateway(clusters),
        Case::ResizeGateway { from, to } => can_resize_gateway(from, to),
    };
    verdict.unwrap().code.map(lifecycle_core::Code::as_str)
}

fn cluster_document() -> lifecycle_core::spec::ClusterDocument {
    read_cluster(include_str!("../../../examples/cluster.yaml"))
        .unwrap()
        .0
}

fn gateway_config(size: u32) -> GatewayConfigOptions {
    let machines = GatewayConfigOptions::new()
        .resource_pool("default")
        .min_cpu(4)
        .min_memory_mib(8192);
    machines
        .zones(["default", "zone-a", "zone-b"])
        .domain("maas")
        .size(size)
}

fn gateway_document(size: u32) -> String {
    let machines = "{resource_pool: default, availability_zones: [default, zone-a, zone-b], min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 65}";
    format!("{{name: {GATEWAY}, domain: maas, size: {size}, machines: {machines}}}")
}

/// A simulator whose clock stands still, and whose Palette does not guard gateways itself.
struct Lab {
    testbed: Testbed,
    palette: palette_client::Client,
    driver: Driver,
}

impl Lab {
    async fn prepare(case: Case) -> Self {
        let testbed = Testbed::builder()
            .paused(true)
            .healthy(true)
            .start()
            .await
            .unwrap();
        let mut rules = testbed.palette().rules();
        (rules.guards_gateways, rules.gateways_shrink) = (false, true);
        testbed.palette().set_rules(rules);

        let variables = BTreeMap::from_iter(testbed.environment().unwrap());
        let variable = |name: &str| variables.get(name).cloned();
        let maas = maas_client::ClientBuilder::from_vars(variable)
            .unwrap()
            .build()
            .unwrap();
        let palette = palette_client::ClientBuilder::from_vars(variable)
            .unwrap()
            .project("Default")
            .build()
            .unwrap();
        let driver = Driver::new(maas, palette.clone()).maas_api_key(testbed.maas_api_key());
        let lab = Self {
            testbed,
            palette,
            driver,
        };

        match case {
            Case::Remove(state) | Case::RemoveTheOtherWay(state) => lab.add_cluster(state, 0).await,
            Case::ForceDelete { state, minutes } => lab.add_cluster(state, minutes).await,
            Case::DeleteGateway { clusters: 0 } | Case::ResizeGateway { from: 1, .. } => {}
            Case::DeleteGateway { .. } => lab.add_cluster(State::Provisioning, 0).await,
            Case::ResizeGateway { from, .. } => {
                lab.palette
                    .gateway(GATEWAY)
                    .update_config(&gateway_config(from))
                    .await
                    .unwrap();
                lab.testbed.clock().advance(180 * MINUTE).await;
            }
        }
        lab.testbed.history().clear();
        lab
    }

    /// Adds a cluster that has been in this state for some minutes.
    async fn add_cluster(&self, state: State, minutes: u32) {
        let clock = self.testbed.clock();
        let mut creation = self.driver.apply(&cluster_document(), &ApplyOptions::new());
        while self.palette.clusters().find(CLUSTER).await.is_err() {
            creation.next().await.unwrap();
        }
        drop(creation);
        clock
            .advance(if state == State::Provisioning { 2 } else { 180 } * MINUTE)
            .await;

        let cluster = self.palette.cluster(CLUSTER);
        if state == State::Deleting {
            let stuck = FaultKind::Trouble {
                trouble: Trouble::StuckDeletion,
                seconds: None,
            };
            self.testbed
                .faults()
                .inject(Fault::new("DELETE", "/v1/spectroclusters/*", stuck));
            cluster.delete().await.unwrap();
        }
        clock.advance(minutes * MINUTE).await;
        assert_eq!(
            State::from_palette(cluster.state().await.unwrap().unwrap().as_str()),
            Some(state)
        );
    }

    fn has_accepted_a_change(&self) -> bool {
        self.testbed.history().requests().iter().any(|it| {
            matches!(&*it.method, "PUT" | "DELETE") && it.status.is_some_and(|status| status < 300)
        })
    }

    async fn until_change_is_accepted(&self) {
        while !self.has_accepted_a_change() {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }

    async fn use_client(&self, case: Case) -> Result<(), Error> {
        let (cluster, gateway) = (self.palette.cluster(CLUSTER), self.palette.gateway(GATEWAY));
        match case {
            Case::Remove(_) | Case::RemoveTheOtherWay(_) => cluster.delete().await,
            Case::ForceDelete { .. } => cluster.force_delete().await,
            Case::DeleteGateway { .. } => gateway.delete().await,
            Case::ResizeGateway { to, .. } => gateway.update_config(&gateway_config(to)).await,
        }
    }

    async fn use_driver(&self, case: Case) -> Result<(), Error> {
        let driver = &self.driver;
        let deletion = match case {
            Case::Remove(state) if must_abort(state) => driver.abort(CLUSTER),
            Case::RemoveTheOtherWay(state) if !must_abort(state) => driver.abort(CLUSTER),
            Case::Remove(_) | Case::RemoveTheOtherWay(_) => driver.delete(CLUSTER),
            Case::ForceDelete { .. } => driver.force_delete(CLUSTER, "stuck"),
            Case::DeleteGateway { .. } => driver.delete_gateway(GATEWAY),
            Case::ResizeGateway { to, .. } => {
                let (mut gateway, _) = read_gateway(&gateway_document(1)).unwrap();
                gateway.size = to;
                let options = ApplyOptions::new().approve_repave(true);
                return driver.apply(&gateway, &options).await.map(drop);
            }
        };
        deletion.await.map(drop)
    }

    /// Returns the output of the command, which is stopped once Palette has accepted a change.
    async fn use_cli(&self, case: Case) -> String {
        let folder = tempfile::tempdir().unwrap();
        let arguments: &[&str] = match case {
            Case::Remove(_) | Case::RemoveTheOtherWay(_) => &["delete", CLUSTER],
            Case::ForceDelete { .. } => &["delete", CLUSTER, "--force", "stuck"],
            Case::DeleteGateway { .. } => &["gateway", "delete", GATEWAY],
            Case::ResizeGateway { to, .. } => {
                std::fs::write(folder.path().join("gateway.yaml"), gateway_document(to)).unwrap();
                &["apply", "gateway.yaml", "--approve-repave"]
            }
        };

        let mut command = cli_for(&self.testbed, folder.path(), arguments);
        let mut child = command
            .arg("--yes")
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        while child.try_wait().unwrap().is_none() && !self.has_accepted_a_change() {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        child.kill().unwrap();
        let output = child.wait_with_output().unwrap();
        String::from_utf8([output.stderr, output.stdout].concat()).unwrap()
    }
}

fn describe(result: Result<(), Error>) -> String {
    result
        .err()
        .map(|error| format!("{} {error}", error.code()))
        .unwrap_or_default()
}

#[derive(Clone, Copy, Debug)]
enum Layer {
    Client,
    Driver,
    Cli,
}

#[tokio::test]
async fn every_layer_gives_the_verdict_of_the_engine() {
    for &(case, rule) in TABLE {
        assert_eq!(ask_engine(case), rule, "{case:?}");

        let layers: &[Layer] = match case {
            Case::RemoveTheOtherWay(_) => &[Layer::Driver],
            _ => &[Layer::Client, Layer::Driver, Layer::Cli],
        };
        for layer in layers {
            let lab = Lab::prepare(case).await;
            let attempt = async {
                match layer {
                    Layer::Client => describe(lab.use_client(case).await),
                    Layer::Driver => tokio::select! {
                        result = lab.use_driver(case) => describe(result),
                        () = lab.until_change_is_accepted() => String::new(),
                    },
                    Layer::Cli => lab.use_cli(case).await,
                }
            };
            let output = tokio::time::timeout(2 * MINUTE, attempt).await;
            let output = output.unwrap_or_else(|_| panic!("{layer:?} gave no verdict on {case:?}"));

            assert_eq!(
                lab.has_accepted_a_change(),
                rule.is_none(),
                "{layer:?}, {case:?}: {output}"
            );
            assert!(
                rule.is_none_or(|code| output.contains(code)),
                "{layer:?}, {case:?}: {output}"
            );
        }
    }
}

#[tokio::test]
async fn gateway_in_use_keeps_its_error_code_and_has_the_rule_in_its_details() {
    let case = Case::DeleteGateway { clusters: 1 };
    let lab = Lab::prepare(case).await;
    for result in [lab.use_client(case).await, lab.use_driver(case).await] {
        let error = result.unwrap_err();
        assert_eq!(error.code(), "STATE_CONFLICT");
        assert_eq!(error.details().unwrap()["rule"], "E_PCG_IN_USE");
    }
}
