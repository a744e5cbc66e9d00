//! The environment of one history: a small MAAS region, its Kubernetes cluster, the user's files and the checker.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use http::Response;
use lifecycle_driver::pools::PoolsDocument;
use maas_client::Client;
use serde_json::json;
use tempfile::TempDir;
use testbed::{InProcessServer, Region, Testbed};

use super::checker::Checker;
use super::document::{Document, KUBECONFIG, TOKENS};
use super::hosts::Hosts;
use super::inventory::{prepare_machines, start_testbed};
use super::steps::{Command, HookFault, Kubernetes, Start};
use crate::checks::Check;
use crate::edits::Edit;
use crate::forgery::Forgery;
use crate::network::{
    Call, DirectConnection, Failure, KUBERNETES_URL, Network, Servers, maas_client, respond,
    unavailable,
};
use crate::other_region::OtherRegion;
use crate::requests::{Kind, Write};
use crate::site::administrator;
use crate::trace::Trace;

/// Faults that stay until they are repaired.
#[derive(Default)]
pub(super) struct StandingFaults {
    /// The system IDs of machines whose next deployment fails.
    pub(super) deployments: BTreeSet<String>,
    pub(super) has_failing_tests: bool,
    pub(super) has_dead_bmc: bool,
    /// With the system ID of the machine that it is limited to.
    pub(super) hook: Option<(HookFault, Option<String>)>,
    pub(super) kubernetes_returns_ms: i64,
}

impl StandingFaults {
    /// Whether any machine has a fault.
    pub(super) fn any(&self) -> bool {
        !self.deployments.is_empty() || self.has_failing_tests || self.has_dead_bmc
    }
}

pub(super) struct Lab {
    pub(super) testbed: Testbed,
    pub(super) region: Region,
    pub(super) trace: Arc<Trace>,
    pub(super) network: Arc<Network>,
    /// The client of other people, who may do anything.
    pub(super) maas: Client,
    /// Their client for the requests that only a machine's owner may send.
    pub(super) maas_as_owner: Client,
    pub(super) hook_time: Option<Duration>,
    pub(super) faults: Mutex<StandingFaults>,
    pub(super) other_region: OtherRegion,
    pub(super) forgery: Mutex<Option<Forgery<Command>>>,
    checker: Mutex<Checker>,
    server: InProcessServer,
    folder: TempDir,
}

impl Lab {
    pub(super) async fn start(seed: u64, start: &Start, trace: Arc<Trace>) -> Arc<Self> {
        let testbed = start_testbed(seed, start).await;
        let connection = Arc::new(DirectConnection(testbed.in_process_server()));
        let maas = maas_client(&testbed, testbed.maas_url(), connection);
        prepare_machines(&testbed.region(), &maas, start).await;

        let folder = trace.create_folder();
        let kubeconfig = json!({
            "current-context": "lab",
            "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}],
            "clusters": [{"name": "lab", "cluster": {"server": KUBERNETES_URL}}],
            "users": [{"name": "lab", "user": {"token": "unused"}}],
        });
        std::fs::write(folder.path().join(KUBECONFIG), kubeconfig.to_string()).unwrap();
        for token in TOKENS {
            std::fs::write(folder.path().join(token), token).unwrap();
        }
        let document = Document::new(start.kubernetes != Kubernetes::None);
        let hosts = Hosts::new(testbed.region(), testbed.clock(), start);
        let lab = Self {
            region: testbed.region(),
            network: Arc::new(Network::new(trace.clone(), seed)),
            hook_time: start.hook_seconds.map(Duration::from_secs),
            faults: Mutex::default(),
            other_region: OtherRegion::default(),
            forgery: Mutex::default(),
            checker: Mutex::new(Checker::new(
                trace.clone(),
                testbed.region(),
                hosts,
                document.clone(),
            )),
            server: testbed.in_process_server(),
            maas: administrator(&testbed),
            maas_as_owner: maas,
            testbed,
            trace,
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

    pub(super) fn parse(&self, document: &Document) -> PoolsDocument {
        PoolsDocument::parse(&document.text(), self.document_path().to_str().unwrap()).unwrap()
    }

    pub(super) fn save_document(&self, document: Document) {
        std::fs::write(self.document_path(), document.text()).unwrap();
        self.checker().set_document(document);
    }

    pub(super) fn revert(&self) {
        let has_kubernetes = self.checker().hosts.has_kubernetes();
        self.save_document(Document::new(has_kubernetes));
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
        let write = Write::shutdown(process, system_id, self.trace.now_ms());
        let mut checker = self.checker();
        let hostname = checker.hosts.get(system_id).name().to_owned();
        self.trace
            .log(format_args!("#{process} shut_down hook {hostname}"));
        checker.check_write(&write, |_| self.region.shut_down(&hostname).is_ok());
    }

    fn respond(&self, hosts: &mut Hosts, call: Call) -> Response<Bytes> {
        if is_for_kubernetes(&call) {
            return hosts.respond(call.request);
        }
        respond(&self.server, call.request)
    }

    fn serve_write(&self, call: Call) -> Response<Bytes> {
        let mut checker = self.checker();
        let write = checker.classify(&call);
        let host = write.system_id.as_ref().map(|id| checker.hosts.get(id));
        if let Some(host) = host.filter(|_| write.kind == Kind::Deploy) {
            if self.faults.lock().unwrap().deployments.remove(host.id()) {
                self.region
                    .fail_next_deploy(host.name(), "a cable is loose");
            } else {
                self.region.pass_next_deploy(host.name());
            }
        }

        let summary = format!(
            "#{} {:?} {}",
            call.process,
            write.kind,
            host.map_or("", |it| it.name())
        );
        let body = percent_encoding::percent_decode(call.request.body())
            .decode_utf8_lossy()
            .replace("palette-maas.", "");
        let request = match write.kind {
            Kind::Palette | Kind::File => write.target.clone(),
            Kind::Tag | Kind::Address | Kind::Unknown => format!("{} {body}", write.target),
            Kind::Annotate
            | Kind::PatchNode
            | Kind::Uncordon
            | Kind::Release
            | Kind::UpdateMachine => body,
            _ => String::new(),
        };

        let mut response = Response::default();
        checker.check_write(&write, |hosts| {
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

fn is_for_kubernetes(call: &Call) -> bool {
    call.request.uri().host() == Some("127.0.0.2")
}

impl Servers for Lab {
    fn serve(&self, call: Call) -> Response<Bytes> {
        let (process, url) = (call.process, call.request.uri().to_string());
        if OtherRegion::is_target_of(&call.request) {
            if call.is_write() {
                self.trace.record(Check::OtherRegion.fails(&url));
            }
            return self.other_region.respond(call.request);
        }
        if is_for_kubernetes(&call)
            && self.trace.now_ms() < self.faults.lock().unwrap().kubernetes_returns_ms
        {
            self.checker().record_kubernetes_failure(process);
            return unavailable();
        }
        if call.is_write() {
            return self.serve_write(call);
        }

        let mut checker = self.checker.lock().unwrap();
        checker.sync_if_stale();
        let response = self.respond(&mut checker.hosts, call);
        checker.record_read(process, &url, response.body());
        response
    }

    fn disturb(&self, process: usize, failure: Failure) {
        self.checker().record_failure(process, failure);
    }

    fn is_port_open(&self, address: &str) -> bool {
        let checker = self.checker();
        let mut hosts = checker.hosts.all.iter();
        hosts.any(|it| it.is_serving() && it.addresses.iter().any(|own| own == address))
    }
}
