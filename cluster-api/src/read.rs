//! Manifests read back into a document.

use std::collections::BTreeMap;

use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{ClusterDocument, is_synchronised};
use lifecycle_core::{Code, Finding, Pct};
use serde_json::{Map, Value, json};

use crate::adopted::{InUse, role};
use crate::cluster::DESCRIPTION;
use crate::differences::{foreign, unheld};
use crate::kubeadm::{DEFAULT_USER, NODE_LABELS, NODE_MASK, OWN_TAINT};
use crate::names::{POOL_LABEL, TAGS_ANNOTATION};
use crate::objects::{all, called, find, kind_of, name_of, outdated, text, variables};
use crate::pools::{MAX_SIZE, MIN_SIZE};
use crate::{Options, Refused, addons, described, passed_on, v1beta1};

/// A cluster as its manifests describe it.
#[derive(Clone, Debug, PartialEq)]
pub struct Described {
    /// The document, carried out by Cluster API.
    pub document: ClusterDocument,
    /// What the manifests say and a document has no place for.
    pub warnings: Vec<Finding>,
}

/// Reads manifests, written by [`manifests`](crate::manifests()) or by people, or sent by an API server.
///
/// # Errors
/// Everything at once that is missing: the Cluster and the objects that it refers to; variables of a template without a value; kinds in an older
/// version than `v1beta1`; a cluster that is made from a ClusterClass.
pub fn document(objects: &[Value]) -> Result<Described, Refused> {
    let objects: Vec<Value> = all(objects).into_iter().map(v1beta1::current).collect();
    let objects: Vec<&Value> = objects.iter().collect();
    let mut findings = outdated(&objects);
    findings.extend(variables(&objects));
    if !findings.is_empty() {
        return Err(Refused { findings });
    }
    let read = Read::of(&objects)?;
    let fields = read.fields();
    let document = ClusterDocument::read(&Node::from_json(&fields)).map_err(|located| Refused {
        findings: located.into_iter().map(|located| located.item).collect(),
    })?;
    let warnings = read.warnings(&document);
    Ok(Described { document, warnings })
}

/// The objects by what they are for.
struct Read<'v> {
    objects: &'v [&'v Value],
    cluster: &'v Value,
    infrastructure: &'v Value,
    control_plane: &'v Value,
    machines: &'v Value,
    pools: Vec<Pool<'v>>,
}

/// The MachineDeployments of one pool.
struct Pool<'v> {
    name: String,
    groups: Vec<Group<'v>>,
}

struct Group<'v> {
    deployment: &'v Value,
    machines: &'v Value,
    kubeadm: &'v Value,
}

/// Objects that others refer to, as they are looked up; those that are not there are noted.
struct Lookup<'v> {
    objects: &'v [&'v Value],
    missing: Vec<Finding>,
}

impl<'v> Lookup<'v> {
    fn get(&mut self, from: &'v Value, reference: &str, kind: &str) -> Option<&'v Value> {
        let reference = from.pointer(reference);
        let meant = reference.and_then(|reference| text(reference, "/kind"));
        let name = reference.and_then(|reference| text(reference, "/name"));
        if let Some(other) = meant.filter(|meant| *meant != kind) {
            let message = format!("{} refers to a {other}: only {kind} is read", called(from));
            self.missing
                .push(Finding::new(Code::Unsupported, "", message));
            return None;
        }
        let name = name.unwrap_or_default();
        let found = find(self.objects, kind, name);
        if found.is_none() {
            let message = match name {
                "" => format!("{} names no {kind}", called(from)),
                name => format!(
                    "{} refers to {kind} {name}, which is not there",
                    called(from)
                ),
            };
            let hint = "give all manifests of the cluster at once";
            self.missing
                .push(Finding::new(Code::NotFound, "", message).hint(hint));
        }
        found
    }
}

impl<'v> Read<'v> {
    fn of(objects: &'v [&'v Value]) -> Result<Self, Refused> {
        let refused = |findings| Refused { findings };
        let clusters: Vec<&Value> = objects
            .iter()
            .copied()
            .filter(|object| kind_of(object) == "Cluster")
            .collect();
        let [cluster] = clusters.as_slice() else {
            let names: Vec<&str> = clusters.iter().map(|cluster| name_of(cluster)).collect();
            let (message, hint) = if names.is_empty() {
                (
                    "there is no Cluster among the objects".to_owned(),
                    "give all manifests of the cluster at once",
                )
            } else {
                (
                    format!("there are several clusters: {}", names.join(", ")),
                    "give the manifests of one cluster",
                )
            };
            return Err(refused(vec![
                Finding::new(Code::Invalid, "", message).hint(hint),
            ]));
        };
        if let (Some(topology), None) = (
            cluster.pointer("/spec/topology"),
            cluster.pointer("/spec/infrastructureRef"),
        ) {
            let class = text(topology, "/classRef/name").or(text(topology, "/class"));
            let message = format!(
                "{} is made from the ClusterClass {} (`topology`), for which a document has no place",
                called(cluster),
                class.unwrap_or_default()
            );
            let hint = "give the objects that Cluster API has made from it, as `kubectl get -o yaml` writes them";
            let finding = Finding::new(Code::Unsupported, "", message).hint(hint);
            return Err(refused(vec![finding]));
        }
        let mut lookup = Lookup {
            objects,
            missing: Vec::new(),
        };
        let infrastructure = lookup.get(cluster, "/spec/infrastructureRef", "MaasCluster");
        let control_plane = lookup.get(cluster, "/spec/controlPlaneRef", "KubeadmControlPlane");
        let machines = control_plane.and_then(|control_plane| {
            let reference = "/spec/machineTemplate/spec/infrastructureRef";
            lookup.get(control_plane, reference, "MaasMachineTemplate")
        });
        let mut pools: Vec<Pool<'v>> = Vec::new();
        let deployments = objects.iter().copied().filter(|object| {
            kind_of(object) == "MachineDeployment"
                && text(object, "/spec/clusterName") == Some(name_of(cluster))
        });
        for deployment in deployments {
            let template = "/spec/template/spec";
            let machines = lookup.get(
                deployment,
                &format!("{template}/infrastructureRef"),
                "MaasMachineTemplate",
            );
            let kubeadm = lookup.get(
                deployment,
                &format!("{template}/bootstrap/configRef"),
                "KubeadmConfigTemplate",
            );
            let (Some(machines), Some(kubeadm)) = (machines, kubeadm) else {
                continue;
            };
            let group = Group {
                deployment,
                machines,
                kubeadm,
            };
            let own = name_of(deployment);
            let prefix = format!("{}-", name_of(cluster));
            let marked = label(deployment, POOL_LABEL);
            let name = marked.unwrap_or_else(|| own.strip_prefix(&prefix).unwrap_or(own));
            match pools
                .iter_mut()
                .find(|pool| marked.is_some() && pool.name == name)
            {
                Some(pool) => pool.groups.push(group),
                None => pools.push(Pool {
                    name: name.to_owned(),
                    groups: vec![group],
                }),
            }
        }
        match (infrastructure, control_plane, machines) {
            (Some(infrastructure), Some(control_plane), Some(machines))
                if lookup.missing.is_empty() =>
            {
                Ok(Self {
                    objects,
                    cluster,
                    infrastructure,
                    control_plane,
                    machines,
                    pools,
                })
            }
            _ => Err(refused(lookup.missing)),
        }
    }

    /// The document's fields. What they may hold is checked when the document is read.
    fn fields(&self) -> Value {
        let settings = self.control_plane.pointer("/spec/kubeadmConfigSpec");
        let settings = settings.unwrap_or(&Value::Null);
        let network = |of: &str| {
            let range = format!("/spec/clusterNetwork/{of}/cidrBlocks/0");
            self.cluster.pointer(&range).cloned()
        };
        let mask = settings
            .pointer("/clusterConfiguration/controllerManager/extraArgs")
            .and_then(|arguments| argument(arguments, NODE_MASK))
            .and_then(|mask| mask.parse::<u8>().ok());
        let version = text(self.control_plane, "/spec/version");
        let users = settings.pointer("/users").and_then(Value::as_array);
        let user = users.into_iter().flatten().find(|user| {
            text(user, "/name") == Some(DEFAULT_USER) || user.get("sshAuthorizedKeys").is_some()
        });
        let tags = text(self.cluster, &annotation(TAGS_ANNOTATION));
        let tags = tags.and_then(|tags| serde_json::from_str::<Value>(tags).ok());
        said([
            ("schema_version", Some(json!(1))),
            ("name", Some(json!(name_of(self.cluster)))),
            ("managed_by", Some(json!("cluster_api"))),
            (
                "description",
                self.cluster.pointer(&annotation(DESCRIPTION)).cloned(),
            ),
            ("tags", tags),
            (
                "domain",
                self.infrastructure.pointer("/spec/dnsDomain").cloned(),
            ),
            (
                "image",
                self.machines.pointer("/spec/template/spec/image").cloned(),
            ),
            (
                "kubernetes_version",
                version.map(|version| json!(version.trim_start_matches('v'))),
            ),
            (
                "ssh_keys",
                user.and_then(|user| user.get("sshAuthorizedKeys").cloned()),
            ),
            ("ntp_servers", settings.pointer("/ntp/servers").cloned()),
            (
                "vm_hosts",
                self.infrastructure
                    .pointer("/spec/lxdConfig/enabled")
                    .cloned(),
            ),
            (
                "network",
                Some(said([
                    ("pod_cidr", network("pods")),
                    ("service_cidr", network("services")),
                    ("node_mask", mask.map(|mask| json!(mask))),
                ])),
            ),
            ("control_plane", Some(self.control_plane_fields(settings))),
            (
                "workers",
                Some(
                    self.pools
                        .iter()
                        .map(|pool| self.worker_fields(pool))
                        .collect(),
                ),
            ),
            (
                "addons",
                Some(json!(addons::read(self.objects, self.cluster))),
            ),
        ])
    }

    fn control_plane_fields(&self, settings: &Value) -> Value {
        let object = self.control_plane;
        let registration = settings.pointer("/initConfiguration/nodeRegistration");
        let registration = registration.unwrap_or(&Value::Null);
        let is_own = |taint: &&Value| text(taint, "/key") == Some(OWN_TAINT);
        let taints = registration.get("taints").and_then(Value::as_array);
        let allows = taints.is_some_and(|taints| !taints.iter().any(|taint| is_own(&taint)));
        let others = taints.into_iter().flatten().filter(|taint| !is_own(taint));
        let surge = object.pointer("/spec/rollout/strategy/rollingUpdate/maxSurge");
        let is_contracting = surge.is_some_and(|surge| count(surge) == Some(0));
        let zones = self.infrastructure.pointer("/spec/failureDomains");
        let zones = zones
            .and_then(Value::as_array)
            .map(|zones| each_once(zones));
        let mut fields = said([
            ("name", label(object, POOL_LABEL).map(|name| json!(name))),
            (
                "size",
                Some(
                    object
                        .pointer("/spec/replicas")
                        .cloned()
                        .unwrap_or(json!(1)),
                ),
            ),
            ("machines", Some(machine_fields(self.machines, zones))),
            (
                "rolling_update",
                is_contracting.then(|| json!("contract_first")),
            ),
            (
                "labels",
                Some(labels(
                    registration,
                    object.pointer("/spec/machineTemplate/metadata/labels"),
                )),
            ),
            ("taints", Some(others.cloned().collect())),
            ("allow_workloads", allows.then_some(json!(true))),
            (
                "max_unhealthy",
                Some(self.max_unhealthy(label(object, POOL_LABEL).unwrap_or("control-plane"))),
            ),
        ]);
        of_template(self.machines, &mut fields);
        drain(
            &mut fields,
            object.pointer("/spec/machineTemplate/spec/deletion"),
        );
        fields
    }

    fn worker_fields(&self, pool: &Pool<'_>) -> Value {
        let Some(first) = pool.groups.first() else {
            return Value::Null;
        };
        let machine = first.deployment.pointer("/spec/template/spec");
        let machine = machine.unwrap_or(&Value::Null);
        let zones: Vec<&Value> = pool.groups.iter().filter_map(Group::zone).collect();
        let zones = (!zones.is_empty()).then(|| json!(zones));
        let sum = |of: &dyn Fn(&Group<'_>) -> Option<u64>| {
            pool.groups.iter().map(of).sum::<Option<u64>>()
        };
        let least = sum(&|group| group.bound(MIN_SIZE));
        let most = sum(&|group| group.bound(MAX_SIZE));
        let size = least.or_else(|| sum(&|group| Some(group.replicas())));
        let registration = first
            .kubeadm
            .pointer("/spec/template/spec/joinConfiguration/nodeRegistration");
        let registration = registration.unwrap_or(&Value::Null);
        let mut fields = said([
            ("name", Some(json!(pool.name))),
            ("size", size.map(|size| json!(size))),
            ("min_size", least.map(|size| json!(size))),
            ("max_size", most.map(|size| json!(size))),
            ("machines", Some(machine_fields(first.machines, zones))),
            ("max_unhealthy", Some(self.max_unhealthy(&pool.name))),
            (
                "labels",
                Some(labels(
                    registration,
                    first.deployment.pointer("/spec/template/metadata/labels"),
                )),
            ),
            ("taints", registration.get("taints").cloned()),
        ]);
        passed_on::read(first.deployment, passed_on::OF_WORKERS, &mut fields);
        of_template(first.machines, &mut fields);
        rollout(
            &mut fields,
            first.deployment.pointer("/spec/rollout/strategy"),
        );
        drain(&mut fields, machine.get("deletion"));
        fields
    }

    /// The health check that selects a pool's machines by its label.
    fn health_check(&self, pool: &str) -> Option<&'v Value> {
        let selected = format!("/spec/selector/matchLabels/{}", escaped(POOL_LABEL));
        let mut objects = self.objects.iter().copied();
        objects.find(|object| {
            kind_of(object) == "MachineHealthCheck"
                && text(object, "/spec/clusterName") == Some(name_of(self.cluster))
                && text(object, &selected) == Some(pool)
        })
    }

    /// How many machines may be lost at once for one to be replaced; none where nobody looks.
    fn max_unhealthy(&self, pool: &str) -> Value {
        let limit = "/spec/remediation/triggerIf/unhealthyLessThanOrEqualTo";
        match self.health_check(pool) {
            Some(check) => check.pointer(limit).cloned().unwrap_or(json!("100%")),
            None => json!(0),
        }
    }

    /// What differs from the manifests that the document would become.
    fn warnings(&self, document: &ClusterDocument) -> Vec<Finding> {
        let ours = described(document, &Options::default());
        let pairs = self.pairs(document, &ours);
        let differing = pairs
            .iter()
            .flat_map(|(given, ours)| unheld(given, ours.unwrap_or(&Value::Null)));
        let mut findings: Vec<Finding> = differing.collect();
        let read = addons::read_objects(self.objects, self.cluster);
        let is_read = |object: &Value| pairs.iter().any(|(given, _)| *given == object);
        let others = self.objects.iter().copied();
        let others = others.filter(|object| !is_read(object) && !read.contains(object));
        findings.extend(others.map(foreign));
        findings
    }

    /// Each object that is read, once, with the one that the document would become in its place.
    fn pairs<'o>(
        &self,
        document: &ClusterDocument,
        ours: &'o [Value],
    ) -> Vec<(&'v Value, Option<&'o Value>)> {
        let ours: Vec<&'o Value> = ours.iter().collect();
        let mut pairs: Vec<(&'v Value, Option<&'o Value>)> = Vec::new();
        let mut pair = |given: &'v Value, ours: Option<&'o Value>| {
            if pairs.iter().all(|(known, _)| *known != given) {
                pairs.push((given, ours));
            }
        };
        let first = |kind: &str| ours.iter().copied().find(|object| kind_of(object) == kind);
        let template = |from: Option<&Value>, reference: &str, kind: &str| {
            let name = text(from?, &format!("{reference}/name"))?.to_owned();
            find(&ours, kind, &name)
        };
        pair(self.cluster, first("Cluster"));
        pair(self.infrastructure, first("MaasCluster"));
        let control_plane = first("KubeadmControlPlane");
        pair(self.control_plane, control_plane);
        let machines = "/spec/machineTemplate/spec/infrastructureRef";
        pair(
            self.machines,
            template(control_plane, machines, "MaasMachineTemplate"),
        );
        let mut pools: Vec<&str> = vec![&document.control_plane.name];
        for pool in &self.pools {
            pools.push(&pool.name);
            for group in &pool.groups {
                let zone = "/spec/template/spec/failureDomain";
                let same = ours.iter().copied().find(|object| {
                    kind_of(object) == "MachineDeployment"
                        && label(object, POOL_LABEL) == Some(&pool.name)
                        && object.pointer(zone) == group.zone()
                });
                pair(group.deployment, same);
                let machines = "/spec/template/spec/infrastructureRef";
                let kubeadm = "/spec/template/spec/bootstrap/configRef";
                pair(
                    group.machines,
                    template(same, machines, "MaasMachineTemplate"),
                );
                pair(
                    group.kubeadm,
                    template(same, kubeadm, "KubeadmConfigTemplate"),
                );
            }
        }
        for pool in pools {
            if let Some(given) = self.health_check(pool) {
                let selected = format!("/spec/selector/matchLabels/{}", escaped(POOL_LABEL));
                let same = ours.iter().copied().find(|object| {
                    kind_of(object) == "MachineHealthCheck" && text(object, &selected) == Some(pool)
                });
                pair(given, same);
            }
        }
        pairs
    }
}

/// The objects of a cluster that is in use, if it was not made from a document.
pub(crate) fn in_use(objects: &[Value], options: &Options) -> Option<Vec<InUse>> {
    let objects: Vec<Value> = all(objects).into_iter().map(v1beta1::current).collect();
    let objects: Vec<&Value> = objects.iter().collect();
    let read = Read::of(&objects).ok()?;
    if label(read.control_plane, POOL_LABEL).is_some() {
        return None;
    }
    let document = ClusterDocument::read(&Node::from_json(&read.fields())).ok()?;
    let said = described(&document, options);
    let pairs = read.pairs(&document, &said).into_iter();
    let in_use = pairs.filter_map(|(given, said_of_it)| {
        let said_of_it = said_of_it?;
        Some(InUse {
            given: given.clone(),
            said: said_of_it.clone(),
            role: role(said_of_it, &said),
        })
    });
    Some(in_use.collect())
}

impl<'v> Group<'v> {
    /// The template's zone, or else that of the machines.
    fn zone(&self) -> Option<&'v Value> {
        let of_template = self.machines.pointer("/spec/template/spec/failureDomain");
        let of_machines = self.deployment.pointer("/spec/template/spec/failureDomain");
        of_template.or(of_machines)
    }

    fn bound(&self, name: &str) -> Option<u64> {
        text(self.deployment, &annotation(name))?.parse().ok()
    }

    fn replicas(&self) -> u64 {
        let replicas = self.deployment.pointer("/spec/replicas");
        replicas.and_then(Value::as_u64).unwrap_or(1)
    }
}

fn escaped(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

fn annotation(name: &str) -> String {
    format!("/metadata/annotations/{}", escaped(name))
}

fn label<'v>(object: &'v Value, name: &str) -> Option<&'v str> {
    text(object, &format!("/metadata/labels/{}", escaped(name)))
}

/// Fields without those that have no value.
fn said<const N: usize>(fields: [(&str, Option<Value>); N]) -> Value {
    let fields = fields
        .into_iter()
        .filter_map(|(name, value)| Some((name.to_owned(), value?)));
    Value::Object(fields.filter(|(_, value)| !value.is_null()).collect())
}

fn each_once(items: &[Value]) -> Value {
    let mut unique: Vec<&Value> = Vec::new();
    for item in items {
        if !unique.contains(&item) {
            unique.push(item);
        }
    }
    json!(unique)
}

/// A number, which some write as text.
fn count(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| value.as_str()?.parse().ok())
}

fn argument<'v>(arguments: &'v Value, name: &str) -> Option<&'v str> {
    let mut arguments = arguments.as_array()?.iter();
    let argument = arguments.find(|argument| text(argument, "/name") == Some(name))?;
    text(argument, "/value")
}

/// What a template of machines says of their pool.
fn of_template(template: &Value, pool: &mut Value) {
    if let Some(machine) = template.pointer("/spec/template/spec") {
        passed_on::read(machine, passed_on::OF_POOLS, pool);
        if machine.pointer("/lxd/enabled") == Some(&Value::Bool(true)) {
            // The provider takes the larger one.
            let sizes = ["/minDiskSize", "/lxd/vmConfig/diskSize"];
            let sizes = sizes.map(|at| machine.pointer(at).and_then(count));
            pool["on_vm_hosts"] = json!(true);
            if let Some(size) = sizes.into_iter().flatten().max() {
                pool["machines"]["min_disk_gb"] = json!(size);
            }
        }
    }
}

fn machine_fields(template: &Value, zones: Option<Value>) -> Value {
    // Without one the provider takes machines of any resource pool.
    let mut fields = said([
        ("resource_pool", Some(json!(""))),
        ("availability_zones", zones),
    ]);
    if let Some(machine) = template.pointer("/spec/template/spec") {
        passed_on::read(machine, passed_on::OF_MACHINES, &mut fields);
    }
    fields
}

/// The labels that nodes give themselves, and those of their machines that Cluster API keeps equal on them.
fn labels(registration: &Value, of_machines: Option<&Value>) -> Value {
    let arguments = registration.get("kubeletExtraArgs");
    let own = arguments.and_then(|arguments| argument(arguments, NODE_LABELS));
    let own = own.unwrap_or_default().split(',');
    let own = own.filter_map(|label| label.split_once('='));
    let own = own.map(|(key, value)| (key.to_owned(), json!(value)));
    let of_machines = of_machines.and_then(Value::as_object).into_iter().flatten();
    let synchronised = of_machines.filter(|(key, _)| is_synchronised(key));
    let synchronised = synchronised.map(|(key, value)| (key.clone(), value.clone()));
    let all: BTreeMap<String, Value> = own.chain(synchronised).collect();
    Value::Object(all.into_iter().collect::<Map<_, _>>())
}

fn drain(fields: &mut Value, deletion: Option<&Value>) {
    let seconds = deletion.and_then(|deletion| deletion.get("nodeDrainTimeoutSeconds"));
    if let Some(seconds) = seconds
        .and_then(Value::as_u64)
        .filter(|seconds| *seconds > 0)
    {
        fields["drain_deadline_s"] = json!(seconds);
        fields["on_drain_deadline"] = json!("force");
    }
}

/// How many nodes are replaced at a time, as a document says it beside its own numbers.
fn parallel(surge: &Value, unavailable: &Value, size: u32) -> u32 {
    let share = |value: &Value| match count(value) {
        Some(count) => Some(Pct::Count(u32::try_from(count).unwrap_or(u32::MAX))),
        None => value.as_str().and_then(|text| text.parse::<Pct>().ok()),
    };
    let (surge, unavailable) = (share(surge), share(unavailable));
    let surge = surge.map_or(1, |surge| surge.up(size));
    let unavailable = unavailable.map_or(1, |unavailable| unavailable.down(size));
    surge.max(unavailable).max(1)
}

fn rollout(fields: &mut Value, strategy: Option<&Value>) {
    let Some(strategy) = strategy else { return };
    if text(strategy, "/type") == Some("OnDelete") {
        fields["skip_update"] = json!(true);
        return;
    }
    let number = |name: &str, default: u64| {
        let number = strategy.pointer(&format!("/rollingUpdate/{name}"));
        number.cloned().unwrap_or(json!(default))
    };
    let (surge, unavailable) = (number("maxSurge", 1), number("maxUnavailable", 0));
    let (rule, parallel) = match (count(&surge), count(&unavailable)) {
        (Some(parallel @ 1..), Some(0)) => (json!("expand_first"), parallel),
        (Some(0), Some(parallel @ 1..)) => (json!("contract_first"), parallel),
        _ => {
            let custom = json!({"max_surge": surge, "max_unavailable": unavailable});
            let size = fields["size"]
                .as_u64()
                .and_then(|size| u32::try_from(size).ok());
            let parallel = parallel(&surge, &unavailable, size.unwrap_or(1));
            (json!({ "custom": custom }), parallel.into())
        }
    };
    fields["rolling_update"] = rule;
    fields["max_parallel"] = json!(parallel);
}
