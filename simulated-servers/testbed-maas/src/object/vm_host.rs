//! VM hosts (formerly called pods) and VM clusters.

use serde_json::{Value, json};

use super::field::{EmptyValuePolicy, Field, FieldType, INVALID_CHOICE};
use super::kind::{Kind, Permission, RenderContext, object_op};
use super::kinds::{POOL, TAG, ZONE};
use super::virtual_machine::{COMPOSES_ON_DEMAND_FIELD, compose};
use super::{ObjectDraft, object_response, render_embedded, render_object};
use crate::call::Call;
use crate::hostname;
use crate::network::LinkMode;
use crate::new_hardware::new_disk;
use crate::node::{Kind as NodeKind, Node};
use crate::power_type;
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, array_items};
use crate::status::Status;
use crate::summary::VmHostSummary;

/// The tag that makes a VM's kernel log to the serial console.
const CONSOLE_TAG: &str = "pod-console-logging";
const CONSOLE_KERNEL_OPTIONS: &str = "console=tty1 console=ttyS0";

pub(crate) static VM_HOST: Kind = Kind {
    missing: Some("Not Found"),
    fields: &[
        Field::of_type("type", FieldType::Choice(&["lxd", "virsh"])).required(),
        Field::text("name")
            .when_empty(EmptyValuePolicy::Unchanged)
            .unique("Name"),
        Field::list("tags"),
        Field::object_reference("zone", &ZONE, "name"),
        Field::object_reference("pool", &POOL, "name"),
        Field::of_type("cpu_over_commit_ratio", OVERCOMMIT_RATIO_TYPE).default("1.0"),
        Field::of_type("memory_over_commit_ratio", OVERCOMMIT_RATIO_TYPE).default("1.0"),
        Field::of_type(
            "default_macvlan_mode",
            FieldType::Choice(&["bridge", "passthru", "private", "vepa"]),
        )
        .when_empty(EmptyValuePolicy::Text),
    ],
    fixed: r#"{
        "architectures": [], "capabilities": [], "storage_pools": [], "version": "", "host": {"system_id": null, "__incomplete__": true},
        "total": {"cores": 0, "memory": 0, "local_storage": 0}, "used": {"cores": 0, "memory": 0, "local_storage": 0},
        "available": {"cores": 0, "memory": 0, "local_storage": 0}
    }"#,
    operations: &[
        object_op("GET", "parameters", Permission::Admin, get_parameters),
        object_op("POST", "add_tag", Permission::Admin, add_tag),
        object_op("POST", "remove_tag", Permission::Admin, remove_tag),
        object_op("POST", "refresh", Permission::Admin, refresh),
        object_op("POST", "compose", Permission::Admin, compose),
    ],
    check: validate_vm_host,
    saved: after_save,
    delete,
    render,
    ..Kind::new("vm-hosts/", &["vm-hosts/{id}/"], "Pod", "Pod")
};

const CAPABILITIES: [&str; 4] = [
    "composable",
    "dynamic_local_storage",
    "over_commit",
    "storage_pools",
];

/// The storage pool that every host has.
const STORAGE_POOL: &str = "default";

const OVERCOMMIT_RATIO_TYPE: FieldType = FieldType::Ratio {
    least: 0.0,
    most: 10.0,
};

fn validate_vm_host(state: &State, draft: &mut ObjectDraft) {
    let kind = draft.text_field("type").to_owned();
    match &draft.old {
        Some(old) if old["type"] != kind.as_str() => draft.reject(
            "type",
            "Cannot change the type of a pod. Delete and re-create the pod with a different type.",
        ),
        Some(_) if draft.submitted_value("default_macvlan_mode").is_none() => {
            draft.object["default_macvlan_mode"] = "".into();
        }
        _ => {}
    }

    if !draft.is_invalid("type") {
        let mut parameters = draft.object["_parameters"].clone();
        for field in power_type::parameters_in_scope(&kind, "bmc") {
            let name = field["name"].as_str().unwrap_or_default();
            if let Some(text) = draft.submitted_value(name) {
                parameters[name] = text.into();
            } else if draft.is_new() {
                parameters[name] = field["default"].clone();
            }
            if field["required"] == true && parameters[name] == "" {
                draft.reject(name, "This field is required.");
            }
        }

        let is_unknown = parameters["certificate"] == "" && parameters["key"] == "";
        if kind == "lxd" && is_unknown {
            let (certificate, key) = generate_client_certificate(draft.text_field("name"));
            parameters["certificate"] = certificate.into();
            parameters["key"] = key.into();
        }

        let same = |host: &&Value| {
            host["type"] == kind.as_str()
                && without_secrets(&host["_parameters"]) == without_secrets(&parameters)
        };
        if draft.is_new()
            && let Some(host) = state.objects_of(&VM_HOST).iter().find(same)
        {
            let name = host["name"].as_str().unwrap_or_default();
            let message = format!("Pod {name} with type and parameters already exist.");
            draft.reject_after_validation(Reply::error(400, &message));
        }
        draft.object["_parameters"] = parameters;
    }

    let storage_pool = draft.submitted_value("default_storage_pool");
    if let Some(wanted) = storage_pool.filter(|wanted| !wanted.is_empty()) {
        let is_known = !draft.is_new() && state.timings.has_racks && wanted == STORAGE_POOL;
        if !is_known {
            draft.reject("default_storage_pool", INVALID_CHOICE);
        }
    }

    // The submitted tags replace all existing tags, except the console tag.
    let has_submitted_tags = draft.submitted_value("tags").is_some();
    let mut tags = if has_submitted_tags {
        array_items(&draft.object["tags"]).to_vec()
    } else {
        Vec::new()
    };
    if !tags.iter().any(|tag| tag == CONSOLE_TAG) {
        tags.push(CONSOLE_TAG.into());
    }
    draft.object["tags"] = tags.into();

    for (field, kind) in [("zone", &ZONE), ("pool", &POOL)] {
        if draft.object[field].is_null()
            && let Some(at) = state.find_index_by(kind, "name", "default")
        {
            draft.object[field] = state.objects_of(kind)[at].clone();
        }
    }
}

/// Returns the parameters with their secrets removed.
fn without_secrets(parameters: &Value) -> Value {
    let mut public = parameters.clone();
    if let Some(fields) = public.as_object_mut() {
        fields.retain(|name, _| !["power_pass", "password", "key"].contains(&name.as_str()));
    }
    public
}

fn after_save(state: &mut State, old: Option<&Value>, host: &Value) {
    if old.is_none() {
        let hosts = state.objects_of_mut(&VM_HOST);
        if let Some(new) = hosts.iter_mut().find(|other| other["id"] == host["id"]) {
            new[COMPOSES_ON_DEMAND_FIELD] = true.into();
        }
    }

    if host["name"].as_str().is_none_or(str::is_empty) {
        let name = state.new_hostname();
        let hosts = state.objects_of_mut(&VM_HOST);
        if let Some(new) = hosts.iter_mut().find(|other| other["id"] == host["id"]) {
            new["name"] = name.into();
        }
    }

    if old.is_none() && state.timings.has_racks && host["type"] == "lxd" {
        let system_id = find_host_machine(state, host).unwrap_or_else(|| {
            let rendered_host = render_embedded(state, &VM_HOST, host);
            add_host_machine(state, &rendered_host)
        });
        let hosts = state.objects_of_mut(&VM_HOST);
        if let Some(new) = hosts.iter_mut().find(|other| other["id"] == host["id"]) {
            new["host"]["system_id"] = system_id.into();
        }
    }

    let name = host["name"].clone();
    let own = vms_on_host(state, host).map(|machine| machine.system_id().to_owned());
    for system_id in own.collect::<Vec<_>>() {
        if let Some(pod) = state
            .node_index(&system_id)
            .and_then(|at| state.nodes[at].own.get_mut("pod"))
        {
            pod["name"] = name.clone();
        }
    }

    ensure_console_tag(state);
}

fn ensure_console_tag(state: &mut State) {
    if state.find_index_by(&TAG, "name", CONSOLE_TAG).is_none() {
        let mut tag = json!({ "name": CONSOLE_TAG, "definition": "", "comment": "", "kernel_opts": CONSOLE_KERNEL_OPTIONS });
        tag["resource_uri"] = TAG.uri(&tag).into();
        state.objects_of_mut(&TAG).push(tag);
    }
}

fn get_parameters(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    Ok(Reply::json(&state.objects_of(&VM_HOST)[at]["_parameters"]))
}

fn add_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let tag = call.form.required_value("tag")?;
    if tag.contains(',') {
        return Err(Reply::error(400, "Tag may not contain a \",\"."));
    }
    let host = &mut state.objects_of_mut(&VM_HOST)[at];
    let mut tags = array_items(&host["tags"]).to_vec();
    if !tags.iter().any(|known| known == tag) {
        tags.push(tag.into());
    }
    host["tags"] = tags.into();
    Ok(object_response(state, &VM_HOST, at, RenderContext::Detail))
}

fn remove_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let tag = call.form.required_value("tag")?;
    if let Some(tags) = state.objects_of_mut(&VM_HOST)[at]["tags"].as_array_mut() {
        tags.retain(|known| known != tag);
    }
    Ok(object_response(state, &VM_HOST, at, RenderContext::Detail))
}

/// `op=refresh` changes nothing, because a host's resources are computed on each read.
fn refresh(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    if !state.timings.has_racks {
        let text = "Unable to start the VM host discovery process. No rack controllers connected.";
        return Err(Reply::error(503, text));
    }
    Ok(object_response(state, &VM_HOST, at, RenderContext::Detail))
}

/// The VMs on a host.
fn vms_on_host<'s>(state: &'s State, host: &Value) -> impl Iterator<Item = &'s Node> {
    let id = host["id"].clone();
    let nodes = state.nodes.iter();
    nodes.filter(move |node| node.own.get("pod").is_some_and(|pod| pod["id"] == id))
}

/// Fills in the host's discovered properties and its resource usage.
fn render(state: &State, host: &mut Value, _render_context: RenderContext) {
    let is_lxd = host["type"] == "lxd";
    if state.timings.has_racks {
        host["capabilities"] = CAPABILITIES.into();
        if array_items(&host["architectures"]).is_empty() {
            host["architectures"] = json!(["amd64/generic"]);
        }
        if host["total"]["cores"] == 0 {
            host["total"] =
                json!({ "cores": 32, "memory": 131_072, "local_storage": 1_000_000_000_000_u64 });
        }
        if is_lxd {
            host["version"] = "5.21.3".into();
        }
    }

    for field in ["cores", "memory", "local_storage"] {
        let used: i64 = vms_on_host(state, host)
            .map(|machine| resource_usage(machine, field))
            .sum();
        let total = host["total"][field].as_i64().unwrap_or_default();
        host["used"][field] = used.into();
        host["available"][field] = (total - used).into();
    }

    if state.timings.has_racks {
        let storage = |part: &str| host[part]["local_storage"].clone();
        let (kind, path) = if is_lxd {
            ("zfs", "/var/snap/lxd/common/lxd/storage-pools/default")
        } else {
            ("dir", "/var/lib/libvirt/images")
        };
        host["storage_pools"] = json!([{
            "id": STORAGE_POOL, "name": STORAGE_POOL, "type": kind, "path": path, "default": true,
            "total": storage("total"), "used": storage("used"), "available": storage("available"),
        }]);
    }
}

/// The amount of a host resource that a VM uses.
fn resource_usage(machine: &Node, field: &str) -> i64 {
    #[allow(clippy::cast_possible_truncation)]
    match field {
        "cores" => machine.number_field("cpu_count") as i64,
        "memory" => machine.number_field("memory") as i64,
        _ => {
            let disks = machine.disks.iter().map(|disk| disk.found.size);
            i64::try_from(disks.sum::<u64>()).unwrap_or(i64::MAX)
        }
    }
}

/// The system ID of the machine that has the VM host's power address.
fn find_host_machine(state: &State, host: &Value) -> Option<String> {
    let address = host["_parameters"]["power_address"].as_str()?;
    let address = address.trim_start_matches("https://");
    let address = address.rsplit_once(':').map_or(address, |(name, _)| name);
    let mut nodes = state.nodes.iter().filter(|node| node.is_machine());
    let node = nodes.find(|node| node.network.addresses().contains(&address));
    node.map(|node| node.system_id().to_owned())
}

/// Adds the machine on which an LXD host runs. MAAS has no power control for it.
fn add_host_machine(state: &mut State, host: &Value) -> String {
    let mac = state.sequences.random_mac("52:54:00");
    let mut node = state.new_node(NodeKind::Machine, &[mac]);
    let name = host["name"].as_str().unwrap_or_default();
    if hostname::validate_hostname(state, name, None).is_ok() {
        node.set("hostname", name);
    }
    for (field, value) in [
        ("architecture", host["architectures"][0].clone()),
        ("cpu_count", host["total"]["cores"].clone()),
        ("memory", host["total"]["memory"].clone()),
        ("status", Status::Deployed.code().into()),
        ("owner", "admin".into()),
        ("osystem", "ubuntu".into()),
        ("distro_series", state.setting("default_distro_series")),
    ] {
        node.set(field, value);
    }
    let size = host["total"]["local_storage"].as_u64();
    node.disks = vec![new_disk("sda", size.unwrap_or_default(), &[])];
    node.discover_disks(&mut state.sequences);
    node.is_dynamic = true;
    let system_id = node.system_id().to_owned();
    let at = state.nodes.push(node);
    state.discover_nics(at, None);
    state.restore_network(at);
    state.assign_addresses(at, LinkMode::Auto);
    system_id
}

/// Deletes a host's VMs, and the host's machine if it was created implicitly.
fn delete(state: &mut State, host: &Value) -> Result<(), Reply> {
    let server = state.nodes.iter().filter(|node| node.is_dynamic);
    let server = server.filter(|node| host["host"]["system_id"] == node.system_id());
    let gone = vms_on_host(state, host).chain(server);
    let gone = gone.map(|machine| machine.system_id().to_owned());
    for system_id in gone.collect::<Vec<_>>() {
        if let Some(at) = state.node_index(&system_id) {
            state.nodes.remove(at);
        }
    }
    Ok(())
}

/// Registers the VM hosts that the machine's deployment requested.
pub(crate) fn register_requested_hosts(state: &mut State, at: usize) {
    let kinds = std::mem::take(&mut state.nodes[at].vm_hosts);
    for kind in &kinds {
        let node = &state.nodes[at];
        let name = match kinds.len() {
            1 => node.hostname().to_owned(),
            _ => format!("{}-{kind}", node.hostname()),
        };
        register_machine_as_host(state, at, kind, &name);
    }
}

/// Registers a machine as a VM host.
pub(crate) fn register_machine_as_host(state: &mut State, at: usize, kind: &str, name: &str) {
    let node = &state.nodes[at];
    let address = match node.network.addresses().first() {
        Some(address) if address.contains(':') => format!("[{address}]"),
        Some(address) => (*address).to_owned(),
        None => String::new(),
    };
    let parameters = match kind {
        "lxd" => {
            let (certificate, key) = generate_client_certificate(name);
            json!({ "power_address": address, "project": "maas", "certificate": certificate, "key": key })
        }
        _ => {
            json!({ "power_address": format!("qemu+ssh://virsh@{address}/system"), "power_pass": "" })
        }
    };

    let storage = node.storage.boot_disk().map_or(0, |disk| disk.size);
    let mut host: Value = serde_json::from_str(VM_HOST.fixed).unwrap_or_default();
    for (field, value) in [
        ("type", json!(kind)),
        ("name", json!(name)),
        ("tags", json!([CONSOLE_TAG])),
        ("architectures", json!([node.text_field("architecture")])),
        ("zone", json!(state.zone(node.zone))),
        ("pool", json!(node.pool.and_then(|id| state.pool(id)))),
        ("cpu_over_commit_ratio", json!(1.0)),
        ("memory_over_commit_ratio", json!(1.0)),
        ("default_macvlan_mode", Value::Null),
        ("_parameters", parameters),
        (COMPOSES_ON_DEMAND_FIELD, json!(true)),
    ] {
        host[field] = value;
    }
    host["host"]["system_id"] = node.system_id().into();
    host["total"] = json!({ "cores": node.own["cpu_count"], "memory": node.own["memory"], "local_storage": storage });

    host["id"] = state.allocate_id(VM_HOST.store).into();
    host["resource_uri"] = VM_HOST.uri(&host).into();
    state.objects_of_mut(&VM_HOST).push(host);
    ensure_console_tag(state);
}

/// Summarizes the VM hosts for the in-process API.
pub(crate) fn summaries(state: &State) -> Vec<VmHostSummary> {
    let hosts = state.objects_of(&VM_HOST).iter();
    let summaries = hosts.map(|host| {
        let host = render_object(state, &VM_HOST, host, RenderContext::Detail);
        let text = |of: &Value| of.as_str().unwrap_or_default().to_owned();
        let left = |field: &str| host["available"][field].as_u64().unwrap_or_default();
        let tags = array_items(&host["tags"]).iter();
        VmHostSummary {
            id: host["id"].as_u64().unwrap_or_default(),
            name: text(&host["name"]),
            zone: text(&host["zone"]["name"]),
            pool: text(&host["pool"]["name"]),
            tags: tags.map(text).collect(),
            system_id: text(&host["host"]["system_id"]),
            cores: left("cores"),
            memory_mib: left("memory"),
            disk_bytes: left("local_storage"),
        }
    });
    summaries.collect()
}

/// Deletes the VM hosts on a machine. Without `force`, fails if there are any.
pub(crate) fn delete_hosts_on(state: &mut State, at: usize, force: bool) -> Result<(), Reply> {
    let system_id = state.nodes[at].system_id();
    let hosts = state.objects_of(&VM_HOST).iter();
    let own = hosts.filter(|host| host["host"]["system_id"] == system_id);
    let own: Vec<Value> = own.cloned().collect();
    if !own.is_empty() && !force {
        let names: Vec<&str> = own
            .iter()
            .filter_map(|host| host["name"].as_str())
            .collect();
        let names = names.join(", ");
        let message = format!("The following VM hosts must be removed first: {names}");
        return Err(Reply::error(400, &message));
    }
    // Keep the machine itself, because the caller still needs it.
    let is_dynamic = std::mem::take(&mut state.nodes[at].is_dynamic);
    let done = own.iter().try_for_each(|host| state.delete(&VM_HOST, host));
    state.nodes[at].is_dynamic = is_dynamic;
    done
}

/// Generates the client certificate and key with which the region authenticates to LXD.
fn generate_client_certificate(name: &str) -> (String, String) {
    let made = rcgen::generate_simple_self_signed([format!("{name}.maas")]);
    made.map(|made| (made.cert.pem(), made.signing_key.serialize_pem()))
        .unwrap_or_default()
}

/// VM clusters. The internal `_hosts` field lists the IDs of a cluster's VM hosts.
pub(crate) static VM_CLUSTER: Kind = Kind {
    missing: Some("Not Found"),
    fields: &[
        Field::text("name").required(),
        Field::object_reference("zone", &ZONE, "name"),
        Field::object_reference("pool", &POOL, "name"),
    ],
    saved: after_cluster_save,
    delete: delete_cluster,
    render: render_cluster,
    ..Kind::new(
        "vm-clusters/",
        &["vm-clusters/{id}"],
        "VMCluster",
        "VM cluster",
    )
};

/// The indexes of a cluster's hosts.
fn cluster_host_indexes(state: &State, cluster: &Value) -> Vec<usize> {
    let numbers = array_items(&cluster["_hosts"]);
    let all = state.objects_of(&VM_HOST).iter().enumerate();
    all.filter(|(_, host)| numbers.contains(&host["id"]))
        .map(|(at, _)| at)
        .collect()
}

/// Moves a cluster's VM hosts to the cluster's zone and resource pool.
fn after_cluster_save(state: &mut State, _old: Option<&Value>, cluster: &Value) {
    for at in cluster_host_indexes(state, cluster) {
        let mut host = state.objects_of(&VM_HOST)[at].clone();
        for field in ["zone", "pool"] {
            if !cluster[field].is_null() {
                host[field] = cluster[field].clone();
            }
        }
        state.objects_of_mut(&VM_HOST)[at] = host;
    }
}

fn delete_cluster(state: &mut State, cluster: &Value) -> Result<(), Reply> {
    let numbers = array_items(&cluster["_hosts"]);
    let hosts = state.objects_of_mut(&VM_HOST);
    hosts.retain(|host| !numbers.contains(&host["id"]));
    Ok(())
}

/// Sums the resources of a cluster's VM hosts. A cluster reports memory in bytes, not MiB.
fn render_cluster(state: &State, cluster: &mut Value, _render_context: RenderContext) {
    let hosts: Vec<Value> = cluster_host_indexes(state, cluster)
        .into_iter()
        .map(|at| render_embedded(state, &VM_HOST, &state.objects_of(&VM_HOST)[at]))
        .collect();
    let sum = |part: &str, field: &str| -> u64 {
        let numbers = hosts.iter().map(|host| host[part][field].as_u64());
        numbers.map(Option::unwrap_or_default).sum()
    };
    for part in ["total", "used", "available"] {
        let memory = sum(part, "memory") * 1024 * 1024;
        cluster[part] =
            json!({ "cores": sum(part, "cores"), "memory": memory, "local_storage": 0 });
    }
    cluster["vmhost_count"] = hosts.len().into();
    let machines = hosts.iter().map(|host| vms_on_host(state, host).count());
    cluster["vm_count"] = machines.sum::<usize>().into();
    let version = hosts
        .first()
        .map_or("", |host| host["version"].as_str().unwrap_or_default());
    cluster["version"] = version.into();
    cluster["storage_pools"] = json!({});
    if let Some(fields) = cluster.as_object_mut() {
        fields.retain(|name, _| !["zone", "pool"].contains(&name.as_str()));
    }
}
