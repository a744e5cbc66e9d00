//! Parses the form fields of an interface: name, VLAN, parameters and parents.

use serde_json::{Map, Value};

use super::{Interface, Kind, Nic};
use crate::fields::FormValidator;
use crate::mac_address;
use crate::node::Node;
use crate::state::{State, equals_parsed_integer};
use crate::storage::block_device::add_unique_tag;
use crate::storage::layout::invalid_choice_message;
use crate::{call::parse_checkbox, form::Form};

/// The type and default value of a parameter.
enum ParamType {
    /// A number, with its maximum and its default.
    Number(u64, u64),
    Flag(bool),
    Choice(&'static [&'static str]),
}

/// Bond and bridge parameters with their defaults. The first choice is the default.
const BOND_AND_BRIDGE_PARAMS: [(Kind, &str, ParamType); 10] = [
    (
        Kind::Bond,
        "bond_mode",
        ParamType::Choice(&[
            "balance-rr",
            "active-backup",
            "balance-xor",
            "broadcast",
            "802.3ad",
            "balance-tlb",
            "balance-alb",
        ]),
    ),
    (Kind::Bond, "bond_miimon", ParamType::Number(u64::MAX, 100)),
    (Kind::Bond, "bond_downdelay", ParamType::Number(u64::MAX, 0)),
    (Kind::Bond, "bond_updelay", ParamType::Number(u64::MAX, 0)),
    (Kind::Bond, "bond_num_grat_arp", ParamType::Number(255, 1)),
    (
        Kind::Bond,
        "bond_lacp_rate",
        ParamType::Choice(&["fast", "slow"]),
    ),
    (
        Kind::Bond,
        "bond_xmit_hash_policy",
        ParamType::Choice(&["layer2", "layer2+3", "layer3+4", "encap2+3", "encap3+4"]),
    ),
    (
        Kind::Bridge,
        "bridge_type",
        ParamType::Choice(&["standard", "ovs"]),
    ),
    (Kind::Bridge, "bridge_stp", ParamType::Flag(false)),
    (Kind::Bridge, "bridge_fd", ParamType::Number(u64::MAX, 15)),
];

/// Parses a nullable boolean. An unrecognized value gives `None`.
pub(super) fn parse_nullable_bool(text: &str) -> Option<bool> {
    match text {
        "true" | "True" | "2" => Some(true),
        "false" | "False" | "3" => Some(false),
        _ => None,
    }
}

/// Whether a form describes a new interface or changes an existing one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FormPurpose {
    Create,
    Update,
}

/// Reads an interface's parameters from the form, and applies the defaults if the interface is new.
pub(super) fn read_params(
    fields: &mut FormValidator<'_>,
    kind: Kind,
    purpose: FormPurpose,
    params: &mut Map<String, Value>,
) {
    let mtu = read_integer(fields, "mtu", 552, u64::MAX).map(Value::from);
    let accept_ra = fields
        .trimmed_text("accept_ra")
        .and_then(parse_nullable_bool)
        .map(Value::from);
    for (field, name, value) in [("mtu", "mtu", mtu), ("accept_ra", "accept-ra", accept_ra)] {
        if let Some(value) = value {
            params.insert(name.to_owned(), value);
        } else if fields.form.get(field) == Some("") {
            params.remove(name);
        }
    }

    for (_, name, param) in BOND_AND_BRIDGE_PARAMS.iter().filter(|(of, ..)| *of == kind) {
        let given = match param {
            ParamType::Number(most, _) => read_integer(fields, name, 0, *most).map(Value::from),
            ParamType::Flag(_) => fields
                .trimmed_text(name)
                .and_then(parse_nullable_bool)
                .map(Value::from),
            ParamType::Choice(known) => fields.trimmed_text(name).map(|text| {
                if !known.contains(&text) {
                    let known = known.iter().map(|name| (*name).to_owned());
                    fields.reject(name, invalid_choice_message(name, text, known));
                }
                text.into()
            }),
        };
        let default = || match param {
            ParamType::Number(_, number) => (*number).into(),
            ParamType::Flag(flag) => (*flag).into(),
            ParamType::Choice(known) => known[0].into(),
        };
        if let Some(value) = given.or_else(|| (purpose == FormPurpose::Create).then(default)) {
            params.insert((*name).to_owned(), value);
        }
    }
}

fn read_integer(fields: &mut FormValidator<'_>, field: &str, least: u64, most: u64) -> Option<u64> {
    let text = fields.trimmed_text(field)?;
    match text.parse::<i128>() {
        Ok(number) if number > most.into() => fields.reject(
            field,
            format!("Ensure this value is less than or equal to {most}."),
        ),
        Ok(number) if number >= least.into() => return u64::try_from(number).ok(),
        Ok(_) => fields.reject(
            field,
            format!("Ensure this value is greater than or equal to {least}."),
        ),
        Err(_) => fields.reject(field, "Enter a whole number."),
    }
    None
}

/// Reads a MAC address, preserving its case. It must be unique among physical interfaces.
pub(super) fn read_mac_address(
    state: &State,
    fields: &mut FormValidator<'_>,
    kind: Kind,
    own: Option<u64>,
) -> Option<String> {
    let text = fields.trimmed_text("mac_address")?;
    if mac_address::normalize(text) != Some(text.to_ascii_lowercase()) {
        fields.reject("mac_address", mac_address::invalid_mac_message(text));
        return None;
    }
    if kind != Kind::Physical {
        return Some(text.to_owned());
    }

    for node in &state.nodes {
        let same = |interface: &&Interface| {
            interface.mac_address == text
                && interface.kind == Kind::Physical
                && Some(interface.id) != own
        };
        if let Some(interface) = node.network.interfaces.iter().find(same) {
            let name = &interface.name;
            let host = node.hostname();
            fields.reject(
                "mac_address",
                format!("This MAC address is already in use by {name} (physical) on {host}."),
            );
        }
    }
    Some(text.to_owned())
}

/// Returns the ID and VID of the VLAN in the form.
pub(super) fn read_vlan_id_and_vid(
    state: &State,
    fields: &mut FormValidator<'_>,
) -> Option<(u64, u64)> {
    let text = fields.trimmed_text("vlan")?;
    let found = state
        .vlan_values()
        .find(|vlan| equals_parsed_integer(&vlan["id"], text));
    let Some(found) = found else {
        fields.reject(
            "vlan",
            "Select a valid choice. That choice is not one of the available choices.",
        );
        return None;
    };
    Some((found["id"].as_u64()?, found["vid"].as_u64()?))
}

pub(super) fn parse_tags(text: &str) -> Vec<String> {
    let mut tags = Vec::new();
    for tag in text.split(',').map(str::trim).filter(|tag| !tag.is_empty()) {
        add_unique_tag(&mut tags, tag);
    }
    tags
}

const INVALID_NAME_MESSAGE: &str = "The interface name must be 1 to 15 characters long and can only contain alphanumeric characters, hyphens ('-'), underscores ('_'), periods ('.'), and colons (':').";

/// Validates the length and characters of an interface name.
pub(super) fn check_name(fields: &mut FormValidator<'_>, name: &str) {
    let is_letter = |letter: char| letter.is_alphanumeric() || "-_.:".contains(letter);
    if name.chars().count() > 15 || !name.chars().all(is_letter) {
        fields.reject("name", INVALID_NAME_MESSAGE);
    }
}

/// Checks that the name is unused. Only the forms for physical and VLAN interfaces do this.
pub(super) fn check_name_unused(
    node: &Node,
    fields: &mut FormValidator<'_>,
    name: &str,
    own: Option<u64>,
) {
    let mut interfaces = node.network.interfaces.iter();
    if interfaces.any(|interface| interface.name == name && Some(interface.id) != own) {
        let message = format!(
            "Node {} already has an interface named '{name}'.",
            node.id_and_hostname()
        );
        fields.reject("name", message);
    }
}

/// Reads a NIC's speeds and link state from a form.
pub(super) fn read_nic_settings(fields: &mut FormValidator<'_>, old: Option<&Nic>) -> Nic {
    let mut nic = old.cloned().unwrap_or_default();
    if let Some(text) = fields.trimmed_text("link_connected") {
        nic.link_connected = parse_checkbox(text);
    }
    if let Some(speed) = read_integer(fields, "interface_speed", 0, u64::MAX) {
        nic.interface_speed = speed;
    }
    if let Some(speed) = read_integer(fields, "link_speed", 0, u64::MAX) {
        nic.link_speed = speed;
    }
    let was_down = old.is_some_and(|old| !old.link_connected);
    if was_down && !nic.link_connected && nic.link_speed != 0 {
        fields.reject(
            "__all__",
            "link_speed cannot be set when link_connected is false.",
        );
    }
    nic
}

/// Returns the last value of `parent`, or else all values of `parents`.
pub(super) fn submitted_parents(form: &Form, kind: Kind) -> Option<Vec<&str>> {
    if kind != Kind::Bond
        && let Some(parent) = form.get("parent")
    {
        return Some(vec![parent]);
    }
    let all = form.get_all("parents");
    (!all.is_empty()).then_some(all)
}

/// Validates the submitted parents and returns their IDs, or `None` if they are invalid.
pub(super) fn resolve_parent_ids(
    node: &Node,
    fields: &mut FormValidator<'_>,
    field: &str,
    kind: Kind,
    submitted: &[&str],
    own: Option<u64>,
) -> Option<Vec<u64>> {
    let network = &node.network;
    let mut parents = Vec::new();
    for value in submitted {
        match value.parse::<u64>() {
            Ok(id) if network.interface(id).is_some() => parents.push(id),
            Ok(_) => fields.reject_invalid_choice(field, value),
            Err(_) => fields.reject(field, format!("“{value}” is not a valid value.")),
        }
        if fields.has_field_error(field) {
            return None;
        }
    }
    // Sort by ID, which is creation order.
    parents.sort_unstable();
    parents.dedup();

    let has_child = |kinds: &[Kind]| {
        let mut children = network.children(parents[0]);
        children.any(|child| kinds.contains(&child.kind) && Some(child.id) != own)
    };
    let is_of_kind = |kind: Kind| {
        let parent = network.interface(parents[0]);
        parent.is_some_and(|parent| parent.kind == kind)
    };
    let refusal = match kind {
        Kind::Physical if !parents.is_empty() => "A physical interface cannot have parents.",
        Kind::Bond if parents.is_empty() => "A bond interface must have one or more parents.",
        Kind::Bridge if parents.len() != 1 => "A bridge interface must have exactly one parent.",
        Kind::Bridge if is_of_kind(Kind::Bridge) => {
            "A bridge interface can't have another bridge interface as parent."
        }
        Kind::Bridge if has_child(&[Kind::Bond, Kind::Bridge]) => {
            "A bridge interface can't have a parent that is already in a bond or a bridge."
        }
        Kind::Vlan if parents.len() != 1 => "A VLAN interface must have exactly one parent.",
        Kind::Vlan if is_of_kind(Kind::Vlan) => {
            "A VLAN interface can't have another VLAN interface as parent."
        }
        Kind::Vlan if has_child(&[Kind::Bond]) => {
            "A VLAN interface can't have a parent that is already in a bond."
        }
        _ => return Some(parents),
    };
    fields.reject(field, refusal);
    None
}

/// Checks that a bond's parents have no other children.
pub(super) fn check_parents_unused(
    node: &Node,
    fields: &mut FormValidator<'_>,
    parents: &[u64],
    own: Option<u64>,
) {
    let is_used = |id: &&u64| {
        let mut children = node.network.children(**id);
        children.any(|child| Some(child.id) != own)
    };
    let used = parents.iter().filter(is_used);
    let mut names: Vec<&str> = used
        .filter_map(|id| node.network.interface(*id))
        .map(|parent| parent.name.as_str())
        .collect();
    names.sort_unstable();
    if !names.is_empty() {
        let message = format!("Interfaces already in-use: {}.", names.join(", "));
        fields.reject("parents", message);
    }
}
