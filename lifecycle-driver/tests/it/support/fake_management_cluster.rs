//! A fake management cluster: an API server, with the controllers of [`super::fake_controllers`].
//!
//! `tests/fixtures/cluster-api/ORIGIN.md` describes the source of the objects.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;
use jiff::fmt::rfc2822::DateTimePrinter;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::{ApplyOptions, ClusterApiDriver, Driver, ManagementCluster};
use maas_client::UploadOptions;
use serde_json::{Value, json};
use testbed::{SimClock, Testbed};
use wiremock::matchers::any;
use wiremock::{Mock, MockServer, Request, Respond, ResponseTemplate};

use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::guarantees::ClusterChange;
use crate::support::sample_documents::edge_cluster;
use crate::support::simulated_time::{maas_client, testbed_builder, watch_options};

const CREATED: &str = include_str!("../../../../tests/fixtures/cluster-api/created.json");
const CLUSTER_NAME: &str = "/metadata/labels/cluster.x-k8s.io~1cluster-name";
/// The creation timestamp of every object, which is the start of simulated time.
pub(super) const CREATED_AT: &str = "2026-03-02T10:00:00Z";

/// The stored objects by kind and name, and a log of writes.
#[derive(Default)]
pub(crate) struct Objects {
    pub(crate) all: BTreeMap<(String, String), Value>,
    pub(crate) written: Vec<Value>,
    /// The status with which listing drain rules fails: 403, or 404 if the kind does not exist.
    pub(crate) drain_rule_error: Option<u16>,
    pub(crate) is_down: bool,
    /// The version of the MAAS provider, if `clusterctl` has installed it.
    pub(crate) provider_version: Option<&'static str>,
    /// The workload cluster rejects the add-ons that contain this text.
    pub(crate) rejected_addon_text: Option<&'static str>,
    /// Whether the controller of the add-ons is stopped.
    pub(crate) ignores_addons: bool,
    pub(crate) forbidden_kind: Option<&'static str>,
    /// The last server-side apply of each object. Fields that the next apply omits are removed.
    applied: BTreeMap<(String, String), Value>,
    /// System IDs and hostnames of the machines that have not been used yet.
    pub(super) unused_machines: Vec<(String, String)>,
    pub(super) count: usize,
    /// The names of the new Machines that become ready at the next step.
    pub(super) joining: BTreeSet<String>,
    /// The system IDs of the machines that the controllers have removed, in order.
    pub(crate) released: Vec<String>,
    /// If set, the controllers also release those machines in this region, as the provider does.
    pub(super) region: Option<testbed::Region>,
    /// The largest number of Kubernetes minor versions that the control plane's Machines have had at one time.
    pub(crate) most_control_plane_minors: usize,
    /// If set, the controllers take one step whenever the time has advanced. Otherwise they finish at once.
    pub(crate) is_gradual: bool,
    /// Gradual controllers take no step before this time.
    pub(crate) busy_until: Option<Timestamp>,
    last_step: Option<Timestamp>,
    removed: usize,
}

/// `null` removes a field, as in a JSON merge patch.
fn merge_patch(into: &mut Value, from: &Value) {
    match (into, from) {
        (Value::Object(into), Value::Object(from)) => {
            for (name, value) in from {
                match into.get_mut(name) {
                    _ if value.is_null() => drop(into.remove(name)),
                    Some(existing) => merge_patch(existing, value),
                    None => drop(into.insert(name.clone(), value.clone())),
                }
            }
        }
        (into, from) => *into = from.clone(),
    }
}

/// Removes the fields that the earlier apply set and the current apply omits.
fn prune_omitted_fields(existing: &mut Value, earlier: &Value, now: &Value) {
    let (Some(existing), Some(earlier)) = (existing.as_object_mut(), earlier.as_object()) else {
        return;
    };
    for (name, earlier) in earlier {
        match (existing.get_mut(name), now.get(name)) {
            (Some(_), None) => drop(existing.remove(name)),
            (Some(existing), Some(now)) => prune_omitted_fields(existing, earlier, now),
            (None, _) => {}
        }
    }
}

pub(super) fn string_at<'v>(value: &'v Value, pointer: &str) -> &'v str {
    let found = value.pointer(pointer).and_then(Value::as_str);
    found.unwrap_or_default()
}

pub(super) fn object_key(object: &Value) -> (String, String) {
    let (kind, name) = (
        string_at(object, "/kind"),
        string_at(object, "/metadata/name"),
    );
    (kind.to_owned(), name.to_owned())
}

/// The recorded objects of a running cluster.
pub(super) fn recorded_objects() -> Vec<Value> {
    let created: Value = serde_json::from_str(CREATED).unwrap();
    created["objects"].as_array().unwrap().clone()
}

/// Sets `replicas` of an autoscaled MachineDeployment, as Cluster API's webhook does.
fn default_replicas(deployment: &mut Value, earlier: Option<&Value>) {
    let bound = |end: &str| {
        let name = format!("cluster.x-k8s.io/cluster-api-autoscaler-node-group-{end}-size");
        deployment["metadata"]["annotations"]
            .get(name)?
            .as_str()?
            .parse::<u64>()
            .ok()
    };
    if let Some((min, max)) = bound("min").zip(bound("max"))
        && deployment["spec"]["replicas"].is_null()
    {
        let earlier = earlier.and_then(|earlier| earlier["spec"]["replicas"].as_u64());
        deployment["spec"]["replicas"] = earlier.unwrap_or(min).clamp(min, max).into();
    }
}

impl Objects {
    /// The object after a server-side apply if `is_applied`, or otherwise after a merge patch. Stores nothing.
    fn patched(&self, key: &(String, String), change: &Value, is_applied: bool) -> Value {
        let mut object = self.all.get(key).cloned().unwrap_or_else(|| {
            // A new object is immediately reconciled.
            let recorded = recorded_objects();
            let similar = recorded.iter().find(|it| it["kind"] == *key.0);
            let status = similar.map_or(Value::Null, |it| it["status"].clone());
            // A recreated object gets a new UID.
            let uid = format!("uid-{}-of-{}-{}", self.removed, key.0, key.1);
            json!({
                "status": status,
                "metadata": {"uid": uid, "generation": 1, "creationTimestamp": CREATED_AT},
            })
        });
        if is_applied {
            if let Some(earlier) = self.applied.get(key) {
                prune_omitted_fields(&mut object, earlier, change);
            }
            object["metadata"]["managedFields"] = json!([{"manager": "palette-maas"}]);
        }
        merge_patch(&mut object, change);
        if let Some(Value::Object(texts)) = object.as_object_mut().unwrap().remove("stringData") {
            let encoded = texts
                .into_iter()
                .map(|(key, text)| (key, STANDARD.encode(text.as_str().unwrap())));
            object["data"] = encoded.collect();
        }
        default_replicas(&mut object, self.all.get(key));
        object
    }

    pub(crate) fn put(&mut self, key: (String, String), change: &Value, is_applied: bool) -> Value {
        let object = self.patched(&key, change, is_applied);
        if is_applied {
            self.applied.insert(key.clone(), change.clone());
        }
        self.all.insert(key, object.clone());
        self.run_controllers();
        object
    }

    fn remove(&mut self, key: &(String, String)) {
        self.removed += 1;
        let removed = self.all.remove(key);
        self.applied.remove(key);
        if removed.is_some() && key.0 == "Cluster" {
            self.all
                .retain(|_, it| string_at(it, CLUSTER_NAME) != key.1);
        }
        self.run_controllers();
    }

    /// The UIDs of all Machine objects.
    pub(crate) fn machines(&self) -> BTreeSet<String> {
        let machines = self.all.iter().filter(|((kind, _), _)| kind == "Machine");
        machines
            .map(|(_, it)| string_at(it, "/metadata/uid").to_owned())
            .collect()
    }
}

/// Serves the objects, with the simulated time in the `Date` header.
struct Responder(Arc<Mutex<Objects>>, SimClock);

/// The supported kinds. Paths use the lowercase plural, such as `maasmachinetemplates`.
const KINDS: [&str; 15] = [
    "Cluster",
    "ClusterResourceSet",
    "ClusterResourceSetBinding",
    "ConfigMap",
    "KubeadmConfigTemplate",
    "KubeadmControlPlane",
    "MaasCluster",
    "MaasMachine",
    "MaasMachineTemplate",
    "Machine",
    "MachineDeployment",
    "MachineDrainRule",
    "MachineHealthCheck",
    "MachineSet",
    "Secret",
];

fn ok_response(body: &Value) -> ResponseTemplate {
    ResponseTemplate::new(200).set_body_json(body)
}

fn error_response(code: u16) -> ResponseTemplate {
    let status = json!({"kind": "Status", "status": "Failure", "message": "refused", "code": code});
    ResponseTemplate::new(code).set_body_json(status)
}

fn not_found() -> ResponseTemplate {
    error_response(404)
}

impl Respond for Responder {
    fn respond(&self, request: &Request) -> ResponseTemplate {
        let now = DateTimePrinter::new().timestamp_to_rfc9110_string(&self.1.now());
        self.handle_request(request)
            .insert_header("date", now.unwrap())
    }
}

impl Responder {
    fn handle_request(&self, request: &Request) -> ResponseTemplate {
        let mut objects = self.0.lock().unwrap();
        if objects.is_down {
            return ResponseTemplate::new(503);
        }
        let now = self.1.now();
        if objects.is_gradual
            && objects.busy_until <= Some(now)
            && objects.last_step.replace(now) != Some(now)
        {
            objects.step_controllers();
        }

        let path: Vec<&str> = request.url.path().trim_matches('/').split('/').collect();
        if let ["apis", _, _, "maasmachines"] = *path {
            let items = objects
                .all
                .iter()
                .filter(|((kind, _), _)| kind == "MaasMachine");
            return ok_response(
                &json!({"items": Vec::from_iter(items.map(|(_, it)| it)), "metadata": {}}),
            );
        }
        if let (["apis", _, _, "providers"], Some(version)) = (&*path, objects.provider_version) {
            let provider = json!({"metadata": {"name": "infrastructure-maas"}, "version": version});
            return ok_response(&json!({"items": [provider], "metadata": {}}));
        }
        let Some(at) = path.iter().position(|part| *part == "namespaces") else {
            let kinds = KINDS.map(|kind| json!({"name": format!("{}s", kind.to_lowercase())}));
            return ok_response(&json!({"resources": kinds, "items": [], "metadata": {}}));
        };
        let [plural, name @ ..] = &path[at + 2..] else {
            return ok_response(&json!({"metadata": {"name": path[at + 1]}}));
        };
        let kind = KINDS
            .iter()
            .find(|kind| format!("{}s", kind.to_lowercase()) == *plural);
        let Some(kind) = kind else {
            return not_found();
        };
        if let Some(code) = objects
            .drain_rule_error
            .filter(|_| *kind == "MachineDrainRule")
        {
            return error_response(code);
        }
        if objects.forbidden_kind == Some(kind) {
            return error_response(403);
        }
        let query: BTreeMap<_, _> = request.url.query_pairs().into_owned().collect();
        let Some(name) = name.first() else {
            let selector = query.get("labelSelector").and_then(|it| it.split_once('='));
            let items = objects.all.iter().filter(|((it, _), object)| {
                it == kind
                    && selector
                        .is_none_or(|(label, value)| object["metadata"]["labels"][label] == value)
            });
            let items: Vec<&Value> = items.map(|(_, object)| object).collect();
            return ok_response(&json!({"items": items, "metadata": {}}));
        };
        let key = ((*kind).to_owned(), (*name).to_owned());
        let existing = objects.all.get(&key).cloned();
        if request.method.as_str() == "GET" {
            return existing.map_or_else(not_found, |object| ok_response(&object));
        }
        let change: Value = request.body_json().unwrap();
        let is_dry_run = query.contains_key("dryRun");
        if !is_dry_run {
            objects.written.push(change.clone());
        }
        if request.method.as_str() == "DELETE" {
            objects.remove(&key);
            return existing.map_or_else(not_found, |object| ok_response(&object));
        }
        let kind_of_patch = request.headers.get("content-type").unwrap();
        let is_applied = kind_of_patch.to_str().unwrap().contains("apply-patch");
        if existing.is_none() && !is_applied {
            return not_found();
        }
        ok_response(&if is_dry_run {
            objects.patched(&key, &change, is_applied)
        } else {
            objects.put(key, &change, is_applied)
        })
    }
}

/// A fake management cluster, and a driver for it.
pub(crate) struct FakeManagementCluster {
    pub(crate) objects: Arc<Mutex<Objects>>,
    pub(crate) driver: ClusterApiDriver,
    server: MockServer,
    pub(crate) testbed: Testbed,
}

fn driver_for_server(server: &MockServer, client: maas_client::Client) -> ClusterApiDriver {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("management.kubeconfig");
    let kubeconfig = json!({
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "admin"}}],
        "clusters": [{"name": "lab", "cluster": {"server": server.uri()}}],
        "users": [{"name": "admin", "user": {"token": "a-token"}}],
    });
    std::fs::write(&file, kubeconfig.to_string()).unwrap();
    let place = ManagementCluster::new().kubeconfig(&file).namespace("lab");
    Driver::cluster_api(place, client)
        .unwrap()
        .watch(watch_options())
}

async fn upload_image(client: &maas_client::Client, image_name: &str) {
    let image = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(image.path(), "an image").unwrap();
    let path = image.path().to_str().unwrap();
    let (images, options) = (client.boot_resources(), UploadOptions::new());
    let uploaded = images.upload(image_name, "amd64/generic", path, &options);
    uploaded.await.unwrap();
}

impl FakeManagementCluster {
    /// Switches to a running clock. An operation with a background timer would advance a paused clock forever.
    pub(crate) fn with_running_clock(mut self) -> Self {
        let clock = self.testbed.clock();
        clock.set_speed(600.0).unwrap();
        clock.resume();
        let client =
            crate::support::running_clock::maas_client(&self.testbed, self.testbed.maas_api_key());
        self.driver = driver_for_server(&self.server, client);
        self
    }

    pub(crate) fn driver_with(&self, maas: maas_client::Client) -> ClusterApiDriver {
        driver_for_server(&self.server, maas)
    }

    /// Makes the controllers replace one machine after another, while a driver sleeps.
    pub(crate) fn with_gradual_controllers(self) -> Self {
        self.objects.lock().unwrap().is_gradual = true;
        self
    }

    pub(crate) fn to_change(&self, document: ClusterDocument) -> ClusterChange<'_> {
        self.objects.lock().unwrap().region = Some(self.testbed.region());
        ClusterChange {
            driver: AnyDriver::ClusterApi(Box::new(self.driver.clone())),
            testbed: &self.testbed,
            document,
            count_writes: Box::new(|| self.objects.lock().unwrap().written.len()),
            releases: Box::new(|| std::mem::take(&mut self.objects.lock().unwrap().released)),
        }
    }

    pub(crate) async fn upload_image(&self, name: &str) {
        upload_image(&self.maas(), name).await;
    }

    pub(crate) fn maas(&self) -> maas_client::Client {
        maas_client(&self.testbed)
    }

    /// Starts without clusters, and uploads this image to MAAS.
    pub(crate) async fn start(image_name: &str) -> Self {
        Self::start_with(testbed_builder(), image_name).await
    }

    async fn start_with(region: testbed::TestbedBuilder, image_name: &str) -> Self {
        let testbed = region.start().await.unwrap();
        let client = maas_client(&testbed);
        upload_image(&client, image_name).await;

        let machines = testbed.region().machines().into_iter();
        let unused_machines = machines.filter(|machine| machine.status == "Ready");
        let objects = Objects {
            unused_machines: unused_machines
                .map(|it| (it.system_id, it.hostname))
                .collect(),
            ..Objects::default()
        };
        let objects = Arc::new(Mutex::new(objects));
        let server = MockServer::start().await;
        let responder = Responder(Arc::clone(&objects), testbed.clock());
        Mock::given(any())
            .respond_with(responder)
            .mount(&server)
            .await;
        Self {
            objects,
            driver: driver_for_server(&server, client),
            server,
            testbed,
        }
    }

    /// Starts with a running cluster that matches the document.
    pub(crate) async fn start_with_cluster(document: &ClusterDocument) -> Self {
        Self::start(document.image.as_deref().unwrap())
            .await
            .with_cluster(document)
            .await
    }

    pub(crate) async fn start_in_region(document: &ClusterDocument, machines: usize) -> Self {
        Self::start_with(
            testbed_builder().machines(machines),
            document.image.as_deref().unwrap(),
        )
        .await
        .with_cluster(document)
        .await
    }

    async fn with_cluster(self, document: &ClusterDocument) -> Self {
        self.driver
            .apply(document, &ApplyOptions::new())
            .await
            .unwrap();
        self.objects.lock().unwrap().written.clear();
        self
    }
}

/// A running cluster with one worker: its management cluster, its workload cluster and the worker's hostname.
pub(crate) async fn start_cluster_with_one_worker()
-> (FakeManagementCluster, FakeKubernetes, String) {
    let (management, kubernetes, hostname) = start_one_worker_cluster_with_paused_clock().await;
    (management.with_running_clock(), kubernetes, hostname)
}

pub(crate) async fn start_one_worker_cluster_with_paused_clock()
-> (FakeManagementCluster, FakeKubernetes, String) {
    let mut wanted = edge_cluster();
    wanted.workers[0].size = 1;
    let management = FakeManagementCluster::start_with_cluster(&wanted).await;
    let kubernetes = FakeKubernetes::start().await;
    let region = management.testbed.region();
    let nodes = management.driver.status("edge").await.unwrap().nodes;
    let folder = tempfile::tempdir().unwrap();
    let kubeconfig = folder.path().join("kubeconfig");
    kubernetes.write_kubeconfig(&kubeconfig);
    let kubeconfig = STANDARD.encode(std::fs::read(&kubeconfig).unwrap());
    let secret = json!({"kind": "Secret", "metadata": {"name": "edge-kubeconfig"}, "data": {"value": kubeconfig}});
    let key = ("Secret".to_owned(), "edge-kubeconfig".to_owned());
    management.objects.lock().unwrap().all.insert(key, secret);
    for node in &nodes {
        let system_id = region.machine_named(&node.name).unwrap().system_id;
        region.allocate(&system_id, "admin", "").unwrap();
        region.deploy(&system_id, "").unwrap();
        kubernetes.state().register_node(&node.name, &system_id);
    }
    let hour = std::time::Duration::from_secs(3600);
    management.testbed.clock().advance(hour).await;
    kubernetes.sync_with_power_state(&management.testbed);
    let worker = nodes.iter().find(|node| node.pool != "control-plane");
    let hostname = worker.unwrap().name.clone();
    (management, kubernetes, hostname)
}
