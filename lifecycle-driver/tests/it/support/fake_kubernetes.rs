//! A fake Kubernetes cluster with nodes, one deployment `shop/web`, its disruption budget, and evictions.
//!
//! Responses follow the API reference (`Node`, `Pod`, `Eviction`, `Status`, `SelfSubjectAccessReview`), and work with
//! `kubectl`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair};
use sdk_transport::install_crypto_provider;
use serde_json::{Value, json};
use testbed::Testbed;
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

#[derive(Default)]
pub(crate) struct State {
    pub(crate) nodes: BTreeMap<String, Value>,
    pub(crate) pods: BTreeMap<String, Value>,
    /// The `minAvailable` of the disruption budget of `shop/web`.
    pub(crate) min_available: usize,
    /// Nodes whose kubelet hangs until their machine reboots.
    pub(crate) hung: BTreeSet<String>,
    /// The Event objects that clients have created.
    pub(crate) events: Vec<Value>,
    /// Permissions that the user lacks, such as `delete nodes`.
    pub(crate) forbidden: BTreeSet<String>,
    pub(crate) is_expired: bool,
    pub(crate) is_down: bool,
    /// The permissions that requests have used, such as `list storage.k8s.io/volumeattachments`.
    pub(crate) used_permissions: BTreeSet<String>,
    /// Whether requests without a token are accepted.
    pub(crate) allows_anonymous: bool,
    /// Number of evicted pods. `deleted` counts deleted pods, and `lost` lists the pods that went down with their
    /// machine.
    pub(crate) evicted: usize,
    pub(crate) deleted: usize,
    pub(crate) lost: Vec<String>,
    /// The pods that were evicted, as `namespace/name`.
    pub(crate) evicted_pods: Vec<String>,
    /// A pod with two disruption budgets.
    pub(crate) pod_with_two_budgets: Option<String>,
    /// Additional labels of namespaces, by name.
    pub(crate) namespaces: BTreeMap<String, Value>,
    /// PersistentVolume objects. `attachments` holds their VolumeAttachments.
    pub(crate) volumes: Vec<Value>,
    pub(crate) attachments: Vec<Value>,
    count: usize,
}

#[derive(Clone)]
pub(crate) struct FakeKubernetes {
    state: Arc<Mutex<State>>,
    server: Arc<MockServer>,
}

impl FakeKubernetes {
    pub(crate) async fn start() -> Self {
        let state = Arc::new(Mutex::new(State::default()));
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
                for machine in region.machines() {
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
                    let is_hung = state.hung.contains(&machine.hostname) && !has_started;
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

fn new_object(kind: &str, namespace: &str, name: &str, number: usize) -> Value {
    let mut object = json!({
        "apiVersion": "v1", "kind": kind,
        "metadata": {"name": name, "uid": format!("00000000-0000-0000-0000-{number:012}"), "labels": {}, "annotations": {}},
        "spec": {}, "status": {},
    });
    if !namespace.is_empty() {
        object["metadata"]["namespace"] = namespace.into();
    }
    object
}

fn is_ready(node: &Value) -> bool {
    node["status"]["conditions"][0]["status"] == "True"
}

impl State {
    fn next_serial(&mut self) -> usize {
        self.count += 1;
        self.count
    }

    /// Registers a kubelet. An existing node keeps its metadata and spec.
    pub(crate) fn register_node(&mut self, name: &str, system_id: &str) {
        let number = self.next_serial();
        let node = self.nodes.entry(name.to_owned()).or_insert_with(|| {
            let mut node = new_object("Node", "", name, number);
            node["spec"]["providerID"] = format!("maas:///default/{system_id}").into();
            node
        });
        node["status"] = json!({
            "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady", "message": "kubelet is posting ready status"}],
            "addresses": [{"type": "Hostname", "address": name}],
            "nodeInfo": {"bootID": format!("boot-{number}")},
        });
        let agent = json!([{"apiVersion": "apps/v1", "kind": "DaemonSet", "name": "agent", "uid": "agent", "controller": true}]);
        self.add_pod("kube-system", &format!("agent-{name}"), &agent, Some(name));
        let node = json!([{"apiVersion": "v1", "kind": "Node", "name": name, "uid": name, "controller": true}]);
        let proxy = self.add_pod("kube-system", &format!("proxy-{name}"), &node, Some(name));
        proxy["metadata"]["annotations"]["kubernetes.io/config.mirror"] = "hash".into();
        self.schedule_pods();
    }

    pub(crate) fn mark_unreachable(&mut self, name: &str) {
        let Some(node) = self.nodes.get_mut(name) else {
            return;
        };
        node["status"]["conditions"] = json!([
            {"type": "Ready", "status": "Unknown", "reason": "NodeStatusUnknown", "message": "Kubelet stopped posting node status."}
        ]);
        let lost = self
            .pods
            .values()
            .filter(|pod| pod["spec"]["nodeName"] == name);
        let lost = lost.filter(|pod| pod["metadata"]["namespace"] == "shop");
        let lost = lost.map(|pod| format!("{} on {name}", pod["metadata"]["name"]));
        self.lost.extend(lost.collect::<Vec<_>>());
    }

    fn add_pod(
        &mut self,
        namespace: &str,
        name: &str,
        owner: &Value,
        on: Option<&str>,
    ) -> &mut Value {
        let number = self.next_serial();
        let mut pod = new_object("Pod", namespace, name, number);
        pod["metadata"]["ownerReferences"] = owner.clone();
        pod["spec"]["containers"] = json!([{"name": "main", "image": "main"}]);
        pod["status"]["phase"] = "Pending".into();
        if let Some(node) = on {
            pod["spec"]["nodeName"] = node.into();
            pod["status"]["phase"] = "Running".into();
        }
        let key = format!("{namespace}/{name}");
        self.pods.insert(key.clone(), pod);
        self.pods.get_mut(&key).unwrap()
    }

    /// Adds a `kube-system` pod to a node, with an optional Cluster API drain label. Returns `namespace/name`.
    pub(crate) fn add_system_pod(&mut self, name: &str, node: &str, drain: Option<&str>) -> String {
        let name = format!("{name}-{}", self.next_serial());
        let owner = json!([{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "system", "uid": "system", "controller": true}]);
        let pod = self.add_pod("kube-system", &name, &owner, Some(node));
        if let Some(drain) = drain {
            pod["metadata"]["labels"]["cluster.x-k8s.io/drain"] = drain.into();
        }
        format!("kube-system/{name}")
    }

    /// Adds a pod to `shop/web`.
    pub(crate) fn add_web_pod(&mut self) {
        let name = format!("web-{}", self.next_serial());
        let owner = json!([{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "web", "controller": true}]);
        self.add_pod("shop", &name, &owner, None);
        self.schedule_pods();
    }

    /// Attaches a CSI volume to a node, for a claim in `kube-system`.
    pub(crate) fn attach_volume(&mut self, claim: &str, node: &str) {
        let mut volume = new_object("PersistentVolume", "", &format!("pv-{claim}"), 0);
        volume["spec"] = json!({
            "csi": {"driver": "disks", "volumeHandle": claim},
            "claimRef": {"kind": "PersistentVolumeClaim", "namespace": "kube-system", "name": claim},
        });
        let mut attachment = new_object("VolumeAttachment", "", &format!("csi-{claim}"), 0);
        let source = json!({"persistentVolumeName": volume["metadata"]["name"]});
        attachment["spec"] = json!({"attacher": "disks", "nodeName": node, "source": source});
        attachment["status"] = json!({"attached": true});
        self.volumes.push(volume);
        self.attachments.push(attachment);
        let status = &mut self.nodes.get_mut(node).unwrap()["status"];
        if status["volumesAttached"].is_null() {
            status["volumesAttached"] = json!([]);
        }
        let attached = status["volumesAttached"].as_array_mut().unwrap();
        attached
            .push(json!({"name": format!("kubernetes.io/csi/disks^{claim}"), "devicePath": ""}));
    }

    fn schedule_pods(&mut self) {
        let takes = |node: &&Value| is_ready(node) && node["spec"]["unschedulable"] != true;
        let nodes = self.nodes.values().filter(takes);
        let nodes: Vec<Value> = nodes.map(|node| node["metadata"]["name"].clone()).collect();
        let waiting = self
            .pods
            .iter()
            .filter(|(_, pod)| pod["status"]["phase"] == "Pending");
        let waiting: Vec<String> = waiting.map(|(key, _)| key.clone()).collect();
        for key in waiting {
            let load = |node: &&Value| {
                let on_it = self
                    .pods
                    .values()
                    .filter(|pod| pod["spec"]["nodeName"] == **node);
                on_it.count()
            };
            let Some(node) = nodes.iter().min_by_key(load).cloned() else {
                return;
            };
            let pod = self.pods.get_mut(&key).unwrap();
            pod["spec"]["nodeName"] = node;
            pod["status"]["phase"] = "Running".into();
        }
    }

    /// Number of `shop/web` pods on ready nodes.
    pub(crate) fn count_running_web_pods(&self) -> usize {
        let runs = |pod: &&Value| {
            let node = pod["spec"]["nodeName"]
                .as_str()
                .and_then(|it| self.nodes.get(it));
            pod["metadata"]["namespace"] == "shop" && node.is_some_and(is_ready)
        };
        self.pods.values().filter(runs).count()
    }

    fn evict_pod(&mut self, key: &str) -> ResponseTemplate {
        if !self.pods.contains_key(key) {
            return status_response(404, "NotFound", "pods not found");
        }
        if key.starts_with("shop/") && self.count_running_web_pods() <= self.min_available {
            let (min_available, serving) = (self.min_available, self.count_running_web_pods());
            let message = format!(
                "The disruption budget web needs {min_available} healthy pods and has {serving} currently"
            );
            return json_response(
                429,
                &json!({
                    "kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "reason": "TooManyRequests", "code": 429,
                    "message": "Cannot evict pod as it would violate the pod's disruption budget.",
                    "details": {"causes": [{"reason": "DisruptionBudget", "message": message}]},
                }),
            );
        }
        // The response matches `pkg/registry/core/pod/storage/eviction.go` in Kubernetes.
        if self.pod_with_two_budgets.as_deref() == Some(key) {
            let message = "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.";
            let refusal = json!({"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "message": message, "code": 500});
            return json_response(201, &refusal);
        }
        self.evicted += 1;
        self.evicted_pods.push(key.to_owned());
        self.terminate_pod(key);
        json_response(
            201,
            &json!({"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "code": 201}),
        )
    }

    /// Removes a pod, and starts a replacement as its controller would.
    fn terminate_pod(&mut self, key: &str) {
        let pod = self.pods.remove(key);
        // The operator pod tolerates every taint, so it returns to the same node.
        if key.starts_with("kube-system/operator-")
            && let Some(node) = pod.as_ref().and_then(|it| it["spec"]["nodeName"].as_str())
        {
            self.add_system_pod("operator", node, None);
        }
        if key.starts_with("shop/") {
            self.add_web_pod();
        }
    }

    fn handle_request(&mut self, request: &Request) -> ResponseTemplate {
        if self.is_down {
            return ResponseTemplate::new(503);
        }
        let token = request.headers.get("authorization");
        let allows_anonymous = self.allows_anonymous && token.is_none();
        if self.is_expired
            || !allows_anonymous && token.is_none_or(|it| it != &format!("Bearer {TOKEN}"))
        {
            return status_response(401, "Unauthorized", "Unauthorized");
        }
        let body: Value = serde_json::from_slice(&request.body).unwrap_or_default();
        let path: Vec<&str> = request.url.path().trim_matches('/').split('/').collect();
        let node_filter = request
            .url
            .query_pairs()
            .find(|(name, _)| name == "fieldSelector");
        let node_filter =
            node_filter.and_then(|(_, it)| Some(it.strip_prefix("spec.nodeName=")?.to_owned()));
        let uid = &body["preconditions"]["uid"];
        self.used_permissions
            .extend(required_permission(request.method.as_str(), &path));
        let kind = path.last().copied().unwrap_or_default();
        if request.method.as_str() == "GET" && self.forbidden.contains(&format!("list {kind}")) {
            return status_response(403, "Forbidden", &format!("{kind} is forbidden"));
        }
        match (request.method.as_str(), &*path) {
            ("GET", ["api", "v1", "namespaces"]) => {
                let pods = self.pods.values();
                let names = pods.filter_map(|pod| pod["metadata"]["namespace"].as_str());
                let names: BTreeSet<&str> = names.collect();
                let namespaces = names.into_iter().map(|name| {
                    let mut namespace = new_object("Namespace", "", name, 0);
                    let labels = self.namespaces.get(name).cloned();
                    namespace["metadata"]["labels"] = labels.unwrap_or_else(|| json!({}));
                    namespace["metadata"]["labels"]["kubernetes.io/metadata.name"] = name.into();
                    namespace
                });
                list_response("NamespaceList", namespaces.collect::<Vec<_>>().iter())
            }
            ("GET", ["api", "v1", "persistentvolumes"]) => {
                list_response("PersistentVolumeList", self.volumes.iter())
            }
            ("GET", ["apis", "storage.k8s.io", "v1", "volumeattachments"]) => {
                list_response("VolumeAttachmentList", self.attachments.iter())
            }
            ("GET", ["api", "v1", "nodes"]) => list_response("NodeList", self.nodes.values()),
            ("GET", ["api", "v1", "nodes", name]) => object_response(self.nodes.get(*name)),
            ("PATCH", ["api", "v1", "nodes", name]) => {
                let node = self.nodes.get_mut(*name);
                let node = node.map(|node| {
                    merge_patch(node, &body);
                    &*node
                });
                let response = object_response(node);
                self.schedule_pods();
                response
            }
            ("DELETE", ["api", "v1", "nodes", name]) => {
                let node = self.nodes.get(*name);
                if node.is_some_and(|node| node["metadata"]["uid"] != *uid) {
                    return status_response(
                        409,
                        "Conflict",
                        "the UID in the precondition does not match",
                    );
                }
                let response = object_response(node);
                self.nodes.remove(*name);
                self.pods.retain(|_, pod| pod["spec"]["nodeName"] != *name);
                response
            }
            ("GET", ["api", "v1", "pods"]) => {
                let is_on =
                    |pod: &&Value| node_filter.iter().all(|it| pod["spec"]["nodeName"] == **it);
                list_response("PodList", self.pods.values().filter(is_on))
            }
            ("GET", ["api", "v1", "namespaces", namespace, "pods", name]) => {
                object_response(self.pods.get(&format!("{namespace}/{name}")))
            }
            ("DELETE", ["api", "v1", "namespaces", namespace, "pods", name]) => {
                let key = format!("{namespace}/{name}");
                let response = object_response(self.pods.get(&key));
                self.deleted += 1;
                self.terminate_pod(&key);
                response
            }
            ("POST", ["api", "v1", "namespaces", "default", "events"]) => {
                self.events.push(body.clone());
                json_response(201, &body)
            }
            (
                "POST",
                [
                    "api",
                    "v1",
                    "namespaces",
                    namespace,
                    "pods",
                    name,
                    "eviction",
                ],
            ) => self.evict_pod(&format!("{namespace}/{name}")),
            (
                "POST",
                [
                    "apis",
                    "authorization.k8s.io",
                    "v1",
                    "selfsubjectaccessreviews",
                ],
            ) => {
                let requested = &body["spec"]["resourceAttributes"];
                let text = |name: &str| requested[name].as_str().unwrap_or_default();
                let requested = format!(
                    "{} {}/{}",
                    text("verb"),
                    text("resource"),
                    text("subresource")
                );
                let group = match text("resource") {
                    "volumeattachments" => "storage.k8s.io",
                    "poddisruptionbudgets" => "policy",
                    _ => "",
                };
                let is_allowed = !self.forbidden.contains(requested.trim_end_matches('/'))
                    && text("group") == group;
                let mut review = body;
                review["status"] = json!({"allowed": is_allowed});
                json_response(201, &review)
            }
            (
                "GET",
                [
                    "apis",
                    "apps",
                    "v1",
                    "namespaces",
                    namespace,
                    "daemonsets",
                    name,
                ],
            ) => {
                let mut set = new_object("DaemonSet", namespace, name, 0);
                set["apiVersion"] = "apps/v1".into();
                json_response(200, &set)
            }
            ("GET", ["apis", "policy", "v1", "poddisruptionbudgets"]) => {
                let mut budget = new_object("PodDisruptionBudget", "shop", "web", 0);
                let (min_available, serving) = (self.min_available, self.count_running_web_pods());
                budget["status"] = json!({
                    "disruptionsAllowed": serving.saturating_sub(min_available), "expectedPods": serving, "desiredHealthy": min_available,
                });
                list_response("PodDisruptionBudgetList", std::iter::once(&budget))
            }
            ("GET", path) => discovery_response(path),
            _ => status_response(405, "MethodNotAllowed", "the stand-in has no such call"),
        }
    }
}

/// The RBAC permission that a request needs.
fn required_permission(method: &str, path: &[&str]) -> Option<String> {
    let (group, path) = match path {
        ["api", "v1", path @ ..] => ("", path),
        ["apis", group, "v1", path @ ..] => (*group, path),
        _ => return None,
    };
    let path = match path {
        ["namespaces", _, path @ ..] if !path.is_empty() => path,
        path => path,
    };
    let verb = match (method, path) {
        ("GET", [_]) => "list",
        ("GET", _) => "get",
        ("POST", _) => "create",
        ("PATCH", _) => "patch",
        _ => "delete",
    };
    let part = path.get(2).map(|part| format!("/{part}"));
    let (kind, part) = (path.first()?, part.unwrap_or_default());
    Some(format!("{verb} {group}/{kind}{part}"))
}

/// The discovery endpoints, which `kubectl` queries first.
fn discovery_response(path: &[&str]) -> ResponseTemplate {
    let group = |name: &str| {
        let version = json!({"groupVersion": format!("{name}/v1"), "version": "v1"});
        json!({"name": name, "versions": [version], "preferredVersion": version})
    };
    let resource = |name: &str, kind: &str, is_namespaced: bool| {
        let verbs = ["create", "delete", "get", "list", "patch"];
        json!({"name": name, "singularName": "", "namespaced": is_namespaced, "kind": kind, "verbs": verbs})
    };
    let mut eviction = resource("pods/eviction", "Eviction", true);
    eviction["group"] = "policy".into();
    eviction["version"] = "v1".into();
    let resources = |version: &str, resources: Value| json!({"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": version, "resources": resources});
    let found = match path {
        ["version"] => json!({"major": "1", "minor": "32", "gitVersion": "v1.32.4"}),
        ["api"] => json!({"kind": "APIVersions", "versions": ["v1"]}),
        ["apis"] => {
            json!({"kind": "APIGroupList", "apiVersion": "v1", "groups": [group("policy"), group("apps")]})
        }
        ["api", "v1"] => {
            let (nodes, pods) = (
                resource("nodes", "Node", false),
                resource("pods", "Pod", true),
            );
            resources("v1", json!([nodes, pods, eviction]))
        }
        ["apis", "apps", "v1"] => resources(
            "apps/v1",
            json!([resource("daemonsets", "DaemonSet", true)]),
        ),
        ["apis", "policy", "v1"] => resources("policy/v1", json!([])),
        _ => {
            return status_response(
                404,
                "NotFound",
                "the server could not find the requested resource",
            );
        }
    };
    json_response(200, &found)
}

/// Applies a JSON merge patch (RFC 7386).
fn merge_patch(object: &mut Value, change: &Value) {
    let Value::Object(fields) = change else {
        *object = change.clone();
        return;
    };
    for (name, value) in fields {
        if value.is_null() {
            object.as_object_mut().unwrap().remove(name);
        } else {
            merge_patch(&mut object[name], value);
        }
    }
}

fn json_response(number: u16, body: &Value) -> ResponseTemplate {
    ResponseTemplate::new(number).set_body_json(body)
}

fn object_response(object: Option<&Value>) -> ResponseTemplate {
    object.map_or_else(
        || status_response(404, "NotFound", "not found"),
        |object| json_response(200, object),
    )
}

fn list_response<'a>(kind: &str, items: impl Iterator<Item = &'a Value>) -> ResponseTemplate {
    let items: Vec<&Value> = items.collect();
    json_response(
        200,
        &json!({"kind": kind, "apiVersion": "v1", "metadata": {"resourceVersion": "1"}, "items": items}),
    )
}

fn status_response(number: u16, reason: &str, message: &str) -> ResponseTemplate {
    let body = json!({
        "kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "reason": reason, "message": message, "code": number,
    });
    json_response(number, &body)
}

struct Responder(Arc<Mutex<State>>);

impl Respond for Responder {
    fn respond(&self, request: &Request) -> ResponseTemplate {
        self.0.lock().unwrap().handle_request(request)
    }
}
