//! Matches machines against list filters and `op=allocate` constraints.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::filter_value::{
    ConstraintError, field_is_one_of, format_python_float, ids_for_names, invalid_choice_error,
    is_negatable, linked_subnet_or_vlan_ids, parse_device_constraint, resolve_specifier_ids,
    smallest_number, unknown_names, validate_choices,
};
use super::hardware_filter::{
    DiskConstraint, InterfaceConstraint, parse_interfaces, parse_storage,
};
use super::mac_address;
use super::node::Node;
use super::object::kinds::{BOOT_RESOURCE, DOMAIN, POOL, TAG, ZONE};
use super::reply::Reply;
use super::state::State;
use super::status::Status;
use super::storage::{BlockDevice, FileSystemSlots, Volume};

/// Whether constraints filter a machine list or an allocation. A few parameter names differ between the two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ConstraintPurpose {
    List,
    Allocate,
}

/// Parameters of `op=allocate` that are options, not constraints.
const ALLOCATE_OPTIONS: [&str; 9] = [
    "op",
    "agent_name",
    "comment",
    "dry_run",
    "verbose",
    "bridge_all",
    "bridge_type",
    "bridge_stp",
    "bridge_fd",
];

pub(super) type NodePredicate = Box<dyn Fn(&Node) -> bool>;

/// Parsed constraints.
pub(crate) struct Constraints {
    tests: Vec<NodePredicate>,
    storage: Vec<DiskConstraint>,
    interfaces: Vec<InterfaceConstraint>,
    /// The constraints as MAAS prints them in errors: `cpu_count=1000.0`.
    pub(crate) resolved: String,
}

/// The tag that makes a storage constraint match partitions.
const PARTITION_TAG: &str = "partition";

/// The identifier of a disk or partition in an allocation response.
fn volume_identifier(volume: Volume) -> Value {
    match volume {
        Volume::Device(id) => id.into(),
        Volume::Partition(id) => format!("partition:{id}").into(),
    }
}

/// The interfaces of a node that meet every condition.
fn matching_interfaces(wanted: &InterfaceConstraint, node: &Node) -> Vec<u64> {
    let fit = node.network.interfaces.iter().filter(|interface| {
        let mut conditions = wanted.conditions.iter();
        conditions.all(|condition| condition.matches_interface(node, interface))
    });
    fit.map(|interface| interface.id).collect()
}

impl Constraints {
    /// Parses constraints, and reports all errors together, by field.
    pub(crate) fn parse(
        state: &State,
        pairs: &[(String, String)],
        purpose: ConstraintPurpose,
    ) -> Result<Self, Reply> {
        let mut given: Vec<(&str, Vec<&str>)> = Vec::new();
        for (name, value) in pairs {
            match given.iter_mut().find(|(known, _)| known == name) {
                Some((_, values)) => values.push(value),
                None => given.push((name, vec![value])),
            }
        }

        let mut this = Self {
            tests: Vec::new(),
            storage: Vec::new(),
            interfaces: Vec::new(),
            resolved: String::new(),
        };
        let mut errors = Map::new();
        let mut resolved = BTreeMap::new();

        for (name, values) in given {
            let is_option = match purpose {
                ConstraintPurpose::List => {
                    name == "op"
                        || name == "format"
                        || name == "callback"
                        || name.starts_with("oauth_")
                }
                ConstraintPurpose::Allocate => ALLOCATE_OPTIONS.contains(&name),
            };
            if is_option {
                continue;
            }
            match this.add_constraint(state, name, &values, purpose) {
                Ok(text) => {
                    resolved.insert(name.to_owned(), text);
                }
                Err(ConstraintError::Field(message)) => {
                    errors.insert(name.to_owned(), json!([message]));
                }
                Err(ConstraintError::Request(reply)) => return Err(reply),
            }
        }

        if !errors.is_empty() {
            return Err(Reply::form_errors(&Value::Object(errors)));
        }

        let resolved: Vec<String> = resolved
            .iter()
            .map(|(name, text)| format!("{name}={text}"))
            .collect();
        this.resolved = resolved.join(" ");
        Ok(this)
    }

    pub(crate) fn matches(&self, machine: &Node) -> bool {
        self.tests.iter().all(|test| test(machine))
            && (self.storage.is_empty() || self.match_storage(machine).is_some())
            && (self.interfaces.is_empty() || self.match_interfaces(machine).is_some())
    }

    /// Builds `constraints_by_type`, which maps each label to the IDs of the matching disks or interfaces.
    pub(crate) fn constraints_by_type(&self, machine: &Node) -> Value {
        let mut by_type = Map::new();
        let mut insert = |name: &str, found: Map<String, Value>| {
            if !found.is_empty() {
                by_type.insert(name.to_owned(), found.into());
            }
        };
        let disks = self.match_storage(machine).into_iter().flatten();
        let disks =
            disks.filter_map(|(label, volume)| Some((label?, json!([volume_identifier(volume)]))));
        insert("storage", disks.collect());
        let interfaces = self.match_interfaces(machine).into_iter().flatten();
        let interfaces = interfaces.map(|(label, ids)| (label, json!(ids)));
        insert("interfaces", interfaces.collect());
        Value::Object(by_type)
    }

    /// Builds the `verbose` output: the storage and interface matches of all nodes, by database ID.
    pub(crate) fn verbose_matches(&self, nodes: &[Node]) -> (Value, Value) {
        // The region controller has ID 1.
        let numbered = || nodes.iter().zip(2_usize..);
        let mut disks = json!({});
        let mut interfaces = json!({});
        for (node, number) in numbered() {
            if !self.storage.is_empty()
                && let Some(found) = self.match_storage(node)
            {
                let found = found.into_iter();
                let found = found.filter_map(|(label, volume)| {
                    let key = volume_identifier(volume);
                    let key = key.as_str().map_or_else(|| key.to_string(), str::to_owned);
                    Some((key, Value::from(label?)))
                });
                disks[number.to_string()] = found.collect::<Map<_, _>>().into();
            }
        }
        for wanted in &self.interfaces {
            let found = numbered().filter_map(|(node, number)| {
                let ids = matching_interfaces(wanted, node);
                (!ids.is_empty()).then(|| (number.to_string(), json!(ids)))
            });
            interfaces[&wanted.label] = found.collect::<Map<_, _>>().into();
        }
        (disks, interfaces)
    }

    /// Matches the first constraint to the root device, and the others to unused devices, smallest first.
    fn match_storage(&self, machine: &Node) -> Option<Vec<(Option<String>, Volume)>> {
        let devices = &machine.storage.devices;
        let is_root = |formatted: &FileSystemSlots| {
            let own = formatted.own.as_ref();
            own.is_some_and(|own| own.mount_point.as_deref() == Some("/"))
        };

        let mut found: Vec<(Option<String>, Volume)> = Vec::new();
        for (index, wanted) in self.storage.iter().enumerate() {
            let tags = wanted.tags.iter().filter(|tag| *tag != PARTITION_TAG);
            let tags: Vec<&String> = tags.collect();
            let fits = |size: u64, own: &[String]| {
                #[allow(clippy::cast_precision_loss)]
                let is_large = size as f64 >= wanted.gigabytes * 1e9;
                is_large && tags.iter().all(|tag| own.contains(tag))
            };

            let mut fitting: Vec<(u64, Volume)> = Vec::new();
            if wanted.tags.iter().any(|tag| tag == PARTITION_TAG) {
                let partitions = devices.iter().flat_map(BlockDevice::partitions);
                let usable = partitions.filter(|partition| match index {
                    0 => is_root(&partition.formatted),
                    _ => partition.formatted.own.is_none(),
                });
                let usable = usable.filter(|partition| fits(partition.size, &partition.tags));
                fitting.extend(usable.map(|own| (own.size, Volume::Partition(own.id))));
            } else {
                let usable = devices.iter().filter(|device| match index {
                    0 => {
                        let mut partitions = device.partitions().iter();
                        is_root(&device.formatted)
                            || partitions.any(|partition| is_root(&partition.formatted))
                    }
                    _ => device.formatted.own.is_none() && device.table.is_none(),
                });
                let usable = usable.filter(|device| fits(device.size, &device.tags));
                fitting.extend(usable.map(|own| (own.size, Volume::Device(own.id))));
            }

            fitting.sort_by_key(|(size, _)| *size);
            let mut free = fitting.into_iter().map(|(_, volume)| volume);
            let volume = free.find(|volume| found.iter().all(|(_, taken)| taken != volume))?;
            found.push((wanted.label.clone(), volume));
        }

        Some(found)
    }

    fn match_interfaces(&self, machine: &Node) -> Option<Vec<(String, Vec<u64>)>> {
        let wanted = self.interfaces.iter();
        let found =
            wanted.map(|wanted| (wanted.label.clone(), matching_interfaces(wanted, machine)));
        let found = found.map(|(label, ids)| (!ids.is_empty()).then_some((label, ids)));
        found.collect()
    }

    /// Adds one constraint and returns its normalized value.
    fn add_constraint(
        &mut self,
        state: &State,
        name: &str,
        values: &[&str],
        purpose: ConstraintPurpose,
    ) -> Result<String, ConstraintError> {
        let (plain, negated) = match name
            .strip_prefix("not_in_")
            .or_else(|| name.strip_prefix("not_"))
        {
            Some(plain) => (plain, true),
            None => (name, false),
        };
        if negated && !is_negatable(name, plain, purpose) {
            return Err(ConstraintError::unknown_constraint());
        }

        let text = values.join(",");
        let test: NodePredicate = match (plain, purpose) {
            ("cpu_count" | "cpu_speed" | "mem", _) if !negated => {
                let (field, message) = match plain {
                    "mem" => ("memory", "Invalid memory: number of MiB required."),
                    "cpu_speed" => ("cpu_speed", "Invalid CPU speed: number required."),
                    _ => ("cpu_count", "Invalid CPU count: number required."),
                };
                let least = smallest_number(values)
                    .ok_or_else(|| ConstraintError::Field(message.to_owned()))?;
                self.tests.push(Box::new(move |machine| {
                    machine.number_field(field) >= least
                }));
                return Ok(format_python_float(least));
            }
            ("deployment_target", _) => {
                validate_choices(values, &["disk", "memory"])?;
                let targets = Vec::from_iter(values.iter().map(|value| (*value).to_owned()));
                let text = targets.iter().map(|target| match target.as_str() {
                    "memory" => "True",
                    _ => "False",
                });
                let text = text.collect::<Vec<_>>().join(",");
                self.tests.push(Box::new(move |machine| {
                    let target = if machine.bool_field("ephemeral_deploy") {
                        "memory"
                    } else {
                        "disk"
                    };
                    machine.status() == Status::Deployed
                        && targets.iter().any(|wanted| wanted == target)
                }));
                return Ok(text);
            }
            ("arch", _) => self.architecture_predicate(state, values)?,
            ("tags", _) => {
                let tags: Vec<String> = values
                    .iter()
                    .flat_map(|value| value.split([',', ' ']))
                    .filter(|tag| !tag.is_empty())
                    .map(str::to_owned)
                    .collect();
                let names: Vec<&str> = tags.iter().map(String::as_str).collect();
                let missing: Vec<String> = unknown_names(state.objects_of(&TAG), &names)
                    .iter()
                    .map(|tag| format!("'{tag}'"))
                    .collect();
                if !missing.is_empty() && !negated {
                    return Err(ConstraintError::Field(format!(
                        "No such tag(s): {}.",
                        missing.join(", ")
                    )));
                }

                if negated {
                    self.tests.push(Box::new(move |machine| {
                        !tags.iter().any(|tag| machine.has_tag(tag))
                    }));
                } else {
                    self.tests.push(Box::new(move |machine| {
                        tags.iter().all(|tag| machine.has_tag(tag))
                    }));
                }
                return Ok(text);
            }
            ("subnets" | "vlans", _) => {
                let mut ids = Vec::new();
                for value in values {
                    ids.extend(resolve_specifier_ids(state, plain, value)?);
                }
                ids.sort_unstable();
                ids.dedup();
                let text: Vec<String> = ids.iter().map(u64::to_string).collect();

                // A machine must be on all specified subnets, but on only one of the specified VLANs.
                let (key, needs_all) = match plain {
                    "subnets" => ("subnet", !negated),
                    _ => ("vlan", false),
                };
                self.tests.push(Box::new(move |machine| {
                    let own: Vec<u64> = linked_subnet_or_vlan_ids(&machine.network, key).collect();
                    let mut wanted = ids.iter();
                    if needs_all {
                        wanted.all(|id| own.contains(id))
                    } else {
                        wanted.any(|id| own.contains(id)) != negated
                    }
                }));
                return Ok(text.join(","));
            }
            ("link_speed", _) if !negated => {
                let least = smallest_number(values).ok_or_else(|| {
                    ConstraintError::Field("Invalid link speed: number required.".into())
                })?;
                #[allow(clippy::cast_precision_loss)]
                Box::new(move |machine| {
                    machine
                        .network
                        .interfaces
                        .iter()
                        .any(|interface| interface.nic.link_speed as f64 >= least)
                })
            }
            ("storage", _) if !negated => {
                let value = values.last().copied().unwrap_or_default();
                if value.is_empty() {
                    return Ok(text);
                }
                self.storage = parse_storage(value).ok_or_else(|| {
                    ConstraintError::Field(format!("Malformed storage constraint, \"{value}\"."))
                })?;
                return Ok(text);
            }
            ("interfaces", _) if !negated => {
                self.interfaces =
                    parse_interfaces(state, values.last().copied().unwrap_or_default())?;
                return Ok(text);
            }
            ("devices", _) if !negated => {
                for value in values {
                    let wanted = parse_device_constraint(value)?;
                    self.tests.push(Box::new(move |machine| {
                        machine.devices.iter().any(|device| {
                            let mut wanted = wanted.iter();
                            wanted.all(|(key, value)| {
                                device.matches_constraint(&machine.network, key, value)
                            })
                        })
                    }));
                }
                return Ok(text);
            }
            _ => field_predicate(state, plain, values, purpose)?,
        };

        self.tests.push(if negated {
            Box::new(move |machine| !test(machine))
        } else {
            test
        });
        Ok(text)
    }

    fn architecture_predicate(
        &self,
        state: &State,
        values: &[&str],
    ) -> Result<NodePredicate, ConstraintError> {
        let mut known: Vec<String> = state
            .nodes
            .iter()
            .map(|machine| machine.text_field("architecture").to_owned())
            .chain(
                state
                    .objects_of(&BOOT_RESOURCE)
                    .iter()
                    .filter_map(|image| image["architecture"].as_str().map(str::to_owned)),
            )
            .collect();
        known.retain(|architecture| !architecture.is_empty());

        let mut wanted = Vec::new();
        for value in values {
            let value = if *value == "arm" { "armhf" } else { value };
            let is_wildcard = !value.contains('/');
            let recognised = known.iter().any(|architecture| {
                architecture == value
                    || (is_wildcard && architecture.split('/').next() == Some(value))
            });
            if !recognised {
                return Err(ConstraintError::Field(
                    "Architecture not recognised.".to_owned(),
                ));
            }
            wanted.push((value.to_owned(), is_wildcard));
        }

        Ok(Box::new(move |machine| {
            let architecture = machine.text_field("architecture");
            wanted.iter().any(|(value, is_wildcard)| {
                architecture == value
                    || (*is_wildcard && architecture.split('/').next() == Some(value.as_str()))
            })
        }))
    }
}

/// Builds the test for a constraint that MAAS prints as it was given, and negates as a whole.
fn field_predicate(
    state: &State,
    plain: &str,
    values: &[&str],
    purpose: ConstraintPurpose,
) -> Result<NodePredicate, ConstraintError> {
    let owned = || {
        values
            .iter()
            .map(|value| (*value).to_owned())
            .collect::<Vec<String>>()
    };
    Ok(match (plain, purpose) {
        ("name", ConstraintPurpose::Allocate) => {
            // An FQDN must match both the hostname and the domain.
            let domain = |name: &str| {
                ids_for_names(state.objects_of(&DOMAIN), &[name])
                    .first()
                    .copied()
            };
            let names: Vec<(String, Option<u64>)> = values
                .iter()
                .map(|name| match name.split_once('.') {
                    Some((host, rest)) => (host.to_owned(), Some(domain(rest).unwrap_or(u64::MAX))),
                    None => ((*name).to_owned(), None),
                })
                .collect();
            Box::new(move |machine| {
                // If several names are given, all must match.
                names.iter().all(|(host, domain)| {
                    host == machine.hostname()
                        && domain.is_none_or(|domain| domain == machine.domain)
                })
            })
        }
        ("hostname", ConstraintPurpose::List) => {
            field_is_one_of(owned(), |machine| machine.hostname().to_owned())
        }
        ("system_id", _) | ("id", ConstraintPurpose::List) => {
            field_is_one_of(owned(), |machine| machine.system_id().to_owned())
        }
        ("domain", ConstraintPurpose::List) => {
            let ids = ids_for_names(state.objects_of(&DOMAIN), values);
            Box::new(move |machine| ids.contains(&machine.domain))
        }
        ("agent_name", ConstraintPurpose::List) => {
            field_is_one_of(owned(), |machine| machine.agent_name.clone())
        }
        ("owner", _) => {
            let is_user = |name: &&&str| state.user(name).is_some();
            if let Some(unknown) = values.iter().find(|name| !is_user(name)) {
                return Err(ConstraintError::Field(format!(
                    "No such owner: '{unknown}'."
                )));
            }
            field_is_one_of(owned(), |machine| {
                machine.owner().unwrap_or_default().to_owned()
            })
        }
        ("power_state", _) => {
            validate_choices(values, &["on", "off", "unknown", "error"])?;
            field_is_one_of(owned(), |machine| {
                machine.text_field("power_state").to_owned()
            })
        }
        ("status", ConstraintPurpose::List) => {
            let mut statuses = Vec::new();
            for value in values {
                statuses.push(
                    Status::from_filter_name(value).ok_or_else(|| invalid_choice_error(value))?,
                );
            }
            Box::new(move |machine| statuses.contains(&machine.status()))
        }
        ("mac_address", ConstraintPurpose::List) => {
            let is_mac = |mac: &&&str| mac_address::normalize(mac).is_some();
            if let Some(bad) = values.iter().find(|mac| !is_mac(mac)) {
                return Err(ConstraintError::Field(mac_address::invalid_mac_message(
                    bad,
                )));
            }
            // MAC addresses match only in their stored format.
            let macs = owned();
            Box::new(move |machine| macs.iter().any(|mac| machine.has_mac(mac)))
        }
        ("zone" | "pool", _) => {
            let (known, field) = if plain == "zone" {
                (state.objects_of(&ZONE), "zone")
            } else {
                (state.objects_of(&POOL), "pool")
            };
            let missing: Vec<&str> = unknown_names(known, values);
            if !missing.is_empty() {
                return Err(ConstraintError::Field(format!(
                    "No such {field}(s): {}.",
                    missing.join(", ")
                )));
            }
            let ids = ids_for_names(known, values);
            let is_zone = plain == "zone";
            Box::new(move |machine| {
                let own = if is_zone {
                    Some(machine.zone)
                } else {
                    machine.pool
                };
                own.is_some_and(|own| ids.contains(&own))
            })
        }
        ("fabrics", _) => {
            let vlans = state
                .vlan_values()
                .filter(|vlan| values.iter().any(|wanted| vlan["fabric"] == *wanted));
            let ids: Vec<u64> = vlans.filter_map(|vlan| vlan["id"].as_u64()).collect();
            Box::new(move |machine| {
                linked_subnet_or_vlan_ids(&machine.network, "vlan").any(|id| ids.contains(&id))
            })
        }
        // No fabric of the region has a class.
        ("fabric_classes", _) => Box::new(|_| false),
        ("pod", _) => field_is_one_of(owned(), |machine| {
            let host = machine.own.get("pod");
            let name = host.and_then(|host| host["name"].as_str());
            name.unwrap_or_default().to_owned()
        }),
        ("pod_type", _) => field_is_one_of(owned(), |machine| {
            let kind = machine.text_field("power_type");
            if machine.is_virtual() { kind } else { "" }.to_owned()
        }),
        ("simple_status", ConstraintPurpose::List) => {
            return Err(ConstraintError::Request(Reply::error(
                500,
                include_str!("../inventory/simple_status.txt"),
            )));
        }
        _ => return Err(ConstraintError::unknown_constraint()),
    })
}
