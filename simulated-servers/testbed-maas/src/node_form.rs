//! The form for creating and updating machines, devices and controllers.

use serde_json::{Map, Value, json};

use super::call::{Call, parse_checkbox};
use super::commissioning::{SkippedSteps, TestSelection, Testing};
use super::fields::FormValidator;
use super::network::{self, Interface, Nic};
use super::node::{Kind, Node};
use super::node_ops::node_response;
use super::object::kinds::{BOOT_RESOURCE, DOMAIN, POOL, VM_HOST, ZONE};
use super::reply::{HandlerResult, Reply};
use super::sequence::Sequences;
use super::state::{State, equals_parsed_integer};
use super::status::Status;
use super::storage::layout::invalid_choice_message;
use super::storage::size;
use super::{hostname, mac_address, power_type, recorded, script_run};

/// MAAS's error message for a reference to a nonexistent object.
pub(crate) const INVALID_CHOICE: &str =
    "Select a valid choice. That choice is not one of the available choices.";

/// The recorded response for a machine that was created with only MAC addresses.
const NEW_MACHINE_JSON: &str = include_str!("../inventory/new_machine.json");

/// The characters used in system IDs.
const SYSTEM_ID_ALPHABET: &[u8] = b"4678abcdefghkmnpqrstwxy3";

/// Reads `architecture/subarchitecture`. MAAS adds the default subarchitecture only for a new machine.
fn read_architecture(
    state: &State,
    fields: &mut FormValidator<'_>,
    is_new: bool,
) -> Option<String> {
    let text = fields.trimmed_text("architecture")?;
    let full = match text.split_once('/') {
        Some(_) => text.to_owned(),
        None if !is_new => text.to_owned(),
        None => format!(
            "{text}/{}",
            fields.trimmed_text("subarchitecture").unwrap_or("generic")
        ),
    };
    let resources = state.objects_of(&BOOT_RESOURCE).iter();
    let mut known: Vec<String> = resources
        .filter_map(|resource| resource["architecture"].as_str()?.split('/').next())
        .map(|name| format!("{name}/generic"))
        .collect();
    known.sort_unstable();
    known.dedup();
    if !known.contains(&full) {
        fields.reject(
            "architecture",
            invalid_choice_message("architecture", &full, known.into_iter()),
        );
    }
    Some(full)
}

/// The ID of the generic object with this name.
fn find_id_by_name(known: &[Value], name: &str) -> Option<u64> {
    let found = known.iter().find(|value| value["name"] == name);
    found.and_then(|value| value["id"].as_u64())
}

/// Resolves a domain's ID or name to its ID.
fn resolve_domain_id(state: &State, wanted: &str) -> Option<u64> {
    let domains = state.objects_of(&DOMAIN);
    let numbered = domains
        .iter()
        .find(|domain| equals_parsed_integer(&domain["id"], wanted));
    numbered
        .and_then(|domain| domain["id"].as_u64())
        .or_else(|| find_id_by_name(domains, wanted))
}

/// Validated node settings from a form, not yet applied.
#[derive(Default)]
struct NodeSettings {
    own: Vec<(&'static str, Value)>,
    zone: Option<u64>,
    pool: Option<u64>,
    domain: Option<u64>,
    power: Option<(String, Value)>,
}

impl NodeSettings {
    fn from_fields(
        state: &State,
        call: &Call,
        node: Option<&Node>,
        kind: Kind,
        fields: &mut FormValidator<'_>,
    ) -> Result<Self, Reply> {
        let mut this = Self::default();
        let mut own = |field: &'static str, value: Value| this.own.push((field, value));
        // Non-admins can only create machines, and with fewer fields.
        let is_full = kind != Kind::Machine || call.user.as_ref().is_some_and(|user| user.admin);

        if let Some(name) = fields.trimmed_text("hostname")
            && !node.is_some_and(Node::is_controller)
        {
            match hostname::validate_hostname(state, name, node.map(Node::system_id)) {
                Err(refusal) => fields.reject("hostname", refusal),
                Ok(()) => {
                    let (host, domain) = name
                        .split_once('.')
                        .map_or((name, None), |(host, domain)| (host, Some(domain)));
                    own("hostname", host.into());
                    this.domain = domain
                        .and_then(|domain| find_id_by_name(state.objects_of(&DOMAIN), domain));
                    if domain.is_some() && this.domain.is_none() {
                        // The typo is in MAAS's message.
                        fields.reject("hostname", "Nonexistant domain.");
                    }
                }
            }
        }

        if is_full && let Some(text) = call.form.get("description") {
            own("description", text.into());
        }
        if kind == Kind::Device
            && let Some(parent) = fields.trimmed_text("parent")
        {
            if state.node_index(parent).is_none() {
                fields.reject("parent", INVALID_CHOICE);
            }
            own("parent", parent.into());
        } else if let Some(device) = node.filter(|node| node.kind == Kind::Device)
            && !device.text_field("parent").is_empty()
            && call.form.get("parent").is_none()
        {
            // MAAS defaults the field to the parent's database ID, which then fails the lookup.
            fields.reject("parent", INVALID_CHOICE);
        }

        let is_machine = kind == Kind::Machine;
        if is_machine {
            if let Some(architecture) = read_architecture(state, fields, node.is_none()) {
                own("architecture", architecture.into());
            }
            // Any update turns a null kernel into an empty string.
            let kernel = node.map_or("", |node| node.text_field("min_hwe_kernel"));
            own(
                "min_hwe_kernel",
                call.form.get("min_hwe_kernel").unwrap_or(kernel).into(),
            );
            let wanted = fields.trimmed_text("min_hwe_kernel").unwrap_or_default();
            if !wanted.is_empty() && !state.has_kernel(wanted) {
                fields.reject(
                    "min_hwe_kernel",
                    format!("No kernel matches \">={wanted}\" requirement."),
                );
            }

            if fields
                .trimmed_text("disable_ipv4")
                .is_some_and(parse_checkbox)
            {
                let message = "If specified, disable_ipv4 must be False.";
                fields.reject("disable_ipv4", message);
            }
            if let Some(text) = call.form.get("swap_size") {
                let bytes = size::parse(text);
                if bytes.is_none() && !text.is_empty() {
                    fields.reject("swap_size", format!("Invalid size for swap: {text}"));
                }
                own("swap_size", bytes.into());
            }

            if let Some(text) = fields.trimmed_text("is_dpu") {
                own("is_dpu", parse_checkbox(text).into());
                let of_node = node.map_or("", |node| node.text_field("architecture"));
                let architecture = fields.trimmed_text("architecture").unwrap_or(of_node);
                if parse_checkbox(text) && !architecture.starts_with("arm64") {
                    let message = "Invalid DPU architecture provided. Only 'arm64' architecture is supported.";
                    fields.reject("__all__", message);
                }
            }
            if is_full {
                for field in ["cpu_count", "memory"] {
                    match fields.trimmed_text(field).map(str::parse::<u64>) {
                        Some(Ok(number)) => own(field, number.into()),
                        Some(Err(_)) => fields.reject(field, "Enter a whole number."),
                        None => {}
                    }
                }
            }
        }

        if let Some(name) = fields.trimmed_text("domain") {
            let is_controller = node.is_some_and(Node::is_controller);
            this.domain = if is_controller {
                find_id_by_name(state.objects_of(&DOMAIN), name)
            } else {
                resolve_domain_id(state, name)
            };
            match this.domain {
                None if is_controller => fields.reject("domain", INVALID_CHOICE),
                None => fields.reject("domain", format!("Unable to find domain {name}")),
                Some(_) => {}
            }
        }

        for (field, known, slot) in [
            ("zone", state.objects_of(&ZONE), &mut this.zone),
            ("pool", state.objects_of(&POOL), &mut this.pool),
        ] {
            if is_full && let Some(name) = fields.trimmed_text(field) {
                *slot = find_id_by_name(known, name);
                if slot.is_none() {
                    fields.reject(field, INVALID_CHOICE);
                }
            }
        }

        if kind != Kind::Device {
            this.power = power_type::read_type_and_parameters(call, node, fields)?;
        }
        Ok(this)
    }

    fn apply(self, node: &mut Node, sequences: &mut Sequences) {
        for (field, value) in self.own {
            node.set(field, value);
        }
        node.zone = self.zone.unwrap_or(node.zone);
        node.pool = self.pool.or(node.pool);
        node.domain = self.domain.unwrap_or(node.domain);
        if let Some((name, parameters)) = self.power {
            // BMCs share an ID sequence with VM hosts.
            if !name.is_empty() && name != node.text_field("power_type") {
                sequences.next(VM_HOST.store);
            }
            node.set("power_type", name);
            node.power_parameters = parameters;
        }
    }
}

pub(crate) fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    let mut fields = FormValidator::new(&call.form)?;
    let settings = NodeSettings::from_fields(state, call, Some(node), node.kind, &mut fields)?;
    fields.finish()?;
    settings.apply(&mut state.nodes[at], &mut state.sequences);
    if call.form.get("hostname") == Some("") && !state.nodes[at].is_controller() {
        // An empty hostname is replaced with a generated name.
        let name = state.new_hostname();
        state.nodes[at].set("hostname", name);
    }
    node_response(state, at)
}

/// Returns a new node's normalized, deduplicated MAC addresses. Rejects addresses that are in use.
fn read_mac_addresses(state: &State, fields: &mut FormValidator<'_>, needed: bool) -> Vec<String> {
    let mut macs: Vec<String> = Vec::new();
    let given = fields.form.get_all("mac_addresses");
    if given.is_empty() && needed {
        fields.reject("mac_addresses", "This field is required.");
    }

    let mut refusals = Vec::new();
    for text in &given {
        match mac_address::normalize(text) {
            None => refusals.push(mac_address::invalid_mac_message(text)),
            Some(mac) if !macs.contains(&mac) => macs.push(mac),
            Some(_) => {}
        }
    }

    if refusals.is_empty() {
        let taken = macs.iter().filter_map(|mac| {
            let node = state.nodes.iter().find(|node| node.has_mac(mac))?;
            Some(format!(
                "MAC address {mac} already in use on {}.",
                node.hostname()
            ))
        });
        refusals.extend(taken);
    }
    if refusals.is_empty() {
        return macs;
    }

    if given.len() > 1 {
        let refusals = refusals.join(" \u{2014} ");
        let message = format!("One or more MAC addresses is invalid. ({refusals})");
        fields.reject("mac_addresses", message);
    } else {
        fields.reject("mac_addresses", refusals.concat());
    }
    Vec::new()
}

/// Handles `POST machines/` and `POST devices/`. By default, a machine that an admin adds is commissioned at once.
pub(crate) fn create(state: &mut State, call: &Call, kind: Kind) -> HandlerResult {
    let mut fields = FormValidator::new(&call.form)?;
    let is_machine = kind == Kind::Machine;
    let power_type = fields.trimmed_text("power_type").unwrap_or_default();
    // Architecture and MAC addresses are optional for IPMI machines, which their BMC identifies, and for deployed
    // machines without a power type.
    let is_deployed = fields.trimmed_text("deployed").is_some_and(parse_checkbox);
    let is_needed = power_type != "ipmi" && !(is_deployed && power_type.is_empty());
    if is_machine && is_needed {
        fields.required_text("architecture");
    }

    let kernel = fields.trimmed_text("min_hwe_kernel");
    if is_machine && kernel.is_some_and(|name| !name.contains("hwe-") && !name.contains("ga-")) {
        let message = "min_hwe_kernel must start with \"hwe-\" or \"ga-\"";
        return Err(Reply::error(400, message));
    }
    let macs = read_mac_addresses(state, &mut fields, is_needed);
    if is_machine && !["", "ipmi"].contains(&power_type) && macs.is_empty() {
        let message = format!("Can't set power type to {power_type} without network interfaces");
        fields.reject("power_type", message);
    }
    let settings = NodeSettings::from_fields(state, call, None, kind, &mut fields)?;
    fields.finish()?;

    // Invalid testing scripts prevent commissioning, but the machine is still created.
    let mut of_commissioning = FormValidator::new(&call.form)?;
    let tests = TestSelection::from_fields(state, None, &mut of_commissioning, Testing::Optional);
    let admin = call.user.as_ref().is_some_and(|user| user.admin);
    let is_deployed = is_machine && admin && is_deployed;
    let wants_commissioning =
        !is_machine || call.form.get("commission").is_none() || call.form_flag("commission")?;
    let commission = is_machine
        && admin
        && wants_commissioning
        && !is_deployed
        && !of_commissioning.has_errors();

    // MAAS detects the missing power type only when it commissions the new machine.
    if commission && power_type.is_empty() {
        // The rolled-back interfaces have consumed their IDs.
        for _ in &macs {
            state.sequences.next("interface");
        }
        return Err(Reply::error(500, UNCONFIGURED_POWER_TYPE));
    }

    let mut node = state.new_node(kind, &macs);
    let has_domain = settings.domain.is_some();
    settings.apply(&mut node, &mut state.sequences);
    node.storage.firmware = recorded::infer_firmware(
        node.text_field("architecture"),
        node.text_field("bios_boot_method"),
    );
    if kind == Kind::Device {
        node.set("owner", call.user()?.name.clone());
        if !has_domain && let Some(parent) = state.node_index(node.text_field("parent")) {
            node.domain = state.nodes[parent].domain;
        }
    }
    let at = state.nodes.push(node);

    if is_deployed {
        let user = call.user()?.name.clone();
        let set = state.start_scripts(at, script_run::COMMISSIONING, |_| true, None);
        let node = &mut state.nodes[at];
        node.set("status", Status::Deployed.code());
        node.set("owner", user);
        node.set("current_commissioning_result_id", set);
    }
    if commission {
        let user = call.user()?.name.clone();
        state.commission(at, &user, &tests, SkippedSteps::default());
    }

    if call.user.is_none() {
        return Ok(Reply::json(&anonymous_view(state, at)));
    }
    node_response(state, at)
}

/// MAAS's error message for a power action on a machine without a power type.
pub(crate) const UNCONFIGURED_POWER_TYPE: &str =
    "Unconfigured power type. Please configure the power type and try again.";

/// Renders an enlisted machine for an anonymous caller: few fields, and no URIs for its domain and zone.
fn anonymous_view(state: &State, at: usize) -> Value {
    const ANONYMOUS_FIELDS: [&str; 14] = [
        "architecture",
        "domain",
        "fqdn",
        "hostname",
        "node_type",
        "power_state",
        "power_type",
        "resource_uri",
        "status",
        "status_action",
        "status_message",
        "status_name",
        "system_id",
        "zone",
    ];
    let mut json = json!(state.node_view_at(at));
    if let Some(json) = json.as_object_mut() {
        json.retain(|name, _| ANONYMOUS_FIELDS.contains(&name.as_str()));
    }
    for field in ["domain", "zone"] {
        if let Some(object) = json[field].as_object_mut() {
            object.remove("resource_uri");
        }
    }
    json
}

/// The default API fields of a new node.
pub(crate) fn default_node_fields(kind: Kind) -> Map<String, Value> {
    if kind == Kind::Machine {
        return serde_json::from_str(NEW_MACHINE_JSON).unwrap_or_default();
    }
    let mut blank = json!({ "tag_names": [], "owner": null, "node_type": kind.code() });
    if kind == Kind::Device {
        blank["parent"] = Value::Null;
        blank["address_ttl"] = Value::Null;
    }
    blank.as_object().cloned().unwrap_or_default()
}
impl State {
    /// Generates an unused system ID.
    pub(crate) fn new_system_id(&mut self) -> String {
        loop {
            let id = self.sequences.random_string(SYSTEM_ID_ALPHABET, 6);
            if self.node_index(&id).is_none() {
                return id;
            }
        }
    }

    /// Creates a node with default fields and one interface per MAC address.
    pub(crate) fn new_node(&mut self, kind: Kind, macs: &[String]) -> Node {
        let system_id = self.new_system_id();
        let mut node = recorded::parse_node(default_node_fields(kind));
        node.initial_state = None;
        node.zone = 1;
        node.pool = (kind == Kind::Machine).then_some(0);
        node.set("hostname", self.new_hostname());
        node.set("description", "");
        node.set("system_id", system_id);
        if kind == Kind::Machine {
            node.set("power_type", "");
        }
        for (index, mac) in macs.iter().enumerate() {
            let id = self.sequences.next("interface");
            let mut interface = Interface::new(
                id,
                format!("eth{index}"),
                network::Kind::Physical,
                mac.clone(),
            );
            interface.nic = Nic {
                link_connected: true,
                numa_node: (kind == Kind::Machine).then_some(0),
                ..Nic::default()
            };
            node.network.interfaces.push(interface.mark_commissioned());
        }
        node
    }
}
