//! Serves the simulator's Kubernetes stand-in to the workers of a test, and runs their kubelets.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Deref, DerefMut};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair};
use sdk_transport::install_crypto_provider;
use serde_json::json;
use testbed::Testbed;
use testbed::kubernetes::{Cluster, Failure, is_ready};
use testbed::maas::MachineSummary;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{RootCertStore, ServerConfig};
use wiremock::matchers::any;
use wiremock::{Mock, MockServer, Request, Respond, ResponseTemplate};

const TOKEN: &str = "a-token-of-the-service-account";

/// The cluster's objects, and the faults of its server and kubelets.
#[derive(Default)]
pub(crate) struct State {
    cluster: Cluster,
    /// Nodes whose kubelet hangs until their machine reboots.
    pub(crate) hung: BTreeSet<String>,
    /// The nodes that no reboot makes ready.
    pub(crate) broken: BTreeSet<String>,
    /// The fields with which a newly deployed machine registers its Node, such as `taints`.
    pub(crate) new_node_spec: serde_json::Value,
    pub(crate) is_expired: bool,
    pub(crate) is_down: bool,
    /// Whether it denies every request, as kube-apiserver 1.34 does just after a restart.
    pub(crate) is_loading_roles: bool,
    /// Whether requests without a token are accepted.
    allows_anonymous: bool,
}

impl Deref for State {
    type Target = Cluster;

    fn deref(&self) -> &Cluster {
        &self.cluster
    }
}

impl DerefMut for State {
    fn deref_mut(&mut self) -> &mut Cluster {
        &mut self.cluster
    }
}

impl State {
    fn respond(&mut self, request: http::Request<Bytes>) -> http::Response<Bytes> {
        let (parts, body) = request.into_parts();
        let is_authenticated = match parts.headers.get("authorization") {
            Some(token) => *token == format!("Bearer {TOKEN}"),
            None => self.allows_anonymous,
        };
        if self.is_down {
            return Failure::new(503, "ServiceUnavailable", "").into_response();
        }
        if self.is_loading_roles {
            return Failure::new(403, "Forbidden", "").into_response();
        }
        if self.is_expired || !is_authenticated {
            return Failure::new(401, "Unauthorized", "Unauthorized").into_response();
        }
        self.cluster.respond(parts.uri.path(), &parts, &body)
    }
}

#[derive(Clone)]
pub(crate) struct FakeKubernetes {
    state: Arc<Mutex<State>>,
    server: Arc<MockServer>,
}

impl FakeKubernetes {
    pub(crate) async fn start() -> Self {
        let state = Arc::new(Mutex::new(State {
            cluster: Cluster::new("1.32.4"),
            ..State::default()
        }));
        let server = MockServer::start().await;
        let responder = Responder(state.clone());
        Mock::given(any())
            .respond_with(responder)
            .mount(&server)
            .await;
        Self {
            state,
            server: Arc::new(server),
        }
    }

    pub(crate) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    /// Makes nodes unreachable while their machines are off, and rejoins them with a new boot ID.
    pub(crate) fn sync_with_power_state(&self, testbed: &Testbed) {
        let (region, clock, kubernetes) = (testbed.region(), testbed.clock(), self.clone());
        let boot_count = |machine: &MachineSummary| (machine.hostname.clone(), machine.starts);
        let mut starts: BTreeMap<String, u32> = region.machines().iter().map(boot_count).collect();
        tokio::spawn(async move {
            loop {
                clock.sleep(Duration::from_secs(20)).await;
                let names = Vec::from_iter(kubernetes.state().nodes.keys().cloned());
                for machine in names.iter().filter_map(|it| region.machine_named(it)) {
                    let mut state = kubernetes.state();
                    let Some(node) = state.nodes.get(&machine.hostname) else {
                        continue;
                    };
                    let (is_on, is_up) = (machine.power_state != "off", is_ready(node));
                    // The machine may have rebooted between two polls.
                    let before = starts.insert(machine.hostname.clone(), machine.starts);
                    let has_started = before != Some(machine.starts);
                    if is_up && (!is_on || has_started) {
                        state.mark_unreachable(&machine.hostname);
                    }
                    let is_hung = state.hung.contains(&machine.hostname) && !has_started
                        || state.broken.contains(&machine.hostname);
                    if is_on && !is_hung && (!is_up || has_started) && machine.status == "Deployed"
                    {
                        state.hung.remove(&machine.hostname);
                        state.register_node(&machine.hostname, &machine.system_id);
                    }
                }
            }
        });
    }

    /// Joins machines when they are deployed, as their user data would. Makes their nodes unreachable when they are
    /// released.
    pub(crate) fn sync_with_deployments(&self, testbed: &Testbed) {
        let (region, kubernetes) = (testbed.region(), self.clone());
        let mut changes = region.subscribe();
        tokio::spawn(async move {
            while let Ok(change) = changes.recv().await {
                let machine = region.machine(&change.system_id).unwrap();
                let mut state = kubernetes.state();
                if change.to == "Deployed" {
                    state.register_node(&machine.hostname, &change.system_id);
                    let fields = state.new_node_spec.as_object().cloned();
                    for (field, value) in fields.unwrap_or_default() {
                        state.nodes.get_mut(&machine.hostname).unwrap()["spec"][field] = value;
                    }
                } else if change.from == "Deployed" {
                    state.mark_unreachable(&machine.hostname);
                }
            }
        });
    }

    pub(crate) fn write_kubeconfig(&self, path: &Path) {
        let text = format!(
            "apiVersion: v1\nkind: Config\ncurrent-context: lab\npreferences: {{}}\nclusters:\n- cluster:\n    server: {}\n  name: lab\n\
             contexts:\n- context:\n    cluster: lab\n    user: pools\n  name: lab\nusers:\n- name: pools\n  user:\n    token: {TOKEN}\n\
             - name: plugin\n  user:\n    exec:\n      apiVersion: client.authentication.k8s.io/v1\n      command: ./log-in\n",
            self.server.uri()
        );
        std::fs::write(path, text).unwrap();
    }
}

/// A certificate and its key, in PEM.
fn issue_certificate(name: &str, authority: &CertifiedIssuer<'_, KeyPair>) -> (String, String) {
    let key = KeyPair::generate().unwrap();
    let certificate = CertificateParams::new(vec![name.to_owned()]).unwrap();
    let certificate = certificate.signed_by(&key, authority).unwrap();
    (certificate.pem(), key.serialize_pem())
}

impl FakeKubernetes {
    /// Serves the API over TLS with client certificates, as `kubeadm` does, and writes `admin.conf`. Also writes
    /// `program.conf`, in which an exec plugin supplies the certificate.
    pub(crate) async fn write_admin_conf(&self, folder: &Path) {
        install_crypto_provider();
        let mut authority = CertificateParams::new(Vec::new()).unwrap();
        authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let authority = CertifiedIssuer::self_signed(authority, KeyPair::generate().unwrap());
        let authority = authority.unwrap();
        let (own, own_key) = issue_certificate("localhost", &authority);
        let mut roots = RootCertStore::empty();
        roots.add(authority.der().clone()).unwrap();
        let clients = WebPkiClientVerifier::builder(Arc::new(roots));
        let config = ServerConfig::builder()
            .with_client_cert_verifier(clients.build().unwrap())
            .with_single_cert(
                vec![CertificateDer::from_pem_slice(own.as_bytes()).unwrap()],
                PrivateKeyDer::from_pem_slice(own_key.as_bytes()).unwrap(),
            );
        let acceptor = TlsAcceptor::from(Arc::new(config.unwrap()));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let behind = *self.server.address();
        tokio::spawn(async move {
            while let Ok((socket, _)) = listener.accept().await {
                let acceptor = acceptor.clone();
                tokio::spawn(async move {
                    let mut outside = acceptor.accept(socket).await?;
                    let mut inside = TcpStream::connect(behind).await?;
                    tokio::io::copy_bidirectional(&mut outside, &mut inside).await
                });
            }
        });
        let (user, user_key) = issue_certificate("kubernetes-admin", &authority);
        std::fs::write(folder.join("admin.crt"), &user).unwrap();
        let issued = folder.join("issued.json");
        let status = json!({"clientCertificateData": user, "clientKeyData": user_key});
        std::fs::write(&issued, json!({"status": status}).to_string()).unwrap();
        let (authority, user_key) = (STANDARD.encode(authority.pem()), STANDARD.encode(user_key));
        let text = format!(
            "apiVersion: v1\nkind: Config\ncurrent-context: admin\nclusters:\n- name: lab\n  cluster:\n    server: https://localhost:{port}\n    \
             certificate-authority-data: {authority}\ncontexts:\n- name: admin\n  context: {{cluster: lab, user: admin}}\nusers:\n- name: admin\n  \
             user:\n    client-certificate: admin.crt\n    client-key-data: {user_key}\n"
        );
        std::fs::write(folder.join("admin.conf"), &text).unwrap();
        let (rest, _) = text.split_once("client-certificate").unwrap();
        let program = json!({"apiVersion": "client.authentication.k8s.io/v1", "command": "cat", "args": [issued]});
        std::fs::write(
            folder.join("program.conf"),
            format!("{rest}exec: {program}\n"),
        )
        .unwrap();
        self.state().allows_anonymous = true;
    }
}

struct Responder(Arc<Mutex<State>>);

impl Respond for Responder {
    fn respond(&self, request: &Request) -> ResponseTemplate {
        let mut converted = http::Request::new(Bytes::from(request.body.clone()));
        *converted.method_mut() = request.method.clone();
        *converted.uri_mut() = request.url.as_str().parse().unwrap();
        *converted.headers_mut() = request.headers.clone();
        let response = self.0.lock().unwrap().respond(converted);
        ResponseTemplate::new(response.status())
            .set_body_raw(response.into_body(), "application/json")
    }
}
