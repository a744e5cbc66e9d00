//! Virtual machines that a VM host composes.

use serde_json::{Value, json};

use super::kind::RenderContext;
use super::kinds::{DOMAIN, POOL, TAG, VM_HOST, ZONE};
use super::render_object;
use crate::call::{Call, parse_checkbox};
use crate::commissioning::{SkippedSteps, TestSelection};
use crate::fields::FormValidator;
use crate::form::Form;
use crate::hardware_filter::{DiskConstraint, InterfaceCondition, parse_interfaces, parse_storage};
use crate::hostname;
use crate::network::LinkMode;
use crate::new_hardware::new_disk;
use crate::node::{Kind, Node};
use crate::node_form::INVALID_CHOICE;
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, array_items, equals_parsed_integer};
use crate::status::Status;

/// The default resources of a VM.
const DEFAULT_CORES: u64 = 1;
const DEFAULT_MEMORY_MIB: u64 = 2048;
const DEFAULT_DISK_GB: f64 = 8.0;

/// Marks a host that composes VMs when no free machine matches an allocation. Only hosts that clients create have it,
/// because the recorded hosts were unreachable.
pub(crate) const COMPOSES_ON_DEMAND_FIELD: &str = "_composes";

/// A NIC of a new VM, and its network attachment.
struct Nic {
    name: String,
    vlan: Option<u64>,
    /// The requested subnet ID and IP address.
    address: Option<(u64, String)>,
    /// Whether the NIC gets no IP address.
    is_unconfigured: bool,
}

/// The requested properties of a VM.
struct VmSpec {
    hostname: Option<String>,
    architecture: String,
    cores: u64,
    memory: u64,
    disks: Vec<DiskConstraint>,
    domain: Option<u64>,
    zone: Option<u64>,
    pool: Option<u64>,
}

/// Reads an integer field, and checks that it is between `least` and `most`.
fn read_integer(fields: &mut FormValidator<'_>, field: &str, least: u64, most: u64) -> Option<u64> {
    let message = match fields.trimmed_text(field)?.parse::<u64>() {
        Err(_) => "Enter a whole number.".to_owned(),
        Ok(number) if number < least => {
            format!("Ensure this value is greater than or equal to {least}.")
        }
        Ok(number) if number > most => {
            format!("Ensure this value is less than or equal to {most}.")
        }
        Ok(number) => return Some(number),
    };
    fields.reject(field, message);
    None
}

/// Reads a field that refers to an object by ID.
fn read_object_id(fields: &mut FormValidator<'_>, field: &str, known: &[Value]) -> Option<u64> {
    let text = fields.trimmed_text(field)?;
    let found = known
        .iter()
        .find(|object| equals_parsed_integer(&object["id"], text));
    if found.is_none() {
        fields.reject(field, INVALID_CHOICE);
    }
    found.and_then(|object| object["id"].as_u64())
}

impl VmSpec {
    fn from_form(state: &State, form: &Form, host: &Value) -> Result<Self, Reply> {
        let mut fields = FormValidator::new(form)?;
        let total = |field: &str| host["total"][field].as_u64().unwrap_or_default();
        let cores = read_integer(&mut fields, "cores", 1, total("cores"));
        let memory = read_integer(&mut fields, "memory", 1024, total("memory"));
        let pinned = form.get_all("pinned_cores");
        for core in &pinned {
            if core
                .parse()
                .map_or(true, |core: u64| core >= total("cores"))
            {
                fields.reject_invalid_choice("pinned_cores", core);
            }
        }

        let architectures = array_items(&host["architectures"]);
        let architecture = fields
            .trimmed_text("architecture")
            .or(architectures[0].as_str());
        let architecture = architecture.unwrap_or_default().to_owned();
        if !architectures.iter().any(|known| *known == *architecture) {
            fields.reject_invalid_choice("architecture", &architecture);
        }

        let hostname = fields.trimmed_text("hostname").map(str::to_owned);
        if let Some(name) = &hostname {
            if state.nodes.iter().any(|node| node.hostname() == name) {
                let message = format!("Node with hostname \"{name}\" already exists");
                fields.reject("hostname", message);
            } else if let Err(refusal) = hostname::validate_hostname(state, name, None) {
                fields.reject("hostname", refusal);
            }
        }

        let disks = match fields.trimmed_text("storage") {
            None => Some(vec![DiskConstraint {
                label: None,
                gigabytes: DEFAULT_DISK_GB,
                tags: Vec::new(),
            }]),
            Some(text) => parse_storage(text),
        };
        if disks.is_none() {
            let text = fields.trimmed_text("storage").unwrap_or_default();
            fields.reject(
                "storage",
                format!("Malformed storage constraint, \"{text}\"."),
            );
        }

        let domain = read_object_id(&mut fields, "domain", state.objects_of(&DOMAIN));
        let zone = read_object_id(&mut fields, "zone", state.objects_of(&ZONE));
        let pool = read_object_id(&mut fields, "pool", state.objects_of(&POOL));
        fields.finish()?;

        let pinned = u64::try_from(pinned.len()).ok().filter(|count| *count > 0);
        Ok(Self {
            hostname,
            architecture,
            cores: pinned.or(cores).unwrap_or(DEFAULT_CORES),
            memory: memory.unwrap_or(DEFAULT_MEMORY_MIB),
            disks: disks.unwrap_or_default(),
            domain,
            zone: zone.or(host["zone"]["id"].as_u64()),
            pool: pool.or(host["pool"]["id"].as_u64()),
        })
    }

    /// Checks that the VM fits within the host's overcommit ratios.
    fn check_capacity(&self, host: &Value) -> Result<(), Reply> {
        let mut refusals = String::new();
        for (title, field, ratio, wanted) in [
            ("CPU", "cores", "cpu_over_commit_ratio", self.cores),
            ("Memory", "memory", "memory_over_commit_ratio", self.memory),
        ] {
            let number = |value: &Value| value.as_f64().unwrap_or_default();
            let ratio = &host[ratio];
            let total = number(&host["total"][field]);
            #[allow(clippy::cast_precision_loss)]
            let needed = number(&host["used"][field]) + wanted as f64;
            if total * number(ratio) < needed {
                let left = &host["available"][field];
                refusals += &format!(
                    "{title} overcommit ratio is {ratio} and there are {left} available resources; {wanted} requested."
                );
            }
        }
        if refusals.is_empty() {
            return Ok(());
        }
        let name = host["name"].as_str().unwrap_or_default();
        let message = format!("Unable to compose KVM instance in '{name}'. {refusals}");
        Err(Reply::error(503, &message))
    }
}

/// Resolves the `interfaces` constraint to NICs. The VM host must run on a machine in the region.
fn requested_nics(state: &State, form: &Form, host: &Value) -> Result<Vec<Nic>, Reply> {
    let Some(text) = form.get("interfaces").filter(|text| !text.is_empty()) else {
        return Ok(Vec::new());
    };
    let wanted =
        parse_interfaces(state, text).map_err(|refused| refused.into_reply("interfaces"))?;

    let system_id = host["host"]["system_id"].as_str().unwrap_or_default();
    let Some(at) = state.node_index(system_id) else {
        let message = "Pod must be on a known host if interfaces are specified.";
        return Err(Reply::error(400, message));
    };
    let machine = &state.nodes[at];

    let mut nics = Vec::new();
    for nic in wanted {
        // Prefer the newest interface, because bonds and bridges are newer than their parents.
        let mut plugs = machine.network.interfaces.iter().rev();
        let fits = |plug: &&crate::network::Interface| {
            let mut conditions = nic.conditions.iter();
            conditions.all(|condition| condition.can_attach_to(state, machine, plug))
        };
        let Some(plug) = plugs.find(fits) else {
            let message = "This pod does not match the specified networks.";
            return Err(Reply::error(400, message));
        };

        let mut addresses = nic.conditions.iter();
        let address = addresses.find_map(|condition| condition.requested_address(state));
        nics.push(Nic {
            name: nic.label,
            vlan: plug.vlan,
            address,
            is_unconfigured: nic
                .conditions
                .iter()
                .any(InterfaceCondition::is_unconfigured),
        });
    }

    Ok(nics)
}

/// Handles `op=compose`. By default, the new VM is commissioned at once.
pub(crate) fn compose(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let (at, skip) = create_vm(state, &call.form, at)?;
    let skips_commissioning = call.form.get("skip_commissioning");
    if skips_commissioning.is_some_and(parse_checkbox) {
        make_ready(state, at, skip);
    } else {
        let user = call.user()?.name.clone();
        let tests = TestSelection::default_selection(state);
        state.commission(at, &user, &tests, skip);
    }
    let system_id = state.nodes[at].system_id();
    Ok(Reply::json(&json!({
        "system_id": system_id, "resource_uri": format!("/MAAS/api/2.0/machines/{system_id}/"),
    })))
}

/// Composes a VM for an in-process caller. The VM is deleted when it is released.
pub(crate) fn compose_on_host(
    state: &mut State,
    vm_host: u64,
    wanted: &[(&str, String)],
) -> Result<usize, Reply> {
    let mut hosts = state.objects_of(&VM_HOST).iter();
    let host = hosts.position(|host| host["id"] == vm_host);
    let host = host.ok_or_else(|| Reply::not_found("Pod"))?;
    let own = &state.objects_of(&VM_HOST)[host];
    let places = ["zone", "pool"].map(|place| (place, own[place]["id"].to_string()));
    let fields = wanted.iter().chain(&places);
    let form = Form {
        fields: fields
            .map(|(name, value)| ((*name).to_owned(), value.clone()))
            .collect(),
        ..Form::default()
    };
    let (at, skip) = create_vm(state, &form, host)?;
    state.nodes[at].is_dynamic = true;
    let tests = TestSelection::default_selection(state);
    state.commission(at, "admin", &tests, skip);
    Ok(at)
}

/// Composes a VM on the first host with enough room, for an allocation that no free machine matches. The VM is deleted
/// when it is released.
pub(crate) fn compose_for_allocation(state: &mut State, form: &Form) -> Option<usize> {
    let least = |field: &str| {
        let numbers = form.get_all(field).into_iter();
        let numbers = numbers.filter_map(|text| text.parse::<f64>().ok());
        numbers.min_by(f64::total_cmp)
    };
    let architectures = form.get_all("arch").into_iter();
    let architecture = architectures.min().map(|text| {
        if text.contains('/') {
            text.to_owned()
        } else {
            format!("{text}/generic")
        }
    });

    // Other constraints, such as `name`, are not passed to the host.
    let wanted = [
        (
            "cores",
            least("cpu_count").map(|number| number.trunc().to_string()),
        ),
        (
            "memory",
            least("mem").map(|number| number.trunc().to_string()),
        ),
        ("architecture", architecture),
        ("storage", form.get("storage").map(str::to_owned)),
        ("interfaces", form.get("interfaces").map(str::to_owned)),
    ];
    let wanted = wanted.into_iter();
    let wanted = Form {
        fields: wanted
            .filter_map(|(name, value)| Some((name.to_owned(), value?)))
            .collect(),
        ..form.clone()
    };

    let hosts = state.objects_of(&VM_HOST).iter().enumerate();
    let hosts = hosts.filter(|(_, host)| {
        host[COMPOSES_ON_DEMAND_FIELD] == true && host_matches_constraints(host, form)
    });
    let hosts: Vec<usize> = hosts.map(|(at, _)| at).collect();
    let (at, skip) = hosts
        .into_iter()
        .find_map(|host| create_vm(state, &wanted, host).ok())?;

    make_ready(state, at, skip);
    state.nodes[at].is_dynamic = true;
    Some(at)
}

/// Whether an allocation allows this host.
fn host_matches_constraints(host: &Value, form: &Form) -> bool {
    let has = |tag: &&str| array_items(&host["tags"]).iter().any(|own| own == *tag);
    let tags = form.get_all("tags");
    let not_tags = form.get_all("not_tags");
    let is_one_of = |field: &str, constraint: &str| {
        let mut wanted = form.get_all(constraint).into_iter();
        wanted.any(|wanted| host[field] == wanted)
    };
    let is_named = |field: &str, constraint: &str| {
        let is_excluded = is_one_of(field, &format!("not_{constraint}"));
        !is_excluded && (form.get(constraint).is_none() || is_one_of(field, constraint))
    };
    tags.iter().all(has)
        && (not_tags.is_empty() || !not_tags.iter().all(has))
        && form
            .get("zone")
            .is_none_or(|zone| host["zone"]["name"] == zone)
        && is_named("name", "pod")
        && is_named("type", "pod_type")
}

/// Creates a VM from a form. Returns its index and the commissioning steps to skip.
fn create_vm(state: &mut State, form: &Form, at: usize) -> Result<(usize, SkippedSteps), Reply> {
    let host = render_object(
        state,
        &VM_HOST,
        &state.objects_of(&VM_HOST)[at],
        RenderContext::Detail,
    );
    if array_items(&host["capabilities"]).is_empty() {
        let text = "VM host does not support composability.";
        return Err(Reply::error(400, text));
    }
    let wanted = VmSpec::from_form(state, form, &host)?;
    wanted.check_capacity(&host)?;
    let nics = requested_nics(state, form, &host)?;
    let parameters = state.objects_of(&VM_HOST)[at]["_parameters"].clone();
    let node = build_vm_node(state, &host, parameters, &wanted, nics.len().max(1));
    let at = state.nodes.push(node);
    let networking = !nics.is_empty();
    connect_nics(state, at, nics);
    let skip = SkippedSteps {
        networking,
        ..SkippedSteps::default()
    };
    Ok((at, skip))
}

/// Makes a new machine ready without commissioning.
fn make_ready(state: &mut State, at: usize, skip: SkippedSteps) {
    state.nodes[at].skipped = skip;
    state.discover_configuration(at);
    state.nodes[at].set("status", Status::Ready.code());
}

/// Builds the node for a new VM.
fn build_vm_node(
    state: &mut State,
    host: &Value,
    mut parameters: Value,
    wanted: &VmSpec,
    nics: usize,
) -> Node {
    let macs: Vec<String> = (0..nics)
        .map(|_| state.sequences.random_mac("00:16:3e"))
        .collect();
    let mut node = state.new_node(Kind::Machine, &macs);
    if let Some(name) = &wanted.hostname {
        node.set("hostname", name.as_str());
    }

    let kind = host["type"].as_str().unwrap_or_default();
    let identifier = if kind == "lxd" {
        "instance_name"
    } else {
        "power_id"
    };
    parameters[identifier] = node.hostname().into();
    node.power_parameters = parameters;
    node.set("power_type", kind);

    node.set("architecture", wanted.architecture.as_str());
    node.set("cpu_count", wanted.cores);
    node.set("memory", wanted.memory);

    let uri = format!("/MAAS/api/2.0/pods/{}/", host["id"]);
    let pod = json!({ "id": host["id"], "name": host["name"], "resource_uri": uri });
    node.set("pod", pod);
    node.set("virtualmachine_id", state.allocate_id("virtual machine"));
    if let Some(system_id) = host["host"]["system_id"].as_str() {
        let uri = format!("/MAAS/api/2.0/machines/{system_id}/");
        let parent = json!({ "system_id": system_id, "resource_uri": uri, "__incomplete__": true });
        node.set("parent", parent);
    }

    let tags = array_items(&host["tags"]).iter();
    let known = tags.filter(|tag| {
        state
            .find_index_by(&TAG, "name", tag.as_str().unwrap_or(""))
            .is_some()
    });
    let tags: Vec<Value> = known.cloned().collect();
    node.set("tag_names", tags);
    node.zone = wanted.zone.unwrap_or(node.zone);
    node.pool = wanted.pool.or(node.pool);
    node.domain = wanted.domain.unwrap_or(node.domain);

    let disks = ('a'..='z').zip(&wanted.disks).map(|(letter, wanted)| {
        #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
        let size = (wanted.gigabytes * 1e9) as u64;
        new_disk(&format!("sd{letter}"), size, &[])
    });
    node.disks = disks.collect();

    node
}

/// Connects a new VM's NICs to the requested networks.
fn connect_nics(state: &mut State, at: usize, nics: Vec<Nic>) {
    let subnets = state.subnets();
    let interfaces = &mut state.nodes[at].network.interfaces;
    for (interface, nic) in interfaces.iter_mut().zip(nics) {
        interface.name = nic.name;
        interface.discover_vlan(nic.vlan);
        let sequences = &mut state.sequences;
        match nic.address {
            Some((subnet, address)) => {
                let address = Some(address);
                interface.add_link(LinkMode::Static, Some(subnet), address, &subnets, sequences);
            }
            None if nic.is_unconfigured => {
                interface.ensure_link_up(&subnets, sequences);
            }
            None => interface.link_to_vlan(&subnets, sequences),
        }
    }
}
