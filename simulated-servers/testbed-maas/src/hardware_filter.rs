//! Constraints on the disks and interfaces of a machine, in the syntax of `storage=` and `interfaces=`.

use serde_json::Value;

use super::filter_value::ConstraintError;
use super::network::Interface;
use super::node::Node;
use super::object::kinds::{SPACE, SUBNET};
use super::object::space::UNDEFINED_SPACE;
use super::object::subnet;
use super::reply::Reply;
use super::state::{State, equals_parsed_integer};

/// One disk of a storage constraint.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct DiskConstraint {
    pub(crate) label: Option<String>,
    pub(crate) gigabytes: f64,
    pub(crate) tags: Vec<String>,
}

/// One interface of an interfaces constraint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct InterfaceConstraint {
    pub(crate) label: String,
    pub(crate) conditions: Vec<InterfaceCondition>,
}

/// One `key=value` condition of an interface constraint. Any of its values may match.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct InterfaceCondition {
    key: String,
    negated: bool,
    values: Vec<String>,
    /// The IDs of the VLANs or subnets that match `values`.
    ids: Vec<u64>,
}

const INTERFACE_KEYS: [&str; 15] = [
    "id",
    "fabric",
    "fabric_class",
    "ip",
    "mode",
    "name",
    "hostname",
    "subnet",
    "space",
    "subnet_cidr",
    "type",
    "vlan",
    "vid",
    "tag",
    "link_speed",
];

impl InterfaceCondition {
    /// Resolves `values` to VLAN or subnet IDs.
    fn resolve_network_ids(&mut self, state: &State) {
        let is_requested = |object: &Value, wanted: &str| match self.key.as_str() {
            "fabric" => {
                object["fabric"] == wanted || equals_parsed_integer(&object["fabric_id"], wanted)
            }
            "space" => object["space"] == wanted,
            "subnet_cidr" => object["cidr"] == wanted,
            "vid" => equals_parsed_integer(&object["vid"], wanted),
            "vlan" => equals_parsed_integer(&object["vid"], wanted) || object["name"] == wanted,
            _ => object["name"] == wanted || equals_parsed_integer(&object["id"], wanted),
        };
        let is_any = |object: &&Value| {
            self.values
                .iter()
                .any(|wanted| is_requested(object, wanted))
        };

        self.ids = match self.key.as_str() {
            "fabric" | "space" | "vlan" | "vid" => state
                .vlan_values()
                .filter(is_any)
                .filter_map(|vlan| vlan["id"].as_u64())
                .collect(),
            "subnet" | "subnet_cidr" => state
                .objects_of(&SUBNET)
                .iter()
                .filter(is_any)
                .filter_map(|subnet| subnet["id"].as_u64())
                .collect(),
            _ => return,
        };
    }

    /// The subnet ID and IP address that this condition requests for a new VM.
    pub(crate) fn requested_address(&self, state: &State) -> Option<(u64, String)> {
        if self.key != "ip" {
            return None;
        }

        let wanted = self.values.first()?;
        let subnet = subnet::subnet_containing(state, wanted)?["id"].as_u64()?;
        Some((subnet, wanted.clone()))
    }

    /// Whether this condition requests an interface without an IP address.
    pub(crate) fn is_unconfigured(&self) -> bool {
        self.key == "mode" && self.values.iter().any(|mode| mode == "unconfigured")
    }

    /// Whether this condition allows a new VM's NIC to attach to the given interface of the VM host.
    pub(crate) fn can_attach_to(&self, state: &State, host: &Node, interface: &Interface) -> bool {
        match self.key.as_str() {
            "ip" => {
                let subnets = state.subnets();
                let wanted = self
                    .requested_address(state)
                    .and_then(|(id, _)| subnets.get(&id));
                wanted.is_some_and(|facts| Some(facts.vlan) == interface.vlan)
            }
            "mode" => true,
            _ => self.matches_interface(host, interface),
        }
    }

    /// Whether the interface satisfies this condition.
    pub(crate) fn matches_interface(&self, machine: &Node, interface: &Interface) -> bool {
        let any = |fits: &dyn Fn(&str) -> bool| self.values.iter().any(|wanted| fits(wanted));
        let fits = match self.key.as_str() {
            "fabric" | "space" | "vlan" | "vid" => {
                interface.vlan.is_some_and(|id| self.ids.contains(&id))
            }
            "subnet" | "subnet_cidr" => {
                let mut subnets = interface.links.iter().filter_map(|link| link.subnet);
                subnets.any(|id| self.ids.contains(&id))
            }
            "id" => any(&|wanted| interface.id.to_string() == wanted),
            "ip" => any(&|wanted| {
                interface
                    .links
                    .iter()
                    .any(|link| link.address.as_deref() == Some(wanted))
            }),
            "mode" => interface.links.iter().any(|link| link.address.is_none()),
            "name" => any(&|wanted| interface.name == wanted),
            "hostname" => any(&|wanted| machine.hostname() == wanted),
            "type" => any(&|wanted| interface.kind.name() == wanted),
            "tag" => any(&|wanted| interface.tags.iter().any(|tag| tag == wanted)),
            "link_speed" => any(&|wanted| {
                wanted
                    .parse::<u64>()
                    .is_ok_and(|least| interface.nic.link_speed >= least)
            }),
            _ => false,
        };
        fits != self.negated
    }
}

/// Parses a storage constraint, such as `label:50(ssd,sata),400`.
pub(crate) fn parse_storage(text: &str) -> Option<Vec<DiskConstraint>> {
    let mut disks = Vec::new();
    let mut rest = text;
    loop {
        let end = rest.find(['(', ',']).unwrap_or(rest.len());
        let (head, tail) = rest.split_at(end);
        let (tags, tail) = match tail.strip_prefix('(') {
            Some(inner) => {
                let (tags, tail) = inner.split_once(')')?;
                let tags = tags.split(',').map(str::to_owned).collect();
                (tags, tail)
            }
            None => (Vec::new(), tail),
        };

        let (label, size) = match head.split_once(':') {
            Some((label, size)) => (Some(label), size),
            None => (None, head),
        };
        if label.is_some_and(|label| {
            label.is_empty() || !label.chars().all(|c| c.is_ascii_alphanumeric())
        }) {
            return None;
        }
        if !size.chars().all(|c| c.is_ascii_digit() || c == '.') {
            return None;
        }

        disks.push(DiskConstraint {
            label: label.map(str::to_owned),
            gigabytes: size.parse().ok()?,
            tags,
        });
        if tail.is_empty() {
            return Some(disks);
        }
        rest = tail.strip_prefix(',')?;
    }
}

/// Parses an interfaces constraint of the form `label:key=value,key=value;label:…`.
pub(crate) fn parse_interfaces(
    state: &State,
    text: &str,
) -> Result<Vec<InterfaceConstraint>, ConstraintError> {
    if text.len() < 2 {
        return Ok(Vec::new());
    }

    let mut labels: Vec<&str> = Vec::new();
    text.split(';')
        .map(|group| {
            let malformed = |pair: &str| {
                ConstraintError::Field(format!("Malformed key/value pair in constraint: '{pair}'"))
            };
            let (label, conditions) = group.split_once(':').ok_or_else(|| {
                ConstraintError::Field(format!(
                    "Malformed constraint: '{group}' (required format: '<label>:<key>=<value>[,<key2>=<value2>[,...]]')"
                ))
            })?;

            let is_word = |c: char| c.is_ascii_alphanumeric() || "-_".contains(c);
            if !label.starts_with(|c: char| c.is_ascii_alphanumeric()) || !label.chars().all(is_word) {
                return Err(ConstraintError::Field(format!(
                    "Invalid label name: '{label}' (Must begin with an alphanumeric character, and include only alphanumeric characters, dashes, and underscores.)"
                )));
            }
            if labels.contains(&label) {
                let message = format!("Constraint label defined more than once: '{label}'");
                return Err(ConstraintError::Field(message));
            }
            labels.push(label);

            let mut wanted: Vec<InterfaceCondition> = Vec::new();
            for condition in conditions.split(',') {
                let (key, value) = condition.split_once('=').ok_or_else(|| malformed(condition))?;
                let (plain, negated) = key
                    .strip_prefix("not_")
                    .map_or((key, false), |plain| (plain, true));
                if !INTERFACE_KEYS.contains(&plain) {
                    // MAAS's message lacks the closing quote.
                    return Err(ConstraintError::Field(format!("Unknown interfaces constraint: '{key}")));
                }
                if key == "mode" && value != "unconfigured" {
                    let message = "The only valid value for 'mode' is 'unconfigured'.";
                    return Err(ConstraintError::Request(Reply::error(400, message)));
                }
                if plain == "space" && value != UNDEFINED_SPACE {
                    state.resolve_path(&SPACE, &[value.to_owned()]).map_err(ConstraintError::Request)?;
                }

                match wanted
                    .iter_mut()
                    .find(|known| known.key == plain && known.negated == negated)
                {
                    Some(known) => known.values.push(value.to_owned()),
                    None => wanted.push(InterfaceCondition {
                        key: plain.to_owned(),
                        negated,
                        values: vec![value.to_owned()],
                        ids: Vec::new(),
                    }),
                }
            }

            wanted
                .iter_mut()
                .for_each(|condition| condition.resolve_network_ids(state));
            Ok(InterfaceConstraint {
                label: label.to_owned(),
                conditions: wanted,
            })
        })
        .collect()
}
