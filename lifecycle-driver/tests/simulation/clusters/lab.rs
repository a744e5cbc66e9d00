//! The environment of one history: Palette, a MAAS region, the user's documents and the checker.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use http::Response;
use palette_client::{
    CloudAccountOptions, ClusterOptions, MaasCredentials, NodePoolOptions, ProfileOptions,
};
use serde_json::{Value, json};
use tempfile::TempDir;
use testbed::maas::MachineSummary;
use testbed::{InProcessServer, Testbed, Timings};

use super::checker::Checker;
use super::documents::{ACCOUNT, Subject, WORKERS, edited, first_cluster, first_gateway};
use super::other_people::OWN_PROFILE;
use super::steps::{Command, Start, TwinScope};
use crate::bootstrap_cluster::BootstrapCluster;
use crate::checks::Check;
use crate::differences::entries;
use crate::edits::Edit;
use crate::forgery::Forgery;
use crate::network::{
    Call, DirectConnection, Failure, Network, Servers, palette_client, respond, start_servers,
};
use crate::other_region::OtherRegion;
use crate::processes::MINUTE;
use crate::requests::Write;
use crate::site::administrator;
use crate::spare_machines::gather_spare_machines;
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
    pub(super) other_region: OtherRegion,
    pub(super) forgery: Mutex<Option<Forgery<Command>>>,
    /// The requests of `replace` that were to keep a machine out, and have not succeeded.
    pub(super) unfinished_exclusions: Mutex<Vec<lifecycle_driver::ReplaceOptions>>,
    /// The system ID of the machine that the current step prefers.
    pub(super) aim: Mutex<Option<String>>,
    documents: Mutex<BTreeMap<Subject, Value>>,
    checker: Mutex<Checker>,
    bootstrap: Mutex<BootstrapCluster>,
    server: InProcessServer,
}

impl Lab {
    pub(super) const BOOTSTRAP_URL: &str = "https://bootstrap.test";

    pub(super) async fn start(seed: u64, start: &Start, trace: Arc<Trace>) -> Arc<Self> {
        let mut timings = Timings::default();
        timings.deploy = Duration::from_secs(150);
        timings.release = Duration::from_secs(if start.instant_release { 0 } else { 30 });
        let testbed = start_servers(seed, timings, crate::network::START_TIME).await;
        let mut rules = Value::from_iter(start.rules.iter().map(|it| (&it.field, it.to.clone())));
        // Plans follow Palette's documentation here, which the simulator's default does not.
        rules["repaves_for_overrides"] = true.into();
        testbed
            .palette()
            .set_rules(serde_json::from_value(rules).unwrap());

        let connection = Arc::new(DirectConnection(testbed.in_process_server()));
        let maas = administrator(&testbed);
        let palette = palette_client(&testbed, connection);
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
            other_region: OtherRegion::default(),
            bootstrap: Mutex::default(),
            forgery: Mutex::default(),
            unfinished_exclusions: Mutex::default(),
            aim: Mutex::default(),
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

        gather_spare_machines(&lab.testbed, &lab.maas).await;
        lab.publish_profiles().await;
        lab.checker().record_neighbours(&BTreeSet::new());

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

    /// Call it while our cluster is running. A project without the cluster would use the tenant's, as the manual says.
    pub(super) async fn create_twin(&self, scope: TwinScope) {
        let ours = self.checker().existing_ids();
        let mut palette = self.palette.tenant();
        if scope == TwinScope::OtherProject {
            let project = json!({"metadata": {"name": "other-team"}});
            palette
                .call(http::Method::POST, "/v1/projects", &[], Some(project))
                .await
                .unwrap();
            palette = palette.project("other-team");
        }

        let testbed = &self.testbed;
        let credentials = MaasCredentials::new(testbed.maas_url(), testbed.maas_api_key());
        let account =
            CloudAccountOptions::new(ACCOUNT, testbed.palette().gateway_uid(), credentials);
        let account = palette.cloud_accounts().create(&account).await.unwrap();
        let pools = [
            NodePoolOptions::control_plane_pool("control-plane", 1, "default"),
            NodePoolOptions::worker_pool(WORKERS, 1, "default"),
        ];
        let cluster = ClusterOptions::new(Subject::Cluster.name(), account, "lab.test")
            .profiles([ProfileOptions::new(
                &testbed.palette().profile_versions()[0].1,
            )])
            .node_pools(pools.map(|it| it.min_cpu(1).min_memory_mib(2048)));
        palette.clusters().create(&cluster).await.unwrap();

        tokio::time::sleep(30 * MINUTE).await;
        self.checker().record_neighbours(&ours);
    }

    /// Returns the machine with this index among those that match. The index wraps around.
    pub(super) fn pick(
        &self,
        index: usize,
        matches: impl Fn(&MachineSummary) -> bool,
    ) -> Option<MachineSummary> {
        let mut machines = self.testbed.region().machines();
        machines.retain(matches);
        let aim = self.aim.lock().unwrap();
        let aimed = machines
            .iter()
            .position(|it| aim.as_ref() == Some(&it.system_id));
        Some(machines.swap_remove(aimed.or(index.checked_rem(machines.len()))?))
    }

    /// Returns the names that a forgery may use. `<machine0>` and `<node0>` name the first worker.
    pub(super) fn placeholders(&self) -> Vec<(String, String)> {
        let cluster = self.checker().cluster(Subject::Cluster).unwrap();
        let mut names = vec![
            ("cluster".to_owned(), cluster.uid),
            ("config".to_owned(), cluster.config_uid),
        ];

        let mut nodes = cluster.nodes;
        nodes.sort_by_key(|it| it.is_control_plane);
        for (index, node) in nodes.into_iter().enumerate() {
            names.extend([
                (format!("machine{index}"), node.system_id),
                (format!("node{index}"), node.uid),
            ]);
        }
        for (uid, profile) in entries(&self.testbed.palette().stored_resources()["profiles"]) {
            let text = |field: &str| profile[field].as_str().unwrap();
            names.push((format!("{}@{}", text("name"), text("version")), uid.clone()));
        }
        names
    }

    /// Edits the document to remove one worker by name.
    pub(super) fn edit_to_remove(&self, index: usize) {
        let document = self.document(Subject::Cluster);
        let mut nodes = self
            .checker()
            .cluster(Subject::Cluster)
            .map(|it| it.nodes)
            .unwrap_or_default();
        nodes.retain(|it| document["workers"][0]["name"] == it.pool);

        let is_worker =
            |it: &MachineSummary| nodes.iter().any(|node| node.system_id == it.system_id);
        if let Some(machine) = self.pick(index, is_worker).filter(|_| nodes.len() > 1) {
            self.edit(
                Subject::Cluster,
                &Edit::new("workers/0/remove_first", json!([machine.hostname])),
            );
            self.edit(
                Subject::Cluster,
                &Edit::new("workers/0/size", json!(nodes.len() - 1)),
            );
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

    pub(super) fn revert(&self) {
        let gateway = self.document(Subject::Cluster)["cloud_account"]["gateway"].take();
        self.save_document(Subject::Cluster, first_cluster(gateway.as_str().unwrap()));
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
    pub(super) fn shut_down(&self, process: usize, system_id: &str) {
        let region = self.testbed.region();
        let hostname = &region.machine(system_id).unwrap().hostname;
        let write = Write::shutdown(process, system_id, self.trace.now_ms());
        self.trace
            .log(format_args!("#{process} shut_down hook {hostname}"));
        self.checker()
            .check_write(&write, || region.shut_down(hostname).is_ok());
    }
}

impl Servers for Lab {
    fn serve(&self, call: Call) -> Response<Bytes> {
        let (process, url) = (call.process, call.request.uri().to_string());
        self.checker().check_server(process, &url);
        if url.starts_with(Self::BOOTSTRAP_URL) {
            let (palette, path) = (self.testbed.palette(), call.request.uri().path());
            let body = self
                .bootstrap
                .lock()
                .unwrap()
                .respond(&palette, path, call.request.body());
            let response = Response::builder().status(if body.is_some() { 200 } else { 404 });
            return response
                .body(body.unwrap_or_default().to_string().into())
                .unwrap();
        }
        if OtherRegion::is_target_of(&call.request) {
            if call.is_write() {
                self.trace.record(Check::OtherRegion.fails(&url));
            }
            return self.other_region.respond(call.request);
        }
        if !call.is_write() {
            let response = respond(&self.server, call.request);
            self.checker().record_read(process, &url, response.body());
            return response;
        }

        let write = Write::of(&call);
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

    fn disturb(&self, process: usize, failure: Failure) {
        self.checker().record_failure(process, failure);
    }
}
