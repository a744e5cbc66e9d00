//! The environment of one history: a small MAAS region, its Kubernetes cluster, the user's files and the checker.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use http::Response;
use lifecycle_driver::pools::PoolsFile;
use maas_client::{Client, CreateMachine};
use serde_json::json;
use tempfile::TempDir;
use testbed::{InProcessServer, Region, Testbed, Timings};

use super::checker::Checker;
use super::checker::change::{Change, Kind};
use super::document::{Document, KUBECONFIG};
use super::hosts::{Hosts, MANUAL_MACHINE, OUR_USER};
use super::steps::ClockChange;
use super::steps::{Kubernetes, Origin, Start};
use crate::edits::Edit;
use crate::network::{
    Call, DirectConnection, Network, Servers, client_clock, respond, start_servers,
};
use crate::processes::MINUTE;
use crate::trace::Trace;

/// Machines of the recorded inventory, with three power types, three zones and two resource pools.
const MACHINES: [&str; 8] = [
    "node02", "node03", "node09", "node11", "node13", "node14", "node18", "node19",
];
/// No request leaves the process, and no server can have port 0.
const KUBERNETES_URL: &str = "http://127.0.0.2:0";

/// Faults that stay until they are repaired.
#[derive(Default)]
pub(super) struct StandingFaults {
    /// The system IDs of machines whose next deployment fails.
    pub(super) deployments: BTreeSet<String>,
    pub(super) has_failing_tests: bool,
    pub(super) has_dead_bmc: bool,
    pub(super) fails_next_hook: bool,
}

impl StandingFaults {
    pub(super) fn any(&self) -> bool {
        !self.deployments.is_empty()
            || self.has_failing_tests
            || self.has_dead_bmc
            || self.fails_next_hook
    }
}

pub(super) struct Lab {
    pub(super) testbed: Testbed,
    pub(super) region: Region,
    pub(super) trace: Arc<Trace>,
    pub(super) network: Arc<Network>,
    /// The client of other people. They have the same MAAS user as our users, so that they may do anything.
    pub(super) maas: Client,
    pub(super) hook_time: Option<Duration>,
    pub(super) faults: Mutex<StandingFaults>,
    checker: Mutex<Checker>,
    server: InProcessServer,
    folder: TempDir,
}

impl Lab {
    pub(super) async fn start(seed: u64, start: &Start, trace: Arc<Trace>) -> Arc<Self> {
        let testbed = start_testbed(seed, start).await;
        let maas = Client::builder(testbed.maas_url())
            .api_key(testbed.maas_api_key().parse().unwrap())
            .clock(client_clock(testbed.clock()))
            .transport(DirectConnection(testbed.in_process_server()));
        let maas = maas.build().unwrap();
        start_running_machines(&testbed.region(), &maas, &start.running).await;

        let folder = trace.create_folder();
        let kubeconfig = json!({
            "current-context": "lab",
            "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}],
            "clusters": [{"name": "lab", "cluster": {"server": KUBERNETES_URL}}],
            "users": [{"name": "lab", "user": {"token": "unused"}}],
        });
        std::fs::write(folder.path().join(KUBECONFIG), kubeconfig.to_string()).unwrap();
        let document = Document::new(start.kubernetes != Kubernetes::None);
        let hosts = Hosts::new(testbed.region(), testbed.clock(), start.kubernetes);
        let lab = Self {
            region: testbed.region(),
            network: Arc::new(Network::new(trace.clone(), seed)),
            hook_time: start.hook_seconds.map(Duration::from_secs),
            faults: Mutex::default(),
            checker: Mutex::new(Checker::new(
                trace.clone(),
                testbed.region(),
                hosts,
                document.clone(),
            )),
            server: testbed.in_process_server(),
            testbed,
            trace,
            maas,
            folder,
        };
        lab.save_document(document);
        start.document.iter().for_each(|edit| lab.edit(edit));
        Arc::new(lab)
    }

    /// Returns the checker, whose view of the machines is current.
    pub(super) fn checker(&self) -> MutexGuard<'_, Checker> {
        let mut checker = self.checker.lock().unwrap();
        checker.sync();
        checker
    }

    pub(super) fn document_path(&self) -> PathBuf {
        self.folder.path().join("pools.yaml")
    }

    pub(super) fn parse(&self, document: &Document) -> PoolsFile {
        PoolsFile::parse(&document.text(), self.document_path().to_str().unwrap()).unwrap()
    }

    pub(super) fn save_document(&self, document: Document) {
        std::fs::write(self.document_path(), document.text()).unwrap();
        self.checker().set_document(document);
    }

    pub(super) fn edit(&self, edit: &Edit) {
        self.trace.came_up("edit");
        let checker = self.checker();
        let (document, has_kubernetes) = (checker.document(), checker.hosts.has_kubernetes());
        drop(checker);
        let edited = document.edited(edit).filter(|it| *it != *document);
        if let Some(edited) = edited.filter(|it| has_kubernetes || !it.has_kubernetes()) {
            self.trace.took_effect("edit");
            self.save_document(edited);
        }
    }

    /// Does what the `shut_down` hook of a process does.
    pub(super) fn shut_down(&self, process: usize, system_id: &str) {
        let change = Change {
            kind: Kind::PowerOff,
            system_id: Some(system_id.to_owned()),
            sent_ms: self.trace.now_ms(),
            process,
        };
        let mut checker = self.checker();
        let hostname = checker.hosts.get(system_id).name().to_owned();
        self.trace
            .log(format_args!("#{process} shut_down hook {hostname}"));
        checker.check_change(&change, |_| self.region.shut_down(&hostname).is_ok());
    }

    fn respond(&self, hosts: &mut Hosts, call: Call) -> Response<Bytes> {
        if call.request.uri().host() == Some("127.0.0.2") {
            let (parts, body) = call.request.into_parts();
            return hosts.cluster.respond(parts.uri.path(), &parts, &body);
        }
        respond(&self.server, call.request)
    }

    fn serve_write(&self, call: Call) -> Response<Bytes> {
        let mut checker = self.checker();
        let change = Change::of(&call, &checker.hosts);
        let host = change.system_id.as_ref().map(|id| checker.hosts.get(id));
        if let Some(host) = host.filter(|_| change.kind == Kind::Deploy) {
            match self.faults.lock().unwrap().deployments.remove(host.id()) {
                true => self
                    .region
                    .fail_next_deploy(host.name(), "a cable is loose"),
                false => self.region.pass_next_deploy(host.name()),
            }
        }
        let summary = format!(
            "#{} {:?} {}",
            call.process,
            change.kind,
            host.map_or("", |it| it.name())
        );
        let (method, path) = (
            call.request.method().clone(),
            call.request.uri().path().to_owned(),
        );
        let body = percent_encoding::percent_decode(call.request.body())
            .decode_utf8_lossy()
            .replace("palette-maas.", "");
        let request = match change.kind {
            Kind::Tag | Kind::Other => format!("{method} {path} {body}"),
            Kind::Annotate | Kind::PatchNode | Kind::Uncordon | Kind::Release => body,
            _ => String::new(),
        };
        let mut response = Response::default();
        checker.check_change(&change, |hosts| {
            response = self.respond(hosts, call);
            let status = response.status().as_u16();
            self.trace
                .log(format_args!("{summary} → {status} {request}"));
            // MAAS keeps the changes of a request that fails at the BMC.
            !response.status().is_client_error()
        });
        response
    }
}

impl Servers for Lab {
    fn serve(&self, call: Call) -> Response<Bytes> {
        if call.is_write() {
            return self.serve_write(call);
        }
        let mut checker = self.checker.lock().unwrap();
        checker.sync_if_stale();
        let (process, lists_machines) = (
            call.process,
            call.request.uri().path().contains("/machines/"),
        );
        let response = self.respond(&mut checker.hosts, call);
        if lists_machines {
            checker.record_read(process, response.body());
        }
        response
    }

    fn disturb(&self) {
        self.checker().disturb_by_network();
    }

    fn is_port_open(&self, address: &str) -> bool {
        let checker = self.checker();
        let mut hosts = checker.hosts.all.iter();
        hosts.any(|it| it.is_serving() && it.addresses.iter().any(|own| own == address))
    }
}

async fn start_testbed(seed: u64, start: &Start) -> Testbed {
    let mut timings = Timings::default();
    timings.deploy = Duration::from_secs(150);
    timings.testing = Duration::from_secs(100);
    timings.release = Duration::from_secs(30);
    timings.quick_erase = Duration::from_secs(60);
    timings.erase = Duration::from_secs(200);
    let time = match start.clock_change {
        None => crate::network::START_TIME,
        Some(ClockChange::Forward) => "2026-03-29T00:30:00Z",
        Some(ClockChange::Back) => "2026-10-25T00:10:00Z",
    };
    let testbed = start_servers(seed, timings, time).await;
    let region = testbed.region();
    for machine in region.machines() {
        if MACHINES.contains(&&*machine.hostname)
            || start.manual_power && machine.hostname == MANUAL_MACHINE
        {
            region
                .set_serial(&machine.hostname, &machine.system_id)
                .unwrap();
        } else {
            region.remove(&machine.system_id).unwrap();
        }
    }
    testbed
}

async fn start_running_machines(region: &Region, maas: &Client, origins: &[Origin]) {
    let machines = region.machines();
    for (index, origin) in origins.iter().enumerate() {
        if *origin == Origin::Enlisted {
            let power = serde_json::from_value::<maas_client::PowerParameters>(
                json!({"power_address": "127.0.0.9"}),
            );
            let options = CreateMachine::new()
                .hostname(format!("old{index}"))
                .deployed(true);
            let options = options.power_type("ipmi").power_parameters(power.unwrap());
            let address = format!("52:54:00:aa:00:{index:02}");
            let created = maas
                .machines()
                .create("amd64/generic", [address], &options)
                .await;
            region.set_power(&created.unwrap().system_id, true).unwrap();
        } else {
            region
                .allocate(&machines[index].system_id, OUR_USER, "")
                .unwrap();
            region.deploy(&machines[index].system_id, "jammy").unwrap();
        }
    }
    tokio::time::sleep(5 * MINUTE).await;
    for (machine, _) in machines
        .iter()
        .zip(origins)
        .filter(|(_, it)| **it == Origin::VmHost)
    {
        region
            .make_vm_host(&machine.system_id, &machine.hostname)
            .unwrap();
    }
}
