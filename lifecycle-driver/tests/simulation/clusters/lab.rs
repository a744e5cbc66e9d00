//! The environment of one history: Palette, a MAAS region, the user's documents and the checker.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use http::Response;
use maas_client::MachineUpdate;
use sdk_transport::Transport;
use serde_json::{Value, json};
use tempfile::TempDir;
use testbed::{InProcessServer, Testbed, Timings};

use super::checker::{Checker, Write};
use super::documents::{Subject, edited, first_cluster, first_gateway};
use super::other_people::OWN_PROFILE;
use super::steps::Start;
use crate::edits::Edit;
use crate::network::{
    Call, DirectConnection, Network, Servers, client_clock, respond, start_servers,
};
use crate::trace::Trace;

pub(super) struct Lab {
    pub(super) testbed: Testbed,
    pub(super) trace: Arc<Trace>,
    pub(super) network: Arc<Network>,
    /// The clients of other people.
    pub(super) maas: maas_client::Client,
    pub(super) palette: palette_client::Client,
    pub(super) folder: TempDir,
    pub(super) profile: Mutex<Value>,
    documents: Mutex<BTreeMap<Subject, Value>>,
    checker: Mutex<Checker>,
    server: InProcessServer,
}

pub(super) fn clients(
    testbed: &Testbed,
    transport: Arc<dyn Transport>,
) -> (maas_client::Client, palette_client::Client) {
    let maas = maas_client::Client::builder(testbed.maas_url())
        .api_key(testbed.maas_api_key().parse().unwrap())
        .clock(client_clock(testbed.clock()))
        .shared_transport(transport.clone());
    let palette = palette_client::Client::builder(testbed.palette_url())
        .api_key(testbed.palette_api_key())
        .project(testbed.palette().project_name())
        .clock(client_clock(testbed.clock()))
        .shared_transport(transport);
    (maas.build().unwrap(), palette.build().unwrap())
}

impl Lab {
    pub(super) async fn start(seed: u64, start: &Start, trace: Arc<Trace>) -> Arc<Self> {
        let mut timings = Timings::default();
        timings.deploy = Duration::from_secs(150);
        timings.release = Duration::from_secs(30);
        let testbed = start_servers(seed, timings, crate::network::START_TIME).await;
        let rules = Value::from_iter(start.rules.iter().map(|it| (&it.field, it.to.clone())));
        testbed
            .palette()
            .set_rules(serde_json::from_value(rules).unwrap());
        let (maas, palette) = clients(
            &testbed,
            Arc::new(DirectConnection(testbed.in_process_server())),
        );
        let gateway = if start.own_gateway {
            Subject::Gateway.name()
        } else {
            testbed.palette().gateway_name()
        };
        let documents = [
            (Subject::Cluster, first_cluster(gateway)),
            (Subject::Gateway, first_gateway()),
        ];
        let lab = Self {
            network: Arc::new(Network::new(trace.clone(), seed)),
            folder: trace.create_folder(),
            profile: Mutex::new(super::profiles::first_profile()),
            documents: Mutex::new(documents.into()),
            checker: Mutex::new(Checker::new(
                trace.clone(),
                testbed.region(),
                testbed.palette(),
            )),
            server: testbed.in_process_server(),
            testbed,
            trace,
            maas,
            palette,
        };
        lab.gather_machines().await;
        lab.publish_profiles().await;
        start
            .document
            .iter()
            .for_each(|edit| lab.edit(Subject::Cluster, edit));
        start
            .gateway
            .iter()
            .for_each(|edit| lab.edit(Subject::Gateway, edit));
        Arc::new(lab)
    }

    /// Moves the usable machines of the recorded inventory to one resource pool. Removes those that only slow the run.
    async fn gather_machines(&self) {
        let region = self.testbed.region();
        let nodes = self
            .testbed
            .palette()
            .clusters()
            .into_iter()
            .flat_map(|it| it.nodes);
        let nodes = Vec::from_iter(nodes.map(|it| it.system_id));
        for machine in region
            .machines()
            .iter()
            .filter(|it| !nodes.contains(&it.system_id))
        {
            if machine.status == "Ready" && machine.cpu_count >= 4 && machine.memory_mib >= 8192 {
                let update = MachineUpdate::new().pool("default");
                self.maas
                    .machine(&machine.system_id)
                    .update(&update)
                    .await
                    .unwrap();
            } else if machine.status != "Deployed" {
                region.remove(&machine.system_id).unwrap();
            }
        }
    }

    async fn publish_profiles(&self) {
        let tenant = self.palette.tenant();
        let variables = json!([{"name": "region", "defaultValue": "north"}]);
        for (_, uid) in self.testbed.palette().profile_versions() {
            let path = format!("/v1/clusterprofiles/{uid}/variables");
            tenant
                .call(
                    http::Method::PATCH,
                    &path,
                    &[],
                    Some(json!({"variables": variables})),
                )
                .await
                .unwrap();
        }
        for (name, version, pack, tag) in [
            ("ingress", "1.0.0", "nginx", "1.12.3"),
            ("ingress", "2.0.0", "nginx", "1.13.1"),
            (OWN_PROFILE, "1.0.0", "prometheus-operator", "75.9.0"),
        ] {
            let template = json!({"type": "add-on", "cloudType": "all", "packs": [{"name": pack, "tag": tag, "values": "replicas: 1\n"}]});
            let body = json!({"metadata": {"name": name}, "spec": {"version": version, "variables": variables, "template": template}});
            let created = tenant
                .call(http::Method::POST, "/v1/clusterprofiles", &[], Some(body))
                .await
                .unwrap();
            tenant
                .cluster_profile(created["uid"].as_str().unwrap())
                .publish()
                .await
                .unwrap();
        }
    }

    pub(super) fn checker(&self) -> MutexGuard<'_, Checker> {
        self.checker.lock().unwrap()
    }

    pub(super) fn document(&self, subject: Subject) -> Value {
        self.documents.lock().unwrap()[&subject].clone()
    }

    pub(super) fn save_document(&self, subject: Subject, document: Value) {
        self.documents.lock().unwrap().insert(subject, document);
    }

    pub(super) fn edit(&self, subject: Subject, edit: &Edit) {
        self.trace.came_up("edit");
        let document = self.document(subject);
        if let Some(edited) = edited(subject, &document, edit).filter(|it| *it != document) {
            self.trace.took_effect("edit");
            self.save_document(subject, edited);
        }
    }

    /// Does what the `shut_down` hook of a process does.
    pub(super) fn shut_down(&self, process: usize, hostname: &str) {
        let region = self.testbed.region();
        let machine = region.machine_named(hostname).unwrap();
        let write = Write {
            process,
            sent_ms: self.trace.now_ms(),
            target: format!(
                "POST /MAAS/api/2.0/machines/{}/?op=power_off",
                machine.system_id
            ),
        };
        self.trace
            .log(format_args!("#{process} shut_down hook {hostname}"));
        self.checker()
            .check_write(&write, || region.shut_down(hostname).is_ok());
    }
}

impl Servers for Lab {
    fn serve(&self, call: Call) -> Response<Bytes> {
        if !call.is_write() {
            return respond(&self.server, call.request);
        }
        let write = Write {
            process: call.process,
            sent_ms: call.sent_ms,
            target: format!(
                "{} {}",
                call.request.method(),
                call.request.uri().path_and_query().unwrap()
            ),
        };
        let mut response = Response::default();
        self.checker().check_write(&write, || {
            response = respond(&self.server, call.request);
            self.trace.log(format_args!(
                "#{} {} → {}",
                write.process,
                write.target,
                response.status().as_u16()
            ));
            response.status().is_success()
        });
        response
    }

    fn disturb(&self) {
        self.checker().disturb_runs();
    }
}
