//! `machines/?op=clone`: copies one machine's storage and interface configuration to other machines.

use std::collections::HashMap;

use super::call::{Call, parse_checkbox};
use super::fields::FormValidator;
use super::network::{Kind as InterfaceKind, LinkMode, Network};
use super::node::Node;
use super::reply::{HandlerResult, Reply};
use super::sequence::Sequences;
use super::state::State;
use super::status::Status;
use super::storage::{DeviceBacking, FileSystemSlots, GroupKind, Membership, Storage};

/// Returns why the source's storage cannot be cloned to the destination.
fn storage_mismatch(source: &Node, destination: &Node) -> Option<String> {
    let from = source.text_field("architecture");
    let to = destination.text_field("architecture");
    if from != to {
        return Some(format!("node architectures do not match ({to} != {from})"));
    }

    let from = source.text_field("bios_boot_method");
    let to = destination.text_field("bios_boot_method");
    if from != to {
        return Some(format!("node boot methods do not match ({to} != {from})"));
    }

    let disks = |node: &Node| {
        node.storage
            .disks()
            .map(|disk| (disk.name.clone(), disk.size))
            .collect::<Vec<_>>()
    };
    let from = disks(source);
    let to = disks(destination);
    if from.len() > to.len() {
        return Some("source node does not have enough physical block devices".to_owned());
    }
    let smaller = from.iter().zip(&to).find(|((_, from), (_, to))| from > to);
    smaller.map(|((from, _), (to, _))| {
        format!("destination disk ({to}) is smaller than source disk ({from})")
    })
}

fn interface_mismatch(source: &Node, destination: &Node) -> Option<String> {
    let nics = |node: &Node| {
        let interfaces = node.network.interfaces.iter();
        interfaces
            .filter(|interface| interface.kind == InterfaceKind::Physical)
            .count()
    };
    (nics(source) > nics(destination))
        .then(|| "destination node physical interfaces do not match source".to_owned())
}

pub(crate) fn clone_machine_configuration(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let mut fields = FormValidator::new(&call.form)?;
    let is_set = |field: &str| call.form.get(field).is_some_and(parse_checkbox);
    let storage = is_set("storage");
    let interfaces = is_set("interfaces");

    let source = fields
        .required_text("source")
        .and_then(|id| state.node_index(id));
    let source =
        source.filter(|at| state.nodes[*at].is_machine() && state.nodes[*at].is_visible_to(user));
    if let (None, Some(id)) = (source, fields.trimmed_text("source")) {
        fields.reject_invalid_choice("source", id);
    }
    if source.is_none() {
        // MAAS checks the source twice, so it reports a second error.
        fields.reject("source", "This field is required.");
    }

    // MAAS reads only the last of several fields.
    let wanted = call.form.get("destinations");
    let ids: Vec<&str> = wanted
        .iter()
        .flat_map(|ids| ids.split(','))
        .filter(|id| !id.is_empty())
        .collect();
    if ids.is_empty() {
        fields.reject("destinations", "This field is required.");
    }

    let mut destinations = Vec::new();
    for (index, id) in ids.iter().enumerate() {
        let is_free = |at: &usize| {
            let node = &state.nodes[*at];
            user.admin
                && node.is_machine()
                && matches!(node.status(), Status::Ready | Status::FailedTesting)
        };
        let Some(at) = state.node_index(id).filter(is_free) else {
            let place = index + 1;
            fields.reject(
                "destinations",
                format!("Machine {place} is invalid: Select a valid choice. {id} is not one of the available choices."),
            );
            continue;
        };
        let Some(source) = source.map(|source| &state.nodes[source]) else {
            continue;
        };

        let node = &state.nodes[at];
        let label = node.id_and_hostname();
        if source.system_id() == *id {
            let message = format!("Source machine {label} cannot be a destination machine.");
            fields.reject("destinations", message);
            continue;
        }

        let disks = storage.then(|| storage_mismatch(source, node)).flatten();
        let nics = interfaces
            .then(|| interface_mismatch(source, node))
            .flatten();
        for refusal in disks.into_iter().chain(nics) {
            fields.reject("destinations", format!("{label} is invalid: {refusal}"));
        }
        destinations.push(at);
    }

    if !storage && !interfaces {
        fields.reject("__all__", "Either storage or interfaces must be true.");
    }
    fields.finish()?;

    let source = source.map(|source| state.nodes[source].clone());
    for (source, at) in source
        .iter()
        .flat_map(|source| destinations.iter().map(move |at| (source, *at)))
    {
        let node = &mut state.nodes[at];
        if storage {
            node.storage
                .copy_configuration(&source.storage, &mut state.sequences);
        }
        if interfaces {
            node.network
                .copy_configuration(&source.network, &mut state.sequences);
        }
    }
    Ok(Reply::deleted())
}

impl Storage {
    /// Copies another machine's storage configuration onto this machine's disks.
    fn copy_configuration(&mut self, source: &Self, sequences: &mut Sequences) {
        self.clear();
        let own: Vec<u64> = self.disks().map(|disk| disk.id).collect();

        let group_ids: HashMap<u64, u64> = source
            .groups
            .iter()
            .map(|group| (group.id, sequences.next("group")))
            .collect();
        let set_ids: HashMap<u64, u64> = source
            .cache_sets
            .iter()
            .map(|set| (set.id, sequences.next("cacheset")))
            .collect();

        let renumber = |formatted: &mut FileSystemSlots, sequences: &mut Sequences| {
            formatted.acquired = None;
            if let Some(own) = &mut formatted.own {
                own.uuid = sequences.uuid();
                own.part_of = own.part_of.map(|part_of| match part_of {
                    Membership::Group(id) => Membership::Group(group_ids[&id]),
                    Membership::CacheSet(id) => Membership::CacheSet(set_ids[&id]),
                });
            }
        };

        let mut disks = own.into_iter();
        for device in &source.devices {
            let mut copy = device.clone();
            renumber(&mut copy.formatted, sequences);
            for partition in copy.table.iter_mut().flat_map(|(_, partitions)| partitions) {
                partition.id = sequences.next("partition");
                partition.uuid = sequences.uuid();
                renumber(&mut partition.formatted, sequences);
            }

            if let DeviceBacking::Group { group, uuid } = &mut copy.backing {
                *group = group_ids[group];
                *uuid = sequences.uuid();
                copy.id = sequences.next("blockdevice");
                self.devices.push(copy);
            } else if let Some(disk) = disks.next().and_then(|id| self.device_mut(id)) {
                disk.table = copy.table;
                disk.formatted = copy.formatted;
            }
        }

        self.groups.clone_from(&source.groups);
        for group in &mut self.groups {
            group.id = group_ids[&group.id];
            group.uuid = sequences.uuid();
            if let GroupKind::Bcache { cache_set, .. } = &mut group.kind {
                *cache_set = set_ids[cache_set];
            }
        }

        self.cache_sets.clone_from(&source.cache_sets);
        for set in &mut self.cache_sets {
            set.id = set_ids[&set.id];
        }
    }
}

impl Network {
    /// Copies another machine's interface configuration, without its IP addresses.
    fn copy_configuration(&mut self, source: &Self, sequences: &mut Sequences) {
        self.interfaces
            .retain(|interface| interface.kind == InterfaceKind::Physical);
        self.clear_links();

        let nics = source
            .interfaces
            .iter()
            .filter(|interface| interface.kind == InterfaceKind::Physical);
        let mut ids: HashMap<u64, u64> = nics
            .zip(&self.interfaces)
            .map(|(theirs, own)| (theirs.id, own.id))
            .collect();

        for theirs in &source.interfaces {
            let mut copy = theirs.clone();
            for link in &mut copy.links {
                link.id = sequences.next("link");
                link.address = None;
                if link.mode == LinkMode::Static {
                    link.mode = LinkMode::Auto;
                }
            }

            if let Some(own) = ids.get(&theirs.id).and_then(|id| self.interface_mut(*id)) {
                own.name = copy.name;
                own.vlan = copy.vlan;
                own.links = copy.links;
                own.tags = copy.tags;
                own.params = copy.params;
                own.enabled = copy.enabled;
                continue;
            }

            copy.id = sequences.next("interface");
            copy.parents = copy
                .parents
                .iter()
                .filter_map(|id| ids.get(id).copied())
                .collect();
            if let Some(parent) = copy.parents.first().and_then(|id| self.interface(*id)) {
                copy.mac_address.clone_from(&parent.mac_address);
            }
            ids.insert(theirs.id, copy.id);
            self.interfaces.push(copy);
        }
    }
}
