//! Parses and validates the values of constraints and filters.

use serde_json::Value;

use super::machine_filter::{ConstraintPurpose, NodePredicate};
use super::network::Network;
use super::node::Node;
use super::node_device::PciDevice;
use super::object::subnet;
use super::reply::Reply;
use super::state::{State, equals_parsed_integer};
/// An invalid constraint: either a field error or a complete error response.
pub(crate) enum ConstraintError {
    Field(String),
    Request(Reply),
}

impl ConstraintError {
    pub(super) fn unknown_constraint() -> Self {
        Self::Field("No such constraint.".to_owned())
    }

    /// Converts the error to a response that reports only this field.
    pub(crate) fn into_reply(self, field: &str) -> Reply {
        match self {
            Self::Field(message) => Reply::field_error(field, &message),
            Self::Request(reply) => reply,
        }
    }
}

pub(super) fn is_negatable(name: &str, plain: &str, purpose: ConstraintPurpose) -> bool {
    let with_in = name.starts_with("not_in_");
    match plain {
        "zone" | "pool" => with_in,
        "tags" | "subnets" | "vlans" | "fabrics" | "fabric_classes" | "arch" | "owner"
        | "power_state" | "pod" | "pod_type" | "deployment_target" | "link_speed" => !with_in,
        "hostname" | "id" | "system_id" | "domain" | "agent_name" | "mac_address" | "status" => {
            !with_in && purpose == ConstraintPurpose::List
        }
        _ => false,
    }
}

pub(super) fn field_is_one_of(
    values: Vec<String>,
    field: impl Fn(&Node) -> String + 'static,
) -> NodePredicate {
    Box::new(move |machine| values.contains(&field(machine)))
}

/// The IDs of the objects with these names.
pub(super) fn ids_for_names(known: &[Value], names: &[&str]) -> Vec<u64> {
    let named = known
        .iter()
        .filter(|object| names.iter().any(|name| object["name"] == *name));
    named.filter_map(|object| object["id"].as_u64()).collect()
}

pub(super) fn invalid_choice_error(value: &str) -> ConstraintError {
    ConstraintError::Field(format!(
        "Select a valid choice. {value} is not one of the available choices."
    ))
}

pub(super) fn validate_choices(values: &[&str], known: &[&str]) -> Result<(), ConstraintError> {
    match values.iter().find(|value| !known.contains(value)) {
        Some(bad) => Err(invalid_choice_error(bad)),
        None => Ok(()),
    }
}

pub(super) fn unknown_names<'v>(known: &[Value], values: &[&'v str]) -> Vec<&'v str> {
    values
        .iter()
        .copied()
        .filter(|value| !known.iter().any(|object| object["name"] == *value))
        .collect()
}

pub(super) fn smallest_number(values: &[&str]) -> Option<f64> {
    let numbers: Option<Vec<f64>> = values
        .iter()
        .map(|value| value.trim().parse::<f64>().ok())
        .collect();
    numbers?.into_iter().reduce(f64::min)
}

pub(super) fn format_python_float(number: f64) -> String {
    if number.fract() == 0.0 {
        format!("{number:.1}")
    } else {
        number.to_string()
    }
}

/// Parses a `devices=vendor_id=8086,product_id=…` constraint into key-value pairs.
pub(super) fn parse_device_constraint(
    text: &str,
) -> Result<Vec<(String, String)>, ConstraintError> {
    let pairs = text.split(',').map(|pair| {
        let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
        if PciDevice::CONSTRAINT_KEYS.contains(&key) {
            return Ok((key.to_owned(), value.to_owned()));
        }
        // MAAS's message lacks the closing quote.
        Err(ConstraintError::Field(format!(
            "Unknown devices constraint: '{key}"
        )))
    });
    pairs.collect()
}

/// The IDs of the subnets or VLANs that a machine is linked to.
pub(super) fn linked_subnet_or_vlan_ids<'m>(
    network: &'m Network,
    key: &'static str,
) -> Box<dyn Iterator<Item = u64> + 'm> {
    if key == "vlan" {
        Box::new(
            network
                .interfaces
                .iter()
                .filter_map(|interface| interface.vlan),
        )
    } else {
        Box::new(network.links().filter_map(|link| link.subnet))
    }
}

/// The subnets or VLANs that a specifier such as `name:lab-ten` or `cidr:10.0.0.0/24` names.
pub(super) fn resolve_specifier_ids(
    state: &State,
    plain: &str,
    specifier: &str,
) -> Result<Vec<u64>, ConstraintError> {
    let ids: Vec<u64> = if plain == "subnets" {
        subnet::subnets_for_specifier(state, specifier)
            .into_iter()
            .filter_map(|subnet| subnet["id"].as_u64())
            .collect()
    } else {
        // A number without a prefix is a VID, not an ID.
        let (kind, wanted) = specifier.split_once(':').unwrap_or(("", specifier));
        let is_tag = kind == "vid" || kind.is_empty();
        if is_tag && wanted.parse::<u64>().is_ok_and(|tag| tag > 4094) {
            let message = "VLAN tag (VID) out of range (0-4094; 0 for untagged.)";
            return Err(ConstraintError::Field(message.to_owned()));
        }
        state
            .vlan_values()
            .filter(|vlan| match kind {
                "name" => vlan["name"] == wanted,
                "vid" => equals_parsed_integer(&vlan["vid"], wanted),
                "fabric" => vlan["fabric"] == wanted,
                "space" => vlan["space"] == wanted,
                "id" => equals_parsed_integer(&vlan["id"], wanted),
                _ => equals_parsed_integer(&vlan["vid"], wanted) || vlan["name"] == wanted,
            })
            .filter_map(|vlan| vlan["id"].as_u64())
            .collect()
    };

    if ids.is_empty() {
        return Err(ConstraintError::Field(format!(
            "No matching {plain} found."
        )));
    }
    Ok(ids)
}
