//! `nodes/{system_id}/interfaces/…`: physical interfaces, and interfaces built on others, such as bonds and bridges.

use super::form::{
    FormPurpose, check_name, check_name_unused, check_parents_unused, parse_nullable_bool,
    parse_tags, read_mac_address, read_nic_settings, read_params, read_vlan_id_and_vid,
    resolve_parent_ids, submitted_parents,
};
use super::{Interface, Kind, Nic, PropagationContext};
use crate::call::Call;
use crate::fields::FormValidator;
use crate::node::Node;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;
use crate::state::is_identified_by;
use crate::status::Status;
use crate::storage::block_device::add_unique_tag;

/// The interface that the path names, by ID or name.
pub(crate) fn interface_id_from_path(node: &Node, call: &Call) -> Result<u64, Reply> {
    let named = call.path_argument(1);
    let mut interfaces = node.network.interfaces.iter();
    interfaces
        .find(|interface| is_identified_by(interface.id, &interface.name, named))
        .map(|interface| interface.id)
        .ok_or_else(|| Reply::not_found("Interface"))
}

pub(super) fn interface_response(state: &State, at: usize, id: u64) -> HandlerResult {
    let view = state.network_view(at);
    let interface = view.network.interface(id);
    let interface = interface.ok_or_else(|| Reply::not_found("Interface"))?;
    Ok(Reply::json(&view.render_interface(interface)))
}

pub(crate) fn list(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    Ok(Reply::json(&state.network_view(at).render_interfaces()))
}

pub(crate) fn read(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    interface_response(state, at, interface_id_from_path(&state.nodes[at], call)?)
}

impl State {
    /// Saves an interface and propagates the change to related interfaces.
    pub(super) fn store_interface(&mut self, at: usize, interface: Interface) -> Result<(), Reply> {
        let subnets = self.subnets();
        let mut change = PropagationContext::new(&subnets, &mut self.sequences);
        self.nodes[at]
            .network
            .save_and_propagate(interface, &mut change)
    }

    /// Adds a `link_up` link to an interface that has a VLAN but no links.
    pub(super) fn ensure_link_up(&mut self, at: usize, id: u64) -> Result<(), Reply> {
        let subnets = self.subnets();
        let mut change = PropagationContext::new(&subnets, &mut self.sequences);
        self.nodes[at].network.ensure_link_up(id, &mut change)
    }
}

/// Adds an interface, with a `link_up` link if it is on a VLAN.
fn add_interface(state: &mut State, at: usize, mut interface: Interface) -> Result<u64, Reply> {
    let id = state.sequences.next("interface");
    interface.id = id;
    state.store_interface(at, interface)?;
    state.ensure_link_up(at, id)?;
    Ok(id)
}

pub(crate) fn create_physical(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let mut fields = FormValidator::new(&call.form)?;
    let node = &state.nodes[at];
    let submitted = call.form.get_all("parents");
    resolve_parent_ids(
        node,
        &mut fields,
        "parents",
        Kind::Physical,
        &submitted,
        None,
    );

    fields.required_text("mac_address");
    let mac = read_mac_address(state, &mut fields, Kind::Physical, None).unwrap_or_default();
    let name = fields
        .trimmed_text("name")
        .map_or_else(|| node.next_interface_name(), str::to_owned);
    check_name(&mut fields, &name);
    if !fields.has_field_error("name") {
        check_name_unused(node, &mut fields, &name, None);
    }
    let vlan = read_vlan_id_and_vid(state, &mut fields);

    let mut interface = Interface::new(0, name, Kind::Physical, mac);
    read_params(
        &mut fields,
        Kind::Physical,
        FormPurpose::Create,
        &mut interface.params,
    );
    interface.nic = Nic {
        numa_node: node.is_machine().then_some(0),
        ..read_nic_settings(&mut fields, None)
    };
    interface.tags = parse_tags(fields.trimmed_text("tags").unwrap_or_default());
    interface.vlan = vlan.map(|(id, _)| id);
    interface.enabled = fields
        .trimmed_text("enabled")
        .and_then(parse_nullable_bool)
        .unwrap_or(interface.enabled);
    fields.finish()?;

    let id = add_interface(state, at, interface)?;
    interface_response(state, at, id)
}

/// Validates the VLAN of a VLAN interface, and returns the interface's default name.
fn validate_vlan_interface(
    state: &State,
    fields: &mut FormValidator<'_>,
    wanted: Option<(u64, u64)>,
    parent: Option<&Interface>,
) -> Result<Option<String>, Reply> {
    let Some((id, vid)) = wanted else {
        if !fields.has_field_error("vlan") {
            let message = "A VLAN interface must be connected to a tagged VLAN.";
            fields.reject("vlan", message);
        }
        return Ok(None);
    };
    if vid == 0 {
        fields.reject("vlan", "A VLAN interface can only belong to a tagged VLAN.");
        return Ok(None);
    }

    let Some(parent) = parent else {
        return Ok(None);
    };
    let Some(vlan_of_parent) = parent.vlan.and_then(|id| state.vlan(id)) else {
        // MAAS crashes if the parent is disconnected.
        let message = "'NoneType' object has no attribute 'fabric_id'";
        return Err(Reply::error(500, message));
    };
    let fabric = state.vlan(id).map(|vlan| &vlan["fabric_id"]);
    if fabric != Some(&vlan_of_parent["fabric_id"]) {
        let message = "A VLAN interface can only belong to a tagged VLAN on the same fabric as its parent interface.";
        fields.reject("vlan", message);
    }
    Ok(Some(format!("{}.{vid}", parent.name)))
}

/// Creates a bond, bridge or VLAN interface on top of its parents.
pub(crate) fn create_child(state: &mut State, call: &Call, at: usize, kind: Kind) -> HandlerResult {
    let mut fields = FormValidator::new(&call.form)?;
    let node = &state.nodes[at];
    if !node.is_machine() {
        return Err(Reply::not_found("Machine"));
    }

    let parent_field = if kind == Kind::Bond {
        "parents"
    } else {
        "parent"
    };
    let submitted = submitted_parents(&call.form, kind).unwrap_or_default();
    let parents = resolve_parent_ids(node, &mut fields, parent_field, kind, &submitted, None);
    if parents.is_none() && kind != Kind::Vlan && fields.trimmed_text("mac_address").is_none() {
        // Without a valid parent, there is no MAC address to inherit.
        fields.reject("mac_address", "This field cannot be blank.");
    }
    let parents = parents.unwrap_or_default();
    let first = parents.first().and_then(|id| node.network.interface(*id));
    let of_first = first.and_then(|parent| parent.vlan);

    let wanted = read_vlan_id_and_vid(state, &mut fields);
    let mut name = fields.trimmed_text("name").map(str::to_owned);
    if let Some(name) = &name {
        check_name(&mut fields, name);
    }

    if kind == Kind::Vlan {
        let fallback = validate_vlan_interface(state, &mut fields, wanted, first)?;
        if let Some(fallback) = fallback
            && !fields.has_field_error("name")
        {
            if name.is_none() {
                check_name(&mut fields, &fallback);
            }
            check_name_unused(node, &mut fields, name.get_or_insert(fallback), None);
        }
    } else {
        fields.required_text("name");
        if kind == Kind::Bond && first.is_some() {
            check_parents_unused(node, &mut fields, &parents, None);
            let vlan = wanted.map(|(id, _)| id).or(of_first);
            let mut vlans = parents
                .iter()
                .filter_map(|id| node.network.interface(*id))
                .map(|parent| parent.vlan);
            if vlans.any(|own| own != vlan) {
                fields.reject(parent_field, "All parents must belong to the same VLAN.");
            }
        }
    }

    let mac = match read_mac_address(state, &mut fields, kind, None) {
        Some(given) if kind != Kind::Vlan => Some(given),
        _ => first.map(|parent| parent.mac_address.clone()),
    };
    let mut interface = Interface::new(0, name.unwrap_or_default(), kind, mac.unwrap_or_default());
    read_params(
        &mut fields,
        kind,
        FormPurpose::Create,
        &mut interface.params,
    );
    interface.tags = parse_tags(fields.trimmed_text("tags").unwrap_or_default());
    interface.vlan = wanted.map(|(id, _)| id).or(of_first);
    interface.nic = read_nic_settings(&mut fields, None);
    interface.parents = parents;
    fields.finish()?;

    // A bridge created on an Allocated machine takes over its parent's links.
    interface.acquired = kind == Kind::Bridge && node.status() == Status::Allocated;
    let taken_over = if interface.acquired {
        let parent = interface.parents.first().copied();
        let parent = parent.and_then(|id| state.nodes[at].network.interface_mut(id));
        parent.map(|parent| std::mem::take(&mut parent.links))
    } else {
        None
    };

    let id = add_interface(state, at, interface)?;
    if let Some(bridge) = state.nodes[at].network.interface_mut(id) {
        bridge.links.extend(taken_over.unwrap_or_default());
    }
    state.ensure_link_up(at, id)?;

    interface_response(state, at, id)
}

/// Updates the few fields that can change on an interface of a deployed machine or a controller.
fn update_restricted_fields(
    state: &mut State,
    call: &Call,
    at: usize,
    mut changed: Interface,
) -> Result<(), Reply> {
    let mut fields = FormValidator::new(&call.form)?;
    if state.nodes[at].is_controller() {
        match (
            read_vlan_id_and_vid(state, &mut fields),
            call.form.get("vlan"),
        ) {
            (Some((vlan, _)), _) => changed.vlan = Some(vlan),
            (None, Some("")) => changed.vlan = None,
            _ => {}
        }
    } else {
        if let Some(name) = fields.trimmed_text("name") {
            check_name(&mut fields, name);
            name.clone_into(&mut changed.name);
        }
        if let Some(mac) = read_mac_address(state, &mut fields, changed.kind, Some(changed.id)) {
            changed.mac_address = mac;
        }
    }
    changed.nic = read_nic_settings(&mut fields, Some(&changed.nic));
    fields.finish()?;

    if !state.nodes[at].is_controller() {
        return state.store_interface(at, changed);
    }
    // A controller's interface keeps its links when its VLAN changes, because MAAS moves the subnets too.
    let network = &mut state.nodes[at].network;
    if let Some(interface) = network.interface_mut(changed.id) {
        *interface = changed;
    }
    Ok(())
}

pub(crate) fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    let id = interface_id_from_path(node, call)?;
    let Some(old) = node.network.interface(id).cloned() else {
        return Err(Reply::not_found("Interface"));
    };
    if node.is_deployed() || node.is_controller() {
        update_restricted_fields(state, call, at, old)?;
        return interface_response(state, at, id);
    }

    let kind = old.kind;
    let mut fields = FormValidator::new(&call.form)?;
    let mut changed = old.clone();
    let parent_field = if kind == Kind::Vlan {
        "parent"
    } else {
        "parents"
    };
    let submitted = if kind == Kind::Vlan {
        submitted_parents(&call.form, kind)
    } else {
        submitted_parents(&call.form, Kind::Bond)
    };
    let new_parents = submitted.and_then(|submitted| {
        resolve_parent_ids(node, &mut fields, parent_field, kind, &submitted, Some(id))
    });
    let all_parents = new_parents.as_ref().unwrap_or(&old.parents);

    match (
        read_vlan_id_and_vid(state, &mut fields),
        call.form.get("vlan"),
    ) {
        (Some((vlan, _)), _) => changed.vlan = Some(vlan),
        (None, Some("")) => changed.vlan = None,
        _ => {}
    }
    if let Some(name) = fields.trimmed_text("name") {
        check_name(&mut fields, name);
        name.clone_into(&mut changed.name);
    }
    if call.form.get("mac_address") == Some("") {
        match kind {
            Kind::Physical => fields.reject("mac_address", "This field is required."),
            Kind::Bond | Kind::Bridge => {
                fields.reject("mac_address", "This field cannot be blank.");
            }
            Kind::Vlan => {}
        }
    }
    let given_mac = read_mac_address(state, &mut fields, kind, Some(id));
    let own_mac = if kind == Kind::Vlan { None } else { given_mac };

    match kind {
        Kind::Vlan if !fields.has_field_error(parent_field) && !fields.has_field_error("vlan") => {
            let wanted = changed.vlan.and_then(|id| state.vlan(id));
            let wanted =
                wanted.and_then(|vlan| Some((vlan["id"].as_u64()?, vlan["vid"].as_u64()?)));
            let parent = all_parents
                .first()
                .and_then(|id| node.network.interface(*id));
            validate_vlan_interface(state, &mut fields, wanted, parent)?;
        }
        Kind::Bond if !fields.has_field_error("parents") => {
            check_parents_unused(node, &mut fields, all_parents, Some(id));
        }
        _ => {}
    }
    if matches!(kind, Kind::Physical | Kind::Vlan) && !fields.has_field_error("name") {
        check_name_unused(node, &mut fields, &changed.name, Some(id));
    }

    let has_mac = |parent: &u64| {
        let parent = node.network.interface(*parent);
        parent.is_some_and(|parent| parent.mac_address == old.mac_address)
    };
    if let Some(mac) = own_mac {
        changed.mac_address = mac;
    } else if old.parents.iter().any(has_mac)
        && !all_parents.iter().any(has_mac)
        && let Some(parent) = all_parents
            .first()
            .and_then(|id| node.network.interface(*id))
    {
        // The MAC address came from a parent that is being removed.
        changed.mac_address.clone_from(&parent.mac_address);
    }

    changed.nic = read_nic_settings(&mut fields, Some(&old.nic));
    if let Some(text) = call.form.get("tags") {
        changed.tags = parse_tags(text);
    }
    if let Some(enabled) = fields.trimmed_text("enabled").and_then(parse_nullable_bool)
        && kind == Kind::Physical
    {
        changed.enabled = enabled;
    }
    let mut params = changed.params.clone();
    read_params(&mut fields, kind, FormPurpose::Update, &mut params);
    fields.finish()?;

    // Save the interface first, then its parents and parameters.
    let parents = new_parents.filter(|parents| !parents.is_empty());
    state.store_interface(at, changed)?;
    if let Some(mut stored) = state.nodes[at].network.interface(id).cloned() {
        stored.params = params;
        stored.parents = parents.unwrap_or(stored.parents);
        state.store_interface(at, stored)?;
    }
    interface_response(state, at, id)
}

pub(crate) fn delete(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let id = interface_id_from_path(&state.nodes[at], call)?;
    state.nodes[at].network.remove(id);
    Ok(Reply::deleted())
}

fn change_tags(
    state: &mut State,
    call: &Call,
    at: usize,
    change: impl FnOnce(&mut Vec<String>, &str),
) -> HandlerResult {
    let id = interface_id_from_path(&state.nodes[at], call)?;
    let tag = call.required_field("tag")?;
    if let Some(mut interface) = state.nodes[at].network.interface(id).cloned() {
        change(&mut interface.tags, tag);
        state.store_interface(at, interface)?;
    }
    interface_response(state, at, id)
}

pub(crate) fn add_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    change_tags(state, call, at, add_unique_tag)
}

pub(crate) fn remove_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    change_tags(state, call, at, |tags, tag| tags.retain(|own| own != tag))
}

impl Node {
    /// The next name of the form `eth0`.
    pub(crate) fn next_interface_name(&self) -> String {
        let numbers = self
            .network
            .interfaces
            .iter()
            .filter_map(|interface| interface.name.strip_prefix("eth")?.parse::<u64>().ok());
        format!("eth{}", numbers.max().map_or(0, |last| last + 1))
    }
}
